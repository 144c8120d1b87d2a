//! Parses the `PROTOCOL` constant, which declares a script's metadata and defaults.

mod diagram_lines;
pub(crate) mod inputs;
pub(crate) mod teaching;

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use quorate_core::time::MILLISECOND;
use quorate_core::{Faults, Service, Tick, Transport, majority};

use self::diagram_lines::DiagramLines;
use self::inputs::{DeclaredCommand, DeclaredInput, Kind, Number};
use self::teaching::{Bound, Clocks, DeclaredBug, Label, Named, Setting, SettingValues, flag};
use crate::API_VERSION;
use crate::diagnostic::{Diagnostic, Localized, localized, sanitize_line};
use crate::limits::{KINDS_MAX, NAME_BYTES_MAX, NODES_MAX, OPENING_CHARACTERS_MAX};
use crate::names::{DIAGRAMS_FUNCTION, Handler, WARNING_FUNCTION};
use crate::syntax::Outline;
use crate::value::Value;

const CONSTANT: &str = "PROTOCOL";
const KEYS: &str = "api, name, summary, nodes, clients, service, workload, delay, delay_bound, \
    disk_delay, transport, faults, quorum, checks, deadline, settings, messages, timers, show, \
    diagrams, prompts, rules, bugs, labels, node_range, layout, clocks, synchronous, \
    logical_clocks, commands, initial, opening, unsafe";

/// The maximum duration that a script can declare, in milliseconds.
pub(crate) const DURATION_MAX: i64 = 60_000;
/// The maximum value of a numeric setting.
pub(crate) const SETTING_MAX: i64 = 1_000_000;
const SETTINGS_MAX: usize = 16;
const NAME_CHARACTERS_MAX: usize = 60;
/// The ID of the setting for the liveness time limit.
pub(crate) const DEADLINE: &str = "deadline";

const SERVICES: &[(&str, Service)] = &[
    ("store", Service::RequestResponse),
    ("consensus", Service::SingleDecision),
    ("broadcast", Service::FireAndForget),
];
const TRANSPORTS: &[(&str, Transport)] =
    &[("datagram", Transport::Datagram), ("fifo", Transport::Stream)];
const LAYOUTS: &[(&str, Layout)] =
    &[("ring", Layout::Ring), ("row", Layout::Row), ("diagram", Layout::Diagram)];
const QUORUMS: &[(&str, Quorum)] =
    &[("one", Quorum::One), ("majority", Quorum::Majority), ("all", Quorum::All)];
const FAULTS: &[(&str, Faults)] = &[
    ("loss", Faults::LOSS),
    ("duplication", Faults::DUPLICATION),
    ("delay", Faults::DELAY),
    ("partition", Faults::PARTITION),
    ("pause", Faults::PAUSE),
    ("crash", Faults::CRASH),
    ("restart", Faults::RESTART),
    ("omission", Faults::OMISSION),
    ("clock", Faults::CLOCK),
    ("disk", Faults::DISK),
];
const CHECKS: &[(&str, Check)] = &[
    ("validity", Check::Validity),
    ("integrity", Check::Integrity),
    ("agreement", Check::Agreement),
    ("total_order", Check::TotalOrder),
    ("linearizability", Check::Linearizability),
    ("convergence", Check::Convergence),
    ("progress", Check::Progress),
];

/// A built-in property.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Check {
    NoErrors,
    Validity,
    Integrity,
    Agreement,
    TotalOrder,
    Linearizability,
    Convergence,
    Progress,
}

/// The number of running nodes that a protocol needs to make progress.
#[derive(Clone, Copy)]
pub(crate) enum Quorum {
    One,
    Majority,
    All,
}

impl Quorum {
    pub(crate) const fn size(self, nodes: usize) -> usize {
        match self {
            Self::One => 1,
            Self::Majority => majority(nodes),
            Self::All => nodes,
        }
    }
}

/// The main view, and the arrangement of the nodes in the cluster view.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Layout {
    Ring,
    Row,
    /// The first diagram is the main view, and the cluster view is a ring.
    Diagram,
}

/// The state fields that the cluster view displays for each node.
#[derive(Default)]
pub(crate) struct DisplayFields {
    pub(crate) headline: Option<String>,
    pub(crate) badge: Option<String>,
    pub(crate) log: Option<String>,
}

/// The contents of `PROTOCOL`, with defaults for omitted keys.
pub(crate) struct Declarations {
    pub(crate) name: Localized,
    pub(crate) summary: Localized,
    pub(crate) nodes: u16,
    pub(crate) clients: u16,
    pub(crate) service: Service,
    pub(crate) workload: Tick,
    pub(crate) delay: (Tick, Tick),
    /// The longest delay that the guarantees allow for. It is never less than the maximum `delay`.
    pub(crate) delay_bound: Tick,
    pub(crate) disk_delay: (Tick, Tick),
    pub(crate) transport: Transport,
    pub(crate) faults: Faults,
    pub(crate) quorum: Quorum,
    pub(crate) checks: Vec<Check>,
    /// The liveness time limit, in milliseconds.
    pub(crate) deadline: u32,
    pub(crate) settings: Vec<(String, Setting)>,
    pub(crate) messages: Vec<String>,
    pub(crate) timers: Vec<String>,
    pub(crate) show: DisplayFields,
    /// `None` unless the script draws diagrams.
    pub(crate) diagrams: Option<DiagramLines>,
    pub(crate) has_prompts: bool,
    pub(crate) rules: Named<Localized>,
    pub(crate) bugs: Named<DeclaredBug>,
    pub(crate) labels: Named<Label>,
    pub(crate) node_range: RangeInclusive<u16>,
    pub(crate) layout: Layout,
    pub(crate) clocks: Option<Clocks>,
    pub(crate) is_synchronous: bool,
    pub(crate) has_logical_clocks: bool,
    pub(crate) commands: Vec<DeclaredCommand>,
    pub(crate) initial: Vec<DeclaredInput>,
    pub(crate) has_input_warning: bool,
    pub(crate) opening: Option<String>,
    /// The function that tells whether the settings are meant to break a guarantee.
    pub(crate) unsafe_function: Option<String>,
}

impl Declarations {
    /// Returns the default declarations, some of which are inferred from the code.
    pub(crate) fn new(code: &Outline) -> Self {
        let has_clients = code.functions.iter().any(|it| it.name.text == "on_request");
        Self {
            name: localized!("Custom protocol"),
            summary: localized!("A protocol written in Rhai."),
            nodes: 3,
            clients: if has_clients { 2 } else { 0 },
            service: if code.calls("reply") {
                Service::RequestResponse
            } else {
                Service::FireAndForget
            },
            workload: 500 * MILLISECOND,
            delay: (10 * MILLISECOND, 20 * MILLISECOND),
            delay_bound: 20 * MILLISECOND,
            disk_delay: (0, 0),
            transport: Transport::Datagram,
            faults: Faults::DEFAULT,
            quorum: Quorum::Majority,
            checks: Vec::new(),
            deadline: 5_000,
            settings: Vec::new(),
            messages: Vec::new(),
            timers: Vec::new(),
            show: DisplayFields::default(),
            diagrams: None,
            has_prompts: false,
            rules: Vec::new(),
            bugs: Vec::new(),
            labels: Vec::new(),
            node_range: 1..=NODES_MAX,
            layout: Layout::Ring,
            clocks: None,
            is_synchronous: false,
            has_logical_clocks: false,
            commands: Vec::new(),
            initial: Vec::new(),
            has_input_warning: code.has_function(WARNING_FUNCTION, 1),
            opening: None,
            unsafe_function: None,
        }
    }

    /// Overrides the current values with the entries of the script's `PROTOCOL` constant.
    pub(crate) fn read(
        &mut self,
        constants: &BTreeMap<String, Value>,
        outline: &Outline,
    ) -> Result<(), Diagnostic> {
        let Some(declared) = constants.get(CONSTANT) else { return Ok(()) };
        if !matches!(declared, Value::Map(_)) {
            let message = localized!("`{CONSTANT}` must be a map");
            return Err(outline.error_in_constant(CONSTANT, CONSTANT, message));
        }

        // Other API versions may have different keys, so report a version mismatch first.
        if declared.get("api").is_some_and(|version| version.as_int() != Some(API_VERSION)) {
            let message = localized!(
                "this release supports only API version {API_VERSION}; the code may need a newer \
                 Quorate release"
            );
            return Err(outline.error_in_constant(CONSTANT, "api", message));
        }

        let error_at =
            |key, error: Localized| outline.error_in_constant(CONSTANT, key, error.within(key));
        for (key, value) in declared.entries() {
            self.set(key, value, outline).map_err(|error| error_at(key, error))?;
        }

        // The remaining rules relate several keys, so they wait until all of them have been read.
        if self.initial.iter().any(|input| self.is_setting(&input.id)) {
            return Err(error_at("initial", localized!("is already in use").within("id")));
        }
        self.fix_input_settings(outline);
        self.fix_clock_settings().map_err(|error| error_at("clocks", error))
    }

    fn is_setting(&self, name: &str) -> bool {
        name == DEADLINE || self.settings.iter().any(|(id, _)| id == name)
    }

    /// Marks as fixed each setting that an input's function may read. A link's commands are checked
    /// against its initial settings, so their ranges must not change.
    fn fix_input_settings(&mut self, outline: &Outline) {
        let code: Vec<_> = outline
            .functions
            .iter()
            .filter(|function| self.computes_input(&function.name.text))
            .flat_map(|function| outline.reachable_from(function))
            .collect();
        for (id, setting) in &mut self.settings {
            setting.is_fixed |= code.iter().any(|lexeme| lexeme.text == *id);
        }
    }

    /// Marks as fixed each setting that bounds the clocks' errors, because those are drawn once, at
    /// the start of a run.
    fn fix_clock_settings(&mut self) -> Result<(), Localized> {
        for bound in self.clocks.iter().flat_map(|clocks| [&clocks.offset, &clocks.drift]) {
            let Bound::Setting(name) = bound else { continue };
            match self.settings.iter_mut().find(|(id, _)| id == name) {
                Some((_, setting)) => setting.is_fixed = true,
                None => return Err(localized!("names the unknown setting {name}")),
            }
        }
        Ok(())
    }

    /// Fails if a bug names a property that is not among `ids`.
    pub(crate) fn check_bugs(&self, ids: &[&str], outline: &Outline) -> Result<(), Diagnostic> {
        let choices: Vec<_> = ids.iter().map(|id| (*id, ())).collect();
        self.bugs.iter().flat_map(|(_, bug)| &bug.breaks).try_for_each(|id| {
            choice(&Value::String(id.into()), &choices)
                .map_err(|error| outline.error_in_constant(CONSTANT, id, error.within("breaks")))
        })
    }

    /// Estimates the declared text that is leaked, which may be computed from a short source.
    pub(crate) fn estimated_bytes(&self) -> usize {
        let options = self.settings.iter().map(|(_, setting)| match &setting.values {
            SettingValues::Options(options) => options.len(),
            SettingValues::Range(_) | SettingValues::Switch => 0,
        });
        let inputs = self.inputs().map(|input| match &input.kind {
            Kind::Options(options) => 1 + options.len(),
            Kind::Number | Kind::Distinct | Kind::Member => 1,
        });
        let texts = self.rules.len() + self.bugs.len() + self.labels.len() + self.commands.len();
        2 * 1024 * (texts + options.chain(inputs).sum::<usize>())
    }

    fn inputs(&self) -> impl Iterator<Item = &DeclaredInput> {
        self.commands.iter().flat_map(|it| &it.arguments).chain(&self.initial)
    }

    fn computes_input(&self, function: &str) -> bool {
        let mut numbers = self.inputs().flat_map(|it| &it.numbers);
        numbers.any(|it| matches!(it, Number::Function(name) if name == function))
    }

    pub(crate) fn label(&self, name: &str) -> Option<&Label> {
        let index = self.labels.binary_search_by(|it| it.0.as_str().cmp(name)).ok()?;
        Some(&self.labels[index].1)
    }

    /// The declared text for a name.
    pub(crate) fn label_text(&self, name: &str) -> Option<&Localized> {
        self.label(name)?.text.as_ref()
    }

    /// True if a declaration makes Quorate call the function with this name.
    pub(crate) fn enables(&self, function: &str) -> bool {
        self.diagrams.is_some() && function == DIAGRAMS_FUNCTION
            || !self.commands.is_empty() && function == Handler::Command.signature().0
            || self.has_input_warning && function == WARNING_FUNCTION
            || self.computes_input(function)
            || self.unsafe_function.as_deref() == Some(function)
            || self.has_prompts && function == Handler::Answer.signature().0
    }

    /// Sets one key. The caller must prefix any error message with the key.
    fn set(&mut self, key: &str, value: &Value, outline: &Outline) -> Result<(), Localized> {
        let missing = |signature: &str| localized!("requires `fn {signature}`");
        match key {
            "api" => {}
            "name" => self.name = text(value, NAME_CHARACTERS_MAX)?,
            "summary" => self.summary = text(value, usize::MAX)?,
            // The keys are sorted, so the range is known before `nodes` is read.
            "node_range" => {
                self.node_range = teaching::node_range(value)?;
                self.nodes = self.nodes.clamp(*self.node_range.start(), *self.node_range.end());
            }
            "nodes" => {
                let (min, max) = self.node_range.clone().into_inner();
                self.nodes = integer(value, min.into()..=max.into())? as u16;
            }
            "clients" => self.clients = integer(value, 0..=NODES_MAX.into())? as u16,
            "service" => self.service = choice(value, SERVICES)?,
            "workload" => self.workload = integer(value, 0..=DURATION_MAX)? as Tick * MILLISECOND,
            // The bound is read next. A lab's delay replaces the bound in the user's code.
            "delay" => {
                self.delay = duration_range(value)?;
                self.delay_bound = self.delay.1;
            }
            "delay_bound" => {
                let min = (self.delay.1 / MILLISECOND) as i64;
                self.delay_bound = integer(value, min..=DURATION_MAX)? as Tick * MILLISECOND;
            }
            "disk_delay" => self.disk_delay = duration_range(value)?,
            "transport" => self.transport = choice(value, TRANSPORTS)?,
            "faults" => {
                let faults = list(value, |it| choice(it, FAULTS))?;
                self.faults = faults.into_iter().fold(Faults::NONE, Faults::union);
            }
            "quorum" => self.quorum = choice(value, QUORUMS)?,
            "checks" => self.checks = list(value, |it| choice(it, CHECKS))?,
            DEADLINE => self.deadline = integer(value, 1..=DURATION_MAX)? as u32,
            "settings" => self.add_settings(value)?,
            // A lab's checker is parsed last, but its names go first in the list. Otherwise, the
            // names in the user's code could take the IDs that the checker expects, or push the
            // checker's names past the `KINDS_MAX` limit.
            "messages" => _ = self.messages.splice(0..0, list(value, name)?),
            "timers" => _ = self.timers.splice(0..0, list(value, name)?),
            "show" => self.show = show(value)?,
            "diagrams" => {
                let find = || DiagramLines::find(outline).ok_or_else(|| missing("diagrams(nodes)"));
                self.diagrams = flag(value)?.then(find).transpose()?;
            }
            "prompts" if flag(value)? && !outline.has_function("on_answer", 2) => {
                return Err(missing("on_answer(subject, index)"));
            }
            "prompts" => self.has_prompts = flag(value)?,
            "rules" => self.rules = teaching::rules(value)?,
            "bugs" => self.bugs = teaching::bugs(value)?,
            "labels" => self.labels = teaching::labels(value)?,
            "layout" => self.layout = choice(value, LAYOUTS)?,
            "clocks" => self.clocks = Some(teaching::clocks(value)?),
            "synchronous" => self.is_synchronous = flag(value)?,
            "logical_clocks" => self.has_logical_clocks = flag(value)?,
            "commands" if !outline.has_function("on_command", 1) => {
                return Err(missing("on_command(command)"));
            }
            "commands" => self.commands = inputs::commands(value, outline)?,
            "initial" => self.initial = inputs::initial(value, outline)?,
            "opening" => self.opening = Some(opening(value)?),
            "unsafe" => {
                let function = name(value)?;
                if !outline.has_function(&function, 0) {
                    return Err(missing(&format!("{function}()")));
                }
                self.unsafe_function = Some(function);
            }
            _ => return Err(localized!("is not a key of `{CONSTANT}`; the keys are {KEYS}")),
        }
        Ok(())
    }

    /// Merges new settings into the existing settings, so that a lab's checker does not remove the
    /// user's settings.
    fn add_settings(&mut self, value: &Value) -> Result<(), Localized> {
        let invalid = || {
            localized!(
                "must be a map with at most {SETTINGS_MAX} entries, each a Boolean or an integer \
                 from 0 to {SETTING_MAX}; names must use only lowercase letters and digits, and \
                 cannot be \"{DEADLINE}\""
            )
        };
        for (id, default) in value.entries() {
            let plain = |values, default| Setting { values, default, is_fixed: false };
            let setting = match *default {
                _ if !is_id(id) || id == DEADLINE => return Err(invalid()),
                Value::Bool(on) => plain(SettingValues::Switch, on.into()),
                Value::Int(number @ 0..=SETTING_MAX) => {
                    plain(SettingValues::Range(0..=SETTING_MAX as u32), number as u32)
                }
                Value::Map(_) => teaching::field(value, id, teaching::setting)?,
                _ => return Err(invalid()),
            };
            self.settings.retain(|(existing, _)| existing != id.as_str());
            self.settings.push((id.to_string(), setting));
        }
        let is_valid = matches!(value, Value::Map(_)) && self.settings.len() <= SETTINGS_MAX;
        is_valid.then_some(()).ok_or_else(invalid)
    }
}

/// Parses an array of statements, each of which becomes a line.
fn opening(value: &Value) -> Result<String, Localized> {
    let line = |it: &Value| it.as_str().map(|line| format!("{line}\n"));
    let text = value.elements().iter().map(line).collect::<Option<String>>();
    text.filter(|it| matches!(value, Value::Array(_)) && it.len() <= OPENING_CHARACTERS_MAX)
        .ok_or_else(|| {
            localized!(
                "must be an array of strings with at most {OPENING_CHARACTERS_MAX} characters"
            )
        })
}

/// True if a link can contain the ID without quoting.
fn is_id(id: &str) -> bool {
    id.starts_with(|first: char| first.is_ascii_lowercase())
        && id.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit())
}

/// Parses a string, or a map that contains `en` and `zh` translations.
pub(crate) fn text(value: &Value, characters_max: usize) -> Result<Localized, Localized> {
    let english = value
        .as_str()
        .or_else(|| value.field("en").as_str())
        .ok_or_else(|| localized!("must be a string, or a map with the strings `en` and `zh`"))?;
    Ok(Localized::new(&|language| {
        let text = value.field(language.primary_subtag()).as_str().unwrap_or(english);
        sanitize_line(text, characters_max)
    }))
}

fn name(value: &Value) -> Result<String, Localized> {
    let name = value.as_str().filter(|name| (1..=NAME_BYTES_MAX).contains(&name.len()));
    name.map(str::to_owned)
        .ok_or_else(|| localized!("must contain strings of 1 to {NAME_BYTES_MAX} bytes"))
}

pub(crate) fn integer(value: &Value, range: RangeInclusive<i64>) -> Result<i64, Localized> {
    let (min, max) = (range.start(), range.end());
    value
        .as_int()
        .filter(|integer| range.contains(integer))
        .ok_or_else(|| localized!("must be an integer from {min} to {max}"))
}

fn duration_range(value: &Value) -> Result<(Tick, Tick), Localized> {
    match *value.elements() {
        [Value::Int(min), Value::Int(max)] if 0 <= min && min <= max && max <= DURATION_MAX => {
            Ok((min as Tick * MILLISECOND, max as Tick * MILLISECOND))
        }
        _ => Err(localized!("must be `[min, max]`, in milliseconds from 0 to {DURATION_MAX}")),
    }
}

pub(crate) fn choice<T: Copy>(value: &Value, choices: &[(&str, T)]) -> Result<T, Localized> {
    let found = choices.iter().find(|(name, _)| value.as_str() == Some(name));
    found.map(|(_, choice)| *choice).ok_or_else(|| {
        let names: Vec<String> = choices.iter().map(|(name, _)| format!("\"{name}\"")).collect();
        let (value, names) = (value.display(NAME_CHARACTERS_MAX), names.join(", "));
        localized!("does not accept {value}; use {names}")
    })
}

fn list<T>(
    value: &Value,
    element: impl Fn(&Value) -> Result<T, Localized>,
) -> Result<Vec<T>, Localized> {
    if !matches!(value, Value::Array(_)) || value.elements().len() > KINDS_MAX {
        return Err(localized!("must be an array of up to {KINDS_MAX} strings"));
    }
    value.elements().iter().map(element).collect()
}

fn show(value: &Value) -> Result<DisplayFields, Localized> {
    let invalid = || localized!("must be a map whose keys are `headline`, `badge` or `log`");
    let mut show =
        matches!(value, Value::Map(_)).then(DisplayFields::default).ok_or_else(invalid)?;
    for (key, field) in value.entries() {
        let slot = match key.as_str() {
            "headline" => &mut show.headline,
            "badge" => &mut show.badge,
            "log" => &mut show.log,
            _ => return Err(invalid()),
        };
        *slot = Some(name(field)?);
    }
    Ok(show)
}

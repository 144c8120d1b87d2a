//! Determines a protocol's properties and the data that each one reads.

mod doubts;
pub(crate) mod event_uses;
pub(crate) mod skipped;

use std::collections::BTreeSet;

use quorate_core::{Parameters, PendingTrigger, Property, PropertyKind, Tick, phrase};
use quorate_scenario::custom::Host;

use self::doubts::Doubts;
use crate::declarations::{Check, Declarations};
use crate::diagnostic::{Diagnostic, Localized, localized};
use crate::leak::leak_phrase;
use crate::limits::KINDS_MAX;
use crate::names::DISK_FIELD;
use crate::syntax::{Function, Kind, Lexeme, Outline};

/// The name prefixes that identify property functions.
pub(crate) const PREFIXES: [(&str, PropertyKind); 3] = [
    ("invariant_", PropertyKind::Always),
    ("sometimes_", PropertyKind::Sometimes),
    (
        "eventually_",
        PropertyKind::Eventually { pending: PendingTrigger::Explicit, within: liveness_time_limit },
    ),
];

// The fields of an event that list what a handler did.
pub(crate) const MESSAGES: &str = "messages_sent";
pub(crate) const TIMERS: &str = "timers_changed";
pub(crate) const RESPONSES: &str = "responses_sent";

/// This limit keeps the total number of properties within the 64 that the model checker tracks.
const MISNAMED_MAX: usize = 8;

/// Returns the liveness time limit, which is stored as the protocol's first parameter.
fn liveness_time_limit(parameters: &Parameters, _nodes: usize) -> Tick {
    parameters.duration(0)
}

/// The `type` of an event that a property function receives.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum EventType {
    Start,
    Crash,
    Receive,
    Timer,
    Send,
    Request,
    Arrive,
    Reply,
    Deliver,
    /// Only a script that declares commands has this type.
    Command,
}

impl EventType {
    const ALL: [Self; 10] = [
        Self::Start,
        Self::Crash,
        Self::Receive,
        Self::Timer,
        Self::Send,
        Self::Request,
        Self::Arrive,
        Self::Reply,
        Self::Deliver,
        Self::Command,
    ];

    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Start => "start",
            Self::Crash => "crash",
            Self::Receive => "receive",
            Self::Timer => "timer",
            Self::Send => "send",
            Self::Request => "request",
            Self::Arrive => "arrive",
            Self::Reply => "reply",
            Self::Deliver => "deliver",
            Self::Command => "command",
        }
    }

    /// The types that can occur. Released scripts may use the string "command" for other purposes.
    pub(crate) fn of(declarations: &Declarations) -> &'static [Self] {
        &Self::ALL[..Self::ALL.len() - usize::from(declarations.commands.is_empty())]
    }
}

/// The data that a property function may read, as inferred from the identifiers and strings in its
/// code.
pub(crate) struct ReadSet {
    /// The field names and string literals, in ascending order.
    pub(crate) names: Vec<String>,
    /// True if the function uses `disk` in any way other than reading a named field.
    pub(crate) whole_disk: bool,
    /// True if the function uses its first parameter.
    pub(crate) nodes: bool,
    pub(crate) delivered: bool,
    /// True if the function calls `requests` or `replies`.
    pub(crate) client_history: bool,
    /// True if the function reads a `time` field that may be an event's.
    pub(crate) time: bool,
}

/// A property that a script defines as a function.
pub(crate) struct PropertyFunction {
    pub(crate) name: String,
    /// The index among the protocol's properties.
    pub(crate) index: usize,
    pub(crate) expectation: PropertyKind,
    pub(crate) in_checker: bool,
    pub(crate) line: u32,
    pub(crate) reads: ReadSet,
    /// The event types that the function subscribes to, or `None` if it has no `event` parameter.
    pub(crate) events: Option<Vec<EventType>>,
    /// False for a function of a topic or a checker, which is written for the inferred data. The
    /// next five fields are then empty.
    pub(crate) is_users: bool,
    /// The name of the second parameter, if any, for the code that a warning suggests.
    pub(crate) event_parameter: String,
    /// The other event types that may affect the function. The observer audits them.
    pub(crate) audited_events: Vec<EventType>,
    /// Those of them for which an invariant fails by their type alone.
    pub(crate) rejected_events: Vec<EventType>,
    /// True for an invariant that holds for every event type without reading anything else.
    pub(crate) dismisses_every_event: bool,
    /// The built-in fields that the function may read from a node, each with a line number.
    pub(crate) built_in_reads: Vec<(&'static str, u32)>,
    /// See [`event_uses::ambiguous_time`].
    pub(crate) ambiguous_time: Option<u32>,
    pub(crate) doubts: Doubts,
    id: String,
    statement: Localized,
}

/// A protocol's properties, in this order: `NoErrors`, the property functions in a lab's checker
/// script, those in the user's code, the other built-in checks, and the misnamed properties.
pub(crate) struct PropertyPlan {
    pub(crate) functions: Vec<PropertyFunction>,
    /// The built-in checks, with their indexes.
    checks: Vec<(Check, usize)>,
    /// The functions that were meant to be properties, but lack a valid prefix. Each has a name
    /// and, unless it is in the checker, a line number.
    misnamed: Vec<(String, Option<u32>)>,
    /// True if the protocol reads its clock, which can affect any property.
    pub(crate) calls_now: bool,
}

impl PropertyPlan {
    pub(crate) fn new(
        declarations: &Declarations,
        code: (&str, &Outline),
        checker: (&str, &Outline),
    ) -> Result<Self, Diagnostic> {
        let checks: BTreeSet<Check> = declarations.checks.iter().copied().collect();
        let mut functions: Vec<PropertyFunction> = Vec::new();
        for ((source, outline), in_checker) in [(checker, true), (code, false)] {
            for function in &outline.functions {
                let error = |message| function.name.error(message).in_checker(in_checker);
                let Some(mut property) =
                    PropertyFunction::new(function, source, outline, EventType::of(declarations))
                        .map_err(error)?
                else {
                    continue;
                };
                let id = &property.id;
                let existing = functions.iter().find(|existing| existing.id == *id);
                let mut enabled = checks.iter().chain([&Check::NoErrors]);
                let is_built_in = enabled.any(|check| built_in(*check).id == id);
                // User code cannot override a property that the lab's checker defines or enables.
                let has_checker = !checker.0.is_empty() && !in_checker;
                if has_checker && (is_built_in || existing.is_some_and(|it| it.in_checker)) {
                    continue;
                }
                if is_built_in || existing.is_some() {
                    let message = localized!("the property {id} already exists");
                    return Err(error(message));
                }
                if functions.len() == KINDS_MAX {
                    return Err(error(localized!(
                        "a protocol can have at most {KINDS_MAX} properties"
                    )));
                }
                (property.index, property.in_checker) = (functions.len() + 1, in_checker);
                functions.push(property);
            }
        }
        let checks = checks.into_iter().zip(functions.len() + 1..);
        Ok(Self {
            checks: [(Check::NoErrors, 0)].into_iter().chain(checks).collect(),
            functions,
            misnamed: Vec::new(),
            calls_now: code.1.calls("now"),
        })
    }

    /// True if any function receives whole nodes or is audited.
    pub(crate) fn has_extra_work(&self) -> bool {
        self.functions.iter().any(|function| {
            function.is_users && (function.reads.nodes || !function.audited_events.is_empty())
        })
    }

    /// The warnings about the properties so far, each with its property's ID.
    pub(crate) fn warnings(&self, host: Host) -> Vec<(&str, Diagnostic)> {
        let warnings = self.functions.iter().filter(|it| it.is_users).flat_map(|function| {
            doubts::warnings(function, host).into_iter().map(|warning| (&*function.id, warning))
        });
        warnings.collect()
    }

    /// True if `variable.type == name` tests the type of a property's event.
    pub(crate) fn is_event_test(&self, outline: &Outline, variable: &str, name: &str) -> bool {
        let is_event = |it: &PropertyFunction| outline.parameter(&it.name, 1) == Some(variable);
        EventType::ALL.iter().any(|event| event.name() == name)
            && self.functions.iter().any(is_event)
    }

    /// Lists a misnamed function as a property, so that reports can show that it was not checked.
    /// Returns its index, or `None` if it is already listed or the list is full.
    pub(crate) fn add_misnamed(&mut self, name: &Lexeme, in_checker: bool) -> Option<usize> {
        if self.misnamed.len() == MISNAMED_MAX || self.misnamed.iter().any(|it| it.0 == name.text) {
            return None;
        }
        self.misnamed.push((name.text.clone(), (!in_checker).then_some(name.line)));
        Some(self.checks.len() + self.functions.len() + self.misnamed.len() - 1)
    }

    /// Builds and leaks the engine's list of properties.
    pub(crate) fn properties(&self) -> &'static [Property] {
        let mut properties: Vec<_> = self.checks.iter().map(|(it, _)| built_in(*it)).collect();
        let functions = self.functions.iter().map(|function| Property {
            id: function.id.clone().leak(),
            statement: leak_phrase(&function.statement),
            source: "",
            expectation: function.expectation,
        });
        properties.splice(1..1, functions);
        properties.extend(self.misnamed.iter().map(|(name, _)| Property {
            id: name.clone().leak(),
            statement: phrase!("This function looks like a property."),
            source: "",
            expectation: PropertyKind::Always,
        }));
        properties.leak()
    }

    /// The IDs of the properties that a run can violate.
    pub(crate) fn required_ids(&self) -> Vec<&str> {
        let functions = self.functions.iter();
        let required = functions.filter(|it| !matches!(it.expectation, PropertyKind::Sometimes));
        required
            .map(|it| it.id.as_str())
            .chain(self.checks.iter().map(|it| built_in(it.0).id))
            .collect()
    }

    /// True if the checker's function with this name defines a liveness property or one of `ids`.
    pub(crate) fn is_liveness_or_among(&self, name: &str, ids: &[&str]) -> bool {
        let mut functions = self.functions.iter().filter(|it| it.in_checker && it.name == name);
        functions
            .any(|it| ids.contains(&&*it.id) || !matches!(it.expectation, PropertyKind::Always))
    }

    /// The index of a built-in check, if it is enabled.
    pub(crate) fn index(&self, check: Check) -> Option<usize> {
        self.checks.iter().find(|(enabled, _)| *enabled == check).map(|(_, index)| *index)
    }

    pub(crate) fn has_any(&self, checks: &[Check]) -> bool {
        self.checks.iter().any(|(enabled, _)| checks.contains(enabled))
    }

    /// Returns the line number of a property function, or `None` if the property is not defined in
    /// user code.
    pub(crate) fn line(&self, property: usize) -> Option<u32> {
        if let Some(index) = property.checked_sub(self.checks.len() + self.functions.len()) {
            return self.misnamed.get(index)?.1;
        }
        let function = self.functions.get(property.checked_sub(1)?)?;
        (!function.in_checker).then_some(function.line)
    }

    /// True if any liveness property depends on the state of all running nodes.
    pub(crate) fn has_global_liveness(&self) -> bool {
        let is_goal =
            |it: &PropertyFunction| matches!(it.expectation, PropertyKind::Eventually { .. });
        self.has_any(&[Check::Convergence]) || self.functions.iter().any(is_goal)
    }

    pub(crate) fn reads_event_time(&self, property: usize) -> bool {
        self.functions.iter().any(|it| it.index == property && it.events.is_some() && it.reads.time)
    }

    pub(crate) fn has_liveness(&self) -> bool {
        self.has_global_liveness() || self.has_any(&[Check::Progress])
    }

    /// True if the nodes must keep the effects of their last handler call.
    pub(crate) fn needs_effects(&self) -> bool {
        let mut functions = self.functions.iter().filter(|it| it.events.is_some());
        functions.any(|it| [MESSAGES, TIMERS, RESPONSES].iter().any(|f| it.reads.mentions(f)))
    }

    pub(crate) fn needs_deliveries(&self) -> bool {
        use Check::{Agreement, Convergence, Integrity, TotalOrder, Validity};
        self.has_any(&[Validity, Integrity, Agreement, TotalOrder, Convergence])
            || self.functions.iter().any(|function| function.reads.delivered)
    }

    pub(crate) fn needs_requests(&self) -> bool {
        let receives_replies = |function: &PropertyFunction| {
            if function.audited_events.contains(&EventType::Reply) {
                function.reads.names.iter().any(|name| name == "request")
            } else {
                function.observes(EventType::Reply)
            }
        };
        self.has_any(&[Check::Validity, Check::Linearizability])
            || self.needs_replies()
            || self.functions.iter().any(receives_replies)
    }

    pub(crate) fn needs_replies(&self) -> bool {
        self.functions.iter().any(|function| function.reads.client_history)
    }
}

impl PropertyFunction {
    /// Returns `None` if the function does not define a property.
    fn new(
        function: &Function,
        source: &str,
        outline: &Outline,
        event_types: &[EventType],
    ) -> Result<Option<Self>, Localized> {
        let name = &function.name.text;
        let parsed =
            PREFIXES.iter().find_map(|(prefix, it)| Some((name.strip_prefix(prefix)?, *it)));
        let Some((suffix, expectation)) = parsed.filter(|it| it.0.contains(char::is_alphanumeric))
        else {
            return Ok(None);
        };
        let reachable = outline.reachable_from(function);
        let events = match function.parameters.len() {
            1 => None,
            2 => Some(mentioned_events(&reachable, event_types)),
            _ => {
                return Err(localized!(
                    "declare a property as `fn {name}(nodes)` or `fn {name}(nodes, event)`"
                ));
            }
        };
        let words = suffix.split('_').filter_map(|word| word.split_at_checked(1));
        let line = function.name.line;
        Ok(Some(Self {
            name: name.clone(),
            index: 0,
            expectation,
            in_checker: false,
            line,
            reads: ReadSet::new(&reachable, &function.parameters[0]),
            events,
            is_users: false,
            event_parameter: function.parameters.get(1).cloned().unwrap_or_default(),
            audited_events: Vec::new(),
            rejected_events: Vec::new(),
            dismisses_every_event: false,
            built_in_reads: Vec::new(),
            ambiguous_time: None,
            doubts: Doubts::default(),
            id: words.map(|(first, rest)| first.to_ascii_uppercase() + rest).collect(),
            statement: doc_comment(source, line)
                .unwrap_or_else(|| localized!("The property {name} holds.")),
        }))
    }

    /// True if the function is called or audited after events of this type.
    pub(crate) fn observes(&self, event: EventType) -> bool {
        self.events.iter().flatten().chain(&self.audited_events).any(|other| *other == event)
    }
}

fn mentioned_events(code: &[&Lexeme], all: &[EventType]) -> Vec<EventType> {
    let is_mentioned = |event: &EventType| {
        code.iter().any(|lexeme| lexeme.kind == Kind::String && lexeme.text == event.name())
    };
    let mentioned: Vec<_> = all.iter().copied().filter(is_mentioned).collect();
    if mentioned.is_empty() { all.into() } else { mentioned }
}

impl ReadSet {
    pub(crate) fn mentions(&self, field: &str) -> bool {
        self.names.binary_search_by(|name| name.as_str().cmp(field)).is_ok()
    }

    fn new(code: &[&Lexeme], nodes_parameter: &str) -> Self {
        let token_text = |index: usize| code.get(index).map_or("", |lexeme| lexeme.token_text());
        let is_field = |index: usize| {
            matches!(token_text(index.wrapping_sub(1)), "." | "?.")
                && !matches!(token_text(index + 1), "(" | "()")
        };
        let mut names = BTreeSet::new();
        let mut whole_disk = false;
        let mut time = false;
        for (index, lexeme) in code.iter().enumerate() {
            if lexeme.kind == Kind::String || (lexeme.kind == Kind::Name && is_field(index)) {
                names.insert(lexeme.text.clone());
                whole_disk |= lexeme.text == DISK_FIELD && !is_field(index + 2);
                time |= lexeme.text == "time" && !is_protocol_data(&code[..index], nodes_parameter);
            }
        }
        let uses = |name: &str| code.iter().any(|lexeme| lexeme.token_text() == name);
        let calls = |name: &str| {
            (0..code.len())
                .any(|it| token_text(it) == name && matches!(token_text(it + 1), "(" | "()"))
        };
        Self {
            whole_disk,
            time,
            nodes: uses(nodes_parameter),
            delivered: names.contains("delivered"),
            client_history: calls("requests") || calls("replies"),
            names: names.into_iter().collect(),
        }
    }
}

/// True if the field that follows `code` clearly belongs to a message or a node. These may have a
/// `time` of their own, such as a logical clock. Any other owner may be an event.
fn is_protocol_data(code: &[&Lexeme], nodes_parameter: &str) -> bool {
    let tokens: Vec<&str> = code.iter().map(|lexeme| lexeme.token_text()).collect();
    match tokens[..] {
        [.., "msg" | "this" | "node" | "disk", _] => true,
        [ref indexed @ .., "]", _] => match indexed.rsplit(|token| *token == "[").nth(1) {
            Some([.., ".", _]) => true,
            Some([.., array]) => *array == nodes_parameter,
            _ => false,
        },
        [.., owner, _] => {
            // Find the variable's latest binding, and check that it iterates over the nodes.
            let is_node = (0..tokens.len()).rev().find_map(|end| match tokens[..end] {
                [.., array, ".", _, "(", "|", name] | [.., "for", name, "in", array]
                    if name == owner =>
                {
                    Some(array == nodes_parameter)
                }
                [.., "let" | "|", name, "=" | ","] if name == owner => Some(false),
                _ => None,
            });
            is_node.unwrap_or(false)
        }
        _ => false,
    }
}

/// Parses the `///` comment above `line`. A line that begins with `zh:` starts the Chinese
/// translation.
fn doc_comment(source: &str, line: u32) -> Option<Localized> {
    let above: Vec<&str> = source.lines().take((line as usize).saturating_sub(1)).collect();
    let comments = above.iter().rev().map_while(|line| line.trim().strip_prefix("///"));
    let mut lines: Vec<&str> = comments.map(str::trim).collect();
    lines.reverse();
    let split = lines.iter().position(|line| line.starts_with("zh:")).unwrap_or(lines.len());
    let english = lines[..split].join(" ");
    let chinese: String =
        lines[split..].iter().map(|it| it.trim_start_matches("zh:").trim()).collect();
    match (english.as_str(), chinese.as_str()) {
        ("", "") => None,
        (text, "") | ("", text) => Some(Localized::untranslated(text)),
        (english, chinese) => Some(Localized::new(&|language| {
            if language.primary_subtag() == "zh" { chinese } else { english }.to_owned()
        })),
    }
}

pub(crate) fn built_in(check: Check) -> Property {
    let (id, statement) = match check {
        Check::NoErrors => ("NoErrors", phrase!("No handler fails or exceeds a resource limit.")),
        Check::Validity => ("Validity", phrase!("Every delivered value was proposed by a client.")),
        Check::Integrity => ("Integrity", phrase!("No node delivers the same value twice.")),
        Check::Agreement => {
            ("Agreement", phrase!("All nodes deliver the same value in each slot."))
        }
        Check::TotalOrder => (
            "TotalOrder",
            phrase!("If two nodes deliver the same two values, they do so in the same order."),
        ),
        Check::Linearizability => (
            "Linearizability",
            phrase!("Each request takes effect atomically between its invocation and response."),
        ),
        Check::Convergence => (
            "Convergence",
            phrase!(
                "All running nodes eventually have the same delivered values and “value” field."
            ),
        ),
        Check::Progress => ("Progress", phrase!("Every client request eventually gets a reply.")),
    };
    let expectation = match check {
        Check::Convergence => PropertyKind::Eventually {
            pending: PendingTrigger::Explicit,
            within: liveness_time_limit,
        },
        Check::Progress => PropertyKind::Eventually {
            pending: PendingTrigger::ClientRequest,
            within: liveness_time_limit,
        },
        _ => PropertyKind::Always,
    };
    Property { id, statement, source: "", expectation }
}

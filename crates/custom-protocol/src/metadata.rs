//! Derives the engine's metadata from the names in a script.

use std::collections::BTreeMap;

use quorate_core::{
    Bug, Choice, Environment, Kind, Meta, NoticeInfo, Parameter, Phrase, ProtocolSource,
    Recipients, Role, RuleInfo, Shape, TimerInfo, Tone, phrase,
};

use crate::declarations::teaching::SettingValues;
use crate::declarations::{DEADLINE, DURATION_MAX, Declarations};
use crate::leak::{leak_commands, leak_label, leak_name, leak_phrase, leak_rule};
use crate::limits::{KINDS_MAX, NAME_BYTES_MAX};
use crate::plan::PropertyPlan;
use crate::prompt;
use crate::rules::{RULES, needs_prompts};
use crate::syntax::{self, Outline};

/// The role of a node without a `role` field.
pub(crate) static DEFAULT_ROLE: Role =
    Role::new("node", phrase!("node"), Shape::Ring, Tone::Neutral);

static NOTICES: &[NoticeInfo] = &[NoticeInfo { id: "value", label: phrase!("value") }];

/// The role names with which a script declares that a node leads.
const LEADER_ROLES: &[&str] = &["leader", "primary", "coordinator"];
/// The roles that lead without an election: a chain's head and a lock's holder.
const UNELECTED_ROLES: &[&str] = &["head", "holder"];

/// Maps well-known role names to a shape and a tone.
const ROLE_STYLES: &[(&[&str], Shape, Tone)] = &[
    (LEADER_ROLES, Shape::DoubleRing, Tone::Leader),
    (&["candidate", "proposer", "waiting"], Shape::DashedRing, Tone::Request),
    (&["decided", "done"], Shape::Disc, Tone::Success),
];

/// Maps words in message type names to tones. The first matching entry is used.
const MESSAGE_TONES: &[(&[&str], Tone)] = &[
    (&["nack", "reject", "rejected", "denied", "refused", "abort"], Tone::Rejection),
    (&["ack", "ok", "reply", "response", "promise", "accepted", "appended"], Tone::Success),
    (&["heartbeat", "ping", "pong"], Tone::Heartbeat),
    (&["request", "prepare", "election", "propose"], Tone::Request),
    (&["vote", "grant"], Tone::Success),
    (&["append", "accept", "commit", "decide", "elected", "replicate"], Tone::Leader),
];

/// The message types, timers, labels and roles extracted from a script.
pub(crate) struct Vocabulary {
    /// The message types, in the order of [`Meta::message_kinds`]. [`Meta::message_kinds`] has one
    /// more entry at the end, which covers all other types.
    pub(crate) messages: Vec<String>,
    /// The ID of each of the `messages`.
    message_ids: Vec<&'static str>,
    /// The IDs of the event and command types that earlier releases listed as messages. Links may
    /// still name them.
    pub(crate) unlisted_kinds: Vec<&'static str>,
    /// The timer names, in the order of [`Meta::timers`].
    pub(crate) timers: Vec<String>,
    /// A label for every identifier and short string literal.
    labels: BTreeMap<String, &'static Phrase<0>>,
    /// A role for every short string literal, because the script may assign any of them to `role`.
    roles: BTreeMap<String, &'static Role>,
    /// The role names. These are the strings that are assigned to or compared with `role`, plus any
    /// well-known role names in the code.
    role_names: Vec<String>,
}

impl Vocabulary {
    pub(crate) fn new(outline: &Outline, declarations: &Declarations, plan: &PropertyPlan) -> Self {
        // Any name or string may have to be displayed, and any string may become a role.
        let mut labels = BTreeMap::new();
        let mut roles = BTreeMap::new();
        for lexeme in &outline.lexemes {
            let name = &lexeme.text;
            let is_string = lexeme.kind == syntax::Kind::String;
            if (is_string || lexeme.kind == syntax::Kind::Name) && is_valid_name(name) {
                let label =
                    *labels.entry(name.clone()).or_insert_with(|| leak_label(name, declarations));
                if is_string {
                    let tone = declarations.label(name).and_then(|declared| declared.tone);
                    roles.entry(name.clone()).or_insert_with(|| leak_role(name, label, tone));
                }
            }
        }

        // An ID can depend on the names before it, so assign the IDs before removing any name.
        let types = type_names(outline, declarations);
        let mut messages = Vec::new();
        let mut message_ids = Vec::new();
        let mut unlisted_kinds = Vec::new();
        for (id, name) in leak_ids(&types, "message").into_iter().zip(types) {
            if may_be_message(&name, outline, declarations, plan) {
                messages.push(name);
                message_ids.push(id);
            } else {
                unlisted_kinds.push(id);
            }
        }

        let timers = timer_names(outline, declarations);
        let role_names = role_names(outline, &roles, labels.contains_key("role"));
        Self { messages, message_ids, unlisted_kinds, timers, labels, roles, role_names }
    }

    pub(crate) fn label(&self, name: &str) -> Option<&'static Phrase<0>> {
        self.labels.get(name).copied()
    }

    pub(crate) fn role(&self, name: &str) -> &'static Role {
        self.roles.get(name).copied().unwrap_or(&DEFAULT_ROLE)
    }

    /// Returns a conservative estimate of the leaked memory in bytes, excluding the source text.
    pub(crate) fn estimated_bytes(&self) -> usize {
        16 * 1024 + 256 * (self.labels.len() + self.roles.len())
    }
}

/// The declared message types, and then the strings that are assigned to or compared with `type`.
fn type_names(outline: &Outline, declarations: &Declarations) -> Vec<String> {
    let declared = declarations.messages.iter().map(String::as_str);
    distinct(declared.chain(outline.strings_after("type", &[":", "=", "=="])))
}

/// The timers that the script declares, sets or cancels. A timer's position is part of a run's
/// digest, so the indirect names come last.
fn timer_names(outline: &Outline, declarations: &Declarations) -> Vec<String> {
    let built_in = declarations.has_prompts.then_some(prompt::TIMER_NAME);
    let declared = declarations.timers.iter().map(String::as_str);
    let direct = outline
        .strings_after("set_timer", &["("])
        .chain(outline.strings_after("cancel_timer", &["("]));
    let indirect = outline
        .first_arguments("set_timer")
        .into_iter()
        .chain(outline.first_arguments("cancel_timer"));
    distinct(built_in.into_iter().chain(declared).chain(direct).chain(indirect))
}

/// The strings that are assigned to or compared with `role`. If the script mentions `role` at all,
/// the well-known role names among its other strings follow.
fn role_names(
    outline: &Outline,
    roles: &BTreeMap<String, &'static Role>,
    mentions_role: bool,
) -> Vec<String> {
    let assigned = outline.strings_after("role", &["=", ":", "==", "!="]);
    let well_known = roles
        .iter()
        .filter(|(_, role)| mentions_role && role.shape != DEFAULT_ROLE.shape)
        .map(|(name, _)| name.as_str());
    distinct(assigned.chain(well_known))
}

/// False if the code uses this `type` only to recognize an event or a command.
fn may_be_message(
    name: &str,
    outline: &Outline,
    declarations: &Declarations,
    plan: &PropertyPlan,
) -> bool {
    let is_command = declarations.commands.iter().any(|command| command.id == name);
    let mut uses =
        outline.lexemes.windows(5).filter(|it| it[2].text == "type" && it[4].text == name);
    declarations.messages.iter().any(|declared| declared == name)
        || uses.any(|tokens| match [0, 3].map(|index| tokens[index].token_text()) {
            [_, ":" | "="] => true,
            [owner, "=="] if Some(owner) == outline.parameter("on_message", 1) => true,
            ["command", "=="] => !is_command,
            [owner, "=="] if Some(owner) == outline.parameter("on_command", 0) => !is_command,
            [owner, "=="] => !plan.is_event_test(outline, owner, name),
            _ => false,
        })
}

const fn is_valid_name(text: &str) -> bool {
    !text.is_empty() && text.len() <= NAME_BYTES_MAX
}

/// Returns the first [`KINDS_MAX`] distinct names, in order.
fn distinct<'a>(names: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut distinct = Vec::new();
    for name in names.filter(|name| is_valid_name(name)) {
        if distinct.len() < KINDS_MAX && !distinct.iter().any(|it| it == name) {
            distinct.push(name.to_owned());
        }
    }
    distinct
}

fn leak_role(name: &str, label: &'static Phrase<0>, declared: Option<Tone>) -> &'static Role {
    let id = kebab_case(name).unwrap_or_else(|| DEFAULT_ROLE.id.to_owned());
    let style = ROLE_STYLES.iter().find(|(names, ..)| names.contains(&id.as_str()));
    let (shape, tone) = style.map_or((Shape::Ring, Tone::Neutral), |it| (it.1, it.2));
    // A plain ring would not show its color.
    let shape = if declared.is_some() && style.is_none() { Shape::Disc } else { shape };
    let tone = declared.unwrap_or(tone);
    let role = Role::new(id.leak(), label, shape, tone);
    Box::leak(Box::new(match role.id {
        id if LEADER_ROLES.contains(&id) => role.leading(),
        id if UNELECTED_ROLES.contains(&id) => role.leading().without_election(),
        _ => role,
    }))
}

/// Converts `RequestVote` or `request_vote` to `request-vote`. Returns `None` unless the result
/// starts with a letter.
fn kebab_case(name: &str) -> Option<String> {
    let mut id = String::new();
    let mut previous = 'A';
    for character in name.chars() {
        let starts_word = !previous.is_ascii_alphanumeric()
            || (character.is_ascii_uppercase() && !previous.is_ascii_uppercase());
        if character.is_ascii_alphanumeric() {
            id.extend((starts_word && !id.is_empty()).then_some('-'));
            id.push(character.to_ascii_lowercase());
        }
        previous = character;
    }
    id.starts_with(|first: char| first.is_ascii_lowercase()).then_some(id)
}

/// Returns a unique ID for each name. Falls back to a numbered ID if the ID derived from the name
/// is invalid or already in use.
fn leak_ids(names: &[String], prefix: &str) -> Vec<&'static str> {
    let mut ids: Vec<&'static str> = Vec::new();
    for (index, name) in names.iter().enumerate() {
        let is_free = |id: &String| !ids.contains(&id.as_str()) && id != OTHER_KIND.id;
        let numbered = (index + 1..).map(|number| format!("{prefix}{number}"));
        let id = kebab_case(name).into_iter().chain(numbered).find(is_free);
        ids.push(id.unwrap_or_default().leak());
    }
    ids
}

/// The kind of a message whose type is computed at run time.
const OTHER_KIND: Kind = Kind { id: "other", label: phrase!("other"), tone: Tone::Neutral };

fn kinds(vocabulary: &Vocabulary, declarations: &Declarations) -> &'static [Kind] {
    let kinds = vocabulary.message_ids.iter().zip(&vocabulary.messages).map(|(&id, name)| {
        let has_word = |words: &[&str]| id.split('-').any(|word| words.contains(&word));
        let tone = MESSAGE_TONES.iter().find(|(words, _)| has_word(words));
        let tone = declarations.label(name).and_then(|it| it.tone).or(tone.map(|it| it.1));
        Kind { id, label: leak_name(name), tone: tone.unwrap_or(Tone::Neutral) }
    });
    kinds.chain([OTHER_KIND]).collect::<Vec<_>>().leak()
}

/// Builds the parameter list. The liveness time limit comes first, because liveness properties read
/// it by index.
fn parameters(declarations: &Declarations, plan: &PropertyPlan) -> &'static [Parameter] {
    // Randomized settings must not reduce the time limit below the declared value.
    let range = declarations.deadline..=DURATION_MAX as u32;
    let label = phrase!("Liveness time limit");
    let deadline = Parameter::milliseconds(DEADLINE, label, range, declarations.deadline);
    let named = |id: &String| Choice { id: id.clone().leak(), label: leak_label(id, declarations) };
    let settings = declarations.settings.iter().map(|(id, setting)| {
        let (Choice { id, label }, default) = (named(id), setting.default);
        let parameter = match &setting.values {
            SettingValues::Range(range) => Parameter::count(id, label, range.clone(), default),
            SettingValues::Switch => Parameter::switch(id, label, default != 0),
            SettingValues::Options(ids) => Parameter::choice(
                id,
                label,
                ids.iter().map(named).collect::<Vec<_>>().leak(),
                default,
            ),
        };
        Parameter { is_fixed: setting.is_fixed, ..parameter }
    });
    plan.has_liveness().then_some(deadline).into_iter().chain(settings).collect::<Vec<_>>().leak()
}

fn rules(declarations: &Declarations) -> &'static [&'static RuleInfo] {
    let declared = declarations.rules.iter().map(|(id, narration)| leak_rule(id, narration));
    let built_in = RULES.iter().filter(|rule| declarations.has_prompts || !needs_prompts(rule));
    declared.chain(built_in.copied()).collect::<Vec<_>>().leak()
}

fn bugs(declarations: &Declarations, plan: &PropertyPlan) -> &'static [Bug] {
    let bugs = declarations.bugs.iter().map(|(id, bug)| {
        let mut breaks = plan.required_ids();
        breaks.retain(|id| bug.breaks.is_empty() || bug.breaks.iter().any(|it| it == id));
        Bug {
            id: id.clone().leak(),
            description: leak_phrase(&bug.text),
            breaks: breaks.into_iter().map(|id| &*id.to_owned().leak()).collect::<Vec<_>>().leak(),
            transport: None,
            script: "",
            source: bug.source.clone().leak(),
        }
    });
    bugs.collect::<Vec<_>>().leak()
}

pub(crate) fn meta(
    declarations: &Declarations,
    vocabulary: &Vocabulary,
    plan: &PropertyPlan,
) -> &'static Meta {
    let timers = leak_ids(&vocabulary.timers, "timer").into_iter().zip(&vocabulary.timers);
    let timers = timers.map(|(id, name)| TimerInfo {
        id,
        label: leak_label(name, declarations),
        per_node: false,
    });
    let mut roles: Vec<_> = vocabulary.role_names.iter().map(|it| vocabulary.role(it)).collect();
    if roles.is_empty() {
        roles.push(&DEFAULT_ROLE);
    }
    Box::leak(Box::new(Meta {
        id: ProtocolSource::ID,
        title: leak_phrase(&declarations.name),
        family: ProtocolSource::ID,
        summary: leak_phrase(&declarations.summary),
        nodes: declarations.node_range.clone(),
        default_nodes: declarations.nodes,
        transport: declarations.transport,
        service: declarations.service,
        recipients: Recipients::One,
        environment: Environment {
            delay: declarations.delay,
            disk_latency: declarations.disk_delay,
            clients: declarations.clients,
            request_interval: declarations.workload,
        },
        parameters: parameters(declarations, plan),
        message_kinds: kinds(vocabulary, declarations),
        heartbeats: &[],
        timers: timers.collect::<Vec<_>>().leak(),
        notices: NOTICES,
        admin_commands: leak_commands(declarations),
        roles: roles.leak(),
        rules: rules(declarations),
        defining_rules: &[],
        bugs: bugs(declarations, plan),
        metrics: &[],
        sources: &[],
    }))
}

//! Explains why changing a protocol's parameter would have no effect.

use quorate_core::{Meta, Parameter, Parameters, Phrase, Text, Unit, phrase, text};

/// Each row has a protocol, its dependent parameters, the parameter on which they depend, and the
/// values of that parameter with which the protocol ignores them.
static DEPENDENCIES: &[(&str, &[&str], &str, &[&str])] = &[
    ("anti-entropy", &["behind"], "way", &["entropy"]),
    ("anti-entropy", &["k"], "way", &["entropy", "mail"]),
    ("anti-entropy", &["queue", "retry"], "way", &["entropy", "rumor"]),
    ("anti-entropy", &["window"], "exchange", &["everything", "checksum", "peelback", "merkle"]),
    ("anti-entropy", &["dormant"], "retention", &["0"]),
    ("detectors", &["deviation"], "model", &["chitchat", "cassandra"]),
    ("detectors", &["within"], "quorum", &["0"]),
    ("fast-paxos", &["f", "e"], "quorums", &["majority", "equal"]),
    ("multi-paxos", &["lease", "drift"], "reads", &["log", "quorum"]),
    ("raft", &["autoleave"], "membership", &["single"]),
    ("raft", &["lease", "drift"], "reads", &["log", "index", "local"]),
    ("raft", &["sticky"], "checkquorum", &["0"]),
    ("raft", &["sticky"], "prevote", &["1"]),
    ("rumor", &["hunt"], "limit", &["0"]),
    ("scuttlebutt", &["rate"], "flow", &["0"]),
    ("swim", &["ticker"], "lifeguard", &["0"]),
];

/// The parameters whose effect has a limit that neither a label nor one other setting shows.
static CONDITIONS: &[(&str, &str, &Phrase<0>)] = &[
    (
        "detectors",
        "cleanup",
        phrase!("Raised to at least T_fail plus the primary detector's longest timeout."),
    ),
    ("fast-paxos", "opening", phrase!("Applies when A starts or restarts.")),
    ("fast-paxos", "recovery", phrase!("Applies only to fast rounds.")),
    ("raft", "fixedcheck", phrase!("Applies only to CheckQuorum and leadership transfers.")),
];

/// Returns the note to show with the parameter `id`, if changing it may have no effect.
#[must_use]
pub fn parameter_note(meta: &Meta, id: &str, parameters: &Parameters) -> Option<Text> {
    let condition = CONDITIONS.iter().find(|row| (row.0, row.1) == (meta.id, id));
    match condition {
        Some((_, _, note)) => Some(note.text()),
        None => ignored_parameter_reason(meta, id, parameters),
    }
}

/// Names the setting that makes the protocol ignore the parameter `id`, if there is one.
#[must_use]
pub fn ignored_parameter_reason(meta: &Meta, id: &str, parameters: &Parameters) -> Option<Text> {
    for &(protocol, dependents, controller, disabling_values) in DEPENDENCIES {
        if protocol != meta.id || !dependents.contains(&id) {
            continue;
        }
        let index = meta.parameters.iter().position(|parameter| parameter.id == controller)?;
        let reason = explain(&meta.parameters[index], parameters.get(index), disabling_values);
        if reason.is_some() {
            return reason;
        }
    }
    None
}

/// Returns a reason if the controlling parameter's `value` is one of the `disabling_values`.
fn explain(controller: &Parameter, value: u32, disabling_values: &[&str]) -> Option<Text> {
    let choice = controller.choices.get(value as usize);
    let written = choice.map_or_else(|| value.to_string(), |choice| choice.id.to_owned());
    if !disabling_values.contains(&written.as_str()) {
        return None;
    }
    let setting = controller.label;
    let others = controller.choices.iter().filter(|other| !disabling_values.contains(&other.id));
    Some(match (choice, &Vec::from_iter(others)[..]) {
        (_, [only]) => text!("No effect unless “{setting}” is “{choice}”.", choice = only.label),
        (Some(choice), _) => {
            text!("No effect while “{setting}” is “{choice}”.", choice = choice.label)
        }
        _ if controller.unit != Unit::Switch => text!("No effect while “{setting}” is {value}."),
        _ if value == 0 => text!("No effect while “{setting}” is off."),
        _ => text!("No effect while “{setting}” is on."),
    })
}

//! Builds the views of values and messages. Fields are recognized by their conventional names.

use quorate_core::{
    ENTRIES_SHOWN_MAX, Field, Language, MessageView, NodeId, PooledString, Text, Value as Shown,
    phrase, text,
};

use crate::definition::Definition;
use crate::diagnostic::sanitize_line;
use crate::limits::NODES_MAX;
use crate::names::TYPE_FIELD;
use crate::narration::fill;
use crate::value::Value;

/// Field names for a term or a similar counter, in order of preference.
pub(crate) const EPOCH_FIELDS: &[&str] =
    &["term", "current_term", "ballot", "epoch", "view", "round"];
/// Field names for the content of a log entry.
pub(crate) const CONTENT_FIELDS: &[&str] = &["request", "command", "value"];
/// Field names for the list of nodes that count toward a quorum.
pub(crate) const QUORUM_FIELDS: &[&str] = &["votes", "promises", "acks"];
/// Field names whose integer values are displayed as node IDs.
pub(crate) const NODE_FIELDS: &[&str] = &[
    "candidate",
    "coordinator",
    "from",
    "holder",
    "leader",
    "node",
    "origin",
    "primary",
    "sender",
    "to",
    "voted_for",
];

pub(crate) const LABEL_CHARACTERS_MAX: usize = 32;
const FIELD_CHARACTERS_MAX: usize = 300;

/// Wraps a script's string in a [`Text`].
pub(crate) fn text(string: PooledString) -> Text {
    text!("{text}", text = string)
}

pub(crate) fn short_text(string: &str, characters_max: usize) -> Text {
    text(PooledString::new(&sanitize_line(string, characters_max)))
}

/// Like [`short_text`], for a string that depends on the script's labels.
pub(crate) fn labeled_text(
    definition: &Definition,
    characters_max: usize,
    string: &dyn Fn(Language) -> String,
) -> Text {
    if definition.declarations.labels.is_empty() {
        return short_text(&string(Language::English), characters_max);
    }
    text(PooledString::localized(|language| sanitize_line(&string(language), characters_max)))
}

/// Returns the first field in `names` whose value is present and is not `()`.
pub(crate) fn first_present_field<'a, 'n>(
    names: &[&'n str],
    lookup: impl Fn(&str) -> Option<&'a Value>,
) -> Option<(&'n str, &'a Value)> {
    let mut found = names.iter().filter_map(|name| Some((*name, lookup(name)?)));
    found.find(|(_, value)| !matches!(value, Value::Unit))
}

pub(crate) fn message(definition: &Definition, message: &Value) -> MessageView {
    let entries = || message.entries().iter().filter(|(name, _)| name != TYPE_FIELD);
    let name = message.field(TYPE_FIELD).as_str().unwrap_or_default();
    let lookup = |name: &str| message.get(name);
    let detail = match first_present_field(EPOCH_FIELDS, lookup) {
        Some((name, value)) => Some(format_labeled(name, value)),
        None => first_present_field(CONTENT_FIELDS, lookup)
            .or_else(|| entries().next().map(|(name, value)| (name.as_str(), value)))
            .map(|(name, value)| format_brief(name, value)),
    };
    let label = match detail {
        Some(detail) if name.len() + detail.len() < LABEL_CHARACTERS_MAX => {
            format!("{name} {detail}")
        }
        _ => name.to_owned(),
    };
    let label = match definition.declarations.label_text(name) {
        Some(template) => labeled_text(definition, 2 * LABEL_CHARACTERS_MAX, &|language| {
            fill(template.get(language), message, language)
        }),
        None => short_text(&label, LABEL_CHARACTERS_MAX),
    };
    MessageView {
        label,
        fields: fields(definition, entries().map(|(name, value)| (name.as_str(), value, false))),
    }
}

pub(crate) fn fields<'a>(
    definition: &Definition,
    entries: impl Iterator<Item = (&'a str, &'a Value, bool)>,
) -> Vec<Field> {
    let field = |(name, value, durable): (&str, &Value, bool)| {
        let (label, value) = match definition.vocabulary.label(name) {
            Some(label) => (label, to_view_value(name, value)),
            // Only field names that appear in the source code have labels. This name was computed
            // at runtime.
            None => {
                let entry = sanitize_line(&format!("{name}: {value}"), FIELD_CHARACTERS_MAX);
                (phrase!("other"), Shown::String(entry))
            }
        };
        Field { label, value, durable }
    };
    entries.take(ENTRIES_SHOWN_MAX).map(field).collect()
}

pub(crate) fn to_view_value(name: &str, value: &Value) -> Shown {
    if let Some(node) = value.as_node().filter(|_| NODE_FIELDS.contains(&name)) {
        return Shown::Node(node);
    }
    if let Some(nodes) = QUORUM_FIELDS.contains(&name).then(|| as_nodes(value)).flatten() {
        return Shown::Nodes(nodes);
    }
    match value {
        Value::Unit => Shown::Nothing,
        Value::Bool(flag) => Shown::Flag(*flag),
        Value::Int(epoch @ 0..) if EPOCH_FIELDS.contains(&name) => Shown::Epoch(*epoch as u64),
        Value::Int(number) => Shown::Number(*number),
        Value::Request(request) => Shown::Operation(request.operation),
        _ => Shown::String(value.display(FIELD_CHARACTERS_MAX)),
    }
}

/// Formats a value for a label, without quotes or request IDs.
pub(crate) fn format_brief(name: &str, value: &Value) -> String {
    match (value, value.as_node()) {
        (_, Some(node)) if NODE_FIELDS.contains(&name) => node.to_string(),
        (Value::String(string), _) => string.to_string(),
        (Value::Request(request), _) => request.operation.to_string(),
        _ => value.to_string(),
    }
}

fn format_labeled(name: &str, value: &Value) -> String {
    format!("{name} {}", format_brief(name, value))
}

pub(crate) fn as_nodes(value: &Value) -> Option<Vec<NodeId>> {
    let is_list = matches!(value, Value::Array(_)) && value.elements().len() <= NODES_MAX.into();
    is_list.then(|| value.elements().iter().map(Value::as_node).collect())?
}

//! Describes what a script's run did, for a reader who does not know Rhai.

use quorate_core::{Language, Process, RuleFired, tr};

use crate::declarations::Declarations;
use crate::diagnostic::sanitize_line;
use crate::narration::Firing;
use crate::node::RhaiNode;
use crate::node::view::state_fields;
use crate::rules::needs_prompts;
use crate::value::Value;
use crate::view::{NODE_FIELDS, QUORUM_FIELDS};

/// Further fields that hold nodes, in a script that labels its fields.
const NEIGHBOR_FIELDS: &str =
    "chain crashed deferred fingers members missing owner peer predecessor successor successors";
/// A collection that needs more characters is replaced by its size.
const VALUE_CHARACTERS_MAX: usize = 64;

/// True for a rule that the script declares, and for its prompts and their answers.
#[must_use]
pub fn is_narrated(fired: &RuleFired) -> bool {
    !fired.rule.is_minor && (Firing::call_of(fired).is_some() || needs_prompts(fired.rule))
}

/// Formats a node's fields, starting with those in `show`. If the script labels some of them, the
/// rest are bookkeeping and are omitted. Returns `None` for a built-in protocol.
#[must_use]
pub fn final_state(process: &Process, language: Language) -> Option<Vec<String>> {
    let node = RhaiNode::of(process)?;
    let declarations = &node.definition.declarations;
    let show = &declarations.show;
    let is_shown = |name: &str| {
        [&show.headline, &show.badge, &show.log].iter().any(|it| it.as_deref() == Some(name))
    };
    let is_labeled = |name: &str| declarations.label_text(name).is_some();
    let mut fields: Vec<_> = state_fields(node).map(|(name, value, _)| (name, value)).collect();
    // A role is listed separately.
    fields.retain(|(name, value)| *name != "role" || value.as_str().is_none());
    let has_labels = fields.iter().any(|it| is_labeled(it.0));
    if has_labels {
        fields.retain(|(name, value)| {
            let is_collection = matches!(value, Value::Array(_) | Value::Map(_));
            let is_empty = matches!(value, Value::Unit) || is_collection && size(value) == 0;
            !is_empty && (is_labeled(name) || is_shown(name) || NODE_FIELDS.contains(name))
        });
    }
    let (shown, others): (Vec<_>, Vec<_>) = fields.into_iter().partition(|it| is_shown(it.0));
    let writer = Writer { declarations, language, has_labels };
    let mut lines = Vec::new();
    for (name, value) in shown.into_iter().chain(others) {
        // A durable copy of a field usually has the same name and value.
        lines.extend(Some(writer.field(name, value)).filter(|line| !lines.contains(line)));
    }
    Some(lines)
}

/// The number of items in a collection, without the gaps of an array.
fn size(value: &Value) -> usize {
    value.entries().len() + value.elements().iter().filter(|it| !matches!(it, Value::Unit)).count()
}

struct Writer<'a> {
    declarations: &'a Declarations,
    language: Language,
    has_labels: bool,
}

impl Writer<'_> {
    fn field(&self, name: &str, value: &Value) -> String {
        let mut text = self.value(name, value);
        if size(value) > 0 && text.chars().count() > VALUE_CHARACTERS_MAX {
            text = tr!(self.language, "{count} entry" | "{count} entries", count = size(value));
        }
        let [name, text] =
            [self.label(name), &text].map(|it| sanitize_line(it, VALUE_CHARACTERS_MAX));
        [&name, tr!(self.language, ": "), &text].concat()
    }

    fn label<'n>(&'n self, name: &'n str) -> &'n str {
        self.declarations.label_text(name).map_or(name, |it| it.get(self.language))
    }

    fn value(&self, name: &str, value: &Value) -> String {
        let holds_nodes = NODE_FIELDS.contains(&name)
            || NEIGHBOR_FIELDS.split(' ').any(|it| it == name) && self.has_labels
            || QUORUM_FIELDS.contains(&name) && matches!(value, Value::Array(_));
        match (value, value.as_node()) {
            (_, Some(node)) if holds_nodes => node.to_string(),
            (Value::Unit, _) => "–".to_owned(),
            (Value::Bool(flag), _) => if *flag { "✓" } else { "✗" }.to_owned(),
            (Value::String(text), _) => self.label(text).to_owned(),
            (Value::Request(request), _) => request.operation.to_string(),
            (Value::Array(_), _) => {
                let element = |it| self.value(if holds_nodes { "node" } else { "" }, it);
                format!("[{}]", Vec::from_iter(value.elements().iter().map(element)).join(", "))
            }
            (Value::Map(_), _) => {
                let entries = value.entries().iter().filter(|it| !matches!(it.1, Value::Unit));
                let entries = entries.map(|(key, it)| {
                    let name = if QUORUM_FIELDS.contains(&name) { name } else { key.as_str() };
                    format!("{key} = {}", self.value(name, it))
                });
                format!("({})", Vec::from_iter(entries).join(", "))
            }
            (Value::Int(_) | Value::Char(_), _) => value.to_string(),
        }
    }
}

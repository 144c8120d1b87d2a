//! Turns a script's values into text, for its rules, message labels and diagrams.

use quorate_core::{Argument, Language, NodeId, Phrase, RuleFired, Tick};

use crate::declarations::teaching::is_record;
use crate::definition::Definition;
use crate::diagnostic::Localized;
use crate::limits::TEXT_CHARACTERS_MAX;
use crate::value::Value;

/// The text of a firing. `call` counts the handler's calls of `rule`, to find the firing's fields.
static NARRATION: Phrase<3> = Phrase::new("node,text,call,\0{text}\0");

/// A call of `rule`.
#[derive(Clone)]
pub(crate) struct Firing {
    /// The index among the declared rules, which come first in the metadata.
    pub(crate) rule: usize,
    pub(crate) fields: Value,
    pub(crate) local_time: Tick,
}

/// The data that a displayed run records with a firing.
pub(crate) struct StepNote {
    pub(crate) firing: Firing,
    /// The node's state after the handler.
    pub(crate) state: Value,
}

impl Firing {
    pub(crate) fn narrate(&self, definition: &Definition, node: NodeId, call: u32) -> RuleFired {
        let template = &definition.declarations.rules[self.rule].1;
        let text = Localized::new(&|language| {
            let template = template.get(language).replace("{node}", &node.to_string());
            fill(&template, &self.fields, language)
        });
        let text = NARRATION.with([node.into(), text.pooled().into(), call.into()]);
        RuleFired { rule: definition.meta.rules[self.rule], text }
    }

    /// Returns the `call` that was passed to [`Self::narrate`], or `None` for a built-in rule.
    pub(crate) fn call_of(fired: &RuleFired) -> Option<usize> {
        let Argument::Number(call) = fired.argument("call")? else { return None };
        usize::try_from(call).ok()
    }
}

/// Replaces `{field}` and `{field:node}`. A placeholder without a field remains visible.
pub(crate) fn fill(template: &str, fields: &Value, language: Language) -> String {
    let mut parts = template.split('{');
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        // The caller truncates the text, so avoid formatting more large values.
        if text.chars().count() > 2 * TEXT_CHARACTERS_MAX {
            break;
        }
        let filled =
            part.split_once('}').and_then(|(name, rest)| match name.strip_suffix(":node") {
                Some(name) => Some(node_names(fields.get(name)?) + rest),
                None => Some(display(fields.get(name)?, language) + rest),
            });
        text += &filled.unwrap_or_else(|| format!("{{{part}"));
    }
    text
}

fn node_names(value: &Value) -> String {
    match value {
        Value::Array(_) | Value::Unit => {
            quorate_core::diagrams::names(value.elements().iter().map(node_names))
        }
        _ => value.as_node().map_or_else(|| value.to_string(), |node| node.to_string()),
    }
}

/// Formats a value for a reader who does not know Rhai. The result is not sanitized.
pub(crate) fn display(value: &Value, language: Language) -> String {
    match value {
        Value::Unit => String::new(),
        Value::Char(character) => character.to_string(),
        Value::String(text) => text.to_string(),
        Value::Request(request) => request.operation.to_string(),
        Value::Array(_) => {
            let elements: Vec<_> =
                value.elements().iter().map(|it| display(it, language)).collect();
            format!("[{}]", elements.join(", "))
        }
        Value::Map(_) if !is_record(value) => {
            let translation = value.get(language.primary_subtag());
            display(translation.unwrap_or_else(|| value.field("en")), language)
        }
        _ => value.to_string(),
    }
}

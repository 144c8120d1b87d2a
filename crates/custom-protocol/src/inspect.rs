//! Read-only access to a script's messages and names from Rust.

use quorate_core::{AnyMessage, AnyProtocol};

use crate::compiler::definition;
use crate::limits::TEXT_CHARACTERS_MAX;
use crate::message::RhaiMessage;
use crate::value::Value;

/// Returns a script's own spelling of each timer and message type, in the order of its metadata.
#[must_use]
pub fn timer_and_message_names(
    protocol: &dyn AnyProtocol,
) -> (&'static [String], &'static [String]) {
    match definition(protocol) {
        Some(definition) => (&definition.vocabulary.timers, &definition.vocabulary.messages),
        None => (&[], &[]),
    }
}

/// A value of a script. As in Rhai, anything that is missing reads as `()`.
#[derive(Clone)]
pub struct ScriptValue(Value);

impl ScriptValue {
    /// The map that a script sent.
    #[must_use]
    pub fn of_message(message: &AnyMessage) -> Self {
        Self(message.downcast_ref::<RhaiMessage>().map_or(Value::Unit, |it| it.value.clone()))
    }

    /// A field of a map.
    #[must_use]
    pub fn field(&self, name: &str) -> Self {
        Self(self.0.field(name).clone())
    }

    /// The names of a map's fields.
    pub fn keys(&self) -> impl Iterator<Item = &str> {
        self.0.entries().iter().map(|(key, _)| key.as_str())
    }

    /// True only for the value `true`.
    #[must_use]
    pub const fn is_true(&self) -> bool {
        matches!(self.0, Value::Bool(true))
    }

    /// The value, if it is an integer.
    #[must_use]
    pub const fn as_int(&self) -> Option<i64> {
        self.0.as_int()
    }

    /// The value, if it is a string. It is truncated, and control characters are escaped.
    #[must_use]
    pub fn to_text(&self) -> Option<String> {
        self.0.as_str().map(|text| crate::diagnostic::sanitize_line(text, TEXT_CHARACTERS_MAX))
    }
}

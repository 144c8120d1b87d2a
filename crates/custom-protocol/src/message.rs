//! The messages that scripts send.

use std::fmt;

use quorate_core::{Digest, KindCode, Message, MessageView, StableHash};
use rhai::Dynamic;

use crate::definition::Definition;
use crate::diagnostic::{Localized, localized};
use crate::names::TYPE_FIELD;
use crate::value::Value;
use crate::view;

#[derive(Clone)]
pub(crate) struct RhaiMessage {
    definition: &'static Definition,
    kind: KindCode,
    pub(crate) value: Value,
}

impl RhaiMessage {
    pub(crate) fn new(definition: &'static Definition, value: &Dynamic) -> Result<Self, Localized> {
        let value = Value::from_dynamic(value)?;
        let name = value.field(TYPE_FIELD).as_str().ok_or_else(|| {
            localized!("a message must be a map with a `type`, such as `#{{ type: \"Ping\" }}`")
        })?;
        let known = &definition.vocabulary.messages;
        let index = known.iter().position(|known| known == name).unwrap_or(known.len());
        Ok(Self { definition, kind: KindCode::from_index(index), value })
    }
}

impl Message for RhaiMessage {
    fn kind(&self) -> KindCode {
        self.kind
    }

    fn view(&self) -> MessageView {
        view::message(self.definition, &self.value)
    }
}

impl StableHash for RhaiMessage {
    fn stable_hash(&self, digest: &mut Digest) {
        self.value.stable_hash(digest);
    }
}

impl fmt::Debug for RhaiMessage {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.value, out)
    }
}

//! Strings that scripts are given again and again. To decode one takes far longer than to hand it
//! over once more, and a frame of a large run names hundreds of nodes.

use quorate_proto::{Language, NodeId, Text};
use serde::{Serialize, Serializer};
use wasm_bindgen::JsValue;

/// Most texts that are kept. Thousands of nodes mostly have the same few headlines.
const TEXTS_MAX: usize = 8;

/// A string that is on the side of scripts already.
#[derive(Clone)]
pub(super) struct ScriptString(JsValue);

impl Serialize for ScriptString {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serde_wasm_bindgen::preserve::serialize(&self.0, serializer)
    }
}

/// The strings that were made so far.
#[derive(Default)]
pub(super) struct Strings {
    /// The names of nodes, by their index.
    names: Vec<Option<ScriptString>>,
    texts: Vec<(Text, ScriptString)>,
}

impl Strings {
    /// The name of a node or a client.
    pub(super) fn name(&mut self, id: NodeId) -> ScriptString {
        let make = || ScriptString(id.to_string().into());
        if id.is_client() {
            return make();
        }
        if self.names.len() <= id.index() {
            self.names.resize(id.index() + 1, None);
        }
        self.names[id.index()].get_or_insert_with(make).clone()
    }

    /// A text in English.
    pub(super) fn text(&mut self, text: &Text) -> ScriptString {
        if let Some((_, known)) = self.texts.iter().find(|(known, _)| known == text) {
            return known.clone();
        }
        if self.texts.len() == TEXTS_MAX {
            self.texts.clear();
        }
        let made = ScriptString(text.say(Language::English).into());
        self.texts.push((*text, made.clone()));
        made
    }
}

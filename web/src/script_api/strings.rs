//! A cache of JavaScript strings. Converting a Rust string to JavaScript is much slower than
//! reusing a converted string, and a single frame of a large run can refer to hundreds of nodes.

use quorate_core::{Language, NodeId, Text};
use serde::{Serialize, Serializer};
use wasm_bindgen::JsValue;

/// The maximum number of cached node status labels. Even a run with thousands of nodes usually has
/// only a few distinct labels.
const TEXTS_MAX: usize = 8;

/// A string that has already been converted to a JavaScript value.
#[derive(Clone)]
pub(super) struct ScriptString(JsValue);

impl Serialize for ScriptString {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serde_wasm_bindgen::preserve::serialize(&self.0, serializer)
    }
}

/// The string cache.
#[derive(Default)]
pub(super) struct StringCache {
    /// Node names, by node index.
    names: Vec<Option<ScriptString>>,
    texts: Vec<(Text, ScriptString)>,
}

impl StringCache {
    /// Returns the name of a node or client.
    pub(super) fn name(&mut self, id: NodeId) -> ScriptString {
        let convert = || ScriptString(id.to_string().into());
        if id.is_client() {
            return convert();
        }
        if self.names.len() <= id.index() {
            self.names.resize(id.index() + 1, None);
        }
        self.names[id.index()].get_or_insert_with(convert).clone()
    }

    /// Returns `text` in English.
    pub(super) fn text(&mut self, text: &Text) -> ScriptString {
        if let Some((_, cached)) = self.texts.iter().find(|(cached, _)| cached == text) {
            return cached.clone();
        }
        if self.texts.len() == TEXTS_MAX {
            self.texts.clear();
        }
        let converted = ScriptString(text.render(Language::English).into());
        self.texts.push((*text, converted.clone()));
        converted
    }
}

//! A string key-value store that supports appends.

use quorate_core::StableHash;

use super::{Model, format_call, quoted};

/// A store that maps string keys to string values.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct TextStore {
    /// The initial value of every key.
    pub start: String,
}

/// An operation on the store. The first field is the key.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub enum TextInput {
    /// Reads the value.
    Get(String),
    /// Replaces the value.
    Put(String, String),
    /// Appends to the value.
    Append(String, String),
}

/// The result of an operation on the store.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub enum TextOutput {
    /// The value read.
    Value(String),
    /// The value was updated.
    Done,
}

impl Model for TextStore {
    type Input = TextInput;
    type Output = TextOutput;
    type State = String;
    type Key = String;

    const SUPPORTS_LOOKAHEAD: bool = true;

    fn initial_state(&self) -> String {
        self.start.clone()
    }

    fn apply(&self, state: &String, input: &TextInput) -> (String, TextOutput) {
        match input {
            TextInput::Get(_) => (state.clone(), TextOutput::Value(state.clone())),
            TextInput::Put(_, text) => (text.clone(), TextOutput::Done),
            TextInput::Append(_, text) => ([state.as_str(), text].concat(), TextOutput::Done),
        }
    }

    fn key(&self, input: &TextInput) -> String {
        let (TextInput::Get(key) | TextInput::Put(key, _) | TextInput::Append(key, _)) = input;
        key.clone()
    }

    fn is_blind_write(&self, input: &TextInput) -> bool {
        matches!(input, TextInput::Put(..))
    }

    fn is_destructive(&self, input: &TextInput) -> bool {
        matches!(input, TextInput::Put(..))
    }

    fn is_output_reachable(&self, state: &String, input: &TextInput, output: &TextOutput) -> bool {
        match (input, output) {
            (TextInput::Get(_), TextOutput::Value(value)) => value.starts_with(state.as_str()),
            _ => true,
        }
    }

    fn format(&self, input: &TextInput, output: Option<&TextOutput>) -> String {
        let call = match input {
            TextInput::Get(key) => format!("get {key}"),
            TextInput::Put(key, text) => format!("put {key} {}", quoted(text)),
            TextInput::Append(key, text) => format!("append {key} {}", quoted(text)),
        };
        let result = output.map(|output| match output {
            TextOutput::Value(text) => quoted(text),
            TextOutput::Done => "ok".to_owned(),
        });
        format_call(call, result)
    }

    fn format_key(&self, key: &String) -> String {
        key.clone()
    }

    fn is_read_only(&self, input: &TextInput, _output: Option<&TextOutput>) -> bool {
        matches!(input, TextInput::Get(_))
    }

    fn heap_size(&self, state: &String) -> usize {
        state.len()
    }
}

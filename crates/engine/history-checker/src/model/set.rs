//! A set of numbers.

use std::collections::BTreeSet;

use quorate_core::StableHash;

use super::{Model, Symbols, format_call};

/// A set of numbers. A read returns all elements, so the history cannot be partitioned by element.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Set;

/// An operation on a set.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub enum SetInput {
    /// Inserts an element.
    Add(i64),
    /// Removes an element.
    Remove(i64),
    /// Tests whether an element is present.
    Contains(i64),
    /// Reads all elements.
    Read,
}

/// The result of an operation on a set.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub enum SetOutput {
    /// Whether the set changed or, for `Contains`, whether the element is present.
    Bool(bool),
    /// All elements.
    All(BTreeSet<i64>),
}

impl Model for Set {
    type Input = SetInput;
    type Output = SetOutput;
    type State = BTreeSet<i64>;
    type Key = ();

    const SUPPORTS_LOOKAHEAD: bool = true;
    const MONOTONE: bool = true;

    fn initial_state(&self) -> BTreeSet<i64> {
        BTreeSet::new()
    }

    fn apply(&self, state: &BTreeSet<i64>, input: &SetInput) -> (BTreeSet<i64>, SetOutput) {
        let mut after = state.clone();
        let output = match input {
            SetInput::Add(value) => SetOutput::Bool(after.insert(*value)),
            SetInput::Remove(value) => SetOutput::Bool(after.remove(value)),
            SetInput::Contains(value) => SetOutput::Bool(after.contains(value)),
            SetInput::Read => SetOutput::All(state.clone()),
        };
        (after, output)
    }

    fn key(&self, _input: &SetInput) {}

    fn is_destructive(&self, input: &SetInput) -> bool {
        matches!(input, SetInput::Remove(_))
    }

    fn is_output_reachable(
        &self,
        state: &BTreeSet<i64>,
        _input: &SetInput,
        output: &SetOutput,
    ) -> bool {
        match output {
            SetOutput::All(all) => state.is_subset(all),
            SetOutput::Bool(_) => true,
        }
    }

    fn format(&self, input: &SetInput, output: Option<&SetOutput>) -> String {
        self.format_with("", &Symbols::default(), input, output)
    }

    fn format_with(
        &self,
        _name: &str,
        symbols: &Symbols,
        input: &SetInput,
        output: Option<&SetOutput>,
    ) -> String {
        let call = match input {
            SetInput::Add(value) => format!("add {}", symbols.format_value(*value)),
            SetInput::Remove(value) => format!("remove {}", symbols.format_value(*value)),
            SetInput::Contains(value) => format!("contains {}", symbols.format_value(*value)),
            SetInput::Read => "read".to_owned(),
        };
        let result = output.map(|output| match output {
            SetOutput::Bool(flag) => flag.to_string(),
            SetOutput::All(all) => {
                let all: Vec<_> =
                    all.iter().map(|element| symbols.format_value(*element)).collect();
                format!("[{}]", all.join(" "))
            }
        });
        format_call(call, result)
    }

    fn format_key(&self, _key: &()) -> String {
        String::new()
    }

    fn is_read_only(&self, input: &SetInput, output: Option<&SetOutput>) -> bool {
        let is_query = matches!(input, SetInput::Contains(_) | SetInput::Read);
        is_query || output == Some(&SetOutput::Bool(false))
    }

    fn heap_size(&self, state: &BTreeSet<i64>) -> usize {
        16 * state.len()
    }
}

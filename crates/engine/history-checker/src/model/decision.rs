//! A single consensus decision.

use quorate_core::{KeyValue, Operation, OperationResult};

use super::{Model, Store, Symbols};

/// The model of a single decision. The first proposal is chosen, and every call returns the result
/// of executing that proposal.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Decision;

impl Model for Decision {
    type Input = Operation;
    type Output = OperationResult;
    type State = Option<OperationResult>;
    type Key = ();

    fn initial_state(&self) -> Option<OperationResult> {
        None
    }

    fn apply(
        &self,
        state: &Option<OperationResult>,
        input: &Operation,
    ) -> (Option<OperationResult>, OperationResult) {
        let result = state.unwrap_or_else(|| KeyValue::default().apply(input));
        (Some(result), result)
    }

    fn key(&self, _input: &Operation) {}

    fn format(&self, input: &Operation, output: Option<&OperationResult>) -> String {
        Store::default().format(input, output)
    }

    fn format_with(
        &self,
        _name: &str,
        symbols: &Symbols,
        input: &Operation,
        output: Option<&OperationResult>,
    ) -> String {
        Store::default().format_with(input.key().name(), symbols, input, output)
    }

    fn format_key(&self, _key: &()) -> String {
        String::new()
    }

    fn is_read_only(&self, _input: &Operation, _output: Option<&OperationResult>) -> bool {
        false
    }
}

#[cfg(test)]
mod tests {
    use quorate_core::Key;

    use super::*;

    #[test]
    fn every_caller_gets_the_first_proposal() {
        let key = Key::X;
        let (state, _) = Decision.apply(&None, &Operation::Set { key, value: 3 });
        let (later, result) = Decision.apply(&state, &Operation::Set { key, value: 5 });
        assert_eq!((later, result), (state, OperationResult::Value(Some(3))));
    }
}

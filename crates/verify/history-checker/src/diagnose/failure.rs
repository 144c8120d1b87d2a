//! Explains the linearizability violation on one key.

use std::collections::BTreeSet;

use super::{Role, WindowEntry};
use crate::history::History;
use crate::linear::{ConsistencyReport, Contradiction};
use crate::model::{HistoryOf, Model};
use crate::read::{NeverWrittenValue, ParsedHistory, printable};

/// The maximum number of operations in a witness. A witness is the short list of conflicting
/// operations shown to the user.
const WITNESS_MAX: usize = 8;
/// The maximum number of operations in a window. A window is the part of the history that is
/// displayed around a violation.
pub(super) const WINDOW_MAX: usize = 20;
/// The number of earlier operations that a window includes for context.
const CONTEXT_OPERATIONS: usize = 2;

/// A key whose operations are not linearizable. Operations are identified by their history index.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Failure {
    /// The full evidence for the violation. Its `key` field is the key's display name, which is
    /// empty if there is only one object.
    pub contradiction: Contradiction<String>,
    /// The last few conflicting operations, in response order. The list ends with the operation
    /// whose response first makes the history non-linearizable. If that operation is unknown and
    /// the conflict is not minimal, the list ends where the longest linearizable prefix gets stuck.
    pub witness: Vec<usize>,
    /// The non-linearizable operation, formatted with the result that the model would return after
    /// the longest linearizable prefix. This field is set only if real-time order allows the
    /// operation to follow that prefix directly, and the recorded result differs from the model's.
    pub expected: Option<String>,
    /// The witness and the surrounding operations on the same key.
    window: Vec<usize>,
    /// The number of search steps taken when the violation was found.
    pub(super) steps: u64,
}

impl Failure {
    /// Builds the explanation from a report. `calls` lists all operations on the failing key.
    pub(super) fn new<M: Model>(
        model: &M,
        history: &HistoryOf<M>,
        calls: &[usize],
        report: ConsistencyReport<M::Key>,
    ) -> Option<Self> {
        let Contradiction {
            key,
            invalid_call,
            longest_prefix,
            mismatched_calls,
            conflicting_calls,
            is_minimal,
        } = report.contradiction?;
        let all_calls = history.calls();
        let mut witness = conflicting_calls.clone();
        witness.extend(invalid_call.filter(|call| !conflicting_calls.contains(call)));
        witness.sort_by_key(|call| (Some(*call) == invalid_call, all_calls[*call].returned, *call));
        if invalid_call.is_none() && !is_minimal {
            let explained: BTreeSet<usize> = longest_prefix.iter().map(|it| it.call).collect();
            let stuck = witness
                .iter()
                .position(|call| !explained.contains(call) && all_calls[*call].output.is_some());
            witness.truncate(stuck.map_or(witness.len(), |index| index + 1));
        }
        witness.drain(..witness.len().saturating_sub(WITNESS_MAX));
        let expected = invalid_call.filter(|call| mismatched_calls.contains(call)).map(|call| {
            let inputs = longest_prefix.iter().map(|point| &all_calls[point.call].input);
            let state = inputs.fold(model.initial_state(), |it, input| model.apply(&it, input).0);
            let input = &all_calls[call].input;
            printable(&model.format(input, Some(&model.apply(&state, input).1)), super::TEXT_MAX)
        });
        let window = window(history, calls, &witness);
        let key = model.format_key(&key);
        let contradiction = Contradiction {
            key,
            invalid_call,
            longest_prefix,
            mismatched_calls,
            conflicting_calls,
            is_minimal,
        };
        Some(Self { contradiction, witness, expected, window, steps: report.steps })
    }

    /// The name of the key, shortened for display. It is empty if there is only one object.
    #[must_use]
    pub fn key(&self) -> String {
        printable(&self.contradiction.key, 40)
    }

    /// The number of conflicting operations omitted from the witness.
    #[must_use]
    pub fn omitted_count(&self) -> usize {
        self.contradiction.conflicting_calls.len().saturating_sub(self.witness.len())
    }

    /// If the non-linearizable operation observed a value that was never written, returns that
    /// value.
    #[must_use]
    pub fn never_written_value(&self, history: &ParsedHistory) -> Option<NeverWrittenValue> {
        history.history.never_written_value(self.contradiction.invalid_call?)
    }

    /// The witness and the operations around it, in invocation order.
    #[must_use]
    pub fn window(&self, history: &ParsedHistory) -> Vec<WindowEntry> {
        let Contradiction { invalid_call, longest_prefix, conflicting_calls, is_minimal, .. } =
            &self.contradiction;
        let entry = |call: &usize| {
            let role = if Some(*call) == *invalid_call {
                Role::NonLinearizable
            } else if *is_minimal && conflicting_calls.contains(call) {
                // A set that is not minimal may contain any number of correct operations.
                Role::Conflicting
            } else {
                Role::Other
            };
            let rank =
                longest_prefix.iter().position(|point| point.call == *call).map(|index| index + 1);
            let rank = rank.filter(|_| role != Role::NonLinearizable);
            Some(WindowEntry { operation: history.operation(*call)?, role, rank })
        };
        self.window.iter().filter_map(entry).collect()
    }
}

/// Extends the witness with the most recent operations that overlap it or shortly precede it.
fn window<I, O>(history: &History<I, O>, calls: &[usize], witness: &[usize]) -> Vec<usize> {
    let all_calls = history.calls();
    let last_event_time =
        |call: &usize| all_calls[*call].returned.unwrap_or(all_calls[*call].invoked);
    let start = witness.iter().map(|call| all_calls[*call].invoked).min().unwrap_or(0);
    let end = witness.iter().map(last_event_time).max().unwrap_or(0);
    let others =
        calls.iter().filter(|call| all_calls[**call].invoked <= end && !witness.contains(call));
    let mut others: Vec<usize> = others.copied().collect();
    others.sort_by_key(last_event_time);
    let earlier = others.partition_point(|call| last_event_time(call) < start);
    let others = others[earlier.saturating_sub(CONTEXT_OPERATIONS)..].iter().rev();
    let mut window: Vec<usize> = witness.iter().chain(others).take(WINDOW_MAX).copied().collect();
    window.sort_unstable();
    window
}

//! The result types of consistency checks.

use quorate_core::StableHash;

use crate::history::{History, LogicalTime};

/// Whether a history satisfies a consistency model.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub enum Verdict {
    /// The history satisfies the model.
    Yes,
    /// The history violates the model.
    No,
    /// The check reached a limit before it could decide.
    Unknown,
}

/// The linearization point of an operation.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub struct LinearizationPoint {
    /// The index of the operation in the history.
    pub call: usize,
    /// The timestamp. Points with equal timestamps are ordered by their position in the list.
    pub at: LogicalTime,
}

/// The result of a check.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ConsistencyReport<K> {
    /// Whether the history is linearizable.
    pub verdict: Verdict,
    /// The number of steps taken.
    pub steps: u64,
    /// A valid linearization, if the verdict is `Yes`. It omits reads with unknown results, and any
    /// operations without a response that are not needed to explain the history.
    pub order: Vec<LinearizationPoint>,
    /// The explanation, if the verdict is `No`.
    pub contradiction: Option<Contradiction<K>>,
}

/// The evidence that a history is not linearizable.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Contradiction<K> {
    /// The key whose operations conflict.
    pub key: K,
    /// The first operation whose response makes the history non-linearizable. `None` if the search
    /// reached a limit before finding it.
    pub invalid_call: Option<usize>,
    /// The longest linearizable prefix of the key's history.
    pub longest_prefix: Vec<LinearizationPoint>,
    /// The operations that could follow `longest_prefix` in real-time order, but whose results
    /// contradict the model.
    pub mismatched_calls: Vec<usize>,
    /// The smallest set of conflicting operations that the search found, as history indices. The
    /// conflict remains even if all other operations on the key are treated as pending, with
    /// unknown results.
    pub conflicting_calls: Vec<usize>,
    /// Whether removing any operation from `conflicting_calls` resolves the conflict. If false, a
    /// limit was reached and a smaller set may exist.
    pub is_minimal: bool,
}

/// Assigns the earliest possible linearization point to each operation in `order`.
pub(crate) fn linearization_points<I, O>(
    history: &History<I, O>,
    order: impl IntoIterator<Item = usize>,
) -> Vec<LinearizationPoint> {
    let mut now = 0;
    let point = |call: usize| {
        now = history.calls().get(call).map_or(now, |it| it.invoked.max(now));
        LinearizationPoint { call, at: now }
    };
    order.into_iter().map(point).collect()
}

//! Selects the operations that explain a violation.
//!
//! An excerpt shows one key at the moment of the impossible response. It is the end of a valid
//! order of all earlier responses, so its rows can be replayed from the state that the omitted part
//! leaves. An operation that returned later is pending, because its result may depend on operations
//! that had not started yet.

use std::collections::BTreeSet;

use crate::linear::ValidOrder;
use crate::model::{HistoryOf, Model};

/// The maximum number of rows from the valid order.
const ORDERED_MAX: usize = 12;
/// The maximum number of pending updates outside that order.
const PENDING_MAX: usize = 4;
/// An omission of up to this many earlier operations would not save any lines.
const CONTEXT_OPERATIONS: usize = 2;

/// The operations around a response, identified by their history index.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Excerpt {
    /// The start of the valid order, which is replaced by the state that it leaves.
    pub earlier: Vec<usize>,
    /// The rest of the valid order, without the reads that are omitted.
    pub ordered: Vec<usize>,
    /// The operation with the first response that the order does not explain. It is also in the
    /// order if an earlier response depends on its effect.
    pub last: usize,
    /// The latest pending updates that the order does not need.
    pub pending: Vec<usize>,
    /// The number of omitted operations that leave the state unchanged.
    pub omitted_reads: usize,
    /// The number of omitted pending updates.
    pub omitted_pending: usize,
    /// The number of operations that were invoked after the response.
    pub omitted_later: usize,
}

impl Excerpt {
    /// Selects from `calls`, which are all operations on the key. `conflict` is the sorted set of
    /// operations whose results the violation depends on.
    pub(super) fn new<M: Model>(
        model: &M,
        history: &HistoryOf<M>,
        calls: &[usize],
        valid: &ValidOrder,
        conflict: &[usize],
    ) -> Self {
        let (all, last) = (history.calls(), valid.next);
        let is_complete = |call: usize| history.returns_before(call, last);
        let is_read = |call: usize| {
            let output = all[call].output.as_ref().filter(|_| is_complete(call));
            model.is_read_only(&all[call].input, output)
        };

        // No response depends on a pending read, or on the pending updates at the end of the order.
        let mut earlier: Vec<usize> = valid
            .calls
            .iter()
            .copied()
            .filter(|&call| is_complete(call) || !is_read(call))
            .collect();
        while earlier.pop_if(|call| !is_complete(*call)).is_some() {}
        let mut ordered = earlier.split_off(first_row::<M>(history, &earlier, last, &is_read));

        // Omitting a read changes no other row, so the oldest reads give way first.
        let mut excess = ordered.len().saturating_sub(ORDERED_MAX);
        ordered.retain(|call| {
            let is_omitted = excess > 0 && is_read(*call) && conflict.binary_search(call).is_err();
            excess -= usize::from(is_omitted);
            !is_omitted
        });
        earlier.extend(ordered.drain(..excess));

        // Of the remaining operations, the latest pending updates are shown and the rest counted.
        let listed: BTreeSet<&usize> = earlier.iter().chain(&ordered).chain([&last]).collect();
        let (mut pending, mut omitted_reads, mut omitted_later) = (Vec::new(), 0, 0);
        for &call in calls.iter().filter(|call| !listed.contains(call)) {
            if all[last].returned.is_some_and(|response| all[call].invoked > response) {
                omitted_later += 1;
            } else if is_read(call) {
                omitted_reads += 1;
            } else {
                pending.push(call);
            }
        }
        let omitted_pending = pending.len().saturating_sub(PENDING_MAX);
        pending.drain(..omitted_pending);
        Self { earlier, ordered, last, pending, omitted_reads, omitted_pending, omitted_later }
    }
}

/// Returns the position in `order` at which the rows start: that of the latest update that `last`
/// had to observe, or of an operation that overlaps that update and so could have been ordered
/// after it. The rows start at the beginning if there is no such update, or little to omit.
fn first_row<M: Model>(
    history: &HistoryOf<M>,
    order: &[usize],
    last: usize,
    is_read: &dyn Fn(usize) -> bool,
) -> usize {
    let is_observed_update = |call: usize| !is_read(call) && history.precedes(call, last);
    let Some(&update) = order.iter().rfind(|&&call| is_observed_update(call)) else { return 0 };

    let may_follow_update =
        |call: usize| history.returns_before(call, last) && !history.precedes(call, update);
    match order.iter().position(|&call| call == last || may_follow_update(call)) {
        Some(start) if start > CONTEXT_OPERATIONS => start,
        _ => 0,
    }
}

//! Identifies the value that each call wrote or read, on a key that has only reads and writes.
//!
//! On such a key, a result depends on nothing but the latest write. Any other operation breaks
//! this: a compare-and-set can fail because of a value that no read returned, and an `add` or an
//! `append` derives a new value from it.

use super::interned::{Interner, NO_INDEX};
use crate::model::{HistoryOf, Model};

/// The ID of the value that a key has before the first write.
pub(super) const INITIAL_VALUE: u32 = 0;

/// The values on one key. Two values have the same ID if a read cannot tell them apart.
pub(super) struct Values<'a> {
    calls: &'a [usize],
    /// The value of each call, or `NO_INDEX` for a read with an unknown result.
    ids: Vec<u32>,
    /// For each value, whether some read returned it.
    is_read: Vec<bool>,
}

impl<'a> Values<'a> {
    /// Returns `None` unless every call is a [blind write](Model::is_blind_write) or the same read.
    pub(super) fn new<M: Model>(
        model: &M,
        history: &HistoryOf<M>,
        calls: &'a [usize],
        is_open: &dyn Fn(usize) -> bool,
    ) -> Option<Self> {
        let inputs = calls.iter().map(|call| &history.calls()[*call].input);
        let mut others = inputs.clone().filter(|input| !model.is_blind_write(input));
        let read = others.next();
        if !inputs.clone().any(|input| model.is_blind_write(input))
            || read.is_some_and(|read| !model.is_read_only(read, None))
            || others.any(|other| Some(other) != read)
        {
            return None;
        }

        let initial_state = model.initial_state();
        let result_in = |state: &M::State| read.map(|read| model.apply(state, read).1);
        let mut results = Interner::default();
        results.id(result_in(&initial_state));
        let mut ids = Vec::with_capacity(calls.len());
        let mut is_read = vec![false; calls.len() + 1];
        for &index in calls {
            let call = &history.calls()[index];
            if model.is_blind_write(&call.input) {
                ids.push(results.id(result_in(&model.apply(&initial_state, &call.input).0)));
            } else if call.output.is_some() && !is_open(index) {
                let id = results.id(call.output.clone());
                is_read[id as usize] = true;
                ids.push(id);
            } else {
                ids.push(NO_INDEX);
            }
        }
        Some(Self { calls, ids, is_read })
    }

    /// The ID of a call's value.
    pub(super) fn id(&self, call: usize) -> u32 {
        self.calls.binary_search(&call).map_or(NO_INDEX, |position| self.ids[position])
    }

    /// True if some read returned the value of this call.
    ///
    /// If not, and the call is an open write, the search can ignore it. In a linearization that
    /// contains the write, no read with a known result follows it before the next write, so the
    /// linearization remains valid without it.
    pub(super) fn is_observed(&self, call: usize) -> bool {
        self.is_read.get(self.id(call) as usize) == Some(&true)
    }
}

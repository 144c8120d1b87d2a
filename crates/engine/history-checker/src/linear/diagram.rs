//! The data for a timeline diagram of a checked history, with one bar per operation.

use quorate_core::StableHash;

use super::ConsistencyReport;
use crate::history::{History, LogicalTime};

/// The role of an operation in a verdict.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug, Default)]
pub enum Mark {
    /// The operation is part of the linearization.
    Linearized,
    /// The linearization does not need the operation, or the operation's result is unknown.
    Unconstrained,
    /// The operation comes after the violation, or is on another key.
    #[default]
    Unchecked,
    /// The operation could follow the longest linearizable prefix, but its result does not match
    /// the model.
    Stuck,
    /// The operation is in the minimal conflicting set.
    Conflicting,
}

/// The bar that represents one operation.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub struct Bar {
    /// The index of the operation in the history.
    pub call: usize,
    /// The calling process.
    pub process: u32,
    /// The start of the bar.
    pub start: LogicalTime,
    /// The end of the bar; `None` if the operation never returns.
    pub end: Option<LogicalTime>,
    /// The time of the linearization point, and the operation's position in the linearization (or
    /// in the longest linearizable prefix).
    pub point: Option<(LogicalTime, usize)>,
    /// The role of the operation in the verdict.
    pub mark: Mark,
}

/// Returns one bar per operation, in history order.
#[must_use]
pub fn bars<I, O, K>(history: &History<I, O>, report: &ConsistencyReport<K>) -> Vec<Bar> {
    let default_mark =
        if report.contradiction.is_some() { Mark::Unchecked } else { Mark::Unconstrained };
    let bar = |(call, it): (usize, &crate::history::Call<I, O>)| Bar {
        call,
        process: it.process,
        start: it.invoked,
        end: it.returned,
        point: None,
        mark: default_mark,
    };
    let mut bars: Vec<Bar> = history.calls().iter().enumerate().map(bar).collect();
    let contradiction = report.contradiction.as_ref();
    let order = contradiction.map_or(&report.order, |contradiction| &contradiction.longest_prefix);
    for (rank, point) in order.iter().enumerate() {
        if let Some(bar) = bars.get_mut(point.call) {
            (bar.point, bar.mark) = (Some((point.at, rank)), Mark::Linearized);
        }
    }
    let Some(contradiction) = contradiction else { return bars };
    for (calls, mark) in [
        (&contradiction.mismatched_calls, Mark::Stuck),
        (&contradiction.conflicting_calls, Mark::Conflicting),
    ] {
        for call in calls {
            if let Some(bar) = bars.get_mut(*call) {
                bar.mark = mark;
            }
        }
    }
    bars
}

//! Causal consistency: a process that observes an effect also observes its causes.
//!
//! *Causal order* is the transitive closure of program order and the reads-from relation. Processes
//! may observe concurrent operations in different orders. The definitions and violation patterns
//! follow Bouajjani, Enea, Guerraoui and Hamza, "On Verifying Causal Consistency" (POPL 2017),
//! which assumes distinct written values. A read-modify-write is treated as both a read and a
//! write, and need not be atomic. Real-time order is ignored. Sequential consistency implies causal
//! convergence.
//!
//! The check is exact if the reads-from relation can be determined. When values repeat, it tries up
//! to 256 candidate relations. It falls back to a bounded linearizability search if there are more
//! than 256 candidates, if an `Add` operation has an unknown result, or if the history exceeds
//! 4,096 operations. The verdict is then `Unknown` unless the search finds a linearization. Every
//! reported violation is real.

use quorate_core::StableHash;

use super::ConsistencyResult;
use super::accesses::{Access, Accesses, ReadsFrom, Source};
use super::closure::TransitiveClosure;
use crate::history::ClientHistory;

/// A violation of causal consistency. Operations are identified by history index.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub enum CausalViolation {
    /// A read returned a value that was never written.
    OutOfThinAir {
        /// The read.
        read: usize,
    },
    /// The causal order has a cycle.
    Cycle {
        /// An operation on the cycle.
        operation: usize,
    },
    /// A read returned no value, although a write causally precedes it.
    MissedWrite {
        /// The read.
        read: usize,
        /// The write.
        write: usize,
    },
    /// A read returned a value that was overwritten in its causal past.
    Overwritten {
        /// The read.
        read: usize,
        /// The write that the read observed.
        old: usize,
        /// The later write that causally precedes the read.
        new: usize,
    },
    /// No total order of the writes is consistent with all reads.
    NoCommonOrder {
        /// A read that orders `first` before `second`.
        read: usize,
        /// The first write.
        first: usize,
        /// The second write. Other operations require it to precede `first`.
        second: usize,
    },
}

/// Checks causal consistency (CC): each read returns one of the latest writes in its causal past.
/// Processes may disagree permanently about the order of concurrent writes.
#[must_use]
pub fn consistent(history: &ClientHistory) -> ConsistencyResult<CausalViolation> {
    check_causal(history, false)
}

/// Checks causal convergence (CCv): causal consistency plus a single total order of writes, so that
/// reads with the same causal past return the same value.
#[must_use]
pub fn convergent(history: &ClientHistory) -> ConsistencyResult<CausalViolation> {
    check_causal(history, true)
}

fn check_causal(history: &ClientHistory, convergent: bool) -> ConsistencyResult<CausalViolation> {
    let out_of_thin_air = |access: &Access| CausalViolation::OutOfThinAir { read: access.call };
    let accesses = Accesses::new(history, false);
    accesses.check_property(history, out_of_thin_air, |all, reads_from| {
        let order = match causal_order(all, reads_from) {
            Ok(order) => order,
            Err(violation) => return Some(violation),
        };
        let stale = find_stale_read(all, reads_from, &order);
        stale.or_else(|| convergent.then(|| find_conflict_cycle(all, reads_from, order)).flatten())
    })
}

fn causal_order(
    all: &[Access],
    reads_from: &ReadsFrom,
) -> Result<TransitiveClosure, CausalViolation> {
    let mut order = TransitiveClosure::new(all.len());
    for (access_index, access) in all.iter().enumerate() {
        let source = reads_from.get(access_index).copied().flatten();
        let write = match source {
            Some(Source::Write(write)) => Some(write),
            _ => None,
        };
        for before in access.predecessor.into_iter().chain(write) {
            if order.add(before, access_index) {
                return Err(CausalViolation::Cycle { operation: access.call });
            }
        }
    }
    Ok(order)
}

/// Yields `(read, source, write)` triples, where `write` is a write to the same key that causally
/// precedes `read` but is not its `source`.
fn preceding_writes<'a>(
    all: &'a [Access],
    reads_from: &'a ReadsFrom,
    order: &'a TransitiveClosure,
) -> impl Iterator<Item = (usize, Source, usize)> + 'a {
    let reads = reads_from.iter().enumerate().filter_map(|(read, source)| Some((read, (*source)?)));
    reads.flat_map(move |(read, source)| {
        let others = all.iter().enumerate().filter(move |(other, access)| {
            let is_observed = reads_from.contains(&Some(Source::Write(*other)));
            access.write.is_some()
                && (access.definite || is_observed)
                && access.key == all[read].key
                && Source::Write(*other) != source
                && order.precedes(*other, read)
        });
        others.map(move |(other, _)| (read, source, other))
    })
}

fn find_stale_read(
    all: &[Access],
    reads_from: &ReadsFrom,
    order: &TransitiveClosure,
) -> Option<CausalViolation> {
    preceding_writes(all, reads_from, order).find_map(|(read, source, other)| match source {
        Source::Initial => {
            Some(CausalViolation::MissedWrite { read: all[read].call, write: all[other].call })
        }
        Source::Write(write) if order.precedes(write, other) => {
            Some(CausalViolation::Overwritten {
                read: all[read].call,
                old: all[write].call,
                new: all[other].call,
            })
        }
        Source::Write(_) => None,
    })
}

/// Finds a cycle in the conflict order. In that order, the write that a read observed comes after
/// all other writes in the read's causal past.
fn find_conflict_cycle(
    all: &[Access],
    reads_from: &ReadsFrom,
    order: TransitiveClosure,
) -> Option<CausalViolation> {
    let mut write_order = order.clone();
    preceding_writes(all, reads_from, &order).find_map(|(read, source, other)| match source {
        Source::Write(write) if write_order.add(other, write) => {
            Some(CausalViolation::NoCommonOrder {
                read: all[read].call,
                first: all[other].call,
                second: all[write].call,
            })
        }
        _ => None,
    })
}

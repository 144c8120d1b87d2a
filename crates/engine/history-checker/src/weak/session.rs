//! Session guarantees (Terry et al., 1994).
//!
//! These properties are defined in terms of a version order on the writes to each key. Write A is
//! older than write B if A returned before B was invoked, or if B is a read-modify-write that
//! observed A. Concurrent writes can be ordered either way, but all clients must observe the same
//! order. A property is violated if no such order satisfies it.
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

/// A violation of a session guarantee. Operations are identified by history index.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub enum SessionViolation {
    /// A read returned a value that was never written.
    OutOfThinAir {
        /// The read.
        read: usize,
    },
    /// A read returned a version older than one that the same client had already read or written.
    StaleRead {
        /// The earlier operation.
        before: usize,
        /// The stale read.
        read: usize,
    },
}

/// Checks monotonic reads: a client never reads a version older than one that it has already read.
#[must_use]
pub fn monotonic_reads(history: &ClientHistory) -> ConsistencyResult<SessionViolation> {
    check_session(history, |access, source| source.filter(|_| access.read.is_some()))
}

/// Checks read-your-writes: a client never reads a version older than its own latest write.
#[must_use]
pub fn read_your_writes(history: &ClientHistory) -> ConsistencyResult<SessionViolation> {
    check_session(history, |access, _| {
        access.write.filter(|_| access.definite).map(|_| Source::Write(usize::MAX))
    })
}

/// Checks a session guarantee. `min_version` returns the oldest version that a client may read
/// after an operation. It returns `Source::Write(usize::MAX)` to refer to the operation's own
/// write.
fn check_session(
    history: &ClientHistory,
    min_version: impl Fn(&Access, Option<Source>) -> Option<Source>,
) -> ConsistencyResult<SessionViolation> {
    let accesses = Accesses::new(history, true);
    let out_of_thin_air = |access: &Access| SessionViolation::OutOfThinAir { read: access.call };
    accesses.check_property(history, out_of_thin_air, |all, reads_from| {
        let mut versions = VersionOrder::new(history, all, reads_from);
        for (access_index, access) in all.iter().enumerate() {
            let Some(source) = reads_from.get(access_index).copied().flatten() else { continue };
            let mut before = access.predecessor;
            while let Some(earlier) = before {
                let earlier_access = &all[earlier];
                let version =
                    min_version(earlier_access, reads_from.get(earlier).copied().flatten());
                let version = version.map(|version| match version {
                    Source::Write(usize::MAX) => Source::Write(earlier),
                    other => other,
                });
                if let Some(version) = version.filter(|_| earlier_access.key == access.key) {
                    if version != source && versions.is_regression(version, source) {
                        return Some(SessionViolation::StaleRead {
                            before: earlier_access.call,
                            read: access.call,
                        });
                    }
                    // Stop here, because `earlier` was already checked against its own
                    // predecessors.
                    break;
                }
                before = earlier_access.predecessor;
            }
        }
        None
    })
}

/// The known partial order of the writes.
struct VersionOrder(TransitiveClosure);

impl VersionOrder {
    /// Builds the order implied by real time and read-modify-write operations.
    fn new(history: &ClientHistory, all: &[Access], reads_from: &ReadsFrom) -> Self {
        let mut order = TransitiveClosure::new(all.len());
        let writes: Vec<usize> =
            (0..all.len()).filter(|access_index| all[*access_index].write.is_some()).collect();
        for (index, write) in writes.iter().copied().enumerate() {
            for earlier in &writes[..index] {
                let is_same_key = all[*earlier].key == all[write].key;
                if is_same_key && history.precedes(all[*earlier].call, all[write].call) {
                    order.add(*earlier, write);
                }
            }
        }
        let real_time = order.clone();
        for write in writes {
            if let Some(Source::Write(observed_write)) = reads_from.get(write).copied().flatten() {
                order.add(observed_write, write);
            }
        }
        // If the read-modify-write operations contradict the real-time order, the history has a
        // violation that is outside the scope of this check. In that case, use only the real-time
        // order.
        Self(if order.is_cyclic() { real_time } else { order })
    }

    /// Returns true if `second` must be older than `first`. Otherwise, records that `second` is
    /// newer.
    fn is_regression(&mut self, first: Source, second: Source) -> bool {
        match (first, second) {
            (Source::Initial, _) => false,
            (Source::Write(_), Source::Initial) => true,
            (Source::Write(first), Source::Write(second)) => self.0.add(first, second),
        }
    }
}

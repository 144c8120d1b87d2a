//! Timestamps and values for client updates.

use quorate_core::{NodeId, Operation, StableHash, Tick};

/// A unique timestamp that totally orders updates across all sites.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub struct Timestamp {
    /// The local time at the originating site. It is advanced if necessary, so that it exceeds
    /// every timestamp that the site has seen.
    pub time: Tick,
    /// The site that accepted the update from the client.
    pub site: NodeId,
}

/// Clock readings are capped at this value so that a later timestamp always exists.
const MAX_TIME: Tick = 1 << 62;

impl Timestamp {
    /// Creates a timestamp from the local clock, advanced past `latest` if necessary. This is a
    /// Lamport clock that never falls behind physical time. Unlike a hybrid logical clock, it can
    /// run ahead without bound (Kulkarni et al. 2014, §3.2).
    pub(crate) fn new(clock: Tick, latest: Tick, site: NodeId) -> Self {
        Self { time: clock.min(MAX_TIME).max(latest.saturating_add(1)), site }
    }

    /// Creates a timestamp from the physical clock alone. It may be lower than the timestamps of
    /// updates that the site has already seen.
    pub(crate) fn from_physical_clock(clock: Tick, site: NodeId) -> Self {
        Self { time: clock.min(MAX_TIME), site }
    }
}

/// Returns the effect of `operation` on a key whose value is `current`. The result is
/// `Some(Some(_))` for a new value, `Some(None)` for a deletion and `None` if nothing is written.
///
/// `ADD` and compare-and-set use the local value because there is no globally agreed value. If two
/// sites increment the same key concurrently, one increment is lost.
pub(crate) fn value_written(operation: Operation, current: Option<i64>) -> Option<Option<i64>> {
    match operation {
        Operation::Set { value, .. } => Some(Some(value)),
        Operation::Add { value, .. } => Some(Some(current.unwrap_or(0).wrapping_add(value))),
        Operation::Cas { expected, value, .. } if current == Some(expected) => Some(Some(value)),
        Operation::Delete { .. } => Some(None),
        Operation::Get { .. } | Operation::Cas { .. } => None,
    }
}

//! Flow control: per-participant write rates and their redistribution.
//!
//! If participants write faster than gossip can replicate their writes, staleness grows without
//! bound. Each participant therefore has a maximum rate, which is adjusted by additive increase and
//! multiplicative decrease (AIMD), as in TCP. The rate grows slightly when a delta fits in a
//! message, and halves when a delta does not fit. During an exchange, a participant that has unused
//! write quota transfers some of it to its peer.

use quorate_core::StableHash;

/// A rate of one write per round. Rates are measured in thousandths of a write per round.
pub const ONE_WRITE: u32 = 1_000;
/// The minimum rate, which prevents starvation.
pub const MIN_RATE: u32 = ONE_WRITE / 10;
/// The upper bound for additive increase.
const MAX_RATE: u32 = 64 * ONE_WRITE;
/// The amount by which the rate increases when a delta fits in a message.
const RATE_INCREMENT: u32 = ONE_WRITE / 10;

/// The rates of one participant, in thousandths of a write per round.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub struct Rate {
    /// The maximum allowed rate.
    pub max: u32,
    /// The desired rate.
    pub desired: u32,
}

impl Rate {
    /// Returns the write quota that `self` transfers to `other` (van Renesse et al., §4.1).
    ///
    /// If the combined maximum rate covers both desired rates, each participant gets its desired
    /// rate plus half of the surplus. Otherwise, a participant that wants less than half of the
    /// combined rate gets its desired rate, and the other participant gets the rest. If both want
    /// more than half, they split the combined rate evenly.
    #[must_use]
    pub fn transfer_to(self, other: Self) -> u32 {
        let total = self.max.saturating_add(other.max);
        let half = total / 2;
        let fair_share = match total.checked_sub(self.desired.saturating_add(other.desired)) {
            Some(surplus) => other.desired + surplus / 2,
            None if other.desired < half => other.desired,
            None if self.desired < half => total - self.desired,
            None => half,
        };
        fair_share.saturating_sub(other.max).min(self.max.saturating_sub(MIN_RATE))
    }
}

/// Returns the new maximum rate after sending a delta. `delta_fit` is true if the whole delta fit
/// in the message.
#[must_use]
pub fn adapt(max: u32, delta_fit: bool) -> u32 {
    if delta_fit {
        max.max(MAX_RATE.min(max.saturating_add(RATE_INCREMENT)))
    } else {
        (max / 2).max(MIN_RATE)
    }
}

//! The state of the extensions, and records that only the views read.

use quorate_core::{NodeId, RequestId, StableHash};

use crate::message::Vote;
use crate::state::zxid::Zxid;

/// A sync request that is waiting for earlier proposals to commit and for a quorum to confirm
/// leadership.
#[derive(Clone, Copy, StableHash, Debug)]
pub(crate) struct PendingSync {
    pub(crate) from: NodeId,
    pub(crate) request: RequestId,
    /// The last proposed zxid when the request arrived.
    pub(crate) last_proposed: Zxid,
    /// The first ping round sent after the request arrived.
    pub(crate) ping_round: u32,
}

/// The choice of DIFF, TRUNC or SNAP, with its reason.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub(crate) enum SyncDecision {
    /// DIFF: send the committed transactions up to this zxid.
    Diff(Zxid, SyncReason),
    /// TRUNC: truncate the learner's log after this zxid.
    Trunc(Zxid, SyncReason),
    /// SNAP: send a snapshot.
    Snap(SyncReason),
}

impl SyncDecision {
    /// Returns the reason for the decision.
    pub(crate) const fn reason(self) -> SyncReason {
        match self {
            Self::Diff(_, reason) | Self::Trunc(_, reason) | Self::Snap(reason) => reason,
        }
    }
}

/// The reasons for a decision, in the order in which they are checked.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub(crate) enum SyncReason {
    /// The learner's last zxid equals the leader's.
    Equal,
    /// The learner's last zxid is an uncommitted proposal from this leader.
    Proposed,
    /// The learner's last zxid is higher than the leader's.
    Ahead,
    /// The learner's last zxid is within the range of the leader's in-memory log.
    InMemory,
    /// The learner's last zxid precedes the in-memory log, but is within the range of the on-disk
    /// log.
    OnDisk,
    /// The learner's last zxid is outside the leader's available log, or TRUNC would cross an epoch
    /// boundary.
    TooOld,
}

/// A comparison between this server's vote and a peer's vote.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Comparison {
    pub(crate) own_vote: Vote,
    pub(crate) peer_vote: Vote,
    pub(crate) from: NodeId,
}

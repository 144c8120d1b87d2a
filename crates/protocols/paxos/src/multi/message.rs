//! The messages of Multi-Paxos.

use std::rc::Rc;

use quorate_core::{StableHash, Tick, Unhashed};

use super::state::ballot::Ballot;
use super::state::log::Snapshot;
use super::state::{Decree, Proposal};

/// A Multi-Paxos message. The transport identifies the sender. The names in parentheses are the
/// message names in *Paxos Made Moderately Complex*.
#[derive(Clone, PartialEq, Eq, StableHash, Debug)]
pub enum Message {
    /// Phase 1a (`p1a`): asks an acceptor to promise to reject lower ballots in all slots.
    Prepare {
        /// The candidate's ballot.
        ballot: Ballot,
        /// The first slot that the sender has not executed.
        first_slot: u64,
    },
    /// Phase 1b (`p1b`): responds to a Prepare with a promise and the contents of the requested
    /// slots.
    Promise {
        /// The promised ballot.
        ballot: Ballot,
        /// The slots known to be chosen.
        chosen: ChosenSlots,
        /// The accepted proposals in later slots, with their slot numbers.
        accepted: Vec<(u64, Proposal)>,
    },
    /// Phase 2a (`p2a`): proposes values (decrees) for consecutive slots.
    Accept {
        /// The leader's ballot.
        ballot: Ballot,
        /// The first slot of the proposed range.
        first_slot: u64,
        /// The proposed decrees, starting at `first_slot`.
        decrees: Vec<Decree>,
        /// The end of the chosen prefix: all slots up to and including this one are chosen.
        chosen: u64,
    },
    /// Phase 2b (`p2b`): the sender has durably accepted the proposals.
    Accepted {
        /// The leader's ballot.
        ballot: Ballot,
        /// The first slot of the accepted range.
        first_slot: u64,
        /// The last slot of the accepted range.
        last_slot: u64,
    },
    /// Rejects a stale ballot (`preempted`). The sender has promised a higher ballot.
    Nack {
        /// The rejected ballot. It only labels the message, so it is not part of the digest.
        rejected: Unhashed<Ballot>,
        /// The sender's promised ballot.
        promised: Ballot,
    },
    /// Asserts leadership and announces how much of the log is chosen.
    Heartbeat {
        /// The leader's ballot.
        ballot: Ballot,
        /// A sequence number for matching responses to heartbeats.
        round: u64,
        /// The end of the chosen prefix: all slots up to and including this one are chosen.
        chosen: u64,
        /// The requested lease duration, or 0 for no lease.
        lease: Tick,
    },
    /// The response to [`Message::Heartbeat`].
    HeartbeatResponse {
        /// The leader's ballot.
        ballot: Ballot,
        /// The sequence number of the heartbeat.
        round: u64,
        /// The first chosen slot that the sender is missing, or 0 if no slot is missing.
        first_missing: u64,
        /// The sender's local time.
        clock: Tick,
    },
    /// Sends chosen slots to a server that missed them (`decision`).
    Learn(ChosenSlots),
    /// Asks whether the recipient has also lost contact with the leader.
    PreVote {
        /// The first slot that the sender has not executed.
        first_slot: u64,
    },
    /// Grants a pre-vote.
    PreVoteGranted {
        /// The sender's promised ballot.
        promised: Ballot,
    },
}

/// The fields of a [`Message::Accept`].
pub(crate) struct Accept<'a> {
    pub(crate) ballot: Ballot,
    pub(crate) first_slot: u64,
    pub(crate) decrees: &'a [Decree],
    pub(crate) chosen: u64,
}

/// The fields of a [`Message::Heartbeat`].
pub(crate) struct Heartbeat {
    pub(crate) ballot: Ballot,
    pub(crate) round: u64,
    pub(crate) chosen: u64,
    pub(crate) lease: Tick,
}

/// A contiguous range of chosen slots.
#[derive(Clone, PartialEq, Eq, StableHash, Debug, Default)]
pub struct ChosenSlots {
    /// A snapshot of the slots before [`Self::first_slot`]. It is included only if the recipient
    /// needs slots that were compacted.
    pub snapshot: Option<Rc<Snapshot>>,
    /// The slot of the first proposal.
    pub first_slot: u64,
    /// The chosen proposals, starting at `first_slot`.
    pub proposals: Vec<Proposal>,
}

impl ChosenSlots {
    /// The last slot included.
    #[must_use]
    pub const fn last_slot(&self) -> u64 {
        (self.first_slot + self.proposals.len() as u64).saturating_sub(1)
    }
}

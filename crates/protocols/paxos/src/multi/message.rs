//! The messages.

use std::rc::Rc;

use quorate_proto::{KindCode, MessageView, Tick};

use super::ballot::Ballot;
use super::disk::{Decree, Proposal, Snapshot};
use super::texts;
use super::view;

quorate_proto::kinds! {
    PREPARE = "prepare" Ask &texts::PREPARE;
    PROMISE = "promise" Agree &texts::PROMISE;
    ACCEPT = "accept" Lead &texts::ACCEPT;
    ACCEPTED = "accepted" Agree &texts::ACCEPTED;
    REFUSAL = "refusal" Refuse &texts::REFUSAL;
    HEARTBEAT = "heartbeat" Beat &texts::HEARTBEAT;
    HEARTBEAT_ANSWER = "heartbeat-answer" Beat &texts::HEARTBEAT_ANSWER;
    LEARN = "learn" Repair &texts::LEARN;
    PRE_VOTE = "pre-vote" Ask &texts::PRE_VOTE;
    PRE_VOTE_GRANTED = "pre-vote-granted" Agree &texts::PRE_VOTE_GRANTED;
}

/// Slots that are known to be chosen, from some slot on and without a gap.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Chosen {
    /// The slots before [`Chosen::first`], if whoever is told lacks some that are gone.
    pub snapshot: Option<Rc<Snapshot>>,
    /// The first slot that is told one by one.
    pub first: u64,
    /// The chosen proposals from that slot on.
    pub proposals: Vec<Proposal>,
}

impl Chosen {
    /// The last slot that is told.
    #[must_use]
    pub const fn last(&self) -> u64 {
        (self.first + self.proposals.len() as u64).saturating_sub(1)
    }
}

/// A message. Its sender is known to the receiver from the envelope. In brackets stand the names of
/// *Paxos Made Moderately Complex*.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// Phase 1 (a), once for all slots: asks for a promise to take part in no smaller ballot
    /// (`p1a`).
    Prepare {
        /// The ballot that the sender wants to lead.
        ballot: Ballot,
        /// The first slot in which it does not know what is chosen.
        first: u64,
    },
    /// Phase 1 (b): gives that promise, and says what the sender knows of all these slots
    /// (`p1b`).
    Promise {
        /// The ballot that was asked about.
        ballot: Ballot,
        /// The slots that it knows to be chosen.
        chosen: Chosen,
        /// Its accepted proposals in other slots, with their numbers.
        accepted: Vec<(u64, Proposal)>,
    },
    /// Phase 2 (a): asks to accept something in each of several consecutive slots (`p2a`).
    Accept {
        /// The ballot of the leader.
        ballot: Ballot,
        /// The first slot.
        first: u64,
        /// The proposed decrees from that slot on.
        decrees: Vec<Decree>,
        /// All slots up to here are chosen, as the leader knows under this ballot.
        chosen: u64,
    },
    /// Phase 2 (b): the sender has accepted what was proposed, and it is on its disk (`p2b`).
    Accepted {
        /// The ballot of the leader.
        ballot: Ballot,
        /// The first slot.
        first: u64,
        /// The last slot.
        last: u64,
    },
    /// Refuses a ballot, since the sender has promised a greater one: whoever leads the smaller one
    /// is `preempted`.
    Refusal {
        /// That greater one.
        promised: Ballot,
    },
    /// A leader says that it leads.
    Heartbeat {
        /// Its ballot.
        ballot: Ballot,
        /// Its count of heartbeats, by which answers are told apart.
        round: u64,
        /// All slots up to here are chosen, as the leader knows under this ballot.
        chosen: u64,
        /// The time for which whoever answers promises nothing to anybody else; 0 for no lease.
        lease: Tick,
    },
    /// The answer to [`Message::Heartbeat`].
    HeartbeatAnswer {
        /// The ballot of the leader.
        ballot: Ballot,
        /// Its count.
        round: u64,
        /// The first slot that is chosen and in which the sender does not know what; 0 for none.
        missing: u64,
        /// The reading of the sender's clock.
        clock: Tick,
    },
    /// Tells somebody who has missed it what is chosen (`decision`).
    Learn(Chosen),
    /// Asks whether the receiver hears no leader either.
    PreVote {
        /// The first slot in which the sender does not know what is chosen.
        first: u64,
    },
    /// Says that it does not.
    PreVoteGranted {
        /// The ballot that it has promised.
        promised: Ballot,
    },
}

impl quorate_proto::Message for Message {
    fn view(&self) -> MessageView {
        view::message(self)
    }

    fn kind(&self) -> KindCode {
        match self {
            Self::Prepare { .. } => kind::PREPARE,
            Self::Promise { .. } => kind::PROMISE,
            Self::Accept { .. } => kind::ACCEPT,
            Self::Accepted { .. } => kind::ACCEPTED,
            Self::Refusal { .. } => kind::REFUSAL,
            Self::Heartbeat { .. } => kind::HEARTBEAT,
            Self::HeartbeatAnswer { .. } => kind::HEARTBEAT_ANSWER,
            Self::Learn(_) => kind::LEARN,
            Self::PreVote { .. } => kind::PRE_VOTE,
            Self::PreVoteGranted { .. } => kind::PRE_VOTE_GRANTED,
        }
    }
}

//! The messages, under the names of ZooKeeper's packets.

use quorate_proto::{Command, KindCode, MessageView, NodeId, RequestId};

use crate::disk::{Log, Transaction};
use crate::sync::Synchronization;
use crate::texts;
use crate::view;
use crate::zxid::Zxid;

quorate_proto::kinds! {
    NOTIFICATION = "notification" Ask &texts::NOTIFICATION;
    LEARNER_INFO = "learner-info" Neutral &texts::LEARNER_INFO;
    LEADER_INFO = "leader-info" Lead &texts::LEADER_INFO;
    ACK_EPOCH = "ack-epoch" Agree &texts::ACK_EPOCH;
    DIFF = "diff" Repair &texts::DIFF;
    TRUNC = "trunc" Refuse &texts::TRUNC;
    SNAP = "snap" Repair &texts::SNAP;
    NEW_LEADER = "new-leader" Lead &texts::NEW_LEADER;
    UP_TO_DATE = "up-to-date" Lead &texts::UP_TO_DATE;
    PROPOSAL = "proposal" Lead &texts::PROPOSAL;
    ACK = "ack" Agree &texts::ACK;
    COMMIT = "commit" Lead &texts::COMMIT;
    INFORM = "inform" Lead &texts::INFORM;
    REQUEST = "request" Neutral &texts::REQUEST;
    SYNC = "sync" Neutral &texts::SYNC;
    SYNCED = "synced" Agree &texts::SYNCED;
    PING = "ping" Beat &texts::PING;
    STORED = "stored" Neutral &texts::STORED;
}

/// A message. Its sender is known to the receiver from the envelope.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// NOTIFICATION: a server tells for whom it votes, or whom it follows.
    Notification(Ballot),
    /// FOLLOWERINFO and OBSERVERINFO, the paper's CEPOCH: a learner calls its leader.
    LearnerInfo {
        /// The latest epoch that the learner has agreed to.
        accepted_epoch: u32,
    },
    /// LEADERINFO, the paper's NEWEPOCH: the leader proposes the epoch that it wants to lead.
    LeaderInfo {
        /// That epoch.
        epoch: u32,
    },
    /// ACKEPOCH: a server agrees to the epoch, and says what it has. The leader tells itself, too.
    AckEpoch(Summary),
    /// DIFF, TRUNC or SNAP, and the proposals behind it, each of which is committed.
    Synchronize(Synchronization),
    /// NEWLEADER: the history that the learner has been sent is that of this epoch.
    NewLeader {
        /// The epoch.
        epoch: u32,
    },
    /// A server tells itself that its history of this epoch is on its disk.
    Stored {
        /// The epoch.
        epoch: u32,
    },
    /// UPTODATE, the paper's COMMIT-LD: a quorum has the history, so the learner may serve clients.
    UpToDate {
        /// The last transaction that the leader has committed.
        committed: Zxid,
    },
    /// PROPOSAL: a transaction to be written down.
    Proposal(Transaction),
    /// ACK: a server has a transaction on its disk, or with count 0 the history of an epoch. The
    /// leader tells itself, too.
    Ack {
        /// The transaction that it has.
        zxid: Zxid,
    },
    /// COMMIT: a quorum has the transaction.
    Commit {
        /// The transaction.
        zxid: Zxid,
    },
    /// INFORM: a committed transaction, for observers.
    Inform(Transaction),
    /// REQUEST: a learner passes on what a client wants written.
    Request(Command),
    /// SYNC: a learner wants to know that it has seen all that is committed by now.
    Sync {
        /// The client's request that waits for it.
        request: RequestId,
    },
    /// The answer to [`Message::Sync`], behind all that was committed.
    Synced {
        /// The client's request that waits for it.
        request: RequestId,
    },
    /// PING, to and from learners.
    Ping {
        /// The number of times that the leader has asked whether it still leads; learners repeat
        /// it.
        round: u32,
    },
}

/// A server's notification in an election.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Ballot {
    /// Its state.
    pub state: ServerState,
    /// Its logical clock: which election this is, as far as it knows.
    pub round: u32,
    /// For whom it votes, or whom it follows.
    pub vote: Vote,
}

/// The state of a server, in ZooKeeper's words.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ServerState {
    /// It looks for a leader.
    Looking,
    /// It follows one, and votes.
    Following,
    /// It follows one, and does not vote.
    Observing,
    /// It leads.
    Leading,
}

/// A vote. Votes are compared field by field, in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Vote {
    /// The current epoch of the proposed leader (`peerEpoch`).
    pub epoch: u32,
    /// The last transaction of the proposed leader.
    pub zxid: Zxid,
    /// The proposed leader; nobody is what an observer starts with.
    pub leader: Option<NodeId>,
}

/// A summary of a server's history.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Summary {
    /// Its current epoch; nothing if it had agreed to the proposed epoch before, so that its word
    /// does not count.
    pub current_epoch: Option<u32>,
    /// Its last transaction.
    pub last: Zxid,
    /// The history itself, if the leader adopts the best one as in the paper.
    pub log: Option<Log>,
}

impl quorate_proto::Message for Message {
    fn view(&self) -> MessageView {
        view::message(self)
    }

    fn kind(&self) -> KindCode {
        match self {
            Self::Notification(_) => kind::NOTIFICATION,
            Self::LearnerInfo { .. } => kind::LEARNER_INFO,
            Self::LeaderInfo { .. } => kind::LEADER_INFO,
            Self::AckEpoch(_) => kind::ACK_EPOCH,
            Self::Synchronize(synchronization) => synchronization.repair.kind(),
            Self::NewLeader { .. } => kind::NEW_LEADER,
            Self::UpToDate { .. } => kind::UP_TO_DATE,
            Self::Proposal(_) => kind::PROPOSAL,
            Self::Ack { .. } => kind::ACK,
            Self::Commit { .. } => kind::COMMIT,
            Self::Inform(_) => kind::INFORM,
            Self::Request(_) => kind::REQUEST,
            Self::Sync { .. } => kind::SYNC,
            Self::Synced { .. } => kind::SYNCED,
            Self::Ping { .. } => kind::PING,
            Self::Stored { .. } => kind::STORED,
        }
    }
}

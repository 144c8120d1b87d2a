//! The synchronization of a learner's history with its leader's: DIFF, TRUNC or SNAP.
//!
//! The leader chooses by the learner's last transaction alone. It keeps what it committed last in
//! memory ([`CommittedLog`]), and can read older ones from its log on disk.

use std::rc::Rc;

use quorate_proto::{KindCode, SharedVec};

use crate::disk::{Log, Snapshot, Transaction};
use crate::message::kind;
use crate::zxid::Zxid;

/// The data that a learner is sent before it may take part in an epoch.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Synchronization {
    /// The change to its own history that comes first.
    pub repair: Repair,
    /// Committed transactions to be appended then.
    pub transactions: Vec<Transaction>,
}

/// A change to a learner's own history.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Repair {
    /// DIFF: keep it.
    Keep,
    /// TRUNC: cut it after this transaction.
    Truncate(Zxid),
    /// SNAP: replace it.
    Replace(Rc<Snapshot>),
}

impl Repair {
    /// The kind of message that brings it.
    pub(crate) const fn kind(&self) -> KindCode {
        match self {
            Self::Keep => kind::DIFF,
            Self::Truncate(_) => kind::TRUNC,
            Self::Replace(_) => kind::SNAP,
        }
    }
}

/// The choice of DIFF, TRUNC or SNAP, with its reason.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Decision {
    /// DIFF, up to this committed transaction.
    Diff(Zxid, Reason),
    /// TRUNC after this transaction.
    Trunc(Zxid, Reason),
    /// SNAP.
    Snap(Reason),
}

impl Decision {
    /// The rule that decided.
    pub(crate) const fn reason(self) -> Reason {
        match self {
            Self::Diff(_, reason) | Self::Trunc(_, reason) | Self::Snap(reason) => reason,
        }
    }
}

/// The rule that decided, in the order in which they are tried.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) enum Reason {
    /// The learner has exactly what the leader has.
    Equal,
    /// The learner's last transaction is a proposal of this leader that is not committed yet.
    Proposed,
    /// It comes after all that the leader has.
    Ahead,
    /// It is among those in memory, or would be.
    InMemory,
    /// It is older, but the log on disk reaches back to it.
    OnDisk,
    /// Nothing older is left, or what is left does not lead there.
    TooOld,
}

/// A decision with all that follows from it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Plan {
    /// The decision.
    pub(crate) decision: Decision,
    /// Transactions to send behind it, each with its commit.
    pub(crate) transactions: Vec<Zxid>,
    /// The last transaction that the learner then has: what comes after it is forwarded.
    pub(crate) reached: Zxid,
}

/// The parts of a leader's history with which it compares a learner's last transaction.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Known<'a> {
    /// The leader's epoch.
    pub(crate) epoch: u32,
    /// The last transaction that the leader has processed.
    pub(crate) last_processed: Zxid,
    /// Those in memory, in order.
    pub(crate) in_memory: &'a [Zxid],
    /// Those on disk, in order; none if a leader is not to read them.
    pub(crate) on_disk: &'a [Zxid],
    /// True if a transaction that the leader lacks is left with the learner: a bug.
    pub(crate) keeps_unknown: bool,
}

impl Known<'_> {
    /// The plan for a learner whose last transaction is `peer` (`syncFollower` of ZooKeeper's
    /// `LearnerHandler`, where a learner that comes back has to cut off what this leader proposed
    /// and is sent it again; until then its acknowledgement counts for nothing that it has).
    pub(crate) fn plan(&self, peer: Zxid) -> Plan {
        let least = self.in_memory.first().copied().unwrap_or(self.last_processed);
        let most = self.in_memory.last().copied().unwrap_or(self.last_processed);
        let done = |decision, reached| Plan { decision, transactions: Vec::new(), reached };
        if peer == self.last_processed {
            return done(Decision::Diff(peer, Reason::Equal), peer);
        }
        if peer > most && peer.epoch == self.epoch {
            return done(Decision::Diff(peer, Reason::Proposed), peer);
        }
        if peer > most && peer.counter != 0 {
            return done(Decision::Trunc(most, Reason::Ahead), most);
        }
        let walk = Walk::new(peer, most, self.keeps_unknown);
        let walked = if (least..=most).contains(&peer) {
            walk.through(self.in_memory, most).finish(Reason::InMemory)
        } else if self.on_disk.first().is_some_and(|first| peer < least && *first <= peer) {
            let walk = walk.through(self.on_disk, least);
            // A hole between disk and memory would become one in the learner's history.
            let connected = walk.queued >= least;
            connected.then(|| walk.through(self.in_memory, most).finish(Reason::OnDisk)).flatten()
        } else {
            None
        };
        let snapshot = || done(Decision::Snap(Reason::TooOld), self.last_processed);
        walked.unwrap_or_else(snapshot)
    }
}

/// A walk along the leader's transactions (`queueCommittedProposals`). The first that is not older
/// than the learner's last one decides, the later ones are sent.
struct Walk {
    peer: Zxid,
    most: Zxid,
    keeps_unknown: bool,
    previous: Zxid,
    queued: Zxid,
    /// Where the histories part: nothing for a learner that lacks only what comes later.
    decided: Option<Option<Zxid>>,
    transactions: Vec<Zxid>,
}

impl Walk {
    const fn new(peer: Zxid, most: Zxid, keeps_unknown: bool) -> Self {
        Self {
            peer,
            most,
            keeps_unknown,
            previous: Zxid::ZERO,
            queued: peer,
            decided: None,
            transactions: Vec::new(),
        }
    }

    /// Goes on through these, up to `limit`.
    fn through(mut self, transactions: &[Zxid], limit: Zxid) -> Self {
        let begins_epoch = self.peer.counter == 0;
        for zxid in transactions.iter().copied().take_while(|zxid| *zxid <= limit) {
            if zxid < self.peer {
                self.previous = zxid;
                continue;
            }
            if self.decided.is_none() {
                if zxid == self.peer {
                    self.decided = Some(None);
                    continue;
                }
                if begins_epoch || self.keeps_unknown {
                    self.decided = Some(None);
                } else if zxid.epoch == self.peer.epoch {
                    self.decided = Some(Some(self.previous));
                } else {
                    // The learner has been in an epoch that the leader's history lacks, and the
                    // leader has a later one: cutting the log there would join two epochs.
                    break;
                }
            }
            if zxid > self.queued {
                self.transactions.push(zxid);
                self.queued = zxid;
            }
        }
        self
    }

    /// The result of the walk; nothing if it found no common point.
    fn finish(self, reason: Reason) -> Option<Plan> {
        let decision = match self.decided {
            Some(Some(common)) => Decision::Trunc(common, reason),
            Some(None) => Decision::Diff(self.most, reason),
            None => return None,
        };
        Some(Plan { decision, transactions: self.transactions, reached: self.queued })
    }
}

/// The part of a server's history that is in memory: the last transaction that it has processed,
/// and the latest ones (ZooKeeper's `committedLog`).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct CommittedLog {
    /// The transaction before the first of `latest`.
    base: Zxid,
    latest: SharedVec<Transaction>,
}

impl CommittedLog {
    /// The log after a server has read its disk: everything counts, committed or not.
    pub(crate) fn replay(log: &Log, most: usize) -> Self {
        let count = log.transactions.len();
        let skipped = count.saturating_sub(most);
        let base = skipped.checked_sub(1).and_then(|position| log.transactions.get(position));
        Self {
            base: base.map_or(log.snapshot.last, |transaction| transaction.zxid),
            latest: log.transactions.range(skipped, count).copied().collect(),
        }
    }

    /// The log after a server was sent a snapshot.
    pub(crate) fn starting_at(base: Zxid) -> Self {
        Self { base, latest: SharedVec::new() }
    }

    /// The last transaction that the server has processed (`lastProcessedZxid`).
    pub(crate) fn last(&self) -> Zxid {
        self.latest.last().map_or(self.base, |transaction| transaction.zxid)
    }

    /// Takes note of a transaction, unless it is known. Keeps `most` transactions at least, and at
    /// most twice as many.
    pub(crate) fn push(&mut self, transaction: Transaction, most: usize) {
        if transaction.zxid <= self.last() {
            return;
        }
        self.latest.push(transaction);
        if self.latest.len() > 2 * most {
            let kept = self.latest(most);
            let before = self.latest.get(self.latest.len() - kept.len() - 1);
            self.base = before.map_or(self.base, |transaction| transaction.zxid);
            self.latest = kept.into_iter().collect();
        }
    }

    /// Takes note of what is in the log and was not processed before (`fastForwardDataBase`): it
    /// counts, although nobody may know that it is committed.
    pub(crate) fn fast_forward(&mut self, log: &Log, most: usize) {
        for transaction in log.after(self.last()) {
            self.push(*transaction, most);
        }
    }

    /// The latest ones, at most so many.
    pub(crate) fn latest(&self, most: usize) -> Vec<Transaction> {
        let count = self.latest.len();
        self.latest.range(count.saturating_sub(most), count).copied().collect()
    }
}

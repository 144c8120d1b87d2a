//! A replica, its log, and its messages.

use quorate_core::StableHash;

use super::{Ballot, Command, NONE, SLOTS_MAX, Slot};
use crate::board::Name;

/// The status of a slot.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub(super) enum Status {
    Empty,
    /// The slot was in the accept phase when the replica adopted a higher ballot.
    Preparing,
    Accepting,
    Committed,
}

/// A vote for a command. Ballot 0 means no vote.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub(super) struct Vote {
    pub(super) ballot: Ballot,
    pub(super) command: Command,
}

/// The log entry for one slot.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub(super) struct Entry {
    pub(super) status: Status,
    pub(super) command: Command,
    /// The latest vote in this slot.
    pub(super) last_vote: Vote,
}

/// A message.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub(super) enum Message {
    Prepare { from: Name, ballot: Ballot },
    Promise { from: Name, ballot: Ballot, votes: [Vote; SLOTS_MAX] },
    Accept { from: Name, ballot: Ballot, slot: Slot, command: Command },
    Accepted { from: Name, ballot: Ballot, slot: Slot },
    Committed { slot: Slot },
}

/// A replica.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub(super) struct Replica {
    pub(super) id: Name,
    /// The last known leader.
    pub(super) leader: Name,
    /// The latest write applied to the key.
    pub(super) value: Command,
    /// The number of committed slots.
    pub(super) committed_slots: u8,
    /// The ballot for which this replica completed the prepare phase.
    pub(super) prepared_ballot: Ballot,
    /// The highest ballot seen.
    pub(super) max_ballot: Ballot,
    pub(super) log: [Entry; SLOTS_MAX],
    pub(super) done: bool,
}

impl Entry {
    const EMPTY: Self =
        Self { status: Status::Empty, command: NONE, last_vote: Vote { ballot: 0, command: NONE } };

    pub(super) const fn vote(&mut self, vote: Vote) {
        *self = Self { status: Status::Accepting, command: vote.command, last_vote: vote };
    }
}

impl Replica {
    pub(super) const fn new(id: Name) -> Self {
        Self {
            id,
            leader: NONE,
            value: NONE,
            committed_slots: 0,
            prepared_ballot: 0,
            max_ballot: 0,
            log: [Entry::EMPTY; SLOTS_MAX],
            done: false,
        }
    }

    pub(super) fn votes(&self) -> [Vote; SLOTS_MAX] {
        self.log.map(|entry| entry.last_vote)
    }

    /// Returns the replica's state after it adopts a higher ballot.
    pub(super) fn with_adopted_ballot(&self, leader: Name, ballot: Ballot) -> Self {
        let mut updated = Self { leader, max_ballot: ballot, ..*self };
        for entry in &mut updated.log {
            if entry.status == Status::Accepting {
                entry.status = Status::Preparing;
            }
        }
        updated
    }

    /// Returns the first uncommitted slot, if it is in the accept phase.
    pub(super) fn next_to_commit(&self, slots: u8) -> Option<Slot> {
        let entry = self.log.get(usize::from(self.committed_slots));
        let accepting = entry.is_some_and(|entry| entry.status == Status::Accepting);
        (accepting && self.committed_slots < slots).then_some(self.committed_slots)
    }

    /// Returns the replica's state after it commits and applies a slot.
    pub(super) fn with_commit(&self, slot: Slot, writes: Command) -> Self {
        let mut updated = Self { committed_slots: slot + 1, ..*self };
        let entry = &mut updated.log[usize::from(slot)];
        entry.status = Status::Committed;
        if entry.command < writes {
            updated.value = entry.command;
        }
        updated
    }

    pub(super) fn rename(&mut self, map: &dyn Fn(Name) -> Name) {
        self.id = map(self.id);
        if self.leader != NONE {
            self.leader = map(self.leader);
        }
    }
}

impl Message {
    pub(super) fn renamed(&self, map: &dyn Fn(Name) -> Name) -> Self {
        let mut updated = *self;
        match &mut updated {
            Self::Prepare { from, .. }
            | Self::Promise { from, .. }
            | Self::Accept { from, .. }
            | Self::Accepted { from, .. } => *from = map(*from),
            Self::Committed { .. } => {}
        }
        updated
    }
}

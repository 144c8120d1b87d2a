//! The storage of proposals and snapshots.

use std::rc::Rc;

use quorate_core::{Durable, SharedVec, StableHash, StateMachine, initial};

use crate::multi::state::ballot::Ballot;
use crate::multi::state::decisions::Decisions;
use crate::multi::state::members::Members;
use crate::multi::state::{Decree, Disk, MultiPaxos, Proposal};

/// The state after executing a prefix of the log.
#[derive(Clone, PartialEq, Eq, StableHash, Debug, Default)]
pub struct Snapshot {
    /// The last slot included in the snapshot.
    pub slot: u64,
    /// The key-value store and the client sessions.
    pub state: StateMachine,
    /// The cluster membership for the slots after the snapshot.
    pub members: Members,
}

/// At most one proposal for each slot. Slots are numbered from 1.
#[derive(Clone, PartialEq, Eq, StableHash, Debug, Default)]
pub struct Log {
    /// The last slot discarded by log compaction.
    pub compacted_up_to: u64,
    /// The proposals of the slots after `compacted_up_to`. `None` marks a gap.
    slots: SharedVec<Option<Proposal>>,
}

impl Log {
    /// The last slot that contains a proposal or was compacted.
    #[must_use]
    pub const fn last_slot(&self) -> u64 {
        self.compacted_up_to + self.slots.len() as u64
    }

    /// The proposal of a slot.
    #[must_use]
    pub fn get(&self, slot: u64) -> Option<&Proposal> {
        let position = slot.checked_sub(self.compacted_up_to)?.checked_sub(1)?;
        self.slots.get(usize::try_from(position).ok()?)?.as_ref()
    }

    /// Iterates over the proposals after `slot`, with their slot numbers.
    pub(crate) fn proposals_after(&self, slot: u64) -> impl Iterator<Item = (u64, &Proposal)> {
        let skipped =
            usize::try_from(slot.saturating_sub(self.compacted_up_to)).unwrap_or(usize::MAX);
        let slots =
            (slot.max(self.compacted_up_to) + 1..).zip(self.slots.range(skipped, usize::MAX));
        slots.filter_map(|(slot, proposal)| Some((slot, proposal.as_ref()?)))
    }

    /// Stores a proposal, and replaces any other in its slot. Does nothing if the slot was already
    /// compacted.
    pub fn set(&mut self, slot: u64, proposal: Proposal) {
        let Some(position) = slot.checked_sub(self.compacted_up_to + 1) else { return };
        if slot > self.last_slot() {
            self.extend_to(slot - 1);
            self.slots.push(Some(proposal));
        } else if let Some(existing) = self.slots.get_mut(position as usize) {
            *existing = Some(proposal);
        }
    }

    /// Stores decrees in consecutive slots, starting at `first`.
    pub(crate) fn set_all(&mut self, first: u64, ballot: Ballot, decrees: &[Decree]) {
        for (slot, &decree) in (first..).zip(decrees) {
            self.set(slot, Proposal { ballot, decree });
        }
    }

    /// Appends gaps until the log reaches `slot`.
    pub(crate) fn extend_to(&mut self, slot: u64) {
        while self.last_slot() < slot {
            self.slots.push(None);
        }
    }

    /// Drops the proposals after `slot`.
    pub(crate) fn truncate(&mut self, slot: u64) {
        let count = slot.saturating_sub(self.compacted_up_to);
        self.slots.truncate(usize::try_from(count).unwrap_or(usize::MAX));
    }

    /// Drops the proposals up to and including `slot`.
    pub(crate) fn drop_up_to(&mut self, slot: u64) {
        if slot > self.compacted_up_to {
            let count = usize::try_from(slot - self.compacted_up_to).unwrap_or(usize::MAX);
            self.slots = self.slots.range(count, self.slots.len()).copied().collect();
            self.compacted_up_to = slot;
        }
    }

    /// A slot up to which both logs agree, apart from compacted slots. Later slots may agree too.
    pub(crate) fn agrees_up_to(&self, other: &Self) -> u64 {
        if self.compacted_up_to == other.compacted_up_to {
            self.compacted_up_to + self.slots.shared_prefix_len(&other.slots) as u64
        } else {
            self.compacted_up_to.max(other.compacted_up_to)
        }
    }

    /// True if both logs share storage, which implies that they contain the same proposals.
    pub(crate) fn shares_storage_with(&self, other: &Self) -> bool {
        self.compacted_up_to == other.compacted_up_to
            && self.slots.shares_storage_with(&other.slots)
    }
}

impl Disk {
    /// The end of the chosen prefix, as of the last disk write.
    #[must_use]
    pub const fn chosen(&self) -> u64 {
        self.decisions.last_slot()
    }
}

impl Durable for Disk {
    /// A torn write persists the promise and the decisions first, then the new proposals in order.
    /// A write that contains a snapshot or changes a slot of the chosen prefix is atomic.
    fn torn(&self, before: &Self, parts: u32) -> Self {
        if parts == 0 {
            return before.clone();
        }
        let first = self.accepted.compacted_up_to + 1;
        let content = |disk: &Self, slot| Slots::on_disk(disk).get(slot);
        let differs = |slot: &u64| content(self, *slot) != content(before, *slot);
        let is_atomic = !Rc::ptr_eq(&self.snapshot, &before.snapshot)
            || self.accepted.compacted_up_to != before.accepted.compacted_up_to
            || (first..=self.chosen()).any(|slot| differs(&slot));
        if is_atomic {
            return self.clone();
        }
        let mut accepted = before.accepted.clone();
        for slot in (first..=self.accepted.last_slot()).filter(differs).take(parts as usize - 1) {
            if let Some(proposal) = self.accepted.get(slot) {
                accepted.set(slot, *proposal);
            }
        }
        Self { accepted, ..self.clone() }
    }
}

/// A read-only view of a server's slots: the decision of each slot that has one, and otherwise the
/// accepted proposal.
#[derive(Clone, Copy)]
pub(crate) struct Slots<'a> {
    pub(crate) decisions: &'a Decisions,
    pub(crate) accepted: &'a Log,
}

impl<'a> Slots<'a> {
    pub(crate) const fn on_disk(disk: &'a Disk) -> Self {
        Self { decisions: &disk.decisions, accepted: &disk.accepted }
    }

    pub(crate) const fn of(server: &'a MultiPaxos, disk: &'a Disk) -> Self {
        Self { decisions: &server.decisions, accepted: &disk.accepted }
    }

    pub(crate) fn get(self, slot: u64) -> Option<Proposal> {
        self.decisions.get(slot).or_else(|| self.accepted.get(slot)).copied()
    }

    pub(crate) fn last_slot(self) -> u64 {
        self.decisions.last_slot().max(self.accepted.last_slot())
    }
}

/// Returns the proposal for `ballot` and `slot` in an initial state. Each combination of ballot and
/// slot has a distinct command.
pub(crate) fn initial_proposal(ballot: Ballot, slot: u64) -> Proposal {
    Proposal { ballot, decree: Decree::Command(initial::entry_command(ballot.0, slot, slot)) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::multi::initial_disk;

    fn ballots(disk: &Disk) -> Vec<u64> {
        let slots = disk.accepted.compacted_up_to + 1..=disk.accepted.last_slot();
        slots.map(|slot| disk.accepted.get(slot).map_or(0, |proposal| proposal.ballot.0)).collect()
    }

    #[test]
    fn parses_initial_disk() {
        let disk = initial_disk("1-1-0-4_p5_c2").expect("the disk notation should parse");
        assert_eq!(ballots(&disk), [1, 1, 0, 4]);
        assert_eq!((disk.promised, disk.chosen()), (Ballot(5), 2));
        assert_eq!(initial_disk(""), Some(Disk::default()));
        for malformed in ["1-", "x", "1_s1", "1_q1", "1_", "1_é", "-1"] {
            assert_eq!(initial_disk(malformed), None, "{malformed}");
        }
    }

    #[test]
    fn log_accepts_out_of_order_and_compacts_prefix() {
        let mut log = Log::default();
        for slot in [3, 1, 5] {
            log.set(slot, initial_proposal(Ballot(1), slot));
        }
        log.set(3, initial_proposal(Ballot(2), 3));
        let accepted_ballots: Vec<u64> =
            (1..=6).map(|slot| log.get(slot).map_or(0, |proposal| proposal.ballot.0)).collect();
        assert_eq!((accepted_ballots, log.last_slot()), (vec![1, 0, 2, 0, 1, 0], 5));
        log.drop_up_to(3);
        log.set(2, initial_proposal(Ballot(9), 2));
        assert_eq!((log.get(2), log.get(3), log.last_slot()), (None, None, 5));
        assert!(log.get(5).is_some());
        log.drop_up_to(9);
        assert_eq!(log.last_slot(), 9);
    }

    #[test]
    fn torn_write_persists_prefix() {
        let before = initial_disk("1-1").expect("the disk notation should parse");
        let mut after = before.clone();
        after.promised = Ballot(2);
        for slot in 2..=4 {
            after.accepted.set(slot, initial_proposal(Ballot(2), slot));
        }
        let torn_logs = (0..6).map(|parts| ballots(&after.torn(&before, parts)));
        let expected: [&[u64]; 6] =
            [&[1, 1], &[1, 1], &[1, 2], &[1, 2, 2], &[1, 2, 2, 2], &[1, 2, 2, 2]];
        assert_eq!(torn_logs.collect::<Vec<_>>(), expected);
        assert_eq!(after.torn(&before, 1).promised, Ballot(2));
        after.decisions = Decisions::from_prefix(&after.accepted, 3);
        assert_eq!(after.torn(&before, 1), after, "learned slots are written atomically");
    }
}

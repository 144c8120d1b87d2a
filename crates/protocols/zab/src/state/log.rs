//! The transaction log and its snapshot, and how a crash can damage them.

use std::rc::Rc;

use quorate_core::{Durable, SharedVec, StableHash, StateMachine};

use crate::state::zxid::Zxid;
use crate::state::{Disk, Transaction};

/// The state after applying a prefix of the transaction history.
#[derive(Clone, PartialEq, Eq, StableHash, Debug, Default)]
pub struct Snapshot {
    /// The zxid of the last included transaction.
    pub last_zxid: Zxid,
    /// The slot (1-based log position) of the last included transaction, which equals the number of
    /// transactions included.
    pub slot: u64,
    /// The state machine at that point.
    pub state: StateMachine,
}

/// A transaction history: a snapshot followed by log entries.
#[derive(Clone, PartialEq, Eq, StableHash, Debug, Default)]
pub struct Log {
    /// The compacted prefix.
    pub snapshot: Rc<Snapshot>,
    /// The transactions after the snapshot, in zxid order.
    pub transactions: SharedVec<Transaction>,
}

impl Log {
    /// Returns the last zxid, or [`Zxid::ZERO`] if the history is empty.
    #[must_use]
    pub fn last(&self) -> Zxid {
        self.transactions.last().map_or(self.snapshot.last_zxid, |transaction| transaction.zxid)
    }

    /// Returns the slot of the last transaction, which is the length of the history.
    #[must_use]
    pub fn last_slot(&self) -> u64 {
        self.snapshot.slot + self.transactions.len() as u64
    }

    /// Returns the transaction in a 1-based slot, or `None` if it is compacted or past the end.
    #[must_use]
    pub fn entry_at(&self, slot: u64) -> Option<&Transaction> {
        let position = slot.checked_sub(self.snapshot.slot)?.checked_sub(1)?;
        self.transactions.get(usize::try_from(position).ok()?)
    }

    /// Returns the zxid of the transaction in `slot`. The slot may be the last one in the snapshot.
    #[must_use]
    pub fn zxid_at(&self, slot: u64) -> Option<Zxid> {
        if slot == self.snapshot.slot {
            return Some(self.snapshot.last_zxid);
        }
        self.entry_at(slot).map(|transaction| transaction.zxid)
    }

    /// Returns the transaction with the given zxid.
    #[must_use]
    pub fn find(&self, zxid: Zxid) -> Option<&Transaction> {
        let position = self.count_up_to(zxid).checked_sub(1)?;
        self.transactions.get(position).filter(|transaction| transaction.zxid == zxid)
    }

    /// Returns the transactions after `zxid`.
    pub fn entries_after(&self, zxid: Zxid) -> impl DoubleEndedIterator<Item = &Transaction> + '_ {
        self.transactions.range(self.count_up_to(zxid), self.transactions.len())
    }

    /// Counts the log entries up to and including `zxid`.
    fn count_up_to(&self, zxid: Zxid) -> usize {
        let mut low = 0;
        let mut high = self.transactions.len();
        while low < high {
            let middle = usize::midpoint(low, high);
            if self.transactions.get(middle).is_some_and(|transaction| transaction.zxid <= zxid) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        low
    }

    /// Removes the entries after `zxid`. The snapshot is not affected.
    pub(crate) fn truncate(&mut self, zxid: Zxid) {
        self.transactions.truncate(self.count_up_to(zxid));
    }

    /// Replaces the entries up to and including `slot` with a snapshot of `state`.
    pub(crate) fn compact(&mut self, slot: u64, state: &StateMachine) {
        let Some(last_zxid) = self.zxid_at(slot) else { return };
        let compacted_count = (slot - self.snapshot.slot) as usize;
        let remaining =
            self.transactions.range(compacted_count, self.transactions.len()).copied().collect();
        self.transactions = remaining;
        self.snapshot = Rc::new(Snapshot { last_zxid, slot, state: state.clone() });
    }
}

impl Durable for Disk {
    /// Epoch updates, snapshots and truncations are atomic. Transactions are appended one at a
    /// time, so an append can be torn.
    fn torn(&self, before: &Self, parts: u32) -> Self {
        if parts == 0 {
            return before.clone();
        }
        let transactions = &self.log.transactions;
        let old_transactions = &before.log.transactions;
        let is_append = transactions.len() > old_transactions.len()
            && Rc::ptr_eq(&self.log.snapshot, &before.log.snapshot)
            && old_transactions.iter().eq(transactions.range(0, old_transactions.len()));
        let mut torn = self.clone();
        if is_append {
            torn.log.transactions.truncate(old_transactions.len() + parts as usize - 1);
        }
        torn
    }

    /// Simulates a disk fault in which truncated entries reappear. The fault affects only TRUNC
    /// synchronization, because installing a snapshot starts a new log file.
    fn with_tail_of(&self, before: &Self) -> Self {
        let mut disk = self.clone();
        if Rc::ptr_eq(&self.log.snapshot, &before.log.snapshot) {
            let tail = before.log.transactions.iter().skip(self.log.transactions.len());
            disk.log.transactions.extend(tail.copied());
        }
        disk
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::initial_disk;

    #[test]
    fn log_lookup_by_slot_and_zxid() {
        let mut log = initial_disk("1-1-2-2-4").expect("disk notation should parse").log;
        log.compact(1, &StateMachine::default());
        assert_eq!(log.zxid_at(1), Some(Zxid::new(1, 1)));
        assert_eq!((log.entry_at(1), log.zxid_at(6)), (None, None));
        assert_eq!(log.find(Zxid::new(2, 2)).map(|transaction| transaction.zxid), log.zxid_at(4));
        assert_eq!(log.find(Zxid::new(3, 1)), None);
        assert_eq!(log.entries_after(Zxid::new(3, 1)).count(), 1);
        let mut truncated = log;
        truncated.truncate(Zxid::new(2, 1));
        assert_eq!((truncated.last(), truncated.last_slot()), (Zxid::new(2, 1), 3));
    }

    #[test]
    fn torn_append_keeps_prefix() {
        let before = initial_disk("1-1").expect("disk notation should parse");
        let after = initial_disk("1-1-1-1").expect("disk notation should parse");
        let after =
            Disk { log: Log { snapshot: before.log.snapshot.clone(), ..after.log }, ..after };
        let last_slots = [0, 1, 2, 3, 9].map(|parts| after.torn(&before, parts).log.last_slot());
        assert_eq!(last_slots, [2, 2, 3, 4, 4]);
        assert_eq!(before.torn(&after, 1), before, "truncation should be atomic");
    }

    #[test]
    fn stale_tail_reappears_after_truncation_but_not_after_snapshot() {
        let before = initial_disk("1-1-1").expect("disk notation should parse");
        let mut after = before.clone();
        after.log.truncate(Zxid::new(1, 2));
        assert_eq!(after.with_tail_of(&before), before);
        after.log.compact(2, &StateMachine::default());
        assert_eq!(after.with_tail_of(&before), after);
    }
}

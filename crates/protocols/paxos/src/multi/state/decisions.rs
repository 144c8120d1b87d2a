//! The replica's record of the chosen commands.

use quorate_core::StableHash;

use crate::multi::state::Proposal;
use crate::multi::state::log::Log;

/// The slots that are known to be chosen (`decisions`).
///
/// They are kept apart from the acceptor's proposals, which a later Accept may replace. No method
/// changes the decree of a decision, apart from the one for an injectable bug.
#[derive(Clone, PartialEq, Eq, StableHash, Debug, Default)]
pub struct Decisions(Log);

impl Decisions {
    /// Marks the first `count` slots of `log` as chosen, for a scenario's initial state.
    pub(crate) fn from_prefix(log: &Log, count: u64) -> Self {
        let mut prefix = log.clone();
        prefix.truncate(count);
        prefix.extend_to(count);
        Self(prefix)
    }

    /// The last slot that is known to be chosen. Earlier slots may still be unknown.
    #[must_use]
    pub const fn last_slot(&self) -> u64 {
        self.0.last_slot()
    }

    /// True if `slot` is known to be chosen and has not been compacted.
    pub(crate) fn contains(&self, slot: u64) -> bool {
        self.0.get(slot).is_some()
    }

    /// The chosen proposal of `slot`.
    #[must_use]
    pub fn get(&self, slot: u64) -> Option<&Proposal> {
        self.0.get(slot)
    }

    /// Iterates over the decisions after `slot`, with their slot numbers.
    pub(crate) fn after(&self, slot: u64) -> impl Iterator<Item = (u64, &Proposal)> {
        self.0.proposals_after(slot)
    }

    /// Records a decision. Returns false, and changes nothing, if the slot already has one.
    pub(crate) fn insert(&mut self, slot: u64, proposal: Proposal) -> bool {
        let is_new = slot > self.0.compacted_up_to && !self.contains(slot);
        if is_new {
            self.0.set(slot, proposal);
        }
        is_new
    }

    /// Labels a decision with the ballot of `vote`, if that vote is for the chosen decree. A new
    /// leader may propose a chosen decree again.
    pub(crate) fn update_ballot(&mut self, slot: u64, vote: Proposal) {
        if self.get(slot).is_some_and(|decision| decision.decree == vote.decree) {
            self.0.set(slot, vote);
        }
    }

    /// Replaces a decision. Only the injectable bug `OVERWRITES_DECISION` may call this.
    pub(crate) fn overwrite_for_bug(&mut self, slot: u64, proposal: Proposal) {
        if self.contains(slot) {
            self.0.set(slot, proposal);
        }
    }

    /// A copy of the decisions up to and including `slot`, which shares their storage.
    pub(crate) fn up_to(&self, slot: u64) -> Self {
        let mut prefix = self.0.clone();
        prefix.truncate(slot);
        Self(prefix)
    }

    /// Drops the decisions up to and including `slot`.
    pub(crate) fn drop_up_to(&mut self, slot: u64) {
        self.0.drop_up_to(slot);
    }

    /// True if both share their storage, which implies that they are equal.
    pub(crate) fn shares_storage_with(&self, other: &Self) -> bool {
        self.0.shares_storage_with(&other.0)
    }

    /// The first slot whose decree differs from the one that `earlier` had.
    pub(crate) fn first_change_since(&self, earlier: &Self) -> Option<u64> {
        for (slot, before) in earlier.0.proposals_after(self.0.agrees_up_to(&earlier.0)) {
            if self.0.get(slot).is_some_and(|after| after.decree != before.decree) {
                return Some(slot);
            }
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::multi::state::ballot::Ballot;
    use crate::multi::state::log::initial_proposal;

    #[test]
    fn a_decision_is_written_once() {
        let [chosen, loser] = [2, 1].map(|ballot| initial_proposal(Ballot(ballot), 3));
        let mut decisions = Decisions::default();
        assert!(decisions.insert(3, chosen));
        let earlier = decisions.clone();
        assert!(!decisions.insert(3, loser));
        assert!(decisions.insert(1, loser), "an earlier slot may be decided later");

        decisions.update_ballot(3, loser);
        assert_eq!(decisions.get(3), Some(&chosen));
        assert_eq!(decisions.first_change_since(&earlier), None);

        decisions.overwrite_for_bug(3, loser);
        assert_eq!(decisions.first_change_since(&earlier), Some(3));
    }
}

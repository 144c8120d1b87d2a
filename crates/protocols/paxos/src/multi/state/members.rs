//! Per-slot membership and quorum sizes.
//!
//! Membership is part of the replicated state: a change in slot i takes effect at slot i + α
//! (*Paxos Made Simple* §3). A leader cannot know the membership for slot i + α until it has
//! executed slot i, so the window α limits how far ahead it may propose.

use quorate_core::{NodeId, NodeSet, Parameters, StableHash, majority};

use crate::multi::settings::Settings;

/// The cluster membership for each slot. Initially, every server is a member.
#[derive(Clone, PartialEq, Eq, StableHash, Debug, Default)]
pub struct Members {
    /// The first slot and the non-members of each configuration, in ascending slot order.
    non_members: Vec<(u64, NodeSet)>,
}

impl Members {
    /// The non-members for `slot`.
    #[must_use]
    pub fn non_members(&self, slot: u64) -> NodeSet {
        let configuration =
            self.non_members.iter().rev().find(|(first_slot, _)| *first_slot <= slot);
        configuration.map_or(NodeSet::default(), |(_, non_members)| *non_members)
    }

    /// The slot at which the configuration of `slot` took effect.
    pub(crate) fn first_slot_of(&self, slot: u64) -> u64 {
        let first_slots = self.non_members.iter().map(|(first_slot, _)| *first_slot);
        first_slots.rev().find(|first_slot| *first_slot <= slot).unwrap_or(1)
    }

    /// The slot at which the latest configuration takes effect.
    pub(crate) fn latest_first_slot(&self) -> u64 {
        self.non_members.last().map_or(1, |(first_slot, _)| *first_slot)
    }

    /// True if `node` is a member for `slot`.
    #[must_use]
    pub fn is_member(&self, node: NodeId, slot: u64) -> bool {
        !self.non_members(slot).contains(node)
    }

    /// True if `node` is a member for `slot` or in any later known configuration.
    pub(crate) fn is_member_from(&self, node: NodeId, slot: u64) -> bool {
        self.non_members_from(slot).any(|non_members| !non_members.contains(node))
    }

    /// Yields the set of non-members for `slot`, then the set for each known later configuration.
    pub fn non_members_from(&self, slot: u64) -> impl Iterator<Item = NodeSet> + '_ {
        let later = self.non_members.iter().filter(move |(first_slot, _)| *first_slot > slot);
        std::iter::once(self.non_members(slot)).chain(later.map(|(_, non_members)| *non_members))
    }

    /// Adds or removes a member, effective at `first_slot`. The last member cannot be removed.
    pub(crate) fn apply_change(
        &mut self,
        node: NodeId,
        is_addition: bool,
        first_slot: u64,
        nodes: usize,
    ) {
        let latest = self.non_members(u64::MAX);
        let non_members = if is_addition { latest.without(node) } else { latest.with(node) };
        if non_members != latest && non_members.len() < nodes {
            self.non_members.push((first_slot, non_members));
        }
    }

    /// Discards the configurations that apply only to slots before `slot`.
    pub(crate) fn discard_before(&mut self, slot: u64) {
        while self.non_members.get(1).is_some_and(|(first_slot, _)| *first_slot <= slot) {
            self.non_members.remove(0);
        }
    }
}

/// The configured quorum size of each phase. 0 means that the size is chosen automatically.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug, Default)]
pub struct QuorumSizes {
    pub(crate) promises: u16,
    pub(crate) accepts: u16,
}

impl QuorumSizes {
    /// Reads the quorum sizes from the settings.
    #[must_use]
    pub fn new(parameters: &Parameters) -> Self {
        let Settings { phase_1_quorum, phase_2_quorum, .. } = Settings::of(parameters);
        Self { promises: phase_1_quorum, accepts: phase_2_quorum }
    }

    /// Returns the phase 1 and phase 2 quorum sizes for `members` servers. If only one size is
    /// configured, the other defaults to the smallest size for which the quorums always intersect.
    #[must_use]
    pub fn sizes(self, members: usize) -> (usize, usize) {
        let size = |configured: u16, other: u16| match (usize::from(configured), usize::from(other))
        {
            (0, 0) => majority(members),
            (0, other) => members + 1 - other.min(members),
            (configured, _) => configured.min(members),
        };
        (size(self.promises, self.accepts), size(self.accepts, self.promises))
    }

    /// True if every phase 1 quorum intersects every phase 2 quorum: |Q1| + |Q2| > N (Flexible
    /// Paxos, §4).
    #[must_use]
    pub fn always_intersect(self, members: usize) -> bool {
        let (promises, accepts) = self.sizes(members);
        promises + accepts > members
    }
}

/// The membership and quorum sizes needed to recognize a quorum.
#[derive(Clone, PartialEq, Eq, StableHash, Debug, Default)]
pub(crate) struct QuorumConfig {
    /// The total number of servers, including non-members.
    pub(crate) nodes: u16,
    pub(crate) quorums: QuorumSizes,
    pub(crate) members: Members,
}

impl QuorumConfig {
    /// The phase 1 and phase 2 quorum sizes for `slot`.
    pub(crate) fn quorum_sizes(&self, slot: u64) -> (usize, usize) {
        let non_members = self.members.non_members(slot).len();
        self.quorums.sizes(usize::from(self.nodes).saturating_sub(non_members).max(1))
    }

    /// The number of servers in `from` that count toward a quorum for `slot`.
    pub(crate) fn count_members(&self, slot: u64, from: NodeSet) -> usize {
        from.difference(self.members.non_members(slot)).len()
    }

    /// True if the servers in `from` form a phase 1 quorum for `slot`.
    pub(crate) fn is_phase_1_quorum(&self, slot: u64, from: NodeSet) -> bool {
        self.count_members(slot, from) >= self.quorum_sizes(slot).0
    }

    /// True if the servers in `from` form a phase 2 quorum for `slot`.
    pub(crate) fn is_phase_2_quorum(&self, slot: u64, from: NodeSet) -> bool {
        self.count_members(slot, from) >= self.quorum_sizes(slot).1
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn quorums(promises: u16, accepts: u16) -> QuorumSizes {
        QuorumSizes { promises, accepts }
    }

    #[test]
    fn automatic_quorum_is_smallest_intersecting_size() {
        assert_eq!(quorums(0, 0).sizes(5), (3, 3));
        assert_eq!(quorums(0, 2).sizes(5), (4, 2));
        assert_eq!(quorums(5, 0).sizes(5), (5, 1));
        assert_eq!(quorums(4, 2).sizes(3), (3, 2), "sizes should be capped at the member count");
        for members in 1..=9 {
            for size in 0..=9 {
                for config in [quorums(size, 0), quorums(0, size)] {
                    assert!(config.always_intersect(members), "{config:?} of {members}");
                }
            }
        }
        assert!(!quorums(2, 3).always_intersect(5) && quorums(2, 3).always_intersect(4));
    }

    #[test]
    fn changes_apply_per_slot_and_keep_last_member() {
        let [a, b, c] = [0, 1, 2].map(NodeId::new);
        let mut members = Members::default();
        members.apply_change(c, false, 10, 3);
        members.apply_change(b, false, 12, 3);
        members.apply_change(a, false, 13, 3);
        members.apply_change(c, true, 14, 3);
        let membership =
            |members: &Members, slot| [a, b, c].map(|node| members.is_member(node, slot));
        assert_eq!(membership(&members, 9), [true, true, true]);
        assert_eq!(membership(&members, 11), [true, true, false]);
        assert_eq!(membership(&members, 13), [true, false, false], "A is the last member");
        assert_eq!(membership(&members, 14), [true, false, true]);
        assert_eq!(members.non_members_from(11).count(), 3);
        members.discard_before(13);
        assert_eq!(membership(&members, 13), [true, false, false]);
        assert_eq!(members.non_members_from(13).count(), 2);
    }
}

//! The assignment of proposer, acceptor and learner roles to nodes.

use quorate_core::{Cx, NodeId, Parameters, StableHash, majority};

use super::settings::{Roles, Settings};
use super::{BasicPaxos, bugs};

/// The role assignment. In the combined layout, every node has all three roles.
///
/// In the separate layout, the acceptors come first (`A B C …`), followed by the proposers and then
/// the learners.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug, Default)]
pub struct RoleLayout {
    nodes: u16,
    acceptors: u16,
    proposers: u16,
    separate: bool,
}

impl RoleLayout {
    /// Builds the layout from the settings. In a one-node cluster, the node has all roles. If there
    /// are too few nodes for the configured counts, the layout still has at least one acceptor and
    /// one proposer.
    #[must_use]
    pub fn new(parameters: &Parameters, nodes: usize) -> Self {
        let Settings { roles, proposers, learners, .. } = Settings::of(parameters);
        let nodes = u16::try_from(nodes).unwrap_or(u16::MAX);
        if roles != Roles::Separate || nodes < 2 {
            return Self { nodes, acceptors: nodes, proposers: nodes, separate: false };
        }
        let non_acceptors = proposers.saturating_add(learners);
        let acceptors = nodes.saturating_sub(non_acceptors).max(1);
        let proposers = proposers.min(nodes - acceptors);
        Self { nodes, acceptors, proposers, separate: true }
    }

    /// True if every node has exactly one role.
    #[must_use]
    pub const fn is_separate(self) -> bool {
        self.separate
    }

    /// True if `node` is an acceptor.
    #[must_use]
    pub const fn is_acceptor(self, node: NodeId) -> bool {
        !node.is_client() && node.index() < self.acceptors as usize
    }

    /// True if `node` is a proposer.
    #[must_use]
    pub const fn is_proposer(self, node: NodeId) -> bool {
        let first_proposer = if self.separate { self.acceptors as usize } else { 0 };
        node.index() >= first_proposer && node.index() < first_proposer + self.proposers as usize
    }

    /// True if `node` is a learner and has no other role.
    #[must_use]
    pub const fn is_dedicated_learner(self, node: NodeId) -> bool {
        !self.is_acceptor(node) && !self.is_proposer(node)
    }

    /// True if `node` learns the chosen value. Dedicated acceptors do not.
    #[must_use]
    pub const fn is_learner(self, node: NodeId) -> bool {
        !self.separate || !self.is_acceptor(node)
    }

    /// The acceptors, in order.
    pub fn acceptors(self) -> impl Iterator<Item = NodeId> {
        (0..self.acceptors).map(NodeId::new)
    }

    /// The number of acceptors.
    #[must_use]
    pub const fn acceptor_count(self) -> usize {
        self.acceptors as usize
    }

    /// The proposers, in order.
    pub fn proposers(self) -> impl Iterator<Item = NodeId> {
        (0..self.nodes).map(NodeId::new).filter(move |node| self.is_proposer(*node))
    }

    /// The nodes that learn the chosen value, in order: all except dedicated acceptors.
    pub fn learners(self) -> impl Iterator<Item = NodeId> {
        (0..self.nodes).map(NodeId::new).filter(move |node| self.is_learner(*node))
    }

    /// The nodes to which acceptors broadcast Accepted. In the separate layout, these are the
    /// dedicated learners.
    pub fn vote_recipients(self) -> impl Iterator<Item = NodeId> {
        let receives_votes =
            move |node: &NodeId| !self.separate || self.is_dedicated_learner(*node);
        (0..self.nodes).map(NodeId::new).filter(receives_votes)
    }

    /// The quorum size: a majority of the acceptors. Any two majorities share an acceptor, so
    /// phase 1 cannot miss a chosen value.
    #[must_use]
    pub const fn quorum(self) -> usize {
        majority(self.acceptors as usize)
    }

    /// The quorum size that this node uses. It can be less than a majority if an injectable bug is
    /// enabled.
    pub(super) fn effective_quorum(self, cx: &Cx<'_, BasicPaxos>) -> usize {
        let mut quorum = self.quorum();
        if cx.bug(bugs::HALF_IS_A_QUORUM) {
            quorum = self.acceptor_count().div_ceil(2);
        }
        quorum
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::basic::meta;

    fn layout_with(roles: Roles, proposers: u32, learners: u32, nodes: usize) -> RoleLayout {
        let mut parameters = Parameters::defaults(&meta::META);
        for (id, value) in
            [("layout", roles as u32), ("proposers", proposers), ("learners", learners)]
        {
            quorate_protocol_harness::set(&mut parameters, &meta::META, id, value);
        }
        RoleLayout::new(&parameters, nodes)
    }

    fn names(nodes: impl Iterator<Item = NodeId>) -> String {
        nodes.map(|node| node.to_string()).collect()
    }

    fn separate_roles(nodes: usize, proposers: u32, learners: u32) -> [String; 3] {
        let layout = layout_with(Roles::Separate, proposers, learners, nodes);
        let all_nodes = (0..nodes).map(|index| NodeId::new(index as u16));
        let learners = all_nodes.filter(|node| layout.is_dedicated_learner(*node));
        [names(layout.acceptors()), names(layout.proposers()), names(learners)]
    }

    #[test]
    fn combined_nodes_have_all_roles() {
        let layout = layout_with(Roles::Combined, 2, 1, 3);
        assert_eq!(names(layout.acceptors()), "ABC");
        assert_eq!(names(layout.proposers()), "ABC");
        assert_eq!(names(layout.learners()), "ABC");
    }

    #[test]
    fn separate_layout_assigns_acceptors_then_proposers_then_learners() {
        assert_eq!(separate_roles(7, 3, 1), ["ABC", "DEF", "G"]);
        assert_eq!(separate_roles(5, 2, 0), ["ABC", "DE", ""]);
        assert_eq!(separate_roles(3, 3, 3), ["A", "BC", ""]);
        assert_eq!(separate_roles(2, 1, 1), ["A", "B", ""]);
        assert_eq!(separate_roles(1, 1, 1), ["A", "A", ""]);
    }

    #[test]
    fn any_two_quorums_share_an_acceptor() {
        for nodes in 1..=9 {
            assert!(2 * layout_with(Roles::Combined, 1, 1, nodes).quorum() > nodes, "{nodes}");
        }
    }
}

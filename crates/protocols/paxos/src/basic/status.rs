//! What is chosen, which nodes know it, and whether a set of nodes can decide.

use quorate_core::status::{Ability, Counted, DecisionStatus, QuorumCount, Shortfall};
use quorate_core::{Cluster, NodeId, NodeSet};

use super::message::short_label;
use super::proposer::Phase;
use super::{BasicPaxos, Monitor, ProposalId, RoleLayout};

pub(super) fn status(
    monitor: &Monitor,
    cluster: &Cluster<'_, BasicPaxos>,
    nodes: NodeSet,
) -> DecisionStatus {
    let states = || nodes.iter().filter_map(|node| cluster.volatile(node));
    let layout = RoleLayout::new(cluster.parameters, cluster.len());
    let acceptors = layout.acceptors().collect();
    let quorum = QuorumCount::new(Counted::Acceptors, acceptors, nodes, layout.quorum());
    let propose = if nodes.iter().any(|node| layout.is_proposer(node)) {
        Ability::Able
    } else {
        Ability::Unable(Shortfall::Proposer(layout.proposers().collect()))
    };
    let lowest = ProposalId { round: 0, node: NodeId::new(0) };
    DecisionStatus {
        chosen: monitor.decided_values.first().map(|it| short_label(&it.value.operation)),
        learners: states().filter(|it| it.learner.learned().is_some()).map(|it| it.me).collect(),
        decide: quorum.ability().and(propose),
        has_votes: monitor.votes.proposals_from(lowest).next().is_some(),
        is_proposing: states().any(|it| *it.proposer.phase() != Phase::Idle),
        has_open_round: false,
    }
}

//! What is chosen, which nodes know it, and whether a set of nodes can decide.

use quorate_core::status::{Ability, Counted, DecisionStatus, QuorumCount, Shortfall};
use quorate_core::{Cluster, NodeId, NodeSet, phrase};

use super::settings::Settings;
use super::{FastPaxos, Monitor, Quorums, Round, Tally};
use crate::basic::message::short_label;

pub(super) fn status(
    monitor: &Monitor,
    cluster: &Cluster<'_, FastPaxos>,
    nodes: NodeSet,
) -> DecisionStatus {
    let states = || nodes.iter().filter_map(|node| cluster.volatile(node));
    let quorums = Quorums::new(cluster.parameters, cluster.len());
    let acceptors: NodeSet = cluster.nodes().collect();
    let quorum = QuorumCount::new(Counted::Acceptors, acceptors, nodes, quorums.classic.into());
    let is_coordinator =
        |node: &NodeId| node.index() < Settings::of(cluster.parameters_of(*node)).coordinators;

    // The acceptors that may still vote for a client's value, and the round in which they would.
    let unvoted = |state: &FastPaxos| {
        let (round, disk) = (state.acceptor.open_round?.round, cluster.durable(state.me)?);
        let has_voted = disk.last_vote.is_some_and(|vote| vote.round >= round);
        (!has_voted && disk.promised <= Some(round)).then_some(round)
    };
    let has_open_round = states().filter_map(unvoted).any(|round| {
        let tallies = monitor.votes.for_round(round).into_iter().flat_map(Tally::iter);
        let votes = tallies.map(|(_, voters)| voters.len()).max().unwrap_or(0);
        votes + states().filter(|it| unvoted(it) == Some(round)).count() >= quorums.fast.into()
    });
    let coordinate = if nodes.iter().any(|node| is_coordinator(&node)) {
        Ability::Able
    } else if has_open_round {
        Ability::Uncertain(phrase!("a fast round is open, but no coordinator can start another"))
    } else {
        Ability::Unable(Shortfall::Coordinator(cluster.nodes().filter(is_coordinator).collect()))
    };
    let lowest = Round { number: 0, is_fast: false };
    DecisionStatus {
        chosen: monitor.decided_values.first().map(|value| short_label(&value.operation)),
        learners: states().filter(|it| it.learner.learned().is_some()).map(|it| it.me).collect(),
        decide: quorum.ability().and(coordinate),
        has_votes: monitor.votes.proposals_from(lowest).next().is_some(),
        is_proposing: states().any(|it| {
            let has_value = it.acceptor.first_proposal().is_some();
            is_coordinator(&it.me) && has_value && it.learner.learned().is_none()
        }),
        has_open_round,
    }
}

//! What is chosen, which nodes know it, and whether a set of nodes can decide.

use quorate_core::status::{Ability, Counted, DecisionStatus, QuorumCount, Shortfall};
use quorate_core::{Cluster, NodeId, NodeSet, phrase};

use super::settings::Settings;
use super::{FastPaxos, Monitor, Quorums, Round, Tally};
use crate::basic::message::short_label;

/// `nodes` can decide if they are a classic quorum and include a coordinator. Without a
/// coordinator, only a fast round that is already open may still choose a value.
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

    let has_open_round = has_open_round(monitor, cluster, nodes, quorums.fast.into());
    let coordinate = if nodes.iter().any(|node| is_coordinator(&node)) {
        Ability::Able
    } else if has_open_round {
        Ability::Uncertain(phrase!("a fast round is open, but no coordinator can start another"))
    } else {
        Ability::Unable(Shortfall::Coordinator(cluster.nodes().filter(is_coordinator).collect()))
    };

    let lowest = Round { number: 0, is_fast: false };
    let learners = states().filter(|state| state.learner.learned().is_some());
    DecisionStatus {
        chosen: monitor.decided_values.first().map(|value| short_label(&value.operation)),
        learners: learners.map(|state| state.me).collect(),
        decide: quorum.ability().and(coordinate),
        has_votes: monitor.votes.proposals_from(lowest).next().is_some(),
        is_proposing: states().any(|state| {
            let has_value = state.acceptor.first_proposal().is_some();
            is_coordinator(&state.me) && has_value && state.learner.learned().is_none()
        }),
        has_open_round,
    }
}

/// True if a fast round can still choose a value: the votes for its leading value, plus the
/// acceptors among `nodes` that may still vote in it, make a fast quorum.
fn has_open_round(
    monitor: &Monitor,
    cluster: &Cluster<'_, FastPaxos>,
    nodes: NodeSet,
    fast_quorum: usize,
) -> bool {
    let unvoted_rounds = || nodes.iter().filter_map(|node| unvoted_round(cluster, node));
    unvoted_rounds().any(|round| {
        let tallies = monitor.votes.for_round(round).into_iter().flat_map(Tally::iter);
        let leading_votes = tallies.map(|(_, voters)| voters.len()).max().unwrap_or(0);
        let remaining_votes = unvoted_rounds().filter(|other| *other == round).count();
        leading_votes + remaining_votes >= fast_quorum
    })
}

/// The fast round in which a running acceptor may still vote for a client's value.
fn unvoted_round(cluster: &Cluster<'_, FastPaxos>, node: NodeId) -> Option<Round> {
    let state = cluster.volatile(node)?;
    let round = state.acceptor.open_round?.round;
    let disk = cluster.durable(state.me)?;

    let has_voted = disk.last_vote.is_some_and(|vote| vote.round >= round);
    let is_preempted = disk.promised > Some(round);
    if has_voted || is_preempted { None } else { Some(round) }
}

//! The two correctness assertions in Garcia-Molina's paper, and the invariant that Assertion 1
//! depends on.
//!
//! Assertion 1 (nodes agree on the coordinator) assumes that there are no false timeouts. A timeout
//! is false if the unresponsive node was running from the time of the request until the timeout. (A
//! node that crashed or restarted in between may never have received the request.) Checking of the
//! assertion stops permanently at the first false timeout, because a delayed message could cause
//! disagreement at any later time.
//!
//! The textbook variant does not satisfy Assertion 1, because the old coordinator remains active
//! until it receives the new coordinator's announcement.

use quorate_core::time::SECOND;
use quorate_core::{
    Cluster, NodeId, NodeSet, Observation, Parameters, Phrase, PropertyReport, Ratio, SortedMap,
    StableHash, Status as Running, Tick, Unhashed, phrase, text,
};

use crate::bugs;
use crate::message::Message;
use crate::node::{Bully, Status, Timer, higher_nodes};
use crate::settings::{Settings, Variant};

type BullyCluster<'a> = Cluster<'a, Bully>;

quorate_core::properties! {
    ONE_COORDINATOR = always "OneCoordinator" from "Garcia-Molina 1982, Assertion 1":
        "In the original 1982 algorithm, no two nodes follow different coordinators, as long as \
         every running node has replied in time.";
    PROBES_HIGHER = always "AsksHigher" from "Garcia-Molina 1982, election":
        "A node becomes the coordinator only after its Election messages to all higher-ID nodes \
         have timed out.";
    HIGHEST_LEADS = eventually "HighestLeads" from "Garcia-Molina 1982, Assertion 2"
        pending Explicit within election_time_limit:
        "If all running nodes are connected and messages arrive in time, the running node with the \
         highest ID eventually becomes the coordinator and all others follow it.";
    TWO_COORDINATORS = sometimes "TwoCoordinators" from "Garcia-Molina 1982, assumptions":
        "Two nodes consider themselves the coordinator at the same time (split brain).";
}

/// True if the timeouts are long enough for the given message delay, even if one clock runs 20%
/// fast and another runs 20% slow.
pub(crate) fn is_timely(parameters: &Parameters, delay: Tick) -> bool {
    let duration_of = |timer| Settings::of(parameters).duration(timer);
    let [answer, check] = [Timer::Answer, Timer::Check].map(duration_of);
    let is_sufficient = |timeout: Tick, peer_wait: Tick, messages: Tick| {
        // A timeout lasts 5/6 of its nominal duration on a fast clock, and 5/4 on a slow clock.
        10 * timeout >= 15 * peer_wait + 12 * messages.saturating_mul(delay)
    };
    is_sufficient(answer, 0, 2)
        && is_sufficient(duration_of(Timer::Coordinator), answer, 2)
        && is_sufficient(duration_of(Timer::FailureDetection), check, 1)
}

/// The liveness bound for an election. It allows for failure detection, a few failed elections, and
/// old messages that are still in flight.
fn election_time_limit(parameters: &Parameters, nodes: usize) -> Tick {
    let settings = Settings::of(parameters);
    let duration_of = |timer| settings.duration(timer);
    let halt_count =
        if settings.variant == Variant::Paper { nodes.saturating_sub(1) as Tick } else { 0 };
    let election = (1 + halt_count) * duration_of(Timer::Answer) + duration_of(Timer::Coordinator);
    duration_of(Timer::FailureDetection) + duration_of(Timer::Check) + 4 * election + SECOND
}

/// The monitor: the state that the property checks accumulate during a run.
#[derive(Clone, Default, StableHash)]
pub struct Monitor {
    /// The peers that each node presumed down at the end of its latest step.
    presumed_down: SortedMap<NodeId, NodeSet>,
    /// For each node, the peers that have stayed up since the node last sent them a request.
    running_since_request: SortedMap<NodeId, NodeSet>,
    /// True once any node has timed out on a peer in `running_since_request`.
    had_false_timeout: bool,
    /// The number of messages in the latest election.
    messages: Unhashed<u64>,
    /// True if the latest election has ended with all nodes in agreement.
    is_election_complete: Unhashed<bool>,
}

/// Returns the ID and state of every node that has not crashed, including paused nodes.
fn live_nodes<'a>(cluster: &BullyCluster<'a>) -> impl Iterator<Item = (NodeId, &'a Bully)> {
    cluster.nodes().filter_map(|node| Some((node, cluster.volatile(node)?)))
}

/// True if all running nodes follow the running node with the highest ID.
pub(crate) fn has_converged(cluster: &BullyCluster<'_>) -> bool {
    let is_running = |node: &NodeId| cluster.status(*node) == Running::Up;
    let follows = |highest, node| {
        cluster.volatile(node).is_some_and(|state| state.status == Status::Normal(highest))
    };
    let highest = cluster.nodes().filter(is_running).last();
    highest.is_some_and(|highest| {
        cluster.nodes().filter(is_running).all(|node| follows(highest, node))
    })
}

/// True if `coordinator` is alive and all live nodes follow it in the Normal state.
fn all_follow(coordinator: NodeId, cluster: &BullyCluster<'_>) -> bool {
    let follows = |(_, state): (NodeId, &Bully)| state.status == Status::Normal(coordinator);
    cluster.volatile(coordinator).is_some() && live_nodes(cluster).all(follows)
}

impl quorate_core::PropertyMonitor<Bully> for Monitor {
    fn observe(
        &mut self,
        observation: &Observation<'_, Bully>,
        cluster: &BullyCluster<'_>,
        report: &mut PropertyReport,
    ) {
        match *observation {
            Observation::Stepped { node } => self.check_step(node, cluster, report),
            Observation::Sent { from, to, message } => {
                if matches!(message, Message::Election | Message::Halt) {
                    self.record_request(from, to, cluster);
                }
                if message.is_election_traffic() {
                    let previous = if *self.is_election_complete { 0 } else { *self.messages };
                    (*self.messages, *self.is_election_complete) = (previous + 1, false);
                }
            }
            Observation::Started { node } | Observation::Crashed { node } => {
                self.presumed_down.remove(&node);
                self.running_since_request.remove(&node);
                for (_, peers) in self.running_since_request.iter_mut() {
                    *peers = peers.without(node);
                }
            }
            Observation::Durable { .. }
            | Observation::Delivered { .. }
            | Observation::Requested { .. }
            | Observation::Replied { .. } => {}
        }
    }

    fn is_satisfied(&self, property: usize, cluster: &BullyCluster<'_>) -> bool {
        property == HIGHEST_LEADS && has_converged(cluster)
    }

    fn measure(&self, cluster: &BullyCluster<'_>) -> Vec<Ratio> {
        vec![Ratio::new(*self.messages, 1), Ratio::new(coordinator_count(cluster) as u64, 1)]
    }

    fn unmet_precondition(
        &self,
        property: usize,
        cluster: &BullyCluster<'_>,
    ) -> Option<&'static Phrase<0>> {
        let is_textbook = Settings::of(cluster.parameters).variant == Variant::Textbook;
        match property {
            ONE_COORDINATOR if is_textbook => {
                Some(phrase!("the textbook variant allows two coordinators at once"))
            }
            ONE_COORDINATOR if self.had_false_timeout => {
                Some(phrase!("a running node did not reply in time"))
            }
            _ => None,
        }
    }
}

impl Monitor {
    fn record_request(&mut self, from: NodeId, to: NodeId, cluster: &BullyCluster<'_>) {
        if Settings::of(cluster.parameters).variant == Variant::Paper
            && cluster.volatile(to).is_some()
        {
            let peers = self.running_since_request.get_or_insert_with(from, NodeSet::default);
            *peers = peers.with(to);
        }
    }

    /// Checks the properties after `node` has taken a step.
    fn check_step(
        &mut self,
        node: NodeId,
        cluster: &BullyCluster<'_>,
        report: &mut PropertyReport,
    ) {
        let Some(state) = cluster.volatile(node) else { return };
        let previous = self.presumed_down.insert(node, state.presumed_down).unwrap_or_default();
        let newly_presumed_down = state.presumed_down.difference(previous);
        let running = self.running_since_request.get(&node).copied().unwrap_or_default();
        // With the `SHORT_TIMEOUT` bug, a false timeout is the fault of the node and not of the
        // network, so keep checking Assertion 1.
        self.had_false_timeout |= !cluster.bugs_of(node).contains(bugs::SHORT_TIMEOUT)
            && newly_presumed_down.iter().any(|peer| running.contains(peer));
        if state.coordinator().is_some_and(|coordinator| all_follow(coordinator, cluster)) {
            *self.is_election_complete = true;
        }
        let is_textbook = Settings::of(cluster.parameters).variant == Variant::Textbook;
        if !is_textbook
            && !self.had_false_timeout
            && let Some((one, other)) = conflicting_coordinators(cluster)
        {
            report.violated(
                ONE_COORDINATOR,
                text!(
                    "some nodes follow {one} and others follow {other}, although no node was \
                     wrongly marked as down"
                ),
            );
        }
        let unprobed = higher_nodes(node, cluster.len()).difference(state.presumed_down).first();
        if let Some(unprobed) = unprobed.filter(|_| state.is_coordinator()) {
            report.violated(
                PROBES_HIGHER,
                text!(
                    "{node} became the coordinator without waiting for a probe of {higher} to time \
                     out",
                    higher = unprobed
                ),
            );
        }
        report.reached_or_pending(HIGHEST_LEADS, has_converged(cluster));
        if coordinator_count(cluster) > 1 {
            report.reached(TWO_COORDINATORS);
        }
    }
}

/// The number of nodes that consider themselves the coordinator.
fn coordinator_count(cluster: &BullyCluster<'_>) -> usize {
    live_nodes(cluster).filter(|(_, state)| state.is_coordinator()).count()
}

/// Returns a pair of distinct coordinators if the live nodes disagree on the coordinator.
fn conflicting_coordinators(cluster: &BullyCluster<'_>) -> Option<(NodeId, NodeId)> {
    let mut coordinators = live_nodes(cluster).filter_map(|(_, state)| state.coordinator());
    let one = coordinators.next()?;
    Some((one, coordinators.find(|other| *other != one)?))
}

//! Builds the state graph for liveness checking.

use quorate_core::{AnyCluster, NodeId, PendingTrigger, Process, PropertyKind};
use quorate_simulator::{DiskMode, PropertyStatus};

use super::Exploration;
use crate::checker::property_bit;
use crate::config::SearchConfig;
use crate::counterexample::Counterexample;
use crate::expander::{CachedState, Successor};
use crate::limits::Status;
use crate::liveness::{Edge, StateLabel};
use crate::moves::Transition;
use crate::state::State;
use crate::transition_cache::CachedNodeState;

impl Exploration {
    /// Adds the most recently expanded state and its fault-free transitions to the graph.
    pub(super) fn add_to_graph(&mut self, from: u32, successors: &[Successor]) {
        let Some(mut graph) = self.graph.take() else { return };
        let CachedState { state, transitions, .. } = self.expander.last_expanded(from);
        if graph.labels.len() <= from as usize {
            graph.labels.resize(from as usize + 1, StateLabel::default());
        }
        let processes: Vec<Process> =
            self.node_states(state).map(|it| it.state.process.clone()).collect();
        let SearchConfig { ref parameters, bugs, .. } = self.expander.system.config;
        let cluster = AnyCluster { processes: &processes, parameters, bugs, now: 0 };
        let outstanding = self.outstanding_goals(state, cluster);
        graph.outstanding |= outstanding;
        graph.labels[from as usize] = StateLabel {
            pending: self.attainable_goals(outstanding, state, cluster),
            is_budget_limited: self
                .limits
                .timers
                .is_some_and(|max| state.budget_usage.timers >= max)
                && self.node_states(state).any(|node_state| !node_state.enabled_timers.is_empty()),
        };
        for ((step, transition), successor) in (0..).zip(transitions).zip(successors) {
            if transition.step.is_subject_to_fairness()
                && let Some(to) = self.state_ids.get(successor.fingerprint)
            {
                let key = self.fairness_key(state, transition.step);
                self.fairness_classes.insert(key, self.fairness_classes.len());
                let class = self.fairness_classes.get(key).unwrap_or_default();
                let reached = successor.findings.reached;
                graph.edges.push(Edge { from, to, step, class, reached });
            }
        }
        self.graph = Some(graph);
    }

    fn node_states(&self, state: &State) -> impl Iterator<Item = &CachedNodeState> {
        state.node_states.iter().filter_map(|node_state| {
            self.expander.system.cache.node_states.get(*node_state as usize)
        })
    }

    /// Returns a bitmask of the liveness properties whose goal is outstanding.
    ///
    /// A `ClientRequest` goal is outstanding while a client awaits a response, or always if there
    /// are no clients. An `Explicit` goal is outstanding from the time that the monitor reports it
    /// as pending until it is reached. As in the simulator, a goal that the state already satisfies
    /// is not outstanding, even if no event has reported it as reached.
    fn outstanding_goals(&self, state: &State, cluster: AnyCluster<'_>) -> u64 {
        let Some(history) = &state.monitor_state else { return 0 };
        let clients = &state.client_states;
        let is_waiting = clients.is_empty() || clients.iter().any(|it| it.pending_sequence > 0);
        let is_triggered = |index: &usize| match self.verdicts[*index].property.expectation {
            PropertyKind::Eventually { pending: PendingTrigger::ClientRequest, .. } => is_waiting,
            PropertyKind::Eventually { pending: PendingTrigger::Explicit, .. } => {
                history.pending & property_bit(*index) != 0
            }
            PropertyKind::Always | PropertyKind::Sometimes => false,
        };
        (0..self.verdicts.len())
            .filter(is_triggered)
            .filter(|index| !history.monitor.is_satisfied(*index, cluster))
            .fold(0, |mask, index| mask | property_bit(index))
    }

    /// Returns the subset of `goals` that no fault keeps out of reach. As in the simulator, enough
    /// nodes must be up and connected with working disks, the monitor must report no obstruction,
    /// and a waiting client must be able to reach those nodes.
    fn attainable_goals(&self, goals: u64, state: &State, cluster: AnyCluster<'_>) -> u64 {
        let Some(history) = state.monitor_state.as_ref().filter(|_| goals != 0) else { return 0 };
        let is_disk_working = |disk| matches!(disk, DiskMode::Healthy | DiskMode::Torn);
        let live_nodes = self
            .node_states(state)
            .filter(|node_state| node_state.is_up && is_disk_working(node_state.state.disk));
        let live_nodes: Vec<NodeId> = live_nodes.map(|node_state| node_state.state.node).collect();
        let config = &self.expander.system.config;
        let groups = live_nodes.iter().map(|center| config.clique_containing(*center, &live_nodes));
        let groups: Vec<_> =
            groups.filter(|it| config.protocol.can_progress(cluster, it)).collect();
        // Any node that is connected to the group may be its leader.
        let reaches = |client: NodeId, group: &[NodeId]| {
            let mut cut_off = live_nodes.iter().filter(|it| !config.are_connected(client, **it));
            cut_off
                .all(|node| group.iter().all(|it| it != node && !config.are_connected(*node, *it)))
        };
        let mut waiting = (0..).zip(&state.client_states).filter(|(_, it)| it.pending_sequence > 0);
        let has_connected_client = state.client_states.is_empty()
            || waiting
                .any(|(client, _)| groups.iter().any(|it| reaches(NodeId::client(client), it)));
        let are_connected = |one: NodeId, other: NodeId| {
            live_nodes.contains(&one)
                && live_nodes.contains(&other)
                && config.are_connected(one, other)
        };
        let is_attainable = |index: &usize| {
            let needs_client = matches!(
                self.verdicts[*index].property.expectation,
                PropertyKind::Eventually { pending: PendingTrigger::ClientRequest, .. }
            );
            !groups.is_empty()
                && (has_connected_client || !needs_client)
                && !history.monitor.is_obstructed(*index, cluster, &are_connected)
        };
        (0..self.verdicts.len())
            .filter(|index| goals & property_bit(*index) != 0)
            .filter(is_attainable)
            .fold(0, |mask, index| mask | property_bit(index))
    }

    /// Returns the key of a transition's fairness class. An action has the same key in every state.
    fn fairness_key(&self, state: &State, step: Transition) -> u64 {
        match step {
            Transition::Deliver(index) => {
                self.expander.system.cache.messages[state.messages[index as usize] as usize].digest
            }
            Transition::Fire(node, timer) => {
                let node_state = state.node_states.get(usize::from(node));
                let node_state = node_state.and_then(|node_state| {
                    self.expander.system.cache.node_states.get(*node_state as usize)
                });
                let timer = node_state
                    .and_then(|node_state| node_state.state.timers.get(usize::from(timer)));
                let code = timer
                    .map_or(0, |it| u64::from(it.code.kind) << 16 | u64::from(it.code.subject));
                1 << 60 | u64::from(node) << 32 | code
            }
            Transition::CompleteWrite(node) => 2 << 60 | u64::from(node),
            Transition::Retry(node, client) => 3 << 60 | u64::from(node) << 16 | u64::from(client),
            Transition::Lose(_)
            | Transition::Duplicate(_)
            | Transition::Crash(_)
            | Transition::Start(_)
            | Transition::Request(..)
            | Transition::RepeatedRequest(..)
            | Transition::AdminCommand(..) => 4 << 60,
        }
    }

    /// Searches the complete state graph for non-progress cycles.
    pub(super) fn check_liveness(&mut self) {
        let Some(mut graph) = self.graph.take() else { return };
        for index in 0..self.verdicts.len() {
            let Some(verdict) = self.verdicts.get_mut(index) else { continue };
            let PropertyKind::Eventually { .. } = verdict.property.expectation else { continue };
            if verdict.status != PropertyStatus::Unreached {
                continue;
            }
            let Some(non_progress_cycle) = graph.find_non_progress_cycle(index) else {
                let reason = graph.undecided_reason(index);
                verdict.status = reason.map_or(PropertyStatus::Holds, PropertyStatus::NotChecked);
                continue;
            };
            verdict.status = PropertyStatus::Violated;
            self.status = Status::Violated;
            if self.first_violation.is_none() {
                let mut path = self.predecessors.path_to(non_progress_cycle.start);
                let cycle_start = path.steps.len() as u32;
                path.steps.extend(non_progress_cycle.steps);
                let trace = self.reconstruct_trace(&path);
                let property = self.property_id(index);
                let origin = self.origin.as_ref();
                self.first_violation =
                    Some(Counterexample::non_progress_cycle(property, trace, cycle_start, origin));
            }
        }
        self.graph = Some(graph);
    }
}

//! Builds the state graph for liveness checking.

use quorate_core::{
    AnyCluster, AnyMonitor, AnyProtocol, FaultState, LivenessGoal, NodeId, PendingTrigger, Process,
    Text, text,
};
use quorate_simulator::{DiskMode, PropertyStatus};

use super::{Exploration, frozen_clocks};
use crate::checker::property_bit;
use crate::config::SearchConfig;
use crate::counterexample::Counterexample;
use crate::expander::{CachedState, Successor};
use crate::limits::Status;
use crate::liveness::{Edge, Graph, StateLabel};
use crate::moves::Transition;
use crate::state::State;
use crate::transition_cache::CachedNodeState;

/// The faults in one state of the search.
struct StateFaults<'a> {
    config: &'a SearchConfig,
    monitor: Option<&'a dyn AnyMonitor>,
    processes: Vec<Process>,
    disks: Vec<DiskMode>,
}

impl FaultState for StateFaults<'_> {
    fn protocol(&self) -> &dyn AnyProtocol {
        self.config.protocol
    }

    fn cluster(&self) -> AnyCluster<'_> {
        let SearchConfig { ref parameters, bugs, .. } = *self.config;
        AnyCluster { processes: &self.processes, parameters, bugs, now: 0 }
    }

    fn monitor(&self) -> Option<&dyn AnyMonitor> {
        self.monitor
    }

    fn has_cuts(&self) -> bool {
        !self.config.cut_links.is_empty()
    }

    fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.config.is_cut(from, to)
    }

    fn is_disk_healthy(&self, node: NodeId) -> bool {
        self.disks[node.index()].is_healthy()
    }

    fn is_disk_stalled(&self, node: NodeId) -> bool {
        self.disks[node.index()] == DiskMode::Stalled
    }
}

fn waiting_clients(state: &State) -> impl Iterator<Item = NodeId> {
    let clients = (0..).map(NodeId::client).zip(&state.client_states);
    clients.filter(|(_, client)| client.pending_sequence > 0).map(|(id, _)| id)
}

impl Exploration {
    /// Adds the most recently expanded state and its fault-free transitions to the graph.
    pub(super) fn add_to_graph(&mut self, from: u32, successors: &[Successor]) {
        let Some(mut graph) = self.graph.take() else { return };
        let CachedState { state, transitions, .. } = self.expander.last_expanded(from);
        if graph.labels.len() <= from as usize {
            graph.labels.resize(from as usize + 1, StateLabel::default());
        }
        let faults = StateFaults {
            config: &self.expander.system.config,
            monitor: state.monitor_state.as_ref().map(|it| &*it.monitor),
            processes: self.node_states(state).map(|it| it.state.process.clone()).collect(),
            disks: self.node_states(state).map(|it| it.state.disk).collect(),
        };
        let outstanding = self.outstanding_goals(state, faults.cluster());
        graph.outstanding |= outstanding;
        graph.labels[from as usize] = StateLabel {
            pending: self.attainable_goals(outstanding, state, &faults),
            is_budget_limited: self
                .limits
                .timers
                .is_some_and(|max| state.budget_usage.timers >= max)
                && self.node_states(state).any(|node_state| !node_state.enabled_timers.is_empty()),
        };
        for ((step, transition), successor) in (0..).zip(transitions).zip(successors) {
            let outcomes = &self.expander.system.cache.outcomes;
            let outcome = transition.outcome.and_then(|it| outcomes.get(it as usize));
            graph.serves_request |= outcome.is_some_and(|it| !it.completed_requests.is_empty());
            if transition.step.is_subject_to_fairness()
                && let Some(to) = self.state_ids.get(successor.fingerprint)
            {
                let key = self.fairness_key(state, transition.step);
                self.fairness_classes.insert(key, self.fairness_classes.len());
                let class = self.fairness_classes.get(key).unwrap_or_default();
                let reached = self
                    .goals_where(|it| successor.findings.reached & property_bit(it.property) != 0);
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

    /// Returns a bitmask of the goals that satisfy `predicate`.
    fn goals_where(&self, predicate: impl Fn(LivenessGoal) -> bool) -> u64 {
        let goals = self.goals.iter().enumerate().filter(|(_, goal)| predicate(**goal));
        goals.fold(0, |mask, (index, _)| mask | property_bit(index))
    }

    /// Returns a bitmask of the outstanding goals. A goal that the state already satisfies is not
    /// outstanding, even if no event has reported it as reached.
    fn outstanding_goals(&self, state: &State, cluster: AnyCluster<'_>) -> u64 {
        let Some(monitor_state) = &state.monitor_state else { return 0 };
        self.goals_where(|LivenessGoal { property, trigger, node }| {
            let is_triggered = match trigger {
                PendingTrigger::ClientRequest => waiting_clients(state).next().is_some(),
                PendingTrigger::Explicit => monitor_state.pending & property_bit(property) != 0,
                PendingTrigger::PerNode => node
                    .is_some_and(|it| monitor_state.monitor.waiting_nodes(property).contains(it)),
            };
            is_triggered && !monitor_state.monitor.is_satisfied(property, cluster)
        })
    }

    /// Returns the subset of `goals` that no fault keeps out of reach.
    fn attainable_goals(&self, goals: u64, state: &State, faults: &dyn FaultState) -> u64 {
        let monitor_state = state.monitor_state.as_ref();
        let Some(monitor_state) = monitor_state.filter(|_| goals != 0 && faults.allows_progress())
        else {
            return 0;
        };
        let has_connected_client = waiting_clients(state).any(|it| faults.reaches_cluster(it));
        goals
            & self.goals_where(|goal| {
                (has_connected_client || goal.trigger != PendingTrigger::ClientRequest)
                    && monitor_state.monitor.obstruction(goal, faults).is_none()
            })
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

    /// Returns the reason why a goal is not proven, although it has no non-progress cycle.
    fn undecided_reason(&self, graph: &Graph, goal: usize) -> Option<Text> {
        let is_unserved = self.goals[goal].trigger == PendingTrigger::ClientRequest
            && self.expander.system.config.clients > 0
            && !graph.serves_request;
        graph
            .undecided_reason(goal)
            .or_else(|| is_unserved.then(|| text!("no path serves a client request")))
    }

    /// Searches the complete state graph for non-progress cycles.
    pub(super) fn check_liveness(&mut self) {
        let Some(mut graph) = self.graph.take() else { return };
        for index in 0..self.verdicts.len() {
            let goals: Vec<usize> =
                (0..self.goals.len()).filter(|goal| self.goals[*goal].property == index).collect();
            if goals.is_empty() || self.verdicts[index].status != PropertyStatus::Unreached {
                continue;
            }
            let cycles = goals.iter().filter_map(|goal| graph.find_non_progress_cycle(*goal));
            let Some(non_progress_cycle) = cycles.min_by_key(|cycle| cycle.start) else {
                let reason = goals.iter().find_map(|goal| self.undecided_reason(&graph, *goal));
                self.verdicts[index].status =
                    reason.map_or(PropertyStatus::Holds, PropertyStatus::NotChecked);
                continue;
            };
            let mut path = self.predecessors.path_to(non_progress_cycle.start);
            let cycle_start = path.steps.len() as u32;
            path.steps.extend(non_progress_cycle.steps);
            let trace = self.reconstruct_trace(&path);
            let (property, origin) = (self.property_id(index), self.origin.as_ref());
            let found = Counterexample::non_progress_cycle(property, trace, cycle_start, origin);
            // The cycle may only be waiting for a clock, unless the simulator stalls too.
            if self.needs_clock(index)
                && found.replay.as_ref().is_none_or(|it| it.caveat().is_some())
            {
                self.verdicts[index].skip(frozen_clocks());
                continue;
            }
            self.verdicts[index].status = PropertyStatus::Violated;
            self.status = Status::Violated;
            self.first_violation.get_or_insert(found);
        }
        self.graph = Some(graph);
    }
}

//! Property checking during a search.

use quorate_core::{
    AnyCluster, AnyMonitor, AnyObservation, Finding, NodeId, PendingTrigger, Process, Property,
    PropertyKind, PropertyReport, Text, make_mut,
};
use quorate_simulator::PropertyStatus;

use crate::config::SearchConfig;
use crate::limits::Limits;
use crate::node_state::NodeEvent;
use crate::state::MonitorState;
use crate::transition_cache::{NO_NODE_STATE, TransitionCache, TransitionOutcome};

/// The verdict on a property.
#[derive(Clone, Copy, Debug)]
pub struct Verdict {
    /// The property.
    pub property: Property,
    /// The current status. For a safety property, `Holds` means that it is true in all visited
    /// states. For a reachability property, it means that the goal was reached. For a liveness
    /// property, it means that every fair path makes progress.
    pub status: PropertyStatus,
}

impl Verdict {
    /// Returns the verdict before any state has been visited.
    pub(crate) const fn new(property: &Property) -> Self {
        let status = match property.expectation {
            PropertyKind::Always => PropertyStatus::Holds,
            PropertyKind::Sometimes | PropertyKind::Eventually { .. } => PropertyStatus::Unreached,
        };
        Self { property: *property, status }
    }

    /// Marks the property as not checked, unless it is violated or already has a reason.
    pub(crate) const fn skip(&mut self, reason: Text) {
        if !matches!(self.status, PropertyStatus::Violated | PropertyStatus::NotChecked(_)) {
            self.status = PropertyStatus::NotChecked(reason);
        }
    }
}

/// The results of checking the properties after a transition.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct CheckResults {
    /// A bitmask of the violated properties.
    pub(crate) violated: u64,
    /// A bitmask of the properties whose goal was reached.
    pub(crate) reached: u64,
    /// A bitmask of the properties whose check the monitor skipped.
    pub(crate) skipped: u64,
    /// True if the protocol's success case (such as a committed transfer) occurred. Only the first
    /// occurrence is reported.
    pub(crate) is_success: bool,
}

impl CheckResults {
    pub(crate) const fn merge(&mut self, other: Self) {
        self.violated |= other.violated;
        self.reached |= other.reached;
        self.skipped |= other.skipped;
        self.is_success |= other.is_success;
    }
}

/// The number of properties that fit in a bitmask.
pub(crate) const PROPERTIES_MAX: usize = u64::BITS as usize;

/// Returns the bitmask for a property index.
pub(crate) fn property_bit(index: usize) -> u64 {
    1_u64.checked_shl(index as u32).unwrap_or(0)
}

/// Feeds transitions to the protocol's monitor.
pub(crate) struct PropertyChecker {
    /// A bitmask of the liveness properties for which each state records whether they are pending.
    pub(crate) tracked_obligations: u64,
    /// The latest violation message for each violated property.
    pub(crate) violation_messages: Vec<(usize, Text)>,
    /// The first reason for each property whose check the monitor skipped.
    pub(crate) skipped: Vec<(usize, Text)>,
    /// True if the search tracks the protocol's success case and has not reached it yet.
    awaits_success: bool,
    /// The nodes in the state being checked. Their interned IDs are in `node_states`.
    processes: Vec<Process>,
    node_states: Vec<u32>,
    report: PropertyReport,
}

impl PropertyChecker {
    pub(crate) fn new(config: &SearchConfig, limits: &Limits, processes: Vec<Process>) -> Self {
        let has_obligations = |property: &Property| {
            matches!(
                property.expectation,
                PropertyKind::Eventually { pending: PendingTrigger::Explicit, .. }
            )
        };
        let tracks_obligations =
            limits.checks_liveness() && config.protocol.properties().iter().any(has_obligations);
        Self {
            tracked_obligations: if tracks_obligations { u64::MAX } else { 0 },
            violation_messages: Vec::new(),
            skipped: Vec::new(),
            awaits_success: config.tracks_success,
            node_states: vec![NO_NODE_STATE; processes.len()],
            processes,
            report: PropertyReport::default(),
        }
    }

    /// Invalidates the IDs of the loaded nodes. Call this after clearing the cache.
    pub(crate) fn unload_state(&mut self) {
        self.node_states.fill(NO_NODE_STATE);
    }

    /// Loads the nodes of a state.
    pub(crate) fn load_state(&mut self, cache: &TransitionCache, node_states: &[u32]) {
        for ((process, loaded_id), node_state) in
            self.processes.iter_mut().zip(&mut self.node_states).zip(node_states)
        {
            if loaded_id != node_state
                && let Some(cached) = cache.node_states.get(*node_state as usize)
            {
                process.clone_from(&cached.state.process);
                *loaded_id = *node_state;
            }
        }
    }

    /// Passes the events of a transition to the monitor and returns its findings. The caller must
    /// first load the transition's source state with `load_state`.
    pub(crate) fn observe(
        &mut self,
        config: &SearchConfig,
        outcome: &TransitionOutcome,
        monitor_state: &mut MonitorState,
    ) -> CheckResults {
        let monitor = make_mut(&mut monitor_state.monitor, AnyMonitor::fork);
        let node = outcome.node;
        let mut findings = CheckResults::default();
        for event in &outcome.observed {
            if let NodeEvent::StateChanged(process) = event {
                self.processes[node.index()].clone_from(process);
                self.node_states[node.index()] = NO_NODE_STATE;
            }
            if let Some(observation) = observation(event, node) {
                monitor.observe(observation, cluster(config, &self.processes), &mut self.report);
            }
            if let NodeEvent::Halted(reason) = event {
                self.report.halted(config.protocol.properties(), node, reason);
            }
            if !self.report.is_empty() {
                self.drain_report(config, event, &mut monitor_state.pending, &mut findings);
            }
            // Converting the event again is cheaper than keeping a copy for this rare case.
            if self.awaits_success
                && let Some(observation) = observation(event, node)
                && config.protocol.is_success(observation, cluster(config, &self.processes))
            {
                self.awaits_success = false;
                findings.is_success = true;
            }
        }
        findings
    }

    fn drain_report(
        &mut self,
        config: &SearchConfig,
        event: &NodeEvent,
        pending: &mut u64,
        findings: &mut CheckResults,
    ) {
        let is_response = matches!(event, NodeEvent::Replied(..));
        let mut report = std::mem::take(&mut self.report);
        for (index, finding) in report.drain() {
            let bit = property_bit(index);
            match finding {
                Finding::Pending => *pending |= bit & self.tracked_obligations,
                Finding::Extended(_) => {} // The search has no time limits.
                Finding::Reached => {
                    let is_progress = match config.protocol.properties()[index].expectation {
                        PropertyKind::Eventually { pending, .. } => {
                            pending.is_progress(is_response)
                        }
                        PropertyKind::Always | PropertyKind::Sometimes => true,
                    };
                    findings.reached |= if is_progress { bit } else { 0 };
                    *pending &= !bit;
                }
                Finding::NotChecked(reason) => {
                    findings.skipped |= bit;
                    self.record_skip(index, reason);
                }
                Finding::Violated(_) if findings.violated & bit != 0 => {}
                Finding::Violated(text) => {
                    findings.violated |= bit;
                    self.violation_messages.retain(|(property, _)| *property != index);
                    self.violation_messages.push((index, text));
                }
            }
        }
        self.report = report;
    }

    pub(crate) fn record_skip(&mut self, property: usize, reason: Text) {
        if self.skipped.iter().all(|(index, _)| *index != property) {
            self.skipped.push((property, reason));
        }
    }
}

const fn cluster<'a>(config: &'a SearchConfig, processes: &'a [Process]) -> AnyCluster<'a> {
    AnyCluster { processes, parameters: &config.parameters, bugs: config.bugs, now: 0 }
}

#[inline]
fn observation(event: &NodeEvent, node: NodeId) -> Option<AnyObservation<'_>> {
    Some(match event {
        NodeEvent::StateChanged(_) | NodeEvent::Halted(_) => return None,
        NodeEvent::Started => AnyObservation::Started(node),
        NodeEvent::Stepped => AnyObservation::Stepped(node),
        NodeEvent::Durable => AnyObservation::Durable(node),
        NodeEvent::Crashed => AnyObservation::Crashed(node),
        NodeEvent::Sent(to, message) => AnyObservation::Sent(node, *to, message),
        NodeEvent::Delivered(delivery) => AnyObservation::Delivered(node, delivery),
        NodeEvent::Requested(command, context) => {
            AnyObservation::Requested(command, context.numbers())
        }
        NodeEvent::Replied(request, outcome, context) => {
            AnyObservation::Replied(node, *request, *outcome, context.numbers())
        }
    })
}

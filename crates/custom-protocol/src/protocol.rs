//! Implements the engine's protocol interface for a compiled script.

use std::any::Any;
use std::rc::Rc;

use quorate_core::initial::DiskProblem;
use quorate_core::meta::InputInfo;
use quorate_core::time::MILLISECOND;
use quorate_core::{
    AnyCluster, AnyMessage, AnyMonitor, AnyNode, AnyObservation, AnyProtocol, Bugs, Consistency,
    Digest, DiskNotation, Epidemic, Faults, Meta, ModelRequest, NodeId, Operation, Outcome,
    Parameters, Phrase, PooledString, Property, ProtocolSource, Service, Status, Text, Tick,
    TimerCode, phrase,
};

use crate::declarations::teaching::Bound;
use crate::declarations::{Check, Layout};
use crate::definition::Definition;
use crate::names::Handler;
use crate::node::{RhaiNode, empty_disk};
use crate::observer::Observer;
use crate::sandbox::ClusterInfo;
use crate::value::Value;

/// Liveness is checked if the disk latency is at most this value, even if the protocol declares a
/// lower maximum. Otherwise, random runs with a slow disk would never be checked, because the disk
/// stays slow until the run ends.
const TIMELY_DISK_LATENCY: Tick = 50 * MILLISECOND;

pub(crate) struct RhaiProtocol(pub(crate) &'static Definition);

impl RhaiProtocol {
    fn cluster(&self, parameters: &Parameters, nodes: usize) -> ClusterInfo {
        ClusterInfo { definition: self.0, nodes, parameters: *parameters, bugs: Bugs::default() }
    }
}

impl AnyProtocol for RhaiProtocol {
    fn meta(&self) -> &'static Meta {
        self.0.meta
    }

    fn properties(&self) -> &'static [Property] {
        self.0.properties
    }

    fn source(&self) -> Option<&'static ProtocolSource> {
        Some(self.0.source)
    }

    fn tolerated_faults(&self) -> Faults {
        self.0.declarations.faults
    }

    fn opening(&self) -> Option<&'static str> {
        self.0.declarations.opening.as_deref()
    }

    fn opens_in_diagram(&self) -> bool {
        self.0.declarations.layout == Layout::Diagram && self.0.declarations.diagrams.is_some()
    }

    fn consistency(&self, _: &Parameters) -> Option<Consistency> {
        let checks = |check| self.0.declarations.checks.contains(&check);
        if self.0.meta.service != Service::RequestResponse {
            None
        } else if checks(Check::Linearizability) {
            Some(Consistency::Linearizable)
        } else if checks(Check::Convergence) {
            Some(Consistency::Eventual)
        } else {
            Some(Consistency::Unstated)
        }
    }

    fn offers_requests(&self) -> bool {
        let is_store = self.0.meta.service == Service::RequestResponse;
        self.0.handlers.contains(&Handler::Request)
            && (is_store || self.0.meta.admin_commands.is_empty())
    }

    fn initial_values(&self) -> &'static [InputInfo] {
        self.0.initial_values
    }

    fn evaluate(
        &self,
        function: &str,
        node: Option<NodeId>,
        parameters: &Parameters,
        nodes: usize,
    ) -> Result<i32, PooledString> {
        self.cluster(parameters, nodes).evaluate(function, node)
    }

    fn input_warning(
        &self,
        request: Option<Operation>,
        parameters: &Parameters,
        nodes: usize,
    ) -> Option<Text> {
        self.cluster(parameters, nodes).warning(request)
    }

    fn has_unsafe_settings(&self, parameters: &Parameters, nodes: usize) -> bool {
        let Some(function) = &self.0.declarations.unsafe_function else { return false };
        // A function that fails must not exclude any settings from testing.
        matches!(self.evaluate(function, None, parameters, nodes), Ok(1))
    }

    fn has_logical_clocks(&self) -> bool {
        self.0.declarations.has_logical_clocks
    }

    fn answer_timer(&self) -> Option<TimerCode> {
        self.0.declarations.has_prompts.then_some(crate::prompt::TIMER)
    }

    fn delay_bound(&self) -> Option<Tick> {
        Some(self.0.declarations.delay_bound)
    }

    fn is_synchronous(&self) -> bool {
        self.0.declarations.is_synchronous
    }

    fn clock_error(&self, node: NodeId, parameters: &Parameters) -> Option<(Tick, u32)> {
        let clocks = self.0.declarations.clocks.as_ref()?;
        let [offset, drift] = [&clocks.offset, &clocks.drift].map(|bound| match bound {
            Bound::Constant(value) => *value,
            Bound::Setting(id) => {
                let index = self.0.meta.parameters.iter().position(|it| it.id == id);
                index.map_or(0, |index| parameters.get(index))
            }
        });
        // The script applies an offset that the scenario sets, so a random one would falsify it.
        let is_set = self.0.initial_values.iter().enumerate().any(|(index, input)| {
            input.id == "offset" && parameters.initial.of_node(index, input, node).is_some()
        });
        let offset = if is_set { 0 } else { offset };
        (!clocks.exact.contains(&(node.index() as i64)))
            .then(|| (Tick::from(offset) * MILLISECOND, drift))
    }

    fn has_row_layout(&self) -> bool {
        self.0.declarations.layout == Layout::Row
    }

    fn spawn(&self) -> Rc<dyn AnyNode> {
        Rc::new(RhaiNode::new(self.0))
    }

    fn monitor(&self) -> Rc<dyn AnyMonitor> {
        Rc::new(Observer::new(self.0))
    }

    fn can_progress(&self, cluster: AnyCluster<'_>, component: &[NodeId]) -> bool {
        // A liveness property that depends on all running nodes cannot be satisfied while any of
        // them is paused or unreachable.
        let is_running = |status| matches!(status, Status::Up | Status::Paused);
        let running = cluster.processes.iter().filter(|it| is_running(it.status)).count();
        component.len() >= self.0.declarations.quorum.size(cluster.processes.len())
            && (component.len() >= running || !self.0.plan.has_global_liveness())
    }

    fn required_nodes(&self) -> &'static Phrase<0> {
        if self.0.plan.has_global_liveness() {
            phrase!("a quorum that includes all running and paused nodes")
        } else {
            phrase!("a quorum of nodes")
        }
    }

    fn needs_clock(&self, property: usize, _: AnyCluster<'_>) -> bool {
        self.0.plan.calls_now || self.0.plan.reads_event_time(property)
    }

    fn assumes_real_time(&self, property: usize) -> bool {
        // A frozen clock exceeds any declared bound on the clock error. A halt is still an error.
        let bounds_clock_error = self.0.plan.calls_now && self.0.declarations.clocks.is_some();
        self.0.plan.reads_event_time(property)
            || (bounds_clock_error && self.0.properties[property].id != "NoErrors")
    }

    fn is_timely(&self, _: &Parameters, _: usize, delay: Tick, disk: Tick) -> bool {
        let declared = &self.0.declarations;
        delay <= declared.delay_bound && disk <= declared.disk_delay.1.max(TIMELY_DISK_LATENCY)
    }

    fn validate_settings(&self, _: &Parameters, _: usize) -> Option<&'static Phrase<0>> {
        None
    }

    fn success_description(&self) -> &'static Phrase<0> {
        match self.0.meta.service {
            Service::FireAndForget => phrase!("a node delivers a value or receives a message"),
            _ => phrase!("a client request succeeds"),
        }
    }

    fn is_success(&self, observation: AnyObservation<'_>, cluster: AnyCluster<'_>) -> bool {
        match (self.0.meta.service, observation) {
            (Service::FireAndForget, AnyObservation::Delivered(..))
            | (_, AnyObservation::Replied(_, _, Outcome::Done(_), _)) => true,
            (Service::FireAndForget, AnyObservation::Stepped(node)) => {
                RhaiNode::in_cluster(cluster, node).is_some_and(RhaiNode::has_just_received)
            }
            _ => false,
        }
    }

    fn model_requests(&self, _: usize) -> Vec<ModelRequest> {
        match self.0.meta.service {
            Service::RequestResponse => vec![ModelRequest::Write, ModelRequest::Read],
            Service::SingleDecision | Service::FireAndForget => vec![ModelRequest::Write],
        }
    }

    /// Writes are atomic, so a torn write leaves the previous contents.
    fn after_torn_write(&self, before: &dyn Any, _: &dyn Any, _: u32) -> Rc<dyn Any> {
        Rc::new(before.downcast_ref().cloned().unwrap_or_else(empty_disk))
    }

    fn with_tail(&self, _: &dyn Any, after: Rc<dyn Any>) -> Rc<dyn Any> {
        after
    }

    fn disk_digest(&self, disk: &dyn Any) -> u64 {
        disk.downcast_ref::<Value>().map_or(0, Digest::of)
    }

    /// Node IDs are plain integers in a script, so symmetry reduction cannot permute them.
    fn is_interchangeable(&self, _: NodeId, _: &Parameters) -> bool {
        false
    }

    fn renamed_digest(
        &self,
        node: &dyn AnyNode,
        disk: &dyn Any,
        _: &dyn Fn(NodeId) -> NodeId,
    ) -> u64 {
        Digest::of(&(node.digest(), self.disk_digest(disk)))
    }

    fn renamed_message_digest(&self, message: &AnyMessage, _: &dyn Fn(NodeId) -> NodeId) -> u64 {
        message.digest()
    }

    fn epidemic(&self) -> Option<&'static Epidemic> {
        None
    }

    fn disk_notation(&self) -> Option<&'static DiskNotation> {
        None
    }

    fn initial_disk(&self, _: &str) -> Option<Rc<dyn Any>> {
        None
    }

    fn settings_warning(&self, _: &Parameters) -> Option<&'static Phrase<0>> {
        None
    }

    fn validate_disks(&self, _: &[Rc<dyn Any>], _: &Parameters) -> Vec<DiskProblem> {
        Vec::new()
    }
}

//! Safety, liveness and reachability properties.
//!
//! A monitor ([`PropertyMonitor`]) observes every event along with the state of all nodes, so it
//! can report a violation at the event that caused it.

use std::any::Any;
use std::rc::Rc;

use crate::any_message::AnyMessage;
use crate::calculator::Calculator;
use crate::epidemic::{Propagation, Rounds};
use crate::erase::Node;
use crate::holding::HoldingVisitor;
use crate::liveness::{FaultState, LivenessGoal};
use crate::meta::{Bugs, Parameters};
use crate::process::{NodeSettings, Process, Status};
use crate::status::ProtocolStatus;
use crate::string_pool::PooledString;
use crate::text::{Phrase, Text};
use crate::time::Tick;
use crate::{
    Command, CompactSort, Delivery, NodeId, NodeSet, Outcome, Protocol, Ratio, RequestId,
    StableHash, text,
};

/// A property that is checked in every run. Declared by [`properties!`](crate::properties).
#[derive(Clone, Copy, Debug)]
pub struct Property {
    /// The standard name from the literature, such as `ElectionSafety`.
    pub id: &'static str,
    /// A one-sentence statement of the property.
    pub statement: &'static Phrase<0>,
    /// The paper and section that define the property.
    pub source: &'static str,
    /// The kind of property.
    pub expectation: PropertyKind,
}

impl Property {
    /// Returns the index of `NoErrors`, the property that a node violates by halting.
    pub(crate) const fn no_errors_index(properties: &[Self]) -> Option<usize> {
        let mut index = 0;
        while index < properties.len() {
            if matches!(properties[index].id.as_bytes(), b"NoErrors") {
                return Some(index);
            }
            index += 1;
        }
        None
    }
}

/// Declares a protocol's properties and lists them in `PROPERTIES`. Use it at most once per module.
///
/// Each entry has a constant for its index, a kind, an ID, a source, and a statement.
/// Simultaneous violations are reported in declaration order, so declare causes before
/// their effects.
///
/// A liveness property (`eventually`) also specifies when it is pending ([`PendingTrigger`]), and a
/// function that computes its time limit from the settings and the cluster size.
///
/// ```
/// use quorate_core::{Parameters, PropertyKind, Tick, properties};
///
/// properties! {
///     ONE_LEADER = always "ElectionSafety" from "Raft §5.2":
///         "A term has at most one leader.";
///     PROGRESS = eventually "Progress" from "Raft §5.6" pending ClientRequest within time_limit:
///         "Every request gets a response.";
/// }
/// const fn time_limit(_: &Parameters, nodes: usize) -> Tick { nodes as Tick * 1_000 }
///
/// assert_eq!(PROPERTIES[PROGRESS].id, "Progress");
/// assert!(matches!(PROPERTIES[ONE_LEADER].expectation, PropertyKind::Always));
/// ```
#[macro_export]
macro_rules! properties {
    ($(
        $(#[$attr:meta])*
        $name:ident = $kind:ident $id:literal from $source:literal
            $(pending $trigger:ident within $within:path)?:
            $english:literal $(as $context:ident)?;
    )*) => {
        #[allow(non_camel_case_types, clippy::upper_case_acronyms, reason =
            "variants use the constants' names")]
        enum PropertyPosition { $($name),* }
        $(
            #[doc = concat!("An index into [`PROPERTIES`]. ", $english)]
            $(#[$attr])*
            #[allow(unreachable_pub, reason = "visibility depends on the calling module")]
            pub const $name: usize = PropertyPosition::$name as usize;
        )*

        /// All properties, in order.
        #[allow(unreachable_pub, reason = "visibility depends on the calling module")]
        pub static PROPERTIES: &[$crate::Property] = &[$($crate::Property {
            id: $id,
            statement: $crate::phrase!($english $(as $context)?),
            source: $source,
            expectation: $crate::expectation!($kind $($trigger $within)?),
        }),*];
    };
}

/// Expands a property kind in [`properties!`](crate::properties) to a [`PropertyKind`].
#[doc(hidden)]
#[macro_export]
macro_rules! expectation {
    (always) => {
        $crate::PropertyKind::Always
    };
    (sometimes) => {
        $crate::PropertyKind::Sometimes
    };
    (eventually $trigger:ident $within:path) => {
        $crate::PropertyKind::Eventually {
            pending: $crate::PendingTrigger::$trigger,
            within: $within,
        }
    };
}

/// The kind of a property.
#[derive(Clone, Copy, Debug)]
pub enum PropertyKind {
    /// A safety property, which must never be violated.
    Always,
    /// A reachability property, which at least one run must satisfy. It shows that the tests cover
    /// a particular situation.
    Sometimes,
    /// A bounded liveness property. Once the property is pending, the monitor must report
    /// [`Finding::Reached`] within a time limit. The limit applies only while enough nodes are up,
    /// connected and fault-free ([`Protocol::can_progress`]).
    Eventually {
        /// Determines when the property is pending.
        pending: PendingTrigger,
        /// Computes the time limit from the settings and the cluster size.
        within: fn(&Parameters, usize) -> Tick,
    },
}

/// Determines when a liveness property is pending.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PendingTrigger {
    /// Pending while a client is connected to the cluster and waiting for a response. Each client
    /// has its own deadline, so responses to other clients do not extend it.
    ClientRequest,
    /// Pending from [`Finding::Pending`] until [`Finding::Reached`]. Use this for goals that are
    /// not tied to a client request, such as electing a leader, repairing a replica or circulating
    /// a token.
    Explicit,
    /// Pending for each node in [`PropertyMonitor::waiting_nodes`], which has its own deadline. The
    /// monitor must report [`Finding::Pending`] when a node enters that set, and
    /// [`Finding::Reached`] when a node leaves it.
    PerNode,
}

impl PendingTrigger {
    /// True if [`Finding::Reached`] for this observation is progress toward the goals that remain
    /// pending. Serving one client or node is no progress for the others.
    #[must_use]
    pub const fn is_progress(self, is_response: bool) -> bool {
        match self {
            Self::ClientRequest => !is_response,
            Self::Explicit => true,
            Self::PerNode => false,
        }
    }
}

impl PropertyKind {
    /// The ID used in listings.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Always => "always",
            Self::Sometimes => "sometimes",
            Self::Eventually { .. } => "eventually",
        }
    }
}

/// The result of checking a property against one observation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Finding {
    /// A liveness property is now pending ([`PendingTrigger::Explicit`]). This finding has no
    /// effect if the property was already pending.
    Pending,
    /// The goal of a reachability or liveness property was reached.
    Reached,
    /// The time limit of a liveness property restarts for the given reason.
    Extended(&'static Phrase<0>),
    /// The property was violated. The text describes the violation.
    Violated(Text),
    /// The monitor skipped a check, so it may have missed a violation. The text gives the reason.
    NotChecked(Text),
}

/// Collects the findings for one observation. Properties are identified by their index in
/// [`Protocol::PROPERTIES`].
#[derive(Clone, Default, Debug)]
pub struct PropertyReport(Vec<(usize, Finding)>);

impl PropertyReport {
    /// Reports a violation with its description.
    pub fn violated(&mut self, property: usize, description: Text) {
        self.0.push((property, Finding::Violated(description)));
    }

    /// Reports that a node halted, which violates `NoErrors`. The host calls this method, so that
    /// no monitor can overlook a halt.
    pub fn halted(&mut self, properties: &[Property], node: NodeId, reason: &Text) {
        if let Some(property) = Property::no_errors_index(properties) {
            let reason = PooledString::nested(*reason);
            self.violated(property, text!("{node} halted: {reason}"));
        }
    }

    /// Reports that a check was skipped, for example because the monitor reached a limit. The
    /// property can still be violated later in the run, but it can no longer hold.
    pub fn not_checked(&mut self, property: usize, reason: Text) {
        self.0.push((property, Finding::NotChecked(reason)));
    }

    /// Reports a violation if `violation` is `Some`.
    pub fn check(&mut self, property: usize, violation: Option<Text>) {
        if let Some(description) = violation {
            self.violated(property, description);
        }
    }

    /// Reports that the goal of a reachability or liveness property was reached.
    pub fn reached(&mut self, property: usize) {
        self.0.push((property, Finding::Reached));
    }

    /// Reports that a liveness property is now pending ([`PendingTrigger::Explicit`]).
    pub fn pending(&mut self, property: usize) {
        self.0.push((property, Finding::Pending));
    }

    /// Restarts the time limit of a liveness property whose goal has not been reached. The verdict
    /// shows the reason. Unrelated traffic must not cause this, or it would hide a stall.
    pub fn extended(&mut self, property: usize, reason: &'static Phrase<0>) {
        self.0.push((property, Finding::Extended(reason)));
    }

    /// Reports a liveness property as either reached or pending.
    pub fn reached_or_pending(&mut self, property: usize, is_satisfied: bool) {
        if is_satisfied { self.reached(property) } else { self.pending(property) }
    }

    /// True if there are no findings.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Removes and returns the findings, sorted by property index.
    pub fn drain(&mut self) -> impl Iterator<Item = (usize, Finding)> + '_ {
        self.0.compact_sort_by_key(|(property, _)| *property);
        self.0.drain(..)
    }
}

/// A monitor that checks a protocol's properties. It observes every event, survives crashes, and is
/// invisible to the protocol.
///
/// The monitor is cloned for every snapshot, so cloning must be cheap. The model checker uses the
/// monitor's digest to distinguish states, so `StableHash` must cover everything that later
/// findings depend on. Wrap other fields in [`Unhashed`](crate::Unhashed).
pub trait PropertyMonitor<P: Protocol>: Clone + Default + StableHash + 'static {
    /// Processes an observation and adds any findings to `report`.
    fn observe(
        &mut self,
        observation: &Observation<'_, P>,
        cluster: &Cluster<'_, P>,
        report: &mut PropertyReport,
    );

    /// True if the goal of a liveness property is currently met. The simulator calls this method
    /// before it reports a missed deadline, because the monitor does not observe pauses. For
    /// example, a goal may be met once the only lagging node is paused.
    fn is_satisfied(&self, _property: usize, _cluster: &Cluster<'_, P>) -> bool {
        false
    }

    /// The nodes that have yet to reach the goal of a [`PendingTrigger::PerNode`] property.
    fn waiting_nodes(&self, _property: usize) -> NodeSet {
        NodeSet::default()
    }

    /// Replaces [`Protocol::can_progress`] if the membership can change. The answer must come from
    /// the committed configuration. A server's own configuration may be stale, and would then
    /// excuse the stall that it causes.
    fn can_progress(&self, _cluster: &Cluster<'_, P>, _component: &[NodeId]) -> Option<bool> {
        None
    }

    /// Describes the fault that keeps a goal out of reach, although the cluster as a whole [can
    /// make progress](Protocol::can_progress). The goal then has no deadline.
    fn obstruction(
        &self,
        _goal: LivenessGoal,
        _cluster: &Cluster<'_, P>,
        _faults: &dyn FaultState,
    ) -> Option<Text> {
        None
    }

    /// Explains why a property's precondition is currently false. Unless the property was violated
    /// or is pending, it is then reported as not applicable, because it would hold only vacuously.
    fn unmet_precondition(
        &self,
        _property: usize,
        _cluster: &Cluster<'_, P>,
    ) -> Option<&'static Phrase<0>> {
        None
    }

    /// Returns the current value of each metric in [`Meta::metrics`](crate::Meta::metrics).
    fn measure(&self, _cluster: &Cluster<'_, P>) -> Vec<Ratio> {
        Vec::new()
    }

    /// Returns the contents of the protocol's calculator panel, if it has one.
    fn calculator(&self, _parameters: &Parameters, _nodes: usize) -> Option<Calculator> {
        None
    }

    /// Returns the spread of the latest update, for [epidemic](Protocol::EPIDEMIC) protocols.
    fn propagation(&self) -> Option<&dyn Propagation> {
        None
    }

    /// Returns the rounds in which an update spreads, if it does with these settings.
    fn rounds(&self, parameters: &Parameters) -> Option<Rounds> {
        self.propagation()?.rounds(parameters)
    }
}

/// The monitor for a protocol without properties.
impl<P: Protocol> PropertyMonitor<P> for () {
    fn observe(&mut self, _: &Observation<'_, P>, _: &Cluster<'_, P>, _: &mut PropertyReport) {}
}

/// An event that a [`PropertyMonitor`] can observe.
pub enum Observation<'a, P: Protocol> {
    /// A node started, or restarted from its durable state.
    Started {
        /// The node.
        node: NodeId,
    },
    /// A node finished running a handler.
    Stepped {
        /// The node.
        node: NodeId,
    },
    /// A node sent a message. If the message had to wait for a write, it is observed after that
    /// write completes.
    Sent {
        /// The sender.
        from: NodeId,
        /// The recipient.
        to: NodeId,
        /// The message.
        message: &'a P::Message,
    },
    /// A node's write became durable.
    Durable {
        /// The node.
        node: NodeId,
    },
    /// A node reported a delivery.
    Delivered {
        /// The node.
        node: NodeId,
        /// The delivery.
        delivery: &'a Delivery,
    },
    /// A client issued a request. Retries do not produce this observation.
    Requested {
        /// The command.
        command: &'a Command,
        /// The client's context ([`Cx::context`](crate::Cx::context)).
        context: &'a [u64],
    },
    /// A node responded to a client.
    Replied {
        /// The node.
        node: NodeId,
        /// The request.
        request: RequestId,
        /// The outcome.
        outcome: Outcome,
        /// The client's new context ([`Cx::reply_with_context`](crate::Cx::reply_with_context)).
        context: &'a [u64],
    },
    /// A node crashed.
    Crashed {
        /// The node.
        node: NodeId,
    },
}

/// A type-erased view of the cluster's current state.
#[derive(Clone, Copy)]
pub struct AnyCluster<'a> {
    /// The nodes.
    pub processes: &'a [Process],
    /// The settings.
    pub parameters: &'a Parameters,
    /// The enabled bugs.
    pub bugs: Bugs,
    /// The global time. Always 0 in the model checker, which has no clock.
    pub now: Tick,
}

/// A read-only view of the cluster's current state, for checking properties.
pub struct Cluster<'a, P: Protocol> {
    processes: &'a [Process],
    /// The cluster-wide settings. Nodes can override any parameter that is not fixed, so read such
    /// a parameter with [`Self::parameters_of`].
    pub parameters: &'a Parameters,
    /// The enabled bugs. They must not affect how the monitor computes quorums, even if a bug makes
    /// the protocol miscount votes.
    pub bugs: Bugs,
    /// The global time, which nodes cannot read. Use it to measure detection latency, staleness or
    /// lease overlap. It is always 0 in the model checker. A monitor must store this time in an
    /// [`Unhashed`](crate::Unhashed) field so that timing differences do not change its digest.
    pub now: Tick,
    marker: std::marker::PhantomData<P>,
}

impl<'a, P: Protocol> Cluster<'a, P> {
    pub(crate) const fn new(cluster: AnyCluster<'a>) -> Self {
        let AnyCluster { processes, parameters, bugs, now } = cluster;
        Self { processes, parameters, bugs, now, marker: std::marker::PhantomData }
    }

    /// The number of nodes.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.processes.len()
    }

    /// True if the cluster has no nodes.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.processes.is_empty()
    }

    /// Iterates over all node IDs in order.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<P> {
        (0..self.processes.len()).map(|index| NodeId::new(index as u16))
    }

    /// The status of a node.
    #[must_use]
    pub fn status(&self, node: NodeId) -> Status {
        self.processes.get(node.index()).map_or(Status::Crashed, |process| process.status)
    }

    /// A node's local time when it last ran a handler.
    #[must_use]
    pub fn clock(&self, node: NodeId) -> Tick {
        self.processes.get(node.index()).map_or(0, |process| process.clock)
    }

    /// The parameters in effect on a node.
    #[must_use]
    pub fn parameters_of(&self, node: NodeId) -> &'a Parameters {
        self.own_settings(node).map_or(self.parameters, |settings| &settings.parameters)
    }

    /// The parameters in effect on each node.
    pub fn node_parameters(&self) -> impl Iterator<Item = &'a Parameters> {
        self.nodes().map(|node| self.parameters_of(node))
    }

    /// The bugs that are enabled on a node.
    #[must_use]
    pub fn bugs_of(&self, node: NodeId) -> Bugs {
        self.own_settings(node).map_or(self.bugs, |settings| settings.bugs)
    }

    fn own_settings(&self, node: NodeId) -> Option<&'a NodeSettings> {
        self.processes.get(node.index())?.settings.as_deref()
    }

    /// A node's volatile state, or `None` if the node is down.
    #[must_use]
    pub fn volatile(&self, node: NodeId) -> Option<&'a P> {
        self.typed_node(node)?.volatile()
    }

    /// A node's own view of its durable state, including unsynced writes.
    #[must_use]
    pub fn durable(&self, node: NodeId) -> Option<&'a P::Durable> {
        Some(self.typed_node(node)?.durable())
    }

    /// The durable state that would survive if the node crashed now.
    #[must_use]
    pub fn image(&self, node: NodeId) -> Option<&'a P::Durable> {
        self.processes.get(node.index())?.image.downcast_ref()
    }

    /// The durable state as of the latest write that the disk acknowledged. It differs from
    /// [`Self::durable`] while a write is pending, and from [`Self::image`] if the disk lied.
    #[must_use]
    pub fn acknowledged(&self, node: NodeId) -> Option<&'a P::Durable> {
        let process = self.processes.get(node.index())?;
        process.false_ack.as_ref().unwrap_or(&process.image).downcast_ref()
    }

    /// A node's volatile and durable state, or `None` if it is down.
    #[must_use]
    pub fn state(&self, node: NodeId) -> Option<(&'a P, &'a P::Durable)> {
        let node = self.typed_node(node)?;
        Some((node.volatile()?, node.durable()))
    }

    fn typed_node(&self, node: NodeId) -> Option<&'a Node<P>> {
        let node: &dyn Any = &*self.processes.get(node.index())?.node;
        node.downcast_ref()
    }
}

/// A type-erased [`Observation`].
#[derive(Clone, Copy)]
#[repr(u8)] // An explicit tag is faster to read than a niche-encoded one.
pub enum AnyObservation<'a> {
    /// See [`Observation::Started`].
    Started(NodeId),
    /// See [`Observation::Stepped`].
    Stepped(NodeId),
    /// See [`Observation::Sent`].
    Sent(NodeId, NodeId, &'a AnyMessage),
    /// See [`Observation::Durable`].
    Durable(NodeId),
    /// See [`Observation::Delivered`].
    Delivered(NodeId, &'a Delivery),
    /// See [`Observation::Requested`].
    Requested(&'a Command, &'a [u64]),
    /// See [`Observation::Replied`].
    Replied(NodeId, RequestId, Outcome, &'a [u64]),
    /// See [`Observation::Crashed`].
    Crashed(NodeId),
}

/// A type-erased monitor ([`PropertyMonitor`]).
pub trait AnyMonitor {
    /// See [`PropertyMonitor::observe`].
    fn observe(
        &mut self,
        observation: AnyObservation<'_>,
        cluster: AnyCluster<'_>,
        report: &mut PropertyReport,
    );

    /// See [`PropertyMonitor::is_satisfied`].
    fn is_satisfied(&self, property: usize, cluster: AnyCluster<'_>) -> bool;

    /// See [`PropertyMonitor::waiting_nodes`].
    fn waiting_nodes(&self, _property: usize) -> NodeSet {
        NodeSet::default()
    }

    /// See [`PropertyMonitor::can_progress`].
    fn can_progress(&self, _cluster: AnyCluster<'_>, _component: &[NodeId]) -> Option<bool> {
        None
    }

    /// See [`PropertyMonitor::obstruction`].
    fn obstruction(&self, _goal: LivenessGoal, _faults: &dyn FaultState) -> Option<Text> {
        None
    }

    /// See [`PropertyMonitor::unmet_precondition`].
    fn unmet_precondition(&self, _property: usize, _cluster: AnyCluster<'_>) -> Option<Text> {
        None
    }

    /// See [`Protocol::status`].
    fn status(&self, _cluster: AnyCluster<'_>, _nodes: &[NodeId]) -> Option<ProtocolStatus> {
        None
    }

    /// True if a script's check of this property raised an error, which counts as a violation.
    fn has_checker_error(&self, _property: usize) -> bool {
        false
    }

    /// See [`Protocol::visit_holdings`].
    fn visit_holdings(&self, cluster: AnyCluster<'_>, node: NodeId, visit: &mut HoldingVisitor<'_>);

    /// See [`PropertyMonitor::measure`].
    fn measure(&self, cluster: AnyCluster<'_>) -> Vec<Ratio>;

    /// See [`PropertyMonitor::calculator`].
    fn calculator(&self, parameters: &Parameters, nodes: usize) -> Option<Calculator>;

    /// See [`PropertyMonitor::propagation`].
    fn propagation(&self) -> Option<&dyn Propagation>;

    /// See [`PropertyMonitor::rounds`].
    fn rounds(&self, _parameters: &Parameters) -> Option<Rounds> {
        None
    }

    /// Returns an independent copy.
    fn fork(&self) -> Rc<dyn AnyMonitor>;

    /// The digest of the monitor's state.
    fn digest(&self) -> u64;

    /// True if a property can observe an input that leaves the node unchanged. The model checker
    /// must not prune such inputs.
    fn observes_ignored_inputs(&self) -> bool {
        false
    }

    /// The number of interpreter operations that property checks have executed so far. Always 0 for
    /// a built-in protocol.
    fn operation_count(&self) -> u64 {
        0
    }
}

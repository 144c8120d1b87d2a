//! A minimal host that runs protocol state machines over a message queue, without the simulator.
//!
//! [`ManualCluster`] delivers messages in FIFO order, unless the caller edits the
//! [queue](ManualCluster::queue). Writes are durable immediately. There is no clock, so timers
//! expire only when the caller [fires](ManualCluster::fire) them. Unit tests use this host to step
//! through a scenario from a paper. Benchmarks use it to measure a protocol without simulator
//! overhead, and experiments use it to apply their own network model.
//!
//! The methods panic on an unknown node ID. Experiments also run in the web app, so they must
//! validate node IDs that come from user input.
//!
//! [`ManualCluster::new`] neither checks properties nor keeps a separate copy of each node's disk,
//! so benchmarks measure only the protocol. [`ManualCluster::checked`] does both. Properties are
//! then checked after every event, and [`ManualCluster::crash`] discards any state that a buggy
//! node failed to persist.

use std::collections::VecDeque;
use std::rc::Rc;

use crate::any_message::AnyMessage;
use crate::digest::Digest;
use crate::effect::{Effect, Executor, RuleFired};
use crate::erase::{AnyProtocol, Choices, Env, Input, Node, RuleLogging};
use crate::meta::{Bugs, Parameters, TimerCode};
use crate::process::{Process, Status};
use crate::property::{AnyCluster, AnyMonitor, AnyObservation, Finding, PropertyReport};
use crate::random::{Purpose, Random, below};
use crate::text::Text;
use crate::{AdminCommand, Command, Context, Delivery, NodeId, Outcome, Protocol, RequestId, Tick};

/// A message in flight.
#[derive(Clone, Debug)]
pub struct QueuedMessage {
    /// The sender.
    pub from: NodeId,
    /// The recipient.
    pub to: NodeId,
    /// The message.
    pub message: AnyMessage,
}

/// A manually driven cluster that records its outputs.
pub struct ManualCluster {
    /// The protocol settings. May be changed between steps.
    pub parameters: Parameters,
    /// The enabled bugs.
    pub bugs: Bugs,
    /// The messages in flight, oldest first. Public so that tests can drop, delay or reorder them.
    pub queue: VecDeque<QueuedMessage>,
    /// The responses sent to clients, as (node, request, outcome).
    pub replies: Vec<(NodeId, RequestId, Outcome)>,
    /// The deliveries of each node.
    pub deliveries: Vec<Vec<Delivery>>,
    /// The rules that fired, in order, filtered by [`ManualCluster::rule_logging`].
    pub rules: Vec<(NodeId, Text)>,
    /// Selects which rule firings are recorded. Recording is off by default.
    pub rule_logging: RuleLogging,
    /// The number of messages delivered so far.
    pub delivered_count: u64,
    /// The results of the property checks so far, each with its property ID.
    pub findings: Vec<(&'static str, Finding)>,
    /// The nodes that halted, each with the invariant that it violated.
    pub halts: Vec<(NodeId, Text)>,
    /// Pending disconnect notifications, as (node to notify, peer).
    disconnects: VecDeque<(NodeId, NodeId)>,
    processes: Vec<Process>,
    timers: Vec<Vec<TimerCode>>,
    choices: RandomChoices,
    effects: Vec<Effect>,
    self_messages: VecDeque<AnyMessage>,
    checker: Option<Checker>,
}

struct Checker {
    monitor: Rc<dyn AnyMonitor>,
    property_ids: Vec<&'static str>,
    report: PropertyReport,
}

struct RandomChoices {
    random: Random,
    draw_count: u64,
}

impl Choices for RandomChoices {
    fn choose(&mut self, count: u32) -> u32 {
        self.draw_count += 1;
        below(self.random.draw(Purpose::Choice, 0, 0, self.draw_count), u64::from(count)) as u32
    }
}

impl ManualCluster {
    /// Creates a cluster without property checking. The nodes are not started.
    #[must_use]
    pub fn new(protocol: &dyn AnyProtocol, nodes: u16) -> Self {
        Self {
            parameters: Parameters::defaults(protocol.meta()),
            bugs: Bugs::default(),
            queue: VecDeque::new(),
            replies: Vec::new(),
            deliveries: vec![Vec::new(); usize::from(nodes)],
            rules: Vec::new(),
            rule_logging: RuleLogging::Off,
            delivered_count: 0,
            findings: Vec::new(),
            halts: Vec::new(),
            disconnects: VecDeque::new(),
            processes: (0..nodes).map(|_| Process::new(protocol)).collect(),
            timers: vec![Vec::new(); usize::from(nodes)],
            choices: RandomChoices { random: Random::new(0), draw_count: 0 },
            effects: Vec::new(),
            self_messages: VecDeque::new(),
            checker: None,
        }
    }

    /// Creates a cluster that keeps disk images and checks all properties after every event.
    #[must_use]
    pub fn checked(protocol: &dyn AnyProtocol, nodes: u16) -> Self {
        let mut cluster = Self::new(protocol, nodes);
        let property_ids = protocol.properties().iter().map(|property| property.id).collect();
        cluster.checker = Some(Checker {
            monitor: protocol.monitor(),
            property_ids,
            report: PropertyReport::default(),
        });
        cluster
    }

    /// Sets the contents of a node's disk. Call this before starting the node.
    pub fn set_initial_disk(&mut self, node: NodeId, disk: Rc<dyn std::any::Any>) {
        let process = &mut self.processes[node.index()];
        process.image = disk;
        process.crash();
    }

    /// Starts every node that is not running.
    pub fn start_all(&mut self) {
        for index in 0..self.processes.len() {
            self.start(NodeId::new(index as u16));
        }
    }

    /// Starts a node, unless it is already running.
    pub fn start(&mut self, node: NodeId) {
        let process = &mut self.processes[node.index()];
        if process.status == Status::Up {
            return;
        }
        process.status = Status::Up;
        self.observe(AnyObservation::Started(node));
        self.step(node, Input::Boot);
    }

    /// Crashes a node, discarding its volatile state and any unsynced writes.
    pub fn crash(&mut self, node: NodeId) {
        let process = &mut self.processes[node.index()];
        if self.checker.is_none() {
            process.image = process.node.image();
        }
        process.crash();
        self.timers[node.index()].clear();
        self.observe(AnyObservation::Crashed(node));
    }

    /// Fires a timer. Does nothing if the timer is not set.
    pub fn fire(&mut self, node: NodeId, timer: TimerCode) {
        let timers = &mut self.timers[node.index()];
        if let Some(index) = timers.iter().position(|existing| *existing == timer) {
            timers.swap_remove(index);
            self.step(node, Input::Timer(timer));
        }
    }

    /// Delivers a client request to a node.
    pub fn request(&mut self, node: NodeId, command: &Command) {
        self.observe(AnyObservation::Requested(command, &[]));
        self.step(node, Input::Request(command, &[]));
    }

    /// Delivers an admin command to a node.
    pub fn admin_command(&mut self, node: NodeId, admin_command: AdminCommand) {
        self.step(node, Input::AdminCommand(admin_command));
    }

    /// Delivers a message directly, bypassing the queue.
    pub fn deliver_direct(&mut self, from: NodeId, to: NodeId, message: &AnyMessage) {
        self.delivered_count += 1;
        self.step(to, Input::Message(from, message));
    }

    /// Breaks the connection between two nodes. Messages in flight are lost, and both nodes are
    /// notified before the next message is delivered.
    pub fn disconnect(&mut self, one: NodeId, other: NodeId) {
        self.drop_between(one, other);
        self.disconnects.extend([(one, other), (other, one)]);
    }

    fn drop_between(&mut self, one: NodeId, other: NodeId) {
        self.drop_messages(|message| {
            [(one, other), (other, one)].contains(&(message.from, message.to))
        });
    }

    /// Delivers the next disconnect notification. If none is pending, delivers the oldest message.
    /// Returns false if there is nothing to deliver.
    pub fn deliver(&mut self) -> bool {
        if let Some((node, peer)) = self.disconnects.pop_front() {
            self.step(node, Input::Disconnected(peer));
            return true;
        }
        let Some(QueuedMessage { from, to, message }) = self.queue.pop_front() else {
            return false;
        };
        self.deliver_direct(from, to, &message);
        true
    }

    /// Delivers messages until the queue is empty or `limit` is reached. Returns the number
    /// delivered.
    pub fn deliver_all(&mut self, limit: u64) -> u64 {
        let mut count = 0;
        while count < limit && self.deliver() {
            count += 1;
        }
        count
    }

    /// Drops every message in flight that matches the predicate.
    pub fn drop_messages(&mut self, mut should_drop: impl FnMut(&QueuedMessage) -> bool) {
        self.queue.retain(|message| !should_drop(message));
    }

    /// Iterates over all node IDs in order.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.processes.len() as u16).map(NodeId::new)
    }

    /// The status of a node.
    #[must_use]
    pub fn status(&self, node: NodeId) -> Status {
        self.processes.get(node.index()).map_or(Status::Crashed, |process| process.status)
    }

    /// True if the timer is set on the node.
    #[must_use]
    pub fn is_timer_set(&self, node: NodeId, timer: TimerCode) -> bool {
        self.timers.get(node.index()).is_some_and(|timers| timers.contains(&timer))
    }

    /// Downcasts a node to protocol `P`.
    #[must_use]
    pub fn typed_node<P: Protocol>(&self, node: NodeId) -> Option<&Node<P>> {
        self.processes.get(node.index())?.node.as_any().downcast_ref()
    }

    /// The type-erased nodes.
    #[must_use]
    pub fn processes(&self) -> &[Process] {
        &self.processes
    }

    /// The combined digest of all nodes.
    #[must_use]
    pub fn digest(&self) -> u64 {
        let mut digest = Digest::default();
        for process in &self.processes {
            digest.word(process.node.digest());
        }
        digest.finish()
    }

    fn step(&mut self, node: NodeId, input: Input<'_>) {
        self.step_once(node, input);
        while let Some(message) = self.self_messages.pop_front() {
            self.step_once(node, Input::Message(node, &message));
        }
    }

    fn step_once(&mut self, node: NodeId, input: Input<'_>) {
        let nodes = self.processes.len();
        let process = &mut self.processes[node.index()];
        if process.status != Status::Up {
            return;
        }
        let mut env = Env {
            me: node,
            nodes,
            clock: 0,
            is_timed: true,
            skipped_time: 0,
            parameters: &self.parameters,
            bugs: self.bugs,
            rule_logging: self.rule_logging,
            choices: &mut self.choices,
            effects: &mut self.effects,
        };
        let dirty = process.step(input, &mut env);
        if self.checker.is_some() {
            let image = dirty.then(|| process.node.image());
            self.observe(AnyObservation::Stepped(node));
            if let Some(image) = image {
                self.processes[node.index()].image = image;
                self.observe(AnyObservation::Durable(node));
            }
        }
        let mut effects = std::mem::take(&mut self.effects);
        NodeExecutor { cluster: self, node }.execute(&mut effects);
        self.effects = effects;
    }

    fn observe(&mut self, observation: AnyObservation<'_>) {
        let Some(checker) = &mut self.checker else { return };
        let Some(history) = Rc::get_mut(&mut checker.monitor) else { return };
        let (processes, parameters, bugs) = (&self.processes, &self.parameters, self.bugs);
        let cluster = AnyCluster { processes, parameters, bugs, now: 0 };
        history.observe(observation, cluster, &mut checker.report);
        for (index, finding) in checker.report.drain() {
            let id = checker.property_ids.get(index).copied().unwrap_or_default();
            self.findings.push((id, finding));
        }
    }
}

/// Executes the effects of the node that just ran a handler.
struct NodeExecutor<'a> {
    cluster: &'a mut ManualCluster,
    node: NodeId,
}

impl Executor for NodeExecutor<'_> {
    fn node(&self) -> NodeId {
        self.node
    }

    fn nodes(&self) -> usize {
        self.cluster.processes.len()
    }

    fn send(&mut self, to: NodeId, message: AnyMessage) {
        if to == self.node {
            self.cluster.self_messages.push_back(message);
        } else {
            self.cluster.observe(AnyObservation::Sent(self.node, to, &message));
            self.cluster.queue.push_back(QueuedMessage { from: self.node, to, message });
        }
    }

    fn disconnect(&mut self, peer: NodeId) {
        self.cluster.drop_between(self.node, peer);
        self.cluster.disconnects.push_back((peer, self.node));
    }

    fn set_timer(&mut self, timer: TimerCode, _: Tick, _: Tick) {
        let timers = &mut self.cluster.timers[self.node.index()];
        if !timers.contains(&timer) {
            timers.push(timer);
        }
    }

    fn cancel_timer(&mut self, timer: TimerCode) {
        self.cluster.timers[self.node.index()].retain(|existing| *existing != timer);
    }

    fn reply(&mut self, request: RequestId, outcome: Outcome, context: Context) {
        let replied = AnyObservation::Replied(self.node, request, outcome, context.numbers());
        self.cluster.observe(replied);
        self.cluster.replies.push((self.node, request, outcome));
    }

    fn deliver(&mut self, delivery: &Delivery) {
        self.cluster.observe(AnyObservation::Delivered(self.node, delivery));
        self.cluster.deliveries[self.node.index()].push(*delivery);
    }

    fn halt(&mut self, reason: &Text) {
        self.cluster.processes[self.node.index()].status = Status::Halted;
        self.cluster.halts.push((self.node, *reason));
    }

    fn rule_fired(&mut self, fired: &RuleFired) {
        self.cluster.rules.push((self.node, fired.text));
    }
}

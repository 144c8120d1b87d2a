//! The simulator state and its event loop.

use std::rc::Rc;

use quorate_core::random::Purpose;
use quorate_core::{
    AnyMonitor, AnyObservation, Argument, Bugs, CLIENTS_MAX, Effect, Env, HeadStart,
    HoldingVisitor, Input, NodeId, Process, Ratio, Status, Text, Tick, text,
};
use quorate_history_checker::Bounds;

use crate::action::Timestamp;
use crate::analysis::{BOUNDS, HistoryCache, NoVerdict};
use crate::assumptions::BrokenAssumption;
use crate::client::Client;
use crate::clock::Clock;
use crate::effects::NodeExecutor;
use crate::host::Host;
use crate::kernel::Kernel;
use crate::loops::Loop;
use crate::monitor::{PropertyChecker, Verdict};
use crate::network::NetworkState;
use crate::network::flight::{InFlightMessage, Packet};
use crate::nodes::Nodes;
use crate::pattern::MessageRule;
use crate::queue::{Entry, PendingEvent};
use crate::record::{Detail, EventKind, LossReason, Lost, NodeSnapshot, Record};
use crate::setup::Setup;
use crate::shared_items::SharedItems;

/// The number of interpreter operations per unit of [`World::work`].
const OPERATIONS_PER_EVENT: u64 = 50;

/// The number of events in one tick after which time is considered to have stopped.
const EVENTS_PER_TICK_MAX: usize = 100_000;
/// The additional events that one tick may have for each node and each message in flight.
const EVENTS_PER_TICK_AND_ITEM: usize = 100;

/// The maximum number of messages in flight. It allows an all-to-all broadcast in the largest
/// cluster that the cluster view supports.
const MESSAGES_MAX: usize = 500_000;
/// The number of messages in flight by which a small cluster must more than double its backlog
/// within one simulated second for the run to stop early.
const MESSAGE_GROWTH_MAX: usize = 50_000;

/// The complete state of a simulation: nodes, network, clients and pending events.
///
/// Cloning is cheap because nodes, messages and protocol monitors are copy-on-write. Clones evolve
/// independently.
#[derive(Clone)]
pub struct World {
    pub(crate) kernel: Kernel,
    pub(crate) nodes: Nodes,
    pub(crate) network: NetworkState,
    pub(crate) clients: Vec<Client>,
    pub(crate) checker: Option<PropertyChecker>,
    /// The reason why no client history of this run can have a verdict.
    pub(crate) history_exemption: Option<NoVerdict>,
    /// The limits of the search for a linearization.
    pub(crate) history_bounds: Bounds,
    /// The faults so far that the protocol does not tolerate, oldest first.
    pub(crate) broken_assumptions: Vec<BrokenAssumption>,
    /// True if a bug was ever enabled on any node.
    pub(crate) has_had_bug: bool,
    pub(crate) history_cache: HistoryCache,
    /// The time of the latest fault or repair.
    pub(crate) faults_changed_at: Tick,
    /// The node that a `leader` action has favored, and how.
    pub(crate) head_start: Option<(NodeId, HeadStart)>,
    /// The current loop, if a loop marker has started one.
    pub(crate) current_loop: Option<Loop>,
    /// The number of messages that were in flight at the start of the current second.
    pub(crate) earlier_in_flight: usize,
    /// The effects of the current step. The buffer is reused to avoid allocations.
    effects: Vec<Effect>,
}

impl World {
    /// Creates a simulation at tick 0 with property checking enabled. No node has started yet.
    #[must_use]
    pub fn new(setup: &Setup) -> Self {
        let mut world = Self::unchecked(setup);
        world.checker = Some(PropertyChecker::new(setup, world.nodes.len()));
        world.note_network();
        world
    }

    /// Creates a simulation without property checking, which is faster for benchmarks and
    /// statistics.
    #[must_use]
    pub fn unchecked(setup: &Setup) -> Self {
        let mut kernel = Kernel::new(setup);
        let mut nodes = Nodes::new(setup.protocol, kernel.cluster_size());
        for node in nodes.ids() {
            kernel.queue.push(0, PendingEvent::Boot(node));
            if let Some(bounds) = setup.protocol.clock_error(node, &setup.parameters) {
                let draws = kernel.random.sequence(Purpose::Clock, node.code().into(), 0);
                nodes.host_mut(node).clock = Clock::random(draws, bounds);
            }
        }
        let ids = (0..setup.clients.min(CLIENTS_MAX)).map(NodeId::client);
        let mut clients: Vec<Client> = ids.map(Client::new).collect();
        for client in &mut clients {
            client.schedule_workload(&mut kernel);
        }
        let network = NetworkState::new(nodes.len(), clients.len());
        Self {
            kernel,
            nodes,
            network,
            clients,
            checker: None,
            history_exemption: NoVerdict::of_setup(setup),
            history_bounds: BOUNDS,
            broken_assumptions: Vec::new(),
            has_had_bug: !setup.bugs.is_empty(),
            history_cache: HistoryCache::default(),
            faults_changed_at: 0,
            head_start: None,
            current_loop: None,
            earlier_in_flight: 0,
            effects: Vec::new(),
        }
    }

    /// The current setup, including any changes made during the run.
    #[must_use]
    pub const fn setup(&self) -> &Setup {
        &self.kernel.setup
    }

    /// The tick of the latest event.
    #[must_use]
    pub const fn now(&self) -> Tick {
        self.kernel.now
    }

    /// The current point in the run.
    #[must_use]
    pub const fn timestamp(&self) -> Timestamp {
        self.kernel.timestamp()
    }

    /// The number of events so far.
    #[must_use]
    pub const fn events(&self) -> u64 {
        self.kernel.events
    }

    /// A hash of all events so far (the trace digest).
    #[must_use]
    pub fn digest(&self) -> u64 {
        self.kernel.digest.finish()
    }

    /// The process of each node.
    #[must_use]
    pub fn processes(&self) -> &[Process] {
        self.nodes.processes()
    }

    /// The nodes' hosts, in the same order as the processes.
    #[must_use]
    pub const fn hosts(&self) -> &SharedItems<Host> {
        self.nodes.hosts()
    }

    /// The clients.
    #[must_use]
    pub fn clients(&self) -> &[Client] {
        &self.clients
    }

    /// Returns the client that has this ID or this session, if it exists.
    #[must_use]
    pub fn client(&self, id: NodeId) -> Option<&Client> {
        self.clients.get(id.owner().index()).filter(|_| id.is_client())
    }

    /// The messages in flight, in no particular order.
    pub fn in_flight(&self) -> impl Iterator<Item = &InFlightMessage> {
        self.network.in_flight.iter()
    }

    /// The number of messages in flight.
    #[must_use]
    pub const fn in_flight_count(&self) -> usize {
        self.network.in_flight.len()
    }

    /// The delay override of a directed link, if any.
    #[must_use]
    pub fn link_delay(&self, from: NodeId, to: NodeId) -> Option<(Tick, Tick)> {
        self.network.links.delay(from, to)
    }

    /// The loss rate override of a directed link, if any.
    #[must_use]
    pub fn link_loss(&self, from: NodeId, to: NodeId) -> Option<Ratio> {
        self.network.links.loss(from, to)
    }

    /// The directed links that have their own nonzero loss rate, as (sender, receiver, rate).
    pub fn lossy_links(&self) -> impl Iterator<Item = (NodeId, NodeId, Ratio)> + '_ {
        self.network.links.lossy_links()
    }

    /// The active message fault rules, oldest first, with one rule per sender-receiver pair. A
    /// rule's `count` is the remaining number of messages to affect.
    #[must_use]
    pub fn message_rules(&self) -> &[MessageRule] {
        self.network.rules.active()
    }

    /// The running or paused leader with the highest epoch. A leader that is blocked or still
    /// synchronizing is returned only if there is no active one.
    #[must_use]
    pub fn leader(&self) -> Option<NodeId> {
        let leaders = self.nodes.ids().filter_map(|node| {
            let process = self.nodes.process(node);
            let is_alive = matches!(process.status, Status::Up | Status::Paused);
            let summary = process.node.summary().filter(|_| is_alive)?;
            let is_active = summary.role.is_leader;
            let is_leader = is_active || process.node.is_inactive_leader();
            is_leader.then_some((is_active, summary.epoch, node))
        });
        leaders.max().map(|(.., node)| node)
    }

    /// True if any link is cut.
    #[must_use]
    pub fn has_cuts(&self) -> bool {
        self.network.links.any_cut()
    }

    /// True if the directed link is cut.
    #[must_use]
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.network.links.is_cut(from, to)
    }

    /// The directed links that are cut.
    pub fn cut_links(&self) -> impl Iterator<Item = (NodeId, NodeId)> + '_ {
        self.network.links.cut_links()
    }

    /// The pending disconnect notifications, as (node to notify, peer).
    pub fn pending_disconnects(&self) -> impl Iterator<Item = (NodeId, NodeId)> + '_ {
        self.network.streams.pending_notifications()
    }

    /// The pairs of nodes with an open connection. In each pair, the node with the lower ID comes
    /// first.
    pub fn open_streams(&self) -> impl Iterator<Item = (NodeId, NodeId)> + '_ {
        self.network.streams.open_connections()
    }

    /// The verdict for each property, in declaration order. Empty if properties are not checked.
    /// Use it to detect violations, and use [`World::results`] to report that a property holds. If
    /// the client history breaks a promise of linearizability, that verdict follows the others.
    #[must_use]
    pub fn verdicts(&self) -> &[Verdict] {
        self.checker.as_ref().map_or(&[], PropertyChecker::verdicts)
    }

    /// The time when a liveness property's goal was last reached. Returns 0 if the goal was never
    /// reached, or if properties are not checked.
    #[must_use]
    pub fn last_reached(&self, property: &str) -> Tick {
        self.checker.as_ref().map_or(0, |checker| checker.last_reached(property))
    }

    /// The indexes of the liveness properties that the protocol's monitor has reported as pending
    /// ([`quorate_core::PendingTrigger::Explicit`]).
    pub fn pending_properties(&self) -> impl Iterator<Item = usize> + '_ {
        self.checker.iter().flat_map(PropertyChecker::pending_properties)
    }

    /// The protocol's monitor, if properties are checked.
    #[must_use]
    pub fn monitor(&self) -> Option<&Rc<dyn AnyMonitor>> {
        self.checker.as_ref().map(PropertyChecker::monitor)
    }

    /// Visits the operations that a node [holds](quorate_core::Protocol::visit_holdings). Requires
    /// property checking, because only the monitor knows what a snapshot covers.
    pub fn visit_holdings(&self, node: NodeId, visit: &mut HoldingVisitor<'_>) {
        if let Some(monitor) = self.monitor().filter(|_| !node.is_client()) {
            monitor.visit_holdings(self.cluster(), node, visit);
        }
    }

    /// The current value of each protocol metric. Empty if properties are not checked.
    #[must_use]
    pub fn measure(&self) -> Vec<Ratio> {
        self.checker.as_ref().map_or_else(Vec::new, |checker| checker.measure(self.cluster()))
    }

    /// The approximate number of bytes that a clone copies. Node states, messages and protocol
    /// monitors are copy-on-write and are not counted.
    pub(crate) fn cloned_bytes(&self) -> usize {
        let network = self.network.in_flight.cloned_bytes() + self.network.links.cloned_bytes();
        let queues = self.network.resources.as_ref().map_or(0, |all| all.cloned_bytes());
        network + queues + self.kernel.queue.cloned_bytes() + self.nodes.cloned_bytes()
    }

    /// The number of reference counts that a clone increments. Each increment may cause a cache
    /// miss.
    pub(crate) const fn shared_count(&self) -> usize {
        self.nodes.shared_count() + self.network.links.shared_count() + self.network.in_flight.len()
    }

    /// The tick of the next event, if any.
    pub fn next_tick(&mut self) -> Option<Tick> {
        if self.has_expedited() {
            return Some(self.kernel.now);
        }
        self.next_entry().map(|entry| entry.tick)
    }

    /// The time of the next event in the queue, if any.
    pub(crate) fn next_timestamp(&mut self) -> Option<Timestamp> {
        self.next_entry().map(|entry| self.timestamp_at(entry.tick))
    }

    /// Returns the timestamp that the next event would have at `tick`.
    const fn timestamp_at(&self, tick: Tick) -> Timestamp {
        Timestamp { tick, index: if tick == self.kernel.now { self.kernel.index } else { 0 } }
    }

    /// Discards stale entries at the front of the queue, and returns the first live one.
    fn next_entry(&mut self) -> Option<Entry> {
        loop {
            let entry = self.kernel.queue.peek()?;
            if self.is_live(entry) {
                return Some(entry);
            }
            self.kernel.queue.pop();
        }
    }

    /// False if the event at the front of the queue has been canceled or rescheduled.
    fn is_live(&mut self, front: Entry) -> bool {
        let queue = &mut self.kernel.queue;
        match front.event {
            PendingEvent::Delivery(slot) => self.network.in_flight.is_current(slot, front.sequence),
            PendingEvent::Timer(node, code) => {
                self.nodes.host_mut(node).timers.entry(code).poll(front, queue)
            }
            PendingEvent::Write(node) => {
                let paused = self.nodes.status(node) == Status::Paused;
                self.nodes.host(node).disk.is_due(front.sequence, paused)
            }
            PendingEvent::Boot(node) => !self.nodes.host(node).booted,
            PendingEvent::ClientTimeout(session) => {
                self.clients[session.owner().index()].poll_timeout(session, front, queue)
            }
            PendingEvent::Workload(_) | PendingEvent::Retransmit(..) | PendingEvent::Inbox(_) => {
                true
            }
            PendingEvent::Arrival => self.is_next_arrival(front.sequence),
            PendingEvent::Disconnect(node, peer) => {
                self.network.streams.is_notification_pending(node, peer, front.sequence)
            }
        }
    }

    /// Processes the next event. Returns false if there is none.
    pub fn step(&mut self, record: &mut Record) -> bool {
        self.run_before(Timestamp { tick: Tick::MAX, index: u32::MAX }, 1, record) > 0
    }

    /// Returns the deterministic cost of the run so far. All `events_max` limits apply to this
    /// value.
    ///
    /// For a built-in protocol, the cost is the event count. For a custom protocol, it also
    /// includes interpreter operations, because a single event can take as long as thousands of
    /// ordinary events.
    #[must_use]
    pub fn work(&self) -> u64 {
        if !self.is_custom() {
            return self.events();
        }
        let handlers: u64 =
            self.processes().iter().map(|process| process.node.operation_count()).sum();
        let properties = self.monitor().map_or(0, |monitor| monitor.operation_count());
        self.events() + (handlers + properties) / OPERATIONS_PER_EVENT
    }

    /// Returns an explanation if the run cannot end, because its messages multiply or simulated
    /// time has stopped advancing.
    #[must_use]
    pub fn stall_reason(&self) -> Option<Text> {
        if self.is_flooded() {
            return Some(text!(
                "message limit reached at {time}, with {messages} messages in flight. Use less \
                 duplication, fewer requests or fewer nodes",
                time = Argument::Duration(self.now()),
                messages = self.in_flight_count()
            ));
        }
        let events = self.kernel.index as usize;
        let items = self.nodes.len() + self.network.in_flight.peak_len();
        (events.saturating_sub(EVENTS_PER_TICK_MAX) / EVENTS_PER_TICK_AND_ITEM > items).then(|| {
            text!(
                "simulated time stopped at {time}: {events} events occurred at that instant, \
                 because messages or timers with no delay keep triggering each other. Use a \
                 nonzero delay, such as delay=1ms",
                time = Argument::Duration(self.now())
            )
        })
    }

    /// True if there are too many messages in flight, or if their number explodes. A backlog that
    /// grows slowly, as at a paused node, is subject only to the first limit.
    fn is_flooded(&self) -> bool {
        let messages = self.in_flight_count();
        if messages <= MESSAGE_GROWTH_MAX {
            return false;
        }
        // Every node may respond to every broadcast with a few broadcasts of its own.
        let burst = self.nodes.len().saturating_pow(3).saturating_mul(4);
        let growth = messages.saturating_sub(2 * self.earlier_in_flight);
        messages > MESSAGES_MAX || growth > MESSAGE_GROWTH_MAX.saturating_add(burst)
    }

    pub(crate) fn is_custom(&self) -> bool {
        self.setup().protocol.source().is_some()
    }

    /// True if a message must arrive before any other event or action.
    pub(crate) fn has_expedited(&self) -> bool {
        !self.network.expedited.is_empty()
    }

    /// Runs up to `steps_max` steps before `end`, and returns the number of steps run. Each step
    /// processes one event, defers it if its node is paused or busy, or lets TCP retransmit.
    ///
    /// Expedited messages are delivered first. An expedited delivery is treated as part of the
    /// action or event that caused it, so it does not advance the event index within the tick.
    /// Later actions with the same timestamp therefore run after the delivery.
    pub(crate) fn run_before(
        &mut self,
        end: Timestamp,
        steps_max: u64,
        record: &mut Record,
    ) -> u64 {
        for steps in 0..steps_max {
            let is_expedited = self.has_expedited();
            let entry = if is_expedited {
                self.network.pop_expedited()
            } else {
                let next = self.next_entry().filter(|entry| self.timestamp_at(entry.tick) < end);
                let Some(entry) = next else { return steps };
                self.kernel.queue.pop();
                self.wait_until(entry.tick);
                entry
            };
            if let PendingEvent::Retransmit(one, other) = entry.event {
                // No node sees this step, but an action in the same tick is before or after it.
                self.network.retransmit(one, other, &self.nodes, &mut self.kernel);
                self.kernel.index += 1;
            } else if !self.defer_if_paused(entry) {
                let mut event = entry.event;
                if self.network.resources.is_some() && !is_expedited {
                    let Some(due) = self.pass_through_inbox(entry) else {
                        // As with a retransmission, an action is before or after this step.
                        self.kernel.index += 1;
                        continue;
                    };
                    event = due;
                }
                self.kernel.count_event();
                let before = self.snapshot(self.node_of(event), record);
                self.handle(event, record);
                self.kernel.index += u32::from(!is_expedited);
                self.finish_event(before, record);
            }
        }
        steps_max
    }

    /// The node at which an event occurs, or the client that receives a message.
    fn node_of(&self, event: PendingEvent) -> Option<NodeId> {
        match event {
            PendingEvent::Delivery(slot) => Some(self.network.in_flight[slot].id.to),
            PendingEvent::Timer(node, _)
            | PendingEvent::Inbox(node)
            | PendingEvent::Write(node)
            | PendingEvent::Boot(node)
            | PendingEvent::Disconnect(node, _) => Some(node),
            PendingEvent::ClientTimeout(_)
            | PendingEvent::Workload(_)
            | PendingEvent::Arrival
            | PendingEvent::Retransmit(..) => None,
        }
    }

    /// Defers an event if its node is paused. Returns true if the event was deferred.
    #[inline]
    fn defer_if_paused(&mut self, entry: Entry) -> bool {
        let Some(node) = self.node_of(entry.event) else { return false };
        !node.is_client() && self.nodes.status(node) == Status::Paused && self.defer(node, entry)
    }

    /// Keeps an event until its node resumes. Returns false for a dropped message instead.
    #[cold]
    fn defer(&mut self, node: NodeId, entry: Entry) -> bool {
        if self.is_dropped(entry.event) {
            return false;
        }
        let host = self.nodes.host_mut(node);
        host.deferred.push(entry);
        if let PendingEvent::Timer(_, code) = entry.event {
            host.timers.entry(code).wakeup.clear();
        }
        true
    }

    /// True if the event is the scheduled arrival of a message that an action or a fault rule has
    /// dropped. Such a message never reaches its receiver.
    fn is_dropped(&self, event: PendingEvent) -> bool {
        matches!(event, PendingEvent::Delivery(slot)
            if self.network.in_flight[slot].loss == Some(LossReason::Dropped))
    }

    /// Requeues the deferred events of a resumed node in their original order.
    pub(crate) fn requeue_deferred(&mut self, node: NodeId) {
        let (host, kernel) = (self.nodes.host_mut(node), &mut self.kernel);
        for Entry { sequence, event, .. } in std::mem::take(&mut host.deferred) {
            match event {
                PendingEvent::Delivery(slot) => {
                    if self.network.in_flight.is_current(slot, sequence) {
                        self.network.in_flight[slot].sequence =
                            kernel.queue.push(kernel.now, event);
                    }
                }
                PendingEvent::Timer(_, code) => {
                    host.timers.entry(code).resume(node, sequence, kernel);
                }
                _ => kernel.queue.push_with_sequence(kernel.now, sequence, event),
            }
        }
    }

    fn handle(&mut self, event: PendingEvent, record: &mut Record) {
        let kernel = &mut self.kernel;
        match event {
            PendingEvent::Delivery(slot) => self.handle_arrival(slot, record),
            PendingEvent::Timer(node, code) => {
                let timer = self.nodes.host_mut(node).timers.entry(code);
                timer.running = false;
                timer.wakeup.clear();
                kernel.digest.word(u64::from(node.code()) << 32 | u64::from(code.kind) << 16);
                record.begin(kernel, node, timer.cause, || EventKind::Fired(code));
                self.step_node(node, Input::Timer(code), record);
            }
            PendingEvent::Write(node) => {
                let (process, host) = self.nodes.get_mut(node);
                let write = host.disk.complete(process, kernel);
                kernel.digest.word(u64::from(node.code()) << 1 | 1);
                record.begin(kernel, node, write.cause, || EventKind::Written);
                self.observe(AnyObservation::Durable(node), record);
                NodeExecutor { world: self, node, record }.release(&write);
            }
            PendingEvent::Boot(node) => {
                record.begin(kernel, node, 0, || EventKind::Booted);
                self.boot(node, record);
            }
            PendingEvent::ClientTimeout(id) => {
                kernel.digest.word((id.index() as u64) << 1 | 1);
                record.begin(kernel, id.owner(), 0, || EventKind::ClientTimeout);
                self.expire_request(id, record);
            }
            PendingEvent::Workload(id) => {
                kernel.digest.word(id.index() as u64);
                record.begin(kernel, id, 0, || EventKind::WorkloadRequest);
                self.step_client(id, record, |client, kernel, _| client.on_workload(kernel));
            }
            PendingEvent::Arrival => self.handle_probe_arrival(record),
            PendingEvent::Retransmit(..) | PendingEvent::Inbox(_) => {
                unreachable!("this step is no event")
            }
            PendingEvent::Disconnect(node, peer) => {
                kernel.digest.word(node.code().into());
                record.begin(kernel, node, 0, || EventKind::Disconnected(peer));
                self.network.streams.clear_notification(node, peer);
                self.nodes.host_mut(node).disk.discard_held_for(node, peer, kernel.cluster_size());
                self.step_node(node, Input::Disconnected(peer), record);
            }
        }
    }

    /// Delivers a message to its receiver, unless it is lost.
    fn handle_arrival(&mut self, slot: u32, record: &mut Record) {
        let InFlightMessage { id, packet, sent_at, loss, cause, queueing, .. } =
            self.network.receive(slot, &self.nodes, &self.kernel);
        self.kernel.digest.word(u64::from(id.from.code()) << 16 | u64::from(id.to.code()));
        self.kernel.digest.word(packet.digest());
        self.kernel.digest.word(loss.map_or(0, |reason| reason as u64 + 1));
        record.begin(&self.kernel, id.to, cause, || {
            let (message, packet) = (id, packet.clone());
            match loss {
                Some(reason) => EventKind::Lost(Lost { message, packet, sent_at, reason }),
                None => EventKind::Received { message, packet, sent_at },
            }
        });
        record.update_current(|event| event.queueing = queueing);
        match &packet {
            _ if loss.is_some() => {}
            Packet::Message(message) => {
                self.step_node(id.to, Input::Message(id.from, message), record);
            }
            Packet::Request(request) => {
                self.clients[id.from.index()].on_request_arrival(request, id.to);
                let input = Input::Request(&request.command, request.context.numbers());
                self.step_node(id.to, input, record);
            }
            Packet::Reply(reply) => {
                self.step_client(reply.request.client, record, |client, kernel, record| {
                    client.on_reply(id.from, reply, kernel, record)
                });
            }
        }
    }

    /// A node's state, if the record keeps it.
    pub(crate) fn snapshot(&self, node: Option<NodeId>, record: &Record) -> Option<NodeSnapshot> {
        // A rejected action may refer to a node that does not exist.
        let node =
            node.filter(|node| record.detail >= Detail::Steps && self.nodes.contains(*node))?;
        let process = self.nodes.process(node);
        Some(NodeSnapshot { summary: process.node.summary(), status: process.status })
    }

    /// Finishes the current event, and records its node's state on both sides of it.
    pub(crate) fn finish_event(&mut self, before: Option<NodeSnapshot>, record: &mut Record) {
        self.record_missed_deadlines(record);
        self.account_for_sent_messages();
        self.recheck_stability();
        let after = self.snapshot(record.location(), record);
        record.update_current(|event| {
            event.before = before;
            event.after = after;
        });
        record.end();
    }

    /// Boots a node from its durable state.
    pub(crate) fn start(&mut self, node: NodeId, record: &mut Record) {
        let (process, host) = self.nodes.get_mut(node);
        debug_assert_eq!(process.status, Status::Crashed, "{node} is already running");
        host.booted = true;
        host.choices.series =
            self.kernel.random.sequence(Purpose::Choice, u32::from(node.code()), 0);
        process.status = Status::Up;
        self.observe(AnyObservation::Started(node), record);
        self.step_node(node, Input::Boot, record);
        self.update_stable_since();
    }

    /// Runs one handler of a node and executes its effects.
    ///
    /// A node that is not running ignores the input. This can happen if a handler halts its node
    /// and then sets a timer, because the timer still expires.
    pub(crate) fn step_node(&mut self, node: NodeId, input: Input<'_>, record: &mut Record) {
        if !self.nodes.is_up(node) {
            return;
        }
        debug_assert!(self.effects.is_empty(), "effects are left over from the previous step");
        let (process, host) = self.nodes.get_mut(node);
        let setup = &self.kernel.setup;
        let overrides = process.settings.clone();
        let overrides = overrides.as_deref();
        let mut env = Env {
            me: node,
            nodes: self.kernel.cluster_size(),
            clock: host.clock.read(self.kernel.now),
            is_timed: true,
            skipped_time: 0,
            parameters: overrides.map_or(&setup.parameters, |overrides| &overrides.parameters),
            bugs: overrides.map_or(setup.bugs, |overrides| overrides.bugs),
            rule_logging: record.detail.rule_logging(),
            choices: &mut host.choices,
            effects: &mut self.effects,
        };
        let dirty = process.step(input, &mut env);
        self.observe(AnyObservation::Stepped(node), record);
        if dirty {
            let (process, host) = self.nodes.get_mut(node);
            if host.disk.write(node, process, &mut self.kernel) {
                self.observe(AnyObservation::Durable(node), record);
            }
        }
        let mut effects = std::mem::take(&mut self.effects);
        NodeExecutor { world: self, node, record }.execute_step(&mut effects);
        self.effects = effects;
    }

    /// The enabled bugs.
    #[must_use]
    pub const fn bugs(&self) -> Bugs {
        self.kernel.setup.bugs
    }
}

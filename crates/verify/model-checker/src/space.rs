//! The state space: an initial cluster state and its possible transitions.

use std::any::Any;
use std::rc::Rc;

use quorate_core::{
    AnyProtocol, Bugs, Effect, Key, ModelRequest, NodeId, Outcome, Parameters, Process, RequestId,
    Service, Text, Tick, Transport, text,
};
use quorate_simulator::{
    Packet, PropertyStatus, Record, Run, ScheduledAction, Setup, TimerAccuracy, Timestamp, World,
};

use crate::checker::property_bit;
use crate::config::{ClientState, Network, SearchConfig, admin_commands};
use crate::memory::MemoryProbe;
use crate::message::{Content, Message};
use crate::node_state::{NodeState, PendingWrite, Timer};
use crate::state::MonitorState;
use crate::unsupported::unsupported_reason;

/// The starting point of a search within a simulation, and the actions that lead to that point.
#[derive(Clone)]
pub(crate) struct StartingPoint {
    /// The setup of the run, if it is known.
    pub(crate) setup: Option<Setup>,
    pub(crate) world: World,
    pub(crate) actions: Vec<ScheduledAction>,
    /// The earliest time at which a replay can execute its first step.
    pub(crate) tick: Tick,
}

/// A state space, defined by an initial cluster state and a search configuration.
pub struct StateSpace {
    pub(crate) config: SearchConfig,
    pub(crate) cluster: InitialCluster,
    /// The status of each property in the simulation that the search starts from.
    pub(crate) initial_statuses: Vec<PropertyStatus>,
    pub(crate) origin: Option<StartingPoint>,
}

/// The cluster at the start of a search.
pub(crate) struct InitialCluster {
    pub(crate) node_states: Vec<NodeState>,
    pub(crate) messages: Vec<Message>,
    pub(crate) client_states: Vec<ClientState>,
    /// The node pairs that have an open stream.
    pub(crate) streams: Vec<(u16, u16)>,
    pub(crate) monitor_state: Option<MonitorState>,
    /// True if the nodes must be booted in order before the search starts.
    pub(crate) needs_boot: bool,
}

/// The maximum number of events simulated to reach the starting point.
const EVENTS_MAX: u64 = 20_000_000;
/// The number of events between checks that the run can still reach the start time.
const EVENTS_PER_CHECK: u64 = 4_096;

/// Returns the size limit of the transition cache. Compiled handlers are fast, so a small cache
/// that fits in the CPU cache performs best. Rhai handlers are slow and benefit from a larger
/// cache.
fn cache_bytes(protocol: &dyn AnyProtocol) -> u64 {
    if protocol.source().is_some() { 128 << 20 } else { 4 << 20 }
}

impl StateSpace {
    /// Creates a specification-style model with no time, disk latency or clients. The nodes boot in
    /// order and then exchange messages.
    #[must_use]
    pub fn untimed(
        protocol: &'static dyn AnyProtocol,
        nodes: u16,
        parameters: Parameters,
        network: Network,
    ) -> Self {
        let node_state = |index| NodeState {
            node: NodeId::new(index),
            process: Process::new(protocol),
            timers: Vec::new(),
            writes: Vec::new(),
            disk: quorate_simulator::DiskMode::Healthy,
            is_wipe_pending: false,
            clock: 0,
        };
        let config = SearchConfig {
            protocol,
            nodes,
            clients: 0,
            parameters,
            bugs: Bugs::default(),
            network,
            is_simulated: false,
            memory_probe: None,
            checks_properties: true,
            has_exact_fingerprints: true,
            cache_bytes: cache_bytes(protocol),
            slow_disks: false,
            orders_timers: false,
            answer_timer: protocol.answer_timer(),
            is_synchronous: false,
            timer_accuracy: TimerAccuracy::default(),
            prune: network == Network::Bag,
            observes_ignored_inputs: false,
            streams: false,
            cuts_hold_messages: false,
            is_fire_and_forget: protocol.meta().service == Service::FireAndForget,
            requests: vec![(ModelRequest::Write, Key::X)],
            tracks_success: false,
            admin_commands: admin_commands(protocol.meta(), nodes),
            cut_links: Vec::new(),
            follows_redirects: false,
            initial_requests: Vec::new(),
        };
        let cluster = InitialCluster {
            node_states: (0..nodes).map(node_state).collect(),
            messages: Vec::new(),
            client_states: Vec::new(),
            streams: Vec::new(),
            monitor_state: Some(MonitorState { monitor: protocol.monitor(), pending: 0 }),
            needs_boot: true,
        };
        Self { config, cluster, initial_statuses: Vec::new(), origin: None }
    }

    /// Disables property checking, which removes the monitor from the state.
    #[must_use]
    pub fn without_properties(mut self) -> Self {
        self.config.checks_properties = false;
        self.cluster.monitor_state = None;
        self
    }

    /// Declares whether states with equal fingerprints always have the same successors. The default
    /// is true. If false, the result depends on which of those states is visited first, so the
    /// search uses one thread and never clears its transition cache.
    #[must_use]
    pub const fn with_exact_fingerprints(mut self, are_exact: bool) -> Self {
        self.config.has_exact_fingerprints = are_exact;
        self
    }

    /// Sets the size at which the transition cache is cleared. This affects only speed and memory
    /// usage.
    #[must_use]
    pub const fn with_cache_bytes(mut self, bytes: u64) -> Self {
        self.config.cache_bytes = bytes;
        self
    }

    /// Applies the memory limit to the measured usage as well as to the search's own estimate.
    #[must_use]
    pub const fn with_memory_probe(mut self, probe: MemoryProbe) -> Self {
        self.config.memory_probe = Some(probe);
        self
    }

    /// Enables the given bugs.
    #[must_use]
    pub const fn with_bugs(mut self, bugs: Bugs) -> Self {
        self.config.bugs = bugs;
        self
    }

    /// The number of nodes.
    #[must_use]
    pub const fn nodes(&self) -> u16 {
        self.config.nodes
    }

    /// Adds a message that is initially in flight.
    #[must_use]
    pub fn with_message(mut self, message: Message) -> Self {
        self.cluster.messages.push(message);
        self
    }

    /// Sets whether deliveries that have no effect are pruned.
    #[must_use]
    pub const fn with_pruning(mut self, prune: bool) -> Self {
        self.config.prune = prune;
        self
    }

    /// Creates a state space that starts from the state of a run at the given time.
    ///
    /// # Errors
    /// Returns an error if too many events are needed to reach that time, or if the run is then
    /// using a feature that the model checker does not support.
    pub fn at_time(
        setup: &Setup,
        actions: &[ScheduledAction],
        time: Timestamp,
    ) -> Result<Self, Box<Text>> {
        let mut run = Run::new(setup, actions);
        while !run.run_until(time, EVENTS_PER_CHECK, &mut Record::default()) {
            if let Some(reason) = run.world().stall_reason() {
                return Err(Box::new(reason));
            }
            if run.world().work() >= EVENTS_MAX {
                return Err(Box::new(text!(
                    "the start time is too late in the run; choose an earlier time"
                )));
            }
        }
        if let Some(reason) = unsupported_reason(run.world()) {
            return Err(Box::new(reason));
        }
        let mut space = Self::from_world(run.world());
        let applied = run.actions().get(..run.applied()).unwrap_or_default().to_vec();
        if let Some(origin) = &mut space.origin {
            origin.setup = Some(*setup);
            origin.actions = applied;
            origin.tick = time.tick.max(run.world().now());
        }
        Ok(space)
    }

    /// Creates a state space that starts from the simulator's current state.
    ///
    /// Messages in flight, timers, pending writes, partitions and disks are preserved. Latencies
    /// are discarded and clocks are frozen. Messages that are already marked as lost are dropped.
    /// Pending client requests remain pending.
    #[must_use]
    pub fn from_world(world: &World) -> Self {
        let setup = world.setup();
        let nodes = world.processes().len() as u16;
        let is_fifo = setup.network.is_ordered();
        let observes_ignored_inputs =
            world.monitor().is_some_and(|it| it.observes_ignored_inputs());
        let config = SearchConfig {
            protocol: setup.protocol,
            nodes,
            clients: world.clients().len(),
            parameters: setup.parameters,
            bugs: setup.bugs,
            network: if is_fifo { Network::Queues } else { Network::Bag },
            is_simulated: true,
            memory_probe: None,
            checks_properties: world.monitor().is_some(),
            has_exact_fingerprints: true,
            cache_bytes: cache_bytes(setup.protocol),
            slow_disks: setup.disk.1 > 0,
            orders_timers: true,
            timer_accuracy: setup.timer_accuracy,
            answer_timer: setup.protocol.answer_timer(),
            is_synchronous: setup.protocol.is_synchronous(),
            // On a FIFO link, even a message with no effect must be delivered to unblock the
            // messages behind it. With rounds, it must not remain for a later round.
            prune: !is_fifo && !observes_ignored_inputs && !setup.protocol.is_synchronous(),
            observes_ignored_inputs,
            streams: setup.network.transport.is_stream(),
            cuts_hold_messages: setup.network.transport == Transport::Tcp,
            is_fire_and_forget: setup.protocol.meta().service == Service::FireAndForget,
            requests: requests_of(setup),
            tracks_success: world.monitor().is_some(),
            admin_commands: admin_commands(setup.protocol.meta(), nodes),
            cut_links: world.cut_links().collect(),
            follows_redirects: false,
            initial_requests: world
                .clients()
                .iter()
                .map(quorate_simulator::Client::own_request)
                .collect(),
        };
        let cluster = InitialCluster {
            node_states: (0..nodes).filter_map(|index| node_state_of(world, index)).collect(),
            messages: messages_of(world, &config),
            client_states: client_states_of(world),
            streams: streams_of(world, &config),
            monitor_state: world.monitor().map(|monitor| MonitorState {
                monitor: monitor.clone(),
                pending: world
                    .pending_properties()
                    .fold(0, |mask, index| mask | property_bit(index)),
            }),
            needs_boot: false,
        };
        Self {
            cluster,
            initial_statuses: world.verdicts().iter().map(|verdict| verdict.status).collect(),
            origin: Some(StartingPoint {
                setup: None,
                world: world.clone(),
                actions: Vec::new(),
                tick: world.now(),
            }),
            config,
        }
    }
}

/// Combines each of the protocol's requests with each key of the workload.
fn requests_of(setup: &Setup) -> Vec<(ModelRequest, Key)> {
    let requests = setup.protocol.model_requests(setup.nodes.into());
    let keys = Key::WORKLOAD.into_iter().take(setup.keys.into());
    keys.flat_map(|key| requests.iter().map(move |request| (*request, key))).collect()
}

fn node_state_of(world: &World, index: u16) -> Option<NodeState> {
    let process = world.processes().get(usize::from(index))?;
    let host = world.hosts().get(usize::from(index))?;
    let mut timers: Vec<_> = host.timers().collect();
    timers.sort_by_key(|timer| (timer.deadline, timer.started_at, timer.code));
    let time_remaining =
        |deadline: Tick| host.clock().local_duration(deadline.saturating_sub(world.now()));
    let timers = timers.iter().map(|timer| {
        let duration = time_remaining(timer.deadline);
        Timer { code: timer.code, min: duration, max: duration }
    });
    let write = |(image, held): (&Rc<dyn Any>, &[Effect])| PendingWrite {
        image: image.clone(),
        deferred_effects: held.to_vec(),
    };
    Some(NodeState {
        node: NodeId::new(index),
        process: process.clone(),
        timers: timers.collect(),
        writes: host.writes().map(write).map(Rc::new).collect(),
        disk: host.disk_mode(),
        is_wipe_pending: host.is_wipe_pending(),
        clock: host.clock().read(world.now()),
    })
}

/// Returns the open streams, except those that a partition has stalled.
fn streams_of(world: &World, config: &SearchConfig) -> Vec<(u16, u16)> {
    let streams = world.open_streams().filter(|(one, other)| !config.is_stalled(*one, *other));
    streams.map(|(one, other)| (one.code(), other.code())).collect()
}

fn messages_of(world: &World, config: &SearchConfig) -> Vec<Message> {
    let mut in_flight: Vec<_> =
        world.in_flight().filter(|it| it.loss.is_none() && !it.is_held).collect();
    in_flight.sort_by_key(|flight| (flight.id, flight.arrives_at));
    let message = |flight: &&quorate_simulator::InFlightMessage| {
        let content = match &flight.packet {
            Packet::Message(message) => Content::Message(message.clone()),
            Packet::Request(request) => Content::Request(request.command, request.context.clone()),
            Packet::Reply(..) => return None,
        };
        let (from, to) = (flight.id.from, flight.id.to);
        (!config.is_cut(from, to)).then_some(Message { from, to, content })
    };
    let disconnects = world.pending_disconnects();
    let disconnects =
        disconnects.map(|(to, from)| Message { from, to, content: Content::Disconnected });
    disconnects.chain(in_flight.iter().filter_map(message)).collect()
}

/// Returns the client states. A request is treated as complete if its response is in flight,
/// because the arrival time of a response does not affect any node.
fn client_states_of(world: &World) -> Vec<ClientState> {
    let response_in_flight = |id: RequestId| {
        world.in_flight().find_map(|flight| match &flight.packet {
            Packet::Reply(reply) => {
                let is_final = !matches!(reply.outcome, Outcome::Redirect(_));
                (reply.request == id && is_final && flight.loss.is_none())
                    .then(|| reply.context.clone())
            }
            Packet::Message(_) | Packet::Request(..) => None,
        })
    };
    let client_state = |client: &quorate_simulator::Client| {
        let pending = client.own_request().map(|command| command.id);
        let response = pending.and_then(response_in_flight);
        let pending = pending.filter(|_| response.is_none());
        let new_context = response.filter(|context| !context.numbers().is_empty());
        ClientState {
            sequence: client.sequence(),
            pending_sequence: pending.map_or(0, |id| id.sequence),
            choice: 0,
            context: new_context.unwrap_or_else(|| client.context().clone()),
        }
    };
    world.clients().iter().map(client_state).collect()
}

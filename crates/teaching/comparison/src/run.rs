//! Simulates one row, and notes what the client report cannot know: the leaders, the faults, and
//! the traffic during the probe.

use std::ops::Range;

use quorate_core::status::{Ability, ProtocolStatus};
use quorate_core::{NodeId, SortedMap, SortedSet, Status, Text, Tick};
use quorate_diagram::{ClientLanes, ClientMark};
use quorate_scenario::{Scenario, Sites, end_time};
use quorate_simulator::{
    Action, ActionFault, Caveat, ClientAnomaly, ClientFigures, ClientReport, Detail, Event,
    EventKind, Packet, PropertyStatus, Record, Run, Timestamp, World,
};

use crate::fault::{NetworkConditions, Periods, has_lasting_fault};
use crate::window::Window;
use crate::{Bottleneck, Fault, Figure, Region, Row};

/// The limit of one run, in units of [`World::work`].
pub(crate) const WORK_MAX: u64 = 4_000_000;
/// Simulating this many entries of a message takes about as long as an event does.
const ENTRIES_PER_EVENT: u64 = 4;

/// What the clients of one row experienced.
#[derive(Clone, PartialEq, Debug)]
pub struct RowResult {
    /// The client report.
    pub report: ClientReport,
    /// The figures of each of the row's [regions](Row::regions).
    pub regions: Vec<ClientFigures>,
    /// The requests of each region.
    pub lanes: ClientLanes,
    /// The first anomaly of each kind.
    pub anomalies: Vec<ClientAnomaly>,
    /// The faults, in order.
    pub faults: Vec<Fault>,
    /// The periods that the faults covered.
    pub disturbed: Vec<Range<Tick>>,
    /// The cluster when the probe's first request arrived, if one did.
    pub(crate) start: Option<Start>,
    /// The number of leaders that took over after that, or `None` if the protocol elects none.
    pub(crate) leader_changes: Option<u64>,
    /// The longest period from then on without a working leader or ring, if that can be known.
    pub(crate) leaderless: Option<Tick>,
    pub(crate) window: Window,
    /// The first time that a node's queues were too long for the timeouts.
    pub(crate) overload: Option<Text>,
    /// The violated properties.
    pub violations: Vec<Violation>,
    /// The fault, if any, after which the protocol no longer promises anything.
    pub lost_safety: Option<Caveat>,
    /// True if a request had to wait for a session.
    pub(crate) has_run_out_of_sessions: bool,
    /// True if requests timed out only at servers that were down, while the others could serve.
    pub(crate) has_only_waited_for_dead_servers: bool,
    /// The client timeout of the last probe.
    pub client_timeout: Tick,
    /// The time that the run reached.
    pub time: Tick,
    /// Its cost, in units of [`World::work`], including that of large messages.
    pub(crate) work: u64,
    /// False if the run stopped at a limit, so that the figures are incomplete.
    pub is_finished: bool,
    /// True if the run finished, and every check reached a verdict.
    pub is_conclusive: bool,
}

/// A violated property.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Violation {
    /// Its ID.
    pub property: &'static str,
    /// The assumption of the protocol that the run had broken, if any.
    pub assumption: Option<Text>,
}

/// The cluster when the probe's first request arrived.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Start {
    pub(crate) time: Tick,
    pub(crate) leader: Option<NodeId>,
    /// The node that should have led.
    pub(crate) favorite: Option<NodeId>,
    /// False if the protocol needs a leader or a ring, and had none.
    pub(crate) is_ready: bool,
}

/// A row that is being simulated.
pub struct RowRun {
    run: Run,
    record: Record,
    end: Timestamp,
    sites: Sites,
    regions: Vec<Region>,
    faults: Vec<Fault>,
    initial_network: NetworkConditions,
    has_changed_network: bool,
    disturbed: Periods,
    start: Option<Start>,
    /// Each epoch that has had an active leader, with that leader.
    leaders: SortedSet<(u64, NodeId)>,
    leaders_at_start: usize,
    /// `None` if the run's faults make the status of the cluster unreliable.
    leaderless: Option<Periods>,
    /// False once the protocol's status has shown that it needs neither a leader nor a ring.
    needs_leader: bool,
    /// The entries in all messages so far.
    entries_sent: u64,
    /// The node to which each session last sent a request.
    servers: SortedMap<NodeId, NodeId>,
    has_timed_out_at_live_server: bool,
    window: Window,
}

impl RowRun {
    /// Starts the row's run.
    #[must_use]
    pub fn new(row: &Row) -> Self {
        let run = row.scenario.start();
        let (_, probe) = row.last_probe();
        Self {
            initial_network: NetworkConditions::of(run.world()),
            run,
            record: Record::new(Detail::Steps),
            end: end_time(&row.scenario),
            sites: row.sites(),
            regions: row.regions(),
            faults: Vec::new(),
            has_changed_network: false,
            disturbed: Periods::default(),
            start: None,
            leaders: SortedSet::new(),
            leaders_at_start: 0,
            leaderless: has_only_clean_faults(&row.scenario).then(Periods::default),
            needs_leader: true,
            entries_sent: 0,
            servers: SortedMap::new(),
            has_timed_out_at_live_server: false,
            window: Window::of_probe(&probe),
        }
    }

    /// Simulates a row to its end.
    #[must_use]
    pub fn complete(row: &Row) -> RowResult {
        let mut run = Self::new(row);
        while !run.advance(WORK_MAX) {}
        run.finish()
    }

    /// Does about this much [work](World::work). Returns true once the run can do no more.
    pub fn advance(&mut self, work: u64) -> bool {
        let pause = self.run.world().work().saturating_add(work);
        while self.run.has_work_before(self.end) {
            let done = self.run.world().work();
            if done >= WORK_MAX || self.run.world().stall_reason().is_some() {
                break;
            }
            if done >= pause {
                return false;
            }
            self.read_usage();
            self.run.step(&mut self.record);
            while let Some(event) = self.record.events.pop_front() {
                self.observe(&event);
            }
        }
        self.read_usage();
        true
    }

    /// Reads the nodes' usage at each end of the window that comes before the next event.
    fn read_usage(&mut self) {
        while let Some(time) = self.window.next_reading(self.run.world())
            && !self.run.has_work_before(Timestamp::at(time))
        {
            self.window.read_usage(self.run.world(), time);
        }
    }

    fn observe(&mut self, event: &Event) {
        let is_action = matches!(event.kind, EventKind::Action(_));
        if is_action {
            self.observe_action(event);
        }
        self.observe_requests(event);
        self.window.count_messages(event);

        // Reading the cluster's status costs more than an event does. A leader can start to work
        // without a change of roles, but cannot stop.
        let is_leaderless = self.leaderless.as_ref().is_some_and(Periods::is_open);
        if is_action || changes_state(event) || is_leaderless {
            self.observe_cluster(event);
        }
        if self.start.is_none() && matches!(event.kind, EventKind::WorkloadRequest) {
            self.observe_start();
        }
    }

    fn observe_requests(&mut self, event: &Event) {
        for sent in &event.sent {
            self.entries_sent += sent.packet.payload().entries;
            let Packet::Request(request) = &sent.packet else { continue };
            let previous = self.servers.insert(request.command.id.client, sent.message.to);
            if let (EventKind::ClientTimeout, Some(server)) = (&event.kind, previous) {
                let status = self.run.world().processes()[server.index()].status;
                self.has_timed_out_at_live_server |= status == Status::Up;
            }
        }
    }

    fn observe_action(&mut self, event: &Event) {
        let world = self.run.world();
        self.faults.extend(Fault::of_event(event, world, &self.sites));
        let network = NetworkConditions::of(world);
        if world.now() == 0 {
            self.initial_network = network;
        } else {
            self.has_changed_network = network != self.initial_network;
        }
    }

    fn observe_cluster(&mut self, event: &Event) {
        let world = self.run.world();
        self.disturbed.note(world.now(), self.has_changed_network || has_lasting_fault(world));
        // The status of a store without a leader compares all its keys, which is slow.
        if let Some(leaderless) = self.leaderless.as_mut().filter(|_| self.needs_leader) {
            let has_leader = has_working_leader(world);
            self.needs_leader = has_leader.is_some();
            leaderless.note(world.now(), has_leader == Some(false));
        }
        if let Some(summary) = event.after.and_then(|after| after.summary)
            && summary.role.has_crown
        {
            self.leaders.insert((summary.epoch, event.location.expect("a state has a node")));
        }
    }

    fn observe_start(&mut self) {
        let world = self.run.world();
        let has_crown = |node: &NodeId| {
            let summary = world.processes()[node.index()].node.summary();
            summary.is_some_and(|summary| summary.role.has_crown)
        };
        self.leaders_at_start = self.leaders.len();
        self.start = Some(Start {
            time: world.now(),
            leader: world.leader().filter(has_crown),
            favorite: world.favored_node(),
            is_ready: has_working_leader(world) != Some(false),
        });
    }

    /// The simulator, for the sentences that describe an anomaly.
    #[must_use]
    pub const fn world(&self) -> &World {
        self.run.world()
    }

    /// Ends the run where it is.
    pub fn finish(&mut self) -> RowResult {
        let is_finished = !self.run.has_work_before(self.end);
        let reached = if is_finished { self.end } else { self.run.world().timestamp() };
        let is_history_known = self.run.finish(reached);
        let world = self.run.world();

        let clients = || self.regions.iter().map(|region| &*region.clients);
        let lanes = ClientLanes::new(world).grouped(clients());
        self.window.count_requests(&lanes);
        let violations = violations(world);
        RowResult {
            report: world.client_report(),
            regions: clients().map(|clients| world.client_figures(clients)).collect(),
            lanes,
            anomalies: world.anomalies(),
            faults: self.faults.clone(),
            disturbed: self.disturbed.within(&(0..reached.tick)),
            start: self.start,
            leader_changes: self.leader_changes(),
            leaderless: self.longest_leaderless_period(reached.tick),
            window: self.window.clone(),
            overload: world.overload().map(|overload| overload.text()),
            lost_safety: world.lost_safety(),
            has_run_out_of_sessions: world
                .clients()
                .iter()
                .any(quorate_simulator::Client::has_run_out_of_sessions),
            has_only_waited_for_dead_servers: !self.has_timed_out_at_live_server
                && self.could_always_serve(reached.tick),
            client_timeout: world.client_timeout(),
            time: reached.tick,
            work: world.work() + self.entries_sent / ENTRIES_PER_EVENT,
            is_finished,
            is_conclusive: is_finished
                && is_history_known
                && (world.passes() || !violations.is_empty()),
            violations,
        }
    }

    /// The status of all nodes, which tells what kind of protocol this is.
    fn status(&self) -> Option<ProtocolStatus> {
        let world = self.run.world();
        world.status(&Vec::from_iter((0..world.setup().nodes).map(NodeId::new)))
    }

    fn leader_changes(&self) -> Option<u64> {
        self.start?;
        let has_leaders =
            self.run.world().setup().protocol.meta().roles.iter().any(|role| role.has_crown);
        // The coordinator of transactions is not elected.
        let elects = has_leaders && !matches!(self.status(), Some(ProtocolStatus::Transaction(_)));
        elects.then_some((self.leaders.len() - self.leaders_at_start) as u64)
    }

    /// False if the protocol needs a leader or a ring, and may have lacked one.
    fn could_always_serve(&self, end: Tick) -> bool {
        match self.status() {
            Some(ProtocolStatus::Log(_) | ProtocolStatus::Ring(_)) => {
                self.longest_leaderless_period(end) == Some(0)
            }
            _ => self.leaderless.is_some(),
        }
    }

    fn longest_leaderless_period(&self, end: Tick) -> Option<Tick> {
        let (ProtocolStatus::Log(_) | ProtocolStatus::Ring(_)) = self.status()? else {
            return None;
        };
        let periods = self.leaderless.as_ref()?.within(&(self.start?.time..end));
        Some(periods.iter().map(|period| period.end - period.start).max().unwrap_or(0))
    }
}

fn violations(world: &World) -> Vec<Violation> {
    let violated = world.results().filter(|verdict| verdict.status == PropertyStatus::Violated);
    let violations = violated.map(|verdict| Violation {
        property: verdict.property.id,
        assumption: verdict
            .site
            .and_then(|site| site.assumption)
            .map(|assumption| assumption.text()),
    });
    violations.collect()
}

/// True if the event changed its node's status, role or epoch.
fn changes_state(event: &Event) -> bool {
    let [before, after] = [event.before, event.after].map(|snapshot| {
        snapshot
            .map(|node| (node.status, node.summary.map(|summary| (summary.role.id, summary.epoch))))
    });
    before != after
}

/// True if nodes are only ever stopped or cut off in both directions. Under any other fault, the
/// sides of the network do not tell whether a leader can reach its followers.
fn has_only_clean_faults(scenario: &Scenario) -> bool {
    let network = scenario.setup.network;
    let is_reliable =
        [network.loss, network.tail, network.duplication].iter().all(|rate| rate.numerator == 0);
    is_reliable
        && scenario.actions.iter().all(|scheduled| match &scheduled.action {
            Action::Cut { one_way, .. } => !one_way,
            Action::Delay { .. } => scheduled.at.tick == 0,
            Action::Crash(_)
            | Action::Start(_)
            | Action::Pause(_)
            | Action::Resume(_)
            | Action::ByRole(..)
            | Action::Isolate(_)
            | Action::Partition(_)
            | Action::Heal { .. }
            | Action::HealAll => true,
            action => action.fault() == ActionFault::None,
        })
}

/// Whether a leader can commit, or the largest side has installed one ring. Returns `None` if the
/// protocol needs neither.
fn has_working_leader(world: &World) -> Option<bool> {
    for side in world.running_sides().iter().rev() {
        match world.status(side)? {
            ProtocolStatus::Ring(ring) => return Some(ring.rings == 1 && ring.waiting == 0),
            ProtocolStatus::Log(log) => {
                let reach =
                    log.leader.and_then(|(node, _)| world.status(&world.neighbors(node, side)));
                if matches!(reach, Some(ProtocolStatus::Log(log)) if log.commit == Ability::Able) {
                    return Some(true);
                }
            }
            _ => return None,
        }
    }
    Some(false)
}

impl RowResult {
    /// The leader when the probe's first request arrived.
    #[must_use]
    pub fn leader(&self) -> Option<NodeId> {
        self.start?.leader
    }

    /// The busiest CPU or link in the second half of the last probe, if the run has costs.
    #[must_use]
    pub fn bottleneck(&self) -> Option<Bottleneck> {
        self.window.bottleneck()
    }

    /// True if every region was still being served reads, or writes, when the run ended. A stall
    /// that never ends then means a backlog, and not an outage.
    pub(crate) fn is_still_serving(&self, stall: Figure) -> bool {
        let since = self.time.saturating_sub(self.client_timeout);
        let is_recent = |mark: &ClientMark| {
            mark.operation.is_write() == (stall == Figure::WriteStall)
                && mark.operation.served_at() >= Some(since)
        };
        self.lanes.0.iter().all(|lane| lane.iter().any(is_recent))
    }

    /// True if the history is not linearizable, and no other anomaly explains that.
    pub(crate) fn is_only_nonlinearizable(&self) -> bool {
        matches!(self.anomalies[..], [ClientAnomaly::NotLinearizable(_)])
    }
}

impl Start {
    /// The leader, if it is not the node that should have led.
    pub(crate) fn unexpected_leader(self) -> Option<NodeId> {
        self.leader.filter(|leader| self.favorite.is_some_and(|favorite| favorite != *leader))
    }
}

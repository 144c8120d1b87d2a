//! Raft cluster setup and leader detection for the election experiments.
//!
//! The cluster is treated as a black box. Measurements use only each server's role and term, and
//! the messages in flight.

use quorate_core::time::MILLISECOND;
use quorate_core::{AnyProtocol, Meta, NodeId, Parameters, Status, Tick, TimerCode, Tone};
use quorate_simulator::{
    Action, Network, Packet, Record, Run, ScheduledAction, Setup, TimerAccuracy, Timestamp, World,
};

pub(crate) const PROTOCOL: &str = "raft";

/// The maximum simulated time to wait for a leader to be elected.
const ELECTION_TIME_MAX: Tick = 600 * quorate_core::time::SECOND;
/// The maximum number of events in one election. The limit bounds CPU time and is never reached
/// with realistic settings.
const EVENTS_MAX: u64 = 5_000_000;

/// The configuration of a Raft cluster.
#[derive(Clone, Copy)]
pub(crate) struct Cluster {
    /// The number of servers.
    pub(crate) nodes: u16,
    /// The minimum and maximum message delay.
    pub(crate) delay: (Tick, Tick),
    /// The minimum and maximum disk write latency.
    pub(crate) disk: (Tick, Tick),
    /// The precision of timers.
    pub(crate) timer_accuracy: TimerAccuracy,
    /// The minimum and maximum election timeout, in milliseconds.
    pub(crate) timeout: (u64, u64),
    /// The random seed.
    pub(crate) seed: u64,
}

impl Cluster {
    /// Builds the simulator setup. The leader's no-op entry is disabled so that logs do not change.
    pub(crate) fn setup(&self) -> Option<Setup> {
        let protocol: &'static dyn AnyProtocol = quorate_catalog::find(PROTOCOL)?;
        let meta = protocol.meta();
        let mut parameters = Parameters::defaults(meta);
        let (min, max) = self.timeout;
        for (id, value) in timing_parameters(min, max).into_iter().chain([("noop", 0)]) {
            parameters.set(meta, parameter_index(meta, id), value);
        }
        let setup = Setup::new(protocol, self.seed);
        let network = Network { delay: self.delay, ..setup.network };
        Some(Setup {
            nodes: self.nodes,
            clients: 0,
            workload: 0,
            disk: self.disk,
            timer_accuracy: self.timer_accuracy,
            parameters,
            network,
            ..setup
        })
    }
}

/// Returns the Raft parameters for an election timeout range. The heartbeat interval is half the
/// minimum timeout.
pub(crate) fn timing_parameters(min: u64, max: u64) -> [(&'static str, u32); 3] {
    let milliseconds = |duration: u64| u32::try_from(duration).unwrap_or(u32::MAX);
    [
        ("electionmin", milliseconds(min)),
        ("electionmax", milliseconds(max)),
        ("heartbeat", milliseconds(min / 2).max(1)),
    ]
}

/// Returns actions that initialize the servers with logs of different lengths. The first server has
/// the longest log.
pub(crate) fn different_logs(nodes: u16) -> impl Iterator<Item = ScheduledAction> {
    (0..nodes).map(move |index| {
        let text = vec!["1"; usize::from(nodes - index)].join("-");
        let action = Action::InitialDisk { node: NodeId::new(index), text };
        ScheduledAction { at: Timestamp::default(), action }
    })
}

/// Looks up a timer by ID.
pub(crate) fn timer(meta: &Meta, id: &str) -> TimerCode {
    let kind = meta.timers.iter().take_while(|timer| timer.id != id).count();
    TimerCode { kind: u8::try_from(kind).unwrap_or(u8::MAX), subject: 0 }
}

/// Returns the index of a parameter, or an out-of-range index if the protocol does not have it.
pub(crate) fn parameter_index(meta: &Meta, id: &str) -> usize {
    meta.parameters.iter().take_while(|parameter| parameter.id != id).count()
}

/// Returns the ID and term of the live leader with the highest term.
pub(crate) fn leader(world: &World) -> Option<(NodeId, u64)> {
    let live_processes =
        world.processes().iter().zip(0..).filter(|(process, _)| process.status == Status::Up);
    let leaders = live_processes.filter_map(|(process, index)| {
        let summary = process.node.summary().filter(|summary| summary.role.id == "leader")?;
        Some((NodeId::new(index), summary.epoch))
    });
    leaders.max_by_key(|(_, term)| *term)
}

/// Returns the highest term on any live server.
pub(crate) fn highest_term(world: &World) -> u64 {
    let live_processes = world.processes().iter().filter(|process| process.status == Status::Up);
    live_processes
        .filter_map(|process| process.node.summary())
        .map(|summary| summary.epoch)
        .max()
        .unwrap_or(0)
}

/// The outcome of an election.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Election {
    /// A leader was elected.
    Completed(ElectionTimes),
    /// No leader was elected within ten minutes.
    TimedOut,
}

impl Election {
    /// Returns the duration in milliseconds, or infinity if the election timed out.
    pub(crate) fn milliseconds(self, time: impl Fn(ElectionTimes) -> Tick) -> f64 {
        match self {
            Self::Completed(elected) => time(elected) as f64 / MILLISECOND as f64,
            Self::TimedOut => f64::INFINITY,
        }
    }
}

/// The timestamps of a completed election.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct ElectionTimes {
    /// The time at which the new leader received a majority of the votes.
    pub(crate) won_at: Tick,
    /// The time by which every live server had received the new leader's first heartbeat.
    pub(crate) announced_at: Tick,
}

/// Runs until a leader with a term above `term` is elected and every live follower has received its
/// first heartbeat. Returns `None` if the event limit is reached.
pub(crate) fn run_election(run: &mut Run, term: u64) -> Option<Election> {
    let mut record = Record::default();
    let limit = run.world().events().saturating_add(EVENTS_MAX);
    let end = run.world().now().saturating_add(ELECTION_TIME_MAX);
    let mut tracker: Option<HeartbeatTracker> = None;
    while run.world().events() < limit {
        if run.world().now() > end || !run.step(&mut record) {
            return Some(Election::TimedOut);
        }
        let world = run.world();
        let Some((leader, leader_term)) =
            leader(world).filter(|(_, leader_term)| *leader_term > term)
        else {
            tracker = None;
            continue;
        };
        if tracker.as_ref().is_none_or(|tracker| tracker.term != leader_term) {
            tracker = Some(HeartbeatTracker::new(world, leader, leader_term));
        }
        let elected = tracker.as_mut().and_then(|tracker| tracker.observe(world));
        if let Some(elected) = elected {
            return Some(Election::Completed(elected));
        }
    }
    None
}

/// Tracks which followers have received a heartbeat from the current leader.
struct HeartbeatTracker {
    leader: NodeId,
    term: u64,
    won_at: Tick,
    /// The arrival time of the leader's first heartbeat at each server, once known.
    arrivals: Vec<Option<Tick>>,
}

impl HeartbeatTracker {
    fn new(world: &World, leader: NodeId, term: u64) -> Self {
        Self { leader, term, won_at: world.now(), arrivals: vec![None; world.processes().len()] }
    }

    /// Records the heartbeats in flight. Returns the election's timestamps once every live follower
    /// has received a heartbeat.
    fn observe(&mut self, world: &World) -> Option<ElectionTimes> {
        let kinds = world.setup().protocol.meta().message_kinds;
        for flight in world.in_flight().filter(|flight| flight.id.from == self.leader) {
            let Packet::Message(message) = &flight.packet else { continue };
            let tone = kinds.get(message.kind()).map(|kind| kind.tone);
            let first = self.arrivals.get_mut(flight.id.to.index());
            if let Some(first) = first.filter(|_| !flight.id.to.is_client())
                && matches!(tone, Some(Tone::Leader | Tone::Heartbeat))
                && flight.sent_at >= self.won_at
            {
                *first = Some(
                    first.map_or(flight.arrives_at, |earliest| earliest.min(flight.arrives_at)),
                );
            }
        }
        let mut announced_at = self.won_at;
        for (index, process) in world.processes().iter().enumerate() {
            if process.status != Status::Up || index == self.leader.index() {
                continue;
            }
            let follows = process.node.summary().is_some_and(|summary| summary.epoch == self.term);
            announced_at =
                announced_at.max(self.arrivals.get(index).copied().flatten().filter(|_| follows)?);
        }
        (world.now() >= announced_at).then_some(ElectionTimes { won_at: self.won_at, announced_at })
    }
}

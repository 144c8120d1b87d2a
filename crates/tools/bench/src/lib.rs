//! # What is measured, and against what
//!
//! Speed is stated beside a peer that does the same work in the same process, as a ratio: absolute
//! figures say more about the machine than about the code.
//!
//! - [`visualizer_workload`]: what RaftScope simulates: five servers, a client request every 100 ms
//!   of virtual time, no faults. Its unit is simulated seconds per second of processor time.
//! - [`bare_commits`]: three bare state machines, a window of commands at a time, in memory,
//!   without any world; the peer is crate `raft` ([`peer`]).
//! - [`replicated_log`]: Multi-Paxos with several commands under way; the peer is `omnipaxos`.
//! - [`world_commits`]: the same with the whole world around: queue, network, clocks, clients.
//! - [`ring_deliveries`]: a ring of 16 under load, with the whole world around it.
//! - [`membership`]: a thousand members that watch over each other; the peer is crate `foca`,
//!   without loss and with some.
//! - [`rumor`]: a rumor among a thousand sites and among ten thousand, until nobody tells it.
//! - [`explore_two_phase`]: every state of two-phase commit; the peer is crate `stateright`
//!   ([`two_phase`]). Its unit is different states per second, and bytes per state.
//! - [`histories`]: the check of linearizability; the peer is crate `porcupine-rs`.
//! - [`long_timeline`]: how long it takes to go anywhere in a run of a million events.
//!
//! Run `cargo run --release -p quorate-bench` for the native half. `cargo xtask bench` measures the
//! same workloads as wasm under Node, too, compiled as the page is.

#[cfg(not(target_arch = "wasm32"))]
pub mod actors;
pub mod histories;
#[cfg(not(target_arch = "wasm32"))]
pub mod membership;
#[cfg(not(target_arch = "wasm32"))]
pub mod peer;
#[cfg(all(feature = "porcupine", not(target_arch = "wasm32")))]
pub mod porcupine;
#[cfg(not(target_arch = "wasm32"))]
pub mod replicated_log;
#[cfg(not(target_arch = "wasm32"))]
pub mod two_phase;

use quorate_explore::{Exploration, Limits, Progress, Search, Status};
use quorate_models::Model;
use quorate_proto::bare::Bare;
use quorate_proto::time::{MILLISECOND, SECOND};
use quorate_proto::{
    AnyProtocol, Command, Key, NodeId, Operation, Parameters, Position, RequestId, Tick, TimerCode,
};
use quorate_sim::{Action, Record, Run, Scheduled, Setup, Stamp, Timeline};

/// The protocol of this identifier.
///
/// # Panics
/// If the catalog has none.
#[must_use]
pub fn protocol(id: &str) -> &'static dyn AnyProtocol {
    quorate_catalog::PROTOCOLS
        .iter()
        .copied()
        .find(|protocol| protocol.meta().id == id)
        .expect("a protocol of the catalog")
}

/// RaftScope's workload, as a run that can be carried on: five servers with its message delays and
/// election timeouts, one client that asks every 100 ms, disks without delay.
#[must_use]
pub fn visualizer_workload(watched: bool) -> Run {
    let mut setup = Setup::new(protocol("raft"), 1);
    setup.nodes = 5;
    setup.clients = 1;
    setup.workload = 100 * MILLISECOND;
    setup.disk = (0, 0);
    setup.network.delay = (10 * MILLISECOND, 15 * MILLISECOND);
    if watched { Run::new(&setup, &[]) } else { Run::unwatched(&setup, &[]) }
}

/// Carries a run on by so much virtual time; gives the number of events.
pub fn carry_on(run: &mut Run, span: Tick) -> u64 {
    let before = run.world().events();
    let end = Stamp::at(run.world().now() + span);
    run.run_until(end, u64::MAX, &mut Record::default());
    run.world().events() - before
}

/// Commits `rounds` times `window` commands on three bare Raft servers; gives messages handed over.
#[must_use]
pub fn bare_commits(window: u16, rounds: u32) -> u64 {
    replicate(Bare::new(protocol("raft"), 3), window, rounds)
}

/// More messages than a window of commands takes.
const MANY: u64 = 1_000_000;

/// The replicated command: each of `window` clients asks in turn.
fn command(round: u32, client: u16) -> Command {
    let id = RequestId { client: NodeId::client(client), sequence: round + 1 };
    Command { id, operation: Operation::Set { key: Key::X, value: i64::from(round) } }
}

/// Elects the first node, and lets it replicate `rounds` times `window` commands; gives messages
/// handed over. Panics if a command is not answered.
fn replicate(mut cluster: Bare, window: u16, rounds: u32) -> u64 {
    let leader = NodeId::new(0);
    cluster.start_all();
    cluster.fire(leader, TimerCode { kind: 0, subject: 0 });
    cluster.settle(MANY);
    let before = cluster.handed;
    for round in 0..rounds {
        cluster.replies.clear();
        cluster.deliveries.iter_mut().for_each(Vec::clear);
        for client in 0..window {
            cluster.request(leader, &command(round, client));
        }
        cluster.settle(MANY);
        assert_eq!(cluster.replies.len(), usize::from(window));
    }
    cluster.handed - before
}

/// Commits about `commands` one after the other with the whole world around three servers of a
/// protocol; gives how many a client saw answered.
#[must_use]
pub fn world_commits(id: &str, commands: u64) -> usize {
    let mut setup = Setup::new(protocol(id), 1);
    setup.nodes = 3;
    setup.clients = 1;
    setup.workload = 1;
    setup.disk = (0, 0);
    setup.network.delay = (10, 10);
    let mut run = Run::unwatched(&setup, &[]);
    let answered = |run: &Run| {
        run.world().clients().iter().map(|client| client.operations().len()).sum::<usize>()
    };
    while (answered(&run) as u64) < commands {
        carry_on(&mut run, SECOND / 100);
    }
    answered(&run)
}

/// Sends messages round a ring of 16 processors; gives how often one was delivered.
///
/// # Panics
/// If anybody has not delivered all of them.
#[must_use]
pub fn ring_deliveries(messages: u64) -> u64 {
    let mut setup = Setup::new(protocol("totem"), 1);
    (setup.nodes, setup.clients, setup.workload, setup.disk) = (16, 1, 0, (0, 0));
    setup.network.delay = (10, 10);
    // A rotation takes 160 microseconds: some 30 messages come in each.
    let request = |turn: u64| {
        let to = Some(NodeId::new((turn % 16) as u16));
        let operation = Operation::Set { key: Key::X, value: 1 };
        let action = Action::Request { client: NodeId::client(0), to, operation };
        Scheduled { at: Stamp::at(SECOND + 5 * turn), action }
    };
    let requests: Vec<Scheduled> = (0..messages).map(request).collect();
    let mut run = Run::unwatched(&setup, &requests);
    carry_on(&mut run, SECOND + 5 * messages + 10 * MILLISECOND);
    for process in run.world().processes() {
        let view = process.node.view(&setup.parameters);
        let last = view.strips.first().and_then(|strip| strip.cells.last());
        let last = last.map(|cell| (cell.position, cell.settled));
        assert!(matches!(last, Some((Position::Pair(_, number), true)) if number == messages));
    }
    messages * u64::from(setup.nodes)
}

/// A rumor among so many sites, from the client that brings it until nobody tells it any more;
/// gives the number of events.
///
/// # Panics
/// If hardly anybody heard it.
#[must_use]
pub fn rumor(sites: u16, watched: bool) -> u64 {
    let mut setup = Setup::new(protocol("rumor"), 1);
    (setup.nodes, setup.clients, setup.workload) = (sites, 1, 0);
    let operation = Operation::Set { key: Key::X, value: 1 };
    let (client, to) = (NodeId::client(0), Some(NodeId::new(0)));
    let request = Scheduled { at: Stamp::at(0), action: Action::Request { client, to, operation } };
    let mut run =
        if watched { Run::new(&setup, &[request]) } else { Run::unwatched(&setup, &[request]) };
    // Pushing sites without news set no timers: when nothing is left to happen, all are quiet.
    while run.next_tick().is_some() {
        carry_on(&mut run, SECOND);
    }
    let roles = run.world().processes().iter().filter_map(|process| process.node.summary());
    let quiet = roles.filter(|summary| summary.role.id == "removed").count();
    assert!(quiet > usize::from(sites) / 2);
    run.world().events()
}

/// A time line of Raft with at least this many events.
#[must_use]
pub fn long_timeline(events: u64) -> Timeline {
    let mut setup = Setup::new(protocol("raft"), 1);
    setup.nodes = 5;
    setup.clients = 2;
    setup.workload = 50 * MILLISECOND;
    let mut timeline = Timeline::new(&setup, &[]);
    while timeline.world().events() < events {
        let tick = timeline.clock() + 10 * SECOND;
        timeline.advance(tick, events);
    }
    timeline
}

/// Explores two-phase commit with so many participants to its last state.
///
/// # Panics
/// If there is no such model, or its property is violated.
#[must_use]
pub fn explore_two_phase(managers: u32, search: Search, threads: u16) -> Progress {
    let model = Model::find("two-phase").expect("a model");
    let meta = model.protocol.meta();
    let mut parameters = Parameters::defaults(meta);
    parameters.set(meta, 0, managers);
    let limits = Limits { search, states: u64::MAX, bytes: u64::MAX, ..Limits::default() };
    let start = || Exploration::new(model.space(parameters), limits);
    let mut exploration = Exploration::in_parallel(threads, &start, &|| false);
    while exploration.advance(4_096) == Status::Running {}
    assert_eq!(exploration.status(), Status::Complete);
    exploration.progress()
}

//! # Benchmarks
//!
//! Absolute numbers depend mostly on the machine. Where possible, results are therefore reported
//! relative to a baseline crate that does the same work in the same process.
//!
//! - [`raftscope_workload`]: RaftScope's workload of five servers, one request per 100 ms and no
//!   faults. Measured in simulated seconds per CPU second.
//! - [`in_memory_commits`]: commit throughput of three in-memory Raft state machines, without the
//!   simulator. The baseline is `raft` ([`raft_baseline`]).
//! - [`replicated_log`]: pipelined Multi-Paxos. The baseline is `omnipaxos`.
//! - [`simulator_commits`]: commit throughput in the full simulator, including the network, clocks
//!   and clients.
//! - [`ring_deliveries`]: a 16-node Totem ring under load, in the full simulator.
//! - [`membership`]: failure detection among 1,000 members, with and without packet loss. The
//!   baseline is `foca`.
//! - [`rumor`]: rumor spreading among 1,000 and 10,000 nodes, run to quiescence.
//! - [`explore_protocol`]: model checking of Basic Paxos and Raft, on one and two threads.
//! - [`explore_two_phase`]: exhaustive model checking of two-phase commit. The baseline is
//!   `stateright` ([`two_phase`]). Measured in distinct states per second and bytes per state.
//! - [`histories`]: linearizability checking. The baseline is `porcupine-rs`.
//! - [`long_timeline`]: seek latency in a run of a million events.
//!
//! `cargo run --release -p quorate-bench` runs the native benchmarks. `cargo xtask bench` also runs
//! the WebAssembly benchmarks under Node.js, using the web app's build profile.

#[cfg(not(target_arch = "wasm32"))]
pub mod actors;
#[cfg(not(target_arch = "wasm32"))]
mod application;
pub mod histories;
#[cfg(not(target_arch = "wasm32"))]
pub mod membership;
#[cfg(all(feature = "porcupine", not(target_arch = "wasm32")))]
pub mod porcupine;
#[cfg(not(target_arch = "wasm32"))]
pub mod raft_baseline;
#[cfg(not(target_arch = "wasm32"))]
pub mod replicated_log;
#[cfg(not(target_arch = "wasm32"))]
pub mod two_phase;

use quorate_core::manual_cluster::ManualCluster;
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{
    AnyProtocol, Command, Key, NodeId, Operation, Parameters, Position, RequestId, Tick, TimerCode,
};
use quorate_model_checker::{Bound, Exploration, Limits, Progress, StateSpace, Status};
use quorate_reference_models::Model;
use quorate_simulator::{Action, Record, Run, ScheduledAction, Setup, Timeline, Timestamp};

/// Looks up a protocol by ID.
///
/// # Panics
///
/// If the protocol is not in the catalog.
#[must_use]
pub fn protocol(id: &str) -> &'static dyn AnyProtocol {
    quorate_catalog::PROTOCOLS
        .iter()
        .copied()
        .find(|protocol| protocol.meta().id == id)
        .expect("the protocol is in the catalog")
}

/// Creates a run with five servers, one request per 100 ms and no disk latency. The message delays
/// and election timeouts match RaftScope's.
#[must_use]
pub fn raftscope_workload(check_properties: bool) -> Run {
    let mut setup = Setup::new(protocol("raft"), 1);
    setup.nodes = 5;
    setup.clients = 1;
    setup.workload = 100 * MILLISECOND;
    setup.disk = (0, 0);
    setup.network.delay = (10 * MILLISECOND, 15 * MILLISECOND);
    if check_properties { Run::new(&setup, &[]) } else { Run::unchecked(&setup, &[]) }
}

/// Advances a run by `duration` of simulated time and returns the number of events.
pub fn run_for(run: &mut Run, duration: Tick) -> u64 {
    let before = run.world().events();
    let end = Timestamp::at(run.world().now() + duration);
    run.run_until(end, u64::MAX, &mut Record::default());
    run.world().events() - before
}

/// Commits `rounds * window` commands on three Raft servers without the simulator. Returns the
/// number of messages delivered.
#[must_use]
pub fn in_memory_commits(window: u16, rounds: u32) -> u64 {
    replicate(ManualCluster::new(protocol("raft"), 3), window, rounds)
}

/// An upper bound on the number of messages needed to commit one window of commands.
const MESSAGES_MAX: u64 = 1_000_000;

/// Returns the command that `client` submits in `round`.
fn command(round: u32, client: u16) -> Command {
    let id = RequestId { client: NodeId::client(client), sequence: round + 1 };
    Command { id, operation: Operation::Set { key: Key::X, value: i64::from(round) } }
}

/// Elects the first node as leader and replicates `rounds * window` commands. Returns the number of
/// messages delivered. Panics if a command receives no response.
fn replicate(mut cluster: ManualCluster, window: u16, rounds: u32) -> u64 {
    let leader = NodeId::new(0);
    cluster.start_all();
    cluster.fire(leader, TimerCode { kind: 0, subject: 0 });
    cluster.deliver_all(MESSAGES_MAX);
    let before = cluster.delivered_count;
    for round in 0..rounds {
        cluster.replies.clear();
        cluster.deliveries.iter_mut().for_each(Vec::clear);
        for client in 0..window {
            cluster.request(leader, &command(round, client));
        }
        cluster.deliver_all(MESSAGES_MAX);
        assert_eq!(cluster.replies.len(), usize::from(window));
    }
    cluster.delivered_count - before
}

/// Commits about `commands` commands, one at a time, on three simulated servers. Returns the number
/// of client operations.
#[must_use]
pub fn simulator_commits(id: &str, commands: u64) -> usize {
    let mut setup = Setup::new(protocol(id), 1);
    setup.nodes = 3;
    setup.clients = 1;
    setup.workload = 1;
    setup.disk = (0, 0);
    setup.network.delay = (10, 10);
    let mut run = Run::unchecked(&setup, &[]);
    let operation_count = |run: &Run| {
        run.world().clients().iter().map(|client| client.operations().len()).sum::<usize>()
    };
    while (operation_count(&run) as u64) < commands {
        run_for(&mut run, SECOND / 100);
    }
    operation_count(&run)
}

/// Broadcasts messages on a 16-node Totem ring and returns the number of deliveries.
///
/// # Panics
///
/// If a node fails to deliver every message.
#[must_use]
pub fn ring_deliveries(messages: u64) -> u64 {
    let mut setup = Setup::new(protocol("totem"), 1);
    (setup.nodes, setup.clients, setup.workload, setup.disk) = (16, 1, 0, (0, 0));
    setup.network.delay = (10, 10);
    // A token rotation takes 160 microseconds, during which about 30 messages arrive.
    let request = |index: u64| {
        let to = Some(NodeId::new((index % 16) as u16));
        let operation = Operation::Set { key: Key::X, value: 1 };
        let action = Action::Request { client: NodeId::client(0), to, operation };
        ScheduledAction { at: Timestamp::at(SECOND + 5 * index), action }
    };
    let requests: Vec<ScheduledAction> = (0..messages).map(request).collect();
    let mut run = Run::unchecked(&setup, &requests);
    run_for(&mut run, SECOND + 5 * messages + 10 * MILLISECOND);
    for process in run.world().processes() {
        let view = process.node.view(&setup.parameters);
        let last = view.cell_rows.first().and_then(|row| row.cells.last());
        let last = last.map(|cell| (cell.position, cell.committed));
        assert!(matches!(last, Some((Position::Pair(_, number), true)) if number == messages));
    }
    messages * u64::from(setup.nodes)
}

/// Spreads a rumor among `sites` nodes until the cluster is quiescent. Returns the number of
/// events.
///
/// # Panics
///
/// If the rumor does not reach a majority.
#[must_use]
pub fn rumor(sites: u16, check_properties: bool) -> u64 {
    let mut setup = Setup::new(protocol("rumor"), 1);
    (setup.nodes, setup.clients, setup.workload) = (sites, 1, 0);
    let operation = Operation::Set { key: Key::X, value: 1 };
    let (client, to) = (NodeId::client(0), Some(NodeId::new(0)));
    let request =
        ScheduledAction { at: Timestamp::at(0), action: Action::Request { client, to, operation } };
    let mut run = if check_properties {
        Run::new(&setup, &[request])
    } else {
        Run::unchecked(&setup, &[request])
    };
    // In push mode, idle nodes set no timers, so the event queue eventually empties.
    while run.next_tick().is_some() {
        run_for(&mut run, SECOND);
    }
    let summaries = run.world().processes().iter().filter_map(|process| process.node.summary());
    let removed_count = summaries.filter(|summary| summary.role.id == "removed").count();
    assert!(removed_count > usize::from(sites) / 2);
    run.world().events()
}

/// Returns a Raft timeline with at least `events` events.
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

/// Exhaustively checks two-phase commit with the given number of participants.
///
/// # Panics
///
/// If the model is missing or its property is violated.
#[must_use]
pub fn explore_two_phase(participant_count: u32) -> Progress {
    let model = Model::find("two-phase").expect("the two-phase model should exist");
    let meta = model.protocol.meta();
    let mut parameters = Parameters::defaults(meta);
    parameters.set(meta, 0, participant_count);
    let limits = Limits { states: u64::MAX, bytes: u64::MAX, ..Limits::default() };
    let mut exploration = Exploration::new(model.space(parameters), limits);
    assert_eq!(exploration.advance(u64::MAX), Status::Complete);
    exploration.progress()
}

/// The number of states in `stateright`'s Paxos example with three servers and three clients.
pub const STATE_LIMIT: u64 = 1_194_428;

/// Runs the model checker on a three-node cluster of a built-in protocol, like `quorate explore`.
/// Stops after [`STATE_LIMIT`] states.
///
/// # Panics
///
/// If the search ends before it reaches that limit.
#[must_use]
pub fn explore_protocol(id: &str, clients: u16, threads: u16) -> Progress {
    let setup = Setup { nodes: 3, clients, workload: 0, ..Setup::new(protocol(id), 1) };
    let space =
        || StateSpace::at_time(&setup, &[], Timestamp::at(0)).expect("the run should start");
    let limits = Limits { states: STATE_LIMIT, ..Limits::default() };
    let mut exploration = Exploration::new(space(), limits);
    assert_eq!(exploration.run(threads, &space, |_| true), Status::Bounded(Bound::States));
    exploration.progress()
}

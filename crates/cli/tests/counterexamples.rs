//! A property-based test: the simulator reproduces every counterexample of the model checker.

use quorate_catalog::{PROTOCOLS, templates};
use quorate_core::random::{Purpose, Random, below};
use quorate_core::{AnyProtocol, Language, NodeId};
use quorate_model_checker::{Counterexample, Exploration, Limits, Search, StateSpace, Status};
use quorate_protocol_harness::{play, violations};
use quorate_scenario::{Scenario, decode, link, script};
use quorate_simulator::{Action, DiskMode, Record, Run, ScheduledAction, Setup, Timestamp};
use quorate_test_tiers::by_tier;

/// Generates a starting point and the limits of a search. Every fourth search checks liveness.
fn generate(protocol: &'static dyn AnyProtocol, seed: u64) -> (Scenario, Limits) {
    let mut draws = 0;
    let mut pick = |count: usize| {
        draws += 1;
        below(Random::new(seed).draw(Purpose::Choice, 0, 0, draws), count as u64) as usize
    };
    let meta = protocol.meta();
    let liveness = seed.is_multiple_of(4);
    let mut setup = Setup::new(protocol, seed);
    setup.nodes = if liveness { 2 } else { 2 + pick(2) as u16 }.max(*meta.nodes.start());
    setup.clients = 1 + pick(2) as u16;
    setup.keys = 1 + pick(2) as u8;
    setup.workload = [0, 0, 100_000][pick(3)];
    setup.disk = [(0, 0), (1_000, 1_000)][pick(2)];
    setup.network.fifo |= pick(4) == 0;
    for _ in 0..meta.bugs.len().min(3) {
        setup.bugs = setup.bugs.with(pick(meta.bugs.len()), true);
    }
    let mode = [DiskMode::Healthy, DiskMode::Torn, DiskMode::LosesWrites][pick(3)];
    let action = Action::Disk { node: NodeId::new(pick(2) as u16), mode };
    let actions = vec![ScheduledAction { at: Timestamp::at(0), action }];
    let end = Some(Timestamp::at([1, 500_000][pick(2)]));
    let limits = Limits {
        states: 1_500,
        crashes: Some(pick(2) as u16),
        losses: Some(pick(2) as u16),
        ..Limits::default()
    };
    let limits = if liveness {
        Limits {
            liveness,
            timers: [None, Some(1), Some(2)][pick(3)],
            admin_commands: Some(0),
            ..limits
        }
    } else {
        Limits {
            search: Search::Random { seed },
            depth: Some(40),
            timers: Some(4),
            requests: Some(3),
            duplicates: Some(pick(2) as u16),
            ..limits
        }
    };
    (Scenario { actions, end, ..Scenario::new(setup) }, limits)
}

/// True if the replay, written as a script and parsed again, shows the counterexample.
fn is_reproduced(start: &Scenario, found: &Counterexample) -> bool {
    let Some(replay) = &found.replay else { return false };
    let scenario =
        Scenario { actions: replay.actions.clone(), end: Some(replay.end), ..start.clone() };
    let scenario = decode(&script(&scenario), PROTOCOLS).expect("the replay parses").scenario;
    if found.cycle_start.is_none() {
        return violations(&play(&scenario)).contains(&found.property);
    }
    let mut run = Run::new(&scenario.setup, &scenario.actions);
    let mut states = replay.iteration_boundaries.iter().map(|boundary| {
        run.run_until(*boundary, u64::MAX, &mut Record::default());
        (run.world().digest_of_nodes(), run.world().last_reached(found.property))
    });
    let first = states.next().expect("a cycle has a start");
    states.all(|state| state == first)
}

/// Returns the number of safety and of liveness counterexamples.
fn check_counterexamples(seeds: Vec<u64>) -> [usize; 2] {
    quorate_custom_protocol::install();
    let templates = templates().map(|template| {
        template.scenario(Language::English).expect("the template compiles").setup.protocol
    });
    let mut failures = Vec::new();
    let mut safety_count = 0;
    let mut liveness_count = 0;
    for protocol in PROTOCOLS.iter().copied().chain(templates) {
        for &seed in &seeds {
            let (start, limits) = generate(protocol, seed);
            if start.validation_error().is_some() {
                continue;
            }
            let space =
                StateSpace::at_time(&start.setup, &start.actions, start.end.unwrap_or_default());
            let mut exploration = Exploration::new(space.expect("a supported start"), limits);
            while exploration.advance(1_000) == Status::Running {}
            let Some(found) = exploration.first_violation() else { continue };
            safety_count += usize::from(found.cycle_start.is_none() && found.steps() > 0);
            liveness_count += usize::from(found.cycle_start.is_some());
            if !is_reproduced(&start, found) {
                failures.push(format!("{} in {} with {limits:?}", found.property, link(&start)));
            }
        }
    }
    assert!(failures.is_empty(), "not reproduced:\n{}", failures.join("\n"));
    [safety_count, liveness_count]
}

#[test]
fn counterexamples_replay_in_the_simulator() {
    let [safety, liveness] = check_counterexamples(by_tier(vec![0, 1, 4, 8], (0..200).collect()));
    assert!(safety >= by_tier(1, PROTOCOLS.len()) && liveness > 0, "only {safety} and {liveness}");
}

#[test]
fn message_resent_after_a_disconnect_is_replayed() {
    check_counterexamples(vec![9]);
}

#[test]
fn session_context_is_replayed() {
    check_counterexamples(vec![66]);
}

#[test]
fn loss_of_the_second_of_two_identical_messages_is_replayed() {
    check_counterexamples(vec![71]);
}

#[test]
fn timer_that_is_due_at_the_start_does_not_prevent_a_replay() {
    quorate_catalog::install();
    // C's view-change timer expires at exactly 500 ms, but the violation needs C in view 0.
    let start = decode("1.pbft.n3.x43.w0~0.disk.A.lie~500.end", PROTOCOLS).unwrap().scenario;
    let space = StateSpace::at_time(&start.setup, &start.actions, start.end.unwrap()).unwrap();
    let limits =
        Limits { crashes: Some(1), timers: Some(0), requests: Some(0), ..Limits::default() };
    let mut exploration = Exploration::new(space, limits);
    while exploration.advance(1_000) == Status::Running {}
    assert!(is_reproduced(&start, exploration.first_violation().expect("a violation")));
}

//! Checks that breadth-first model checking finds a shortest counterexample for each of several
//! injectable bugs. Replaying a counterexample must violate the same property. With the bug
//! disabled, the same search must find no violation.

use quorate_catalog::{PROTOCOLS, find};
use quorate_model_checker::{
    Counterexample, Exploration, Limits, Move, Search, StateSpace, Status,
};
use quorate_scenario::{Scenario, decode, link};
use quorate_simulator::{Action, PropertyStatus, Record, Run, ScheduledAction, Setup, Timestamp};
use quorate_test_tiers::by_tier;

const STATES_MAX: u64 = 60_000;

fn setup(protocol: &str, bug: Option<&str>, disk_latency: u64) -> Setup {
    let protocol = find(protocol).expect("known protocol");
    let mut setup = Setup::new(protocol, 1);
    setup.nodes = 3;
    setup.clients = 2;
    setup.workload = 0;
    setup.disk = (disk_latency, disk_latency);
    if let Some(bug) = bug {
        let bug_index = protocol.meta().bugs.iter().position(|candidate| candidate.id == bug);
        setup.bugs = setup.bugs.with(bug_index.expect("known bug"), true);
    }
    setup
}

fn explore(setup: &Setup, limits: Limits) -> Exploration {
    let space =
        StateSpace::at_time(setup, &[], Timestamp::at(1)).expect("start state is reachable");
    let mut exploration = Exploration::new(space, limits);
    while exploration.advance(1_000) == Status::Running {}
    exploration
}

fn limits(requests: u16) -> Limits {
    Limits {
        crashes: Some(1),
        timers: Some(2),
        requests: Some(requests),
        states: STATES_MAX,
        ..Limits::default()
    }
}

fn assert_replays(setup: &Setup, found: &Counterexample) {
    let replay = found.replay.as_ref().expect("counterexample has a replay");
    let mut run = Run::new(setup, &replay.actions);
    assert!(run.run_until(replay.end, 1_000_000, &mut Record::default()));
    let mut verdicts = run.world().verdicts().iter();
    let violated = verdicts.find(|verdict| verdict.property.id == found.property);
    assert_eq!(violated.map(|verdict| verdict.status), Some(PropertyStatus::Violated));
}

/// Each case lists the protocol, bug, disk latency, request count, first violated property and
/// counterexample length.
const EXPECTED_COUNTEREXAMPLES: [(&str, &str, u64, u16, &str, u32); 6] = [
    ("raft", "r2", 1_000, 1, "VoteOnce", 8),
    ("raft", "r3", 1_000, 1, "Order", 4),
    ("raft", "r4", 1_000, 1, "PersistBeforeSend", 6),
    ("basic-paxos", "p3", 1_000, 2, "Durability", 2),
    ("basic-paxos", "p4", 1_000, 2, "Durability", 6),
    ("basic-paxos", "p7", 1_000, 2, "PaxosInv", 7),
];

#[test]
fn shortest_counterexamples_are_found_and_replayed() {
    for (protocol, bug, disk_latency, requests, property, steps) in EXPECTED_COUNTEREXAMPLES {
        let buggy_setup = setup(protocol, Some(bug), disk_latency);
        let exploration = explore(&buggy_setup, limits(requests));
        let found = exploration
            .first_violation()
            .unwrap_or_else(|| panic!("no counterexample found for {bug}"));
        assert_eq!((found.property, found.steps()), (property, steps), "{bug}");
        assert_replays(&buggy_setup, found);
        let limits = Limits { states: by_tier(6_000, STATES_MAX), ..limits(requests) };
        let bug_free_exploration = explore(&setup(protocol, None, disk_latency), limits);
        assert!(
            bug_free_exploration.first_violation().is_none(),
            "{protocol} has a violation with no bug enabled"
        );
        assert!(bug_free_exploration.progress().distinct >= limits.states);
    }
}

/// Gossip targets are chosen at random. A counterexample requires specific targets, so its replay
/// must override the seeded random choices.
#[test]
fn forced_random_choices_are_replayed() {
    let mut forced_choices = 0;
    for seed in 1..=6 {
        let buggy_setup = Setup { seed, clients: 1, ..setup("rumor", Some("g5"), 0) };
        let limits = Limits { crashes: Some(0), timers: Some(5), ..limits(1) };
        let exploration = explore(&buggy_setup, limits);
        let found = exploration.first_violation().expect("counterexample found");
        assert_replays(&buggy_setup, found);
        let replay = found.replay.as_ref().expect("counterexample has a replay");
        let is_forced_choice = |it: &&ScheduledAction| matches!(it.action, Action::Choose { .. });
        forced_choices += replay.actions.iter().filter(is_forced_choice).count();
        let scenario = Scenario { actions: replay.actions.clone(), ..Scenario::new(buggy_setup) };
        let again = decode(&link(&scenario), PROTOCOLS).expect("link parses").scenario;
        assert_eq!(again.actions, replay.actions);
    }
    assert!(forced_choices > 0, "no seed needed a forced choice");
}

/// Without client sessions, a retried request is applied more than once. The test enables liveness
/// checking because clients retry only in that mode. The counterexample must survive being encoded
/// as a link and decoded again.
#[test]
fn client_retries_are_replayed() {
    for nodes in [2, 3] {
        let buggy_setup = Setup { clients: 1, nodes, ..setup("raft", Some("r30"), 0) };
        let limits = Limits { crashes: Some(0), timers: Some(1), liveness: true, ..limits(1) };
        let limits = Limits { admin_commands: Some(0), ..limits };
        // A leader has been elected by this time.
        let space = StateSpace::at_time(&buggy_setup, &[], Timestamp::at(700_000))
            .expect("start state is reachable");
        let mut exploration = Exploration::new(space, limits);
        while exploration.advance(1_000) == Status::Running {}
        let found = exploration.first_violation().expect("counterexample found");
        let again = found.moves.iter().filter(|step| matches!(step, Move::Retry(..)));
        assert_eq!((found.property, again.count()), ("SessionOnce", 1));
        assert_replays(&buggy_setup, found);
        let replay = found.replay.as_ref().expect("counterexample has a replay");
        let retries = replay.actions.iter().filter(|it| matches!(it.action, Action::Retry { .. }));
        assert_eq!(retries.count(), 1);
        let scenario = Scenario { actions: replay.actions.clone(), ..Scenario::new(buggy_setup) };
        let again = decode(&link(&scenario), PROTOCOLS).expect("link parses").scenario;
        let digest = |scenario: &Scenario| {
            let mut run = Run::new(&scenario.setup, &scenario.actions);
            assert!(run.run_until(replay.end, 1_000_000, &mut Record::default()));
            run.world().digest()
        };
        assert_eq!(digest(&again), digest(&scenario));
    }
}

#[test]
fn depth_first_and_random_search_find_bug() {
    let (bug, depth) = by_tier(("r3", 6), ("r2", 14));
    let buggy_setup = setup("raft", Some(bug), 0);
    for search in [Search::DepthFirst, Search::Random { seed: 7 }] {
        let limits = Limits { search, depth: Some(depth), states: 2_000_000, ..limits(1) };
        let exploration = explore(&buggy_setup, limits);
        let found = exploration.first_violation().unwrap_or_else(|| panic!("{search:?}"));
        assert_replays(&buggy_setup, found);
    }
}

/// The default depth limit is enough to find a bug. Without a limit, a random walk would run
/// forever while messages accumulate.
#[test]
fn random_walk_finds_bug_at_default_depth() {
    let buggy_setup = setup("basic-paxos", Some("p7"), 0);
    let search = Search::Random { seed: 1 };
    let depth = search.default_depth();
    let unbounded = Limits { timers: None, requests: Some(2), ..Limits::default() };
    let limits = Limits { search, depth, states: 400_000, ..unbounded };
    let exploration = explore(&buggy_setup, limits);
    assert!(Some(exploration.progress().depth) <= depth);
    assert_replays(&buggy_setup, exploration.first_violation().expect("counterexample found"));
}

/// The result does not depend on the batch size, and the search can be paused at any point.
#[test]
fn result_is_independent_of_batch_size() {
    let setup = setup("basic-paxos", None, 1_000);
    let limits = Limits { states: 5_000, ..limits(2) };
    let unbatched = explore(&setup, limits);
    let space =
        StateSpace::at_time(&setup, &[], Timestamp::at(1)).expect("start state is reachable");
    let mut batched = Exploration::new(space, limits);
    let mut previous_count = 0;
    while batched.advance(1) == Status::Running {
        assert!(batched.progress().distinct >= previous_count);
        previous_count = batched.progress().distinct;
    }
    assert_eq!(batched.progress(), unbatched.progress());
    assert_eq!(batched.status(), unbatched.status());
}

/// Starts the search in the middle of a run, with messages in flight, active timers, pending writes
/// and outstanding client requests.
#[test]
fn search_can_start_mid_run() {
    let mut found = 0;
    for (protocol, bug) in [("raft", "r4"), ("raft", "r2"), ("basic-paxos", "p4")] {
        let buggy_setup = Setup { workload: 100_000, ..setup(protocol, Some(bug), 1_000) };
        for tick in [150_000, 420_000, 505_000] {
            let at = Timestamp::at(tick);
            let space =
                StateSpace::at_time(&buggy_setup, &[], at).expect("start state is reachable");
            let limits = Limits { states: 20_000, ..limits(1) };
            let mut exploration = Exploration::new(space, limits);
            while exploration.advance(1_000) == Status::Running {}
            let Some(counterexample) = exploration.first_violation() else { continue };
            if counterexample.steps() == 0 {
                continue; // The property was violated before the search started.
            }
            assert_replays(&buggy_setup, counterexample);
            let replay = counterexample.replay.as_ref().expect("counterexample has a replay");
            assert!(replay.actions.iter().all(|scheduled| scheduled.at >= at));
            found += 1;
        }
    }
    assert!(found >= 4, "only {found} of 9 searches found a counterexample");
}

/// Reproduces the membership change bug that Ongaro reported on raft-dev in 2015. The first search
/// starts from a fresh cluster and finds a leader that changes the membership too early. The second
/// starts just after a new leader is elected, when the old leader still has an uncommitted change,
/// and finds that a committed entry is lost. The manual shows how to start that search from an
/// earlier state.
#[test]
fn finds_2015_membership_bug() {
    let limits = Limits { crashes: Some(0), timers: Some(1), ..limits(0) };
    let from_initial_state = explore(&Setup { nodes: 4, ..setup("raft", Some("r17"), 0) }, limits);
    assert_eq!(
        from_initial_state.first_violation().map(|found| found.property),
        Some("ConfigChain")
    );

    let text = "1.raft.n4.c0.d10.k0.f1.Pnoop-0.Pheartbeat-5000.Br17~10.fire.A.election\
                ~100.cut.A-BC~100.delay.A-D.50~100.order.A.remove.B~100.fire.B.election";
    let Scenario { setup, actions, .. } = decode(text, PROTOCOLS).expect("valid link").scenario;
    let space = StateSpace::at_time(&setup, &actions, Timestamp::at(145_000))
        .expect("start state is reachable");
    let ignored_property = setup.protocol.properties().iter().position(|it| it.id == "ConfigChain");
    let mut exploration = Exploration::new(space, Limits { ignored_property, ..limits });
    while exploration.advance(1_000) == Status::Running {}
    let found = exploration.first_violation().expect("counterexample found");
    assert_eq!(found.property, "LeaderCompleteness");
    assert_replays(&setup, found);
}

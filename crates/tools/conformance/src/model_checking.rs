//! Checks that the model checker reaches each protocol's success case, a state in which the
//! protocol has made progress. A search that never reaches such a state passes vacuously.

use quorate_core::AnyProtocol;
use quorate_model_checker::{Exploration, Limits, Progress, Search, StateSpace, Status};
use quorate_protocol_harness::violations;
use quorate_simulator::{Record, Run, Setup, Timestamp};
use quorate_test_tiers::by_tier;

use crate::common::{Failures, parse};

/// Runs the model checker from the script's final state until the search ends or `is_done` returns
/// true.
pub fn explore(
    protocol: &'static dyn AnyProtocol,
    script: &str,
    limits: Limits,
    is_done: fn(&Exploration) -> bool,
) -> Exploration {
    let scenario = parse(protocol, script);
    let start = scenario.end.unwrap_or(Timestamp::at(1));
    let space = StateSpace::at_time(&scenario.setup, &scenario.actions, start)
        .expect("the start state should be reachable");
    let mut exploration = Exploration::new(space, limits);
    while exploration.advance(100) == Status::Running && !is_done(&exploration) {}
    if let Some(found) = exploration.first_violation() {
        let replay = found.replay.as_ref().expect("the counterexample can be replayed");
        let mut run = Run::new(&scenario.setup, &replay.actions);
        assert!(run.run_until(replay.end, 1_000_000, &mut Record::default()));
        assert!(violations(&run).contains(&found.property), "{script}");
    }
    exploration
}

pub fn has_succeeded(exploration: &Exploration) -> bool {
    exploration.success_case().expect("a scenario has a success case").is_reached
}

/// Returns limits for a random walk, because some success cases lie too deep for a short
/// breadth-first search.
pub fn random_walk_limits() -> Limits {
    let search = Search::Random { seed: 1 };
    Limits {
        search,
        depth: Some(200),
        timers: Some(12),
        admin_commands: Some(0),
        ..Limits::default()
    }
}

/// The thread count and cache size affect how the model checker reconstructs states, but must not
/// affect which states it visits. This holds only if each protocol's state hash covers all the data
/// that its handlers and property checker read.
pub fn visited_states_do_not_depend_on_threads_or_cache_size(protocol: &'static dyn AnyProtocol) {
    let [expected, actual] = [(1, u64::MAX), (3, 0)].map(|(threads, cache_bytes)| {
        let setup = Setup { nodes: 3, clients: 1, workload: 0, ..Setup::new(protocol, 1) };
        let space = || {
            let space = StateSpace::at_time(&setup, &[], Timestamp::at(1));
            space.expect("the start state should be reachable").with_cache_bytes(cache_bytes)
        };
        let limits =
            Limits { states: by_tier(1_000, 5_000), crashes: Some(1), ..Limits::default() };
        let mut exploration = Exploration::new(space(), limits);
        let status = exploration.run(threads, &space, |_| true);
        let conclusions: Vec<_> = exploration.conclusions().map(|(_, it)| it).collect();
        let progress = Progress { bytes: 0, ..exploration.progress() };
        (status, progress, exploration.digest(), conclusions, has_succeeded(&exploration))
    });
    assert_eq!(actual, expected, "{}", protocol.meta().id);
}

pub fn model_checker_reaches_the_success_case(protocol: &'static dyn AnyProtocol) {
    let mut failures = Failures::default();
    let meta = protocol.meta();
    for nodes in [2, 3].into_iter().filter(|nodes| meta.nodes.contains(nodes)) {
        let script = format!("{} n{nodes} c1 w0", meta.id);
        // Allow any number of requests, because most requests in a random walk go to a node
        // that is not the leader.
        let limits =
            Limits { crashes: Some(1), requests: None, states: 300_000, ..random_walk_limits() };
        let exploration = explore(protocol, &script, limits, has_succeeded);
        failures.check(has_succeeded(&exploration), || script);
    }
    failures.report();
}

//! Checks that the model checker reaches each protocol's success case, a state in which the
//! protocol has made progress. A search that never reaches such a state passes vacuously.

use quorate_catalog::PROTOCOLS;
use quorate_model_checker::{Exploration, Limits, Progress, Search, StateSpace, Status};
use quorate_simulator::{Record, Run, Setup, Timestamp};
use quorate_testing::violations;

use crate::common::{Failures, scenario};

/// Runs the model checker from the script's final state until the search ends or `is_done` returns
/// true.
fn explore(script: &str, limits: Limits, is_done: fn(&Exploration) -> bool) -> Exploration {
    let mut failures = Failures::default();
    let scenario = scenario(script, script, &mut failures);
    failures.report();
    let scenario = scenario.expect("a valid script");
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

fn has_succeeded(exploration: &Exploration) -> bool {
    exploration.success_case().expect("a scenario has a success case").is_reached
}

/// Returns limits for a random walk, because some success cases lie too deep for a short
/// breadth-first search.
fn random_walk_limits() -> Limits {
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
#[test]
fn visited_states_do_not_depend_on_threads_or_cache_size() {
    for protocol in PROTOCOLS {
        let [expected, actual] = [(1, u64::MAX), (3, 0)].map(|(threads, cache_bytes)| {
            let setup = Setup { nodes: 3, clients: 1, workload: 0, ..Setup::new(*protocol, 1) };
            let space = || {
                let space = StateSpace::at_time(&setup, &[], Timestamp::at(1));
                space.expect("the start state should be reachable").with_cache_bytes(cache_bytes)
            };
            let limits = Limits { states: 5_000, crashes: Some(1), ..Limits::default() };
            let mut exploration = Exploration::new(space(), limits);
            let status = exploration.run(threads, &space, |_| true);
            let conclusions: Vec<_> = exploration.conclusions().map(|(_, it)| it).collect();
            let progress = Progress { bytes: 0, ..exploration.progress() };
            (status, progress, exploration.digest(), conclusions, has_succeeded(&exploration))
        });
        assert_eq!(actual, expected, "{}", protocol.meta().id);
    }
}

#[test]
fn every_protocol_reaches_its_success_case() {
    let mut failures = Failures::default();
    for protocol in PROTOCOLS {
        let meta = protocol.meta();
        for nodes in [2, 3].into_iter().filter(|nodes| meta.nodes.contains(nodes)) {
            let script = format!("{} n{nodes} c1 w0", meta.id);
            // Allow any number of requests, because most requests in a random walk go to a node
            // that is not the leader.
            let limits = Limits {
                crashes: Some(1),
                requests: None,
                states: 300_000,
                ..random_walk_limits()
            };
            let exploration = explore(&script, limits, has_succeeded);
            failures.check(has_succeeded(&exploration), || script);
        }
    }
    failures.report();
}

#[test]
fn no_protocol_succeeds_without_requests_or_crashes() {
    let mut failures = Failures::default();
    for protocol in PROTOCOLS {
        let id = protocol.meta().id;
        // The bully algorithm elects a leader without any request or crash, so a partition is
        // needed to keep it from succeeding.
        let partition = if id == "bully" { "0 cut A-BC" } else { "" };
        let script = format!("{id} n3 c1 w0\n{partition}");
        let limits = Limits { requests: Some(0), states: 3_000, ..random_walk_limits() };
        failures.check(!has_succeeded(&explore(&script, limits, has_succeeded)), || script);
    }
    failures.report();
}

#[test]
fn transfer_commits_in_every_cluster_size() {
    for id in ["two-phase-commit", "three-phase-commit", "paxos-commit"] {
        for nodes in 2..=9 {
            let script = format!("{id} n{nodes} c1 w0 k0");
            let limits = Limits { timers: Some(0), states: 20_000, ..random_walk_limits() };
            assert!(has_succeeded(&explore(&script, limits, has_succeeded)), "{script}");
        }
    }
}

/// Each of these bugs is triggered only by a particular request: a transfer that commits, a
/// transfer that a participant vetoes, or a read.
#[test]
fn request_specific_bugs_are_found() {
    let limits = |requests, timers, crashes| Limits {
        requests: Some(requests),
        timers: Some(timers),
        crashes: Some(crashes),
        admin_commands: Some(0),
        states: 200_000,
        ..Limits::default()
    };
    let isolated_leader = "10 fire A election\n200 cut A-BC\n900 ask X B S1\n1500 end";
    for (header, actions, limits, property) in [
        ("three-phase-commit n3 k0 Bc5", "", limits(1, 3, 1), "PrecommitFirst"),
        ("two-phase-commit n3 k1 Bc3", "", limits(1, 2, 1), "AC2"),
        ("two-phase-commit n3 k0 Bc7", "", limits(2, 0, 0), "AC4"),
        ("raft n3 k0 Preads-index Br13", isolated_leader, limits(1, 0, 0), "ReadFresh"),
    ] {
        let exploration = explore(&format!("{header} c1 w0\n{actions}"), limits, |_| false);
        let found = exploration.first_violation().map(|found| found.property);
        assert_eq!(found, Some(property), "{header}");
    }
}

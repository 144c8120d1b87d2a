//! Checks that randomized testing finds and minimizes the same counterexamples in native and wasm
//! builds.

use std::fmt::Write;

use quorate_catalog::PROTOCOLS;
use quorate_random_testing::{Phase, RandomTest, Search};
use quorate_scenario::{Scenario, link};
use quorate_simulator::{FaultIntensity, Setup, Trial};
use quorate_test_tiers::by_tier;

#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

const GOLDEN: &str = include_str!("goldens/hunts.txt");
/// The number of seeds per search.
const SEEDS_PER_SEARCH: u64 = 40;
/// The maximum number of bugs tested per protocol.
const BUGS_PER_PROTOCOL: usize = 7;
/// The event budget for each search.
const EVENTS_MAX: u64 = 300_000;

#[test]
fn searches_match_golden_file() {
    let is_updating = std::env::var_os("UPDATE_EXPECT").is_some();
    let stride = if is_updating { 1 } else { by_tier(BUGS_PER_PROTOCOL, 1) };
    let golden: Vec<_> = GOLDEN.lines().step_by(stride).collect();
    super::assert_matches_golden(&search_results(stride), &golden.join("\n"), "hunts.txt");
}

/// Runs a coverage-guided search for one in `stride` bugs. Returns one line per bug, with the
/// coverage, the failing seed and the minimized counterexample.
fn search_results(stride: usize) -> String {
    let mut lines = String::new();
    let bugs = PROTOCOLS.iter().flat_map(|protocol| {
        let bugs = protocol.meta().bugs.iter().enumerate().take(BUGS_PER_PROTOCOL);
        bugs.map(move |bug| (protocol, bug))
    });
    for (protocol, (bug_index, bug)) in bugs.step_by(stride) {
        let mut setup = Setup::new(*protocol, 0);
        setup.bugs = setup.bugs.with(bug_index, true);
        let search = Search::new(&setup, FaultIntensity::Heavy, 0..SEEDS_PER_SEARCH);
        let mut hunt = RandomTest::from_search(search.with_random_settings().guided());
        while !matches!(hunt.advance(10_000), Phase::Found | Phase::NothingFound)
            && hunt.progress().events < EVENTS_MAX
        {}
        let progress = hunt.progress();
        let (coverage, events) = (progress.coverage, progress.events);
        let outcome = hunt.counterexample().map_or_else(
            || format!("nothing under {} seeds", progress.seeds),
            |counterexample| {
                let Trial { setup, actions, end } = counterexample.trial;
                let scenario = Scenario { actions, end: Some(end), ..Scenario::new(setup) };
                format!("seed {}, {}", counterexample.seed, link(&scenario))
            },
        );
        let name = format!("{} with {}", protocol.meta().id, bug.id);
        writeln!(lines, "{name}: {coverage} facts, {events} events, {outcome}")
            .expect("writing to a String cannot fail");
    }
    lines
}

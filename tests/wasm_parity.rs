//! Checks that native and wasm builds produce identical results for simulation, model checking,
//! randomized testing and history checking. Also checks that the results do not change between
//! versions.
//!
//! `cargo xtask test` runs these tests natively and under Node.js. Both builds compare their output
//! against the same golden files. If a trace digest changes, existing links no longer replay the
//! same run. If the change is intentional, regenerate the files:
//!
//! `UPDATE_EXPECT=1 cargo test -p quorate-tests --test wasm_parity`

mod custom_protocols;
mod random_testing;
mod verdicts;

use std::fmt::Write;

use quorate_catalog::PROTOCOLS;
use quorate_core::{NodeId, Parameters};
use quorate_model_checker::{Exploration, Limits, Progress, StateSpace, Status};
use quorate_reference_models::MODELS;
use quorate_simulator::{Record, Run, Setup, Timestamp};
use quorate_test_tiers::by_tier;

#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

const GOLDEN_EXPLORATIONS: &str = include_str!("goldens/explorations.txt");
const GOLDEN_CUSTOM_PROTOCOLS: &str = include_str!("goldens/custom-protocols.txt");
/// The state limit for each model checking run.
const STATES_MAX: u64 = 4_000;
/// An upper bound on the number of events in a golden run.
const EVENTS_MAX: u64 = 2_000_000;

/// Natively, the protocol crates and `released.rs` replay the same records.
#[cfg(target_arch = "wasm32")]
#[test]
fn released_links_replay_unchanged() {
    use quorate_protocol_harness::released::{assert_unchanged, records};

    quorate_catalog::install();
    let is_extra_seed = |name: &str| name.contains(" trial ") && !name.ends_with(" trial 0");
    assert_unchanged(records().filter(|it| by_tier(!is_extra_seed(it.name), true)), PROTOCOLS);
}

#[test]
fn custom_protocols_match_golden_file() {
    assert_matches_golden(
        &custom_protocols::results(),
        GOLDEN_CUSTOM_PROTOCOLS,
        "custom-protocols.txt",
    );
}

#[test]
fn explorations_match_golden_file() {
    let is_quick = by_tier(std::env::var_os("UPDATE_EXPECT").is_none(), false);
    let (skipped, golden): (Vec<_>, Vec<_>) =
        GOLDEN_EXPLORATIONS.lines().partition(|line| is_quick && is_large(line));
    assert_matches_golden(&explorations(&skipped), &golden.join("\n"), "explorations.txt");
}

/// True if a golden line records a search that is too large for the quick tier.
fn is_large(line: &str) -> bool {
    let states = line.split(", ").find_map(|it| it.strip_suffix(" states")?.parse::<u64>().ok());
    states.expect("the line should have a state count") > 2 * STATES_MAX
}

/// Compares `actual` with the golden file line by line, or regenerates the file if `UPDATE` is set.
fn assert_matches_golden(actual: &str, golden: &str, file: &str) {
    #[cfg(not(target_arch = "wasm32"))]
    if std::env::var_os("UPDATE_EXPECT").is_some() {
        let path = format!("{}/goldens/{file}", env!("CARGO_MANIFEST_DIR"));
        std::fs::write(path, actual).expect("failed to write the golden file");
        return;
    }
    for (actual, golden) in actual.lines().zip(golden.lines()) {
        assert_eq!(actual, golden);
    }
    assert_eq!(actual.lines().count(), golden.lines().count(), "{file}");
}

/// Runs the model checker on every reference model and on a small cluster of every protocol. Models
/// with interchangeable nodes are checked again with symmetry reduction. Returns one line per
/// search, with the state counts, the depth and the sum of the state fingerprints.
fn explorations(skipped_lines: &[&str]) -> String {
    let mut lines = String::new();
    let mut append = |name: &str, space, limits| {
        if !skipped_lines.iter().any(|line| line.split(':').next() == Some(name)) {
            append_exploration(&mut lines, name, space, limits);
        }
    };
    for model in MODELS {
        let space = model.space(Parameters::defaults(model.protocol.meta()));
        let limits = Limits { depth: model.default_depth, ..Limits::default() };
        append(model.id(), space, limits);
        let parameters = Parameters::defaults(model.protocol.meta());
        let nodes = (0..(model.nodes)(&parameters)).map(NodeId::new);
        let mut nodes = nodes.filter(|it| model.protocol.is_interchangeable(*it, &parameters));
        if nodes.next().is_none() {
            continue;
        }
        let space = model.space(parameters);
        let limits = Limits { symmetry: true, ..limits };
        append(&format!("{} by symmetry", model.id()), space, limits);
    }
    let limits = Limits {
        crashes: Some(1),
        losses: Some(1),
        duplicates: Some(1),
        timers: Some(2),
        states: STATES_MAX,
        ..Limits::default()
    };
    for protocol in PROTOCOLS {
        let mut setup = Setup::new(*protocol, 1);
        setup.nodes = 3.max(*protocol.meta().nodes.start());
        let space = StateSpace::at_time(&setup, &[], Timestamp::at(1))
            .expect("initial state should be reachable");
        append(protocol.meta().id, space, limits);
    }
    lines
}

fn append_exploration(lines: &mut String, name: &str, space: StateSpace, limits: Limits) {
    let mut exploration = Exploration::new(space, limits);
    while exploration.advance(1_000) == Status::Running {}
    let Progress { generated, distinct, depth, .. } = exploration.progress();
    let digest = exploration.digest();
    writeln!(
        lines,
        "{name}: {generated} generated, {distinct} states, depth {depth}, {digest:016x}"
    )
    .expect("writing to a String cannot fail");
}

fn append_digest(lines: &mut String, name: &str, mut run: Run, end: Option<Timestamp>) {
    let end = end.expect("catalog script should have an end time");
    assert!(
        run.run_until(end, EVENTS_MAX, &mut Record::default()),
        "{name} exceeded the event limit"
    );
    let world = run.world();
    let statuses: Vec<_> = world.verdicts().iter().map(|verdict| verdict.status.id()).collect();
    let (events, digest) = (world.events(), world.digest());
    let broken = statuses.iter().filter(|status| **status == "broken").count();
    writeln!(lines, "{name}: {events} events, {digest:016x}, {broken} broken")
        .expect("writing to a String cannot fail");
}

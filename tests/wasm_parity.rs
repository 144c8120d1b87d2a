//! Checks that native and wasm builds produce identical results for simulation, model checking,
//! randomized testing and history checking. Also checks that the results do not change between
//! versions.
//!
//! `cargo test` runs these tests natively. With `--target wasm32-unknown-unknown`, it runs them
//! under Node.js. Both builds compare their output against the same golden files. If a trace digest
//! changes, existing links no longer replay the same run. If the change is intentional, regenerate
//! the files:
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
use quorate_scenario::decode;
use quorate_simulator::{FaultIntensity, Record, Run, Setup, Timestamp, generate_trial};

#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

const GOLDEN: &str = include_str!("goldens/digests.txt");
const GOLDEN_EXPLORATIONS: &str = include_str!("goldens/explorations.txt");
const GOLDEN_CUSTOM_PROTOCOLS: &str = include_str!("goldens/custom-protocols.txt");
/// The state limit for each model checking run.
const STATES_MAX: u64 = 4_000;
/// The number of random runs per protocol.
const TRIALS_PER_PROTOCOL: u64 = 8;
/// An upper bound on the number of events in a golden run.
const EVENTS_MAX: u64 = 2_000_000;

#[test]
fn digests_match_golden_file() {
    assert_matches_golden(&digests(), GOLDEN, "digests.txt");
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
    assert_matches_golden(&explorations(), GOLDEN_EXPLORATIONS, "explorations.txt");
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
fn explorations() -> String {
    let mut lines = String::new();
    for model in MODELS {
        let space = model.space(Parameters::defaults(model.protocol.meta()));
        let limits = Limits { depth: model.default_depth, ..Limits::default() };
        append_exploration(&mut lines, model.id(), space, limits);
        let parameters = Parameters::defaults(model.protocol.meta());
        let nodes = (0..(model.nodes)(&parameters)).map(NodeId::new);
        let mut nodes = nodes.filter(|it| model.protocol.is_interchangeable(*it, &parameters));
        if nodes.next().is_none() {
            continue;
        }
        let space = model.space(parameters);
        let limits = Limits { symmetry: true, ..limits };
        append_exploration(&mut lines, &format!("{} by symmetry", model.id()), space, limits);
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
        append_exploration(&mut lines, protocol.meta().id, space, limits);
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

/// Returns one line for each example, bug script and random run. A line contains the name, the
/// event count, the trace digest and the number of violated properties.
fn digests() -> String {
    let mut lines = String::new();
    for protocol in PROTOCOLS {
        let meta = protocol.meta();
        for example in meta.examples {
            append_script_digest(
                &mut lines,
                &format!("{}/{}", meta.id, example.id),
                example.script,
                None,
            );
        }
        for (bug_index, bug) in meta.bugs.iter().enumerate() {
            let name = format!("{} with {}", meta.id, bug.id);
            append_script_digest(&mut lines, &name, bug.script, Some(bug_index));
        }
        for seed in 0..TRIALS_PER_PROTOCOL {
            let trial = generate_trial(&Setup::new(*protocol, seed), FaultIntensity::Heavy);
            let run = Run::new(&trial.setup, &trial.actions);
            append_digest(&mut lines, &format!("{} trial {seed}", meta.id), run, Some(trial.end));
        }
    }
    lines
}

fn append_script_digest(lines: &mut String, name: &str, script: &str, bug: Option<usize>) {
    let mut scenario = decode(script, PROTOCOLS).expect("catalog script should parse").scenario;
    if let Some(bug) = bug {
        scenario.setup.bugs = scenario.setup.bugs.with(bug, true);
    }
    let run = Run::new(&scenario.setup, &scenario.actions);
    append_digest(lines, name, run, scenario.end);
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

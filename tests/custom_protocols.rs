//! Runs custom protocols. The results must be identical in native and wasm builds.

use std::fmt::Write;

use quorate_core::Language;
use quorate_model_checker::{Limits, StateSpace};
use quorate_scenario::{Scenario, link};
use quorate_simulator::{FaultIntensity, Record, Run, Setup, Timestamp, generate_trial};

use super::{append_digest, append_exploration};

const PROTOCOLS: [(&str, &str); 2] = [
    ("flooding", include_str!("../crates/custom-protocol/tests/protocols/flooding.rhai")),
    ("key-value store", include_str!("../crates/custom-protocol/tests/protocols/raft.rhai")),
];
/// Rhai programs that exceed the sandbox limits, one per line. Running them under Node.js also
/// verifies that the sandbox stops them before the wasm stack overflows.
const RUNAWAY_PROGRAMS: &str =
    include_str!("../crates/custom-protocol/tests/protocols/runaway.txt");

/// Returns the results as text, with one line for each randomized run, model checker search,
/// scenario link and runaway program.
pub(crate) fn results() -> String {
    let mut lines = String::new();
    for (name, code) in PROTOCOLS {
        let protocol = quorate_custom_protocol::compile(code).expect("the protocol should compile");
        for seed in 0..2 {
            let trial = generate_trial(&Setup::new(protocol, seed), FaultIntensity::Heavy);
            let run = Run::new(&trial.setup, &trial.actions);
            append_digest(&mut lines, &format!("{name} trial {seed}"), run, Some(trial.end));
        }
        let setup = Setup { nodes: 3, ..Setup::new(protocol, 1) };
        let space = StateSpace::at_time(&setup, &[], Timestamp::at(1)).expect("nodes should start");
        let limits = Limits { timers: Some(2), states: 1_000, ..Limits::default() };
        append_exploration(&mut lines, name, space, limits);
        let digest = quorate_core::Digest::of(&link(&Scenario::new(setup)));
        writeln!(lines, "{name} link: {digest:016x}").expect("writing to a String cannot fail");
    }
    for (number, line) in (1..).zip(RUNAWAY_PROGRAMS.lines()) {
        let Some((code, _)) = line.split_once(" // ") else { continue };
        let protocol =
            quorate_custom_protocol::compile(code).expect("the Rhai source should compile");
        let mut run = Run::new(&Setup { nodes: 1, ..Setup::new(protocol, 1) }, &[]);
        run.run_until(Timestamp::at(2_000_000), u64::MAX, &mut Record::default());
        let mut violations = run.world().verdicts().iter().filter_map(|it| it.site?.text);
        let reason = violations.next().map(|text| text.render(Language::English));
        let (events, reason) = (run.world().events(), reason.unwrap_or_default());
        writeln!(lines, "runaway {number}: {events} events, {reason}")
            .expect("writing to a String cannot fail");
    }
    lines
}

//! Helpers for running scenarios and collecting failures.

use quorate_catalog::PROTOCOLS;
use quorate_scenario::{Scenario, decode};
use quorate_simulator::{Record, Run, Timestamp};
use quorate_testing::{any_node_halted, violations};

/// Collects failures so that a test can report them all at once.
#[derive(Default)]
pub(crate) struct Failures(Vec<String>);

impl Failures {
    pub(crate) fn check(&mut self, holds: bool, failure: impl FnOnce() -> String) {
        if !holds {
            self.add(failure());
        }
    }

    pub(crate) fn add(&mut self, failure: String) {
        if !self.0.contains(&failure) {
            self.0.push(failure);
        }
    }

    /// Panics if there are any failures.
    pub(crate) fn report(self) {
        assert!(self.0.is_empty(), "\n{}\n", self.0.join("\n"));
    }
}

/// The result of a run.
pub(crate) struct RunResult {
    pub(crate) digest: u64,
    pub(crate) events: u64,
    /// The violated properties, in the order in which they were violated.
    pub(crate) violated: Vec<&'static str>,
    /// True if a node halted because an internal assertion failed.
    pub(crate) halted: bool,
}

/// Parses a built-in script. Any warning is recorded as a failure.
pub(crate) fn scenario(name: &str, text: &str, failures: &mut Failures) -> Option<Scenario> {
    match decode(text, PROTOCOLS) {
        Ok(decoded) => {
            let warnings = &decoded.warnings;
            failures.check(warnings.is_empty(), || format!("{name}: {warnings:?}"));
            Some(decoded.scenario)
        }
        Err(error) => {
            failures.add(format!("{name}: {}", error.render(quorate_core::Language::English)));
            None
        }
    }
}

/// Returns a scenario's end time, which defaults to ten seconds.
pub(crate) fn end_time(scenario: &Scenario) -> Timestamp {
    scenario.end.unwrap_or(Timestamp::at(10_000_000))
}

/// Runs a scenario to its end.
pub(crate) fn run_scenario(scenario: &Scenario) -> RunResult {
    let mut run = Run::new(&scenario.setup, &scenario.actions);
    run.run_until(end_time(scenario), 2_000_000, &mut Record::default());
    let world = run.world();
    let (digest, events) = (world.digest(), world.events());
    RunResult { digest, events, violated: violations(&run), halted: any_node_halted(&run) }
}

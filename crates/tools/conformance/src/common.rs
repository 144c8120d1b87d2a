//! Helpers for running scenarios and collecting failures.

use quorate_core::AnyProtocol;
use quorate_protocol_harness::{ProtocolHarness, any_node_halted, violations};
use quorate_scenario::{Scenario, link};
use quorate_simulator::{Record, Timestamp};

/// An upper bound on the number of events in a run.
pub(crate) const EVENTS_MAX: u64 = 2_000_000;

/// Collects failures so that a test can report them all at once.
#[derive(Default)]
pub struct Failures(Vec<String>);

impl Failures {
    pub fn check(&mut self, holds: bool, failure: impl FnOnce() -> String) {
        if !holds {
            self.add(failure());
        }
    }

    pub fn add(&mut self, failure: String) {
        if !self.0.contains(&failure) {
            self.0.push(failure);
        }
    }

    /// Panics if there are any failures.
    pub fn report(self) {
        assert!(self.0.is_empty(), "\n{}\n", self.0.join("\n"));
    }
}

/// The result of a run.
#[derive(Debug)]
pub struct RunResult {
    pub digest: u64,
    pub events: u64,
    /// The violated properties, in the order in which they were violated.
    pub violated: Vec<&'static str>,
    /// True if a node halted because an internal assertion failed.
    pub halted: bool,
}

impl RunResult {
    /// True if no property was violated and no node halted.
    pub fn passed(&self) -> bool {
        self.violated.is_empty() && !self.halted
    }
}

pub(crate) fn parse(protocol: &'static dyn AnyProtocol, script: &str) -> Scenario {
    ProtocolHarness(protocol).scenario(script)
}

/// Returns a scenario's end time, which defaults to ten seconds.
pub fn end_time(scenario: &Scenario) -> Timestamp {
    scenario.end.unwrap_or(Timestamp::at(10_000_000))
}

/// Runs a scenario to its end.
pub fn run_scenario(scenario: &Scenario) -> RunResult {
    let mut run = scenario.start();
    let has_ended = run.run_until(end_time(scenario), EVENTS_MAX, &mut Record::default());
    assert!(has_ended, "the run exceeded the event limit: {}", link(scenario));
    run.finish(end_time(scenario));
    let world = run.world();
    let (digest, events) = (world.digest(), world.events());
    RunResult { digest, events, violated: violations(&run), halted: any_node_halted(&run) }
}

//! # Shared helpers for protocol tests
//!
//! Most tests run a script up to a given time, then inspect the violated properties
//! ([`violations`]), a node's state ([`view`]) or the client history ([`client_history`]).
//!
//! [`ProtocolHarness::assert_no_violations_under_faults`] runs randomized tests with frequent
//! faults across cluster sizes and settings.
//!
//! Some protocol rules affect only latency or message count, so property checks cannot detect
//! mistakes in them. These rules are tested on a single node ([`NodeHarness`]).
//!
//! `quorate-conformance` has the tests that all protocols share. The [`manual`] module checks the
//! documentation against the code, and [`released`] replays links from earlier releases.
//!
//! All helpers panic on failure.

#![allow(clippy::missing_panics_doc, reason = "test helpers panic on failure")]

pub mod manual;
mod node_harness;
pub mod released;

use std::ops::Range;

use quorate_builtin_lessons::examples_of;
use quorate_core::time::MILLISECOND;
use quorate_core::{AnyProtocol, Digest, Meta, NodeId, NodeView, Operation, Parameters, Status};
use quorate_history_checker::ClientHistory;
use quorate_scenario::{Scenario, decode, link};
use quorate_simulator::{
    Detail, FaultIntensity, PropertyStatus, Record, Run, Setup, Timestamp, generate_trial,
};

pub use node_harness::{NodeHarness, write};

/// The first node, which scripts call `A`.
pub const A: NodeId = NodeId::new(0);
/// The second node.
pub const B: NodeId = NodeId::new(1);
/// The third node.
pub const C: NodeId = NodeId::new(2);
/// The fourth node.
pub const D: NodeId = NodeId::new(3);
/// The fifth node.
pub const E: NodeId = NodeId::new(4);
/// The sixth node.
pub const F: NodeId = NodeId::new(5);
/// The seventh node.
pub const G: NodeId = NodeId::new(6);

/// An upper bound on the number of events in a test run.
const EVENTS_MAX: u64 = 5_000_000;

/// A protocol under test.
#[derive(Clone, Copy)]
pub struct ProtocolHarness(pub &'static dyn AnyProtocol);

impl ProtocolHarness {
    /// Parses a script and asserts that it produces no warnings.
    #[must_use]
    pub fn scenario(self, script: &str) -> Scenario {
        let decoded = decode(script, &[self.0]).expect("the script should be valid");
        assert_eq!(decoded.warnings, [], "{script}");
        decoded.scenario
    }

    /// Runs a script to completion.
    #[must_use]
    pub fn play(self, script: &str) -> Run {
        play(&self.scenario(script))
    }

    /// Returns the scenario of one of the protocol's examples.
    #[must_use]
    pub fn example(self, id: &str) -> Scenario {
        let mut examples = examples_of(self.0.meta().id);
        self.scenario(
            examples.find(|example| example.id == id).expect("the example should exist").script(),
        )
    }

    /// Runs an example to completion.
    #[must_use]
    pub fn run_example(self, id: &str) -> Run {
        play(&self.example(id))
    }

    /// Runs an example up to the given time.
    #[must_use]
    pub fn run_example_until(self, id: &str, milliseconds: u64) -> Run {
        play(&Scenario { end: Some(Timestamp::at(milliseconds * MILLISECOND)), ..self.example(id) })
    }

    /// Runs one randomized test per seed, with frequent faults and varying cluster sizes and
    /// settings.
    pub fn assert_no_violations_under_faults(
        self,
        seeds: Range<u64>,
        nodes: Range<u16>,
        settings: Settings,
    ) {
        for seed in seeds {
            let setup = self.setup_for_seed(seed, &nodes, settings);
            play_checked(&random_scenario(&setup, FaultIntensity::Heavy));
        }
    }

    /// Derives the cluster size and settings from the seed. Consecutive seeds enumerate the
    /// combinations of settings, in a shuffled order so that even a few seeds vary every setting.
    #[must_use]
    pub fn setup_for_seed(self, seed: u64, nodes: &Range<u16>, settings: Settings) -> Setup {
        let meta = self.0.meta();
        let mut setup = Setup::new(self.0, seed);
        setup.nodes = nodes.start + (seed % nodes.len() as u64) as u16;
        let mut period = 1;
        for (id, values) in settings {
            let count = values.len() as u64;
            let offset = Digest::of(&(period, seed % period)) % count;
            let index = (seed / period + offset) % count;
            set(&mut setup.parameters, meta, id, values[index as usize]);
            period *= count;
        }
        setup
    }
}

/// Returns the index of a parameter.
#[must_use]
pub fn parameter_index(meta: &Meta, id: &str) -> usize {
    meta.parameters
        .iter()
        .position(|parameter| parameter.id == id)
        .expect("the parameter should exist")
}

/// Sets a parameter by ID.
pub fn set(parameters: &mut Parameters, meta: &Meta, id: &str, value: u32) {
    parameters.set(meta, parameter_index(meta, id), value);
}

/// Pairs of a parameter ID and the values to test for that parameter.
pub type Settings<'a> = &'a [(&'a str, &'a [u32])];

/// Runs a scenario to completion.
#[must_use]
pub fn play(scenario: &Scenario) -> Run {
    play_into(scenario, &mut Record::default())
}

/// Runs a scenario to completion, and asserts that no property is violated and no node halts.
pub fn play_checked(scenario: &Scenario) -> Run {
    let run = play(scenario);
    assert_eq!(violations(&run), [""; 0], "{}", link(scenario));
    assert!(!any_node_halted(&run), "a node halted: {}", link(scenario));
    run
}

/// Runs a scenario to completion and records all events.
#[must_use]
pub fn play_and_record(scenario: &Scenario) -> (Run, Record) {
    let mut record = Record::new(Detail::All);
    (play_into(scenario, &mut record), record)
}

fn play_into(scenario: &Scenario, record: &mut Record) -> Run {
    let mut run = scenario.start();
    let end = scenario.end.expect("the script should have an end time");
    assert!(
        run.run_until(end, EVENTS_MAX, record),
        "the run exceeded the event limit: {}",
        link(scenario)
    );
    run.finish(end);
    run
}

/// Generates a scenario with random faults from the setup's seed.
#[must_use]
pub fn random_scenario(setup: &Setup, intensity: FaultIntensity) -> Scenario {
    let trial = generate_trial(setup, intensity);
    Scenario { actions: trial.actions, end: Some(trial.end), ..Scenario::new(trial.setup) }
}

// ---- Inspecting results

/// Returns the violated properties in the order in which they were violated. Properties violated by
/// the same event are in declaration order.
#[must_use]
pub fn violations(run: &Run) -> Vec<&'static str> {
    let verdicts = run.world().verdicts().iter();
    let mut violations: Vec<_> =
        verdicts.filter(|verdict| verdict.status == PropertyStatus::Violated).collect();
    violations.sort_by_key(|verdict| verdict.site.map(|at| at.event));
    violations.into_iter().map(|verdict| verdict.property.id).collect()
}

/// Returns true if a property holds. A reachability or liveness property holds only once the
/// required state has been reached.
#[must_use]
pub fn holds(run: &Run, property: &str) -> bool {
    let mut verdicts = run.world().verdicts().iter();
    let verdict = verdicts.find(|verdict| verdict.property.id == property);
    verdict.expect("the property should exist").status == PropertyStatus::Holds
}

/// Returns true if any node halted on a failed assertion.
#[must_use]
pub fn any_node_halted(run: &Run) -> bool {
    run.world().processes().iter().any(|process| process.status == Status::Halted)
}

/// Returns a node's state as shown in the inspector.
#[must_use]
pub fn view(run: &Run, node: NodeId) -> NodeView {
    let process = run.world().processes().get(node.index()).expect("the node should exist");
    process.node.view(&run.world().setup().parameters)
}

/// Returns the client history, keeping only operations that match the filter.
#[must_use]
pub fn client_history(run: &Run, filter: impl Fn(&Operation) -> bool) -> ClientHistory {
    let operations = run.world().clients().iter().flat_map(|client| client.operations().iter());
    let operations = operations.filter(|operation| filter(&operation.command.operation));
    ClientHistory::from_clients(operations.map(|operation| {
        let command = operation.command;
        (command.id.client, command, operation.invoked, operation.returned)
    }))
}

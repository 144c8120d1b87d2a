//! Mutation tests for properties. A property that is never violated may be vacuous. To rule this
//! out, the tests treat each injectable bug as a mutation of its protocol. Every property must
//! detect at least one bug, either in the bug's reproduction script or under random faults.
//!
//! The results are recorded in `golden/mutations.md`. If a protocol change alters the table, review
//! the diff and run `UPDATE_EXPECT=1 cargo test -p quorate-catalog mutation::`.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use expect_test::expect_file;
use quorate_catalog::PROTOCOLS;
use quorate_core::{AnyProtocol, NodeId, Property, PropertyKind};
use quorate_scenario::Scenario;
use quorate_simulator::{
    Action, FaultIntensity, Group, PropertyStatus, Record, Run, ScheduledAction, Setup, Timestamp,
    generate_trial,
};

use crate::common;
use crate::common::{Failures, run_scenario, scenario};

/// The number of random runs per bug.
const TRIALS: u64 = 16;

/// Properties that no bug violates, each with a justification for keeping it. Remove an entry once
/// some bug violates the property.
const EXEMPTIONS: &[(&str, &str, &str)] = &[];

/// The bugs that violated a property.
#[derive(Default)]
struct Violations {
    /// The bugs whose reproduction scripts violated the property.
    scripts: BTreeSet<usize>,
    /// Maps each bug to the number of random runs that violated the property.
    random_runs: BTreeMap<usize, u64>,
}

impl Violations {
    fn is_empty(&self) -> bool {
        self.scripts.is_empty() && self.random_runs.is_empty()
    }
}

#[test]
fn every_property_is_violated_by_some_bug() {
    let mut failures = Failures::default();
    let mut table = TABLE_HEADER.to_owned();
    for protocol in PROTOCOLS {
        let found = collect_violations(*protocol, &mut failures);
        for (property, violations) in protocol.properties().iter().zip(&found) {
            check_property(*protocol, property, violations, &mut failures);
            write_row(&mut table, *protocol, property, violations);
        }
    }
    failures.report();
    expect_file!["golden/mutations.md"].assert_eq(&table);
}

/// Enables each bug in turn and records the violations.
fn collect_violations(
    protocol: &'static dyn AnyProtocol,
    failures: &mut Failures,
) -> Vec<Violations> {
    let meta = protocol.meta();
    let properties = protocol.properties();
    let mut found: Vec<Violations> = properties.iter().map(|_| Violations::default()).collect();
    let index_of = |id: &&str| properties.iter().position(|property| property.id == *id);
    for (bug, info) in meta.bugs.iter().enumerate() {
        let name = format!("{}, bug {}", meta.id, info.id);
        let Some(mut scenario) = scenario(&name, info.script, failures) else { continue };
        scenario.setup.bugs = scenario.setup.bugs.with(bug, true);
        for property in run_scenario(&scenario).violated.iter().filter_map(index_of) {
            found[property].scripts.insert(bug);
        }
        let mut seen_runs = BTreeSet::new();
        for seed in 0..TRIALS {
            let result = run_scenario(&trial(&scenario.setup, seed));
            let is_distinct = seen_runs.insert((result.events, result.digest));
            failures.check(is_distinct, || format!("{name}: seed {seed} duplicates another run"));
            for property in result.violated.iter().filter_map(index_of) {
                *found[property].random_runs.entry(bug).or_default() += 1;
            }
        }
    }
    found
}

/// Generates a random run in the protocol's default environment. The cluster size, parameters and
/// bugs are copied from `template`.
fn trial(template: &Setup, seed: u64) -> Scenario {
    let defaults = Setup::new(template.protocol, seed);
    let setup = Setup {
        nodes: template.nodes,
        parameters: template.parameters,
        bugs: template.bugs,
        ..defaults
    };
    let trial = generate_trial(&setup, FaultIntensity::Heavy);
    Scenario { actions: trial.actions, end: Some(trial.end), ..Scenario::new(trial.setup) }
}

fn check_property(
    protocol: &'static dyn AnyProtocol,
    property: &Property,
    violations: &Violations,
    failures: &mut Failures,
) {
    if matches!(property.expectation, PropertyKind::Sometimes) {
        return; // Cannot be violated; tested separately below.
    }
    let (protocol, property) = (protocol.meta().id, property.id);
    let exemption = EXEMPTIONS.iter().find(|(id, name, _)| (*id, *name) == (protocol, property));
    failures.check(violations.is_empty() == exemption.is_some(), || match exemption {
        None => format!("{protocol}: no bug violates {property}"),
        Some((.., reason)) => {
            format!("{protocol}: {property} is violated despite its exemption: {reason}")
        }
    });
}

const TABLE_HEADER: &str = "\
# Properties and the bugs that violate them

The last two columns list the bugs that violate a property in their own scripts and in random runs.
Each count is the number of violating runs out of 16 with heavy faults.

| protocol | property | expectation | scripts | random runs |
|---|---|---|---|---|
";

fn write_row(
    table: &mut String,
    protocol: &'static dyn AnyProtocol,
    property: &Property,
    violations: &Violations,
) {
    let meta = protocol.meta();
    let id = |bug: &usize| meta.bugs[*bug].id;
    let scripts: Vec<_> = violations.scripts.iter().map(id).collect();
    let random_runs =
        violations.random_runs.iter().map(|(bug, count)| format!("{} {count}", id(bug)));
    let random_runs: Vec<_> = random_runs.collect();
    let (scripts, random_runs) = (scripts.join(", "), random_runs.join(", "));
    let expectation = property.expectation.id();
    writeln!(
        table,
        "| {} | {} | {expectation} | {scripts} | {random_runs} |",
        meta.id, property.id
    )
    .expect("writing to a String cannot fail");
}

/// A reachability (*sometimes*) property fails only if its condition never holds. The condition
/// must hold in at least one example, and must not hold when only one node is up.
#[test]
fn sometimes_properties_are_reachable_and_nontrivial() {
    let mut failures = Failures::default();
    for protocol in PROTOCOLS {
        let meta = protocol.meta();
        let reachability_properties = protocol.properties();
        let reachability_properties = reachability_properties
            .iter()
            .enumerate()
            .filter(|(_, property)| matches!(property.expectation, PropertyKind::Sometimes));
        let examples: Vec<_> = meta
            .examples
            .iter()
            .filter_map(|example| scenario(example.id, example.script, &mut failures))
            .collect();
        for (index, property) in reachability_properties {
            let reached = examples.iter().any(|scenario| is_reached(scenario, index));
            failures.check(reached, || format!("{}: no example reaches {}", meta.id, property.id));
            failures.check(!is_reached(&single_live_node(*protocol), index), || {
                format!("{}: a single node reaches {}", meta.id, property.id)
            });
        }
    }
    failures.report();
}

/// Returns a scenario in which clients send requests while only the first node is up.
fn single_live_node(protocol: &'static dyn AnyProtocol) -> Scenario {
    let setup = Setup::new(protocol, 1);
    let other_nodes = Group::new((1..setup.nodes).map(NodeId::new));
    let crash = ScheduledAction { at: Timestamp::default(), action: Action::Crash(other_nodes) };
    let mut actions = generate_trial(&setup, FaultIntensity::None).actions;
    actions.insert(0, crash);
    Scenario { actions, end: Some(Timestamp::at(10_000_000)), ..Scenario::new(setup) }
}

/// True if the condition of a reachability property holds at some point in the run.
fn is_reached(scenario: &Scenario, property: usize) -> bool {
    let mut run = Run::new(&scenario.setup, &scenario.actions);
    run.run_until(common::end_time(scenario), 2_000_000, &mut Record::default());
    let verdict = run.world().verdicts().get(property);
    verdict.is_some_and(|verdict| verdict.status == PropertyStatus::Holds)
}

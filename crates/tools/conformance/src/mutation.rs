//! Mutation tests for properties. A property that is never violated may be vacuous. To rule this
//! out, the tests treat each injectable bug as a mutation of its protocol. Every property must
//! detect at least one bug, either in the bug's reproduction script or under random faults.

use quorate_builtin_lessons::examples_of;
use quorate_core::{AnyProtocol, Bug, NodeId, PropertyKind};
use quorate_protocol_harness::{play, random_scenario, violations};
use quorate_scenario::{Scenario, link};
use quorate_simulator::{
    Action, FaultIntensity, Group, PropertyStatus, Record, Run, ScheduledAction, Setup, Timestamp,
    generate_trial,
};
use quorate_test_tiers::seeds;

use crate::common::{EVENTS_MAX, Failures, end_time, parse};

/// The maximum number of random runs per bug in the search for a violation.
const TRIALS_MAX: u64 = 16;

/// Relies on [`crate::scripts::bugs_violate_exactly_their_declared_properties`].
pub fn every_property_is_violated_by_some_bug(protocol: &'static dyn AnyProtocol) {
    let bugs = protocol.meta().bugs;
    let properties = protocol.properties();
    let violable =
        properties.iter().filter(|it| !matches!(it.expectation, PropertyKind::Sometimes));
    let mut remaining: Vec<_> = violable.map(|property| property.id).collect();
    remaining.retain(|id| !bugs.iter().any(|bug| bug.breaks.contains(id)));
    // This property only reports failed assertions, which no bug is required to cause.
    remaining.retain(|id| *id != "NoErrors");
    let mut trials = (0..TRIALS_MAX).flat_map(|seed| bugs.iter().map(move |bug| (bug, seed)));
    while !remaining.is_empty() {
        let (bug, seed) = trials.next().unwrap_or_else(|| panic!("no bug violates {remaining:?}"));
        let violated = violations(&run_with_bug(protocol, bug, seed));
        remaining.retain(|id| !violated.contains(id));
    }
}

pub fn bugs_never_panic_for_any_seed(protocol: &'static dyn AnyProtocol) {
    for seed in seeds(1, 16) {
        for bug in protocol.meta().bugs {
            run_with_bug(protocol, bug, seed);
        }
    }
}

/// Runs random faults with the cluster size and parameters of the bug's script. A bug may halt a
/// node or flood the network, so neither is a failure here.
fn run_with_bug(protocol: &'static dyn AnyProtocol, bug: &Bug, seed: u64) -> Run {
    let Setup { nodes, parameters, bugs, .. } = parse(protocol, bug.script).setup;
    let setup = Setup { nodes, parameters, bugs, ..Setup::new(protocol, seed) };
    let scenario = random_scenario(&setup, FaultIntensity::Heavy);
    println!("{}", link(&scenario));
    let mut run = scenario.start();
    run.run_until(end_time(&scenario), EVENTS_MAX, &mut Record::default());
    run.finish(end_time(&scenario));
    run
}

/// A reachability (*sometimes*) property fails only if its condition never holds. The condition
/// must hold in at least one example, and must not hold when only one node is up.
pub fn sometimes_properties_are_reachable_and_nontrivial(protocol: &'static dyn AnyProtocol) {
    let mut failures = Failures::default();
    let meta = protocol.meta();
    let reachability_properties = protocol.properties();
    let reachability_properties = reachability_properties
        .iter()
        .enumerate()
        .filter(|(_, property)| matches!(property.expectation, PropertyKind::Sometimes));
    let examples: Vec<_> =
        examples_of(meta.id).map(|example| parse(protocol, example.script())).collect();
    for (index, property) in reachability_properties {
        let reached = examples.iter().any(|scenario| is_reached(scenario, index));
        failures.check(reached, || format!("{}: no example reaches {}", meta.id, property.id));
        failures.check(!is_reached(&single_live_node(protocol), index), || {
            format!("{}: a single node reaches {}", meta.id, property.id)
        });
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
    let run = play(scenario);
    let verdict = run.world().verdicts().get(property);
    verdict.is_some_and(|verdict| verdict.status == PropertyStatus::Holds)
}

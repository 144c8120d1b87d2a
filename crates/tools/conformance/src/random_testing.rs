//! Checks that randomized testing finds the injectable bugs of a protocol, and that the
//! minimized counterexamples are about as short as handwritten ones.

use std::ops::Range;

use quorate_core::{AnyProtocol, Bug, Bugs, NodeId, PropertyKind, SearchLimit, Transport};
use quorate_random_testing::{
    Counterexample, Goal, Phase, PropertyViolation, RandomTest, Search, Shrinker, record_violations,
};
use quorate_scenario::{Scenario, decode, link};
use quorate_simulator::{
    Action, FaultIntensity, Group, Record, Run, ScheduledAction, Setup, Timestamp, Trial,
};
use quorate_test_tiers::{by_tier, sample, seeds};

use crate::common::{Failures, parse, run_scenario};

const SEEDS: Range<u64> = 0..SearchLimit::DEFAULT.seeds;

/// The quick tier searches for and minimizes one in this many bugs. It runs every bug's script.
const QUICK_STRIDE: usize = 6;

fn hunt(setup: &Setup, batch_size: u64) -> Option<Counterexample> {
    run_search(Search::new(setup, FaultIntensity::Heavy, SEEDS).with_random_settings(), batch_size)
}

fn run_search(search: Search, batch_size: u64) -> Option<Counterexample> {
    let mut hunt = RandomTest::from_search(search);
    let mut seeds = 0;
    loop {
        let phase = hunt.advance(batch_size);
        let progress = hunt.progress();
        assert!(progress.phase == phase && progress.seeds >= seeds);
        seeds = progress.seeds;
        match phase {
            Phase::Searching | Phase::Shrinking => {}
            Phase::Found | Phase::NothingFound => return hunt.counterexample(),
        }
    }
}

pub fn setup_with_bug(protocol: &'static dyn AnyProtocol, bug: usize) -> Setup {
    let mut setup = Setup::new(protocol, 0);
    setup.bugs = setup.bugs.with(bug, true);
    setup
}

/// Returns the first violation of a target property.
fn first_violation(trial: &Trial, goal: &Goal) -> Option<PropertyViolation> {
    let mut run = Run::new(&trial.setup, &trial.actions);
    let mut violations = Vec::new();
    while run.has_work_before(trial.end) && run.step(&mut Record::default()) {
        record_violations(run.world(), &mut violations);
        let is_target = |found: &&PropertyViolation| goal.properties().contains(&found.property);
        if let Some(found) = violations.iter().find(is_target) {
            return Some(*found);
        }
    }
    run.finish(trial.end);
    record_violations(run.world(), &mut violations);
    violations.into_iter().find(|found| goal.properties().contains(&found.property))
}

fn to_scenario(trial: &Trial) -> Scenario {
    let Trial { setup, actions, end } = trial.clone();
    Scenario { actions, end: Some(end), ..Scenario::new(setup) }
}

/// Checks that the violation occurs only with the bug enabled, that its link reproduces the same
/// run, and that every action is necessary.
fn check_counterexample(
    name: &str,
    trial: &Trial,
    violation: &PropertyViolation,
    failures: &mut Failures,
) {
    let goal = Goal::from_setup(&trial.setup).restricted_to(violation.property);
    let found = first_violation(trial, &goal);
    failures.check(found == Some(*violation), || {
        format!("{name}: found {found:?}, expected {violation:?}")
    });
    let mut bug_free_scenario = to_scenario(trial);
    bug_free_scenario.setup.bugs = Bugs::default();
    failures.check(run_scenario(&bug_free_scenario).passed(), || {
        format!("{name}: fails with the bug disabled")
    });
    let line = link(&to_scenario(trial));
    let replayed = match decode(&line, &[trial.setup.protocol]) {
        Ok(decoded) => decoded.scenario,
        Err(error) => {
            return failures
                .add(format!("{line}: {}", error.render(quorate_core::Language::English)));
        }
    };
    let (replayed, result) = (run_scenario(&replayed), run_scenario(&to_scenario(trial)));
    failures.check((replayed.digest, replayed.events) == (result.digest, result.events), || {
        format!("{name}: the link replays differently: {line}")
    });
    for removed_index in 0..trial.actions.len() {
        let mut reduced = trial.clone();
        reduced.actions.remove(removed_index);
        let mut bug_free_scenario = to_scenario(&reduced);
        bug_free_scenario.setup.bugs = Bugs::default();
        let still_violates = bug_free_scenario.validation_error().is_none()
            && first_violation(&reduced, &goal).is_some()
            && run_scenario(&bug_free_scenario).violated.is_empty();
        failures.check(!still_violates, || {
            format!("{name}: action {removed_index} is unnecessary: {line}")
        });
    }
}

pub fn common_bugs_are_found_and_minimized(
    protocol: &'static dyn AnyProtocol,
    limits: &[SearchLimit],
) {
    check_searches(protocol, limits, |limit| !limit.is_rare);
}

pub fn rare_bugs_are_found_and_minimized(
    protocol: &'static dyn AnyProtocol,
    limits: &[SearchLimit],
) {
    check_searches(protocol, limits, |limit| limit.is_rare);
}

fn check_searches(
    protocol: &'static dyn AnyProtocol,
    limits: &[SearchLimit],
    is_selected: fn(&SearchLimit) -> bool,
) {
    let mut failures = Failures::default();
    assert_eq!(limits.len(), protocol.meta().bugs.len());
    let selected = limits.iter().enumerate().filter(|(_, expected)| is_selected(expected));
    for (bug_index, expected) in sample(selected, QUICK_STRIDE) {
        check_search(protocol, bug_index, expected, &mut failures);
    }
    failures.report();
}

fn check_search(
    protocol: &'static dyn AnyProtocol,
    bug_index: usize,
    expected: &SearchLimit,
    failures: &mut Failures,
) {
    let bug = &protocol.meta().bugs[bug_index];
    let name = format!("{} {}", protocol.meta().id, bug.id);
    let setup = setup_with_bug(protocol, bug_index);
    let search = Search::new(&setup, FaultIntensity::Heavy, 0..expected.seeds);
    let Some(found) = run_search(search.with_random_settings().without_coverage(), 50_000) else {
        return failures.add(format!("{name}: not found within {} seeds", expected.seeds));
    };
    let property = protocol.properties()[found.violation.property].id;
    failures.check(bug.breaks.contains(&property), || {
        format!("{name}: {property} is not a declared violation")
    });
    check_counterexample(&name, &found.trial, &found.violation, failures);

    let Some((script, ..)) = minimize_script(&name, protocol, bug, failures) else { return };
    let usual_limit = 3 * script.actions.len().max(1) / 2;
    let limit = expected.actions.unwrap_or(usual_limit);
    let actions = found.trial.actions.len();
    failures.check(actions <= limit, || {
        format!("{name}: {actions} actions exceed {limit}: {}", link(&to_scenario(&found.trial)))
    });
}

/// A protocol can fail with no bug enabled if it runs on a transport that it was not designed for.
/// The search would wrongly blame such a failure on the enabled bug.
pub fn search_uses_the_transport_that_the_bug_requires(protocol: &'static dyn AnyProtocol) {
    if protocol.meta().transport != Transport::Stream {
        return;
    }
    for (index, bug) in protocol.meta().bugs.iter().enumerate() {
        let script = parse(protocol, bug.script);
        let setup = setup_with_bug(protocol, index);
        let search =
            Search::new(&setup, FaultIntensity::Heavy, 0..by_tier(2, 8)).with_random_settings();
        for result in search.generation().filter_map(|seed| search.run_seed(seed, &|| false)) {
            let network = result.trial.setup.network;
            let required = script.setup.network.transport;
            assert!(network.transport.is_equivalent_to(required), "{}", bug.id);
            assert_eq!(network.duplication.numerator, 0, "{}", bug.id);
        }
    }
}

/// A minimized handwritten script must still trigger its bug.
pub fn minimized_scripts_still_trigger_bug(protocol: &'static dyn AnyProtocol) {
    let mut failures = Failures::default();
    for bug in sample(protocol.meta().bugs, QUICK_STRIDE) {
        let name = format!("{}, bug {}", protocol.meta().id, bug.id);
        let shrunk = minimize_script(&name, protocol, bug, &mut failures);
        let Some((trial, violation, minimal)) = shrunk else { continue };
        failures.check(minimal, || format!("{name}: minimization ran out of budget"));
        check_counterexample(&name, &trial, &violation, &mut failures);
    }
    failures.report();
}

fn minimize_script(
    name: &str,
    protocol: &'static dyn AnyProtocol,
    bug: &Bug,
    failures: &mut Failures,
) -> Option<(Trial, PropertyViolation, bool)> {
    let script = parse(protocol, bug.script);
    let trial = Trial { setup: script.setup, end: script.end?, actions: script.actions };
    let Some(shrunk) = minimize(&trial, u64::MAX) else {
        failures.add(format!("{name}: the script causes no violation"));
        return None;
    };
    failures.check(shrunk.0.actions.len() <= trial.actions.len(), || name.to_owned());
    Some(shrunk)
}

fn minimize(trial: &Trial, batch_size: u64) -> Option<(Trial, PropertyViolation, bool)> {
    let goal = Goal::from_setup(&trial.setup);
    let violation = first_violation(trial, &goal)?;
    let mut shrinker = Shrinker::new(trial, &violation, &goal);
    while !shrinker.advance(batch_size) {}
    Some((shrinker.trial().clone(), *shrinker.violation(), shrinker.is_minimal()))
}

/// Neither the search nor minimization depends on the batch size.
pub fn search_is_independent_of_batch_size(
    protocol: &'static dyn AnyProtocol,
    limits: &[SearchLimit],
) {
    let mut common = limits.iter().enumerate().filter(|(_, limit)| !limit.is_rare);
    let found = common.find_map(|(bug, _)| {
        let setup = setup_with_bug(protocol, bug);
        Some((setup, hunt(&setup, u64::MAX)?))
    });
    let (setup, unbatched) = found.expect("at least one bug is found in each protocol");
    let guided = Search::new(&setup, FaultIntensity::Heavy, SEEDS).with_random_settings().guided();
    assert_eq!(run_search(guided.clone(), 900), run_search(guided, u64::MAX));
    for batch_size in [7, 1_000] {
        assert_eq!(hunt(&setup, batch_size), Some(unbatched.clone()), "{}", protocol.meta().id);
    }
    let minimized = minimize(&unbatched.original, 100).map(|(trial, ..)| trial);
    assert_eq!(minimized, Some(unbatched.trial.clone()));
    // Minimization is idempotent.
    let reminimized = minimize(&unbatched.trial, u64::MAX).map(|(trial, ..)| trial);
    assert_eq!(reminimized, Some(unbatched.trial));
}

/// Minimization removes no-op actions scattered through a script. This is checked for one safety
/// bug and one liveness bug.
pub fn minimization_removes_no_op_actions(protocol: &'static dyn AnyProtocol) {
    for wants_safety in [true, false] {
        let properties = protocol.properties();
        let is_safety = |id: &&str| {
            let mut safety_properties =
                properties.iter().filter(|it| matches!(it.expectation, PropertyKind::Always));
            safety_properties.any(|property| property.id == *id)
        };
        let mut bugs = protocol.meta().bugs.iter().enumerate();
        let bug = bugs.find(|(_, bug)| bug.breaks.iter().all(is_safety) == wants_safety);
        let Some((bug_index, bug)) = bug else { continue };
        let script = decode(bug.script, &[protocol]).expect("valid script").scenario;
        let mut setup = script.setup;
        setup.bugs = setup.bugs.with(bug_index, true);
        let end = script.end.expect("bug scripts should have an end time");
        let script_actions = script.actions.len();
        let mut padded_trial = Trial { setup, actions: script.actions, end };
        for step in 0..60 {
            // No node is paused, so resuming one is a no-op.
            let action = Action::Resume(Group::one(NodeId::new(step % setup.nodes)));
            let at = Timestamp::at(end.tick / 60 * u64::from(step));
            padded_trial.actions.push(ScheduledAction { at, action });
        }
        let remaining = minimize(&padded_trial, u64::MAX).map(|(trial, ..)| trial.actions.len());
        assert!(
            remaining.is_some_and(|remaining| remaining <= script_actions),
            "{}: {remaining:?}",
            protocol.meta().id
        );
    }
}

/// With no bug enabled, the search finds no violation.
pub fn search_without_bugs_finds_nothing_for_any_seed(protocol: &'static dyn AnyProtocol) {
    let seeds = seeds(3, 12);
    let mut hunt = RandomTest::new(&Setup::new(protocol, 0), FaultIntensity::Heavy, seeds.clone());
    while !matches!(hunt.advance(100_000), Phase::Found | Phase::NothingFound) {}
    let counterexample =
        hunt.counterexample().map(|counterexample| link(&to_scenario(&counterexample.trial)));
    assert_eq!(counterexample, None, "{}", protocol.meta().id);
    assert_eq!(hunt.progress().seeds, seeds.end - seeds.start);
}

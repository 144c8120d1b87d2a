//! Checks that randomized testing finds the injectable bugs of every protocol, and that the
//! minimized counterexamples are about as short as handwritten ones.

use std::ops::Range;

use quorate_catalog::PROTOCOLS;
use quorate_core::{AnyProtocol, Bug, Bugs, NodeId, PropertyKind, Transport};
use quorate_random_testing::{
    Counterexample, Goal, Phase, PropertyViolation, RandomTest, Search, Shrinker, record_violations,
};
use quorate_scenario::{Scenario, decode, link};
use quorate_simulator::{
    Action, FaultIntensity, Group, Record, Run, ScheduledAction, Setup, Timestamp, Trial,
};

use crate::common::{Failures, run_scenario, scenario};

/// Runs with these seeds trigger most bugs. `random_testing_exceptions.txt` lists the others.
const SEEDS: Range<u64> = 0..40;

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

fn setup_with_bug(protocol: &'static dyn AnyProtocol, bug: usize) -> Setup {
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
    // A liveness deadline may pass after the last event.
    run.run_until(trial.end, 0, &mut Record::default());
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
    failures.check(run_scenario(&bug_free_scenario).violated.is_empty(), || {
        format!("{name}: fails with the bug disabled")
    });
    let line = link(&to_scenario(trial));
    let replayed = match decode(&line, PROTOCOLS) {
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

/// The limits within which the search must find and minimize a bug.
struct Expectation {
    is_rare: bool,
    seeds: u64,
    /// The maximum length of the counterexample, if minimization ends in a local minimum.
    actions: Option<usize>,
}

/// Returns the words of each line in `random_testing_exceptions.txt`.
fn exceptions() -> impl Iterator<Item = Vec<&'static str>> {
    let lines = include_str!("random_testing_exceptions.txt").lines();
    lines.filter(|line| !line.starts_with('#')).map(|line| line.split(' ').collect())
}

fn expectation(protocol: &dyn AnyProtocol, bug: &Bug) -> Expectation {
    let mut expectation = Expectation { is_rare: false, seeds: SEEDS.end, actions: None };
    let words = exceptions().find(|words| words.starts_with(&[protocol.meta().id, bug.id]));
    for word in words.into_iter().flatten().skip(2) {
        match word.split_once('=') {
            None if word == "rare" => expectation.is_rare = true,
            Some(("seeds", seeds)) => expectation.seeds = seeds.parse().expect(word),
            Some(("actions", actions)) => expectation.actions = Some(actions.parse().expect(word)),
            _ => panic!("{}: unknown exception {word}", bug.id),
        }
    }
    expectation
}

#[test]
fn exceptions_name_existing_bugs() {
    for words in exceptions() {
        let protocol = PROTOCOLS.iter().find(|protocol| protocol.meta().id == words[0]);
        let bugs = protocol.map(|protocol| protocol.meta().bugs).unwrap_or_default();
        assert!(bugs.iter().any(|bug| bug.id == words[1]), "{words:?}");
    }
}

#[test]
fn common_bugs_are_found_and_minimized() {
    check_searches(|expectation| !expectation.is_rare);
}

#[test]
#[ignore = "takes minutes without optimization"]
fn rare_bugs_are_found_and_minimized() {
    check_searches(|expectation| expectation.is_rare);
}

fn check_searches(is_selected: fn(&Expectation) -> bool) {
    let mut failures = Failures::default();
    for protocol in PROTOCOLS {
        for (bug_index, bug) in protocol.meta().bugs.iter().enumerate() {
            let expected = expectation(*protocol, bug);
            if is_selected(&expected) {
                check_search(*protocol, bug_index, &expected, &mut failures);
            }
        }
    }
    failures.report();
}

fn check_search(
    protocol: &'static dyn AnyProtocol,
    bug_index: usize,
    expected: &Expectation,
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

    let Some((script, ..)) = minimize_script(&name, bug_index, bug, failures) else { return };
    let usual_limit = 3 * script.actions.len().max(1) / 2;
    let limit = expected.actions.unwrap_or(usual_limit);
    let actions = found.trial.actions.len();
    failures.check(actions <= limit, || {
        format!("{name}: {actions} actions exceed {limit}: {}", link(&to_scenario(&found.trial)))
    });
    failures.check(expected.actions.is_none() || actions > usual_limit, || {
        format!("{name}: the exception for its length is no longer needed")
    });
}

/// A protocol can fail with no bug enabled if it runs on a transport that it was not designed for.
/// The search would wrongly blame such a failure on the enabled bug.
#[test]
fn search_uses_the_transport_that_the_bug_requires() {
    let mut failures = Failures::default();
    for protocol in PROTOCOLS.iter().filter(|it| it.meta().transport == Transport::Stream) {
        for (index, bug) in protocol.meta().bugs.iter().enumerate() {
            let Some(script) = scenario(bug.id, bug.script, &mut failures) else { continue };
            let setup = setup_with_bug(*protocol, index);
            let search = Search::new(&setup, FaultIntensity::Heavy, 0..8).with_random_settings();
            for result in search.generation().filter_map(|seed| search.run_seed(seed, &|| false)) {
                let network = result.trial.setup.network;
                let required = script.setup.network.transport;
                assert!(network.transport.is_equivalent_to(required), "{}", bug.id);
                assert_eq!(network.duplication.numerator, 0, "{}", bug.id);
            }
        }
    }
    failures.report();
}

/// Even 20,000 runs with randomly timed faults do not trigger these bugs, because each bug needs
/// several faults or requests within narrow time windows. The first bug is the one in Figure 8 of
/// the Raft paper.
#[test]
fn targeted_faults_find_deep_bugs() {
    let mut failures = Failures::default();
    for (protocol, bug, seeds) in
        [("raft", "r1", 0..5_000), ("bully", "b5", 0..3_000), ("anti-entropy", "g2", 0..3_000)]
    {
        let protocol = PROTOCOLS.iter().find(|it| it.meta().id == protocol);
        let protocol = *protocol.expect("the protocol is in the catalog");
        let index = protocol.meta().bugs.iter().position(|it| it.id == bug);
        let setup = setup_with_bug(protocol, index.expect("the protocol has the bug"));
        let search = Search::new(&setup, FaultIntensity::Heavy, seeds);
        match run_search(search.with_random_settings().without_coverage(), u64::MAX) {
            Some(found) => check_counterexample(bug, &found.trial, &found.violation, &mut failures),
            None => failures.add(format!("{bug}: not found")),
        }
    }
    failures.report();
}

/// The search must not be tailored to the enabled bug, so a seed must produce the same settings for
/// every bug.
#[test]
fn settings_do_not_depend_on_the_bug() {
    let protocol = *PROTOCOLS.first().expect("the catalog should not be empty");
    for seed in 0..10 {
        let [first, second] = [0, 1].map(|bug| {
            let search = Search::new(&setup_with_bug(protocol, bug), FaultIntensity::Heavy, SEEDS);
            let result = search.with_random_settings().run_seed(seed, &|| false);
            Setup { bugs: Bugs::default(), ..result.expect("the run is not canceled").trial.setup }
        });
        assert_eq!(first, second);
    }
}

/// A minimized handwritten script must still trigger its bug.
#[test]
fn minimized_scripts_still_trigger_bug() {
    let mut failures = Failures::default();
    for protocol in PROTOCOLS {
        for (bug_index, bug) in protocol.meta().bugs.iter().enumerate() {
            let name = format!("{}, bug {}", protocol.meta().id, bug.id);
            let shrunk = minimize_script(&name, bug_index, bug, &mut failures);
            let Some((trial, violation, minimal)) = shrunk else { continue };
            failures.check(minimal, || format!("{name}: minimization ran out of budget"));
            check_counterexample(&name, &trial, &violation, &mut failures);
        }
    }
    failures.report();
}

fn minimize_script(
    name: &str,
    bug_index: usize,
    bug: &Bug,
    failures: &mut Failures,
) -> Option<(Trial, PropertyViolation, bool)> {
    let mut script = scenario(name, bug.script, failures)?;
    script.setup.bugs = script.setup.bugs.with(bug_index, true);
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
#[test]
fn result_is_independent_of_batch_size() {
    for protocol in PROTOCOLS {
        let bugs = protocol.meta().bugs.iter().enumerate();
        let found =
            bugs.filter(|(_, bug)| !expectation(*protocol, bug).is_rare).find_map(|(bug, _)| {
                let setup = setup_with_bug(*protocol, bug);
                Some((setup, hunt(&setup, u64::MAX)?))
            });
        let (setup, unbatched) = found.expect("at least one bug is found in each protocol");
        let guided =
            Search::new(&setup, FaultIntensity::Heavy, SEEDS).with_random_settings().guided();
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
}

/// Minimization removes no-op actions scattered through a script. This is checked for one safety
/// bug and one liveness bug of each protocol.
#[test]
fn minimization_removes_no_op_actions() {
    for (protocol, wants_safety) in PROTOCOLS.iter().flat_map(|it| [(it, true), (it, false)]) {
        let properties = protocol.properties();
        let is_safety = |id: &&str| {
            let mut safety_properties =
                properties.iter().filter(|it| matches!(it.expectation, PropertyKind::Always));
            safety_properties.any(|property| property.id == *id)
        };
        let mut bugs = protocol.meta().bugs.iter().enumerate();
        let bug = bugs.find(|(_, bug)| bug.breaks.iter().all(is_safety) == wants_safety);
        let Some((bug_index, bug)) = bug else { continue };
        let script = decode(bug.script, PROTOCOLS).expect("valid script").scenario;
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

/// Regression test: the search used to report false liveness violations in these runs of correct
/// protocols.
#[test]
fn unreachable_goals_are_not_violations() {
    for link in [
        // B crashes before it persists its generation number, and loses both that number and a
        // write.
        "1.scuttlebutt.n3.c1.x1.k31-31.w0~0.crash.AC~0.X.B.S42~30.start.AC~30.crash.B~30.start.B\
         ~10000.end",
        // The nodes keep different dormant death certificates for the same key.
        "1.anti-entropy.n2.c2.x1.w0~0.Y.B.D~300.X.L.D~400.crash.B~37420.start.B~45000.end",
        // No node is running.
        "1.detectors.n2.c0.x4~100.crash.AB~7000.end",
    ] {
        let scenario = decode(link, PROTOCOLS).expect("valid link").scenario;
        assert!(run_scenario(&scenario).violated.is_empty(), "{link}");
    }
}

/// With no bug enabled, the search finds no violation.
#[test]
fn correct_protocols_have_no_violations() {
    for protocol in PROTOCOLS {
        let mut hunt = RandomTest::new(&Setup::new(*protocol, 0), FaultIntensity::Heavy, 0..12);
        while !matches!(hunt.advance(100_000), Phase::Found | Phase::NothingFound) {}
        let counterexample =
            hunt.counterexample().map(|counterexample| link(&to_scenario(&counterexample.trial)));
        assert_eq!(counterexample, None, "{}", protocol.meta().id);
        assert_eq!(hunt.progress().seeds, 12);
    }
}

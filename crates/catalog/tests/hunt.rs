//! Checks that randomized testing finds the injectable bugs of every protocol, and that the
//! minimized counterexamples are about as short as handwritten ones.

use std::ops::Range;

use quorate_catalog::PROTOCOLS;
use quorate_hunt::{
    Counterexample, Goal, Hunt, Phase, PropertyViolation, Search, Shrinker, record_violations,
};
use quorate_proto::{AnyProtocol, Bug, Bugs, NodeId, PropertyKind, Transport};
use quorate_scenario::{Scenario, decode, link};
use quorate_sim::{
    Action, FaultIntensity, Group, Record, Run, ScheduledAction, Setup, Timestamp, Trial,
};

use crate::common::{Failures, run_scenario, scenario};

/// Runs with these seeds trigger most bugs. The remaining bugs are tested with their handwritten
/// scripts. `quorate zoo` measures how many seeds each bug requires.
const SEEDS: Range<u64> = 0..40;

fn hunt(setup: &Setup, batch_size: u64) -> Option<Counterexample> {
    run_search(Search::new(setup, FaultIntensity::Heavy, SEEDS).with_random_settings(), batch_size)
}

fn run_search(search: Search, batch_size: u64) -> Option<Counterexample> {
    let mut hunt = Hunt::from_search(search);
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
                .add(format!("{line}: {}", error.render(quorate_proto::Language::English)));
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

#[test]
fn common_bugs_are_found_and_minimized() {
    let mut failures = Failures::default();
    let (mut found, mut bugs, mut too_long) = (0, 0, Vec::new());
    for protocol in PROTOCOLS {
        for (bug_index, bug) in protocol.meta().bugs.iter().enumerate() {
            bugs += 1;
            let name = format!("{}, bug {}", protocol.meta().id, bug.id);
            if is_rare(*protocol, bug) {
                continue;
            }
            let Some(counterexample) = hunt(&setup_with_bug(*protocol, bug_index), 50_000) else {
                continue;
            };
            found += 1;
            let property =
                protocol.properties().get(counterexample.violation.property).map(|it| it.id);
            failures.check(property.is_some_and(|id| bug.breaks.contains(&id)), || {
                format!("{name}: {property:?} is not a declared violation")
            });
            check_counterexample(
                &name,
                &counterexample.trial,
                &counterexample.violation,
                &mut failures,
            );
            let Some(script) = scenario(&name, bug.script, &mut failures) else { continue };
            // A script with no actions triggers the bug through its settings alone. A random run
            // may need a few actions to achieve the same effect.
            let script_actions = script.actions.len().max(2);
            if 2 * counterexample.trial.actions.len() > 3 * script_actions {
                too_long.push(link(&to_scenario(&counterexample.trial)));
            }
        }
    }
    assert!(2 * found > bugs, "{found} of {bugs} bugs were found");
    // Minimization occasionally ends in a local minimum.
    assert!(50 * too_long.len() <= found, "much longer than their scripts: {too_long:#?}");
    failures.report();
}

/// Returns a bug's row in `ZOO.md`. A new bug has no row until the nightly job has run.
fn zoo_table_row(protocol: &dyn AnyProtocol, bug: &Bug) -> Option<&'static str> {
    let start = format!("| {} | [{}]", protocol.meta().id, bug.id);
    include_str!("../ZOO.md").lines().find(|line| line.starts_with(&start))
}

/// True if `ZOO.md` reports that no seed in [`SEEDS`] finds the bug. The fast tests skip such bugs.
fn is_rare(protocol: &dyn AnyProtocol, bug: &Bug) -> bool {
    let seeds = zoo_table_row(protocol, bug).and_then(|row| row.split('|').nth(4));
    seeds.is_some_and(|seeds| !seeds.trim().parse().is_ok_and(|seeds: u64| seeds <= SEEDS.end))
}

/// Unlike the test above, this test includes rare bugs. The search must still find every bug that
/// `ZOO.md` lists as found. Minimization can end in a local minimum, so up to one counterexample in
/// 15 may have over 1.5 times as many actions as the minimized handwritten script.
#[test]
#[ignore = "takes minutes without optimization"]
fn all_bugs_are_found_and_minimized() {
    let mut failures = Failures::default();
    let (mut found, mut too_long) = (0, Vec::new());
    for protocol in PROTOCOLS {
        for (bug_index, bug) in protocol.meta().bugs.iter().enumerate() {
            let name = format!("{}, bug {}", protocol.meta().id, bug.id);
            let search = Search::new(
                &setup_with_bug(*protocol, bug_index),
                FaultIntensity::Heavy,
                0..100_000,
            );
            let Some(counterexample) =
                run_search(search.with_random_settings().without_coverage(), u64::MAX)
            else {
                let is_expected_miss =
                    zoo_table_row(*protocol, bug).is_none_or(|row| row.contains("none of"));
                failures.check(is_expected_miss, || format!("{name}: no longer found by any seed"));
                continue;
            };
            check_counterexample(
                &name,
                &counterexample.trial,
                &counterexample.violation,
                &mut failures,
            );
            let Some(script) = minimize_script(&name, bug_index, bug, &mut failures) else {
                continue;
            };
            let script_actions = script.0.actions.len().max(1);
            found += 1;
            if 2 * counterexample.trial.actions.len() > 3 * script_actions {
                too_long.push(link(&to_scenario(&counterexample.trial)));
            }
        }
    }
    failures.report();
    assert!(15 * too_long.len() <= found, "much longer than their scripts: {too_long:#?}");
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
                assert_eq!(network.transport, script.setup.network.transport, "{}", bug.id);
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
        let found = bugs.filter(|(_, bug)| !is_rare(*protocol, bug)).find_map(|(bug, _)| {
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

/// Minimization removes no-op actions scattered through a script. Liveness bugs are skipped,
/// because even a no-op action restarts the deadline of an *eventually* property.
#[test]
fn minimization_removes_no_op_actions() {
    for protocol in PROTOCOLS {
        let properties = protocol.properties();
        let is_safety = |id: &&str| {
            let mut safety_properties =
                properties.iter().filter(|it| matches!(it.expectation, PropertyKind::Always));
            safety_properties.any(|property| property.id == *id)
        };
        let mut bugs = protocol.meta().bugs.iter().enumerate();
        let bug = bugs.find(|(_, bug)| bug.breaks.iter().all(is_safety));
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
        let mut hunt = Hunt::new(&Setup::new(*protocol, 0), FaultIntensity::Heavy, 0..12);
        while !matches!(hunt.advance(100_000), Phase::Found | Phase::NothingFound) {}
        let counterexample =
            hunt.counterexample().map(|counterexample| link(&to_scenario(&counterexample.trial)));
        assert_eq!(counterexample, None, "{}", protocol.meta().id);
        assert_eq!(hunt.progress().seeds, 12);
    }
}

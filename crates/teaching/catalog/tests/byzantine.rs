//! Model-checks the claims of the topics on two generals, oral messages and PBFT.

use quorate_model_checker::{Conclusion, Exploration, Limits, StateSpace, Status};
use quorate_protocol_harness::{play, violations};
use quorate_scenario::{Scenario, decode};
use quorate_simulator::Timestamp;
use quorate_test_tiers::by_tier;

/// Searches from the script's end, or else from the moment at which the nodes have started.
fn explore(script: &str, limits: Limits) -> (Scenario, Exploration, Status) {
    quorate_catalog::install();
    let scenario = decode(script, &[]).expect(script).scenario;
    let start = scenario.end.unwrap_or(Timestamp::at(1));
    let space = StateSpace::at_time(&scenario.setup, &scenario.actions, start).expect(script);
    let mut exploration = Exploration::new(space, limits);
    loop {
        let status = exploration.advance(1_000);
        if status != Status::Running {
            return (scenario, exploration, status);
        }
    }
}

fn assert_decides_safely(script: &str, limits: Limits) {
    let (_, exploration, status) = explore(script, limits);
    assert_eq!(status, Status::Complete, "{script}");
    for expected in [("Agreement", Conclusion::Holds), ("Decision", Conclusion::Occurred)] {
        let mut conclusions = exploration.conclusions();
        assert!(
            conclusions.any(|(it, found)| (it.id, found) == expected),
            "{script}: {expected:?}"
        );
    }
}

/// Returns the properties that the search's counterexample violates in the simulator.
fn attack(script: &str, limits: Limits) -> Vec<&'static str> {
    let (scenario, exploration, _) = explore(script, limits);
    let replay = exploration.first_violation().and_then(|it| it.replay.as_ref()).expect(script);
    let (actions, end) = (replay.actions.clone(), Some(replay.end));
    violations(&play(&Scenario { actions, end, ..scenario }))
}

fn without_timeouts() -> Limits {
    Limits { timers: Some(0), ..Limits::default() }
}

#[test]
fn one_lost_message_splits_two_generals_after_any_number_of_rounds() {
    for rounds in 1..=10 {
        let script = format!("two-generals rounds={rounds} bug=dawn");
        assert_eq!(explore(&script, Limits::default()).2, Status::Complete, "{script}");
        let one_loss = Limits { losses: Some(1), ..Limits::default() };
        assert_eq!(attack(&script, one_loss), ["Agreement"], "{script}");
    }
}

#[test]
fn four_generals_tolerate_any_one_traitor() {
    for traitor in ["a", "b", "c", "d"] {
        for command in ["attack", "retreat"] {
            let script = format!("byzantine-generals n4 traitor={traitor} command={command}");
            assert_decides_safely(&script, Limits::default());
        }
    }
}

#[test]
fn three_generals_fail_with_either_rule_for_a_tie() {
    assert_eq!(attack("byzantine-generals n3", Limits::default()), ["Validity"]);
    assert_eq!(attack("byzantine-generals n3 traitor=a bug=tie", Limits::default()), ["Agreement"]);
}

#[test]
fn a_lying_primary_cannot_split_four_replicas() {
    // The quick tier starts at the last prompt, after the primary has told B and C the same request
    // or different ones.
    let agreed = "pbft n4 d20 pace=50~0 choose A 0~0 choose A 0~102500us end";
    assert_decides_safely(by_tier(agreed, "pbft n4"), without_timeouts());
    let lied = "pbft n4~0 choose A 0~0 choose A 1~2500us end";
    assert_eq!(explore(lied, without_timeouts()).2, Status::Complete);
}

#[test]
fn a_lying_primary_splits_three_replicas() {
    assert_eq!(attack("pbft n3", without_timeouts()), ["Agreement"]);
}

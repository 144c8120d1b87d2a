//! Checks that the documented examples of manual message delivery behave as described, with any
//! seed.

use quorate_catalog::PROTOCOLS;
use quorate_core::time::MILLISECOND;
use quorate_core::{Language, OperationResult, Outcome};
use quorate_protocol_harness::manual::{code_blocks, read};
use quorate_protocol_harness::{A, B, C, D, E, play, play_and_record, view, violations};
use quorate_scenario::{Scenario, decode};
use quorate_simulator::Timestamp;
use quorate_test_tiers::by_tier;

use super::manual_dir;

/// Returns the manual's example of manual message delivery for `protocol`. Asserts that the English
/// and Chinese versions are the same.
fn example(protocol: &str) -> Scenario {
    let [english, chinese] = Language::COMPLETE.map(|language| {
        let page = read(&format!("{}links-and-scripts.md", manual_dir(language)));
        let decoded = code_blocks(&page, "quorate").filter_map(|text| decode(text, PROTOCOLS).ok());
        let mut scenarios = decoded.map(|decoded| Scenario { title: None, ..decoded.scenario });
        let found =
            scenarios.find(|it| it.setup.is_manual && it.setup.protocol.meta().id == protocol);
        found.expect("the manual has an example")
    });
    assert_eq!(english, chinese);
    english
}

/// Asserts that every action has an effect, and that all seeds produce the same events.
fn assert_independent_of_seed(mut scenario: Scenario) {
    let digest = play(&scenario).world().digest();
    for seed in 1..=by_tier(5, 100) {
        scenario.setup.seed = seed;
        let (run, record) = play_and_record(&scenario);
        assert_eq!(run.world().digest(), digest, "seed {seed}");
        assert_eq!(record.events.iter().find_map(|event| event.rejection), None, "seed {seed}");
        assert_eq!(violations(&run), [""; 0], "seed {seed}");
    }
}

#[test]
fn figure_8_logs_match_the_paper() {
    let scenario = example("raft");
    for (milliseconds, expected) in [
        (40, ["12", "12", "1", "1", "1"]),
        (90, ["12", "12", "1", "1", "13"]),
        (180, ["124", "12", "12", "1", "13"]),
        (280, ["124", "13", "13", "1", "135"]),
    ] {
        let end = Some(Timestamp::at(milliseconds * MILLISECOND));
        let run = play(&Scenario { end, ..scenario.clone() });
        let terms = [A, B, C, D, E].map(|node| {
            let log = view(&run, node).cell_rows.remove(0).cells;
            log.iter().map(|entry| entry.epoch.to_string()).collect::<String>()
        });
        assert_eq!(terms, expected, "at {milliseconds} ms");
    }
    assert_independent_of_seed(scenario);
}

#[test]
fn second_proposer_adopts_the_first_value() {
    let scenario = example("basic-paxos");
    let run = play(&scenario);
    let operation = run.world().clients()[1].operations().last().expect("Y sent a request");
    let outcome = operation.returned.map(|(_, outcome)| outcome);
    assert_eq!(outcome, Some(Outcome::Done(OperationResult::Value(Some(3)))));
    assert_independent_of_seed(scenario);
}

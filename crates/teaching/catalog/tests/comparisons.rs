//! Checks that each comparison runs its declared protocols, and that the answers to comparison
//! questions cite existing rules.

use quorate_catalog::{PROTOCOLS, QUESTIONS, comparisons, find};
use quorate_scenario::decode;
use quorate_simulator::{Record, Run};

#[test]
fn comparisons_run_their_declared_protocols() {
    assert!(comparisons().count() > 1);
    for comparison in comparisons() {
        let id = comparison.example.id;
        let decoded = decode(comparison.example.script, PROTOCOLS);
        let decoded = decoded.unwrap_or_else(|error| panic!("{id}: {error:?}"));
        assert!(decoded.warnings.is_empty(), "{id}: {:?}", decoded.warnings);
        let end = decoded.scenario.end.expect("script has an end time");
        let (first, second) = decoded.scenario.split_runs();
        let both = [first, second.expect("second run exists")];
        assert_eq!(both.each_ref().map(|it| it.setup.protocol.meta().id), comparison.protocols);
        for scenario in both {
            let mut run = Run::new(&scenario.setup, &scenario.actions);
            assert!(run.run_until(end, 100_000, &mut Record::default()), "{id}");
            assert!(run.world().events() > 20, "{id}: too few events");
        }
    }
}

#[test]
fn answers_refer_to_existing_rules() {
    for question in QUESTIONS {
        assert!(question.answers.len() > 1, "{:?}", question.text);
        for answer in question.answers {
            let Some(protocol) = find(answer.protocol) else { continue };
            let rules = protocol.meta().rules;
            for id in answer.rules {
                assert!(rules.iter().any(|rule| rule.id == *id), "{}: {id}", answer.protocol);
            }
        }
    }
}

/// Each comparison needs at least three questions that have answers for both protocols.
#[test]
fn compared_protocols_share_questions() {
    for comparison in comparisons() {
        let [first_protocol, second_protocol] = comparison.protocols;
        let both = QUESTIONS.iter().filter(|question| {
            question.answer(first_protocol).is_some() && question.answer(second_protocol).is_some()
        });
        assert!(both.count() > 2, "{first_protocol} vs. {second_protocol}");
    }
}

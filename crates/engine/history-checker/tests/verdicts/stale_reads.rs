//! Tests the sentences that explain a violation.

use proptest::prelude::*;
use quorate_core::Language::English;
use quorate_history_checker::read::ModelKind::{self, CasRegister, KeyValue};
use quorate_history_checker::{HistoryOf, Model, Register, StaleRead, Store};
use quorate_test_tiers::cases;

use crate::client_logs::log;
use crate::common::{brute_force, registers, stores};
use crate::excerpts::failure;

fn caption(text: &str, kind: ModelKind) -> Vec<String> {
    let (history, failure) = failure(text, kind).expect(text);
    failure.caption(&history, English)
}

#[test]
fn a_slow_stale_read_shows_only_its_witness() {
    let text = include_str!("../histories/slow-stale-read.jsonl");
    let (history, failure) = failure(text, KeyValue).expect(text);
    assert_eq!(
        failure.caption(&history, English),
        [
            "Line 3 read 1, written by line 1, but line 2 had replaced it before the read began.",
            "Not shown: 40 other operations"
        ]
    );
    let lines: Vec<_> = failure.window(&history).iter().map(|row| row.operation.line).collect();
    assert_eq!(lines, [1, 2, 3]);
}

#[test]
fn every_kind_of_write_can_be_read_or_missed() {
    let get = |answer: &str| format!(r#"get "answer":{answer}"#);
    let put = r#"put "value":1"#;
    for (operations, expected) in [
        (vec![put, &get("null")], "Line 2 read nil, the initial value, but line 1 had"),
        (vec![put, "delete", &get("1")], "Line 3 read 1, written by line 1, but line 2 had"),
        (vec![put, "delete", put, &get("null")], "Line 4 read nil, written by line 2, but line 3"),
        (vec![put, r#"cas "expected":1,"value":2"#, &get("1")], "by line 1, but line 2"),
        (
            vec![r#"add "value":1,"answer":1"#, r#"add "value":1,"answer":2"#, &get("1")],
            "line 2 had",
        ),
        (vec![r#"put "value":"a""#, r#"put "value":"b""#, &get(r#""a""#)], r#"Line 3 read "a", w"#),
    ] {
        let summary = caption(&log(&operations), KeyValue).remove(0);
        assert!(summary.contains(expected), "{summary}");
    }
}

#[test]
fn another_failure_names_the_conflicting_operations() {
    let two_reads = caption(include_str!("../histories/stale-null.jsonl"), KeyValue);
    assert!(!two_reads.concat().contains("Expected"), "{two_reads:?}");
    assert_eq!(
        two_reads[1],
        "These operations conflict: SET k 4 -> 4 (line 5); GET k -> nil (line 6); GET k -> 4 \
         (line 7)."
    );
    let additions = [r#"add "value":1"#; 9];
    let conflict =
        caption(&log(&[&additions[..], &[r#"get "answer":8"#]].concat()), KeyValue).remove(1);
    assert!(conflict.contains("10 operations") && conflict.ends_with("(line 10)."), "{conflict}");
}

#[test]
fn an_unwritten_condition_is_not_called_a_read() {
    let text = log(&[r#"write "value":1"#, r#"cas "expected":5,"value":2"#]);
    let (history, failure) = failure(&text, CasRegister).expect(&text);
    let explanation = failure.never_written_value(&history).expect(&text).explanation(English);
    assert!(explanation.contains("the value that it expected, 5,"), "{explanation}");
}

/// An update that may have written the value that a read returned.
struct Source {
    index: usize,
    /// True if it is known to write that value. Otherwise, its effect is unknown.
    is_known: bool,
}

/// The definition of a stale read, which compares every pair of calls. A read is stale if an update
/// replaced its value after every source of that value had returned, and before the read began.
fn is_stale<M: Model>(model: &M, history: &HistoryOf<M>, read: usize) -> bool {
    let calls = history.calls();
    let input = &calls[read].input;
    let Some(output) = calls[read].output.as_ref().filter(|_| model.is_read_only(input, None))
    else {
        return false;
    };
    let explains_output = |state: &M::State| {
        let (_, result) = model.apply(state, input);
        result == *output
    };

    let mut sources = Vec::new();
    let mut replacements = Vec::new();
    for (index, call) in calls.iter().enumerate() {
        let is_update = !model.is_read_only(&call.input, call.output.as_ref());
        if !is_update || model.key(&call.input) != model.key(input) || history.precedes(read, index)
        {
            continue;
        }
        match model.written_state(&call.input, call.output.as_ref()) {
            Some(state) if explains_output(&state) => {
                sources.push(Source { index, is_known: true });
            }
            // An update whose effect is unknown could have produced this output.
            None if !model.needs_known_write(output) => {
                sources.push(Source { index, is_known: false });
            }
            // It leaves another value, which its response or its input determines.
            _ if call.output.is_some() || model.is_blind_write(&call.input) => {
                replacements.push(index);
            }
            // Without a response, it may have left the value as it was.
            _ => {}
        }
    }

    // The explanation names the last source to return as the writer, so that one must be certain.
    // If a source never returned, it precedes no replacement, and the test below fails anyway.
    let is_explained = match sources.iter().max_by_key(|source| calls[source.index].returned) {
        Some(last) => last.is_known,
        None => explains_output(&model.initial_state()),
    };
    is_explained
        && replacements.iter().any(|replacement| {
            history.precedes(*replacement, read)
                && sources.iter().all(|source| history.precedes(source.index, *replacement))
        })
}

/// The operations of each stale read are in the stated order, and brute force finds no valid order.
fn check_stale_reads<M: Model>(model: &M, history: &HistoryOf<M>) -> Result<(), TestCaseError> {
    let all = StaleRead::all(model, history);
    for read in 0..history.len() {
        let found = StaleRead::find(model, history, read);
        prop_assert_eq!(found.is_some(), is_stale(model, history, read));
        prop_assert_eq!(found, all.iter().copied().find(|stale| stale.read == read));
    }
    for stale in all {
        prop_assert!(history.precedes(stale.replacement, stale.read));
        prop_assert!(stale.source.is_none_or(|source| history.precedes(source, stale.replacement)));
        prop_assert!(!brute_force(model, history));
    }
    Ok(())
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(cases(1_000, 20_000)))]

    #[test]
    fn a_stale_read_disproves_linearizability_for_any_seed(
        register in registers(8),
        store in stores(8),
    ) {
        check_stale_reads(&Register, &register)?;
        check_stale_reads(&Store::default(), &store)?;
    }
}

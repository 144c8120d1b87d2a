//! Tests that the rows of an explanation can be read on their own.

use std::fmt::Write;
use std::rc::Rc;

use proptest::prelude::*;
use quorate_core::Language::English;
use quorate_history_checker::diagnose::{Diagnoser, Failure, Role};
use quorate_history_checker::read::{Format, HistoryVisitor, ModelKind, ParsedHistory, read};
use quorate_history_checker::{
    Bounds, Call, History, HistoryOf, Model, QueueInput, QueueOutput, RegisterInput,
    RegisterOutput, SetInput, SetOutput,
};
use quorate_test_tiers::cases;

use crate::common::{brute_force, growing_sets, queues, registers};

pub(crate) fn failure(text: &str, kind: ModelKind) -> Option<(Rc<ParsedHistory>, Failure)> {
    let mut history = read(text, Format::Quorate, kind).expect(text);
    history.summary.allows_missing_results = true;
    let history = Rc::new(history);
    let mut diagnoser = Diagnoser::new(Rc::clone(&history), Bounds::default());
    while !diagnoser.advance(1_000) {}
    Some((history, diagnoser.diagnosis().failures.pop()?))
}

struct BruteForce;

impl HistoryVisitor for BruteForce {
    type Output = bool;

    fn visit<M: Model>(self, model: &M, history: &HistoryOf<M>) -> bool {
        brute_force(model, history)
    }
}

/// Writes each call as a line of JSON. `fields` formats its input and its result.
fn to_json<I, O>(calls: &[Call<I, O>], fields: fn(&I, Option<&O>) -> String) -> String {
    let mut text = String::new();
    for Call { process, invoked, returned, input, output } in calls {
        let returned = returned.map_or_default(|it| format!(r#""returned":{it},"#));
        let fields = fields(input, output.as_ref());
        _ = writeln!(text, r#"{{"client":{process},"invoked":{invoked},{returned}{fields}}}"#);
    }
    text
}

/// Copies the rows into a new file, and checks that file from the stated value.
fn check_rows<I: Clone, O: Clone>(
    history: &History<I, O>,
    kind: ModelKind,
    fields: fn(&I, Option<&O>) -> String,
) -> Result<(), TestCaseError> {
    let text = to_json(history.calls(), fields);
    let Some((parsed, failure)) = failure(&text, kind) else { return Ok(()) };
    let is_linearizable = |has_response: bool| {
        let calls = failure.window(&parsed).into_iter().map(|row| {
            let call = history.calls()[row.operation.line - 1].clone();
            let is_removed = row.role == Role::NonLinearizable && !has_response;
            if row.operation.returned.is_none() || is_removed {
                return Call { returned: None, output: None, ..call };
            }
            call
        });
        let mut calls: Vec<_> = calls.collect();
        calls.sort_by_key(|call| (call.invoked, call.returned.is_none(), call.returned));
        let mut rows = read(&to_json(&calls, fields), Format::Quorate, kind).expect(&text).history;
        rows.set_initial_state(&failure.initial_state(&parsed)).expect(&text);
        rows.accept(BruteForce)
    };
    if failure.stale_read.is_some() {
        // These rows are no valid order, and `stale_reads` tests them.
        return Ok(());
    }
    prop_assert!(is_linearizable(false), "the rows contradict each other:\n{}", text);
    prop_assert!(!is_linearizable(true), "the rows show no violation:\n{}", text);

    let excerpt = &failure.excerpt;
    let omitted = excerpt.earlier.len() + excerpt.omitted_reads + excerpt.omitted_pending;
    let total = failure.window(&parsed).len() + omitted + excerpt.omitted_later;
    prop_assert_eq!(total, history.len(), "{}", text);
    Ok(())
}

fn answer(value: Option<i64>) -> String {
    format!(r#","answer":{}"#, value.map_or_else(|| "null".to_owned(), |it| it.to_string()))
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(cases(100, 2_000)))]

    #[test]
    fn register_rows_fail_only_with_the_response_for_any_seed(history in registers(24)) {
        check_rows(&history, ModelKind::CasRegister, |input, output| match (*input, output) {
            (RegisterInput::Read, Some(RegisterOutput::Value(value))) => {
                format!(r#""call":"read"{}"#, answer(*value))
            }
            (RegisterInput::Read, _) => r#""call":"read""#.to_owned(),
            (RegisterInput::Write(value), _) => format!(r#""call":"write","value":{value}"#),
            (RegisterInput::Cas(from, to), _) => {
                let is_mismatch = output == Some(&RegisterOutput::Mismatch);
                let outcome = if is_mismatch { r#","outcome":"mismatch""# } else { "" };
                format!(r#""call":"cas","expected":{from},"value":{to}{outcome}"#)
            }
        })?;
    }

    #[test]
    fn queue_rows_fail_only_with_the_response_for_any_seed(history in queues(14)) {
        check_rows(&history, ModelKind::Queue, |input, output| match (*input, output) {
            (QueueInput::Enqueue(value), _) => format!(r#""call":"enqueue","value":{value}"#),
            (_, Some(QueueOutput::Front(item))) => format!(r#""call":"dequeue"{}"#, answer(*item)),
            _ => r#""call":"dequeue""#.to_owned(),
        })?;
    }

    #[test]
    fn set_rows_fail_only_with_the_response_for_any_seed(history in growing_sets(14)) {
        check_rows(&history, ModelKind::Set, |input, output| match (*input, output) {
            (SetInput::Add(value), _) => format!(r#""call":"add","value":{value}"#),
            (SetInput::Remove(value), _) => format!(r#""call":"remove","value":{value}"#),
            (_, Some(SetOutput::All(all))) => {
                format!(r#""call":"read","answer":{:?}"#, Vec::from_iter(all))
            }
            _ => r#""call":"read""#.to_owned(),
        })?;
    }
}

/// A Jepsen log of sequential operations, each given as its function and value.
fn log(operations: &[&str]) -> String {
    let mut text = String::new();
    for operation in operations {
        let invocation = if operation.starts_with("read") { "read nil" } else { operation };
        _ = writeln!(text, "0 :invoke :{invocation}\n0 :ok :{operation}");
    }
    text
}

/// The caption without its summary and the conflict, followed by the rows.
fn explanation(text: &str) -> Vec<String> {
    let (history, failure) = failure(text, ModelKind::CasRegister).expect(text);
    let rows = failure.rows(&history).into_iter().map(|row| row.label(English));
    let skipped = 1 + failure.conflict_message(&history, English).iter().count();
    failure.caption(&history, English).into_iter().skip(skipped).chain(rows).collect()
}

#[test]
fn earlier_swaps_of_the_same_value_are_omitted() {
    let swaps = ["write 7", "cas [7 8]", "write 7", "cas [7 9]", "write 7", "cas [7 5]"];
    assert_eq!(
        explanation(&(log(&swaps) + &log(&["read 6", "write 1"]))),
        [
            "Value after 5 earlier operations: 7",
            "Expected result in this order: read -> 5",
            "Not shown: 5 earlier operations, 1 later operation",
            "cas 7 5 -> ok",
            "read -> 6",
        ]
    );
}

#[test]
fn reads_give_way_to_the_last_update() {
    let text = log(&["write 1", "write 2"]) + &log(&["read 2"; 30]) + &log(&["read 3"]);
    let lines = explanation(&text);
    assert_eq!(
        lines[2..5],
        ["Not shown: 20 read-only operations", "write 1 -> ok", "write 2 -> ok"]
    );
}

#[test]
fn operations_that_return_later_are_pending() {
    let text = "1 :invoke :write 1\n2 :invoke :write 2\n".to_owned()
        + &log(&["read 1", "read nil"])
        + "1 :ok :write 1\n2 :ok :write 2";
    assert_eq!(
        explanation(&text)[1..],
        ["write 1 (pending, applied here)", "read -> 1", "read -> nil", "write 2 (pending)"]
    );
}

#[test]
fn a_failed_write_that_was_read_is_named() {
    let failed = "1 :invoke :write 2\n1 :fail :write 2\n";
    for (before, after, lines) in [
        (&["write 1"][..], &["read 2"][..], "lines 3, 4"),
        (&["write 2", "write 1"], &["read 2"], "lines 5, 6"),
        (&[], &["write 1", "read 2"], "lines 1, 2"),
    ] {
        let text = log(before) + failed + &log(after);
        let (history, failure) = failure(&text, ModelKind::Register).expect(&text);
        let note = failure.failed_write_note(&history, English).expect(&text);
        assert!(
            note.starts_with(&format!("write 2 ({lines})")) && note.contains(":info"),
            "{note}"
        );
        assert_eq!(failure.rows(&history).pop().map(|row| row.role), Some(Role::Failed));
        assert!(!failure.never_written_value(&history).is_some_and(|it| it.may_be_initial));
    }
    let table = "client,call,value,answer,invoked,returned,outcome\n\
                 a,enqueue,1,,0,1,\nb,enqueue,2,,2,3,refused\nc,dequeue,,2,4,5,";
    let (history, failure) = failure(table, ModelKind::Queue).expect(table);
    let note = failure.failed_write_note(&history, English).expect(table);
    assert!(note.starts_with("enqueue 2 (line 3)") && note.contains("\"unknown\""), "{note}");
}

#[test]
fn an_old_failed_write_is_not_blamed_for_a_stale_read() {
    let text = "1 :invoke :write 2\n1 :fail :write 2\n".to_owned()
        + &log(&["write 2", "write 1", "read 2"]);
    assert_eq!(explanation(&text)[0], "Not shown: 1 other operation");
}

#[test]
fn a_standalone_info_event_is_skipped_with_a_warning() {
    let capture = "{:process 1 :type :info :f :start-capture}\n";
    let events = |fields: &str| {
        format!("{{:process 1 :type :invoke {fields}}}\n{{:process 1 :type :ok {fields}}}\n")
    };
    for (fields, kind) in [
        (":f :write :value 1", ModelKind::Register),
        (":f :enqueue :value 1", ModelKind::Queue),
        (r#":f :put :key "k" :value "v""#, ModelKind::KeyValue),
    ] {
        let text = [capture, &events(fields), capture].concat();
        let history = read(&text, Format::Quorate, kind).expect(&text);
        let warning = "line 1: skipped 2 :info events that are not operations of this model";
        assert_eq!((history.operations, history.warnings(English)), (1, vec![warning.to_owned()]));
        // This event may be a timeout whose invocation is missing.
        let text = format!("{}{{:process 2 :type :info {fields}}}", events(fields));
        assert_eq!(read(&text, Format::Quorate, kind).err().map(|it| it.line), Some(3));
    }
}

//! Tests for Jepsen's set and queue workloads, the `:key` field, and unsupported workloads.

use quorate_history_checker::Verdict::{No, Yes};
use quorate_history_checker::read::{Format, ModelKind};

use crate::formats::{ConflictVisitor, parse, parse_error, verdict};

/// Builds a Jepsen log in which one process runs each `(function, argument, result)` in order.
pub(crate) fn log(operations: &[(&str, &str, &str)]) -> String {
    let events = |(function, argument, result): &(&str, &str, &str)| {
        format!("0 :invoke :{function} {argument}\n0 :ok :{function} {result}\n")
    };
    operations.iter().map(events).collect()
}

#[test]
fn a_set_read_returns_exactly_the_added_elements() {
    let updates = log(&[("add", "7", "7"), ("add", ":a", ":a"), ("add", "8", "8")])
        + &log(&[("remove", "8", "8")]);
    let read =
        |result| verdict(&(updates.clone() + &log(&[("read", "nil", result)])), ModelKind::Set);
    assert_eq!(["#{7 :a}", "[:a 7]"].map(read), [Yes; 2]);
    assert_eq!(["#{7}", "#{7 8 :a}", "#{7 \"a\"}", "nil"].map(read), [No; 4]);
    let keyed = |result| log(&[("add", "[1 1]", "[1 1]"), ("read", "[1 nil]", result)]);
    assert_eq!(verdict(&keyed("[1 #{1}]"), ModelKind::Set), Yes);
    assert_eq!(verdict(&keyed("[1 #{}]"), ModelKind::Set), No);
}

/// Backtracking over all subsets of the timed-out `add` operations would exceed any practical step
/// limit.
#[test]
fn a_set_with_many_timed_out_adds_gets_a_verdict() {
    let (mut history, mut present) = (String::new(), Vec::new());
    for element in 0..200 {
        let outcome = if element % 2 == 0 { "ok" } else { "info" };
        history += &format!("{element} :invoke :add {element}\n");
        history += &format!("{element} :{outcome} :add {element}\n");
        if element % 4 != 1 {
            present.push(element.to_string());
        }
    }
    let check = |present: &[String]| {
        let read = log(&[("read", "nil", &format!("[{}]", present.join(" ")))]);
        verdict(&(history.clone() + &read), ModelKind::Set)
    };
    assert_eq!(check(&present), Yes);
    present.retain(|element| element != "190");
    assert_eq!(check(&present), No);
}

#[test]
fn a_queue_is_first_in_first_out() {
    let enqueues =
        log(&[("enqueue", "1", "1"), ("enqueue", "\"b\"", "\"b\""), ("enqueue", "3", "3")]);
    let check = |first, rest| {
        let dequeues = log(&[("dequeue", "nil", first), ("drain", "nil", rest)]);
        verdict(&(enqueues.clone() + &dequeues), ModelKind::Queue)
    };
    assert_eq!(check("1", r#"["b" 3]"#), Yes);
    assert_eq!(check("3", r#"[1 "b"]"#), No);
    assert_eq!(check("1", r#"[3 "b"]"#), No, "reordered");
    assert_eq!(check("1", r#"["b"]"#), No, "lost");
    assert_eq!(check("1", r#"["b" 3 3]"#), No, "duplicated");
}

#[test]
fn concurrent_drains_may_interleave() {
    let enqueues = log(&[("enqueue", "1", "1"), ("enqueue", "2", "2"), ("enqueue", "3", "3")]);
    let drains = |first: &str, second: &str| {
        format!("{enqueues}1 :invoke :drain nil\n2 :invoke :drain nil\n1 {first}\n2 {second}\n")
    };
    assert_eq!(verdict(&drains(":ok :drain [1 3]", ":ok :drain [2]"), ModelKind::Queue), Yes);
    assert_eq!(verdict(&drains(":ok :drain [3 1]", ":ok :drain [2]"), ModelKind::Queue), No);
    assert_eq!(verdict(&drains(":ok :drain [1 2 3]", ":fail :drain nil"), ModelKind::Queue), Yes);
    let error = parse_error(&drains(":ok :drain [1 3]", ":info :drain nil"), ModelKind::Queue);
    assert!(error.starts_with("line 8: a drain with an unknown outcome"), "{error}");
}

#[test]
fn the_key_field_names_the_object_in_every_model() {
    let operation = |key: &str, (function, argument, result): (&str, &str, &str)| {
        format!(
            "{{:process 0 :type :invoke :f :{function} :key {key} :value {argument}}}\n\
             {{:process 0 :type :ok :f :{function} :key {key} :value {result}}}\n"
        )
    };
    let (write, read_nil) = (("write", "1", "1"), ("read", "nil", "nil"));
    let cases = [
        (ModelKind::Register, write, read_nil),
        (ModelKind::CasRegister, ("cas", "[nil 1]", "[nil 1]"), read_nil),
        (ModelKind::KeyValue, ("add", "1", "[1 1]"), read_nil),
        (ModelKind::Set, ("add", "1", "1"), ("read", "nil", "[]")),
        (ModelKind::Queue, ("enqueue", "1", "1"), ("dequeue", "nil", "nil")),
        (ModelKind::Lock, ("acquire", "nil", "nil"), ("acquire", "nil", "nil")),
        (
            ModelKind::Registers,
            ("txn", "[[:w 0 1]]", "[[:w 0 1]]"),
            ("txn", "[[:r 0]]", "[[:r 0]]"),
        ),
    ];
    for (kind, first, second) in cases {
        let history = |key| operation("1", first) + &operation(key, second);
        assert_eq!(verdict(&history("2"), kind), Yes, "{kind:?}");
        assert_eq!(parse(&history("1"), kind).history.accept(ConflictVisitor).0, "1", "{kind:?}");
    }
    let mismatched_key = operation("1", write).replacen(":key 1", ":key 2", 1);
    assert!(
        parse_error(&mismatched_key, ModelKind::Register)
            .starts_with("line 2: the :key does not match")
    );
}

#[test]
fn a_leading_nemesis_event_does_not_hide_the_format() {
    let text = "{:process :nemesis :type :info :f :start}\n\
                {:process 0 :type :invoke :f :get :key \"a\" :value nil}";
    assert_eq!(parse(text, ModelKind::KeyValue).format, Format::PorcupineKv);
}

#[test]
fn errors_name_the_unsupported_workload_or_the_missing_field() {
    let native_append = r#"{"client":1,"call":"transaction","value":[["append",1,1]],"invoked":1}"#;
    let cases = [
        (ModelKind::Register, "0 :invoke :txn [[:append 1 1]]", "list-append workload is not"),
        (ModelKind::Registers, "0 :invoke :txn [[:r 1] [:append 1 1]]", "list-append"),
        (ModelKind::Registers, native_append, "list-append workload is not supported"),
        (
            ModelKind::KeyValue,
            "0 :invoke :transfer {:from 1 :to 2}",
            "bank workload is not supported",
        ),
        (ModelKind::Register, "0 :invoke :txn [[:w 1 1]]", "use the multi-register model"),
        (ModelKind::Register, "{:type :invoke :process 0 :value 1}", "missing field \":f\""),
        (ModelKind::Register, "{:type :invoke :f :read}", "missing field \":process\""),
        (ModelKind::Register, "{:process 0 :f :read}", "missing field \":type\""),
        (ModelKind::Register, "{:type :invoke :process 0 :f :write}", "missing field \":value\""),
        (ModelKind::Register, r#"{"call":"read","invoked":1}"#, "missing field \"client\""),
        (ModelKind::Register, "client,op,invoked\na,read,1", "missing column \"call\""),
        (ModelKind::Register, "title\nclient;call;start\n", "line 2: missing column \"invoked\""),
    ];
    for (kind, text, expected) in cases {
        let error = parse_error(text, kind);
        assert!(error.contains(expected), "{text}: {error}");
    }
}

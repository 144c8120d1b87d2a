//! Tests for non-integer values, initial values and decimal timestamps.

use quorate_history_checker::Verdict::{No, Yes};
use quorate_history_checker::read::ModelKind;

use crate::formats::{ConflictVisitor, VerdictVisitor, parse, parse_error, verdict};
use crate::workloads::log;

const REGISTERS: [ModelKind; 2] = [ModelKind::CasRegister, ModelKind::KeyValue];

#[test]
fn a_read_matches_only_the_value_written() {
    let values = [
        "\"red\"",
        ":red",
        "red",
        "1",
        "\"1\"",
        "1.5",
        "true",
        "nil",
        "\"nil\"",
        "\\r",
        "-9223372036854775808",
        "9223372036854775808",
        "{}",
        "[]",
        "{:a 1}",
        "{:a [1]}",
        "#{1 2}",
        "[1 2 3]",
        "[3 2 1]",
        "\"[1 2 3]\"",
    ];
    for (kind, written) in REGISTERS.into_iter().flat_map(|kind| values.map(|it| (kind, it))) {
        for read in values {
            let history = log(&[("write", written, written), ("read", "nil", read)]);
            assert_eq!(
                verdict(&history, kind),
                if read == written { Yes } else { No },
                "{history}"
            );
        }
    }
    assert_eq!(verdict(&log(&[("write", "1.50", "15e-1")]), ModelKind::Register), Yes);
}

#[test]
fn maps_and_sets_are_unordered() {
    let (written, read) = (r#"{"a":#{1 2},"b":[null 1.0]}"#, r#"{"b" (nil 1) "a" #{2 1}}"#);
    let swap = format!("[{read} [1 2 3]]");
    let jepsen = log(&[("write", written, read), ("read", "nil", read), ("cas", &swap, &swap)]);
    let native = format!(
        r#"{{"client":1,"call":"write","value":{written},"invoked":1,"returned":2}}
           {{"client":1,"call":"read","answer":{read},"invoked":3,"returned":4}}"#
    );
    assert_eq!([jepsen, native].map(|it| verdict(&it, ModelKind::CasRegister)), [Yes; 2]);
}

#[test]
fn a_pair_is_a_value_unless_reads_have_keys() {
    let swap = ("cas", "[[1 2] [3 4]]", "[[1 2] [3 4]]");
    let history = |read| log(&[("write", "[1 2]", "[1 2]"), swap, ("read", "nil", read)]);
    let keyed = |read| log(&[("write", "[5 [1 2]]", "[5 [1 2]]"), ("read", "[5 nil]", read)]);
    for kind in REGISTERS {
        assert_eq!(["[3 4]", "[1 2]"].map(|it| verdict(&history(it), kind)), [Yes, No]);
        assert_eq!(["[5 [1 2]]", "[5 [2 1]]"].map(|it| verdict(&keyed(it), kind)), [Yes, No]);
        assert!(parse_error(&keyed("[6 [1 2]]"), kind).contains("does not match"));
    }
    let lost_write = log(&[("write", "[1 2]", "[1 2]"), ("read", "nil", "nil")]);
    assert_eq!(verdict(&lost_write, ModelKind::Register), No);
}

#[test]
fn ignoring_nil_reads_keeps_the_other_reads_of_a_transaction() {
    let write = "[[:w :x 1] [:w :y 2]]";
    for (y, expected) in [("2", Yes), ("nil", Yes), ("1", No)] {
        let results = format!("[[:r :x nil] [:r :y {y}]]");
        let text = log(&[("txn", write, write), ("txn", "[[:r :x] [:r :y]]", &results)]);
        let mut parsed = parse(&text, ModelKind::Registers);
        assert_eq!(parsed.history.accept(VerdictVisitor), No);
        parsed.ignore_nil_reads().expect("a register model");
        assert_eq!(parsed.history.accept(VerdictVisitor), expected, "{y}");
    }
}

#[test]
fn a_compare_and_set_from_nil_needs_an_empty_register() {
    let (create, clear) = (("cas", "[nil 1]", "[nil 1]"), ("cas", "[1 nil]", "[1 nil]"));
    for kind in REGISTERS {
        assert_eq!(verdict(&log(&[create, ("read", "nil", "1")]), kind), Yes);
        assert_eq!(verdict(&log(&[create, clear, ("read", "nil", "nil"), create]), kind), Yes);
        assert_eq!(verdict(&log(&[create, create]), kind), No);
        let native = "client,call,key,expected,value,invoked,returned\na,cas,k,null,1,1,2\n";
        assert_eq!(verdict(native, kind), Yes);
        assert_eq!(verdict(&format!("{native}a,cas,k,null,2,3,4"), kind), No);
    }
    let deleted = log(&[create, ("delete", "nil", "nil"), create]);
    assert_eq!(verdict(&deleted, ModelKind::KeyValue), Yes);
}

#[test]
fn a_witness_shows_strings_in_every_model() {
    let cases = [
        (ModelKind::Register, "write", "read", "blue", r#"read -> "blue""#),
        (ModelKind::KeyValue, "set", "get", "blue", r#"GET k -> "blue""#),
        (ModelKind::Decision, "set", "get", "blue", r#"GET k -> "blue""#),
        (ModelKind::Queue, "enqueue", "dequeue", "blue", r#"dequeue -> "blue""#),
        (ModelKind::Set, "add", "read", r#""[""blue""]""#, r#"read -> ["blue"]"#),
    ];
    for (kind, write, read, answer, expected) in cases {
        let history = format!(
            "client,call,key,value,invoked,returned,answer\na,{write},k,red,1,2,\n\
             a,{read},k,,3,4,{answer}"
        );
        let (_, calls) = parse(&history, kind).history.accept(ConflictVisitor);
        assert_eq!(calls.last().map(String::as_str), Some(expected));
        assert_eq!(verdict(&history.replace("blue", "red"), kind), Yes, "{kind:?}");
    }
    let transaction = log(&[("txn", "[[:w :x :a] [:r :x nil]]", "[[:w :x :a] [:r :x :b]]")]);
    let (_, calls) = parse(&transaction, ModelKind::Registers).history.accept(ConflictVisitor);
    assert_eq!(calls, ["write x :a, read x -> :b"]);
}

#[test]
fn a_cell_is_plain_text_and_not_edn() {
    let history = |written: &str, read: &str| {
        let header = "client,call,value,invoked,returned,answer";
        format!("{header}\na,write,{written},1,2,\na,read,,3,4,{read}")
    };
    for (written, read) in [("a;1", "a;2"), ("#a x", "#b x"), ("1;a", "1")] {
        assert_eq!(verdict(&history(written, written), ModelKind::Register), Yes, "{written}");
        assert_eq!(verdict(&history(written, read), ModelKind::Register), No, "{written}");
    }
    assert_eq!(verdict(&history("N/A", "N/A"), ModelKind::Register), Yes);
    assert!(parse_error(&history("1", "N/A"), ModelKind::Register).contains("null for no value"));
}

#[test]
fn strings_that_would_cause_a_false_positive_are_rejected() {
    let header = "client,call,key,value,invoked,returned,answer";
    let mixed_log = log(&[("write", ":a", ":a"), ("add", "1", "1")]);
    for text in [mixed_log, format!("{header}\na,set,k,red,1,2,\na,add,k,1,3,4,")] {
        assert!(
            parse_error(&text, ModelKind::KeyValue).starts_with("line 3: add is not supported")
        );
    }
}

#[test]
fn the_suggested_initial_value_explains_an_unwritten_value() {
    let cases = [
        (ModelKind::Register, ("read", "nil", "0"), "0"),
        (ModelKind::Register, ("read", "nil", "\"a b\""), "\"a b\""),
        (ModelKind::Register, ("read", "nil", "{:b #{1} :a 2}"), "{:a 2 :b #{1}}"),
        (ModelKind::CasRegister, ("cas", "[:a 1]", "[:a 1]"), ":a"),
        (ModelKind::KeyValue, ("read", "nil", "idle"), "idle"),
        (ModelKind::Registers, ("txn", "[[:r 1] [:w 2 5]]", "[[:r 1 5] [:w 2 5]]"), "5"),
        (ModelKind::Queue, ("dequeue", "nil", "4"), "4"),
        (ModelKind::Set, ("read", "nil", "#{:a}"), ":a"),
    ];
    for (kind, operation, value) in cases {
        let mut history = parse(&log(&[operation]), kind).history;
        let unwritten = history.never_written_value(0).expect(value);
        assert_eq!((unwritten.value.as_str(), history.accept(VerdictVisitor)), (value, No));
        history.set_initial_state(&unwritten.initial_state_argument).expect(value);
        assert_eq!((history.never_written_value(0), history.accept(VerdictVisitor)), (None, Yes));
    }
    let (read, write) = (("read", "nil", "1"), ("write", "1", "1"));
    for kind in REGISTERS {
        let history = parse(&log(&[read, write, ("write", "2", "2"), read]), kind).history;
        assert!(
            history.never_written_value(0).is_some(),
            "a later write should not explain the read"
        );
        assert_eq!(
            history.never_written_value(3),
            None,
            "a stale value should not be reported as never written"
        );
    }
    let mut history = parse(&log(&[("read", "nil", "\"red\"")]), ModelKind::Register).history;
    history.set_initial_state("red").expect("an unquoted string should be accepted");
    assert_eq!(history.accept(VerdictVisitor), Yes);
}

#[test]
fn decimal_timestamps_keep_their_exact_order() {
    // The read misses the write, which is a violation only if the two do not overlap.
    let json = |[start, written, read, end]: [&str; 4]| {
        format!(
            r#"{{"client":1,"call":"write","value":1,"invoked":{start},"returned":{written}}}
               {{"client":2,"call":"read","answer":null,"invoked":{read},"returned":{end}}}"#
        )
    };
    let csv = |[start, written, read, end]: [&str; 4]| {
        let header = "client;call;value;invoked;returned;answer";
        format!("{header}\n1;write;1;{start};{written};\n2;read;;{read};{end};null")
    };
    let cases = [
        (["0", "1718000000.000000001", "1718000000.000000002", "2e9"], No),
        (["0", "1718000000.000000002", "1718000000.000000001", "2e9"], Yes),
        (["0", "0.5", "0.50", "1"], Yes),
        (["0.125", "1.250", "2", "10"], No),
        (["1.000", "9.500", "10.250", "400.000"], No),
    ];
    for (times, expected) in cases {
        for text in [json(times), csv(times), csv(times).replace('.', ",")] {
            assert_eq!(verdict(&text, ModelKind::Register), expected, "{text}");
        }
    }
    let grouped = csv(["800", "900", "1.000", "1.100"]);
    for text in [grouped.replace('.', ","), grouped] {
        assert!(parse_error(&text, ModelKind::Register).contains("thousands separators"));
    }
}

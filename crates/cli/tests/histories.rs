//! Tests of `check` and `export` on client histories.

use std::io::{Read, Write};
use std::process::{Output, Stdio};

use quorate_test_tiers::by_tier;

use crate::common::{array, command, list, parse_json_output, quorate, stderr, stdout, string};

/// Runs `check` with the history on standard input.
fn check(history: &(impl AsRef<[u8]> + ?Sized), options: &[&str]) -> Output {
    let mut child = command(&[&["check", "-"], options].concat())
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the command starts");
    let mut stdin = child.stdin.take().expect("a pipe");
    stdin.write_all(history.as_ref()).expect("the history is written");
    drop(stdin);
    child.wait_with_output().expect("the command ends")
}

#[test]
fn check_reports_verdict_and_witness() {
    let keys = ["operations", "linearizable", "seconds", "witness"];
    let log = |read: &str| {
        format!(
            "INFO  jepsen.util - 0\t:invoke\t:write\t1\nINFO  jepsen.util - 0 :ok :write 1\n\
             INFO  jepsen.util - 1 :invoke :read nil\nINFO  jepsen.util - 1 :ok :read {read}\n"
        )
    };
    let jepsen = ["--model", "cas-register", "--format", "jepsen", "--json"];
    let linearizable_output = check(&log("1"), &jepsen);
    let report = parse_json_output(&linearizable_output, &keys);
    assert_eq!(linearizable_output.status.code(), Some(0), "{report}");
    assert_eq!((&report["operations"], &report["linearizable"]), (&2.into(), &true.into()));
    assert_eq!(array(&report["witness"]["order"]).len(), 2, "{report}");
    let failing_result = check(&log("2"), &jepsen);
    let report = parse_json_output(&failing_result, &keys);
    assert_eq!(failing_result.status.code(), Some(1), "{report}");
    assert_eq!(report["linearizable"], false);
    assert_eq!(report["witness"]["impossible"]["call"], "read -> 2");
    assert_eq!(report["witness"]["impossible"]["returned"], 4);
    // A value that is written twice needs a search.
    let unknown = check(&log("1").repeat(2), &[&jepsen[..], &["--max-steps", "1"]].concat());
    let report = parse_json_output(&unknown, &keys);
    assert_eq!(unknown.status.code(), Some(3), "{report}");
    assert!(report["linearizable"].is_null() && report["witness"].is_null(), "{report}");
    let text = stdout(&check(&log("2"), &jepsen[..4]));
    assert!(text.ends_with("FAIL: not linearizable\n") && text.contains("read -> 2"), "{text}");
    for model in ["register", "cas-register", "kv", "queue", "set", "decision", "lock", "registers"]
    {
        // An empty history has no verdict.
        let empty = check("", &["--model", model, "--json"]);
        let report = parse_json_output(&empty, &keys);
        assert!(report["linearizable"].is_null() && report["witness"].is_null(), "{report}");
        assert_eq!(empty.status.code(), Some(3));
    }
    let invalid_output = check("INFO x\n", &jepsen);
    assert_eq!(invalid_output.status.code(), Some(2));
    assert!(
        stderr(&invalid_output).contains("standard input: line 1: not an event: INFO x"),
        "{}",
        stderr(&invalid_output)
    );
    assert!(
        stderr(&invalid_output).contains("\nhelp: a log line has"),
        "{}",
        stderr(&invalid_output)
    );
}

/// The detected format overrides `--format`, and `--start` sets the initial value.
#[test]
fn format_is_detected_from_content() {
    let keys = ["operations", "linearizable", "format", "other_lines"];
    let edn = "[{:process 0, :type :invoke, :f :read, :value nil}\n\
               {:process 0, :type :ok, :f :read, :value 42}]\n";
    let options = ["--model", "register", "--json"];
    let failing_result = parse_json_output(&check(edn, &options), &keys);
    assert_eq!(
        (&failing_result["linearizable"], &failing_result["format"]),
        (&false.into(), &"jepsen".into())
    );
    let linearizable_output = check(edn, &[&options[..], &["--start", "42"]].concat());
    assert_eq!(parse_json_output(&linearizable_output, &keys)["linearizable"], true);
    let invalid_output = check(edn, &[&options[..], &["--start", "-soon"]].concat());
    assert_eq!(invalid_output.status.code(), Some(2));
    assert!(stderr(&invalid_output).contains("--start: invalid initial value: -soon"));
    let log = "[n1] INFO set up\n0 :invoke :write 3\n0 :fail :write 3 :connection-refused\n";
    let read = check(log, &options);
    assert_eq!(parse_json_output(&read, &keys)["other_lines"], 1);
    let text = stdout(&check(log, &options[..2]));
    assert!(text.contains("1 unrelated line skipped"), "{text}");
}

/// Exports each run's client history in three formats, and asserts that `check` returns the same
/// verdict for all three.
#[test]
fn exported_histories_agree_across_formats() {
    let list = list();
    let sources = array(&list["protocols"]).iter().flat_map(|protocol| {
        let workload_scenario =
            format!("1.{}.c3~{}.end", string(&protocol["id"]), by_tier(3_000, 30_000));
        let examples =
            array(&protocol["presets"]).iter().map(|scenario| string(scenario).to_owned());
        examples.take(by_tier(1, usize::MAX)).chain([workload_scenario]).collect::<Vec<_>>()
    });
    let mut operations = 0;
    for scenario in sources {
        let export = |format: &str| quorate(&["export", &scenario, "--format", format]);
        let (native, jepsen, edn) = (export("history"), export("jepsen"), export("edn"));
        for export in [&native, &jepsen, &edn] {
            assert_eq!(export.status.code(), Some(0), "{scenario}");
        }
        let decision = check(&stdout(&native), &["--model", "decision"]);
        let native = check(&stdout(&native), &["--model", "kv", "--json"]);
        let decided = decision.status.code() == Some(0);
        // Consensus and the replicated set do not answer an update with the key's new value.
        let is_store = !decided && !scenario.contains("crdt-set");
        if !is_store && stderr(&native).contains("invalid \"answer\"") {
            continue;
        }
        let jepsen = check(&stdout(&jepsen), &["--model", "kv", "--format", "jepsen", "--json"]);
        let edn = check(&stdout(&edn), &["--model", "kv", "--json"]);
        let native = parse_json_output(&native, &["operations", "linearizable"]);
        let jepsen = parse_json_output(&jepsen, &["operations", "linearizable"]);
        let edn = parse_json_output(&edn, &["operations", "linearizable"]);
        assert_eq!(native["operations"], jepsen["operations"], "{scenario}");
        // EDN preserves the full responses, so its verdict must match exactly.
        for key in ["operations", "linearizable"] {
            assert_eq!(native[key], edn[key], "{scenario}");
        }
        // A Jepsen log cannot express the decided value of single-decree consensus.
        let verdicts_agree = native["linearizable"] == jepsen["linearizable"];
        assert!(
            verdicts_agree || (decided && (jepsen["linearizable"] == true || jepsen["ok"] == 0)),
            "{scenario}: {native} {jepsen}"
        );
        operations += native["operations"].as_u64().unwrap_or_default();
    }
    assert!(operations > 100, "{operations}");
}

/// The contents of a file in `tests/histories`.
fn fixture(name: &str) -> Vec<u8> {
    let path = format!("{}/tests/histories/{name}", env!("CARGO_MANIFEST_DIR"));
    std::fs::read(path).expect("the fixture exists")
}

#[test]
fn ordinary_histories_pass_without_a_warning() {
    let cases = [
        ("key-field.edn", "register"),
        ("string-values.edn", "cas-register"),
        ("set.edn", "set"),
        ("no-f.edn", "registers"),
        ("no-f.edn", "multi-register"),
        ("decimal-times.ndjson", "register"),
        ("map-as-key.edn", "cas-register"),
        ("cas-from-nil.edn", "cas-register"),
    ];
    for (name, model) in cases {
        let output = check(&fixture(name), &["--model", model]);
        assert_eq!((output.status.code(), stderr(&output).as_str()), (Some(0), ""), "{name}");
        assert!(stdout(&output).ends_with("PASS: linearizable\n"), "{name}");
    }
    let release = check("0 :invoke :release nil\n0 :ok :release nil", &["--model", "mutex"]);
    assert_eq!(release.status.code(), Some(1));
}

#[test]
fn incomplete_and_unsupported_histories_are_explained() {
    // Each case consists of the file, the model, the exit status, and expected substrings of
    // standard output and standard error.
    let cases = [
        (
            "unknown-key.ndjson",
            "register",
            3,
            "UNKNOWN: an ignored",
            "3: ignored the field \"result",
        ),
        ("read-with-value.ndjson", "register", 1, "read -> 1", "1 read that has no \"answer\""),
        ("empty-answer.csv", "register", 3, "--allow-missing-results", "operation has no result"),
        (
            "nothing-succeeded.edn",
            "register",
            3,
            "(0 ok, 1 fail, 1 info)",
            "no operation succeeded",
        ),
        ("list-append.edn", "registers", 2, "", "list-append workload is not supported"),
        ("no-f.edn", "register", 2, "", "line 1: missing field \":f\""),
        ("no-client-column.csv", "register", 2, "", "line 1: missing column \"client\""),
    ];
    for (name, model, status, printed_text, expected_warning) in cases {
        let output = check(&fixture(name), &["--model", model]);
        assert_eq!(output.status.code(), Some(status), "{name}");
        assert!(stdout(&output).contains(printed_text), "{name}: {}", stdout(&output));
        assert!(stderr(&output).contains(expected_warning), "{name}: {}", stderr(&output));
    }
}

#[test]
fn options_relax_the_check() {
    let allowed = ["--model", "register", "--allow-missing-results"];
    assert_eq!(check(&fixture("empty-answer.csv"), &allowed).status.code(), Some(0));
    for (read, status) in [("nil", 0), ("2", 1)] {
        let log =
            format!("0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read {read}");
        let strict = check(&log, &["--model", "register"]);
        assert_eq!(strict.status.code(), Some(1));
        assert_eq!(stdout(&strict).contains("--ignore-nil-reads"), read == "nil");
        let relaxed = |model| check(&log, &["--model", model, "--ignore-nil-reads"]).status.code();
        assert_eq!(["register", "kv"].map(relaxed), [Some(status), Some(2)]);
    }
}

#[test]
fn corrupted_number_gets_a_warning() {
    let warnings = |written: &str, read: &str| {
        let header = "client,call,value,invoked,returned,answer";
        let history = format!("{header}\na,write,{written},1,2,\na,read,,3,4,{read}");
        stderr(&check(&history, &["--model", "register"]))
    };
    assert!(warnings("#REF!", "7").contains("line 2: this value is a string, but other values"));
    assert_eq!([warnings("red", "blue"), warnings("7", "8")], ["", ""]);
}

#[test]
fn a_misrecorded_read_is_an_error_unless_it_is_the_initial_value() {
    let history =
        r#"{"client":1,"call":"get","key":"k","invoked":1,"returned":2,"answer":"(nil)"}"#;
    let output = check(history, &["--model", "kv"]);
    assert_eq!(output.status.code(), Some(2));
    assert!(stderr(&output).contains("standard input: line 1: no operation wrote"));
    assert_eq!(check(history, &["--model", "kv", "--start", "(nil)"]).status.code(), Some(0));
}

#[test]
fn json_reports_counts_and_ignored_fields() {
    let options = ["--model", "register", "--json"];
    let report = parse_json_output(&check(&fixture("unknown-key.ndjson"), &options), &["witness"]);
    assert!(report["linearizable"].is_null() && report["witness"].is_null(), "{report}");
    assert_eq!(
        (&report["ignored_fields"][0], &report["missing_results"]),
        (&"result".into(), &1.into())
    );
    let report = parse_json_output(&check(&fixture("nothing-succeeded.edn"), &options), &[]);
    assert_eq!(["ok", "fail", "info"].map(|key| report[key].as_u64()), [0, 1, 1].map(Some));
    assert!(string(&report["warnings"][0]).starts_with("no operation succeeded"), "{report}");
}

#[test]
fn a_value_that_was_never_written_suggests_an_initial_value() {
    let (history, model) = (fixture("starts-at-zero.edn"), ["--model", "cas-register"]);
    let output = check(&history, &model);
    let text = stdout(&output);
    assert_eq!(output.status.code(), Some(1));
    assert!(text.contains("never written") && text.contains("--start 0\n"), "{text}");
    assert_eq!(text.matches("read -> 0").count(), 1, "{text}");
    let check_with = |options: &[&str]| check(&history, &[&model[..], options].concat());
    assert_eq!(parse_json_output(&check_with(&["--json"]), &[])["never_written"], "0");
    assert_eq!(check_with(&["--start", "0"]).status.code(), Some(0));
    let quoted = stdout(&check("0 :invoke :read nil\n0 :ok :read \"it's\"", &model));
    assert!(quoted.contains("--start '\"it'\\''s\"'\n"), "{quoted}");
}

#[test]
fn a_witness_shows_the_timestamps_of_the_file() {
    let history = r#"{"client":"a","call":"read","answer":1,"invoked":7,"returned":8.125}"#;
    assert!(
        stdout(&check(history, &["--model", "register"])).contains("a       7..8.125  read -> 1")
    );
    let report = parse_json_output(&check(history, &["--model", "register", "--json"]), &[]);
    let read = &report["witness"]["impossible"];
    assert_eq!((&read["invoked"], &read["returned"]), (&7.into(), &8.125.into()));
}

#[test]
fn gzip_is_decompressed() {
    let gzip = |bytes: &[u8]| {
        let mut compressed = Vec::new();
        let mut encoder = flate2::read::GzEncoder::new(bytes, flate2::Compression::default());
        encoder.read_to_end(&mut compressed).expect("compression in memory succeeds");
        compressed
    };
    let (history, model) = (fixture("read-with-value.ndjson"), ["--model", "register"]);
    // Concatenated gzip streams are read as one file. The violation is in the second stream.
    let (first, second) = history.split_at(history.len() / 3);
    let compressed = [gzip(first), gzip(second)].concat();
    assert_eq!(check(&compressed, &model), check(&history, &model));
    let tar = [&[0; 257][..], b"ustar\n0 :invoke :read nil"].concat();
    let cases = [
        (&compressed[..compressed.len() - 4], "invalid gzip data"),
        (b"PK\x03\x04\xFF", "ZIP files are not supported"),
        (&gzip(&tar), "tar files are not supported"),
    ];
    for (bytes, expected) in cases {
        let output = check(bytes, &model);
        assert_eq!(output.status.code(), Some(2));
        assert!(stderr(&output).contains(expected), "{}", stderr(&output));
    }
}

#[test]
fn control_characters_from_a_file_do_not_reach_the_terminal() {
    let raw = "\u{1b}[2J\u{9b}2J\u{7}";
    let header = "client,call,key,value,invoked,returned,answer";
    let cases = [
        (String::from_utf8(fixture("escape-history.ndjson")).expect("UTF-8"), "kv", 1),
        (format!("{header},{raw}\n{raw},read,{raw},,1,2,{raw},1"), "register", 1),
        (format!("{header}\na,{raw},k,,1,2,"), "register", 2),
        (format!("call,invoked,{raw}\n"), "register", 2),
        (
            "0 :invoke :txn [[:r a\u{1b}c]]\n0 :ok :txn [[:r a\u{1b}c b\u{1b}c]]".into(),
            "registers",
            1,
        ),
    ];
    for (history, model, status) in cases {
        let output = check(&history, &["--model", model]);
        assert_eq!(output.status.code(), Some(status), "{history:?}");
        let printed_text = stdout(&output) + stderr(&output).as_str();
        assert!(!printed_text.replace('\n', "").contains(char::is_control), "{printed_text:?}");
    }
}

/// A Jepsen log with a stale read on each of the keys 1 to 5, and a valid read on key 6.
fn stale_read_log() -> String {
    let key = |key: u32| {
        let read = if key == 6 { 2 } else { 1 };
        let write =
            |value| format!("0 :invoke :write [{key} {value}]\n0 :ok :write [{key} {value}]\n");
        write(1)
            + write(2).as_str()
            + format!("7 :invoke :read [{key} nil]\n7 :ok :read [{key} {read}]\n").as_str()
    };
    (1..=6).map(key).collect()
}

#[test]
fn every_failing_key_is_explained_before_the_verdict() {
    let run =
        |options: &[&str]| check(&stale_read_log(), &[&["--model", "register"], options].concat());
    let text = stdout(&run(&[]));
    let first = "Key 1: Line 6 read 1, written by line 1, but line 3 had replaced it before the\n\
                 read began.\n  \
                   line  process  operation\n  \
                   1, 2  0        write 1 -> ok\n  \
                   3, 4  0        write 2 -> ok\n\
                 > 5, 6  7        read -> 1\n\n";
    assert!(text.starts_with(first), "{text}");
    assert!(
        text.contains("Key 3: ") && text.contains("  5    29, 30  7        read -> 1"),
        "{text}"
    );
    let verdict = "FAIL: not linearizable on 5 of 6 keys\n";
    assert!(text.ends_with(verdict), "{text}");
    assert_eq!(stdout(&run(&["--quiet"])), verdict);
    assert!(stdout(&run(&["--explain", "5"])).starts_with("Key 5: "));
    assert!(stderr(&run(&["--explain", "6"])).contains("no violation was found for key \"6\""));
    let report = parse_json_output(&run(&["--json"]), &["failures", "keys", "undecided_keys"]);
    let keys: Vec<_> = array(&report["failures"]).iter().map(|it| string(&it["key"])).collect();
    assert_eq!(keys, ["1", "2", "3", "4", "5"]);
    assert_eq!(report["failures"][4]["impossible"]["response_line"], 30);
}

#[test]
fn a_read_of_a_failed_write_suggests_info_instead_of_an_initial_value() {
    let history = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :write 2\n1 :fail :write 2\n\
                   2 :invoke :read nil\n2 :ok :read 2";
    let text = stdout(&check(history, &["--model", "register"]));
    assert!(text.contains("3, 4  1        write 2 (failed)") && text.contains(":info"), "{text}");
    assert!(!text.contains("--start"), "{text}");
}

#[test]
fn initial_value_is_suggested_only_if_none_was_given_or_read() {
    let reads = |first: &str| {
        format!("0 :invoke :read nil\n0 :ok :read {first}\n1 :invoke :read nil\n1 :ok :read 8")
    };
    let suggests = |history: &str, options: &[&str]| {
        let text = stdout(&check(history, &[&["--model", "register"], options].concat()));
        assert!(text.contains("never written"), "{text}");
        text.contains("pass --start")
    };
    assert!(suggests(&reads("3"), &[]));
    assert!(!suggests(&reads("3"), &["--start", "3"]));
    assert!(!suggests(&reads("3"), &["--start", "8"]));
    assert!(!suggests(&reads("nil"), &[]));
    assert!(suggests(&reads("nil"), &["--ignore-nil-reads"]));
}

#[test]
fn transaction_shows_each_result_beside_its_read() {
    let history = "{:process 0, :type :invoke, :f :txn, :value [[:r 1 nil] [:w 2 7]]}\n\
                   {:process 0, :type :ok, :f :txn, :value [[:r 1 5] [:w 2 7]]}";
    let text = stdout(&check(history, &["--model", "registers"]));
    assert!(text.contains("read 1 -> 5, write 2 7\n"), "{text}");
}

#[test]
fn long_names_values_and_timestamps_fit_80_columns() {
    let (long, time) = ("x".repeat(300), 1_700_000_000_000_000_000_u64);
    let rows = (0..5).map(|key| format!("{long},read,{key}{long},{long},{time},{}\n", time + 1));
    let history =
        "client,call,key,answer,invoked,returned\n".to_owned() + rows.collect::<String>().as_str();
    let text = stdout(&check(&history, &["--model", "register"]));
    assert!(text.contains("5 of 5 keys"), "{text}");
    assert!(text.lines().all(|line| line.chars().count() <= 80), "{text}");
}

#[test]
fn svg_shows_the_failing_window() {
    let path = |name: &str| format!("{}/{name}", env!("CARGO_TARGET_TMPDIR"));
    let draw = |history: &str, path: &str| check(history, &["--model", "register", "--svg", path]);
    let history = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read \"<b>\"";
    assert_eq!(draw(history, &path("failure.svg")).status.code(), Some(1));
    let svg = std::fs::read_to_string(path("failure.svg")).expect("the timeline was written");
    for part in [">process 1<", ">lines 3, 4<", ">write 1 -&gt; ok<", "&quot;&lt;b&gt;&quot;<"] {
        assert!(svg.contains(part), "{part}: {svg}");
    }
    assert!(svg.contains(">Initial value: nil<"), "{svg}");
    assert!(!svg.contains("var("), "the colors should be inlined");

    let passing = draw("0 :invoke :write 1\n0 :ok :write 1", &path("passing.svg"));
    assert_eq!(passing.status.code(), Some(0));
    assert!(!std::fs::exists(path("passing.svg")).expect("the directory is readable"));
    let unwritable = draw(history, &path("no/such/directory.svg"));
    assert_eq!(unwritable.status.code(), Some(74));
    assert!(stdout(&unwritable).contains("not linearizable"));
    std::fs::write(path("history.edn"), history).expect("the directory is writable");
    assert_eq!(draw(history, &path("history.edn")).status.code(), Some(2));
    assert_eq!(std::fs::read_to_string(path("history.edn")).ok().as_deref(), Some(history));
}

#[test]
fn log_from_chinese_windows_is_read() {
    let log = b"INFO jepsen.util: 0\t:invoke\t:write\t1\nINFO jepsen.util: 0\t:ok\t:write\t1\n\
                INFO jepsen.core: \xB2\xE2\xCA\xD4\xBD\xE1\xCA\xF8\n";
    let report = parse_json_output(&check(log, &["--model", "register", "--json"]), &[]);
    assert_eq!((&report["operations"], &report["linearizable"]), (&1.into(), &true.into()));
}

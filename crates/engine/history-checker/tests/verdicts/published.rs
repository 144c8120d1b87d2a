//! Tests for the Jepsen, Porcupine and native history formats.

use quorate_core::Language;
use quorate_history_checker::read::{
    AnyHistory, Format, HistoryVisitor, ModelKind, ParsedHistory, read,
};
use quorate_history_checker::{
    Bounds, ConsistencyReport, HistoryOf, Model, OnlineChecker, TextStore, Verdict, check,
};

/// Randomly generated histories. The invalid history contains one incorrect read, and the other
/// histories are linearizable.
const ONE_CLIENT_VALID: &str = include_str!("../histories/kv-1-client-ok.txt");
const ONE_CLIENT_INVALID: &str = include_str!("../histories/kv-1-client-bad.txt");
const TEN_CLIENTS_VALID: &str = include_str!("../histories/kv-10-clients-ok.txt");

/// Runs the offline and online checkers and asserts that they agree.
fn check_both<M: Model>(model: &M, history: &HistoryOf<M>) -> ConsistencyReport<M::Key> {
    let report = check(model.clone(), history, Bounds::default());
    let calls: Vec<usize> = (0..history.len()).collect();
    let online = OnlineChecker::replay(model.clone(), history, &calls);
    assert_eq!(online.verdict(Bounds::default()), report.verdict);
    report
}

fn text_history(parsed: &ParsedHistory) -> &HistoryOf<TextStore> {
    let AnyHistory::Text(_, history) = &parsed.history else { panic!("expected a string history") };
    history
}

/// A visitor that returns the verdict on which both checkers agree.
struct BothCheckers;

impl HistoryVisitor for BothCheckers {
    type Output = Verdict;

    fn visit<M: Model>(self, model: &M, history: &HistoryOf<M>) -> Verdict {
        check_both(model, history).verdict
    }
}

fn verdict(text: &str, format: Format, kind: ModelKind) -> Verdict {
    let parsed = read(text, format, kind).unwrap_or_else(|error| panic!("{error:?}"));
    parsed.history.accept(BothCheckers)
}

#[test]
fn porcupine_histories() {
    for (text, operations, expected) in [
        (ONE_CLIENT_VALID, 40, Verdict::Yes),
        (ONE_CLIENT_INVALID, 19, Verdict::No),
        (TEN_CLIENTS_VALID, 200, Verdict::Yes),
    ] {
        let parsed = read(text, Format::PorcupineKv, ModelKind::KeyValue).expect("valid history");
        assert_eq!(parsed.operations, operations);
        assert_eq!(check_both(&TextStore::default(), text_history(&parsed)).verdict, expected);
    }
}

/// The client's last read misses its own earlier append.
#[test]
fn violation_is_located() {
    let parsed =
        read(ONE_CLIENT_INVALID, Format::PorcupineKv, ModelKind::KeyValue).expect("valid history");
    let history = text_history(&parsed);
    let report = check_both(&TextStore::default(), history);
    let contradiction = report.contradiction.expect("violation is explained");
    assert_eq!(contradiction.key, "c");
    let line = |call: usize| history.calls()[call].invoked;
    assert_eq!(contradiction.invalid_call.map(line), Some(37));
    assert_eq!(
        contradiction.conflicting_calls.iter().copied().map(line).collect::<Vec<_>>(),
        [33, 37]
    );
    assert_eq!(contradiction.mismatched_calls.iter().copied().map(line).collect::<Vec<_>>(), [37]);
    assert!(contradiction.is_minimal);
}

/// Formats one event per line. The field separator alternates between tabs and spaces from line to
/// line.
fn jepsen_log(events: &[&str]) -> String {
    let line = |(index, event): (usize, &&str)| {
        let event = if index % 2 == 0 { event.replace(' ', "\t") } else { (*event).to_owned() };
        format!("INFO  jepsen.util - {event}\n")
    };
    events.iter().enumerate().map(line).collect()
}

fn register_verdict(events: &[&str]) -> Verdict {
    verdict(&jepsen_log(events), Format::Jepsen, ModelKind::CasRegister)
}

#[test]
fn jepsen_register() {
    let write = ["0 :invoke :write 1", "0 :ok :write 1"];
    let fresh = ["1 :invoke :read nil", "1 :ok :read 1"];
    let unset = ["1 :invoke :read nil", "1 :ok :read nil"];
    assert_eq!(register_verdict(&[]), Verdict::Yes);
    assert_eq!(register_verdict(&[write, fresh].concat()), Verdict::Yes);
    assert_eq!(register_verdict(&[unset, write].concat()), Verdict::Yes);
    assert_eq!(register_verdict(&[write, unset].concat()), Verdict::No);
}

/// A Jepsen log does not record whether a compare-and-set failed because of a value mismatch or a
/// network error.
#[test]
fn failed_operations_have_no_effect() {
    let write = ["0 :invoke :write 1", "0 :ok :write 1"];
    let fails = ["1 :invoke :cas [1 2]", "1 :fail :cas [1 2]"];
    let succeeds = ["1 :invoke :cas [1 2]", "1 :ok :cas [1 2]"];
    let read_two = ["2 :invoke :read nil", "2 :ok :read 2"];
    assert_eq!(register_verdict(&[write, fails].concat()), Verdict::Yes);
    assert_eq!(register_verdict(&[write, fails, read_two].concat()), Verdict::No);
    assert_eq!(register_verdict(&[write, succeeds, read_two].concat()), Verdict::Yes);
    assert_eq!(register_verdict(&[succeeds, write].concat()), Verdict::No);
    let store = |events: &[[&str; 2]]| {
        verdict(&jepsen_log(&events.concat()), Format::Jepsen, ModelKind::KeyValue)
    };
    assert_eq!(store(&[write, fails]), Verdict::Yes);
    assert_eq!(store(&[write, fails, read_two]), Verdict::No);
}

#[test]
fn timed_out_operations_may_take_effect_later() {
    let lost = ["0 :invoke :write 1", "0 :info :write :timed-out"];
    let read = |process: &str, value: &str| {
        [format!("{process} :invoke :read nil"), format!("{process} :ok :read {value}")]
    };
    let verdict_for_reads = |values: &[&str]| {
        let mut events: Vec<String> = lost.map(str::to_owned).into();
        for value in values {
            events.extend(read("1", value));
        }
        let events: Vec<&str> = events.iter().map(String::as_str).collect();
        register_verdict(&events)
    };
    assert_eq!(verdict_for_reads(&["nil", "nil"]), Verdict::Yes);
    assert_eq!(verdict_for_reads(&["nil", "1"]), Verdict::Yes);
    assert_eq!(verdict_for_reads(&["1", "nil"]), Verdict::No);
    let unknown = ["1 :invoke :read nil", "1 :fail :read :timed-out"];
    assert_eq!(register_verdict(&[lost, unknown].concat()), Verdict::Yes);
    let swap = ["0 :invoke :cas [7 8]", "0 :info :cas :timed-out"];
    let write_seven = ["2 :invoke :write 7", "2 :ok :write 7"];
    let read_eight = ["3 :invoke :read nil", "3 :ok :read 8"];
    assert_eq!(register_verdict(&[swap, write_seven, read_eight].concat()), Verdict::Yes);
    assert_eq!(register_verdict(&[swap, read_eight].concat()), Verdict::No);
}

#[test]
fn jepsen_log_with_multiple_keys() {
    let events = [
        "0 :invoke :write [x 1]",
        "0 :ok :write [x 1]",
        "0 :invoke :add [y 4]",
        "0 :ok :add [y [4 4]]",
        "1 :invoke :cas [x [2 3]]",
        "1 :fail :cas [x [2 3]]",
        ":nemesis :info :start nil",
        "2 :invoke :read [y nil]",
        "2 :ok :read [y 4]",
    ];
    assert_eq!(verdict(&jepsen_log(&events), Format::Jepsen, ModelKind::KeyValue), Verdict::Yes);
    let mut wrong = events;
    wrong[8] = "2 :ok :read [y nil]";
    assert_eq!(verdict(&jepsen_log(&wrong), Format::Jepsen, ModelKind::KeyValue), Verdict::No);
}

#[test]
fn native_format() {
    let lines = r#"
        {"client":"X","call":"set","key":"x","value":7,"invoked":1,"returned":3,"answer":7}
        {"client":"Y","call":"cas","key":"x","expected":1,"value":2,"invoked":2}
        {"client":"Y","call":"cas","key":"x","expected":9,"value":2,"invoked":4,"returned":5,WAS}
        {"client":"X","call":"set","key":"x","value":9,"invoked":6,"returned":7,"outcome":"refused"}
        {"client":"X","call":"get","key":"x","invoked":8,"returned":9,"answer":7,"note":"ignored"}
    "#;
    let lines = &lines.replace("WAS", r#""outcome":"mismatch","answer":7"#);
    let parsed = read(lines, Format::Quorate, ModelKind::KeyValue).expect("valid history");
    assert_eq!((parsed.operations, parsed.processes), (5, vec!["X".into(), "Y".into()]));
    assert_eq!(verdict(lines, Format::Quorate, ModelKind::KeyValue), Verdict::Yes);
    let wrong = lines.replace("\"answer\":7,\"note\"", "\"answer\":9,\"note\"");
    assert_eq!(verdict(&wrong, Format::Quorate, ModelKind::KeyValue), Verdict::No);
    let texts = r#"
        {"client":1,"call":"append","key":"k","value":"a","invoked":0,"returned":2}
        {"client":2,"call":"append","key":"k","value":"b","invoked":1,"returned":3}
        {"client":2,"call":"get","key":"k","invoked":4,"returned":5,"answer":"ba"}"#;
    assert_eq!(verdict(texts, Format::Quorate, ModelKind::KeyValue), Verdict::Yes);
    assert_eq!(
        verdict(&texts.replace("ba", "bb"), Format::Quorate, ModelKind::KeyValue),
        Verdict::No
    );
    let queue = r#"
        {"client":1,"call":"enqueue","value":1,"invoked":0,"returned":1}
        {"client":1,"call":"enqueue","value":2,"invoked":2,"returned":3}
        {"client":2,"call":"dequeue","invoked":4,"returned":5,"answer":1}
        {"client":2,"call":"dequeue","invoked":6,"returned":7,"answer":2}
        {"client":2,"call":"dequeue","invoked":8,"returned":9,"answer":null}"#;
    assert_eq!(verdict(queue, Format::Quorate, ModelKind::Queue), Verdict::Yes);
    let lost = queue.replace("\"answer\":1", "\"answer\":2");
    assert_eq!(verdict(&lost, Format::Quorate, ModelKind::Queue), Verdict::No);
    let set = r#"
        {"client":1,"call":"add","value":1,"invoked":0,"returned":1,"answer":true}
        {"client":1,"call":"add","value":1,"invoked":2,"returned":3,"answer":false}
        {"client":2,"call":"contains","value":2,"invoked":4,"returned":5,"answer":false}
        {"client":2,"call":"read","invoked":6,"returned":7,"answer":[1]}"#;
    assert_eq!(verdict(set, Format::Quorate, ModelKind::Set), Verdict::Yes);
    let decision = r#"
        {"client":1,"call":"set","key":"x","value":3,"invoked":0,"returned":5,"answer":4}
        {"client":2,"call":"set","key":"x","value":4,"invoked":1}"#;
    assert_eq!(verdict(decision, Format::Quorate, ModelKind::Decision), Verdict::Yes);
    let other = decision.replace("\"answer\":4", "\"answer\":5");
    assert_eq!(verdict(&other, Format::Quorate, ModelKind::Decision), Verdict::No);
    assert_eq!(verdict(&set.replace("[1]", "[1,2]"), Format::Quorate, ModelKind::Set), Verdict::No);
}

/// Asserts that each error contains the expected message.
fn assert_errors(format: Format, cases: &[(ModelKind, &str, &str)]) {
    for (kind, text, expected) in cases {
        let error = read(text, format, *kind).expect_err(text);
        let reported = error.message(Language::English);
        assert!(reported.contains(expected), "{text}: {reported}");
        let has_help = Language::COMPLETE.map(|language| error.help(language).is_some());
        assert_eq!(has_help[0], has_help[1], "{reported}");
    }
}

#[test]
fn invalid_jepsen_log_reports_location() {
    use ModelKind::{CasRegister, Decision, KeyValue, Register};
    let double_invocation = "0 :invoke :read nil\n0 :invoke :read nil";
    let other = "0 :invoke :write 1\n0 :ok :write 2";
    let invocation_after_timeout =
        "0 :invoke :read nil\n0 :info :read :timed-out\n0 :invoke :read nil";
    let cases = [
        (Decision, "", "unsupported model for a Jepsen history: decision; use register,"),
        (Register, "\n\nhello", "line 3: not an event: hello"),
        (Register, "x - a\t:invoke\t:read\tnil", "line 1: the process ID is not an integer: a"),
        (Register, "0 :invoke :cas [1 2]", "for :cas, use the cas-register model"),
        (CasRegister, "0 :invoke :cas 1", "invalid value for :cas: 1; use [FROM TO]"),
        (CasRegister, "0 :invoke :cas [:door 1 2]", "or [KEY [FROM TO]]"),
        (CasRegister, "0 :ok :read 1", "no pending operation to complete: 0"),
        (CasRegister, double_invocation, "line 2: this process already has a pending operation: 0"),
        (CasRegister, other, "line 2: the value does not match the invocation: 2"),
        (
            CasRegister,
            invocation_after_timeout,
            "line 3: this process already has a pending operation",
        ),
        (KeyValue, "0 :invoke :add [X [1 2]]", "line 1: add is not supported"),
    ];
    assert_errors(Format::Jepsen, &cases);
}

#[test]
fn invalid_porcupine_history_reports_location() {
    use ModelKind::{KeyValue, Register};
    let unknown_event = r#"{:process 0, :type :go, :f :get, :key "0", :value nil}"#;
    let put = r#"{:process 0, :type :invoke, :f :put, :key "0", :value nil}"#;
    let cases = [
        (Register, "", ":put and :append: register; use the kv model"),
        (KeyValue, "{:process 0}", "line 1: missing field \":type\""),
        (KeyValue, unknown_event, "unknown event type: :go"),
        (KeyValue, put, "\":value\" is not a string: nil"),
    ];
    assert_errors(Format::PorcupineKv, &cases);
}

#[test]
fn invalid_native_history_reports_location() {
    use ModelKind::{Decision, KeyValue, Queue, Set};
    let pop = r#"{"client":"X","call":"pop","invoked":1}"#;
    let no_value = r#"{"client":"X","call":"enqueue","invoked":1}"#;
    let negative_time = r#"{"client":"X","call":"dequeue","invoked":-1}"#;
    let backwards = r#"{"client":"X","call":"dequeue","invoked":9,"returned":8}"#;
    let no_key = r#"{"client":"X","call":"get","invoked":9}"#;
    let mixed = r#"{"client":"X","call":"append","key":"k","value":"a","invoked":9}
        {"client":"X","call":"add","key":"k","value":1,"invoked":9}"#;
    let cases = [
        (Set, "[7]", "not an operation: 7"),
        (Set, pop, "unknown call: pop; this model supports add, remove"),
        (Queue, no_value, "missing field \"value\""),
        (Queue, negative_time, "invalid timestamp in \"invoked\": -1"),
        (Queue, backwards, "\"returned\" is earlier than \"invoked\": 8"),
        (KeyValue, no_key, "missing or invalid key; use a name"),
        (Decision, no_key, "use 1 to 8 characters"),
        (KeyValue, mixed, "line 2: unknown call: add; a history with append"),
    ];
    assert_errors(Format::Quorate, &cases);
}

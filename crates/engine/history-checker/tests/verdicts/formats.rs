//! Tests for real-world variations of the history formats.

use quorate_core::Language;
use quorate_history_checker::read::{
    Format, HistoryVisitor, ModelKind, ParsedHistory, ReadError, read,
};
use quorate_history_checker::{Bounds, HistoryOf, Model, Verdict, check};

pub(crate) struct VerdictVisitor;

impl HistoryVisitor for VerdictVisitor {
    type Output = Verdict;

    fn visit<M: Model>(self, model: &M, history: &HistoryOf<M>) -> Verdict {
        check(model.clone(), history, Bounds::default()).verdict
    }
}

/// A visitor that returns the non-linearizable key and its conflicting operations.
pub(crate) struct ConflictVisitor;

impl HistoryVisitor for ConflictVisitor {
    type Output = (String, Vec<String>);

    fn visit<M: Model>(self, model: &M, history: &HistoryOf<M>) -> Self::Output {
        let report = check(model.clone(), history, Bounds::default());
        let contradiction = report.contradiction.expect("the history should not be linearizable");
        let calls =
            contradiction.conflicting_calls.iter().filter_map(|call| history.calls().get(*call));
        let calls = calls.map(|call| model.format(&call.input, call.output.as_ref()));
        (model.format_key(&contradiction.key), calls.collect())
    }
}

pub(crate) fn parse(text: &str, kind: ModelKind) -> ParsedHistory {
    read(text, Format::Jepsen, kind).unwrap_or_else(|error| panic!("{error:?} in {text}"))
}

pub(crate) fn verdict(text: &str, kind: ModelKind) -> Verdict {
    parse(text, kind).history.accept(VerdictVisitor)
}

/// Returns the parse error message for an invalid history.
pub(crate) fn parse_error(text: &str, kind: ModelKind) -> String {
    error_message(&read(text, Format::Quorate, kind).expect_err(text))
}

fn error_message(error: &ReadError) -> String {
    error.message(Language::English)
}

/// Covers every layout of `history.edn`, including the extra content that real Jepsen tests
/// produce.
#[test]
fn edn_maps_may_be_top_level_or_in_a_list() {
    let maps = [
        "{:process 0, :type :invoke, :f :write, :value 3, :time 7, :index 0}",
        "#jepsen.history.Op{:index 1, :time 8, :type :ok, :process 0, :f :write, :value 3}",
        "; start of the partition\n {:type :info, :process :nemesis, :f :start,\n:value {\"n1\" \
         #{\"n2\"}}}",
        "{:process 1 :type :invoke :f :cas :value [3 4]}",
        "{:process 1 :type :fail :f :cas :value [3 4] :error [:refused \"a \\\"b\\\" {\" \\{]\n\
          :exception {:via [{:type java.net.ConnectException :at [a.b$c_d <init> \"a.java\" 7]}],\n\
                      :rate ##NaN, :data #object[java.lang.Object 0x1f \"x\"] :size 12N}}",
        "#_{:process 9} {:process 2, :type :invoke, :f :read, :value nil}",
        "{:process 2, :type :ok, :f :read, :value 3}",
    ];
    let lines = maps.join("\n");
    let layouts = [
        lines.clone(),
        format!("[{lines}]"),
        format!("(\n{lines}\n)\n"),
        maps.join(" "),
        lines.replace('\n', "\r\n"),
    ];
    for text in layouts {
        let read = parse(&text, ModelKind::CasRegister);
        assert_eq!((read.operations, read.skipped_lines, read.format), (3, 0, Format::Jepsen));
        assert_eq!(read.history.accept(VerdictVisitor), Verdict::Yes, "{text}");
        let wrong = text.replace(":f :read, :value 3", ":f :read, :value 4");
        assert_eq!(verdict(&wrong, ModelKind::CasRegister), Verdict::No, "{text}");
    }
    assert_eq!(parse("[]", ModelKind::Register).operations, 0);
}

/// Events on the same line are ordered by their position.
#[test]
fn events_on_one_line_keep_their_order() {
    let write = |value: i64| {
        format!(
            "{{:process 0 :type :invoke :f :write :value {value}}}\
             {{:process 0 :type :ok :f :write :value {value}}}"
        )
    };
    let read = "{:process 1 :type :invoke :f :read}{:process 1 :type :ok :f :read :value 1}";
    assert_eq!(verdict(&(write(2) + &write(1) + read), ModelKind::Register), Verdict::Yes);
    assert_eq!(verdict(&(write(1) + &write(2) + read), ModelKind::Register), Verdict::No);
}

/// In a complete `jepsen.log`, most lines are not events.
#[test]
fn unrelated_log_lines_are_counted() {
    let log = "2026-01-02 03:04:05,678{GMT}\tINFO\t[jepsen node n1] jepsen.db: Tearing down\n\
        2026-01-02 03:04:06,000{GMT}\tINFO\t[worker 0] jepsen.util: 0\t:invoke\t:write\t4\n\
        2026-01-02 03:04:06,001{GMT}\tINFO\t[worker 0] jepsen.util: 0\t:fail\t:write\t4\t\
        [:connect \"Connection refused (oops\n\
        \tat java.net.Socket.connect(Socket.java:1)\n\
        2026-01-02 03:04:07,000{GMT}\tINFO\t[nemesis] jepsen.util: :nemesis\t:info\t:start\tnil\n\
        2026-01-02 03:04:07,001{GMT}\tWARN\t[worker 1] jepsen.core: it is :ok now\n\
        2026-01-02 03:04:08,000{GMT}\tINFO\t[worker 1] jepsen.util: 1\t:invoke\t:read\tnil\n\
        2026-01-02 03:04:08,001{GMT}\tINFO\t[worker 1] jepsen.util: 1\t:ok\t:read\tnil\n\
        Everything looks good!\n";
    let read = parse(log, ModelKind::Register);
    assert_eq!((read.operations, read.skipped_lines), (2, 4));
    assert_eq!(read.history.accept(VerdictVisitor), Verdict::Yes);
    let wrong = log.replace(":ok\t:read\tnil", ":ok\t:read\t4");
    assert_eq!(verdict(&wrong, ModelKind::Register), Verdict::No);
}

/// Keys are checked independently, for every key type and model.
#[test]
fn independent_keys_may_be_numbers() {
    let events = |key: &str, other: &str| {
        format!(
            "0 :invoke :write [{key} 3]\n0 :ok :write [{key} 3]\n\
             1 :invoke :write [{other} 5]\n1 :ok :write [{other} 5]\n\
             0 :invoke :read [{key} nil]\n0 :ok :read [{key} 3]\n"
        )
    };
    let keys = [("1", "2"), ("x", "y"), (":x", ":y"), ("\"a b\"", "\"A\""), ("[1 2]", "[1 3]")];
    for kind in [ModelKind::Register, ModelKind::CasRegister, ModelKind::KeyValue] {
        for (key, other) in keys {
            assert_eq!(verdict(&events(key, other), kind), Verdict::Yes, "{key}");
            assert_eq!(verdict(&events(key, key), kind), Verdict::No, "{key}");
        }
    }
    let swap = "2 :invoke :cas [7 [1 2]]\n2 :ok :cas [7 [1 2]]\n";
    let write_one = "2 :invoke :write [7 1]\n2 :ok :write [7 1]\n";
    assert_eq!(verdict(&format!("{write_one}{swap}"), ModelKind::CasRegister), Verdict::Yes);
    let text = format!("{}{swap}", events("1", "2"));
    let (key, calls) = parse(&text, ModelKind::CasRegister).history.accept(ConflictVisitor);
    assert_eq!((key.as_str(), calls), ("7", vec!["cas 1 2 -> ok".to_owned()]));
    let (key, calls) = parse(&text, ModelKind::KeyValue).history.accept(ConflictVisitor);
    assert_eq!((key.as_str(), calls), ("7", vec!["CAS 7 1 2 -> 2".to_owned()]));
    let sum =
        "0 :invoke :add [5 4]\n0 :ok :add [5 [4 4]]\n0 :invoke :add [5 1]\n0 :ok :add [5 [1 5]]";
    assert_eq!(verdict(sum, ModelKind::KeyValue), Verdict::Yes);
}

#[test]
fn initial_state_can_be_set() {
    let with_initial = |text: &str, kind: ModelKind, start: &str| {
        let mut read = parse(text, kind);
        read.history.set_initial_state(start).map(|()| read.history.accept(VerdictVisitor))
    };
    let read = "0 :invoke :read nil\n0 :ok :read 42\n";
    for kind in [ModelKind::Register, ModelKind::CasRegister, ModelKind::KeyValue] {
        assert_eq!(verdict(read, kind), Verdict::No);
        assert_eq!(with_initial(read, kind, "42"), Ok(Verdict::Yes));
        assert_eq!(with_initial(read, kind, "nil"), Ok(Verdict::No));
        let error = with_initial(read, kind, "soon").expect_err("invalid initial value");
        assert!(error_message(&error).starts_with("invalid initial value: soon; use a number"));
    }
    let release = "0 :invoke :release nil\n0 :ok :release nil\n";
    assert_eq!(with_initial(release, ModelKind::Lock, "free"), Ok(Verdict::No));
    assert_eq!(with_initial(release, ModelKind::Lock, "locked"), Ok(Verdict::Yes));
    assert!(with_initial(release, ModelKind::Lock, "1").is_err());
    let native = |call: &str, answer: &str| {
        format!(
            r#"{{"client":1,"call":"{call}","key":"k","invoked":1,"returned":2,"answer":{answer}}}"#
        )
    };
    let get = native("get", "\"ab\"");
    assert_eq!(with_initial(&get, ModelKind::KeyValue, "ab"), Ok(Verdict::Yes));
    assert_eq!(with_initial(&get, ModelKind::KeyValue, "\"ab\""), Ok(Verdict::Yes));
    assert_eq!(with_initial(&get, ModelKind::KeyValue, "b"), Ok(Verdict::No));
    assert_eq!(with_initial(&native("dequeue", "7"), ModelKind::Queue, "[7, 8]"), Ok(Verdict::Yes));
    assert_eq!(with_initial(&native("dequeue", "7"), ModelKind::Queue, "[8 7]"), Ok(Verdict::No));
    assert_eq!(with_initial(&native("read", "[7,8]"), ModelKind::Set, "[8,7]"), Ok(Verdict::Yes));
    assert!(with_initial(&native("get", "7"), ModelKind::Decision, "7").is_err());
}

#[test]
fn lock_is_mutually_exclusive() {
    let acquired = "{:type :invoke :f :acquire :process 1}\n{:type :ok :f :acquire :process 1}\n";
    let other = acquired.replace('1', "2");
    let released = acquired.replace("acquire", "release");
    let failed = other.replace(":ok", ":fail :error :held");
    assert_eq!(
        verdict(&format!("{acquired}{failed}{released}{other}"), ModelKind::Lock),
        Verdict::Yes
    );
    assert_eq!(verdict(&format!("{acquired}{other}"), ModelKind::Lock), Verdict::No);
    assert_eq!(verdict(&released, ModelKind::Lock), Verdict::No);
    let native = r#"
        {"client":"a","call":"acquire","key":"door","invoked":1,"returned":2}
        {"client":"b","call":"acquire","key":"door","invoked":3,"returned":4,"answer":false}
        {"client":"b","call":"acquire","key":"gate","invoked":5,"returned":6}"#;
    assert_eq!(verdict(native, ModelKind::Lock), Verdict::Yes);
    assert_eq!(verdict(&native.replace(",\"answer\":false", ""), ModelKind::Lock), Verdict::No);
}

#[test]
fn transactions_are_atomic() {
    let transaction = |process: u32, invocation: &str, completion: &str| {
        format!(
            "{{:process {process}, :type :invoke, :f :txn, :value {invocation}}}\n\
             {{:process {process}, :type :ok, :f :txn, :value {completion}}}\n"
        )
    };
    let write = transaction(0, "[[:w :x 1] [:w 5 2]]", "[[:w :x 1] [:w 5 2]]");
    let read_both = |x: &str, y: &str| {
        transaction(1, "[[:r :x nil] [:r 5 nil]]", &format!("[[:r :x {x}] [:r 5 {y}]]"))
    };
    let verdict = |text: &str| verdict(text, ModelKind::Registers);
    assert_eq!(
        verdict(&format!("{}{write}{}", read_both("nil", "nil"), read_both("1", "2"))),
        Verdict::Yes
    );
    assert_eq!(verdict(&format!("{write}{}", read_both("1", "nil"))), Verdict::No);
    // A transaction reads its own writes.
    let native = transaction(0, "[[:write :x 7] [:read :x nil]]", "[[:write :x 7] [:read :x 7]]");
    assert_eq!(verdict(&native), Verdict::Yes);
    assert_eq!(verdict(&native.replace(":x 7]]", ":x 8]]")), Verdict::No);
    // Independent sets of registers, one per key.
    let keyed = transaction(0, "[3 [[:w :x 1]]]", "[3 [[:w :x 1]]]")
        + &transaction(0, "[4 [[:r :x nil]]]", "[4 [[:r :x nil]]]");
    assert_eq!(verdict(&keyed), Verdict::Yes);
    assert_eq!(verdict(&keyed.replace("[4 ", "[3 ")), Verdict::No);
    let mut with_initial = parse(&read_both("0", "0"), ModelKind::Registers);
    with_initial.history.set_initial_state("0").expect("a number");
    assert_eq!(with_initial.history.accept(VerdictVisitor), Verdict::Yes);
    let json = r#"
        {"client":1,"call":"transaction","value":[["w","x",1],["r","y"]],"invoked":1,"returned":2,
         "answer":[["w","x",1],["r","y",null]]}
        {"client":1,"call":"transaction","value":[["r","x"]],"invoked":3,"returned":4,
         "answer":[["r","x",1]]}"#;
    assert_eq!(verdict(json), Verdict::Yes);
    let wrong = json.replace(r#"["r","x",1]"#, r#"["r","x",2]"#);
    assert_eq!(verdict(&wrong), Verdict::No);
    let (_, calls) = parse(&wrong, ModelKind::Registers).history.accept(ConflictVisitor);
    assert!(calls.contains(&"read x -> 2".to_owned()), "{calls:?}");
}

/// The detected format overrides the declared one.
#[test]
fn format_is_detected_from_content() {
    let native = r#"{"client":"X","call":"write","value":1,"invoked":1,"returned":3}"#;
    let edn = "[{:process 0, :type :invoke, :f :write, :value 3}]";
    let porcupine = r#"{:process 0, :type :invoke, :f :get, :key "0", :value nil}"#;
    let log = "INFO x - 0 :invoke :read nil";
    for declared_format in Format::ALL {
        let detect = |text: &str, kind: ModelKind| {
            read(text, declared_format, kind).map(|it| (it.format, it.operations))
        };
        assert_eq!(detect(native, ModelKind::Register), Ok((Format::Quorate, 1)));
        assert_eq!(detect(edn, ModelKind::Register), Ok((Format::Jepsen, 1)));
        assert_eq!(detect(log, ModelKind::Register), Ok((Format::Jepsen, 1)));
        assert_eq!(detect(porcupine, ModelKind::KeyValue), Ok((Format::PorcupineKv, 1)));
        let with_bom = format!("\u{feff}{native}");
        assert_eq!(detect(&with_bom, ModelKind::Register), Ok((Format::Quorate, 1)));
    }
}

/// The native format allows extra fields and any number notation.
#[test]
fn json_allows_extra_fields_and_arrays() {
    let lines = r#"{"client":"X","call":"write","value":1.0,"invoked":1.0,"returned":3e0,"also":{}}
{"client":"Y","call":"read","invoked":4,"returned":5,"answer":1,"tags":{"deep":{"null":null}}}"#;
    let list = format!("[\n  {}\n]\n", lines.replace('\n', ",\n  ").replace(",\"", ",\n    \""));
    for text in [lines.to_owned(), list] {
        assert_eq!(verdict(&text, ModelKind::Register), Verdict::Yes, "{text}");
        assert_eq!(
            verdict(&text.replace("\"answer\":1", "\"answer\":2"), ModelKind::Register),
            Verdict::No
        );
    }
    // Different registers are independent.
    let keyed = lines.replace("\"client\":\"Y\"", "\"client\":\"Y\",\"key\":\"other\"");
    assert_eq!(verdict(&keyed, ModelKind::Register), Verdict::No);
    assert_eq!(
        verdict(&keyed.replace("\"answer\":1", "\"answer\":null"), ModelKind::Register),
        Verdict::Yes
    );
}

#[test]
fn ambiguous_input_is_rejected() {
    let log = "w 0\t:invoke\t:write\t3\nw 0\t:ok\t:write\t3\nw 1\t:invoke\t:read\tnil\n";
    assert_eq!(parse(&log.replace('\n', "\r"), ModelKind::Register).operations, 2);
    let table = "client,call,value,invoked,returned\nann,write,1,900,1.200\n";
    let cases = [
        (log.replace('\n', " "), "line 1: unexpected text after the value: w 0"),
        (log.replace("w 0\t:ok", "w O\t:ok"), "line 2: the process ID is not an integer"),
        (table.to_owned(), "line 2: invalid timestamp in \"returned\""),
    ];
    for (text, expected) in cases {
        let error = read(&text, Format::Jepsen, ModelKind::Register).expect_err(expected);
        assert!(error_message(&error).starts_with(expected), "{}", error_message(&error));
    }
}

#[test]
fn syntax_errors_report_their_line() {
    let valid = r#"{"client":"X","call":"read","invoked":1}"#;
    let cases = [
        (format!("{valid}\n{}\n{valid}", &valid[..valid.len() - 1]), "line 2: unclosed quote"),
        (
            format!("{valid}\n{}\n{valid}", valid.replace("read\"", "read")),
            "line 2: unclosed quote",
        ),
        (format!("[{valid}\n\n"), "line 1: unclosed quote"),
        (format!("{valid}\n}}"), "line 2: missing or invalid value: }"),
        (format!("{valid}\n{{\"a\":}}"), "line 2: a map key has no value"),
        ("{:a ".repeat(100_000), "line 1: nested more than 64 levels"),
        ("#a ".repeat(100_000), "line 1: nested more than 64 levels"),
    ];
    for (text, expected) in cases {
        let error = read(&text, Format::Quorate, ModelKind::Register).expect_err(expected);
        assert!(error_message(&error).starts_with(expected), "{}", error_message(&error));
    }
}

/// The native format can also be a CSV file exported from a spreadsheet.
#[test]
fn csv_histories_are_parsed() {
    let table = "client,call,key,value,invoked,returned,answer,note\n\
        ann,write,a,3,1,2,,\"first, of all\"\n\
        bob,read,a,,3,4,3,\n\
        bob,read,b,,5,6,null,\n\
        ann,write,a,4,7,,,\n";
    let title =
        format!("Monday's run,,,,,,,\n,,,,,,,\n{}\n,,,,,,,\n", table.replace("client", "Client"));
    let semicolon_separated = table.replace("first, of all", "first").replace(',', ";");
    for text in [table.to_owned(), title, semicolon_separated, table.replace('\n', "\r\n")] {
        let read = parse(&text, ModelKind::Register);
        assert_eq!((read.operations, read.format), (4, Format::Quorate), "{text}");
        assert_eq!(read.history.accept(VerdictVisitor), Verdict::Yes, "{text}");
    }
    assert_eq!(verdict(&table.replace("4,3", "4,5"), ModelKind::Register), Verdict::No);
    let error = read(&table.replace("5,6", "soon,6"), Format::Quorate, ModelKind::Register);
    let reported = error_message(&error.expect_err("invalid timestamp"));
    assert!(
        reported.starts_with("line 4: invalid timestamp in \"invoked\": \"soon\""),
        "{reported}"
    );
    assert!(reported.ends_with("such as 1250 or 1.25"), "{reported}");
}

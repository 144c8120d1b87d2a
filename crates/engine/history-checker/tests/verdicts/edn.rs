//! Tests for parsing every EDN element type and for reporting unclosed records.

use quorate_history_checker::Verdict;
use quorate_history_checker::read::ModelKind;

use crate::formats::{VerdictVisitor, parse, parse_error, verdict};

const ELEMENTS: &[&str] = &[
    "nil",
    "true",
    r#""tab\t quote\" backslash\\ ; { [ ""#,
    "\"first line\n{:process 9, :type :ok}\n\nlast line\"",
    "\"\nbegins and ends with a line break\n\"",
    r#"[\c \newline \return \space \tab \u00e9 \é \" \; \( \] \} \\ \, \#]"#,
    r"{\a\b}",
    "[a.b/c / - + . *x* <=> a:b a#b -a ?$%&!_]",
    "[:a :my/fred :a#b :+ :a.b/c-d?]",
    "[0 -0 +7 12345678901234567890123456789N 1.5 -1.5e-3 1E+400 2M 2.50M]",
    "(a (b) ())",
    "#{1 [2] #{3} {4 5}}",
    "{{:node \"n1\", :port 1} :killed}",
    "{:a 1,\n{:b 2} 3,\n[1 2] four, nil nil, #{} ()}",
    r#"{"a" :b, "c" :nullable, "d":e, "f" :true, "g" :#h, "i" :-}"#,
    "#myapp/Person {:first \"Fred\"}",
    "#a/b #c/d[1]",
    "#inst \"1985-04-12T23:20:50.52Z\"",
    "#uuid \"f81d4fae-7dec-11d0-a765-00a0c91e6bf6\"",
    "[a #_b #_ #_ c d #_{:e \"}\"}]",
    "[1 ; a comment with \" and ]\n 2]",
    "[[1][2]{3 4}(5)\"6\"]",
];

#[test]
fn any_element_may_appear_as_a_key_or_value() {
    for element in ELEMENTS {
        let history = format!(
            "{{:type :invoke, :process 0, :f :write, :value 1}}\n\
             {{:type :info, :process :nemesis, :f :kill, :value {element}}}\n\
             {{:type :ok, :error {element},\n{element} 0, :process 0, :f :write, :value 1}}\n\
             {{:type :invoke, :process 0, :f :read}} {{:type :ok, :process 0, :f :read, :value 2}}"
        );
        for text in [format!("[{history}]"), format!("#my/history ({history})"), history] {
            let read = parse(&text, ModelKind::Register);
            assert_eq!((read.operations, read.summary.ok), (2, 2), "{text}");
            assert_eq!(read.history.accept(VerdictVisitor), Verdict::No, "{text}");
        }
    }
}

#[test]
fn a_multi_line_string_equals_its_escaped_form() {
    let history = |read: &str| {
        format!(
            "{{:type :invoke :process 0 :f :write :value \"a\nb\"}}\
             {{:type :ok :process 0 :f :write}}\
             {{:type :invoke :process 0 :f :read}} {{:type :ok :process 0 :f :read :value {read}}}"
        )
    };
    assert_eq!(verdict(&history(r#""a\nb""#), ModelKind::Register), Verdict::Yes);
    assert_eq!(verdict(&history(r#""ab""#), ModelKind::Register), Verdict::No);
}

#[test]
fn an_unclosed_record_is_reported_on_its_own_line() {
    let event = |process: u32| format!("{{:type :invoke :process {process} :f :read :node \"n\"}}");
    for malformed in [event(1).replace('}', ""), event(1).replace("n\"", "n")] {
        let lines = [event(0), malformed, event(2), event(3)].join("\n");
        for text in [format!("[{lines}]"), lines] {
            let error = parse_error(&text, ModelKind::Register);
            assert!(error.starts_with("line 2: unclosed quote"), "{error}");
        }
    }
}

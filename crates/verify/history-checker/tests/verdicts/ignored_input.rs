//! Tests that ignored input is reported and never causes a false pass.

use quorate_history_checker::Verdict::{self, No, Unknown, Yes};
use quorate_history_checker::read::{MissingData, ModelKind, Summary};

use crate::formats::{VerdictVisitor, parse, parse_error};

fn check(text: &str, kind: ModelKind) -> (Verdict, Summary) {
    let read = parse(text, kind);
    (read.summary.qualify(read.history.accept(VerdictVisitor)), read.summary)
}

fn suspicious_fields(summary: &Summary) -> Vec<(&str, usize, MissingData)> {
    let fields = summary.ignored_fields.iter();
    fields.filter_map(|it| Some((it.name.as_str(), it.line, it.suspected_data?))).collect()
}

/// Builds a history of three operations: a write of 1, a write of 2, and an operation with the
/// given `fields`.
fn after_two_writes(fields: &str) -> String {
    format!(
        r#"{{"client":"a","call":"write","value":1,"invoked":0,"returned":10}}
           {{"client":"a","call":"write","value":2,"invoked":20,"returned":30}}
           {{"client":"b","invoked":40,{fields}}}"#
    )
}

#[test]
fn a_field_that_may_hold_missing_data_makes_the_verdict_unknown() {
    let cases = [
        (r#""call":"read","returned":50,"Answer":1"#, "Answer", MissingData::Answer),
        (r#""call":"read","returned":50,"out":null"#, "out", MissingData::Answer),
        (r#""call":"read","returned":50,"value":null"#, "value", MissingData::Answer),
        (r#""call":"read","answer":1,"completed":50"#, "completed", MissingData::CompletionTime),
        (
            r#""call":"read","answer":1,"end":"2026-01-02T03:04Z""#,
            "end",
            MissingData::CompletionTime,
        ),
        (r#""call":"write","value":3,"duration":5"#, "duration", MissingData::CompletionTime),
        (r#""call":"write","value":3,"returned":50,"ok":false"#, "ok", MissingData::Outcome),
        (r#""call":"write","value":3,"returned":50,"type":"FAIL""#, "type", MissingData::Outcome),
        (r#""call":"write","value":3,"returned":50,"error":"EOF""#, "error", MissingData::Outcome),
    ];
    for (fields, name, missing) in cases {
        let (verdict, summary) = check(&after_two_writes(fields), ModelKind::Register);
        assert_eq!(
            (verdict, suspicious_fields(&summary)),
            (Unknown, vec![(name, 3, missing)]),
            "{fields}"
        );
    }
}

#[test]
fn a_misnamed_or_unnamed_column_makes_the_verdict_unknown() {
    let rows = "a,write,1,0,10,\na,write,2,20,30,\nb,read,,40,50,1\n";
    let cases = [
        (
            "client,call,value,invoked,completed,answer",
            ("completed", 2, MissingData::CompletionTime),
        ),
        ("client,call,value,invoked,returned,result", ("result", 4, MissingData::Answer)),
        ("client,call,value,invoked,returned", ("column 6", 4, MissingData::Answer)),
    ];
    for (header, expected_field) in cases {
        let text = format!("{header}\n{rows}");
        for text in [text.replace('\n', "\r\n"), text] {
            let (verdict, summary) = check(&text, ModelKind::Register);
            assert_eq!(
                (verdict, suspicious_fields(&summary)),
                (Unknown, vec![expected_field]),
                "{text}"
            );
        }
    }
}

#[test]
fn unrelated_fields_are_reported_and_keep_the_verdict() {
    let history = "client,call,value,invoked,returned,answer,attempt,status,error\n\
                   a,write,1,0,10,,7,ok,\n\
                   a,read,,20,30,1,8,ok,\n\
                   a,read,,40,50,,9,ok,\n\
                   a,write,2,60,,,70,timeout,no reply in 5 s\n";
    let (verdict, summary) = check(history, ModelKind::Register);
    let names: Vec<_> = summary.ignored_fields.iter().map(|it| it.name.as_str()).collect();
    assert_eq!((verdict, names), (Yes, vec!["attempt", "status", "error"]));
    assert_eq!((summary.ok, summary.fail, summary.info, summary.missing_results), (3, 0, 1, 1));
}

#[test]
fn violation_is_reported_unless_an_outcome_is_ambiguous() {
    let stale = after_two_writes(r#""call":"read","returned":50,"answer":1"#);
    let misnamed = r#"{"client":"c","call":"read","invoked":60,"returned":70,"result":2}"#;
    assert_eq!(check(&format!("{stale}\n{misnamed}"), ModelKind::Register).0, No);
    let failed_write = stale.replace(r#""value":2"#, r#""value":2,"status":"failed""#);
    assert_eq!(check(&failed_write, ModelKind::Register).0, Unknown);
}

#[test]
fn value_field_is_the_fallback_for_read_results() {
    let read = |fields: &str| after_two_writes(&format!(r#""call":"read","returned":50,{fields}"#));
    let (verdict, summary) = check(&read(r#""value":1"#), ModelKind::Register);
    assert_eq!((verdict, summary.results_in_value, summary.missing_results), (No, 1, 0));
    assert_eq!(check(&read(r#""value":2"#), ModelKind::Register).0, Yes);
    assert_eq!(check(&read(r#""value":0,"result":2"#), ModelKind::Register).0, Unknown);
    let (verdict, summary) = check(&read(r#""value":0,"answer":2"#), ModelKind::Register);
    assert_eq!((verdict, summary.ignored_fields), (Yes, vec![]));
    let transaction =
        r#"{"client":1,"call":"transaction","value":[["r","x",5]],"invoked":1,"returned":2}"#;
    assert_eq!(check(transaction, ModelKind::Registers).0, No);
}

#[test]
fn a_result_without_a_completion_time_is_counted() {
    let (_, summary) = check(&after_two_writes(r#""call":"read","answer":1"#), ModelKind::Register);
    assert_eq!((summary.info, summary.missing_times), (1, 1));
}

#[test]
fn a_compare_and_set_that_returns_false_did_not_swap() {
    let cas = |answer: &str| {
        let fields = r#""call":"cas","expected":1,"value":3,"returned":50"#;
        check(&after_two_writes(&format!(r#"{fields},"answer":{answer}"#)), ModelKind::CasRegister)
    };
    assert_eq!((cas("false").0, cas("false").1.fail, cas("true").0), (Yes, 1, No));
}

#[test]
fn a_jepsen_result_outside_value_makes_the_verdict_unknown() {
    let history = |invocation: &str, completion: &str| {
        format!(
            "{{:process 0 :type :invoke :f :write :value 1}}\n{{:process 0 :type :ok :f :write}}\n\
             {{:process 0 :type :invoke :f :read {invocation}}}\n\
             {{:process 0 :type :ok :f :read :time 9 {completion}}}"
        )
    };
    for completion in [":result 2", ":value nil :result 1"] {
        let (verdict, summary) = check(&history("", completion), ModelKind::Register);
        assert_eq!(
            (verdict, suspicious_fields(&summary)),
            (Unknown, vec![("result", 4, MissingData::Value)])
        );
    }
    assert_eq!(check(&history(":trial 1", ":trial 1 :value nil"), ModelKind::Register).0, No);
    let (verdict, summary) = check(&history("", ""), ModelKind::Register);
    assert_eq!((verdict, summary.missing_results, summary.ignored_fields), (Yes, 1, vec![]));
}

#[test]
fn an_unclosed_quote_does_not_swallow_later_rows() {
    let history = "client,call,value,invoked,returned,answer,note\n\
                   a,write,1,0,10,,\"two\nlines\"\na,write,2,20,30,,\"oops\nb,read,,40,50,1,\n";
    assert!(parse_error(history, ModelKind::Register).starts_with("line 4: unclosed quote"));
    assert_eq!(check(&history.replace("oops", "closed\""), ModelKind::Register).0, No);
}

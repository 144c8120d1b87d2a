//! Tests of `quorate merge` with reports from different versions.

use crate::common::{array, parse_json_output, quorate, run_with_stdin, stderr, stdout, string};

/// A report for seeds 0..38, produced by an earlier release. It has no version field, and the same
/// seeds now produce different runs.
const OLD_REPORT: &str = include_str!("released/sweep-1.json");

fn sweep(seeds: &str) -> String {
    stdout(&quorate(&["sweep", "raft", "--bug", "r2", "--seeds", seeds, "--json"]))
}

#[test]
fn mixed_versions_get_a_warning_that_survives_merging() {
    let new = sweep("38..40");
    let same = run_with_stdin(&["merge", "-", "--json"], new.clone() + sweep("40..42").as_str());
    assert_eq!(stderr(&same), "");
    let same = parse_json_output(&same, &["versions"]);
    let [version] = array(&same["versions"]) else { panic!("{same}") };

    let mixed = run_with_stdin(&["merge", "-", "--json"], format!("{OLD_REPORT}\n{new}"));
    assert_eq!(parse_json_output(&mixed, &["seeds"])["seeds"], 40);
    for output in [&mixed, &run_with_stdin(&["merge", "-"], &mixed.stdout)] {
        let warning = stderr(output);
        assert!(warning.contains("different versions"), "{warning}");
        assert!(warning.contains(&format!("{}, unknown", string(version))), "{warning}");
    }
}

#[test]
fn report_without_version_is_accepted() {
    let single_output = run_with_stdin(&["merge", "-"], OLD_REPORT);
    assert_eq!((single_output.status.code(), stderr(&single_output)), (Some(0), String::new()));
    let combined_output = run_with_stdin(
        &["merge", "-"],
        [OLD_REPORT, include_str!("released/sweep-2.json")].join("\n"),
    );
    assert!(
        stderr(&combined_output).contains("do not record a Quorate version"),
        "{}",
        stderr(&combined_output)
    );
}

#[test]
fn conflicting_shards_are_rejected_with_the_cause() {
    let output = run_with_stdin(&["merge", "-"], format!("{OLD_REPORT}\n{}", sweep("0..38")));
    let error = stderr(&output);
    assert_eq!(output.status.code(), Some(2));
    assert!(error.contains("(seeds 0..38) and another report give different results"), "{error}");
}

#[test]
fn reformatted_reports_are_read() {
    let lines = sweep("0..2") + sweep("2..4").as_str();
    let reports: Vec<serde_json::Value> =
        lines.lines().map(|it| it.parse().expect("JSON")).collect();
    let indented: String = reports.iter().map(|report| format!("{report:#}\r\n")).collect();
    let array = format!("{:#}", serde_json::Value::from(reports));
    let merge = |text: &str| run_with_stdin(&["merge", "-", "--json"], text);
    assert_eq!(parse_json_output(&merge(&lines), &[])["seeds"], 4);
    for text in [&indented, &array, &lines.replace('\n', "\r")] {
        assert_eq!(merge(text), merge(&lines), "{text}");
    }
    let truncated_output = merge(&indented[..indented.len() - 20]);
    assert!(
        stderr(&truncated_output).contains("not a sweep report"),
        "{}",
        stderr(&truncated_output)
    );
}

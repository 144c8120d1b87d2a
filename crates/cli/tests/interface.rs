//! Tests of the CLI's stable interface: JSON keys, exit statuses and errors.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::process::{Command, Output, Stdio};

use quorate_catalog::PROTOCOLS;
use quorate_core::{Meta, Service};
use quorate_test_tiers::by_tier;
use serde_json::Value;

use crate::common::{
    array, assert_keys, command, first_example, list, parse_json_output, quorate, run_with_stdin,
    stderr, stdout, string,
};

/// A bug and a property that it violates.
struct FoundBug {
    protocol: String,
    bug: String,
    property: String,
}

#[test]
fn list_includes_all_metadata() {
    let list = list();
    assert!(!array(&list["protocols"]).is_empty());
    for protocol in array(&list["protocols"]) {
        let keys = ["id", "title", "family", "params", "kinds", "bugs", "properties", "presets"];
        assert_keys(protocol, &keys);
        for parameter in array(&protocol["params"]) {
            assert_keys(parameter, &["id", "min", "max", "default"]);
        }
        for bug in array(&protocol["bugs"]) {
            assert!(!array(&bug["breaks"]).is_empty(), "{bug}");
        }
        for property in array(&protocol["properties"]) {
            let kind = string(&property["expectation"]);
            assert!(["always", "sometimes", "eventually"].contains(&kind), "{property}");
        }
    }
    let text = stdout(&quorate(&["list", "examples"]));
    assert!(text.contains(&first_example()), "{text}");
}

#[test]
fn a_run_reports_its_verdicts() {
    let output = quorate(&["run", &first_example(), "--json"]);
    let keys = ["protocol", "digest", "events", "time", "verdicts", "first_break"];
    let report = parse_json_output(&output, &keys);
    assert_eq!(output.status.code(), Some(0), "{report}");
    assert_eq!(stderr(&output), "");
    assert!(report["first_break"].is_null());
    for verdict in report["verdicts"].as_object().expect("an object").values() {
        assert!(["holds", "unreached", "not_applicable"].contains(&string(verdict)), "{report}");
    }
    assert_eq!(stdout(&output), stdout(&quorate(&["run", &first_example(), "--json"])));
}

/// Runs the catalog's first and last protocols with a shared clock and fault schedule.
#[test]
fn runs_two_protocols_side_by_side() {
    let protocols = list()["protocols"].clone();
    let id = |index: usize| string(&protocols[index]["id"]).to_owned();
    let (one, other) = (id(0), id(array(&protocols).len() - 1));
    let text = format!("1.{one}.n5.c2.x7~vs.{other}~400.crash.B~500.second.crash.C~900.end");
    let run = quorate(&["run", &text, "--json"]);
    assert_eq!(run.status.code(), Some(0), "{}", stderr(&run));
    let report = parse_json_output(&run, &["protocol", "digest", "verdicts", "beside"]);
    assert_eq!([&report["protocol"], &report["beside"]["protocol"]], [&one[..], &other[..]]);
    assert_eq!(report["time"], report["beside"]["time"]);
    assert_keys(&report["beside"], &["digest", "events", "verdicts", "first_break"]);
    assert_eq!(stdout(&quorate(&["link", &text])).trim(), text);
    let script = stdout(&quorate(&["script", &text]));
    assert!(script.contains(&format!("\nvs {other}\n")), "{script}");
    let export = quorate(&["export", &text, "--format", "mermaid"]);
    assert_eq!(export.status.code(), Some(2));
    assert!(stderr(&export).contains(&format!("vs {other}")), "{}", stderr(&export));
}

#[test]
fn story_plays_a_lesson_of_the_course() {
    let output = quorate(&["story", "learn/majorities"]);
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
}

#[test]
fn story_checks_an_adapted_lesson() {
    let copy = stdout(&quorate(&["script", "raft/partition", "--steps"]));
    for (from, to, status, message) in [
        ("", "", 0, ""),
        ("= cluster/B", "= cluster/Q", 0, "has no element “cluster/Q”"),
        ("panels cluster", "panels clutter", 0, "no panel “clutter”"),
        ("when 2 leader", "when 5 leader", 1, ""),
        (" highlight ", " highlight ?", 2, "contains the phrase"),
    ] {
        let output = run_with_stdin(&["story", "-"], copy.replace(from, to));
        let warnings = stderr(&output);
        assert_eq!(output.status.code(), Some(status), "{to}: {warnings}");
        assert!(warnings.contains(message), "{to}: {warnings}");
        assert_eq!(warnings.is_empty(), message.is_empty(), "{to}: {warnings}");
    }
}

#[test]
fn story_reports_step_times() {
    let name = first_example();
    let story_output = quorate(&["story", &name, "--json"]);
    assert_eq!(story_output.status.code(), Some(0), "{}", stderr(&story_output));
    let story = parse_json_output(&story_output, &["stories"])["stories"][0].clone();
    assert_eq!(story["name"], name[..]);
    let steps = array(&story["steps"]);
    assert!(!steps.is_empty() && steps.iter().all(|step| step["reached"].is_u64()), "{story}");
    // A misspelled name gets a suggestion.
    let unknown = quorate(&["story", &name[..name.len() - 1]]);
    assert_eq!(unknown.status.code(), Some(2));
    assert!(stderr(&unknown).contains(&name), "{}", stderr(&unknown));
}

#[test]
fn until_stops_a_run() {
    let stopped = parse_json_output(
        &quorate(&["run", &first_example(), "--until", "100", "--json"]),
        &["time"],
    );
    assert_eq!(stopped["time"], 100_000);
    let bad = quorate(&["run", &first_example(), "--until", "soon"]);
    assert_eq!(bad.status.code(), Some(2));
    assert!(stderr(&bad).contains("invalid value “soon” for --until"), "{}", stderr(&bad));
}

/// Finds a violation with `sweep`, so that the tests do not depend on a specific protocol.
fn find_violation() -> (FoundBug, Value) {
    let list = list();
    for protocol in array(&list["protocols"]) {
        for bug in array(&protocol["bugs"]) {
            let (name, id) = (string(&protocol["id"]), string(&bug["id"]));
            let sweep =
                quorate(&["sweep", name, "--bug", id, "--seeds", "0..60", "--jobs", "2", "--json"]);
            let report = parse_json_output(&sweep, &["violations"]);
            if let Some(violation) = array(&report["violations"]).first() {
                assert_eq!(sweep.status.code(), Some(1));
                let property = string(&violation["property"]).to_owned();
                let found_bug =
                    FoundBug { protocol: name.to_owned(), bug: id.to_owned(), property };
                return (found_bug, violation.clone());
            }
        }
    }
    panic!("no sweep found any bug");
}

#[test]
fn violation_is_found_reported_and_replayed() {
    let (found_bug, violation) = find_violation();
    assert_keys(&violation, &["property", "seed", "time", "link"]);
    let link = string(&violation["link"]);
    assert!(link.contains(&format!(".B{}", found_bug.bug)), "{link}");
    let replay = quorate(&["run", link, "--json"]);
    let report = parse_json_output(&replay, &["first_break"]);
    assert_eq!(replay.status.code(), Some(1), "{report}");
    assert_eq!(report["verdicts"][&found_bug.property], "broken");
    assert_eq!(report["first_break"]["time"], violation["time"]);
    assert_keys(&report["first_break"], &["property", "time", "link"]);
    let again = string(&report["first_break"]["link"]).to_owned();
    let third = parse_json_output(&quorate(&["run", &again, "--json"]), &["first_break"]);
    assert_eq!(third["first_break"], report["first_break"]);
    let text = stdout(&quorate(&["run", link]));
    assert!(text.contains(&found_bug.property) && text.contains("violated"), "{text}");
    // The same scenario passes with the bug disabled.
    let without_bug = link.replace(&format!(".B{}", found_bug.bug), "");
    let without_bug = quorate(&["run", &without_bug, "--json"]);
    assert_eq!(
        without_bug.status.code(),
        Some(0),
        "{}: {}",
        found_bug.protocol,
        stdout(&without_bug)
    );
    let without_bug = link.replace(&format!(".B{}", found_bug.bug), "");
    let again = quorate(&["run", &without_bug, "--bug", &found_bug.bug, "--json"]);
    assert_eq!(again.status.code(), Some(1));
}

/// `hunt` finds the same bug as `sweep` and minimizes the counterexample.
#[test]
fn hunt_finds_and_minimizes_a_bug_for_any_thread_count() {
    let (found_bug, _) = find_violation();
    let hunt = |extra_arguments: &[&str]| {
        let mut arguments = vec!["hunt", &found_bug.protocol, "--bug", &found_bug.bug, "--json"];
        arguments.extend(extra_arguments);
        quorate(&arguments)
    };
    let found = hunt(&["--jobs", "1"]);
    let keys = ["bug", "property", "seeds", "seconds", "actions", "link"];
    let mut report = parse_json_output(&found, &keys);
    assert_eq!(found.status.code(), Some(1), "{report}");
    assert_eq!(stderr(&found), "", "progress should be shown only on a terminal");
    assert_eq!(report["bug"], found_bug.bug.as_str());
    assert_eq!(report["minimal"], true, "{report}");
    assert!(report["actions"].as_u64() <= report["drawn_actions"].as_u64(), "{report}");
    let link = string(&report["link"]).to_owned();
    let replay = quorate(&["run", &link, "--json"]);
    let replay = parse_json_output(&replay, &["first_break"]);
    assert_eq!(replay["verdicts"][string(&report["property"])], "broken", "{replay}");
    let without_bug =
        quorate(&["run", &link.replace(&format!(".B{}", found_bug.bug), ""), "--json"]);
    assert_eq!(
        without_bug.status.code(),
        Some(0),
        "the run should pass without the bug: {}",
        stdout(&without_bug)
    );
    let mut again = parse_json_output(&hunt(&["--jobs", "3"]), &keys);
    for report in [&mut report, &mut again] {
        report["seconds"] = Value::Null;
    }
    assert_eq!(report, again);
    let guided = parse_json_output(&hunt(&["--guided"]), &["coverage"]);
    assert!(guided["coverage"].is_u64() && guided["link"].is_string(), "{guided}");
    // If no seed fails, the result is inconclusive.
    let list = list();
    let name = string(&list["protocols"][0]["id"]);
    let passing_hunt = quorate(&["hunt", name, "--seeds", "0..3", "--json"]);
    let report = parse_json_output(&passing_hunt, &keys);
    assert_eq!(passing_hunt.status.code(), Some(3), "{report}");
    assert_eq!(report["seeds"], 3);
    assert!(report["link"].is_null() && report["property"].is_null(), "{report}");
}

/// The table has a row for each bug. Replaying a row's link violates the property in that row.
#[test]
fn the_zoo_shows_every_bug_of_a_protocol() {
    let list = list();
    let name = by_tier("bully", "swim");
    let protocol = array(&list["protocols"]).iter().find(|it| it["id"] == name).expect(name);
    let zoo = |jobs: &str, extra_arguments: &str| {
        quorate(&[
            "zoo",
            name,
            "--seeds",
            "0..4",
            "--max-states",
            "300",
            "--jobs",
            jobs,
            extra_arguments,
        ])
    };
    let output = zoo("2", "--json");
    let mut report = parse_json_output(&output, &["rows", "seconds"]);
    let rows = array(&report["rows"]).to_vec();
    assert_eq!(rows.len(), array(&protocol["bugs"]).len());
    for (row, bug) in rows.iter().zip(array(&protocol["bugs"])) {
        assert_keys(row, &["protocol", "property", "seeds", "actions", "link", "explorer_steps"]);
        assert_eq!(row["bug"], bug["id"]);
        assert!(array(&bug["breaks"]).contains(&row["property"]), "{row}");
        let replay =
            parse_json_output(&quorate(&["run", string(&row["link"]), "--json"]), &["verdicts"]);
        assert_eq!(replay["verdicts"][string(&row["property"])], "broken", "{row}");
    }
    // Even with a low state limit, the model checker finds some bugs when it starts from the
    // initial state of a two-node cluster.
    assert!(rows.iter().any(|row| row["explorer_nodes"] == 2 && row["explorer_from"].is_null()));
    let found = rows.iter().all(|row| !row["seeds"].is_null());
    assert_eq!(output.status.code(), Some(if found { 0 } else { 3 }), "{report}");
    let mut again = parse_json_output(&zoo("1", "--json"), &["rows"]);
    for report in [&mut report, &mut again] {
        report["seconds"] = Value::Null;
        for row in report["rows"].as_array_mut().expect("the report has rows") {
            assert!(row["search_seconds"].take().is_number(), "{row}");
        }
    }
    assert_eq!(report, again);
    let table = stdout(&zoo("2", "--format=markdown"));
    assert!(table.starts_with("# The bug zoo\n") && table.contains("#/lab?s=1."), "{table}");
}

#[test]
fn sweep_is_independent_of_threads_and_sharding() {
    let list = list();
    let name = string(&list["protocols"][0]["id"]);
    let report = |extra_arguments: &[&str]| {
        let mut arguments = vec!["sweep", name, "--seeds", "5..17", "--json"];
        arguments.extend(extra_arguments);
        let output = quorate(&arguments);
        let keys = ["protocol", "seeds", "events", "seconds", "violations"];
        let mut report = parse_json_output(&output, &keys);
        report["seconds"] = Value::Null;
        assert_eq!(stderr(&output), "", "progress should be shown only on a terminal");
        report
    };
    let unsharded_report = report(&["--jobs", "1"]);
    assert_eq!(unsharded_report["seeds"], 12);
    assert_eq!(unsharded_report, report(&["--jobs", "3"]));
    let parts: Vec<Value> =
        ["1/3", "2/3", "3/3"].iter().map(|shard| report(&["--shard", shard])).collect();
    let sum = |key: &str| parts.iter().filter_map(|part| part[key].as_u64()).sum::<u64>();
    assert_eq!(sum("seeds"), 12);
    assert_eq!(Some(sum("events")), unsharded_report["events"].as_u64());
    let files: Vec<String> = (0..parts.len())
        .map(|part| {
            let name = format!("quorate-{}-{part}.json", std::process::id());
            std::env::temp_dir().join(name).to_string_lossy().into_owned()
        })
        .collect();
    for (file, part) in files.iter().zip(&parts) {
        std::fs::write(file, part.to_string()).expect("a temporary file");
    }
    let mut expected = unsharded_report.clone();
    expected.as_object_mut().expect("an object").remove("seconds");
    let [first, second, third] = files.as_slice() else { panic!("expected three files") };
    // Reordering or duplicating shards does not affect the result.
    for order in [vec![first, second, third], vec![third, first, third, second, first]] {
        let order: Vec<&str> = order.into_iter().map(String::as_str).collect();
        let merged = quorate(&[&["merge", "--json"], &order[..]].concat());
        assert_eq!(merged.status.code(), Some(0));
        assert_eq!(parse_json_output(&merged, &["seeds", "covers"]), expected);
    }
    for file in &files {
        std::fs::remove_file(file).expect("the temporary file should be removable");
    }
    let fault_free_report = report(&["--faults", "none"]);
    assert_ne!(fault_free_report["events"], unsharded_report["events"]);
}

/// Truncated lines are ignored, duplicate shards are counted once, and incompatible reports are
/// rejected.
#[test]
fn merge_accepts_ndjson_shards_and_rejects_incompatible_reports() {
    let list = list();
    let name = string(&list["protocols"][0]["id"]);
    let unsharded_report = quorate(&["sweep", name, "--seeds", "5..17", "--json"]);
    let unsharded_report = parse_json_output(&unsharded_report, &["covers"]);
    let mut expected = unsharded_report.clone();
    expected.as_object_mut().expect("an object").remove("seconds");
    let files = ["a", "b", "c"].map(|part| {
        let name = format!("quorate-{}-{part}.ndjson", std::process::id());
        std::env::temp_dir().join(name).to_string_lossy().into_owned()
    });
    let [first, second, third] = &files;
    let shard = |shard: &str| {
        let arguments = ["sweep", name, "--seeds", "5..17", "--format", "ndjson", "--shard", shard];
        stdout(&quorate(&arguments))
    };
    let (odd, even) = (shard("1/2"), shard("2/2"));
    std::fs::write(first, format!("{odd}{odd}{}", &even[..even.len() / 2])).expect("a file");
    std::fs::write(second, &even).expect("a file");
    let merged = quorate(&["merge", "--json", first, second, second]);
    assert_eq!(parse_json_output(&merged, &["seeds"]), expected, "{}", stderr(&merged));
    // A worker may be killed while writing its first line.
    std::fs::write(third, &even[..40]).expect("a file");
    let merged = quorate(&["merge", "--json", first, second, third]);
    assert_eq!(parse_json_output(&merged, &["seeds"]), expected, "{}", stderr(&merged));
    // Incompatible reports are rejected.
    let assert_rejected = |text: &str, expected_error: &str| {
        std::fs::write(third, text).expect("a file");
        let merged = quorate(&["merge", "--json", first, second, third]);
        assert_eq!(merged.status.code(), Some(2), "{}", stdout(&merged));
        assert!(stderr(&merged).contains(expected_error), "{}", stderr(&merged));
    };
    let other = quorate(&["sweep", name, "--seeds", "5..7", "--faults", "light", "--json"]);
    assert_rejected(&stdout(&other), "light");
    assert_rejected(
        &stdout(&quorate(&["sweep", name, "--seeds", "2..8", "--json"])),
        "partly overlaps",
    );
    let mut wrong = unsharded_report.clone();
    wrong["events"] = 1.into();
    assert_rejected(&format!("{wrong} and more"), "not a sweep report");
    assert_rejected(&format!("{wrong}\n{unsharded_report}\n"), "the same seeds");
    wrong["seeds"] = 11.into();
    assert_rejected(&wrong.to_string(), "inconsistent with its seed range");
    for file in &files {
        std::fs::remove_file(file).expect("the temporary file should be removable");
    }
}

#[test]
fn scenario_converts_between_formats_from_any_source() {
    let example = first_example();
    let line = stdout(&quorate(&["link", &example]));
    let line = line.trim_end();
    let script = stdout(&quorate(&["script", &example]));
    assert!(script.starts_with("quorate 1\ntitle "), "{script}");
    let url = format!("https://example.org/course/#/lab?s={line}&appinstall=0");
    for source in [line, &script, &url] {
        assert_eq!(stdout(&quorate(&["link", source])).trim_end(), line, "{source}");
    }
    let file = std::env::temp_dir().join(format!("quorate-{}.txt", std::process::id()));
    std::fs::write(&file, &script).expect("a temporary file");
    let name = file.to_string_lossy().into_owned();
    assert_eq!(stdout(&quorate(&["link", &name])).trim_end(), line);
    std::fs::remove_file(&file).expect("the temporary file should be removable");
    let mut child = command(&["link", "-"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("the command starts");
    let mut stdin = child.stdin.take().expect("a pipe");
    stdin.write_all(script.as_bytes()).expect("the script is written");
    drop(stdin);
    let output = child.wait_with_output().expect("the command ends");
    assert_eq!(stdout(&output).trim_end(), line);
    assert_eq!(parse_json_output(&quorate(&["link", line, "--json"]), &["link"])["link"], line);
    assert_eq!(
        parse_json_output(&quorate(&["script", line, "--json"]), &["script"]).get("link"),
        None
    );
}

#[test]
fn traces_are_one_event_per_line() {
    let example = first_example();
    let run = quorate(&["run", &example, "--format", "ndjson"]);
    assert_eq!(run.status.code(), Some(0));
    let mut last_seq = 0;
    for line in stdout(&run).lines() {
        let event: Value = serde_json::from_str(line).expect("a line of JSON");
        assert_keys(&event, &["t", "seq", "node", "kind"]);
        let number = event["seq"].as_u64().expect("a number");
        assert_eq!(number, last_seq + 1, "{line}");
        last_seq = number;
    }
    assert!(last_seq > 3);
    assert_eq!(stdout(&run), stdout(&quorate(&["export", &example, "--format", "ndjson"])));
    let mermaid = stdout(&quorate(&["export", &example, "--format", "mermaid"]));
    assert!(mermaid.starts_with("sequenceDiagram\n"), "{mermaid}");
    assert!(mermaid.contains("->>"), "{mermaid}");
    for (format, list) in [("itf", "states"), ("perfetto", "traceEvents")] {
        let file = stdout(&quorate(&["export", &example, "--format", format]));
        let file: Value = serde_json::from_str(&file).expect("one JSON object");
        assert!(
            array(&file[list]).len() as u64 >= last_seq,
            "{format}: expected an entry for each event"
        );
    }
    let svg = |extra_arguments: &[&str]| {
        let svg =
            stdout(&quorate(&[&["export", &example, "--format", "svg"], extra_arguments].concat()));
        assert!(svg.starts_with("<svg ") && svg.trim_end().ends_with("</svg>"));
        assert!(svg.contains("data:font/woff2") && !svg.contains("var("), "{svg}");
        let background = svg.split_once("class=\"background\"").expect("a background").1;
        let background = background.split_once(" fill=\"").expect("a fill color").1;
        background.split('"').next().unwrap_or_default().to_owned()
    };
    let light = svg(&[]);
    assert_eq!(svg(&["--picture", "diagram"]), light);
    assert_ne!(svg(&["--theme", "dark"]), light);
}

/// Each host increments its own vector clock entry. In any vector clock, the entry for a host never
/// exceeds the number of events on that host.
#[test]
fn shiviz_vector_clocks_are_consistent() {
    let log = stdout(&quorate(&["export", &first_example(), "--format", "shiviz"]));
    let lines: Vec<_> = log.lines().skip(2).collect();
    let mut counts = BTreeMap::new();
    let mut remote_entries = 0;
    for event in lines.chunks(2) {
        let (host, clock) =
            event[0].split_once(' ').expect("the line should have a host and a clock");
        let clock: BTreeMap<String, u64> = serde_json::from_str(clock).expect("a clock");
        *counts.entry(host.to_owned()).or_insert(0) += 1;
        assert_eq!(clock[host], counts[host], "{event:?}");
        for (other, count) in &clock {
            assert!(*count <= counts[other], "{event:?}");
        }
        remote_entries += clock.len() - 1;
    }
    assert!(remote_entries > 0, "messages should propagate vector clocks");
}

/// An export that exceeds the target tool's node limit is rejected before anything is written. A
/// successful export omits idle nodes.
#[test]
fn large_cluster_exports_respect_tool_limits() {
    let protocol = PROTOCOLS.iter().find(|it| it.epidemic().is_some());
    let id = protocol.expect("a protocol should support large clusters").meta().id;
    let run = |nodes: u16| format!("1.{id}.n{nodes}.c1.x5~0.X.A.S5~40.end");
    for (nodes, format) in [(1_001, "shiviz"), (257, "itf")] {
        for command in ["export", "run"] {
            let output = quorate(&[command, &run(nodes), "--format", format]);
            let error_text = stderr(&output);
            assert_eq!(output.status.code(), Some(2), "{error_text}");
            assert!(error_text.contains(&format!("the run has {nodes} nodes")), "{error_text}");
            assert_eq!(stdout(&output), "");
        }
    }
    let mermaid = stdout(&quorate(&["export", &run(10_000), "--format", "mermaid"]));
    assert!(mermaid.encode_utf16().count() <= 50_000, "exceeds Mermaid's size limit");
    assert!(mermaid.matches("participant").count() < 200, "{mermaid}");
    let shiviz = stdout(&quorate(&["export", &run(1_000), "--format", "shiviz"]));
    let hosts: BTreeSet<_> =
        shiviz.lines().skip(2).step_by(2).filter_map(|line| line.split(' ').next()).collect();
    assert!(hosts.len() < 200, "{hosts:?}");
}

#[test]
fn experiment_prints_json_and_csv_rows() {
    let arguments = ["experiment", "demers", "--k", "1..2", "--sites", "60", "--runs", "6"];
    let json = quorate(&[&arguments[..], &["--json"]].concat());
    let report = parse_json_output(&json, &["experiment", "settings", "rows"]);
    assert_eq!(array(&report["rows"]).len(), 2, "{report}");
    let keys = [
        "variant",
        "k",
        "sites",
        "runs",
        "residue",
        "residue_se",
        "traffic",
        "t_ave",
        "t_last",
        "t_last_se",
    ];
    assert_keys(&report["rows"][0], &keys);
    let csv = stdout(&quorate(&[&arguments[..], &["--csv"]].concat()));
    assert!(csv.starts_with(&keys.join(",")), "{csv}");
    assert_eq!(csv.lines().count(), 3);
    let single_threaded = quorate(&[&arguments[..], &["--json", "--jobs", "1"]].concat());
    assert_eq!(
        stdout(&single_threaded),
        stdout(&json),
        "results must not depend on the thread count"
    );
}

#[test]
fn pbs_prints_two_kinds_of_rows() {
    let pbs = |extra_arguments: &[&str]| {
        quorate(&[&["experiment", "pbs", "--trials", "9"], extra_arguments].concat())
    };
    let output = pbs(&["--n", "3", "--r", "1", "--w", "2", "--t", "0", "--t", "1.85", "--json"]);
    let report: Value = serde_json::from_str(&stdout(&output)).expect("JSON");
    let rows = report["rows"].as_array().expect("rows");
    let rows_with_key = |key: &str| rows.iter().filter(|row| row.get(key).is_some()).count();
    assert_eq!(["n", "r", "w", "k", "formula", "measured"].map(rows_with_key), [7, 7, 7, 5, 5, 5]);
    assert_eq!(
        ["latency", "t_ms", "fresh", "read_p999_ms", "write_p999_ms"].map(rows_with_key),
        [2; 5]
    );
    assert_eq!(rows[6]["t_ms"], 1.85);
    assert_eq!(pbs(&["--n", "3", "--r", "4"]).status.code(), Some(2));
}

/// Runs a small version of each experiment that has no dedicated test, and checks its stable JSON
/// keys.
#[test]
fn every_experiment_has_its_stable_keys() {
    let serves_requests =
        |meta: &Meta| meta.service != Service::FireAndForget && meta.nodes.contains(&5);
    let protocol_count =
        PROTOCOLS.iter().filter(|protocol| serves_requests(protocol.meta())).count();
    let election = ["p5", "p25", "p50", "p75", "p95", "p99", "max", "mean"];
    let cases: [(&[&str], usize, &[&str]); 10] = [
        (
            &["raft-election", "--ranges", "150..300,12-24", "--trials", "9"],
            2,
            &[&["min_ms", "max_ms", "trials"], &election[..]].concat(),
        ),
        (
            &["split-vote", "--nodes", "5", "--latency", "10..10", "--trials", "9"],
            3,
            &["nodes", "candidates", "latency", "measured", "formula"],
        ),
        (&["bully", "--nodes", "4,5"], 4, &["nodes", "starter", "messages", "formula"]),
        (&["availability", "--trials", "9"], 3, &["failed", "mean", "p50", "p95", "p99", "p999"]),
        (&["delays", "--nodes", "5"], protocol_count, &["protocol", "nodes", "delays", "writes"]),
        (
            &["totem", "--nodes", "4,8", "--load", "500", "--trials", "1"],
            2,
            &["nodes", "load", "agreed_ms", "safe_ms", "utilisation"],
        ),
        (
            &["detectors", "--loss", "0", "--trials", "1"],
            4,
            &["detector", "loss", "detection_s", "mistakes_per_minute", "mistake_s"],
        ),
        (
            &["swim", "--nodes", "10", "--loss", "0,5", "--trials", "1"],
            2,
            &[
                "nodes",
                "loss",
                "messages_per_member_per_second",
                "first_detection_s",
                "all_detection_s",
                "false_dead",
            ],
        ),
        (
            &["swim-probes", "--loss", "5", "--helpers", "0..1", "--trials", "1"],
            2,
            &["loss", "helpers", "measured", "formula"],
        ),
        (
            &["anti-entropy", "--mode", "push-pull", "--sites", "10,20", "--runs", "2"],
            2,
            &["mode", "sites", "runs", "cycles_all", "cycles_mean"],
        ),
    ];
    for (arguments, rows, keys) in cases {
        let arguments = [&["experiment"], arguments].concat();
        let output = quorate(&[&arguments[..], &["--json"]].concat());
        assert_eq!(output.status.code(), Some(0), "{arguments:?}: {}", stderr(&output));
        let report = parse_json_output(&output, &["experiment", "settings", "rows"]);
        assert_eq!(report["experiment"], arguments[1]);
        assert_eq!(array(&report["rows"]).len(), rows, "{report}");
        assert_keys(&report["rows"][0], keys);
        let csv = stdout(&quorate(&[&arguments[..], &["--csv"]].concat()));
        assert_eq!(csv.lines().count(), rows + 1, "{csv}");
        let table = stdout(&quorate(&arguments));
        assert!(table.lines().count() > rows, "{table}");
    }
}

/// An experiment that reaches its time limit prints partial results and reports that they are
/// incomplete.
#[test]
fn experiment_time_limit_exits_with_3() {
    let arguments = ["experiment", "demers", "--runs", "100000", "--seconds", "1", "--json"];
    let output = quorate(&arguments);
    assert_eq!(output.status.code(), Some(3), "{}", stderr(&output));
    assert!(stderr(&output).contains("limit reached after"), "{}", stderr(&output));
    let report = parse_json_output(&output, &["experiment", "settings", "rows"]);
    let runs = report["rows"][0]["runs"].as_u64();
    assert!(runs > Some(0) && runs < Some(100_000), "{report}");
}

#[test]
fn help_flag_works_in_any_position() {
    for arguments in [&["help"][..], &["--help"], &["run", "-h"], &["sweep", "x", "--help"]] {
        let output = quorate(arguments);
        assert_eq!(output.status.code(), Some(0));
        assert!(stdout(&output).contains("Exit status"), "{arguments:?}");
    }
}

#[test]
fn closed_pipe_is_not_an_error() {
    let mut child = command(&["run", &first_example()])
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the command starts");
    drop(child.stdout.take());
    let output = child.wait_with_output().expect("the command ends");
    assert_eq!(stderr(&output), "");
}

/// Runs a command, sends it SIGINT while it is working, and returns its output.
#[cfg(unix)]
fn run_and_interrupt(arguments: &[&str]) -> Output {
    let child = command(arguments)
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the command starts");
    let kill_command = format!("sleep 0.8; kill -INT {}", child.id());
    let killed = Command::new("sh").args(["-c", &kill_command]).status();
    assert!(killed.expect("a shell starts").success());
    child.wait_with_output().expect("the command ends")
}

/// An interrupted sweep prints its partial results.
#[cfg(unix)]
#[test]
fn interrupt_prints_partial_results_and_exits_with_130() {
    let list = list();
    let name = string(&list["protocols"][0]["id"]);
    let output = run_and_interrupt(&["sweep", name, "--seeds", "0..1000000000", "--json"]);
    let report = parse_json_output(&output, &["seeds"]);
    assert_eq!(output.status.code(), Some(130), "{report}");
    assert!(report["seeds"].as_u64() > Some(0), "{report}");
}

/// An interrupted experiment reports the trials that it completed.
#[cfg(unix)]
#[test]
fn an_interrupted_experiment_keeps_its_rows() {
    let output = run_and_interrupt(&["experiment", "split-vote", "--trials", "100000", "--json"]);
    let report = parse_json_output(&output, &["experiment", "settings", "rows"]);
    assert_eq!(output.status.code(), Some(130), "{report}");
    let rows = array(&report["rows"]);
    assert!(!rows.is_empty() && rows[0]["trials"].as_u64() > Some(0), "{report}");
    // The full experiment has 72 rows and takes about 30 s on eight fast cores.
    assert!(rows.len() < 72, "{}", rows.len());
}

#[test]
fn templates_are_listed_and_print_runnable_code() {
    assert!(stdout(&quorate(&["templates"])).contains("vector-clocks"));
    let listed = parse_json_output(&quorate(&["templates", "--json"]), &["templates"]);
    assert_keys(&listed["templates"][0], &["id", "title", "summary"]);

    for (name, options) in [("template.rhai", &[][..]), ("template-lesson.txt", &["--lesson"])] {
        let arguments = [&["templates", "snapshots", "--language", "zh-CN"], options].concat();
        let printed = stdout(&quorate(&arguments));
        assert!(printed.contains("// 发起者") && !printed.contains("// The"), "{printed}");
        assert_eq!(printed.contains("question"), !options.is_empty());
        let path = format!("{}/{name}", env!("CARGO_TARGET_TMPDIR"));
        std::fs::write(&path, printed).expect("the file should be writable");
        let run = quorate(&["run", &path, "--verbose"]);
        assert_eq!(run.status.code(), Some(0), "{}", stderr(&run));
        assert!(stdout(&run).contains("Marker"), "{}", stdout(&run));
    }

    let unknown = quorate(&["templates", "snapshot"]);
    assert_eq!(unknown.status.code(), Some(2));
    assert!(stderr(&unknown).contains("snapshots"), "{}", stderr(&unknown));
}

/// Compares the counterexample with a golden file. A browser test compares the web app's
/// counterexample with the same file.
#[test]
fn hunt_finds_the_same_counterexample_as_the_web_app() {
    let output = quorate(&["hunt", "raft", "--bug", "r2", "--json"]); // tidy: matches the file
    let expected = include_str!("../../../tests/goldens/hunt-raft-r2.txt"); // tidy: file name
    assert_eq!(parse_json_output(&output, &["link"])["link"], expected.trim());
}

//! Tests `quorate compare`, and the client report of `quorate run`.

use serde_json::json;

use crate::common::{
    array, assert_keys, parse_json_output, quorate, run_with_stdin, stderr, stdout, string,
};

const CLIENT_KEYS: [&str; 6] =
    ["operations", "unknown", "longest_wait", "stale_reads", "write_latency", "read_latency"];

#[test]
fn each_rows_link_gives_run_the_same_clients() {
    let output = quorate(&["compare", "west-cut-off", "--seeds", "1..3", "--json"]);
    assert_eq!(output.status.code(), Some(0), "anomalies are no failure");
    let report = parse_json_output(&output, &["seed", "time", "rows"]);
    let rows = array(&report["rows"]);
    assert_eq!(rows.len(), 5);
    for row in rows {
        assert_keys(
            row,
            &["protocol", "link", "timeouts", "faults", "violations", "clients", "spread"],
        );
        assert_keys(
            &row["clients"],
            &["outage", "lost_writes", "diverged_keys", "linearizable", "messages"],
        );
        assert_keys(&row["clients"], &CLIENT_KEYS);
        assert_keys(&row["clients"]["by_client"]["Z"], &CLIENT_KEYS);
        assert_keys(&row["spread"]["longest_wait"], &["min", "median", "max"]);
        assert_eq!(
            row["faults"][0],
            json!({ "time": 5_000_000, "action": "isolate west", "nodes": ["E"] })
        );
        let run =
            parse_json_output(&quorate(&["run", string(&row["link"]), "--json"]), &["clients"]);
        assert_eq!(run["clients"], row["clients"]);
        if row["protocol"] == "totem" {
            assert_eq!(row["clients"]["diverged_keys"], json!(["y"]));
            assert_eq!(run["outcome"]["kind"], "settled");
            assert_eq!(run["outcome"]["anomalies"], json!(["stale_read", "diverged"]));
        }
    }
}

#[test]
fn the_result_does_not_depend_on_the_number_of_threads() {
    let run = |jobs| stdout(&quorate(&["compare", "lone-node", "--seeds", "0..6", "--jobs", jobs]));
    assert!(run("1").contains("ranges over 6 seeds"));
    assert_eq!(run("1"), run("3"));
}

#[test]
fn exit_statuses() {
    let status = |script| quorate(&["compare", script, "--seeds", "1..3"]).status.code();
    assert_eq!(status("raft n3 c1 ~ vs zab ~ 1 crash leader ~ 5s end"), Some(3));
    assert_eq!(
        status(
            "raft n3 c1 ~ vs zab ~ 3s crash all ~ 3s disk A wipe ~ 3s disk B wipe ~ \
             4s start AB ~ 9s end"
        ),
        Some(1)
    );
    assert_eq!(status("bully n3"), Some(2));
    let output = quorate(&["compare", "lone-node", "--seeds", "0..99999999999"]);
    assert!(stderr(&output).contains("at most"), "{}", stderr(&output));
}

#[test]
fn run_compares_three_or_more_protocols() {
    let script = "raft n3 c1 ~ vs zab ~ vs totem ~ 5s end";
    let report = parse_json_output(&quorate(&["run", script, "--seed", "7", "--json"]), &["rows"]);
    assert_eq!((array(&report["rows"]).len(), &report["seed"]), (3, &json!(7)));
}

#[test]
fn an_unknown_figure_is_null() {
    let run = |script| parse_json_output(&quorate(&["run", script, "--json"]), &[]);
    assert_eq!(run("raft n3 c1 w0 ~ 1s end").get("clients"), None);
    let clients = &run("raft n3 c1 w0 ~ 1s crash all ~ 2s X L S5 ~ 3s end")["clients"];
    for key in ["stale_reads", "write_latency", "lost_writes", "diverged_keys"] {
        assert_eq!(clients.get(key), Some(&json!(null)), "{key}");
    }
}

const SIZES: &str = "vary n 3 5 ~ raft nodes=$n clients=1 delay=1ms ~ 1s probe rate 20 ~ 3s end";

#[test]
fn a_curves_json_has_a_comparison_and_a_link_for_each_point() {
    let output = quorate(&["compare", SIZES, "--seeds", "1..3", "--json"]);
    let report = parse_json_output(&output, &["variable", "link", "points"]);
    assert_eq!(report["variable"], "n");
    for (point, value) in array(&report["points"]).iter().zip(["3", "5"]) {
        assert_eq!((&point["value"], &point["seeds"]), (&json!(value), &json!(2)));
        let alone = quorate(&["compare", string(&point["link"]), "--seeds", "1..3", "--json"]);
        assert_eq!(parse_json_output(&alone, &["rows"])["rows"][0], point["rows"][0]);
    }
    let again = quorate(&["compare", string(&report["link"]), "--seeds", "1..3", "--json"]);
    assert_eq!(stdout(&again), stdout(&output));
}

#[test]
fn link_and_script_convert_a_curve_run_compares_it_and_other_commands_refuse_it() {
    let url = stdout(&quorate(&["link", SIZES, "--base-url", "https://example.org/"]));
    assert!(url.starts_with("https://example.org/#/compare?s=z1."), "{url}");
    assert_eq!(stdout(&quorate(&["script", url.trim()])), SIZES.replace(" ~ ", "\n") + "\n");
    assert_eq!(stdout(&quorate(&["run", SIZES])), stdout(&quorate(&["compare", SIZES])));
    for arguments in [&["run", SIZES, "--until", "2s"][..], &["story", SIZES]] {
        let output = quorate(arguments);
        assert_eq!(output.status.code(), Some(2), "{arguments:?}");
        assert!(stderr(&output).contains("a curve is not a single run"), "{arguments:?}");
    }
}

#[test]
fn a_curves_status_is_that_of_its_worst_point() {
    let script = "vary down A leader ~ raft nodes=3 clients=1 ~ 0 leader C ~ 1s probe 100 ~ \
                  2s crash C ~ 2001ms crash $down ~ 4s end";
    assert_eq!(quorate(&["compare", script, "--seeds", "1..2"]).status.code(), Some(3));
}

#[test]
fn csv_and_markdown_print_only_their_tables() {
    let print =
        |options: &[&str]| quorate(&[&["compare", SIZES, "--seeds", "1..3"], options].concat());
    let csv = stdout(&print(&["--csv"]));
    assert!(
        csv.starts_with("point,row,site,figure,value,min,median,max\n3,Raft,,write_p50,"),
        "{csv}"
    );
    let markdown = stdout(&print(&["--markdown"]));
    assert_eq!(markdown.lines().filter(|line| line.starts_with('|')).count(), 4, "{markdown}");
    assert_eq!(markdown.lines().count(), 4, "{markdown}");
    assert_eq!(print(&["--csv", "--markdown"]).status.code(), Some(2));
}

#[test]
fn list_shows_the_questions() {
    let list = stdout(&quorate(&["list", "questions"]));
    assert!(list.contains("leader-placement") && list.contains("Where should the leader be?"));
}

#[test]
fn a_curve_with_costs_reports_its_work_and_its_knee() {
    // A write costs the leader six messages, so it can serve 166 a second.
    let script = "vary rate 50 400\nplot throughput\n\
        raft nodes=3 clients=1 delay=200us batch=1 electionmin=1000 electionmax=2000\n\
        0 cost message 1ms\n2s probe rate $rate reads 0% keys 9 timeout 9s\n4s probe off\n9s end";
    let run = |format| run_with_stdin(&["compare", "-", "--seeds", "1", format], script);

    let report = parse_json_output(&run("--json"), &["variable", "points", "knees"]);
    let knee = &report["knees"][0];
    assert_eq!((&knee["limit"], &knee["node"]), (&json!("cpu"), &json!("C")));
    assert!((150..=166).contains(&knee["throughput"].as_u64().unwrap_or(0)), "{knee}");
    let [idle, busy] = [0, 1].map(|point| &report["points"][point]["rows"][0]);
    assert!(idle["figures"]["load"].as_u64() < Some(50), "{idle}");
    assert_eq!(busy["figures"]["load"], 100);
    assert_eq!(busy["bottleneck"]["node"], "C");

    let csv = stdout(&run("--csv"));
    for figure in ["throughput", "bytes_per_request", "load"] {
        let line = format!("\n400,Raft,,{figure},{},", busy["figures"][figure]);
        assert!(csv.contains(&line), "{line} in {csv}");
    }
}

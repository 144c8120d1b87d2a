//! Tests `quorate compare`, and the client report of `quorate run`.

use serde_json::json;

use crate::common::{array, assert_keys, parse_json_output, quorate, stderr, stdout, string};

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

//! Tests for `sweep --vary` and for the warnings about unsafe settings.

use std::collections::BTreeSet;
use std::path::Path;

use serde_json::Value;

use crate::common::{array, list, parse_json_output, quorate, stderr, string};

fn sweep(arguments: &str) -> Value {
    let arguments: Vec<&str> =
        ["sweep", "--json"].into_iter().chain(arguments.split(' ')).collect();
    parse_json_output(&quorate(&arguments), &["violations"])
}

/// Runs a sweep with an easily triggered bug enabled, and returns a link for each violation.
fn links(options: &str) -> Vec<String> {
    let report = sweep(&format!("raft --bug r9 --faults light --seeds 0..40 {options}"));
    array(&report["violations"]).iter().map(|it| string(&it["link"]).to_owned()).collect()
}

/// Returns the distinct values that a setting has in these links. `None` stands for the default
/// value.
fn values<'a>(links: &'a [String], key: &str) -> BTreeSet<Option<&'a str>> {
    let value = |link: &'a String| {
        let header = link.split('~').next()?;
        header.split('.').skip(2).find_map(|word| word.strip_prefix(key))
    };
    links.iter().map(value).collect()
}

#[test]
fn every_protocol_can_be_varied() {
    for protocol in array(&list()["protocols"]) {
        let id = string(&protocol["id"]);
        let (plain, varied) =
            (sweep(&format!("{id} --seeds 0..3")), sweep(&format!("{id} --seeds 0..3 --vary")));
        assert_eq!(array(&varied["violations"]), [Value::Null; 0], "{id}");
        assert_eq!(array(&varied["varied"]).len(), array(&protocol["params"]).len() + 1, "{id}");
        assert_ne!(plain["events"], varied["events"], "{id}");
        assert_eq!(plain.get("varied"), None, "{id}");
    }
}

#[test]
fn unsafe_settings_are_drawn_only_on_request() {
    for (id, unsafe_option) in [
        ("two-generals", "--set decide=dawn"),
        ("byzantine-generals", "--nodes 3 --set traitor=c"),
        ("pbft", "--nodes 3 --set traitor=a"),
        ("concurrency-control", "--set method=none"),
    ] {
        let violations = |options| {
            array(&sweep(&format!("{id} --vary --seeds 0..30{options}"))["violations"]).len()
        };
        assert_eq!(violations(String::new()), 0, "{id}");
        assert_ne!(violations(format!(" {unsafe_option}")), 0, "{id}");
    }
}

#[test]
fn sizes_and_settings_vary_unless_pinned() {
    let varied_links = links("--vary");
    assert!(values(&varied_links, "n").len() >= 5, "{varied_links:?}");
    assert_eq!(values(&varied_links, "Pprevote-"), [None, Some("1")].into());
    let pinned_links = links("--vary --nodes 4 --set prevote=1");
    assert_eq!(values(&pinned_links, "n"), [Some("4")].into());
    assert_eq!(values(&pinned_links, "Pprevote-"), [Some("1")].into());
    assert_eq!(values(&pinned_links, "Pcheckquorum-"), [None, Some("1")].into());
}

#[test]
fn violation_link_reproduces_the_violation() {
    let report = sweep("raft --bug r9 --seeds 0..10 --vary");
    let violations = array(&report["violations"]);
    assert!(!violations.is_empty());
    for violation in violations {
        let run = parse_json_output(
            &quorate(&["run", "--json", string(&violation["link"])]),
            &["verdicts"],
        );
        assert_eq!(run["verdicts"][string(&violation["property"])], "broken", "{violation}");
    }
}

#[test]
fn varied_shards_merge_only_with_each_other() {
    let save = |name: &str, options: &str| {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("vary-{name}.json"));
        let report = sweep(&format!("raft --seeds 0..4 {options}"));
        std::fs::write(&path, format!("{report}\n")).expect("a temporary file");
        path.to_string_lossy().into_owned()
    };
    let first = save("first", "--shard 1/2 --vary");
    let second = save("second", "--shard 2/2 --vary");
    let merged = parse_json_output(&quorate(&["merge", "--json", &first, &second]), &["varied"]);
    assert_eq!(merged["events"], sweep("raft --seeds 0..4 --vary")["events"]);
    let mixed = quorate(&["merge", &first, &save("plain", "--shard 2/2")]);
    assert_eq!(mixed.status.code(), Some(2));
    assert!(stderr(&mixed).contains("--vary"));
}

#[test]
fn run_warns_about_lease_reads_without_check_quorum() {
    let unsafe_output = quorate(&["run", "raft/lease"]);
    assert_eq!(unsafe_output.status.code(), Some(0));
    assert!(stderr(&unsafe_output).contains("CheckQuorum"));
    let safe_output = quorate(&["run", "1.raft.Preads-lease.Pcheckquorum-1~100.end"]);
    assert_eq!((safe_output.status.code(), stderr(&safe_output).as_str()), (Some(0), ""));
}

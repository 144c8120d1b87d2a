//! Tests for inspecting nodes, messages, events and properties.

use std::fs;

use quorate_tests::repository;
use serde_json::json;

use crate::gallery::advance_to_last_step;
use crate::page::Page;
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::simulator::{FIVE_NODES, IDLE_CLUSTER, open};

tests_in_one_page! {
    inspector_shows_role_term_and_log,
    log_view_aligns_conflicting_entries,
    crashed_node_shows_disk_contents,
    message_shows_fields_and_cause,
    event_log_cites_rule_and_source,
    event_shows_cause_and_seeks,
    narration_links_to_its_event,
    properties_show_status_and_source,
    halt_is_shown_as_a_violation_with_its_reason,
    enabled_bug_is_indicated,
    cluster_overview_is_shown,
}

fn inspector_shows_role_term_and_log(shared: &mut SharedPage) {
    let page = shared.open_run(FIVE_NODES);
    page.find_by_prefix("button", "Node B,").click();
    page.find("heading", "B");
    page.find("heading", "Log");
    for text in ["leader", "term 1", "SET y 7", "On disk", "In memory", "Timers"] {
        page.wait_for_panel_text(text);
    }
    page.open_menu("A");
    page.find("heading", "A");
    page.wait_for_panel_text("follower");
}

/// Logs modeled on Figure 7 of the Raft paper: node A is the leader, and node C has conflicting
/// entries.
const DIVERGENT_LOGS: &str = "raft n3 c1 x1 w0 d5-6 k1\n0 init A 1-1-4-4_t7\n0 init B 1-1-4_t7\n\
    0 init C 1-1-2-3-3_t7\n60 fire A election\n76 end";

fn log_view_aligns_conflicting_entries(shared: &mut SharedPage) {
    let page = shared.open_run(DIVERGENT_LOGS);
    let terms = crate::manual_delivery::log_terms(page);
    assert_eq!(terms, serde_json::json!(["11448", "114", "11233"]));
}

fn crashed_node_shows_disk_contents(shared: &mut SharedPage) {
    let page = shared.open_run(FIVE_NODES);
    page.click_node_menu_item("B", "Crash");
    page.find_by_prefix("button", "Node B, crashed").click();
    page.wait_for_panel_text("Only its durable state remains.");
    page.wait_for_panel_text("SET y 7");
}

fn message_shows_fields_and_cause(shared: &mut SharedPage) {
    let page = shared.open_run(FIVE_NODES);
    page.tab("Messages");
    page.select(".message-name").click();
    for text in ["Fields", "sent", "arrives", "Cause"] {
        page.wait_for_panel_text(text);
    }
    page.find("heading", "Cause");
    page.select(".cause").click();
    page.find("button", "Go to event");
}

fn event_log_cites_rule_and_source(shared: &mut SharedPage) {
    let page = shared.open_run(FIVE_NODES);
    page.tab("Event log");
    page.wait_for_panel_text("B wins a majority of the votes");
    page.wait_for_panel_text("Raft §5.2");
    page.find("button", "All").click();
    page.wait_for_panel_text("receives from B: Heartbeat");
    let log = page.find("region", "Event log");
    assert!(log.text().contains("AppendEntries 4"), "{}", log.text());
}

fn event_shows_cause_and_seeks(shared: &mut SharedPage) {
    let page = shared.open_run(FIVE_NODES);
    let before = page.state();
    page.tab("Event log");
    page.wait_for_panel_text("B wins a majority of the votes");
    let row = "return [...document.querySelectorAll('.event-name')]
        .find((row) => row.textContent.includes('majority of the votes')).click()";
    page.evaluate(row);
    for heading in ["Rules applied", "Caused by"] {
        page.find("heading", heading);
    }
    assert_eq!(page.state(), before, "inspecting should not change the state");
    page.find("button", "Go to event").click();
    page.wait_for("the election", |state| state["time"].as_f64() < Some(160.0));
    assert_eq!(page.node_field("B", "role"), json!("leader"));
}

fn narration_links_to_its_event(shared: &mut SharedPage) {
    let page = shared.open_run("raft n5 c0\n100 fire B election\n100 end");
    page.select(".narration button").click();
    page.select(".algorithm-status button").click();
    page.find("heading", "Rules applied");
}

fn properties_show_status_and_source(shared: &mut SharedPage) {
    let page = shared.open_run(FIVE_NODES);
    page.tab("Properties");
    assert!(page.select("#tab-check .is-safe").text().ends_with(" hold"));
    for text in
        ["ElectionSafety", "LogMatching", "safety", "Raft §", "holds", "PreVote is disabled"]
    {
        page.wait_for_panel_text(text);
    }
}

fn halt_is_shown_as_a_violation_with_its_reason(shared: &mut SharedPage) {
    let page = shared
        .open_run("basic-paxos n3 c1 w0\n0 init A t281474976710654\n0 cut A-BC\n10 X A S1\n2s end");
    page.select("#tab-check .is-broken").click();
    page.wait_for_panel_text("A halted: Proposal numbers are exhausted");
}

fn enabled_bug_is_indicated(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.tab("Properties");
    page.select(".bugs input");
    assert!(!page.select("body").text().contains("Bug enabled"));
    page.find_by_prefix("checkbox", "Injected bug r1: ").click();
    page.wait_for("the bug to be enabled", |_| page.script().contains(" bug "));
    page.wait_for_panel_text("Bug enabled");
    page.find("button", "Bug r1 enabled");
    page.find("button", "Disable all bugs").click();
    page.wait_until(
        "the bug indicator to disappear",
        "return !document.querySelector('.bug-chip')",
    );
}

/// Opens the script that reproduces a bug.
fn open_bug_script(bug_id: &str) -> Page {
    let file = repository().join(format!("crates/protocols/raft/src/bugs/{bug_id}.script"));
    open(&fs::read_to_string(file).expect("failed to read the bug script"))
}

#[test]
fn violation_is_reported_highlighted_and_explained() {
    let page = open_bug_script("r1");
    let state = page.state();
    let properties = state["properties"].as_array().cloned().unwrap_or_default();
    let violated: Vec<_> =
        properties.iter().filter(|property| property["standing"] == json!("broken")).collect();
    let violated_ids: Vec<_> =
        violated.iter().filter_map(|property| property["id"].as_str()).collect();
    assert!(!violated_ids.is_empty(), "{state}");

    let badge = page.select("#tab-check .is-broken");
    assert_eq!(badge.text(), format!("{} violated", violated_ids.len()));
    badge.click();
    page.wait_for_panel_text("Violated at");
    page.wait_for_panel_text(violated_ids[0]);
    page.find("button", "Space-time diagram").click();
    page.wait_until(
        "the violating node to be highlighted",
        "return document.querySelector('.stage .node.is-broken') !== null",
    );
    page.wait_until(
        "the causal past to be highlighted",
        "return (document.querySelector('.past-messages')?.getAttribute('d') ?? '') !== ''",
    );
    page.find("button", "Go to event").click();
    page.wait_for("the time of the violation", |state| state["time"].as_f64() <= Some(225.0));
    page.find("button", "Bug r1 enabled");
}

#[test]
fn bug_demo_passes_with_bug_disabled() {
    let page = open(IDLE_CLUSTER);
    page.tab("Properties");
    page.find("button", "Show counterexample").click();
    advance_to_last_step(&page);
    page.find("button", "Finish").click();
    page.select("#tab-check .is-broken");
    page.tab("Properties");
    page.find("button", "Same run without the bug").click();
    page.wait_until(
        "the violation to disappear",
        "return !document.querySelector('#tab-check .is-broken')",
    );
}

fn cluster_overview_is_shown(shared: &mut SharedPage) {
    let page = shared.open_run(FIVE_NODES);
    page.more("Cluster overview");
    page.find_by_prefix("heading", "Cluster");
    for text in ["node", "role", "state", "next timer"] {
        page.wait_for_panel_text(text);
    }
}

//! Tests for the playback controls and the timeline.

use serde_json::json;

use crate::page::{Key, PageBuilder};
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::simulator::{FIVE_NODES, IDLE_CLUSTER, open, run_fragment};

tests_in_one_page! {
    loop_iterations_are_marked,
    timeline_supports_keyboard,
    timeline_can_be_dragged,
    jumps_to_important_events,
    action_in_past_creates_branch,
}

/// In a run with a loop, the timeline has a marker for each iteration. The event log reports
/// whether the state repeated.
fn loop_iterations_are_marked(shared: &mut SharedPage) {
    let page =
        shared.open_run(&IDLE_CLUSTER.replace("150 end", "20 turn\n40 turn\n120 turn\n150 end"));
    let has_three_markers =
        "const strokes = [...document.querySelectorAll('.scrubber-marks .mark-iteration')];
        return new Set(strokes.map((stroke) => stroke.getAttribute('x'))).size === 3";
    page.wait_until("three timeline markers", has_three_markers);
    page.tab("Event log");
    for text in
        ["A loop starts here", "Iteration 1 ends: every node", "Iteration 2 ends: at least one"]
    {
        page.wait_for_panel_text(text);
    }
}

#[test]
fn speed_can_be_changed() {
    let page = open(IDLE_CLUSTER);
    assert_eq!(page.find("combobox", "Speed").property("value").as_deref(), Some("guided"));
    page.select_option("Speed", "1/20 ×");
    page.find("button", "Step forward one event");
    page.wait_until("the stored choice", "return localStorage.quorate.includes('speed=1-20')");
    page.reload();
    page.find("button", "Step forward one event");
    page.flush_effects();
    page.press("-");
    page.wait_until("a lower speed", "return document.querySelector('select').value === '1-50'");
    page.select_option("Speed", "5 ×");
    page.wait_until("5x speed", "return document.querySelector('.speed select').value === '5'");
    page.find("button", "Play").click();
    page.wait_for("two seconds of simulated time", |state| state["time"].as_f64() > Some(2_000.0));
}

fn timeline_supports_keyboard(shared: &mut SharedPage) {
    let page = shared.open_run(FIVE_NODES);
    let before = page.state();
    let timeline = page.find("slider", "Timeline");
    timeline.press(&char::from(Key::Left).to_string());
    let left = page.wait_for("a small step back", |state| state["time"].as_f64() < Some(470.0));
    page.key(Key::PageDown);
    page.wait_for("a large step back", |state| state["time"].as_f64() < left["time"].as_f64());
    page.key(Key::Home);
    page.wait_for("the start of the run", |state| state["time"].as_f64() == Some(0.0));
    assert_eq!(timeline.attribute("aria-valuenow").as_deref(), Some("0"));
    page.key(Key::End);
    let end = page.wait_for("the end", |state| state["time"] == before["time"]);
    assert_eq!(end["digest"], before["digest"], "seeking should restore the state");
}

fn timeline_can_be_dragged(shared: &mut SharedPage) {
    let page = shared.open_run(FIVE_NODES);
    let timeline = page.find("slider", "Timeline");
    let (left, top, width, height) = timeline.rectangle();
    let point_at = |fraction: f64| (left + width * fraction, top + height / 2.0);
    page.drag(&[point_at(0.4), point_at(0.3), point_at(0.25)], 0);
    let after = page.wait_for("a time near 250 ms", |state| {
        state["time"].as_f64().is_some_and(|time| (time - 250.0).abs() < 30.0)
    });
    assert_eq!(after["branches"], json!(1));
}

fn jumps_to_important_events(shared: &mut SharedPage) {
    let page = shared.open_run(FIVE_NODES);
    page.more("Previous important event");
    page.wait_for("an earlier event", |state| state["time"].as_f64() < Some(470.0));
    while page.state()["time"].as_f64() > Some(160.0) {
        page.more("Previous important event");
    }
    let elected = page.state();
    assert!(page.node_field("B", "role") == json!("leader"), "{elected}");
    page.step_event(false);
    page.wait_for("the state before the election", |state| state["digest"] != elected["digest"]);
    assert_eq!(page.node_field("B", "role"), json!("candidate"));
}

fn action_in_past_creates_branch(shared: &mut SharedPage) {
    let page = shared.open_run(FIVE_NODES);
    let before = page.state();
    assert!(!page.has("combobox", "Branches"), "there should be only one branch");
    let timeline = page.find("slider", "Timeline").rectangle();
    page.find("slider", "Timeline").press(&char::from(Key::PageDown).to_string());
    page.wait_for("an earlier time", |state| state["time"].as_f64() < Some(400.0));
    page.click_node_menu_item("C", "Crash");
    let branched_state = page.wait_for("a second branch", |state| state["branches"] == json!(2));
    assert_eq!(page.node_field("C", "status"), json!("crashed"));
    assert_eq!(branched_state["branch"], json!(1));

    let branches = page.find("combobox", "Branches");
    assert_eq!(page.find("slider", "Timeline").rectangle(), timeline);
    assert!(branches.text().contains("Original run"), "{}", branches.text());
    branches.press("Original");
    page.wait_for("the first branch", |state| state["branch"] == json!(0));
    assert_eq!(page.node_field("C", "status"), json!("up"));
    page.find("slider", "Timeline").press(&char::from(Key::End).to_string());
    let end =
        page.wait_for("the end of the original branch", |state| state["time"] == before["time"]);
    assert_eq!(end["digest"], before["digest"], "the original branch should be intact");
}

#[test]
fn browser_history_restores_run() {
    let page = PageBuilder::new("#/gallery").open();
    let link = run_fragment(IDLE_CLUSTER);
    page.go_to(&link);
    page.wait_until_settled();
    let opened = page.state();
    page.evaluate("history.back()");
    page.wait_until("the gallery", "return window.quorate === undefined");
    page.evaluate("history.forward()");
    page.wait_until_settled();
    assert_eq!(page.state()["digest"], opened["digest"]);
}

#[test]
fn url_tracks_paused_run() {
    let link = run_fragment(FIVE_NODES);
    let page = PageBuilder::new(&format!("{link}&motion=off")).open();
    let history_length = page.evaluate("return history.length");
    page.click_node_menu_item("C", "Crash");
    page.wait_until("the crash in the URL", "return location.hash.includes('.crash.C~')");
    page.evaluate("window.before = location.hash");
    page.step_event(true);
    page.wait_until("the step in the URL", "return location.hash !== window.before");
    let before = page.state();
    page.wait_until(
        "the display options in the URL",
        "return location.hash.endsWith('&motion=off')",
    );
    assert_eq!(
        page.evaluate("return history.length"),
        history_length,
        "no history entry should be added"
    );
    page.reload();
    let after = page.state();
    for property in ["digest", "time", "events", "nodes", "messages"] {
        assert_eq!(after[property], before[property], "{property}");
    }
    page.go_to(&link);
    page.wait_for("the original run", |state| state["events"] != before["events"]);
    page.click_node_menu_item("B", "Crash");
    page.wait_until("the second crash in the URL", "return location.hash.includes('.crash.B~')");
    page.go_to(&link);
    page.wait_for("the original run to reload", |state| state["nodes"][1]["status"] == json!("up"));
}

//! Tests for the side-by-side comparison of two protocols. Both runs share a clock and a fault
//! schedule.

use serde_json::{Value, json};

use crate::page::{Page, PageBuilder};
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::simulator::run_fragment;
use crate::tiers::sample;

tests_in_one_page! {
    comparison_can_be_created_and_shared,
    gallery_links_to_comparisons,
    a_new_run_keeps_both_protocols_and_the_settings_shown,
    an_item_for_the_whole_cluster_has_its_effect_in_both_runs,
}

/// A comparison in which node B becomes the Raft leader. The Paxos run has no leader.
const RAFT_VS_PAXOS: &str =
    "raft n5 c2 x1 w0 d10\nvs basic-paxos\n100 first fire B election\n400 X L S5\n600 end";

fn open(builder: PageBuilder) -> Page {
    let page = builder.open();
    page.find("heading", "Raft");
    page.find("heading", "Basic Paxos");
    page.wait_for("both runs", |state| state["beside"].is_object());
    page
}

fn node_statuses(state: &Value, node: usize) -> [&Value; 2] {
    [&state["nodes"][node]["status"], &state["beside"]["nodes"][node]["status"]]
}

#[test]
fn node_action_applies_to_both_runs() {
    let page = open(PageBuilder::new(&run_fragment(RAFT_VS_PAXOS)));
    page.click_node_menu_item("C", "Crash");
    page.wait_for("a crash in both runs", |state| {
        node_statuses(state, 2) == [&json!("crashed"); 2]
    });
    page.wait_for_action("crash C");
    page.find("button", "More").click();
    page.find("menuitem", "Restart all crashed nodes").click();
    page.wait_for("a restart in both runs", |state| node_statuses(state, 2) == [&json!("up"); 2]);
}

#[test]
fn timer_action_applies_to_one_run() {
    let page = open(PageBuilder::new(&run_fragment(RAFT_VS_PAXOS)));
    page.click_node_menu_item("D", "Fire now: election timeout");
    page.wait_for_action("first fire D election");
}

#[test]
fn panel_indicates_selected_protocol() {
    let page = open(PageBuilder::new(&run_fragment(RAFT_VS_PAXOS)));
    page.find("button", "Show details").click();
    let pressed = |name| page.find("button", name).attribute("aria-pressed");
    assert_eq!(pressed("Raft").as_deref(), Some("true"));
    page.find("button", "Basic Paxos").click();
    page.wait_until(
        "Basic Paxos to be selected",
        "return document.querySelector('.side-switch [aria-pressed=true]').innerText
            === 'Basic Paxos'",
    );
}

fn comparison_can_be_created_and_shared(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new(&run_fragment(
        "raft n5 c2 x1 w0\n100 fire B election\n300 crash C\n400 end",
    )));
    page.select("#protocol-menu").click();
    page.find("menuitem", "Compare with…").click();
    page.find("menuitem", "Compare Raft with");
    page.find("menuitem", "Basic Paxos").click();
    page.wait_for("the crash in both runs", |state| {
        node_statuses(state, 2) == [&json!("crashed"); 2]
    });
    assert!(page.url().contains("vs.basic-paxos"), "{}", page.url());
    page.share("Embed");
    let code = page.find("textbox", "Embed").property("value").unwrap_or_default();
    assert!(code.contains("vs.basic-paxos"), "{code}");
}

fn gallery_links_to_comparisons(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/gallery"));
    page.find("link", "How they differ").click();
    page.select(".comparison-table");
    page.find("heading", "Side by side");
    page.find_by_prefix("link", "Raft vs. Basic Paxos").click();
    page.wait_for("both runs", |state| state["beside"]["protocol"] == json!("basic-paxos"));
    page.start_lesson("vs/raft-paxos");
    page.find("button", "Explore freely").click();
    page.find("region", "Questions and answers");
}

#[test]
fn comparison_is_accessible() {
    let builder = |query| PageBuilder::new(&format!("{query}{}", run_fragment(RAFT_VS_PAXOS)));
    let builders = [
        builder(""),
        builder("").phone().dark(),
        builder("?embed=1"),
        builder("").dark().chinese(),
    ];
    sample(1, builders).for_each(|builder| open(builder).assert_accessible());
}

#[test]
fn comparison_lesson_fits_viewport() {
    let mut shared = SharedPage::default();
    for (width, height) in [(1280, 800), (360, 740)] {
        let page = shared.open(PageBuilder::new("#/lab?preset=vs/raft-zab").size(width, height));
        page.state();
        page.flush_layout();
        let continue_button = page.find("button", "Continue");
        let (left, top, button_width, button_height) = continue_button.rectangle();
        assert!(left >= 0.0 && left + button_width <= f64::from(width), "{width}: {left}");
        assert!(top >= 0.0 && top + button_height <= f64::from(height), "{width}: {top}");
        page.find("button", "Explore freely").click();
        page.find("button", "Back to lesson");
        page.select(".stages");
        let width_ratio =
            "return document.querySelector('.stages').offsetWidth / document.body.clientWidth";
        assert_eq!(
            page.evaluate(width_ratio).as_f64(),
            Some(1.0),
            "the cluster views should span the full width"
        );
    }
}

fn a_new_run_keeps_both_protocols_and_the_settings_shown(shared: &mut SharedPage) {
    let url = "#/lab?s=1.raft.n5.c1.x1.w0~vs.zab.ttcp~700.crash.E~800.crash.A~900.end";
    let page = shared.open(PageBuilder::new(url));
    page.tab("Settings");
    page.fill("Maximum latency", "30");
    page.fill("Nodes", "3");
    page.find("button", "Start new run").click();
    let expected = "#/lab?s=1.raft.n3.c1.x1.d10-30.w0~vs.zab.ttcp~800.crash.A";
    page.wait_until("the new run", "return location.hash.includes('.n3.')");
    assert_eq!(page.evaluate("return location.hash"), expected);
}

fn an_item_for_the_whole_cluster_has_its_effect_in_both_runs(shared: &mut SharedPage) {
    // C leads the first run, and E the second.
    let page = shared.open(PageBuilder::new("#/lab?s=1.raft.n5.c1.x1.w0~vs.zab.ttcp~900.end"));
    let statuses =
        |state: &Value| Vec::from_iter((0..5).map(|node| json!(node_statuses(state, node))));
    page.more("Crash leader");
    page.wait_for("each leader's crash", |state| {
        let statuses = statuses(state);
        statuses[2] == json!(["crashed", "up"]) && statuses[4] == json!(["up", "crashed"])
    });
    for (item, status) in [("Restart all crashed nodes", "up"), ("Crash all nodes", "crashed")] {
        page.more(item);
        page.wait_for(item, |state| {
            statuses(state).iter().all(|it| *it == json!([status, status]))
        });
    }
}

//! Tests for injecting faults with the mouse.

use serde_json::json;

use crate::page::{Page, PageBuilder};
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::simulator::{FIVE_NODES, IDLE_CLUSTER, open, run_fragment};

tests_in_one_page! {
    node_pauses_and_resumes,
    timer_fires_on_demand,
    clock_can_be_skewed_and_reset,
    disk_faults_can_be_injected,
    pending_request_can_be_retried,
    idle_client_cannot_retry,
    invalid_request_shows_error,
    selected_nodes_can_be_partitioned,
    cut_tool_creates_partition,
    message_can_be_delivered_dropped_delayed_and_duplicated,
    cluster_wide_faults_can_be_injected,
    actions_appear_in_event_log,
    node_can_be_crashed_on_phone,
    a_leaderless_protocol_has_a_crash_menu,
}

fn node_pauses_and_resumes(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.click_node_menu_item("B", "Pause");
    page.find_by_prefix("button", "Node B, leader, paused");
    page.click_node_menu_item("B", "Resume");
    page.wait_for_action("resume B");
    assert_eq!(page.node_field("B", "status"), json!("up"));
}

fn timer_fires_on_demand(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.click_node_menu_item("D", "Fire now: election timeout");
    page.wait_for_action("fire D election");
    page.wait_for("a new candidate", |_| page.node_field("D", "role") == json!("candidate"));
    assert_eq!(page.node_field("D", "epoch").as_f64(), Some(2.0));
}

fn clock_can_be_skewed_and_reset(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.click_node_menu_item("C", "10% fast");
    page.wait_for_action("skew C 100000");
    page.click_node_menu_item("C", "Accurate");
    page.wait_for_action("skew C 0");
    page.click_node_menu_item("C", "Jump forward 1 s");
    page.wait_for_action("jump C 1000");
}

fn disk_faults_can_be_injected(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    for (menu_item, action) in [
        ("Lose acknowledged writes on crash", "disk A lie"),
        ("Stall writes", "disk A stall"),
        ("Torn write on crash", "disk A torn"),
        ("Reliable", "disk A ok"),
        ("Wipe disk", "disk A wipe"),
    ] {
        page.click_node_menu_item("A", menu_item);
        page.wait_for_action(action);
    }
}

#[test]
fn client_sends_custom_request() {
    let page = open(IDLE_CLUSTER);
    page.find("button", "Custom request").click();
    page.find("dialog", "Send a request");
    let value = page.find("textbox", "Value");
    value.clear();
    value.press("42");
    page.find("combobox", "To").press("B");
    page.find("button", "Send: SET x 42").click();
    page.wait_for_action("ask X B S42");
    page.wait_until_gone("dialog", "Send a request");
    page.find_by_prefix("button", "Client X, waiting for B to complete SET x 42");
    page.find("button", "Play").click();
    page.press("+");
    page.find_by_prefix("button", "Client X, idle");
}

fn pending_request_can_be_retried(shared: &mut SharedPage) {
    let page = shared.open_run(&IDLE_CLUSTER.replace("150 end", "150 X B S42\n151 end"));
    page.click_node_menu_item("A", "Retry X's request on this node");
    page.wait_for_action("retry X A");
    page.open_menu_of("Client X, waiting for A to complete SET x 42");
    page.find("menuitem", "Retry now").click();
    page.wait_for_action("retry X");
    page.find("button", "Retry now").click();
    page.wait_for("the second retry", |_| page.script().matches(" retry X\n").count() == 2);
}

fn idle_client_cannot_retry(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.open_menu_of("Client X, idle");
    page.find("menuitem", "Send a request…");
    assert!(!page.has("menuitem", "Retry now"));
}

fn invalid_request_shows_error(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.find("button", "Custom request").click();
    let value = page.find("textbox", "Value");
    value.clear();
    value.press("five");
    let alert = page.select("[role=alert]");
    assert!(alert.text().contains("must be an integer"), "{}", alert.text());
    assert_eq!(page.find("button", "Send").property("disabled").as_deref(), Some("true"));
}

/// Returns the midpoint of the link between two nodes.
fn link_midpoint(page: &Page, first_node: &str, second_node: &str) -> (f64, f64) {
    let [first_node, second_node] =
        [first_node, second_node].map(|node| page.select(&format!("#node-{node} circle")).center());
    ((first_node.0 + second_node.0) / 2.0, (first_node.1 + second_node.1) / 2.0)
}

#[test]
fn link_can_be_cut_and_healed() {
    let page = open(IDLE_CLUSTER);
    let link = link_midpoint(&page, "C", "D");
    let open_menu = || {
        let mut polls = 0;
        let opened = page.wait(|| {
            // Retry only occasionally, because a second click would close a menu that is still
            // opening.
            if polls % 20 == 0 {
                page.drag(&[link], 0);
            }
            polls += 1;
            page.has("menu", "Link C–D").then_some(())
        });
        assert!(opened.is_some(), "the link menu did not open");
    };
    open_menu();
    page.find("menuitem", "Cut only the link from C to D").click();
    page.wait_for_action("block C-D");
    page.find("button", "Link from C to D: cut");
    open_menu();
    page.find("menuitem", "Cut C–D in both directions").click();
    page.wait_for_action("cut C-D");
    page.find("button", "Link between C and D: cut");
    open_menu();
    page.find("menuitem", "Heal C–D").click();
    page.wait_for_action("heal C-D");
    page.wait_until_gone("button", "Link between C and D: cut");
}

fn selected_nodes_can_be_partitioned(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    for name in ["Node A,", "Node B,"] {
        let position = page.find_by_prefix("button", name).center();
        page.drag(&[position], Page::SHIFT);
    }
    page.find("button", "Partition from other nodes").click();
    page.wait_for_action("cut AB-CDE");
    page.find("button", "Heal all links").click();
    page.wait_for_action("heal");
    page.wait_until_gone("button", "Heal all links");
}

fn cut_tool_creates_partition(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.find("button", "Partition").click();
    let cluster_view = page.find("toolbar", "Cluster view");
    let (left, top, width, height) = cluster_view.rectangle();
    let (_, upper) = page.find_by_prefix("button", "Node B,").center();
    let (_, lower) = page.find_by_prefix("button", "Node A,").center();
    let cut_y = (upper + lower) / 2.0;
    assert!(cut_y > top && cut_y < top + height);
    let cut_path = [0.1, 0.4, 0.7, 0.9].map(|fraction| (left + width * fraction, cut_y));
    page.drag(&cut_path, 0);
    page.find("button", "Heal all links");
    let script = page.script();
    assert!(script.contains("cut AE-BCD") || script.contains("cut BCD-AE"), "{script}");
    page.select("#stage:not(.tool-is-cut)");
}

/// Returns the sender and receiver of the first droppable message, such as `C → D`.
fn first_message_endpoints(page: &Page) -> String {
    page.tab("Messages");
    let first = page.find_by_prefix("button", "Drop: ");
    let name = first.attribute("aria-label").unwrap_or_default();
    name.trim_start_matches("Drop: ").to_owned()
}

fn message_can_be_delivered_dropped_delayed_and_duplicated(shared: &mut SharedPage) {
    let page = shared.open_run(FIVE_NODES);
    let in_flight_count = || page.state()["messages"].as_array().map_or(0, Vec::len);
    let before = in_flight_count();
    assert!(before >= 3, "{}", page.state());

    for (button, verb, added_count) in [("Duplicate", "copy", 1), ("Delay 50 ms", "hold", 0)] {
        let count = in_flight_count();
        let endpoints = first_message_endpoints(page);
        page.find("button", &format!("{button}: {endpoints}")).click();
        page.wait_for(verb, |_| page.script().contains(&format!(" {verb} ")));
        assert_eq!(in_flight_count(), count + added_count, "{button}");
    }
    let count = in_flight_count();
    let endpoints = first_message_endpoints(page);
    page.find("button", &format!("Drop: {endpoints}")).click();
    page.wait_for("the drop action", |_| page.script().contains(" drop "));
    assert!(in_flight_count() < count || page.panel_text().contains("will be dropped"));

    let endpoints = first_message_endpoints(page);
    let before = page.state();
    page.find("button", &format!("Deliver: {endpoints}")).click();
    page.wait_for("the deliver action", |_| page.script().contains(" now "));
    page.step_event(true);
    let after = page.state();
    assert_ne!(after["digest"], before["digest"]);
    assert_eq!(after["time"], before["time"], "time should not advance");
}

fn cluster_wide_faults_can_be_injected(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    for (menu_item, action) in [
        ("Slow network: 100–300 ms", "net delay 100-300"),
        ("Drop 10% of messages", "net loss 100"),
        ("Duplicate 10% of messages", "net duplicate 100"),
        ("Reset message loss", "net loss 0"),
        ("Crash all nodes", "crash all"),
        ("Restart all crashed nodes", "start all"),
    ] {
        page.more(menu_item);
        page.wait_for_action(action);
    }
}

fn actions_appear_in_event_log(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.click_node_menu_item("B", "Crash");
    page.tab("Event log");
    page.wait_for_panel_text("B crashes");
}

fn node_can_be_crashed_on_phone(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new(&run_fragment(IDLE_CLUSTER)).phone());
    page.click_node_menu_item("A", "Crash");
    page.wait_for_action("crash A");
}

mod smoke {
    use super::*;

    #[test]
    fn node_crashes_and_restarts() {
        let page = open(IDLE_CLUSTER);
        page.click_node_menu_item("B", "Crash");
        page.find_by_prefix("button", "Node B, crashed");
        assert_eq!(page.node_field("B", "status"), json!("crashed"));
        page.wait_for_action("crash B");
        page.click_node_menu_item("B", "Restart");
        page.wait_for_action("start B");
        assert_eq!(page.node_field("B", "status"), json!("up"));
        assert_eq!(page.node_field("B", "role"), json!("follower"), "the role is volatile state");
    }
}

fn a_leaderless_protocol_has_a_crash_menu(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/lab?s=1.swim.n5~500.end"));
    for (item, action) in [("Crash C", "crash C"), ("Restart C", "start C")] {
        page.find("button", "Crash").click();
        page.find("menuitem", item).click();
        page.wait_for_action(action);
    }
}

//! Tests for keyboard navigation.

use serde_json::json;

use crate::page::{Key, Page, PageBuilder};
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::simulator::{FIVE_NODES, IDLE_CLUSTER, open, run_fragment};

tests_in_one_page! {
    keyboard_creates_partition,
    keyboard_sends_request,
    escape_closes_menus_and_restores_focus,
    arrow_keys_switch_tabs,
}

#[test]
fn tab_order_covers_page_without_trap() {
    const MAX_TAB_STOPS: usize = 120;
    let page = open(IDLE_CLUSTER);
    page.find("button", "Share"); // wait for the simulator chunk
    page.key(Key::Tab);
    assert_eq!(page.focused_name(), "Skip to cluster view", "first tab stop");
    let mut stops = vec![page.focused_name()];
    let inspect_focus = "const at = document.activeElement;
        if (at === document.body) return null;
        at.dataset.stop = (Number(at.dataset.stop ?? 0) + 1);
        const area = at.getBoundingClientRect(), style = getComputedStyle(at);
        const rings = style.outlineStyle !== 'none' && parseFloat(style.outlineWidth) >= 2;
        return [at.outerHTML.slice(0, 120), rings || style.boxShadow !== 'none',
            area.width > 0 && area.bottom > 0 && area.top < innerHeight, Number(at.dataset.stop)]";
    for _ in 0..MAX_TAB_STOPS {
        page.key(Key::Tab);
        let stop = page.evaluate(inspect_focus);
        let Some(stop) = stop.as_array() else { break };
        if stop[3] != json!(1) {
            break;
        }
        assert_eq!(stop[1], json!(true), "no focus indicator on {}", stop[0]);
        assert_eq!(stop[2], json!(true), "outside the viewport: {}", stop[0]);
        stops.push(page.focused_name());
    }
    assert!(stops.len() < MAX_TAB_STOPS, "focus trap: {stops:?}");
    for expected in [
        "Raft",
        "Setup",
        "Share",
        "Custom request",
        "Partition",
        "More",
        "Cluster view",
        "State",
        "Play",
        "Next sentence",
        "Previous sentence",
        "Speed",
        "Timeline",
        "Space-time diagram",
    ] {
        let reached = stops.iter().any(|stop| stop.starts_with(expected));
        assert!(reached, "{expected} is not among {stops:?}");
    }
}

#[test]
fn skip_link_focuses_cluster_view() {
    let page = open(IDLE_CLUSTER);
    page.key(Key::Tab);
    page.key(Key::Enter);
    page.wait_until("focus on the cluster view", "return document.activeElement.id === 'stage'");
    assert_eq!(page.state()["time"].as_f64(), Some(150.0), "the run should be unchanged");
}

fn focus_cluster_view(page: &Page) {
    page.tab_to("Cluster view", false);
}

/// Selects a menu item with the arrow keys.
fn select_with_arrow_keys(page: &Page, menu_item: &str) {
    const MAX_MENU_ITEMS: usize = 40;
    page.find("menuitem", menu_item);
    let reached = (0..MAX_MENU_ITEMS).any(|_| {
        let is_focused = page.focused_name() == menu_item;
        if !is_focused {
            page.key(Key::Down);
        }
        is_focused
    });
    assert!(reached, "the arrow keys never reached {menu_item}");
    page.key(Key::Enter);
}

#[test]
fn keyboard_crashes_node() {
    let page = open(IDLE_CLUSTER);
    focus_cluster_view(&page);
    page.key(Key::Right);
    page.key(Key::Right);
    page.wait_until(
        "B to be the active node",
        "return document.activeElement.getAttribute('aria-activedescendant') === 'node-B'",
    );
    page.key(Key::Enter);
    select_with_arrow_keys(&page, "Crash");
    page.wait_for_action("crash B");
    assert_eq!(page.focused_name(), "Cluster view", "focus should be restored");
}

#[test]
fn keyboard_cuts_link() {
    let page = open(IDLE_CLUSTER);
    focus_cluster_view(&page);
    page.key(Key::Right);
    page.key(Key::Down);
    page.find("button", "Link between A and B");
    page.key(Key::Enter);
    select_with_arrow_keys(&page, "Cut A–B in both directions");
    page.wait_for_action("cut A-B");
    page.key(Key::Enter);
    select_with_arrow_keys(&page, "Heal A–B");
    page.wait_for_action("heal A-B");
}

fn keyboard_creates_partition(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    focus_cluster_view(page);
    page.key(Key::Right);
    page.press("m");
    page.key(Key::Right);
    page.press("m");
    page.tab_to("Partition from other nodes", true);
    page.key(Key::Enter);
    page.wait_for_action("cut AB-CDE");
    page.tab_to("Heal all links", true);
    page.key(Key::Enter);
    page.wait_for_action("heal");
    page.find("button", "Partition");
    assert_eq!(page.focused_name(), "Partition", "the button should keep the focus");
}

#[test]
fn keyboard_drops_message() {
    let page = open(FIVE_NODES);
    focus_cluster_view(&page);
    page.key(Key::Right);
    page.key(Key::Down);
    page.key(Key::Enter);
    select_with_arrow_keys(&page, "Drop");
    page.wait_for("the drop", |_| page.script().contains(" drop "));
}

fn keyboard_sends_request(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.tab_to("Custom request", false);
    page.key(Key::Enter);
    page.find("dialog", "Send a request");
    page.tab_to("Send: SET x 5", false);
    page.key(Key::Enter);
    page.wait_for_action("X L S5");
}

#[test]
fn keyboard_retries_request() {
    let page = open(&IDLE_CLUSTER.replace("150 end", "150 X B S5\n151 end"));
    focus_cluster_view(&page);
    page.key(Key::Right);
    page.key(Key::Enter);
    select_with_arrow_keys(&page, "Client retries");
    select_with_arrow_keys(&page, "Retry X's request on this node");
    page.wait_for_action("retry X A");
}

#[test]
fn shortcuts_control_playback() {
    let page = open(FIVE_NODES);
    let before = page.state();
    focus_cluster_view(&page);
    page.press(".");
    page.wait_for("a step", |state| state["events"].as_f64() > before["events"].as_f64());
    page.press(",");
    let back = page.wait_for("a step back", |state| state["events"] == before["events"]);
    assert_eq!(back["digest"], before["digest"]);
    page.press("+");
    page.wait_until(
        "a higher speed",
        "return document.querySelector('.speed select').value === 'guided-2'",
    );
    page.press(" ");
    page.find("button", "Pause");
    page.press(" ");
    page.find("button", "Play");
    page.press("?");
    page.find("dialog", "Help");
    page.key(Key::Escape);
    page.wait_until_gone("dialog", "Help");
}

fn escape_closes_menus_and_restores_focus(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    for (opener, role, name) in [
        ("Raft", "menu", "Protocol"),
        ("Setup", "dialog", "Setup"),
        ("Share", "dialog", "Share"),
        ("More", "menu", "Cluster"),
        ("Custom request", "dialog", "Send a request"),
    ] {
        page.tab_to(opener, false);
        page.key(Key::Enter);
        page.find(role, name);
        page.key(Key::Escape);
        page.wait_until_gone(role, name);
        let focused = page.focused_name();
        assert!(focused.starts_with(opener), "{opener}: {focused}");
        page.evaluate("document.activeElement.blur()");
    }
}

fn arrow_keys_switch_tabs(shared: &mut SharedPage) {
    let page = shared.open_run(FIVE_NODES);
    page.tab_to("State", false);
    let tabs = [
        ("Algorithm", "On AppendEntries"),
        ("Events", "Drop"),
        ("Check", "LogMatching"),
        ("State", "committed"),
    ];
    for (name, text) in tabs {
        page.key(Key::Right);
        page.wait_for_panel_text(text);
        assert!(page.focused_name().starts_with(name), "{}", page.focused_name());
    }
}

#[test]
fn shortcuts_can_be_disabled() {
    let page = PageBuilder::new(&format!("?keys=0{}", run_fragment(FIVE_NODES))).open();
    page.find("button", "Play");
    focus_cluster_view(&page);
    page.press(" ");
    page.press(".");
    let state = page.state();
    assert_eq!(state["time"].as_f64(), Some(470.0));
    page.find("button", "Play");
}

#[test]
fn vertical_arrows_change_the_step_only_in_a_slide() {
    const LESSON: &str = "#/lab?preset=totem/wait-for-token&stop=2";
    let page = PageBuilder::new(&format!("?ui=slide{LESSON}")).reduced_motion().open();
    page.wait_until_settled();
    let title = || page.select("#story-title").text();
    for key in [Key::Up, Key::Down] {
        let before = title();
        page.flush_effects();
        page.key(key);
        assert!(page.wait(|| (title() != before).then_some(())).is_some(), "still at {before}");
    }
    drop(page);

    let page = PageBuilder::new(LESSON).open();
    page.select("#story-title");
    page.wait_until_settled();
    page.evaluate("onkeydown = (event) => { window.canScroll = !event.defaultPrevented }");
    page.key(Key::Down);
    page.wait_until("the browser to get the key", "return window.canScroll === true");
}

#[test]
fn escape_closes_a_comparison_panel_without_moving_the_focus() {
    let page = PageBuilder::new("#/lab?s=1.raft.x1~vs.zab~600.end").phone().reduced_motion().open();
    page.wait_until_settled();
    page.find("button", "Show details").press(&Key::Enter);
    page.select(".side.is-open");
    page.evaluate("document.querySelector('.scrubber').focus()");
    page.key(Key::Escape);
    page.find("button", "Show details");
    assert_eq!(page.focused_name(), "Timeline");
}

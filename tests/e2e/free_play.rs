//! Tests for the controls of free play, and for returning to a run.

use serde_json::{Value, json};

use crate::page::{Key, Page, PageBuilder};
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::simulator::{FIVE_NODES, IDLE_CLUSTER, open, run_fragment};

tests_in_one_page! {
    an_action_in_the_past_says_what_it_sets_aside,
    rejected_size_leaves_the_run_alone,
    a_new_run_shows_that_it_replays_actions_and_keeps_playing,
    a_message_can_be_dropped_while_none_is_in_flight,
    inspector_links_back_and_panels_open_at_the_top,
}

fn wait_for_nodes(page: &Page, count: usize) -> Value {
    page.wait_for("the run", |state| state["nodes"].as_array().map(Vec::len) == Some(count))
}

/// Opens a run, rewinds it and crashes C, which creates a second branch.
fn open_with_branch() -> (Page, Value) {
    let page = open(FIVE_NODES);
    page.more("Previous important event");
    page.click_node_menu_item("C", "Crash");
    let state = page.wait_for("a second branch", |state| state["branches"] == json!(2));
    (page, state)
}

#[test]
fn stepper_restarts_the_run_and_undo_restores_it() {
    let (page, before) = open_with_branch();
    for count in [6, 7] {
        page.find("button", "Restart with one more node").click();
        assert_eq!(wait_for_nodes(&page, count)["branches"], json!(1));
    }
    for count in [6, 5] {
        page.find("button", "Undo").click();
        wait_for_nodes(&page, count);
    }
    assert_eq!(page.state(), before);
    page.more("Redo");
    wait_for_nodes(&page, 6);
    page.select("#protocol-menu").click();
    page.find("menuitem", "ZAB").click();
    page.wait_for("ZAB", |state| state["protocol"] == json!("zab"));
    wait_for_nodes(&page, 6);
}

#[test]
fn back_restores_branches_and_undo_history_but_a_link_does_not() {
    let (page, before) = open_with_branch();
    page.evaluate("location.hash = '#/gallery'");
    page.select("main.gallery");
    page.evaluate_with("location.hash = arguments[0]", vec![json!(run_fragment(FIVE_NODES))]);
    page.wait_for("a fresh run", |state| state["branches"] == json!(1));
    page.evaluate("history.back()");
    page.select("main.gallery");
    page.evaluate("history.back()");
    page.wait_for("the same run", |state| *state == before);
    page.find("button", "Undo").click();
    page.wait_for("one branch", |state| state["branches"] == json!(1));
}

fn an_action_in_the_past_says_what_it_sets_aside(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.keep_undo_hints();
    page.evaluate("return quorate.seek(1500).then(() => quorate.act('crash A'))");
    page.evaluate("return quorate.seek(1400)");
    page.click_node_menu_item("C", "Crash");
    page.wait_for_text("1 later action was set aside. Undo to return.");
    page.find("button", "Undo").click();
    page.wait_for_action("crash A");
    page.wait_until("no hint", "return !document.querySelector('.undo-hint')");
}

fn rejected_size_leaves_the_run_alone(shared: &mut SharedPage) {
    let page = shared.open_run("raft n1\n500 end");
    let before = page.state();
    page.find("button", "Restart with one node fewer").click();
    page.wait_for_text("Settings not applied.");
    page.tab("Settings");
    page.find_by_prefix("textbox", "Nodes").press("200");
    page.key(Key::Enter);
    page.wait_for_panel_text("Enter an integer");
    page.find("button", "Start new run").click();
    page.close_setup();
    assert_eq!(page.state(), before);
}

fn a_new_run_shows_that_it_replays_actions_and_keeps_playing(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.find("button", "Crash leader").click();
    page.find("button", "Play").click();
    page.tab("Settings");
    assert!(page.select(".new-run-footer").text().contains("Replay existing actions"));
    page.fill("Nodes", "7");
    page.find("button", "Start new run").click();
    page.wait_until("the new run", "return window.quorate?.state().nodes.length === 7");
    page.wait_until_dialog_is_removed();
    page.find("button", "Pause");
}

#[test]
fn a_paused_exercise_says_how_to_see_an_actions_effect() {
    let page = PageBuilder::new("#/lab?preset=exercise/two-leaders").open();
    page.select(".goal-rows");
    page.wait_until_settled();
    assert!(!page.text().contains("Press Play"));
    page.evaluate("quorate.act('cut AB-CDE')");
    page.wait_for_text("Press Play");
}

#[test]
fn drawer_remembers_whether_it_is_open() {
    let page = open(IDLE_CLUSTER);
    for is_open in [false, true, false] {
        let toggle = page.find("button", "Space-time diagram");
        // The diagram loads after its button.
        page.wait_until_settled();
        assert_eq!(page.has("button", "Zoom in"), is_open);
        toggle.click();
        let stored = format!("return localStorage.quorate.includes('drawer=1') !== {is_open}");
        page.wait_until("the preference", &stored);
        page.reload();
    }
}

fn a_message_can_be_dropped_while_none_is_in_flight(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.more("Drop or delay a message…");
    page.find_by_prefix("button", "Drop: ").click();
    page.wait_for("the drop", |_| page.script().contains(" drop "));
}

fn inspector_links_back_and_panels_open_at_the_top(shared: &mut SharedPage) {
    let page = shared.open_run(FIVE_NODES);
    page.tab("Properties");
    page.select(".bugs input");
    page.evaluate("document.querySelector('#panel').scrollTop = 500");
    page.open_menu("B");
    let back = page.find("button", "Back to Check");
    page.wait_until("the top", "return document.querySelector('#panel').scrollTop === 0");
    back.click();
    page.wait_for_panel_text("ElectionSafety");
}

/// Lists the main controls of which either end is covered, clipped or outside the window.
const OBSTRUCTED_CONTROLS: &str = "
    return [...document.querySelectorAll(
            ':is(.topbar, .tool-row, .side-head, .transport-row) :is(button, select)')]
        .filter((it) => it.checkVisibility())
        .filter((it) => {
            it.scrollIntoView({ block: 'center' });
            const { left, right, top, height } = it.getBoundingClientRect();
            return it.parentNode.scrollLeft > 0 || [left + 7, right - 7]
                .some((x) => !it.contains(document.elementFromPoint(x, top + height / 2)));
        })
        .map((it) => it.ariaLabel ?? it.textContent)";

#[test]
fn controls_fit_at_every_width() {
    let mut shared = SharedPage::default();
    for script in ["raft Br10\n900 end", "two-phase-commit\n900 end", "raft\nvs zab\n900 end"] {
        let page = shared.open(PageBuilder::new(&run_fragment(script)));
        page.more("Jump to start");
        page.more("Crash all nodes");
        page.find("button", "Undo");
        for width in [360, 390, 561, 641, 761, 921, 1001, 1280] {
            page.resize(width, 800);
            page.flush_layout();
            assert_eq!(page.evaluate(OBSTRUCTED_CONTROLS), json!([]), "{script} at {width} px");
        }
    }
}

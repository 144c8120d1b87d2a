//! Tests for building an execution step by step in manual delivery mode.

use serde_json::json;

use crate::page::{Key, Page, PageBuilder};
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::simulator::{IDLE_CLUSTER, open, run_fragment};

tests_in_one_page! {
    figure_8_of_the_raft_paper_is_built_by_clicking,
    two_paxos_proposers_are_scheduled_by_clicking,
    keyboard_focus_moves_to_the_next_row,
    exercise_offers_only_its_own_steps_and_settings,
}

/// A scenario in which node A has sent RequestVote to B and C.
const ELECTION: &str = "raft nodes=3 clients=0 manual=1\n10ms fire A election\n10ms_1 end";

/// Performs one manual step, and waits until the page shows its result.
fn step(page: &Page, action: impl FnOnce()) {
    let clock = || page.select(".clock").text();
    let before = clock();
    action();
    assert!(page.wait(|| (clock() != before).then_some(())).is_some(), "{}", page.script());
}

fn click(page: &Page, button: &str) {
    step(page, || page.find("button", button).click());
}

/// Delivers the oldest message on each link. `links` lists sender-receiver pairs, such as `"AB
/// BA"`.
fn deliver(page: &Page, links: &str) {
    for link in links.split(' ') {
        let (from, to) = link.split_at(1);
        click(page, &format!("Deliver: {from} → {to}"));
    }
}

/// Drops all pending messages and fires the node's election timer.
fn campaign(page: &Page, node: &str) {
    click(page, "Drop all");
    click(page, &format!("Fire: {node} election timeout"));
}

/// Returns the terms of the entries in each node's log, as shown in the State tab.
pub(crate) fn log_terms(page: &Page) -> serde_json::Value {
    page.tab("State");
    page.select("#protocol-view [data-element='logs/A/1']");
    let log_terms = page.evaluate(
        r"const logs = {};
        for (const cell of document.querySelectorAll('#protocol-view [data-element]')) {
            const node = cell.dataset.element.match(/^logs\/([A-Z])\/\d+$/)?.[1];
            const text = cell.querySelector(':scope > title')?.textContent;
            if (node) logs[node] = (logs[node] ?? '') + (text.match(/:.*?term (\d+)/)?.[1] ?? '');
        }
        return Object.values(logs)",
    );
    page.tab("Messages");
    log_terms
}

fn figure_8_of_the_raft_paper_is_built_by_clicking(shared: &mut SharedPage) {
    let page = shared.open_run("raft nodes=5 clients=0\n0 end");
    page.tab("Settings");
    page.fill("Maximum entries per message", "1");
    page.wait_for_action("set batch 1");
    page.tab("Initial state");
    page.find("textbox", "A Index 1").press(&"1\u{e007}".repeat(5));
    page.find("checkbox", "Start with manual delivery").click();
    page.find("button", "Start from this state").click();
    page.wait_for_action("init E 1");
    page.tab("Messages");

    // (a) Node A is elected in term 2 and replicates its entry to B.
    click(page, "Fire: A election timeout");
    deliver(page, "AB AC BA CA AB");
    assert_eq!(log_terms(page), json!(["12", "12", "1", "1", "1"]));
    // (b) Node E is elected in term 3 and appends a conflicting entry.
    click(page, "Crash leader");
    campaign(page, "E");
    campaign(page, "E");
    deliver(page, "EC ED CE DE");
    // (c) Node A is elected in term 4 and replicates its term-2 entry to a majority.
    click(page, "Crash leader");
    step(page, || page.click_node_menu_item("A", "Restart"));
    campaign(page, "A");
    campaign(page, "A");
    deliver(page, "AB AC BA CA AC CA AC");
    assert_eq!(log_terms(page), json!(["124", "12", "12", "1", "13"]));
    // (d) Node E is elected in term 5 and overwrites the term-2 entry.
    click(page, "Crash leader");
    step(page, || page.click_node_menu_item("E", "Restart"));
    campaign(page, "E");
    campaign(page, "E");
    while page.has("button", "Deliver all") {
        click(page, "Deliver all");
    }
    assert_eq!(log_terms(page), json!(["124", "135", "135", "135", "135"]));
}

fn two_paxos_proposers_are_scheduled_by_clicking(shared: &mut SharedPage) {
    let page = shared.open_run("basic-paxos nodes=5 clients=2 layout=separate learners=0\n0 end");
    page.tab("Messages");
    page.find("button", "New manual run").click();
    page.wait_for_panel_text("No messages are waiting");
    for (proposer, client, value) in [("D", "X", "3"), ("E", "Y", "7")] {
        page.click_node_menu_item(proposer, "Send a request…");
        page.select_option("Client", client);
        page.fill("Value", value);
        click(page, &format!("Propose: SET x {value}"));
    }
    // Only acceptor A accepts D's value. Proposer E adopts that value from A's promise, and the
    // value is then chosen.
    deliver(page, "XD DA DB AD BD DA YE EA EC AE CE EA EC AE CE");
    deliver(page, "EY");
    page.find_by_prefix("button", "Client Y, idle");
    page.tab("State");
    page.wait_for_panel_text("Quorum that chose 3");
    let table = page.select("#protocol-view-text").property("textContent").unwrap_or_default();
    assert!(table.contains("learned by E"), "{table}");
    assert!(table.contains("accepted 3") && !table.contains("accepted 7"), "{table}");
}

fn keyboard_focus_moves_to_the_next_row(shared: &mut SharedPage) {
    let page = shared.open_run(ELECTION);
    step(page, || page.find("button", "Drop: A → B").press("\u{e007}"));
    let wait_for_focus = |name: &str| {
        let is_focused = page.wait(|| (page.focused_name() == name).then_some(()));
        assert!(is_focused.is_some(), "the focus is on {}", page.focused_name());
    };
    wait_for_focus("Drop: A → C");
    page.key(Key::Tab);
    step(page, || page.key(Key::Enter));
    page.key(Key::Down);
    wait_for_focus("Duplicate: A → C");
    page.press_shifted(Key::Tab);
    page.audit_in_full_tier();
    step(page, || page.key(Key::Enter));
    page.wait_for_action("drop 2nd A-C request-vote");
    wait_for_focus("Drop: A → C");
    step(page, || page.key(Key::Enter));
    wait_for_focus("Waiting messages");
}

#[test]
fn steps_can_be_undone_and_shared() {
    let page = open(IDLE_CLUSTER);
    page.more("Manual delivery");
    click(&page, "Fire: D election timeout");
    click(&page, "Drop: D → A");
    click(&page, "Undo");
    step(&page, || page.click_node_menu_item("A", "Deliver RequestVote from D"));
    page.wait_until("the URL", "return location.hash.includes('deliver.D-A.request-vote')");
    page.reload();
    page.find("button", "Deliver: A → D");
    page.find("button", "Play").click();
    page.wait_for_text("Manual delivery is on.");
    page.more("Automatic delivery");
    page.wait_for_action("manual off");
    page.find("button", "Play").click();
    page.wait_for("a new leader", |_| page.node_field("D", "role") == json!("leader"));
}

fn exercise_offers_only_its_own_steps_and_settings(shared: &mut SharedPage) {
    let exercise = "raft nodes=3 clients=0 manual=1\n10ms fire A election\n20ms goal 1 leader\n\
                    20ms hint A secret\n20ms limit only delay\n20ms limit per link\n20ms end";
    let page = shared.open(PageBuilder::new(&run_fragment(exercise)));
    page.find("button", "Deliver: A → B");
    page.wait_until_gone("checkbox", "Manual delivery");
    page.wait_until_gone("button", "Drop: A → B");
    let controls = "return [...document
        .querySelectorAll('[role=tabpanel] :is(input, select, textarea)')]
        .filter((it) => !it.readOnly).length";
    for (tab, text) in
        [("Properties", "safety"), ("Settings", "are hidden"), ("Script", "read-only")]
    {
        page.tab(tab);
        page.wait_for_panel_text(text);
        assert_eq!(page.evaluate(controls), json!(0), "{tab}");
    }
    let script = page.find("textbox", "Script").property("value").unwrap_or_default();
    assert!(script.contains("fire A election") && !script.contains("secret"), "{script}");
    assert!(!page.has("tab", "Initial state"));
    page.tab("Messages");
    deliver(page, "AB BA");
    page.wait_for_text("Solved");
}

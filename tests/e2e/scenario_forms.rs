//! Tests the menus and forms for message rules, partitions, message loss, slow disks and settings.

use serde_json::json;

use crate::page::{Key, Page};
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::simulator::IDLE_CLUSTER;

tests_in_one_page! {
    message_rule_is_added_listed_and_removed,
    forms_inject_partitions_link_loss_and_slow_disks,
    inspector_shows_per_node_settings,
    unapplied_settings_survive_a_tab_change,
    searches_and_experiments_use_a_field_that_was_just_committed,
}

fn wait_until_menu_is_closed(page: &Page) {
    page.wait_until("the previous menu to close", "return !document.querySelector('.action-menu')");
}

fn message_rule_is_added_listed_and_removed(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.more("Add a message rule…");
    page.select_option("From", "B");
    page.select_option("To", "C");
    page.fill("Number of messages", "0");
    page.wait_for_text("must be an integer from 1 to 1000");
    page.fill("Number of messages", "3");
    page.audit_in_full_tier();
    page.find("button", "Add rule").click();
    page.wait_for_action("drop next 3 B-C");
    page.tab("Messages");
    page.wait_for_panel_text("Drop the next 3 messages");
    page.find_by_prefix("button", "Remove rule").click();
    page.wait_for_action("clear B-C");
    page.more("Crash leader");
    page.wait_for_action("crash L");
}

fn forms_inject_partitions_link_loss_and_slow_disks(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.more("Partition into groups…");
    for (node, group) in [("C", 2), ("D", 2), ("E", 3)] {
        page.select_option(&format!("Group of {node}"), &format!("Group {group}"));
    }
    page.audit_in_full_tier();
    page.find("button", "Apply partition").click();
    page.wait_for_action("cut AB-CD-E");
    page.more("Set message loss on a link…");
    page.find("button", "Set loss rate").click();
    page.wait_for_action("loss A-B 300");
    wait_until_menu_is_closed(page);
    page.click_node_menu_item("C", "Slow down the disk…");
    page.find("button", "Set write latency").click();
    page.wait_for_panel_text("Slow disk: each write takes");
    wait_until_menu_is_closed(page);
    page.click_node_menu_item("B", "Force removal of C (unsafe)");
    page.wait_for_action("order B force-remove C");
}

fn inspector_shows_per_node_settings(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.click_node_menu_item("C", "Node settings…");
    page.find("checkbox", "PreVote").click();
    page.wait_for_action("set C prevote 1");
    page.wait_for_panel_text("differ from the cluster's");
    page.audit_in_full_tier();
    page.tab("Settings");
    page.wait_for_panel_text("Nodes with their own settings");
    page.close_setup();
    page.click_node_menu_item("C", "Node settings…");
    page.find("button", "Use the cluster's settings").click();
    page.wait_until("the note to disappear", "return !document.querySelector('.own-settings')");
    page.key(Key::Escape);
    page.wait_until_gone("dialog", "Settings for C");
}

fn unapplied_settings_survive_a_tab_change(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.tab("Settings");
    page.fill("Nodes", "7");
    page.fill("Minimum election timeout", "400");
    page.tab("State");
    page.tab("Settings");
    for (name, value) in [("Nodes", "7"), ("Minimum election timeout", "400")] {
        assert_eq!(page.find_by_prefix("textbox", name).property("value").as_deref(), Some(value));
    }
}

/// Commits a field's value and clicks a button in one event loop task, so that the page cannot
/// render in between.
fn commit_and_click(page: &Page, label: &str, value: &str, button: &str) {
    page.find_by_prefix("textbox", label);
    page.find("button", button);
    let script = "const [label, value, button] = arguments;
        const find = (tag, text) => [...document.querySelectorAll(tag)]
            .find((it) => it.textContent.startsWith(text));
        const field = find('label', label).querySelector('input');
        field.value = value;
        field.dispatchEvent(new Event('change', { bubbles: true }));
        find('main button', button).click()";
    page.evaluate_with(script, vec![json!(label), json!(value), json!(button)]);
}

fn searches_and_experiments_use_a_field_that_was_just_committed(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.tab("Random tests");
    page.select(".search-options > summary").click();
    commit_and_click(page, "Maximum runs", "3", "Start testing");
    page.wait_for_panel_text("in 3 runs");
    page.evaluate("location.hash = '#/experiment/raft-election?trials=20&ranges=150..300'");
    commit_and_click(page, "Trials", "12", "Run");
    page.wait_for_text("12 of 12 trials.");
}

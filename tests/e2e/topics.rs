//! Tests for scripted topics. Each page starts without the interpreter.

use fantoccini::key::Key;
use serde_json::json;

use crate::page::PageBuilder;

const RUN: &str = "#/lab?s=1.lamport-clocks~1000.end";

#[test]
fn a_lesson_opens_by_name_with_its_highlights() {
    for query in ["", "?embed=1"] {
        let url = format!("{query}#/lab?preset=lamport-clocks/basics&stop=2");
        let page = PageBuilder::new(&url).open();
        page.select("#lesson-view [data-mark='3']");
        assert_eq!(page.evaluate("return document.querySelector('.custom-code')"), json!(null));
    }
}

#[test]
fn a_copy_of_the_code_keeps_its_diagrams_and_folds_their_code() {
    let page = PageBuilder::new(RUN).open();
    page.tab("Algorithm");
    page.wait_for_panel_text("fn on_message");
    let listing = page.select(".source-panel").text();
    assert!(!listing.contains("fn diagrams") && !listing.contains("zh: "), "{listing}");
    page.find("button", "Edit this code").click();
    page.select(".workspace-diagrams [data-element='events']");
    page.select(".ace_editor");
    let folds =
        "return ace.edit(document.querySelector('.ace_editor')).session.getAllFolds().length";
    assert_eq!(page.evaluate(folds), json!(1));
    page.audit_in_full_tier();
}

#[test]
fn a_topic_opens_in_its_diagram_with_editable_ids() {
    let page = PageBuilder::new("?play=0#/lab?p=chord").open();
    page.select(".main-diagram #main-node-B");
    page.wait_until("the opening", "return /lookup.54/.test(window.quorate?.link())");
    let id = page.select(".table-field [aria-label='ID A']");
    id.press(&format!("{}2{}", Key::Backspace, Key::Enter));
    page.wait_until("the new ID", "return /id-2_8_.*lookup/.test(location.hash)");
    page.find("button", "Empty run").click();
    page.wait_until("no command", "return /id-2_8_(?!.*lookup)/.test(location.hash)");
    page.assert_accessible();
    page.find("button", "Cluster view").click();
    page.select(".lab-stage #stage .node");
    assert!(page.url().contains("view=cluster"));
}

#[test]
fn the_outcome_does_not_cover_the_view_button_in_an_embed() {
    let url = "?embed=1&play=1&speed=guided-2#/lab?s=1.vector-clocks.c0~10.order.A.local~10.end";
    let page = PageBuilder::new(url).size(688, 480).open();
    let (_, outcome_top, ..) = page.select(".run-outcome").rectangle();
    let (_, top, _, height) = page.find("button", "Cluster view").rectangle();
    assert!(top + height <= outcome_top, "{top} + {height} > {outcome_top}");
}

#[test]
fn a_link_keeps_the_ids_and_commands_that_were_entered() {
    let page = PageBuilder::new("#/lab?s=1.chord.n4.c0.Pjoiners-0.Pid-1_8_30_56~0.end").open();
    page.tab("Settings");
    page.fill("ID D", "8");
    page.find("button", "Start new run").click();
    page.wait_until("the swapped IDs", "return location.hash.includes('1_56_30_8')");
    page.wait_until_dialog_is_removed();

    let key = page.find("textbox", "key");
    key.press(&format!("0{}", Key::Enter));
    page.wait_for_text("Enter an integer from 0 to 63.");
    key.press(&format!("{}{}", Key::Backspace, Key::Enter));
    page.wait_for_action("order A lookup 54");
    assert!(!page.has("button", "Request"));
    page.more("Crash C");
    page.wait_for_action("crash C");
    page.audit_in_full_tier();

    let original = page.state();
    page.find("button", "Share").click();
    let link = page.find("textbox", "Link").property("value").unwrap_or_default();
    drop(page);
    let fragment = link.split_once('#').map_or_default(|it| format!("#{}", it.1));
    assert_eq!(PageBuilder::new(&fragment).open().state()["digest"], original["digest"]);
}

#[test]
fn the_reference_page_shows_the_code_and_the_bugs() {
    let page = PageBuilder::new("#/gallery/protocol/lamport-clocks").open();
    page.wait_for_text("fn on_message");
    page.wait_for_text("A receiver advances its clock beyond the message's timestamp.");
    page.audit_in_full_tier();
}

#[test]
fn a_topic_can_be_compared_with_another_and_opened_in_the_editor() {
    let page = PageBuilder::new("#/lab?s=1.chain-replication~500.end").open();
    page.select("#protocol-menu").click();
    page.find("menuitem", "Compare with…").click();
    page.find_by_prefix("menuitem", "Primary").click();
    page.wait_until(
        "both runs",
        "return /chain-rep.*vs.primary-backup/.test(window.quorate?.link())",
    );
    page.evaluate("location.hash = '#/editor/template/pbft'");
    page.wait_until(
        "the code",
        "return /PBFT/.test(document.querySelector('.ace_content')?.innerText)",
    );
}

//! Tests that the UI describes protocols and runs accurately.

use crate::page::{Page, PageBuilder};
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::simulator::{IDLE_CLUSTER, open};
use crate::verification::select_target;

tests_in_one_page! {
    a_queued_message_shows_its_place_and_not_an_arrival,
    anomaly_turns_the_check_tab_amber,
    anomaly_is_not_counted_among_properties_that_hold,
    latency_task_is_completed_from_node_menu,
}

const BUG: &str = "Injected bug r1: The leader commits an entry from an older term";
const RULE: &str =
    "Correct rule: Only entries from the leader's current term are committed by counting replicas.";

fn assert_bug_and_rule(page: &Page, css: &str) {
    let text = || page.select(css).text();
    let shown = page.wait(|| Some(text()).filter(|it| it.contains(BUG) && it.contains(RULE)));
    assert!(shown.is_some(), "{css}: {}", text());
}

#[test]
fn an_injected_bug_is_labeled_and_followed_by_the_correct_rule() {
    let page = PageBuilder::new("#/lab?preset=raft/figure-8&stop=99").open();
    page.find("button", "Continue").click();
    page.find("button", "Show counterexample").click();
    assert_bug_and_rule(&page, ".story-text");

    let page = open(IDLE_CLUSTER);
    page.tab("Properties");
    assert_bug_and_rule(&page, ".bugs");
    page.tab("Random tests");
    select_target(&page, "r1");
    page.wait_for_panel_text("Injected bug r1");
    assert_bug_and_rule(&page, ".search");
    page.evaluate("location.hash = '#/gallery/protocol/raft'");
    assert_bug_and_rule(&page, ".protocol-page");
}

fn a_queued_message_shows_its_place_and_not_an_arrival(shared: &mut SharedPage) {
    let link = "1.raft.n3.c3.w0~0.cost.message.5000u~1000.probe.rate.200.reads.0~1200.end";
    let page = shared.open(PageBuilder::new(&format!("#/lab?s={link}")));
    page.tab("Messages");
    page.wait_for_panel_text("waits in A's inbox, in place 2");
}

fn anomaly_turns_the_check_tab_amber(shared: &mut SharedPage) {
    // The lesson about this inversion ends before its client has the second response.
    let link = "1.nwr.n5.d10.k0.w0.Prepair-none.Ptimeout-400.Pantientropy-0~0.X.E.S1\
                ~45.delay.E-BC.200~45.delay.C-AD.40~50.X.E.S2~75.Y.D.G~140.Y.C.G~220.end";
    let page = shared.open(PageBuilder::new(&format!("#/lab?s={link}")));
    page.tab("Properties");
    page.wait_for_panel_text("These operations conflict");
    assert_eq!(page.select("#tab-check .is-unsafe").text(), "1 anomaly");
}

fn anomaly_is_not_counted_among_properties_that_hold(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/lab?preset=nwr/inversion&stop=99"));
    page.find("button", "Explore freely").click();
    page.tab("Properties");
    page.wait_for_panel_text("Occurred in this run: ReadInversion");
    let statuses = page.evaluate(
        "return Object.fromEntries([...document.querySelectorAll('.property-head')]
            .map((head) => [...head.children].map((it) => it.textContent)))",
    );
    assert_eq!(statuses["ReadInversion"], "occurred");
    let statuses = statuses.as_object().expect("expected an object").values();
    let holding_count = statuses.filter(|it| *it == "holds" || *it == "pending").count();
    let blocked_count = page.evaluate(
        "return [...document.querySelectorAll('.property-detail')]
            .filter((it) => /^pending since(?!.*deadline at)/.test(it.textContent)).length",
    );
    let holding_count = holding_count as u64 - blocked_count.as_u64().expect("expected a number");
    page.wait_for_panel_text(&format!("{holding_count} properties hold"));
    assert_eq!(page.select("#tab-check .is-safe").text(), format!("{holding_count} hold"));
}

fn latency_task_is_completed_from_node_menu(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/lab?preset=bully/slow&stop=1"));
    page.find("button", "Continue").click();
    page.wait_for_prompt("bully/slow", 2);
    page.wait_until_settled();
    page.select("#lesson-node-E").click();
    page.find("menuitem", "Set link latency to 300 ms").click();
    page.wait_for_step("bully/slow", 2);
    page.find("button", "Explore freely").click();
    page.click_node_menu_item("E", "Reset link latency");
    page.wait_for_action("delay E-ABCD");
}

#[test]
fn help_links_to_license_notices() {
    let page = PageBuilder::new("#/gallery").open();
    page.evaluate(
        "document.querySelector('link[rel=license]')?.remove();
         window.license = Object.assign(document.createElement('link'),
             { rel: 'license', href: URL.createObjectURL(new Blob(['MIT'])) });",
    );
    page.find("button", "Help").click();
    page.find("button", "Hosting");
    assert!(!page.has("link", "License notices"));
    page.find("button", "Close").click();
    page.wait_until_gone("dialog", "Help");
    let href = page.evaluate("document.head.append(license); return license.href");
    page.find("button", "Help").click();
    assert_eq!(page.find("link", "License notices").attribute("href").as_deref(), href.as_str());
}

//! Rendering tests for the cluster view.

use serde_json::json;

use crate::page::{Page, PageBuilder};
use crate::shared_page::SharedPage;

/// Rounds the coordinates, because a node that has been animated has more decimal places.
const POSITIONS: &str = "return [...document.querySelectorAll('#stage .node')]
    .map((node) => node.getAttribute('transform')
        .replace(/[0-9.]+/g, (number) => Number(number).toFixed(1)))";

/// Waits until the cluster view has been drawn in the area that the diagrams leave for it.
fn wait_for_layout(page: &Page) {
    page.select(".story-cluster[style]");
    page.wait_until_settled();
}

#[test]
fn partition_shows_labeled_regions_without_moving_nodes() {
    let page = PageBuilder::new("#/lab?preset=raft/partition&stop=7").open();
    wait_for_layout(&page);
    let before = page.evaluate(POSITIONS);
    drop(page);
    let page = PageBuilder::new("#/lab?preset=raft/partition&stop=4").open();
    page.find("image", "2 nodes, 2 running: no quorum");
    page.find("image", "3 nodes, 3 running: a quorum");
    page.find_by_prefix("button", "Node B, leader (stale)");
    wait_for_layout(&page);
    let line_count = "return document.querySelectorAll('#stage .partition-line').length";
    assert_eq!(page.evaluate(line_count), json!(1));
    assert_eq!(page.evaluate(POSITIONS), before);
    page.audit_in_full_tier();
}

const ELECTION: &str =
    "#/lab?s=1.raft.c1.w0.d10-40.x51~500.X.L.S1~1000.X.L.S5~1200.crash.L~1397.end";

/// Waits until each selector matches an element that is uncovered and wholly inside the window.
fn wait_until_in_view(page: &Page, selectors: &[&str]) {
    for selector in selectors {
        let script = format!(
            "return [...document.querySelectorAll({selector:?})].some((part) => {{
                const {{ left, top, right, bottom }} = part.getBoundingClientRect();
                const front = document.elementFromPoint((left + right) / 2, (top + bottom) / 2);
                return Math.max(-left, -top, right - innerWidth, bottom - innerHeight) < 1
                    && right > left && (part.closest('svg') ?? part).contains(front);
            }})"
        );
        page.wait_until(selector, &script);
    }
}

#[test]
fn every_screen_shows_the_whole_stage() {
    let parts = ["#node-A .fact", ".key-entry", "#protocol-node-E", ".sentences", "#partition"];
    wait_until_in_view(&PageBuilder::new(ELECTION).phone().open(), &parts);
    let page = PageBuilder::new(ELECTION).open();
    wait_until_in_view(&page, &parts);
    page.find("button", "Menu").click();
    page.find("button", "Present").click();
    page.find("button", "Exit");
    wait_until_in_view(&page, &parts);
}

#[test]
fn a_short_window_shows_the_cluster_the_headline_and_play() {
    let mut shared = SharedPage::default();
    for (width, height) in [(844, 390), (1280, 590)] {
        let page = shared.open(PageBuilder::new(ELECTION).size(width, height));
        wait_until_in_view(page, &["#node-A .fact", ".key-entry", ".sentences", ".is-play"]);
    }
}

#[test]
fn every_kind_of_embed_fits_a_small_iframe() {
    let page = PageBuilder::new(&format!("?embed=1{ELECTION}")).size(688, 480).open();
    wait_until_in_view(&page, &["#protocol-node-E", "#stage .tally .is-counted"]);
    for (fragment, parts) in [
        ("#/lab?preset=raft/partition&stop=4", ["#lesson-node-E", ".story-continue"]),
        ("#/learn/majorities?stop=2", [".is-course #stage", ".story-continue"]),
        ("#/lab?preset=exercise/two-leaders", [".has-task #stage", ".is-play"]),
        ("#/lab?preset=vs/raft-zab&stop=2", [".stages .fig-card", ".story-continue"]),
        ("#/lab?s=1.raft.x1~vs.zab~600.end", [".stages .narration", "#partition"]),
        (ELECTION, [".lab > .lab-stage > #stage", ".is-play"]),
    ] {
        page.evaluate(&format!("location.hash = {fragment:?}"));
        for width in [688, 312] {
            page.resize(width, 480);
            wait_until_in_view(&page, &parts);
            page.wait_until(
                fragment,
                "return document.documentElement.scrollHeight <= innerHeight",
            );
        }
    }
    page.find("button", "State").click();
    wait_until_in_view(&page, &["#protocol-node-E"]);
}

#[test]
fn a_node_explains_its_last_decision_below_the_table() {
    let page = PageBuilder::new(ELECTION).open();
    page.wait_until_settled();
    page.select("#node-D .body").click();
    let text = page.select(".main-table ~ * .last-decision").text();
    assert!(text.contains("D votes for A") && text.contains("from A: RequestVote"), "{text}");
    let link = page.select(".last-decision button");
    let moment = link.text();
    assert_ne!(page.select(".clock").text(), moment);
    link.click();
    page.wait_until(
        "the moment",
        &format!("return document.querySelector('.clock').textContent === {moment:?}"),
    );
}

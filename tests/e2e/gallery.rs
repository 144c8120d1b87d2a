//! Tests for gallery search and navigation.

use quorate_core::Language::English;
use serde_json::json;

use crate::lessons::lesson;
use crate::page::{Page, PageBuilder};
use crate::preferences::OVERFLOWING_ELEMENTS;
use crate::shared_page::{SharedPage, tests_in_one_page};

tests_in_one_page! {
    bug_demo_links_back_to_lesson,
    incident_plays_and_links_to_next,
}

/// Advances to the last step of the open lesson. The lesson must not contain questions.
pub(crate) fn advance_to_last_step(page: &Page) {
    page.find("button", "Continue");
    // Check and click in one JavaScript call, so that the label cannot change to "Finish" in
    // between.
    page.wait_until(
        "the last step",
        "const button = document.querySelector('.story-continue');
         if (button.textContent.startsWith('Finish')) return true;
         button.click();
         return false",
    );
}

#[test]
fn a_search_result_opens_its_matching_step() {
    let page = PageBuilder::new("").reduced_motion().open();
    page.find("button", "Play");
    page.find_by_prefix("searchbox", "Search lessons").press("zab logical clock");
    let result = page.select(".result-list a[href$='zab/election&stop=8']");
    let links = "return document.querySelectorAll('.result-list > li:first-child a').length";
    assert_eq!(page.evaluate(links), json!(1));
    result.click();
    page.wait_for_step("zab/election", 8);
}

#[test]
fn a_common_question_opens_and_back_returns_to_it() {
    const OPEN_COUNT: &str = "return document.querySelectorAll('.faq-entry[open]').length";
    const TOP: &str = "return Math.round(\
        document.getElementById('section-push-and-pull').getBoundingClientRect().top)";
    let page = PageBuilder::new("#/gallery/faq?section=zxid").reduced_motion().open();
    page.select("#section-zxid ~ .faq-evidence svg");
    assert_eq!(page.evaluate(OPEN_COUNT), json!(1));
    page.select("#section-push-and-pull").click();
    page.select("#section-push-and-pull ~ .faq-evidence svg");
    page.assert_accessible();

    let top = page.evaluate(TOP);
    page.evaluate("document.querySelector('#section-push-and-pull ~ .faq-evidence a').click()");
    page.select(".story-strip");
    page.evaluate("history.back()");
    page.select("#section-push-and-pull ~ .faq-evidence svg");
    page.wait_until("the same place", &format!("{TOP} === {top}"));
    assert_eq!(page.evaluate(OPEN_COUNT), json!(2));
}

#[test]
fn bug_demo_links_back_to_rule() {
    let page = PageBuilder::new("#/gallery").reduced_motion().open();
    page.find_by_prefix("link", "Paxos").click();
    page.find("heading", "Basic Paxos");
    page.find("link", "Reference").click();
    page.find("heading", "Common misconceptions");
    page.assert_accessible();
    page.find_by_prefix("button", "Show counterexample: The acceptor sends Promise without")
        .click();
    advance_to_last_step(&page);
    page.wait_for_text("two values were chosen");
    page.wait_until("the step in the URL", "return /stop=[2-9]/.test(location.hash)");
    page.reload();
    page.find("link", "Back to previous view").click();
    page.wait_until("the rule", "return document.activeElement.id === 'rule-basic-paxos-p3'");
}

fn bug_demo_links_back_to_lesson(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/lab?preset=raft/figure-8&stop=2").reduced_motion());
    let step = page.select(".story-strip.is-step h2").text();
    page.find("button", "Explore freely").click();
    page.tab("Properties");
    page.find("button", "Show counterexample").click();
    page.find("button", "Explore freely").click();
    page.find("link", "Back to previous view").click();
    page.find("heading", &step);

    // The last step links to a demo of the bug.
    page.evaluate("location.hash = '#/lab?preset=raft/figure-8&stop=99'");
    let last = lesson("raft/figure-8").steps.len();
    page.wait_for_step("raft/figure-8", last);
    page.find("button", "Continue").click();
    page.select(".story-next button").click();
    advance_to_last_step(page);
    page.find("link", "Back to previous view").click();
    page.wait_for_step("raft/figure-8", last);
    page.find("button", "Continue").click();
    page.find("link", "Raft overview");
}

fn incident_plays_and_links_to_next(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/gallery").reduced_motion());
    page.find("link", "Bugs").click();
    let row = page.find_by_prefix("link", "A write is lost after a client read it");
    page.assert_accessible();
    row.click();
    let report = page.find("link", "Read the original report").attribute("href");
    assert_eq!(report.as_deref(), Some("https://github.com/apache/zookeeper/pull/1445"));
    let fix = page.find("link", "View the fix").attribute("href").unwrap_or_default();
    assert!(fix.starts_with("https://github.com/apache/zookeeper/commit/b978dfb9"), "{fix}");
    let chart = page.select(".incident-chart svg").property("textContent").unwrap_or_default();
    assert!(chart.contains("Y reads 1") && chart.contains("Y reads 2"), "{chart}");
    page.assert_accessible();
    page.find("link", "Y reads 2").click();
    page.wait_for("both runs", |state| state["beside"]["protocol"] == json!("zab"));
    page.find("button", "Continue").click();
    page.find("link", "An uncommitted write survives on one server").click();
    page.find("heading", "Differences from the original incident");
    page.resize(320, 568);
    page.flush_layout();
    assert_eq!(page.evaluate(OVERFLOWING_ELEMENTS), json!([]));
}

#[test]
fn every_tab_opens_and_highlights_its_section() {
    let page = PageBuilder::new("#/gallery").size(1280, 800).open();
    for section in quorate_catalog::SITE_SECTIONS {
        // The editor fills the window, so it has no tabs.
        for href in section.tabs.iter().map(|tab| tab.page.href()).filter(|it| *it != "#/editor") {
            page.go_to(href);
            page.select(&format!(".section-tabs [aria-current][href='{href}']"));
            let link = page.select(".site-links [aria-current]");
            assert_eq!(link.text(), section.label.as_str(English));
            page.audit_in_full_tier();
        }
    }
}

#[test]
fn a_phone_has_the_tabs_of_the_deployments_page_in_the_menu() {
    let page = PageBuilder::new("#/compare").phone().open();
    let tabs = "return document.querySelector('.section-tabs')";
    page.wait_until("hidden tabs", &format!("{tabs}?.checkVisibility() === false"));
    page.find("button", "Menu").click();
    page.find("link", "How they differ").click();
    page.select(".comparison-table");
    assert_eq!(page.evaluate(&format!("{tabs}.checkVisibility()")), json!(true));
}

#[test]
fn search_lists_exact_titles_first_and_covers_the_manual_and_templates() {
    let page = PageBuilder::new("#/gallery/search").open();
    for (query, first_link) in [
        ("leader+election", "raft/election"),
        ("embed", "manual/embedding"),
        ("Moodle", "manual/"),
        ("chain+replication", "chain-replication"),
        ("one+ballot+two+values", "exercise/reused-number"),
    ] {
        page.evaluate(&format!("location.hash = '#/gallery/search?q={query}'"));
        let first = "document.querySelector('.result-list a')";
        page.wait_until(query, &format!("return {first}?.href.includes('{first_link}')"));
    }
    page.evaluate("location.hash = '#/gallery/search?q=Hazelcast+heartbeat'");
    page.wait_until(
        "the unknown word is named above the other word's results",
        "return document.querySelector('[role=status]:has(+ .result-list)')
            ?.textContent.startsWith('Nothing matches “Hazelcast”.')",
    );
}

#[test]
fn a_search_keeps_its_query_and_is_one_history_entry() {
    const QUERY: &str = "Merkle & trees?";
    let page = PageBuilder::new("#/gallery/rules").reduced_motion().open();
    page.select("#site-search").press(QUERY);
    page.select(".result-list a[href$='anti-entropy/merkle']").click();
    page.select(".story-strip");
    page.evaluate("history.back()");
    page.select(".search-page .result-list");
    assert_eq!(page.select("#site-search").property("value").as_deref(), Some(QUERY));
    page.evaluate("history.back()");
    page.select(".accordion");
}

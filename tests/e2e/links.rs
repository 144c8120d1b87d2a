//! Tests for error reporting and recovery when a link is invalid.

use serde_json::json;

use crate::page::{Page, PageBuilder};
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::simulator::{IDLE_CLUSTER, run_fragment};

tests_in_one_page! {
    unknown_protocol_is_rejected,
    unknown_version_is_rejected,
    truncated_link_is_rejected,
    oversized_link_is_rejected,
    excessive_node_count_is_rejected,
    time_overflow_is_rejected,
    invalid_utf8_is_rejected,
    unknown_action_is_rejected,
}

/// Waits for a notice and returns its text.
fn notice_text(page: &Page) -> String {
    let text = page.wait(|| {
        let script = "return document.querySelector('.notices')?.innerText.trim() ?? ''";
        let text = page.evaluate(script).as_str().unwrap_or_default().to_owned();
        (!text.is_empty()).then_some(text)
    });
    text.expect("expected a notice for the link")
}

/// Asserts that an invalid link shows an error and leaves the page usable.
fn assert_rejected(shared: &mut SharedPage, link: &str, expected_parts: &[&str]) {
    let page = shared.open(PageBuilder::new("#/lab").reduced_motion());
    page.state();
    page.evaluate_with("location.hash = arguments[0]", vec![json!(format!("#/lab?s={link}"))]);
    let link_prefix = &link[..link.len().min(60)];
    let notice = notice_text(page);
    for part in expected_parts {
        assert!(notice.contains(part), "{link_prefix}: {part:?} is not in {notice:?}");
    }
    // The longest expected error message is the one that lists the protocols.
    assert!(notice.chars().count() < 400, "{link_prefix}: error message is too long: {notice}");
    assert_usable(page);
}

fn assert_usable(page: &Page) {
    let before = page.state();
    page.step_event(true);
    page.wait_for("a step", |state| state["events"].as_f64() > before["events"].as_f64());
    page.find("button", "Close").click();
    page.wait_until("the notice to close", "return document.querySelector('.notice') === null");
    assert_eq!(page.evaluate(FITS_VIEWPORT), json!(true));
}

const FITS_VIEWPORT: &str = "return document.documentElement.scrollWidth <= innerWidth";

fn unknown_protocol_is_rejected(shared: &mut SharedPage) {
    assert_rejected(shared, "1.nosuch.n5~400.end", &["character 3", "nosuch"]);
}

fn unknown_version_is_rejected(shared: &mut SharedPage) {
    assert_rejected(shared, "7.raft.n5", &["character 1", "7"]);
}

fn truncated_link_is_rejected(shared: &mut SharedPage) {
    assert_rejected(shared, "1.raft.n5~400.cut.AB-", &["character 19", "nodes"]);
    assert_rejected(shared, "1.raft.n5~400.X", &["character"]);
}

fn oversized_link_is_rejected(shared: &mut SharedPage) {
    assert_rejected(shared, &format!("1.raft.n5{}", "~400.crash.A".repeat(8_500)), &["8000"]);
}

fn excessive_node_count_is_rejected(shared: &mut SharedPage) {
    assert_rejected(shared, "1.raft.n1000000000", &["character 8", "64"]);
}

fn time_overflow_is_rejected(shared: &mut SharedPage) {
    let time = format!("1{}", "0".repeat(30));
    assert_rejected(shared, &format!("1.raft.n5~{time}.crash.A"), &["character 11"]);
}

fn invalid_utf8_is_rejected(shared: &mut SharedPage) {
    assert_rejected(shared, "1.raft.n5~400.crash.%ff%fe", &["UTF-8", "%ff"]);
}

fn unknown_action_is_rejected(shared: &mut SharedPage) {
    assert_rejected(shared, "1.raft.n5~400.explode.A", &["character 15", "explode"]);
}

#[test]
fn title_is_escaped() {
    let xss_payload = "%3Cimg%20src%3Dx%20onerror%3D%22document.title%3D'broken'%22%3E%3Cscript%3E";
    let page = PageBuilder::new(&format!("{}&t={xss_payload}", run_fragment(IDLE_CLUSTER))).open();
    page.wait_until(
        "the title rendered as literal text",
        "return document.body.innerText.includes('<img src=x onerror=')",
    );
    assert_eq!(page.evaluate("return document.images.length"), json!(0));
    page.wait_until(
        "the same text in document.title",
        "return document.title.includes('<img src=x')",
    );
    page.share("Embed");
    let code = page.find("textbox", "Embed").property("value").unwrap_or_default();
    assert!(!code.contains("<img"), "{code}");
}

#[test]
fn unknown_option_shows_warning() {
    let page = PageBuilder::new("#/lab?s=1.raft.n5.zebra~200.end").open();
    let notice = notice_text(&page);
    assert!(notice.contains("zebra"), "{notice}");
    assert_eq!(page.state()["time"].as_f64(), Some(200.0));
}

#[test]
fn error_is_localized() {
    let page = PageBuilder::new("#/lab?s=1.nosuch.n5").chinese().reduced_motion().open();
    let notice = notice_text(&page);
    assert!(notice.contains("第 3 个字符"), "{notice}");
}

#[test]
fn unknown_route_falls_back_to_default() {
    for target in ["#/nowhere", "#%%%", "?s=", "#/lab?preset=raft/nosuch", "#/lab?p=nosuch"] {
        let page = PageBuilder::new(target).reduced_motion().open();
        let state = page.state();
        assert!(state["nodes"].as_array().is_some_and(|nodes| !nodes.is_empty()), "{target}");
        if target == "#/nowhere" {
            assert!(notice_text(&page).contains("Page not found"));
        }
    }
}

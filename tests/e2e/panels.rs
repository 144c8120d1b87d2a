//! Tests for the side panel, the gallery and shareable links.

use serde_json::json;

use crate::gallery::advance_to_last_step;
use crate::page::{Key, PageBuilder};
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::tiers::sample;

tests_in_one_page! {
    node_can_be_crashed_and_restarted_from_the_panel,
    a_message_can_be_dropped_without_a_mouse,
    new_run_uses_changed_settings,
    invalid_request_shows_error_and_is_not_sent,
    parse_error_highlights_its_location,
    title_is_not_parsed_as_html,
    an_example_opens_on_enter,
    invalid_api_calls_throw_errors,
    calculator_updates_on_input,
}

/// A run with two leaders, one on each side of a network partition.
const PARTITION: &str =
    "#/lab?s=1.raft.n5.c2.x20240611~400.X.L.S5~1000.cut.AB-CDE~1600.Y.B.S3~1880.end";

/// A script that gets the run's link from the scripting API.
const GET_LINK: &str = "return window.quorate.link()";

fn node_can_be_crashed_and_restarted_from_the_panel(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new(PARTITION).reduced_motion());
    page.more("Cluster overview");
    page.find("button", "B").click();
    page.find("heading", "B");
    page.find("button", "Crash").click();
    page.find("button", "Restart").click();
    page.find("button", "Crash");
    let link = page.evaluate(GET_LINK).to_string();
    assert!(link.contains("1880.crash.B~1880") && link.contains(".start.B"), "{link}");
    page.audit_in_full_tier();
}

fn a_message_can_be_dropped_without_a_mouse(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new(PARTITION).reduced_motion());
    page.wait_until("the scripting API", "return 'quorate' in window");
    let first = page.evaluate(
        "const [first] = window.quorate.state().messages
             .sort((one, other) => one.arrives - other.arrives);
         return [first.id, first.from, first.to];",
    );
    page.tab("Messages");
    let text = |index: usize| first[index].as_str().unwrap_or_default().to_owned();
    page.find("button", &format!("Drop: {} → {}", text(1), text(2))).press("\u{e007}");
    let dropped = format!("drop.{}", text(0));
    page.wait_until(
        "the message to be dropped",
        &format!("return window.quorate.link().includes('{dropped}')"),
    );
}

#[test]
fn injected_bug_violates_its_property() {
    let page = PageBuilder::new("#/lab?p=raft").reduced_motion().open();
    page.wait_until("the scripting API", "return 'quorate' in window");
    page.tab("Properties");
    page.find("button", "Show counterexample").click();
    advance_to_last_step(&page);
    page.wait_until(
        "the violated property",
        "return window.quorate?.state().properties.some(({ standing }) => standing === 'broken')",
    );
    page.audit_in_full_tier();
}

fn new_run_uses_changed_settings(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new(PARTITION).reduced_motion());
    page.wait_until("the scripting API", "return 'quorate' in window");
    page.tab("Settings");
    for (name, value) in [("Nodes", "7"), ("Maximum timer delay", "200")] {
        let field = page.find_by_prefix("textbox", name);
        field.clear();
        field.press(&format!("{value}\u{e004}"));
    }
    page.find("button", "Start new run").click();
    page.wait_until("the new run", "return window.quorate?.state().nodes.length === 7");
    let link = page.evaluate(GET_LINK).to_string();
    assert!(link.contains(".n7.") && link.contains(".J200u"), "{link}");
    page.tab("Settings");
    let timer_delay = page.find_by_prefix("textbox", "Maximum timer delay");
    assert_eq!(timer_delay.property("value").as_deref(), Some("200"));
    page.audit_in_full_tier();
}

fn invalid_request_shows_error_and_is_not_sent(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new(PARTITION).reduced_motion());
    page.more("Cluster overview");
    page.find("button", "B").click();
    page.select(".side-body details");
    page.evaluate("document.querySelector('.side-body details').open = true");
    let value = page.find("textbox", "Value");
    value.clear();
    value.press("seven");
    page.wait_until(
        "the validation error",
        "return document.querySelector('[role=alert]')?.textContent.includes('must be an integer')",
    );
    page.select(".request .is-primary:disabled");
}

fn parse_error_highlights_its_location(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/gallery"));
    page.select(".gallery-open");
    page.evaluate("document.querySelector('.gallery-open').open = true");
    let field = page.find("textbox", "Link or script");
    field.press("1.raft.n5~400.explode.A");
    page.find("button", "Open").click();
    page.wait_until(
        "the highlighted error location",
        "return document.querySelector('[role=alert] mark')?.textContent === 'explode'",
    );
    page.audit_in_full_tier();
}

#[test]
fn invalid_url_leaves_page_usable() {
    for link in sample(
        1,
        ["1.nosuch.n5", "2.raft.n5", "1.raft.n1000000000", "1.raft~%ff", "1.raft~9e99.end"],
    ) {
        let page = PageBuilder::new(&format!("#/lab?s={link}")).reduced_motion().open();
        page.find("button", "Close");
        page.wait_until("a run", "return window.quorate?.state().nodes.length > 0");
    }
}

fn title_is_not_parsed_as_html(shared: &mut SharedPage) {
    let title = "%3Cimg%20src=x%20onerror=document.title='broken'%3E";
    let page = shared.open(PageBuilder::new(&format!("{PARTITION}&t={title}")).reduced_motion());
    page.find("button", "Share").click();
    page.find("dialog", "Share");
    assert_eq!(page.evaluate("return document.querySelectorAll('img').length"), json!(0));
    page.audit_in_full_tier();
}

#[test]
fn shared_link_restores_time_and_state() {
    let page = PageBuilder::new(PARTITION).reduced_motion().open();
    page.find("button", "Share").click();
    let link = page.find("textbox", "Link").property("value").unwrap_or_default();
    let digest = "return window.quorate.state().digest";
    let expected_digest = page.evaluate(digest);
    page.navigate("about:blank");
    page.navigate(&link);
    page.wait_until("the run", "return window.quorate?.state().time === 1880");
    assert_eq!(page.evaluate(digest), expected_digest);
}

fn an_example_opens_on_enter(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/gallery"));
    page.select(".path ol a").press("\u{e007}");
    page.wait_until("a run", "return window.quorate?.state().nodes.length > 0");
    page.audit_in_full_tier();
}

fn invalid_api_calls_throw_errors(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new(PARTITION).reduced_motion());
    page.wait_until("the scripting API", "return 'quorate' in window");
    let threw_errors = page.evaluate(
        "return [['load', 'zzz'], ['load', 5], ['seek', -1], ['seek', NaN], ['seek', 'x']]
             .map(([name, argument]) => {
                 try { window.quorate[name](argument); return 'no error'; }
                 catch (error) { return error instanceof Error; }
             });",
    );
    assert_eq!(threw_errors, json!([true, true, true, true, true]));
}

fn calculator_updates_on_input(shared: &mut SharedPage) {
    let page = shared.open_run("nwr w0\n100 end");
    page.tab("Settings");
    page.wait_for_panel_text("The read misses the write in 0 of 9 quorum pairs.");
    page.select(".calculator input").overwrite("1", Key::Enter);
    page.wait_for_panel_text("The read misses the write in 3 of 9 quorum pairs.");
    page.audit_in_full_tier();
}

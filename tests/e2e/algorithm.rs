//! Tests for the Algorithm tab: highlighting, breakpoints, bug toggles and the Rust source view.

use fantoccini::key::Key;

use crate::page::{Page, PageBuilder};
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::simulator::{IDLE_CLUSTER, open};

tests_in_one_page! {
    breakpoint_shows_its_node_while_another_is_followed,
    bug_switch_injects_the_bug_and_finds_a_failing_run,
    lesson_step_links_to_its_line_on_a_phone,
    listing_follows_the_settings,
    extension_appears_when_the_run_uses_it,
}

/// A scenario in which node B has just started an election. Its RequestVote messages are in flight.
const ELECTION: &str = "raft n5 c0 x1 d10-20\n100 fire B election\n105 end";

fn show_tab(page: &Page) {
    page.find("tab", "Algorithm").click();
    page.select(".algorithm .handler");
}

fn wait_for_text(page: &Page, selector: &str, text: &str) {
    let script =
        format!("return !!document.querySelector({selector:?})?.textContent.includes({text:?})");
    page.wait_until(text, &script);
}

#[test]
fn breakpoint_pauses_at_its_line_in_both_notations() {
    let page = open(ELECTION);
    show_tab(&page);
    wait_for_text(&page, ".is-current", "role ← candidate");
    page.select(".algorithm select").press("Node D");
    page.select(".breakpoint[aria-label*='own last entry']").press(&Key::Down);
    page.press(&Key::Enter);
    page.evaluate("window.quorate.play()");
    wait_for_text(&page, ".algorithm-status", "Paused at a breakpoint");
    wait_for_text(&page, ".is-current", "D votes for B in term 1");
    wait_for_text(&page, ".handler:has(.is-current) header", "RequestVote from B");
    page.assert_accessible();

    page.find("button", "Rust").click();
    wait_for_text(&page, ".is-current:has([aria-pressed=true])", "cx.rule(&rules::GRANTS_VOTE");
    wait_for_text(&page, ".code-row:has(.bug-switch[title^='r6:'])", "bug r6 (disabled)");
    page.audit_in_full_tier();
    page.step_event(false);
    wait_for_text(&page, ".is-current", "cx.rule(&rules::STARTS,");
}

fn breakpoint_shows_its_node_while_another_is_followed(shared: &mut SharedPage) {
    let page = shared.open_run(ELECTION);
    show_tab(page);
    page.select(".breakpoint[aria-label*='votedFor ← candidate']").press(&Key::Enter);
    page.select(".algorithm select").press("Node B");
    page.evaluate("window.quorate.play()");
    wait_for_text(page, ".is-current", "votes for B in term 1");
}

fn bug_switch_injects_the_bug_and_finds_a_failing_run(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    show_tab(page);
    page.select(".bug-switch[title^='r6:']").press(&Key::Enter);
    wait_for_text(page, ".has-bug", "Can violate LeaderCompleteness");
    assert!(page.script().contains("r6"), "{}", page.script());
    page.audit_in_full_tier();
    page.select(".bug-note button").press(&Key::Enter);
    wait_for_text(page, ".trace-verdict", "violated");
}

fn lesson_step_links_to_its_line_on_a_phone(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/lab?preset=raft/figure-8&stop=3").phone());
    page.select(".story-strip .line-link").click();
    wait_for_text(page, ".is-current", "role ← leader");
    page.wait_until(
        "the line to scroll into view",
        "const line = document.querySelector('.is-current code');
         const { x, y } = line.getBoundingClientRect();
         return line.contains(document.elementFromPoint(x + 5, y + 5))",
    );
}

fn listing_follows_the_settings(shared: &mut SharedPage) {
    let mut has_pre_vote = |script: &str| {
        let page = shared.open_run(script);
        show_tab(page);
        page.select(".algorithm-body").text().contains("grant the pre-vote")
    };
    assert!(!has_pre_vote("raft n3\n10 end"));
    assert!(has_pre_vote("raft n3\n5 set prevote 1\n10 end"));
}

fn extension_appears_when_the_run_uses_it(shared: &mut SharedPage) {
    let mut shows_transfer = |actions: &str| {
        let page = shared.open_run(&format!("raft n3 c0\n10 fire A election\n{actions}600 end"));
        show_tab(page);
        let text = page.select(".algorithm-body").text();
        assert!(!text.contains("reconfigure()"), "{text}");
        text.contains("send TimeoutNow")
    };
    assert!(!shows_transfer(""));
    assert!(shows_transfer("300 order A transfer B\n"));
}

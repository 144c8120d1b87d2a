//! Tests for logical clocks and causality in the space-time diagram.

use fantoccini::key::Key;

use crate::page::{Page, PageBuilder};

/// A run in which two clients write to different nodes, and the nodes forward the updates to each
/// other.
const RUN: &str = "#/lab?s=1.direct-mail.n3.c2.d30-90.k0.w0~20.X.A.S1~60.Y.C.S2~250.end";

fn wait_for_status(page: &Page, text: &str) {
    let status = "document.querySelector('.clock-status')?.textContent";
    page.wait_until(text, &format!("return {status}?.includes('{text}') === true"));
}

#[test]
fn link_shows_vector_clocks_and_keys_select_events() {
    let page = PageBuilder::new("#/gallery").open();
    page.find("button", "Help");
    page.evaluate(&format!("location.hash = '{RUN}&clocks=vector'"));
    wait_for_status(&page, "[A, B, C, X, Y]");
    page.evaluate("document.querySelector('.space-time-host').focus()");
    // The last event is on node A. Go back to A's second event, which receives X's request.
    (0..4).for_each(|_| page.key(Key::Left));
    wait_for_status(&page, "on A A 2 B 0 C 0 X 1 Y 0");
    let bands = "return ['.past-lanes', '.future-lanes'].map(
        (side) => document.querySelector(side).getAttribute('d').split('Z').length - 1)";
    assert_eq!(page.evaluate(bands), serde_json::json!([2, 3]));
    page.audit_in_full_tier();

    page.find("button", "Lamport").click();
    wait_for_status(&page, "on A L 2");
    assert!(page.url().ends_with("clocks=lamport"), "{}", page.url());
    page.find("button", "Logical clocks").click();
    page.wait_until_gone("button", "Lamport");
    assert!(!page.url().contains("clocks"), "{}", page.url());
}

#[test]
fn lesson_link_shows_clocks_on_a_phone() {
    let page =
        PageBuilder::new("#/lab?preset=basic-paxos/simple&stop=4&clocks=lamport").phone().open();
    wait_for_status(&page, "max(local, received) + 1");
    // Focus must scroll the button out from behind the navigation bar.
    page.evaluate("document.querySelector('.clock-steps .button').focus()");
    page.find("button", "Select the previous event on this node").click();
    wait_for_status(&page, "L ");
    assert_eq!(page.evaluate("return document.documentElement.scrollWidth <= innerWidth"), true);
    page.audit_in_full_tier();
}

#[test]
fn lesson_controls_stay_in_view_with_the_diagram_open() {
    let is_usable = "const isExposed = (css) => [...document.querySelectorAll(css)].every((it) => {
            const { x, y, width, height } = it.getBoundingClientRect();
            return !width || it.contains(document.elementFromPoint(x + width / 2, y + height / 2));
        });
        scrollTo(0, 0);
        const canNavigate = isExposed('.story-continue, .is-embed .topbar .button');
        scrollTo(0, document.documentElement.scrollHeight);
        return canNavigate && isExposed('.story-continue, .clock-status, .clock-steps .button')
            && document.querySelector('.lab-stage').clientHeight >= 200";
    for query in ["embed=1&clocks=vector", "clocks=vector", "drawer=1"] {
        let page = PageBuilder::new(&format!("?{query}#/lab?preset=raft/partition&stop=3")).open();
        page.find_by_prefix("button", "Continue");
        if query == "drawer=1" {
            page.select(".story-details").click();
        }
        page.select(".space-time-host > svg");
        for (width, height) in [(1280, 800), (800, 480), (390, 844), (1920, 1080)] {
            page.resize(width, height);
            page.wait_until(&format!("usable controls: {query}, {width}×{height}"), is_usable);
        }
    }
}

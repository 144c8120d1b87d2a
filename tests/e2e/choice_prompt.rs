//! Tests for a script's prompts.

use quorate_scenario::{decode, link};

use crate::page::{Page, PageBuilder};

/// The timer's random choice falls between the first prompt and its answer.
const SCRIPT: &str = r#"custom n1
--- protocol ---
const PROTOCOL = #{ prompts: true };
fn on_start() { set_timer("noise", 1); ask(1, "Which <b>value</b>?", ["one", "two", "three"]); }
fn on_timer(name) { random(3); }
fn on_answer(subject, index) { ask(2, `After option ${index + 1}?`, ["stay", "leave"]); }
"#;

fn wait_for_link(page: &Page, action: &str) {
    page.wait_until(action, &format!("return location.hash.includes('{action}')"));
}

#[test]
fn the_run_waits_records_the_answer_and_asks_again_after_rewinding() {
    quorate_custom_protocol::install();
    let scenario = decode(SCRIPT, &[]).expect("the script should parse").scenario;
    let page = PageBuilder::new(&format!("#/lab?s={}&play=1", link(&scenario))).open();
    page.wait_for_text("You are A. Which <b>value</b>?");
    page.assert_accessible();
    page.press("3");
    page.wait_for_text("You are A. After option 3?");
    wait_for_link(&page, "choose.A.2");

    page.reload();
    page.wait_for_text("You are A. After option 3?");
    for _ in ["fire", "choose"] {
        page.step_event(false);
    }
    page.find("button", "two").click();
    page.wait_for_text("You are A. After option 2?");
    wait_for_link(&page, "choose.A.1");
    assert!(!page.url().contains("choose.A.2"));

    page.find("button", "stay").click();
    page.wait_for_text("You are A. After option 1?");
    page.find("button", "Play without asking").click();
    page.wait_until_gone("button", "stay");
}

//! End-to-end tests for playing and authoring lessons.

use quorate_catalog::DEFAULT_PROTOCOL;
use quorate_core::{Language, LessonPrompt};
use serde_json::json;

use crate::page::{Key, Page, PageBuilder};
use crate::simulator::{FIVE_NODES, IDLE_CLUSTER, run_fragment};

#[test]
fn tour_completes_with_space_bar() {
    let steps = DEFAULT_PROTOCOL.meta().examples[0].steps;
    for (language, width, height) in [
        (Language::English, 1280, 800),
        (Language::English, 360, 740),
        (Language::Chinese, 1280, 800),
        (Language::Chinese, 360, 740),
    ] {
        let builder = PageBuilder::new("").size(width, height);
        let is_chinese = language == Language::Chinese;
        let page = if is_chinese { builder.chinese() } else { builder }.open();
        let tour = if is_chinese { "1 分钟快速入门" } else { "Take the 1-minute tour" };
        page.find("link", tour).click();
        for step in steps {
            if let Some(LessonPrompt::Question { question, .. }) = step.prompt {
                page.find("heading", question.as_str(language));
                page.press(" ");
            }
            page.find("heading", step.title.as_str(language));
            let covered_nodes = page.evaluate(COVERED_NODES);
            assert_eq!(covered_nodes, json!([]), "{}: {width} pixels", step.trigger);
            page.press(" ");
        }
        page.find("button", if is_chinese { "返回教程" } else { "Back to lesson" });
    }
}

/// JavaScript that lists the nodes and clients that are hidden behind the lesson card.
const COVERED_NODES: &str = "
    const card = document.querySelector('.story-card.is-placed')?.getBoundingClientRect();
    if (!card) return [];
    const overlaps = (it) => it.left < card.right && card.left < it.right
        && it.top < card.bottom && card.top < it.bottom;
    return [...document.querySelectorAll('#stage [data-node] .body')]
        .filter((body) => overlaps(body.getBoundingClientRect()))
        .map((body) => body.parentElement.dataset.node)";

#[test]
fn lesson_resumes_after_exploring() {
    let page = PageBuilder::new("#/lab?preset=raft/three").open();
    page.find("heading", "A requests votes");
    page.assert_accessible();
    let digest_before = page.state()["digest"].clone();
    page.find("button", "Explore freely").click();
    page.click_node_menu_item("B", "Crash");
    page.wait_for("a crash", |state| state["nodes"][1]["status"] == json!("crashed"));
    page.find("button", "Back to lesson").click();
    page.find("heading", "A requests votes");
    assert_eq!(page.state()["digest"], digest_before, "the run should be restored");
    page.find("button", "Continue").click();
    page.find("heading", "A is the leader of term 1");
    page.find("button", "Back").click();
    page.find("heading", "A requests votes");
}

#[test]
fn wrong_answer_shows_correct_answer() {
    let page = PageBuilder::new("#/lab?preset=raft/election").open();
    page.find("heading", "The first timeout starts an election");
    page.key(Key::PageDown);
    page.find("heading", "One vote per term");
    page.key(Key::PageDown);
    page.find("heading", "If there were several candidates, how many could be elected in term 1?");
    page.assert_accessible();
    page.press("1");
    page.find("heading", "Three of five votes win the election");
    let outcome = page.select(".story-outcome").text();
    assert!(outcome.contains("Incorrect: Two"), "{outcome}");
    assert!(outcome.contains("Answer: One"), "{outcome}");
}

#[test]
fn completing_task_advances_lesson() {
    let page = PageBuilder::new("#/lab?preset=raft/re-election").open();
    page.find("heading", "Normal operation");
    page.find("button", "Continue").click();
    page.find("heading", "Crash the leader, A.");
    page.find("button", "Do it for me");
    page.find_by_prefix("image", "Node A,").click();
    page.find("menuitem", "Crash").click();
    page.find("heading", "The leader crashes");
}

#[test]
fn wrong_action_can_be_undone() {
    // Reduced motion disables autoplay, so the title card stays visible.
    let page = PageBuilder::new("#/lab?preset=raft/partition").reduced_motion().open();
    page.find("heading", "Network partition and split brain");
    page.find("button", "Continue").click();
    page.find("heading", "B is the leader of term 1");
    page.key(Key::PageDown);
    page.find("heading", "Cut A and B off from the other servers.");
    page.find_by_prefix("image", "Node B,").click();
    page.find("menuitem", "Isolate").click();
    page.find("heading", "The lesson cannot continue");
    page.assert_accessible();
    page.find("button", "Undo").click();
    page.find("heading", "Cut A and B off from the other servers.");
    page.find("button", "Do it for me").click();
    page.find("heading", "The network is partitioned");
    page.key(Key::PageUp);
    page.find("heading", "B is the leader of term 1");
}

/// Playback normally pauses on a violation, but in a lesson it continues to the next step.
#[test]
fn violation_does_not_end_lesson() {
    let page = PageBuilder::new("#/lab?preset=vs/raft-rule&stop=2").open();
    page.find("heading", "E wins both elections");
    page.find("button", "Continue").click();
    page.find("heading", "E overwrites entry 2");
    page.find("button", "Finish");
}

#[test]
fn lesson_step_can_be_embedded() {
    let page = PageBuilder::new("#/gallery").open();
    page.find_by_prefix("link", "Network partition and split brain").click(); // first click
    page.find("heading", "B is the leader of term 1");
    page.find("button", "Share").click(); // second click
    page.find("button", "Copy embed code").click(); // third click
    let before = page.state();
    let code = page.find("textbox", "Embed").property("value").unwrap_or_default();
    assert!(code.contains("title=\"Network partition and split brain\""), "{code}");
    let source = code.split_once("src=\"").and_then(|(_, rest)| rest.split_once('"'));
    let (source, _) = source.expect("the embed code should have a src attribute");
    let path = source.split_once("/any/").map_or("", |(_, path)| path);
    let host = format!(
        "<!doctype html><html lang=\"en\"><title>Course</title><link rel=\"icon\" href=\"data:,\">
         <iframe src=\"/any/{path}\" title=\"Raft\" width=\"600\" height=\"480\"></iframe></html>"
    );
    drop(page);
    let course = PageBuilder::new("/course.html").with_page("/course.html", &host).open();
    course.enter_frame(0);
    assert_eq!(course.state()["digest"], before["digest"], "the embedded state should match");
    course.select("[aria-label=Play]");
}

#[test]
fn lesson_card_covers_no_node() {
    const VISIBLE_NODES: &str = "
        const card = document.querySelector('.story-card').getBoundingClientRect();
        return [...document.querySelectorAll('.stage .node')]
            .map((node) => node.getBoundingClientRect())
            .filter((node) => node.right <= card.left || node.left >= card.right
                || node.bottom <= card.top || node.top >= card.bottom).length";
    for (query, width, height) in
        [("", 1920, 1080), ("", 1280, 800), ("", 390, 844), ("?ui=slide", 1920, 1080)]
    {
        let url = format!("{query}#/lab?preset=raft/partition&stop=3");
        let page = PageBuilder::new(&url).size(width, height).reduced_motion().open();
        page.select(".story-card.is-placed");
        page.state();
        page.wait_until(
            &format!("five uncovered nodes in {url} at {width} px"),
            &format!("{VISIBLE_NODES} === 5"),
        );
    }
}

/// Waits until the lesson card shows this text.
fn wait_for_card(page: &Page, text: &str) {
    let script = format!("return document.querySelector('.story-card')?.innerText === '{text}'");
    page.wait_until(text, &script);
}

#[test]
fn authored_lesson_is_stored_in_link() {
    let page = PageBuilder::new(&run_fragment(IDLE_CLUSTER)).open();
    page.find("button", "Add a step here").click();
    page.find("textbox", "Text").press("B leads: 100 % sure, #1 & \"first\".");
    page.assert_accessible();
    page.wait_until("the URL to update", "return location.hash.includes('.say.')");
    let lesson_url = page.url();
    page.reload();
    wait_for_card(&page, "B leads: 100 % sure, #1 & \"first\".");
    assert_eq!(page.state()["time"], json!(150));
    drop(page);

    let fragment = lesson_url.split_once('#').map_or("", |(_, fragment)| fragment);
    let embedded = PageBuilder::new(&format!("?embed=1#{fragment}")).size(600, 480).open();
    embedded.find("button", "Continue").click();
    wait_for_card(&embedded, "B leads: 100 % sure, #1 & \"first\".");
    embedded.assert_accessible();
}

#[test]
fn presentation_mode_supports_clicker() {
    let page = PageBuilder::new("#/lab?preset=raft/three").open();
    page.find("heading", "A requests votes");
    page.find("button", "Present").click();
    let buttons = "return [...document.querySelectorAll('button')]
        .every((button) => !button.checkVisibility())";
    page.wait_until("the buttons to be hidden", buttons);
    page.key(Key::PageDown);
    page.find("heading", "A is the leader of term 1");
    page.key(Key::PageUp);
    page.find("heading", "A requests votes");
    page.key(Key::Escape);
    page.find("button", "Continue");
    drop(page);

    let page = PageBuilder::new(&run_fragment(FIVE_NODES)).open();
    page.find("button", "Present").click();
    page.wait_until("a slide", "return document.querySelector('.is-slide') !== null");
    let before = page.state()["time"].as_f64();
    page.key(Key::PageUp);
    page.wait_for("the previous marker", |state| state["time"].as_f64() < before);
}

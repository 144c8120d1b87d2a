//! End-to-end tests for playing and authoring lessons.

use quorate_catalog::next_example;
use quorate_core::Language;
use quorate_core::Language::English;
use quorate_lesson::{LessonContent, LessonPrompt};
use serde_json::json;

use crate::page::{Key, Page, PageBuilder};
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::simulator::{FIVE_NODES, IDLE_CLUSTER, run_fragment};
use crate::tiers::sample;

tests_in_one_page! {
    the_cluster_reacts_to_the_fault_that_the_tour_invites,
    wrong_answer_appears_with_its_question_and_explanation,
    a_link_to_a_step_shows_no_answer_to_a_question_that_was_not_asked,
    completing_task_advances_lesson,
    wrong_action_can_be_undone,
    the_editor_keeps_a_question_across_types_and_undoes_a_deletion,
}

pub(crate) fn lesson(name: &str) -> &'static LessonContent {
    quorate_catalog::example(name).expect("the lesson should exist").lesson()
}

impl Page {
    /// Continues from the opening of a built-in lesson to its first step.
    pub(crate) fn start_lesson(&self, name: &str) {
        self.wait_for_strip(lesson(name).summary.as_str(English));
        self.wait_until_settled();
        self.play_frames(2);
        assert_eq!(self.state()["time"].as_f64(), Some(0.0), "the opening should wait");
        self.find("button", "Continue").click();
        self.wait_for_step(name, 1);
    }

    /// Waits for a step of a built-in lesson. Step numbers start at 1.
    pub(crate) fn wait_for_step(&self, name: &str, number: usize) {
        self.find("heading", lesson(name).steps[number - 1].heading.as_str(English));
    }

    /// Waits for the question or task that precedes a step.
    pub(crate) fn wait_for_prompt(&self, name: &str, number: usize) {
        let prompt = lesson(name).steps[number - 1].prompt.as_ref();
        let text = prompt.map(LessonPrompt::text).expect("the step should have a prompt");
        self.wait_for_strip(text.as_str(English));
    }

    /// Waits until the strip's main text is exactly this one.
    pub(crate) fn wait_for_strip(&self, text: &str) {
        let shown = "document.querySelector('.story-text')?.textContent";
        self.wait_until(text, &format!("return {shown} === {}", json!(text)));
    }
}

#[test]
fn space_bar_leads_through_the_tour_to_the_next_lesson() {
    let tour = quorate_catalog::example("raft/tour").expect("the tour should exist");
    for (language, width, height) in sample(
        1,
        [
            (Language::Chinese, 360, 740),
            (English, 1280, 800),
            (English, 360, 740),
            (Language::Chinese, 1280, 800),
        ],
    ) {
        let url = format!("?lang={}#/lab?preset=raft/tour", language.tag());
        let page = PageBuilder::new(&url).size(width, height).reduced_motion().open();
        page.wait_for_strip(tour.summary().as_str(language));
        page.state();
        let strip = page.select(".story-strip").rectangle();
        let (_, top, _, height) = page.select(".lab-stage").rectangle();
        assert!(top + height <= strip.1 + 1.0, "the strip covers the picture");
        page.press(" ");
        for step in &tour.lesson().steps {
            if let Some(prompt) = step.prompt.as_ref().map(LessonPrompt::text) {
                page.wait_for_strip(prompt.as_str(language));
                page.press(" ");
            }
            page.wait_for_strip(step.text.as_str(language));
            assert_eq!(page.select(".story-strip").rectangle(), strip, "{}", step.id);
            page.press(" ");
        }
        page.wait_for_strip(tour.lesson().takeaway.as_str(language));
        page.press(" ");
        let next = next_example(tour).expect("a lesson should follow the tour");
        page.wait_for_strip(next.summary().as_str(language));
    }
}

fn the_cluster_reacts_to_the_fault_that_the_tour_invites(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/lab?preset=raft/tour&stop=8"));
    page.wait_for_text("select a server to crash it");
    page.wait_until_settled();
    page.find_by_prefix("button", "Node A,").click();
    page.find("menuitem", "Crash").click();
    for text in ["candidate", "becomes the leader", "Writes can commit."] {
        page.wait_for_text(text);
    }
    assert!(page.select(".run-outcome").text().contains("B leads"));
    page.select("#stage:focus");
    page.find("button", "Back to lesson").click();
    page.wait_for_step("raft/tour", 8);
    assert_eq!(page.state()["nodes"][0]["status"], "up");
}

fn wrong_answer_appears_with_its_question_and_explanation(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/lab?preset=raft/election"));
    page.start_lesson("raft/election");
    page.key(Key::PageDown);
    page.wait_for_step("raft/election", 2);
    page.key(Key::PageDown);
    page.wait_for_prompt("raft/election", 3);
    page.assert_accessible();
    page.evaluate(
        "window.counts = [];
        const counter = document.querySelector('.story-progress b');
        new MutationObserver(() => counts.push(counter.textContent))
            .observe(counter, { subtree: true, childList: true, characterData: true })",
    );
    let question = lesson("raft/election").steps[2].prediction().expect("a question");
    let position = question.shown_choices().position(|(index, _)| index == 0).expect("a choice");
    page.press(&(position + 1).to_string());
    page.wait_for_step("raft/election", 3);
    assert_eq!(page.evaluate("return counts"), json!([]), "the counter should stay at step 3");
    let outcome = page.select(".story-outcome").text();
    let [wrong, right] =
        [Some(0), question.correct()].map(|it| &question.choices[it.expect("a choice")]);
    let [question, chosen, explanation, answer] =
        [&question.text, &wrong.text, &wrong.explanation, &right.text].map(|it| it.as_str(English));
    assert_eq!(outcome, format!("{question} Incorrect: {chosen} {explanation} Answer: {answer}"));
}

fn a_link_to_a_step_shows_no_answer_to_a_question_that_was_not_asked(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/lab?preset=raft/election&stop=3"));
    page.wait_for_step("raft/election", 3);
    assert_eq!(page.evaluate("return document.querySelector('.story-outcome')"), json!(null));
}

fn completing_task_advances_lesson(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/lab?preset=raft/re-election"));
    page.start_lesson("raft/re-election");
    page.find("button", "Continue").click();
    page.wait_for_prompt("raft/re-election", 2);
    page.find("button", "Do it for me");
    page.wait_until_settled();
    page.find_by_prefix("button", "Node A,").click();
    page.find("menuitem", "Crash").click();
    page.wait_for_step("raft/re-election", 2);
}

fn wrong_action_can_be_undone(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/lab?preset=raft/partition").reduced_motion());
    page.find("heading", "Network partition and split brain");
    page.find("button", "Continue").click();
    page.wait_for_step("raft/partition", 1);
    page.key(Key::PageDown);
    page.wait_for_prompt("raft/partition", 2);
    page.wait_until_settled();
    page.find_by_prefix("button", "Node B,").click();
    page.find("menuitem", "Isolate").click();
    page.find("heading", "The lesson cannot continue");
    page.audit_in_full_tier();
    page.find("button", "Undo").click();
    page.wait_for_prompt("raft/partition", 2);
    page.find("button", "Do it for me").click();
    page.wait_for_step("raft/partition", 2);
    page.key(Key::PageUp);
    page.wait_for_step("raft/partition", 1);
}

/// Playback normally pauses on a violation, but in a lesson it continues to the next step.
#[test]
fn lesson_step_can_be_embedded() {
    let page = PageBuilder::new("#/gallery").open();
    page.find_by_prefix("link", "Network partition and split brain").click();
    page.start_lesson("raft/partition");
    page.share("Embed");
    page.find("button", "Copy embed code").click();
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
fn authored_lesson_is_stored_in_link() {
    let page = PageBuilder::new(&run_fragment(IDLE_CLUSTER)).open();
    page.more("Add a step here");
    page.find("textbox", "Text").press("B leads: 100 % sure, #1 & \"first\".");
    page.audit_in_full_tier();
    page.wait_until("the URL to update", "return /[.]say[.].*first_22_2e/.test(location.hash)");
    let lesson_url = page.url();
    page.reload();
    page.wait_for_strip("B leads: 100 % sure, #1 & \"first\".");
    assert_eq!(page.state()["time"], json!(150));
    drop(page);

    let fragment = lesson_url.split_once('#').map_or("", |(_, fragment)| fragment);
    let embedded = PageBuilder::new(&format!("?embed=1#{fragment}")).size(600, 480).open();
    embedded.find("button", "Continue").click();
    embedded.wait_for_strip("B leads: 100 % sure, #1 & \"first\".");
    embedded.audit_in_full_tier();
}

#[test]
fn presentation_mode_supports_clicker() {
    let page = PageBuilder::new("#/lab?preset=raft/three").open();
    page.start_lesson("raft/three");
    page.find("button", "Present").click();
    let buttons = "return [...document.querySelectorAll('button')]
        .every((button) => !button.checkVisibility())";
    page.wait_until("the buttons to be hidden", buttons);
    page.key(Key::PageDown);
    page.wait_for_step("raft/three", 2);
    page.wait_until("the step in the URL", "return location.hash.includes('stop=2')");
    page.key(Key::PageUp);
    page.wait_for_step("raft/three", 1);
    page.key(Key::Escape);
    page.find("button", "Continue");
    drop(page);

    let page = PageBuilder::new(&run_fragment(FIVE_NODES)).open();
    page.find("button", "Menu").click();
    page.find("button", "Present").click();
    page.wait_until("a slide", "return document.querySelector('.is-slide') !== null");
    let before = page.state()["time"].as_f64();
    page.key(Key::PageUp);
    page.wait_for("the previous marker", |state| state["time"].as_f64() < before);
}

mod smoke {
    use super::*;

    #[test]
    fn lesson_resumes_after_exploring() {
        let page = PageBuilder::new("#/lab?preset=raft/three").open();
        page.start_lesson("raft/three");
        page.audit_in_full_tier();
        let digest_before = page.state()["digest"].clone();
        page.find("button", "Explore freely").click();
        page.click_node_menu_item("B", "Crash");
        page.wait_for("a crash", |state| state["nodes"][1]["status"] == json!("crashed"));
        page.find("button", "Back to lesson").click();
        page.wait_for_step("raft/three", 1);
        assert_eq!(page.state()["digest"], digest_before, "the run should be restored");
        page.find("button", "Continue").click();
        page.wait_for_step("raft/three", 2);
        page.find("button", "Back").click();
        page.wait_for_step("raft/three", 1);
    }
}

#[test]
fn teachers_lesson_shows_its_introduction_at_step_1_and_its_files_warnings() {
    let page = PageBuilder::new("#/lab?s=1.raft.n3~0.intro.Welcome~200.say.Look&stop=1").open();
    page.wait_for_strip("Look");
    page.wait_for_text("Welcome");
    let file = "raft n3\n200 heading Ballot #2\n200 say Node_42";
    crate::progress::drop_file(&page, "lesson.txt", file);
    page.wait_for_text("line 2, column 20");
    page.select(".notice button").click();
    page.wait_for_text("line 3, column 13");
}

fn the_editor_keeps_a_question_across_types_and_undoes_a_deletion(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/lab?s=1.raft.n3.c1.x1.w0~400.crash.A~500.end"));
    page.more("Add a step here");
    page.find("button", "Question").click();
    page.find("textbox", "Question").press("Who leads?");
    let question = || page.find("textbox", "Question").property("value");
    page.find("button", "Text only").click();
    page.wait_until_gone("textbox", "Question");
    page.find("button", "Question").click();
    assert_eq!(question().as_deref(), Some("Who leads?"));

    page.find("button", "Delete step 1").click();
    page.wait_until_gone("textbox", "Question");
    page.select(".lesson-editor .is-undo").click();
    assert_eq!(question().as_deref(), Some("Who leads?"));
    page.wait_for_action("crash A");
    page.find("button", "Redo");

    // The second click of a double-click on Undo can land on Redo.
    page.evaluate(
        "document.querySelector('.lesson-editor [aria-label=Redo]')
             .dispatchEvent(new MouseEvent('click', { bubbles: true, detail: 2 }))",
    );
    page.flush_effects();
    assert!(page.has("textbox", "Question"));
}

//! End-to-end tests for the introductory course.

use quorate_catalog::{ActivityKind, COURSE, COURSE_ASSIGNMENTS, Chapter, Place};
use quorate_core::Language;
use quorate_lesson::{LessonPrompt, LessonText};
use quorate_test_tiers::by_tier;
use serde_json::json;

use crate::page::{Key, Page, PageBuilder};

/// An input that advances the course.
enum Input {
    Continue,
    /// Choices are numbered from 1.
    Choose(usize),
    PerformTask,
}

/// Waits until the strip shows a text, and checks that the reader need not scroll.
fn wait_for_text(page: &Page, phrase: &LessonText, language: Language) {
    const FITS: &str = "
        const strip = document.querySelector('.story-strip');
        if (!strip?.textContent.includes(arguments[0])) return null;
        return strip.scrollHeight <= strip.clientHeight + 1
            && document.documentElement.scrollWidth <= innerWidth";
    let text = phrase.as_str(language);
    let fits = page.wait(|| page.evaluate_with(FITS, vec![json!(text)]).as_bool());
    assert_eq!(fits, Some(true), "{text}");
}

/// Plays the chapters, with a wrong answer to every question.
fn complete_chapters(page: &Page, language: Language, send: impl Fn(Input)) {
    let count = by_tier(1, COURSE.chapters().count());
    let wait_for = |phrase| wait_for_text(page, phrase, language);
    for example in COURSE.chapters().take(count).flat_map(Chapter::examples) {
        // These chapters lead into their weeks, and not to one another.
        if COURSE.later_chapters.iter().any(|it| it.id == example.id) {
            page.evaluate(&format!("location.hash = '#/learn/{}'", example.id));
        }
        let lesson = example.lesson();
        wait_for(&lesson.summary);
        page.wait_until_settled();
        send(Input::Continue);
        for step in &lesson.steps {
            match &step.prompt {
                Some(LessonPrompt::Question(question)) => {
                    let mut choices = (1..).zip(question.shown_choices().map(|(_, it)| it));
                    let (key, wrong) = choices.find(|(_, it)| !it.is_correct).expect("a choice");
                    wait_for(&question.text);
                    send(Input::Choose(key));
                    wait_for(&wrong.explanation);
                }
                Some(LessonPrompt::Task(task)) => {
                    wait_for(task);
                    send(Input::PerformTask);
                }
                None => {}
            }
            wait_for(&step.text);
            send(Input::Continue);
        }
        wait_for(&lesson.takeaway);
        let is_last = |it: &Chapter| it.lessons.last() == Some(&example.id);
        if !COURSE.chapters().skip(COURSE.introduction.chapters.len() - 1).any(is_last) {
            send(Input::Continue);
        }
    }
    if let Some(next) = COURSE.introduction.chapters.get(count) {
        wait_for(&next.examples().next().expect("a lesson").lesson().summary);
    }
    page.reload();
    page.evaluate("location.hash = '#/learn'");
    assert_eq!(completed_chapters(page), count.min(COURSE.introduction.chapters.len()));
}

pub(crate) fn completed_chapters(page: &Page) -> usize {
    page.select(".course-track");
    let count =
        page.evaluate("return document.querySelectorAll('.course-track .is-complete').length");
    count.as_u64().expect("a count") as usize
}

#[test]
fn course_completes_by_keyboard_in_english() {
    let page = PageBuilder::new("").size(390, 844).reduced_motion().open();
    // The app replaces the static link, which would lose the focus before the key arrives.
    page.wait_until_settled();
    page.find("link", "Start the course").press(&Key::Enter);
    complete_chapters(&page, Language::English, |input| match input {
        Input::Choose(number) => page.press(&number.to_string()),
        Input::Continue | Input::PerformTask => page.press(" "),
    });
}

#[test]
fn course_completes_by_touch_in_chinese() {
    let page = PageBuilder::new("#/learn").size(390, 844).reduced_motion().chinese().open();
    let tap = |selector: &str| {
        let target = page.select(selector);
        page.flush_layout();
        let (x, y) = target.center();
        for (kind, points) in [("touchStart", json!([{ "x": x, "y": y }])), ("touchEnd", json!([]))]
        {
            page.devtools(
                "Input.dispatchTouchEvent",
                json!({ "type": kind, "touchPoints": points }),
            );
        }
    };
    tap(".course-page .is-primary");
    complete_chapters(&page, Language::Chinese, |input| match input {
        Input::Continue => tap(".story-continue"),
        Input::Choose(number) => tap(&format!(".story-answers li:nth-child({number}) button")),
        Input::PerformTask => tap(".story-picture .mark"),
    });
}

const CONTINUE: &str = ".course-page .is-primary";

/// Opens the outline, and returns the target of its main button.
pub(crate) fn leave(page: &Page) -> String {
    page.evaluate("location.hash = '#/learn'");
    page.select(CONTINUE).attribute("href").expect("a link")
}

/// Moves on from the step that the URL names to the next one, past any question or task.
pub(crate) fn take_step(page: &Page) {
    let url = page.url();
    let (_, rest) = url.split_once("stop=").expect("the URL should name a step");
    let number: usize = rest.split('&').next().and_then(|it| it.parse().ok()).expect("a number");
    let is_at = |number: usize| {
        format!(
            "document.querySelector('.story-strip.is-step') !== null
            && document.querySelector('.story-progress b').textContent === 'Step {number}'"
        )
    };
    page.wait_until("the step", &format!("return {}", is_at(number)));
    let press = "document.querySelector('.story-continue').click()";
    page.wait_until("the next step", &format!("return {} || {press}", is_at(number + 1)));
}

/// Reads the open lesson to its end. The lower tiers jump to the last step, and press the final
/// button.
fn finish_lesson(page: &Page, name: &str) {
    const IS_FINISHED: &str =
        "return (localStorage['quorate-finished'] ?? '').split(' ').includes(arguments[0])";
    let is_finished = || page.evaluate_with(IS_FINISHED, vec![json!(name)]) == true;
    assert!(!is_finished(), "{name} came twice");
    page.select(".story-continue");
    if by_tier(true, false) {
        // No lesson has so many steps, so this opens the last one.
        page.evaluate("location.hash += (location.hash.includes('?') ? '&' : '?') + 'stop=99'");
        page.select(".story-progress .is-current-step:last-child");
    }
    let finished = page.wait(|| {
        if is_finished() {
            return Some(());
        }
        // Some lessons wait until the reader has chosen what a faulty node does.
        page.evaluate("document.querySelector('.choice-prompt button, .story-continue')?.click()");
        page.flush_effects();
        None
    });
    assert!(finished.is_some(), "{name} did not end");
}

/// Stores a solution, and leaves the outline, which reads the progress when it opens.
fn store_solution(page: &Page, exercise: &str) {
    let solve = "localStorage['quorate-progress'] ??= '';
        localStorage['quorate-progress'] += `${arguments[0]}\\t1.raft\\n`;
        location.hash = '#/gallery'";
    page.evaluate_with(solve, vec![json!(exercise)]);
    page.select(".path");
}

#[test]
fn a_reader_who_leaves_after_every_lesson_meets_each_one_once() {
    let page = PageBuilder::new("#/learn").reduced_motion().open();
    let mut read = Vec::new();
    for lesson in COURSE.introduction.chapters.iter().flat_map(Chapter::examples) {
        assert_eq!(leave(&page), format!("#/{}", lesson.file.name));
        page.select(CONTINUE).click();
        finish_lesson(&page, lesson.file.name);
        read.push(lesson.file.name);
    }

    let mut skips_lab = false;
    for place in std::iter::successors(Place::first(None), |place| place.next()) {
        let name = place.activity().name;
        // The lower tiers read two weeks, which have lessons, exercises and a lab.
        let is_sampled = by_tier([4, 5].contains(&place.week.number), true);
        match place.activity().kind {
            ActivityKind::Lesson if read.contains(&name) => {}
            ActivityKind::Lesson if !is_sampled => {
                let finish = "localStorage['quorate-finished'] += ` ${arguments[0]}`";
                page.evaluate_with(finish, vec![json!(name)]);
                skips_lab = false;
            }
            ActivityKind::Exercise if !is_sampled => store_solution(&page, name),
            // This reader writes no code, and opens the lesson after a lab by its own link.
            ActivityKind::LabStep => skips_lab = true,
            ActivityKind::Lesson if std::mem::take(&mut skips_lab) => {
                assert!(leave(&page).starts_with("#/editor/labs/"), "before {name}");
                page.evaluate_with("location.hash = arguments[0]", vec![json!(place.fragment())]);
                finish_lesson(&page, name);
            }
            ActivityKind::Lesson => {
                assert_eq!(leave(&page), place.fragment());
                page.select(CONTINUE).click();
                finish_lesson(&page, name);
            }
            ActivityKind::Exercise => {
                assert_eq!(leave(&page), place.fragment());
                store_solution(&page, name);
            }
        }
    }
    assert_eq!(leave(&page), "#/gallery");
    assert_eq!(completed_chapters(&page), COURSE.introduction.chapters.len());
}

#[test]
fn continue_returns_to_the_step_from_the_outline_and_the_home_page() {
    let page = PageBuilder::new("").reduced_motion().open();
    page.wait_until_settled();
    assert!(!page.has("link", "Continue the course"));
    for (lesson, heading, expected) in [
        ("#/learn/replicas?stop=2", "Replicas", "#/learn/replicas?stop=3"),
        (
            "#/lab?preset=totem/recovery&stop=1&week=4&weeks=4,9",
            "C lowers the aru",
            "#/lab?preset=totem/recovery&week=4&weeks=4,9&stop=2",
        ),
    ] {
        page.go_to(lesson);
        take_step(&page);
        page.find("heading", heading);
        // A lesson from the gallery is not part of the course, and leaves the place unchanged.
        page.evaluate("location.hash = '#/lab?preset=totem/members&stop=1'");
        page.find("heading", "E starts");
        take_step(&page);
        assert_eq!(leave(&page), expected);

        page.evaluate("location.hash = '#/'");
        page.reload();
        page.find("link", "Continue the course").click();
        page.find("heading", heading);
    }
    page.evaluate("location.hash = '#/gallery/lectures?weeks=1'");
    page.find("link", "Start");
}

#[test]
fn a_wrong_answer_is_shown_with_its_question_and_the_right_answer() {
    let page = PageBuilder::new("#/learn/failure-detection?stop=5").reduced_motion().open();
    page.find("button", "Continue").click();
    page.find("button", "Declare that C has crashed").click();
    let outcome = page.select(".story-outcome").text();
    assert!(outcome.contains("What should A do") && outcome.contains("Ask B to try"), "{outcome}");
}

#[test]
fn a_task_responds_only_to_its_own_element() {
    let page = PageBuilder::new("#/learn/replicas?stop=3").reduced_motion().open();
    page.find("heading", "Replicas");
    page.press(" ");
    page.find("heading", "Your turn");
    page.assert_accessible();
    page.select("#stage [data-node=B] .body").click();
    page.wait_until("a hint", "return document.body.innerText.includes('highlighted part')");
    page.find("heading", "Your turn");
    page.select("#stage").press(&Key::Home);
    page.press(&Key::Enter);
    page.find("heading", "Two replicas remain");
}

#[test]
fn the_first_part_and_the_reference_lead_to_the_lab() {
    const LINK: &str = "a[href='#/editor/labs/raft/1']";
    let page = PageBuilder::new("#/learn/raft?stop=7").reduced_motion().open();
    page.find("button", "Continue").click();
    page.find("link", "Week 1: Failures and timeouts");
    page.find("button", "Now build it").click();
    page.wait_until("the lab", "return document.body.innerText.includes('Timeouts and terms')");
    page.evaluate("location.hash = '#/learn'");
    page.select(&format!(".course-page {LINK}"));
    page.evaluate("location.hash = '#/gallery/protocol/raft/section/line-grants-vote'");
    page.select(&format!(".protocol-page {LINK}"));
    let line = "document.activeElement.closest('.algorithm-card li')?.textContent";
    page.wait_until("the linked line", &format!("return {line} === 'votedFor ← candidate'"));
}

#[test]
fn a_teacher_copies_a_ready_made_assignment() {
    let page = PageBuilder::new("#/assignment").open();
    assert!(page.select(".course-assignments").text().contains("answer keys are public"));
    let title = COURSE_ASSIGNMENTS[1].title.as_str(Language::English);
    page.find("button", title).click();
    let script = format!("return document.querySelector('#assignment-title')?.value === {title:?}");
    page.wait_until("the composer shows the copy", &script);
    page.find("button", "New").click();
    page.wait_for_text(&format!("The previous draft, “{title}”, is under"));
}

mod smoke {
    use super::*;

    #[test]
    fn the_overview_resumes_where_the_reader_stopped() {
        let last = COURSE.examples().next().expect("a lesson").step_count;
        let page = PageBuilder::new(&format!("#/learn/one-server?stop={last}")).open();
        for heading in ["Data loss", "Summary"] {
            page.find("heading", heading);
            page.press(" ");
        }
        page.start_lesson("learn/replicas");
        page.find("link", "Building Raft").click();
        let link = page.select(".course-page .is-primary").attribute("href");
        assert_eq!(link.as_deref(), Some("#/learn/replicas?stop=1"));
        assert_eq!(completed_chapters(&page), 0);
        page.audit_in_full_tier();
    }
}

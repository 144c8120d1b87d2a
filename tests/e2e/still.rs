//! Tests for the still, which shows a lesson's step or a text while the app loads.

use std::collections::BTreeMap;
use std::fs;

use quorate_catalog::{COURSE, CatalogExample, EXAMPLES};
use quorate_core::Language;
use serde::de::DeserializeOwned;
use static_server::Fault;

use crate::lessons::lesson;
use crate::loading::delay_fetch;
use crate::manual_images::assert_image_loads;
use crate::page::{Page, PageBuilder, dist_dir};

const STEP: &str = "#/lab?preset=raft/partition&stop=3";
const STILL: &str = "document.querySelector('#still')?.shadowRoot";

/// The app cannot draw a lesson without its text.
fn open_without_app(url: &str) -> Page {
    PageBuilder::new(url).with_script(&delay_fetch(".json")).open()
}

/// Waits for a still with a picture, a progress bar and the end of the step's sentence.
fn wait_for_still(page: &Page, name: &str, number: usize, language: Language) {
    let text = lesson(name).steps[number - 1].text.as_str(language);
    let is_complete = format!("{STILL}?.querySelector('figure:has(svg text):has(progress)')");
    page.wait_until(name, &format!("return !!{is_complete}"));
    let shown = page.evaluate(&format!("return {STILL}.querySelector('figcaption').textContent"));
    let shown = shown.as_str().unwrap_or_default().trim();
    let ending = String::from_iter(shown.chars().skip(shown.chars().count().saturating_sub(8)));
    assert!(!ending.is_empty() && text.ends_with(&ending), "{name}: {shown}");
}

fn wait_until_removed(page: &Page) {
    page.wait_until("the still to go", &format!("return !{STILL}"));
}

#[test]
fn a_step_is_shown_until_the_app_draws() {
    let chapter = COURSE.chapters().find(|it| it.lessons.len() > 1).expect("a long chapter");
    let later = format!("learn/{}", chapter.lessons[1]);
    for (url, name, number, language) in [
        (STEP.to_owned(), "raft/partition", 3, Language::English),
        (format!("?embed=1&lang=zh{STEP}"), "raft/partition", 3, Language::Chinese),
        ("#/learn/one-server".to_owned(), "learn/one-server", 1, Language::English),
        (format!("#/{later}?stop=2"), &later, 2, Language::English),
        ("#/lab?preset=vs/raft-zab&stop=1".to_owned(), "vs/raft-zab", 1, Language::English),
    ] {
        let page = open_without_app(&url);
        wait_for_still(&page, name, number, language);
        page.evaluate("release()");
        wait_until_removed(&page);
        page.select(".story-strip");
    }
}

#[test]
fn the_still_does_not_answer_an_opening_question() {
    let asks_first =
        |name: &String| lesson(name).steps.first().is_some_and(|it| it.prompt.is_some());
    let name =
        EXAMPLES.iter().map(CatalogExample::name).find(asks_first).expect("a lesson asks first");
    let page = open_without_app(&format!("#/lab?preset={name}"));
    let has_styles = "return performance.getEntries().some((it) => /read.styles/.test(it.name))";
    page.wait_until("the still's files", has_styles);
    page.outwait_timers(500);
    assert_eq!(page.evaluate(&format!("return !!{STILL}")), false, "{name}");
    // A link to the step skips the question.
    let page = open_without_app(&format!("#/lab?preset={name}&stop=1"));
    wait_for_still(&page, &name, 1, Language::English);
}

#[test]
fn the_still_disappears_on_navigation_and_on_an_error() {
    let crash = "dispatchEvent(new ErrorEvent('error', { error: new WebAssembly.RuntimeError() }))";
    for event in ["location.hash = '#/gallery'", crash] {
        let page = open_without_app(STEP);
        wait_for_still(&page, "raft/partition", 3, Language::English);
        page.evaluate(event);
        wait_until_removed(&page);
    }
}

#[test]
fn a_missing_still_changes_nothing() {
    let page = PageBuilder::new(STEP).with_fault(Fault::NotFound("partition.html")).open();
    page.wait_for_step("raft/partition", 3);
    assert_eq!(page.evaluate(&format!("return !!{STILL}")), false);
    assert!(page.names("alert").is_empty());
    page.take_console();
}

#[test]
fn every_page_that_the_boot_script_names_has_its_lesson() {
    let pages: BTreeMap<String, String> = boot_constant("LESSON_PAGES");
    assert!(pages.len() > EXAMPLES.len() * 9 / 10);
    for (name, path) in pages {
        let html = fs::read_to_string(dist_dir().join(format!("read/en/{path}.html")));
        let html = html.expect(&path).replace("&amp;", "?");
        assert!(html.contains(&format!("{name}?stop=1?")), "{path} lacks {name}");
    }
}

/// Opens a text, and waits for its still. The app cannot start without its first chunk.
fn open_text(builder: PageBuilder) -> Page {
    let page = builder.with_script(&delay_fetch("_simulator.wasm")).open();
    page.wait_until("the text", &format!("return !!{STILL}?.querySelector('h1')"));
    page
}

/// Waits until the element that a JavaScript expression returns is near this height in the window.
fn wait_until_at(page: &Page, element: &str, top: f64, tolerance: f64) {
    let distance = format!("Math.abs({element}?.getBoundingClientRect().top - {top})");
    page.wait_until(element, &format!("return {distance} < {tolerance}"));
}

#[test]
fn a_text_opens_at_its_section_until_the_app_draws() {
    for (url, section) in [
        ("#/gallery/faq?section=zab-vs-raft", "details[open] > #section-zab-vs-raft"),
        ("?lang=zh#/gallery/protocol/totem/section/normal-operation", "#normal-operation"),
        ("?lang=zh#/gallery/manual/architecture?section=invariants", "#invariants"),
        ("#/gallery/concepts", "h1"),
        ("#/gallery/concepts/quorums", "h1"),
        ("#/gallery/incident/etcd-741", "h1"),
    ] {
        let page = open_text(PageBuilder::new(url));
        wait_until_at(&page, &format!("{STILL}.querySelector('{section}')"), 110.0, 70.0);
        page.evaluate("release()");
        wait_until_removed(&page);
        page.select("#gallery-heading");
    }
}

#[test]
fn a_text_shows_its_image() {
    let page = open_text(PageBuilder::new("#/gallery/manual/exploring"));
    assert_image_loads(&page, STILL);
}

#[test]
fn the_reader_keeps_their_place_when_the_app_draws() {
    // The URL names another section, to which the app would scroll.
    for (url, still_id, app_id) in [
        ("#/gallery/faq?section=raft", "section-zab-vs-raft", "section-zab-vs-raft"),
        ("#/gallery/protocol/raft/section/bugs", "why-it-is-correct", "section-why-it-is-correct"),
    ] {
        let page = open_text(PageBuilder::new(url).phone());
        let top = page.evaluate(&format!(
            "const heading = {STILL}.getElementById('{still_id}');
             if (heading.matches('summary')) heading.click();
             heading.scrollIntoView();
             return heading.getBoundingClientRect().top"
        ));
        page.evaluate("release()");
        wait_until_removed(&page);
        page.flush_layout();
        let heading = format!("document.getElementById('{app_id}')");
        wait_until_at(&page, &heading, top.as_f64().expect("a number"), 30.0);
        let is_closed = format!("return !!{heading}.closest('details:not([open])')");
        assert_eq!(page.evaluate(&is_closed), false, "{url}");
    }
}

/// A screen reader and find-in-page scroll without any input event.
#[test]
fn the_reader_can_scroll_as_soon_as_the_app_draws() {
    let page = open_text(PageBuilder::new("#/gallery/protocol/raft"));
    page.evaluate(&format!("{STILL}.getElementById('why-it-is-correct').scrollIntoView()"));

    // Count frames in the page, because the place is held for only 60 of them.
    let heading = "document.getElementById('section-normal-operation')";
    page.evaluate(&format!(
        "(async () => {{
            const nextFrame = () => new Promise(requestAnimationFrame);
            while (document.activeElement.id !== 'gallery-heading') await nextFrame();
            await nextFrame();
            {heading}.scrollIntoView();
            for (let frame = 0; frame < 3; frame++) await nextFrame();
            window.headingTop = {heading}.getBoundingClientRect().top;
        }})();
        release()"
    ));
    page.wait_until("the scroll", "return 'headingTop' in window");
    let top = page.evaluate("return headingTop").as_f64().expect("a number");
    assert!(top.abs() < 100.0, "the heading is at {top}");
}

#[test]
fn a_link_in_a_text_opens_the_next_still_without_a_reload() {
    let page = open_text(PageBuilder::new("#/gallery/concepts"));
    page.evaluate(&format!(
        "{STILL}.querySelector('[href=\"#/gallery/concepts/quorums\"]').click()"
    ));
    page.wait_until("the concept", &format!("return !!{STILL}?.querySelector('.concept-source')"));
    page.evaluate("release()");
    page.find("heading", "See it in a run");
    wait_until_removed(&page);
}

#[test]
fn every_text_that_the_boot_script_names_has_its_page() {
    let languages: BTreeMap<String, BTreeMap<String, String>> = boot_constant("TEXT_PAGES");
    assert_eq!(languages.len(), Language::ALL.len());
    for page in languages.values().flat_map(BTreeMap::values) {
        assert!(dist_dir().join(format!("read/{page}.html")).exists(), "{page}");
    }
}

fn boot_constant<T: DeserializeOwned>(name: &str) -> T {
    let boot = fs::read_to_string(dist_dir().join("boot.js")).expect("boot.js should exist");
    let json = boot.lines().find_map(|it| it.strip_prefix(&format!("const {name} = ")));
    serde_json::from_str(json.unwrap_or_default().trim_end_matches(';')).expect(name)
}

//! Tests for compatibility with the iframe messages, storage and pages of earlier releases.
//!
//! `tests/released/messages.json` records a message exchange between a course page and an iframe.
//! Each step specifies a message to send, the expected reply and the events that should follow.
//! Later releases may add fields. `"*"` matches any value.

use serde_json::{Value, json};

use crate::assignments::restore;
use crate::merging::{back_up, export_progress};
use crate::page::{Page, PageBuilder};
use crate::progress::drop_file;
use crate::sharing::CAPTURE_DOWNLOADS;
use crate::tiers::site_dir;

const MESSAGE_EXCHANGE: &str = include_str!("../released/messages.json");
/// The local storage of release 1fe78828, after one user composed, solved and graded an assignment,
/// wrote two drafts, solved an exercise and changed the preferences.
const STORAGE: &str = include_str!("../released/storage.json");
/// The local storage of release 784b7626, after one user finished the course's first chapter and a
/// lab step, wrote a draft, shared and answered an assignment, and reviewed a gradebook.
const STORAGE_784B7626: &str = include_str!("../released/storage-784b7626.json");
/// The file that *Export progress* saved from that storage.
const PROGRESS_784B7626: &str = include_str!("../released/progress-784b7626.txt");
/// The local storage of release 1.1.0, after one user opened the drawer, finished two new lessons
/// and a lab step, and graded a lab from a workbook with two sheets.
const STORAGE_1_1_0: &str = include_str!("../released/storage-1.1.0.json");
/// The file that *Export progress* saved from that storage.
const PROGRESS_1_1_0: &str = include_str!("../released/progress-1.1.0.txt");
/// The local storage of release 1.2.0, after one user matched submissions by ID, ignored a column
/// and gave 0 for missing work.
const STORAGE_1_2_0: &str = include_str!("../released/storage-1.2.0.json");
/// The file that *Export progress* saved from that storage.
const PROGRESS_1_2_0: &str = include_str!("../released/progress-1.2.0.txt");
/// The paths under `read/`. Before a release, add the new pages in `dist/read`.
const PAGES: &str = include_str!("../released/pages.txt");
/// The IDs of the common questions.
const QUESTIONS: &str = include_str!("../released/questions.txt");
/// Links and files from release 1fe78828, unless their names specify another release.
const DOCUMENTS: &str = include_str!("../released/documents.json");
const COURSE_PAGE: &str = "<!doctype html><link rel=icon href=data:,>
    <script>
      window.received = [];
      addEventListener('message', ({ data }) => received.push(data));
    </script>
    <iframe width=1000 height=600
      src='/any/path/quorate/?embed=1&speed=10#/lab?preset=raft/partition&stop=1'></iframe>";

/// True if `actual` contains every field of `released`, with the same value.
fn contains(actual: &Value, released: &Value) -> bool {
    match (actual, released) {
        (_, Value::String(any)) if any == "*" => true,
        (Value::Object(actual), Value::Object(released)) => {
            released.iter().all(|(key, released)| {
                actual.get(key).is_some_and(|actual| contains(actual, released))
            })
        }
        (Value::Array(actual), Value::Array(released)) => {
            released.iter().all(|released| actual.iter().any(|actual| contains(actual, released)))
        }
        _ => actual == released,
    }
}

#[test]
fn progress_from_earlier_releases_is_preserved() {
    let progress = include_str!("../released/progress.txt");
    let storage = json!({
        "quorate": "lang=en&theme=dark&motion=off&keys=0&known=1",
        "quorate-finished": "raft/single raft/three",
        "quorate-progress": progress,
    });
    let store = format!("Object.assign(localStorage, {storage})");
    let page = PageBuilder::new("#/gallery/exercises").with_script(&store).open();
    let solved = "return [...document.querySelectorAll('.exercise-list li.is-past a')]
        .map((link) => link.hash.split('/').pop()).join() === 'two-leaders,raft-logs'";
    page.wait_until("the solved exercises", solved);
    page.evaluate("location.hash = '#/gallery'");
    page.wait_until("two lessons", "return /\\b2 of \\d+ completed/.test(document.body.innerText)");
    assert_eq!(page.evaluate("return document.documentElement.dataset.theme"), "dark");
    assert_eq!(page.evaluate("return localStorage['quorate-progress']"), progress);
}

/// Opens a page with released storage. A reload keeps any changes that the app has made.
fn open_with_storage(storage: &str, target: &str) -> Page {
    let store = format!("if (!localStorage.length) Object.assign(localStorage, {storage})");
    PageBuilder::new(target).with_script(&store).open()
}

fn document(name: &str) -> String {
    let documents: Value = serde_json::from_str(DOCUMENTS).expect("documents.json should be valid");
    documents[name].as_str().unwrap_or_else(|| panic!("no {name} in documents.json")).to_owned()
}

/// Waits until the page shows all of `texts`, as text or in form fields. A selected choice appears
/// as `[x] LABEL`.
fn assert_shows(page: &Page, record: &str, texts: &[&str]) {
    let script = "const fields = [...document.querySelectorAll('input, textarea')]
            .map((it) => it.checked ? `[x] ${it.labels[0]?.innerText.trim()}` : it.value);
        const code = document.querySelector('.code-area .ace_editor')?.env.editor.getValue();
        return [document.body.innerText, code, ...fields].join(' | ')";
    let mut shown = String::new();
    let mut missing = texts.to_vec();
    let is_complete = page.wait(|| {
        shown = page.evaluate(script).as_str().unwrap_or_default().to_owned();
        missing.retain(|text| !shown.contains(text));
        missing.is_empty().then_some(())
    });
    assert!(is_complete.is_some(), "{record}: the page does not show {missing:?}:\n{shown}");
}

/// Continues as the latest student, if an assignment or the editor asks.
fn confirm_student(page: &Page) {
    page.select(".item-list, .workspace, .lab-list, .sheet.is-narrow");
    if page.has("textbox", "Your student ID") {
        page.find_by_prefix("button", "Continue as").click();
    }
}

/// The work of the student who finished all items.
const ANSWERS: &[&str] = &[
    "Ada Lovelace",
    "12 of 12",
    "[x] Exactly one server",
    "[x] 1 1 4 4",
    "[x] Server C",
    "[x] currentTerm",
    "[x] votedFor",
    "0.35",
    "Their terms differ, so one is \"stale\".",
];

#[test]
fn stored_assignment_work_draft_and_gradebook_are_preserved() {
    let assert_preserved = |page: &Page| {
        page.go_to("#/assignment/grade");
        assert_shows(page, "the gradebook", &["李雷", "Cy Young", "3.25", "21.75", "4.75"]);
        page.go_to("#/assignment/compose");
        page.wait_until("the composer", "return !document.body.innerText.includes('Cy Young')");
        assert_shows(page, "the draft", &["Work alone.", "Which state is durable?", "22.5"]);
        page.go_to(&document("student link"));
        confirm_student(page);
        assert_shows(page, "the student's work", ANSWERS);
    };
    let page = open_with_storage(STORAGE, "#/assignment");
    assert_shows(&page, "the list of saved work", &["Homework 3"]);
    assert_preserved(&page);
    // The first visit may have migrated the data.
    page.reload();
    assert_preserved(&page);
}

#[test]
fn stored_preferences_progress_and_code_are_preserved() {
    let page = open_with_storage(STORAGE, "#/gallery");
    page.wait_until("the finished lesson", "return /\\b1 of \\d+/.test(document.body.innerText)");
    assert_eq!(page.evaluate("return document.documentElement.dataset.theme"), "dark");
    page.go_to("#/gallery/exercises");
    page.select(".exercise-list li.is-past a[href$=two-leaders]");
    page.go_to("#/editor");
    confirm_student(&page);
    assert_shows(&page, "the latest draft and its run", &["fn learn(request)", "D crashes"]);
    page.go_to("#/editor/draft/1");
    assert_shows(&page, "the draft with a syntax error", &["// 未完成", "fn on_start( {"]);
    page.go_to("#/editor/labs");
    assert_shows(&page, "the passed lab step", &["1 of 4 steps"]);
    page.go_to("#/editor/labs/broadcast/1");
    assert_shows(&page, "the lab code", &["// Solution by Ada"]);
}

fn assert_has_work_from_784b7626(page: &Page) {
    page.go_to("#/learn");
    assert_eq!(crate::course::completed_chapters(page), 1);
    for (fragment, texts) in [
        ("#/editor/draft/1", &["// 草稿", "this.count = 7"][..]),
        ("#/editor/labs", &["1 of 4 steps"]),
        ("#/editor/labs/broadcast/1", &["this.seen.push(request)"]),
        ("#/assignment/compose", &["Homework 4", "Total: 5 points"]),
        (&document("student link 784b7626"), &["Why do majorities intersect?", "Pigeonhole"]),
        // Without the stored reassignment, a mistyped ID would add a fourth student.
        ("#/assignment/grade", &["3 of 3 graded"]),
    ] {
        page.go_to(fragment);
        if fragment.starts_with("#/assignment?") || fragment.starts_with("#/editor") {
            confirm_student(page);
        }
        assert_shows(page, fragment, texts);
    }
    page.find("button", "Cy Cedar").click();
    assert_shows(page, "the comment and the override", &["See me", "2.5 / 5"]);
}

#[test]
fn released_progress_export_restores_all_work() {
    let page = PageBuilder::new("#/gallery/exercises").open();
    restore(&page, PROGRESS_784B7626);
    assert_has_work_from_784b7626(&page);
}

fn assert_has_work_from_1_1_0(page: &Page) {
    page.go_to("#/editor/labs");
    confirm_student(page);
    assert_shows(page, "the passed lab step", &["1 of 4 steps"]);
    page.go_to("#/assignment/grade");
    assert_shows(
        page,
        "both sheets",
        &["Bo Birch", "Ada Lovelace", "of 2 graded", "Needs scoring 1"],
    );
    page.find("button", "Ada Lovelace").click();
    assert_shows(page, "the lab's points", &["4 / 5"]);
    page.evaluate(CAPTURE_DOWNLOADS);
    let export = export_progress(page) + back_up(page).as_str();
    // A later release may add lab results of its own, so compare only the keys.
    for (key, _) in PROGRESS_1_1_0.lines().filter_map(|line| line.split_once('\t')) {
        assert!(export.contains(key), "{key} is missing from:\n{export}");
    }
}

#[test]
fn stored_and_exported_workbooks_and_lab_results_are_preserved() {
    assert_has_work_from_1_1_0(&open_with_storage(STORAGE_1_1_0, "#/editor/labs"));
    let page = PageBuilder::new("#/editor/labs").open();
    restore(&page, PROGRESS_1_1_0);
    assert_has_work_from_1_1_0(&page);
}

#[test]
fn stored_and_exported_decisions_for_many_students_are_preserved() {
    let decisions = ["5 of 5 graded", "“Enrolled” (roster.csv) is ignored", "1 student gets 0"];
    assert_shows(&open_with_storage(STORAGE_1_2_0, "#/assignment/grade"), "storage", &decisions);
    let page = PageBuilder::new("#/editor/labs").open();
    restore(&page, PROGRESS_1_2_0);
    page.go_to("#/assignment/grade");
    assert_shows(&page, "the export", &decisions);
}

#[test]
fn released_url_parameters_keep_their_effects() {
    let page = PageBuilder::new("#/gallery/lectures?weeks=1-2,14").open();
    assert_shows(&page, "the class link", &["Two generals", "Physical clocks", "Byzantine"]);
    assert!(!page.text().contains("Paxos"), "the class link should hide the other weeks");
    for (fragment, text) in [
        ("#/gallery/lectures?select=1-6,8", "7 of"),
        ("#/gallery/search?q=merkle", "Merkle trees"),
        ("#/gallery/protocol/pbft", "3f + 1"),
        (&document("student link 1.2.0"), "Week 9"),
    ] {
        page.go_to(fragment);
        assert_shows(&page, fragment, &[text]);
    }
    page.go_to("#/gallery/manual/teaching?section=teach-a-course");
    page.select(".manual-page [id$=teach-a-course]");
}

#[test]
fn released_plain_pages_keep_their_paths() {
    let site = site_dir();
    let missing: Vec<_> = PAGES.lines().filter(|path| !site.join(path).is_file()).collect();
    assert!(missing.is_empty(), "the site no longer has {missing:#?}");
}

#[test]
fn released_common_questions_keep_their_plain_anchors() {
    let families = "raft basic-paxos zab totem bully two-phase-commit detectors nwr direct-mail";
    for path in ["read/en/faq.html", "read/zh-CN/faq.html"] {
        let html = std::fs::read_to_string(site_dir().join(path)).expect(path);
        let entries = QUESTIONS.lines().map(|id| format!("section-{id}"));
        for id in entries.chain(families.split(' ').map(str::to_owned)) {
            assert!(html.contains(&format!(" id=\"{id}\"")), "{path} no longer has #{id}");
        }
    }
}

mod smoke {
    use super::*;

    #[test]
    fn message_api_is_backward_compatible() {
        let page = PageBuilder::new("/course").with_page("/course", COURSE_PAGE).open();
        page.wait_until("the iframe", "return received.some(({ type }) => type === 'ready')");
        let steps: Vec<Value> =
            serde_json::from_str(MESSAGE_EXCHANGE).expect("messages.json should be valid");
        assert!(steps.len() > 10);
        for step in steps {
            let send = "received.length = 0; frames[0].postMessage(arguments[0], '*')";
            page.evaluate_with(send, vec![step["send"].clone()]);
            let received = || page.evaluate("return received");
            let matched = page.wait(|| contains(&received(), &step["receive"]).then_some(()));
            assert!(matched.is_some(), "{step}\nreceived: {}", received());
        }
    }

    #[test]
    fn stored_course_progress_and_review_decisions_are_preserved() {
        assert_has_work_from_784b7626(&open_with_storage(STORAGE_784B7626, "#/learn"));
    }

    #[test]
    fn released_links_and_files_open_in_a_new_browser() {
        let page = PageBuilder::new(&document("student link")).open();
        let items = ["0 of 12", "Depose the leader", "How long is 2 * 3 * 50 ms?", "Crash node B."];
        assert_shows(&page, "student link", &items);
        drop_file(&page, "progress.txt", &document("progress file"));
        assert_shows(&page, "progress file", ANSWERS);
        page.go_to(&document("custom protocol link"));
        assert_shows(&page, "custom protocol link", &["Flooding", "4 nodes"]);
        page.go_to(&document("submission link"));
        assert_shows(&page, "submission link", &["Homework 3", "Ada Lovelace"]);
    }
}

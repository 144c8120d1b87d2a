//! Tests in which two copies of the same work meet: two tabs, or a browser and a file.

use quorate_assignment::{Response, StudentCopy, Submission};
use serde_json::{Value, json};

use crate::assignments::{
    QUESTIONS, enter_student_details, final_grades, open, restore, student_link,
};
use crate::exercises::set_field;
use crate::guided_labs::store_pass;
use crate::page::Page;
use crate::progress::drop_file;
use crate::sharing::download;
use crate::storage::replace_storage;

const LAB_AND_ESSAY: &str = "version = 1\ntitle = 'Homework'\n[[item]]\nlab = 'broadcast/2'\n\
                             [[item]]\ntype = 'text'\nquestion = 'Why retransmit?'";

/// Returns the teacher's backup.
pub(crate) fn back_up(page: &Page) -> String {
    // Leaving the gradebook closes its dialog.
    page.go_to("#/gallery/exercises");
    page.find("button", "Export progress");
    page.go_to("#/assignment/grade");
    page.find("heading", "Gradebook");
    let (_, backup) = download(page, "Download teacher's backup");
    page.go_to("#/gallery/exercises");
    page.find("button", "Export progress");
    backup
}

/// Returns the student's backup, and closes the note about a teacher's documents.
pub(crate) fn export_progress(page: &Page) -> String {
    page.go_to("#/gallery/exercises");
    let (_, backup) = download(page, "Export progress");
    if page.has("dialog", "Export progress") {
        page.find("button", "Close").click();
    }
    backup
}

pub(crate) fn wait_for_focus(page: &Page, text: &str) {
    page.wait_until(text, &format!("return document.activeElement.textContent === '{text}'"));
}

#[test]
fn import_keeps_a_passed_lab_and_adds_the_missing_answer() {
    let link = student_link(LAB_AND_ESSAY);
    let page = open(&link);
    page.evaluate("localStorage['quorate-lab-v1:broadcast/2'] = '// started'");
    page.reload();
    page.select("textarea").press("Loss");
    page.find("heading", "1 of 2 done");
    let (name, progress) = download(&page, "Save progress file");
    let backup = export_progress(&page);
    replace_storage(&page, &json!({}));
    page.evaluate(&store_pass("broadcast/2", "// passing"));
    page.go_to(&link);
    page.find("heading", "1 of 2 done");

    drop_file(&page, "backup.txt", &backup);
    page.wait_for_text("// started");
    page.assert_accessible();
    page.find("button", "Import with these choices").click();
    page.wait_for_text("Choose a version of each item.");
    page.find_by_prefix("radio", "In this browser").click();
    page.find("button", "Import with these choices").click();
    page.find("link", "Draft 1");
    wait_for_focus(&page, "Progress imported and merged.");
    page.find("button", "Close").click();
    page.find("heading", "2 of 2 done");

    // The choice stands, but the file can still be restored.
    drop_file(&page, &name, &progress);
    page.wait_for_text("1 item is older in the file");
    wait_for_focus(&page, "The file has been imported.");
    page.select("[role=status] summary").click();
    page.find_by_prefix("radio", "In the file").click();
    page.find("button", "Restore the chosen versions").click();
    page.find("heading", "1 of 2 done");
    wait_for_focus(&page, "The chosen versions were restored.");
    let draft = page.find("link", "Draft 2").attribute("href");
    assert_eq!(draft.as_deref(), Some("#/editor/draft/2"));
    assert_eq!(page.evaluate("return localStorage['quorate-draft-v1:2']"), "// passing");
    page.find("button", "Start over").click();
    page.wait_for_text("your code and passes for these lab steps");
}

pub(crate) fn give_score(page: &Page, score: &str) {
    page.go_to("#/assignment/grade");
    page.find("button", "Grade item 2").click();
    page.find_by_prefix("textbox", "Score");
    set_field(page, "Score", score);
}

fn gradebook_with_score(score: &str) -> Page {
    let copy = StudentCopy::read(&student_link(QUESTIONS)).expect("a student link");
    let mut work = Submission::new(&copy);
    work.set_student_id(&copy, "s1");
    work.name = "Ada".into();
    work.answer_mut("2").set_response(0, Response::Text("Pigeonhole".into()));

    let page = open("#/assignment/grade");
    page.find("heading", "Gradebook");
    drop_file(&page, "quorums.toml", QUESTIONS);
    page.wait_for_text("Grade something else");
    drop_file(&page, "ada.txt", &work.link("https://example.org/"));
    give_score(&page, score);
    page
}

#[test]
fn export_uses_the_score_from_another_tab() {
    let page = gradebook_with_score("0.25");
    page.evaluate(
        "const other = window.open('about:blank');
        const key = Object.keys(localStorage).find((key) => key.startsWith('quorate-decisions'));
        other.localStorage[key] = localStorage[key].replaceAll('0.25', '0.75');
        other.close();",
    );
    assert_eq!(final_grades(&page), ["0.75"]);
}

/// Replaces the browser's storage, as if the user had moved to another computer. Returns the
/// storage of the computer that the user has left.
pub(crate) fn switch_computer(page: &Page, storage: &Value) -> Value {
    page.go_to("#/gallery/exercises");
    page.find("button", "Export progress");
    replace_storage(page, storage)
}

#[test]
fn work_that_was_continued_on_another_computer_returns_without_a_question() {
    let link = student_link(LAB_AND_ESSAY);
    let page = open(&link);
    let work = |text: &str| {
        page.go_to(&link);
        page.select("textarea").press(text);
        page.find("heading", "1 of 2 done");
        page.evaluate(&format!(
            "localStorage['quorate-lab-v1:broadcast/2'] = '// {text}';
            localStorage['quorate-draft-v1:1'] = '// draft {text}';
            localStorage['quorate-drafts-v1'] = '1'"
        ));
        export_progress(&page)
    };
    let first = work("Loss");
    let school = switch_computer(&page, &json!({}));
    restore(&page, &first);
    let continued = work("Again");
    switch_computer(&page, &school);

    page.find("button", "Export progress");
    drop_file(&page, "quorate-progress.txt", &continued);
    page.wait_for_text("Updated from the file: Homework · 2. Why retransmit?");
    page.find("link", "Draft 1");
    page.assert_accessible();
    let stored = |key: &str| page.evaluate(&format!("return localStorage['{key}']"));
    assert_eq!(stored("quorate-lab-v1:broadcast/2"), "// Again");
    assert_eq!(stored("quorate-draft-v1:1"), "// draft Again");
    assert_eq!(stored("quorate-drafts-v1"), "1");
    page.find("button", "Close").click();
    page.go_to(&link);
    assert!(page.select("textarea").property("value").is_some_and(|it| it.contains("Again")));
}

#[test]
fn assistant_gets_the_corrected_key_and_score_and_does_not_dispute_them() {
    let page = gradebook_with_score("0.75");
    let first = back_up(&page);
    let teacher = switch_computer(&page, &json!({}));
    restore(&page, &first);
    let untouched = back_up(&page);
    let assistant = switch_computer(&page, &teacher);

    give_score(&page, "0.25");
    drop_file(&page, "quorums.toml", &QUESTIONS.replace("3.0", "4.0"));
    page.wait_for_text("1. How many of five nodes form a majority?\nanswer = 4.0");
    page.find("button", "Switch version").click();
    restore(&page, &untouched);
    page.go_to("#/assignment/grade");
    assert_eq!(final_grades(&page), ["0.25"]);
    let corrected = back_up(&page);

    switch_computer(&page, &assistant);
    restore(&page, &corrected);
    page.go_to("#/assignment/grade");
    assert_eq!(final_grades(&page), ["0.25"]);
    let key = page.evaluate("return localStorage['quorate-gradebook-assignment']");
    assert!(key.as_str().is_some_and(|it| it.contains("answer = 4.0")), "{key}");
}

#[test]
fn concurrent_score_in_a_backup_is_withheld_until_the_teacher_decides() {
    let page = gradebook_with_score("1");
    back_up(&page);
    let teacher = page.evaluate("return { ...localStorage }");
    give_score(&page, "0.75");
    let backup = back_up(&page);
    switch_computer(&page, &teacher);
    give_score(&page, "0.25");
    restore(&page, &backup);
    page.go_to("#/assignment/grade");
    assert_eq!(final_grades(&page).concat(), "");
    page.wait_for_text("0.25 | 0.75");
    give_score(&page, "0.5");
    restore(&page, &backup);
    page.go_to("#/assignment/grade");
    assert_eq!(final_grades(&page), ["0.5"]);
}

#[test]
fn comparing_versions_marks_a_changed_choice_and_keeps_the_correction() {
    let [old, corrected] = ["lastApplied", "votedFor"].map(|choice| {
        student_link(&format!(
            "version = 1\ntitle = 'T'\n[[item]]\ntype = 'multiple'\nquestion = 'What persists?'\n\
             choices = ['currentTerm', '{choice}']\ncorrect = [1]\npoints = 2"
        ))
    });
    let page = open(&old);
    page.wait_for_text("lastApplied");
    page.go_to(&corrected);
    page.find("button", "Compare versions").click();
    page.find("dialog", "Compare versions");
    let marks = "return [...document.querySelectorAll('dialog mark')].map((it) => it.textContent)";
    assert_eq!(page.evaluate(marks), json!(["votedFor", "lastApplied"]));
    page.assert_accessible();
    page.select("dialog .button.is-primary").click();
    page.wait_until_gone("dialog", "Compare versions");
    assert!(page.text().contains("votedFor") && !page.text().contains("lastApplied"));
}

#[test]
fn old_link_or_progress_file_does_not_undo_a_correction() {
    let [old, corrected] = [QUESTIONS, &QUESTIONS.replace("five", "seven")].map(student_link);
    let page = open(&old);
    page.select("textarea").press("Pigeonhole");
    let (name, progress) = download(&page, "Save progress file");
    page.go_to(&corrected);
    page.wait_for_text("seven nodes");
    page.go_to(&old);
    page.reload();
    page.find("heading", "1 of 2 done");
    assert!(page.text().contains("seven nodes"), "the old link undid the correction");

    page.go_to("#/assignment");
    page.find("heading", "For students");
    drop_file(&page, &name, &progress);
    page.wait_for_text("The file has been imported");
    page.wait_for_text("seven nodes");

    page.go_to(&old);
    page.find("button", "Compare versions").click();
    page.find("button", "Go back to the previous version").click();
    page.wait_until_gone("button", "Compare versions");
    page.wait_for_text("five nodes");
}

#[test]
fn other_version_of_a_definition_needs_confirmation_and_keeps_the_first() {
    for fragment in ["#/assignment/compose", "#/assignment/grade"] {
        let page = open(fragment);
        page.wait_for_text("Open assignment definition");
        drop_file(&page, "new.toml", &format!("{QUESTIONS}points = 6"));
        page.wait_for_text("7 points");
        drop_file(&page, "old.toml", QUESTIONS);
        page.find("button", "Switch version").click();
        page.find("button", "Stored assignments").click();
        page.wait_for_text("7 points");
        page.find("button", "Open").click();
        page.find("button", "Switch version").click();
        page.wait_until_gone("button", "Switch version");
        page.wait_for_text("7 points");
    }
}

#[test]
fn backup_includes_code_that_could_not_be_stored() {
    let page = open("#/editor/labs/broadcast/1");
    crate::editor::wait_for_initial_code(&page);
    page.evaluate("Storage.prototype.setItem = () => { throw new DOMException('full') }");
    crate::editor::paste(&page, "// unsaved");
    page.wait_for_text("Browser storage is unavailable or full");
    page.go_to("#/gallery/exercises");
    assert!(download(&page, "Download a backup").1.contains("// unsaved"));
}

#[test]
fn replaced_lab_code_remains_as_a_draft() {
    let page = open("#/editor/labs/broadcast/1");
    crate::editor::wait_for_initial_code(&page);
    crate::editor::paste(&page, "// mine");
    page.find("button", "Reset step").click();
    page.find("button", "Replace").click();
    page.find("link", "Draft 1");
    assert_eq!(page.evaluate("return localStorage['quorate-draft-v1:1']"), "// mine");
}

#[test]
fn opening_a_file_over_a_script_that_has_no_link_can_be_undone() {
    // Irregular values keep the script too long for a compressed link.
    let request = |index: u64| format!("{} X L S{}\n", 1 + index / 3, index.pow(3) % 9_973);
    let requests: String = (0..1_990).map(request).collect();
    let page = open("#/gallery");
    for end in [900, 950] {
        drop_file(&page, "run.txt", &format!("raft n3 c2 x1\n{requests}{end} end"));
        page.wait_for("the run", |state| state["time"] == end);
    }
    assert!(page.url().ends_with("#/lab"), "the script should have no link");
    page.find("button", "Undo").click();
    page.wait_for("the first run", |state| state["time"] == 900);
}

/// Makes the app's writes fail for keys with this prefix, until `window.isFull` is cleared.
pub(crate) fn fill_storage(page: &Page, prefix: &str) {
    page.evaluate(&format!(
        "window.isFull = true;
        Storage.prototype.setItem = function (key, value) {{
            if (window.isFull && key.startsWith('{prefix}')) throw new DOMException('full');
            this[key] = value;
        }};"
    ));
}

#[test]
fn stored_lab_code_is_replaced_only_after_its_draft_is_saved() {
    let page = open("#/editor/labs/broadcast/1");
    let stored = |key: &str| page.evaluate(&format!("return localStorage['{key}']"));
    crate::editor::wait_for_initial_code(&page);
    crate::editor::paste(&page, "// mine");
    fill_storage(&page, "quorate-draft-v1:");
    page.find("button", "Reset step").click();
    page.find("button", "Replace").click();
    page.wait_for_text("Browser storage is unavailable or full");
    crate::editor::paste(&page, "// a");
    assert_eq!(stored("quorate-lab-v1:broadcast/1"), "// mine");
    page.evaluate("window.isFull = false");
    crate::editor::paste(&page, "// b");
    assert_eq!(stored("quorate-draft-v1:1"), "// mine");
    assert_eq!(stored("quorate-lab-v1:broadcast/1"), "// b");
}

fn stored_key(page: &Page, prefix: &str) -> String {
    let script =
        format!("return Object.keys(localStorage).find((key) => key.startsWith('{prefix}'))");
    page.evaluate(&script).as_str().expect(prefix).to_owned()
}

#[test]
fn unsaved_score_conflicts_with_the_score_from_another_tab() {
    let page = gradebook_with_score("0.25");
    let key = stored_key(&page, "quorate-decisions");
    fill_storage(&page, &key);
    set_field(&page, "Score", "0.5");
    page.evaluate(&format!(
        "localStorage['{key}'] = localStorage['{key}'].replaceAll('0.25', '0.75');
        dispatchEvent(new Event('storage'));"
    ));
    page.wait_for_text("0.75 | 0.5");
}

#[test]
fn unsaved_answer_is_merged_with_the_answer_from_another_tab() {
    let page = open(&student_link(QUESTIONS));
    page.find("heading", "0 of 2 done");
    let key = stored_key(&page, "quorate-work");
    let store = |value: &str| {
        page.evaluate(&format!(
            "localStorage['{key}'] = {value}; dispatchEvent(new Event('storage'))"
        ))
    };
    page.evaluate(&format!("window.blank = localStorage['{key}']"));
    page.select(".number-answer input").press("3");
    page.find("heading", "1 of 2 done");
    page.evaluate(&format!("window.answered = localStorage['{key}']"));
    store("window.blank");
    page.find("heading", "0 of 2 done");
    fill_storage(&page, &key);
    page.select("textarea").press("Pigeonhole");
    page.find("heading", "1 of 2 done");
    store("window.answered");
    page.find("heading", "2 of 2 done");
}

#[test]
fn different_score_in_the_backup_of_an_earlier_release_is_a_conflict() {
    let page = gradebook_with_score("0.25");
    let key = stored_key(&page, "quorate-decisions").replace("decisions-v2", "scores-v1");
    // The fingerprint of the student ID, the item ID and the answer.
    let scores = r#"[["8060b5c89f1b74d5","0.75"]]"#;
    restore(&page, &format!("{key}\t{scores:?}\n"));
    page.go_to("#/assignment/grade");
    page.wait_for_text("0.25 | 0.75");
}

#[test]
fn backup_of_another_student_goes_to_that_student() {
    let link =
        student_link("version = 1\ntitle = 'T'\n[[item]]\nlesson = 'raft/election'\npoints = 2");
    let page = open(&link);
    enter_student_details(&page, "s1", "Ada");
    let backup = export_progress(&page) + "raft/election\tfinished\n";
    replace_storage(&page, &json!({}));
    page.go_to(&link);
    enter_student_details(&page, "s2", "Bo");
    drop_file(&page, "backup.txt", &backup);
    page.find("button", "Continue as Ada (s1)").click();
    page.wait_for_text("Progress imported");
    page.find("button", "Close").click();
    page.find("heading", "1 of 1 done");
    crate::shared_computer::change_id(&page, "s2", "Switch student");
    page.find("heading", "0 of 1 done");
    assert_eq!(page.find("textbox", "Name").property("value").as_deref(), Some("Bo"));
}

//! Tests that the work of several students and a teacher, as recorded from releases since 1.10.0,
//! still opens.

use serde_json::{Value, json};

use crate::assignments::{open, restore};
use crate::editor::wait_for_code;
use crate::merging::export_progress;
use crate::page::{Key, Page, PageBuilder};
use crate::progress::drop_file;
use crate::shared_computer::{enter_as, links, submitted, wait_for_id};
use crate::sharing::{CAPTURE_DOWNLOADS, download};

/// The local storage of release 1.10.0. Ada (s801) answered the first assignment, passed its lab,
/// finished a lesson and wrote a draft. Bo (s802) then answered the second, and replaced her code.
const STORAGE_1_10_0: &str = include_str!("../released/storage-1.10.0-shared.json");
/// The file that *Export progress* saved from that storage.
const PROGRESS_1_10_0: &str = include_str!("../released/progress-1.10.0-shared.txt");
/// The local storage of release 1.11.0. Ada and then Bo each wrote code and an answer, and left the
/// course at a step. Bo crashed a node in a draft's run. A teacher then exported grades for Canvas.
pub(crate) const STORAGE_1_11_0: &str = include_str!("../released/storage-1.11.0.json");
/// The file that *Export progress* saved from that storage.
const PROGRESS_1_11_0: &str = include_str!("../released/progress-1.11.0.txt");
/// The local storage of release 1.12.0, which began by importing [`PROGRESS_1_10_0`]. A teacher
/// shared and previewed an assignment. For another, the teacher kept Moodle's grade for Bo, and
/// exported the rest. Bo then wrote new code, claimed his old code, and canceled the merge.
const STORAGE_1_12_0: &str = include_str!("../released/storage-1.12.0.json");
/// The file that *Export progress* saved for Bo from that storage.
const PROGRESS_1_12_0: &str = include_str!("../released/progress-1.12.0.txt");
/// The teacher's backup, from a tab whose unsaved title had been displaced by another tab's.
const TEACHERS_BACKUP_1_12_0: &str = include_str!("../released/teachers-backup-1.12.0.txt");
/// The shared assignment: a lab step, and questions about a comparison and a curve.
const LINK_1_12_0: &str = include_str!("../released/student-link-1.12.0.txt");

fn claim(page: &Page, text: &str) {
    let script = format!(
        "const rows = [...document.querySelectorAll('.unowned-work')];
        const row = rows.find((row) => row.textContent.includes('{text}'));
        row?.querySelector('button').click();
        return !!row"
    );
    page.wait_until(text, &script);
    let is_gone =
        format!("return !document.querySelector('dialog')?.textContent.includes('{text}')");
    page.wait_until("the claim", &is_gone);
}

fn assert_has_work_from_1_10_0(page: &Page) {
    let links = links();
    page.go_to(&links[1]);
    enter_as(page, "s802");
    assert_eq!(submitted(page), ["s802", "", "Answer by Bo"]);
    page.find("button", "Look for my work").click();
    page.assert_accessible();
    claim(page, "Code by Bo");
    page.find("button", "Close").click();
    assert_eq!(submitted(page), ["s802", "// Code by Bo", "Answer by Bo"]);

    page.open_tab(&links[0]);
    enter_as(page, "s801");
    page.find("button", "Look for my work").click();
    for text in ["Code by Ada", "Draft by Ada", "learn/one-server"] {
        claim(page, text);
    }
    page.find("heading", "2 of 2 done");
    assert!(!page.has("button", "Look for my work"), "nothing should be left");
    let [_, code, answer] = submitted(page);
    assert!(code.starts_with("// Code by Ada") && answer == "Answer by Ada", "{code} {answer}");
    page.go_to("#/editor");
    wait_for_code(page, "// Draft by Ada");
    assert!(export_progress(page).contains("learn/one-server\tfinished"));
}

#[test]
fn released_storage_of_two_students_opens_whole_and_asks_whose_code_it_has() {
    let store = format!("if (!localStorage.length) Object.assign(localStorage, {STORAGE_1_10_0})");
    let builder = PageBuilder::new("#/assignment").with_script(CAPTURE_DOWNLOADS);
    assert_has_work_from_1_10_0(&builder.with_script(&store).open());
}

#[test]
fn released_backup_of_two_students_opens_whole() {
    let page = open("#/gallery/exercises");
    restore(&page, PROGRESS_1_10_0);
    assert_has_work_from_1_10_0(&page);
}

/// Checks Bo's work, starting in his assignment, and that the gradebook remembers its export.
fn assert_has_work_from_1_11_0(page: &Page) {
    assert_eq!(submitted(page), ["s802", "// Code by Bo", "Answer by Bo"]);
    page.go_to("#/editor");
    page.wait_for_text("C crashes");
    page.go_to("#/assignment/grade");
    page.find("button", "Export for Canvas").click();
    page.wait_for_text("Nothing to upload.");
    page.key(Key::Escape);
}

#[test]
fn released_storage_keeps_each_students_work_and_the_exported_grades() {
    let store = format!("if (!localStorage.length) Object.assign(localStorage, {STORAGE_1_11_0})");
    let page = PageBuilder::new("#/").with_script(&store).open();
    page.find("link", "Continue the course").click();
    page.wait_until("Bo's step", "return location.hash === '#/learn/terms?stop=2'");
    page.go_to(&links()[0]);
    enter_as(&page, "s802");
    assert_has_work_from_1_11_0(&page);

    page.open_tab(&links()[0]);
    enter_as(&page, "s801");
    assert_eq!(submitted(&page), ["s801", "// Code by Ada", "Answer by Ada"]);
}

#[test]
fn released_backup_keeps_its_students_work_and_the_exported_grades() {
    let page = open("#/gallery/exercises");
    restore(&page, PROGRESS_1_11_0);
    page.go_to(&links()[0]);
    wait_for_id(&page, "s802");
    assert_has_work_from_1_11_0(&page);
}

/// Release 1.11.0 kept each document in IndexedDB under its key, and those that it did not put back
/// in one JSON object. That object had the list of students only if the list had changed.
#[test]
fn released_copy_in_indexeddb_opens_whole() {
    let stored: Value = serde_json::from_str(STORAGE_1_11_0).expect("the record");
    for copy in [stored.clone(), json!({ "set-aside:1767225600000": stored.to_string() })] {
        let builder = PageBuilder::new("/empty").with_script(CAPTURE_DOWNLOADS);
        let page = builder.with_page("/empty", "<link rel=icon href=data:,>").open();
        page.evaluate_with(
            "const request = indexedDB.open('quorate');
            request.onupgradeneeded = () => {
                const store = request.result.createObjectStore('documents');
                for (const [key, value] of Object.entries(arguments[0]))
                    if (key !== 'quorate' && key !== 'quorate-mirrored') store.put(value, key);
            };
            return new Promise((resolve) => request.onsuccess = () => resolve())",
            vec![copy],
        );
        page.navigate(&page.url().replace("/empty", "/any/path/quorate/#/assignment/grade"));
        page.find("button", "Restore").click();
        page.wait_for_text("The documents have been restored.");
        page.find("button", "Close").click();
        page.go_to(&links()[0]);
        enter_as(&page, "s802");
        assert_has_work_from_1_11_0(&page);
        page.open_tab(&links()[0]);
        enter_as(&page, "s801");
        assert_eq!(submitted(&page), ["s801", "// Code by Ada", "Answer by Ada"]);
    }
}

fn open_storage_1_12_0(target: &str) -> Page {
    let store = format!("if (!localStorage.length) Object.assign(localStorage, {STORAGE_1_12_0})");
    PageBuilder::new(target).with_script(CAPTURE_DOWNLOADS).with_script(&store).open()
}

fn wait_for_value(page: &Page, selector: &str, value: &str) {
    let script = format!("return document.querySelector({selector:?})?.value === {value:?}");
    page.wait_until(value, &script);
}

/// Merges a parcel that conflicts with the current work, and prefers the parcel.
fn choose_parcel(page: &Page, current: &str) {
    page.find("dialog", "Choose what to keep");
    page.wait_for_text(current);
    page.find_by_prefix("radio", "Added version").click();
    page.find("button", "Import with these choices").click();
    page.wait_until_gone("dialog", "Choose what to keep");
}

/// Checks Bo's parcel, questions, answer and bookmark, starting in his assignment.
fn assert_has_students_work_from_1_12_0(page: &Page) {
    choose_parcel(page, "// New code by Bo");
    for text in ["Anti-entropy", "Served per second"] {
        page.wait_for_text(text);
    }
    assert_eq!(submitted(page), ["s802", "// Code by Bo", "Answer by Bo"]);
    page.go_to("#/");
    page.find("link", "Continue the course").click();
    page.wait_until("Bo's step", "return location.hash === '#/learn/terms?stop=3'");
}

#[test]
fn released_storage_keeps_a_students_parcel_and_the_unclaimed_ones() {
    let page = open_storage_1_12_0(LINK_1_12_0.trim());
    enter_as(&page, "s802");
    assert_has_students_work_from_1_12_0(&page);

    page.open_tab(&links()[0]);
    enter_as(&page, "s801");
    page.find("button", "Look for my work").click();
    for text in ["Code by Ada", "Draft by Ada", "learn/one-server"] {
        claim(&page, text);
    }
    page.find("heading", "2 of 2 done");
}

#[test]
fn released_students_backup_keeps_the_parcel_and_the_bookmark() {
    let page = open("#/gallery/exercises");
    restore(&page, PROGRESS_1_12_0);
    page.go_to(LINK_1_12_0.trim());
    assert_has_students_work_from_1_12_0(&page);
}

/// Checks the kept grade, the exported grades and the preview's answer. Ends in the preview.
fn assert_has_teachers_work_from_1_12_0(page: &Page) {
    page.go_to("#/assignment/grade");
    page.find("button", "Export for Moodle").click();
    page.find("button", "Undo decision: Bo Birch");
    page.wait_for_text("Nothing to upload.");
    page.find("button", "Cancel").click();
    page.wait_until_dialog_is_removed();

    page.go_to("#/assignment/compose");
    page.find("heading", "Total: 3 points");
    page.find("button", "Preview as a student").click();
    wait_for_value(page, ".item-list textarea", "Answer in the preview");
}

#[test]
fn released_storage_keeps_the_kept_grade_the_file_dates_and_the_preview() {
    let page = open_storage_1_12_0("#/assignment/grade");
    let sources = "document.querySelector('.gradebook-inputs')?.textContent";
    page.wait_until(
        "the older worksheet's date",
        &format!("return /6.1[56].2026/.test({sources})"),
    );
    assert_has_teachers_work_from_1_12_0(&page);
    page.find("button", "Open lab").click();
    wait_for_code(&page, "// Code in the preview");
}

#[test]
fn released_storage_recognizes_its_exported_comment() {
    let page = open_storage_1_12_0("#/assignment/grade");
    page.find("button", "Cy Cedar").click();
    wait_for_value(&page, "dialog textarea", "See me");
    page.select("dialog textarea").overwrite("Well done", Key::Tab);
    page.find("button", "Close").click();
    page.wait_until_dialog_is_removed();

    // An export replaces a comment in Moodle only if an earlier export wrote it.
    let worksheet = "Identifier,Full name,ID number,Status,Maximum grade,Last modified (grade),\
        Grade,Feedback comments\nParticipant 3,Cy Cedar,1003,Submitted,15,-,5,\
        See me / Item 2: 0/5 (Incorrect). / Item 3: 0/5 (No answer).";
    drop_file(&page, "fresh.csv", worksheet);
    page.wait_for_text("4 sources added");
    page.find("button", "Export for Moodle").click();
    let (_, csv) = download(&page, "Save the file to upload");
    assert!(csv.contains("Well done"), "{csv}");
}

#[test]
fn released_teachers_backup_keeps_the_kept_grade_and_the_parcel() {
    let page = open("#/gallery/exercises");
    restore(&page, TEACHERS_BACKUP_1_12_0);
    assert_has_teachers_work_from_1_12_0(&page);
    page.go_to("#/assignment/compose");
    page.find("heading", "Total: 3 points");
    page.find("button", "Restore").click();
    choose_parcel(&page, "Deployments, second tab");
    page.find("button", "Close").click();
    let title = || page.find("textbox", "Assignment title").property("value");
    let restored = page.wait(|| title().filter(|title| title == "Deployments, first tab"));
    assert!(restored.is_some(), "the title is {:?}", title());
}

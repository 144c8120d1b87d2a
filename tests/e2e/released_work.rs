//! Tests that the work of several students and a teacher, as recorded from releases since 1.10.0,
//! still opens.

use serde_json::{Value, json};

use crate::assignments::{go_to, open, restore};
use crate::editor::wait_for_code;
use crate::merging::export_progress;
use crate::page::{Key, Page, PageBuilder};
use crate::shared_computer::{enter_as, links, submitted, wait_for_id};
use crate::sharing::CAPTURE_DOWNLOADS;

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
    go_to(page, &links[1]);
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
    go_to(page, "#/editor");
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
    go_to(page, "#/editor");
    page.wait_for_text("C crashes");
    go_to(page, "#/assignment/grade");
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
    go_to(&page, &links()[0]);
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
    go_to(&page, &links()[0]);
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
        go_to(&page, &links()[0]);
        enter_as(&page, "s802");
        assert_has_work_from_1_11_0(&page);
        page.open_tab(&links()[0]);
        enter_as(&page, "s801");
        assert_eq!(submitted(&page), ["s801", "// Code by Ada", "Answer by Ada"]);
    }
}

//! Tests in which several students use one browser profile.

use quorate_assignment::{Response, Submission};
use serde_json::{Value, json};

use crate::assignments::{enter_student_details, go_to, link_to, open, restore, submit};
use crate::editor::{paste, wait_for_code};
use crate::loading::delay_fetch;
use crate::merging::{back_up, export_progress};
use crate::page::{Key, Page, PageBuilder};
use crate::progress::drop_file;
use crate::sharing::{CAPTURE_DOWNLOADS, download};

/// The local storage of release 1.10.0. Ada (s801) answered the first assignment, passed its lab,
/// finished a lesson and wrote a draft. Bo (s802) then answered the second, and replaced her code.
const STORAGE_1_10_0: &str = include_str!("../released/storage-1.10.0-shared.json");
/// The file that *Export progress* saved from that storage.
const PROGRESS_1_10_0: &str = include_str!("../released/progress-1.10.0-shared.txt");
/// The local storage of release 1.11.0. Ada and then Bo each wrote code and an answer, and left the
/// course at a step. Bo crashed a node in a draft's run. A teacher then exported grades for Canvas.
const STORAGE_1_11_0: &str = include_str!("../released/storage-1.11.0.json");
/// The file that *Export progress* saved from that storage.
const PROGRESS_1_11_0: &str = include_str!("../released/progress-1.11.0.txt");

/// The links of two assignments that share a lab step.
pub(crate) fn links() -> [String; 2] {
    [1, 2].map(|number| {
        link_to(&format!(
            "id = 'shared-{number}'\ntitle = 'Homework {number}'\n[[item]]\nlab = 'broadcast/1'\n\
             [[item]]\ntype = 'text'\nquestion = 'Why retransmit?'"
        ))
    })
}

pub(crate) fn wait_for_id(page: &Page, id: &str) {
    page.wait_until(id, &format!("return document.querySelector('#student-id')?.value === '{id}'"));
}

/// Replaces the ID on an assignment's page, and says what that means.
pub(crate) fn change_id(page: &Page, id: &str, answer: &str) {
    page.find("textbox", "Student ID").overwrite(id, Key::Enter);
    page.find("button", answer).click();
    page.wait_until_gone("dialog", "Change the ID");
    wait_for_id(page, id);
}

/// Answers the question with which an assignment opens in a new tab.
fn enter_as(page: &Page, id: &str) {
    let field = page.find("textbox", "Your student ID");
    assert!(!page.has("button", "Finish and submit"), "no work may be shown yet");
    if page.names("button").iter().any(|name| name.starts_with("Continue as") && name.contains(id))
    {
        page.find_by_prefix("button", "Continue as").click();
    } else {
        field.overwrite(id, Key::Enter);
        // The ID of a student with a name needs a confirmation.
        page.select("#student-id, form .is-primary");
        page.evaluate("document.querySelector('form .is-primary')?.click()");
    }
    wait_for_id(page, id);
}

/// Returns the ID, the code and the answer in a new submission.
pub(crate) fn submitted(page: &Page) -> [String; 3] {
    let submission = Submission::read(&submit(page)).expect("a valid link");
    page.find("button", "Close").click();
    let answer = |item: &str| submission.answers.get(item).cloned().unwrap_or_default();
    let text = match answer("2").response(0) {
        Response::Text(text) => text.clone(),
        Response::None | Response::Choices(_) => String::new(),
    };
    [submission.student_id.clone(), answer("1").source, text]
}

pub(crate) fn write_code(page: &Page, code: &str) {
    page.find("button", "Open lab").click();
    paste(page, code);
    page.find("link", "Back to assignment").click();
}

#[test]
fn work_without_an_id_raises_no_question_and_goes_to_the_first_id() {
    let [link, _] = links();
    let page = open("#/editor/labs/broadcast/1");
    paste(&page, "// early");
    go_to(&page, &link);
    page.select("textarea").press("Early");
    page.open_tab(&link);
    enter_student_details(&page, "s801", "Ada");
    assert_eq!(submitted(&page), ["s801", "// early", "Early"]);

    // The URL of an item also leads to the question.
    page.find("button", "Open lab").click();
    let status = "document.querySelector('.workspace-title')?.textContent";
    page.wait_until("the owner", &format!("return /browser · Ada .s801/.test({status})"));
    let url = page.url();
    page.open_tab(&url[url.find('#').expect("a fragment")..]);
    page.find("heading", "Continue as Ada (s801)?");
    page.assert_accessible();
    enter_as(&page, "s802");
    assert_eq!(submitted(&page), ["s802", "", ""]);
}

#[test]
fn submission_waits_for_the_downloads_that_merge_a_mistyped_id() {
    let [link, _] = links();
    let page = PageBuilder::new(&link).with_script(&delay_fetch("_multi_paxos.wasm")).open();
    page.find("button", "Save progress file");
    enter_student_details(&page, "s801", "Ada");
    change_id(&page, "s810", "Switch student");
    page.select("textarea").press("Loss");
    page.find("textbox", "Student ID").overwrite("s801", Key::Enter);
    page.find("button", "Correct my ID").click();
    page.wait_for_text("merged with that of Ada (s801)");
    page.find("button", "This is my work").click();
    page.wait_until_gone("button", "Finish and submit");
    page.evaluate("release()");
    page.find("heading", "1 of 2 done");
    assert_eq!(submitted(&page), ["s801", "", "Loss"]);
}

#[test]
fn an_id_from_another_tab_keeps_its_work_and_a_claim_copies_it() {
    let [link, _] = links();
    let page = open(&link);
    enter_student_details(&page, "s801", "Ada");
    page.select("textarea").press("Loss");
    page.open_tab(&link);
    enter_as(&page, "s801");
    page.find("textbox", "Name").overwrite("Di", Key::Enter);
    page.find("button", "Keep the previous name").click();
    page.find("textbox", "Student ID").overwrite("s810", Key::Enter);
    page.find("button", "Correct my ID").click();
    page.wait_for_text("belongs to Ada (s801)");
    page.assert_accessible();
    page.find("button", "This is my work").click();
    page.wait_until("no name", "return !document.querySelector('[autocomplete=name]')?.value");
    assert_eq!(submitted(&page), ["s810", "", "Loss"]);
    change_id(&page, "s801", "Switch student");
    assert_eq!(submitted(&page), ["s801", "", "Loss"]);
    assert_eq!(page.find("textbox", "Name").property("value").as_deref(), Some("Ada"));
}

#[test]
fn a_progress_file_of_another_student_is_imported_after_the_switch() {
    let [link, _] = links();
    let page = open(&link);
    enter_student_details(&page, "s801", "Ada");
    page.select("textarea").press("Loss");
    let (name, file) = download(&page, "Save progress file");
    let page = open(&link);
    enter_student_details(&page, "s802", "Bo");
    drop_file(&page, &name, &file);
    page.find("button", "Continue as Ada (s801)").click();
    page.wait_for_text("The file has been imported");
    assert_eq!(submitted(&page), ["s801", "", "Loss"]);
}

#[test]
fn a_run_in_the_history_is_hidden_from_the_next_student_until_it_is_claimed() {
    let page = open("#/lab?preset=raft/election");
    page.select("main.lab");
    go_to(&page, &links()[0]);
    enter_student_details(&page, "s801", "Ada");
    change_id(&page, "s802", "Switch student");
    page.evaluate("history.back()");
    page.find("heading", "Another student's page");
    page.reload();
    page.find("heading", "Another student's page");
    page.assert_accessible();
    page.find("button", "This is my work").click();
    page.select("main.lab");
    page.open_tab("#/lab?preset=raft/election");
    page.select("main.lab");
}

#[test]
fn backups_ask_who_is_working_and_keep_a_teachers_documents_apart() {
    let store = format!("if (!localStorage.length) Object.assign(localStorage, {STORAGE_1_11_0})");
    let builder = PageBuilder::new("#/gallery/exercises").with_script(CAPTURE_DOWNLOADS);
    let page = builder.with_script(&store).open();
    page.find("button", "Export progress").click();
    page.find("textbox", "Your student ID").press("s801");
    page.find("textbox", "Your name").press("Ada");
    page.assert_accessible();
    let (_, students) = download(&page, "Switch student");
    page.wait_for_text("It leaves out this browser's gradebooks");
    page.find("button", "Close").click();
    assert!(students.contains("Code by Ada") && !students.contains("by Bo"), "{students}");
    assert!(!students.contains("quorate-submissions") && !students.contains("assignment"));
    let teachers = back_up(&page);
    assert!(teachers.contains("quorate-submissions") && !teachers.contains("quorate-lab-v1"));

    page.open_tab("#/gallery/exercises");
    page.find("button", "Export progress");
    drop_file(&page, "quorate-progress.txt", "raft/election\tfinished\n");
    page.find("button", "Continue as Ada (s801)").click();
    page.wait_for_text("Progress imported");
}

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

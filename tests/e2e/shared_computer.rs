//! Tests in which several students use one browser profile.

use quorate_assignment::{Response, Submission};

use crate::assignments::{enter_student_details, link_to, open, submit};
use crate::editor::paste;
use crate::loading::delay_fetch;
use crate::merging::back_up;
use crate::page::{Key, Page, PageBuilder};
use crate::progress::drop_file;
use crate::released_work::STORAGE_1_11_0;
use crate::sharing::{CAPTURE_DOWNLOADS, download};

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
pub(crate) fn enter_as(page: &Page, id: &str) {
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
    page.go_to(&link);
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
    page.go_to(&links()[0]);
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

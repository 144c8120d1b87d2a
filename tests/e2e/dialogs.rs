//! However a dialog closes, a keyboard user can continue where they were.

use crate::assignments::{QUESTIONS, enter_student_details, open, submit};
use crate::exercises::url_fragment_in_field;
use crate::page::{Key, Page};
use crate::progress::drop_file;
use crate::sharing::download;
use crate::simulator::{IDLE_CLUSTER, run_fragment};

/// Presses a button of the open dialog, and waits until the dialog has gone.
fn close(page: &Page, button: &str) {
    let is_open = "return !!document.querySelector('dialog[open], [role=dialog]')";
    page.wait_until(&format!("a dialog with {button}"), is_open);
    page.find("button", button).press(&Key::Enter);
    page.wait_until(button, "return !document.querySelector('dialog, [role=dialog]')");
    page.flush_effects();
}

/// Opens a dialog once for Close and for each other button, and expects the focus on its opener.
fn check(page: &Page, opener: &str, buttons: &[&str]) {
    for button in ["Close"].iter().chain(buttons) {
        page.find("button", opener).press(&Key::Enter);
        close(page, button);
        assert_eq!(page.focused_name(), opener, "after {button}");
    }
}

/// For a button that removes the opener, or that leads to a result.
fn close_to_content(page: &Page, button: &str) {
    close(page, button);
    assert_eq!(page.evaluate("return document.activeElement.matches('main *')"), true, "{button}");
}

fn check_simulator(page: &Page) {
    page.wait_until_settled();
    check(page, "Custom request", &["Send: SET x 5"]);
    check(page, "Setup", &["Start new run"]);
    check(page, "Share", &[]);
    page.key(Key::Enter);
    page.find("button", "QR code").click();
    page.find("button", "Enlarge QR code").click();
    page.select(".fills-screen button").press(&Key::Enter);
    page.wait_until_gone("dialog", "QR code for the link");
    assert_eq!(page.focused_name(), "Enlarge QR code");
    close(page, "Close");

    for item in ["Help", "Diagrams as text"] {
        page.find("button", "Menu").click();
        page.find("button", item).click();
        close(page, "Close");
        assert_eq!(page.focused_name(), "Menu", "{item}");
    }
    drop_file(page, "history.txt", "3 :invoke :read nil\n3 :ok :read 0\n");
    close(page, "Close");
    assert_eq!(page.focused_name(), "Menu");

    page.go_to("#/lab?preset=exercise/two-leaders");
    page.select(".goal-rows");
    page.more("Isolate leader");
    page.evaluate("return window.quorate.seek(3000)");
    check(page, "Submit your work", &[]);
}

fn check_editor(page: &Page) {
    page.go_to("#/editor/labs/broadcast/1");
    crate::editor::wait_for_initial_code(page);
    check(page, "Reset step", &["Cancel", "Replace"]);
    check(page, "API reference", &[]);
    page.key(Key::Enter);
    page.find("button", "Open the manual").click();
    page.find("button", "Back").press(&Key::Enter);
    page.select("dialog[aria-label=Help] :focus");
    close(page, "Close");
    assert_eq!(page.focused_name(), "API reference");
}

/// Returns the student link of the assignment that is open.
fn share(page: &Page, is_correction: bool) -> String {
    page.find("button", "Share with students").click();
    page.find("button", "I have shared it before").click();
    if is_correction {
        page.find("button", "Share as a correction").click();
    }
    let link = url_fragment_in_field(page, "Student link");
    close(page, "Close");
    assert_eq!(page.focused_name(), "Share with students");
    link
}

/// Returns the student links of two versions of an assignment.
fn check_composer(page: &Page) -> [String; 2] {
    page.go_to("#/assignment/compose");
    page.wait_for_text("Open assignment definition");
    drop_file(page, "quorums.toml", QUESTIONS);
    page.find("heading", "Total: 2 points");
    check(page, "Browse built-in items", &["Done"]);
    let first = share(page, false);
    for button in ["Close", "Cancel", "Switch version"] {
        drop_file(page, "quorums.toml", &QUESTIONS.replace("five", "seven"));
        close_to_content(page, button);
    }
    let second = share(page, true);

    check(page, "Stored assignments", &[]);
    page.key(Key::Enter);
    page.find("button", "Open").click();
    close(page, "Cancel");
    assert_eq!(page.focused_name(), "Stored assignments");
    page.key(Key::Enter);
    for button in ["Close", "Cancel", "Delete"] {
        page.find("button", "Delete").click();
        page.find("dialog", "Delete");
        page.find("button", button).click();
        page.select("dialog[aria-label='Stored assignments'] :focus");
    }
    close_to_content(page, "Close");

    check(page, "Paste a link or script", &[]);
    page.key(Key::Enter);
    page.find("textbox", "Link or script").press("#/lab?preset=raft/election");
    close_to_content(page, "Add");
    [first, second]
}

/// Returns the student's submission.
fn check_student(page: &Page, [first, second]: &[String; 2]) -> String {
    page.go_to(first);
    enter_student_details(page, "s1", "Ada");
    page.go_to(second);
    check(page, "Compare versions", &["Keep the current version"]);
    page.key(Key::Enter);
    close_to_content(page, "Go back to the previous version");

    page.select("textarea").press("Overlap");
    let (name, progress) = download(page, "Save progress file");
    for button in ["Close", "Keep the previous ID"] {
        page.find("textbox", "Student ID").overwrite("s2", Key::Enter);
        close(page, button);
        assert_eq!(page.evaluate("return document.activeElement.id"), "student-id", "{button}");
    }
    check(page, "Start over", &["Cancel", "Delete my work"]);
    page.select("textarea").press("Pigeonhole");
    for button in ["Close", "Cancel", "Import with these choices"] {
        drop_file(page, &name, &progress);
        page.find_by_prefix("radio", "In this browser").click();
        close_to_content(page, button);
    }
    let submission = submit(page);
    close(page, "Close");
    assert_eq!(page.focused_name(), "Finish and submit");
    submission
}

fn check_gradebook(page: &Page, submission: &str) {
    page.go_to("#/assignment/grade");
    page.find("heading", "Gradebook");
    drop_file(page, "quorums.toml", QUESTIONS);
    page.wait_for_text("Grade something else");
    drop_file(page, "ada.txt", submission);
    check(page, "Ada", &[]);
    // Only a final grade can be exported.
    page.key(Key::Enter);
    page.find_by_prefix("textbox", "Grade override").overwrite("1", Key::Tab);
    close(page, "Close");
    check(page, "Export for Canvas", &["Cancel", "Save the file to upload"]);
    page.find("link", "Grade something else").press(&Key::Shift);
    drop_file(page, "quorums.toml", &QUESTIONS.replace("five", "nine"));
    close(page, "Cancel");
    assert_eq!(page.focused_name(), "Grade something else");
    check(page, "Clear all", &["Cancel"]);
    page.key(Key::Enter);
    close_to_content(page, "Delete submissions and scores");

    page.go_to("#/gallery/exercises");
    page.select("main.gallery");
    let (name, backup) = download(page, "Export progress");
    close(page, "Close");
    assert_eq!(page.focused_name(), "Export progress");
    drop_file(page, &name, &backup);
    close_to_content(page, "Close");
}

#[test]
fn every_button_that_closes_a_dialog_returns_the_focus() {
    let page = open(&run_fragment(IDLE_CLUSTER));
    check_simulator(&page);
    check_editor(&page);
    let links = check_composer(&page);
    let submission = check_student(&page, &links);
    check_gradebook(&page, &submission);
}

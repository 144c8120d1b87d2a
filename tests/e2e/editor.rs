//! Tests for the protocol editor and the guided labs.

use quorate_labs::find_step;
use serde_json::json;

use crate::custom_protocols::{COUNTER, link_to};
use crate::page::{Key, Page, PageBuilder};

const FITS_VIEWPORT: &str = "return document.documentElement.scrollWidth <= innerWidth";

fn open_editor(fragment: &str) -> Page {
    let page = PageBuilder::new(fragment).reduced_motion().open();
    page.find("textbox", "Source code");
    wait_for_initial_code(&page);
    page
}

/// Waits until the editor has loaded its initial code. The text area is empty on the first render.
pub(crate) fn wait_for_initial_code(page: &Page) {
    let has_code = "return !!document.querySelector('.source-sheet textarea')?.value";
    page.wait_until("the initial code", has_code);
}

fn code(page: &Page) -> String {
    page.find("textbox", "Source code").property("value").unwrap_or_default()
}

fn wait_for_code(page: &Page, expected: &str) {
    let script = "return document.querySelector('.source-sheet textarea')?.value ?? null";
    let found = page.wait(|| (page.evaluate(script) == json!(expected)).then_some(()));
    assert!(found.is_some(), "expected {expected:?}, found {:?}", page.evaluate(script));
}

/// Replaces the code by simulating select-all and paste.
fn paste(page: &Page, code: &str) {
    wait_for_initial_code(page);
    page.evaluate("const area = document.querySelector('textarea'); area.focus(); area.select()");
    page.devtools("Input.insertText", json!({ "text": code }));
    wait_for_code(page, code);
}

/// Waits until source line `line` has the CSS class `class`.
fn wait_for_line_class(page: &Page, class: &str, line: usize) {
    page.select(&format!(".source-line:nth-child({line}).{class}"));
}

#[test]
fn edited_code_runs_and_console_links_to_time_and_line() {
    let page = open_editor("#/editor");
    paste(&page, COUNTER);
    page.find("button", "Run").click();
    page.wait_for_text("got 2 from");
    page.find("button", "Pause").click();
    page.find("button", "Play");
    page.select(".console > li:first-child .console-line").click();
    page.wait_for_text("was 0");
    wait_for_line_class(&page, "is-last", 6);
    page.assert_accessible();
    page.select(".console > li:first-child .line-button").click();
    let cursor_line = "const { value, selectionStart } = document.activeElement;
        return value?.slice(0, selectionStart).split('\\n').length === 6";
    page.wait_until("the cursor to move to the print call", cursor_line);
}

#[test]
fn errors_appear_at_their_line() {
    let page = open_editor("#/editor");
    paste(&page, "fn on_start() {\n    this.x = 1;\n    let = 2;\n}\n");
    wait_for_line_class(&page, "is-failed", 3);
    assert!(page.select(".code-problem").text().contains("Line 3"));
    page.assert_accessible();

    paste(&page, "fn on_start() {\n    loop { }\n}\n");
    page.find("button", "Run").click();
    page.wait_for_text("NoErrors is violated");
    wait_for_line_class(&page, "is-failed", 2);
    assert!(page.select(".code-problem").text().contains("operations"));
}

#[test]
fn keys_indent_and_undo_without_trapping_the_focus() {
    let page = open_editor("#/editor");
    paste(&page, "fn f() {");
    page.key(Key::Enter);
    page.press("x;");
    page.key(Key::Enter);
    page.press("}");
    wait_for_code(&page, "fn f() {\n    x;\n}");
    page.key(Key::Home);
    page.key(Key::Tab);
    wait_for_code(&page, "fn f() {\n    x;\n    }");
    page.evaluate("document.execCommand('undo')");
    wait_for_code(&page, "fn f() {\n    x;\n}");
    page.key(Key::Escape);
    page.key(Key::Tab);
    page.wait_until("the focus to leave", "return document.activeElement.tagName !== 'TEXTAREA'");
    assert_eq!(code(&page), "fn f() {\n    x;\n}");
}

#[test]
fn draft_survives_reloading_and_opening_other_code() {
    const DRAFT: &str = "// my draft\n";
    let page = open_editor("#/editor");
    let template = code(&page);
    paste(&page, DRAFT);
    page.wait_until("the draft's URL", "return location.hash === '#/editor/draft/1'");
    page.reload();
    wait_for_code(&page, DRAFT);

    page.find("button", "Templates").click();
    page.select("[role=menuitemradio]").click();
    wait_for_code(&page, &template);
    page.evaluate_with("location.hash = arguments[0]", vec![json!(link_to(COUNTER))]);
    page.find("button", "Custom code").click();
    page.find("button", "Edit a copy").click();
    wait_for_code(&page, COUNTER);

    page.find("button", "File").click();
    page.find("menuitemradio", "Draft 1").click();
    wait_for_code(&page, DRAFT);
}

#[test]
fn editing_a_copy_keeps_the_run_of_a_draft_with_the_same_code() {
    let page = open_editor("#/editor");
    paste(&page, COUNTER);
    page.wait_until("the draft's URL", "return location.hash === '#/editor/draft/1'");
    page.evaluate("localStorage.setItem('quorate-draft-run-v1:1', 'my run')");

    page.evaluate_with("location.hash = arguments[0]", vec![json!(link_to(COUNTER))]);
    page.find("button", "Custom code").click();
    page.find("button", "Edit a copy").click();
    page.wait_until("the copy's URL", "return location.hash === '#/editor/draft/2'");
    let saved_run = page.evaluate("return localStorage.getItem('quorate-draft-run-v1:1')");
    assert_eq!(saved_run, json!("my run"));
}

#[test]
fn editor_works_on_a_phone_without_storage() {
    let no_storage = "Object.defineProperty(window, 'localStorage', { get() { throw Error(); } });";
    let page = PageBuilder::new("#/editor").phone().dark().with_script(no_storage).open();
    paste(&page, COUNTER);
    page.wait_for_text("Browser storage is unavailable");
    page.find("button", "Run").click();
    page.wait_for_text("got 1 from");
    page.find("button", "Pause").click();
    page.find("button", "Play");
    assert_eq!(page.evaluate(FITS_VIEWPORT), json!(true));
    page.assert_accessible();
}

#[test]
fn lab_step_replays_failure_and_keeps_passing_code() {
    let step = find_step("broadcast/1").expect("the step should exist");
    let progress = |count| format!("{count} of {} steps completed", step.lab().steps().len());
    let page = PageBuilder::new("#/editor/labs").reduced_motion().open();
    page.wait_for_text(&progress(0));
    page.assert_accessible();
    page.select("a[href='#/editor/labs/broadcast/1']").click();
    page.find("button", "Test").click();
    page.select(".step-failure");
    page.find("button", "Test");
    page.find("button", "Watch replay").click();
    page.select(".violation-banner");
    page.find("button", "Show a hint").click();
    page.wait_for_text("Hint 1 of");
    page.assert_accessible();

    // Each step's starter code is a solution to the previous step.
    let solution = step.next().expect("the lab should have more steps").starter(Default::default());
    paste(&page, &solution);
    page.find("button", "Test").click();
    page.find("link", "Next step").click();
    page.wait_for_text("continues with your code");
    wait_for_code(&page, &solution);
    page.evaluate("location.hash = '#/editor/labs'");
    page.reload();
    page.wait_for_text(&progress(1));
}

#[test]
fn tests_do_not_pass_if_a_property_was_not_checked() {
    let page = open_editor("#/editor");
    paste(&page, "fn on_start() { }\nfn invarient_never(nodes) { false }\n");
    page.find("button", "Run").click();
    page.wait_for_text("did you mean “invariant_never”?");
    page.find("button", "Test").click();
    page.wait_for_text("invarient_never was not checked");
    page.wait_until("the last run", "return !document.querySelector('.random-test progress')");
    assert_eq!(page.evaluate("return !!document.querySelector('.test-passed')"), false);
}

//! Tests of mistakes in grading: a wrong spreadsheet, a wrong answer key and full storage.

use quorate_assignment::{Response, StudentCopy, Submission, Table};
use serde_json::json;

use crate::assignments::{QUESTIONS, final_grades, open, restore, student_link};
use crate::merging::{back_up, fill_storage, give_score, switch_computer, wait_for_focus};
use crate::page::Page;
use crate::progress::drop_file;
use crate::sharing::download;

const ESSAY: &str = "2. Question [2]";
const OVERRIDE: &str = "Grade override";

type Rows = Vec<Vec<String>>;

/// Opens a gradebook of three students with one point each. Only Ada's essay has a score, 0.5.
fn gradebook() -> Page {
    let copy = StudentCopy::read(&student_link(QUESTIONS)).expect("a student link");
    let mut class = "Name,Student ID,Link".to_owned();
    for (id, name) in [("s1", "Ada"), ("s2", "Bo"), ("s3", "Cy")] {
        let mut work = Submission::new(&copy);
        work.set_student_id(&copy, id);
        work.answer_mut("1").set_response(0, Response::Text("3".into()));
        work.answer_mut("2").set_response(0, Response::Text(name.into()));
        class += &format!("\n{name},{id},{}", work.encode());
    }
    let page = open("#/assignment/grade");
    page.find("heading", "Gradebook");
    drop_file(&page, "quorums.toml", QUESTIONS);
    page.wait_for_text("Grade something else");
    drop_file(&page, "class.csv", &class);
    give_score(&page, "0.5");
    page
}

fn export(page: &Page) -> Rows {
    Table::parse(&download(page, "Export CSV").1).rows.into_iter().map(|row| row.cells).collect()
}

fn edited(rows: &Rows, edits: &[(usize, &str, &str)]) -> Rows {
    let mut rows = rows.clone();
    for &(row, title, text) in edits {
        let column = rows[0].iter().position(|cell| cell == title).expect(title);
        rows[row][column] = text.into();
    }
    rows
}

/// Chooses a file with *Import scores*, and waits for the page to react.
fn import(page: &Page, rows: &Rows) {
    let text: String = rows.iter().map(|row| row.join("\t") + "\n").collect();
    let script = "const transfer = new DataTransfer();
        transfer.items.add(new File([arguments[0]], 'grades.csv'));
        const { control } = [...document.querySelectorAll('label')]
            .find((label) => label.textContent.includes('Import scores'));
        window.textBefore = document.body.innerText;
        control.files = transfer.files;
        control.dispatchEvent(new Event('change', { bubbles: true }));";
    page.evaluate_with(script, vec![json!(text)]);
    page.wait_until("a reaction", "return document.body.innerText !== window.textBefore");
}

/// The final grades, once the page has regraded.
fn grades(page: &Page) -> String {
    page.flush_effects();
    page.wait_until("the grades", "return !document.querySelector('main progress')");
    final_grades(page).join(",")
}

#[test]
fn corrected_file_replaces_the_mistake_and_its_removal_restores_the_scores() {
    let page = gradebook();
    let rows = export(&page);
    import(&page, &edited(&rows, &[(1, ESSAY, "0.9"), (2, OVERRIDE, "2")]));
    assert_eq!(grades(&page), "1.9,2");

    let corrected = edited(&rows, &[(1, ESSAY, "0.8"), (3, OVERRIDE, "2")]);
    let replace = || {
        import(&page, &corrected);
        page.evaluate("document.querySelector('dialog .buttons button')?.click()");
        assert_eq!(grades(&page), "1.8,2");
    };
    replace();
    page.wait_for_text("Ada s1\t2. Why do majorities intersect?\t0.9\t0.8");
    page.wait_for_text("Bo s2\tGrade override\t2\t—");
    page.assert_accessible();
    page.find("button", "Undo").click();
    wait_for_focus(&page, "The import was undone.");
    assert_eq!(grades(&page), "1.9,2");

    replace();
    page.reload();
    page.select(".gradebook-inputs summary").click();
    page.find("button", "Remove grades.csv").click();
    assert_eq!(grades(&page), "1.5");
    page.find("button", "Undo").click();
    wait_for_focus(&page, "“grades.csv” was restored.");
    assert_eq!(grades(&page), "1.8,2");
}

/// Imports a file under the name of an earlier one, as another grader's.
fn import_another(page: &Page, rows: &Rows) {
    import(page, rows);
    page.find("button", "Add as another file").click();
}

#[test]
fn class_is_graded_in_three_rounds_by_two_graders() {
    let page = gradebook();
    let rows = export(&page);
    import(&page, &edited(&rows, &[(2, ESSAY, "1"), (3, ESSAY, "0.25")]));
    import_another(&page, &edited(&rows, &[(3, ESSAY, "0.75"), (1, "Feedback", "Good")]));
    page.wait_for_text("0.75\tIn conflict");
    page.wait_for_text("Good\tNo effect");
    assert_eq!(grades(&page), "1.5,2");

    // The roster arrives late, with a student who has taken an oral exam.
    drop_file(&page, "roster.csv", "Student ID,Name\ns1,Ada\ns2,Bo\ns3,Cy\ns4,Di\ns5,Eve");
    page.find("heading", "2 of 5 graded");
    import_another(&page, &edited(&export(&page), &[(3, ESSAY, "0.5"), (4, OVERRIDE, "1.75")]));
    assert_eq!(grades(&page), "1.5,2,1.5,1.75");
    page.find("button", "Give 0 to 1 student").click();
    page.find("heading", "5 of 5 graded");

    // Nobody's number is right under the corrected key, and the essay is now worth more.
    let corrected =
        QUESTIONS.replace("3.0", "4.0").replace("type = \"text\"", "type = \"text\"\npoints = 2");
    drop_file(&page, "quorums.toml", &corrected);
    page.find("button", "Switch version").click();
    page.find("heading", "1 of 5 graded");
    page.find("button", "Keep these scores").click();
    page.reload();
    assert_eq!(grades(&page), "0.5,1,0.5,1.75,0");
}

#[test]
fn removed_submissions_can_be_restored() {
    let page = gradebook();
    page.select(".gradebook-inputs summary").click();
    page.find("button", "Remove class.csv").click();
    wait_for_focus(&page, "“class.csv” was removed.");
    page.find("button", "Undo").click();
    assert_eq!(grades(&page), "1.5");
}

#[test]
fn upgrade_in_full_storage_keeps_the_old_decisions() {
    let page = open("#/assignment/grade");
    for line in include_str!("../released/gradebook-1.9.0.txt").lines() {
        let (key, json) = line.split_once('\t').expect(line);
        let script = "localStorage[arguments[0]] = JSON.parse(arguments[1])";
        page.evaluate_with(script, vec![json!(key), json!(json)]);
    }
    page.evaluate(FILL_QUOTA);
    let formats = "return Object.keys(localStorage)
        .flatMap((key) => key.match(/^quorate-decisions-(v.)/)?.[1] ?? []).join()";
    for expected in ["v1", "v2"] {
        // The page guards unsaved work, which the browser reports unless the user has clicked.
        page.select("h2").click();
        page.reload();
        assert_eq!(grades(&page), "3,4,1");
        assert_eq!(page.evaluate(formats), expected);
        page.evaluate("delete localStorage.filler");
    }
}

#[test]
fn nothing_can_be_restored_after_clear_all() {
    let page = gradebook();
    import(&page, &edited(&export(&page), &[(1, ESSAY, "0.9")]));
    page.evaluate("document.querySelector('.gradebook-inputs details').open = true");
    page.find("button", "Remove grades.csv").click();
    wait_for_focus(&page, "“grades.csv” was removed.");
    page.find("button", "Clear all").click();
    page.find("button", "Delete submissions and scores").click();
    page.wait_until("no sources", "return !document.querySelector('.source-list')");
    assert!(!page.has("button", "Undo"));
}

#[test]
fn misaligned_or_incomplete_file_changes_nothing() {
    let page = gradebook();
    let rows = edited(&export(&page), &[(2, ESSAY, "1")]);
    let stored = page.evaluate("return { ...localStorage }");
    let copied = [&rows[..], &rows[1..2]].concat();
    for (file, message) in [
        (edited(&copied, &[(4, "Student ID", "s4"), (4, OVERRIDE, "0")]), "Lines 2, 5 are"),
        (edited(&rows, &[(1, "Name", "Bo"), (2, "Name", "Ada")]), "Lines 2, 3 are"),
        (edited(&rows, &[(0, OVERRIDE, "Extra")]), "“Grade override” is missing"),
    ] {
        import(&page, &file);
        assert_eq!(grades(&page), "1.5");
        page.wait_for_text(message);
        assert_eq!(page.evaluate("return { ...localStorage }"), stored);
    }
}

#[test]
fn report_names_an_unused_edit_and_another_assignment() {
    let page = gradebook();
    let rows = export(&page);
    import(&page, &edited(&rows, &[(2, "Feedback", "Well done")]));
    let warning = "return [...document.querySelectorAll('.is-warning')]
        .some((callout) => callout.textContent.includes('Use “Comment for the student”'))";
    page.wait_until("the warning in the report", warning);

    drop_file(&page, "next.toml", &QUESTIONS.replace("Quorums", "Next week"));
    page.find("button", "Reopen: Quorums");
    import(&page, &rows);
    page.wait_for_text("The spreadsheet belongs to another assignment, “Quorums”.");
}

#[test]
fn corrected_key_reaches_an_assistant_after_both_have_opened_another_assignment() {
    let page = gradebook();
    let open_next_week = || {
        page.go_to("#/assignment/grade");
        page.find("heading", "Gradebook");
        drop_file(&page, "next.toml", &QUESTIONS.replace("Quorums", "Next week"));
        page.find("button", "Reopen: Quorums");
    };
    let first = back_up(&page);
    give_score(&page, "0.75");
    drop_file(&page, "quorums.toml", &QUESTIONS.replace("3.0", "4.0"));
    page.find("button", "Switch version").click();
    open_next_week();
    let corrected = back_up(&page);

    switch_computer(&page, &json!({}));
    restore(&page, &first);
    open_next_week();
    restore(&page, &corrected);
    page.go_to("#/assignment/grade");
    page.find("button", "Reopen: Quorums").click();
    assert_eq!(grades(&page), "0.75");
}

/// Fills the browser's real storage, except for a few characters.
const FILL_QUOTA: &str = "let filler = '';
    for (let size = 1 << 23; size >= 1; size >>= 1) {
        try { filler = localStorage.filler = filler + 'x'.repeat(size) } catch {}
    }
    localStorage.filler = filler.slice(20);";

#[test]
fn histories_do_not_crowd_out_scores() {
    let page = gradebook();
    page.evaluate(FILL_QUOTA);
    back_up(&page);
    give_score(&page, "0.25");
    page.reload();
    assert_eq!(grades(&page), "1.25");

    // The backup fits where its documents did.
    let backup = back_up(&page);
    page.evaluate(
        "for (const key of Object.keys(localStorage))
            if (/^quorate-(decisions|submissions)/.test(key)) delete localStorage[key]",
    );
    drop_file(&page, "quorate-progress.txt", &backup);
    page.wait_for_text("Ada s1\t2. Why do majorities intersect?\t—\t0.25");
    page.go_to("#/assignment/grade");
    page.reload();
    assert_eq!(grades(&page), "1.25");
}

#[test]
fn unsaved_import_says_so_and_guards_the_page() {
    let page = gradebook();
    let is_guarded = "return !dispatchEvent(new Event('beforeunload', { cancelable: true }))";
    let rows = export(&page);
    fill_storage(&page, "quorate-");
    import(&page, &edited(&rows, &[(2, ESSAY, "1")]));
    assert_eq!(page.evaluate(is_guarded), true);
    page.wait_for_text("this import can no longer be undone");
    page.find("button", "Download a backup");
    let is_in_view = "return [0, 1e5].every((y) => {
        scrollTo(0, y);
        const { top, bottom } = document.querySelector('.unsaved-warning').getBoundingClientRect();
        return top >= 0 && bottom <= innerHeight + 1;
    })";
    assert_eq!(page.evaluate(is_in_view), true);

    page.evaluate("window.isFull = false");
    page.find("button", "Undo").click();
    page.wait_until_gone("button", "Download a backup");
    assert_eq!(page.evaluate(is_guarded), false);
}

#[test]
fn unsaved_warning_stays_in_view_below_the_simulator() {
    let page = gradebook();
    fill_storage(&page, "quorate-");
    give_score(&page, "0.25");
    page.go_to("#/lab?preset=exercise/two-leaders");
    page.select(".transport");
    let is_below_controls = "
        const box = (css) => document.querySelector(css).getBoundingClientRect();
        const { top, bottom } = box('.unsaved-warning');
        return top >= box('.transport').bottom - 1 && bottom <= innerHeight + 1";
    page.wait_until("the warning below the playback controls", is_below_controls);
}

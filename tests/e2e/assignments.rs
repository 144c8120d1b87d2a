//! Tests for composing, solving and grading assignments.

use quorate_assignment::{Assignment, Catalog, LabStep};
use quorate_catalog::{ClientScenario, PROTOCOLS, example, exercise_script, exercise_variants};
use quorate_guided_labs::find_step;
use quorate_lesson::Library;
use serde_json::json;

use crate::editor::wait_for_initial_code;
use crate::exercises::{paste_submissions, set_field, url_fragment_in_field};
use crate::merging::{back_up, export_progress, switch_computer};
use crate::page::{Key, Page, PageBuilder};
use crate::progress::drop_file;
use crate::sharing::{CAPTURE_DOWNLOADS, download};

/// JavaScript that sets a fixed ID on the draft assignment, because the exercise variants are
/// derived from the ID.
const FIXED_DRAFT: &str =
    r#"localStorage['quorate-assignment-draft'] ??= 'version = 1\nid = "homework-1"';"#;

/// An assignment definition with a numeric question and a free-text question.
pub(crate) const QUESTIONS: &str = r#"
version = 1
title = "Quorums"

[[item]]
type = "number"
question = "How many of five nodes form a majority?"
answer = 3.0

[[item]]
type = "text"
question = "Why do majorities intersect?"
"#;

pub(crate) fn open(target: &str) -> Page {
    PageBuilder::new(target).with_script(CAPTURE_DOWNLOADS).open()
}

/// Adds a question and enters its text once the text field has focus.
fn add_question(page: &Page, kind: &str, text: &str) {
    page.find("button", kind).click();
    page.wait_until(
        "the empty question field",
        "return document.activeElement.matches('textarea') && !document.activeElement.value",
    );
    page.press(text);
    page.find_by_prefix("button", text);
}

fn add_choices(page: &Page, role: &str, choices: [&str; 2], correct: &[usize]) {
    for (number, choice) in (1..).zip(choices) {
        page.find("textbox", &format!("Choice {number}")).press(choice);
    }
    for number in correct {
        page.find(role, &format!("Choice {number} is correct")).click();
    }
}

/// Composes an exercise worth four points and four questions worth one point each.
fn compose(page: &Page) {
    page.find("textbox", "Assignment title").press("Homework 1");
    page.find("button", "Browse built-in items").click();
    page.wait_for_text("Variants do not hinder copying in this exercise.");
    page.wait_for_text("Only for practice mode");
    page.find_by_prefix("textbox", "Search").press("two leaders same time");
    page.find_by_prefix("checkbox", "Get two leaders at the same time").click();
    page.audit_in_full_tier();
    page.find("button", "Done").click();
    page.wait_for_text("The answers to built-in items are public");
    set_field(page, "Points", "4");
    add_question(page, "Number", "Majority of five?");
    set_field(page, "Correct answer", "3");
    add_question(page, "Single choice", "Who appends entries?");
    add_choices(page, "radio", ["A follower", "The leader"], &[2]);
    add_question(page, "Free text", "Why a majority?");
    page.find_by_prefix("textbox", "Model answer").press("SECRET");
    add_question(page, "Multiple choice", "What is durable?");
    add_choices(page, "checkbox", ["The term", "The vote"], &[1, 2]);
    page.find("button", "Move item 5 up").click();
    page.find("heading", "Total: 8 points");
    page.assert_accessible();
}

/// Solves the student's variant of the exercise, and returns the ID of the initial leader.
fn isolate_leader(page: &Page) -> String {
    page.find("button", "Open exercise").click();
    page.find("link", "Back to assignment");
    let mut nodes = ["A", "B", "C", "D", "E"].into_iter();
    let leader = nodes.find(|node| page.node_field(node, "role") == "leader");
    let leader = leader.expect("the exercise should start with a leader");
    page.click_node_menu_item(leader, "Isolate");
    page.evaluate("return window.quorate.seek(3000)");
    page.wait_for_text("Your solution has been added to the assignment");
    page.audit_in_full_tier();
    page.find("link", "Continue the assignment").click();
    page.find("heading", "1 of 5 done");
    leader.to_owned()
}

pub(crate) fn enter_student_details(page: &Page, id: &str, name: &str) {
    page.find("textbox", "Student ID").press(id);
    page.find("textbox", "Name").press(&format!("{name}{}", char::from(Key::Enter)));
}

pub(crate) fn submit(page: &Page) -> String {
    page.find("button", "Finish and submit").click();
    url_fragment_in_field(page, "Submission link")
}

/// Returns a student's cells in the exported CSV: the grade, the maximum grade and the item scores.
fn scores<'a>(csv: &'a str, student_id: &str) -> Vec<&'a str> {
    let row = csv.lines().find(|line| line.starts_with(&format!("\"{student_id}\"")));
    let cells = row.unwrap_or_else(|| panic!("no row for {student_id}:\n{csv}")).split(',');
    cells.skip(6).take(7).map(|cell| cell.trim_matches('"')).collect()
}

#[test]
fn assignment_is_composed_solved_and_graded() {
    let script = format!("{FIXED_DRAFT}{CAPTURE_DOWNLOADS}");
    let teacher = PageBuilder::new("#/assignment/compose").with_script(&script).open();
    compose(&teacher);
    teacher.reload();
    teacher.find("button", "Share with students").click();
    let link = url_fragment_in_field(&teacher, "Student link");
    teacher.select("dialog .local-link");
    teacher.audit_in_full_tier();
    let (_, definition) = download(&teacher, "Save assignment definition");
    drop(teacher);

    let ada = open(&link);
    ada.find("button", "Open exercise").click();
    ada.wait_for_text("Enter your student ID first");
    enter_student_details(&ada, "s1", "Ada");
    let first_leader = isolate_leader(&ada);
    ada.select(".number-answer input").press("3");
    ada.find("radio", "The leader").click();
    ada.find("checkbox", "The term").click();
    ada.find("checkbox", "The vote").click();
    ada.select("textarea").press("Any two overlap");
    ada.find("heading", "5 of 5 done");
    assert!(!ada.has("button", "Check answer") && !ada.has("button", "Show model answer"));
    ada.assert_accessible();
    let ada_submission = submit(&ada);
    ada.audit_in_full_tier();
    drop(ada);

    let bo = PageBuilder::new(&link).phone().dark().open();
    enter_student_details(&bo, "s2", "Bo");
    assert_ne!(isolate_leader(&bo), first_leader, "the students should get different variants");
    bo.select(".number-answer input").press("2");
    bo.find("radio", "The leader").click();
    bo.reload();
    bo.find("heading", "3 of 5 done");
    bo.audit_in_full_tier();
    let bo_submission = submit(&bo);
    bo.wait_for_text("These items are not finished: 4, 5");
    drop(bo);

    let grader = open("#/assignment/grade");
    grader.find("heading", "Gradebook");
    drop_file(&grader, "homework.toml", &definition);
    grader.wait_for_text("Homework 1");
    let class_csv = format!(
        "Student ID,Name,Link\ns1,Ada,{ada_submission}\ns2,Bo,{bo_submission}\n\
         s3,Cy,{ada_submission}\ns4,Di,{}\n",
        &bo_submission[..80]
    );
    drop_file(&grader, "class.csv", &class_csv);
    grader.find("heading", "1 of 4 graded");
    grader.wait_for_text("student ID and answers match the submission from Ada");
    grader.assert_accessible();
    grader.find("button", "Grade item 5").click();
    grader.find_by_prefix("textbox", "Score").press("0.5");
    grader.wait_for_text("1 answer has no score.");
    grader.wait_for_text("Lowest 5 · Median 6.25 · Highest 7.5");
    grader.audit_in_full_tier();
    grader.reload();
    let (_, csv) = download(&grader, "Export CSV");
    assert_eq!(scores(&csv, "s1"), ["7.5", "8", "4", "1", "1", "1", "0.5"]);
    assert_eq!(scores(&csv, "s2"), ["5", "8", "4", "0", "1", "", ""]);
    assert_eq!(scores(&csv, "s3"), ["3", "8", "0", "1", "1", "1", ""]);
    assert_eq!(scores(&csv, "s4"), ["", "8", "", "", "", "", ""]);
    grader.find("button", "Bo").click();
    let replay = grader.find("link", "Replay the run").attribute("href");
    grader.audit_in_full_tier();
    grader.evaluate_with("location.hash = arguments[0]", vec![json!(replay)]);
    grader.find("heading", "Solved in one action");
}

#[test]
fn scores_are_imported_only_on_request() {
    let page = open(&student_link(QUESTIONS));
    enter_student_details(&page, "s1", "Ada");
    page.select("textarea").press("Pigeonhole");
    page.find("heading", "1 of 2 done");
    let export = format!("Quorate status,[2],Submitted link\nGraded,1,{}", submit(&page));
    drop(page);

    let page = open("#/assignment/grade");
    page.find("heading", "Gradebook");
    drop_file(&page, "quorums.toml", QUESTIONS);
    page.wait_for_text("Quorums");
    drop_file(&page, "ada.csv", &export);
    page.wait_for_text("The scores in this input were ignored");
    page.wait_for_text("1 answer has no score.");
    let path = format!("{}/imported-scores.csv", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&path, export).expect("failed to write the file");
    page.select(".gradebook-inputs section:last-child input[type=file]:not([multiple])")
        .press(&path);
    page.wait_until(
        "the imported score",
        "const text = document.body.innerText;
        return text.includes('Export CSV') && !text.includes('Answers without a score')",
    );
}

/// The built-in items, as the composer knows them.
const CATALOG: Catalog = Catalog {
    library: Library { protocols: PROTOCOLS, script: exercise_script },
    variants: exercise_variants,
    example: |name| example(name).map(|lesson| (lesson.title(), lesson.try_script())),
    question: |id| ClientScenario::find(id).map(|question| question.script),
    lab: |name, language| {
        let step = find_step(name)?;
        Some(LabStep { title: step.full_title(language), starter: step.starter(language) })
    },
};

/// Returns the URL fragment of the student link for an assignment definition.
pub(crate) fn student_link(definition: &str) -> String {
    let published = Assignment::read(definition).and_then(|it| it.publish(&CATALOG));
    published.unwrap_or_else(|error| panic!("{error}")).student_copy().link("")
}

/// Like [`student_link`], but for a definition without its `version`.
pub(crate) fn link_to(definition: &str) -> String {
    student_link(&format!("version = 1\n{definition}"))
}

/// The other tests create their links natively, which saves them a visit to the composer.
#[test]
fn the_composer_shares_a_dropped_definition_as_the_library_does() {
    let tasks = "version = 1\nid = 'hw'\ntitle = 'Tasks'\n[[item]]\nlesson = 'raft/single'\n\
                 [[item]]\nexercise = 'exercise/two-leaders'\n[[item]]\nlab = 'broadcast/1'";
    for (definition, total) in [(QUESTIONS, "Total: 2 points"), (tasks, "Total: 3 points")] {
        let page = open("#/assignment");
        page.find("heading", "For teachers");
        page.audit_in_full_tier();
        drop_file(&page, "assignment.toml", definition);
        page.find("heading", total);
        page.find("button", "Share with students").click();
        if !definition.contains("id =") {
            page.find("button", "I have shared it before").click();
        }
        assert_eq!(url_fragment_in_field(&page, "Student link"), student_link(definition));
    }
}

#[test]
fn progress_is_merged_across_tabs_and_can_be_imported_without_storage() {
    let link = student_link(QUESTIONS);
    let page = open(&link);
    enter_student_details(&page, "s1", "Ada");
    page.evaluate("window.other = window.open(location.href)");
    page.wait_until("the second tab", "return !!other.document.querySelector('textarea')");
    // Both edits happen in one event loop task, so neither tab can render the other's change first.
    page.evaluate(
        "const type = (field, value) => {
            field.value = value;
            const { InputEvent } = field.ownerDocument.defaultView;
            field.dispatchEvent(new InputEvent('input', { bubbles: true }));
        };
        type(other.document.querySelector('textarea'), 'Pigeonhole');
        type(document.querySelector('.number-answer input'), '3');
        other.close();",
    );
    page.find("heading", "2 of 2 done");
    let (name, progress) = download(&page, "Save progress file");
    drop(page);

    let no_storage = "Object.defineProperty(window, 'localStorage', { get() { throw Error() } })";
    let page = PageBuilder::new("#/assignment").with_script(no_storage).open();
    page.find("heading", "For students");
    drop_file(&page, &name, &progress);
    page.find("heading", "2 of 2 done");
    page.wait_for_text("Browser storage is disabled or full");
    let has_answer = "return document.querySelector('textarea')?.value === 'Pigeonhole'";
    page.wait_until("the imported answer", has_answer);
    let submission = submit(&page);
    page.go_to(&submission);
    page.wait_for_text("This link is valid");
    page.assert_accessible();
}

#[test]
fn lesson_from_the_editor_is_previewed_and_finish_returns_to_the_assignment() {
    let page = PageBuilder::new("#/lab?s=1.raft.n3.c1.x1.w0~100.fire.B.election~300.end").open();
    page.more("Add a step here");
    page.find("textbox", "Heading").press("B leads");
    page.find("button", "Add to assignment").click();
    page.find_by_prefix("button", "B leads");
    add_question(&page, "Number", "Which term?");
    page.find("radio", "Practice Students can check their answers and read your explanations.")
        .click();
    page.find("textbox", "Assignment title").press("Elections");
    page.find("button", "Preview as a student").click();
    page.select(".is-expanded [role=alert]");
    set_field(&page, "Correct answer", "1");
    page.find("button", "Delete item 1").click();
    page.find("button", "Undo").click();
    page.find("heading", "Total: 2 points");
    page.find("button", "Preview as a student").click();
    page.find("textbox", "Your answer").press("2");
    page.find("heading", "1 of 2 done");
    page.find("button", "Check answer").click();
    page.wait_for_text("Incorrect. Correct answer: 1");
    page.find("button", "Open lesson").click();
    page.find("link", "Back to assignment");
    page.find("button", "Finish").click();
    page.find("heading", "2 of 2 done");
    page.find("link", "Back to editing").click();
    page.find("button", "New").click();
    page.find("heading", "Total: 0 points");
    page.find("button", "Stored assignments").click();
    page.find("button", "Open").click();
    page.find("heading", "Total: 2 points");
}

#[test]
fn the_composer_shares_no_value_that_it_does_not_show() {
    let page = open("#/assignment/compose");
    page.find("textbox", "Assignment title").press("Quiz");
    add_question(&page, "Number", "How many?");
    set_field(&page, "Correct answer", "150");
    page.fill("Correct answer", "1,500");
    let is_focused = "return document.activeElement.value === '1,500'";
    for name in ["Share with students", "Preview as a student", "Save assignment", "How many?"] {
        page.find_by_prefix("button", name).click();
        page.wait_until(name, is_focused);
    }
    page.find("button", "Delete item 1").click();

    add_question(&page, "Multiple choice", "Which?");
    for name in ["Choice 1 is correct", "Choice 2 is correct"] {
        page.find("checkbox", name).click();
    }
    page.select_option("Type", "Single choice");
    page.find("radio", "Choice 1 is correct");
    let draft = page.evaluate("return localStorage['quorate-assignment-draft']");
    assert!(!draft.to_string().contains("correct"), "{draft}");
}

#[test]
fn finished_lessons_and_unplayed_solutions_earn_credit() {
    let link = student_link(
        "version = 1\ntitle = 'T'\nvariants = false\n[[item]]\nlesson = 'raft/partition'\n\
         [[item]]\nexercise = 'exercise/two-leaders'",
    );
    let finished = "localStorage['quorate-finished'] ??= 'raft/partition';";
    let page = PageBuilder::new(&link).with_script(finished).open();
    page.find("heading", "1 of 2 done");
    page.find("button", "Open exercise").click();
    page.find("link", "Back to assignment");
    page.click_node_menu_item("B", "Isolate");
    page.find("link", "Back to assignment").click();
    page.find("heading", "2 of 2 done");
    page.find("button", "Start over").click();
    page.find("button", "Delete my work").click();
    page.find("heading", "0 of 2 done");
    assert_eq!(page.evaluate("return localStorage['quorate-finished']"), "");
}

#[test]
fn truncated_assignment_link_shows_an_error() {
    let link = student_link(QUESTIONS);
    let page = open(&link[..link.len() - 20]);
    assert!(!page.select("main [role=alert]").text().is_empty());
    assert!(!page.has("textbox", "Student ID"));
}

#[test]
fn lab_code_is_submitted_and_tested_in_the_gradebook() {
    let definition = "version = 1\ntitle = 'Lab'\n[[item]]\nlab = 'broadcast/1'\npoints = 2\n";
    // The starter code for step 2 is a solution to step 1.
    let solution = quorate_tests::repository()
        .join("crates/teaching/guided-labs/labs/broadcast/starter-2.rhai");
    let solution = std::fs::read_to_string(solution).expect("the starter code should exist");
    let page = open(&student_link(definition));
    let submissions = [("s1", solution.as_str()), ("s2", "fn broken(")].map(|(id, code)| {
        enter_student_details(&page, id, id);
        page.find("button", "Open lab").click();
        wait_for_initial_code(&page);
        crate::editor::paste(&page, code);
        page.flush_effects();
        if code == solution {
            page.find("button", "Test").click();
            page.find("button", "Continue the assignment").click();
            page.wait_for_text("1 of 1 done");
        } else {
            page.find("link", "Back to assignment").click();
            page.wait_for_text("In progress");
        }
        let link = submit(&page);
        page.evaluate("document.querySelector('dialog').close()");
        page.find("button", "Start over").click();
        page.find("button", "Delete my work").click();
        page.wait_for_text("Not started");
        link
    });
    page.evaluate("location.hash = '#/assignment/grade'");
    page.find("heading", "Gradebook");
    drop_file(&page, "links.txt", &submissions.join("\n"));
    page.wait_for_text("1 source added");
    drop_file(&page, "lab.toml", definition);
    page.select("tbody tr:nth-child(2) td.is-wrong");
    assert_eq!(page.select("tbody tr:first-child td.is-correct").text(), "2");

    // Edit the saved results, to tell a reused result from a new one.
    page.evaluate(
        "const key = Object.keys(localStorage).find(it => it.startsWith('quorate-lab-results'));
        const [, [broken]] = JSON.parse(localStorage[key]);
        localStorage[key] = JSON.stringify([[broken, 'Passed']]);",
    );
    page.reload();
    page.select("tbody tr:nth-child(2) td.is-correct");
    page.select("tbody tr:first-child td.is-correct");
}

fn course_file(name: &str) -> String {
    let path = quorate_tests::repository().join("crates/cli/tests/fixtures/course").join(name);
    path.canonicalize().expect("the fixture should exist").to_string_lossy().into_owned()
}

pub(crate) fn add_course_files(page: &Page, names: &[&str]) {
    let paths: Vec<String> = names.iter().map(|name| course_file(name)).collect();
    page.select(".gradebook-inputs input[multiple]").press(&paths.join("\n"));
}

/// Reads the grades from the spreadsheet. An export for an LMS would affect the next one.
pub(crate) fn final_grades(page: &Page) -> Vec<String> {
    let mut rows = quorate_assignment::Table::parse(&download(page, "Export CSV").1).rows;
    let column = rows.remove(0).cells.iter().position(|title| title == "Grade for the LMS");
    let grades = rows.into_iter().map(|mut row| row.cells.swap_remove(column.expect("a column")));
    grades.filter(|grade| !grade.is_empty()).collect()
}

/// Exports a backup, clears the browser's storage, and returns the backup.
fn back_up_and_clear(page: &Page, back_up: fn(&Page) -> String) -> String {
    let backup = back_up(page);
    switch_computer(page, &json!({}));
    backup
}

pub(crate) fn restore(page: &Page, backup: &str) {
    page.go_to("#/gallery/exercises");
    page.find("button", "Export progress");
    drop_file(page, "quorate-progress.txt", backup);
    page.wait_for_text("Progress imported");
    page.find("button", "Close").click();
}

#[test]
fn review_decisions_reach_the_export_and_survive_a_backup() {
    let page = open("#/assignment/grade");
    add_course_files(&page, &["hw.toml", "roster.csv", "submissions.zip", "mistyped.txt"]);
    page.find("heading", "Needs review: 2");
    page.audit_in_full_tier();
    assert_eq!(final_grades(&page), ["10", "5"]);
    page.find("button", "Review Ada Ash 1010").click();
    page.audit_in_full_tier();
    page.find("button", "Assign to Ada Ash 1001").click();
    page.find("heading", "3 of 3 graded");
    page.find("button", "Cy Cedar").click();
    page.find("textbox", "Comment for the student").press("See me");
    page.select("dialog summary").click();
    page.select("dialog details input").press("2.5");
    page.wait_for_text("2.5 / 5");
    page.reload();
    let grades = final_grades(&page);
    assert!(grades[..2] == ["10", "10"] && grades[2].ends_with(".5"), "{grades:?}");

    restore(&page, &back_up_and_clear(&page, back_up));
    page.go_to("#/assignment/grade");
    assert_eq!(final_grades(&page), grades);
    page.find("button", "Export for Moodle").click();
    page.wait_for_text("This gradebook was restored from a backup");
    assert!(!page.has("button", "Save the file to upload"));
    page.find("button", "There was no such export").click();
    assert_eq!(download(&page, "Save the file to upload").1.lines().count(), 4);
    page.find("button", "Cy Cedar").click();
    page.wait_until(
        "the comment",
        "return document.querySelector('dialog textarea').value === 'See me'",
    );
}

/// A Moodle worksheet in which a teacher has typed a comment for Ada, and perhaps a grade for Bo.
fn worksheet(bo_grade: &str) -> String {
    format!(
        "Identifier,Full name,ID number,Status,Maximum grade,Last modified (grade),Grade,\
         Feedback comments\nParticipant 1,Ada Ash,1001,Submitted,15,-,,Read this.\n\
         Participant 2,Bo Birch,1002,Submitted,15,-,{bo_grade},\n\
         Participant 3,Cy Cedar,1003,Submitted,15,-,,"
    )
}

#[test]
fn worksheet_is_fresh_until_a_reload_and_its_typed_comments_stay() {
    let page = open("#/assignment/grade");
    add_course_files(&page, &["hw.toml", "links.txt"]);
    drop_file(&page, "worksheet.csv", &worksheet("12"));
    page.wait_for_text("2 sources added");
    page.reload();
    page.find("button", "Export for Moodle").click();
    page.wait_for_text("LMS: 12 in an old download");
    page.wait_for_text("is left out, because it might replace");
    page.find("button", "Cancel").click();

    drop_file(&page, "worksheet.csv", &worksheet("13"));
    page.wait_for_text("3 sources added");
    page.find("button", "Export for Moodle").click();
    page.wait_for_text("Last exported: none. LMS: 13. Quorate: 10.");
    page.find("button", "Keep the LMS's grade: Bo Birch").click();
    page.find("button", "Undo decision: Bo Birch");
    page.assert_accessible();

    // Ada's comment stays because her grade is in a file without that column. Bo is in neither.
    let (_, first) = download(&page, "Save the first file");
    assert!(first.contains("Feedback comments") && first.contains("Cy Cedar"), "{first}");
    let (_, second) = download(&page, "Save the second file");
    assert!(!second.contains("Feedback") && second.contains("Ada Ash"), "{second}");
    assert!(!(first + second.as_str()).contains("Bo Birch"));
}

#[test]
fn download_from_before_a_restore_is_not_fresh_even_after_a_reload() {
    let page = open("#/assignment/grade");
    add_course_files(&page, &["hw.toml", "links.txt"]);
    page.find("button", "Export for Moodle");
    let downloaded = page.evaluate("return Date.now()");
    restore(&page, &back_up_and_clear(&page, back_up));
    page.go_to("#/assignment/grade");
    page.reload();
    page.find("button", "Export for Moodle");

    let drop = "const [text, lastModified] = arguments;
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([text], 'old.csv', { lastModified }));
        dispatchEvent(new DragEvent('drop', { dataTransfer, cancelable: true }))";
    page.evaluate_with(drop, vec![json!(worksheet("")), downloaded]);
    page.wait_for_text("2 sources added");
    page.find("button", "Export for Moodle").click();
    page.wait_for_text("This gradebook was restored from a backup");
    assert!(!page.has("button", "Save the file to upload"));
    page.find("button", "Cancel").click();

    drop_file(&page, "new.csv", &worksheet(""));
    page.wait_for_text("3 sources added");
    page.find("button", "Export for Moodle").click();
    page.find("button", "Save the first file");
}

#[test]
fn export_preview_lists_the_grades_that_change() {
    let page = open("#/assignment/grade");
    add_course_files(&page, &["hw.toml", "canvas-graded.csv", "links.txt"]);
    page.find("button", "Export for Canvas").click();
    page.wait_for_text("The maximum grade is 100 in the LMS");
    let counts = "return [...document.querySelectorAll('dialog dd')].map(it => it.textContent)";
    assert_eq!(page.evaluate(counts), json!([]));
    page.find("button", "Keep the points").click();
    page.wait_for_text("LMS: 12.00");
    assert_eq!(page.evaluate(counts), json!(["1", "1", "0", "1", "1"]));
    page.find("button", "Overwrite all").click();
    page.wait_for_text("The grade changes from 12.00 to 10.");
    page.assert_accessible();
    let (_, csv) = download(&page, "Save the file to upload");
    assert_eq!(csv.lines().count(), 4, "{csv}");

    // The download is no longer fresh, even after a reload.
    page.reload();
    page.find("button", "Export for Canvas").click();
    page.wait_for_text("Nothing to upload.");
    assert!(!page.has("button", "Save these grades again"));
    page.select("dialog summary").click();
    assert_eq!(download(&page, "Save these grades again").1, csv);
}

#[test]
fn roster_in_another_encoding_is_read_with_a_notice() {
    let page = open("#/assignment/grade");
    add_course_files(&page, &["hw.toml", "roster-1251.csv"]);
    page.wait_for_text("Read as windows-1251: roster-1251.csv");
    page.wait_for_text("Иван Орлов");
}

#[test]
fn table_in_a_chosen_folder_is_treated_as_an_upload() {
    let page = open("#/assignment/grade");
    add_course_files(&page, &["hw.toml", "roster.csv"]);
    page.find("heading", "0 of 3 graded");
    page.select("input[webkitdirectory]").press(&course_file("table-upload"));
    page.wait_for_text("different student IDs");
    page.find("button", "Give 0 to 1 student").click();
    assert_eq!(final_grades(&page), ["0"]);
}

#[test]
fn backup_merges_answers_and_keeps_conflicting_code() {
    let link = student_link(QUESTIONS);
    let page = open(&link);
    let save_code = |code: &str| {
        page.evaluate(&format!(
            "localStorage['quorate-drafts-v1'] = '1';
            localStorage['quorate-draft-v1:1'] = 'draft\\n{code}';
            localStorage['quorate-lab-v1:raft/1'] = 'lab {code}';"
        ))
    };
    page.select("textarea").press("Pigeonhole");
    page.find("heading", "1 of 2 done");
    save_code("old");
    let backup = back_up_and_clear(&page, export_progress);
    page.go_to(&link);
    page.select(".number-answer input").press("3");
    page.find("heading", "1 of 2 done");
    save_code("new");
    drop_file(&page, "backup.txt", &backup);
    page.find_by_prefix("radio", "In this browser").click();
    page.find("button", "Import with these choices").click();
    page.wait_for_text("Progress imported");
    page.find("button", "Close").click();
    page.find("heading", "2 of 2 done");
    let code = page.evaluate(
        "return Object.values(localStorage).filter(it => /^(draft|lab)/.test(it)).sort()",
    );
    assert_eq!(code, json!(["draft\nnew", "draft\nold", "lab new", "lab old"]));
}

#[test]
fn sharing_again_distinguishes_a_correction_from_a_new_assignment() {
    let page = open("#/assignment/compose");
    page.find("textbox", "Assignment title").press("Homework 1");
    add_question(&page, "Single choice", "Who appends entries?");
    add_choices(&page, "radio", ["A follow", "The leader"], &[2]);
    let share = |choice: Option<&str>| {
        page.find("button", "Share with students").click();
        choice.into_iter().for_each(|choice| page.find("button", choice).click());
        let link = url_fragment_in_field(&page, "Student link");
        page.go_to(&link);
        link
    };
    share(None);
    page.find("radio", "The leader").click();
    page.find("heading", "1 of 1 done");

    page.go_to("#/assignment/compose");
    page.find_by_prefix("button", "Who appends").click();
    page.find("textbox", "Choice 1").press("er");
    let corrected = share(Some("Share as a correction"));
    page.wait_for_text("This item changed after you worked on it");
    page.find("heading", "1 of 1 done");
    page.audit_in_full_tier();

    page.go_to("#/assignment/compose");
    page.find("textbox", "Assignment title").press("2");
    share(Some("Share as a new assignment"));
    page.find("heading", "0 of 1 done");
    page.find("radio", "A follower").click();
    page.find("heading", "1 of 1 done");

    page.go_to("#/assignment/compose");
    page.find("button", "Duplicate").click();
    page.wait_for_text("is under “Stored assignments”");
    share(None);
    page.find("heading", "0 of 1 done");
    page.go_to(&corrected);
    page.find("heading", "Homework 1");
    assert_eq!(page.find("radio", "The leader").property("checked").as_deref(), Some("true"));
}

#[test]
fn handwritten_definitions_with_one_title_are_shared_only_with_their_own_ids() {
    let page = open("#/assignment/compose");
    let links = [QUESTIONS, &QUESTIONS.replace("intersect", "matter")].map(|definition| {
        page.wait_for_text("Open assignment definition");
        drop_file(&page, "quorums.toml", definition);
        page.find_by_prefix(
            "button",
            &definition[definition.find("Why").expect("the essay")..][..20],
        );
        page.find("button", "Share with students").click();
        page.wait_for_text("add id = \"Quorums\"");
        assert!(!page.has("textbox", "Student link"));
        page.audit_in_full_tier();
        page.find("button", "It is a new assignment").click();
        let link = url_fragment_in_field(&page, "Student link");
        assert!(download(&page, "Save assignment definition").1.contains("\nid = \""));
        page.find("button", "Close").click();
        link
    });
    page.go_to(&links[0]);
    page.find("heading", "0 of 2 done");
    page.select("textarea").press("Pigeonhole");
    page.find("heading", "1 of 2 done");
    page.go_to(&links[1]);
    page.wait_for_text("matter");
    page.find("heading", "0 of 2 done");
}

#[test]
fn markdown_is_opt_in_and_has_no_active_content() {
    let text = "> `t` <img src=x> ![alt](x.png) [a](javascript:void(0)) [b](https://example.org)";
    let item = format!("[[item]]\ntype = 'text'\nquestion = '{text}'\n");
    let page =
        open(&student_link(&format!("version = 1\ntitle = 'T'\n{item}{item}markdown = true")));
    page.wait_for_text(text);
    assert_eq!(page.select(".user-markdown").text(), "> t <img src=x> alt a b");
    let tags = page.evaluate(
        "return [...document.querySelectorAll('.user-markdown *')]
            .map(it => it.href ?? it.tagName)",
    );
    assert_eq!(tags, json!(["CODE", "https://example.org/"]));
}

#[test]
fn standalone_exercise_opens_in_the_gradebook() {
    let page = open("#/gallery/class");
    page.find("heading", "Gradebook");
    let link = "1.raft.n5.c1.x1.w0~100.fire.B.election~350.cut.B-ACDE~0.by.Bo_20Birch~900.end";
    paste_submissions(&page, link);
    set_field(&page, "Original exercise link", "exercise/two-leaders");
    page.find("button", "Grade this exercise").click();
    page.find("heading", "1 of 1 graded");
    add_course_files(&page, &["roster.csv"]);
    page.find("heading", "1 of 3 graded");
    assert_eq!(final_grades(&page), ["1"]);
    page.find("button", "Give 0 to 2 students").click();
    page.wait_for_text("2 students get 0 for missing work.");
    page.reload();
    assert_eq!(final_grades(&page), ["0", "1", "0"]);
}

#[test]
fn exercise_links_that_version_1_4_stored_stay_out_of_the_next_assignment() {
    let link = "https://example.org/#/lab?s=1.raft.n5.c1.x1.w0~100.fire.B.election\
                ~350.cut.B-ACDE~0.exercise.two-leaders~900.end";
    let stored = json!([["", { "Text": format!("Student ID,Name,Link\ns1,Ada,{link}") }, false]]);
    let store =
        format!("localStorage['quorate-submissions-v1:waiting'] = JSON.stringify({stored})");
    let page = PageBuilder::new("#/gallery/class").with_script(&store).open();
    page.find("heading", "1 of 1 solved");
    drop_file(&page, "quorums.toml", QUESTIONS);
    let back = page.find("link", "Grade something else");
    assert!(!page.has("button", "Clear all"), "the links should not join the assignment");
    back.click();
    page.find("heading", "1 of 1 solved");
}

#[test]
fn embedded_comparison_keeps_its_controls_in_view() {
    for width in [380, 700] {
        let page = PageBuilder::new("?embed=1#/lab?preset=vs/raft-prevote").size(width, 520).open();
        page.wait_until_settled();
        let (_, top, _, height) = page.find("button", "Continue").rectangle();
        assert!(top + height <= 520.0, "at width {width}, the button starts at {top}");
    }
}

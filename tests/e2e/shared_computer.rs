//! Tests in which several students use one browser profile.

use quorate_assignment::{Response, Submission};
use quorate_core::random::{Purpose, Random, below};
use quorate_test_tiers::seeds;

use crate::assignments::{enter_student_details, go_to, link_to, open, restore, submit};
use crate::editor::{paste, wait_for_code};
use crate::loading::delay_fetch;
use crate::page::{Key, Page, PageBuilder};
use crate::storage::{clear_between_visits, clear_from_another_page};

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
const IDS: [&str; 3] = ["s801", "s802", "s803"];

/// The links of two assignments that share a lab step.
fn links() -> [String; 2] {
    [1, 2].map(|number| {
        link_to(&format!(
            "id = 'shared-{number}'\ntitle = 'Homework {number}'\n[[item]]\nlab = 'broadcast/1'\n\
             [[item]]\ntype = 'text'\nquestion = 'Why retransmit?'"
        ))
    })
}

fn wait_for_id(page: &Page, id: &str) {
    page.wait_until(id, &format!("return document.querySelector('#student-id')?.value === '{id}'"));
}

/// Replaces the ID on an assignment's page, and says what that means.
pub(crate) fn change_id(page: &Page, id: &str, answer: &str) {
    page.find("textbox", "Student ID").overwrite(id, Key::Tab);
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
    }
    wait_for_id(page, id);
}

/// Returns the ID, the code and the answer in a new submission.
fn submitted(page: &Page) -> [String; 3] {
    let submission = Submission::read(&submit(page)).expect("a valid link");
    page.find("button", "Close").click();
    let answer = |item: &str| submission.answers.get(item).cloned().unwrap_or_default();
    let text = match answer("2").response(0) {
        Response::Text(text) => text.clone(),
        Response::None | Response::Choices(_) => String::new(),
    };
    [submission.student_id.clone(), answer("1").source, text]
}

fn write_code(page: &Page, code: &str) {
    page.find("button", "Open lab").click();
    paste(page, code);
    page.find("link", "Back to assignment").click();
}

#[derive(Clone, Copy, PartialEq, Debug)]
enum Incident {
    Typo,
    Reload,
    ClearedWhileOpen,
    ClearedBetweenVisits,
    /// The student takes over the previous student's tab. All others open a new one.
    SameTab,
}

/// What one student has written.
#[derive(Clone, Default)]
struct Work {
    code: String,
    answers: [String; 2],
}

fn shuffled<T>(items: impl IntoIterator<Item = T>, seed: u64, list: u64) -> Vec<T> {
    let mut items = Vec::from_iter(items);
    for index in 1..items.len() {
        let draw = Random::new(seed).draw(Purpose::Choice, 0, 0, list * 100 + index as u64);
        items.swap(index, below(draw, index as u64 + 1) as usize);
    }
    items
}

#[test]
fn three_students_take_turns_and_each_submits_only_their_own_work() {
    use Incident::{ClearedBetweenVisits, ClearedWhileOpen, Reload, SameTab, Typo};
    let links = links();
    for seed in seeds(1, 5) {
        let turns = shuffled((0..3).flat_map(|student| [(student, 0), (student, 1)]), seed, 0);
        let incidents =
            shuffled([Typo, Reload, ClearedWhileOpen, ClearedBetweenVisits, SameTab], seed, 1);
        println!("seed {seed}: {turns:?}, {incidents:?}");
        let mut work: [Work; 3] = Default::default();
        let page = open(&links[turns[0].1]);
        let mut previous = turns[0];

        for (turn, &(student, assignment)) in turns.iter().enumerate() {
            let (id, incident) = (IDS[student], turn.checked_sub(1).map(|index| incidents[index]));
            let mut old_tab = None;
            if turn == 0 {
                enter_student_details(&page, id, "First");
            } else if incident == Some(SameTab) {
                go_to(&page, &links[assignment]);
                page.find("heading", &format!("Homework {}", assignment + 1));
                if previous.0 != student {
                    change_id(&page, id, "Switch student");
                }
            } else {
                old_tab = Some(page.open_tab(&links[assignment]));
                enter_as(&page, if incident == Some(Typo) { "s810" } else { id });
            }

            // Under a mistyped ID, different code would raise a question when the work is merged.
            if incident != Some(Typo) || work[student].code.is_empty() {
                work[student].code = format!("// {id} in turn {turn}");
                write_code(&page, &work[student].code);
            }
            work[student].answers[assignment] = format!("{id} on {assignment}");
            page.select("textarea").press(&work[student].answers[assignment]);
            match incident {
                Some(Typo) => change_id(&page, id, "Correct my ID"),
                Some(Reload) => page.reload(),
                Some(ClearedWhileOpen) => clear_from_another_page(&page),
                Some(ClearedBetweenVisits) => clear_between_visits(&page),
                Some(SameTab) | None => {}
            }
            page.find("heading", "1 of 2 done");

            // The previous student finishes a sentence in the tab that they left open.
            if let Some(old_tab) = old_tab {
                let new_tab = page.switch_to_tab(old_tab);
                wait_for_id(&page, IDS[previous.0]);
                page.select("textarea").press("!");
                page.flush_effects();
                work[previous.0].answers[previous.1].push('!');
                page.close_tab(new_tab);
            }
            previous = (student, assignment);
        }

        for (id, work) in IDS.into_iter().zip(&work) {
            page.open_tab(&links[0]);
            enter_as(&page, id);
            assert_eq!(submitted(&page), [id, &work.code, &work.answers[0]], "seed {seed}");
            go_to(&page, &links[1]);
            page.find("heading", "Homework 2");
            assert_eq!(submitted(&page), [id, &work.code, &work.answers[1]], "seed {seed}");
        }
    }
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
    page.find("textbox", "Student ID").overwrite("s801", Key::Tab);
    page.find("button", "Correct my ID").click();
    page.wait_until_gone("button", "Finish and submit");
    page.evaluate("release()");
    page.find("heading", "1 of 2 done");
    assert_eq!(submitted(&page), ["s801", "", "Loss"]);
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
    assert!(crate::merging::back_up(page).contains("learn/one-server\tfinished"));
}

#[test]
fn released_storage_of_two_students_opens_whole_and_asks_whose_code_it_has() {
    let store = format!("if (!localStorage.length) Object.assign(localStorage, {STORAGE_1_10_0})");
    let builder = PageBuilder::new("#/assignment").with_script(crate::sharing::CAPTURE_DOWNLOADS);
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

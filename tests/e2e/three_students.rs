//! Three students take turns at one browser. Whatever happens in between, each submits and backs up
//! all of their own work, and nobody else's.
//!
//! The students answer the questions that they are asked, but expect none, so a failure shows what
//! became of the work.

use quorate_assignment::{Progress, Response, Submission};
use quorate_core::random::{Purpose, Random, below};
use quorate_test_tiers::seeds;

use crate::assignments::{enter_student_details, open, restore, student_link, submit};
use crate::editor::{EDITOR, paste, wait_for_initial_code};
use crate::merging::{export_progress, fill_storage};
use crate::page::{Key, Page};
use crate::shared_computer::{wait_for_id, write_code};
use crate::storage::{KILL_CONNECTION, clear_between_visits, clear_from_another_page};

#[derive(Clone, Copy)]
struct Student {
    id: &'static str,
    name: &'static str,
    /// The node that the student crashes in the exercise.
    node: &'static str,
}

const STUDENTS: [Student; 3] = [
    Student { id: "s801", name: "Ada", node: "C" },
    Student { id: "s802", name: "Bo", node: "D" },
    Student { id: "s803", name: "Cy", node: "E" },
];
const LAB: &str = "#/editor/labs/broadcast/1";
/// The IDs of each assignment's items, which are their positions in [`Class::new`].
const LAB_ITEM: &str = "1";
const QUESTION_ITEM: &str = "2";
const EXERCISE_ITEM: &str = "3";

#[derive(Clone, Copy, PartialEq, Debug)]
enum Incident {
    /// The student takes over the previous student's tab, and presses Back and Forward.
    Back,
    /// The student takes over that tab, and types the name before the ID.
    NameFirst,
    /// The student begins with the lab, in a new tab.
    LabFirst,
    /// The student works under an ID that nobody has, and then corrects it.
    Typo,
    /// The student enters the previous student's ID, tries to correct it, and claims nothing.
    TypoOfClassmate,
    StartOver,
    /// A teacher first tries the assignment's lab, and starts over.
    Preview,
    Reload,
    Backup,
    ClearedWhileOpen,
    ClearedBetweenVisits,
    FailingStorage,
}

/// What one student has written.
#[derive(Clone, Default)]
struct Work {
    code: String,
    answers: [String; 2],
    has_attempt: [bool; 2],
}

#[derive(Clone, Copy)]
struct Turn {
    student: usize,
    assignment: usize,
}

struct Class {
    page: Page,
    links: [String; 2],
    work: [Work; 3],
    /// The turn whose assignment the current tab shows.
    latest: Turn,
}

/// Answers the question of who is working, if the page asks it.
fn identify(page: &Page, id: &str, name: &str) {
    page.select(".sheet.is-narrow form, form.is-narrow, #student-id, .workspace");
    if !page.has("textbox", "Your student ID") {
        return;
    }
    if page.has("textbox", "Your name") {
        page.find("textbox", "Your name").press(name);
    }
    page.find("textbox", "Your student ID").overwrite(id, Key::Enter);
    page.select("#student-id, .workspace, form .is-primary");
    page.evaluate("document.querySelector('.assignment form .is-primary')?.click()");
    page.wait_until_gone("textbox", "Your student ID");
}

/// Presses a button in the dialog about a changed ID, unless that has closed.
fn press_if_asked(page: &Page, button: &str) {
    page.flush_effects();
    if page.has("dialog", "Change the ID") {
        page.find("button", button).click();
    }
}

fn assert_only_by(id: &str, text: &str) {
    let others = STUDENTS.iter().map(|other| other.id).filter(|other| *other != id);
    for other in others.chain(["the teacher"]) {
        assert!(!text.contains(&format!("by {other}")), "{id} has work by {other}: {text}");
    }
}

fn start_over(page: &Page) {
    page.find("button", "Start over").click();
    page.find("button", "Delete my work").click();
    page.wait_until_gone("dialog", "Start over");
}

impl Class {
    fn new() -> Self {
        let links = [1, 2].map(|number| {
            student_link(&format!(
                "version = 1\nid = 'shared-{number}'\ntitle = 'Homework {number}'\n\
                 variants = false\n\
                 [[item]]\nlab = 'broadcast/1'\npoints = 0.5\n\
                 [[item]]\ntype = 'text'\nquestion = 'Why retransmit?'\npoints = 0.5\n\
                 [[item]]\nexercise = 'exercise/two-leaders'\npoints = 1"
            ))
        });
        let page = open(&links[0]);
        enter_student_details(&page, STUDENTS[0].id, STUDENTS[0].name);
        let latest = Turn { student: 0, assignment: 0 };
        let mut class = Self { page, links, work: Default::default(), latest };
        class.write_code();
        class.write_answer(latest);
        class
    }

    fn paste_code(&mut self) {
        let id = STUDENTS[self.latest.student].id;
        wait_for_initial_code(&self.page);
        assert_only_by(id, &self.page.evaluate(&format!("return {EDITOR}.getValue()")).to_string());
        let code = &mut self.work[self.latest.student].code;
        *code += &format!("// by {id}");
        paste(&self.page, code);
    }

    fn write_code(&mut self) {
        self.page.find("button", "Open lab").click();
        self.paste_code();
        self.page.find("link", "Back to assignment").click();
    }

    /// Adds to the answer in the current tab, which must show this turn's assignment.
    fn write_answer(&mut self, Turn { student, assignment }: Turn) {
        let text = format!("by {}.", STUDENTS[student].id);
        self.page.select(".item-list textarea").press(&text);
        self.page.flush_effects();
        self.work[student].answers[assignment] += &text;
    }

    fn attempt_exercise(&mut self) {
        let Turn { student, assignment } = self.latest;
        self.page.select(".item-list > li:nth-child(3) .buttons button").click();
        self.page.find("link", "Back to assignment");
        if !std::mem::replace(&mut self.work[student].has_attempt[assignment], true) {
            self.page.click_node_menu_item(STUDENTS[student].node, "Crash");
            self.page.wait_until("the action in the URL", "return location.hash.includes('crash')");
        }
        self.page.find("link", "Back to assignment").click();
    }

    /// Opens the latest turn's assignment in the current tab, and enters what is missing.
    fn open_assignment(&self, id: &str) {
        let (page, name) = (&self.page, STUDENTS[self.latest.student].name);
        page.go_to(&self.links[self.latest.assignment]);
        page.find("heading", &format!("Homework {}", self.latest.assignment + 1));
        identify(page, id, name);
        wait_for_id(page, id);
        let field = page.find("textbox", "Name");
        if field.property("value").as_deref() == Some("") {
            field.overwrite(name, Key::Enter);
        }
    }

    fn take_over_tab(&mut self, student: usize, incident: Incident) {
        if incident == Incident::Back {
            self.attempt_exercise();
        }
        let (page, Student { id, name, .. }) = (&self.page, STUDENTS[student]);
        if incident == Incident::NameFirst {
            let [shift, tab, release] = [Key::Shift, Key::Tab, Key::Null].map(char::from);
            let keys = format!("{name}{shift}{tab}{release}{id}");
            page.find("textbox", "Name").overwrite(&keys, Key::Enter);
        } else {
            page.find("textbox", "Student ID").overwrite(id, Key::Enter);
        }
        page.find("button", "Switch student").click();
        self.latest.student = student;
        self.open_assignment(id);
        if incident == Incident::Back {
            page.evaluate("history.back()");
            page.find("link", "Back to assignment");
            page.flush_effects();
            page.evaluate("history.forward()");
            wait_for_id(page, id);
        }
        self.write_answer(self.latest);
    }

    fn preview(&self) {
        let page = &self.page;
        let students_tab = page.open_tab(&format!("{}&preview=1", self.links[0]));
        write_code(page, "// by the teacher");
        page.select(".item-list textarea").press("by the teacher");
        start_over(page);
        write_code(page, "// by the teacher");
        page.close_tab(students_tab);
    }

    fn work_under_typo(&mut self, id: &str) {
        self.open_assignment("s810");
        // Two versions of one item would raise a question when the work is merged.
        let work = self.work[self.latest.student].clone();
        if work.code.is_empty() {
            self.write_code();
        }
        if work.answers[self.latest.assignment].is_empty() {
            self.write_answer(self.latest);
        }
        self.page.find("textbox", "Student ID").overwrite(id, Key::Enter);
        self.page.find("button", "Correct my ID").click();
        press_if_asked(&self.page, "This is my work");
    }

    /// Plays an incident that comes between opening the new tab and the usual work.
    fn before_work(&mut self, incident: Incident, previous: Turn) {
        let turn = self.latest;
        let Student { id, name, .. } = STUDENTS[turn.student];
        match incident {
            Incident::LabFirst => {
                self.page.go_to(LAB);
                identify(&self.page, id, name);
                self.paste_code();
            }
            Incident::Typo => self.work_under_typo(id),
            Incident::TypoOfClassmate => {
                self.open_assignment(STUDENTS[previous.student].id);
                self.page.find("textbox", "Student ID").overwrite(id, Key::Enter);
                self.page.find("button", "Correct my ID").click();
                press_if_asked(&self.page, "Switch student");
            }
            Incident::StartOver => {
                self.open_assignment(id);
                start_over(&self.page);
                // The code stays, because both assignments share the lab.
                let work = &mut self.work[turn.student];
                work.answers[turn.assignment].clear();
                work.has_attempt[turn.assignment] = false;
            }
            // These are played at another stage of the turn.
            Incident::Back
            | Incident::NameFirst
            | Incident::Preview
            | Incident::FailingStorage
            | Incident::Reload
            | Incident::Backup
            | Incident::ClearedWhileOpen
            | Incident::ClearedBetweenVisits => {}
        }
    }

    fn write_answer_while_storage_fails(&mut self) {
        self.page.evaluate(KILL_CONNECTION);
        fill_storage(&self.page, "quorate-");
        self.write_answer(self.latest);
        self.page.evaluate("window.isFull = false");
    }

    /// Plays an incident that the finished work must survive.
    fn after_work(&self, incident: Incident) {
        match incident {
            Incident::Reload => self.page.reload(),
            Incident::Backup => restore(&self.page, &export_progress(&self.page)),
            Incident::ClearedWhileOpen => clear_from_another_page(&self.page),
            Incident::ClearedBetweenVisits => clear_between_visits(&self.page),
            _ => {}
        }
    }

    fn take_turn(&mut self, turn: Turn, incident: Incident) {
        // A student who takes over a tab works on the assignment that it shows.
        if matches!(incident, Incident::Back | Incident::NameFirst) {
            return self.take_over_tab(turn.student, incident);
        }
        if incident == Incident::Preview {
            self.preview();
        }

        let id = STUDENTS[turn.student].id;
        let previous = std::mem::replace(&mut self.latest, turn);
        let old_tab = self.page.open_tab("#/gallery/exercises");
        self.before_work(incident, previous);
        self.open_assignment(id);
        if incident == Incident::FailingStorage {
            self.write_answer_while_storage_fails();
        }
        self.write_code();
        self.write_answer(turn);
        self.after_work(incident);
        self.open_assignment(id);

        // The previous student finishes a sentence in the tab that they left open.
        let new_tab = self.page.switch_to_tab(old_tab);
        self.write_answer(previous);
        // This closes the old tab, and continues in the new one.
        self.page.close_tab(new_tab);
    }

    fn check(&self, student: usize) {
        let work = &self.work[student];
        if work.code.is_empty() && work.answers.concat().is_empty() {
            return;
        }
        self.page.open_tab("#/gallery/exercises");
        for assignment in 0..self.links.len() {
            self.check_submission(Turn { student, assignment });
        }

        let backup = decoded_backup(&self.page);
        for own in work.answers.iter().chain([&work.code]) {
            assert!(backup.contains(own), "{own} is missing from {backup}");
        }
        assert_only_by(STUDENTS[student].id, &backup);
    }

    fn check_submission(&self, Turn { student, assignment }: Turn) {
        let Student { id, name, node } = STUDENTS[student];
        self.page.go_to(&self.links[assignment]);
        self.page.find("heading", &format!("Homework {}", assignment + 1));
        identify(&self.page, id, name);
        let submission = Submission::read(&submit(&self.page)).expect("a valid link");
        self.page.find("button", "Close").click();
        assert_eq!(&*submission.student_id, id);
        assert_eq!(&*submission.name, name);

        let work = &self.work[student];
        let answer = |item: &str| submission.answers.get(item).cloned().unwrap_or_default();
        assert_eq!(answer(LAB_ITEM).source, work.code, "{id}");

        let text = match answer(QUESTION_ITEM).response(0) {
            Response::Text(text) => text.clone(),
            Response::None | Response::Choices(_) => String::new(),
        };
        assert_eq!(text, work.answers[assignment], "{id}");

        // The only action is in the form that a link has, which ends like `crash.C`.
        let attempt =
            answer(EXERCISE_ITEM).solution.map(|solution| solution.entries().collect::<String>());
        let crashed = attempt.as_deref().and_then(|actions| actions.split("crash.").nth(1));
        assert_eq!(crashed, work.has_attempt[assignment].then_some(node), "{id}");
    }
}

/// Exports the backup as text that can be searched. The work on an assignment is an encoded string
/// in quotes, and every other line is kept as it is.
fn decoded_backup(page: &Page) -> String {
    let mut backup = String::new();
    for line in export_progress(page).lines() {
        let quoted = line.split('"').nth(1).unwrap_or_default();
        backup += &Progress::read(quoted).map_or(line.to_owned(), |work| format!("{work:?}"));
    }
    backup
}

/// Plays one turn for each incident, in an order that the seed decides.
fn play(seed: u64, incidents: &[Incident]) {
    let mut count = 0;
    let mut draw = |limit: usize| {
        count += 1;
        below(Random::new(seed).draw(Purpose::Choice, 0, 0, count), limit as u64) as usize
    };
    let mut class = Class::new();
    let mut remaining = incidents.to_vec();
    while !remaining.is_empty() {
        let incident = remaining.remove(draw(remaining.len()));
        let turn = Turn { student: (class.latest.student + 1 + draw(2)) % 3, assignment: draw(2) };
        println!("seed {seed}: {incident:?} by {}", STUDENTS[turn.student].id);
        class.take_turn(turn, incident);
    }
    for student in 0..STUDENTS.len() {
        class.check(student);
    }
}

#[test]
fn each_submits_and_backs_up_only_their_own_work() {
    use Incident::{
        Back, Backup, ClearedBetweenVisits, ClearedWhileOpen, FailingStorage, LabFirst, NameFirst,
        Preview, Reload, StartOver, Typo, TypoOfClassmate,
    };
    let incidents = [
        Back,
        NameFirst,
        LabFirst,
        Typo,
        TypoOfClassmate,
        StartOver,
        Preview,
        Reload,
        Backup,
        ClearedWhileOpen,
        ClearedBetweenVisits,
        FailingStorage,
    ];
    for seed in seeds(1, 5) {
        play(seed, &incidents);
    }
}

/// The incidents that once mixed work.
mod alone {
    use super::{Incident, play};

    #[test]
    #[ignore = "repeats an incident of the test above in another order"]
    fn back() {
        play(0, &[Incident::Back]);
    }

    #[test]
    #[ignore = "repeats an incident of the test above in another order"]
    fn lab_first() {
        play(0, &[Incident::LabFirst]);
    }

    #[test]
    #[ignore = "repeats an incident of the test above in another order"]
    fn name_first() {
        play(0, &[Incident::NameFirst]);
    }

    #[test]
    #[ignore = "repeats an incident of the test above in another order"]
    fn typo_of_classmate() {
        play(0, &[Incident::TypoOfClassmate]);
    }

    #[test]
    #[ignore = "repeats an incident of the test above in another order"]
    fn preview() {
        play(0, &[Incident::Preview]);
    }
}

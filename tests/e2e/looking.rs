//! Tests that opening, previewing and replaying change nothing that the user has stored, and that
//! the user's own work counts. [`crate::random_gestures`] checks the first rule at random.

use quorate_catalog::{ActivityKind, COURSE, Place, WEEKS};
use serde_json::{Value, json};

use crate::assignments::{restore, student_link};
use crate::course::{leave, take_step};
use crate::editor::{paste, wait_for_initial_code};
use crate::exercises::url_fragment_in_field;
use crate::lessons::lesson;
use crate::page::{Page, PageBuilder};
use crate::sharing::{CAPTURE_DOWNLOADS, download};
use crate::simulator::{IDLE_CLUSTER, run_fragment};

/// Its invariant fails once a node has restarted, which only a test's random faults cause.
pub(crate) const FAILS_AFTER_RESTART: &str = "const PROTOCOL = #{ nodes: 3 };
fn on_start() { this.disk.starts = (this.disk.starts ?? 0) + 1; set_timer(\"tick\", 100); }
fn on_timer(name) { set_timer(name, 100); }
fn invariant_starts_once(nodes) { nodes.all(|n| !n.up || n.disk.starts == 1) }
";
const CAPTURE_PRINT: &str = "window.print = () => dispatchEvent(new Event('beforeprint'));";
const TWO_LEADERS: &str = "#/lab?preset=exercise/two-leaders";

fn open(fragment: &str) -> Page {
    let builder = PageBuilder::new(fragment).reduced_motion();
    builder.with_script(CAPTURE_DOWNLOADS).with_script(CAPTURE_PRINT).open()
}

fn stored(page: &Page, key: &str) -> Value {
    page.flush_effects();
    page.evaluate_with("return localStorage.getItem(arguments[0])", vec![json!(key)])
}

fn open_last_step(page: &Page, name: &str) {
    let count = lesson(name).steps.len();
    page.go_to(&format!("#/{name}?stop={count}"));
    page.wait_for_step(name, count);
}

// ---- The course

#[test]
fn a_link_to_a_step_neither_ticks_its_chapter_nor_moves_continue() {
    let page = open("#/learn/replicas?stop=2");
    take_step(&page);
    page.go_to("#/learn/terms?stop=2");
    page.wait_for_step("learn/terms", 2);
    open_last_step(&page, "learn/gossip");
    page.find("button", "Back").click();
    assert_eq!(leave(&page), "#/learn/replicas?stop=3");
    assert_eq!(stored(&page, "quorate-finished"), Value::Null);

    page.go_to(&format!("#/learn/gossip?stop={}", lesson("learn/gossip").steps.len() - 1));
    take_step(&page);
    assert_eq!(stored(&page, "quorate-finished"), "learn/gossip");
}

#[test]
fn continue_goes_on_from_the_week_of_a_finished_chapter_and_is_backed_up() {
    let page = open("#/learn");
    open_last_step(&page, "learn/totem");
    page.find("button", "Continue").click();
    page.find("heading", "Summary");
    page.select(".story-continue").click();
    let next = Place::find("learn/totem", Some(4), None).and_then(Place::next).expect("a lesson");
    assert_eq!(leave(&page), next.fragment());

    page.go_to(&format!("{}&stop=1", next.fragment()));
    take_step(&page);
    let place = leave(&page);
    page.go_to("#/gallery/exercises");
    let (_, backup) = download(&page, "Export progress");
    drop(page);

    // A backup with documents is merged in a dialog, and one without at once.
    for document in ["", "quorate-draft-v1:1\t\"// code\"\n"] {
        let page = open("#/gallery/exercises");
        crate::progress::drop_file(&page, "backup.txt", &format!("{backup}{document}"));
        page.wait_for_text("Progress imported");
        assert_eq!(leave(&page), place);
    }
}

#[test]
fn the_week_and_the_chapters_links_tick_a_solved_exercise() {
    let week = &WEEKS[3];
    let exercise = week.activities.iter().find(|it| it.kind == ActivityKind::Exercise);
    let name = exercise.expect("the week should have an exercise").name;
    let page = open("#/gallery/exercises");
    restore(&page, &format!("{name}\t1.raft\nexercise/two-leaders\t1.raft\n"));
    page.go_to("#/learn/totem");
    page.find("link", "completed Exercise");
    page.find("link", "Lab");

    let chapter = COURSE.chapters().find(|chapter| chapter.exercise == Some("two-leaders"));
    let last = chapter.and_then(|chapter| chapter.examples().last()).expect("a lesson");
    open_last_step(&page, last.file.name);
    page.find("button", "Continue").click();
    let link = page.select(".course-links a[href$=two-leaders]").property("textContent");
    assert!(link.is_some_and(|text| text.ends_with("(completed)")));
}

fn solve_two_leaders(page: &Page) {
    page.find("button", "Play").click();
    page.find_by_prefix("heading", "Solved in ");
}

#[test]
fn only_the_students_own_solution_is_saved() {
    let page = open(&format!("?speed=1{TWO_LEADERS}"));
    page.click_node_menu_item("B", "Isolate");
    page.click_node_menu_item("C", "Crash");
    // Undo opens the attempt as a link, but it stays the student's own.
    page.select(".task > .buttons button:nth-child(2)").click();
    page.wait_until("the undo", "return !location.hash.includes('crash')");
    page.wait_for("the earlier attempt", |state| !state.to_string().contains("crashed"));
    page.reload();
    solve_two_leaders(&page);
    let own = stored(&page, "quorate-progress");
    assert!(own.to_string().contains("exercise/two-leaders"), "{own}");
    page.find("button", "Submit your work").click();
    let submission = url_fragment_in_field(&page, "Submission link");
    drop(page);

    let classmate = open(&submission);
    classmate.find_by_prefix("heading", "Solved in ");
    assert_eq!(stored(&classmate, "quorate-progress"), Value::Null);
}

#[test]
fn an_old_link_to_an_assigned_exercise_keeps_the_attempt_but_a_reset_clears_it() {
    let page = open(&student_link(
        "version = 1\nid = 'hw'\ntitle = 'T'\nvariants = false\n[[item]]\nlesson = 'raft/single'\n\
         [[item]]\nexercise = 'exercise/two-leaders'",
    ));
    page.find("button", "Open exercise").click();
    page.find("link", "Back to assignment");
    let untouched = page.evaluate("return location.hash");
    let answers = || {
        page.flush_effects();
        page.evaluate("return Object.entries(localStorage).find(([key]) => /-work-/.test(key))[1]")
    };
    let blank = answers();
    page.click_node_menu_item("C", "Crash");
    let attempt = answers();
    assert_ne!(attempt, blank);

    page.go_to(untouched.as_str().expect("a fragment"));
    page.select(".how-to-act");
    assert_eq!(answers(), attempt);
    page.find("button", "Reset exercise").click();
    assert!(page.wait(|| (answers() != attempt).then_some(())).is_some(), "the attempt stayed");
}

#[test]
fn the_hint_to_act_covers_nothing_below_it() {
    let page = open(TWO_LEADERS);
    page.select(".goal-rows");
    let overlap = "const hint = document.querySelector('.how-to-act');
        const shadow = getComputedStyle(hint).boxShadow.match(/px (\\d+)px/)?.[1] ?? 0;
        const rows = document.querySelector('.goal-rows').getBoundingClientRect();
        return hint.getBoundingClientRect().bottom + Number(shadow) > rows.top";
    assert_eq!(page.evaluate(overlap), false);
}

#[test]
fn a_quiz_ends_with_its_verdict_and_leads_to_the_next_exercise() {
    let page = open("#/lab?preset=exercise/totem-decisions&stop=99");
    page.wait_for_text("Not solved. Correct answers: 0 of ");
    page.find("button", "Try again").click();

    let library = quorate_lesson::Library {
        protocols: quorate_catalog::PROTOCOLS,
        script: quorate_catalog::exercise_script,
    };
    let quiz = library.builtin("totem-decisions", quorate_core::Language::English).expect("a quiz");
    for (question, number) in quiz.lesson.questions().zip(1..) {
        page.wait_for_text(&format!("Step {number} of"));
        let position = question.shown_choices().position(|(_, choice)| choice.is_correct);
        let position = position.expect("a correct choice") + 1;
        page.select(&format!(".story-answers li:nth-child({position}) [aria-disabled=false]"))
            .click();
        page.find("button", "Continue").click();
    }
    page.wait_for_text("Solved. Correct answers: ");
    page.assert_accessible();
    let next = page.find("link", "Next exercise").attribute("href").expect("a link");
    assert!(stored(&page, "quorate-progress").to_string().contains("totem-decisions\\t"));
    page.find("button", "Finish").click();
    page.wait_until("the next exercise", &format!("return location.hash === '{next}'"));
}

// ---- The protocol editor

fn wait_for_faults(page: &Page, expected: &[&str]) {
    let script = "return [...document.querySelectorAll('.fault-list button')]
        .map((it) => it.firstChild.textContent).filter((it) => /crashes/.test(it))";
    let found = page.wait(|| (page.evaluate(script) == json!(expected)).then_some(()));
    assert!(found.is_some(), "expected {expected:?}, found {}", page.evaluate(script));
}

#[test]
fn a_replay_leaves_the_drafts_own_run_as_it_was() {
    const RUN: &str = "quorate-draft-run-v1:1";
    let page = open("#/editor");
    paste(&page, FAILS_AFTER_RESTART);
    page.find("button", "Run").click();
    page.click_node_menu_item("C", "Crash");
    page.find("button", "Test").click();
    page.wait_for_text("after minimization");
    let own_run = stored(&page, RUN);

    page.find("button", "Watch replay").click();
    page.wait_for_text("is violated: ");
    assert_eq!(stored(&page, RUN), own_run);
    page.assert_accessible();
    // Run tries the code against the failure's faults.
    page.find("button", "Run").click();
    page.wait_for_text("restarts");
    page.find("button", "Your run").click();
    wait_for_faults(&page, &["C crashes"]);
    assert_eq!(stored(&page, RUN), own_run);
}

#[test]
fn faults_survive_a_reload_in_a_template_and_a_lab_step() {
    for fragment in ["#/editor", "#/editor/labs/broadcast/1"] {
        let page = open(fragment);
        wait_for_initial_code(&page);
        page.click_node_menu_item("B", "Crash");
        wait_for_faults(&page, &["B crashes"]);
        page.reload();
        wait_for_faults(&page, &["B crashes"]);
        assert_eq!(stored(&page, "quorate-drafts-v1"), Value::Null);
    }
}

// ---- The lesson editor and the composer

#[test]
fn a_drafted_step_asks_for_its_own_action_and_is_printed_with_its_number() {
    let page = open("#/lab?s=1.raft.n3.c1.x1.w0~100.fire.B.election~600.crash.B~1500.end");
    page.more("Make a lesson");
    page.find_by_prefix("button", "3 B crashes.").click();
    page.find("button", "Action").click();
    let message = page.find("textbox", "Completion message").property("value");
    assert_eq!(message.as_deref(), Some("B crashes."));
    assert!(url_fragment_in_field(&page, "Student link").contains("600.do.crash"));

    page.find("button", "Print answer key").click();
    page.select(".handout > ol > li");
    page.devtools("Emulation.setEmulatedMedia", json!({ "media": "print" }));
    let steps = page.evaluate(
        "return [...document.querySelectorAll('.handout > ol > li > div > :first-child')]
            .filter((it) => getComputedStyle(it, '::before').content.includes('counter'))
            .map((it) => it.textContent).slice(2, 4)",
    );
    assert_eq!(steps, json!(["The next action is yours.", "B crashes."]));
}

pub(crate) fn open_in_composer(items: &str) -> Page {
    let definition = json!(format!("version = 1\nid = 'hw'\ntitle = 'Quiz'\n{items}"));
    let store = format!("localStorage['quorate-assignment-draft'] ??= {definition};");
    let builder = PageBuilder::new("#/assignment/compose").reduced_motion();
    builder.with_script(&store).with_script(CAPTURE_PRINT).open()
}

#[test]
fn a_preview_keeps_the_composers_undo() {
    let page =
        open_in_composer("[[item]]\nlesson = 'raft/single'\n[[item]]\nlesson = 'raft/three'");
    page.find("button", "Delete item 2").click();
    page.find("button", "Preview as a student").click();
    page.find("link", "Back to editing").click();
    page.find("button", "Undo").click();
    assert!(stored(&page, "quorate-assignment-draft").to_string().contains("raft/three"));
}

#[test]
fn a_printed_question_says_that_several_choices_may_apply() {
    let page = open_in_composer(
        "[[item]]\nquestion = 'Which?'\ntype = 'multiple'\nchoices = ['a', 'b']\ncorrect = [1, 2]",
    );
    page.find("button", "Share with students").click();
    page.find("button", "Print worksheet").click();
    let sheet = page.select(".handout-items").property("textContent").unwrap_or_default();
    assert!(sheet.contains("Select all that apply."), "{sheet}");
}

// ---- The URL

#[test]
fn an_action_survives_an_immediate_reload() {
    // No delay ends before the reload, however slow the machine.
    let no_delays = "const schedule = setTimeout;
        window.setTimeout = (work, ms) => (ms === 400 ? 0 : schedule(work, ms));";
    let page = PageBuilder::new(&run_fragment(IDLE_CLUSTER)).with_script(no_delays).open();
    page.click_node_menu_item("C", "Crash");
    page.reload();
    assert_eq!(page.node_field("C", "status"), "crashed");
}

#[test]
fn a_flood_of_actions_stays_within_the_limit_on_history_updates() {
    let page = PageBuilder::new(&run_fragment(IDLE_CLUSTER)).open();
    page.wait_until_settled();
    let counts = page.evaluate_async(
        "const done = arguments[0];
         const [replace, start] = [history.replaceState.bind(history), performance.now()];
         let updates = 0;
         history.replaceState = (...values) => (updates++, replace(...values));
         (async () => {
             for (let rate = 1; rate <= 100; rate++) await quorate.act(`net loss ${rate}`);
             done([updates, 25 + (performance.now() - start) / 500]);
         })()",
    );
    assert!(counts[0].as_f64() <= counts[1].as_f64(), "{counts}");
    page.wait_until("the last action", "return location.hash.includes('loss.100')");
}

//! Every kind of action that a built-in solution needs has a visible control, wherever it runs.

use quorate_catalog::BuiltinExercise;
use quorate_core::Language;
use quorate_lesson::ActionKind;
use quorate_scenario::{Scenario, decode, parse_action};
use quorate_tests::repository;
use serde_json::json;

use crate::assignments::link_to;
use crate::page::{Key, Page, PageBuilder};
use crate::shared_page::SharedPage;
use crate::tiers::sample;

/// An exercise, a kind of action, and how a student performs it there.
type Case = (&'static str, ActionKind, fn(&Page));

const CASES: [Case; 12] = [
    ("tune-timeout", ActionKind::Set, set_election_timeout),
    ("forgotten-vote", ActionKind::Fire, |page| node_menu(page, "B", "Fire now: election timeout")),
    ("forgotten-vote", ActionKind::Crash, |page| node_menu(page, "C", "Crash")),
    ("false-suspicion", ActionKind::Pause, |page| node_menu(page, "C", "Pause")),
    ("false-suspicion", ActionKind::Cut, |page| node_menu(page, "B", "Isolate")),
    ("leave-no-timeout", ActionKind::AdminCommand, |page| node_menu(page, "B", "Leave the ring")),
    ("slow-links", ActionKind::Delay, |page| {
        click_in_picture(page, "[data-link]");
        page.menu_item("Slow link: 100–300 ms").click();
    }),
    ("reused-number", ActionKind::Copy, |page| message_menu(page, "Duplicate")),
    ("reused-number", ActionKind::Delay, |page| message_menu(page, "Delay 500 ms")),
    ("reused-number", ActionKind::Drop, |page| message_menu(page, "Drop")),
    ("delivered-alone", ActionKind::Drop, |page| {
        page.find("button", "More").click();
        page.menu_item("Add a message rule…").click();
        page.select(".action-menu .button.is-primary").click();
    }),
    ("delivered-alone", ActionKind::Request, |page| {
        page.find("button", "Request").click();
        page.find("button", "Send: SET x 5").click();
    }),
];

fn node_menu(page: &Page, node: &str, item: &str) {
    page.click_node_menu_item(node, item);
}

fn message_menu(page: &Page, item: &str) {
    click_in_picture(page, "[data-message]");
    page.menu_item(item).click();
}

fn set_election_timeout(page: &Page) {
    page.find("button", "Setup").click();
    let field = page.find_by_prefix("textbox", "Maximum election timeout");
    field.clear();
    field.press("3000");
    page.key(Key::Enter);
}

/// Clicks a point at which one of the matching shapes is on top.
fn click_in_picture(page: &Page, selector: &str) {
    let script = "const [selector] = arguments;
        for (const shape of document.querySelectorAll(`.stage ${selector}`)) {
            const box = shape.getBoundingClientRect();
            const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
            if (document.elementFromPoint(x, y)?.closest(selector)) return [x, y];
        }
        return null";
    let find = || serde_json::from_value(page.evaluate_with(script, vec![json!(selector)])).ok();
    let point: (f64, f64) = page.wait(find).unwrap_or_else(|| panic!("no visible {selector}"));
    page.drag(&[point, point], 0);
}

fn scenario(text: &str) -> Scenario {
    quorate_catalog::install();
    decode(text, &[]).expect(text).scenario
}

/// The kinds of action in the reference solutions of all exercises.
fn needed_kinds() -> Vec<ActionKind> {
    let path = repository().join("crates/teaching/catalog/tests/exercises/attempts.txt");
    let attempts = std::fs::read_to_string(path).expect("the attempts should exist");
    let mut kinds = Vec::new();
    for (id, solution) in attempts.lines().filter_map(|line| line.split_once(" + ")) {
        let Some(exercise) = BuiltinExercise::find(id) else { continue };
        let setup = scenario(&exercise.script(Language::English)).setup;
        for (_, action) in solution.split('~').filter_map(|entry| entry.trim().split_once(' ')) {
            kinds.extend(parse_action(action, &setup).map(|it| ActionKind::from_action(&it)));
        }
    }
    kinds
}

#[derive(Clone, Copy, Debug)]
enum Place {
    Standalone,
    Assigned,
    Embedded,
    Phone,
}

/// The last differs from the first only in size.
const PLACES: [Place; 4] = [Place::Phone, Place::Assigned, Place::Embedded, Place::Standalone];

fn open<'a>(shared: &'a mut SharedPage, exercise: &str, place: Place) -> &'a Page {
    let fragment = format!("#/lab?preset=exercise/{exercise}");
    match place {
        Place::Standalone => shared.open(PageBuilder::new(&fragment)),
        Place::Phone => shared.open(PageBuilder::new(&fragment).phone()),
        Place::Embedded => {
            shared.open(PageBuilder::new(&format!("?embed=1{fragment}")).size(688, 520))
        }
        Place::Assigned => {
            let page = shared.open(PageBuilder::new(&link_to(&format!(
                "id = '{exercise}'\ntitle = 'T'\nvariants = false\n\
                 [[item]]\nexercise = 'exercise/{exercise}'"
            ))));
            page.find("button", "Open exercise").click();
            page.find("link", "Back to assignment");
            page
        }
    }
}

#[test]
fn each_kind_of_action_in_a_solution_has_a_visible_control_everywhere() {
    let mut shared = SharedPage::default();
    let needed = needed_kinds();
    assert!(needed.len() > 50, "only {} actions were read", needed.len());
    for kind in needed {
        assert!(CASES.iter().any(|case| case.1 == kind), "no case performs {kind:?}");
    }

    for place in sample(3, PLACES) {
        for cases in CASES.chunk_by(|one, next| one.0 == next.0) {
            let page = open(&mut shared, cases[0].0, place);
            for (exercise, kind, perform) in cases {
                println!("{place:?}: {kind:?} in {exercise}");
                page.find("button", "More");
                let count = || {
                    let actions = scenario(&page.script()).actions;
                    actions.iter().filter(|it| ActionKind::from_action(&it.action) == *kind).count()
                };
                let before = count();
                perform(page);
                assert!(page.wait(|| (count() > before).then_some(())).is_some());
            }
        }
    }
}

/// True if the line lies within the window, and nothing covers its first or last row.
const LINE_IS_IN_VIEW: &str = "
    const line = document.querySelector('.how-to-act');
    if (!line) return false;
    const { left, top, bottom } = line.getBoundingClientRect();
    return [top + 2, bottom - 2].every((y) => document.elementFromPoint(left + 2, y) === line);";

#[test]
fn an_exercise_says_how_to_act_until_the_first_action() {
    // The longest task with two runs, and the longest with one.
    let exercises = ["membership", "one-rotation"];
    let mut shared = SharedPage::default();
    for place in PLACES {
        for exercise in exercises {
            let page = open(&mut shared, exercise, place);
            page.wait_until("the line to be in view", LINE_IS_IN_VIEW);
        }
    }
    for exercise in exercises {
        let column = PageBuilder::new(&format!("?embed=1#/lab?preset=exercise/{exercise}"));
        shared.open(column.size(312, 480)).wait_until("the line to be in view", LINE_IS_IN_VIEW);
    }

    let page = open(&mut shared, "forgotten-vote", Place::Standalone);
    assert_eq!(
        page.select(".how-to-act").text(),
        "Select a node, link or message to act on it. You can act while paused."
    );
    node_menu(page, "C", "Crash");
    page.wait_until("the line to go", "return !document.querySelector('.how-to-act')");
}

/// Uses the size of a phone's window, less the browser's bars.
fn on_short_phone(exercise: &str) -> PageBuilder {
    PageBuilder::new(&format!("#/lab?preset=exercise/{exercise}")).size(390, 664)
}

#[test]
fn both_runs_of_an_exercise_have_servers_that_a_finger_can_hit() {
    let mut shared = SharedPage::default();
    const NARROWEST: &str = "const bodies = [...document.querySelectorAll('.stage .node .body')];
        return bodies.length && Math.min(...bodies.map(it => it.getBoundingClientRect().width))";
    for exercise in ["figure-8", "membership", "lost-write"] {
        let page = shared.open(on_short_phone(exercise));
        let width = page.wait(|| page.evaluate(NARROWEST).as_f64().filter(|width| *width > 0.0));
        assert!(width.is_some_and(|width| width >= 28.0), "{exercise}: {width:?}");
    }
}

#[test]
fn the_instruction_of_a_tool_is_in_view_below_a_task() {
    let page = on_short_phone("two-rings").open();
    page.find("button", "Partition").click();
    page.select(".tool-help");
    let is_in_view =
        "const box = selector => document.querySelector(selector).getBoundingClientRect();
        return box('.tool-help').top > 0 && box('.tool-help').bottom < box('.transport').top";
    assert_eq!(page.evaluate(is_in_view), true);
}

#[test]
fn a_solved_exercise_links_to_its_solution() {
    let page = PageBuilder::new("#/lab?preset=exercise/two-leaders").open();
    page.click_node_menu_item("B", "Isolate");
    assert!(!page.has("link", "Show my solution"));
    page.find("button", "Play").click();
    page.find("heading", "Solved in one action");

    page.evaluate("location.hash = '#/lab?preset=exercise/two-leaders'");
    page.reload();
    page.find("link", "Show my solution").click();
    page.find("heading", "Solved in one action");
}

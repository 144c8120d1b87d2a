//! Exercises: the student's task panel.
//!
//! All state (steps, answers and the student's name) is stored in the scenario's annotations, and
//! is therefore part of the URL. Grading is done by `quorate_lesson`.

mod checklist;
mod goal;
mod how_to_act;
mod open;
mod panel;
mod question;
mod quiz_result;
mod solution;
mod step;
mod submission_form;

use std::rc::Rc;

use quorate_catalog::{BuiltinExercise, Place, exercise_script, exercises};
use quorate_core::{Language, Tick, tr};
use quorate_lesson::{Assignment, Library, Submission};
use quorate_player::{Command, Player};
use quorate_scenario::Scenario;
use quorate_simulator::{Action, ScheduledAction};
use yew::{Html, MouseEvent, hook, html, use_memo};

use crate::navigation::{replace, restart_in_place, route_to};
use crate::session::recent;
use crate::simulator::context::SimulatorContext;
use crate::simulator::lesson::{next_in_course, place_in_week};
use crate::state::Route;
use crate::widgets::{Icon, icon, once};
pub(crate) use checklist::{goal_rows, limits_line};
pub(crate) use open::open_lesson;
pub(crate) use panel::ExercisePanel;
pub(crate) use step::StepTask;
pub(crate) use submission_form::Attempt;

/// The catalog resolves the protocols that have loaded. Listing them here would download them all.
pub(crate) const LIBRARY: Library = Library { protocols: &[], script: exercise_script };

/// True unless the scenario has an exercise that forbids the action.
pub(crate) fn allows_action(scenario: &Scenario, action: &Action) -> bool {
    let assignment = LIBRARY.resolve_assignment(scenario, Language::default()).ok();
    assignment.and_then(|it| it.exercise).is_none_or(|exercise| exercise.allows(action))
}

/// Returns the current run's assignment in the UI language.
#[hook]
fn use_assignment(sim: &SimulatorContext) -> Option<Rc<Assignment>> {
    let assignment = use_memo((sim.session.clone(), sim.language()), |(session, language)| {
        LIBRARY
            .resolve_assignment(&session.player(Player::unchanged_scenario), *language)
            .ok()
            .map(Rc::new)
    });
    (*assignment).clone()
}

fn submission(sim: &SimulatorContext) -> Submission {
    sim.player(|it| Submission::read(it.annotations()))
}

fn update_submission(sim: &SimulatorContext, change: impl FnOnce(&mut Submission)) {
    let (mut annotations, mut submission) =
        (sim.player(|it| it.annotations().to_vec()), submission(sim));
    change(&mut submission);
    submission.write(&mut annotations);
    sim.send(Command::SetAnnotations(annotations));
}

/// Opens the exercise with the student's actions applied, and seeks to just after `tick`.
fn open_attempt(
    sim: &SimulatorContext,
    assignment: &Assignment,
    student_actions: &[ScheduledAction],
    tick: Tick,
) {
    let scenario = assignment.with_submission(&submission(sim), student_actions, tick);
    replace(route_to_own_attempt(&scenario), &sim.app.dispatcher());
}

/// Opens the exercise at its start, and keeps the attempt so that the student can restore it.
fn reset_attempt(sim: &SimulatorContext, assignment: &Assignment, start: Tick) {
    let scenario = assignment.with_submission(&submission(sim), &[], start);
    restart_in_place(route_to_own_attempt(&scenario), &sim.app.dispatcher());
}

/// Announces that the attempt is the student's own, because its URL looks like anyone's link.
fn route_to_own_attempt(scenario: &Scenario) -> Route {
    let route = route_to(scenario);
    recent::announce_new_run(route.source());
    route
}

/// Returns the key that identifies an assignment in saved progress. An embedded app also uses this
/// key in its messages to the host page.
fn assignment_key(assignment: &Assignment) -> String {
    assignment.id.as_deref().map_or_else(|| assignment.title().to_owned(), builtin_key)
}

/// Returns the exercise's place in the week that the URL names.
fn week_place(assignment: &Assignment) -> Option<Place> {
    place_in_week(&builtin_key(assignment.id.as_deref()?))
}

/// Returns the next built-in exercise after `assignment`.
fn next_builtin(assignment: &Assignment) -> Option<&'static BuiltinExercise> {
    exercises().skip_while(|it| Some(it.id) != assignment.id.as_deref()).nth(1)
}

/// Links to what follows a solved exercise. A lesson's Finish button also follows this link.
fn next_exercise(sim: &SimulatorContext, assignment: &Assignment) -> Option<Html> {
    if sim.app.display_options.is_embedded() {
        return None;
    }
    let (href, label) = match week_place(assignment) {
        Some(place) => next_in_course(place, sim.language()),
        None => (next_builtin(assignment)?.fragment(), tr!(sim, "Next exercise").to_owned()),
    };
    Some(html! {
        <a class="button is-primary task-next" {href} data-finish="">
            { label }{ icon(Icon::ChevronRight) }
        </a>
    })
}

pub(crate) fn builtin_key(id: &str) -> String {
    format!("{}/{id}", BuiltinExercise::GROUP)
}

pub(crate) fn button(symbol: Icon, label: &'static str, on_click: impl Fn() + 'static) -> Html {
    let onclick = once(move |_: MouseEvent| on_click());
    html! { <button type="button" class="button" {onclick}>{ icon(symbol) }{ label }</button> }
}

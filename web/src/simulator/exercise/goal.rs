//! Tracks progress toward an exercise goal and detects when the exercise is solved.
//!
//! Runs are deterministic, so each list of actions is graded once, ahead of playback. The grading
//! result determines when playback pauses, and provides the checklist state for any playback time.

use std::rc::Rc;

use quorate_catalog::BuiltinExercise;
use quorate_core::time::SECOND;
use quorate_core::{Argument, Phrase, Tick, phrase, text, tr};
use quorate_lesson::{Assignment, DeadEnd, Exercise, Judgment, Rejection};
use quorate_player::{Command, Player, Session};
use quorate_scenario::describe_action;
use quorate_simulator::ScheduledAction;
use yew::{
    Callback, Html, Properties, component, hook, html, use_effect_with, use_mut_ref, use_state_eq,
};

use super::checklist::{goal_rows, limits_line};
use super::how_to_act::how_to_act;
use super::submission_form::SolvedExercise;
use super::{builtin_key, button, next_exercise, open_attempt, reset_attempt};
use crate::navigation::assignment_item;
use crate::platform::browser::speech::sentences;
use crate::platform::browser::{self, use_sliced_memo};
use crate::session::recent;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::simulator::lesson::StoredProgress;
use crate::state::{AppAction, Page, with_setting};
use crate::widgets::{Announce, Icon, icon};

/// The grader simulates at least this far past the playback position.
const LOOK_AHEAD: Tick = 5 * SECOND;

#[derive(Properties, PartialEq)]
pub(super) struct GoalProgressProps {
    pub(super) assignment: Rc<Assignment>,
    /// Called when the first solution appears.
    pub(super) onsolved: Callback<()>,
}

/// The shortest solution so far. It is retained while the student continues to experiment.
struct Solution {
    actions: Vec<ScheduledAction>,
    tick: Tick,
    /// False if the student has only opened a link to the solution.
    is_own: bool,
}

impl Solution {
    /// The student's first solution replaces one that they have only watched, however short.
    fn replaces(&self, best: &Self) -> bool {
        (self.is_own && !best.is_own) || self.actions.len() <= best.actions.len()
    }
}

/// The result of the student's actions, up to some time after the playback position.
struct Forecast {
    grade: Judgment,
    /// The time and the reason of the first dead end.
    dead_end: Option<(Tick, String)>,
}

impl Forecast {
    /// The reason of the dead end, once playback has reached it.
    fn dead_end_at(&self, clock: Tick) -> Option<&str> {
        let (tick, reason) = self.dead_end.as_ref()?;
        (*tick <= clock).then_some(reason)
    }

    /// The time at which playback pauses next. A student may play on after a dead end.
    fn next_pause(&self, clock: Tick) -> Option<Tick> {
        match self.dead_end {
            Some((tick, _)) if clock <= tick => Some(tick),
            _ => self.grade.reached_at,
        }
    }
}

fn builtin(assignment: &Assignment) -> Option<&'static BuiltinExercise> {
    BuiltinExercise::find(assignment.id.as_deref()?)
}

fn dead_ends(sim: &SimulatorContext, assignment: &Assignment) -> Vec<DeadEnd> {
    match builtin(assignment) {
        Some(builtin) => builtin.dead_ends(sim.language()),
        None => sim.app.assigned_dead_ends.clone(),
    }
}

/// Grades the actions ahead of playback, and makes playback pause at the goal or a dead end.
#[hook]
fn use_forecast(
    sim: &SimulatorContext,
    assignment: &Rc<Assignment>,
    actions: &[ScheduledAction],
) -> Option<Rc<Option<Forecast>>> {
    let clock = sim.session.now().clock;
    // When the grader must look further ahead, double the time span that it simulates, so that the
    // number of replays grows only logarithmically.
    let until = (clock / LOOK_AHEAD + 2).next_power_of_two() * LOOK_AHEAD;
    let inputs = (assignment.clone(), actions.to_vec(), until, dead_ends(sim, assignment));
    let result = use_sliced_memo(inputs, async |(assignment, actions, until, dead_ends)| {
        let exercise = assignment.exercise.as_ref()?;
        let grade = exercise.judge_incrementally(exercise.student_actions(&actions), until).await;
        let dead_end = exercise.find_dead_end_incrementally(&dead_ends, &grade).await;
        Some(Forecast { grade, dead_end })
    });
    let forecast = result.as_deref().and_then(Option::as_ref);
    let pause = forecast.and_then(|it| it.next_pause(clock));
    use_effect_with((sim.session.clone(), pause), |(session, at)| {
        session.send(Command::SetGoal(*at));
    });
    // An action during playback can itself be a dead end, which has then already passed.
    let is_stuck = forecast.is_some_and(|it| it.dead_end_at(clock).is_some());
    use_effect_with((sim.session.clone(), is_stuck), |(session, is_stuck)| {
        if *is_stuck {
            session.send(Command::Pause);
        }
    });
    result
}

/// Shows the goal checklist, the exercise controls and the submission form.
#[component]
pub(super) fn GoalProgress(props: &GoalProgressProps) -> Html {
    let sim = use_simulator();
    let assignment = &props.assignment;
    let clock = sim.session.now().clock;
    let actions = sim.session.read(|session| session.timeline().branch().actions().to_vec());
    let forecast = use_forecast(&sim, assignment, &actions);
    use_exercise_limits(&sim, assignment);
    let best_solution = use_mut_ref(|| None::<Solution>);
    let shows_hint = use_state_eq(|| false);

    let Some(exercise) = &assignment.exercise else { return Html::default() };
    let Some(forecast @ Forecast { grade, .. }) = forecast.as_deref().and_then(Option::as_ref)
    else {
        return html! {
            <div class="task-status stack is-compact">{ tr!(sim, "Grading…") }</div>
        };
    };

    // The grade looks ahead, but a solution counts only once playback has reached it.
    let solved_at = grade.solved_at().filter(|tick| *tick <= clock);
    let mut best_solution = best_solution.borrow_mut();
    if let Some(tick) = solved_at {
        let is_own = sim.player(Player::is_users_run);
        let solution = Solution { actions: grade.actions.clone(), tick, is_own };
        if best_solution.as_ref().is_none_or(|best| solution.replaces(best)) {
            *best_solution = Some(solution);
        }
    }
    let solution = best_solution.as_ref();

    let student_actions = exercise.student_actions(&actions);
    let counted_actions = if solved_at.is_some() { &grade.actions } else { student_actions };
    let hint = &exercise.authored_goal.hint;
    let is_hint_shown = *shows_hint;
    html! {
        <>
            if student_actions.is_empty() && solution.is_none() {
                { earlier_solution(&sim, assignment) }
                { how_to_act(&sim, &exercise.authored_goal.limits) }
            }
            { task_status(&sim, assignment, exercise, forecast, student_actions, solution) }
            if let Some(Solution { actions, tick, is_own }) = solution {
                <SolutionActions onshow={props.onsolved.clone()}>
                    <SolvedExercise assignment={assignment.clone()} actions={actions.clone()}
                        tick={*tick} is_own={*is_own} />
                    { next_exercise(&sim, assignment) }
                </SolutionActions>
            }
            { goal_rows(&sim, exercise, &grade.progress_at(clock), counted_actions) }
            if exercise.control.is_some() {
                <p class="faint">{ sim.tr(control_note(solved_at.is_some())) }</p>
            }
            { limits_line(sim.language(), exercise) }
            { last_action(&sim, counted_actions) }
            <div class="buttons">
                { undo_buttons(&sim, assignment, exercise.start, student_actions) }
                if !hint.is_empty() {
                    { button(Icon::Compass, tr!(sim, "Hint" as exercise),
                        move || shows_hint.set(!is_hint_shown)) }
                }
            </div>
            <p>{ is_hint_shown.then_some(hint.as_str()) }</p>
            if is_hint_shown {
                <Announce text={hint.clone()} />
            }
            if is_hint_shown && solution.is_none() {
                { question_link(&sim, assignment) }
            }
        </>
    }
}

/// Links to the stored solution of a built-in exercise. An assignment keeps its own results.
fn earlier_solution(sim: &SimulatorContext, assignment: &Assignment) -> Option<Html> {
    if sim.app.display_options.is_embedded() || assignment_item().is_some() {
        return None;
    }
    let progress = StoredProgress::load();
    let link = progress.solution(&builtin_key(assignment.id.as_deref()?))?;
    // The other options stay, because they name the week.
    let fragment = with_setting(&browser::fragment(), "preset", None);
    let href = with_setting(&fragment, "s", Some(link));
    Some(html! {
        <p class="is-met flex-row">
            { icon(Icon::Check) }<b>{ tr!(sim, "Solved earlier") }</b>
            <a {href}>{ tr!(sim, "Show my solution") }</a>
        </p>
    })
}

/// Reports the best solution so far, and why the current attempt has failed or what it waits for.
fn task_status(
    sim: &SimulatorContext,
    assignment: &Rc<Assignment>,
    exercise: &Exercise,
    forecast: &Forecast,
    actions: &[ScheduledAction],
    solution: Option<&Solution>,
) -> Html {
    html! {
        <div class="task-status stack is-compact">
            if let Some(solution) = solution {
                { success_message(sim, exercise, solution) }
                if let Some(caveat) = forecast.grade.caveat {
                    <p class="faint">{ caveat.render(sim.language()) }</p>
                }
                { question_link(sim, assignment) }
            }
            if let Some(reason) = unsolved_reason(sim, assignment, exercise, forecast, actions) {
                { reason }
            } else if solution.is_none() && awaits_play(sim, actions) {
                <p>{ tr!(sim, "Press Play to see the effect.") }</p>
            }
        </div>
    }
}

/// An exercise stays paused after an action, so that a student can combine several.
fn awaits_play(sim: &SimulatorContext, actions: &[ScheduledAction]) -> bool {
    let clock = sim.session.now().clock;
    let has_just_acted = actions.last().is_some_and(|action| action.at.tick == clock);
    has_just_acted && !sim.is_playing() && !sim.session.read(Session::is_manual)
}

fn last_action(sim: &SimulatorContext, actions: &[ScheduledAction]) -> Html {
    let meta = sim.session.read(Session::meta);
    let text =
        actions.last().map(|last| describe_action(&last.action, meta).render(sim.language()));
    html! { <p class="last-action">{ text }</p> }
}

#[derive(Properties, PartialEq)]
struct SolutionActionsProps {
    onshow: Callback<()>,
    children: Html,
}

/// The row of buttons that appears with the first solution.
#[component]
fn SolutionActions(props: &SolutionActionsProps) -> Html {
    let onshow = props.onshow.clone();
    use_effect_with((), move |()| onshow.emit(()));
    html! { <div class="task-actions">{ props.children.clone() }</div> }
}

fn control_note(is_solved: bool) -> &'static Phrase<0> {
    if is_solved {
        phrase!("The run with the bug failed, and the correct run passed.")
    } else {
        phrase!(
            "Your actions apply to both runs. The first has a bug and must violate a property. The \
             second has no bug and must pass all checks."
        )
    }
}

/// Removes forbidden actions from all menus while the exercise is open.
#[hook]
fn use_exercise_limits(sim: &SimulatorContext, assignment: &Assignment) {
    let limits = assignment.exercise.as_ref().map(|exercise| exercise.authored_goal.limits.clone());
    let dispatcher = sim.app.dispatcher();
    use_effect_with(limits, move |limits| {
        dispatcher.dispatch(AppAction::SetLimits(limits.clone()));
        move || dispatcher.dispatch(AppAction::SetLimits(None))
    });
}

/// Links to the exercise's entry in *Common questions*. The entry gives the answer away, so the
/// link appears only with the hint or the solution.
fn question_link(sim: &SimulatorContext, assignment: &Assignment) -> Option<Html> {
    let id = builtin(assignment)?.common_question?;
    let href = format!("{}?section={id}", Page::Faq.href());
    (!sim.app.display_options.is_embedded()).then(|| {
        html! { <p><a {href}>{ tr!(sim, "Read more in Common questions") }</a></p> }
    })
}

fn success_message(sim: &SimulatorContext, exercise: &Exercise, solution: &Solution) -> Html {
    let count = solution.actions.len();
    let title = text!("Solved in one action" | "Solved in {count} actions");
    let best_count = exercise
        .authored_goal
        .best_action_count
        .filter(|best_count| usize::from(*best_count) < count);
    let language = sim.language();
    let text = sentences(&[&title.render(language), &exercise.authored_goal.explanation], language);
    html! {
        <>
            <Announce {text} />
            <h3 class="is-met">{ icon(Icon::Check) }{ title.render(sim.language()) }</h3>
            <p>{ &exercise.authored_goal.explanation }</p>
            if let Some(best_count) = best_count {
                <p class="faint">
                    { text!(
                        "Actions in the best known solution: {actions}.",
                        actions = best_count,
                    ).render(sim.language()) }
                </p>
            }
        </>
    }
}

/// The reason why the current attempt has failed. A goal that is still within reach is no failure.
#[derive(PartialEq, Debug)]
enum UnsolvedReason {
    /// The run has reached one of the exercise's dead ends.
    DeadEnd,
    /// The goal has not been reached, and the student has no actions left.
    OutOfActions,
    /// The deadline has passed.
    OutOfTime,
    /// The attempt exceeds a limit, or reaches the goal in a way that the grader rejects.
    Rejected,
}

impl UnsolvedReason {
    fn from_forecast(
        exercise: &Exercise,
        forecast: &Forecast,
        actions: &[ScheduledAction],
        clock: Tick,
    ) -> Option<Self> {
        let limit = exercise.authored_goal.limits.actions_max.map(usize::from);
        let grade = &forecast.grade;
        match grade.rejection.as_ref()? {
            _ if forecast.dead_end_at(clock).is_some() => Some(Self::DeadEnd),
            Rejection::NotReached if clock > exercise.deadline() => Some(Self::OutOfTime),
            Rejection::NotReached if actions.is_empty() => None,
            Rejection::NotReached if limit.is_some_and(|limit| actions.len() >= limit) => {
                Some(Self::OutOfActions)
            }
            Rejection::NotReached => None,
            _ if exercise.exceeded_limit(actions).is_some() => Some(Self::Rejected),
            _ => (grade.reached_at.unwrap_or(grade.world.now()) <= clock).then_some(Self::Rejected),
        }
    }
}

/// Explains why the attempt has failed, and offers a retry.
fn unsolved_reason(
    sim: &SimulatorContext,
    assignment: &Rc<Assignment>,
    exercise: &Exercise,
    forecast: &Forecast,
    actions: &[ScheduledAction],
) -> Option<Html> {
    let clock = sim.session.now().clock;
    let heading = match UnsolvedReason::from_forecast(exercise, forecast, actions, clock)? {
        UnsolvedReason::DeadEnd => text!("Dead end."),
        UnsolvedReason::OutOfActions => text!("Not solved. You have used all allowed actions."),
        UnsolvedReason::OutOfTime => {
            text!(
                "The goal was not reached by {time}.",
                time = Argument::Duration(exercise.deadline())
            )
        }
        UnsolvedReason::Rejected => text!("This attempt does not count."),
    };
    let details = match forecast.dead_end_at(clock) {
        Some(reason) => Some(reason.to_owned()),
        None => exercise.rejection_message(&forecast.grade, sim.language()),
    };
    let (sim_for_retry, assignment, start) = (sim.clone(), assignment.clone(), exercise.start);
    let retry = move || reset_attempt(&sim_for_retry, &assignment, start);
    let language = sim.language();
    let text = sentences(&[&heading.render(language), details.as_deref().unwrap_or("")], language);
    Some(html! {
        <div class="attempt-notice tinted">
            <Announce {text} />
            { icon(Icon::Warning) }
            <p>
                <b>{ heading.render(sim.language()) }</b>{ " " }
                { details }
            </p>
            { button(Icon::Undo, tr!(sim, "Try again" as exercise), retry) }
        </div>
    })
}

/// Renders the buttons that reset the exercise and undo the last action.
fn undo_buttons(
    sim: &SimulatorContext,
    assignment: &Rc<Assignment>,
    start: Tick,
    student_actions: &[ScheduledAction],
) -> Html {
    let rewind_to = |actions: &[ScheduledAction], tick: Tick| {
        let (sim, assignment, actions) = (sim.clone(), assignment.clone(), actions.to_vec());
        move || open_attempt(&sim, &assignment, &actions, tick)
    };
    let reset = {
        let (sim, assignment) = (sim.clone(), assignment.clone());
        move || reset_attempt(&sim, &assignment, start)
    };
    let restore = {
        let sim = sim.clone();
        move || _ = sim.undo()
    };
    html! {
        <>
            { button(Icon::PreviousMark, tr!(sim, "Reset exercise"), reset) }
            if let Some((last, earlier)) = student_actions.split_last() {
                { button(Icon::Undo, tr!(sim, "Undo"), rewind_to(earlier, last.at.tick)) }
            } else if recent::before_restart(&sim.session).is_some() {
                { button(Icon::Undo, tr!(sim, "Undo reset"), restore) }
            }
        </>
    }
}

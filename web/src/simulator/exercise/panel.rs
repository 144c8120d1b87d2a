//! The task panel, shown next to the cluster view throughout an exercise.

use std::rc::Rc;

use quorate_core::{phrase, tr};
use quorate_lesson::Assignment;
use quorate_player::Command;
use quorate_scenario::link;
use yew::{Callback, Html, classes, component, html, use_effect_with, use_state_eq};

use super::goal::GoalProgress;
use super::question::graded_question;
use super::quiz_result::QuizResult;
use super::{builtin_key, button, next_builtin, use_assignment, week_place};
use crate::navigation::assignment_item;
use crate::platform::browser::speech::sentences;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::simulator::lesson::{next_in_course, week_link};
use crate::state::AppAction;
use crate::widgets::{Announce, HEADER_TITLE, Icon, Portal, icon};

/// Shows an exercise's goal and progress, or the questions of a built-in quiz.
#[component]
pub(crate) fn ExercisePanel() -> Html {
    let sim = use_simulator();
    let assignment = use_assignment(&sim);
    let is_collapsed = use_state_eq(|| false);
    let set_collapsed = is_collapsed.setter().to_callback();
    // Each new exercise starts with its task in view.
    use_effect_with(assignment.as_ref().map(|assignment| assignment.title().to_owned()), {
        let set_collapsed = set_collapsed.clone();
        move |_| set_collapsed.emit(false)
    });
    let Some(assignment) = assignment else { return Html::default() };

    let text = task_text(&assignment);
    let announcement = sentences(&[assignment.title(), text.unwrap_or("")], sim.language());
    let week = assignment.id.as_deref().and_then(|id| week_link(&builtin_key(id), sim.language()));
    let question_count = assignment.lesson.questions().count();
    let questions = (0..question_count).map(|index| graded_question(&sim, &assignment, index));
    html! {
        <section class={classes!("task", is_collapsed.then_some("is-folded"))}
            aria-label={tr!(sim, "Exercise")}>
            if !sim.app.display_options.is_embedded() {
                <Portal target_id={HEADER_TITLE}>{ week }</Portal>
                <Announce text={announcement} />
            }
            <div class="task-head split-row">
                <h2>{ assignment.title() }</h2>
                { collapse_button(&sim, *is_collapsed, &set_collapsed) }
            </div>
            <p>{ text }</p>
            if assignment.exercise.is_some() {
                // On a phone, the result replaces the task, so that the cluster stays in view.
                <GoalProgress key={link(&assignment.handout())} assignment={assignment.clone()}
                    onsolved={set_collapsed.reform(|()| true)} />
            } else {
                { for questions }
                <QuizResult assignment={assignment.clone()} />
            }
            if !sim.app.display_options.is_embedded() && assignment_item().is_none() {
                { footer(&sim, &assignment) }
            }
        </section>
    }
}

/// The text of the goal's step, or else of the first step, unless it only repeats the title.
fn task_text(assignment: &Assignment) -> Option<&str> {
    let step = match assignment.lesson.goal() {
        Some((step, _)) => step,
        None => assignment.lesson.steps.first()?,
    };
    let text = &*step.text;
    if text == assignment.title() { None } else { Some(text) }
}

fn collapse_button(
    sim: &SimulatorContext,
    is_collapsed: bool,
    set_collapsed: &Callback<bool>,
) -> Html {
    let (label, chevron) = if is_collapsed {
        (phrase!("Show task"), Icon::ChevronDown)
    } else {
        (phrase!("Hide task"), Icon::ChevronUp)
    };
    html! {
        <button type="button" class="button is-quiet task-fold"
            aria-expanded={(!is_collapsed).to_string()}
            onclick={set_collapsed.reform(move |_| !is_collapsed)}>
            { sim.tr(label) }
            { icon(chevron) }
        </button>
    }
}

fn footer(sim: &SimulatorContext, assignment: &Rc<Assignment>) -> Html {
    let next = week_place(assignment).map(|it| next_in_course(it, sim.language())).or_else(|| {
        next_builtin(assignment).map(|it| (it.fragment(), sim.tr(it.title).to_owned()))
    });
    let edit = {
        let (sim, assignment) = (sim.clone(), assignment.clone());
        move || {
            sim.send(Command::Edit);
            sim.send(Command::SetAnnotations(assignment.lesson.annotations()));
            let last_step_tick = assignment.lesson.steps.last().map_or(0, |step| step.at.tick);
            sim.session.seek(last_step_tick);
            sim.app.dispatch(AppAction::SetEditing(true));
        }
    };
    html! {
        <footer class="task-foot split-row">
            if let Some((href, title)) = next {
                <span class="task-skip">
                    { tr!(sim, "Next: ") }
                    <a {href}>{ title }</a>
                </span>
            }
            <span class="is-wide-only">
                { button(Icon::Flag, tr!(sim, "Edit a copy" as exercise), edit) }
            </span>
        </footer>
    }
}

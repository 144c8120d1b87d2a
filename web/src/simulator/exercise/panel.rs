//! The task panel, shown next to the cluster view throughout an exercise.

use std::rc::Rc;

use quorate_core::{phrase, tr};
use quorate_lesson::Assignment;
use quorate_player::Command;
use quorate_scenario::link;
use yew::{Html, classes, component, html, use_effect_with, use_state_eq};

use super::goal::GoalProgress;
use super::question::graded_question;
use super::submission_form::QuizResult;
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
    use_effect_with(assignment.as_ref().map(|it| it.title().to_owned()), {
        let set_collapsed = set_collapsed.clone();
        move |_| set_collapsed.emit(false)
    });
    let Some(assignment) = assignment else { return Html::default() };
    let is_collapsed = *is_collapsed;
    let lesson = &assignment.lesson;
    let step = lesson.goal().map(|(step, _)| step).or(lesson.steps.first());
    let text = step.map(|step| &*step.text).filter(|text| *text != assignment.title());
    let task = sentences(&[assignment.title(), text.unwrap_or("")], sim.language());
    let week = assignment.id.as_deref().and_then(|id| week_link(&builtin_key(id), sim.language()));
    let questions =
        (0..lesson.questions().count()).map(|index| graded_question(&sim, &assignment, index));
    html! {
        <section class={classes!("task", is_collapsed.then_some("is-folded"))}
            aria-label={tr!(sim, "Exercise")}>
            if !sim.app.presentation.is_embedded() {
                <Portal target_id={HEADER_TITLE}>{ week }</Portal>
                <Announce text={task} />
            }
            <div class="task-head split-row">
                <h2>{ assignment.title() }</h2>
                <button type="button" class="button is-quiet task-fold"
                    aria-expanded={(!is_collapsed).to_string()}
                    onclick={set_collapsed.reform(move |_| !is_collapsed)}>
                    { sim.tr(
                        if is_collapsed { phrase!("Show task") } else { phrase!("Hide task") }
                    ) }
                    { icon(if is_collapsed { Icon::ChevronDown } else { Icon::ChevronUp }) }
                </button>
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
            if !sim.app.presentation.is_embedded() && assignment_item().is_none() {
                { footer(&sim, &assignment) }
            }
        </section>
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

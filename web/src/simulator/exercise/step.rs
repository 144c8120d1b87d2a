//! The content of the lesson card for a user-authored step.

use quorate_lesson::{AuthoredStep, StepText, Task};
use yew::{Html, component, html, use_effect_with};

use super::question::graded_question;
use super::submission_form::SubmitAnswers;
use super::{open_attempt, use_assignment};
use crate::simulator::context::use_simulator;
use crate::simulator::panels::table;
use crate::text::exercise as texts;

/// Shows the step's heading, text and question. If the step has a goal, starts the exercise.
#[component]
pub(crate) fn CustomStepCard() -> Html {
    let sim = use_simulator();
    let assignment = use_assignment(&sim);
    let current = sim.session.current_step();
    let is_last = current.as_ref().is_some_and(crate::session::ShownStep::is_last);
    use_effect_with(assignment.clone().filter(|_| is_last), {
        let sim = sim.clone();
        move |assignment| {
            if let Some(assignment) = assignment
                && let Some(exercise) = &assignment.exercise
            {
                open_attempt(&sim, assignment, &[], exercise.start);
            }
        }
    });
    let (Some(assignment), Some(current)) = (assignment, current) else { return Html::default() };
    let (StepText::Authored(position) | StepText::ActionResult(position)) = current.step_text
    else {
        return Html::default();
    };
    let steps = &assignment.lesson.steps;
    let Some(step) = steps.get(position) else { return Html::default() };
    let has_question = |step: &&AuthoredStep| matches!(step.task, Task::Question(_));
    let questions_before = steps.iter().take(position).filter(has_question).count();
    html! {
        <>
            if let (StepText::ActionResult(_), Task::PerformAction { explanation, .. }) =
                (&current.step_text, &step.task)
            {
                <h2 id="story-title" aria-live="polite">{ sim.tr(&texts::DONE) }</h2>
                <p>{ explanation }</p>
            } else {
                { step_text(step) }
                { sim.session.decision().map(|decision| table(&sim, &decision)) }
            }
            if has_question(&step) {
                { graded_question(&sim, &assignment, questions_before) }
            }
            if is_last && assignment.exercise.is_none() {
                <SubmitAnswers assignment={assignment.clone()} />
            }
        </>
    }
}

/// Renders a step's heading and text.
pub(super) fn step_text(step: &AuthoredStep) -> Html {
    html! {
        <div id="story-title" aria-live="polite">
            if !step.heading.is_empty() {
                <h2>{ &step.heading }</h2>
            }
            <p>{ &step.text }</p>
        </div>
    }
}

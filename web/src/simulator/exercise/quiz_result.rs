//! The end of a quiz: whether it is solved, and where to go from there.

use gloo::utils::document;
use quorate_core::{text, tr};
use quorate_lesson::{Assignment, Task};
use quorate_player::{Command, Player};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::{Html, classes, component, html, use_effect_with, use_node_ref};

use super::solution::use_solution_report;
use super::submission_form::{SubmissionForm, SubmitButton};
use super::{Attempt, button, next_exercise, submission, update_submission};
use crate::platform::browser::{ScrollAlignment, scroll_into_view};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::widgets::{Announce, Icon, icon};

/// The student's answers, counted.
#[derive(Clone, Copy)]
pub(super) struct Score {
    questions: usize,
    correct: usize,
    unanswered: usize,
}

impl Score {
    pub(super) fn new(sim: &SimulatorContext, assignment: &Assignment) -> Self {
        let marks = submission(sim).check_answers(&assignment.lesson);
        let count = |expected| marks.iter().filter(|mark| **mark == expected).count();
        Self { questions: marks.len(), correct: count(Some(true)), unanswered: count(None) }
    }

    pub(super) const fn is_solved(self) -> bool {
        self.questions > 0 && self.correct == self.questions
    }
}

/// Shows the result in the task panel, and scrolls to it when the last question is answered.
#[component]
pub(super) fn QuizResult(attempt: &Attempt) -> Html {
    let sim = use_simulator();
    let score = Score::new(&sim, &attempt.assignment);
    use_solution_report(&sim, attempt, score.is_solved());
    let result = use_node_ref();
    use_effect_with((result.clone(), score.unanswered == 0), |(result, is_complete)| {
        if *is_complete && let Some(result) = result.cast::<Element>() {
            scroll_into_view(&result, ScrollAlignment::Bottom);
        }
    });
    html! {
        <div class="quiz-result stack is-compact" ref={result}>
            if score.unanswered > 0 {
                { open_questions(&sim, score) }
            } else if score.questions > 0 {
                <h3>{ verdict(&sim, score) }</h3>
                { passing_rule(&sim, score) }
                <div class="buttons">
                    { next_move(&sim, &attempt.assignment, score) }
                    <SubmitButton label={tr!(sim, "Submit your answers")}>
                        <SubmissionForm ..attempt.clone() />
                    </SubmitButton>
                </div>
            }
        </div>
    }
}

/// Shows the result at the last step of a lesson that has questions.
#[component]
pub(super) fn LessonResult(attempt: &Attempt) -> Html {
    let sim = use_simulator();
    let score = Score::new(&sim, &attempt.assignment);
    use_solution_report(&sim, attempt, score.is_solved());
    if score.questions == 0 {
        return Html::default();
    }

    let lesson = &attempt.assignment.lesson;
    let ends_with_question =
        lesson.steps.last().is_some_and(|step| matches!(step.task, Task::Question(_)));
    let is_asking_last_question = ends_with_question
        && !sim.shows_summary()
        && submission(&sim).answer(score.questions - 1).is_none();
    let has_open_questions = score.unanswered > 0;
    // The order matters. The lesson's Finish button clicks the first element with `data-finish`,
    // which is the link to the next exercise if there is one, and otherwise the submit button.
    html! {
        <div class="lesson-result buttons">
            if !is_asking_last_question {
                <b>{ verdict(&sim, score) }</b>
                { next_move(&sim, &attempt.assignment, score) }
            }
            <span>
                // The key closes the dialog when the student tries again.
                <SubmitButton key={has_open_questions.to_string()}
                    label={tr!(sim, "Submit your answers")}>
                    if has_open_questions {
                        { open_questions(&sim, score) }
                    } else {
                        <h3>{ score_line(&sim, score) }</h3>
                        { passing_rule(&sim, score) }
                        if !score.is_solved() {
                            <div>{ retry_button(&sim) }</div>
                        }
                        <SubmissionForm ..attempt.clone() />
                    }
                </SubmitButton>
            </span>
        </div>
    }
}

fn score_line(sim: &SimulatorContext, score: Score) -> String {
    let Score { correct: right, questions: all, .. } = score;
    let line = if score.is_solved() {
        text!("Solved. Correct answers: {right} of {all}")
    } else {
        text!("Not solved. Correct answers: {right} of {all}")
    };
    line.render(sim.language())
}

fn verdict(sim: &SimulatorContext, score: Score) -> Html {
    let text = score_line(sim, score);
    let (class, symbol) =
        if score.is_solved() { ("is-met", Icon::Check) } else { ("is-missing", Icon::Warning) };
    html! {
        <span class={classes!(class, "flex-row")}>
            <Announce text={text.clone()} />{ icon(symbol) }{ text }
        </span>
    }
}

fn open_questions(sim: &SimulatorContext, score: Score) -> Html {
    let line = text!(
        "{count} question to answer before submitting"
            | "{count} questions to answer before submitting",
        count = score.unanswered,
    );
    html! { <p class="faint">{ line.render(sim.language()) }</p> }
}

fn passing_rule(sim: &SimulatorContext, score: Score) -> Html {
    html! {
        if !score.is_solved() {
            <p>{ tr!(sim, "A submission passes only if every answer is correct.") }</p>
        }
    }
}

fn next_move(sim: &SimulatorContext, assignment: &Assignment, score: Score) -> Option<Html> {
    if score.is_solved() { next_exercise(sim, assignment) } else { Some(retry_button(sim)) }
}

fn retry_button(sim: &SimulatorContext) -> Html {
    let student = sim.clone();
    button(Icon::Undo, tr!(sim, "Try again" as exercise), move || restart_quiz(&student))
}

/// Clears the answers, and returns to the first step or question.
fn restart_quiz(sim: &SimulatorContext) {
    update_submission(sim, |submission| submission.answers.clear());
    for _ in 1..sim.player(Player::progress).0 {
        sim.send(Command::PreviousStep);
    }
    // A lesson moves the focus itself, but the task panel does not.
    if let Ok(Some(choice)) = document().query_selector(".task .is-choice") {
        let _ = choice.unchecked_into::<HtmlElement>().focus();
    }
}

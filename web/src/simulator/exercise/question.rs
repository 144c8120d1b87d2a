//! Records the answer to a graded question.

use std::rc::Rc;

use quorate_lesson::Assignment;
use yew::{Callback, Html};

use super::quiz_result::Score;
use super::solution::save_solution;
use super::{Attempt, assignment_key, submission, update_submission};
use crate::simulator::context::SimulatorContext;
use crate::simulator::lesson::{Achievement, question_with_feedback, record_achievement};

/// Renders the question at index `position` in the assignment. Only the student's first answer is
/// graded.
pub(super) fn graded_question(
    sim: &SimulatorContext,
    assignment: &Rc<Assignment>,
    position: usize,
) -> Html {
    let Some(current_question) = assignment.lesson.questions().nth(position) else {
        return Html::default();
    };
    let selected =
        submission(sim).answer(position).filter(|index| *index < current_question.choices.len());
    let on_select = {
        let sim = sim.clone();
        let assignment = Rc::clone(assignment);
        let choices = current_question.choices.clone();
        Callback::from(move |answer: usize| {
            let Some(choice) = choices.get(answer).filter(|_| selected.is_none()) else { return };
            record_achievement(&Achievement::Answered {
                name: assignment_key(&assignment),
                question: position + 1,
                answer: answer + 1,
                right: choice.is_correct,
            });
            update_submission(&sim, |it| {
                it.answers.resize(it.answers.len().max(position + 1), None);
                it.answers[position] = Some(answer);
            });
            // Only an answer solves a quiz. A link with answers may be someone else's.
            if assignment.exercise.is_none() && Score::new(&sim, &assignment).is_solved() {
                let assignment = Rc::clone(&assignment);
                let attempt = Attempt { assignment, actions: Vec::new(), tick: 0, is_own: true };
                save_solution(&sim, &attempt);
            }
        })
    };
    question_with_feedback(sim, current_question, selected, &on_select)
}

//! The tasks below the text of a step in a teacher's lesson or a quiz.

use quorate_lesson::{LessonStep, Task};
use quorate_player::{Command, Player};
use yew::{Html, component, html, use_effect_with};

use super::open::quiz_lesson;
use super::question::graded_question;
use super::quiz_result::LessonResult;
use super::{open_attempt, use_assignment};
use crate::simulator::context::use_simulator;

/// Shows the step's question. If the step has a goal, starts the exercise.
#[component]
pub(crate) fn StepTask() -> Html {
    let sim = use_simulator();
    let assignment = use_assignment(&sim);
    // A built-in quiz is a script in one language, and another may only just have been downloaded.
    use_effect_with((sim.session.clone(), assignment.clone()), |(session, assignment)| {
        if let Some(translation) = assignment.as_deref().and_then(quiz_lesson)
            && let Some(playing) = session.player(Player::lesson)
            && playing.content() != translation.content()
        {
            session.send(Command::TranslateLesson(translation.into()));
        }
    });
    let current = sim.current_step();
    let is_last = current.as_ref().is_some_and(quorate_player::ShownStep::is_last);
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
    let (steps, position) = (&current.lesson.content().steps, current.triggered_step.index);
    let has_question = |step: &&LessonStep| matches!(step.task, Task::Question(_));
    let questions_before = steps.iter().take(position).filter(has_question).count();
    html! {
        <>
            if has_question(&current.step()) && !sim.shows_summary() {
                { graded_question(&sim, &assignment, questions_before) }
            }
            if is_last && assignment.exercise.is_none() {
                <LessonResult assignment={assignment.clone()} />
            }
        </>
    }
}

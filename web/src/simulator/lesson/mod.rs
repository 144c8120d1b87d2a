//! The lesson UI: step text and navigation.
//!
//! The player tracks the current step. [`LessonStage`]
//! shows the picture, and [`LessonStrip`] explains what happened or asks for a prediction.
//! [`LessonBar`] keeps the navigation buttons in a fixed position and handles input from the
//! keyboard and presentation remotes. Presentation mode shows a lesson in full screen for classroom
//! use.

mod bar;
mod bookmark;
mod chapter_position;
mod ending;
mod focus;
mod keys;
mod links;
mod picture;
mod planner;
mod presentation;
mod progress;
mod question;
mod speech;
mod stage;
mod steps_taken;
mod strip;
mod takeaway;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod task_tests;
mod undo;
mod week;

use quorate_catalog::example;
use quorate_lesson::{LessonContent, LessonPrompt};
use quorate_player::{Command, Player};

use crate::simulator::context::SimulatorContext;
pub(crate) use bar::LessonBar;
pub(crate) use bookmark::Bookmark;
pub(crate) use chapter_position::ChapterPosition;
pub(crate) use ending::can_go_forward;
pub(crate) use keys::go_forward;
pub(crate) use links::{NextLesson, exercise_link};
pub(crate) use picture::LessonDiagrams;
pub(crate) use presentation::{PresentButton, PresentItem};
pub(crate) use progress::{
    Achievement, StoredProgress, completed_lessons, notify_achievement, on_achievement,
    record_achievement, save_achievement,
};
pub(crate) use question::question_with_feedback;
pub(crate) use stage::LessonStage;
pub(crate) use steps_taken::use_steps_taken;
pub(crate) use strip::{LessonStrip, step_parts};
pub(crate) use undo::UndoButtons;
pub(crate) use week::{activity_title, next_in_course, place_in_week, week_link, week_title};

/// Returns the built-in lesson that the URL names, if any.
pub(crate) fn current_example(sim: &SimulatorContext) -> Option<&'static LessonContent> {
    example(&example_name(sim)?)?.try_lesson()
}

/// Returns the title of the built-in lesson or quiz that is playing, if any.
pub(crate) fn lesson_title(sim: &SimulatorContext) -> Option<String> {
    sim.player(Player::lesson)?.content().title.optional(sim.language()).map(str::to_owned)
}

/// Returns the name of the built-in lesson that the URL names, if any.
pub(crate) fn example_name(sim: &SimulatorContext) -> Option<String> {
    let source = sim.app.source()?;
    let (group, id) = source.example()?;
    Some(format!("{group}/{id}"))
}

/// Records an answer and resumes playback to reveal the outcome.
fn answer(sim: &SimulatorContext, answer: usize) {
    if let (Some(name), Some(current)) = (example_name(sim), sim.current_step())
        && let Some(LessonPrompt::Question(prediction)) = current.prompt()
    {
        let (question, right) =
            (current.triggered_step.index + 1, prediction.correct() == Some(answer));
        record_achievement(&Achievement::Answered { name, question, answer: answer + 1, right });
    }
    sim.send(Command::Answer(answer));
}

/// Exits the lesson at the current step and restores the full UI.
fn exit_lesson(sim: &SimulatorContext) {
    sim.send(Command::LeaveLesson);
}

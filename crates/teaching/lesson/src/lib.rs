//! # Lessons
//!
//! A *lesson* is a scenario with narrated steps. At each step, the simulation pauses, and a short
//! text explains the highlighted parts of the picture.
//!
//! Steps are usually triggered by events, such as "a second server becomes leader" or "SET 3 is in
//! three logs", rather than by the clock. A step therefore stays accurate if the user cuts a link
//! or crashes a node, although it may trigger later or not at all.
//!
//! A trigger is a [`Condition`] written in a small language, which `docs/reference/scenarios.md`
//! documents. Rules, roles and actions have the same names as in traces, links and scripts.
//! Time triggers are also supported: `A at 400` triggers at 400 ms and highlights node A. If a
//! condition is invalid or unsatisfiable, the parser returns an error that describes the expected
//! input.
//!
//! Before a step, the lesson can ask the user to predict what happens next or to perform the
//! triggering action. Predicting an outcome helps learners remember it.
//!
//! [`LessonContent`] holds a lesson, whether it is built in or written as annotations in a
//! [`Scenario`](quorate_scenario::Scenario). [`Lesson`] parses its triggers for one scenario, and
//! an [`Exercise`] judges its goal.

mod annotations;
mod compiled;
mod condition;
mod content;
mod editing;
mod exercise;
mod highlights;
mod lesson;
pub mod pace;
mod player;
mod staging;
mod step_position;
mod storyboard;
mod warnings;

pub use annotations::CHOICES_MAX;
pub use condition::{ClauseProgress, Condition, ConditionError};
pub use content::{
    Choice, GoalTask, LessonContent, LessonPrompt, LessonStep, LessonText, Question, Task,
};
pub use editing::{highlight_at, retype, toggle_highlight};
pub use exercise::{
    ActionKind, Assignment, AssignmentKey, Attempt, DeadEnd, Exercise, Goal, GoalMonitor, Judgment,
    Library, Limits, PlagiarismDetector, Progress, Rejection, Submission, Timing,
};
pub use highlights::HIGHLIGHTS_MAX;
pub use lesson::{Lesson, RunSide, TriggeredStep};
pub use pace::Pace;
pub use player::{LessonPlayer, TimedStep};
pub use staging::interned;
pub use step_position::StepPosition;
pub use storyboard::Storyboard;
pub use warnings::{condition_warning, condition_warnings};

//! The rows of a link report.

use std::rc::Rc;

use quorate_core::{Phrase, Tick, phrase};
use quorate_scenario::Scenario;

/// The result for one submission.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Outcome {
    /// The goal was reached within the limits. For a quiz, all answers are correct.
    Solved,
    /// The submission was graded and failed.
    NotSolved,
    /// The submission cannot be graded, for example because the link is missing, malformed or for a
    /// different exercise.
    #[default]
    Ungradable,
}

impl Outcome {
    /// The display name.
    #[must_use]
    pub fn label(self) -> &'static Phrase<0> {
        match self {
            Self::Solved => phrase!("Solved"),
            Self::NotSolved => phrase!("Not solved"),
            Self::Ungradable => phrase!("Unclear"),
        }
    }
}

/// A row in the results table.
#[derive(Clone, Default)]
pub struct LinkResult {
    /// The 1-based line number in the class list.
    pub line: usize,
    /// The submitted link, or an empty string if the row has none.
    pub link: String,
    /// The student's name. It comes from the name columns if possible, then from the link, and
    /// otherwise from the text next to the link.
    pub name: String,
    /// The student name embedded in the link.
    pub name_in_link: String,
    /// The ID of a built-in exercise, or the title of a custom exercise.
    pub exercise: String,
    /// The result.
    pub outcome: Outcome,
    /// The reason for any failure, and any limit on what was checked. May be empty.
    pub reason: String,
    /// The number of actions that the student performed, if the submission was replayed.
    pub actions: Option<usize>,
    /// The number of actions in the shortest known solution.
    pub best_action_count: Option<u16>,
    /// The time at which the goal was reached.
    pub solved_at: Option<Tick>,
    /// The number of correct answers.
    pub correct_answers: usize,
    /// The number of questions.
    pub questions: usize,
    /// The line number of the first solution that is identical to this one. This is not evidence of
    /// plagiarism, because many students find the same short solution.
    pub same_as: Option<usize>,
    /// The line number of another solution that is suspiciously similar to this solution.
    pub copy_of: Option<usize>,
    /// The submitted scenario, if the link is valid.
    pub scenario: Option<Scenario>,
    /// The trace digest at the end of the replay.
    pub digest: Option<u64>,
    /// The cells of the input row.
    pub cells: Rc<[String]>,
}

impl LinkResult {
    /// Returns 1 if the exercise is solved and 0 if it is not, or `None` if the submission cannot
    /// be graded.
    #[must_use]
    pub const fn score(&self) -> Option<u8> {
        match self.outcome {
            Outcome::Solved => Some(1),
            Outcome::NotSolved => Some(0),
            Outcome::Ungradable => None,
        }
    }
}

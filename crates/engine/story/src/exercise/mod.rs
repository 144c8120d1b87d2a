//! Exercises: goals, limits and the grading of submissions.
//!
//! An exercise is a scenario whose last step has a goal. The actions up to that step are fixed, and
//! the student supplies all later actions. A submitted link does not store the result. Instead,
//! both the web app and the instructor's [`Grader`] replay the actions with [`Exercise::judge`].

mod copies;
mod coroutine;
mod goal;
mod grade;
mod judge;
mod limits;
mod sheet;
mod submission;

pub use copies::{Attempt, PlagiarismDetector, Timing};
pub use goal::{Goal, GoalMonitor, Progress};
pub use grade::{Grade, Grader, Outcome};
pub use judge::{Exercise, Judgment, Rejection};
pub use limits::{ActionKind, Limits};
pub use sheet::{
    Sheet, SheetEntry, SheetWarning, Table, TableRow, detect_encoding, escape_formulas,
    find_header, is_id_title, is_student_title, name_columns, read_sheet, scenario_links,
    write_sheet,
};
pub use submission::{Assignment, Library, Submission};

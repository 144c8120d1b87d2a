//! The rows of a gradebook.

use std::rc::Rc;

use quorate_core::{Phrase, Text, phrase};

use super::identity::Identity;
use super::lms::LmsEntry;
use super::subject::Target;
use crate::ancestry::Hash;
use crate::points::Points;
use crate::submission::Submission;

/// A gradebook row, which represents either a submission or a student who submitted nothing.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Row {
    /// The file or line that the row comes from.
    pub origin: String,
    /// The student ID from the class list, falling back to the ID in the submission.
    pub student_id: String,
    /// The name from the class list, falling back to the name in the submission.
    pub name: String,
    /// The input cells, one for each of [`Gradebook::columns`](crate::Gradebook::columns).
    pub cells: Vec<String>,
    /// The grading status.
    pub status: RowStatus,
    /// The result for each item. The list is empty if the submission is missing or was rejected.
    pub marks: Vec<Mark>,
    /// Issues for the teacher. Some of them withhold the final grade.
    pub flags: Vec<Flag>,
    /// The submission, if it is readable and belongs to this assignment.
    pub submission: Option<Rc<Submission>>,
    /// The grade that the teacher entered in place of the sum of the scores.
    pub total_override: Option<Points>,
    /// True if the Canvas roster marks the student as excused, or the work as not assigned.
    pub is_excused: bool,
    /// For an unmatched submission, the rows of the students to whom it may belong.
    pub possible_owners: Vec<usize>,
    /// The index of the entry, or `None` for a student without a submission.
    pub(crate) entry: Option<usize>,
    /// The index of the student, or `None` for an unmatched entry.
    pub(crate) student: Option<usize>,
    /// The student ID that determines which exercise variants are used for grading.
    pub(crate) variant_id: String,
    /// True if the student has no submission, and must not get 0 for that yet.
    pub(crate) withholds_zero: bool,
    /// The text that assigns a submission to the student.
    pub(crate) student_key: Option<String>,
    pub(crate) target: Target,
    /// The index of the folder with the student's decisions, and of the row's case in it.
    pub(crate) case: (usize, usize),
    /// What the rosters say about the student, whichever LMS they are from.
    pub(crate) lms: LmsEntry,
    /// The entries from which `lms` was merged.
    pub(crate) lms_entries: Vec<usize>,
}

/// The student of a row, or else its unmatched submission.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Owner {
    Student(String),
    Submission(Option<Hash>),
}

/// The grading status of a row.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RowStatus {
    /// The submission counts toward the grade.
    Graded,
    /// Another submission from the same student replaces this one.
    Superseded {
        /// The index of the row that replaces this row.
        by: usize,
    },
    /// The teacher decided that the submission does not count.
    Ignored,
    /// The student submitted nothing.
    Missing,
    /// The submission cannot be graded. The string is the reason.
    Rejected(String),
}

/// The result for one item.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mark {
    /// The points earned.
    pub points: Points,
    /// The grading status.
    pub status: MarkStatus,
    /// The reason for any deduction, and any limit on what was checked. May be empty.
    pub reason: String,
    /// The answer, if the item is a free-text question.
    pub text: Option<String>,
}

/// The grading status of an answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MarkStatus {
    /// The answer is entirely correct.
    Correct,
    /// The answer earns some of the points.
    Partial,
    /// The answer earns no points.
    Wrong,
    /// There is no answer.
    Missing,
    /// The teacher has not scored this free-text answer yet.
    NeedsScoring,
    /// The teacher has scored this answer.
    Scored,
    /// The lab's tests have not run yet, or the check reached no verdict.
    Untested,
}

/// An issue that the teacher should review.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Flag {
    /// The kind of issue.
    pub kind: FlagKind,
    /// The index of the affected item, if any.
    pub item: Option<usize>,
    /// The index of the other row involved, if any.
    pub other: Option<usize>,
    /// The message for the teacher.
    pub text: String,
}

/// A kind of [`Flag`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FlagKind {
    /// The answer is so similar to another student's answer that it was probably copied.
    PossiblePlagiarism,
    /// The student is known, but mistyped the ID.
    IdMismatch,
    /// The author of the submission is unknown or in doubt.
    Unmatched,
    /// The student may have submitted work that was not matched to this row.
    PossibleOwner,
    /// A cell suggests that a student without a submission did the work.
    UnreadWork,
    /// Another attempt, or an earlier grade, may be the one that should count.
    UncertainAttempt,
    /// A change to the assignment may have affected the score.
    OtherVersion,
    /// An exercise or lab could not be checked.
    Unchecked,
    /// A score or ruling that the teacher entered is invalid.
    InvalidDecision,
    /// The points have changed since the teacher entered a score or an override.
    OtherPoints,
    /// The teacher gave a score or an override to other work than the one that counts.
    MisplacedDecision,
    /// A superseded submission could not be read.
    Unreadable,
    /// The imported files contain different versions of a decision.
    Conflict,
    /// A decision that may affect this row could not be read.
    UnreadDecision,
}

impl Flag {
    pub(crate) const fn new(kind: FlagKind, text: String) -> Self {
        Self { kind, item: None, other: None, text }
    }
}

impl FlagKind {
    pub(crate) const fn withholds_grade(self) -> bool {
        !matches!(self, Self::PossiblePlagiarism | Self::IdMismatch | Self::Unreadable)
    }

    /// True if the flag must be recomputed when a score changes.
    pub(crate) const fn concerns_scores(self) -> bool {
        matches!(
            self,
            Self::OtherVersion
                | Self::Unchecked
                | Self::InvalidDecision
                | Self::OtherPoints
                | Self::MisplacedDecision
                | Self::Conflict
        )
    }
}

/// The number of submissions with each outcome. Every submission has exactly one.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, serde::Serialize)]
pub struct Tally {
    /// The submissions that count toward a grade.
    pub graded: usize,
    /// The submissions that were superseded or ignored.
    pub superseded: usize,
    /// The submissions that await a decision.
    pub needs_review: usize,
}

impl Tally {
    /// Counts the submissions in the rows of a gradebook.
    #[must_use]
    pub fn of(rows: &[Row]) -> Self {
        let mut tally = Self::default();
        for row in rows.iter().filter(|row| row.is_submission()) {
            match (row.counts_toward_grade(), row.needs_review()) {
                (false, _) => tally.superseded += 1,
                (true, true) => tally.needs_review += 1,
                (true, false) => tally.graded += 1,
            }
        }
        tally
    }

    /// Describes the counts and their sum.
    #[must_use]
    pub fn text(self) -> Text {
        let Self { graded, superseded, needs_review } = self;
        phrase!(
            "{count} submission ({graded} graded, {superseded} superseded or ignored, {review} to \
             review)."
                | "{count} submissions ({graded} graded, {superseded} superseded or ignored, \
                   {review} to review).",
            count,
            graded,
            superseded,
            review
        )
        .with(
            [graded + superseded + needs_review, graded, superseded, needs_review].map(Into::into),
        )
    }
}

impl Row {
    /// Identifies the submission, or else the student, regardless of the row's position.
    pub fn identity(&self) -> String {
        match self.target.work {
            Some(work) => format!("{work:x} {:?}", self.target.person),
            None => self.student_key.clone().unwrap_or_default(),
        }
    }

    pub(crate) fn new(origin: &str, identity: Identity, cells: &[String]) -> Self {
        Self {
            origin: origin.to_owned(),
            student_id: identity.student_id,
            name: identity.name,
            cells: cells.to_vec(),
            status: RowStatus::Missing,
            marks: Vec::new(),
            flags: Vec::new(),
            submission: None,
            total_override: None,
            is_excused: false,
            possible_owners: Vec::new(),
            entry: None,
            student: None,
            variant_id: String::new(),
            withholds_zero: false,
            student_key: None,
            target: Target::default(),
            case: (0, 0),
            lms: LmsEntry::default(),
            lms_entries: Vec::new(),
        }
    }

    /// The score so far. A rejected submission has none, and a missing one has none until its zero
    /// is final.
    #[must_use]
    pub fn total(&self) -> Option<Points> {
        let is_unknown = self.is_rejected()
            || (self.status == RowStatus::Missing && (self.withholds_zero || self.needs_review()));
        let sum = (!is_unknown).then(|| self.marks.iter().map(|mark| mark.points).sum());
        self.total_override.or(sum)
    }

    /// True if the submission cannot be graded, and the teacher has not entered a grade.
    #[must_use]
    pub const fn is_rejected(&self) -> bool {
        matches!(self.status, RowStatus::Rejected(_)) && self.total_override.is_none()
    }

    /// True if the student has no submission, no sign of one, no excuse and no grade override.
    #[must_use]
    pub fn is_absent(&self) -> bool {
        !(self.is_submission() || self.needs_review() || self.is_excused)
            && self.total_override.is_none()
    }

    /// Returns the indexes of the unanswered items.
    #[must_use]
    pub fn unanswered_items(&self) -> Vec<usize> {
        let marks = self.marks.iter().enumerate();
        marks.filter(|(_, mark)| mark.status == MarkStatus::Missing).map(|it| it.0).collect()
    }

    /// True if the row counts toward the grade and has an unscored free-text answer.
    #[must_use]
    pub fn needs_scoring(&self) -> bool {
        self.status == RowStatus::Graded
            && self.total_override.is_none()
            && self.marks.iter().any(|mark| mark.status == MarkStatus::NeedsScoring)
    }

    /// True unless the row is superseded or ignored.
    #[must_use]
    pub const fn counts_toward_grade(&self) -> bool {
        !matches!(self.status, RowStatus::Superseded { .. } | RowStatus::Ignored)
    }

    /// False if the row only represents a student who submitted nothing.
    #[must_use]
    pub const fn is_submission(&self) -> bool {
        self.entry.is_some()
    }

    /// True if the row belongs to a student in the class.
    #[must_use]
    pub const fn is_matched(&self) -> bool {
        self.student.is_some()
    }

    /// Returns the text that assigns a submission to this row's student.
    #[must_use]
    pub fn student_key(&self) -> Option<&str> {
        self.student_key.as_deref()
    }

    /// True if the row awaits a decision from the teacher.
    #[must_use]
    pub fn needs_review(&self) -> bool {
        // An override cannot settle doubts about the teacher's own decisions.
        let is_disputed = self.flags.iter().any(|flag| {
            use FlagKind::{Conflict, MisplacedDecision, UnreadDecision};
            matches!(flag.kind, Conflict | MisplacedDecision | UnreadDecision)
        });
        let is_settled =
            self.is_matched() && !is_disputed && (self.total_override.is_some() || self.is_excused);
        let is_in_doubt =
            self.is_rejected() || self.flags.iter().any(|flag| flag.kind.withholds_grade());
        self.counts_toward_grade() && is_in_doubt && !is_settled
    }

    /// The grade for an LMS, or `None` if the row has no final grade.
    #[must_use]
    pub fn final_grade(&self) -> Option<Points> {
        let is_scored = !self.marks.iter().any(|mark| mark.status.is_pending())
            && self.marks.is_empty() == self.submission.is_none();
        let grade = self.total_override.or(self.total().filter(|_| is_scored && !self.is_excused));
        grade.filter(|_| self.counts_toward_grade() && !self.needs_review())
    }

    /// Returns a label that identifies the row in messages.
    #[must_use]
    pub fn label(&self) -> String {
        let display_name = if self.name.is_empty() { &self.student_id } else { &self.name };
        if display_name.is_empty() {
            self.origin.clone()
        } else {
            format!("{display_name} ({})", self.origin)
        }
    }
}

impl RowStatus {
    /// The display name.
    #[must_use]
    pub fn label(&self) -> &'static Phrase<0> {
        match self {
            Self::Graded => phrase!("Graded"),
            Self::Superseded { .. } => phrase!("Duplicate"),
            Self::Ignored => phrase!("Ignored"),
            Self::Missing => phrase!("No submission"),
            Self::Rejected(_) => phrase!("Rejected"),
        }
    }
}

impl MarkStatus {
    /// True if the answer has no score yet.
    #[must_use]
    pub const fn is_pending(self) -> bool {
        matches!(self, Self::NeedsScoring | Self::Untested)
    }

    /// The display name.
    #[must_use]
    pub fn label(self) -> &'static Phrase<0> {
        match self {
            Self::Correct => phrase!("Correct"),
            Self::Partial => phrase!("Partly correct"),
            Self::Wrong => phrase!("Incorrect"),
            Self::Missing => phrase!("No answer"),
            Self::NeedsScoring => phrase!("Needs scoring"),
            Self::Scored => phrase!("Scored"),
            Self::Untested => phrase!("Not checked"),
        }
    }
}

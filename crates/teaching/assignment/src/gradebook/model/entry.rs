//! The submissions, unreadable files and table rows in the inputs.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use super::decisions::{Column, Decisions, is_ignored};
use super::identity::{Identity, fill, single_line};
use super::lms::LmsEntry;
use super::subject::Target;
use crate::ancestry::{Hash, hash};
use crate::submission::{Submission, normalize_id};

/// The system of the account that stands for a [`Source::place`].
pub(crate) const PLACE: &str = "place";
/// The number of letters that identify unreadable text. An export keeps only its beginning.
const TEXT_LETTERS_MAX: usize = 24;

/// The extent to which a table defines the class.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
pub(crate) enum Listing {
    /// The entry is not from a table.
    #[default]
    None,
    /// Every row has a submission, so the class may have other students.
    Responses,
    /// The table also lists students without a submission.
    ClassList,
    /// A table without submissions, or a Moodle worksheet. Other tables cannot add students.
    Roster,
}

/// The facts about an entry that do not come from the submission itself.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Source {
    /// The file and line, for messages.
    pub(crate) origin: String,
    /// The name of the input, without its directories.
    pub(crate) file: String,
    /// The student that the row or the path names.
    pub(crate) sender: Identity,
    /// Tells apart the namesakes in a roster of names, as long as that roster is unchanged.
    #[serde(skip_serializing_if = "crate::is_default")]
    pub(crate) place: String,
    /// The name in a Moodle worksheet, which Moodle also gives to the participant's folder.
    #[serde(skip_serializing_if = "crate::is_default")]
    pub(crate) moodle_name: String,
    /// The identifier in a Moodle worksheet without names, such as "Participant 7".
    #[serde(skip_serializing_if = "crate::is_default")]
    pub(crate) pseudonym: String,
    /// A different ID that another version of the roster gives the student.
    #[serde(skip_serializing_if = "crate::is_default")]
    pub(crate) other_id: Option<String>,
    pub(crate) listing: Listing,
    /// True if another table defines the class, so this row cannot add a student without review.
    #[serde(skip_serializing_if = "crate::is_default")]
    pub(crate) is_supplement: bool,
    pub(crate) attempt: Option<u32>,
    pub(crate) time: String,
    /// True if the entry suggests unread work for a reason that is not in `signs`.
    pub(crate) mentions_work: bool,
    #[serde(skip_serializing_if = "crate::is_default")]
    pub(crate) signs: Vec<Sign>,
    /// True if the entry is a whole file.
    pub(crate) is_upload: bool,
    /// True if the upload contains submissions with different student IDs.
    pub(crate) is_mixed: bool,
}

impl Source {
    /// The sender, with any place as an account.
    pub(crate) fn person(&self) -> Identity {
        let mut person = self.sender.clone();
        if !self.place.is_empty() {
            person.accounts.push(format!("{PLACE}:{}", self.place));
        }
        person
    }

    /// The attempt that this source has sent. If it names nobody, the author stands in.
    pub(crate) fn target(&self, work: Hash, submission: Option<&Submission>) -> Target {
        let person = match submission {
            Some(submission) if self.sender == Identity::default() => author(submission),
            _ => self.person(),
        };
        Target::new(Some(work), person)
    }

    /// Returns the signs of work in the columns that the teacher has not ignored.
    pub(crate) fn open_signs(&self, decisions: &Decisions) -> impl Iterator<Item = &Sign> {
        self.signs.iter().filter(|sign| !is_ignored(&sign.column, decisions))
    }

    /// Adds the signs of work from another row of the same student, and keeps one per column.
    pub(crate) fn add_signs(&mut self, other: &Self) {
        self.mentions_work |= other.mentions_work;
        for sign in &other.signs {
            if self.signs.iter().all(|it| it.column != sign.column) {
                self.signs.push(sign.clone());
            }
        }
    }
}

/// A cell that suggests that the student did the work.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct Sign {
    pub(crate) column: Column,
    pub(crate) text: String,
}

/// The work that an entry contains.
#[derive(Clone, Default)]
pub(crate) enum Work {
    #[default]
    None,
    /// The reason why the work cannot be graded.
    Invalid(String),
    /// A submission to another assignment: the reason, and its author.
    Foreign(String, Identity),
    Valid(Rc<Submission>),
}

impl Work {
    pub(crate) const fn error(&self) -> Option<&String> {
        match self {
            Self::Invalid(reason) | Self::Foreign(reason, _) => Some(reason),
            Self::None | Self::Valid(_) => None,
        }
    }
}

#[derive(Clone, Default)]
pub(crate) struct Entry {
    pub(crate) source: Source,
    pub(crate) work: Work,
    /// The [`work_hash`].
    pub(crate) hash: Hash,
    /// The link, or empty if none was found.
    pub(crate) link: String,
    /// The submitted text to export, or empty if the cells contain just this link.
    pub(crate) text: String,
    pub(crate) cells: Vec<String>,
    /// True if the entry is from an export that the teacher imported.
    pub(crate) is_imported: bool,
    /// True if `source` was read from that export's record.
    pub(crate) is_restored: bool,
    /// What the row says about the student's grade in the LMS.
    pub(crate) lms: Option<LmsEntry>,
}

impl Entry {
    pub(crate) fn submission(&self) -> Option<&Submission> {
        if let Work::Valid(submission) = &self.work { Some(submission) } else { None }
    }

    pub(crate) const fn has_work(&self) -> bool {
        !matches!(self.work, Work::None)
    }

    pub(crate) fn submitted_id(&self) -> Option<String> {
        Some(normalize_id(&self.submission()?.student_id)).filter(|id| !id.is_empty())
    }

    /// True if the entry is a submission, or a row that suggests that one exists.
    pub(crate) fn indicates_work(&self, decisions: &Decisions) -> bool {
        self.has_work()
            || self.source.mentions_work
            || self.source.open_signs(decisions).next().is_some()
            || self.lms.as_ref().is_some_and(|it| it.may_have_submitted)
    }

    /// Returns the sender, completed with the ID and name that the student entered.
    pub(crate) fn claimed_identity(&self) -> Identity {
        let entered = match &self.work {
            Work::Valid(submission) => author(submission),
            Work::Foreign(_, author) => author.clone(),
            Work::None | Work::Invalid(_) => Identity::default(),
        };
        let mut identity = self.source.sender.clone();
        fill(&mut identity.student_id, &entered.student_id);
        fill(&mut identity.name, &entered.name);
        identity
    }

    pub(crate) fn target(&self) -> Target {
        self.source.target(self.hash, self.submission())
    }
}

/// The entries of one file, or of the worksheets in a workbook that have the same header.
#[derive(Default)]
pub(crate) struct EntryTable {
    /// The column titles. There are none if the input is not a table.
    pub(crate) titles: Vec<String>,
    /// The maximum grade in each column, if the table is from Canvas.
    pub(crate) maximums: Vec<String>,
    pub(crate) entries: Vec<Entry>,
}

pub(crate) fn author(submission: &Submission) -> Identity {
    let [student_id, name] = [&submission.student_id, &submission.name].map(|it| single_line(it));
    Identity { student_id, name, accounts: Vec::new() }
}

/// Identifies a link, however it arrived.
pub(crate) fn link_hash(link: &str) -> Hash {
    hash(&link)
}

/// Identifies an entry's work in stored decisions: its link, or else whatever tells it apart.
pub(crate) fn work_hash(source: &Source, link: &str, text: &str, has_work: bool) -> Hash {
    if !link.is_empty() {
        return link_hash(link);
    }
    let text = String::from_iter(text.matches(char::is_alphanumeric).take(TEXT_LETTERS_MAX));
    let is_anonymous = source.sender == Identity::default() && text.is_empty();
    let origin = (source.is_upload || is_anonymous).then(|| file_name(&source.origin));
    hash(&(&source.sender, source.attempt, &source.time, origin, text, has_work))
}

pub(crate) fn file_name(path: &str) -> &str {
    path.rsplit(['/', '\\']).next().unwrap_or(path)
}

//! A student's grade and comment in the LMS, as far as the rosters show them.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use super::decided::{SEPARATOR, combine, distinct};
use super::exports::{ExportLog, Lms};
use super::worksheet::WorksheetRow;
use crate::ancestry::Hash;
use crate::points::Points;

/// One student's entry for this assignment in the LMS. Any text may be empty.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct LmsEntry {
    pub(crate) column: GradeColumn,
    /// The LMS that wrote the table, if that is known.
    #[serde(skip_serializing_if = "crate::is_default")]
    pub(crate) system: Option<Lms>,
    /// The title of that column, if the table is from Canvas.
    #[serde(skip_serializing_if = "crate::is_default")]
    pub(crate) title: String,
    pub(crate) grade: String,
    /// True if Canvas shows no student's grade, as in an anonymous assignment.
    #[serde(skip_serializing_if = "crate::is_default")]
    pub(crate) hides_grade: bool,
    /// True if one download has the grade, and an equally recent one has none.
    #[serde(skip)]
    pub(crate) may_be_cleared: bool,
    pub(crate) comment: String,
    /// True if the table has no column for comments.
    #[serde(skip_serializing_if = "crate::is_default")]
    pub(crate) hides_comment: bool,
    /// The maximum grade, or the values of a scale.
    pub(crate) maximum: String,
    /// True if a Moodle worksheet does not confirm that the student submitted nothing.
    pub(crate) may_have_submitted: bool,
    /// The part of Moodle's status that grants an extension.
    #[serde(skip_serializing_if = "crate::is_default")]
    pub(crate) extension: String,
    /// True if Moodle's gradebook has a locked or overridden grade, which `grade` may not show.
    #[serde(skip_serializing_if = "crate::is_default")]
    pub(crate) is_locked: bool,
    /// True if the entry is from a roster, which takes precedence over an earlier export.
    #[serde(skip)]
    pub(crate) is_current: bool,
    /// The table, if it is a roster that has the grades.
    #[serde(skip)]
    pub(crate) download: Option<Download>,
    /// The row itself, if the roster is a Moodle worksheet.
    #[serde(skip)]
    pub(crate) worksheet_row: Option<Rc<WorksheetRow>>,
}

/// An input with the LMS's grades.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Download {
    /// Its position among the inputs.
    pub(crate) position: usize,
    /// The hash of its name and cells, by which the export log knows it.
    pub(crate) hash: Hash,
    /// The hash of the whole input, by which a visit knows it.
    pub(crate) input: Hash,
}

/// The [recency](LmsEntry::recency) of a download that no export has followed.
const LATEST: u32 = u32::MAX;

/// Whether a table has a column for this assignment's grades.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
pub(crate) enum GradeColumn {
    /// The table contains no grades.
    #[default]
    Absent,
    /// The table contains grades, and any of them may be for this assignment.
    Unknown,
    Found,
}

impl LmsEntry {
    pub(crate) fn is_excuse(&self) -> bool {
        self.grade.eq_ignore_ascii_case("EX")
    }

    /// True if Canvas has not assigned the work to the student, and so ignores any grade.
    pub(crate) fn is_unassigned(&self) -> bool {
        self.grade.eq_ignore_ascii_case("N/A") && !self.title.is_empty()
    }

    /// The number of the first export after the download. It is 0 without a download.
    pub(crate) fn recency(&self, log: &ExportLog) -> u32 {
        match self.download {
            Some(download) => log.outdated.get(&download.hash).copied().unwrap_or(LATEST),
            None => 0,
        }
    }

    /// The entry's download, unless an export has followed it.
    pub(crate) fn latest_download(&self, log: &ExportLog) -> Option<Download> {
        self.download.filter(|_| self.recency(log) == LATEST)
    }

    /// True if the entry was downloaded after the export with this number.
    pub(crate) fn follows_export(&self, number: u32, log: &ExportLog) -> bool {
        self.recency(log) > number
    }

    /// Combines one student's rows. A newer Moodle worksheet replaces an older one, and a download
    /// replaces those from before an export. If the other rows disagree, the text lists each value.
    pub(crate) fn merge(entries: &[&Self], log: &ExportLog) -> Self {
        // The log orders downloads more reliably than the order in which they were added.
        let mut entries = entries.to_vec();
        let position = |entry: &Self| entry.worksheet_row.as_ref().map(|row| row.position);
        entries.sort_by_key(|entry| (entry.recency(log), position(entry)));
        let newest = WorksheetRow::newest(
            entries.iter().copied().filter_map(|entry| entry.worksheet_row.as_deref()),
        );
        entries.retain(|entry| match (newest, &entry.worksheet_row) {
            (Some(newest), Some(row)) => !newest.replaces(row),
            _ => true,
        });

        // The grades of two systems are never mixed.
        let rank =
            |entry: &Self| (entry.column, entry.is_current, entry.recency(log), entry.system);
        let highest @ (column, is_current, _, system) =
            entries.iter().map(|it| rank(it)).max().unwrap_or_default();
        let best = || entries.iter().filter(|it| rank(it) == highest);
        let current = || entries.iter().filter(|entry| entry.is_current || !is_current);
        let grade = join(best().map(|it| &it.grade));
        Self {
            column,
            system,
            hides_grade: best().any(|entry| entry.hides_grade),
            extension: join(current().map(|entry| &entry.extension)),
            title: join(best().map(|it| &it.title)),
            may_be_cleared: !grade.is_empty() && best().any(|it| it.grade.is_empty()),
            grade,
            comment: combine(best().map(|it| it.comment.as_str()).filter(|it| !it.is_empty())),
            hides_comment: column == GradeColumn::Found && best().all(|it| it.hides_comment),
            maximum: join(best().map(|it| &it.maximum)),
            may_have_submitted: current().any(|entry| entry.may_have_submitted),
            is_locked: best().any(|it| it.is_locked),
            is_current,
            download: best().find_map(|it| it.download),
            worksheet_row: newest.cloned().map(Rc::new),
        }
    }
}

/// Joins the distinct values. Moodle writes a hyphen in place of a missing value.
pub(crate) fn join<'a>(cells: impl Iterator<Item = &'a String>) -> String {
    distinct(cells.map(String::as_str).filter(|it| !matches!(*it, "" | "-"))).join(SEPARATOR)
}

/// True if the text is this number of points.
pub(crate) fn is_points(text: &str, points: Points) -> bool {
    Points::parse(text) == Some(points)
}

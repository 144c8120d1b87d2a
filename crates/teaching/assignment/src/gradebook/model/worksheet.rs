//! Keeps a student's row from the newest Moodle grading worksheet.
//!
//! Moodle skips an uploaded row whose *Last modified (grade)* is older than its own record, and
//! replaces the comment with the uploaded one. An export must therefore repeat the newest cells,
//! and not those of an earlier worksheet or of an imported spreadsheet.

use std::cmp::Ordering;

use super::time;
use super::titles::original_title;

/// What Moodle writes in place of a date if the student has never been graded.
const NO_DATE: &str = "-";

/// A student's row in a worksheet.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct WorksheetRow {
    /// The position of the worksheet among the inputs.
    pub(crate) position: usize,
    pub(crate) participant: String,
    /// *Last modified (grade)*, if the worksheet has that column.
    pub(crate) modified: Option<String>,
    /// The title and text of each cell that has no submission link.
    pub(crate) cells: Vec<(String, String)>,
}

impl WorksheetRow {
    /// Returns the last row, unless the dates show that it is an older one.
    pub(crate) fn newest<'a>(rows: impl Iterator<Item = &'a Self>) -> Option<&'a Self> {
        rows.reduce(|newest, next| if next.predates(newest) { newest } else { next })
    }

    /// True if this row, which must be the newest, is a later download of `other`.
    pub(crate) fn replaces(&self, other: &Self) -> bool {
        self.position != other.position && self.dates(other).is_some()
    }

    fn predates(&self, other: &Self) -> bool {
        match self.dates(other) {
            None | Some([_, NO_DATE]) => false,
            Some([NO_DATE, _]) => true,
            Some([own, other]) => time::compare(own, other) == Some(Ordering::Less),
        }
    }

    /// Returns both dates if the rows are two downloads of the same participant's record.
    fn dates<'a>(&'a self, other: &'a Self) -> Option<[&'a str; 2]> {
        if self.participant != other.participant {
            return None;
        }
        Some([self.modified.as_deref()?, other.modified.as_deref()?])
    }

    /// Overwrites the cells in the worksheet's columns, including those that an export has renamed.
    pub(crate) fn copy_to(&self, columns: &[String], cells: &mut [String]) {
        for (column, cell) in columns.iter().zip(cells) {
            if let Some((_, text)) =
                self.cells.iter().find(|(title, _)| title == original_title(column))
            {
                cell.clone_from(text);
            }
        }
    }
}

//! Writes the files for Moodle and Canvas, and reads them back for a caller without storage.
//!
//! See `mod/assign/feedback/offline` in Moodle, and `lib/gradebook_importer.rb` in Canvas.

use std::collections::BTreeMap;

use csv::QuoteStyle;
use quorate_core::{Language, Phrase, phrase, tr};

use super::feedback::{fingerprint, to_html};
use super::plan::{CommentAction, ExportPlan, PlannedRow};
use crate::gradebook::grade::book::Gradebook;
use crate::gradebook::model::decisions::Decisions;
use crate::gradebook::model::exports::{ExportLog, Exported, Lms};
use crate::gradebook::model::identity::unquote;
use crate::gradebook::model::row::Row;
use crate::gradebook::model::titles::CANVAS_COLUMNS;
use crate::gradebook::read::columns::{
    COMMENT_TITLES, GRADE_TITLES, find_all, lms_sender, participant_column,
};
use crate::gradebook::read::input::Input;
use crate::gradebook::read::lms::{lms_columns, unescape_html};
use crate::points::Points;
use crate::table::write_csv;

/// The columns that follow the input columns in an export for Moodle. A file without comments
/// lacks the last.
const MOODLE_COLUMNS: [&Phrase<0>; 3] =
    [phrase!("Student ID"), phrase!("Grade"), phrase!("Feedback" as assignment)];
/// Newer worksheet importers take 0 for "no change". Moodle keeps five decimals, so it stores 0.
const WORKSHEET_ZERO: &str = "1e-9";
const POINTS_POSSIBLE: &str = "Points Possible";

/// The students in one file, with their grades.
struct Part<'a> {
    rows: Vec<(&'a PlannedRow<'a>, Points)>,
    has_comments: bool,
}

impl ExportPlan<'_> {
    /// A blank cell erases a comment, so the students whose comments must stay need a file without
    /// that column.
    fn parts(&self) -> Vec<Part<'_>> {
        let is_optional = |row: &PlannedRow<'_>| row.comment == CommentAction::Optional;
        let is_written = |row: &PlannedRow<'_>| row.comment == CommentAction::Write;
        let is_one_file = self.written().all(|(row, _)| is_written(row) || is_optional(row));
        let (with, without) = self.written().partition(|(row, _)| is_one_file || is_written(row));
        let mut parts = vec![
            Part { rows: with, has_comments: true },
            Part { rows: without, has_comments: false },
        ];
        parts.retain(|part| !part.rows.is_empty());
        parts
    }

    /// The number of files that have students. It is 2 if only some get Quorate's feedback.
    #[must_use]
    pub fn file_count(&self) -> usize {
        self.parts().len()
    }

    /// Writes a file, with a byte order mark so that spreadsheets detect UTF-8. One beyond
    /// [`Self::file_count`] has only the header.
    #[must_use]
    pub fn file(&self, index: usize) -> String {
        let part = self.parts().into_iter().nth(index);
        let part = part.unwrap_or(Part { rows: Vec::new(), has_comments: false });
        // Some importers reject a quotation mark directly after the byte order mark.
        match self.lms {
            Lms::Moodle => {
                let records = self.moodle_records(&part);
                let mut comments = find_all(&records[0], COMMENT_TITLES);
                comments.extend(part.has_comments.then_some(records[0].len() - 1));
                write_csv(records, QuoteStyle::Necessary, &comments)
            }
            Lms::Canvas => write_csv(self.canvas_records(&part), QuoteStyle::Necessary, &[]),
        }
    }

    fn moodle_records(&self, part: &Part<'_>) -> Vec<Vec<String>> {
        let book = self.book;
        let header = book.header(book.titles(&MOODLE_COLUMNS));
        let feedback_column = header.len() - 1;
        let mut records = vec![header];
        records
            .extend(part.rows.iter().map(|(planned, grade)| self.moodle_record(planned, *grade)));

        if !part.has_comments {
            let mut comments = lms_columns(&book.columns, &book.rows, book.title()).comments;
            comments.push(feedback_column);
            remove_columns(&mut records, &comments);
        }
        records
    }

    /// Returns a student's input cells, followed by those under [`MOODLE_COLUMNS`].
    fn moodle_record(&self, planned: &PlannedRow<'_>, grade: Points) -> Vec<String> {
        let columns = &self.book.columns;
        let is_worksheet = participant_column(columns).is_some();
        let grade = match grade {
            Points::ZERO if is_worksheet => WORKSHEET_ZERO.to_owned(),
            _ => grade.to_string(),
        };
        let feedback = to_html(&self.book.feedback(planned.row));

        // Moodle reads an uploaded worksheet from its own columns.
        let mut record = planned.cells(columns);
        if is_worksheet {
            for column in find_all(columns, GRADE_TITLES) {
                record[column].clone_from(&grade);
            }
            for column in find_all(columns, COMMENT_TITLES) {
                // Moodle's download drops the tag, but keeps the line feed.
                record[column] = feedback.replace('\n', "<br>\n");
            }
        }
        // The added columns are for Moodle's grade import, which adds the `<br>` tags itself.
        record.extend([planned.row.student_id.clone(), grade, feedback]);
        record
    }

    fn canvas_records(&self, part: &Part<'_>) -> Vec<Vec<String>> {
        let book = self.book;
        let columns = CANVAS_COLUMNS.map(|title| {
            let exact = book.columns.iter().position(|column| column == title);
            exact.or(book.columns.iter().position(|column| column.eq_ignore_ascii_case(title)))
        });
        let record = |identity: [&str; 5], last: String| -> Vec<String> {
            identity.into_iter().map(str::to_owned).chain([last]).collect()
        };

        let maximum = self.other_maximum().map_or(book.total(), |maximum| maximum.lms);
        let title = if self.listed.column_title.is_empty() {
            book.title()
        } else {
            &self.listed.column_title
        };
        let mut records = vec![
            record(CANVAS_COLUMNS, title.to_owned()),
            record([POINTS_POSSIBLE, "", "", "", ""], maximum.to_string()),
        ];
        for (PlannedRow { row, .. }, grade) in &part.rows {
            records.push(record(book.canvas_identity(row, columns), grade.to_string()));
        }
        records
    }
}

impl Gradebook {
    /// Returns a row's cells under [`CANVAS_COLUMNS`], given the input columns with those titles.
    /// The cells from Canvas take precedence over the gradebook's name and student ID.
    fn canvas_identity<'a>(&'a self, row: &'a Row, columns: [Option<usize>; 5]) -> [&'a str; 5] {
        let [name, id, sis_user, sis_login, section] =
            columns.map(|column| column.map_or("", |column| unquote(&row.cells[column])));
        // Canvas tries its own ID first, so a mistyped student ID cannot divert the grade.
        let account = row.student.and_then(|it| self.class.identity(it).account("canvas"));

        // A column named "ID" contains the Canvas user ID only in a row from Canvas.
        if account.is_none() && sis_user.is_empty() && sis_login.is_empty() {
            return [row.name.as_str(), "", row.student_id.as_str(), "", ""];
        }
        let name = if name.is_empty() { row.name.as_str() } else { name };
        let sis_user = if sis_user.is_empty() { row.student_id.as_str() } else { sis_user };
        [name, account.unwrap_or(id), sis_user, sis_login, section]
    }

    /// Like [`Self::add_export`]. `is_own` tells whether a comment has only Quorate's text.
    pub(crate) fn add_export_with(
        &mut self,
        file: &Input,
        lms: Lms,
        precedes: impl Fn(usize) -> bool,
        is_own: fn(&str) -> bool,
    ) -> Result<(), String> {
        let mut rows = Vec::from_iter(file.content.table().rows.into_iter().map(|row| row.cells));
        let titles = rows.drain(..rows.len().min(1)).next().unwrap_or_default();
        let Some([id, grade]) = exported_columns(&titles, lms) else {
            let error = tr!(self.language, "This file is not an export from Quorate for this LMS.");
            return Err(file.label(error));
        };
        rows.retain(|cells| cells.len() > grade && cells[0] != POINTS_POSSIBLE);
        if rows.is_empty() {
            return Ok(());
        }

        let mut log = ExportLog::read(&self.decisions);
        log.add(self.downloads().filter(|it| precedes(it.position)).map(|it| it.hash));
        let mut changes = Decisions::from([log.pair()]);
        let counted = BTreeMap::from_iter(self.exportable_rows().map(|row| (row.student, row)));
        for cells in rows {
            // The student ID may be one that the student has mistyped.
            let mut person = lms_sender(&titles[..grade], &cells);
            if person.accounts.is_empty() {
                person.student_id.clone_from(&cells[id]);
            }
            let found = self.class.find(&person);
            let points = Points::parse(&cells[grade]).filter(|_| found.is_ok());

            for student in found.map_or_else(Vec::from_iter, |student| vec![student]) {
                let Some(row) = counted.get(&Some(student)) else { continue };
                let feedback = match cells.get(grade + 1) {
                    Some(comment) if is_own(comment) => fingerprint(&unescape_html(comment)),
                    Some(_) => 0,
                    None => self.last_exported(row, lms).map_or(0, |last| last.feedback),
                };
                let exported = Exported { number: log.latest, grade: points, feedback };
                changes.extend([exported.pair(lms, self.student_target(row))]);
            }
        }
        self.restore(changes);
        while self.step() {}
        Ok(())
    }
}

fn remove_columns(records: &mut [Vec<String>], columns: &[usize]) {
    for record in records {
        let cells = std::mem::take(record).into_iter().enumerate();
        record.extend(cells.filter(|(column, _)| !columns.contains(column)).map(|(_, cell)| cell));
    }
}

/// Returns the columns of the student ID and the grade, if the titles are those of an export. A
/// download has further columns, and must not be mistaken for one.
fn exported_columns(titles: &[String], lms: Lms) -> Option<[usize; 2]> {
    let (_, start) = titles.split_last()?;
    match lms {
        Lms::Canvas => (start == CANVAS_COLUMNS).then_some([2, start.len()]),
        Lms::Moodle => {
            let mut endings = Language::ALL.into_iter().flat_map(|language| {
                let own = MOODLE_COLUMNS.map(|title| title.as_str(language).to_owned());
                [own.to_vec(), own[..own.len() - 1].to_vec()]
            });
            let inputs = endings.find_map(|ending| titles.strip_suffix(&ending[..]))?;
            Some([inputs.len(), inputs.len() + 1])
        }
    }
}

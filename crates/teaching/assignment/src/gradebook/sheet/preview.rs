//! Describes the effect of importing an export into the LMS.

use quorate_core::{Language, Text, phrase, text, tr};
use serde::Serialize;

use super::feedback::visible;
use super::plan::{Action, CommentAction, ExportPlan, HoldReason, PlannedRow};
use crate::error::excerpt;
use crate::gradebook::grade::book::Gradebook;
use crate::gradebook::model::decisions::Decisions;
use crate::gradebook::model::exports::{Doubt, Lms};
use crate::gradebook::model::identity::single_line;
use crate::gradebook::model::lms::{GradeColumn, is_points};
use crate::gradebook::model::row::Row;
use crate::gradebook::read::columns::participant_column;
use crate::gradebook::read::lms::has_unreadable_date;
use crate::points::Points;

/// A comparison of an export with the roster. Each student is in exactly one of the counts.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
pub struct ExportPreview {
    /// The students for whom the roster has no grade.
    pub new: usize,
    /// The students who keep their grade or excuse.
    pub unchanged: usize,
    /// The students whose grade is replaced.
    pub changed: usize,
    /// The students who are omitted, because their grade is not final or needs a decision.
    pub withheld: usize,
    /// False if no fresh download shows what some of the new or changed grades would replace.
    pub compared: bool,
    /// Each grade or comment that is replaced.
    pub changes: Vec<Change>,
    /// The final grades that are exported only after a decision, whether or not it has been made.
    pub held: Vec<HeldGrade>,
    /// The final grades in place of which the teacher keeps the LMS's. They count as unchanged.
    #[serde(skip)]
    pub kept: Vec<HeldGrade>,
    /// Why the gradebook cannot know whether it was exported, if that holds any grade.
    #[serde(skip)]
    pub doubt: Option<String>,
    /// The number of students in the files.
    pub rows: usize,
    /// The reason why nothing can be exported.
    pub error: Option<String>,
    /// What the teacher must know before uploading the file.
    #[serde(skip)]
    pub notes: Vec<String>,
}

/// A final grade that might take back an edit in the LMS.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct HeldGrade {
    /// The student's ID, or else an account.
    pub id: String,
    /// The student's name.
    pub name: String,
    /// Why the grade is held.
    pub reason: HoldReason,
    /// The grade in the latest download.
    pub lms: String,
    /// The grade that was last exported.
    pub exported: Option<Points>,
    /// Quorate's grade, in the LMS's scale.
    pub grade: Points,
    /// True if the teacher has decided to export it.
    pub is_overwritten: bool,
    /// Selects it in [`ExportPlan::overwriting`].
    #[serde(skip)]
    pub key: String,
    /// The index of the gradebook's row.
    #[serde(skip)]
    pub row: usize,
    /// True if `lms` is from a fresh download.
    #[serde(skip)]
    pub is_fresh: bool,
    /// Passing these to [`Gradebook::restore`] keeps the LMS's grade, or withdraws that decision.
    #[serde(skip)]
    pub changes: Decisions,
}

/// An existing grade or comment that an export replaces.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Change {
    /// The student's ID.
    pub id: String,
    /// The student's name.
    pub name: String,
    /// The field that changes.
    pub field: ChangedField,
    /// The text in the LMS, or `?` if it is unknown.
    pub old: String,
    /// The text in the export.
    pub new: String,
}

/// The subject of a [`Change`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ChangedField {
    /// The grade.
    Grade,
    /// The feedback comment.
    Comment,
}

impl ExportPreview {
    /// The number of withheld students whose grade is final, but held.
    #[must_use]
    pub fn held_count(&self) -> usize {
        self.held.iter().filter(|held| !held.is_overwritten).count()
    }

    /// Describes the counts.
    #[must_use]
    pub fn text(&self) -> Text {
        text!(
            "Grades for the LMS: {new} new, {unchanged} unchanged, {changed} changed, {held} held, \
             {open} not final.",
            new = self.new,
            unchanged = self.unchanged,
            changed = self.changed,
            held = self.held_count(),
            open = self.withheld - self.held_count()
        )
    }
}

impl HeldGrade {
    /// Describes the three grades, without naming the student.
    #[must_use]
    pub fn describe(&self, language: Language) -> String {
        let none = tr!(language, "none" as grade);
        let exported = self.exported.map_or(none.to_owned(), |grade| grade.to_string());
        let shown = if self.lms.is_empty() { none.to_owned() } else { excerpt(&self.lms) };
        let lms = match self.reason {
            HoldReason::Unseen => tr!(language, "unknown without a fresh download").to_owned(),
            HoldReason::Locked => {
                tr!(language, "locked or overridden in Moodle's gradebook").to_owned()
            }
            HoldReason::Differs | HoldReason::Cleared if self.is_fresh => shown,
            HoldReason::Differs | HoldReason::Cleared => {
                tr!(language, "{shown} in an old download")
            }
        };
        let grade = self.grade.to_string();
        tr!(language, "Last exported: {exported}. LMS: {lms}. Quorate: {grade}.")
    }
}

impl Change {
    /// Describes the change in one line, without naming the student.
    #[must_use]
    pub fn describe(&self, language: Language) -> String {
        let phrase = match self.field {
            ChangedField::Comment if self.new.is_empty() => {
                return tr!(language, "The comment “{old}” is removed.", old = self.old);
            }
            ChangedField::Grade => phrase!("The grade changes from {old} to {new}.", old, new),
            ChangedField::Comment => {
                phrase!("The comment “{old}” is replaced with “{new}”", old, new)
            }
        };
        phrase.format(language, [&single_line(&self.old), &single_line(&self.new)])
    }
}

impl ExportPlan<'_> {
    /// Describes what the files change in the LMS, and what they leave alone.
    #[must_use]
    pub fn preview(&self) -> ExportPreview {
        let error = self.error.clone();
        let mut preview = ExportPreview { compared: true, error, ..ExportPreview::default() };
        for planned in &self.rows {
            match planned.action {
                Action::Write => {}
                Action::Skip => preview.unchanged += 1,
                Action::Withhold => preview.withheld += 1,
                Action::Keep(reason) => {
                    preview.unchanged += 1;
                    preview.kept.extend(self.held_grade(planned, reason));
                }
                Action::Hold(reason) => {
                    preview.withheld += usize::from(!planned.is_overwritten);
                    preview.held.extend(self.held_grade(planned, reason));
                }
            }
        }
        for (planned, grade) in self.written() {
            self.add_changes(planned, grade, &mut preview);
        }
        preview.doubt = self.doubt().map(str::to_owned);
        preview.notes = self.notes(&preview);
        preview.compared &= preview.held.iter().all(|held| held.reason != HoldReason::Unseen);
        preview
    }

    fn held_grade(&self, planned: &PlannedRow<'_>, reason: HoldReason) -> Option<HeldGrade> {
        let PlannedRow { row, grade, last, action, is_overwritten, is_fresh, .. } = *planned;
        let account =
            row.student_key.as_ref().filter(|key| row.student_id.is_empty() && **key != row.name);
        Some(HeldGrade {
            id: account.unwrap_or(&row.student_id).clone(),
            name: row.name.clone(),
            reason,
            lms: planned.entry.grade.clone(),
            exported: last.and_then(|last| last.grade),
            grade: grade?,
            is_overwritten,
            key: planned.key(),
            row: self.book.rows.element_offset(row)?,
            is_fresh,
            changes: self.keep(row, grade.filter(|_| action != Action::Keep(reason))),
        })
    }

    fn doubt(&self) -> Option<&'static str> {
        let mut unseen =
            self.rows.iter().filter(|row| row.action == Action::Hold(HoldReason::Unseen));
        let language = self.book.language;
        Some(match self.log.doubt.filter(|_| unseen.any(|row| self.is_new(row)))? {
            Doubt::Unlogged => tr!(
                language,
                "This gradebook is from Quorate 1.10 or earlier, which did not record its exports."
            ),
            Doubt::Copied => tr!(
                language,
                "This gradebook was restored from a backup or a spreadsheet, which cannot show \
                 whether its grades were exported afterward."
            ),
        })
    }

    /// Lists the students in the files.
    #[must_use]
    pub fn students(&self) -> String {
        self.names(self.written().map(|(planned, _)| planned)).unwrap_or_default()
    }

    fn names<'a>(&self, rows: impl Iterator<Item = &'a PlannedRow<'a>>) -> Option<String> {
        let names = Vec::from_iter(rows.map(|PlannedRow { row, .. }| {
            if row.name.is_empty() { row.label() } else { row.name.clone() }
        }));
        (!names.is_empty()).then(|| names.join(tr!(self.book.language, "; ")))
    }

    fn add_changes(&self, planned: &PlannedRow<'_>, grade: Points, preview: &mut ExportPreview) {
        let PlannedRow { row, entry, .. } = planned;
        let change = |field, old: &str, new| Change {
            id: row.student_id.clone(),
            name: row.name.clone(),
            field,
            old: old.to_owned(),
            new,
        };
        preview.rows += 1;
        preview.compared &= planned.is_fresh;
        let old = match planned.action {
            Action::Hold(HoldReason::Locked) => "?",
            Action::Hold(HoldReason::Unseen) if planned.last.is_some() => "?",
            _ => &entry.grade,
        };
        if old.is_empty() {
            preview.new += 1;
        } else if is_points(old, grade) {
            preview.unchanged += 1;
        } else {
            preview.changed += 1;
            preview.changes.push(change(ChangedField::Grade, old, grade.to_string()));
        }
        let old = visible(&entry.comment);
        if planned.comment == CommentAction::Write && !old.is_empty() {
            let new = visible(&self.book.feedback(row));
            preview.changes.push(change(ChangedField::Comment, &old, new));
        }
    }

    fn notes(&self, preview: &ExportPreview) -> Vec<String> {
        let language = self.book.language;
        let mut notes = Vec::new();
        if preview.rows == 0 && self.error.is_none() {
            notes.push(tr!(language, "Nothing to upload.").to_owned());
        }
        if !preview.compared {
            let note = tr!(
                language,
                "New grades may replace grades that are already in the LMS. To check, add a \
                 gradebook or grading worksheet that you have just downloaded from it."
            );
            notes.push(note.to_owned());
        }
        if self.lms == Lms::Moodle {
            notes.extend(self.comment_notes());
            notes.extend(self.upload_notes());
        }
        notes
    }

    /// Names the students who get Quorate's grade without its feedback.
    fn comment_notes(&self) -> Vec<String> {
        let language = self.book.language;
        let graded = self.rows.iter().filter(|row| {
            let is_current =
                matches!(row.action, Action::Write | Action::Skip) || row.is_overwritten;
            is_current && row.grade.is_some()
        });
        let mut notes = Vec::new();
        // An export that the log lacks may have left a comment that no old download shows.
        let is_unseen = |row: &&PlannedRow<'_>| {
            row.comment == CommentAction::Unseen
                || (row.is_overwritten && !row.is_fresh && self.log.doubt.is_some())
        };
        let count = graded.clone().filter(is_unseen).count();
        if count > 0 {
            notes.push(tr!(
                language,
                "The feedback for {count} student is left out, because it might replace a comment \
                 in Moodle. To export it, add a fresh download that has the comments."
                    | "The feedback for {count} students is left out, because it might replace \
                       comments in Moodle. To export it, add a fresh download that has the \
                       comments."
            ));
        }
        if let Some(students) =
            self.names(graded.filter(|row| row.comment == CommentAction::Foreign))
        {
            notes.push(tr!(
                language,
                "These students keep their comment in Moodle instead of Quorate's current \
                 feedback, because it has text that this gradebook did not export: {students}. \
                 Update it there."
            ));
        }
        notes
    }

    fn upload_notes(&self) -> Vec<String> {
        let language = self.book.language;
        let written = || self.written().map(|(planned, _)| planned);
        let mut notes = Vec::new();
        if self.file_count() > 1 {
            let note = tr!(
                language,
                "Upload both files. The second has no comment column, so that its students keep \
                 their comments."
            );
            notes.push(note.to_owned());
        }
        if let Some(students) = self.names(written().filter(|row| row.entry.is_locked)) {
            notes.push(tr!(
                language,
                "These exported grades are locked or overridden in Moodle: {students}. A worksheet \
                 upload skips them, but grade import replaces an override."
            ));
        }

        // The option turns off Moodle's own protection against edits since the download.
        if let Some(students) = self.names(written().filter(|row| self.seems_outdated(row))) {
            // The option is quoted from Moodle's language packs.
            notes.push(tr!(
                language,
                "When you upload the grades, select “Allow updating records that have been \
                 modified more recently in Moodle than in the spreadsheet.” Otherwise, Moodle \
                 takes these students' rows for outdated, and skips them: {students}."
            ));
        }
        notes
    }

    /// True if Moodle would skip a worksheet's row, because its own record seems to be newer.
    fn seems_outdated(&self, row: &PlannedRow<'_>) -> bool {
        let columns = &self.book.columns;
        let is_worksheet = participant_column(columns).is_some();
        // The row repeats the download's date, and the last upload has moved Moodle's past it.
        let predates_last_export = row.last.is_some() && !row.is_informative;
        (is_worksheet && predates_last_export) || has_unreadable_date(columns, &row.cells(columns))
    }
}

impl Gradebook {
    /// Returns the warnings that apply to an export for an LMS.
    #[must_use]
    pub fn export_warnings(&self) -> Vec<String> {
        let mut warnings = Vec::new();
        if !self.has_read_submission() {
            let text = tr!(
                self.language,
                "No submission was read, so no student gets 0. Add the submission links or files."
            );
            warnings.push(text.to_owned());
        }
        let withheld = self.exportable_rows().filter(|row| is_withheld(row)).count();
        if withheld > 0 {
            warnings.push(
                text!(
                    "{count} grade is not final. The Moodle and Canvas exports omit this student, \
                     who keeps any existing grade."
                        | "{count} grades are not final. The Moodle and Canvas exports omit these \
                           students, so they keep any existing grade.",
                    count = withheld
                )
                .render(self.language),
            );
        }
        if self.exportable_rows().any(|row| row.lms.column == GradeColumn::Unknown) {
            warnings.push(tr!(
                self.language,
                "The roster has no recognized grade column for “{title}”, so its grades and \
                 maximum were not checked. Use this title in the LMS, and download the roster \
                 again in English.",
                title = self.title()
            ));
        }
        warnings
    }
}

fn is_withheld(row: &Row) -> bool {
    row.final_grade().is_none() && !row.is_excused
}

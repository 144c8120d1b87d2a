//! Grades the submissions of a class.
//!
//! | Stage | Module | Result |
//! |---|---|---|
//! | 1. Read the files | [`read::input`] | A `Layout` for each [`Input`] |
//! | 2. Extract the submissions | [`read::extraction`] | An `Entry` for each submission or row |
//! | 3. Match them to students | [`grade::matching`] | A `Class` |
//! | 4. Choose the attempts | [`grade::attempts`] | A `ChosenAttempt` for each student |
//! | 5. Score them | [`grade::score`] | A `ScoredAnswer` for each item |
//! | 6. Export | [`sheet::export`], [`sheet::plan`] | CSV, or an [`ExportPlan`] for an LMS |
//!
//! No stage discards a submission. A stage that is in doubt adds a [`Flag`] to the [`Row`], which
//! then has no final grade until the teacher makes a [`Decision`], or one for a whole [`Group`].
//!
//! The layers are [`model`], [`store`], [`read`], [`grade`] and [`sheet`], and each imports only
//! those before it. This file connects them with each other and with [`upgrade`].
//!
//! A standalone exercise is an assignment with one item. A [`LinkReport`] has a gradebook for each
//! exercise, and lists their rows by link.

pub(crate) mod grade;
mod link_report;
pub(crate) mod model;
pub(crate) mod read;
pub(crate) mod sheet;
pub(crate) mod store;

use quorate_core::Language;

use crate::ancestry::Salt;
use crate::catalog::Catalog;
use crate::error::Result;
use crate::publish::PublishedAssignment;
use crate::upgrade;
use crate::upgrade::records::CONVERTER;
pub use grade::book::Gradebook;
pub use grade::groups::{Group, GroupKind};
pub use grade::labs::{LabJob, LabResult};
use grade::score::Scorer;
pub use link_report::{LinkReport, LinkResult, Outcome};
pub use model::decisions::{Column, Decision, Decisions, Ruling};
pub use model::edit::EditOutcome;
use model::entry::EntryTable;
use model::exports::EXPORT_LOG;
pub(crate) use model::exports::doubt_exports;
pub use model::exports::{Lms, OtherMaximum, Scaling, start_export_log};
pub use model::row::{Flag, FlagKind, Mark, MarkStatus, Row, RowStatus, Tally};
use read::extraction::{ExportReader, Extraction};
pub use read::input::{FileContent, Input, InputRole};
use read::links::LinkReader;
pub use read::unassigned::{Transfer, transfers};
pub use read::visit::Visit;
pub use sheet::plan::{ExportPlan, HoldReason};
pub use sheet::preview::{Change, ChangedField, ExportPreview, HeldGrade};
use sheet::provenance::GradedAssignment;
pub use sheet::report::ChangeLine;
pub use sheet::spreadsheet::Spreadsheet;
use sheet::worksheet::Worksheet;
pub use store::conflicts::{BackupDifferences, DecisionChange, merge_backup};
use store::conflicts::{ImportedDecisions, changes_between};
use store::stored::SavedDecisions;
pub use store::stored::{record_decisions, without_spare_histories};

/// The layout of an exported gradebook.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CsvFormat {
    /// All rows, with their input columns, scores, notes and answers. This format can be
    /// reimported.
    Full,
    /// The first file of the default plan for [`Lms::Moodle`].
    Moodle,
    /// The default plan for [`Lms::Canvas`].
    Canvas,
}

impl Gradebook {
    /// Writes the gradebook as CSV, with a byte order mark so that spreadsheets detect UTF-8.
    #[must_use]
    pub fn to_csv(&self, format: CsvFormat) -> String {
        match format {
            CsvFormat::Full => self.full_csv(),
            CsvFormat::Moodle => self.plan_export(Lms::Moodle).file(0),
            CsvFormat::Canvas => self.plan_export(Lms::Canvas).file(0),
        }
    }

    /// Reads the inputs without grading them.
    ///
    /// # Errors
    /// Fails if the assignment refers to content that is not in the catalog.
    pub fn new(
        published: &PublishedAssignment,
        inputs: Vec<Input>,
        catalog: &Catalog,
        language: Language,
    ) -> Result<Self> {
        let imported = inputs.iter().enumerate().filter(|(_, it)| it.role == InputRole::Scores);
        let files =
            Vec::from_iter(imported.map(|(index, it)| (index, Spreadsheet::read(it, language))));

        // Decoding the records is slow, so a table that has just been read is not read again.
        let read_export: ExportReader<'_> = &|input, titles, rows, links| {
            let mut known = files.iter().flat_map(|(_, file)| &file.worksheets);
            match known.find(|sheet| sheet.titles == titles && sheet.rows == rows) {
                Some(sheet) => Some(sheet.entries(input, links)),
                None => Some(Worksheet::new(titles, rows, CONVERTER)?.entries(input, links)),
            }
        };
        let links = LinkReader { published, catalog, language, total_bytes: 0 };
        let Extraction { columns, entries, notes, .. } =
            Extraction::read(&inputs, links, read_export);
        let mut gradebook = Self::with_entries(
            EntryTable { titles: columns, entries, ..EntryTable::default() },
            published.with_key().tasks("", catalog, language)?,
            Scorer::new(published, catalog, language),
            language,
        );

        gradebook.notes = notes;
        let copy = published.student_copy();
        let exercise = published.standalone.as_ref();
        let graded = GradedAssignment { id: &copy.id, title: &copy.title, exercise, catalog };
        for (index, file) in files {
            gradebook.import(index, &inputs[index], file, &graded);
        }
        let mut decisions = gradebook.imports.decisions.merge();
        gradebook.assume_points(&mut decisions);
        gradebook.restore(decisions.clone());
        gradebook.settle_converted(&mut decisions);
        Ok(gradebook)
    }

    fn import(
        &mut self,
        index: usize,
        input: &Input,
        file: Spreadsheet,
        graded: &GradedAssignment<'_>,
    ) {
        self.import_unrecorded_scores(input, &file.worksheets);
        let imports = &mut self.imports;
        let mismatch = file.provenance.mismatch(graded, self.language);
        imports.errors.extend(mismatch.map(|mismatch| input.label(&mismatch)));
        imports.errors.extend(file.errors);
        imports.misalignments.extend(file.misalignment.map(|found| (found.message, found.owners)));
        imports.decisions.extend(&file.applied.decisions);
        imports.unrecorded.extend(file.applied.unrecorded);
        imports.edits.insert(index, (file.label, file.applied.edits));
    }

    /// Takes note of an earlier export, once all rows are graded. `precedes` says whether the input
    /// with an index is older than the export.
    ///
    /// # Errors
    /// Fails if the file is not an export for this LMS.
    pub fn add_export(
        &mut self,
        file: &Input,
        lms: Lms,
        precedes: impl Fn(usize) -> bool,
    ) -> std::result::Result<(), String> {
        self.add_export_with(file, lms, precedes, upgrade::comments::has_only_own_text)
    }

    /// Describes each change, and each edited cell of the input with the index `added`.
    pub fn describe_changes(
        &self,
        changes: &[DecisionChange],
        added: Option<usize>,
    ) -> Vec<ChangeLine> {
        self.change_lines(&upgrade::storage::renamed(changes, Some(self)), added)
    }
}

impl DecisionChange {
    /// Describes changes by their keys alone, for submissions that no gradebook has.
    pub fn describe_unmatched(changes: &[Self], language: Language) -> Vec<ChangeLine> {
        upgrade::storage::renamed(changes, None).iter().map(|it| it.line(language)).collect()
    }
}

impl Spreadsheet {
    /// Reads a file. It needs no assignment, because the rows' records name the decisions.
    pub fn read(input: &Input, language: Language) -> Self {
        Self::read_with(input, CONVERTER, language)
    }
}

/// Updates the saved decisions when a spreadsheet is added, removed or replaced, and returns the
/// changes. `kept` are the gradebook's other spreadsheets.
pub fn change_spreadsheets(
    pairs: &mut Decisions,
    kept: &[Spreadsheet],
    removed: Option<&Spreadsheet>,
    added: Option<&Spreadsheet>,
    salt: Salt,
) -> Vec<DecisionChange> {
    // The effect of a file that has not been graded yet is not part of this change.
    let mut saved = SavedDecisions::parse(pairs);
    decisions_in(kept.iter().chain(removed)).apply(&mut saved, salt);
    let before = saved.values.clone();
    let is_from_elsewhere = added.is_some_and(|added| !has_own_log(added, &saved));

    if let Some(removed) = removed {
        upgrade::storage::dispute(&mut saved, &removed.misaligned_decisions, salt);
    }
    let changed = decisions_in(removed.into_iter().chain(added));
    saved.change_imports(&changed, &decisions_in(kept.iter().chain(added)), salt);
    let changes = changes_between(&before, &saved.values);
    *pairs = saved.into_pairs();
    if is_from_elsewhere {
        doubt_exports(pairs);
    }
    changes
}

/// True if the gradebook has had the export log that a spreadsheet carries.
fn has_own_log(file: &Spreadsheet, saved: &SavedDecisions) -> bool {
    let logs = file.applied.decisions.versions.get(EXPORT_LOG);
    let Some((logs, own)) = logs.zip(saved.histories.get(EXPORT_LOG)) else { return false };
    logs.iter().all(|log| own.has_seen(&log.history))
}

fn decisions_in<'a>(files: impl Iterator<Item = &'a Spreadsheet>) -> ImportedDecisions {
    let mut all = ImportedDecisions::default();
    for file in files {
        all.extend(&file.applied.decisions);
    }
    all
}

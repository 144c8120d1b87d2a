//! Imports an exported gradebook.
//!
//! Each exported row ends with a *record* of where its submission came from and what its editable
//! cells contained. The record distinguishes a score that the teacher edited, which must be kept,
//! from an automatic score, which must follow a corrected answer key.

use std::collections::BTreeMap;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;
use quorate_core::{Language, Phrase};
use serde::{Deserialize, Serialize};

use super::decisions::{Decision, DecisionKeys, Decisions, Ruling};
use super::entry::Source;
use super::export::{
    DECISION_COLUMNS, FEEDBACK, FINAL_GRADE, GRADE, RECORD, STATUS, STUDENT_ID, SUBMISSION,
};
use crate::points::Points;
use crate::submission::normalize_id;
use crate::table::escape_formulas;
use crate::token::to_json;

const PREFIX: &str = "r1.";
const RECORD_BYTES_MAX: usize = 256 << 10;

#[derive(Serialize, Deserialize)]
pub(super) struct Record {
    /// The student's row in the roster.
    pub(super) student: Option<Source>,
    /// The source of the submission.
    pub(super) source: Option<Source>,
    /// The reason why the submission is invalid.
    pub(super) error: Option<String>,
    pub(super) keys: DecisionKeys,
    pub(super) grade: String,
    pub(super) final_grade: String,
    /// The student ID and the feedback.
    pub(super) read_only: [String; 2],
    /// The item ID, the exported cell and the teacher's decision for each item.
    pub(super) scores: Vec<(String, String, String)>,
    /// The text in each of the [`DECISION_COLUMNS`].
    pub(super) decisions: Vec<String>,
}

impl Record {
    pub(super) fn encode(&self) -> String {
        format!("{PREFIX}{}", URL_SAFE_NO_PAD.encode(compress_to_vec_zlib(&to_json(self), 6)))
    }

    fn decode(text: &str) -> Option<Self> {
        let bytes = URL_SAFE_NO_PAD.decode(text.strip_prefix(PREFIX)?).ok()?;
        let json = decompress_to_vec_zlib_with_limit(&bytes, RECORD_BYTES_MAX).ok()?;
        serde_json::from_slice(&json).ok()
    }
}

/// The decisions in one imported file.
#[derive(Default)]
pub(super) struct ImportedDecisions {
    /// The decisions at the time of the export.
    exported: Decisions,
    /// The changes that the teacher made in a spreadsheet.
    edited: Decisions,
    /// The rows of each student, and whether the teacher accepted the row in the spreadsheet.
    attempts: BTreeMap<String, Vec<(DecisionKeys, bool)>>,
}

impl ImportedDecisions {
    /// Merges the edits. Accepting an attempt ignores the student's other exported attempts.
    pub(super) fn finish(self) -> Decisions {
        let mut edits = self.exported;
        let decided = self.attempts.values().filter(|rows| rows.iter().any(|row| row.1));
        for (keys, _) in decided.flatten() {
            keys.set(Decision::Ruling, Ruling::Ignore.word().as_str(Language::English), &mut edits);
        }
        edits.extend(self.edited);
        edits
    }
}

/// The positions of the result columns in an earlier export.
pub(super) struct ExportedColumns {
    /// The index of the first result column. The columns before it come from the original input.
    pub(super) first: usize,
    submission: Option<usize>,
    grade: Option<usize>,
    final_grade: Option<usize>,
    read_only: [Option<usize>; 2],
    record: Option<usize>,
    decisions: [Option<usize>; DECISION_COLUMNS.len()],
    /// The position of each score column, by item ID.
    scores: BTreeMap<String, usize>,
}

impl ExportedColumns {
    pub(super) fn find(titles: &[String]) -> Option<Self> {
        let position = |title: &'static Phrase<0>| {
            titles.iter().rposition(|it| Language::ALL.iter().any(|to| title.as_str(*to) == it))
        };
        let first = position(&STATUS)?;
        let result = |title| position(title).filter(|position| *position > first);
        let scores = titles.iter().enumerate().skip(first).filter_map(|(position, title)| {
            Some((title.strip_suffix(']')?.rsplit_once('[')?.1.to_owned(), position))
        });
        Some(Self {
            first,
            submission: result(&SUBMISSION),
            grade: result(&GRADE),
            final_grade: result(&FINAL_GRADE),
            read_only: [&STUDENT_ID, &FEEDBACK].map(result),
            record: result(&RECORD),
            decisions: DECISION_COLUMNS.map(|(_, title)| result(title)),
            scores: scores.collect(),
        })
    }

    /// False for an export from a release that wrote no records.
    pub(super) fn has_records(&self) -> bool {
        self.record.is_some() || self.decisions.iter().any(Option::is_some)
    }

    pub(super) fn student_id<'a>(&self, cells: &'a [String]) -> &'a str {
        self.read_only[0].and_then(|position| cells.get(position)).map_or("", String::as_str)
    }

    pub(super) fn submission<'a>(&self, cells: &'a [String]) -> &'a str {
        self.submission.and_then(|position| cells.get(position)).map_or("", String::as_str)
    }

    /// Returns the item ID and text of each non-empty score cell.
    pub(super) fn scores(&self, cells: &[String]) -> Vec<(String, String)> {
        let scores = self.scores.iter().filter_map(|(id, position)| {
            Some((id.clone(), cells.get(*position).filter(|it| !it.is_empty())?.clone()))
        });
        scores.collect()
    }

    /// True if the teacher edited a cell that is not imported.
    pub(super) fn has_unused_edits(&self, cells: &[String], record: &Record) -> bool {
        self.read_only.iter().zip(&record.read_only).any(|(column, exported)| {
            let cell = column.and_then(|column| cells.get(column));
            cell.is_some_and(|it| normalize_id(it) != normalize_id(&escape_formulas(exported)))
        })
    }

    /// Reads a row's record, and adds the row's decisions to `imported`.
    pub(super) fn import(
        &self,
        cells: &[String],
        imported: &mut ImportedDecisions,
    ) -> Option<Record> {
        let record = Record::decode(cells.get(self.record?)?)?;
        let edit = |column: Option<usize>, exported: &str| {
            let cell = cells.get(column?)?.as_str();
            let is_same_number =
                Points::parse(cell).is_some_and(|it| Some(it) == Points::parse(exported));
            (cell != escape_formulas(exported).trim() && !is_same_number).then_some(cell)
        };
        // The decisions about a reassigned row must not stay with its former student.
        let is_reassigned = edit(self.decisions[0], record.decisions.first()?).is_some();
        let student = record.keys.student.clone().filter(|_| !is_reassigned);
        let keys = &DecisionKeys { student, ..record.keys.clone() };
        let scores = record.scores.iter().enumerate().map(|(item, (id, cell, decided))| {
            (Decision::Score(item), decided, edit(self.scores.get(id).copied(), cell))
        });
        let columns = DECISION_COLUMNS.iter().zip(self.decisions).zip(&record.decisions);
        let others = columns.map(|(((it, _), column), text)| (*it, text, edit(column, text)));
        let mut is_accepted = false;
        for (decision, decided, edited) in scores.chain(others) {
            if !decided.is_empty() {
                keys.set(decision, decided, &mut imported.exported);
            }
            if let Some(text) = edited {
                keys.set(decision, text, &mut imported.edited);
                is_accepted |=
                    decision == Decision::Ruling && Ruling::parse(text) == Some(Ruling::Accept);
            }
        }
        // An edited grade is an override, unless it merely adds up the scores. A row without a
        // submission has no item scores to edit, so their sum becomes its grade.
        let scores = self.scores(cells);
        let sum: Points = scores.iter().filter_map(|(_, score)| Points::parse(score)).sum();
        let lacks_items = keys.answers.is_empty();
        let grade = edit(self.grade, &record.grade)
            .filter(|it| lacks_items || Points::parse(it) != Some(sum))
            .or(edit(self.final_grade, &record.final_grade))
            .map(str::to_owned)
            .or((lacks_items && !scores.is_empty()).then(|| sum.to_string()));
        grade.iter().for_each(|it| keys.set(Decision::Total, it, &mut imported.edited));
        if let Some(student) = keys.student.clone() {
            imported.attempts.entry(student).or_default().push((keys.clone(), is_accepted));
        }
        Some(record)
    }
}

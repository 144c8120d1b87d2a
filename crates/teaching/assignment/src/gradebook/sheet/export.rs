//! Stage 6: exports the whole gradebook as CSV, in the form that can be imported again.

use std::collections::BTreeSet;

use csv::QuoteStyle;
use quorate_core::{Phrase, phrase, text, tr};

use super::alignment::columns_to_record;
use super::record::{ExportedCells, Record};
use super::worksheet::links_in;
use crate::ancestry::{History, Salt};
use crate::gradebook::grade::book::Gradebook;
use crate::gradebook::grade::mark::is_free_text;
use crate::gradebook::model::decisions::column_key;
use crate::gradebook::model::entry::{Source, link_hash};
use crate::gradebook::model::exports::{EXPORT_LOG, SCALING};
use crate::gradebook::model::row::{Mark, MarkStatus, Row, RowStatus};
use crate::gradebook::model::subject::ASSUMED_POINTS;
use crate::gradebook::model::titles::DECISION_COLUMNS;
use crate::gradebook::read::lms::lms_columns;
use crate::gradebook::store::stored::SavedDecisions;
use crate::points::Points;
use crate::table::{fold_title, input_title, write_csv};

impl Gradebook {
    /// Returns the notes for a row: the reason it was rejected or superseded, followed by the
    /// message of each flag.
    #[must_use]
    pub fn row_notes(&self, row: &Row) -> Vec<String> {
        let status = match &row.status {
            RowStatus::Rejected(reason) => Some(reason.clone()),
            RowStatus::Superseded { by } => self.rows.get(*by).map(|other| {
                tr!(
                    self.language,
                    "Superseded by another submission from this student ({origin}).",
                    origin = other.origin
                )
            }),
            RowStatus::Ignored => {
                Some(tr!(self.language, "You chose to ignore this submission.").to_owned())
            }
            RowStatus::Graded | RowStatus::Missing => None,
        };
        let grade = match (row.total_override, row.is_excused) {
            _ if row.lms.is_unassigned() => {
                Some(phrase!("Canvas has not assigned this work to the student."))
            }
            (Some(_), _) => Some(phrase!("You overrode the grade.")),
            (None, true) => Some(phrase!("The student is excused in Canvas.")),
            (None, false) => None,
        };
        let grade = grade.map(|note| note.as_str(self.language).to_owned());
        status
            .into_iter()
            .chain(grade)
            .chain(row.flags.iter().map(|flag| flag.text.clone()))
            .collect()
    }

    /// Returns the text under *Submitted link*, which is empty if an input cell has the link.
    fn submitted_link(&self, row: &Row) -> String {
        let Some(entry) = row.entry.map(|entry| &self.entries[entry]) else { return String::new() };
        let is_in_cells = row.cells.iter().any(|cell| cell.contains(&entry.link));
        if entry.text.is_empty() && !is_in_cells { &entry.link } else { &entry.text }.clone()
    }

    fn record(&self, row: &Row, cells: ExportedCells, saved: &SavedDecisions) -> Record {
        let entry = row.entry.map(|entry| &self.entries[entry]);
        let student = row.student.map(|student| &self.class.students[student]);
        let student = student.filter(|it| it.is_listed() || entry.is_none()).map(|it| &it.source);
        let copies = row.entry.iter().flat_map(|entry| &self.attempts.copies[*entry]);
        let mut sources: Vec<Source> = Vec::new();
        for source in copies.map(|copy| &self.entries[*copy].source) {
            let route = |it: &Source| (it.sender.clone(), it.listing, it.attempt, it.time.clone());
            if sources
                .iter()
                .all(|known| route(known) != route(source) || known.file != source.file)
            {
                sources.push(source.clone());
            }
        }
        let links =
            links_in(&row.cells).chain(links_in(&[self.submitted_link(row)]).collect::<Vec<_>>());
        let (folder, case) = row.case;
        Record {
            assignment: Some((self.scorer.copy.id.clone(), self.title().to_owned())),
            version: self.scorer.version.clone(),
            decisions: self.recorded_decisions(row, student.into_iter().chain(&sources), saved),
            student: student.cloned(),
            student_key: row.student_key.clone(),
            lms: Some(row.lms.clone()),
            sources,
            error: entry.and_then(|entry| entry.work.error().cloned()),
            links: Vec::from_iter(BTreeSet::from_iter(links.map(|link| link_hash(&link)))),
            case: self.folders[folder].cases[case].clone(),
            cells,
        }
    }

    /// Returns every decision about a row's attempt, its student and the columns of its sources.
    fn recorded_decisions<'a>(
        &self,
        row: &Row,
        sources: impl Iterator<Item = &'a Source>,
        saved: &SavedDecisions,
    ) -> Vec<(String, String, History)> {
        let (folder, case) = (&self.folders[row.case.0], row.case.1);
        let own = folder.filed.iter().filter(|filed| filed.case.is_none_or(|it| it == case));
        let mut keys = BTreeSet::from_iter(own.map(|filed| filed.key.clone()));
        if !keys.is_empty() {
            keys.insert(ASSUMED_POINTS.to_owned());
        }
        keys.extend([EXPORT_LOG, SCALING].map(str::to_owned));
        keys.extend(folder.cases[case].versions.iter().cloned());
        keys.extend(sources.flat_map(|source| &source.signs).map(|sign| column_key(&sign.column)));
        let decisions = keys.into_iter().filter_map(|key| {
            let (value, history) = saved.values.get(&key).zip(saved.histories.get(&key))?;
            Some((key, value.text(), history.clone()))
        });
        decisions.collect()
    }

    pub(crate) fn titles(&self, titles: &[&'static Phrase<0>]) -> Vec<String> {
        titles.iter().map(|title| title.as_str(self.language).to_owned()).collect()
    }

    /// Returns the input column titles followed by the result column titles.
    pub(crate) fn header(&self, results: Vec<String>) -> Vec<String> {
        let inputs = (1_usize..).zip(&self.columns).map(|(number, title)| {
            input_title(number, title, results.contains(title), self.language)
        });
        [inputs.collect(), results].concat()
    }

    /// Writes all rows, with their input columns, scores, notes and answers.
    pub(crate) fn full_csv(&self) -> String {
        let free_text = || self.items.iter().enumerate().filter(|(_, task)| is_free_text(task));
        let mut titles = self.titles(&[
            phrase!("Quorate status"),
            phrase!("Student ID"),
            phrase!("Student name"),
            phrase!("Grade"),
            phrase!("Maximum grade"),
        ]);
        let items = (1_usize..).zip(&self.items);
        titles
            .extend(items.map(|(number, task)| format!("{number}. {} [{}]", task.title, task.id)));
        titles.extend(self.titles(&[
            phrase!("Missing items"),
            phrase!("Notes"),
            phrase!("Feedback" as assignment),
        ]));
        titles.extend(free_text().map(|(item, _)| {
            text!("Answer to item {number}", number = item + 1).render(self.language)
        }));
        titles.extend(self.titles(&[phrase!("Submitted link"), phrase!("Grade for the LMS")]));
        titles.extend(self.titles(&DECISION_COLUMNS.map(|(_, title)| title)));
        titles.extend(self.titles(&[phrase!("Quorate record")]));
        let header = self.header(titles);

        // The page records every change before it exports, but another caller may not have.
        let mut saved = SavedDecisions::parse(&self.decisions);
        saved.record(Salt::default());
        let identifying = columns_to_record(&self.columns, &self.rows);
        let lms = lms_columns(&self.columns, &self.rows, self.title());
        let name_title = fold_title(tr!(self.language, "Student name"));
        let records = self.rows.iter().map(|row| {
            let is_pending = row.needs_scoring();
            let status =
                if is_pending { MarkStatus::NeedsScoring.label() } else { row.status.label() };
            let mut record = row.cells.clone();
            record.push(status.as_str(self.language).to_owned());
            record.extend([row.student_id.clone(), row.name.clone(), grade(row)]);
            record.push(self.total().to_string());
            record.extend((0..self.items.len()).map(|item| score(row.marks.get(item))));
            let missing: Vec<_> =
                row.unanswered_items().iter().map(|item| (item + 1).to_string()).collect();
            let feedback = self.feedback(row);
            record.extend([missing.join(" "), self.row_notes(row).join(" "), feedback.clone()]);
            let answer = |item: usize| row.marks.get(item)?.text.clone();
            record.extend(free_text().map(|(item, _)| answer(item).unwrap_or_default()));
            let titled = |&column: &usize| (fold_title(&header[column]), row.cells[column].clone());
            let name = (name_title.clone(), row.name.clone());
            let scores = self.items.iter().enumerate();
            let cells = ExportedCells {
                student_id: row.student_id.clone(),
                feedback,
                grade: grade(row),
                final_grade: final_grade(row),
                scores: scores
                    .map(|(item, it)| (it.id.clone(), score(row.marks.get(item))))
                    .collect(),
                decisions: DECISION_COLUMNS.iter().map(|(it, _)| self.decided(row, *it)).collect(),
                identifying: [name].into_iter().chain(identifying.iter().map(titled)).collect(),
                possibly_identifying: Vec::new(),
                lms: [&lms.grades, &lms.comments].map(|kind| kind.iter().map(titled).collect()),
            };
            record.extend([self.submitted_link(row), final_grade(row)]);
            record.extend_from_slice(&cells.decisions);
            record.push(self.record(row, cells, &saved).encode());
            record
        });
        write_csv([header.clone()].into_iter().chain(records), QuoteStyle::NonNumeric, &[])
    }

    /// Returns one row for each student.
    pub(crate) fn exportable_rows(&self) -> impl Iterator<Item = &Row> {
        self.rows.iter().filter(|row| row.counts_toward_grade() && row.is_matched())
    }
}

fn final_grade(row: &Row) -> String {
    row.final_grade().as_ref().map_or_default(Points::to_string)
}

fn grade(row: &Row) -> String {
    row.total().filter(|_| row.counts_toward_grade()).as_ref().map_or_default(Points::to_string)
}

/// Formats an item's score. The cell is empty if the answer is missing or has no score yet.
fn score(mark: Option<&Mark>) -> String {
    use MarkStatus::{Missing, NeedsScoring, Untested};
    let mark = mark.filter(|mark| !matches!(mark.status, Missing | NeedsScoring | Untested));
    mark.map_or_default(|mark| mark.points.to_string())
}

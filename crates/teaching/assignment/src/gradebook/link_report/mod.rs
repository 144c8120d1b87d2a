//! Lists the scores for standalone exercises by link. One list can mix several exercises, each of
//! which is scored as an assignment with one item.

mod export;
mod result;
mod versions;

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::rc::Rc;

use quorate_core::{Language, phrase, text, tr};
use quorate_lesson::{AssignmentKey, Submission as Signature};

use super::grade::copies::SimilarityIndex;
use super::grade::score::Scorer;
use super::model::row::MarkStatus;
use super::read::input::FileContent;
use crate::error::{Error, Result, excerpt};
use crate::standalone::{SolutionLink, decode_link};
use crate::table::{self, Table, TableRow, UNTITLED_COLUMNS_MAX, join_cell_text};
use crate::{Assignment, Catalog, Material, StudentCopy};
pub use result::{LinkResult, Outcome};
use versions::AssignmentVersions;

/// One result for each link in a file, and for each row without a link. Call [`Self::step`] until
/// it returns false.
pub struct LinkReport {
    /// The titles of the input columns, which may be empty. A plain list of links has no columns.
    pub columns: Vec<String>,
    /// The titles of the student name columns.
    pub name_columns: Vec<String>,
    /// Warnings about input that may have been misparsed.
    pub warnings: Vec<String>,
    header_line: Option<usize>,
    rows: Vec<LinkResult>,
    graded_rows: usize,
    reference: Option<Material>,
    /// The custom exercises in the links, if there is no reference.
    versions: AssignmentVersions,
    assignments: BTreeMap<AssignmentKey, (StudentCopy, Scorer)>,
    similarity: SimilarityIndex,
    /// Maps each solution's trace digest to the line of its first occurrence.
    first_lines: BTreeMap<u64, usize>,
    catalog: Catalog,
    language: Language,
}

impl LinkReport {
    /// Reads the links without grading them. If there is a `reference`, only solutions to that
    /// exercise are accepted.
    #[must_use]
    pub fn new(
        content: &FileContent,
        reference: Option<Material>,
        catalog: &Catalog,
        language: Language,
    ) -> Self {
        let Table { mut rows, warnings } = content.table().without_fences_and_totals();
        let header = table::first_link(&rows).and_then(|it| table::find_header(&rows, Some(it)));
        let header = table::take_header(&mut rows, header);
        let header_line = header.as_ref().map(|row| row.line);
        let mut columns = header.map_or_default(|row| row.cells);
        let names = table::name_columns(&columns);
        let has_text = rows.iter().any(|row| !join_cell_text(row.cells.iter()).is_empty());
        let read = |row| read_row(row, &names, columns.len(), catalog, language);
        let rows: Vec<_> = rows.into_iter().flat_map(read).collect();
        if has_text || header_line.is_some() {
            let width = rows.iter().map(|row| row.cells.len()).fold(columns.len(), usize::max);
            columns.resize(width, String::new());
        }
        let claimed = rows.iter().filter(|_| reference.is_none()).filter_map(|row| {
            catalog.library.resolve_assignment(row.scenario.as_ref()?, language).ok()
        });
        let warnings = warnings.iter().map(|it| it.render(language));
        Self {
            versions: AssignmentVersions::count(
                claimed.filter(|it| it.id.is_none() && it.has_task()),
            ),
            name_columns: names
                .iter()
                .map(|it| join_cell_text(columns.get(*it).into_iter()))
                .collect(),
            columns,
            warnings: warnings.chain(skipped_sheets(content, language)).collect(),
            header_line,
            rows,
            graded_rows: 0,
            reference,
            assignments: BTreeMap::new(),
            similarity: SimilarityIndex::default(),
            first_lines: BTreeMap::new(),
            catalog: *catalog,
            language,
        }
    }

    /// All rows in input order, including those that are not graded yet.
    #[must_use]
    pub fn rows(&self) -> &[LinkResult] {
        &self.rows
    }

    /// The rows that have been graded.
    #[must_use]
    pub fn results(&self) -> &[LinkResult] {
        &self.rows[..self.graded_rows]
    }

    /// True if any submission is graded against a goal from its own link, which the student could
    /// have edited.
    #[must_use]
    pub fn trusts_links(&self) -> bool {
        !self.versions.is_empty()
    }

    /// Describes the detected header and name columns, unless the input contains only links.
    #[must_use]
    pub fn describe(&self) -> Option<String> {
        let language = self.language;
        let header =
            self.header_line.map(|line| text!("Line {line} is the header. ").render(language));
        let names = if self.name_columns.is_empty() {
            tr!(
                language,
                "No name column was found. Names are read from the submitted links, or from the \
                 other text in the row if a link has no name. To read names from a column, use the \
                 header “Name”."
            )
            .to_owned()
        } else {
            format!("{}{}", tr!(language, "Name column: "), self.name_columns.join(" + "))
        };
        (!self.columns.is_empty()).then(|| header.unwrap_or_default() + &names)
    }

    /// Grades the next row. Returns false if all rows were already graded.
    pub fn step(&mut self) -> bool {
        if self.graded_rows == self.rows.len() {
            return false;
        }
        if let Err(error) = self.grade_row(self.graded_rows) {
            error.message(self.language).clone_into(&mut self.rows[self.graded_rows].reason);
        }
        self.graded_rows += 1;
        if self.graded_rows == self.rows.len() {
            for (row, other) in self.similarity.matches() {
                self.rows[row].copy_of = Some(self.rows[other].line);
            }
        }
        true
    }

    /// Grades the remaining rows.
    #[must_use]
    pub fn finish(mut self) -> Self {
        while self.step() {}
        self
    }

    fn grade_row(&mut self, index: usize) -> Result<()> {
        let row = &mut self.rows[index];
        let Some(scenario) = &row.scenario else { return Ok(()) };
        let link = SolutionLink::new(scenario, &self.catalog, self.language)?;
        let material = self.reference.as_ref().unwrap_or(&link.claimed);
        let named = if link.claimed.has_task() { &link.claimed } else { material };
        row.exercise = named.id.as_deref().unwrap_or(named.title()).to_owned();
        if !material.has_task() {
            return Err(Error::new(phrase!("The link has a scenario but no exercise.")));
        }
        let imitates_builtin =
            || (self.catalog.library.script)(material.title(), self.language).is_some();
        let is_unverified = self.reference.is_none() && material.id.is_none();
        if is_unverified && (imitates_builtin() || self.versions.has_rival(material)) {
            return Err(Error::new(phrase!(
                "Another exercise has the same title. Provide the exercise's original link to \
                 grade this submission."
            )));
        }
        // Errors are not cached, because they can depend on text that the identity excludes.
        let (copy, scorer) = match self.assignments.entry(material.identity()) {
            Entry::Occupied(entry) => entry.into_mut(),
            Entry::Vacant(entry) => {
                let published = Assignment::standalone(material).publish(&self.catalog)?;
                let scorer = Scorer::new(&published, &self.catalog, self.language);
                entry.insert((published.student_copy().clone(), scorer))
            }
        };
        let scored = scorer.score(&link.to_submission(material, copy)?, "").swap_remove(0);

        let answers = Signature::read(&scenario.annotations).check_answers(&material.lesson);
        row.questions = answers.len();
        row.correct_answers = answers.iter().filter(|it| **it == Some(true)).count();
        row.reason = scored.mark.reason;
        row.outcome = match scored.mark.status {
            MarkStatus::Untested => return Ok(()),
            MarkStatus::Correct => Outcome::Solved,
            _ => Outcome::NotSolved,
        };
        if let (Some(exercise), Some(solution), Some(judgment)) =
            (&material.exercise, &scored.answer.solution, scored.judgment)
        {
            let student = if row.name.is_empty() { row.line.to_string() } else { row.name.clone() };
            self.similarity.add_solution(
                (index, &student),
                (exercise, None),
                solution,
                scored.timings,
            );
            if row.outcome == Outcome::Solved {
                row.same_as = self.first_lines.get(&judgment.world.digest()).copied();
                self.first_lines.entry(judgment.world.digest()).or_insert(row.line);
            }
            row.actions = Some(judgment.actions.len());
            row.best_action_count = exercise.authored_goal.best_action_count;
            row.solved_at = judgment.solved_at();
            row.digest = Some(judgment.world.digest());
        }
        Ok(())
    }
}

/// Names the worksheets after the first. Results are identified by line, so a report covers one.
fn skipped_sheets(content: &FileContent, language: Language) -> Option<String> {
    let FileContent::Sheets(sheets) = content else { return None };
    let names: Vec<_> = sheets.iter().skip(1).map(|(name, _)| excerpt(name)).collect();
    Some(tr!(
        language,
        "These sheets were not read: {names}. Save them as separate files, or grade by student, \
         which reads every sheet.",
        names = names.join(", ")
    ))
}

/// Returns an ungraded result for each link in a row.
fn read_row(
    TableRow { line, mut cells }: TableRow,
    name_columns: &[usize],
    title_count: usize,
    catalog: &Catalog,
    language: Language,
) -> Vec<LinkResult> {
    let listed_name = join_cell_text(name_columns.iter().filter_map(|it| cells.get(*it)));
    let text = join_cell_text(cells.iter());
    let last_column = title_count + UNTITLED_COLUMNS_MAX - 1;
    if cells.len() > last_column {
        let rest = cells.split_off(last_column);
        cells.push(rest.join(" "));
    }
    let cells: Rc<[String]> = cells.into();
    let mut links: Vec<&str> = cells.iter().flat_map(|cell| table::links_in(cell)).collect();
    // An HTML link can contain its URL as both the target and the text.
    links.dedup();
    if links.is_empty() {
        links.push("");
    }
    let results = links.into_iter().map(|link| {
        let scenario = if link.is_empty() {
            Err(Error::new(phrase!("This line has no link.")))
        } else {
            decode_link(link, catalog)
        };
        let signature = scenario.as_ref().map(|it| Signature::read(&it.annotations));
        let name_in_link = signature.unwrap_or_default().name;
        let name = [&listed_name, &name_in_link].into_iter().find(|it| !it.is_empty());
        LinkResult {
            line,
            link: link.to_owned(),
            name: name.unwrap_or(&text).clone(),
            name_in_link,
            reason: scenario.as_ref().err().map_or_default(|it| it.render(language)),
            scenario: scenario.ok(),
            cells: Rc::clone(&cells),
            ..LinkResult::default()
        }
    });
    results.collect()
}

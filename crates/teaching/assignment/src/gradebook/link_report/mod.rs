//! Lists the scores for standalone exercises by link. One list can mix several exercises, each of
//! which is graded in a [`Gradebook`] of its own.

mod export;
mod result;
mod rows;

use std::collections::{BTreeMap, btree_map};
use std::rc::Rc;

use quorate_core::{Language, phrase, text, tr};
use quorate_lesson::{AssignmentKey, Submission as Signature};

use super::grade::book::Gradebook;
use super::grade::score::Scorer;
use super::model::entry::{Entry, EntryTable, Source, Work};
use super::model::identity::Identity;
use super::model::row::{FlagKind, MarkStatus};
use super::read::input::FileContent;
use crate::error::{Error, Result};
use crate::standalone::SolutionLink;
use crate::{Assignment, Catalog, Decisions, Material, PublishedAssignment, Submission};
pub use result::{LinkResult, Outcome};
use rows::LinkList;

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
    books: Vec<ExerciseBook>,
    /// Where each result that can be graded is, by its index.
    places: BTreeMap<usize, Place>,
    /// Maps each solution's trace digest to the line of its first occurrence.
    first_lines: BTreeMap<u64, usize>,
    language: Language,
}

/// The index of an [`ExerciseBook`], and of a row in its gradebook.
#[derive(Clone, Copy)]
struct Place {
    book: usize,
    row: usize,
}

/// The links to one exercise.
struct Solutions {
    material: Material,
    published: PublishedAssignment,
    /// The index of each link's result, and its entry.
    entries: Vec<(usize, Entry)>,
}

struct ExerciseBook {
    material: Material,
    gradebook: Gradebook,
    /// The index of each entry's result.
    results: Vec<usize>,
}

impl LinkReport {
    /// Reads the links without grading them. If there is a `reference`, only solutions to that
    /// exercise are accepted, and otherwise only those to built-in exercises.
    #[must_use]
    pub fn new(
        content: &FileContent,
        reference: Option<&Material>,
        catalog: &Catalog,
        language: Language,
    ) -> Self {
        let LinkList { columns, name_columns, warnings, header_line, mut rows } =
            LinkList::read(content, catalog, language);
        let mut exercises = BTreeMap::new();
        for (index, result) in rows.iter_mut().enumerate() {
            if let Err(error) =
                add_link(&mut exercises, index, result, reference, catalog, language)
            {
                result.reason = error.render(language);
            }
        }
        let books =
            exercises.into_values().map(|links| ExerciseBook::new(links, catalog, language));
        let books = Vec::from_iter(books);
        let places = places(&books);
        Self {
            columns,
            name_columns,
            warnings,
            header_line,
            rows,
            graded_rows: 0,
            books,
            places,
            first_lines: BTreeMap::new(),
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
        self.grade_row(self.graded_rows);
        self.graded_rows += 1;
        if self.graded_rows == self.rows.len() {
            for (&index, &Place { book, row }) in &self.places {
                let original = self.books[book].original(row);
                self.rows[index].copy_of = original.map(|other| self.rows[other].line);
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

    fn grade_row(&mut self, index: usize) {
        let Some(&Place { book, row: position }) = self.places.get(&index) else { return };
        let ExerciseBook { material, gradebook, .. } = &mut self.books[book];
        while gradebook.progress().0 <= position && gradebook.step() {}
        let Some(scored) = gradebook.scored(position).first() else { return };

        let row = &mut self.rows[index];
        row.reason.clone_from(&scored.mark.reason);
        row.outcome = match scored.mark.status {
            MarkStatus::Untested => return,
            MarkStatus::Correct => Outcome::Solved,
            _ => Outcome::NotSolved,
        };
        if let (Some(exercise), Some(replay)) = (&material.exercise, scored.replay) {
            let digest = replay.digest;
            if row.outcome == Outcome::Solved {
                row.same_as = self.first_lines.get(&digest).copied();
                self.first_lines.entry(digest).or_insert(row.line);
            }
            row.actions = Some(replay.actions);
            row.best_action_count = exercise.authored_goal.best_action_count;
            row.solved_at = replay.solved_at;
            row.digest = Some(digest);
        }
    }
}

impl ExerciseBook {
    fn new(solutions: Solutions, catalog: &Catalog, language: Language) -> Self {
        let Solutions { material, published, entries } = solutions;
        let (results, entries) = entries.into_iter().unzip();
        // If the exercise cannot be built, the scorer reports that for each link.
        let items = published.with_key().tasks("", catalog, language).unwrap_or_default();
        let table = EntryTable { entries, ..EntryTable::default() };
        let scorer = Scorer::new(&published, catalog, language);
        let mut gradebook = Gradebook::with_entries(table, items, scorer, language);
        gradebook.restore(Decisions::new());
        Self { material, gradebook, results }
    }

    /// Returns the result of which the gradebook's row may be a copy.
    fn original(&self, row: usize) -> Option<usize> {
        let rows = self.gradebook.rows();
        let flag = rows[row].flags.iter().find(|flag| flag.kind == FlagKind::PossiblePlagiarism)?;
        Some(self.results[rows[flag.other?].entry?])
    }
}

fn places(books: &[ExerciseBook]) -> BTreeMap<usize, Place> {
    let mut places = BTreeMap::new();
    for (book, ExerciseBook { gradebook, results, .. }) in books.iter().enumerate() {
        for (row, graded) in gradebook.rows.iter().enumerate() {
            // Only a student without a submission has no entry.
            if let Some(entry) = graded.entry {
                places.insert(results[entry], Place { book, row });
            }
        }
    }
    places
}

/// Adds the link of the result at `index` to the solutions of its exercise.
fn add_link(
    exercises: &mut BTreeMap<AssignmentKey, Solutions>,
    index: usize,
    result: &mut LinkResult,
    reference: Option<&Material>,
    catalog: &Catalog,
    language: Language,
) -> Result<()> {
    let Some(scenario) = &result.scenario else { return Ok(()) };
    let link = SolutionLink::new(scenario, catalog, language)?;
    let material = reference.unwrap_or(&link.claimed);
    // Even a rejected link is listed under the exercise that it claims to solve.
    result.exercise = exercise_name(if link.claimed.has_task() { &link.claimed } else { material });
    check_gradable(material, reference)?;

    let solutions = match exercises.entry(material.identity()) {
        btree_map::Entry::Occupied(known) => known.into_mut(),
        btree_map::Entry::Vacant(new) => {
            let published = Assignment::standalone(material).publish(catalog)?;
            new.insert(Solutions { material: material.clone(), published, entries: Vec::new() })
        }
    };
    let submission = link.to_submission(material, solutions.published.student_copy())?;
    solutions.entries.push((index, entry_for(index, result, submission)));

    let answers = Signature::read(&scenario.annotations).check_answers(&material.lesson);
    result.questions = answers.len();
    result.correct_answers = answers.iter().filter(|answer| **answer == Some(true)).count();
    Ok(())
}

fn exercise_name(material: &Material) -> String {
    material.id.as_deref().unwrap_or(material.title()).to_owned()
}

fn check_gradable(material: &Material, reference: Option<&Material>) -> Result<()> {
    if !material.has_task() {
        return Err(Error::new(phrase!("The link has a scenario but no exercise.")));
    }
    let is_builtin = material.id.is_some();
    if reference.is_none() && !is_builtin {
        return Err(Error::new(phrase!(
            "The student could have edited this exercise's goal. Provide the original exercise \
             link (--exercise in the CLI) to grade this submission."
        )));
    }
    Ok(())
}

fn entry_for(index: usize, result: &LinkResult, submission: Submission) -> Entry {
    // Links under one name belong to one student, and a line without a name is a student too.
    let student_id =
        if result.name.is_empty() { result.line.to_string() } else { result.name.clone() };
    let sender = Identity { student_id, ..Identity::default() };
    Entry {
        source: Source { sender, ..Source::default() },
        // The list alone says whose link it is, so the link's own name must not match anyone.
        work: Work::Valid(Rc::new(Submission { name: String::new(), ..submission })),
        // Equal hashes would merge equal links into one attempt, but each needs its own result.
        hash: index as u64,
        ..Entry::default()
    }
}

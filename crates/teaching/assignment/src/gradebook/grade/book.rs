//! The state of a gradebook, and the steps that grade it.

use std::collections::{BTreeMap, BTreeSet};

use quorate_core::{Language, phrase};
use quorate_scenario::Scenario;

use super::assemble::Assembler;
use super::attempts::Attempts;
use super::copies::SimilarityIndex;
use super::filing::Filing;
use super::labs::{LabJob, LabResult};
use super::matching::Class;
use super::score::{ScoredAnswer, Scorer};
use crate::ancestry::Hash;
use crate::error::excerpt;
use crate::gradebook::model::decisions::Decisions;
use crate::gradebook::model::edit::Edit;
use crate::gradebook::model::entry::{Entry, EntryTable};
use crate::gradebook::model::lms::Download;
use crate::gradebook::model::row::{Flag, FlagKind, Owner, Row};
use crate::gradebook::read::columns::identifying_columns;
use crate::gradebook::read::visit::Visit;
use crate::gradebook::store::conflicts::ImportedDecisions;
use crate::gradebook::store::folder::{Case, Folder};
use crate::points::Points;
use crate::student_copy::{Activity, Task};
use crate::submission::Answer;

/// What the imported spreadsheets contribute, apart from their entries.
#[derive(Clone, Default)]
pub(crate) struct Imports {
    pub(crate) decisions: ImportedDecisions,
    /// The reasons why decisions could not be read. If there are any, no grade is final.
    pub(crate) errors: Vec<String>,
    /// The message about each file's misaligned rows, and those whom they affect.
    pub(crate) misalignments: Vec<(String, BTreeSet<Owner>)>,
    /// By input, the file name as a prefix for messages, and the edited cells.
    pub(crate) edits: BTreeMap<usize, (String, Vec<Edit>)>,
    /// The keys of the scores in rows without a record.
    pub(crate) unrecorded: BTreeSet<String>,
}

/// The scores of a class. Call [`Self::step`] until it returns false. Then run each job in
/// [`Self::lab_jobs`] and record its result.
#[derive(Clone)]
pub struct Gradebook {
    pub(crate) language: Language,
    pub(crate) items: Vec<Task>,
    pub(crate) columns: Vec<String>,
    pub(crate) notes: Vec<String>,
    pub(crate) entries: Vec<Entry>,
    pub(crate) attempts: Attempts,
    pub(crate) imports: Imports,
    pub(crate) decisions: Decisions,
    pub(crate) class: Class,
    pub(crate) rows: Vec<Row>,
    pub(crate) folders: Vec<Folder>,
    pub(crate) scorer: Scorer,
    /// True if missing work scores 0 only after a decision.
    pub(crate) withholds_missing: bool,
    /// The time in milliseconds since 1970, or 0 if it is unknown.
    pub(crate) now: u64,
    /// The hashes of the inputs that were recent at that time.
    pub(crate) recent: BTreeSet<Hash>,
    graded_rows: usize,
    /// The automatic scores, keyed by entry and by the student ID that selects the variants. They
    /// are kept when a decision rebuilds the rows, because replays are slow.
    scores: BTreeMap<(Option<usize>, String), Vec<ScoredAnswer>>,
    /// The case of each entry, which is kept likewise.
    cases: BTreeMap<Option<usize>, Case>,
}

impl Gradebook {
    /// The result has no rows until [`Self::restore`] is called.
    pub(crate) fn with_entries(
        EntryTable { titles: columns, entries, .. }: EntryTable,
        items: Vec<Task>,
        scorer: Scorer,
        language: Language,
    ) -> Self {
        Self {
            language,
            items,
            columns,
            notes: Vec::new(),
            attempts: Attempts::new(&entries),
            entries,
            imports: Imports::default(),
            decisions: Decisions::new(),
            class: Class::default(),
            rows: Vec::new(),
            folders: Vec::new(),
            scorer,
            withholds_missing: false,
            now: 0,
            recent: BTreeSet::new(),
            graded_rows: 0,
            scores: BTreeMap::new(),
            cases: BTreeMap::new(),
        }
    }

    /// Applies stored decisions and rebuilds the rows, which [`Self::step`] must then grade.
    pub fn restore(&mut self, decisions: Decisions) {
        self.decisions.extend(decisions);
        let Self { entries, attempts, columns, decisions, scorer, cases, .. } = self;
        let filing = Filing::new(decisions, attempts, entries);
        let rulings = &filing.rulings(attempts, decisions);
        self.class = Class::new(entries, rulings);

        let (class, language) = (&self.class, self.language);
        let identifying = &identifying_columns(columns);
        self.rows = Assembler {
            entries,
            attempts,
            rulings,
            decisions,
            columns,
            identifying,
            class,
            language,
        }
        .rows();
        self.folders = filing.into_folders(&mut self.rows, class, decisions, |row| {
            let case =
                cases.entry(row.entry).or_insert_with(|| scorer.case(row.submission.as_deref()));
            Case { target: row.target.clone(), counts: row.counts_toward_grade(), ..case.clone() }
        });
        self.graded_rows = 0;
        self.flag_work_in_lms();
        self.flag_unread_decisions();
        self.withhold_zeros();
    }

    /// Sets the time, and returns true if that changes which downloads are fresh. The next
    /// [`Self::restore`] compares the students' extensions with it.
    pub fn set_time(&mut self, visit: &Visit, now: u64) -> bool {
        self.now = now;
        let mut recent = visit.recent(now);
        let downloads = BTreeSet::from_iter(self.downloads().map(|download| download.input));
        recent.retain(|input| downloads.contains(input));
        std::mem::replace(&mut self.recent, recent) != self.recent
    }

    pub(crate) fn downloads(&self) -> impl Iterator<Item = Download> {
        self.entries.iter().filter_map(|entry| entry.lms.as_ref()?.download)
    }

    /// Returns the index of the row with this [`Row::identity`], which a decision may have moved.
    /// `former_index` distinguishes identical submissions.
    pub fn find_row(&self, former_index: usize, identity: &str) -> Option<usize> {
        let mut indexes = std::iter::once(former_index).chain(0..self.rows.len());
        indexes.find(|index| self.rows.get(*index).is_some_and(|row| row.identity() == identity))
    }

    /// The title of the assignment.
    #[must_use]
    pub fn title(&self) -> &str {
        &self.scorer.copy.title
    }

    /// The items with their answer keys, before any variant is applied.
    #[must_use]
    pub fn items(&self) -> &[Task] {
        &self.items
    }

    /// The title of an item or, for a question without one, the beginning of its text.
    #[must_use]
    pub fn item_title(&self, item: usize) -> String {
        let task = &self.items[item];
        match (&task.activity, &task.questions[..]) {
            (None, [only]) if self.scorer.copy.items[item].title.is_empty() => {
                excerpt(&only.question.text)
            }
            _ => task.title.clone(),
        }
    }

    /// The maximum score.
    #[must_use]
    pub fn total(&self) -> Points {
        self.scorer.copy.total()
    }

    /// The headers of the input columns. A header may be empty.
    #[must_use]
    pub fn columns(&self) -> &[String] {
        &self.columns
    }

    /// The rows, in input order.
    #[must_use]
    pub fn rows(&self) -> &[Row] {
        &self.rows
    }

    /// Notes on how the inputs were interpreted.
    #[must_use]
    pub fn notes(&self) -> &[String] {
        &self.notes
    }

    /// The first reason why imported decisions cannot be read or trusted.
    pub fn import_error(&self) -> Option<&String> {
        let Imports { misalignments, errors, .. } = &self.imports;
        misalignments.first().map(|(message, _)| message).or(errors.first())
    }

    /// The number of graded rows, and the total number of rows.
    #[must_use]
    pub const fn progress(&self) -> (usize, usize) {
        (self.graded_rows, self.rows.len())
    }

    /// Grades the next row. Returns false if all rows were already graded.
    pub fn step(&mut self) -> bool {
        if self.graded_rows == self.rows.len() {
            return false;
        }
        self.grade_row(self.graded_rows);
        self.graded_rows += 1;
        if self.graded_rows == self.rows.len() {
            self.flag_plagiarism();
        }
        true
    }

    pub(crate) fn grade_row(&mut self, index: usize) {
        let row = &self.rows[index];
        if let Some(submission) = &row.submission {
            let scores = self.scores.entry((row.entry, row.variant_id.clone()));
            scores.or_insert_with(|| self.scorer.score(submission, &row.variant_id));
        }
        self.refresh(index);
    }

    /// Returns a row's automatic scores. There are none if the row has no valid submission.
    pub(crate) fn scored(&self, row: usize) -> &[ScoredAnswer] {
        let key = self.rows.get(row).map(|row| (row.entry, row.variant_id.clone()));
        key.and_then(|key| self.scores.get(&key)).map_or(&[], Vec::as_slice)
    }

    fn similarity_index(&self, item: usize) -> SimilarityIndex {
        let mut evidence = SimilarityIndex::default();
        for (index, row) in self.rows.iter().enumerate() {
            // An unmatched submission would be reported as a copy of its owner's other attempts.
            let Some(student) = &row.student_key else { continue };
            let Some(scored) = self.scored(index).get(item) else { continue };
            let author = (index, student.as_str());
            scored.mark.text.iter().for_each(|text| evidence.add_text(author, text));
            match scored.task.as_ref().and_then(|task| task.activity.as_ref()) {
                Some(Activity::Exercise(material)) => {
                    let variant = scored.variant.map(|it| &self.scorer.variants[item][it]);
                    if let (Some(exercise), Some(solution)) =
                        (&material.exercise, &scored.answer.solution)
                    {
                        let timings = scored.timings.clone();
                        evidence.add_solution(author, (exercise, variant), solution, timings);
                    }
                }
                Some(Activity::Lab { starter, .. }) => {
                    evidence.add_code(author, &scored.answer.source, starter);
                }
                _ => {}
            }
        }
        evidence
    }

    fn flag_plagiarism(&mut self) {
        for item in 0..self.items.len() {
            for (row, other) in self.similarity_index(item).matches() {
                // If the whole submission is already flagged for plagiarism, do not also flag its
                // items.
                let is_whole_submission_copied = |row: usize, other| {
                    let mut flags = self.rows[row].flags.iter().filter(|it| it.item.is_none());
                    flags.any(|it| {
                        it.kind == FlagKind::PossiblePlagiarism && it.other == Some(other)
                    })
                };
                if is_whole_submission_copied(row, other) || is_whole_submission_copied(other, row)
                {
                    continue;
                }
                let arguments = [&*(item + 1).to_string(), &self.rows[other].label()];
                let text = phrase!(
                    "Item {item} may be plagiarized: it matches the answer from {other}.",
                    item,
                    other
                )
                .format(self.language, arguments);
                let (item, other) = (Some(item), Some(other));
                self.rows[row].flags.push(Flag {
                    kind: FlagKind::PossiblePlagiarism,
                    item,
                    other,
                    text,
                });
            }
        }
    }

    /// The pending and completed lab jobs. No more jobs are added once every row is graded.
    #[must_use]
    pub fn lab_jobs(&self) -> &[LabJob] {
        &self.scorer.labs.jobs
    }

    /// Records the result of a lab job.
    pub fn set_lab_result(&mut self, job: usize, result: LabResult) {
        self.scorer.labs.results.insert(job, result);
        for row in 0..self.graded_rows {
            if self.scored(row).iter().filter_map(|it| it.lab).any(|it| it.depends_on(job)) {
                self.refresh(row);
            }
        }
    }

    /// Returns a student's answer, mapped to the current version of the item.
    #[must_use]
    pub fn answer(&self, row: usize, item: usize) -> Option<&Answer> {
        Some(&self.scored(row).get(item)?.answer)
    }

    /// Returns a scenario that replays a student's solution to an exercise.
    #[must_use]
    pub fn replay(&self, row: usize, item: usize) -> Option<Scenario> {
        let ScoredAnswer { answer, task, .. } = self.scored(row).get(item)?;
        let row = &self.rows[row];
        let solution = answer.solution.as_ref()?;
        let Some(Activity::Exercise(material)) = &task.as_ref()?.activity else { return None };
        let actions = solution.actions(material.exercise.as_ref()?).ok()?;
        let signature = quorate_lesson::Submission { name: row.name.clone(), answers: Vec::new() };
        Some(material.with_submission(&signature, &actions, solution.end))
    }
}

//! Stage 5: scores a submission automatically, without the teacher's decisions.

use std::collections::BTreeMap;
use std::rc::Rc;

use quorate_core::{Language, Tick, tr};
use quorate_lesson::Timing;

use super::labs::{LabQueue, LabTicket};
use super::mark::{mark, mark_standalone};
use crate::ancestry::hash;
use crate::assignment::Mode;
use crate::catalog::Catalog;
use crate::error::Result;
use crate::gradebook::model::decisions::version_key;
use crate::gradebook::model::row::{Mark, MarkStatus};
use crate::gradebook::model::subject::{Item, Seen};
use crate::gradebook::store::folder::Case;
use crate::outline::{ItemOutline, MappedAnswer, question_hashes};
use crate::publish::PublishedAssignment;
use crate::student_copy::{Activity, StudentCopy, Task};
use crate::submission::{Answer, Submission};
use crate::variant::Variant;

/// The outcome of replaying a solution.
#[derive(Clone, Copy)]
pub(crate) struct Replay {
    /// The number of the student's actions.
    pub(crate) actions: usize,
    pub(crate) solved_at: Option<Tick>,
    pub(crate) digest: u64,
}

/// The automatic result for one item.
#[derive(Clone)]
pub(crate) struct ScoredAnswer {
    /// The answer, mapped to the current version of the assignment.
    pub(crate) answer: Answer,
    /// The item's ID in the submission, if that has the item.
    pub(crate) former_id: Option<String>,
    /// False if a change to the assignment may have affected the score.
    pub(crate) is_certain: bool,
    pub(crate) mark: Mark,
    /// The student's variant of the task, unless it could not be generated.
    pub(crate) task: Option<Rc<Task>>,
    pub(crate) variant: Option<usize>,
    pub(crate) timings: Vec<Timing>,
    pub(crate) replay: Option<Replay>,
    pub(crate) lab: Option<LabTicket>,
}

impl ScoredAnswer {
    fn is_for_other_variant(&self) -> bool {
        let activity = self.task.as_ref().and_then(|task| task.activity.as_ref());
        let Some(Activity::Exercise(material)) = activity else { return false };
        let both = material.exercise.as_ref().zip(self.answer.solution.as_ref());
        both.is_some_and(|(exercise, solution)| !solution.starts_like(exercise))
    }
}

#[derive(Clone)]
pub(crate) struct Scorer {
    /// The assignment, including its answer key.
    pub(crate) copy: StudentCopy,
    /// The revision hash of the student copy.
    pub(crate) revision: String,
    /// The hash of the outline, which unlike the revision does not depend on the points.
    pub(crate) version: String,
    /// The question and the points of each item, and of the whole assignment.
    pub(crate) seen: Vec<Seen>,
    pub(crate) total: Seen,
    /// The variants of each item.
    pub(crate) variants: Vec<Vec<Variant>>,
    pub(crate) labs: LabQueue,
    outline: Vec<ItemOutline>,
    is_standalone: bool,
    catalog: Catalog,
    language: Language,
    /// A cache of tasks, keyed by item and variant.
    tasks: BTreeMap<(usize, Option<usize>), Result<Rc<Task>>>,
}

impl Scorer {
    pub(crate) fn new(
        published: &PublishedAssignment,
        catalog: &Catalog,
        language: Language,
    ) -> Self {
        let copy = published.with_key().clone();
        let outline = published.student_copy().outline();
        let mut points = Vec::from_iter(copy.items.iter().map(|item| item.points));
        let seen = question_hashes(&outline).into_iter().zip(&points);
        let seen = seen.map(|(question, points)| Seen(question, *points)).collect();
        points.sort_unstable();
        Self {
            version: format!("{:x}", hash(&outline)),
            seen,
            total: Seen(hash(&points), copy.total()),
            revision: published.student_copy().revision(),
            variants: copy.items.iter().map(|item| item.variants(catalog)).collect(),
            labs: LabQueue::default(),
            outline,
            is_standalone: published.standalone.is_some(),
            catalog: *catalog,
            language,
            tasks: BTreeMap::new(),
            copy,
        }
    }

    /// Scores every item, using the variants for `student_id`.
    pub(crate) fn score(&mut self, submission: &Submission, student_id: &str) -> Vec<ScoredAnswer> {
        let answers = submission.map_to(&self.revision, &self.outline).into_iter().enumerate();
        let mut scores = Vec::new();
        for (item, mapped) in answers {
            let mut scored = self.score_item(item, mapped, student_id);
            // Another version has other variants, and nothing shows which one the student got.
            if submission.revision != self.revision && scored.is_for_other_variant() {
                let reason = tr!(
                    self.language,
                    "The solution is for a variant in another version of the assignment. Grade it \
                     with the definition that the student received."
                );
                scored.mark = Mark::unchecked(reason.to_owned());
            }
            scores.push(scored);
        }
        scores
    }

    /// Describes what the teacher can decide about a submission, or about a row without one.
    pub(crate) fn case(&self, submission: Option<&Submission>) -> Case {
        let items = self.seen.iter().map(|seen| Item { seen: Some(*seen), ..Item::default() });
        let mut case = Case { items: items.collect(), total: Some(self.total), ..Case::default() };
        let Some(submission) = submission else { return case };
        let answers = submission.map_to(&self.revision, &self.outline);
        for ((item, mapped), current) in case.items.iter_mut().zip(answers).zip(&self.outline) {
            item.id = match &mapped.former_id {
                Some(id) => Item::id_hash(id),
                None => Item::added_hash(&current.id),
            };
            item.is_lacking = mapped.former_id.is_none();
            item.answer = mapped.former_id.map_or(0, |id| submission.answer_hash(&id));
        }
        let versions = [&self.version, &self.revision];
        case.versions = versions.map(|version| version_key(&submission.revision, version)).into();
        case
    }

    fn score_item(&mut self, index: usize, mapped: MappedAnswer, student_id: &str) -> ScoredAnswer {
        let item = &self.copy.items[index];
        let variants = &self.variants[index];
        let answer = mapped.answer.unwrap_or_default();
        let solved_as = answer.solution.as_ref().and_then(|it| it.former_item.as_ref());
        let variant =
            self.copy.choose_variant(solved_as.unwrap_or(&item.id), student_id, variants.len());
        let task = self.tasks.entry((index, variant)).or_insert_with(|| {
            let variant = variant.map(|variant| &variants[variant]);
            item.task(variant, Mode::Practice, &self.catalog, self.language).map(Rc::new)
        });
        let (mark, judgment) = match task {
            Ok(task) if self.is_standalone => mark_standalone(task, &answer, self.language),
            Ok(task) => mark(task, &answer, self.language),
            Err(error) => (Mark::unchecked(error.render(self.language)), None),
        };
        let task = task.clone().ok();
        let lab = match task.as_ref().and_then(|task| task.activity.as_ref()) {
            Some(Activity::Lab { name, starter }) if mark.status == MarkStatus::Untested => {
                Some(self.labs.add(name, &answer.source, item.partial_credit.then_some(starter)))
            }
            _ => None,
        };
        let is_key_unseen = mapped.unseen_choices.iter().any(|(question, choice)| {
            item.questions[*question].key.as_ref().is_some_and(|key| key.correct.contains(choice))
        });
        ScoredAnswer {
            former_id: mapped.former_id,
            // The item ID selects the variant, so a forged ID could select a classmate's variant.
            is_certain: mapped.is_certain && !is_key_unseen && solved_as.and(variant).is_none(),
            answer,
            mark,
            task,
            variant,
            timings: judgment.as_ref().map_or_default(|it| it.timings.clone()),
            replay: judgment.map(|judgment| Replay {
                actions: judgment.actions.len(),
                solved_at: judgment.solved_at(),
                digest: judgment.world.digest(),
            }),
            lab,
        }
    }
}

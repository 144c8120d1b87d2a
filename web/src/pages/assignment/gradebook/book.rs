//! Grades the submissions in the background, and saves the teacher's decisions.

use std::cell::{Cell, Ref, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use quorate_assignment::backup::keys::DECISIONS;
use quorate_assignment::{
    Decision, Decisions, Error, Gradebook, LabJob, LabResult, Opened, PublishedAssignment,
    merge_backup, record_decisions, start_export_log,
};
use quorate_core::Language;
use yew::platform::spawn_local;
use yew::{hook, use_effect_with, use_state};

use super::inputs::{Sources, storage_key, to_input};
use super::visit;
use crate::lab_passes::tests_version;
use crate::pages::assignment::CATALOG;
use crate::pages::assignment::needs::builtin_content;
use crate::pages::assignment::publishing::TimeSlicer;
use crate::pages::assignment::store::{StorageSlot, notify};
use crate::platform::browser::{random_seed, remove_from_storage};

/// Pairs of a key and the text that the teacher entered. A later pair overrides an earlier one.
type Pairs = Vec<(String, String)>;

/// Cached results of the lab tests, which are slow to rerun, by storage key.
type LabResults = Vec<(String, LabResult)>;

fn slot(prefix: &str, assignment_key: &str) -> StorageSlot<Pairs> {
    StorageSlot::new(format!("{prefix}{assignment_key}"))
}

pub(super) fn decisions_slot(assignment_key: &str) -> StorageSlot<Pairs> {
    slot(DECISIONS, assignment_key)
}

fn lab_results_slot(assignment_key: &str) -> StorageSlot<LabResults> {
    StorageSlot::new(format!("quorate-lab-results-v2:{assignment_key}"))
}

pub(super) fn load(slot: &StorageSlot<Pairs>) -> Decisions {
    slot.get().map_or_default(Rc::unwrap_or_clone).into_iter().collect()
}

/// Notes that a gradebook has exported nothing. Call it before storing its first input.
pub(super) fn start(assignment_key: &str) {
    let slot = decisions_slot(assignment_key);
    let mut decisions = load(&slot);
    start_export_log(&mut decisions);
    slot.set(decisions.into_iter().collect());
}

/// Deletes the saved decisions and test results for an assignment.
pub(super) fn clear(assignment_key: &str) {
    for prefix in Gradebook::STORED {
        slot(prefix, assignment_key).remove();
    }
    visit::dates_slot(assignment_key).remove();
    lab_results_slot(assignment_key).remove();
    remove_from_storage(&format!("quorate-lab-results-v1:{assignment_key}"));
}

/// Gives a gradebook its saved decisions, without storing anything.
pub(super) fn open(assignment_key: &str, gradebook: &mut Gradebook) -> Opened {
    gradebook.open_stored(|prefix| load(&slot(prefix, assignment_key)), random_seed())
}

fn store(assignment_key: &str, writes: Vec<(&str, Decisions)>) {
    for (prefix, document) in writes {
        let slot = slot(prefix, assignment_key);
        if document.is_empty() {
            slot.remove();
        } else {
            slot.set(document.into_iter().collect());
        }
        // The remaining documents must serve again after a reload.
        if !decisions_slot(assignment_key).is_saved() {
            return;
        }
    }
}

/// Returns the storage key of a submitted program's result.
fn lab_key(job: &LabJob) -> String {
    job.cache_key(&[env!("CARGO_PKG_VERSION"), tests_version()].join(" "))
}

/// A shared handle to a gradebook. Two handles are equal if they point to the same gradebook.
#[derive(Clone)]
pub(super) struct GradebookHandle {
    gradebook: Rc<RefCell<Gradebook>>,
    decisions: StorageSlot<Pairs>,
    /// The stored decisions that the gradebook has applied.
    applied: Rc<RefCell<Decisions>>,
    lab_results: StorageSlot<LabResults>,
    /// The indexes of the lab jobs that have not run yet.
    pending_labs: Rc<RefCell<BTreeSet<usize>>>,
}

impl PartialEq for GradebookHandle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.gradebook, &other.gradebook)
    }
}

impl GradebookHandle {
    pub(super) fn read(&self) -> Ref<'_, Gradebook> {
        self.gradebook.borrow()
    }

    /// Applies and saves a decision.
    pub(super) fn decide(&self, row: usize, decision: Decision, text: &str) {
        let changes = self.gradebook.borrow_mut().decide(row, decision, text);
        self.save(changes);
    }

    /// Applies and saves the decision about a group of rows.
    pub(super) fn decide_group(&self, changes: &Decisions) {
        self.gradebook.borrow_mut().restore(changes.clone());
        while self.gradebook.borrow_mut().step() {}
        self.save(changes.clone());
    }

    /// Applies the decisions that another tab or an import has stored.
    pub(super) fn catch_up(&self) {
        let mut stored = load(&self.decisions);
        if let Some(unsaved) = self.decisions.take_displaced() {
            // Both tabs may have edited the same version, so each edit needs its own.
            let mut edits = unsaved.into_iter().collect();
            record_decisions(&mut edits, random_seed());
            merge_backup(&mut stored, &edits, false, random_seed());
            self.decisions.set(stored.clone().into_iter().collect());
        }
        let applied = self.applied.replace(stored.clone());
        if applied == stored {
            return;
        }
        // An empty text withdraws a decision that is no longer stored.
        let withdrawn = applied.into_keys().map(|key| (key, String::new()));
        self.gradebook.borrow_mut().restore(withdrawn.chain(stored).collect());
        while self.gradebook.borrow_mut().step() {}
        notify();
    }

    /// Starts a new version of each changed decision, which a spreadsheet's records then name.
    pub(super) fn record_versions(&self) {
        let mut decisions = load(&self.decisions);
        record_decisions(&mut decisions, random_seed());
        if decisions != load(&self.decisions) {
            self.decisions.set(decisions.into_iter().collect());
            self.catch_up();
        }
    }

    fn save(&self, changes: Decisions) {
        self.applied.borrow_mut().extend(changes.clone());
        let mut decisions = load(&self.decisions);
        decisions.extend(changes);
        self.decisions.set(decisions.into_iter().collect());
    }

    pub(super) fn pending_labs(&self) -> Ref<'_, BTreeSet<usize>> {
        self.pending_labs.borrow()
    }

    /// Records and saves the result of a lab job.
    pub(super) fn set_lab_result(&self, job: usize, result: LabResult) {
        self.gradebook.borrow_mut().set_lab_result(job, result.clone());
        self.pending_labs.borrow_mut().remove(&job);
        let mut results = self.lab_results.get().map_or_default(Rc::unwrap_or_clone);
        results.extend(self.read().lab_jobs().get(job).map(|job| (lab_key(job), result)));
        self.lab_results.set(results);
    }

    /// Skips a lab job after its worker has crashed. The job is retried when the page is reloaded.
    pub(super) fn skip_lab(&self, job: usize, reason: &str) {
        let result = LabResult::Failed {
            reason: reason.into(),
            passed: 0,
            total: 1,
            unchecked: 1,
            not_reached: 0,
        };
        self.gradebook.borrow_mut().set_lab_result(job, result);
        self.pending_labs.borrow_mut().remove(&job);
        notify();
    }

    fn restore_lab_results(&self) {
        let results = self.lab_results.get().map_or_default(Rc::unwrap_or_clone);
        let (results, mut gradebook) = (BTreeMap::from_iter(results), self.gradebook.borrow_mut());
        for job in 0..gradebook.lab_jobs().len() {
            match results.get(&lab_key(&gradebook.lab_jobs()[job])) {
                Some(result) => gradebook.set_lab_result(job, result.clone()),
                None => _ = self.pending_labs.borrow_mut().insert(job),
            }
        }
    }

    /// Returns false if the lab results would be lost on a page reload.
    pub(super) fn can_resume(&self) -> bool {
        self.lab_results.is_saved()
    }

    /// Returns false if the scores would be lost on a page reload.
    pub(super) fn is_saved(&self) -> bool {
        self.decisions.is_saved()
    }

    /// Reads the clock. Returns true if a download has become fresh, or is no longer.
    pub(super) fn update_time(&self) -> bool {
        visit::set_time(&mut self.gradebook.borrow_mut())
    }
}

#[derive(Clone)]
pub(super) enum GradingState {
    /// The number of graded rows and the total number of rows.
    Running((usize, usize)),
    Failed(Error),
    Done(GradebookHandle),
}

/// Grades the submissions. Grading restarts whenever an argument changes.
#[hook]
pub(super) fn use_grading(
    published: &Rc<PublishedAssignment>,
    sources: &Rc<Sources>,
    language: Language,
) -> GradingState {
    let state = use_state(|| GradingState::Running((0, 0)));
    let setter = state.setter();
    use_effect_with(
        (published.clone(), sources.clone(), language),
        move |(published, sources, _)| {
            let (published, sources, (slicer, cancel)) =
                (published.clone(), sources.clone(), TimeSlicer::new());
            spawn_local(async move {
                grade(&published, &sources, language, slicer, |it| setter.set(it)).await;
            });
            cancel
        },
    );
    (*state).clone()
}

type Reading = (PublishedAssignment, Sources, Language, Gradebook);

thread_local! {
    /// The last reading of sources that include a spreadsheet, until it is needed again.
    static READING: Cell<Option<Reading>> = const { Cell::new(None) };
}

/// Reads the sources. After an import, both the report and the grader ask for the same ones, and a
/// large spreadsheet takes seconds.
pub(super) fn read(
    published: &PublishedAssignment,
    sources: &Sources,
    language: Language,
) -> Result<Gradebook, Error> {
    if let Some((known, known_sources, known_language, gradebook)) = READING.take()
        && (&known, &known_sources, known_language) == (published, sources, language)
    {
        return Ok(gradebook);
    }
    let inputs = sources.iter().map(to_input).collect();
    let gradebook = Gradebook::new(published, inputs, &CATALOG, language)?;

    // The report does not wait for the protocols, without which a link can look damaged.
    if sources.iter().any(|(.., imports_scores)| *imports_scores) && builtin_content().are_met() {
        READING.set(Some((published.clone(), sources.clone(), language, gradebook.clone())));
    }
    Ok(gradebook)
}

async fn grade(
    published: &PublishedAssignment,
    sources: &Sources,
    language: Language,
    mut slicer: TimeSlicer,
    set: impl Fn(GradingState),
) -> Option<()> {
    let gradebook = read(published, sources, language);
    let mut gradebook = gradebook.map_err(|error| set(GradingState::Failed(error))).ok()?;
    let key = storage_key(&published.student_copy().id);
    let decisions = decisions_slot(&key);
    gradebook.withhold_missing();
    visit::set_time(&mut gradebook);
    let Opened { decisions: applied, writes } = open(&key, &mut gradebook);
    store(&key, writes);
    while gradebook.step() {
        slicer.checkpoint(|| set(GradingState::Running(gradebook.progress()))).await?;
    }
    let book = GradebookHandle {
        gradebook: Rc::new(RefCell::new(gradebook)),
        decisions,
        applied: Rc::new(RefCell::new(applied)),
        lab_results: lab_results_slot(&key),
        pending_labs: Rc::default(),
    };
    book.restore_lab_results();
    set(GradingState::Done(book));
    Some(())
}

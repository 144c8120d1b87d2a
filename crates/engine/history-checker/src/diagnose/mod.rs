//! Checks a history file and explains the result, using the file's line numbers and process names.
//!
//! The CLI and the web app both display a [`Diagnosis`], which does not depend on the model's
//! types.

mod excerpt;
mod failure;
mod operation;
mod text;

use std::rc::Rc;

use crate::linear::{Bounds, Check, CheckProgress, LinearizationPoint, Verdict};
use crate::model::{HistoryOf, Model};
use crate::read::{HistoryVisitor, ParsedHistory};
pub use excerpt::Excerpt;
pub use failure::Failure;
pub use operation::{Operation, Role, WindowEntry};

/// The maximum display length of an operation or a value, in characters.
const TEXT_MAX: usize = 120;

/// The result of checking every key of a history.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Diagnosis {
    /// The verdict. It is `Unknown` if nothing was checked, or if skipped input could change it.
    pub verdict: Verdict,
    /// The verdict that the search returned, before any downgrade to `Unknown`.
    pub search_verdict: Verdict,
    /// The number of search steps taken to reach the verdict.
    pub steps: u64,
    /// A valid linearization, if the verdict is `Yes`.
    pub linearization: Vec<LinearizationPoint>,
    /// The failing keys in order of discovery, if the verdict is `No`.
    pub failures: Vec<Failure>,
    /// The number of keys.
    pub keys: usize,
    /// The number of keys that were still undecided when the search stopped.
    pub undecided_keys: usize,
}

/// An incremental checker for a history file. It does not stop at the first failing key.
pub struct Diagnoser {
    history: Rc<ParsedHistory>,
    search: Box<dyn KeySearch>,
    failures: Vec<Failure>,
}

/// A type-erased [`Check`], so that the diagnoser does not depend on the model.
trait KeySearch {
    fn advance(&mut self, steps: u64) -> Option<Verdict>;
    fn progress(&self) -> CheckProgress;
    fn verdict(&self) -> Option<Verdict>;
    fn order(&self) -> Vec<LinearizationPoint>;
    /// Describes the current violation, if any.
    fn failure(&self) -> Option<Failure>;
    fn skip_failing_key(&mut self);
}

impl<M: Model> KeySearch for (M, Check<M>) {
    fn advance(&mut self, steps: u64) -> Option<Verdict> {
        self.1.advance(steps)
    }

    fn progress(&self) -> CheckProgress {
        self.1.progress()
    }

    fn verdict(&self) -> Option<Verdict> {
        self.1.verdict()
    }

    fn order(&self) -> Vec<LinearizationPoint> {
        self.1.report().order
    }

    fn failure(&self) -> Option<Failure> {
        Failure::new(&self.0, &self.1)
    }

    fn skip_failing_key(&mut self) {
        self.1.skip_failing_key();
    }
}

struct SearchFactory(Bounds);

impl HistoryVisitor for SearchFactory {
    type Output = Box<dyn KeySearch>;

    fn visit<M: Model + 'static>(self, model: &M, history: &HistoryOf<M>) -> Self::Output {
        Box::new((model.clone(), Check::new(model.clone(), history, self.0)))
    }
}

impl Diagnoser {
    /// Prepares the check. All keys share the step and memory limits in `bounds`.
    #[must_use]
    pub fn new(history: Rc<ParsedHistory>, bounds: Bounds) -> Self {
        let search = history.history.accept(SearchFactory(bounds));
        Self { history, search, failures: Vec::new() }
    }

    /// Runs for up to `steps` steps, stopping early if a key fails. Returns true if the check is
    /// finished.
    pub fn advance(&mut self, steps: u64) -> bool {
        let verdict = self.search.advance(steps);
        if verdict == Some(Verdict::No) {
            self.failures.extend(self.search.failure());
            self.search.skip_failing_key();
        }
        matches!(verdict, Some(Verdict::Yes | Verdict::Unknown))
    }

    /// The progress so far.
    #[must_use]
    pub fn progress(&self) -> CheckProgress {
        self.search.progress()
    }

    /// The results so far. A violation is included even if its explanation has not been fully
    /// minimized.
    #[must_use]
    pub fn diagnosis(&self) -> Diagnosis {
        let (progress, unfinished) = (self.search.progress(), self.search.failure());
        let undecided_keys =
            progress.keys - progress.decided_keys - usize::from(unfinished.is_some());
        let mut failures: Vec<_> = self.failures.iter().cloned().chain(unfinished).collect();
        let (search_verdict, steps) = match failures.first() {
            Some(first) => (Verdict::No, first.steps),
            None => (self.search.verdict().unwrap_or(Verdict::Unknown), progress.steps),
        };
        let verdict = self.history.summary.qualify(search_verdict);
        if verdict != Verdict::No {
            failures.clear();
        }
        let linearization = if verdict == Verdict::Yes { self.search.order() } else { Vec::new() };
        let keys = progress.keys;
        Diagnosis { verdict, search_verdict, steps, linearization, failures, keys, undecided_keys }
    }
}

impl Diagnosis {
    /// The failing keys, ordered by the position of their first violation in the history.
    #[must_use]
    pub fn failures_in_order(&self) -> Vec<&Failure> {
        let mut failures: Vec<_> = self.failures.iter().collect();
        failures.sort_by_key(|failure| failure.witness.last().copied());
        failures
    }
}

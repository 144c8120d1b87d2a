//! The linearizability checker, which searches each key's subhistory in round-robin order.

use quorate_core::{CompactSort, StableHash};

use super::explain::{Explainer, ValidOrder};
use super::partition::by_key;
use super::report::linearization_points;
use super::{
    ConsistencyReport, LinearizationPoint, Partition, Precedence, Search, Shortcuts, Verdict,
};
use crate::model::{HistoryOf, Model, Unpartitioned};

/// Resource limits for a check.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Bounds {
    /// The maximum number of search steps (operations tried).
    pub steps: u64,
    /// The approximate memory limit in bytes.
    pub memory: usize,
    /// The maximum number of steps spent minimizing an explanation, or 0 for no explanation.
    /// Locating the first invalid response may take longer, in proportion to the search itself.
    pub explanation_steps: u64,
}

impl Default for Bounds {
    fn default() -> Self {
        Self { steps: 20_000_000, memory: 512 << 20, explanation_steps: 100_000 }
    }
}

/// The progress of a check.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub struct CheckProgress {
    /// The number of steps taken.
    pub steps: u64,
    /// The number of keys.
    pub keys: usize,
    /// The number of keys that were proven linearizable, or skipped after a violation.
    pub decided_keys: usize,
    /// The approximate memory use in bytes.
    pub memory: usize,
}

/// Each key's step budget in the first round. It doubles every round.
const FIRST_BUDGET: u64 = 1_000;
/// The number of steps between checks of the memory limit.
pub(super) const MEMORY_CHECK_INTERVAL: u64 = 4_096;

/// An incremental check. The web app advances it a little in each frame, and the CLI runs it to
/// completion. Drop it to cancel.
///
/// ```
/// use quorate_history_checker::{Bounds, Call, Check, History, Register, RegisterInput,
/// RegisterOutput}; use quorate_history_checker::Verdict;
///
/// let write = |invoked, value| Call {
///     process: 0,
///     invoked,
///     returned: Some(invoked + 1),
///     input: RegisterInput::Write(value),
///     output: Some(RegisterOutput::Done),
/// };
/// let read = Call {
///     process: 1,
///     invoked: 6,
///     returned: Some(7),
///     input: RegisterInput::Read,
///     output: Some(RegisterOutput::Value(Some(1))),
/// };
/// let history = History::new(vec![write(0, 1), write(2, 2), read]);
/// let mut check = Check::new(Register, &history, Bounds::default());
/// while check.advance(1_000).is_none() {}
/// let report = check.report();
/// assert_eq!(report.verdict, Verdict::No);
/// assert_eq!(report.contradiction.expect("not linearizable").conflicting_calls, [0, 1, 2]);
/// ```
#[derive(Clone)]
pub struct Check<M: Model> {
    model: M,
    history: HistoryOf<M>,
    bounds: Bounds,
    precedence: Precedence,
    tasks: Vec<KeyTask<M>>,
    /// The index of the current task.
    current_task: usize,
    remaining_steps: u64,
    budget: u64,
    /// The total step count of all tasks. It is cached because summing over the tasks is too slow
    /// for the hot path: there can be as many tasks as operations.
    steps: u64,
    memory: usize,
    decided_keys: usize,
    verdict: Option<Verdict>,
    /// The minimizer that explains a violation.
    explainer: Option<Explainer<M>>,
}

/// The search for one key.
#[derive(Clone)]
struct KeyTask<M: Model> {
    key: M::Key,
    calls: Vec<usize>,
    search: Search<M>,
    /// True if the key's subhistory is linearizable, or if the key was skipped after a violation.
    is_decided: bool,
    memory: usize,
}

impl<M: Model> KeyTask<M> {
    /// A key's cache can take megabytes, so only the key whose turn it is keeps one.
    fn free_cache(&mut self) {
        self.search.partition.interned_model.clear_cache();
        self.memory = self.search.memory();
    }
}

impl<M: Model> Check<M> {
    /// Creates a linearizability check for a history.
    #[must_use]
    pub fn new(model: M, history: &HistoryOf<M>, bounds: Bounds) -> Self {
        Self::with_order(model, history, bounds, Precedence::RealTime, Shortcuts::On)
    }

    /// Like [`Self::new`], but the search tries every open operation, and does not reason about
    /// values. It can take many more steps to reach the same verdict.
    #[must_use]
    pub fn without_shortcuts(model: M, history: &HistoryOf<M>, bounds: Bounds) -> Self {
        Self::with_order(model, history, bounds, Precedence::RealTime, Shortcuts::Off)
    }

    fn with_order(
        model: M,
        history: &HistoryOf<M>,
        bounds: Bounds,
        precedence: Precedence,
        shortcuts: Shortcuts,
    ) -> Self {
        let task = |(key, calls): (M::Key, Vec<usize>)| {
            let is_relaxed = |_| false;
            let partition =
                Partition::new(model.clone(), history, &calls, &is_relaxed, precedence, shortcuts);
            let search = Search::new(partition);
            let mut task = KeyTask { key, calls, search, is_decided: false, memory: 0 };
            task.free_cache();
            task
        };
        let tasks = Vec::from_iter(by_key(&model, history).into_iter().map(task));
        Self {
            memory: tasks.iter().map(|task| task.memory).sum(),
            tasks,
            model,
            history: history.clone(),
            bounds,
            precedence,
            current_task: 0,
            remaining_steps: FIRST_BUDGET,
            budget: FIRST_BUDGET,
            steps: 0,
            decided_keys: 0,
            verdict: None,
            explainer: None,
        }
    }

    /// Runs for up to `steps` steps. Returns the verdict once the search has finished and any
    /// violation has been explained.
    pub fn advance(&mut self, steps: u64) -> Option<Verdict> {
        let mut remaining_steps = steps;
        while self.verdict.is_none() && remaining_steps > 0 {
            remaining_steps -= self.search(remaining_steps).min(remaining_steps);
        }
        if let Some(explainer) = &mut self.explainer {
            explainer.advance(&self.history, remaining_steps);
        }
        if self.is_finished() { self.verdict } else { None }
    }

    /// Runs to completion.
    #[must_use]
    pub fn finish(mut self) -> ConsistencyReport<M::Key> {
        while self.advance(u64::MAX).is_none() {}
        self.report()
    }

    /// Returns true if the search and the explanation are both finished.
    #[must_use]
    pub fn is_finished(&self) -> bool {
        self.verdict.is_some() && self.explainer.as_ref().is_none_or(Explainer::is_finished)
    }

    /// The verdict, if known. The explanation may still be in progress.
    #[must_use]
    pub const fn verdict(&self) -> Option<Verdict> {
        self.verdict
    }

    /// After a violation, skips the failing key and resumes the search on the remaining keys,
    /// within the same bounds. The verdict and the report then cover only the remaining keys.
    pub fn skip_failing_key(&mut self) {
        if self.verdict == Some(Verdict::No)
            && let Some(task) = self.tasks.get_mut(self.current_task)
        {
            (task.is_decided, self.verdict, self.explainer) = (true, None, None);
            self.decided_keys += 1;
        }
    }

    /// The history indices of the calls on the failing key, if there is a violation.
    pub(crate) fn failing_calls(&self) -> &[usize] {
        let task = self.tasks.get(self.current_task).filter(|_| self.verdict == Some(Verdict::No));
        task.map_or(&[], |task| &task.calls)
    }

    /// How far the failing key is known to be linearizable, if there is a violation.
    pub(crate) fn valid_order(&self) -> Option<&ValidOrder> {
        self.explainer.as_ref()?.valid_order.as_ref()
    }

    /// The progress so far.
    #[must_use]
    pub fn progress(&self) -> CheckProgress {
        CheckProgress {
            steps: self.steps,
            keys: self.tasks.len(),
            decided_keys: self.decided_keys,
            memory: self.memory,
        }
    }

    /// The history being checked.
    #[must_use]
    pub const fn history(&self) -> &HistoryOf<M> {
        &self.history
    }

    /// Returns the results so far. The verdict is `Unknown` until the search finishes.
    #[must_use]
    pub fn report(&self) -> ConsistencyReport<M::Key> {
        let verdict = self.verdict.unwrap_or(Verdict::Unknown);
        let precedence = if verdict == Verdict::Yes { self.linearization() } else { Vec::new() };
        let contradiction =
            self.explainer.as_ref().map(|explainer| explainer.report(&self.history));
        ConsistencyReport { verdict, steps: self.steps, order: precedence, contradiction }
    }

    /// Advances the current task and returns the number of steps taken.
    fn search(&mut self, max_steps: u64) -> u64 {
        let has_other_keys = self.tasks.len() > 1;
        let Some(task) = self.tasks.get_mut(self.current_task) else {
            return self.end_round();
        };
        if task.is_decided || self.remaining_steps == 0 {
            if has_other_keys {
                self.memory -= task.memory;
                task.free_cache();
                self.memory += task.memory;
            }
            self.current_task += 1;
            self.remaining_steps = self.budget;
            return 0;
        }
        let allowed = self.bounds.steps.saturating_sub(self.steps);
        let slice = max_steps.min(self.remaining_steps).min(MEMORY_CHECK_INTERVAL).min(allowed);
        let before = task.search.steps();
        let result = task.search.advance(slice);
        let taken = task.search.steps() - before;
        self.remaining_steps -= taken.min(self.remaining_steps);
        self.steps += taken;
        self.memory -= task.memory;
        task.memory = task.search.memory();
        self.memory += task.memory;
        match result {
            Some(true) => (task.is_decided, self.decided_keys) = (true, self.decided_keys + 1),
            Some(false) => self.record_violation(),
            None => {
                if slice == allowed || self.memory > self.bounds.memory {
                    self.verdict = Some(Verdict::Unknown);
                }
            }
        }
        taken
    }

    /// Ends a round and doubles the budget of the unfinished tasks.
    fn end_round(&mut self) -> u64 {
        if self.decided_keys == self.tasks.len() {
            self.verdict = Some(Verdict::Yes);
        }
        self.budget = self.budget.saturating_mul(2);
        self.remaining_steps = self.budget;
        self.current_task = 0;
        0
    }

    /// Records that the current key, and therefore the whole history, is not linearizable.
    fn record_violation(&mut self) {
        self.verdict = Some(Verdict::No);
        let Some(task) = self.tasks.get(self.current_task) else { return };
        let (model, key) = (self.model.clone(), task.key.clone());
        self.explainer = Some(Explainer::new(
            model,
            key,
            &self.history,
            &task.calls,
            &task.search,
            self.precedence,
            self.bounds,
        ));
    }

    /// Merges the linearizations of all keys into one total order.
    fn linearization(&self) -> Vec<LinearizationPoint> {
        let mut precedence = Vec::with_capacity(self.history.len());
        for task in &self.tasks {
            let operations = task.search.order();
            let calls = operations.iter().filter_map(|number| {
                task.search.partition.operations.get(*number as usize).map(|it| it.call)
            });
            precedence.extend(linearization_points(&self.history, calls));
        }
        // The sort is stable, so points with the same key and timestamp keep their order.
        precedence.compact_sort_by_key(|point| point.at);
        precedence
    }
}

/// Creates a check for *sequential consistency* (Lamport, 1979): whether some total order of the
/// operations produces the observed results and respects each process's program order. Real time is
/// ignored, so reads may be arbitrarily stale.
///
/// Sequential consistency is not compositional: two keys can each be consistent while the whole
/// history is not. The search must therefore cover all keys at once, so it is more expensive and
/// more likely to return `Unknown`. Linearizability implies sequential consistency. An operation
/// that never returned may take effect even after operations that the same process invoked later.
/// In the report, the order of the linearization points is meaningful, but their timestamps are
/// not.
#[must_use]
pub fn sequential<M: Model>(
    model: M,
    history: &HistoryOf<M>,
    bounds: Bounds,
) -> Check<Unpartitioned<M>> {
    let calls = history.calls().to_vec();
    Check::with_order(
        Unpartitioned(model),
        &HistoryOf::<Unpartitioned<M>>::new(calls),
        bounds,
        Precedence::Process,
        Shortcuts::On,
    )
}

/// Runs a linearizability check to completion.
#[must_use]
pub fn check<M: Model>(
    model: M,
    history: &HistoryOf<M>,
    bounds: Bounds,
) -> ConsistencyReport<M::Key> {
    Check::new(model, history, bounds).finish()
}

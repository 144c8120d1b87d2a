//! Parallel breadth-first search.
//!
//! Worker threads expand batches of frontier states, and the calling thread records the results in
//! frontier order. The statistics, verdicts and counterexample are therefore the same as in a
//! single-threaded search. Nodes are not `Send`, so each worker rebuilds the states with its own
//! [`Expander`].

use std::collections::VecDeque;
use std::ops::Range;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::mpsc::{Receiver, Sender, channel};

use quorate_core::Text;

use super::Exploration;
use crate::expander::{Expander, Successor};
use crate::limits::{Bound, Limits, Progress, Search, Status};
use crate::predecessors::Predecessors;
use crate::space::StateSpace;

/// The minimum and maximum number of transitions in a batch. A batch below the minimum is not worth
/// sending to another thread. Consecutive states share many node states, so large batches reduce
/// duplicate work across workers.
const BATCH_SIZE_RANGE: [usize; 2] = [1_024, 16_384];
/// The number of batches queued per worker to keep it busy.
const BATCHES_PER_WORKER: usize = 3;
/// The number of states that the calling thread expands per iteration when the frontier is too
/// small to fill a batch.
const SEQUENTIAL_STATES: u64 = 64;

/// A batch of states to expand. In a breadth-first search, frontier states have consecutive
/// numbers.
struct Batch {
    numbers: Range<u32>,
    predecessors: Predecessors,
}

#[derive(Default)]
struct BatchResult {
    successors: Vec<Successor>,
    /// The range of `successors` for each state in the batch.
    ranges: Vec<Range<usize>>,
    /// True if some transitions were skipped because a state had too many.
    truncated: bool,
    /// True if a handler would have acted differently at a later time.
    depends_on_clock: bool,
    /// True if the worker reached the memory limit before it finished the batch.
    is_out_of_memory: bool,
    /// The properties that the worker's monitor has skipped, with the reasons.
    skipped: Vec<(usize, Text)>,
    /// The worker's memory usage.
    bytes: u64,
}

/// The calling thread's handle to a worker.
struct Worker {
    batches: Sender<Batch>,
    results: Receiver<BatchResult>,
    bytes: u64,
}

impl Exploration {
    /// Runs the search on `threads` threads until it ends or `should_continue` returns false.
    /// `space` must return the state space that was passed to [`Exploration::new`].
    ///
    /// Multiple threads are used only for a breadth-first search without liveness checking, and
    /// only while the frontier is large enough to split into batches.
    pub fn run(
        &mut self,
        threads: u16,
        space: &(dyn Fn() -> StateSpace + Sync),
        mut should_continue: impl FnMut(Progress) -> bool,
    ) -> Status {
        let is_parallel = threads > 1
            && self.limits.search == Search::BreadthFirst
            && self.graph.is_none()
            && self.expander.system.config.has_exact_fingerprints;
        if !is_parallel {
            self.coordinate(&mut [], &mut should_continue);
            return self.status;
        }
        let (limits, is_done) = (self.limits, &AtomicBool::new(false));
        #[allow(clippy::disallowed_methods, reason = "the result does not depend on the schedule")]
        std::thread::scope(|scope| {
            let spawn = |_| {
                let ((batches, inbox), (outbox, results)) = (channel(), channel());
                scope.spawn(move || run_worker(space, limits, &inbox, &outbox, is_done));
                Worker { batches, results, bytes: 0 }
            };
            let mut workers: Vec<Worker> = (0..threads).map(spawn).collect();
            self.coordinate(&mut workers, &mut should_continue);
            is_done.store(true, Relaxed);
        });
        self.status
    }

    /// Assigns batches to the workers round-robin, and records the results in the same order.
    fn coordinate(
        &mut self,
        workers: &mut [Worker],
        should_continue: &mut impl FnMut(Progress) -> bool,
    ) {
        // `outstanding` lists the worker of each unfinished batch. `assigned` counts the states in
        // those batches.
        let (mut outstanding, mut assigned) = (VecDeque::new(), 0);
        let batches = BATCHES_PER_WORKER * workers.len();
        let mut round_robin = (0..workers.len()).cycle();
        while self.status == Status::Running && should_continue(self.progress) {
            let batch_len = self.batch_len(batches);
            while outstanding.len() < batches
                && assigned + batch_len <= self.frontier.len()
                && let Some(worker) = round_robin.next()
            {
                let first = self.frontier[assigned].number;
                let numbers = first..first + batch_len as u32;
                let batch = Batch { numbers, predecessors: self.predecessors.clone() };
                workers[worker].batches.send(batch).expect("the worker should be running");
                outstanding.push_back(worker);
                assigned += batch_len;
            }
            let mut sequential_states = SEQUENTIAL_STATES;
            if let Some(worker) = outstanding.pop_front() {
                let result = workers[worker].results.recv().expect("the worker should be running");
                assigned -= result.ranges.len();
                workers[worker].bytes = result.bytes;
                self.record_batch(&result);
                sequential_states = 0;
            }
            self.advance(sequential_states);
            self.progress.bytes += workers.iter().map(|worker| worker.bytes).sum::<u64>();
            if self.status == Status::Running && !self.has_room(self.progress.bytes) {
                self.status = Status::Bounded(Bound::Bytes);
            }
        }
    }

    /// Returns the number of states per batch, aiming to split the frontier into `batches` batches.
    fn batch_len(&self, batches: usize) -> usize {
        let expanded = self.progress.distinct - self.frontier.len() as u64;
        let transitions_per_state = (self.progress.generated / expanded.max(1)).max(1) as usize;
        let [min, max] = BATCH_SIZE_RANGE.map(|it| it.div_ceil(transitions_per_state));
        (self.frontier.len() / batches.max(1)).clamp(min, max)
    }

    fn record_batch(&mut self, result: &BatchResult) {
        self.expander.system.cache.truncated |= result.truncated;
        self.expander.system.cache.depends_on_clock |= result.depends_on_clock;
        for (property, reason) in &result.skipped {
            self.expander.system.checker.record_skip(*property, *reason);
        }
        for range in &result.ranges {
            if self.status == Status::Running
                && let Some(from) = self.frontier.pop_front()
            {
                self.record_successors(from, &result.successors[range.clone()]);
            }
        }
        if result.is_out_of_memory && self.status == Status::Running {
            self.status = Status::Bounded(Bound::Bytes);
        }
    }
}

/// Expands batches until the search ends.
fn run_worker(
    space: &dyn Fn() -> StateSpace,
    limits: Limits,
    batches: &Receiver<Batch>,
    results: &Sender<BatchResult>,
    is_done: &AtomicBool,
) {
    let mut expander = None;
    for batch in batches {
        let expander = expander.get_or_insert_with(|| Expander::new(space(), limits));
        let mut result = BatchResult::default();
        for number in batch.numbers {
            if is_done.load(Relaxed) {
                return;
            }
            let start = result.successors.len();
            expander.expand(&batch.predecessors, number, &mut result.successors);
            result.is_out_of_memory = expander.system.cache.is_out_of_memory;
            if result.is_out_of_memory {
                break;
            }
            result.ranges.push(start..result.successors.len());
        }
        (result.truncated, result.bytes) = (expander.system.cache.truncated, expander.bytes());
        result.depends_on_clock = expander.system.cache.depends_on_clock;
        result.skipped.clone_from(&expander.system.checker.skipped);
        if results.send(result).is_err() {
            return;
        }
    }
}

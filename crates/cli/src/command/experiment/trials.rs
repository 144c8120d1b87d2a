//! Runs an experiment's trials in parallel.

use std::sync::Mutex;
use std::sync::atomic::{AtomicU32, Ordering};
use std::thread;

use quorate_core::phrase;
use quorate_experiment::{ExperimentRun, Plan, Sample, TRIALS_MAX};

use super::RunOptions;
use crate::arguments::GlobalOptions;
use crate::interrupt;
use crate::progress::Progress;
use crate::stopwatch::Stopwatch;

/// Runs the cases (combinations of settings) in order and calls `on_case` after each one. If the
/// time limit or Ctrl+C stops the experiment, the last case includes only the trials completed so
/// far. The results do not depend on thread scheduling.
pub(super) fn run_trials(
    run: &mut ExperimentRun,
    options: &RunOptions,
    globals: &GlobalOptions,
    on_case: &mut dyn FnMut(&ExperimentRun, usize, &Progress),
) {
    let stop_condition = StopCondition { started: Stopwatch::start(), seconds: options.seconds };
    let trials = run.plan().trials();
    let total = trials.iter().map(|trials| u64::from(*trials)).sum();
    let mut display =
        TrialProgress { done: 0, progress: Progress::new(globals, phrase!("trials"), Some(total)) };
    for (case, trials) in trials.into_iter().enumerate() {
        let progress = run.progress();
        if stop_condition.is_met() || progress.hit_memory_limit {
            break;
        }
        let remaining = TRIALS_MAX.saturating_sub(progress.done);
        let trials = trials.min(u32::try_from(remaining).unwrap_or(u32::MAX));
        let samples =
            run_case(run.plan(), case, trials, options.jobs.jobs, &stop_condition, &mut display);
        run.add_samples(case, samples);
        on_case(run, case, &display.progress);
    }
}

/// The stop condition: a time limit or Ctrl+C.
struct StopCondition {
    started: Stopwatch,
    seconds: Option<u64>,
}

impl StopCondition {
    fn is_met(&self) -> bool {
        let is_timed_out =
            self.seconds.is_some_and(|limit| self.started.elapsed().as_secs() >= limit);
        is_timed_out || interrupt::is_requested()
    }
}

/// Runs the trials of one case and returns their samples in order. If a trial is skipped, the
/// samples from all later trials are discarded. Keeping them would bias the result toward fast
/// trials, which finish first.
fn run_case(
    plan: &dyn Plan,
    case: usize,
    trials: u32,
    jobs: usize,
    stop_condition: &StopCondition,
    display: &mut TrialProgress,
) -> Vec<Option<Sample>> {
    let next = AtomicU32::new(0);
    let done = Mutex::new((Vec::new(), display));
    let worker = || {
        while !stop_condition.is_met() {
            let index = next.fetch_add(1, Ordering::Relaxed);
            if index >= trials {
                break;
            }
            let sample = plan.trial(case, index);
            if let Ok(mut done) = done.lock() {
                done.0.push((index, sample));
                done.1.increment();
            }
        }
    };
    thread::scope(|scope| {
        for _ in 1..jobs {
            scope.spawn(worker);
        }
        worker();
    });
    let mut samples = done.into_inner().map_or_default(|(samples, _)| samples);
    samples.sort_by_key(|(index, _)| *index);
    let in_order = (0..).zip(samples).take_while(|(position, (index, _))| position == index);
    in_order.map(|(_, (_, sample))| sample).collect()
}

/// Displays the number of completed trials.
struct TrialProgress {
    done: u64,
    progress: Progress,
}

impl TrialProgress {
    fn increment(&mut self) {
        self.done += 1;
        self.progress.update(self.done, String::new);
    }
}

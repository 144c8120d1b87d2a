//! Runs the lab tests for a series of solutions on all threads, and estimates the remaining time.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use indicatif::HumanDuration;
use quorate_core::{phrase, text, tr};
use quorate_guided_labs::{Step, TestPlan, TestReport, Tester};

use super::{GlobalOptions, Options};
use crate::interrupt;
use crate::language::language;
use crate::out::note;
use crate::parallel::for_each_parallel;
use crate::progress::Progress;
use crate::stopwatch::Stopwatch;

/// The number of events between checks for Ctrl+C.
const INTERRUPT_CHECK_INTERVAL: u64 = 2_000;
/// Estimates are printed as notes, so that they also appear in a log file.
const FIRST_ESTIMATE: Duration = Duration::from_secs(5);
const ESTIMATE_INTERVAL: Duration = Duration::from_secs(60);

/// Identifies the tests and the simulator that runs them.
pub(super) fn tests_version() -> String {
    format!("{} {}", quorate_guided_labs::tests_version(), env!("QUORATE_SOURCE_HASH"))
}

pub(super) struct TestBatch<'a> {
    options: &'a Options,
    globals: &'a GlobalOptions,
    /// The number of solutions without a saved result.
    count: usize,
    tested: usize,
    started: Stopwatch,
    next_estimate: Duration,
}

impl<'a> TestBatch<'a> {
    /// Starts a batch of `total` solutions, of which `saved` already have a result.
    pub(super) fn new(
        total: usize,
        saved: usize,
        options: &'a Options,
        globals: &'a GlobalOptions,
    ) -> Self {
        if saved > 0 && !globals.quiet {
            note(&globals.render(text!(
                "reusing the saved results for {saved} of {count} solution"
                    | "reusing the saved results for {saved} of {count} solutions",
                count = total
            )));
        }
        Self {
            options,
            globals,
            count: total - saved,
            tested: 0,
            started: Stopwatch::start(),
            next_estimate: FIRST_ESTIMATE,
        }
    }

    /// Returns the report or the compile error, or `None` if the user interrupts the tests.
    pub(super) fn test(
        &mut self,
        step: Step,
        plan: TestPlan,
        code: &str,
    ) -> Option<Result<TestReport, String>> {
        self.print_estimate();
        self.tested += 1;
        let tester = match Tester::new(step, code) {
            Ok(tester) => tester,
            Err(error) => return Some(Err(error.render(self.globals.language))),
        };
        let label = self.globals.render(text!(
            "solution {number} of {all}",
            number = self.tested,
            all = self.count
        ));
        let progress =
            Progress::new(self.globals, phrase!("runs"), Some(plan.report().progress().1.into()));
        let shared = Mutex::new((plan, progress));
        let lock = || shared.lock().unwrap_or_else(PoisonError::into_inner);
        let work = |_| {
            let unit = lock().0.next_unit()?;
            let mut work = tester.start(unit);
            while !interrupt::is_requested() {
                let mut events = INTERRUPT_CHECK_INTERVAL;
                if let Some(result) = work.advance(&mut events) {
                    return Some(result);
                }
            }
            None
        };
        for_each_parallel(0..u64::MAX, self.options.jobs.jobs, work, |_, result| {
            let (plan, progress) = &mut *lock();
            plan.record(result);
            progress.update(plan.report().progress().0.into(), || label.clone());
        });
        let report = lock().0.report().clone();
        report.is_finished.then_some(Ok(report))
    }

    fn print_estimate(&mut self) {
        let elapsed = self.started.elapsed();
        if self.globals.quiet || self.tested == 0 || elapsed < self.next_estimate {
            return;
        }
        let remaining = elapsed.mul_f64((self.count - self.tested) as f64 / self.tested as f64);
        let remaining = format!("{:#}", HumanDuration(remaining));
        note(&tr!(
            language(),
            "tested {done} of {count} solution; about {time} remaining"
                | "tested {done} of {count} solutions; about {time} remaining",
            done = self.tested,
            count = self.count,
            time = remaining
        ));
        if self.options.resume.is_none() && self.next_estimate == FIRST_ESTIMATE {
            note(tr!(
                language(),
                "with --resume FILE, you can interrupt grading and continue later"
            ));
        }
        self.next_estimate = elapsed + ESTIMATE_INTERVAL;
    }
}

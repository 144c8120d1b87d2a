//! Runs a step's tests incrementally.

use std::collections::VecDeque;

use quorate_proto::time::MILLISECOND;
use quorate_proto::{AnyProtocol, Tick};
use quorate_script::Diagnostic;

use crate::execution::{Execution, Outcome, Violation};
use crate::lab::{Step, Test};
use crate::minimize::Minimizer;
use crate::report::{Failure, TestReport, TestResult, TestStatus};
use crate::schedule::Schedule;

/// Runs the tests of one step in order, then minimizes the failures. Dropping a `TestRun` cancels
/// the remaining work.
///
/// The results do not depend on the platform, or on how the work is divided among calls to
/// [`Self::advance`].
pub struct TestRun {
    step: Step,
    /// One compiled protocol per test, which combines the solution with that test's checker.
    protocols: Vec<&'static dyn AnyProtocol>,
    report: TestReport,
    /// The index of the current test.
    test: usize,
    execution: Option<Execution>,
    /// The failures that have yet to be minimized, each with the index of its test.
    minimizers: VecDeque<(usize, Minimizer)>,
    should_minimize: bool,
    should_stop_at_failure: bool,
    events: u64,
}

impl TestRun {
    /// Compiles a solution.
    ///
    /// # Errors
    /// Returns the first compile error.
    pub fn new(step: Step, code: &str) -> Result<Self, Diagnostic> {
        let protocols = step.tests().iter().map(|it| step.compile_with(code, it.extra_properties));
        let results = step.tests().iter().map(|test| TestResult {
            status: TestStatus::Pending,
            passed_runs: 0,
            runs: test.runs,
            failure: None,
        });
        Ok(Self {
            step,
            protocols: protocols.collect::<Result<_, _>>()?,
            report: TestReport { tests: results.collect(), is_finished: false },
            test: 0,
            execution: None,
            minimizers: VecDeque::new(),
            should_minimize: true,
            should_stop_at_failure: false,
            events: 0,
        })
    }

    /// Disables minimization.
    #[must_use]
    pub const fn without_minimization(mut self) -> Self {
        self.should_minimize = false;
        self
    }

    /// Skips the remaining tests after the first failure.
    #[must_use]
    pub const fn stop_at_first_failure(mut self) -> Self {
        self.should_stop_at_failure = true;
        self
    }

    /// Overrides the number of runs for each test. A test with zero runs passes.
    #[must_use]
    pub fn with_runs(mut self, runs: impl Fn(&Test) -> u32) -> Self {
        for (result, test) in self.report.tests.iter_mut().zip(self.step.tests()) {
            result.runs = runs(test);
        }
        self
    }

    /// Simulates up to `events` events, but returns early when a test ends or a failure has been
    /// minimized. Returns true if all work is done.
    pub fn advance(&mut self, mut events: u64) -> bool {
        if self.test < self.report.tests.len() {
            self.advance_test(&mut events);
        } else if let Some((test, minimizer)) = self.minimizers.front_mut()
            && let Some(counterexample) = minimizer.advance(&mut events)
        {
            if let Some(failure) = &mut self.report.tests[*test].failure {
                failure.minimized = Some(counterexample.clone());
            }
            self.minimizers.pop_front();
        }
        self.report.is_finished =
            self.test == self.report.tests.len() && self.minimizers.is_empty();
        self.report.is_finished
    }

    /// Runs all remaining tests and minimizations, and returns the final report.
    pub fn finish(&mut self) -> &TestReport {
        while !self.advance(u64::MAX) {}
        &self.report
    }

    /// The results so far.
    #[must_use]
    pub const fn report(&self) -> &TestReport {
        &self.report
    }

    /// The total number of events simulated in finished runs, excluding minimization.
    #[must_use]
    pub const fn events(&self) -> u64 {
        self.events
    }

    fn advance_test(&mut self, budget: &mut u64) {
        let (test, protocol) = (&self.step.tests()[self.test], self.protocols[self.test]);
        let deadline = self.deadline();
        let result = &mut self.report.tests[self.test];
        result.status = TestStatus::Running;
        while result.passed_runs < result.runs {
            let seed = u64::from(result.passed_runs) + 1;
            let start_execution =
                || Execution::new(Schedule::new(test, seed).to_trial(protocol), deadline);
            let execution = self.execution.get_or_insert_with(start_execution);
            let Some(outcome) = execution.advance(budget) else { return };
            self.events += execution.events();
            self.execution = None;
            match outcome {
                Outcome::Passed => result.passed_runs += 1,
                Outcome::Failed(violation) => return self.fail_test(seed, violation),
            }
        }
        result.status = TestStatus::Passed;
        self.test += 1;
    }

    fn fail_test(&mut self, seed: u64, violation: Violation) {
        let result = &mut self.report.tests[self.test];
        result.status = TestStatus::Failed;
        result.failure = Some(Failure {
            property: violation.property.to_owned(),
            is_unchecked: violation.is_unchecked,
            message: violation.counterexample.message.clone(),
            seed,
            original: violation.counterexample.clone(),
            minimized: None,
        });
        if self.should_minimize {
            let schedule = Schedule::new(&self.step.tests()[self.test], seed);
            let protocol = self.protocols[self.test];
            let minimizer = Minimizer::new(protocol, self.deadline(), schedule, violation);
            self.minimizers.push_back((self.test, minimizer));
        }
        self.test += 1;
        if self.should_stop_at_failure {
            for result in &mut self.report.tests[self.test..] {
                result.status = TestStatus::Skipped;
            }
            self.test = self.report.tests.len();
        }
    }

    const fn deadline(&self) -> Tick {
        self.step.lab().deadline * MILLISECOND
    }
}

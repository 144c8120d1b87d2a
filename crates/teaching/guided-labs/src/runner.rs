//! Runs a step's tests incrementally on one thread.

use quorate_custom_protocol::Diagnostic;

use crate::lab::Step;
use crate::plan::TestPlan;
use crate::report::TestReport;
use crate::test::{Depth, Test};
use crate::tester::{Tester, Work};

/// A [`TestPlan`] with a single [`Tester`]. Dropping a `TestRun` cancels the remaining work.
///
/// The results do not depend on the platform, or on how the work is divided among calls to
/// [`Self::advance`].
pub struct TestRun {
    plan: TestPlan,
    tester: Tester,
    work: Option<Work>,
}

impl TestRun {
    /// Compiles a solution for a quick test.
    ///
    /// # Errors
    /// Returns the first compile error.
    pub fn new(step: Step, code: &str) -> Result<Self, Diagnostic> {
        Self::with_plan(TestPlan::new(step, Depth::Quick), code)
    }

    /// Compiles a solution for a plan that has not handed out any work.
    ///
    /// # Errors
    /// Returns the first compile error.
    pub fn with_plan(plan: TestPlan, code: &str) -> Result<Self, Diagnostic> {
        Ok(Self { tester: Tester::new(plan.step(), code)?, plan, work: None })
    }

    /// See [`TestPlan::without_minimization`].
    #[must_use]
    pub fn without_minimization(self) -> Self {
        Self { plan: self.plan.without_minimization(), ..self }
    }

    /// See [`TestPlan::stop_at_first_failure`].
    #[must_use]
    pub fn stop_at_first_failure(self) -> Self {
        Self { plan: self.plan.stop_at_first_failure(), ..self }
    }

    /// See [`TestPlan::with_runs`].
    #[must_use]
    pub fn with_runs(self, runs: impl Fn(&Test) -> u32) -> Self {
        Self { plan: self.plan.with_runs(runs), ..self }
    }

    /// Simulates up to `events` events, but returns early when a run ends or a failure has been
    /// minimized. Returns true if all work is done.
    pub fn advance(&mut self, mut events: u64) -> bool {
        if self.work.is_none() {
            self.work = self.plan.next_unit().map(|unit| self.tester.start(unit));
        }
        let Some(work) = &mut self.work else { return true };
        if let Some(result) = work.advance(&mut events) {
            self.work = None;
            self.plan.record(result);
        }
        self.report().is_finished
    }

    /// Runs all remaining tests and minimizations, and returns the final report.
    pub fn finish(&mut self) -> &TestReport {
        while !self.advance(u64::MAX) {}
        self.report()
    }

    /// The results so far.
    #[must_use]
    pub const fn report(&self) -> &TestReport {
        self.plan.report()
    }
}

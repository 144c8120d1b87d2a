//! Executes units of work.

use quorate_core::AnyProtocol;
use quorate_custom_protocol::Diagnostic;

use crate::execution::{Execution, FailureKind, Outcome, Violation};
use crate::lab::Step;
use crate::minimize::Minimizer;
use crate::names::Names;
use crate::plan::{UnitResult, WorkUnit};
use crate::report::Failure;
use crate::schedule::Schedule;

/// The number of events within which a broken rule is sought. A message loop has many more.
const EXPLAINED_EVENTS_MAX: u64 = 1_500;

/// A compiled solution that executes the units of a [`TestPlan`](crate::TestPlan) for the same
/// step.
pub struct Tester {
    step: Step,
    names: Names,
    /// One compiled protocol per test, which combines the solution with that test's checker.
    protocols: Vec<&'static dyn AnyProtocol>,
}

/// A unit of work in progress.
pub struct Work {
    unit: WorkUnit,
    step: Step,
    names: Names,
    execution: Execution,
    /// The failure of `execution`, while the run is repeated to explain it.
    explanation: Option<(Violation, Option<Execution>)>,
    /// A minimization first repeats the failing run, because another worker may have found it.
    minimization: Option<(Failure, Minimizer)>,
}

impl Tester {
    /// Compiles a solution.
    ///
    /// # Errors
    /// Returns the first compile error.
    pub fn new(step: Step, code: &str) -> Result<Self, Diagnostic> {
        let names = step.names(code)?;
        let protocols = step.tests().iter().map(|it| step.compile_with(code, Some(it), &names));
        Ok(Self { step, protocols: protocols.collect::<Result<_, _>>()?, names })
    }

    /// Executes a unit.
    #[must_use]
    pub fn run(&self, unit: WorkUnit) -> UnitResult {
        let mut budget = u64::MAX;
        self.start(unit).advance(&mut budget).expect("every run has an event limit")
    }

    /// Prepares to execute a unit incrementally.
    #[must_use]
    pub fn start(&self, unit: WorkUnit) -> Work {
        let schedule = Schedule::new(&self.step.tests()[unit.test], unit.seed);
        let episodes = schedule.parse(self.step.lab(), self.protocols[unit.test], &self.names);
        let nemesis = schedule.nemesis_period().filter(|_| self.step.allows_nemesis());
        let execution = Execution::new(episodes, nemesis);
        let names = self.names.clone();
        Work { unit, step: self.step, names, execution, explanation: None, minimization: None }
    }
}

impl Work {
    /// Simulates up to `budget` events, and subtracts the number simulated from `budget`. Returns
    /// the result once it is known.
    pub fn advance(&mut self, budget: &mut u64) -> Option<UnitResult> {
        if self.minimization.is_none() {
            if self.explanation.is_none() {
                let Outcome::Failed(violation) = self.execution.advance(budget)? else {
                    return Some(self.result(None));
                };
                let rerun = self.rerun(&violation);
                self.explanation = Some((violation, rerun));
            }
            let outcome = self.advance_rerun(budget)?;
            let (graded, rerun) = self.explanation.take()?;
            let property = graded.property.to_owned();
            let (violation, execution) = match (outcome, &rerun) {
                (Outcome::Failed(cause), Some(rerun))
                    if self.step.is_explanation(cause.property)
                        && cause.kind != FailureKind::CheckerError =>
                {
                    (cause, rerun)
                }
                _ => (graded, &self.execution),
            };
            let failure = Failure {
                property,
                is_unchecked: violation.kind == FailureKind::NotChecked,
                message: violation.counterexample.message.clone(),
                seed: self.unit.seed,
                original: violation.counterexample.clone(),
                minimized: None,
            };
            if !self.unit.should_minimize {
                return Some(self.result(Some(failure)));
            }
            self.minimization = Some((failure, Minimizer::new(execution, violation)));
        }
        let (failure, minimizer) = self.minimization.as_mut()?;
        let minimized = Some(minimizer.advance(budget)?.clone());
        let failure = Failure { minimized, ..failure.clone() };
        Some(self.result(Some(failure)))
    }

    /// Prepares to repeat the failed run with the explanations. An error already names its line.
    fn rerun(&self, violation: &Violation) -> Option<Execution> {
        if violation.kind == FailureKind::NotChecked || violation.property == "NoErrors" {
            return None;
        }
        let mut episodes = self.execution.episodes();
        episodes.setup.protocol =
            self.step.with_explanations(episodes.setup.protocol, &self.names)?;
        Some(Execution::new(episodes, None))
    }

    /// Returns `None` if the budget runs out.
    fn advance_rerun(&mut self, budget: &mut u64) -> Option<Outcome> {
        while let Some((_, Some(rerun))) = &mut self.explanation
            && rerun.events() < self.execution.events().min(EXPLAINED_EVENTS_MAX)
        {
            *budget = budget.checked_sub(1)?;
            if let Some(outcome) = rerun.advance(&mut 1) {
                return Some(outcome);
            }
        }
        Some(Outcome::Passed)
    }

    fn result(&self, failure: Option<Failure>) -> UnitResult {
        let effort = self.execution.effort();
        UnitResult {
            unit: self.unit,
            effort,
            reach: self.execution.reach(),
            failure: failure.map(Box::new),
        }
    }
}

//! `quorate run --expect`: evaluates a condition in the same way as the goal of an exercise.

use quorate_core::{Tick, tr};
use quorate_lesson::{Goal, GoalMonitor, condition_warning};
use quorate_scenario::Scenario;
use quorate_simulator::{Run, World};
use serde::Serialize;

use crate::drive::{RunOutcome, end_time};
use crate::language::language;
use crate::out::warning;
use crate::search::report::is_false;
use crate::{CliError, interrupt};

#[derive(Serialize)]
pub(super) struct ExpectedCondition {
    pub(super) condition: String,
    pub(super) reached: Option<Tick>,
    /// True if the condition could not be decided, as when a property was not checked.
    #[serde(skip_serializing_if = "is_false")]
    pub(super) unknown: bool,
}

/// Parses the condition, and prints any warning about it.
pub(super) fn parse(text: &str, scenario: &Scenario) -> Result<Goal, CliError> {
    let goal = Goal::parse(text, &scenario.setup)
        .map_err(|error| CliError::from_problem(&error.problem, &error.clause).at("--expect"))?;
    if let Some(problem) = condition_warning(text, &scenario.setup) {
        warning(&problem.render(language()));
    }
    Ok(goal)
}

/// Evaluates a goal on a copy of the reported run. A goal also sees the events at the end time,
/// which must not enter the report or its digest.
pub(super) struct Expectation<'a> {
    goal: &'a Goal,
    monitor: GoalMonitor<'a>,
    run: Run,
    end: Tick,
}

impl<'a> Expectation<'a> {
    pub(super) fn new(goal: &'a Goal, scenario: &Scenario) -> Self {
        let mut run = scenario.start();
        let mut monitor = goal.monitor();
        monitor.boot(&mut run);
        Self { goal, monitor, run, end: end_time(scenario).tick }
    }

    /// Catches up with the reported run, so that its limits and Ctrl+C also apply to the copy.
    pub(super) fn follow(&mut self, world: &World) {
        while self.run.world().events() < world.events()
            && self.monitor.step(&mut self.run, self.end)
        {}
    }

    pub(super) fn finish(mut self, condition: &str, outcome: &RunOutcome) -> ExpectedCondition {
        let mut unknown = false;
        while outcome.finished && !unknown && self.monitor.step(&mut self.run, self.end) {
            let must_stop = self.run.world().stall_reason().is_some() || interrupt::is_requested();
            unknown = must_stop && self.monitor.reached().is_none();
        }
        let mut reached = self.monitor.reached();
        if let Some((property, reason)) = self.goal.not_checked(self.run.world(), reached) {
            unknown = true;
            reached = None;
            // The report explains only the skipped checks of the protocol's own properties.
            if outcome.world.not_checked().all(|(listed, _)| listed != property) {
                let reason = reason.render(language());
                warning(&tr!(language(), "{property} was not checked: {reason}."));
            }
        }
        ExpectedCondition { condition: condition.to_owned(), reached, unknown }
    }
}

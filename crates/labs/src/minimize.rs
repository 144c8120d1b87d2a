//! Minimizes a failing test run by removing one episode (a group of related actions) at a time.
//!
//! The minimizer used for randomized testing also removes nodes and individual actions. In a lab,
//! removing those could produce a run outside the fault model of the lab step, such as a
//! single-node cluster, or a lost message without the crash that caused it.

use quorate_proto::{AnyProtocol, Tick};

use crate::execution::{EVENT_LIMIT, Execution, Outcome, Violation};
use crate::report::Counterexample;
use crate::schedule::Schedule;

/// The total event budget. Once this many events have been simulated, the minimizer tries no more
/// schedules.
const EVENTS_MAX: u64 = 8_000;

pub(crate) struct Minimizer {
    protocol: &'static dyn AnyProtocol,
    deadline: Tick,
    /// The smallest schedule that is known to fail, and its violation.
    schedule: Schedule,
    violation: Violation,
    /// The number of episodes left to try in this pass. Episodes are tried from last to first.
    remaining_episodes: usize,
    /// True if this pass removed an episode, in which case another pass is needed.
    has_improved: bool,
    candidate: Option<Execution>,
    events: u64,
}

impl Minimizer {
    pub(crate) fn new(
        protocol: &'static dyn AnyProtocol,
        deadline: Tick,
        schedule: Schedule,
        violation: Violation,
    ) -> Self {
        // Do not minimize a run that hit the event limit. Trying even one smaller schedule would
        // use most of the budget.
        let remaining_episodes =
            if violation.property == EVENT_LIMIT { 0 } else { schedule.episode_count() };
        let (has_improved, candidate, events) = (false, None, 0);
        Self {
            protocol,
            deadline,
            schedule,
            violation,
            remaining_episodes,
            has_improved,
            candidate,
            events,
        }
    }

    /// Simulates up to `budget` events, and subtracts the number simulated from `budget`. Returns
    /// the counterexample once minimization has finished.
    pub(crate) fn advance(&mut self, budget: &mut u64) -> Option<&Counterexample> {
        while self.remaining_episodes > 0 && self.events < EVENTS_MAX {
            let schedule = self.schedule.without_episode(self.remaining_episodes - 1);
            let start_execution =
                || Execution::new(schedule.to_trial(self.protocol), self.deadline);
            let candidate = self.candidate.get_or_insert_with(start_execution);
            let outcome = candidate.advance(budget)?;
            self.events += candidate.events();
            self.candidate = None;
            if let Outcome::Failed(violation) = outcome
                && violation.property == self.violation.property
                && violation.is_unchecked == self.violation.is_unchecked
            {
                (self.schedule, self.violation, self.has_improved) = (schedule, violation, true);
            }
            self.remaining_episodes -= 1;
            if self.remaining_episodes == 0 && std::mem::take(&mut self.has_improved) {
                self.remaining_episodes = self.schedule.episode_count();
            }
        }
        Some(&self.violation.counterexample)
    }
}

//! Executes one test run incrementally.

use std::ops::Range;

use quorate_core::time::MILLISECOND;
use quorate_core::{Argument, NodeId, PendingTrigger, PooledString, PropertyKind, Tick, text, tr};
use quorate_custom_protocol::{property_line, run_warnings};
use quorate_random_testing::Nemesis;
use quorate_scenario::custom::fit_in_link;
use quorate_scenario::{Scenario, script};
use quorate_simulator::{
    Detail, PropertyStatus, Record, Run, ScheduledAction, Timestamp, Trial, Verdict,
};

use crate::ballot_table::BallotRecorder;
use crate::cues::Reach;
use crate::episodes::{DEADLINE, Episodes, SETTLE_TIME, is_repair};
use crate::fast_forward::FastForward;
use crate::observations::Observations;
use crate::report::{Counterexample, Effort, LocalizedMessage};

/// The event limit for one run. A typical run of a reference solution has a few hundred events.
const EVENTS_MAX: u64 = 10_000;
/// The maximum number of warnings about the code that are appended to a failure.
const WARNINGS_MAX: usize = 2;
/// The property ID that is reported when a run exceeds [`EVENTS_MAX`].
pub(crate) const EVENT_LIMIT: &str = "EventLimit";
/// While a liveness property is pending, the run is extended in increments of this length.
const HORIZON_INCREMENT: Tick = 100 * MILLISECOND;

/// The result of a run.
pub(crate) enum Outcome {
    Passed,
    Failed(Violation),
}

pub(crate) struct Violation {
    pub(crate) property: &'static str,
    pub(crate) kind: FailureKind,
    pub(crate) counterexample: Counterexample,
}

/// The way in which a run failed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum FailureKind {
    /// The run violated the property.
    Violated,
    /// The property's function failed, for example on state of an unexpected type.
    CheckerError,
    /// The property was not checked, so the solution may be correct.
    NotChecked,
}

/// A run in progress.
///
/// The run continues past its scheduled end only while a liveness property is pending. Deadlines
/// can therefore be generous without slowing down the tests of a correct solution.
pub(crate) struct Execution {
    episodes: Episodes,
    /// The scripted part of the run.
    trial: Trial,
    /// The nemesis, if any, and the time at which it starts.
    nemesis: Option<(Nemesis, Tick)>,
    fast_forward: FastForward,
    ballots: BallotRecorder,
    observations: Observations,
    run: Run,
    record: Record,
    /// The next time at which to check whether the run can end.
    horizon: Tick,
}

impl Execution {
    /// Starts a run. During `nemesis_period`, a nemesis adds faults and requests.
    pub(crate) fn new(episodes: Episodes, nemesis_period: Option<Range<Tick>>) -> Self {
        let mut trial = episodes.to_trial();
        let nemesis = nemesis_period.map(|period| {
            trial.end = trial.end.max(Timestamp::at(period.end + SETTLE_TIME));
            (Nemesis::for_scripted_trial(&mut trial, period.end), period.start)
        });
        Self {
            run: Run::new(&trial.setup, &trial.actions),
            record: Record::new(Detail::Steps),
            horizon: trial.end.tick,
            fast_forward: FastForward::new(episodes.cues.clone(), &trial.setup),
            episodes,
            trial,
            nemesis,
            ballots: BallotRecorder::default(),
            observations: Observations::default(),
        }
    }

    /// Simulates up to `budget` events, and decrements `budget` for each event. Returns the outcome
    /// once it is known.
    pub(crate) fn advance(&mut self, budget: &mut u64) -> Option<Outcome> {
        while *budget > 0 {
            *budget -= 1;
            let horizon = Timestamp::at(self.horizon);
            let has_work = self.run.has_work_before(horizon);
            self.record.events.clear();
            if has_work {
                self.run.step(&mut self.record);
            } else {
                // A liveness deadline can expire even if no event occurs.
                self.run.run_until(horizon, 1, &mut self.record);
            }
            for event in &self.record.events {
                self.observations.record(event, self.trial.setup.protocol.meta());
                self.ballots.record(event);
            }
            if let Some(violation) = self.violation() {
                return Some(Outcome::Failed(violation));
            }
            for event in &self.record.events {
                self.fast_forward.react(event, &mut self.run);
            }
            self.run_nemesis();
            if !has_work {
                // The run ends at this time even if a liveness property is still pending.
                let deadline = self.trial.setup.parameters.duration(DEADLINE);
                let horizon_max = self.trial.end.tick + 2 * deadline;
                if !self.has_pending_liveness() || self.horizon >= horizon_max {
                    return Some(self.not_checked().map_or(Outcome::Passed, Outcome::Failed));
                }
                self.horizon += HORIZON_INCREMENT;
            }
        }
        None
    }

    fn run_nemesis(&mut self) {
        let Some((nemesis, start)) = &mut self.nemesis else { return };
        for event in &self.record.events {
            if self.run.world().now() >= *start && nemesis.is_active(&self.run) {
                nemesis.react(event, &mut self.run);
            }
        }
    }

    /// Returns those of the first `count` actions that come from the schedule or the nemesis. The
    /// others advance a node. They are not counted as faults, and a repeated run adds them again.
    fn planned_actions(&self, count: usize) -> impl Iterator<Item = &ScheduledAction> {
        let added = self.fast_forward.added();
        let indexes = (0..count).filter(|index| added.binary_search(index).is_err());
        indexes.map(|index| &self.run.actions()[index])
    }

    pub(crate) const fn reach(&self) -> Reach {
        self.fast_forward.reach()
    }

    /// Returns the scripted episodes, plus one episode for each action that the nemesis added.
    pub(crate) fn episodes(&self) -> Episodes {
        let mut scripted = self.trial.actions.iter().peekable();
        let planned = self.planned_actions(self.run.actions().len());
        let added = planned.filter(|action| scripted.next_if_eq(action).is_none());
        let mut episodes = self.episodes.clone();
        episodes.list.extend(added.map(|action| vec![action.clone()]));
        if self.nemesis.is_some() {
            episodes.min_duration = self.trial.end.tick;
        }
        episodes
    }

    pub(crate) fn effort(&self) -> Effort {
        let applied = self.planned_actions(self.run.applied());
        let faults = applied.filter(|it| it.action.is_fault() && !is_repair(&it.action)).count();
        Effort { runs: 1, events: self.events(), faults: faults as u64 }
    }

    pub(crate) const fn events(&self) -> u64 {
        self.run.world().events()
    }

    fn has_pending_liveness(&self) -> bool {
        let world = self.run.world();
        let mut verdicts = world.verdicts().iter().enumerate();
        verdicts.any(|(index, verdict)| match verdict.property.expectation {
            PropertyKind::Eventually { pending: PendingTrigger::ClientRequest, .. } => {
                world.clients().iter().any(|client| client.pending_request().is_some())
            }
            PropertyKind::Eventually { .. } => world.obligation(index).is_some(),
            PropertyKind::Always | PropertyKind::Sometimes => false,
        })
    }

    fn violation(&self) -> Option<Violation> {
        let world = self.run.world();
        let mut verdicts = world.verdicts().iter().enumerate();
        let Some((index, verdict)) = verdicts.find(|(_, it)| it.status == PropertyStatus::Violated)
        else {
            let limit = EVENTS_MAX + self.fast_forward.added().len() as u64;
            return (self.events() >= limit).then(|| {
                let mut message: LocalizedMessage = text!(
                    "The run exceeded {count} events.",
                    count = Argument::Number(EVENTS_MAX as i64)
                )
                .into();
                message.append(|it| self.observations.describe(it));
                self.violation_of(EVENT_LIMIT, message, world.now(), None)
            });
        };
        let time = verdict.site.map_or(world.now(), |site| site.timestamp.tick);
        let is_safety = matches!(verdict.property.expectation, PropertyKind::Always);
        let location = self.record.events.back().and_then(|event| event.location);
        let node = location.filter(|node| is_safety && !node.is_client());
        let mut violation =
            self.violation_of(verdict.property.id, self.describe(verdict), time, node);
        if world.monitor().is_some_and(|monitor| monitor.has_checker_error(index)) {
            violation.kind = FailureKind::CheckerError;
        }
        Some(violation)
    }

    /// A run passes only if all of the lab's properties were checked. Properties that the student
    /// added are not required.
    fn not_checked(&self) -> Option<Violation> {
        let world = self.run.world();
        let (property, reason) = world.results().enumerate().find_map(|(index, verdict)| {
            let reason = verdict.status.not_checked_reason()?;
            let is_required = property_line(self.trial.setup.protocol, index).is_none();
            is_required.then_some((verdict.property.id, reason))
        })?;
        let reason = PooledString::localized(|language| reason.render(language));
        let message = text!("{property} was not checked: {reason}.").into();
        Some(Violation {
            kind: FailureKind::NotChecked,
            ..self.violation_of(property, message, world.now(), None)
        })
    }

    fn describe(&self, verdict: &Verdict) -> LocalizedMessage {
        let statement = verdict.property.statement;
        if let PropertyKind::Eventually { within, .. } = verdict.property.expectation {
            let setup = &self.trial.setup;
            let deadline = Argument::Duration(within(&setup.parameters, setup.nodes.into()));
            let mut message: LocalizedMessage = text!(
                "{requirement} This did not happen within {deadline}, although enough nodes \
                 were up and connected.",
                requirement = Argument::Phrase(statement)
            )
            .into();
            message.append(|it| self.observations.describe(it));
            return message;
        }
        verdict.site.and_then(|site| site.text).unwrap_or_else(|| statement.text()).into()
    }

    /// Builds a counterexample from the run up to the current event.
    fn violation_of(
        &self,
        property: &'static str,
        mut message: LocalizedMessage,
        time: Tick,
        node: Option<NodeId>,
    ) -> Violation {
        for warning in run_warnings(self.run.world().processes()).iter().take(WARNINGS_MAX) {
            message.append(|it| [tr!(it, " Warning: "), &warning.render(it)].concat());
        }
        let actions = self.run.actions()[..self.run.applied()].to_vec();
        let planned = self.planned_actions(actions.len());
        let faults = planned.filter(|scheduled| scheduled.action.is_fault()).count();
        let end = Some(self.run.world().timestamp());
        let mut scenario = Scenario { actions, end, ..Scenario::new(self.trial.setup) };
        fit_in_link(&mut scenario, &[property]);
        let node = node.map(|node| node.index() as u16);
        let (script, ballots) = (script(&scenario), self.ballots.table.clone());
        let counterexample = Counterexample {
            property: property.into(),
            ballots,
            script,
            message,
            time,
            node,
            faults,
        };
        Violation { property, kind: FailureKind::Violated, counterexample }
    }
}

#[cfg(test)]
mod tests {
    use quorate_custom_protocol::compile_with_checker;
    use quorate_simulator::Setup;

    use super::*;
    use crate::cues::Cues;

    #[test]
    fn run_passes_only_if_the_properties_of_the_lab_were_checked() {
        let passes = |code, checker| {
            let protocol = compile_with_checker(code, checker).expect("valid code");
            let setup = Setup::new(protocol, 1);
            let episodes =
                Episodes { setup, list: Vec::new(), min_duration: 0, cues: Cues::default() };
            let mut execution = Execution::new(episodes, None);
            matches!(execution.advance(&mut 100), Some(Outcome::Passed))
        };
        let checked = "fn invariant_checked(nodes) { true }";
        for skipped in ["fn invariant_skipped(nodes) { 0 }", "fn invarient_skipped(nodes) { true }"]
        {
            assert!(passes(skipped, checked), "{skipped}");
            assert!(!passes(checked, skipped), "{skipped}");
        }
    }

    #[test]
    fn kind_of_failure_does_not_depend_on_its_message() {
        for (body, expected) in [
            (r#""the property could not be checked""#, FailureKind::Violated),
            (r#"throw "oops""#, FailureKind::CheckerError),
            ("0", FailureKind::NotChecked),
        ] {
            let checker = format!("fn invariant_lab(nodes) {{ {body} }}");
            let protocol = compile_with_checker("fn on_start() {}", &checker).expect("valid code");
            let setup = Setup::new(protocol, 1);
            let episodes =
                Episodes { setup, list: Vec::new(), min_duration: 0, cues: Cues::default() };
            let outcome = Execution::new(episodes, None).advance(&mut 100);
            let Some(Outcome::Failed(violation)) = outcome else { panic!("{body} should fail") };
            assert_eq!(violation.kind, expected, "{body}");
        }
    }
}

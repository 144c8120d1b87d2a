//! Replays a student's actions to check whether they solve an exercise.

use quorate_core::time::SECOND;
use quorate_core::{Argument, Bugs, Language, PropertyKind, Text, Tick, phrase, text};
use quorate_scenario::custom::with_named_fields;
use quorate_scenario::limits::{NODES_MAX, TIME_MAX};
use quorate_scenario::{ErrorDetail, FurtherRun, Scenario, describe_action, link};
use quorate_simulator::{
    Action, PropertyStatus, Record, Run, ScheduledAction, Setup, Timestamp, World,
};

use super::copies::Timing;
use super::coroutine::{run_to_completion, yield_now};
use super::goal::{Goal, GoalMonitor, Progress};
use super::limits::ActionKind;
use crate::condition::ConditionError;
use crate::content::GoalTask;

/// The work budget for a replay. Work is the event count multiplied by the node count, because a
/// goal may inspect every node after every event. If the exercise repeats the run with additional
/// seeds, those runs share a second budget of at least this size.
pub(super) const WORK_MAX: u64 = 400_000;
/// The minimum cost of one event, in units of work.
const WORK_PER_EVENT_MIN: u64 = 4;
/// The minimum work budget per additional seed.
const WORK_PER_SEED: u64 = 10_000;
/// The number of log entries that goal evaluation can read per unit of work.
const ENTRIES_PER_WORK: u64 = 25;
/// The number of events to simulate between yields while advancing to the start of the exercise.
const EVENTS_PER_YIELD: u64 = 256;
/// The student's run stops when it reaches the goal. The control run and the runs with additional
/// seeds get this much extra time. The control run normally disables the bug. If it also fails
/// within this time, the bug did not cause the failure.
const GRACE_PERIOD: Tick = 2 * SECOND;

/// An exercise, which consists of the initial part of a run and a goal for the student to reach.
#[derive(Clone, PartialEq, Debug)]
pub struct Exercise {
    /// The goal as specified by the author.
    pub authored_goal: GoalTask,
    /// The first tick at which the student may act.
    pub start: Tick,
    /// The setup of the optional control run. The student's actions must not reach the goal in that
    /// run.
    pub control: Option<Setup>,
    setup: Setup,
    initial_actions: Vec<ScheduledAction>,
    pub(super) goal: Goal,
}

/// The result of a replay.
#[derive(Clone)]
pub struct Judgment {
    /// The time at which the goal was reached, even if the student's actions were not allowed.
    pub reached_at: Option<Tick>,
    /// The reason for rejecting the attempt, or `None` if the exercise is solved.
    pub rejection: Option<Rejection>,
    /// The student's actions up to the end of the replay.
    pub actions: Vec<ScheduledAction>,
    /// How the student probably chose the time of each action. Used for plagiarism detection.
    pub timings: Vec<Timing>,
    /// The simulation state at the end of the replay.
    pub world: World,
    /// A limit on what was checked, to be shown with the result.
    pub caveat: Option<Text>,
    /// Each progress update, with its time.
    progress_updates: Vec<(Tick, Progress)>,
    /// The cost of the replay, in the same unit as [`WORK_MAX`].
    work: u64,
}

/// The reason for rejecting an attempt.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Rejection {
    /// The run exceeds the work budget.
    TooLong,
    /// Replaying the run with all additional seeds would take too long.
    TooManySeeds,
    /// The exercise forbids this kind of action.
    Forbidden(Action),
    /// The number of actions exceeds this limit.
    TooManyActions(u16),
    /// The goal was not reached.
    NotReached,
    /// The control run also reaches the goal.
    ControlReachesGoal,
    /// The control run violates this property.
    ControlViolates(&'static str),
    /// The goal is reached with too few of the additional seeds. The value is the number of
    /// successful seeds.
    TooFewSeeds(u16),
    /// The result depends on this property, which was not checked for the given reason.
    NotChecked(&'static str, Box<Text>),
}

impl Rejection {
    /// True if the attempt could not be judged, so it is neither correct nor incorrect.
    #[must_use]
    pub const fn is_inconclusive(&self) -> bool {
        matches!(self, Self::TooLong | Self::TooManySeeds | Self::NotChecked(..))
    }

    fn not_checked((property, reason): (&'static str, Text)) -> Self {
        Self::NotChecked(property, Box::new(reason))
    }
}

impl Judgment {
    /// The time at which the exercise was solved, or `None` if it is unsolved.
    #[must_use]
    pub fn solved_at(&self) -> Option<Tick> {
        self.reached_at.filter(|_| self.rejection.is_none())
    }

    /// Returns the progress at `tick`, or the initial progress if `tick` is before the start.
    #[must_use]
    pub fn progress_at(&self, tick: Tick) -> Progress {
        let past = self.progress_updates.partition_point(|(at, _)| *at <= tick);
        self.progress_updates.get(past.saturating_sub(1)).map_or_default(|(_, it)| it.clone())
    }

    /// Returns the progress at the point where the run came closest to the goal.
    fn closest_progress(&self) -> Option<&Progress> {
        self.progress_updates.iter().map(|(_, progress)| progress).max_by_key(|progress| {
            let found = progress.counts.iter().map(|count| count.found.min(count.needed));
            (progress.counts.len(), found.sum::<usize>())
        })
    }
}

impl Exercise {
    /// Creates an exercise from a scenario and a goal. The student takes over after tick `at`.
    ///
    /// # Errors
    /// Fails if the goal is invalid or the scenario cannot be used as an exercise.
    pub fn new(
        scenario: &Scenario,
        at: Tick,
        authored_goal: &GoalTask,
    ) -> Result<Self, ConditionError> {
        let setup = scenario.setup;
        let goal = Goal::parse(&authored_goal.condition, &setup)?;
        if setup.nodes > NODES_MAX || at >= TIME_MAX {
            let problem = ErrorDetail::without_input(
                phrase!("the exercise is too large to grade"),
                text!(
                    "set the goal within the first hour of simulated time, and use at most 64 nodes"
                ),
            );
            return Err(ConditionError::new(problem, &authored_goal.condition));
        }
        let initial_actions: Vec<_> =
            scenario.actions.iter().filter(|it| it.at.tick <= at).cloned().collect();
        let has_bug = !setup.bugs.is_empty()
            || initial_actions.iter().any(|it| matches!(it.action.bug_change(), Some((_, true))));
        let bug_free = Setup { bugs: Bugs::default(), ..setup };
        let control = scenario.second_run().map(|second_run| second_run.setup);
        let control = control.or((has_bug && goal.requires_violation()).then_some(bug_free));
        let cluster = |setup: &Setup| {
            (setup.protocol.meta().id, setup.protocol.source(), setup.nodes, setup.clients)
        };
        if let Some(control) = control.filter(|control| cluster(control) != cluster(&setup)) {
            let problem = ErrorDetail::without_input(
                phrase!("the two compared runs are incompatible"),
                text!("use the same protocol, node count and client count in both"),
            );
            return Err(ConditionError::new(problem, control.protocol.meta().id));
        }
        Ok(Self {
            authored_goal: authored_goal.clone(),
            start: at + 1,
            control,
            setup,
            initial_actions,
            goal,
        })
    }

    /// Returns the student's actions, which follow the exercise's initial actions. `all` must be
    /// sorted by time.
    #[must_use]
    pub fn student_actions<'a>(&self, all: &'a [ScheduledAction]) -> &'a [ScheduledAction] {
        all.split_at(all.partition_point(|it| it.at.tick < self.start)).1
    }

    /// True if a scenario has this exercise's setup and initial actions.
    #[must_use]
    pub fn matches_initial_state(&self, scenario: &Scenario) -> bool {
        let initial_actions = scenario.actions.iter().filter(|it| it.at.tick < self.start);
        scenario.setup == self.setup && initial_actions.eq(&self.initial_actions)
    }

    /// Returns the initial state, goal and limits in canonical form. If the results for two
    /// exercises are equal, those exercises accept the same solutions.
    pub(super) fn identity(&self) -> Vec<String> {
        let parts = [link(&self.scenario(&[])), self.start.to_string(), self.goal.canonical_text()];
        parts.into_iter().chain(self.authored_goal.limits.entries()).collect()
    }

    /// Builds the scenario for a student's actions. The scenario includes the control run, if any.
    #[must_use]
    pub fn scenario(&self, student_actions: &[ScheduledAction]) -> Scenario {
        let actions = [&self.initial_actions, student_actions].concat();
        let second_run = self.control.map(|setup| {
            let is_not_bug_toggle = |it: &&ScheduledAction| it.action.bug_change().is_none();
            let actions = actions.iter().filter(is_not_bug_toggle).cloned().collect();
            FurtherRun { setup, actions, digest: None }
        });
        Scenario { actions, further_runs: Vec::from_iter(second_run), ..Scenario::new(self.setup) }
    }

    /// Returns the labels of the goal's clauses.
    #[must_use]
    pub fn labels(&self, language: Language) -> Vec<String> {
        let mut labels = self.goal.labels(&self.setup, language);
        labels
            .iter_mut()
            .zip(&self.authored_goal.labels)
            .for_each(|(label, authored_label)| label.clone_from(authored_label));
        labels
    }

    /// The last tick at which the goal can be reached.
    #[must_use]
    pub fn deadline(&self) -> Tick {
        self.authored_goal
            .limits
            .time_limit
            .map_or(TIME_MAX, |span| (self.start - 1 + span).min(TIME_MAX))
    }

    /// Replays a student's actions until the given time or until the goal is reached.
    #[must_use]
    pub fn judge(&self, student_actions: &[ScheduledAction], until: Tick) -> Judgment {
        run_to_completion(self.judge_incrementally(student_actions, until))
    }

    /// Like [`Self::judge`], but yields regularly while it simulates a custom protocol, because
    /// such a replay can take several seconds to exhaust the work budget.
    pub async fn judge_incrementally(
        &self,
        student_actions: &[ScheduledAction],
        until: Tick,
    ) -> Judgment {
        let first = self.judge_once(student_actions, until).await;
        // Whole nodes cost many times as much as the fields that a user's property names, and
        // released exercises fit the budget only with the latter.
        if matches!(first.rejection, Some(Rejection::TooLong | Rejection::TooManySeeds))
            && let Some(protocol) = with_named_fields(self.setup.protocol)
        {
            let cheaper = Self {
                setup: Setup { protocol, ..self.setup },
                control: self.control.map(|control| Setup { protocol, ..control }),
                ..self.clone()
            };
            let mut second = cheaper.judge_once(student_actions, until).await;
            if self.control.is_some() || self.goal.properties().next().is_some() {
                second.caveat = Some(text!(
                    "To fit the grading budget, each property received only the fields that it \
                     names."
                ));
            }
            if self.agrees_with(&first, &second) {
                return second;
            }
        }
        first
    }

    /// True if the goal's properties had the same verdicts in both replays, as far as `first` got.
    /// Otherwise, a property needs a field that it does not name, and `second` proves nothing.
    fn agrees_with(&self, first: &Judgment, second: &Judgment) -> bool {
        self.goal.properties().all(|index| {
            let site = |judgment: &Judgment| judgment.world.verdicts().get(index)?.site;
            match (site(first), site(second)) {
                (Some(one), Some(other)) => one.timestamp == other.timestamp,
                (Some(_), None) => false,
                (None, Some(other)) => other.timestamp.tick >= first.world.now(),
                (None, None) => true,
            }
        })
    }

    async fn judge_once(&self, student_actions: &[ScheduledAction], until: Tick) -> Judgment {
        let run = self.scenario(student_actions).start();
        let mut judgment = self.replay(run, until.min(self.deadline()), WORK_MAX).await;
        judgment.rejection = self.exceeded_limit(&judgment.actions).or(judgment.rejection);
        if judgment.rejection.is_none()
            && let Some(reached) = judgment.reached_at
        {
            let (scenario, until) = (self.scenario(&judgment.actions), reached + GRACE_PERIOD);
            judgment.rejection = match self.check_control(&scenario, until).await {
                None => self.check_seeds(&scenario, until).await,
                rejection => rejection,
            };
        }
        judgment
    }

    /// True if the exercise's limits allow this action. Menus show only allowed actions.
    #[must_use]
    pub fn allows(&self, action: &Action) -> bool {
        let limits = &self.authored_goal.limits;
        // An unsafe admin command can violate safety, so it is permitted only in exercises that
        // allow bug injection.
        let commands = self.setup.protocol.meta().admin_commands;
        let is_unsafe = matches!(action, Action::AdminCommand { command, .. }
            if commands.get(usize::from(command.kind)).is_some_and(|it| it.is_unsafe));
        limits.allows(action) && (!is_unsafe || limits.allowed_kinds.contains(&ActionKind::Bug))
    }

    /// The setup of the run.
    #[must_use]
    pub const fn setup(&self) -> &Setup {
        &self.setup
    }

    /// Checks the actions against the allowed kinds and the maximum action count.
    #[must_use]
    pub fn exceeded_limit(&self, student_actions: &[ScheduledAction]) -> Option<Rejection> {
        let limits = &self.authored_goal.limits;
        let forbidden = student_actions.iter().find(|it| !self.allows(&it.action));
        let exceeded = limits.actions_max.filter(|max| student_actions.len() > usize::from(*max));
        let forbidden = forbidden.map(|it| Rejection::Forbidden(it.action.clone()));
        forbidden.or(exceeded.map(Rejection::TooManyActions))
    }

    async fn check_control(&self, scenario: &Scenario, until: Tick) -> Option<Rejection> {
        let control = scenario.second_run()?;
        let control =
            self.replay(Run::new(&control.setup, &control.actions), until, WORK_MAX).await;
        // Stored grades depend only on the protocol's own properties, not on the client history.
        let declared = control.world.setup().protocol.properties().len();
        let verdicts = control.world.verdicts().iter().take(declared);
        let mut safety =
            verdicts.filter(|it| matches!(it.property.expectation, PropertyKind::Always));
        let violated = safety.clone().find(|it| it.status == PropertyStatus::Violated);
        let not_checked =
            safety.find_map(|it| Some((it.property.id, it.status.not_checked_reason()?)));
        match control.rejection {
            None => Some(Rejection::ControlReachesGoal),
            Some(rejection) if rejection.is_inconclusive() => Some(rejection),
            Some(_) => violated
                .map(|verdict| Rejection::ControlViolates(verdict.property.id))
                .or(not_checked.map(Rejection::not_checked)),
        }
    }

    async fn check_seeds(&self, scenario: &Scenario, until: Tick) -> Option<Rejection> {
        let seeds = self.authored_goal.limits.seeds;
        let until = self.authored_goal.limits.time_limit.map_or(until, |_| self.deadline());
        let mut reached = 0;
        let mut work = WORK_MAX.max(WORK_PER_SEED * u64::from(seeds));
        for offset in 1..=seeds {
            let setup = Setup { seed: self.setup.seed.wrapping_add(offset.into()), ..self.setup };
            let run = Run::new(&setup, &scenario.actions);
            let judgment = self.replay(run, until, work).await;
            work = work.saturating_sub(judgment.work);
            match judgment.rejection {
                None => reached += 1,
                Some(Rejection::TooLong) => return Some(Rejection::TooManySeeds),
                Some(rejection) if rejection.is_inconclusive() => return Some(rejection),
                Some(_) => {}
            }
        }
        (reached * 100 < seeds * 95).then_some(Rejection::TooFewSeeds(reached))
    }

    pub(super) async fn yield_if_custom(&self) {
        if self.setup.protocol.source().is_some() {
            yield_now().await;
        }
    }

    /// Simulates up to the start of the exercise. Returns false if that exceeds `events_max`.
    pub(super) async fn run_setup(&self, run: &mut Run, events_max: u64) -> bool {
        let end = Timestamp { tick: self.start - 1, index: u32::MAX };
        let limit = run.world().work() + events_max;
        while let remaining @ 1.. = limit.saturating_sub(run.world().work()) {
            if run.run_until(end, remaining.min(EVENTS_PER_YIELD), &mut Record::default()) {
                return true;
            }
            self.yield_if_custom().await;
        }
        false
    }

    /// Runs one simulation and monitors the goal. Does not check that the actions are allowed.
    async fn replay(&self, mut run: Run, until: Tick, work: u64) -> Judgment {
        let work_per_event = u64::from(self.setup.nodes).max(WORK_PER_EVENT_MIN);
        let work_done = |run: &Run, monitor: &GoalMonitor<'_>| {
            let (events, work) = (run.world().events(), run.world().work());
            // The cost of executing custom protocol code does not depend on the cluster size.
            let simulation = events * work_per_event + (work - events) * WORK_PER_EVENT_MIN;
            simulation.max(monitor.entries_read() / ENTRIES_PER_WORK)
        };
        let mut is_within_budget = self.run_setup(&mut run, work / work_per_event).await;
        let mut monitor = self.goal.monitor();
        monitor.observe_state(run.world());
        let mut progress_updates = vec![(run.world().now(), monitor.progress().clone())];
        let mut timings = Vec::new();
        let mut last_action = self.start;
        let mut last_event = run.world().now();
        let mut applied = run.applied();
        while is_within_budget && monitor.step(&mut run, until) {
            let now = run.world().now();
            if run.applied() > applied {
                applied = run.applied();
                timings.push(Timing::classify(now, last_action, last_event));
                last_action = now;
            }
            last_event = monitor.event_time().unwrap_or(last_event);
            if progress_updates.last().is_none_or(|(_, last)| last != monitor.progress()) {
                progress_updates.push((now, monitor.progress().clone()));
            }
            is_within_budget = work_done(&run, &monitor) < work;
            self.yield_if_custom().await;
        }
        let not_checked = self.goal.not_checked(run.world(), monitor.reached());
        let reached_at = monitor.reached().filter(|_| is_within_budget && not_checked.is_none());
        let failure = if is_within_budget { Rejection::NotReached } else { Rejection::TooLong };
        Judgment {
            reached_at,
            rejection: reached_at
                .is_none()
                .then(|| not_checked.map_or(failure, Rejection::not_checked)),
            actions: self.student_actions(run.actions().split_at(run.applied()).0).to_vec(),
            timings,
            world: run.world().clone(),
            caveat: None,
            progress_updates,
            work: work_done(&run, &monitor),
        }
    }

    /// Explains why an attempt was rejected, or returns `None` if it was accepted.
    #[must_use]
    pub fn rejection_message(&self, judgment: &Judgment, language: Language) -> Option<String> {
        let render = |text: Text| text.render(language);
        Some(match judgment.rejection.as_ref()? {
            Rejection::TooLong if self.setup.protocol.source().is_some() => {
                render(text!("The run executes too much protocol code to be graded."))
            }
            Rejection::TooLong => render(text!("The run has too many events to grade.")),
            Rejection::TooManySeeds => render(text!(
                "Repeating this run with {count} seed would take too long. The exercise needs \
                 fewer seeds, or a goal that is reached sooner."
                    | "Repeating this run with {count} seeds would take too long. The exercise \
                       needs fewer seeds, or a goal that is reached sooner.",
                count = self.authored_goal.limits.seeds
            )),
            Rejection::Forbidden(action) => {
                render(text!("Not allowed in this exercise: "))
                    + &render(describe_action(action, self.setup.protocol.meta()))
            }
            Rejection::TooManyActions(max) => render(text!(
                "{count} action taken; the limit is {max}."
                    | "{count} actions taken; the limit is {max}.",
                count = judgment.actions.len(),
                max = *max
            )),
            Rejection::NotChecked(property, reason) => {
                render(text!(
                    "The run cannot be graded, because {property} was not checked: ",
                    property = *property
                )) + &render(**reason)
            }
            Rejection::ControlReachesGoal => render(text!(
                "These actions reach the goal even in the correct protocol, so the bug is not the \
                 cause."
            )),
            Rejection::ControlViolates(property) => render(text!(
                "These actions violate {property} even in the correct protocol.",
                property = *property
            )),
            Rejection::TooFewSeeds(reached) => render(text!(
                "The solution works for only {reached} of {count} other seed; it must work for at \
                 least 95% of them."
                    | "The solution works for only {reached} of {count} other seeds; it must work \
                       for at least 95% of them.",
                reached = *reached,
                count = self.authored_goal.limits.seeds
            )),
            Rejection::NotReached => {
                let counts =
                    judgment.closest_progress().map_or(&[][..], |progress| &progress.counts);
                let mut clauses = counts.iter().zip(self.labels(language));
                let end = Argument::Duration(judgment.world.now());
                match clauses.find(|(count, _)| !count.is_met()) {
                    Some((count, label)) if count.needed > 1 => {
                        label
                            + &render(text!(
                                ": the goal requires {needed}, but the count never exceeded \
                                 {found} in the first {end}.",
                                found = count.found,
                                needed = count.needed
                            ))
                    }
                    Some((_, label)) => render(text!("Not reached by {end}: ")) + &label,
                    None => render(text!("The goal's conditions held, but not for long enough.")),
                }
            }
        })
    }
}

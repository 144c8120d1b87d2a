//! Plays a lesson headlessly, starting from any point.

use quorate_core::Tick;
use quorate_core::time::SECOND;
use quorate_scenario::Scenario;
use quorate_simulator::{Detail, Event, Record, Run, Timestamp, World};

use crate::{Lesson, RunSide, TriggeredStep};

/// The event limit. It is high enough for every built-in example.
pub(crate) const EVENTS_MAX: u64 = 200_000;

/// An iterator that runs the simulation and yields each step as it triggers.
pub struct LessonPlayer<'a> {
    lesson: &'a Lesson,
    /// The index of the next step.
    position: usize,
    /// The main run and the optional second run. Both use the same clock.
    runs: Vec<Run>,
    /// The run in which the latest event occurred. One event can trigger several steps.
    latest_side: Option<RunSide>,
    record: Record,
    /// True if the player performs requested actions on the user's behalf.
    performs_actions: bool,
    /// The time of the latest step, which may be after the latest event.
    clock: Tick,
    /// The time limit.
    until: Tick,
    events_left: u64,
}

/// A triggered step and its time.
#[derive(Clone, Debug)]
pub struct TimedStep {
    /// The step.
    pub step: TriggeredStep,
    /// The time at which the step was triggered.
    pub tick: Tick,
    /// The event count of the run that triggered the step.
    pub events: u64,
}

impl<'a> LessonPlayer<'a> {
    /// The end time used if the scenario does not specify one.
    pub const DEFAULT_END: Timestamp = Timestamp::at(10 * SECOND);

    /// Creates a player for a whole scenario.
    #[must_use]
    pub fn from_scenario(lesson: &'a Lesson, scenario: &Scenario, performs_actions: bool) -> Self {
        let first = scenario.start();
        let second = scenario.second_run();
        let second = second.map(|second_run| Run::new(&second_run.setup, &second_run.actions));
        let end = scenario.end.unwrap_or(Self::DEFAULT_END);
        Self::from_start(lesson, first, second, end.tick, performs_actions)
    }

    /// Creates a player for runs that have not started. `until` is inclusive.
    #[must_use]
    pub fn from_start(
        lesson: &'a Lesson,
        first: Run,
        second: Option<Run>,
        until: Tick,
        performs_actions: bool,
    ) -> Self {
        let mut runs: Vec<Run> = [first].into_iter().chain(second).collect();
        // A lesson starts after all nodes have booted.
        for run in &mut runs {
            run.run_until(
                Timestamp { tick: 0, index: u32::MAX },
                EVENTS_MAX,
                &mut Record::default(),
            );
        }
        Self {
            lesson,
            position: 0,
            runs,
            latest_side: None,
            record: Record::new(Detail::All),
            performs_actions,
            clock: 0,
            until,
            events_left: EVENTS_MAX,
        }
    }

    /// Lowers the limit on the number of simulated events.
    #[must_use]
    pub fn limited_to(mut self, events_max: u64) -> Self {
        self.events_left = self.events_left.min(events_max);
        self
    }

    /// Creates a player that starts at step `position` and performs the requested actions. If there
    /// are two runs, `latest_event` must come from the run that this step refers to.
    #[must_use]
    pub fn from_step(
        lesson: &'a Lesson,
        position: usize,
        runs: Vec<Run>,
        latest_event: Option<&Event>,
        until: Tick,
        events_max: u64,
    ) -> Self {
        let mut record = Record::new(Detail::All);
        record.events.extend(latest_event.cloned());
        Self {
            lesson,
            position,
            runs,
            latest_side: latest_event.map(|_| lesson.side(position)),
            record,
            performs_actions: true,
            clock: 0,
            until,
            events_left: events_max,
        }
    }

    /// The index of the next step, or the number of steps if the lesson has finished.
    #[must_use]
    pub const fn position(&self) -> usize {
        self.position
    }

    /// True if the event limit was reached. In that case, it is unknown whether the remaining steps
    /// would trigger.
    #[must_use]
    pub const fn is_event_limit_reached(&self) -> bool {
        self.events_left == 0
    }

    /// Returns each run's state at the latest step. If there are two runs, both are advanced to the
    /// end of the tick, because simultaneous events in different runs have no defined order.
    #[must_use]
    pub fn worlds(&self) -> Vec<World> {
        let world = |mut run: Run| {
            if self.runs.len() > 1 {
                let end = Timestamp { tick: self.clock, index: u32::MAX };
                run.run_until(end, EVENTS_MAX, &mut Record::default());
            }
            run.world().clone()
        };
        self.runs.iter().cloned().map(world).collect()
    }

    pub(crate) fn runs(&self) -> &[Run] {
        &self.runs
    }

    fn run(&mut self, side: RunSide) -> Option<&mut Run> {
        self.runs.get_mut(usize::from(side == RunSide::Second))
    }

    /// Performs the action that the next step requires. Removes the same action from the schedule
    /// so that it does not run twice.
    fn perform_requested_action(&mut self) {
        let Some(action) = self.lesson.requested_action(self.position).cloned() else { return };
        let side = self.lesson.side(self.position);
        self.record.events.clear();
        let mut record = std::mem::take(&mut self.record);
        let clock = Timestamp::at(self.clock);
        if let Some(run) = self.run(side) {
            let at = run.world().timestamp().max(clock);
            run.schedule_next(at, action.clone(), |later| later.action != action);
            run.step(&mut record);
        }
        (self.record, self.latest_side) = (record, Some(side));
    }

    /// Returns the next step if the latest event triggers it.
    fn triggered_step(&mut self) -> Option<TimedStep> {
        let side = self.latest_side?;
        let world = self.runs.get(usize::from(side == RunSide::Second))?.world();
        let event = self.record.events.back()?;
        let step = self.lesson.triggered(self.position, side, world, event)?;
        Some(TimedStep { step, tick: world.now(), events: world.events() })
    }

    /// Processes the next event. If a time-triggered step is due first, returns that step instead.
    fn step(&mut self) -> Option<Result<(), TimedStep>> {
        let next = self.runs.iter_mut().zip([RunSide::First, RunSide::Second]);
        let next = next.filter_map(|(run, side)| Some((run.next_timestamp()?, side)));
        let next = next.min_by_key(|(at, _)| at.tick).filter(|(at, _)| at.tick <= self.until);
        if let Some((due, step)) = self.lesson.time(self.position) {
            // Actions scheduled for the same time run after the step.
            let comes_first = next.map_or(due.tick <= self.until, |(at, _)| due <= at);
            if comes_first {
                let events = self.runs.first().map_or(0, |run| run.world().events());
                return Some(Err(TimedStep { step, tick: due.tick, events }));
            }
        }
        let (_, side) = next?;
        self.events_left = self.events_left.checked_sub(1)?;
        self.record.events.clear();
        let mut record = std::mem::take(&mut self.record);
        let run = self.run(side)?;
        let before = run.world().work();
        run.step(&mut record);
        let extra_work = (run.world().work() - before).saturating_sub(1);
        self.events_left = self.events_left.saturating_sub(extra_work);
        (self.record, self.latest_side) = (record, Some(side));
        Some(Ok(()))
    }
}

impl Iterator for LessonPlayer<'_> {
    type Item = TimedStep;

    fn next(&mut self) -> Option<TimedStep> {
        if self.position >= self.lesson.len() {
            return None;
        }
        if self.performs_actions {
            self.perform_requested_action();
        }
        let timed_step = loop {
            if let Some(timed_step) = self.triggered_step() {
                break timed_step;
            }
            if let Err(timed_step) = self.step()? {
                break timed_step;
            }
        };
        self.position += 1;
        self.clock = timed_step.tick;
        Some(timed_step)
    }
}

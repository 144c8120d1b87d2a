//! Random access to the moments of a lesson, for drawing it outside the interactive player.

use quorate_core::Tick;
use quorate_scenario::Scenario;
use quorate_simulator::{Run, Timeline};

use crate::player::EVENTS_MAX;
use crate::{Lesson, LessonPlayer, Pace, RunSide, StepPosition, TimedStep};

/// A lesson that has been played to its end, with every requested action performed.
pub struct Storyboard {
    lesson: Lesson,
    steps: Vec<TimedStep>,
    timelines: Vec<Timeline>,
}

impl Storyboard {
    /// Plays the lesson, and rewinds to its start.
    #[must_use]
    pub fn new(lesson: &Lesson, scenario: &Scenario) -> Self {
        let mut player = LessonPlayer::from_scenario(lesson, scenario, true);
        let steps = player.by_ref().collect();
        let runs = scenario.setups().zip(player.runs().iter().map(Run::actions));
        let timelines = runs.map(|(setup, actions)| Timeline::new(setup, actions)).collect();
        Self { lesson: lesson.clone(), steps, timelines }
    }

    /// The steps that were reached.
    #[must_use]
    pub fn steps(&self) -> &[TimedStep] {
        &self.steps
    }

    /// The main run and the optional second run, at the current moment.
    #[must_use]
    pub fn timelines(&self) -> &[Timeline] {
        &self.timelines
    }

    /// Seeks to the moment at which a step pauses. Does nothing if the step was not reached.
    pub fn seek_step(&mut self, index: usize) {
        let Some(step) = self.steps.get(index) else { return };
        let position = StepPosition {
            side: step.step.side,
            events: step.events,
            clock: step.tick,
            stops_before: self.lesson.stops_before(index),
        };
        let is_comparison = self.timelines.len() > 1;
        for (timeline, side) in self.timelines.iter_mut().zip([RunSide::First, RunSide::Second]) {
            match position.events_shown(side, is_comparison) {
                Some(events) => timeline.seek_position(events, step.tick),
                None => _ = timeline.seek(step.tick, EVENTS_MAX),
            }
        }
    }

    /// Seeks to a moment of the motion that leads to a step, without passing the step.
    pub fn seek(&mut self, index: usize, tick: Tick) {
        if self.steps.get(index).is_some_and(|step| step.tick <= tick) {
            return self.seek_step(index);
        }
        for timeline in &mut self.timelines {
            timeline.seek(tick, EVENTS_MAX);
        }
    }

    /// Seeks to the start of the motion that leads to a step, and returns its pace.
    pub fn pace(&mut self, index: usize) -> Pace {
        let tick = |index| self.steps.get(index).map(|step: &TimedStep| step.tick);
        let from = index.checked_sub(1).and_then(tick).unwrap_or(0);
        let to = tick(index).unwrap_or(from);
        self.seek(index, from);
        let runs = self.timelines.iter().map(Timeline::run_from_now).collect();
        Pace::new(runs, from, to, &self.lesson.staging_after(index, Some(from)))
    }
}

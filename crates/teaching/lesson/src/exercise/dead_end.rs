//! Finds the moment at which an attempt can no longer reach the goal.
//!
//! This is advice for the student. It has a replay of its own, so it cannot change a grade, not
//! even through the work budget.

use quorate_core::Tick;
use quorate_simulator::World;

use super::coroutine::run_to_completion;
use super::goal::{Goal, GoalMonitor};
use super::judge::{Exercise, Judgment, WORK_MAX};

/// A situation in which one stage of a goal can no longer be completed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DeadEnd {
    /// The stage, counted from 1. The keyword `then` separates the stages of a goal.
    pub stage: usize,
    /// The situation, in the syntax of a goal. Events count from the start of the stage.
    pub condition: String,
    /// The explanation for the student.
    pub reason: String,
}

/// Follows the goal, and the dead ends of its current stage.
struct Lookout<'a> {
    goal: GoalMonitor<'a>,
    conditions: &'a [(&'a DeadEnd, Goal)],
    stage: usize,
    monitors: Vec<(&'a DeadEnd, GoalMonitor<'a>)>,
}

impl<'a> Lookout<'a> {
    /// Replaces the monitors if the goal has moved on. Returns true if it has.
    fn follow_stage(&mut self, world: &World) -> bool {
        if self.stage == self.goal.stage() {
            return false;
        }
        self.stage = self.goal.stage();
        self.monitors.clear();
        for (dead_end, condition) in self.conditions {
            if dead_end.stage == self.stage {
                let mut monitor = condition.monitor();
                monitor.observe_state(world);
                self.monitors.push((dead_end, monitor));
            }
        }
        true
    }

    fn reached(&self) -> Option<(Tick, &'a DeadEnd)> {
        self.monitors.iter().find_map(|(dead_end, monitor)| Some((monitor.reached()?, *dead_end)))
    }
}

impl Exercise {
    /// Repeats a judged run, and returns the time and the reason of the first dead end in it. A
    /// dead end whose condition is invalid never occurs.
    #[must_use]
    pub fn find_dead_end(
        &self,
        dead_ends: &[DeadEnd],
        judgment: &Judgment,
    ) -> Option<(Tick, String)> {
        run_to_completion(self.find_dead_end_incrementally(dead_ends, judgment))
    }

    /// Like [`Self::find_dead_end`], but yields regularly while it simulates a custom protocol.
    pub async fn find_dead_end_incrementally(
        &self,
        dead_ends: &[DeadEnd],
        judgment: &Judgment,
    ) -> Option<(Tick, String)> {
        let parse = |it: &DeadEnd| Goal::parse(&it.condition, self.setup()).ok();
        let conditions = Vec::from_iter(dead_ends.iter().filter_map(|it| Some((it, parse(it)?))));
        if conditions.is_empty() {
            return None;
        }
        let mut scenario = self.scenario(&judgment.actions);
        // The judgment may have needed a cheaper form of the protocol to get this far.
        scenario.setup.protocol = judgment.world.setup().protocol;
        let mut run = scenario.start();
        if !self.run_setup(&mut run, WORK_MAX).await {
            return None;
        }
        let goal = self.goal.monitor();
        let mut lookout = Lookout { goal, conditions: &conditions, stage: 0, monitors: Vec::new() };
        lookout.goal.observe_state(run.world());
        lookout.follow_stage(run.world());
        // The judgment's event count bounds the work, even if time does not advance.
        while lookout.reached().is_none()
            && run.world().events() < judgment.world.events()
            && lookout.goal.step(&mut run, judgment.world.now())
        {
            // The event that completes a stage is no dead end, and is not part of the next.
            if !lookout.follow_stage(run.world())
                && let Some(event) = lookout.goal.latest_event()
            {
                for (_, monitor) in &mut lookout.monitors {
                    monitor.observe(run.world(), event);
                }
            }
            self.yield_if_custom().await;
        }
        let (tick, dead_end) = lookout.reached()?;
        Some((tick, dead_end.reason.clone()))
    }
}

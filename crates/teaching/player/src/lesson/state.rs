//! The state machine that tracks progress through a lesson.

use std::rc::Rc;

use quorate_core::staging::Staging;
use quorate_core::{NodeId, Tick};
use quorate_lesson::{
    Lesson, LessonPrompt, LessonStep, RunSide, StepPosition, TimedStep, TriggeredStep,
};
use quorate_simulator::{Action, Timeline, Timestamp};

use super::transition::Transition;

/// The state of an active lesson. Playback pauses at each step.
#[derive(Clone)]
pub(crate) struct LessonState {
    pub(super) lesson: Rc<Lesson>,
    /// The lesson's duration without user actions.
    pub(crate) duration: Tick,
    /// The steps reached so far.
    steps: Vec<ReachedStep>,
    phase: Phase,
    /// The user's answer to the next step's question.
    user_answer: Option<usize>,
    /// The steps whose prompts the user has seen. A link to a step skips the prompts before it.
    pub(crate) asked: Vec<usize>,
    pub(crate) transition: Transition,
    /// Set if a user action has made a remaining step unreachable.
    blocker: Option<Blocker>,
    /// True if the user has applied no actions other than those in the lesson's scenario.
    pub(crate) follows_scenario: bool,
    /// The run positions that the lesson last recorded. If the actual positions differ, the user
    /// has moved the playback position.
    pub(crate) run_positions: RunPositions,
}

/// The position of each run: the branch, the event count and the time.
pub(crate) type RunPositions = [Option<(usize, u64, Tick)>; 2];

#[derive(Clone)]
struct ReachedStep {
    /// The event count of the run that triggered the step.
    events: u64,
    clock: Tick,
    triggered_step: TriggeredStep,
    /// The user's answer.
    user_answer: Option<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    /// Paused, explaining what happened.
    Explaining,
    /// Paused, asking a question or requesting an action.
    Prompting,
    /// Playing until the next step.
    Playing,
}

/// A user action that blocks the lesson by making a remaining step unreachable.
#[derive(Clone, Debug)]
pub struct Blocker {
    /// The action, or `None` if it cannot be identified.
    pub action: Option<Action>,
    /// The nodes that the action targeted.
    pub target_nodes: Vec<NodeId>,
    /// The index of the first unreachable step.
    pub position: usize,
}

/// What happens when the user continues.
pub(crate) enum ContinueOutcome {
    /// Show a question or request an action.
    Ask,
    /// Apply this action on the user's behalf.
    Act(Action),
    /// Play until the next step.
    Run,
    /// The lesson is complete, and the last step stays visible.
    End,
}

/// The step at which the lesson is paused.
#[derive(Clone, Debug)]
pub struct ShownStep {
    /// The step and the nodes that it highlights. While a question is shown, this is the upcoming
    /// step, but the previous step's nodes stay highlighted.
    pub triggered_step: TriggeredStep,
    /// The number of steps in the lesson.
    pub step_count: usize,
    /// The lesson.
    pub lesson: Rc<Lesson>,
    /// True if the lesson is waiting for the user's answer or action.
    pub is_prompting: bool,
    /// The user's answer.
    pub user_answer: Option<usize>,
    /// True if the user has seen the prompt.
    pub was_asked: bool,
    /// Set if an action blocks the lesson.
    pub blocker: Option<Blocker>,
}

impl ShownStep {
    /// The step's content.
    pub fn step(&self) -> &LessonStep {
        &self.lesson.content().steps[self.triggered_step.index]
    }

    /// The step's question or requested action.
    pub fn prompt(&self) -> Option<&LessonPrompt> {
        self.step().prompt.as_ref().filter(|_| self.blocker.is_none())
    }

    /// The side of the comparison that the step refers to.
    pub const fn side(&self) -> RunSide {
        self.triggered_step.side
    }

    /// True if the lesson is waiting for the user to perform an action.
    pub fn requests_action(&self) -> bool {
        self.is_prompting && matches!(self.prompt(), Some(LessonPrompt::Task(_)))
    }

    /// True if this is the end of the lesson.
    pub const fn is_last(&self) -> bool {
        self.triggered_step.index + 1 == self.step_count
            && !self.is_prompting
            && self.blocker.is_none()
    }
}

impl LessonState {
    /// Creates the state at the start of a lesson with the given duration.
    pub(crate) fn new(lesson: Rc<Lesson>, duration: Tick, run_positions: RunPositions) -> Self {
        let phase = if lesson.prompt(0).is_some() { Phase::Prompting } else { Phase::Playing };
        Self {
            lesson,
            duration,
            steps: Vec::new(),
            phase,
            user_answer: None,
            asked: Vec::new(),
            transition: Transition::default(),
            blocker: None,
            follows_scenario: true,
            run_positions,
        }
    }

    /// The lesson definition.
    pub(crate) fn lesson(&self) -> Rc<Lesson> {
        Rc::clone(&self.lesson)
    }

    /// The index of the next step.
    pub(crate) const fn position(&self) -> usize {
        self.steps.len()
    }

    /// The position of the latest step.
    pub(crate) fn step_position(&self) -> Option<StepPosition> {
        self.steps.last().map(|step| StepPosition {
            side: step.triggered_step.side,
            events: step.events,
            clock: step.clock,
            stops_before: self.lesson.stops_before(step.triggered_step.index),
        })
    }

    /// The run in which the next step triggers.
    pub(crate) fn side(&self) -> RunSide {
        self.lesson.side(self.steps.len())
    }

    /// The time of the next step, if that step triggers at a fixed time instead of on an event.
    pub(crate) fn next_step_time(&self) -> Option<Timestamp> {
        self.lesson.time(self.steps.len()).map(|(at, _)| at)
    }

    /// The step at which the lesson is paused, if any.
    pub(crate) fn shown_step(&self) -> Option<ShownStep> {
        let step_count = self.lesson.len();
        if let Some(blocker) = &self.blocker {
            let index = blocker.position;
            let (side, nodes) = (self.lesson.side(index), blocker.target_nodes.clone());
            return (index < step_count).then(|| ShownStep {
                triggered_step: TriggeredStep { index, side, nodes },
                step_count,
                lesson: self.lesson(),
                is_prompting: false,
                was_asked: false,
                user_answer: None,
                blocker: Some(blocker.clone()),
            });
        }
        let last = self.steps.last();
        let (triggered_step, user_answer) = match self.phase {
            Phase::Playing => return None,
            Phase::Explaining => last.map(|reached_step| {
                (reached_step.triggered_step.clone(), reached_step.user_answer)
            })?,
            Phase::Prompting => {
                let previous_step = last.map(|reached_step| &reached_step.triggered_step);
                let index = self.steps.len();
                let (side, nodes) = previous_step.map_or_default(|triggered_step| {
                    (triggered_step.side, triggered_step.nodes.clone())
                });
                (TriggeredStep { index, side, nodes }, None)
            }
        };
        let is_prompting = self.phase == Phase::Prompting;
        (triggered_step.index < step_count).then(|| ShownStep {
            was_asked: self.asked.contains(&triggered_step.index),
            triggered_step,
            step_count,
            lesson: self.lesson(),
            is_prompting,
            user_answer,
            blocker: None,
        })
    }

    /// Checks whether a run's latest event triggers the next step, and pauses there if so.
    pub(crate) fn check_trigger(&mut self, side: RunSide, timeline: &Timeline) -> bool {
        let world = timeline.world();
        let event = timeline.window().find(world.events());
        let triggered_step =
            event.and_then(|event| self.lesson.triggered(self.steps.len(), side, world, event));
        let is_triggered = triggered_step.is_some();
        triggered_step.into_iter().for_each(|triggered_step| {
            self.pause_at_step(triggered_step, world.events(), world.now());
        });
        is_triggered
    }

    /// True if the latest step belongs to the second run and triggered at `time` or later. An event
    /// of the first run at that time precedes the step, so it cannot trigger the next one.
    pub(crate) fn second_run_triggered_since(&self, time: Tick) -> bool {
        self.steps
            .last()
            .is_some_and(|it| it.triggered_step.side == RunSide::Second && it.clock >= time)
    }

    /// Pauses at the next step, whose trigger time has been reached.
    pub(crate) fn trigger_timed_step(&mut self, timeline: &Timeline) {
        let triggered_step = self.lesson.time(self.steps.len());
        let (events, clock) = (timeline.world().events(), timeline.clock());
        triggered_step
            .into_iter()
            .for_each(|(_, triggered_step)| self.pause_at_step(triggered_step, events, clock));
    }

    fn pause_at_step(&mut self, triggered_step: TriggeredStep, events: u64, clock: Tick) {
        self.steps.push(ReachedStep {
            events,
            clock,
            triggered_step,
            user_answer: self.user_answer.take(),
        });
        self.phase = Phase::Explaining;
    }

    /// Replaces the list of reached steps after the user has moved the playback position.
    /// `is_at_step` is true if the last step in the list triggered at exactly that position.
    pub(crate) fn set_steps_reached(&mut self, timed_steps: Vec<TimedStep>, is_at_step: bool) {
        let previous_steps = std::mem::take(&mut self.steps);
        self.steps = timed_steps
            .into_iter()
            .map(|TimedStep { step, tick, events }| {
                let previous_step =
                    previous_steps.iter().find(|it| it.triggered_step.index == step.index);
                let user_answer = previous_step.and_then(|reached_step| reached_step.user_answer);
                ReachedStep { events, clock: tick, triggered_step: step, user_answer }
            })
            .collect();
        self.user_answer = None;
        let all_reached = self.steps.len() == self.lesson.len();
        self.phase = if is_at_step || all_reached {
            Phase::Explaining
        } else if self.lesson.requested_action(self.steps.len()).is_some() {
            // The requested action must be applied before playback continues.
            Phase::Prompting
        } else {
            Phase::Playing
        };
    }

    /// Sets or clears the reason why the lesson is blocked.
    pub(crate) fn set_blocker(&mut self, blocker: Option<Blocker>) {
        self.blocker = blocker;
    }

    /// True if an action blocks the lesson.
    pub(crate) const fn is_blocked(&self) -> bool {
        self.blocker.is_some()
    }

    /// The number of steps reached and the total number of steps.
    pub(crate) fn progress(&self) -> (usize, usize) {
        (self.steps.len(), self.lesson.len())
    }

    /// The action that the lesson is waiting for, if any.
    pub(crate) fn requested_action(&self) -> Option<&Action> {
        (self.phase == Phase::Prompting)
            .then(|| self.lesson.requested_action(self.steps.len()))
            .flatten()
    }

    /// Records the user's answer.
    pub(crate) const fn answer(&mut self, answer: usize) {
        self.user_answer = Some(answer);
    }

    /// Fast-forwards to the next step.
    pub(crate) const fn fast_forward(&mut self) {
        self.transition.is_fast_forwarding = true;
    }

    /// Continues past the current step, or skips its question.
    pub(crate) fn advance(&mut self) -> ContinueOutcome {
        if let Some(action) = self.requested_action() {
            return ContinueOutcome::Act(action.clone());
        }
        if self.phase == Phase::Prompting {
            self.asked.push(self.steps.len());
        }
        if self.phase == Phase::Explaining {
            if self.steps.len() == self.lesson.len() {
                return ContinueOutcome::End;
            }
            if self.lesson.prompt(self.steps.len()).is_some() {
                self.phase = Phase::Prompting;
                return ContinueOutcome::Ask;
            }
        }
        self.phase = Phase::Playing;
        ContinueOutcome::Run
    }

    /// Goes back to the previous step or, during playback, to the last step reached.
    pub(crate) fn go_back(&mut self) {
        if self.phase == Phase::Explaining && self.steps.len() > 1 {
            self.steps.pop();
        }
        if !self.steps.is_empty() {
            self.user_answer = None;
            self.phase = Phase::Explaining;
        }
    }

    /// The picture of a step that has been reached, or of the next one.
    pub(crate) fn staging(&self, index: usize) -> Staging {
        let previous = index.checked_sub(1).and_then(|previous| self.steps.get(previous));
        self.lesson.staging_after(index, previous.map(|step| step.clock))
    }

    /// The time at which the current or latest transition began.
    pub(crate) fn transition_start(&self) -> Tick {
        let skipped = usize::from(self.phase != Phase::Playing);
        self.steps.iter().nth_back(skipped).map_or(0, |step| step.clock)
    }

    /// Returns to the start of that transition. Its question is not asked again.
    pub(crate) fn restart_transition(&mut self) {
        if self.phase != Phase::Playing {
            self.user_answer = self.steps.pop().and_then(|step| step.user_answer);
        }
        self.phase = Phase::Playing;
    }
}

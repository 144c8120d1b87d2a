//! Lessons and their step triggers.

use quorate_core::staging::{Highlight, Staging};
use quorate_core::{NodeId, Tick, phrase, text};
use quorate_scenario::{ErrorDetail, Scenario};
use quorate_simulator::{Action, Event, Setup, Timestamp, World};

use crate::condition::{Condition, ConditionError};
use crate::content::{LessonContent, LessonPrompt, LessonStep, LessonText, Task};

/// The steps of a scenario, in trigger order.
#[derive(Clone, Debug)]
pub struct Lesson {
    content: LessonContent,
    /// One for each step.
    triggers: Vec<Trigger>,
}

/// The trigger of a step.
#[derive(Clone, Debug)]
enum Trigger {
    /// Triggers at a fixed time, regardless of events. If a node is specified, it is highlighted.
    Time(Timestamp, Option<NodeId>),
    /// Triggers when a condition holds in the specified run.
    Event(RunSide, Condition),
}

/// Identifies one of two side-by-side runs. Without a comparison, the only run is `First`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum RunSide {
    /// The first or only run.
    #[default]
    First,
    /// The second run.
    Second,
}

impl RunSide {
    /// The opposite side.
    #[must_use]
    pub const fn other(self) -> Self {
        match self {
            Self::First => Self::Second,
            Self::Second => Self::First,
        }
    }
}

/// A step that has been triggered.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TriggeredStep {
    /// The step's index in the lesson.
    pub index: usize,
    /// The run that the step refers to.
    pub side: RunSide,
    /// The nodes that the step refers to.
    pub nodes: Vec<NodeId>,
}

/// The prefix that makes a condition apply to the second run.
const SECOND_RUN_PREFIX: &str = "second ";

/// Returns the run that a step's condition refers to, and the condition without its prefix.
pub(crate) fn select_run<'a>(
    when: &'a str,
    scenario: &'a Scenario,
) -> (RunSide, &'a Setup, &'a str) {
    match (when.strip_prefix(SECOND_RUN_PREFIX), scenario.second_run()) {
        (Some(when), Some(second_run)) => (RunSide::Second, &second_run.setup, when),
        _ => (RunSide::First, &scenario.setup, when),
    }
}

impl Trigger {
    /// Parses an action that the scenario must schedule at `earliest` or later.
    fn action(
        action: &str,
        earliest: Timestamp,
        scenario: &Scenario,
    ) -> Result<Self, ConditionError> {
        let condition = Condition::parse(action, &scenario.setup)?;
        let mut later_actions = scenario.actions.iter().filter(|it| it.at >= earliest);
        if !later_actions.any(|it| Some(&it.action) == condition.action()) {
            let problem = ErrorDetail::with_input(
                phrase!("the script does not schedule the action"),
                text!("add it at the time of its step or later"),
            );
            return Err(ConditionError::new(problem, action));
        }
        Ok(Self::Event(RunSide::First, condition))
    }

    fn parse(when: &str, scenario: &Scenario) -> Result<Self, ConditionError> {
        let (side, setup, when) = select_run(when, scenario);
        let condition = Condition::parse(when, setup)?;
        Ok(match condition.time() {
            Some((time, node)) => Self::Time(Timestamp::at(time), node),
            None => Self::Event(side, condition),
        })
    }
}

impl Lesson {
    /// Parses the triggers of a lesson, or returns `None` if it has no steps.
    ///
    /// # Errors
    /// Fails if a condition is invalid or a requested action is not in the script.
    pub fn new(
        content: &LessonContent,
        scenario: &Scenario,
    ) -> Result<Option<Self>, ConditionError> {
        let (mut content, mut triggers) = (content.clone(), Vec::new());
        for step in std::mem::take(&mut content.steps) {
            triggers.push(match step.when.as_str() {
                "" => Trigger::Time(step.at, step.highlighted_node),
                when => Trigger::parse(when, scenario)?,
            });
            let mut result = None;
            if let Task::PerformAction { action, explanation } = &step.task {
                triggers.push(Trigger::action(action, step.at, scenario)?);
                result = Some(LessonStep {
                    prompt: Some(LessonPrompt::Task(LessonText::default())),
                    text: explanation.clone().into(),
                    ..LessonStep::default()
                });
            }
            content.steps.push(step);
            content.steps.extend(result);
        }
        Ok((!triggers.is_empty()).then_some(Self { content, triggers }))
    }

    /// Rejects a task whose step no action triggers.
    pub(crate) fn check_tasks(&self) -> Result<(), ConditionError> {
        for index in (0..self.len()).filter(|index| self.requested_action(*index).is_none()) {
            if let Some(LessonPrompt::Task(task)) = self.prompt(index) {
                let help = text!("name the action in the step, as in “when crash B”");
                return Err(ConditionError::new(ErrorDetail::invalid(phrase!("task"), help), task));
            }
        }
        Ok(())
    }

    /// The lesson as it plays: the result of each requested action is a step of its own.
    #[must_use]
    pub const fn content(&self) -> &LessonContent {
        &self.content
    }

    /// The number of steps.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.triggers.len()
    }

    /// True if there are no steps. [`Lesson::new`] never returns an empty lesson.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.triggers.is_empty()
    }

    /// True if the author of a script asked for the logs with `show logs`.
    #[must_use]
    pub fn shows_logs(&self) -> bool {
        self.content.steps.iter().any(|step| step.shows_logs)
    }

    /// True if the lesson is built in or chooses panels, so that its layout can be planned.
    #[must_use]
    pub fn is_staged(&self) -> bool {
        let steps = &self.content.steps;
        self.content.name.is_some() || steps.iter().any(|step| !step.staging.panels.is_empty())
    }

    /// True if log cells show their commands: the lesson asks for that, or a trigger names one.
    #[must_use]
    pub fn shows_commands(&self) -> bool {
        let names_command =
            |trigger: &Trigger| matches!(trigger, Trigger::Event(_, it) if it.names_command());
        self.content.log_commands || self.triggers.iter().any(names_command)
    }

    /// Returns the step at this index.
    #[must_use]
    pub fn step(&self, index: usize) -> Option<&LessonStep> {
        self.content.steps.get(index)
    }

    /// Returns the contents of the picture for the step at this index.
    #[must_use]
    pub fn staging(&self, index: usize) -> Staging {
        self.step(index).map_or_default(|step| step.staging)
    }

    /// Like [`Self::staging`], with the messages that the previous step drew at its time.
    #[must_use]
    pub fn staging_after(&self, index: usize, previous_time: Option<Tick>) -> Staging {
        match index.checked_sub(1).zip(previous_time) {
            Some((previous, time)) => self.staging(index).after(&self.staging(previous), time),
            None => self.staging(index),
        }
    }

    /// Returns the staging and highlights of the step at this index, which decide its layout.
    #[must_use]
    pub fn scene(&self, index: usize) -> Option<(Staging, &[Highlight])> {
        self.step(index).map(|step| (step.staging, &step.highlights[..]))
    }

    /// True if the step at this index pauses just before the event that triggers it.
    #[must_use]
    pub fn stops_before(&self, index: usize) -> bool {
        self.step(index).is_some_and(|step| step.stops_before) && self.time(index).is_none()
    }

    /// Returns the question or task that precedes the step at this index.
    #[must_use]
    pub fn prompt(&self, index: usize) -> Option<&LessonPrompt> {
        self.step(index)?.prompt.as_ref()
    }

    /// Returns the action that the user must perform before the step at this index, if any.
    #[must_use]
    pub fn requested_action(&self, index: usize) -> Option<&Action> {
        let Some(LessonPrompt::Task(_)) = self.prompt(index) else { return None };
        match self.triggers.get(index)? {
            Trigger::Event(_, condition) => condition.action(),
            Trigger::Time(..) => None,
        }
    }

    /// Returns the time of the step at this index, if it has a time trigger.
    #[must_use]
    pub fn time(&self, index: usize) -> Option<(Timestamp, TriggeredStep)> {
        let Trigger::Time(at, node) = *self.triggers.get(index)? else { return None };
        let nodes = node.into_iter().collect();
        Some((at, TriggeredStep { index, side: RunSide::First, nodes }))
    }

    /// Returns the run that can trigger the step at this index.
    #[must_use]
    pub fn side(&self, index: usize) -> RunSide {
        match self.triggers.get(index) {
            Some(Trigger::Event(side, _)) => *side,
            Some(Trigger::Time(..)) | None => RunSide::First,
        }
    }

    /// Returns the step at this index if the event triggers it.
    #[must_use]
    pub fn triggered(
        &self,
        index: usize,
        side: RunSide,
        world: &World,
        event: &Event,
    ) -> Option<TriggeredStep> {
        match self.triggers.get(index)? {
            Trigger::Event(trigger_side, condition) if *trigger_side == side => {
                let nodes = condition.matching_nodes(world, event)?;
                Some(TriggeredStep { index, side, nodes })
            }
            Trigger::Event(..) | Trigger::Time(..) => None,
        }
    }
}

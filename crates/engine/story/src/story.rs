//! A scenario with its stops.

use std::rc::Rc;

use quorate_proto::{Ask, NodeId, Preset, Step, Table};
use quorate_scenario::{Remark, Scenario};
use quorate_sim::{Action, Event, Stamp, World};

use crate::condition::{Condition, ConditionError, decision};
use crate::lesson::{Lesson, Task};

/// A scenario with its stops, in the order in which they come.
#[derive(Clone, Debug)]
pub struct Story {
    stops: Vec<Planned>,
    shows_logs: bool,
}

#[derive(Clone, Debug)]
struct Planned {
    trigger: Trigger,
    words: Words,
}

/// The trigger of a stop.
#[derive(Clone, Debug)]
enum Trigger {
    /// A moment, whether anything happens then or not, and whom the words speak of.
    Time(Stamp, Option<NodeId>),
    /// Something that happens in one of two protocols that are compared.
    Event(Protocol, Condition),
}

/// The text of a stop.
#[derive(Clone, Debug)]
pub enum Words {
    /// In a ready scenario.
    Step(&'static Step),
    /// A user's remark on a moment of a run.
    Remark(Rc<str>),
    /// The stop at this position of a [`Lesson`].
    Written(usize),
    /// The result of the action that the stop at this position of a [`Lesson`] asks for.
    Acted(usize),
}

/// One of two protocols that run side by side; a protocol alone is the first.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Protocol {
    /// The first one, or the only one.
    #[default]
    First,
    /// The one beside it.
    Second,
}

/// A stop that has come.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stop {
    /// Its position in the story, from 0.
    pub position: usize,
    /// The protocol, of two, that it speaks of.
    pub protocol: Protocol,
    /// The nodes that the sentence speaks of.
    pub about: Vec<NodeId>,
}

/// Stands before a condition about the second of two protocols.
const SECOND: &str = "second ";

static ASKS_TO_ACT: Ask = Ask::Act(&YOUR_TURN);

quorate_proto::phrases! {
    YOUR_TURN = "Your turn", "轮到你了";
    SCRIPTED = "an action that the script has at this time or later", "脚本在此刻或之后执行的操作";
}

impl Trigger {
    fn parse(when: &str, scenario: &Scenario) -> Result<Self, ConditionError> {
        let beside = scenario.beside.as_ref().map(|beside| &beside.setup);
        let (protocol, setup, when) = match (when.strip_prefix(SECOND), beside) {
            (Some(when), Some(setup)) => (Protocol::Second, setup, when),
            _ => (Protocol::First, &scenario.setup, when),
        };
        let condition = Condition::parse(when, setup)?;
        Ok(match condition.time() {
            Some((time, node)) => Self::Time(Stamp::at(time), node),
            None => Self::Event(protocol, condition),
        })
    }
}

impl Story {
    /// The story that a ready scenario tells; nothing if it has no stops.
    ///
    /// # Errors
    /// A condition that cannot be read.
    pub fn of(
        preset: &'static Preset,
        scenario: &Scenario,
    ) -> Result<Option<Self>, ConditionError> {
        let read = |step: &'static Step| {
            let trigger = Trigger::parse(step.when, scenario)?;
            Ok(Planned { trigger, words: Words::Step(step) })
        };
        let stops = preset.steps.iter().map(read).collect::<Result<Vec<_>, _>>()?;
        let shows_logs = preset.shows_logs;
        Ok((!stops.is_empty()).then_some(Self { stops, shows_logs }))
    }

    /// The story that remarks make; nothing if there are none.
    #[must_use]
    pub fn of_remarks(remarks: &[Remark]) -> Option<Self> {
        let stops = remarks.iter().map(|remark| Planned {
            trigger: Trigger::Time(remark.at, None),
            words: Words::Remark(remark.text.as_str().into()),
        });
        (!remarks.is_empty()).then(|| Self { stops: stops.collect(), shows_logs: false })
    }

    /// The story of written stops; nothing if there are none.
    ///
    /// # Errors
    /// A condition that cannot be read, or an action that the script does not have.
    pub fn of_lesson(lesson: &Lesson, scenario: &Scenario) -> Result<Option<Self>, ConditionError> {
        let mut stops = Vec::new();
        for (position, stop) in lesson.stops.iter().enumerate() {
            let trigger = match stop.when.as_str() {
                "" => Trigger::Time(stop.at, stop.about),
                when => Trigger::parse(when, scenario)?,
            };
            stops.push(Planned { trigger, words: Words::Written(position) });
            if let Task::Act { action, .. } = &stop.task {
                let condition = Condition::parse(action, &scenario.setup)?;
                let mut later = scenario.actions.iter().filter(|it| it.at >= stop.at);
                if !later.any(|it| Some(&it.action) == condition.action()) {
                    return Err(ConditionError::new(&SCRIPTED, action));
                }
                let trigger = Trigger::Event(Protocol::First, condition);
                stops.push(Planned { trigger, words: Words::Acted(position) });
            }
        }
        let shows_logs = lesson.stops.iter().any(|stop| stop.shows_logs);
        Ok((!stops.is_empty()).then_some(Self { stops, shows_logs }))
    }

    /// The number of stops.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.stops.len()
    }

    /// True if there is no stop; [`Story::of`] gives no such story.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.stops.is_empty()
    }

    /// True if it is about logs, which are to be seen side by side.
    #[must_use]
    pub const fn shows_logs(&self) -> bool {
        self.shows_logs
    }

    /// True if any stop waits for a command in a log, or its sentences name one.
    #[must_use]
    pub fn names_commands(&self) -> bool {
        self.stops.iter().any(|stop| {
            matches!(&stop.trigger, Trigger::Event(_, condition) if condition.names_command())
                || matches!(stop.words, Words::Step(step) if step.names_command)
        })
    }

    /// The fields that were compared, if a stop is about a decision. The world stands at that stop.
    #[must_use]
    pub fn decision(&self, stop: &Stop, world: &World) -> Option<Table> {
        match &self.stops.get(stop.position)?.trigger {
            Trigger::Event(_, condition) if condition.names_decision() => {
                stop.about.iter().find_map(|node| decision(world, *node))
            }
            Trigger::Event(..) | Trigger::Time(..) => None,
        }
    }

    /// The text of the stop at this position.
    #[must_use]
    pub fn words(&self, position: usize) -> Option<&Words> {
        self.stops.get(position).map(|stop| &stop.words)
    }

    /// The question or task before the stop at this position.
    #[must_use]
    pub fn ask(&self, position: usize) -> Option<&'static Ask> {
        match self.words(position)? {
            Words::Step(step) => step.ask.as_ref(),
            Words::Acted(_) => Some(&ASKS_TO_ACT),
            Words::Remark(_) | Words::Written(_) => None,
        }
    }

    /// The action asked of the visitor before the stop at this position, if any.
    #[must_use]
    pub fn act(&self, position: usize) -> Option<&Action> {
        let Some(Ask::Act(_)) = self.ask(position) else { return None };
        match &self.stops.get(position)?.trigger {
            Trigger::Event(_, condition) => condition.action(),
            Trigger::Time(..) => None,
        }
    }

    /// The time of the stop at this position, if it waits for nothing else.
    #[must_use]
    pub fn time(&self, position: usize) -> Option<(Stamp, Stop)> {
        let Trigger::Time(at, node) = self.stops.get(position)?.trigger else { return None };
        let about = node.into_iter().collect();
        Some((at, Stop { position, protocol: Protocol::First, about }))
    }

    /// The protocol, of two, that the stop at this position waits for.
    #[must_use]
    pub fn protocol(&self, position: usize) -> Protocol {
        match self.stops.get(position).map(|stop| &stop.trigger) {
            Some(Trigger::Event(protocol, _)) => *protocol,
            Some(Trigger::Time(..)) | None => Protocol::First,
        }
    }

    /// The stop at this position, if an event of one of the protocols reaches it.
    #[must_use]
    pub fn comes(
        &self,
        position: usize,
        protocol: Protocol,
        world: &World,
        event: &Event,
    ) -> Option<Stop> {
        match &self.stops.get(position)?.trigger {
            Trigger::Event(theirs, condition) if *theirs == protocol => {
                let about = condition.witnesses(world, event)?;
                Some(Stop { position, protocol, about })
            }
            Trigger::Event(..) | Trigger::Time(..) => None,
        }
    }
}

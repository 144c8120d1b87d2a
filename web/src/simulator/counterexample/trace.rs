//! Reduces the events of a failing run to a short list of steps.

use std::collections::BTreeSet;
use std::iter::successors;

use quorate_core::{Language, Meta, NodeId, Tick, tr};
use quorate_player::{Session, Target};
use quorate_scenario::{Scenario, describe_event};
use quorate_simulator::{
    Action, Detail, DiskMode, Event, EventKind, PropertyStatus, Record, Verdict, ViolationSite,
    significance,
};

use super::difference::Difference;

/// The budget for replaying the run, which blocks the page.
const WORK_MAX: u64 = 200_000;
/// A run with more events than this lists only its key events.
const COMPLETE_LIST_MAX: usize = 24;
/// The number of key events listed, counting back from the violation.
const KEY_EVENTS_MAX: usize = 60;
/// The number of events listed from the chain of causes that ends at the violation.
const CAUSES_MAX: usize = 6;

/// The steps of a run up to a violation, which is the last step.
pub(crate) struct Trace {
    pub(crate) steps: Vec<Step>,
    pub(crate) verdict: Verdict,
    pub(crate) site: ViolationSite,
    /// The number of events that belong to no step, apart from those that only control the replay.
    pub(super) omitted: usize,
    pub(super) difference: Option<Difference>,
}

/// An event, followed by the messages that its node immediately sent to itself.
pub(crate) struct Step {
    /// Empty for a missed deadline, which passes between two events.
    pub(super) events: Vec<Event>,
    pub(super) last_event: u64,
    pub(super) time: Tick,
    pub(super) is_bug: bool,
    pub(super) is_violation: bool,
}

impl Trace {
    /// Replays a scenario. Returns `None` if it does not violate the property within the budget.
    /// From `search_start` onward, the scenario enforces an order that the model checker found.
    pub(crate) fn new(
        scenario: &Scenario,
        property: &str,
        search_start: Option<Tick>,
    ) -> Option<Self> {
        let mut record = Record::new(Detail::All);
        let mut run = scenario.replay(WORK_MAX, &mut record);
        run.finish(scenario.end?);
        let mut verdicts = run.world().verdicts().iter();
        let verdict = verdicts
            .find(|it| it.property.id == property && it.status == PropertyStatus::Violated)
            .cloned()?;
        let site = verdict.site?;
        record.events.retain(|event| event.number <= site.event);
        let difference = Difference::find(scenario, site.event);
        let bug = difference.as_ref().map(Difference::event);
        let violation = (!site.is_missed_deadline).then_some(site.event);
        let (events, omitted) = select(&record, bug, violation, search_start);
        let continues = |previous: &&Event, event: &&Event| {
            matches!(event.kind, EventKind::Received { message, .. } if message.from == message.to)
                && (previous.location, previous.timestamp.tick)
                    == (event.location, event.timestamp.tick)
        };
        let steps = events.chunk_by(continues).map(|events| Step {
            events: events.iter().copied().cloned().collect(),
            last_event: events[events.len() - 1].number,
            time: events[0].timestamp.tick,
            is_bug: events.iter().any(|it| Some(it.number) == bug),
            is_violation: events.iter().any(|it| Some(it.number) == violation),
        });
        let mut steps: Vec<_> = steps.collect();
        if !steps.last().is_some_and(|it| it.is_violation) {
            let (last_event, time) = (site.event, site.timestamp.tick);
            steps.push(Step {
                events: Vec::new(),
                last_event,
                time,
                is_bug: false,
                is_violation: true,
            });
        }
        Some(Self { steps, verdict, site, omitted, difference })
    }

    /// The number of the latest step that the session has reached, or 0 before the first step.
    pub(crate) fn position(&self, session: &Session) -> usize {
        let (event, clock) = (session.world().events(), session.clock());
        self.steps.partition_point(|step| step.last_event <= event && step.time <= clock)
    }

    /// The position just after a step.
    pub(crate) fn target(&self, number: usize) -> Target {
        match self.steps.get(number.saturating_sub(1)) {
            Some(step) if !step.is_violation => Target::Event(step.last_event),
            _ => Target::Site(self.site),
        }
    }

    /// The number of the first step that a bug changes.
    pub(crate) fn bug_step(&self) -> Option<usize> {
        self.steps.iter().position(|step| step.is_bug).map(|index| index + 1)
    }
}

/// Returns the events to list, and the number of those left out, not counting setup events.
///
/// The list has the key events and those that the model checker ordered. A short run also lists
/// the others. The bug's first effect and the violation are always listed.
fn select(
    record: &Record,
    bug: Option<u64>,
    violation: Option<u64>,
    search_start: Option<Tick>,
) -> (Vec<&Event>, usize) {
    let is_marked = |event: &Event| [bug, violation].contains(&Some(event.number));
    let is_searched =
        |event: &Event| search_start.is_some_and(|start| event.timestamp.tick >= start);

    let mut events: Vec<_> = record.events.iter().collect();
    events.retain(|event| is_marked(event) || !is_setup(event, is_searched(event)));
    let total = events.len();

    let key = key_events(record, bug, violation);
    events.retain(|event| {
        if key.contains(&event.number) {
            true
        } else if is_searched(event) {
            // The model checker fires timers by actions. Others expire because a replay takes time.
            !matches!(event.kind, EventKind::Fired(_))
        } else {
            total <= COMPLETE_LIST_MAX
        }
    });

    // A list that is still too long keeps its end.
    if let Some(first) = events.iter().nth_back(KEY_EVENTS_MAX - 1).map(|event| event.number) {
        events.retain(|event| event.number >= first || is_marked(event));
    }
    let omitted = total - events.len();
    (events, omitted)
}

/// The numbers of the events that explain a run: the violation and its latest causes, the bug's
/// first effect, inputs, changes of role, and events that have a timeline marker.
fn key_events(record: &Record, bug: Option<u64>, violation: Option<u64>) -> BTreeSet<u64> {
    let causes = successors(violation, |number| Some(record.find(*number)?.cause));
    let mut key: BTreeSet<u64> = causes.take(CAUSES_MAX).chain(bug).collect();

    for event in &record.events {
        let is_input = matches!(event.kind, EventKind::Action(_) | EventKind::ClientTimeout);
        if event.new_role().is_some() || event.has_marker() || is_input {
            key.insert(event.number);
        }
    }
    key
}

/// True if the event has no effect, starts the run or only enforces the order of other events.
fn is_setup(event: &Event, is_searched: bool) -> bool {
    match &event.kind {
        _ if event.rejection.is_some() => true,
        EventKind::Booted
        | EventKind::Action(
            Action::DeliverNow(_)
            | Action::DeliverMatching(_)
            | Action::Choose { .. }
            | Action::SetManual(_),
        ) => true,
        EventKind::Action(
            Action::SetNetwork(_)
            | Action::DelayMessage(..)
            | Action::ClockJump { .. }
            | Action::Disk { mode: DiskMode::Healthy | DiskMode::Stalled, .. },
        ) => is_searched,
        _ => false,
    }
}

impl Step {
    pub(super) fn node(&self) -> Option<NodeId> {
        self.events.first()?.location
    }

    /// The CSS class that colors the step's number.
    pub(super) const fn class(&self) -> Option<&'static str> {
        match (self.is_violation, self.is_bug) {
            (true, _) => Some("is-violation"),
            (false, true) => Some("is-bug"),
            (false, false) => None,
        }
    }

    /// The word that explains the step's color.
    pub(super) fn tag(&self, language: Language) -> Option<&'static str> {
        match (self.is_violation, self.is_bug) {
            (true, _) => Some(tr!(language, "violation")),
            (false, true) => Some(tr!(language, "bug" as step)),
            (false, false) => None,
        }
    }

    /// Describes the input that starts the step.
    pub(super) fn trigger(&self, meta: &'static Meta, language: Language) -> String {
        let Some(event) = self.events.first() else {
            return tr!(language, "The deadline passes").to_owned();
        };
        let description = describe_event(event, meta, language);
        match event.location.filter(|_| !matches!(event.kind, EventKind::Action(_))) {
            Some(node) => format!("{node} {description}"),
            None => description,
        }
    }

    /// Describes the most significant rule of the step, or else its input.
    pub(super) fn summary(&self, meta: &'static Meta, language: Language) -> String {
        let rules = self.events.iter().flat_map(|event| &event.rules);
        // A script's printed line does not say what happened.
        let rules = rules.filter(|it| it.rule.id != "PRINTS");
        // An action on several nodes fires a rule on each, and no single rule describes it.
        let rule = rules.max_by_key(|fired| significance(fired)).filter(|_| self.node().is_some());
        rule.map_or_else(|| self.trigger(meta, language), |it| it.text.render(language))
    }
}

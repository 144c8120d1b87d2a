//! Tells the user's first write from later requests, which would only repeat its sentences.
//!
//! A later request gets its own line, its resends, its result and any rules that are new. Playback
//! follows its messages briskly. After a fault or a repair, only its setbacks are new again.

use quorate_core::{NodeId, Operation, Service, Tick};
use quorate_simulator::{Action, Event, EventKind, ScheduledAction, World};

use super::beats::{Beat, Beats};
use super::log::{EventLog, Prominence};
use super::sentence::{Kind, Sentence};
use crate::initial_scenario;

/// Playback follows a later write for this many hops, which allows a token to circle three times.
/// Without a limit, a write that is retried forever would never let the outcome appear.
const FOLLOWED_HOPS_MAX: Tick = 48;

/// A request that an action has issued.
#[derive(Clone, Copy, Debug)]
pub(super) struct Request {
    client: NodeId,
    operation: Operation,
    /// False for a competing proposal, and for a request before the time at which the run opened.
    pub(super) is_watched: bool,
    /// True for a request that every new run has.
    is_automatic: bool,
}

impl Request {
    pub(super) fn of(event: &Event, world: &World) -> Option<Self> {
        let (EventKind::Action(action), None) = (&event.kind, event.rejection) else { return None };
        let (Action::Request { client, operation, .. }
        | Action::RequestVia { client, operation, .. }) = *action
        else {
            return None;
        };
        let is_opening =
            |it: &ScheduledAction| it.at.tick == event.timestamp.tick && it.action == *action;
        let is_watched = world.setup().protocol.meta().service != Service::SingleDecision;
        let is_automatic = initial_scenario(*world.setup()).actions.iter().any(is_opening);
        Some(Self { client, operation, is_watched, is_automatic })
    }
}

impl Beats {
    /// The event of the latest intervention other than a request, or 0.
    fn latest_fault(&self) -> u64 {
        let mut sentences = self.memory().map(|(_, beat)| &beat.sentence);
        let fault = sentences.find(|sentence| sentence.is_fault());
        fault.map_or(0, |sentence| sentence.event)
    }

    /// The beats since the latest stage direction, latest first.
    fn since_direction(&self, sentence: &Sentence) -> impl Iterator<Item = (usize, &Beat)> {
        self.memory().take_while(|(_, beat)| beat.sentence.event > sentence.last_direction)
    }

    /// True if the sentence issues a later request, or serves one.
    pub(super) fn is_later_request(&self, sentence: &Sentence, log: &EventLog) -> bool {
        if let Some(request) = sentence.request {
            // A user who writes to a healthy cluster wants to see replication, even if the
            // automatic write has shown it. After a fault, the fault is the subject.
            let has_fault = self.latest_fault() > 0;
            let has_shown_steps = |earlier: Request| {
                let is_write = !matches!(earlier.operation, Operation::Get { .. });
                is_write && earlier.is_watched && (has_fault || !earlier.is_automatic)
            };
            let mut earlier = self.since_direction(sentence).filter_map(|it| it.1.sentence.request);
            return request.is_watched && !request.is_automatic && earlier.any(has_shown_steps);
        }
        let Some((_, command)) = log.first_attempt(sentence.owner) else { return false };
        let issues = |request: Request| {
            (request.client, request.operation) == (command.id.client, command.operation)
        };
        let mut sentences = self.memory().map(|(_, beat)| &beat.sentence);
        sentences.find(|it| it.request.is_some_and(issues)).is_some_and(|it| it.is_later_request)
    }

    /// The index of the beat in which another request has applied the rule of a later one.
    pub(super) fn beat_of_earlier_request(&self, sentence: &Sentence) -> Option<usize> {
        let is_rule = matches!(sentence.kind, Kind::Rule | Kind::UserOperation);
        if !sentence.is_later_request || !is_rule || sentence.is_essential() {
            return None;
        }
        let is_setback = sentence.is_rejection || sentence.id.is_empty();
        let start = if is_setback { self.latest_fault() } else { 0 };
        let (index, _) =
            self.since_direction(sentence).find(|(_, Beat { sentence: earlier, .. })| {
                earlier.event > start && earlier.owner.is_user() && earlier.has_same_rule(sentence)
            })?;
        Some(index)
    }
}

/// The prominence of an event of a later write that gets no sentence.
pub(super) fn prominence(sentence: &Sentence, hop: Tick, log: &EventLog) -> Prominence {
    match log.first_attempt(sentence.owner) {
        Some((sent_at, _)) if sentence.tick <= sent_at + FOLLOWED_HOPS_MAX * hop => {
            Prominence::Followed
        }
        _ => Prominence::Repeated,
    }
}

//! Tells the user's first write from later ones, which would only repeat its sentences.
//!
//! A later write gets the sentence of its request, and those of any rules that are new. Playback
//! follows its messages briskly. After a fault or a repair, the next write is the first again.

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
    /// False for a read, a competing proposal or a request that the run opened with.
    pub(super) is_users_write: bool,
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
        let is_users_write = !matches!(operation, Operation::Get { .. })
            && world.setup().protocol.meta().service != Service::SingleDecision
            && !initial_scenario(*world.setup()).actions.iter().any(is_opening);
        Some(Self { client, operation, is_users_write })
    }
}

impl Beats {
    /// The beats since the latest intervention other than a request, latest first.
    fn since_fault(&self, sentence: &Sentence) -> impl Iterator<Item = (usize, &Beat)> {
        self.memory().take_while(|(_, Beat { sentence: earlier, .. })| {
            (earlier.kind != Kind::Intervention || earlier.request.is_some())
                && earlier.event > sentence.last_direction
        })
    }

    /// True if the sentence issues a later write, or serves one.
    pub(super) fn is_later_write(&self, sentence: &Sentence, log: &EventLog) -> bool {
        if let Some(request) = sentence.request {
            let mut earlier = self.since_fault(sentence).filter_map(|it| it.1.sentence.request);
            return request.is_users_write && earlier.any(|it| it.is_users_write);
        }
        let Some((_, command)) = log.first_attempt(sentence.owner) else { return false };
        let issues = |request: Request| {
            (request.client, request.operation) == (command.id.client, command.operation)
        };
        let mut sentences = self.memory().map(|(_, beat)| &beat.sentence);
        sentences.find(|it| it.request.is_some_and(issues)).is_some_and(|it| it.is_later_write)
    }

    /// The index of the beat in which another request has applied the rule of a later write.
    pub(super) fn beat_of_earlier_write(&self, sentence: &Sentence) -> Option<usize> {
        if !sentence.is_later_write || sentence.kind == Kind::Intervention {
            return None;
        }
        let (index, _) =
            self.since_fault(sentence).find(|(_, Beat { sentence: earlier, .. })| {
                earlier.owner.is_user() && earlier.has_same_rule(sentence)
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

//! A compact record of a run's events: what caused each one, and whose request it serves.

use std::collections::VecDeque;

use quorate_core::time::MILLISECOND;
use quorate_core::{
    Argument, Command, NodeId, Operation, Outcome, Phrase, RequestId, Stake, Summary, Text, Tick,
    TimerCode,
};
use quorate_simulator::{
    Action, Event, EventKind, LossReason, MessageFault, MessageId, NetworkChange, Packet, World,
};

/// An owner is inherited along this many messages. Without a limit, a circulating token would
/// belong to one request forever.
const INHERITED_HOPS_MAX: u8 = 6;
/// The same for a command, which may have to travel around a ring several times.
const COMMAND_HOPS_MAX: u8 = 48;
/// An operation in a sentence is matched against this many recent requests.
const MATCHED_REQUESTS_MAX: usize = 64;

/// The origin of the request that an event serves.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Owner {
    /// The event serves no request.
    Protocol,
    User(RequestId),
    /// A command that a script declares, by the number of its event.
    Command(u64),
    Workload,
}

impl Owner {
    pub(super) const fn is_user(self) -> bool {
        matches!(self, Self::User(_))
    }

    /// The owner of a client's request, or of the response to it.
    pub(super) fn of_packet(packet: &Packet, world: &World) -> Option<Self> {
        let id = match packet {
            Packet::Message(_) => return None,
            Packet::Request(request) => request.command.id,
            Packet::Reply(reply) => reply.request,
        };
        let is_scripted = world.client(id.client)?.operation(id)?.is_scripted;
        Some(if is_scripted { Self::User(id) } else { Self::Workload })
    }
}

/// How closely a message is related to the narration.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Prominence {
    /// No sentence concerns the message.
    Routine,
    /// The message belongs to a rule that is only counted.
    Repeated,
    /// The message serves a later write of the user, so playback shows it briskly.
    Followed,
    /// A narrated event sends or receives the message, so playback slows down for it.
    Featured,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Trigger {
    Message(MessageId),
    DiskWrite,
    Timer(NodeId, TimerCode),
    ClientTimeout(NodeId),
    Other,
}

impl Trigger {
    fn of(event: &Event) -> Self {
        match (&event.kind, event.location) {
            (EventKind::Received { message, .. }, _) => Self::Message(*message),
            (EventKind::Lost(lost), _) => Self::Message(lost.message),
            (EventKind::Written, _) => Self::DiskWrite,
            (EventKind::Fired(code), Some(node)) => Self::Timer(node, *code),
            (EventKind::ClientTimeout, Some(client)) => Self::ClientTimeout(client),
            _ => Self::Other,
        }
    }

    /// True if the event happens at a client.
    pub(super) const fn is_at_client(self) -> bool {
        match self {
            Self::Message(message) => message.to.is_client(),
            Self::ClientTimeout(_) => true,
            Self::DiskWrite | Self::Timer(..) | Self::Other => false,
        }
    }
}

pub(super) struct Flight {
    pub(super) id: MessageId,
    pub(super) arrives_at: Tick,
    pub(super) owner: Owner,
    /// The prominence of the event that receives the message.
    receipt: Prominence,
}

/// A message between nodes that did not arrive.
#[derive(Clone, Copy)]
pub(super) struct Loss {
    pub(super) message: MessageId,
    pub(super) label: &'static Phrase<0>,
    pub(super) reason: LossReason,
}

impl Loss {
    fn of(event: &Event, world: &World) -> Option<Self> {
        let EventKind::Lost(lost) = &event.kind else { return None };
        let Packet::Message(payload) = &lost.packet else { return None };
        let kind = world.setup().protocol.meta().message_kinds.get(payload.kind())?;
        Some(Self { message: lost.message, label: kind.label, reason: lost.reason })
    }
}

/// A node, with the role and the term, ballot or epoch that it had after an event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Subject {
    node: NodeId,
    /// `None` if the node was down.
    summary: Option<Summary>,
}

impl Subject {
    fn of(event: &Event) -> Option<Self> {
        Some(Self { node: event.location?, summary: event.after?.summary })
    }

    /// True if the node has since changed its role or its term, ballot or epoch.
    pub(super) fn has_changed(&self, world: &World) -> bool {
        let process = world.processes().get(self.node.index());
        process.is_some_and(|process| process.node.summary() != self.summary)
    }
}

pub(super) struct Entry {
    pub(super) number: u64,
    pub(super) tick: Tick,
    /// The typical network delay at this time.
    pub(super) hop: Tick,
    /// The event of the latest stage direction, or 0.
    pub(super) last_direction: u64,
    pub(super) trigger: Trigger,
    /// The node at which the event happened, unless that is a client or the network.
    pub(super) subject: Option<Subject>,
    /// The event that sent the message or started the disk write, or 0.
    pub(super) parent: u64,
    /// The same, or the event that set the timer.
    cause: u64,
    pub(super) loss: Option<Loss>,
    /// The message that an action has dropped in this event.
    dropped: Option<MessageId>,
    is_vote: bool,
    pub(super) owner: Owner,
    pub(super) sent: Vec<Flight>,
    inherited_hops: u8,
    prominence: Prominence,
}

/// Consecutive events, oldest first.
#[derive(Default)]
pub(super) struct EventLog {
    pub(super) entries: VecDeque<Entry>,
    /// Each attempt of a client request, and its time.
    requests: Vec<(Tick, Command, Owner)>,
}

/// The typical delay. An instantaneous network still needs a time scale for its timers.
pub(super) fn hop((min, max): (Tick, Tick)) -> Tick {
    if max == 0 { MILLISECOND } else { min.midpoint(max).max(1) }
}

/// True if the event is a command to a script.
pub(super) fn is_command(event: &Event, world: &World) -> bool {
    matches!(event.kind, EventKind::Action(Action::AdminCommand { .. }))
        && world.setup().protocol.source().is_some()
}

/// True if an action only decides which messages arrive. The narration reports their fate instead.
pub(super) fn is_stage_direction(action: &Action) -> bool {
    match action {
        Action::DeliverNow(_)
        | Action::DeliverMatching(_)
        | Action::AddRule(_)
        | Action::ClearRules(_) => true,
        Action::FaultMatching(fault, _) => *fault == MessageFault::Drop,
        _ => false,
    }
}

impl EventLog {
    fn index(&self, number: u64) -> Option<usize> {
        usize::try_from(number.checked_sub(self.entries.front()?.number)?).ok()
    }

    pub(super) fn get(&self, number: u64) -> Option<&Entry> {
        self.entries.get(self.index(number)?)
    }

    fn get_mut(&mut self, number: u64) -> Option<&mut Entry> {
        self.entries.get_mut(self.index(number)?)
    }

    /// The number of the latest event.
    pub(super) fn end(&self) -> u64 {
        self.entries.back().map_or(0, |entry| entry.number)
    }

    pub(super) fn after(&self, number: u64) -> impl Iterator<Item = &Entry> {
        (number + 1..).map_while(|number| self.get(number))
    }

    /// Follows the messages that the node of event `number` sends to itself without a delay, and
    /// returns the last receipt up to event `until`. A reader sees them all as one step.
    pub(super) fn end_of_step(&self, number: u64, until: u64) -> Option<&Entry> {
        let mut last = self.get(number)?;
        let tick = last.tick;
        for entry in self.after(number).take_while(|it| it.tick == tick && it.number <= until) {
            let is_own = matches!(entry.trigger, Trigger::Message(id) if id.from == id.to);
            if is_own && entry.parent == last.number {
                last = entry;
            }
        }
        Some(last)
    }

    /// The time of the first known event after event `number` that changes the subject.
    pub(super) fn change_after(&self, number: u64, subject: Subject) -> Option<Tick> {
        let is_change = |other: Subject| other.node == subject.node && other != subject;
        let change = self.after(number).find(|entry| entry.subject.is_some_and(is_change))?;
        Some(change.tick)
    }

    /// An event, its parent, and so on.
    pub(super) fn ancestry(&self, number: u64) -> impl Iterator<Item = &Entry> {
        std::iter::successors(self.get(number), |entry| self.get(entry.parent))
    }

    /// The first loss after event `after` that explains why a timer has expired.
    pub(super) fn loss_behind(&self, timeout: u64, after: u64) -> Option<&Entry> {
        let timeout = self.get(timeout)?;
        let (Trigger::Timer(node, _), setter) = (timeout.trigger, self.get(timeout.cause)?) else {
            return None;
        };
        // A periodic timer expires whatever happens.
        if setter.trigger == timeout.trigger {
            return None;
        }
        let awaited = match setter.trigger {
            Trigger::Message(last) => Some((last.from, node)),
            _ => None,
        };
        let between = self.after(after.max(setter.number));
        between.take_while(|entry| entry.number < timeout.number).find(|entry| {
            let Some(Loss { message, .. }) = entry.loss else { return false };
            // A loss that has been narrated or counted needs no second sentence.
            if entry.prominence > Prominence::Routine {
                return false;
            }
            // The node waits for the peer that last reset the timer, as for a heartbeat…
            if awaited == Some((message.from, message.to)) {
                return true;
            }
            // …or for its own message to return, as for a ping or a token. Nothing answers its
            // response to that peer, or a vote that goes to another node.
            let causes = std::iter::successors(Some(*entry), |entry| self.get(entry.cause));
            let mut causes = causes.take_while(|cause| cause.number >= setter.number);
            let is_response = |cause: &Entry| {
                matches!(cause.trigger, Trigger::Message(id) if awaited == Some((id.to, id.from)))
                    || cause.is_vote && message.to != node
            };
            !causes.clone().any(is_response) && causes.any(|it| it.number == setter.number)
        })
    }

    /// True if an event is a timeout, and an action has dropped a message that was sent when the
    /// timer was set.
    pub(super) fn answers_drop(&self, timeout: &Entry) -> bool {
        let (Trigger::Timer(..), Some(setter)) = (timeout.trigger, self.get(timeout.cause)) else {
            return false;
        };
        let mut dropped = self.after(setter.number).filter_map(|entry| entry.dropped);
        dropped.any(|message| setter.sent.iter().any(|flight| flight.id == message))
    }

    /// True if an event receives a message that its node sent to itself in a narrated event.
    pub(super) fn echoes_sentence(&self, number: u64) -> bool {
        let mut events = self.ancestry(number).filter(|it| it.trigger != Trigger::DiskWrite);
        let trigger = events.next().map(|receipt| receipt.trigger);
        matches!(trigger, Some(Trigger::Message(id)) if id.from == id.to)
            && events.next().is_some_and(|author| author.prominence > Prominence::Routine)
    }

    /// The node to which a client last sent a request before event `number`.
    pub(super) fn last_server(&self, client: NodeId, number: u64) -> Option<NodeId> {
        let earlier = self.entries.range(..self.index(number)?).rev();
        let mut flights = earlier.flat_map(|entry| &entry.sent);
        flights.find(|flight| flight.id.from == client).map(|flight| flight.id.to)
    }

    /// The time at which the user's request was first sent, and its command.
    pub(super) fn first_attempt(&self, owner: Owner) -> Option<(Tick, Command)> {
        if !owner.is_user() {
            return None;
        }
        let (tick, command, _) = self.requests.iter().find(|attempt| attempt.2 == owner)?;
        Some((*tick, *command))
    }

    /// The owner of the operation that a sentence names.
    pub(super) fn named_owner(&self, text: &Text) -> Option<Owner> {
        let mut recent = self.requests.iter().rev().take(MATCHED_REQUESTS_MAX);
        let arguments = text.arguments();
        let named = recent
            .find(|(_, command, _)| arguments.contains(&Argument::Operation(command.operation)));
        named.map(|(.., owner)| *owner)
    }

    /// True if a sentence names a write, but not the one that a client has sent last.
    pub(super) fn names_older_write(&self, text: &Text) -> bool {
        let mut operations = self.requests.iter().map(|(_, command, _)| command.operation);
        let latest = operations.rfind(|operation| !matches!(operation, Operation::Get { .. }));
        self.named_owner(text).is_some()
            && latest.is_some_and(|latest| !text.arguments().contains(&latest.into()))
    }

    /// Appends the next event. `world` is the state at any time after it.
    pub(super) fn push(&mut self, event: &Event, world: &World) {
        let tick = event.timestamp.tick;
        let trigger = Trigger::of(event);
        let parent = match trigger {
            Trigger::Message(_) | Trigger::DiskWrite => event.cause,
            Trigger::Timer(..) | Trigger::ClientTimeout(_) | Trigger::Other => 0,
        };

        // An event that names no owner serves that of its parent.
        let (owner, inherited_hops) = match self.direct_owner(event, world) {
            Some(owner) => (owner, 0),
            None => self.inherited_owner(parent, trigger).unwrap_or((Owner::Protocol, 0)),
        };
        for message in &event.sent {
            if let Packet::Request(request) = &message.packet
                && let Some(owner) = Owner::of_packet(&message.packet, world)
            {
                self.requests.push((tick, request.command, owner));
            }
        }

        let sent = event.sent.iter().map(|message| Flight {
            id: message.message,
            arrives_at: message.arrives_at,
            owner: Owner::of_packet(&message.packet, world).unwrap_or(owner),
            receipt: Prominence::Routine,
        });

        // These two carry over from the previous event, unless an action changes them.
        let hop = match (&event.kind, self.entries.back()) {
            (EventKind::Action(Action::SetNetwork(NetworkChange::Delay(min, max))), _) => {
                hop((*min, *max))
            }
            (_, Some(previous)) => previous.hop,
            (_, None) => hop(world.setup().network.delay),
        };
        let last_direction = match &event.kind {
            EventKind::Action(action) if is_stage_direction(action) => event.number,
            _ => self.entries.back().map_or(0, |previous| previous.last_direction),
        };

        self.entries.push_back(Entry {
            number: event.number,
            tick,
            hop,
            last_direction,
            trigger,
            subject: Subject::of(event),
            parent,
            cause: event.cause,
            loss: Loss::of(event, world),
            dropped: event.lost.as_ref().map(|lost| lost.message),
            is_vote: event.rules.iter().any(|fired| fired.rule.stake == Some(Stake::Vote)),
            owner,
            sent: sent.collect(),
            inherited_hops,
            prominence: Prominence::Routine,
        });
    }

    /// The owner that an event itself names: as a command, in a rule, or by sending a request or a
    /// response other than a redirect. One event can answer a batch of requests, so the first of
    /// the user's counts, or else the last.
    fn direct_owner(&self, event: &Event, world: &World) -> Option<Owner> {
        if is_command(event, world) {
            return Some(Owner::Command(event.number));
        }
        let mut owner = event.rules.iter().find_map(|fired| self.named_owner(&fired.text));
        for message in &event.sent {
            if owner.is_some_and(Owner::is_user) {
                break;
            }
            let is_redirect = matches!(&message.packet, Packet::Reply(reply)
                if matches!(reply.outcome, Outcome::Redirect(_)));
            if !is_redirect {
                owner = Owner::of_packet(&message.packet, world).or(owner);
            }
        }
        owner
    }

    /// The owner of event `parent`, and the number of messages along which it has been inherited.
    /// `None` once that number exceeds its limit.
    fn inherited_owner(&self, parent: u64, trigger: Trigger) -> Option<(Owner, u8)> {
        let parent = self.get(parent)?;
        let hops = parent.inherited_hops + u8::from(trigger != Trigger::DiskWrite);
        let hops_max = match parent.owner {
            Owner::Command(_) => COMMAND_HOPS_MAX,
            _ => INHERITED_HOPS_MAX,
        };
        (hops <= hops_max).then_some((parent.owner, hops))
    }

    /// Raises the prominence of the messages that an event receives and sends.
    pub(super) fn promote(&mut self, number: u64, prominence: Prominence) {
        let Some(entry) = self.get_mut(number) else { return };
        entry.prominence = entry.prominence.max(prominence);
        self.promote_receipt(number, prominence);
    }

    /// Raises the prominence of the messages that an event sends, which carry `owner`'s update.
    pub(super) fn promote_pushes(&mut self, number: u64, owner: Owner, prominence: Prominence) {
        let Some(entry) = self.get_mut(number) else { return };
        entry.prominence = entry.prominence.max(prominence);
        entry.sent.iter_mut().for_each(|flight| flight.owner = owner);
    }

    /// Raises the prominence of the message that an event receives.
    pub(super) fn promote_receipt(&mut self, number: u64, prominence: Prominence) {
        let Some(&Entry { trigger, parent, tick, owner, .. }) = self.get(number) else { return };
        let Some(sender) = self.get_mut(parent) else { return };
        for flight in &mut sender.sent {
            // A message that waited at a paused node finished its flight long before this event.
            if trigger == Trigger::Message(flight.id) && tick <= flight.arrives_at {
                flight.receipt = flight.receipt.max(prominence);
                // A timer may have sent the message, so only its receiver tells what it carried.
                if flight.owner == Owner::Protocol {
                    flight.owner = owner;
                }
            }
        }
    }

    pub(super) fn prominence(&self, sender: &Entry, flight: &Flight) -> Prominence {
        // A disk write releases the messages of the event that started it.
        let author = self.get(sender.parent).filter(|_| sender.trigger == Trigger::DiskWrite);
        flight.receipt.max(sender.prominence).max(author.unwrap_or(sender).prominence)
    }

    /// Removes the events from `tick` on.
    pub(super) fn truncate(&mut self, tick: Tick) {
        while self.entries.pop_back_if(|entry| entry.tick >= tick).is_some() {}
        while self.requests.pop_if(|(sent_at, ..)| *sent_at >= tick).is_some() {}
    }

    /// Removes the events before `number`.
    pub(super) fn forget_before(&mut self, number: u64) {
        while self.entries.pop_front_if(|entry| entry.number < number).is_some() {}
        let start = self.entries.front().map_or(0, |entry| entry.tick);
        self.requests.retain(|(sent_at, ..)| *sent_at >= start);
    }
}

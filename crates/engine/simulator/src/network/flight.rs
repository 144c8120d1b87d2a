//! Messages in flight. The arrival time is decided at send time, so diagrams can compute a
//! message's position without animation state.

use std::ops::{Index, IndexMut};
use std::rc::Rc;

use quorate_core::{
    AnyMessage, Command, CompactSort, Context, Digest, Meta, OperationResult, Outcome, PayloadSize,
    RequestId, StableHash, Tick, Unhashed,
};

use crate::action::MessageId;
use crate::cost::Queueing;
use crate::record::LossReason;

/// The message kind of client requests.
pub(crate) const REQUEST_KIND: &str = "request";
/// The message kind of responses to clients.
pub(crate) const REPLY_KIND: &str = "reply";

/// The arrival time of a message that is held for manual delivery.
pub(crate) const NEVER: Tick = Tick::MAX;

/// The payload of a message in flight.
#[derive(Clone, Debug)]
pub enum Packet {
    /// A protocol message between nodes.
    Message(AnyMessage),
    /// A client request.
    Request(Rc<Request>),
    /// A response to a client.
    Reply(Rc<Reply>),
}

/// A client request. Like [`Reply`], it is stored behind a pointer to keep packets small.
#[derive(StableHash, Debug)]
pub struct Request {
    /// The command.
    pub command: Command,
    /// The client's session context.
    pub context: Context,
    /// The number of the client's attempt, which the receiving protocol does not see.
    pub(crate) attempt: Unhashed<u64>,
}

/// A response to a client request.
#[derive(StableHash, Debug)]
pub struct Reply {
    /// The request ID.
    pub request: RequestId,
    /// The outcome.
    pub outcome: Outcome,
    /// The session context for the client's next request.
    pub context: Context,
    /// See [`ClientOperation::newest_sibling`](crate::ClientOperation::newest_sibling).
    pub(crate) newest_sibling: Unhashed<Option<OperationResult>>,
}

impl Packet {
    /// Creates a request packet.
    #[must_use]
    pub fn request(command: Command, context: Context, attempt: u64) -> Self {
        Self::Request(Rc::new(Request { command, context, attempt: Unhashed(attempt) }))
    }

    /// Creates a response packet.
    #[must_use]
    pub fn reply(request: RequestId, outcome: Outcome, context: Context) -> Self {
        Self::Reply(Rc::new(Reply { request, outcome, context, newest_sibling: Unhashed(None) }))
    }

    /// The ID of the packet's kind: `request`, `reply`, or an ID from [`Meta::message_kinds`].
    #[must_use]
    pub fn kind_id(&self, meta: &Meta) -> &'static str {
        match self {
            Self::Message(message) => {
                meta.message_kinds.get(message.kind()).map_or("unknown", |it| it.id)
            }
            Self::Request(..) => REQUEST_KIND,
            Self::Reply(..) => REPLY_KIND,
        }
    }

    /// True if this is a protocol message whose kind is in `kinds`, a bit mask over
    /// [`Meta::message_kinds`].
    #[must_use]
    pub fn has_kind_in(&self, kinds: u64) -> bool {
        match self {
            Self::Message(message) => {
                kinds.checked_shr(message.kind() as u32).unwrap_or(0) & 1 == 1
            }
            Self::Request(..) | Self::Reply(..) => false,
        }
    }

    /// The entries and values that it carries.
    #[must_use]
    pub fn payload(&self) -> PayloadSize {
        match self {
            Self::Message(message) => message.payload(),
            Self::Request(request) => PayloadSize::of_operation(request.command.operation),
            Self::Reply(_) => PayloadSize::EMPTY,
        }
    }

    /// A hash of the packet's contents.
    #[must_use]
    pub fn digest(&self) -> u64 {
        match self {
            Self::Message(message) => message.digest(),
            Self::Request(request) => Digest::of(request),
            Self::Reply(reply) => Digest::of(reply),
        }
    }
}

/// A message in flight.
#[derive(Clone, Debug)]
pub struct InFlightMessage {
    /// The message ID.
    pub id: MessageId,
    /// The payload.
    pub packet: Packet,
    /// The send time.
    pub sent_at: Tick,
    /// The scheduled arrival time, or `Tick::MAX` if the message is held for manual delivery.
    pub arrives_at: Tick,
    /// True if a stalled TCP connection holds the message. No arrival is scheduled, and
    /// `arrives_at` is only the earliest time at which the message can arrive.
    pub is_held: bool,
    /// The time at which the message leaves its sender, or a stall last released it. With costs,
    /// this can be in the future.
    pub departed_at: Tick,
    /// Its waits in the nodes' queues so far.
    pub queueing: Queueing,
    /// The reason why the message will be lost, if any.
    pub loss: Option<LossReason>,
    /// The number of the event that sent the message.
    pub cause: u64,
    /// The sequence number of the message's queue entry.
    pub(crate) sequence: u64,
}

impl InFlightMessage {
    /// True if the message is held for manual delivery.
    #[must_use]
    pub const fn is_waiting(&self) -> bool {
        self.arrives_at == NEVER
    }

    /// Cancels the scheduled arrival until the partition heals.
    pub(crate) const fn hold(&mut self) {
        if self.is_waiting() {
            self.arrives_at = self.sent_at;
        }
        self.is_held = true;
        self.sequence = 0;
        self.queueing.place = 0;
    }

    /// Cancels the scheduled arrival. This resets the message's sequence number to 0, which no
    /// queue entry has, so the existing entry becomes stale.
    pub(crate) const fn suspend(&mut self) {
        (self.arrives_at, self.sequence) = (NEVER, 0);
        self.queueing.place = 0;
    }

    /// Replaces the scheduled arrival. A message that is in an inbox leaves it, and arrives again.
    pub(crate) fn arrive_at(&mut self, time: Tick, sequence: u64) {
        self.arrives_at = time;
        self.sequence = sequence;
        self.departed_at = self.departed_at.min(time);
        self.queueing.at_sender = self.queueing.at_sender.min(time.saturating_sub(self.sent_at));
        self.queueing.place = 0;
    }
}

/// All messages in flight, in reusable slots. Indexing an empty slot panics.
#[derive(Clone, Debug, Default)]
pub(crate) struct InFlightMessages {
    slots: Vec<Option<InFlightMessage>>,
    free: Vec<u32>,
}

impl InFlightMessages {
    /// Stores a message and returns its slot.
    pub(crate) fn insert(&mut self, flight: InFlightMessage) -> u32 {
        let slot = self.free.pop().unwrap_or_else(|| {
            self.slots.push(None);
            self.slots.len() as u32 - 1
        });
        self.slots[slot as usize] = Some(flight);
        slot
    }

    pub(crate) fn remove(&mut self, slot: u32) -> InFlightMessage {
        self.free.push(slot);
        self.slots[slot as usize].take().expect("the slot is occupied")
    }

    /// Returns false if the message queued with this sequence number was dropped or rescheduled.
    pub(crate) fn is_current(&self, slot: u32, sequence: u64) -> bool {
        self.slots[slot as usize].as_ref().is_some_and(|flight| flight.sequence == sequence)
    }

    pub(crate) const fn len(&self) -> usize {
        self.slots.len() - self.free.len()
    }

    /// The largest number of messages that were ever in flight at once.
    pub(crate) const fn peak_len(&self) -> usize {
        self.slots.len()
    }

    /// The number of bytes that a clone copies.
    pub(crate) const fn cloned_bytes(&self) -> usize {
        self.slots.len() * size_of::<Option<InFlightMessage>>()
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &InFlightMessage> {
        self.slots.iter().flatten()
    }

    pub(crate) fn iter_mut(&mut self) -> impl Iterator<Item = &mut InFlightMessage> {
        self.slots.iter_mut().flatten()
    }

    /// Returns the slots of the messages that match `predicate`, in send order.
    pub(crate) fn oldest_first(&self, predicate: &dyn Fn(&InFlightMessage) -> bool) -> Vec<u32> {
        let mut slots: Vec<u32> = self.slots_where(|_| true).collect();
        slots.retain(|slot| predicate(&self[*slot]));
        slots.compact_sort_by_key(|slot| (self[*slot].cause, self[*slot].id));
        slots
    }

    /// Returns the slots of the messages whose IDs match `predicate`.
    pub(crate) fn slots_where(
        &self,
        predicate: impl Fn(MessageId) -> bool,
    ) -> impl Iterator<Item = u32> {
        let slots = (0..).zip(&self.slots);
        slots.filter_map(move |(slot, flight)| predicate(flight.as_ref()?.id).then_some(slot))
    }
}

impl Index<u32> for InFlightMessages {
    type Output = InFlightMessage;

    fn index(&self, slot: u32) -> &InFlightMessage {
        self.slots[slot as usize].as_ref().expect("the slot is occupied")
    }
}

impl IndexMut<u32> for InFlightMessages {
    fn index_mut(&mut self, slot: u32) -> &mut InFlightMessage {
        self.slots[slot as usize].as_mut().expect("the slot is occupied")
    }
}

//! Messages under way. Send and arrival are both known from the start, so that where a message is
//! at any time is a function of that time: pictures need no state of their own.

use std::rc::Rc;

use quorate_proto::{AnyMessage, Command, Context, Digest, Outcome, RequestId, Tick};

use crate::action::MessageId;
use crate::record::LossReason;

/// The payload of a flight.
#[derive(Clone, Debug)]
pub enum Packet {
    /// Something that one node says to another.
    Message(AnyMessage),
    /// A client asks.
    Request(Rc<Request>),
    /// A client is answered.
    Reply(Rc<Reply>),
}

/// What a client sends. Like a reply it is kept apart, so that packets are quick to move.
#[derive(Hash, Debug)]
pub struct Request {
    /// What it asks for.
    pub command: Command,
    /// What it brings along.
    pub context: Context,
}

/// What a client is sent.
#[derive(Hash, Debug)]
pub struct Reply {
    /// The request that is answered.
    pub request: RequestId,
    /// The outcome.
    pub outcome: Outcome,
    /// What the client is to bring along next time.
    pub context: Context,
}

impl Packet {
    /// The packet of a request.
    #[must_use]
    pub fn request(command: Command, context: Context) -> Self {
        Self::Request(Rc::new(Request { command, context }))
    }

    /// The packet of a reply.
    #[must_use]
    pub fn reply(request: RequestId, outcome: Outcome, context: Context) -> Self {
        Self::Reply(Rc::new(Reply { request, outcome, context }))
    }

    /// True if it is a message between nodes whose kind is one of these: a bit for each position in
    /// [`Meta::kinds`](quorate_proto::Meta::kinds).
    #[must_use]
    pub fn is_of(&self, kinds: u64) -> bool {
        match self {
            Self::Message(message) => {
                kinds.checked_shr(message.kind() as u32).unwrap_or(0) & 1 == 1
            }
            Self::Request(..) | Self::Reply(..) => false,
        }
    }

    /// The fingerprint of its contents.
    #[must_use]
    #[inline]
    pub fn digest(&self) -> u64 {
        match self {
            Self::Message(message) => message.digest(),
            Self::Request(request) => Digest::of(request),
            Self::Reply(reply) => Digest::of(reply),
        }
    }
}

/// A message under way.
#[derive(Clone, Debug)]
pub struct Flight {
    /// Its name.
    pub id: MessageId,
    /// The payload.
    pub packet: Packet,
    /// When it left.
    pub sent: Tick,
    /// When it arrives, or would.
    pub arrives: Tick,
    /// Why it will vanish on the way, if it will.
    pub loss: Option<LossReason>,
    /// Number of the event that sent it.
    pub cause: u64,
    /// Sequence number of its entry in the queue.
    pub(crate) sequence: u64,
}

/// All messages under way, in reusable places.
#[derive(Clone, Debug, Default)]
pub(crate) struct Flights {
    places: Vec<Option<Flight>>,
    free: Vec<u32>,
}

impl Flights {
    /// Takes in a flight; gives its place.
    #[inline(always)] // A flight is to be put together in its place.
    pub(crate) fn put(&mut self, flight: Flight) -> u32 {
        let place = self.free.pop().unwrap_or(self.places.len() as u32);
        match self.places.get_mut(place as usize) {
            Some(free) => *free = Some(flight),
            None => self.places.push(Some(flight)),
        }
        place
    }

    /// The flight in a place, if it is still the one with this sequence number.
    pub(crate) fn get(&self, place: u32, sequence: u64) -> Option<&Flight> {
        let flight = self.places.get(place as usize)?.as_ref()?;
        (flight.sequence == sequence).then_some(flight)
    }

    pub(crate) fn take(&mut self, place: u32) -> Option<Flight> {
        let flight = self.places.get_mut(place as usize)?.take()?;
        self.free.push(place);
        Some(flight)
    }

    /// The number of flights.
    pub(crate) const fn len(&self) -> usize {
        self.places.len() - self.free.len()
    }

    /// The size of a copy in bytes.
    pub(crate) const fn own_bytes(&self) -> usize {
        self.places.len() * size_of::<Option<Flight>>()
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &Flight> {
        self.places.iter().flatten()
    }

    /// Places and flights that a test holds for.
    pub(crate) fn places_where(&self, test: impl Fn(&Flight) -> bool) -> Vec<u32> {
        let found = self.places.iter().enumerate();
        let found = found.filter(|(_, flight)| flight.as_ref().is_some_and(&test));
        found.map(|(place, _)| place as u32).collect()
    }

    pub(crate) fn at(&self, place: u32) -> Option<&Flight> {
        self.places.get(place as usize)?.as_ref()
    }

    pub(crate) fn at_mut(&mut self, place: u32) -> Option<&mut Flight> {
        self.places.get_mut(place as usize)?.as_mut()
    }
}

//! Hides selected kinds of messages in event logs and diagrams.

use quorate_core::{Meta, Tone};

use crate::network::flight::Packet;
use crate::record::{Event, EventKind};

/// A filter that hides the selected message kinds, as well as the responses to hidden heartbeats. A
/// heartbeat response may have the same kind as other responses, so the filter recognizes it by its
/// cause: it was sent while a heartbeat was being handled.
#[derive(Clone, Debug)]
pub struct MessageFilter {
    kinds: u64,
    /// Bit masks of the hidden heartbeat kinds and their response kinds.
    heartbeats: u64,
    responses: u64,
    /// The numbers of the events that sent heartbeat responses, in ascending order.
    response_events: Vec<u64>,
}

impl MessageFilter {
    /// Creates a filter. `kinds` is a bit mask over [`Meta::message_kinds`].
    #[must_use]
    pub fn new(meta: &Meta, kinds: u64) -> Self {
        let bit = |id: &str| {
            let index = meta.message_kinds.iter().position(|kind| kind.id == id);
            index.and_then(|index| 1_u64.checked_shl(index as u32)).unwrap_or(0)
        };
        let hidden = || meta.heartbeats.iter().filter(|it| kinds & bit(it.kind) != 0);
        let heartbeats = hidden().fold(0, |bits, heartbeat| bits | bit(heartbeat.kind));
        let responses = hidden().fold(0, |bits, heartbeat| bits | bit(heartbeat.response));
        Self { kinds, heartbeats, responses, response_events: Vec::new() }
    }

    /// Returns the default mask, which hides heartbeats.
    #[must_use]
    pub fn default_kinds(meta: &Meta) -> u64 {
        let heartbeats =
            meta.message_kinds.iter().enumerate().filter(|(_, kind)| kind.tone == Tone::Heartbeat);
        heartbeats.fold(0, |kinds, (index, _)| kinds | 1 << index)
    }

    /// Processes the next event of the run.
    pub fn observe(&mut self, event: &Event) {
        let sends_response = match &event.kind {
            EventKind::Received { packet, .. } => packet.has_kind_in(self.heartbeats),
            // The response was held back until a write completed.
            EventKind::Written => self.is_response_event(event.cause),
            _ => false,
        };
        if sends_response {
            self.response_events.push(event.number);
        }
    }

    /// True if the filter hides a packet. `cause` is the number of the event that sent the packet.
    #[must_use]
    pub fn hides(&self, packet: &Packet, cause: u64) -> bool {
        packet.has_kind_in(self.kinds)
            || packet.has_kind_in(self.responses) && self.is_response_event(cause)
    }

    fn is_response_event(&self, event: u64) -> bool {
        self.response_events.binary_search(&event).is_ok()
    }
}

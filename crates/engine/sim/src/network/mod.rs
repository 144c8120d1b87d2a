//! The simulated network: links, streams and the messages in flight.

pub(crate) mod flight;
pub(crate) mod link;
mod partition;
pub(crate) mod rules;
pub(crate) mod stream;

use std::collections::VecDeque;

use quorate_proto::{NodeId, Tick};

use self::flight::{InFlightMessage, InFlightMessages, NEVER, Packet};
use self::link::Links;
use self::rules::Rules;
use self::stream::Streams;
use crate::action::{Group, MessageId};
use crate::kernel::Kernel;
use crate::manual::MANUAL_STEP;
use crate::nodes::Nodes;
use crate::queue::{Entry, PendingEvent, Queue};
use crate::record::{LossReason, Record, SentMessage};

/// The state of the network. Its settings are in [`Setup::network`](crate::Setup::network).
#[derive(Clone)]
pub(crate) struct NetworkState {
    pub(crate) links: Links,
    pub(crate) streams: Streams,
    pub(crate) in_flight: InFlightMessages,
    pub(crate) rules: Rules,
    /// The slots of the expedited messages, which are delivered before any other event or action.
    pub(crate) expedited: VecDeque<u32>,
}

impl NetworkState {
    pub(crate) fn new(nodes: usize, clients: usize) -> Self {
        Self {
            links: Links::new(nodes, clients),
            streams: Streams::default(),
            in_flight: InFlightMessages::default(),
            rules: Rules::default(),
            expedited: VecDeque::new(),
        }
    }

    /// Sends a packet. For a broadcast on a shared medium, `broadcast` is the sequence number of
    /// the broadcast.
    pub(crate) fn send(
        &mut self,
        (from, to): (NodeId, NodeId),
        packet: Packet,
        broadcast: Option<u32>,
        nodes: &Nodes,
        kernel: &mut Kernel,
        record: &mut Record,
    ) {
        let id = self.links.next_message_id(from, to);
        let mut plan = self.links.plan_delivery(id, broadcast, kernel);
        if stream::is_stream(from, to, kernel) && !self.connect(from, to, nodes, kernel) {
            plan.loss = Some(LossReason::Disconnected);
        }
        if !self.rules.active().is_empty() {
            self.apply_rules(id, &packet, &mut plan, kernel, record);
        }
        if plan.arrives_at == NEVER && plan.loss.is_some() {
            // A lost message cannot be delivered manually, so schedule the event that records its
            // loss.
            plan.arrives_at = kernel.now.saturating_add(MANUAL_STEP);
        }
        if let Some(arrives_at) = plan.copy_arrives_at {
            self.put_in_flight(
                MessageId { copy: 1, ..id },
                packet.clone(),
                arrives_at,
                None,
                kernel,
                record,
            );
        }
        self.put_in_flight(id, packet, plan.arrives_at, plan.loss, kernel, record);
    }

    fn put_in_flight(
        &mut self,
        id: MessageId,
        packet: Packet,
        arrives_at: Tick,
        loss: Option<LossReason>,
        kernel: &mut Kernel,
        record: &mut Record,
    ) {
        let lost = loss.is_some();
        record.update_current(|event| {
            event.sent.push(SentMessage { message: id, packet: packet.clone(), arrives_at, lost });
        });
        let (sent_at, cause, sequence) = (kernel.now, kernel.events, kernel.queue.next_sequence());
        let slot = self.in_flight.insert(InFlightMessage {
            id,
            packet,
            sent_at,
            arrives_at,
            loss,
            cause,
            sequence,
        });
        if kernel.setup.is_manual && id.from == id.to && arrives_at == kernel.now {
            self.expedited.push_back(slot);
        } else if arrives_at != NEVER {
            kernel.queue.push_with_sequence(arrives_at, sequence, PendingEvent::Delivery(slot));
        }
    }

    /// Removes a message at its arrival time. The caller delivers the message unless its `loss`
    /// field is set.
    pub(crate) fn receive(&mut self, slot: u32, nodes: &Nodes) -> InFlightMessage {
        let mut flight = self.in_flight.remove(slot);
        let MessageId { from, to, .. } = flight.id;
        let cut = (from != to && self.links.is_cut(from, to)).then_some(LossReason::Cut);
        let down = (!to.is_client() && !nodes.is_up(to)).then_some(LossReason::Down);
        flight.loss = flight.loss.or(cut).or(down);
        flight
    }

    /// Cuts the links between two groups, which breaks the streams on those links.
    pub(crate) fn cut(&mut self, left: &Group, right: &Group, one_way: bool, kernel: &mut Kernel) {
        if self.links.partition(left, right, one_way, true) {
            for (one, other) in self.streams.open_connections().collect::<Vec<_>>() {
                if !self.links.are_connected(one, other) {
                    self.break_stream(one, other, kernel);
                }
            }
            return;
        }
        for (from, to) in self.links.between(left, right) {
            if self.links.cut(from, to) {
                self.break_stream(from, to, kernel);
            }
            if !one_way && self.links.cut(to, from) {
                self.break_stream(to, from, kernel);
            }
        }
    }

    /// Cuts all links between different groups.
    pub(crate) fn partition(&mut self, groups: &[Group], kernel: &mut Kernel) {
        for (index, group) in groups.iter().enumerate().skip(1) {
            let earlier = Group::new(groups[..index].iter().flat_map(Group::iter));
            self.cut(&earlier, group, false, kernel);
        }
    }

    /// Schedules a message to arrive before any other event or action.
    pub(crate) fn expedite(&mut self, slot: u32, kernel: &mut Kernel) {
        if !self.expedited.contains(&slot) {
            let flight = &mut self.in_flight[slot];
            (flight.arrives_at, flight.sequence) = (kernel.now, kernel.queue.next_sequence());
            self.expedited.push_back(slot);
        }
    }

    /// Removes the first expedited message and returns its queue entry. Panics if no message is
    /// expedited.
    pub(crate) fn pop_expedited(&mut self) -> Entry {
        let slot = self.expedited.pop_front().expect("a message is expedited");
        let InFlightMessage { arrives_at, sequence, .. } = self.in_flight[slot];
        Entry { tick: arrives_at, sequence, event: PendingEvent::Delivery(slot) }
    }

    /// Expedites a message. On an ordered link, the messages ahead of it are expedited first.
    pub(crate) fn deliver_in_order(&mut self, slot: u32, kernel: &mut Kernel) {
        let id = self.in_flight[slot].id;
        if kernel.setup.network.is_ordered() {
            for earlier in self.on_same_link(id, |number| number < id.number) {
                self.expedite(earlier, kernel);
            }
        }
        self.expedite(slot, kernel);
    }

    /// Schedules every message that is waiting for manual delivery, as if it were sent now.
    pub(crate) fn release_waiting(&mut self, kernel: &mut Kernel) {
        for slot in self.in_flight.oldest_first(&InFlightMessage::is_waiting) {
            let plan = self.links.plan_delivery(self.in_flight[slot].id, None, kernel);
            self.reschedule(slot, plan.arrives_at, &mut kernel.queue);
        }
    }

    /// Delivers a message immediately. On a stream, earlier messages are delivered first.
    pub(crate) fn deliver_now(&mut self, slot: u32, kernel: &mut Kernel) {
        let id = self.in_flight[slot].id;
        if kernel.setup.is_manual {
            self.deliver_in_order(slot, kernel);
        } else if stream::is_stream(id.from, id.to, kernel) {
            for slot in self.on_same_link(id, |number| number <= id.number) {
                self.reschedule(slot, kernel.now, &mut kernel.queue);
            }
        } else {
            self.in_flight[slot].loss = None;
            self.reschedule(slot, kernel.now, &mut kernel.queue);
        }
    }

    /// Delays a message. On a stream, later messages are delayed too.
    pub(crate) fn delay_message(&mut self, slot: u32, delay: Tick, kernel: &mut Kernel) {
        if kernel.setup.is_manual {
            return;
        }
        let InFlightMessage { id, arrives_at, .. } = self.in_flight[slot];
        let delayed_until = arrives_at.saturating_add(delay);
        self.reschedule(slot, delayed_until, &mut kernel.queue);
        if stream::is_stream(id.from, id.to, kernel) {
            for slot in self.on_same_link(id, |number| number > id.number) {
                self.reschedule(
                    slot,
                    self.in_flight[slot].arrives_at.max(delayed_until),
                    &mut kernel.queue,
                );
            }
            self.links.enforce_fifo(id.from, id.to, delayed_until);
        }
    }

    /// Drops a message. If the message is on a stream, the connection breaks, because a stream
    /// cannot lose a single message.
    pub(crate) fn drop_message(&mut self, slot: u32, kernel: &mut Kernel) -> InFlightMessage {
        let flight = self.in_flight.remove(slot);
        self.break_stream(flight.id.from, flight.id.to, kernel);
        flight
    }

    /// Sends a duplicate of a message, with twice the delay of the original.
    pub(crate) fn duplicate(&mut self, slot: u32, kernel: &mut Kernel, record: &mut Record) {
        let InFlightMessage { id, packet, sent_at, arrives_at, .. } = self.in_flight[slot].clone();
        let ids = self.in_flight.iter().map(|flight| flight.id);
        let copies = ids.filter(|other| *other == MessageId { copy: other.copy, ..id });
        let copy = copies.fold(0, |latest, other| other.copy.max(latest)).saturating_add(1);
        let latency =
            if kernel.setup.is_manual { NEVER } else { arrives_at.saturating_sub(sent_at) };
        let arrives_at = arrives_at.saturating_add(latency);
        self.put_in_flight(MessageId { copy, ..id }, packet, arrives_at, None, kernel, record);
    }

    fn reschedule(&mut self, slot: u32, arrives_at: Tick, queue: &mut Queue) {
        let flight = &mut self.in_flight[slot];
        (flight.arrives_at, flight.sequence) =
            (arrives_at, queue.push(arrives_at, PendingEvent::Delivery(slot)));
    }

    /// Returns the slots of the messages on the same directed link as `id`, in send order.
    /// `predicate` filters them by message number.
    fn on_same_link(&self, id: MessageId, predicate: impl Fn(u32) -> bool) -> Vec<u32> {
        let matches = |other: MessageId| {
            (other.from, other.to) == (id.from, id.to) && predicate(other.number)
        };
        let mut slots: Vec<u32> = self.in_flight.slots_where(matches).collect();
        slots.sort_by_key(|slot| self.in_flight[*slot].id.number);
        slots
    }
}

//! The world's execution of effects: what leaves at once, and what waits for the disk.

use quorate_proto::order::take_first;
use quorate_proto::random::{Purpose, between};
use quorate_proto::{
    AnyMessage, AnyObservation, Context, Delivery, Digest, Effect, Executor, NodeId, Outcome,
    Phrase, RequestId, RuleFired, Status, Tick, TimerCode, Transport,
};

use crate::action::{DiskMode, MessageId, Stamp};
use crate::flight::{Flight, Packet};
use crate::host::Write;
use crate::link::Transmission;
use crate::queue::Due;
use crate::record::{EventKind, LossReason, Record, Sent};
use crate::world::World;

impl World {
    /// A step touched durable state: the image goes to the disk.
    #[inline(never)]
    pub(crate) fn issue_write(&mut self, node: NodeId, record: &mut Record) {
        let Some((process, host)) = self.nodes.get_mut(node) else {
            return;
        };
        let (least, most) = self.setup.disk;
        host.disk.issued += 1;
        let at_once = most == 0 && host.disk.writes.is_empty();
        if at_once && host.disk.mode != DiskMode::Stalled {
            if host.is_sound() {
                process.node.write_over(&mut process.image);
            } else {
                host.disk.mode.store(self.setup.protocol, process, process.node.image());
            }
            self.observe(AnyObservation::Durable(node), record);
            return;
        }
        let key = host.disk.issued;
        let draw = self.random.draw(Purpose::Disk, u32::from(node.code()), 0, key);
        let done = self.now.saturating_add(between(draw, least, most)).max(host.disk.done_last);
        host.disk.done_last = done;
        let sequence = self.queue.next_sequence();
        let image = process.node.image();
        host.disk.writes.push(Write { image, held: Vec::new(), cause: self.events, sequence });
        if host.disk.mode != DiskMode::Stalled {
            self.queue.push_as(done, sequence, Due::Write(node.code()));
        }
    }

    /// The oldest write of a node is durable: what waited for it leaves.
    #[inline(never)]
    pub(crate) fn write_done(&mut self, node: u16, stamp: Stamp, record: &mut Record) {
        let id = NodeId::new(node);
        let Some((process, host)) = self.nodes.get_mut(id) else { return };
        let Some(write) = take_first(&mut host.disk.writes) else { return };
        self.digest.word(u64::from(node) << 1 | 1);
        record.begin(self.events, stamp, Some(id), write.cause, || EventKind::Written);
        host.disk.mode.store(self.setup.protocol, process, write.image);
        self.observe(AnyObservation::Durable(id), record);
        self.executor(id, record).perform(&write.held);
    }

    pub(crate) const fn executor<'a>(
        &'a mut self,
        node: NodeId,
        record: &'a mut Record,
    ) -> NodeExecutor<'a> {
        NodeExecutor { world: self, node, record }
    }

    /// Discards the held effects that were meant for a stream that is gone.
    pub(crate) fn forget_held_for(&mut self, node: NodeId, peer: NodeId) {
        let nodes = self.nodes.len();
        let Some(host) = self.nodes.host_mut(node) else { return };
        for write in &mut host.disk.writes {
            Effect::discard_for(&mut write.held, node, peer, nodes);
        }
    }

    fn set_timer(&mut self, node: NodeId, code: TimerCode, least: Tick, most: Tick) {
        let sequence = self.queue.next_sequence();
        let Some(host) = self.nodes.host_mut(node) else { return };
        let (timer, clock) = host.timer_and_clock(code);
        timer.uses += 1;
        let subject = u32::from(code.kind) << 16 | u32::from(code.subject);
        let draw = self.random.draw(Purpose::Timer, u32::from(node.code()), subject, timer.uses);
        let timekeeping = self.setup.timekeeping;
        let span = clock.real_span(timekeeping.rounded(between(draw, least, most)));
        let late = match timekeeping.late {
            0 => 0,
            most => {
                let node = u32::from(node.code());
                between(self.random.draw(Purpose::Late, node, subject, timer.uses), 0, most)
            }
        };
        timer.running = true;
        timer.started = self.now;
        timer.deadline = self.now.saturating_add(span).saturating_add(late);
        timer.sequence = sequence;
        timer.cause = self.events;
        timer.join(&mut self.queue, node);
    }

    /// Puts a packet on its way.
    pub(crate) fn dispatch(
        &mut self,
        from: NodeId,
        to: NodeId,
        packet: Packet,
        shared: Option<u32>,
        record: &mut Record,
    ) {
        let Some(id) = self.links.count(from, to) else { return };
        let (arrives, loss) = if from == to {
            (self.now, None)
        } else if self.has_plain_network {
            // What `route` would find, without asking for each fault.
            let (least, most) = self.setup.network.delay;
            let draw = self.random.on_link(Purpose::Delay, from, to, u64::from(id.number));
            (self.now.saturating_add(between(draw, least, most)), None)
        } else {
            self.route(id, &packet, shared, record)
        };
        self.launch(id, packet, arrives, loss, record);
    }

    /// The arrival and the loss of a packet on any network. Launches its duplicate, if any.
    #[inline(never)]
    fn route(
        &mut self,
        id: MessageId,
        packet: &Packet,
        shared: Option<u32>,
        record: &mut Record,
    ) -> (Tick, Option<LossReason>) {
        let Transmission { arrives, loss, copy_arrives } =
            self.links.send(&self.random, &self.setup.network, self.now, id, shared);
        let is_broken = self.has_stream(id.from, id.to) && self.is_sent_in_vain(id.from, id.to);
        if let Some(arrives) = copy_arrives {
            self.launch_copy(MessageId { copy: 1, ..id }, packet, arrives, record);
        }
        (arrives, if is_broken { Some(LossReason::Broken) } else { loss })
    }

    /// Puts a duplicate on its way.
    #[cold]
    pub(crate) fn launch_copy(
        &mut self,
        id: MessageId,
        packet: &Packet,
        arrives: Tick,
        record: &mut Record,
    ) {
        self.launch(id, packet.clone(), arrives, None, record);
    }

    #[inline(always)] // A flight is large: it is to be put together in its place.
    fn launch(
        &mut self,
        id: MessageId,
        packet: Packet,
        arrives: Tick,
        loss: Option<LossReason>,
        record: &mut Record,
    ) {
        let (sent, cause, sequence) = (self.now, self.events, self.queue.next_sequence());
        let flight = Flight { id, packet, sent, arrives, loss, cause, sequence };
        let place = self.flights.put(flight);
        self.queue.push_as_latest(arrives, Due::Flight(place));
        if record.is_open() {
            self.record_departure(place, record);
        }
    }

    #[cold]
    fn record_departure(&self, place: u32, record: &mut Record) {
        let Some(&Flight { id, ref packet, arrives, loss, .. }) = self.flights.at(place) else {
            return;
        };
        let sent = Sent { message: id, packet: packet.clone(), arrives, lost: loss.is_some() };
        record.note(|event| event.sent.push(sent));
    }
}

/// The world as one node uses it during one event.
pub(crate) struct NodeExecutor<'a> {
    world: &'a mut World,
    node: NodeId,
    record: &'a mut Record,
}

impl NodeExecutor<'_> {
    /// `broadcast` numbers a message that all receivers get from one wire.
    #[inline]
    fn transmit(&mut self, to: NodeId, message: AnyMessage, broadcast: Option<u32>) {
        self.world.observe(AnyObservation::Sent(self.node, to, &message), self.record);
        self.world.dispatch(self.node, to, Packet::Message(message), broadcast, self.record);
    }
}

impl Executor for NodeExecutor<'_> {
    fn node(&self) -> NodeId {
        self.node
    }

    fn nodes(&self) -> usize {
        self.world.nodes.len()
    }

    fn held(&mut self) -> Option<&mut Vec<Effect>> {
        Some(&mut self.world.nodes.host_mut(self.node)?.disk.writes.last_mut()?.held)
    }

    fn send(&mut self, to: NodeId, message: AnyMessage) {
        self.transmit(to, message, None);
    }

    fn broadcast(&mut self, message: &AnyMessage) {
        let Some(host) = self.world.nodes.host_mut(self.node) else { return };
        host.broadcasts += 1;
        let on_one_wire = self.world.setup.network.transport == Transport::Broadcast;
        let number = on_one_wire.then_some(host.broadcasts);
        for to in self.node.peers(self.nodes()) {
            self.transmit(to, message.clone(), number);
        }
    }

    #[cold]
    fn disconnect(&mut self, peer: NodeId) {
        self.world.hang_up(self.node, peer);
    }

    fn set_timer(&mut self, timer: TimerCode, least: Tick, most: Tick) {
        self.world.set_timer(self.node, timer, least, most);
    }

    fn cancel_timer(&mut self, timer: TimerCode) {
        if let Some(host) = self.world.nodes.host_mut(self.node) {
            host.timer_mut(timer).running = false;
        }
    }

    #[inline(never)]
    fn reply(&mut self, request: RequestId, outcome: Outcome, context: Context) {
        // Commands on an initial disk have no client.
        if self.world.client(request.client).is_none() {
            return;
        }
        let replied = AnyObservation::Replied(self.node, request, outcome, context.numbers());
        self.world.observe(replied, self.record);
        let packet = Packet::reply(request, outcome, context);
        self.world.dispatch(self.node, request.client, packet, None, self.record);
    }

    #[inline(never)]
    fn deliver(&mut self, delivery: &Delivery) {
        self.world.digest.word(Digest::of(delivery));
        self.record.note(|event| event.delivered.push(*delivery));
        self.world.observe(AnyObservation::Delivered(self.node, delivery), self.record);
    }

    #[cold]
    fn rule_fired(&mut self, fired: &RuleFired) {
        self.record.note(|event| event.rules.push(fired.clone()));
    }

    #[cold]
    fn halt(&mut self, rule: &'static Phrase<0>) {
        let Some((process, host)) = self.world.nodes.get_mut(self.node) else { return };
        process.status = Status::Halted;
        host.crash();
        host.halted_by = Some(rule);
        self.world.break_streams_of(self.node);
        self.world.refresh_calm();
    }
}

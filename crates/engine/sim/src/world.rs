//! The world: what is due next, and what happens then.
//!
//! Most events are messages that arrive. What they seldom need is kept out of their way by
//! `#[cold]` and `#[inline(never)]`, here and in the execution of effects.

use std::rc::Rc;

use quorate_proto::random::{Purpose, Random};
use quorate_proto::{
    AnyHistory, AnyObservation, Bugs, Digest, Effect, Env, Executor, Input, MessagePool, NodeId,
    Process, Status, Tick, TimerCode,
};

use crate::action::{MessageId, Stamp};
use crate::client::Client;
use crate::flight::{Flight, Flights, Packet};
use crate::host::Host;
use crate::link::Links;
use crate::nodes::Nodes;
use crate::queue::{Due, Entry, Queue};
use crate::record::{After, Detail, EventKind, LossReason, Lost, Record};
use crate::setup::Setup;
use crate::shared_items::SharedItems;
use crate::stream::Streams;
use crate::turns::Loop;
use crate::watch::{Verdict, Watch};

/// A cluster, its surroundings and everything under way, at one moment.
///
/// A world is a value: cloning it is cheap, since nodes, messages and histories are shared until
/// they change, and a clone goes its own way.
#[derive(Clone)]
pub struct World {
    pub(crate) setup: Setup,
    pub(crate) random: Random,
    pub(crate) now: Tick,
    /// Events of this tick so far.
    pub(crate) index: u32,
    pub(crate) events: u64,
    pub(crate) digest: Digest,
    pub(crate) queue: Queue,
    pub(crate) nodes: Nodes,
    /// True if any of the nodes stands still.
    pub(crate) any_paused: bool,
    pub(crate) links: Links,
    /// [`Links::is_plain`], which only actions change.
    pub(crate) has_plain_network: bool,
    pub(crate) streams: Streams,
    pub(crate) flights: Flights,
    pub(crate) clients: Vec<Client>,
    pub(crate) watch: Option<Watch>,
    /// The loop in which it goes round, if it does.
    pub(crate) goes_round: Option<Loop>,
    /// Effects of the step that is going on; kept for its memory.
    pub(crate) effects: Vec<Effect>,
    pool: MessagePool,
}

impl World {
    /// The world at tick 0, before anybody has started. Its properties are watched.
    #[must_use]
    pub fn new(setup: &Setup) -> Self {
        let mut world = Self::unwatched(setup);
        world.watch = Some(Watch::new(setup.protocol));
        world
    }

    /// The same world without anybody to watch its properties: faster, for speed and statistics.
    #[must_use]
    pub fn unwatched(setup: &Setup) -> Self {
        let nodes = usize::from(setup.nodes.min(crate::setup::NODES_MAX));
        let clients = usize::from(setup.clients.min(crate::setup::CLIENTS_MAX));
        let links = Links::new(nodes, clients);
        let mut world = Self {
            setup: *setup,
            random: Random::new(setup.seed),
            now: 0,
            index: 0,
            events: 0,
            digest: Digest::default(),
            queue: Queue::default(),
            nodes: Nodes::new(setup.protocol, nodes),
            any_paused: false,
            has_plain_network: links.is_plain(&setup.network),
            links,
            streams: Streams::default(),
            flights: Flights::default(),
            clients: vec![Client::default(); clients],
            watch: None,
            goes_round: None,
            effects: Vec::new(),
            pool: MessagePool::default(),
        };
        for index in 0..nodes {
            world.queue.push(0, Due::Boot(index as u16));
        }
        for index in 0..clients {
            world.schedule_workload(index as u16, 0);
        }
        world
    }

    /// The setup, with the changes made since the start.
    #[must_use]
    pub const fn setup(&self) -> &Setup {
        &self.setup
    }

    /// The tick of the latest event.
    #[must_use]
    pub const fn now(&self) -> Tick {
        self.now
    }

    /// The present moment.
    #[must_use]
    pub const fn stamp(&self) -> Stamp {
        Stamp { tick: self.now, index: self.index }
    }

    /// The number of events so far.
    #[must_use]
    pub const fn events(&self) -> u64 {
        self.events
    }

    /// The fingerprint of everything that has happened, in order.
    #[must_use]
    pub fn digest(&self) -> u64 {
        std::hash::Hasher::finish(&self.digest)
    }

    /// The nodes.
    #[must_use]
    pub fn processes(&self) -> &[Process] {
        self.nodes.processes()
    }

    /// The surroundings of the nodes, in the same order.
    #[must_use]
    pub const fn hosts(&self) -> &SharedItems<Host> {
        self.nodes.hosts()
    }

    /// The clients.
    #[must_use]
    pub fn clients(&self) -> &[Client] {
        &self.clients
    }

    /// One client, to be asked what it saw.
    #[must_use]
    pub fn client(&self, id: NodeId) -> Option<&Client> {
        self.clients.get(id.index()).filter(|_| id.is_client())
    }

    /// The messages under way, in no particular order.
    pub fn flights(&self) -> impl Iterator<Item = &Flight> {
        self.flights.iter()
    }

    /// The number of messages under way.
    #[must_use]
    pub const fn flights_len(&self) -> usize {
        self.flights.len()
    }

    /// The delay from one participant to another, if the link has its own.
    #[must_use]
    pub fn link_delay(&self, from: NodeId, to: NodeId) -> Option<(Tick, Tick)> {
        self.links.delay(from, to)
    }

    /// True if any link is cut.
    #[must_use]
    pub fn has_cuts(&self) -> bool {
        self.links.any_cut()
    }

    /// True if nothing that one participant sends now reaches the other.
    #[must_use]
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.links.is_cut(from, to)
    }

    /// The directed links that are cut.
    pub fn cut_links(&self) -> impl Iterator<Item = (NodeId, NodeId)> + '_ {
        self.links.cut_links()
    }

    /// The state of each property, in the order of the protocol's properties; empty if unwatched.
    #[must_use]
    pub fn verdicts(&self) -> &[Verdict] {
        self.watch.as_ref().map_or(&[], Watch::verdicts)
    }

    /// When this liveness property was last kept; 0 if it never was, or if nobody watches.
    #[must_use]
    pub fn kept_last(&self, property: &str) -> Tick {
        self.watch.as_ref().map_or(0, |watch| watch.kept_last(property))
    }

    /// The positions of the properties that have declared something owed which has not come yet
    /// ([`quorate_proto::Owed::AsFound`]).
    pub fn owed_as_found(&self) -> impl Iterator<Item = usize> + '_ {
        self.watch.iter().flat_map(Watch::owed_as_found)
    }

    /// The history of the run so far, if it is watched.
    #[must_use]
    pub fn history(&self) -> Option<&Rc<dyn AnyHistory>> {
        self.watch.as_ref().map(Watch::history)
    }

    /// The present value of each of the protocol's figures; empty if unwatched.
    #[must_use]
    pub fn measure(&self) -> Vec<quorate_proto::Ratio> {
        self.watch.as_ref().map_or_else(Vec::new, |watch| watch.measure(self.cluster()))
    }

    /// The approximate bytes that a copy of this world does not share. The states of nodes,
    /// messages and histories are shared until they change, and do not count.
    pub(crate) fn own_bytes(&self) -> usize {
        let nodes = self.nodes.own_bytes();
        self.flights.own_bytes() + self.queue.own_bytes() + self.links.own_bytes() + nodes
    }

    /// The number of items that a copy of this world shares with it: each has to be counted up,
    /// wherever in memory it is.
    pub(crate) const fn shared_items(&self) -> usize {
        self.nodes.shared() + self.links.shared() + self.flights.len()
    }

    /// The tick of the next event, if anything is ever going to happen.
    pub fn next_tick(&mut self) -> Option<Tick> {
        self.next_entry().map(|entry| entry.tick)
    }

    /// The moment of the next event, if anything is ever going to happen.
    pub(crate) fn next_stamp(&mut self) -> Option<Stamp> {
        self.next_tick().map(|tick| self.stamp_at(tick))
    }

    /// The moment of the next event if it comes at this tick.
    const fn stamp_at(&self, tick: Tick) -> Stamp {
        Stamp { tick, index: if tick == self.now { self.index } else { 0 } }
    }

    /// The first entry of the queue that stands for something. Those before it are taken out.
    #[inline(always)] // The entry is to stay in registers.
    fn next_entry(&mut self) -> Option<Entry> {
        loop {
            let entry = *self.queue.peek()?;
            let is_due = match entry.due {
                Due::Flight(place) => self.flights.get(place, entry.sequence).is_some(),
                due => self.still_due(due, entry.sequence, entry.tick),
            };
            if is_due {
                return Some(entry);
            }
            self.queue.pop();
        }
    }

    /// Lets the next event happen. False if nothing is ever going to happen.
    pub fn step(&mut self, record: &mut Record) -> bool {
        self.run_before(Stamp { tick: Tick::MAX, index: u32::MAX }, 1, record) > 0
    }

    /// Takes up to `steps_max` steps before a moment; gives their number. A step is an event,
    /// unless its node stands still.
    pub(crate) fn run_before(&mut self, end: Stamp, steps_max: u64, record: &mut Record) -> u64 {
        for steps in 0..steps_max {
            let Some(entry) = self.next_entry() else { return steps };
            if entry.tick >= end.tick && self.stamp_at(entry.tick) >= end {
                return steps;
            }
            self.queue.pop();
            self.happen(entry, record);
        }
        steps_max
    }

    fn happen(&mut self, entry: Entry, record: &mut Record) {
        if entry.tick > self.now {
            self.now = entry.tick;
            self.index = 0;
        }
        if self.any_paused && self.defer(entry.due, entry.sequence) {
            return;
        }
        self.events += 1;
        self.digest.word(self.now);
        match entry.due {
            Due::Flight(place) => self.arrive(place, record),
            due => self.fall_due(due, record),
        }
        self.judge(record);
        self.index += 1;
        self.finish(record);
    }

    /// Lets anything but an arrival happen.
    #[inline(never)]
    fn fall_due(&mut self, due: Due, record: &mut Record) {
        let stamp = self.stamp();
        match due {
            Due::Flight(_) => {}
            Due::Timer(node, code) => self.expire(node, code, stamp, record),
            Due::Write(node) => self.write_done(node, stamp, record),
            Due::Boot(node) => self.boot(node, stamp, record),
            Due::Patience(client) => self.lose_patience(client, stamp, record),
            Due::Workload(client) => self.ask_on_its_own(client, stamp, record),
            Due::Disconnect(node, peer) => self.disconnect(node, peer, stamp, record),
        }
    }

    /// An event is over: the record gets the last word on it.
    #[inline]
    pub(crate) fn finish(&self, record: &mut Record) {
        if record.is_open() {
            self.finish_record(record);
        }
    }

    #[cold]
    fn finish_record(&self, record: &mut Record) {
        if record.detail >= Detail::Steps {
            let processes = self.nodes.processes();
            record.note(|event| {
                let place = event.place.filter(|place| !place.is_client());
                let process = place.and_then(|place| processes.get(place.index()));
                event.after = process.map(|process| After {
                    summary: process.node.summary(),
                    status: process.status,
                });
            });
        }
        record.end();
    }

    /// True if an entry of the queue still stands for something. A timer that was set again since
    /// comes up at its old time and is put back for its new one.
    #[inline(never)]
    fn still_due(&mut self, due: Due, sequence: u64, tick: Tick) -> bool {
        match due {
            Due::Flight(place) => self.flights.get(place, sequence).is_some(),
            Due::Timer(node, code) => self.timer_due(node, code, sequence, tick),
            Due::Write(node) => {
                let paused = self.nodes.status(NodeId::new(node)) == Status::Paused;
                let host = self.nodes.host(NodeId::new(node));
                host.is_some_and(|host| host.is_next_write(sequence, paused))
            }
            Due::Patience(client) => self.patience_due(client, sequence, tick),
            Due::Boot(node) => self.nodes.host(NodeId::new(node)).is_some_and(|host| !host.booted),
            Due::Disconnect(node, peer) => self.streams.is_to_be_told(node, peer, sequence),
            Due::Workload(_) => true,
        }
    }

    fn timer_due(&mut self, node: u16, code: TimerCode, sequence: u64, tick: Tick) -> bool {
        let Some(host) = self.nodes.host_mut(NodeId::new(node)) else { return false };
        let timer = host.timer_mut(code);
        if timer.queued != Some((tick, sequence)) {
            return false;
        }
        let current = (timer.deadline, timer.sequence);
        if timer.running && current == (tick, sequence) {
            return true;
        }
        timer.queued = timer.running.then_some(current);
        if let Some((deadline, sequence)) = timer.queued {
            self.queue.push_as(deadline, sequence, Due::Timer(node, code));
        }
        false
    }

    fn patience_due(&mut self, client: u16, sequence: u64, tick: Tick) -> bool {
        let Some(state) = self.clients.get_mut(usize::from(client)) else { return false };
        if state.queued != Some((tick, sequence)) {
            return false;
        }
        let current = state.pending.map(|waiting| (waiting.deadline, waiting.patience));
        if current == Some((tick, sequence)) {
            return true;
        }
        state.queued = current;
        if let Some((deadline, sequence)) = current {
            self.queue.push_as(deadline, sequence, Due::Patience(client));
        }
        false
    }

    /// Puts aside what falls due at a node that stands still.
    #[cold]
    fn defer(&mut self, due: Due, sequence: u64) -> bool {
        let node = match due {
            Due::Flight(place) => match self.flights.get(place, sequence) {
                Some(flight) if !flight.id.to.is_client() => flight.id.to,
                _ => return false,
            },
            Due::Timer(node, _) | Due::Write(node) | Due::Disconnect(node, _) => NodeId::new(node),
            Due::Boot(_) | Due::Patience(_) | Due::Workload(_) => return false,
        };
        let paused = self.nodes.status(node) == Status::Paused;
        if paused && let Some(host) = self.nodes.host_mut(node) {
            host.waiting.push((due, sequence));
            if let Due::Timer(_, code) = due {
                host.timer_mut(code).queued = None;
            }
        }
        paused
    }

    /// A message reaches its end.
    fn arrive(&mut self, place: u32, record: &mut Record) {
        let Some(flight) = self.flights.at(place) else { return };
        let contents = flight.packet.digest();
        let MessageId { from, to, .. } = flight.id;
        self.digest.word(u64::from(from.code()) << 16 | u64::from(to.code()));
        self.digest.word(contents);
        let may_be_lost = !self.has_plain_network || flight.loss.is_some();
        if !may_be_lost && !to.is_client() && self.is_up(to) && !record.follows_events() {
            self.digest.word(0); // no reason of loss: all that `judge_arrival` would do
        } else if !self.judge_arrival(place, record) {
            return;
        }
        match self.flights.take(place).map(|flight| flight.packet) {
            Some(Packet::Message(message)) => {
                self.step_node(to, Input::Message(from, &message), record);
                self.pool.recycle(message);
            }
            Some(Packet::Request(request)) => {
                let input = Input::Request(&request.command, request.context.numbers());
                self.step_node(to, input, record);
            }
            Some(Packet::Reply(reply)) => {
                self.answered(reply.request, reply.outcome, &reply.context, record);
            }
            None => {}
        }
    }

    /// Decides and records whether a flight is received. If not, it is gone.
    #[inline(never)]
    fn judge_arrival(&mut self, place: u32, record: &mut Record) -> bool {
        let Some(flight) = self.flights.at(place) else { return false };
        let Flight { id, ref packet, sent, cause, .. } = *flight;
        let reason = if flight.loss.is_some() {
            flight.loss
        } else if id.from != id.to && self.links.is_cut(id.from, id.to) {
            Some(LossReason::Cut)
        } else {
            (!id.to.is_client() && !self.is_up(id.to)).then_some(LossReason::Down)
        };
        self.digest.word(reason.map_or(0, |reason| reason as u64 + 1));
        record.begin(self.events, self.stamp(), Some(id.to), cause, || {
            let (message, packet) = (id, packet.clone());
            match reason {
                Some(reason) => EventKind::Lost(Lost { message, packet, sent, reason }),
                None => EventKind::Received { message, packet, sent },
            }
        });
        if reason.is_some() {
            self.flights.take(place);
        }
        reason.is_none()
    }

    fn expire(&mut self, node: u16, code: TimerCode, stamp: Stamp, record: &mut Record) {
        let Some(host) = self.nodes.host_mut(NodeId::new(node)) else { return };
        let timer = host.timer_mut(code);
        timer.running = false;
        timer.queued = None;
        let cause = timer.cause;
        self.digest.word(u64::from(node) << 32 | u64::from(code.kind) << 16);
        let id = NodeId::new(node);
        record.begin(self.events, stamp, Some(id), cause, || EventKind::Fired(code));
        self.step_node(id, Input::Timer(code), record);
    }

    #[cold]
    fn boot(&mut self, node: u16, stamp: Stamp, record: &mut Record) {
        let id = NodeId::new(node);
        record.begin(self.events, stamp, Some(id), 0, || EventKind::Booted);
        self.start(id, record);
    }

    #[cold]
    fn disconnect(&mut self, node: u16, peer: u16, stamp: Stamp, record: &mut Record) {
        let (id, peer) = (NodeId::new(node), NodeId::new(peer));
        self.digest.word(u64::from(node));
        record.begin(self.events, stamp, Some(id), 0, || EventKind::Disconnected(peer));
        self.streams.note_told(id, peer);
        self.forget_held_for(id, peer);
        self.step_node(id, Input::Disconnected(peer), record);
    }

    /// Starts a node from what its disk holds.
    pub(crate) fn start(&mut self, node: NodeId, record: &mut Record) {
        let Some((process, host)) = self.nodes.get_mut(node) else {
            return;
        };
        host.booted = true;
        host.choices.series = self.random.series(Purpose::Choice, u32::from(node.code()), 0);
        process.status = Status::Up;
        self.observe(AnyObservation::Started(node), record);
        self.step_node(node, Input::Boot, record);
        self.refresh_calm();
    }

    pub(crate) fn is_up(&self, node: NodeId) -> bool {
        self.nodes.status(node) == Status::Up
    }

    /// Runs one handler of a node and carries out what it caused.
    pub(crate) fn step_node(&mut self, node: NodeId, input: Input<'_>, record: &mut Record) {
        let nodes = self.nodes.len();
        let Some((process, host)) = self.nodes.get_mut(node) else {
            return;
        };
        if process.status != Status::Up {
            return;
        }
        let mut env = Env {
            me: node,
            nodes,
            clock: host.clock.read(self.now),
            parameters: &self.setup.parameters,
            bugs: self.setup.bugs,
            tell: record.detail.tell(),
            choices: &mut host.choices,
            effects: &mut self.effects,
            pool: &mut self.pool,
        };
        let dirty = process.step(input, &mut env);
        self.observe(AnyObservation::Stepped(node), record);
        if dirty {
            self.issue_write(node, record);
        }
        if !self.effects.is_empty() {
            let mut effects = std::mem::take(&mut self.effects);
            self.executor(node, record).carry_out(&mut effects);
            std::mem::swap(&mut self.effects, &mut effects);
        }
    }

    /// Bugs that are on.
    #[must_use]
    pub const fn bugs(&self) -> Bugs {
        self.setup.bugs
    }
}

//! The execution of actions.

use quorate_proto::order;
use quorate_proto::random::{Purpose, below};
use quorate_proto::{AnyObservation, Argument, Input, NodeId, Status, Tick, TimerCode};

use crate::action::{Action, DiskMode, Group, MessageId};
use crate::client::Addressee;
use crate::queue::Due;
use crate::record::{LossReason, Lost, Record};
use crate::world::World;

quorate_proto::phrases! {
    NO_COPIES = "A stream carries every message once", "数据流中的每条消息只传送一次";
    FIXED = "A running cluster keeps this setting", "集群运行期间不能更改此设置";
    NEEDED(missing) = "The settings need {missing}", "设置须满足：{missing}";
}

/// Parts of a write that a torn one may leave, at most.
const TORN_PARTS_MAX: u64 = 8;

impl World {
    /// Lets time pass to `tick` without an event: what is owed may come due meanwhile. Time never
    /// goes back.
    pub(crate) fn wait_until(&mut self, tick: Tick) {
        if tick > self.now {
            self.now = tick;
            self.index = 0;
            self.judge_while_waiting();
        }
    }

    /// Does something to the world now. What names nothing that exists does nothing.
    pub(crate) fn act(&mut self, action: &Action, record: &mut Record) {
        self.events += 1;
        self.digest.word(self.now);
        self.digest.word(u64::from(self.index) << 32 | u64::MAX >> 40);
        let stamp = self.stamp();
        let place = place_of(action);
        record.begin_action(self.events, stamp, place, action);
        if self.has_subject_of(action) {
            record.note(|event| event.refused = self.why_without_effect(action));
            self.has_plain_network = false; // until it is known what the action has done
            self.apply(action, record);
        }
        self.any_paused =
            self.nodes.processes().iter().any(|process| process.status == Status::Paused);
        self.has_plain_network = self.links.is_plain(&self.setup.network);
        // What clients ask disturbs nobody, and a turn is only told.
        let disturbs_nobody = matches!(
            action,
            Action::Request { .. } | Action::AskFirst { .. } | Action::Retry { .. } | Action::Turn
        );
        if !disturbs_nobody {
            self.refresh_calm();
        }
        self.finish(record);
    }

    /// Checks the one client or node that an action is about. Groups and messages are checked where
    /// they are looked up.
    fn has_subject_of(&self, action: &Action) -> bool {
        match action {
            Action::Request { client, to, .. } => self.can_ask(*client, *to),
            Action::AskFirst { client, to, .. } => self.can_ask(*client, Some(*to)),
            Action::Retry { client, .. } => self.can_ask(*client, None),
            _ => node_of(action).is_none_or(|node| self.nodes.contains(node)),
        }
    }

    fn can_ask(&self, client: NodeId, to: Option<NodeId>) -> bool {
        self.client(client).is_some() && to.is_none_or(|node| self.nodes.contains(node))
    }

    fn apply(&mut self, action: &Action, record: &mut Record) {
        match action {
            Action::Request { client, to, operation } => {
                let to = to.map_or(Addressee::Leader, Addressee::Only);
                self.request(*client, to, *operation, record);
            }
            Action::AskFirst { client, to, operation } => {
                self.request(*client, Addressee::First(*to), *operation, record);
            }
            Action::Retry { client, to } => self.ask_again(*client, *to, record),
            Action::Crash(group) => {
                self.for_each_node(group, |world, node| world.crash(node, record));
            }
            Action::Start(group) => {
                self.for_each_node(group, |world, node| world.restart(node, record));
            }
            Action::Pause(group) => self.for_each_node(group, Self::pause),
            Action::Resume(group) => self.for_each_node(group, Self::resume),
            Action::Cut { left, right, one_way } => self.cut(left, right, *one_way),
            Action::Heal { left, right } => self.heal(left, right),
            Action::HealAll => self.links.heal_all(),
            Action::Delay { left, right, delay } => self.set_delay(left, right, *delay),
            Action::Fire { node, timer } => self.fire(*node, *timer, record),
            Action::Order { node, order } => self.step_node(*node, Input::Order(*order), record),
            Action::Skew { node, rate_ppm } => self.skew(*node, *rate_ppm),
            Action::Jump { node, by } => {
                let now = self.now;
                if let Some(host) = self.nodes.host_mut(*node) {
                    host.clock = host.clock.jumped(now, *by);
                }
            }
            Action::Disk { node, mode } => self.set_disk(*node, *mode),
            Action::Wipe(node) => self.wipe(*node),
            Action::DeliverNow(message) => self.deliver_now(*message),
            Action::Drop(message) => self.drop_message(*message, record),
            Action::Hold(message, span) => self.hold(*message, *span),
            Action::Copy(message) => self.copy(*message, record),
            Action::TellOfBreak { node, peer } => self.tell_of_break_now(*node, *peer),
            Action::SetParameter(position, value) => {
                self.set_parameter(*position, *value, record);
            }
            Action::SetBug(position, on) => {
                self.setup.bugs = self.setup.bugs.with(*position, *on);
            }
            Action::SetNetwork(change) => {
                self.setup.network.change(*change);
                self.shorten_patience();
            }
            Action::Choose { node, choice } => {
                if let Some(host) = self.nodes.host_mut(*node) {
                    host.choices.settled.push(*choice);
                }
            }
            Action::Turn => self.turn(record),
            Action::InitialDisk { node, text } => self.initial_disk(*node, text),
        }
    }

    /// Changes a setting, unless it is one that a running cluster keeps, or would contradict the
    /// others.
    fn set_parameter(&mut self, position: usize, value: u32, record: &mut Record) {
        let (protocol, nodes) = (self.setup.protocol, self.nodes.len());
        let meta = protocol.meta();
        if meta.parameters.get(position).is_some_and(|parameter| parameter.is_fixed) {
            record.note(|event| event.refused = Some(FIXED.text()));
            return;
        }
        let mut parameters = self.setup.parameters;
        parameters.set(meta, position, value);
        match protocol.missing_in_settings(&parameters, nodes) {
            None => {
                self.setup.parameters = parameters;
                self.judge_anew();
            }
            Some(missing) => {
                let refused = NEEDED.with([Argument::Phrase(missing)]);
                record.note(|event| event.refused = Some(refused));
            }
        }
    }

    /// Acts on each member of a group that is a node of this world.
    fn for_each_node(&mut self, group: &Group, mut act: impl FnMut(&mut Self, NodeId)) {
        for node in group.iter() {
            if self.nodes.contains(node) {
                act(self, node);
            }
        }
    }

    fn crash(&mut self, node: NodeId, record: &mut Record) {
        let Some((process, host)) = self.nodes.get_mut(node) else { return };
        if process.status == Status::Crashed {
            // A node that has not booted yet stays down until somebody starts it.
            host.booted = true;
            self.break_streams_of(node);
            return;
        }
        if let (DiskMode::Torn, Some(write)) = (host.disk.mode, host.disk.writes.first()) {
            let draw = self.random.draw(Purpose::Disk, u32::from(node.code()), 1, host.disk.issued);
            let parts = below(draw, TORN_PARTS_MAX + 1) as u32;
            process.image = self.setup.protocol.torn(&*process.image, &*write.image, parts);
        }
        host.crash();
        process.crash();
        self.requeue_waiting(node);
        self.observe(AnyObservation::Crashed(node), record);
        self.break_streams_of(node);
    }

    fn restart(&mut self, node: NodeId, record: &mut Record) {
        let Some((process, host)) = self.nodes.get_mut(node) else { return };
        if matches!(process.status, Status::Crashed | Status::Halted) {
            // A halted node still has its memory, and a disk may have been wiped since the crash.
            process.crash();
            host.halted_by = None;
            self.start(node, record);
        }
    }

    fn pause(&mut self, node: NodeId) {
        let Some((process, _)) = self.nodes.get_mut(node) else { return };
        if process.status == Status::Up {
            process.status = Status::Paused;
        }
    }

    fn resume(&mut self, node: NodeId) {
        let Some((process, _)) = self.nodes.get_mut(node) else { return };
        if process.status == Status::Paused {
            process.status = Status::Up;
            self.requeue_waiting(node);
        }
    }

    /// Requeues the events that waited for a paused node, in their old order. Of a node that went
    /// down meanwhile only messages are left, and they will find nobody.
    fn requeue_waiting(&mut self, node: NodeId) {
        let now = self.now;
        let Some(host) = self.nodes.host_mut(node) else { return };
        for (due, old) in std::mem::take(&mut host.waiting) {
            match due {
                Due::Flight(place) if self.flights.get(place, old).is_some() => {
                    let sequence = self.queue.push(now, due);
                    if let Some(flight) = self.flights.at_mut(place) {
                        flight.sequence = sequence;
                    }
                }
                Due::Timer(_, code) => {
                    let timer = host.timer_mut(code);
                    if timer.running && timer.sequence == old {
                        timer.sequence = self.queue.push(now, due);
                        timer.deadline = now;
                        timer.queued = Some((now, timer.sequence));
                    }
                }
                Due::Write(_) => {
                    let mut writes = host.disk.writes.iter();
                    if writes.any(|write| write.sequence == old) {
                        self.queue.push_as(now, old, due);
                    }
                }
                Due::Disconnect(..) => self.queue.push_as(now, old, due),
                Due::Flight(_) | Due::Boot(_) | Due::Patience(_) | Due::Workload(_) => {}
            }
        }
    }

    fn cut(&mut self, left: &Group, right: &Group, one_way: bool) {
        if self.links.partition(left, right, one_way, true) {
            let open: Vec<_> = self.open_streams().collect();
            for (one, other) in open {
                if self.links.is_cut(one, other) || self.links.is_cut(other, one) {
                    self.break_stream(one, other);
                }
            }
            return;
        }
        for from in left.iter() {
            for to in right.iter() {
                self.cut_link(from, to);
                if !one_way {
                    self.cut_link(to, from);
                }
            }
        }
    }

    fn cut_link(&mut self, from: NodeId, to: NodeId) {
        if from != to && self.exists(from) && self.exists(to) && self.links.set_cut(from, to, true)
        {
            self.break_stream(from, to);
        }
    }

    fn heal(&mut self, left: &Group, right: &Group) {
        if self.links.partition(left, right, false, false) {
            return;
        }
        for from in left.iter() {
            for to in right.iter() {
                self.links.set_cut(from, to, false);
                self.links.set_cut(to, from, false);
            }
        }
    }

    fn set_delay(&mut self, left: &Group, right: &Group, delay: Option<(Tick, Tick)>) {
        for (from, to) in left.iter().flat_map(|from| right.iter().map(move |to| (from, to))) {
            if from != to && self.exists(from) && self.exists(to) {
                self.links.set_delay(from, to, delay);
                self.links.set_delay(to, from, delay);
            }
        }
    }

    fn exists(&self, participant: NodeId) -> bool {
        let known: usize =
            if participant.is_client() { self.clients.len() } else { self.nodes.len() };
        participant.index() < known
    }

    fn fire(&mut self, node: NodeId, timer: TimerCode, record: &mut Record) {
        let Some((process, host)) = self.nodes.get_mut(node) else { return };
        if process.status != Status::Up || host.timer(timer).is_none() {
            return;
        }
        host.timer_mut(timer).running = false;
        self.step_node(node, Input::Timer(timer), record);
    }

    /// Running timers keep what is left of them on the node's own clock.
    fn skew(&mut self, node: NodeId, rate_ppm: i32) {
        let now = self.now;
        let Some(host) = self.nodes.host_mut(node) else { return };
        let old = host.clock;
        host.clock = old.with_rate(now, rate_ppm);
        let clock = host.clock;
        for timer in host.timers.iter_mut().filter(|timer| timer.running) {
            let left = old.own_span(timer.deadline.saturating_sub(now));
            timer.deadline = now.saturating_add(clock.real_span(left));
            timer.join(&mut self.queue, node);
        }
    }

    fn set_disk(&mut self, node: NodeId, mode: DiskMode) {
        let now = self.now;
        let Some(host) = self.nodes.host_mut(node) else { return };
        let was_stalled = host.disk.mode == DiskMode::Stalled;
        host.disk.mode = mode;
        if was_stalled && mode != DiskMode::Stalled {
            let sequences: Vec<u64> = host.disk.writes.iter().map(|write| write.sequence).collect();
            host.disk.done_last = now;
            for sequence in sequences {
                self.queue.push_as(now, sequence, Due::Write(node.code()));
            }
        }
    }

    fn wipe(&mut self, node: NodeId) {
        let Some((process, _)) = self.nodes.get_mut(node) else { return };
        process.image = self.setup.protocol.spawn().image();
    }

    fn initial_disk(&mut self, node: NodeId, text: &str) {
        let Some((process, host)) = self.nodes.get_mut(node) else { return };
        if let Some(image) = self.setup.protocol.initial_disk(text).filter(|_| !host.booted) {
            process.image = image;
            process.crash();
        }
    }

    fn places_of(&self, message: MessageId) -> Option<u32> {
        self.flights.places_where(|flight| flight.id == message).first().copied()
    }

    /// Lets a message arrive at another time.
    fn reschedule(&mut self, place: u32, arrives: Tick) {
        let sequence = self.queue.push(arrives, Due::Flight(place));
        if let Some(flight) = self.flights.at_mut(place) {
            flight.arrives = arrives;
            flight.sequence = sequence;
        }
    }

    fn deliver_now(&mut self, message: MessageId) {
        let Some(place) = self.places_of(message) else { return };
        if !self.has_stream(message.from, message.to) {
            if let Some(flight) = self.flights.at_mut(place) {
                flight.loss = None;
            }
            self.reschedule(place, self.now);
            return;
        }
        // On a stream, what was sent before it comes first.
        for place in self.on_link(message, |number| number <= message.number) {
            self.reschedule(place, self.now);
        }
    }

    fn hold(&mut self, message: MessageId, span: Tick) {
        let Some(place) = self.places_of(message) else { return };
        let arrives = self.flights.at_mut(place).map_or(self.now, |flight| flight.arrives);
        let held = arrives.saturating_add(span);
        self.reschedule(place, held);
        if self.has_stream(message.from, message.to) {
            // What was sent behind it waits, too.
            for place in self.on_link(message, |number| number > message.number) {
                let arrives = self.flights.at(place).map_or(held, |flight| flight.arrives);
                self.reschedule(place, arrives.max(held));
            }
            self.links.keep_behind(message.from, message.to, held);
        }
    }

    /// The messages under way on the same directed link whose numbers a test holds for, in the
    /// order in which they were sent.
    fn on_link(&self, message: MessageId, test: impl Fn(u32) -> bool) -> Vec<u32> {
        let same = |id: MessageId| (id.from, id.to) == (message.from, message.to);
        let mut places =
            self.flights.places_where(|flight| same(flight.id) && test(flight.id.number));
        let number = |place: &u32| self.flights.at(*place).map_or(0, |flight| flight.id.number);
        order::sort_by_key(&mut places, number);
        places
    }

    /// A stream does not lose one message alone: its connection breaks.
    fn drop_message(&mut self, message: MessageId, record: &mut Record) {
        let Some(place) = self.places_of(message) else { return };
        let Some(flight) = self.flights.take(place) else { return };
        let (packet, sent) = (flight.packet, flight.sent);
        record.note(|event| {
            event.lost = Some(Lost { message, packet, sent, reason: LossReason::Dropped });
        });
        self.break_stream(message.from, message.to);
    }

    fn copy(&mut self, message: MessageId, record: &mut Record) {
        if self.has_stream(message.from, message.to) {
            record.note(|event| event.refused = Some(NO_COPIES.text()));
            return;
        }
        let Some(place) = self.places_of(message) else { return };
        let copies = self.flights.places_where(|flight| {
            MessageId { copy: 0, ..flight.id } == MessageId { copy: 0, ..message }
        });
        let taken =
            copies.iter().filter_map(|place| self.flights.at(*place).map(|flight| flight.id.copy));
        let copy = taken.max().unwrap_or(0).saturating_add(1);
        let Some(flight) = self.flights.at(place) else { return };
        let span = flight.arrives.saturating_sub(flight.sent);
        let arrives = flight.arrives.saturating_add(span);
        let packet = flight.packet.clone();
        self.launch_copy(MessageId { copy, ..message }, &packet, arrives, record);
    }
}

/// The one participant that an action is about, if it is about one.
fn place_of(action: &Action) -> Option<NodeId> {
    let only = |group: &Group| {
        let mut members = group.iter();
        members.next().filter(|_| members.next().is_none())
    };
    match action {
        Action::Request { client, .. }
        | Action::AskFirst { client, .. }
        | Action::Retry { client, .. } => Some(*client),
        Action::Crash(group)
        | Action::Start(group)
        | Action::Pause(group)
        | Action::Resume(group) => only(group),
        Action::DeliverNow(message)
        | Action::Drop(message)
        | Action::Hold(message, _)
        | Action::Copy(message) => Some(message.from),
        _ => node_of(action),
    }
}

/// The node of an action that takes exactly one.
const fn node_of(action: &Action) -> Option<NodeId> {
    match action {
        Action::Fire { node, .. }
        | Action::Order { node, .. }
        | Action::Skew { node, .. }
        | Action::Jump { node, .. }
        | Action::Disk { node, .. }
        | Action::Wipe(node)
        | Action::Choose { node, .. }
        | Action::TellOfBreak { node, .. }
        | Action::InitialDisk { node, .. } => Some(*node),
        _ => None,
    }
}

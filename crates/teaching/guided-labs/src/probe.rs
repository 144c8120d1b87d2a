//! A short run without faults or properties, which shows what a solution calls things.

use quorate_core::time::MILLISECOND;
use quorate_core::{AnyProtocol, NodeId, TimerCode};
use quorate_custom_protocol::{ScriptValue, timer_and_message_names};
use quorate_scenario::parse_action;
use quorate_simulator::{
    Detail, EventKind, MessageId, Packet, Record, Run, Setup, Timestamp, World,
};

/// Ends a message loop.
const EVENTS_MAX: u64 = 1_000;

pub(crate) struct Probe {
    run: Run,
    record: Record,
}

/// A message between nodes.
pub(crate) struct Message {
    pub(crate) id: MessageId,
    /// The `type` field.
    pub(crate) name: String,
    pub(crate) value: ScriptValue,
    /// The number of the event whose handler sent the message.
    pub(crate) event: u64,
}

impl Message {
    /// Returns `name` if the message has that field, or else the only field whose value fits.
    pub(crate) fn field(&self, name: &str, fits: impl Fn(&ScriptValue) -> bool) -> Option<&str> {
        if let Some(key) = self.value.keys().find(|key| *key == name) {
            return Some(key);
        }
        let mut candidates = self.value.keys().filter(|key| fits(&self.value.field(key)));
        candidates.next().filter(|_| candidates.next().is_none())
    }
}

impl Probe {
    /// Starts the nodes.
    pub(crate) fn new(protocol: &'static dyn AnyProtocol) -> Self {
        let run = Run::new(&Setup::new(protocol, 1), &[]);
        let mut probe = Self { run, record: Record::new(Detail::Steps) };
        probe.run_for(1);
        probe
    }

    pub(crate) const fn world(&self) -> &World {
        self.run.world()
    }

    pub(crate) fn run_for(&mut self, milliseconds: u64) {
        self.run_until(milliseconds, |_| false);
    }

    pub(crate) fn run_until(&mut self, milliseconds_max: u64, is_done: fn(&Self) -> bool) {
        let end = Timestamp::at(self.world().now() + milliseconds_max * MILLISECOND);
        while !is_done(self) && self.world().events() < EVENTS_MAX && self.run.has_work_before(end)
        {
            self.run.step(&mut self.record);
        }
    }

    /// Sends a client's write to a node. Its value differs from any early ballot, term or index.
    pub(crate) fn request(&mut self, node: NodeId) {
        let client = NodeId::client(node.index() as u16);
        if let Ok(action) = parse_action(&format!("{client} {node} S77"), self.world().setup()) {
            self.run.apply_action(action, &mut self.record);
        }
    }

    /// Returns the messages in the order in which they were sent.
    pub(crate) fn messages(&self) -> Vec<Message> {
        let sent = self.record.events.iter().flat_map(|event| &event.sent);
        let messages = sent.filter_map(|sent| {
            let Packet::Message(payload) = &sent.packet else { return None };
            let value = ScriptValue::of_message(payload);
            let name = value.field("type").to_text()?;
            Some(Message { id: sent.message, name, value, event: sent.decided_by })
        });
        messages.collect()
    }

    /// Returns the message that arrived in an event.
    pub(crate) fn received_in(&self, event: u64) -> Option<MessageId> {
        match self.record.find(event)?.kind {
            EventKind::Received { message, .. } => Some(message),
            _ => None,
        }
    }

    /// True if an event changed the term of its node.
    pub(crate) fn starts_term(&self, event: u64) -> bool {
        let node = self.record.find(event).and_then(|event| event.location);
        let latest_first = self.record.events.iter().rev();
        let mut terms = latest_first
            .filter(|other| other.number <= event && other.location == node)
            .filter_map(|other| Some(other.after?.summary?.epoch));
        terms.next() != terms.next()
    }

    /// Returns the timer that fired in an event.
    pub(crate) fn fired_in(&self, event: u64) -> Option<&'static str> {
        match self.record.find(event)?.kind {
            EventKind::Fired(timer) => self.timer_name(timer),
            _ => None,
        }
    }

    /// Returns the distinct timers that are running on any node.
    pub(crate) fn running_timers(&self) -> Vec<&'static str> {
        let mut names = Vec::new();
        for node in 0..self.world().processes().len() {
            let timers = self.world().hosts()[node].timers();
            for name in timers.filter_map(|timer| self.timer_name(timer.code)) {
                if !names.contains(&name) {
                    names.push(name);
                }
            }
        }
        names
    }

    fn timer_name(&self, timer: TimerCode) -> Option<&'static str> {
        let (timers, _) = timer_and_message_names(self.world().setup().protocol);
        timers.get(usize::from(timer.kind)).map(String::as_str)
    }
}

//! A single-node test harness. The test controls messages, the clock and random choices.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use quorate_core::erase::Node;
use quorate_core::{
    AdminCommand, AnyMessage, AnyNode, Choices, Command, Effect, Env, Input, Key, NodeId, NodeView,
    Operation, Outcome, Protocol, RequestId, RuleLogging, Tick, TimerCode, TimerKind, entry,
};
use quorate_simulator::Setup;

use crate::ProtocolHarness;

/// A single node under test, with the effects of its latest input. Messages that the node sends to
/// itself are delivered immediately.
pub struct NodeHarness<P: Protocol> {
    /// The node's clock.
    pub clock: Tick,
    /// The value returned for every random choice. It is clamped to the valid range.
    pub choice: u32,
    /// The effects of the latest input.
    pub effects: Vec<Effect>,
    /// The messages sent in response to the latest input, with their recipients.
    pub sent: Vec<(NodeId, P::Message)>,
    /// The number of disk writes caused by the latest input.
    pub writes: usize,
    me: NodeId,
    setup: Setup,
    node: Rc<dyn AnyNode>,
    deadlines: BTreeMap<TimerCode, Tick>,
}

struct FixedChoice(u32);

impl Choices for FixedChoice {
    fn choose(&mut self, count: u32) -> u32 {
        self.0.min(count - 1)
    }
}

/// Returns a request from the first client that sets `x` to `sequence`.
#[must_use]
pub fn write(sequence: u32) -> Command {
    let id = RequestId { client: NodeId::client(0), sequence };
    Command { id, operation: Operation::Set { key: Key::X, value: sequence.into() } }
}

impl<P: Protocol> NodeHarness<P> {
    /// Boots a node. `options` uses the syntax of a script header, such as `n3 Pwindow-1`.
    #[must_use]
    pub fn boot(me: NodeId, options: &str) -> Self {
        let setup =
            ProtocolHarness(entry::<P>()).scenario(&format!("{} {options}", P::META.id)).setup;
        let mut harness = Self {
            clock: 0,
            choice: 0,
            effects: Vec::new(),
            sent: Vec::new(),
            writes: 0,
            me,
            node: setup.protocol.spawn(),
            setup,
            deadlines: BTreeMap::new(),
        };
        harness.input(Input::Boot);
        harness
    }

    /// Changes a setting.
    pub fn set(&mut self, id: &str, value: u32) {
        crate::set(&mut self.setup.parameters, P::META, id, value);
    }

    /// Delivers a message.
    pub fn deliver(&mut self, from: NodeId, message: P::Message) -> &mut Self {
        self.input(Input::Message(from, &AnyMessage::new(message)))
    }

    /// Fires a running timer without advancing the clock.
    #[track_caller]
    pub fn fire(&mut self, timer: P::Timer) -> &mut Self {
        self.deadlines.remove(&timer.code()).expect("the timer should be set");
        self.input(Input::Timer(timer.code()))
    }

    /// Delivers a client request.
    pub fn request(&mut self, command: Command) -> &mut Self {
        self.input(Input::Request(&command, &[]))
    }

    /// Delivers an admin command.
    pub fn admin_command(&mut self, id: &str, subject: Option<NodeId>) -> &mut Self {
        let kind = P::META
            .admin_commands
            .iter()
            .position(|admin_command| admin_command.id == id)
            .expect("the admin command should exist");
        self.input(Input::AdminCommand(AdminCommand::new(kind as u8, subject)))
    }

    /// Delivers an arbitrary input.
    pub fn input(&mut self, input: Input<'_>) -> &mut Self {
        (self.effects, self.sent, self.writes) = (Vec::new(), Vec::new(), 0);
        let mut loopback = VecDeque::new();
        self.step(input, &mut loopback);
        while let Some(message) = loopback.pop_front() {
            self.step(Input::Message(self.me, &message), &mut loopback);
        }
        self
    }

    fn step(&mut self, input: Input<'_>, loopback: &mut VecDeque<AnyMessage>) {
        let first_new_effect = self.effects.len();
        let mut env = Env {
            me: self.me,
            nodes: self.setup.nodes.into(),
            clock: self.clock,
            is_timed: true,
            skipped_time: 0,
            parameters: &self.setup.parameters,
            bugs: self.setup.bugs,
            rule_logging: RuleLogging::All,
            choices: &mut FixedChoice(self.choice),
            effects: &mut self.effects,
        };
        let node = Rc::get_mut(&mut self.node).expect("the node should not be shared");
        self.writes += usize::from(node.step(input, &mut env));
        let typed = |message: &AnyMessage| {
            message.downcast::<P>().expect("the message should belong to the protocol").clone()
        };
        for effect in &self.effects[first_new_effect..] {
            match effect {
                Effect::Send { to, message, .. } => {
                    self.sent.push((*to, typed(message)));
                    loopback.extend((*to == self.me).then(|| message.clone()));
                }
                Effect::Broadcast { message, .. } => {
                    let peers = (0..self.setup.nodes).map(NodeId::new).filter(|to| *to != self.me);
                    self.sent.extend(peers.map(|to| (to, typed(message))));
                }
                Effect::SetTimer { timer, min, .. } => {
                    self.deadlines.insert(*timer, self.clock + min);
                }
                Effect::CancelTimer { timer } => _ = self.deadlines.remove(timer),
                _ => {}
            }
        }
    }

    /// Returns the recipients of the messages that the latest input produced, in send order.
    #[must_use]
    pub fn receivers(&self) -> Vec<NodeId> {
        self.receivers_of(|_| true)
    }

    /// Like [`Self::receivers`], but only for the messages that match the filter.
    pub fn receivers_of(&self, filter: impl Fn(&P::Message) -> bool) -> Vec<NodeId> {
        self.sent.iter().filter(|(_, message)| filter(message)).map(|(to, _)| *to).collect()
    }

    /// Returns the first response that the node sent to a client while handling the latest input.
    #[must_use]
    pub fn reply(&self) -> Option<Outcome> {
        self.effects.iter().find_map(|effect| match effect {
            Effect::Reply { outcome, .. } => Some(*outcome),
            _ => None,
        })
    }

    /// Returns true if the latest input triggered the given rule.
    #[must_use]
    pub fn fired(&self, rule: &str) -> bool {
        self.effects.iter().any(|effect| matches!(effect, Effect::Rule(it) if it.rule.id == rule))
    }

    /// Returns a timer's earliest expiration time, or `None` if the timer is not set.
    pub fn deadline(&self, timer: P::Timer) -> Option<Tick> {
        self.deadlines.get(&timer.code()).copied()
    }

    /// Returns the node's volatile state.
    #[must_use]
    pub fn state(&self) -> &P {
        self.typed().volatile().expect("the node should be running")
    }

    /// Returns the node's durable state.
    #[must_use]
    pub fn disk(&self) -> &P::Durable {
        self.typed().durable()
    }

    /// Returns the node's state as shown in the inspector.
    #[must_use]
    pub fn view(&self) -> NodeView {
        self.node.view(&self.setup.parameters)
    }

    fn typed(&self) -> &Node<P> {
        self.node.as_any().downcast_ref().expect("the node should belong to the protocol")
    }
}

//! The node state machine: elections, coordinator announcements and failure detection.

use quorate_core::status::ProtocolStatus;
use quorate_core::{
    AnyObservation, Cluster, Command, Cx, HoldingVisitor, Meta, NodeId, NodeSet, Parameters,
    Phrase, Property, Protocol, SharedVec, StableHash, Status as Running, Tick, Unhashed, phrase,
};

use crate::checks::properties::{self, Monitor};
use crate::message::Message;
use crate::presentation::rules;
use crate::settings::{Settings, Variant};
use crate::{bugs, meta};

/// The volatile state of a node. The algorithm has no durable state.
#[derive(Clone, StableHash, Debug)]
pub struct Bully {
    /// This node's ID, which is also its priority. Node A has the lowest priority.
    pub me: NodeId,
    /// The node's current state.
    pub status: Status,
    /// The candidate that last halted this node (`h` in the paper). Cleared when this node accepts
    /// a coordinator or starts to take over as coordinator.
    pub halted_by: Option<NodeId>,
    /// The nodes that have not yet replied to the latest request.
    pub pending_replies: NodeSet,
    /// The nodes presumed down because they did not reply in time.
    pub presumed_down: NodeSet,
    /// The coordinators that this node has accepted, oldest first. The list can include the node
    /// itself.
    pub coordinator_history: Unhashed<SharedVec<NodeId>>,
}

/// The state of a node. The first three variants refine the paper's Election state.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub enum Status {
    /// Probing the higher-ID nodes.
    Probing,
    /// No higher-ID node replied, so this node is halting the lower-ID nodes one at a time. 1982
    /// variant only.
    Halting,
    /// Waiting for a higher-ID node to announce itself as the coordinator.
    Waiting,
    /// Following a coordinator that some nodes may not have accepted yet. 1982 variant only.
    Reorganizing(NodeId),
    /// Operating normally under the given coordinator, which may be this node.
    Normal(NodeId),
}

quorate_core::timers! {
    /// A node's timers. At most one is running at a time.
    pub enum Timer {
        /// The timeout for replies to a request.
        Answer = "answer" phrase!("reply timeout");
        /// The timeout for a higher-ID node to announce itself as the coordinator.
        Coordinator = "coordinator" phrase!("result timeout");
        /// The timer for the coordinator's periodic check.
        Check = "check" phrase!("next check");
        /// Expires when a follower has not received a check from the coordinator in time.
        FailureDetection = "silence" phrase!("failure timeout");
    }
}

impl Timer {
    /// All timers, in declaration order.
    pub const ALL: [Self; 4] =
        [Self::Answer, Self::Coordinator, Self::Check, Self::FailureDetection];
}

/// The nodes with a higher ID than `node`.
pub(crate) fn higher_nodes(node: NodeId, nodes: usize) -> NodeSet {
    (node.index() + 1..nodes).map(|index| NodeId::new(index as u16)).collect()
}

/// The nodes with a lower ID than `node`.
pub(crate) fn lower_nodes(node: NodeId) -> NodeSet {
    (0..node.index()).map(|index| NodeId::new(index as u16)).collect()
}

fn is_textbook(cx: &Cx<'_, Bully>) -> bool {
    Settings::of(cx).variant == Variant::Textbook
}

impl Protocol for Bully {
    type Message = Message;
    type Timer = Timer;
    type Durable = ();
    type Monitor = Monitor;

    const META: &'static Meta = &meta::META;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const REQUIRED_NODES: &'static Phrase<0> = phrase!("all running nodes");
    const SUCCESS_DESCRIPTION: &'static Phrase<0> =
        phrase!("all running nodes follow the running node with the highest ID");

    /// The paper's `RECOVERY` procedure: a node starts an election on startup.
    fn boot(cx: &mut Cx<'_, Self>) -> Self {
        let mut node = Self {
            me: cx.me,
            status: Status::Waiting,
            halted_by: None,
            pending_replies: NodeSet::default(),
            presumed_down: NodeSet::default(),
            coordinator_history: Unhashed::default(),
        };
        if cx.bug(bugs::NO_ELECTION_ON_START) {
            return node;
        }
        node.start_election(cx);
        node
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Cx<'_, Self>) {
        match *message {
            Message::Election => self.on_election(from, cx),
            Message::Answer => self.on_answer(from, cx),
            Message::Halt => self.on_halt(from, cx),
            Message::Halted => self.on_halted(from, cx),
            Message::Coordinator => self.on_coordinator(from, cx),
            Message::Accepted => self.on_accepted(from, cx),
            Message::Ready => self.on_ready(from, cx),
            Message::AreYouNormal => self.on_are_you_normal(from, cx),
            Message::NotNormal => self.on_not_normal(from, cx),
            Message::Normal => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Self>) {
        match (timer, self.status) {
            (Timer::Answer, Status::Probing) => {
                self.mark_down(self.pending_replies, cx);
                self.take_over(cx);
            }
            (Timer::Answer, Status::Halting) => {
                let unresponsive = self.halt_target().into_iter().collect();
                self.mark_down(unresponsive, cx);
                self.pending_replies = self.pending_replies.difference(unresponsive);
                self.halt_next(cx);
            }
            (Timer::Answer, _) => self.start_election(cx), // An `Accepted` reply timed out.
            (Timer::Coordinator, _) => {
                cx.rule(&rules::NO_RESULT, [cx.me.into()]);
                self.start_election(cx);
            }
            (Timer::Check, _) => self.send_checks(cx),
            (Timer::FailureDetection, _) => {
                cx.rule(&rules::MISSES, [cx.me.into()]);
                self.start_election(cx);
            }
        }
    }

    /// Declines all client requests, since the protocol only elects a leader.
    fn on_request(&mut self, _: &Command, cx: &mut Cx<'_, Self>) {
        cx.decline();
    }

    fn status(
        _: &Self::Monitor,
        cluster: &Cluster<'_, Self>,
        nodes: &[NodeId],
    ) -> Option<ProtocolStatus> {
        crate::status::status(cluster, nodes)
    }

    /// An election is required to complete only if all running nodes are connected.
    fn can_progress(cluster: &Cluster<'_, Self>, connected: &[NodeId]) -> bool {
        let is_running = |node: &NodeId| cluster.status(*node) == Running::Up;
        let running = cluster.nodes().filter(is_running).count();
        running > 0 && running == connected.iter().filter(|node| is_running(node)).count()
    }

    fn is_timely(parameters: &Parameters, _: usize, delay: Tick, _: Tick) -> bool {
        properties::is_timely(parameters, delay)
    }

    fn is_success(_: AnyObservation<'_>, cluster: &Cluster<'_, Self>) -> bool {
        properties::has_converged(cluster)
    }

    /// The nodes store no client operations.
    fn visit_holdings(
        _: &Self::Monitor,
        _: &Cluster<'_, Self>,
        _: NodeId,
        _: &mut HoldingVisitor<'_>,
    ) {
    }
}

impl Bully {
    /// The node's current coordinator, which may be the node itself.
    #[must_use]
    pub const fn coordinator(&self) -> Option<NodeId> {
        match self.status {
            Status::Probing | Status::Halting | Status::Waiting => None,
            Status::Reorganizing(coordinator) | Status::Normal(coordinator) => Some(coordinator),
        }
    }

    /// True if the node considers itself the coordinator.
    #[must_use]
    pub fn is_coordinator(&self) -> bool {
        self.coordinator() == Some(self.me)
    }

    fn start_timer(timer: Timer, cx: &mut Cx<'_, Self>) {
        Self::start_extended_timer(timer, 0, cx);
    }

    /// Starts `timer` with `extra` added to its duration, and cancels all other timers.
    fn start_extended_timer(timer: Timer, extra: Tick, cx: &mut Cx<'_, Self>) {
        for other in Timer::ALL.into_iter().filter(|other| *other != timer) {
            cx.cancel_timer(other);
        }
        let mut timeout = Settings::of(cx).duration(timer);
        if cx.bug(bugs::SHORT_TIMEOUT) && timer == Timer::Answer {
            timeout /= 10;
        }
        let duration = timeout + extra;
        cx.set_timer(timer, duration..=duration);
    }

    /// Sends `message` to `nodes` and starts the reply timeout.
    fn send_request(&mut self, nodes: NodeSet, message: Message, cx: &mut Cx<'_, Self>) {
        self.pending_replies = nodes;
        nodes.iter().for_each(|node| cx.send(node, message));
        Self::start_timer(Timer::Answer, cx);
    }

    // ---- election

    /// The paper's `ELECTION` procedure: probes all higher-ID nodes.
    fn start_election(&mut self, cx: &mut Cx<'_, Self>) {
        self.presumed_down = NodeSet::default();
        let higher_nodes = higher_nodes(cx.me, cx.nodes);
        if higher_nodes.is_empty() {
            cx.rule(&rules::HIGHEST, [cx.me.into()]);
            return self.take_over(cx);
        }
        // Any higher-ID node that is left out could be alive and become a second coordinator.
        let mut targets = higher_nodes;
        if cx.bug(bugs::PROBES_NEXT_ONLY) {
            targets = higher_nodes.first().into_iter().collect();
        }
        cx.rule(&rules::HOLDS_ELECTION, [cx.me.into(), targets.into()]);
        self.status = Status::Probing;
        self.send_request(targets, Message::Election, cx);
    }

    /// Replies to a lower-ID candidate. In the textbook variant, a follower also starts its own
    /// election, and a coordinator repeats its announcement.
    pub(crate) fn on_election(&mut self, from: NodeId, cx: &mut Cx<'_, Self>) {
        cx.rule(&rules::ANSWERS, [cx.me.into(), from.into()]);
        cx.send(from, Message::Answer);
        if is_textbook(cx) && self.is_coordinator() {
            cx.send(from, Message::Coordinator);
        } else if is_textbook(cx) && self.coordinator().is_some() {
            self.start_election(cx);
        }
    }

    /// Withdraws from the election, because a higher-ID node is alive and both would take over.
    pub(crate) fn on_answer(&mut self, from: NodeId, cx: &mut Cx<'_, Self>) {
        if self.presumed_down.contains(from) {
            cx.rule(&rules::TOO_LATE, [cx.me.into(), from.into()]);
        }
        if self.status == Status::Probing {
            self.pending_replies = self.pending_replies.without(from);
            if cx.bug(bugs::IGNORES_ANSWERS) {
                return;
            }
            cx.rule(&rules::GIVES_WAY, [cx.me.into(), from.into()]);
            self.withdraw(cx);
        }
    }

    /// Waits for a higher-ID node to take over. The wait has a timeout because that node may crash.
    fn withdraw(&mut self, cx: &mut Cx<'_, Self>) {
        self.status = Status::Waiting;
        // If this node has been halted, wait longer, because the candidate still has to halt the
        // nodes with lower IDs.
        let halts_left = self.halted_by.map_or(0, |_| lower_nodes(cx.me).len() as Tick);
        Self::start_extended_timer(
            Timer::Coordinator,
            halts_left * Settings::of(cx).reply_timeout,
            cx,
        );
        if cx.bug(bugs::NO_RESULT_TIMEOUT) {
            cx.cancel_timer(Timer::Coordinator);
        }
    }

    /// Marks unresponsive nodes as down. This is sound only if message delay is bounded.
    fn mark_down(&mut self, unresponsive: NodeSet, cx: &mut Cx<'_, Self>) {
        cx.rule(&rules::TAKES_FOR_DOWN, [cx.me.into(), unresponsive.into()]);
        self.presumed_down = self.presumed_down.union(unresponsive);
    }

    /// Takes over as coordinator because no higher-ID node replied. The 1982 variant halts the
    /// lower-ID nodes first.
    fn take_over(&mut self, cx: &mut Cx<'_, Self>) {
        self.halted_by = None;
        let lower_nodes = lower_nodes(cx.me);
        if is_textbook(cx) || lower_nodes.is_empty() {
            return self.become_coordinator(cx);
        }
        cx.rule(&rules::HALTS, [cx.me.into(), lower_nodes.into()]);
        self.status = Status::Halting;
        self.pending_replies = lower_nodes;
        self.halt_next(cx);
    }

    /// Returns the highest-ID node that has not yet replied with `Halted`.
    fn halt_target(&self) -> Option<NodeId> {
        self.pending_replies.iter().last()
    }

    /// Halts the next lower-ID node, or becomes the coordinator if no such node remains.
    ///
    /// Nodes are halted in descending ID order. A competing candidate can halt only nodes with IDs
    /// below its own, so this node stops the competitor before contacting any node that the
    /// competitor could halt.
    fn halt_next(&mut self, cx: &mut Cx<'_, Self>) {
        let Some(next) = self.halt_target() else { return self.become_coordinator(cx) };
        cx.send(next, Message::Halt);
        Self::start_timer(Timer::Answer, cx);
    }

    /// Yields to a higher-ID candidate, and abandons any election that this node has started.
    pub(crate) fn on_halt(&mut self, from: NodeId, cx: &mut Cx<'_, Self>) {
        cx.send(from, Message::Halted);
        cx.rule(&rules::IS_HALTED, [cx.me.into(), from.into()]);
        self.halted_by = Some(from);
        self.withdraw(cx);
    }

    pub(crate) fn on_halted(&mut self, from: NodeId, cx: &mut Cx<'_, Self>) {
        if self.status == Status::Halting && self.halt_target() == Some(from) {
            self.pending_replies = self.pending_replies.without(from);
            self.halt_next(cx);
        }
    }

    // ---- announcing the coordinator

    /// Becomes the coordinator and notifies all lower-ID nodes that are not presumed down.
    fn become_coordinator(&mut self, cx: &mut Cx<'_, Self>) {
        cx.rule(&rules::LEADS, [cx.me.into()]);
        self.record_coordinator(cx.me);
        let followers = lower_nodes(cx.me).difference(self.presumed_down);
        self.send_request(followers, Message::Coordinator, cx);
        self.status = Status::Reorganizing(cx.me);
        if is_textbook(cx) || followers.is_empty() {
            self.enter_normal(cx.me, cx);
        }
    }

    /// Accepts a new coordinator. In the 1982 variant, the sender must be the node that last halted
    /// this node.
    pub(crate) fn on_coordinator(&mut self, from: NodeId, cx: &mut Cx<'_, Self>) {
        let is_textbook = is_textbook(cx);
        // A delayed announcement from an earlier election must not override a newer election.
        let mut may_follow = is_textbook || self.halted_by == Some(from);
        if cx.bug(bugs::ACCEPTS_ANY_COORDINATOR) {
            may_follow = true;
        }
        if !may_follow {
            return cx.rule(&rules::DOES_NOT_FOLLOW, [cx.me.into(), from.into()]);
        }
        if self.coordinator() != Some(from) {
            cx.rule(&rules::FOLLOWS, [cx.me.into(), from.into()]);
        }
        self.record_coordinator(from);
        self.halted_by = None;
        self.presumed_down = NodeSet::default();
        if is_textbook {
            return self.enter_normal(from, cx);
        }
        self.status = Status::Reorganizing(from);
        cx.send(from, Message::Accepted);
        Self::start_timer(Timer::Coordinator, cx);
    }

    pub(crate) fn on_accepted(&mut self, from: NodeId, cx: &mut Cx<'_, Self>) {
        if self.status != Status::Reorganizing(cx.me) {
            return;
        }
        self.pending_replies = self.pending_replies.without(from);
        if self.pending_replies.is_empty() {
            cx.rule(&rules::ALL_ACCEPTED, [cx.me.into()]);
            let followers = lower_nodes(cx.me).difference(self.presumed_down);
            followers.iter().for_each(|node| cx.send(node, Message::Ready));
            self.enter_normal(cx.me, cx);
        }
    }

    pub(crate) fn on_ready(&mut self, from: NodeId, cx: &mut Cx<'_, Self>) {
        if self.status == Status::Reorganizing(from) {
            self.enter_normal(from, cx);
        }
    }

    fn record_coordinator(&mut self, coordinator: NodeId) {
        if self.coordinator_history.last() != Some(&coordinator) {
            self.coordinator_history.push(coordinator);
        }
    }

    fn enter_normal(&mut self, coordinator: NodeId, cx: &mut Cx<'_, Self>) {
        self.status = Status::Normal(coordinator);
        self.pending_replies = NodeSet::default();
        Self::start_timer(
            if self.is_coordinator() { Timer::Check } else { Timer::FailureDetection },
            cx,
        );
    }

    // ---- between elections

    /// The paper's `CHECK` procedure: verifies that all nodes still follow this coordinator.
    fn send_checks(&self, cx: &mut Cx<'_, Self>) {
        cx.broadcast(Message::AreYouNormal);
        Self::start_timer(Timer::Check, cx);
    }

    pub(crate) fn on_are_you_normal(&self, from: NodeId, cx: &mut Cx<'_, Self>) {
        if self.status == Status::Normal(from) {
            cx.send(from, Message::Normal);
            Self::start_timer(Timer::FailureDetection, cx);
        } else {
            cx.send(from, Message::NotNormal);
        }
    }

    /// Handles a `NotNormal` reply, which means that the sender has restarted or follows another
    /// coordinator. In the textbook variant, the coordinator repeats its announcement if the sender
    /// has a lower ID. In all other cases it starts a new election.
    pub(crate) fn on_not_normal(&mut self, from: NodeId, cx: &mut Cx<'_, Self>) {
        if self.status != Status::Normal(cx.me) {
            return;
        }
        if cx.bug(bugs::IGNORES_NOT_NORMAL) {
            return;
        }
        cx.rule(&rules::FINDS_STRANGER, [cx.me.into(), from.into()]);
        if is_textbook(cx) && from < cx.me {
            cx.send(from, Message::Coordinator);
        } else {
            self.start_election(cx);
        }
    }
}

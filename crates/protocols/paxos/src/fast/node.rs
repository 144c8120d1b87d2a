//! A Fast Paxos node, which dispatches events to its acceptor, coordinator and learner roles.

use quorate_core::initial::DiskProblem;
use quorate_core::status::ProtocolStatus;
use quorate_core::{
    Cluster, Command, Cx, Delivery, DiskNotation, Holding, HoldingVisitor, Linearizable, Meta,
    NodeId, Parameters, Phrase, Property, Protocol, StableHash, Tick, Unhashed, phrase,
};

use super::acceptor::{Acceptor, OpenRound};
use super::checks::monitor::Monitor;
use super::checks::properties;
use super::coordinator::{self, Coordinator};
use super::learner::Learner;
use super::message::{Message, Proposal};
use super::meta;
use super::pick::ValueSelection;
use super::presentation::rules;
use super::quorums::Quorums;
use super::settings::{FirstRound, Settings};
use super::state::Disk;
use super::state::initial;
use super::tally::Tally;
use crate::basic::client_response;
use crate::basic::message::short_label;

/// The volatile state of a node.
#[derive(Clone, PartialEq, Eq, StableHash, Debug)]
pub struct FastPaxos {
    pub(super) me: NodeId,
    pub(super) quorums: Quorums,
    /// The quorum sizes last used to count votes. They are stored only for display, and an
    /// injectable bug can reduce them.
    pub(super) effective_quorums: Unhashed<Quorums>,
    pub(super) acceptor: Acceptor,
    pub(super) coordinator: Coordinator,
    pub(super) learner: Learner,
    /// The result of the most recent value selection.
    pub(super) selection: Option<ValueSelection>,
}

quorate_core::timers! {
    /// The coordinator's and learner's timers. Acceptors have none.
    pub enum Timer {
        /// Starts another round.
        Retry = "retry" phrase!("retry");
        /// Resends the current request.
        Resend = "resend" phrase!("resend");
        /// Announces the chosen value.
        Announce = "tell" phrase!("announce");
    }
}

impl Protocol for FastPaxos {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Monitor = Monitor;

    const META: &'static Meta = &meta::META;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const REQUIRED_NODES: &'static Phrase<0> = phrase!("a quorum that includes a coordinator");
    const DISK_NOTATION: Option<&'static DiskNotation> = Some(&DiskNotation {
        description: phrase!(
            "Underscores separate the fields: p2 is a promise for round 2, v1f_3 is a vote for \
             value 3 in round 1, and t1 means that the node started round 1. The suffix f marks a \
             fast round"
        ),
        example: "v1f_3_p2",
    });

    fn boot(cx: &mut Cx<'_, Self>) -> Self {
        let mut node = Self {
            me: cx.me,
            quorums: Quorums::load(cx),
            effective_quorums: Unhashed(Quorums::load(cx).effective(cx)),
            acceptor: Acceptor::default(),
            coordinator: Coordinator::default(),
            learner: Learner::default(),
            selection: None,
        };
        if cx.me == NodeId::new(0) {
            let is_fast = Settings::of(cx).first_round == FirstRound::Fast;
            node.coordinator.start_round(is_fast, cx);
        }
        node
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Cx<'_, Self>) {
        match *message {
            Message::Prepare { round } => Acceptor::on_prepare(from, round, cx),
            Message::Promise { round, last_vote } => {
                let client_value = self.acceptor.first_proposal();
                let quorums = self.quorums.effective(cx);
                let selection =
                    self.coordinator.on_promise(from, round, last_vote, client_value, quorums, cx);
                self.selection = selection.or_else(|| self.selection.take());
            }
            Message::Any { round, recovery } => {
                self.acceptor.on_any(from, OpenRound { round, recovery }, cx);
            }
            Message::Accept { proposal } => Acceptor::on_accept(from, proposal, cx),
            Message::Accepted { vote } => self.on_vote(from, vote, cx),
            Message::Nack { promised, .. } => self.coordinator.on_nack(promised, cx),
            Message::Chosen { chosen } => self.on_chosen(from, chosen, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Self>) {
        match timer {
            Timer::Announce => self.learner.announce(cx),
            // A node that is no longer a coordinator may become one again, and need a new timer.
            Timer::Retry => self.coordinator.is_retry_scheduled = false,
            Timer::Resend => {}
        }
        if self.learner.learned().is_some() || !self.is_coordinator(cx) {
            return;
        }
        let round = self.coordinator.phase().round();
        let votes = round.and_then(|round| self.learner.rounds().get(&round));
        let voters = votes.map_or_default(Tally::voters);
        match timer {
            Timer::Retry => self.coordinator.on_retry(voters, cx),
            Timer::Resend => self.coordinator.on_resend(voters, cx),
            Timer::Announce => {}
        }
    }

    fn on_request(&mut self, command: &Command, cx: &mut Cx<'_, Self>) {
        if let Some(chosen) = self.learner.learned() {
            cx.reply(command.id, client_response(&chosen.value));
            return;
        }
        self.acceptor.on_proposal(*command, cx);
        if self.is_coordinator(cx) {
            self.coordinator.on_proposal(*command, cx);
        }
    }

    fn linearizable(_: &Parameters) -> Linearizable {
        Linearizable::All
    }

    fn status(
        monitor: &Self::Monitor,
        cluster: &Cluster<'_, Self>,
        nodes: &[NodeId],
    ) -> Option<ProtocolStatus> {
        Some(ProtocolStatus::Decision(super::status::status(
            monitor,
            cluster,
            nodes.iter().copied().collect(),
        )))
    }

    fn visit_holdings(
        _: &Self::Monitor,
        cluster: &Cluster<'_, Self>,
        node: NodeId,
        visit: &mut HoldingVisitor<'_>,
    ) {
        // The chosen value replaces the node's vote. A proposal without a vote does not count.
        if let Some(learned) = cluster.volatile(node).and_then(|node| node.learner.learned()) {
            visit(learned.value.operation, Holding::Committed);
        } else if let Some(vote) = cluster.durable(node).and_then(|disk| disk.last_vote) {
            visit(vote.value.operation, Holding::Stored);
        }
    }

    fn can_progress(cluster: &Cluster<'_, Self>, connected: &[NodeId]) -> bool {
        let quorums = Quorums::new(cluster.parameters, cluster.len());
        let coordinators = |node| Settings::of(cluster.parameters_of(node)).coordinators;
        connected.len() >= quorums.classic.into()
            && connected.iter().any(|node| node.index() < coordinators(*node))
    }

    /// True if the mean retry interval is long enough for a full round, which takes four message
    /// delays.
    fn is_timely(parameters: &Parameters, _: usize, delay: Tick, disk: Tick) -> bool {
        let settings = Settings::of(parameters);
        let round = delay.saturating_add(disk).saturating_mul(4);
        round.saturating_mul(2) <= settings.retry_min + settings.retry_max
    }

    fn validate_settings(parameters: &Parameters, nodes: usize) -> Option<&'static Phrase<0>> {
        let settings = Settings::of(parameters);
        if settings.retry_min > settings.retry_max {
            return Some(phrase!("a minimum retry interval that does not exceed the maximum"));
        }
        Quorums::new(parameters, nodes).violated_requirement()
    }

    fn validate_disks(disks: &[&Disk], parameters: &Parameters) -> Vec<DiskProblem> {
        initial::validate(disks, parameters)
    }

    fn complete_disks(texts: &mut [String], _: &Parameters) {
        initial::infer_missing_fields(texts);
    }

    fn initial_disk(text: &str) -> Option<Disk> {
        Disk::parse(text)
    }
}

impl FastPaxos {
    fn is_coordinator(&self, cx: &Cx<'_, Self>) -> bool {
        self.me.index() < Settings::of(cx).coordinators
    }

    /// Counts a vote. If no value is chosen yet, checks for a collision and recovers from it.
    fn on_vote(&mut self, from: NodeId, vote: Proposal, cx: &mut Cx<'_, Self>) {
        let quorums = self.quorums.effective(cx);
        self.effective_quorums.0 = quorums;
        if let Some(chosen) = self.learner.on_vote(from, vote, quorums) {
            let Proposal { round, value } = chosen;
            let rule = if round.is_fast { &rules::CHOSEN_FAST } else { &rules::CHOSEN };
            cx.rule(rule, [cx.me.into(), round.argument(), short_label(&value.operation)]);
            self.on_learned(chosen, cx);
        }
        if self.learner.learned().is_some() {
            return;
        }
        let round = vote.round;
        let Some(votes) = self.learner.rounds().get(&round) else { return };
        let mut selection = self.acceptor.recover(round, votes, quorums, cx);
        if self.is_coordinator(cx) {
            let client_value = self.acceptor.first_proposal();
            selection =
                selection.or(self.coordinator.on_vote(round, votes, client_value, quorums, cx));
        }
        self.selection = selection.or_else(|| self.selection.take());
    }

    /// Handles another node's announcement of the chosen value.
    fn on_chosen(&mut self, from: NodeId, chosen: Proposal, cx: &mut Cx<'_, Self>) {
        if self.learner.on_chosen(from, chosen) {
            let value = short_label(&chosen.value.operation);
            cx.rule(&rules::IS_TOLD, [cx.me.into(), value, from.into()]);
            self.on_learned(chosen, cx);
        }
    }

    fn on_learned(&mut self, chosen: Proposal, cx: &mut Cx<'_, Self>) {
        let Proposal { round, value } = chosen;
        cx.deliver(Delivery::new(1, round.number, Some(value)));
        self.coordinator.on_learned(cx);
        for request in &self.acceptor.proposals {
            cx.reply(request.id, client_response(&value));
        }
        coordinator::set_random_timer(Timer::Announce, cx);
    }
}

/// True if a fast round appears to have a collision: a fast quorum has voted, but no single value
/// has enough votes to be chosen.
pub(super) fn is_collision(votes: &Tally, quorums: Quorums) -> bool {
    let fast = usize::from(quorums.fast);
    votes.voters().len() >= fast && votes.most_voted().is_none_or(|(_, voters)| voters.len() < fast)
}

/// Sends a message to all nodes, including this one.
pub(super) fn send_to_all(message: &Message, cx: &mut Cx<'_, FastPaxos>) {
    cx.send(cx.me, message.clone());
    cx.broadcast(message.clone());
}

//! The node state machine, which dispatches events to the proposer, acceptor and learner.

use quorate_core::initial::DiskProblem;
use quorate_core::status::ProtocolStatus;
use quorate_core::{
    Cluster, Command, Cx, Delivery, DiskNotation, Holding, HoldingVisitor, Linearizable, Meta,
    NodeId, Outcome, Parameters, Phrase, Property, Protocol, SortedMap, StableHash, Tick, Unhashed,
    phrase,
};

use super::checks::monitor::Monitor;
use super::checks::properties;
use super::layout::RoleLayout;
use super::learner::Learner;
use super::message::{self, Message, Proposal};
use super::presentation::rules;
use super::proposer::{self, Proposer, client_response};
use super::settings::{Learning, Settings};
use super::state::Disk;
use super::state::initial;
use super::{acceptor, meta};

/// The volatile state of a node.
#[derive(Clone, PartialEq, Eq, StableHash, Debug)]
pub struct BasicPaxos {
    pub(super) me: NodeId,
    pub(super) layout: RoleLayout,
    pub(super) proposer: Proposer,
    pub(super) learner: Learner,
    /// For each client, the index of the proposer to use in the next redirect.
    pub(super) redirect_cursors: SortedMap<NodeId, u16>,
    /// The acceptor's most recent comparison of two proposal numbers. Used only for display.
    pub(super) last_comparison: Unhashed<Option<acceptor::NumberComparison>>,
}

quorate_core::timers! {
    /// The proposer's timers. Acceptors and learners have none.
    pub enum Timer {
        /// Starts the next attempt.
        Retry = "retry" phrase!("retry");
        /// Resends the current request.
        Resend = "resend" phrase!("resend");
    }
}

impl Protocol for BasicPaxos {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Monitor = Monitor;

    const META: &'static Meta = &meta::META;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const REQUIRED_NODES: &'static Phrase<0> = phrase!("a proposer and a quorum of acceptors");
    const DISK_NOTATION: Option<&'static DiskNotation> = Some(&DiskNotation {
        description: phrase!(
            "Underscores separate the fields: p5 is a promise for proposal 5, a1_3 means that \
             value 3 was accepted in proposal 1, and t4 means that the node's latest proposal is \
             number 4. A letter after a number identifies the proposer, as in p5E"
        ),
        example: "p5_a1_3",
    });

    fn boot(cx: &mut Cx<'_, Self>) -> Self {
        let layout = RoleLayout::new(cx.parameters(), cx.nodes);
        Self {
            me: cx.me,
            layout,
            proposer: Proposer::default(),
            learner: Learner::default(),
            redirect_cursors: SortedMap::new(),
            last_comparison: Unhashed(None),
        }
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Cx<'_, Self>) {
        let layout = self.layout;
        if let Message::Prepare { id } | Message::Accept { proposal: Proposal { id, .. } } = message
        {
            let promised = cx.durable().promised;
            *self.last_comparison =
                promised.map(|promised| acceptor::NumberComparison { requested: *id, promised });
        }
        match message {
            Message::Prepare { id } => acceptor::on_prepare(from, *id, cx),
            Message::Accept { proposal } => acceptor::on_accept(from, *proposal, layout, cx),
            Message::Promise { id, accepted } => {
                self.proposer.on_promise(from, *id, *accepted, layout, cx);
            }
            Message::Nack { promised, .. } => self.proposer.on_nack(*promised, cx),
            Message::Accepted { proposal } => {
                if let Some(chosen) = self.learner.on_accepted(from, *proposal, layout, cx) {
                    cx.rule(
                        &rules::CHOSEN,
                        [cx.me.into(), chosen.id.argument(), value_of(&chosen)],
                    );
                    self.on_learned(chosen, cx);
                }
            }
            Message::Decide { proposal } => {
                if let Some(chosen) = self.learner.learn(*proposal) {
                    cx.rule(&rules::IS_TOLD, [cx.me.into(), from.into(), value_of(&chosen)]);
                    self.on_learned(chosen, cx);
                }
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Self>) {
        match timer {
            Timer::Retry => self.proposer.on_retry(self.layout, cx),
            Timer::Resend => {
                let voters = match self.proposer.phase() {
                    proposer::Phase::Accepting { proposal } => self.learner.voters(proposal),
                    proposer::Phase::Idle
                    | proposer::Phase::Preparing { .. }
                    | proposer::Phase::BackingOff => Vec::new(),
                };
                self.proposer.on_resend(&voters, self.layout, cx);
            }
        }
    }

    fn on_request(&mut self, command: &Command, cx: &mut Cx<'_, Self>) {
        if let Some(chosen) = self.learner.learned() {
            cx.reply(command.id, client_response(&chosen.value));
        } else if self.layout.is_proposer(cx.me) {
            self.proposer.on_request(command, self.layout, cx);
        } else {
            cx.reply(command.id, Outcome::Redirect(self.next_proposer(command.id.client)));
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
        // The chosen value replaces the node's vote, which may be for another value.
        if let Some(learned) = cluster.volatile(node).and_then(|node| node.learner.learned()) {
            visit(learned.value.operation, Holding::Committed);
        } else if let Some(vote) = cluster.durable(node).and_then(|disk| disk.accepted) {
            visit(vote.value.operation, Holding::Stored);
        }
    }

    fn can_progress(cluster: &Cluster<'_, Self>, connected: &[NodeId]) -> bool {
        let layout = RoleLayout::new(cluster.parameters, cluster.len());
        let acceptors = connected.iter().filter(|node| layout.is_acceptor(**node)).count();
        acceptors >= layout.quorum() && connected.iter().any(|node| layout.is_proposer(*node))
    }

    /// True if the mean retry interval is long enough for one attempt, which takes four message
    /// delays.
    fn is_timely(parameters: &Parameters, _: usize, delay: Tick, disk: Tick) -> bool {
        let settings = Settings::of(parameters);
        let attempt_duration = delay.saturating_add(disk).saturating_mul(4);
        attempt_duration.saturating_mul(2) <= settings.retry_min + settings.retry_max
    }

    fn validate_settings(parameters: &Parameters, _: usize) -> Option<&'static Phrase<0>> {
        let settings = Settings::of(parameters);
        (settings.retry_min > settings.retry_max)
            .then_some(phrase!("a minimum retry interval that does not exceed the maximum"))
    }

    fn validate_disks(disks: &[&Disk], parameters: &Parameters) -> Vec<DiskProblem> {
        initial::validate(disks, parameters)
    }

    fn complete_disks(texts: &mut [String], parameters: &Parameters) {
        initial::infer_missing_fields(texts, parameters);
    }

    fn initial_disk(text: &str) -> Option<Disk> {
        Disk::parse(text)
    }
}

impl BasicPaxos {
    /// Selects the proposer to which a client is redirected. Redirects use round-robin order,
    /// because the previous proposer may be down.
    fn next_proposer(&mut self, client: NodeId) -> Option<NodeId> {
        let count = self.layout.proposers().count().max(1);
        let cursor =
            self.redirect_cursors.get_or_insert_with(client, || (client.index() % count) as u16);
        let proposer = self.layout.proposers().nth(usize::from(*cursor));
        *cursor = ((usize::from(*cursor) + 1) % count) as u16;
        proposer
    }

    /// Delivers the chosen value and replies to waiting clients. The winning proposer also acts as
    /// the distinguished learner (Paxos Made Simple §2.3) and notifies the other learners.
    fn on_learned(&mut self, chosen: Proposal, cx: &mut Cx<'_, Self>) {
        let command = Some(chosen.value);
        cx.deliver(Delivery::new(1, chosen.id.round, command));
        self.proposer.on_learned(chosen, cx);
        let sends_decide = Settings::of(cx).learning == Learning::Proposer;
        if sends_decide && chosen.id.node == cx.me {
            for learner in self.layout.learners().filter(|learner| *learner != self.me) {
                cx.send(learner, Message::Decide { proposal: chosen });
            }
        }
    }
}

fn value_of(proposal: &Proposal) -> quorate_core::Argument {
    message::short_label(&proposal.value.operation)
}

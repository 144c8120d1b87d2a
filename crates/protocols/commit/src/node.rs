//! The site state machine: volatile state, event dispatch and decision logging.

use quorate_core::status::ProtocolStatus;
use quorate_core::{
    AdminCommand, AnyObservation, Cluster, Command, DeliveredContent, Delivery, HoldingVisitor,
    Linearizable, Meta, ModelRequest, NodeId, NodeSet, Parameters, Phrase, Property, Protocol,
    SortedMap, StableHash, Status, Subject, Tick, phrase,
};

use crate::checks::properties::{self, Monitor};
use crate::message::{Body, Message};
use crate::meta;
use crate::presentation::rules;
use crate::state::disk::{
    COORDINATOR, Decision, Disk, Entry, LAST_OPENING_BALANCE, TransactionId, Transfer,
    opening_balance, participants,
};
use crate::variant::Variant;

/// The context passed to a site's handlers.
pub(crate) type Cx<'a, V> = quorate_core::Cx<'a, Site<V>>;

quorate_core::timers! {
    /// The timers of a site.
    pub enum Timer {
        /// The coordinator's timeout for votes.
        Votes = "votes" phrase!("vote timeout");
        /// A site's timeout for learning the decision.
        Decision = "decision" phrase!("decision timeout");
        /// The coordinator's timeout for acknowledgments. Two-phase commit only.
        Resend = "resend" phrase!("resend timeout");
    }
}

/// The volatile state of a site that runs the protocol `V`.
#[derive(Clone, Default, StableHash, Debug)]
pub struct Site<V> {
    /// The requests waiting for the coordinator's lock, at most one per client.
    pub(crate) requests: Vec<Command>,
    /// The Yes votes that the coordinator has received for its latest transaction.
    pub(crate) yes_votes: NodeSet,
    /// The participant whose No vote aborted the coordinator's latest transaction.
    pub(crate) no_voter: Option<NodeId>,
    /// Maps each client to the sequence number of its latest redirected request.
    pub(crate) redirected: SortedMap<NodeId, u32>,
    /// A transfer whose `Prepare` is deferred until this participant's lock is free.
    pub(crate) deferred_prepare: Option<(TransactionId, Transfer)>,
    /// The latest transaction that timed out at this site or was found undecided after a restart.
    pub(crate) timed_out_transaction: Option<TransactionId>,
    /// The sites that have replied `Uncertain`.
    pub(crate) uncertain_peers: NodeSet,
    /// True if the termination protocol has failed to decide the open transaction.
    pub(crate) is_blocked: bool,
    pub(crate) variant: V,
}

impl<V: Variant> Protocol for Site<V> {
    type Message = Message<V::Message>;
    type Timer = Timer;
    type Durable = Disk<V::Record>;
    type Monitor = Monitor;

    const META: &'static Meta = V::META;
    const PROPERTIES: &'static [Property] = V::PROPERTIES;
    const REQUIRED_NODES: &'static Phrase<0> =
        phrase!("all running nodes and any others that a decision needs");
    const SUCCESS_DESCRIPTION: &'static Phrase<0> = phrase!("a transfer commits");

    fn boot(cx: &mut Cx<'_, V>) -> Self {
        if cx.durable().owner.is_none() {
            let me = cx.me;
            let nodes = cx.nodes;
            let disk = cx.durable_mut();
            disk.owner = Some(me);
            disk.participants = participants(nodes);
            disk.balance = opening_balance(me, nodes);
        }
        let mut site = Self { variant: V::restore(cx), ..Self::default() };
        // Resume an undecided transaction, which would otherwise hold its lock indefinitely.
        let mut undecided = cx.durable().open_transaction;
        if cx.bug(V::BUGS.waits_after_restart) && cx.me != COORDINATOR {
            undecided = None;
        }
        if let Some(transaction) = undecided {
            cx.rule(&rules::RECOVERS, [cx.me.into(), transaction.into()]);
            site.timed_out_transaction = Some(transaction);
            Self::await_decision(cx);
            V::recover(&mut site, transaction, cx);
        }
        site
    }

    fn on_message(&mut self, from: NodeId, message: &Self::Message, cx: &mut Cx<'_, V>) {
        let Message { transaction, body } = *message;
        match body {
            Body::Prepare(transfer) => self.on_prepare(transaction, transfer, cx),
            Body::Yes if cx.durable().entry(transaction).decision.is_some() => {}
            Body::Yes => V::on_yes(self, from, transaction, cx),
            Body::No => self.on_no_vote(from, transaction, cx),
            Body::Decision(decision) => self.on_decision(from, transaction, decision, cx),
            Body::DecisionRequest => self.on_decision_request(from, transaction, cx),
            Body::Uncertain => self.on_uncertain(from, transaction, cx),
            Body::Request(command) => self.enqueue(&command),
            Body::VariantSpecific(message) => V::on_message(self, from, transaction, message, cx),
        }
        self.resume_queued_work(cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, V>) {
        match timer {
            Timer::Votes | Timer::Decision => self.on_timeout(cx),
            Timer::Resend => self.variant.resend(cx),
        }
        self.resume_queued_work(cx);
    }

    fn on_request(&mut self, command: &Command, cx: &mut Cx<'_, V>) {
        if cx.me != COORDINATOR {
            return self.redirect(command, cx);
        }
        self.enqueue(command);
        self.resume_queued_work(cx);
    }

    fn status(
        _: &Self::Monitor,
        cluster: &Cluster<'_, Self>,
        nodes: &[NodeId],
    ) -> Option<ProtocolStatus> {
        Some(ProtocolStatus::Transaction(crate::status::status(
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
        if let Some(disk) = cluster.durable(node) {
            disk.visit_holdings(visit);
        }
    }

    fn on_admin_command(&mut self, command: AdminCommand, cx: &mut Cx<'_, V>) {
        V::on_admin_command(self, command, cx);
        self.resume_queued_work(cx);
    }

    /// The termination property applies to every running site, so all of them must be connected.
    fn linearizable(_: &Parameters) -> Linearizable {
        Linearizable::All
    }

    fn can_progress(cluster: &Cluster<'_, Self>, connected: &[NodeId]) -> bool {
        let connected: NodeSet = connected.iter().copied().collect();
        let mut running = cluster.nodes().filter(|site| cluster.status(*site) == Status::Up);
        V::is_quorum(connected, cluster) && running.all(|site| connected.contains(site))
    }

    fn is_timely(parameters: &Parameters, _: usize, delay: Tick, disk: Tick) -> bool {
        properties::is_timely(parameters, delay.saturating_add(disk))
    }

    fn is_success(observation: AnyObservation<'_>, _: &Cluster<'_, Self>) -> bool {
        matches!(observation, AnyObservation::Delivered(_, it) if it.command().is_some())
    }

    /// Returns the requests for model checking. All participants can afford the first transfer, and
    /// the last participant votes No on the second.
    fn model_requests(nodes: usize) -> Vec<ModelRequest> {
        let payers = participants(nodes).len() as i64;
        [1, LAST_OPENING_BALANCE + 1].map(|share| ModelRequest::Add(share * payers)).into()
    }
}

impl<V: Variant> Site<V> {
    /// Resumes queued work if the lock is free.
    fn resume_queued_work(&mut self, cx: &mut Cx<'_, V>) {
        while cx.durable().open_transaction.is_none() && !self.requests.is_empty() {
            let command = self.requests.remove(0);
            self.handle_request(command, cx);
        }
        if cx.durable().open_transaction.is_none()
            && let Some((transaction, transfer)) = self.deferred_prepare.take()
        {
            self.on_prepare(transaction, transfer, cx);
        }
    }

    /// Logs a decision, applies the transfer on commit, and releases the lock. The record stays in
    /// the log, because a site without one would tell an uncertain peer to abort.
    pub(crate) fn log_decision(
        &mut self,
        transaction: TransactionId,
        decision: Decision,
        cx: &mut Cx<'_, V>,
    ) {
        let disk = cx.durable_mut();
        disk.write(transaction, |entry| entry.decision = Some(decision));
        let prepared = disk.entry(transaction).prepared;
        let content = match (decision, prepared) {
            (Decision::Commit, Some(transfer)) => {
                disk.balance = disk.balance.saturating_add(transfer.change);
                DeliveredContent::Command(transfer.command)
            }
            _ => DeliveredContent::Notice {
                kind: meta::ABORT_NOTICE,
                subject: Subject::Number(transaction.into()),
            },
        };
        if disk.open_transaction.take_if(|open| *open == transaction).is_some() {
            cx.cancel_timer(Timer::Votes);
            cx.cancel_timer(Timer::Decision);
            self.uncertain_peers = NodeSet::default();
            self.is_blocked = false;
            self.variant.clear_transaction_state();
        }
        cx.deliver(Delivery { log: 0, slot: transaction.into(), epoch: 0, content });
        if let Some(transfer) = prepared.filter(|_| cx.me == COORDINATOR) {
            return Self::respond_to_client(transfer.command, decision, cx);
        }
        if cx.bug(V::BUGS.forgets_commit) && decision == Decision::Commit {
            cx.durable_mut().write(transaction, |entry| *entry = Entry::default());
        }
    }
}

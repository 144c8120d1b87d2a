//! The atomic commitment properties and their checks.
//!
//! A vote takes effect when it is sent. A decision takes effect when it is persisted or sent,
//! whichever comes first. Until then, it can be lost in a crash without affecting any other site.

use quorate_core::time::SECOND;
use quorate_core::{
    Cluster, FaultState, LivenessGoal, Message as _, NodeId, NodeSet, Observation, Parameters,
    Phrase, PropertyReport, Ratio, SharedVec, StableHash, Status, Text, Tick, Unhashed, phrase,
    text,
};

use crate::message::{Body, Message};
use crate::node::Site;
use crate::settings::Settings;
use crate::state::disk::{
    COORDINATOR, Decision, Disk, TransactionId, opening_balance, participants, transaction_slot_mut,
};
use crate::variant::Variant;

type Sites<'a, V> = Cluster<'a, Site<V>>;

quorate_core::properties! {
    NO_UNILATERAL = always "NoUnilateralDecision" from "Bernstein et al. ch. 7, uncertainty period":
        "A participant that has voted Yes and is waiting for the outcome never decides \
         unilaterally.";
    UNANIMITY = always "AC3" from "Bernstein et al. ch. 7, AC3":
        "Validity: a transaction commits only if all participants have voted Yes.";
    NO_NEEDLESS_ABORT = always "AC4" from "Bernstein et al. ch. 7, AC4":
        "Non-triviality: a transaction aborts only after a No vote, a crash or a timeout.";
    NO_REVERSAL = always "AC2" from "Bernstein et al. ch. 7, AC2":
        "Stability: a node never reverses its decision.";
    AGREEMENT = always "AC1" from "Bernstein et al. ch. 7, AC1":
        "Agreement: all nodes that decide, including the coordinator, reach the same decision.";
    CONSISTENT = always "TCConsistent" from "Gray and Lamport, TCommit.tla":
        "No participant aborts a transaction that another participant has committed.";
    MONEY_CONSERVED = always "MoneyConserved" from "Bernstein et al. ch. 7, atomicity":
        "Whenever no account is locked, the balances add up to the initial total.";
    TERMINATION = eventually "AC5"
        from "Bernstein et al. ch. 7, AC5" pending Explicit within termination_bound:
        "Termination: once all failures are repaired, every running node eventually commits or \
         aborts.";
    BLOCKED = sometimes "Blocked" from "Bernstein et al. ch. 7, blocking":
        "A running participant cannot obtain the decision and must wait with its account locked.";
    /// This property and the following ones do not apply to two-phase commit.
    NON_BLOCKING = eventually "NonBlocking" from "Keidar and Dolev 1995; Gray and Lamport"
        pending Explicit within termination_bound:
        "If the running nodes are connected and include a quorum, they eventually commit or abort, \
         regardless of which nodes are down.";
    /// This property applies only to three-phase commit.
    PRECOMMIT_FIRST = always "PrecommitFirst" from "Keidar and Dolev 1995":
        "No node commits before a majority has precommitted.";
}

/// True if the four steps of a ballot fit within the decision timeout, even on a clock that runs
/// 20% fast. Each step is one message delay plus one disk write.
pub(crate) fn is_timely(parameters: &Parameters, step: Tick) -> bool {
    Settings::of(parameters).decision_timeout >= step.saturating_mul(5)
}

/// The liveness bound for a decision: several times the longest decision timeout, plus time for
/// delayed messages to arrive.
fn termination_bound(parameters: &Parameters, nodes: usize) -> Tick {
    let Settings { vote_timeout, decision_timeout } = Settings::of(parameters);
    2 * vote_timeout + (4 + nodes as Tick) * decision_timeout + 2 * SECOND
}

/// The votes and decisions of all transactions.
#[derive(Clone, Default, StableHash)]
pub struct Monitor {
    transactions: SharedVec<TransactionHistory>,
    /// The oldest transaction that is still open at a running site.
    oldest_open_transaction: Option<TransactionId>,
}

/// The votes and decisions of one transaction.
#[derive(Clone, Default, StableHash)]
struct TransactionHistory {
    yes_voters: NodeSet,
    committed: NodeSet,
    aborted: NodeSet,
    /// True after a No vote, a crash or a timeout.
    may_abort: bool,
    messages: Unhashed<u64>,
}

impl<V: Variant> quorate_core::PropertyMonitor<Site<V>> for Monitor {
    fn observe(
        &mut self,
        observation: &Observation<'_, Site<V>>,
        sites: &Sites<'_, V>,
        report: &mut PropertyReport,
    ) {
        match *observation {
            Observation::Sent { from, to, message } => {
                self.record_message::<V>(from, to, message);
                if let Body::Decision(decision) = message.body {
                    self.check_decision(from, message.transaction, decision, sites, report);
                }
            }
            Observation::Delivered { node, delivery } => {
                let decision = delivery.command().map_or(Decision::Abort, |_| Decision::Commit);
                self.check_decision(node, delivery.slot as TransactionId, decision, sites, report);
                self.check_total_balance(sites, report);
            }
            Observation::Stepped { node } => {
                self.record_timeout(node, sites);
                self.check_termination(sites, report);
                if node != COORDINATOR && sites.volatile(node).is_some_and(|site| site.is_blocked) {
                    report.reached(BLOCKED);
                }
            }
            Observation::Crashed { .. } => {
                self.allow_abort(self.transactions.len() as TransactionId);
            }
            Observation::Started { node } => {
                if node == COORDINATOR {
                    report.check(NO_REVERSAL, self.forgotten_decision(sites));
                }
                self.check_total_balance(sites, report);
            }
            Observation::Durable { .. }
            | Observation::Requested { .. }
            | Observation::Replied { .. } => {}
        }
    }

    fn is_satisfied(&self, _: usize, sites: &Sites<'_, V>) -> bool {
        oldest_open_transaction(sites).is_none()
    }

    /// A quorum starts the deadlines, but termination (AC5) also assumes that all sites are up.
    fn obstruction(
        &self,
        goal: LivenessGoal,
        sites: &Sites<'_, V>,
        _: &dyn FaultState,
    ) -> Option<Text> {
        let node = sites.nodes().find(|site| sites.status(*site) != Status::Up)?;
        (goal.property == TERMINATION && has_property::<V>(NON_BLOCKING))
            .then(|| text!("{node} has not recovered"))
    }

    fn measure(&self, sites: &Sites<'_, V>) -> Vec<Ratio> {
        let messages = self.transactions.last().map_or(0, |latest| *latest.messages);
        let metrics = [
            self.total_balance(sites).max(0) as u64,
            self.locked_site_count(sites) as u64,
            messages,
        ];
        metrics.map(|metric| Ratio::new(metric, 1)).into()
    }

    fn unmet_precondition(
        &self,
        property: usize,
        sites: &Sites<'_, V>,
    ) -> Option<&'static Phrase<0>> {
        (property == MONEY_CONSERVED && sites.len() == 1)
            .then_some(phrase!("a single node has no second account to transfer money from"))
    }
}

impl Monitor {
    /// Checks that the coordinator still has a record of every transaction that it has decided.
    /// Otherwise, it would reuse the number, and contradict its response to the client.
    fn forgotten_decision<V: Variant>(&self, sites: &Sites<'_, V>) -> Option<Text> {
        let disk = sites.image(COORDINATOR)?;
        let (transaction, _) =
            (1..).zip(self.transactions.iter()).find(|(transaction, history)| {
                history.is_decided_by(COORDINATOR) && *transaction > disk.latest_transaction()
            })?;
        Some(text!(
            "{node} decided transaction {number}, but has no record of it after a restart",
            node = COORDINATOR,
            number = transaction
        ))
    }

    fn allow_abort(&mut self, transaction: TransactionId) {
        if let Some(history) = transaction_slot_mut(&mut self.transactions, transaction) {
            history.may_abort = true;
        }
    }

    fn record_timeout<V: Variant>(&mut self, site: NodeId, sites: &Sites<'_, V>) {
        if let Some(transaction) = sites.volatile(site).and_then(|site| site.timed_out_transaction)
        {
            self.allow_abort(transaction);
        }
    }

    fn record_message<V: Variant>(
        &mut self,
        from: NodeId,
        to: NodeId,
        message: &Message<V::Message>,
    ) {
        let Some(history) = transaction_slot_mut(&mut self.transactions, message.transaction)
        else {
            return;
        };
        // As in the cited papers, exclude the final acknowledgments from the message count.
        let is_counted = from != to && V::META.message_kinds[message.kind().index()].id != "ack";
        *history.messages += u64::from(is_counted);
        match message.body {
            Body::Yes => history.yes_voters = history.yes_voters.with(from),
            Body::No => history.may_abort = true,
            _ => {}
        }
    }

    fn check_decision<V: Variant>(
        &mut self,
        site: NodeId,
        transaction: TransactionId,
        decision: Decision,
        sites: &Sites<'_, V>,
        report: &mut PropertyReport,
    ) {
        self.record_timeout(site, sites);
        let Some(history) = transaction_slot_mut(&mut self.transactions, transaction) else {
            return;
        };
        let was_uncertain =
            history.yes_voters.difference(history.committed.union(history.aborted)).contains(site);
        let deciders = match decision {
            Decision::Commit => &mut history.committed,
            Decision::Abort => &mut history.aborted,
        };
        let is_first = deciders.is_empty();
        *deciders = deciders.with(site);
        history.check_agreement(site, transaction, report);
        if !is_first {
            return;
        }
        let subject = [site.into(), transaction.into()];
        let has_quorum_support = has_quorum_support(transaction, decision, sites);
        if was_uncertain && !has_quorum_support && !V::decides_by_timeout(sites) {
            report.violated(
                NO_UNILATERAL,
                phrase!(
                    "{node} voted Yes on transaction {number} and then decided unilaterally",
                    node,
                    number
                )
                .with(subject),
            );
        }
        if decision == Decision::Abort {
            let reason = phrase!(
                "{node} aborted transaction {number} without a No vote, a crash or a timeout",
                node,
                number
            )
            .with(subject);
            return report.check(NO_NEEDLESS_ABORT, (!history.may_abort).then_some(reason));
        }
        let missing = participants(sites.len()).difference(history.yes_voters);
        if !missing.is_empty() {
            report.violated(
                UNANIMITY,
                text!(
                    "{node} committed transaction {number} without a Yes vote from {missing}",
                    node = site,
                    number = transaction,
                ),
            );
        }
        if has_property::<V>(PRECOMMIT_FIRST) && !has_quorum_support {
            report.violated(
                PRECOMMIT_FIRST,
                phrase!(
                    "{node} committed transaction {number} before a majority had precommitted",
                    node,
                    number
                )
                .with(subject),
            );
        }
    }

    /// Counts each change of the oldest open transaction as progress for the liveness properties.
    /// The check cannot wait for all transactions to finish, because under load at least one
    /// transaction is always open.
    fn check_termination<V: Variant>(&mut self, sites: &Sites<'_, V>, report: &mut PropertyReport) {
        let previous =
            std::mem::replace(&mut self.oldest_open_transaction, oldest_open_transaction(sites));
        if previous == self.oldest_open_transaction {
            return;
        }
        for property in
            [TERMINATION, NON_BLOCKING].into_iter().filter(|property| has_property::<V>(*property))
        {
            if previous.is_some() {
                report.reached(property);
            }
            if self.oldest_open_transaction.is_some() {
                report.pending(property);
            }
        }
    }
}

impl TransactionHistory {
    fn is_decided_by(&self, site: NodeId) -> bool {
        self.committed.union(self.aborted).contains(site)
    }

    fn check_agreement(
        &self,
        site: NodeId,
        transaction: TransactionId,
        report: &mut PropertyReport,
    ) {
        let Self { committed, aborted, .. } = *self;
        if committed.contains(site) && aborted.contains(site) {
            report.violated(
                NO_REVERSAL,
                text!(
                    "{node} has both committed and aborted transaction {number}",
                    node = site,
                    number = transaction
                ),
            );
        }
        let conflict = |committed: NodeSet, aborted: NodeSet| {
            let has_both_decisions = !committed.is_empty() && !aborted.is_empty();
            (has_both_decisions && committed.union(aborted).len() > 1).then(|| {
                text!(
                    "transaction {number} is committed at {committed} and aborted at {aborted}",
                    number = transaction
                )
            })
        };
        report.check(AGREEMENT, conflict(committed, aborted));
        report.check(
            CONSISTENT,
            conflict(committed.without(COORDINATOR), aborted.without(COORDINATOR)),
        );
    }
}

const fn has_property<V: Variant>(property: usize) -> bool {
    property < V::PROPERTIES.len()
}

/// True if a quorum of sites has durable records that justify `decision`.
fn has_quorum_support<V: Variant>(
    transaction: TransactionId,
    decision: Decision,
    sites: &Sites<'_, V>,
) -> bool {
    let supports = |site: &NodeId| {
        let record = sites.image(*site).map(|disk| disk.entry(transaction).record);
        record.is_some_and(|record| V::justifies(record, decision, participants(sites.len())))
    };
    V::is_quorum(sites.nodes().filter(supports).collect(), sites)
}

fn oldest_open_transaction<V: Variant>(sites: &Sites<'_, V>) -> Option<TransactionId> {
    let running = sites.nodes().filter(|site| sites.status(*site) == Status::Up);
    running.filter_map(|site| sites.durable(site)?.open_transaction).min()
}

impl Monitor {
    /// A site's persisted state. If a faulty disk still holds the lock of a transaction that the
    /// site has decided, its in-memory state counts instead, or that lock would suspend the check.
    fn effective_disk<'a, V: Variant>(
        &self,
        site: NodeId,
        sites: &Sites<'a, V>,
    ) -> Option<&'a Disk<V::Record>> {
        let image = sites.image(site)?;
        let open =
            image.open_transaction.and_then(|number| self.transactions.get(number as usize - 1));
        if open.is_some_and(|transaction| transaction.is_decided_by(site)) {
            sites.durable(site)
        } else {
            Some(image)
        }
    }

    /// The number of sites that hold a lock.
    fn locked_site_count<V: Variant>(&self, sites: &Sites<'_, V>) -> usize {
        sites.nodes().filter_map(|site| self.effective_disk(site, sites)?.open_transaction).count()
    }

    /// The sum of all balances.
    fn total_balance<V: Variant>(&self, sites: &Sites<'_, V>) -> i64 {
        let balance = |site| {
            let disk = self.effective_disk(site, sites).filter(|disk| disk.owner.is_some());
            disk.map_or(opening_balance(site, sites.len()), |disk| disk.balance)
        };
        sites.nodes().map(balance).fold(0, i64::saturating_add)
    }

    fn check_total_balance<V: Variant>(&self, sites: &Sites<'_, V>, report: &mut PropertyReport) {
        let opening: i64 = sites.nodes().map(|site| opening_balance(site, sites.len())).sum();
        let total = self.total_balance(sites);
        if total != opening && sites.len() > 1 && self.locked_site_count(sites) == 0 {
            report.violated(
                MONEY_CONSERVED,
                text!("the total balance is {total}, but it was initially {opening}"),
            );
        }
    }
}

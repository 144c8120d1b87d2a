//! The second phase of two-phase commit: the decision, acknowledgments and recovery.

use quorate_core::{
    AdminCommand, Field, KindCode, MessageView, Meta, NodeId, NodeSet, NodeView, Parameters,
    Property, RuleInfo, SortedMap, StableHash, Value, phrase, text,
};

use super::bugs;
use super::meta::{self, Settings};
use super::presentation::rules;
use crate::bugs::SharedBugs;
use crate::checks::properties::{NON_BLOCKING, PROPERTIES};
use crate::message::{Body, Message, commit_kinds};
use crate::node::{Cx, Site, Timer};
use crate::state::disk::{COORDINATOR, Decision, TransactionId, participants};
use crate::status::Deciders;
use crate::variant::Variant;

commit_kinds! {
    ACK = "ack" Success phrase!("Ack");
}

/// The maximum number of decisions resent to one participant per timeout.
const MAX_RESEND_BATCH: usize = 4;

/// A participant's acknowledgment that it has logged the decision.
#[derive(Clone, Copy, StableHash, Debug)]
pub struct Ack;

impl quorate_core::Message for Ack {
    fn kind(&self) -> KindCode {
        kind::ACK
    }

    fn view(&self) -> MessageView {
        MessageView { label: text!("Ack"), fields: Vec::new() }
    }
}

/// The coordinator's end record.
#[derive(Clone, Copy, Default, StableHash, Debug)]
pub struct EndRecord {
    is_ended: bool,
}

/// The volatile state of two-phase commit.
#[derive(Clone, Default, StableHash, Debug)]
pub struct TwoPhase {
    /// Maps each decided transaction to the participants that have not acknowledged the decision.
    unacknowledged: SortedMap<TransactionId, NodeSet>,
}

fn is_presumed(decision: Decision, cx: &Cx<'_, TwoPhase>) -> bool {
    decision == Decision::Abort && Settings::of(cx).presumed_abort
}

fn await_acks(cx: &mut Cx<'_, TwoPhase>) {
    let duration = Settings::of(cx).vote_timeout;
    cx.set_timer(Timer::Resend, duration..=duration);
}

impl Variant for TwoPhase {
    type Message = Ack;
    type Record = EndRecord;

    const META: &'static Meta = &meta::META;
    const PROPERTIES: &'static [Property] = PROPERTIES.split_at(NON_BLOCKING).0;
    const BUGS: SharedBugs = bugs::SHARED_BUGS;
    const QUORUM_RULES: &'static [&'static RuleInfo] = &[rules::COMMITS.info()];

    fn has_aborted(transaction: TransactionId, cx: &Cx<'_, Self>) -> bool {
        let mut has_aborted = cx.durable().entry(transaction).decision.is_some();
        if cx.bug(bugs::PREPARES_AFTER_ABORT) {
            has_aborted = false;
        }
        has_aborted
    }

    /// Applies a heuristic decision: an operator guesses the outcome to release a participant's
    /// lock. Atomicity is violated if the coordinator reaches the opposite decision.
    fn on_admin_command(site: &mut Site<Self>, command: AdminCommand, cx: &mut Cx<'_, Self>) {
        let in_doubt = cx.durable().open_transaction.filter(|_| cx.me != COORDINATOR);
        let Some(transaction) = in_doubt else {
            cx.rule(&rules::IS_NOT_IN_DOUBT, [cx.me.into()]);
            return cx.decline();
        };
        let is_commit = command.kind == meta::HEURISTIC_COMMIT;
        let decision = if is_commit { Decision::Commit } else { Decision::Abort };
        cx.rule(&rules::DECIDES_HEURISTICALLY, [cx.me.into(), transaction.into(), decision.into()]);
        site.log_decision(transaction, decision, cx);
    }

    fn on_yes(
        site: &mut Site<Self>,
        from: NodeId,
        transaction: TransactionId,
        cx: &mut Cx<'_, Self>,
    ) {
        if site.count_yes_vote(from, transaction, cx) {
            cx.rule(&rules::COMMITS, [cx.me.into(), transaction.into(), site.yes_votes.into()]);
            Self::decide(site, transaction, Decision::Commit, cx);
        }
    }

    /// Logs the decision, then sends it to every participant.
    fn decide(
        site: &mut Site<Self>,
        transaction: TransactionId,
        decision: Decision,
        cx: &mut Cx<'_, Self>,
    ) {
        site.log_decision(transaction, decision, cx);
        let has_vote = site.no_voter.is_some() || !site.yes_votes.is_empty();
        let mut waits_for_disk = match decision {
            // Commit waits for its record. If a crash erased the record, the coordinator would
            // abort a transaction that a participant has committed.
            Decision::Commit => true,
            // A presumed abort does not wait for its record, because recovery would abort anyway.
            // But it must wait for the begin record. If a crash erased that record, the transaction
            // ID could be reused, and this message would abort the wrong transaction. Any vote
            // proves that the begin record is durable.
            Decision::Abort => !(is_presumed(decision, cx) && has_vote),
        };
        if cx.bug(bugs::COMMITS_BEFORE_LOGGING) && decision == Decision::Commit {
            waits_for_disk = false;
        }
        let message = Message { transaction, body: Body::Decision(decision) };
        if waits_for_disk {
            cx.broadcast(message);
        } else {
            cx.broadcast_unsynced(message);
        }
        if !is_presumed(decision, cx) {
            if site.variant.unacknowledged.is_empty() {
                await_acks(cx);
            }
            site.variant.unacknowledged.insert(transaction, participants(cx.nodes));
        }
    }

    /// Sends Ack once the decision is durable, because the coordinator then stops resending it.
    fn acknowledge(transaction: TransactionId, decision: Decision, cx: &mut Cx<'_, Self>) {
        if cx
            .durable()
            .entry(transaction)
            .decision
            .is_some_and(|local_decision| local_decision != decision)
        {
            cx.rule(&rules::FINDS_MISMATCH, [cx.me.into(), transaction.into(), decision.into()]);
        }
        if !is_presumed(decision, cx) {
            cx.send(COORDINATOR, Message::variant_specific(transaction, Ack));
        }
    }

    fn on_message(
        site: &mut Site<Self>,
        from: NodeId,
        transaction: TransactionId,
        _: Ack,
        cx: &mut Cx<'_, Self>,
    ) {
        let unacknowledged = &mut site.variant.unacknowledged;
        let Some(missing) = unacknowledged.get_mut(&transaction) else { return };
        *missing = missing.without(from);
        if missing.is_empty() {
            cx.rule(&rules::ENDS, [cx.me.into(), transaction.into()]);
            cx.durable_mut().write(transaction, |entry| entry.record.is_ended = true);
            unacknowledged.remove(&transaction);
        }
        if unacknowledged.is_empty() {
            cx.cancel_timer(Timer::Resend);
        }
    }

    fn resend(&self, cx: &mut Cx<'_, Self>) {
        if self.unacknowledged.is_empty() {
            return;
        }
        for participant in participants(cx.nodes).iter() {
            let pending =
                self.unacknowledged.iter().filter(|(_, missing)| missing.contains(participant));
            for (transaction, _) in pending.take(MAX_RESEND_BATCH) {
                Site::send_decision(participant, *transaction, cx);
            }
        }
        await_acks(cx);
    }

    /// The coordinator has not decided, so it may abort. A prepared participant must request the
    /// decision, because the coordinator may have either committed or aborted.
    fn terminate(site: &mut Site<Self>, transaction: TransactionId, cx: &mut Cx<'_, Self>) {
        if cx.me == COORDINATOR {
            site.abort_on_missing_votes(transaction, cx);
        } else if Settings::of(cx).cooperative {
            Site::broadcast_decision_request(transaction, cx);
        } else {
            cx.rule(&rules::ASKS_COORDINATOR, [cx.me.into(), transaction.into()]);
            cx.send(COORDINATOR, Message { transaction, body: Body::DecisionRequest });
        }
    }

    fn recover(site: &mut Site<Self>, transaction: TransactionId, cx: &mut Cx<'_, Self>) {
        if cx.me != COORDINATOR {
            // The participant voted Yes, so either decision may have been made while it was down.
            return Self::terminate(site, transaction, cx);
        }
        // The log has no decision, so no participant can have received Commit.
        cx.rule(&rules::PRESUMES_ABORT, [cx.me.into(), transaction.into()]);
        Self::decide(site, transaction, Decision::Abort, cx);
    }

    /// A restarted coordinator resends every decision that needs acknowledgments and has no end
    /// record, because it may have crashed before sending that decision.
    fn restore(cx: &mut Cx<'_, Self>) -> Self {
        let is_unacknowledged = |transaction: &TransactionId| {
            let entry = cx.durable().entry(*transaction);
            let needs_acks = entry.decision.is_some_and(|decision| !is_presumed(decision, cx));
            cx.me == COORDINATOR && needs_acks && !entry.record.is_ended
        };
        let transactions = (1..=cx.durable().latest_transaction()).filter(is_unacknowledged);
        let unacknowledged = transactions.map(|number| (number, participants(cx.nodes))).collect();
        let state = Self { unacknowledged };
        state.resend(cx);
        state
    }

    /// Keeps the volatile state, because acknowledgments arrive after the decision.
    fn clear_transaction_state(&mut self) {}

    fn deciders(parameters: &Parameters, nodes: usize) -> Deciders {
        let is_cooperative = Settings::of(parameters).cooperative;
        let peers = if is_cooperative { participants(nodes) } else { NodeSet::default() };
        let asked = peers.with(COORDINATOR);
        Deciders { majority_of: None, asked, abort_unprepared: asked }
    }

    fn coordinator_may_abort(_: EndRecord) -> bool {
        true
    }

    fn add_record_fields(record: EndRecord, view: &mut NodeView) {
        if record.is_ended {
            view.fields.push(Field::durable(phrase!("End record"), Value::Flag(true)));
        }
    }
}

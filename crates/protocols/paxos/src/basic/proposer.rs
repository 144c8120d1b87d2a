//! The proposer, which runs both phases and retries with random backoff.

use quorate_core::{
    Command, Cx, KeyValue, NodeId, NodeSet, Operation, OperationResult, Outcome, SortedMap,
    StableHash,
};

use super::layout::RoleLayout;
use super::message::{Message, Proposal, short_label};
use super::number::{self, ProposalId};
use super::presentation::rules;
use super::settings::Settings;
use super::{BasicPaxos, Timer, bugs};

/// The volatile state of a proposer. Only the highest proposal number used is stored on disk.
#[derive(Clone, PartialEq, Eq, StableHash, Debug, Default)]
pub(super) struct Proposer {
    /// Pending client requests, in arrival order. The first request is proposed if no promise
    /// reports a value.
    pending: Vec<Command>,
    /// The phase of the current attempt.
    phase: Phase,
    /// The highest round used since the node started.
    highest_used: u64,
    /// The highest number reported in a Nack.
    highest_seen: Option<ProposalId>,
}

/// The phase of an attempt.
#[derive(Clone, PartialEq, Eq, StableHash, Debug, Default)]
pub(super) enum Phase {
    /// There is nothing to propose.
    #[default]
    Idle,
    /// Phase 1: collecting promises.
    Preparing {
        /// The proposal number of the attempt.
        id: ProposalId,
        /// The acceptors that promised, each with its last vote.
        promises: SortedMap<NodeId, Option<Proposal>>,
    },
    /// Phase 2: collecting votes.
    Accepting {
        /// The proposal.
        proposal: Proposal,
    },
    /// The attempt was rejected, and the proposer is waiting to retry.
    BackingOff,
}

impl Proposer {
    /// The phase of the current attempt.
    pub(super) const fn phase(&self) -> &Phase {
        &self.phase
    }

    /// The client value to propose if no promise reports an accepted value.
    pub(super) fn own_value(&self) -> Option<Command> {
        self.pending.first().copied()
    }

    /// Queues a client request, ignoring duplicates, and starts an attempt if the proposer is idle.
    pub(super) fn on_request(
        &mut self,
        command: &Command,
        layout: RoleLayout,
        cx: &mut Cx<'_, BasicPaxos>,
    ) {
        if self.pending.iter().all(|pending| pending.id != command.id) {
            self.pending.push(*command);
        }
        if self.phase == Phase::Idle {
            self.start_attempt(layout, cx);
        }
    }

    /// Phase 1a: picks a new proposal number and sends Prepare to every acceptor.
    fn start_attempt(&mut self, layout: RoleLayout, cx: &mut Cx<'_, BasicPaxos>) {
        let Some(id) = number::next(cx, self.highest_used, self.highest_seen) else { return };
        self.highest_used = id.round;
        self.phase = Phase::Preparing { id, promises: SortedMap::new() };
        cx.rule(&rules::PREPARES, [cx.me.into(), id.argument()]);
        for acceptor in layout.acceptors() {
            cx.send(acceptor, Message::Prepare { id });
        }
        self.schedule_retry(cx);
        self.schedule_resend(cx);
    }

    /// Phase 2a: once a quorum has promised *the current proposal number*, selects a value and
    /// sends Accept to every acceptor.
    pub(super) fn on_promise(
        &mut self,
        from: NodeId,
        promised_id: ProposalId,
        accepted: Option<Proposal>,
        layout: RoleLayout,
        cx: &mut Cx<'_, BasicPaxos>,
    ) {
        let Some(own_value) = self.own_value() else { return };
        let Phase::Preparing { id, promises } = &mut self.phase else { return };
        let id = *id;
        // A promise for an earlier attempt does not report the votes that were cast since then.
        let mut is_current = promised_id == id;
        if cx.bug(bugs::COUNTS_OLD_PROMISES) {
            is_current = true;
        }
        if !is_current {
            return;
        }
        promises.insert(from, accepted);
        if promises.len() < layout.effective_quorum(cx) {
            return;
        }
        cx.rule(&rules::LEADS, [cx.me.into(), id.argument(), promises.len().into()]);
        // P2c: adopt the value of the highest-numbered reported proposal, however few acceptors
        // report it. That value may already be chosen, so proposing another could choose two.
        // If the quorum reports no vote, no lower number can be chosen, so any value is safe.
        let mut adopted = promises.values().flatten().max_by_key(|accepted| accepted.id);
        let mut value = adopted.map_or(own_value, |adopted| adopted.value);
        if cx.bug(bugs::ADOPTS_LOWEST) {
            adopted = promises.values().flatten().min_by_key(|accepted| accepted.id);
            value = adopted.map_or(own_value, |adopted| adopted.value);
        }
        if cx.bug(bugs::KEEPS_OWN_VALUE) {
            (adopted, value) = (None, own_value);
        }
        if cx.bug(bugs::PROPOSES_ITS_NUMBER) && adopted.is_none() {
            let key = value.operation.key();
            value.operation = Operation::Set { key, value: id.round.cast_signed() };
        }
        let argument = short_label(&value.operation);
        match adopted {
            Some(adopted) => {
                cx.rule(
                    &rules::ADOPTS,
                    [cx.me.into(), id.argument(), argument, adopted.id.argument()],
                );
            }
            None => cx.rule(&rules::IS_FREE, [cx.me.into(), id.argument(), argument]),
        }
        let proposal = Proposal { id, value };
        self.phase = Phase::Accepting { proposal };
        for acceptor in layout.acceptors() {
            cx.send(acceptor, Message::Accept { proposal });
        }
        self.schedule_resend(cx);
    }

    /// Abandons the current attempt if an acceptor has promised a higher number. This is always
    /// safe, because acceptors cannot tell an abandoned attempt from one whose messages are lost.
    pub(super) fn on_nack(&mut self, promised: ProposalId, cx: &mut Cx<'_, BasicPaxos>) {
        self.highest_seen = self.highest_seen.max(Some(promised));
        let Some(id) = self.current_number().filter(|id| *id < promised) else { return };
        cx.rule(&rules::BACKS_OFF, [cx.me.into(), id.argument(), promised.argument()]);
        self.phase = Phase::BackingOff;
        cx.cancel_timer(Timer::Resend);
        self.schedule_retry(cx);
    }

    /// Starts another attempt with a higher number.
    pub(super) fn on_retry(&mut self, layout: RoleLayout, cx: &mut Cx<'_, BasicPaxos>) {
        if !self.pending.is_empty() {
            self.start_attempt(layout, cx);
        }
    }

    /// Resends the current request to the acceptors whose promise or vote is missing.
    pub(super) fn on_resend(
        &mut self,
        voters: &[NodeId],
        layout: RoleLayout,
        cx: &mut Cx<'_, BasicPaxos>,
    ) {
        let (missing, message): (NodeSet, _) = match &self.phase {
            Phase::Idle | Phase::BackingOff => return,
            Phase::Preparing { id, promises } => {
                let missing = layout.acceptors().filter(|node| !promises.contains_key(node));
                (missing.collect(), Message::Prepare { id: *id })
            }
            Phase::Accepting { proposal } => {
                let missing = layout.acceptors().filter(|node| !voters.contains(node));
                (missing.collect(), Message::Accept { proposal: *proposal })
            }
        };
        cx.rule(&rules::RESENDS, [cx.me.into(), missing.into()]);
        for acceptor in missing.iter() {
            cx.send(acceptor, message.clone());
        }
        self.schedule_resend(cx);
    }

    /// Replies to every pending request with the chosen value, which may differ from the value that
    /// the client requested.
    pub(super) fn on_learned(&mut self, proposal: Proposal, cx: &mut Cx<'_, BasicPaxos>) {
        self.phase = Phase::Idle;
        cx.cancel_timer(Timer::Retry);
        cx.cancel_timer(Timer::Resend);
        for command in std::mem::take(&mut self.pending) {
            cx.reply(command.id, client_response(&proposal.value));
        }
    }

    /// The proposal number of the current attempt.
    pub(super) const fn current_number(&self) -> Option<ProposalId> {
        match &self.phase {
            Phase::Idle | Phase::BackingOff => None,
            Phase::Preparing { id, .. } => Some(*id),
            Phase::Accepting { proposal } => Some(proposal.id),
        }
    }

    /// Schedules the next attempt after a random delay, to break livelock between proposers (Paxos
    /// Made Simple §2.4).
    fn schedule_retry(&self, cx: &mut Cx<'_, BasicPaxos>) {
        let min = Settings::of(cx).retry_min;
        let mut max = Settings::of(cx).retry_max;
        if cx.bug(bugs::FIXED_RETRY) {
            max = min;
        }
        cx.set_timer(Timer::Retry, min..=max.max(min));
    }

    fn schedule_resend(&self, cx: &mut Cx<'_, BasicPaxos>) {
        let period = Settings::of(cx).resend_interval;
        if period > 0 {
            cx.set_timer(Timer::Resend, period..=period);
        }
    }
}

/// Computes the client response by applying the chosen command to an empty store.
pub(crate) fn client_response(chosen: &Command) -> Outcome {
    let client_response: OperationResult = KeyValue::default().apply(&chosen.operation);
    Outcome::Done(client_response)
}

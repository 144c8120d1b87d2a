//! The acceptor, which votes at most once per round. In a fast round, it votes for the first client
//! proposal it receives.
//!
//! The promise and the vote are stored on [`Disk`](super::Disk). The client proposals and the
//! record of which fast round is open are volatile.

use quorate_core::{Command, Cx, Key, NodeId, NodeSet, Operation, RequestId, StableHash, Unhashed};

use super::message::{Message, Proposal};
use super::node::{is_collision, send_to_all};
use super::pick::ValueSelection;
use super::presentation::rules;
use super::quorums::Quorums;
use super::round::Round;
use super::tally::Tally;
use super::{FastPaxos, bugs};
use crate::basic::message::short_label;

/// The volatile state of an acceptor.
#[derive(Clone, PartialEq, Eq, StableHash, Debug, Default)]
pub(super) struct Acceptor {
    /// Client proposals in arrival order.
    pub(super) proposals: Vec<Command>,
    /// The fast round in which the acceptor may vote for a client proposal.
    pub(super) open_round: Option<OpenRound>,
}

/// A fast round opened by an Any message.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub(super) struct OpenRound {
    /// The round.
    pub(super) round: Round,
    /// The quorum whose votes are used for uncoordinated recovery.
    pub(super) recovery: Option<NodeSet>,
}

impl Acceptor {
    /// The first client proposal received.
    pub(super) fn first_proposal(&self) -> Option<Command> {
        self.proposals.first().copied()
    }

    /// Handles a client proposal, ignoring duplicates.
    pub(super) fn on_proposal(&mut self, value: Command, cx: &mut Cx<'_, FastPaxos>) {
        if self.proposals.iter().all(|existing| existing.id != value.id) {
            self.proposals.push(value);
            self.vote_in_fast_round(value, cx);
        }
    }

    /// Phase 1b: promises the round and reports the latest vote.
    pub(super) fn on_prepare(from: NodeId, round: Round, cx: &mut Cx<'_, FastPaxos>) {
        let Some((promised, last_vote)) = check_round(from, round, cx) else { return };
        if last_vote.is_some_and(|vote| vote.round >= round) {
            return; // Stale Prepare: the acceptor has already voted in this round.
        }
        if promised < Some(round) {
            match last_vote {
                None => cx.rule(&rules::PROMISES, [cx.me.into(), round.argument()]),
                Some(vote) => {
                    let value = short_label(&vote.value.operation);
                    let arguments = [cx.me.into(), round.argument(), value, vote.round.argument()];
                    cx.rule(&rules::REPORTS, arguments);
                }
            }
        }
        // Persist the promise again for a duplicate Prepare. The write for the original Prepare may
        // not be durable yet, so this response must also wait for a flush.
        cx.durable_mut().promised = Some(round);
        cx.send(from, Message::Promise { round, last_vote });
    }

    /// Handles Any, which allows the acceptor to vote for a client proposal.
    pub(super) fn on_any(
        &mut self,
        from: NodeId,
        open_round: OpenRound,
        cx: &mut Cx<'_, FastPaxos>,
    ) {
        let round = open_round.round;
        let Some((promised, voted)) = check_round(from, round, cx) else { return };
        if let Some(vote) = voted.filter(|vote| vote.round == round) {
            cast_vote(vote, cx); // Resend the vote, which the coordinator missed.
            return;
        }
        if promised < Some(round) {
            cx.durable_mut().promised = Some(round);
        }
        self.open_round = Some(open_round);
        if let Some(value) = self.first_proposal() {
            return self.vote_in_fast_round(value, cx);
        }
        if cx.bug(bugs::VOTES_FOR_EMPTY_VALUE) {
            let id = RequestId { client: NodeId::client(0), sequence: 0 };
            let value = Command { id, operation: Operation::Set { key: Key::X, value: 0 } };
            return cast_vote(Proposal { round, value }, cx);
        }
        cx.rule(&rules::LISTENS, [cx.me.into(), round.argument()]);
    }

    /// Phase 2b of a fast round: votes for a client proposal unless the acceptor has already voted.
    fn vote_in_fast_round(&self, value: Command, cx: &mut Cx<'_, FastPaxos>) {
        let Some(OpenRound { round, .. }) = self.open_round else { return };
        let disk = cx.durable();
        // An acceptor votes at most once per round, or two values could each reach a quorum.
        let mut has_voted = disk.last_vote.is_some_and(|vote| vote.round >= round);
        if cx.bug(bugs::VOTES_TWICE) {
            has_voted = false;
        }
        if disk.promised > Some(round) || has_voted {
            return;
        }
        cx.rule(
            &rules::VOTES_FOR_FIRST,
            [cx.me.into(), round.argument(), short_label(&value.operation)],
        );
        cast_vote(Proposal { round, value }, cx);
    }

    /// Phase 2b: votes for the coordinator's proposal.
    pub(super) fn on_accept(from: NodeId, proposal: Proposal, cx: &mut Cx<'_, FastPaxos>) {
        let Some((_, voted)) = check_round(from, proposal.round, cx) else { return };
        if voted.is_some_and(|vote| vote.round == proposal.round && vote != proposal) {
            return; // At most one vote per round.
        }
        let value = short_label(&proposal.value.operation);
        cx.rule(&rules::VOTES, [cx.me.into(), proposal.round.argument(), value]);
        cast_vote(proposal, cx);
    }

    /// Uncoordinated recovery (Fast Paxos §3.2): after a collision, applies the coordinator's value
    /// selection rule locally and votes for the result in the next round.
    pub(super) fn recover(
        &self,
        round: Round,
        votes: &Tally,
        quorums: Quorums,
        cx: &mut Cx<'_, FastPaxos>,
    ) -> Option<ValueSelection> {
        let open_round = self.open_round.filter(|open_round| open_round.round == round)?;
        // Fast Paxos §3.4.2: all acceptors use the votes of the same quorum, so they select the
        // same value.
        let mut quorum = open_round.recovery?;
        if cx.bug(bugs::IGNORES_RECOVERY_QUORUM) {
            quorum = votes.voters();
        }
        let next = round.next(true);
        let disk = cx.durable();
        let is_superseded =
            disk.promised > Some(next) || disk.last_vote.is_some_and(|vote| vote.round >= next);
        if is_superseded || !quorum.is_subset(votes.voters()) || !is_collision(votes, quorums) {
            return None;
        }
        let selection = ValueSelection::from_votes(quorum, round, votes, quorums);
        let value = selection.value()?;
        let arguments = [
            cx.me.into(),
            round.argument(),
            next.argument(),
            short_label(&value.operation),
            quorum.into(),
        ];
        cx.rule(&rules::RECOVERS_ALONE, arguments);
        cast_vote(Proposal { round: next, value }, cx);
        Some(selection)
    }
}

/// Returns the promised round and the last vote if the acceptor may participate in `round`.
/// Otherwise, sends a Nack and returns `None`.
fn check_round(
    from: NodeId,
    round: Round,
    cx: &mut Cx<'_, FastPaxos>,
) -> Option<(Option<Round>, Option<Proposal>)> {
    let disk = cx.durable();
    let promised = disk.promised;
    let last_vote = disk.last_vote;
    if let Some(promised) = promised.filter(|promised| *promised > round) {
        cx.rule(&rules::REFUSES, [cx.me.into(), round.argument(), promised.argument()]);
        cx.send(from, Message::Nack { rejected: Unhashed(round), promised });
        return None;
    }
    Some((promised, last_vote))
}

/// Persists a vote and broadcasts it. Every node needs the votes to learn the chosen value and to
/// recover from collisions.
fn cast_vote(vote: Proposal, cx: &mut Cx<'_, FastPaxos>) {
    let disk = cx.durable_mut();
    disk.promised = disk.promised.max(Some(vote.round));
    disk.last_vote = Some(vote);
    send_to_all(&Message::Accepted { vote }, cx);
}

//! The acceptors and leaders of Paxos Commit.

use quorate_core::status::Counted;
use quorate_core::{
    Field, Meta, NodeId, NodeSet, NodeView, Parameters, Property, RuleInfo, StableHash, Value,
    phrase,
};

use super::bugs;
use super::message::{PaxosMessage, Votes};
use super::meta::{self, Settings};
use super::presentation::rules;
use crate::bugs::SharedBugs;
use crate::checks::properties::{PRECOMMIT_FIRST, PROPERTIES};
use crate::message::Message;
use crate::node::Site;
use crate::state::ballot::{Ballot, Phase, QuorumTracker, next_ballot};
use crate::state::disk::{COORDINATOR, Decision, TransactionId, participants};
use crate::status::Deciders;
use crate::variant::Variant;

type Cx<'a> = crate::node::Cx<'a, Paxos>;

/// A site's durable Paxos state for one transaction.
#[derive(Clone, Copy, Default, StableHash, Debug)]
pub struct AcceptorRecord {
    /// The highest ballot promised. Sites that are not acceptors also store this ballot, so that a
    /// leader never reuses a ballot number.
    promised: Ballot,
    /// The most recently accepted values. Only acceptors use this field.
    accepted: Votes,
}

/// The volatile state of the ballot that this site is leading.
#[derive(Clone, Default, StableHash, Debug)]
pub struct Paxos {
    tally: Option<QuorumTracker>,
    /// The values reported in phase 1.
    reported_votes: Votes,
}

/// Returns the `2 * failures + 1` acceptors. `failures` is reduced if the cluster is too small.
fn acceptor_set(nodes: usize, failures: usize) -> NodeSet {
    match failures.min(nodes.saturating_sub(1) / 2) {
        0 => NodeSet::default().with(COORDINATOR),
        failures => (0..nodes as u16).rev().take(2 * failures + 1).map(NodeId::new).collect(),
    }
}

fn acceptors(cx: &Cx<'_>) -> NodeSet {
    acceptor_set(cx.nodes, Settings::of(cx).failures)
}

impl AcceptorRecord {
    /// The ballot in which a participant's vote was accepted, and whether the vote is Prepared.
    pub(crate) fn accepted_vote(self, participant: NodeId) -> Option<(Ballot, bool)> {
        let Votes { ballot, prepared } = self.accepted;
        let is_prepared = prepared.contains(participant);
        (is_prepared || ballot > 0).then_some((ballot, is_prepared))
    }
}

impl Paxos {
    /// The state that an acceptor had when it sent a response.
    pub(crate) const fn reported(message: PaxosMessage) -> Option<AcceptorRecord> {
        match message {
            PaxosMessage::Phase1b(promised, accepted) => {
                Some(AcceptorRecord { promised, accepted })
            }
            PaxosMessage::Phase2b(accepted) => {
                Some(AcceptorRecord { promised: accepted.ballot, accepted })
            }
            _ => None,
        }
    }

    /// The sites that are acceptors.
    pub(crate) fn acceptors(parameters: &Parameters, nodes: usize) -> NodeSet {
        acceptor_set(nodes, Settings::of(parameters).failures)
    }
}

impl Variant for Paxos {
    type Message = PaxosMessage;
    type Record = AcceptorRecord;

    const META: &'static Meta = &meta::META;
    const PROPERTIES: &'static [Property] = PROPERTIES.split_at(PRECOMMIT_FIRST).0;
    const BUGS: SharedBugs = bugs::SHARED_BUGS;
    const QUORUM_RULES: &'static [&'static RuleInfo] =
        &[rules::PROPOSES_PREPARED.info(), rules::PROPOSES_ABORTED.info(), rules::DECIDES.info()];

    fn vote_recipients(cx: &Cx<'_>) -> NodeSet {
        acceptors(cx)
    }

    /// Accepts a participant's vote in ballot 0. Once all votes have arrived, the acceptor sends a
    /// single phase 2b message that covers them all.
    fn on_yes(_: &mut Site<Self>, from: NodeId, transaction: TransactionId, cx: &mut Cx<'_>) {
        let AcceptorRecord { promised, accepted } = cx.durable().entry(transaction).record;
        if promised > 0 {
            return cx.rule(&rules::REJECTS, [cx.me.into(), 0.into(), promised.into()]);
        }
        let votes = Votes { ballot: 0, prepared: accepted.prepared.with(from) };
        cx.rule(&rules::ACCEPTS_VOTE, [cx.me.into(), from.into(), votes.prepared.into()]);
        cx.durable_mut().write(transaction, |entry| entry.record.accepted = votes);
        if Site::has_enough_votes(votes.prepared, cx) {
            cx.send(
                COORDINATOR,
                Message::variant_specific(transaction, PaxosMessage::Phase2b(votes)),
            );
        }
    }

    fn on_message(
        site: &mut Site<Self>,
        from: NodeId,
        transaction: TransactionId,
        message: PaxosMessage,
        cx: &mut Cx<'_>,
    ) {
        match message {
            PaxosMessage::Phase1a(ballot) => site.on_phase_1a(from, transaction, ballot, cx),
            PaxosMessage::Phase2a(votes) => site.on_phase_2a(from, transaction, votes, cx),
            _ if cx.durable().open_transaction != Some(transaction) => {}
            PaxosMessage::Phase1b(ballot, votes) => {
                site.on_phase_1b(from, transaction, ballot, votes, cx);
            }
            PaxosMessage::Phase2b(votes) => site.on_phase_2b(from, transaction, votes, cx),
            PaxosMessage::Rejected(ballot) => site.raise_promise(transaction, ballot, cx),
        }
    }

    /// Starts phase 1. Sites that are not acceptors also receive the phase 1a message. They either
    /// reply with the decision or postpone their own ballots.
    fn terminate(site: &mut Site<Self>, transaction: TransactionId, cx: &mut Cx<'_>) {
        let ballot = next_ballot(cx.durable().entry(transaction).record.promised, cx.me, cx.nodes);
        cx.rule(
            &rules::TAKES_OVER,
            [cx.me.into(), transaction.into(), ballot.into(), acceptors(cx).into()],
        );
        site.raise_promise(transaction, ballot, cx);
        site.variant.tally = Some(QuorumTracker::new(ballot, Phase::Collect, acceptors(cx)));
        let message = Message::variant_specific(transaction, PaxosMessage::Phase1a(ballot));
        cx.broadcast(message);
        if acceptors(cx).contains(cx.me) {
            cx.send(cx.me, message);
        }
    }

    fn deciders(parameters: &Parameters, nodes: usize) -> Deciders {
        let (sites, acceptors) =
            (participants(nodes).with(COORDINATOR), Self::acceptors(parameters, nodes));
        Deciders {
            majority_of: Some((Counted::Acceptors, acceptors)),
            asked: sites,
            abort_unprepared: sites.difference(acceptors),
        }
    }

    /// The acceptors may already have chosen every vote.
    fn coordinator_may_abort(_: AcceptorRecord) -> bool {
        false
    }

    fn justifies(record: AcceptorRecord, decision: Decision, participants: NodeSet) -> bool {
        let Votes { ballot, prepared } = record.accepted;
        match decision {
            Decision::Commit => prepared == participants,
            Decision::Abort => ballot > 0 && prepared != participants,
        }
    }

    fn known_votes(record: AcceptorRecord, _: NodeSet) -> NodeSet {
        record.accepted.prepared
    }

    fn tally(&self) -> Option<QuorumTracker> {
        self.tally
    }

    fn add_record_fields(record: AcceptorRecord, view: &mut NodeView) {
        view.fields.push(Field::durable(
            phrase!("mbal (promised ballot)"),
            Value::Number(record.promised.into()),
        ));
        view.fields.extend(record.accepted.fields(true));
    }
}

impl Site<Paxos> {
    /// Promises a ballot if it is the highest so far.
    fn raise_promise(&mut self, transaction: TransactionId, ballot: Ballot, cx: &mut Cx<'_>) {
        let previous = cx.durable().entry(transaction).record.promised;
        if ballot > previous {
            cx.durable_mut().write(transaction, |entry| entry.record.promised = ballot);
            if cx.durable().open_transaction == Some(transaction) {
                self.yield_to(transaction, previous, ballot, cx);
            }
        }
    }

    /// Tries to promise `ballot`, and returns true on success. If this site knows the decision or
    /// has promised a higher ballot, it sends that information to the leader instead.
    fn try_promise(
        &mut self,
        leader: NodeId,
        transaction: TransactionId,
        ballot: Ballot,
        cx: &mut Cx<'_>,
    ) -> bool {
        if Self::send_decision(leader, transaction, cx) {
            return false;
        }
        self.raise_promise(transaction, ballot, cx);
        let promised = cx.durable().entry(transaction).record.promised;
        if ballot < promised {
            cx.rule(&rules::REJECTS, [cx.me.into(), ballot.into(), promised.into()]);
            cx.send(
                leader,
                Message::variant_specific(transaction, PaxosMessage::Rejected(promised)),
            );
        }
        ballot == promised
    }

    fn on_phase_1a(
        &mut self,
        from: NodeId,
        transaction: TransactionId,
        ballot: Ballot,
        cx: &mut Cx<'_>,
    ) {
        if !self.try_promise(from, transaction, ballot, cx) {
            return;
        }
        if !acceptors(cx).contains(cx.me) {
            return self.on_decision_request(from, transaction, cx);
        }
        cx.rule(&rules::PROMISES, [cx.me.into(), ballot.into()]);
        let accepted = cx.durable().entry(transaction).record.accepted;
        cx.send(
            from,
            Message::variant_specific(transaction, PaxosMessage::Phase1b(ballot, accepted)),
        );
    }

    /// Phase 2a: proposes the reported values. For an instance with no reported value, the leader
    /// proposes *aborted*.
    fn on_phase_1b(
        &mut self,
        from: NodeId,
        transaction: TransactionId,
        ballot: Ballot,
        accepted: Votes,
        cx: &mut Cx<'_>,
    ) {
        let Paxos { tally: Some(tally), reported_votes } = &mut self.variant else { return };
        if !tally.count_reply(from, ballot, Phase::Collect) {
            return;
        }
        // A reported vote may already be chosen, so ignoring it could reverse a decision.
        let mut merged = reported_votes.merge(accepted);
        if cx.bug(bugs::IGNORES_REPORTS) && from != cx.me {
            merged = *reported_votes;
        }
        *reported_votes = merged;
        if !tally.is_complete() {
            return;
        }
        let missing = cx.durable().participants.difference(reported_votes.prepared);
        if missing.is_empty() {
            cx.rule(&rules::PROPOSES_PREPARED, [cx.me.into(), tally.responders.into()]);
        } else {
            cx.rule(
                &rules::PROPOSES_ABORTED,
                [cx.me.into(), tally.responders.into(), missing.into()],
            );
        }
        *tally = QuorumTracker::new(ballot, Phase::Propose, acceptors(cx));
        self.is_blocked = false;
        let proposal = PaxosMessage::Phase2a(Votes { ballot, prepared: reported_votes.prepared });
        for acceptor in acceptors(cx).iter() {
            cx.send(acceptor, Message::variant_specific(transaction, proposal));
        }
    }

    fn on_phase_2a(
        &mut self,
        from: NodeId,
        transaction: TransactionId,
        votes: Votes,
        cx: &mut Cx<'_>,
    ) {
        if self.try_promise(from, transaction, votes.ballot, cx) {
            cx.rule(&rules::ACCEPTS, [cx.me.into(), votes.ballot.into()]);
            cx.durable_mut().write(transaction, |entry| entry.record.accepted = votes);
            cx.send(from, Message::variant_specific(transaction, PaxosMessage::Phase2b(votes)));
        }
    }

    /// Decides once a majority of acceptors have accepted the values in the same ballot.
    fn on_phase_2b(
        &mut self,
        from: NodeId,
        transaction: TransactionId,
        votes: Votes,
        cx: &mut Cx<'_>,
    ) {
        // The tally of replies is normally created in phase 1. Ballot 0 skips that phase, so create
        // its tally when the first reply arrives.
        if votes.ballot == 0 && self.variant.tally.is_none() {
            self.variant.tally = Some(QuorumTracker::new(0, Phase::Propose, acceptors(cx)));
        }
        let Some(tally) = &mut self.variant.tally else { return };
        if tally.count_reply(from, votes.ballot, Phase::Propose) && tally.is_complete() {
            let is_unanimous = Self::has_enough_votes(votes.prepared, cx);
            let decision = if is_unanimous { Decision::Commit } else { Decision::Abort };
            cx.rule(
                &rules::DECIDES,
                [cx.me.into(), transaction.into(), decision.into(), tally.responders.into()],
            );
            Paxos::decide(self, transaction, decision, cx);
        }
    }
}

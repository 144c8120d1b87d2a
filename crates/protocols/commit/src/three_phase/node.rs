//! The precommit phase and the termination protocols (quorum-based and timeout-based).

use quorate_core::diagrams::Note;
use quorate_core::status::Counted;
use quorate_core::{
    Cluster, Field, Meta, NodeId, NodeSet, NodeView, Parameters, Property, Role, RuleFired,
    RuleInfo, StableHash, Value, phrase,
};

use super::message::{Attempt, BallotBody, BallotMessage};
use super::presentation::rules;
use super::{bugs, meta};
use crate::bugs::SharedBugs;
use crate::message::Message;
use crate::node::Site;
use crate::state::ballot::{Ballot, Phase, QuorumTracker, next_ballot};
use crate::state::disk::{COORDINATOR, Decision, TransactionId, participants};
use crate::status::Deciders;
use crate::variant::Variant;

type Cx<'a> = crate::node::Cx<'a, ThreePhase>;

/// A site's durable ballot state for one transaction.
#[derive(Clone, Copy, Default, StableHash, Debug)]
pub struct Record {
    /// The highest ballot that this site has joined.
    last_elected: Ballot,
    /// The latest precommit or preabort.
    last_attempt: Option<Attempt>,
}

/// The volatile state of the ballot that this site is leading.
#[derive(Clone, Default, StableHash, Debug)]
pub struct ThreePhase {
    tally: Option<QuorumTracker>,
    /// The precommit or preabort with the highest ballot known to this leader, from its own log or
    /// from state reports.
    latest_attempt: Option<Attempt>,
}

fn record(transaction: TransactionId, cx: &Cx<'_>) -> Record {
    cx.durable().entry(transaction).record
}

const fn message(
    transaction: TransactionId,
    ballot: Ballot,
    body: BallotBody,
) -> Message<BallotMessage> {
    Message::variant_specific(transaction, BallotMessage { ballot, body })
}

impl Variant for ThreePhase {
    type Message = BallotMessage;
    type Record = Record;

    const META: &'static Meta = &meta::META;
    const PROPERTIES: &'static [Property] = crate::checks::properties::PROPERTIES;
    const BUGS: SharedBugs = bugs::SHARED_BUGS;
    const QUORUM_RULES: &'static [&'static RuleInfo] = &[
        rules::PRECOMMITS.info(),
        rules::RESUMES_ATTEMPT.info(),
        rules::PREABORTS.info(),
        rules::DECIDES.info(),
    ];

    fn on_yes(site: &mut Site<Self>, from: NodeId, transaction: TransactionId, cx: &mut Cx<'_>) {
        let Record { last_elected, last_attempt } = record(transaction, cx);
        if site.count_yes_vote(from, transaction, cx) && last_elected == 0 && last_attempt.is_none()
        {
            cx.rule(&rules::PRECOMMITS, [cx.me.into(), transaction.into(), site.yes_votes.into()]);
            site.attempt(transaction, Attempt { ballot: 0, decision: Decision::Commit }, cx);
        }
    }

    fn on_message(
        site: &mut Site<Self>,
        from: NodeId,
        transaction: TransactionId,
        received: BallotMessage,
        cx: &mut Cx<'_>,
    ) {
        let BallotMessage { ballot, body } = received;
        match body {
            BallotBody::StateRequest => {
                if site.try_join(from, transaction, ballot, cx) {
                    cx.rule(&rules::REPORTS_STATE, [cx.me.into(), from.into(), ballot.into()]);
                    let state = BallotBody::State(record(transaction, cx).last_attempt);
                    cx.send(from, message(transaction, ballot, state));
                }
            }
            BallotBody::Attempt(decision) => {
                if site.try_join(from, transaction, ballot, cx) {
                    cx.rule(
                        &rules::LOGS_ATTEMPT,
                        [cx.me.into(), transaction.into(), decision.into()],
                    );
                    log_attempt(transaction, Attempt { ballot, decision }, cx);
                    cx.send(from, message(transaction, ballot, BallotBody::Ack));
                }
            }
            _ if cx.durable().open_transaction != Some(transaction) => {}
            BallotBody::State(attempt) => site.on_state(from, transaction, ballot, attempt, cx),
            BallotBody::Ack => site.on_ack(from, transaction, ballot, cx),
            BallotBody::Rejected => site.join(transaction, ballot, cx),
        }
    }

    fn terminate(site: &mut Site<Self>, transaction: TransactionId, cx: &mut Cx<'_>) {
        let Record { last_elected, last_attempt } = record(transaction, cx);
        if cx.me == COORDINATOR && Self::coordinator_may_abort(record(transaction, cx)) {
            return site.abort_on_missing_votes(transaction, cx);
        }
        if cx.bug(bugs::TERMINATES_BY_TIMEOUT) {
            let decision = last_attempt.map_or(Decision::Abort, |attempt| attempt.decision);
            return site.decide_unilaterally(transaction, decision, cx);
        }
        // A timeout cannot tell a crash from a partition, so consult a majority. Otherwise, the
        // two sides of a partition could decide differently.
        let ballot = next_ballot(last_elected, cx.me, cx.nodes);
        cx.rule(&rules::TAKES_OVER, [cx.me.into(), transaction.into(), ballot.into()]);
        site.join(transaction, ballot, cx);
        site.variant = Self::for_leader(ballot, Phase::Collect, last_attempt, cx);
        cx.broadcast(message(transaction, ballot, BallotBody::StateRequest));
    }

    /// Runs the termination protocol after a restart, because the site's state may be stale.
    fn recover(site: &mut Site<Self>, transaction: TransactionId, cx: &mut Cx<'_>) {
        if cx.bug(bugs::TERMINATES_BY_TIMEOUT) {
            return Site::broadcast_decision_request(transaction, cx);
        }
        // Votes are volatile, so a restarted coordinator cannot tell which ones it had received.
        if cx.me == COORDINATOR && Self::coordinator_may_abort(record(transaction, cx)) {
            cx.rule(&rules::PRESUMES_ABORT, [cx.me.into(), transaction.into()]);
            return Self::decide(site, transaction, Decision::Abort, cx);
        }
        Self::terminate(site, transaction, cx);
    }

    fn deciders(_: &Parameters, nodes: usize) -> Deciders {
        let sites = participants(nodes).with(COORDINATOR);
        Deciders {
            majority_of: Some((Counted::Nodes, sites)),
            asked: sites,
            abort_unprepared: sites,
        }
    }

    /// The coordinator is always the first to precommit, so it can safely abort as long as it has
    /// not precommitted.
    fn coordinator_may_abort(record: Record) -> bool {
        record.last_attempt.is_none() && record.last_elected == 0
    }

    fn justifies(record: Record, decision: Decision, _: NodeSet) -> bool {
        record.last_attempt.is_some_and(|attempt| attempt.decision == decision)
    }

    fn decides_by_timeout(cluster: &Cluster<'_, Site<Self>>) -> bool {
        bugs::any_site_terminates_by_timeout(cluster)
    }

    fn role(record: Record) -> Option<&'static Role> {
        record.last_attempt.map(|attempt| match attempt.decision {
            Decision::Commit => &meta::PRECOMMITTED,
            Decision::Abort => &meta::PREABORTED,
        })
    }

    fn known_votes(record: Record, all_participants: NodeSet) -> NodeSet {
        if Self::justifies(record, Decision::Commit, all_participants) {
            all_participants
        } else {
            NodeSet::default()
        }
    }

    fn tally(&self) -> Option<QuorumTracker> {
        self.tally
    }

    fn diagram_note(record: Record, fired: &RuleFired) -> Option<Note> {
        super::termination::note(record, fired)
    }

    fn add_record_fields(record: Record, view: &mut NodeView) {
        view.fields.extend([
            Field::durable(phrase!("Last_Elected"), Value::Number(record.last_elected.into())),
            Field::durable(phrase!("Last_Attempt"), Attempt::to_value(record.last_attempt)),
        ]);
    }
}

impl ThreePhase {
    /// The leader's state at the start of a phase, with its own reply already counted.
    fn for_leader(
        ballot: Ballot,
        phase: Phase,
        latest_attempt: Option<Attempt>,
        cx: &Cx<'_>,
    ) -> Self {
        let mut tally = QuorumTracker::new(ballot, phase, participants(cx.nodes).with(COORDINATOR));
        tally.count_reply(cx.me, ballot, phase);
        if cx.bug(bugs::TERMINATES_BY_TIMEOUT) {
            tally.needs_all = true;
        }
        Self { tally: Some(tally), latest_attempt }
    }
}

fn log_attempt(transaction: TransactionId, attempt: Attempt, cx: &mut Cx<'_>) {
    cx.durable_mut().write(transaction, |entry| entry.record.last_attempt = Some(attempt));
    Site::await_decision(cx);
}

impl Site<ThreePhase> {
    /// The ballot that this site is leading.
    pub(super) fn led_ballot(&self) -> Option<Ballot> {
        self.variant.tally.as_ref().map(|tally| tally.ballot)
    }

    /// Joins a ballot if it is the highest so far.
    fn join(&mut self, transaction: TransactionId, ballot: Ballot, cx: &mut Cx<'_>) {
        let previous = record(transaction, cx).last_elected;
        if ballot > previous {
            cx.durable_mut().write(transaction, |entry| entry.record.last_elected = ballot);
            self.yield_to(transaction, previous, ballot, cx);
        }
    }

    /// Tries to join the leader's ballot, and returns true on success. If this site knows the
    /// decision or has joined a higher ballot, it sends that information to the leader instead.
    fn try_join(
        &mut self,
        leader: NodeId,
        transaction: TransactionId,
        ballot: Ballot,
        cx: &mut Cx<'_>,
    ) -> bool {
        self.abort_unprepared(transaction, cx);
        if Self::send_decision(leader, transaction, cx) {
            return false;
        }
        let joined_ballot = record(transaction, cx).last_elected;
        if ballot < joined_ballot {
            cx.rule(&rules::REJECTS, [cx.me.into(), ballot.into(), joined_ballot.into()]);
            cx.send(leader, message(transaction, joined_ballot, BallotBody::Rejected));
            return false;
        }
        self.join(transaction, ballot, cx);
        true
    }

    /// Applies the decision rule once a majority of sites have reported their state. The leader
    /// re-proposes the most recent precommit or preabort. If no site reported an attempt, the
    /// leader proposes a preabort.
    fn on_state(
        &mut self,
        from: NodeId,
        transaction: TransactionId,
        ballot: Ballot,
        reported: Option<Attempt>,
        cx: &mut Cx<'_>,
    ) {
        let ThreePhase { tally: Some(tally), latest_attempt } = &mut self.variant else { return };
        if !tally.count_reply(from, ballot, Phase::Collect) {
            return;
        }
        *latest_attempt =
            [*latest_attempt, reported].into_iter().flatten().max_by_key(|attempt| attempt.ballot);
        if tally.is_complete() {
            let decision = latest_attempt.map_or(Decision::Abort, |attempt| attempt.decision);
            let rule =
                if latest_attempt.is_some() { &rules::RESUMES_ATTEMPT } else { &rules::PREABORTS };
            cx.rule(rule, [cx.me.into(), tally.responders.into(), decision.into()]);
            self.attempt(transaction, Attempt { ballot, decision }, cx);
        }
    }

    /// Logs a precommit or preabort and broadcasts it.
    fn attempt(&mut self, transaction: TransactionId, attempt: Attempt, cx: &mut Cx<'_>) {
        log_attempt(transaction, attempt, cx);
        self.is_blocked = false;
        self.variant = ThreePhase::for_leader(attempt.ballot, Phase::Propose, Some(attempt), cx);
        cx.broadcast(message(transaction, attempt.ballot, BallotBody::Attempt(attempt.decision)));
    }

    fn on_ack(
        &mut self,
        from: NodeId,
        transaction: TransactionId,
        ballot: Ballot,
        cx: &mut Cx<'_>,
    ) {
        let ThreePhase { tally: Some(tally), latest_attempt: Some(attempt) } = &mut self.variant
        else {
            return;
        };
        if tally.count_reply(from, ballot, Phase::Propose) && tally.is_complete() {
            let decision = attempt.decision;
            cx.rule(
                &rules::DECIDES,
                [cx.me.into(), transaction.into(), decision.into(), tally.responders.into()],
            );
            ThreePhase::decide(self, transaction, decision, cx);
        }
    }
}

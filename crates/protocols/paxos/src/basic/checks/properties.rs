//! The properties of Basic Paxos, named as in Lamport's TLA+ specifications.
//!
//! `Consensus.tla` specifies agreement. `Voting.tla` specifies the voting invariants that imply
//! agreement, and `Paxos.tla` specifies the acceptor state. Each check is incremental and covers
//! only the latest observation.

use quorate_core::time::{SECOND, Tick};
use quorate_core::{
    Cluster, Command, NodeId, Observation, Outcome, Parameters, PropertyReport, Status, Text,
    phrase, text,
};

use crate::basic::BasicPaxos;
use crate::basic::checks::monitor::{Monitor, Vote, acceptor_mask};
use crate::basic::checks::safety::{safe_at, shows_safe_at};
use crate::basic::message::{Message, Proposal, short_label};
use crate::basic::number::ProposalId;
use crate::basic::settings::Settings;

type PaxosObservation<'a> = Observation<'a, BasicPaxos>;
type PaxosCluster<'a> = Cluster<'a, BasicPaxos>;

quorate_core::properties! {
    AGREEMENT = always "Agreement" from "Consensus.tla, Inv; Paxos Made Simple §2.1":
        "At most one value is ever chosen or learned.";
    LEARNER_SOUND = always "LearnerSound" from "Paxos Made Simple §2.1":
        "A node learns only a value that is chosen.";
    NONTRIVIALITY = always "Nontriviality" from "Paxos Made Simple §2.1":
        "An acceptor accepts only values that a client has requested.";
    DURABILITY = always "Durability" from "Paxos Made Simple §2.5":
        "An acceptor persists its state before it responds, and its promise survives restarts.";
    PAXOS_INV = always "PaxosInv" from "Paxos.tla, Inv":
        "An acceptor's accepted number never exceeds its promised number, and the acceptor reports \
         only proposals that it has accepted.";
    ONE_VALUE_PER_BALLOT = always "OneValuePerBallot" from "Voting.tla, OneValuePerBallot":
        "All votes with the same proposal number are for the same value.";
    ONE_VOTE = always "OneVote" from "Voting.tla, OneVote":
        "An acceptor accepts at most one value per proposal number.";
    VOTES_SAFE = always "VotesSafe" from "Voting.tla, VotesSafe":
        "If a proposal is accepted, no lower-numbered proposal with a different value has been or \
         can be chosen.";
    SHOWS_SAFE_AT = always "ShowsSafeAt" from "Voting.tla, ShowsSafeAt; Paxos Made Simple, P2c":
        "In phase 2, a proposer uses the value of the highest-numbered vote in some quorum, or any \
         value if no acceptor in that quorum has voted.";
    PROGRESS = eventually "Progress" from "Paxos Made Simple §2.4"
        pending ClientRequest within progress_deadline:
        "If a proposer can reach a quorum and no faults occur, then eventually a node learns a \
         value or every waiting client gets a response.";
    CHOSEN = sometimes "Chosen" from "Paxos Made Simple §2.1":
        "A value is chosen.";
    #[allow(dead_code, reason = "the host reports halts")]
    NO_ERRORS = always "NoErrors" from "Quorate":
        "No node halts on a failed assertion.";
}

/// The liveness deadline. It allows about 20 attempts, which is enough for random backoff to let
/// one proposer finish.
fn progress_deadline(parameters: &Parameters, _nodes: usize) -> Tick {
    let settings = Settings::of(parameters);
    settings.retry_max.max(settings.retry_min) * 20 + 2 * SECOND
}

impl quorate_core::PropertyMonitor<BasicPaxos> for Monitor {
    fn observe(
        &mut self,
        observation: &PaxosObservation<'_>,
        nodes: &PaxosCluster<'_>,
        report: &mut PropertyReport,
    ) {
        self.record(observation, nodes);
        self.check_votes(report);
        match *observation {
            Observation::Started { node } => {
                report.check(DURABILITY, self.check_promise_survived(node, nodes));
                report.check(PAXOS_INV, check_accepted_within_promise(node, nodes));
            }
            Observation::Stepped { node } => {
                report.check(PAXOS_INV, check_accepted_within_promise(node, nodes));
            }
            Observation::Sent { from, to, message } => {
                if !is_durable(from, message, nodes) {
                    report.violated(
                        DURABILITY,
                        text!("{node} responded before its state was durable", node = from),
                    );
                }
                report.check(PAXOS_INV, self.check_reported_vote(from, message));
                if self.is_catching_up(to, message, nodes) {
                    report.extended(
                        PROGRESS,
                        phrase!("without Nack, a proposer is counting up to an earlier promise"),
                    );
                }
            }
            Observation::Delivered { node, delivery } => {
                report.check(AGREEMENT, self.check_agreement());
                let value = delivery.command();
                report.check(
                    LEARNER_SOUND,
                    value.and_then(|value| self.check_learned_is_chosen(node, &value)),
                );
                report.reached(PROGRESS);
            }
            Observation::Replied { outcome: Outcome::Done(_), .. } => report.reached(PROGRESS),
            Observation::Replied { .. }
            | Observation::Durable { .. }
            | Observation::Requested { .. }
            | Observation::Crashed { .. } => {}
        }
    }
}

impl Monitor {
    /// True if a Prepare is below an old promise that its acceptor does not report. Each retry then
    /// closes the gap by one round, however large an earlier fault has made it. A recent promise
    /// does not count, because a competing proposer could renew it forever.
    fn is_catching_up(&self, to: NodeId, message: &Message, nodes: &PaxosCluster<'_>) -> bool {
        let Message::Prepare { id } = *message else { return false };
        let settings = Settings::of(nodes.parameters_of(to));
        !settings.nack
            && nodes.status(to) == Status::Up
            && self.promised[to.index()] > Some(id)
            && nodes.now - self.promised_at[to.index()] > 2 * settings.retry_max
    }

    /// Checks new votes and proposals.
    fn check_votes(&self, report: &mut PropertyReport) {
        if !self.changes.chosen.is_empty() {
            report.check(AGREEMENT, self.check_agreement());
            report.reached(CHOSEN);
        }
        report.check(NONTRIVIALITY, self.check_nontriviality());
        report.check(ONE_VALUE_PER_BALLOT, self.check_one_value_per_ballot());
        report.check(ONE_VOTE, self.check_one_vote());
        report.check(VOTES_SAFE, self.check_votes_safe());
        report.check(SHOWS_SAFE_AT, self.check_shows_safe_at());
    }

    /// Checks that at most one value is chosen or learned.
    fn check_agreement(&self) -> Option<Text> {
        let [first, second, ..] = self.decided_values.as_slice() else { return None };
        let values = [short_label(&first.value.operation), short_label(&second.value.operation)];
        Some(
            phrase!("two values were chosen or learned: {first} and {second}", first, second)
                .with(values),
        )
    }

    /// Checks that the learned value has been chosen.
    fn check_learned_is_chosen(&self, node: NodeId, value: &Command) -> Option<Text> {
        (!self.is_chosen(value)).then(|| {
            text!(
                "{node} learned value {value}, but no quorum accepted it in any single proposal",
                value = short_label(&value.operation),
            )
        })
    }

    /// Checks that acceptors vote only for requested values.
    fn check_nontriviality(&self) -> Option<Text> {
        let is_unrequested = |vote: &&Vote| !self.requested_commands.contains(&vote.proposal.value);
        let vote = self.changes.votes.iter().find(is_unrequested)?;
        let value = short_label(&vote.proposal.value.operation);
        Some(text!("{node} accepted value {value}, which no client proposed", node = vote.acceptor))
    }

    /// Checks that all votes with the same proposal number are for the same value.
    fn check_one_value_per_ballot(&self) -> Option<Text> {
        let has_multiple_values = |vote: &&Vote| self.votes.for_number(vote.proposal.id).len() > 1;
        let vote = self.changes.votes.iter().find(has_multiple_values)?;
        Some(text!(
            "different values were accepted for proposal {number}",
            number = vote.proposal.id.argument()
        ))
    }

    /// Checks that each acceptor votes for at most one value per proposal number.
    fn check_one_vote(&self) -> Option<Text> {
        let is_double_vote = |vote: &&Vote| {
            let ballot = self.votes.for_number(vote.proposal.id);
            ballot.iter().filter(|(_, voters)| voters & acceptor_mask(vote.acceptor) != 0).count()
                > 1
        };
        let vote = self.changes.votes.iter().find(is_double_vote)?;
        Some(text!(
            "{node} accepted two values for proposal {number}",
            node = vote.acceptor,
            number = vote.proposal.id.argument()
        ))
    }

    /// Checks that every vote satisfies `SafeAt`. A new vote for a lower-numbered proposal or the
    /// loss of a promise can make existing votes unsafe, so either one triggers a recheck.
    fn check_votes_safe(&self) -> Option<Text> {
        let lowest = if self.changes.promise_decreased {
            Some(ProposalId { round: 0, node: NodeId::new(0) })
        } else {
            self.changes.votes.iter().map(|vote| vote.proposal.id).min()
        };
        let quorum = self.layout().quorum();
        let mut voted_proposals = self.votes.proposals_from(lowest?);
        let proposal = voted_proposals
            .find(|proposal| !safe_at(&self.votes, &self.promised, quorum, proposal))?;
        let value = short_label(&proposal.value.operation);
        Some(text!(
            "value {value} was accepted in proposal {number}, but another value has been or can be \
             chosen in a lower-numbered proposal",
            number = proposal.id.argument()
        ))
    }

    /// Checks that every proposal that enters phase 2 satisfies `ShowsSafeAt`.
    fn check_shows_safe_at(&self) -> Option<Text> {
        let quorum = self.layout().quorum();
        let is_unsafe =
            |proposal: &&Proposal| !shows_safe_at(&self.votes, &self.promised, quorum, proposal);
        let proposal = self.changes.proposals.iter().find(is_unsafe)?;
        let value = short_label(&proposal.value.operation);
        Some(text!(
            "proposal {number} uses value {value}, but no quorum of promises rules out another \
             value being chosen under a lower number",
            number = proposal.id.argument()
        ))
    }

    /// Checks that an acceptor reports only proposals that it has accepted.
    fn check_reported_vote(&self, from: NodeId, message: &Message) -> Option<Text> {
        let Message::Promise { accepted: Some(proposal), .. } = *message else { return None };
        let was_cast = self.votes.contains(&Vote { acceptor: from, proposal });
        (!was_cast).then(|| {
            text!(
                "{node} reported proposal {number}, which it never accepted",
                node = from,
                number = proposal.id.argument(),
            )
        })
    }

    /// Checks that an acceptor's promise survived a crash.
    fn check_promise_survived(&self, node: NodeId, nodes: &PaxosCluster<'_>) -> Option<Text> {
        let persisted = nodes.image(node).and_then(|disk| disk.promised);
        let sent_promise = self.highest_promise_sent.get(node.index()).copied().flatten()?;
        (persisted < Some(sent_promise)).then(|| {
            text!(
                "{node} lost its promise for proposal {number} after a restart",
                number = sent_promise.argument(),
            )
        })
    }
}

/// Checks that an acceptor's accepted number does not exceed its promised number.
fn check_accepted_within_promise(node: NodeId, nodes: &PaxosCluster<'_>) -> Option<Text> {
    let disk = nodes.durable(node)?;
    let is_above = disk.accepted.map(|accepted| accepted.id) > disk.promised;
    is_above.then(|| text!("{node} has accepted a higher proposal number than it has promised"))
}

/// True if the state that `message` reports is durable on the sender's disk.
fn is_durable(from: NodeId, message: &Message, nodes: &PaxosCluster<'_>) -> bool {
    let Some(disk) = nodes.image(from) else { return true };
    let (promised, accepted) = match message {
        Message::Promise { id, accepted } => (Some(*id), accepted.map(|accepted| accepted.id)),
        Message::Accepted { proposal } => (None, Some(proposal.id)),
        Message::Prepare { .. }
        | Message::Accept { .. }
        | Message::Nack { .. }
        | Message::Decide { .. } => return true,
    };
    promised <= disk.promised && accepted <= disk.accepted.map(|accepted| accepted.id)
}

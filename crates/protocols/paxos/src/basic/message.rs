//! The messages of Basic Paxos.

use quorate_core::{
    Argument, Command, Field, KindCode, MessageView, Operation, StableHash, Text, Value,
};

use super::number::ProposalId;
use super::presentation::texts;

quorate_core::kinds! {
    PREPARE = "prepare" Request &texts::KIND_PREPARE;
    PROMISE = "promise" Success &texts::KIND_PROMISE;
    ACCEPT = "accept" Leader &texts::KIND_ACCEPT;
    ACCEPTED = "accepted" Success &texts::KIND_ACCEPTED;
    NACK = "nack" Rejection &texts::KIND_NACK;
    DECIDE = "decide" Repair &texts::KIND_DECIDE;
}

/// A value with a proposal number.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub struct Proposal {
    /// The proposal number.
    pub id: ProposalId,
    /// The proposed value: a client's command.
    pub value: Command,
}

/// A protocol message. The names in parentheses are the message types in `Paxos.tla`.
#[derive(Clone, PartialEq, Eq, StableHash, Debug)]
pub enum Message {
    /// Asks an acceptor to reject all lower proposal numbers (1a).
    Prepare {
        /// The proposal number.
        id: ProposalId,
    },
    /// Acknowledges a Prepare and reports the acceptor's last accepted proposal (1b).
    Promise {
        /// The promised number.
        id: ProposalId,
        /// The highest-numbered accepted proposal. The proposer adopts the value of the
        /// highest-numbered proposal that any acceptor reports.
        accepted: Option<Proposal>,
    },
    /// Asks an acceptor to accept a value (2a).
    Accept {
        /// The proposal.
        proposal: Proposal,
    },
    /// An acceptor's vote for a proposal (2b).
    Accepted {
        /// The proposal.
        proposal: Proposal,
    },
    /// Rejects a request, so that the proposer can abandon its attempt and pick a higher number.
    Nack {
        /// The acceptor's promised number.
        promised: ProposalId,
    },
    /// Announces the chosen value to learners.
    Decide {
        /// A proposal that a quorum has accepted.
        proposal: Proposal,
    },
}

impl quorate_core::Message for Message {
    fn kind(&self) -> KindCode {
        match self {
            Self::Prepare { .. } => kind::PREPARE,
            Self::Promise { .. } => kind::PROMISE,
            Self::Accept { .. } => kind::ACCEPT,
            Self::Accepted { .. } => kind::ACCEPTED,
            Self::Nack { .. } => kind::NACK,
            Self::Decide { .. } => kind::DECIDE,
        }
    }

    fn view(&self) -> MessageView {
        let number = |id: ProposalId| Field::volatile(&texts::NUMBER, id.value());
        let packed = |id: ProposalId| {
            Field::volatile(
                &texts::PACKED_NUMBER,
                Value::Number(i64::try_from(id.packed()).unwrap_or(i64::MAX)),
            )
        };
        let value = |proposal: &Proposal| {
            Field::volatile(&texts::PROPOSED_VALUE, Value::Operation(proposal.value.operation))
        };
        let (label, fields) = match self {
            Self::Prepare { id } => {
                (texts::LABEL_PREPARE.with([id.argument()]), vec![number(*id), packed(*id)])
            }
            Self::Promise { id, accepted: None } => (
                texts::LABEL_PROMISE.with([id.argument()]),
                vec![number(*id), Field::volatile(&texts::LAST_ACCEPTED, Value::Nothing)],
            ),
            Self::Promise { id, accepted: Some(accepted) } => (
                texts::LABEL_PROMISE_WITH_VALUE
                    .with([id.argument(), short_label(&accepted.value.operation)]),
                vec![
                    number(*id),
                    Field::volatile(&texts::LAST_ACCEPTED, accepted.id.value()),
                    value(accepted),
                ],
            ),
            Self::Accept { proposal } => {
                let label = proposal_label(&texts::LABEL_ACCEPT, proposal);
                (label, vec![number(proposal.id), value(proposal)])
            }
            Self::Accepted { proposal } => {
                let label = proposal_label(&texts::LABEL_ACCEPTED, proposal);
                (label, vec![number(proposal.id), value(proposal)])
            }
            Self::Nack { promised } => (
                texts::LABEL_NACK.with([promised.argument()]),
                vec![Field::volatile(&texts::PROMISED, promised.value())],
            ),
            Self::Decide { proposal } => (
                texts::LABEL_DECIDE.with([short_label(&proposal.value.operation)]),
                vec![number(proposal.id), value(proposal)],
            ),
        };
        MessageView { label, fields }
    }
}

fn proposal_label(phrase: &'static quorate_core::Phrase<2>, proposal: &Proposal) -> Text {
    phrase.with([proposal.id.argument(), short_label(&proposal.value.operation)])
}

/// Formats a command compactly: `SET x 7` becomes `7`, as in the papers.
pub(crate) fn short_label(operation: &Operation) -> Argument {
    match operation {
        Operation::Set { value, .. } => Argument::Number(*value),
        Operation::Add { .. }
        | Operation::Get { .. }
        | Operation::Cas { .. }
        | Operation::Delete { .. } => Argument::Operation(*operation),
    }
}

//! The messages of Basic Paxos.

use quorate_core::{
    Argument, Command, Field, KindCode, MessageView, Operation, RequestId, StableHash, Text,
    Unhashed, Value, phrase, text,
};

use super::number::ProposalId;

quorate_core::kinds! {
    PREPARE = "prepare" Request phrase!("Prepare");
    PROMISE = "promise" Success phrase!("Promise");
    ACCEPT = "accept" Leader phrase!("Accept");
    ACCEPTED = "accepted" Success phrase!("Accepted");
    NACK = "nack" Rejection phrase!("Nack");
    DECIDE = "decide" Repair phrase!("Decide" as basic_paxos);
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
        /// The rejected number. It only labels the message, so it is not part of the digest.
        rejected: Unhashed<ProposalId>,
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

    fn request(&self) -> Option<RequestId> {
        match self {
            Self::Accept { proposal } | Self::Accepted { proposal } | Self::Decide { proposal } => {
                Some(proposal.value.id)
            }
            Self::Prepare { .. } | Self::Promise { .. } | Self::Nack { .. } => None,
        }
    }

    fn view(&self) -> MessageView {
        let number = |id: ProposalId| Field::volatile(phrase!("proposal number"), id.value());
        let packed = |id: ProposalId| {
            Field::volatile(
                phrase!("as a 64-bit integer"),
                Value::Number(i64::try_from(id.packed()).unwrap_or(i64::MAX)),
            )
        };
        let value = |proposal: &Proposal| {
            Field::volatile(phrase!("proposed value"), Value::Operation(proposal.value.operation))
        };
        let (label, fields) = match self {
            Self::Prepare { id } => {
                (text!("Prepare {number}", number = id.argument()), vec![number(*id), packed(*id)])
            }
            Self::Promise { id, accepted: None } => (
                text!("Promise {number}", number = id.argument()),
                vec![
                    number(*id),
                    Field::volatile(phrase!("last accepted (maxVBal)"), Value::Nothing),
                ],
            ),
            Self::Promise { id, accepted: Some(accepted) } => (
                text!(
                    "Promise {number} (has {value})",
                    number = id.argument(),
                    value = short_label(&accepted.value.operation)
                ),
                vec![
                    number(*id),
                    Field::volatile(phrase!("last accepted (maxVBal)"), accepted.id.value()),
                    value(accepted),
                ],
            ),
            Self::Accept { proposal } => {
                let label =
                    proposal_label(phrase!("Accept {number}: {value}", number, value), proposal);
                (label, vec![number(proposal.id), value(proposal)])
            }
            Self::Accepted { proposal } => {
                let label =
                    proposal_label(phrase!("Accepted {number}: {value}", number, value), proposal);
                (label, vec![number(proposal.id), value(proposal)])
            }
            Self::Nack { rejected, promised } => (
                text!("Nack {number}", number = rejected.argument()),
                vec![Field::volatile(phrase!("promised (maxBal)"), promised.value())],
            ),
            Self::Decide { proposal } => (
                text!("Decide {value}", value = short_label(&proposal.value.operation)),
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

//! The messages.

use quorate_proto::{Argument, Command, Fact, KindCode, MessageView, Operation, Text, Value};

use super::number::ProposalId;
use super::texts;

quorate_proto::kinds! {
    PREPARE = "prepare" Ask &texts::KIND_PREPARE;
    PROMISE = "promise" Agree &texts::KIND_PROMISE;
    ACCEPT = "accept" Lead &texts::KIND_ACCEPT;
    ACCEPTED = "accepted" Agree &texts::KIND_ACCEPTED;
    NACK = "nack" Refuse &texts::KIND_NACK;
    DECIDE = "decide" Repair &texts::KIND_DECIDE;
}

/// A numbered proposal of a value.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Proposal {
    /// Its number.
    pub id: ProposalId,
    /// The proposed value: a client's command.
    pub value: Command,
}

/// A message. The comments name the messages of Lamport's specification in TLA+.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// Asks an acceptor to turn its back on all smaller numbers (1a).
    Prepare {
        /// The number of the proposal to come.
        id: ProposalId,
    },
    /// Gives that promise, and reports what the acceptor accepted before (1b).
    Promise {
        /// The number that was asked about.
        id: ProposalId,
        /// The highest-numbered proposal that the acceptor has accepted, *with its number*, without
        /// which the proposer could not compare.
        accepted: Option<Proposal>,
    },
    /// Asks an acceptor to accept a value (2a).
    Accept {
        /// The proposal.
        proposal: Proposal,
    },
    /// Says that the acceptor has accepted: its vote (2b).
    Accepted {
        /// The proposal.
        proposal: Proposal,
    },
    /// Refuses, so that a proposer gives up early and knows above what it must number.
    Nack {
        /// The number that the acceptor has promised to heed.
        promised: ProposalId,
    },
    /// Tells learners which value has been chosen.
    Decide {
        /// A proposal that a quorum has accepted.
        proposal: Proposal,
    },
}

impl quorate_proto::Message for Message {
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
        let number = |id: ProposalId| Fact::volatile(&texts::NUMBER, id.value());
        let packed = |id: ProposalId| {
            Fact::volatile(
                &texts::PACKED,
                Value::Number(i64::try_from(id.packed()).unwrap_or(i64::MAX)),
            )
        };
        let value = |proposal: &Proposal| {
            Fact::volatile(&texts::PROPOSED_VALUE, Value::Operation(proposal.value.operation))
        };
        let (label, fields) = match self {
            Self::Prepare { id } => {
                (texts::SAYS_PREPARE.with([id.argument()]), vec![number(*id), packed(*id)])
            }
            Self::Promise { id, accepted: None } => (
                texts::SAYS_PROMISE.text(),
                vec![number(*id), Fact::volatile(&texts::ACCEPTED_BEFORE, Value::Nothing)],
            ),
            Self::Promise { id, accepted: Some(accepted) } => (
                texts::SAYS_PROMISE_WITH.with([short(&accepted.value.operation)]),
                vec![
                    number(*id),
                    Fact::volatile(&texts::ACCEPTED_BEFORE, accepted.id.value()),
                    value(accepted),
                ],
            ),
            Self::Accept { proposal } => {
                let label = about(&texts::SAYS_ACCEPT, proposal);
                (label, vec![number(proposal.id), value(proposal)])
            }
            Self::Accepted { proposal } => {
                let label = about(&texts::SAYS_ACCEPTED, proposal);
                (label, vec![number(proposal.id), value(proposal)])
            }
            Self::Nack { promised } => (
                texts::SAYS_NACK.with([promised.argument()]),
                vec![Fact::volatile(&texts::PROMISED, promised.value())],
            ),
            Self::Decide { proposal } => (
                texts::SAYS_DECIDE.with([short(&proposal.value.operation)]),
                vec![number(proposal.id), value(proposal)],
            ),
        };
        MessageView { label, fields }
    }
}

fn about(phrase: &'static quorate_proto::Phrase<2>, proposal: &Proposal) -> Text {
    phrase.with([proposal.id.argument(), short(&proposal.value.operation)])
}

/// A command in as few letters as will do: of `SET x 7` the 7, as papers write it.
pub(crate) fn short(operation: &Operation) -> Argument {
    match operation {
        Operation::Set { value, .. } => Argument::Number(*value),
        Operation::Add { .. }
        | Operation::Get { .. }
        | Operation::Cas { .. }
        | Operation::Delete { .. } => Argument::Operation(*operation),
    }
}

//! The messages of Fast Paxos. Client proposals arrive as requests, not as messages.

use quorate_core::{Field, KindCode, MessageView, NodeSet, Phrase, StableHash, Text, Value};

use super::presentation::texts;
use super::round::Round;
use crate::basic::message::short_label;

quorate_core::kinds! {
    PREPARE = "prepare" Request &texts::KIND_PREPARE;
    PROMISE = "promise" Success &texts::KIND_PROMISE;
    ANY = "any" Leader &texts::KIND_ANY;
    ACCEPT = "accept" Leader &texts::KIND_ACCEPT;
    ACCEPTED = "accepted" Success &texts::KIND_ACCEPTED;
    NACK = "nack" Rejection &texts::KIND_NACK;
    CHOSEN = "chosen" Repair &texts::KIND_CHOSEN;
}

/// A value paired with a round. Represents a coordinator's proposal or an acceptor's vote.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub struct Proposal {
    /// The round.
    pub round: Round,
    /// The value: a client's command.
    pub value: quorate_core::Command,
}

/// A protocol message. The labels in parentheses, such as 1a, are the message types in the Fast
/// Paxos paper.
#[derive(Clone, PartialEq, Eq, StableHash, Debug)]
pub enum Message {
    /// Asks an acceptor to join a round and reject all lower rounds (1a).
    Prepare {
        /// The round.
        round: Round,
    },
    /// Acknowledges a Prepare and reports the acceptor's latest vote (1b).
    Promise {
        /// The promised round.
        round: Round,
        /// The latest vote, with its round.
        last_vote: Option<Proposal>,
    },
    /// Allows an acceptor to vote for the first client proposal it receives (2a with the special
    /// value *any*).
    Any {
        /// The fast round being opened.
        round: Round,
        /// The quorum whose votes are used for uncoordinated recovery.
        recovery: Option<NodeSet>,
    },
    /// Asks an acceptor to vote for a value (2a).
    Accept {
        /// The value and the round.
        proposal: Proposal,
    },
    /// An acceptor's vote (2b).
    Accepted {
        /// The value and the round.
        vote: Proposal,
    },
    /// Rejects a request, so that the coordinator can abandon its round early.
    Nack {
        /// The higher round that the acceptor has promised.
        promised: Round,
    },
    /// Announces the chosen value to learners that missed the votes.
    Chosen {
        /// The chosen value and the round in which it was chosen.
        chosen: Proposal,
    },
}

impl quorate_core::Message for Message {
    fn kind(&self) -> KindCode {
        match self {
            Self::Prepare { .. } => kind::PREPARE,
            Self::Promise { .. } => kind::PROMISE,
            Self::Any { .. } => kind::ANY,
            Self::Accept { .. } => kind::ACCEPT,
            Self::Accepted { .. } => kind::ACCEPTED,
            Self::Nack { .. } => kind::NACK,
            Self::Chosen { .. } => kind::CHOSEN,
        }
    }

    fn view(&self) -> MessageView {
        let round_fields = |round: &Round| {
            let kind = if round.is_fast { &texts::FAST_ROUND } else { &texts::CLASSIC_ROUND };
            vec![Field::volatile(kind, round.value())]
        };
        let with_value = |phrase: &'static Phrase<1>, proposal: &Proposal| {
            let operation = proposal.value.operation;
            let mut fields = round_fields(&proposal.round);
            fields.push(Field::volatile(&texts::VALUE, Value::Operation(operation)));
            (phrase.with([short_label(&operation)]), fields)
        };
        let (label, fields): (Text, Vec<Field>) = match self {
            Self::Prepare { round } => {
                (texts::LABEL_PREPARE.with([round.argument()]), round_fields(round))
            }
            Self::Promise { round, last_vote } => {
                let mut fields = round_fields(round);
                let vote = last_vote.map_or(Value::Nothing, |vote| vote.round.value());
                fields.push(Field::volatile(&texts::VOTED_ROUND, vote));
                let Some(last_vote) = last_vote else {
                    return MessageView { label: texts::LABEL_PROMISE.text(), fields };
                };
                let operation = last_vote.value.operation;
                fields.push(Field::volatile(&texts::VOTED_VALUE, Value::Operation(operation)));
                (texts::LABEL_PROMISE_WITH_VALUE.with([short_label(&operation)]), fields)
            }
            Self::Any { round, recovery } => {
                let mut fields = round_fields(round);
                let members = recovery.map(|quorum| Value::Nodes(quorum.iter().collect()));
                fields.extend(members.map(|it| Field::volatile(&texts::RECOVERY_QUORUM, it)));
                (texts::LABEL_ANY.text(), fields)
            }
            Self::Accept { proposal } => with_value(&texts::LABEL_ACCEPT, proposal),
            Self::Accepted { vote } => with_value(&texts::LABEL_ACCEPTED, vote),
            Self::Chosen { chosen } => with_value(&texts::LABEL_CHOSEN, chosen),
            Self::Nack { promised } => {
                (texts::LABEL_NACK.with([promised.argument()]), round_fields(promised))
            }
        };
        MessageView { label, fields }
    }
}

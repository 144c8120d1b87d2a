//! The messages of Fast Paxos. Client proposals arrive as requests, not as messages.

use quorate_core::{
    Field, KindCode, MessageView, NodeSet, Phrase, RequestId, StableHash, Text, Unhashed, Value,
    phrase, text,
};

use super::round::Round;
use crate::basic::message::short_label;

quorate_core::kinds! {
    PREPARE = "prepare" Request phrase!("Prepare");
    PROMISE = "promise" Success phrase!("Promise");
    ANY = "any" Leader phrase!("Any");
    ACCEPT = "accept" Leader phrase!("Accept");
    ACCEPTED = "accepted" Success phrase!("Accepted");
    NACK = "nack" Rejection phrase!("Nack");
    CHOSEN = "chosen" Repair phrase!("Chosen");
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
        /// The rejected round. It only labels the message, so it is not part of the digest.
        rejected: Unhashed<Round>,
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

    fn request(&self) -> Option<RequestId> {
        match self {
            Self::Accept { proposal }
            | Self::Accepted { vote: proposal }
            | Self::Chosen { chosen: proposal } => Some(proposal.value.id),
            _ => None,
        }
    }

    fn view(&self) -> MessageView {
        let round_fields = |round: &Round| {
            let kind = if round.is_fast { phrase!("fast round") } else { phrase!("classic round") };
            vec![Field::volatile(kind, round.value())]
        };
        let with_value = |phrase: &'static Phrase<1>, proposal: &Proposal| {
            let operation = proposal.value.operation;
            let mut fields = round_fields(&proposal.round);
            fields.push(Field::volatile(phrase!("value"), Value::Operation(operation)));
            (phrase.with([short_label(&operation)]), fields)
        };
        let (label, fields): (Text, Vec<Field>) = match self {
            Self::Prepare { round } => {
                (text!("Prepare {round}", round = round.argument()), round_fields(round))
            }
            Self::Promise { round, last_vote } => {
                let mut fields = round_fields(round);
                let vote = last_vote.map_or(Value::Nothing, |vote| vote.round.value());
                fields.push(Field::volatile(phrase!("last vote's round (vrnd)"), vote));
                let Some(last_vote) = last_vote else {
                    return MessageView { label: text!("Promise"), fields };
                };
                let operation = last_vote.value.operation;
                fields.push(Field::volatile(
                    phrase!("last vote's value (vval)"),
                    Value::Operation(operation),
                ));
                (text!("Promise (has {value})", value = short_label(&operation)), fields)
            }
            Self::Any { round, recovery } => {
                let mut fields = round_fields(round);
                let members = recovery.map(|quorum| Value::Nodes(quorum.iter().collect()));
                fields.extend(
                    members.map(|members| Field::volatile(phrase!("recovery quorum"), members)),
                );
                (text!("Any"), fields)
            }
            Self::Accept { proposal } => with_value(phrase!("Accept {value}", value), proposal),
            Self::Accepted { vote } => with_value(phrase!("Accepted {value}", value), vote),
            Self::Chosen { chosen } => with_value(phrase!("Chosen {value}", value), chosen),
            Self::Nack { rejected, promised } => {
                (text!("Nack {round}", round = rejected.argument()), round_fields(promised))
            }
        };
        MessageView { label, fields }
    }
}

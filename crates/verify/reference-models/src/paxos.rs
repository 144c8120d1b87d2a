//! Paxos, as specified in Lamport's lectures *The Paxos algorithm, or how to win a Turing Award*.
//!
//! The network is modeled as a grow-only set of messages. Proposers are not modeled: any ballot may
//! start at any time, and a value can be proposed once the promises from a quorum show that it is
//! safe. Quorums are majorities by default.

use std::collections::BTreeSet;

use quorate_core::{Meta, Parameters, Property, PropertyReport, StableHash, phrase};

use crate::board::Spec;
use crate::meta::{TIMERS, model_meta, quorum_size, require, size_parameter};

quorate_core::properties! {
    AGREEMENT = always "Agreement" from "Paxos":
        "at most one value is chosen";
}

/// A message. Ballot -1 means no ballot.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
enum Message {
    Phase1a { ballot: i8 },
    Phase1b { acceptor: u8, ballot: i8, voted: i8, value: u8 },
    Phase2a { ballot: i8, value: u8 },
    Phase2b { acceptor: u8, ballot: i8, value: u8 },
}

/// An acceptor's highest promised ballot and latest vote.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
struct Acceptor {
    max_ballot: i8,
    voted_ballot: i8,
    value: u8,
}

/// The state of the specification.
#[derive(Clone, PartialEq, Eq, StableHash, Debug)]
pub struct Paxos {
    acceptors: Vec<Acceptor>,
    messages: BTreeSet<Message>,
}

/// A sentinel for the absence of a value.
const NONE: u8 = u8::MAX;

quorate_core::parameters! {
    ACCEPTORS = size_parameter("acceptors", phrase!("acceptors"), 1..=5, 3);
    VALUES = size_parameter("values", phrase!("values"), 1..=4, 2);
    BALLOTS = size_parameter("ballots", phrase!("ballots (numbered from 0)"), 1..=6, 2);
    QUORUM = size_parameter("quorum", phrase!("quorum size (0 for a majority)"), 0..=5, 0);
}

static META: Meta = model_meta(
    "paxos",
    phrase!("Paxos (specification)"),
    PARAMETERS,
    &[],
    TIMERS,
    &["Lamport: The Paxos algorithm, or how to win a Turing Award, 2019: module Paxos"],
);

impl Spec for Paxos {
    const META: &'static Meta = &META;
    const PROPERTIES: &'static [Property] = PROPERTIES;

    fn initial_state(_: u32, parameters: &Parameters) -> Self {
        let acceptor = Acceptor { max_ballot: -1, voted_ballot: -1, value: NONE };
        Self {
            acceptors: vec![acceptor; parameters.get(ACCEPTORS) as usize],
            messages: BTreeSet::new(),
        }
    }

    fn check(&self, parameters: &Parameters, report: &mut PropertyReport) {
        let quorum = quorum_size(parameters.get(QUORUM), parameters.get(ACCEPTORS) as usize);
        let chosen =
            (0..parameters.get(VALUES) as u8).filter(|value| self.is_chosen(*value, quorum));
        require(AGREEMENT, chosen.count() <= 1, report);
    }

    fn next(&self, parameters: &Parameters) -> Vec<Self> {
        let mut next = Vec::new();
        let quorum = quorum_size(parameters.get(QUORUM), self.acceptors.len());
        for ballot in 0..parameters.get(BALLOTS) as i8 {
            next.push(self.with_message(Message::Phase1a { ballot }));
            for value in 0..parameters.get(VALUES) as u8 {
                if self.may_propose(ballot, value, quorum) {
                    next.push(self.with_message(Message::Phase2a { ballot, value }));
                }
            }
        }
        for acceptor in 0..self.acceptors.len() {
            self.acceptor_actions(acceptor, &mut next);
        }
        next
    }
}

/// A phase 1b message, with the ballot and the value of the acceptor's latest vote.
struct Promise {
    acceptor_bit: u32,
    voted: i8,
    value: u8,
}

/// True if every member of a quorum has promised, and either none has voted or one voted for
/// `value` in the highest ballot that they report.
fn shows_safe(promises: &[Promise], members: u32, value: u8) -> bool {
    let from_members = || promises.iter().filter(|promise| members & promise.acceptor_bit != 0);
    let responders = from_members().fold(0, |set, promise| set | promise.acceptor_bit);
    if responders != members {
        return false;
    }
    match from_members().map(|promise| promise.voted).max() {
        Some(highest @ 0..) => {
            from_members().any(|promise| promise.voted == highest && promise.value == value)
        }
        _ => true,
    }
}

impl Paxos {
    fn with_message(&self, message: Message) -> Self {
        let mut successor = self.clone();
        successor.messages.insert(message);
        successor
    }

    /// The phase 2a guard. True if the ballot has no proposal yet and the promises from some quorum
    /// show that the value is safe.
    fn may_propose(&self, ballot: i8, value: u8, quorum: usize) -> bool {
        let has_proposal = self.messages.iter().any(|message| match *message {
            Message::Phase2a { ballot: proposed, .. } => proposed == ballot,
            _ => false,
        });
        if has_proposal {
            return false;
        }

        // A set of acceptors is a mask with one bit for each.
        let all_sets = 0..1_u32 << self.acceptors.len();
        let mut quorums = all_sets.filter(|set| set.count_ones() as usize == quorum);
        let promises = self.promises(ballot);
        quorums.any(|members| shows_safe(&promises, members, value))
    }

    fn promises(&self, promised_ballot: i8) -> Vec<Promise> {
        let mut promises = Vec::new();
        for message in &self.messages {
            if let Message::Phase1b { acceptor, ballot, voted, value } = *message
                && ballot == promised_ballot
            {
                promises.push(Promise { acceptor_bit: 1 << acceptor, voted, value });
            }
        }
        promises
    }

    /// Adds the successor states for an acceptor's phase 1b and phase 2b actions to `next`.
    fn acceptor_actions(&self, index: usize, next: &mut Vec<Self>) {
        let Acceptor { max_ballot, voted_ballot, value } = self.acceptors[index];
        let acceptor = index as u8;
        for message in &self.messages {
            match *message {
                Message::Phase1a { ballot } if ballot > max_ballot => {
                    let outgoing =
                        Message::Phase1b { acceptor, ballot, voted: voted_ballot, value };
                    let mut successor = self.with_message(outgoing);
                    successor.acceptors[index].max_ballot = ballot;
                    next.push(successor);
                }
                Message::Phase2a { ballot, value } if ballot >= max_ballot => {
                    let mut successor =
                        self.with_message(Message::Phase2b { acceptor, ballot, value });
                    successor.acceptors[index] =
                        Acceptor { max_ballot: ballot, voted_ballot: ballot, value };
                    next.push(successor);
                }
                _ => {}
            }
        }
    }

    fn is_chosen(&self, value: u8, quorum: usize) -> bool {
        let ballots: BTreeSet<i8> = self
            .messages
            .iter()
            .filter_map(|message| match message {
                Message::Phase2b { ballot, value: voted, .. } if *voted == value => Some(*ballot),
                _ => None,
            })
            .collect();
        ballots.into_iter().any(|ballot| {
            let votes = self.messages.iter().filter(|message| {
                matches!(message, Message::Phase2b { ballot: vote_ballot, value: voted, .. }
                    if *vote_ballot == ballot && *voted == value)
            });
            votes.count() >= quorum
        })
    }
}

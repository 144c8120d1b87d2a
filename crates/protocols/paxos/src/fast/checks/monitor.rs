//! The monitor, which records all promises, votes and learned values in a run.
//!
//! The monitor's state survives crashes, and the protocol never reads it. [`Monitor::record`]
//! processes one observation and stores the resulting changes in [`Monitor::changes`].

use std::rc::Rc;

use quorate_core::{
    Cluster, Command, NodeId, NodeSet, Observation, SortedMap, StableHash, Unhashed,
};

use crate::basic::checks::monitor::RequestedCommands;
use crate::fast::message::{Message, Proposal};
use crate::fast::quorums::Quorums;
use crate::fast::round::Round;
use crate::fast::tally::Tally;
use crate::fast::{Disk, FastPaxos};

/// All votes, by round.
#[derive(Clone, Debug, Default, StableHash)]
pub struct Votes(Rc<SortedMap<Round, Tally>>);

/// The changes made by one observation.
#[derive(Clone, Debug, Default)]
pub struct Changes {
    /// New votes and their voters.
    pub votes: Vec<(NodeId, Proposal)>,
    /// True if an acceptor's promise decreased.
    pub promise_decreased: bool,
    /// Newly chosen values and their rounds.
    pub chosen: Vec<Proposal>,
}

/// The monitor state for one run.
#[derive(Clone, Debug, Default, StableHash)]
pub struct Monitor {
    /// The changes made by the latest observation.
    pub changes: Unhashed<Changes>,
    /// All votes.
    pub votes: Votes,
    /// Each acceptor's highest promised round (rnd).
    pub promised: Vec<Option<Round>>,
    /// The number of the highest round in each acceptor's Promise messages.
    pub(crate) reported_rounds: SortedMap<NodeId, u64>,
    /// The values that clients proposed or that appear in the initial durable state.
    pub proposed_values: RequestedCommands,
    /// The distinct chosen or learned values, in order. There is at most one unless a bug is
    /// enabled.
    pub decided_values: Vec<Command>,
    /// The nodes that have not learned the value and still need a Chosen message from a node that
    /// has learned it.
    pub(crate) unnotified_nodes: NodeSet,
    /// True if any node has started.
    has_started: bool,
    /// The configured quorum sizes.
    pub quorums: Quorums,
}

impl Votes {
    /// The votes of a round.
    #[must_use]
    pub fn for_round(&self, round: Round) -> Option<&Tally> {
        self.0.get(&round)
    }

    /// Iterates over the rounds below `round` that received votes, highest first.
    pub fn before(&self, round: Round) -> impl Iterator<Item = (Round, &Tally)> {
        self.0.below(&round).iter().rev().map(|(round, votes)| (*round, votes))
    }

    /// Iterates over the proposals that received votes in `round` or later.
    pub fn proposals_from(&self, round: Round) -> impl Iterator<Item = Proposal> {
        let rounds = self.0.starting_at(&round).iter();
        rounds.flat_map(|(round, votes)| {
            votes.iter().map(|(value, _)| Proposal { round: *round, value })
        })
    }

    /// Records a vote. Returns the vote count for its value and round, or `None` if the vote is a
    /// duplicate.
    fn insert(&mut self, acceptor: NodeId, vote: Proposal) -> Option<usize> {
        let existing_voters = self.for_round(vote.round).map(|votes| votes.voters_of(&vote.value));
        if existing_voters.is_some_and(|voters| voters.contains(acceptor)) {
            return None;
        }
        let votes = Rc::make_mut(&mut self.0).get_or_insert_with(vote.round, Tally::default);
        votes.insert(acceptor, vote.value);
        Some(votes.voters_of(&vote.value).len())
    }
}

impl Monitor {
    /// Initializes the monitor from all disks, in node order, without validating their contents.
    pub(crate) fn from_disks<'a>(
        disks: impl Iterator<Item = Option<&'a Disk>>,
        quorums: Quorums,
    ) -> Self {
        let mut history = Self { quorums, has_started: true, ..Self::default() };
        for (node, disk) in (0..).map(NodeId::new).zip(disks) {
            history.promised.push(disk.and_then(|disk| disk.promised));
            if let Some(vote) = disk.and_then(|disk| disk.last_vote) {
                history.proposed_values.insert(vote.value);
                history.record_vote(node, vote);
            }
        }
        history
    }

    /// Records one observation.
    pub fn record(
        &mut self,
        observation: &Observation<'_, FastPaxos>,
        cluster: &Cluster<'_, FastPaxos>,
    ) {
        self.changes = Unhashed::default();
        if !self.has_started {
            let disks = cluster.nodes().map(|node| cluster.image(node));
            let quorums = Quorums::new(cluster.parameters, cluster.len());
            // Keep requests that arrived before the first node started.
            let mut proposed_values = std::mem::take(&mut self.proposed_values);
            for vote in cluster.nodes().filter_map(|node| cluster.image(node)?.last_vote) {
                proposed_values.insert(vote.value);
            }
            *self = Self { proposed_values, ..Self::from_disks(disks, quorums) };
        }
        match *observation {
            Observation::Started { node }
            | Observation::Stepped { node }
            | Observation::Crashed { node } => self.read_promise(node, cluster),
            Observation::Durable { node } => {
                // Record a vote as soon as it is durable or has been sent in an Accepted message.
                if let Some(vote) = cluster.image(node).and_then(|disk| disk.last_vote) {
                    self.record_vote(node, vote);
                }
            }
            Observation::Sent { from, message: Message::Accepted { vote }, .. } => {
                self.record_vote(from, *vote);
            }
            Observation::Sent { from, message: Message::Promise { round, .. }, .. } => {
                let reported = self.reported_rounds.get_or_insert_with(from, || 0);
                *reported = round.number.max(*reported);
            }
            Observation::Requested { command, .. } => self.proposed_values.insert(*command),
            Observation::Delivered { delivery, .. } => {
                if let Some(value) = delivery.command() {
                    self.record_decision(value);
                }
            }
            Observation::Sent { .. } | Observation::Replied { .. } => {}
        }
    }

    fn read_promise(&mut self, node: NodeId, cluster: &Cluster<'_, FastPaxos>) {
        let current = cluster.durable(node).and_then(|disk| disk.promised);
        if let Some(promised) = self.promised.get_mut(node.index()) {
            self.changes.promise_decreased = current < *promised;
            *promised = current;
        }
    }

    fn record_vote(&mut self, acceptor: NodeId, vote: Proposal) {
        let Some(count) = self.votes.insert(acceptor, vote) else { return };
        self.changes.votes.push((acceptor, vote));
        if count == self.quorums.size_for(vote.round) {
            self.changes.chosen.push(vote);
            self.record_decision(vote.value);
        }
    }

    fn record_decision(&mut self, value: Command) {
        if !self.decided_values.contains(&value) {
            self.decided_values.push(value);
        }
    }

    /// CP(v, i) from the Fast Paxos paper: no value other than v has been or can be chosen in a
    /// round below i.
    ///
    /// By Observation 1, a value can be chosen in a round only if some quorum supports it. An
    /// acceptor supports the value if it voted for the value in that round, or if it has neither
    /// voted in that round nor promised a higher round.
    #[must_use]
    pub fn is_safe(&self, proposal: &Proposal) -> bool {
        let Proposal { round, value } = proposal;
        let mut unvoted_round = round.number.saturating_sub(1);
        for (earlier, votes) in self.votes.before(*round) {
            let quorum = self.quorums.size_for(earlier);
            let undecided_voters = self.possible_voter_count(earlier.number, votes.voters());
            let others = votes.iter().filter(|(other, _)| other != value);
            let max_votes = others.map(|(_, voters)| voters.len()).max().unwrap_or(0);
            if undecided_voters + max_votes >= quorum {
                return false;
            }
            unvoted_round -= u64::from(earlier.number == unvoted_round);
        }
        // Among the rounds without votes, only the highest needs to be checked, because an acceptor
        // that can no longer vote in it cannot vote in a lower round either.
        let quorum = self.quorums.classic.min(self.quorums.fast);
        unvoted_round == 0
            || self.possible_voter_count(unvoted_round, NodeSet::default()) < quorum.into()
    }

    /// The number of acceptors that can still vote in a round.
    fn possible_voter_count(&self, number: u64, voters: NodeSet) -> usize {
        let nodes = (0..).map(NodeId::new).zip(&self.promised);
        let undecided_voters = nodes.filter(|(node, promised)| {
            !voters.contains(*node) && promised.is_none_or(|promised| promised.number <= number)
        });
        undecided_voters.count()
    }
}

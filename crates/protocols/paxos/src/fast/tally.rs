//! The votes in one round, grouped by value.

use quorate_core::{Command, NodeId, NodeSet, SortedMap, StableHash};

/// The voters for each value in one round. In a fast round there may be several values.
#[derive(Clone, PartialEq, Eq, StableHash, Debug, Default)]
pub struct Tally(SortedMap<Command, NodeSet>);

impl Tally {
    /// Records a vote. Returns true if it is new.
    pub fn insert(&mut self, acceptor: NodeId, value: Command) -> bool {
        let voters = self.0.get_or_insert_with(value, NodeSet::default);
        let is_new = !voters.contains(acceptor);
        *voters = voters.with(acceptor);
        is_new
    }

    /// The voters for a value.
    #[must_use]
    pub fn voters_of(&self, value: &Command) -> NodeSet {
        self.0.get(value).copied().unwrap_or_default()
    }

    /// All voters.
    #[must_use]
    pub fn voters(&self) -> NodeSet {
        self.0.values().fold(NodeSet::default(), |all, voters| all.union(*voters))
    }

    /// Iterates over the values in ascending order, each with its voters.
    pub fn iter(&self) -> impl Iterator<Item = (Command, NodeSet)> {
        self.0.iter().copied()
    }

    /// The number of distinct values that received votes.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.0.len()
    }

    /// True if there are no votes.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The value with the most votes. In a tie, the lowest value wins.
    #[must_use]
    pub fn most_voted(&self) -> Option<(Command, NodeSet)> {
        self.0.iter().rev().copied().max_by_key(|(_, voters)| voters.len())
    }

    /// Returns only the votes cast by `acceptors`.
    #[must_use]
    pub fn restricted_to(&self, acceptors: NodeSet) -> Self {
        let votes = self.0.iter().flat_map(|(value, voters)| {
            voters.iter().filter(|node| acceptors.contains(*node)).map(|node| (node, *value))
        });
        votes.collect()
    }
}

impl FromIterator<(NodeId, Command)> for Tally {
    fn from_iter<I: IntoIterator<Item = (NodeId, Command)>>(votes: I) -> Self {
        let mut tally = Self::default();
        for (acceptor, value) in votes {
            tally.insert(acceptor, value);
        }
        tally
    }
}

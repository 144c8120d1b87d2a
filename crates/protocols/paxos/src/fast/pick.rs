//! The value selection rule, which uses a quorum's votes to determine the value to propose in a new
//! round.
//!
//! See Fast Paxos §3.1, Figure 2. In classic Paxos, all votes in a round are for the same value, so
//! the vote from the highest round determines the value. A fast round can have votes for several
//! values. For each of these values, the rule assumes that all acceptors outside the quorum voted
//! for it, and checks whether it would then have been chosen.

use quorate_core::{Command, NodeId, NodeSet, SortedMap, StableHash};

use super::message::Proposal;
use super::quorums::Quorums;
use super::round::Round;
use super::tally::Tally;

/// The result of applying the rule to one quorum. The notation follows Figure 2.
#[derive(Clone, PartialEq, Eq, StableHash, Debug)]
pub struct ValueSelection {
    /// Q: the acceptors that reported their votes.
    pub quorum: NodeSet,
    /// k: the highest round in which a member of Q voted.
    pub highest_round: Option<Round>,
    /// The votes that members of Q cast in round k. V is the set of their values.
    pub votes: Tally,
    /// The values that satisfy O4, meaning that they may have been chosen in round k.
    pub choosable_values: Vec<Command>,
}

impl ValueSelection {
    /// Applies the rule to the latest votes reported in promises.
    pub(super) fn from_promises(
        promises: &SortedMap<NodeId, Option<Proposal>>,
        quorums: Quorums,
    ) -> Self {
        let voted = || promises.iter().filter_map(|(node, vote)| Some((*node, (*vote)?)));
        let highest_round = voted().map(|(_, vote)| vote.round).max();
        let votes = voted().filter(|(_, vote)| Some(vote.round) == highest_round);
        let votes = votes.map(|(node, vote)| (node, vote.value)).collect();
        Self::new(promises.keys().copied().collect(), highest_round, votes, quorums)
    }

    /// Applies the rule to the votes of a fast round that had a collision. A vote in round i is
    /// equivalent to a promise for round i + 1 that reports this vote (Fast Paxos §3.2).
    pub(super) fn from_votes(
        quorum: NodeSet,
        round: Round,
        votes: &Tally,
        quorums: Quorums,
    ) -> Self {
        Self::new(quorum, Some(round), votes.restricted_to(quorum), quorums)
    }

    fn new(quorum: NodeSet, highest_round: Option<Round>, votes: Tally, quorums: Quorums) -> Self {
        // O4(w) holds if there is a k-quorum R such that every acceptor in both R and Q voted for
        // w. The largest candidate for R consists of w's voters and all acceptors outside Q, whose
        // votes are unknown.
        let unknown_vote_count = usize::from(quorums.nodes).saturating_sub(quorum.len());
        let quorum_size =
            highest_round.map_or(usize::MAX, |highest_round| quorums.size_for(highest_round));
        let may_be_chosen =
            |(_, voters): &(Command, NodeSet)| voters.len() + unknown_vote_count >= quorum_size;
        let choosable_values = votes.iter().filter(may_be_chosen).map(|(value, _)| value).collect();
        Self { quorum, highest_round, votes, choosable_values }
    }

    /// The value to propose in the new round, or `None` if there are no votes and any value is
    /// safe.
    ///
    /// If several values have votes and none could have been chosen, the paper allows any choice.
    /// This function picks the value with the most votes, so all nodes that use the same quorum
    /// agree.
    #[must_use]
    pub fn value(&self) -> Option<Command> {
        let only_value = if self.votes.len() == 1 { self.votes.most_voted() } else { None };
        let only_value = only_value.map(|(value, _)| value);
        only_value
            .or(self.choosable_values.first().copied())
            .or_else(|| Some(self.votes.most_voted()?.0))
    }

    /// The reason why [`Self::value`] selected its result.
    #[must_use]
    pub const fn reason(&self) -> SelectionReason {
        if !self.choosable_values.is_empty() {
            SelectionReason::MayBeChosen
        } else if self.votes.len() == 1 {
            SelectionReason::OnlyVotedValue
        } else {
            SelectionReason::Unconstrained
        }
    }
}

/// The reason for selecting a value. The variants are the cases of Figure 2.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SelectionReason {
    /// The value satisfies O4: it may have been chosen in round k.
    MayBeChosen,
    /// The value is the only member of V. It is selected even if it could not have been chosen in
    /// round k.
    OnlyVotedValue,
    /// Several values have votes, and none of them could have been chosen.
    Unconstrained,
}

#[cfg(test)]
mod tests {
    use quorate_core::random::{Purpose, Random, below};
    use quorate_core::{Key, Operation, Parameters, RequestId};
    use quorate_test_tiers::by_tier;

    use super::super::meta;
    use super::*;

    const FIRST_ROUND: Round = Round { number: 1, is_fast: true };

    fn value(letter: char) -> Command {
        let index = letter as u16 - 'x' as u16;
        let id = RequestId { client: NodeId::client(index), sequence: 1 };
        Command { id, operation: Operation::Set { key: Key::X, value: index.into() } }
    }

    fn quorums(nodes: usize) -> Quorums {
        Quorums::new(&Parameters::defaults(&meta::META), nodes)
    }

    /// Builds a tally from one letter per acceptor.
    fn tally(votes: &str) -> Tally {
        votes.chars().zip(0..).map(|(vote, index)| (NodeId::new(index), value(vote))).collect()
    }

    /// Applies the rule to `quorum`, whose members are numbered from 1.
    fn pick(votes: &str, quorum: [u16; 3], quorums: Quorums) -> ValueSelection {
        let quorum = quorum.into_iter().map(|index| NodeId::new(index - 1)).collect();
        ValueSelection::from_votes(quorum, FIRST_ROUND, &tally(votes), quorums)
    }

    #[test]
    fn three_to_two_split_forces_one_value_per_quorum() {
        for (quorum, expected_value) in
            [([3, 4, 5], 'y'), ([1, 3, 4], 'x'), ([1, 4, 5], 'y'), ([1, 2, 3], 'x')]
        {
            let pick = pick("xxxyy", quorum, quorums(5));
            assert_eq!(pick.choosable_values, [value(expected_value)], "{quorum:?}");
            assert_eq!(pick.value(), Some(value(expected_value)), "{quorum:?}");
        }
    }

    #[test]
    fn small_fast_quorum_allows_two_choosable_values() {
        let small = Quorums { fast: 3, ..quorums(5) };
        assert_eq!(pick("xxxyy", [3, 4, 5], small).choosable_values, [value('x'), value('y')]);
    }

    /// If all votes in round k are for one value, that value may have been carried over from an
    /// earlier round in which it was chosen. It must therefore be selected, even if it could not
    /// have been chosen in round k.
    #[test]
    fn only_voted_value_is_always_selected() {
        let without_votes = [(3, None), (4, None)].map(|(index, vote)| (NodeId::new(index), vote));
        let vote = Proposal { round: FIRST_ROUND, value: value('x') };
        let reports = [(NodeId::new(0), Some(vote))].into_iter().chain(without_votes).collect();
        let pick = ValueSelection::from_promises(&reports, quorums(5));
        assert!(pick.choosable_values.is_empty());
        assert_eq!(pick.value(), Some(value('x')));
    }

    #[test]
    fn only_highest_round_counts() {
        let later = Round { number: 3, is_fast: false };
        let vote = |round, letter| Some(Proposal { round, value: value(letter) });
        let reports = [vote(FIRST_ROUND, 'x'), vote(FIRST_ROUND, 'x'), vote(later, 'y')];
        let reports = (0..).map(NodeId::new).zip(reports).collect();
        assert_eq!(ValueSelection::from_promises(&reports, quorums(5)).value(), Some(value('y')));
        let no_votes = (0..3).map(|index| (NodeId::new(index), None)).collect();
        assert_eq!(ValueSelection::from_promises(&no_votes, quorums(5)).value(), None);
    }

    /// Compares the result with a literal implementation of O4, which enumerates all fast quorums.
    #[test]
    fn counting_matches_literal_observation_4() {
        let mut histogram = [0; 3];
        let runs = by_tier(400, 2_000);
        for seed in 0..runs {
            let random = Random::new(seed);
            let draw = |index, count| below(random.draw(Purpose::Choice, 0, 0, index), count);
            let nodes = 3 + draw(0, 5) as usize;
            let quorums = quorums(nodes);
            let letters = (1..=nodes as u64).map(|index| ['x', 'y', 'z'][draw(index, 3) as usize]);
            let votes = tally(&letters.collect::<String>());
            let members = draw(20, 1 << nodes) as u32;
            if members.count_ones() < u32::from(quorums.classic) {
                continue;
            }
            let set = |mask: u32| -> NodeSet {
                (0..nodes)
                    .filter(|index| mask >> index & 1 == 1)
                    .map(|index| NodeId::new(index as u16))
                    .collect()
            };
            let quorum = set(members);
            let fast = (0..1_u32 << nodes).filter(|mask| mask.count_ones() >= quorums.fast.into());
            let fast: Vec<NodeSet> = fast.map(|mask| set(mask & members)).collect();
            let quorum_votes = votes.restricted_to(quorum);
            let expected = quorum_votes
                .iter()
                .map(|(value, _)| value)
                .filter(|value| fast.iter().any(|inside| inside.is_subset(votes.voters_of(value))));
            let expected: Vec<Command> = expected.collect();
            assert_eq!(
                ValueSelection::from_votes(quorum, FIRST_ROUND, &votes, quorums).choosable_values,
                expected
            );
            histogram[expected.len()] += 1;
        }
        let [none, one, two] = histogram;
        assert!(
            none > runs / 20 && one > runs / 20 && two == 0,
            "unexpected distribution of choosable values: {histogram:?}"
        );
    }
}

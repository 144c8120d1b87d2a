//! The two safety conditions of `Voting.tla`, `SafeAt` and `ShowsSafeAt`.
//!
//! The specification quantifies over all quorums and all lower proposal numbers. This module uses
//! two optimizations. It counts acceptors instead of enumerating majority quorums, and it handles
//! all ballots without votes in a single check. The tests compare the results with a literal
//! implementation of the specification.

use quorate_core::{Command, NodeId};

use crate::basic::checks::monitor::{AcceptorMask, Vote, Votes, acceptor_mask};
use crate::basic::message::Proposal;
use crate::basic::number::ProposalId;

/// SafeAt(b, v) from `Voting.tla`: no other value has been or can be chosen in any ballot c < b.
/// For each c, there is a quorum whose members either voted for v in ballot c, or did not vote in
/// it and have promised a higher ballot.
///
/// If ballot c received no votes, a quorum must have promised a ballot above c. Checking the ballot
/// just below b therefore covers every ballot that received no votes.
pub(crate) fn safe_at(
    votes: &Votes,
    promised: &[Option<ProposalId>],
    quorum: usize,
    proposal: &Proposal,
) -> bool {
    let eligible = promised.iter().filter(|promised| **promised >= Some(proposal.id)).count();
    eligible >= quorum
        && votes.below(proposal.id).all(|(id, ballot)| {
            let all_voters: AcceptorMask =
                ballot.iter().fold(0, |all_voters, (_, voters)| all_voters | voters);
            let value_voters = ballot.iter().find(|(value, _)| *value == proposal.value);
            let value_voters = value_voters.map_or(0, |(_, voters)| *voters);
            let supports_value = |(index, promised): &(usize, &Option<ProposalId>)| {
                let member = acceptor_mask(NodeId::new(*index as u16));
                value_voters & member != 0 || (**promised > Some(id) && all_voters & member == 0)
            };
            promised.iter().enumerate().filter(supports_value).count() >= quorum
        })
}

/// ShowsSafeAt(Q, b, v) for some quorum Q: every member of Q has promised at least b. If any member
/// voted in a ballot below b, then v must be the value of the highest-numbered such vote.
///
/// Instead of enumerating quorums, this function considers only the acceptors that have promised at
/// least b. It tries each one as the source of the highest vote, and counts the acceptors whose
/// latest votes are no higher.
pub(crate) fn shows_safe_at(
    votes: &Votes,
    promised: &[Option<ProposalId>],
    quorum: usize,
    proposal: &Proposal,
) -> bool {
    let latest_vote = |acceptor: NodeId| {
        let voted = |(_, voters): &(Command, AcceptorMask)| voters & acceptor_mask(acceptor) != 0;
        votes.below(proposal.id).find(|(_, ballot)| ballot.iter().any(voted)).map(|(id, _)| id)
    };
    let eligible =
        promised.iter().enumerate().filter(|(_, promised)| **promised >= Some(proposal.id));
    let eligible: Vec<_> = eligible
        .map(|(index, _)| NodeId::new(index as u16))
        .map(|acceptor| (acceptor, latest_vote(acceptor)))
        .collect();
    eligible.iter().any(|(acceptor, highest_vote)| {
        let is_shown_safe = highest_vote.is_none_or(|id| {
            let proposal = Proposal { id, value: proposal.value };
            votes.contains(&Vote { acceptor: *acceptor, proposal })
        });
        is_shown_safe
            && eligible.iter().filter(|(_, other)| other <= highest_vote).count() >= quorum
    })
}

#[cfg(test)]
mod tests {
    use quorate_core::random::{Purpose, Random, below};
    use quorate_core::{Key, Operation, RequestId};
    use quorate_test_tiers::by_tier;

    use super::*;

    /// The acceptor state as in the specification: a set of votes and one promise per acceptor.
    struct State {
        acceptors: usize,
        votes: Vec<Vote>,
        promised: Vec<Option<ProposalId>>,
    }

    /// The number of distinct proposal numbers in a generated state. `number(0)` is the lowest.
    const NUMBERS: u64 = 5;

    fn number(index: u64) -> ProposalId {
        ProposalId { round: 1 + index / 2, node: NodeId::new((index % 2) as u16) }
    }

    fn value(index: u64) -> Command {
        let id = RequestId { client: NodeId::client(index as u16), sequence: 1 };
        Command { id, operation: Operation::Set { key: Key::X, value: index as i64 } }
    }

    impl State {
        /// Generates a random, possibly unreachable state. It uses only a few proposal numbers and
        /// values, so that conflicts are likely.
        fn generate(seed: u64) -> Self {
            let random = Random::new(seed);
            let generate = |subject, use_index, count| {
                below(random.draw(Purpose::Choice, 0, subject, use_index), count)
            };
            let acceptors = 1 + generate(0, 0, 5) as usize;
            let votes = (0..generate(0, 1, 9)).map(|index| Vote {
                acceptor: NodeId::new(generate(1, index, acceptors as u64) as u16),
                proposal: Proposal {
                    id: number(generate(2, index, NUMBERS)),
                    value: value(generate(3, index, 2)),
                },
            });
            let promised =
                (0..acceptors as u64).map(|index| match generate(4, index, NUMBERS + 2) {
                    0 => None,
                    drawn => Some(number(drawn - 1)),
                });
            Self { acceptors, votes: votes.collect(), promised: promised.collect() }
        }

        fn history(&self) -> Votes {
            let mut votes = Votes::default();
            for vote in &self.votes {
                votes.insert(vote);
            }
            votes
        }

        fn quorum(&self) -> usize {
            self.acceptors / 2 + 1
        }

        /// All quorums, as lists of members.
        fn quorums(&self) -> Vec<Vec<usize>> {
            let members =
                |mask: u32| (0..self.acceptors).filter(move |acceptor| mask >> acceptor & 1 == 1);
            let all = (0..1_u32 << self.acceptors).map(|mask| members(mask).collect());
            all.filter(|members: &Vec<usize>| members.len() >= self.quorum()).collect()
        }

        fn voted_for(&self, acceptor: usize, id: ProposalId, value: &Command) -> bool {
            self.votes.iter().any(|vote| {
                vote.acceptor.index() == acceptor
                    && vote.proposal.id == id
                    && vote.proposal.value == *value
            })
        }

        fn voted(&self, acceptor: usize, id: ProposalId) -> bool {
            self.votes
                .iter()
                .any(|vote| vote.acceptor.index() == acceptor && vote.proposal.id == id)
        }

        /// A literal implementation of SafeAt(b, v), with `NoneOtherChoosableAt` inlined. It also
        /// covers the unused numbers before and between the generated ones.
        fn safe_at(&self, proposal: &Proposal) -> bool {
            let between = |index| {
                let next = number(index);
                ProposalId { round: next.round - 1, node: NodeId::new(next.node.code() + 2) }
            };
            let numbers = (0..NUMBERS).flat_map(|index| [between(index), number(index)]);
            let mut below = numbers.filter(|id| *id < proposal.id);
            let quorums = self.quorums();
            below.all(|id| {
                quorums.iter().any(|quorum| {
                    quorum.iter().all(|acceptor| {
                        self.voted_for(*acceptor, id, &proposal.value)
                            || (self.promised[*acceptor] > Some(id) && !self.voted(*acceptor, id))
                    })
                })
            }) && quorums.iter().any(|quorum| {
                // Check the ballot just below b, which has no votes.
                quorum.iter().all(|acceptor| self.promised[*acceptor] >= Some(proposal.id))
            })
        }

        /// A literal implementation of ShowsSafeAt(Q, b, v) for some Q.
        fn shows_safe_at(&self, proposal: &Proposal) -> bool {
            self.quorums().iter().any(|quorum| {
                let has_promised = |acceptor: &usize| self.promised[*acceptor] >= Some(proposal.id);
                let in_quorum = |vote: &&Vote| quorum.contains(&vote.acceptor.index());
                let below = self.votes.iter().filter(in_quorum);
                let below: Vec<_> = below.filter(|vote| vote.proposal.id < proposal.id).collect();
                let highest_vote = below.iter().map(|vote| vote.proposal.id).max();
                let is_shown_safe = below.iter().any(|vote| {
                    Some(vote.proposal.id) == highest_vote && vote.proposal.value == proposal.value
                });
                quorum.iter().all(has_promised) && (highest_vote.is_none() || is_shown_safe)
            })
        }
    }

    /// Also checks that the generated states cover both outcomes of each condition.
    #[test]
    fn counting_matches_literal_specification() {
        let mut outcome_counts = [[0_u32; 2]; 2];
        let runs = by_tier(800, 4_000);
        for seed in 0..runs {
            let state = State::generate(seed);
            let votes = state.history();
            let quorum = state.quorum();
            for index in 0..NUMBERS {
                let proposal = Proposal { id: number(index), value: value(seed % 2) };
                let safe = safe_at(&votes, &state.promised, quorum, &proposal);
                assert_eq!(safe, state.safe_at(&proposal), "SafeAt, seed {seed}, {proposal:?}");
                let is_shown_safe = shows_safe_at(&votes, &state.promised, quorum, &proposal);
                let expected = state.shows_safe_at(&proposal);
                assert_eq!(is_shown_safe, expected, "ShowsSafeAt, seed {seed}, {proposal:?}");
                outcome_counts[0][usize::from(safe)] += 1;
                outcome_counts[1][usize::from(is_shown_safe)] += 1;
            }
        }
        assert!(
            outcome_counts.iter().flatten().all(|count| u64::from(*count) > runs / 8),
            "each outcome should be common: {outcome_counts:?}"
        );
    }
}

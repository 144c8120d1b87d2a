//! Classic and fast quorum sizes.

use quorate_core::{Cx, Parameters, Phrase, StableHash, majority, phrase};

use super::round::Round;
use super::settings::{QuorumSizing, Settings};
use super::{FastPaxos, bugs};

/// The quorum sizes for `nodes` acceptors.
///
/// A classic round tolerates F failed acceptors, and a fast round tolerates E. Any N − F acceptors
/// form a classic quorum, and any N − E form a fast quorum (Fast Paxos §3.4.1).
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug, Default)]
pub struct Quorums {
    /// N: the number of acceptors.
    pub nodes: u16,
    /// N − F: the size of a classic quorum.
    pub classic: u16,
    /// N − E: the size of a fast quorum.
    pub fast: u16,
}

impl Quorums {
    /// Loads the sizes at startup.
    pub(super) fn load(cx: &Cx<'_, FastPaxos>) -> Self {
        let mut quorums = Self::new(cx.parameters(), cx.nodes);
        if cx.bug(bugs::SMALL_FAST_QUORUMS) {
            quorums.fast = quorums.classic;
        }
        quorums
    }

    /// Computes the sizes from the settings.
    #[must_use]
    pub fn new(parameters: &Parameters, nodes: usize) -> Self {
        let Settings { sizes, f, e, .. } = Settings::of(parameters);
        let nodes = u16::try_from(nodes).unwrap_or(u16::MAX).max(1);
        let (f, e) = match sizes {
            QuorumSizing::Equal => (nodes.div_ceil(3) - 1, nodes.div_ceil(3) - 1),
            QuorumSizing::Custom => (f, e),
            QuorumSizing::Majority => (nodes.div_ceil(2) - 1, nodes / 4),
        };
        // Ensure F ≥ E, so that a fast quorum is never smaller than a classic one.
        let f = f.max(e);
        let [classic, fast] = [f, e].map(|failures| nodes.saturating_sub(failures).max(1));
        Self { nodes, classic, fast }
    }

    /// Quorum Requirement (a), N > 2F: any two quorums have an acceptor in common.
    const fn any_two_intersect(self) -> bool {
        2 * self.classic > self.nodes
    }

    /// Quorum Requirement (b), N > 2E + F: any quorum and any two fast quorums have an acceptor in
    /// common. Otherwise, a coordinator could find two values that may both have been chosen.
    const fn any_intersects_two_fast(self) -> bool {
        self.classic + 2 * self.fast > 2 * self.nodes
    }

    /// Returns the part of the Quorum Requirement that these sizes violate, if any.
    #[must_use]
    pub fn violated_requirement(self) -> Option<&'static Phrase<0>> {
        if !self.any_two_intersect() {
            return Some(phrase!("N > 2F, so that any two quorums have an acceptor in common"));
        }
        (!self.any_intersects_two_fast()).then_some(phrase!(
            "N > 2E + F, so that any three quorums intersect if two of them are fast"
        ))
    }

    /// The quorum size for `round`.
    #[must_use]
    pub const fn size_for(self, round: Round) -> usize {
        if round.is_fast { self.fast as usize } else { self.classic as usize }
    }

    /// The quorum sizes used to count votes. An injectable bug can reduce them.
    pub(super) fn effective(self, cx: &Cx<'_, FastPaxos>) -> Self {
        if cx.bug(bugs::MAJORITY_IS_FAST_QUORUM) {
            let fast = u16::try_from(majority(self.nodes.into())).unwrap_or(u16::MAX);
            return Self { fast, ..self };
        }
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fast::meta;

    fn quorums_with(sizes: QuorumSizing, f: u32, e: u32, nodes: usize) -> Quorums {
        let mut parameters = Parameters::defaults(&meta::META);
        for (id, value) in [("quorums", sizes as u32), ("f", f), ("e", e)] {
            quorate_protocol_harness::set(&mut parameters, &meta::META, id, value);
        }
        Quorums::new(&parameters, nodes)
    }

    /// Checks both sizing strategies of Fast Paxos §3.4.1 (maximum F, and E = F) for clusters of 3
    /// to 11 acceptors.
    #[test]
    fn quorum_sizes_match_paper() {
        let majorities = [(2, 3), (3, 3), (3, 4), (4, 5), (4, 6), (5, 6), (5, 7), (6, 8), (6, 9)];
        let equal = [3, 3, 4, 5, 5, 6, 7, 7, 8];
        for (nodes, (majority, equal)) in (3..).zip(majorities.into_iter().zip(equal)) {
            let sizes = |quorums| {
                let quorums = quorums_with(quorums, 0, 0, nodes);
                assert_eq!(quorums.violated_requirement(), None, "{nodes}");
                (quorums.classic, quorums.fast)
            };
            assert_eq!(sizes(QuorumSizing::Majority), majority, "{nodes}");
            assert_eq!(sizes(QuorumSizing::Equal), (equal, equal), "{nodes}");
        }
    }

    /// Checks both requirements by enumerating all sets of acceptors.
    #[test]
    fn counting_matches_literal_quorum_requirement() {
        let mut valid_count = 0;
        for nodes in 1..=6_u32 {
            for (f, e) in
                (0..nodes).flat_map(|classic| (0..=classic).map(move |fast| (classic, fast)))
            {
                let quorums = quorums_with(QuorumSizing::Custom, f, e, nodes as usize);
                let sets = |min_size: u16| {
                    (0..1_u32 << nodes).filter(move |set| set.count_ones() >= u32::from(min_size))
                };
                let any = || sets(quorums.classic);
                let any_two_intersect = any().all(|one| any().all(|other| one & other != 0));
                let intersects_two_fast = any().all(|one| {
                    let fast = || sets(quorums.fast);
                    fast().all(|two| fast().all(|three| one & two & three != 0))
                });
                assert_eq!(quorums.any_two_intersect(), any_two_intersect, "{quorums:?}");
                assert_eq!(quorums.any_intersects_two_fast(), intersects_two_fast, "{quorums:?}");
                valid_count += u32::from(any_two_intersect && intersects_two_fast);
            }
        }
        assert_eq!(valid_count, 17);
    }
}

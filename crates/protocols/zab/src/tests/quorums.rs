//! Quorum tests based on ZooKeeper's `QuorumMajorityTest` and `HierarchicalQuorumTest`, plus an
//! exhaustive check of a small hierarchy.

use quorate_core::{NodeId, NodeSet, Parameters, Protocol};

use crate::state::Zab;
use crate::state::quorum::Quorums;

fn quorums(nodes: usize, settings: &[(&str, u32)]) -> Quorums {
    let mut parameters = Parameters::defaults(Zab::META);
    for (id, value) in settings {
        quorate_protocol_harness::set(&mut parameters, Zab::META, id, *value);
    }
    Quorums::new(&parameters, nodes)
}

/// Builds a set from 1-based server numbers.
fn set(numbers: &[u16]) -> NodeSet {
    numbers.iter().map(|number| NodeId::new(number - 1)).collect()
}

#[test]
fn majority_counts_only_voters() {
    let five_voters = quorums(5, &[]);
    assert_eq!(
        [&[1, 2][..], &[1, 2, 6], &[1, 2, 3]].map(|servers| five_voters.is_quorum(set(servers))),
        [false, false, true]
    );
    let three_of_six = quorums(6, &[("observers", 3)]);
    assert!(!three_of_six.is_quorum(set(&[1, 4, 5, 6])));
    assert!(three_of_six.is_quorum(set(&[1, 2])));
}

#[test]
fn weighted_and_hierarchical_quorums() {
    let three_groups = quorums(9, &[("groups", 3)]);
    let sets: [&[u16]; 5] =
        [&[1, 2, 4, 5], &[1, 2, 3, 4, 7], &[1, 4, 7], &[1, 2, 3], &[1, 2, 3, 4, 5]];
    assert_eq!(
        sets.map(|servers| three_groups.is_quorum(set(servers))),
        [true, false, false, false, true]
    );

    let zero_weight_group = quorums(5, &[("groups", 2), ("weights", 11_100)]);
    let sets: [&[u16]; 4] = [&[1, 2], &[1], &[4, 5], &[1, 4, 5]];
    assert_eq!(
        sets.map(|servers| zero_weight_group.is_quorum(set(servers))),
        [true, false, false, false]
    );

    let two_groups = quorums(6, &[("groups", 2)]);
    assert_eq!(
        [set(&[1, 2]), set(&[1, 2, 4, 5])].map(|servers| two_groups.is_quorum(servers)),
        [false, true]
    );

    let weighted = quorums(3, &[("weights", 211)]);
    let sets: [&[u16]; 3] = [&[1], &[2, 3], &[1, 2]];
    assert_eq!(sets.map(|servers| weighted.is_quorum(set(servers))), [false, false, true]);
    assert!(quorums(3, &[("weights", 311)]).is_quorum(set(&[1])));

    let last_has_zero_weight = quorums(3, &[("weights", 11)]);
    let sets: [&[u16]; 3] = [&[1, 2], &[2, 3], &[1, 3]];
    assert_eq!(
        sets.map(|servers| last_has_zero_weight.is_quorum(set(servers))),
        [true, false, false]
    );

    let first_has_zero_weight = quorums(3, &[("weightless", 1), ("weights", 11)]);
    assert_eq!(
        sets.map(|servers| first_has_zero_weight.is_quorum(set(servers))),
        [false, true, false]
    );
    assert_eq!(
        sets.map(|servers| quorums(3, &[("weightless", 8)]).is_quorum(set(servers))),
        [false, true, true]
    );
}

#[test]
fn group_without_weight_is_not_counted() {
    let zero_weight_group = quorums(5, &[("groups", 2), ("weights", 11_100)]);
    let count = zero_weight_group.count(set(&[1, 2]));
    assert_eq!((count.present, count.needed, count.total), (1, 1, 1));
}

#[test]
fn hierarchical_quorums_intersect() {
    let three_groups = quorums(9, &[("groups", 3)]);
    let sets = (0..1_u16 << 9)
        .map(|bits| (0..9).filter(|index| bits >> index & 1 == 1).map(NodeId::new).collect());
    let all_quorums: Vec<NodeSet> = sets.filter(|set| three_groups.is_quorum(*set)).collect();
    assert_eq!((all_quorums.len(), all_quorums.iter().map(|set| set.len()).min()), (256, Some(4)));
    for one in &all_quorums {
        assert!(all_quorums.iter().all(|other| one.iter().any(|node| other.contains(node))));
    }
}

#[test]
fn min_quorum_size_accounts_for_groups_and_weights() {
    let three_groups = quorums(9, &[("groups", 3)]);
    assert_eq!(three_groups.min_quorum_size(NodeSet::default()), 4);
    assert_eq!(
        three_groups.min_quorum_size(set(&[1, 4, 7])),
        5,
        "two of the three groups each need a second server"
    );
    assert_eq!(
        three_groups.min_quorum_size(set(&[1, 2, 3, 4, 5])),
        4,
        "four of the five servers form a quorum"
    );
    assert_eq!(quorums(5, &[]).min_quorum_size(set(&[1, 2, 3, 4])), 3);
    assert_eq!(quorums(5, &[]).min_quorum_size(set(&[5])), 3);
    assert_eq!(
        quorums(3, &[("weights", 211)]).min_quorum_size(set(&[2])),
        2,
        "adding the server with weight 2 is enough"
    );
    assert_eq!(quorums(64, &[]).min_quorum_size(set(&[64])), 33);
}

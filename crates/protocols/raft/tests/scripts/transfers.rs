//! Leadership transfer (thesis §3.10) under repeated and conflicting commands.

use quorate_protocol_harness::{A, C};

use crate::cluster::Cluster;

#[test]
fn isolated_leader_steps_down_despite_frequent_transfers() {
    for targets in [["C", "C"], ["B", "C"], ["C", "A"]] {
        let mut cluster = Cluster::new("n3 Pcheckquorum-1");
        cluster.play("fire A election; 290; cut A-BC");
        for target in targets.iter().cycle().take(13) {
            cluster.play(&format!("order A transfer {target}; 70"));
        }
        assert_eq!(cluster.rule_count("LACKS_ANSWERS"), 1, "{targets:?}");
        assert_ne!(cluster.role(A), "leader", "{targets:?}");
    }
}

/// Based on etcd's `TestLeaderTransferSecondTransferToSameNode`.
#[test]
fn repeated_command_does_not_extend_transfer() {
    let mut cluster = Cluster::new("n3");
    cluster.play("fire A election; 290; crash C");
    for _ in 0..3 {
        cluster.play("order A transfer C; 140");
    }
    assert!(cluster.rule_count("TRANSFER_IN_PROGRESS") > 0);
    assert_eq!(cluster.rule_count("LEADS_ON"), 1);
}

/// Based on etcd's `TestLeaderTransferBack`.
#[test]
fn transfer_to_leader_cancels_pending_transfer() {
    let mut cluster = Cluster::with_leader("n3");
    cluster.play("crash C; order A transfer C; 50; order A transfer A; X A S1; 100");
    assert_eq!((cluster.leader(), cluster.responses()), (Some(A), vec![1]));
}

#[test]
fn new_transfer_replaces_pending_transfer() {
    let mut cluster = Cluster::with_leader("n3 Pcheckquorum-1");
    cluster.play("crash B; order A transfer B; order A transfer C; 100");
    assert_eq!(cluster.leader(), Some(C));
}

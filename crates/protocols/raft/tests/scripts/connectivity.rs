//! Partial connectivity scenarios from Howard and Abraham, "Raft does not Guarantee Liveness in the
//! face of Network Faults", 2020.

use quorate_protocol_harness::{A, violations};

use crate::RAFT;
use crate::cluster::Cluster;

/// Elects server C as leader, cuts the given links, and counts the successful elections in the next
/// ten seconds.
fn count_elections(settings: &str, cuts: &str) -> usize {
    let mut cluster = Cluster::new(settings);
    cluster.play("fire C election; 200").play(cuts).play("10000").rule_count("WINS_ELECTION") - 1
}

#[test]
fn partial_connectivity_i_outer_servers_depose_leaders_without_pre_vote() {
    let cuts = "cut D-ACE; cut E-AB";
    assert!(count_elections("n5", cuts) >= 10);
    assert_eq!(count_elections("n5 Pprevote-1", cuts), 0);
}

/// The servers are connected in a chain. No new entries are appended, so the servers at both ends
/// keep up-to-date logs and can still win elections.
#[test]
fn partial_connectivity_ii_leadership_bounces_along_a_chain_without_pre_vote() {
    assert!(count_elections("n3 Pnoop-0", "cut A-C") >= 3);
    assert_eq!(count_elections("n3 Pnoop-0 Pprevote-1", "cut A-C"), 0);
}

#[test]
fn partial_connectivity_iii_pre_vote_needs_check_quorum() {
    let faults = "~10.fire.D.election~300.crash.E~300.cut.D-AC~400.X.L.S1~9000.end";
    let play = |check_quorum| {
        RAFT.play(&format!("1.raft.n5.c1.w0.Pprevote-1.Pcheckquorum-{check_quorum}{faults}"))
    };
    assert_eq!(violations(&play(0)), ["Progress"]);
    assert_eq!(violations(&play(1)), [""; 0]);
}

#[test]
fn sticky_leader_survives_the_loss_of_one_link() {
    assert!(count_elections("n3 Pcheckquorum-1", "cut A-C") > 0);
    assert!(count_elections("n3 Psticky-1", "cut A-C") > 0);
    assert_eq!(count_elections("n3 Pcheckquorum-1 Psticky-1", "cut A-C"), 0);
}

#[test]
fn fixed_quorum_check_deposes_an_isolated_leader_within_two_minimum_timeouts() {
    for (fixed, is_leader) in [(0, true), (1, false)] {
        let settings = format!("n3 Pelectionmax-10000 Pcheckquorum-1 Pfixedcheck-{fixed}");
        let mut cluster = Cluster::new(&settings);
        cluster.play("fire A election; 200; cut A-BC; 300");
        assert_eq!(cluster.role(A) == "leader", is_leader, "{settings}");
    }
}

//! Membership changes (thesis §4), including the three counterexamples from Ongaro's 2015 post to
//! the raft-dev mailing list.

use quorate_protocol_harness::{A, B, C, D, violations};

use crate::cluster::Cluster;
use crate::{RAFT, terms};

/// The initial configuration is ABCD. Leader A appends a membership change while it can reach only
/// E. Server B wins the election in term 2 and appends a different change while it can reach only C
/// and F. Then A starts an election while it can reach D and E.
fn assert_2015_bug(first_change: &str, second_change: &str) {
    let play = |bug| {
        violations(&RAFT.play(&format!(
            "raft n6 c0 d10 k1 Pelectionmin-5000 Pelectionmax-10000 Pspares-2 {bug}
             10 fire A election
             100 cut AE-BCDF
             110 order A {first_change}
             200 fire B election
             215 block B-D
             230 order B {second_change}
             400 heal A-D
             500 fire A election
             525 end"
        )))
    };
    assert_eq!(play("Br17"), ["ConfigChain", "LeaderCompleteness"]);
    assert_eq!(play(""), [""; 0]);
}

#[test]
fn ongaro_2015_one_add_and_one_remove() {
    assert_2015_bug("add E", "remove D");
}

#[test]
fn ongaro_2015_two_adds() {
    assert_2015_bug("add E", "add F");
}

#[test]
fn ongaro_2015_two_removes() {
    assert_2015_bug("remove B", "remove A");
}

#[test]
fn joint_consensus_needs_both_majorities_for_commits_and_votes() {
    for (sides, has_quorum) in [("ADE-BC", false), ("ABC-DE", false), ("ABD-CE", true)] {
        let mut cluster = Cluster::with_leader("n5 Pspares-2 Pmembership-joint Pautoleave-0");
        cluster.play("order A add D; order A add E; order A remove B; order A remove C; 200");
        assert_eq!(cluster.configurations(D), ["ABC+ADE"]);
        cluster.play(&format!("cut {sides}; X A S1; 100; crash A; start A; fire A election; 50"));
        assert_eq!(
            (cluster.responses() == [1], cluster.leader().is_some()),
            (has_quorum, has_quorum)
        );
    }
}

#[test]
fn single_changes_add_first_and_remove_the_leader_last() {
    let mut cluster = Cluster::with_leader("n5 Pspares-2 Pnoop-0");
    cluster.play("order A add D; order A add E; order A remove A; order A remove B; 400");
    assert_eq!(cluster.configurations(C), ["ABCD", "ABCDE", "ACDE", "CDE"]);
}

#[test]
fn learner_replicates_but_neither_counts_nor_campaigns() {
    let mut cluster = Cluster::with_leader("n3");
    cluster.play("order A learner C; 100; crash B; X A S1; 100; fire C election; 5");
    assert_eq!(
        (cluster.role(C), cluster.disk(C).last_index(), cluster.commit_index(A)),
        ("learner", 3, 2)
    );
}

#[test]
fn lagging_server_is_not_promoted() {
    for fault in ["crash B", "delay A-B 100"] {
        let mut cluster = Cluster::new("n2 w50 Pspares-1");
        cluster.play(&format!("1000; {fault}; order A add B; 4000"));
        assert_eq!(
            (cluster.rule_count("GIVES_UP_CHANGE"), cluster.configurations(A).len()),
            (1, 0)
        );
    }
}

#[test]
fn configuration_applies_on_append_and_reverts_on_truncation() {
    let mut cluster = Cluster::with_leader("n5");
    assert_eq!(cluster.play("cut AB-CDE; order A remove B; 50").role(B), "non-member");
    assert_eq!(cluster.play("fire C election; 100; heal; 200").role(B), "follower");
    assert_eq!(cluster.rule_count("ROLLS_BACK"), 2);
}

/// Thesis §4.2.2: only server A has the entry that removes A from the cluster. B cannot win an
/// election without that entry, so A must still campaign.
#[test]
fn server_campaigns_until_its_removal_is_committed() {
    let mut cluster = Cluster::with_leader("n2 Pnoop-0");
    cluster.play("X A S1; 50; cut A-B; order A remove A; 20; crash A; start A; heal");
    cluster.play("fire A election; 200; fire B election; X B G; 50");
    assert_eq!((cluster.role(A), cluster.responses()), ("non-member", vec![1, 1]));
}

#[test]
fn removed_server_does_not_disrupt_cluster() {
    let mut cluster = Cluster::new("n4");
    cluster.play("fire A election; 100; cut D-ABC; order A remove D; 1000; heal; 3000");
    assert!(cluster.term(D) > 10);
    assert_eq!([A, B, C].map(|server| cluster.term(server)), [1; 3]);
}

/// A server that missed its removal has a high term, so its first response deposes the leader.
#[test]
fn deposed_leader_reports_the_change_that_it_drops() {
    let add_again = |settings: &str, commands: &[&str]| {
        let mut cluster = Cluster::new(&format!("n4 {settings}"));
        cluster.play("fire A election; 100; crash D; order A remove D; 400; start D; 1000");
        for command in commands {
            let leader = cluster.leader().expect("there should be a leader");
            cluster.play(&format!("order {leader} {command} D; 1500"));
        }
        (cluster.rule_count("DROPS_CHANGE"), cluster.configurations(B).pop().expect("a removal"))
    };
    assert_eq!(add_again("", &["add"]), (1, "ABC".to_owned()));
    // The two workarounds on the reference page.
    assert_eq!(add_again("", &["learner", "add"]), (0, "ABCD".to_owned()));
    assert_eq!(add_again("Pprevote-1", &["add"]), (0, "ABCD".to_owned()));
}

#[test]
fn deposed_leader_reports_only_the_commands_that_are_lost() {
    let joint = "n4 Pspares-1 Pmembership-joint Pautoleave-0";
    for (settings, steps, dropped) in [
        ("n3", "order A remove C; 5", [0, 0]),
        ("n4", "cut A-BCD; order A remove C; order A remove D; 5; heal", [1, 0]),
        (joint, "order A add D; 200", [0, 0]),
        (joint, "cut A-BC; order A add D; 100; order A leave; heal", [1, 0]),
        ("n3", "order A transfer B; 100; order B transfer A; 100", [0, 0]),
        ("n3", "crash C; X A S1; 50; order A transfer C", [0, 1]),
    ] {
        let mut cluster = Cluster::with_leader(settings);
        cluster.play(steps).play("fire B election; 100");
        assert!(cluster.rule_count("STEPS_DOWN") > 0, "{steps}");
        let counts = ["DROPS_CHANGE", "DROPS_TRANSFER"].map(|rule| cluster.rule_count(rule));
        assert_eq!(counts, dropped, "{steps}");
    }
}

#[test]
fn follower_under_repair_ignores_removed_server() {
    let mut cluster = Cluster::with_leader("n4 Pbackoff-naive");
    cluster.play("cut AB-CD; cut C-D; order A remove D; X A S1; X A S2; X A S3; 200; crash A");
    cluster.play("fire D election; heal B-C; fire B election; 55; heal; fire D election; 200");
    assert_eq!((cluster.leader(), cluster.term(C), cluster.commit_index(C)), (Some(B), 2, 6));
    assert_eq!(cluster.rule_count("AWAITS_LEASE"), 1);
}

/// Wiping a disk violates the `Order` property, so this test cannot use `Cluster`, which panics on
/// any violation.
#[test]
fn removed_and_wiped_server_can_rejoin() {
    for (command, role) in [("add", "follower"), ("learner", "learner")] {
        let run = RAFT.play(&format!(
            "raft n3 c1 w0 d10 k1 Pbatch-1 Ppipeline-1
             10 fire A election
             200 X A S1
             201 X A S2
             202 X A S3
             203 X A S4
             600 order A remove C
             800 crash C
             800 disk C wipe
             850 start C
             900 order A {command} C
             990 block A-C
             1030 heal
             9000 end"
        ));
        assert_eq!(terms(&run, A).len(), 7, "{command}: no-op, four writes, two configurations");
        assert_eq!((terms(&run, C), crate::role(&run, C)), (terms(&run, A), role), "{command}");
    }
}

#[test]
fn invalid_admin_commands_are_ignored() {
    let mut cluster = Cluster::with_leader("n2 Pspares-1");
    cluster.play("order A remove A; order A learner A; order A add A; order A remove B");
    cluster.play("order A leave; order B add B; order A transfer B; X A S1; 200");
    assert_eq!((cluster.configurations(A).len(), cluster.responses()), (0, vec![1]));
}

//! The interaction tests from the `testdata` directory of etcd-io/raft, reimplemented as scripts.
//! The tests keep their original names. In etcd, a configuration takes effect when it is applied.
//! In this implementation, it takes effect when it is appended.

use quorate_builtin_lessons::examples_of;
use quorate_protocol_harness::{A, B, C, D};

use crate::cluster::Cluster;
use crate::terms;

#[test]
fn campaign() {
    let cluster = Cluster::with_leader("n3");
    assert_eq!((cluster.leader(), cluster.rule_count("GRANTS_VOTE")), (Some(A), 2));
    assert_eq!(
        [A, B, C].map(|server| (cluster.term(server), cluster.commit_index(server))),
        [(1, 1); 3]
    );
}

#[test]
fn campaign_learner_must_vote() {
    let mut cluster = Cluster::with_leader("n3 Pspares-1");
    cluster.play("order A learner C; 100; order A add C; block A-C; 100; crash A");
    assert_eq!((cluster.role(C), cluster.commit_index(B)), ("learner", 3));
    cluster.play("fire B election; 150");
    assert_eq!(
        (cluster.leader(), cluster.role(C), cluster.commit_index(C)),
        (Some(B), "follower", 4)
    );
}

#[test]
fn prevote() {
    let mut cluster = Cluster::with_leader("n3 Pprevote-1");
    cluster.play("cut A-C; X A S1; 50; crash AB; start AB; heal; 20; fire C election; 50");
    assert_eq!(cluster.rule_count("REFUSES_STALE_LOG"), 2);
    assert_eq!([A, B, C].map(|server| cluster.term(server)), [1; 3]);
    cluster.play("fire B election; 50");
    assert_eq!((cluster.leader(), cluster.term(B)), (Some(B), 2));
}

#[test]
fn prevote_checkquorum() {
    let mut cluster = Cluster::with_leader("n3 Pprevote-1 Pcheckquorum-1 Pheartbeat-1000");
    cluster.play("fire B election; 50");
    assert_eq!((cluster.rule_count("HEARS_LEADER"), cluster.term(B)), (2, 1));
    cluster.play("fire C election; 25");
    assert_eq!((cluster.role(C), cluster.term(C)), ("candidate", 2));
}

/// The second part of `prevote_checkquorum`: the minimum election timeout has elapsed on B, but its
/// randomized timeout has not.
#[test]
fn prevote_checkquorum_after_the_minimum_election_timeout() {
    let settings = "n3 d10 k1 Pelectionmin-1000 Pelectionmax-10000 Pprevote-1 Pcheckquorum-1";
    // A heartbeat reaches C at 1,512 ms. If C has just started a pre-vote, the heartbeat cancels
    // it.
    for (time, granted, leader) in [(1_015, 0, A), (1_500, 1, A), (1_515, 1, C)] {
        let mut cluster = Cluster::new(settings);
        cluster.play("fire A election; 190");
        let before = cluster.rule_count("GRANTS_PRE_VOTE");
        cluster.play("block A-B").wait(time - 200);
        assert_eq!(cluster.role(B), "follower");
        cluster.play("fire C election; 100");
        assert_eq!(cluster.rule_count("GRANTS_PRE_VOTE") - before, granted, "at {time} ms");
        assert_eq!(cluster.leader(), Some(leader), "at {time} ms");
    }
}

/// A server with an active leader denies votes if `prevote` is enabled. In etcd, CheckQuorum
/// controls this behavior, as it does here with `sticky`.
#[test]
fn checkquorum() {
    let mut cluster = Cluster::with_leader("n3 Pcheckquorum-1");
    cluster.play("fire B election; 5; set prevote 1; 15; block BC-A");
    assert_eq!([A, B, C].map(|server| cluster.term(server)), [1, 2, 1]);
    cluster.play("fire A election; 100; fire A election; 10");
    assert_eq!((cluster.role(A), cluster.term(A)), ("follower", 1));
    cluster.play("heal; fire B election; 100");
    assert_eq!((cluster.leader(), cluster.term(A)), (Some(B), 3));
}

/// A heartbeat's `prevLogIndex` is the index of the last entry sent to the follower, so C can
/// advance its commit index even though its acknowledgments are lost.
#[test]
fn lagging_commit() {
    let mut cluster = Cluster::with_leader("n3 c2");
    cluster.play("block C-A; X A S1; Y A S2; 35");
    assert_eq!([A, C].map(|server| cluster.commit_index(server)), [3, 1]);
    assert_eq!(cluster.play("10").commit_index(C), 3);
}

#[test]
fn confchange_v1_remove_leader_stepdown() {
    let mut cluster = Cluster::with_leader("n3");
    cluster.play("cut A-C; order A remove A; X A S1; 100");
    assert_eq!(
        (cluster.role(A), cluster.commit_index(A), cluster.disk(B).last_index()),
        ("leader", 1, 3)
    );
    cluster.play("heal; 100; fire A election; 50");
    assert_eq!((cluster.role(A), cluster.term(A), cluster.responses()), ("non-member", 1, vec![1]));
}

#[test]
fn confchange_v2_replace_leader() {
    let mut cluster = Cluster::with_leader("n4 Pspares-1 Pmembership-joint Pautoleave-0");
    cluster.play("order A remove A; order A add D; 200; order A transfer D; 200");
    assert_eq!(cluster.configurations(D), ["ABC+BCD"]);
    cluster.play("order D leave; 100; fire A election; 50");
    assert_eq!(cluster.configurations(D), ["ABC+BCD", "BCD"]);
    assert_eq!((cluster.leader(), cluster.role(A)), (Some(D), "non-member"));
}

#[test]
fn confchange_v2_add_double_auto() {
    let mut cluster = Cluster::with_leader("n3 c2 Pspares-2 Pmembership-joint Psnapshot-1");
    cluster.play("set snapshot 0; order A add B; order A add C; 200");
    assert_eq!(cluster.rule_count("INSTALLS_SNAPSHOT"), 2);
    cluster.play("order A remove B; order A remove C; 30; X A S1; Y A S2; 200");
    assert_eq!(cluster.configurations(A), ["A+ABC", "ABC", "ABC+A", "A"]);
    assert_eq!(cluster.commit_index(A), 7);
}

#[test]
fn probe_and_replicate() {
    let example = examples_of("raft")
        .find(|example| example.id == "figure-7")
        .expect("the example should exist");
    let disks: Vec<_> = example.script().lines().filter(|line| line.contains("init")).collect();
    let cluster = Cluster::with_leader(&format!("n7\n{}", disks.join("\n")));
    assert_eq!((cluster.sent_count("vote-refused"), cluster.sent_count("rejected")), (2, 4));
    assert!(
        cluster.servers().iter().all(|server| cluster.disk(server).log() == cluster.disk(A).log())
    );
}

#[test]
fn snapshot_succeed_via_app_resp_behind() {
    let mut cluster = Cluster::with_leader("n3 Psnapshot-3");
    cluster.play("crash C; X A S1; X A S2; X A S3; 200; start C; 110");
    assert_eq!(
        (cluster.rule_count("SENDS_SNAPSHOT"), cluster.rule_count("INSTALLS_SNAPSHOT")),
        (1, 1)
    );
    assert_eq!((cluster.disk(C).compacted.index, cluster.commit_index(C)), (3, 4));
}

/// Three successive leaders each send server A a different entry for index 2 while A's disk is
/// stalled.
#[test]
fn async_storage_writes_append_aba_race() {
    let mut cluster = Cluster::with_leader("n7");
    cluster.play("disk A stall");
    for leader in [B, C, D] {
        let others = cluster.servers().without(A).without(leader);
        cluster.play(&format!("fire {leader} election; 15; block {leader}-{others}; 25"));
    }
    assert_eq!((terms(&cluster.run, A), cluster.disk(A).last_index()), (vec![1, 4], 1));
    cluster.play("heal D-EF; 200");
    assert_eq!(
        cluster.commit_index(D),
        1,
        "A must not count toward the quorum until its write is durable"
    );
    cluster.play("disk A ok; 100");
    assert_eq!((cluster.disk(A).term_at(2), cluster.commit_index(D)), (Some(4), 2));
}

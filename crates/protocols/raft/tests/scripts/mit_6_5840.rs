//! The test scenarios of MIT 6.5840 lab 3, reimplemented as scripts. The tests keep their original
//! names.

use quorate_core::random::{Purpose, Random, below};
use quorate_core::{NodeId, NodeSet};
use quorate_history_checker::Verdict;
use quorate_protocol_harness::{A, B, C, D};

use crate::cluster::{Cluster, linearizability};

const UNRELIABLE: &str = "l100 u50 d1-27";

/// Starts a cluster with the default timeouts and elects A.
fn cluster_with_leader(settings: &str) -> Cluster {
    let mut cluster = Cluster::new(settings);
    cluster.play("fire A election; 140");
    cluster
}

/// A deterministic random number generator. Each call returns a number below the given bound.
fn rng() -> impl FnMut(u64) -> u64 {
    let (random, mut count) = (Random::new(1), 0);
    move |bound| {
        count += 1;
        below(random.draw(Purpose::Choice, 0, 0, count), bound)
    }
}

impl Cluster {
    fn isolate(&mut self, server: NodeId) -> &mut Self {
        self.play(&format!("cut {server}-{}", self.servers().without(server)))
    }

    /// Sends `request_count` requests from client X, each of which increments a counter. Each
    /// request must return the next counter value within ten seconds.
    fn commit_increments(&mut self, request_count: usize) -> &mut Self {
        for _ in 0..request_count {
            let before = self.responses().len();
            self.play("X L A1");
            assert!(
                (0..200).any(|_| self.play("50").responses().len() > before),
                "the request was not committed within ten seconds"
            );
            assert_eq!(self.responses().last(), Some(&(before as i64 + 1)));
        }
        self
    }

    /// Clears all faults, then asserts that all servers commit the same log and that the client
    /// history is linearizable.
    fn assert_converges(&mut self) {
        self.play(&format!("heal; net loss 0; net tail 0; start {}; 2000", self.servers()));
        let last = self.commit_increments(1).play("3000").disk(A).last_id();
        for server in self.servers().iter() {
            assert_eq!(
                (self.disk(server).last_id(), self.commit_index(server)),
                (last, last.index)
            );
        }
        assert_eq!(linearizability(&self.run), Verdict::Yes);
    }
}

#[test]
fn initial_election_3a() {
    let mut cluster = Cluster::new("n3");
    assert!(cluster.play("1000").leader().is_some());
    let term = cluster.term(A);
    cluster.wait(2000);
    assert_eq!([A, B, C].map(|server| cluster.term(server)), [term; 3]);
}

#[test]
fn re_election_3a() {
    let mut cluster = cluster_with_leader("n3");
    let second_leader =
        cluster.isolate(A).play("1000").leader().expect("a leader should be elected");
    assert_ne!(second_leader, A);
    assert_eq!(cluster.play("heal; 500").role(A), "follower");
    assert_eq!(cluster.isolate(A).play(&format!("crash {second_leader}; 2000")).leader(), None);
    assert!(cluster.play("heal; 1000").leader().is_some());
}

#[test]
fn many_elections_3a() {
    let (mut cluster, mut draw) = (cluster_with_leader("n7"), rng());
    for _ in 0..10 {
        let cut: NodeSet = (0..3).map(|_| NodeId::new(draw(7) as u16)).collect();
        cluster.play(&format!("heal; cut {cut}-{}; 2000", cluster.servers().difference(cut)));
        let majority_side = cluster.servers().difference(cut).iter();
        assert_eq!(majority_side.filter(|server| cluster.role(*server) == "leader").count(), 1);
    }
}

#[test]
fn basic_agree_3b() {
    let mut cluster = cluster_with_leader("n3 Pnoop-0");
    for index in 1..=3 {
        cluster.commit_increments(1).wait(100);
        assert_eq!([A, B, C].map(|server| cluster.commit_index(server)), [index; 3]);
    }
}

/// Each message carries one entry, so the message count shows that each entry is sent to each
/// follower exactly once.
#[test]
fn rpc_bytes_3b() {
    assert_eq!(
        cluster_with_leader("n3 f1 Pnoop-0 Pbatch-1")
            .commit_increments(10)
            .sent_count("append-entries"),
        20
    );
}

#[test]
fn follower_failure_3b() {
    let mut cluster = cluster_with_leader("n3");
    cluster.commit_increments(1).isolate(B).commit_increments(2).isolate(C).play("X A S1; 2000");
    assert_eq!((cluster.disk(A).last_index(), cluster.commit_index(A)), (5, 4));
}

#[test]
fn leader_failure_3b() {
    let mut cluster = cluster_with_leader("n3");
    cluster.commit_increments(1).isolate(A).commit_increments(2).play("cut B-C; X L A1; 3000");
    assert_eq!(cluster.responses(), [1, 2, 3]);
}

#[test]
fn fail_agree_3b() {
    cluster_with_leader("n3")
        .commit_increments(1)
        .isolate(B)
        .commit_increments(4)
        .assert_converges();
}

#[test]
fn fail_no_agree_3b() {
    let mut cluster = cluster_with_leader("n5 Pnoop-0");
    assert_eq!(cluster.commit_increments(1).play("cut AB-CDE; X A S1 y; 2000").commit_index(A), 1);
    cluster.assert_converges();
    assert!((2..=3).contains(&cluster.commit_index(A)));
}

#[test]
fn concurrent_starts_3b() {
    let mut cluster = cluster_with_leader("n3 c5");
    cluster.play("Y A A1; Z A A2; X1 A A4; Y1 A A8; 200; X A G; 100");
    assert_eq!(cluster.responses(), [15]);
}

#[test]
fn rejoin_3b() {
    let mut cluster = cluster_with_leader("n3 c3");
    let second_leader = cluster
        .commit_increments(1)
        .isolate(A)
        .play("Y A S70; Z A S80")
        .commit_increments(1)
        .leader();
    cluster
        .play("heal")
        .isolate(second_leader.expect("a leader should be elected"))
        .commit_increments(1)
        .assert_converges();
    assert!(cluster.rule_count("CUTS_LOG") > 0);
}

#[test]
fn backup_3b() {
    let log = |terms: &[&str]| terms.iter().map(|term| term.repeat(50)).collect::<String>();
    let (first, second, third) = (log(&["-1"]), log(&["-2", "-2"]), log(&["-2", "-3"]));
    let disks = "ABCDE".chars().zip([&third, &first, &first, &second, &second]);
    let disks: String = disks.map(|(server, log)| format!("\n0 init {server} 1{log}_t3")).collect();
    let cluster = Cluster::with_leader(&format!("n5 Pbatch-128{disks}"));
    assert_eq!([B, D].map(|server| cluster.commit_index(server)), [102; 2]);
    assert_eq!(cluster.sent_count("rejected"), 4);
}

/// The MIT lab allows at most ten heartbeats per second.
#[test]
fn count_3b() {
    let rpc_count = |cluster: &Cluster| {
        cluster.sent_count("request-vote")
            + cluster.sent_count("append-entries")
            + cluster.sent_count("heartbeat")
    };
    let mut cluster = Cluster::new("n3 f1 Pheartbeat-100");
    let after_election = rpc_count(cluster.play("500"));
    let after_writes = rpc_count(cluster.play(&["X L A1"; 10].join(";")).play("800"));
    assert_eq!(cluster.responses().len(), 10);
    let after_idle = rpc_count(cluster.play("1000"));
    assert!(
        after_election <= 30
            && after_writes - after_election <= 42
            && after_idle - after_writes <= 60
    );
}

#[test]
fn persist_1_3c() {
    let mut cluster = cluster_with_leader("n3");
    for servers in ["ABC", "A", "B", "C"] {
        cluster.commit_increments(1).play(&format!("crash {servers}; start {servers}"));
    }
    cluster.assert_converges();
}

#[test]
fn persist_2_3c() {
    let mut cluster = cluster_with_leader("n5");
    for _ in 0..5 {
        cluster
            .commit_increments(1)
            .play("crash BC")
            .commit_increments(1)
            .play("crash ADE; start BC; 1000; start D");
        cluster.commit_increments(1).play("start AE");
    }
    cluster.assert_converges();
}

#[test]
fn persist_3_3c() {
    let mut cluster = cluster_with_leader("n3");
    cluster
        .commit_increments(1)
        .isolate(C)
        .commit_increments(1)
        .play("crash AB; heal; start A")
        .commit_increments(1)
        .assert_converges();
}

/// Leaders fail repeatedly, often before their no-op is committed.
fn figure_8(settings: &str, inject_fault: fn(&mut Cluster, NodeId)) {
    let (mut cluster, mut draw) = (cluster_with_leader(&format!("n5 {settings}")), rng());
    let mut failed = Vec::new();
    for round in 0..1000 {
        if round == 200 && !settings.is_empty() {
            cluster.play("net tail 300");
        }
        let max_wait = if draw(10) == 0 { 500 } else { 13 };
        cluster.wait(1 + draw(max_wait));
        if let Some(leader) = cluster.leader().filter(|leader| !failed.contains(leader)) {
            inject_fault(&mut cluster, leader);
            failed.push(leader);
        }
        if failed.len() > 2 {
            let recovered = failed.remove(draw(3) as usize);
            let others =
                cluster.servers().without(recovered).difference(failed.iter().copied().collect());
            cluster.play(&format!("start {recovered}; heal {recovered}-{others}"));
        }
    }
    assert!(cluster.rule_count("WINS_ELECTION") > 10 && cluster.rule_count("CUTS_LOG") > 0);
    cluster.assert_converges();
}

#[test]
fn figure_8_3c() {
    figure_8("", |cluster, leader| _ = cluster.isolate(leader).play(&format!("crash {leader}")));
}

#[test]
fn figure_8_unreliable_3c() {
    figure_8(UNRELIABLE, |cluster, leader| _ = cluster.isolate(leader));
}

#[test]
fn unreliable_agree_3c() {
    let mut cluster = cluster_with_leader(&format!("n5 c3 {UNRELIABLE}"));
    for _ in 0..50 {
        cluster.play("Y L A1 y; Z L A2 y").commit_increments(1);
    }
    cluster.assert_converges();
}

#[test]
fn reliable_and_unreliable_churn_3c() {
    for network in ["", UNRELIABLE] {
        let (mut cluster, mut draw) = (cluster_with_leader(&format!("n5 c3 {network}")), rng());
        for _ in 0..20 {
            let [cut, down, up] = [(); 3].map(|()| NodeId::new(draw(5) as u16));
            cluster.play("heal; Y L A1 y; Z L A1 y").isolate(cut);
            cluster.play(&format!("crash {down}; 300; start {up}; 400"));
        }
        cluster.assert_converges();
        assert_eq!(cluster.play("X L G y; 200").responses(), [1, 40]);
    }
}

/// Takes each server offline in turn for more than one snapshot interval. Returns the number of
/// snapshots installed.
fn count_snapshot_installs(network: &str, inject_fault: fn(&mut Cluster, NodeId)) -> usize {
    let mut cluster = cluster_with_leader(&format!("n3 Psnapshot-10 {network}"));
    for victim in [B, A, C] {
        inject_fault(&mut cluster, victim);
        cluster.commit_increments(15).play("heal; start ABC; 1000");
        assert!([A, B, C].iter().all(|server| cluster.disk(*server).log().len() <= 10));
    }
    cluster.assert_converges();
    cluster.rule_count("INSTALLS_SNAPSHOT")
}

#[test]
fn snapshot_basic_3d() {
    assert_eq!(count_snapshot_installs("f1", |_, _| {}), 0);
}

#[test]
fn snapshot_install_and_install_unreliable_3d() {
    for network in ["", UNRELIABLE] {
        assert!(
            count_snapshot_installs(network, |cluster, victim| _ = cluster.isolate(victim)) >= 3
        );
    }
}

#[test]
fn snapshot_install_crash_and_install_un_crash_3d() {
    for network in ["", UNRELIABLE] {
        assert!(
            count_snapshot_installs(network, |cluster, server| _ =
                cluster.play(&format!("crash {server}")))
                >= 3
        );
    }
}

#[test]
fn snapshot_all_crash_3d() {
    let mut cluster = cluster_with_leader("n3 Psnapshot-10");
    for _ in 0..5 {
        let before = cluster.commit_increments(12).play("100").commit_index(A);
        assert!(
            cluster.play("crash ABC; start ABC").commit_increments(1).play("100").commit_index(A)
                > before
        );
    }
}

#[test]
fn snapshot_init_3d() {
    let mut cluster = cluster_with_leader("n3 Psnapshot-10");
    cluster.commit_increments(11);
    for _ in 0..2 {
        assert_eq!(cluster.play("crash ABC; start ABC").commit_index(A), 10);
        cluster.commit_increments(1);
    }
}

//! Message-level tests of discovery and synchronization, based on ZooKeeper's `Zab1_0Test` and
//! `DIFFSyncTest`.

use quorate_core::{OperationResult, Outcome};

use super::*;
use crate::message::{HistorySummary, Repair, Synchronization};
use crate::settings::ReadMode;
use crate::state::Transaction;

const fn zxid(epoch: u32, counter: u32) -> Zxid {
    Zxid::new(epoch, counter)
}

fn transaction(epoch: u32, counter: u32) -> Transaction {
    let id = RequestId { client: NodeId::client(0), sequence: counter };
    let operation = Operation::Set { key: Key::X, value: counter.into() };
    Transaction { zxid: zxid(epoch, counter), command: Command { id, operation } }
}

/// Returns a three-server cluster in which server A has just sent FOLLOWERINFO to C.
fn cluster_with_learner(disk: &str, settings: &[(&str, u32)]) -> TestCluster {
    let mut servers = TestCluster::with_disks(&[disk, "", ""], settings);
    servers.cluster.queue.clear();
    for from in [B, C] {
        let state = if from == C { ServerState::Leading } else { ServerState::Following };
        servers.deliver(from, A, ballot(state, C, Zxid::new(0, 0), 1, 0));
    }
    servers
}

/// An empty DIFF.
fn empty_diff() -> Message {
    Message::Synchronize(Synchronization { repair: Repair::Keep, transactions: Vec::new() })
}

#[test]
fn learner_completes_handshake() {
    let mut servers = cluster_with_learner("", &[]);
    assert_eq!(servers.take_messages(A, C), [Message::LearnerInfo { accepted_epoch: 0 }]);
    servers.deliver(B, A, Message::LeaderInfo { epoch: 9 });
    assert_eq!(
        servers.disk(A).accepted_epoch,
        0,
        "A should ignore LEADERINFO from B, which is not its leader"
    );
    servers.deliver(C, A, Message::LeaderInfo { epoch: 1 });
    assert_eq!((servers.disk(A).accepted_epoch, servers.disk(A).current_epoch), (1, 0));
    let summary = HistorySummary { current_epoch: Some(0), last_zxid: Zxid::ZERO, log: None };
    assert_eq!(servers.take_messages(A, C), [Message::AckEpoch(summary)]);
    servers.deliver(C, A, empty_diff());
    servers.deliver(C, A, Message::NewLeader { epoch: 1 });
    assert_eq!(servers.disk(A).current_epoch, 1);
    assert_eq!(servers.take_messages(A, C), [Message::Ack { zxid: zxid(1, 0) }]);
    servers.deliver(C, A, Message::UpToDate { committed: Zxid::ZERO });
    assert_eq!(servers.leader_and_phase(A), Some((C, Phase::Broadcast)));
}

#[test]
fn new_epoch_exceeds_all_accepted_epochs() {
    for (disks, epoch) in [(["_a5", "", ""], 6), (["_a20", "_a5", ""], 21), (["", "_a5", "_a6"], 7)]
    {
        let mut servers = TestCluster::with_disks(&disks, &[]);
        servers.elect(&[A, B, C]);
        assert!(servers.is_leader(C));
        for server in [A, B, C] {
            assert_eq!(servers.disk(server).current_epoch, epoch, "{disks:?}");
        }
        servers.assert_no_violations();
    }
}

#[test]
fn current_epoch_waits_for_quorum() {
    let mut servers = TestCluster::new(3);
    servers.settle();
    servers.fire(A, Timer::FinalWait);
    servers.fire(C, Timer::FinalWait);
    while let Some(message) = servers.deliver_next(A, C) {
        assert!(!matches!(message, Message::AckEpoch(_)));
    }
    assert!(servers.is_leader(C));
    assert_eq!((servers.disk(C).accepted_epoch, servers.disk(C).current_epoch), (1, 0));
    let request = transaction(0, 1).command;
    servers.deliver(A, C, Message::Request(request));
    assert_eq!(servers.zxids(C), [], "the leader should not propose during discovery");
    servers.fire(C, Timer::Timeout);
    assert!(!servers.is_leader(C));
    assert_eq!(servers.disk(C).current_epoch, 0);
    assert_eq!(servers.leader_and_phase(A), Some((C, Phase::Discovery)));
    servers.cluster.deliver();
    assert_eq!(
        servers.leader_and_phase(A),
        None,
        "a leader that steps down should close its connections"
    );
}

#[test]
fn disconnected_learner_does_not_count() {
    let mut servers = TestCluster::new(3);
    servers.deliver(A, C, Message::LearnerInfo { accepted_epoch: 0 });
    servers.cluster.disconnect(A, C);
    servers.cluster.deliver();
    servers.cluster.deliver();
    servers.deliver(B, C, ballot(ServerState::Following, C, Zxid::new(0, 0), 1, 0));
    assert!(servers.is_leader(C));
    assert_eq!(servers.disk(C).accepted_epoch, 0, "no quorum has connected");
}

#[test]
fn leader_needs_responsive_synced_quorum() {
    let mut servers = TestCluster::new(3);
    servers.elect(&[A, C]);
    for _ in 0..2 * 5 {
        servers.fire(C, Timer::Ping);
        servers.cluster.queue.clear();
    }
    assert!(servers.is_leader(C), "syncLimit has not elapsed");
    servers.fire(C, Timer::Ping);
    assert!(!servers.is_leader(C));

    let mut servers = TestCluster::new(3);
    servers.elect(&[A, C]);
    servers.deliver(A, C, Message::LearnerInfo { accepted_epoch: 1 });
    servers.fire(C, Timer::Ping);
    assert!(!servers.is_leader(C), "A should not count toward the quorum until it resyncs");
}

/// Server B acknowledges a proposal from C, although only A is connected to C.
#[test]
fn ack_from_unconnected_server_is_ignored() {
    let mut servers = TestCluster::new(3);
    servers.elect(&[A, C]);
    servers.request_write(C, 1, 5);
    for (from, applied) in [(B, 0), (A, 1)] {
        servers.deliver(from, C, Message::Ack { zxid: zxid(1, 1) });
        assert_eq!(servers.server(C).applied_slot, applied);
    }
}

/// The client retries its request through a different server while the first proposal is
/// outstanding.
#[test]
fn outstanding_request_is_not_proposed_again() {
    let mut servers = TestCluster::new(3);
    servers.elect(&[A, B, C]);
    for server in [C, A] {
        servers.request_write(server, 1, 5);
        while servers.deliver_next(A, C).is_some() {}
    }
    assert_eq!(servers.zxids(C), [zxid(1, 1)]);
    servers.settle();
    servers.assert_no_violations();
}

/// Server A persists a proposal just before its connection fails, and B never receives the
/// proposal.
#[test]
fn reconnecting_learner_implicitly_acks_its_log() {
    let mut servers = TestCluster::new(3);
    servers.elect(&[A, B, C]);
    servers.request_write(C, 1, 5);
    servers.cluster.drop_messages(|queued| queued.to == B);
    servers.deliver_next(C, A);
    servers.cluster.disconnect(A, C);
    assert_eq!((servers.zxids(A), servers.server(C).applied_slot), (vec![zxid(1, 1)], 0));
    servers.settle();
    assert_eq!(servers.server(C).applied_slot, 1);
    servers.assert_no_violations();
}

/// The reply to `sync` is ordered after all earlier proposals, including those not yet committed.
#[test]
fn read_after_sync_waits_for_earlier_proposals() {
    let mut servers = TestCluster::with_disks(&["", "", ""], &[("reads", ReadMode::Synced as u32)]);
    servers.elect(&[A, B, C]);
    servers.request_write(C, 1, 5);
    let proposals = std::mem::take(&mut servers.cluster.queue);
    let id = RequestId { client: NodeId::client(1), sequence: 1 };
    servers.cluster.request(A, &Command { id, operation: Operation::Get { key: Key::X } });
    servers.settle();
    assert_eq!(servers.cluster.replies, []);
    servers.cluster.queue = proposals;
    servers.settle();
    let read = (A, id, Outcome::Done(OperationResult::Value(Some(5))));
    assert_eq!(servers.cluster.replies.last(), Some(&read));
    servers.assert_no_violations();
}

#[test]
fn previously_accepted_epoch_does_not_count() {
    let mut servers = cluster_with_learner("_a1_c0", &[]);
    servers.take_messages(A, C);
    servers.deliver(C, A, Message::LeaderInfo { epoch: 1 });
    let summary = HistorySummary { current_epoch: None, last_zxid: Zxid::ZERO, log: None };
    assert_eq!(servers.take_messages(A, C), [Message::AckEpoch(summary)]);

    let mut servers = cluster_with_learner("_a2_c0", &[]);
    servers.deliver(C, A, Message::LeaderInfo { epoch: 1 });
    assert_eq!(servers.leader_and_phase(A), None, "a lower epoch should be rejected");
}

#[test]
fn proposals_are_queued_until_up_to_date() {
    for proposal_first in [false, true] {
        let mut servers = cluster_with_learner("", &[]);
        servers.deliver(C, A, Message::LeaderInfo { epoch: 1 });
        servers.deliver(C, A, empty_diff());
        if proposal_first {
            servers.deliver(C, A, Message::Proposal(transaction(1, 1)));
        }
        servers.take_messages(A, C);
        servers.deliver(C, A, Message::NewLeader { epoch: 1 });
        if !proposal_first {
            servers.deliver(C, A, Message::Proposal(transaction(1, 1)));
        }
        assert_eq!(servers.take_messages(A, C), [Message::Ack { zxid: zxid(1, 0) }]);
        assert_eq!(servers.zxids(A), [], "proposals should not be logged before UPTODATE");
        servers.deliver(C, A, Message::UpToDate { committed: zxid(1, 1) });
        assert_eq!(servers.take_messages(A, C), [Message::Ack { zxid: zxid(1, 1) }]);
        assert_eq!((servers.zxids(A), servers.server(A).applied_slot), (vec![zxid(1, 1)], 1));
    }
}

#[test]
fn observer_applies_inform_without_acking() {
    let mut servers = TestCluster::with_disks(&["", "", ""], &[("observers", 1)]);
    servers.elect(&[A, B, C]);
    servers.fire(C, Timer::Notification);
    servers.settle();
    assert_eq!(servers.leader_and_phase(C), Some((B, Phase::Broadcast)));
    for (sequence, value) in [(1, 5), (2, 6)] {
        servers.request_write(A, sequence, value);
        while servers.cluster.deliver() {
            let is_from_observer = |queued: &QueuedMessage| queued.from == C;
            let acks = servers.cluster.queue.iter().filter(|queued| is_from_observer(queued));
            let is_ack = |queued: &QueuedMessage| {
                matches!(queued.message.downcast::<Zab>(), Some(Message::Ack { .. }))
            };
            assert_eq!(acks.filter(|queued| is_ack(queued)).count(), 0);
        }
    }
    assert_eq!(servers.zxids(C), [zxid(1, 1), zxid(1, 2)]);
    assert_eq!(servers.server(C).applied_slot, 2);
    servers.assert_no_violations();
}

#[test]
fn learner_that_pings_but_never_acks_is_dropped() {
    let mut servers = TestCluster::new(3);
    servers.elect(&[A, B, C]);
    assert!(servers.is_leader(C));
    servers.request_write(C, 1, 5);
    let is_proposal = |queued: &QueuedMessage| {
        queued.to == A && matches!(queued.message.downcast::<Zab>(), Some(Message::Proposal(_)))
    };
    servers.cluster.queue.retain(|queued| !is_proposal(queued));
    let mut pings = 0;
    // The learner is dropped, then reconnects and resynchronizes.
    while servers.disk(A).log.last() == Zxid::ZERO {
        servers.fire(C, Timer::Ping);
        // Drop COMMIT messages, which would reveal the missing proposal to the learner.
        let is_commit = |queued: &QueuedMessage| {
            queued.to == A
                && matches!(queued.message.downcast::<Zab>(), Some(Message::Commit { .. }))
        };
        while servers.cluster.deliver() {
            servers.cluster.queue.retain(|queued| !is_commit(queued));
        }
        pings += 1;
        assert!(pings <= 2 * 5 + 2, "the learner should be dropped soon after syncLimit elapses");
    }
}

#[test]
fn synchronized_follower_wins_next_election() {
    let mut servers = TestCluster::with_disks(&["1-1", "1-1-1", "1-1-1"], &[]);
    servers.elect(&[A, C]);
    assert_eq!(servers.leader_and_phase(A), Some((C, Phase::Broadcast)));
    servers.cluster.crash(C);
    servers.fire(A, Timer::Timeout);
    servers.fire(B, Timer::Notification);
    servers.elect(&[A, B]);
    assert!(servers.is_leader(A), "server A has the higher currentEpoch");
    for server in [A, B] {
        assert_eq!(servers.zxids(server), [zxid(1, 1), zxid(1, 2), zxid(1, 3)]);
    }
    servers.assert_no_violations();
}

/// The servers promise epoch 2, lose their disks, and then acknowledge a leader of epoch 1.
#[test]
fn monitor_reports_a_broken_promise() {
    let mut servers = TestCluster::with_disks(&["1", "1", "1"], &[]);
    servers.elect(&[A, B, C]);
    servers.assert_no_violations();
    for node in [A, B, C] {
        servers.cluster.crash(node);
        servers.cluster.set_initial_disk(node, std::rc::Rc::new(Disk::default()));
    }
    servers.cluster.start_all();
    servers.elect(&[A, B, C]);
    let is_reported = servers.cluster.findings.iter().any(|(id, finding)| {
        let Finding::Violated(text) = finding else { return false };
        let text = text.render(quorate_core::Language::English);
        *id == "Monotonicity" && text.ends_with("after promising epoch 2")
    });
    assert!(is_reported, "{:?}", servers.cluster.findings);
}

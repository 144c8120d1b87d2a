//! Single-server tests. Servers A, B and C are voters, and D is an observer.

use quorate_core::time::MILLISECOND;
use quorate_core::{Command, Effect, Input, Key, NodeId, Operation, Outcome};
use quorate_protocol_harness::{A, B, C, D, NodeHarness, write};

use super::ballot;
use crate::ServerState::{Following, Leading, Looking, Observing};
use crate::message::HistorySummary;
use crate::state::RoleState;
use crate::state::committed_log::CommittedLog;
use crate::{Message, Repair, Synchronization, Timer, Transaction, Zab, Zxid};

const FOLLOWER_INFO: Message = Message::LearnerInfo { accepted_epoch: 0 };
const VOTE_FOR_C: Message = ballot(Looking, C, Zxid::ZERO, 1, 0);

fn boot(me: NodeId, options: &str) -> NodeHarness<Zab> {
    NodeHarness::boot(me, &format!("n4 Pobservers-1 {options}"))
}

const fn ack_epoch(last_zxid: Zxid) -> Message {
    Message::AckEpoch(HistorySummary { current_epoch: Some(0), last_zxid, log: None })
}

const fn ack(counter: u32) -> Message {
    Message::Ack { zxid: Zxid::new(1, counter) }
}

/// Returns server C after it has proposed epoch 1 to B.
fn prospective_leader(options: &str) -> NodeHarness<Zab> {
    let mut server = boot(C, options);
    server.deliver(B, VOTE_FOR_C).fire(Timer::FinalWait).deliver(B, FOLLOWER_INFO);
    server
}

/// Returns server C after it has committed three writes, each acknowledged by B.
fn leader(options: &str) -> NodeHarness<Zab> {
    let mut server = prospective_leader(options);
    server.deliver(B, ack_epoch(Zxid::ZERO)).deliver(B, ack(0));
    for counter in 1..=3 {
        server.request(write(counter)).deliver(B, ack(counter));
    }
    server
}

/// Returns server A after it has received an empty DIFF from C.
fn learner() -> NodeHarness<Zab> {
    let mut server = boot(A, "");
    server
        .deliver(C, VOTE_FOR_C)
        .fire(Timer::FinalWait)
        .deliver(C, Message::LeaderInfo { epoch: 1 });
    let diff = Synchronization { repair: Repair::Keep, transactions: Vec::new() };
    server.deliver(C, Message::Synchronize(diff));
    server
}

/// Returns server A as a follower of C in the broadcast phase.
fn follower() -> NodeHarness<Zab> {
    let mut server = learner();
    server
        .deliver(C, Message::NewLeader { epoch: 1 })
        .deliver(C, Message::UpToDate { committed: Zxid::ZERO });
    server
}

#[test]
fn observer_receives_no_votes_or_proposals() {
    assert_eq!(boot(C, "").receivers(), [A, B]);
    let mut leader = leader("");
    leader.request(write(4));
    for (learner, expected) in [(A, vec![A]), (D, vec![])] {
        leader.deliver(learner, FOLLOWER_INFO).deliver(learner, ack_epoch(Zxid::ZERO));
        assert_eq!(
            leader.receivers_of(|message| matches!(message, Message::Proposal(_))),
            expected
        );
    }
}

#[test]
fn observer_reports_observing_state() {
    let notification = |state| ballot(state, C, Zxid::ZERO, 1, 1);
    let mut observer = boot(D, "");
    observer.deliver(B, notification(Following)).deliver(C, notification(Leading));
    assert_eq!(observer.deliver(A, VOTE_FOR_C).sent, [(A, notification(Observing))]);
}

#[test]
fn final_wait_is_canceled_when_quorum_is_lost() {
    let mut server = boot(C, "");
    assert!(server.deliver(B, VOTE_FOR_C).deadline(Timer::FinalWait).is_some());
    server.deliver(B, ballot(Looking, B, Zxid::ZERO, 2, 0));
    assert_eq!(server.deadline(Timer::FinalWait), None);
}

#[test]
fn joining_newer_round_reports_vote_change_only_if_vote_is_adopted() {
    for (candidate, is_adopted) in [(A, false), (B, false), (C, true)] {
        let mut server = boot(B, "");
        // Make B vote for A, which has a higher zxid. The new round must reset this vote.
        server.deliver(A, ballot(Looking, A, Zxid::new(0, 1), 1, 0));
        assert_eq!(server.state().vote.leader, Some(A));

        server.deliver(C, ballot(Looking, candidate, Zxid::ZERO, 2, 0));
        assert!(server.fired("JOINS_ROUND"), "{candidate}");
        assert_eq!(server.state().vote.leader, Some(if is_adopted { C } else { B }));
        assert_eq!(server.fired("CHANGES_VOTE_BY_SERVER"), is_adopted, "{candidate}");
    }
}

#[test]
fn follower_disconnects_pending_learners_except_leader() {
    let mut server = boot(A, "");
    server
        .deliver(B, FOLLOWER_INFO)
        .deliver(C, FOLLOWER_INFO)
        .deliver(C, VOTE_FOR_C)
        .fire(Timer::FinalWait);
    let disconnects = |node| {
        server
            .effects
            .iter()
            .any(|effect| matches!(effect, Effect::Disconnect { peer } if *peer == node))
    };
    assert_eq!([B, C].map(disconnects), [true, false]);
}

#[test]
fn ack_epoch_from_unconnected_learner_is_ignored() {
    let mut server = prospective_leader("");
    assert_eq!(server.deliver(A, ack_epoch(Zxid::ZERO)).disk().current_epoch, 0);
    assert_eq!(server.deliver(B, ack_epoch(Zxid::ZERO)).disk().current_epoch, 1);
}

#[test]
fn synchronization_begins_once() {
    let mut leader = leader("");
    assert_eq!(
        leader.deliver(A, FOLLOWER_INFO).deliver(A, ack_epoch(Zxid::ZERO)).receivers(),
        [A, A]
    );
    assert!(leader.deliver(C, Message::Persisted { epoch: 1 }).effects.is_empty());
}

/// The leader sends proposals without waiting for its own disk write. If the leader delayed the
/// DIFF until that write completed, later proposals would overtake the DIFF.
#[test]
fn late_learner_sync_does_not_wait_for_disk() {
    let mut leader = leader("");
    leader.deliver(A, FOLLOWER_INFO).deliver(A, ack_epoch(Zxid::ZERO));
    assert!(!leader.sent.is_empty() && !leader.effects.iter().any(Effect::waits_for_disk));
}

#[test]
fn diff_uses_disk_log_until_compacted() {
    let cases = [("", "SENDS_DIFF"), ("Pfromdisk-0", "SENDS_SNAP"), ("Psnapshot-2", "SENDS_SNAP")];
    for (options, rule) in cases {
        let mut leader = leader(&format!("Pmemory-1 {options}"));
        assert!(
            leader.deliver(A, FOLLOWER_INFO).deliver(A, ack_epoch(Zxid::new(1, 1))).fired(rule),
            "{options}"
        );
    }
}

#[test]
fn diff_transactions_need_no_acks() {
    let mut leader = leader("Psynclimit-2");
    leader.deliver(A, FOLLOWER_INFO).deliver(A, ack_epoch(Zxid::ZERO)).deliver(A, ack(0));
    for _ in 0..6 {
        assert_eq!(leader.fire(Timer::Ping).receivers(), [A, B]);
        leader.deliver(A, Message::Ping { round: 0 }).deliver(B, Message::Ping { round: 0 });
    }
}

#[test]
fn sync_waits_for_quorum_of_later_ping_replies() {
    let mut leader = leader("Preads-sync");
    leader.request(Command { operation: Operation::Get { key: Key::X }, ..write(4) });
    assert_eq!(leader.sent, [(B, Message::Ping { round: 1 })]);
    assert_eq!(leader.deliver(B, Message::Ping { round: 0 }).reply(), None);
    assert!(leader.deliver(B, Message::Ping { round: 1 }).reply().is_some());
}

#[test]
fn disconnect_cancels_only_that_learners_syncs() {
    let mut leader = leader("Preads-sync");
    leader.deliver(A, FOLLOWER_INFO).deliver(A, ack_epoch(Zxid::ZERO)).deliver(A, ack(0));
    leader.deliver(A, Message::Sync { request: write(4).id });
    leader.deliver(B, Message::Sync { request: write(5).id });
    leader.input(Input::Disconnected(A)).deliver(B, Message::Ping { round: 2 });
    assert_eq!(leader.sent, [(B, Message::SyncReply { request: write(5).id })]);
}

#[test]
fn sync_is_ignored_before_broadcast_phase() {
    let mut server = prospective_leader("");
    server.deliver(B, Message::Sync { request: write(1).id });
    assert_eq!(server.deliver(B, Message::Ping { round: 1 }).sent, []);
}

#[test]
fn leader_does_not_forward_or_redirect_to_itself() {
    let mut leader = leader("");
    assert!(leader.request(write(4)).fired("PROPOSES") && !leader.fired("FORWARDS"));
    leader.input(Input::Request(&write(5), &[Zxid::new(2, 1).to_u64()]));
    assert_eq!(leader.reply(), Some(Outcome::Redirect(None)));
}

#[test]
fn up_to_date_learner_persists_only_epoch() {
    let mut learner = learner();
    assert_eq!(learner.deliver(C, Message::NewLeader { epoch: 2 }).sent, []);
    assert_eq!(learner.deliver(C, Message::NewLeader { epoch: 1 }).writes, 1);
    assert_eq!(learner.deliver(C, Message::UpToDate { committed: Zxid::ZERO }).writes, 0);
}

#[test]
fn timeout_switches_from_init_limit_to_sync_limit() {
    for (mut server, limit) in [(learner(), 1_000), (follower(), 500)] {
        server.deliver(C, Message::Ping { round: 0 });
        assert_eq!(server.deadline(Timer::Timeout), Some(limit * MILLISECOND));
    }
}

#[test]
fn out_of_order_commit_closes_connection() {
    let mut follower = follower();
    follower.deliver(C, Message::Commit { zxid: Zxid::new(1, 2) });
    assert!(matches!(follower.state().role, RoleState::Looking(_)));
}

#[test]
fn committed_log_is_bounded_and_deduplicated() {
    let mut log = CommittedLog::default();
    for counter in [1, 2, 3, 4, 5, 4, 5] {
        log.push(Transaction { zxid: Zxid::new(1, counter), command: write(counter) }, 2);
    }
    assert_eq!(
        log.recent(9).iter().map(|transaction| transaction.zxid.counter).collect::<Vec<_>>(),
        [4, 5]
    );
}

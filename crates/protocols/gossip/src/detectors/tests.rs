//! Unit tests that drive a single node.

use quorate_core::Effect;
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_protocol_harness::{A, B, C, D, NodeHarness};

use super::{Counter, Heartbeats, Member, Message, Timer};

const FIRST_COUNTER: Counter = Counter { generation: 1, beat: 1 };

fn heartbeat(generation: u32, beat: u32) -> Message {
    Message::Gossip(vec![(B, Counter { generation, beat })])
}

/// Returns node A after it has received B's first heartbeat.
fn observer(options: &str) -> NodeHarness<Heartbeats> {
    let mut node = NodeHarness::boot(A, options);
    node.deliver(B, heartbeat(1, 1));
    node
}

fn member_b(node: &NodeHarness<Heartbeats>) -> &Member {
    node.state().members.get(&B).expect("B should be in the table")
}

#[test]
fn notifies_when_member_joins_or_recovers() {
    let has_notified = |node: &NodeHarness<_>| {
        node.effects.iter().any(|effect| matches!(effect, Effect::Deliver(_)))
    };
    let mut node = observer("n4");
    assert!(has_notified(&node) && node.fired("HEARS"));
    assert!(!has_notified(node.deliver(B, heartbeat(1, 2))));
    assert!(has_notified(node.fire(Timer::Fixed(B)).deliver(B, heartbeat(1, 3))));
}

#[test]
fn member_restart_clears_interval_window() {
    let mut node = observer("n4");
    node.clock = 100 * MILLISECOND;
    assert_eq!(member_b(node.deliver(B, heartbeat(1, 2))).window.len(), 1);
    assert_eq!(member_b(node.deliver(B, heartbeat(2, 1))).window.len(), 0);
}

#[test]
fn failed_member_stays_failed_after_local_pause() {
    let mut node = observer("n4");
    node.fire(Timer::Fixed(B)).clock = SECOND;
    assert!(node.fire(Timer::Round).fired("STOOD_STILL"));
    assert!(member_b(&node).has_failed);
    assert_eq!(node.deadline(Timer::Fixed(B)), None);
}

#[test]
fn early_cleanup_timer_keeps_member() {
    let mut node = observer("n4");
    assert!(member_b(node.fire(Timer::Fixed(B)).fire(Timer::Cleanup(B))).has_failed);
    assert!(node.deadline(Timer::Cleanup(B)).is_some());
}

#[test]
fn report_is_denied_or_confirmed() {
    let (subject, counter) = (B, FIRST_COUNTER);
    let report = || Message::Report { subject, counter };
    let mut node = observer("n4");
    assert_eq!(
        node.deliver(C, report()).sent,
        [],
        "a node should not vote unless it has timed out or received a newer heartbeat"
    );
    node.deliver(B, heartbeat(1, 2)).deliver(C, report());
    assert_eq!(
        node.sent,
        [(C, Message::Deny { subject, counter: Counter { beat: 2, ..FIRST_COUNTER } })]
    );
    node.fire(Timer::Fixed(B)).deliver(C, report());
    assert_eq!(node.sent, [(C, Message::Confirm { subject, counter })]);
}

#[test]
fn confirmations_count_toward_quorum() {
    let mut node = observer("n4 Pdetector-monitor Pquorum-3");
    node.fire(Timer::Fixed(B));
    for (from, has_failed) in [(C, false), (D, true)] {
        node.deliver(from, Message::Confirm { subject: B, counter: FIRST_COUNTER })
            .fire(Timer::Report(B));
        assert_eq!(member_b(&node).has_failed, has_failed);
    }
}

#[test]
fn quorum_detector_declares_no_failure_after_local_pause() {
    let mut node = observer("n4 Pdetector-monitor Pquorum-1");
    node.fire(Timer::Fixed(B)).clock = SECOND;
    assert!(!member_b(node.fire(Timer::Report(B))).has_failed);
}

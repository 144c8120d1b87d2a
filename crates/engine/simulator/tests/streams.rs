//! Tests that a stream connection either delivers each message exactly once and in order, or
//! reports a disconnect.

use std::collections::BTreeMap;

use proptest::prelude::*;
use quorate_core::{Key, NodeId, Operation, Tick, Transport};
use quorate_simulator::{
    Action, Detail, Event, EventKind, Group, HELD_MESSAGES_MAX, MessageId, NetworkChange, Packet,
    Record, Run, ScheduledAction, Setup, Timestamp,
};
use quorate_test_tiers::cases;

use crate::common::BEATS;

const A: NodeId = NodeId::new(0);
const B: NodeId = NodeId::new(1);
const C: NodeId = NodeId::new(2);

fn at(tick: Tick, action: Action) -> ScheduledAction {
    ScheduledAction { at: Timestamp::at(tick), action }
}

fn cut(tick: Tick, one_way: bool) -> ScheduledAction {
    at(tick, Action::Cut { left: Group::one(A), right: Group::one(B), one_way })
}

fn run(actions: &[ScheduledAction], end: Tick) -> Vec<Event> {
    run_over(Transport::Stream, actions, end).0
}

/// Returns the events of a run, and the number of messages that a partition holds at its end.
fn run_over(transport: Transport, actions: &[ScheduledAction], end: Tick) -> (Vec<Event>, usize) {
    let mut setup = Setup::new(BEATS, 7);
    setup.network.transport = transport;
    setup.network.delay = (1_000, 20_000);
    let mut run = Run::new(&setup, actions);
    let mut record = Record::new(Detail::All);
    assert!(run.run_until(Timestamp::at(end), 100_000, &mut record));
    (record.events.into(), run.world().in_flight().filter(|it| it.is_held).count())
}

/// Returns the times at which a node was notified of a disconnect from `peer`.
fn disconnect_times(events: &[Event], node: NodeId, peer: NodeId) -> Vec<Tick> {
    let is_disconnect = |event: &&Event| {
        event.location == Some(node)
            && matches!(event.kind, EventKind::Disconnected(other) if other == peer)
    };
    events.iter().filter(is_disconnect).map(|event| event.timestamp.tick).collect()
}

/// Asserts that the messages from each peer arrive with consecutive sequence numbers. A gap is
/// allowed only after a disconnect.
fn assert_no_gap(events: &[Event]) {
    let mut last_received: BTreeMap<(NodeId, NodeId), u32> = BTreeMap::new();
    for event in events {
        let Some(node) = event.location else { continue };
        match &event.kind {
            EventKind::Disconnected(peer) => {
                last_received.remove(&(node, *peer));
            }
            EventKind::Received { message, packet: Packet::Message(_), .. }
                if message.from != node =>
            {
                let before = last_received.insert((node, message.from), message.number);
                assert!(
                    before.is_none_or(|before| before + 1 == message.number),
                    "{node} at {}: {message} after {before:?}",
                    event.timestamp.tick
                );
            }
            EventKind::Received { packet: Packet::Request(..), .. } => {
                last_received.remove(&(node, B)); // The request makes the node disconnect from B.
            }
            EventKind::Action(Action::Crash(_)) => {
                last_received.retain(|(receiver, _), _| *receiver != node);
            }
            _ => {}
        }
    }
    assert!(last_received.len() > 2, "{last_received:?}");
}

#[test]
fn both_ends_are_notified_until_partition_heals() {
    for one_way in [false, true] {
        let heal = Action::Heal { left: Group::one(A), right: Group::one(B) };
        let events = run(&[cut(100_000, one_way), at(200_000, heal)], 400_000);
        assert_no_gap(&events);
        for (node, peer) in [(A, B), (B, A)] {
            let disconnect_times = disconnect_times(&events, node, peer);
            assert!(
                disconnect_times.len() > 3,
                "each failed connection attempt is reported: {disconnect_times:?}"
            );
            assert!(
                disconnect_times.iter().all(|tick| (100_000..=203_000).contains(tick)),
                "{disconnect_times:?}"
            );
        }
    }
}

#[test]
fn restarted_node_gets_no_stale_notification() {
    let group = || Group::one(A);
    let actions = [at(100_000, Action::Crash(group())), at(100_000, Action::Start(group()))];
    let events = run(&actions, 300_000);
    assert_no_gap(&events);
    assert_eq!(disconnect_times(&events, A, B), [0; 0]);
    assert_eq!(disconnect_times(&events, B, A).len(), 1);
}

#[test]
fn closing_connection_notifies_only_the_peer() {
    let operation = Operation::Cas { key: Key::X, expected: 0, value: 0 };
    let disconnect = Action::Request { client: NodeId::client(0), to: Some(A), operation };
    let events = run(&[at(100_000, disconnect)], 300_000);
    assert_no_gap(&events);
    assert_eq!(
        (disconnect_times(&events, A, B).len(), disconnect_times(&events, B, A).len()),
        (0, 1)
    );
}

#[test]
fn message_actions_preserve_stream_order() {
    let message = MessageId { from: C, to: B, number: 5, copy: 0 };
    let sent = |event: &Event| event.sent.iter().any(|sent| sent.message == message);
    let sent_at = run(&[], 300_000)
        .iter()
        .find(|event| sent(event))
        .expect("the message should be sent")
        .timestamp
        .tick
        + 1;
    let dropped = run(&[at(sent_at, Action::Drop(message))], 300_000);
    assert_no_gap(&dropped);
    assert_eq!(
        (disconnect_times(&dropped, B, C).len(), disconnect_times(&dropped, C, B).len()),
        (1, 1)
    );
    for action in [Action::DelayMessage(message, 80_000), Action::DeliverNow(message)] {
        let events = run(&[at(sent_at, action)], 400_000);
        assert_no_gap(&events);
        assert_eq!(disconnect_times(&events, B, C), [0; 0]);
    }
    let copied = run(&[at(sent_at, Action::Duplicate(message))], 300_000);
    assert_no_gap(&copied);
    assert!(
        copied.iter().any(|event| event.rejection.is_some()),
        "duplicating a stream message should be rejected"
    );
}

/// Returns the times at which A or B received a message from the other.
fn arrival_times(events: &[Event]) -> Vec<Tick> {
    let is_arrival = |event: &&Event| {
        matches!(event.kind, EventKind::Received { message, .. }
            if [(A, B), (B, A)].contains(&(message.from, message.to)))
    };
    events.iter().filter(is_arrival).map(|event| event.timestamp.tick).collect()
}

#[test]
fn tcp_holds_messages_until_the_partition_heals() {
    let undisturbed = arrival_times(&run(&[], 400_000)).len();
    let manual =
        |from, to| vec![at(from, Action::SetManual(true)), at(to, Action::SetManual(false))];
    for one_way in [false, true] {
        for extra in [vec![], manual(99_999, 150_000), manual(150_000, 200_001)] {
            let mut actions = vec![cut(100_000, one_way), at(200_000, Action::HealAll)];
            actions.extend(extra.iter().cloned());
            let (events, held) = run_over(Transport::Tcp, &actions, 400_000);
            assert_no_gap(&events);
            let arrivals = arrival_times(&events);
            assert!(arrivals.iter().all(|tick| !(100_000..=200_000).contains(tick)));
            assert!(!events.iter().any(|event| matches!(event.kind, EventKind::Disconnected(_))));
            assert_eq!(held, 0);
            // Manual delivery suspends the timers, so the nodes send fewer messages.
            if extra.is_empty() {
                assert_eq!(arrivals.len(), undisturbed);
            }
        }
    }
}

#[test]
fn tcp_reports_a_close_or_crash_only_after_the_partition_heals() {
    let operation = Operation::Cas { key: Key::X, expected: 0, value: 0 };
    let close = Action::Request { client: NodeId::client(0), to: Some(A), operation };
    for action in [close, Action::Crash(Group::one(A))] {
        let actions = [cut(100_000, false), at(150_000, action), at(300_000, Action::HealAll)];
        let (events, _) = run_over(Transport::Tcp, &actions, 400_000);
        assert_eq!(disconnect_times(&events, B, A).first(), Some(&301_000));
        assert_eq!(disconnect_times(&events, A, B), [0; 0]);
    }
}

#[test]
fn tcp_behaves_like_a_stream_without_a_partition() {
    let actions = [at(100_000, Action::Crash(Group::one(A)))];
    let (events, _) = run_over(Transport::Tcp, &actions, 200_000);
    assert_eq!(disconnect_times(&events, B, A).first(), Some(&101_000));
    assert_eq!(format!("{events:?}"), format!("{:?}", run(&actions, 200_000)));
}

#[test]
fn tcp_times_out_when_it_holds_too_many_messages() {
    let (events, held) = run_over(Transport::Tcp, &[cut(100_000, false)], 12_000_000);
    assert!((1..=HELD_MESSAGES_MAX).contains(&held), "{held}");
    assert!(disconnect_times(&events, A, B).len() + disconnect_times(&events, B, A).len() > 0);
}

#[test]
fn no_message_crosses_a_partition_when_the_transport_changes() {
    for other in [Transport::Datagram, Transport::Stream] {
        for (before, after) in [(Transport::Tcp, other), (other, Transport::Tcp)] {
            let switch = Action::SetNetwork(NetworkChange::Transport(after));
            let actions = [cut(100_000, false), at(100_001, switch)];
            let (events, held) = run_over(before, &actions, 300_000);
            assert!(arrival_times(&events).iter().all(|tick| *tick < 100_000));
            assert_eq!(held > 0, after == Transport::Tcp);
        }
    }
}

#[test]
fn held_message_cannot_be_delivered_by_an_action() {
    let message = MessageId { from: A, to: B, number: 1, copy: 0 };
    let actions = [cut(0, false), at(100_000, Action::DeliverNow(message))];
    let (events, _) = run_over(Transport::Tcp, &actions, 200_000);
    assert_eq!(arrival_times(&events), [0; 0]);
    assert!(events.iter().any(|event| event.rejection.is_some()));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(cases(50, 200)))]

    #[test]
    fn messages_are_never_lost_silently_for_any_seed(
        inputs in prop::collection::vec((0_u64..400_000, 0_usize..9, 0_u16..3, 0_u16..3), 0..14)
    ) {
        let mut actions: Vec<_> = inputs
            .into_iter()
            .map(|(tick, kind, one, other)| {
                let (one, other) = (NodeId::new(one), NodeId::new(other));
                let (left, right) = (Group::one(one), Group::one(other));
                let action = match kind {
                    0 => Action::Crash(left),
                    1 | 2 => Action::Start(left),
                    3 => Action::Cut { left, right, one_way: false },
                    4 => Action::Cut { left, right, one_way: true },
                    5 => Action::Pause(left),
                    6 => Action::Resume(left),
                    7 => Action::NotifyDisconnect { node: one, peer: other },
                    _ => Action::HealAll,
                };
                at(tick, action)
            })
            .collect();
        let all = Group::new([A, B, C]);
        actions.push(at(400_000, Action::HealAll));
        actions.push(at(400_000, Action::Resume(all.clone())));
        actions.push(at(400_000, Action::Start(all)));
        for transport in [Transport::Stream, Transport::Tcp] {
            let (events, held) = run_over(transport, &actions, 600_000);
            assert_no_gap(&events);
            assert_eq!(held, 0);
        }
    }
}

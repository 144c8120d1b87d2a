//! Tests for client retries.

use quorate_core::{Key, Language, NodeId, Operation, Tick};
use quorate_simulator::{
    Action, Detail, Event, EventKind, Group, MessageId, NetworkChange, Packet, Record, Run,
    ScheduledAction, Setup, Timeline, Timestamp,
};

use crate::common::BEATS;

const A: NodeId = NodeId::new(0);
const B: NodeId = NodeId::new(1);
const C: NodeId = NodeId::new(2);
const X: NodeId = NodeId::client(0);

fn at(tick: Tick, action: Action) -> ScheduledAction {
    ScheduledAction { at: Timestamp::at(tick), action }
}

/// Returns actions that set the network delay to 200 ms and make client X send a request at 10 ms.
fn slow_request(to: Option<NodeId>) -> [ScheduledAction; 2] {
    let slow = Action::SetNetwork(NetworkChange::Delay(200_000, 200_000));
    let operation = Operation::Set { key: Key::X, value: 1 };
    [at(10_000, slow), at(10_000, Action::Request { client: X, to, operation })]
}

fn retry_at(tick: Tick, to: Option<NodeId>) -> ScheduledAction {
    at(tick, Action::Retry { client: X, to })
}

fn run(actions: &[ScheduledAction], end: Tick) -> (Run, Record) {
    let mut run = Run::new(&Setup::new(BEATS, 7), actions);
    let mut record = Record::new(Detail::All);
    assert!(run.run_until(Timestamp::at(end), 1_000_000, &mut record));
    (run, record)
}

/// Returns the requests sent by client X as (send time, recipient, sequence number).
fn requests_sent(record: &Record) -> Vec<(Tick, NodeId, u32)> {
    let requests_in = |event: &Event| {
        let tick = event.timestamp.tick;
        let sent = event.sent.iter().filter_map(move |sent| match &sent.packet {
            Packet::Request(request) => Some((tick, sent.message.to, request.command.id.sequence)),
            Packet::Message(_) | Packet::Reply(..) => None,
        });
        sent.collect::<Vec<_>>()
    };
    record.events.iter().flat_map(requests_in).collect()
}

fn pending_target(run: &Run) -> Option<NodeId> {
    run.world().client(X).and_then(quorate_simulator::Client::pending_request).map(|(_, node)| node)
}

#[test]
fn retry_goes_to_next_or_specified_node() {
    let request = slow_request(None);
    let (before, record) = run(&request, 30_000);
    let first = pending_target(&before).expect("X has a pending request");
    let next = NodeId::new((first.index() as u16 + 1) % 3);
    assert_eq!(requests_sent(&record), [(10_000, first, 1)]);
    for (to, expected) in [(None, next), (Some(A), A), (Some(B), B), (Some(C), C)] {
        let (after, record) = run(&[request.as_slice(), &[retry_at(20_000, to)]].concat(), 30_000);
        assert_eq!(requests_sent(&record), [(10_000, first, 1), (20_000, expected, 1)], "{to:?}");
        assert_eq!(pending_target(&after), Some(expected));
        let operations = after.world().client(X).expect("client X should exist").operations();
        assert_eq!(operations.len(), 1, "retries do not create new operations");
    }
}

#[test]
fn pinned_retry_keeps_its_node_by_default() {
    let request = slow_request(Some(B));
    for (to, expected) in [(None, B), (Some(C), C)] {
        let (_, record) = run(&[request.as_slice(), &[retry_at(20_000, to)]].concat(), 30_000);
        assert_eq!(requests_sent(&record), [(10_000, B, 1), (20_000, expected, 1)]);
    }
}

/// The first response to either attempt completes the request.
#[test]
fn retry_resets_timeout_and_completes_once() {
    let (_, baseline) = run(&slow_request(None), 20_000_000);
    let first_timeout = |record: &Record| {
        let mut events = record.events.iter();
        events.find(|it| matches!(it.kind, EventKind::ClientTimeout)).map(|it| it.timestamp.tick)
    };
    // All nodes are paused, so none responds.
    let pause = at(10_000, Action::Pause(Group::new([A, B, C])));
    let paused = [slow_request(None).as_slice(), std::slice::from_ref(&pause)].concat();
    let timeout =
        first_timeout(&run(&paused, 20_000_000).1).expect("the request times out") - 10_000;
    let retried = [paused.as_slice(), &[retry_at(400_000, Some(C))]].concat();
    let timeout_time = first_timeout(&run(&retried, 20_000_000).1);
    assert_eq!(timeout_time, Some(400_000 + timeout));
    let with_retry = [slow_request(None).as_slice(), &[retry_at(20_000, None)]].concat();
    let (after, record) = run(&with_retry, 20_000_000);
    for record in [&baseline, &record] {
        assert_eq!(first_timeout(record), None, "the response arrives before the timeout");
    }
    let operations = after.world().client(X).expect("client X should exist").operations();
    assert!(operations.iter().all(|operation| operation.returned.is_some()));
    assert_eq!((operations.len(), pending_target(&after)), (1, None));
}

#[test]
fn retry_without_pending_request_is_rejected() {
    let (_, baseline) = run(&[], 100_000);
    let (after, record) = run(&[retry_at(50_000, Some(A)), retry_at(60_000, None)], 100_000);
    assert_eq!(requests_sent(&record), []);
    assert_eq!(pending_target(&after), None);
    let is_retry = |event: &&Event| matches!(event.kind, EventKind::Action(Action::Retry { .. }));
    let rejections: Vec<_> = record.events.iter().filter(is_retry).map(|it| it.rejection).collect();
    assert_eq!(rejections.len(), 2);
    for reason in rejections {
        let reason = reason.expect("the retry should have a rejection reason");
        assert!(reason.render(Language::English).contains("has no pending request"));
    }
    let other_events: Vec<_> = record.events.iter().filter(|it| !is_retry(it)).collect();
    assert_eq!(
        other_events.len(),
        baseline.events.len(),
        "rejected retries should not cause other events"
    );
    assert!(other_events.iter().zip(&baseline.events).all(|(one, other)| {
        (one.timestamp.tick, one.location) == (other.timestamp.tick, other.location)
    }));
}

/// Covers an unknown node, an unknown client, and swapped node and client IDs.
#[test]
fn retry_with_invalid_id_has_no_effect() {
    let request = slow_request(None);
    let unknown = NodeId::new(9);
    let invalid = [(X, Some(unknown)), (X, Some(X)), (NodeId::client(9), None), (A, Some(B))];
    for (client, to) in invalid {
        let retry = at(20_000, Action::Retry { client, to });
        let (_, record) = run(&[request.as_slice(), &[retry]].concat(), 30_000);
        assert_eq!(requests_sent(&record).len(), 1, "{client} {to:?}");
    }
}

/// Returns the send and arrival times of the messages between nodes.
fn message_times(record: &Record) -> Vec<(MessageId, Tick, Tick)> {
    let sent = |event: &Event| {
        let tick = event.timestamp.tick;
        let sent = event.sent.iter();
        sent.map(move |sent| (sent.message, tick, sent.arrives_at)).collect::<Vec<_>>()
    };
    let all = record.events.iter().flat_map(sent);
    all.filter(|(id, ..)| !id.from.is_client() && !id.to.is_client()).collect()
}

#[test]
fn retry_does_not_change_other_delays() {
    let operation = Operation::Set { key: Key::X, value: 1 };
    let request = at(10_000, Action::Request { client: X, to: Some(B), operation });
    // The retry is dropped, so it could affect other messages only by consuming random numbers.
    let retry_at = retry_at(10_500, Some(C));
    let drop = at(10_501, Action::Drop(MessageId { from: X, to: C, number: 1, copy: 0 }));
    let (_, without_retry) = run(std::slice::from_ref(&request), 300_000);
    let (_, with_retry) = run(&[request, retry_at, drop], 300_000);
    assert_eq!((requests_sent(&without_retry).len(), requests_sent(&with_retry).len()), (1, 2));
    assert!(message_times(&without_retry).len() > 50);
    assert_eq!(message_times(&without_retry), message_times(&with_retry));
}

#[test]
fn retry_is_deterministic_and_rewindable() {
    let request = slow_request(None);
    let actions = [request.as_slice(), &[retry_at(20_000, Some(C))]].concat();
    let (first, _) = run(&actions, 900_000);
    let (second, _) = run(&actions, 900_000);
    let (without, _) = run(&request, 900_000);
    assert_eq!(first.world().digest(), second.world().digest());
    assert_ne!(first.world().digest(), without.world().digest());
    let mut timeline = Timeline::new(&Setup::new(BEATS, 7), &request);
    assert!(timeline.seek(900_000, u64::MAX) && timeline.seek(20_000, u64::MAX));
    assert!(timeline.apply_action(Action::Retry { client: X, to: Some(C) }, |_| true));
    assert!(timeline.seek(900_000, u64::MAX));
    assert_eq!(timeline.world().digest(), first.world().digest());
    assert!(timeline.seek(15_000, u64::MAX) && timeline.seek(900_000, u64::MAX));
    assert_eq!(timeline.world().digest(), first.world().digest());
}

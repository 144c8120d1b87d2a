//! Compares logical clocks and causal cones with the definition of happens-before.

use std::collections::{BTreeMap, BTreeSet};

use quorate_core::time::MILLISECOND;
use quorate_core::{NodeId, Ratio};
use quorate_diagram::{
    CausalCone, CausalRelation, ClockKind, EventTimestamps, LogicalClocks, Size, SpaceTimeDiagram,
    SpaceTimeOptions,
};
use quorate_simulator::{Action, Event, EventKind, Group, MessageId, Record, Setup, Timeline};
use quorate_test_tiers::by_tier;

use crate::relay;

/// A run with lost, dropped and duplicated messages, a crash, a pause and a rejected action.
fn faulty_run(seed: u64) -> Timeline {
    let mut setup = Setup::new(relay::relay(), seed);
    setup.network.loss = Ratio::percent(10);
    setup.network.duplication = Ratio::percent(10);
    let mut timeline = Timeline::new(&setup, &[]);
    let nodes = |indices: &[u16]| Group::new(indices.iter().copied().map(NodeId::new));
    let actions = [
        Action::Pause(nodes(&[2])),
        Action::Crash(nodes(&[0, 4])),
        Action::Resume(nodes(&[2])),
        Action::Start(nodes(&[0, 4])),
        Action::Wipe(NodeId::new(5)),
    ];
    for action in actions {
        timeline.seek_event(timeline.world().events() + 40);
        for on_message in [Action::Duplicate, Action::Drop] {
            let oldest = timeline.world().in_flight().min_by_key(|it| it.sent_at).map(|it| it.id);
            if let Some(message) = oldest {
                timeline.apply_action(on_message(message), |_| true);
            }
        }
        timeline.apply_action(action, |_| true);
    }
    timeline.seek_event(timeline.world().events() + 80);
    timeline
}

fn process(event: &Event) -> Option<NodeId> {
    let exists = |id: &NodeId| id.is_client() || id.index() < 5;
    event.location.filter(exists).filter(|_| !matches!(event.kind, EventKind::Lost(_)))
}

/// Maps each event to all events that happen before it. Happens-before is the transitive closure of
/// program order and message delivery.
fn predecessors(record: &Record) -> BTreeMap<u64, BTreeSet<u64>> {
    let mut closure: BTreeMap<u64, BTreeSet<u64>> = BTreeMap::new();
    let latest = |id: NodeId, until: u64| {
        record.events.iter().rfind(|event| event.number <= until && process(event) == Some(id))
    };
    let send_event = |message: MessageId| {
        let is_same = |id: MessageId| MessageId { copy: message.copy, ..id } == message;
        let first = record.events.iter().find(|it| it.sent.iter().any(|it| is_same(it.message)));
        latest(message.from, first?.number)
    };
    for event in &record.events {
        let Some(id) = process(event) else { continue };
        let send = match event.kind {
            EventKind::Received { message, .. } => send_event(message),
            _ => None,
        };
        let mut before = BTreeSet::new();
        for direct in latest(id, event.number - 1).into_iter().chain(send) {
            before.insert(direct.number);
            before.extend(&closure[&direct.number]);
        }
        closure.insert(event.number, before);
    }
    closure
}

fn timestamps(timeline: &Timeline) -> EventTimestamps {
    let mut timestamps = EventTimestamps::new(timeline.world());
    timeline.window().events.iter().for_each(|event| timestamps.push(event));
    timestamps
}

#[test]
fn receive_takes_the_maximum_and_adds_one() {
    let mut clocks = LogicalClocks::new(3);
    let mut tick =
        |process, received| clocks.tick(process, received).cloned().expect("the process exists");
    let sent = (0..5).map(|_| tick(0, None)).collect::<Vec<_>>();
    tick(1, None);
    tick(1, None);
    let received = tick(1, sent.last());
    assert_eq!(ClockKind::ALL.map(|kind| received.format(kind)), ["6", "[5,3,0]"]);
    let late = tick(1, sent.first());
    assert_eq!(ClockKind::ALL.map(|kind| late.format(kind)), ["7", "[5,4,0]"]);
}

#[test]
fn clocks_agree_with_happens_before() {
    for seed in 0..by_tier(2, 6) {
        let timeline = faulty_run(seed);
        let (timestamps, closure) = (timestamps(&timeline), predecessors(timeline.window()));
        for event in &timeline.window().events {
            assert_eq!(timestamps.get(event.number).is_some(), process(event).is_some());
        }
        let clock = |number: &u64| timestamps.get(*number).expect("the event has a timestamp");
        for (b, before) in &closure {
            // The following equality implies that Lamport's clock condition holds and that each
            // timestamp is as small as possible.
            let max_timestamp = before.iter().map(|a| clock(a).lamport).max().unwrap_or(0);
            assert_eq!(clock(b).lamport, max_timestamp + 1, "seed {seed}, event {b}");
            assert_eq!(clock(b).vector.iter().sum::<u32>() as usize, before.len() + 1);
            for a in closure.keys().filter(|a| *a != b) {
                let is_less = clock(a).vector.iter().zip(&*clock(b).vector).all(|(a, b)| a <= b);
                assert_eq!(is_less, before.contains(a), "seed {seed}, events {a} and {b}");
            }
        }
    }
}

#[test]
fn cones_agree_with_happens_before_in_any_window() {
    for (seed, skipped) in [(1, 0), (2, 0), (3, 100)] {
        let timeline = faulty_run(seed);
        let closure = predecessors(timeline.window());
        let mut record = timeline.window().clone();
        record.events.drain(..skipped);
        for selected in &record.events {
            let cone = CausalCone::new(timeline.world(), &record, selected.number);
            assert_eq!(cone.is_some(), process(selected).is_some());
            let Some(cone) = cone else { continue };
            for event in &record.events {
                let expected = closure.get(&event.number).map(|before| match event.number {
                    number if number == selected.number => CausalRelation::Same,
                    number if closure[&selected.number].contains(&number) => CausalRelation::Past,
                    _ if before.contains(&selected.number) => CausalRelation::Future,
                    _ => CausalRelation::Concurrent,
                });
                assert_eq!(cone.relation(event), expected, "{} {}", selected.number, event.number);
            }
        }
        assert_eq!(CausalCone::new(timeline.world(), &record, u64::MAX), None);
    }
}

fn diagram(timeline: &Timeline, cone: Option<&CausalCone>, width: f64) -> SpaceTimeDiagram {
    let (size, window) = (Size::new(width, 280.0), (0, 400 * MILLISECOND));
    let options = SpaceTimeOptions { size, window, now: timeline.clock(), ..Default::default() };
    SpaceTimeDiagram::new(timeline.world(), &timeline.window().events, cone, &options)
}

#[test]
fn labels_are_thinned_but_include_the_selected_event() {
    let timeline = faulty_run(1);
    let timestamps = timestamps(&timeline);
    for point in diagram(&timeline, None, 390.0).points.iter().step_by(7) {
        let cone = CausalCone::new(timeline.world(), timeline.window(), point.number);
        let [narrow, wide] = [390.0, 4_000.0].map(|width| {
            diagram(&timeline, cone.as_ref(), width).clock_labels(&timestamps, ClockKind::Vector)
        });
        assert!(narrow.len() < wide.len());
        assert!(narrow.iter().any(|label| label.event.number == point.number));
        for (index, label) in narrow.iter().enumerate() {
            let one = label.area;
            assert!(one.left >= 0.0 && one.right <= 390.001, "{label:?}");
            for other in narrow[..index].iter().map(|label| label.area) {
                let is_disjoint_in_x = one.right <= other.left || other.right <= one.left;
                assert!(is_disjoint_in_x || one.bottom <= other.top || other.bottom <= one.top);
            }
        }
    }
}

#[test]
fn causal_future_is_drawn_beyond_the_playhead() {
    let mut timeline = faulty_run(1);
    let sender = timeline.window().events.iter().find(|event| event.sent.len() > 2);
    let number = sender.expect("the run contains a broadcast").number;
    timeline.seek_event(number);
    let cone = CausalCone::new(timeline.world(), timeline.window(), number)
        .expect("the event has a causal cone");
    let paths =
        |cone| diagram(&timeline, Some(cone), 1_200.0).cone.expect("the diagram has cone paths");
    assert!(!paths(&cone).future_messages.is_empty());
    assert!(paths(&cone).future_area.matches('Z').count() > 1);
    let past = cone.clone().without_future();
    assert_eq!((paths(&past).future_area, paths(&past).future_messages), Default::default());
}

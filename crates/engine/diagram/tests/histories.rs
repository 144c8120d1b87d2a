//! Tests of the client history diagram, using a small test protocol.

use std::collections::BTreeMap;

use expect_test::expect_file;
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{Key, Language, NodeId, Operation, RequestId, SortedMap, Tick};
use quorate_diagram::{HistoryDiagram, HistoryOptions, OperationVerdict, svg};
use quorate_history_checker::Mark;
use quorate_simulator::{Action, ClientOperation, ScheduledAction, Setup, Timeline, Timestamp};

use crate::plain;
use crate::relay;

/// A run in which three clients send requests, some of which do not succeed.
fn run() -> Timeline {
    let mut setup = Setup::new(relay::relay(), 7);
    setup.workload = 0;
    setup.clients = 3;
    let request = |milliseconds: Tick, client: u16, operation| ScheduledAction {
        at: Timestamp::at(milliseconds * MILLISECOND),
        action: Action::Request { client: NodeId::client(client), to: None, operation },
    };
    let set = |value| Operation::Set { key: Key::X, value };
    let get = Operation::Get { key: Key::X };
    let requests = [
        request(100, 0, set(1)),
        request(104, 1, get),
        request(260, 0, set(2)),
        request(300, 2, Operation::Cas { key: Key::X, expected: 2, value: 3 }),
        request(301, 1, get),
        request(460, 1, Operation::Add { key: Key::X, value: 40 }),
        request(461, 0, get),
        request(699, 2, get),
    ];
    let mut timeline = Timeline::new(&setup, &requests);
    assert!(timeline.seek(700 * MILLISECOND, 100_000));
    timeline
}

fn operations(timeline: &Timeline) -> BTreeMap<RequestId, ClientOperation> {
    let clients = timeline.world().clients().iter();
    let all = clients.flat_map(|client| client.operations().iter().copied());
    all.map(|operation| (operation.command.id, operation)).collect()
}

/// Linearizes completed operations in response order, and marks pending operations as
/// non-linearizable.
fn verdicts(timeline: &Timeline) -> SortedMap<RequestId, OperationVerdict> {
    let all = operations(timeline);
    let mut completed: Vec<_> =
        all.iter().filter(|(_, operation)| operation.returned.is_some()).collect();
    completed.sort_by_key(|(_, operation)| operation.returned);
    let linearized = completed.iter().zip(1..);
    let linearized = linearized
        .map(|((id, _), at)| (**id, OperationVerdict { rank: Some(at), mark: Mark::Linearized }));
    let open = all.iter().filter(|(_, operation)| operation.returned.is_none());
    let stuck = OperationVerdict { rank: None, mark: Mark::Stuck };
    linearized.chain(open.map(|(id, _)| (*id, stuck))).collect()
}

fn history(timeline: &Timeline, language: Language) -> HistoryDiagram {
    let verdicts = verdicts(timeline);
    let options = HistoryOptions { language, verdicts, ..HistoryOptions::default() };
    HistoryDiagram::new(timeline.world(), &options)
}

#[test]
fn history_matches_golden_files() {
    let timeline = run();
    for language in Language::ALL {
        let history = history(&timeline, language);
        let text = svg::history(&history, &svg::DocumentOptions { title: "Relay", style: None });
        plain::assert_portable_svg(|document_options| svg::history(&history, document_options));
        expect_file![format!("golden/history-{}.svg", language.tag())].assert_eq(&text);
    }
}

#[test]
fn bars_overlap_only_for_concurrent_operations() {
    let timeline = run();
    let (all, history) = (operations(&timeline), history(&timeline, Language::English));
    assert_eq!(history.bars.len(), all.len());
    let mut overlapping = 0;
    for one in &history.bars {
        for other in &history.bars {
            let (first, second) = (&all[&one.id], &all[&other.id]);
            let precedes = first.returned.is_some_and(|(at, _)| at < second.invoked);
            assert_eq!(precedes, one.area.bottom <= other.area.top, "{one:?} {other:?}");
            overlapping += usize::from(!precedes && one.id != other.id);
        }
    }
    assert!(overlapping > 2);
}

#[test]
fn current_time_line_separates_past_and_future() {
    let timeline = run();
    let now = 300 * MILLISECOND;
    let options = HistoryOptions { now: Some(now), ..HistoryOptions::default() };
    let history = HistoryDiagram::new(timeline.world(), &options);
    let line = history.now.expect("there are later operations");
    for bar in &history.bars {
        assert_eq!(bar.invoked > now, bar.area.top > line, "{bar:?}");
    }
    let options = HistoryOptions { now: Some(timeline.clock()), ..options };
    assert_eq!(HistoryDiagram::new(timeline.world(), &options).now, None);
}

#[test]
fn linearization_points_are_ordered_and_inside_their_bars() {
    let timeline = run();
    let history = history(&timeline, Language::English);
    let mut bars: Vec<_> = history.bars.iter().filter(|bar| bar.verdict.rank.is_some()).collect();
    bars.sort_by_key(|bar| bar.verdict.rank);
    assert!(
        bars.len() > 4
            && bars.iter().all(|bar| {
                bar.point.y > bar.area.top
                    && bar.point.y < bar.area.bottom
                    && bar.point.x > bar.area.left
            })
    );
    assert!(bars.windows(2).all(|pair| pair[0].point.y < pair[1].point.y), "{bars:?}");
    assert_eq!(history.linearization_path.matches(['M', 'L']).count(), bars.len());
}

#[test]
fn long_history_is_truncated_but_keeps_anomalies() {
    let mut setup = Setup::new(relay::relay(), 3);
    setup.workload = 20 * MILLISECOND;
    let mut timeline = Timeline::new(&setup, &[]);
    assert!(timeline.seek(10 * SECOND, 1_000_000));
    let all = operations(&timeline);
    let operations_max = 24;
    assert!(all.len() > 4 * operations_max);
    let options = HistoryOptions { operations_max, ..HistoryOptions::default() };
    let latest = HistoryDiagram::new(timeline.world(), &options);
    assert_eq!(
        (latest.bars.len(), latest.omitted_counts),
        (operations_max, (all.len() - operations_max, 0))
    );
    let conflicting_id = *all.keys().next().expect("at least one operation");
    let verdict = OperationVerdict { rank: None, mark: Mark::Conflicting };
    let verdicts = SortedMap::from_iter([(conflicting_id, verdict)]);
    let history = HistoryDiagram::new(timeline.world(), &HistoryOptions { verdicts, ..options });
    assert!(history.bars.iter().any(|bar| bar.id == conflicting_id && bar.mark == "!"));
    assert_eq!(history.omitted_counts.0 + history.bars.len() + history.omitted_counts.1, all.len());
}

#[test]
fn event_counts_change_exactly_when_the_history_does() {
    let mut timeline = run();
    let mut before = HistoryDiagram::event_counts(timeline.world());
    let mut versions = 1;
    let mut previous_diagram = history(&timeline, Language::English);
    while timeline.step() && versions < 4 && timeline.clock() < 3 * SECOND {
        let (counts, now) =
            (HistoryDiagram::event_counts(timeline.world()), history(&timeline, Language::English));
        assert_eq!(counts == before, now == previous_diagram);
        versions += usize::from(now != previous_diagram);
        (before, previous_diagram) = (counts, now);
    }
    assert!(versions > 1);
}

#[test]
fn run_without_clients_has_an_empty_diagram() {
    let mut setup = Setup::new(relay::relay(), 3);
    setup.clients = 0;
    let timeline = Timeline::new(&setup, &[]);
    let history = HistoryDiagram::new(timeline.world(), &HistoryOptions::default());
    assert!(history.bars.is_empty() && history.columns.is_empty());
    assert!(history.size.height.is_finite() && history.size.height > 0.0);
}

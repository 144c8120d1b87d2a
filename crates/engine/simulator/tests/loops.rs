//! Tests for loop markers.

use quorate_core::{Language, Mark, NodeId, Tick};
use quorate_simulator::{
    Action, Detail, EventKind, Group, Record, Run, ScheduledAction, Setup, Timeline, Timestamp,
};

use crate::common::BEATS;

fn marker(tick: Tick) -> ScheduledAction {
    ScheduledAction { at: Timestamp::at(tick), action: Action::LoopMarker }
}

fn run(actions: &[ScheduledAction]) -> Record {
    let mut run = Run::new(&Setup::new(BEATS, 7), actions);
    let mut record = Record::new(Detail::All);
    assert!(run.run_until(Timestamp::at(300_000), 1_000_000, &mut record));
    record
}

fn narration(record: &Record) -> Vec<String> {
    let action_events = record.events.iter().filter(|it| matches!(it.kind, EventKind::Action(_)));
    let narration = action_events.flat_map(|event| &event.rules);
    narration.map(|narration| narration.text.render(Language::English)).collect()
}

#[test]
fn marker_reports_whether_state_repeats() {
    // No timer fires before 10 ms, so the state at 2 ms equals the state at 1 ms.
    let all = Group::new((0..3).map(NodeId::new));
    let pause = ScheduledAction { at: Timestamp::at(2_500), action: Action::Pause(all.clone()) };
    let resume = ScheduledAction { at: Timestamp::at(3_500), action: Action::Resume(all) };
    let narration = narration(&run(&[
        marker(1_000),
        marker(2_000),
        pause,
        marker(3_000),
        resume,
        marker(4_000),
        marker(90_000),
    ]));
    let same = "every node is in the same state as at the start of the loop";
    let different = "at least one node's state differs from its state at the start of the loop";
    let expected = [
        "A loop starts here".to_owned(),
        format!("Iteration 1 ends: {same}"),
        format!("Iteration 2 ends: {different}"),
        format!("Iteration 3 ends: {same}"),
        format!("Iteration 4 ends: {different}"),
    ];
    assert_eq!(narration, expected);
}

#[test]
fn marker_detects_repetition_up_to_counters() {
    // Every node broadcasts its counter every 20 ms, and the message delay is 1 ms.
    let mut setup = Setup::new(BEATS, 7);
    setup.timer_accuracy.granularity = 20_000;
    setup.network.delay = (1_000, 1_000);
    setup.disk = (0, 0);
    let mut run =
        Run::new(&setup, &[marker(25_000), marker(45_000), marker(105_500), marker(125_000)]);
    let mut record = Record::new(Detail::All);
    assert!(run.run_until(Timestamp::at(300_000), 1_000_000, &mut record));
    let narration = narration(&record);
    let same_except_counters =
        "the state is the same as at the start of the loop, except for counters";
    let different = "at least one node's state differs from its state at the start of the loop";
    let expected = [
        "A loop starts here".to_owned(),
        format!("Iteration 1 ends: {same_except_counters}"),
        format!("Iteration 2 ends: {different}"),
        format!("Iteration 3 ends: {same_except_counters}"),
    ];
    assert_eq!(narration, expected);
}

#[test]
fn marker_appears_on_timeline_without_changing_run() {
    let (baseline, marked) = (run(&[]), run(&[marker(1_000), marker(90_000)]));
    let other_events = marked.events.iter().filter(|it| !matches!(it.kind, EventKind::Action(_)));
    let time_and_location =
        |event: &quorate_simulator::Event| (event.timestamp.tick, event.location);
    assert!(other_events.map(time_and_location).eq(baseline.events.iter().map(time_and_location)));
    let mut timeline = Timeline::new(&Setup::new(BEATS, 7), &[marker(1_000), marker(90_000)]);
    assert!(timeline.seek(300_000, 1_000_000));
    let marks = timeline.branch().marks().iter();
    let markers = marks.filter(|point| point.mark == Mark::Iteration).map(|point| point.tick);
    assert_eq!(markers.collect::<Vec<_>>(), [1_000, 90_000]);
    // Rewinding and replaying produces the same trace digest.
    assert!(timeline.seek(50_000, u64::MAX) && timeline.seek(300_000, u64::MAX));
    assert_eq!(timeline.world().digest(), {
        let mut run = Run::new(&Setup::new(BEATS, 7), &[marker(1_000), marker(90_000)]);
        assert!(run.run_until(Timestamp::at(300_001), 1_000_000, &mut Record::default()));
        run.world().digest()
    });
}

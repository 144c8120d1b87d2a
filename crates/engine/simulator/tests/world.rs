//! Tests for the simulator's guarantees.

use proptest::prelude::*;
use quorate_core::erase::Node;
use quorate_core::{Key, NodeId, Operation, Ratio, Status, Tick, TimerCode, Transport};
use quorate_simulator::{
    Action, Detail, DiskMode, EventKind, FaultIntensity, Group, LossReason, MessageId,
    NetworkChange, Packet, PropertyStatus, Record, Run, ScheduledAction, Setup, Timeline,
    TimerAccuracy, Timestamp, World, generate_trial,
};
use quorate_test_tiers::cases;

use crate::common::{BEATS, Beats};

const A: NodeId = NodeId::new(0);
const B: NodeId = NodeId::new(1);
const C: NodeId = NodeId::new(2);
const X: NodeId = NodeId::client(0);

fn setup() -> Setup {
    Setup::new(BEATS, 7)
}

fn at(tick: Tick, action: Action) -> ScheduledAction {
    ScheduledAction { at: Timestamp::at(tick), action }
}

/// Runs until `end`, and returns the run with its full record.
fn run(setup: &Setup, actions: &[ScheduledAction], end: Tick) -> (Run, Record) {
    let mut run = Run::new(setup, actions);
    let mut record = Record::new(Detail::All);
    assert!(run.run_until(Timestamp::at(end), 1_000_000, &mut record));
    (run, record)
}

fn test_node(world: &World, node: NodeId) -> &Node<Beats> {
    world.processes()[node.index()]
        .node
        .as_any()
        .downcast_ref()
        .expect("the node should run the test protocol")
}

fn count(world: &World, node: NodeId) -> u32 {
    test_node(world, node).durable().0
}

fn received(world: &World, node: NodeId) -> &[(NodeId, u32)] {
    test_node(world, node).volatile().map_or(&[], |node| &node.received)
}

/// Returns the send time and scheduled arrival time of each message.
fn message_times(record: &Record) -> Vec<(MessageId, Tick, Tick)> {
    let sent = |event: &quorate_simulator::Event| {
        let tick = event.timestamp.tick;
        event.sent.iter().map(move |sent| (sent.message, tick, sent.arrives_at)).collect::<Vec<_>>()
    };
    record.events.iter().flat_map(sent).collect()
}

#[test]
fn seed_determines_run() {
    let (first, _) = run(&setup(), &[], 1_000_000);
    let (second, _) = run(&setup(), &[], 1_000_000);
    let (other, _) = run(&Setup { seed: 8, ..setup() }, &[], 1_000_000);
    assert_eq!(first.world().digest(), second.world().digest());
    assert_ne!(first.world().digest(), other.world().digest());
    assert!(first.world().events() > 300);
}

#[test]
fn recording_does_not_affect_run() {
    let mut unrecorded = Run::new(&setup(), &[]);
    unrecorded.run_until(Timestamp::at(500_000), 1_000_000, &mut Record::default());
    let (recorded, record) = run(&setup(), &[], 500_000);
    assert_eq!(unrecorded.world().digest(), recorded.world().digest());
    assert_eq!(record.events.len() as u64, recorded.world().events());
}

#[test]
fn dropping_message_does_not_change_other_delays() {
    let (_, record) = run(&setup(), &[], 300_000);
    let all = message_times(&record);
    let (dropped, sent_at, _) = all[4];
    let (_, record) = run(&setup(), &[at(sent_at + 1, Action::Drop(dropped))], 300_000);
    assert_eq!(all, message_times(&record));
    let lost = record.events.iter().filter_map(|event| event.lost.as_ref());
    assert_eq!(lost.map(|lost| lost.message).collect::<Vec<_>>(), [dropped]);
}

#[test]
fn messages_wait_for_durable_write() {
    let (run, _) = run(&setup(), &[], 2_000_000);
    assert_eq!(run.world().verdicts()[0].status, PropertyStatus::Holds);
}

#[test]
fn crash_discards_pending_write_and_held_messages() {
    let setup = Setup { disk: (5_000, 5_000), nodes: 2, ..setup() };
    let (_, record) = run(&setup, &[], 100_000);
    let fired = record.events.iter().find(|event| matches!(event.kind, EventKind::Fired(_)));
    let fired = fired.expect("a timer should expire").clone();
    let node = fired.location.expect("a timer event should have a node");
    assert!(fired.sent.is_empty(), "the message is held until the write is durable");
    let crash = at(fired.timestamp.tick + 2_500, Action::Crash(Group::one(node)));
    let (run, record) = run_with(&setup, &[crash], fired.timestamp.tick + 20_000);
    assert_eq!(count(run.world(), node), 0);
    assert!(message_times(&record).iter().all(|(message, ..)| message.from != node));
}

fn run_with(setup: &Setup, actions: &[ScheduledAction], end: Tick) -> (Run, Record) {
    run(setup, actions, end)
}

#[test]
fn disk_faults_lose_or_delay_writes() {
    let crash = |tick| at(tick, Action::Crash(Group::one(A)));
    let start = |tick| at(tick, Action::Start(Group::one(A)));
    let disk = |mode| at(1, Action::Disk { node: A, mode });
    let end = 200_000;
    let healthy = count(run(&setup(), &[crash(100_000), start(100_001)], end).0.world(), A);
    let lossy = [disk(DiskMode::LosesWrites), crash(100_000), start(100_001)];
    let lossy = count(run(&setup(), &lossy, end).0.world(), A);
    assert!(lossy < healthy, "expected lost writes to lower the count");
    let (stalled, record) = run(&setup(), &[disk(DiskMode::Stalled)], end);
    assert!(stalled.world().hosts()[0].writes_pending() > 5);
    assert!(message_times(&record).iter().all(|(message, ..)| message.from != A));
    let healed =
        [disk(DiskMode::Stalled), at(100_000, Action::Disk { node: A, mode: DiskMode::Healthy })];
    assert!(run(&setup(), &healed, end).0.world().hosts()[0].writes_pending() < 3);
    let wiped = [at(150_000, Action::Wipe(A)), crash(150_001), start(150_002)];
    assert!(count(run(&setup(), &wiped, end).0.world(), A) < 6);
}

#[test]
fn resumed_node_receives_deferred_messages_in_order() {
    let pause = at(50_000, Action::Pause(Group::one(B)));
    let resume = at(150_000, Action::Resume(Group::one(B)));
    let (before, _) = run(&setup(), std::slice::from_ref(&pause), 149_000);
    assert_eq!(before.world().processes()[1].status, Status::Paused);
    let count_while_paused = received(before.world(), B).len();
    let (after, _) = run(&setup(), &[pause, resume], 150_001);
    let received = received(after.world(), B);
    assert!(received.len() > count_while_paused + 5);
    let from_a: Vec<u32> =
        received.iter().filter(|(from, _)| *from == A).map(|(_, count)| *count).collect();
    assert!(from_a.is_sorted());
}

#[test]
fn pending_writes_complete_after_pause() {
    let slow = Setup { disk: (15_000, 15_000), ..setup() };
    let request = |tick, value| {
        let operation = Operation::Set { key: Key::X, value };
        at(tick, Action::Request { client: X, to: Some(B), operation })
    };
    let pause = at(52_000, Action::Pause(Group::one(B)));
    let resume = at(120_000, Action::Resume(Group::one(B)));
    let (run, record) = run(&slow, &[request(40_000, 1), pause, resume], 600_000);
    let writes = record
        .events
        .iter()
        .filter(|event| event.location == Some(B) && matches!(event.kind, EventKind::Written));
    let count_from_b = received(run.world(), A).iter().filter(|(from, _)| *from == B).count();
    assert!(writes.filter(|event| event.timestamp.tick >= 120_000).count() > 5);
    assert!(count_from_b > 5, "{count_from_b}");
}

#[test]
fn crash_during_pause_discards_deferred_events() {
    let b = || Group::one(B);
    let actions = [
        at(50_000, Action::Pause(b())),
        at(120_000, Action::Crash(b())),
        at(150_000, Action::Start(b())),
    ];
    let (run, record) = run(&setup(), &actions, 400_000);
    let lost_while_down = record.events.iter().filter(|event| {
        matches!(&event.kind, EventKind::Lost(lost)
            if lost.reason == LossReason::Down && lost.message.to == B)
    });
    assert!(lost_while_down.count() > 5, "deferred messages are lost");
    assert!(
        run.world().in_flight().all(|flight| flight.arrives_at >= 400_000),
        "no stale messages remain"
    );
    let beats = record
        .events
        .iter()
        .filter(|event| event.location == Some(B) && matches!(event.kind, EventKind::Fired(_)));
    assert!(
        beats.filter(|event| event.timestamp.tick > 150_000).count() > 10,
        "the timer should fire again after the restart"
    );
}

#[test]
fn cut_links_lose_messages_one_way_or_both_until_healed() {
    let (left, right) = (Group::one(A), Group::new([B, C]));
    let one_way = Action::Cut { left: left.clone(), right: right.clone(), one_way: true };
    let (one_way_run, _) = run(&setup(), &[at(0, one_way)], 200_000);
    assert!(received(one_way_run.world(), B).iter().all(|(from, _)| *from == C));
    assert!(received(one_way_run.world(), A).len() > 5);
    let both = Action::Cut { left: left.clone(), right: right.clone(), one_way: false };
    let (partitioned, _) = run(&setup(), &[at(0, both.clone())], 200_000);
    assert_eq!(received(partitioned.world(), A).len(), 0);
    let heal = at(100_000, Action::Heal { left, right });
    let (healed, _) = run(&setup(), &[at(0, both), heal], 200_000);
    assert!(received(healed.world(), A).len() > 5);
    assert_eq!(healed.world().cut_links().count(), 0);
}

#[test]
fn streams_are_ordered_and_notify_both_ends() {
    let mut setup = setup();
    setup.network.transport = Transport::Stream;
    setup.network.delay = (1_000, 50_000);
    setup.network.loss = Ratio::percent(50);
    let cut = Action::Cut { left: Group::one(A), right: Group::one(B), one_way: false };
    let (run, record) = run(&setup, &[at(200_000, cut)], 400_000);
    for (node, peer) in [(A, B), (B, A)] {
        let from_peer = received(run.world(), node).iter().filter(|(from, _)| *from == peer);
        assert!(from_peer.map(|(_, count)| *count).is_sorted());
        let notifications = record.events.iter().filter(|event| {
            event.location == Some(node)
                && matches!(event.kind, EventKind::Disconnected(other) if other == peer)
        });
        let notifications = notifications.count() as u32;
        assert!(notifications > 0);
        let handled = test_node(run.world(), node).volatile().map(|node| node.disconnects);
        assert_eq!(handled, Some(notifications), "the handler ran for each notification");
    }
    assert!(
        record.events.iter().all(|event| {
            !matches!(&event.kind, EventKind::Lost(lost) if lost.message.from == C)
        })
    );
}

#[test]
fn broadcast_reaches_all_nodes_simultaneously() {
    let mut setup = setup();
    setup.network.transport = Transport::Broadcast;
    let (_, record) = run(&setup, &[], 300_000);
    let broadcasts = record.events.iter().filter(|event| event.sent.len() == 2);
    let mut checked = 0;
    for event in broadcasts {
        assert_eq!(event.sent[0].arrives_at, event.sent[1].arrives_at);
        checked += 1;
    }
    assert!(checked > 10);
}

#[test]
fn link_delay_and_tail_latency_apply() {
    let delay = Some((100_000, 120_000));
    let slow = Action::Delay { left: Group::one(A), right: Group::one(B), delay };
    let delays = |setup: &Setup, actions: &[ScheduledAction]| {
        let (_, record) = run(setup, actions, 2_000_000);
        let delays =
            message_times(&record).into_iter().map(|(id, sent, arrives)| (id, arrives - sent));
        delays.collect::<Vec<_>>()
    };
    for (id, latency) in delays(&setup(), &[at(0, slow)]) {
        let between = [id.from, id.to].iter().all(|end| [A, B].contains(end));
        assert_eq!((100_000..=120_000).contains(&latency), between, "{id}: {latency}");
    }
    let mut setup = setup();
    setup.network.tail = Ratio::percent(10);
    let (min, max) = setup.network.delay;
    let delays = delays(&setup, &[]);
    let late = delays.iter().filter(|(_, latency)| *latency > max).count();
    assert!(
        (delays.len() / 20..delays.len() / 5).contains(&late),
        "delayed messages: {late} of {}",
        delays.len()
    );
    assert!(delays.iter().all(|(_, latency)| (min..=10 * max).contains(latency)));
}

#[test]
fn fast_clock_fires_timers_sooner() {
    let fast = at(0, Action::Skew { node: A, rate_ppm: 1_000_000 });
    let (run, _) = run(&setup(), &[fast], 3_000_000);
    let (a, b) = (count(run.world(), A), count(run.world(), B));
    assert!(a > b * 9 / 5 && a < b * 11 / 5, "expected a ratio of about 2:1, got {a}:{b}");
}

/// Returns the intervals between a node's timer expirations.
fn timer_intervals(record: &Record, node: NodeId) -> Vec<Tick> {
    let fired = record
        .events
        .iter()
        .filter(|event| event.location == Some(node) && matches!(event.kind, EventKind::Fired(_)));
    let mut before = 0;
    let interval = |event: &quorate_simulator::Event| {
        event.timestamp.tick - std::mem::replace(&mut before, event.timestamp.tick)
    };
    fired.map(interval).collect()
}

#[test]
fn timers_respect_granularity_and_jitter() {
    let timer_intervals = |timer_accuracy| {
        let (_, record) = run(&Setup { timer_accuracy, ..setup() }, &[], 600_000);
        timer_intervals(&record, A)
    };
    let exact = timer_intervals(TimerAccuracy::default());
    assert!(exact.iter().any(|interval| interval % 1_000 != 0), "{exact:?}");
    let rounded = timer_intervals(TimerAccuracy { granularity: 1_000, jitter: 0 });
    assert!(rounded.iter().all(|interval| interval % 1_000 == 0), "{rounded:?}");
    let jittered = TimerAccuracy { granularity: 1_000, jitter: 300 };
    let late = timer_intervals(jittered);
    let (min, max) = jittered.actual_range(10_000, 20_000);
    assert!(late.iter().all(|interval| (min..=max).contains(interval)), "{late:?}");
    // The timeouts are the same as above, plus jitter.
    let jitter: Vec<Tick> = late.iter().zip(&rounded).map(|(late, due)| late - due).collect();
    assert!(jitter.iter().all(|late| *late <= 300), "{jitter:?}");
    let spread = jitter.iter().max().zip(jitter.iter().min());
    assert!(spread.is_some_and(|(max, min)| max - min > 150), "{jitter:?}");
    // If the granularity is larger than the timeouts, they are rounded up to the granularity
    // instead of down to zero.
    let coarse = timer_intervals(TimerAccuracy { granularity: 50_000, jitter: 0 });
    assert!(coarse.len() > 5 && coarse.iter().all(|interval| *interval == 50_000), "{coarse:?}");
    let extreme = timer_intervals(TimerAccuracy { granularity: Tick::MAX, jitter: Tick::MAX });
    assert!(extreme.is_empty(), "{extreme:?}");
}

#[test]
fn message_can_be_expedited_delayed_or_duplicated() {
    let (_, record) = run(&setup(), &[], 100_000);
    let (message, sent_at, arrives) = message_times(&record)[0];
    let received = |record: &Record| -> Vec<(u16, Tick)> {
        let arrivals = record.events.iter().filter_map(|event| match &event.kind {
            EventKind::Received { message: seen, .. }
                if (MessageId { copy: 0, ..*seen }) == message =>
            {
                Some((seen.copy, event.timestamp.tick))
            }
            _ => None,
        });
        arrivals.collect()
    };
    let run_action = |action| run(&setup(), &[at(sent_at + 100, action)], 100_000).1;
    assert_eq!(received(&run_action(Action::DeliverNow(message))), [(0, sent_at + 100)]);
    assert_eq!(received(&run_action(Action::DelayMessage(message, 9_000))), [(0, arrives + 9_000)]);
    let copied = received(&run_action(Action::Duplicate(message)));
    assert_eq!(copied, [(0, arrives), (1, 2 * arrives - sent_at)]);
}

#[test]
fn fire_and_initial_disk_actions_apply() {
    let fire = at(1_000, Action::Fire { node: A, timer: TimerCode { kind: 0, subject: 0 } });
    let initial_disk = at(0, Action::InitialDisk { node: A, text: "41".to_owned() });
    let (run, _) = run(&setup(), &[initial_disk, fire], 5_000);
    assert_eq!(count(run.world(), A), 42);
}

#[test]
fn clients_retry_until_response() {
    let operation = Operation::Set { key: Key::X, value: 1 };
    let request = at(10_000, Action::Request { client: X, to: None, operation });
    let lossy = at(0, Action::SetNetwork(NetworkChange::Loss(Ratio::percent(60))));
    let (run, record) = run(
        &setup(),
        &[lossy, request.clone(), request.clone(), request.clone(), request],
        60_000_000,
    );
    let operations = run.world().client(X).expect("client X should exist").operations();
    assert_eq!(operations.len(), 4);
    assert!(operations.iter().all(|operation| operation.returned.is_some()));
    let requests = record.events.iter().flat_map(|event| &event.sent);
    let requests = requests.filter(|sent| matches!(sent.packet, Packet::Request(..))).count();
    assert!(requests > 4, "60% loss should cause retries");
}

#[test]
fn action_runs_at_exact_index_within_tick() {
    let mut setup = setup();
    setup.network.transport = Transport::Broadcast;
    setup.disk = (0, 0);
    let (_, record) = run(&setup, &[], 100_000);
    let same_tick =
        record.events.iter().find(|event| event.timestamp.index == 1 && event.timestamp.tick > 0);
    let timestamp = same_tick.expect("two messages should arrive in the same tick").timestamp;
    let action = ScheduledAction { at: timestamp, action: Action::HealAll };
    let (_, record) = run(&setup, &[action], 100_000);
    let action_event =
        record.events.iter().find(|event| matches!(event.kind, EventKind::Action(_)));
    let action_event = action_event.expect("the action should be recorded");
    assert_eq!(action_event.timestamp, timestamp);
    assert_eq!(
        record.find(action_event.number - 1).map(|event| event.timestamp),
        Some(Timestamp::at(timestamp.tick))
    );
}

/// Replacing the remaining schedule produces the same run as using that schedule from the start.
#[test]
fn rescheduled_run_matches_fresh_run() {
    let b = || Group::one(B);
    let crash = at(50_000, Action::Crash(b()));
    let start = |tick| at(tick, Action::Start(b()));
    let (run, _) = run(&setup(), &[crash.clone(), start(150_000)], 100_000);
    let digest = |mut run: Run| {
        assert!(run.run_until(Timestamp::at(400_000), 1_000_000, &mut Record::default()));
        (run.world().digest(), run.world().events())
    };
    // The cases remove the second action, move it earlier, move it later, and add a third action.
    let again = at(200_000, Action::Crash(b()));
    let remaining_schedules =
        [vec![], vec![start(100_000)], vec![start(300_000)], vec![again, start(120_000)]];
    for rest in remaining_schedules {
        let actions: Vec<ScheduledAction> = std::iter::once(crash.clone()).chain(rest).collect();
        let rescheduled = run.with_schedule(&actions).expect("the applied actions are unchanged");
        assert_eq!(digest(rescheduled), digest(Run::new(&setup(), &actions)));
    }
    // Applied actions cannot be removed, and new actions cannot be scheduled in the past.
    assert!(run.with_schedule(&[]).is_none() && run.with_schedule(&[start(150_000)]).is_none());
    assert!(run.with_schedule(&[crash, start(99_999)]).is_none());
}

fn digests(setup: &Setup, actions: &[ScheduledAction], events: u64) -> Vec<u64> {
    let mut run = Run::new(setup, actions);
    let mut digests = vec![run.world().digest()];
    let mut record = Record::default();
    while run.world().events() < events && run.step(&mut record) {
        if run.world().events() as usize == digests.len() {
            digests.push(run.world().digest());
        }
    }
    digests
}

#[test]
fn action_in_a_rewound_idle_period_ends_the_branch_there() {
    let mut timeline = Timeline::new(&setup(), &[]);
    assert!(timeline.advance(500_000, u64::MAX));
    let idle_until = timeline.next_tick().expect("the protocol has timers") - 1;
    assert!(idle_until > 500_000 && timeline.advance(idle_until, u64::MAX));
    assert!(timeline.seek(500_000, u64::MAX));
    assert!(!timeline.apply_action(Action::Crash(Group::one(A)), |_| false));
    timeline.switch(0);
    assert_eq!(timeline.clock(), 500_000);
}

#[test]
fn action_in_the_past_creates_branch() {
    let mut timeline = Timeline::new(&setup(), &[]);
    assert!(timeline.advance(500_000, u64::MAX));
    let (digest, events) = (timeline.world().digest(), timeline.world().events());
    assert!(timeline.seek(200_000, u64::MAX));
    assert!(timeline.apply_action(Action::Crash(Group::one(A)), |_| false));
    assert_eq!(timeline.branches().len(), 2);
    assert!(timeline.advance(500_000, u64::MAX));
    assert_ne!(timeline.world().digest(), digest);
    let script = timeline.branch().actions().to_vec();
    let replayed = run(&setup(), &script, 500_001).0;
    assert_eq!(replayed.world().digest(), timeline.world().digest());
    timeline.switch(0);
    assert_eq!((timeline.world().digest(), timeline.world().events()), (digest, events));
    assert!(
        !timeline.apply_action(Action::Crash(Group::one(B)), |_| false),
        "an action at the frontier should not create a branch"
    );
}

#[test]
fn replay_range_matches_recorded_events() {
    let mut timeline = Timeline::new(&setup(), &[]);
    assert!(timeline.advance(2_000_000, u64::MAX));
    let (world, record) = timeline.replay_range(500_000, 700_000, u64::MAX);
    let recorded = timeline
        .window()
        .events
        .iter()
        .filter(|event| (500_000..=700_000).contains(&event.timestamp.tick));
    let recorded: Vec<u64> = recorded.map(|event| event.number).collect();
    let replayed: Vec<u64> = record.events.iter().map(|event| event.number).collect();
    assert!(!replayed.is_empty() && replayed == recorded, "{replayed:?} {recorded:?}");
    assert!(timeline.seek(700_000, u64::MAX));
    assert_eq!(world.digest(), timeline.world().digest());
}

#[test]
fn rewind_works_after_dropping_snapshots() {
    let mut timeline = Timeline::new(&setup(), &[]);
    assert!(timeline.advance(1_000_000, u64::MAX));
    let digest = timeline.world().digest();
    assert!(timeline.advance(8_000_000, u64::MAX));
    assert!(timeline.drop_snapshots());
    while timeline.drop_snapshots() {}
    assert!(timeline.seek(1_000_000, u64::MAX));
    assert_eq!(timeline.world().digest(), digest);
}

#[test]
fn interrupted_seek_resumes() {
    let mut timeline = Timeline::new(&setup(), &[]);
    assert!(timeline.advance(3_000_000, u64::MAX));
    let end = timeline.world().digest();
    assert!(timeline.seek(1_000_000, u64::MAX));
    let middle = timeline.world().digest();
    for (tick, digest) in [(3_000_000, end), (1_000_000, middle)] {
        let calls = (0..100_000).find(|_| timeline.seek(tick, 7));
        assert!(calls.is_some_and(|calls| calls > 3));
        assert_eq!(timeline.world().digest(), digest);
    }
}

#[test]
fn event_window_stays_consecutive_after_seeks() {
    let mut timeline = Timeline::new(&setup(), &[]);
    assert!(timeline.advance(8_000_000, u64::MAX));
    for tick in [7_900_000, 100_000, 4_000_000, 4_000_001, 3_990_000, 8_000_000, 0] {
        assert!(timeline.seek(tick, u64::MAX));
        let numbers: Vec<u64> = timeline.window().events.iter().map(|event| event.number).collect();
        assert!(numbers.windows(2).all(|pair| pair[1] == pair[0] + 1), "at {tick}");
        let current_event = timeline.world().events();
        assert!(current_event == 0 || numbers.contains(&current_event), "at {tick}");
    }
}

#[test]
fn seeking_rewinds_past_events_that_a_paused_node_deferred() {
    let actions = [A, B, C].map(|node| at(100_000, Action::Pause(Group::one(node))));
    let mut timeline = Timeline::new(&setup(), &actions);
    timeline.advance(100_000, u64::MAX);
    let events = timeline.world().events();
    timeline.step();
    assert!(timeline.world().events() == events && timeline.clock() > 100_000);
    timeline.seek_position(events, 100_000);
    assert_eq!(timeline.clock(), 100_000);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(cases(12, 48)))]

    #[test]
    fn rewind_matches_replay_from_start_for_any_seed(
        seed: u64,
        jumps in proptest::collection::vec(0_u64..3_000, 1..12),
    ) {
        let trial = generate_trial(&Setup { seed, ..setup() }, FaultIntensity::Heavy);
        let expected = digests(&trial.setup, &trial.actions, 3_000);
        let mut timeline = Timeline::new(&trial.setup, &trial.actions);
        timeline.seek_event(3_000);
        for jump in jumps {
            let jump = jump.min(expected.len() as u64 - 1);
            timeline.seek_event(jump);
            prop_assert_eq!(timeline.world().events(), jump);
            prop_assert_eq!(timeline.world().digest(), expected[jump as usize]);
            if timeline.step_back() {
                prop_assert_eq!(timeline.world().digest(), expected[jump as usize - 1]);
            }
        }
    }

    #[test]
    fn messages_wait_for_durable_write_under_random_faults_for_any_seed(seed: u64) {
        let trial = generate_trial(&Setup { seed, ..setup() }, FaultIntensity::Heavy);
        let mut run = Run::new(&trial.setup, &trial.actions);
        prop_assert!(run.run_until(trial.end, 5_000_000, &mut Record::default()));
        prop_assert_eq!(run.world().verdicts()[0].status, PropertyStatus::Holds);
    }
}

#[test]
fn node_crashed_before_boot_stays_down_until_started() {
    let crash = at(0, Action::Crash(Group::one(B)));
    let (down, _) = run(&setup(), std::slice::from_ref(&crash), 500_000);
    assert_eq!(down.world().processes()[B.index()].status, Status::Crashed);
    assert_eq!(down.world().processes()[A.index()].status, Status::Up);
    let start = at(100_000, Action::Start(Group::one(B)));
    let (up, _) = run(&setup(), &[crash, start], 500_000);
    assert_eq!(up.world().processes()[B.index()].status, Status::Up);
}

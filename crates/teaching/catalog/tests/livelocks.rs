//! Tests livelock detection. In a livelock, a run violates liveness by cycling through states that
//! differ only in increasing counters.

use quorate_catalog::{PROTOCOLS, find};
use quorate_core::{Key, Language, NodeId, Operation, Tick};
use quorate_model_checker::Livelock;
use quorate_scenario::decode;
use quorate_simulator::{
    Action, Detail, EventKind, PropertyStatus, Record, Run, ScheduledAction, Setup, TimerAccuracy,
    Timestamp,
};

const MILLISECOND: Tick = 1_000;

/// Returns a two-node setup with a constant message delay. Timeouts are rounded to multiples of
/// `granularity`.
fn setup(protocol: &str, bug: &str, granularity: Tick) -> Setup {
    let protocol = find(protocol).expect("known protocol");
    let mut setup = Setup::new(protocol, 1);
    let bug_index = protocol.meta().bugs.iter().position(|candidate| candidate.id == bug);
    setup.bugs = setup.bugs.with(bug_index.expect("known bug"), true);
    (setup.nodes, setup.clients, setup.workload) = (2, 1, 0);
    setup.network.delay = (10 * MILLISECOND, 10 * MILLISECOND);
    setup.disk = (0, 0);
    setup.timer_accuracy = TimerAccuracy { granularity, jitter: 0 };
    setup
}

fn client_request() -> [ScheduledAction; 1] {
    let operation = Operation::Set { key: Key::X, value: 1 };
    let action = Action::Request { client: NodeId::client(0), to: None, operation };
    [ScheduledAction { at: Timestamp::default(), action }]
}

/// Replays the livelock and returns the descriptions of the events that mark the boundaries between
/// loop iterations.
fn cycle_narrations(setup: &Setup, livelock: &Livelock) -> Vec<String> {
    let mut run = Run::new(setup, &livelock.actions);
    let mut record = Record::new(Detail::All);
    assert!(run.run_until(livelock.end, 1_000_000, &mut record));
    let mut verdicts = run.world().verdicts().iter();
    let verdict = verdicts.find(|verdict| verdict.property.id == livelock.property);
    assert_eq!(verdict.map(|verdict| verdict.status), Some(PropertyStatus::Violated));
    let loop_markers = record.events.iter();
    let loop_markers =
        loop_markers.filter(|event| matches!(event.kind, EventKind::Action(Action::LoopMarker)));
    loop_markers
        .flat_map(|event| &event.rules)
        .map(|fired| fired.text.render(Language::English))
        .collect()
}

#[test]
fn deterministic_livelock_is_detected_and_narrated() {
    for (protocol, bug, granularity, prefix_len, period) in
        [("raft", "r36", 0, 5, 8), ("basic-paxos", "p5", 1_200 * MILLISECOND, 14, 14)]
    {
        let setup = setup(protocol, bug, granularity);
        let livelock = Livelock::find(&setup, &client_request())
            .unwrap_or_else(|| panic!("{bug}: no livelock found"));
        assert_eq!(
            (livelock.property, livelock.prefix_len, livelock.period),
            ("Progress", prefix_len, period),
            "{bug}"
        );
        assert!(livelock.repetitions >= 10, "{livelock:?}");
        assert!(livelock.is_caused_by_bugs(&setup, &client_request()), "{bug}");
        let narration = cycle_narrations(&setup, &livelock);
        assert_eq!(narration.len(), 4, "{narration:?}");
        for (iteration, narration) in narration.iter().enumerate().skip(1) {
            let explanation =
                "the state is the same as at the start of the loop, except for counters";
            assert_eq!(*narration, format!("Iteration {iteration} ends: {explanation}"), "{bug}");
        }
    }
}

/// With identical election timeouts, every election ends in a split vote, even in the correct
/// protocol.
#[test]
fn livelock_in_correct_protocol_is_not_blamed_on_bug() {
    let setup = setup("raft", "r37", 300 * MILLISECOND);
    let livelock = Livelock::find(&setup, &client_request()).expect("votes are split");
    assert!(!livelock.is_caused_by_bugs(&setup, &client_request()));
}

#[test]
fn progressing_or_random_runs_are_not_livelocks() {
    // Randomized timeouts let an election succeed.
    let bug_free = Setup { bugs: quorate_core::Bugs::default(), ..setup("raft", "r36", 0) };
    assert_eq!(Livelock::find(&bug_free, &client_request()), None);
    // No ballot is ever accepted, but the retry times are random.
    let randomized = setup("basic-paxos", "p5", 0);
    let mut run = Run::new(&randomized, &client_request());
    assert!(run.run_until(Timestamp::at(60_000 * MILLISECOND), 1_000_000, &mut Record::default()));
    let is_violated = |it: &quorate_simulator::Verdict| it.status == PropertyStatus::Violated;
    assert!(run.world().verdicts().iter().any(is_violated));
    assert_eq!(Livelock::find(&randomized, &client_request()), None);
    // Without a request, there is no liveness obligation.
    assert_eq!(Livelock::find(&setup("raft", "r36", 0), &[]), None);
}

/// The server that times out first can never win an election. Each of its attempts resets the other
/// servers' election timers.
#[test]
fn bug_script_livelocks_without_randomness() {
    let protocol = find("raft").expect("Raft should be in the catalog");
    let bug = protocol.meta().bugs.iter().find(|bug| bug.id == "r37").expect("known bug");
    let scenario = decode(bug.script, PROTOCOLS).expect("valid script").scenario;
    let network = setup("raft", "r37", 0).network;
    let timer_accuracy = TimerAccuracy { granularity: 300 * MILLISECOND, jitter: 0 };
    let setup = Setup { network, disk: (0, 0), timer_accuracy, ..scenario.setup };
    let slow_clock = Action::Skew { node: NodeId::new(1), rate_ppm: -10_000 };
    let mut actions = vec![ScheduledAction { at: Timestamp::default(), action: slow_clock }];
    actions.extend(scenario.actions);
    let livelock = Livelock::find(&setup, &actions).expect("livelock found");
    assert_eq!((livelock.property, livelock.period), ("Progress", 6));
    assert!(livelock.is_caused_by_bugs(&setup, &actions));
}

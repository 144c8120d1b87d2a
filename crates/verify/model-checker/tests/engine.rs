//! Tests the model checker with a toy protocol: a guest knocks, and a door admits or rejects it.

use quorate_core::{
    AnyProtocol, Cluster, Command, Cx, Durable, Environment, HoldingVisitor, Inspect, KindCode,
    MessageView, Meta, NodeId, NodeView, Observation, Parameters, Property, PropertyMonitor,
    PropertyReport, Protocol, StableHash, Summary, Tick, TimerCode, TimerInfo, TimerKind, entry,
    phrase, text,
};
use quorate_model_checker::{
    Exploration, Limits, Move, Network, Replay, Search, StateSpace, Status,
};
use quorate_simulator::{Action, PropertyStatus, Record, Run, ScheduledAction, Setup, Timestamp};

use crate::common::{BASE_META, assert_three_iterations, mode, parameters, summary, view};

quorate_core::properties! {
    OPENED = eventually "Opened" from "test" pending Explicit within deadline:
        "the door opens infinitely often";
    RECORDED = always "Recorded" from "test":
        "every admission is recorded durably";
    KNOCKED_AGAIN = sometimes "KnockedAgain" from "test":
        "the door handles a knock after an admission";
}

const fn deadline(_: &Parameters, _: usize) -> Tick {
    1_000_000
}

/// The door opens on every knock.
const ALWAYS_OPENS: u32 = 0;
/// The door opens nondeterministically.
const NONDETERMINISTIC: u32 = 1;
/// The door opens on the second knock.
const OPENS_ON_SECOND_KNOCK: u32 = 2;
/// The door never responds.
const SILENT: u32 = 3;
/// The door opens before the admission is durable.
const UNSYNCED: u32 = 4;

static META: Meta = Meta {
    id: "knocking",
    title: phrase!("knocking"),
    environment: Environment { disk_latency: (500, 500), ..BASE_META.environment },
    parameters: &[mode(phrase!("door mode"), UNSYNCED)],
    message_kinds: KINDS,
    timers: &[TimerInfo { id: "knock", label: phrase!("knock"), per_node: false }],
    ..BASE_META
};

static KNOCKING: &dyn AnyProtocol = entry::<Knocking>();
const GUEST: NodeId = NodeId::new(0);
const DOOR: NodeId = NodeId::new(1);

#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
enum Message {
    Knock,
    Open,
    Busy,
}

quorate_core::kinds! {
    KNOCK = "knock" Request phrase!("knock");
}

impl quorate_core::Message for Message {
    fn kind(&self) -> KindCode {
        kind::KNOCK
    }

    fn view(&self) -> MessageView {
        MessageView { label: text!("knock"), fields: Vec::new() }
    }
}

/// Volatile state. The guest tracks whether it is inside, and the door counts the knocks since it
/// last opened.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug, Default)]
struct Knocking {
    inside: bool,
    knocks: u8,
}

/// Durable state: whether a guest was ever admitted.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug, Default)]
struct AdmissionRecord(bool);

impl Durable for AdmissionRecord {}

#[derive(Clone, Copy)]
struct Timer;

impl TimerKind for Timer {
    fn code(self) -> TimerCode {
        TimerCode { kind: 0, subject: 0 }
    }

    fn from_code(_: TimerCode) -> Option<Self> {
        Some(Self)
    }
}

impl Protocol for Knocking {
    type Message = Message;
    type Timer = Timer;
    type Durable = AdmissionRecord;
    type Monitor = Checker;

    const META: &'static Meta = &META;
    const PROPERTIES: &'static [Property] = PROPERTIES;

    fn boot(cx: &mut Cx<'_, Self>) -> Self {
        if cx.me == GUEST {
            cx.set_timer(Timer, 10_000..=20_000);
        }
        Self::default()
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Cx<'_, Self>) {
        match message {
            Message::Knock => {
                self.knocks += 1;
                let opens = match cx.parameter(0) {
                    NONDETERMINISTIC => cx.choose(2) == 1,
                    OPENS_ON_SECOND_KNOCK => self.knocks == 2,
                    SILENT => return,
                    _ => true,
                };
                self.knocks = if opens { 0 } else { self.knocks.min(1) };
                if opens && cx.parameter(0) == UNSYNCED {
                    cx.durable_unsynced().0 = true;
                } else if opens && !cx.durable().0 {
                    cx.durable_mut().0 = true;
                }
                cx.send(from, if opens { Message::Open } else { Message::Busy });
            }
            Message::Open => {
                self.inside = true;
                cx.set_timer(Timer, 10_000..=20_000);
            }
            Message::Busy => cx.set_timer(Timer, 10_000..=20_000),
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Cx<'_, Self>) {
        self.inside = false;
        cx.send(DOOR, Message::Knock);
    }

    fn on_request(&mut self, _: &Command, _: &mut Cx<'_, Self>) {}

    fn can_progress(cluster: &Cluster<'_, Self>, component: &[NodeId]) -> bool {
        component.len() == cluster.len()
    }

    fn visit_holdings(
        _: &Self::Monitor,
        _: &Cluster<'_, Self>,
        _: NodeId,
        _: &mut HoldingVisitor<'_>,
    ) {
    }
}

impl Inspect<AdmissionRecord> for Knocking {
    fn summary(&self, _: &AdmissionRecord) -> Summary {
        summary()
    }

    fn inspect(&self, durable: &AdmissionRecord, _: &Parameters) -> NodeView {
        Self::inspect_disk(durable)
    }

    fn inspect_disk(_: &AdmissionRecord) -> NodeView {
        view()
    }
}

#[derive(Clone, Default, StableHash)]
struct Checker;

impl PropertyMonitor<Knocking> for Checker {
    fn observe(
        &mut self,
        observation: &Observation<'_, Knocking>,
        cluster: &Cluster<'_, Knocking>,
        report: &mut PropertyReport,
    ) {
        let inside = cluster.volatile(GUEST).is_some_and(|guest| guest.inside);
        if inside && matches!(observation, Observation::Stepped { node: GUEST }) {
            report.reached(OPENED);
        }
        report.pending(OPENED);
        let is_recorded = cluster.image(DOOR).is_some_and(|record| record.0);
        if is_recorded && matches!(observation, Observation::Stepped { node: DOOR }) {
            report.reached(KNOCKED_AGAIN);
        }
        if inside && !is_recorded {
            report.violated(RECORDED, text!("a guest was admitted without a durable record"));
        }
    }
}

fn explore(mode: u32, limits: Limits) -> Exploration {
    let space = StateSpace::untimed(KNOCKING, 2, parameters(&META, mode), Network::Bag);
    let mut exploration = Exploration::new(space, limits);
    while exploration.advance(1) == Status::Running {}
    exploration
}

const LIVENESS: Limits = Limits {
    search: Search::BreadthFirst,
    depth: None,
    states: 1_000,
    bytes: 1 << 24,
    crashes: Some(0),
    max_down: None,
    losses: Some(0),
    duplicates: Some(0),
    timers: None,
    requests: Some(0),
    admin_commands: Some(0),
    ignored_property: None,
    liveness: true,
    symmetry: false,
};

#[test]
fn liveness_holds_if_every_fair_path_progresses() {
    for mode in [ALWAYS_OPENS, OPENS_ON_SECOND_KNOCK] {
        let exploration = explore(mode, LIVENESS);
        assert_eq!(exploration.status(), Status::Complete, "{mode}");
        assert_eq!(exploration.verdicts()[0].status, PropertyStatus::Holds);
    }
}

/// The second knock leads to an already visited state, but the properties must still be checked on
/// that transition.
#[test]
fn transitions_to_visited_states_are_checked() {
    let exploration = explore(ALWAYS_OPENS, Limits { liveness: false, ..LIVENESS });
    assert_eq!(exploration.verdicts()[KNOCKED_AGAIN].status, PropertyStatus::Holds);
}

#[test]
fn nondeterministic_rejection_violates_liveness() {
    let exploration = explore(NONDETERMINISTIC, LIVENESS);
    assert_eq!(exploration.status(), Status::Violated);
    let counterexample = exploration.first_violation().expect("expected a cycle");
    assert_eq!(counterexample.property, "Opened");
    let cycle_start = counterexample.cycle_start.expect("expected a cycle") as usize;
    let cycle = &counterexample.moves[cycle_start..];
    // The cycle consists of the timeout, the knock and the rejection.
    assert_eq!(cycle.len(), 3, "{cycle:?}");
    assert!(cycle.iter().any(|step| matches!(step, Move::Fire(GUEST, _))));
}

#[test]
fn missing_response_is_a_deadlock() {
    let exploration = explore(SILENT, LIVENESS);
    let counterexample = exploration.first_violation().expect("expected a deadlock");
    assert_eq!((counterexample.property, counterexample.steps()), ("Opened", 2));
    assert_eq!(counterexample.cycle_start, Some(2), "the cycle is empty");
    // Liveness is checked only when enabled.
    let safety_only = explore(SILENT, Limits { liveness: false, ..LIVENESS });
    assert_eq!(safety_only.status(), Status::Complete);
    assert_eq!(safety_only.verdicts()[0].status, PropertyStatus::Unreached);
}

/// The replay repeats the cycle three times, even if the seed would make the door open.
#[test]
fn cycle_replays_three_times() {
    let mut forced_choices = 0;
    for seed in 1..=8 {
        let setup =
            Setup { parameters: parameters(&META, NONDETERMINISTIC), ..Setup::new(KNOCKING, seed) };
        let replay = replay_non_progress_cycle(&setup);
        assert_three_iterations(&setup, &replay);
        let is_forced_choice =
            |it: &&ScheduledAction| matches!(it.action, Action::Choose { node: DOOR, .. });
        forced_choices += replay.actions.iter().filter(is_forced_choice).count();
    }
    assert!(forced_choices > 0, "expected at least one seed to need a forced choice");
}

/// A deadlock has no iterations to replay, and lasts until the deadline.
#[test]
fn deadlock_replays_without_iterations() {
    let setup = Setup { parameters: parameters(&META, SILENT), ..Setup::new(KNOCKING, 1) };
    let replay = replay_non_progress_cycle(&setup);
    assert_eq!((replay.iteration_boundaries.len(), replay.caveat()), (1, None));
    let mut run = Run::new(&setup, &replay.actions);
    assert!(run.run_until(replay.end, 1_000, &mut Record::default()));
    assert_eq!(run.world().verdicts()[OPENED].status, PropertyStatus::Violated);
}

fn replay_non_progress_cycle(setup: &Setup) -> Replay {
    let space =
        StateSpace::at_time(setup, &[], Timestamp::at(1)).expect("the start time is reachable");
    let mut exploration = Exploration::new(space, LIVENESS);
    while exploration.advance(1) == Status::Running {}
    let counterexample = exploration.first_violation().expect("expected a non-progress cycle");
    assert_eq!(counterexample.property, "Opened");
    counterexample.replay.clone().expect("expected a replay")
}

#[test]
fn message_loss_within_budget_causes_deadlock() {
    let counterexample = explore(ALWAYS_OPENS, Limits { losses: Some(1), ..LIVENESS });
    let counterexample =
        counterexample.first_violation().expect("a lost message should cause a deadlock").clone();
    let lost = counterexample.moves.iter().filter(|step| matches!(step, Move::Lose(_))).count();
    assert_eq!(
        (counterexample.property, lost, counterexample.cycle_start),
        ("Opened", 1, Some(counterexample.steps()))
    );
}

#[test]
fn search_from_paused_run_replays() {
    let setup = Setup { parameters: parameters(&META, UNSYNCED), ..Setup::new(KNOCKING, 3) };
    // The guest's first knock is in flight.
    let at = Timestamp::at(21_000);
    let space = StateSpace::at_time(&setup, &[], at).expect("the start time is reachable");
    let mut exploration = Exploration::new(space, Limits::default());
    while exploration.advance(100) == Status::Running {}
    let counterexample = exploration.first_violation().expect("expected a violation");
    assert_eq!(counterexample.property, "Recorded");
    let replay = counterexample.replay.as_ref().expect("expected a replay");
    assert!(replay.actions.iter().all(|scheduled| scheduled.at >= at));
    let mut run = Run::new(&setup, &replay.actions);
    assert!(run.run_until(replay.end, 10_000, &mut Record::default()));
    assert_eq!(run.world().verdicts()[1].status, PropertyStatus::Violated);
}

/// If a node crashes before a write is durable, it loses the write and the outgoing messages that
/// depend on it.
#[test]
fn crash_can_occur_between_write_and_send() {
    let setup = Setup::new(KNOCKING, 3);
    let space =
        StateSpace::at_time(&setup, &[], Timestamp::at(1)).expect("the start time is reachable");
    let limits = Limits { crashes: Some(1), depth: Some(9), ..Limits::default() };
    let mut exploration = Exploration::new(space, limits);
    while exploration.advance(100) == Status::Running {}
    assert!(exploration.first_violation().is_none());
    let states_with_crash = exploration.progress().distinct;
    let space =
        StateSpace::at_time(&setup, &[], Timestamp::at(1)).expect("the start time is reachable");
    let mut exploration = Exploration::new(space, Limits { crashes: Some(0), ..limits });
    while exploration.advance(100) == Status::Running {}
    assert!(states_with_crash > 2 * exploration.progress().distinct);
}

#[test]
fn status_reports_each_bound() {
    use quorate_model_checker::Bound;
    let status_with = |limits| explore(NONDETERMINISTIC, limits).status();
    let safety_only = Limits { liveness: false, ..LIVENESS };
    assert_eq!(status_with(safety_only), Status::Complete);
    assert_eq!(
        status_with(Limits { depth: Some(2), ..safety_only }),
        Status::Bounded(Bound::Depth)
    );
    assert_eq!(status_with(Limits { states: 3, ..safety_only }), Status::Bounded(Bound::States));
    assert_eq!(
        explore(NONDETERMINISTIC, Limits { states: 3, ..safety_only }).progress().distinct,
        3
    );
    let walks = Limits { search: Search::Random { seed: 1 }, depth: Some(5), ..safety_only };
    assert_eq!(status_with(walks), Status::Bounded(Bound::Walks));
    let unlimited_walks = Limits { states: u64::MAX, bytes: 1, ..walks };
    assert_eq!(status_with(unlimited_walks), Status::Bounded(Bound::Bytes));
    let unlimited_faults =
        Limits { losses: None, duplicates: None, bytes: 1 << 20, states: u64::MAX, ..safety_only };
    assert_eq!(status_with(unlimited_faults), Status::Bounded(Bound::Bytes));
}

//! Tests client retries with a toy protocol: proxies forward requests to a server, which grants
//! them or replies that it is busy.

use std::convert::Infallible;

use quorate_core::{
    AnyProtocol, Cluster, Command, Cx, Environment, HoldingVisitor, Inspect, Key, KindCode,
    Language, MessageView, Meta, NodeId, NodeView, Observation, Operation, OperationResult,
    Outcome, Parameters, Property, PropertyMonitor, PropertyReport, Protocol, RequestId, Service,
    StableHash, Summary, Tick, entry, phrase, text,
};
use quorate_model_checker::{
    Counterexample, Exploration, Limits, Move, Replay, StateSpace, Status,
};
use quorate_scenario::{Scenario, decode, link, script};
use quorate_simulator::{
    Action, Detail, EventKind, PropertyStatus, Record, Run, ScheduledAction, Setup, Timestamp,
};

use crate::common::{BASE_META, assert_three_iterations, mode, parameters, summary, view};

quorate_core::properties! {
    GRANTED = eventually "Granted" from "test" pending ClientRequest within deadline:
        "requests are granted";
    ONCE = always "Once" from "test": "no request is granted twice";
}

const fn deadline(_: &Parameters, _: usize) -> Tick {
    1_000_000
}

/// The server always replies that it is busy.
const BUSY: u32 = 0;
/// The server nondeterministically grants or rejects each request.
const NONDETERMINISTIC: u32 = 1;
/// The server grants every request without deduplication, but replies that it is busy.
const NO_DEDUPLICATION: u32 = 2;

static META: Meta = Meta {
    id: "forwarding",
    title: phrase!("request forwarding"),
    nodes: 2..=3,
    service: Service::RequestResponse,
    environment: Environment { clients: 1, ..BASE_META.environment },
    parameters: &[mode(phrase!("server mode"), NO_DEDUPLICATION)],
    message_kinds: KINDS,
    ..BASE_META
};

static FORWARDING: &dyn AnyProtocol = entry::<Forwarding>();
/// The server. All other nodes are proxies.
const SERVER: NodeId = NodeId::new(0);
const X: NodeId = NodeId::client(0);

#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
enum Message {
    Forward(RequestId),
    Busy,
    Grant(RequestId),
}

quorate_core::kinds! {
    REQUEST = "request" Request phrase!("request");
}

impl quorate_core::Message for Message {
    fn kind(&self) -> KindCode {
        kind::REQUEST
    }

    fn view(&self) -> MessageView {
        MessageView { label: text!("request"), fields: Vec::new() }
    }
}

/// A node's state. A proxy forwards one request at a time.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug, Default)]
struct Forwarding {
    is_waiting: bool,
    granted: u8,
}

impl Protocol for Forwarding {
    type Message = Message;
    type Timer = Infallible;
    type Durable = ();
    type Monitor = Checker;

    const META: &'static Meta = &META;
    const PROPERTIES: &'static [Property] = PROPERTIES;

    fn boot(_: &mut Cx<'_, Self>) -> Self {
        Self::default()
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Cx<'_, Self>) {
        match *message {
            Message::Forward(request) => match cx.parameter(0) {
                NO_DEDUPLICATION => {
                    self.granted += 1;
                    cx.send(from, Message::Busy);
                }
                NONDETERMINISTIC if cx.choose(2) == 1 => cx.send(from, Message::Grant(request)),
                _ => cx.send(from, Message::Busy),
            },
            Message::Busy => self.is_waiting = false,
            Message::Grant(request) => {
                self.is_waiting = false;
                cx.reply(request, Outcome::Done(OperationResult::Value(None)));
            }
        }
    }

    fn on_timer(&mut self, _: Infallible, _: &mut Cx<'_, Self>) {}

    fn on_request(&mut self, command: &Command, cx: &mut Cx<'_, Self>) {
        if cx.me != SERVER && !self.is_waiting {
            self.is_waiting = true;
            cx.send(SERVER, Message::Forward(command.id));
        }
    }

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

impl Inspect<()> for Forwarding {
    fn summary(&self, (): &()) -> Summary {
        summary()
    }

    fn inspect(&self, durable: &(), _: &Parameters) -> NodeView {
        Self::inspect_disk(durable)
    }

    fn inspect_disk((): &()) -> NodeView {
        view()
    }
}

#[derive(Clone, Default, StableHash)]
struct Checker;

impl PropertyMonitor<Forwarding> for Checker {
    fn observe(
        &mut self,
        observation: &Observation<'_, Forwarding>,
        cluster: &Cluster<'_, Forwarding>,
        report: &mut PropertyReport,
    ) {
        if let Observation::Replied { .. } = observation {
            report.reached(GRANTED);
        }
        if cluster.volatile(SERVER).is_some_and(|server| server.granted > 1) {
            report.violated(ONCE, text!("the server granted a request twice"));
        }
    }
}

fn setup(mode: u32, nodes: u16, seed: u64) -> Setup {
    Setup { nodes, parameters: parameters(&META, mode), ..Setup::new(FORWARDING, seed) }
}

/// Searches from time `at` with the given request budget, and returns the first counterexample.
fn counterexample(
    setup: &Setup,
    actions: &[ScheduledAction],
    at: Timestamp,
    requests: u16,
) -> Counterexample {
    let space = StateSpace::at_time(setup, actions, at).expect("the start time is reachable");
    let limits = Limits {
        crashes: Some(0),
        losses: Some(0),
        duplicates: Some(0),
        requests: Some(requests),
        liveness: true,
        ..Limits::default()
    };
    let mut exploration = Exploration::new(space, limits);
    while exploration.advance(1) == Status::Running {}
    exploration.first_violation().expect("expected a violation").clone()
}

fn count_retries(counterexample: &Counterexample) -> usize {
    counterexample.moves.iter().filter(|step| matches!(step, Move::Retry(..))).count()
}

/// Returns the description of each loop marker event in a replay.
fn marker_texts(setup: &Setup, replay: &Replay) -> Vec<String> {
    let mut run = Run::new(setup, &replay.actions);
    let mut record = Record::new(Detail::Marks);
    assert!(run.run_until(replay.end, 1_000, &mut record));
    let events =
        record.events.iter().filter(|it| matches!(it.kind, EventKind::Action(Action::LoopMarker)));
    events
        .flat_map(|event| &event.rules)
        .map(|fired| fired.text.render(Language::English))
        .collect()
}

/// Parses a scenario and returns the digest of its run.
fn parsed_run_digest(text: &str, replay: &Replay) -> u64 {
    let scenario = decode(text, &[FORWARDING]).expect("the scenario parses").scenario;
    assert_eq!(scenario.actions, replay.actions);
    digest(&scenario.setup, replay)
}

fn digest(setup: &Setup, replay: &Replay) -> u64 {
    let mut run = Run::new(setup, &replay.actions);
    assert!(run.run_until(replay.end, 1_000, &mut Record::default()));
    run.world().digest()
}

fn assert_cycle_replays(setup: &Setup, counterexample: &Counterexample) {
    assert_eq!(counterexample.property, "Granted");
    let retry_count = count_retries(counterexample);
    assert!(retry_count > 0, "expected a retry: {:?}", counterexample.moves);
    let replay = counterexample.replay.as_ref().expect("expected a replay");
    assert_three_iterations(setup, replay);
    let marker_texts = marker_texts(setup, replay);
    assert_eq!(marker_texts.len(), 4, "{marker_texts:?}");
    assert_eq!(marker_texts[0], "A loop starts here");
    for (iteration, marker_text) in marker_texts.iter().enumerate().skip(1) {
        assert!(
            marker_text.starts_with(&format!("Iteration {iteration} ends: every node is")),
            "{marker_text}"
        );
    }
    let cycle_start = counterexample.cycle_start.expect("expected a cycle") as usize;
    let iteration = counterexample.moves.iter().skip(cycle_start);
    let retries_per_iteration = iteration.filter(|step| matches!(step, Move::Retry(..))).count();
    let retries = replay.actions.iter().filter(|it| matches!(it.action, Action::Retry { .. }));
    assert_eq!(retries.count(), retry_count + 2 * retries_per_iteration, "every iteration retries");
    let scenario = Scenario { actions: replay.actions.clone(), ..Scenario::new(*setup) };
    for text in [link(&scenario), script(&scenario)] {
        assert_eq!(parsed_run_digest(&text, replay), digest(setup, replay), "{text}");
    }
}

/// For seeds where the server would grant the request, the replay must force a rejection.
#[test]
fn endless_retries_replay_as_a_cycle() {
    let mut forced_choices = 0;
    for (mode, nodes) in [(BUSY, 2), (NONDETERMINISTIC, 2), (BUSY, 3), (NONDETERMINISTIC, 3)] {
        for seed in 1..=6 {
            let setup = setup(mode, nodes, seed);
            let counterexample = counterexample(&setup, &[], Timestamp::at(1), 1);
            assert_cycle_replays(&setup, &counterexample);
            let replay = counterexample.replay.as_ref().expect("expected a replay");
            let is_forced_choice =
                |it: &&ScheduledAction| matches!(it.action, Action::Choose { node: SERVER, .. });
            forced_choices += replay.actions.iter().filter(is_forced_choice).count();
        }
    }
    assert!(forced_choices > 0, "no seed needed a forced choice");
}

/// A request that is already pending when the search starts might not be addressed to a specific
/// node. The simulated client could then time out and retry on its own. Even so, the replay must
/// contain only the retries that are in the trace.
#[test]
fn request_pending_at_start_is_retried() {
    let operation = Operation::Set { key: Key::X, value: 5 };
    for seed in 1..=12 {
        let setup = setup(BUSY, 3, seed);
        for to in [None, Some(NodeId::new(1)), Some(SERVER)] {
            let request = Action::Request { client: X, to, operation };
            let actions = [ScheduledAction { at: Timestamp::at(10_000), action: request }];
            for tick in [10_500, 12_000, 16_000, 30_000] {
                let counterexample = counterexample(&setup, &actions, Timestamp::at(tick), 0);
                assert_cycle_replays(&setup, &counterexample);
            }
        }
    }
}

/// If a violation requires a retry, the replay includes that retry.
#[test]
fn violation_caused_by_retry_replays() {
    for (seed, nodes) in [(1, 2), (2, 3)] {
        let setup = setup(NO_DEDUPLICATION, nodes, seed);
        let counterexample = counterexample(&setup, &[], Timestamp::at(1), 1);
        assert_eq!((counterexample.property, count_retries(&counterexample)), ("Once", 1));
        let replay = counterexample.replay.as_ref().expect("expected a replay");
        let mut run = Run::new(&setup, &replay.actions);
        assert!(run.run_until(replay.end, 1_000, &mut Record::default()));
        assert_eq!(run.world().verdicts()[1].status, PropertyStatus::Violated);
    }
}

#[test]
fn retry_does_not_extend_deadline() {
    let setup = setup(BUSY, 3, 1);
    let operation = Operation::Set { key: Key::X, value: 5 };
    let at = |tick, action| ScheduledAction { at: Timestamp::at(tick), action };
    let mut actions = vec![at(10_000, Action::Request { client: X, to: None, operation })];
    for round in 1..6 {
        actions.push(at(round * 200_000, Action::Retry { client: X, to: None }));
        actions.push(at(round * 200_000 + 1, Action::LoopMarker));
    }
    let mut run = Run::new(&setup, &actions);
    assert!(run.run_until(Timestamp::at(1_300_000), 10_000, &mut Record::default()));
    assert_eq!(run.world().verdicts()[0].status, PropertyStatus::Violated);
}

//! Tests the model checker with a protocol that has no clients. An admin command makes one node
//! greet another, and the greeted node must eventually respond. The nodes communicate over streams,
//! which can disconnect.

use std::convert::Infallible;

use quorate_core::{
    AdminCommand, AdminCommandInfo, AnyProtocol, Cluster, Command, Cx, HoldingVisitor, Inspect,
    KindCode, MessageView, Meta, NodeId, NodeView, Observation, Parameters, Property,
    PropertyMonitor, PropertyReport, Protocol, StableHash, Summary, Tick, Transport, entry, phrase,
    text,
};
use quorate_model_checker::{
    Content, Counterexample, Exploration, Limits, Move, StateSpace, Status,
};
use quorate_scenario::{Scenario, decode, link};
use quorate_simulator::{Action, PropertyStatus, Record, Run, Setup, Timestamp};

use crate::common::{BASE_META, assert_three_iterations, mode, parameters, summary, view};

quorate_core::properties! {
    ANSWERED = eventually "Answered" from "test" pending Explicit within deadline:
        "every greeting gets a response";
    CONNECTED = always "Connected" from "test": "no node is disconnected";
}

const fn deadline(_: &Parameters, _: usize) -> Tick {
    1_000_000
}

const RESPONSIVE: u32 = 0;
/// The greeted node always asks the sender to retry.
const BUSY: u32 = 1;
/// The greeted node never responds.
const SILENT: u32 = 2;

static META: Meta = Meta {
    id: "greeting",
    title: phrase!("greeting"),
    transport: Transport::Stream,
    parameters: &[mode(phrase!("response mode"), SILENT)],
    message_kinds: KINDS,
    admin_commands: &[AdminCommandInfo {
        id: "greet",
        label: phrase!("greet"),
        takes_node: true,
        is_unsafe: false,
        form: None,
    }],
    ..BASE_META
};

static GREETING_PROTOCOL: &dyn AnyProtocol = entry::<Greeting>();

#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
enum Message {
    Hello,
    Retry,
    Welcome,
}

quorate_core::kinds! {
    GREETING = "greeting" Request phrase!("greeting");
}

impl quorate_core::Message for Message {
    fn kind(&self) -> KindCode {
        kind::GREETING
    }

    fn view(&self) -> MessageView {
        MessageView { label: text!("greeting"), fields: Vec::new() }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug, Default)]
struct Greeting {
    is_waiting: bool,
    is_acknowledged: bool,
    disconnected: bool,
}

impl Protocol for Greeting {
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
        match (message, cx.parameter(0)) {
            (Message::Hello, RESPONSIVE) => cx.send(from, Message::Welcome),
            (Message::Hello, BUSY) => cx.send(from, Message::Retry),
            (Message::Hello, _) => {}
            (Message::Retry, _) => cx.send(from, Message::Hello),
            (Message::Welcome, _) => {
                *self = Self { is_waiting: false, is_acknowledged: true, ..*self }
            }
        }
    }

    fn on_timer(&mut self, _: Infallible, _: &mut Cx<'_, Self>) {}

    fn on_request(&mut self, _: &Command, _: &mut Cx<'_, Self>) {}

    fn on_admin_command(&mut self, command: AdminCommand, cx: &mut Cx<'_, Self>) {
        if let Some(other) = command.subject.filter(|other| *other != cx.me && !self.is_waiting) {
            *self = Self { is_waiting: true, is_acknowledged: false, ..*self };
            cx.send(other, Message::Hello);
        }
    }

    fn on_disconnect(&mut self, _: NodeId, _: &mut Cx<'_, Self>) {
        self.disconnected = true;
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

impl Inspect<()> for Greeting {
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

impl PropertyMonitor<Greeting> for Checker {
    fn observe(
        &mut self,
        observation: &Observation<'_, Greeting>,
        cluster: &Cluster<'_, Greeting>,
        report: &mut PropertyReport,
    ) {
        if let Observation::Stepped { node } = *observation {
            match cluster.volatile(node) {
                Some(Greeting { is_waiting: true, .. }) => report.pending(ANSWERED),
                Some(Greeting { is_acknowledged: true, .. }) => report.reached(ANSWERED),
                _ => {}
            }
        }
        let disconnected = |node| cluster.volatile(node).is_some_and(|node| node.disconnected);
        if cluster.nodes().any(disconnected) {
            report.violated(CONNECTED, text!("a stream to this node was closed"));
        }
    }
}

fn setup(mode: u32) -> Setup {
    Setup { parameters: parameters(&META, mode), ..Setup::new(GREETING_PROTOCOL, 1) }
}

fn explore(setup: &Setup, limits: Limits) -> Exploration {
    let space =
        StateSpace::at_time(setup, &[], Timestamp::at(1)).expect("the start time is reachable");
    let mut exploration = Exploration::new(space, limits);
    while exploration.advance(1) == Status::Running {}
    exploration
}

fn is_admin_command(step: &Move) -> bool {
    matches!(step, Move::AdminCommand(..))
}

/// Encodes a counterexample as a shareable link, then decodes and replays it. Returns true if the
/// replay violates the same property.
fn link_reproduces_violation(setup: &Setup, counterexample: &Counterexample) -> bool {
    let replay = counterexample.replay.as_ref().expect("expected a replay");
    let scenario = Scenario { actions: replay.actions.clone(), ..Scenario::new(*setup) };
    let text = link(&scenario);
    let decoded = decode(&text, &[GREETING_PROTOCOL]).expect("the link parses").scenario;
    assert_eq!(decoded.actions, replay.actions, "{text}");
    let mut run = Run::new(&decoded.setup, &decoded.actions);
    assert!(run.run_until(replay.end, 10_000, &mut Record::default()));
    let mut verdicts = run.world().verdicts().iter();
    verdicts.any(|it| {
        it.property.id == counterexample.property && it.status == PropertyStatus::Violated
    })
}

#[test]
fn checks_obligations_reported_by_property() {
    let liveness = Limits { liveness: true, ..Limits::default() };
    let responsive = explore(&setup(RESPONSIVE), liveness);
    assert_eq!(responsive.status(), Status::Complete);
    assert_eq!(responsive.verdicts()[0].status, PropertyStatus::Holds);
    for (mode, cycle_len) in [(BUSY, 2), (SILENT, 0)] {
        let exploration = explore(&setup(mode), liveness);
        let counterexample = exploration.first_violation().expect("expected a liveness violation");
        assert_eq!(counterexample.property, "Answered");
        assert_eq!(
            counterexample.steps() - counterexample.cycle_start.expect("expected a cycle"),
            cycle_len
        );
        assert_eq!(counterexample.moves.iter().filter(|step| is_admin_command(step)).count(), 1);
        let replay = counterexample.replay.as_ref().expect("expected a replay");
        if cycle_len > 0 {
            assert_three_iterations(&setup(mode), replay);
        }
    }
}

/// Only an admin command opens a stream, so no disconnect can occur without admin commands.
#[test]
fn properties_hold_without_admin_commands() {
    let limits =
        Limits { liveness: true, crashes: Some(2), admin_commands: Some(0), ..Limits::default() };
    let exploration = explore(&setup(SILENT), limits);
    assert_eq!(exploration.status(), Status::Complete);
    assert_eq!(exploration.verdicts()[0].status, PropertyStatus::Holds);
}

#[test]
fn trace_with_disconnect_replays() {
    let setup = setup(RESPONSIVE);
    let exploration = explore(&setup, Limits { crashes: Some(1), ..Limits::default() });
    let counterexample = exploration.first_violation().expect("expected a disconnect");
    assert_eq!(counterexample.property, "Connected");
    let disconnects = counterexample.moves.iter().filter(
        |step| matches!(step, Move::Deliver(it) if matches!(it.content, Content::Disconnected)),
    );
    assert_eq!(
        (
            disconnects.count(),
            counterexample.moves.iter().filter(|step| is_admin_command(step)).count()
        ),
        (1, 1)
    );
    assert!(link_reproduces_violation(&setup, counterexample));
    let replay = counterexample.replay.as_ref().expect("expected a replay");
    assert!(replay.actions.iter().any(|it| matches!(it.action, Action::NotifyDisconnect { .. })));
}

//! Tests for liveness checking, with and without clients.

use std::convert::Infallible;

use quorate_core::{
    Cluster, Command, Cx, HoldingVisitor, Inspect, KindCode, Message, MessageView, Meta, NodeId,
    NodeView, Observation, Operation, Parameters, Property, PropertyMonitor, PropertyReport,
    Protocol, StableHash, Summary, Tick, entry, text,
};
use quorate_simulator::{
    Action, LivenessObligation, PropertyStatus, Record, Run, ScheduledAction, Setup, Timestamp,
    Verdict,
};

use crate::common;
use crate::common::running_summary;

/// The time limit of both liveness properties.
const TIME_LIMIT: Tick = 3_000_000;

quorate_core::properties! {
    TOKEN_CIRCULATES = eventually "TokenCirculates" from "test"
        pending Explicit within time_limit:
        "The token keeps circulating.";
    RESPONDS = eventually "Responds" from "test" pending ClientRequest within time_limit:
        "Every request gets a response.";
}

const fn time_limit(_: &Parameters, _: usize) -> Tick {
    TIME_LIMIT
}

static META: Meta = Meta { id: "token", ..common::META };

/// A protocol that passes a token for a fixed number of hops and never responds to clients.
#[derive(Clone, StableHash, Default)]
struct TokenRing;

/// The number of hops after which the token is lost.
const HOPS: u32 = 40;

/// The token, with its hop count.
#[derive(Clone, StableHash, Debug)]
struct Hop(u32);

impl Message for Hop {
    fn kind(&self) -> KindCode {
        common::kind::BEAT
    }

    fn view(&self) -> MessageView {
        MessageView { label: text!("token"), fields: Vec::new() }
    }
}

impl Protocol for TokenRing {
    type Message = Hop;
    type Timer = Infallible;
    type Durable = ();
    type Monitor = TokenChecker;

    const META: &'static Meta = &META;
    const PROPERTIES: &'static [Property] = PROPERTIES;

    fn boot(cx: &mut Cx<'_, Self>) -> Self {
        if cx.me.index() == 0 {
            cx.send(NodeId::new(1), Hop(1));
        }
        Self
    }

    fn on_message(&mut self, _: NodeId, hop: &Hop, cx: &mut Cx<'_, Self>) {
        if hop.0 < HOPS {
            cx.send(NodeId::new(((cx.me.index() + 1) % cx.nodes) as u16), Hop(hop.0 + 1));
        }
    }

    fn on_timer(&mut self, timer: Infallible, _: &mut Cx<'_, Self>) {
        match timer {}
    }

    fn on_request(&mut self, _: &Command, _: &mut Cx<'_, Self>) {}

    fn visit_holdings(
        _: &Self::Monitor,
        _: &Cluster<'_, Self>,
        _: NodeId,
        _: &mut HoldingVisitor<'_>,
    ) {
    }
}

impl Inspect<()> for TokenRing {
    fn summary(&self, (): &()) -> Summary {
        running_summary()
    }

    fn inspect(&self, (): &(), _: &Parameters) -> NodeView {
        Self::inspect_disk(&())
    }

    fn inspect_disk((): &()) -> NodeView {
        NodeView::new(running_summary(), text!("token"))
    }
}

/// Checks that each node forwards the token after receiving it.
#[derive(Clone, Default, StableHash)]
struct TokenChecker;

impl PropertyMonitor<TokenRing> for TokenChecker {
    fn observe(
        &mut self,
        observation: &Observation<'_, TokenRing>,
        _: &Cluster<'_, TokenRing>,
        report: &mut PropertyReport,
    ) {
        match observation {
            Observation::Sent { .. } => report.reached(TOKEN_CIRCULATES),
            Observation::Stepped { .. } => report.pending(TOKEN_CIRCULATES),
            _ => {}
        }
    }
}

/// Runs the simulation, stopping at each time in `pauses`. Returns the verdicts and the time of the
/// last event.
fn verdicts(actions: &[ScheduledAction], pauses: &[Tick]) -> ([Verdict; 2], Tick) {
    let (run, last_event) = run(actions, pauses);
    let [token, responses] = run.world().verdicts() else { panic!("expected two properties") };
    ([token.clone(), responses.clone()], last_event)
}

fn run(actions: &[ScheduledAction], pauses: &[Tick]) -> (Run, Tick) {
    let setup = Setup { workload: 0, ..Setup::new(entry::<TokenRing>(), 1) };
    let mut run = Run::new(&setup, actions);
    let mut last_event = 0;
    for end in pauses {
        while run.has_work_before(Timestamp::at(*end)) {
            run.step(&mut Record::default());
            last_event = run.world().now();
        }
        assert!(run.run_until(Timestamp::at(*end), 1_000, &mut Record::default()));
    }
    (run, last_event)
}

#[test]
fn stall_is_detected_without_further_events() {
    let ([early, _], _) = verdicts(&[], &[2_000_000]);
    assert_eq!(early.status, PropertyStatus::Holds);
    // The violation time is the same whether the clock advances in one step or in several.
    let ([single_advance, _], last_event_time) = verdicts(&[], &[10_000_000]);
    let ([incremental_advance, _], _) = verdicts(&[], &[1_000_000, 3_500_000, 7_000_000]);
    for verdict in [single_advance, incremental_advance] {
        assert_eq!(verdict.status, PropertyStatus::Violated);
        assert_eq!(
            verdict.site.map(|at| at.timestamp),
            Some(Timestamp::at(last_event_time + TIME_LIMIT + 1))
        );
    }
}

/// New client requests do not extend the deadlines of earlier requests.
#[test]
fn new_requests_do_not_extend_deadline() {
    let request = |second: u64| {
        let client = NodeId::client((second % 2) as u16);
        let operation = Operation::Get { key: quorate_core::Key::X };
        let action = Action::Request { client, to: None, operation };
        ScheduledAction { at: Timestamp::at(second * 1_000_000), action }
    };
    let actions: Vec<_> = (1..10).map(request).collect();
    let ([_, responses], _) = verdicts(&actions, &[10_000_000]);
    assert_eq!(responses.status, PropertyStatus::Violated);
}

/// A liveness obligation reports its start time and deadline while it is pending.
#[test]
fn pending_obligation_reports_its_deadline() {
    let operation = Operation::Get { key: quorate_core::Key::X };
    let request = Action::Request { client: NodeId::client(0), to: None, operation };
    let request = ScheduledAction { at: Timestamp::at(1_000_000), action: request };
    let obligations = |actions: &[ScheduledAction], end| {
        let (run, last_event_time) = run(actions, &[end]);
        ([0, 1].map(|property| run.world().obligation(property)), last_event_time)
    };
    let ([_, response], _) = obligations(&[], 1_500_000);
    assert_eq!(response, None, "no request was sent");
    let ([token, response], _) = obligations(std::slice::from_ref(&request), 1_500_000);
    let obligation_since = |since: Tick| {
        Some(LivenessObligation { since, deadline: Some(since + TIME_LIMIT), reason: None })
    };
    assert_eq!(response, obligation_since(1_000_000));
    let ([_, _], last_event_time) = obligations(&[], 1_500_000);
    assert_eq!(token, obligation_since(last_event_time));
    // An overdue obligation is a violation and is no longer pending.
    assert_eq!(obligations(std::slice::from_ref(&request), 9_000_000).0, [None, None]);
    // While too few nodes are up, the obligation is pending but has no deadline.
    let crash = Action::Crash(quorate_simulator::Group::new([NodeId::new(0), NodeId::new(1)]));
    let crash = ScheduledAction { at: Timestamp::at(1_200_000), action: crash };
    let ([token, response], _) = obligations(&[request, crash], 9_000_000);
    let reason = Some(token.and_then(|it| it.reason).expect("a suspension has a reason"));
    assert_eq!(token, Some(LivenessObligation { since: last_event_time, deadline: None, reason }));
    assert_eq!(response, Some(LivenessObligation { since: 1_000_000, deadline: None, reason }));
}

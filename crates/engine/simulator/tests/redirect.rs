//! Tests for client redirects.

use std::convert::Infallible;

use quorate_core::{
    Cluster, Command, Cx, HoldingVisitor, Inspect, Key, Language, Meta, NodeId, NodeView,
    Operation, OperationResult, Outcome, Parameters, Property, Protocol, Ratio, StableHash,
    Summary, Tick, entry, text,
};
use quorate_simulator::{
    Action, Detail, NetworkChange, Packet, Record, Run, ScheduledAction, Setup, Timestamp,
};

use crate::common;
use crate::common::running_summary;

const A: NodeId = NodeId::new(0);
const C: NodeId = NodeId::new(2);
const X: NodeId = NodeId::client(0);

static META: Meta = Meta { id: "leader", ..common::META };

/// A protocol with a fixed leader. Node A responds to requests, and the other nodes redirect
/// clients to A.
#[derive(Clone, StableHash, Default)]
struct FixedLeader;

impl Protocol for FixedLeader {
    type Message = Infallible;
    type Timer = Infallible;
    type Durable = ();
    type Monitor = ();

    const META: &'static Meta = &META;
    const PROPERTIES: &'static [Property] = &[];

    fn boot(_: &mut Cx<'_, Self>) -> Self {
        Self
    }

    fn on_message(&mut self, _: NodeId, message: &Infallible, _: &mut Cx<'_, Self>) {
        match *message {}
    }

    fn on_timer(&mut self, timer: Infallible, _: &mut Cx<'_, Self>) {
        match timer {}
    }

    fn on_request(&mut self, command: &Command, cx: &mut Cx<'_, Self>) {
        let is_leader = cx.me == A;
        let done = Outcome::Done(OperationResult::Value(None));
        cx.reply(command.id, if is_leader { done } else { Outcome::Redirect(Some(A)) });
    }

    fn visit_holdings(
        _: &Self::Monitor,
        _: &Cluster<'_, Self>,
        _: NodeId,
        _: &mut HoldingVisitor<'_>,
    ) {
    }
}

impl Inspect<()> for FixedLeader {
    fn summary(&self, (): &()) -> Summary {
        running_summary()
    }

    fn inspect(&self, (): &(), _: &Parameters) -> NodeView {
        Self::inspect_disk(&())
    }

    fn inspect_disk((): &()) -> NodeView {
        NodeView::new(running_summary(), text!("nothing"))
    }
}

/// Runs a request from client X. Returns the nodes that X contacted, whether X received a response,
/// and the narration.
fn run_request(action: Action, before: &[Action]) -> (Vec<NodeId>, bool, Vec<String>) {
    let at = |(tick, action): (Tick, Action)| ScheduledAction { at: Timestamp::at(tick), action };
    let before = before.iter().map(|action| (1, action.clone()));
    let actions: Vec<_> = before.chain([(10, action)]).map(at).collect();
    let mut run = Run::new(&Setup::new(entry::<FixedLeader>(), 7), &actions);
    let mut record = Record::new(Detail::All);
    assert!(run.run_until(Timestamp::at(5_000_000), 1_000_000, &mut record));
    let sent = record.events.iter().flat_map(|event| &event.sent);
    let contacted = sent.filter(|sent| matches!(sent.packet, Packet::Request(..)));
    let contacted = contacted.map(|sent| sent.message.to).collect();
    let rules = record.events.iter().flat_map(|event| &event.rules);
    let narration = rules.map(|fired| fired.text.render(Language::English)).collect();
    let operations = run.world().client(X).expect("client X should exist").operations();
    (contacted, operations.iter().all(|operation| operation.returned.is_some()), narration)
}

const GET: Operation = Operation::Get { key: Key::X };

#[test]
fn client_follows_redirect_to_leader() {
    let first = Action::RequestVia { client: X, to: C, operation: GET };
    assert_eq!(run_request(first.clone(), &[]), (vec![C, A], true, Vec::new()));
    // Node C is down, so the client times out and tries the next node, A.
    let crash = Action::Crash(quorate_simulator::Group::one(C));
    assert_eq!(run_request(first, &[crash]), (vec![C, A], true, Vec::new()));
}

#[test]
fn pinned_request_reports_why_it_failed() {
    let pinned = Action::Request { client: X, to: Some(C), operation: GET };
    let (contacted, has_response, narration) = run_request(pinned.clone(), &[]);
    assert_eq!((contacted, has_response), (vec![C], false));
    let [reason] = narration.as_slice() else { panic!("expected one reason: {narration:?}") };
    assert!(
        reason.starts_with("X gives up: its request is pinned to C, so it ignores"),
        "{reason}"
    );
    let crash = Action::Crash(quorate_simulator::Group::one(C));
    let (contacted, has_response, narration) = run_request(pinned, &[crash]);
    assert_eq!((contacted, has_response), (vec![C], false));
    let [reason] = narration.as_slice() else { panic!("expected one reason: {narration:?}") };
    assert!(reason.contains("has timed out"), "{reason}");
}

#[test]
fn client_follows_one_redirect_for_each_attempt() {
    // C receives the request twice, and the client receives each of its redirects twice.
    let duplicate = Action::SetNetwork(NetworkChange::Duplication(Ratio::percent(100)));
    let request = Action::RequestVia { client: X, to: C, operation: GET };
    let (mut contacted, has_response, _) = run_request(request, &[duplicate]);
    contacted.sort();
    assert_eq!((contacted, has_response), (vec![A, A, C, C], true));
}

//! Unit tests for the individual protocol steps.

use std::rc::Rc;

use quorate_core::manual_cluster::{ManualCluster, QueuedMessage};
use quorate_core::{
    AnyCluster, AnyMessage, AnyObservation, Command, Finding, Inspect, Key, Language, NodeId,
    Operation, OperationResult, Outcome, PropertyReport, Protocol, RequestId, Status, TimerCode,
    TimerKind, Unhashed, Value, entry,
};
use quorate_protocol_harness::NodeHarness;

use super::number::ROUND_MAX;
use super::settings::Roles;
use super::{BasicPaxos, Disk, Message, Proposal, ProposalId, Timer, meta};

const A: NodeId = NodeId::new(0);
const B: NodeId = NodeId::new(1);
const C: NodeId = NodeId::new(2);

fn cluster(nodes: u16) -> ManualCluster {
    let mut harness = ManualCluster::checked(entry::<BasicPaxos>(), nodes);
    harness.start_all();
    harness
}

fn id(round: u64, node: NodeId) -> ProposalId {
    ProposalId { round, node }
}

fn command(client: u16, value: i64) -> Command {
    let id = RequestId { client: NodeId::client(client), sequence: 1 };
    Command { id, operation: Operation::Set { key: Key::X, value } }
}

fn proposal(round: u64, node: NodeId, value: i64) -> Proposal {
    Proposal { id: id(round, node), value: command(0, value) }
}

/// Delivers a message and returns the messages sent in response.
fn deliver(
    harness: &mut ManualCluster,
    from: NodeId,
    to: NodeId,
    message: Message,
) -> Vec<(NodeId, Message)> {
    harness.deliver_direct(from, to, &AnyMessage::new(message));
    take_sent(harness)
}

/// Drains the message queue.
fn take_sent(harness: &mut ManualCluster) -> Vec<(NodeId, Message)> {
    let typed =
        |queued: QueuedMessage| Some((queued.to, queued.message.downcast::<BasicPaxos>()?.clone()));
    harness.queue.drain(..).filter_map(typed).collect()
}

fn disk(harness: &ManualCluster, node: NodeId) -> Disk {
    harness.typed_node::<BasicPaxos>(node).map_or_default(|node| node.durable().clone())
}

fn promise(round: u64, node: NodeId, accepted: Option<Proposal>) -> Message {
    Message::Promise { id: id(round, node), accepted }
}

fn code(timer: Timer) -> TimerCode {
    timer.code()
}

// ---- Acceptor

/// Equality ignores the rejected request.
const fn nack(promised: ProposalId) -> Message {
    Message::Nack { rejected: Unhashed(promised), promised }
}

#[test]
fn acceptor_rejects_prepare_at_or_below_promise() {
    let mut harness = cluster(3);
    let prepare = |round| Message::Prepare { id: id(round, B) };
    assert_eq!(deliver(&mut harness, B, A, prepare(5)), [(B, promise(5, B, None))]);
    for round in [4, 5] {
        assert_eq!(deliver(&mut harness, B, A, prepare(round)), [(B, nack(id(5, B)))], "{round}");
    }
    assert_eq!(deliver(&mut harness, B, A, prepare(6)), [(B, promise(6, B, None))]);
}

#[test]
fn higher_node_id_wins_tie() {
    let mut harness = cluster(3);
    deliver(&mut harness, B, A, Message::Prepare { id: id(5, B) });
    let responses = deliver(&mut harness, C, A, Message::Prepare { id: id(5, C) });
    assert_eq!(responses, [(C, promise(5, C, None))]);
}

#[test]
fn acceptor_rejects_accept_below_promise() {
    let mut harness = cluster(3);
    deliver(&mut harness, C, A, Message::Prepare { id: id(5, C) });
    let responses = deliver(&mut harness, B, A, Message::Accept { proposal: proposal(4, B, 1) });
    assert_eq!(responses, [(B, nack(id(5, C)))]);
    assert_eq!(disk(&harness, A).accepted, None);
}

#[test]
fn acceptor_accepts_at_or_above_promise() {
    for round in [5, 6] {
        let mut harness = cluster(3);
        deliver(&mut harness, C, A, Message::Prepare { id: id(5, C) });
        let new_proposal = proposal(round, C, 1);
        let responses = deliver(&mut harness, C, A, Message::Accept { proposal: new_proposal });
        assert_eq!(responses, [(C, Message::Accepted { proposal: new_proposal })]);
    }
}

#[test]
fn accept_without_prepare_raises_promise() {
    let mut harness = cluster(3);
    let new_proposal = proposal(5, C, 1);
    let responses = deliver(&mut harness, C, A, Message::Accept { proposal: new_proposal });
    assert_eq!(responses, [(C, Message::Accepted { proposal: new_proposal })]);
    assert_eq!(disk(&harness, A).promised, Some(id(5, C)));
    let responses = deliver(&mut harness, B, A, Message::Prepare { id: id(4, B) });
    assert_eq!(responses, [(B, nack(id(5, C)))]);
}

#[test]
fn promise_reports_highest_accepted_proposal() {
    let mut harness = cluster(3);
    for accepted in [proposal(2, B, 1), proposal(4, C, 2)] {
        deliver(&mut harness, accepted.id.node, A, Message::Accept { proposal: accepted });
    }
    let responses = deliver(&mut harness, B, A, Message::Prepare { id: id(5, B) });
    assert_eq!(responses, [(B, promise(5, B, Some(proposal(4, C, 2))))]);
}

#[test]
fn duplicate_accept_gets_same_response() {
    let mut harness = cluster(3);
    let new_proposal = proposal(5, C, 1);
    let first = deliver(&mut harness, C, A, Message::Accept { proposal: new_proposal });
    assert_eq!(deliver(&mut harness, C, A, Message::Accept { proposal: new_proposal }), first);
}

#[test]
fn promise_and_vote_survive_a_crash() {
    let mut harness = cluster(3);
    deliver(&mut harness, B, A, Message::Accept { proposal: proposal(3, B, 1) });
    deliver(&mut harness, C, A, Message::Prepare { id: id(5, C) });
    let before = disk(&harness, A);
    harness.crash(A);
    harness.start(A);
    assert_eq!(disk(&harness, A), before);
    let responses = deliver(&mut harness, B, A, Message::Accept { proposal: proposal(4, B, 1) });
    assert_eq!(responses, [(B, nack(id(5, C)))]);
}

#[test]
fn acceptor_sends_no_nack_when_disabled() {
    let mut harness = cluster(3);
    quorate_protocol_harness::set(&mut harness.parameters, &meta::META, "nack", 0);
    deliver(&mut harness, C, A, Message::Prepare { id: id(5, C) });
    assert_eq!(deliver(&mut harness, B, A, Message::Prepare { id: id(4, B) }), []);
    assert_eq!(deliver(&mut harness, B, A, Message::Accept { proposal: proposal(4, B, 1) }), []);
}

// ---- Proposer

/// A five-node cluster in which node A has sent Prepare 1.0 and has received only its own promise.
fn cluster_in_phase_1() -> ManualCluster {
    let mut harness = cluster(5);
    harness.request(A, &command(0, 9));
    let recipients: Vec<NodeId> = take_sent(&mut harness).into_iter().map(|(to, _)| to).collect();
    assert_eq!(recipients, harness.nodes().skip(1).collect::<Vec<_>>());
    harness
}

fn value_proposed(responses: &[(NodeId, Message)]) -> Option<i64> {
    responses.iter().find_map(|(_, message)| match message {
        Message::Accept { proposal } => match proposal.value.operation {
            Operation::Set { value, .. } => Some(value),
            _ => None,
        },
        _ => None,
    })
}

#[test]
fn proposer_waits_for_quorum_of_promises() {
    let mut harness = cluster_in_phase_1();
    assert_eq!(deliver(&mut harness, B, A, promise(1, A, None)), []);
    let responses = deliver(&mut harness, B, A, promise(1, A, None));
    assert_eq!(responses, [], "a duplicate promise counts once");
    assert_eq!(value_proposed(&deliver(&mut harness, C, A, promise(1, A, None))), Some(9));
}

#[test]
fn proposer_adopts_highest_numbered_proposal() {
    // The lower-numbered proposal is reported first and by more acceptors. The proposer's own value
    // differs from both reported values.
    let mut harness = cluster(7);
    let proposer = NodeId::new(3);
    harness.set_last_tried(proposer, 8);
    harness.request(proposer, &command(0, 9));
    take_sent(&mut harness);
    let mut responses = Vec::new();
    for (from, accepted) in [(A, proposal(2, A, 1)), (B, proposal(2, A, 1)), (C, proposal(5, C, 2))]
    {
        responses = deliver(&mut harness, from, proposer, promise(9, proposer, Some(accepted)));
    }
    assert_eq!(value_proposed(&responses), Some(2));
}

#[test]
fn proposer_sends_accept_once_per_number() {
    let mut harness = cluster_in_phase_1();
    deliver(&mut harness, B, A, promise(1, A, None));
    assert_eq!(value_proposed(&deliver(&mut harness, C, A, promise(1, A, None))), Some(9));
    let late = promise(1, A, None);
    assert_eq!(deliver(&mut harness, NodeId::new(3), A, late), []);
}

#[test]
fn second_request_waits_for_current_attempt() {
    let mut harness = cluster_in_phase_1();
    harness.request(A, &command(1, 7));
    assert_eq!(take_sent(&mut harness), []);
}

#[test]
fn promises_for_another_number_do_not_count() {
    let mut harness = cluster_in_phase_1();
    harness.fire(A, code(Timer::Retry));
    take_sent(&mut harness);
    for from in [B, C] {
        assert_eq!(deliver(&mut harness, from, A, promise(1, A, None)), []);
    }
    assert_eq!(deliver(&mut harness, B, A, promise(2, A, None)), []);
    assert_eq!(value_proposed(&deliver(&mut harness, C, A, promise(2, A, None))), Some(9));
}

#[test]
fn rejected_proposer_retries_with_higher_number() {
    let mut harness = cluster_in_phase_1();
    deliver(&mut harness, B, A, nack(id(7, B)));
    for from in [B, C] {
        assert_eq!(
            deliver(&mut harness, from, A, promise(1, A, None)),
            [],
            "the attempt was abandoned"
        );
    }
    assert!(harness.is_timer_set(A, code(Timer::Retry)));
    harness.fire(A, code(Timer::Retry));
    assert!(take_sent(&mut harness).contains(&(B, Message::Prepare { id: id(8, A) })));
}

#[test]
fn proposer_ignores_stale_nack() {
    let mut harness = cluster_in_phase_1();
    deliver(&mut harness, B, A, nack(id(1, A)));
    deliver(&mut harness, B, A, promise(1, A, None));
    assert_eq!(value_proposed(&deliver(&mut harness, C, A, promise(1, A, None))), Some(9));
}

#[test]
fn restarted_proposer_does_not_reuse_numbers() {
    let mut harness = cluster_in_phase_1();
    harness.crash(A);
    harness.start(A);
    harness.request(A, &command(0, 9));
    assert!(take_sent(&mut harness).contains(&(B, Message::Prepare { id: id(2, A) })));
}

#[test]
fn proposer_resends_to_unresponsive_acceptors() {
    let mut harness = cluster_in_phase_1();
    deliver(&mut harness, B, A, promise(1, A, None));
    harness.fire(A, code(Timer::Resend));
    let resent: Vec<NodeId> = take_sent(&mut harness).into_iter().map(|(to, _)| to).collect();
    assert_eq!(resent, [C, NodeId::new(3), NodeId::new(4)]);
    deliver(&mut harness, C, A, promise(1, A, None));
    deliver(&mut harness, C, A, Message::Accepted { proposal: proposal(1, A, 9) });
    harness.fire(A, code(Timer::Resend));
    let resent = take_sent(&mut harness);
    assert_eq!(value_proposed(&resent), Some(9));
    let resent: Vec<NodeId> = resent.into_iter().map(|(to, _)| to).collect();
    assert_eq!(resent, [B, NodeId::new(3), NodeId::new(4)]);
}

#[test]
fn proposer_halts_when_numbers_are_exhausted() {
    let mut harness = cluster(1);
    harness.set_last_tried(A, ROUND_MAX);
    harness.request(A, &command(0, 9));
    assert_eq!(harness.status(A), Status::Halted);
}

// ---- Learners and clients

#[test]
fn all_nodes_learn_and_clients_get_same_value() {
    let mut harness = cluster(3);
    harness.request(A, &command(0, 3));
    harness.request(A, &command(1, 7));
    harness.request(A, &command(0, 3));
    harness.deliver_all(1_000);
    harness.request(C, &command(2, 8));
    let replies: Vec<_> = harness.replies.iter().map(|(node, id, _)| (*node, id.client)).collect();
    let client = NodeId::client;
    assert_eq!(
        replies,
        [(A, client(0)), (A, client(1)), (C, client(2))],
        "a duplicate request gets one reply"
    );
    let expected = Outcome::Done(OperationResult::Value(Some(3)));
    assert!(harness.replies.iter().all(|(.., outcome)| *outcome == expected));
    let learned: Vec<NodeId> = harness
        .nodes()
        .flat_map(|node| vec![node; harness.deliveries[node.index()].len()])
        .collect();
    assert_eq!(learned, [A, B, C]);
}

#[test]
fn votes_for_different_proposals_are_not_combined() {
    let mut harness = cluster(3);
    deliver(&mut harness, B, A, Message::Accepted { proposal: proposal(1, B, 5) });
    deliver(&mut harness, C, A, Message::Accepted { proposal: proposal(2, B, 5) });
    assert!(harness.deliveries.concat().is_empty());
    deliver(&mut harness, B, A, Message::Accepted { proposal: proposal(2, B, 5) });
    assert_eq!(harness.deliveries.concat().len(), 1);
}

/// An older proposal can reach a quorum after the learner has seen a vote for a newer proposal.
#[test]
fn learner_counts_late_votes_for_older_number() {
    let mut harness = cluster(3);
    for (from, round) in [(A, 1), (A, 2), (B, 1)] {
        deliver(&mut harness, from, C, Message::Accepted { proposal: proposal(round, B, 5) });
    }
    assert_eq!(harness.deliveries.concat().len(), 1);
}

#[test]
fn non_proposer_redirects_clients() {
    let mut harness = ManualCluster::checked(entry::<BasicPaxos>(), 6);
    quorate_protocol_harness::set(
        &mut harness.parameters,
        &meta::META,
        "layout",
        Roles::Separate as u32,
    );
    harness.start_all();
    for client in [0, 1, 0, 1, 0] {
        harness.request(A, &command(client, 1));
    }
    let replies: Vec<Outcome> = harness.replies.iter().map(|(.., outcome)| *outcome).collect();
    let [d, e] = [3, 4].map(|index| Outcome::Redirect(Some(NodeId::new(index))));
    assert_eq!(
        replies,
        [d, e, e, d, d],
        "each client should be redirected to the proposers in turn"
    );
}

/// Tests the `Nontriviality` check by injecting an Accept for a value that no client requested.
#[test]
fn detects_vote_for_unrequested_value() {
    let mut harness = cluster(3);
    deliver(&mut harness, B, A, Message::Accept { proposal: proposal(1, B, 5) });
    let violated =
        harness.findings.iter().filter(|(_, finding)| matches!(finding, Finding::Violated(_)));
    assert!(violated.into_iter().any(|(property, _)| *property == "Nontriviality"));
}

#[test]
fn detects_report_of_vote_never_cast() {
    let harness = cluster(3);
    let mut monitor = entry::<BasicPaxos>().monitor();
    let message = AnyMessage::new(promise(2, B, Some(proposal(1, B, 5))));
    let mut report = PropertyReport::default();
    if let Some(monitor) = Rc::get_mut(&mut monitor) {
        let observation = AnyObservation::Sent(A, B, &message);
        let (processes, parameters, bugs) =
            (harness.processes(), &harness.parameters, harness.bugs);
        let cluster = AnyCluster { processes, parameters, bugs, now: 0 };
        monitor.observe(observation, cluster, &mut report);
    }
    let violated = report.drain().map(|(position, _)| BasicPaxos::PROPERTIES[position].id);
    assert_eq!(violated.collect::<Vec<_>>(), ["Durability", "PaxosInv"]);
}

// ---- Views

#[test]
fn proposer_view_shows_promises_and_quorum_size() {
    let mut harness = cluster_in_phase_1();
    deliver(&mut harness, B, A, promise(1, A, None));
    let view = harness.processes()[0].node.view(&harness.parameters);
    assert_eq!(view.role.id, "preparing");
    assert_eq!(view.headline.render(Language::English), "promised 1.0");
    let meter = view.meter.as_ref().expect("a proposer should show a quorum meter");
    assert_eq!((&meter.counted, meter.needed), (&vec![A, B], 3));
    assert!(!meter.is_reached());
    let promised = Value::Pair(1, 0);
    assert!(view.fields.iter().any(|field| field.value == promised && field.durable));
    assert!(view.relations.iter().any(|relation| relation.to == B));
}

#[test]
fn crashed_node_view_shows_durable_state() {
    let disk = Disk::parse("p5_a1_3").unwrap_or_default();
    let view = BasicPaxos::inspect_disk(&disk);
    assert!(view.fields.iter().all(|field| field.durable));
    assert_eq!(view.cell_rows[0].cells.len(), 1);
}

/// Restarts a node with its durable `last_tried` round set to the given value.
trait SetLastTried {
    fn set_last_tried(&mut self, node: NodeId, tried: u64);
}

impl SetLastTried for ManualCluster {
    fn set_last_tried(&mut self, node: NodeId, last_tried: u64) {
        self.crash(node);
        self.set_initial_disk(node, Rc::new(Disk { last_tried, ..Disk::default() }));
        self.start(node);
    }
}

#[test]
fn learners_get_no_duplicate_notifications() {
    let proposal = proposal(1, A, 7);
    let mut acceptor = NodeHarness::<BasicPaxos>::boot(B, "n3 Plearning-acceptors");
    assert_eq!(acceptor.deliver(A, Message::Accept { proposal }).receivers(), [A, B, C]);
    let mut proposer = NodeHarness::<BasicPaxos>::boot(A, "n3");
    proposer.deliver(B, Message::Accepted { proposal }).deliver(C, Message::Accepted { proposal });
    assert_eq!(proposer.receivers(), [B, C]);
}

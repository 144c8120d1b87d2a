//! Unit tests for the individual protocol steps.

use quorate_core::manual_cluster::{ManualCluster, QueuedMessage};
use quorate_core::{
    AnyMessage, Command, Finding, Key, Language, NodeId, Operation, Protocol, RequestId, Status,
    TimerKind, Unhashed, Value, entry, phrase,
};
use quorate_protocol_harness::NodeHarness;

use super::round::ROUNDS_MAX;
use super::settings::{FirstRound, QuorumSizing, Recovery};
use super::{Disk, FastPaxos, Message, Proposal, Round, Timer, bugs, meta};

const A: NodeId = NodeId::new(0);
const B: NodeId = NodeId::new(1);
const C: NodeId = NodeId::new(2);
const D: NodeId = NodeId::new(3);
const E: NodeId = NodeId::new(4);

const fn fast(number: u64) -> Round {
    Round { number, is_fast: true }
}

const fn classic(number: u64) -> Round {
    Round { number, is_fast: false }
}

fn command(client: u16, value: i64) -> Command {
    let id = RequestId { client: NodeId::client(client), sequence: 1 };
    Command { id, operation: Operation::Set { key: Key::X, value } }
}

/// Builds a vote for `value`. The value is also the index of the client that proposed it.
fn vote(round: Round, value: u16) -> Proposal {
    Proposal { round, value: command(value, value.into()) }
}

/// Creates a five-node cluster without starting it.
fn cluster(settings: &[(&str, u32)]) -> ManualCluster {
    let mut harness = ManualCluster::checked(entry::<FastPaxos>(), 5);
    for (parameter, value) in settings {
        quorate_protocol_harness::set(&mut harness.parameters, &meta::META, parameter, *value);
    }
    harness
}

/// Creates a cluster and runs phase 1 of the first round.
fn open(settings: &[(&str, u32)]) -> ManualCluster {
    let mut harness = cluster(settings);
    harness.start_all();
    harness.deliver_all(100);
    harness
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
        |queued: QueuedMessage| Some((queued.to, queued.message.downcast::<FastPaxos>()?.clone()));
    harness.queue.drain(..).filter_map(typed).collect()
}

fn propose(harness: &mut ManualCluster, to: NodeId, value: u16) -> Vec<(NodeId, Message)> {
    harness.request(to, &command(value, value.into()));
    take_sent(harness)
}

fn disk(harness: &ManualCluster, node: NodeId) -> Disk {
    harness.typed_node::<FastPaxos>(node).map_or_default(|node| node.durable().clone())
}

/// The distinct proposals and votes in `messages`.
fn sent(messages: &[(NodeId, Message)]) -> Vec<Proposal> {
    let mut sent: Vec<Proposal> = Vec::new();
    for (_, message) in messages {
        if let Message::Accept { proposal } | Message::Accepted { vote: proposal } = message
            && !sent.contains(proposal)
        {
            sent.push(*proposal);
        }
    }
    sent
}

/// Delivers votes for the open round to `node`. Returns the proposals and votes that the node sends
/// in response to the last vote.
fn deliver_votes(
    harness: &mut ManualCluster,
    node: NodeId,
    votes: &[(NodeId, u16)],
) -> Vec<Proposal> {
    let mut messages = Vec::new();
    for (from, value) in votes {
        messages = deliver(harness, *from, node, Message::Accepted { vote: vote(fast(1), *value) });
    }
    sent(&messages)
}

// ---- Acceptor

/// Equality ignores the rejected request.
const fn nack(promised: Round) -> Message {
    Message::Nack { rejected: Unhashed(promised), promised }
}

/// One such vote does not yet endanger a chosen value, so only the lemma can report it.
#[test]
fn monitor_reports_a_vote_below_a_promise() {
    let mut harness = open(&[]);
    deliver(&mut harness, C, B, Message::Prepare { round: classic(5) });
    harness.crash(B);
    harness.set_initial_disk(B, std::rc::Rc::new(Disk::default()));
    harness.start(B);
    deliver(&mut harness, A, B, Message::Any { round: fast(1), recovery: None });
    propose(&mut harness, B, 1);
    let violations = harness.findings.iter().filter(|(_, it)| matches!(it, Finding::Violated(_)));
    assert_eq!(violations.map(|(id, _)| *id).collect::<Vec<_>>(), ["OneVote"]);
}

#[test]
fn acceptor_votes_only_for_first_proposal() {
    let mut harness = open(&[]);
    assert_eq!(sent(&propose(&mut harness, B, 2)), [vote(fast(1), 2)]);
    assert_eq!(propose(&mut harness, B, 1), []);
    assert_eq!(propose(&mut harness, B, 2), [], "a duplicate proposal is ignored");
    assert_eq!(disk(&harness, B).last_vote, Some(vote(fast(1), 2)));
}

#[test]
fn early_proposal_gets_vote_once_round_opens() {
    let mut harness = cluster(&[]);
    harness.start(B);
    assert_eq!(propose(&mut harness, B, 2), []);
    propose(&mut harness, B, 1);
    let any = Message::Any { round: fast(1), recovery: None };
    assert_eq!(sent(&deliver(&mut harness, A, B, any)), [vote(fast(1), 2)]);
}

#[test]
fn acceptor_rejects_lower_rounds() {
    let mut harness = open(&[]);
    deliver(&mut harness, B, C, Message::Prepare { round: classic(3) });
    assert_eq!(propose(&mut harness, C, 1), [], "the open round is superseded");
    let rejection = [(A, nack(classic(3)))];
    for late in [
        Message::Prepare { round: fast(1) },
        Message::Any { round: fast(1), recovery: None },
        Message::Accept { proposal: vote(classic(2), 1) },
    ] {
        assert_eq!(deliver(&mut harness, A, C, late), rejection);
    }
    let accepted = deliver(&mut harness, B, C, Message::Accept { proposal: vote(classic(3), 1) });
    assert_eq!(sent(&accepted), [vote(classic(3), 1)]);
    for repeated in
        [Message::Prepare { round: classic(3) }, Message::Accept { proposal: vote(classic(3), 2) }]
    {
        assert_eq!(
            deliver(&mut harness, B, C, repeated),
            [],
            "an acceptor votes only once per round"
        );
    }
}

/// Any and Accept must raise the promise, because the round's Prepare may have been lost.
#[test]
fn phase_2_message_raises_promise() {
    let mut harness = open(&[]);
    deliver(&mut harness, A, C, Message::Any { round: fast(11), recovery: None });
    deliver(&mut harness, A, D, Message::Accept { proposal: vote(classic(11), 1) });
    for (node, promised) in [(C, fast(11)), (D, classic(11))] {
        let response = deliver(&mut harness, B, node, Message::Prepare { round: classic(3) });
        assert_eq!(response, [(B, nack(promised))]);
    }
}

#[test]
fn promise_reports_latest_vote() {
    let mut harness = open(&[]);
    propose(&mut harness, C, 1);
    let response = deliver(&mut harness, B, C, Message::Prepare { round: classic(3) });
    let promise = Message::Promise { round: classic(3), last_vote: Some(vote(fast(1), 1)) };
    assert_eq!(response, [(B, promise.clone())]);
    let repeated = deliver(&mut harness, B, C, Message::Prepare { round: classic(3) });
    assert_eq!(repeated, [(B, promise)], "a duplicate Prepare gets the same response");
}

#[test]
fn crash_keeps_promise_and_vote_but_not_open_round() {
    let mut harness = open(&[]);
    propose(&mut harness, B, 1);
    for node in [B, C] {
        let before = disk(&harness, node);
        harness.crash(node);
        harness.start(node);
        assert_eq!(disk(&harness, node), before);
        assert_eq!(propose(&mut harness, node, 2), []);
    }
    let any = Message::Any { round: fast(1), recovery: None };
    assert_eq!(
        sent(&deliver(&mut harness, A, B, any.clone())),
        [vote(fast(1), 1)],
        "node B should resend its earlier vote"
    );
    assert_eq!(sent(&deliver(&mut harness, A, C, any)), [vote(fast(1), 2)]);
}

// ---- Coordinator

#[test]
fn first_coordinator_opens_round_at_startup() {
    let harness = open(&[]);
    for node in harness.nodes() {
        let state = harness.typed_node::<FastPaxos>(node).and_then(|node| node.volatile());
        let open = state.and_then(|state| state.acceptor.open_round);
        assert_eq!(open.map(|open| (open.round, open.recovery)), Some((fast(1), None)));
    }
}

#[test]
fn phase_1_quorum_depends_on_round_kind() {
    for (first_round, needed) in [(FirstRound::Fast as u32, 4), (1, 3)] {
        let mut harness = cluster(&[("opening", first_round)]);
        harness.start(A);
        harness.request(A, &command(1, 1));
        take_sent(&mut harness);
        let round = Round { number: 1, is_fast: first_round == FirstRound::Fast as u32 };
        let promise = Message::Promise { round, last_vote: None };
        let mut promises = 1; // A's own promise.
        for from in [B, C, D] {
            promises += 1;
            let messages = deliver(&mut harness, from, A, promise.clone());
            assert_eq!(!messages.is_empty(), promises == needed, "{promises} promises");
        }
    }
}

#[test]
fn unconstrained_classic_round_waits_for_proposal() {
    let mut harness = open(&[("opening", 1)]);
    assert_eq!(propose(&mut harness, B, 1), [], "no direct votes in a classic round");
    assert_eq!(sent(&propose(&mut harness, A, 2)), [vote(classic(1), 2)]);
}

/// The votes that the coordinator has received serve as promises for the next round.
#[test]
fn coordinated_recovery_adopts_possibly_chosen_value() {
    let mut harness = open(&[]);
    assert_eq!(
        deliver_votes(&mut harness, A, &[(B, 1), (C, 2), (D, 1)]),
        [],
        "a fast quorum needs four votes"
    );
    assert_eq!(deliver_votes(&mut harness, A, &[(E, 1)]), [vote(classic(2), 1)]);
    let mut harness = open(&[]);
    let split = [(B, 2), (C, 1), (D, 1), (E, 2)];
    assert_eq!(
        deliver_votes(&mut harness, A, &split),
        [vote(classic(2), 1)],
        "the lowest value should win a tie"
    );
}

#[test]
fn unanimous_votes_are_not_a_collision() {
    let mut harness = open(&[]);
    for _ in 0..2 {
        harness.request(A, &command(1, 1));
    }
    assert_eq!(deliver_votes(&mut harness, A, &[(B, 1), (C, 1), (D, 1), (E, 1)]), []);
    assert_eq!(harness.deliveries.concat().len(), 1);
    assert_eq!(harness.replies.len(), 1, "a duplicate request gets one reply");
    assert!(!harness.is_timer_set(A, Timer::Retry.code()), "no other round is needed");
}

#[test]
fn coordinator_ignores_collision_in_earlier_round() {
    let mut harness = open(&[]);
    harness.crash(A);
    harness.start(A);
    harness.deliver_all(100);
    assert_eq!(disk(&harness, A).promised, Some(fast(11)));
    assert_eq!(deliver_votes(&mut harness, A, &[(B, 2), (C, 1), (D, 1), (E, 2)]), []);
}

#[test]
fn new_round_recovery_reruns_phase_1() {
    let mut harness = open(&[("recovery", Recovery::NewRound as u32)]);
    for (from, value) in [(B, 2), (C, 1), (D, 1)] {
        deliver(&mut harness, from, A, Message::Accepted { vote: vote(fast(1), value) });
    }
    let messages = deliver(&mut harness, E, A, Message::Accepted { vote: vote(fast(1), 2) });
    assert!(messages.contains(&(B, Message::Prepare { round: classic(11) })), "{messages:?}");
}

/// A restarted coordinator discovers the value that was chosen in its first round.
#[test]
fn later_fast_round_adopts_chosen_value() {
    let mut harness = open(&[]);
    for node in [A, B, C, D, E] {
        harness.request(node, &command(1, 1));
    }
    harness.deliver_all(100);
    harness.crash(A);
    harness.start(A);
    assert_eq!(disk(&harness, A).last_tried, 11, "rounds are not reused");
    harness.deliver_all(100);
    assert_eq!(disk(&harness, E).last_vote, Some(vote(fast(11), 1)));
}

#[test]
fn rejected_coordinator_retries_in_higher_round() {
    let mut harness = open(&[]);
    deliver(&mut harness, C, A, nack(classic(2)));
    let recovery_votes = deliver_votes(&mut harness, A, &[(B, 2), (C, 2), (D, 1), (E, 1)]);
    assert_eq!(recovery_votes, [vote(classic(2), 1)], "node A owns the recovery round");

    let mut harness = open(&[]);
    harness.request(A, &command(1, 1));
    take_sent(&mut harness);
    assert_eq!(deliver(&mut harness, C, A, nack(classic(13))), []);
    assert_eq!(
        deliver_votes(&mut harness, A, &[(B, 2), (C, 2), (D, 1)]),
        [],
        "an abandoned round is not recovered"
    );
    harness.fire(A, Timer::Retry.code());
    assert!(take_sent(&mut harness).contains(&(B, Message::Prepare { round: classic(21) })));
}

#[test]
fn coordinator_count_is_configurable() {
    for (coordinators, is_coordinator) in [(1, false), (2, true)] {
        let mut harness = open(&[("coordinators", coordinators)]);
        harness.request(B, &command(1, 1));
        assert_eq!(harness.is_timer_set(B, Timer::Retry.code()), is_coordinator);
    }
}

#[test]
fn coordinator_resends_to_unresponsive_acceptors() {
    let mut harness = cluster(&[]);
    harness.start(A);
    take_sent(&mut harness);
    deliver(&mut harness, C, A, Message::Promise { round: fast(1), last_vote: None });
    harness.fire(A, Timer::Resend.code());
    let recipients: Vec<NodeId> = take_sent(&mut harness).into_iter().map(|(to, _)| to).collect();
    assert_eq!(recipients, [B, D, E]);
    for from in [B, D] {
        deliver(&mut harness, from, A, Message::Promise { round: fast(1), last_vote: None });
    }
    harness.request(A, &command(1, 1));
    take_sent(&mut harness);
    harness.fire(A, Timer::Resend.code());
    let any = Message::Any { round: fast(1), recovery: None };
    assert_eq!(take_sent(&mut harness), [B, C, D, E].map(|node| (node, any.clone())));
}

// ---- Uncoordinated recovery

#[test]
fn acceptors_recover_from_designated_quorum() {
    let mut harness = open(&[("recovery", Recovery::Uncoordinated as u32)]);
    // The recovery quorum consists of nodes A to D, so node E's vote is ignored.
    assert_eq!(deliver_votes(&mut harness, E, &[(E, 2), (C, 2), (B, 1), (A, 2)]), []);
    assert_eq!(deliver_votes(&mut harness, E, &[(D, 1)]), [vote(fast(2), 1)]);
    assert_eq!(
        deliver_votes(&mut harness, D, &[(D, 1), (C, 2), (B, 1), (A, 2)]),
        [vote(fast(2), 1)]
    );
    let coordinator = deliver_votes(&mut harness, A, &[(E, 2), (C, 2), (B, 1), (A, 2), (D, 1)]);
    assert_eq!(coordinator, [vote(fast(2), 1)], "the coordinator should vote but not propose");
}

/// Recovery would be unsafe here, because the acceptor has already reported its last vote to the
/// coordinator of a higher round.
#[test]
fn acceptor_skips_recovery_after_higher_promise() {
    let mut harness = open(&[("recovery", Recovery::Uncoordinated as u32)]);
    deliver(&mut harness, B, E, Message::Prepare { round: classic(3) });
    assert_eq!(deliver_votes(&mut harness, E, &[(D, 1), (C, 2), (B, 1), (A, 2)]), []);
}

// ---- Learners, clients and settings

#[test]
fn votes_are_counted_per_round_and_value() {
    let mut harness = open(&[]);
    for round in [fast(1), classic(2), classic(3)] {
        for from in [A, B] {
            deliver(&mut harness, from, E, Message::Accepted { vote: vote(round, 1) });
        }
    }
    deliver(&mut harness, C, E, Message::Accepted { vote: vote(fast(1), 1) });
    assert!(harness.deliveries.concat().is_empty(), "three votes are too few in a fast round");
    deliver(&mut harness, C, E, Message::Accepted { vote: vote(classic(2), 1) });
    assert_eq!(harness.deliveries.concat().len(), 1);
}

#[test]
fn rejects_unsafe_quorum_settings_with_reason() {
    for (f, e, reason) in [(3, 0, "N > 2F,"), (2, 2, "N > 2E + F,"), (1, 1, ""), (0, 2, "N > 2E")] {
        let settings = [("quorums", QuorumSizing::Custom as u32), ("f", f), ("e", e)];
        let violation = FastPaxos::validate_settings(&cluster(&settings).parameters, 5);
        let message = violation.map_or("", |violation| violation.as_str(Language::English));
        assert_eq!(message.is_empty(), reason.is_empty(), "F = {f}, E = {e}");
        assert!(message.starts_with(reason), "F = {f}, E = {e}: {message}");
    }
}

#[test]
fn coordinator_halts_when_rounds_are_exhausted() {
    let mut harness = cluster(&[]);
    let disk = Disk { last_tried: ROUNDS_MAX - 1, ..Disk::default() };
    harness.set_initial_disk(A, std::rc::Rc::new(disk));
    harness.start(A);
    assert_eq!(harness.status(A), Status::Halted);
}

/// Tests the `CP` check by injecting an unsafe Accept.
#[test]
fn detects_unsafe_vote() {
    let mut harness = open(&[]);
    for node in [A, B, C, D, E] {
        harness.request(node, &command(1, 1));
    }
    harness.deliver_all(100);
    harness.request(A, &command(2, 2));
    deliver(&mut harness, B, C, Message::Accept { proposal: vote(classic(3), 2) });
    let violated =
        harness.findings.iter().filter(|(_, finding)| matches!(finding, Finding::Violated(_)));
    assert_eq!(violated.map(|(property, _)| *property).collect::<Vec<_>>(), ["CP"]);
}

// ---- Views

#[test]
fn view_shows_arrival_order_and_value_selection() {
    let mut harness = open(&[]);
    for (node, first, second) in [(A, 1, 2), (B, 2, 1)] {
        propose(&mut harness, node, first);
        propose(&mut harness, node, second);
    }
    let view = |harness: &ManualCluster, node: NodeId| {
        harness.processes()[node.index()].node.view(&harness.parameters)
    };
    for (node, order) in [(A, ["1", "2"]), (B, ["2", "1"])] {
        let view = view(&harness, node);
        let labels = view.cell_rows[0]
            .cells
            .iter()
            .map(|cell| cell.label.expect("each cell should have a label"));
        let labels: Vec<String> = labels.map(|value| value.render(Language::English)).collect();
        assert_eq!(labels, order);
        let group_label = view
            .group
            .expect("a node that voted should be in a group")
            .label
            .render(Language::English);
        assert_eq!(group_label, format!("for {}", order[0]));
    }
    deliver_votes(&mut harness, A, &[(B, 2), (C, 1), (D, 1)]);
    let view = view(&harness, A);
    let selection_table = view.tables.last().expect("the view should show the value selection");
    let may_be_chosen: Vec<&Value> =
        selection_table.rows.iter().map(|row| &row.values[3]).collect();
    assert_eq!(may_be_chosen, [&Value::Flag(true), &Value::Flag(false)]);
    assert!(selection_table.rows[0].committed && !selection_table.rows[1].committed);
}

#[test]
fn later_proposals_do_not_reset_retry_timer() {
    let mut node = NodeHarness::<FastPaxos>::boot(B, "n5");
    let deadline =
        node.request(command(1, 1)).deadline(Timer::Retry).expect("the retry timer should be set");
    node.clock = deadline / 2;
    assert_eq!(node.request(command(2, 2)).deadline(Timer::Retry), Some(deadline));
}

#[test]
fn former_coordinator_starts_no_round() {
    let mut node = NodeHarness::<FastPaxos>::boot(B, "n5");
    node.request(command(1, 1)).set("coordinators", 1);
    assert_eq!(node.fire(Timer::Retry).sent, []);
}

#[test]
fn coordinator_abandons_its_round_once_a_value_is_learned() {
    for has_learned in [false, true] {
        let mut node = NodeHarness::<FastPaxos>::boot(A, "n5");
        if has_learned {
            node.deliver(E, Message::Chosen { chosen: vote(classic(3), 1) });
        }
        let starts_phase_2 = [B, C, D].into_iter().any(|from| {
            node.deliver(from, Message::Promise { round: fast(1), last_vote: None });
            !node.sent.is_empty()
        });
        assert_eq!(starts_phase_2, !has_learned);
    }
}

#[test]
fn duplicate_prepare_is_answered_without_new_promise() {
    let mut node = NodeHarness::<FastPaxos>::boot(E, "n5");
    for is_new in [true, false] {
        assert_eq!(node.deliver(A, Message::Prepare { round: fast(1) }).receivers(), [A]);
        assert_eq!(node.fired("PROMISES"), is_new);
    }
}

#[test]
fn acceptor_recovers_only_in_announced_round() {
    for (round, votes) in [(fast(1), 1), (fast(3), 0)] {
        let mut node = NodeHarness::<FastPaxos>::boot(E, "n5");
        node.deliver(
            A,
            Message::Any { round: fast(1), recovery: Some([A, B, C, D].into_iter().collect()) },
        );
        for (from, value) in [(A, 1), (B, 1), (C, 2), (D, 2)] {
            node.deliver(from, Message::Accepted { vote: vote(round, value) });
        }
        assert_eq!(sent(&node.sent).len(), votes);
    }
}

#[test]
fn announcement_must_cover_every_learner() {
    let mut harness = open(&[]);
    let chosen = Message::Chosen { chosen: vote(fast(1), 1) };
    // Node A's first announcement skips node E, because E has just announced the value.
    deliver(&mut harness, E, A, chosen);
    for is_reached in [false, true] {
        harness.findings.clear();
        harness.fire(A, Timer::Announce.code());
        assert_eq!(harness.findings.contains(&("EveryoneIsTold", Finding::Reached)), is_reached);
    }
}

#[test]
fn view_shows_effective_quorum_under_bug() {
    let mut cluster = ManualCluster::new(entry::<FastPaxos>(), 5);
    cluster.bugs = cluster.bugs.with(bugs::MAJORITY_IS_FAST_QUORUM, true);
    cluster.start_all();
    let fields = cluster.processes()[0].node.view(&cluster.parameters).fields;
    let fast = fields
        .iter()
        .find(|field| field.label == phrase!("fast quorum"))
        .expect("the view should show the fast quorum");
    assert!(matches!(fast.value, Value::Quorum { needed: 3, .. }));
}

//! Unit tests that replay cases from the papers, one message at a time.

use quorate_core::manual_cluster::ManualCluster;
use quorate_core::{
    AnyMessage, Command, Effect, Finding, Key, NodeId, NodeSet, Operation, Protocol, RequestId,
    SortedMap, TimerKind, entry,
};
use quorate_protocol_harness::{NodeHarness, write};

use crate::message::{CommitToken, MemberEntry, Message, RegularMessage, RingId, Token};
use crate::settings::Guarantee;
use crate::state::{Phase, Timer, Totem};

const A: NodeId = NodeId::new(0);
const B: NodeId = NodeId::new(1);
const C: NodeId = NodeId::new(2);
const D: NodeId = NodeId::new(3);
const E: NodeId = NodeId::new(4);

fn processor(cluster: &ManualCluster, node: NodeId) -> &Totem {
    cluster
        .typed_node::<Totem>(node)
        .and_then(|process| process.volatile())
        .expect("the processor should be running")
}

fn submit(cluster: &mut ManualCluster, node: NodeId, sequence: u32) {
    let id = RequestId { client: NodeId::client(0), sequence };
    let operation = Operation::Add { key: Key::X, value: i64::from(sequence) };
    cluster.request(node, &Command { id, operation });
}

fn deliver(cluster: &mut ManualCluster, from: NodeId, to: NodeId, message: Message) {
    cluster.deliver_direct(from, to, &AnyMessage::new(message));
}

fn is_token(message: &AnyMessage) -> bool {
    matches!(message.downcast::<Totem>(), Some(Message::Token(_)))
}

fn assert_no_violations(cluster: &ManualCluster) {
    let violations = |(_, finding): &&(&str, Finding)| matches!(finding, Finding::Violated(_));
    let violations: Vec<_> = cluster.findings.iter().filter(violations).collect();
    assert!(violations.is_empty() && cluster.halts.is_empty(), "{violations:?}");
}

/// Returns an operational three-member ring. The only message in flight is the token, addressed to
/// A.
fn three_member_ring() -> ManualCluster {
    let mut cluster = ManualCluster::checked(entry::<Totem>(), 3);
    quorate_protocol_harness::set(
        &mut cluster.parameters,
        Totem::META,
        "guarantee",
        Guarantee::Agreed as u32,
    );
    cluster.start_all();
    for _ in 0..1_000 {
        let is_formed = cluster.nodes().all(|node| {
            let processor = processor(&cluster, node);
            processor.phase == Phase::Operational && processor.ring.members.len() == 3
        });
        if is_formed && cluster.queue.len() == 1 && cluster.queue[0].to == A {
            return cluster;
        }
        assert!(cluster.deliver());
    }
    panic!("the ring did not form");
}

/// The state after a token visit: (holder, retransmitted messages, new messages, `seq`, `aru`,
/// `aru_id`, `rtr`, `fcc`, the holder's `safe_seq`).
type Visit = (NodeId, u32, u32, u64, u64, Option<NodeId>, Vec<u64>, u32, u64);

fn next_visit(cluster: &mut ManualCluster) -> Visit {
    loop {
        let in_flight = cluster.queue.front().expect("the token should be in flight");
        let (node, carries_token) = (in_flight.to, is_token(&in_flight.message));
        cluster.deliver();
        if carries_token {
            let processor = processor(cluster, node);
            let visit =
                processor.visits.last().expect("a token visit should have been recorded").clone();
            let Some((_, Message::Token(Token { fcc, .. }))) = &processor.forwarded_token else {
                panic!("the token was not forwarded");
            };
            let (aru, aru_id) = visit.aru;
            let (retransmitted, sent, seq) = (visit.retransmitted, visit.sent, visit.seq);
            let safe = processor.ring.safe_seq;
            return (node, retransmitted, sent, seq, aru, aru_id, visit.rtr, *fcc, safe);
        }
    }
}

/// Totem, Figure 3: processor A has two messages to send, and B has one. C misses message 2.
#[test]
fn token_tracks_retransmissions_and_aru() {
    let mut cluster = three_member_ring();
    for (node, sequence) in [(A, 1), (A, 2), (B, 3)] {
        submit(&mut cluster, node, sequence);
    }
    let first = next_visit(&mut cluster);
    cluster.drop_messages(|in_flight| {
        let is_second_message =
            |message: &Message| matches!(message, Message::Regular(regular) if regular.seq == 2);
        in_flight.to == C && in_flight.message.downcast::<Totem>().is_some_and(is_second_message)
    });
    let visits: Vec<Visit> =
        std::iter::once(first).chain((1..11).map(|_| next_visit(&mut cluster))).collect();
    let expected = [
        (A, 0, 2, 2, 2, None, vec![], 2, 0),
        (B, 0, 1, 3, 3, None, vec![], 3, 0),
        (C, 0, 0, 3, 1, Some(C), vec![2], 3, 0),
        (A, 1, 0, 3, 1, Some(C), vec![], 2, 1),
        (B, 0, 0, 3, 1, Some(C), vec![], 1, 1),
        (C, 0, 0, 3, 3, None, vec![], 1, 1),
        (A, 0, 0, 3, 3, None, vec![], 0, 1),
        (B, 0, 0, 3, 3, None, vec![], 0, 1),
        (C, 0, 0, 3, 3, None, vec![], 0, 3),
        (A, 0, 0, 3, 3, None, vec![], 0, 3),
        (B, 0, 0, 3, 3, None, vec![], 0, 3),
    ];
    assert_eq!(visits, expected);
    for node in cluster.nodes() {
        let numbers = processor(&cluster, node).log.iter().map(|regular| regular.seq);
        assert_eq!(numbers.collect::<Vec<_>>(), [1, 2, 3]);
    }
    assert_no_violations(&cluster);
}

/// The window limits the total number of broadcasts per rotation. Each member's share is
/// proportional to its backlog.
#[test]
fn broadcasts_respect_window() {
    let mut cluster = three_member_ring();
    quorate_protocol_harness::set(&mut cluster.parameters, Totem::META, "window", 6);
    for sequence in 0..40 {
        submit(&mut cluster, if sequence % 4 == 0 { B } else { A }, sequence);
    }
    let sent: Vec<(NodeId, u32)> =
        (0..90).map(|_| next_visit(&mut cluster)).map(|(node, _, sent, ..)| (node, sent)).collect();
    for rotation in sent.windows(3) {
        assert!(rotation.iter().map(|(_, sent)| sent).sum::<u32>() <= 6, "{rotation:?}");
    }
    let total = |node| {
        sent.iter().filter(|(sender, _)| *sender == node).map(|(_, count)| count).sum::<u32>()
    };
    assert_eq!([total(A), total(B), total(C)], [30, 10, 0]);
    assert_no_violations(&cluster);
}

/// The previous token holder retransmits a lost token. If the token was not lost, the receiver
/// discards the duplicate.
#[test]
fn duplicate_token_is_discarded() {
    let mut cluster = three_member_ring();
    let (lost_token, _) =
        (cluster.queue.pop_front(), cluster.fire(C, Timer::TokenRetransmit.code()));
    assert!(
        lost_token.is_some_and(|in_flight| is_token(&in_flight.message))
            && cluster.queue.len() == 1
    );
    next_visit(&mut cluster);
    cluster.fire(C, Timer::TokenRetransmit.code());
    assert_eq!(cluster.queue.len(), 2);
    for _ in 0..9 {
        cluster.deliver();
    }
    assert_eq!(cluster.queue.len(), 1);
    assert_no_violations(&cluster);
}

/// A message with a sequence number above the token's `seq` proves that the token arrived.
#[test]
fn later_message_cancels_token_retransmission() {
    let mut cluster = three_member_ring();
    submit(&mut cluster, A, 1);
    next_visit(&mut cluster);
    assert!(cluster.is_timer_set(C, Timer::TokenRetransmit.code()));
    cluster.drop_messages(|in_flight| is_token(&in_flight.message));
    while cluster.deliver() {}
    assert!(!cluster.is_timer_set(C, Timer::TokenRetransmit.code()));
    assert!(
        cluster.is_timer_set(A, Timer::TokenRetransmit.code()),
        "A should still be waiting for evidence that its token arrived"
    );
}

/// C receives the token but no messages, so `aru` stops advancing and the other members remove C
/// from the ring.
#[test]
fn receive_failure_excludes_processor() {
    let mut cluster = three_member_ring();
    quorate_protocol_harness::set(&mut cluster.parameters, Totem::META, "failrecv", 5);
    submit(&mut cluster, A, 1);
    let is_regular =
        |message: &AnyMessage| matches!(message.downcast::<Totem>(), Some(Message::Regular(_)));
    let find_gathering_node = |cluster: &ManualCluster| {
        cluster.nodes().find(|node| matches!(processor(cluster, *node).phase, Phase::Gather { .. }))
    };
    for _ in 0..100 {
        if let Some(node) = find_gathering_node(&cluster) {
            assert_eq!(processor(&cluster, node).proposed_members(), node_set(&[A, B]));
            assert_no_violations(&cluster);
            return;
        }
        cluster.deliver();
        cluster.drop_messages(|in_flight| in_flight.to == C && is_regular(&in_flight.message));
    }
    panic!("the receive failure was not detected");
}

/// During recovery, processor A retransmits two messages that B and C are missing. C misses the
/// first transmission of message 1, later receives both messages, and raises `aru`. B never
/// receives message 2, so the ring must not be installed.
#[test]
fn install_waits_for_stable_aru() {
    let mut cluster = three_member_ring();
    quorate_protocol_harness::set(
        &mut cluster.parameters,
        Totem::META,
        "guarantee",
        Guarantee::Safe as u32,
    );
    submit(&mut cluster, A, 1);
    submit(&mut cluster, A, 2);
    next_visit(&mut cluster);
    cluster.queue.clear();
    cluster.fire(A, Timer::TokenLoss.code());
    let mut has_dropped_first = false;
    for _ in 0..120 {
        assert!(cluster.deliver());
        cluster.drop_messages(|in_flight| match in_flight.message.downcast::<Totem>() {
            Some(Message::Recovered { original, .. }) if original.seq == 2 => in_flight.to == B,
            Some(Message::Recovered { .. }) if in_flight.to == C => {
                !std::mem::replace(&mut has_dropped_first, true)
            }
            _ => false,
        });
        assert_eq!(
            processor(&cluster, A).ring.id.number,
            8,
            "the new ring should not be installed"
        );
    }
    assert!(has_dropped_first && matches!(processor(&cluster, A).phase, Phase::Recovery(_)));
    assert_no_violations(&cluster);
}

/// A stale Join from member B and a leave message from non-member D must not start the gather
/// phase.
#[test]
fn stale_and_irrelevant_joins_are_ignored() {
    let cases =
        [(B, node_set(&[]), 4, false), (B, node_set(&[]), 8, true), (D, node_set(&[D]), 8, false)];
    for (from, fail_set, ring_number, enters_gather) in cases {
        let mut cluster = three_member_ring();
        assert_eq!(processor(&cluster, A).ring.id.number, 8);
        let proc_set = node_set(&[A, B, C]).with(from);
        deliver(&mut cluster, from, A, Message::Join { proc_set, fail_set, ring_number });
        let phase = &processor(&cluster, A).phase;
        assert_eq!(matches!(phase, Phase::Gather { .. }), enters_gather, "{from} {ring_number}");
    }
}

fn node_set(nodes: &[NodeId]) -> NodeSet {
    nodes.iter().copied().collect()
}

/// Returns a cluster in which processor A is in the gather phase, with B, C and D in its `proc_set`
/// and D in its `fail_set`.
fn cluster_in_gather() -> ManualCluster {
    let mut cluster = ManualCluster::checked(entry::<Totem>(), 5);
    cluster.start(A);
    let (proc_set, fail_set) = (node_set(&[A, B, C, D]), node_set(&[D]));
    deliver(&mut cluster, B, A, Message::Join { proc_set, fail_set, ring_number: 4 });
    cluster
}

/// Covers the cases for handling a Join in Totem, Figure 4.
#[test]
fn join_is_accepted_merged_or_ignored() {
    let initial_sets = (node_set(&[A, B, C, D]), node_set(&[D]));
    let initially_agreed = node_set(&[A, B]);
    let cases = [
        ("agrees", C, initial_sets, initial_sets, node_set(&[A, B, C])),
        ("is a subset", C, (node_set(&[C]), node_set(&[])), initial_sets, initially_agreed),
        (
            "comes from a failed processor",
            D,
            (node_set(&[A, D, E]), node_set(&[])),
            initial_sets,
            initially_agreed,
        ),
        (
            "considers A failed",
            C,
            (node_set(&[A, B, C, D]), node_set(&[A])),
            (node_set(&[A, B, C, D]), node_set(&[C, D])),
            node_set(&[A]),
        ),
        (
            "adds processors",
            C,
            (node_set(&[A, C, E]), node_set(&[B])),
            (node_set(&[A, B, C, D, E]), node_set(&[B, D])),
            node_set(&[A]),
        ),
    ];
    for (name, from, (proc_set, fail_set), expected, agreed) in cases {
        let mut cluster = cluster_in_gather();
        deliver(&mut cluster, from, A, Message::Join { proc_set, fail_set, ring_number: 4 });
        let processor = processor(&cluster, A);
        assert_eq!((processor.proc_set, processor.fail_set), expected, "{name}");
        let is_committed = matches!(processor.phase, Phase::Commit { .. });
        assert_eq!(is_committed, name == "agrees");
        if !is_committed {
            assert_eq!(processor.phase, Phase::Gather { agreed }, "{name}");
        }
    }
}

/// Totem §6.2.2: a commit token must have the agreed membership and a higher ring number.
#[test]
fn mismatched_commit_token_is_rejected() {
    let cases = [
        (node_set(&[A, B]), 8, true),
        (node_set(&[A, B, C]), 8, false),
        (node_set(&[A, B]), 4, false),
    ];
    for (members, number, accepted) in cases {
        let mut cluster = ManualCluster::checked(entry::<Totem>(), 3);
        cluster.start(B);
        let join = Message::Join {
            proc_set: node_set(&[A, B]),
            fail_set: NodeSet::default(),
            ring_number: 4,
        };
        deliver(&mut cluster, A, B, join);
        let ring = RingId { number, representative: A };
        let token = CommitToken { ring, members, entries: SortedMap::new(), hop_count: 1 };
        deliver(&mut cluster, A, B, Message::Commit(token));
        let is_committed = matches!(processor(&cluster, B).phase, Phase::Commit { .. });
        assert_eq!(is_committed, accepted, "{members} {number}");
        if !accepted {
            continue;
        }
        let newer_ring = RingId { number: number + 4, representative: A };
        let token =
            CommitToken { ring: newer_ring, members, entries: SortedMap::new(), hop_count: 1 };
        deliver(&mut cluster, A, B, Message::Commit(token));
        let phase = &processor(&cluster, B).phase;
        assert!(
            matches!(phase, Phase::Commit { ring, .. } if *ring == newer_ring),
            "B should commit to the newer ring"
        );
    }
}

/// If the commit token returns without the entry that processor A wrote, the token belongs to a
/// different attempt to form the ring.
#[test]
fn second_rotation_requires_matching_entry() {
    for (aru, accepted) in [(0, true), (7, false)] {
        let mut cluster = cluster_in_gather();
        let (proc_set, fail_set) = (node_set(&[A, B, C, D]), node_set(&[D]));
        deliver(&mut cluster, C, A, Message::Join { proc_set, fail_set, ring_number: 4 });
        let Some((_, Message::Commit(mut token))) = processor(&cluster, A).forwarded_token.clone()
        else {
            panic!("no commit token is in flight");
        };
        let own_entry =
            *token.entries.get(&A).expect("the commit token should have an entry for A");
        token.entries.insert(A, MemberEntry { aru, ..own_entry });
        token.hop_count = 3;
        deliver(&mut cluster, C, A, Message::Commit(token));
        assert_eq!(matches!(processor(&cluster, A).phase, Phase::Recovery(_)), accepted, "{aru}");
    }
}

/// Processors A, B and C agree on a ring but fail to form it. They had marked D as failed, but D
/// may take part in the next attempt.
#[test]
fn failed_attempt_clears_fail_set() {
    let mut cluster = cluster_in_gather();
    let (proc_set, fail_set) = (node_set(&[A, B, C, D]), node_set(&[D]));
    deliver(&mut cluster, C, A, Message::Join { proc_set, fail_set, ring_number: 4 });
    cluster.fire(A, Timer::TokenLoss.code());
    let processor = processor(&cluster, A);
    assert_eq!(
        (processor.proc_set, processor.fail_set),
        (node_set(&[A, B, C]), NodeSet::default())
    );
}

// ---- Single-processor tests: B forms a ring with A

const RING_AB: RingId = RingId { number: 8, representative: A };

fn join(processors: &[NodeId], failed: &[NodeId], ring_number: u64) -> Message {
    let [proc_set, fail_set] =
        [processors, failed].map(|node_set| node_set.iter().copied().collect());
    Message::Join { proc_set, fail_set, ring_number }
}

fn regular(ring: RingId, number: u32) -> RegularMessage {
    RegularMessage { ring, seq: number.into(), sender: A, command: write(number), safe: false }
}

/// Returns processor B after the commit token's first rotation.
fn node_in_commit() -> NodeHarness<Totem> {
    let mut node = NodeHarness::<Totem>::boot(B, "n3 Pvisit-1");
    let members = node.deliver(A, join(&[A, B], &[], 4)).state().proposed_members();
    let token = CommitToken { ring: RING_AB, members, entries: SortedMap::new(), hop_count: 1 };
    node.deliver(A, Message::Commit(token));
    node
}

/// Returns the commit token to B for its second rotation.
fn return_commit_token(node: &mut NodeHarness<Totem>) {
    let Some((A, Message::Commit(token))) = node.sent.pop() else {
        panic!("B should have forwarded the commit token to A")
    };
    node.deliver(A, Message::Commit(CommitToken { hop_count: 3, ..token }));
}

/// Delivers the token to B and returns the retransmission requests in the forwarded token.
fn visit(node: &mut NodeHarness<Totem>, visit: u64, seq: u64, missing: &[u64]) -> Vec<u64> {
    let token = Token {
        ring: RingId { number: node.disk().ring_number, ..RING_AB },
        token_seq: 2 * visit - 1,
        seq,
        aru: missing.first().map_or(seq, |first| first - 1),
        aru_id: missing.first().map(|_| A),
        rtr: missing.to_vec(),
        fcc: 0,
        backlog: 0,
        retrans_flg: None,
    };
    node.deliver(A, Message::Token(token))
        .state()
        .visits
        .last()
        .expect("a token visit should have been recorded")
        .rtr
        .clone()
}

/// Returns processor B after it has installed the ring. Installation takes four token visits.
fn operational_node() -> NodeHarness<Totem> {
    let mut node = node_in_commit();
    return_commit_token(&mut node);
    for number in 1..=4 {
        visit(&mut node, number, 0, &[]);
    }
    assert_eq!(node.state().ring.id, RING_AB);
    node
}

/// Takes B to the recovery phase of its next ring with A, and returns that ring's ID. Processor A
/// considers C failed, and has delivered the old ring's messages up to `aru`.
fn start_next_recovery(node: &mut NodeHarness<Totem>, aru: u64) -> RingId {
    let old_ring = node.state().ring.id;
    let ring = RingId { number: old_ring.number + 4, ..old_ring };
    let mut entries = SortedMap::new();
    let obligation_set = NodeSet::default();
    entries.insert(A, MemberEntry { old_ring, aru, high_delivered: aru, obligation_set });
    let token = CommitToken { ring, members: node_set(&[A, B]), entries, hop_count: 1 };
    node.deliver(A, join(&[A, B, C], &[C], old_ring.number)).deliver(A, Message::Commit(token));
    return_commit_token(node);
    ring
}

#[test]
fn stale_join_does_not_abort_commit() {
    let mut node = node_in_commit();
    assert!(matches!(node.deliver(A, join(&[A, B], &[], 4)).state().phase, Phase::Commit { .. }));
    assert!(matches!(node.deliver(A, join(&[A, B], &[], 8)).state().phase, Phase::Gather { .. }));
}

#[test]
fn newer_commit_token_must_have_the_agreed_members() {
    for (members, receivers) in [(node_set(&[A, B]), vec![A]), (node_set(&[A, B, C]), vec![])] {
        let ring = RingId { number: 12, ..RING_AB };
        let token = CommitToken { ring, members, entries: SortedMap::new(), hop_count: 1 };
        assert_eq!(node_in_commit().deliver(A, Message::Commit(token)).receivers(), receivers);
    }
}

#[test]
fn third_early_merge_waits_until_every_member_could_send() {
    let announce = Message::Announce(RingId { number: 4, representative: C });
    for trigger in [announce, join(&[C], &[], 4)] {
        let starts_merge = |node: &mut NodeHarness<Totem>| {
            node.deliver(C, trigger.clone()).state().phase != Phase::Operational
        };
        let mut node = operational_node();
        for _ in 0..2 {
            assert!(starts_merge(&mut node), "{trigger:?}");
            start_next_recovery(&mut node, 0);
            for number in 1..=4 {
                visit(&mut node, number, 0, &[]);
            }
        }
        for number in [5, 6] {
            assert!(!starts_merge(&mut node), "{trigger:?} before visit {number}");
            visit(&mut node, number, 0, &[]);
        }
        assert!(starts_merge(&mut node), "{trigger:?}");
    }
}

#[test]
fn leave_removes_sender_without_merging_its_set() {
    let mut node = operational_node();
    node.deliver(A, join(&[A, B, C], &[A], 8));
    assert_eq!(node.state().proposed_members(), NodeSet::default().with(B));
}

#[test]
fn retransmission_requests_are_deduplicated() {
    assert_eq!(visit(&mut operational_node(), 5, 2, &[1]), [1, 2]);
}

#[test]
fn retransmissions_count_against_visit_limit() {
    let mut node = operational_node();
    for number in [1, 2] {
        node.deliver(A, Message::Regular(regular(RING_AB, number)));
    }
    assert_eq!(visit(&mut node, 5, 2, &[1, 2]), [2]);
}

#[test]
fn recovered_messages_count_against_visit_limit() {
    let mut node = operational_node();
    for number in [1, 2] {
        node.deliver(A, Message::Regular(regular(RING_AB, number)));
    }
    start_next_recovery(&mut node, 0);
    visit(&mut node, 1, 0, &[]);
    assert_eq!(node.state().visits.last().map(|visit| visit.sent), Some(1));
}

/// A has only message 1 and B has only message 2, so neither has delivered message 2.
#[test]
fn recovered_agreed_messages_precede_transitional_configuration() {
    let mut node = operational_node();
    node.deliver(A, Message::Regular(regular(RING_AB, 2)));
    let ring = start_next_recovery(&mut node, 1);
    node.deliver(A, Message::Recovered { ring, seq: 1, original: regular(RING_AB, 1) });
    for (number, seq) in [(1, 1), (2, 2), (3, 2), (4, 2)] {
        visit(&mut node, number, seq, &[]);
    }
    let slots = node.effects.iter().filter_map(|effect| match effect {
        Effect::Deliver(delivery) => Some(delivery.slot),
        _ => None,
    });
    // The transitional and regular configurations both have slot 0.
    assert_eq!(slots.collect::<Vec<_>>(), [1, 2, 0, 0]);
}

/// The token counts a message that the processor lacks, so further visits would never end.
#[test]
fn single_member_treats_stuck_token_as_lost() {
    let mut node = NodeHarness::<Totem>::boot(B, "n3");
    assert_eq!(node.fire(Timer::Consensus).deadline(Timer::TokenLoss), None);
    let token = node.state().idle_token.clone().expect("B should hold the token");
    node.deliver(B, Message::Token(Token { token_seq: token.token_seq + 1, seq: 1, ..token }));
    assert!(node.deadline(Timer::TokenLoss).is_some());
}

#[test]
fn recovered_message_fills_gap_or_triggers_merge() {
    let foreign_ring = RingId { number: 12, representative: C };
    let recovered = |ring| Message::Recovered { ring, seq: 1, original: regular(foreign_ring, 1) };
    let mut node = operational_node();
    assert_eq!(node.deliver(A, recovered(RING_AB)).state().ring.aru, 1);
    assert!(node.deliver(C, recovered(foreign_ring)).state().proposed_members().contains(C));
}

#[test]
fn out_of_range_sequence_number_is_ignored() {
    let mut node = operational_node();
    assert_eq!(
        node.deliver(A, Message::Regular(regular(RING_AB, 2_000_000))).state().ring.high_seq,
        0
    );
}

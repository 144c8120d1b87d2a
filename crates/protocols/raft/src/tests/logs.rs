//! Log replication and repair (Raft §5.3).

use quorate_core::{AnyCluster, AnyObservation, PropertyReport};

use super::*;
use crate::settings::Backoff;
use crate::state::extensions::BacktrackingHint;

/// The logs of Figure 7: the leader, then (a) to (f). All servers are in term 7.
pub(super) const FIGURE_7: [&str; 7] = [
    "1-1-1-4-4-5-5-6-6-6_t7",
    "1-1-1-4-4-5-5-6-6_t7",
    "1-1-1-4_t7",
    "1-1-1-4-4-5-5-6-6-6-6_t7",
    "1-1-1-4-4-5-5-6-6-6-7-7_t7",
    "1-1-1-4-4-4-4_t7",
    "1-1-1-2-2-2-3-3-3-3-3_t7",
];

/// etcd `TestFollowerAppendEntries`.
#[test]
fn follower_truncates_only_at_first_conflict() {
    let rows = [
        ((2, 2), vec![3], vec![1, 2, 3]),
        ((1, 1), vec![3, 4], vec![1, 3, 4]),
        ((0, 0), vec![1], vec![1, 2]),
        ((0, 0), vec![3], vec![3]),
    ];
    for ((prev_log_index, prev_log_term), new_terms, expected) in rows {
        let mut servers = TestCluster::with_logs(&["1-2_t4", ""]);
        let entries =
            (prev_log_index + 1..).zip(&new_terms).map(|(index, term)| initial_entry(*term, index));
        let entries = entries.collect();
        let message = Message::AppendEntries(AppendRequest {
            term: 4,
            prev_log_index,
            prev_log_term,
            entries,
            leader_commit: 0,
        });
        servers.deliver(B, A, message);
        assert_eq!(servers.log_terms(A), expected);
        let match_index = prev_log_index + new_terms.len() as u64;
        assert_eq!(servers.in_flight(A, B), [Message::AppendOk { term: 4, match_index }]);
    }
}

/// etcd `TestFollowerCheckMsgApp`: the consistency check.
#[test]
fn follower_rejects_mismatched_previous_entry() {
    let rows = [(0, 0, true), (1, 1, true), (2, 2, true), (1, 2, false), (3, 3, false)];
    for (prev_log_index, prev_log_term, accepted) in rows {
        let mut servers = TestCluster::with_logs(&["1-2_t2", ""]);
        let message = Message::AppendEntries(AppendRequest {
            term: 2,
            prev_log_index,
            prev_log_term,
            entries: Vec::new(),
            leader_commit: 0,
        });
        servers.deliver(B, A, message);
        let responses = servers.in_flight(A, B);
        let accepts = matches!(responses[..], [Message::AppendOk { .. }]);
        assert_eq!(accepts, accepted, "({prev_log_index}, {prev_log_term})");
    }
}

/// If a follower misses the first AppendEntries but responds to heartbeats, the leader resends the
/// entries, even with a pipeline depth of 1.
#[test]
fn lost_probe_is_retransmitted() {
    let mut servers = TestCluster::new(3);
    servers.set("pipeline", 1);
    servers.time_out(A);
    let has_entries = |message: &AnyMessage| {
        let typed = message.downcast::<Raft>();
        matches!(typed, Some(Message::AppendEntries(request)) if !request.entries.is_empty())
    };
    while !servers.is_leader(A) {
        servers.cluster.deliver();
    }
    servers.cluster.drop_messages(|queued| queued.to == C && has_entries(&queued.message));
    servers.settle();
    assert_eq!((servers.log_terms(B).len(), servers.log_terms(C).len()), (1, 0));
    servers.send_heartbeat(A);
    servers.settle();
    assert_eq!(servers.log_terms(C).len(), 1);
    servers.assert_no_violations();
}

/// Repairs the logs of Figure 7 and returns the number of rejections from each server.
fn repair_figure_7(backoff: u32) -> Vec<usize> {
    let mut servers = TestCluster::with_logs(&FIGURE_7);
    servers.set("backoff", backoff);
    servers.time_out(A);
    let mut rejections = vec![0; FIGURE_7.len()];
    while let Some(queued) = servers.cluster.queue.front().cloned() {
        if let Some(Message::AppendRejected { .. }) = queued.message.downcast::<Raft>() {
            rejections[queued.from.index()] += 1;
        }
        servers.cluster.deliver();
    }
    servers.assert_no_violations();
    for node in servers.cluster.nodes().collect::<Vec<_>>() {
        assert_eq!(servers.log_terms(node), [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8], "{node}");
    }
    rejections
}

/// Figure 7 with each backtracking strategy. The naive strategy goes back one entry at a time from
/// index 10, and the others skip whole terms.
#[test]
fn figure_7_rejections_per_backtracking_strategy() {
    assert_eq!(repair_figure_7(Backoff::Naive as u32), [0, 1, 6, 0, 0, 5, 7]);
    assert_eq!(repair_figure_7(Backoff::Term as u32), [0, 1, 1, 0, 0, 2, 2]);
    assert_eq!(repair_figure_7(Backoff::Fast as u32), [0, 1, 1, 0, 0, 1, 1]);
}

/// etcd `TestFastLogRejection`: checks the follower's hint and the leader's next probe.
#[test]
fn fast_backtracking_skips_conflicting_terms() {
    let rows = [
        ("1-2-2-4-4-4-4", "1-2-2-3-3-3-3-3-3-3-3", (7, 3), (3, 2)),
        ("1-2-2-3-4-4-4-5", "1-2-2-3-3-3-3-3-3-3-3", (8, 3), (4, 3)),
        ("1-1-1-1", "1-2-2-4", (1, 1), (1, 1)),
        ("2-5-5-5-5-5-5-5-5", "2-4-4-4-4-4", (6, 4), (1, 2)),
    ];
    for (leader, follower, (hint_index, hint_term), next_probe) in rows {
        let follower = format!("{follower}_t9");
        let leader = format!("{leader}_t9");
        // The follower may deny its vote, so a third server is needed to form a majority.
        let mut servers = TestCluster::with_logs(&[&leader, &follower, "_t9"]);
        servers.set("noop", 0);
        servers.time_out(A);
        servers.settle_among(&[A, C]);
        assert!(servers.is_leader(A));
        servers.cluster.queue.clear();
        servers.send_heartbeat(A);
        servers.cluster.drop_messages(|queued| queued.to == C);
        servers.cluster.deliver();
        let responses = servers.in_flight(B, A);
        let [Message::AppendRejected { hint, .. }] = responses[..] else { panic!("{responses:?}") };
        assert_eq!(hint, BacktrackingHint { index: hint_index, term: hint_term });
        servers.cluster.deliver();
        let probes = servers.in_flight(A, B);
        let [Message::AppendEntries(AppendRequest { prev_log_index, prev_log_term, .. })] =
            probes[..]
        else {
            panic!("{probes:?}")
        };
        assert_eq!((prev_log_index, prev_log_term), next_probe);
    }
}

/// B's conflicting term starts at index 2, but the leader shares that term's entries up to index 3.
#[test]
fn term_backtracking_stops_at_leaders_last_entry_of_conflicting_term() {
    let mut servers = TestCluster::with_logs(&["1-2-2-4-4_t4", "1-2-2-2-2_t4", "_t4"]);
    servers.set("backoff", Backoff::Term as u32);
    servers.time_out(A);
    servers.settle_among(&[A, C]);
    let hint = BacktrackingHint { index: 2, term: 2 };
    servers.deliver(B, A, Message::AppendRejected { term: 5, rejected_index: 5, hint });
    let probes = servers.in_flight(A, B);
    let [Message::AppendEntries(probe)] = &probes[..] else { panic!("{probes:?}") };
    assert_eq!(probe.prev_log_index, 3);
}

/// The probe at (index 7, term 4) is rejected, and the probe at (index 6, term 3) succeeds.
#[test]
fn naive_backtracking_retries_previous_entry() {
    let mut servers = TestCluster::with_logs(&["1-1-2-2-3-3-4_t4", "1-1-2-2-3-3-3_t4", "_t4"]);
    servers.set("backoff", Backoff::Naive as u32);
    servers.time_out(A);
    servers.cluster.deliver_all(4);
    let last_probe = |servers: &TestCluster| match servers.in_flight(A, B)[..] {
        [Message::AppendEntries(AppendRequest { prev_log_index, prev_log_term, .. })] => {
            (prev_log_index, prev_log_term)
        }
        ref other => panic!("{other:?}"),
    };
    assert_eq!(last_probe(&servers), (7, 4));
    servers.cluster.deliver();
    servers.cluster.drop_messages(|queued| queued.to == C || queued.from == C);
    servers.cluster.deliver();
    assert_eq!(last_probe(&servers), (6, 3));
    servers.settle();
    assert_eq!(servers.log_terms(B), servers.log_terms(A));
    servers.assert_no_violations();
}

/// §5.3: the leader retries until a follower has every entry. During pipelined replication, the
/// next AppendEntries or heartbeat reveals a lost message.
#[test]
fn lost_entry_is_retransmitted() {
    let mut servers = TestCluster::new(3);
    assert!(servers.campaign(A));
    servers.request(A, 1, set(1));
    servers.cluster.drop_messages(|queued| queued.to == B);
    servers.settle();
    assert_eq!(servers.disk(B).last_index(), 1);
    servers.request(A, 2, set(2));
    servers.settle();
    assert_eq!(servers.disk(B).last_index(), 3);
    servers.request(A, 3, set(3));
    servers.cluster.drop_messages(|queued| queued.to == B);
    servers.settle();
    assert_eq!(servers.disk(B).last_index(), 3);
    servers.send_heartbeat(A);
    servers.settle();
    assert_eq!(servers.disk(B).last_index(), 4);
    servers.assert_no_violations();
}

/// Reordered messages cost an extra round trip, but no entries are lost.
#[test]
fn reordered_entries_are_replicated() {
    let mut servers = TestCluster::new(3);
    assert!(servers.campaign(A));
    for sequence in 1..=5 {
        servers.request(A, sequence, add(1));
    }
    let reversed: Vec<_> = servers.cluster.queue.drain(..).rev().collect();
    servers.cluster.queue.extend(reversed);
    servers.settle();
    servers.send_heartbeat(A);
    servers.settle();
    for node in [A, B, C] {
        assert_eq!(servers.commit_index(node), 6, "{node}");
    }
    servers.assert_no_violations();
}

/// `pipeline` limits the unacknowledged messages per follower, and `batch` limits the entries per
/// message.
#[test]
fn pipeline_and_batch_limits_are_enforced() {
    let mut servers = TestCluster::new(3);
    servers.set("pipeline", 2);
    servers.set("batch", 10);
    assert!(servers.campaign(A));
    for sequence in 1..=30 {
        servers.request(A, sequence, set(1));
    }
    assert_eq!(servers.in_flight(A, B).len(), 2);
    let mut largest_batch = 0;
    while servers.cluster.deliver() {
        for message in servers.in_flight(A, B) {
            if let Message::AppendEntries(AppendRequest { entries, .. }) = message {
                largest_batch = largest_batch.max(entries.len());
            }
        }
    }
    assert_eq!(largest_batch, 10);
    assert_eq!(servers.disk(B).last_index(), 31);
    assert!(servers.cluster.delivered_count < 30, "{} messages", servers.cluster.delivered_count);
    servers.assert_no_violations();
}

/// The leader resends its log to a follower whose disk was wiped, even though the follower had
/// already acknowledged those entries.
#[test]
fn wiped_follower_receives_entire_log() {
    let mut servers = TestCluster::new(3);
    assert!(servers.campaign(A));
    servers.request(A, 1, set(1));
    servers.settle();
    servers.cluster.crash(C);
    servers
        .cluster
        .set_initial_disk(C, entry::<Raft>().initial_disk("").expect("an empty disk should parse"));
    servers.cluster.start(C);
    servers.send_heartbeat(A);
    servers.settle();
    assert_eq!(servers.log_terms(C), [1, 1]);
}

/// A leader's match index for a follower.
fn match_index(servers: &TestCluster, leader: NodeId, follower: NodeId) -> u64 {
    match &servers.server(leader).role {
        Role::Leader(leadership) => leadership.progress[follower.index()].match_index,
        _ => panic!("{leader} is not the leader"),
    }
}

/// Figure 2: `matchIndex` never decreases.
#[test]
fn duplicate_rejection_does_not_lower_match_index() {
    let mut servers = TestCluster::with_logs(&["1-1-1", "", ""]);
    assert!(servers.campaign(A));
    assert_eq!(match_index(&servers, A, B), 4);
    let term = servers.term(A);
    // B rejects a request because an earlier entry was lost. Then the leader receives a duplicate
    // of a rejection from the start of the term.
    servers.deliver(
        B,
        A,
        Message::AppendRejected {
            term,
            rejected_index: 5,
            hint: BacktrackingHint { index: 4, term },
        },
    );
    servers.deliver(
        B,
        A,
        Message::AppendRejected { term, rejected_index: 4, hint: BacktrackingHint::default() },
    );
    assert_eq!(match_index(&servers, A, B), 4);
    servers.settle();
    servers.assert_no_violations();
}

/// A batch occupies a pipeline slot until that batch is acknowledged (thesis §10.2.2).
#[test]
fn heartbeat_response_does_not_free_pipeline_slot() {
    let mut servers = TestCluster::new(3);
    servers.set("pipeline", 1);
    assert!(servers.campaign(A));
    let (term, last) = (servers.term(A), servers.disk(A).last_index());
    servers.request(A, 1, set(1));
    servers.deliver(B, A, Message::AppendOk { term, match_index: last });
    servers.request(A, 2, set(2));
    let mut sent = servers.in_flight(A, B);
    sent.retain(|message| {
        let Message::AppendEntries(AppendRequest { entries, .. }) = message else { return false };
        !entries.is_empty()
    });
    assert_eq!(sent.len(), 1, "{sent:?}");
}

/// The `PersistBeforeSend` check must verify the acknowledged entry itself, not just the length of
/// the durable log.
#[test]
fn unpersisted_overwrite_is_detected() {
    let bugs = Bugs::default().with(crate::bugs::ACKS_BEFORE_WRITE, true);
    let mut servers = TestCluster::with_bugs(&["1-2", "1-1", "1-2"], bugs);
    servers.set("noop", 0);
    assert!(servers.campaign(A));
    servers.send_heartbeat(A);
    servers.settle();
    assert_eq!(servers.log_terms(B), [1, 2]);
    assert!(servers.violations().contains(&"PersistBeforeSend"), "{:?}", servers.violations());
}

/// A leader sends AppendEntries without waiting for the disk, but its term must already be durable.
#[test]
fn unpersisted_leader_term_is_detected() {
    let servers = TestCluster::new(3);
    let heartbeat = Message::AppendEntries(AppendRequest {
        term: 1,
        prev_log_index: 0,
        prev_log_term: 0,
        entries: Vec::new(),
        leader_commit: 0,
    });
    let heartbeat = AnyMessage::new(heartbeat);
    let mut monitor = entry::<Raft>().monitor();
    let monitor = std::rc::Rc::get_mut(&mut monitor).expect("a new monitor should not be shared");
    let (processes, parameters, bugs) =
        (servers.cluster.processes(), &servers.cluster.parameters, servers.cluster.bugs);
    let cluster = AnyCluster { processes, parameters, bugs, now: 0 };
    let mut report = PropertyReport::default();
    monitor.observe(AnyObservation::Sent(A, B, &heartbeat), cluster, &mut report);
    let violated: Vec<_> = report.drain().map(|(index, _)| Raft::PROPERTIES[index].id).collect();
    assert_eq!(violated, ["PersistBeforeSend"]);
}

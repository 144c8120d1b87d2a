//! The commit rule (Raft §5.4.2) and client sessions.

use super::*;
use crate::bugs;
use quorate_core::OperationResult;

fn ok_outcome(value: i64) -> Outcome {
    Outcome::Done(OperationResult::Value(Some(value)))
}

/// etcd `TestLeaderOnlyCommitsLogFromCurrentTerm`.
#[test]
fn leader_commits_only_current_term_entries() {
    let mut servers = TestCluster::with_logs(&["1-2", "_t2", "_t2"]);
    assert_eq!(commits_after_acks(&mut servers), [0, 0, 3]);
    // The test injects acknowledgments for entries that B never stored. The property checks detect
    // this by inspecting the disks.
    assert_eq!(servers.violations(), ["CommitQuorum", "QuorumLog"]);
}

fn commits_after_acks(servers: &mut TestCluster) -> Vec<u64> {
    servers.time_out(A);
    servers.run_until_elected();
    servers.cluster.queue.clear();
    assert_eq!(servers.log_terms(A), [1, 2, 3]);
    let commit_after_ack = |index| {
        servers.deliver(B, A, Message::AppendOk { term: 3, match_index: index });
        servers.commit_index(A)
    };
    (1..=3).map(commit_after_ack).collect()
}

impl TestCluster {
    fn run_until_elected(&mut self) {
        while !self.is_leader(A) {
            assert!(self.cluster.deliver(), "the election did not complete");
        }
    }
}

/// The same scenario with the bug enabled, which shows that the test above can fail.
#[test]
fn bug_r1_commits_older_term_entries() {
    let bug = Bugs::default().with(bugs::COMMITS_OLD_TERM, true);
    let mut servers = TestCluster::with_bugs(&["1-2", "_t2", "_t2"], bug);
    assert_eq!(commits_after_acks(&mut servers), [1, 2, 3]);
}

/// Figure 8 (a) to (d): the entry from term 2 is replicated to a majority but is overwritten
/// anyway.
#[test]
fn figure_8_old_entry_on_majority_can_be_overwritten() {
    let mut servers = figure_8_at_step_c(Bugs::default());
    assert_eq!(servers.commit_index(A), 0);
    servers.cluster.crash(A);
    assert!(!servers.campaign(E), "E should lose, because the votes in term 4 are already cast");
    assert!(servers.campaign(E));
    servers.send_heartbeat(E);
    servers.settle();
    for node in [B, C, D, E] {
        assert_eq!(servers.log_terms(node)[..2], [1, 3], "{node}");
    }
    servers.assert_no_violations();
}

/// Figure 8 (e): once an entry from the leader's term reaches a majority, both entries are
/// committed and E can no longer win.
#[test]
fn figure_8_current_term_entry_commits_older_entries() {
    let mut servers = figure_8_at_step_c(Bugs::default());
    servers.request(A, 1, set(4));
    servers.settle_among(&[A, B, C]);
    assert_eq!(servers.commit_index(A), 3);
    servers.cluster.crash(A);
    assert!(!servers.campaign(E) && !servers.campaign(E));
    servers.assert_no_violations();
}

/// Figure 8 with the bug enabled: the next leader lacks a committed entry.
#[test]
fn figure_8_with_bug_violates_leader_completeness() {
    let mut servers = figure_8_at_step_c(Bugs::default().with(bugs::COMMITS_OLD_TERM, true));
    assert_eq!(servers.commit_index(A), 2);
    servers.cluster.crash(A);
    servers.campaign(E);
    servers.time_out(E);
    servers.cluster.deliver_all(6);
    assert!(servers.is_leader(E));
    assert_eq!(servers.violations(), ["LeaderCompleteness"]);
}

/// Builds the state of Figure 8 (c): server A is the leader of term 4, and its entry from term 2 is
/// stored on A, B and C.
fn figure_8_at_step_c(bugs: Bugs) -> TestCluster {
    let logs = ["1-2_t3", "1-2_t3", "1_t3", "1_t3", "1-3_t3"];
    let mut servers = TestCluster::with_bugs(&logs, bugs);
    servers.set("noop", 0);
    servers.time_out(A);
    servers.settle_among(&[A, B, C, D]);
    assert!(servers.is_leader(A));
    servers.send_heartbeat(A);
    servers.settle_among(&[A, B, C]);
    assert_eq!(servers.log_terms(C), [1, 2]);
    servers
}

/// etcd `TestLeaderAcknowledgeCommit`. The leader counts toward the majority.
#[test]
fn commit_requires_majority() {
    for (nodes, acks, should_commit) in
        [(1, 0, true), (3, 0, false), (3, 1, true), (5, 1, false), (5, 2, true), (4, 1, false)]
    {
        let mut servers = TestCluster::new(nodes);
        assert!(servers.campaign(A));
        let commit_index_before = servers.commit_index(A);
        servers.request(A, 1, set(1));
        servers.cluster.drop_messages(|queued| queued.to.index() > acks);
        servers.settle();
        assert_eq!(
            servers.commit_index(A) > commit_index_before,
            should_commit,
            "{nodes} servers, {acks} acknowledgments"
        );
        servers.assert_no_violations();
    }
}

/// Figure 2, AppendEntries step 5: a follower must not commit beyond the last entry in the request,
/// because its later entries might not match the leader's log.
#[test]
fn follower_commits_only_up_to_last_new_entry() {
    let mut servers = TestCluster::with_logs(&["1-1-1_t2", ""]);
    let message = Message::AppendEntries(AppendRequest {
        term: 2,
        prev_log_index: 1,
        prev_log_term: 1,
        entries: Vec::new(),
        leader_commit: 3,
    });
    servers.deliver(B, A, message);
    assert_eq!(servers.commit_index(A), 1);
}

#[test]
fn follower_redirects_client_to_leader() {
    let mut servers = TestCluster::new(3);
    servers.request(B, 1, set(1));
    assert!(servers.campaign(A));
    servers.request(B, 1, set(1));
    let outcomes: Vec<_> = servers.cluster.replies.iter().map(|reply| reply.2).collect();
    assert_eq!(outcomes, [Outcome::Redirect(None), Outcome::Redirect(Some(A))]);
}

/// Thesis §6.3: the client receives no response and retries its request on the new leader.
fn retry_on_new_leader(bugs: Bugs) -> TestCluster {
    let mut servers = TestCluster::with_bugs(&["", "", ""], bugs);
    assert!(servers.campaign(A));
    servers.request(A, 1, add(2));
    // The leader does not append a duplicate of a request that is already in its log.
    servers.request(A, 1, add(2));
    servers.settle();
    servers.cluster.crash(A);
    assert!(servers.campaign(B));
    servers.request(B, 1, add(2));
    servers.settle();
    servers
}

#[test]
fn retried_request_is_applied_once() {
    let servers = retry_on_new_leader(Bugs::default());
    let outcomes: Vec<_> = servers.cluster.replies.iter().map(|reply| reply.2).collect();
    assert_eq!(outcomes, [ok_outcome(2), ok_outcome(2)]);
    assert_eq!(servers.server(B).state_machine.store().get(Key::X), Some(2));
    servers.assert_no_violations();
}

/// If the response is lost and the client retries, the same leader returns the cached result.
#[test]
fn leader_returns_stored_result_for_retry() {
    let mut servers = TestCluster::new(3);
    assert!(servers.campaign(A));
    servers.request(A, 1, add(2));
    servers.settle();
    servers.request(A, 1, add(2));
    let outcomes: Vec<_> = servers.cluster.replies.iter().map(|reply| reply.2).collect();
    assert_eq!(outcomes, [ok_outcome(2), ok_outcome(2)]);
    assert_eq!(servers.disk(A).last_index(), 2);
    servers.assert_no_violations();
}

#[test]
fn pending_request_is_not_appended_again_after_an_earlier_one_commits() {
    let mut servers = TestCluster::new(3);
    assert!(servers.campaign(A));
    servers.request(A, 1, add(1));
    servers.request(A, 2, add(2));
    while servers.commit_index(A) < 2 {
        assert!(servers.cluster.deliver());
    }
    servers.request(A, 2, add(2));
    assert_eq!((servers.commit_index(A), servers.disk(A).last_index()), (2, 3));
}

#[test]
fn retried_request_is_applied_twice_without_sessions() {
    let servers = retry_on_new_leader(Bugs::default().with(bugs::NO_SESSIONS, true));
    assert_eq!(servers.violations(), ["SessionOnce"]);
}

/// Leader Completeness (Figure 3) applies even if the higher-term leader was elected before the old
/// leader committed the entry.
#[test]
fn late_commit_by_old_leader_violates_leader_completeness() {
    let bugs = Bugs::default().with(bugs::NO_LOG_CHECK, true);
    let mut servers = TestCluster::with_bugs(&["", "", ""], bugs);
    assert!(servers.campaign(A));
    let term = servers.term(A);
    servers.request(A, 1, set(1));
    // B stores the entry, but its response is delayed. C never receives the entry and wins the next
    // election.
    servers.cluster.drop_messages(|queued| queued.to == C);
    servers.cluster.deliver_all(1);
    servers.cluster.drop_messages(|_| true);
    servers.time_out(C);
    servers.cluster.drop_messages(|queued| queued.to == A);
    servers.cluster.deliver_all(2);
    servers.cluster.drop_messages(|_| true);
    assert!(servers.is_leader(C));
    assert_eq!(servers.violations(), [""; 0]);
    servers.deliver(B, A, Message::AppendOk { term, match_index: 2 });
    assert_eq!(servers.violations(), ["LeaderCompleteness"]);
}

/// No other server has applied a different entry, so only the lemma can report this.
#[test]
fn monitor_reports_a_commit_that_no_leader_made() {
    let mut servers = TestCluster::with_logs(&["1", "1", "1"]);
    let entries = Vec::new();
    let request =
        AppendRequest { term: 1, prev_log_index: 1, prev_log_term: 1, entries, leader_commit: 1 };
    servers.deliver(A, B, Message::AppendEntries(request));
    assert_eq!(servers.violations(), ["StateMachineSafety"]);
}

/// A write from an earlier term may have stored a different entry at that index.
#[test]
fn leader_counts_only_its_disk_writes_from_the_current_term() {
    let mut servers = TestCluster::with_logs(&["1"; 3]);
    assert!(servers.campaign(A));
    servers.deliver(A, A, Message::Persisted { term: 1, index: 3 });
    assert_eq!(servers.server(A).role.leadership().progress[A.index()].match_index, 2);
}

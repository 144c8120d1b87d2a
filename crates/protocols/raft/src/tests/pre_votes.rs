//! PreVote (thesis §9.6).

use super::*;

/// Starts servers with PreVote enabled.
fn with_pre_vote(logs: &[&str]) -> TestCluster {
    let mut servers = TestCluster::with_logs(logs);
    servers.set("prevote", 1);
    servers
}

#[test]
fn partitioned_server_does_not_increase_its_term() {
    let mut servers = with_pre_vote(&[""; 5]);
    assert!(servers.campaign(A));
    servers.send_heartbeat(A);
    servers.settle();
    for _ in 0..6 {
        servers.time_out(E);
        servers.cluster.queue.clear();
    }
    assert_eq!(servers.term(E), 1);
    assert!(!servers.campaign(E));
    assert!(servers.is_leader(A));
    servers.send_heartbeat(A);
    servers.settle();
    assert_eq!(servers.server(E).leader, Some(A));
    for node in [A, B, C, D, E] {
        assert_eq!(servers.term(node), 1, "{node}");
    }
    servers.assert_no_violations();
}

/// Granting a pre-vote does not change the voter's state, so the candidate can simply retry if the
/// response is lost.
#[test]
fn pre_vote_is_idempotent() {
    let mut servers = with_pre_vote(&["1"; 3]);
    let before = (servers.disk(B).clone(), servers.server(B).clone());
    let request =
        Message::RequestPreVote(VoteRequest { term: 2, last_log_index: 1, last_log_term: 1 });
    for _ in 0..2 {
        for candidate in [A, C] {
            servers.deliver(candidate, B, request.clone());
            let responses = servers.in_flight(B, candidate);
            assert_eq!(responses, [Message::PreVoteResponse(VoteReply::new(2, true))]);
            servers.cluster.queue.clear();
        }
    }
    assert_eq!((servers.disk(B).clone(), servers.server(B).clone()), before);
}

#[test]
fn pre_vote_for_an_earlier_term_does_not_count() {
    let mut servers = with_pre_vote(&["1_t2"; 3]);
    servers.time_out(A);
    servers.deliver(B, A, Message::PreVoteResponse(VoteReply::new(2, true)));
    assert_eq!(servers.term(A), 2);
    servers.deliver(B, A, Message::PreVoteResponse(VoteReply::new(3, true)));
    assert_eq!(servers.term(A), 3);
}

/// A voter in an older term can grant a pre-vote, and a candidate in an older term learns the newer
/// term.
#[test]
fn pre_vote_works_across_different_terms() {
    let mut servers = with_pre_vote(&["1_t9", "1-1", "1-1"]);
    servers.cluster.crash(C);
    // Server A has a higher term but a stale log, so it cannot win.
    assert!(!servers.campaign(A));
    assert!(!servers.campaign(B));
    assert_eq!(servers.term(B), 9);
    assert!(servers.campaign(B));
    assert_eq!((servers.term(A), servers.term(B)), (10, 10));
    servers.assert_no_violations();
}

#[test]
fn restarted_leader_wins_pre_vote_from_its_followers() {
    let mut servers = with_pre_vote(&[""; 3]);
    assert!(servers.campaign(A));
    servers.send_heartbeat(A);
    servers.settle();
    servers.cluster.crash(A);
    servers.cluster.start(A);
    assert_eq!(servers.server(C).leader, Some(A));
    assert!(servers.campaign(A));
    assert_eq!(servers.term(A), 2);
    servers.assert_no_violations();
}

/// Thesis §4.2.3: a server with an active leader rejects RequestVote, which may have been delayed
/// or sent by a removed server.
#[test]
fn server_with_active_leader_rejects_request_vote() {
    let mut servers = with_pre_vote(&[""; 3]);
    assert!(servers.campaign(A));
    servers.send_heartbeat(A);
    servers.settle();
    for voter in [A, B] {
        servers.deliver(
            C,
            voter,
            Message::RequestVote(VoteRequest { term: 7, last_log_index: 9, last_log_term: 1 }),
        );
        assert_eq!(servers.in_flight(voter, C), [Message::VoteResponse(VoteReply::new(1, false))]);
    }
    assert!(servers.is_leader(A));
    servers.assert_no_violations();
}

/// B still receives heartbeats from a leader that cannot reach a majority. See thesis §6.2, and
/// Howard and Abraham, "Raft does not Guarantee Liveness in the face of Network Faults".
#[test]
fn leader_without_quorum_steps_down() {
    for (check_quorum, expect_new_leader) in [(0, false), (1, true)] {
        let mut servers = with_pre_vote(&[""; 4]);
        servers.set("checkquorum", check_quorum);
        assert!(servers.campaign(A));
        // The first quorum check passes, because the followers responded to the new leader's
        // initial messages.
        servers.time_out(A);
        assert!(servers.is_leader(A));
        servers.send_heartbeat(A);
        servers.settle_among(&[A, B]);
        servers.time_out(A);
        assert_eq!(servers.is_leader(A), !expect_new_leader);
        servers.time_out(B);
        servers.settle_among(&[B, C, D]);
        if !expect_new_leader {
            servers.send_heartbeat(A);
            servers.settle_among(&[A, B]);
        }
        servers.time_out(C);
        servers.settle_among(&[B, C, D]);
        servers.time_out(D);
        servers.settle_among(&[B, C, D]);
        assert_eq!(servers.is_leader(D), expect_new_leader);
        servers.assert_no_violations();
    }
}

//! Unit tests that drive servers message by message, without the simulator.

use quorate_core::manual_cluster::ManualCluster;
use quorate_core::time::MILLISECOND;
use quorate_core::{
    AdminCommand, AnyMessage, Command, Finding, Key, NodeId, Operation, Outcome, Protocol,
    RequestId, TimerKind, Unhashed, entry, phrase,
};
use quorate_protocol_harness::{D, E, NodeHarness, write};

use super::settings::ReadMode;
use super::state::Role;
use super::state::log::initial_proposal;
use super::*;

const A: NodeId = NodeId::new(0);
const B: NodeId = NodeId::new(1);
const C: NodeId = NodeId::new(2);
/// An upper bound on the number of messages in any of these tests.
const MAX_MESSAGES: u64 = 10_000;

struct TestCluster(ManualCluster);

impl TestCluster {
    /// Starts one server for each initial state in `disks`, with property checking enabled.
    fn with_property_checks(disks: &[&str]) -> Self {
        Self::start(ManualCluster::checked(entry::<MultiPaxos>(), disks.len() as u16), disks)
    }

    fn start(mut cluster: ManualCluster, disks: &[&str]) -> Self {
        let protocol = entry::<MultiPaxos>();
        quorate_protocol_harness::set(&mut cluster.parameters, protocol.meta(), "window", 200);
        for (index, text) in disks.iter().enumerate() {
            let disk = protocol.initial_disk(text).expect("the disk notation should parse");
            cluster.set_initial_disk(NodeId::new(index as u16), disk);
        }
        cluster.start_all();
        Self(cluster)
    }

    fn start_scout(&mut self, node: NodeId) {
        self.0.fire(node, Timer::Election.code());
    }

    fn request(&mut self, node: NodeId, sequence: u32) {
        let id = RequestId { client: NodeId::client(0), sequence };
        let operation = Operation::Add { key: Key::X, value: 1 };
        self.0.request(node, &Command { id, operation });
    }

    fn deliver(&mut self, from: NodeId, to: NodeId, message: Message) {
        self.0.deliver_direct(from, to, &AnyMessage::new(message));
    }

    /// The messages in flight from one server to another.
    fn in_flight(&self, from: NodeId, to: NodeId) -> Vec<Message> {
        let queued_on_link =
            self.0.queue.iter().filter(|queued| (queued.from, queued.to) == (from, to));
        queued_on_link
            .filter_map(|queued| queued.message.downcast::<MultiPaxos>().cloned())
            .collect()
    }

    /// The slots and decrees in the Accept messages in flight.
    fn proposals(&self, from: NodeId, to: NodeId) -> Vec<(u64, Decree)> {
        let accepts = self.in_flight(from, to).into_iter().filter_map(|message| match message {
            Message::Accept { first_slot, decrees, .. } => Some((first_slot..).zip(decrees)),
            _ => None,
        });
        accepts.flatten().collect()
    }

    fn server(&self, node: NodeId) -> &MultiPaxos {
        self.0
            .typed_node(node)
            .and_then(|node| node.volatile())
            .expect("the server should be running")
    }

    fn is_leader(&self, node: NodeId) -> bool {
        matches!(self.server(node).role, Role::Leader(_))
    }

    fn assert_no_violations(&self) {
        let violated = |(_, finding): &&(_, Finding)| matches!(finding, Finding::Violated(_));
        assert_eq!(self.0.findings.iter().find(violated), None);
    }
}

/// A Promise that reports no chosen slots.
fn promise(ballot: Ballot, accepted: Vec<(u64, Proposal)>) -> Message {
    Message::Promise { ballot, chosen: ChosenSlots::default(), accepted }
}

/// Equality ignores the rejected request.
const fn nack(promised: Ballot) -> Message {
    Message::Nack { rejected: Unhashed(promised), promised }
}

/// The example from *Paxos Made Simple*, section 3.
///
/// The new leader knows the chosen commands for slots 1–134, 138 and 139. The promises report
/// accepted values for slots 135 and 140, so the leader re-proposes those values and fills slots
/// 136 and 137 with no-ops. The next client command gets slot 141 while these proposals are still
/// in flight.
#[test]
fn new_leader_fills_gaps_as_in_paper_example() {
    let chosen = vec!["3"; 134].join("-");
    let leader = format!("{chosen}-0-0-0-3-3_c134");
    let cluster = ManualCluster::new(entry::<MultiPaxos>(), 3);
    let mut servers = TestCluster::start(cluster, &[&leader, &chosen, &chosen]);
    let old_ballot = Ballot(3);
    let heartbeat = Message::Heartbeat { ballot: old_ballot, round: 1, chosen: 139, lease: 0 };
    servers.deliver(C, A, heartbeat);
    assert_eq!(servers.server(A).last_executed, 134);
    servers.0.queue.clear();

    servers.start_scout(A);
    let ballot = Ballot(4);
    assert_eq!(servers.in_flight(A, B), [Message::Prepare { ballot, first_slot: 135 }]);
    servers.0.queue.clear();
    let accepted = [135, 140].map(|slot| (slot, initial_proposal(old_ballot, slot))).to_vec();
    servers.deliver(B, A, Message::Promise { ballot, chosen: ChosenSlots::default(), accepted });

    let adopted = |slot| (slot, initial_proposal(old_ballot, slot).decree);
    let expected = [adopted(135), (136, Decree::NoOp), (137, Decree::NoOp), adopted(140)];
    assert_eq!(servers.proposals(A, B), expected);
    servers.0.queue.clear();
    servers.request(A, 1);
    assert_eq!(servers.proposals(A, B)[0].0, 141);
    assert_eq!(servers.server(A).last_executed, 134, "the earlier slots are not chosen yet");

    servers.deliver(B, A, Message::Accepted { ballot, first_slot: 140, last_slot: 141 });
    assert_eq!(servers.server(A).last_executed, 134, "slot 135 blocks execution");
    servers.deliver(B, A, Message::Accepted { ballot, first_slot: 135, last_slot: 137 });
    assert_eq!(servers.server(A).last_executed, 141);
}

/// With window α, at most α slots are in flight (*Paxos Made Simple* §3).
#[test]
fn leader_stays_within_window() {
    let mut servers = TestCluster::with_property_checks(&["", "", ""]);
    quorate_protocol_harness::set(&mut servers.0.parameters, MultiPaxos::META, "window", 3);
    servers.start_scout(A);
    servers.0.deliver_all(MAX_MESSAGES);
    for sequence in 1..=5 {
        servers.request(A, sequence);
    }
    assert_eq!(servers.proposals(A, B).len(), 3);
    servers.0.deliver_all(MAX_MESSAGES);
    assert_eq!(servers.server(A).last_executed, 5);
    servers.assert_no_violations();
}

/// One Prepare covers all future slots, so a command normally requires two messages per follower.
#[test]
fn stable_leader_needs_one_round_trip() {
    for nodes in [1, 3, 5] {
        let mut servers = TestCluster::with_property_checks(&vec![""; nodes]);
        servers.start_scout(A);
        servers.0.deliver_all(MAX_MESSAGES);
        for sequence in 1..=20 {
            let before = servers.0.delivered_count;
            servers.request(A, sequence);
            servers.0.deliver_all(MAX_MESSAGES);
            assert_eq!(servers.0.delivered_count - before, 2 * (nodes as u64 - 1));
        }
        let is_done =
            |(_, _, outcome): &&(NodeId, RequestId, Outcome)| matches!(outcome, Outcome::Done(_));
        assert_eq!(servers.0.replies.iter().filter(is_done).count(), 20);
        servers.assert_no_violations();
    }
}

/// The proposal with the highest ballot is adopted, regardless of the order in which the promises
/// arrive (*Paxos Made Simple*, P2c).
#[test]
fn new_leader_adopts_highest_ballot_proposal() {
    let mut servers = TestCluster::with_property_checks(&["2", "3", "_p3"]);
    servers.start_scout(A);
    servers.0.deliver_all(MAX_MESSAGES);
    assert!(servers.is_leader(A));
    for node in [A, B, C] {
        let disk = servers
            .0
            .typed_node::<MultiPaxos>(node)
            .expect("the node should be a Multi-Paxos server")
            .durable();
        let decree = disk.accepted.get(1).map(|proposal| proposal.decree);
        assert_eq!(decree, Some(initial_proposal(Ballot(3), 1).decree), "{node}");
    }
    servers.assert_no_violations();
}

/// If two servers take turns campaigning, each preempts the other (*Paxos Made Simple* §2.4).
#[test]
fn higher_ballot_preempts_leader() {
    let mut servers = TestCluster::with_property_checks(&["", "", ""]);
    for (node, other) in [(A, C), (C, A), (A, C)] {
        servers.start_scout(node);
        servers.0.deliver_all(MAX_MESSAGES);
        assert!(servers.is_leader(node) && !servers.is_leader(other));
    }
    servers.assert_no_violations();
}

// ---- Promises and leaders

#[test]
fn acceptor_rejects_lower_ballot() {
    let mut servers = TestCluster::with_property_checks(&["_p5", "", ""]);
    servers.deliver(B, A, Message::Prepare { ballot: Ballot(2), first_slot: 1 });
    assert_eq!(servers.in_flight(A, B), [nack(Ballot(5))]);
}

#[test]
fn rejected_candidate_retries_with_higher_ballot() {
    let mut servers = TestCluster::with_property_checks(&["", "", ""]);
    servers.start_scout(A);
    servers.deliver(B, A, nack(Ballot(8)));
    servers.deliver(C, A, promise(Ballot(1), Vec::new()));
    assert!(!servers.is_leader(A), "node A was preempted");
    servers.0.queue.clear();
    servers.start_scout(A);
    assert_eq!(servers.in_flight(A, B), [Message::Prepare { ballot: Ballot(10), first_slot: 1 }]);
}

#[test]
fn leader_ignores_responses_for_earlier_ballot() {
    let mut servers = TestCluster::with_property_checks(&["", "", ""]);
    servers.start_scout(A);
    servers.deliver(B, A, promise(Ballot(1), Vec::new()));
    servers.request(A, 1);
    servers.deliver(C, A, nack(Ballot(3)));
    servers.start_scout(A);
    servers.deliver(B, A, promise(Ballot(1), Vec::new()));
    assert!(!servers.is_leader(A));
    servers.deliver(B, A, promise(Ballot(4), Vec::new()));
    assert!(servers.is_leader(A));
    for (ballot, executed) in [(Ballot(1), 0), (Ballot(4), 1)] {
        servers.deliver(B, A, Message::Accepted { ballot, first_slot: 1, last_slot: 1 });
        assert_eq!(servers.server(A).last_executed, executed);
    }
}

/// After a membership change, a late promise may report a chosen value that none of the earlier
/// promises reported.
#[test]
fn leader_uses_late_promise() {
    let mut servers = TestCluster::with_property_checks(&["", "", ""]);
    servers.start_scout(A);
    servers.deliver(B, A, promise(Ballot(1), Vec::new()));
    servers.0.queue.clear();
    let reported = initial_proposal(Ballot::NONE, 3);
    servers.deliver(C, A, promise(Ballot(1), vec![(3, reported)]));
    let expected = [(1, Decree::NoOp), (2, Decree::NoOp), (3, reported.decree)];
    assert_eq!(servers.proposals(A, B), expected);
}

#[test]
fn accept_announces_chosen_prefix() {
    let mut servers = TestCluster::with_property_checks(&["1", "1", "1"]);
    let decrees = vec![Decree::NoOp];
    servers.deliver(A, B, Message::Accept { ballot: Ballot(1), first_slot: 2, decrees, chosen: 1 });
    assert_eq!(servers.server(B).last_executed, 1);
}

#[test]
fn heartbeat_aborts_pre_vote() {
    for receives_heartbeat in [false, true] {
        let mut servers = TestCluster::with_property_checks(&["_p3", "_p3", "_p3"]);
        quorate_protocol_harness::set(&mut servers.0.parameters, MultiPaxos::META, "prevote", 1);
        servers.start_scout(A);
        if receives_heartbeat {
            let ballot = Ballot(3);
            servers.deliver(C, A, Message::Heartbeat { ballot, round: 1, chosen: 0, lease: 0 });
        }
        servers.deliver(B, A, Message::PreVoteGranted { promised: Ballot(8) });
        let prepare = Message::Prepare { ballot: Ballot(10), first_slot: 1 };
        assert_eq!(servers.in_flight(A, B).contains(&prepare), !receives_heartbeat);
    }
}

#[test]
fn lease_blocks_elections() {
    let mut servers = TestCluster::with_property_checks(&["", "", ""]);
    quorate_protocol_harness::set(
        &mut servers.0.parameters,
        MultiPaxos::META,
        "reads",
        ReadMode::Lease as u32,
    );
    servers.start_scout(A);
    servers.0.deliver_all(MAX_MESSAGES);
    servers.deliver(C, A, Message::Prepare { ballot: Ballot(3), first_slot: 1 });
    assert!(servers.is_leader(A));
    servers.0.queue.clear();
    servers.start_scout(B);
    assert_eq!(
        servers.in_flight(B, A),
        [],
        "B should not campaign while the lease that it granted is valid"
    );
}

#[test]
fn duplicate_request_gets_one_slot_and_followers_redirect() {
    let mut servers = TestCluster::with_property_checks(&["", "", ""]);
    servers.start_scout(A);
    servers.0.deliver_all(MAX_MESSAGES);
    servers.request(A, 1);
    servers.request(A, 1);
    assert_eq!(servers.proposals(A, B).len(), 1);
    servers.request(B, 1);
    let reply = servers.0.replies.last().map(|(node, _, outcome)| (*node, *outcome));
    assert_eq!(reply, Some((B, Outcome::Redirect(Some(A)))));
}

// ---- Membership

/// The removal of C, which is chosen in slot 1 and takes effect at slot 2.
fn removal_of_c() -> ChosenSlots {
    let removal_of_c = Proposal { ballot: Ballot(1), decree: Decree::Member(C, false) };
    ChosenSlots { snapshot: None, first_slot: 1, proposals: vec![removal_of_c] }
}

/// Creates a three-server cluster in which only `node` has learned that C was removed.
fn cluster_after_removal(node: NodeId) -> TestCluster {
    let mut servers = TestCluster::with_property_checks(&["", "", "_p6"]);
    quorate_protocol_harness::set(&mut servers.0.parameters, MultiPaxos::META, "window", 1);
    servers.deliver(B, node, Message::Learn(removal_of_c()));
    servers
}

/// If a removed server campaigns, the recipient responds with the slots that the candidate missed.
/// However, if the candidate's log is ahead, the recipient sends a promise, because the candidate
/// may have rejoined the cluster in a slot that the recipient has not seen.
#[test]
fn server_rejects_known_non_member() {
    let mut servers = cluster_after_removal(A);
    let ballot = Ballot(3);
    let chosen = ChosenSlots { first_slot: 3, ..ChosenSlots::default() };
    let promise = Message::Promise { ballot, chosen, accepted: Vec::new() };
    for (first_slot, response) in
        [(1, vec![Message::Learn(removal_of_c())]), (2, Vec::new()), (3, vec![promise])]
    {
        servers.deliver(C, A, Message::Prepare { ballot, first_slot });
        assert_eq!(servers.in_flight(A, C), response, "C's Prepare starts at slot {first_slot}");
        servers.0.queue.clear();
    }
    servers.deliver(C, A, Message::PreVote { first_slot: 1 });
    assert_eq!(servers.in_flight(A, C), [Message::Learn(removal_of_c())]);
}

#[test]
fn non_member_follows_lower_ballot_without_acknowledging() {
    let mut servers = cluster_after_removal(C);
    let ballot = Ballot(1);
    servers.deliver(A, C, Message::Heartbeat { ballot, round: 7, chosen: 1, lease: 0 });
    let response = Message::HeartbeatResponse { ballot, round: 0, first_missing: 0, clock: 0 };
    assert_eq!(servers.in_flight(C, A), [response]);
}

#[test]
fn non_member_broadcasts_log_instead_of_campaigning() {
    let mut servers = cluster_after_removal(C);
    servers.start_scout(C);
    assert_eq!(servers.in_flight(C, A), [Message::Learn(removal_of_c())]);
}

#[test]
fn removed_candidate_abandons_campaign() {
    let mut servers = TestCluster::with_property_checks(&["", "", ""]);
    quorate_protocol_harness::set(&mut servers.0.parameters, MultiPaxos::META, "window", 1);
    servers.start_scout(C);
    servers.deliver(B, C, Message::Learn(removal_of_c()));
    for from in [A, B] {
        servers.deliver(from, C, promise(Ballot(3), Vec::new()));
    }
    assert!(!servers.is_leader(C));
}

#[test]
fn removed_leader_steps_down() {
    let mut servers = TestCluster::with_property_checks(&["", "", ""]);
    quorate_protocol_harness::set(&mut servers.0.parameters, MultiPaxos::META, "window", 1);
    servers.start_scout(C);
    servers.0.deliver_all(MAX_MESSAGES);
    assert!(servers.is_leader(C));
    servers.0.admin_command(C, AdminCommand::new(1, Some(C)));
    servers.0.deliver_all(MAX_MESSAGES);
    assert!(!servers.is_leader(C));
    for node in [A, B, C] {
        let disk = servers
            .0
            .typed_node::<MultiPaxos>(node)
            .expect("the node should be a Multi-Paxos server")
            .durable();
        assert_eq!(disk.chosen(), 1, "{node} persisted the change");
    }
}

// ---- Reads

/// Creates a three-server cluster in which node A has just been elected. A proposal for slot 1 was
/// accepted in an earlier ballot and may be chosen.
fn cluster_with_read_mode(mode: u32) -> TestCluster {
    let mut servers = TestCluster::with_property_checks(&["1", "1", "1"]);
    quorate_protocol_harness::set(&mut servers.0.parameters, MultiPaxos::META, "reads", mode);
    servers.start_scout(A);
    servers.deliver(B, A, promise(Ballot(4), Vec::new()));
    assert!(servers.is_leader(A) && servers.server(A).last_executed == 0);
    servers
}

impl TestCluster {
    /// Sends a read from client Y to A.
    fn read(&mut self) {
        let id = RequestId { client: NodeId::client(1), sequence: 1 };
        self.0.request(A, &Command { id, operation: Operation::Get { key: Key::X } });
    }

    /// Acknowledges one of A's heartbeats on behalf of B.
    fn acknowledge_heartbeat(&mut self, ballot: Ballot, round: u64) {
        let response = Message::HeartbeatResponse { ballot, round, first_missing: 0, clock: 0 };
        self.deliver(B, A, response);
    }
}

/// Reads must wait, because a client may already have observed a value that was chosen under an
/// earlier leader.
#[test]
fn new_leader_defers_reads_until_caught_up() {
    for mode in [ReadMode::Lease as u32, ReadMode::Quorum as u32] {
        let mut servers = cluster_with_read_mode(mode);
        servers.acknowledge_heartbeat(Ballot(4), 1);
        servers.read();
        servers.acknowledge_heartbeat(Ballot(4), 2);
        assert_eq!(servers.0.replies, [], "mode {mode}");
        servers.deliver(B, A, Message::Accepted { ballot: Ballot(4), first_slot: 1, last_slot: 2 });
        assert_eq!(servers.0.replies.len(), 1, "mode {mode}");
    }
}

#[test]
fn quorum_read_needs_fresh_acks_in_same_ballot() {
    let mut servers = cluster_with_read_mode(ReadMode::Quorum as u32);
    servers.deliver(B, A, Message::Accepted { ballot: Ballot(4), first_slot: 1, last_slot: 1 });
    servers.acknowledge_heartbeat(Ballot(4), 1);
    servers.read();
    servers.acknowledge_heartbeat(Ballot(1), 9);
    assert_eq!(servers.0.replies, []);
    servers.acknowledge_heartbeat(Ballot(4), 2);
    assert_eq!(servers.0.replies.len(), 1);
}

/// Node B is added back to a cluster whose only member is node A. Reads must wait for B's promise,
/// because B may have made a promise to another leader.
#[test]
fn read_waits_for_promises_from_current_members() {
    let mut servers = TestCluster::with_property_checks(&["", "", ""]);
    let parameters = [("window", 1), ("reads", ReadMode::Quorum as u32)];
    for (parameter, value) in parameters {
        quorate_protocol_harness::set(
            &mut servers.0.parameters,
            MultiPaxos::META,
            parameter,
            value,
        );
    }
    let proposals =
        [B, C].map(|node| Proposal { ballot: Ballot(1), decree: Decree::Member(node, false) });
    let chosen = ChosenSlots { snapshot: None, first_slot: 1, proposals: proposals.to_vec() };
    servers.deliver(B, A, Message::Learn(chosen));
    servers.start_scout(A);
    servers.0.admin_command(A, AdminCommand::new(meta::ADD_MEMBER_COMMAND, Some(B)));
    assert!(servers.is_leader(A) && servers.server(A).last_executed == 3);
    servers.read();
    servers.acknowledge_heartbeat(Ballot(1), 9);
    assert_eq!(servers.0.replies, []);
    servers.deliver(B, A, promise(Ballot(1), Vec::new()));
    servers.acknowledge_heartbeat(Ballot(1), 9);
    assert_eq!(servers.0.replies.len(), 1);
}

// ---- One server in a cluster of five

/// Elects the server with promises from B and C, and returns its ballot.
fn elect(server: &mut NodeHarness<MultiPaxos>) -> Ballot {
    let ballot = server.fire(Timer::Election).disk().promised;
    server.deliver(B, promise(ballot, vec![])).deliver(C, promise(ballot, vec![]));
    ballot
}

const fn accepted(ballot: Ballot) -> Message {
    Message::Accepted { ballot, first_slot: 1, last_slot: 1 }
}

/// An Accept from B that proposes a no-op for `slot` and announces that the slot is chosen.
fn chosen_no_op(slot: u64) -> Message {
    Message::Accept {
        ballot: Ballot(2),
        first_slot: slot,
        decrees: vec![Decree::NoOp],
        chosen: slot,
    }
}

#[test]
fn member_uses_configured_election_timeout() {
    let server = NodeHarness::<MultiPaxos>::boot(A, "n5 Pelectionmin-200");
    assert_eq!(server.deadline(Timer::Election), Some(200 * MILLISECOND));
}

#[test]
fn leader_resends_only_own_unacknowledged_proposals() {
    let mut server = NodeHarness::boot(A, "n5");
    let ballot = elect(server.deliver(B, chosen_no_op(2)));
    server.deliver(B, accepted(ballot)).fire(Timer::Heartbeat).fire(Timer::Heartbeat);
    let gap_filling_accept =
        Message::Accept { ballot, first_slot: 1, decrees: vec![Decree::NoOp], chosen: 0 };
    assert_eq!(server.receivers_of(|message| *message == gap_filling_accept), [C, D, E]);
}

#[test]
fn leader_resends_prepare_only_if_promise_is_missing() {
    let mut server = NodeHarness::boot(A, "n5 Pwindow-1");
    let ballot = elect(&mut server);
    server
        .admin_command("remove", Some(B))
        .deliver(B, accepted(ballot))
        .deliver(C, accepted(ballot));
    server.fire(Timer::Heartbeat);
    assert_eq!(server.receivers_of(|message| matches!(message, Message::Prepare { .. })), [D, E]);
}

#[test]
fn late_promise_for_proposed_slot_does_not_block_reads() {
    let mut server = NodeHarness::boot(A, "n5 Preads-lease");
    let ballot = elect(server.deliver(B, nack(Ballot(2))));
    server.request(write(1)).deliver(D, promise(ballot, vec![(1, initial_proposal(Ballot(2), 1))]));
    for from in [B, C] {
        server.deliver(
            from,
            Message::HeartbeatResponse { ballot, round: 1, first_missing: 0, clock: 0 },
        );
    }
    server.request(Command { operation: Operation::Get { key: Key::X }, ..write(2) });
    assert!(server.fired("READS_BY_LEASE"));
    assert!(
        server
            .view()
            .fields
            .iter()
            .all(|field| field.label != phrase!("clock appears fast, lease ignored"))
    );
}

#[test]
fn duplicate_request_gets_cached_response() {
    let mut server = NodeHarness::boot(A, "n5");
    let ballot = elect(&mut server);
    server.request(write(1)).deliver(B, accepted(ballot)).deliver(C, accepted(ballot));
    let response = server.reply().expect("the leader should respond");
    assert_eq!(server.request(write(1)).reply(), Some(response));
    assert_eq!(server.sent, []);
}

#[test]
fn snapshot_unblocks_later_slots_and_is_written_once() {
    let mut server = NodeHarness::<MultiPaxos>::boot(A, "n5");
    let snapshot = Some(Snapshot { slot: 3, ..Snapshot::default() }.into());
    let learn = Message::Learn(ChosenSlots { snapshot, first_slot: 4, proposals: vec![] });
    server.deliver(B, chosen_no_op(2)).deliver(B, chosen_no_op(4)).deliver(B, learn.clone());
    assert_eq!(server.state().last_executed, 4);
    assert_eq!(server.deliver(B, learn).writes, 0);
}

#[test]
fn commands_are_batched_while_proposal_is_in_flight() {
    let mut servers = TestCluster::with_property_checks(&["", "", ""]);
    quorate_protocol_harness::set(&mut servers.0.parameters, MultiPaxos::META, "batch", 4);
    servers.start_scout(A);
    servers.0.deliver_all(MAX_MESSAGES);
    (1..=7).for_each(|sequence| servers.request(A, sequence));
    // The first command is sent immediately, the next four form a batch, and two are queued.
    assert_eq!((servers.in_flight(A, B).len(), servers.proposals(A, B).len()), (2, 5));
    servers.0.deliver_all(MAX_MESSAGES);
    assert_eq!(servers.0.replies.len(), 7);
}

#[test]
fn partial_batch_waits_until_a_slot_is_chosen() {
    let mut server = NodeHarness::boot(A, "n5 Pbatch-4");
    let ballot = elect(&mut server);
    server.request(write(1)).request(write(2));
    assert!(!server.deliver(B, accepted(ballot)).fired("PROPOSES"));
    assert!(server.deliver(C, accepted(ballot)).fired("PROPOSES"));
}

#[test]
fn removed_server_forgets_leader_after_timeout() {
    let mut servers = TestCluster::with_property_checks(&["", "", ""]);
    servers.start_scout(A);
    servers.0.deliver_all(MAX_MESSAGES);
    servers.0.admin_command(A, AdminCommand::new(meta::ADD_MEMBER_COMMAND + 1, Some(C)));
    servers.0.deliver_all(MAX_MESSAGES);
    servers.0.fire(A, Timer::Heartbeat.code());
    servers.0.deliver_all(MAX_MESSAGES);
    servers.start_scout(C);
    assert!(matches!(servers.server(C).role, Role::Follower), "non-members do not campaign");
    servers.request(C, 1);
    assert!(matches!(servers.0.replies[..], [(C, _, Outcome::Redirect(None))]));
}

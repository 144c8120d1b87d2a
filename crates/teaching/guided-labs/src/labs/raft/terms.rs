//! Schedules that consist of several short terms with random parameters.
//!
//! These schedules use a fast network, so several terms end before an election timer expires. Vote
//! requests usually reach every node, which keeps the nodes in the same term. A schedule shapes the
//! logs by choosing the followers that receive each leader's entries.

use quorate_core::NodeId;

use crate::schedule::{Schedule, group};

/// The duration of a term, in milliseconds.
const TERM: u64 = 60;

/// A sequence of terms under construction.
struct Terms<'a> {
    schedule: &'a mut Schedule,
    /// The start of the next term.
    time: u64,
    /// The predicted log of each node: the start of its last entry's term, and its length. The
    /// prediction only helps to choose candidates that can win, so it may be wrong.
    logs: Vec<(u64, u64)>,
}

impl<'a> Terms<'a> {
    fn new(schedule: &'a mut Schedule, sizes: &[u16]) -> (Self, Vec<NodeId>) {
        let nodes = schedule.cluster_of(sizes);
        schedule.use_fast_network();
        (Self { schedule, time: 10, logs: vec![(0, 0); nodes.len()] }, nodes)
    }

    /// Adds a term in which `leader` receives requests and replicates its log only to `followers`.
    fn lead(&mut self, leader: NodeId, followers: &[NodeId], requests: u64) {
        let start = self.time;
        self.time += TERM;
        let mut others = self.schedule.peers(leader);
        others.retain(|node| !followers.contains(node));
        self.schedule.drop_messages(start..self.time, &[leader], &others, "append-entries");
        self.schedule.add(format!("{start} fire {leader} election"));
        for _ in 0..requests {
            let time = start + self.schedule.random_in(10..24);
            self.request(time, leader);
        }
        if self.schedule.chance(50) {
            self.schedule.add(format!("{} fire {leader} heartbeat", start + 36));
        }
        if self.can_win(leader) {
            self.append(leader, requests);
            for follower in followers {
                let log = self.logs[leader.index()].max(self.logs[follower.index()]);
                self.logs[follower.index()] = log;
            }
        }
    }

    /// Sometimes adds a term that gives all logs a common prefix.
    fn add_common_prefix(&mut self) {
        if self.schedule.chance(35) {
            let leader = self.schedule.node();
            let followers = self.schedule.peers(leader);
            self.lead(leader, &followers, 1);
        }
    }

    /// Ends the latest term with a request that arrives while a heartbeat is in flight. The new
    /// entry reaches no follower, so the replies to the heartbeat do not acknowledge it.
    fn race_request_with_heartbeat(&mut self, leader: NodeId) {
        let time = self.time - 12;
        let peers = self.schedule.peers(leader);
        self.schedule.add(format!("{time} fire {leader} heartbeat"));
        self.schedule.drop_messages(time + 1..self.time, &[leader], &peers, "append-entries");
        self.request(time, leader);
        if self.can_win(leader) {
            self.append(leader, 1);
        }
    }

    /// Delays the next term's messages of one kind by about this number of terms.
    fn delay(&mut self, from: &[NodeId], to: &[NodeId], kind: &str, terms: u64) {
        let delay = terms * TERM + self.schedule.random_in(0..25) - 10;
        self.schedule.delay_messages(self.time..self.time + TERM, (from, to), kind, delay);
    }

    fn request(&mut self, time: u64, node: NodeId) {
        if let Some(client) = self.schedule.new_client() {
            let operation = self.schedule.operation();
            self.schedule.add(format!("{time} {client} {node} {operation}"));
        }
    }

    fn append(&mut self, leader: NodeId, entries: u64) {
        if entries > 0 {
            let log = &mut self.logs[leader.index()];
            *log = (self.time, log.1 + entries);
        }
    }

    fn can_win(&self, candidate: NodeId) -> bool {
        let voters = self.logs.iter().filter(|log| **log <= self.logs[candidate.index()]);
        voters.count() > self.logs.len() / 2
    }

    fn viable_candidate(&mut self) -> NodeId {
        let mut candidates = self.schedule.nodes();
        candidates.retain(|node| self.can_win(*node));
        self.schedule.pick(&candidates)
    }

    fn add_random_term(&mut self) {
        let leader =
            if self.schedule.chance(80) { self.viable_candidate() } else { self.schedule.node() };
        let peers = self.schedule.peers(leader);
        // The interesting cases are a bare majority, and one node less.
        let needed = self.logs.len() / 2;
        let count = self.schedule.pick(&[0, needed - 1, needed, needed, peers.len()]);
        let (followers, others) = peers.split_at(count);
        let terms = self.schedule.random_in(1..3);
        let period = self.time..self.time + TERM;
        match self.schedule.random_in(0..9) {
            0 => self.delay(followers, &[leader], "append-entries-reply", terms),
            1 | 2 => self.delay(&[leader], others, "append-entries", terms),
            3 => self.delay(&[leader], &peers[needed..], "request-vote", terms),
            4 => self.schedule.drop_messages(period, &[leader], &peers[needed..], "request-vote"),
            5 => self.schedule.duplicate_messages_during(period),
            _ => {}
        }
        let requests = self.schedule.pick(&[0, 1, 1, 2, 3]);
        self.lead(leader, followers, requests);
        if self.schedule.chance(30) {
            self.race_request_with_heartbeat(leader);
        }
        if self.schedule.chance(15) {
            let node = self.schedule.node();
            self.request(self.time - 15, node);
        }
        if self.schedule.chance(25) {
            let time = self.time - self.schedule.random_in(3..35);
            self.schedule.restart_some(time);
        }
    }

    /// Adds a term without faults, in which all nodes must converge.
    fn finish(mut self) {
        let leader = self.viable_candidate();
        let followers = self.schedule.peers(leader);
        self.lead(leader, &followers, 1);
    }
}

pub(super) fn random_terms(schedule: &mut Schedule) {
    let (mut terms, _) = Terms::new(schedule, &[3, 3, 3, 3, 4, 5]);
    for _ in 0..terms.schedule.random_in(2..6) {
        terms.add_random_term();
    }
    terms.finish();
}

/// Two leaders each replicate entries to a minority. One of them then leads again, as in Figure 8
/// of the Raft paper.
pub(super) fn divergent_logs(schedule: &mut Schedule) {
    let (mut terms, nodes) = Terms::new(schedule, &[3, 3, 3, 4, 5]);
    terms.add_common_prefix();
    let first = nodes[0];
    let second = nodes[nodes.len() - 1];
    let requests = terms.schedule.random_in(1..4);
    terms.lead(first, &nodes[1..(nodes.len() - 1) / 2], requests);
    let requests = terms.schedule.pick(&[0, 1, 1, 2]);
    terms.lead(second, &[], requests);
    let leader = terms.schedule.pick(&[first, first, second]);
    let followers: Vec<_> = nodes.iter().copied().filter(|node| *node != leader).collect();
    let requests = terms.schedule.pick(&[0, 0, 0, 1]);
    terms.lead(leader, &followers[..nodes.len() / 2], requests);
    if terms.schedule.chance(60) {
        terms.race_request_with_heartbeat(leader);
    }
    terms.finish();
}

/// A node leads twice, and its log is overwritten in between. It reaches a different minority each
/// time, and the replies from its first term may arrive during its second term.
pub(super) fn repeated_leadership(schedule: &mut Schedule) {
    let (mut terms, nodes) = Terms::new(schedule, &[5]);
    terms.add_common_prefix();
    let leader = nodes[0];
    if terms.schedule.chance(50) {
        terms.delay(&nodes[1..2], &[leader], "append-entries-reply", 2);
    }
    let requests = terms.schedule.random_in(2..5);
    terms.lead(leader, &nodes[1..2], requests);
    let count = terms.schedule.pick(&[1, 2, 3]);
    terms.lead(nodes[2], &[leader, nodes[3], nodes[4]][..count], 1);
    let follower = terms.schedule.pick(&nodes[2..]);
    let requests = terms.schedule.random_in(1..3);
    terms.lead(leader, &[follower], requests);
    terms.finish();
}

/// An entry is committed on a bare majority, and elections follow before the followers learn of the
/// commit. Some candidates lack the entry, and some nodes restart.
pub(super) fn elections_after_commit(schedule: &mut Schedule) {
    let (mut terms, nodes) = Terms::new(schedule, &[3, 3, 3, 4, 5]);
    let leader = nodes[0];
    let requests = terms.schedule.random_in(0..3);
    terms.lead(leader, &nodes[1..], requests);
    let time = terms.time - 15;
    let minority = &nodes[nodes.len() / 2 + 1..];
    terms.schedule.drop_messages(time..terms.time, &[leader], minority, "append-entries");
    terms.request(time, leader);
    for _ in 0..2 {
        if terms.schedule.chance(30) {
            terms.schedule.restart_some(terms.time - 3);
        }
        let candidate = terms.schedule.pick(&nodes[1..]);
        terms.lead(candidate, &[], 0);
    }
    terms.finish();
}

/// A read reaches the old leader after a new leader has committed a write. Delayed replies to an
/// earlier heartbeat then suggest that the old leader still has a majority. The new leader may also
/// receive a read before it knows the commit index.
pub(super) fn reads_during_failover(schedule: &mut Schedule) {
    let nodes = schedule.cluster_of(&[3, 3, 4, 5]);
    let (minority, majority) = nodes.split_at((nodes.len() - 1) / 2);
    let old = minority[0];
    let new = majority[0];
    schedule.use_fast_network();
    schedule.add(format!("10 fire {old} election"));
    schedule.add(format!("30 X {old} S1"));
    if schedule.chance(70) {
        let delay = schedule.random_in(70..130);
        schedule.delay_messages(50..60, (majority, &[old]), "append-entries-reply", delay);
        schedule.add(format!("50 fire {old} heartbeat"));
    }
    let links = format!("{}-{}", group(majority), group(minority));
    schedule.add(format!("60 drop every {links}; 200 clear {links}"));
    schedule.add(format!("60 fire {new} election"));
    let time = schedule.random_in(64..80);
    schedule.add(format!("{time} Z {new} G"));
    let write = schedule.pick(&["S2", "A1", "C1_2", "D"]);
    schedule.add(format!("90 Y {new} {write}"));
    let probe = schedule.pick(&["G", "G", "G", "C2_3", "S1"]);
    let node = schedule.pick(minority);
    schedule.add(format!("120 X {node} {probe}"));
    schedule.add(format!("150 Y {new} G"));
    if schedule.chance(30) {
        schedule.duplicate_messages_during(120..150);
    }
}

/// A random operation is sent twice. Other clients use the key in between, and the cluster may
/// restart or change its leader.
pub(super) fn retried_operations(schedule: &mut Schedule) {
    let nodes = schedule.cluster_of(&[3, 3, 3, 4]);
    let first = nodes[0];
    let second = schedule.pick(&nodes[..2]);
    schedule.use_fast_network();
    schedule.add(format!("10 fire {first} election"));
    if schedule.chance(80) {
        let client = schedule.pick(&["X", "Y"]);
        schedule.add(format!("30 ask {client} {first} S1"));
    }
    let operation = schedule.pick(&["S2", "S0", "A1", "C1_2", "C2_3", "D", "G"]);
    let request = format!("60 ask X {first} {operation}");
    if schedule.chance(65) {
        let lost_replies = "60 drop every any-X reply; 190 clear any-X reply";
        schedule.add(format!("{lost_replies}; {request}; 190 retry X {second}"));
    } else {
        schedule.add(format!("60 hold next X-{first} request 130; {request}; 61 retry X {first}"));
        let operation = schedule.operation();
        let key = schedule.pick(&["x", "y"]);
        schedule.add(format!("85 ask X {first} {operation} {key}"));
    }
    for client in ["Y", "Z"] {
        let operation = schedule.operation();
        let time = schedule.random_in(70..110);
        schedule.add(format!("{time} ask {client} {first} {operation}"));
    }
    if schedule.chance(35) {
        schedule.restart_some(140);
    }
    if schedule.chance(30) {
        schedule.add(format!("145 fire {} election", nodes[2]));
    }
    schedule.add(format!("165 fire {second} election"));
    schedule.add(format!("230 ask Y {second} G"));
}

/// A client completes several requests. Delayed copies of them then arrive in a random order.
pub(super) fn replayed_requests(schedule: &mut Schedule) {
    let [leader, _, _] = schedule.cluster();
    schedule.use_fast_network();
    schedule.add(format!("10 fire {leader} election"));
    for index in 1..schedule.random_in(3..5) {
        let time = 30 * index;
        let delay = schedule.random_in(100..170) - time;
        let operation = schedule.pick(&["A1", "A2", "S1", "C1_3", "D"]);
        let hold = format!("{time} hold next X-{leader} request {delay}");
        let retry = format!("{} retry X {leader}", time + 1);
        schedule.add(format!("{hold}; {time} ask X {leader} {operation}; {retry}"));
    }
    schedule.add(format!("110 ask Y {leader} A10"));
    schedule.add(format!("200 ask Y {leader} G"));
}

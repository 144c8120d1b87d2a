//! The state and event handlers of a Raft server.

use std::collections::BTreeSet;

use quorate_core::{StableHash, majority};

/// A server's ID.
pub(super) type ServerId = u8;

/// A value to broadcast. Each server broadcasts its own ID.
pub(super) type Payload = u8;

/// A log entry.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub(super) struct Entry {
    term: u32,
    pub(super) payload: Payload,
}

/// The body of a message. The model checker explores deliveries in the order of the derived `Ord`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub(super) enum Body {
    VoteRequest {
        term: u32,
        log_length: u32,
        log_term: u32,
    },
    VoteResponse {
        term: u32,
        granted: bool,
    },
    LogRequest {
        term: u32,
        prefix_length: u32,
        prefix_term: u32,
        committed: u32,
        suffix: Vec<Entry>,
    },
    LogResponse {
        term: u32,
        acknowledged: u32,
        success: bool,
    },
    Broadcast(Payload),
}

/// A message in flight.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub(super) struct Message {
    pub(super) from: ServerId,
    pub(super) to: ServerId,
    pub(super) body: Body,
}

#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub(super) enum Role {
    Follower,
    Candidate,
    Leader,
}

/// The timers, ordered by timer code.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub(super) enum Timer {
    Replication,
    Election,
}

/// A server.
#[derive(Clone, StableHash, Debug)]
pub(super) struct Server {
    pub(super) state: ServerState,
    pub(super) timers: BTreeSet<Timer>,
    /// Broadcasts buffered until a leader is known.
    buffered_payloads: Vec<Payload>,
}

/// A server's state. After a crash, the checker can still read it until the server restarts.
#[derive(Clone, StableHash, Debug)]
pub(super) struct ServerState {
    id: ServerId,
    pub(super) down: bool,
    pub(super) term: u32,
    voted_for: Option<ServerId>,
    pub(super) log: Vec<Entry>,
    pub(super) committed: u32,
    pub(super) role: Role,
    leader: Option<ServerId>,
    votes: BTreeSet<ServerId>,
    /// The length of the log prefix sent to each server. `acked_lengths` stores the length that
    /// each server has acknowledged.
    sent_lengths: Vec<u32>,
    acked_lengths: Vec<u32>,
}

/// The messages that a server sends in one step.
pub(super) type Outbox = Vec<Message>;

impl Server {
    /// Returns a new server and the initial broadcast request that the server sends to itself.
    pub(super) fn start(id: ServerId, servers: usize) -> (Self, Message) {
        let state = ServerState {
            id,
            down: false,
            term: 0,
            voted_for: None,
            log: Vec::new(),
            committed: 0,
            role: Role::Follower,
            leader: None,
            votes: BTreeSet::new(),
            sent_lengths: vec![0; servers],
            acked_lengths: vec![0; servers],
        };
        let timers = BTreeSet::from([Timer::Replication, Timer::Election]);
        let server = Self { state, timers, buffered_payloads: Vec::new() };
        (server, Message { from: id, to: id, body: Body::Broadcast(id) })
    }

    /// Marks the server as down. Its state can be inspected until it restarts.
    pub(super) fn crash(&mut self) {
        self.state.down = true;
        self.timers.clear();
    }

    /// Handles a message.
    pub(super) fn on_message(&mut self, message: &Message, outbox: &mut Outbox) {
        let from = message.from;
        match &message.body {
            Body::VoteRequest { term, log_length, log_term } => {
                self.on_vote_request(from, *term, (*log_term, *log_length), outbox);
            }
            Body::VoteResponse { term, granted } => {
                self.on_vote_response(from, *term, *granted, outbox);
            }
            Body::LogRequest { term, prefix_length, prefix_term, committed, suffix } => {
                self.follow_leader(from, *term);
                let log_matches = self.state.log.len() >= *prefix_length as usize
                    && (*prefix_length == 0 || self.term_at(*prefix_length) == *prefix_term);
                let success = *term == self.state.term && log_matches;
                let mut acknowledged = 0;
                if success {
                    self.append(*prefix_length as usize, *committed, suffix);
                    acknowledged = prefix_length + suffix.len() as u32;
                }
                let term = self.state.term;
                self.send(from, Body::LogResponse { term, acknowledged, success }, outbox);
            }
            Body::LogResponse { term, acknowledged, success } => {
                self.on_log_response(from, *term, *acknowledged, *success, outbox);
            }
            Body::Broadcast(payload) => self.broadcast(*payload, outbox),
        }
    }

    /// Handles the election timeout.
    pub(super) fn start_election(&mut self, outbox: &mut Outbox) {
        self.timers.remove(&Timer::Election);
        if self.state.role == Role::Leader {
            return;
        }
        self.state.term += 1;
        self.state.voted_for = Some(self.state.id);
        self.state.role = Role::Candidate;
        self.state.votes = BTreeSet::from([self.state.id]);
        let (log_term, log_length) = self.last_term_and_length();
        let body = Body::VoteRequest { term: self.state.term, log_length, log_term };
        for to in self.peers() {
            self.send(to, body.clone(), outbox);
        }
    }

    /// Handles the replication timeout.
    pub(super) fn on_replication_timeout(&mut self, outbox: &mut Outbox) {
        self.timers.remove(&Timer::Replication);
        if self.state.role == Role::Leader {
            self.replicate(outbox);
        }
    }

    fn send(&self, to: ServerId, body: Body, outbox: &mut Outbox) {
        outbox.push(Message { from: self.state.id, to, body });
    }

    fn peers(&self) -> impl Iterator<Item = ServerId> + use<> {
        let id = self.state.id;
        (0..self.state.sent_lengths.len() as ServerId).filter(move |other| *other != id)
    }

    /// Returns the term of the last log entry and the length of the log.
    fn last_term_and_length(&self) -> (u32, u32) {
        (self.state.log.last().map_or(0, |entry| entry.term), self.state.log.len() as u32)
    }

    /// Returns the term at a 1-based log index, or 0 if there is no such entry.
    fn term_at(&self, position: u32) -> u32 {
        let entry = (position as usize).checked_sub(1).and_then(|index| self.state.log.get(index));
        entry.map_or(0, |entry| entry.term)
    }

    fn on_vote_request(
        &mut self,
        from: ServerId,
        term: u32,
        candidate_log: (u32, u32),
        outbox: &mut Outbox,
    ) {
        if term > self.state.term {
            (self.state.term, self.state.role, self.state.voted_for) = (term, Role::Follower, None);
        }
        let granted = term == self.state.term
            && candidate_log >= self.last_term_and_length()
            && self.state.voted_for.is_none_or(|id| id == from);
        if granted {
            self.state.voted_for = Some(from);
        }
        self.send(from, Body::VoteResponse { term: self.state.term, granted }, outbox);
    }

    fn on_vote_response(&mut self, from: ServerId, term: u32, granted: bool, outbox: &mut Outbox) {
        if self.state.role != Role::Candidate || term != self.state.term || !granted {
            self.step_down(term);
            return;
        }
        self.state.votes.insert(from);
        if self.state.votes.len() < majority(self.state.sent_lengths.len()) {
            return;
        }
        self.state.role = Role::Leader;
        self.state.leader = Some(self.state.id);
        for payload in std::mem::take(&mut self.buffered_payloads) {
            self.send(self.state.id, Body::Broadcast(payload), outbox);
        }
        for other in self.peers() {
            self.state.sent_lengths[usize::from(other)] = self.state.log.len() as u32;
            self.state.acked_lengths[usize::from(other)] = 0;
        }
        self.replicate(outbox);
    }

    /// Steps down if `term` is higher than the current term.
    fn step_down(&mut self, term: u32) {
        if term > self.state.term {
            (self.state.term, self.state.role, self.state.voted_for) = (term, Role::Follower, None);
            self.timers.insert(Timer::Election);
        }
    }

    /// Becomes a follower of `leader`, unless `term` is older than the current term.
    fn follow_leader(&mut self, leader: ServerId, term: u32) {
        if term > self.state.term {
            (self.state.term, self.state.voted_for) = (term, None);
        }
        if term == self.state.term {
            (self.state.role, self.state.leader) = (Role::Follower, Some(leader));
            self.timers.insert(Timer::Election);
        }
    }

    fn append(&mut self, prefix_length: usize, committed: u32, suffix: &[Entry]) {
        let common = self.state.log.len().min(prefix_length + suffix.len());
        if common > prefix_length
            && self.state.log[common - 1].term != suffix[common - 1 - prefix_length].term
        {
            self.state.log.truncate(prefix_length);
        }
        let already_present = self.state.log.len() - prefix_length;
        self.state.log.extend(suffix.iter().skip(already_present));
        self.state.committed = self.state.committed.max(committed);
    }

    fn on_log_response(
        &mut self,
        from: ServerId,
        term: u32,
        acked_length: u32,
        success: bool,
        outbox: &mut Outbox,
    ) {
        if term != self.state.term || self.state.role != Role::Leader {
            self.step_down(term);
            return;
        }
        let other = usize::from(from);
        if success && acked_length >= self.state.acked_lengths[other] {
            self.state.sent_lengths[other] = acked_length;
            self.state.acked_lengths[other] = acked_length;
            self.commit();
        } else if self.state.sent_lengths[other] > 0 {
            self.state.sent_lengths[other] -= 1;
            self.replicate_to(from, outbox);
        }
    }

    /// Commits the longest log prefix that is replicated on a majority, provided that the prefix
    /// ends with an entry from the current term.
    fn commit(&mut self) {
        let servers = self.state.sent_lengths.len();
        let has_majority = |length: &u32| {
            let replicas =
                self.state.acked_lengths.iter().filter(|acked_length| *acked_length >= length);
            replicas.count() >= majority(servers)
        };
        let commit_length =
            (self.state.committed + 1..=self.state.log.len() as u32).rev().find(has_majority);
        if let Some(commit_length) =
            commit_length.filter(|commit_length| self.term_at(*commit_length) == self.state.term)
        {
            self.state.committed = commit_length;
        }
    }

    fn broadcast(&mut self, payload: Payload, outbox: &mut Outbox) {
        match (self.state.role, self.state.leader) {
            (Role::Leader, _) => {
                self.state.log.push(Entry { term: self.state.term, payload });
                self.state.acked_lengths[usize::from(self.state.id)] = self.state.log.len() as u32;
                self.replicate(outbox);
            }
            (_, None) => self.buffered_payloads.push(payload),
            (_, Some(leader)) => self.send(leader, Body::Broadcast(payload), outbox),
        }
    }

    fn replicate(&self, outbox: &mut Outbox) {
        for to in self.peers() {
            self.replicate_to(to, outbox);
        }
    }

    fn replicate_to(&self, to: ServerId, outbox: &mut Outbox) {
        let prefix_length = self.state.sent_lengths[usize::from(to)];
        let body = Body::LogRequest {
            term: self.state.term,
            prefix_length,
            prefix_term: self.term_at(prefix_length),
            committed: self.state.committed,
            suffix: self.state.log.get(prefix_length as usize..).unwrap_or_default().to_vec(),
        };
        self.send(to, body, outbox);
    }
}

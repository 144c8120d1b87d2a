//! A Raft server: its state, and its message and timer handlers.

use std::collections::BTreeSet;

use quorate_proto::majority;

/// A server's ID.
pub(super) type Name = u8;

/// A value to broadcast. Each server broadcasts its own ID.
pub(super) type Payload = u8;

/// A log entry.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(super) struct Entry {
    term: u32,
    pub(super) payload: Payload,
}

/// The content of a message. The derived ordering determines the order in which deliveries are
/// explored.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(super) enum Body {
    VoteRequest { term: u32, log_length: u32, log_term: u32 },
    VoteResponse { term: u32, granted: bool },
    LogRequest { term: u32, prefix: u32, prefix_term: u32, committed: u32, suffix: Vec<Entry> },
    LogResponse { term: u32, acknowledged: u32, success: bool },
    Broadcast(Payload),
}

/// A message in flight.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(super) struct Message {
    pub(super) from: Name,
    pub(super) to: Name,
    pub(super) body: Body,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum Role {
    Follower,
    Candidate,
    Leader,
}

/// The timers, ordered by timer code.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(super) enum Timer {
    Replication,
    Election,
}

/// A server.
#[derive(Clone, Hash, Debug)]
pub(super) struct Server {
    pub(super) state: ServerState,
    pub(super) timers: BTreeSet<Timer>,
    /// Broadcasts buffered until a leader is known.
    buffered: Vec<Payload>,
}

/// A server's state. It stays visible to the checker after a crash, until the restart.
#[derive(Clone, Hash, Debug)]
pub(super) struct ServerState {
    name: Name,
    pub(super) down: bool,
    pub(super) term: u32,
    voted_for: Option<Name>,
    pub(super) log: Vec<Entry>,
    pub(super) committed: u32,
    pub(super) role: Role,
    leader: Option<Name>,
    votes: BTreeSet<Name>,
    /// For each server, the length of the log prefix that was sent to it. `acknowledged` is the
    /// length that each server has acknowledged.
    sent: Vec<u32>,
    acknowledged: Vec<u32>,
}

/// The messages that a server sends in one step.
pub(super) type Outbox = Vec<Message>;

impl Server {
    /// Returns a new server and its initial broadcast request, addressed to itself.
    pub(super) fn start(name: Name, servers: usize) -> (Self, Message) {
        let state = ServerState {
            name,
            down: false,
            term: 0,
            voted_for: None,
            log: Vec::new(),
            committed: 0,
            role: Role::Follower,
            leader: None,
            votes: BTreeSet::new(),
            sent: vec![0; servers],
            acknowledged: vec![0; servers],
        };
        let timers = BTreeSet::from([Timer::Replication, Timer::Election]);
        let server = Self { state, timers, buffered: Vec::new() };
        (server, Message { from: name, to: name, body: Body::Broadcast(name) })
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
            Body::LogRequest { term, prefix, prefix_term, committed, suffix } => {
                self.follow_leader(from, *term);
                let log_matches = self.state.log.len() >= *prefix as usize
                    && (*prefix == 0 || self.term_at(*prefix) == *prefix_term);
                let success = *term == self.state.term && log_matches;
                let mut acknowledged = 0;
                if success {
                    self.append(*prefix as usize, *committed, suffix);
                    acknowledged = prefix + suffix.len() as u32;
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
        self.state.voted_for = Some(self.state.name);
        self.state.role = Role::Candidate;
        self.state.votes = BTreeSet::from([self.state.name]);
        let (log_term, log_length) = self.last_term_and_length();
        let body = Body::VoteRequest { term: self.state.term, log_length, log_term };
        for to in self.others() {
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

    fn send(&self, to: Name, body: Body, outbox: &mut Outbox) {
        outbox.push(Message { from: self.state.name, to, body });
    }

    fn others(&self) -> impl Iterator<Item = Name> + use<> {
        let name = self.state.name;
        (0..self.state.sent.len() as Name).filter(move |other| *other != name)
    }

    /// Returns the last log term and the log length.
    fn last_term_and_length(&self) -> (u32, u32) {
        (self.state.log.last().map_or(0, |entry| entry.term), self.state.log.len() as u32)
    }

    /// Returns the term at a 1-based log index, or 0 if there is no such entry.
    fn term_at(&self, position: u32) -> u32 {
        let entry = (position as usize).checked_sub(1).and_then(|index| self.state.log.get(index));
        entry.map_or(0, |entry| entry.term)
    }

    fn on_vote_request(&mut self, from: Name, term: u32, log: (u32, u32), outbox: &mut Outbox) {
        if term > self.state.term {
            (self.state.term, self.state.role, self.state.voted_for) = (term, Role::Follower, None);
        }
        let granted = term == self.state.term
            && log >= self.last_term_and_length()
            && self.state.voted_for.is_none_or(|name| name == from);
        if granted {
            self.state.voted_for = Some(from);
        }
        self.send(from, Body::VoteResponse { term: self.state.term, granted }, outbox);
    }

    fn on_vote_response(&mut self, from: Name, term: u32, granted: bool, outbox: &mut Outbox) {
        if self.state.role != Role::Candidate || term != self.state.term || !granted {
            self.step_down(term);
            return;
        }
        self.state.votes.insert(from);
        if self.state.votes.len() < majority(self.state.sent.len()) {
            return;
        }
        self.state.role = Role::Leader;
        self.state.leader = Some(self.state.name);
        for payload in std::mem::take(&mut self.buffered) {
            self.send(self.state.name, Body::Broadcast(payload), outbox);
        }
        for other in self.others() {
            self.state.sent[usize::from(other)] = self.state.log.len() as u32;
            self.state.acknowledged[usize::from(other)] = 0;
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
    fn follow_leader(&mut self, leader: Name, term: u32) {
        if term > self.state.term {
            (self.state.term, self.state.voted_for) = (term, None);
        }
        if term == self.state.term {
            (self.state.role, self.state.leader) = (Role::Follower, Some(leader));
            self.timers.insert(Timer::Election);
        }
    }

    fn append(&mut self, prefix: usize, committed: u32, suffix: &[Entry]) {
        let common = self.state.log.len().min(prefix + suffix.len());
        if common > prefix && self.state.log[common - 1].term != suffix[common - 1 - prefix].term {
            self.state.log.truncate(prefix);
        }
        let already_present = self.state.log.len() - prefix;
        self.state.log.extend(suffix.iter().skip(already_present));
        self.state.committed = self.state.committed.max(committed);
    }

    fn on_log_response(
        &mut self,
        from: Name,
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
        if success && acked_length >= self.state.acknowledged[other] {
            self.state.sent[other] = acked_length;
            self.state.acknowledged[other] = acked_length;
            self.commit();
        } else if self.state.sent[other] > 0 {
            self.state.sent[other] -= 1;
            self.replicate_to(from, outbox);
        }
    }

    /// Commits the longest log prefix that is replicated on a majority, if its last entry is from
    /// the current term.
    fn commit(&mut self) {
        let servers = self.state.sent.len();
        let has_majority = |length: &u32| {
            let replicas =
                self.state.acknowledged.iter().filter(|acked_length| *acked_length >= length);
            replicas.count() >= majority(servers)
        };
        let ready =
            (self.state.committed + 1..=self.state.log.len() as u32).rev().find(has_majority);
        if let Some(ready) = ready.filter(|ready| self.term_at(*ready) == self.state.term) {
            self.state.committed = ready;
        }
    }

    fn broadcast(&mut self, payload: Payload, outbox: &mut Outbox) {
        match (self.state.role, self.state.leader) {
            (Role::Leader, _) => {
                self.state.log.push(Entry { term: self.state.term, payload });
                self.state.acknowledged[usize::from(self.state.name)] = self.state.log.len() as u32;
                self.replicate(outbox);
            }
            (_, None) => self.buffered.push(payload),
            (_, Some(leader)) => self.send(leader, Body::Broadcast(payload), outbox),
        }
    }

    fn replicate(&self, outbox: &mut Outbox) {
        for to in self.others() {
            self.replicate_to(to, outbox);
        }
    }

    fn replicate_to(&self, to: Name, outbox: &mut Outbox) {
        let prefix = self.state.sent[usize::from(to)];
        let body = Body::LogRequest {
            term: self.state.term,
            prefix,
            prefix_term: self.term_at(prefix),
            committed: self.state.committed,
            suffix: self.state.log.get(prefix as usize..).unwrap_or_default().to_vec(),
        };
        self.send(to, body, outbox);
    }
}

//! Raft as total order broadcast, told as in Kleppmann's lectures (*Distributed Systems*,
//! Cambridge, 2021), in the version of crate `stateright`'s example: every server wants one message
//! of its own in everybody's log; any timer may expire at any time, and a minority may be down,
//! having forgotten everything.
//!
//! That servers forget their terms and votes is no Raft: as soon as one may go down, nothing is
//! promised. The model is here for its number of states, and that number has a story. The search
//! that was published with the example knows states by fingerprints, and its fingerprints
//!
//! - leave out what a server keeps for a leader to come;
//! - string the running timers of all servers together without saying where one server's end and
//!   the next one's begin, so that "both of the first, none of the second" and "one of the first,
//!   the other of the second" may be the same.
//!
//! States that differ by nothing else are taken for one, the first one met goes on, and some that
//! follow from the others are never seen: at a depth of six, 4,461 of 5,332. To come to the same
//! numbers, this model does the same, unless `exact` is set, and offers its steps in the same
//! order: letters, timers, crashes and recoveries, each by their contents. The numbers are those of
//! a search breadth first, on one thread.

use std::collections::BTreeSet;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use quorate_proto::{Meta, Parameters, Property, Report};

use crate::board::Spec;
use crate::meta::{TIMERS, describe, require, size};

mod server;

use server::{Message, Name, Outbox, Role, Server, Timer};

quorate_proto::phrases! {
    TITLE = "Raft as total order broadcast", "Raft 全序广播";
    SERVERS = "servers", "服务器";
    DOWN = "servers down at one time", "同时停机的服务器";
    EXACT = "states are told apart by all they hold", "按全部内容区分状态";
}

quorate_proto::properties! {
    ELECTION_SAFETY = always "ElectionSafety" from "Raft, Figure 3":
        "unless servers forget, a term has one leader",
        "若服务器不失忆，每个任期至多一个领导者";
    STATE_MACHINE_SAFETY = always "StateMachineSafety" from "Raft, Figure 3":
        "unless servers forget, all deliver the same messages in the same order",
        "若服务器不失忆，各服务器按相同顺序交付相同消息";
    ELECTION_LIVENESS = sometimes "ElectionLiveness" from "crate stateright 0.31":
        "a leader is elected",
        "选出了领导者";
    LOG_LIVENESS = sometimes "LogLiveness" from "crate stateright 0.31":
        "a message is committed",
        "有消息已提交";
}

/// The state of the whole cluster.
#[derive(Clone, Debug)]
pub struct RaftBroadcast {
    /// True if all of it tells it apart.
    exact: bool,
    servers: Vec<Rc<Server>>,
    /// Letters under way, in their order.
    messages: Vec<Rc<Message>>,
}

impl Hash for RaftBroadcast {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.messages.hash(hasher);
        if self.exact {
            self.servers.hash(hasher);
            return;
        }
        self.servers.iter().for_each(|server| server.memory.hash(hasher));
        let timers = self.servers.iter().flat_map(|server| &server.timers);
        timers.for_each(|timer| timer.hash(hasher));
    }
}

static META: Meta = describe(
    "raft-broadcast",
    &TITLE,
    &[
        size("servers", &SERVERS, 1..=5, 3),
        size("down", &DOWN, 0..=2, 1),
        size("exact", &EXACT, 0..=1, 0),
    ],
    &[],
    TIMERS,
    &[
        "Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm, ATC 2014",
        "Kleppmann: Distributed Systems, lecture notes, University of Cambridge, 2021",
        "crate stateright 0.31: examples/raft",
    ],
);

const EXACT_POSITION: usize = 2;

/// True if states are told apart by all that they hold.
#[must_use]
pub fn is_exact(parameters: &Parameters) -> bool {
    parameters.get(EXACT_POSITION) == 1
}

impl Spec for RaftBroadcast {
    const META: &'static Meta = &META;
    const PROPERTIES: &'static [Property] = PROPERTIES;

    fn first(_: u32, size: &dyn Fn(usize) -> u32) -> Self {
        let servers = size(0) as usize;
        let exact = size(EXACT_POSITION) == 1;
        let mut first = Self { exact, servers: Vec::new(), messages: Vec::new() };
        for name in 0..servers {
            let (server, message) = Server::start(name as Name, servers);
            first.servers.push(Rc::new(server));
            first.post(message);
        }
        first
    }

    fn judge(&self, size: &dyn Fn(usize) -> u32, report: &mut Report) {
        // Servers that may go down may also forget.
        let remembering = if size(1) > 0 { &[][..] } else { &self.servers };
        let mut terms = BTreeSet::new();
        let mut leaders = remembering.iter().filter(|it| it.memory.role == Role::Leader);
        require(ELECTION_SAFETY, leaders.all(|it| terms.insert(it.memory.term)), report);
        let delivered = |server: &'_ Rc<Server>| {
            let log = server.memory.log.iter().take(server.memory.committed as usize);
            log.map(|entry| entry.payload).collect::<Vec<_>>()
        };
        let longest = remembering.iter().map(delivered).max_by_key(Vec::len).unwrap_or_default();
        let is_same = remembering.iter().all(|server| longest.starts_with(&delivered(server)));
        require(STATE_MACHINE_SAFETY, is_same, report);
        if self.servers.iter().any(|server| server.memory.role == Role::Leader) {
            report.reached(ELECTION_LIVENESS);
        }
        if self.servers.iter().any(|server| server.memory.committed > 0) {
            report.reached(LOG_LIVENESS);
        }
    }

    fn next(&self, size: &dyn Fn(usize) -> u32) -> Vec<Self> {
        let mut next = Vec::new();
        self.deliveries(&mut next);
        self.timers(&mut next);
        self.crashes(size(1) as usize, &mut next);
        next
    }
}

impl RaftBroadcast {
    fn post(&mut self, message: Message) {
        let place = self.messages.partition_point(|other| **other < message);
        self.messages.insert(place, Rc::new(message));
    }

    /// The state after a step of one server.
    fn after(&self, name: usize, step: impl FnOnce(&mut Server, &mut Outbox)) -> Self {
        let mut after = self.clone();
        let mut outbox = Outbox::new();
        if let Some(server) = after.servers.get_mut(name) {
            step(Rc::make_mut(server), &mut outbox);
        }
        for message in outbox {
            after.post(message);
        }
        after
    }

    fn deliveries(&self, next: &mut Vec<Self>) {
        for (place, message) in self.messages.iter().enumerate() {
            let again = place > 0 && self.messages[place - 1] == *message;
            let to = usize::from(message.to);
            if again || self.servers.get(to).is_none_or(|server| server.memory.down) {
                continue;
            }
            let mut after = self.after(to, |server, outbox| server.on_message(message, outbox));
            if let Some(place) = after.messages.iter().position(|other| Rc::ptr_eq(other, message))
            {
                after.messages.remove(place);
            }
            next.push(after);
        }
    }

    fn timers(&self, next: &mut Vec<Self>) {
        for (name, server) in self.servers.iter().enumerate() {
            if server.timers.contains(&Timer::Election) {
                next.push(self.after(name, Server::start_election));
            }
            if server.timers.contains(&Timer::Replication) {
                next.push(self.after(name, Server::repeat));
            }
        }
    }

    fn crashes(&self, most: usize, next: &mut Vec<Self>) {
        let down = self.servers.iter().filter(|server| server.memory.down).count();
        for (name, _) in self.servers.iter().enumerate().filter(|(_, server)| !server.memory.down) {
            if down < most {
                next.push(self.after(name, |server, _| server.crash()));
            }
        }
        for (name, _) in self.servers.iter().enumerate().filter(|(_, server)| server.memory.down) {
            let servers = self.servers.len();
            next.push(self.after(name, |server, outbox| {
                let (fresh, message) = Server::start(name as Name, servers);
                *server = fresh;
                outbox.push(message);
            }));
        }
    }
}

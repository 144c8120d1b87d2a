//! Drives a Quorate cluster and its shadows through the same random schedule.

use std::collections::BTreeMap;

use quorate_bench::protocol;
use quorate_core::manual_cluster::{ManualCluster, QueuedMessage};
use quorate_core::{Command, Key, NodeId, Operation, RequestId, TimerKind as _};
use quorate_protocol_harness::ProtocolHarness;
use quorate_raft::{Message, Raft, Timer};
use quorate_simulator::{RandomStream, StreamId};

use super::shadow::{Difference, Observation, Shadow, encode, encode_entry};

const STEPS: usize = 250;
/// Each client sends one write, because a script's client waits for a response before it sends
/// another.
const CLIENTS: u16 = 8;

struct InFlight {
    queued: QueuedMessage,
    /// The message's name in a script, such as `A-B 3`.
    name: String,
    answers_stale_request: bool,
}

pub(super) struct Lockstep {
    pub(super) cluster: ManualCluster,
    shadows: Vec<Shadow>,
    random: RandomStream,
    in_flight: Vec<InFlight>,
    sent_per_link: BTreeMap<(NodeId, NodeId), u32>,
    proposals: u16,
    header: String,
    actions: Vec<String>,
}

impl Lockstep {
    pub(super) fn new(seed: u64, bug: Option<&str>) -> Self {
        let mut random = RandomStream::new(seed, StreamId::Faults);
        let servers = [2, 3, 3, 3, 4, 5][random.index(6)];
        let batch = [1, 2, 64][random.index(3)];
        let pipeline = [1, 8][random.index(2)];
        let bug = bug.map_or_default(|id| format!(" B{id}"));
        let header = format!(
            "raft nodes={servers} clients={CLIENTS} manual=1 batch={batch} pipeline={pipeline}{bug}"
        );
        let setup = ProtocolHarness(protocol("raft")).scenario(&header).setup;
        let mut cluster = ManualCluster::new(protocol("raft"), servers);
        cluster.parameters = setup.parameters;
        cluster.bugs = setup.bugs;
        cluster.start_all();
        Self {
            shadows: cluster.nodes().map(|server| Shadow::new(server, servers)).collect(),
            cluster,
            random,
            in_flight: Vec::new(),
            sent_per_link: BTreeMap::new(),
            proposals: 0,
            header,
            actions: Vec::new(),
        }
    }

    /// Runs the schedule, and stops with a description of the first mismatch.
    pub(super) fn run(&mut self) -> Result<(), String> {
        (0..STEPS).try_for_each(|_| self.step())
    }

    /// Returns a script that replays the steps so far.
    pub(super) fn script(&self) -> String {
        let actions = self.actions.iter().map(String::as_str).chain(["end"]);
        let lines = actions.zip(1..).map(|(action, step)| format!("{}ms {action}", step * 10));
        format!("{}\n{}", self.header, lines.collect::<Vec<_>>().join("\n"))
    }

    pub(super) fn differences(&self) -> impl Iterator<Item = Difference> {
        self.shadows.iter().flat_map(|shadow| shadow.differences.iter().copied())
    }

    fn step(&mut self) -> Result<(), String> {
        let server = self.random.node(self.shadows.len() as u16);
        let is_leader = self.role(server) == "leader";
        match self.random.below(100) {
            0..2 => self.restart(server),
            2..6 => self.fire_timer(server),
            6..14 if is_leader => self.fire_timer(server),
            14..28 if is_leader && self.proposals < CLIENTS => self.propose(server),
            _ if self.in_flight.is_empty() => self.fire_timer(server),
            28..38 => {
                let dropped = self.in_flight.remove(self.random.index(self.in_flight.len()));
                self.actions.push(format!("drop {}", dropped.name));
                Ok(())
            }
            _ => self.deliver(),
        }
    }

    fn restart(&mut self, server: NodeId) -> Result<(), String> {
        self.actions.extend([format!("crash {server}"), format!("start {server}")]);
        self.cluster.crash(server);
        self.cluster.start(server);
        self.compare(server, Shadow::restart)
    }

    fn fire_timer(&mut self, server: NodeId) -> Result<(), String> {
        if self.role(server) == "leader" {
            self.actions.push(format!("fire {server} heartbeat"));
            self.cluster.fire(server, Timer::Heartbeat.code());
            self.compare(server, Shadow::observe)
        } else {
            self.actions.push(format!("fire {server} election"));
            self.cluster.fire(server, Timer::Election.code());
            self.compare(server, Shadow::campaign)
        }
    }

    fn propose(&mut self, leader: NodeId) -> Result<(), String> {
        let client = NodeId::client(self.proposals);
        self.proposals += 1;
        let value = self.proposals.into();
        let id = RequestId { client, sequence: 1 };
        let command = Command { id, operation: Operation::Set { key: Key::X, value } };
        self.actions.push(format!("{client} {leader} S{value}"));
        self.actions.push(format!("deliver {client}-{leader} 1"));
        self.cluster.request(leader, &command);
        self.compare(leader, |shadow| shadow.propose(command))
    }

    /// Delivers a random message or, occasionally, a duplicate of it.
    fn deliver(&mut self) -> Result<(), String> {
        let index = self.random.index(self.in_flight.len());
        let flight = &self.in_flight[index];
        let QueuedMessage { from, to, message } = flight.queued.clone();
        let answers_stale_request = flight.answers_stale_request;
        if self.random.chance(10) {
            self.actions.push(format!("copy {}", flight.name));
            self.actions.push(format!("deliver {}_1", flight.name));
        } else {
            self.actions.push(format!("deliver {}", self.in_flight.remove(index).name));
        }
        self.cluster.deliver_direct(from, to, &message);
        let message = message.downcast::<Raft>().expect("a Raft message");
        let is_stale = self.shadows[to.index()].is_stale(message);
        let first_response = self.in_flight.len();
        self.compare(to, |shadow| shadow.receive(from, message, answers_stale_request))?;
        for response in &mut self.in_flight[first_response..] {
            response.answers_stale_request = is_stale;
        }
        Ok(())
    }

    /// Repeats a server's latest step on its shadow, and compares the results.
    fn compare(
        &mut self,
        server: NodeId,
        step: impl FnOnce(&mut Shadow) -> Observation,
    ) -> Result<(), String> {
        assert!(self.cluster.halts.is_empty(), "{server} halted:\n{}", self.script());
        let expected = step(&mut self.shadows[server.index()]);
        let actual = self.observe(server);
        if actual == expected {
            Ok(())
        } else {
            Err(format!("{server} differs\nQuorate: {actual:?}\nraft:    {expected:?}"))
        }
    }

    fn observe(&mut self, server: NodeId) -> Observation {
        let sent = self.send_queued_messages();
        let deliveries = self.cluster.deliveries[server.index()].drain(..);
        let applied = deliveries.map(|it| (it.slot, (it.epoch, encode(it.command())))).collect();
        let disk = self.cluster.typed_node::<Raft>(server).expect("a Raft server").durable();
        Observation {
            term: disk.current_term,
            voted_for: disk.voted_for,
            role: self.role(server),
            log: disk.log().iter().map(encode_entry).collect(),
            applied,
            sent,
        }
    }

    /// Puts the latest step's messages in flight, and returns those that are compared.
    fn send_queued_messages(&mut self) -> Vec<(NodeId, Message)> {
        let mut compared = Vec::new();
        for queued in self.cluster.queue.drain(..) {
            let message = queued.message.downcast::<Raft>().expect("a Raft message");
            if !matches!(message, Message::AppendEntries(_)) {
                compared.push((queued.to, message.clone()));
            }
            let sequence = self.sent_per_link.entry((queued.from, queued.to)).or_default();
            *sequence += 1;
            let name = format!("{}-{} {sequence}", queued.from, queued.to);
            self.in_flight.push(InFlight { queued, name, answers_stale_request: false });
        }
        compared
    }

    fn role(&self, server: NodeId) -> &'static str {
        self.cluster.processes()[server.index()].node.summary().expect("a running server").role.id
    }
}

//! Runs the `nwr` protocol with the paper's latency distributions.
//!
//! The simulator draws uniform delays per link, but the paper uses long-tailed distributions per
//! message type. This module therefore runs the nodes outside the simulator, with its own event
//! queue.

use quorate_core::manual_cluster::{ManualCluster, QueuedMessage};
use quorate_core::random::{Purpose, Random, below};
use quorate_core::{Command, Key, NodeId, Operation, OperationResult, Outcome, RequestId, fifo};

use super::latency::LatencyModel;
use crate::cluster::parameter_index;

pub(super) const PROTOCOL: &str = "nwr";

/// The number of replicas and the read and write quorum sizes.
#[derive(Clone, Copy)]
pub(super) struct Quorums {
    pub(super) n: u32,
    pub(super) r: u32,
    pub(super) w: u32,
}

struct InFlightMessage {
    arrives_at: f64,
    queued: QueuedMessage,
}

/// The response to a request.
pub(super) struct Reply {
    pub(super) has_value: bool,
    pub(super) milliseconds: f64,
}

/// A store with N replicas of one key and a separate coordinator. Read repair is disabled.
pub(super) struct Store {
    nodes: ManualCluster,
    coordinator: NodeId,
    latency: LatencyModel,
    /// The index of the `write` message kind in the protocol's metadata.
    write_kind: usize,
    random: Random,
    /// The messages in flight, sorted by arrival time.
    in_flight: Vec<InFlightMessage>,
    requests: u32,
    now: f64,
}

impl Store {
    pub(super) fn new(
        Quorums { n, r, w }: Quorums,
        latency: LatencyModel,
        seed: u64,
    ) -> Option<Self> {
        let protocol = quorate_catalog::find(PROTOCOL)?;
        let meta = protocol.meta();
        let mut nodes = ManualCluster::new(protocol, n as u16 + 1);
        for (id, value) in [("n", n), ("r", r), ("w", w), ("repair", 0)] {
            nodes.parameters.set(meta, parameter_index(meta, id), value);
        }
        nodes.start_all();
        Some(Self {
            nodes,
            coordinator: NodeId::new(n as u16),
            latency,
            write_kind: meta.message_kinds.iter().position(|kind| kind.id == "write")?,
            random: Random::new(seed),
            in_flight: Vec::new(),
            requests: 0,
            now: 0.0,
        })
    }

    /// Writes a new version that reaches only the fastest `replicas` replicas.
    pub(super) fn write(&mut self, replicas: u32) -> Option<Reply> {
        self.request(Operation::Set { key: Key::X, value: self.requests.into() });
        self.in_flight.truncate(replicas as usize);
        self.await_reply()
    }

    pub(super) fn read(&mut self) -> Option<Reply> {
        self.request(Operation::Get { key: Key::X });
        self.await_reply()
    }

    pub(super) fn wait(&mut self, milliseconds: f64) {
        let until = self.now + milliseconds;
        while self.in_flight.first().is_some_and(|message| message.arrives_at <= until) {
            self.deliver();
        }
        self.now = until;
    }

    fn request(&mut self, operation: Operation) {
        self.requests += 1;
        let id = RequestId { client: NodeId::client(0), sequence: self.requests };
        self.nodes.request(self.coordinator, &Command { id, operation });
        self.schedule_messages();
    }

    fn await_reply(&mut self) -> Option<Reply> {
        let started = self.now;
        while self.nodes.replies.is_empty() {
            self.deliver()?;
        }
        let (.., outcome) = self.nodes.replies.pop()?;
        let has_value = matches!(outcome, Outcome::Done(OperationResult::Value(Some(_))));
        Some(Reply { has_value, milliseconds: self.now - started })
    }

    fn deliver(&mut self) -> Option<()> {
        let InFlightMessage { arrives_at, queued } = fifo::take_first(&mut self.in_flight)?;
        self.now = arrives_at;
        self.nodes.deliver_direct(queued.from, queued.to, &queued.message);
        self.schedule_messages();
        Some(())
    }

    /// Samples a latency for each new message. The latency depends only on the seed, request,
    /// message kind and replica, and not on the time between the write and the read.
    fn schedule_messages(&mut self) {
        let (request, replicas) = (self.requests.into(), self.coordinator.code().into());
        let local_replica = below(self.random.draw(Purpose::Client, 0, 0, request), replicas);
        for queued in self.nodes.queue.drain(..) {
            let (kind, replica) = (queued.message.kind(), queued.from.min(queued.to).code());
            let LatencyModel { write, non_write, remote_delay, .. } = self.latency;
            let mixture = if kind == self.write_kind { write } else { non_write };
            let draw = self.random.draw(Purpose::Delay, kind as u32, replica.into(), request);
            let wan_delay = if u64::from(replica) == local_replica { 0.0 } else { remote_delay };
            let arrives_at = self.now + wan_delay + mixture.sample(draw);
            let index = self.in_flight.partition_point(|message| message.arrives_at <= arrives_at);
            self.in_flight.insert(index, InFlightMessage { arrives_at, queued });
        }
    }
}

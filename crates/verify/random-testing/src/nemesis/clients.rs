//! Client requests that test leader changes and stale replicas.

use quorate_core::{Key, NodeId, Operation, Outcome, Service};
use quorate_simulator::{Action, Event, EventKind, Packet, RandomStream, Trial, World};

use super::pick;
use super::trigger::{Observation, leaders};
use crate::operations::is_store_without_workload;

/// The minimum number of clients. With this many clients, at least one is usually idle.
const CLIENTS_MIN: u16 = 5;
/// The maximum number of requests in a run, not counting the reads that follow a write. Many more
/// requests can make a correct custom protocol exceed its operation limit.
const REQUESTS_MAX: u32 = 24;

/// Generates client requests in response to events. All probabilities are in percent.
#[derive(Default)]
pub(super) struct Clients {
    /// The probability of sending a write to a new leader. The write creates an entry that no other
    /// node has.
    write_after_election: u64,
    /// The probability of sending a write to a restarted node, which may have lost its record of
    /// earlier requests.
    write_after_restart: u64,
    /// The probability of a write just after a fault. The affected node misses this write.
    write_after_fault: u64,
    /// The probability of sending a request to the leader after it handles an event.
    request_at_leader: u64,
    /// The probability that a request to a leader or a fault target is a read.
    reads: u64,
    /// The probability of a read from another node just after a write completes. This exposes stale
    /// reads.
    read_after_write: u64,
    /// The probability of sending a request to a node just before a fault is injected there.
    request_before_fault: u64,
    /// Whether the write after a fault goes to a deposed leader, and not to the client's choice.
    targets_deposed_leaders: bool,
    /// Whether the protocol supports all workload operations rather than only `Set`.
    has_workload: bool,
    /// The number of writes so far. Each write has a different value.
    writes: i64,
    /// The number of requests so far.
    requests: u32,
}

impl Clients {
    pub(super) fn new(trial: &mut Trial, draws: &mut RandomStream) -> Self {
        let setup = &mut trial.setup;
        if setup.clients == 0 {
            return Self::default();
        }
        let meta = setup.protocol.meta();
        let has_workload = meta.service == Service::RequestResponse
            && meta.environment.request_interval > 0
            || is_store_without_workload(setup);
        if draws.chance(65) {
            setup.workload = 0;
        }
        setup.clients = setup.clients.max(CLIENTS_MIN);
        Self {
            write_after_election: pick(draws, &[0, 60, 60, 100, 100]),
            write_after_restart: pick(draws, &[0, 50]),
            write_after_fault: pick(draws, &[0, 50, 100]),
            request_at_leader: pick(draws, &[0, 0, 3, 10]),
            reads: if has_workload { pick(draws, &[0, 50, 100]) } else { 0 },
            read_after_write: if has_workload { pick(draws, &[0, 100, 100, 100, 100]) } else { 0 },
            request_before_fault: pick(draws, &[0, 50, 100, 100]),
            targets_deposed_leaders: false,
            has_workload,
            writes: 0,
            requests: 0,
        }
    }

    /// Saves the requests for the moments after faults. Each fault is then followed by a write to a
    /// deposed leader, if there is one, which conflicts with the writes of the current leader.
    pub(super) const fn target_deposed_leaders(&mut self) {
        self.targets_deposed_leaders = true;
        (self.write_after_election, self.write_after_fault, self.request_at_leader) = (100, 100, 0);
    }

    /// Returns the request to send after an event at a node, if any.
    pub(super) fn request_after(
        &mut self,
        observation: &Observation<'_>,
        world: &World,
        draws: &mut RandomStream,
    ) -> Option<Action> {
        let (percent, reads) = match observation.event.kind {
            _ if observation.becomes_leader => (self.write_after_election, 0),
            EventKind::Action(Action::Start(_)) => (self.write_after_restart, 0),
            _ if observation.is_at_leader => (self.request_at_leader, self.reads),
            _ => return None,
        };
        self.request(observation.node, (percent, reads), world, draws)
    }

    /// Optionally returns a request that keeps a node busy during an upcoming fault.
    pub(super) fn request_before(
        &mut self,
        node: NodeId,
        world: &World,
        draws: &mut RandomStream,
    ) -> Option<Action> {
        self.request(node, (self.request_before_fault, self.reads), world, draws)
    }

    fn request(
        &mut self,
        node: NodeId,
        (percent, reads): (u64, u64),
        world: &World,
        draws: &mut RandomStream,
    ) -> Option<Action> {
        let client = draws.chance(percent).then(|| self.next_client(world, draws))??;
        let operation = if draws.chance(reads) {
            Operation::Get { key: Key::X }
        } else {
            self.write(world, draws)
        };
        Some(Action::Request { client, to: Some(node), operation })
    }

    /// Optionally returns a write request if the event starts a fault.
    pub(super) fn write_on_fault(
        &mut self,
        event: &Event,
        world: &World,
        draws: &mut RandomStream,
    ) -> Option<Action> {
        let is_fault = matches!(
            event.kind,
            EventKind::Action(Action::Crash(_) | Action::Pause(_) | Action::Cut { .. })
        );
        let client = (is_fault && draws.chance(self.write_after_fault))
            .then(|| self.next_client(world, draws))??;
        let mut to = None;
        if self.targets_deposed_leaders {
            to = leaders(world).find(|node| Some(*node) != world.leader());
        }
        Some(Action::Request { client, to, operation: self.write(world, draws) })
    }

    /// Returns an idle client for the next request, unless the run has reached the request limit.
    fn next_client(&mut self, world: &World, draws: &mut RandomStream) -> Option<NodeId> {
        let client = idle_client(world, draws).filter(|_| self.requests < REQUESTS_MAX)?;
        self.requests += 1;
        Some(client)
    }

    /// Generates a random write. Deletes are generated only if the protocol's normal workload
    /// includes them.
    fn write(&mut self, world: &World, draws: &mut RandomStream) -> Operation {
        let setup = world.setup();
        let percent = match setup.protocol.meta().service {
            Service::FireAndForget => 40,
            Service::RequestResponse if setup.keys > 1 && self.has_workload => 20,
            _ => 0,
        };
        if draws.chance(percent) {
            return Operation::Delete { key: Key::X };
        }
        self.writes += 1;
        if is_store_without_workload(setup) && draws.chance(40) {
            return Operation::Add { key: Key::X, value: self.writes };
        }
        Operation::Set { key: Key::X, value: self.writes }
    }

    /// Optionally returns a read request if the event completes a client's write.
    pub(super) fn read_on_write_reply(
        &self,
        event: &Event,
        world: &World,
        draws: &mut RandomStream,
    ) -> Option<Action> {
        let EventKind::Received { message, packet: Packet::Reply(_), .. } = &event.kind else {
            return None;
        };
        let write = world.client(message.to)?.operations().last()?;
        let (Operation::Set { key, .. } | Operation::Add { key, .. }) = write.command.operation
        else {
            return None;
        };
        let is_complete =
            matches!(write.returned, Some((time, Outcome::Done(_))) if time == world.now());
        if !is_complete || !draws.chance(self.read_after_write) {
            return None;
        }
        // A deposed leader is the most likely node to return a stale value.
        let rival = leaders(world).find(|node| *node != message.from);
        let to = Some(rival.unwrap_or_else(|| draws.node(world.setup().nodes)));
        // Sometimes read from a different client. A stale server may reject the writer for having
        // seen newer data, and then no stale read would occur.
        let other_client = idle_client(world, draws).filter(|_| draws.chance(50));
        let client = other_client.unwrap_or(message.to);
        Some(Action::Request { client, to, operation: Operation::Get { key } })
    }
}

/// Returns a random client that can send a request immediately.
fn idle_client(world: &World, draws: &mut RandomStream) -> Option<NodeId> {
    let is_one_shot = world.setup().protocol.meta().service == Service::SingleDecision;
    let clients = (0..).map(NodeId::client).zip(world.clients());
    let idle = clients.filter(|(_, client)| {
        client.pending_request().is_none() && (!is_one_shot || client.operations().is_empty())
    });
    let idle: Vec<NodeId> = idle.map(|(id, _)| id).collect();
    idle.get(draws.index(idle.len())).copied()
}

//! Compares pipelined Multi-Paxos with `omnipaxos`.
//!
//! Both implementations run in memory in one process, with reliable in-order delivery. All servers
//! apply the same commands and use the same state machine implementation. Commands are proposed
//! `window` at a time, and each group completes before the next begins.
//!
//! Batching is enabled on both sides. `omnipaxos` sends each group as one batch, whereas Quorate
//! sends the first command immediately and batches the rest (see the `batch` parameter).

use omnipaxos::messages::Message;
use omnipaxos::storage::{Entry, NoSnapshot};
use omnipaxos::util::LogEntry;
use omnipaxos::{ClusterConfig, OmniPaxos, OmniPaxosConfig, ServerConfig};
use omnipaxos_storage::memory_storage::MemoryStorage;
use quorate_core::Command;
use quorate_core::manual_cluster::ManualCluster;

use crate::application::Application;
use crate::{command, protocol, replicate};

/// Replicates `rounds * window` commands with Multi-Paxos. Returns the number of messages
/// delivered.
///
/// # Panics
///
/// If a command receives no response.
#[must_use]
pub fn run_quorate(nodes: u16, window: u16, rounds: u32) -> u64 {
    let protocol = protocol("multi-paxos");
    let mut cluster = ManualCluster::new(protocol, nodes);
    let meta = protocol.meta();
    // The baseline never compacts its log. The snapshot interval is clamped to 100,000 slots, and
    // no slot is discarded before the second snapshot.
    for (id, value) in [("window", u32::from(window)), ("batch", u32::MAX), ("snapshot", u32::MAX)]
    {
        let index = meta.parameters.iter().position(|parameter| parameter.id == id);
        cluster.parameters.set(meta, index.expect("the parameter exists"), value);
    }
    replicate(cluster, window, rounds)
}

/// An `omnipaxos` log entry.
#[derive(Clone, Debug)]
struct CommandEntry(Command);

impl Entry for CommandEntry {
    type Snapshot = NoSnapshot;
}

/// An `omnipaxos` server and its state machine.
struct Server {
    log: OmniPaxos<CommandEntry, MemoryStorage<CommandEntry>>,
    applied: usize,
    application: Application,
}

impl Server {
    fn new(pid: u64, nodes: u64, batch_size: usize) -> Self {
        let cluster_config = ClusterConfig {
            configuration_id: 1,
            nodes: (1..=nodes).collect(),
            ..Default::default()
        };
        let server_config = ServerConfig { pid, batch_size, ..Default::default() };
        let config = OmniPaxosConfig { cluster_config, server_config };
        let log = config.build(MemoryStorage::default()).expect("a valid configuration");
        Self { log, applied: 0, application: Application::default() }
    }

    /// Proposes a command unless it was already applied.
    fn request(&mut self, command: Command) {
        if self.application.is_new(&command) {
            self.log.append(CommandEntry(command)).expect("the leader accepts proposals");
        }
    }

    /// Applies newly decided entries.
    fn apply_decided(&mut self) {
        if self.log.get_decided_idx() == self.applied {
            return;
        }
        for entry in self.log.read_decided_suffix(self.applied).unwrap_or_default() {
            self.applied += 1;
            if let LogEntry::Decided(CommandEntry(command)) = entry {
                self.application.apply(self.applied as u64, command);
            }
        }
    }
}

/// Replicates the same commands with `omnipaxos`. Returns the number of messages delivered.
///
/// # Panics
///
/// If `omnipaxos` returns an error or a command receives no response.
#[must_use]
pub fn run_baseline(nodes: u16, window: u16, rounds: u32) -> u64 {
    let count = u64::from(nodes);
    let mut servers: Vec<Server> =
        (1..=count).map(|pid| Server::new(pid, count, window.into())).collect();
    let mut outbox = Vec::new();
    let mut delivered = 0;
    while servers[0].log.get_current_leader().is_none_or(|(_, is_settled)| !is_settled) {
        for server in &mut servers {
            server.log.tick();
        }
        run_until_idle(&mut servers, &mut outbox, &mut delivered);
    }
    let (leader, _) = servers[0].log.get_current_leader().expect("a leader was elected");
    let leader = leader as usize - 1;
    servers[leader].application.is_leader = true;
    let before = delivered;
    for round in 0..rounds {
        for server in &mut servers {
            server.application.start_round();
        }
        for client in 0..window {
            servers[leader].request(command(round, client));
        }
        run_until_idle(&mut servers, &mut outbox, &mut delivered);
        assert_eq!(servers[leader].application.replies.len(), usize::from(window));
    }
    delivered - before
}

/// Delivers messages until the cluster is idle. The caller owns `outbox` so that its allocation is
/// reused, like that of Quorate's queue.
fn run_until_idle(
    servers: &mut [Server],
    outbox: &mut Vec<Message<CommandEntry>>,
    delivered: &mut u64,
) {
    loop {
        for server in servers.iter_mut() {
            server.log.take_outgoing_messages(outbox);
        }
        if outbox.is_empty() {
            return;
        }
        for message in outbox.drain(..) {
            *delivered += 1;
            let to = message.get_receiver() as usize - 1;
            servers[to].log.handle_incoming(message);
            servers[to].apply_decided();
        }
    }
}

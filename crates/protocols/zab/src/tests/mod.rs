//! Tests that drive servers one message at a time, without the simulator. They are based on the
//! papers and on ZooKeeper's test suite.

mod elections;
mod epochs;
mod quorums;
mod single_server;
mod synchronization;

use quorate_core::manual_cluster::{ManualCluster, QueuedMessage};
use quorate_core::{
    AnyMessage, Bugs, Command, Finding, Key, NodeId, Operation, Protocol, RequestId, TimerKind,
    entry,
};

use crate::message::{Message, Notification, ServerState, Vote};
use crate::state::zxid::Zxid;
use crate::state::{Disk, Phase, RoleState, Timer, Zab};

const A: NodeId = NodeId::new(0);
const B: NodeId = NodeId::new(1);
const C: NodeId = NodeId::new(2);
const D: NodeId = NodeId::new(3);
const E: NodeId = NodeId::new(4);
/// An upper bound on the number of messages in any test.
const MAX_MESSAGES: u64 = 10_000;

/// A test cluster that checks every protocol property.
struct TestCluster {
    cluster: ManualCluster,
}

impl TestCluster {
    /// Starts servers with empty disks.
    fn new(nodes: u16) -> Self {
        Self::with_disks(&vec![""; usize::from(nodes)], &[])
    }

    /// Starts servers with the given initial durable state and settings.
    fn with_disks(disks: &[&str], settings: &[(&str, u32)]) -> Self {
        Self::with_bugs(disks, settings, Bugs::default())
    }

    fn with_bugs(disks: &[&str], settings: &[(&str, u32)], bugs: Bugs) -> Self {
        let protocol = entry::<Zab>();
        let mut cluster = ManualCluster::checked(protocol, disks.len() as u16);
        cluster.bugs = bugs;
        for (id, value) in settings {
            quorate_protocol_harness::set(&mut cluster.parameters, Zab::META, id, *value);
        }
        for (index, disk) in disks.iter().enumerate() {
            let disk = protocol.initial_disk(disk).expect("disk notation should parse");
            cluster.set_initial_disk(NodeId::new(index as u16), disk);
        }
        cluster.start_all();
        Self { cluster }
    }

    fn fire(&mut self, node: NodeId, timer: Timer) {
        self.cluster.fire(node, timer.code());
    }

    fn settle(&mut self) {
        self.cluster.deliver_all(MAX_MESSAGES);
    }

    /// Delivers the messages that members of `group` send to each other, and drops the rest.
    fn settle_among(&mut self, group: &[NodeId]) {
        loop {
            self.cluster.drop_messages(|queued| {
                !group.contains(&queued.from) || !group.contains(&queued.to)
            });
            if !self.cluster.deliver() {
                return;
            }
        }
    }

    /// Delivers and returns the next message from `from` to `to`.
    fn deliver_next(&mut self, from: NodeId, to: NodeId) -> Option<Message> {
        let on_link = |queued: &QueuedMessage| queued.from == from && queued.to == to;
        let position = self.cluster.queue.iter().position(on_link)?;
        let queued = self.cluster.queue.remove(position)?;
        self.cluster.deliver_direct(from, to, &queued.message);
        queued.message.downcast::<Zab>().cloned()
    }

    fn deliver(&mut self, from: NodeId, to: NodeId, message: Message) {
        self.cluster.deliver_direct(from, to, &AnyMessage::new(message));
    }

    /// Clears the message queue and returns the messages that `from` had sent to `to`.
    fn take_messages(&mut self, from: NodeId, to: NodeId) -> Vec<Message> {
        let on_link = |queued: &QueuedMessage| queued.from == from && queued.to == to;
        let queued = std::mem::take(&mut self.cluster.queue);
        let messages = queued.into_iter().filter(on_link);
        messages.filter_map(|queued| queued.message.downcast::<Zab>().cloned()).collect()
    }

    /// Runs an election within `group` and delivers messages until none are left.
    fn elect(&mut self, group: &[NodeId]) {
        self.settle_among(group);
        for node in group {
            self.fire(*node, Timer::FinalWait);
        }
        self.settle_among(group);
    }

    fn request_write(&mut self, node: NodeId, sequence: u32, value: i64) {
        let id = RequestId { client: NodeId::client(0), sequence };
        let operation = Operation::Set { key: Key::X, value };
        self.cluster.request(node, &Command { id, operation });
    }

    fn server(&self, node: NodeId) -> &Zab {
        self.cluster
            .typed_node(node)
            .and_then(|node| node.volatile())
            .expect("the server should be running")
    }

    fn disk(&self, node: NodeId) -> &Disk {
        self.cluster.typed_node::<Zab>(node).expect("the node should be a ZAB server").durable()
    }

    fn is_leader(&self, node: NodeId) -> bool {
        matches!(self.server(node).role, RoleState::Leading(_))
    }

    /// Returns a learner's leader and phase.
    fn leader_and_phase(&self, node: NodeId) -> Option<(NodeId, Phase)> {
        match &self.server(node).role {
            RoleState::Learning(learner) => Some((learner.leader, learner.phase)),
            RoleState::Looking(_) | RoleState::Leading(_) => None,
        }
    }

    /// Returns the zxids in a server's log, excluding the snapshot.
    fn zxids(&self, node: NodeId) -> Vec<Zxid> {
        self.disk(node).log.transactions.iter().map(|transaction| transaction.zxid).collect()
    }

    #[track_caller]
    fn assert_no_violations(&self) {
        let violations: Vec<_> = self
            .cluster
            .findings
            .iter()
            .filter(|(_, finding)| matches!(finding, Finding::Violated(_)))
            .collect();
        assert!(violations.is_empty(), "{violations:?}");
        assert!(self.cluster.halts.is_empty());
    }
}

/// Builds a notification that votes for `leader`. `zxid` and `epoch` are that candidate's last zxid
/// and epoch.
const fn ballot(state: ServerState, leader: NodeId, zxid: Zxid, round: u32, epoch: u32) -> Message {
    let vote = Vote { epoch, zxid, leader: Some(leader) };
    Message::Notification(Notification { state, round, vote })
}

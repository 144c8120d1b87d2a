//! Asks the protocol for its [status](quorate_core::status), and decides when a bug or a fault
//! voids what the status says about the future.

use quorate_core::status::{Ability, LogStatus, ProtocolStatus, QuorumCount};
use quorate_core::{Bugs, CompactSort, NodeId, Operation, Text, Tick, text};

use crate::network::flight::InFlightMessage;
use crate::pattern::MessageFault;
use crate::sides::components_among;
use crate::world::World;

/// The number of message delays and writes for which the messages that were sent before a fault can
/// have consequences: two round trips.
const AFTERMATH_STEPS: u64 = 4;

/// A statement about the future of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Promise {
    /// Nodes that are unable to reach a goal will not reach it.
    Stall,
    /// Nodes that have the same data will keep it.
    Convergence,
    /// A decision will not change.
    Finality,
    /// Nodes that are able to reach a goal will reach it.
    Progress,
}

/// A reason to withhold a [`Promise`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Caveat {
    /// A bug is enabled on some node.
    Bug,
    /// A disk has lost writes.
    LostWrites,
    /// A node has executed an admin command that bypasses the protocol's checks.
    UnsafeCommand(NodeId),
    /// A rule drops or delays messages.
    MessageRule,
    /// The user delivers each message.
    ManualDelivery,
    /// The network loses messages at random.
    Loss,
    /// A running node cannot write to its disk.
    FaultyDisk(NodeId),
    /// Two nodes on one side of a partition cannot exchange messages.
    PartialPartition,
    /// The timeouts do not suit the worst-case latency.
    TightTimeouts,
}

impl Caveat {
    /// States the caveat as a clause.
    #[must_use]
    pub fn text(self) -> Text {
        match self {
            Self::Bug => text!("a bug is enabled"),
            Self::LostWrites => text!("a disk has lost writes"),
            Self::UnsafeCommand(node) => text!("{node} has executed an unsafe command"),
            Self::MessageRule => text!("a rule drops or delays messages"),
            Self::ManualDelivery => text!("delivery is manual"),
            Self::Loss => text!("the network loses messages"),
            Self::FaultyDisk(node) => text!("{node} has a faulty disk"),
            Self::PartialPartition => text!("a partition is one-way or partial"),
            Self::TightTimeouts => {
                text!("the timeouts are too short or too similar for the network and disk latency")
            }
        }
    }
}

impl World {
    /// The nodes that are up and not paused.
    #[must_use]
    pub fn running_nodes(&self) -> Vec<NodeId> {
        self.nodes.ids().filter(|node| self.nodes.is_up(*node)).collect()
    }

    /// Groups the running nodes so that no message can pass between two groups. The smallest comes
    /// first.
    #[must_use]
    pub fn running_sides(&self) -> Vec<Vec<NodeId>> {
        let running = self.running_nodes();
        if running.is_empty() {
            return Vec::new();
        }
        if !self.has_cuts() {
            return vec![running];
        }

        // Comparing every pair of nodes would take seconds in a large cluster. So among nodes that
        // have the same links, the first represents itself and the others.
        let representatives = self.faults().representatives(&running);
        let mut distinct = Vec::new();
        for (node, representative) in running.iter().zip(&representatives) {
            if node == representative {
                distinct.push(*node);
            }
        }
        let components = components_among(distinct, &|from, to| self.is_cut(from, to));

        // Each node is on the side of its representative.
        let mut side_of = vec![0; self.nodes.len()];
        for (side, component) in components.iter().enumerate() {
            for representative in component {
                side_of[representative.index()] = side;
            }
        }
        let mut sides = vec![Vec::new(); components.len()];
        for (node, representative) in running.iter().zip(&representatives) {
            sides[side_of[representative.index()]].push(*node);
        }
        sides.compact_sort_by_key(|side| (side.len(), side[0]));
        sides
    }

    /// The nodes among `side` that can exchange messages with `node`, which may be a client.
    #[must_use]
    pub fn neighbors(&self, node: NodeId, side: &[NodeId]) -> Vec<NodeId> {
        let is_linked =
            |peer: &NodeId| *peer == node || !self.is_cut(node, *peer) && !self.is_cut(*peer, node);
        side.iter().copied().filter(is_linked).collect()
    }

    /// True if a node is running, and its disk is not stalled.
    #[must_use]
    pub fn can_join_quorum(&self, node: NodeId) -> bool {
        self.faults().can_join_quorum(node)
    }

    /// The protocol's status for a set of running nodes. Its quorums count only the nodes that
    /// [can join one](Self::can_join_quorum). Returns `None` if the set is empty, the protocol
    /// states no status, or property checking is disabled.
    #[must_use]
    pub fn status(&self, nodes: &[NodeId]) -> Option<ProtocolStatus> {
        if nodes.is_empty() {
            return None;
        }
        let status = |nodes| self.monitor()?.status(self.cluster(), nodes);
        let all = status(nodes)?;
        if nodes.iter().all(|node| self.can_join_quorum(*node)) {
            return Some(all);
        }
        let writers: Vec<_> =
            nodes.iter().copied().filter(|it| self.can_join_quorum(*it)).collect();
        Some(with_quorums_of(all, status(&writers)))
    }

    /// Whether one of the [running sides](Self::running_sides) can commit or decide. Returns `None`
    /// if the protocol has no quorum that is the same for every operation.
    #[must_use]
    pub fn ability(&self, side: &[NodeId]) -> Option<Ability> {
        match self.status(side)? {
            // Followers do not relay messages, so a leader needs a quorum among its neighbors.
            ProtocolStatus::Log(_) if !self.is_fully_connected(side) => {
                let abilities = side.iter().filter_map(|node| {
                    match self.status(&self.neighbors(*node, side))? {
                        ProtocolStatus::Log(log) => Some(log.ability()),
                        _ => None,
                    }
                });
                abilities.max_by_key(Ability::rank)
            }
            ProtocolStatus::Log(log) => Some(log.ability()),
            ProtocolStatus::Decision(decision) => Some(decision.decide),
            ProtocolStatus::Transaction(transaction) => Some(transaction.decide),
            ProtocolStatus::Store(_)
            | ProtocolStatus::Dissemination(_)
            | ProtocolStatus::Membership(_)
            | ProtocolStatus::Ring(_)
            | ProtocolStatus::Election { .. } => None,
        }
    }

    /// The first reason not to make a promise about the future. [`Caveat::TightTimeouts`] is
    /// reported only if there is no other.
    #[must_use]
    pub fn caveat(&self, promise: Promise) -> Option<Caveat> {
        if self.nodes.ids().any(|node| self.bugs_of(node) != Bugs::default()) {
            return Some(Caveat::Bug);
        }
        // No other fault gives nodes a quorum that they lack, or data that none of them has.
        if let Promise::Stall | Promise::Convergence = promise {
            return None;
        }
        if let Some(caveat) = self.lost_safety() {
            return Some(caveat);
        }
        if promise == Promise::Finality {
            return None;
        }
        // A deadline runs until a rule has matched, but a promise must consider the next message.
        if self.message_rules().iter().any(|rule| rule.fault != MessageFault::Duplicate) {
            return Some(Caveat::MessageRule);
        }
        let mut running = self.running_nodes().into_iter();
        if let Some(node) = running.find(|node| !self.faults().is_disk_healthy(*node)) {
            return Some(Caveat::FaultyDisk(node));
        }
        if !self.faults().is_cleanly_partitioned() {
            return Some(Caveat::PartialPartition);
        }
        self.lasting_fault()
    }

    /// The longest message delay plus the longest disk write.
    #[must_use]
    pub fn longest_step(&self) -> Tick {
        let setup = self.setup();
        self.network.links.max_delay(&setup.network).saturating_add(setup.disk.1)
    }

    /// True while messages or writes that began before the latest fault can still have an effect.
    #[must_use]
    pub fn is_in_aftermath(&self) -> bool {
        let is_busy = self.is_writing() || self.arriving().any(|it| !it.id.from.is_client());
        is_busy && self.has_recent_fault()
    }

    /// True for as long as the [aftermath](Self::is_in_aftermath) can last, even between messages.
    #[must_use]
    pub fn has_recent_fault(&self) -> bool {
        let steps = self.longest_step().saturating_mul(AFTERMATH_STEPS);
        let end = self.faults_changed_at.saturating_add(steps);
        self.now() <= end || self.now() < self.delayed_until()
    }

    /// The messages in flight that will reach a running node.
    pub fn arriving(&self) -> impl Iterator<Item = &InFlightMessage> {
        self.in_flight().filter(|it| {
            let is_deliverable = it.loss.is_none() && !it.is_held;
            is_deliverable && !it.id.to.is_client() && self.nodes.is_up(it.id.to)
        })
    }

    /// True if a running node is completing a write, which may hold back messages.
    #[must_use]
    pub fn is_writing(&self) -> bool {
        self.nodes.ids().any(|node| {
            self.nodes.is_up(node)
                && self.nodes.host(node).writes_pending() > 0
                && !self.faults().is_disk_stalled(node)
        })
    }

    fn is_fully_connected(&self, side: &[NodeId]) -> bool {
        !self.has_cuts() || side.iter().all(|node| self.neighbors(*node, side).len() == side.len())
    }
}

/// Combines what `all` running nodes know with the quorums of those that can write to disk. A node
/// whose disk is stalled keeps its role and its data, but cannot vote or acknowledge a write.
fn with_quorums_of(all: ProtocolStatus, writers: Option<ProtocolStatus>) -> ProtocolStatus {
    match (all, writers) {
        (ProtocolStatus::Log(all), writers) => {
            let (quorum, elect) = match writers {
                Some(ProtocolStatus::Log(writers)) => (writers.quorum, writers.elect),
                _ => {
                    let nobody = QuorumCount { present: 0, ..all.quorum };
                    (nobody, nobody.ability())
                }
            };
            let commit = quorum.ability().and(all.commit);
            ProtocolStatus::Log(LogStatus { elect, commit, quorum, ..all })
        }
        (ProtocolStatus::Decision(mut all), Some(ProtocolStatus::Decision(writers))) => {
            all.decide = writers.decide;
            all.has_open_round = writers.has_open_round;
            ProtocolStatus::Decision(all)
        }
        (ProtocolStatus::Transaction(mut all), Some(ProtocolStatus::Transaction(writers))) => {
            all.decide = writers.decide;
            ProtocolStatus::Transaction(all)
        }
        (ProtocolStatus::Store(all), Some(ProtocolStatus::Store(writers))) => {
            ProtocolStatus::Store(Box::new(move |operation| match operation {
                Operation::Get { .. } => all(operation),
                _ => writers(operation),
            }))
        }
        (all, _) => all,
    }
}

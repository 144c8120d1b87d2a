//! The hash ring, which assigns keys to nodes (Dynamo §4.2, §4.3).

use quorate_core::{Cx, Key, NodeId, NodeSet, Parameters, StableHash};

use crate::node::Nwr;
use crate::settings::Settings;

/// A ring of all nodes, in ID order.
#[derive(Clone, Copy, StableHash, Debug)]
pub(crate) struct Ring {
    nodes: u16,
    /// The number of replicas per key (N).
    replication_factor: u16,
}

impl Ring {
    pub(crate) fn new(parameters: &Parameters, nodes: usize) -> Self {
        let nodes = nodes.max(1) as u16;
        Self { nodes, replication_factor: Settings::of(parameters).n.min(nodes) }
    }

    pub(crate) fn of(cx: &Cx<'_, Nwr>) -> Self {
        Self::new(cx.parameters(), cx.nodes)
    }

    /// Returns the first N nodes of the key's preference list.
    pub(crate) fn replicas(self, key: Key) -> NodeSet {
        self.replicas_at(self.position(key))
    }

    /// Returns the nodes that follow the replicas in the key's preference list, in order.
    pub(crate) fn fallbacks(self, key: Key) -> impl Iterator<Item = NodeId> {
        self.preference_list(self.position(key)).skip(self.replication_factor.into())
    }

    /// Returns the replica set of each key range.
    pub(crate) fn replica_sets(self) -> impl Iterator<Item = NodeSet> {
        (0..self.nodes).map(move |position| self.replicas_at(position))
    }

    /// Returns the number of timeouts after which a coordinator gives up. The limit allows the
    /// coordinator to try every fallback node.
    pub(crate) const fn max_timeouts(self) -> u16 {
        3 + self.nodes - self.replication_factor
    }

    /// Returns the key's position on the ring. The hash is deliberately predictable: x maps to A, y
    /// to B and z to C.
    fn position(self, key: Key) -> u16 {
        let sum: i32 = key.name().bytes().map(i32::from).sum();
        (sum - i32::from(b'x')).rem_euclid(self.nodes.into()) as u16
    }

    fn replicas_at(self, position: u16) -> NodeSet {
        self.preference_list(position).take(self.replication_factor.into()).collect()
    }

    fn preference_list(self, position: u16) -> impl Iterator<Item = NodeId> {
        (position..self.nodes).chain(0..position).map(NodeId::new)
    }
}

/// Returns the intersection of two node sets.
pub(crate) const fn intersection(one: NodeSet, other: NodeSet) -> NodeSet {
    one.difference(one.difference(other))
}

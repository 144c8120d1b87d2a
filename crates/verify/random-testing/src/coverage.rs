//! Protocol-independent coverage, used to detect runs that exhibit new behavior.
//!
//! Almost every global state is unique, so state hashes are a poor coverage signal. This module
//! tracks two coarser kinds of features instead: node transitions (old role, input, new role and
//! message kinds sent) and abstract cluster states (each node's role and the relative order of the
//! nodes' epochs).

use quorate_core::{Digest, NodeId, SortedSet, Status, Summary};
use quorate_simulator::{Event, EventKind, NodeSnapshot, Packet};

/// The coverage of one run.
#[derive(Clone, Debug)]
pub struct Coverage {
    features: SortedSet<u64>,
    nodes: Vec<Option<NodeSnapshot>>,
}

impl Coverage {
    /// Creates empty coverage for a cluster of `nodes` nodes.
    #[must_use]
    pub fn new(nodes: u16) -> Self {
        Self { features: SortedSet::new(), nodes: vec![None; usize::from(nodes)] }
    }

    /// The hashes of the features observed.
    #[must_use]
    pub const fn features(&self) -> &SortedSet<u64> {
        &self.features
    }

    /// Records the features of an event.
    pub fn observe(&mut self, event: &Event) {
        let (Some(node_id), Some(after)) = (event.location, event.after) else { return };
        let Some(before) = self.nodes.get(node_id.index()).copied() else { return };
        let mut digest = Digest::default();
        digest.word(node_hash(before));
        digest.word(node_hash(Some(after)));
        digest.word(input_hash(&event.kind));
        digest.word(output_hash(event));
        digest.word(u64::from(epoch(before) < epoch(Some(after))));
        self.features.insert(digest.finish());
        if before != Some(after) {
            if let Some(node) = self.nodes.get_mut(node_id.index()) {
                *node = Some(after);
            }
            self.features.insert(self.cluster_hash());
        }
    }

    /// Hashes the abstract cluster state: each node's role, status and epoch rank.
    fn cluster_hash(&self) -> u64 {
        let epochs: SortedSet<u64> = self.nodes.iter().map(|node| epoch(*node)).collect();
        let rank = |node: &Option<NodeSnapshot>| {
            epochs.iter().filter(|other| **other >= epoch(*node)).count() as u64
        };
        let mut node_states: Vec<(u64, u64)> =
            self.nodes.iter().map(|node| (node_hash(*node), rank(node))).collect();
        node_states.sort();
        Digest::of(&node_states)
    }
}

/// Hashes a node's role and status.
fn node_hash(node: Option<NodeSnapshot>) -> u64 {
    let Some(NodeSnapshot { summary, status }) = node else { return 0 };
    let role = summary.map_or("", |Summary { role, .. }| role.id);
    let status = match status {
        Status::Up => 1_u8,
        Status::Paused => 2,
        Status::Crashed => 3,
        Status::Halted => 4,
    };
    Digest::of(&(role, status))
}

fn epoch(node: Option<NodeSnapshot>) -> u64 {
    node.and_then(|after| after.summary).map_or(0, |summary| summary.epoch)
}

/// Hashes an event's input.
pub(super) fn input_hash(kind: &EventKind) -> u64 {
    match kind {
        EventKind::Booted => 1,
        EventKind::Received { packet, .. } => 0x100 | packet_kind(packet),
        EventKind::Lost(_) => 2,
        EventKind::Fired(timer) => 0x200 | u64::from(timer.kind),
        EventKind::Written => 3,
        EventKind::WorkloadRequest | EventKind::ClientTimeout => 4,
        EventKind::Disconnected(_) => 5,
        EventKind::Action(_) => 6,
    }
}

pub(super) fn packet_kind(packet: &Packet) -> u64 {
    match packet {
        Packet::Message(message) => message.kind() as u64,
        Packet::Request(..) => 0x80,
        Packet::Reply(..) => 0x81,
    }
}

/// Hashes an event's effects: the message kinds sent to nodes and clients, the number of deliveries
/// (up to two), and the rules that fired.
fn output_hash(event: &Event) -> u64 {
    let mut digest = Digest::default();
    let kinds: SortedSet<(bool, u64)> = event
        .sent
        .iter()
        .map(|sent| (NodeId::is_client(sent.message.to), packet_kind(&sent.packet)))
        .collect();
    digest.word(Digest::of(&kinds.len()));
    for (is_client, kind) in kinds.iter() {
        digest.word(kind << 1 | u64::from(*is_client));
    }
    digest.word(event.delivered.len().min(2) as u64);
    for fired in &event.rules {
        digest.word(Digest::of(fired.rule.id));
    }
    digest.finish()
}

//! The durable state of a node: its rows and the hints that it stores for other nodes.

use quorate_core::{
    Durable, Holding, HoldingVisitor, Key, NodeId, NodeSet, RequestId, SortedMap, StableHash, Tick,
};

use crate::state::version::Versions;

/// The durable state of a node.
#[derive(Clone, StableHash, Debug, Default)]
pub struct Disk {
    /// True if this node replicates the key `x`. The flag is durable so that the cluster view can
    /// group the replicas of `x` even while they are down.
    pub(crate) is_replica_of_x: bool,
    /// The rows that this node replicates.
    pub(crate) rows: SortedMap<Key, StoredRow>,
    /// The hints, which are writes stored on behalf of replicas that did not respond.
    pub(crate) hints: SortedMap<HintId, Hint>,
}

impl Durable for Disk {}

/// Identifies a hint by its target replica and row.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub(crate) struct HintId {
    pub(crate) replica: NodeId,
    pub(crate) row: Key,
}

/// The writes to one row that a fallback stores for one replica.
#[derive(Clone, StableHash, Debug, Default)]
pub(crate) struct Hint {
    pub(crate) versions: Versions,
    /// The local time at which each of these writes first arrived. Each expires on its own.
    pub(crate) stored_at: SortedMap<RequestId, Tick>,
}

impl Hint {
    /// Returns a hint with these versions. Those that this hint lacks count as stored at `now`.
    pub(crate) fn with_versions(&self, versions: Versions, now: Tick) -> Self {
        let requests = versions.iter().map(|version| version.request);
        let stored_at = requests.map(|it| (it, self.stored_at.get(&it).copied().unwrap_or(now)));
        Self { stored_at: stored_at.collect(), versions }
    }
}

/// The stored state of a row.
#[derive(Clone, StableHash, Debug)]
pub(crate) struct StoredRow {
    pub(crate) versions: Versions,
    /// The local time at which the versions last changed.
    pub(crate) updated_at: Tick,
    /// The replicas that are known to have received the row's tombstones, if the row is deleted.
    pub(crate) tombstone_holders: NodeSet,
}

impl Disk {
    /// Returns all local versions of `row`, including those in hints.
    pub(crate) fn read(&self, row: Key) -> Versions {
        let mut versions = self.rows.get(&row).map_or_default(|stored| stored.versions.clone());
        for (_, hint) in self.hints.iter().filter(|(id, _)| id.row == row) {
            versions.merge(&hint.versions);
        }
        versions
    }

    /// Visits the current versions. A hint counts only as stored, because it has yet to reach its
    /// replica.
    pub(crate) fn visit_holdings(&self, visit: &mut HoldingVisitor<'_>) {
        for version in self.rows.values().flat_map(|row| row.versions.iter()) {
            visit(version.operation(), Holding::Committed);
        }
        for version in self.hints.values().flat_map(|hint| hint.versions.iter()) {
            visit(version.operation(), Holding::Stored);
        }
    }
}

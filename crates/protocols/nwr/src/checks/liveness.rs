//! Preconditions and time bounds for the liveness properties.

use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{
    Cluster, Key, NodeId, NodeSet, Parameters, PropertyReport, StableHash, Status, Tick,
};

use crate::node::Nwr;
use crate::ring::{Ring, intersection};
use crate::settings::{Quorum, Settings};
use crate::state::disk::{Disk, HintId};
use crate::state::version::Version;

/// Returns true if `connected` contains all running nodes and can form a read quorum and a write
/// quorum for every key.
pub(crate) fn can_progress(cluster: &Cluster<'_, Nwr>, connected: NodeSet) -> bool {
    // Any node can coordinate a request, and it applies its own quorum settings.
    let has_quorum = |replicas| {
        connected.iter().all(|node| {
            let Settings { w, r, quorum, .. } = Settings::of(cluster.parameters_of(node));
            let counted_nodes = if quorum == Quorum::Sloppy {
                connected
            } else {
                intersection(replicas, connected)
            };
            counted_nodes.len() >= usize::from(w.max(r))
        })
    };
    !connected.is_empty()
        && running(cluster).is_subset(connected)
        && Ring::new(cluster.parameters, cluster.len()).replica_sets().all(has_quorum)
}

/// Returns the time bound for a response. It assumes the worst case: the client tries every node,
/// both phases try every fallback node, and clocks run at half speed.
pub(crate) fn response_bound(parameters: &Parameters, nodes: usize) -> Tick {
    let timeout = Settings::of(parameters).timeout;
    let client_timeout = 500 * MILLISECOND + 8 * timeout;
    let phase = Tick::from(Ring::new(parameters, nodes).max_timeouts()) * timeout;
    nodes as Tick * client_timeout + 4 * phase
}

/// Returns the time bound for delivering a hint.
pub(crate) fn handoff_bound(parameters: &Parameters, _: usize) -> Tick {
    let Settings { handoff_interval, timeout, .. } = Settings::of(parameters);
    3 * (handoff_interval + timeout) + SECOND
}

/// Returns the time bound for a version to reach all running replicas.
pub(crate) fn convergence_bound(parameters: &Parameters, _: usize) -> Tick {
    let Settings { anti_entropy_interval, timeout, .. } = Settings::of(parameters);
    3 * (anti_entropy_interval + timeout) + SECOND
}

fn running(cluster: &Cluster<'_, Nwr>) -> NodeSet {
    cluster.nodes().filter(|node| cluster.status(*node) == Status::Up).collect()
}

/// A version that a running node still has to send to a running replica.
#[derive(Clone, PartialEq, StableHash)]
pub(crate) struct Transfer {
    pub(crate) from: NodeId,
    to: NodeId,
    pub(crate) row: Key,
    pub(crate) version: Version,
}

impl Transfer {
    /// True if this transfer is in `outstanding`, or if a newer version has taken its place there
    /// and the replica has still received neither.
    fn is_pending(&self, outstanding: &[Self], cluster: &Cluster<'_, Nwr>) -> bool {
        let replaces = |newer: &Self| {
            (newer.from, newer.to, newer.row) == (self.from, self.to, self.row)
                && newer.version.supersedes(&self.version)
        };
        let has_arrived = |disk: &Disk| disk.read(self.row).covers(&self.version);
        outstanding.contains(self)
            || (outstanding.iter().any(replaces)
                && !cluster.durable(self.to).is_some_and(has_arrived))
    }
}

/// Returns the transfers that hinted handoff has yet to complete.
pub(crate) fn pending_handoffs(cluster: &Cluster<'_, Nwr>) -> Vec<Transfer> {
    let running = running(cluster);
    let mut outstanding = Vec::new();
    for (from, disk) in running.iter().filter_map(|node| Some((node, cluster.durable(node)?))) {
        for (id, hint) in disk.hints.iter().filter(|(id, _)| running.contains(id.replica)) {
            let HintId { replica: to, row } = *id;
            let versions = hint.versions.iter().cloned();
            outstanding.extend(versions.map(|version| Transfer { from, to, row, version }));
        }
    }
    outstanding
}

/// Returns the transfers needed for all running replicas to converge.
pub(crate) fn pending_repairs(cluster: &Cluster<'_, Nwr>) -> Vec<Transfer> {
    let running = running(cluster);
    let ring = Ring::new(cluster.parameters, cluster.len());
    let mut outstanding = Vec::new();
    for (from, disk) in running.iter().filter_map(|node| Some((node, cluster.durable(node)?))) {
        for &(row, ref local) in &disk.rows {
            for to in intersection(ring.replicas(row), running).without(from).iter() {
                let other = cluster.durable(to).and_then(|disk| disk.rows.get(&row));
                let is_missing = |version: &&Version| {
                    other.is_none_or(|stored| !stored.versions.covers(version))
                };
                let missing = local.versions.iter().filter(is_missing).cloned();
                outstanding.extend(missing.map(|version| Transfer { from, to, row, version }));
            }
        }
    }
    outstanding
}

/// A snapshot of the transfers that were outstanding when a property became pending. Under a steady
/// write load, there are always outstanding transfers, so the property requires only those in the
/// snapshot to finish. When they have finished, a new snapshot is taken.
#[derive(Clone, StableHash, Default)]
pub(crate) struct Backlog(Vec<Transfer>);

impl Backlog {
    /// Returns true if none of the backlog's transfers is pending.
    pub(crate) fn is_done(&self, outstanding: &[Transfer], cluster: &Cluster<'_, Nwr>) -> bool {
        !self.0.iter().any(|transfer| transfer.is_pending(outstanding, cluster))
    }

    /// Once all transfers in the backlog have finished, reports the property as satisfied and takes
    /// a new snapshot. The property becomes pending again if that snapshot is not empty.
    pub(crate) fn update(
        &mut self,
        property: usize,
        outstanding: Vec<Transfer>,
        cluster: &Cluster<'_, Nwr>,
        report: &mut PropertyReport,
    ) {
        if self.is_done(&outstanding, cluster) {
            report.reached(property);
            if !outstanding.is_empty() {
                report.pending(property);
            }
            self.0 = outstanding;
        }
    }
}

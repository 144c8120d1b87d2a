//! The property monitor, which compares each response with earlier responses and with durable
//! state.

use quorate_core::{
    Argument, Calculator, Cluster, Key, NodeId, NodeSet, Observation, Operation, Parameters,
    Phrase, PropertyReport, Ratio, RequestId, SortedMap, SortedSet, StableHash, Unhashed, phrase,
    text,
};

use crate::checks::liveness::{self, Backlog, Transfer};
use crate::checks::properties::{
    self, ACK_DURABILITY, CONCURRENT_SIBLINGS, CONVERGENCE, HINTS_DRAINED, LOST_WRITE,
    MONOTONIC_READS, NO_LOST_ACK, PROGRESS, READ_INVERSION, STALE_READ, STRICT_FRESHNESS,
    WRITE_ATOMICITY, WRITE_OVERLAP,
};
use crate::coordinator::Response;
use crate::node::Nwr;
use crate::presentation::calculator::{self, QuorumPair};
use crate::presentation::view;
use crate::ring::{Ring, intersection};
use crate::settings::Settings;
use crate::state::disk::Disk;
use crate::state::version::{Version, Versions};

/// The state that the monitor accumulates during a run.
#[derive(Clone, Default, StableHash)]
pub struct Monitor {
    rows: SortedMap<Key, RowHistory>,
    /// The latest request of each client.
    invocations: SortedMap<NodeId, Invocation>,
    handoffs: Backlog,
    repairs: Backlog,
    reads: Unhashed<ReadStatistics>,
}

/// The history of one row.
#[derive(Clone, Default, StableHash)]
struct RowHistory {
    written: CompletedVersions,
    read: CompletedVersions,
    /// The acknowledged versions that won conflict resolution against a write that started after
    /// they had completed.
    outdated_versions: Versions,
    /// The acknowledged writes whose quorum included at least one of the row's replicas. Any other
    /// acknowledged write was stored only in hints, which may expire.
    stored_on_replica: Versions,
    /// The newest versions that each node has ever persisted.
    stored: SortedMap<NodeId, Versions>,
    /// The tombstones that were purged after reaching all replicas. Replicas no longer need to
    /// store or return these tombstones or the versions that they supersede.
    purged_tombstones: Versions,
    /// The quorums of the writes that required a majority of the replicas.
    majority_quorums: SortedSet<NodeSet>,
    latest_write_quorum: Unhashed<NodeSet>,
}

/// The versions read or written by completed requests. The map key is the number of replicas that
/// are guaranteed to store them.
#[derive(Clone, Default, StableHash)]
struct CompletedVersions(SortedMap<u16, Versions>);

impl CompletedVersions {
    fn add(&mut self, replicas: u16, versions: &Versions) {
        self.0.get_or_insert_with(replicas, Versions::default).merge(versions);
    }

    /// Returns true if any of these versions supersedes `version`.
    fn supersedes(&self, version: &Version) -> bool {
        self.0.values().any(|versions| versions.supersedes(version))
    }

    /// Returns the versions that are guaranteed to be stored on at least `replicas` replicas.
    fn stored_on_at_least(&self, replicas: u16) -> impl Iterator<Item = &Version> {
        self.0.starting_at(&replicas).iter().flat_map(|(_, versions)| versions.iter())
    }
}

/// A client request, with a snapshot of the row's completed reads and writes at invocation time.
#[derive(Clone, StableHash)]
struct Invocation {
    request: RequestId,
    written: CompletedVersions,
    read: CompletedVersions,
    outdated_versions: Versions,
}

#[derive(Clone, Default)]
struct ReadStatistics {
    count: u64,
    stale: u64,
    /// The quorums of the latest read and of the preceding write.
    latest: Option<QuorumPair>,
}

impl quorate_core::PropertyMonitor<Nwr> for Monitor {
    fn observe(
        &mut self,
        observation: &Observation<'_, Nwr>,
        cluster: &Cluster<'_, Nwr>,
        report: &mut PropertyReport,
    ) {
        match *observation {
            Observation::Requested { command, .. } => {
                let row = self.row(Settings::of(cluster.parameters).row(command.operation.key()));
                let invocation = Invocation {
                    request: command.id,
                    written: row.written.clone(),
                    read: row.read.clone(),
                    outdated_versions: row.outdated_versions.clone(),
                };
                self.invocations.insert(command.id.client, invocation);
            }
            Observation::Replied { node, request, .. } => {
                report.reached(PROGRESS);
                let latest =
                    cluster.volatile(node).and_then(|server| server.responses.get(&request.client));
                if let Some(response) = latest.filter(|response| response.command.id == request) {
                    self.check_response(response, cluster, report);
                }
            }
            Observation::Durable { node } => {
                if let Some(disk) = cluster.image(node) {
                    self.record_disk(node, disk, cluster);
                    check_rows(node, disk, &Settings::of(cluster.parameters), report);
                }
                self.check_no_lost_writes(cluster, report);
            }
            Observation::Started { .. } | Observation::Crashed { .. } => {
                self.check_no_lost_writes(cluster, report);
            }
            Observation::Stepped { .. } => {
                let handoffs = liveness::pending_handoffs(cluster);
                self.handoffs.update(HINTS_DRAINED, handoffs, cluster, report);
                if Settings::of(cluster.parameters).anti_entropy {
                    let repairs = self.pending_repairs(cluster);
                    self.repairs.update(CONVERGENCE, repairs, cluster, report);
                }
            }
            Observation::Sent { .. } | Observation::Delivered { .. } => {}
        }
    }

    fn is_satisfied(&self, property: usize, cluster: &Cluster<'_, Nwr>) -> bool {
        match property {
            HINTS_DRAINED => self.handoffs.is_done(&liveness::pending_handoffs(cluster), cluster),
            CONVERGENCE => self.repairs.is_done(&self.pending_repairs(cluster), cluster),
            _ => false,
        }
    }

    fn measure(&self, cluster: &Cluster<'_, Nwr>) -> Vec<Ratio> {
        let disks = cluster.nodes().filter_map(|node| cluster.durable(node));
        let hints: usize = disks.map(|disk| disk.hints.len()).sum();
        vec![Ratio::new(self.reads.stale, self.reads.count.max(1)), Ratio::new(hints as u64, 1)]
    }

    fn calculator(&self, parameters: &Parameters, nodes: usize) -> Option<Calculator> {
        Some(calculator::calculate(parameters, nodes, self.reads.latest))
    }

    fn unmet_precondition(
        &self,
        property: usize,
        cluster: &Cluster<'_, Nwr>,
    ) -> Option<&'static Phrase<0>> {
        properties::unmet_precondition(property, cluster)
    }
}

impl Monitor {
    fn row(&mut self, row: Key) -> &mut RowHistory {
        self.rows.get_or_insert_with(row, RowHistory::default)
    }

    fn check_response(
        &mut self,
        response: &Response,
        cluster: &Cluster<'_, Nwr>,
        report: &mut PropertyReport,
    ) {
        let command = response.command;
        let row = Settings::of(cluster.parameters).row(command.operation.key());
        let replicas = Ring::new(cluster.parameters, cluster.len()).replicas(row);
        let history = self.rows.get_or_insert_with(row, RowHistory::default);
        // If the client has already sent its next request, it ignores this response.
        let invocation = self.invocations.get(&command.id.client);
        let Some(invocation) = invocation.filter(|invocation| invocation.request == command.id)
        else {
            return;
        };
        let completion = Completion { response, invocation, replicas };
        if let Operation::Get { .. } = command.operation {
            self.reads.count += 1;
            self.reads.stale += u64::from(history.check_read(&completion, report));
            let write_quorum = *history.latest_write_quorum;
            let pair = QuorumPair { row, write_quorum, read_quorum: response.quorum };
            self.reads.latest = (!write_quorum.is_empty()).then_some(pair);
        } else {
            history.check_write(&completion, report);
            self.check_no_lost_writes(cluster, report);
        }
    }

    /// Records the versions that a node has persisted and the tombstones that it has safely purged.
    fn record_disk(&mut self, node: NodeId, disk: &Disk, cluster: &Cluster<'_, Nwr>) {
        let ring = Ring::new(cluster.parameters, cluster.len());
        for (row, history) in self.rows.iter_mut() {
            let current = disk.read(*row);
            let replicas = ring.replicas(*row);
            let ever_stored = history.stored.get_or_insert_with(node, Versions::default);
            ever_stored.merge(&current);
            if replicas.contains(node) && !current.covers_all(ever_stored) {
                let removed = ever_stored
                    .filtered(|version| version.value.is_none() && !current.covers(version));
                let safely_purged = removed
                    .filtered(|version| replicas.is_subset(history.nodes_that_stored(version)));
                history.purged_tombstones.merge(&safely_purged);
            }
        }
    }

    fn check_no_lost_writes(&self, cluster: &Cluster<'_, Nwr>, report: &mut PropertyReport) {
        for (row, history) in &self.rows {
            let is_kept = |version: &Version| {
                let disks =
                    cluster.nodes().flat_map(|node| [cluster.image(node), cluster.durable(node)]);
                let mut copies = disks.filter_map(|disk| disk?.rows.get(row));
                history.purged_tombstones.covers(version)
                    || copies.any(|copy| copy.versions.covers(version))
            };
            if let Some(lost) = history.stored_on_replica.iter().find(|version| !is_kept(version)) {
                report.violated(
                    NO_LOST_ACK,
                    text!(
                        "{write} was acknowledged, but no replica stores it or a newer version",
                        write = as_operation(lost)
                    ),
                );
            }
        }
    }

    fn pending_repairs(&self, cluster: &Cluster<'_, Nwr>) -> Vec<Transfer> {
        let mut outstanding = liveness::pending_repairs(cluster);
        outstanding.retain(|repair| {
            // Only a fully deleted row is purged, so a tombstone next to a value must still spread.
            let has_value = |disk: &Disk| !disk.read(repair.row).is_deleted();
            self.rows
                .get(&repair.row)
                .is_none_or(|row| !row.purged_tombstones.covers(&repair.version))
                || repair.version.value.is_none()
                    && cluster.durable(repair.from).is_some_and(has_value)
        });
        outstanding
    }
}

/// A response, with the context needed to check it.
struct Completion<'a> {
    response: &'a Response,
    invocation: &'a Invocation,
    replicas: NodeSet,
}

impl RowHistory {
    fn nodes_that_stored(&self, version: &Version) -> NodeSet {
        let nodes = self.stored.iter().filter(|(_, stored)| stored.covers(version));
        nodes.map(|(node, _)| *node).collect()
    }

    fn check_durability(&self, completion: &Completion<'_>, report: &mut PropertyReport) {
        let Response { command, level, versions, .. } = completion.response;
        for version in versions.for_key(command.operation.key()).iter() {
            let nodes = self.nodes_that_stored(version);
            let copies =
                if level.is_sloppy { nodes } else { intersection(nodes, completion.replicas) }
                    .len();
            if copies < usize::from(level.w) {
                report.violated(
                    ACK_DURABILITY,
                    text!(
                        "{request} completed with only {copies} of the {w} required durable copies",
                        request = command.operation,
                        w = level.w,
                    ),
                );
            }
        }
    }

    fn check_write(&mut self, write: &Completion<'_>, report: &mut PropertyReport) {
        let Response { level, versions, quorum, .. } = write.response;
        self.check_durability(write, report);
        let supersedes_write =
            |earlier: &&Version| versions.iter().any(|version| earlier.supersedes(version));
        let winners: Versions = write
            .invocation
            .written
            .stored_on_at_least(0)
            .filter(supersedes_write)
            .cloned()
            .collect();
        if !winners.is_empty() {
            report.reached(LOST_WRITE);
            self.outdated_versions.merge(&winners);
        }
        let replicas = intersection(*quorum, write.replicas);
        if !level.is_sloppy && 2 * usize::from(level.w) > write.replicas.len() {
            if let Some(other) = self
                .majority_quorums
                .iter()
                .find(|quorum| intersection(**quorum, replicas).is_empty())
            {
                report.violated(
                    WRITE_OVERLAP,
                    text!(
                        "one write was acknowledged by {one} and another by {other}, with no \
                         replica in common",
                        one = *other,
                        other = *quorum
                    ),
                );
            }
            self.majority_quorums.insert(*quorum);
        }
        if !replicas.is_empty() {
            self.stored_on_replica.merge(versions);
        }
        self.written.add(if level.is_sloppy { 0 } else { level.w }, versions);
        *self.latest_write_quorum = *quorum;
    }

    /// Checks a read. Returns true if it is stale.
    fn check_read(&mut self, read: &Completion<'_>, report: &mut PropertyReport) -> bool {
        let Response { command, level, versions, quorum, .. } = read.response;
        let read_versions = versions.for_key(command.operation.key());
        let find_missed_write = |results: &CompletedVersions, replicas| {
            let mut expected = results
                .stored_on_at_least(replicas)
                .filter(|version| version.key == command.operation.key());
            expected
                .find(|version| {
                    !read_versions.covers(version) && !self.purged_tombstones.covers(version)
                })
                .map(as_operation)
        };
        if level.writes_back {
            self.check_durability(read, report);
        }
        if !level.is_sloppy {
            let min_copies_for_overlap = (read.replicas.len() as u16 + 1).saturating_sub(level.r);
            let arguments = |write| [(*quorum).into(), view::value(&read_versions), write];
            if let Some(write) = find_missed_write(&read.invocation.written, min_copies_for_overlap)
            {
                report.violated(
                    STRICT_FRESHNESS,
                    phrase!(
                        "a read from {quorum} returned {value} and missed the acknowledged write \
                         {write}",
                        quorum,
                        value,
                        write
                    )
                    .with(arguments(write)),
                );
            }
            if let Some(write) = find_missed_write(&read.invocation.read, min_copies_for_overlap) {
                report.violated(
                    MONOTONIC_READS,
                    phrase!(
                        "a read from {quorum} returned {value}, although an earlier read had \
                         observed {write}",
                        quorum,
                        value,
                        write
                    )
                    .with(arguments(write)),
                );
            }
        }
        if find_missed_write(&read.invocation.read, 0).is_some() {
            report.reached(READ_INVERSION);
        }
        let is_resurrected = |version: &Version| {
            version.value.is_some() && read.invocation.written.supersedes(version)
        };
        // A read that finds nothing is treated as if it had returned the purged tombstones.
        let returned = if read_versions.is_empty() {
            &self.purged_tombstones.for_key(command.operation.key())
        } else {
            &read_versions
        };
        let is_stale = find_missed_write(&read.invocation.written, 0).is_some()
            || read_versions.iter().any(is_resurrected)
            || read
                .invocation
                .outdated_versions
                .iter()
                .any(|outdated| returned.iter().any(|version| version == outdated));
        if is_stale {
            report.reached(STALE_READ);
        }
        self.read
            .add(if level.writes_back && !level.is_sloppy { level.w } else { 0 }, &read_versions);
        is_stale
    }
}

/// Checks the invariants of each row on one disk.
fn check_rows(node: NodeId, disk: &Disk, settings: &Settings, report: &mut PropertyReport) {
    for versions in disk.rows.values().map(|stored| &stored.versions) {
        for version in versions.iter() {
            let arguments = [node.into(), as_operation(version)];
            if versions.supersedes(version) {
                report.violated(
                    CONCURRENT_SIBLINGS,
                    phrase!(
                        "{node} stores both {write} and a version that supersedes it",
                        node,
                        write
                    )
                    .with(arguments),
                );
            }
            let mut others =
                settings.keys_in_row(&version.key).iter().filter(|key| **key != version.key);
            if others.any(|&key| !versions.covers(&Version { key, ..version.clone() })) {
                report.violated(
                    WRITE_ATOMICITY,
                    phrase!("{node} stores {write} without the rest of its batch", node, write)
                        .with(arguments),
                );
            }
        }
    }
}

/// Converts a version to the operation that writes it, for display.
fn as_operation(&Version { key, value, .. }: &Version) -> Argument {
    value.map_or(Operation::Delete { key }, |value| Operation::Set { key, value }).into()
}

//! Computes the deltas that a peer needs, and selects which entries to send when they do not all
//! fit in one message.

use quorate_core::{NodeId, SortedMap, StableHash};

use super::settings::SendOrder;
use super::{Entry, HeartbeatState, Replica, ReplicaVersion, Version};

/// A summary of the sender's replica of one participant's state.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub struct Digest {
    /// The participant.
    pub participant: NodeId,
    /// The replica's version.
    pub version: ReplicaVersion,
    /// The participant's latest heartbeat.
    pub heartbeat_state: HeartbeatState,
}

/// The entries of one participant with versions in `from + 1..=to`.
#[derive(Clone, PartialEq, Eq, StableHash, Debug)]
pub struct Delta {
    /// The participant.
    pub participant: NodeId,
    /// The version of the sender's replica.
    pub version: ReplicaVersion,
    /// The version that the receiver must already have.
    pub from: Version,
    /// The version that the receiver has after applying the delta.
    pub to: Version,
    /// The entries in version order.
    pub entries: Vec<Entry>,
}

/// The size limit and ordering for the deltas in one message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DeltaLimits {
    /// The maximum number of entries.
    pub max_entries: usize,
    /// The order in which participants' entries are selected.
    pub order: SendOrder,
    /// A random offset that breaks ties between participants, so that no participant is starved.
    pub start_offset: usize,
    /// True if each participant's newest entries are sent first. Only the injectable bug
    /// `NEWEST_FIRST` sets this flag.
    pub newest_first: bool,
}

/// The entries of one participant that a peer is missing.
struct MissingEntries {
    participant: NodeId,
    version: ReplicaVersion,
    from: Version,
    entries: Vec<Entry>,
    /// The number of entries selected for sending.
    selected_count: usize,
}

/// Returns the deltas needed by the peer that sent `digests`, and the number of entries omitted
/// because of the size limit. `digests` must be sorted by participant.
#[must_use]
pub fn reconcile(
    replicas: &SortedMap<NodeId, Replica>,
    digests: &[Digest],
    limits: DeltaLimits,
) -> (Vec<Delta>, usize) {
    let missing_for = |(participant, replica): &(NodeId, Replica)| {
        let digest = digests.binary_search_by_key(participant, |digest| digest.participant);
        let version = digest.ok().and_then(|index| digests.get(index)).map(|digest| digest.version);
        missing(*participant, replica, version, limits)
    };
    let mut candidates: Vec<MissingEntries> = replicas.iter().filter_map(missing_for).collect();
    if !candidates.is_empty() {
        let start_offset = limits.start_offset % candidates.len();
        candidates.rotate_left(start_offset);
    }
    let total: usize = candidates.iter().map(|missing| missing.entries.len()).sum();
    let mut remaining = limits.max_entries;
    match limits.order {
        SendOrder::Depth => {
            candidates.sort_by_key(|missing| usize::MAX - missing.entries.len());
            for missing in &mut candidates {
                missing.selected_count = missing.entries.len().min(remaining);
                remaining -= missing.selected_count;
            }
        }
        SendOrder::Breadth => {
            while remaining > 0
                && candidates.iter().any(|missing| missing.selected_count < missing.entries.len())
            {
                for missing in &mut candidates {
                    if remaining > 0 && missing.selected_count < missing.entries.len() {
                        missing.selected_count += 1;
                        remaining -= 1;
                    }
                }
            }
        }
    }
    let omitted = total - (limits.max_entries - remaining);
    (candidates.into_iter().filter_map(MissingEntries::into_delta).collect(), omitted)
}

/// Returns the entries that a peer is missing, or `None` if this replica has nothing that the peer
/// can use.
fn missing(
    participant: NodeId,
    replica: &Replica,
    digest: Option<ReplicaVersion>,
    limits: DeltaLimits,
) -> Option<MissingEntries> {
    let local = replica.version;
    let remote = digest.filter(|remote| remote.generation >= local.generation);
    let remote = remote.unwrap_or(ReplicaVersion::empty(local.generation));
    if remote.generation > local.generation || local.misses_tombstones_of(remote) {
        return None;
    }
    // A peer that may have missed a purged tombstone must resync from version 0.
    let from = if remote.misses_tombstones_of(local) {
        0
    } else if remote.max < local.max {
        remote.max
    } else {
        return None;
    };
    let mut entries: Vec<Entry> =
        replica.entries().filter(|entry| entry.version > from).copied().collect();
    entries.sort_by_key(|entry| entry.version);
    if limits.newest_first {
        entries.reverse();
    }
    Some(MissingEntries { participant, version: local, from, entries, selected_count: 0 })
}

impl MissingEntries {
    /// Builds a delta from the selected entries. A truncated delta covers only the versions up to
    /// its last entry.
    fn into_delta(self) -> Option<Delta> {
        let Self { participant, version, from, mut entries, selected_count } = self;
        let is_complete = selected_count == entries.len();
        entries.truncate(selected_count);
        let max_version = entries.iter().map(|entry| entry.version).max();
        let to = if is_complete { version.max } else { max_version? };
        Some(Delta { participant, version, from, to, entries })
    }
}

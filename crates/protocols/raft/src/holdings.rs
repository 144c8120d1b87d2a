//! The commands that a server holds in its snapshot and its log.

use quorate_core::{Cluster, Holding, HoldingVisitor, NodeId};

use crate::checks::monitor::Monitor;
use crate::state::{Entry, EntryId, Payload, Raft};

pub(crate) fn visit(
    monitor: &Monitor,
    cluster: &Cluster<'_, Raft>,
    node: NodeId,
    visit: &mut HoldingVisitor<'_>,
) {
    let Some(disk) = cluster.durable(node) else { return };
    let mut id = disk.snapshot.as_ref().map_or_else(EntryId::default, |snapshot| snapshot.last);
    // The commit index is volatile, and restarts at the end of the snapshot.
    let commit_index = cluster.volatile(node).map_or(id.index, |server| server.commit_index);
    let mut visit_entry = |index: u64, entry: &Entry| {
        if let Payload::Command(command) = entry.content {
            visit(command.operation, Holding::committed_if(index <= commit_index));
        }
    };
    // A snapshot keeps only the effect of its entries. The ID of the last one identifies all that
    // precede it (§5.3), so follow them back through the entries that the monitor has observed.
    while let Some(observed) = monitor.find_observed_entry(id) {
        visit_entry(id.index, &observed.entry);
        id = EntryId { term: observed.previous_term, index: id.index - 1 };
    }
    for (index, entry) in disk.entries_after(0) {
        visit_entry(index, entry);
    }
}

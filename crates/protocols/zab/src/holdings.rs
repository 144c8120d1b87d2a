//! The transactions that a server holds in its snapshot and its log.

use quorate_core::{Cluster, Holding, HoldingVisitor, NodeId};

use crate::checks::monitor::Monitor;
use crate::state::Zab;

pub(crate) fn visit(
    monitor: &Monitor,
    cluster: &Cluster<'_, Zab>,
    node: NodeId,
    visit: &mut HoldingVisitor<'_>,
) {
    let Some(disk) = cluster.durable(node) else { return };
    let snapshot = &disk.log.snapshot;
    // A snapshot keeps only the effect of its transactions, but the monitor has the committed log.
    for transaction in monitor.committed.iter().take(snapshot.slot as usize) {
        visit(transaction.command.operation, Holding::Committed);
    }
    let applied_slot = cluster.volatile(node).map_or(snapshot.slot, |server| server.applied_slot);
    for (slot, transaction) in (snapshot.slot + 1..).zip(disk.log.transactions.iter()) {
        visit(transaction.command.operation, Holding::committed_if(slot <= applied_slot));
    }
}

//! The commands that a server holds in its snapshot and its slots.

use quorate_core::{Cluster, Holding, HoldingVisitor, NodeId};

use super::checks::monitor::Monitor;
use super::state::log::Slots;
use super::state::{Decree, MultiPaxos, Proposal};

pub(super) fn visit(
    monitor: &Monitor,
    cluster: &Cluster<'_, MultiPaxos>,
    node: NodeId,
    visit: &mut HoldingVisitor<'_>,
) {
    let Some(disk) = cluster.durable(node) else { return };
    // A snapshot keeps only the effect of its commands, but the monitor knows what was chosen.
    for command in monitor.chosen_commands(disk.snapshot.slot) {
        visit(command.operation, Holding::Committed);
    }
    let (slots, executed) = match cluster.volatile(node) {
        Some(server) => (Slots::of(server, disk), server.last_executed),
        None => (Slots::on_disk(disk), disk.chosen()),
    };
    // A slot's decision replaces the server's vote, which may be for another command.
    for slot in disk.accepted.compacted_up_to + 1..=slots.last_slot() {
        if let Some(Proposal { decree: Decree::Command(command), .. }) = slots.get(slot) {
            let is_chosen = slot <= executed || slots.decisions.contains(slot);
            visit(command.operation, Holding::committed_if(is_chosen));
        }
    }
}

//! Round-robin assignment of proposal numbers to nodes: node A owns 1, node B owns 2, and so on,
//! wrapping around after the last node. No two nodes share a number, and every node can always pick
//! a higher number.

use quorate_core::NodeId;

/// Returns the node that owns `number`. Numbers start at 1.
pub(crate) fn owner(number: u64, nodes: usize) -> NodeId {
    NodeId::new((number.saturating_sub(1) % nodes.max(1) as u64) as u16)
}

/// Returns the lowest number greater than `floor` that is assigned to `owner`.
pub(crate) fn next(floor: u64, owner: NodeId, nodes: usize) -> u64 {
    let nodes = nodes.max(1) as u64;
    let offset = (owner.index() as u64 + nodes - floor % nodes) % nodes;
    floor.saturating_add(1 + offset)
}

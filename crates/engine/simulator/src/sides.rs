//! Finds the sides of a network partition.

use quorate_core::{CompactSort, NodeId};

/// The connected components of the network, smallest first, each in alphabetical order. No message
/// can pass between two components in either direction.
#[must_use]
pub fn components(nodes: usize, is_cut: &dyn Fn(NodeId, NodeId) -> bool) -> Vec<Vec<NodeId>> {
    components_among((0..nodes as u16).map(NodeId::new).collect(), is_cut)
}

/// Like [`components`], for the network that only some of the nodes form.
pub(crate) fn components_among(
    mut unvisited: Vec<NodeId>,
    is_cut: &dyn Fn(NodeId, NodeId) -> bool,
) -> Vec<Vec<NodeId>> {
    let mut components = Vec::new();
    while !unvisited.is_empty() {
        let (mut members, mut next) = (vec![unvisited.remove(0)], 0);
        while let Some(&member) = members.get(next) {
            unvisited.retain(|&other| {
                let is_disconnected = is_cut(member, other) && is_cut(other, member);
                members.extend((!is_disconnected).then_some(other));
                is_disconnected
            });
            next += 1;
        }
        members.compact_sort_by_key(|it| *it);
        components.push(members);
    }
    components.compact_sort_by_key(Vec::len);
    components
}

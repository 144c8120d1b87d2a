//! Seats each side of a partition on one arc of the ring, and moves few nodes to do so.
//!
//! The clients' seats do not count, so the first and the last node are neighbors.

use quorate_core::{CompactSort, NodeId};

/// Adjacent seats, in clockwise order. They may continue from the last seat to the first.
#[derive(Clone, Copy)]
pub(super) struct Arc {
    /// The index of the side that sits here.
    pub(super) side: usize,
    pub(super) first: usize,
    pub(super) count: usize,
}

impl Arc {
    /// The seats, in a ring of `nodes` seats.
    fn seats(self, nodes: usize) -> impl Iterator<Item = usize> {
        (self.first..self.first + self.count).map(move |seat| seat % nodes)
    }

    /// True if the node's usual seat is part of the arc.
    fn has_seat_of(self, node: NodeId, nodes: usize) -> bool {
        (node.index() + nodes - self.first) % nodes < self.count
    }
}

/// Gives each side an arc, and returns the arcs in clockwise order. The members of a side must be
/// sorted. If the sides already sit on arcs, these are the result.
pub(super) fn choose_arcs(sides: &[Vec<NodeId>], nodes: usize) -> Vec<Arc> {
    // Sides that already sit on arcs follow each other in the order of their first members.
    let mut order = Vec::from_iter(0..sides.len());
    order.compact_sort_by_key(|side| sides[*side][0]);

    // Try each rotation of that order, and keep the first that leaves the most nodes seated.
    let mut best = Vec::new();
    let mut most_seated = 0;
    for rotation in 0..nodes {
        let mut arcs = Vec::new();
        let mut seated = 0;
        let mut first = rotation;
        for &side in &order {
            let arc = Arc { side, first, count: sides[side].len() };
            seated += sides[side].iter().filter(|node| arc.has_seat_of(**node, nodes)).count();
            first = (first + arc.count) % nodes;
            arcs.push(arc);
        }
        if seated > most_seated {
            most_seated = seated;
            best = arcs;
        }
    }
    best
}

/// Returns the seat of each node. A node moves only if its usual seat is not on its side's arc.
pub(super) fn assign_seats(sides: &[Vec<NodeId>], arcs: &[Arc], nodes: usize) -> Vec<usize> {
    let mut seating = Vec::from_iter(0..nodes);
    for arc in arcs {
        let members = &sides[arc.side];
        let arriving = members.iter().filter(|node| !arc.has_seat_of(**node, nodes));
        let vacated = arc.seats(nodes).filter(|seat| !members.contains(&NodeId::new(*seat as u16)));
        for (node, seat) in arriving.zip(vacated) {
            seating[node.index()] = seat;
        }
    }
    seating
}

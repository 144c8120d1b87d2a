//! Builds the walls between the sides of a partition, and the outline of each side.
//!
//! A *gate* is the place between two seats where one side ends and the next begins. From each gate,
//! an outer wall runs to the edge of the view, between the captions. Each side but the largest also
//! has an inner wall, which crosses the ring from one of its gates to the other.

use quorate_core::CompactSort;

use crate::cluster::layout::{CLEARANCE, Facing, Layout};
use crate::cluster::seating::Arc;
use crate::graphics::geometry::{Area, Direction, Point};

/// The width of a wall's stroke.
pub(crate) const WALL_WIDTH: f64 = 5.0;
/// A wall that would touch a node makes a detour, which grows in steps of this length.
const DETOUR_STEP: f64 = 2.0;
/// The longest detour is about three node radii.
const DETOUR_STEPS_MAX: u8 = 50;
/// Distances that differ by less than this are equal but for rounding.
const ROUNDING: f64 = 0.01;

/// The geometry of a partition.
pub(super) struct Walls {
    /// The endpoints of each straight piece of wall.
    pub(super) pieces: Vec<[Point; 2]>,
    /// The outline of each arc's side.
    pub(super) outlines: Vec<Vec<Point>>,
}

#[derive(Clone, Copy)]
struct Gate {
    at: Point,
    /// The direction into the ring, which is as far from both seats as possible.
    inward: Direction,
    /// The outer wall runs to this point, and from there straight to the edge.
    bend: Point,
    edge: Point,
}

impl Walls {
    /// Separates two or more arcs, which are in clockwise order. `largest` is an index into them.
    pub(super) fn new(layout: &Layout, arcs: &[Arc], largest: usize) -> Self {
        let area = tinted_area(layout);
        let gates = gates(layout, area, arcs);
        let mut pieces = Vec::new();
        for gate in &gates {
            add_pieces(&mut pieces, &[gate.at, gate.bend, gate.edge]);
        }

        // Every side extends from its gates to the edge of the view.
        let gates_of = |arc: usize| [gates[arc], gates[(arc + 1) % gates.len()]];
        let mut outlines = Vec::from_iter((0..arcs.len()).map(|arc| rim(area, gates_of(arc))));

        // An inner wall closes the outline of its own side, and a part of the largest side's.
        for arc in (1..arcs.len()).map(|offset| (largest + offset) % arcs.len()) {
            let wall = inner_wall(layout, gates_of(arc));
            add_pieces(&mut pieces, &wall);
            outlines[arc].extend(wall.iter().rev());
            outlines[largest].extend(wall);
        }
        Self { pieces, outlines }
    }
}

fn add_pieces(pieces: &mut Vec<[Point; 2]>, corners: &[Point]) {
    for pair in corners.windows(2) {
        if pair[0].distance(pair[1]) > ROUNDING {
            pieces.push([pair[0], pair[1]]);
        }
    }
}

/// The part of the view above the clients, which belong to no side.
fn tinted_area(layout: &Layout) -> Area {
    if layout.client_count() == 0 {
        return layout.bounds;
    }
    Area { bottom: layout.seats[0].at.y + layout.outer_radius() + CLEARANCE, ..layout.bounds }
}

/// The gate before each arc.
fn gates(layout: &Layout, area: Area, arcs: &[Arc]) -> Vec<Gate> {
    let mut gates = Vec::new();
    for (index, arc) in arcs.iter().enumerate() {
        gates.push(if arc.first == 0 {
            // In line with the next gate, this one makes the wall of two sides straight.
            bottom_gate(layout, area, layout.gate(arc.count - 1).x)
        } else {
            let previous = arcs[(index + arcs.len() - 1) % arcs.len()];
            gate_after(layout, area, arc.first - 1, [previous.count == 1, arc.count == 1])
        });
    }
    gates
}

/// The gate between the last node and the first. It is as close to `x` as these nodes allow.
fn bottom_gate(layout: &Layout, area: Area, x: f64) -> Gate {
    let first = layout.seats[0].at;
    let last = layout.seats[layout.seating.len() - 1].at;
    let margin = layout.outer_radius() + layout.radius + CLEARANCE;
    let leftmost = (first.x + margin).min(area.center().x);
    let rightmost = (last.x - margin).max(area.center().x);

    let at = Point::new(x.max(leftmost).min(rightmost), first.y);
    Gate { at, inward: Direction::new(0.0, -1.0), bend: at, edge: Point::new(at.x, area.bottom) }
}

/// The gate between a seat and the next. `is_lone` says which of the two are alone on their side.
fn gate_after(layout: &Layout, area: Area, seat: usize, is_lone: [bool; 2]) -> Gate {
    let at = layout.gate(seat);
    let inward = layout.seats[seat].at.direction(layout.seats[seat + 1].at).right();
    let heading = outer_heading(layout, seat, is_lone);
    let edge_from = |start: Point| match heading {
        Facing::Left => Point::new(area.left, start.y),
        Facing::Up => Point::new(start.x, area.top),
        Facing::Right => Point::new(area.right, start.y),
        Facing::Down => Point::new(start.x, area.bottom),
    };

    // In a crowded ring, a neighbor can be in the way, so the wall first leaves the ring.
    let wanted = (layout.outer_radius() + WALL_WIDTH / 2.0).min(clearance(layout, [at, at]));
    let [bend, edge] = shortest_detour(layout, wanted, &|length| {
        let bend = at.translated(inward, -length);
        [bend, edge_from(bend)]
    });
    Gate { at, inward, bend, edge }
}

/// The direction in which the outer wall after a seat runs.
fn outer_heading(layout: &Layout, seat: usize, is_lone: [bool; 2]) -> Facing {
    let [before, after] = [layout.seats[seat], layout.seats[seat + 1]];
    if layout.seats.len() == 2 {
        return Facing::Up;
    }
    if before.facing == after.facing {
        return before.facing;
    }
    // Between a left and a right seat, the wall is at the top of the ring.
    if before.facing.is_beside() && after.facing.is_beside() {
        return Facing::Up;
    }

    // One seat is at the top or the bottom, where an upright wall takes half of its caption's room.
    // That is too much if another wall or caption limits the other half.
    let (beside, pole, is_pole_lone) = if before.facing.is_beside() {
        (before, after, is_lone[1])
    } else {
        (after, before, is_lone[0])
    };
    let shares_pole = layout.seats.iter().filter(|seat| seat.facing == pole.facing).count() > 1;
    if layout.has_captions && (is_pole_lone || shares_pole) {
        return beside.facing;
    }

    // A lone neighbor needs no more than a sideways wall, if that fits between the two.
    let has_gap = (pole.at.y - beside.at.y).abs() > 2.0 * layout.radius;
    if has_gap && is_lone.contains(&true) { beside.facing } else { pole.facing }
}

/// The corners of the wall from one gate to another, which bends inward if a node is in its way.
fn inner_wall(layout: &Layout, [from, to]: [Gate; 2]) -> [Point; 4] {
    let at_gates = clearance(layout, [from.at, from.at]).min(clearance(layout, [to.at, to.at]));
    let wanted = (layout.outer_radius() + CLEARANCE / 2.0).min(at_gates);
    let [first, second] = shortest_detour(layout, wanted, &|length| {
        [from.at.translated(from.inward, length), to.at.translated(to.inward, length)]
    });
    [from.at, first, second, to.at]
}

/// Returns the first `piece` of wall that keeps the `wanted` distance from every node. Its argument
/// is the length of the detour. If no detour helps, there is none.
fn shortest_detour(layout: &Layout, wanted: f64, piece: &dyn Fn(f64) -> [Point; 2]) -> [Point; 2] {
    for steps in 0..=DETOUR_STEPS_MAX {
        let candidate = piece(f64::from(steps) * DETOUR_STEP);
        if clearance(layout, candidate) + ROUNDING >= wanted {
            return candidate;
        }
    }
    piece(0.0)
}

/// The distance from a piece of wall to the center of the nearest node.
fn clearance(layout: &Layout, [from, to]: [Point; 2]) -> f64 {
    let direction = from.direction(to);
    let mut nearest = f64::MAX;
    for seat in &layout.seats[..layout.seating.len()] {
        let along = direction.dot(seat.at.relative_to(from)).min(from.distance(to)).max(0.0);
        nearest = nearest.min(seat.at.distance(from.translated(direction, along)));
    }
    nearest
}

/// The path that leaves through one gate, follows the edge clockwise and enters the other.
fn rim(area: Area, [from, to]: [Gate; 2]) -> Vec<Point> {
    // Angles are compared in whole hundredths of a degree, clockwise from the first gate's wall.
    const FULL_TURN: u32 = 36_000;
    let degrees = |at: Point| area.center().direction(at).degrees();
    let turn =
        |at: &Point| ((degrees(*at) - degrees(from.edge) + 360.0) * 100.0) as u32 % FULL_TURN;

    let mut corners = area.corners().to_vec();
    corners.retain(|corner| turn(corner) < turn(&to.edge));
    corners.compact_sort_by_key(turn);
    [&[from.at, from.bend, from.edge], &corners[..], &[to.edge, to.bend, to.at]].concat()
}

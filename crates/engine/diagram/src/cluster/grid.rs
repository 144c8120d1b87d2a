//! The grid view, which draws thousands of nodes as cells and shows a rumor spreading as a wave.
//!
//! If any node can contact any other node, position is irrelevant to the protocol. The grid
//! therefore uses position to show when a node was informed (first received the rumor). Each newly
//! informed node moves to the free slot closest to the center, so the area of the wave is
//! proportional to the number of informed nodes.
//!
//! The grid is divided into sectors by node ID. A cut through the center thus splits the nodes into
//! contiguous ID ranges, and the wave advances independently in each range.
//!
//! A newly informed node swaps slots with an uninformed node. The swap is invisible, because all
//! uninformed nodes look the same.

use std::f64::consts::{PI, TAU};

use quorate_core::{CompactSort, Compartment, Language, NodeId, Status};
use quorate_simulator::{Group, World};

use crate::cluster::draw::wall_label_at;
use crate::cluster::layout::Insets;
use crate::cluster::spread::compartments;
use crate::graphics::geometry::{Direction, Point, Size};
use crate::graphics::shape::Shape;

/// The state that a cell shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum GridCell {
    /// A running node and its state in the epidemic model (susceptible, infective or removed).
    Running(Compartment),
    /// A node that is not running.
    Down,
}

impl GridCell {
    /// All cell states, in order.
    pub const ALL: [Self; 4] = [
        Self::Running(Compartment::Susceptible),
        Self::Running(Compartment::Infective),
        Self::Running(Compartment::Removed),
        Self::Down,
    ];

    /// The size of the cell, given the largest cell's side. States differ in size as well as in
    /// color, and a node that is down is a dash.
    #[must_use]
    pub fn size(self, side: f64) -> Size {
        let (width, height) = match self {
            Self::Running(Compartment::Infective) => (1.0, 1.0),
            Self::Running(Compartment::Removed) => (0.75, 0.75),
            Self::Running(Compartment::Susceptible) => (0.4, 0.4),
            Self::Down => (1.0, 0.3),
        };
        Size::new(side * width, side * height)
    }
}

/// Counts the nodes in each state of [`GridCell::ALL`]. Returns `None` for a non-epidemic
/// protocol.
#[must_use]
pub fn count_cells(world: &World) -> Option<[usize; GridCell::ALL.len()]> {
    let [susceptible, infective, removed] = compartments(world)?;
    let mut running = [susceptible, infective, removed];
    let mut down = 0;
    let propagation = world.monitor()?.propagation()?;
    for (node, process) in world.processes().iter().enumerate() {
        if process.status != Status::Up {
            let compartment = propagation.compartment(NodeId::new(node as u16)) as usize;
            running[compartment] = running[compartment].saturating_sub(1);
            down += 1;
        }
    }
    let [susceptible, infective, removed] = running;
    Some([susceptible, infective, removed, down])
}

/// The grid's slots and the assignment of nodes to them.
#[derive(Clone, Debug)]
pub struct GridDiagram {
    /// The center of the grid.
    pub center: Point,
    /// The grid's horizontal and vertical radii.
    pub radii: Size,
    /// The distance between adjacent cells. It is an integer, so that cells render sharply.
    pub pitch: f64,
    /// The center of each slot, relative to the grid's center. Slots are sorted by sector and then
    /// by distance from the center.
    slots: Vec<Point>,
    /// The index of each sector's first slot, which is also the index of its first node. The last
    /// element is the total number of slots.
    sectors: Vec<usize>,
    /// The start angle of each sector, in turns clockwise from the top.
    boundaries: Vec<f64>,
    /// The direction in which each sector is shifted to show a partition.
    shifts: Vec<Direction>,
    node_at: Vec<u16>,
    slot_of: Vec<u16>,
    /// The number of informed nodes in each sector.
    informed: Vec<usize>,
    /// The number of entries in the rumor's arrival list that have been processed.
    arrivals: usize,
    cells: Vec<GridCell>,
    changed: Vec<usize>,
}

/// The maximum number of sectors, and the minimum number of nodes per sector.
const SECTORS_MAX: usize = 24;
const SECTOR_NODES_MIN: usize = 24;
/// The distance by which each side of a partition is shifted.
const PARTITION_SHIFT: f64 = 8.0;
/// The distance of a wall's label from the center, as a fraction of the radius.
const WALL_LABEL_POSITION: f64 = 0.88;
/// The hit-test radius of a cell, as a multiple of the pitch.
const HIT_RADIUS: f64 = 1.5;

impl GridDiagram {
    /// Creates a grid in which no node is informed.
    #[must_use]
    pub fn new(nodes: usize, size: Size, insets: &Insets) -> Self {
        let count = (nodes / SECTOR_NODES_MIN).clamp(1, SECTORS_MAX);
        let sectors: Vec<usize> = (0..=count).map(|sector| sector * nodes / count).collect();
        let width = (size.width - insets.left - insets.right).max(1.0);
        let height = (size.height - insets.top - insets.bottom).max(1.0);
        let center = Point::new(insets.left + width / 2.0, insets.top + height / 2.0);
        let center = Point::new(center.x.round(), center.y.round());
        let max_radii = [width, height].map(|length| (length / 2.0 - PARTITION_SHIFT).max(1.0));
        // Use the largest integer pitch that fits, so that all cells have the same area.
        let per_node = PI * max_radii[0] * max_radii[1] / nodes.max(1) as f64;
        let pitch = per_node.sqrt().floor().max(1.0);
        let fill_scale = (pitch * pitch / per_node).sqrt();
        let radii = Size::new(max_radii[0] * fill_scale, max_radii[1] * fill_scale);
        let (slots, boundaries) = slots(&sectors, pitch, radii);
        let numbers: Vec<u16> = (0..nodes).map(|node| node as u16).collect();
        Self {
            center,
            radii,
            pitch,
            slots,
            boundaries,
            shifts: vec![Direction::default(); count],
            node_at: numbers.clone(),
            slot_of: numbers,
            informed: vec![0; count],
            sectors,
            arrivals: 0,
            cells: vec![GridCell::Running(Compartment::Susceptible); nodes],
            changed: (0..nodes).collect(),
        }
    }

    /// Updates the grid from the simulator state. If the simulation has not been rewound or
    /// replaced since the last call, you can pass the nodes that changed as `touched`, and only
    /// those nodes are updated.
    pub fn update(&mut self, world: &World, touched: Option<&[NodeId]>) {
        let propagation = world.monitor().and_then(|monitor| monitor.propagation());
        let arrivals = propagation.map_or(0, |propagation| propagation.arrivals().len());
        let is_incremental = touched.is_some() && arrivals >= self.arrivals;
        if !is_incremental {
            self.reset();
        }
        if let Some(propagation) = propagation {
            for arrival in propagation.arrivals().range(self.arrivals, arrivals) {
                self.mark_informed(arrival.node, is_incremental);
            }
        }
        self.arrivals = arrivals;
        let processes = world.processes();
        let mut set_cell = |node: usize| {
            let is_running =
                processes.get(node).is_some_and(|process| process.status == Status::Up);
            let id = NodeId::new(node as u16);
            let compartment =
                || propagation.map_or(Compartment::Susceptible, |it| it.compartment(id));
            let cell = if is_running { GridCell::Running(compartment()) } else { GridCell::Down };
            self.set_cell(node, cell);
        };
        match touched.filter(|_| is_incremental) {
            Some(touched) => touched.iter().for_each(|node| set_cell(node.index())),
            None => (0..processes.len()).for_each(set_cell),
        }
        self.update_partition(world);
    }

    /// Marks every node as uninformed and returns it to its initial slot.
    fn reset(&mut self) {
        for (node, (at, of)) in self.node_at.iter_mut().zip(&mut self.slot_of).enumerate() {
            (*at, *of) = (node as u16, node as u16);
        }
        self.informed.fill(0);
        self.arrivals = 0;
    }

    /// Swaps a newly informed node into the innermost free slot of its sector. If `with_cells` is
    /// true, the cell states of the two slots are swapped as well.
    fn mark_informed(&mut self, node: NodeId, with_cells: bool) {
        let sector = self.sector_of(node.index());
        let (Some(informed), Some(start)) =
            (self.informed.get_mut(sector), self.sectors.get(sector))
        else {
            return;
        };
        let next = start + *informed;
        let Some(place) = self.slot_of.get(node.index()).map(|place| usize::from(*place)) else {
            return;
        };
        // A node keeps its slot if it loses the rumor and later receives it again.
        if place < next {
            return;
        }
        *informed += 1;
        let other = self.node_at.get(next).copied().unwrap_or(node.index() as u16);
        self.node_at.swap(place, next);
        self.slot_of.swap(node.index(), usize::from(other));
        if with_cells && self.cells.get(place) != self.cells.get(next) {
            self.cells.swap(place, next);
            self.changed.extend([place, next]);
        }
    }

    fn set_cell(&mut self, node: usize, cell: GridCell) {
        let place = self.slot_of.get(node).map_or(node, |place| usize::from(*place));
        if let Some(shown) = self.cells.get_mut(place)
            && *shown != cell
        {
            *shown = cell;
            self.changed.push(place);
        }
    }

    /// Moves the sides of a network partition apart.
    fn update_partition(&mut self, world: &World) {
        let count = self.shifts.len();
        let cuts: Vec<usize> = if world.has_cuts() && count > 1 {
            (0..count).filter(|boundary| self.is_cut_at(world, *boundary)).collect()
        } else {
            Vec::new()
        };
        let mut shifts = vec![Direction::default(); count];
        if cuts.len() > 1 {
            for (position, start) in cuts.iter().enumerate() {
                let end = cuts.get(position + 1).copied().unwrap_or(cuts[0] + count);
                let [from, to] = [*start, end % count].map(|boundary| self.boundary(boundary));
                let turn = from + (to - from).rem_euclid(1.0) / 2.0;
                let direction =
                    Point::default().direction(Point::default().on_ellipse(self.radii, turn));
                for sector in *start..end {
                    shifts[sector % count] = direction;
                }
            }
        }
        if shifts != self.shifts {
            self.shifts = shifts;
            self.invalidate_all();
        }
    }

    /// True if the link between the last node before a sector boundary and the first node after it
    /// is cut in either direction.
    fn is_cut_at(&self, world: &World, boundary: usize) -> bool {
        let first = self.sectors.get(boundary).copied().unwrap_or(0);
        let before = if first == 0 { self.cells.len() } else { first } - 1;
        let [one, other] = [before, first].map(|node| NodeId::new(node as u16));
        world.is_cut(one, other) || world.is_cut(other, one)
    }

    fn boundary(&self, boundary: usize) -> f64 {
        self.boundaries.get(boundary).copied().unwrap_or(0.0)
    }

    fn sector_of(&self, node: usize) -> usize {
        self.sectors.partition_point(|start| *start <= node).saturating_sub(1)
    }

    /// Returns the slots that have changed since the last call, in arbitrary order.
    pub fn take_changed(&mut self) -> Vec<usize> {
        std::mem::take(&mut self.changed)
    }

    /// Marks all cells for redrawing.
    pub fn invalidate_all(&mut self) {
        self.changed = (0..self.cells.len()).collect();
    }

    /// All cells, indexed by slot.
    #[must_use]
    pub fn cells(&self) -> &[GridCell] {
        &self.cells
    }

    /// True if a network partition has split the grid.
    #[must_use]
    pub fn is_partitioned(&self) -> bool {
        self.shifts.iter().any(|shifts| *shifts != Direction::default())
    }

    /// Draws a labeled wall in the gaps between the sides of a partition.
    #[must_use]
    pub fn partition_wall(&self, language: Language) -> Option<Shape> {
        let count = self.shifts.len();
        let ends: Vec<_> = (0..count)
            .filter(|sector| self.shifts[*sector] != self.shifts[(sector + count - 1) % count])
            .map(|sector| self.center.on_ellipse(self.radii, self.boundary(sector)))
            .collect();
        let at = self.center.lerp(*ends.last()?, WALL_LABEL_POSITION);
        let wall = Shape::group("partitions").set("text-anchor", "middle");
        let lines = ends.iter().map(|end| Shape::line("partition-line", self.center, *end));
        Some(wall.with_all(lines).with(wall_label_at(at, language)))
    }

    /// The center of a slot.
    #[must_use]
    pub fn at(&self, place: usize) -> Point {
        let offset = self.slots.get(place).copied().unwrap_or_default();
        let Direction { dx, dy } =
            self.shifts.get(self.sector_of(place)).copied().unwrap_or_default();
        Point::new(
            self.center.x + offset.x + (dx * PARTITION_SHIFT).round(),
            self.center.y + offset.y + (dy * PARTITION_SHIFT).round(),
        )
    }

    /// The position of a node.
    #[must_use]
    pub fn place(&self, node: NodeId) -> Option<Point> {
        let place = self.slot_of.get(node.index()).filter(|_| !node.is_client())?;
        Some(self.at(usize::from(*place)))
    }

    /// The node whose cell is at a point.
    #[must_use]
    pub fn node_at(&self, point: Point) -> Option<NodeId> {
        let nearest = self.nearest(|at| Some(at.distance(point)))?;
        let reach = self.pitch * HIT_RADIUS;
        (self.place(nearest)?.distance(point) <= reach).then_some(nearest)
    }

    /// The nearest node in a direction, or the central node if `from` is `None`.
    #[must_use]
    pub fn next(&self, from: Option<NodeId>, Direction { dx, dy }: Direction) -> Option<NodeId> {
        let Some(here) = from.and_then(|node| self.place(node)) else {
            return self.nearest(|at| Some(at.distance(self.center)));
        };
        self.nearest(|at| {
            let (x, y) = (at.x - here.x, at.y - here.y);
            let (ahead, lateral) = (x * dx + y * dy, (x * dy - y * dx).abs());
            (ahead > 0.0 && lateral <= ahead).then_some(ahead + 2.0 * lateral)
        })
    }

    fn nearest(&self, distance: impl Fn(Point) -> Option<f64>) -> Option<NodeId> {
        let slots = 0..self.slots.len();
        let near = slots.filter_map(|place| Some((distance(self.at(place))?, place)));
        let (_, place) = near.min_by(|(one, _), (other, _)| one.total_cmp(other))?;
        self.node_at.get(place).map(|node| NodeId::new(*node))
    }

    /// The radii of the wave when the given fraction of nodes is informed.
    #[must_use]
    pub fn wave(&self, fraction: f64) -> Size {
        let radius = fraction.clamp(0.0, 1.0).sqrt();
        Size::new(self.radii.width * radius, self.radii.height * radius)
    }

    /// Snaps the ends of a line to the nearest sector boundaries and returns the resulting cut.
    /// Returns `None` if both ends snap to the same boundary.
    #[must_use]
    pub fn cut_by(&self, line: [Point; 2]) -> Option<GridCut> {
        let boundaries = line.map(|end| {
            let (dx, dy) = (
                (end.x - self.center.x) / self.radii.width,
                (end.y - self.center.y) / self.radii.height,
            );
            let turn = libm::atan2(dx, -dy) / TAU;
            let offset = |boundary: &f64| ((boundary - turn + 0.5).rem_euclid(1.0) - 0.5).abs();
            let boundaries = self.boundaries.iter().enumerate();
            boundaries
                .min_by(|(_, one), (_, other)| offset(one).total_cmp(&offset(other)))
                .map(|it| it.0)
        });
        let [Some(one), Some(other)] = boundaries else { return None };
        (one != other).then_some(GridCut { boundaries: [one.min(other), one.max(other)] })
    }

    /// Returns a cut that bisects the grid, starting at the first boundary of `node`'s sector.
    #[must_use]
    pub fn bisect_at(&self, node: Option<NodeId>) -> Option<GridCut> {
        let count = self.boundaries.len();
        let boundary = node.map_or(0, |node| self.sector_of(node.index()));
        let other = (boundary + count / 2) % count.max(1);
        (boundary != other)
            .then_some(GridCut { boundaries: [boundary.min(other), boundary.max(other)] })
    }

    /// The polyline of a cut: from the rim to the center and back out to the rim.
    #[must_use]
    pub fn line(&self, cut: GridCut) -> [Point; 3] {
        let radii =
            Size::new(self.radii.width + PARTITION_SHIFT, self.radii.height + PARTITION_SHIFT);
        let [from, to] =
            cut.boundaries.map(|boundary| self.center.on_ellipse(radii, self.boundary(boundary)));
        [from, self.center, to]
    }

    /// The nodes on each side of a cut.
    #[must_use]
    pub fn sides(&self, cut: GridCut) -> [Group; 2] {
        let [from, to] =
            cut.boundaries.map(|boundary| self.sectors.get(boundary).copied().unwrap_or(0));
        let all = || 0..self.cells.len();
        let inside = |node: &usize| (from..to).contains(node);
        let group = |nodes: &mut dyn Iterator<Item = usize>| {
            Group::new(nodes.map(|node| NodeId::new(node as u16)))
        };
        [group(&mut all().filter(inside)), group(&mut all().filter(|node| !inside(node)))]
    }
}

/// A cut through the grid, defined by two sector boundaries.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct GridCut {
    boundaries: [usize; 2],
}

/// Returns the cell centers inside an ellipse, sorted by sector. Also returns the start angle of
/// each sector.
fn slots(sectors: &[usize], pitch: f64, radii: Size) -> (Vec<Point>, Vec<f64>) {
    let nodes = sectors.last().copied().unwrap_or(0);
    // Polar coordinates of a point: squared radius (1 at the rim) and angle.
    let squared_radius = |at: &Point| {
        let (across, down) = (at.x / radii.width, at.y / radii.height);
        across * across + down * down
    };
    let turn = |at: &Point| {
        let turn = libm::atan2(at.x / radii.width, -at.y / radii.height) / TAU;
        turn.rem_euclid(1.0)
    };
    // Generate two extra cells in each direction, because the rim is jagged.
    let count = |length: f64| (length / pitch) as i32 + 2;
    let cell_centers =
        |length| (-count(length)..count(length)).map(|at| (f64::from(at) + 0.5) * pitch);
    let row = |y| cell_centers(radii.width).map(move |x| Point::new(x, y));
    let mut slots: Vec<Point> = cell_centers(radii.height).flat_map(row).collect();
    sort_by(&mut slots, squared_radius);
    slots.truncate(nodes);
    sort_by(&mut slots, turn);
    // The boundaries must be measured while the slots are still sorted by angle.
    let turn_at = |place: usize| slots.get(place).map_or(0.0, turn);
    let boundary =
        |from: usize| from.checked_sub(1).map_or(0.0, |last| (turn_at(last) + turn_at(from)) / 2.0);
    let boundaries = sectors.windows(2).map(|ends| boundary(ends[0])).collect();
    for ends in sectors.windows(2) {
        if let Some(sector) = slots.get_mut(ends[0]..ends[1]) {
            sort_by(sector, squared_radius);
        }
    }
    (slots, boundaries)
}

fn sort_by(slots: &mut [Point], key: impl Fn(&Point) -> f64) {
    slots.compact_sort_by(|one, other| key(one).total_cmp(&key(other)));
}

#[cfg(test)]
mod tests {
    use super::*;

    const SIZE: Size = Size::new(880.0, 546.0);

    fn grid(nodes: usize) -> GridDiagram {
        GridDiagram::new(nodes, SIZE, &Insets { top: 52.0, bottom: 56.0, ..Insets::default() })
    }

    #[test]
    fn every_node_has_a_distinct_cell_within_bounds() {
        for nodes in [65, 999, 10_000] {
            let grid = grid(nodes);
            let mut slots: Vec<_> = (0..nodes)
                .map(|place| grid.at(place))
                .map(|at| ((at.x * 2.0) as i64, (at.y * 2.0) as i64))
                .collect();
            slots.sort_unstable();
            slots.dedup();
            assert_eq!(slots.len(), nodes);
            let inside = |(x, y): &(i64, i64)| (0..1_760).contains(x) && (104..980).contains(y);
            assert!(slots.iter().all(inside), "{nodes}");
        }
    }

    #[test]
    fn wave_radius_matches_the_informed_fraction() {
        let mut grid = grid(10_000);
        for node in 0..10_000 {
            if node % 4 == 0 {
                grid.mark_informed(NodeId::new(node), true);
            }
        }
        let rim = grid.wave(0.25);
        for node in 0..10_000 {
            let at = grid.place(NodeId::new(node)).expect("every node has a position");
            let (x, y) = (at.x - grid.center.x, at.y - grid.center.y);
            let (across, down) = (x / rim.width, y / rim.height);
            let radial_distance = (across * across + down * down).sqrt();
            let is_informed = node % 4 == 0;
            assert!(
                if is_informed { radial_distance < 1.08 } else { radial_distance > 0.92 },
                "{node}: {radial_distance}"
            );
        }
    }

    #[test]
    fn line_through_the_center_halves_the_grid() {
        let grid = grid(10_000);
        let Point { x, y } = grid.center;
        let cut = grid.cut_by([Point::new(x, y - 150.0), Point::new(x, y + 150.0)]);
        let cut = cut.expect("the line crosses the grid");
        assert_eq!(Some(cut), grid.bisect_at(Some(NodeId::new(0))));
        assert!(grid.line(cut).iter().all(|point| (point.x - x).abs() < 1.0));
        let sides = grid.sides(cut);
        assert_eq!(sides.each_ref().map(Group::len), [5_000, 5_000]);
        for (side, is_right) in sides.iter().zip([true, false]) {
            for node in side.iter() {
                let offset = grid.place(node).expect("every node has a position").x - x;
                let near_edge = offset.abs() < 2.0 * grid.pitch;
                assert!(near_edge || (offset > 0.0) == is_right, "{node}");
            }
        }
        assert_eq!(grid.cut_by([Point::new(x + 90.0, y), Point::new(x + 100.0, y)]), None);
    }

    #[test]
    fn cells_support_hit_testing_and_keyboard_navigation() {
        let grid = grid(1_000);
        for node in (0..1_000).map(NodeId::new) {
            assert_eq!(
                grid.node_at(grid.place(node).expect("every node has a position")),
                Some(node)
            );
        }
        assert_eq!(grid.node_at(Point::new(1.0, 60.0)), None);
        let first = grid.next(None, Direction::new(1.0, 0.0)).expect("the grid has a central node");
        let right = grid
            .next(Some(first), Direction::new(1.0, 0.0))
            .expect("the central node has a right neighbor");
        assert_eq!(grid.next(Some(right), Direction::new(-1.0, 0.0)), Some(first));
    }
}

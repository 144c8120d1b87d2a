//! The full labels (pills) of the messages in a static diagram, and of the selected message.
//!
//! The place of a label suggests how far its message got, so it stays on its sender's side of a
//! partition. A message whose label finds no place keeps its marker and its entry in the key.

use std::cmp::Reverse;

use quorate_core::staging::ClusterDetail;
use quorate_core::{CompactSort, NodeId, NodeSet, Tone, text, tr};

use super::label::Label;
use super::message::{MARKERS_MAX, Placed, Symbol};
use super::{Highlights, Selection};
use crate::cluster::ClusterDiagram;
use crate::cluster::marker::MARKER_RADIUS;
use crate::cluster::message::{LANE_OFFSET, MessageVisual, split_label};
use crate::graphics::font::Font;
use crate::graphics::geometry::{Area, Point, Size};
use crate::graphics::placement::{Placement, grid_near, points_near};
use crate::graphics::shape::Shape;

/// The disk icon, a cylinder.
pub(super) const DISK: &str = "M-4 -3a4 2 0 0 0 8 0a4 2 0 0 0-8 0v6a4 2 0 0 0 8 0v-6";
const PADDING: Size = Size::new(14.0, 7.0);
/// The space around a label, which also fits its mark.
const MARGIN: f64 = 3.0;
/// The distance from a moving label to the center of its marker.
const HEAD_GAP: f64 = 13.0;
/// The shifts to try along a message's path, as fractions of it.
const SHIFTS: [f64; 11] = [0.0, 0.08, -0.08, 0.16, -0.16, 0.24, -0.24, 0.32, -0.32, 0.42, -0.42];
/// The maximum distance from a label to its message. A highlighted label may go farther.
const REACH: f64 = 84.0;
const MARKED_REACH: f64 = 180.0;

/// The forms of the label of a message that a wall stops.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Wording {
    Full,
    /// Omits the receivers, to fit on a narrow side.
    Short,
    /// Names the sender, on whose side the label has no room.
    WithSender,
}

/// `count` is the number of messages for which the label stands.
fn label(placed: &Placed<'_>, count: usize, wording: Wording, diagram: &ClusterDiagram) -> Label {
    let (message, language) = (placed.message, diagram.options.language);
    let (name, details) = split_label(&message.label);
    let receivers =
        || -> NodeSet { placed.copies.iter().chain([&message]).map(|it| it.id.to).collect() };
    let details = if message.is_blocked_by_partition {
        let text = match wording {
            Wording::Full => text!("to {receivers}: lost", receivers = receivers()),
            Wording::Short => text!("lost"),
            Wording::WithSender => text!("from {sender}: lost", sender = message.id.from),
        };
        &text.render(language)
    } else if placed.symbol == Symbol::Bars && !placed.copies.is_empty() {
        &text!("to {receivers}: held", receivers = receivers()).render(language)
    } else if message.delivery.is_lost() {
        tr!(language, "lost")
    } else {
        details
    };
    let name = &if count > 1 { format!("{count} × {name}") } else { name.to_owned() };
    let mut name = Label::text("message-label", Font::LABEL_BOLD, name);
    if message.is_unsent() && !diagram.hides(ClusterDetail::Progress) {
        let disk = Label { shape: Shape::path("disk", DISK), size: Size::new(8.0, 10.0) };
        name = Label::join(true, &[name, disk]);
    }
    let lines = message.fields.iter().map(String::as_str).chain([details]);
    let lines = lines.map(|line| Label::text("details", Font::LABEL, line));
    Label::join(false, &Vec::from_iter([name].into_iter().chain(lines))).boxed("pill", PADDING)
}

/// Labels a moving message, directly above its symbol.
pub(super) fn attach(placed: &mut Placed<'_>, diagram: &ClusterDiagram) {
    let label = label(placed, 1, Wording::Full, diagram);
    let above = Point::new(placed.at.x, placed.at.y - HEAD_GAP - label.size.height / 2.0);
    let area = Placement::new(diagram.layout.bounds).inside(above, label.size);
    placed.pill = Some((label, area));
}

/// The reasons to label a message before others, from the strongest to the weakest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Importance {
    /// The message is selected, or it or one of its copies is highlighted.
    is_marked: bool,
    is_for_client: bool,
    /// The sender or receiver is a client, or a subject of the highlights.
    involves_subject: bool,
    is_more_than_heartbeat: bool,
}

impl Importance {
    fn new(placed: &Placed<'_>, highlights: &Highlights) -> Self {
        let MessageVisual { id, tone, .. } = *placed.message;
        let mut copies = placed.copies.iter().chain([&placed.message]);
        let is_subject = |end: NodeId| end.is_client() || highlights.subjects.contains(end);
        Self {
            is_marked: highlights.selection == Selection::Message(id)
                || copies.any(|copy| highlights.is_marked(&copy.element_name())),
            is_for_client: id.to.is_client(),
            involves_subject: is_subject(id.from) || is_subject(id.to),
            is_more_than_heartbeat: tone != Tone::Heartbeat,
        }
    }
}

/// Labels the messages of a static diagram, the most important first. A marked message needs a
/// label unless an equal message has one. Of the others, only the first few get a label.
pub(super) fn place_all(
    all: &mut [Placed<'_>],
    diagram: &ClusterDiagram,
    highlights: &Highlights,
    mut placement: Placement,
) {
    // Position the symbols. Those of stopped messages cannot move out of a label's way.
    let is_lesson = !highlights.marks.is_empty() || diagram.options.staging.messages.is_some();
    for placed in &mut *all {
        let message = placed.message;
        if is_lesson && placed.symbol != Symbol::Cross && !message.is_waiting() {
            placed.at = message.at(share_of_link(message, diagram) * message.stop_fraction);
        }
        if matches!(placed.symbol, Symbol::Cross | Symbol::Bars) {
            placement.block(symbol_area(placed.at).expanded(-MARGIN));
        }
    }

    let mut order: Vec<_> =
        all.iter().map(|placed| Importance::new(placed, highlights)).enumerate().collect();
    order.compact_sort_by_key(|(_, importance)| Reverse(*importance));
    for (rank, (index, importance)) in order.into_iter().enumerate() {
        let message = all[index].message;
        let equals = all.iter().filter(|other| has_same_label(other.message, message));
        let is_labeled_elsewhere = equals.clone().any(|other| other.pill.is_some());
        let is_required = importance.is_marked && !is_labeled_elsewhere;

        // One label stands for all copies of a large broadcast.
        let copy_count = equals.filter(|other| other.message.id.from == message.id.from).count();
        let is_large_broadcast = copy_count > MARKERS_MAX;

        let placed = &mut all[index];
        if is_large_broadcast && is_labeled_elsewhere {
            placed.symbol = Symbol::Arrowhead;
            placed.shares_label = true;
        } else if is_required || (rank < MARKERS_MAX && placed.symbol != Symbol::Dot) {
            let count = if is_large_broadcast { copy_count } else { 1 };
            place(placed, count, is_required, diagram, &mut placement);
        } else if placed.symbol == Symbol::Marker {
            step_aside(placed, &mut placement);
        }
    }
}

fn has_same_label(one: &MessageVisual, other: &MessageVisual) -> bool {
    one.label == other.label && one.fields == other.fields && one.delivery == other.delivery
}

/// A lesson spreads the messages of a link evenly, in the order of their arrival.
fn share_of_link(message: &MessageVisual, diagram: &ClusterDiagram) -> f64 {
    let link = (message.id.from, message.id.to);
    let others = diagram.messages.iter().filter(|it| (it.id.from, it.id.to) == link);
    let behind = others.clone().filter(|it| (it.arrives, it.id) > (message.arrives, message.id));
    (behind.count() as f64 + 0.5) / others.count() as f64
}

fn symbol_area(at: Point) -> Area {
    Area::around(at, Size::new(2.0 * MARKER_RADIUS, 2.0 * MARKER_RADIUS))
}

/// Moves a symbol along its path, to the place where it covers the least.
fn step_aside(placed: &mut Placed<'_>, placement: &mut Placement) {
    let message = placed.message;
    let along = message.start.distance(placed.at) / message.start.distance(message.end).max(1.0);
    let fractions = SHIFTS.into_iter().map(|it| (along + it).min(message.stop_fraction).max(0.0));
    let best = placement.least_covering(fractions.map(|it| symbol_area(message.at(it))));
    placed.at = best.map_or(placed.at, |it| it.center());
    placement.block(symbol_area(placed.at));
}

/// Labels a message. Unless it has stopped, an arrowhead replaces its marker.
fn place(
    placed: &mut Placed<'_>,
    count: usize,
    is_required: bool,
    diagram: &ClusterDiagram,
    placement: &mut Placement,
) {
    let message = placed.message;
    let is_stopped = matches!(placed.symbol, Symbol::Cross | Symbol::Bars);
    let mut pill = label(placed, count, Wording::Full, diagram);

    // The best place is on the path, behind the arrowhead.
    let on_path = Search { message, diagram, placement }.on_path(placed.at, pill.size, is_stopped);
    match on_path {
        _ if is_stopped => {}
        Some((_, tip)) => {
            placed.at = tip;
            placement.block(head_area(tip));
        }
        None => step_aside(placed, placement),
    }

    let search = Search { message, diagram, placement };
    let reach = if is_required { MARKED_REACH } else { REACH };
    let mut area = on_path.map(|(area, _)| area);
    area = area.or_else(|| search.on_own_side(placed.at, pill.size, reach));
    if area.is_none() && message.is_blocked_by_partition {
        pill = label(placed, count, Wording::Short, diagram);
        area = search.on_own_side(placed.at, pill.size, MARKED_REACH);
    }

    // On a wall, a label suggests that its message gets through, unless it says "lost".
    if area.is_none() && (is_required || message.is_blocked_by_partition) {
        pill = label(placed, count, Wording::WithSender, diagram);
        area = search.on_any_side(placed.at, pill.size, reach, is_required);
    }

    if let Some(area) = area {
        placement.block(area);
        placed.pill = Some((pill, area));
        if !is_stopped && !message.is_token {
            placed.symbol = Symbol::Arrowhead;
        }
    }
}

fn head_area(at: Point) -> Area {
    Area::around(at, Size::new(MARKER_RADIUS, MARKER_RADIUS))
}

/// The search for the place of one message's label.
struct Search<'a> {
    message: &'a MessageVisual,
    diagram: &'a ClusterDiagram,
    placement: &'a Placement,
}

impl Search<'_> {
    fn is_free(&self, area: &Area) -> bool {
        self.placement.bounds.contains(area) && self.placement.is_free(&area.expanded(MARGIN))
    }

    /// True if an area is free, clear of the walls, and on the sender's side.
    fn is_suitable(&self, area: &Area) -> bool {
        self.is_free(area)
            && !self.diagram.partition.is_covered_by(&area.expanded(MARGIN))
            && self.is_on_own_side(area.center())
    }

    fn is_on_own_side(&self, at: Point) -> bool {
        let partition = &self.diagram.partition;
        match partition.regions.iter().find(|side| side.members.contains(&self.message.id.from)) {
            Some(side) if !self.message.id.to.is_client() => partition.is_on_side(at, side),
            // Requests and responses cross the walls.
            _ => true,
        }
    }

    fn spares_paths(&self, area: &Area) -> bool {
        !self.diagram.messages.iter().any(|other| {
            other.id != self.message.id
                && !other.is_blocked_by_partition
                && area.expanded(LANE_OFFSET).is_crossed_by(other.origin, other.end)
        })
    }

    /// A place on the path, and the position of the arrowhead in front of it.
    fn on_path(&self, at: Point, size: Size, is_stopped: bool) -> Option<(Area, Point)> {
        let message = self.message;
        if message.is_token {
            return None;
        }
        let forward = message.origin.direction(message.end);
        let length = message.origin.distance(message.at(message.stop_fraction));
        let point = |along| message.origin.translated(forward, along);
        let fits_head = |along| self.placement.is_free(&head_area(point(along)));
        let [wide, high] = [size.width, size.height].map(|it| it + MARKER_RADIUS + 2.0 * MARGIN);
        let half = (wide / forward.dx.abs()).min(high / forward.dy.abs()) / 2.0;

        let preferred = if is_stopped { length / 2.0 } else { message.origin.distance(at) };
        let along = SHIFTS.map(|shift| preferred + shift * length).into_iter().find(|&along| {
            let area = Area::around(point(along), size);
            (0.0..=length - half).contains(&along)
                && (!is_stopped || self.spares_paths(&area))
                && self.is_suitable(&area)
                && fits_head(along + half + MARGIN)
        })?;

        // An arrow that stopped short would make a delivered message seem to be in flight.
        let mut tip = along + half + MARGIN;
        if message.is_gone {
            let mut ends = [length, length - MARKER_RADIUS].into_iter();
            tip = ends.find(|&end| tip < end && fits_head(end)).unwrap_or(tip);
        }
        Some((Area::around(point(along), size), point(tip)))
    }

    /// The nearest suitable place, preferably off the paths of other messages.
    fn on_own_side(&self, at: Point, size: Size, reach: f64) -> Option<Area> {
        let near = || points_near(at, reach).map(|center| Area::around(center, size));
        // Below the end of a wall, a label can straddle both sides without covering it.
        let is_ideal = |area: &Area| {
            self.spares_paths(area)
                && area.corners().into_iter().all(|corner| self.is_on_own_side(corner))
        };
        let area = near()
            .find(|area| self.is_suitable(area) && is_ideal(area))
            .or_else(|| near().find(|area| self.is_suitable(area)));
        if area.is_some() || !self.message.is_blocked_by_partition {
            return area;
        }

        // A small side may have a single gap that fits.
        let areas = grid_near(at, reach).map(|center| Area::around(center, size));
        areas
            .filter(|area| self.is_suitable(area))
            .min_by_key(|area| area.center().distance(at) as u32)
    }

    /// The nearest free place. Failing that, a required label covers as little as it can.
    fn on_any_side(&self, at: Point, size: Size, reach: f64, is_required: bool) -> Option<Area> {
        let near = || points_near(at, reach).map(|center| Area::around(center, size));
        let area = near().find(|area| self.is_free(area));
        if area.is_some() || !is_required {
            return area;
        }
        self.placement.least_covering(near().filter(|area| self.placement.bounds.contains(area)))
    }
}

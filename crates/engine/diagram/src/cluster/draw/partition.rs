//! Renders the sides of a network partition: their tints and their titles.

use quorate_core::staging::ClusterDetail;
use quorate_core::{NodeId, tr};

use super::label::Label;
use crate::cluster::ClusterDiagram;
use crate::cluster::layout::{CLEARANCE, LOG_MARGIN, Seat};
use crate::cluster::partition::Region;
use crate::cluster::walls::WALL_WIDTH;
use crate::graphics::class;
use crate::graphics::font::Font;
use crate::graphics::geometry::{Area, Point, Size};
use crate::graphics::number::polyline;
use crate::graphics::shape::Shape;

/// The share of the view's width that a title may take.
const TITLE_SHARE: f64 = 0.215;
/// The distance from a title to the corner of the view.
const TITLE_MARGIN: f64 = 4.0;
/// The untinted space around a client.
const CLIENT_MARGIN: f64 = 6.0;

/// Renders a tint for each side.
pub(super) fn tints(diagram: &ClusterDiagram, titles: &[(Label, Area)]) -> Shape {
    let mut layer = Shape::group("regions");
    let bottom = diagram.partition.bottom();
    for region in diagram.partition.regions.iter().rev() {
        // The tint reaches down to a title that found room only beside the clients.
        let mut path = polyline(&region.outline);
        for (_, title) in titles {
            if title.bottom > bottom && diagram.partition.is_on_side(title.center(), region) {
                path += &polyline(&Area { top: bottom, ..title.expanded(TITLE_MARGIN) }.corners());
            }
        }
        layer.push(Shape::path(&format!("region {}", class::tone(region.tone)), &path));
    }

    // In a crowded ring, the clients sit level with the lowest nodes, yet belong to no side.
    for client in &diagram.clients {
        let area = Area::around(client.at, diagram.layout.client_size());
        if area.top < bottom {
            let area = Area { bottom: area.bottom.max(bottom), ..area }.expanded(CLIENT_MARGIN);
            layer.push(Shape::rect("client-ground", area, CLIENT_MARGIN));
        }
    }
    layer
}

/// The verdict of the smaller sides at the left or right edge of the view, whichever is nearer to
/// them, and that of the largest side at the other edge.
pub(super) fn titles(diagram: &ClusterDiagram) -> Vec<(Label, Area)> {
    let [smaller @ .., largest] = &diagram.partition.regions[..] else { return Vec::new() };
    // A verdict also colors the tint, and a color must not be its only sign.
    let has_verdict = diagram.partition.regions.iter().any(|side| side.has_verdict);
    if diagram.hides(ClusterDetail::Notes) && !has_verdict {
        return Vec::new();
    }

    let bounds = diagram.layout.bounds;
    let [left, right, ..] = bounds.corners();
    let seats = largest.members.iter().filter_map(|node| diagram.position(*node));
    let rightward: f64 = seats.map(|at| at.x - bounds.center().x).sum();
    // A side that is centered but for rounding keeps the right edge.
    let (near, far) = if rightward < -1.0 { (right, left) } else { (left, right) };

    // Sides with different verdicts each need a title, and these form a column from the corner.
    let mut titles = Vec::new();
    let mut column_bottom = bounds.top + TITLE_MARGIN;
    for sides in smaller.chunk_by(|one, other| one.progress_label == other.progress_label) {
        let has_corner = sides.iter().any(|side| side.outline.contains(&near));
        let is_in_column = has_corner || sides.len() < smaller.len();
        let (label, area) =
            place_title(sides, near, is_in_column.then_some(column_bottom), diagram);
        column_bottom = area.bottom;
        titles.push((label, area));
    }

    // Without quorums, the largest side is simply the rest of the cluster.
    let is_rest =
        !has_verdict && smaller.iter().all(|side| side.members.len() < largest.members.len());
    if !is_rest {
        titles.push(place_title(std::slice::from_ref(largest), far, None, diagram));
    }
    titles
}

/// The title of `sides`, at the edge of the view that has `corner`. Unless `top` is given, the
/// first side determines the title's place along that edge.
fn place_title(
    sides: &[Region],
    corner: Point,
    top: Option<f64>,
    diagram: &ClusterDiagram,
) -> (Label, Area) {
    let top_of = |label: &Label| {
        top.unwrap_or_else(|| title_top(&sides[0], corner, label.size.height, diagram))
    };
    // The number of nodes gives way if it would push the title off the tint.
    let mut label = title(sides, corner, !diagram.hides(ClusterDetail::Notes), diagram);
    if top_of(&label) + label.size.height > diagram.partition.bottom() {
        label = title(sides, corner, false, diagram);
    }

    let [left, right, ..] = diagram.layout.bounds.corners();
    let x = if corner == left {
        left.x + TITLE_MARGIN
    } else {
        right.x - TITLE_MARGIN - label.size.width
    };
    let area = Area::at(Point::new(x, top_of(&label)), label.size);
    (label, area)
}

/// The place for a side's title at the edge below `corner`. That is the corner itself, unless the
/// side is at the bottom. Its title then stands under its wall if that leaves room for a caption,
/// or else at its lower edge.
fn title_top(side: &Region, corner: Point, height: f64, diagram: &ClusterDiagram) -> f64 {
    let bounds = diagram.layout.bounds;
    let along_edge = || side.outline.iter().filter(|at| at.x == corner.x).map(|at| at.y);
    let is_at_bottom = along_edge().any(|y| y > diagram.layout.seats[0].at.y);
    if side.outline.contains(&corner) || !is_at_bottom {
        return bounds.top + TITLE_MARGIN;
    }

    let below_wall = along_edge().fold(f64::MAX, f64::min) + CLEARANCE / 2.0 + TITLE_MARGIN;
    let mut nodes = side.members.iter().filter_map(|it| diagram.position(*it));
    // Without captions, the ring is so wide that only the corners are free.
    if diagram.layout.has_captions
        && nodes.all(|at| below_wall + height <= at.y - diagram.layout.radius)
    {
        return below_wall;
    }
    let mut bottom = side.outline.iter().map(|it| it.y).fold(bounds.top, f64::max);
    // The tint of a lone node is too low for a caption with a log.
    if let [node] = side.members[..]
        && let Some(seat) = diagram.layout.seat(node)
        && !diagram.hides(ClusterDetail::Logs)
    {
        bottom = bottom.max((seat.at.y + LOG_MARGIN.height).min(seat.room.bottom - height));
    }
    (bottom + TITLE_MARGIN).min(bounds.bottom - TITLE_MARGIN - height)
}

/// The title of sides with the same verdict. It names them unless it stands on their tint.
fn title(sides: &[Region], corner: Point, has_count: bool, diagram: &ClusterDiagram) -> Label {
    let (first, language) = (&sides[0], diagram.options.language);
    let width = diagram.layout.bounds.width() * TITLE_SHARE;
    let progress =
        if first.has_verdict { first.progress_label } else { tr!(language, "cut off" as side) };
    let verdict = if sides.len() == 1 && first.outline.contains(&corner) {
        progress.to_owned()
    } else {
        let names = sides.iter().map(|it| it.members.iter().map(NodeId::to_string).collect());
        [&names.collect::<Vec<String>>().join(", "), tr!(language, ": "), progress].concat()
    };
    let mut lines = vec![Label::wrapped("size", Font::LABEL_BOLD, &verdict, width)];
    let count = Label::text("remark", Font::LABEL, &first.title);
    if has_count
        && sides.len() == 1
        && first.members.len() > 1
        && count.size.width <= width
        && diagram.layout.has_captions
        && lines[0].size.height <= count.size.height
    {
        lines.push(count);
    }
    let Label { shape, size } = Label::join(false, &lines);
    let shape = shape.set("class", &format!("region-title {}", class::tone(first.tone)));
    Label { shape: shape.with_accessible_name(&first.caption(language)), size }
}

/// A participant's seat, with a room that leaves out the walls and the titles.
pub(super) fn free_seat(
    id: NodeId,
    diagram: &ClusterDiagram,
    titles: &[(Label, Area)],
) -> Option<Seat> {
    let Seat { at, facing, mut room } = *diagram.layout.seat(id)?;
    // Only a wall that runs outward, in the direction of the caption, can enter its room.
    let walls = diagram.partition.boundaries.iter().filter_map(|&[from, to]| {
        let (center, length) = (from.lerp(to, 0.5), from.distance(to));
        if facing.is_beside() {
            (from.y == to.y).then(|| Area::around(center, Size::new(length, WALL_WIDTH)))
        } else {
            (from.x == to.x).then(|| Area::around(center, Size::new(CLEARANCE, length)))
        }
    });
    for obstacle in titles.iter().map(|it| it.1).chain(walls) {
        match obstacle {
            _ if !obstacle.overlaps(&room) => {}
            _ if facing.is_beside() && obstacle.top > at.y => room.bottom = obstacle.top,
            _ if facing.is_beside() => room.top = obstacle.bottom,
            _ if obstacle.left < at.x => room.left = obstacle.right + TITLE_MARGIN,
            _ => room.right = obstacle.left - TITLE_MARGIN,
        }
    }
    Some(Seat { at, facing, room })
}

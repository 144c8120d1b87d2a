//! Renders the lines between participants: network links, and arrows that show relations between
//! nodes.

use quorate_core::NodeId;

use super::{Highlights, Selection};
use crate::class::{self, TONES};
use crate::cluster::{ClusterDiagram, LinkState, LinkVisual};
use crate::geometry::{Area, Size};
use crate::number::{Coordinate, push_line};
use crate::placement::Placement;
use crate::shape::Shape;

const DOT_SPACING: f64 = 6.0;

/// Renders all links, with the relation arrows on top.
pub(super) fn links(diagram: &ClusterDiagram, highlights: &Highlights) -> Shape {
    let mut layer = Shape::group("links");
    for visual in &diagram.links {
        let is_leader =
            |node: NodeId| diagram.nodes.get(node.index()).is_some_and(|it| it.is_leader);
        layer.push(link(visual, is_leader(visual.from) || is_leader(visual.to), highlights));
    }
    for (tone, paths) in TONES.into_iter().zip(&diagram.relations) {
        layer.push(Shape::path(&format!("relation {}", class::tone(tone)), &paths.lines));
        layer.push(Shape::path(&format!("relation-head {}", class::tone(tone)), &paths.heads));
    }
    layer
}

/// Renders a dotted line from each waiting client to the node that handles its request. The line
/// leaves gaps for labels.
pub(super) fn requests(diagram: &ClusterDiagram, placement: &Placement) -> Shape {
    let mut dots = String::new();
    for (from, to) in diagram.clients.iter().filter_map(|it| Some((it.at, it.server?))) {
        for dot in 0..(from.distance(to) / DOT_SPACING) as u32 {
            let at = from.translated(from.direction(to), DOT_SPACING * f64::from(dot));
            if placement.is_free(&Area::around(at, Size::new(DOT_SPACING, DOT_SPACING))) {
                push_line(&mut dots, at, at);
            }
        }
    }
    Shape::path("request-line", &dots)
}

fn link(link: &LinkVisual, has_leader: bool, highlights: &Highlights) -> Shape {
    let (class, icon) = match link.state {
        LinkState::Partitioned => ("link is-partitioned", None),
        LinkState::Intact if has_leader => ("link is-sound has-leader", None),
        LinkState::Intact => ("link is-sound", None),
        LinkState::Lossy => ("link is-lossy", None),
        LinkState::Cut => ("link is-cut", Some("M-6 -6L6 6M6 -6L-6 6")),
        LinkState::CutOneWay => ("link is-cut-one-way", Some("M0 -8V8M-8 -4L-3 0L-8 4")),
    };
    let target = Selection::link(link.from, link.to);
    let mut shape = highlights
        .group(target, class)
        .set("data-link", &format!("{}-{}", link.from, link.to))
        // A wide invisible line is easier to click.
        .with(Shape::line("hit", link.start, link.end))
        .with(Shape::line("line", link.start, link.end));
    if let Some(icon) = icon {
        shape.push(rotated(Shape::path("bar", icon), link.angle).at(link.icon_position));
    }
    // An intact link is hidden from screen readers unless it has focus.
    if link.state != LinkState::Intact || highlights.focus == target {
        shape.with_accessible_name(&link.name)
    } else {
        shape
    }
}

/// Rotates a shape clockwise around the origin.
pub(super) fn rotated(shape: Shape, degrees: f64) -> Shape {
    Shape::group("").with(shape.set("transform", &format!("rotate({})", Coordinate(degrees))))
}

//! Renders the lines between participants: network links, and arrows that show relations between
//! nodes.

use quorate_core::staging::ClusterDetail;
use quorate_core::{Argument, Text, phrase, text};

use super::label::Label;
use super::{Highlights, Selection};
use crate::cluster::message::LANE_OFFSET;
use crate::cluster::node::NodeVisual;
use crate::cluster::{ClusterDiagram, LinkState, LinkVisual};
use crate::graphics::class::{self, TONES};
use crate::graphics::font::Font;
use crate::graphics::geometry::{Area, Point, Size};
use crate::graphics::number::push_line;
use crate::graphics::placement::Placement;
use crate::graphics::shape::{Shape, rotated};

/// With more nodes, a mesh of idle links hides the messages.
const IDLE_MESH_NODES_MAX: usize = 8;
/// With more nodes, links cross, and a label could belong to either.
const UNCROSSED_NODES_MAX: usize = 3;
const LABEL_PADDING: Size = Size::new(8.0, 2.0);
/// The distance between a link and the edge of its label.
const LABEL_GAP: f64 = 12.0;
/// The places for a label that does not fit beside the link's icon, as fractions of the link.
const LABEL_STOPS: [f64; 3] = [0.5, 0.35, 0.65];
/// An arrow that runs into a bar. Its shaft keeps it from resembling a cross at any angle.
pub(super) const ONE_WAY_CUT: &str = "M-11 0H5L-1-2.5V2.5L5 0M10-6V6";

/// Renders all links, with the relation arrows on top.
pub(super) fn links(diagram: &ClusterDiagram, highlights: &Highlights) -> Shape {
    let mut layer = Shape::group("links");
    for visual in &diagram.links {
        layer.push(link(visual, diagram, highlights));
    }
    layer = layer.with_all(diagram.nodes.iter().filter_map(|it| ring_arrow(it, diagram)));
    for (tone, paths) in TONES.into_iter().zip(&diagram.relations) {
        layer.push(Shape::path(&format!("relation {}", class::tone(tone)), &paths.lines));
        layer.push(Shape::path(&format!("relation-head {}", class::tone(tone)), &paths.heads));
    }
    layer
}

/// Renders a dashed line from each waiting client to the node that handles its request.
pub(super) fn requests(diagram: &ClusterDiagram) -> Shape {
    let mut path = String::new();
    for (client, to) in diagram.clients.iter().filter_map(|it| Some((it, it.server?))) {
        let forward = client.at.direction(to);
        let from = client.at.translated(forward, diagram.edge_distance(client.id));
        push_line(&mut path, from, to.translated(forward, -diagram.layout.outer_radius()));
    }
    Shape::path("request-line", &path)
}

/// Labels the visible links that are faulty or have their own delay, where there is space.
pub(super) fn link_labels(
    diagram: &ClusterDiagram,
    highlights: &Highlights,
    placement: &mut Placement,
) -> Vec<Shape> {
    // A label hides the lines below it, but not the marks and messages above it.
    for link in &diagram.links {
        if highlights.is_static && is_used(link, diagram, highlights) {
            placement.avoid(&[link.start, link.end]);
        }
    }

    let mut shapes = Vec::new();
    for link in &diagram.links {
        let Some(text) = label_text(link, diagram, highlights) else { continue };
        let label = Label::text("remark", Font::LABEL_BOLD, &text.render(diagram.options.language))
            .boxed("link-label", LABEL_PADDING);
        let Some(area) = label_area(link, label.size, placement) else { continue };
        placement.block(area);
        shapes.push(label.centered_in(area, Point::default()));
    }
    shapes
}

/// A link's fault, which only a lesson spells out, or else its own delay.
fn label_text(
    link: &LinkVisual,
    diagram: &ClusterDiagram,
    highlights: &Highlights,
) -> Option<Text> {
    let is_lesson = !diagram.options.staging.panels.is_empty();
    Some(match (link.state, link.delay) {
        (LinkState::Cut, _) if is_lesson && diagram.nodes.len() > UNCROSSED_NODES_MAX => {
            text!("{from}–{to} cut", from = link.from, to = link.to)
        }
        (LinkState::Cut, _) if is_lesson => text!("cut link"),
        (LinkState::CutOneWay, _) if is_lesson => {
            text!("{from} cannot reach {to}", from = link.from, to = link.to)
        }
        (LinkState::Lossy, _) if is_lesson => text!("lossy link"),
        (_, None) => return None,
        _ if is_hidden(link, diagram, highlights) => return None,
        (_, Some((min, max))) if min == max => {
            text!("delay {delay}", delay = Argument::Duration(min))
        }
        (_, Some((min, max))) => {
            phrase!("delay {min}–{max}", min, max).with([min, max].map(Argument::Duration))
        }
    })
}

/// A free place on either side of a link, where neither the line nor its mark covers the label.
fn label_area(link: &LinkVisual, size: Size, placement: &Placement) -> Option<Area> {
    let side = link.start.direction(link.end).right();
    let extent_across_link =
        side.dot(Point::new(size.width, 0.0)).abs() + side.dot(Point::new(0.0, size.height)).abs();
    let offset = extent_across_link / 2.0 + LABEL_GAP;

    let stops = LABEL_STOPS.map(|fraction| link.start.lerp(link.end, fraction));
    let places: Vec<_> = std::iter::once(link.icon_position)
        .chain(stops)
        .flat_map(|at| [at.translated(side, offset), at.translated(side, -offset)])
        .filter(|center| placement.bounds.contains(&Area::around(*center, size)))
        .collect();
    placement.best(&places, size, 0.0)
}

/// The arrow to the successor that a node believes in, unless a wall lies between them.
fn ring_arrow(node: &NodeVisual, diagram: &ClusterDiagram) -> Option<Shape> {
    let ring = node.ring?;
    let to = ring.successor.filter(|to| !diagram.partition.separates(node.id, *to))?;
    let (to, radius) = (diagram.position(to)?, diagram.layout.outer_radius());
    let forward = node.at.direction(to);
    let [start, end] = [(node.at, radius), (to, -radius - 3.0)]
        .map(|(at, inset)| at.translated(forward, inset).translated(forward.right(), LANE_OFFSET));
    let head = rotated(Shape::path("ring-head", "M3 0L-6 4.5V-4.5Z"), forward.degrees());
    let group = Shape::group(if ring.is_installed { "ring-link" } else { "ring-link is-forming" });
    Some(group.with(Shape::line("ring-line", start, end)).with(head.at(end)))
}

/// True if a link carries a message or is highlighted.
fn is_used(link: &LinkVisual, diagram: &ClusterDiagram, highlights: &Highlights) -> bool {
    [(link.from, link.to), (link.to, link.from)].into_iter().any(|(from, to)| {
        let mut messages = diagram.messages.iter().filter(|it| !it.is_token);
        messages.any(|it| (it.id.from, it.id.to) == (from, to))
            || highlights.is_marked(&format!("{from}-{to}"))
    })
}

/// True if an intact link appears only when it is hovered or selected.
fn is_hidden(link: &LinkVisual, diagram: &ClusterDiagram, highlights: &Highlights) -> bool {
    // The trail of a message shows its link, so that no line blinks with the routine traffic.
    if diagram.options.shows_facts && diagram.nodes.len() > IDLE_MESH_NODES_MAX {
        return link.delay.is_none();
    }
    (diagram.nodes.iter().any(|it| it.ring.is_some()) || diagram.hides(ClusterDetail::Links))
        && !is_used(link, diagram, highlights)
}

fn link(link: &LinkVisual, diagram: &ClusterDiagram, highlights: &Highlights) -> Shape {
    let (class, icon) = match link.state {
        LinkState::Intact if is_hidden(link, diagram, highlights) => {
            ("link is-sound is-idle", None)
        }
        LinkState::Partitioned => ("link is-partitioned", None),

        LinkState::Intact => ("link is-sound", None),
        LinkState::Lossy => ("link is-lossy", None),
        LinkState::Cut => ("link is-cut", Some("M-6 -6L6 6M6 -6L-6 6")),
        LinkState::CutOneWay => ("link is-cut-one-way", Some(ONE_WAY_CUT)),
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
    let LinkVisual { from, to, .. } = link;
    let elements = || vec![format!("{from}-{to}"), format!("{to}-{from}")];
    let name = highlights.numbered(link.name.clone(), &elements, diagram.options.language);
    // An intact link is hidden from screen readers unless it has the focus or a highlight.
    if link.state != LinkState::Intact || highlights.focus == target || name != link.name {
        highlights.exposed(shape, &name)
    } else {
        shape
    }
}

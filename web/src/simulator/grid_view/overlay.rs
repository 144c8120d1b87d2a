//! The grid overlay, which shows the predicted spread of the update, the partition line and the
//! selected node's gossip path.

use quorate_core::{NodeId, text};
use quorate_diagram::{
    Area, Coordinate, Element, Font, GridCut, Point, PropagationTrace, Shape, Size, SpreadCurves,
    marks,
};
use yew::{Html, html};

use super::canvas::GridCanvas;
use crate::simulator::context::SimulatorContext;
use crate::widgets::Picture;

const FONT: Font = Font::regular(12.0);

/// Renders the SVG layer above the canvas.
pub(super) fn overlay(sim: &SimulatorContext, canvas: &GridCanvas, cut: Option<GridCut>) -> Html {
    let grid = &canvas.diagram;
    let residue = sim.session.read(|session| {
        let curves = SpreadCurves::new(session.world(), session.timeline().branch());
        curves.residue.filter(|_| !grid.is_partitioned())
    });
    let cut = cut.map(|cut| polyline("cut-line", &grid.line(cut)));
    let selected = sim.selection().node().filter(|node| !node.is_client());
    let shape = Shape::new("svg", "grid-overlay")
        .set("viewBox", &format!("0 0 {} {}", canvas.size.0, canvas.size.1))
        .set("aria-hidden", "true")
        .with_all(residue.map(|residue| predicted_extent(sim, canvas, residue)))
        .with_all(grid.partition_wall(sim.language()))
        .with_all(selected.and_then(|node| propagation_path(sim, canvas, node)))
        .with(lesson_marks(sim, canvas))
        .with_all(cut);
    html! { <Picture {shape} /> }
}

/// Marks the grid if the lesson's text refers to it.
fn lesson_marks(sim: &SimulatorContext, canvas: &GridCanvas) -> Shape {
    let Point { x, y } = canvas.diagram.center;
    let Size { width, height } = canvas.diagram.radii;
    let area = Area { left: x - width, top: y - height, right: x + width, bottom: y + height };
    let grid = Element::new("cluster/grid".to_owned(), area, String::new());
    let size = Size::new(canvas.size.0.into(), canvas.size.1.into());
    marks(&[grid], &sim.scene().highlights, size).set("text-anchor", "middle")
}

/// Outlines the cells that the update is predicted to reach, labeled with the expected residue (the
/// fraction of nodes that never receive the update).
fn predicted_extent(sim: &SimulatorContext, canvas: &GridCanvas, residue: f64) -> Shape {
    let grid = &canvas.diagram;
    let extent = grid.wave(1.0 - residue);
    let percentage = quorate_player::rounded_percentage(residue);
    let mut name =
        text!("predicted: {share} of nodes never receive the update", share = percentage)
            .render(sim.language());
    if FONT.width(&name) > f64::from(canvas.size.0) {
        name = text!("predicted residue: {share}", share = percentage).render(sim.language());
    }
    Shape::group("wave")
        .at(grid.center)
        .set("text-anchor", "middle")
        .with(
            Shape::new("ellipse", "expected")
                .number("rx", extent.width)
                .number("ry", extent.height),
        )
        .with(Shape::text("expected-name", Point::new(0.0, extent.height + 4.0), FONT, &name))
}

/// Draws the path by which the update reached a node, and the peers to which the node forwarded the
/// update.
fn propagation_path(sim: &SimulatorContext, canvas: &GridCanvas, node: NodeId) -> Option<Shape> {
    let origin = canvas.diagram.place(node)?;
    let trace = sim.session.read(|session| {
        Some(PropagationTrace::new(session.world().monitor()?.propagation()?, node))
    });
    let trace = trace.unwrap_or_default();
    let position_of = |node: NodeId| canvas.diagram.place(node);
    let path: Vec<Point> = trace.path.iter().filter_map(|it| position_of(it.node)).collect();
    let recipients = trace.sends.iter().filter_map(|(send, is_first_delivery)| {
        let class =
            if *is_first_delivery == Some(true) { "recipient is-first" } else { "recipient" };
        let destination = position_of(send.to)?;
        Some([polyline(class, &[origin, destination]), Shape::circle(class, 4.0).at(destination)])
    });
    let radius = (canvas.diagram.pitch * 0.7).max(7.0);
    let label_position = Point::new(origin.x + radius + 5.0, origin.y + 4.0);
    let shape = Shape::group("propagation")
        .with(polyline("propagation-path", &path))
        .with_all(path.iter().map(|point| Shape::circle("propagation-path", 3.0).at(*point)))
        .with_all(recipients.flatten())
        .with(Shape::circle("selected-node", radius).at(origin))
        .with(Shape::text("selected-node-name", label_position, FONT, &node.to_string()));
    Some(shape)
}

fn polyline(class: &str, points: &[Point]) -> Shape {
    let commands = std::iter::once('M').chain(std::iter::repeat('L'));
    let steps = commands
        .zip(points)
        .map(|(it, to)| format!("{it}{} {}", Coordinate(to.x), Coordinate(to.y)));
    Shape::path(class, &steps.collect::<String>())
}

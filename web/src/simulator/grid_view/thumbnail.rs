//! The grid thumbnail for the gallery.

use quorate_diagram::svg::{self, DocumentOptions};
use quorate_diagram::{GridCell, GridDiagram, Insets, Shape, Size};
use quorate_simulator::World;

use super::canvas::cell_size;
use super::cell_class;

/// Renders the grid as an SVG of the given size, using the page's colors.
pub(crate) fn thumbnail(world: &World, size: Size) -> String {
    let mut diagram = GridDiagram::new(world.processes().len(), size, &Insets::default());
    diagram.update(world, None);
    let paths = GridCell::ALL.map(|kind| {
        let Size { width, height } = cell_size(kind, diagram.pitch);
        let cells = diagram.cells().iter().enumerate().filter(|(_, cell)| **cell == kind);
        let squares = cells.map(|(index, _)| {
            let position = diagram.at(index);
            format!("M{} {}h{width}v{height}h-{width}z", position.x.floor(), position.y.floor())
        });
        Shape::path(cell_class(kind), &squares.collect::<String>()).set("fill", "currentColor")
    });
    svg::document(
        Shape::root("", size).with_all(paths),
        "",
        &DocumentOptions { title: "", style: None },
    )
}

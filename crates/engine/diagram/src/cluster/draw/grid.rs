//! Renders the grid of a large cluster as one path per cell state.

use quorate_core::{phrase, text};
use quorate_simulator::World;

use super::legend::{LEGEND_LINE_HEIGHT, flow, remark, sized_entry};
use crate::cluster::ClusterOptions;
use crate::cluster::grid::{GridCell, GridDiagram};
use crate::cluster::layout::Insets;
use crate::graphics::geometry::{Area, Point, Size};
use crate::graphics::marks::Element;
use crate::graphics::number::push_point;
use crate::graphics::shape::Shape;
use crate::graphics::text::join_phrases;

/// Returns the grid with its legend, and the element that stands for it.
pub(crate) fn grid(world: &World, options: &ClusterOptions, id: String) -> (Shape, Element) {
    let ClusterOptions { size, language, .. } = *options;
    let legend_height = LEGEND_LINE_HEIGHT * if size.width < 700.0 { 2.0 } else { 1.0 };
    let nodes = world.processes().len();
    let margins = Insets { bottom: legend_height + 8.0, ..Insets::default() };
    let mut grid = GridDiagram::new(nodes, size, &margins);
    grid.update(world, None);
    let mut shape = Shape::group("");
    let mut texts = vec![
        text!("{count} node, one square each" | "{count} nodes, one square each", count = nodes)
            .render(language),
    ];
    let mut entries = vec![remark(&texts[0])];
    let styles = [
        ("grid-susceptible", phrase!("susceptible {count}", count)),
        ("grid-infective", phrase!("infective {count}", count)),
        ("grid-removed", phrase!("removed {count}", count)),
        ("grid-down", phrase!("down {count}", count)),
    ];
    for (state, (class, label)) in GridCell::ALL.into_iter().zip(styles) {
        let Size { width, height } = state.size(0.9 * grid.pitch);
        let slots = || grid.cells().iter().enumerate().filter(|it| *it.1 == state);
        let mut path = String::new();
        for (slot, _) in slots() {
            let Point { x, y } = grid.at(slot);
            push_point(&mut path, 'M', Point::new(x - width / 2.0, y));
            push_point(&mut path, 'l', Point::new(width, 0.0));
        }
        if state != GridCell::Down || !path.is_empty() {
            let text = label.with([slots().count().into()]).render(language);
            entries.push(sized_entry(class, state.size(11.0), &text));
            texts.push(text);
        }
        shape.push(Shape::path(class, &path).number("stroke-width", height));
    }
    shape = shape.with_all(grid.partition_wall(language));
    let bounds = Area::at(Point::default(), size).expanded(-4.0);
    shape.push(flow(
        &entries,
        Area { top: bounds.bottom - legend_height, ..bounds },
        LEGEND_LINE_HEIGHT,
    ));
    let area =
        Area::around(grid.center, Size::new(2.0 * grid.radii.width, 2.0 * grid.radii.height));
    (shape, Element::new(id, area.expanded(2.0), join_phrases(language, &texts)))
}

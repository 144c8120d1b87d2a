//! The field as a small picture for the gallery.

use quorate_scene::svg::{self, Setting};
use quorate_scene::{Field, FieldCell, Insets, Shape, Size};
use quorate_sim::World;

use super::class_of_cell;
use super::picture::side;

/// A picture of this size as SVG, in the colours of the page.
pub(crate) fn poster(world: &World, size: Size) -> String {
    poster_within(world, size, &Insets::default())
}

/// The same with its cells where those of a stage are.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn poster_of_stage(world: &World, view: &crate::picture::StageView) -> String {
    let size = Size::new(f64::from(view.size.0), f64::from(view.size.1));
    poster_within(world, size, &super::picture::insets(&view.covered))
}

fn poster_within(world: &World, size: Size, insets: &Insets) -> String {
    let mut field = Field::new(world.processes().len(), size, insets);
    field.update(world, None);
    let paths = FieldCell::ALL.map(|kind| {
        let side = side(kind, field.pitch);
        let cells = field.cells().iter().enumerate().filter(|(_, cell)| **cell == kind);
        let squares = cells.map(|(place, _)| {
            let at = field.at(place);
            format!("M{} {}h{side}v{side}h-{side}z", at.x.floor(), at.y.floor())
        });
        Shape::path(class_of_cell(kind), &squares.collect::<String>()).set("fill", "currentColor")
    });
    svg::document(Shape::root("", size).with_all(paths), "", &Setting { title: "", style: None })
}

//! Renders the space-time diagram as shapes.

use quorate_core::{Mark, phrase};

use crate::graphics::font::Font;
use crate::graphics::geometry::Point;
use crate::graphics::shape::Shape;
use crate::space_time::{ConePaths, SpaceTimeDiagram, TOP_MARGIN};

const CAPTION_FONT: Font = Font::bold(11.0);

/// The marker of a notable event. Each kind has its own outline as well as a color.
pub(super) fn marker(class: &str, mark: Mark) -> Shape {
    let outline = match mark {
        Mark::Commit => return Shape::circle(class, 4.0),
        Mark::Election => "M0-6L6 4H-6Z",
        Mark::Rollback => "M0 6L6-4H-6Z",
        Mark::TwoLeaders => "M0-6L6 0 0 6-6 0Z",
        Mark::Fault => "M-4-4H4V4H-4Z",
        Mark::Iteration => "M-2-6H2V6H-2Z",
        Mark::Violation => "M0-3L4-7 7-4 3 0 7 4 4 7 0 3-4 7-7 4-3 0-7-4-4-7Z",
    };
    Shape::path(class, outline)
}

impl SpaceTimeDiagram {
    /// Renders the diagram.
    #[must_use]
    pub fn shape(&self) -> Shape {
        let size = self.options.size;
        let class = if self.cone.is_some() { "diagram has-past" } else { "diagram" };
        let mut root = Shape::root(class, size);
        if let Some(cone) = &self.cone {
            root.push(Shape::path("past-lanes", &cone.past_area));
            root.push(Shape::path("future-lanes", &cone.future_area));
        }
        root = root.with(self.lanes_shape()).with(self.bars.clone());
        root = root.with_all(self.lines.iter().flat_map(|lines| lines.shapes("lines")));
        if let Some(cone) = &self.cone {
            root.push(Shape::path("past-messages", &cone.past_messages));
            root.push(Shape::path("future-messages", &cone.future_messages));
        }
        root = root.with_all(self.labels.iter().chain(&self.marks).cloned());
        root = root.with_all(self.axis.iter().map(|tick| self.chart.tick_label(*tick)));
        if (Self::LANES_LEFT..=size.width).contains(&self.now) {
            root.push(self.chart.line_across("now", self.now));
        }
        root.with_all(self.cone.iter().filter_map(|cone| self.selection_shape(cone)))
    }

    /// Renders a ring around the selected event, and the captions for its causal past and future.
    fn selection_shape(&self, cone: &ConePaths) -> Option<Shape> {
        let at = cone.selected?.at;
        let mut layer = Shape::group("selection").with(Shape::circle("selected-event", 6.0).at(at));
        for (class, phrase, area, side) in [
            ("past-caption", phrase!("← causal past"), &cone.past_area, -1.0),
            ("future-caption", phrase!("causal future →"), &cone.future_area, 1.0),
        ] {
            let text = phrase.as_str(self.options.language);
            let half = CAPTION_FONT.width(text) / 2.0;
            let center = Point::new(at.x + side * (half + 4.0), TOP_MARGIN - 5.0);
            if !area.is_empty() && (half..=self.options.size.width - half).contains(&center.x) {
                layer.push(Shape::text(class, center, CAPTION_FONT, text));
            }
        }
        Some(layer)
    }

    fn lanes_shape(&self) -> Shape {
        let mut layer = Shape::group("lanes");
        for (index, lane) in self.lanes.iter().enumerate() {
            layer.push(self.chart.line_along("lane", lane.y));
            layer.push(self.chart.name(index, &lane.id.to_string()));
        }
        layer
    }
}

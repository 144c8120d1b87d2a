//! Renders the client history as shapes.

use crate::font::Font;
use crate::geometry::{Area, Point};
use crate::history::{BAR_FONT, HistoryBar, HistoryDiagram};
use crate::shape::Shape;

impl HistoryDiagram {
    /// The prefix of a bar's ID. The full ID is this prefix followed by the bar's index.
    pub const BAR_ID: &str = "operation-";

    /// Renders the history. If `focused` is set, every bar is rendered as a button, and only the
    /// bar at that index is in the tab order.
    #[must_use]
    pub fn shape(&self, focused: Option<usize>) -> Shape {
        let mut root = Shape::root("history", self.size);
        for (x, client) in &self.columns {
            let at = Point::new(*x, 16.0);
            root.push(Shape::text("client-name", at, Font::bold(13.0), &client.to_string()));
        }
        for (y, time) in &self.times {
            root.push(Shape::text("axis", Point::new(24.0, y + 12.0), Font::regular(10.5), time));
        }
        let mut labels = Shape::group("labels").set("aria-hidden", "true");
        let mut points = Shape::group("points").set("aria-hidden", "true");
        for (index, bar) in self.bars.iter().enumerate() {
            let mut shape = operation(bar).with_id(&format!("{}{index}", Self::BAR_ID));
            if let Some(focused) = focused {
                let tabindex = if index == focused { "0" } else { "-1" };
                shape = shape.set("role", "button").set("tabindex", tabindex);
            }
            root.push(shape);
            for (line, text) in bar.lines.iter().enumerate() {
                labels.push(Shape::text("", bar.line_at(line), BAR_FONT, text));
            }
            if !bar.mark.is_empty() {
                let class = format!("point {}", bar.verdict.class());
                points.push(badge(&class, &bar.mark).at(bar.point));
            }
        }
        root.push(Shape::path("order", &self.linearization_path));
        if let Some(y) = self.now {
            root.push(Shape::line("now", Point::new(0.0, y), Point::new(self.size.width, y)));
        }
        root.with(labels).with(points)
    }
}

fn operation(bar: &HistoryBar) -> Shape {
    let open = if bar.is_pending { " is-open" } else { "" };
    Shape::group(&format!("operation {}{open}", bar.verdict.class()))
        .with_accessible_name(&bar.name)
        .with(Shape::rect("body", Area::at(bar.corner, bar.size), 5.0))
}

/// A number or symbol in a small circle.
pub(super) fn badge(class: &str, text: &str) -> Shape {
    Shape::group(class).with(Shape::circle("", HistoryDiagram::POINT_RADIUS)).with(Shape::text(
        "",
        Point::new(0.0, 3.4),
        Font::regular(9.5),
        text,
    ))
}

//! The SVG paths of messages between lanes, for the space-time diagram and the protocol diagrams.

use crate::Point;
use crate::number::{push_line, push_point};

/// Appends the head of an arrow that points from `from` to `tip`.
pub(crate) fn push_arrowhead(path: &mut String, from: Point, tip: Point, length: f64) {
    let direction = from.direction(tip);
    let base = tip.translated(direction, -length);
    push_line(path, base.translated(direction.right(), 0.45 * length), tip);
    push_point(path, 'L', base.translated(direction.right(), -0.45 * length));
}

/// Appends the cross that marks a lost message.
pub(crate) fn push_cross(path: &mut String, at: Point, half_size: f64) {
    for dx in [-half_size, half_size] {
        let from = Point::new(at.x + dx, at.y - half_size);
        push_line(path, from, Point::new(at.x - dx, at.y + half_size));
    }
}

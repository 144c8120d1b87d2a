//! Draws messages between lanes, for space-time diagrams, protocol diagrams and counterexamples.

use quorate_core::diagrams::Fate;
use quorate_core::{Language, Tone};

use crate::graphics::number::{push_line, push_point};
use crate::graphics::pill::{PILL_GAP, Pill};
use crate::graphics::placement::Placement;
use crate::{Area, Point, Shape, class};

pub(crate) const HEAD_LENGTH: f64 = 9.0;
/// The places for a label between two lanes, as fractions of their distance, best first.
const LABEL_STOPS: [f64; 3] = [0.5, 0.3, 0.7];

/// A straight message between two lanes.
#[derive(Clone, PartialEq, Debug)]
pub struct LaneMessage {
    /// The start and the end of the line.
    pub ends: [Point; 2],
    /// The label.
    pub text: String,
    /// The color.
    pub tone: Tone,
    /// True if the line ends in a cross.
    pub is_lost: bool,
}

impl LaneMessage {
    /// Draws the line, which stops `clearance` before its end.
    #[must_use]
    pub fn line(&self, clearance: f64) -> [Shape; 2] {
        let [from, to] = self.ends;
        let cross = if self.is_lost { HEAD_LENGTH } else { 0.0 };
        let tip = to.translated(to.direction(from), clearance + cross);
        let mut lines = MessageLines::new(self.tone, self.is_lost);
        push_line(&mut lines.path, from, tip);
        lines.push_end(from, tip, HEAD_LENGTH);
        lines.shapes("fig-stroke")
    }
}

/// The fractions of a line across `gaps` lanes at which its label covers no lane, best first.
pub(crate) fn label_stops(gaps: usize) -> impl Iterator<Item = f64> {
    let stops = move |stop| (0..gaps).map(move |gap| (gap as f64 + stop) / gaps as f64);
    LABEL_STOPS.into_iter().flat_map(stops)
}

impl super::LaneChart {
    /// Labels each message that has room on its line, clear of the `obstacles`.
    #[must_use]
    pub fn labels(
        &self,
        messages: &[LaneMessage],
        obstacles: &[Area],
        language: Language,
    ) -> Vec<Option<Shape>> {
        let Area { left, right, .. } = self.bounds;
        let mut placement = Placement::between(left, right);
        obstacles.iter().for_each(|it| placement.block(*it));
        messages.iter().for_each(|it| placement.avoid(&it.ends));
        let labels =
            messages.iter().map(|LaneMessage { ends: [from, to], text, tone, is_lost }| {
                let gaps = ((to.y - from.y).abs() / self.pitch).round().max(1.0) as usize;
                let places = label_stops(gaps).map(|it| from.lerp(*to, it));
                let places: Vec<_> = places.filter(|it| (left..right).contains(&it.x)).collect();
                let bounds = placement.best(&places, Pill::size(language, text, &[]), PILL_GAP)?;
                placement.block(bounds);
                let pill = Pill { text: text.clone(), details: Vec::new(), bounds };
                let fate = if *is_lost { Fate::Lost } else { Fate::Delivered(0) };
                Some(Shape::group("fig-label").with_all(pill.shapes(language, *tone, None, fate)))
            });
        labels.collect()
    }
}

/// All message lines with the same tone and outcome.
#[derive(Clone, PartialEq, Debug)]
pub struct MessageLines {
    /// The tone of the messages.
    pub tone: Tone,
    /// True if the messages were lost.
    pub lost: bool,
    /// The combined SVG path.
    pub path: String,
    /// The combined SVG path of the arrowheads, or of the crosses if the messages were lost.
    pub ends: String,
}

impl MessageLines {
    pub(crate) const fn new(tone: Tone, lost: bool) -> Self {
        Self { tone, lost, path: String::new(), ends: String::new() }
    }

    /// Ends a line with an arrowhead or a cross.
    pub(crate) fn push_end(&mut self, from: Point, tip: Point, size: f64) {
        if self.lost {
            push_cross(&mut self.ends, tip, size / 2.0);
        } else {
            push_arrowhead(&mut self.ends, from, tip, size);
        }
    }

    /// Renders the lines with the given class, and their ends.
    pub(crate) fn shapes(&self, class: &str) -> [Shape; 2] {
        self.colored_shapes(class, class::tone(self.tone))
    }

    /// Like [`Self::shapes`], with the class of any color.
    pub(crate) fn colored_shapes(&self, class: &str, tone: &str) -> [Shape; 2] {
        let (state, ends) = if self.lost { (" is-lost", "crosses") } else { ("", "arrowheads") };
        [
            Shape::path(&format!("{class} {tone}{state}"), &self.path),
            Shape::path(&format!("{ends} {tone}"), &self.ends),
        ]
    }
}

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

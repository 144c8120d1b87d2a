//! The label of a message, which is solid in flight and outlined afterward.

use quorate_core::diagrams::Fate;
use quorate_core::{Language, Tone};

use super::pen::Pen;
use crate::{Area, Outline, Shape, Size, class};

pub(crate) const PILL_HEIGHT: f64 = 20.0;
/// The minimum distance between a pill and other labels.
pub(crate) const PILL_GAP: f64 = 1.0;
const DETAIL: Pen = Pen::regular(12.0);
const DETAIL_HEIGHT: f64 = 16.0;
/// The space on either side of the text, and the further height of a pill with details.
const PADDING: Size = Size::new(7.0, 4.0);

/// A message's label with its position.
pub(crate) struct Pill {
    pub(crate) text: String,
    pub(crate) details: Vec<String>,
    pub(crate) bounds: Area,
}

impl Pill {
    pub(crate) fn size(language: Language, text: &str, details: &[String]) -> Size {
        let widths = details.iter().map(|it| DETAIL.measure(language, it));
        let width = widths.fold(Pen::LABEL.measure(language, text), f64::max) + 2.0 * PADDING.width;
        let padding = if details.is_empty() { 0.0 } else { PADDING.height };
        Size::new(width, PILL_HEIGHT + DETAIL_HEIGHT * details.len() as f64 + padding)
    }

    pub(crate) const fn outline(&self) -> Outline {
        if self.details.is_empty() { Outline::Round } else { Outline::Box }
    }

    /// `color` is a class that replaces the tone.
    pub(crate) fn shapes(
        &self,
        language: Language,
        tone: Tone,
        color: Option<&'static str>,
        fate: Fate,
    ) -> Vec<Shape> {
        let toned = Pen::LABEL.toned(tone).colored(color);
        let Self { text, details, bounds } = self;
        let (class, pen, detail) = match fate {
            Fate::InFlight => ("fig-fill", Pen::LABEL.inverse(), DETAIL.inverse()),
            Fate::Delivered(_) => ("fig-pill", toned, DETAIL),
            Fate::Lost => ("fig-pill is-dashed", toned, DETAIL),
        };
        let class = format!("{class} {}", color.unwrap_or(class::tone(tone)));
        let mut shapes = vec![Shape::rect(&class, *bounds, PILL_HEIGHT / 2.0)];
        let mut at = bounds.center();
        at.y -= DETAIL_HEIGHT * details.len() as f64 / 2.0;
        pen.draw(language, at, bounds.width(), text, &mut shapes);
        for line in details {
            at.y += DETAIL_HEIGHT;
            detail.draw(language, at, bounds.width(), line, &mut shapes);
        }
        shapes
    }
}

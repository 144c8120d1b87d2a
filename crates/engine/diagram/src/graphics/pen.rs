//! Draws a line of text within a given width.

use quorate_core::diagrams::CHIP_DELIMITERS;
use quorate_core::{Language, Tone};

use super::text::{plain, shortened};
use crate::{Area, Font, Point, Shape, Size, class};

const IDEOGRAPH_SIZE_MIN: f64 = 13.0;
/// The distance from the middle of a line of text to its baseline, in ems.
const BASELINE: f64 = 0.35;
const CHIP_RADIUS: f64 = 5.0;
/// Text that was scaled to a width must not be cut because it exceeds it by this much.
const ROUNDING_ERROR: f64 = 0.01;

/// The style and alignment of text.
#[derive(Clone, Copy)]
pub(crate) struct Pen {
    pub(crate) font: Font,
    pub(crate) class: &'static str,
    pub(crate) anchor: Anchor,
}

#[derive(Clone, Copy)]
pub(crate) enum Anchor {
    Start,
    Middle,
    End,
}

impl Pen {
    pub(crate) const NOTE: Self = Self::regular(12.0).dim();
    pub(crate) const LABEL: Self = Self::bold(12.0);

    pub(crate) const fn regular(size: f64) -> Self {
        Self { font: Font::regular(size), class: "", anchor: Anchor::Middle }
    }

    pub(crate) const fn bold(size: f64) -> Self {
        Self { font: Font::bold(size), ..Self::regular(size) }
    }

    pub(crate) const fn start(self) -> Self {
        Self { anchor: Anchor::Start, ..self }
    }

    pub(crate) const fn end(self) -> Self {
        Self { anchor: Anchor::End, ..self }
    }

    pub(crate) const fn toned(self, tone: Tone) -> Self {
        Self {
            class: class::tone(if matches!(tone, Tone::Down) { Tone::Neutral } else { tone }),
            ..self
        }
    }

    /// Replaces the tone with the class of another color, if there is one.
    pub(crate) fn colored(self, color: Option<&'static str>) -> Self {
        Self { class: color.unwrap_or(self.class), ..self }
    }

    pub(crate) const fn dim(self) -> Self {
        self.toned(Tone::Neutral)
    }

    /// For text on a solid fill.
    pub(crate) const fn inverse(self) -> Self {
        Self { class: "is-inverse", ..self }
    }

    /// The font, enlarged to the smallest legible size of the language.
    pub(crate) fn font_in(self, language: Language) -> Font {
        let min = if language.is_ideographic() { IDEOGRAPH_SIZE_MIN } else { Font::LABEL.size };
        Font { size: self.font.size.max(min), ..self.font }
    }

    pub(crate) fn measure(self, language: Language, text: &str) -> f64 {
        self.font_in(language).width(text).ceil()
    }

    /// Draws a line of text that is vertically centered on `at`, and returns its bounds. Text that
    /// exceeds `width` is set in a smaller font, and then cut off.
    pub(crate) fn draw(
        self,
        language: Language,
        at: Point,
        width: f64,
        text: &str,
        shapes: &mut Vec<Shape>,
    ) -> Area {
        let smallest = if text.is_ascii() { Self::NOTE.font } else { Self::NOTE.font_in(language) };
        let mut font = self.font_in(language);
        font.size = (font.size * width / font.width(text).max(1.0)).floor().min(font.size);
        if font.size < smallest.size {
            font = smallest;
        }
        let fits = font.width(text) <= width + ROUNDING_ERROR;
        let text = if fits { text } else { &shortened(font, plain(text), width) };
        let (pen, width) = (Self { font, ..self }, font.width(text));
        let left = at.x - width * self.anchor.fraction();
        if text.contains(CHIP_DELIMITERS) {
            pen.write_chips(Point::new(left, at.y), text, shapes);
        } else if !text.is_empty() {
            shapes.push(pen.write(at, text));
        }
        Area::at(Point::new(left, at.y - font.size / 2.0), Size::new(width, font.size))
    }

    fn write(self, at: Point, text: &str) -> Shape {
        let baseline = Point::new(at.x, at.y + BASELINE * self.font.size);
        let class = format!("fig-text {}", self.class);
        let shape = Shape::text(class.trim_end(), baseline, self.font, text);
        match self.anchor {
            Anchor::Start => shape.set("text-anchor", "start"),
            Anchor::Middle => shape,
            Anchor::End => shape.set("text-anchor", "end"),
        }
    }

    /// The outer parts are anchored at the chip beside them, in case a fallback font is in use.
    fn write_chips(self, Point { mut x, y }: Point, text: &str, shapes: &mut Vec<Shape>) {
        let font = self.font;
        let padding = font.width(CHIP_DELIMITERS[0].encode_utf8(&mut [0; 4]));
        let parts: Vec<_> = text.split(CHIP_DELIMITERS).collect();
        for (index, part) in parts.iter().enumerate() {
            let width = font.width(part);
            let mut pen = Self { anchor: Anchor::Middle, ..self };
            if index % 2 == 1 {
                let size = Size::new(width + 2.0 * padding, 2.0 * font.size - 9.0);
                let chip = Area::around(Point::new(x + width / 2.0, y), size);
                shapes.push(Shape::rect("fig-chip", chip, CHIP_RADIUS));
                pen.class = "";
            } else if index == 0 {
                pen = pen.end();
            } else if index + 1 == parts.len() {
                pen = pen.start();
            }
            let left = x + width - font.width(part.trim_start());
            let anchor = left + font.width(part.trim()) * pen.anchor.fraction();
            shapes.push(pen.write(Point::new(anchor, y), part.trim()));
            x += width + padding;
        }
    }
}

impl Anchor {
    /// The fraction of the text that precedes the anchor.
    pub(crate) const fn fraction(self) -> f64 {
        match self {
            Self::Start => 0.0,
            Self::Middle => 0.5,
            Self::End => 1.0,
        }
    }
}

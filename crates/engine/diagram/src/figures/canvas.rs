//! The surface on which a panel is drawn, and the fitting of text.

use quorate_core::diagrams::{DiagramSource, Look, Panel};
use quorate_core::{Language, Tone};

use super::ProtocolDiagramOptions;
use crate::{Area, Font, Point, Selection, Shape, Size, class};

pub(super) fn area(left: f64, top: f64, width: f64, height: f64) -> Area {
    Area::at(Point::new(left, top), Size::new(width, height))
}

/// The style and alignment of text.
#[derive(Clone, Copy)]
pub(super) struct Pen {
    font: Font,
    class: &'static str,
    anchor: Anchor,
}

#[derive(Clone, Copy)]
enum Anchor {
    Start,
    Middle,
    End,
}

impl Pen {
    pub(super) const NOTE: Self = Self::regular(12.0).dim();

    pub(super) const fn regular(size: f64) -> Self {
        Self { font: Font::regular(size), class: "", anchor: Anchor::Middle }
    }

    pub(super) const fn bold(size: f64) -> Self {
        Self { font: Font::bold(size), ..Self::regular(size) }
    }

    pub(super) const fn start(self) -> Self {
        Self { anchor: Anchor::Start, ..self }
    }

    pub(super) const fn end(self) -> Self {
        Self { anchor: Anchor::End, ..self }
    }

    pub(super) const fn toned(self, tone: Tone) -> Self {
        Self {
            class: class::tone(if matches!(tone, Tone::Down) { Tone::Neutral } else { tone }),
            ..self
        }
    }

    pub(super) const fn dim(self) -> Self {
        self.toned(Tone::Neutral)
    }

    /// For text that lines may cross.
    pub(super) const fn outlined(self) -> Self {
        Self { class: "is-outlined", ..self }
    }

    /// For text on a solid fill.
    pub(super) const fn inverse(self) -> Self {
        Self { class: "is-inverse", ..self }
    }
}

/// Collects the shapes of one panel at a time. The origin is the top left corner of its content.
pub(super) struct Canvas<'a> {
    pub(super) run: &'a DiagramSource<'a>,
    pub(super) options: ProtocolDiagramOptions,
    pub(super) width: f64,
    /// The top of the unused space.
    pub(super) y: f64,
    pub(super) shapes: Vec<Shape>,
    /// The shapes that move, which are painted last and may cover text.
    pub(super) moving: Vec<Shape>,
    pub(super) description: Vec<String>,
    pub(super) targets: Vec<Selection>,
    /// The labels of moving messages.
    pub(super) pills: Vec<Area>,
    /// The panel's legend, for the text alternative.
    pub(super) meanings: Vec<(Look, String)>,
    panel: String,
    labels: Vec<Area>,
}

impl<'a> Canvas<'a> {
    pub(super) const fn new(run: &'a DiagramSource<'a>, options: ProtocolDiagramOptions) -> Self {
        Self {
            run,
            options,
            width: 0.0,
            y: 0.0,
            shapes: Vec::new(),
            moving: Vec::new(),
            description: Vec::new(),
            targets: Vec::new(),
            pills: Vec::new(),
            meanings: Vec::new(),
            panel: String::new(),
            labels: Vec::new(),
        }
    }

    pub(super) fn start_panel(&mut self, panel: &Panel, width: f64) {
        self.panel.clone_from(&panel.id);
        self.meanings.clone_from(&panel.legend);
        self.width = width;
        self.y = 0.0;
        self.labels.clear();
        self.pills.clear();
    }

    pub(super) fn finish_panel(&mut self, group: Shape) -> Shape {
        let moving = Shape::group("fig-moving").with_all(self.moving.drain(..));
        group.with_all(self.shapes.drain(..)).with(moving)
    }

    /// Returns the shapes that `draw` adds as a group.
    pub(super) fn group(&mut self, class: &str, draw: impl FnOnce(&mut Self)) -> Shape {
        let start = self.shapes.len();
        draw(self);
        Shape::group(class).with_all(self.shapes.drain(start..))
    }

    /// Draws an element with an ID, a tooltip and a line in the text alternative.
    pub(super) fn element(&mut self, id: &str, description: String, draw: impl FnOnce(&mut Self)) {
        let group = self.group("fig-element", draw);
        let id = format!("{}/{id}", self.panel);
        self.shapes.push(group.set("data-element", &id).with_tooltip(&description));
        self.description.push(description);
    }

    pub(super) fn line(&mut self, class: &str, from: Point, to: Point) {
        self.shapes.push(Shape::line(class, from, to));
    }

    pub(super) fn rect(&mut self, class: &str, area: Area, radius: f64) {
        self.shapes.push(Shape::rect(class, area, radius));
    }

    pub(super) fn path(&mut self, class: &str, path: &str) {
        self.shapes.push(Shape::path(class, path));
    }

    fn font(&self, pen: Pen) -> Font {
        Font { size: pen.font.size.max(self.min_font_size()), ..pen.font }
    }

    const fn min_font_size(&self) -> f64 {
        match self.options.language {
            Language::English => 12.0,
            Language::Chinese => 13.0,
        }
    }

    pub(super) fn measure(&self, pen: Pen, text: &str) -> f64 {
        self.font(pen).width(text).ceil()
    }

    /// Draws a line of text that is vertically centered on `at`. Text that exceeds `width` is set
    /// in the smallest font, and then cut off.
    pub(super) fn text(&mut self, pen: Pen, at: Point, width: f64, text: &str) {
        let preferred = self.font(pen);
        let smallest = Font::regular(self.min_font_size());
        let fonts = [preferred, Font { size: smallest.size, ..preferred }];
        let font = fonts.into_iter().find(|it| it.width(text) <= width).unwrap_or(smallest);
        let text = if font.width(text) <= width {
            text.to_owned()
        } else {
            match fitting_prefix(font, text, width - font.width("…")) {
                "" => return,
                prefix => format!("{}…", prefix.trim_end()),
            }
        };
        let baseline = Point::new(at.x, at.y + 0.35 * font.size);
        let shape =
            Shape::text(format!("fig-text {}", pen.class).trim_end(), baseline, font, &text);
        self.shapes.push(match pen.anchor {
            Anchor::Start => shape.set("text-anchor", "start"),
            Anchor::Middle => shape,
            Anchor::End => shape.set("text-anchor", "end"),
        });
    }

    /// Draws an optional label, centered as close to `at` as the panel allows. Returns false if it
    /// would touch an earlier optional label.
    pub(super) fn label(&mut self, pen: Pen, at: Point, text: &str) -> bool {
        let width = self.measure(pen, text).min(self.width);
        let at = Point::new(at.x.min(self.width - width / 2.0).max(width / 2.0), at.y);
        let bounds = Area::around(at, Size::new(width + 8.0, 15.0));
        let is_free = !self.labels.iter().any(|other| other.overlaps(&bounds));
        if is_free {
            self.labels.push(bounds);
            self.text(pen, at, width, text);
        }
        is_free
    }

    /// Breaks text into lines, at spaces or between Chinese characters.
    pub(super) fn wrap<'t>(&self, pen: Pen, mut text: &'t str, width: f64) -> Vec<&'t str> {
        let mut lines = Vec::new();
        while let Some(first) = text.chars().next() {
            let fitting = fitting_prefix(self.font(pen), text, width).len().max(first.len_utf8());
            let breaks = text.char_indices().chain([(text.len(), ' ')]).skip(1);
            let breaks = breaks
                .take_while(|(index, _)| *index <= fitting)
                .filter(|(_, next)| matches!(next, ' ' | '\u{4e00}'..='\u{9fff}'));
            let (line, rest) = text.split_at(breaks.last().map_or(fitting, |(index, _)| index));
            lines.push(line);
            text = rest.trim_start();
        }
        lines
    }

    /// Draws wrapped text in the unused space. The pen must be aligned to the start.
    pub(super) fn paragraph(&mut self, pen: Pen, text: &str) {
        let height = self.font(pen).size + 5.0;
        for line in self.wrap(pen, text, self.width) {
            self.text(pen, Point::new(0.0, self.y + height / 2.0), self.width, line);
            self.y += height;
        }
    }

    /// Draws a remark about the figure, such as what it omits.
    pub(super) fn remark(&mut self, text: String) {
        self.y += 4.0;
        self.paragraph(Pen::NOTE.start(), &text);
        self.description.push(text);
    }
}

fn fitting_prefix(font: Font, text: &str, mut width: f64) -> &str {
    let end = text.find(|character: char| {
        width -= font.width(character.encode_utf8(&mut [0; 4]));
        width < 0.0
    });
    &text[..end.unwrap_or(text.len())]
}

//! Flattens a drawing into what a browser would paint.

use std::cell::RefCell;
use std::fs;

use kurbo::{Affine, BezPath, Circle, Line, PathEl, Point, Rect, Shape as _};
use quorate_diagram::{Area, AttributeValue, Font, Shape, Style, StyleResolver};

/// The height of a capital letter, in ems.
const CAP_HEIGHT: f64 = 0.73;
/// The largest distance between a curve and the segments that stand for it.
const FLATNESS: f64 = 0.1;

thread_local! {
    /// Matching selectors is slow, so all drawings of a test share the resolver's cache.
    static STYLES: RefCell<StyleResolver<'static>> = {
        let sheets = ["tokens", "picture", "figures"].map(|name| {
            let path = format!("{}/../../../web/styles/{name}.css", env!("CARGO_MANIFEST_DIR"));
            &*fs::read_to_string(&path).expect(&path).leak()
        });
        RefCell::new(StyleResolver::new(Box::leak(Box::new(Style::new(&sheets, "light")))))
    };
}

/// A text, a line or a filled shape, in the units of the whole drawing.
pub struct Part<'a> {
    pub shape: &'a Shape,
    /// The bounds without the stroke. A text reaches from its baseline to the top of a capital.
    pub bounds: Rect,
    pub(super) panel: Option<&'a Shape>,
    pub(super) is_moving: bool,
    /// The opacity of the fill.
    pub(super) fill: f64,
    /// The width of the stroke before scaling, or 0 if it is invisible.
    pub(super) stroke: f64,
    scale: f64,
    outline: BezPath,
}

impl Part<'_> {
    pub fn is_text(&self) -> bool {
        self.shape.tag() == "text"
    }

    pub(super) fn is_mark(&self) -> bool {
        self.shape.class().starts_with("mark-")
    }

    pub(super) fn holds(&self, area: Rect) -> bool {
        !self.is_text() && self.bounds.contains_rect(area) && self.outline.contains(area.center())
    }

    /// True if the outline or its stroke passes through the area.
    pub(super) fn crosses(&self, area: Rect) -> bool {
        let reach = self.scale * self.stroke / 2.0;
        if !self.bounds.overlaps(area.inset(reach)) {
            return false;
        }
        // Growing the area both ways at once would overstate the stroke at the corners.
        let grown = [area.inflate(reach, 0.0), area.inflate(0.0, reach)].map(|it| Area {
            left: it.x0,
            top: it.y0,
            right: it.x1,
            bottom: it.y1,
        });
        let (mut start, mut last, mut crosses) = (Point::ZERO, Point::ZERO, false);
        kurbo::flatten(&self.outline, FLATNESS, |step| {
            let next = step.end_point().unwrap_or(start);
            if let PathEl::MoveTo(_) = step {
                start = next;
            } else {
                let [from, to] = [last, next].map(|it| quorate_diagram::Point::new(it.x, it.y));
                crosses |= grown.iter().any(|it| it.is_crossed_by(from, to));
            }
            last = next;
        });
        crosses
    }
}

/// What an element inherits from its ancestors.
#[derive(Clone, Copy, Default)]
struct Inherited<'a> {
    transform: Affine,
    panel: Option<&'a Shape>,
    is_moving: bool,
    is_hollow: bool,
    is_stroked: bool,
    opacity: Option<f64>,
    fill_opacity: Option<f64>,
    stroke_opacity: Option<f64>,
    stroke_width: Option<f64>,
}

impl Inherited<'_> {
    fn set(&mut self, name: &str, value: &str) {
        match name {
            "fill" => self.is_hollow = value == "none",
            "stroke" => self.is_stroked = value != "none",
            "opacity" => self.opacity = value.parse().ok(),
            "fill-opacity" => self.fill_opacity = value.parse().ok(),
            "stroke-opacity" => self.stroke_opacity = value.parse().ok(),
            "stroke-width" => self.stroke_width = value.trim_end_matches("px").parse().ok(),
            "transform" => value.split_terminator(')').for_each(|it| self.transform *= affine(it)),
            _ => {}
        }
    }
}

/// Parses a transform function without its closing parenthesis.
fn affine(call: &str) -> Affine {
    let (name, arguments) = call.trim().split_once('(').expect(call);
    let numbers: Vec<f64> = arguments.split(' ').map(|it| it.parse().expect(call)).collect();
    match (name, &*numbers) {
        ("scale", &[factor]) => Affine::scale(factor),
        ("rotate", &[degrees]) => Affine::rotate(degrees.to_radians()),
        ("translate", &[x, y]) => Affine::translate((x, y)),
        _ => panic!("unknown transform: {call})"),
    }
}

/// The parts of a drawing, in painting order.
pub fn parts(drawing: &Shape) -> Vec<Part<'_>> {
    let mut parts = Vec::new();
    STYLES.with_borrow_mut(|styles| collect(drawing, Inherited::default(), styles, &mut parts));
    parts
}

fn collect<'a>(
    shape: &'a Shape,
    mut state: Inherited<'a>,
    styles: &mut StyleResolver<'_>,
    parts: &mut Vec<Part<'a>>,
) {
    let offset = shape.offset().unwrap_or_default();
    state.transform *= Affine::translate((offset.x, offset.y));
    state.is_moving |= shape.class() == "fig-moving";
    state.panel = (shape.class() == "fig-panel").then_some(shape).or(state.panel);
    for name in ["transform", "opacity", "stroke-opacity", "stroke-width"] {
        if let Some(value) = shape.attribute(name) {
            state.set(name, &value.to_string());
        }
    }
    let mut words = styles.open(shape.tag(), shape.class()).split('"');
    while let Some((name, value)) = words.next().zip(words.next()) {
        state.set(name.trim_matches([' ', '=']), value);
    }
    if let Some(outline) = outline(shape).map(|it| state.transform * it) {
        let [opacity, fill, stroke, width] =
            [state.opacity, state.fill_opacity, state.stroke_opacity, state.stroke_width]
                .map(|it| it.unwrap_or(1.0));
        let is_filled = !state.is_hollow && shape.tag() != "line";
        parts.push(Part {
            shape,
            bounds: outline.bounding_box(),
            panel: state.panel,
            is_moving: state.is_moving,
            fill: if is_filled { opacity * fill } else { 0.0 },
            stroke: if state.is_stroked && opacity * stroke > 0.0 { width } else { 0.0 },
            scale: state.transform.determinant().sqrt(),
            outline,
        });
    }
    shape.children().iter().for_each(|child| collect(child, state, styles, parts));
    styles.close();
}

pub(super) fn number(shape: &Shape, name: &str) -> f64 {
    match shape.attribute(name) {
        Some(AttributeValue::Tenths(tenths)) => f64::from(*tenths) / 10.0,
        _ => 0.0,
    }
}

fn outline(shape: &Shape) -> Option<BezPath> {
    let get = |name| number(shape, name);
    let text = |name| shape.attribute(name).map_or_default(ToString::to_string);
    Some(match shape.tag() {
        "path" => BezPath::from_svg(&text("d")).expect("valid path data"),
        "line" => Line::new((get("x1"), get("y1")), (get("x2"), get("y2"))).to_path(FLATNESS),
        "circle" => Circle::new((get("cx"), get("cy")), get("r")).to_path(FLATNESS),
        "rect" => Rect::from_origin_size((get("x"), get("y")), (get("width"), get("height")))
            .to_rounded_rect(get("rx"))
            .to_path(FLATNESS),
        "text" if !shape.content().is_empty() => {
            let font = Font { size: get("font-size"), is_bold: !text("font-weight").is_empty() };
            let width = match shape.attribute("textLength") {
                Some(_) => get("textLength"),
                None => font.width(shape.content()),
            };
            let left = match &*text("text-anchor") {
                "start" => get("x"),
                "end" => get("x") - width,
                _ => get("x") - width / 2.0,
            };
            Rect::new(left, get("y") - CAP_HEIGHT * font.size, left + width, get("y"))
                .to_path(FLATNESS)
        }
        _ => return None,
    })
}

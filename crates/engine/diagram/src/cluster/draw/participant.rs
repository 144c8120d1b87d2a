//! Renders the shapes of nodes and clients, and the text inside them.

use std::f64::consts::TAU;

use quorate_core::diagrams::names;
use quorate_core::text::format_duration;
use quorate_core::time::MILLISECOND;
use quorate_core::{Language, NodeId, Shape as Outline, Status, Tick, Tone, text, tr};

use super::label::Label;
use super::{Highlights, Selection};
use crate::cluster::cell_row::meter_text;
use crate::cluster::layout::Layout;
use crate::cluster::node::NodeVisual;
use crate::cluster::{ClientVisual, ClusterDiagram, epidemic};
use crate::graphics::class;
use crate::graphics::font::Font;
use crate::graphics::geometry::{Area, Point, Size};
use crate::graphics::number::Coordinate;
use crate::graphics::shape::Shape;
use crate::graphics::text::join_phrases;

/// The offset from a capital letter's center to its baseline, in ems.
const LETTER_BASELINE: f64 = 0.36;
/// The offset from a node's center to the baseline of its status label, as a fraction of the
/// radius.
const HEADLINE_BASELINE: f64 = 0.5;
/// A wide status label moves up as far as this, to where the circle is wider.
const HEADLINE_BASELINE_MIN: f64 = 0.25;
/// The fraction of the radius that neither the outline nor the timer covers.
const CLEAR_RADIUS: f64 = 0.82;
/// The minimum distance from a node's status label to its outline.
const HEADLINE_MARGIN: f64 = 1.0;
/// Icon paths, centered on the origin and sized for a node of radius [`ICON_RADIUS`].
pub const CROWN: &str = "M-7 5L-9-4L-4 0L0-7L4 0L9-4L7 5Z";
const CROSS: &str = "M-4-4L4 4M4-4L-4 4";
const PAUSE: &str = "M-3-4V4M3-4V4";
const PROMPT: &str = "M-13-11L-6-5L-13 1M-2 3H8";
const ICON_RADIUS: f64 = 40.0;
const ICON_SCALE_MIN: f64 = 0.6;
/// The distance from a node's center to its icon, in radii: above the letter, above the letter and
/// the status label, and along each axis to a small node's edge.
const ICON_RISE: f64 = 0.46;
const ICON_RISE_WITH_HEADLINE: f64 = 0.63;
const ICON_CORNER: f64 = 0.8;
/// The font size of a node's letter in radii, alone and above a status label.
const LETTER_SIZE: f64 = 0.72;
const LETTER_SIZE_WITH_HEADLINE: f64 = 0.55;
/// How far an icon pushes the letter down, in radii.
const LETTER_SHIFT: f64 = 0.18;
/// The distance from the letter's baseline to the status label.
const LETTER_GAP: f64 = 1.0;
/// How far the halo reaches beyond a node.
const HALO_WIDTH: f64 = 2.0;
/// The smallest nodes that fit a letter, an icon above it, and a status label below it.
const LETTER_RADIUS: f64 = 6.0;
const STACKED_RADIUS: f64 = 15.0;
const HEADLINE_RADIUS: f64 = 24.0;
/// The width that a node's name may take, in radii.
const NAME_WIDTH_MAX: f64 = 1.6;
/// The average width to which the letters of a name can be condensed, in ems.
const LETTER_WIDTH_MIN: f64 = 0.62;
pub(super) const LEASE_SIZE: Size = Size::new(84.0, 17.0);

fn group(
    id: NodeId,
    class: &str,
    name: String,
    language: Language,
    highlights: &Highlights,
) -> Shape {
    let parts = ["", "/timer", "/cells", "/field", "/caption"];
    let elements = || parts.iter().map(|part| format!("{id}{part}")).collect();
    let name = highlights.numbered(name, &elements, language);
    let shape = highlights.group(Selection::Node(id), class).set("data-node", &id.to_string());
    highlights.exposed(shape, &name)
}

/// Completes a node's name with what depends on the other nodes and on the user.
fn full_name(node: &NodeVisual, diagram: &ClusterDiagram, highlights: &Highlights) -> String {
    let language = diagram.options.language;
    let stale = if node.is_stale { tr!(language, " (stale)") } else { "" };
    let mut parts = vec![node.name.replacen(&node.label, &format!("{}{stale}", node.label), 1)];
    if diagram.layout.has_captions {
        let fact = diagram.fact(node).map(|chip| chip.text);
        parts.extend(fact.filter(|text| *text != node.headline && *text != node.label));
        parts.extend(diagram.tallies(node).iter().map(|meter| meter_text(meter, language)));
    }
    if let Some(side) = diagram.partition.regions.iter().find(|it| it.members.contains(&node.id)) {
        let side = tr!(language, "partition side ({nodes})", nodes = names(&side.members));
        parts.push(highlights.numbered(side, &|| vec!["partition".to_owned()], language));
    }
    if highlights.violations.contains(node.id) {
        parts.push(tr!(language, "a property was violated here").to_owned());
    }
    if highlights.partition.contains(node.id) {
        parts.push(tr!(language, "marked for a partition").to_owned());
    }
    join_phrases(language, &parts)
}

/// Adds what a timer's arc or bar shows to the accessible name of its participant.
pub(super) fn with_time_left(shape: Shape, timer: &str, left: Tick, language: Language) -> Shape {
    let name = shape.attribute("aria-label").map_or_default(ToString::to_string);
    let time_left = tr!(language, "{timer}: {duration} left", duration = format_duration(left));
    shape.set("aria-label", &join_phrases(language, &[name, time_left]))
}

fn icon(class: &str, path: &str, scale: f64, at: Point) -> Shape {
    let scale = format!("scale({})", Coordinate(scale));
    Shape::group("").with(Shape::path(class, path).set("transform", &scale)).at(at)
}

fn with_color(class: String, color: Option<&str>) -> String {
    match color {
        Some(color) => format!("{class} {color}"),
        None => class,
    }
}

/// Renders a client as a laptop, without its caption.
pub(super) fn client(
    client: &ClientVisual,
    size: Size,
    language: Language,
    highlights: &Highlights,
) -> Shape {
    let class = if client.pending.is_empty() { "client" } else { "client is-waiting" };
    let class = &with_color(class.to_owned(), client.color);
    let (area, unit) = (Area::around(Point::default(), size), size.height / ICON_RADIUS);
    let side = area.right - 6.0 * unit;
    let screen = Area { left: -side, right: side, bottom: area.bottom - 7.0 * unit, ..area };
    group(client.id, class, client.name.clone(), language, highlights)
        .at(client.at)
        .with(Shape::rect("halo", area.expanded(4.0), 8.0))
        .with(Shape::rect("body", screen, 4.0 * unit))
        .with(Shape::rect("base", Area { top: area.bottom - 5.0 * unit, ..area }, 2.5 * unit))
        .with(icon("prompt", PROMPT, unit, Point::default()))
}

/// The part of a client's base that shows the time until its request times out.
pub(super) fn client_timer(remaining: f64, size: Size) -> Shape {
    let area = Area::around(Point::default(), size);
    let (top, right) =
        (area.bottom - size.height / 8.0, area.left + (remaining * size.width).round());
    Shape::rect("timer", Area { top, right, ..area }, size.height / 16.0)
}

/// Returns the font in which a node's status label fits inside the circle, or `None` if the
/// label does not fit.
pub(super) fn headline_font(node: &NodeVisual, layout: &Layout) -> Option<Font> {
    let fits = |font: &Font| {
        let corner =
            Point::new(font.width(&node.headline) / 2.0, layout.radius * HEADLINE_BASELINE);
        corner.distance(Point::default()) <= layout.radius - HEADLINE_MARGIN
    };

    let may_show_headline = layout.radius >= HEADLINE_RADIUS
        && node.has_headline()
        && node.fact.as_ref().is_none_or(|it| it.chip.text != node.headline);
    Some(Font::LABEL).filter(|it| may_show_headline && fits(it))
}

/// The lowest baseline at which a status label stays clear of the outline and the timer.
fn headline_baseline(width: f64, radius: f64) -> f64 {
    let (clear, half) = (CLEAR_RADIUS * radius, width / 2.0);
    let lowest = (clear * clear - half * half).max(0.0).sqrt();
    lowest.min(radius * HEADLINE_BASELINE).max(radius * HEADLINE_BASELINE_MIN)
}

/// The classes for a node's color and outline.
pub(super) fn look(node: &NodeVisual) -> String {
    let outline = if node.is_down() { Outline::DottedRing } else { node.role.shape };
    let outline = if node.is_crowned() { "is-leader" } else { class::shape(outline) };
    [class::tone(node.tone), outline, class::status(node.status)].join(" ") + epidemic::fill(node)
}

/// Renders a node without its timer and caption.
pub(super) fn node(node: &NodeVisual, diagram: &ClusterDiagram, highlights: &Highlights) -> Shape {
    let layout = &diagram.layout;
    let name = full_name(node, diagram, highlights);
    // A proposer that backs off keeps the color of a rejection.
    let contender = diagram.contender_of_node(node.id).filter(|_| node.tone != Tone::Rejection);
    let class = with_color(format!("node {}", look(node)), contender.map(class::contender));

    let mut shape = group(node.id, &class, name, diagram.options.language, highlights).at(node.at);
    shape.push(Shape::circle("halo", layout.outer_radius() + HALO_WIDTH));
    if node.is_crowned() {
        shape.push(Shape::circle("glow", layout.outer_radius()));
    }
    shape.push(Shape::circle("body", layout.radius));
    push_contents(&mut shape, node, layout);
    shape
}

/// Fills a node with as much as fits of its icon, its letter and its status label, from the top.
fn push_contents(shape: &mut Shape, node: &NodeVisual, layout: &Layout) {
    let radius = layout.radius;
    let is_stacked = radius >= STACKED_RADIUS;
    let mark = match node.status {
        Status::Crashed | Status::Halted => Some(("cross", CROSS)),
        Status::Paused => Some(("bars", PAUSE)),
        Status::Up => node.is_crowned().then_some(("crown", CROWN)),
    };

    // A wide status label moves up, unless an icon leaves no room for that.
    let headline = headline_font(node, layout);
    let baseline = match headline {
        Some(font) if mark.is_none() => headline_baseline(font.width(&node.headline), radius),
        _ => headline_baseline(0.0, radius),
    };
    let (letter_size, icon_rise) = match headline {
        Some(_) => (LETTER_SIZE_WITH_HEADLINE, ICON_RISE_WITH_HEADLINE),
        None => (LETTER_SIZE, ICON_RISE),
    };
    let letter_font = Font::bold((radius * letter_size).max(Font::LABEL.size));
    let letter_y = match headline {
        Some(font) => baseline - font.size - LETTER_GAP,
        None if is_stacked && mark.is_some() => {
            letter_font.size * LETTER_BASELINE + radius * LETTER_SHIFT
        }
        None => letter_font.size * LETTER_BASELINE,
    };
    let letter = letter(node.id, letter_font, letter_y, radius);

    // A small node has no crown. Its other icons go at its edge, or in place of its letter.
    if let Some((class, path)) = mark
        && (is_stacked || node.status != Status::Up)
    {
        let at = if is_stacked {
            Point::new(0.0, -icon_rise * radius)
        } else if letter.is_some() {
            Point::new(ICON_CORNER * radius, -ICON_CORNER * radius)
        } else {
            Point::default()
        };
        shape.push(icon(class, path, (radius / ICON_RADIUS).max(ICON_SCALE_MIN), at));
    }
    if let Some(letter) = letter {
        shape.push(letter);
    }
    if let Some(font) = headline {
        shape.push(Shape::text("headline", Point::new(0.0, baseline), font, &node.headline));
    }
}

/// A node's name, if it fits. All names of one length appear together, so a wide one such as W1 is
/// condensed.
fn letter(id: NodeId, font: Font, baseline: f64, radius: f64) -> Option<Shape> {
    let text = id.to_string();
    let width_max = NAME_WIDTH_MAX * radius;
    if radius < LETTER_RADIUS || text.len() as f64 * LETTER_WIDTH_MIN * font.size > width_max {
        return None;
    }
    let mut shape = Shape::text("node-name", Point::new(0.0, baseline), font, &text);
    if font.width(&text) > width_max {
        shape = shape.number("textLength", width_max).set("lengthAdjust", "spacingAndGlyphs");
    }
    Some(shape)
}

/// A bar that shows the time left on a lease.
pub(super) fn lease((left, duration): (Tick, Tick), language: Language) -> Label {
    let area = Area::around(Point::default(), LEASE_SIZE);
    let width = (area.width() * (left as f64 / duration.max(1) as f64).min(1.0)).round();
    let (class, text) = match left.div_ceil(MILLISECOND) {
        0 => ("lease is-expired", text!("no lease")),
        left => ("lease", text!("lease {milliseconds} ms", milliseconds = left)),
    };
    let shape = Shape::group(class)
        .with(Shape::rect("whole", area, 4.0))
        .with(Shape::rect("left", Area { right: area.left + width, ..area }, 4.0))
        .with(Label::text("", Font::LABEL, &text.render(language)).shape);
    Label { shape, size: LEASE_SIZE }
}

/// The timer arc of a node. `remaining` is the fraction of the timeout that is left.
pub(super) fn timer(node: &NodeVisual, remaining: f64, layout: &Layout) -> Shape {
    let ring_radius = match node.role.shape {
        _ if node.is_crowned() => (layout.outer_radius() - 1.0).max(0.0),
        // The arc must not cover the dashes.
        Outline::DashedRing => layout.radius * 0.9,
        _ => layout.radius,
    };
    // Round to whole units, so that a slow timer does not update the DOM on every frame.
    let dashes = format!(
        "{} {}",
        Coordinate((remaining * TAU * ring_radius).round()),
        Coordinate(TAU * ring_radius)
    );
    let is_suspended = node.timer.is_some_and(|timer| timer.suspended_at.is_some());
    let class = if is_suspended { "timer is-suspended" } else { "timer" };
    Shape::circle(class, ring_radius)
        .set("transform", "rotate(-90)")
        .set("stroke-dasharray", &dashes)
}

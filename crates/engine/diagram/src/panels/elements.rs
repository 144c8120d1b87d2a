//! The elements that several kinds of figure share: tiles, nodes, banners and legends.

use quorate_core::diagrams::{Look, Tile};
use quorate_core::staging::ClusterDetail;
use quorate_core::{NodeId, Role, Status, Tone, tr};

use super::canvas::{Canvas, area};
use super::colors::colored;
use crate::graphics::pen::Pen;
use crate::{Area, Outline, Point, Selection, Shape, Size, class};

const CROWN: &str = "M-4.5 3L-5.5-2.5L-2.5 0L0-4L2.5 0L5.5-2.5L4.5 3Z";
const EXCLAMATION_MARK: &str = "M-1-4H1V1H-1ZM-1 2H1V4H-1Z";
/// A narrower tile has less padding, so that two characters still fit.
const NARROW_TILE: f64 = 22.0;
const PAUSE: &str = "M-2-2.5V2.5M2-2.5V2.5";
const CROSS: &str = "M-2.5-2.5L2.5 2.5M2.5-2.5L-2.5 2.5";
/// The smallest nodes that fit a letter, and an icon above it.
const LETTER_RADIUS: f64 = 10.0;
const ICON_RADIUS: f64 = 12.0;
/// The font size of a node's letter as a fraction of the radius, and its minimum.
const LETTER_SIZE: f64 = 0.75;
const LETTER_SIZE_MIN: f64 = 13.0;
/// How far an icon pushes the letter down.
const LETTER_SHIFT: f64 = 3.5;
/// The distance between a node and the ring that shows its selection.
const SELECTION_GAP: f64 = 3.5;
/// The place of the sign of a violation relative to the node's center, in radii, and its radius.
const VIOLATION_OFFSET: Point = Point::new(0.8, -0.65);
const VIOLATION_RADIUS: f64 = 4.0;
/// Labels stay out of this fraction of a node's radius.
const BLOCKED_RADIUS: f64 = 0.8;

fn status_icon(status: Status, is_leader: bool) -> Option<Shape> {
    let (class, path) = match status {
        Status::Up if is_leader => ("fig-crown", CROWN),
        Status::Up => return None,
        Status::Paused => ("fig-stroke tone-down", PAUSE),
        Status::Crashed | Status::Halted => ("fig-stroke tone-refuse", CROSS),
    };
    Some(Shape::path(class, path))
}

/// The classes of a box.
pub(super) fn box_class(look: Look) -> String {
    let (status, color) = match look {
        Look::Bare => ("is-bare", ""),
        Look::Quiet => ("is-muted", ""),
        Look::Plain => ("is-plain", ""),
        Look::Empty => ("is-absent", ""),
        Look::Solid(tone) => ("is-solid", class::tone(tone)),
        Look::Pending(tone) => ("is-pending", class::tone(tone)),
        Look::Committed(epoch) => ("is-final", class::epoch(epoch)),
        Look::Uncommitted(epoch) => ("is-tentative", class::epoch(epoch)),
    };
    format!("fig-box {status} {color}")
}

pub(super) const fn tone_of(look: Look) -> Tone {
    match look {
        Look::Solid(tone) | Look::Pending(tone) => tone,
        _ => Tone::Neutral,
    }
}

fn has_same_meaning(one: Look, other: Look) -> bool {
    match (one, other) {
        (Look::Committed(_), Look::Committed(_)) | (Look::Uncommitted(_), Look::Uncommitted(_)) => {
            true
        }
        _ => one == other,
    }
}

/// True for a role such as a traitor's. A red outline is only a passing state, such as a backoff.
fn is_faulty(role: &Role) -> bool {
    role.tone == Tone::Rejection && role.shape == quorate_core::Shape::Disc
}

/// A tile's text and note.
pub(super) fn full_text(tile: &Tile) -> String {
    let text = if tile.text.is_empty() { "–" } else { &tile.text };
    if tile.note.is_empty() { text.to_owned() } else { format!("{text}, {}", tile.note) }
}

/// The area without a margin on its left and right.
pub(super) fn narrowed(bounds: Area, margin: f64) -> Area {
    Area { left: bounds.left + margin, right: bounds.right - margin, ..bounds }
}

pub(super) fn disc(center: Point, radius: f64) -> Area {
    Area::around(center, Size::new(2.0 * radius, 2.0 * radius))
}

impl Canvas<'_> {
    /// Draws a tile. `context` says what the tile refers to, for the text alternative.
    pub(super) fn tile(&mut self, id: &str, context: &str, bounds: Area, tile: &Tile) {
        let meaning = self.panel.legend.iter().find(|it| has_same_meaning(it.0, tile.look));
        let meaning = meaning.map_or_default(|(_, meaning)| format!(" ({meaning})"));
        self.element(id, bounds, &format!("{context}: {}{meaning}", full_text(tile)), |canvas| {
            let color = canvas.tile_color(tile);
            canvas.rect(&colored(&box_class(tile.look), color), bounds, 7.0);
            if tile.is_conflicting && !canvas.run.record.violators.is_empty() {
                canvas.rect("fig-violation", bounds.expanded(1.0), 8.0);
            }
            let mut inner = narrowed(bounds, if bounds.width() < NARROW_TILE { 1.0 } else { 2.0 });
            if let Some(remaining) = tile.remaining {
                let height = if bounds.height() >= 46.0 { 4.5 } else { 2.5 };
                inner.bottom -= 2.0 * height;
                let track = area(bounds.left + 7.0, inner.bottom, bounds.width() - 14.0, height);
                let right = track.left + track.width() * remaining.clamp(0.0, 1.0);
                let tone = class::tone(tone_of(tile.look));
                canvas.rect(&format!("fig-fill is-faint {tone}"), track, 2.0);
                canvas.rect(&format!("fig-fill {tone}"), Area { right, ..track }, 2.0);
            }
            if !tile.former.is_empty() {
                inner = canvas.former(id, context, inner, tile);
            }
            let size = if bounds.height() >= 54.0 && bounds.width() >= 110.0 { 15.0 } else { 13.0 };
            let pen = match tile.look {
                Look::Quiet | Look::Empty => Pen::regular(size).dim(),
                Look::Bare => Pen::bold(size).colored(color),
                Look::Committed(_) | Look::Uncommitted(_) => Pen::regular(size),
                Look::Pending(tone) if tone != Tone::Neutral => {
                    Pen::bold(size).toned(tone).colored(color)
                }
                _ => Pen::bold(size),
            };
            let text = if canvas.uses_symbol(tile, bounds) { &tile.symbol } else { &tile.text };
            canvas.block(pen, inner, text, &tile.note);
        });
    }

    /// Draws a tile's overwritten content, and returns the space that remains.
    fn former(&mut self, id: &str, context: &str, inner: Area, tile: &Tile) -> Area {
        let former = &tile.former;
        let width = self.measure(Pen::NOTE, former) + 10.0;
        let spare = inner.width() - width - self.measure_block(Pen::NOTE, &tile.text, &tile.note);
        let mut own = inner;
        let mut rest = inner;
        if tile.text.is_empty() && tile.note.is_empty() {
            rest.left = rest.right;
        } else if spare < 10.0 && inner.height() >= 33.0 {
            own.bottom = inner.top + 18.0;
            rest.top = own.bottom;
        } else {
            own.right =
                inner.left + (width + (spare - 10.0) / 2.0).min(inner.width() * 0.6).max(0.0);
            rest.left = own.right + 10.0;
            let arrow = Shape::path("fig-stroke", "M-2 0H7M4-3L7 0L4 3");
            self.shapes.push(arrow.at(Point::new(own.right, inner.center().y)));
        }
        let text = self.text(Pen::regular(13.0).dim(), own.center(), own.width() - 8.0, former);
        let description = tr!(self.run, "{context}: formerly {former}");
        self.element(&format!("{id}/former"), text.expanded(2.0), &description, |canvas| {
            let [from, to] = [text.left, text.right].map(|x| Point::new(x, text.center().y + 0.5));
            canvas.line("fig-strike", from, to);
        });
        rest
    }

    /// True if a tile of this size shows its symbol instead of its text.
    pub(super) fn uses_symbol(&self, tile: &Tile, bounds: Area) -> bool {
        let width = bounds.width() - 4.0;
        let rows = if tile.note.is_empty() && bounds.height() >= 35.0 { 2 } else { 1 };
        let is_too_wide = |line: &&str| self.measure(Pen::NOTE, line) > width;
        !tile.symbol.is_empty() && self.wrap_within(&tile.text, width, rows).iter().any(is_too_wide)
    }

    /// Makes a shape selectable. The first shape of each target gets its DOM ID.
    pub(super) fn selectable(&mut self, shape: Shape, target: Selection) -> Shape {
        let id = target.shape_id().unwrap_or_default();
        let shape = shape.set("data-target", &id);
        if self.targets.contains(&target) {
            return shape;
        }
        self.targets.push(target);
        shape.with_id(&id)
    }

    /// Draws a node with its current role and status.
    pub(super) fn node(&mut self, node: NodeId, at: Point, radius: f64) {
        let Some(process) = self.run.state.processes.get(node.index()) else { return };
        let status = process.status;
        let role = match process.node.summary() {
            Some(summary) if status == Status::Up => Some(summary.role),
            _ => None,
        };
        let hides_roles = self.scene.options.staging.hides(ClusterDetail::Roles);
        let is_leader = role.is_some_and(|role| role.has_crown) && !hides_roles;

        let pen = Pen::bold((radius * LETTER_SIZE).max(LETTER_SIZE_MIN).round());
        let (class, pen) = match role {
            None => ("fig-disc is-stopped", pen.dim()),
            Some(_) if is_leader => ("fig-disc is-leading", pen.inverse()),
            Some(_) => ("fig-disc", pen),
        };
        let shape = self.group("fig-node", |canvas| {
            if canvas.scene.options.selection == Selection::Node(node) {
                canvas.shapes.push(Shape::circle("fig-selection", radius + SELECTION_GAP).at(at));
            }
            canvas.shapes.push(Shape::circle(class, radius).at(at));
            if role.is_some_and(is_faulty) {
                canvas.shapes.push(Shape::circle("fig-stroke tone-refuse", radius).at(at));
            }
            if canvas.run.record.violators.contains(node) && canvas.scene.options.shows_violations()
            {
                canvas.violation_sign(at, radius);
            }
            canvas.icon_and_letter(node, status_icon(status, is_leader), pen, at, radius);
        });

        // The text alternative lists every node that stands out in the picture.
        let has_sign = is_leader || role.is_none_or(is_faulty);
        let name = match role {
            None => format!("{node}, {}", self.run.status_name(status)),
            Some(_) if hides_roles && !has_sign => node.to_string(),
            Some(role) => format!("{node}, {}", self.run.word(role.label)),
        };
        if has_sign && !self.section.signs.contains(&name) {
            self.section.signs.push(name.clone());
        }

        self.placement.block(disc(at, BLOCKED_RADIUS * radius));
        self.name(&format!("node/{node}"), disc(at, radius), Outline::Round, &name);
        let shape = shape.with_accessible_name(&name).with_tooltip(&name);
        let shape = self.selectable(shape, Selection::Node(node));
        self.shapes.push(shape);
    }

    /// Marks the edge of a node that observed a violation. A red ring would make it look faulty.
    fn violation_sign(&mut self, at: Point, radius: f64) {
        let corner =
            Point::new(at.x + VIOLATION_OFFSET.x * radius, at.y + VIOLATION_OFFSET.y * radius);
        let background = Shape::circle("fig-fill tone-refuse", VIOLATION_RADIUS);
        self.shapes.push(Shape::group("fig-violation").with(background).at(corner));
        self.shapes.push(Shape::path("fig-crown", EXCLAMATION_MARK).at(corner));
    }

    /// Fills a node with its letter and the icon above it, as far as they fit.
    fn icon_and_letter(
        &mut self,
        node: NodeId,
        icon: Option<Shape>,
        pen: Pen,
        at: Point,
        radius: f64,
    ) {
        let mut letter = at;
        if let Some(icon) = icon
            && radius >= ICON_RADIUS
        {
            self.shapes.push(icon.at(Point::new(at.x, at.y - radius / 2.0)));
            letter.y += LETTER_SHIFT;
        }
        if radius >= LETTER_RADIUS {
            self.text(pen, letter, 2.0 * radius, &node.to_string());
        }
    }

    /// The status of a node that is not running.
    pub(super) fn outage(&self, node: NodeId) -> Option<String> {
        let status = self.run.state.processes.get(node.index())?.status;
        (status != Status::Up).then(|| self.run.status_name(status))
    }

    pub(super) fn check_mark(&mut self, at: Point) {
        self.shapes.push(Shape::path("fig-stroke is-thick tone-agree", "M-5 0L-1.5 4L5-4").at(at));
    }

    /// Draws a full-width box with wrapped text.
    pub(super) fn banner(&mut self, id: &str, tile: &Tile) {
        let width = self.width - 20.0;
        let is_large = !self.is_compact && self.measure(Pen::bold(15.0), &tile.text) <= width;
        let pen = Pen::bold(if is_large { 15.0 } else { 13.0 });
        let parts = [(pen, &tile.text), (Pen::NOTE, &tile.note)];
        let parts = parts.map(|(pen, text)| {
            (pen, text.lines().flat_map(|it| self.wrap(pen, it, width)).collect::<Vec<_>>())
        });
        let padding = if self.is_compact { 4.0 } else { 9.0 };
        let height = 19.0 * (parts[0].1.len() + parts[1].1.len()) as f64 + 2.0 * padding;
        let bounds = area(0.0, self.y + padding + 2.0, self.width, height);
        self.element(id, bounds, &full_text(tile), |canvas| {
            let color = canvas.panel_color().filter(|_| tile.look == Look::Solid(Tone::Leader));
            canvas.rect(&colored(&box_class(tile.look), color), bounds, 8.0);
            let mut at = Point::new(bounds.center().x, bounds.top + padding + 9.5);
            for (pen, lines) in parts {
                for line in lines {
                    canvas.text(pen, at, width, line);
                    at.y += 19.0;
                }
            }
        });
        self.y = bounds.bottom;
    }

    pub(super) fn legend(&mut self, entries: &[(Look, String)]) {
        let class = |look| {
            let panel = self.panel_color().filter(|_| look == Look::Solid(Tone::Leader));
            colored(&box_class(look), self.legend_color(look).or(panel))
        };
        let entries: Vec<_> = entries.iter().map(|it| (class(it.0), it.1.as_str())).collect();
        self.swatches(&entries, 13.0);
    }

    /// Draws a legend from the class and meaning of each swatch.
    pub(super) fn swatches(&mut self, entries: &[(String, &str)], height: f64) {
        let mut x = self.width;
        for (class, meaning) in entries {
            let width = 26.0 + self.measure(Pen::NOTE, meaning);
            if x + width > self.width {
                x = 0.0;
                self.y += 22.0;
            }
            let y = self.y - 7.0;
            if height > 0.0 {
                self.rect(class, area(x, y - height / 2.0, 20.0, height), height / 4.0);
            } else {
                // The two sides of a flat rectangle would fill each other's dashes.
                self.shapes.push(Shape::line(class, Point::new(x, y), Point::new(x + 20.0, y)));
            }
            self.text(Pen::NOTE.start(), Point::new(x + 26.0, y), self.width - 26.0, meaning);
            x += width + 16.0;
        }
    }
}

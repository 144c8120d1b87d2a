//! The elements that several kinds of figure share: tiles, nodes, messages and legends.

use quorate_core::diagrams::{Arrow, Fate, Look, Tile, Transit};
use quorate_core::{NodeId, Status, Tick, Tone, tr};
use quorate_simulator::MessageId;

use super::canvas::{Canvas, Pen, area};
use crate::geometry::elapsed_fraction;
use crate::number::push_point;
use crate::{Area, Point, Selection, Shape, Size, class};

const CROWN: &str = "M-4.5 3L-5.5-2.5L-2.5 0L0-4L2.5 0L5.5-2.5L4.5 3Z";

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

/// The path data of a line through the points.
pub(super) fn polyline(points: &[Point]) -> String {
    let mut path = String::new();
    for (index, point) in points.iter().enumerate() {
        push_point(&mut path, if index == 0 { 'M' } else { 'L' }, *point);
    }
    path
}

pub(super) const fn message_id(transit: &Transit) -> MessageId {
    let Transit { from, to, number, copy, .. } = *transit;
    MessageId { from, to, number, copy }
}

impl Canvas<'_> {
    /// Draws a tile. `context` says what the tile refers to, for the text alternative.
    pub(super) fn tile(&mut self, id: &str, context: &str, bounds: Area, tile: &Tile) {
        let text = if tile.text.is_empty() { "–" } else { &tile.text };
        let separator = if tile.note.is_empty() { "" } else { ", " };
        let meaning = self.meanings.iter().find(|(look, _)| match (*look, tile.look) {
            (Look::Committed(_), Look::Committed(_))
            | (Look::Uncommitted(_), Look::Uncommitted(_)) => true,
            (one, other) => one == other,
        });
        let meaning = meaning.map(|(_, meaning)| format!(" ({meaning})")).unwrap_or_default();
        self.element(id, format!("{context}: {text}{separator}{}{meaning}", tile.note), |canvas| {
            canvas.rect(&box_class(tile.look), bounds, 7.0);
            if tile.is_conflicting && !canvas.run.record.violators.is_empty() {
                canvas.rect("fig-violation", bounds.expanded(1.0), 8.0);
            }
            canvas.tile_text(bounds, tile);
            if let Some(remaining) = tile.remaining {
                let width = (bounds.width() - 12.0) * remaining.clamp(0.0, 1.0);
                let class = format!("fig-fill {}", class::tone(tone_of(tile.look)));
                canvas.rect(&class, area(bounds.left + 6.0, bounds.bottom - 5.5, width, 3.0), 1.5);
            }
        });
    }

    /// True if a tile of this width shows its symbol instead of its text.
    pub(super) fn uses_symbol(&self, tile: &Tile, width: f64) -> bool {
        !tile.symbol.is_empty()
            && self.measure(Pen::NOTE, &tile.text) > width - 4.0
            && self.two_lines(tile, width - 4.0).is_none()
    }

    /// Splits a text that is too wide, if the tile's second line is free and both parts fit.
    fn two_lines<'t>(&self, tile: &'t Tile, width: f64) -> Option<(&'t str, &'t str)> {
        let fits = |text| self.measure(Pen::NOTE, text) <= width;
        if tile.look == Look::Bare || !tile.note.is_empty() || fits(&tile.text) {
            return None;
        }
        let mut splits =
            tile.text.rmatch_indices(' ').map(|(at, _)| (&tile.text[..at], &tile.text[at + 1..]));
        splits.find(|it| fits(it.0) && fits(it.1))
    }

    fn tile_text(&mut self, bounds: Area, tile: &Tile) {
        let pen = match tile.look {
            Look::Quiet | Look::Empty => Pen::regular(13.0).dim(),
            Look::Committed(_) | Look::Uncommitted(_) => Pen::regular(13.0),
            Look::Pending(tone) if tone != Tone::Neutral => Pen::bold(13.0).toned(tone),
            _ => Pen::bold(13.0),
        };
        let width = bounds.width() - 4.0;
        let text = if self.uses_symbol(tile, bounds.width()) { &tile.symbol } else { &tile.text };
        let Point { x, y } = bounds.center();
        if let Some((first, second)) = self.two_lines(tile, width) {
            self.text(pen, Point::new(x, y - 8.5), width, first);
            return self.text(pen, Point::new(x, y + 8.5), width, second);
        }
        let has_note = !tile.note.is_empty()
            && bounds.height() >= 36.0
            && self.measure(Pen::NOTE, &tile.note) <= width;
        self.text(pen, Point::new(x, if has_note { y - 8.5 } else { y }), width, text);
        if has_note {
            self.text(Pen::NOTE, Point::new(x, y + 8.5), width, &tile.note);
        }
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

    /// True for a node that a figure must not merge with others or omit.
    pub(super) fn is_prominent(&self, node: NodeId) -> bool {
        self.run.selected == Some(node) || self.run.record.violators.contains(node)
    }

    /// Draws a node with its current role and status.
    pub(super) fn node(&mut self, node: NodeId, at: Point, radius: f64) {
        let Some(process) = self.run.state.processes.get(node.index()) else { return };
        let role =
            process.node.summary().map(|it| it.role).filter(|_| process.status == Status::Up);
        let is_leader = role.is_some_and(crate::node::is_leader);
        let pen = Pen::bold((radius * 0.75).max(13.0).round());
        let (class, pen) = match role {
            None => ("fig-disc is-stopped", pen.dim()),
            Some(_) if is_leader => ("fig-disc is-leading", pen.inverse()),
            Some(_) => ("fig-disc", pen),
        };
        let shape = self.group("fig-node", |canvas| {
            if canvas.run.selected == Some(node) {
                canvas.shapes.push(Shape::circle("fig-selection", radius + 3.5).at(at));
            }
            canvas.shapes.push(Shape::circle(class, radius).at(at));
            if canvas.run.record.violators.contains(node) {
                canvas.shapes.push(Shape::circle("fig-violation", radius).at(at));
            }
            let mut letter = at;
            if is_leader {
                canvas
                    .shapes
                    .push(Shape::path("fig-crown", CROWN).at(Point::new(at.x, at.y - 6.5)));
                letter.y += 4.0;
            }
            if radius >= 10.0 {
                canvas.text(pen, letter, 2.0 * radius, &node.to_string());
            }
        });
        let state =
            role.map_or_else(|| self.run.status_name(process.status), |it| self.run.word(it.label));
        let name = format!("{node}, {state}");
        let shape = self.selectable(
            shape.with_accessible_name(&name).with_tooltip(&name),
            Selection::Node(node),
        );
        self.shapes.push(shape);
    }

    /// The fraction of its path that a message has covered.
    pub(super) fn progress(&self, transit: &Transit) -> f64 {
        match transit.fate {
            Fate::Delivered(_) => 1.0,
            Fate::Lost => 0.6,
            Fate::InFlight if !self.options.animates || transit.ends_at == Tick::MAX => 0.5,
            Fate::InFlight => {
                elapsed_fraction(transit.sent_at, transit.ends_at, self.run.state.now)
            }
        }
    }

    pub(super) fn describe(&self, arrow: &Arrow) -> String {
        let Transit { from, to, fate, .. } = arrow.transit;
        let fate = match fate {
            Fate::InFlight => tr!(self.run, "in flight", "传输中"),
            Fate::Delivered(_) => tr!(self.run, "delivered", "已送达"),
            Fate::Lost => tr!(self.run, "lost", "已丢失"),
        };
        format!("{from} → {to}: {}, {fate}", arrow.label)
    }

    /// Draws a message along a straight line. While it is in flight, its label may be up to
    /// `label_width` wide.
    pub(super) fn arrow(&mut self, arrow: &Arrow, from: Point, to: Point, label_width: f64) {
        let tone = class::tone(arrow.tone);
        let tip = match arrow.transit.fate {
            // Stop just short of the receiver, so that it is clear which node missed the message.
            Fate::Lost => to.lerp(from, (18.0 / (to.y - from.y).abs()).min(0.5)),
            _ => from.lerp(to, self.progress(&arrow.transit)),
        };
        self.element(&message_id(&arrow.transit).to_string(), self.describe(arrow), |canvas| {
            let dashes = if arrow.transit.fate == Fate::Lost { " is-dashed" } else { "" };
            canvas.line(&format!("fig-stroke {tone}{dashes}"), from, tip);
            match arrow.transit.fate {
                Fate::Delivered(_) => canvas.arrowhead(arrow.tone, from, to),
                Fate::Lost => canvas.cross(tip),
                Fate::InFlight => {
                    canvas.line(&format!("fig-stroke is-ahead {tone}"), tip, to);
                    canvas.pill(arrow, tip, label_width);
                }
            }
        });
    }

    pub(super) fn arrowhead(&mut self, tone: Tone, from: Point, tip: Point) {
        let direction = from.direction(tip);
        let base = tip.translated(direction, -9.0);
        let [one, other] = [4.0, -4.0].map(|side| base.translated(direction.right(), side));
        self.path(&format!("fig-fill {}", class::tone(tone)), &polyline(&[one, tip, other]));
    }

    pub(super) fn cross(&mut self, at: Point) {
        self.shapes
            .push(Shape::path("fig-stroke is-thick tone-refuse", "M-4-4L4 4M4-4L-4 4").at(at));
    }

    pub(super) fn check_mark(&mut self, at: Point) {
        self.shapes.push(Shape::path("fig-stroke is-thick tone-agree", "M-5 0L-1.5 4L5-4").at(at));
    }

    /// Draws a message in flight as a labeled pill, or as a dot if there is no room for one.
    pub(super) fn pill(&mut self, arrow: &Arrow, at: Point, max_width: f64) {
        let pen = Pen::bold(12.0).inverse();
        let labeled = [arrow.label.as_str(), arrow.name].into_iter().find_map(|text| {
            let bounds = Area::around(at, Size::new(self.measure(pen, text) + 14.0, 22.0));
            let fits = bounds.width() <= max_width
                && bounds.left >= -8.0
                && bounds.right <= self.width + 8.0;
            (fits && !self.pills.iter().any(|it| it.overlaps(&bounds))).then_some((text, bounds))
        });
        let (text, bounds) = labeled.unwrap_or(("", Area::around(at, Size::new(10.0, 10.0))));
        let target = Selection::Message(message_id(&arrow.transit));
        let shape = self.group("fig-message", |canvas| {
            let halo = if canvas.options.selection == target { "fig-selection" } else { "fig-hit" };
            canvas.rect(halo, bounds.expanded(4.0), 15.0);
            canvas.rect(&format!("fig-fill {}", class::tone(arrow.tone)), bounds, 11.0);
            canvas.text(pen, at, bounds.width(), text);
        });
        let name = self.describe(arrow);
        let shape = self.selectable(shape.with_accessible_name(&name).with_tooltip(&name), target);
        if labeled.is_some() {
            self.pills.push(bounds);
            self.moving.push(shape);
        } else {
            self.moving.insert(0, shape);
        }
    }

    /// Draws a full-width box with wrapped text.
    pub(super) fn banner(&mut self, id: &str, tile: &Tile) {
        let pen = Pen::bold(13.0).start();
        let lines = self.wrap(pen, &tile.text, self.width - 24.0);
        let bounds = area(0.0, self.y + 8.0, self.width, 18.0 * (lines.len() + 1) as f64);
        self.element(id, tile.text.clone(), |canvas| {
            canvas.rect(&box_class(tile.look), bounds, 8.0);
            for (row, line) in (1..).zip(lines) {
                canvas.text(
                    pen,
                    Point::new(12.0, bounds.top + 18.0 * f64::from(row)),
                    canvas.width,
                    line,
                );
            }
        });
        self.y = bounds.bottom;
    }

    pub(super) fn legend(&mut self, entries: &[(Look, String)]) {
        let entries: Vec<_> =
            entries.iter().map(|(look, text)| (box_class(*look), text.as_str())).collect();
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
            self.rect(class, area(x, y - height / 2.0, 20.0, height), height / 4.0);
            self.text(Pen::NOTE.start(), Point::new(x + 26.0, y), self.width - 26.0, meaning);
            x += width + 16.0;
        }
    }
}

//! Draws a ring. The token moves along it, and the token's fields stay in the center.

use std::f64::consts::TAU;

use quorate_core::diagrams::{Fate, Ring, Token, Transit, names};
use quorate_core::{NodeId, Tone, tr};

use super::canvas::{Canvas, Pen};
use super::elements::{message_id, polyline};
use crate::{Area, Point, Selection, Shape, Size};

const DIAMOND: &str = "M0-13L13 0L0 13L-13 0Z";
const FIELD_HEIGHT: f64 = 36.0;

struct Circle<'a> {
    members: &'a [NodeId],
    center: Point,
    radius: f64,
    node_radius: f64,
}

impl Circle<'_> {
    fn point(&self, turns: f64) -> Point {
        self.center.on_ellipse(Size::new(self.radius, self.radius), turns)
    }

    fn turns(&self, node: NodeId) -> Option<f64> {
        Some(self.members.iter().position(|it| *it == node)? as f64 / self.members.len() as f64)
    }

    /// The first `fraction` of the arc from the member at `turns` to its successor.
    fn arc(&self, turns: f64, fraction: f64) -> [Point; 25] {
        let clearance = (self.node_radius + 3.0) / (TAU * self.radius);
        let length = (1.0 / self.members.len() as f64 - 2.0 * clearance).max(0.001) * fraction;
        std::array::from_fn(|step| self.point(turns + clearance + length * step as f64 / 24.0))
    }
}

pub(super) fn draw(canvas: &mut Canvas<'_>, ring: &Ring) {
    let size = canvas.width.min(if canvas.width > 480.0 { 420.0 } else { 330.0 });
    let node_radius = (size / ring.members.len() as f64).min(size / 15.0);
    let center = Point::new(canvas.width / 2.0, canvas.y + size / 2.0);
    let circle =
        Circle { members: &ring.members, center, radius: size / 2.0 - node_radius, node_radius };
    let order = names(&ring.members);
    canvas.element(
        "members",
        tr!(canvas.run, "Ring order: {order}", "环上的顺序：{order}"),
        |canvas| {
            for (index, member) in ring.members.iter().enumerate() {
                let turns = index as f64 / ring.members.len() as f64;
                let arc = circle.arc(turns, 1.0);
                let class = if ring.is_installed { "fig-orbit" } else { "fig-orbit is-dashed" };
                canvas.path(class, &polyline(&arc));
                if ring.members.len() <= 16 {
                    canvas.arrowhead(Tone::Down, arc[23], arc[24]);
                }
                canvas.node(*member, circle.point(turns), node_radius);
            }
        },
    );
    for arrow in &ring.arrows {
        let ends = circle.turns(arrow.transit.from).zip(circle.turns(arrow.transit.to));
        let Some((from, to)) = ends.map(|(from, to)| (circle.point(from), circle.point(to))) else {
            continue;
        };
        let inset = |one: Point, other| one.translated(one.direction(other), node_radius + 3.0);
        canvas.arrow(
            arrow,
            inset(from, to),
            inset(to, from),
            if ring.token.is_some() { 0.0 } else { 110.0 },
        );
    }
    if let Some(token) = &ring.token {
        draw_fields(canvas, &circle, token);
        draw_token(canvas, &circle, token);
    }
    canvas.y += size;
}

fn draw_token(canvas: &mut Canvas<'_>, circle: &Circle<'_>, token: &Token) {
    let transit = &token.arrow.transit;
    let Some(turns) = circle.turns(transit.from) else { return };
    let arc = circle.arc(turns, canvas.progress(transit));
    if transit.fate == Fate::Lost {
        canvas.path("fig-stroke is-thick is-dashed tone-refuse", &polyline(&arc));
        return canvas.cross(arc[24]);
    }
    canvas.path("fig-orbit is-traveled", &polyline(&arc));
    let target = Selection::Message(message_id(transit));
    let mut shape = Shape::group("fig-message")
        .with(Shape::path("fig-fill tone-ask", DIAMOND))
        .with_all(
            (canvas.options.selection == target).then(|| Shape::circle("fig-selection", 16.0)),
        )
        .with_accessible_name(&canvas.describe(&token.arrow));
    if transit.fate == Fate::InFlight {
        shape = canvas.selectable(shape, target);
    }
    canvas.moving.push(shape.at(arc[24]));
}

fn draw_fields(canvas: &mut Canvas<'_>, circle: &Circle<'_>, token: &Token) {
    let height = 32.0 + FIELD_HEIGHT * token.fields.len() as f64;
    let inner = circle.radius - circle.node_radius - 2.0;
    let width = (2.0 * (inner * inner - height * height / 4.0).max(0.0).sqrt()).min(230.0);
    let card = Area::around(circle.center, Size::new(width, height));
    let left = |y| Point::new(card.left + 10.0, y);
    let right = |y| Point::new(card.right - 10.0, y);
    let Transit { from, to, fate, .. } = token.arrow.transit;
    let place = match fate {
        Fate::InFlight => format!("{from} → {to}"),
        Fate::Delivered(_) => tr!(canvas.run, "reached {to}", "已到 {to}"),
        Fate::Lost => tr!(canvas.run, "lost", "已丢失"),
    };
    canvas.element("token", canvas.describe(&token.arrow), |canvas| {
        canvas.rect("fig-token", card, 10.0);
        let rest = width - 24.0 - canvas.measure(Pen::NOTE, &place);
        canvas.text(
            Pen::bold(13.0).toned(Tone::Request).start(),
            left(card.top + 15.0),
            rest,
            token.arrow.name,
        );
        canvas.text(Pen::NOTE.end(), right(card.top + 15.0), width, &place);
    });
    for (index, field) in token.fields.iter().enumerate() {
        let top = card.top + 28.0 + FIELD_HEIGHT * index as f64;
        let description = format!("{} ({}): {}", field.name, field.meaning, field.value);
        canvas.element(&format!("token/{}", field.name), description, |canvas| {
            canvas.line(
                "fig-rule",
                Point::new(card.left + 1.0, top),
                Point::new(card.right - 1.0, top),
            );
            let name = Pen::bold(13.0).start();
            let rest = width - 28.0 - canvas.measure(name, field.name);
            canvas.text(name, left(top + 11.0), width, field.name);
            canvas.text(Pen::bold(15.0).end(), right(top + 11.0), rest, &field.value);
            canvas.text(Pen::NOTE.start(), left(top + 26.0), width - 14.0, &field.meaning);
        });
    }
}

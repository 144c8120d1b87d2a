//! Draws overlapping sets of nodes, below the nodes that collect them.

use quorate_core::diagrams::{Sets, names};
use quorate_core::tr;

use super::canvas::{Canvas, Pen, area};
use super::matrix::draw_set;
use crate::Point;

const OWNER_RADIUS: f64 = 21.0;

pub(super) fn draw(canvas: &mut Canvas<'_>, Sets { members, sets }: &Sets) {
    let pitch = (canvas.width / members.len().max(1) as f64).min(210.0);
    let left = (canvas.width - pitch * members.len() as f64) / 2.0;
    let radius = (pitch / 2.0 - 4.0).clamp(10.0, 25.0);
    let owners_top = canvas.y;
    let top = canvas.y + if sets.is_empty() { 0.0 } else { 140.0 };
    let center = |index: usize| Point::new(left + pitch * (index as f64 + 0.5), top + 44.0);
    canvas.y = top + 152.0;
    for (number, set) in sets.iter().enumerate() {
        let shift = number as f64;
        let inside: Vec<_> =
            (0..members.len()).filter(|it| set.members.contains(&members[*it].0)).collect();
        let name = &set.name;
        let nodes = names(&set.members);
        let needed = set.needed;
        let label = tr!(
            canvas.run,
            "{name}: {nodes} ({needed} needed)",
            "{name}：{nodes}（需要 {needed} 个）"
        );
        canvas.element(set.id, label.clone(), |canvas| {
            draw_set(canvas, &inside, set.tone, &|index| {
                area(
                    left + pitch * index as f64 + 4.0 * shift,
                    top + 9.0 * shift,
                    pitch - 4.0,
                    134.0,
                )
            });
            canvas.paragraph(Pen::bold(13.0).toned(set.tone).start(), &label);
        });
        let share = canvas.width / sets.len() as f64;
        let owner = Point::new(share * (shift + 0.5), owners_top + 20.0 + OWNER_RADIUS);
        canvas.text(
            Pen::bold(13.0).toned(set.tone),
            Point::new(owner.x, owners_top + 7.0),
            share - 8.0,
            &set.task,
        );
        canvas.node(set.owner, owner, OWNER_RADIUS);
        for (index, (node, _)) in members.iter().enumerate() {
            let links = [(set.owner, *node), (*node, set.owner)];
            let latest =
                set.arrows.iter().rfind(|it| links.contains(&(it.transit.from, it.transit.to)));
            let Some(arrow) = latest else { continue };
            let direction = owner.direction(center(index));
            let mut ends = [
                owner.translated(direction, OWNER_RADIUS + 3.0),
                center(index).translated(direction, -radius - 3.0),
            ];
            if arrow.transit.to == set.owner {
                ends.reverse();
            }
            canvas.arrow(arrow, ends[0], ends[1], 130.0);
        }
    }
    for (index, (node, value)) in members.iter().enumerate() {
        let width = pitch * 0.82;
        canvas.node(*node, center(index), radius);
        let name = node.to_string();
        canvas.tile(
            &name,
            &name,
            area(center(index).x - width / 2.0, top + 78.0, width, 44.0),
            value,
        );
    }
}

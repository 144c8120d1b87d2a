//! Draws overlapping sets of nodes, below the nodes that collect them.

use quorate_core::diagrams::{NamedSet, Sets, names};
use quorate_core::{CompactSort, tr};

use super::canvas::{Canvas, area, plain};
use super::elements::disc;
use super::matrix::draw_set;
use crate::graphics::pen::Pen;
use crate::graphics::pill::PILL_HEIGHT;
use crate::{Area, Outline, Point, Size, class};

const LABEL_HEIGHT: f64 = 32.0;

pub(super) fn draw(canvas: &mut Canvas<'_>, Sets { members, sets }: &Sets) {
    let mut members: Vec<_> = members.iter().collect();
    members.compact_sort_by_key(|it| canvas.side(it.0));
    let is_ownerless = !sets.is_empty() && sets.iter().all(|it| it.owner.is_none());
    // The members take the lower half of the height.
    let height = if is_ownerless {
        2.0 * canvas.stretch(LABEL_HEIGHT + 16.0, 1, [85.0, 120.0, 170.0])
    } else {
        canvas.stretch(2.0 * LABEL_HEIGHT + 16.0, 1, [170.0, 290.0, 420.0])
    };
    let pitch = (canvas.width / members.len().max(1) as f64).min(230.0);
    let left = (canvas.width - pitch * members.len() as f64) / 2.0;
    let owner_radius = height * 0.075;
    let radius = (pitch / 2.0 - 4.0).clamp(1.0, height * 0.09);
    let start = canvas.y;
    let has_owners = !is_ownerless && (!sets.is_empty() || canvas.bottom.is_some());
    let top = start + if has_owners { LABEL_HEIGHT + height * 0.5 } else { 0.0 };
    let center =
        |index: usize| Point::new(left + pitch * (index as f64 + 0.5), top + height * 0.16);
    let bottom = top + height * 0.5;
    let mut routes = Vec::new();
    for (number, set) in sets.iter().enumerate() {
        let shift = number as f64;
        let inside: Vec<_> =
            (0..members.len()).filter(|it| set.members.contains(&members[*it].0)).collect();
        draw_set(canvas, &inside, class::tone(set.tone), &|index| {
            let x = left + pitch * index as f64 + 5.0 * shift;
            area(x, top + 8.0 * shift, pitch - 5.0, bottom - top)
        });
        let share = canvas.width / sets.len() as f64;
        let column = |top| area(share * shift + 6.0, top, share - 12.0, LABEL_HEIGHT);
        draw_name(canvas, set, column(bottom + 16.0));
        let Some(collector) = set.owner else { continue };
        let owner = Point::new(share * (shift + 0.5), start + LABEL_HEIGHT + owner_radius);
        canvas.block(Pen::bold(14.0).toned(set.tone), column(start - 2.0), &set.task, "");
        canvas.node(collector, owner, owner_radius);
        let id = format!("{}/owner", set.id);
        canvas.name(&id, disc(owner, owner_radius), Outline::Round, &set.task);
        canvas.description.push(plain(&format!("{collector}: {}", set.task)));
        for (index, (node, _)) in members.iter().enumerate() {
            let links = [(collector, *node), (*node, collector)];
            let arrows = set
                .arrows
                .iter()
                .filter(|it| links.contains(&(it.transit.from, it.transit.to)) && canvas.shows(it));
            let Some(arrow) = arrows.max_by_key(|it| canvas.is_arrow_marked(it)) else { continue };
            let direction = owner.direction(center(index));
            let near = owner.translated(direction, owner_radius + 3.0);
            let far = center(index).translated(direction, -radius - 3.0);
            let (from, to) = if arrow.transit.to == collector { (far, near) } else { (near, far) };
            routes.push(canvas.route_between(arrow, from, to));
        }
    }
    for index in canvas.boundaries(members.iter().map(|it| Some(it.0))) {
        let x = left + pitch * index as f64;
        canvas
            .divider(Point::new(x, (top - LABEL_HEIGHT).max(start)), Point::new(x, bottom + 12.0));
    }
    let layer = canvas.shapes.len();
    for (index, (node, value)) in members.iter().enumerate() {
        let width = pitch * 0.82;
        canvas.node(*node, center(index), radius);
        let name = node.to_string();
        let bounds = area(center(index).x - width / 2.0, top + height * 0.28, width, height * 0.18);
        canvas.tile(&name, &name, bounds, value);
    }
    canvas.labeled_routes(&routes, layer, Size::new(170.0, PILL_HEIGHT), true);
    canvas.y = bottom + 16.0 + LABEL_HEIGHT;
}

fn draw_name(canvas: &mut Canvas<'_>, set: &NamedSet, space: Area) {
    let NamedSet { name, needed, .. } = set;
    let nodes = names(&set.members);
    let label = if *needed == 0 {
        name.clone()
    } else {
        tr!(canvas.run, "{name}: {nodes} ({needed} needed)")
    };
    let pen = Pen::bold(14.0).toned(set.tone);
    let width = (canvas.measure(pen, &label) + 16.0).min(space.width());
    let bounds = Area::around(space.center(), Size::new(width, space.height()));
    // Without a quorum size, only the outline shows the members.
    let has_outline_only = *needed == 0 && !set.members.is_empty();
    let description = if has_outline_only { format!("{name} ({nodes})") } else { label.clone() };
    canvas.element(&set.id, bounds, &description, |canvas| canvas.block(pen, bounds, &label, ""));
}

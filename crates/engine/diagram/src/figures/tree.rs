//! Draws trees side by side, or one above the other in a narrow panel.

use quorate_core::diagrams::{Look, Tree};
use quorate_core::{Tone, tr};

use super::canvas::{Canvas, area};
use crate::{Area, Point};

const GAP: f64 = 28.0;

pub(super) fn draw(canvas: &mut Canvas<'_>, trees: &[Tree]) {
    let per_row = if canvas.width >= 700.0 { 2 } else { 1 };
    let width = (canvas.width + GAP) / per_row as f64 - GAP;
    let level_height = if per_row == 2 { 62.0 } else { 40.0 };
    for row in trees.chunks(per_row) {
        let height = level_height * row[0].levels.len().saturating_sub(1) as f64 + 38.0;
        for (index, tree) in row.iter().enumerate() {
            draw_tree(
                canvas,
                tree,
                area((width + GAP) * index as f64, canvas.y, width, height),
                level_height,
            );
        }
        canvas.y += height + 12.0;
    }
    canvas.y -= 8.0;
}

fn draw_tree(
    canvas: &mut Canvas<'_>,
    Tree { owner, levels }: &Tree,
    frame: Area,
    level_height: f64,
) {
    let bounds = |level: usize, index: usize| {
        let pitch = frame.width() / levels[level].len() as f64;
        let width = (pitch - 3.0).min(80.0);
        let height = if level + 1 == levels.len() { 38.0 } else { 26.0 };
        area(
            frame.left + pitch * (index as f64 + 0.5) - width / 2.0,
            frame.top + level_height * level as f64,
            width,
            height,
        )
    };
    canvas.node(*owner, Point::new(frame.left + 18.0, frame.top + 17.0), 17.0);
    for (level, tiles) in levels.iter().enumerate() {
        for (index, tile) in tiles.iter().enumerate() {
            let own = bounds(level, index);
            if let Some(above) = level.checked_sub(1) {
                let parent = bounds(above, index * levels[above].len() / tiles.len());
                let class = match tile.look {
                    Look::Solid(Tone::Rejection) => "fig-stroke is-thick tone-refuse",
                    _ => "fig-stroke is-faint tone-down",
                };
                canvas.line(
                    class,
                    Point::new(parent.center().x, parent.bottom),
                    Point::new(own.center().x, own.top),
                );
            }
            let context = tr!(
                canvas.run,
                "{owner}, level {level}, position {index}",
                "{owner}，第 {level} 层，位置 {index}"
            );
            canvas.tile(&format!("{owner}/{level}.{index}"), &context, own, tile);
        }
    }
}

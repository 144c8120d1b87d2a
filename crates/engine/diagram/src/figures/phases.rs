//! Draws stages as a row of chevrons, which wraps in a narrow panel, or as a column of boxes.

use quorate_core::diagrams::{Look, Milestone, Progress, Stage, names};
use quorate_core::{NodeId, Tone, tr};

use super::canvas::{Canvas, area};
use super::elements::{box_class, full_text, narrowed};
use crate::graphics::number::polyline;
use crate::graphics::pen::Pen;
use crate::{Area, Point, class};

const CHAIN_MAX: usize = 15;
const TIP: f64 = 9.0;
pub(super) const HEIGHT: f64 = 46.0;
const NAME: Pen = Pen::bold(13.0).start();
/// The width of a chevron that its text cannot use.
const MARGINS: f64 = 34.0;
/// The part of its width that a note needs in two lines.
const WRAPPED_NOTE: f64 = 0.6;

fn stage_width(canvas: &Canvas<'_>, stage: &Stage, note_share: f64) -> f64 {
    let note = canvas.measure(Pen::NOTE, &stage.note);
    canvas.measure(Pen::LABEL, &stage.name).max(note_share * note) + MARGINS
}

/// The width that one row of stages needs.
pub(super) fn width(canvas: &Canvas<'_>, stages: &[Stage]) -> f64 {
    stages.iter().map(|it| stage_width(canvas, it, WRAPPED_NOTE)).sum::<f64>() + 16.0
}

fn member_names(canvas: &Canvas<'_>, members: &[NodeId]) -> String {
    match members.len() {
        0..=8 => names(members),
        count => tr!(canvas.run, "{count} node" | "{count} nodes"),
    }
}

pub(super) fn draw(canvas: &mut Canvas<'_>, stages: &[Stage], start: f64) {
    let available = canvas.width - start - TIP + 3.0;
    let fits = 0.92 * (width(canvas, stages) - 16.0) <= available;
    let is_plain = |it: &Stage| {
        it.members.is_empty()
            && (it.note.is_empty() || canvas.is_compact && !canvas.is_marked(&it.id))
    };
    let height = if start == 0.0 && stages.iter().all(is_plain) { 28.0 } else { HEIGHT };
    for row in stages.chunks(if fits { stages.len().max(1) } else { 2 }) {
        let total = |share| row.iter().map(|it| stage_width(canvas, it, share)).sum::<f64>();
        let note_share = if total(1.0) <= available { 1.0 } else { WRAPPED_NOTE };
        let total = total(note_share);
        let mut left = start;
        for stage in row {
            let share = stage_width(canvas, stage, note_share) / total;
            let width = available * if fits { share } else { 0.5 };
            let notch = if left > start { TIP } else { 0.0 };
            draw_stage(canvas, stage, area(left, canvas.y, width - 3.0, height), notch);
            left += width;
        }
        canvas.y += height + 4.0;
    }
    canvas.y -= 4.0;
}

fn draw_stage(canvas: &mut Canvas<'_>, stage: &Stage, bounds: Area, notch: f64) {
    let Area { left, top, right, bottom } = bounds;
    let y = bounds.center().y;
    let corners = [
        (left, top),
        (right, top),
        (right + TIP, y),
        (right, bottom),
        (left, bottom),
        (left + notch, y),
    ];
    let run = canvas.run;
    let fill = format!("fig-fill {}", canvas.panel_color().unwrap_or(class::tone(stage.tone)));
    let (class, pen, status) = match stage.progress {
        Progress::Done => ("fig-box is-plain", NAME, tr!(run, "done").to_owned()),
        Progress::Current => (&*fill, NAME.inverse(), tr!(run, "current").to_owned()),
        Progress::Ahead => ("fig-box is-absent", NAME.dim(), tr!(run, "not reached").to_owned()),
    };
    let detail = if stage.members.is_empty() {
        stage.note.clone()
    } else {
        member_names(canvas, &stage.members)
    };
    let description = format!("{} ({status}): {detail}", stage.name);
    canvas.element(
        &stage.id,
        Area { right: right + TIP - 2.0, ..bounds },
        &description,
        |canvas| {
            canvas.path(class, &(polyline(&corners.map(|(x, y)| Point::new(x, y))) + "Z"));
            let mut inner = Area { left: left + 14.0, ..bounds };
            if stage.progress == Progress::Done {
                canvas.check_mark(Point::new(inner.left + 4.0, y));
                inner.left += 14.0;
            }
            canvas.block(pen, inner, &stage.name, &detail);
        },
    );
}

/// Draws the latest milestones, and any highlighted ones, between `left` and the right edge.
pub(super) fn draw_vertical(canvas: &mut Canvas<'_>, milestones: &[Milestone], left: f64) {
    const GAP: f64 = 14.0;
    if milestones.len() <= CHAIN_MAX && milestones.iter().any(|it| !it.tile.symbol.is_empty()) {
        return draw_chain(canvas, milestones, left);
    }
    let fitting = (canvas.share(8.0, 1, [96.0, 300.0, 480.0]) / 48.0) as usize;
    let mut shown: Vec<_> = milestones.iter().collect();
    while shown.len() > fitting
        && let Some(index) = shown.iter().position(|it| !canvas.is_marked(&it.id))
    {
        shown.remove(index);
    }
    let width = canvas.width - left;
    if let count @ 1.. = milestones.len() - shown.len() {
        let text = tr!(canvas.run, "{count} row not shown" | "{count} rows not shown");
        canvas.text(Pen::NOTE.start(), Point::new(left, canvas.y + 8.0), width, &text);
        canvas.y += 22.0;
    }
    let is_reason = |it: &Milestone| it.tile.look == Look::Bare;
    let pitch = canvas.share(-GAP, shown.len(), [48.0, 76.0, 98.0]);
    for (index, milestone @ Milestone { id, tile, members }) in shown.iter().copied().enumerate() {
        if is_reason(milestone) {
            draw_reason(canvas, milestone, area(left, canvas.y, width, pitch));
            continue;
        }
        if index > 0 && !is_reason(shown[index - 1]) {
            let x = left + width / 2.0;
            canvas.arrowhead(Tone::Down, Point::new(x, canvas.y), Point::new(x, canvas.y + 12.0));
            canvas.y += GAP;
        }
        let bounds = area(left, canvas.y, width, pitch - GAP);
        let list = member_names(canvas, members);
        canvas.element(id, bounds, &format!("{}: {list}", full_text(tile)), |canvas| {
            canvas.rect(&box_class(tile.look), bounds, 8.0);
            let mut inner = narrowed(bounds, 11.0);
            let mut note = tile.note.clone();
            if !members.is_empty()
                && bounds.height() >= 62.0
                && 27.0 * members.len() as f64 <= inner.width()
            {
                inner.bottom -= 28.0;
                for (index, member) in members.iter().enumerate() {
                    let x = inner.left + 11.0 + 27.0 * index as f64;
                    canvas.node(*member, Point::new(x, inner.bottom + 11.0), 11.5);
                }
            } else if !members.is_empty() {
                note = if note.is_empty() { list.clone() } else { format!("{list} · {note}") };
            }
            let pen = if members.is_empty() { Pen::bold(16.0).start() } else { NAME };
            canvas.block(pen, inner, &tile.text, &note);
        });
        canvas.y = bounds.bottom;
    }
}

/// Draws a chain of values and the relations between them. It is useful only as a whole.
fn draw_chain(canvas: &mut Canvas<'_>, milestones: &[Milestone], left: f64) {
    const SYMBOL: Pen = Pen::bold(16.0);
    let weight = |it: &Milestone| if it.tile.look == Look::Bare { 3 } else { 4 };
    let unit = canvas.share(0.0, milestones.iter().map(weight).sum(), [6.5, 9.0, 13.0]);
    let symbols = milestones.iter().map(|it| canvas.measure(SYMBOL, &it.tile.symbol));
    let indent = symbols.fold(0.0, f64::max).min(canvas.width / 4.0) + 24.0;
    for milestone @ Milestone { id, tile, .. } in milestones {
        let bounds =
            area(left, canvas.y + 1.0, canvas.width - left, unit * weight(milestone) as f64 - 2.0);
        canvas.element(id, bounds, &format!("{} {}", tile.symbol, full_text(tile)), |canvas| {
            canvas.rect(&box_class(tile.look), bounds, 7.0);
            canvas.text(
                SYMBOL,
                Point::new(left + indent / 2.0, bounds.center().y),
                indent - 8.0,
                &tile.symbol,
            );
            let pen = if tile.look == Look::Bare { Pen::NOTE.start() } else { NAME };
            canvas.block(
                pen,
                Area { left: left + indent, ..narrowed(bounds, 4.0) },
                &tile.text,
                &tile.note,
            );
        });
        canvas.y = bounds.bottom + 1.0;
    }
}

/// Draws a milestone without a box as a labeled arrow between its neighbors.
fn draw_reason(canvas: &mut Canvas<'_>, Milestone { id, tile, .. }: &Milestone, bounds: Area) {
    const INDENT: f64 = 40.0;
    let x = bounds.left + INDENT / 2.0;
    let [from, to] = [bounds.top + 7.0, bounds.bottom - 7.0].map(|y| Point::new(x, y));
    canvas.element(id, bounds, &tile.text, |canvas| {
        canvas.line("fig-stroke tone-down", from, to);
        canvas.arrowhead(Tone::Down, from, to);
        let text = Area { left: bounds.left + INDENT, ..bounds };
        canvas.block(Pen::regular(13.0).start(), text, &tile.text, "");
    });
    canvas.y = bounds.bottom;
}

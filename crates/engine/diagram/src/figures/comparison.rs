//! Draws the candidates of a decision.

use quorate_core::diagrams::{Candidate, Comparison, Look, Tile};
use quorate_core::{Tone, tr};

use super::canvas::{Canvas, area};
use super::colors::colored;
use super::elements::{box_class, narrowed, tone_of};
use super::structure::Cell;
use crate::graphics::pen::Pen;
use crate::graphics::text::join_phrases;
use crate::{Area, Outline, Point};

/// A wider cell wraps if the table does not fit.
const WRAP_WIDTH: f64 = 90.0;
const CANDIDATES_MAX: usize = 9;
const RELATION_HEIGHT: f64 = 18.0;
const INSET: f64 = 10.0;

fn cell(candidate: &Candidate, column: usize) -> &str {
    match column.checked_sub(1) {
        Some(field) => candidate.fields.get(field).map_or("", String::as_str),
        None if candidate.node.is_some() => "",
        None => &candidate.name,
    }
}

/// The width of each column. If `wrap` is set, cells that are wider take two lines.
fn widths(canvas: &Canvas<'_>, comparison: &Comparison, wrap: Option<f64>) -> Vec<f64> {
    let measure = |text: &str, limit: f64| {
        let width = canvas.measure(Pen::NOTE, text);
        let words =
            text.split(' ').filter(|it| it.is_ascii()).map(|it| canvas.measure(Pen::NOTE, it));
        if wrap.is_some() { words.fold(width.min(limit).max(0.6 * width), f64::max) } else { width }
    };
    let widths = comparison.headings.iter().enumerate().map(|(column, heading)| {
        let cells =
            comparison.candidates.iter().map(|it| measure(cell(it, column), wrap.unwrap_or(0.0)));
        let relation = column.checked_sub(1).and_then(|it| comparison.relations.get(it));
        let cells = cells.chain(relation.map(|it| canvas.measure(Pen::NOTE, &it.text)));
        cells.fold(measure(heading, 0.0).max(28.0), f64::max) + INSET
    });
    let mut widths: Vec<_> = widths.collect();
    // However long the other cells are, the first column keeps room for a node's disc.
    if let [first, rest @ ..] = &mut widths[..] {
        *first = first.max(rest.iter().sum::<f64>() * 32.0 / canvas.width);
    }
    widths
}

/// The width at which the comparison is comfortable to read.
pub(super) fn demand(canvas: &Canvas<'_>, comparison: &Comparison) -> f64 {
    widths(canvas, comparison, Some(WRAP_WIDTH)).iter().sum::<f64>() + 40.0
}

/// The candidates for which there is room, each with its row number.
fn visible<'a>(canvas: &Canvas<'_>, candidates: &'a [Candidate]) -> Vec<(usize, &'a Candidate)> {
    let mut shown: Vec<_> = (1_usize..).zip(candidates).collect();
    let is_needed = |(number, it): &(usize, &Candidate)| {
        canvas.is_named(0, &it.name) || canvas.is_named(0, &format!("row-{number}"))
    };
    while shown.len() > CANDIDATES_MAX {
        let optional = (0..shown.len()).filter(|it| !is_needed(&shown[*it]));
        let Some(index) = optional.max_by_key(|it| !shown[*it].1.wins) else { break };
        shown.remove(index);
    }
    shown
}

pub(super) fn draw(canvas: &mut Canvas<'_>, comparison: &Comparison) {
    let Comparison { headings, candidates, deciding_field, relations, tones } = comparison;
    let shown = visible(canvas, candidates);
    let has_winner = candidates.iter().any(|it| it.wins);
    let available = canvas.width - INSET - 18.0 * f64::from(has_winner);
    // Cells wrap as tightly as they can before any heading is cut.
    let fits =
        |wrap: &Option<f64>| widths(canvas, comparison, *wrap).iter().sum::<f64>() <= available;
    let wrap = [None, Some(WRAP_WIDTH)].into_iter().find(fits).unwrap_or(Some(0.0));
    let (wraps, widths) = (wrap.is_some(), widths(canvas, comparison, wrap));
    let scale = available / widths.iter().sum::<f64>();
    let column_in = |column: usize, row: Area| {
        let left = INSET + widths[..column].iter().sum::<f64>() * scale;
        Area { left, right: left + widths[column] * scale - 6.0, ..row }
    };
    let is_cut = |column, text: &str| {
        canvas.measure(Pen::NOTE, text) > column_in(column, Area::default()).width()
    };
    let has_long_cell =
        shown.iter().any(|row| (0..widths.len()).any(|it| is_cut(it, cell(row.1, it))));
    let has_long_heading = headings.iter().enumerate().any(|it| is_cut(it.0, it.1));
    let head = area(0.0, canvas.y, canvas.width, if has_long_heading { 31.0 } else { 16.0 });
    canvas.y = head.bottom + 7.0;
    let omitted = candidates.len() - shown.len();
    let single = if canvas.is_compact { 24.0 } else { 28.0 };
    let min = if has_long_cell { 35.0 } else { single };
    let is_related = !relations.is_empty() && matches!(shown[..], [(1, _), (2, _), ..]);
    let gap = RELATION_HEIGHT * f64::from(is_related);
    // A panel's own legend says more precisely what a check mark means.
    let has_key = canvas.panel.legend.is_empty() && !canvas.is_compact && has_winner;
    let footer = 22.0 * (f64::from(omitted > 0) + f64::from(has_key));
    let pitch = canvas.stretch(gap + footer, shown.len(), [min, 38.0, 64.0]);
    let size = if pitch >= 44.0 && scale > 1.25 && !wraps { 15.0 } else { 13.0 };
    let decides = |column| deciding_field.is_some_and(|field| field + 1 == column);
    for (column, heading) in headings.iter().enumerate() {
        let pen = if decides(column) { Pen::LABEL.toned(Tone::Leader) } else { Pen::NOTE };
        canvas.block(pen.start(), column_in(column, head), heading, "");
        let bounds = Area { bottom: canvas.y + gap + pitch * shown.len() as f64 - 4.0, ..head };
        canvas.name(
            &format!("column/{column}"),
            narrowed(column_in(column, bounds), -2.0),
            Outline::Tint,
            heading,
        );
    }
    let top = canvas.y + gap;
    for (column, tile) in (1..headings.len()).zip(relations).filter(|_| is_related) {
        let pair = area(0.0, canvas.y, 0.0, 2.0 * pitch + gap - 4.0);
        draw_relation(canvas, column, &headings[column], tile, column_in(column, pair));
    }
    for &(number, candidate) in &shown {
        let row = area(0.0, canvas.y, canvas.width, pitch - 4.0);
        let cells = (0..headings.len()).map(|column| {
            let pen =
                if column == 0 || is_related || decides(column) { Pen::bold } else { Pen::regular };
            let tone =
                tones.iter().find(|it| (it.0, Some(it.1)) == (number - 1, column.checked_sub(1)));
            (
                column_in(column, row),
                tone.map_or(pen(size), |it| Pen::bold(size).toned(it.2)).start(),
            )
        });
        if !(candidate.wins || is_related && number == 2) {
            canvas.rule(6.0, row.right - 6.0, row.top - 2.0);
        }
        draw_candidate(canvas, headings, (number, candidate), row, &cells.collect::<Vec<_>>());
        canvas.y += pitch + gap * f64::from(number == 1);
    }
    canvas.section.rows.insert(0, headings.iter().map(|text| Cell::with_text(text)).collect());
    draw_dividers(canvas, &shown, top, pitch);
    draw_footer(canvas, has_key, omitted);
}

fn draw_footer(canvas: &mut Canvas<'_>, has_key: bool, omitted: usize) {
    if has_key {
        canvas.legend(&[(Look::Solid(Tone::Leader), format!("✓ {}", tr!(canvas.run, "picked")))]);
    }
    if let count @ 1.. = omitted {
        canvas.remark(tr!(canvas.run, "{count} row not shown" | "{count} rows not shown"));
    }
}

/// Draws a relation in the middle of `pair`, the cells of the two values.
fn draw_relation(canvas: &mut Canvas<'_>, column: usize, heading: &str, tile: &Tile, pair: Area) {
    let bounds = Area { left: pair.left - 6.0, right: pair.right - 3.0, ..pair };
    canvas.element(
        &format!("relation/{column}"),
        bounds,
        &format!("{heading}: {}", tile.text),
        |canvas| {
            canvas.rect(&box_class(tile.look), bounds, 6.0);
            let pen = if tile.look == Look::Bare {
                Pen::NOTE
            } else {
                Pen::LABEL.toned(tone_of(tile.look))
            };
            canvas.text(
                pen.start(),
                Point::new(pair.left, pair.center().y),
                pair.width(),
                &tile.text,
            );
        },
    );
}

/// The order of the candidates can matter, so the sides are divided only if they are adjacent.
fn draw_dividers(canvas: &mut Canvas<'_>, shown: &[(usize, &Candidate)], top: f64, pitch: f64) {
    if let [index] = canvas.boundaries(shown.iter().map(|it| it.1.node))[..]
        && !canvas.is_healed()
    {
        let y = top + pitch * index as f64 - 2.0;
        canvas.divider(Point::new(0.0, y), Point::new(canvas.width, y));
    }
}

fn draw_candidate(
    canvas: &mut Canvas<'_>,
    headings: &[String],
    (number, candidate): (usize, &Candidate),
    row: Area,
    cells: &[(Area, Pen)],
) {
    let values = [&candidate.name].into_iter().chain(&candidate.fields);
    let mut parts: Vec<_> = headings
        .iter()
        .zip(values.clone())
        .map(|(name, value)| format!("{name}: {value}"))
        .collect();
    parts.extend(candidate.wins.then(|| tr!(canvas.run, "picked").to_owned()));
    let description = parts.join(", ");
    let alias = format!("row-{number}");
    let y = row.center().y;
    let start = canvas.description.len();
    canvas.element(&candidate.name, row, &description, |canvas| {
        canvas.name(&alias, row, Outline::Box, &description);
        if candidate.wins {
            canvas.name("winner", row, Outline::Box, &description);
            canvas.rect(&colored("fig-winner", canvas.panel_color()), row, 7.0);
            canvas.check_mark(Point::new(row.right - 13.0, y));
        }
        if let Some(node) = candidate.node {
            let width = cells.first().map_or(0.0, |it| it.0.width());
            let radius = (row.height().min(width + 10.0) / 2.0 - 3.0).clamp(10.0, 17.0);
            canvas.node(node, Point::new(INSET - 4.0 + radius, y), radius);
        }
        for (column, (&(bounds, pen), part)) in cells.iter().zip(&parts).enumerate() {
            let text = cell(candidate, column);
            canvas.block(pen, bounds, text, "");
            let width = canvas.measure(pen, text).min(bounds.width());
            let height = (row.height() - 4.0).min(32.0);
            let bounds = area(bounds.left - 4.0, y - height / 2.0, width + 8.0, height);
            for id in [&candidate.name, &alias].into_iter().filter(|_| column > 0) {
                canvas.name(&format!("{id}/{column}"), bounds, Outline::Box, part);
            }
        }
    });
    let mut texts: Vec<_> = values.take(headings.len()).map(|text| Cell::with_text(text)).collect();
    // The cells replace the row's line, except for its highlight numbers.
    if let Some(first) = texts.first_mut() {
        let picked = parts.pop().filter(|_| candidate.wins).unwrap_or_default();
        let text = join_phrases(canvas.run.language, &[candidate.name.clone(), picked]);
        *first = Cell { text, ..canvas.cell_from(start, description) };
    }
    canvas.section.rows.push(texts);
}

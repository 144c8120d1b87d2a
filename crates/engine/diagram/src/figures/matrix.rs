//! Draws a matrix.

use quorate_core::diagrams::{Arrow, Header, Look, Matrix, Row};
use quorate_core::{NodeId, Tone, tr};

use super::canvas::{Canvas, Pen, area};
use super::elements::{polyline, tone_of};
use super::matrix_fit::{self, Line};
use crate::{Area, Point, class};

const RADIUS: f64 = 15.0;
const NODE_WIDTH: f64 = 2.0 * RADIUS + 7.0;
const HEADING: Pen = Pen::bold(13.0);

struct Grid {
    /// The width of the space for messages, to the left of the row headers.
    gutter: f64,
    /// The left edge of the first column.
    left: f64,
    column_width: f64,
    row_height: f64,
    columns: Vec<Line>,
}

impl Grid {
    fn cell(&self, column: usize, top: f64, height: f64) -> Area {
        let gap = (self.column_width / 12.0).min(8.0);
        area(
            self.left + column as f64 * self.column_width + gap / 2.0,
            top,
            self.column_width - gap,
            height,
        )
    }
}

pub(super) fn draw(canvas: &mut Canvas<'_>, matrix: &Matrix) {
    let visible = matrix_fit::rows(canvas, matrix);
    let rows: Vec<_> = visible.lines.iter().map(|(index, _)| &matrix.rows[*index]).collect();
    let is_wide = canvas.width >= 680.0;
    let gutter = match &matrix.arrows {
        Some(_) if is_wide => 124.0,
        Some(_) => 12.0,
        None => 0.0,
    };
    let header_widths = visible.lines.iter().map(|(_, header)| {
        let text =
            canvas.measure(HEADING, &header.text).max(canvas.measure(Pen::NOTE, &header.note));
        text + if header.node.is_some() { NODE_WIDTH } else { 0.0 }
    });
    let left = gutter + header_widths.fold(0.0, f64::max).min(canvas.width * 0.32) + 4.0;
    let (columns, column_width) = matrix_fit::columns(canvas, matrix, &rows, canvas.width - left);
    let row_height = if is_wide && rows.len() <= 6 { 50.0 } else { 42.0 };
    let grid = Grid { gutter, left, column_width, row_height, columns: columns.lines };
    draw_groups(canvas, &grid);
    draw_column_headers(canvas, &grid);
    let mut nodes = Vec::new();
    for ((_, header), row) in visible.lines.iter().zip(&rows) {
        nodes.extend(header.node.map(|node| (node, canvas.y + row_height / 2.0)));
        draw_row(canvas, &grid, header, row);
    }
    for arrow in matrix.arrows.iter().flatten() {
        draw_message(canvas, gutter, &nodes, arrow);
    }
    explain_symbols(canvas, &grid, &rows);
    if let count @ 1.. = visible.omitted {
        canvas.remark(tr!(canvas.run, "Rows not shown: {count}", "另有 {count} 行未显示"));
    }
    if let count @ 1.. = columns.omitted {
        canvas.remark(tr!(canvas.run, "Columns not shown: {count}", "另有 {count} 列未显示"));
    }
}

fn draw_groups(canvas: &mut Canvas<'_>, grid: &Grid) {
    if grid.columns.iter().all(|(_, header)| header.group.is_empty()) {
        return;
    }
    let mut first = 0;
    let y = canvas.y + 17.0;
    for group in grid.columns.chunk_by(|one, other| one.1.group == other.1.group) {
        let left = grid.cell(first, y, 0.0).left;
        first += group.len();
        let right = grid.cell(first - 1, y, 0.0).right;
        let corners = [(left, y + 5.0), (left, y), (right, y), (right, y + 5.0)];
        canvas.path("fig-stroke tone-lead", &polyline(&corners.map(|(x, y)| Point::new(x, y))));
        let at = Point::new(left.midpoint(right), y - 10.0);
        canvas.text(Pen::bold(12.0).toned(Tone::Leader), at, right - left, &group[0].1.group);
    }
    canvas.y += 22.0;
}

fn name(header: &Header) -> String {
    match header.node {
        Some(node) if header.text.is_empty() => node.to_string(),
        _ => header.text.clone(),
    }
}

fn draw_column_headers(canvas: &mut Canvas<'_>, grid: &Grid) {
    let width = grid.column_width - 4.0;
    // A node with a text is only referred to, so it gets a disc only if the text is too wide.
    let uses_discs = grid.columns.iter().any(|(_, it)| {
        it.node.is_some()
            && (it.text.is_empty() || canvas.measure(Pen::bold(12.0), &it.text) > width)
    });
    let height = if uses_discs { 34.0 } else { 20.0 };
    for (column, (_, header)) in grid.columns.iter().enumerate() {
        let at = grid.cell(column, canvas.y, height).center();
        canvas.element(
            &format!("column/{}", header.id),
            format!("{} {}", name(header), header.note),
            |canvas| {
                match header.node.filter(|_| uses_discs) {
                    Some(node) => canvas.node(node, at, RADIUS.min(width / 2.0).max(10.0)),
                    None => canvas.text(HEADING, at, width, &header.text),
                }
                canvas.text(
                    Pen::NOTE,
                    Point::new(at.x, canvas.y + height + 7.0),
                    width,
                    &header.note,
                );
            },
        );
    }
    let has_notes = grid.columns.iter().any(|(_, header)| !header.note.is_empty());
    canvas.y += height + if has_notes { 20.0 } else { 4.0 };
}

fn draw_row(canvas: &mut Canvas<'_>, grid: &Grid, header: &Header, row: &Row) {
    let is_text = header.node.is_none()
        && !row.tiles.is_empty()
        && row.tiles.iter().all(|it| it.look == Look::Bare)
        && header.text.is_empty();
    let height = if is_text { 18.0 } else { grid.row_height };
    let top = canvas.y;
    let name = format!("{} {}", name(header), header.note).trim().to_owned();
    canvas.element(&header.id, name.clone(), |canvas| {
        draw_row_header(canvas, grid, header, top + height / 2.0);
    });
    let tone = row.caption.as_ref().map_or(Tone::Neutral, |caption| tone_of(caption.look));
    let members: Vec<_> =
        (0..grid.columns.len()).filter(|it| row.set.contains(&grid.columns[*it].1.id)).collect();
    draw_set(canvas, &members, tone, &|column| grid.cell(column, top, height).expanded(3.0));
    for (column, (index, heading)) in grid.columns.iter().enumerate() {
        let id = format!("{}/{}", header.id, heading.id);
        let context = format!("{name}, {}", self::name(heading));
        let mut tile = row.tiles[*index].clone();
        // The timer of one node says nothing about the others in a merged row.
        tile.remaining.take_if(|_| header.node != row.header.node);
        canvas.tile(&id, &context, grid.cell(column, top, height), &tile);
    }
    if grid.columns.is_empty() {
        let bounds = area(grid.left, top, canvas.width - grid.left, height);
        canvas.rect("fig-box is-absent", bounds, 7.0);
        canvas.text(
            Pen::NOTE,
            bounds.center(),
            bounds.width(),
            &tr!(canvas.run, "empty", "暂无内容"),
        );
    }
    canvas.y += height + 6.0;
    if let Some(caption) = &row.caption {
        let pen = Pen::bold(12.0).toned(tone).start();
        let width = canvas.width - grid.left - 4.0;
        canvas.element(&format!("{}/outcome", header.id), caption.text.clone(), |canvas| {
            for line in canvas.wrap(pen, &caption.text, width) {
                canvas.text(pen, Point::new(grid.left + 4.0, canvas.y + 11.0), width, line);
                canvas.y += 17.0;
            }
        });
        canvas.y += 14.0;
    }
}

fn draw_row_header(canvas: &mut Canvas<'_>, grid: &Grid, header: &Header, y: f64) {
    let mut x = grid.gutter;
    if let Some(node) = header.node {
        canvas.node(node, Point::new(x + RADIUS, y), RADIUS);
        x += NODE_WIDTH;
    }
    let offset = if header.text.is_empty() || header.note.is_empty() { 0.0 } else { 8.5 };
    canvas.text(HEADING.start(), Point::new(x, y - offset), grid.left - x - 2.0, &header.text);
    canvas.text(Pen::NOTE.start(), Point::new(x, y + offset), grid.left - x - 2.0, &header.note);
}

/// Outlines each run of adjacent members, and joins the outlines with a line below them.
pub(super) fn draw_set(
    canvas: &mut Canvas<'_>,
    members: &[usize],
    tone: Tone,
    bounds: &dyn Fn(usize) -> Area,
) {
    let tone = class::tone(tone);
    let mut previous_right = None;
    for adjacent in members.chunk_by(|one, other| one + 1 == *other) {
        let outline =
            Area { right: bounds(adjacent[adjacent.len() - 1]).right, ..bounds(adjacent[0]) };
        canvas.rect(&format!("fig-set {tone}"), outline, (outline.height() / 6.0).max(10.0));
        if let Some(left) = previous_right.replace(outline.right) {
            let [from, to] =
                [left - 18.0, outline.left + 18.0].map(|x| Point::new(x, outline.bottom));
            canvas.line(&format!("fig-stroke is-thick {tone}"), from, to);
        }
    }
}

fn draw_message(canvas: &mut Canvas<'_>, gutter: f64, nodes: &[(NodeId, f64)], arrow: &Arrow) {
    let y_of = |node| nodes.iter().find(|it| it.0 == node).map(|it| it.1);
    let Some((from, to)) = y_of(arrow.transit.from).zip(y_of(arrow.transit.to)) else { return };
    let x = gutter / 2.0 - 8.0;
    let corners = [(gutter - 2.0, from), (x, from), (x, to), (gutter - 2.0, to)]
        .map(|(x, y)| Point::new(x, y));
    canvas.path(&format!("fig-stroke is-faint {}", class::tone(arrow.tone)), &polyline(&corners));
    canvas.arrowhead(arrow.tone, corners[2], corners[3]);
    canvas.pill(arrow, corners[1].lerp(corners[2], canvas.progress(&arrow.transit)), gutter);
}

fn explain_symbols(canvas: &mut Canvas<'_>, grid: &Grid, rows: &[&Row]) {
    const SYMBOLS_MAX: usize = 8;
    let width = grid.cell(0, 0.0, 0.0).width();
    let tiles = rows.iter().flat_map(|row| grid.columns.iter().map(|it| &row.tiles[it.0]));
    let mut entries = Vec::new();
    for tile in tiles.filter(|tile| tile.look != Look::Bare && canvas.uses_symbol(tile, width)) {
        let entry = format!("{} = {}", tile.symbol, tile.text);
        if entries.len() < SYMBOLS_MAX && !entries.contains(&entry) {
            entries.push(entry);
        }
    }
    if !entries.is_empty() {
        canvas.remark(entries.join(" · "));
    }
}

//! Decides which rows and columns of a matrix to show.

use quorate_core::diagrams::{Header, Look, Matrix, Row, Tile};
use quorate_core::{Status, tr};

use super::canvas::{Canvas, Pen};

/// Up to this many nodes, every node has its own row or column.
const UNMERGED_MAX: usize = 10;
const ROWS_MAX: usize = 12;
const SYMBOL_COLUMN_WIDTH: f64 = 26.0;
const COLUMN_WIDTH_MAX: f64 = 220.0;

/// A visible row or column: its index in the matrix, and its header.
pub(super) type Line = (usize, Header);

/// The visible rows or columns.
pub(super) struct Visible {
    pub(super) lines: Vec<Line>,
    pub(super) omitted: usize,
}

/// The parts of a tile that must be equal for a merge. Timers never are.
fn content(tile: &Tile) -> (Look, &str, &str) {
    (tile.look, &tile.text, &tile.note)
}

pub(super) fn rows(canvas: &Canvas<'_>, matrix: &Matrix) -> Visible {
    let headers: Vec<_> = matrix.rows.iter().map(|row| &row.header).collect();
    let tiles = |index: usize| matrix.rows[index].tiles.iter().map(content);
    let groups = merge(canvas, &headers, &|one, other| {
        headers[one].note == headers[other].note && tiles(one).eq(tiles(other))
    });
    limit(canvas, &headers, groups, ROWS_MAX)
}

/// Returns the columns that fit in `width`, and the width of each.
pub(super) fn columns(
    canvas: &Canvas<'_>,
    matrix: &Matrix,
    rows: &[&Row],
    width: f64,
) -> (Visible, f64) {
    let headers: Vec<_> = matrix.columns.iter().collect();
    let mut groups = merge(canvas, &headers, &|one, other| {
        rows.iter().all(|it| content(&it.tiles[one]) == content(&it.tiles[other]))
    });
    let text_width = |text: &str| canvas.measure(Pen::NOTE, text) + 12.0;
    let tile_width = |tile: &Tile| match (matrix.is_sequence, tile.symbol.as_str()) {
        (true, _) => text_width(&tile.text).max(text_width(&tile.note)),
        (false, "") => text_width(&tile.text),
        (false, symbol) => text_width(symbol),
    };
    let widths = groups.iter().map(|group| {
        let header = header(canvas, &headers, group);
        let name = if header.node.is_some() {
            0.0
        } else {
            text_width(&header.text).max(text_width(&header.note))
        };
        rows.iter().map(|row| tile_width(&row.tiles[group[0]])).fold(name, f64::max)
    });
    // One long text is cut off rather than allowed to displace the other columns.
    let needed = widths.fold(SYMBOL_COLUMN_WIDTH, f64::max).min(110.0);
    let keeps_all = headers.len() <= UNMERGED_MAX && headers.iter().all(|it| it.node.is_some());
    let count = if keeps_all { UNMERGED_MAX } else { ((width / needed) as usize).max(3) };
    let skipped = if matrix.is_sequence { groups.len().saturating_sub(count) } else { 0 };
    // Keep the evidence of a violation in view.
    let conflict =
        groups.iter().position(|group| rows.iter().any(|row| row.tiles[group[0]].is_conflicting));
    let conflict = conflict.filter(|_| !canvas.run.record.violators.is_empty());
    groups.drain(..conflict.map_or(skipped, |first| first.min(skipped)));
    let visible = limit(canvas, &headers, groups, count);
    let max = if matrix.is_sequence { 150.0 } else { COLUMN_WIDTH_MAX };
    let column_width = (width / visible.lines.len().max(1) as f64).min(max);
    (visible, column_width)
}

/// In a large cluster, groups the nodes that have the same status and content.
fn merge(
    canvas: &Canvas<'_>,
    headers: &[&Header],
    is_same: &dyn Fn(usize, usize) -> bool,
) -> Vec<Vec<usize>> {
    let status = |index: usize| {
        let node = headers[index].node.filter(|node| !canvas.is_prominent(*node))?;
        Some(canvas.run.state.processes.get(node.index())?.status)
    };
    let mut groups: Vec<Vec<usize>> = Vec::new();
    for index in 0..headers.len() {
        let may_merge = headers.len() > UNMERGED_MAX && status(index).is_some();
        match groups
            .iter_mut()
            .find(|it| may_merge && status(it[0]) == status(index) && is_same(it[0], index))
        {
            Some(group) => group.push(index),
            None => groups.push(vec![index]),
        }
    }
    groups
}

fn limit(
    canvas: &Canvas<'_>,
    headers: &[&Header],
    mut groups: Vec<Vec<usize>>,
    count: usize,
) -> Visible {
    let is_prominent = |index: usize| headers[index].node.is_some_and(|it| canvas.is_prominent(it));
    let process = |index: usize| canvas.run.state.processes.get(headers[index].node?.index());
    let is_up = |index| process(index).is_none_or(|it| it.status == Status::Up);
    groups.sort_by_key(|it| (!is_prominent(it[0]), is_up(it[0]), std::cmp::Reverse(it.len())));
    let omitted = groups.iter().skip(count).map(Vec::len).sum();
    groups.truncate(count);
    groups.sort_by_key(|group| (group.len() > 1, group[0]));
    let lines = groups.iter().map(|group| (group[0], header(canvas, headers, group)));
    Visible { lines: lines.collect(), omitted }
}

fn header(canvas: &Canvas<'_>, headers: &[&Header], group: &[usize]) -> Header {
    let first = headers[group[0]];
    match group.len() {
        1 => first.clone(),
        count => Header::new(&first.id, tr!(canvas.run, "{count} nodes", "{count} 个节点"))
            .note(first.note.clone()),
    }
}

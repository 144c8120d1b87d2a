//! Draws a matrix.

use quorate_core::diagrams::{ColumnSet, Header, Look, Matrix, Row, Tile};
use quorate_core::{Tone, tr};

use super::canvas::{Canvas, area, plain};
use super::divider::{DIVIDER_HEIGHT, subject};
use super::elements::{full_text, narrowed, tone_of};
use super::matrix_cursors;
use super::matrix_fit::{self, HEADING, Line, is_slim};
use super::structure::Cell;
use super::tracks::{self, Rows, Tracks};
use crate::graphics::marks::enclosing;
use crate::graphics::number::polyline;
use crate::graphics::pen::Pen;
use crate::{Area, Outline, Point, Size, class};

/// The height of a line of text between rows.
const LINE: f64 = 20.0;
const WRAPPED_LINE: f64 = 36.0;
/// The height that a row of bare text can gain in a roomy panel.
const LINE_GROWTH_MAX: f64 = 24.0;
/// The smallest and the preferred distance between the rows of a list.
const LIST_PITCHES: (f64, f64) = (28.0, 36.0);
const ROW_GAP_MIN: f64 = 3.0;
/// The widths of a matrix that holds still. The captions go below their rows if the columns would
/// be narrower than this.
const FIXED_HEADER_WIDTH: f64 = 102.0;
const FIXED_CAPTION_WIDTH: f64 = 116.0;
const FIXED_COLUMN_WIDTH: f64 = 88.0;

struct Grid {
    tracks: Tracks,
    /// The indices of the rows that follow a partition's divider.
    boundaries: Vec<usize>,
    /// The left edge of the row headers, where the tracks end.
    gutter: f64,
    /// The left edge of each column, followed by the right edge of the last.
    edges: Vec<f64>,
    /// The width of the captions, or 0 if they are below their rows.
    caption_width: f64,
    /// True if the space between the rows is only for highlighted captions.
    omits_captions: bool,
    radius: f64,
    columns: Vec<Line>,
    /// The number of columns that the protocol or the layout left out.
    omitted_columns: usize,
    /// True if some tile needs two lines, however short the space is.
    is_stacked: bool,
}

impl Grid {
    fn new(canvas: &Canvas<'_>, matrix: &Matrix, lines: &[Line], rows: &[&Row]) -> Self {
        let spare =
            canvas.width - matrix_fit::demand(canvas, matrix) + tracks::demand(canvas, matrix);
        let nodes = lines.iter().filter_map(|it| subject(&it.1)).collect();
        let tracks = Tracks::new(canvas, matrix, nodes, spare);
        let gutter = tracks.width;
        let spare = spare - gutter;
        let is_wide = canvas.width >= 680.0;
        let radius = if is_wide {
            19.0
        } else if canvas.width < 380.0 {
            13.0
        } else {
            15.0
        };
        let headers = lines.iter().map(|it| matrix_fit::header_width(canvas, &it.1, radius));
        let mut left = gutter + headers.fold(0.0, f64::max).min((canvas.width * 0.3).max(90.0));
        let mut caption_width = matrix_fit::caption_width(canvas, matrix);
        if matrix.has_fixed_widths {
            left = gutter + FIXED_HEADER_WIDTH.min(canvas.width / 3.0);
            let needed = FIXED_COLUMN_WIDTH * matrix.columns.len() as f64 + FIXED_CAPTION_WIDTH;
            // The captions get a share of any further width, so that fewer of them are cut.
            let extra = (canvas.width - left - needed) / (matrix.columns.len() + 1) as f64;
            caption_width = if extra >= 0.0 { FIXED_CAPTION_WIDTH + extra } else { 0.0 };
        } else if spare < -40.0 && caption_width > 0.24 * canvas.width {
            let is_short = canvas.is_compact && canvas.width > 420.0;
            caption_width = if is_short { 0.22 * canvas.width } else { 0.0 };
        }
        let width = canvas.width - left - caption_width;
        let (visible, widths) = matrix_fit::columns(canvas, matrix, rows, width);
        let mut edges = vec![left];
        for width in if widths.is_empty() { vec![width] } else { widths } {
            edges.push(edges[edges.len() - 1] + width);
        }
        // A sequence keeps its free space on the right, where it grows.
        let unused = canvas.width - caption_width - edges[edges.len() - 1];
        let shift = if matrix.is_sequence { 0.0 } else { unused.max(0.0) / 2.0 };
        edges.iter_mut().for_each(|edge| *edge += shift);
        let gutter = gutter + shift;
        let omitted_columns = matrix.omitted_columns + visible.omitted;
        let omits_captions =
            canvas.bottom.is_some() && rows.iter().any(|it| shows_set_name(canvas, it));
        Self {
            tracks,
            boundaries: canvas.boundaries(rows.iter().map(|it| subject(&it.header))),
            gutter,
            edges,
            omits_captions,
            caption_width,
            radius,
            columns: visible.lines,
            omitted_columns,
            is_stacked: rows
                .iter()
                .flat_map(|it| &it.tiles)
                .any(|it| matrix_fit::stacks_former(matrix, it)),
        }
    }

    fn right(&self) -> f64 {
        self.edges[self.edges.len() - 1]
    }

    /// The part of `row` that lies in a column.
    fn cell(&self, column: usize, row: Area) -> Area {
        let bounds = Area { left: self.edges[column], right: self.edges[column + 1], ..row };
        narrowed(bounds, (bounds.width() / 26.0).min(5.0))
    }

    fn position(&self, id: &str) -> Option<usize> {
        self.columns.iter().position(|it| it.1.id == id)
    }

    /// The height of a row of bare text, which wraps if a column is too narrow for it.
    fn slim_height(&self, canvas: &Canvas<'_>, row: &Row) -> f64 {
        let wraps = self.columns.iter().enumerate().any(|(column, (index, _))| {
            let tile = &row.tiles[*index];
            let shortest = if tile.symbol.is_empty() { &tile.text } else { &tile.symbol };
            let width = self.cell(column, Area::default()).width() - 4.0;
            !tile.spans && canvas.wrap_within(shortest, width, 2).len() > 1
        });
        if wraps { WRAPPED_LINE } else { LINE }
    }

    /// True for a single column in which each row needs only one line of text.
    fn is_list(&self, canvas: &Canvas<'_>, rows: &[&Row]) -> bool {
        let is_line = |row: &&Row| {
            let [tile] = &row.tiles[..] else { return false };
            [&row.header.text, &row.header.note, &tile.note, &tile.former]
                .iter()
                .all(|it| it.is_empty())
                && tile.remaining.is_none()
                && row.caption.is_none()
                && self.slim_height(canvas, row) == LINE
        };
        self.tracks.width == 0.0 && rows.iter().all(is_line)
    }

    /// The lines of a caption that is shown below its row.
    fn caption_lines(&self, canvas: &Canvas<'_>, row: &Row) -> Vec<String> {
        let is_shown =
            !self.omits_captions || canvas.is_marked(&format!("{}/outcome", row.header.id));
        let text =
            row.caption.as_ref().filter(|_| self.caption_width == 0.0 && is_shown).map(full_text);
        let text = text.unwrap_or_default();
        let lines = canvas.wrap_within(&text, canvas.width - self.edges[0] - 4.0, 3);
        lines.into_iter().map(str::to_owned).collect()
    }
}

pub(super) fn draw(canvas: &mut Canvas<'_>, matrix: &Matrix) {
    let visible = matrix_fit::rows(canvas, matrix);
    let rows: Vec<_> = visible.lines.iter().map(|(index, _)| &matrix.rows[*index]).collect();
    let grid = Grid::new(canvas, matrix, &visible.lines, &rows);
    let shows_cursors = matrix_cursors::are_shown(canvas, matrix);
    if shows_cursors {
        matrix_cursors::draw_legend(canvas, matrix);
    }
    draw_groups(canvas, &grid);
    let top = canvas.y;
    let earlier = count_of_earlier_columns(canvas, &grid, matrix);
    let start = canvas.description.len();
    draw_column_headers(canvas, &grid, matrix, earlier.as_ref().unwrap_or(&matrix.corner));
    canvas.section.rows.push(header_cells(canvas, &grid, matrix, start));
    let omissions = omissions(canvas, &grid, matrix, visible.omitted, earlier.is_some());
    let label_y = canvas.y + 7.0;
    let has_sets = matrix.column_sets.iter().any(|it| grid.position(&it.column).is_some());
    canvas.y += if has_sets { LINE + 2.0 } else { 0.0 };
    let divider = matrix.divider.as_ref().and_then(|it| Some((grid.position(&it.0)?, &it.1)));
    let remarks = |canvas: &mut Canvas<'_>, band| {
        canvas.y += if divider.is_some_and(|it| !it.1.is_empty()) { LINE } else { 0.0 };
        draw_remarks(canvas, &grid, &rows, band, &omissions);
    };
    let reserved = canvas.height_of(&|it| remarks(it, Area::default()));
    let bands = place_rows(canvas, &grid, &rows, reserved);
    for set in &matrix.column_sets {
        draw_column_set(canvas, &grid, set, (&visible.lines, &bands), label_y);
    }
    for (((_, header), row), band) in visible.lines.iter().zip(&rows).zip(&bands) {
        draw_row(canvas, &grid, header, row, *band);
        if shows_cursors {
            matrix_cursors::draw(canvas, row, *band, &grid.columns, &grid.edges);
        }
    }
    let body =
        Area { top, bottom: bands.last().map_or(canvas.y, |it| it.bottom), ..Area::default() };
    for (column, (_, header)) in grid.columns.iter().enumerate() {
        let bounds = grid.cell(column, body).expanded(1.0);
        canvas.name(&format!("column/{}", header.id), bounds, Outline::Tint, &full_name(header));
    }
    if let Some((column, label)) = divider {
        let [from, to] = [top, canvas.y + 3.0].map(|y| Point::new(grid.edges[column + 1], y));
        let size = Size::new(canvas.measure(Pen::LABEL, label).min(canvas.width) + 8.0, 16.0);
        let bounds = canvas.placement.inside(Point::new(to.x, to.y + 9.0), size);
        let marked = if label.is_empty() { area(to.x - 1.0, top, 2.0, to.y - top) } else { bounds };
        canvas.element("divider", marked, label, |canvas| {
            canvas.line("fig-stroke", from, to);
            canvas.text(Pen::LABEL, bounds.center(), size.width, label);
        });
    }
    draw_network(canvas, &grid, (&visible.lines, &bands), label_y - LINE + 1.0);
    remarks(canvas, bands.last().copied().unwrap_or_default());
}

/// Draws the messages and the partition.
fn draw_network(
    canvas: &mut Canvas<'_>,
    grid: &Grid,
    (lines, bands): (&[Line], &[Area]),
    heading_y: f64,
) {
    let (Some(first), Some(last)) = (bands.first(), bands.last()) else { return };
    let nodes =
        lines.iter().zip(bands).filter_map(|(it, band)| Some((subject(&it.1)?, band.center().y)));
    let above = |band: Area| band.top - (DIVIDER_HEIGHT + ROW_GAP_MIN) / 2.0;
    let dividers = grid.boundaries.iter().map(|&it| {
        // The captions below a row take part of the gap.
        bands[it - 1].bottom.midpoint(bands[it].top).max(above(bands[it]) - 3.0)
    });
    let bounds = area(
        grid.gutter - grid.tracks.width,
        first.top,
        grid.tracks.width,
        last.bottom - first.top,
    );
    let rows = Rows { bounds, heading_y, nodes: nodes.collect(), dividers: dividers.collect() };
    grid.tracks.draw_background(canvas, &rows, first.right);
    for y in &rows.dividers {
        canvas.label_divider(first.left, first.right, *y);
    }
    grid.tracks.draw(canvas, &rows);
    if rows.nodes.is_empty() {
        for column in canvas.boundaries(grid.columns.iter().map(|it| subject(&it.1))) {
            let x = grid.edges[column];
            for [from, to] in canvas.placement.free_segments(x, heading_y, last.bottom) {
                canvas.divider(from, to);
            }
        }
    }
}

fn shows_set_name(canvas: &Canvas<'_>, row: &Row) -> bool {
    !row.set_name.is_empty()
        && !row.set.is_empty()
        && (!canvas.is_compact || canvas.is_marked(&format!("{}/set", row.header.id)))
}

/// Divides the height among the rows, and returns their bounds.
fn place_rows(canvas: &mut Canvas<'_>, grid: &Grid, rows: &[&Row], reserved: f64) -> Vec<Area> {
    let margins = rows.iter().enumerate().map(|(index, row)| {
        let follows_text = index > 0 && is_slim(rows[index - 1]) && !is_slim(row);
        let above = LINE * f64::from(shows_set_name(canvas, row)) + 4.0 * f64::from(follows_text);
        let divider = DIVIDER_HEIGHT * f64::from(grid.boundaries.contains(&index));
        (above + divider, 18.0 * grid.caption_lines(canvas, row).len() as f64)
    });
    let margins: Vec<_> = margins.collect();
    let slim = rows.iter().filter(|it| is_slim(it));
    let text_height: f64 = slim.clone().map(|it| grid.slim_height(canvas, it)).sum();
    let fixed = margins.iter().map(|it| it.0 + it.1).sum::<f64>() + text_height;
    let has_timers = rows.iter().flat_map(|it| &it.tiles).any(|it| it.remaining.is_some());
    // In free play, the rows keep room for a second line, so that they do not move if they get one.
    let is_staged = !canvas.scene.options.staging.panels.is_empty();
    let (min, natural) = if is_staged && grid.is_list(canvas, rows) {
        LIST_PITCHES
    } else {
        let is_large = canvas.width >= 680.0 && rows.len() <= 6;
        (36.0 + 6.0 * f64::from(has_timers), if is_large { 58.0 } else { 48.0 })
    };
    let min = if canvas.is_compact { 24.0 } else { min };
    let lines = slim.count();
    let boxes = rows.len() - lines;
    let needed = reserved + fixed + natural * boxes as f64;
    let growth = canvas.share(needed, rows.len(), [0.0, 0.0, LINE_GROWTH_MAX]);
    let pitch = canvas.stretch(
        reserved + fixed + growth * lines as f64,
        boxes,
        [
            if grid.is_stacked { 42.0 } else { min },
            natural,
            (canvas.width / 8.0).clamp(72.0, 100.0),
        ],
    );
    let bands = rows.iter().zip(margins).map(|(row, (above, below))| {
        let pitch = if is_slim(row) { grid.slim_height(canvas, row) + growth } else { pitch };
        let gap = ((pitch - 20.0) / 4.0).clamp(ROW_GAP_MIN, 14.0);
        let width = grid.right() + grid.caption_width - grid.gutter;
        let band = area(grid.gutter, canvas.y + above + gap / 2.0, width, pitch - gap);
        canvas.y += above + pitch + below;
        band
    });
    bands.collect()
}

fn draw_groups(canvas: &mut Canvas<'_>, grid: &Grid) {
    if grid.columns.iter().all(|(_, header)| header.group.is_empty()) {
        return;
    }
    let mut first = 0;
    let y = canvas.y + 8.0;
    let groups = grid.columns.chunk_by(|one, other| one.1.group == other.1.group);
    // Beside the cluster view, a color would suggest an epoch or a ring that has it there.
    let is_neutral = canvas.scene.options.shows_facts;
    let tones = if is_neutral { [Tone::Neutral; 2] } else { [Tone::Leader, Tone::Request] };
    for (group, tone) in groups.zip(tones.into_iter().cycle()) {
        let left = grid.edges[first] + 4.0;
        first += group.len();
        let right = grid.edges[first] - 4.0;
        let name = &group[0].1.group;
        if name.is_empty() {
            continue;
        }
        let text = canvas.text(
            Pen::LABEL.toned(tone),
            Point::new(left.midpoint(right), y),
            right - left + 4.0,
            name,
        );
        // The name matters more than its bracket.
        if text.width() > right - left - 4.0 {
            continue;
        }
        for (end, inner) in
            [(left, left.max(text.left - 5.0)), (right, right.min(text.right + 5.0))]
        {
            let corners = [Point::new(end, y + 6.0), Point::new(end, y), Point::new(inner, y)];
            canvas.path(&format!("fig-stroke {}", class::tone(tone)), &polyline(&corners));
        }
    }
    canvas.y += 18.0;
}

fn name(header: &Header) -> String {
    match header.node {
        Some(node) if header.text.is_empty() => node.to_string(),
        _ => header.text.clone(),
    }
}

fn full_name(header: &Header) -> String {
    format!("{} {}", name(header), header.note).trim().to_owned()
}

fn draw_column_headers(canvas: &mut Canvas<'_>, grid: &Grid, matrix: &Matrix, corner: &str) {
    let width = |column: usize| grid.edges[column + 1] - grid.edges[column] - 4.0;
    let headers = || grid.columns.iter().map(|it| &it.1).enumerate();
    let is_blank = |(_, it): (usize, &Header)| full_name(it).is_empty();
    // The headings of the tracks and the captions share the line.
    let is_shared = grid.tracks.width + grid.caption_width > 0.0 || !corner.is_empty();
    if !is_shared && !grid.columns.is_empty() && headers().all(is_blank) {
        return;
    }
    let is_cut =
        |(column, it): (usize, &Header)| canvas.measure(Pen::NOTE, &it.text) > width(column);
    // A node with a text is only referred to, so it gets a disc only if the text is too wide.
    let uses_discs =
        headers().any(|it| it.1.node.is_some() && (it.1.text.is_empty() || is_cut(it)));
    let radius = if canvas.is_compact { 12.0 } else { grid.radius };
    let height = if uses_discs {
        2.0 * radius + 4.0
    } else if headers().any(is_cut) {
        32.0
    } else {
        LINE
    };
    let band = area(grid.gutter, canvas.y, grid.edges[0] - grid.gutter - 2.0, height);
    if canvas.measure(Pen::NOTE, corner) <= band.width() {
        canvas.block(Pen::NOTE.start(), band, corner, "");
    }
    if grid.caption_width > 0.0 {
        let bounds = area(grid.right() + 10.0, band.top, grid.caption_width - 10.0, height);
        canvas.block(Pen::NOTE.start(), bounds, &matrix.caption_heading, "");
    }
    for (column, header) in headers() {
        let at = grid.cell(column, band).center();
        let width = width(column);
        let start = canvas.shapes.len();
        match header.node.filter(|_| uses_discs) {
            Some(node) => canvas.node(node, at, radius.min(width / 2.0 + 1.5)),
            None => {
                canvas.block(HEADING, Area::around(at, Size::new(width, height)), &header.text, "");
            }
        }
        canvas.text(Pen::NOTE, Point::new(at.x, band.bottom + 7.0), width, &header.note);
        canvas.describe_from(start, &format!("column/{}", header.id), &full_name(header));
    }
    canvas.y += height + if headers().any(|it| !it.1.note.is_empty()) { 18.0 } else { 2.0 };
}

/// The header row of the text alternative. The headers that were drawn have lines from `start`.
fn header_cells(canvas: &Canvas<'_>, grid: &Grid, matrix: &Matrix, start: usize) -> Vec<Cell> {
    let mut cells = vec![Cell::with_text(&matrix.corner)];
    for (line, (_, header)) in (start..canvas.description.len()).zip(&grid.columns) {
        cells.push(Cell { lines: line..line + 1, ..Cell::with_text(&header.group) });
    }
    if matrix.rows.iter().any(|row| row.caption.is_some()) {
        cells.resize(1 + grid.columns.len().max(1), Cell::default());
        cells.push(Cell::with_text(&matrix.caption_heading));
    }
    cells
}

fn draw_row(canvas: &mut Canvas<'_>, grid: &Grid, header: &Header, row: &Row, band: Area) {
    let name = full_name(header);
    let mut heading = Area { right: grid.edges[0] - 4.0, ..band };
    canvas.name(&format!("{}/header", header.id), narrowed(heading, -1.0), Outline::Box, &name);
    let start = canvas.description.len();
    canvas.element(&header.id, narrowed(band, -2.0), &name, |canvas| {
        if let Some(node) = header.node {
            let radius = grid.radius.min(band.height() / 2.0 + 0.5);
            canvas.node(node, Point::new(band.left + radius, band.center().y), radius);
            heading.left += 2.0 * radius + 6.0;
        }
        match matrix_fit::outage(canvas, header) {
            Some(status) => {
                let pen = Pen::NOTE.toned(Tone::Rejection).start();
                canvas.block(pen, heading, &status, &header.note);
            }
            None => canvas.block(HEADING.start(), heading, &header.text, &header.note),
        }
    });
    let mut cells = vec![canvas.cell_from(start, String::new())];
    draw_row_set(canvas, grid, row, band);
    let mut column = 0;
    let is_joined =
        |one: &Line, other: &Line| row.tiles[one.0].spans && row.tiles[one.0] == row.tiles[other.0];
    for joined in grid.columns.chunk_by(is_joined) {
        let bounds = enclosing(grid.cell(column, band), grid.cell(column + joined.len() - 1, band));
        column += joined.len();
        let id = |line: &Line| format!("{}/{}", header.id, line.1.id);
        let mut tile = row.tiles[joined[0].0].clone();
        // The timer of one node says nothing about the others in a merged row.
        tile.remaining.take_if(|_| header.node != row.header.node);
        let mut context = format!("{name}, {}", self::name(&joined[0].1));
        context.truncate(context.trim_end_matches(", ").len());
        let start = canvas.description.len();
        canvas.tile(&id(&joined[0]), &context, bounds, &tile);
        cells.resize(cells.len() + joined.len(), canvas.cell_from(start, context));
        for line in &joined[1..] {
            canvas.name(&id(line), bounds, Outline::Box, &full_text(&tile));
        }
    }
    if grid.columns.is_empty() && !is_slim(row) {
        canvas.rect("fig-box is-absent", grid.cell(0, band), 7.0);
        canvas.block(Pen::NOTE, grid.cell(0, band), tr!(canvas.run, "empty"), "");
    }
    if grid.columns.is_empty() {
        cells.push(Cell::with_text(tr!(canvas.run, "empty")));
    }
    if let Some(caption) = &row.caption {
        let start = canvas.description.len();
        draw_caption(canvas, grid, header, row, caption, band);
        cells.push(canvas.cell_from(start, String::new()));
    }
    canvas.section.rows.push(cells);
}

fn draw_caption(
    canvas: &mut Canvas<'_>,
    grid: &Grid,
    header: &Header,
    row: &Row,
    caption: &Tile,
    band: Area,
) {
    let lines = grid.caption_lines(canvas, row);
    if lines.is_empty() && grid.caption_width == 0.0 {
        return canvas.description.push(plain(&full_text(caption)));
    }
    let bounds = if lines.is_empty() {
        Area { left: grid.right() + 6.0, ..band }
    } else {
        let width = lines.iter().map(|it| canvas.measure(HEADING, it)).fold(0.0, f64::max) + 8.0;
        let left = grid.edges[0];
        area(left, band.bottom + 5.0, width.min(canvas.width - left), 15.5 * lines.len() as f64)
    };
    let text = full_text(caption);
    canvas.element(&format!("{}/outcome", header.id), bounds, &text, |canvas| {
        let pen = canvas.caption_pen(HEADING, caption).start();
        let inner = Area { left: bounds.left + 4.0, ..bounds };
        if lines.is_empty() {
            canvas.block(pen, inner, &caption.text, &caption.note);
        } else {
            canvas.block(pen, inner, &text, "");
        }
    });
}

fn draw_row_set(canvas: &mut Canvas<'_>, grid: &Grid, row: &Row, band: Area) {
    let pen =
        row.caption.as_ref().map_or(Pen::LABEL.dim(), |it| canvas.caption_pen(Pen::LABEL, it));
    let members: Vec<_> =
        (0..grid.columns.len()).filter(|it| row.set.contains(&grid.columns[*it].1.id)).collect();
    let margin = (band.height() / 14.0).min(4.5);
    let outlines =
        draw_set(canvas, &members, pen.class, &|it| grid.cell(it, band).expanded(margin));
    let Some(first) = outlines.first() else { return };
    let id = format!("{}/set", row.header.id);
    let description = format!("{} ({})", row.set_name, row.set.join(", "));
    if shows_set_name(canvas, row) {
        let x = first.left + 16.0 + canvas.measure(Pen::LABEL, &row.set_name) / 2.0;
        canvas.label(pen, &[Point::new(x, first.top - 13.0)], &row.set_name);
    }
    canvas.description.push(plain(&format!("{}: {}", name(&row.header), description.trim_start())));
    for outline in outlines {
        // A set that spans a partition was collected at another time, so the divider skips it.
        let dividers = canvas.boundaries(grid.columns.iter().map(|it| subject(&it.1)));
        let inside = outline.left + 2.0 * margin..outline.right - 2.0 * margin;
        for x in dividers.into_iter().map(|it| grid.edges[it]).filter(|x| inside.contains(x)) {
            canvas.placement.block(Area { left: x - 1.0, right: x + 1.0, ..outline });
        }
        canvas.name(&id, outline, Outline::Box, &description);
    }
}

fn draw_column_set(
    canvas: &mut Canvas<'_>,
    grid: &Grid,
    set: &ColumnSet,
    (lines, bands): (&[Line], &[Area]),
    label_y: f64,
) {
    let Some(column) = grid.position(&set.column) else { return };
    let tone = tone_of(set.label.look);
    let members: Vec<_> =
        (0..lines.len()).filter(|it| set.rows.contains(&lines[*it].1.id)).collect();
    let description = format!("{} ({})", full_text(&set.label), set.rows.join(", "));
    for outline in draw_set(canvas, &members, class::tone(tone), &|it| {
        grid.cell(column, bands[it]).expanded(3.0)
    }) {
        canvas.name(&format!("column/{}/set", set.column), outline, Outline::Box, &description);
    }
    let x = grid.edges[column].midpoint(grid.edges[column + 1]);
    canvas.label(Pen::LABEL.toned(tone), &[Point::new(x, label_y + 2.0)], &set.label.text);
    canvas.description.push(plain(&description));
}

/// Outlines each run of adjacent members, and joins the outlines with a line. Returns the outlines.
pub(super) fn draw_set(
    canvas: &mut Canvas<'_>,
    members: &[usize],
    color: &str,
    bounds: &dyn Fn(usize) -> Area,
) -> Vec<Area> {
    let runs = members.chunk_by(|one, other| one + 1 == *other);
    let outlines: Vec<_> =
        runs.map(|it| enclosing(bounds(it[0]), bounds(it[it.len() - 1]))).collect();
    for outline in &outlines {
        canvas.rect(&format!("fig-set {color}"), *outline, 10.0);
    }
    for (one, other) in outlines.iter().zip(outlines.iter().skip(1)) {
        let [from, to] = if other.left > one.left {
            [one.right - 10.0, other.left + 10.0].map(|x| Point::new(x, one.bottom))
        } else {
            [one.bottom - 10.0, other.top + 10.0].map(|y| Point::new(one.right, y))
        };
        canvas.line(&format!("fig-stroke is-thick {color}"), from, to);
    }
    outlines
}

/// A short count for the corner, if a sequence omits only its start and the corner has room. Unlike
/// a remark, it does not move the rows when a log outgrows the table.
fn count_of_earlier_columns(canvas: &Canvas<'_>, grid: &Grid, matrix: &Matrix) -> Option<String> {
    let (first, _) = grid.columns.first()?;
    let omits_only_start = first + grid.columns.len() == matrix.columns.len();
    if !matrix.is_sequence || grid.omitted_columns == 0 || !omits_only_start {
        return None;
    }
    let amount =
        format!("{}{}", grid.omitted_columns, if matrix.is_fully_counted { "" } else { "+" });
    let text = tr!(canvas.run, "{amount} earlier");
    let room = grid.edges[0] - grid.gutter - 2.0;
    (matrix.corner.is_empty() && canvas.measure(Pen::NOTE, &text) <= room).then_some(text)
}

/// Counts the rows and columns that are not shown, apart from those that the corner counts.
fn omissions(
    canvas: &mut Canvas<'_>,
    grid: &Grid,
    matrix: &Matrix,
    unfitted_rows: usize,
    is_in_corner: bool,
) -> Vec<String> {
    let mut remarks = Vec::new();
    if let count @ 1.. = matrix.omitted_rows + unfitted_rows {
        remarks.push(tr!(canvas.run, "{count} row not shown" | "{count} rows not shown"));
    }
    if let count @ 1.. = grid.omitted_columns {
        let text = if matrix.is_sequence && !matrix.is_fully_counted {
            tr!(
                canvas.run,
                "At least {count} column not shown" | "At least {count} columns not shown"
            )
        } else {
            tr!(canvas.run, "{count} column not shown" | "{count} columns not shown")
        };
        if is_in_corner {
            canvas.description.push(text);
        } else {
            remarks.push(text);
        }
    }
    remarks
}

/// Explains the symbols, and says what was omitted.
fn draw_remarks(
    canvas: &mut Canvas<'_>,
    grid: &Grid,
    rows: &[&Row],
    band: Area,
    omissions: &[String],
) {
    const SYMBOLS_MAX: usize = 8;
    let mut meanings: Vec<(&str, &str)> = Vec::new();
    for (column, (index, header)) in grid.columns.iter().enumerate() {
        let bounds = grid.cell(column, band);
        let tiles = rows.iter().map(|row| &row.tiles[*index]);
        for tile in tiles.filter(|it| it.look != Look::Bare && canvas.uses_symbol(it, bounds)) {
            let meaning = (&*tile.symbol, &*tile.text);
            // Below the heading "a", the symbol 1 needs no explanation if it stands for "a = 1".
            let is_obvious = tile.text == format!("{} = {}", header.text, tile.symbol);
            if !is_obvious && meanings.len() < SYMBOLS_MAX && !meanings.contains(&meaning) {
                let namesake = meanings.iter().rposition(|it| it.0 == meaning.0);
                meanings.insert(namesake.map_or(meanings.len(), |it| it + 1), meaning);
            }
        }
    }
    let entries = meanings.chunk_by(|one, other| one.0 == other.0).map(|group| {
        let texts: Vec<_> = group.iter().map(|it| it.1).collect();
        plain(&format!("{}: {}", group[0].0, texts.join(" / ")))
    });
    let entries: Vec<_> = entries.chain(omissions.iter().cloned()).collect();
    if !entries.is_empty() {
        canvas.remark(entries.join(" · "));
    }
}

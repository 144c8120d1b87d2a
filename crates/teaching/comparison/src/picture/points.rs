//! The picture of a curve: a line of bars for each point, below the charts if there are any.

use quorate_core::tr;
use quorate_diagram::{Area, Point, Shape, shortened};

use super::canvas::{
    ANSWER, Canvas, HEADING_FONT, LINE, MARGIN, NAME_FONT, SMALL_FONT, VALUE_FONT, decorative,
    link, text,
};
use crate::rows::Scope;
use crate::{Cell, CurveTable, Deployment, Figure, Survival, Table, Value};

/// The width of the first column, with a point's value and its miniature.
const POINT_WIDTH: f64 = 150.0;
const COLUMN_WIDTH_MIN: f64 = 200.0;
const BAR_PITCH: f64 = 19.0;
const BAR_THICKNESS: f64 = 14.0;
const BAR_LENGTH_MIN: f64 = 2.0;
/// The room for the value after the longest bar.
const VALUE_WIDTH: f64 = 58.0;
const BAR_RADIUS: f64 = 2.0;
/// The gaps between a bar and the region's name before it, and the value after it.
const NAME_GAP: f64 = 8.0;
const VALUE_GAP: f64 = 6.0;
const ICON_WIDTH: f64 = 20.0;

/// The picture of a curve.
pub struct CurvePicture<'a> {
    /// The results.
    pub table: CurveTable<'a>,
    /// The width in pixels.
    pub width: f64,
    /// The URL that opens a point's timelines. An exported picture has none.
    pub url: Option<&'a dyn Fn(usize) -> String>,
    /// The point that the page describes beside the charts, which then have no table below them.
    /// See [`CurveTable::first_selection`].
    pub selected: Option<usize>,
}

/// What a column shows: one figure of a single row, or all figures of one of several rows.
struct Column {
    row: usize,
    figures: Vec<Figure>,
    heading: String,
    /// True for a row's last column, below which its anomalies and warnings appear.
    has_findings: bool,
}

/// The places of the columns, which wrap if they do not fit side by side.
struct Grid {
    columns: Vec<Column>,
    left: f64,
    column_width: f64,
    columns_per_line: usize,
    /// The room for the names of the regions before the bars.
    name_width: f64,
}

impl Grid {
    /// True if each column needs its heading at every point.
    const fn wraps(&self) -> bool {
        self.columns_per_line < self.columns.len()
    }

    /// Draws a cell for each column, starting at the canvas's current height.
    fn fill(&self, canvas: &mut Canvas, draw: &dyn Fn(&mut Canvas, &Column)) {
        for line in self.columns.chunks(self.columns_per_line) {
            let top = canvas.y;
            for (index, column) in line.iter().enumerate() {
                let mut cell = Canvas::cell(self.column_width - MARGIN);
                draw(&mut cell, column);
                canvas.y = canvas.y.max(top + cell.y + MARGIN / 2.0);
                let x = self.left + self.column_width * index as f64;
                canvas.shapes.push(cell.into_group(Point::new(x, top)));
            }
        }
    }
}

impl CurvePicture<'_> {
    /// The attribute that has the index of a point, on the part of the charts that selects it.
    pub const POINT: &'static str = "data-point";

    /// Draws the picture.
    #[must_use]
    pub fn shape(&self) -> Shape {
        self.draw().into_root()
    }

    pub(super) fn draw(&self) -> Canvas {
        let mut canvas = Canvas::new(self.width);
        self.charts(&mut canvas);
        let grid = self.grid();
        if self.selected.is_none() {
            self.header(&mut canvas, &grid);
            for point in 0..self.table.curve.points.len() {
                canvas.rule();
                self.point(&mut canvas, &grid, point);
            }
            canvas.rule();
        }
        canvas.y += 3.0;
        for warning in self.table.warnings() {
            canvas.paragraph("is-anomaly", SMALL_FONT, &warning);
        }
        if self.selected.is_none() {
            self.bar_key(&mut canvas, &grid);
        }
        for row in 0..self.table.curve.width() {
            let name = self.table.curve.row_name(row, self.table.language);
            canvas.paragraph("is-dim", SMALL_FONT, &[name, self.table.details(row)].join(" · "));
        }
        canvas
    }

    fn columns(&self) -> Vec<Column> {
        let CurveTable { curve, language, .. } = self.table;
        // An anomaly is stated below the bars anyway.
        let mut figures = curve.plot.clone();
        figures.retain(|figure| figure.failure(1, language).is_none());
        if figures.is_empty() {
            figures.clone_from(&curve.plot);
        }
        if curve.width() > 1 {
            let column = |row| Column {
                row,
                figures: figures.clone(),
                heading: curve.row_name(row, language),
                has_findings: true,
            };
            return (0..curve.width()).map(column).collect();
        }
        let column = |(index, figure): (usize, &Figure)| Column {
            row: 0,
            figures: vec![*figure],
            heading: figure.heading().as_str(language).to_owned(),
            has_findings: index + 1 == figures.len(),
        };
        figures.iter().enumerate().map(column).collect()
    }

    fn grid(&self) -> Grid {
        let columns = self.columns();
        let has_first_column = self.width >= POINT_WIDTH + 1.5 * COLUMN_WIDTH_MIN;
        let left = if has_first_column { MARGIN + POINT_WIDTH } else { MARGIN };
        let fitting = ((self.width - left) / COLUMN_WIDTH_MIN) as usize;
        let columns_per_line = fitting.clamp(1, columns.len());
        let sites = self.table.curve.rows().flat_map(crate::Row::sites_with_clients);
        let name_width =
            sites.map(|site| SMALL_FONT.width(&site.name) + NAME_GAP).fold(0.0, f64::max);
        let column_width = (self.width - left) / columns_per_line as f64;
        Grid { columns, left, column_width, columns_per_line, name_width }
    }

    fn header(&self, canvas: &mut Canvas, grid: &Grid) {
        let mut header = Canvas::new(self.width);
        header.y = canvas.y + 2.0;
        let heading = self.table.curve.variable_heading(self.table.language);
        let bottom = first_column(&mut header, grid, &|cell| {
            cell.paragraph("", HEADING_FONT, &heading);
        });
        if !grid.wraps() {
            grid.fill(&mut header, &|cell, column| {
                cell.paragraph("", HEADING_FONT, &column.heading);
            });
        }
        canvas.y = header.y.max(bottom);
        canvas.shapes.push(decorative(header.shapes));
    }

    pub(super) fn link_name(&self, point: usize) -> String {
        let CurveTable { curve, language, .. } = self.table;
        tr!(
            language,
            "{variable}: {value}. Open its timelines",
            variable = curve.variable_heading(language),
            value = curve.value_label(point)
        )
    }

    fn point(&self, canvas: &mut Canvas, grid: &Grid, point: usize) {
        canvas.y += MARGIN / 2.0;
        let bottom = first_column(canvas, grid, &|cell| self.point_name(cell, point));
        grid.fill(canvas, &|cell, column| self.cell(cell, grid, column, point));
        canvas.y = canvas.y.max(bottom) + 2.0;
    }

    /// The value, which opens the timelines, and the deployment if it is this point's own.
    fn point_name(&self, cell: &mut Canvas, point: usize) {
        let curve = self.table.curve;
        let value = shortened(NAME_FONT, curve.value_label(point), cell.width - ICON_WIDTH);
        let y = LINE / 2.0 + 2.0;
        let name = text("", 0.0, y, NAME_FONT, "start", &value);
        cell.y += LINE + 8.0;
        match self.url {
            Some(url) => {
                let end = NAME_FONT.width(&value) + 9.0;
                let area = Area { left: -4.0, top: -2.0, right: end + ICON_WIDTH, bottom: cell.y };
                let arrow = Shape::path("curve-open", "M0 -4 4 0 0 4").at(Point::new(end, y));
                let button = Shape::group("").with(Shape::rect("curve-column", area, 4.0));
                cell.shapes.push(link(
                    &url(point),
                    &self.link_name(point),
                    button.with(name).with(arrow),
                ));
            }
            None => cell.shapes.push(name),
        }

        let miniature = |point: usize| Deployment::of_point(&curve.points[point]).miniature();
        let own = miniature(point);
        if (0..curve.points.len()).any(|other| miniature(other).shape != own.shape) {
            cell.shapes.push(decorative([own.shape]).at(Point::new(0.0, cell.y)));
            cell.y += own.height;
        }
    }

    fn cell(&self, cell: &mut Canvas, grid: &Grid, column: &Column, point: usize) {
        let table = self.table.point(point);
        if grid.wraps() {
            cell.paragraph("", HEADING_FONT, &column.heading);
        }

        // A screen reader gets the whole cell as one sentence.
        let mut answer = Canvas::cell(cell.width);
        let mut spoken = vec![column.heading.clone()];
        for figure in &column.figures {
            let heading = figure.heading().as_str(table.language);
            if column.figures.len() > 1 {
                answer.paragraph("is-dim", SMALL_FONT, heading);
            }
            if heading != column.heading {
                spoken.push(heading.to_owned());
            }
            if *figure == Figure::WriteStall {
                spoken.extend(draw_verdict(&mut answer, &table, column.row));
            }
            spoken.extend(self.bars(&mut answer, grid, &table, column.row, *figure));
        }
        if column.has_findings {
            spoken.extend(draw_findings(&mut answer, &table, column.row));
        }

        let name = spoken.join(tr!(table.language, "; "));
        let group = Shape::group(ANSWER).set("role", "img").set("aria-label", &name);
        cell.shapes.push(group.with_all(answer.shapes).at(Point::new(0.0, cell.y)));
        cell.y += answer.y;
    }

    /// Draws a bar for each site, or one for all clients. Returns their values in words.
    fn bars(
        &self,
        cell: &mut Canvas,
        grid: &Grid,
        table: &Table<'_>,
        row: usize,
        figure: Figure,
    ) -> Vec<String> {
        let longest = self.longest_bar(figure);
        let mut spoken = Vec::new();
        for Scope { name, region } in table.comparison.rows[row].scopes(figure) {
            let left = if region.is_some() { grid.name_width } else { 0.0 };
            let y = cell.y + BAR_PITCH / 2.0;
            let room = (cell.width - left - VALUE_WIDTH).max(BAR_LENGTH_MIN);

            // An unknown figure has no bar.
            let mut right = left;
            if let Some(range) = table.spread(row, region, figure) {
                let (class, length) = match range.median {
                    Value::Never => ("curve-bar is-endless", room),
                    Value::Number(value) => ("curve-bar", room * value as f64 / longest as f64),
                };
                right += length.max(BAR_LENGTH_MIN);
                let half = BAR_THICKNESS / 2.0;
                let area = Area { left, top: y - half, right, bottom: y + half };
                cell.shapes.push(Shape::rect(class, area, BAR_RADIUS));
            }

            let Cell { value, is_anomaly, .. } = table.median_cell(row, region, figure);
            let class = if is_anomaly { "is-anomaly" } else { "" };
            cell.shapes.push(text("is-dim", left - NAME_GAP, y, SMALL_FONT, "end", &name));
            cell.shapes.push(text(class, right + VALUE_GAP, y, VALUE_FONT, "start", &value));
            cell.y += BAR_PITCH;
            spoken.push(if region.is_some() { format!("{name} {value}") } else { value });
        }
        spoken
    }

    /// The value that fills a column. All times share one scale.
    fn longest_bar(&self, figure: Figure) -> u64 {
        let plot = self.table.curve.plot.iter();
        let alike = plot.filter(|other| **other == figure || other.is_time() && figure.is_time());
        let medians = alike.flat_map(|other| self.table.medians(*other));
        match medians.filter(|median| *median != Value::Never).max() {
            Some(Value::Number(longest @ 1..)) => longest,
            _ => 1,
        }
    }

    /// Says what the bars are.
    fn bar_key(&self, canvas: &mut Canvas, grid: &Grid) {
        let CurveTable { curve, language, .. } = self.table;
        let figures = &grid.columns[0].figures;
        let has_sites = curve.rows().any(|row| row.scopes(figures[0])[0].region.is_some());
        let figure = figures[0].heading().as_str(language);
        if has_sites && figures.len() == 1 && curve.width() > 1 {
            canvas.paragraph(
                "is-dim",
                SMALL_FONT,
                &tr!(language, "Bars: {figure}, by the client’s region"),
            );
        } else if figures.len() == 1 && curve.width() > 1 {
            canvas.paragraph("is-dim", SMALL_FONT, &tr!(language, "Bars: {figure}"));
        } else if has_sites {
            canvas.paragraph(
                "is-dim",
                SMALL_FONT,
                tr!(language, "Each bar is for the clients of one region."),
            );
        }
    }
}

/// Draws the first column's cell, above the others if there is no room beside them. Returns its
/// bottom.
fn first_column(canvas: &mut Canvas, grid: &Grid, draw: &dyn Fn(&mut Canvas)) -> f64 {
    let is_beside = grid.left > MARGIN;
    let mut cell = Canvas::cell(if is_beside { grid.left } else { canvas.width } - 2.0 * MARGIN);
    draw(&mut cell);
    let bottom = canvas.y + cell.y + MARGIN / 2.0;
    canvas.shapes.push(cell.into_group(Point::new(MARGIN, canvas.y)));
    if !is_beside {
        canvas.y = bottom;
    }
    bottom
}

/// Draws a row's anomalies and warnings, and returns them.
fn draw_findings(cell: &mut Canvas, table: &Table<'_>, row: usize) -> Vec<String> {
    let anomalies = table.anomalies(row);
    let warnings = table.warnings(row);
    cell.paragraph("is-anomaly", HEADING_FONT, &anomalies.join(" · "));
    for warning in &warnings {
        cell.paragraph("is-anomaly", SMALL_FONT, warning);
    }
    [anomalies, warnings].concat()
}

/// Draws what became of a row's writes, if it had a fault. Returns that in words.
fn draw_verdict(cell: &mut Canvas, table: &Table<'_>, row: usize) -> Vec<String> {
    const CHECK: &str = "M1 0 5 4 13 -5";
    const CROSS: &str = "M2 -5 12 5M12 -5 2 5";
    const CLOCK: &str = "M7 -6A6 6 0 1 0 7 6A6 6 0 1 0 7 -6M7 -3V0L9 2";
    const DASH: &str = "M2 0H12";

    let Some(verdict) = table.survival(row) else { return Vec::new() };
    // A check mark vouches for the whole row, and not just for its writes.
    let (class, icon) = match verdict.worst {
        Survival::KeepsWriting if !table.has_findings(row) => ("curve-icon is-good", CHECK),
        Survival::KeepsWriting | Survival::Unknown => ("curve-icon", DASH),
        Survival::Resumes(_) => ("curve-icon", CLOCK),
        Survival::FallsBehind | Survival::NeverResumes => ("curve-icon is-bad", CROSS),
    };
    let y = cell.y + LINE / 2.0 + 2.0;
    cell.shapes.push(Shape::path(class, icon).at(Point::new(0.0, y)));
    let headline = verdict.headline(table.language);
    let remarks = verdict.remarks(table.language);
    cell.shapes.push(text("", ICON_WIDTH, y, NAME_FONT, "start", &headline));
    cell.y += LINE + 6.0;
    cell.paragraph("is-dim", SMALL_FONT, &remarks.join(" · "));
    [vec![headline], remarks].concat()
}

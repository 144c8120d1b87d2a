//! A chart as a table of bars, with a row for each group and a column for each x value. Each bar
//! is a measurement, with its number, and marks show the published and predicted values.

use quorate_core::text::format_decimal;
use quorate_core::{Chart, CompactSort, Language, Origin, Series, tr};

use super::axis::format_number;
use super::key::{KEY_HEIGHT, SAMPLE_WIDTH, dot, key, neutral};
use crate::graphics::font::Font;
use crate::graphics::geometry::{Area, Point, Size};
use crate::graphics::shape::Shape;

const FONT: Font = Font::LABEL;
const PADDING: f64 = 12.0;
const ROW_HEIGHT: f64 = 24.0;
/// The height of a name that is on a line of its own.
const NAME_HEIGHT: f64 = 17.0;
const BAR_HEIGHT: f64 = 14.0;
/// The shortest length of the longest bar.
const BAR_LENGTH_MIN: f64 = 34.0;
/// The distance from the end of a bar to its number, which leaves room for a mark.
const NUMBER_GAP: f64 = 8.0;
/// The distance from the longest number to the next column.
const COLUMN_GAP: f64 = 10.0;
/// The space below the headings' rule, and above the key.
const SECTION_GAP: f64 = 3.0;

/// The series of one group.
struct Row<'a> {
    name: String,
    series: Vec<&'a Series>,
}

struct Column {
    x: f64,
    heading: String,
}

/// The size of the cells, all of which share one scale.
struct Cells {
    width: f64,
    pixels_per_unit: f64,
    decimals: usize,
}

/// The horizontal layout of the table.
struct Layout {
    width: f64,
    /// True if each name is on a line of its own, above its bars.
    is_stacked: bool,
    /// The space for the names to the left of the first column.
    indent: f64,
    /// The number of columns that fit side by side.
    columns_per_section: usize,
    cells: Cells,
}

/// Draws a chart, which is as tall as its rows need.
#[must_use]
pub fn bar_chart(chart: &Chart, width: f64, language: Language) -> Shape {
    let rows = rows(chart, language);
    let columns = columns(chart, language);
    let axis_name = chart.x_axis.label.as_str(language);
    let name_width =
        rows.iter().map(|row| FONT.width(&row.name)).fold(FONT.width(axis_name), f64::max);
    let layout = Layout::new(chart, width, name_width, columns.len());

    // The columns that do not fit continue in another section, which repeats the rows.
    let mut table = Table::new(layout);
    for section in columns.chunks(table.layout.columns_per_section) {
        table.add_headings(axis_name, section);
        for row in &rows {
            table.add_row(row, section);
        }
    }

    let key_corner = Point::new(PADDING, table.y + SECTION_GAP);
    let key = key(key_corner, language, &|origin| key_sample(chart, origin));
    let height = table.y + KEY_HEIGHT + PADDING / 2.0;
    Shape::root("plot", Size::new(width, height)).with(table.shape).with(key)
}

impl Layout {
    /// Divides `width` between the names and as many columns as fit.
    fn new(chart: &Chart, width: f64, name_width: f64, column_count: usize) -> Self {
        // Every cell needs room for a bar and for the largest number.
        let values = || chart.series.iter().flat_map(|series| &series.points).map(|&(_, y)| y);
        let max = values().fold(0.0, f64::max);
        let decimals = if values().all(|value| value.fract() == 0.0) { 0 } else { 2 };
        let number_width = NUMBER_GAP + FONT.width(&format_decimal(max, decimals)) + COLUMN_GAP;
        let cell_width_min = BAR_LENGTH_MIN + number_width;

        // The names go above their bars if the columns would not fit beside them.
        let space = width - 2.0 * PADDING;
        let is_stacked = name_width + PADDING + column_count as f64 * cell_width_min > space;
        let indent = if is_stacked { 0.0 } else { name_width + PADDING };

        // The columns share the remaining space, and the longest bar fills its cell.
        let fitting_columns = ((space - indent) / cell_width_min) as usize;
        let columns_per_section = fitting_columns.min(column_count).max(1);
        let cell_width = (space - indent) / columns_per_section as f64;
        let longest_bar = (cell_width - number_width).max(1.0);
        let pixels_per_unit = if max > 0.0 { longest_bar / max } else { 0.0 };

        let cells = Cells { width: cell_width, pixels_per_unit, decimals };
        Self { width, is_stacked, indent, columns_per_section, cells }
    }
}

/// A table that is being drawn, from top to bottom.
struct Table {
    layout: Layout,
    shape: Shape,
    /// The top of the next line.
    y: f64,
}

impl Table {
    fn new(layout: Layout) -> Self {
        Self { layout, shape: Shape::group("bars").set("text-anchor", "start"), y: PADDING / 2.0 }
    }

    /// Adds the headings of a section, with a rule below them.
    fn add_headings(&mut self, axis_name: &str, columns: &[Column]) {
        self.add_name("axis", axis_name);
        for (index, column) in columns.iter().enumerate() {
            self.shape.push(text("axis heading", self.cell_start(index), &column.heading));
        }
        self.y += ROW_HEIGHT;

        let left = Point::new(PADDING, self.y);
        let right = Point::new(self.layout.width - PADDING, self.y);
        self.shape.push(Shape::line("grid", left, right));
        self.y += SECTION_GAP;
    }

    fn add_row(&mut self, row: &Row<'_>, columns: &[Column]) {
        self.add_name("", &row.name);
        for (index, column) in columns.iter().enumerate() {
            self.shape.push(self.layout.cells.draw(row, column.x, self.cell_start(index)));
        }
        self.y += ROW_HEIGHT;
    }

    fn add_name(&mut self, class: &str, name: &str) {
        self.shape.push(text(class, Point::new(PADDING, self.y + ROW_HEIGHT / 2.0), name));
        if self.layout.is_stacked {
            self.y += NAME_HEIGHT;
        }
    }

    /// The middle of the left edge of a cell in the current line.
    fn cell_start(&self, index: usize) -> Point {
        let left = PADDING + self.layout.indent + index as f64 * self.layout.cells.width;
        Point::new(left, self.y + ROW_HEIGHT / 2.0)
    }
}

/// The mark that the key shows for an origin, if the chart has a value of that origin.
fn key_sample(chart: &Chart, origin: Origin) -> Option<Shape> {
    let is_shown =
        chart.series.iter().any(|series| series.origin == origin && !series.points.is_empty());
    is_shown.then(|| mark(origin))
}

/// A row for each group, which is named after its first series.
fn rows(chart: &Chart, language: Language) -> Vec<Row<'_>> {
    let mut rows: Vec<Row<'_>> = Vec::new();
    for series in &chart.series {
        match rows.iter_mut().find(|row| row.series[0].group == series.group) {
            Some(row) => row.series.push(series),
            None => rows.push(Row { name: series.name.render(language), series: vec![series] }),
        }
    }
    rows
}

/// A column for each x value. If all columns are equal, one stands for them all.
fn columns(chart: &Chart, language: Language) -> Vec<Column> {
    let points = chart.series.iter().flat_map(|series| &series.points);
    let mut xs = Vec::from_iter(points.map(|&(x, _)| x));
    xs.compact_sort_by(f64::total_cmp);
    xs.dedup();

    let is_constant = |series: &Series| {
        xs.windows(2).all(|pair| value_at(series, pair[0]) == value_at(series, pair[1]))
    };
    match xs.first() {
        Some(&first) if chart.series.iter().all(is_constant) => {
            let headings = Vec::from_iter(xs.iter().map(|&x| format_number(x)));
            vec![Column { x: first, heading: headings.join(tr!(language, ", ")) }]
        }
        _ => xs.iter().map(|&x| Column { x, heading: format_number(x) }).collect(),
    }
}

fn value_at(series: &Series, x: f64) -> Option<f64> {
    series.points.iter().find(|point| point.0 == x).map(|point| point.1)
}

impl Cells {
    /// Draws one cell. `start` is the middle of its left edge.
    fn draw(&self, row: &Row<'_>, x: f64, start: Point) -> Shape {
        let mut cell = Shape::group("");
        let (mut number, mut end) = ("–".to_owned(), start.x);
        for series in &row.series {
            let Some(value) = value_at(series, x) else { continue };
            let at = Point::new(start.x + value * self.pixels_per_unit, start.y);
            end = end.max(at.x);
            if series.origin == Origin::Measured {
                number = format_decimal(value, self.decimals);
                // The marks go on top of the bar.
                cell = cell.with_child_at(0, bar(start, at.x - start.x));
            } else {
                cell.push(mark(series.origin).at(at));
            }
        }
        cell.with(text("amount", Point::new(end + NUMBER_GAP, start.y), &number))
    }
}

fn bar(start: Point, length: f64) -> Shape {
    let corner = Point::new(start.x, start.y - BAR_HEIGHT / 2.0);
    Shape::rect("amount-bar", Area::at(corner, Size::new(length, BAR_HEIGHT)), 2.0)
}

/// The mark of an origin, centered at (0, 0).
fn mark(origin: Origin) -> Shape {
    match origin {
        Origin::Measured => bar(Point::new(-SAMPLE_WIDTH / 2.0, 0.0), SAMPLE_WIDTH),
        Origin::Published => dot(&neutral("dot", origin), origin),
        Origin::Formula => {
            Shape::line(&neutral("line", origin), Point::new(0.0, -8.0), Point::new(0.0, 8.0))
        }
    }
}

/// A line of text, whose left edge has its middle at `at`.
fn text(class: &str, at: Point, text: &str) -> Shape {
    Shape::text(class, Point::new(at.x, at.y + 4.0), FONT, text)
}

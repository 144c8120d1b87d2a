//! The charts of a curve whose values are quantities: one for each figure, on a shared axis.

use quorate_core::{Axis, CompactSort, Scale, tr};
use quorate_diagram::{Area, AxisScale, Coordinate, Point, Shape, class};

use super::canvas::{ANSWER, Canvas, HEADING_FONT, LINE, MARGIN, SMALL_FONT, decorative, text};
use super::points::CurvePicture;
use crate::{Figure, FigureRange, Value};

const CHART_HEIGHT: f64 = 120.0;
/// The room for the labels of the vertical axis.
const LEFT: f64 = 64.0;
/// The distance of the outer points from the ends of the axis, which leaves room for their labels.
const INSET: f64 = 22.0;
const DOT_RADIUS: f64 = 3.5;
const RING_RADIUS: f64 = 6.0;
/// The width of the band behind the selected point.
const SELECTION_WIDTH: f64 = 20.0;
/// An axis is logarithmic if its values are positive, and span this factor.
const LOGARITHMIC_SPAN: f64 = 50.0;
/// The width of a line's sample in the legend.
const SAMPLE_WIDTH: f64 = 22.0;
/// Rows differ in their dashes too, so that no meaning depends on hue alone.
const DASHES: [&str; 8] = ["none", "7 4", "2 3", "10 3 2 3", "4 4", "14 4", "1 6", "7 3 2 3 2 3"];

/// A point, at its place on the horizontal axis.
#[derive(Clone, Copy)]
struct Column {
    point: usize,
    x: f64,
}

/// A row's knee, at its place on the horizontal axis.
#[derive(Clone, Copy)]
struct KneeMark {
    row: usize,
    x: f64,
}

impl KneeMark {
    fn line(self, top: f64, bottom: f64) -> Shape {
        let [from, to] = [top, bottom].map(|y| Point::new(self.x, y));
        Shape::group(class::group(self.row)).with(Shape::line("curve-knee", from, to))
    }
}

/// A row's figure at one point, in the coordinates of the chart.
#[derive(Clone, Copy)]
struct Reading {
    median: Point,
    low: Point,
    high: Point,
    is_ringed: bool,
}

/// Fits an axis to its values. A linear one starts at zero, so that differences keep their size.
fn fit_axis(figure: Figure, values: &[f64], from: f64, to: f64) -> AxisScale {
    let axis = Axis { label: figure.heading(), unit: "", scale: scale_of(values), bounds: None };
    AxisScale::new(&axis, values.iter().copied().chain([0.0]), from, to)
}

fn horizontal_axis(positions: &[f64], left: f64, right: f64) -> AxisScale {
    // Only the scale is used. The points label themselves.
    let label = Figure::Throughput.heading();
    let axis =
        Axis { label, unit: "", scale: scale_of(positions), bounds: Some(bounds(positions)) };
    AxisScale::new(&axis, positions.iter().copied(), left, right)
}

fn scale_of(values: &[f64]) -> Scale {
    let (min, max) = bounds(values);
    if min > 0.0 && max >= LOGARITHMIC_SPAN * min { Scale::Logarithmic } else { Scale::Linear }
}

fn bounds(values: &[f64]) -> (f64, f64) {
    values.iter().fold((f64::MAX, 0.0), |(min, max), value| (value.min(min), value.max(max)))
}

const fn number(value: Value) -> Option<f64> {
    match value {
        Value::Number(number) => Some(number as f64),
        Value::Never => None,
    }
}

fn path(points: impl Iterator<Item = Point>) -> String {
    let points = points.map(|point| format!("{} {}", Coordinate(point.x), Coordinate(point.y)));
    format!("M{}", Vec::from_iter(points).join("L"))
}

fn line(row: usize, points: impl Iterator<Item = Point>) -> Shape {
    Shape::path("curve-line", &path(points)).set("stroke-dasharray", DASHES[row % DASHES.len()])
}

/// A paragraph that gives the result away.
fn answer(canvas: &mut Canvas, class: &str, sentence: &str) {
    let mut lines = Canvas::new(canvas.width);
    lines.y = canvas.y;
    lines.paragraph(class, SMALL_FONT, sentence);
    canvas.y = lines.y + 2.0;
    canvas.shapes.push(Shape::group(ANSWER).with_all(lines.shapes));
}

impl CurvePicture<'_> {
    /// Draws the charts at the top of an empty canvas, if the values are quantities.
    pub(super) fn charts(&self, canvas: &mut Canvas) {
        let curve = self.table.curve;
        let Some(positions) = curve.positions() else { return };
        let left = LEFT + INSET;
        let axis = horizontal_axis(&positions, left, self.width - MARGIN - INSET);
        let mut columns = Vec::from_iter(positions.iter().enumerate().map(|(point, position)| {
            Column { point, x: axis.coordinate(*position).unwrap_or(left) }
        }));
        columns.compact_sort_by(|one, other| one.x.total_cmp(&other.x));

        // A screen reader and the keyboard get the same figures from the table or the selection.
        let mut charts = Canvas::new(self.width);
        self.legend(&mut charts);
        let knees = self.knee_labels(&mut charts, &axis);
        let top = charts.y + LINE;
        for figure in &curve.plot {
            self.chart(&mut charts, *figure, &columns, &knees);
        }
        self.axis_labels(&mut charts, &columns);
        let bottom = charts.y - LINE;
        let links = self.column_links(&columns, top, bottom);
        if let Some(column) = columns.iter().find(|column| Some(column.point) == self.selected) {
            let half = SELECTION_WIDTH / 2.0;
            let area = Area { left: column.x - half, top, right: column.x + half, bottom };
            charts.shapes.insert(0, Shape::rect("curve-selection", area, 4.0));
        }
        canvas.shapes.push(decorative(charts.shapes.into_iter().chain(links)));
        canvas.y = charts.y;
        if let count @ 2.. = self.table.seeds() {
            let note = tr!(self.table.language, "Bands span {count} runs.");
            canvas.paragraph("is-dim", SMALL_FONT, &note);
        }
        canvas.y += MARGIN / 2.0;
        for sentence in self.table.knee_sentences() {
            answer(canvas, "", &sentence);
        }
        if self.selected.is_some() {
            self.findings(canvas);
        }
        canvas.rule();
    }

    /// Gives each knee's rate a line of its own above the charts, so that no two collide.
    fn knee_labels(&self, canvas: &mut Canvas, axis: &AxisScale) -> Vec<KneeMark> {
        let mut marks = Vec::new();
        for row in 0..self.table.curve.width() {
            let Some(knee) = self.table.knee(row) else { continue };
            // A row may saturate below the lowest rate, where the axis has no place for it.
            if !axis.contains(knee.throughput as f64) {
                continue;
            }
            let Some(x) = axis.coordinate(knee.throughput as f64) else { continue };

            let label = tr!(self.table.language, "saturates at {rate}/s", rate = knee.throughput);
            let fits = x + 6.0 + HEADING_FONT.width(&label) <= self.width;
            let (start, anchor) = if fits { (x + 6.0, "start") } else { (x - 6.0, "end") };
            let label = text("", start, canvas.y + LINE / 2.0, HEADING_FONT, anchor, &label);
            let mark = KneeMark { row, x };
            let stub = mark.line(canvas.y + 1.0, canvas.y + LINE - 1.0);
            canvas.shapes.push(Shape::group(ANSWER).with(label).with(stub));
            canvas.y += LINE;
            marks.push(mark);
        }
        marks
    }

    /// Without the table, only the selected point has its findings in words.
    fn findings(&self, canvas: &mut Canvas) {
        let rows = 0..self.table.curve.width();
        for sentence in rows.clone().filter_map(|row| self.table.worst_anomalies(row)) {
            answer(canvas, "is-anomaly", &sentence);
        }
        if self.table.points().any(|point| rows.clone().any(|row| point.has_findings(row))) {
            let key = tr!(
                self.table.language,
                "A ringed point has a warning or an anomaly. Select it to read them."
            );
            answer(canvas, "is-dim", key);
        }
    }

    fn legend(&self, canvas: &mut Canvas) {
        let curve = self.table.curve;
        if curve.width() == 1 {
            return;
        }
        let mut x = MARGIN;
        for row in 0..curve.width() {
            let name = curve.row_name(row, self.table.language);
            let width = SAMPLE_WIDTH + 6.0 + SMALL_FONT.width(&name);
            if x > MARGIN && x + width > self.width - MARGIN {
                x = MARGIN;
                canvas.y += LINE;
            }
            let y = canvas.y + LINE / 2.0;
            let sample = line(row, [x, x + SAMPLE_WIDTH].into_iter().map(|x| Point::new(x, y)));
            canvas.shapes.push(Shape::group(class::group(row)).with(sample));
            canvas.shapes.push(text("", x + SAMPLE_WIDTH + 6.0, y, SMALL_FONT, "start", &name));
            x += width + LINE;
        }
        canvas.y += LINE + 4.0;
    }

    fn chart(&self, canvas: &mut Canvas, figure: Figure, columns: &[Column], knees: &[KneeMark]) {
        let language = self.table.language;
        let ranges = self.table.spreads.iter().filter_map(|spread| spread.range(figure, None));
        let ends = ranges.flat_map(|range| [range.min, range.median, range.max]);
        let values = Vec::from_iter(ends.filter_map(number));
        let heading = figure.heading().as_str(language);
        let heading = match scale_of(&values) {
            Scale::Linear => heading.to_owned(),
            Scale::Logarithmic => tr!(language, "{heading}, log scale"),
        };
        canvas.paragraph("", HEADING_FONT, &heading);

        let top = canvas.y + MARGIN;
        let area = Area { left: LEFT, top, right: self.width - MARGIN, bottom: top + CHART_HEIGHT };
        let axis = fit_axis(figure, &values, area.bottom, area.top);
        let mut shapes = grid(&axis, area, &|value| figure.format(value, language));
        shapes.extend(knees.iter().map(|knee| knee.line(area.top, area.bottom)));
        for row in 0..self.table.curve.width() {
            let readings = columns.iter().map(|column| {
                let point = self.table.point(column.point);
                let reading =
                    Reading::new(point.spread(row, None, figure)?, column.x, &axis, area)?;
                let is_ringed = self.selected.is_some() && point.has_findings(row);
                Some(Reading { is_ringed, ..reading })
            });
            shapes.push(series(row, &Vec::from_iter(readings)));
        }
        canvas.shapes.push(Shape::group(ANSWER).with_all(shapes));
        canvas.y = area.bottom + MARGIN;
    }

    /// Labels each point whose label fits beside the previous one.
    fn axis_labels(&self, canvas: &mut Canvas, columns: &[Column]) {
        let curve = self.table.curve;
        let mut free_from = 0.0;
        for column in columns {
            let label = curve.value_label(column.point);
            let half = SMALL_FONT.width(&label) / 2.0;
            if column.x - half >= free_from {
                canvas
                    .shapes
                    .push(text("is-dim", column.x, canvas.y, SMALL_FONT, "middle", &label));
                free_from = column.x + half + MARGIN / 2.0;
            }
        }
        let heading = curve.variable_heading(self.table.language);
        let center = LEFT.midpoint(self.width - MARGIN);
        canvas.shapes.push(text("", center, canvas.y + LINE, SMALL_FONT, "middle", &heading));
        canvas.y += 1.5 * LINE;
    }

    /// Makes the part of the charts that is nearest to a point select it, or open its timelines.
    fn column_links(&self, columns: &[Column], top: f64, bottom: f64) -> Vec<Shape> {
        let mut links = Vec::new();
        let mut left = LEFT;
        for (index, column) in columns.iter().enumerate() {
            let next = columns.get(index + 1);
            let right = next.map_or(self.width - MARGIN, |next| column.x.midpoint(next.x));
            let area = Shape::rect("curve-column", Area { left, top, right, bottom }, 4.0);
            if self.selected.is_some() {
                links.push(area.set(Self::POINT, &column.point.to_string()));
            } else if let Some(url) = self.url {
                let link = Shape::new("a", "").set("href", &url(column.point));
                let link = link.set("tabindex", "-1").with_tooltip(&self.link_name(column.point));
                links.push(link.with(area));
            }
            left = right;
        }
        links
    }
}

impl Reading {
    /// Returns `None` if the median is `never`. A range that ends in `never` fills the chart.
    fn new(range: FigureRange, x: f64, axis: &AxisScale, area: Area) -> Option<Self> {
        let at = |value| Some(Point::new(x, axis.coordinate(number(value)?)?));
        let high = at(range.max).unwrap_or(Point::new(x, area.top));
        Some(Self { median: at(range.median)?, low: at(range.min)?, high, is_ringed: false })
    }
}

/// The horizontal lines at whole values, with their labels.
fn grid(axis: &AxisScale, area: Area, format: &dyn Fn(Value) -> String) -> Vec<Shape> {
    let mut ticks = axis.ticks();
    ticks.retain(|tick| (tick.value - tick.value.round()).abs() < 1e-6);
    ticks.dedup_by(|next, kept| kept.at - next.at < 1.3 * LINE);
    let mut shapes = Vec::new();
    for tick in ticks {
        let [from, to] = [area.left, area.right].map(|x| Point::new(x, tick.at));
        let label = format(Value::Number(tick.value.round() as u64));
        let label = label.strip_suffix(".0").unwrap_or(&label);
        shapes.push(Shape::line("client-rule", from, to));
        shapes.push(text("is-dim", area.left - 6.0, tick.at, SMALL_FONT, "end", label));
    }
    shapes
}

/// A row's medians, over a band that spans its seeds. A point without a median leaves a gap.
fn series(row: usize, readings: &[Option<Reading>]) -> Shape {
    let mut group = Shape::group(class::group(row));
    for stretch in readings.split(Option::is_none).filter(|stretch| !stretch.is_empty()) {
        let readings = || stretch.iter().flatten();
        let highs = readings().map(|reading| reading.high);
        let lows = readings().rev().map(|reading| reading.low);
        group.push(Shape::path("curve-band", &(path(highs.chain(lows)) + "Z")));
        group.push(line(row, readings().map(|reading| reading.median)));
        for reading in readings() {
            group.push(Shape::circle("curve-dot", DOT_RADIUS).at(reading.median));
            if reading.is_ringed {
                group.push(Shape::circle("curve-ring", RING_RADIUS).at(reading.median));
            }
        }
    }
    group
}

//! The picture of a comparison: each row's client lanes on one time axis, beside its figures.

use quorate_core::text::format_duration;
use quorate_core::{Tick, tr};
use quorate_diagram::{
    Area, CROWN, ClientMarkKind, Font, LaneChart, Point, Shape, TimeAxis, shortened,
};
use quorate_simulator::ClientAnomaly;

use super::canvas::{
    ANSWER, Canvas, HEADING_FONT, LINE, MARGIN, NAME_FONT, SMALL_FONT, VALUE_FONT, decorative,
    link, text,
};
use crate::{Figure, Row, RowResult, Table};

const LANE_PITCH: f64 = 18.0;
const MARK_THICKNESS: f64 = 13.0;
/// The width of a column with a median for each lane.
const MEDIAN_COLUMN: f64 = 60.0;
/// The minimum width of the last column, with the stale reads and any other failures.
const FAILURE_COLUMN_MIN: f64 = 132.0;
/// If the lanes would be narrower, a line of text replaces the last column.
const LANES_WIDTH_MIN: f64 = 300.0;
/// If they would be narrower than this, the medians are left to the table of all figures.
const LANES_WIDTH_LEGIBLE: f64 = 120.0;
/// The room for the crown before the name of the leader's region.
const CROWN_WIDTH: f64 = 16.0;
/// The distances between the labels of the time axis, in order of preference.
const TICK_SPACINGS: [f64; 3] = [56.0, 40.0, 28.0];
const PLAY_RADIUS: f64 = 12.0;
/// The most lines on which the faults are labeled.
const FAULT_LINES_MAX: usize = 3;
/// The distance of the headings' second line from the first row.
const HEADING_GAP: f64 = 10.0;
/// The width of a symbol in the legend, and the distance from its left edge to its label.
const SYMBOL_WIDTH: f64 = 16.0;
const LABEL_OFFSET: f64 = 22.0;

/// The picture of a comparison.
pub struct Timelines<'a> {
    /// The results.
    pub table: Table<'a>,
    /// The width in pixels.
    pub width: f64,
    /// The URL that opens a row's run at a time. An exported picture has none. A mark's link only
    /// names its [row](Self::MARK_ROW) and [time](Self::MARK_TIME), because a picture has up to
    /// thousands of marks, and each URL contains the whole scenario.
    #[expect(clippy::type_complexity, reason = "an alias would only hide the signature")]
    pub url: Option<&'a dyn Fn(&Row, Tick) -> Option<String>>,
    /// The browsing context in which those URLs open.
    pub target: &'a str,
}

/// How the width is divided among the regions' names, the lanes and the figures.
struct Columns {
    /// The horizontal extent of the lanes.
    left: f64,
    right: f64,
    /// The medians that each lane has beside it.
    medians: Vec<Figure>,
    has_failure_column: bool,
}

/// Draws a picture from top to bottom.
struct Painter<'a> {
    picture: &'a Timelines<'a>,
    columns: Columns,
    axis: TimeAxis,
    canvas: Canvas,
}

impl Timelines<'_> {
    /// The attribute of a mark's link that has the index of its row.
    pub const MARK_ROW: &'static str = "data-row";
    /// The attribute of a mark's link that has its time.
    pub const MARK_TIME: &'static str = "data-time";

    /// Draws the picture.
    #[must_use]
    pub fn shape(&self) -> Shape {
        self.draw().into_root()
    }

    pub(super) fn draw(&self) -> Canvas {
        let mut painter = Painter::new(self);
        painter.header();
        (0..self.table.results.len()).for_each(|row| painter.row(row));
        painter.legend();
        painter.canvas
    }
}

fn crown(center: Point) -> Shape {
    Shape::group("")
        .with(Shape::path("client-leader", CROWN).set("transform", "scale(0.65)"))
        .at(center)
}

impl Columns {
    fn fit(table: &Table<'_>, width: f64) -> Self {
        let regions = table.comparison.rows.iter().flat_map(Row::regions);
        let widest = regions.map(|region| SMALL_FONT.width(&region.name)).fold(0.0, f64::max);
        let left = MARGIN + CROWN_WIDTH + widest + MARGIN / 2.0;

        let room = (width - MARGIN - left - LANES_WIDTH_LEGIBLE).max(0.0);
        let mut medians = vec![Figure::WriteP50, Figure::ReadP50];
        medians.retain(|figure| table.has_requests_for(*figure));
        medians.truncate((room / MEDIAN_COLUMN) as usize);
        let before_medians = width - MARGIN - MEDIAN_COLUMN * medians.len() as f64;

        let failures = Vec::from_iter((0..table.results.len()).flat_map(|row| table.failures(row)));
        let has_failures = table.has_requests_for(Figure::StaleReads) || !failures.is_empty();
        let widths = failures.iter().map(|(_, failure)| SMALL_FONT.width(failure) + MARGIN / 2.0);
        let before_failures = before_medians - widths.fold(FAILURE_COLUMN_MIN, f64::max);
        let has_failure_column = has_failures && before_failures - left >= LANES_WIDTH_MIN;
        let right = if has_failure_column { before_failures } else { before_medians };
        Self { left, right: right.max(left + MARK_THICKNESS), medians, has_failure_column }
    }
}

/// The times of the first and the last request or fault.
fn time_range(results: &[RowResult]) -> (Tick, Tick) {
    let marks = || results.iter().flat_map(|result| result.lanes.marks());
    let faults = || results.iter().flat_map(|result| &result.faults).map(|fault| fault.time);
    let from = marks().map(|mark| mark.operation.arrived).chain(faults()).min().unwrap_or(0);
    let to = marks().map(|mark| mark.until).chain(faults()).max().unwrap_or(0);
    (from, to.max(from + 1))
}

impl<'a> Painter<'a> {
    fn new(picture: &'a Timelines<'a>) -> Self {
        let columns = Columns::fit(&picture.table, picture.width);
        // The symbol of the last mark is centered on its time.
        let extent = columns.left..columns.right - MARK_THICKNESS / 2.0;
        let axis = TimeAxis::linear(time_range(picture.table.results), extent);
        Self { picture, columns, axis, canvas: Canvas::new(picture.width) }
    }

    /// A chart whose first lane begins at the current height.
    fn chart(&self, lanes: usize) -> LaneChart {
        let bottom = self.canvas.y + LANE_PITCH * lanes as f64;
        let bounds =
            Area { left: self.columns.left, top: self.canvas.y, right: self.columns.right, bottom };
        LaneChart::horizontal(
            self.axis.clone(),
            bounds,
            self.canvas.y + LANE_PITCH / 2.0,
            LANE_PITCH,
        )
    }

    fn median_right(&self, column: usize) -> f64 {
        self.columns.right + MEDIAN_COLUMN * (column + 1) as f64
    }

    /// The times to label. A scale needs two, even in a narrow embed.
    fn ticks(&self) -> Vec<(Tick, f64)> {
        let mut ticks = Vec::new();
        for spacing in TICK_SPACINGS {
            ticks = self.axis.ticks(spacing);
            ticks.retain(|(_, x)| *x < self.columns.right - MARGIN / 2.0);
            if ticks.len() > 1 {
                break;
            }
        }
        ticks
    }

    fn header(&mut self) {
        let mut shapes = vec![self.fault_labels()];
        let axis_only = self.chart(0);
        shapes.extend(self.ticks().into_iter().map(|tick| axis_only.tick_label(tick)));
        self.canvas.y += LINE + 2.0;
        shapes.extend(self.column_headings());
        self.canvas.shapes.push(decorative(shapes));
    }

    /// All rows run the same schedule, but one that stopped early has only the first faults.
    fn fault_labels(&mut self) -> Shape {
        let of_rows = self.picture.table.results.iter().map(|result| &result.faults);
        let faults = of_rows.max_by_key(|faults| faults.len()).into_iter().flatten();
        let events = Vec::from_iter(faults.map(|fault| (fault.time, fault.action.clone())));
        let (labels, lines_used) = self.chart(FAULT_LINES_MAX).events(0..FAULT_LINES_MAX, &events);
        self.canvas.y += LANE_PITCH * lines_used.max(1) as f64;
        Shape::group("client-faults").with_all(labels)
    }

    /// Two lines that end just above the current height.
    fn column_headings(&self) -> Vec<Shape> {
        let table = self.picture.table;
        let language = table.language;
        let lower = self.canvas.y - HEADING_GAP;
        let upper = lower - LINE;
        let mut shapes = Vec::new();
        for (column, figure) in self.columns.medians.iter().enumerate() {
            let kind = if *figure == Figure::WriteP50 {
                tr!(language, "Write" as column)
            } else {
                tr!(language, "Read" as column)
            };
            let x = self.median_right(column);
            let median = tr!(language, "median" as column);
            shapes.push(text("", x, upper, HEADING_FONT, "end", kind));
            shapes.push(text("is-dim", x, lower, SMALL_FONT, "end", median));
        }
        if self.columns.has_failure_column && table.has_requests_for(Figure::StaleReads) {
            let heading = Figure::StaleReads.heading().as_str(language);
            shapes.push(text("", self.picture.width - MARGIN, upper, HEADING_FONT, "end", heading));
        }
        shapes
    }

    /// Makes a shape open a row's run.
    fn link(&self, row: usize, time: Tick, name: &str, shape: Shape) -> Shape {
        let row = &self.picture.table.comparison.rows[row];
        let Some(url) = self.picture.url.and_then(|url| url(row, time)) else { return shape };
        link(&url, name, shape).set("target", self.picture.target)
    }

    /// A mark is no tab stop, because a row has dozens.
    fn mark_link(&self, row: usize, time: Tick, shape: Shape) -> Shape {
        if self.picture.url.is_none() {
            return shape;
        }
        Shape::new("a", "")
            .set(Timelines::MARK_ROW, &row.to_string())
            .set(Timelines::MARK_TIME, &time.to_string())
            .set("tabindex", "-1")
            .set("target", self.picture.target)
            .with(shape)
    }

    fn row(&mut self, index: usize) {
        let table = self.picture.table;
        let result = &table.results[index];
        let top = self.canvas.y;
        let behind = self.canvas.shapes.len();
        self.canvas.rule();
        self.title(index);

        let answer_from = self.canvas.shapes.len();
        if let Some(work) = table.work_done(index) {
            self.canvas.paragraph("", SMALL_FONT, &work);
        }
        for warning in table.warnings(index) {
            self.canvas.paragraph("is-anomaly", SMALL_FONT, &warning);
        }
        if !self.columns.has_failure_column {
            self.failure_line(index);
        }
        self.canvas.shapes.push(self.medians(index));
        let mut height = LANE_PITCH * result.lanes.0.len() as f64;
        if self.columns.has_failure_column {
            height = height.max(self.failure_column(index));
        }
        let answer = Shape::group(ANSWER).with_all(self.canvas.shapes.split_off(answer_from));

        self.canvas.shapes.extend([self.lanes(index, result), self.curtain(result), answer]);
        self.canvas.y += height + 6.0;
        self.canvas.shapes.insert(behind, self.fault_bands(result, top));
    }

    /// Covers a row's lanes from its first fault on. Only a slide shows it, until the prediction.
    fn curtain(&self, result: &RowResult) -> Shape {
        let Some(fault) = result.faults.first().filter(|_| self.picture.url.is_some()) else {
            return Shape::group("");
        };
        let left = self.axis.position(fault.time).max(self.columns.left);
        let bottom = self.canvas.y + LANE_PITCH * result.lanes.0.len() as f64;
        let area =
            Area { left, top: self.canvas.y, right: self.columns.right + MARGIN / 2.0, bottom };
        let question = LaneChart::text("is-dim", area.center(), NAME_FONT, "?");
        decorative([Shape::rect("", area, 2.0), question]).set("class", "client-curtain")
    }

    /// Shades the periods of a row's faults, from `top` to the current height.
    fn fault_bands(&self, result: &RowResult, top: f64) -> Shape {
        let bands = result.disturbed.iter().filter_map(|period| {
            let [left, right] = [period.start, period.end]
                .map(|time| self.axis.position(time).clamp(self.columns.left, self.columns.right));
            let area = Area { left, top, right: right.max(left + 2.0), bottom: self.canvas.y };
            (left < self.columns.right && right > self.columns.left)
                .then(|| Shape::rect("client-disturbed", area, 0.0))
        });
        decorative(bands)
    }

    /// The medians of each lane.
    fn medians(&self, row: usize) -> Shape {
        let table = self.picture.table;
        let mut shapes = Vec::new();
        for region in 0..table.results[row].regions.len() {
            let y = self.canvas.y + LANE_PITCH * (region as f64 + 0.5);
            for (column, figure) in self.columns.medians.iter().enumerate() {
                let cell = table.cell(row, Some(region), *figure);
                let value = shortened(VALUE_FONT, cell.value, MEDIAN_COLUMN - 2.0);
                let class = if cell.is_anomaly { "is-anomaly" } else { "" };
                shapes.push(text(class, self.median_right(column), y, VALUE_FONT, "end", &value));
            }
        }
        decorative(shapes)
    }

    /// The stale reads, with any other failures below them. Returns the height.
    fn failure_column(&mut self, row: usize) -> f64 {
        let table = self.picture.table;
        let x = self.picture.width - MARGIN;
        let mut height = 0.0;
        if table.has_requests_for(Figure::StaleReads) {
            let cell = table.cell(row, None, Figure::StaleReads);
            let font = Font { is_bold: cell.is_anomaly, ..VALUE_FONT };
            let class = if cell.is_anomaly { "is-anomaly" } else { "is-dim" };
            let shape = text(class, x, self.canvas.y + LANE_PITCH / 2.0, font, "end", &cell.value);
            self.canvas.shapes.push(self.figure_link(row, Figure::StaleReads, &cell.value, shape));
            height += LANE_PITCH;
        }
        for (figure, failure) in table.failures(row) {
            let shape = text(
                "is-anomaly",
                x,
                self.canvas.y + height + LANE_PITCH / 2.0,
                SMALL_FONT,
                "end",
                &failure,
            );
            self.canvas.shapes.push(self.figure_link(row, figure, &failure, shape));
            height += LANE_PITCH;
        }
        height
    }

    /// The row's name, its play button, and its details.
    fn title(&mut self, index: usize) {
        let Table { comparison, results, language, .. } = self.picture.table;
        let (row, y) = (&comparison.rows[index], self.canvas.y + PLAY_RADIUS);
        let room = self.picture.width - 2.0 * MARGIN;
        let name = shortened(NAME_FONT, row.name(language), room - 3.0 * PLAY_RADIUS);
        let mut x = MARGIN + NAME_FONT.width(&name) + 8.0;
        let mut title = Shape::group("").with(text("", MARGIN, y, NAME_FONT, "start", &name));
        if self.picture.url.is_some() {
            let button = Shape::group("client-play").with(Shape::circle("", PLAY_RADIUS));
            title.push(
                button.with(Shape::path("", "M-3 -5 5 0 -3 5Z")).at(Point::new(x + PLAY_RADIUS, y)),
            );
            // The gap before the button belongs to the link too.
            let right = x + 2.0 * PLAY_RADIUS;
            let area = Area { left: MARGIN, top: y - PLAY_RADIUS, right, bottom: y + PLAY_RADIUS };
            title.push(Shape::rect("curve-column", area, 4.0));
            x = right + 8.0;
        }
        let first = results[index].lanes.marks().map(|mark| mark.operation.arrived).min();
        let label = tr!(language, "Open the run of {name}", name = row.name(language));
        self.canvas.shapes.push(self.link(index, first.unwrap_or(0), &label, title));
        self.canvas.y += 2.0 * PLAY_RADIUS;

        let mut details = self.picture.table.details(index);
        for fault in results[index].faults.iter().filter(|fault| fault.is_substitute) {
            details += &format!(" · {}", fault.describe(language));
        }
        if x + SMALL_FONT.width(&details) <= MARGIN + room {
            self.canvas.shapes.push(text("is-dim", x, y + 1.0, SMALL_FONT, "start", &details));
        } else {
            self.canvas.paragraph("is-dim", SMALL_FONT, &details);
        }
    }

    /// The stale reads and other failures, on a screen without room for their column.
    fn failure_line(&mut self, row: usize) {
        let table = self.picture.table;
        let mut failures = table.failures(row);
        if let count @ 1.. = table.results[row].report.stale_reads.len() as u64
            && let Some(stale) = Figure::StaleReads.failure(count, table.language)
        {
            failures.insert(0, (Figure::StaleReads, stale));
        }
        if failures.is_empty() {
            return;
        }
        let mut x = MARGIN;
        for (figure, failure) in failures {
            let width = HEADING_FONT.width(&failure);
            if x > MARGIN && x + width > self.picture.width - MARGIN {
                x = MARGIN;
                self.canvas.y += 2.0 * PLAY_RADIUS;
            }
            let shape = text("is-anomaly", x, self.canvas.y + 9.0, HEADING_FONT, "start", &failure);
            self.canvas.shapes.push(self.figure_link(row, figure, &failure, shape));
            x += width + MARGIN;
        }
        self.canvas.y += LINE + 4.0;
    }

    /// Links an anomaly to the operation that shows it. The link's name contains `value`, the
    /// shape's text, so that speech input can address it.
    fn figure_link(&self, row: usize, figure: Figure, value: &str, shape: Shape) -> Shape {
        let Table { comparison, results, language, .. } = self.picture.table;
        let anomaly = results[row].anomalies.iter().find(|anomaly| figure.shows(anomaly));
        let time = anomaly.and_then(ClientAnomaly::time);
        let Some(time) = time else { return decorative([shape]) };
        let name = tr!(
            language,
            "{name}, {figure}: {value}. Open the run at {time}",
            name = comparison.rows[row].name(language),
            figure = figure.heading().as_str(language),
            time = format_duration(time)
        );
        self.link(row, time, &name, shape)
    }

    fn lanes(&self, index: usize, result: &RowResult) -> Shape {
        let chart = self.chart(result.lanes.0.len());
        let mut shapes = Vec::new();
        let row = &self.picture.table.comparison.rows[index];
        let sites = row.sites();
        let leader_site = result.leader().and_then(|leader| sites.site_of(leader));
        for (lane, region) in row.regions().iter().enumerate() {
            // Without a track, the random gaps between requests would look like outages.
            shapes.push(Shape::rect(
                "client-track",
                chart.span(lane, self.columns.left..self.columns.right, MARK_THICKNESS),
                2.0,
            ));
            let end = Point::new(self.columns.left - MARGIN / 2.0, chart.point(lane, 0).y);
            shapes.push(text("is-dim", end.x, end.y, SMALL_FONT, "end", &region.name));
            if leader_site == Some(&region.name) {
                let x = end.x - SMALL_FONT.width(&region.name) - CROWN_WIDTH / 2.0 - 1.0;
                shapes.push(crown(Point::new(x, end.y)));
            }
        }
        let language = self.picture.table.language;
        shapes.extend(result.lanes.shapes(&chart, MARK_THICKNESS, &|mark, shape| {
            self.mark_link(index, mark.until, shape.with_tooltip(&mark.text(language)))
        }));
        decorative(shapes)
    }

    /// The symbol and the label of everything that occurs in the lanes.
    fn legend_entries(&self) -> Vec<(Shape, &'static str)> {
        let Table { comparison, results, language, .. } = self.picture.table;
        let mut entries = Vec::new();
        for kind in ClientMarkKind::ALL {
            if results.iter().any(|result| result.lanes.marks().any(|mark| mark.kind == kind)) {
                entries.push((kind.symbol(), kind.label().as_str(language)));
            }
        }
        let mut rows = comparison.rows.iter().zip(results);
        if rows.any(|(row, result)| {
            result.leader().is_some_and(|node| row.sites().site_of(node).is_some())
        }) {
            entries.push((
                crown(Point::new(SYMBOL_WIDTH / 2.0, 0.0)),
                tr!(language, "leader at the start"),
            ));
        }
        if results.iter().any(|result| !result.disturbed.is_empty()) {
            let half = MARK_THICKNESS / 2.0;
            let area = Area { left: 0.0, top: -half, right: SYMBOL_WIDTH, bottom: half };
            let band = Shape::rect("client-disturbed", area, 0.0);
            entries.push((band, tr!(language, "during a fault")));
        }
        entries
    }

    fn legend(&mut self) {
        const LINE_CENTER: f64 = 11.0;
        self.canvas.rule();
        let mut x = MARGIN;
        let mut shapes = Vec::new();
        for (symbol, label) in self.legend_entries() {
            let width = LABEL_OFFSET + SMALL_FONT.width(label);
            if x > MARGIN && x + width > self.picture.width - MARGIN {
                x = MARGIN;
                self.canvas.y += LINE + 2.0;
            }
            let label = text("is-dim", LABEL_OFFSET, 0.0, SMALL_FONT, "start", label);
            let entry = Shape::group("").with(symbol).with(label);
            shapes.push(entry.at(Point::new(x, self.canvas.y + LINE_CENTER)));
            x += width + MARGIN;
        }
        self.canvas.shapes.push(decorative(shapes));
        self.canvas.y += LINE + 4.0;
    }
}

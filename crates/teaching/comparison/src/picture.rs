//! The picture of a comparison: each row's client lanes on one time axis, beside its figures.

use quorate_core::text::format_duration;
use quorate_core::{Tick, tr};
use quorate_diagram::{
    Area, CROWN, ClientMarkKind, Font, LaneChart, Point, Shape, Size, TimeAxis, shortened, wrap,
};
use quorate_simulator::ClientAnomaly;

use crate::{Figure, Row, RowResult, Table, model_limits, summary};

const MARGIN: f64 = 12.0;
const LINE: f64 = 16.0;
const LANE_PITCH: f64 = 18.0;
const MARK_THICKNESS: f64 = 13.0;
/// The width of a column with a median for each lane.
const MEDIAN_COLUMN: f64 = 60.0;
/// The width of the last column, with the stale reads and any other failures.
const FAILURE_COLUMN: f64 = 132.0;
/// If the lanes would be narrower, a line of text replaces the last column.
const LANES_WIDTH_MIN: f64 = 300.0;
/// The room for the crown before the name of the leader's region.
const CROWN_WIDTH: f64 = 16.0;
const TICK_SPACING: f64 = 56.0;
const PLAY_RADIUS: f64 = 12.0;

const SUMMARY_FONT: Font = Font::regular(17.0);
const NAME_FONT: Font = Font::bold(15.0);
const VALUE_FONT: Font = Font::regular(13.0);
const SMALL_FONT: Font = Font::regular(12.0);
const HEADING_FONT: Font = Font::bold(12.0);

/// The picture of a comparison.
pub struct Picture<'a> {
    /// The results.
    pub table: Table<'a>,
    /// The width in pixels.
    pub width: f64,
    /// The URL that opens a row's run at a time. Without it, the picture is for export, and also
    /// contains the summary, the conditions and the model's limits.
    #[expect(clippy::type_complexity, reason = "an alias would only hide the signature")]
    pub url: Option<&'a dyn Fn(&Row, Tick) -> Option<String>>,
    /// The browsing context in which those URLs open.
    pub target: &'a str,
}

/// Draws a picture from top to bottom.
struct Painter<'a> {
    picture: &'a Picture<'a>,
    /// The medians that each lane has beside it.
    medians: Vec<Figure>,
    has_failure_column: bool,
    axis: TimeAxis,
    /// The horizontal extent of the lanes.
    left: f64,
    right: f64,
    y: f64,
    shapes: Vec<Shape>,
}

impl Picture<'_> {
    /// Draws the picture.
    #[must_use]
    pub fn shape(&self) -> Shape {
        let table = &self.table;
        let mut painter = Painter::new(self);
        if self.url.is_none() {
            let title = table.comparison.scenario().title.as_deref();
            painter.paragraph("", NAME_FONT, title.unwrap_or_default());
            painter.paragraph("", SUMMARY_FONT, &summary(table));
        }
        painter.header();
        (0..table.results.len()).for_each(|row| painter.row(row));
        painter.legend();
        if self.url.is_none() {
            // The picture shows one seed, and no ranges.
            let conditions = Table { spreads: &[], ..*table }.conditions();
            painter.paragraph("is-dim", SMALL_FONT, &conditions);
            painter.paragraph("is-dim", SMALL_FONT, model_limits(table.language));
        }
        let size = Size::new(self.width, painter.y + MARGIN / 2.0);
        // An SVG is a document of its own by default, and Orca skips the link that enters one.
        Shape::root("client-lanes", size).set("role", "group").with_all(painter.shapes)
    }
}

fn text(class: &str, x: f64, y: f64, font: Font, anchor: &str, text: &str) -> Shape {
    LaneChart::text(class, Point::new(x, y), font, text).set("text-anchor", anchor)
}

fn crown(center: Point) -> Shape {
    Shape::group("")
        .with(Shape::path("client-leader", CROWN).set("transform", "scale(0.65)"))
        .at(center)
}

/// Keeps a part that the table of all figures repeats from being read twice.
fn decorative(shapes: impl IntoIterator<Item = Shape>) -> Shape {
    Shape::group("").set("aria-hidden", "true").with_all(shapes)
}

impl<'a> Painter<'a> {
    fn new(picture: &'a Picture<'a>) -> Self {
        let table = picture.table;
        let regions = table.comparison.rows.iter().flat_map(Row::regions);
        let widest = regions.map(|region| SMALL_FONT.width(&region.name)).fold(0.0, f64::max);
        let left = 1.5 * MARGIN + CROWN_WIDTH + widest;

        let mut medians = vec![Figure::WriteP50, Figure::ReadP50];
        medians.retain(|figure| table.has_requests_for(*figure));
        let mut right = picture.width - MARGIN - MEDIAN_COLUMN * medians.len() as f64;
        let has_failures = table.has_requests_for(Figure::StaleReads)
            || (0..table.results.len()).any(|row| !table.failures(row).is_empty());
        let has_failure_column = has_failures && right - FAILURE_COLUMN - left >= LANES_WIDTH_MIN;
        if has_failure_column {
            right -= FAILURE_COLUMN;
        }
        right = right.max(left + MARK_THICKNESS);

        let marks = || table.results.iter().flat_map(|result| result.lanes.marks());
        let faults =
            || table.results.iter().flat_map(|result| &result.faults).map(|fault| fault.time);
        let from = marks().map(|mark| mark.operation.arrived).chain(faults()).min().unwrap_or(0);
        let to = marks().map(|mark| mark.until).chain(faults()).max().unwrap_or(0);
        let axis = TimeAxis::linear((from, to.max(from + 1)), left..right - MARK_THICKNESS / 2.0);
        Self {
            picture,
            medians,
            has_failure_column,
            axis,
            left,
            right,
            y: MARGIN / 2.0,
            shapes: Vec::new(),
        }
    }

    /// A chart whose first lane begins at the current height.
    fn chart(&self, lanes: usize) -> LaneChart {
        let bottom = self.y + LANE_PITCH * lanes as f64;
        let bounds = Area { left: self.left, top: self.y, right: self.right, bottom };
        LaneChart::horizontal(self.axis.clone(), bounds, self.y + LANE_PITCH / 2.0, LANE_PITCH)
    }

    fn median_right(&self, column: usize) -> f64 {
        self.right + MEDIAN_COLUMN * (column + 1) as f64
    }

    fn paragraph(&mut self, class: &str, font: Font, content: &str) {
        let height = font.size + 5.0;
        for line in wrap(font, content, self.picture.width - 2.0 * MARGIN) {
            self.shapes.push(text(class, MARGIN, self.y + height / 2.0, font, "start", line));
            self.y += height;
        }
    }

    fn rule(&mut self) {
        let [from, to] = [0.0, self.picture.width].map(|x| Point::new(x, self.y));
        self.shapes.push(Shape::line("client-rule", from, to));
        self.y += 3.0;
    }

    /// The faults, the times, and the headings of the columns.
    fn header(&mut self) {
        let Table { results, language, .. } = self.picture.table;
        let faults = results.iter().map(|result| &result.faults).max_by_key(|faults| faults.len());
        let faults = faults.into_iter().flatten().map(|fault| (fault.time, fault.action.clone()));
        let (faults, lanes) = self.chart(3).events(0..3, &Vec::from_iter(faults));
        let mut shapes = vec![Shape::group("client-faults").with_all(faults)];
        self.y += LANE_PITCH * lanes.max(1) as f64;
        let chart = self.chart(0);
        let is_inside = |(_, x): &(Tick, f64)| *x < self.right - MARGIN;
        let ticks = self.axis.ticks(TICK_SPACING).into_iter().filter(is_inside);
        shapes.extend(ticks.map(|tick| chart.tick_label(tick)));
        self.y += LINE + 2.0;

        let upper = self.y - 10.0 - LINE;
        for (column, figure) in self.medians.iter().enumerate() {
            let kind = match figure {
                Figure::WriteP50 => tr!(language, "Write" as column),
                _ => tr!(language, "Read" as column),
            };
            let x = self.median_right(column);
            shapes.push(text("", x, upper, HEADING_FONT, "end", kind));
            shapes.push(text(
                "is-dim",
                x,
                upper + LINE,
                SMALL_FONT,
                "end",
                tr!(language, "median" as column),
            ));
        }
        if self.has_failure_column && self.picture.table.has_requests_for(Figure::StaleReads) {
            let heading = Figure::StaleReads.heading().as_str(language);
            shapes.push(text("", self.picture.width - MARGIN, upper, HEADING_FONT, "end", heading));
        }
        self.shapes.push(decorative(shapes));
    }

    /// Makes a shape open a row's run. Only a link with a name is a tab stop, because a row has
    /// dozens of marks.
    fn link(&self, row: usize, time: Tick, name: Option<&str>, shape: Shape) -> Shape {
        let row = &self.picture.table.comparison.rows[row];
        let Some(url) = self.picture.url.and_then(|url| url(row, time)) else { return shape };
        let link =
            Shape::new("a", "").set("href", &url).set("target", self.picture.target).with(shape);
        match name {
            Some(name) => link.set("aria-label", name).with_tooltip(name),
            None => link.set("tabindex", "-1"),
        }
    }

    fn row(&mut self, index: usize) {
        let table = self.picture.table;
        let result = &table.results[index];
        let top = self.y;
        let behind = self.shapes.len();
        self.rule();
        self.title(index);
        for warning in table.warnings(index) {
            self.paragraph("is-anomaly", SMALL_FONT, &warning);
        }
        if !self.has_failure_column {
            self.failure_line(index);
        }
        self.shapes.push(self.lanes(index, result));
        self.shapes.push(self.medians(index));

        let mut height = LANE_PITCH * result.lanes.0.len() as f64;
        if self.has_failure_column {
            height = height.max(self.failure_column(index));
        }
        self.y += height + 6.0;
        self.shapes.insert(behind, self.fault_bands(result, top));
    }

    /// Shades the periods of a row's faults, from `top` to the current height.
    fn fault_bands(&self, result: &RowResult, top: f64) -> Shape {
        let bands = result.disturbed.iter().filter_map(|period| {
            let [left, right] = [period.start, period.end]
                .map(|time| self.axis.position(time).clamp(self.left, self.right));
            let area = Area { left, top, right: right.max(left + 2.0), bottom: self.y };
            (left < self.right && right > self.left)
                .then(|| Shape::rect("client-disturbed", area, 0.0))
        });
        decorative(bands)
    }

    /// The medians of each lane.
    fn medians(&self, row: usize) -> Shape {
        let table = self.picture.table;
        let mut shapes = Vec::new();
        for region in 0..table.results[row].regions.len() {
            let y = self.y + LANE_PITCH * (region as f64 + 0.5);
            for (column, figure) in self.medians.iter().enumerate() {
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
            let shape = text(class, x, self.y + LANE_PITCH / 2.0, font, "end", &cell.value);
            self.shapes.push(self.figure_link(row, Figure::StaleReads, &cell.value, shape));
            height += LANE_PITCH;
        }
        for (figure, failure) in table.failures(row) {
            let shape = text(
                "is-anomaly",
                x,
                self.y + height + LANE_PITCH / 2.0,
                SMALL_FONT,
                "end",
                &failure,
            );
            self.shapes.push(self.figure_link(row, figure, &failure, shape));
            height += LANE_PITCH;
        }
        height
    }

    /// The row's name, its play button, and its details.
    fn title(&mut self, index: usize) {
        let Table { comparison, results, language, .. } = self.picture.table;
        let (row, y) = (&comparison.rows[index], self.y + PLAY_RADIUS);
        let room = self.picture.width - 2.0 * MARGIN;
        let name = shortened(NAME_FONT, row.name(language), room - 3.0 * PLAY_RADIUS);
        let mut x = MARGIN + NAME_FONT.width(&name) + 8.0;
        let mut title = Shape::group("").with(text("", MARGIN, y, NAME_FONT, "start", &name));
        if self.picture.url.is_some() {
            let button = Shape::group("client-play").with(Shape::circle("", PLAY_RADIUS));
            title.push(
                button.with(Shape::path("", "M-3 -5 5 0 -3 5Z")).at(Point::new(x + PLAY_RADIUS, y)),
            );
            x += 2.0 * PLAY_RADIUS + 8.0;
        }
        let first = results[index].lanes.marks().map(|mark| mark.operation.arrived).min();
        let label = tr!(language, "Open the run of {name}", name = row.name(language));
        self.shapes.push(self.link(index, first.unwrap_or(0), Some(&label), title));
        self.y += 2.0 * PLAY_RADIUS;

        let mut details = self.picture.table.details(index);
        for fault in results[index].faults.iter().filter(|fault| fault.is_substitute) {
            details += &format!(" · {}", fault.describe(language));
        }
        if x + SMALL_FONT.width(&details) <= MARGIN + room {
            self.shapes.push(text("is-dim", x, y + 1.0, SMALL_FONT, "start", &details));
        } else {
            self.paragraph("is-dim", SMALL_FONT, &details);
        }
    }

    /// The stale reads and other failures, on a screen without room for their column.
    fn failure_line(&mut self, row: usize) {
        let table = self.picture.table;
        let mut failures = table.failures(row);
        if let count @ 1.. = table.results[row].report.stale_reads.len() {
            let stale = tr!(table.language, "{count} stale read" | "{count} stale reads");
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
                self.y += 2.0 * PLAY_RADIUS;
            }
            let shape = text("is-anomaly", x, self.y + 9.0, HEADING_FONT, "start", &failure);
            self.shapes.push(self.figure_link(row, figure, &failure, shape));
            x += width + MARGIN;
        }
        self.y += LINE + 4.0;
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
        self.link(row, time, Some(&name), shape)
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
                chart.span(lane, self.left..self.right, MARK_THICKNESS),
                2.0,
            ));
            let end = Point::new(self.left - MARGIN / 2.0, chart.point(lane, 0).y);
            shapes.push(text("is-dim", end.x, end.y, SMALL_FONT, "end", &region.name));
            if leader_site == Some(&region.name) {
                let x = end.x - SMALL_FONT.width(&region.name) - CROWN_WIDTH / 2.0 - 1.0;
                shapes.push(crown(Point::new(x, end.y)));
            }
        }
        let language = self.picture.table.language;
        shapes.extend(result.lanes.shapes(&chart, MARK_THICKNESS, &|mark, shape| {
            self.link(index, mark.until, None, shape.with_tooltip(&mark.text(language)))
        }));
        decorative(shapes)
    }

    /// Explains the marks that occur.
    fn legend(&mut self) {
        let Table { comparison, results, language, .. } = self.picture.table;
        let area = |bottom: f64| Area { left: 0.0, top: -bottom, right: 16.0, bottom };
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
            entries.push((crown(Point::new(8.0, 0.0)), tr!(language, "leader at the start")));
        }
        if results.iter().any(|result| !result.disturbed.is_empty()) {
            let band = Shape::rect("client-disturbed", area(MARK_THICKNESS / 2.0), 0.0);
            entries.push((band, tr!(language, "during a fault")));
        }

        self.rule();
        let (mut x, mut shapes) = (MARGIN, Vec::new());
        for (symbol, label) in entries {
            let width = 22.0 + SMALL_FONT.width(label);
            if x > MARGIN && x + width > self.picture.width - MARGIN {
                (x, self.y) = (MARGIN, self.y + LINE + 2.0);
            }
            let entry = Shape::group("")
                .with(symbol)
                .with(text("is-dim", 22.0, 0.0, SMALL_FONT, "start", label));
            shapes.push(entry.at(Point::new(x, self.y + 11.0)));
            x += width + MARGIN;
        }
        self.shapes.push(decorative(shapes));
        self.y += LINE + 4.0;
    }
}

//! A timeline of the operations in a history file. Each process has a row, and each operation is a
//! bar from its invocation to its response.
//!
//! As in the [history diagram](crate::HistoryDiagram), the axis shows order rather than duration.
//! Two bars overlap exactly when their operations are concurrent. Each bar is wide enough for its
//! text.

use quorate_core::{Language, Phrase, phrase, tr};
use quorate_history_checker::diagnose::{Failure, Role, WindowEntry};
use quorate_history_checker::read::ParsedHistory;

use crate::graphics::font::Font;
use crate::graphics::geometry::{Area, Point, Size};
use crate::graphics::shape::Shape;
use crate::graphics::text::{join_phrases, truncated, wrap};
use crate::lanes::badge::badge;
use crate::lanes::{Interval, LaneChart, TimeAxis};

const CLASS: &str = "history timeline";
const MARGIN: f64 = 12.0;
const ROW_HEIGHT: f64 = 50.0;
const BAR_HEIGHT: f64 = 36.0;
/// The minimum distance between consecutive invocations and responses.
const EVENT_SPACING_MIN: f64 = 14.0;
/// The space between the edge of a bar and its text.
const PADDING: f64 = 8.0;
/// The extra width that prevents a bar's corner badge from covering its text.
const BADGE_CLEARANCE: f64 = 10.0;
const SWATCH: Size = Size::new(16.0, 12.0);
const LEGEND_LINE_HEIGHT: f64 = 20.0;
const CALL_CHARACTERS_MAX: usize = 36;
const CALL_FONT: Font = Font::bold(12.0);
const CAPTION_FONT: Font = Font::regular(13.0);
/// The minimum width of an exported picture, which its caption needs.
const CAPTION_WIDTH: f64 = 560.0;
const SMALL_FONT: Font = Font::regular(11.0);

/// One operation of an [`OperationTimeline`].
#[derive(Clone, PartialEq, Eq, Debug)]
struct TimelineOperation {
    /// The process name, which is used as the row label.
    process: String,
    /// The call and its result.
    call: String,
    /// The operation's location in the history file, such as "line 12".
    location: String,
    /// The logical time of the invocation.
    invoked: u64,
    /// The logical time of the response, or `None` if there was none.
    returned: Option<u64>,
    /// The operation's role in the violation.
    role: Role,
    /// The operation's 1-based position in a valid order.
    rank: Option<usize>,
}

impl TimelineOperation {
    fn label(&self) -> String {
        truncated(&self.call, CALL_CHARACTERS_MAX)
    }

    fn width_min(&self) -> f64 {
        let call = CALL_FONT.width(&self.label()) + BADGE_CLEARANCE;
        call.max(SMALL_FONT.width(&self.location)) + 2.0 * PADDING
    }
}

/// A laid-out timeline.
#[derive(Clone, PartialEq, Debug)]
pub struct OperationTimeline {
    /// Each operation and its bar.
    bars: Vec<(TimelineOperation, Area)>,
    /// The paragraphs above the exported picture.
    pub caption: Vec<String>,
    /// The process name for each row. A process with overlapping operations has several rows.
    rows: Vec<String>,
    chart: LaneChart,
}

impl OperationTimeline {
    /// Lays out the operations near a violation, under its explanation.
    #[must_use]
    pub fn of_failure(failure: &Failure, history: &ParsedHistory, language: Language) -> Self {
        let caption = failure.caption(history, language);
        Self { caption, ..Self::new(failure.window(history), history, language) }
    }

    /// Lays out an excerpt of a history, which must be in invocation order.
    #[must_use]
    pub fn new(entries: Vec<WindowEntry>, history: &ParsedHistory, language: Language) -> Self {
        let operation = |WindowEntry { operation, role, rank }| TimelineOperation {
            process: format!("{} {}", history.process_noun(language), operation.process_label()),
            call: operation.call_label(),
            location: operation.location(language),
            invoked: operation.invoked,
            returned: operation.returned,
            role,
            rank,
        };
        Self::lay_out(entries.into_iter().map(operation).collect())
    }

    fn lay_out(operations: Vec<TimelineOperation>) -> Self {
        let names = operations.iter().map(|operation| Font::LABEL_BOLD.width(&operation.process));
        let left = names.fold(0.0, f64::max) + 2.0 * MARGIN;
        let (axis, extents, right) =
            TimeAxis::ordered(&intervals(&operations), left, EVENT_SPACING_MIN);
        let bounds = Area { left: left - MARGIN / 2.0, top: MARGIN, right, bottom: MARGIN };
        let mut chart = LaneChart::horizontal(axis, bounds, MARGIN + ROW_HEIGHT / 2.0, ROW_HEIGHT);
        // Each row stores its process name and the right edge of its last bar.
        let mut rows: Vec<(String, f64)> = Vec::new();
        let mut bars = Vec::with_capacity(operations.len());
        for (operation, extent) in operations.into_iter().zip(extents) {
            let is_free = |row: &(String, f64)| row.0 == operation.process && row.1 < extent.start;
            let row = rows.iter().position(is_free).unwrap_or_else(|| {
                rows.push((operation.process.clone(), 0.0));
                rows.len() - 1
            });
            rows[row].1 = extent.end;
            bars.push((operation, chart.span(row, extent, BAR_HEIGHT)));
        }
        chart.bounds.bottom += ROW_HEIGHT * rows.len() as f64;
        let rows = rows.into_iter().map(|(process, _)| process).collect();
        Self { bars, caption: Vec::new(), rows, chart }
    }

    /// The bar of the operation that cannot be linearized.
    #[must_use]
    pub fn violation(&self) -> Option<Area> {
        let bar = self.bars.iter().find(|(operation, _)| operation.role == Role::NonLinearizable);
        bar.map(|(_, area)| *area)
    }

    /// Lists the operations, for screen readers.
    #[must_use]
    pub fn describe(&self, language: Language) -> String {
        let lines = self.bars.iter().map(|(it, _)| {
            let role = match it.role {
                Role::NonLinearizable => tr!(language, "cannot be linearized"),
                Role::Failed => tr!(language, "recorded as failed"),
                Role::Other => "",
            };
            let parts = [it.process.as_str(), &it.call, &it.location, role].map(str::to_owned);
            join_phrases(language, &parts)
        });
        lines.collect::<Vec<_>>().join("; ")
    }

    /// Renders the timeline with its caption and legend, for export.
    #[must_use]
    pub fn shape(&self, language: Language) -> Shape {
        let Area { right, bottom, .. } = self.chart.bounds;
        let (legend, size) = self.legend(language, right + MARGIN);
        let size = Size::new(size.width.max(right + MARGIN), bottom + size.height);
        let legend = legend.at(Point::new(0.0, bottom));
        let width = size.width.max(CAPTION_WIDTH);
        let (mut caption, mut top) = (Shape::group("caption"), 0.0);
        for paragraph in &self.caption {
            for line in wrap(CAPTION_FONT, paragraph, width - 2.0 * MARGIN) {
                top += LEGEND_LINE_HEIGHT;
                let text = LaneChart::text("call", Point::new(MARGIN, top), CAPTION_FONT, line);
                caption.push(text.set("text-anchor", "start"));
            }
        }
        let picture =
            Shape::group("picture").with(self.names()).with(self.bars_layer()).with(legend);
        let root = Shape::root(CLASS, Size::new(width, top + size.height));
        root.with(caption).with(picture.at(Point::new(0.0, top)))
    }

    /// Renders the process names, the bars and the legend as separate images, so that the bars can
    /// scroll independently. The legend wraps at `width`.
    #[must_use]
    pub fn separate_shapes(&self, language: Language, width: f64) -> [Shape; 3] {
        let (legend, legend_size) = self.legend(language, width);
        let Area { left: split, right, bottom, .. } = self.chart.bounds;
        let bars = self.bars_layer().at(Point::new(-split, 0.0));
        [
            Shape::root(CLASS, Size::new(split, bottom)).with(self.names()),
            Shape::root(CLASS, Size::new(right + MARGIN - split, bottom)).with(bars),
            Shape::root(CLASS, legend_size).with(legend),
        ]
    }

    fn names(&self) -> Shape {
        let names = self.rows.iter().enumerate().map(|(row, name)| self.chart.name(row, name));
        Shape::group("names").with_all(names)
    }

    fn bars_layer(&self) -> Shape {
        let chart = &self.chart;
        let lines = (0..self.rows.len()).map(|row| chart.line_along("row", chart.center(row)));
        let bars = self.bars.iter().map(|(operation, area)| bar(chart, operation, *area));
        Shape::group("bars").with_all(lines).with_all(bars)
    }

    /// Renders a legend of the styles in use, wrapping at `width_max`. Also returns its size.
    fn legend(&self, language: Language, width_max: f64) -> (Shape, Size) {
        let has = |test: fn(&TimelineOperation) -> bool| self.bars.iter().any(|(it, _)| test(it));
        let swatch = |class| LaneChart::bar(class, Area::around(Point::default(), SWATCH));
        let entries: [(bool, Shape, &Phrase<0>); 5] = [
            (
                has(|it| it.role == Role::NonLinearizable),
                swatch("is-impossible"),
                phrase!("cannot be linearized"),
            ),
            (has(|it| it.role == Role::Failed), swatch("is-failed"), phrase!("recorded as failed")),
            (has(|it| it.returned.is_none()), swatch("is-open"), phrase!("no response yet")),
            (
                has(|it| it.rank.is_some()),
                badge("point", "1"),
                phrase!("position in a valid order"),
            ),
            (true, Shape::group("no-swatch"), phrase!("time → (not to scale)")),
        ];
        let (mut legend, mut width) = (Shape::group("legend"), 0.0_f64);
        let mut at = Point::new(MARGIN, MARGIN + 6.0);
        for (_, symbol, phrase) in entries.into_iter().filter(|(occurs, ..)| *occurs) {
            let (label, indent) =
                (phrase.as_str(language), if symbol.children().is_empty() { 0.0 } else { 22.0 });
            let length = indent + SMALL_FONT.width(label) + MARGIN;
            if at.x > MARGIN && at.x + length > width_max {
                at = Point::new(MARGIN, at.y + LEGEND_LINE_HEIGHT);
            }
            legend.push(symbol.at(Point::new(at.x + 8.0, at.y)));
            let text = LaneChart::text("axis", Point::new(at.x + indent, at.y), SMALL_FONT, label);
            legend.push(text.set("text-anchor", "start"));
            at.x += length;
            width = width.max(at.x);
        }
        (legend, Size::new(width, at.y + 6.0 + MARGIN))
    }
}

/// Operations that meet at one time are concurrent, unless they belong to the same process.
fn intervals(operations: &[TimelineOperation]) -> Vec<Interval> {
    let intervals = operations.iter().enumerate().map(|(index, operation)| Interval {
        from: operation.invoked,
        to: operation.returned,
        length_min: operation.width_min(),
        is_sequential: operations[..index].iter().any(|other| {
            other.process == operation.process && other.returned == Some(operation.invoked)
        }),
    });
    intervals.collect()
}

fn bar(chart: &LaneChart, operation: &TimelineOperation, area: Area) -> Shape {
    let role = match operation.role {
        Role::NonLinearizable => "is-impossible",
        Role::Failed => "is-failed",
        Role::Other => "is-other",
    };
    let open = if operation.returned.is_none() { " is-open" } else { "" };
    let call = operation.label();
    let lines = [("call", CALL_FONT, call.as_str()), ("axis", SMALL_FONT, &operation.location)];
    let mark = match (operation.role, operation.rank) {
        (Role::NonLinearizable, _) => Some(badge("point is-anomaly", "!")),
        (_, rank) => rank.map(|rank| badge("point", &rank.to_string())),
    };
    LaneChart::bar(&format!("bar {role}{open}"), area)
        .with_tooltip(&operation.call)
        .with_all(chart.bar_text(area, PADDING / 2.0, &lines))
        .with_all(mark.map(|mark| mark.at(Point::new(area.right - 6.0, area.top - 1.0))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bars_overlap_exactly_when_operations_are_concurrent() {
        let calls = [
            ("a", 0, Some(10)),
            ("b", 1, Some(2)),
            ("c", 3, None),
            ("b", 4, Some(20)),
            ("b", 5, Some(6)),
            ("d", 6, Some(6)),
            ("a", 10, Some(11)),
            ("e", 30, Some(31)),
        ];
        let operations = calls.map(|(process, invoked, returned)| TimelineOperation {
            process: process.to_owned(),
            call: "x".repeat(invoked as usize * 7 % 50),
            location: "line 1".to_owned(),
            invoked,
            returned,
            role: Role::Other,
            rank: None,
        });
        let bars = OperationTimeline::lay_out(operations.to_vec()).bars;
        for (index, (first, area)) in bars.iter().enumerate() {
            assert!(area.width() >= first.width_min() - 1e-9);
            for (second, later) in &bars[index + 1..] {
                let precedes = first.returned.is_some_and(|returned| {
                    returned < second.invoked
                        || (returned == second.invoked && first.process == second.process)
                });
                assert_eq!(area.right < later.left, precedes, "{first:?} {second:?}");
                assert!(!area.overlaps(later), "{first:?} covers {second:?}");
            }
        }
    }
}

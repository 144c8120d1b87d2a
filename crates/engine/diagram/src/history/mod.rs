//! The client history diagram: one column per client and one bar per operation, from invocation to
//! response, with time running downward.
//!
//! Linearizability depends only on which operations completed before others began, so the vertical
//! axis shows order rather than duration. Each invocation and response has its own row, and two
//! bars overlap exactly when the operations are concurrent. If the history is linearizable, a line
//! connects the linearization points in order. Otherwise, the conflicting operations are
//! highlighted.

mod bars;
pub(crate) mod operation_timeline;

use quorate_core::text::format_duration;
use quorate_core::{CompactSort, Language, NodeId, RequestId, SortedMap, Tick, text, tr};
use quorate_history_checker::Mark;
use quorate_simulator::{ClientOperation, World};

use crate::cluster::message::describe_outcome;
use crate::graphics::geometry::{Area, Point, Size};
use crate::graphics::number::push_point;
use crate::graphics::text::join_phrases;
use crate::lanes::{Interval, LaneChart, TimeAxis};

/// The linearizability checker's result for one operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct OperationVerdict {
    /// The operation's 1-based position in the linearization, or in the longest linearizable
    /// prefix.
    pub rank: Option<u32>,
    /// The operation's role in the verdict.
    pub mark: Mark,
}

impl OperationVerdict {
    /// The CSS class for this result.
    #[must_use]
    pub const fn class(self) -> &'static str {
        match (self.mark, self.rank) {
            (Mark::Conflicting, _) => "is-anomaly",
            (Mark::Stuck, _) => "is-stuck",
            (_, Some(_)) => "is-linearized",
            (_, None) => "",
        }
    }

    /// The text on the operation's marker.
    fn symbol(self) -> String {
        match (self.rank, self.mark) {
            (Some(rank), _) => rank.to_string(),
            (None, Mark::Conflicting) => "!".to_owned(),
            (None, Mark::Stuck) => "?".to_owned(),
            (None, _) => String::new(),
        }
    }
}

/// Options for the history diagram.
#[derive(Clone, PartialEq, Debug)]
pub struct HistoryOptions {
    /// The width of the diagram.
    pub width: f64,
    /// The language of the labels.
    pub language: Language,
    /// The maximum number of operations to show. The diagram reports the number of omitted
    /// operations.
    pub operations_max: usize,
    /// The checker's result for each operation.
    pub verdicts: SortedMap<RequestId, OperationVerdict>,
    /// The current playback time, if the history extends beyond it.
    pub now: Option<Tick>,
}

impl Default for HistoryOptions {
    fn default() -> Self {
        let (language, verdicts) = (Language::English, SortedMap::new());
        Self { width: 340.0, language, operations_max: 60, verdicts, now: None }
    }
}

/// The bar that represents one operation.
#[derive(Clone, PartialEq, Debug)]
pub struct HistoryBar {
    /// The request ID.
    pub id: RequestId,
    /// The invocation time.
    pub invoked: Tick,
    /// The bounds.
    pub area: Area,
    /// True if the operation has no response yet.
    pub is_pending: bool,
    /// The checker's result.
    pub verdict: OperationVerdict,
    /// The position of the marker. For a linearized operation, this is its linearization point.
    pub point: Point,
    /// The text on the marker.
    pub mark: String,
    /// The request and response.
    pub lines: [String; 2],
    /// The full description, for screen readers.
    pub name: String,
}

/// A laid-out client history diagram.
#[derive(Clone, PartialEq, Debug)]
pub struct HistoryDiagram {
    /// The language of the labels.
    pub language: Language,
    /// The size of the diagram.
    pub size: Size,
    /// The client of each column.
    pub columns: Vec<NodeId>,
    /// The operations, in invocation order.
    pub bars: Vec<HistoryBar>,
    /// The SVG path through the linearization points.
    pub linearization_path: String,
    /// The numbers of earlier and later operations that are omitted.
    pub omitted_counts: (usize, usize),
    /// The y coordinate of the current playback time.
    pub now: Option<f64>,
    pub(crate) chart: LaneChart,
}

/// The left margin, for time labels.
const LEFT_MARGIN: f64 = 50.0;
/// The top margin, for client names.
const TOP_MARGIN: f64 = 26.0;
const ROW_HEIGHT: f64 = 17.0;
/// The margin around a bar.
const GAP: f64 = 2.5;
/// The width reserved for the marker at the left of a bar.
pub(crate) const MARKER_WIDTH: f64 = 19.0;
/// The preferred vertical distance between linearization points.
const POINT_SPACING: f64 = 17.0;
/// The minimum distance from a linearization point to either end of its bar.
const POINT_MARGIN: f64 = 9.0;
/// One in this many of the visible operations follows the last anomaly.
const TRAILING_SHARE: usize = 6;

impl HistoryDiagram {
    /// Lays out the history of all clients so far.
    #[must_use]
    pub fn new(world: &World, options: &HistoryOptions) -> Self {
        let (shown, omitted_counts) = visible_operations(world, options);
        let intervals = shown.iter().map(|operation| Interval {
            from: operation.invoked,
            to: operation.response().map(|(at, _)| at),
            length_min: 0.0,
            is_sequential: false,
        });
        let intervals: Vec<_> = intervals.collect();
        let (axis, extents, end) = TimeAxis::ordered(&intervals, TOP_MARGIN, ROW_HEIGHT);
        let now = options.now.and_then(|now| Some(axis.stops.iter().find(|it| it.0 > now)?.1));
        let bottom = end + ROW_HEIGHT;
        // A client's sessions overlap in time, so each that is shown needs a column of its own.
        let mut columns = Vec::from_iter((0..world.clients().len() as u16).map(NodeId::client));
        columns.extend(shown.iter().map(|operation| operation.command.id.client));
        columns.compact_sort_by_key(|session| (session.owner(), session.session_number()));
        columns.dedup();
        let bounds = Area { left: LEFT_MARGIN, top: TOP_MARGIN, right: options.width, bottom };
        let chart = LaneChart::vertical(axis, bounds, columns.len());
        let width = (chart.pitch - 2.0 * GAP).max(1.0);
        let bars = shown.iter().zip(extents).map(|(operation, rows)| {
            let extent = rows.start + GAP..rows.end + ROW_HEIGHT - GAP;
            let column = columns.iter().position(|session| *session == operation.command.id.client);
            let area = chart.span(column.unwrap_or(0), extent, width);
            HistoryBar::new(operation, area, options)
        });
        let mut bars: Vec<_> = bars.collect();
        let linearization_path = place_points(&mut bars);
        Self {
            language: options.language,
            size: Size::new(options.width, bottom),
            columns,
            bars,
            linearization_path,
            omitted_counts,
            now,
            chart,
        }
    }

    /// Counts the invocations and responses. The history changes only when either count changes.
    #[must_use]
    pub fn event_counts(world: &World) -> (usize, usize) {
        let clients = world.clients().iter();
        let invocations = clients.clone().map(|client| client.operations().len()).sum();
        (invocations, clients.map(quorate_simulator::Client::response_count).sum())
    }
}

/// Selects the operations to show, in invocation order, and counts the omitted operations before
/// and after them. If there is a violation, the operations that lead up to it are selected.
/// Otherwise, the most recent operations are selected.
fn visible_operations(
    world: &World,
    options: &HistoryOptions,
) -> (Vec<ClientOperation>, (usize, usize)) {
    let mut all: Vec<ClientOperation> =
        world.clients().iter().flat_map(|client| client.operations().iter().copied()).collect();
    all.compact_sort_by_key(|operation| (operation.invoked, operation.command.id));
    let has_anomaly = |operation: &ClientOperation| {
        let mark = options.verdicts.get(&operation.command.id).map(|verdict| verdict.mark);
        matches!(mark, Some(Mark::Conflicting | Mark::Stuck))
    };
    let last = all
        .iter()
        .rposition(has_anomaly)
        .map_or(all.len(), |at| at + 1 + options.operations_max / TRAILING_SHARE);
    let last = last.min(all.len());
    let first = last.saturating_sub(options.operations_max);
    let omitted_counts = (first, all.len() - last);
    (all.get(first..last).unwrap_or_default().to_vec(), omitted_counts)
}

impl HistoryBar {
    fn new(operation: &ClientOperation, area: Area, options: &HistoryOptions) -> Self {
        let (id, language) = (operation.command.id, options.language);
        let invocation = operation.command.operation.to_string();
        let response = operation.response().map(|(_, outcome)| describe_outcome(outcome).1);
        let response = response.map(|text| text.render(language));
        let response = response.unwrap_or_else(|| tr!(language, "no response").to_owned());
        let verdict = options.verdicts.get(&id).copied().unwrap_or_default();
        let name = name(operation, &response, verdict, language);
        Self {
            id,
            invoked: operation.invoked,
            area,
            is_pending: operation.response().is_none(),
            verdict,
            point: Point::new(area.left + MARKER_WIDTH / 2.0 + 1.0, area.top + ROW_HEIGHT - GAP),
            mark: verdict.symbol(),
            lines: [invocation, response],
            name,
        }
    }
}

/// Describes an operation for screen readers.
fn name(
    operation: &ClientOperation,
    response: &str,
    verdict: OperationVerdict,
    language: Language,
) -> String {
    let client = text!("Client {client}", client = operation.command.id.client).render(language);
    let invocation = operation.command.operation.to_string();
    let when = match operation.response() {
        Some((at, _)) => {
            format!("{} – {}", format_duration(operation.invoked), format_duration(at))
        }
        None => format_duration(operation.invoked),
    };
    let rank = verdict.rank.map(|rank| {
        text!("position {position} in the linearization", position = i64::from(rank))
            .render(language)
    });
    let anomaly = match verdict.mark {
        Mark::Conflicting => tr!(language, "conflicts with the other marked operations"),
        Mark::Stuck => tr!(language, "cannot be linearized"),
        Mark::Linearized | Mark::Unconstrained | Mark::Unchecked => "",
    };
    let rank = rank.unwrap_or_default();
    join_phrases(language, &[client, invocation, response.into(), when, rank, anomaly.into()])
}

/// Positions each linearization point within its bar, in top-to-bottom order, and returns the path
/// through them.
fn place_points(bars: &mut [HistoryBar]) -> String {
    let ranked_bars = bars.iter().enumerate();
    let mut ranked_bars: Vec<(u32, usize)> =
        ranked_bars.filter_map(|(index, bar)| Some((bar.verdict.rank?, index))).collect();
    ranked_bars.compact_sort_by(Ord::cmp);
    // For each point, compute the lowest position that still leaves space for all later points.
    let mut y_max = f64::INFINITY;
    let mut limits: Vec<f64> = Vec::with_capacity(ranked_bars.len());
    for (_, index) in ranked_bars.iter().rev() {
        y_max = y_max.min(bars.get(*index).map_or(y_max, |bar| bar.area.bottom - POINT_MARGIN));
        limits.push(y_max);
    }
    let (mut path, mut previous_y) = (String::new(), f64::NEG_INFINITY);
    for ((_, index), limit) in ranked_bars.iter().zip(limits.iter().rev()) {
        let Some(bar) = bars.get_mut(*index) else { continue };
        let y_min = bar.area.top + POINT_MARGIN;
        let y = y_min.max(previous_y + POINT_SPACING).min(*limit).max(previous_y);
        bar.point.y = y;
        let command = if path.is_empty() { 'M' } else { 'L' };
        push_point(&mut path, command, bar.point);
        previous_y = y;
    }
    path
}

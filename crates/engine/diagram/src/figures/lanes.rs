//! Draws one exchange of messages on a time axis that compresses idle periods.

use quorate_core::diagrams::{Arrow, Fate, Lane, Lanes, Span};
use quorate_core::text::format_duration;
use quorate_core::time::MILLISECOND;
use quorate_core::{Tick, tr};

use super::canvas::{Canvas, Pen, area};
use super::elements::box_class;
use crate::{Area, Point};

const LANES_MAX: usize = 9;
const ARROWS_MAX: usize = 48;
const RADIUS: f64 = 13.0;

/// Maps time to a position. No gap between two instants is drawn much longer than a message.
struct TimeAxis {
    /// The instants at which something happens, in order, with their positions.
    stops: Vec<(Tick, f64)>,
    is_compressed: bool,
}

impl TimeAxis {
    fn new(mut ticks: Vec<Tick>, max_gap: Tick, left: f64, right: f64) -> Self {
        ticks.sort_unstable();
        ticks.dedup();
        let mut stops = vec![(ticks[0], 0.0)];
        let mut length = 0.0;
        for pair in ticks.windows(2) {
            length += (pair[1] - pair[0]).min(max_gap) as f64;
            stops.push((pair[1], length));
        }
        for (_, x) in &mut stops {
            *x = left + (right - left) * *x / length.max(max_gap as f64);
        }
        Self { stops, is_compressed: ticks.windows(2).any(|pair| pair[1] - pair[0] > max_gap) }
    }

    fn x(&self, tick: Tick) -> f64 {
        let next = self.stops.partition_point(|it| it.0 < tick).min(self.stops.len() - 1);
        let (from, left) = self.stops[next.saturating_sub(1)];
        let (to, right) = self.stops[next];
        left + (right - left) * crate::geometry::elapsed_fraction(from, to, tick)
    }
}

pub(super) fn draw(canvas: &mut Canvas<'_>, exchange: &Lanes) {
    let mut lanes: Vec<_> = exchange.lanes.iter().collect();
    while lanes.len() > LANES_MAX {
        lanes.remove(
            lanes.iter().rposition(|it| !canvas.is_prominent(it.node)).unwrap_or(LANES_MAX),
        );
    }
    let index_of = |node| lanes.iter().position(|lane| lane.node == node);
    let arrows = exchange
        .arrows
        .iter()
        .filter_map(|it| Some((it, index_of(it.transit.from)?, index_of(it.transit.to)?)));
    let mut arrows: Vec<_> = arrows.collect();
    if arrows.len() > ARROWS_MAX {
        arrows.drain(ARROWS_MAX / 2..arrows.len() - ARROWS_MAX / 2);
    }
    let role_width = lanes.iter().map(|it| canvas.measure(Pen::NOTE, &it.role)).fold(0.0, f64::max);
    let left = role_width + 2.0 * RADIUS + 8.0;
    let messages: Vec<_> = arrows.iter().map(|it| it.0).collect();
    let axis = time_axis(canvas, &lanes, &messages, left + 10.0);
    name_messages(canvas, &messages, &axis);
    let pitch = if canvas.width > 600.0 && lanes.len() <= 6 { 62.0 } else { 42.0 };
    let top = canvas.y + RADIUS;
    let y_of = |index: usize| top + pitch * index as f64;
    let mut span_labels = Vec::new();
    for (index, lane) in lanes.iter().enumerate() {
        let y = y_of(index);
        canvas.text(Pen::NOTE.start(), Point::new(0.0, y), role_width, &lane.role);
        canvas.line("fig-rule", Point::new(left, y), Point::new(canvas.width, y));
        canvas.node(lane.node, Point::new(left - RADIUS, y), RADIUS);
        for span in lane.spans.iter().filter(|span| span.to > axis.stops[0].0) {
            let bounds =
                area(axis.x(span.from), y - 11.0, axis.x(span.to) - axis.x(span.from), 22.0);
            draw_span(canvas, &lane.node.to_string(), span, bounds);
            span_labels.push((span, bounds));
        }
    }
    for (arrow, from, to) in &arrows {
        let from = Point::new(axis.x(arrow.transit.sent_at), y_of(*from));
        canvas.arrow(arrow, from, Point::new(axis.x(arrow.transit.ends_at), y_of(*to)), 0.0);
    }
    for (span, bounds) in span_labels {
        label_span(canvas, span, bounds);
    }
    canvas.y = y_of(lanes.len().saturating_sub(1)) + RADIUS + 4.0;
    draw_axis(canvas, &axis, top - RADIUS);
    if let count @ 1.. = exchange.arrows.len() - arrows.len() {
        canvas.remark(tr!(canvas.run, "Messages not shown: {count}", "另有 {count} 条消息未显示"));
    }
}

fn time_axis(canvas: &Canvas<'_>, lanes: &[&Lane], arrows: &[&Arrow], left: f64) -> TimeAxis {
    let now = canvas.run.state.now;
    let transits = arrows.iter().map(|arrow| &arrow.transit);
    let scheduled = transits.clone().filter(|it| it.ends_at != Tick::MAX);
    let mut delays: Vec<_> = scheduled.map(|it| it.ends_at.saturating_sub(it.sent_at)).collect();
    delays.sort_unstable();
    let typical = delays.get(delays.len() / 2).map_or(0, |delay| *delay).max(MILLISECOND);
    let mut ticks: Vec<_> = transits.clone().flat_map(|it| [it.sent_at, it.ends_at]).collect();
    let start = ticks.iter().copied().min().unwrap_or(now);
    let spans = lanes.iter().flat_map(|lane| &lane.spans);
    ticks.extend(spans.flat_map(|span| [span.from, span.to]).filter(|tick| *tick > start));
    if ticks.is_empty() || transits.clone().any(|it| it.fate == Fate::InFlight) {
        ticks.push(now);
    }
    TimeAxis::new(ticks, typical.saturating_mul(2), left, canvas.width - 6.0)
}

/// Names each kind of message above its first arrow.
fn name_messages(canvas: &mut Canvas<'_>, arrows: &[&Arrow], axis: &TimeAxis) {
    let mut named = Vec::new();
    let mut rows = 1;
    for arrow in arrows {
        if !named.contains(&arrow.name) {
            named.push(arrow.name);
            let pen = Pen::bold(12.0).toned(arrow.tone);
            let x = axis.x(arrow.transit.sent_at).midpoint(axis.x(arrow.transit.ends_at));
            let row = (1..=4).find(|row| {
                canvas.label(
                    pen,
                    Point::new(x, canvas.y + 16.0 * f64::from(*row) - 9.0),
                    arrow.name,
                )
            });
            rows = rows.max(row.unwrap_or(0));
        }
    }
    canvas.y += 16.0 * f64::from(rows) + 2.0;
}

pub(super) fn draw_span(canvas: &mut Canvas<'_>, owner: &str, span: &Span, bounds: Area) {
    let text = &span.tile.text;
    let since = format_duration(span.from);
    let description =
        tr!(canvas.run, "{owner}: {text} from {since}", "{owner}：自 {since} 起{text}");
    canvas.element(&format!("{owner}/{}", span.from), description, |canvas| {
        canvas.rect(
            &box_class(span.tile.look),
            Area { right: bounds.right.max(bounds.left + 3.0), ..bounds },
            4.0,
        );
    });
}

pub(super) fn label_span(canvas: &mut Canvas<'_>, span: &Span, bounds: Area) {
    if canvas.measure(Pen::NOTE, &span.tile.text) + 4.0 <= bounds.width() {
        canvas.text(
            Pen::bold(12.0).outlined(),
            bounds.center(),
            bounds.width() - 4.0,
            &span.tile.text,
        );
    }
}

fn draw_axis(canvas: &mut Canvas<'_>, axis: &TimeAxis, top: f64) {
    let y = canvas.y;
    if let Some(&(_, x)) = axis.stops.iter().find(|it| it.0 == canvas.run.state.now) {
        canvas.line("fig-now", Point::new(x, top), Point::new(x, y + 4.0));
        canvas.label(Pen::bold(12.0), Point::new(x, y + 13.0), &tr!(canvas.run, "now", "现在"));
    }
    let mut next = 0.0;
    for &(tick, x) in axis.stops.iter().filter(|it| it.0 != Tick::MAX) {
        if x >= next && canvas.label(Pen::NOTE, Point::new(x, y + 13.0), &format_duration(tick)) {
            canvas.line("fig-now", Point::new(x, y), Point::new(x, y + 4.0));
            next = x + 80.0;
        }
    }
    canvas.y += 20.0;
    if axis.is_compressed {
        canvas.remark(tr!(canvas.run, "Idle time is not to scale.", "空闲时间未按比例绘制。"));
    }
}

//! Lays out lanes whose events, spans, intervals and cut all have labels.

use quorate_core::diagrams::{Arrow, Fate, Lane, Lanes, Look, Span, Tile};
use quorate_core::{NodeId, Tick, tr};

use super::arrows::{PILL_HEIGHT, Route};
use super::callout::{Callouts, around};
use super::canvas::{Canvas, area};
use super::elements::{box_class, narrowed};
use super::lane_cut::CutLine;
use super::lane_events::{DOT_RADIUS, Dot, draw_interval};
use super::lane_window::Window;
use super::lanes::{self, AXIS_HEIGHT, PILL_WIDTH_MAX, REMARK_HEIGHT};
use super::text::Pen;
use crate::{Area, LaneChart, Outline, Point, Size};

/// The space outside each outer lane, as a fraction of the distance between lanes, and its limits.
const MARGIN_PART: f64 = 0.45;
const MARGINS: (f64, f64) = (27.0, 58.0);
/// The additional height of a lane with intervals.
const INTERVAL_HEIGHT: f64 = 42.0;
/// The distance between the dots of simultaneous events, and the limit of their displacement.
const DOT_PITCH: f64 = 13.0;
const DOT_SHIFT_MAX: f64 = 26.0;
/// Up to this many messages, equal ones do not share a label.
const FEW_ARROWS: usize = 10;

/// The positions of everything on the lanes.
struct Layout<'a> {
    window: &'a Window<'a>,
    chart: LaneChart,
    ticks: Vec<(Tick, f64)>,
    radius: f64,
    dots: Vec<Dot<'a>>,
    spans: Vec<(NodeId, &'a Span, Area)>,
}

impl<'a> Layout<'a> {
    fn new(canvas: &Canvas<'_>, window: &'a Window<'a>) -> Self {
        let lanes = &window.lanes;
        let gaps = lanes.len().saturating_sub(1) as f64;
        let extra = |lane: &&Lane| INTERVAL_HEIGHT * f64::from(!lane.intervals.is_empty());
        let [above, below] = [lanes.first(), lanes.last()].map(|it| it.map_or(0.0, extra));
        let inner = lanes.iter().skip(1).rev().skip(1).map(extra).fold(0.0, f64::max);
        let margin = |pitch: f64| (MARGIN_PART * pitch).clamp(MARGINS.0, MARGINS.1);
        let pitches =
            [if canvas.is_compact { 28.0 } else { 44.0 }, (300.0 / gaps).clamp(56.0, 120.0), 220.0];
        let heights = pitches.map(|it| (it + inner) * gaps + 2.0 * margin(it));
        let reserved = above + below + AXIS_HEIGHT + REMARK_HEIGHT * f64::from(window.is_partial);
        let height = canvas.share(reserved, 1, heights);
        let margin = margin(height / (gaps + 2.0 * MARGIN_PART));
        let pitch = if gaps > 0.0 { (height - 2.0 * margin) / gaps } else { height };
        let radius = if canvas.width > 520.0 && pitch >= 72.0 { 18.0 } else { 12.0 };
        let roles = lanes.iter().map(|it| canvas.measure(Pen::NOTE, &it.role));
        let left = roles.fold(2.0 * radius, f64::max).min((canvas.width / 6.0).min(76.0)) + 6.0;
        let bounds = area(left, canvas.y, canvas.width - left, height + above + below);
        let inset = (0.08 * bounds.width()).clamp(DOT_SHIFT_MAX, 56.0);
        let (axis, ticks) = window.axis(canvas.run.state.now, left + inset..bounds.right - inset);
        let chart = LaneChart::horizontal(axis, bounds, bounds.top + above + margin, pitch);
        let mut layout = Self { window, chart, ticks, radius, dots: Vec::new(), spans: Vec::new() };
        for (index, lane) in lanes.iter().enumerate() {
            layout.place(index, lane);
        }
        layout
    }

    fn place(&mut self, index: usize, lane: &'a Lane) {
        let (chart, node) = (&self.chart, lane.node);
        let mut events: Vec<_> =
            lane.events.iter().filter(|it| it.at >= self.window.start).collect();
        events.sort_by_key(|it| it.at);
        let mut next: f64 = 0.0;
        for event in events {
            let mut at = chart.point(index, event.at);
            at.x = next.clamp(at.x, at.x + DOT_SHIFT_MAX);
            next = at.x + DOT_PITCH;
            self.dots.push(Dot { node, event, at });
        }
        for span in lane.spans.iter().filter(|it| it.to >= self.window.start) {
            let left = chart.axis.position(span.from);
            let right = if span.to == Tick::MAX {
                chart.bounds.right
            } else {
                chart.axis.position(span.to)
            };
            self.spans.push((
                node,
                span,
                chart.span(index, left..right.max(left), 1.6 * self.radius),
            ));
        }
    }

    /// The distance from a point on a lane to the edge of the dot or span there.
    fn clearance(&self, at: Point) -> f64 {
        let point = Area::at(at, Size::new(0.0, 0.0));
        let span = self.spans.iter().find(|it| it.2.expanded(1.0).contains(&point));
        span.map_or(DOT_RADIUS + 1.0, |it| it.2.height() / 2.0)
    }

    /// Labels prefer the outer side of a lane, where there are fewer messages.
    fn side(&self, y: f64) -> f64 {
        let last = self.chart.center(self.window.lanes.len().saturating_sub(1));
        if y > self.chart.center(0).midpoint(last) + 1.0 { 1.0 } else { -1.0 }
    }

    fn route(&self, canvas: &Canvas<'_>, arrow: &'a Arrow) -> Option<Route<'a>> {
        let mut route = lanes::route(canvas, &self.chart, &self.window.lanes, arrow, true)?;
        let transit = &arrow.transit;
        let dots =
            |node, time| self.dots.iter().filter(move |it| (it.node, it.event.at) == (node, time));
        // A node receives before it sends.
        let [sent, received] = [
            dots(transit.from, transit.sent_at).next_back(),
            dots(transit.to, transit.ends_at).next(),
        ];
        let end = |dot: Option<&Dot<'_>>, at: Point, other: Point| match (dot, self.clearance(at)) {
            (Some(dot), _) => dot.at.translated(dot.at.direction(other), DOT_RADIUS + 1.0),
            (None, edge) if edge > DOT_RADIUS + 1.0 => {
                Point::new(at.x, at.y + edge.copysign(other.y - at.y))
            }
            (None, _) => at,
        };
        (route.from, route.to) =
            (end(sent, route.from, route.to), end(received, route.to, route.from));
        let is_blocked = canvas.partition.as_ref().is_some_and(|it| it.blocks(transit));
        if transit.fate == Fate::InFlight && transit.ends_at != Tick::MAX && !is_blocked {
            route.reach = route.fraction_at(self.chart.axis.position(canvas.run.state.now));
        }
        Some(route)
    }

    fn draw_lane(
        &self,
        canvas: &mut Canvas<'_>,
        callouts: &mut Callouts,
        index: usize,
        lane: &Lane,
    ) {
        let Self { chart, radius, .. } = self;
        let width = chart.bounds.left - 6.0;
        let at = Point::new(width / 2.0, chart.center(index));
        let name = lane.node.to_string();
        let row = chart.span(index, 0.0..canvas.width, 2.0 * radius);
        canvas.name(&name, row, Outline::Tint, &format!("{name} {}", lane.role));
        let end = Point::new(canvas.width, at.y);
        canvas.line("fig-lane", at, end);
        callouts.avoid(&[at, end]);
        canvas.node(lane.node, at, *radius);
        let room = (chart.pitch - 2.0 * radius - 3.0).min(chart.bounds.bottom - row.bottom);
        let lines = canvas.wrap_within(&lane.role, width + 8.0, ((room / 14.0) as usize).min(3));
        for (index, line) in lines.into_iter().enumerate() {
            canvas.text(
                Pen::NOTE,
                Point::new(at.x, row.bottom + 10.0 + 14.0 * index as f64),
                width + 10.0,
                line,
            );
        }
    }

    fn draw_intervals(&self, canvas: &mut Canvas<'_>, callouts: &mut Callouts) {
        for (index, lane) in self.window.lanes.iter().enumerate() {
            let intervals = lane.intervals.iter().rev();
            let mut intervals: Vec<_> =
                intervals.filter(|it| it.at.min(it.low) >= self.window.start).collect();
            intervals.sort_by_key(|it| !canvas.is_marked(&format!("{}/{}", lane.node, it.id)));
            for interval in intervals {
                let foot = self.chart.point(index, interval.at);
                let offset = self.side(foot.y) * (self.radius + 22.0);
                draw_interval(
                    canvas,
                    callouts,
                    &self.chart.axis,
                    (lane, interval),
                    foot,
                    &[offset, -offset],
                );
            }
        }
    }

    /// Labels the spans and events. Highlighted ones choose their places first.
    fn draw_labels(&self, canvas: &mut Canvas<'_>, callouts: &Callouts) {
        let mut outside = Vec::new();
        for &(node, span, bounds) in &self.spans {
            let mut label = Tile { look: Look::Bare, ..span.tile.clone() };
            let fits = [Pen::bold(13.0), Pen::regular(12.0)].into_iter().any(|pen| {
                let spare = bounds.width() - canvas.measure(pen, &label.text) - 6.0;
                let Point { x, y } = bounds.center();
                let mut shifts = [0.0, 0.25, -0.25, 0.45, -0.45].into_iter();
                spare >= 0.0
                    && shifts
                        .any(|it| canvas.label(pen, Point::new(x + it * spare, y), &label.text))
            });
            if fits {
                label.text.clear();
            }
            outside.push((canvas.is_marked(&format!("{node}/{}", span.id)), label, bounds));
        }
        self.spans.iter().for_each(|it| canvas.placement.block(it.2));
        for is_marked in [true, false] {
            for dot in self.dots.iter().rev() {
                if canvas.is_marked(&dot.id()) == is_marked {
                    let neighbors: Vec<_> = self
                        .dots
                        .iter()
                        .filter(|it| it.node == dot.node)
                        .map(|it| it.at.x)
                        .collect();
                    let (side, clearance) = (self.side(dot.at.y), self.clearance(dot.at));
                    dot.label(canvas, callouts, side, clearance, &neighbors);
                }
            }
            for (_, label, bounds) in outside.iter().filter(|it| it.0 == is_marked) {
                let side = self.side(bounds.center().y);
                callouts.draw(canvas, label, &|size| around(bounds.expanded(2.0), side, size));
            }
        }
    }

    fn label_messages(&self, canvas: &mut Canvas<'_>, routes: &[Route<'_>]) {
        let max =
            Size::new(PILL_WIDTH_MAX.min(canvas.width / 2.0), self.chart.pitch.max(PILL_HEIGHT));
        let labeled = canvas.label_routes(routes, max, routes.len() <= FEW_ARROWS);
        routes.iter().for_each(|it| canvas.select_at_tip(it));
        let arrows: Vec<_> = routes.iter().map(|it| it.arrow).collect();
        let named = labeled.iter().map(|it| it.name).collect();
        let Area { top, bottom, .. } = self.chart.bounds;
        lanes::name_messages(canvas, &arrows, &self.chart.axis, named, &[top + 6.0, bottom - 8.0]);
    }
}

pub(super) fn draw(canvas: &mut Canvas<'_>, history: &Lanes) {
    let window = Window::new(canvas, history);
    let layout = Layout::new(canvas, &window);
    let chart = &layout.chart;
    let routes = window
        .arrows
        .iter()
        .filter_map(|(id, arrow)| Some(Route { alias: Some(id), ..layout.route(canvas, arrow)? }));
    let mut routes: Vec<_> = routes.collect();
    let mut callouts = Callouts::new(narrowed(chart.bounds, -6.0));
    let cut = history
        .cut
        .as_ref()
        .map(|it| CutLine::new(it, chart, &window.lanes, &layout.dots, &routes));
    if let Some(cut) = &cut {
        cut.draw(canvas);
        callouts.avoid(&cut.points);
    }
    for (index, lane) in window.lanes.iter().enumerate() {
        layout.draw_lane(canvas, &mut callouts, index, lane);
    }
    let Area { left, top, right, bottom } = chart.bounds;
    canvas.y = bottom;
    canvas.rule(left, right, bottom);
    let now = Some(canvas.run.state.now).filter(|now| {
        chart.axis.stops[0].0 <= *now && chart.axis.stops.iter().any(|it| it.0 >= *now)
    });
    let now = now.map(|it| chart.axis.position(it));
    let layer = canvas.shapes.len();
    lanes::draw_axis(canvas, chart, &layout.ticks, now);
    if let Some(x) = now.filter(|_| !canvas.scene.options.highlights.is_empty()) {
        // During playback, labels that avoided this line would jump as it passed.
        callouts.avoid(&[Point::new(x, top), Point::new(x, bottom)]);
    }
    if window.is_partial {
        canvas.remark(tr!(canvas.run, "Some events are not shown").to_owned());
    }
    let dividers = lanes::draw_dividers(canvas, chart, &window.lanes);
    for route in &mut routes {
        canvas.stop_at_divider(route, &dividers);
        callouts.avoid(&[route.from, route.to]);
    }
    layout.draw_intervals(canvas, &mut callouts);
    for (node, span, bounds) in &layout.spans {
        lanes::draw_span(canvas, &node.to_string(), span, *bounds);
        if let (Some(now), Tick::MAX, Look::Solid(tone)) = (now, span.to, span.tile.look) {
            let future = Area { left: now.max(bounds.left), ..*bounds };
            canvas.rect(&box_class(Look::Pending(tone)), future, 4.0);
        }
    }
    routes.iter().for_each(|it| canvas.route(it));
    layout.dots.iter().for_each(|it| it.draw(canvas));
    layout.draw_labels(canvas, &callouts);
    layout.label_messages(canvas, &routes);
    if let Some(cut) = &cut {
        cut.label(canvas, &callouts);
    }
    lanes::draw_now(canvas, chart, now, layer);
}

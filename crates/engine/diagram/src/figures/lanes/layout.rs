//! Positions the lanes, and the events, spans and messages on them.

use quorate_core::diagrams::{Arrow, Fate, Lane};
use quorate_core::{CompactSort, Tick};

use super::SpanBox;
use super::events::{DOT_RADIUS, Dot};
use super::window::Window;
use crate::figures::arrows::Route;
use crate::figures::callout::WIDE_PANEL;
use crate::figures::canvas::{Canvas, area};
use crate::figures::elements::disc;
use crate::graphics::pen::Pen;
use crate::lanes::message_paths::label_stops;
use crate::{LaneChart, Point};

pub(super) const AXIS_HEIGHT: f64 = 20.0;
const REMARK_HEIGHT: f64 = 22.0;
/// The height of a line of a node's role, and the gap between the role or node and the lane.
pub(super) const ROLE_LINE: f64 = 15.0;
pub(super) const NODE_GAP: f64 = 6.0;
/// A role below its node wraps at this width.
const ROLE_WIDTH_MAX: f64 = 76.0;
/// Nodes are large in a wide panel whose lanes are at least `LARGE_PITCH` apart.
const SMALL_RADIUS: f64 = 12.0;
const LARGE_RADIUS: f64 = 17.0;
const LARGE_PITCH: f64 = 64.0;
/// The height of a span, in node radii.
const SPAN_HEIGHT: f64 = 1.6;
/// The distance between lanes that fits a pill between their spans, or a pill with details.
pub(super) const PILL_PITCH: f64 = 44.0;
const DETAILED_PITCH: f64 = 84.0;
const PITCH_MAX: f64 = 220.0;
/// The lanes prefer to share this height.
const NATURAL_HEIGHT: f64 = 300.0;
/// The additional height of a lane with intervals.
const INTERVAL_HEIGHT: f64 = 42.0;
/// The space outside each outer lane, as a fraction of the distance between lanes.
const MARGIN_PART: f64 = 0.45;
/// The space at each end of the axis, as a fraction of the width.
const INSET_PART: f64 = 0.08;
/// A span that has only just begun continues past "now", which leaves room for its label. That
/// takes this fraction of the width, up to a limit.
const OPEN_END_PART: f64 = 0.17;
const OPEN_END_MAX: f64 = 100.0;
/// The distance between the dots of simultaneous events, and the limit of their displacement.
const DOT_PITCH: f64 = 13.0;
const DOT_SHIFT_MAX: f64 = 26.0;
/// A message on a cut link stops at this fraction of its line, so as not to seem delivered.
const BLOCKED_REACH: f64 = 0.8;

/// The limits of the distances in a figure.
struct Spacing {
    /// The smallest distance between lanes, in a compact panel and in any other.
    pitch_min: (f64, f64),
    natural_pitch: (f64, f64),
    margin: (f64, f64),
    inset: (f64, f64),
}

/// Only messages have labels, which lie between the lanes.
const TIGHT: Spacing = Spacing {
    pitch_min: (24.0, 30.0),
    natural_pitch: (PILL_PITCH, 56.0),
    margin: (19.0, 26.0),
    inset: (12.0, 20.0),
};
/// Each event has room for a label above or below it.
const ROOMY: Spacing = Spacing {
    pitch_min: (28.0, PILL_PITCH),
    natural_pitch: (56.0, 120.0),
    margin: (27.0, 58.0),
    inset: (DOT_SHIFT_MAX, 56.0),
};

pub(super) struct Layout<'a> {
    pub(super) window: &'a Window<'a>,
    pub(super) chart: LaneChart,
    pub(super) radius: f64,
    /// Roles go below their nodes if there is room, which leaves more width for the lanes.
    pub(super) has_roles_below: bool,
    pub(super) dots: Vec<Dot<'a>>,
    pub(super) spans: Vec<SpanBox<'a>>,
}

impl<'a> Layout<'a> {
    pub(super) fn new(canvas: &Canvas<'_>, window: &'a Window<'a>) -> Self {
        let lanes = &window.lanes;
        let spacing = if window.is_annotated { ROOMY } else { TIGHT };
        let within = |length: f64, (min, max)| length.clamp(min, max);
        let gaps = lanes.len().saturating_sub(1) as f64;
        let extra = |lane: &&Lane| INTERVAL_HEIGHT * f64::from(!lane.intervals.is_empty());
        let [above, below] = [lanes.first(), lanes.last()].map(|it| it.map_or(0.0, extra));
        let inner = lanes.iter().skip(1).rev().skip(1).map(extra).fold(0.0, f64::max);
        let margin = |pitch: f64| within(MARGIN_PART * pitch, spacing.margin);
        let is_low = canvas.is_compact || canvas.is_dense;
        let min = if is_low { spacing.pitch_min.0 } else { spacing.pitch_min.1 };
        let natural = within(NATURAL_HEIGHT / gaps, spacing.natural_pitch)
            .max(DETAILED_PITCH * f64::from(window.has_details()));
        let heights = [min, natural, PITCH_MAX].map(|it| (it + inner) * gaps + 2.0 * margin(it));
        let reserved = above + below + AXIS_HEIGHT + REMARK_HEIGHT * f64::from(window.is_partial);
        // The labels of an exchange between two nodes need the space between their lanes.
        let height = if lanes.len() > 2 {
            canvas.stretch(reserved, 1, heights)
        } else {
            canvas.share(reserved, 1, heights)
        };
        let margin = margin(height / (gaps + 2.0 * MARGIN_PART));
        let pitch = if gaps > 0.0 { (height - 2.0 * margin) / gaps } else { height };

        let is_large = canvas.width > WIDE_PANEL && pitch >= LARGE_PITCH;
        let radius = if is_large { LARGE_RADIUS } else { SMALL_RADIUS };
        let has_roles_below = margin.min(pitch - radius) >= radius + ROLE_LINE;
        let role = lanes.iter().map(|it| canvas.measure(Pen::NOTE, &it.role)).fold(0.0, f64::max);
        let names = if has_roles_below {
            role.min(ROLE_WIDTH_MAX).min(canvas.width / 5.0).max(2.0 * radius)
        } else {
            role.min(canvas.width / 4.0) + 2.0 * radius
        };
        let left = names + NODE_GAP;
        let bounds = area(left, canvas.y, canvas.width - left, height + above + below);
        let inset = within(INSET_PART * bounds.width(), spacing.inset);
        let open_end = (OPEN_END_PART * canvas.width).min(OPEN_END_MAX);
        let end = if window.continues { open_end.max(inset) } else { inset };
        let axis = window.axis(canvas.run.time, left + inset..bounds.right - end);
        let chart = LaneChart::horizontal(axis, bounds, bounds.top + above + margin, pitch);
        let (dots, spans) = (Vec::new(), Vec::new());
        let mut layout = Self { window, chart, radius, has_roles_below, dots, spans };
        lanes.iter().enumerate().for_each(|(index, lane)| layout.place(index, lane));
        layout
    }

    /// The position of a time. What began before the window, or has not ended, reaches the edge.
    pub(super) fn x(&self, time: Tick) -> f64 {
        match time {
            Tick::MAX => self.chart.bounds.right,
            _ if time < self.window.times[0] => self.chart.bounds.left + NODE_GAP,
            _ => self.chart.axis.position(time),
        }
    }

    fn place(&mut self, index: usize, lane: &'a Lane) {
        let (node, start) = (lane.node, self.window.times[0]);
        let mut events: Vec<_> = lane.events.iter().filter(|it| it.at >= start).collect();
        events.compact_sort_by_key(|it| it.at);
        let mut next: f64 = 0.0;
        for event in events {
            let mut at = self.chart.point(index, event.at);
            at.x = next.clamp(at.x, at.x + DOT_SHIFT_MAX).min(self.chart.bounds.right);
            next = at.x + DOT_PITCH;
            self.dots.push(Dot { node, event, at });
        }
        for span in lane.spans.iter().filter(|it| it.to > start || it.from >= start) {
            let extent = self.x(span.from)..self.x(span.to.max(span.from));
            let bounds = self.chart.span(index, extent, SPAN_HEIGHT * self.radius);
            self.spans.push(SpanBox { owner: node.to_string(), span, bounds });
        }
    }

    /// Half the height of the span at a point of a lane.
    pub(super) fn span_reach(&self, at: Point) -> Option<f64> {
        let span = self.spans.iter().find(|it| it.bounds.overlaps(&disc(at, 1.0)))?;
        Some(span.bounds.height() / 2.0)
    }

    /// Labels prefer the outer side of a lane, where there are fewer messages.
    pub(super) fn side(&self, y: f64) -> f64 {
        let last = self.chart.center(self.window.lanes.len().saturating_sub(1));
        if y > self.chart.center(0).midpoint(last) + 1.0 { 1.0 } else { -1.0 }
    }

    /// The line of a message, between the edges of the dots or spans at its ends.
    pub(super) fn route(&self, canvas: &Canvas<'_>, arrow: &'a Arrow) -> Option<Route<'a>> {
        let (chart, transit) = (&self.chart, &arrow.transit);
        let lane = |node| self.window.lanes.iter().position(|it| it.node == node);
        let (sender, receiver) = (lane(transit.from)?, lane(transit.to)?);
        let from = chart.point(sender, transit.sent_at);
        let to = chart.point(receiver, transit.ends_at);
        let dots =
            |node, time| self.dots.iter().filter(move |it| (it.node, it.event.at) == (node, time));
        let end = |dot: Option<&Dot<'_>>, at: Point, other: Point| match dot {
            Some(dot) => dot.at.translated(dot.at.direction(other), DOT_RADIUS + 1.0),
            // Between close spans, too little of the line would remain.
            None if chart.pitch < LARGE_PITCH && !self.window.is_annotated => at,
            None => {
                Point::new(at.x, at.y + self.span_reach(at).unwrap_or(0.0).copysign(other.y - at.y))
            }
        };
        // A node receives before it sends.
        let start = end(dots(transit.from, transit.sent_at).next_back(), from, to);
        let tip = end(dots(transit.to, transit.ends_at).next(), to, from);
        let mut route = canvas.route_between(arrow, start, tip);
        let on_route = |stop| (from.lerp(to, stop).y - start.y) / (tip.y - start.y);
        route.stops = label_stops(sender.abs_diff(receiver)).map(on_route).collect();
        if transit.fate == Fate::InFlight {
            let is_blocked = canvas.partition.as_ref().is_some_and(|it| it.blocks(transit));
            let reach = match transit.ends_at {
                Tick::MAX => canvas.progress(transit),
                _ => route.fraction_at(chart.axis.position(canvas.run.time.now())),
            };
            route.reach = reach.min(if is_blocked { BLOCKED_REACH } else { 1.0 });
        }
        Some(route)
    }
}

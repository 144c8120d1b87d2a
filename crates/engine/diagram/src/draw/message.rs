//! Renders in-flight messages as arrowheads with trails. If there is space, a message also has a
//! pill (a rounded label).

use quorate_core::Tone;

use super::label::Label;
use super::link::rotated;
use super::{Highlights, Selection};
use crate::cluster::{ClusterDiagram, Density};
use crate::font::Font;
use crate::frame::{Frame, MessagePosition};
use crate::geometry::{Area, Direction, Point, Size};
use crate::layout::DetailLevel;
use crate::message::{
    Delivery, HEAD_LENGTH, MessageVisual, PILL_PADDING, half_extent, split_label,
};
use crate::placement::{Owner, Placement};
use crate::shape::Shape;
use crate::{class, labels};

/// The maximum number of message labels, for readability.
const LABELS_MAX: usize = 8;
const WAITING_LABELS_MAX: usize = 20;
/// The spacing of candidate positions along a link, and the number of positions tried in each
/// direction.
const CANDIDATE_SPACING: f64 = 12.0;
const CANDIDATES_PER_DIRECTION: i32 = 20;
/// Candidate lateral offsets of a pill from its link (positive is to the right). Only the first
/// [`NEAR_OFFSETS`] offsets are tried, unless the label is important to the lesson step.
const OFFSETS: [f64; 11] = [0.0, 13.0, -13.0, 26.0, -26.0, 44.0, -44.0, 62.0, -62.0, 80.0, -80.0];
const NEAR_OFFSETS: usize = 3;
/// An arrowhead with its tip at the origin.
const HEAD: &str = "M0 0L-12 5.5L-10 0L-12-5.5Z";
/// The disk icon, a cylinder.
const DISK: &str = "M-4 -3a4 2 0 0 0 8 0a4 2 0 0 0-8 0v6a4 2 0 0 0 8 0v-6";

/// The cached message shapes. In most frames, only their positions change.
#[derive(Default)]
pub(super) struct MessageDrawing {
    /// One entry per message in the diagram.
    cached: Vec<CachedMessage>,
    has_pills: bool,
}

struct CachedMessage {
    visual: MessageVisual,
    /// The arrowhead without a pill.
    arrowhead: Shape,
    /// The alternative pills for this message. The first shows the full label. If the label
    /// includes details, a second pill shows only the message name.
    pills: Vec<Pill>,
}

struct Pill {
    label: Label,
    /// The distance from the tip of the arrowhead to the center of the pill.
    center_offset: f64,
    /// The arrowhead with this pill behind it.
    shape: Shape,
}

impl CachedMessage {
    fn new(message: &MessageVisual, diagram: &ClusterDiagram, highlights: &Highlights) -> Self {
        let class = format!("message {}{}", class::tone(message.tone), state_class(message));
        let group = if message.is_unsent() {
            // The message does not exist in the simulator yet, so it cannot be selected.
            Shape::group(&format!("{class} is-unsent")).with_tooltip(&message.name)
        } else {
            let shape = highlights.group(Selection::Message(message.id), &class);
            shape.set("data-message", &message.id.to_string())
        };
        let arrowhead = group
            .with_accessible_name(&message.name)
            .with(rotated(Shape::path("head", HEAD), message.angle));
        let mut cached = Self { visual: message.clone(), arrowhead, pills: Vec::new() };
        if has_pills(diagram, highlights) {
            let (name, details) = split_label(&message.label);
            let dropped = labels::DROPPED.as_str(diagram.options.language);
            let details = if message.is_blocked_by_partition { dropped } else { details };
            cached.add_pill(name, details);
            if !details.is_empty() {
                cached.add_pill(name, "");
            }
        }
        cached
    }

    fn add_pill(&mut self, name: &str, details: &str) {
        let mut name = Label::text("message-label", Font::LABEL_BOLD, name);
        if self.visual.is_unsent() {
            let disk = Label { shape: Shape::path("disk", DISK), size: Size::new(8.0, 10.0) };
            name = Label::join(true, &[name, disk]);
        }
        let label = Label::join(false, &[name, Label::text("details", Font::LABEL, details)]);
        let label = label.boxed("pill", Size::new(PILL_PADDING, 8.0));
        let center_offset = half_extent(label.size, self.forward()) + HEAD_LENGTH;
        let center = Point::default().translated(self.forward(), -center_offset);
        let shape = self.arrowhead.clone().with(label.shape.clone().at(center));
        self.pills.push(Pill { label, center_offset, shape });
    }

    fn forward(&self) -> Direction {
        self.visual.origin.direction(self.visual.end)
    }

    /// Returns the message's shape with a pill directly behind the arrowhead, or `None` if that
    /// space is occupied.
    fn with_pill(&self, at: Point, owner: Owner, placement: &mut Placement) -> Option<Shape> {
        // Use the short pill only on links that are too short for the full pill. The choice depends
        // only on the link, because switching pills in flight would cause flicker.
        let length = self.visual.origin.distance(self.visual.end) * self.visual.stop_fraction;
        let pill = self
            .pills
            .iter()
            .find(|pill| 3.5 * pill.center_offset < length)
            .or(self.pills.last())?;
        let area =
            Area::around(at.translated(self.forward(), -pill.center_offset), pill.label.size);
        placement.claim(owner, &[area]).then(|| pill.shape.clone())
    }

    /// Points on the message's path, nearest to `at` first.
    fn nearby_points(&self, at: Point) -> impl Iterator<Item = Point> {
        let (forward, MessageVisual { origin, start, end, .. }) = (self.forward(), &self.visual);
        let last = start.lerp(*end, self.visual.stop_fraction);
        let range = forward.dot(*origin)..=forward.dot(last) + 1.0;
        let along = |count: i32| {
            CANDIDATE_SPACING * f64::from(if count % 2 == 0 { count / 2 } else { -count / 2 })
        };
        let points = (1..=2 * CANDIDATES_PER_DIRECTION)
            .map(move |count| at.translated(forward, along(count)));
        points.filter(move |point| range.contains(&forward.dot(*point)))
    }

    /// Slides the message along its path until a pill fits on or next to the path.
    fn slide(
        &self,
        at: &mut Point,
        offsets: &[f64],
        owner: Owner,
        placement: &mut Placement,
    ) -> Option<Shape> {
        let forward = self.forward();
        for pill in &self.pills {
            for &offset in offsets {
                for tip in self.nearby_points(*at) {
                    let center = tip
                        .translated(forward, -pill.center_offset)
                        .translated(forward.right(), offset);
                    let areas = [
                        Area::around(center, pill.label.size).expanded(1.0),
                        head_area(tip, forward),
                    ];
                    if forward.dot(center.relative_to(self.visual.origin))
                        > -CANDIDATE_SPACING - offset.abs()
                        && placement.claim(owner, &areas)
                    {
                        *at = if self.visual.is_blocked_by_partition { *at } else { tip };
                        return Some(
                            self.arrowhead.clone().with(pill.label.centered_in(areas[0], *at)),
                        );
                    }
                }
            }
        }
        None
    }
}

/// True if pills are enabled. A static view labels the most important messages even if many
/// messages are in flight.
fn has_pills(diagram: &ClusterDiagram, highlights: &Highlights) -> bool {
    diagram.density == Density::Pills
        || highlights.is_static && diagram.layout.detail >= DetailLevel::Headline
}

/// The class suffix for a message that will be lost or is waiting in a queue.
const fn state_class(message: &MessageVisual) -> &'static str {
    match (message.delivery.is_lost(), message.is_waiting()) {
        (true, _) => " is-lost",
        (false, true) => " is-queued",
        (false, false) => "",
    }
}

fn head_area(tip: Point, forward: Direction) -> Area {
    Area::around(tip.translated(forward, -8.0), Size::new(4.0, 6.0))
}

impl MessageDrawing {
    /// Updates the cached shapes. Unchanged messages keep their existing shapes. The cache and the
    /// diagram's messages are both sorted by ID.
    pub(super) fn update(&mut self, diagram: &ClusterDiagram, highlights: &Highlights) {
        let has_pills = has_pills(diagram, highlights);
        let is_same_pill_mode = std::mem::replace(&mut self.has_pills, has_pills) == has_pills;
        let mut old_cache = std::mem::take(&mut self.cached).into_iter().peekable();
        for message in diagram.messages.iter().filter(|_| diagram.density != Density::Merged) {
            while old_cache.next_if(|entry| entry.visual.id < message.id).is_some() {}
            let reused = old_cache.next_if(|entry| is_same_pill_mode && entry.visual == *message);
            self.cached
                .push(reused.unwrap_or_else(|| CachedMessage::new(message, diagram, highlights)));
        }
    }

    /// Renders the trails and the messages. Pills are placed in priority order, in the space that
    /// `placement` leaves free. A message whose pill does not fit is drawn as an arrowhead only.
    pub(super) fn layers(
        &self,
        diagram: &ClusterDiagram,
        frame: &Frame,
        highlights: &Highlights,
        placement: &Placement,
    ) -> [Shape; 2] {
        let mut placement = placement.clone();
        let all = self.cached.iter().zip(frame.messages.iter().copied());
        let mut shown: Vec<VisibleMessage<'_>> = all
            .filter(|(it, position)| {
                position.opacity > 0.0 && is_shown(&it.visual, diagram, highlights)
            })
            .map(|(it, position)| (it, position, None))
            .collect();
        if self.has_pills {
            add_pills(&mut shown, diagram, highlights, &mut placement);
        }
        let (mut trails, mut messages) = (Shape::group("trails"), Shape::group("messages"));
        for (index, (message, mut position, shape)) in shown.into_iter().enumerate() {
            let (visual, forward) = (&message.visual, message.forward());
            let is_stationary = highlights.is_static || visual.is_waiting();
            if is_stationary && shape.is_none() && !visual.is_blocked_by_partition {
                let is_free = |tip: &Point| {
                    placement.claim(Owner::Message(index), &[head_area(*tip, forward)])
                };
                position.at =
                    message.nearby_points(position.at).find(is_free).unwrap_or(position.at);
            }
            let fade = |shape: Shape| {
                if position.opacity < 1.0 && !highlights.is_static {
                    shape.number("opacity", position.opacity)
                } else {
                    shape
                }
            };
            if (diagram.density == Density::Pills || shape.is_some())
                && visual.id.from != visual.id.to
            {
                let class = format!("trail {}{}", class::tone(visual.tone), state_class(visual));
                trails.push(fade(Shape::line(
                    &class,
                    position.trail,
                    position.at.translated(forward, -9.0),
                )));
            }
            messages.push(fade(shape.unwrap_or_else(|| message.arrowhead.clone())).at(position.at));
        }
        [trails, messages]
    }
}

/// A visible message, its position, and its shape if it has a pill.
type VisibleMessage<'a> = (&'a CachedMessage, MessagePosition, Option<Shape>);

fn add_pills(
    shown: &mut [VisibleMessage<'_>],
    diagram: &ClusterDiagram,
    highlights: &Highlights,
    placement: &mut Placement,
) {
    // In a static view, a message that is blocked by a partition is drawn at the partition
    // boundary.
    for (CachedMessage { visual, .. }, position, _) in shown.iter_mut() {
        if highlights.is_static && visual.is_blocked_by_partition {
            position.at = visual.start.lerp(visual.end, visual.stop_fraction);
            placement.reserve(Owner::Boundary(0), Area::around(position.at, Size::new(16.0, 16.0)));
        }
    }
    let mut labeled: Vec<&MessageVisual> = Vec::new();
    for priority in LabelPriority::ALL {
        for (index, (message, position, shape)) in shown.iter_mut().enumerate() {
            let (visual, owner) = (&message.visual, Owner::Message(index));
            // In manual delivery mode, the user needs the labels to choose a message, so more
            // labels are allowed.
            let is_held = visual.delivery == Delivery::Held;
            let max = if visual.is_waiting() && !is_held { WAITING_LABELS_MAX } else { LABELS_MAX };
            if labeled.len() >= max || LabelPriority::of(visual, diagram, highlights) != priority {
                continue;
            }
            let is_repeated = labeled.iter().any(|it| {
                it.label == visual.label
                    && it.is_blocked_by_partition == visual.is_blocked_by_partition
            });
            let is_minor = visual.is_blocked_by_partition
                || visual.tone == Tone::Heartbeat
                || diagram.density != Density::Pills;
            *shape = if is_held && is_repeated {
                None
            } else if visual.is_waiting() {
                message.slide(&mut position.at, &OFFSETS[..NEAR_OFFSETS], owner, placement)
            } else if !highlights.is_static {
                message.with_pill(position.at, owner, placement)
            } else if is_repeated && is_minor {
                None
            } else {
                let is_needed = priority <= LabelPriority::ToSubject && !is_repeated;
                let offsets = if is_needed { &OFFSETS } else { &OFFSETS[..NEAR_OFFSETS] };
                message.slide(&mut position.at, offsets, owner, placement)
            };
            labeled.extend(shape.is_some().then_some(visual));
        }
    }
}

/// True if the message is drawn. A static view hides routine messages, except those just sent by a
/// highlighted participant.
fn is_shown(message: &MessageVisual, diagram: &ClusterDiagram, highlights: &Highlights) -> bool {
    let is_routine =
        highlights.hidden_messages.contains(&message.id) && !message.is_blocked_by_partition;
    !highlights.is_static
        || message.is_waiting()
        || is_just_sent_by_subject(message, diagram, highlights)
        || !(message.is_unsent() || is_routine)
}

/// True if a highlighted participant sent the message in the current tick. A tick may contain
/// several events.
fn is_just_sent_by_subject(
    message: &MessageVisual,
    diagram: &ClusterDiagram,
    highlights: &Highlights,
) -> bool {
    message.sent == diagram.now && highlights.subjects.contains(message.id.from)
}

/// A message's priority when there is not enough space to label every message. Variants are ordered
/// from highest to lowest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum LabelPriority {
    /// The selected message, or a response that a client is about to receive.
    Selected,
    JustSent,
    ToSubject,
    FromSubject,
    Other,
    Routine,
}

impl LabelPriority {
    const ALL: [Self; 6] = [
        Self::Selected,
        Self::JustSent,
        Self::ToSubject,
        Self::FromSubject,
        Self::Other,
        Self::Routine,
    ];

    fn of(message: &MessageVisual, diagram: &ClusterDiagram, highlights: &Highlights) -> Self {
        let (from, to) = (message.id.from, message.id.to);
        // During playback, the priority must not change from one event to the next.
        let is_new = highlights.is_static
            && (message.cause == diagram.events
                || is_just_sent_by_subject(message, diagram, highlights));
        if highlights.selection == Selection::Message(message.id) || is_new && to.is_client() {
            Self::Selected
        } else if from == to {
            Self::Routine
        } else if is_new {
            Self::JustSent
        } else if highlights.subjects.contains(to) {
            Self::ToSubject
        } else if highlights.subjects.contains(from) || from.is_client() || to.is_client() {
            Self::FromSubject
        } else if message.tone == Tone::Heartbeat {
            Self::Routine
        } else {
            Self::Other
        }
    }
}

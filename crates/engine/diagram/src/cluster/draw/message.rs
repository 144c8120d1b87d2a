//! Renders the messages in flight, and their entries in the key.
//!
//! A featured message is a marker on a straight path. The others are arrowheads or dots. A stopped
//! picture has labels instead, which [`super::pill`] places.

use quorate_core::{CompactSort, Tick, Tone, tr};

use super::label::Label;
use super::legend::KeyEntry;
use super::{Highlights, Selection, pill};
use crate::cluster::emphasis::MessageStyle;
use crate::cluster::frame::{Frame, position};
use crate::cluster::marker::{MARKER_RADIUS, named_size};
use crate::cluster::message::{Delivery, MessageVisual};
use crate::cluster::{ClusterDiagram, Density};
use crate::graphics::class;
use crate::graphics::font::Font;
use crate::graphics::geometry::{Area, Direction, Point, Size};
use crate::graphics::placement::Placement;
use crate::graphics::shape::{Shape, rotated};

/// More markers than this cannot be followed at once.
pub(super) const MARKERS_MAX: usize = 8;
/// Messages that await manual delivery stand still, and the user must tell them apart.
const WAITING_MARKERS_MAX: usize = 20;
/// Colors make more markers readable, so that two clients can each reach five nodes.
const CONTEST_MARKERS_MAX: usize = 10;
/// A circle of [`MARKER_RADIUS`] with a point on its right.
const MARKER: &str = "M17 0L6.5 8.3A10.5 10.5 0 1 1 6.5-8.3Z";
/// The same at two thirds of the size, for a marker without a glyph.
const PLAIN_MARKER: &str = "M11.3 0L4.3 5.5A7 7 0 1 1 4.3-5.5Z";
const ARROWHEAD: &str = "M6 0L-6 5L-3.5 0L-6-5Z";
/// The arrowhead in front of a name, with its base at the origin.
const TIP: &str = "M12 0L0 4.5L2.5 0L0-4.5Z";
const TIP_HALF_WIDTH: f64 = 4.5;
/// The space between a name and the rear corners of its arrowhead.
const TIP_GAP: f64 = 1.5;
const CROSS: &str = "M-4-4L4 4M4-4L-4 4";
const BARS: &str = "M-2.5-4.5V4.5M2.5-4.5V4.5";
const TOKEN: &str = "M0-6L6 0L0 6L-6 0Z";
/// The distance from the center of a marker to the name of its client.
const TAG_DISTANCE: f64 = 18.0;
pub(super) const DOT_RADIUS: f64 = 3.0;

/// The symbol that stands for a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Symbol {
    Marker,
    Arrowhead,
    Dot,
    /// The message was lost here.
    Cross,
    /// The message waits for a partition to heal, or for its paused receiver.
    Bars,
}

impl Symbol {
    fn shape(self, message: &MessageVisual, angle: f64) -> Shape {
        match self {
            Self::Marker if let Some(name) = &message.carried_name => named(message, name),
            Self::Marker if message.is_plain => {
                Shape::group(if message.marker.is_reply { "marker is-reply" } else { "marker" })
                    .with(rotated(Shape::path("head", PLAIN_MARKER), angle))
            }
            Self::Marker => {
                let glyph = if message.is_token {
                    Shape::path("glyph is-token", TOKEN)
                } else {
                    Label::text("glyph", Font::LABEL_BOLD, &message.marker.glyph).shape
                };
                let is_outlined = message.marker.is_reply && !message.is_token;
                Shape::group(if is_outlined { "marker is-reply" } else { "marker" })
                    .with(rotated(Shape::path("head", MARKER), angle))
                    .with(glyph)
            }
            Self::Arrowhead => rotated(Shape::path("head", ARROWHEAD), angle),
            Self::Dot => Shape::circle("head is-dot", DOT_RADIUS),
            Self::Cross => Shape::path("head is-cross", CROSS),
            Self::Bars => Shape::path("head is-bars", BARS),
        }
    }
}

/// A marker that carries its message's name.
fn named(message: &MessageVisual, name: &str) -> Shape {
    let (size, forward) = (named_size(name), message.origin.direction(message.end));
    let base = tip_distance(size, forward);
    // The shaft ends inside the arrowhead.
    let arrow = Shape::group("")
        .with(Shape::line("shaft", Point::default(), Point::new(base + TIP_HALF_WIDTH, 0.0)))
        .with(Shape::path("tip", TIP).at(Point::new(base, 0.0)));
    Shape::group(if message.marker.is_reply { "marker is-reply" } else { "marker" })
        .with(rotated(arrow, message.angle))
        .with(Shape::rect("head", Area::around(Point::default(), size), MARKER_RADIUS))
        .with(Label::text("glyph", Font::LABEL_BOLD, name).shape)
}

/// The distance from the center of a name to the base of its arrowhead. If the name hid a rear
/// corner, the rest of the arrowhead would seem to point backward.
fn tip_distance(size: Size, forward: Direction) -> f64 {
    let radius = MARKER_RADIUS + TIP_GAP;
    let half = size.width / 2.0 - MARKER_RADIUS;
    let [cosine, sine] = [forward.dx.abs(), forward.dy.abs()];

    // The part of the base that is nearest to the name's round end is the last to get clear, either
    // of that end or of the straight side.
    let across = (half * sine - TIP_HALF_WIDTH).max(0.0);
    if across <= radius * cosine {
        half * cosine + (radius * radius - across * across).sqrt()
    } else {
        (radius + TIP_HALF_WIDTH * cosine) / sine
    }
}

/// The text on a marker, unless it is a symbol or the accessible name already contains it.
fn unspoken_text(message: &MessageVisual) -> Option<&str> {
    match &message.carried_name {
        Some(_) if carries_label(message) || message.name.contains(&message.marker.name) => None,
        Some(_) => Some(&message.marker.name),
        None if message.is_plain || message.is_token || !message.marker.is_abbreviation => None,
        None => Some(&message.marker.glyph),
    }
}

/// True if the message's marker shows its whole label.
fn carries_label(message: &MessageVisual) -> bool {
    message.carried_name.as_ref().is_some_and(|it| it.ends_with(&message.label))
}

/// Names the client of a marker that has only its color to show for it.
fn tag(message: &MessageVisual, diagram: &ClusterDiagram) -> Option<Shape> {
    let has_client = message.id.from.is_client() || message.id.to.is_client();
    let client = message.contender.filter(|_| diagram.clients.len() > 1)?;
    let label = Label::text("tag", Font::LABEL_BOLD, &client.to_string());
    // The tag lies on the outer side of the lane.
    let right = message.origin.direction(message.end).right();
    let at = match &message.carried_name {
        _ if carries_label(message) || has_client => return None,
        Some(_) => Point::new(0.0, TAG_DISTANCE.copysign(right.dy)),
        None => Point::default().translated(right, TAG_DISTANCE),
    };
    Some(Shape::group("marker").with(label.shape).at(at))
}

/// A message with its shape, which all frames share.
struct Drawn {
    visual: MessageVisual,
    symbol: Symbol,
    /// The accessible name, with the numbers of any highlights.
    name: String,
    shape: Shape,
}

impl Drawn {
    fn new(
        visual: &MessageVisual,
        symbol: Symbol,
        diagram: &ClusterDiagram,
        highlights: &Highlights,
    ) -> Self {
        let tag = tag(visual, diagram).filter(|_| symbol == Symbol::Marker);
        let language = diagram.options.language;
        let name =
            highlights.numbered(visual.name.clone(), &|| vec![visual.element_name()], language);
        let shape =
            group(visual, &name, symbol, highlights).with_all(tag).with_tooltip(&visual.name);
        Self { visual: visual.clone(), symbol, name, shape }
    }
}

/// A message in one frame.
pub(super) struct Placed<'a> {
    pub(super) message: &'a MessageVisual,
    cached: &'a Drawn,
    pub(super) symbol: Symbol,
    pub(super) at: Point,
    opacity: f64,
    /// True if the label of another copy of the broadcast stands for this one.
    pub(super) shares_label: bool,
    /// The full label and its place.
    pub(super) pill: Option<(Label, Area)>,
    /// The other messages of the sender that the same wall stops, for which this one stands.
    pub(super) copies: Vec<&'a MessageVisual>,
}

impl Placed<'_> {
    /// True if `message` can share this symbol. It must have the same sender and symbol, and the
    /// same receiver unless a partition stops both. A static diagram also separates the kinds.
    fn can_stand_for(&self, message: &MessageVisual, symbol: Symbol, is_static: bool) -> bool {
        let own = self.message;
        let is_stopped = |visual: &MessageVisual| {
            visual.is_blocked_by_partition || visual.delivery == Delivery::Held
        };
        own.id.from == message.id.from
            && self.symbol == symbol
            && (own.id.to == message.id.to || (is_stopped(own) && is_stopped(message)))
            && (own.kind == message.kind || !is_static)
    }

    /// The bounds of the label, or else of the symbol.
    pub(super) fn area(&self) -> Area {
        let symbol = Area::around(self.at, Size::new(0.0, 0.0)).expanded(MARKER_RADIUS);
        self.pill.as_ref().map_or(symbol, |it| it.1)
    }
}

fn group(message: &MessageVisual, name: &str, symbol: Symbol, highlights: &Highlights) -> Shape {
    // A user of voice control selects a marker by saying its text.
    let name = match unspoken_text(message) {
        Some(text) if symbol == Symbol::Marker => &format!("{name} ({text})"),
        _ => name,
    };
    let class = format!("message {}", classes(message));
    let group = if message.is_unsent() {
        // The message does not exist in the simulator yet, so it cannot be selected.
        Shape::group(&format!("{class} is-unsent")).with_accessible_name(name)
    } else {
        let shape = highlights.group(Selection::Message(message.id), &class);
        highlights.exposed(shape.set("data-message", &message.id.to_string()), name)
    };
    group.with(symbol.shape(message, message.angle))
}

fn tone_class(message: &MessageVisual) -> &'static str {
    match message.contender {
        Some(client) => class::contender(client),
        None if message.style == MessageStyle::Own => class::OWN,
        None => class::tone(message.tone),
    }
}

/// The classes for a message's color, and for being lost, queued or delivered.
fn classes(message: &MessageVisual) -> String {
    let state = match (message.delivery.is_lost(), message.is_waiting()) {
        (true, _) => " is-lost",
        (false, true) => " is-queued",
        (false, false) if message.is_gone => " is-delivered",
        (false, false) => "",
    };
    [tone_class(message), state].concat()
}

/// Chooses the symbol of each message. The oldest get the markers, so that a marker lasts until
/// its message arrives, and those bound for a wall come last.
/// The user's request and the selected sender have markers of their own.
fn symbols(diagram: &ClusterDiagram, highlights: &Highlights) -> Vec<Symbol> {
    let mut by_age: Vec<_> = diagram.messages.iter().enumerate().collect();
    by_age.compact_sort_by_key(|(_, it)| (it.is_blocked_by_partition, it.sent, it.cause));
    let (mut symbols, mut counts) = (vec![Symbol::Dot; by_age.len()], [0; 2]);
    for (index, message) in by_age {
        let is_preferred = message.style == MessageStyle::Own
            || highlights.selection == Selection::Node(message.id.from);
        let count = &mut counts[usize::from(is_preferred)];
        let max = match message {
            _ if message.is_waiting() => WAITING_MARKERS_MAX,
            MessageVisual { contender: Some(_), .. } => CONTEST_MARKERS_MAX,
            _ => MARKERS_MAX,
        };
        symbols[index] = match message {
            MessageVisual { delivery: Delivery::Held, .. } => Symbol::Bars,
            MessageVisual { is_token: true, .. } => Symbol::Marker,
            MessageVisual { style: MessageStyle::Dot, .. } => Symbol::Dot,
            MessageVisual { carried_name: Some(_), .. } => Symbol::Marker,
            // The markers in front of a paused node would hide each other.
            _ if message.is_receiver_paused
                && message.arrives <= diagram.now
                && !message.is_waiting()
                && !message.delivery.is_lost()
                && !highlights.is_static =>
            {
                Symbol::Bars
            }
            _ if *count >= max => Symbol::Arrowhead,
            _ => {
                *count += 1;
                Symbol::Marker
            }
        };
    }
    symbols
}

/// The cached message shapes. In most frames, only their positions change.
#[derive(Default)]
pub(super) struct MessageDrawing {
    /// One entry per message in the diagram, and so sorted by ID.
    cached: Vec<Drawn>,
}

impl MessageDrawing {
    /// Updates the cache. Unchanged messages keep their shapes.
    pub(super) fn update(&mut self, diagram: &ClusterDiagram, highlights: &Highlights) {
        let mut old = std::mem::take(&mut self.cached).into_iter().peekable();
        if diagram.density == Density::Merged {
            return;
        }
        for (message, symbol) in diagram.messages.iter().zip(symbols(diagram, highlights)) {
            while old.next_if(|it| it.visual.id < message.id).is_some() {}
            let reused = old.next_if(|it| it.symbol == symbol && it.visual == *message);
            self.cached
                .push(reused.unwrap_or_else(|| Drawn::new(message, symbol, diagram, highlights)));
        }
    }

    /// Each message with its symbol during playback, except those that have faded by `now`.
    pub(super) fn symbols(&self, now: Tick) -> Vec<(&MessageVisual, Symbol)> {
        let visible = self
            .cached
            .iter()
            .filter(|it| now < it.visual.sent || position(&it.visual, now).opacity > 0.0);
        let blocked = visible
            .clone()
            .filter(|it| it.visual.is_blocked_by_partition && it.symbol != Symbol::Dot);
        let all = visible.map(|it| (&it.visual, it.symbol));
        let all = all.filter(|it| !it.0.is_blocked_by_partition || it.1 == Symbol::Marker);
        all.chain(blocked.map(|it| (&it.visual, Symbol::Cross))).collect()
    }

    /// The visible messages of a frame.
    pub(super) fn place(
        &self,
        diagram: &ClusterDiagram,
        frame: &Frame,
        highlights: &Highlights,
        placement: &Placement,
    ) -> Vec<Placed<'_>> {
        let is_static = highlights.is_static;
        let mut placed: Vec<Placed<'_>> = Vec::new();
        for (cached, position) in self.cached.iter().zip(&frame.messages) {
            let message = &cached.visual;
            // A static diagram also shows where a message was lost.
            let opacity =
                if is_static && frame.time >= message.sent { 1.0 } else { position.opacity };
            if opacity == 0.0 {
                continue;
            }

            // A cross marks where a message was lost. A static diagram also marks a future loss.
            let is_at_wall = message.is_blocked_by_partition
                && cached.symbol != Symbol::Dot
                && (is_static || position.progress >= message.stop_fraction);
            let (symbol, at) = if is_at_wall || (message.is_gone && message.delivery.is_lost()) {
                (Symbol::Cross, message.at(message.stop_fraction))
            } else {
                (cached.symbol, position.at)
            };

            // Stopped messages would pile up, so they share a symbol unless the user chose one.
            let is_chosen =
                [highlights.selection, highlights.focus].contains(&Selection::Message(message.id));
            if (is_at_wall || symbol == Symbol::Bars)
                && !is_chosen
                && let Some(first) =
                    placed.iter_mut().find(|other| other.can_stand_for(message, symbol, is_static))
            {
                first.copies.push(message);
                continue;
            }

            let mut new = Placed {
                message,
                cached,
                symbol,
                at,
                opacity,
                pill: None,
                shares_label: false,
                copies: Vec::new(),
            };
            let has_label = symbol == Symbol::Marker && carries_label(message);
            if is_chosen && !is_static && !has_label {
                pill::attach(&mut new, diagram);
            }
            placed.push(new);
        }
        if is_static {
            pill::place_all(&mut placed, diagram, highlights, placement.clone());
        }
        placed
    }
}

/// Renders two layers: the trails and dots, which pass behind the nodes, and the other messages.
pub(super) fn layers(placed: &[Placed<'_>], highlights: &Highlights) -> [Shape; 2] {
    let (mut trails, mut messages) = (Shape::group("trails"), Shape::group("messages"));
    // Heartbeats lie below the other markers, and labels above them.
    let (mut markers, mut labeled) = (Vec::new(), Vec::new());
    for &Placed { message, cached, symbol, at, opacity, shares_label, ref pill, .. } in placed {
        let fade =
            |shape: Shape| if opacity < 1.0 { shape.number("opacity", opacity) } else { shape };
        if pill.is_some() || shares_label || !matches!(symbol, Symbol::Dot | Symbol::Arrowhead) {
            trails.push(fade(Shape::line(
                &format!("trail {}", classes(message)),
                message.origin,
                at,
            )));
        }
        if symbol == Symbol::Marker {
            let class = format!("trail is-ahead {}", tone_class(message));
            trails.push(fade(Shape::line(&class, at, message.at(message.stop_fraction))));
        }
        let is_cached = symbol == cached.symbol && pill.is_none();
        let shape = fade(if is_cached {
            cached.shape.clone()
        } else {
            group(message, &cached.name, symbol, highlights)
        })
        .at(at);
        match pill {
            Some((label, area)) => {
                // A label beside the path could be mistaken for that of another link.
                if !area.expanded(-3.0).is_crossed_by(message.origin, at) {
                    trails.push(Shape::line(
                        &format!("tether {}", tone_class(message)),
                        at,
                        area.center(),
                    ));
                }
                labeled.push(shape.with(label.centered_in(*area, at)));
            }
            None if matches!(symbol, Symbol::Dot | Symbol::Arrowhead) => trails.push(shape),
            None if message.tone == Tone::Heartbeat => messages.push(shape),
            None => markers.push(shape),
        }
    }
    [trails, messages.with_all(markers).with_all(labeled)]
}

/// One entry for each kind of short marker, oldest first, and one for each other symbol.
pub(super) fn key_entries(
    mut messages: Vec<(&MessageVisual, Symbol)>,
    diagram: &ClusterDiagram,
) -> Vec<KeyEntry> {
    let language = diagram.options.language;
    messages.compact_sort_by_key(|(it, symbol)| (*symbol as u8, it.cause));
    let mut entries: Vec<KeyEntry> = Vec::new();
    for (message, symbol) in messages {
        let (name, tone) = match symbol {
            Symbol::Marker if message.carried_name.is_some() => continue,
            Symbol::Marker if message.is_token => (&*message.label, tone_class(message)),
            Symbol::Marker => (&*message.marker.name, tone_class(message)),
            Symbol::Arrowhead => (tr!(language, "others" as messages), "tone-neutral"),
            Symbol::Cross => (tr!(language, "lost"), "tone-refuse"),
            Symbol::Bars => (tr!(language, "held" as messages), "tone-neutral"),
            Symbol::Dot => continue,
        };
        if entries.iter().all(|it| it.name != name) {
            let (width, shift) = if symbol == Symbol::Marker { (25.0, -1.5) } else { (10.0, 0.0) };
            let shape =
                Shape::group("").with(symbol.shape(message, 0.0).at(Point::new(shift, 0.0)));
            let symbol = Label { shape, size: Size::new(width, 2.0 * MARKER_RADIUS) };
            entries.push(KeyEntry { symbol, tone, name: name.to_owned() });
        }
    }
    entries
}

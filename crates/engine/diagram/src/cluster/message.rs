//! The static properties of an in-flight message: endpoints, label and expected outcome.

use quorate_core::diagrams::{DiagramRecord, Fate, Transit};
use quorate_core::staging::{ClusterDetail, Staging};
use quorate_core::{
    CompactSort, Effect, Language, Meta, NodeId, OperationResult, Outcome, SortedMap, SortedSet,
    Status, Text, Tick, Tone, Transport, text, tr,
};
use quorate_simulator::{DiskMode, InFlightMessage, LossReason, Lost, MessageId, Packet, World};

use crate::cluster::emphasis::MessageStyle;
use crate::cluster::marker::{MARKER_RADIUS, Marker};
use crate::cluster::{ClusterDiagram, Density, status_of};
use crate::graphics::font::Font;
use crate::graphics::geometry::Point;
use crate::graphics::text::{join_phrases, truncated};

/// The display data for a message.
#[derive(Clone, PartialEq, Debug)]
pub struct MessageVisual {
    /// The message's stable ID.
    pub id: MessageId,
    /// The time at which the message was sent, or released by a partition.
    pub sent: Tick,
    /// The scheduled arrival time. This is set even if the message will be lost.
    pub arrives: Tick,
    /// The expected outcome.
    pub delivery: Delivery,
    /// The tone (semantic color) of the message kind.
    pub tone: Tone,
    /// The ID of the message kind.
    pub kind: &'static str,
    /// The short label. Empty if the density is [`Density::Merged`].
    pub label: String,
    /// The marker. Empty if the density is [`Density::Merged`].
    pub marker: Marker,
    /// The text that replaces the marker's glyph while there is room for it.
    pub carried_name: Option<String>,
    /// True if the marker omits its glyph.
    pub(crate) is_plain: bool,
    /// The client whose color the message has, if several can compete for one decision.
    pub contender: Option<NodeId>,
    /// The fields that a lesson reveals, with their labels.
    pub(crate) fields: Vec<String>,
    /// The accessible name. Empty if the density is [`Density::Merged`].
    pub name: String,
    /// The point at which the message's trail leaves the sender.
    pub origin: Point,
    /// The start of the marker's path, which is clear of the sender.
    pub start: Point,
    /// The end of the message's path.
    pub end: Point,
    /// The direction of travel, in degrees clockwise from the positive x axis.
    pub angle: f64,
    /// The point at which the animation stops, as a fraction of the path length.
    pub stop_fraction: f64,
    /// True if the message stops at a partition boundary.
    pub is_blocked_by_partition: bool,
    /// The sequence number of the event in which the message was sent.
    pub cause: u64,
    /// True if the receiver is paused. In that case, the message waits at the end of its path.
    pub(crate) is_receiver_paused: bool,
    /// The message's position as a fraction of the path length. `None` unless the message is
    /// awaiting manual delivery or held by a stalled connection.
    pub(crate) queue_fraction: Option<f64>,
    /// A hash of the payload.
    pub(crate) payload_hash: u64,
    /// True for the token of a ring.
    pub(crate) is_token: bool,
    /// True if the message has already been delivered or lost.
    pub(crate) is_gone: bool,
    pub(crate) style: MessageStyle,
}

impl MessageVisual {
    /// The point at a fraction of the message's path.
    pub(crate) fn at(&self, fraction: f64) -> Point {
        self.start.lerp(self.end, fraction)
    }

    /// The last part of the message's element ID.
    pub(crate) fn element_name(&self) -> String {
        format!("{}-{}/{}", self.id.from, self.id.to, self.kind)
    }

    /// True if the message is awaiting manual delivery or held by a partition.
    #[must_use]
    pub const fn is_waiting(&self) -> bool {
        self.queue_fraction.is_some()
    }

    /// Moves a waiting message behind `previous`, if both messages are waiting on the same link.
    fn queue_behind(&mut self, previous: Option<&Self>) {
        let link = (self.id.from, self.id.to);
        let previous = previous.filter(|it| (it.id.from, it.id.to) == link && self.is_waiting());
        if let Some((previous, progress)) = previous.and_then(|it| Some((it, it.queue_fraction?))) {
            let ahead = self.origin.distance(previous.start.lerp(previous.end, progress));
            let distance = (ahead - QUEUE_SPACING).max(MARKER_RADIUS);
            let length = self.start.distance(self.end).max(1.0);
            self.queue_fraction = Some((distance - self.origin.distance(self.start)) / length);
        }
    }

    /// True if the message cannot be sent until the sender's disk write completes.
    pub(crate) const fn is_unsent(&self) -> bool {
        self.id.number == UNSENT
    }
}

/// The expected outcome of a message, assuming that no further fault occurs.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Delivery {
    /// The message is delivered.
    Arrives,
    /// The message is lost in transit.
    LostByNetwork,
    /// The link was down when the message was sent.
    CutWhenSent,
    /// The link will be down when the message arrives.
    CutOnArrival,
    /// The receiver is down.
    ReceiverDown,
    /// The message waits at its sender until a partition heals.
    Held,
}

impl Delivery {
    /// True if the message will be lost.
    #[must_use]
    pub const fn is_lost(self) -> bool {
        !matches!(self, Self::Arrives | Self::Held)
    }
}

/// The kind, tone and label of a packet.
pub(crate) struct PacketDescription {
    pub(crate) tone: Tone,
    pub(crate) kind: &'static str,
    pub(crate) label: Label,
}

pub(crate) enum Label {
    Text(Text),
    Plain(String),
}

/// Messages keep this far to the right of their link, so that opposite directions stay apart.
pub(crate) const LANE_OFFSET: f64 = 4.8;
/// Labels wider than this are split into a name and details.
const ONE_LINE_WIDTH_MAX: f64 = 100.0;
/// The sequence number for unsent messages. Real sequence numbers start at 1.
const UNSENT: u32 = 0;

/// The position of the oldest waiting message on a link, as a fraction of its path.
const QUEUE_FRONT: f64 = 0.35;
/// The fractions of its path at which a message stops if the network loses it, and if its link is
/// cut.
const LOSS_STOP: f64 = 0.6;
const CUT_STOP: f64 = 0.5;
/// The distance between waiting messages on the same link.
const QUEUE_SPACING: f64 = 20.0;
/// The maximum number of messages drawn in the queue that a partition holds on one link.
const HELD_PER_LINK_MAX: usize = 3;
const LABEL_CHARACTERS_MAX: usize = 32;
/// The maximum number of messages drawn. Drawing more would take longer and make no visible
/// difference.
const VISIBLE_MESSAGES_MAX: usize = 4_000;

/// The in-flight messages. If there are too many to draw, returns a sample from each link.
pub(crate) fn visible_messages(world: &World) -> impl Iterator<Item = &InFlightMessage> {
    let stride = (world.in_flight_count() / VISIBLE_MESSAGES_MAX + 1) as u32;
    world.in_flight().filter(move |in_flight| in_flight.id.number.is_multiple_of(stride))
}

/// True if the lesson step, if any, shows this message.
pub(crate) fn is_staged(
    id: MessageId,
    packet: &Packet,
    sent_at: Tick,
    diagram: &ClusterDiagram,
) -> bool {
    diagram.options.staging.draws_message(id.from, id.to, packet.kind_id(diagram.meta), sent_at)
}

/// Returns the packets that will be sent once a pending write is durable. Nodes with a stalled disk
/// are skipped.
fn unsent_packets(world: &World) -> Vec<(MessageId, Packet)> {
    let mut all = Vec::new();
    for (host, from) in world.hosts().iter().zip((0..).map(NodeId::new)) {
        let mut add = |to, packet| {
            all.push((MessageId { from, to, number: UNSENT, copy: all.len() as u16 }, packet));
        };
        let writes = host.writes().filter(|_| host.disk_mode() != DiskMode::Stalled);
        for effect in writes.flat_map(|(_, held)| held) {
            match effect {
                Effect::Send { to, message, .. } if *to != from => {
                    add(*to, Packet::Message(message.clone()));
                }
                Effect::Broadcast { message, .. } => {
                    for to in from.peers(world.processes().len()) {
                        add(to, Packet::Message(message.clone()));
                    }
                }
                Effect::Reply { request, outcome, context } => {
                    add(request.client, Packet::reply(*request, *outcome, context.clone()));
                }
                _ => {}
            }
        }
    }
    all
}

/// A message to draw. The in-flight record is `None` if the message has not been sent yet.
type MessageSource<'a> = (MessageId, &'a Packet, Option<&'a InFlightMessage>);

/// The parts of a [`MessageVisual`] that are expensive to build, and are therefore reused.
struct Appearance {
    tone: Tone,
    kind: &'static str,
    label: String,
    name: String,
    marker: Marker,
}

impl Appearance {
    /// Takes the texts out of a visual that is about to be replaced.
    fn take(old: &mut MessageVisual) -> Self {
        Self {
            tone: old.tone,
            kind: old.kind,
            label: std::mem::take(&mut old.label),
            name: std::mem::take(&mut old.name),
            marker: old.marker.clone(),
        }
    }
}

/// Builds the display data for all messages.
pub(crate) struct MessageBuilder<'a> {
    pub(crate) diagram: &'a ClusterDiagram,
    pub(crate) world: &'a World,
    pub(crate) cuts: &'a SortedSet<(NodeId, NodeId)>,
}

impl MessageBuilder<'_> {
    /// Returns the messages sorted by ID. Reuses the labels from the previous update where
    /// possible.
    pub(crate) fn update(&self, mut previous_visuals: Vec<MessageVisual>) -> Vec<MessageVisual> {
        let unsent_packets =
            if self.diagram.options.shows_unsent { unsent_packets(self.world) } else { Vec::new() };
        let mut sources: Vec<_> =
            visible_messages(self.world).map(|it| (it.id, &it.packet, Some(it))).collect();
        sources.extend(unsent_packets.iter().map(|(id, packet)| (*id, packet, None)));
        sources.retain(|(id, packet, in_flight)| {
            is_staged(*id, packet, in_flight.map_or(Tick::MAX, |it| it.sent_at), self.diagram)
        });
        sources.compact_sort_by_key(|(id, ..)| *id);
        let mut visuals: Vec<MessageVisual> = Vec::with_capacity(sources.len());
        for source @ (id, _, in_flight) in sources {
            let is_queue_full = visuals.iter().nth_back(HELD_PER_LINK_MAX - 1).is_some_and(|it| {
                it.delivery == Delivery::Held && (it.id.from, it.id.to) == (id.from, id.to)
            });
            if is_queue_full {
                continue;
            }
            let cached = previous_visuals.binary_search_by_key(&id, |cached| cached.id).ok();
            let cached = cached.and_then(|index| previous_visuals.get_mut(index));
            if let Some(mut visual) = self.visual(source, self.delivery(id, in_flight), cached) {
                visual.queue_behind(visuals.last());
                visuals.push(visual);
            }
        }
        visuals
    }

    /// Returns a lost message at the point at which it disappeared.
    pub(crate) fn lost(&self, lost: &Lost) -> Option<MessageVisual> {
        let delivery = match lost.reason {
            LossReason::Down => Delivery::ReceiverDown,
            LossReason::Cut => Delivery::CutWhenSent,
            _ => Delivery::LostByNetwork,
        };
        let visual = self.visual((lost.message, &lost.packet, None), delivery, None)?;
        let visual = MessageVisual {
            sent: lost.sent_at,
            arrives: self.diagram.now,
            is_gone: true,
            ..visual
        };
        is_staged(lost.message, &lost.packet, lost.sent_at, self.diagram).then_some(visual)
    }

    /// Returns the latest past message on each link, among those that the lesson step names.
    pub(crate) fn past(&self, record: &DiagramRecord) -> Vec<MessageVisual> {
        let staging = self.diagram.options.staging;
        let staging = Staging { messages: Some(staging.past_messages), ..staging };
        let is_named = |transit: &&Transit| {
            let kind = self.diagram.meta.message_kinds.get(transit.message.kind());
            !staging.past_messages.is_empty()
                && transit.from != transit.to
                && kind.is_some_and(|kind| staging.shows_message(transit.from, transit.to, kind.id))
        };
        let mut latest = SortedMap::new();
        for transit in record.messages().filter(is_named) {
            let known = latest.get_or_insert_with((transit.from, transit.to), || transit);
            if transit.number > known.number {
                *known = transit;
            }
        }
        let visuals = latest.values().filter_map(|&transit| {
            let Transit { from, to, number, copy, sent_at: sent, ends_at: arrives, .. } = *transit;
            let is_lost = transit.fate == Fate::Lost;
            let delivery = if is_lost { Delivery::LostByNetwork } else { Delivery::Arrives };
            let packet = Packet::Message(transit.message.clone());
            let source = (MessageId { from, to, number, copy }, &packet, None);
            let visual = self.visual(source, delivery, None)?;
            // A message that arrived before a partition would seem to cross it.
            (is_lost || !visual.is_blocked_by_partition).then_some(MessageVisual {
                sent,
                arrives,
                is_gone: true,
                ..visual
            })
        });
        visuals.collect()
    }

    fn is_token(&self, id: MessageId, kind: &str) -> bool {
        let sender = self.diagram.nodes.get(id.from.index());
        sender.and_then(|it| it.ring).is_some_and(|ring| ring.tokens.contains(&kind))
    }

    /// The point at which a message leaves its sender, and the ends of its marker's path.
    fn path(&self, id: MessageId) -> Option<[Point; 3]> {
        let (from, to) = (self.diagram.position(id.from)?, self.diagram.position(id.to)?);
        if id.from == id.to {
            let inward = from.direction(self.diagram.layout.bounds.center());
            return Some(
                [from.translated(inward, self.diagram.edge_distance(id.from) + MARKER_RADIUS); 3],
            );
        }
        let forward = from.direction(to);
        let [from, to] = [from, to].map(|it| it.translated(forward.right(), LANE_OFFSET));
        let origin = from.translated(forward, self.diagram.edge_distance(id.from));
        let target = to.translated(forward, -self.diagram.edge_distance(id.to));
        let inset = MARKER_RADIUS.min(origin.distance(target) / 6.0);
        if self.diagram.partition.separates(id.from, id.to) {
            return Some([origin, origin, target]);
        }
        Some([origin, origin.translated(forward, inset), target.translated(forward, -inset)])
    }

    fn is_merged(&self) -> bool {
        self.diagram.density == Density::Merged
    }

    /// True if a partition cannot lose the message.
    fn is_over_tcp(&self, id: MessageId) -> bool {
        let is_between_nodes = !id.from.is_client() && !id.to.is_client();
        is_between_nodes && self.world.setup().network.transport == Transport::Tcp
    }

    /// Builds the display data of a message. `cached` is its previous visual, if it had one.
    fn visual(
        &self,
        (id, packet, in_flight): MessageSource<'_>,
        delivery: Delivery,
        cached: Option<&mut MessageVisual>,
    ) -> Option<MessageVisual> {
        let [origin, start, end] = self.path(id)?;
        let payload_hash = packet.digest();
        let is_waiting = in_flight.is_some_and(|message| message.is_waiting() || message.is_held);

        // A visual that was built while the messages were merged has no texts to reuse.
        let is_reusable = |old: &MessageVisual| {
            (old.payload_hash, old.delivery, old.is_waiting())
                == (payload_hash, delivery, is_waiting)
                && (self.is_merged() || !old.name.is_empty())
        };
        let Appearance { tone, kind, label, name, marker } = match cached {
            Some(old) if is_reusable(old) => Appearance::take(old),
            _ => self.appearance(id, packet, delivery, is_waiting),
        };

        let partition = &self.diagram.partition;
        let crosses_partition = partition.separates(id.from, id.to);
        let stop_fraction = match delivery {
            _ if crosses_partition => {
                partition.distance_inside(start, end) / start.distance(end).max(MARKER_RADIUS)
            }
            Delivery::LostByNetwork => LOSS_STOP,
            Delivery::CutWhenSent | Delivery::Held => CUT_STOP,
            Delivery::Arrives | Delivery::CutOnArrival | Delivery::ReceiverDown => 1.0,
        };
        let queue_front = if delivery == Delivery::Held { stop_fraction } else { QUEUE_FRONT };

        // A message that is not in flight has no scheduled arrival.
        let (sent, arrives, cause) = match in_flight {
            Some(message) => (message.departed_at, message.arrives_at, message.cause),
            None => (self.diagram.now, Tick::MAX, self.diagram.events),
        };
        Some(MessageVisual {
            marker,
            carried_name: None,
            is_plain: false,
            contender: self.diagram.contender_of_message(id, packet),
            id,
            sent,
            arrives,
            delivery,
            tone,
            kind,
            label,
            fields: self.revealed_fields(id, packet),
            name,
            origin,
            start,
            end,
            angle: origin.direction(end).degrees(),
            stop_fraction,
            is_blocked_by_partition: crosses_partition && !is_waiting,
            cause,
            is_receiver_paused: status_of(self.world, id.to) == Status::Paused,
            queue_fraction: is_waiting.then_some(queue_front),
            payload_hash,
            is_token: self.is_token(id, kind),
            is_gone: false,
            style: MessageStyle::Normal,
        })
    }

    fn revealed_fields(&self, id: MessageId, packet: &Packet) -> Vec<String> {
        let ClusterDiagram { options, meta, .. } = self.diagram;
        if options.staging.revealed.is_empty() {
            return Vec::new();
        }
        let owner = format!("{}-{}/{}", id.from, id.to, packet.kind_id(meta));
        crate::cluster::reveal::lines(
            &owner,
            &crate::cluster::reveal::packet_fields(packet),
            options,
        )
    }

    /// Merged messages have only a color.
    fn appearance(
        &self,
        id: MessageId,
        packet: &Packet,
        delivery: Delivery,
        is_waiting: bool,
    ) -> Appearance {
        if self.is_merged() {
            return Appearance {
                tone: tone_of(packet, self.diagram.meta),
                kind: "",
                label: String::new(),
                name: String::new(),
                marker: Marker::default(),
            };
        }
        let language = self.diagram.options.language;
        let description = describe(packet, self.diagram.meta);
        let label = match packet {
            Packet::Message(message)
                if self.diagram.hides(ClusterDetail::Fields)
                    && let Some(kind) = self.diagram.meta.message_kinds.get(message.kind()) =>
            {
                kind.label.as_str(language).to_owned()
            }
            _ => description.label.render(language),
        };
        let mut parts = vec![label];
        parts.extend(self.revealed_fields(id, packet));
        parts.push(text!("from {from} to {to}", from = id.from, to = id.to).render(language));
        if id.number == UNSENT {
            parts.push(tr!(language, "will be sent after the disk write completes").to_owned());
        } else if delivery == Delivery::Held {
            parts.push(tr!(language, "held by a partition").to_owned());
        } else if is_waiting {
            parts.push(tr!(language, "waiting for manual delivery").to_owned());
        } else if delivery.is_lost() {
            parts.push(tr!(language, "will not arrive").to_owned());
        }
        let name = join_phrases(language, &parts);
        let label = truncated(&parts.swap_remove(0), LABEL_CHARACTERS_MAX);
        let marker = Marker::new(packet, &label, self.diagram.meta, language);
        Appearance { tone: description.tone, kind: description.kind, label, name, marker }
    }

    fn delivery(&self, id: MessageId, in_flight: Option<&InFlightMessage>) -> Delivery {
        if in_flight.is_some_and(|it| it.is_held) {
            return Delivery::Held;
        }
        // The link or the receiver may recover before a waiting message is delivered.
        if in_flight.is_some_and(InFlightMessage::is_waiting) {
            return Delivery::Arrives;
        }
        let is_lost = in_flight.is_some_and(|it| it.loss.is_some());
        let is_cut = self.cuts.contains(&(id.from, id.to)) && (is_lost || !self.is_over_tcp(id));
        let status = status_of(self.world, id.to);
        match (is_lost, is_cut) {
            (true, true) => Delivery::CutWhenSent,
            (true, false) => Delivery::LostByNetwork,
            (false, true) => Delivery::CutOnArrival,
            (false, false) if matches!(status, Status::Crashed | Status::Halted) => {
                Delivery::ReceiverDown
            }
            (false, false) => Delivery::Arrives,
        }
    }
}

/// Splits a long label into the message name and its details, such as `RequestVote` and `term 2`.
pub(crate) fn split_label(label: &str) -> (&str, &str) {
    let number = label.find(|it: char| it.is_ascii_digit() || matches!(it, '#' | '('));
    let space = number.and_then(|number| label.get(..number)?.rfind(' '));
    let Some(space) = space.filter(|_| Font::LABEL_BOLD.width(label) > ONE_LINE_WIDTH_MAX) else {
        return (label, "");
    };
    let (name, details) = label.split_at(space);
    // A lowercase word before a plain number is a field name, such as `term`, and belongs to the
    // details.
    let field = name.rsplit_once(' ').filter(|(_, word)| {
        !word.starts_with(char::is_uppercase)
            && !details.starts_with(" #")
            && !details.starts_with(" (")
    });
    let (name, details) = label.split_at(field.map_or(space, |(name, _)| name.len()));
    (name.trim_end_matches([',', ':']), details.trim_start())
}

impl Label {
    pub(crate) fn render(&self, language: Language) -> String {
        match self {
            Self::Text(text) => text.render(language),
            Self::Plain(text) => text.clone(),
        }
    }
}

/// The kind, tone and label of a packet.
pub(crate) fn describe(packet: &Packet, meta: &Meta) -> PacketDescription {
    match packet {
        Packet::Message(message) => {
            let kind = meta.message_kinds.get(message.kind());
            let (tone, kind) = kind.map_or((Tone::Neutral, ""), |kind| (kind.tone, kind.id));
            PacketDescription { tone, kind, label: Label::Text(message.view().label) }
        }
        Packet::Request(request) => PacketDescription {
            tone: Tone::Neutral,
            kind: "request",
            label: Label::Plain(request.command.operation.to_string()),
        },
        Packet::Reply(reply) => {
            let (tone, text) = describe_outcome(reply.outcome);
            PacketDescription { tone, kind: "reply", label: Label::Text(text) }
        }
    }
}

/// Returns only a packet's tone, for views that do not show labels.
pub(crate) fn tone_of(packet: &Packet, meta: &Meta) -> Tone {
    match packet {
        Packet::Message(message) => {
            meta.message_kinds.get(message.kind()).map_or(Tone::Neutral, |kind| kind.tone)
        }
        Packet::Request(..) => Tone::Neutral,
        Packet::Reply(reply) => describe_outcome(reply.outcome).0,
    }
}

/// The tone and label of a response to a client.
pub(crate) fn describe_outcome(outcome: Outcome) -> (Tone, Text) {
    match outcome {
        Outcome::Done(OperationResult::Value(Some(value))) => (Tone::Success, text!("ok {value}")),
        Outcome::Done(OperationResult::Value(None)) => (Tone::Success, text!("no value")),
        Outcome::Done(OperationResult::Mismatch(_)) => (Tone::Success, text!("CAS failed")),
        Outcome::Redirect(Some(node)) => (Tone::Request, text!("redirect {node}")),
        Outcome::Redirect(None) => (Tone::Request, text!("try another node")),
        Outcome::Rejected => (Tone::Rejection, text!("rejected")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_labels_split_after_the_message_name() {
        for (label, name, details) in [
            ("RequestVote term 2", "RequestVote", "term 2"),
            ("RequestVote 任期 2", "RequestVote", "任期 2"),
            ("Append rejected #3", "Append rejected", "#3"),
            ("Token seq 3, aru 2", "Token", "seq 3, aru 2"),
            ("SET x 3", "SET x 3", ""),
            ("Feedback: known", "Feedback: known", ""),
        ] {
            assert_eq!(split_label(label), (name, details));
        }
    }
}

//! Human-readable descriptions of events and messages.

use quorate_core::text::format_duration;
use quorate_core::{Language, Meta, Outcome, Tone, tr};
use quorate_scenario::describe_event;
use quorate_simulator::{Event, EventKind, Packet};

use crate::platform::browser::speech::sentences;

/// A one-sentence summary of an event.
#[derive(Clone, PartialEq)]
pub(super) struct EventText {
    /// The localized summary.
    pub(crate) sentence: String,
    /// The citation for the rule that fired, or an empty string if no rule fired.
    pub(crate) source: &'static str,
}

/// Summarizes an event. Uses the property violation message if there is one. Otherwise, uses a
/// rule's narration, or falls back to a generic description.
pub(super) fn event_text(event: &Event, meta: &'static Meta, language: Language) -> EventText {
    if let Some((_, text)) = event.violations.first() {
        return EventText { sentence: text.render(language), source: "" };
    }
    if let Some(fired) = event.main_rule() {
        return EventText { sentence: fired.text.render(language), source: fired.rule.source };
    }
    EventText { sentence: plain_description(event, meta, language), source: "" }
}

/// Says when and where an event occurred, and what followed from it, for screen readers.
pub(crate) fn timed_event_text(event: &Event, meta: &'static Meta, language: Language) -> String {
    let description = plain_description(event, meta, language);
    let summary = event_text(event, meta, language).sentence;
    let consequence = if summary == description { "" } else { &summary };
    let time = format_duration(event.timestamp.tick);
    sentences(&[&[&time, tr!(language, ": "), &description].concat(), consequence], language)
}

fn plain_description(event: &Event, meta: &'static Meta, language: Language) -> String {
    let location = event.location.map_or_default(|location| location.to_string());
    let description = describe_event(event, meta, language);
    let has_subject = !location.is_empty() && !matches!(event.kind, EventKind::Action(_));
    if has_subject { format!("{location} {description}") } else { description }
}

/// Returns the name of a message's type.
pub(super) fn packet_kind(
    packet: &Packet,
    meta: &'static Meta,
    language: Language,
) -> &'static str {
    match packet {
        Packet::Message(message) => {
            meta.message_kinds.get(message.kind()).map_or("", |kind| kind.label.as_str(language))
        }
        Packet::Request(..) => tr!(language, "request"),
        Packet::Reply(..) => tr!(language, "response"),
    }
}

/// Returns the color category of a message.
pub(crate) fn packet_tone(packet: &Packet, meta: &'static Meta) -> Tone {
    match packet {
        Packet::Message(message) => {
            meta.message_kinds.get(message.kind()).map_or(Tone::Neutral, |kind| kind.tone)
        }
        Packet::Request(..) => Tone::Neutral,
        Packet::Reply(reply) if matches!(reply.outcome, Outcome::Done(_)) => Tone::Success,
        Packet::Reply(..) => Tone::Rejection,
    }
}

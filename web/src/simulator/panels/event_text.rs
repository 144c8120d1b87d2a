//! Human-readable descriptions of events and messages.

use quorate_core::{Language, Meta, Outcome, Phrase, Tone};
use quorate_scenario::{describe_action, describe_no_effect};
use quorate_simulator::{Event, EventKind, LossReason, MessageId, Packet};

use crate::text::panels as texts;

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
    let marked_rule = event.rules.iter().rfind(|fired| fired.rule.mark.is_some());
    if let Some(fired) = marked_rule.or(event.rules.last()) {
        return EventText { sentence: fired.text.render(language), source: fired.rule.source };
    }
    let location = event.location.map(|location| location.to_string()).unwrap_or_default();
    let description = describe(event, meta, language);
    let has_subject = !location.is_empty() && !matches!(event.kind, EventKind::Action(_));
    let sentence = if has_subject { format!("{location} {description}") } else { description };
    EventText { sentence, source: "" }
}

/// Describes an event without mentioning the rules that fired.
pub(crate) fn describe(event: &Event, meta: &'static Meta, language: Language) -> String {
    let from = |message: &MessageId| message.from.into();
    match &event.kind {
        EventKind::Booted => texts::EVENT_BOOT.as_str(language).to_owned(),
        EventKind::Received { message, packet, .. } => {
            let prefix = texts::EVENT_RECEIVE.with([from(message)]).render(language);
            format!("{prefix} {}", packet_label(packet, language))
        }
        EventKind::Lost(lost) => {
            let prefix = texts::EVENT_MESSAGE_LOST.with([from(&lost.message)]).render(language);
            let cause = loss_label(lost.reason).as_str(language);
            format!("{prefix} {} ({cause})", packet_label(&lost.packet, language))
        }
        EventKind::Fired(code) => {
            let timer = meta.timers.get(usize::from(code.kind));
            let timer = timer.map_or("", |timer| timer.label.as_str(language));
            format!("{} {timer}", texts::EVENT_TIMEOUT.as_str(language))
        }
        EventKind::Written => texts::EVENT_DISK_WRITE.as_str(language).to_owned(),
        EventKind::WorkloadRequest => texts::EVENT_REQUEST.as_str(language).to_owned(),
        EventKind::ClientTimeout => texts::EVENT_RETRY.as_str(language).to_owned(),
        EventKind::Disconnected(peer) => {
            texts::EVENT_DISCONNECT.with([(*peer).into()]).render(language)
        }
        EventKind::Action(action) => event.rejection.map_or_else(
            || describe_action(action, meta).render(language),
            |cause| describe_no_effect(action, cause, meta, language),
        ),
    }
}

/// Returns a message's short label.
pub(super) fn packet_label(packet: &Packet, language: Language) -> String {
    match packet {
        Packet::Message(message) => message.view().label.render(language),
        Packet::Request(request) => request.command.operation.to_string(),
        Packet::Reply(reply) => outcome_text(reply.outcome, language),
    }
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
        Packet::Request(..) => texts::REQUEST_KIND.as_str(language),
        Packet::Reply(..) => texts::REPLY_KIND.as_str(language),
    }
}

/// Returns the color category of a message.
pub(super) fn packet_tone(packet: &Packet, meta: &'static Meta) -> Tone {
    match packet {
        Packet::Message(message) => {
            meta.message_kinds.get(message.kind()).map_or(Tone::Neutral, |kind| kind.tone)
        }
        Packet::Request(..) => Tone::Neutral,
        Packet::Reply(reply) if matches!(reply.outcome, Outcome::Done(_)) => Tone::Success,
        Packet::Reply(..) => Tone::Rejection,
    }
}

/// Describes the response to a client request.
pub(super) fn outcome_text(outcome: Outcome, language: Language) -> String {
    use quorate_core::OperationResult;
    let text = match outcome {
        Outcome::Done(OperationResult::Value(Some(value))) => {
            texts::RESPONSE_OK.with([value.into()])
        }
        Outcome::Done(OperationResult::Value(None)) => texts::RESPONSE_EMPTY.text(),
        Outcome::Done(OperationResult::Mismatch(_)) => texts::RESPONSE_MISMATCH.text(),
        Outcome::Redirect(Some(node)) => texts::RESPONSE_REDIRECT.with([node.into()]),
        Outcome::Redirect(None) => texts::RESPONSE_TRY_ANOTHER_NODE.text(),
        Outcome::Rejected => texts::RESPONSE_REJECTED.text(),
    };
    text.render(language)
}

/// Returns a label that explains why a message was lost.
pub(super) const fn loss_label(reason: LossReason) -> &'static Phrase<0> {
    match reason {
        LossReason::Network => &texts::LOST_NETWORK,
        LossReason::Cut => &texts::LOST_LINK_CUT,
        LossReason::Down => &texts::LOST_RECEIVER_DOWN,
        LossReason::Dropped => &texts::LOST_DROPPED,
        LossReason::Disconnected => &texts::LOST_DISCONNECTED,
    }
}

//! The message inspector: fields, send and arrival times, and cause.

use quorate_core::{Argument, Meta, Tick, phrase, text, tr};
use quorate_diagram::class;
use quorate_player::Session;
use quorate_scenario::{loss_label, packet_label};
use quorate_simulator::{Event, EventKind, InFlightMessage, MessageId, Packet};
use yew::{Html, classes, html};

use super::super::messages::{arrival_text, message_buttons};
use super::event::{Cause, cause_button};
use super::facts::field_list;
use super::value::node_chip;
use crate::simulator::context::SimulatorContext;
use crate::simulator::event_text::{packet_kind, packet_tone};

/// The number of recent events to search for a message that is no longer in flight.
const SEARCHED_EVENTS_MAX: usize = 4_000;

/// The data shown in the message inspector.
struct MessageDetails {
    meta: &'static Meta,
    packet: Packet,
    sent: Tick,
    outcome: DeliveryStatus,
    cause: Option<Cause>,
}

/// The delivery status of a message.
enum DeliveryStatus {
    InFlight(InFlightMessage),
    Arrived(Tick),
    Lost(Tick, &'static quorate_core::Phrase<0>),
}

/// Renders the inspector for a message.
pub(super) fn message(sim: &SimulatorContext, id: MessageId) -> Html {
    let details = sim.session.read(|session| find_message(session, id, sim));
    let Some(details) = details else {
        return html! {
            <p class="empty">{ tr!(sim, "This message is no longer in the recorded history.") }</p>
        };
    };
    let tone = class::tone(packet_tone(&details.packet, details.meta));
    let fields = match &details.packet {
        Packet::Message(message) => message.view().fields,
        Packet::Request(..) | Packet::Reply(..) => Vec::new(),
    };
    html! {
        <div class="inspector flex-column">
            <header class="inspector-head wrap-row">
                <h2>{ packet_kind(&details.packet, details.meta, sim.language()) }</h2>
                <span class={classes!("pill", tone)}>
                    { packet_label(&details.packet, sim.language()) }
                </span>
                if id.copy > 0 {
                    <span class="faint">
                        { text!("duplicate {number}", number = id.copy).render(sim.language()) }
                    </span>
                }
            </header>
            <p class="row-of-values">
                { node_chip(sim, id.from) }{ "→" }{ node_chip(sim, id.to) }
                <span class="faint number">{ format!("#{}", id.number) }</span>
            </p>
            { times(sim, &details) }
            if !fields.is_empty() {
                <section class="part">
                    <h3>{ tr!(sim, "Fields") }</h3>
                    { field_list(sim, &fields) }
                </section>
            }
            if matches!(details.outcome, DeliveryStatus::InFlight(_)) {
                <section class="part">
                    <h3>{ tr!(sim, "Actions" as panels) }</h3>
                    { message_buttons(sim, id) }
                </section>
            }
            if let Some(cause) = details.cause {
                <section class="part">
                    <h3>{ tr!(sim, "Cause") }</h3>
                    { cause_button(sim, &cause) }
                </section>
            }
        </div>
    }
}

/// Renders the send time and the time of arrival or loss.
fn times(sim: &SimulatorContext, details: &MessageDetails) -> Html {
    let format_time = |tick: Tick| Argument::Duration(tick).render(sim.language());
    let (label, end_text) = match &details.outcome {
        DeliveryStatus::InFlight(flight) => (phrase!("state"), arrival_text(sim, flight)),
        DeliveryStatus::Arrived(at) => (phrase!("arrived"), format_time(*at)),
        DeliveryStatus::Lost(at, reason) => {
            (phrase!("dropped"), format!("{} · {}", format_time(*at), sim.tr(reason)))
        }
    };
    html! {
        <dl class="facts">
            <div class="fact">
                <dt>{ tr!(sim, "sent" as panels) }</dt><dd>{ format_time(details.sent) }</dd>
            </div>
            <div class="fact"><dt>{ sim.tr(label) }</dt><dd>{ end_text }</dd></div>
        </dl>
    }
}

fn find_message(
    session: &Session,
    id: MessageId,
    sim: &SimulatorContext,
) -> Option<MessageDetails> {
    let meta = session.meta();
    let cause_of = |sender: u64| Cause::of_message(session, id, sender, sim.language());
    if let Some(flight) = session.world().in_flight().find(|flight| flight.id == id) {
        let (packet, sent) = (flight.packet.clone(), flight.sent_at);
        let outcome = DeliveryStatus::InFlight(flight.clone());
        let cause = cause_of(flight.cause);
        return Some(MessageDetails { meta, packet, sent, outcome, cause });
    }
    let events = session.timeline().window().events.iter().rev().take(SEARCHED_EVENTS_MAX);
    events.map(|event| (event, delivery_status_in(event, id))).find_map(|(event, outcome)| {
        let (packet, sent, outcome) = outcome?;
        Some(MessageDetails { meta, packet, sent, outcome, cause: cause_of(event.cause) })
    })
}

/// Returns the message's packet, send time and delivery status if `event` records its delivery or
/// loss.
fn delivery_status_in(event: &Event, id: MessageId) -> Option<(Packet, Tick, DeliveryStatus)> {
    let at = event.timestamp.tick;
    if let EventKind::Received { message, packet, sent_at } = &event.kind
        && *message == id
    {
        return Some((packet.clone(), *sent_at, DeliveryStatus::Arrived(at)));
    }
    let lost = match &event.kind {
        EventKind::Lost(lost) => Some(lost),
        _ => event.lost.as_ref(),
    };
    let lost = lost.filter(|lost| lost.message == id)?;
    Some((lost.packet.clone(), lost.sent_at, DeliveryStatus::Lost(at, loss_label(lost.reason))))
}

//! The panel for in-flight messages, manual delivery and message rules. A rule drops, delays or
//! duplicates future messages.

mod focus;
mod manual;
mod rules;

use quorate_core::{Argument, Meta, Status, text, tr};
use quorate_diagram::class;
use quorate_player::Session;
use quorate_scenario::packet_label;
use quorate_simulator::{InFlightMessage, MessageId, Packet, QueuePlace};
use yew::{Html, classes, component, html, use_node_ref};

use super::inspector::round_for_display;
use crate::simulator::actions::message_actions;
use crate::simulator::cluster_view::show_messages;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::simulator::event_text::{packet_kind, packet_tone};
use crate::state::Selection;
use focus::use_list_focus;
use manual::{WaitingMessages, mode_controls, suspended_timers};
use rules::rules;

/// The maximum number of messages to list. The remainder is shown as a count.
const SHOWN_MAX: usize = 120;

/// Lists the in-flight messages and, in manual delivery mode, the suspended timers.
#[component]
pub(crate) fn MessagesPanel() -> Html {
    let sim = &use_simulator();
    let panel = use_node_ref();
    let (onclick, onkeydown) = use_list_focus(&panel);
    html! {
        <div class="panel-body message-panel flex-column" ref={panel} {onclick} {onkeydown}>
            <h2 class="visually-hidden">{ tr!(sim, "Messages in flight") }</h2>
            { mode_controls(sim) }
            if sim.session.read(Session::is_manual) {
                { suspended_timers(sim) }
                <WaitingMessages />
                { rules(sim) }
            } else {
                // The message list comes last because its height changes during playback. Any
                // controls below it would keep moving.
                { rules(sim) }
                { in_flight(sim) }
            }
        </div>
    }
}

/// Renders the in-flight messages in order of arrival.
fn in_flight(sim: &SimulatorContext) -> Html {
    let (meta, mut messages) = sim.session.read(|session| {
        (session.meta(), session.world().in_flight().cloned().collect::<Vec<InFlightMessage>>())
    });
    messages.sort_by_key(|flight| (flight.is_held, flight.arrives_at, flight.id));
    let hidden_count = messages.len().saturating_sub(SHOWN_MAX);
    let rows = messages.iter().take(SHOWN_MAX).map(|flight| row(sim, meta, flight));
    let skip = {
        let sim = sim.clone();
        move |_| show_messages(&sim)
    };
    html! {
        <section class="part" id="message-list" tabindex="-1">
            if sim.is_free_play() && (sim.is_playing() || messages.is_empty()) {
                <div class="buttons">
                    <button type="button" class="button" onclick={skip}>
                        { tr!(sim, "Pause at the next message") }
                    </button>
                </div>
            }
            if messages.is_empty() {
                <p class="empty">{ tr!(sim, "No messages in flight.") }</p>
            }
            <ul class="messages">{ for rows }</ul>
            if hidden_count > 0 {
                <p class="note">
                    { text!(
                        "and {count} more that arrives later"
                            | "and {count} more that arrive later",
                        count = hidden_count,
                    ).render(sim.language()) }
                </p>
            }
        </section>
    }
}

fn row(sim: &SimulatorContext, meta: &'static Meta, flight: &InFlightMessage) -> Html {
    let id = flight.id;
    let selection = Selection::Message(id);
    let selected = (sim.app.run.selection == selection).then_some("is-chosen");
    let tone = class::tone(packet_tone(&flight.packet, meta));
    let kind = packet_kind(&flight.packet, meta, sim.language());
    let key = format!("{id}");
    let status = if flight.is_waiting() {
        let status = sim.session.read(|session| session.status(id.to));
        let is_down = !id.to.is_client() && matches!(status, Status::Crashed | Status::Halted);
        is_down.then(|| tr!(sim, "the receiver is down").to_owned())
    } else {
        Some(arrival_text(sim, flight))
    };
    html! {
        <li {key} class={classes!("message", selected)}>
            <button type="button" class="message-name wrap-row"
                onclick={sim.inspect_on_click(selection)}
                title={kind} data-control="inspect">
                <span class="endpoints">{ format!("{} → {}", id.from, id.to) }</span>
                <span class={classes!("pill", tone)}>
                    { packet_label(&flight.packet, sim.language()) }
                </span>
                if let Some(status) = status {
                    <span class="faint number">{ status }</span>
                }
            </button>
            { message_buttons(sim, id) }
            if flight.is_waiting() {
                { field_summary(sim, &flight.packet) }
            }
        </li>
    }
}

/// Renders a protocol message's fields on one line.
fn field_summary(sim: &SimulatorContext, packet: &Packet) -> Option<Html> {
    let Packet::Message(message) = packet else { return None };
    let fields = message.view().fields.into_iter().map(|field| {
        html! {
            <span>{ sim.tr(field.label) }{ " " }<b>{ field.value.render(sim.language()) }</b></span>
        }
    });
    Some(html! { <p class="message-fields wrap-row">{ for fields }</p> })
}

/// Formats the time until a message arrives.
pub(super) fn arrival_text(sim: &SimulatorContext, flight: &InFlightMessage) -> String {
    let remaining = flight.arrives_at.saturating_sub(sim.now.clock);
    let place = sim.session.read(|session| session.world().queue_place(flight, sim.now.clock));
    let text = match (flight.loss.is_some(), remaining) {
        _ if let Some(QueuePlace::Outbox(place)) = place => {
            text!("waits to leave {node}, in place {place}", node = flight.id.from)
        }
        _ if let Some(QueuePlace::Inbox(place)) = place => {
            text!("waits in {node}'s inbox, in place {place}", node = flight.id.to)
        }
        (true, _) => text!("will be dropped"),
        _ if flight.is_held => text!("held by a stalled connection"),
        _ if flight.is_waiting() => text!("waiting for delivery"),
        (false, 0) => text!("arrives now"),
        (false, remaining) => {
            text!("arrives in {span}", span = Argument::Duration(round_for_display(remaining)))
        }
    };
    text.render(sim.language())
}

/// Renders the buttons that deliver, drop, delay or duplicate an in-flight message.
pub(super) fn message_buttons(sim: &SimulatorContext, id: MessageId) -> Html {
    let items = sim.session.read(|session| message_actions(id, session.world())).into_iter();
    let buttons = items.filter(|item| sim.allows_action(&item.action)).map(|item| {
        let name = item.name.render(sim.language());
        html! {
            <button type="button" class="button is-small" onclick={sim.act_on_click(item.action)}
                data-control={name.clone()} aria-label={format!("{name}: {} → {}", id.from, id.to)}>
                { name }
            </button>
        }
    });
    html! { <span class="buttons tight">{ for buttons }</span> }
}

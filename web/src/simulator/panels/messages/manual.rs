//! The controls for manual message delivery: the mode toggle, the suspended timers and the messages
//! awaiting delivery.

use quorate_core::time::MILLISECOND;
use quorate_core::{NodeId, Phrase, Status, Tick, phrase, text, tr};
use quorate_lesson::ActionKind;
use quorate_player::{Command, Mode, Session};
use quorate_scenario::Scenario;
use quorate_simulator::{Action, Group, MessagePattern, Setup};
use yew::{Callback, Html, UseStateHandle, component, html, use_effect_with, use_state_eq};

use super::super::inspector::timer_name;
use super::{SHOWN_MAX, row};
use crate::navigation::start_run;
use crate::simulator::actions::{bulk_actions, endpoint_options, endpoint_value, parse_endpoint};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::widgets::{Select, Switch};

/// The simulated time that one click of the "advance" button adds to the clock.
const CLOCK_STEP: Tick = 100 * MILLISECOND;

/// Renders the manual delivery toggle and a button that starts a new run with manual delivery.
pub(super) fn mode_controls(sim: &SimulatorContext) -> Option<Html> {
    if !sim.allows_action(&Action::SetManual(true)) || sim.session.read(Session::uses_grid_view) {
        return None;
    }
    let is_manual = sim.session.read(Session::is_manual);
    let session = sim.session.clone();
    let onchange = Callback::from(move |is_manual| {
        session.send(Command::Pause);
        session.act(Action::SetManual(is_manual));
    });
    let (session, dispatcher) = (sim.session.clone(), sim.app.dispatcher());
    let restart = move |_| start_run(&session.read(new_manual_run), &dispatcher);
    Some(html! {
        <div class="delivery-mode split-row">
            <Switch label={tr!(sim, "Manual delivery")} on={is_manual} {onchange} />
            if sim.mode() != Mode::Exercise && sim.session.other_session().is_none() {
                <button type="button" class="button is-small" onclick={restart}
                    title={tr!(sim, "Restart from time 0 with manual delivery")}>
                    { tr!(sim, "New manual run") }
                </button>
            }
            if !is_manual {
                <p class="note">
                    { tr!(
                        sim,
                        "Messages are delivered and timers fire only when you select them.",
                    ) }
                </p>
            }
        </div>
    })
}

/// Returns a manual delivery scenario that uses the current settings and initial state.
fn new_manual_run(session: &Session) -> Scenario {
    let mut actions = session.timeline().branch().actions().to_vec();
    actions.retain(|it| matches!(it.action, Action::InitialDisk { .. }));
    Scenario { actions, ..Scenario::new(Setup { is_manual: true, ..*session.world().setup() }) }
}

/// Renders a button for each suspended timer and each pending client request.
pub(super) fn suspended_timers(sim: &SimulatorContext) -> Html {
    let mut timers = sim.session.read(|session| timeouts(sim, session));
    timers.retain(|(.., action)| sim.allows_action(action));
    let buttons = timers.into_iter().map(|(owner, name, action)| {
        let label = format!("{}: {owner} {name}", tr!(sim, "Fire"));
        html! {
            <button type="button" class="button is-small" key={label.clone()} aria-label={label}
                data-control="expire" onclick={sim.act_on_click(action)}>
                <b>{ owner.to_string() }</b>{ " " }{ name }
            </button>
        }
    });
    let session = sim.session.clone();
    let advance = move |_| session.seek(session.now().clock + CLOCK_STEP);
    html! {
        <section class="part">
            <div class="list-head split-row">
                <h3>
                    { tr!(sim, "Suspended timers") }
                    if sim.allows(ActionKind::Fire) {
                        <small>{ tr!(sim, "select a timer to fire it") }</small>
                    }
                </h3>
                <button type="button" class="button is-small" onclick={advance}
                    title={tr!(sim, "Advance the clocks, for example to let a lease expire")}>
                    { tr!(sim, "Advance 100 ms") }
                </button>
            </div>
            <div class="suspended-timers">{ for buttons }</div>
        </section>
    }
}

/// Returns the pending timeouts as (owner, name, triggering action) tuples.
fn timeouts(sim: &SimulatorContext, session: &Session) -> Vec<(NodeId, String, Action)> {
    let (world, mut timeouts) = (session.world(), Vec::new());
    let hosts = (0..).map(NodeId::new).zip(world.hosts().iter());
    for (node, host) in hosts.filter(|(node, _)| session.status(*node) == Status::Up) {
        timeouts.extend(host.timers().map(|timer| {
            let name = timer_name(sim, session.meta(), timer.code);
            (node, name, Action::Fire { node, timer: timer.code })
        }));
        if timeouts.len() >= SHOWN_MAX {
            break;
        }
    }
    let clients = (0..).map(NodeId::client).zip(world.clients());
    let waiting_clients = clients.filter(|it| it.1.pending_request().is_some());
    timeouts.extend(waiting_clients.map(|(client, _)| {
        (client, tr!(sim, "request timeout").to_owned(), Action::ExpireRequest(client))
    }));
    timeouts
}

/// Lists the messages awaiting delivery, oldest first, with filters for sender and receiver.
#[component]
pub(super) fn WaitingMessages() -> Html {
    let sim = &use_simulator();
    let (from, to) = (use_state_eq(|| None), use_state_eq(|| None));
    // Another run may not have the chosen nodes.
    use_effect_with(sim.session.clone(), {
        let (from, to) = (from.setter(), to.setter());
        move |_| {
            from.set(None);
            to.set(None);
        }
    });

    let pattern = MessagePattern { from: Group::new(*from), to: Group::new(*to), kind: None };
    let meta = sim.session.read(Session::meta);
    let mut messages: Vec<_> = sim
        .session
        .read(|session| session.world().waiting_messages().into_iter().cloned().collect());
    let is_any_waiting = !messages.is_empty();
    messages.retain(|flight| pattern.matches(flight.id, &flight.packet, meta));
    let hidden_count = messages.len().saturating_sub(SHOWN_MAX);

    html! {
        <section class="part waiting" id="message-list" tabindex="-1"
            aria-label={tr!(sim, "Waiting messages")}>
            <h3>{ tr!(sim, "Waiting messages") }</h3>
            <div class="message-filter wrap-row">
                { node_filter(sim, phrase!("From" as scenario), phrase!("any sender"), &from) }
                <span aria-hidden="true">{ "→" }</span>
                { node_filter(sim, phrase!("To" as scenario), phrase!("any receiver"), &to) }
                { bulk_buttons(sim, pattern) }
            </div>
            if messages.is_empty() {
                <p class="empty">{ empty_text(sim, is_any_waiting) }</p>
            }
            <ul class="messages">
                { for messages.iter().take(SHOWN_MAX).map(|flight| row(sim, meta, flight)) }
            </ul>
            if hidden_count > 0 {
                <p class="note">
                    { text!(
                        "and {count} newer message" | "and {count} newer messages",
                        count = hidden_count,
                    ).render(sim.language()) }
                </p>
            }
        </section>
    }
}

/// A drop-down list that chooses one node. `any` names the option that matches all nodes.
fn node_filter(
    sim: &SimulatorContext,
    label: &'static Phrase<0>,
    any: &'static Phrase<0>,
    node: &UseStateHandle<Option<NodeId>>,
) -> Html {
    let onchange = node.setter().to_callback().reform(|value: String| parse_endpoint(&value));
    html! {
        <Select label={sim.tr(label)} options={endpoint_options(sim, Some(any))}
            value={endpoint_value(**node)} {onchange} />
    }
}

/// The buttons that deliver or drop all messages that match `pattern`.
fn bulk_buttons(sim: &SimulatorContext, pattern: MessagePattern) -> Html {
    let names = [text!("Deliver all"), text!("Drop all")];
    let items = sim.session.read(|session| bulk_actions(pattern, names, session.world()));
    let buttons = items.into_iter().filter(|item| sim.allows_action(&item.action)).map(|item| {
        let name = item.name.render(sim.language());
        html! {
            <button type="button" class="button is-small" data-control={name.clone()}
                onclick={sim.act_on_click(item.action)}>
                { name }
            </button>
        }
    });
    html! { <span class="buttons tight">{ for buttons }</span> }
}

/// Explains why the list is empty.
fn empty_text(sim: &SimulatorContext, is_any_waiting: bool) -> &'static str {
    if is_any_waiting {
        tr!(sim, "No waiting messages match the filter.")
    } else if sim.session.read(|session| session.world().setup().protocol.offers_requests()) {
        tr!(sim, "No messages are waiting. Fire a timer or send a request.")
    } else {
        tr!(sim, "No messages are waiting.")
    }
}

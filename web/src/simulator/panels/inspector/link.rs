//! The inspector for the link between two nodes or clients.

use quorate_core::{NodeId, phrase, text};
use yew::{Html, classes, html};

use crate::simulator::actions::{action_buttons, collapsible_form, link_actions};
use crate::simulator::context::SimulatorContext;
use crate::state::FormKind;

/// Renders the inspector for both directions of a link.
pub(super) fn link(sim: &SimulatorContext, endpoint_a: NodeId, endpoint_b: NodeId) -> Html {
    let (cut, in_flight, actions) = sim.session.read(|session| {
        let world = session.world();
        let cut = [world.is_cut(endpoint_a, endpoint_b), world.is_cut(endpoint_b, endpoint_a)];
        let ends = |from, to| {
            (from, to) == (endpoint_a, endpoint_b) || (from, to) == (endpoint_b, endpoint_a)
        };
        let in_flight = world.in_flight().filter(|flight| ends(flight.id.from, flight.id.to));
        (cut, in_flight.count(), link_actions(endpoint_a, endpoint_b, world))
    });
    html! {
        <div class="inspector flex-column">
            <header class="inspector-head wrap-row">
                <h2>
                    { text!("Link {one}–{other}", one = endpoint_a, other = endpoint_b)
                        .render(sim.language()) }
                </h2>
            </header>
            <p>
                { text!(
                    "{count} message in flight" | "{count} messages in flight",
                    count = in_flight,
                ).render(sim.language()) }
            </p>
            <ul>
                { direction_row(sim, endpoint_a, endpoint_b, cut[0]) }
                { direction_row(sim, endpoint_b, endpoint_a, cut[1]) }
            </ul>
            { action_buttons(sim, actions) }
            if !endpoint_a.is_client() && !endpoint_b.is_client() {
                { collapsible_form(sim, FormKind::LinkLoss(endpoint_a, endpoint_b)) }
            }
        </div>
    }
}

fn direction_row(sim: &SimulatorContext, from: NodeId, to: NodeId, is_cut: bool) -> Html {
    let state = if is_cut { phrase!("cut") } else { phrase!("connected" as panels) };
    let ends = text!("{from} to {to}").render(sim.language());
    let loss = sim.session.read(|session| session.world().link_loss(from, to));
    let loss = loss.filter(|_| !is_cut).map(|loss| {
        let percent = loss.per_mille().div_ceil(10);
        text!("drops {percent}% of messages")
    });
    html! {
        <li class={classes!("link-direction", is_cut.then_some("is-open"))}>
            <span>{ ends }</span>
            <span class="faint">{ loss.unwrap_or(state.text()).render(sim.language()) }</span>
        </li>
    }
}

//! The client inspector: the pending request and the request history.

use quorate_core::{Argument, NodeId, text, tr};
use quorate_scenario::outcome_label;
use quorate_simulator::ClientOperation;
use yew::{Html, classes, html};

use super::value::node_chip;
use crate::simulator::actions::{
    DefaultTarget, RequestForm, action_buttons, offers_requests, retry,
};
use crate::simulator::context::SimulatorContext;

/// The number of recent requests to show.
const REQUESTS_MAX: usize = 12;

/// Renders the inspector for a client.
pub(super) fn client(sim: &SimulatorContext, id: NodeId) -> Html {
    let client_state = sim.session.read(|session| {
        let client = session.world().client(id)?;
        let operations = client.operations();
        let first = operations.len().saturating_sub(REQUESTS_MAX);
        let recent_operations: Vec<ClientOperation> =
            operations.iter().skip(first).copied().collect();
        Some((client.pending_request(), client.leader_hint(), recent_operations))
    });
    let Some((pending_request, leader_hint, operations)) = client_state else {
        return Html::default();
    };
    let status_text = pending_request.map_or_else(
        || tr!(sim, "No pending request.").to_owned(),
        |(command, node)| {
            let operation = Argument::Operation(command.operation);
            text!("Waiting for {node} to respond to {operation}.").render(sim.language())
        },
    );
    html! {
        <div class="inspector flex-column">
            <header class="inspector-head wrap-row">
                <h2>{ id.to_string() }</h2>
                <span class="headline">
                    { text!("Client {node}", node = id).render(sim.language()) }
                </span>
            </header>
            <p>{ status_text }</p>
            if pending_request.is_some() {
                { action_buttons(sim, [retry(id, None)]) }
            }
            if let Some(node) = leader_hint {
                <p>
                    { hint_text(sim, node) }
                    { " " }{ node_chip(sim, node) }
                </p>
            }
            if sim.session.read(|it| offers_requests(it, sim.app.limits.as_ref())) {
                <section class="part">
                    <h3>{ tr!(sim, "Send a request") }</h3>
                    <RequestForm key={id.code()} client={id} />
                </section>
            }
            { history(sim, &operations) }
        </div>
    }
}

/// Describes the node that the client remembers, which is a leader only if the protocol has one.
fn hint_text(sim: &SimulatorContext, node: NodeId) -> String {
    match sim.session.read(|session| DefaultTarget::of(session.meta())) {
        DefaultTarget::Leader => tr!(sim, "Last known leader: {node}."),
        DefaultTarget::Coordinator => tr!(sim, "Last known coordinator: {node}."),
        DefaultTarget::AllNodes | DefaultTarget::AnyNode => tr!(sim, "Preferred node: {node}."),
    }
}

fn history(sim: &SimulatorContext, operations: &[ClientOperation]) -> Html {
    if operations.is_empty() {
        return Html::default();
    }
    let format_time = |tick| Argument::Duration(tick).render(sim.language());
    let rows = operations.iter().rev().map(|operation| {
        let is_pending = operation.returned.is_none();
        let response = operation.returned.map_or_else(
            || tr!(sim, "no response").to_owned(),
            |(_, outcome)| outcome_label(outcome, sim.language()),
        );
        html! {
            <tr class={classes!(is_pending.then_some("is-open"))}>
                <td><code>{ operation.command.operation.to_string() }</code></td>
                <td class="number">{ format_time(operation.invoked) }</td>
                <td>
                    { response }
                    if let Some((returned_at, _)) = operation.returned {
                        <span class="faint number">{ " " }{ format_time(returned_at) }</span>
                    }
                </td>
            </tr>
        }
    });
    html! {
        <section class="part">
            <h3>{ tr!(sim, "Request history") }</h3>
            <div class="table-frame"><table>
                <thead><tr>
                    <th scope="col">{ tr!(sim, "request") }</th>
                    <th scope="col">{ tr!(sim, "time") }</th>
                    <th scope="col">{ tr!(sim, "response") }</th>
                </tr></thead>
                <tbody>{ for rows }</tbody>
            </table></div>
        </section>
    }
}

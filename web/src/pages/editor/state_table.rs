//! The table of a node's latest state changes.

use std::rc::Rc;

use quorate_core::{Argument, NodeId, Status, text, tr};
use quorate_custom_protocol::StateField;
use quorate_player::{Command, Player, Session, Target};
use quorate_scenario::describe_event;
use yew::{Html, classes, component, html};

use super::highlight;
use super::state_log::{NodeState, use_state_log};
use super::trace::{displayed_node_id, selected_node};
use super::workspace::{Workspace, use_workspace};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::state::{AppAction, Selection};

/// The maximum number of states shown.
const COLUMNS_MAX: usize = 12;

/// Buttons that select a node.
pub(super) fn node_buttons(sim: &SimulatorContext, displayed_node: NodeId) -> Html {
    let count = sim.session.read(|session| session.world().setup().nodes);
    let buttons = (0..count).map(NodeId::new).map(|node| {
        html! {
            <button type="button" aria-pressed={(node == displayed_node).to_string()}
                onclick={sim.dispatch_on_click(AppAction::Select(Selection::Node(node)))}>
                { node.to_string() }
            </button>
        }
    });
    html! {
        <div class="segmented node-buttons" role="group" aria-label={tr!(sim, "Node")}>
            { for buttons }
        </div>
    }
}

#[component]
pub(super) fn StateTable() -> Html {
    let (sim, workspace) = (use_simulator(), use_workspace());
    let log = use_state_log(&sim);
    // After a violation, default to the node that restarted last, because the usual cause is that
    // it lost state in the crash.
    let suspect = restarted_node(&log).filter(|_| sim.player(Player::first_violation).is_some());
    let node = selected_node(&sim).or(suspect).unwrap_or_else(|| displayed_node_id(&sim));
    let states = log.get(node.index()).map_or(&[][..], Vec::as_slice);
    // Each column compares a state with its predecessor. The newest state comes first, so it is
    // always visible.
    let columns: Vec<&[Rc<NodeState>]> = states.windows(2).rev().take(COLUMNS_MAX).collect();
    let mut fields: Vec<&StateField> = columns.iter().flat_map(|pair| &pair[1].fields).collect();
    fields.sort_by_key(|field| (!field.durable, &field.name));
    fields.dedup_by_key(|field| (field.durable, &field.name));
    // The most recently changed fields come first, so that they are visible without scrolling.
    fields.sort_by_cached_key(|field| {
        columns.iter().take_while(|pair| pair[0].value(field) == pair[1].value(field)).count()
    });
    let rows = fields.iter().map(|field| {
        html! {
            <tr>
                <th scope="row">
                    <code>{ if field.durable { "disk." } else { "" } }{ &field.name }</code>
                </th>
                { for columns.iter().map(|pair| cell(&sim, &workspace, field, &pair[0], &pair[1])) }
            </tr>
        }
    });
    let title = text!("State of node {node}").render(sim.language());
    html! {
        <div class="state-table flex-column">
            <div class="state-table-head split-row wrap-row">
                <h2>{ &title }</h2>{ node_buttons(&sim, node) }
            </div>
            <div class="state-table-frame" role="group" tabindex="0" aria-label={title}>
                if fields.is_empty() {
                    <p class="output-hint">{ tr!(sim, "No recent state changes.") }</p>
                } else {
                    <table>
                        <thead><tr>
                            <th scope="col">{ tr!(sim, "Newest first") }</th>
                            { for columns.iter().filter_map(|pair| heading(&sim, &pair[1])) }
                        </tr></thead>
                        <tbody>{ for rows }</tbody>
                    </table>
                    <p class="output-hint">
                        { tr!(sim, "Select a changed value to see the line that wrote it.") }
                    </p>
                }
            </div>
        </div>
    }
}

/// The most recently restarted node.
fn restarted_node(log: &[Vec<Rc<NodeState>>]) -> Option<NodeId> {
    let restart = |states: &Vec<Rc<NodeState>>| {
        let crashes = states.windows(2).filter(|pair| pair[0].status == Status::Crashed);
        // Ignore the initial state, because a node that has not started yet also has the status
        // `Crashed`.
        let mut restarts = crashes.filter(|pair| pair[0].event.is_some());
        Some(restarts.next_back()?[1].event.as_ref()?.number)
    };
    let restarts = (0..).zip(log).filter_map(|(index, states)| Some((restart(states)?, index)));
    restarts.max().map(|(_, index)| NodeId::new(index))
}

fn heading(sim: &SimulatorContext, state: &NodeState) -> Option<Html> {
    let event = state.event.as_ref()?;
    let text = describe_event(event, sim.session.read(Session::meta), sim.language());
    let onclick = sim.send_on(Command::PauseAt(Target::Event(event.number)));
    Some(html! {
        <th scope="col">
            <button type="button" {onclick} title={text.clone()}>
                <b>{ Argument::Duration(event.timestamp.tick).render(sim.language()) }</b>
                <span>{ text }</span>
            </button>
        </th>
    })
}

fn cell(
    sim: &SimulatorContext,
    workspace: &Workspace,
    field: &StateField,
    before: &NodeState,
    after: &NodeState,
) -> Html {
    let is_changed = before.value(field) != after.value(field);
    let value = match after.value(field) {
        Some(value) => highlight::value(value),
        None if after.status == Status::Crashed => html! { tr!(sim, "lost") },
        None => html! { tr!(sim, "not set") },
    };
    let is_linked = is_changed && workspace.is_run_current();
    let line = is_linked.then(|| after.assignment_line(&workspace.code(), field)).flatten();
    html! {
        <td class={classes!(is_changed.then_some("is-changed"))}>
            if let Some(line) = line {
                <button type="button" onclick={workspace.command(move |it| it.go_to(line, 0))}
                    title={text!("Line {number}", number = line).render(sim.language())}>
                    { value }
                </button>
            } else {
                <div>{ value }</div>
            }
        </td>
    }
}

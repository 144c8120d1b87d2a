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

/// A column of the table: two consecutive states of a node.
struct Change<'a> {
    before: &'a NodeState,
    after: &'a NodeState,
}

impl Change<'_> {
    fn affects(&self, field: &StateField) -> bool {
        self.before.value(field) != self.after.value(field)
    }
}

/// Shows one node's state, with a row for each field and a column for each recent change.
#[component]
pub(super) fn StateTable() -> Html {
    let (sim, workspace) = (use_simulator(), use_workspace());
    let log = use_state_log(&sim);
    let node = shown_node(&sim, &log);
    let changes = latest_changes(log.get(node.index()).map_or(&[][..], Vec::as_slice));
    let fields = fields_by_recency(&changes);

    let rows = fields.iter().map(|field| {
        html! {
            <tr>
                <th scope="row">
                    <code>{ if field.durable { "disk." } else { "" } }{ &field.name }</code>
                </th>
                { for changes.iter().map(|change| cell(&sim, &workspace, field, change)) }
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
                            { for changes.iter().filter_map(|change| heading(&sim, change.after)) }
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

/// The selected node. After a violation, the default is the node that restarted last, because the
/// usual cause is that it lost state in the crash.
fn shown_node(sim: &SimulatorContext, log: &[Vec<Rc<NodeState>>]) -> NodeId {
    if let Some(node) = selected_node(sim) {
        return node;
    }
    match restarted_node(log) {
        Some(node) if sim.player(Player::first_violation).is_some() => node,
        _ => displayed_node_id(sim),
    }
}

/// The newest change comes first, so that it is always visible.
fn latest_changes(states: &[Rc<NodeState>]) -> Vec<Change<'_>> {
    let pairs = states.windows(2).rev().take(COLUMNS_MAX);
    pairs.map(|pair| Change { before: &pair[0], after: &pair[1] }).collect()
}

/// Lists each field once. The most recently changed fields come first, so that they are visible
/// without scrolling. Among equals, durable fields come first, and then the name decides.
fn fields_by_recency<'a>(changes: &[Change<'a>]) -> Vec<&'a StateField> {
    let mut fields = Vec::from_iter(changes.iter().flat_map(|change| &change.after.fields));
    fields.sort_by_key(|field| (!field.durable, &field.name));
    fields.dedup_by_key(|field| (field.durable, &field.name));
    fields.sort_by_cached_key(|field| {
        changes.iter().take_while(|change| !change.affects(field)).count()
    });
    fields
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
    change: &Change<'_>,
) -> Html {
    let after = change.after;
    let is_changed = change.affects(field);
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

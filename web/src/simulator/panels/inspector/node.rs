//! The node inspector.

use quorate_core::{Meta, NodeId, NodeView, Phrase, Status, phrase, tr};
use quorate_diagram::class;
use quorate_player::Session;
use quorate_simulator::Host;
use yew::{Html, classes, html};

use super::cell_row::{CellRowTable, ReplicaCounts, replica_counts};
use super::clock_and_disk::{clock, disk};
use super::facts::{durable_fields, quorum_progress, relations, table, volatile_fields};
use super::node_actions::node_actions;
use super::own_settings::setting_overrides;
use super::timers::timers;
use crate::simulator::context::SimulatorContext;
use crate::simulator::grid_view::propagation_details;
use crate::simulator::last_decision::last_decision;

/// The data shown in the node inspector.
struct NodeDetails {
    meta: &'static Meta,
    view: NodeView,
    status: Status,
    host: Host,
    replica_counts: ReplicaCounts,
    node_count: usize,
}

/// Renders the inspector for a node.
pub(super) fn node(sim: &SimulatorContext, id: NodeId) -> Html {
    let details = sim.session.read(|session| {
        Some(NodeDetails {
            meta: session.meta(),
            view: session.view(id)?,
            status: session.status(id),
            host: session.world().hosts().get(id.index())?.clone(),
            // Skip counting replicas in the grid view, which has thousands of nodes.
            replica_counts: if session.uses_grid_view() {
                ReplicaCounts::new()
            } else {
                replica_counts(session)
            },
            node_count: session.world().processes().len(),
        })
    });
    let Some(details) = details else { return Html::default() };
    let is_grid = sim.session.read(Session::uses_grid_view);
    let active_timers = details.host.timers().copied().collect();
    let cell_rows = details.view.cell_rows.iter().map(|cell_row| {
        html! {
            <CellRowTable cell_row={cell_row.clone()}
                replica_counts={details.replica_counts.clone()} nodes={details.node_count} />
        }
    });
    // Tables that explain a recent decision by the node are shown before the other tables.
    let (decisions, other_tables): (Vec<_>, Vec<_>) =
        details.view.tables.iter().partition(|table| table.deciding_index.is_some());
    html! {
        <div class="inspector flex-column">
            { header(sim, id, &details) }
            { last_decision(sim, id).unwrap_or_default() }
            { setting_overrides(sim, id) }
            { for details.view.meter.iter().map(|it| quorum_progress(sim, it)) }
            { for decisions.into_iter().map(|it| table(sim, it)) }
            if is_grid {
                { propagation_details(sim, id) }
            }
            { volatile_fields(sim, &details.view) }
            { durable_fields(sim, &details.view, details.host.writes_pending()) }
            { timers(sim, details.meta, id, active_timers) }
            { node_actions(sim, id, details.status) }
            { for cell_rows.filter(|_| !is_grid) }
            { for other_tables.into_iter().map(|it| table(sim, it)) }
            { relations(sim, &details.view.relations) }
            <section class="part host-info flex-column">
                { clock(sim, id, &details.host) }
                { disk(sim, id, &details.host) }
            </section>
        </div>
    }
}

fn header(sim: &SimulatorContext, id: NodeId, details: &NodeDetails) -> Html {
    let view = &details.view;
    let badge = view.badge.map(|badge| badge.render(sim.language()));
    let stop_reason = match details.status {
        Status::Up => None,
        Status::Paused => Some(String::new()),
        Status::Crashed => Some(tr!(sim, "Only its durable state remains.").to_owned()),
        Status::Halted => Some(halt_reason(sim, &details.host)),
    };
    html! {
        <header class="inspector-head wrap-row">
            <h2>{ id.to_string() }</h2>
            { role_chip(sim, view, details.status) }
            <span class="headline">{ view.headline.render(sim.language()) }</span>
            if let Some(badge) = badge {
                <span class="faint">{ badge }</span>
            }
            if let Some(group) = view.group {
                <span class={classes!("epoch-chip", class::epoch(group.id))}>
                    { group.label.render(sim.language()) }
                </span>
            }
            if let Some(text) = stop_reason.filter(|text| !text.is_empty()) {
                <p class="note is-warning">{ text }</p>
            }
        </header>
    }
}

/// Renders a node's role, or its status if it is not running.
pub(super) fn role_chip(sim: &SimulatorContext, view: &NodeView, status: Status) -> Html {
    if status != Status::Up {
        return html! {
            <span class={classes!("role-chip", class::status(status), "tone-down")}>
                { sim.tr(status_label(status)) }
            </span>
        };
    }
    let (shape, tone) = (class::shape(view.role.shape), class::tone(view.role.tone));
    html! {
        <span class={classes!("role-chip", tone)}>
            <svg class={classes!("role-icon", shape)} viewBox="0 0 16 16" aria-hidden="true">
                <circle class="outer" cx="8" cy="8" r="6" />
                <circle class="inner" cx="8" cy="8" r="3" />
            </svg>
            { sim.tr(view.role.label) }
        </span>
    }
}

/// Returns the label for a node status.
pub(super) const fn status_label(status: Status) -> &'static Phrase<0> {
    match status {
        Status::Up => phrase!("up"),
        Status::Paused => phrase!("paused"),
        Status::Crashed => phrase!("crashed"),
        Status::Halted => phrase!("halted"),
    }
}

fn halt_reason(sim: &SimulatorContext, host: &Host) -> String {
    let reason = host.halt_reason().map_or_else(String::new, |it| it.render(sim.language()));
    format!("{} {reason}", tr!(sim, "The node halted after an error or an invariant violation:"))
}

//! The cluster overview: a table of all nodes.

use quorate_core::{Argument, NodeId, NodeView, Status, tr};
use quorate_player::Session;
use quorate_simulator::Host;
use yew::{Html, html};

use super::metrics::metrics;
use super::node::role_chip;
use super::timers::round_for_display;
use super::value::node_chip;
use crate::platform::deferred::{Deferred, DeferredComponent};
use crate::simulator::context::SimulatorContext;

/// One node's row in the table.
struct Row {
    id: NodeId,
    view: NodeView,
    status: Status,
    /// The time until the node's next timer fires.
    next_timer: Option<u64>,
}

/// Renders the protocol's metrics and the node table.
pub(crate) fn overview(sim: &SimulatorContext) -> Html {
    if sim.session.read(Session::uses_grid_view) {
        let meta = sim.session.read(Session::meta);
        return html! {
            <div class="inspector flex-column">
                <header class="inspector-head wrap-row"><h2>{ sim.tr(meta.title) }</h2></header>
                <Deferred part={DeferredComponent::GridSummary} />
                { metrics(sim) }
            </div>
        };
    }
    let (meta, node_rows) = sim.session.read(|session| {
        let nodes = session.world().processes().len() as u16;
        let node_rows = (0..nodes).map(NodeId::new).filter_map(|id| {
            let host = session.world().hosts().get(id.index());
            let timers = host.into_iter().flat_map(Host::timers);
            Some(Row {
                id,
                view: session.view(id)?,
                status: session.status(id),
                next_timer: timers.map(|timer| timer.remaining(sim.now.clock)).min(),
            })
        });
        (session.meta(), node_rows.collect::<Vec<_>>())
    });
    html! {
        <div class="inspector flex-column">
            <header class="inspector-head wrap-row"><h2>{ sim.tr(meta.title) }</h2></header>
            <p>{ sim.tr(meta.summary) }</p>
            { metrics(sim) }
            <section class="part">
                <h3>{ tr!(sim, "Cluster") }</h3>
                <div class="table-frame"><table class="cluster">
                    <thead><tr>
                        <th scope="col">{ tr!(sim, "node") }</th>
                        <th scope="col">{ tr!(sim, "role") }</th>
                        <th scope="col">{ tr!(sim, "state") }</th>
                        <th scope="col">{ tr!(sim, "next timer") }</th>
                    </tr></thead>
                    <tbody>{ for node_rows.iter().map(|node_row| row(sim, node_row)) }</tbody>
                </table></div>
                <p class="faint">{ tr!(sim, "Select a node, message or event to inspect it.") }</p>
            </section>
        </div>
    }
}

fn row(sim: &SimulatorContext, node_row: &Row) -> Html {
    let badge = node_row.view.badge.map(|badge| badge.render(sim.language()));
    let next = node_row.next_timer.filter(|_| node_row.status == Status::Up);
    let next = next
        .map(|remaining| Argument::Duration(round_for_display(remaining)).render(sim.language()));
    html! {
        <tr key={node_row.id.code()}>
            <td>{ node_chip(sim, node_row.id) }</td>
            <td>{ role_chip(sim, &node_row.view, node_row.status) }</td>
            <td>
                { node_row.view.headline.render(sim.language()) }
                if let Some(badge) = badge {
                    <span class="faint">{ " " }{ badge }</span>
                }
            </td>
            <td class="number">{ next.unwrap_or_default() }</td>
        </tr>
    }
}

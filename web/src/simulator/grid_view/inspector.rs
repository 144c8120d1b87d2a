//! Inspector sections for the grid view: node counts by state, and one node's gossip history.

use quorate_core::{Argument, NodeId, Phrase, phrase, text, tr};
use quorate_diagram::{GridCell, PropagationTrace};
use yew::{Html, component, html};

use super::{cell_counts, format_percentage, legend_label};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::state::Selection;

/// Maximum number of nodes listed in a gossip path.
const PATH_LENGTH_MAX: usize = 40;

/// Shows the number of nodes in each state.
#[component]
pub(crate) fn GridSummary() -> Html {
    let sim = &use_simulator();
    let Some(cells) = sim.session.read(cell_counts) else { return Html::default() };
    let visible =
        cells.into_iter().filter(|(cell, _, count)| *cell != GridCell::Down || *count > 0);
    let rows = visible.map(|(cell, name, count)| {
        html! {
            <tr>
                <td>{ legend_label(sim, cell, name) }</td>
                <td class="number">{ count }</td>
                <td class="number"><b>{ format_percentage(sim, count) }</b></td>
            </tr>
        }
    });
    let node_count = sim.session.read(|session| session.world().processes().len());
    html! {
        <section class="part">
            <h3>
                { tr!(sim, "Grid view") }
                <small>
                    { text!(
                        "{count} node" | "{count} nodes",
                        count = node_count,
                    ).render(sim.language()) }
                </small>
            </h3>
            <table class="grid-stats"><tbody>{ for rows }</tbody></table>
            <p class="faint">
                { tr!(
                    sim,
                    "Any node can contact any other, so position does not affect the protocol. The \
                     later a node received the update, the farther it is from the center. Its \
                     angle is determined by its ID.",
                ) }
            </p>
        </section>
    }
}

/// Renders the peers to which a node sent the update, and the path by which the update reached the
/// node.
pub(crate) fn propagation_details(sim: &SimulatorContext, node: NodeId) -> Html {
    let trace = sim.session.read(|session| {
        Some(PropagationTrace::new(session.world().monitor()?.propagation()?, node))
    });
    let Some(trace) = trace else { return Html::default() };
    html! { <>{ recipients_section(sim, &trace) }{ path_section(sim, &trace) }</> }
}

fn recipients_section(sim: &SimulatorContext, trace: &PropagationTrace) -> Html {
    let recipients = trace.sends.iter().map(|(send, is_first_delivery)| {
        let result = match is_first_delivery {
            Some(true) => phrase!("first delivery"),
            Some(false) => phrase!("already had the update"),
            None => phrase!("not received yet"),
        };
        html! {
            <tr>
                <td class="number">{ Argument::Duration(send.at).render(sim.language()) }</td>
                <td>{ node_button(sim, send.to) }</td>
                <td>{ sim.tr(result) }</td>
            </tr>
        }
    });
    let headers: [&'static Phrase<0>; 3] =
        [phrase!("time"), phrase!("recipient"), phrase!("result")];
    html! {
        <section class="part">
            <h3>{ tr!(sim, "Nodes contacted") }</h3>
            if trace.sends.is_empty() {
                <p class="faint">{ tr!(sim, "None yet.") }</p>
            } else {
                <table class="grid-recipients">
                    <thead><tr>{ for headers.map(|head| html! {
                        <th scope="col">{ sim.tr(head) }</th>
                    }) }</tr></thead>
                    <tbody>{ for recipients }</tbody>
                </table>
            }
        </section>
    }
}

/// Of a long path, only the end is listed.
fn path_section(sim: &SimulatorContext, trace: &PropagationTrace) -> Html {
    let summary = match trace.path.split_last() {
        Some((arrival, earlier)) => text!(
            "{count} hop, {time}" | "{count} hops, {time}",
            count = earlier.len(),
            time = Argument::Duration(arrival.at),
        )
        .render(sim.language()),
        None => String::new(),
    };
    let skipped = trace.path.len().saturating_sub(PATH_LENGTH_MAX);
    let nodes = trace.path.iter().skip(skipped).enumerate().map(|(index, arrival)| {
        let arrow = if index > 0 { " → " } else { "" };
        html! { <>{ arrow }{ node_button(sim, arrival.node) }</> }
    });
    html! {
        <section class="part">
            <h3>{ tr!(sim, "Propagation path") }<small>{ summary }</small></h3>
            if trace.path.is_empty() {
                <p class="faint">{ tr!(sim, "This node has not received the update.") }</p>
            } else {
                <p class="grid-path">{ for nodes }</p>
            }
        </section>
    }
}

fn node_button(sim: &SimulatorContext, node: NodeId) -> Html {
    html! {
        <button type="button" class="quiet" onclick={sim.inspect_on_click(Selection::Node(node))}>
            { node.to_string() }
        </button>
    }
}

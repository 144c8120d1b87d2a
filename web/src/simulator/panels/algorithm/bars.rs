//! The toolbar above the code listing and the legend below it.

use quorate_core::{Argument, NodeId, phrase, text, tr};
use quorate_player::Session;
use quorate_scenario::limits::NODES_MAX;
use yew::{Callback, Html, UseStateHandle, html};

use super::handler::{Command, ListingControls};
use super::highlight::Highlight;
use crate::simulator::context::SimulatorContext;
use crate::state::{AppAction, Selection};
use crate::widgets::Select;

/// Renders the node selector, the execution status and the pseudocode/Rust toggle.
pub(super) fn toolbar(
    sim: &SimulatorContext,
    node: Option<NodeId>,
    highlight: Option<&Highlight>,
) -> Html {
    let notation_button = |is_rust: bool, label| {
        html! {
            <button type="button" aria-pressed={(sim.app.shows_rust == is_rust).to_string()}
                onclick={sim.dispatch_on_click(AppAction::ShowRust(is_rust))}>
                { sim.tr(label) }
            </button>
        }
    };
    html! {
        <div class="algorithm-bar flex-row">
            { node_selector(sim, node) }
            { status(sim, highlight) }
            <div class="segmented" role="group" aria-label={tr!(sim, "Code view")}>
                { notation_button(false, phrase!("Pseudocode")) }
                { notation_button(true, phrase!("Rust")) }
            </div>
        </div>
    }
}

fn node_selector(sim: &SimulatorContext, followed_node: Option<NodeId>) -> Html {
    let count = sim.session.read(|session| session.world().setup().nodes);
    // The list is truncated for very large clusters. The user can select any other node in the grid
    // view.
    let listed_nodes = (0..count.min(NODES_MAX)).map(NodeId::new);
    let nodes =
        listed_nodes.chain(followed_node.filter(|node| node.index() >= usize::from(NODES_MAX)));
    let value = |node: NodeId| node.index().to_string();
    let name = |node: NodeId| text!("Node {node}").render(sim.language());
    let mut options = vec![(String::new(), tr!(sim, "All nodes").to_owned())];
    options.extend(nodes.map(|node| (value(node), name(node))));
    let dispatcher = sim.app.dispatcher();
    let onchange = Callback::from(move |value: String| {
        let node = value.parse().map(NodeId::new);
        dispatcher.dispatch(AppAction::Select(node.map_or(Selection::Nothing, Selection::Node)));
    });
    html! {
        <Select label={tr!(sim, "Node to follow")} {options} {onchange}
            value={followed_node.map_or_default(value)} />
    }
}

/// Shows when and on which node the highlighted line ran, with a link to the corresponding event.
fn status(sim: &SimulatorContext, highlight: Option<&Highlight>) -> Html {
    let Some(highlight) = highlight else {
        return html! {
            <p class="algorithm-status">{ tr!(sim, "No line was executed recently") }</p>
        };
    };
    let hit = sim.session.read(Session::breakpoint_hit);
    let is_at_breakpoint = hit.is_some_and(|hit| hit.event == highlight.event);
    let phrase = if highlight.is_latest {
        phrase!("{node} at {time}", node, time)
    } else {
        phrase!("Last executed: {node} at {time}", node, time)
    };
    let text = phrase.with([highlight.node.into(), Argument::Duration(highlight.tick)]);
    html! {
        <p class="algorithm-status">
            <b role="status">
                if is_at_breakpoint {
                    <span class="is-long">{ tr!(sim, "Paused at a breakpoint") }</span>
                    <span class="is-short">{ tr!(sim, "Breakpoint") }</span>
                }
            </b>
            <button type="button" title={tr!(sim, "Inspect this event")}
                onclick={sim.inspect_on_click(Selection::Event(highlight.event))}>
                { text.render(sim.language()) }
            </button>
        </p>
    }
}

/// Renders the legend and a checkbox for showing the lines that are hidden by default.
pub(super) fn footer(
    sim: &SimulatorContext,
    controls: &ListingControls,
    shows_all: &UseStateHandle<bool>,
) -> Html {
    let label =
        if sim.app.shows_rust { phrase!("Whole file") } else { phrase!("Optional features") };
    let (checked, shows_all) = (**shows_all, shows_all.setter());
    html! {
        <div class="algorithm-foot wrap-row">
            <span>
                <i class="breakpoint-dot" />
                if controls.breakpoints.is_empty() {
                    { tr!(sim, "Click a line number to set a breakpoint") }
                } else {
                    <button type="button" class="line-link"
                        onclick={controls.on_click(Command::ClearBreakpoints)}>
                        { tr!(sim, "Remove all breakpoints") }
                    </button>
                }
            </span>
            if controls.allows_bugs {
                <span>
                    <i class="bug-switch" />{ tr!(sim, "Turn off a switch to inject a bug") }
                </span>
            }
            <label>
                <input type="checkbox" {checked} onchange={move |_| shows_all.set(!checked)} />
                { sim.tr(label) }
            </label>
        </div>
    }
}

//! The grid view for large clusters. Each cell shows a node's state as an update spreads, and a
//! chart below the grid plots the fraction of nodes in each state.
//!
//! Cells are drawn on a canvas because 10,000 DOM elements cannot be animated at 60 frames per
//! second. Only changed cells are redrawn. Yew renders the overlay (the selected node and
//! cluster-wide annotations) a few times per second.

mod canvas;
mod chart;
mod flash_limit;
mod input;
mod inspector;
mod overlay;

use std::cell::RefCell;
use std::rc::Rc;

use quorate_core::{Compartment, Phrase, Status, phrase, tr};
use quorate_diagram::{GridCell, count_cells, with_mark_numbers};
use quorate_player::{Mode, Player, Session};
use yew::{Html, component, hook, html, use_effect_with, use_memo, use_node_ref, use_state_eq};

use crate::platform::browser::{PREFERS_DARK, use_drag, use_element_size, use_media_query};
use crate::platform::deferred::{Deferred, DeferredComponent};
use crate::simulator::cluster_view::{shows_toolbar, use_shortcuts};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::state::Tool;
use crate::widgets::stand_in;
use canvas::GridCanvas;
pub(crate) use chart::SpreadChart;
use input::GridInput;
pub(crate) use inspector::{GridSummary, propagation_details};
use overlay::overlay;

/// The grid canvas, shared between the Yew components and the animation loop.
type SharedCanvas = Rc<RefCell<GridCanvas>>;

/// Renders the grid and its toolbar.
#[component]
pub(crate) fn GridView() -> Html {
    let sim = use_simulator();
    let (host, canvas) = (use_node_ref(), use_node_ref());
    let size = use_element_size(&host).unwrap_or_default();
    let prefers_dark = use_media_query(PREFERS_DARK);
    let drag = use_drag(&host);
    let preview = use_state_eq(|| None);

    // A new run, node count or size needs a new layout of the cells.
    let nodes = sim.session.read(|session| session.world().processes().len());
    let deps = (sim.session.clone(), nodes, size, canvas.clone());
    let grid = use_memo(deps, |(_, nodes, size, canvas)| {
        RefCell::new(GridCanvas::new(*nodes, *size, canvas.clone()))
    });
    sim.session.read(|session| grid.borrow_mut().sync(session));
    use_animation(&sim, &grid);
    use_redraw(&sim, &grid, prefers_dark);
    use_shortcuts(&sim, &host);

    let is_operable = sim.has_operable_views();
    let selected = describe_selection(&sim);
    let is_main = sim.mode() != Mode::Lesson;
    let input = GridInput { sim: sim.clone(), host: host.clone(), canvas: grid, drag, preview };
    let class =
        if sim.app.run.tool == Tool::Cut { "stage field tool-is-cut" } else { "stage field" };
    html! {
        <>
            if is_main && shows_toolbar(&sim) {
                <Deferred part={DeferredComponent::Toolbar} />
            }
            <div {class} id="stage" ref={host} tabindex={is_operable.then_some("0")}
                role={sim.view_role()} aria-label={accessible_name(&sim)}
                aria-describedby={is_operable.then_some("grid-legend stage-help")}
                aria-activedescendant={selected.as_ref().map(|(id, _)| id.clone())}
                onclick={is_operable.then(|| input.onclick())}
                oncontextmenu={input.oncontextmenu()}
                onkeydown={input.onkeydown()} onpointerdown={input.onpointerdown()}>
                <canvas ref={canvas} aria-hidden="true" />
                { overlay(&sim, &input.canvas.borrow(), *input.preview) }
                { legend(&sim) }
                <>{ for selected.clone().map(|(id, name)| stand_in(id, name)) }</>
            </div>
            { keyboard_help(&sim) }
            if is_main && sim.app.run.menu.is_some() {
                <Deferred part={DeferredComponent::ActionMenu} />
            }
        </>
    }
}

/// Lets the animation loop draw directly, without re-rendering components.
#[hook]
fn use_animation(sim: &SimulatorContext, grid: &SharedCanvas) {
    let renderer = sim.renderer.clone();
    let grid = SharedCanvas::clone(grid);
    use_effect_with(Rc::as_ptr(&grid), move |_| {
        let draw = move |session: &Session, may_skip| {
            grid.borrow_mut().sync(session);
            grid.borrow_mut().draw(may_skip);
        };
        renderer.set_grid_renderer(Some(Rc::new(draw)));
        move || renderer.set_grid_renderer(None)
    });
}

/// Draws after a render in which the time, the canvas, the theme or the play state has changed.
#[hook]
fn use_redraw(sim: &SimulatorContext, grid: &SharedCanvas, prefers_dark: bool) {
    let theme = (sim.app.preferences.theme, prefers_dark);
    let is_running = sim.player(Player::is_running);
    let grid = SharedCanvas::clone(grid);
    use_effect_with((sim.now, Rc::as_ptr(&grid), theme, is_running), move |_| {
        grid.borrow_mut().set_theme(theme);
        grid.borrow_mut().draw(is_running);
    });
}

fn keyboard_help(sim: &SimulatorContext) -> Html {
    html! {
        <p id="stage-help" hidden=true>
            { tr!(
                sim,
                "Each cell is a node. Use the arrow keys to move between cells, Enter to open a \
                 node's action menu, and Space to play or pause. With the Partition tool, Enter \
                 splits the network in two.",
            ) }
        </p>
    }
}

fn accessible_name(sim: &SimulatorContext) -> String {
    let name = tr!(sim, "Grid view").to_owned();
    with_mark_numbers(name, &["cluster/grid".to_owned()], &sim.scene().highlights, sim.language())
}

/// A DOM ID and an accessible name for the selected cell.
fn describe_selection(sim: &SimulatorContext) -> Option<(String, String)> {
    let node = sim.selection().node().filter(|node| !node.is_client())?;
    let state = sim.session.read(|session| {
        let world = session.world();
        if world.processes().get(node.index())?.status != Status::Up {
            return Some(phrase!("down"));
        }
        let compartment = world.monitor()?.propagation()?.compartment(node);
        Some(world.setup().protocol.epidemic()?.names[compartment as usize])
    })?;
    let name = tr!(sim, "Node {node}") + tr!(sim, ", " as clause) + sim.tr(state);
    Some((format!("cell-{node}"), name))
}

/// Returns each cell state with its label and node count.
fn cell_counts(session: &Session) -> Option<[(GridCell, &'static Phrase<0>, usize); 4]> {
    let world = session.world();
    let [susceptible, infective, removed] = world.setup().protocol.epidemic()?.names;
    let names = [susceptible, infective, removed, phrase!("down")];
    let counts = count_cells(world)?;
    Some(std::array::from_fn(|index| (GridCell::ALL[index], names[index], counts[index])))
}

/// Returns the CSS class for a compartment of the epidemic model.
const fn compartment_class(compartment: Compartment) -> &'static str {
    match compartment {
        Compartment::Susceptible => "is-susceptible",
        Compartment::Infective => "is-infective",
        Compartment::Removed => "is-removed",
    }
}

/// Returns the CSS class for a cell's legend swatch.
const fn cell_class(cell: GridCell) -> &'static str {
    match cell {
        GridCell::Running(compartment) => compartment_class(compartment),
        GridCell::Down => "is-down",
    }
}

/// Renders the legend with the current percentages. When all nodes are up, the "down" entry is
/// hidden. It stays in the DOM because the canvas reads the cell colors from the legend's swatches.
fn legend(sim: &SimulatorContext) -> Html {
    let Some(cell_counts) = sim.session.read(cell_counts) else { return Html::default() };
    let items = cell_counts.map(|(cell, name, count)| {
        html! {
            <li hidden={cell == GridCell::Down && count == 0}>
                { legend_label(sim, cell, name) }<b>{ format_percentage(sim, count) }</b>
            </li>
        }
    });
    html! { <ul id="grid-legend" class="grid-legend wrap-row meta">{ for items }</ul> }
}

/// Renders the swatch and label for a cell state.
fn legend_label(sim: &SimulatorContext, cell: GridCell, name: &'static Phrase<0>) -> Html {
    html! {
        <>
            <i class={yew::classes!("cell-swatch", cell_class(cell))} aria-hidden="true" />
            <span>{ sim.tr(name) }</span>
        </>
    }
}

/// Formats a node count as a percentage of all nodes.
fn format_percentage(sim: &SimulatorContext, count: usize) -> String {
    let node_count = sim.session.read(|session| session.world().processes().len());
    quorate_player::rounded_percentage(count as f64 / node_count as f64).render(sim.language())
}

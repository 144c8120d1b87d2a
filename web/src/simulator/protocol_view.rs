//! The protocol's own diagram, in the side panel or swapped with the cluster view.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::utils::document;
use quorate_core::NodeId;
use quorate_diagram::{ProtocolDiagram, ProtocolDiagramOptions};
use web_sys::Element;
use yew::{
    Callback, Html, KeyboardEvent, MouseEvent, TargetCast, component, html, use_effect_with,
    use_mut_ref, use_node_ref,
};

use crate::navigation::set_main_view;
use crate::platform::browser::svg::ShapeElement;
use crate::platform::browser::{self, use_element_size};
use crate::platform::deferred::{Deferred, DeferredComponent};
use crate::session::Session;
use crate::simulator::cluster_view::{
    ActionMenu, ClusterView, can_swap, handle_shortcut, is_swapped, main_view_position, next_focus,
    shows_toolbar, use_shortcuts,
};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::state::{AppAction, MainView, MenuTarget, Selection};
use crate::text::protocol_view as texts;

const HOST_ID: &str = "protocol-view";
const TEXT_ID: &str = "protocol-view-text";
const ID_PREFIX: &str = "figure-";

/// The first tab of the side panel: the view that is not the main one, and the swap button.
#[component]
pub(crate) fn DiagramPanel() -> Html {
    let sim = use_simulator();
    let swapped = is_swapped(&sim.app, &sim.session);
    let (label, next) = if swapped {
        (&texts::SWAP_WITH_DIAGRAM, MainView::Cluster)
    } else {
        (&texts::SWAP_WITH_CLUSTER, MainView::Protocol)
    };
    let dispatcher = sim.app.dispatcher();
    let onclick = Callback::from(move |_| set_main_view(&dispatcher, next));
    html! {
        <div class="diagram-panel">
            if can_swap(&sim.app, &sim.session) {
                <button type="button" class="button swap-views" {onclick}>{ sim.tr(label) }</button>
            }
            if swapped {
                <div class="side-cluster"><ClusterView /></div>
            } else {
                <ProtocolView />
            }
        </div>
    }
}

/// The diagram as the main view, with the controls that otherwise belong to the cluster view.
#[component]
pub(crate) fn MainDiagram() -> Html {
    let sim = use_simulator();
    let view = use_node_ref();
    use_shortcuts(&sim, &view);
    html! {
        <>
            if shows_toolbar(&sim) {
                <Deferred part={DeferredComponent::Toolbar} />
            }
            <div class="main-diagram" ref={view}><ProtocolView /></div>
            if sim.session.read(Session::custom_source).is_some() {
                <Deferred part={DeferredComponent::CustomCodeLabel} />
            }
            if sim.app.menu.is_some() {
                <ActionMenu />
            }
        </>
    }
}

/// The SVG, which changes on every frame and is therefore updated without Yew.
#[derive(Default)]
struct Surface {
    svg: Option<ShapeElement>,
    targets: Vec<Selection>,
    description: Vec<String>,
    /// True while a menu that was opened from the diagram is open.
    owns_menu: bool,
}

impl Surface {
    fn draw(&mut self, session: &Session, options: ProtocolDiagramOptions) {
        let Some(svg) = self.svg.as_mut().filter(|_| options.width > 0.0) else { return };
        let timeline = session.timeline();
        let describe = quorate_catalog::diagrams(session.meta().id);
        let drawing = ProtocolDiagram::new(
            describe,
            timeline.world(),
            timeline.diagram_record(),
            timeline.clock(),
            options,
        );
        svg.update(&drawing.shape);
        self.targets = drawing.targets;
        self.description = drawing.description;
    }

    fn open_menu(&mut self, sim: &SimulatorContext, target: Selection, window_position: [i32; 2]) {
        self.owns_menu = true;
        sim.app.dispatch(AppAction::OpenMenu(
            MenuTarget::Selection(target),
            main_view_position(window_position),
        ));
    }
}

#[component]
fn ProtocolView() -> Html {
    let sim = use_simulator();
    let host = use_node_ref();
    let surface =
        use_mut_ref(|| Surface { svg: ShapeElement::root(ID_PREFIX), ..Surface::default() });
    let options = ProtocolDiagramOptions {
        width: use_element_size(&host).map_or(0.0, |(width, _)| width.into()),
        language: sim.language(),
        selection: sim.selection(),
        animates: sim.app.animates(),
    };
    sim.session.read(|session| surface.borrow_mut().draw(session, options));
    let shared = Rc::clone(&surface);
    use_effect_with((options, sim.renderer.clone()), move |(_, renderer)| {
        let draw: Rc<dyn Fn(&Session)> =
            Rc::new(move |session| shared.borrow_mut().draw(session, options));
        renderer.set_diagram_renderer(&draw);
        move || drop(draw)
    });
    let shared = Rc::clone(&surface);
    use_effect_with(sim.app.menu.is_some(), move |is_open| {
        if !is_open && std::mem::take(&mut shared.borrow_mut().owns_menu) {
            browser::focus(HOST_ID);
        }
    });
    let onclick = onclick(&sim, &surface);
    let oncontextmenu = onclick.clone();
    let onkeydown = onkeydown(&sim, &surface);
    let surface = surface.borrow();
    let active =
        element_id(options.selection).filter(|_| surface.targets.contains(&options.selection));
    html! {
        <>
            <div class="protocol-view" id={HOST_ID} ref={host} tabindex="0" role="application"
                aria-label={sim.accessible_name(&texts::NAME)} aria-describedby={TEXT_ID}
                aria-activedescendant={active} {oncontextmenu} {onclick} {onkeydown}>
                { for surface.svg.as_ref().map(ShapeElement::html) }
            </div>
            <p id={TEXT_ID} hidden=true>{ surface.description.join("; ") }</p>
        </>
    }
}

fn element_id(target: Selection) -> Option<String> {
    Some(format!("{ID_PREFIX}{}", target.shape_id()?))
}

fn onclick(sim: &SimulatorContext, surface: &Rc<RefCell<Surface>>) -> Callback<MouseEvent> {
    let sim = sim.clone();
    let surface = Rc::clone(surface);
    Callback::from(move |event: MouseEvent| {
        let element = event.target_dyn_into::<Element>();
        let id =
            element.and_then(|it| it.closest("[data-target]").ok()??.get_attribute("data-target"));
        let target = surface.borrow().targets.iter().copied().find(|it| it.shape_id() == id);
        match target {
            Some(Selection::Node(node)) if event.shift_key() => {
                sim.app.dispatch(AppAction::TogglePartition(node));
            }
            Some(target) => {
                event.prevent_default();
                sim.app.dispatch(AppAction::Select(target));
                surface.borrow_mut().open_menu(&sim, target, [event.client_x(), event.client_y()]);
            }
            None => sim.app.dispatch(AppAction::Select(Selection::Nothing)),
        }
    })
}

/// The keys work as in the cluster view.
fn onkeydown(sim: &SimulatorContext, surface: &Rc<RefCell<Surface>>) -> Callback<KeyboardEvent> {
    let sim = sim.clone();
    let surface = Rc::clone(surface);
    Callback::from(move |event: KeyboardEvent| {
        let selected = sim.selection();
        match event.key().as_str() {
            _ if event.ctrl_key() || event.meta_key() || event.alt_key() => return,
            key @ ("ArrowRight" | "ArrowLeft" | "ArrowUp" | "ArrowDown" | "Home" | "End") => {
                // Selecting a node also brings it out of a merged row.
                let count = sim.session.read(|session| session.world().processes().len() as u16);
                let nodes = (0..count).map(|index| Selection::Node(NodeId::new(index))).collect();
                let messages = surface
                    .borrow()
                    .targets
                    .iter()
                    .copied()
                    .filter(|it| it.node().is_none())
                    .collect();
                sim.app.dispatch(AppAction::Select(next_focus(
                    &[nodes, messages, Vec::new()],
                    selected,
                    key,
                )));
            }
            "Enter" => {
                let Some(element) =
                    element_id(selected).and_then(|id| document().get_element_by_id(&id))
                else {
                    return;
                };
                let bounds = element.get_bounding_client_rect();
                surface.borrow_mut().open_menu(
                    &sim,
                    selected,
                    [bounds.left() as i32, bounds.bottom() as i32],
                );
            }
            key if sim.app.has_shortcuts()
                && handle_shortcut(&sim, selected, key, event.shift_key()) => {}
            _ => return,
        }
        event.prevent_default();
    })
}

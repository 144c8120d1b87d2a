//! Mouse, pen, touch and keyboard input for the grid view.

use quorate_diagram::{Direction, GridCut, Point};
use quorate_simulator::Action;
use web_sys::Element;
use yew::{Callback, KeyboardEvent, MouseEvent, NodeRef, PointerEvent, UseStateHandle};

use super::SharedCanvas;
use crate::shortcuts::{Shortcut, ViewKey};
use crate::simulator::cluster_view::menu_anchor;
use crate::simulator::context::SimulatorContext;
use crate::state::{AppAction, MenuTarget, Selection, Side, Tool};

/// The state of a drag that partitions the network. Contains the start point and the resulting
/// partition, or is `None` if no drag is in progress.
pub(super) type PartitionDrag = Option<(Point, Option<GridCut>)>;

/// Event handlers for the grid view. Each method is named after the corresponding DOM event
/// attribute.
pub(super) struct GridInput {
    pub(super) sim: SimulatorContext,
    /// The element that contains the grid.
    pub(super) host: NodeRef,
    pub(super) canvas: SharedCanvas,
    pub(super) cut: UseStateHandle<PartitionDrag>,
}

impl GridInput {
    /// Selects the clicked node and opens its context menu.
    pub(super) fn onclick(&self) -> Callback<MouseEvent> {
        let (app, host) = (self.sim.app.clone(), self.host.clone());
        let canvas = SharedCanvas::clone(&self.canvas);
        Callback::from(move |event: MouseEvent| {
            if app.run.tool == Tool::Cut
                || std::mem::take(&mut canvas.borrow_mut().ignores_next_click)
            {
                return;
            }
            let location = event_position(&host, &event);
            let node = canvas.borrow().diagram.node_at(location);
            let target = node.map_or(Selection::Nothing, Selection::Node);
            app.dispatch(AppAction::Select(target));
            if node.is_some() {
                app.dispatch(AppAction::OpenMenu(
                    MenuTarget::Selection(target),
                    menu_position(location),
                ));
            }
        })
    }

    /// Opens the context menu of the right-clicked node.
    pub(super) fn oncontextmenu(&self) -> Callback<MouseEvent> {
        let (dispatcher, host) = (self.sim.app.dispatcher(), self.host.clone());
        let canvas = SharedCanvas::clone(&self.canvas);
        Callback::from(move |event: MouseEvent| {
            let location = event_position(&host, &event);
            if let Some(node) = canvas.borrow().diagram.node_at(location) {
                event.prevent_default();
                let target = Selection::Node(node);
                dispatcher.dispatch(AppAction::Select(target));
                dispatcher.dispatch(AppAction::OpenMenu(
                    MenuTarget::Selection(target),
                    menu_position(location),
                ));
            }
        })
    }

    /// Handles key presses. The arrow keys move between cells, and Escape clears the selection.
    /// Enter opens the context menu, or splits the grid in two if the cut tool is active.
    pub(super) fn onkeydown(&self) -> Callback<KeyboardEvent> {
        let (sim, canvas) = (self.sim.clone(), SharedCanvas::clone(&self.canvas));
        Callback::from(move |event: KeyboardEvent| {
            let Some(key) = ViewKey::of(&event) else { return };
            let selected = sim.selection().node().filter(|node| !node.is_client());
            let select = |direction| {
                let next = canvas.borrow().diagram.next(selected, direction);
                if let Some(node) = next {
                    sim.app.dispatch(AppAction::Select(Selection::Node(node)));
                }
            };
            match key {
                ViewKey::Right => select(Direction::new(1.0, 0.0)),
                ViewKey::Left => select(Direction::new(-1.0, 0.0)),
                ViewKey::Down => select(Direction::new(0.0, 1.0)),
                ViewKey::Up => select(Direction::new(0.0, -1.0)),
                ViewKey::Activate if sim.app.run.tool == Tool::Cut => {
                    cut(&sim, &canvas, canvas.borrow().diagram.bisect_at(selected));
                }
                ViewKey::Activate => {
                    let position = selected.and_then(|node| canvas.borrow().diagram.place(node));
                    if let (Some(node), Some(location)) = (selected, position) {
                        let target = MenuTarget::Selection(Selection::Node(node));
                        sim.app.dispatch(AppAction::OpenMenu(target, menu_position(location)));
                    }
                }
                ViewKey::Deselect => {
                    sim.app.dispatch(AppAction::SetTool(Tool::Select));
                    sim.app.dispatch(AppAction::Select(Selection::Nothing));
                }
                ViewKey::First | ViewKey::Last => return,
            }
            event.prevent_default();
        })
    }

    /// Starts a drag if the cut tool is active.
    pub(super) fn onpointerdown(&self) -> Callback<PointerEvent> {
        let (tool, host, cut) = (self.sim.app.run.tool, self.host.clone(), self.cut.setter());
        let canvas = SharedCanvas::clone(&self.canvas);
        Callback::from(move |event: PointerEvent| {
            canvas.borrow_mut().ignores_next_click = false;
            if tool == Tool::Cut && event.is_primary() {
                if let Some(host) = host.cast::<Element>() {
                    // Ignore errors. Without pointer capture, the cut line just stops at the edge
                    // of the view.
                    let _ = host.set_pointer_capture(event.pointer_id());
                }
                cut.set(Some((event_position(&host, &event), None)));
            }
        })
    }

    /// Previews the partition while the user drags.
    pub(super) fn onpointermove(&self) -> Callback<PointerEvent> {
        let (host, cut) = (self.host.clone(), self.cut.clone());
        let canvas = SharedCanvas::clone(&self.canvas);
        Callback::from(move |event: PointerEvent| {
            if let Some((from, _)) = *cut {
                let line = [from, event_position(&host, &event)];
                cut.set(Some((from, canvas.borrow().diagram.cut_by(line))));
            }
        })
    }

    /// Applies the partition when the drag ends. A click splits the grid at the clicked node.
    pub(super) fn onpointerup(&self) -> Callback<PointerEvent> {
        let (sim, host, gesture) = (self.sim.clone(), self.host.clone(), self.cut.clone());
        let canvas = SharedCanvas::clone(&self.canvas);
        Callback::from(move |event: PointerEvent| {
            if let Some((from, _)) = *gesture {
                gesture.set(None);
                canvas.borrow_mut().ignores_next_click = true;
                let final_cut = {
                    let diagram = &canvas.borrow().diagram;
                    let drawn = diagram.cut_by([from, event_position(&host, &event)]);
                    drawn.or_else(|| diagram.bisect_at(Some(diagram.node_at(from)?)))
                };
                cut(&sim, &canvas, final_cut);
            }
        })
    }

    /// Cancels the drag.
    pub(super) fn onpointercancel(&self) -> Callback<PointerEvent> {
        let cut = self.cut.setter();
        Callback::from(move |_: PointerEvent| cut.set(None))
    }
}

/// Partitions the network along the cut line and switches back to the select tool.
fn cut(sim: &SimulatorContext, canvas: &SharedCanvas, cut: Option<GridCut>) {
    let Some(cut) = cut else { return };
    let [left, right] = canvas.borrow().diagram.sides(cut);
    sim.session.act(Action::Cut { left, right, one_way: false });
    sim.app.dispatch(AppAction::SetTool(Tool::Select));
}

/// Returns the event position relative to the grid.
fn event_position(host: &NodeRef, event: &MouseEvent) -> Point {
    let area = host.cast::<Element>().map(|host| host.get_bounding_client_rect());
    let (left, top) = area.map_or((0.0, 0.0), |area| (area.left(), area.top()));
    Point::new(f64::from(event.client_x()) - left, f64::from(event.client_y()) - top)
}

fn menu_position(location: Point) -> [i32; 2] {
    menu_anchor(Side::First, [location.x as i32, location.y as i32])
}

//! The cluster view can swap places with the protocol's diagram.

use gloo::utils::document;

use crate::session::{Session, SessionHandle};
use crate::state::{AppState, MainView, Route};

/// False where the layout depends on the cluster view, or where there is no diagram.
pub(crate) fn can_swap(app: &AppState, session: &SessionHandle) -> bool {
    matches!(app.route, Route::Simulator(_))
        && !app.is_editing
        && !session.has_active_lesson()
        && session.other_session().is_none()
        && !session.read(Session::uses_grid_view)
}

/// True if the protocol's diagram is the main view, and the cluster view is in the side panel.
pub(crate) fn is_swapped(app: &AppState, session: &SessionHandle) -> bool {
    app.presentation.main_view == MainView::Protocol && can_swap(app, session)
}

/// Converts a position in the window to one in the main view, where all menus open.
pub(crate) fn main_view_position([x, y]: [i32; 2]) -> [i32; 2] {
    let [left, top] = corner(".lab-stage").unwrap_or_default();
    [x - left, y - top]
}

/// Converts a position in the cluster view to one in the main view.
pub(super) fn menu_anchor([x, y]: [i32; 2]) -> [i32; 2] {
    corner(".side-cluster").map_or([x, y], |[left, top]| main_view_position([x + left, y + top]))
}

fn corner(selector: &str) -> Option<[i32; 2]> {
    let bounds = document().query_selector(selector).ok()??.get_bounding_client_rect();
    Some([bounds.left() as i32, bounds.top() as i32])
}

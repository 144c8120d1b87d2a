//! Computes the space that the cluster view reserves for the toolbar and the narration.

use gloo::utils::document_element;

use crate::session::{Session, SessionHandle};
use crate::simulator::rendering::OverlayMargins;
use crate::state::{AppState, DisplayMode, Route};

/// Height of the toolbar overlay, in pixels.
const TOOLBAR_HEIGHT: u32 = 52;
/// Height of the custom protocol label, in pixels.
const LABEL_HEIGHT: u32 = 30;
/// Height of the narration overlay and its status line, in pixels.
const NARRATION_HEIGHT: u32 = 100;
/// Margin on edges that have no overlay, in pixels.
const MARGIN: u32 = 8;
/// Height of the name above each view of a comparison, in pixels.
const NAME_HEIGHT: u32 = 36;
/// Minimum width of all views together at which presentation mode enlarges them.
const PRESENTATION_WIDTH_MIN: u32 = 780;

/// Returns the margins covered by overlays.
pub(crate) fn overlay_margins(
    app: &AppState,
    session: &SessionHandle,
    narration_is_hidden: bool,
) -> OverlayMargins {
    if session.has_active_lesson() {
        return OverlayMargins::default();
    }
    if super::is_swapped(app, session) {
        return OverlayMargins { top: MARGIN, bottom: MARGIN, ..OverlayMargins::default() };
    }
    let margins = control_margins(app, session, narration_is_hidden);
    let label = if has_custom_code_label(app, session) { LABEL_HEIGHT } else { 0 };
    OverlayMargins { top: margins.top + label, ..margins }
}

/// Returns true if the run uses a user's protocol whose code is not already shown in the editor.
pub(crate) fn has_custom_code_label(app: &AppState, session: &SessionHandle) -> bool {
    session.read(Session::runs_user_code)
        && !matches!(app.route, Route::Editor(_))
        && !app.route.is_course()
}

/// A slide enlarges its text with the window. Keep this in sync with `layout.css`.
fn narration_height(app: &AppState) -> u32 {
    if app.presentation.display_mode != DisplayMode::Slide {
        return NARRATION_HEIGHT;
    }
    let font_size = (document_element().client_width() as u32 * 15 / 1_000).clamp(16, 30);
    NARRATION_HEIGHT * font_size / 16
}

fn control_margins(
    app: &AppState,
    session: &SessionHandle,
    narration_is_hidden: bool,
) -> OverlayMargins {
    let is_embedded = app.presentation.is_embedded() && !session.has_exercise();
    OverlayMargins {
        top: if session.other_session().is_some() {
            NAME_HEIGHT
        } else if is_embedded {
            MARGIN
        } else {
            TOOLBAR_HEIGHT
        },
        bottom: if narration_is_hidden { MARGIN } else { narration_height(app) },
        ..OverlayMargins::default()
    }
}

/// Returns true if presentation mode is active and the view is wide enough to be enlarged.
pub(crate) fn is_presenting(app: &AppState, session: &SessionHandle, width: u32) -> bool {
    let views = session.sessions().count() as u32;
    app.presentation.display_mode == DisplayMode::Slide && width * views >= PRESENTATION_WIDTH_MIN
}

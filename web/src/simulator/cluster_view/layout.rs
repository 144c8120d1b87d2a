//! Computes the space that the cluster view reserves for the toolbar, narration and lesson card.

use quorate_core::NodeId;
use quorate_diagram::{Callout, Layout, Point, Size};

use crate::session::{Session, SessionHandle};
use crate::simulator::context::SimulatorContext;
use crate::simulator::rendering::{OverlayMargins, ViewOptions};
use crate::state::{AppState, DisplayMode, Panel, Route};

/// Height of the toolbar overlay, in pixels.
const TOOLBAR_HEIGHT: u32 = 52;
/// Height of the custom protocol label, in pixels.
const LABEL_HEIGHT: u32 = 30;
/// Height of the narration overlay, in pixels.
const NARRATION_HEIGHT: u32 = 56;
/// Margin on edges that have no overlay, in pixels.
const MARGIN: u32 = 8;
/// Below this view width, the violation indicator wraps onto its own line under the toolbar.
const NARROW_WIDTH: u32 = 560;
const VIOLATION_INDICATOR_HEIGHT: u32 = 36;

/// Width of the lesson card column, in pixels.
const CARD_COLUMN_WIDTH: u32 = 324;
/// Minimum view width at which the lesson card gets its own column.
const CARD_COLUMN_MIN_VIEW_WIDTH: u32 = 780;
/// Width of the card column in presentation mode, as a percentage.
const SLIDE_COLUMN_PERCENT: u32 = 37;
/// Height of the log table in presentation mode, as a percentage. Must match `logs.css`.
const SLIDE_LOGS_PERCENT: u32 = 52;
/// Height reserved for a lesson card below the nodes, in pixels. Narrow views need more because the
/// text wraps.
const CARD_HEIGHT: u32 = 150;
const CARD_HEIGHT_NARROW: u32 = 196;
/// Below this view height, only `CARD_HEIGHT_SHORT` is reserved for the lesson card.
const SHORT_VIEW_HEIGHT: u32 = 460;
const CARD_HEIGHT_SHORT: u32 = 92;

/// Returns the margins covered by overlays in a view of the given size. Space for the lesson card
/// stays reserved throughout a lesson, so that nodes do not move when the card appears.
pub(crate) fn overlay_margins(
    app: &AppState,
    session: &SessionHandle,
    size: (u32, u32),
    narration_is_hidden: bool,
) -> OverlayMargins {
    if super::is_swapped(app, session) {
        return OverlayMargins { top: MARGIN, bottom: MARGIN, ..OverlayMargins::default() };
    }
    let margins = control_margins(app, session, size, narration_is_hidden);
    let label = if has_custom_code_label(app, session) { LABEL_HEIGHT } else { 0 };
    OverlayMargins { top: margins.top + label, ..margins }
}

/// Returns true if the run uses a custom protocol whose code is not already shown in the editor.
pub(super) fn has_custom_code_label(app: &AppState, session: &SessionHandle) -> bool {
    session.read(Session::custom_source).is_some() && !matches!(app.route, Route::Editor(_))
}

fn control_margins(
    app: &AppState,
    session: &SessionHandle,
    size: (u32, u32),
    narration_is_hidden: bool,
) -> OverlayMargins {
    let is_embedded = app.presentation.is_embedded() && !session.has_exercise();
    if session.other_session().is_some() && (app.is_editing || session.has_active_lesson()) {
        // Side-by-side views are narrow, so the lesson card is placed below the two views.
        let has_no_narration =
            narration_is_hidden || app.presentation.display_mode == DisplayMode::Slide;
        let bottom = if has_no_narration { MARGIN } else { NARRATION_HEIGHT };
        return OverlayMargins { top: TOOLBAR_HEIGHT, bottom, ..OverlayMargins::default() };
    }
    if app.is_editing {
        return card_margins(app, session, size.0, size.1, TOOLBAR_HEIGHT);
    }
    if session.has_active_lesson() {
        let top = if is_embedded || !session.requests_actions() { MARGIN } else { TOOLBAR_HEIGHT };
        return card_margins(app, session, size.0, size.1, top);
    }
    OverlayMargins {
        top: if is_embedded { MARGIN } else { toolbar_height(session, size.0) },
        bottom: if narration_is_hidden { MARGIN } else { NARRATION_HEIGHT },
        ..OverlayMargins::default()
    }
}

fn card_margins(
    app: &AppState,
    session: &SessionHandle,
    width: u32,
    height: u32,
    top: u32,
) -> OverlayMargins {
    if is_presenting(app, session, width) {
        let logs = has_logs_below(app, session).then_some(height * SLIDE_LOGS_PERCENT / 100);
        let (right, bottom) = (width * SLIDE_COLUMN_PERCENT / 100, logs.unwrap_or(MARGIN));
        return OverlayMargins { top, right, bottom, left: 0 };
    }
    // Reserve more space for a tall card, so that the diagram shrinks and the card does not cover
    // its labels.
    let with_card_below = |min_height: u32| OverlayMargins {
        top,
        bottom: min_height.max(app.card_height),
        ..OverlayMargins::default()
    };
    match width {
        CARD_COLUMN_MIN_VIEW_WIDTH.. => {
            OverlayMargins { top, right: CARD_COLUMN_WIDTH, bottom: MARGIN, left: 0 }
        }
        _ if height < SHORT_VIEW_HEIGHT => with_card_below(CARD_HEIGHT_SHORT),
        NARROW_WIDTH.. => with_card_below(CARD_HEIGHT),
        _ => with_card_below(CARD_HEIGHT_NARROW),
    }
}

/// Returns true if the lesson card is shown below the nodes. The node positions then depend on the
/// card's height.
pub(crate) fn has_card_below(session: &SessionHandle, width: u32) -> bool {
    session.current_step().is_some() && width < CARD_COLUMN_MIN_VIEW_WIDTH
}

fn toolbar_height(session: &SessionHandle, view_width: u32) -> u32 {
    let shows_violation =
        session.read(|session| !session.bugs().is_empty() || session.first_violation().is_some());
    let has_second_line = view_width < NARROW_WIDTH && shows_violation;
    TOOLBAR_HEIGHT + if has_second_line { VIOLATION_INDICATOR_HEIGHT } else { 0 }
}

/// Returns true if presentation mode is active and the view is wide enough for a lesson card
/// column.
pub(super) fn is_presenting(app: &AppState, session: &SessionHandle, width: u32) -> bool {
    let views = session.sessions().count() as u32;
    app.presentation.display_mode == DisplayMode::Slide
        && width * views >= CARD_COLUMN_MIN_VIEW_WIDTH
}

/// Returns true if the replicated logs are shown below the cluster view. This layout is used in
/// presentation mode, which has no side panel.
pub(crate) fn has_logs_below(app: &AppState, session: &SessionHandle) -> bool {
    app.presentation.display_mode == DisplayMode::Slide && session.lesson_shows_logs()
}

/// Returns true if the log table is visible next to or below the cluster view. In that case, the
/// cluster view does not draw the logs itself.
pub(super) fn has_log_table(app: &AppState, session: &SessionHandle, width: u32) -> bool {
    let is_visible = match app.presentation.display_mode {
        DisplayMode::Full => app.sheet_open && app.panel == Panel::Logs,
        DisplayMode::Slide => {
            is_presenting(app, session, width) && session.other_session().is_none()
        }
        DisplayMode::Embed => false,
    };
    session.lesson_shows_logs() && is_visible
}

/// Positions a lesson card in the view, with a connector line to the nodes in `subjects`. `card`
/// and `size` are the dimensions of the card and the view. All values are in pixels. During a
/// lesson, space for the card is already reserved.
pub(crate) fn callout(
    sim: &SimulatorContext,
    size: (u32, u32),
    card: (u32, u32),
    subjects: &[NodeId],
) -> Callout {
    let view = ViewOptions {
        size,
        margins: overlay_margins(&sim.app, &sim.session, size, false),
        is_presenting: is_presenting(&sim.app, &sim.session, size.0),
        ..ViewOptions::default()
    };
    let (options, scale) = (view.options(), view.scale());
    let (nodes, clients) = sim.session.read(|session| {
        let world = session.world();
        // In the grid view, the card is placed in the free space and has no connector line.
        if session.uses_grid_view() {
            (0, 0)
        } else {
            (world.processes().len(), world.clients().len())
        }
    });
    let subjects = if nodes == 0 { &[] } else { subjects };
    let sides = sim.session.read(super::node_arrangement);
    let layout = Layout::new(nodes, clients, options.size, &options.insets, sides);
    let card = Size::new(f64::from(card.0) / scale, f64::from(card.1) / scale);
    let callout = layout.callout(options.size, &options.insets, card, subjects);
    let pixels = |point: &Point| Point::new(point.x * scale, point.y * scale);
    Callout { at: pixels(&callout.at), connector: callout.connector.iter().map(pixels).collect() }
}

//! Keeps the URL in sync with the run, so that reloading or copying it restores the current view.

use std::cell::RefCell;

use gloo::timers::callback::Timeout;
use quorate_player::{Mode, Player, Session};
use yew::{Html, component, use_effect_with, use_mut_ref};

use super::url_budget::{Update, UrlBudget};
use crate::navigation::{current_route, oversized_script, route_to, route_to_lesson, write_url};
use crate::platform::browser;
use crate::session::{SessionHandle, recent, record};
use crate::simulator::context::use_simulator;
use crate::state::{AppState, DisplayMode, Route};

thread_local! {
    static BUDGET: RefCell<UrlBudget> = RefCell::default();
}

/// What the user has done to a run, as opposed to its playback position.
#[derive(Clone, PartialEq)]
struct Edits {
    session: SessionHandle,
    count: u64,
    is_editing: bool,
}

/// Encodes the run in the URL right after each user action, and soon after playback has paused.
///
/// This normally adds no history entry. However, if the current link failed to open, an entry is
/// added so that the back button can return to that link. When embedded, the app keeps the URL that
/// the host page set.
#[component]
pub(crate) fn UrlSync() -> Html {
    let sim = use_simulator();
    let app = sim.app.clone();
    // Ignore the session's revision number during playback. It changes every frame, which would
    // keep resetting the debounce timer.
    let revision = (!sim.is_playing()).then_some(sim.now.revision);
    let edit_count = sim.player(Player::edit_count);
    let has_moved = sim.session.sessions().any(|session| session.read(Session::has_moved));
    // The record also says whether a reload opens the lesson editor.
    let has_toggled_editor =
        sim.mode() == Mode::FreePlay && app.run.is_editing != record::was_editing();
    let has_edits = edit_count > 0 || has_toggled_editor;
    let needs_update = has_edits || revision.is_some() && has_moved;
    // A presentation looks like an embed, but still owns the URL if it began in the full app.
    let original_mode = app.previous_display_mode.unwrap_or(app.display_options.display_mode);
    let may_write =
        original_mode == DisplayMode::Full && !app.is_opening && !sim.player(Player::is_seeking);

    let shown = (app.route.clone(), app.opened_count);
    let edits =
        Edits { session: sim.session.clone(), count: edit_count, is_editing: app.run.is_editing };
    let written = use_mut_ref(|| None::<Edits>);
    let load_failed = sim.load_failed;
    use_effect_with((edits, revision, needs_update && may_write), move |(edits, _, is_due)| {
        let is_new_edit = has_edits && written.borrow().as_ref() != Some(edits);
        let edits = edits.clone();
        let update = move || {
            if !has_left(&app, &shown) {
                BUDGET.with_borrow_mut(|budget| budget.spend(browser::now_ms()));
                write(&edits.session, &app, load_failed);
                written.replace(Some(edits));
            }
        };
        let reason = if is_new_edit { Update::Edit } else { Update::Position };
        let timer = if *is_due { schedule(reason, update) } else { None };
        move || drop(timer)
    });
    Html::default()
}

/// Runs `update` now if the budget allows. Otherwise, returns the timer that runs it later.
fn schedule(reason: Update, update: impl FnOnce() + 'static) -> Option<Timeout> {
    match BUDGET.with_borrow(|budget| budget.delay_ms(reason, browser::now_ms())) {
        0 => {
            update();
            None
        }
        delay => Some(Timeout::new(delay, update)),
    }
}

/// True if the user has navigated since the render that showed this route. On a busy page, the URL
/// changes first, then the app's state, and only later is the timer canceled.
fn has_left(latest: &AppState, (route, opened_count): &(Route, u32)) -> bool {
    browser::fragment() != browser::routed_fragment()
        || latest.route != *route
        || latest.opened_count != *opened_count
}

/// Updates the URL. A lesson's URL points to its current step.
fn write(session: &SessionHandle, app: &AppState, load_failed: bool) {
    let step_route = app.source().and_then(|source| route_to_lesson(session, &source));
    if step_route.is_none() && session.mode() == Mode::Lesson {
        return;
    }
    let route = step_route.unwrap_or_else(|| route_to(&session.player(Player::scenario)));
    if load_failed
        && app.route == current_route()
        && let Some(source) = route.source()
    {
        let fragment = route.fragment_with_options(&browser::fragment());
        browser::push_history_entry(&fragment, oversized_script(&route));
        recent::remember(source, session);
    }
    write_url(&route, Some(&record::encode(session, app.run.is_editing)));
}

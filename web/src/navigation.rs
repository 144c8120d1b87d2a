//! Client-side navigation.
//!
//! If a run is too long for a URL, its script is stored in `history.state`. Local storage is not
//! used for this purpose because it is unavailable in some iframes.

use std::cell::RefCell;

use gloo::events::EventListener;
use gloo::utils::window;
use quorate_catalog::{BuiltinExercise, CatalogExample};
use quorate_core::text;
use quorate_diagram::ClockKind;
use quorate_lesson::Submission;
use quorate_player::{Mode, Player};
use quorate_scenario::{
    LinkUse, NoLink, READABLE_LINK_CHARACTERS_MAX, Scenario, address_of_link, link, script,
    usable_link,
};
use yew::{hook, use_effect_with};

use crate::platform::browser;
use crate::platform::needs::{Needs, use_needs};
use crate::session::SessionHandle;
use crate::session::recent::{self, RecentRun};
use crate::state::{
    AppAction, AppState, Dispatcher, DisplayOptions, GalleryPage, MainView, Notice, Page,
    Preferences, Route, Source, fragment_settings, settings, with_setting,
};

/// The local storage key for preferences.
pub(crate) const STORAGE_KEY: &str = "quorate";
pub(crate) const REDUCED_MOTION: &str = "(prefers-reduced-motion: reduce)";

/// The URL parameter that associates a run with an assignment item.
pub(crate) const ITEM_PARAMETER: &str = "item";

thread_local! {
    /// A link or the contents of a file, which the next assignment page will open.
    static PENDING_DOCUMENT: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Builds the initial state from the URL and the stored preferences.
pub(crate) fn initial_state() -> AppState {
    let mut stored_preferences = Preferences::default();
    if let Some(language) = browser::preferred_language() {
        stored_preferences.language = language;
    }
    let mut display_options = DisplayOptions::default();
    let (query, fragment) = (browser::query(), browser::fragment());
    let stored = browser::storage::load_shared(STORAGE_KEY).unwrap_or_default();
    for (name, value) in settings(&stored) {
        stored_preferences.apply(name, &value);
    }
    let mut preferences = stored_preferences;
    for (name, value) in settings(&query).chain(fragment_settings(&fragment)) {
        let name = name.to_ascii_lowercase();
        preferences.apply(&name, &value);
        display_options.apply(&name, &value);
    }
    // An embed follows its host page, whatever the reader has chosen in the full app.
    if display_options.is_embedded() && browser::is_framed() {
        preferences.theme = display_options.theme.unwrap_or_default();
    }
    let route = current_route();
    browser::mark_routed();
    let reduces_motion = browser::media_query(REDUCED_MOTION).is_some_and(|it| it.matches());
    let notice = url_notice();
    AppState {
        stored_preferences,
        notice,
        ..AppState::new(route, display_options, preferences, reduces_motion)
    }
}

/// Returns the current route, derived from the URL and the browser's history state.
pub(crate) fn current_route() -> Route {
    match Route::parse(&browser::fragment(), &browser::query()) {
        Route::Simulator(Source::NewRun(None)) => {
            Route::Simulator(browser::history_state().map_or(Source::NewRun(None), Source::Script))
        }
        route => route,
    }
}

/// Updates the route when the user follows an internal link or navigates back or forward.
#[hook]
pub(crate) fn use_url_routing(dispatcher: Dispatcher) {
    use_effect_with(dispatcher, |dispatcher| {
        let dispatcher = dispatcher.clone();
        let follow_url = move || {
            browser::mark_routed();
            // Only an entry that the user has returned to has a run. Back leaves a presentation,
            // but a link to the next lesson does not.
            if browser::history_run().is_some() {
                dispatcher.dispatch(AppAction::ExitPresentation);
            }
            let resumed = recent::current().map(|run| Route::Simulator(run.source));
            dispatcher.dispatch(AppAction::Navigate(resumed.unwrap_or_else(current_route)));
            dispatcher.dispatch(AppAction::SetClocks(clocks_in_url()));
            if let Some(notice) = url_notice() {
                dispatcher.dispatch(AppAction::SetNotice(Some(notice)));
            }
        };
        // Yew can yield between the first render and this effect, while nothing listens.
        if browser::fragment() != browser::routed_fragment() {
            follow_url();
        }
        let follow_owner = follow_url.clone();
        let listeners = [
            EventListener::new(&window(), "hashchange", move |_| follow_url()),
            // Two students' entries can have the same URL, and then there is no `hashchange`.
            EventListener::new(&window(), "popstate", move |_| {
                let is_same_url = browser::fragment() == browser::routed_fragment();
                let owner = browser::history_owner();
                if is_same_url && owner.is_some() && owner != browser::routed_owner() {
                    follow_owner();
                }
            }),
        ];
        move || drop(listeners)
    });
}

/// Returns the `clocks` option from the URL. Unlike the other options, which are read only at
/// startup, it is read again on every in-app navigation.
fn clocks_in_url() -> Option<ClockKind> {
    let (query, fragment) = (browser::query(), browser::fragment());
    let options = settings(&query).chain(fragment_settings(&fragment));
    let (_, id) = options.filter(|(name, _)| name.eq_ignore_ascii_case("clocks")).last()?;
    ClockKind::parse(&id)
}

/// Changes the content of the main view, and records the choice in the URL.
pub(crate) fn set_main_view(dispatcher: &Dispatcher, view: MainView) {
    // The fragment must override a view that the query selects.
    let is_in_query =
        settings(&browser::query()).any(|(name, _)| name.eq_ignore_ascii_case("view"));
    let value = match view {
        MainView::Auto => is_in_query.then_some("auto"),
        MainView::Cluster => Some("cluster"),
        MainView::Protocol => Some("protocol"),
    };
    let fragment = with_setting(&browser::fragment(), "view", value);
    browser::replace_history_entry(&fragment, browser::history_state().as_deref());
    dispatcher.dispatch(AppAction::SetMainView(view));
}

/// Shows or hides logical clocks, and records the choice in the URL.
pub(crate) fn set_clocks(clocks: Option<ClockKind>, dispatcher: &Dispatcher) {
    let fragment = with_setting(&browser::fragment(), "clocks", clocks.map(ClockKind::id));
    browser::replace_history_entry(&fragment, browser::history_state().as_deref());
    dispatcher.dispatch(AppAction::SetClocks(clocks));
}

/// Returns a "not found" notice if the URL refers to an unknown page.
pub(crate) fn url_notice() -> Option<Notice> {
    let is_unknown = current_route().is_fallback_for(&browser::fragment());
    is_unknown.then(|| Notice::Text(text!("Page not found. Showing the home page.")))
}

/// Navigates to a route and adds a history entry, so that the back button works.
pub(crate) fn navigate(route: Route, dispatcher: &Dispatcher) {
    let (fragment, script) = (route.fragment(), oversized_script(&route));
    if script.is_none() {
        browser::set_fragment(&fragment);
    } else if browser::fragment() == fragment {
        // Do not add a history entry. It would have the same URL as the current entry, so going
        // back would not fire `hashchange`.
        replace(route, dispatcher);
    } else {
        browser::push_history_entry(&fragment, script);
        dispatcher.dispatch(AppAction::Navigate(route));
    }
}

/// Opens a scenario as a new run, even if the URL already refers to it. The user can undo this.
pub(crate) fn start_run(scenario: &Scenario, dispatcher: &Dispatcher) {
    let route = route_to(scenario);
    if browser::fragment() == route.fragment() {
        return restart_in_place(route, dispatcher);
    }
    recent::begin_restart(route.source());
    browser::push_history_entry(&route.fragment(), oversized_script(&route));
    dispatcher.dispatch(AppAction::Navigate(route));
}

/// Shows an earlier run in place of the current one.
pub(crate) fn resume_run(run: RecentRun, dispatcher: &Dispatcher) {
    let route = Route::Simulator(run.source);
    browser::set_history_run(Some(run.id));
    write_url(&route, None);
    dispatcher.dispatch(AppAction::Navigate(route));
}

/// Navigates without adding a history entry. This matters in an iframe, which shares its history
/// with the host page.
pub(crate) fn replace(route: Route, dispatcher: &Dispatcher) {
    recent::forget_current();
    write_url(&route, None);
    dispatcher.dispatch(AppAction::Navigate(route));
}

/// Like [`replace`], but the user can undo this.
pub(crate) fn restart_in_place(route: Route, dispatcher: &Dispatcher) {
    recent::begin_restart(route.source());
    browser::set_history_run(None);
    write_url(&route, None);
    dispatcher.dispatch(AppAction::Navigate(route));
}

/// Writes a route to the URL without navigating, with the record of its run if there is one.
pub(crate) fn write_url(route: &Route, record: Option<&str>) {
    let fragment = route.fragment_with_options(&browser::fragment());
    browser::replace_run_entry(&fragment, oversized_script(route), record);
}

/// Returns the route's script if the run is too long for a URL.
pub(crate) fn oversized_script(route: &Route) -> Option<&str> {
    match route {
        Route::Simulator(Source::Script(script)) => Some(script),
        _ => None,
    }
}

/// Returns the URL fragment that users share, with the scenario's title.
pub(crate) fn shared_fragment(scenario: &Scenario) -> Result<String, NoLink> {
    let link = usable_link(scenario, LinkUse::Share)?;
    Ok(address_of_link("", &link, scenario.title.as_deref()))
}

/// Returns the codec if the scenario's link is long, and otherwise nothing.
pub(crate) fn link_needs(scenario: &Scenario) -> Needs {
    if link(scenario).len() > READABLE_LINK_CHARACTERS_MAX {
        Needs::codec()
    } else {
        Needs::default()
    }
}

/// Downloads the codec if the scenario's link is long. Returns false until then.
#[hook]
pub(crate) fn use_codec_for(scenario: &Scenario) -> bool {
    use_needs(Some(link_needs(scenario)))
}

/// Returns the URL fragment that opens a scenario in another tab, if the scenario has a link.
pub(crate) fn fragment_to(scenario: &Scenario) -> Option<String> {
    let route = route_to(scenario);
    oversized_script(&route).is_none().then(|| route.fragment())
}

/// Returns the route that opens a scenario at its end time.
pub(crate) fn route_to(scenario: &Scenario) -> Route {
    let Ok(encoded) = usable_link(scenario, LinkUse::Share) else {
        return Route::Simulator(Source::Script(script(scenario)));
    };
    let link = match &scenario.title {
        Some(title) => {
            let title = js_sys::encode_uri_component(title);
            format!("?s={encoded}&t={}", String::from(title))
        }
        None => encoded,
    };
    Route::Simulator(Source::Link(link))
}

/// Returns the route that compares protocols in a scenario, if the scenario has a link.
pub(crate) fn route_to_comparison(scenario: &Scenario) -> Option<Route> {
    match route_to(scenario) {
        Route::Simulator(Source::Link(link)) => Some(Route::comparison(&link)),
        _ => None,
    }
}

/// Returns the route that resumes the active lesson. Normally, the route points to the latest step
/// reached. If the user has changed the run, the route encodes the modified run instead. `source`
/// identifies the run that was originally opened.
pub(crate) fn route_to_lesson(session: &SessionHandle, source: &Source) -> Option<Route> {
    route_to_lesson_with(session, source, |scenario| scenario)
}

/// Like [`route_to_lesson`], but applies `edit` to any scenario that is encoded in the route.
pub(crate) fn route_to_lesson_with(
    session: &SessionHandle,
    source: &Source,
    edit: fn(Scenario) -> Scenario,
) -> Option<Route> {
    if session.mode() != Mode::Lesson {
        return None;
    }
    let Some((protocol, example_id)) = source.example() else {
        return route_to_custom_lesson(session, edit);
    };
    let is_quiz = protocol == BuiltinExercise::GROUP;
    if is_quiz {
        // Only a link can hold the answers.
        let annotations = edit(session.player(Player::scenario)).annotations;
        if Submission::read(&annotations) != Submission::default() {
            return route_to_custom_lesson(session, edit);
        }
    }
    let (protocol, example_id) = (protocol.to_owned(), example_id.to_owned());
    if is_quiz || session.player(Player::follows_scenario) {
        return Some(Route::Simulator(match session.player(Player::progress) {
            (0, _) => Source::Example(protocol, example_id),
            (step_number, _) => Source::Step(protocol, example_id, step_number),
        }));
    }
    let run = Scenario { title: None, ..edit(session.player(Player::scenario)) };
    let Route::Simulator(Source::Link(link)) = route_to(&run) else { return None };
    Some(Route::Simulator(Source::ModifiedLesson(link, protocol, example_id)))
}

/// Like [`route_to_lesson_with`], for a user-authored lesson that is encoded in a link.
fn route_to_custom_lesson(
    session: &SessionHandle,
    edit: fn(Scenario) -> Scenario,
) -> Option<Route> {
    // The user's actions must not leak into the initial state of the lesson's final exercise.
    let has_lesson = session.read(|session| session.opened_scenario().has_lesson());
    let scenario = if has_lesson {
        session.player(Player::unchanged_scenario)
    } else {
        session.player(Player::scenario)
    };
    let Route::Simulator(Source::Link(link)) = route_to(&edit(scenario)) else { return None };
    let link = if link.starts_with('?') { link } else { format!("?s={link}") };
    let (step_number, _) = session.player(Player::progress);
    Some(Route::Simulator(Source::Link(if step_number == 0 {
        link
    } else {
        format!("{link}&stop={step_number}")
    })))
}

/// Returns the route to the start of an example. For an incident, the route points to the
/// incident's report page.
pub(crate) fn route_to_example(example: CatalogExample) -> Route {
    if example.group == CatalogExample::INCIDENT {
        return GalleryPage::Incident(example.id).route();
    }
    Route::Simulator(Source::Example(example.group.to_owned(), example.id.to_owned()))
}

/// Returns the route to a step of a lesson. Steps are numbered from 1.
pub(crate) fn route_to_step(example: CatalogExample, step_number: usize) -> Route {
    Route::Simulator(Source::Step(example.group.to_owned(), example.id.to_owned(), step_number))
}

/// Returns the route that opens a scenario shortly before the first event that has a timeline
/// marker.
pub(crate) fn route_to_replay(scenario: &Scenario) -> Route {
    match route_to(scenario) {
        Route::Simulator(Source::Link(link)) => Route::Simulator(Source::Replay(link)),
        other => other,
    }
}

/// Returns the value of the `item` URL parameter, which identifies an assignment and an item. The
/// parameter is present only if the run was opened from an assignment.
pub(crate) fn assignment_item() -> Option<String> {
    let fragment = browser::fragment();
    fragment_settings(&fragment).find(|(name, _)| *name == ITEM_PARAMETER).map(|(_, item)| item)
}

/// Navigates to an assignment page and passes it a document. The document is passed in memory,
/// because it may be too long for a URL.
pub(crate) fn navigate_with_document(route: Route, text: String, dispatcher: &Dispatcher) {
    set_pending_document(Some(text));
    navigate(route, dispatcher);
}

/// Passes a document to the next assignment page that appears.
pub(crate) fn set_pending_document(text: Option<String>) {
    PENDING_DOCUMENT.set(text);
}

/// Opens an assignment, a submission or saved progress. The landing page redirects to the page for
/// that document type.
pub(crate) fn open_assignment_document(text: String, dispatcher: &Dispatcher) {
    navigate_with_document(Route::to(Page::Assignments), text, dispatcher);
}

/// Removes and returns the document that was passed to the current page, if any.
pub(crate) fn take_pending_document() -> Option<String> {
    PENDING_DOCUMENT.take()
}

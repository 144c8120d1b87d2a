//! A minimal cluster view that plays while yew and the components are still loading.
//!
//! The preview is shown in a skeleton of the simulator page. The real page later takes over the
//! session, so the layout and the playback position are preserved. On the home page, `index.html`
//! serves as the skeleton.

use std::cell::RefCell;

use gloo::utils::{body, document_element};
use quorate_core::tr;
use quorate_player::{Change, Mode, Player, Session};
use yew::Callback;

use crate::navigation::initial_state;
use crate::platform::browser::{self, AnimationFrames};
use crate::platform::deferred::UiChunk;
use crate::platform::languages;
use crate::session::{OpenedSession, SessionHandle, open};
use crate::simulator::cluster_view::{has_own_view, has_table_on_stage, table_class, view_options};
use crate::simulator::demo;
use crate::simulator::rendering::{ClusterRenderer, frame_budget};
use crate::simulator::space_time::diagram_class;
use crate::state::{AppAction, AppState, DisplayMode, Side, Source, Tab};

/// The maximum number of time slices that the preview spends seeking to the run's initial position.
/// On a slow CPU, even a short seek takes several slices.
const SEEK_SLICES_MAX: u32 = 8;

thread_local! {
    /// Stores the previewed run until the simulator page takes it over.
    static PREVIEW_RUN: RefCell<Option<(Source, OpenedSession)>> = const { RefCell::new(None) };
}

/// Takes the previewed run if it still matches `source`.
pub(crate) fn take(source: &Source) -> Option<OpenedSession> {
    PREVIEW_RUN.take().filter(|(previewed, _)| previewed == source).map(|(_, opened)| opened)
}

/// Renders the run that the URL specifies and plays it until the returned value is dropped.
/// Figures, comparisons, exercises, diagrams, the grid view and long seeks are not previewed.
pub(crate) async fn show() -> Option<AnimationFrames> {
    let markup = browser::home_markup();
    languages::choose(initial_state().language()).await;
    // The user may have followed a link in the meantime.
    let mut app = initial_state();
    browser::set_document_attributes(app.language(), app.preferences.theme.id());
    let source = app.source().filter(|_| !browser::is_foreign_entry())?;
    let opened = open(&source).await;
    let session = opened.session.clone();
    start_run(&mut app, source, opened);

    if app.display_options.is_figure() {
        UiChunk::Controls.prefetch();
        return None;
    }
    if needs_full_ui(&session) || app.route.is_course() || has_own_view(&app, &session) {
        return None;
    }

    if app.shows_home() {
        // `boot.js` normally sets this attribute, but not for unusual URLs or in the single-file
        // build.
        document_element().set_attribute("data-page", "home").ok()?;
    } else {
        let logo = markup.map_or_default(|markup| markup.logo.outer_html());
        body().set_inner_html(&layout(&app, &session, &logo));
    }
    let renderer = draw_cluster(&app, &session)?;
    play(session, renderer)
}

/// Moves the run to its initial position, and stores it for the simulator page.
fn start_run(app: &mut AppState, source: Source, opened: OpenedSession) {
    let session = opened.session.clone();
    // Only the first run obeys `start`, so that a run that the host page loads opens as usual.
    let is_plain_run = !app.shows_home() && session.mode() == Mode::FreePlay;
    if is_plain_run && let Some(start) = app.display_options.start {
        session.drive(|player| player.start_at(start));
    }
    app.apply(AppAction::Opened(session.mode()));
    opened.start(app);
    PREVIEW_RUN.set(Some((source, opened)));

    for _ in 0..SEEK_SLICES_MAX {
        if session.player(Player::is_seeking) {
            session.drive(Player::continue_seek);
        }
    }
}

/// Draws the cluster into the skeleton. Returns `None` if the skeleton has no cluster view: a
/// lesson that needs its diagrams has a placeholder instead.
fn draw_cluster(app: &AppState, session: &SessionHandle) -> Option<ClusterRenderer> {
    let host = body().query_selector(".stage").ok()??;
    let size = (host.client_width() as u32, host.client_height() as u32);
    let renderer = ClusterRenderer::new(Side::First);
    renderer.with_svg(|svg| host.append_child(svg.element()))?.ok()?;
    let view = if app.shows_home() {
        demo::view_options(app, size)
    } else {
        view_options(app, session, size)
    };
    renderer.show(&view, session);
    Some(renderer)
}

/// Advances and redraws the run in every frame, unless it is paused.
fn play(session: SessionHandle, renderer: ClusterRenderer) -> Option<AnimationFrames> {
    if !session.player(Player::is_playing) {
        return None;
    }
    Some(AnimationFrames::start(Callback::from(move |ms| {
        let frame = session.drive(|player| player.advance_unguided(ms, &frame_budget()));
        if frame.change != Change::Nothing {
            session.read(|session| renderer.draw(session));
        }
    })))
}

fn needs_full_ui(session: &SessionHandle) -> bool {
    session.other_session().is_some()
        || session.read(Session::uses_grid_view)
        || session.player(Player::is_seeking)
        || session.mode() == Mode::Exercise
}

fn div(class: &str, content: &str) -> String {
    format!("<div class='{class}'>{content}</div>")
}

/// Wraps the simulator skeleton in the page skeleton. The markup contains no user input.
fn page(app: &AppState, logo: &str, body: &str) -> String {
    let header = match app.display_options.display_mode {
        DisplayMode::Full => div("topbar", logo),
        DisplayMode::Embed => div("topbar is-bare", logo),
        DisplayMode::Slide | DisplayMode::Figure => String::new(),
    };
    format!("<div class='{} first-picture' inert>{header}{body}</div>", app.page_classes())
}

/// The skeleton markup for a page with a single cluster view.
fn layout(app: &AppState, session: &SessionHandle, logo: &str) -> String {
    let (display_mode, language) = (app.display_options.display_mode, app.language());
    let picture = if session.player(Player::scene_has_diagrams) {
        "story-picture is-loading"
    } else {
        "stage"
    };
    let table = div(session.read(table_class), "");
    let beside = if has_table_on_stage(app, session) { &table } else { "" };
    let mut sim = div("lab-stage", &(div(picture, "") + beside));
    let mut playback_bar = div("transport-row", tr!(language, "Loading…"));
    if display_mode == DisplayMode::Full {
        let tabs = Tab::ALL.map(|tab| div("tab", tab.label().as_str(language))).concat();
        let head = div("tabs", &tabs) + div("sheet-handle button is-quiet is-icon", "").as_str();
        let side = div("side-head", &head) + div("side-body", &table).as_str();
        sim += &div(if app.sheet_open { "side is-open" } else { "side" }, &side);
    }
    if app.shows_drawer() {
        playback_bar += &div(session.read(diagram_class), &div("space-time-host", ""));
    }
    sim += &div("transport", &playback_bar);
    if session.mode() == Mode::Lesson {
        sim += &div("story-strip", "");
        sim += &div("story-bar", tr!(language, "Loading…"));
    }
    page(app, logo, &div(if session.mode() == Mode::Lesson { "lab is-story" } else { "lab" }, &sim))
}

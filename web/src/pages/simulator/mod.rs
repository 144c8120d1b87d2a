//! The simulator page: the cluster view of a running simulation, and its controls.
//!
//! A control sends a command to the player, which reports the change. [`SessionView`] then puts the
//! new playback position in the [`SimulatorContext`], so every component that uses the context
//! renders again. During playback, the [`ClusterRenderer`] draws every frame without Yew, and the
//! components render only after an event or a change of status.

pub(crate) mod figure;
mod figure_print;
pub(crate) mod preview;
mod url_budget;
mod url_sync;

use std::cell::Cell;
use std::rc::Rc;

use quorate_player::{Change, Command, Mode, Player, Session};
use yew::platform::spawn_local;
use yew::{
    Classes, ContextProvider, Html, Properties, classes, component, html, use_effect_with,
    use_memo, use_node_ref, use_state,
};

use crate::jobs::use_job;
use crate::navigation::{assignment_item, replace};
use crate::platform::browser;
use crate::platform::deferred::{Deferred, DeferredComponent, UiChunk, use_chunk};
use crate::platform::priority::Priority;
use crate::session::{OpenedSession, SessionHandle, open, recent, record};
use crate::simulator::bug_demo;
use crate::simulator::cluster_view::{
    ClusterView, Narration, NoticeBar, TablePlace, has_table_on_stage, opens_in_diagram,
    shows_diagram,
};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::simulator::counterexample::{Viewer, use_new_viewer};
use crate::simulator::idle_pause::use_quiet_run_pause;
use crate::simulator::lesson::{LessonBar, LessonStage, LessonStrip};
use crate::simulator::panels::SidePanel;
use crate::simulator::playback::{Announcer, PlaybackBar};
use crate::simulator::rendering::ClusterRenderer;
use crate::simulator::use_simulation::{FollowsClock, use_now, use_pending_seek, use_simulation};
use crate::state::{AppAction, AppContext, Notice, Route, Side, Source, use_app};
use crate::widgets::{loading, loading_notice};
use url_sync::UrlSync;

/// The simulator page for the run specified in the URL. The previous run stays visible until the
/// new one has loaded.
///
/// This component also opens the home page's demo run, so that `window.quorate` stays available
/// when JavaScript on the home page loads another run.
#[component]
pub(crate) fn SimulatorPage() -> Html {
    let app = use_app();
    let opened_session = use_state(|| None::<SessionViewProps>);
    let source = app.source().unwrap_or(Source::NewRun(None));
    let (setter, state) = (opened_session.setter(), app.clone());
    use_effect_with((source, app.shows_home(), app.opened_count), move |(source, is_demo, _)| {
        let (source, is_demo) = (source.clone(), *is_demo);
        let fragment = browser::routed_fragment();
        let is_outdated = Rc::new(Cell::new(false));
        let mark_outdated = Rc::clone(&is_outdated);
        spawn_local(async move {
            let mut opened = open_or_resume(&source, &state).await;
            if !is_outdated.get() {
                if let (Some(Notice::TooManyRuns), Source::Link(link) | Source::Replay(link)) =
                    (&opened.notice, &source)
                {
                    return replace(Route::comparison(link), &state.dispatcher());
                }
                // Bug demos and an assignment's runs are opened as links, but are not the user's.
                // Only the author of an embed could act on a warning, and sees it in the full app.
                let is_own = bug_demo::origin().is_none() && assignment_item().is_none();
                if is_own && !state.display_options.is_embedded() {
                    opened.warn_about_inputs(&source);
                }
                let OpenedSession { session, notice } = opened;
                // The URL changes before `hashchange` marks this run as outdated.
                if !is_demo && !is_failure(notice.as_ref()) && browser::fragment() == fragment {
                    recent::remember(source, &session);
                    if record::was_editing() {
                        state.dispatch(AppAction::SetEditing(true));
                    }
                }
                state.dispatch(AppAction::Opened(session.mode()));
                setter.set(Some(SessionViewProps { session, notice, is_demo }));
            }
        });
        move || mark_outdated.set(true)
    });
    match (*opened_session).clone() {
        Some(props) => html! { <SessionView ..props /> },
        None if app.shows_home() => {
            html! { <Deferred part={DeferredComponent::Home { is_live: false }} /> }
        }
        None => loading(app.language()),
    }
}

/// Returns the run that the user had left, paused, or the one that the preview has started, or else
/// a new one.
async fn open_or_resume(source: &Source, app: &AppContext) -> OpenedSession {
    if let Some(run) = recent::current().filter(|run| run.source == *source) {
        // This also keeps a lesson's step from counting as taken again.
        run.session.send(Command::Pause);
        return OpenedSession { session: run.session, notice: None };
    }
    if let Some(previewed) = preview::take(source) {
        return previewed;
    }
    let opened = open(source).await;
    if recent::take_new_run(source) {
        opened.session.drive(Player::mark_as_new_run);
    }
    // The handle shows the latest state, including any request to play that came in the meantime.
    opened.start(app);
    opened
}

/// True if the notice says that a fallback was opened instead of the requested run.
fn is_failure(notice: Option<&Notice>) -> bool {
    notice.is_some_and(|it| !matches!(it, Notice::Ignored(_)))
}

#[derive(Properties, Clone, PartialEq)]
struct SessionViewProps {
    session: SessionHandle,
    /// A notice produced while opening the session.
    notice: Option<Notice>,
    /// True if the session was opened for the home page.
    is_demo: bool,
}

#[component]
fn SessionView(props: &SessionViewProps) -> Html {
    let app = use_app();
    let renderers = use_memo((), |()| [Side::First, Side::Second].map(ClusterRenderer::new));
    let searches = [use_job(), use_job()];

    let viewer = use_new_viewer(&props.session);
    let now = use_now(viewer.session(), Change::Event);
    let dispatcher = app.dispatcher();
    use_effect_with((props.session.clone(), props.notice.clone()), move |(_, notice)| {
        if notice.is_some() {
            dispatcher.dispatch(AppAction::SetNotice(notice.clone()));
        }
    });

    let load_failed = is_failure(props.notice.as_ref());
    let sim = |session: SessionHandle, second| {
        let side = usize::from(viewer.origin(&session).side() == Side::Second);
        let (renderer, search) = (renderers[side].clone(), searches[side].clone());
        SimulatorContext { app: app.clone(), session, now, renderer, search, load_failed, second }
    };
    let second_side =
        viewer.session().other_session().map(|second_side| Rc::new(sim(second_side, None)));
    let sim = sim(viewer.session().clone(), second_side);
    use_pending_seek(&sim);
    // With every protocol loaded, `quorate.load` can reject a bad link by throwing. An embed must
    // answer without them, so there the promise is rejected instead.
    let catalog = (!app.display_options.is_embedded()).then_some(UiChunk::Catalog);
    let has_api = use_chunk(catalog, Priority::Background);
    html! {
        <ContextProvider<SimulatorContext> context={sim}>
            if app.shows_home() {
                <Deferred part={DeferredComponent::Home { is_live: props.is_demo }} />
            } else if props.is_demo {
                { loading(app.language()) }
            } else if app.display_options.is_figure() {
                <Deferred part={DeferredComponent::Figure} />
            } else {
                <ContextProvider<Viewer> context={viewer.clone()}>
                    if viewer.shown.is_some() {
                        <Deferred part={DeferredComponent::Counterexample}
                            fallback={loading(app.language())} />
                    } else {
                        <SimulatorLayout />
                    }
                </ContextProvider<Viewer>>
            }
            if has_api {
                <Deferred part={DeferredComponent::ScriptApi} />
            }
        </ContextProvider<SimulatorContext>>
    }
}

/// Arranges the cluster view, the panels and the playback controls.
#[component]
fn SimulatorLayout() -> Html {
    let sim = use_simulator();
    let main = use_node_ref();
    use_simulation(&sim, &main);
    use_quiet_run_pause(&sim);

    let is_embedded = sim.app.display_options.is_embedded();
    let is_course = sim.app.route.is_course();
    let is_comparison = sim.second.is_some();
    let has_lesson = sim.mode() == Mode::Lesson;
    let main_view = main_view(&sim);
    let active_side = sim.sides().find(|sim| sim.is_active()).unwrap_or(&sim).clone();
    let (class, task_panel) = (page_classes(&sim), task_panel(&sim));
    html! {
        <main id="run" {class} ref={main}>
            if is_course {
                <Deferred part={DeferredComponent::CourseNavigation} />
            }
            { task_panel }
            if is_comparison {
                <Deferred part={DeferredComponent::Comparison} />
                <NoticeBar />
            } else {
                { main_view }
            }
            if has_lesson && !sim.app.run.is_editing {
                <LessonStrip />
            }
            if sim.app.setup.is_some() {
                <ContextProvider<SimulatorContext> context={active_side.clone()}>
                    <Deferred part={DeferredComponent::Setup}
                        fallback={loading_notice(sim.language())} />
                </ContextProvider<SimulatorContext>>
            }
            if !is_embedded && !is_course {
                <ContextProvider<SimulatorContext> context={active_side}>
                    <SidePanel />
                </ContextProvider<SimulatorContext>>
            }
            if !is_embedded {
                <Deferred part={DeferredComponent::SimulatorTools} />
            }
            if !is_course {
                <PlaybackBar />
            }
            <LessonBar />
            <UrlSync />
            <Deferred part={DeferredComponent::RunTitle} />
            <Announcer />
            if assignment_item().is_some() {
                <Deferred part={DeferredComponent::OpenItem} />
            }
        </main>
    }
}

/// The CSS classes for the simulator page.
fn page_classes(sim: &SimulatorContext) -> Classes {
    classes!(
        "lab",
        sim.second.is_some().then_some("is-comparison"),
        (sim.mode() == Mode::Lesson).then_some("is-story"),
        sim.app.route.is_course().then_some("is-course"),
        (sim.app.run.is_editing || sim.mode() == Mode::Exercise).then_some("has-task"),
        sim.app.run.is_editing.then_some("is-editing"),
    )
}

/// Renders the lesson editor or the exercise panel, if either is active.
fn task_panel(sim: &SimulatorContext) -> Html {
    html! {
        if sim.app.run.is_editing {
            <Deferred part={DeferredComponent::LessonEditor}
                fallback={loading_notice(sim.language())} />
        } else if sim.mode() == Mode::Exercise {
            // A goal's deadline passes between events.
            <FollowsClock><Deferred part={DeferredComponent::Exercise} /></FollowsClock>
        }
    }
}

fn picture(sim: &SimulatorContext) -> Html {
    html! {
        if sim.mode() == Mode::Lesson {
            <LessonStage />
        } else if sim.session.read(Session::uses_grid_view) {
            <Deferred part={DeferredComponent::GridView} />
        } else if shows_diagram(&sim.app, &sim.session) {
            <Deferred part={DeferredComponent::MainDiagram} />
        } else {
            <ClusterView />
        }
    }
}

/// Renders the lesson's picture or the main view, with notices and narration on top.
fn main_view(sim: &SimulatorContext) -> Html {
    let has_opening = sim.session.read(Session::protocol).opening().is_some();
    let has_buttons = sim.is_free_play()
        && !sim.is_presenting()
        && !sim.app.run.is_editing
        && (opens_in_diagram(&sim.app, &sim.session)
            || has_opening && !sim.app.display_options.is_embedded());
    html! {
        <div class="lab-stage">
            { picture(sim) }
            if has_table_on_stage(&sim.app, &sim.session) {
                <TablePlace />
            }
            if has_buttons {
                <div class="view-buttons"><Deferred part={DeferredComponent::ViewButtons} /></div>
            }
            <NoticeBar />
            if sim.mode() != Mode::Lesson {
                <Narration />
            }
        </div>
    }
}

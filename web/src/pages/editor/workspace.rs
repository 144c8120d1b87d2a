//! The state that the editor's components share: the code, its current run and its tests.

use std::cell::Cell;
use std::rc::Rc;

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use gloo::utils::{document, window};
use quorate_core::text;
use quorate_custom_protocol::{Diagnostic, check};
use quorate_guided_labs::{Depth, Step, TestReport};
use quorate_player::{Change, Command, Player, Session, skip_idle_start};
use quorate_scenario::{Scenario, decode, script};
use yew::{
    Callback, ContextProvider, Html, Properties, UseStateHandle, component, hook, html,
    use_context, use_effect_with, use_memo, use_state, use_state_eq,
};

use super::code_area::EditorRef;
use super::document::Document;
use super::failure::FailedRun;
use super::lab_list::is_completed;
use super::rerun::repeat;
use crate::jobs::{
    FaultLevel, JobHandle, JobPhase, JobReport, JobRequest, LabTestsRequest, RandomTestRequest,
    use_job,
};
use crate::lab_passes::{is_pass, save_result};
use crate::navigation::replace;
use crate::platform::browser::{self, ScrollAlignment, scroll_into_view};
use crate::session::SessionHandle;
use crate::simulator::context::SimulatorContext;
use crate::simulator::counterexample::{Counterexample, Trace};
use crate::simulator::lesson::Bookmark;
use crate::simulator::rendering::ClusterRenderer;
use crate::simulator::use_simulation::{use_now, use_pending_seek};
use crate::state::{AppAction, AppContext, Notice, Panel, Selection, Side, use_app};

/// The idle time after a keystroke before the code is checked for errors, in milliseconds.
const CHECK_DELAY_MS: u32 = 600;
/// The number of randomized runs that the Test button starts outside guided labs.
pub(super) const TEST_RUNS: u64 = 200;
/// The media query for the narrow layout, which places the cluster view below the code. Keep it in
/// sync with the style sheet.
const STACKED_LAYOUT_QUERY: &str = "(width < 62.5em)";

/// The open document, and the commands that act on it.
#[derive(Clone, PartialEq)]
pub(super) struct Workspace {
    app: AppContext,
    document: Rc<Cell<Document>>,
    code: UseStateHandle<Rc<str>>,
    /// The compile error, if any.
    error: UseStateHandle<Option<Diagnostic>>,
    /// The warnings about the code in the editor, as of the last pause in typing.
    pub(super) warnings: UseStateHandle<Vec<Diagnostic>>,
    /// The document's own run, which is stored.
    own_run: UseStateHandle<Option<SessionHandle>>,
    /// The run of a failed test, which is not.
    replay: UseStateHandle<Option<Replay>>,
    /// The source code at the time of the latest test run.
    tested_code: UseStateHandle<Rc<str>>,
    pub(super) tests: JobHandle,
    pub(super) editor: EditorRef,
}

/// One of the two runs that the editor can show.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RunKind {
    Own,
    Replay,
}

#[derive(Clone, PartialEq)]
struct Replay {
    session: SessionHandle,
    /// The explanation of a failed lab test, which replaces the instructions.
    failure: Option<FailedRun>,
    is_shown: bool,
}

/// Returns the enclosing workspace.
#[hook]
pub(super) fn use_workspace() -> Workspace {
    use_context().expect("the component should be inside <WorkspaceProvider>")
}

impl Workspace {
    pub(super) fn document(&self) -> Document {
        self.document.get()
    }

    pub(super) fn code(&self) -> Rc<str> {
        Rc::clone(&self.code)
    }

    pub(super) fn error(&self) -> Option<&Diagnostic> {
        self.error.as_ref()
    }

    fn shown_replay(&self) -> Option<&Replay> {
        self.replay.as_ref().filter(|replay| replay.is_shown)
    }

    /// The run that is shown.
    fn session(&self) -> Option<&SessionHandle> {
        self.shown_replay().map(|replay| &replay.session).or(self.own_run.as_ref())
    }

    /// Says which run is shown, if there are two.
    pub(super) fn shown_run(&self) -> Option<RunKind> {
        let replay = self.replay.as_ref()?;
        Some(if replay.is_shown { RunKind::Replay } else { RunKind::Own })
    }

    /// Shows one of the two runs where the user left it.
    pub(super) fn switch_to(&self, kind: RunKind) {
        let Some(replay) = (*self.replay).clone() else { return };
        self.replay.set(Some(Replay { is_shown: kind == RunKind::Replay, ..replay }));
        self.reset_view();
    }

    /// The failed lab test whose run is shown.
    pub(super) fn failure(&self) -> Option<&FailedRun> {
        self.shown_replay()?.failure.as_ref()
    }

    /// True if the current run uses the code that is in the editor, so that its line numbers are
    /// valid.
    pub(super) fn is_run_current(&self) -> bool {
        let source = self.session().and_then(|session| session.read(Session::custom_source));
        source.is_some_and(|source| source.code.trim_end() == self.code.trim_end())
    }

    /// True if the code has not changed since the latest test run.
    pub(super) fn is_test_current(&self) -> bool {
        *self.tested_code == *self.code
    }

    /// Returns an event handler that runs a command.
    pub(super) fn command<E>(&self, command: impl Fn(&Self) + 'static) -> Callback<E> {
        let workspace = self.clone();
        Callback::from(move |_| command(&workspace))
    }

    /// Records and saves a change that the user made in the editor.
    pub(super) fn edit(&self, code: &str) {
        self.code.set(code.into());
        self.error.set(None);
        let saved_document = self.document().save(code);
        if self.document.replace(saved_document) != saved_document {
            self.save_own_run();
            replace(saved_document.route(), &self.app.dispatcher());
        }
    }

    /// Replaces and saves the whole text.
    pub(super) fn replace_code(&self, code: &str) {
        self.edit(&self.editor.set_text(code));
    }

    /// Moves the cursor to a line. Lines and columns are numbered from 1.
    pub(super) fn go_to(&self, line: u32, column: u32) {
        if let Some(editor) = self.editor.get() {
            editor.move_cursor(line, column);
            reveal(".workspace-code");
        }
    }

    pub(super) fn pause(&self) {
        if let Some(session) = self.session() {
            session.send(Command::Pause);
        }
    }

    fn save_own_run(&self) {
        if let Some(session) = &*self.own_run {
            session.player(|player| self.document().save_run(player));
        }
    }

    /// Compiles the code. If that fails, shows the error and moves the cursor to its position.
    fn compile(&self) -> Option<Scenario> {
        let result = self.document().scenario(&self.code);
        if let Some(error) = result.as_ref().err().filter(|error| !error.in_checker) {
            self.go_to(error.line, error.column);
        }
        // The status line may already show this error, and would then stay silent.
        if let Err(error) = &result {
            browser::speech::announce(&error.render(self.app.language()));
        }
        self.error.set(result.as_ref().err().cloned());
        result.ok()
    }

    /// Restarts the shown run with the current code, keeping the seed and the actions. Returns
    /// false if the code does not compile.
    pub(super) fn run(&self) -> bool {
        self.run_with(|_| {})
    }

    /// Like [`Self::run`], but first applies `change` to the scenario.
    pub(super) fn run_with(&self, change: impl FnOnce(&mut Scenario)) -> bool {
        let Some(compiled_scenario) = self.compile() else { return false };
        let mut scenario = match self.session() {
            Some(previous) => repeat(&previous.player(Player::scenario), compiled_scenario),
            None => compiled_scenario,
        };
        change(&mut scenario);
        let record = self.session().map(|run| run.player(|old| old.record_for(&scenario)));
        let session = self.start(open_run(scenario, &record.unwrap_or_default()), true);
        if self.shown_replay().is_some() {
            self.show_replay(session, None);
        } else {
            session.player(|player| self.document().save_run(player));
            self.own_run.set(Some(session));
        }
        true
    }

    /// Replays a failing run. Playback pauses at the violation.
    pub(super) fn replay_failure(&self, script: &str) {
        let Ok(decoded) = decode(script, &[]) else { return };
        let autoplay = self.app.animates();
        let open = if autoplay { Session::replay } else { Session::open };
        self.app.dispatch(AppAction::Select(Selection::Nothing));
        self.show_replay(self.start(Player::new(open(decoded.scenario), None), autoplay), None);
    }

    /// Opens a failed lab test at its violation. A run without one, such as a run whose property
    /// could not be checked, is only replayed.
    pub(super) fn show_failure(&self, run: &quorate_guided_labs::Counterexample) {
        let Ok(decoded) = decode(&run.script, &[]) else { return };
        let trace = Trace::new(&decoded.scenario, &run.property, None);
        let Some((step, trace)) = self.document().step().zip(trace) else {
            return self.replay_failure(&run.script);
        };
        let mut session = Session::open(decoded.scenario);
        session.seek_site(&trace.site);
        self.app.dispatch(AppAction::Select(Selection::Nothing));
        let session = self.start(Player::new(session, None), false);
        let shown = Counterexample { session: session.clone(), trace: Rc::new(trace) };
        let failure =
            FailedRun { step, shown, message: run.message.clone(), ballots: run.ballots.clone() };
        self.show_replay(session, Some(failure));
    }

    fn show_replay(&self, session: SessionHandle, failure: Option<FailedRun>) {
        self.replay.set(Some(Replay { session, failure, is_shown: true }));
    }

    /// Prepares a new run and the page for each other.
    fn start(&self, mut player: Player, autoplay: bool) -> SessionHandle {
        player.start(self.app.player_settings(), autoplay);
        self.reset_view();
        reveal(".workspace-view");
        SessionHandle::new(player)
    }

    /// Closes whatever refers to the run that was shown.
    fn reset_view(&self) {
        if !matches!(self.app.run.selection, Selection::Node(_)) {
            self.app.dispatch(AppAction::Select(Selection::Nothing));
        }
        self.app.dispatch(AppAction::CloseMenu);
        self.app.dispatch(AppAction::ClearPartition);
    }

    /// Runs the tests for the current guided lab step. Outside guided labs, starts randomized
    /// testing.
    pub(super) fn test(&self) {
        let Some(scenario) = self.compile() else { return };
        self.tested_code.set(self.code());
        // The replay belongs to the previous test.
        self.replay.set(None);
        if let Some(session) = &*self.own_run {
            session.send(Command::Pause);
        }
        reveal(".test-results");
        let Document::Step(step) = self.document() else {
            return self.tests.start(JobRequest::RandomTest(RandomTestRequest {
                protocol: String::new(),
                script: script(&Scenario::new(scenario.setup)),
                faults: FaultLevel::Heavy,
                seeds: TEST_RUNS,
            }));
        };
        self.test_step(step, self.code(), Depth::Quick);
    }

    /// Runs the thorough test on the code that was tested last.
    pub(super) fn test_thoroughly(&self) {
        if let Document::Step(step) = self.document() {
            self.test_step(step, Rc::clone(&self.tested_code), Depth::Thorough);
        }
    }

    /// The results of a lab step's tests so far.
    pub(super) fn test_report(&self) -> Option<&TestReport> {
        match &self.tests.state().progress.as_ref()?.report {
            JobReport::LabTests(report) => Some(report),
            _ => None,
        }
    }

    fn test_step(&self, step: Step, code: Rc<str>, depth: Depth) {
        let request = LabTestsRequest {
            step: step.to_string(),
            code: code.to_string(),
            depth,
            is_grading: false,
            runs_all_tests: depth == Depth::Quick,
        };
        let on_report = Callback::from(move |report| {
            if let JobReport::LabTests(report) = report {
                if is_pass(&report) && !is_completed(step) {
                    Bookmark::move_to(&step.to_string(), None);
                }
                save_result(step, &code, &report);
            }
        });
        self.tests.start_with(JobRequest::LabTests(request), on_report);
    }
}

/// Opens a run shortly before its first message. `record` says which actions are the user's.
fn open_run(scenario: Scenario, record: &str) -> Player {
    let mut player = Player::new(Session::open(skip_idle_start(scenario)), None);
    player.restore_record(record);
    player
}

/// On a narrow screen, scrolls the page to the element that shows a command's result.
fn reveal(selector: &str) {
    if browser::media_query(STACKED_LAYOUT_QUERY).is_some_and(|query| query.matches())
        && let Ok(Some(element)) = document().query_selector(selector)
    {
        scroll_into_view(&element, ScrollAlignment::Top);
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct WorkspaceProps {
    pub(super) document: Rc<Cell<Document>>,
    /// True if the document specified in the URL does not exist.
    pub(super) is_fallback: bool,
    pub(super) children: Html,
}

/// Opens a document, and provides its [`Workspace`] and the [`SimulatorContext`] of its run.
#[component]
pub(super) fn WorkspaceProvider(props: &WorkspaceProps) -> Html {
    let app = use_app();
    let (document, language) = (props.document.get(), app.language());
    let code = use_state_eq(|| Rc::<str>::from(document.initial_code(language)));
    let own_run = use_state(|| {
        // If the code does not compile, fall back to an empty protocol so that the cluster view
        // still shows nodes.
        let compiled_scenario = document.scenario(&code).or_else(|_| document.scenario("")).ok()?;
        let mut player = match document.initial_run(language) {
            Some((previous, record)) if check(&code).is_err() => open_run(previous, &record),
            Some((previous, record)) => open_run(repeat(&previous, compiled_scenario), &record),
            None => open_run(compiled_scenario, ""),
        };
        // A guided lab starts paused, so that the animation does not distract from the text.
        player.start(app.player_settings(), app.animates() && document.step().is_none());
        Some(SessionHandle::new(player))
    });
    let workspace = Workspace {
        app,
        document: Rc::clone(&props.document),
        code,
        error: use_state_eq(|| None),
        warnings: use_state_eq(Vec::new),
        own_run,
        replay: use_state_eq(|| None),
        tested_code: use_state_eq(Rc::default),
        tests: use_job(),
        editor: (*use_state(EditorRef::default)).clone(),
    };
    use_initial_view(&workspace, props.is_fallback);
    use_live_check(&workspace);
    use_required_thorough_test(&workspace);
    use_changes_from_other_tabs(&workspace);
    let Some(session) = workspace.session().cloned() else { return Html::default() };
    html! {
        <ContextProvider<Workspace> context={workspace}>
            <RunProvider {session}>{ props.children.clone() }</RunProvider>
        </ContextProvider<Workspace>>
    }
}

/// Resets the view state that the previous page left behind.
#[hook]
fn use_initial_view(workspace: &Workspace, is_fallback: bool) {
    let app = workspace.app.dispatcher();
    use_effect_with((), move |()| {
        let notice = is_fallback.then(|| {
            Notice::Text(text!(
                "This draft, template or lab was not found, so the default template was opened. \
                 Drafts exist only in the browser in which they were written."
            ))
        });
        for action in [
            AppAction::ResetRunState,
            AppAction::ShowPanel(Panel::Inspector),
            AppAction::SetSheetOpen(false),
            AppAction::SetNotice(notice),
        ] {
            app.dispatch(action);
        }
        window().scroll_to_with_x_and_y(0.0, 0.0);
    });
}

/// Checks the code for errors and warnings whenever typing pauses.
#[hook]
fn use_live_check(workspace: &Workspace) {
    let (error, warnings) = (workspace.error.setter(), workspace.warnings.setter());
    use_effect_with(workspace.code(), move |code| {
        let code = Rc::clone(code);
        let timer = Timeout::new(CHECK_DELAY_MS, move || {
            let result = check(&code).map_err(|diagnostic| error.set(Some(diagnostic)));
            warnings.set(result.unwrap_or_default());
        });
        move || drop(timer)
    });
}

/// Starts the thorough test when the quick test has found no failure.
#[hook]
fn use_required_thorough_test(workspace: &Workspace) {
    let report = workspace.test_report();
    let is_due = workspace.tests.state().phase == JobPhase::Done
        && report.is_some_and(|report| report.depth == Depth::Quick && report.found_no_failure());
    let workspace = workspace.clone();
    use_effect_with(is_due, move |is_due| {
        if *is_due {
            workspace.test_thoroughly();
        }
    });
}

/// Applies edits that were made to this document in another browser tab. Otherwise, the next
/// keystroke would overwrite them.
#[hook]
fn use_changes_from_other_tabs(workspace: &Workspace) {
    let workspace = workspace.clone();
    use_effect_with((), move |()| {
        let listener = EventListener::new(&window(), "storage", move |_| {
            let saved = workspace.document().saved_code();
            if let Some(code) = saved.filter(|code| **code != **workspace.code) {
                workspace.code.set(workspace.editor.set_text(&code).into());
                workspace.error.set(None);
            }
        });
        move || drop(listener)
    });
}

#[derive(Properties, PartialEq)]
struct RunProps {
    session: SessionHandle,
    children: Html,
}

#[component]
fn RunProvider(props: &RunProps) -> Html {
    let renderer = use_memo((), |()| ClusterRenderer::new(Side::First));
    let sim = SimulatorContext {
        app: use_app(),
        session: props.session.clone(),
        now: use_now(&props.session, Change::Clock),
        renderer: (*renderer).clone(),
        search: use_job(),
        load_failed: false,
        second: None,
    };
    use_pending_seek(&sim);
    let workspace = use_workspace();
    let own_run = (*workspace.own_run).clone();
    let edit_count = own_run.as_ref().map_or(0, |session| session.player(Player::edit_count));
    use_effect_with((own_run, edit_count), move |(_, edit_count)| {
        if *edit_count > 0 {
            workspace.save_own_run();
        }
    });
    html! {
        <ContextProvider<SimulatorContext> context={sim}>
            { props.children.clone() }
        </ContextProvider<SimulatorContext>>
    }
}

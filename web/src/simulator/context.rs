//! The context shared by all components of the simulator page.

use std::rc::Rc;

use quorate_core::text::HasLanguage;
use quorate_core::{Language, Phrase, Service};
use quorate_lesson::ActionKind;
use quorate_scenario::race;
use quorate_simulator::{Action, Setup};
use yew::{Callback, MouseEvent, hook, use_context};

use crate::jobs::JobHandle;
use crate::navigation::{resume_run, start_run};
use crate::platform::browser;
use crate::session::{PlaybackPosition, Session, SessionHandle, recent};
use crate::simulator::rendering::ClusterRenderer;
use crate::state::{AppAction, AppContext, DisplayMode, PaceChoice, Route, Selection};

/// The current run and the app state. Components re-render when `app` or `now` changes.
#[derive(Clone, PartialEq)]
pub(crate) struct SimulatorContext {
    /// The app state.
    pub(crate) app: AppContext,
    /// The running simulation.
    pub(crate) session: SessionHandle,
    /// The current playback time. Changes whenever the session changes.
    pub(crate) now: PlaybackPosition,
    /// Draws the cluster view.
    pub(crate) renderer: ClusterRenderer,
    /// The background job for randomized testing or model checking.
    pub(crate) search: JobHandle,
    /// True if the scenario in the URL failed to load and a fallback run is shown instead.
    pub(crate) load_failed: bool,
    /// The context of the second run in a comparison. Only the first run's context sets this field.
    pub(crate) second: Option<Rc<SimulatorContext>>,
}

/// Returns the context of the enclosing simulator page.
#[hook]
pub(crate) fn use_simulator() -> SimulatorContext {
    use_context().expect("an ancestor should provide a SimulatorContext")
}

impl HasLanguage for SimulatorContext {
    fn language(&self) -> Language {
        Self::language(self)
    }
}

impl SimulatorContext {
    /// Iterates over this context and, in a comparison, the context of the second run.
    pub(crate) fn sides(&self) -> impl Iterator<Item = &Self> {
        [self].into_iter().chain(self.second.as_deref())
    }

    /// Returns true if this is the active side of a comparison.
    pub(crate) fn is_active(&self) -> bool {
        self.session.side() == self.app.side
    }

    /// Returns the selection. In a comparison, a message or event selected in the other run is
    /// ignored.
    pub(crate) fn selection(&self) -> Selection {
        match self.app.selection {
            Selection::Message(_) | Selection::Event(_) if !self.is_active() => Selection::Nothing,
            selection => selection,
        }
    }

    /// Returns the UI language.
    pub(crate) fn language(&self) -> Language {
        self.app.language()
    }

    /// Translates a phrase into the UI language.
    pub(crate) fn tr(&self, phrase: &'static Phrase<0>) -> &'static str {
        phrase.as_str(self.language())
    }

    /// Returns the accessible name of a page region. In a comparison, the name is prefixed with the
    /// protocol name.
    pub(crate) fn accessible_name(&self, part: &'static Phrase<0>) -> String {
        let part = self.tr(part);
        if self.session.other_session().is_none() {
            return part.to_owned();
        }
        format!("{}: {part}", self.tr(self.session.read(Session::meta).title))
    }

    /// The pace at which the run plays.
    pub(crate) fn pace(&self) -> PaceChoice {
        let (app, chosen) = (&self.app, self.app.preferences.pace);
        let guided = if chosen.speed().is_some() { PaceChoice::Guided } else { chosen };
        // A stored constant speed would spoil a lesson, and the home page has no speed selector.
        if self.session.has_active_lesson() || app.shows_home() {
            let is_constant = app.has_changed_speed || app.presentation.speed.is_some();
            if is_constant { PaceChoice::Constant(app.speed) } else { guided }
        } else if self.session.can_guide() {
            chosen
        } else {
            PaceChoice::Constant(app.speed)
        }
    }

    /// Changes the pace. A constant speed is stored only if the user preferred it to guidance.
    pub(crate) fn set_pace(&self, pace: PaceChoice) {
        let speed = pace.speed().filter(|_| !self.session.can_guide());
        self.app.dispatch(speed.map_or(AppAction::SetPace(pace), AppAction::SetSpeed));
    }

    /// True if a step can play one sentence.
    pub(crate) fn has_sentences(&self) -> bool {
        self.session.can_guide() && !self.session.read(Session::is_manual)
    }

    /// Animates the next or the previous sentence.
    pub(crate) fn step_sentence(&self, forward: bool) {
        self.app.dispatch(AppAction::SetPlaying(self.session.start_sentence(forward)));
    }

    /// Pauses, and moves by one event.
    pub(crate) fn step_event(&self, forward: bool) {
        self.app.dispatch(AppAction::SetPlaying(false));
        if forward { self.session.step() } else { self.session.step_back() }
    }

    /// True if a request proposes a value for the run's only decision.
    pub(crate) fn takes_proposals(&self) -> bool {
        let decides_once = |session: &Session| session.meta().service == Service::SingleDecision;
        self.is_free_play() && self.session.sessions().all(|side| side.read(decides_once))
    }

    /// True if the user can replace the run, which is the only way to a new decision.
    pub(crate) fn can_start_again(&self) -> bool {
        let is_own_page = matches!(self.app.route, Route::Simulator(_)) && !self.app.is_editing;
        self.takes_proposals()
            && (is_own_page || self.app.presentation.is_embedded())
            && self.session.other_session().is_none()
    }

    /// Plays a new run in which two proposals compete.
    pub(crate) fn start_race(&self) {
        let setup = self.session.read(|session| *session.world().setup());
        if let Some(scenario) = race(&Setup { seed: browser::random_seed(), ..setup }) {
            start_run(&scenario, &self.app.dispatcher());
            self.app.dispatch(AppAction::SetPlaying(true));
        }
    }

    /// Toggles playback. If a lesson is paused at a step, continues the lesson instead.
    pub(crate) fn play_or_pause(&self) {
        if self.session.current_step().is_some() {
            self.continue_lesson();
        } else {
            self.app.dispatch(AppAction::SetPlaying(!self.app.playing));
        }
    }

    /// Continues the lesson from the current step, or skips to the next step if the lesson is
    /// already playing. The takeaway, or a hidden answer in presentation mode, is revealed first,
    /// and the lesson does not advance.
    pub(crate) fn continue_lesson(&self) {
        if self.app.is_opening || self.session.open_choice().is_some() {
            return;
        }
        // Built-in and custom steps store their state separately but use the same markup, so query
        // the DOM for hidden content.
        let is_concealed =
            self.is_presenting() && browser::has_element(".story-strip .is-concealed");
        if is_concealed || self.precedes_summary() {
            let step = self.session.current_step().map(|current| current.triggered_step.index);
            return self.app.dispatch(AppAction::Reveal(step));
        }
        if self.session.current_step().is_none_or(|current| !current.is_last()) {
            self.app.dispatch(AppAction::Reveal(None));
        }
        if self.session.current_step().is_none() && self.app.playing {
            return self.session.fast_forward();
        }
        let is_playing = self.session.continue_lesson();
        self.app.dispatch(AppAction::SetPlaying(is_playing));
    }

    /// Returns true at the last step of a lesson with a takeaway, which has its own screen.
    fn has_summary(&self) -> bool {
        let step = self.session.current_step();
        step.is_some_and(|it| it.is_last() && !it.lesson.content().takeaway.is_empty())
    }

    /// Returns true if continuing shows the takeaway.
    pub(crate) fn precedes_summary(&self) -> bool {
        self.has_summary() && !self.is_revealed()
    }

    /// Returns true while the takeaway replaces the last step's text.
    pub(crate) fn shows_summary(&self) -> bool {
        self.has_summary() && self.is_revealed()
    }

    /// Returns true outside lessons and exercises.
    pub(crate) fn is_free_play(&self) -> bool {
        !self.session.has_active_lesson() && !self.session.has_exercise()
    }

    /// Returns true if there is an action or a restart to undo.
    pub(crate) fn can_undo(&self) -> bool {
        self.session.can_undo() || recent::before_restart(&self.session).is_some()
    }

    /// Returns true if there is an action or a restart to redo.
    pub(crate) fn can_redo(&self) -> bool {
        self.session.can_redo() || recent::after_restart(&self.session).is_some()
    }

    /// Pauses playback and undoes the last action or restart. Returns false if there is none.
    pub(crate) fn undo(&self) -> bool {
        self.app.dispatch(AppAction::SetPlaying(false));
        let Some(run) = recent::before_restart(&self.session) else { return self.session.undo() };
        resume_run(run, &self.app.dispatcher());
        true
    }

    /// Reverses [`Self::undo`].
    pub(crate) fn redo(&self) -> bool {
        self.app.dispatch(AppAction::SetPlaying(false));
        let Some(run) = recent::after_restart(&self.session) else { return self.session.redo() };
        resume_run(run, &self.app.dispatcher());
        true
    }

    /// Returns true in presentation mode.
    pub(crate) fn is_presenting(&self) -> bool {
        self.app.presentation.display_mode == DisplayMode::Slide
    }

    /// Returns true if the current step's answer or takeaway has been revealed.
    pub(crate) fn is_revealed(&self) -> bool {
        let is_current =
            |step| self.session.current_step().is_some_and(|it| it.triggered_step.index == step);
        (self.is_presenting() || self.has_summary())
            && self.app.revealed_step.is_some_and(is_current)
    }

    /// Returns false if the current exercise forbids this kind of action.
    pub(crate) fn allows(&self, kind: ActionKind) -> bool {
        self.app.limits.as_ref().is_none_or(|limits| limits.allowed_kinds.contains(&kind))
    }

    /// Returns false if the current exercise forbids this action. An exercise can forbid individual
    /// actions even if their kind is allowed.
    pub(crate) fn allows_action(&self, action: &Action) -> bool {
        self.app.limits.as_ref().is_none_or(|limits| limits.allows(action))
    }

    /// Returns a click handler that applies an action to the simulation.
    pub(crate) fn act_on_click(&self, action: Action) -> Callback<MouseEvent> {
        let session = self.session.clone();
        Callback::from(move |_| session.act(action.clone()))
    }

    /// Returns a click handler that dispatches an app action.
    pub(crate) fn dispatch_on_click(&self, action: AppAction) -> Callback<MouseEvent> {
        let dispatcher = self.app.dispatcher();
        Callback::from(move |_| dispatcher.dispatch(action.clone()))
    }

    /// Returns a click handler that selects an item and opens it in the inspector.
    pub(crate) fn inspect_on_click(&self, selection: Selection) -> Callback<MouseEvent> {
        self.dispatch_on_click(AppAction::Inspect(selection))
    }
}

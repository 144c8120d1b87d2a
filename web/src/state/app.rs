//! The application state and its reducer.

use std::rc::Rc;

use quorate_core::{Language, NodeId, Text};
use quorate_diagram::ClockKind;
use quorate_lesson::{DeadEnd, Limits};
use quorate_player::{Citation, Mode, PaceChoice, PacePreference, Settings, Speed};
use quorate_scenario::{ParseWarning, ScenarioError};
use quorate_simulator::Group;
use yew::{Reducible, UseReducerDispatcher, UseReducerHandle, hook, use_context};

use crate::state::{
    DisplayMode, DisplayOptions, MainView, MenuTarget, Motion, Panel, Preferences, Route, RunState,
    Selection, SetupTab, Shortcuts, Side, Source, Theme, Tool,
};

/// The state handle that components use. It dereferences to [`AppState`] and is updated with
/// `app.dispatch(AppAction::…)`.
pub(crate) type AppContext = UseReducerHandle<AppState>;

/// A write-only handle to the state. Closures that outlive a render should capture this instead of
/// an [`AppContext`].
pub(crate) type Dispatcher = UseReducerDispatcher<AppState>;

/// Returns the application state that `<App>` provides.
#[hook]
pub(crate) fn use_app() -> AppContext {
    use_context().expect("the component should be inside <App>")
}

/// All UI state. The runs and their playback belong to the player.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct AppState {
    /// The current route.
    pub(crate) route: Route,
    /// The number of runs opened. When the user follows the same link again, the route does not
    /// change, so this counter is what causes the run to reopen.
    pub(crate) opened_count: u32,
    /// True while the route names a run that has not loaded, and the previous run is still shown.
    pub(crate) is_opening: bool,
    /// True once the JavaScript API has opened a lesson.
    pub(crate) is_scripted: bool,
    /// The presentation options.
    pub(crate) display_options: DisplayOptions,
    /// The display mode to restore when presentation mode ends.
    pub(crate) previous_display_mode: Option<DisplayMode>,
    /// The effective preferences, including overrides from the URL.
    pub(crate) preferences: Preferences,
    /// The preferences that the user chose. Only these are stored, so that URL overrides do not
    /// affect later visits.
    pub(crate) stored_preferences: Preferences,
    /// True if the operating system requests reduced motion.
    pub(crate) system_reduces_motion: bool,
    /// The selection, the tool and the other state of the open run.
    pub(crate) run: RunState,
    /// The content of the side panel.
    pub(crate) panel: Panel,
    /// The panel to return to when the inspector closes.
    pub(crate) previous_panel: Panel,
    /// The current tab of the Setup dialog, if it is open.
    pub(crate) setup: Option<SetupTab>,
    /// True if the cluster view repeats the logs and votes of the State tab beside each node.
    pub(crate) shows_node_data: bool,
    /// True if the bottom sheet is open. On phones, the side panel is shown as a bottom sheet.
    pub(crate) sheet_open: bool,
    /// True if the Algorithm tab shows the Rust source instead of pseudocode.
    pub(crate) shows_rust: bool,
    /// The constant speed of a lesson, an exercise, or a run that cannot be guided.
    pub(crate) speed: Speed,
    /// The current exercise's restrictions on actions.
    pub(crate) limits: Option<Limits>,
    /// The dead ends of an exercise in an assignment. Its scenario is the student's variant, which
    /// does not name the built-in exercise.
    pub(crate) assigned_dead_ends: Vec<DeadEnd>,
    /// True while the run uses manual delivery.
    pub(crate) is_manual: bool,
    /// The current notice, which is shown until the user dismisses it.
    pub(crate) notice: Option<Notice>,
    /// The current page of the help dialog, if it is open.
    pub(crate) help: Option<HelpPage>,
    /// True while a dialog shows the diagrams as text.
    pub(crate) shows_picture_text: bool,
    /// Incremented on each progress import, so that components re-read local storage.
    pub(crate) progress_imports: u32,
    /// The text of the backup that is being imported.
    pub(crate) pending_backup: Option<Rc<str>>,
    /// True while *Export progress* has something to ask or to say.
    pub(crate) is_exporting: bool,
}

/// A page of the help dialog.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum HelpPage {
    /// The list of manual pages, the keyboard shortcuts and the preferences.
    Contents,
    /// A manual page, identified by its file name without the `.md` extension.
    Manual(&'static str),
}

/// A notice shown to the user.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Notice {
    /// A plain message.
    Text(Text),
    /// A setting was not applied, because the run has this requirement.
    Rejected(Text),
    /// A scenario failed to parse, and a new run was opened instead.
    Invalid(ScenarioError),
    /// A scenario has more runs than the simulator can show, so it belongs on another page.
    TooManyRuns,
    /// Part of a scenario was ignored.
    Ignored(ParseWarning),
    /// The warnings about a script that the user has opened, which are shown one at a time.
    Warnings(Vec<ParseWarning>),
}

/// A state transition.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum AppAction {
    /// Navigates to a route.
    Navigate(Route),
    /// Records that the JavaScript API is about to open a lesson.
    MarkScripted,
    /// Changes the selection.
    Select(Selection),
    /// Changes the selection without leaving the current panel.
    Highlight(Selection),
    /// Changes the selection and opens the inspector.
    Inspect(Selection),
    /// Activates one side of a comparison.
    SetSide(Side),
    /// Changes the active tool.
    SetTool(Tool),
    /// Shows a tab of the side panel.
    ShowPanel(Panel),
    /// Opens the Setup dialog at a tab, or closes it.
    SetSetup(Option<SetupTab>),
    /// Opens or closes the drawer with the space-time diagram.
    SetDrawerOpen(bool),
    /// Shows or hides the logs and votes beside each node.
    ShowNodeData(bool),
    /// Shows the pseudocode line for a rule in the Algorithm tab.
    ShowRule(Citation),
    /// Switches the Algorithm tab between pseudocode and Rust.
    ShowRust(bool),
    /// Opens or closes the side panel on a phone.
    SetSheetOpen(bool),
    /// Decides whether the run that is being opened starts to play.
    PlayWhenOpened(bool),
    /// Opens or closes the lesson editor.
    SetEditing(bool),
    /// Opens the lesson editor with drafted steps.
    MakeLesson,
    /// Keeps the user's choice of speed for later runs.
    SavePace(PacePreference),
    /// Shows logical clocks in the space-time diagram, or hides them.
    SetClocks(Option<ClockKind>),
    /// Changes the content of the main view.
    SetMainView(MainView),
    /// Records that a run was opened.
    Opened(Mode),
    /// Forgets the selection and the tool, for a run that opens without a navigation.
    ResetRunState,
    /// Switches a lesson's picture to the cluster view, or back to its diagrams.
    ShowLessonCluster(bool),
    /// Enters presentation mode.
    EnterPresentation,
    /// Exits presentation mode.
    ExitPresentation,
    /// Adds a node to the partition selection, or removes it.
    TogglePartition(NodeId),
    /// Clears the partition selection.
    ClearPartition,
    /// Opens a context menu at this position in the cluster view.
    OpenMenu(MenuTarget, [i32; 2]),
    /// Closes the menu.
    CloseMenu,
    /// Restricts the actions that menus and panels offer, or removes the restrictions.
    SetLimits(Option<Limits>),
    /// Supplies the dead ends of an exercise in an assignment.
    SetAssignedDeadEnds(Vec<DeadEnd>),
    /// Records whether the run uses manual delivery.
    SetManual(bool),
    /// Shows or dismisses a notice.
    SetNotice(Option<Notice>),
    /// Opens the help dialog at a page, or closes it.
    SetHelp(Option<HelpPage>),
    /// Opens or closes the dialog that shows the diagrams as text.
    ShowPictureText(bool),
    /// Records that an import has changed the stored progress.
    ProgressImported,
    /// Starts or ends the dialog of *Export progress*.
    SetExporting(bool),
    /// Starts or ends the import of a backup.
    SetPendingBackup(Option<Rc<str>>),
    /// Changes the language.
    SetLanguage(Language),
    /// Changes the theme.
    SetTheme(Theme),
    /// Turns animation on or off.
    SetMotion(Motion),
    /// Turns the darker lines of diagrams on or off.
    SetHighContrast(bool),
    /// Turns single-key shortcuts on or off.
    SetShortcuts(Shortcuts),
    /// Records a change to the operating system's reduced motion setting.
    SetSystemReducesMotion(bool),
}

impl Reducible for AppState {
    type Action = AppAction;

    fn reduce(mut self: Rc<Self>, action: AppAction) -> Rc<Self> {
        Rc::make_mut(&mut self).apply(action);
        self
    }
}

impl AppState {
    /// Creates the initial state for a route.
    pub(crate) fn new(
        route: Route,
        display_options: DisplayOptions,
        preferences: Preferences,
        system_reduces_motion: bool,
    ) -> Self {
        Self {
            route,
            opened_count: 0,
            is_opening: false,
            is_scripted: false,
            display_options,
            previous_display_mode: None,
            preferences,
            stored_preferences: preferences,
            system_reduces_motion,
            run: RunState::default(),
            panel: Panel::default(),
            previous_panel: Panel::default(),
            setup: None,
            shows_node_data: false,
            sheet_open: false,
            shows_rust: false,
            speed: display_options.speed.or(preferences.pace.speed()).unwrap_or_default(),
            limits: None,
            assigned_dead_ends: Vec::new(),
            is_manual: false,
            notice: None,
            help: None,
            shows_picture_text: false,
            progress_imports: 0,
            pending_backup: None,
            is_exporting: false,
        }
    }

    /// The UI language.
    pub(crate) const fn language(&self) -> Language {
        self.preferences.language
    }

    /// The CSS classes of the root element.
    pub(crate) fn page_classes(&self) -> &'static str {
        match self.display_options.display_mode {
            DisplayMode::Full if self.route.fills_window() => "page is-full is-lab",
            DisplayMode::Full => "page is-full",
            DisplayMode::Embed => "page is-embed",
            DisplayMode::Slide => "page is-slide",
            DisplayMode::Figure => "page is-figure",
        }
    }

    /// True if messages are animated along their links. Otherwise, they are drawn as arrows.
    pub(crate) fn animates(&self) -> bool {
        !self.system_reduces_motion && self.preferences.motion == Motion::Auto
    }

    /// The choices that the player follows.
    pub(crate) fn player_settings(&self) -> Settings {
        let is_from_url = self.display_options.speed.is_some();
        let mut pace =
            PacePreference { choice: self.preferences.pace, speed: self.speed, is_from_url };
        // The home page has no speed selector, so a stored constant speed must not apply to it.
        if self.shows_home() && !is_from_url {
            pace.speed = Speed::default();
            if let PaceChoice::Constant(_) = pace.choice {
                pace.choice = PaceChoice::Guided;
            }
        }
        Settings {
            language: self.language(),
            reduces_motion: !self.animates(),
            is_presenting: self.display_options.display_mode == DisplayMode::Slide,
            is_embedded: self.display_options.display_mode == DisplayMode::Embed,
            pace,
        }
    }

    /// True if the space-time diagram is visible. Logical clocks are drawn in it, so they open it.
    pub(crate) fn shows_drawer(&self) -> bool {
        self.display_options.clocks.is_some()
            || (self.preferences.drawer_open && !self.display_options.is_embedded())
    }

    /// True if single-key shortcuts are enabled while the cluster view has the focus.
    pub(crate) fn has_shortcuts(&self) -> bool {
        self.preferences.shortcuts == Shortcuts::On && !self.display_options.is_figure()
    }

    /// Whether the run that has just been opened in this mode starts to play.
    pub(crate) fn plays_when_opened(&self, mode: Mode) -> bool {
        // A student must read the task first, and may have to act at the very start.
        if mode == Mode::Exercise || self.run.is_editing {
            return false;
        }
        // A shared link opens at its end, and waits there.
        let opens_at_start = self.display_options.is_figure()
            || matches!(
                self.route.source(),
                Some(Source::NewRun(_) | Source::Example(..) | Source::Replay(_))
            );
        let by_default =
            if opens_at_start { self.autoplays() } else { self.display_options.play == Some(true) };
        self.run.plays_when_opened.unwrap_or(by_default) || mode == Mode::Lesson && self.autoplays()
    }

    /// True if a run that opens at its start should autoplay. The opening of a built-in lesson
    /// waits for the reader, unless a script or an embedded chapter's host may be counting steps.
    pub(crate) fn autoplays(&self) -> bool {
        if self.display_options.is_figure() {
            return self.animates() && self.display_options.play != Some(false);
        }
        let by_default = if self.display_options.is_embedded() {
            self.route.is_course() && self.previous_display_mode != Some(DisplayMode::Full)
        } else if self.is_scripted {
            self.route.is_course() || self.animates()
        } else {
            self.animates() && !matches!(self.route, Route::Simulator(Source::Example(..)))
        };
        self.display_options.play.unwrap_or(by_default)
    }

    pub(crate) fn apply(&mut self, action: AppAction) {
        match action {
            AppAction::Navigate(route) => self.navigate(route),
            AppAction::MarkScripted => self.is_scripted = true,
            AppAction::Select(selection) => self.select(selection),
            AppAction::Highlight(selection) => self.run.selection = selection,
            AppAction::Inspect(selection) => self.inspect(selection),
            AppAction::SetSide(side) => self.activate_side(side),
            AppAction::SetTool(tool) => self.run.tool = tool,
            AppAction::ShowPanel(panel) => self.show_panel(panel),
            AppAction::SetSetup(tab) => self.setup = tab,
            AppAction::SetDrawerOpen(open) => self.update_preferences(|it| it.drawer_open = open),
            AppAction::ShowNodeData(shows) => self.shows_node_data = shows,
            AppAction::ShowRule(citation) => self.show_rule(citation),
            AppAction::ShowRust(shows_rust) => self.shows_rust = shows_rust,
            AppAction::SetSheetOpen(open) => self.sheet_open = open,
            AppAction::ShowLessonCluster(shows) => self.run.lesson_shows_cluster = shows,
            AppAction::PlayWhenOpened(plays) if self.is_opening => {
                self.run.plays_when_opened = Some(plays);
            }
            AppAction::PlayWhenOpened(_) => {}
            AppAction::SetEditing(is_editing) => {
                (self.run.is_editing, self.run.drafts_lesson) = (is_editing, false);
            }
            AppAction::MakeLesson => (self.run.is_editing, self.run.drafts_lesson) = (true, true),
            AppAction::SavePace(pace) => self.save_pace(pace),
            AppAction::SetClocks(clocks) => self.display_options.clocks = clocks,
            AppAction::SetMainView(view) => self.display_options.main_view = view,
            AppAction::Opened(mode) => {
                self.is_opening = false;
                self.sheet_open &= mode != Mode::Lesson;
            }
            AppAction::ResetRunState => self.reset_run_state(),
            AppAction::EnterPresentation => {
                self.previous_display_mode.get_or_insert(self.display_options.display_mode);
                self.display_options.display_mode = DisplayMode::Slide;
                self.run.menu = None;
            }
            AppAction::ExitPresentation => self.exit_presentation(),
            AppAction::TogglePartition(node) => self.toggle_partition(node),
            AppAction::ClearPartition => self.run.partition = Group::default(),
            AppAction::OpenMenu(target, at) => self.run.menu = Some((target, at)),
            AppAction::CloseMenu => self.run.menu = None,
            AppAction::SetLimits(limits) => self.limits = limits,
            AppAction::SetAssignedDeadEnds(dead_ends) => self.assigned_dead_ends = dead_ends,
            AppAction::SetManual(is_manual) => self.set_manual(is_manual),
            AppAction::SetNotice(notice) => self.notice = notice,
            AppAction::SetHelp(page) => self.help = page,
            AppAction::ShowPictureText(shows) => self.shows_picture_text = shows,
            AppAction::ProgressImported => self.progress_imports += 1,
            AppAction::SetExporting(is_exporting) => self.is_exporting = is_exporting,
            AppAction::SetPendingBackup(text) => self.pending_backup = text,
            AppAction::SetLanguage(language) => {
                self.update_preferences(|it| it.language = language);
            }
            AppAction::SetTheme(theme) => self.update_preferences(|it| it.theme = theme),
            AppAction::SetMotion(motion) => self.update_preferences(|it| it.motion = motion),
            AppAction::SetHighContrast(on) => self.update_preferences(|it| it.high_contrast = on),
            AppAction::SetShortcuts(shortcuts) => {
                self.update_preferences(|it| it.shortcuts = shortcuts);
            }
            AppAction::SetSystemReducesMotion(reduces) => self.system_reduces_motion = reduces,
        }
    }

    fn save_pace(&mut self, pace: PacePreference) {
        // An unchanged choice may have come from the URL, and must not be stored.
        if pace.choice != self.preferences.pace {
            self.update_preferences(|it| it.pace = pace.choice);
        }
        self.speed = pace.speed;
        self.display_options.speed = pace.is_from_url.then_some(pace.speed);
    }

    fn update_preferences(&mut self, change: impl Fn(&mut Preferences)) {
        change(&mut self.preferences);
        change(&mut self.stored_preferences);
    }

    /// True on the home page. An embed with the same URL shows a new run instead.
    pub(crate) fn shows_home(&self) -> bool {
        self.route == Route::Home && !self.display_options.is_embedded()
    }

    /// The source of the run to open, or `None` on pages without a run.
    pub(crate) fn source(&self) -> Option<Source> {
        if self.shows_home() { Some(Source::demo()) } else { self.route.source() }
    }

    fn navigate(&mut self, route: Route) {
        let opens_run = route.source().is_some();
        // Any other page would have no way to end the presentation.
        if !opens_run || route == Route::Home {
            self.exit_presentation();
        }
        self.route = route;
        self.is_opening = opens_run;
        self.run.menu = None;
        self.setup = None;
        self.shows_picture_text = false;
        if opens_run {
            self.opened_count = self.opened_count.wrapping_add(1);
            self.notice = None;
            self.reset_run_state();
        }
    }

    fn exit_presentation(&mut self) {
        if let Some(before) = self.previous_display_mode.take() {
            self.display_options.display_mode = before;
        }
    }

    fn reset_run_state(&mut self) {
        // This also closes the inspector.
        self.select(Selection::Nothing);
        self.run = RunState::default();
    }

    fn select(&mut self, selection: Selection) {
        self.run.selection = selection;
        let keeps_panel = match self.panel {
            // These panels follow the selection.
            Panel::Algorithm | Panel::Inspector => true,
            // The user alternates between this list and the cluster view.
            Panel::Messages => self.is_manual,
            // While the views are swapped, this panel contains the cluster view itself.
            Panel::Diagram => self.display_options.main_view == MainView::Protocol,
            _ => false,
        };
        if selection == Selection::Nothing && self.panel == Panel::Inspector {
            self.panel = self.previous_panel;
        } else if selection != Selection::Nothing && !keeps_panel {
            self.previous_panel = std::mem::replace(&mut self.panel, Panel::Inspector);
        }
    }

    fn inspect(&mut self, selection: Selection) {
        if self.panel != Panel::Inspector {
            self.previous_panel = std::mem::replace(&mut self.panel, Panel::Inspector);
        }
        (self.run.selection, self.sheet_open, self.setup) = (selection, true, None);
    }

    fn show_panel(&mut self, panel: Panel) {
        (self.panel, self.previous_panel, self.sheet_open) = (panel, Panel::default(), true);
    }

    /// Records the delivery mode. With manual delivery, the messages are shown instead of the
    /// diagram or the cluster overview.
    fn set_manual(&mut self, is_manual: bool) {
        self.is_manual = is_manual;
        if is_manual
            && matches!(self.panel, Panel::Diagram | Panel::Inspector)
            && self.run.selection == Selection::Nothing
        {
            self.panel = Panel::Messages;
        }
    }

    fn show_rule(&mut self, citation: Citation) {
        let clicks = self.run.citation.map_or(0, |(_, clicks)| clicks.wrapping_add(1));
        self.run.citation = Some((citation, clicks));
        if matches!(self.run.selection, Selection::Node(_)) {
            self.run.selection = Selection::Node(citation.node);
        }
        (self.panel, self.sheet_open) = (Panel::Algorithm, true);
    }

    /// Activates one side of a comparison. Clears any selected message or event, because messages
    /// and events belong to only one side.
    fn activate_side(&mut self, side: Side) {
        let is_side_specific =
            matches!(self.run.selection, Selection::Message(_) | Selection::Event(_));
        if side != self.run.side && is_side_specific {
            self.run.selection = Selection::Nothing;
        }
        self.run.side = side;
    }

    fn toggle_partition(&mut self, node: NodeId) {
        let others = self.run.partition.iter().filter(|member| *member != node);
        let added = (!self.run.partition.contains(node)).then_some(node);
        self.run.partition = Group::new(others.chain(added));
    }
}

#[cfg(test)]
mod tests {
    use quorate_catalog::Page;

    use super::*;

    fn state(route: Route) -> AppState {
        AppState::new(route, DisplayOptions::default(), Preferences::default(), false)
    }

    fn after(action: AppAction, state: &AppState) -> AppState {
        (*Rc::new(state.clone()).reduce(action)).clone()
    }

    #[test]
    fn no_op_action_leaves_state_equal() {
        let before = state(Route::Home);
        assert_eq!(after(AppAction::Select(Selection::Nothing), &before), before);
    }

    fn link() -> Route {
        Route::Simulator(Source::Link("1.some".to_owned()))
    }

    #[test]
    fn new_runs_and_linked_lessons_play_but_examples_and_other_links_wait() {
        let example = Route::Simulator(Source::Example("some".to_owned(), "preset".to_owned()));
        for (route, mode, expected) in [
            (Route::Home, Mode::FreePlay, true),
            (Route::Simulator(Source::NewRun(None)), Mode::FreePlay, true),
            (example, Mode::Lesson, false),
            (Route::parse("#/learn/log", ""), Mode::Lesson, false),
            (link(), Mode::FreePlay, false),
            (link(), Mode::Lesson, true),
        ] {
            let mut state = state(route);
            assert_eq!(state.plays_when_opened(mode), expected, "{:?}", state.route);
            state.display_options.play = Some(true);
            assert!(state.plays_when_opened(mode) && !state.plays_when_opened(Mode::Exercise));
        }
    }

    #[test]
    fn only_a_figure_plays_in_an_embed_and_nothing_with_reduced_motion() {
        let plays = |display_mode, play, reduces_motion| {
            let options = DisplayOptions { display_mode, play, ..DisplayOptions::default() };
            let state = AppState::new(Route::Home, options, Preferences::default(), reduces_motion);
            state.plays_when_opened(Mode::FreePlay) || state.plays_when_opened(Mode::Lesson)
        };
        let [full, embed, figure] = [DisplayMode::Full, DisplayMode::Embed, DisplayMode::Figure];
        assert!(!plays(full, None, true) && !plays(embed, None, false));
        assert!(plays(embed, Some(true), false) && plays(figure, None, false));
        assert!(!plays(figure, Some(false), false) && !plays(figure, Some(true), true));
    }

    #[test]
    fn a_request_to_play_applies_only_to_the_run_that_is_being_opened() {
        let opening = after(AppAction::Navigate(link()), &state(Route::Home));
        let playing = after(AppAction::PlayWhenOpened(true), &opening);
        assert!(playing.plays_when_opened(Mode::FreePlay));
        assert!(!after(AppAction::Navigate(link()), &playing).plays_when_opened(Mode::FreePlay));
    }

    #[test]
    fn url_overrides_are_not_stored() {
        let url_preferences = Preferences { theme: Theme::Dark, ..Preferences::default() };
        let state = AppState::new(Route::Home, DisplayOptions::default(), url_preferences, false);
        let state = AppState { stored_preferences: Preferences::default(), ..state };
        let after = after(AppAction::SetMotion(Motion::Off), &state);
        assert_eq!(after.preferences, Preferences { motion: Motion::Off, ..url_preferences });
        assert_eq!(
            after.stored_preferences,
            Preferences { motion: Motion::Off, ..Preferences::default() }
        );
    }

    #[test]
    fn home_route_opens_the_demo_unless_embedded() {
        assert_eq!(state(Route::Home).source(), Some(Source::demo()));
        let embed = DisplayOptions { display_mode: DisplayMode::Embed, ..Default::default() };
        let embed = AppState::new(Route::Home, embed, Preferences::default(), false);
        assert_eq!(embed.source(), Some(Source::NewRun(None)));
    }

    #[test]
    fn leaving_presentation_mode_restores_state() {
        let embed = DisplayOptions { display_mode: DisplayMode::Embed, ..Default::default() };
        let before = AppState::new(Route::Home, embed, Preferences::default(), false);
        let slide =
            after(AppAction::EnterPresentation, &after(AppAction::EnterPresentation, &before));
        assert_eq!(slide.display_options.display_mode, DisplayMode::Slide);
        assert_eq!(after(AppAction::ExitPresentation, &slide), before);
        assert_eq!(after(AppAction::ExitPresentation, &before), before);
    }

    #[test]
    fn a_presentation_continues_only_on_a_page_with_a_run() {
        let slide = after(AppAction::EnterPresentation, &state(link()));
        for route in [Route::to(Page::Browse), Route::to(Page::Course), Route::Home, link()] {
            let state = after(AppAction::Navigate(route.clone()), &slide);
            assert_eq!(state.display_options.is_embedded(), route == link(), "{route:?}");
        }
    }

    #[test]
    fn choosing_a_node_twice_removes_it_from_the_partition() {
        let node = NodeId::new(2);
        let selected_state = after(AppAction::TogglePartition(node), &state(Route::Home));
        assert!(selected_state.run.partition.contains(node));
        assert!(after(AppAction::TogglePartition(node), &selected_state).run.partition.is_empty());
    }

    #[test]
    fn switching_sides_keeps_only_shared_selections() {
        let node = Selection::Node(NodeId::new(1));
        let to_second = AppAction::SetSide(Side::Second);
        let selected = after(AppAction::Select(node), &state(Route::Home));
        assert_eq!(after(to_second.clone(), &selected).run.selection, node);
        let selected = after(AppAction::Select(Selection::Event(7)), &selected);
        let switched_state = after(to_second.clone(), &selected);
        assert_eq!(
            (switched_state.run.selection, switched_state.run.side),
            (Selection::Nothing, Side::Second)
        );
        let selected = after(AppAction::Select(Selection::Event(9)), &switched_state);
        assert_eq!(after(to_second, &selected).run.selection, Selection::Event(9));
    }

    #[test]
    fn inspector_returns_to_the_panel_that_it_replaced() {
        for panel in [Panel::Diagram, Panel::Events] {
            let mut state = after(AppAction::ShowPanel(panel), &state(Route::Home));
            state.apply(AppAction::Select(Selection::Event(1)));
            assert_eq!(state.panel, Panel::Inspector);
            state.apply(AppAction::Inspect(Selection::Event(2)));
            state.apply(AppAction::Select(Selection::Nothing));
            assert_eq!(state.panel, panel);
        }
    }

    #[test]
    fn opening_another_run_clears_the_selection_and_the_tool() {
        let node = Selection::Node(NodeId::new(0));
        let mut selected = after(AppAction::Inspect(node), &state(Route::Home));
        selected.apply(AppAction::SetTool(Tool::Cut));
        let gallery = after(AppAction::Navigate(Route::to(Page::Browse)), &selected);
        assert_eq!(gallery.run.selection, selected.run.selection);
        let other = Route::Simulator(Source::NewRun(Some("some".to_owned())));
        assert_eq!(after(AppAction::Navigate(other), &selected).run, RunState::default());
    }
}

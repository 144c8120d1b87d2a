//! The player's state, and the clock that the runs of a comparison share.

use std::cell::OnceCell;
use std::rc::Rc;

use quorate_core::{Language, Tick};
use quorate_lesson::RunSide;
use quorate_scenario::{Annotation, FurtherRun, Scenario};
use quorate_simulator::Verdict;

use crate::lesson::Cause;
use crate::mode::ModeState;
use crate::pace::PaceState;
use crate::undo::UndoHistory;
use crate::{Guide, LessonDraft, Mode, PacePreference, Session};

/// Plays one run, or two runs on one clock.
pub struct Player {
    pub(crate) first: Session,
    pub(crate) second: Option<Session>,
    pub(crate) mode: ModeState,
    pub(crate) history: UndoHistory,
    pub(crate) lesson_draft: Option<Rc<LessonDraft>>,
    pub(crate) settings: Settings,
    pub(crate) pace: PaceState,
    pub(crate) guide: Guide,
    /// The revision of the runs that guided playback last produced.
    pub(crate) guided_revision: u64,
    pub(crate) is_playing: bool,
    pub(crate) is_held: bool,
    /// True until the user pauses, moves the playback position or acts.
    pub(crate) is_untouched: bool,
    /// The time to which a new run can skip, once that has been needed.
    pub(crate) end_of_start_up: OnceCell<Option<Tick>>,
    /// The index of the lesson step whose answer or takeaway is revealed.
    pub(crate) revealed_step: Option<usize>,
    /// The number of lesson steps that had been reached when the reader last asked to go on. It is
    /// `None` after any other move.
    pub(crate) moved_on_from: Option<usize>,
    /// Counts the changes that are not part of a run.
    pub(crate) revision: u64,
    pub(crate) edit_count: u64,
}

/// The choices of the user and the page, which outlast a player.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Settings {
    /// The language of the narration, which determines its reading time.
    pub language: Language,
    /// True to jump from step to step, without motion.
    pub reduces_motion: bool,
    /// True in a presentation, where [`Command::Continue`](crate::Command::Continue) reveals the
    /// answer to a question before it goes on.
    pub is_presenting: bool,
    /// True in an embed, which opens paused, and starts to play when its reader sends a request.
    pub is_embedded: bool,
    /// The choice of speed.
    pub pace: PacePreference,
}

/// Identifies what the player shows. It differs after every change.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct PlaybackPosition {
    /// A counter of changes.
    pub revision: u64,
    /// The simulated time.
    pub clock: Tick,
}

impl Player {
    /// Creates a paused player in free play. Of two runs, it rewinds the one that is ahead.
    #[must_use]
    pub fn new(first: Session, second: Option<Session>) -> Self {
        let mut player = Self {
            first,
            second,
            mode: ModeState::FREE_PLAY,
            history: UndoHistory::default(),
            lesson_draft: None,
            settings: Settings::default(),
            pace: PaceState::default(),
            guide: Guide::default(),
            guided_revision: 0,
            is_playing: false,
            is_held: false,
            is_untouched: true,
            end_of_start_up: OnceCell::new(),
            revealed_step: None,
            moved_on_from: None,
            revision: 0,
            edit_count: 0,
        };
        player.sync_clocks();
        player
    }

    /// Opens each run of a scenario with `open`, such as [`Session::open`].
    #[must_use]
    pub fn open(scenario: Scenario, open: fn(Scenario) -> Session) -> Self {
        let (first, second) = scenario.split_runs();
        Self::new(open(first), second.map(open))
    }

    /// Starts an exercise in which the student may act from `start` on.
    #[must_use]
    pub fn with_exercise(mut self, start: Tick) -> Self {
        self.mode = ModeState::Exercise { start, goal: None };
        self.keep_sentences_without_outcome();
        self
    }

    /// Applies the settings and the initial play state. A page's first download uses this instead
    /// of [`Self::send`], which would pull in the code of every command.
    pub fn start(&mut self, settings: Settings, is_playing: bool) {
        self.configure(settings);
        self.set_playing(is_playing);
        self.revision += 1;
    }

    /// Moves the runs to the end of a tick, as [`Target::Time`](crate::Target::Time) does.
    pub fn start_at(&mut self, tick: Tick) {
        self.seek(tick);
        self.keep_sentences_without_outcome();
    }

    /// Continues a long seek for one time slice. Call it for as long as [`Self::is_seeking`].
    pub fn continue_seek(&mut self) {
        self.sessions_mut().for_each(Session::continue_seek);
        self.sync_clocks();
        self.settle();
    }

    /// The current mode.
    #[must_use]
    pub const fn mode(&self) -> Mode {
        self.mode.mode()
    }

    /// True unless playback is paused.
    #[must_use]
    pub const fn is_playing(&self) -> bool {
        self.is_playing
    }

    /// True if time passes: playback is neither paused nor held.
    #[must_use]
    pub const fn is_running(&self) -> bool {
        self.is_playing && !self.is_held
    }

    /// True while a seek is in progress.
    #[must_use]
    pub fn is_seeking(&self) -> bool {
        self.sessions().any(|it| it.pending_seek().is_some())
    }

    /// True if there are two runs.
    #[must_use]
    pub const fn is_comparison(&self) -> bool {
        self.second.is_some()
    }

    /// The run on one side. Outside a comparison, both sides are the only run.
    #[must_use]
    pub const fn session(&self, side: RunSide) -> &Session {
        match (side, &self.second) {
            (RunSide::Second, Some(second)) => second,
            _ => &self.first,
        }
    }

    /// The runs, in order.
    pub fn sessions(&self) -> impl Iterator<Item = &Session> {
        [&self.first].into_iter().chain(&self.second)
    }

    /// The playback position of one side.
    #[must_use]
    pub fn position(&self, side: RunSide) -> PlaybackPosition {
        let revision = self.revision + self.run_revision();
        PlaybackPosition { revision, clock: self.session(side).clock() }
    }

    /// The opened scenario, plus every action since. For a comparison, it covers both runs.
    #[must_use]
    pub fn scenario(&self) -> Scenario {
        let mut scenario = self.first.scenario();
        if let Some(second) = &self.second {
            let Scenario { setup, actions, end, digest, .. } = second.scenario();
            scenario.end = scenario.end.max(end);
            scenario.further_runs = vec![FurtherRun { setup, actions, digest }];
        }
        scenario
    }

    /// The current scenario without the user's actions.
    #[must_use]
    pub fn unchanged_scenario(&self) -> Scenario {
        let mut scenario = self.scenario();
        scenario.actions.clone_from(&self.first.opened_scenario.actions);
        if let (Some(second_run), Some(second)) = (scenario.further_runs.first_mut(), &self.second)
        {
            second_run.actions.clone_from(&second.opened_scenario.actions);
        }
        scenario
    }

    /// The annotations, which hold a teacher's steps and a student's answers.
    #[must_use]
    pub fn annotations(&self) -> &[Annotation] {
        &self.first.opened_scenario.annotations
    }

    /// The first tick at which the student may act, in an exercise.
    #[must_use]
    pub const fn exercise_start(&self) -> Option<Tick> {
        if let ModeState::Exercise { start, .. } = self.mode { Some(start) } else { None }
    }

    /// The earliest violation in either run.
    #[must_use]
    pub fn first_violation(&self) -> Option<Verdict> {
        let violations = self.sessions().filter_map(Session::first_violation);
        violations.min_by_key(|verdict| verdict.site.map(|site| site.timestamp))
    }

    /// True if log entries should show their commands in full, because the lesson refers to them,
    /// or the exercise has a goal and clients.
    #[must_use]
    pub fn shows_commands(&self) -> bool {
        match &self.mode {
            ModeState::Lesson(state) => state.lesson().shows_commands(),
            ModeState::Exercise { start, .. } => {
                *start > 0 && self.first.opened_scenario.setup.clients > 0
            }
            ModeState::FreePlay { .. } | ModeState::Figure(_) => false,
        }
    }

    pub(crate) const fn configure(&mut self, settings: Settings) {
        self.settings = settings;
        self.guide.language = settings.language;
    }

    pub(crate) fn play(&mut self) {
        if self.reached_figure_end().is_some() {
            self.rewind_figure();
        }
        self.set_playing(true);
    }

    pub(crate) fn pause(&mut self) {
        self.is_untouched = false;
        self.set_playing(false);
    }

    pub(crate) fn set_playing(&mut self, is_playing: bool) {
        self.is_playing = is_playing;
        if !is_playing {
            self.stop_guide();
        }
    }

    pub(crate) const fn clock(&self) -> Tick {
        self.first.clock()
    }

    pub(crate) fn run_revision(&self) -> u64 {
        self.sessions().map(|it| it.revision).sum()
    }

    pub(crate) fn sides(&self) -> impl Iterator<Item = RunSide> + use<> {
        [RunSide::First].into_iter().chain(self.second.as_ref().map(|_| RunSide::Second))
    }

    pub(crate) const fn session_mut(&mut self, side: RunSide) -> &mut Session {
        match (side, &mut self.second) {
            (RunSide::Second, Some(second)) => second,
            _ => &mut self.first,
        }
    }

    pub(crate) fn sessions_mut(&mut self) -> impl Iterator<Item = &mut Session> {
        [&mut self.first].into_iter().chain(&mut self.second)
    }

    /// Moves one run, and brings the other to the same time.
    pub(crate) fn move_run(&mut self, side: RunSide, change: impl FnOnce(&mut Session)) {
        change(self.session_mut(side));
        self.follow(side);
    }

    /// Brings the other run to the time of the run on `side`.
    pub(crate) fn follow(&mut self, side: RunSide) {
        if self.is_comparison() {
            let time = self.session(side).destination();
            let sought_at = self.session(side).narrative.borrow().sought_at;
            let other = self.session_mut(side.other());
            other.follow(time);
            // A run follows by seeking, even while the user watches every event.
            other.narrative.get_mut().sought_at = sought_at;
        }
    }

    pub(crate) fn seek(&mut self, tick: Tick) {
        self.move_run(RunSide::First, |it| it.seek(tick));
    }

    /// Rewinds whichever run is ahead, once both have finished seeking.
    fn sync_clocks(&mut self) {
        if let Some(second) = &self.second
            && !self.is_seeking()
        {
            let earliest = self.clock().min(second.clock());
            self.sessions_mut().for_each(|it| it.sync_to(earliest));
        }
    }

    /// Restores the invariants after a command, a frame or a slice of a seek.
    pub(crate) fn settle(&mut self) {
        // The undo history is the last thing to give up before a run is declared too large.
        if self.sessions().any(Session::is_too_large) && self.history.clear() {
            self.sessions_mut().for_each(Session::retry_after_size_limit);
        }
        self.sync_lesson(Cause::Position);
        self.keep_sentences_without_outcome();
    }

    /// Lessons and exercises show no outcome, so their latest sentence leads even after a seek.
    pub(crate) fn keep_sentences_without_outcome(&mut self) {
        if matches!(self.mode(), Mode::Lesson | Mode::Exercise) {
            for session in self.sessions_mut() {
                session.narrative.get_mut().sought_at = 0;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use quorate_core::{NodeId, Status, TimerCode};
    use quorate_scenario::link;
    use quorate_simulator::Action;

    use super::*;
    use crate::testing::{crash, open};
    use crate::{Command, Target};

    const COMPARISON_LINK: &str = concat!(
        "1.raft.n5.c2.x1.w0~vs.basic-paxos~", // tidy: both protocols serve clients
        "100.first.fire.B.election~400.X.L.S5~600.end",
    );

    fn clocks(player: &Player) -> Vec<Tick> {
        player.sessions().map(Session::clock).collect()
    }

    #[test]
    fn compared_runs_share_a_clock() {
        let mut player = open(COMPARISON_LINK);
        assert_eq!(clocks(&player), [600_000, 600_000]);
        for (side, tick) in [(RunSide::First, 200_000), (RunSide::Second, 300_000)] {
            player.send(side, Command::Seek(Target::Time(tick)));
            assert_eq!(clocks(&player), [tick, tick]);
        }
        for _ in 0..20 {
            let before = player.clock();
            player.send(RunSide::Second, Command::Seek(Target::NextEvent));
            assert!(player.clock() > before);
            assert_eq!(clocks(&player), [player.clock(); 2]);
        }
        let clock_before_rewind = player.clock();
        player.command(Command::Seek(Target::PreviousEvent));
        assert!(player.clock() < clock_before_rewind);
        player.command(Command::Seek(Target::PreviousMark));
        assert!(player.clock() < clock_before_rewind - 1);
    }

    #[test]
    fn node_action_applies_to_both_sides_at_same_time() {
        let mut player = open(COMPARISON_LINK);
        player.command(Command::Seek(Target::NextEvent));
        player.command(Command::Act(vec![crash(2)]));
        assert!(player.sessions().all(|it| it.status(NodeId::new(2)) == Status::Crashed));
        let text = link(&player.scenario());
        assert!(text.contains(".crash.C~") && !text.contains("first.crash"), "{text}");
        assert_eq!(link(&crate::testing::scenario(&text)), text);
    }

    #[test]
    fn one_sided_timeout_keeps_shared_actions() {
        let mut player = open(COMPARISON_LINK);
        player.seek(700_000);
        player.command(Command::Act(vec![crash(4)]));
        player.seek(650_000);
        let (node, timer) = (NodeId::new(0), TimerCode { kind: 0, subject: 0 });
        player.command(Command::Act(vec![Action::Fire { node, timer }]));
        let text = link(&player.scenario());
        assert!(text.contains("first.fire.A"), "{text}");
        player.seek(800_000);
        assert!(player.sessions().all(|it| it.status(NodeId::new(4)) == Status::Crashed));
    }

    #[test]
    fn a_branch_switches_both_runs_even_after_a_one_sided_action() {
        let mut player = open(COMPARISON_LINK);
        let (node, timer) = (NodeId::new(2), TimerCode { kind: 0, subject: 0 });
        let steps = [(600, crash(0)), (500, Action::Fire { node, timer }), (450, crash(1))];
        for (ms, action) in steps {
            player.seek(ms * 1_000);
            player.command(Command::Act(vec![action]));
            player.seek(700_000);
        }
        for (branch, crashed) in [(0, 0), (2, 1), (1, 0)] {
            player.command(Command::Seek(Target::Branch(branch)));
            for session in player.sessions() {
                let is_down = |index: &u16| session.status(NodeId::new(*index)) == Status::Crashed;
                assert_eq!(Vec::from_iter((0..5).filter(is_down)), [crashed], "branch {branch}");
            }
        }
    }
}

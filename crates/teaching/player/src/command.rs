//! The commands that buttons, keys and host pages send.

use std::rc::Rc;

use quorate_core::{NodeId, Tick};
use quorate_lesson::{Lesson, RunSide};
use quorate_scenario::Annotation;
use quorate_simulator::{Action, ViolationSite};

use crate::lesson::Cause;
use crate::mode::ModeState;
use crate::session::Silence;
use crate::{
    Breakpoints, FigureOptions, LessonDraft, LessonEdit, PaceChoice, Player, Session, Settings,
};

/// A request to the player. A command that does not apply to the current mode has no effect.
#[derive(Clone, Debug)]
pub enum Command {
    /// Starts playback. A figure that has ended starts over.
    Play,
    /// Pauses playback.
    Pause,
    /// Plays or pauses. At a lesson's step, it is the same as [`Self::Continue`].
    Toggle,
    /// Stops time without pausing, for example while a menu is open, or lets it pass again.
    Hold(bool),
    /// Applies the page's settings.
    Configure(Settings),
    /// Changes the pace.
    SetPace(PaceChoice),
    /// Moves the playback position, and keeps the play state.
    Seek(Target),
    /// Pauses, and moves the playback position.
    PauseAt(Target),
    /// Plays the next sentence of guided playback, and pauses.
    NextSentence,
    /// Plays the previous sentence again, and pauses.
    PreviousSentence,
    /// Stops a long seek where it is.
    StopSeek,
    /// Resumes a stopped seek.
    ResumeSeek,
    /// Sets or removes the breakpoints on some rules, for one node or for all.
    ToggleBreakpoint(Vec<&'static str>, Option<NodeId>),
    /// Removes all breakpoints.
    ClearBreakpoints,

    /// Applies faults or requests at the playback position, as one undo step. At a lesson's last
    /// step, it also leaves the lesson and plays.
    Act(Vec<Action>),
    /// Sends [`Player::next_write`], after [`Self::SkipStartUp`].
    Write,
    /// If a new run's first election or ring formation is playing untouched, skips to the time at
    /// which the cluster has settled.
    SkipStartUp,
    /// If the consequences of an action are playing, skips to their outcome, and plays on.
    SkipToOutcome,
    /// Applies an action for a host page, which controls the lesson and playback itself.
    ActForHost(Action),
    /// Answers a script's prompt with the option that has this index.
    Choose(u32),
    /// Plays on, and leaves all prompts to the scenario or the seed until the next seek.
    SkipChoices,
    /// Pauses, and undoes the last action.
    Undo,
    /// Pauses, and redoes the last undone action.
    Redo,

    /// Reveals a hidden answer or the takeaway, or else goes to the next step.
    Continue,
    /// Hides what [`Self::Continue`] revealed, or else goes to the previous step.
    Back,
    /// Leaves the current step, or fast-forwards to the next one.
    NextStep,
    /// Returns to the previous step.
    PreviousStep,
    /// Repeats the motion that led to the current step.
    Replay,
    /// Answers the lesson's question with the choice that has this index.
    Answer(usize),
    /// Notes that the reader has pressed the final button at the lesson's last step.
    FinishLesson,
    /// Changes from a lesson to free play, without changing the run.
    LeaveLesson,
    /// Restores the step and the run at which the user left the lesson.
    ReturnToLesson,
    /// Replaces the lesson with a translation that has the same steps, and keeps the position.
    TranslateLesson(Rc<Lesson>),

    /// Sets the tick at which an exercise's goal is reached, where playback then pauses.
    SetGoal(Option<Tick>),
    /// Changes to free play for good, because the steps or the goal are about to be edited.
    Edit,
    /// Replaces the run's annotations.
    SetAnnotations(Vec<Annotation>),
    /// Replaces the lesson editor's draft with one that has the same complete parts.
    ShowDraft(Rc<LessonDraft>),
    /// Applies an edit as an undo step or, if the flag is set, as part of the previous edit's step.
    EditLesson(LessonEdit, bool),

    /// Reduces the run to a figure, and goes to its start.
    BecomeFigure(FigureOptions),
    /// Discards the reader's actions, and plays the figure from its start.
    ReplayFigure,
}

/// A playback position.
#[derive(Clone, Copy, Debug)]
#[expect(clippy::large_enum_variant, reason = "a target is used at once, and never stored")]
pub enum Target {
    /// The end of a tick.
    Time(Tick),
    /// Just after the event with this number.
    Event(u64),
    /// The point at which a property was violated or first satisfied.
    Site(ViolationSite),
    /// One event later. In a comparison, the end of the next tick that has an event.
    NextEvent,
    /// One event earlier. In a comparison, just before the last tick that had an event.
    PreviousEvent,
    /// The next event that has a marker on the timeline.
    NextMark,
    /// The previous such event.
    PreviousMark,
    /// The latest time that has been played, or the last action if that is later.
    End,
    /// The branch with this index.
    Branch(usize),
}

impl Player {
    /// Executes a command. In a comparison, `side` is the run to which an event, a breakpoint or a
    /// one-sided action belongs.
    pub fn send(&mut self, side: RunSide, command: Command) {
        self.note_direction(&command);
        match command {
            Command::Play => self.play(),
            Command::Pause => self.pause(),
            Command::Toggle if self.current_step().is_some() => self.reveal_or_continue(),
            Command::Toggle if self.is_playing => self.pause(),
            Command::Toggle => self.play(),
            Command::Hold(is_held) => self.is_held = is_held,
            Command::Configure(settings) => self.configure(settings),
            Command::SetPace(pace) => self.set_pace(pace),
            Command::Seek(target) => self.seek_target(side, target),
            Command::PauseAt(target) => {
                self.pause();
                self.seek_target(side, target);
            }
            Command::NextSentence => self.play_next_sentence(),
            Command::PreviousSentence => self.play_previous_sentence(),
            Command::StopSeek => self.sessions_mut().for_each(Session::stop_seek),
            Command::ResumeSeek => self.sessions_mut().for_each(Session::resume_seek),
            Command::ToggleBreakpoint(rules, node) => {
                self.session_mut(side).breakpoints.toggle(&rules, node);
            }
            Command::ClearBreakpoints => {
                self.session_mut(side).breakpoints = Breakpoints::default();
            }

            Command::Act(actions) => self.act_for_user(side, actions),
            Command::Write => self.write(),
            Command::SkipStartUp => self.skip_start_up(),
            Command::SkipToOutcome => self.skip_to_outcome(),
            Command::ActForHost(action) => self.act(side, vec![action], Cause::UserAction),
            Command::Choose(choice) => self.choose(choice),
            Command::SkipChoices => {
                self.first.skip_choices();
                self.play();
            }
            Command::Undo => {
                self.pause();
                self.undo();
            }
            Command::Redo => {
                self.pause();
                self.redo();
            }

            Command::Continue => self.reveal_or_continue(),
            Command::Back if self.is_revealed() => self.revealed_step = None,
            Command::Back | Command::PreviousStep => self.previous_step(),
            Command::NextStep => self.next_step(),
            Command::Replay => self.replay_transition(),
            Command::Answer(answer) => self.answer(answer),
            Command::FinishLesson => self.finish_lesson(),
            Command::LeaveLesson => self.leave_lesson(),
            Command::ReturnToLesson => self.return_to_lesson(),
            Command::TranslateLesson(lesson) => self.translate_lesson(lesson),

            Command::SetGoal(tick) => {
                if let ModeState::Exercise { goal, .. } = &mut self.mode {
                    *goal = tick;
                }
            }
            Command::Edit => {
                self.leave_lesson();
                self.mode = ModeState::FREE_PLAY;
            }
            Command::SetAnnotations(annotations) => self.set_annotations(annotations),
            Command::ShowDraft(draft) => self.lesson_draft = Some(draft),
            Command::EditLesson(edit, continues) => self.edit_lesson(edit, continues),

            Command::BecomeFigure(options) => self.become_figure(options),
            Command::ReplayFigure => self.replay_figure(),
        }
        self.revision += 1;
        self.settle();
    }

    pub(crate) fn set_annotations(&mut self, annotations: Vec<Annotation>) {
        self.edit_count += 1;
        self.first.set_annotations(annotations);
    }

    fn seek_target(&mut self, side: RunSide, target: Target) {
        self.is_untouched = false;
        self.sessions_mut().for_each(|session| session.silence = Silence::default());
        // Positions within a tick are not comparable across runs, so two runs move by whole ticks.
        let tick = match (target, self.second.is_some()) {
            (Target::Time(tick), _) => Some(tick),
            (Target::End, _) => self.sessions().map(Session::end_tick).max(),
            (Target::NextEvent, true) => self.sessions_mut().filter_map(Session::next_tick).min(),
            (Target::PreviousEvent, true) => {
                self.sessions().map(|it| it.world().now()).max().and_then(|it| it.checked_sub(1))
            }
            (Target::NextMark, true) => self.sessions().filter_map(|it| it.mark_tick(true)).min(),
            (Target::PreviousMark, true) => {
                self.sessions().filter_map(|it| it.mark_tick(false)).max()
            }
            (Target::NextEvent, false) => return self.first.step(),
            (Target::PreviousEvent, false) => return self.first.step_back(),
            (Target::NextMark, false) => return self.first.seek_mark(true),
            (Target::PreviousMark, false) => return self.first.seek_mark(false),
            (Target::Event(number), _) => return self.move_run(side, |it| it.seek_event(number)),
            (Target::Site(site), _) => return self.move_run(side, |it| it.seek_site(&site)),
            (Target::Branch(index), _) => return self.switch_branch(side, index),
        };
        if let Some(tick) = tick {
            self.move_run(side, |it| it.seek(tick));
        }
    }

    /// The runs of a comparison always fork together, so an index means the same in both.
    fn switch_branch(&mut self, side: RunSide, index: usize) {
        self.edit_count += 1;
        self.sessions_mut().for_each(|session| session.switch_branch(index));
        self.follow(side);
    }
}

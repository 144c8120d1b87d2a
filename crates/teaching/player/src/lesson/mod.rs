//! Lesson navigation. In a comparison, one lesson spans both runs.
//!
//! `state` tracks the steps that have been reached, and `sync` keeps it true when the user seeks or
//! acts. `transition` paces the motion between two steps, and `scene` directs the picture.
//! `progress` tells the reader's own steps from other ways to arrive at a step.

#[cfg(test)]
mod course_tests;
#[cfg(test)]
mod invitation_tests;
mod progress;
mod scene;
#[cfg(test)]
mod scene_tests;
mod state;
mod sync;
#[cfg(test)]
mod tests;
mod transition;

use std::rc::Rc;

use quorate_core::Tick;
use quorate_core::time::SECOND;
use quorate_lesson::{Lesson, LessonPrompt, LessonStep, RunSide, Submission, Task};
use quorate_scenario::Scenario;
use quorate_simulator::Action;

use crate::mode::ModeState;
use crate::{Player, Session};
pub use progress::StepTaken;
pub use scene::Scene;
pub(crate) use state::LessonState;
pub use state::{Blocker, ShownStep};
use state::{ContinueOutcome, RunPositions};
pub(crate) use sync::Cause;

/// The assumed length of a lesson whose scenario has no end time.
const DEFAULT_LENGTH: Tick = 10 * SECOND;
/// An upper bound on the iterations needed to reach any step.
const ITERATIONS_MAX: u32 = 100_000;
/// The playback time per iteration, in wall-clock milliseconds.
const ITERATION_MS: f64 = 20.0;

impl Player {
    /// Opens a lesson at its start.
    #[must_use]
    pub fn open_lesson(scenario: Scenario, lesson: Lesson) -> Self {
        let length = scenario.end.map(|end| end.tick);
        Self::open(scenario, Session::open_at_start).with_lesson(lesson, length)
    }

    /// Starts a lesson at the step that matches the playback position. `length` is the lesson's
    /// duration without user actions.
    #[must_use]
    pub fn with_lesson(mut self, lesson: Lesson, length: Option<Tick>) -> Self {
        // Lessons are short, so finish the seek at once.
        while self.is_seeking() {
            self.continue_seek();
        }
        // Past the start, store default positions. They never match the actual ones, so
        // `sync_lesson` finds the steps that have been reached.
        let positions =
            if self.clock() == 0 { self.run_positions() } else { RunPositions::default() };
        let state = LessonState::new(Rc::new(lesson), length.unwrap_or(DEFAULT_LENGTH), positions);
        self.mode = ModeState::Lesson(Box::new(state));
        self.sync_lesson(Cause::Position);
        self.look_ahead();
        self.keep_sentences_without_outcome();
        self
    }

    /// Jumps to the lesson step at `index`, applying any actions that earlier steps request.
    #[must_use]
    pub fn at_step(mut self, index: usize) -> Self {
        let Some(last) = self.progress().1.checked_sub(1) else { return self };
        for _ in 0..ITERATIONS_MAX {
            match self.current_step() {
                Some(it) if !it.is_prompting && it.triggered_step.index >= index.min(last) => break,
                Some(_) => self.leave_step(),
                None => {
                    self.fast_forward();
                    self.advance_to_step(ITERATION_MS, 1.0, &|| true);
                }
            }
        }
        if let Some(state) = self.mode.lesson_mut() {
            state.asked.clear();
        }
        // The lesson applied these actions, so the user must not be able to undo them.
        self.history.clear();
        self.keep_sentences_without_outcome();
        self.pause();
        self
    }

    /// The active lesson.
    #[must_use]
    pub fn lesson(&self) -> Option<Rc<Lesson>> {
        self.mode.lesson().map(LessonState::lesson)
    }

    pub(crate) fn translate_lesson(&mut self, translation: Rc<Lesson>) {
        if let Some(state) = self.mode.lesson_mut()
            && state.lesson.len() == translation.len()
        {
            state.lesson = translation;
        }
    }

    /// The number of steps reached and the total number of steps.
    #[must_use]
    pub fn progress(&self) -> (usize, usize) {
        self.mode.lesson().map_or((0, 0), LessonState::progress)
    }

    /// The action that the lesson is waiting for, if any.
    #[must_use]
    pub fn requested_action(&self) -> Option<Action> {
        self.mode.lesson()?.requested_action().cloned()
    }

    /// The step at which the lesson is paused, if any.
    #[must_use]
    pub fn current_step(&self) -> Option<ShownStep> {
        self.mode.lesson()?.shown_step()
    }

    /// True while the lesson fast-forwards.
    #[must_use]
    pub fn is_skipping(&self) -> bool {
        self.mode.lesson().is_some_and(|it| it.transition.is_skipping(self.pacing()))
    }

    /// True if the run follows the lesson's scenario, with no additional user actions.
    #[must_use]
    pub fn follows_scenario(&self) -> bool {
        self.mode.lesson().is_some_and(|it| it.follows_scenario)
    }

    /// True if there is a previous step.
    #[must_use]
    pub fn can_go_back(&self) -> bool {
        match self.current_step() {
            Some(step) => step.triggered_step.index > 0,
            None => self.progress().0 > 0,
        }
    }

    /// True if time has passed in the current or latest transition.
    #[must_use]
    pub fn can_replay(&self) -> bool {
        let Some(state) = self.mode.lesson() else { return false };
        !state.is_blocked() && state.transition_start() < self.clock()
    }

    /// True at the last step of a lesson with a takeaway, which has its own screen.
    #[must_use]
    pub fn has_summary(&self) -> bool {
        let Some(step) = self.current_step() else { return false };
        step.is_last() && !step.lesson.content().takeaway.is_empty()
    }

    /// True if the current step's answer or takeaway has been revealed.
    #[must_use]
    pub fn is_revealed(&self) -> bool {
        let Some(step) = self.current_step() else { return false };
        (self.settings.is_presenting || self.has_summary())
            && self.revealed_step == Some(step.triggered_step.index)
    }

    pub(crate) fn is_blocked(&self) -> bool {
        self.mode.lesson().is_some_and(LessonState::is_blocked)
    }

    /// True if a step shows a question that has not been answered.
    fn has_open_question(&self, shown: &ShownStep) -> bool {
        if shown.is_prompting {
            return matches!(shown.prompt(), Some(LessonPrompt::Question(_)));
        }
        // A teacher's question is below the step's text, and its answer is in the annotations.
        let (Task::Question(question), None) = (&shown.step().task, &shown.blocker) else {
            return false;
        };
        let is_question = |step: &&LessonStep| matches!(step.task, Task::Question(_));
        let earlier = &shown.lesson.content().steps[..shown.triggered_step.index];
        let submission = Submission::read(self.annotations());
        let answer = submission.answer(earlier.iter().filter(is_question).count());
        answer.is_none_or(|index| index >= question.choices.len())
    }

    pub(crate) fn reveal_or_continue(&mut self) {
        match self.current_step() {
            // The script's prompt must be answered first.
            _ if self.open_choice().is_some() => {}
            Some(step)
                if !self.is_revealed()
                    && (self.has_summary()
                        || self.settings.is_presenting && self.has_open_question(&step)) =>
            {
                self.revealed_step = Some(step.triggered_step.index);
            }
            // A paused transition resumes at its own pace.
            None if !self.is_playing => self.leave_step(),
            _ => self.next_step(),
        }
    }

    pub(crate) fn next_step(&mut self) {
        if self.current_step().is_some() {
            self.leave_step();
        } else if self.mode.lesson().is_some() {
            self.fast_forward();
            self.set_playing(true);
        }
    }

    /// Continues from the current step. Playback resumes, unless a question must be shown first or
    /// the next step has already triggered. The last step stays visible.
    pub(crate) fn leave_step(&mut self) {
        if self.unblock() {
            return;
        }
        let Some(state) = self.mode.lesson_mut() else { return };
        let outcome = state.advance();
        // The URL must follow the step.
        self.first.revision += 1;
        match outcome {
            ContinueOutcome::End => return self.pause(),
            ContinueOutcome::Ask => {}
            ContinueOutcome::Act(action) => {
                self.act(RunSide::First, vec![action], Cause::LessonAction);
            }
            ContinueOutcome::Run => {
                self.run_pending_event();
                let is_triggered = self.check_step_trigger();
                self.follow(RunSide::First);
                if is_triggered {
                    self.seek_to_step();
                }
                self.look_ahead();
            }
        }
        self.revealed_step = None;
        self.set_playing(self.current_step().is_none());
        self.sync_lesson(Cause::Position);
    }

    pub(crate) fn answer(&mut self, answer: usize) {
        if let Some(state) = self.mode.lesson_mut() {
            state.answer(answer);
            self.leave_step();
        }
    }

    pub(crate) fn previous_step(&mut self) {
        if self.unblock() {
            return;
        }
        let Some(state) = self.mode.lesson_mut() else { return };
        state.go_back();
        self.revealed_step = None;
        self.pause();
        self.seek_to_step();
    }

    /// Rewinds to the start of the current or latest transition, and plays it.
    pub(crate) fn replay_transition(&mut self) {
        if !self.can_replay() {
            return;
        }
        self.withdraw_step();
        if self.progress().0 == 0 {
            self.seek(0);
            self.record_position();
        } else {
            self.seek_to_step();
        }
        self.leave_step();
    }

    fn fast_forward(&mut self) {
        if let Some(state) = self.mode.lesson_mut() {
            state.fast_forward();
        }
    }

    /// Undoes the actions that block the lesson, or restarts the lesson if the undo history is too
    /// short. Returns whether the lesson was blocked.
    fn unblock(&mut self) -> bool {
        if !self.is_blocked() {
            return false;
        }
        self.pause();
        self.revealed_step = None;
        while self.is_blocked() && self.undo() {}
        if self.is_blocked() {
            self.sessions_mut().for_each(|it| it.restart(0));
            let positions = self.run_positions();
            if let Some(state) = self.mode.lesson_mut() {
                *state = LessonState::new(state.lesson(), state.duration, positions);
            }
            self.look_ahead();
        }
        true
    }
}

//! Plays a figure's range frame by frame.

use quorate_core::{Text, Tick, text};
use quorate_lesson::{Lesson, RunSide};
use quorate_player::{Command, PaceChoice, PacePreference, Player, Session, Settings};
use quorate_scenario::Scenario;

use crate::{Figure, View};

const FRAME_MS: u16 = 80;
const SECONDS_MAX: u32 = 180;
/// The shortest and the longest pause for a caption.
const PAUSE_MS: (usize, usize) = (1_500, 7_000);
/// Both languages need about the same time to read a byte of UTF-8.
const READING_MS_PER_BYTE: usize = 35;

/// The result of [`Take::advance`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Progress {
    /// The time budget ran out before the next frame.
    Pending,
    /// The player is at the next frame.
    Frame {
        /// How long the frame is shown.
        duration_ms: u16,
        /// True at a lesson's step, and in the last frame.
        is_pause: bool,
    },
    /// The last frame has been returned.
    Done,
    /// The figure cannot be animated, for this reason.
    Failed(Box<Text>),
}

/// A private copy of a player, so that an export does not move the user's playback.
pub struct Take {
    /// The copy, at the current frame.
    pub player: Player,
    /// The total duration of the frames so far.
    pub elapsed_ms: u32,
    /// The number of frames so far.
    pub frames: u32,
    figure: Figure,
    end: Tick,
    /// The viewing time that the next frame has yet to play.
    due_ms: f64,
    is_ending: bool,
    is_done: bool,
}

impl Take {
    /// Starts at the beginning of the figure's range. A lesson plays without the user's actions.
    #[must_use]
    pub fn new(figure: &Figure, original: &Player) -> Self {
        let (start, end) = figure.window(original);
        let mut player;
        if let Some(lesson) = original.lesson().filter(|_| figure.has_steps(original)) {
            let end = original.session(RunSide::First).opened_scenario().end;
            let scenario = Scenario { end, ..original.unchanged_scenario() };
            player = Player::open_lesson(scenario, Lesson::clone(&lesson));
            if let Some(previous) = figure.steps.0.checked_sub(2) {
                player = player.at_step(previous);
            }
        } else {
            player = Player::open(original.scenario(), Session::open_at_start);
            player.start_at(start);
        }
        let choice = if figure.is_fast { PaceChoice::GuidedDouble } else { PaceChoice::Guided };
        let pace = PacePreference { choice, ..PacePreference::default() };
        player.start(Settings { language: figure.language, pace, ..Settings::default() }, true);
        player.send(RunSide::First, Command::SkipChoices);
        let figure = figure.clone();
        Self {
            player,
            elapsed_ms: 0,
            frames: 0,
            figure,
            end,
            due_ms: 0.0,
            is_ending: false,
            is_done: false,
        }
    }

    /// Plays up to the next frame, unless `in_budget` returns false first.
    pub fn advance(&mut self, in_budget: &dyn Fn() -> bool) -> Progress {
        if self.elapsed_ms > 1_000 * SECONDS_MAX {
            return Progress::Failed(Box::new(text!(
                "An animation can last at most {seconds} seconds. Choose a shorter range.",
                seconds = u64::from(SECONDS_MAX)
            )));
        }
        if self.is_done {
            Progress::Done
        } else if self.player.is_seeking() {
            self.player.continue_seek();
            Progress::Pending
        } else if self.player.lesson().is_some() {
            self.advance_lesson()
        } else {
            self.advance_run(in_budget)
        }
    }

    fn advance_lesson(&mut self) -> Progress {
        let (first, last) = self.figure.steps;
        if self.player.current_step().is_none() {
            self.player.advance(self.due_ms, &|| true);
        }
        let Some(step) = self.player.current_step() else { return self.frame(false) };
        let number = step.triggered_step.index + 1;
        if step.blocker.is_some() {
            return Progress::Failed(Box::new(text!("The lesson does not reach step {number}.")));
        }
        // A reader cannot answer a question in an animation.
        if step.is_prompting || number < first {
            self.player.send(RunSide::First, Command::NextStep);
            return Progress::Pending;
        }
        self.figure.steps.0 = number + 1;
        self.is_done = number >= last || step.is_last();
        self.frame(true)
    }

    fn advance_run(&mut self, in_budget: &dyn Fn() -> bool) -> Progress {
        let player = &mut self.player;
        if self.is_ending {
            self.is_done = true;
            return self.frame(true);
        }
        player.advance_guided(std::mem::take(&mut self.due_ms) * player.pace().rate(), in_budget);
        if !player.can_guide() {
            return Progress::Failed(Box::new(text!("This run has too many events to animate.")));
        }
        let is_past_end = player.session(RunSide::First).clock() > self.end;
        // Once nothing new is ahead, the outcome ends the animation early.
        self.is_ending = is_past_end || player.has_narration_ended();
        if is_past_end || self.is_ending && self.figure.view == View::SpaceTime {
            player.start_at(self.end);
        }
        if self.is_ending || !in_budget() { Progress::Pending } else { self.frame(false) }
    }

    fn frame(&mut self, is_pause: bool) -> Progress {
        let mut duration_ms = FRAME_MS;
        if is_pause {
            let reading_ms = READING_MS_PER_BYTE * self.figure.caption_text(&self.player).len();
            duration_ms = (PAUSE_MS.0 + reading_ms).min(PAUSE_MS.1) as u16;
            duration_ms /= if self.figure.is_fast { 2 } else { 1 };
        }
        self.elapsed_ms += u32::from(duration_ms);
        self.frames += 1;
        self.due_ms = FRAME_MS.into();
        Progress::Frame { duration_ms, is_pause }
    }
}

//! # The player
//!
//! A [`Player`] owns playback: one run or the two runs of a comparison, the [`Mode`], the pace and
//! the play state. It knows nothing of the browser. A front end does three things:
//!
//! 1. It turns every button, key and API call into a [`Command`] for [`Player::send`].
//! 2. While [`Player::is_running`], it calls [`Player::advance`] once per animation frame. The
//!    returned [`Frame`] says what changed, and why playback paused.
//! 3. It draws what it reads from the player and from each run's [`Session`].
//!
//! | Module | Contents |
//! |---|---|
//! | `command`, `frame` | The two entry points. Start reading here |
//! | `player`, `mode` | The state, and the clock that two runs share |
//! | `pace`, `speed` | The choice of speed |
//! | `constant_speed`, `guidance` | The two ways in which a frame advances the runs |
//! | `guided` | The narration and pacing of a run without a lesson |
//! | `outcome` | How a run ended, from the status that its protocol states |
//! | `lesson`, `figure` | The rules of those modes |
//! | `actions`, `undo` | Faults, requests and answers to a script's prompts |
//! | `authoring` | The lesson editor's draft |
//! | `record` | What the user did, for everything that stores a run |
//! | `restart` | The scenario that starts the runs again with other settings |
//! | `write`, `skip` | The user's requests, and skipping to the time at which a cluster settles |
//! | `session` | One run: its timeline, seeks, verdicts and breakpoints |

mod action_step;
mod actions;
mod authoring;
mod command;
mod constant_speed;
mod figure;
mod frame;
mod guidance;
mod guided;
mod host;
mod lesson;
mod mode;
mod outcome;
mod pace;
mod player;
#[cfg(test)]
mod random_tests;
mod record;
mod restart;
mod session;
mod skip;
mod speed;
#[cfg(test)]
mod testing;
mod undo;
mod write;

pub use action_step::{ask_for_action, askable_actions, stop_asking_for_action};
pub use authoring::{LessonDraft, LessonEdit};
pub use command::{Command, Target};
pub use figure::FigureOptions;
pub use frame::{Change, Frame, PauseReason};
pub use guided::{Guide, Line, Lull, Narrative, Prominence, Track, draft_steps};
pub use host::Host;
pub use lesson::{Blocker, Scene, ShownStep, StepTaken};
pub use mode::Mode;
pub use outcome::{ClusterOutcome, Evidence, NextAction, OutcomeKind};
pub use pace::PacePreference;
pub use player::{PlaybackPosition, Player, Settings};
pub use restart::RestartActions;
pub use session::{
    Breakpoints, Citation, Execution, LEAD_IN_TO_VIOLATION, PendingSeek, Session, StallReason,
    grid_narration, has_occurred, initial_scenario, initial_setup, race, rounded_percentage,
    skip_idle_start, textbook_case,
};
pub use speed::{PaceChoice, Speed};
pub use write::FIRST_VALUE;

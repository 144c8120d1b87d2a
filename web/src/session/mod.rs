//! The running simulation and the playback position.
//!
//! A [`Session`] changes on every frame, so it is not component state. Components read it through a
//! [`SessionHandle`] and re-render when [`PlaybackPosition`] changes.

mod apply_action;
mod breakpoints;
mod budget;
mod choice;
mod digest;
mod execution;
mod figure;
mod grid_summary;
mod guided;
mod handle;
mod lesson;
mod lesson_state;
mod narration;
mod open;
mod playback;
mod properties;
pub(crate) mod recent;
mod scene;
mod seek;
mod start;
mod task;
mod transition;
mod undo;
mod written_action;

use std::cell::RefCell;

use quorate_core::{AnyProtocol, Bugs, Meta, NodeId, NodeView, ProtocolSource, Status, Tick};
use quorate_lesson::Narrative;
use quorate_scenario::Scenario;
use quorate_scenario::limits::NODES_MAX;
use quorate_simulator::{Timeline, World};

pub(crate) use breakpoints::Breakpoints;
#[cfg(all(test, not(target_arch = "wasm32")))]
pub(crate) use budget::tests::MEMORY_TEST_LOCK;
pub(crate) use budget::{PendingSeek, StallReason};
pub(crate) use execution::Execution;
pub(crate) use grid_summary::{grid_narration, rounded_percentage};
pub(crate) use handle::SessionHandle;
use lesson_state::LessonState;
pub(crate) use lesson_state::{Blocker, ShownStep};
#[cfg(test)]
pub(crate) use open::open_embedded;
pub(crate) use open::{OpenedSession, open};
pub(crate) use properties::has_occurred;
pub(crate) use scene::Scene;
pub(crate) use start::{LEAD_IN_TO_VIOLATION, initial_scenario, initial_setup, skip_idle_start};
use undo::{SessionSnapshot, UndoHistory};

use crate::state::{Citation, Pacing};

/// An interactive simulation run.
pub(crate) struct Session {
    timeline: Timeline,
    opened_scenario: Scenario,
    revision: u64,
    /// The fraction of a tick carried over to the next frame.
    tick_remainder: f64,
    /// The seek in progress, if any.
    pending_seek: Option<PendingSeek>,
    /// The cause of the current stall, if any.
    stall_reason: Option<StallReason>,
    /// The revision at which the run finished loading, or `None` while it is still loading.
    revision_opened: Option<u64>,
    /// The active lesson, if any. In a comparison, the first session owns it.
    lesson: Option<LessonState>,
    pacing: Pacing,
    /// It catches up with the timeline whenever it is read.
    narrative: RefCell<Narrative>,
    /// True while guided playback fast-forwards, so that routine messages would only flicker.
    is_blurred: bool,
    /// The latest revision that guided playback produced.
    guided_revision: u64,
    /// The run, lesson state and undo history that were saved when the user left the lesson.
    suspended_lesson: Option<Box<(SessionSnapshot, UndoHistory)>>,
    undo_history: UndoHistory,
    /// The first tick at which the student may act, if an exercise is active.
    exercise_start: Option<Tick>,
    /// The tick at which playback pauses because an exercise goal is reached.
    pause_at: Option<Tick>,
    /// The part of the run that plays, if the run is shown as a figure.
    figure: Option<figure::FigureRange>,
    /// Playback does not wait at a script's prompts before this tick.
    unattended_until: Tick,
    /// True if the opened scenario's recorded digest does not match the replay.
    digest_differs: bool,
    breakpoints: Breakpoints,
    /// The rule application at which a breakpoint last paused playback, and its time.
    breakpoint_hit: Option<(Citation, Tick)>,
}

/// The playback position. It is published after every change, and a few times per second during
/// playback.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct PlaybackPosition {
    /// Incremented on every change to the session.
    pub(crate) revision: u64,
    /// The simulated time.
    pub(crate) clock: Tick,
}

impl Session {
    /// The scenario that was opened.
    pub(crate) const fn opened_scenario(&self) -> &Scenario {
        &self.opened_scenario
    }

    /// The opened scenario, plus all actions applied since.
    pub(crate) fn scenario(&self) -> Scenario {
        let last = self.opened_scenario.annotations.iter().map(|annotation| annotation.at).max();
        Scenario {
            actions: self.timeline.branch().actions().to_vec(),
            end: Some(self.timeline.timestamp()).max(last),
            digest: None,
            ..self.opened_scenario.clone()
        }
    }

    /// True if the user has changed the run.
    pub(crate) fn is_changed(&self) -> bool {
        self.timeline.branches().len() > 1
            || self.timeline.branch().actions() != self.opened_scenario.actions
    }

    /// The run's history, including all branches.
    pub(crate) const fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    /// The simulation state at the playback position.
    pub(crate) const fn world(&self) -> &World {
        self.timeline.world()
    }

    /// The protocol.
    pub(crate) const fn protocol(&self) -> &'static dyn AnyProtocol {
        self.world().setup().protocol
    }

    /// The protocol's metadata.
    pub(crate) fn meta(&self) -> &'static Meta {
        self.world().setup().protocol.meta()
    }

    /// The Rhai source, if this is a custom protocol.
    pub(crate) fn custom_source(&self) -> Option<&'static ProtocolSource> {
        self.world().setup().protocol.source()
    }

    /// True if the protocol's code came from a link or a file, unlike that of a scripted topic.
    pub(crate) fn runs_user_code(&self) -> bool {
        self.meta().id == ProtocolSource::ID
    }

    /// A string that identifies the protocol. The ID is not enough, because all custom protocols
    /// share the same ID.
    pub(crate) fn protocol_key(&self) -> String {
        format!("{}{}", self.meta().id, self.custom_source().map_or("", |source| source.encoded))
    }

    /// True if the cluster is too large for the cluster view and uses the grid view.
    pub(crate) fn uses_grid_view(&self) -> bool {
        self.world().processes().len() > usize::from(NODES_MAX)
    }

    /// The current playback position.
    pub(crate) fn now(&self) -> PlaybackPosition {
        PlaybackPosition { revision: self.revision, clock: self.timeline.clock() }
    }

    /// A node's state for display. For a crashed node, this is its durable state.
    pub(crate) fn view(&self, node: NodeId) -> Option<NodeView> {
        let process = self.world().processes().get(node.index()).filter(|_| !node.is_client())?;
        Some(process.node.view(self.world().parameters_of(node)))
    }

    /// The status of a node.
    pub(crate) fn status(&self, node: NodeId) -> Status {
        self.world().processes().get(node.index()).map_or(Status::Crashed, |process| process.status)
    }

    /// The enabled bugs.
    pub(crate) fn bugs(&self) -> Bugs {
        self.world().setup().bugs
    }

    /// True if this session owns an active lesson.
    pub(crate) const fn has_lesson(&self) -> bool {
        self.lesson.is_some()
    }

    /// True if the run is in manual mode, in which the user delivers each message and fires each
    /// timer.
    pub(crate) const fn is_manual(&self) -> bool {
        self.world().setup().is_manual
    }

    /// The seek in progress, if any.
    pub(crate) const fn pending_seek(&self) -> Option<PendingSeek> {
        self.pending_seek
    }

    /// The cause of the current stall, if any.
    pub(crate) const fn stall_reason(&self) -> Option<StallReason> {
        self.stall_reason
    }

    /// True if anything has changed since the run was opened.
    pub(crate) fn has_moved(&self) -> bool {
        self.revision_opened.is_some_and(|opened_revision| self.revision > opened_revision)
    }
}

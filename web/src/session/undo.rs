//! Undo and redo.

use quorate_simulator::Timeline;

use super::lesson_state::LessonState;
use super::{Session, SessionHandle};

/// A snapshot of a run and its lesson state.
pub(super) struct SessionSnapshot {
    timeline: Timeline,
    pub(super) lesson: Option<LessonState>,
}

/// The undo and redo stacks, with the most recent entry last.
#[derive(Default)]
pub(super) struct UndoHistory {
    undo_stack: Vec<SessionSnapshot>,
    redo_stack: Vec<SessionSnapshot>,
}

/// The maximum undo depth.
const UNDO_DEPTH_MAX: usize = 40;

impl Session {
    /// Takes a snapshot of the run and its lesson state.
    pub(super) fn snapshot(&self) -> SessionSnapshot {
        SessionSnapshot { timeline: self.timeline.checkpoint(), lesson: self.lesson.clone() }
    }

    /// Restores a snapshot.
    pub(super) fn restore(&mut self, snapshot: SessionSnapshot) {
        (self.timeline, self.lesson) = (snapshot.timeline, snapshot.lesson);
        self.timeline.rebuild_window();
        self.cancel_seek();
    }

    /// Pushes an undo entry. Call this before a user action.
    fn push_undo(&mut self) {
        let snapshot = self.snapshot();
        let UndoHistory { undo_stack, redo_stack } = &mut self.undo_history;
        redo_stack.clear();
        if undo_stack.len() == UNDO_DEPTH_MAX {
            undo_stack.remove(0);
        }
        undo_stack.push(snapshot);
    }

    fn undo(&mut self) {
        if let Some(snapshot) = self.undo_history.undo_stack.pop() {
            let current = self.snapshot();
            self.undo_history.redo_stack.push(current);
            self.restore(snapshot);
        }
    }

    fn redo(&mut self) {
        if let Some(snapshot) = self.undo_history.redo_stack.pop() {
            let current = self.snapshot();
            self.undo_history.undo_stack.push(current);
            self.restore(snapshot);
        }
    }

    /// The number of actions that can be undone.
    pub(super) fn undo_depth(&self) -> usize {
        self.undo_history.undo_stack.len()
    }

    /// Clears the undo history to free memory. Returns whether it had any entries.
    pub(super) fn clear_undo_history(&mut self) -> bool {
        let discarded_history = std::mem::take(&mut self.undo_history);
        !discarded_history.undo_stack.is_empty() || !discarded_history.redo_stack.is_empty()
    }
}

impl SessionHandle {
    /// Applies `change` as a single undo step.
    pub(super) fn undoable(&self, change: impl FnOnce()) {
        self.sessions().for_each(|side| side.session().borrow_mut().push_undo());
        change();
    }

    /// True if there is an action to undo.
    pub(crate) fn can_undo(&self) -> bool {
        self.read(|session| !session.undo_history.undo_stack.is_empty())
    }

    /// True if there is an action to redo.
    pub(crate) fn can_redo(&self) -> bool {
        self.read(|session| !session.undo_history.redo_stack.is_empty())
    }

    /// Undoes the user's last action. Returns false if there is nothing to undo.
    pub(crate) fn undo(&self) -> bool {
        let had_entry = self.can_undo();
        self.sessions().for_each(|side| side.session().borrow_mut().undo());
        self.publish();
        had_entry
    }

    /// Redoes the last undone action and restores its playback position. Returns false if there is
    /// nothing to redo.
    pub(crate) fn redo(&self) -> bool {
        let had_entry = self.can_redo();
        self.sessions().for_each(|side| side.session().borrow_mut().redo());
        self.publish();
        had_entry
    }
}

#[cfg(test)]
mod tests {
    use quorate_catalog::DEFAULT_PROTOCOL;
    use quorate_core::{NodeId, Status};
    use quorate_simulator::{Action, Group};

    use super::*;

    fn crash(index: u16) -> Action {
        Action::Crash(Group::one(NodeId::new(index)))
    }

    #[test]
    fn undo_and_redo_switch_between_runs() {
        let session = SessionHandle::new(Session::new_run(DEFAULT_PROTOCOL, 7), None);
        let digest = || session.read(|session| session.world().digest());
        let status = || session.read(|session| session.status(NodeId::new(0)));
        assert!(!session.undo() && !session.redo());
        let before = digest();
        session.act(crash(0));
        session.update(|session| session.seek(900_000));
        let digest_with_crash = digest();
        assert!(session.undo());
        assert_eq!((digest(), status()), (before, Status::Up));
        session.update(|session| session.seek(900_000));
        let digest_without_crash = digest();
        assert_ne!(digest_with_crash, digest_without_crash);
        assert!(session.redo());
        assert_eq!(
            (digest(), status()),
            (digest_with_crash, Status::Crashed),
            "redo should restore the position"
        );
        assert!(session.undo());
        assert_eq!(digest(), digest_without_crash, "undo should restore the position");
        assert!(session.read(|session| !session.narration(false).is_empty()));
        session.act(crash(1));
        assert!(!session.can_redo(), "a new action should clear the redo stack");
    }
}

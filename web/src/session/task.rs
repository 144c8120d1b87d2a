//! Exercise state in a session: the earliest time at which the student may act, and the time at
//! which playback pauses.

use quorate_core::Tick;
use quorate_scenario::Scenario;

use super::SessionHandle;

impl SessionHandle {
    /// True if an exercise or quiz is active.
    pub(crate) fn has_exercise(&self) -> bool {
        self.exercise_start().is_some()
    }

    /// True if the exercise has a goal and the run has clients. Log entries then show their
    /// commands in full.
    pub(crate) fn exercise_shows_commands(&self) -> bool {
        self.exercise_start() > Some(0)
            && self.read(|session| session.opened_scenario.setup.clients > 0)
    }

    /// The first tick at which the student may act, if an exercise is active.
    pub(crate) fn exercise_start(&self) -> Option<Tick> {
        self.first().read(|session| session.exercise_start)
    }

    /// Starts an exercise at the given tick, or ends it with `None`.
    pub(crate) fn set_exercise_start(&self, start: Option<Tick>) {
        self.first().session().borrow_mut().exercise_start = start;
        self.pause_at(None);
    }

    /// Sets the tick at which playback pauses.
    pub(crate) fn pause_at(&self, tick: Option<Tick>) {
        self.first().session().borrow_mut().pause_at = tick;
    }

    /// True if playback has reached the tick set by [`Self::pause_at`].
    pub(crate) fn is_at_pause(&self) -> bool {
        self.first().read(|session| session.pause_at == Some(session.timeline.clock()))
    }

    /// Returns the current scenario without the user's actions.
    pub(crate) fn unchanged_scenario(&self) -> Scenario {
        let scripted_actions =
            |side: Self| side.read(|session| session.opened_scenario.actions.clone());
        let mut scenario = Scenario { actions: scripted_actions(self.first()), ..self.scenario() };
        if let (Some(second_run), Some(second)) =
            (&mut scenario.second_run, self.first().other_session())
        {
            second_run.actions = scripted_actions(second);
        }
        scenario
    }
}

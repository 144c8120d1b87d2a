//! Exercise state in a session: the earliest time at which the student may act, and the time at
//! which playback pauses.

use quorate_proto::Tick;
use quorate_scenario::Scenario;

use super::SessionHandle;

impl SessionHandle {
    /// True if an exercise or quiz is active.
    pub(crate) fn has_task(&self) -> bool {
        self.task_start().is_some()
    }

    /// True if the exercise has a goal and the run has clients. Log entries then show their
    /// commands in full.
    pub(crate) fn task_names_commands(&self) -> bool {
        self.task_start() > Some(0)
            && self.read(|session| session.opened_scenario.setup.clients > 0)
    }

    /// The first tick at which the student may act, if an exercise is active.
    pub(crate) fn task_start(&self) -> Option<Tick> {
        self.first().read(|session| session.task_start)
    }

    /// Starts an exercise at the given tick, or ends it with `None`.
    pub(crate) fn set_task_start(&self, start: Option<Tick>) {
        self.first().session().borrow_mut().task_start = start;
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

    /// The current scenario without the user's actions.
    pub(crate) fn unchanged_scenario(&self) -> Scenario {
        let scripted = |side: Self| side.read(|session| session.opened_scenario.actions.clone());
        let mut scenario = Scenario { actions: scripted(self.first()), ..self.scenario() };
        if let (Some(beside), Some(second)) =
            (&mut scenario.second_run, self.first().other_session())
        {
            beside.actions = scripted(second);
        }
        scenario
    }
}

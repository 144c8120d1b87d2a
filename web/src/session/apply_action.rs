//! Applying faults and requests to a session.

use quorate_scenario::applies_to_both;
use quorate_scenario::limits::TIME_MAX;
use quorate_simulator::{Action, MANUAL_STEP, ScheduledAction};

use super::lesson::ChangeKind;
use super::start::initial_scenario;
use super::{Session, SessionHandle};

/// The maximum number of ticks to skip when searching for an idle tick.
const IDLE_TICK_SEARCH_MAX: u32 = 1_000;

impl SessionHandle {
    /// Applies a user action at the current time. In a comparison, a shared action is applied to
    /// both simulations.
    pub(crate) fn act(&self, action: Action) {
        self.act_all([action]);
    }

    /// Applies several user actions as one undo step.
    pub(crate) fn act_all(&self, actions: impl IntoIterator<Item = Action>) {
        let mut actions = actions.into_iter().peekable();
        if actions.peek().is_some() {
            self.apply(actions, ChangeKind::UserAction);
        }
    }

    /// Applies the action that the lesson requests, on the user's behalf.
    pub(super) fn act_for_lesson(&self, action: Action) {
        self.apply([action], ChangeKind::LessonAction);
    }

    fn apply(&self, actions: impl IntoIterator<Item = Action>, change: ChangeKind) {
        // Seek to the exercise's start time if necessary. An action before that time would count as
        // part of the exercise's setup.
        self.go_to(self.exercise_start().filter(|start| self.now().clock < *start));
        let preempts_step = self.can_preempt_step();
        self.undoable(|| {
            if preempts_step {
                self.withdraw_step();
            } else {
                self.run_pending_event();
            }
            actions.into_iter().for_each(|action| self.apply_one(action));
        });
        self.publish_change(change);
        if preempts_step {
            self.retrigger_step();
        }
    }

    fn apply_one(&self, action: Action) {
        let Some(other_session) = self.other_session() else {
            return self.update_silently(|session| session.act(action));
        };
        self.advance_to_idle_tick();
        // In an exercise with two runs, every action is applied to both.
        let own = self.read(|session| *session.world().setup());
        if self.has_exercise()
            || other_session.read(|session| applies_to_both(&action, &own, session.world().setup()))
        {
            other_session.session().borrow_mut().act(action.clone());
            self.update_silently(|session| session.act(action));
        } else {
            // The action applies only to this run, so the other run keeps its future actions. This
            // run's new branch must keep the shared ones too.
            let kept_actions =
                other_session.read(|session| session.timeline().branch().actions().to_vec());
            self.update_silently(|session| session.act_and_keep(action, &kept_actions));
        }
    }

    /// Advances to the next tick with no events, so that a shared action gets the same timestamp in
    /// both simulations. A timestamp includes an event index, which could differ between the
    /// simulations in a tick that has events.
    fn advance_to_idle_tick(&self) {
        for _ in 0..IDLE_TICK_SEARCH_MAX {
            if self
                .sessions()
                .all(|it| it.read(|session| session.timeline().timestamp().index == 0))
            {
                return;
            }
            self.update_silently(|session| session.seek(session.now().clock + 1));
        }
    }
}

impl Session {
    /// Applies an action at the playback position. After a rewind, this creates a branch that keeps
    /// the scenario's later actions but drops the user's later actions.
    pub(crate) fn act(&mut self, action: Action) {
        self.act_and_keep(action, &[]);
    }

    /// Like [`Self::act`], but a new branch also keeps the later actions in `kept_actions`.
    fn act_and_keep(&mut self, action: Action, kept_actions: &[ScheduledAction]) {
        let scripted_actions = &self.opened_scenario.actions;
        // If the lesson is waiting for an action, remove that action from the schedule so that it
        // is not applied twice.
        let requested_action =
            self.lesson.as_ref().and_then(|lesson_state| lesson_state.requested_action()).cloned();
        let is_manual = self.is_manual();
        // The steps recorded in a manual run depend on each other. If the user rewinds and takes a
        // different step, the later steps become invalid.
        let recorded_until =
            self.opened_scenario.end.filter(|_| is_manual && self.lesson.is_none());
        // The user's own command or request ends the opening, which would mix with it.
        let is_input = matches!(
            action,
            Action::AdminCommand { .. } | Action::Request { .. } | Action::RequestVia { .. }
        );
        let ends_opening = is_input && self.lesson.is_none() && self.exercise_start.is_none();
        let opening = ends_opening.then(|| initial_scenario(self.opened_scenario.setup).actions);
        let keep = |later: &ScheduledAction| {
            let is_scripted = scripted_actions.contains(later) && Some(later.at) > recorded_until;
            (is_scripted || kept_actions.contains(later))
                && !opening.iter().flatten().any(|it| it == later)
                && requested_action.as_ref() != Some(&later.action)
        };
        let keep: &dyn Fn(&ScheduledAction) -> bool = &keep;
        if is_manual && self.timeline.clock() + MANUAL_STEP <= TIME_MAX {
            self.timeline.apply_manual_step(action, keep);
        } else {
            self.timeline.apply_action(action, keep);
        }
        self.cancel_seek();
        self.check_step_trigger();
    }
}

#[cfg(test)]
mod tests {
    use quorate_catalog::DEFAULT_PROTOCOL;
    use quorate_core::{NodeId, Status};
    use quorate_scenario::Scenario;
    use quorate_simulator::{Group, Timestamp};

    use super::*;
    use crate::session::start::{LEAD_IN, initial_setup};

    #[test]
    fn acting_in_the_past_branches_and_drops_later_user_actions() {
        let mut session = Session::open(Scenario::new(initial_setup(DEFAULT_PROTOCOL, 7)));
        let crash = |index| Action::Crash(Group::one(NodeId::new(index)));
        let start = session.timeline().clock();
        session.seek(start + LEAD_IN);
        session.act(crash(0));
        assert_eq!(session.timeline().branches().len(), 1);
        session.seek(start);
        session.act(crash(1));
        assert_eq!(session.timeline().branches().len(), 2);
        let actions: Vec<_> = session.scenario().actions;
        assert_eq!(actions.iter().map(|act| act.action.clone()).collect::<Vec<_>>(), [crash(1)]);
        session.switch_branch(0);
        assert_eq!(session.scenario().actions.len(), 1);
        assert_eq!(session.status(NodeId::new(0)), Status::Crashed);
    }

    #[test]
    fn manual_step_in_the_past_replaces_the_recorded_steps() {
        let mut scenario = Session::new_run(DEFAULT_PROTOCOL, 7).opened_scenario().clone();
        let crash = |tick, index| ScheduledAction {
            at: Timestamp::at(tick),
            action: Action::Crash(Group::one(NodeId::new(index))),
        };
        scenario.setup.is_manual = true;
        scenario.actions = vec![crash(10_000, 0), crash(20_000, 1), crash(900_000, 2)];
        scenario.end = Some(Timestamp::at(20_000));
        let mut session = Session::open(scenario);
        session.seek(0);
        session.act(crash(0, 3).action);
        assert_eq!(session.scenario().actions, [crash(10_000, 3), crash(900_000, 2)]);
    }

    #[test]
    fn scripted_actions_happen_in_every_branch() {
        let mut scenario = Session::new_run(DEFAULT_PROTOCOL, 7).opened_scenario().clone();
        let crash = Action::Crash(Group::one(NodeId::new(2)));
        scenario.actions =
            vec![ScheduledAction { at: Timestamp::at(500_000), action: crash.clone() }];
        let mut session = Session::open(scenario);
        session.seek(600_000);
        session.seek(100_000);
        session.act(Action::Pause(Group::one(NodeId::new(0))));
        assert!(session.scenario().actions.iter().any(|scheduled| scheduled.action == crash));
    }
}

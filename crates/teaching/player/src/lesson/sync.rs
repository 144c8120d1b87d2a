//! Keeps a lesson and its runs in step: finds the steps that have been reached, predicts the next
//! one, and moves the runs to the moment that a step shows.

use quorate_core::Tick;
use quorate_core::time::SECOND;
use quorate_lesson::{Lesson, LessonPlayer, Pace, RunSide, StepPosition, TimedStep};
use quorate_simulator::{Event, EventKind, Run, Timeline};

use super::state::{Blocker, LessonState, RunPositions};
use super::transition::Transition;
use crate::session::EVENTS_MAX;
use crate::{Player, Session};

/// The maximum delay that a user action may add to a lesson, for example by forcing a new election.
const DELAY_MAX: Tick = 10 * SECOND;
/// The maximum number of events to simulate when looking for upcoming steps.
const LOOK_AHEAD_EVENTS: u64 = 20_000;

/// The kind of change that may have invalidated the lesson state.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Cause {
    /// The playback position or the branch may have changed.
    Position,
    /// The user applied an action, so the run no longer follows the lesson's scenario.
    UserAction,
    /// The lesson applied its requested action on the user's behalf.
    LessonAction,
}

impl Player {
    /// Recomputes which steps have been reached, whether the run still follows the lesson's
    /// scenario, and whether the remaining steps are reachable.
    pub(crate) fn sync_lesson(&mut self, cause: Cause) {
        let (positions, is_seeking) = (self.run_positions(), self.is_seeking());
        let Some(state) = self.mode.lesson_mut() else { return };
        match cause {
            Cause::Position if state.run_positions == positions || is_seeking => return,
            Cause::Position => self.find_steps_reached(),
            Cause::UserAction => state.follows_scenario = false,
            Cause::LessonAction => {}
        }
        self.record_position();
        // The search for the remaining steps starts after the current step's event.
        let was_before_event = self.run_pending_event();
        let blocker = self.find_blocker();
        if let Some(state) = self.mode.lesson_mut() {
            state.set_blocker(blocker);
        }
        if was_before_event {
            self.seek_to_step();
        }
        self.look_ahead();
    }

    /// Checks whether the first run's latest event triggers the next step, and stops there if so.
    pub(crate) fn check_step_trigger(&mut self) -> bool {
        let (Some(state), timeline) = (self.mode.lesson_mut(), &mut self.first.timeline) else {
            return false;
        };
        let is_triggered = !state.second_run_triggered_since(timeline.world().now())
            && state.check_trigger(RunSide::First, timeline);
        if is_triggered {
            // The clock may have advanced past the event during this frame.
            timeline.seek_event(timeline.world().events());
        }
        is_triggered
    }

    /// If the next step belongs to the second run, advances that run to the first one's time, or to
    /// the step. Returns whether the step triggered.
    pub(crate) fn advance_second_run(&mut self) -> bool {
        let clock = self.clock();
        let (Some(state), Some(second)) = (self.mode.lesson_mut(), &mut self.second) else {
            return false;
        };
        if state.side() != RunSide::Second {
            return false;
        }
        // The step may trigger in the same tick as the previous one.
        let has_event_now = second.world().now() == second.clock();
        if has_event_now && state.check_trigger(RunSide::Second, &second.timeline) {
            return true;
        }
        // Limit the work so that a slow custom protocol cannot freeze the page, even if a step is
        // missed as a result.
        let limit = match second.custom_source() {
            Some(_) => second.world().work() + LOOK_AHEAD_EVENTS,
            None => u64::MAX,
        };
        loop {
            let has_arrived = second.timeline.advance(clock, 1);
            if state.check_trigger(RunSide::Second, &second.timeline) {
                return true;
            }
            if has_arrived || second.world().work() >= limit {
                return false;
            }
        }
    }

    /// Moves the runs to the moment that the latest step shows.
    pub(crate) fn seek_to_step(&mut self) {
        let Some(step) = self.mode.lesson().and_then(LessonState::step_position) else { return };
        let is_comparison = self.is_comparison();
        for side in self.sides() {
            let session = self.session_mut(side);
            if let Some(events) = step.events_shown(side, is_comparison) {
                session.timeline.seek_position(events, step.clock);
                session.cancel_seek();
            } else {
                session.seek(step.clock);
            }
        }
        self.record_position();
    }

    /// The latest step, if the lesson has paused just before the step's event.
    fn pending_event(&self) -> Option<StepPosition> {
        let step = self.mode.lesson()?.step_position()?;
        let is_next = self.session(step.side).world().events() + 1 == step.events;
        (step.stops_before && is_next).then_some(step)
    }

    /// Runs the pending event, and returns whether there was one. Its step already counts as
    /// reached, so the next step must not trigger before it.
    pub(crate) fn run_pending_event(&mut self) -> bool {
        let Some(step) = self.pending_event() else { return false };
        self.session_mut(step.side).timeline.seek_position(step.events, step.clock);
        self.record_position();
        true
    }

    /// True if an action comes before the pending event, and can therefore prevent it. A task is
    /// meant to follow the event. In a comparison or with manual delivery, an action waits for a
    /// later tick.
    pub(crate) fn can_preempt_step(&self) -> bool {
        self.pending_event().is_some()
            && self.requested_action().is_none()
            && !self.is_comparison()
            && !self.first.is_manual()
    }

    /// Stops counting the step at which the lesson is paused as reached.
    pub(crate) fn withdraw_step(&mut self) {
        if let Some(state) = self.mode.lesson_mut() {
            state.restart_transition();
        }
    }

    /// Shows a withdrawn step again if its event still happens in the current tick.
    pub(crate) fn retrigger_step(&mut self) {
        let now = self.clock();
        while self.current_step().is_none()
            && self.first.next_tick() == Some(now)
            && self.first.timeline.step()
        {
            if self.check_step_trigger() {
                self.seek_to_step();
            }
        }
        self.record_position();
    }

    /// Predicts the time of the next step, and plans the motion to it.
    pub(super) fn look_ahead(&mut self) {
        let (Some(state), None) = (self.mode.lesson(), self.current_step()) else { return };
        let (lesson, now) = (state.lesson(), self.clock());
        let next = match state.next_step_time() {
            Some(due) => Some(due.tick),
            // In the grid view, the prediction would be as expensive as playback itself.
            None if self.first.uses_grid_view() => None,
            None => self.remaining_steps(&lesson, state, Tick::MAX).next().map(|it| it.tick),
        };
        let transition = next.map(|next| {
            let staging = state.staging(state.position());
            Transition::new(Pace::new(self.runs_from_now(), now, next, &staging), now, next)
        });
        if let Some(state) = self.mode.lesson_mut() {
            state.transition = transition.unwrap_or_default();
        }
    }

    fn runs_from_now(&self) -> Vec<Run> {
        self.sessions().map(|it| it.timeline.run_from_now()).collect()
    }

    /// Plays the rest of the lesson on copies of the runs, applying each requested action.
    fn remaining_steps<'a>(
        &self,
        lesson: &'a Lesson,
        state: &LessonState,
        until: Tick,
    ) -> LessonPlayer<'a> {
        let (side, session) = (state.side(), self.session(state.side()));
        // The latest event can still trigger the next step, unless it precedes the current one.
        let is_past =
            side == RunSide::First && state.second_run_triggered_since(session.world().now());
        let latest = if is_past { None } else { latest_event(&session.timeline) };
        let runs = self.runs_from_now();
        LessonPlayer::from_step(lesson, state.position(), runs, latest, until, LOOK_AHEAD_EVENTS)
    }

    /// Checks whether all remaining steps are still reachable. If the check exhausts its event
    /// budget, the steps are assumed to be reachable.
    fn find_blocker(&self) -> Option<Blocker> {
        let state = self.mode.lesson()?;
        let lesson = state.lesson();
        let until = self.clock().saturating_add(state.duration + DELAY_MAX);
        let mut steps = self.remaining_steps(&lesson, state, until);
        steps.by_ref().for_each(drop);
        if steps.position() == lesson.len() || steps.is_event_limit_reached() {
            return None;
        }
        let (action, target_nodes) = match latest_event(&self.first.timeline) {
            Some(Event { kind: EventKind::Action(action), location, .. }) => {
                (Some(action.clone()), location.iter().copied().collect())
            }
            _ => (None, Vec::new()),
        };
        Some(Blocker { action, target_nodes, position: steps.position() })
    }

    pub(super) fn run_positions(&self) -> RunPositions {
        let position = |it: &Session| (it.timeline.current(), it.world().events(), it.clock());
        [Some(position(&self.first)), self.second.as_ref().map(position)]
    }

    /// Records the current position, so that later seeks by the user can be detected.
    pub(crate) fn record_position(&mut self) {
        let positions = self.run_positions();
        if let Some(state) = self.mode.lesson_mut() {
            state.run_positions = positions;
        }
    }

    /// Replays the lesson from the start to find the steps that precede the playback position.
    fn find_steps_reached(&mut self) {
        let Some(lesson) = self.lesson() else { return };
        let (first, second) = (&self.first, self.second.as_ref());
        let (clock, events) = (first.clock(), first.world().events());
        let start = |session: &Session| session.timeline.run_from_start();
        let mut steps =
            LessonPlayer::from_start(&lesson, start(first), second.map(start), clock, false);
        // This replay blocks the page, so it has a lower limit than that for a printed handout.
        if first.custom_source().is_some() {
            steps = steps.limited_to(EVENTS_MAX);
        }
        let is_reached =
            |it: &TimedStep| it.events <= events + u64::from(lesson.stops_before(it.step.index));
        let reached: Vec<_> = steps.take_while(|it| second.is_some() || is_reached(it)).collect();
        // The lesson still counts as paused at a step if every event since that step is an action.
        let is_action = |number| {
            let event = first.timeline.window().find(number);
            matches!(event, Some(Event { kind: EventKind::Action(_), .. }))
        };
        let is_at_step = match reached.last() {
            Some(step) if step.tick == clock => {
                second.is_some() || (step.events + 1..=events).all(is_action)
            }
            _ => false,
        };
        if let Some(state) = self.mode.lesson_mut() {
            state.set_steps_reached(reached, is_at_step);
        }
    }
}

fn latest_event(timeline: &Timeline) -> Option<&Event> {
    timeline.window().find(timeline.world().events())
}

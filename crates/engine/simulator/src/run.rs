//! A simulation together with its scheduled actions.

use std::rc::Rc;

use quorate_core::Tick;
use quorate_history_checker::Bounds;

use crate::action::{Action, ScheduledAction, Timestamp};
use crate::analysis::HistoryCache;
use crate::record::Record;
use crate::setup::Setup;
use crate::world::World;

/// A run, which is fully determined by its setup and actions.
#[derive(Clone)]
pub struct Run {
    world: World,
    actions: Rc<[ScheduledAction]>,
    /// The number of actions applied so far.
    applied: usize,
}

impl Run {
    /// Creates a run. The actions are sorted by time, and simultaneous actions keep their relative
    /// order.
    #[must_use]
    pub fn new(setup: &Setup, actions: &[ScheduledAction]) -> Self {
        Self::with_actions(World::new(setup), actions)
    }

    /// Creates a run without property checking.
    #[must_use]
    pub fn unchecked(setup: &Setup, actions: &[ScheduledAction]) -> Self {
        Self::with_actions(World::unchecked(setup), actions)
    }

    /// Creates a run that continues from `world`, with no scheduled actions.
    #[must_use]
    pub fn from_world(world: World) -> Self {
        Self::with_actions(world, &[])
    }

    /// Schedules an action, which must not be in the past.
    pub fn add(&mut self, action: ScheduledAction) {
        let mut actions = self.actions.to_vec();
        let later = &actions[self.applied..];
        let index = self.applied + later.partition_point(|earlier| earlier.at <= action.at);
        actions.insert(index, action);
        self.actions = actions.into();
    }

    /// Returns a copy of this run with a different schedule. Returns `None` if the new schedule
    /// changes an action that was already applied, or adds an action in the past.
    #[must_use]
    pub fn with_schedule(&self, actions: &[ScheduledAction]) -> Option<Self> {
        let mut actions = actions.to_vec();
        ScheduledAction::sort(&mut actions);
        let applied_actions = self.actions.get(..self.applied)?;
        let has_same_prefix = actions.get(..self.applied)? == applied_actions;
        let is_in_future =
            actions.get(self.applied).is_none_or(|next| next.at >= self.world.timestamp());
        let with_schedule = || Self { actions: actions.into(), ..self.clone() };
        (has_same_prefix && is_in_future).then(with_schedule)
    }

    fn with_actions(world: World, actions: &[ScheduledAction]) -> Self {
        let mut actions = actions.to_vec();
        ScheduledAction::sort(&mut actions);
        Self { world, actions: actions.into(), applied: 0 }
    }

    /// The current simulator state.
    #[must_use]
    pub const fn world(&self) -> &World {
        &self.world
    }

    /// All actions, in order.
    #[must_use]
    pub fn actions(&self) -> &[ScheduledAction] {
        &self.actions
    }

    /// Returns a shared reference to the action list.
    #[must_use]
    pub fn shared_actions(&self) -> Rc<[ScheduledAction]> {
        Rc::clone(&self.actions)
    }

    /// The number of actions applied so far.
    #[must_use]
    pub const fn applied(&self) -> usize {
        self.applied
    }

    /// Replaces the schedule. The actions that were already applied must not change.
    pub(crate) fn set_actions(&mut self, actions: Rc<[ScheduledAction]>) {
        self.actions = actions;
    }

    /// Schedules an action at time `at`, ahead of all remaining actions. The caller must ensure
    /// that no event is due earlier. Remaining actions are retained only if `keep` returns true for
    /// them.
    pub fn schedule_next(
        &mut self,
        at: Timestamp,
        action: Action,
        keep: impl Fn(&ScheduledAction) -> bool,
    ) {
        self.wait_until(at.tick);
        let (past, future) = self.actions.split_at(self.applied);
        let mut actions = past.to_vec();
        actions.push(ScheduledAction { at, action });
        actions.extend(future.iter().filter(|scheduled| keep(scheduled)).cloned());
        self.actions = actions.into();
    }

    /// Advances time to `tick`. The caller must ensure that no event is due earlier.
    pub fn wait_until(&mut self, tick: Tick) {
        self.world.wait_until(tick);
    }

    /// The tick of the next event or action, if any.
    pub fn next_tick(&mut self) -> Option<Tick> {
        self.next_timestamp().map(|next| next.tick.max(self.world.now()))
    }

    /// The time of the next event or action, if any.
    pub fn next_timestamp(&mut self) -> Option<Timestamp> {
        self.next().map(|next| match next {
            NextStep::Event(at) | NextStep::Expedited(at) | NextStep::Action(at) => at,
        })
    }

    /// Processes the next event or action. Returns false if there is none.
    pub fn step(&mut self, record: &mut Record) -> bool {
        let Some(action) = self.actions.get(self.applied) else { return self.world.step(record) };
        if self.world.run_before(action.at, 1, record) == 0 {
            self.apply_next(record);
        }
        true
    }

    /// Applies an action now and adds it to the schedule, so that the run stays reproducible.
    pub fn apply_action(&mut self, action: Action, record: &mut Record) {
        while self.world.has_expedited() {
            self.world.step(record);
        }
        let at = self.world.timestamp();
        self.world.apply_action(&action, record);
        let mut actions = self.actions.to_vec();
        actions.insert(self.applied, ScheduledAction { at, action });
        self.actions = actions.into();
        self.applied += 1;
    }

    /// Processes all events before `end` and all actions up to and including `end`. Returns false
    /// if the `events_max` limit was reached first. Events are counted with [`World::work`].
    pub fn run_until(&mut self, end: Timestamp, events_max: u64, record: &mut Record) -> bool {
        let limit = self.world.work().saturating_add(events_max);
        while let Some(next) = self.next().filter(|next| next.is_before(end)) {
            let remaining = limit.saturating_sub(self.world.work());
            if remaining == 0 {
                return false;
            }
            match next {
                NextStep::Event(_) => {
                    let action = self.actions.get(self.applied);
                    self.world.run_before(
                        action.map_or(end, |it| it.at.min(end)),
                        if self.world.is_custom() { 1 } else { remaining },
                        record,
                    );
                }
                NextStep::Expedited(_) => _ = self.world.step(record),
                NextStep::Action(_) => self.apply_next(record),
            }
        }
        self.world.wait_until(end.tick);
        true
    }

    /// Ends the run and completes its checks, without processing another event. If none is due
    /// before `end`, the clock advances to `end`, because a deadline can pass without an event.
    /// Returns false if the check of the client history reached its limit, so that it is unknown
    /// whether a promise of linearizability was kept.
    pub fn finish(&mut self, end: Timestamp) -> bool {
        if !self.has_work_before(end) {
            self.world.wait_until(end.tick);
        }
        self.world.finish_history_check()
    }

    /// Gives the check of the client history the limits that a history file has by default.
    pub fn extend_history_search(&mut self) {
        self.world.history_bounds = Bounds::default();
        self.world.history_cache = HistoryCache::default();
    }

    /// The final state. Unlike a copy, it keeps the result of that check.
    #[must_use]
    pub fn into_world(self) -> World {
        self.world
    }

    /// True if an event or action is due before `end`.
    pub fn has_work_before(&mut self, end: Timestamp) -> bool {
        self.next().is_some_and(|next| next.is_before(end))
    }

    fn next(&mut self) -> Option<NextStep> {
        if self.world.has_expedited() {
            return Some(NextStep::Expedited(self.world.timestamp()));
        }
        let event = self.world.next_timestamp();
        let action = self.actions.get(self.applied).map(|next| next.at);
        match (event, action) {
            (Some(event), Some(at)) if event < at => Some(NextStep::Event(event)),
            (_, Some(at)) => Some(NextStep::Action(at)),
            (Some(event), None) => Some(NextStep::Event(event)),
            (None, None) => None,
        }
    }

    fn apply_next(&mut self, record: &mut Record) {
        let actions = Rc::clone(&self.actions);
        let next = &actions[self.applied];
        self.applied += 1;
        self.world.wait_until(next.at.tick);
        self.world.apply_action(&next.action, record);
    }
}

/// The next event or action, with its time.
#[derive(Clone, Copy)]
enum NextStep {
    /// The simulator's next event.
    Event(Timestamp),
    /// The arrival of an *expedited* message, which an action delivers immediately.
    Expedited(Timestamp),
    /// The next scheduled action.
    Action(Timestamp),
}

impl NextStep {
    /// True if the step is due by `end`. For ordinary events, `end` is exclusive. For actions and
    /// expedited messages, it is inclusive.
    fn is_before(&self, end: Timestamp) -> bool {
        match *self {
            Self::Event(timestamp) => timestamp < end,
            Self::Expedited(at) | Self::Action(at) => at <= end,
        }
    }
}

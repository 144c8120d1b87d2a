//! Advances a node that did not act on its cue.
//!
//! A solution may poll a deadline, check a flag, count ticks or queue a request. Its node then
//! needs more time, but the rest of the schedule cannot wait. We therefore advance only that node's
//! clock, and fire its timers in order. These are ordinary actions, so a link replays them.

use quorate_core::time::MILLISECOND;
use quorate_core::{NodeId, Tick, TimerCode};
use quorate_scenario::limits::ACTIONS_MAX;
use quorate_simulator::{Action, Event, EventKind, Run, Setup, Timer, World};

use crate::cues::{CueTracker, Cues, Reach};

/// The time by which one cue may advance a node. The labs allow a backoff of about this length.
const SKIPPED_TIME_MAX: Tick = 3_000 * MILLISECOND;
/// The limit for a run, which leaves room in a link for the schedule and the nemesis.
const ADDED_ACTIONS_MAX: usize = ACTIONS_MAX * 3 / 4;

pub(crate) struct FastForward {
    tracker: CueTracker,
    /// False if the code cannot call `now`, so that clock jumps would only clutter the replay.
    may_read_clock: bool,
    current: Option<Advance>,
    /// The positions of the added actions in [`Run::actions`], in ascending order.
    added: Vec<usize>,
}

/// A node that is being advanced.
struct Advance {
    cue: usize,
    node: NodeId,
    skipped: Tick,
    /// Each running timer, and the value of `skipped` at which it expires. The simulator does not
    /// move timers when a clock jumps.
    timers: Vec<(Timer, Tick)>,
}

impl FastForward {
    pub(crate) fn new(cues: Cues, setup: &Setup) -> Self {
        let code = setup.protocol.source().map_or("", |source| source.code);
        let mut words = code.split(|letter: char| !letter.is_alphanumeric());
        Self {
            may_read_clock: !cues.list.is_empty() && words.any(|word| word == "now"),
            tracker: CueTracker::new(cues, setup.nodes),
            current: None,
            added: Vec::new(),
        }
    }

    pub(crate) const fn reach(&self) -> Reach {
        self.tracker.reach
    }

    pub(crate) fn added(&self) -> &[usize] {
        &self.added
    }

    /// Observes the run's latest event, and schedules the next timer of a node that has yet to act.
    pub(crate) fn react(&mut self, event: &Event, run: &mut Run) {
        let advance = match (&self.current, &event.kind) {
            (Some(_), EventKind::Action(Action::Fire { .. })) => self.current.take(),
            (Some(_), _) => None,
            (None, _) => {
                let cue = self.tracker.find(event).zip(event.location);
                cue.map(|(cue, node)| Advance { cue, node, skipped: 0, timers: Vec::new() })
            }
        };
        if let Some(advance) = advance
            && self.tracker.record_response(advance.cue, advance.node, event)
            && self.added.len() < ADDED_ACTIONS_MAX
        {
            self.fire_next_timer(advance, event, run);
        }
        self.tracker.record(event);
    }

    fn fire_next_timer(&mut self, mut advance: Advance, event: &Event, run: &mut Run) {
        let Some((timer, wait)) = advance.skip_to_next_timer(run.world()) else { return };
        // A replay sorts the actions, so these must not sort after others in the same tick.
        let at = match event.kind {
            EventKind::Action(_) => run.actions()[run.applied() - 1].at,
            _ => run.world().timestamp(),
        };
        let node = advance.node;
        run.schedule_next(at, Action::Fire { node, timer }, |_| true);
        self.added.push(run.applied());
        if self.may_read_clock && wait > 0 {
            // This goes ahead of the firing.
            run.schedule_next(at, Action::ClockJump { node, offset: wait as i64 }, |_| true);
            self.added.push(run.applied() + 1);
        }
        self.current = Some(advance);
    }
}

impl Advance {
    /// Returns the timer that expires next, and the time until it does.
    fn skip_to_next_timer(&mut self, world: &World) -> Option<(TimerCode, Tick)> {
        let host = &world.hosts()[self.node.index()];
        let timers = host.timers().map(|timer| {
            let unchanged = self.timers.iter().find(|(earlier, _)| {
                (earlier.code, earlier.deadline) == (timer.code, timer.deadline)
            });
            let remaining = host.clock().local_duration(timer.remaining(world.now()));
            let expiry = self.skipped + remaining.next_multiple_of(MILLISECOND);
            unchanged.copied().unwrap_or((*timer, expiry))
        });
        self.timers = timers.collect();
        let next = (0..self.timers.len()).min_by_key(|&index| self.timers[index].1)?;
        let (timer, expiry) = self.timers.remove(next);
        if expiry > SKIPPED_TIME_MAX {
            return None;
        }
        let wait = expiry - self.skipped;
        self.skipped = expiry;
        Some((timer.code, wait))
    }
}

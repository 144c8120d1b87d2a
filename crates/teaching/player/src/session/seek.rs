//! Moving the playback position: to a time, an event, a marked event or another branch.
//!
//! A marked event is one that has a marker on the timeline. The UI calls it an important event.

use quorate_core::Tick;
use quorate_scenario::limits::TIME_MAX;
use quorate_simulator::Timestamp;

use super::Session;
use super::budget::{PendingSeek, SeekPurpose, StallReason};

/// The maximum number of ticks to search ahead for the next marked event.
const MARK_SEARCH_HORIZON: Tick = 20_000_000;

impl Session {
    pub(crate) fn start_seek(&mut self, to: Timestamp, purpose: SeekPurpose) {
        self.stall_reason = None;
        self.unattended_until = 0;
        self.pending_seek = Some(PendingSeek::new(to, purpose));
        self.continue_seek();
    }

    /// Continues the pending seek for one time slice. Short seeks complete immediately.
    pub(crate) fn continue_seek(&mut self) {
        let Some(has_time_left) = self.pending_seek.map(|pending| pending.start_slice()) else {
            return;
        };
        while let Some(pending) = self.pending_seek {
            self.revision += 1;
            let seeks_mark = matches!(pending.purpose, SeekPurpose::FindMark(_));
            let events = if seeks_mark { 1 } else { self.events_per_check() };
            let has_arrived = self.timeline.seek_timestamp(pending.to, events);
            self.narrative.get_mut().sought_at = self.timeline.clock();
            if has_arrived {
                self.check_digest(pending.to);
            }
            if has_arrived || self.has_found_mark(pending.purpose) {
                self.pending_seek = (pending.purpose == SeekPurpose::ShowFirstMark).then(|| {
                    PendingSeek::new(end_of_tick(self.replay_start()), SeekPurpose::StopAtTarget)
                });
            } else if self.check_capacity() && !has_time_left() {
                return self.pending_seek.iter_mut().for_each(PendingSeek::pause);
            }
        }
        self.revision_opened = self.revision_opened.or(Some(self.revision));
    }

    /// True if the seek is looking for a marked event and has just found one.
    fn has_found_mark(&self, purpose: SeekPurpose) -> bool {
        let latest = self.timeline.branch().marks().last().map_or(0, |point| point.event);
        matches!(purpose, SeekPurpose::FindMark(before) if latest > before)
    }

    /// Stops the pending seek and remembers its target.
    pub(crate) fn stop_seek(&mut self) {
        if let Some(pending) = self.pending_seek.take() {
            self.stall_reason = Some(StallReason::SeekStopped(pending.to));
            self.revision += 1;
            self.revision_opened = self.revision_opened.or(Some(self.revision));
        }
    }

    /// Resumes a stopped seek.
    pub(crate) fn resume_seek(&mut self) {
        if let Some(StallReason::SeekStopped(to)) = self.stall_reason {
            self.start_seek(to, SeekPurpose::StopAtTarget);
        }
    }

    /// Cancels any pending seek or stall, staying at the current position.
    pub(crate) fn cancel_seek(&mut self) {
        (self.pending_seek, self.stall_reason) = (None, None);
        self.revision_opened = self.revision_opened.or(Some(self.revision));
        self.revision += 1;
    }

    /// Steps forward one event.
    pub(crate) fn step(&mut self) {
        self.cancel_seek();
        if self.timeline.next_tick().is_some_and(|next| next > TIME_MAX) {
            self.stall_reason = Some(StallReason::TimeLimit);
        } else {
            self.timeline.step();
        }
    }

    /// Steps back one event.
    pub(crate) fn step_back(&mut self) {
        self.cancel_seek();
        self.unattended_until = 0;
        self.timeline.step_back();
    }

    /// The latest time that has been played or has an action. A reopened run has been played only
    /// up to its position.
    pub(crate) fn end_tick(&self) -> Tick {
        let branch = self.timeline.branch();
        let last_action = branch.actions().last().map_or(0, |scheduled| scheduled.at.tick);
        branch.frontier().tick.max(last_action)
    }

    /// The time of the next event.
    pub(crate) fn next_tick(&mut self) -> Option<Tick> {
        self.timeline.next_tick()
    }

    /// Seeks to the other session's time, unless this session is already at that time or seeking to
    /// it.
    pub(crate) fn follow(&mut self, time: Tick) {
        if self.destination() != time {
            self.seek(time);
        }
    }

    /// Like [`Self::follow`], but does not mark a newly opened session as changed.
    pub(crate) fn sync_to(&mut self, time: Tick) {
        let has_moved = self.has_moved();
        self.follow(time);
        if !has_moved {
            self.revision_opened = Some(self.revision);
        }
    }

    /// The target time of the pending seek, or the current time if no seek is pending.
    pub(crate) fn destination(&self) -> Tick {
        self.pending_seek.map_or(self.timeline.clock(), |pending| pending.destination())
    }

    /// Seeks to the end of a tick, after all of its events.
    pub fn seek(&mut self, tick: Tick) {
        self.start_seek(end_of_tick(tick.min(TIME_MAX)), SeekPurpose::StopAtTarget);
    }

    /// Seeks to just after an event.
    pub(crate) fn seek_event(&mut self, number: u64) {
        self.cancel_seek();
        self.narrative.get_mut().interrupt();
        self.timeline.seek_event(number);
        self.narrative.get_mut().sought_at = self.timeline.clock();
    }

    /// Seeks to the next or previous marked event. If no such event is recorded, a forward seek
    /// simulates until one occurs, and a backward seek rewinds to the start.
    pub(crate) fn seek_mark(&mut self, forward: bool) {
        let now = self.world().events();
        let marks = self.timeline.branch().marks();
        let mark_point = if forward {
            marks.iter().find(|point| point.event > now)
        } else {
            marks.iter().rev().find(|point| point.event < now)
        };
        match mark_point.map(|point| point.event) {
            Some(event) => self.seek_event(event),
            None if forward => {
                let latest =
                    self.timeline.clock().saturating_add(MARK_SEARCH_HORIZON).min(TIME_MAX);
                self.start_seek(end_of_tick(latest), SeekPurpose::FindMark(now));
            }
            None => self.seek(0),
        }
    }

    /// The time of the next or previous marked event.
    pub(crate) fn mark_tick(&self, forward: bool) -> Option<Tick> {
        let clock = self.timeline.clock();
        let marks = self.timeline.branch().marks().iter().map(|point| point.tick);
        if forward {
            marks.filter(|tick| *tick > clock).min()
        } else {
            marks.filter(|tick| *tick < clock).max()
        }
    }

    /// Switches to another branch.
    pub(crate) fn switch_branch(&mut self, branch: usize) {
        self.cancel_seek();
        self.timeline.switch(branch);
    }
}

/// The position after all events of a tick.
const fn end_of_tick(tick: Tick) -> Timestamp {
    Timestamp { tick, index: u32::MAX }
}

#[cfg(test)]
mod tests {
    use quorate_catalog::DEFAULT_PROTOCOL;

    use super::*;
    use crate::session::start::LEAD_IN;

    #[test]
    fn seek_mark_works_in_both_directions() {
        let mut session = Session::new_run(DEFAULT_PROTOCOL, 7);
        session.seek(session.timeline().clock() + 8 * LEAD_IN);
        let last = session.world().events();
        session.seek_mark(false);
        let mark = session.world().events();
        assert!(mark < last);
        session.seek_mark(false);
        assert!(session.world().events() < mark);
        (0..2).for_each(|_| session.seek_mark(true));
        assert!(session.world().events() > mark, "seeking should simulate ahead to a new mark");
        let marks = session.timeline().branch().marks();
        assert_eq!(marks.last().map(|point| point.event), Some(session.world().events()));
    }
}

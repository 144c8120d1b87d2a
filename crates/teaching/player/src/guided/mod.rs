//! Guided playback, which makes any run explain itself.
//!
//! It narrates each rule once, slows down only for that rule's messages, and counts the repeats. A
//! *beat* is one sentence with its events, and a *hop* is the typical network delay.
//!
//! 1. `log` records the cause of each event, and the request that it serves.
//! 2. `sentence` lists what can be said about one event. `entries` names the user's writes in a
//!    log, and `requests` adds their results.
//! 3. `beats` decides which of those sentences are news. `rounds` sums up those of gossip, and
//!    `writes` those of the user's later requests.
//! 4. `narrative` applies these steps to the past, and to a copy of the run that plays ahead.
//! 5. `leg` maps the simulated time until the next beat to viewing time, with the lessons' pacing.
//! 6. `lines` chooses what is on screen.
//!
//! A [`Guide`] plays one leg after another. It only chooses when the timeline advances, so it never
//! changes the run.

mod beats;
mod crowd;
mod draft;
mod entries;
mod leg;
mod lines;
mod log;
mod narrative;
mod requests;
#[cfg(test)]
mod required_tests;
mod rounds;
mod sentence;
mod writes;

use quorate_core::{Language, Text, Tick, text};
use quorate_simulator::{Timeline, Timestamp};

pub use beats::Line;
pub use draft::draft_steps;
use leg::{Goal, IDLE, Leg};
pub use log::Prominence;
use narrative::Cursor;
pub use narrative::Narrative;
pub(crate) use narrative::{LOOKAHEAD, next_action};
use quorate_lesson::pace::WORK_MAX;
pub(crate) use sentence::{PROMPT_RULE, is_give_up};

/// A message that takes less than this only flickers, so it is hidden.
const VISIBLE_FLIGHT_MS_MIN: f64 = 250.0;

/// A run and its narration. The tracks of a comparison share one clock.
pub struct Track<'a> {
    /// The run.
    pub timeline: &'a mut Timeline,
    /// Its narration.
    pub narrative: &'a mut Narrative,
}

impl Track<'_> {
    fn place_cursor(&mut self, shown: usize) {
        let (events, clock) = (self.timeline.world().events(), self.timeline.clock());
        self.narrative.cursor = Some(Cursor { events, clock, shown: Some(shown) });
    }
}

/// The reason why no new sentence appears.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Lull {
    /// Time passes too fast to follow. The text names the timeout that ends the wait, if any.
    FastForward(Text),
    /// Nothing new is ahead: the run only repeats itself, or no event is left.
    Idle,
}

/// Plays runs at the reader's pace.
#[derive(Default)]
pub struct Guide {
    /// The language in which the sentences are read.
    pub language: Language,
    /// If set, playback stops after this many more sentences and their motion.
    pub sentences_left: Option<u32>,
    leg: Option<Leg>,
    /// The time that the current sentence still needs.
    unread_ms: f64,
}

impl Guide {
    /// Plays `ms` of viewing time, or less if `in_budget` returns false. At most one sentence
    /// appears. Returns true once [`Self::sentences_left`] stops playback.
    pub fn advance(
        &mut self,
        tracks: &mut [Track<'_>],
        ms: f64,
        in_budget: &dyn Fn() -> bool,
    ) -> bool {
        self.resume(tracks);
        if self.leg.as_ref().is_none_or(|leg| leg.goal == Goal::Undecided) {
            self.plan(tracks, in_budget);
        }
        self.unread_ms = (self.unread_ms - ms).max(0.0);
        let Some(leg) = &mut self.leg else { return false };
        // A user who asks for further sentences has finished with this one.
        let is_skipped = self.sentences_left > Some(1);
        leg.elapsed_ms = if is_skipped { leg.duration_ms } else { leg.elapsed_ms + ms };
        let (goal, end) = (leg.goal, leg.end);
        // The events of a beat's tick wait for its sentence.
        let last = if matches!(goal, Goal::Beat(_)) { end.saturating_sub(1) } else { end };
        let is_over = leg.elapsed_ms >= leg.duration_ms;
        let target = if is_over { last } else { leg.pace.tick_at(leg.elapsed_ms).min(last) };
        if !move_to(tracks, target, in_budget) {
            return false;
        }
        if !is_over {
            // Use the rest of the budget, so that the next leg starts without a delay.
            for track in tracks {
                track.narrative.look_ahead(track.timeline, Tick::MAX, in_budget);
            }
            return false;
        }
        match (goal, self.sentences_left) {
            (Goal::Beat(_), Some(0)) => return true,
            (Goal::Beat(index), _) if !self.show_beat(tracks, index, end, in_budget) => {
                return false;
            }
            _ => {}
        }
        self.plan(tracks, in_budget);
        match goal {
            Goal::Beat(_) | Goal::Undecided => false,
            Goal::Wait => self.sentences_left == Some(0),
            Goal::Idle | Goal::Finished => self.sentences_left.is_some(),
        }
    }

    /// Forgets the plan and the reading time.
    pub(crate) fn reset(&mut self) {
        *self = Self { language: self.language, ..Self::default() };
    }

    fn plan(&mut self, tracks: &mut [Track<'_>], in_budget: &dyn Fn() -> bool) {
        // A step ends in a pause anyway, and must not run into the next sentence.
        self.leg = Leg::plan(tracks, self.unread_ms, self.sentences_left.is_none(), in_budget);
    }

    /// Discards the plan if anything but the guide has moved a timeline or changed its actions.
    fn resume(&mut self, tracks: &mut [Track<'_>]) {
        for track in tracks {
            track.narrative.sync(track.timeline);
            track.narrative.is_stepped = self.sentences_left.is_some();
            if track.narrative.cursor.is_none_or(|cursor| cursor.shown.is_none()) {
                self.show(track, track.narrative.resumption(track.timeline));
                // A user who steps forward has read the sentence during the pause.
                if self.sentences_left > Some(0) {
                    self.unread_ms = 0.0;
                }
            }
        }
    }

    /// Shows the first `count` beats of a track, and starts the reading time of the last.
    fn show(&mut self, track: &mut Track<'_>, count: usize) {
        track.place_cursor(count);
        track.narrative.has_awaited_outcome = false;
        let beat = track.narrative.beats.list[..count].last();
        self.unread_ms = match beat {
            Some(beat) => beat.reading_ms(track.narrative.text_of(beat), self.language),
            None => 0.0,
        };
        // After a skip, the unread results stay with the outcome. After an action, they do not.
        if beat.is_some_and(|beat| beat.sentence.event == track.narrative.unread.end) {
            self.unread_ms += track.narrative.unread_results_ms(track.timeline, self.language);
        }
        self.leg = None;
    }

    /// Runs the first event of a track's next beat. Returns false if the time budget ran out.
    fn show_beat(
        &mut self,
        tracks: &mut [Track<'_>],
        index: usize,
        tick: Tick,
        in_budget: &dyn Fn() -> bool,
    ) -> bool {
        for track in tracks.iter_mut() {
            let shown = track.narrative.shown(track.timeline);
            track.timeline.advance_before(Timestamp::at(tick), WORK_MAX);
            track.place_cursor(shown);
        }
        let track = &mut tracks[index];
        let shown = track.narrative.shown(track.timeline);
        let Some(event) = track.next_beat().map(|beat| beat.sentence.event) else { return true };
        while track.timeline.world().events() < event && track.timeline.step() {
            if track.timeline.world().events() < event && !in_budget() {
                track.place_cursor(shown);
                return false;
            }
        }
        self.show(track, shown + 1);
        self.sentences_left = self.sentences_left.map(|count| count.saturating_sub(1));
        true
    }

    /// Rewinds to the start of the previous sentence. Returns false if there is none.
    pub fn rewind(&mut self, tracks: &mut [Track<'_>]) -> bool {
        // The two latest beats, each as its time, track, index and event.
        let (mut current, mut previous) = (None, None);
        for (side, track) in tracks.iter_mut().enumerate() {
            track.narrative.sync(track.timeline);
            let shown = track.narrative.shown(track.timeline);
            for (index, beat) in track.narrative.beats.list[..shown].iter().enumerate() {
                let beat = Some((beat.sentence.tick, side, index, beat.sentence.event));
                (current, previous) = (current.max(beat), previous.max(current.min(beat)));
            }
        }
        let Some((tick, side, index, event)) = previous else { return false };
        for (other, track) in tracks.iter_mut().enumerate().filter(|(other, _)| *other != side) {
            // Within a tick, the tracks take turns in order.
            let last = if other < side { tick } else { tick.saturating_sub(1) };
            track.timeline.seek(last, u64::MAX);
            track.timeline.advance_before(Timestamp::at(tick), u64::MAX);
            track.place_cursor(track.narrative.beats.count_until(track.timeline.world().events()));
        }
        tracks[side].timeline.seek_event(event);
        self.show(&mut tracks[side], index + 1);
        true
    }

    /// The viewing time of one hop at the current speed.
    fn hop_ms(&self) -> Option<f64> {
        let leg = self.leg.as_ref()?;
        Some(leg.hop as f64 * leg.pace.ms_per_tick(leg.elapsed_ms)?)
    }

    /// Explains why no new sentence appears, unless messages are moving at their normal pace.
    #[must_use]
    pub fn lull(&self) -> Option<Lull> {
        let leg = self.leg.as_ref()?;
        match leg.goal {
            Goal::Undecided => None,
            Goal::Beat(_) | Goal::Wait if leg.has_short_gaps => None,
            Goal::Idle | Goal::Finished => Some(Lull::Idle),
            Goal::Beat(_) | Goal::Wait => (self.hop_ms()? < IDLE.flight_ms).then(|| {
                let now = leg.pace.tick_at(leg.elapsed_ms);
                let timeout = leg.timeout.filter(|(due, _)| now <= *due);
                Lull::FastForward(timeout.map_or(text!("Fast-forwarding"), |(_, text)| text))
            }),
        }
    }

    /// True if the next sentence follows so soon after the current one is outdated that nothing
    /// could be read in between.
    pub(crate) fn has_brief_vacancy(&self) -> bool {
        self.leg.as_ref().is_some_and(|leg| leg.has_brief_vacancy)
    }

    /// True once nothing new is ahead, and the last sentence has had its reading time.
    #[must_use]
    pub fn has_ended(&self) -> bool {
        self.lull() == Some(Lull::Idle) && self.unread_ms <= 0.0
    }

    /// True while the unfeatured messages are too fast to see.
    #[must_use]
    pub fn is_blurred(&self) -> bool {
        self.hop_ms().is_some_and(|ms| ms < VISIBLE_FLIGHT_MS_MIN)
    }
}

/// Advances all tracks together to the end of a tick. Returns false if the time budget ran out.
fn move_to(tracks: &mut [Track<'_>], target: Tick, in_budget: &dyn Fn() -> bool) -> bool {
    // A target of zero can mean that a beat is waiting in the first tick.
    while target > 0 && tracks.iter().all(|track| track.timeline.clock() <= target) {
        let next = tracks.iter_mut().filter_map(|track| track.timeline.next_tick()).min();
        for track in tracks.iter_mut() {
            let shown = track.narrative.shown(track.timeline);
            track.timeline.advance(next.unwrap_or(target).min(target), 1);
            track.place_cursor(shown);
        }
        if next.is_none_or(|tick| tick > target) {
            break;
        }
        if !in_budget() {
            return false;
        }
    }
    true
}

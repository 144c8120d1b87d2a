//! Plans the motion from the playback position to the next beat.

use std::ops::Range;

use quorate_core::time::SECOND;
use quorate_core::{NodeId, SortedSet, Text, Tick, text};
use quorate_simulator::{MessageId, World};

use super::Track;
use super::beats::{Beat, CAUSE_HOPS};
use super::log::{Prominence, Trigger, hop};
use super::narrative::{LOOKAHEAD, next_action};
use crate::pace::{FLIGHT_MS, FLIGHTS_MAX, Pace, Tempo};

/// The tempo of featured messages, and of the waits between them.
const NARRATED: Tempo = Tempo { flight_ms: FLIGHT_MS, gap_ms_max: 2_000.0 };
/// The tempo while no beat is ahead.
pub(super) const IDLE: Tempo = Tempo { flight_ms: 500.0, gap_ms_max: 1_000.0 };
/// An idle leg ends this many hops after its first event.
const IDLE_HOPS: Tick = 4;

/// What a leg leads to.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Goal {
    /// The next beat of the track with this index.
    Beat(usize),
    /// The arrival of the last featured message, or an action beyond the lookahead.
    Wait,
    /// Unknown, because the lookahead is still at work. Such a leg lasts for one frame.
    Undecided,
    /// Nothing, because the run only repeats itself.
    Idle,
    /// Nothing, because no event is left.
    Finished,
}

/// A period of playback without a new sentence.
pub(super) struct Leg {
    pub(super) goal: Goal,
    pub(super) pace: Pace,
    pub(super) end: Tick,
    pub(super) hop: Tick,
    /// At least the pace's duration. It is longer if two beats share a tick.
    pub(super) duration_ms: f64,
    pub(super) elapsed_ms: f64,
    /// The time and description of the timeout that leads to the next beat.
    pub(super) timeout: Option<(Tick, Text)>,
    /// The links that carry unfeatured messages in each track.
    pub(super) busy_links: Vec<SortedSet<(NodeId, NodeId)>>,
}

struct Motion {
    id: MessageId,
    ticks: Range<Tick>,
    is_featured: bool,
}

impl Track<'_> {
    pub(super) fn next_beat(&self) -> Option<&Beat> {
        self.narrative.beats.list.get(self.narrative.shown(self.timeline))
    }

    /// The messages that move between now and `until`.
    fn motions(&self, until: Tick) -> Vec<Motion> {
        let (world, log) = (self.timeline.world(), &self.narrative.log);
        let mut motions = Vec::new();
        let mut add = |id: MessageId, ticks: Range<Tick>, prominence| {
            let moves = ticks.start.max(self.timeline.clock()) < ticks.end;
            if moves && ticks.end != Tick::MAX && id.from != id.to {
                motions.push(Motion { id, ticks, is_featured: prominence == Prominence::Featured });
            }
        };
        for message in world.in_flight().filter(|message| !message.is_held) {
            let (prominence, _) = self.narrative.describe(message);
            add(message.id, message.departed_at..message.arrives_at, prominence);
        }
        for sender in log.after(world.events()).take_while(|entry| entry.tick < until) {
            for flight in &sender.sent {
                add(flight.id, sender.tick..flight.arrives_at, log.prominence(sender, flight));
            }
        }
        motions
    }

    fn awaited_timeout(&self) -> Option<(Tick, Text)> {
        let world = self.timeline.world();
        let causes = self.narrative.log.ancestry(self.next_beat()?.sentence.event);
        let root = causes.take_while(|entry| entry.number > world.events()).last()?;
        let text = match root.trigger {
            Trigger::Timer(node, code) => {
                let timer = world.setup().protocol.meta().timers.get(usize::from(code.kind))?.label;
                text!("Fast-forward to {node}'s timer: {timer}")
            }
            Trigger::ClientTimeout(client) => text!("Fast-forward to {client}'s request timeout"),
            _ => return None,
        };
        Some((root.tick, text))
    }
}

/// The time of the earliest upcoming beat, and the index of its track.
fn next_beat(tracks: &[Track<'_>]) -> Option<(Tick, usize)> {
    let tracks = tracks.iter().enumerate();
    tracks.filter_map(|(index, track)| Some((track.next_beat()?.sentence.tick, index))).min()
}

/// Looks ahead until the next leg is certain. Returns false if the time budget ran out first.
fn prepare(tracks: &mut [Track<'_>], hop: Tick, in_budget: &dyn Fn() -> bool) -> bool {
    let look_ahead = |tracks: &mut [Track<'_>], until| {
        tracks.iter_mut().all(|track| track.narrative.look_ahead(track.timeline, until, in_budget))
    };
    // Doubling finds a near beat without paying for the whole lookahead.
    let (now, mut span) = (tracks[0].timeline.clock(), hop);
    while next_beat(tracks).is_none() && span < Tick::MAX {
        span = span.saturating_mul(2);
        if !look_ahead(tracks, now.saturating_add(span)) {
            return false;
        }
    }
    let Some((tick, _)) = next_beat(tracks) else { return true };
    // Whether a message is featured depends on its receipt, and on what that causes.
    look_ahead(tracks, tick) && {
        let motions = tracks.iter().flat_map(|track| track.motions(tick));
        let last_arrival = motions.fold(tick, |last, motion| last.max(motion.ticks.end));
        look_ahead(tracks, last_arrival + CAUSE_HOPS * hop)
    }
}

/// Chooses a goal and an end while no beat is in sight.
fn quiet_goal(tracks: &mut [Track<'_>], now: Tick, hop: Tick) -> (Goal, Tick) {
    let motions = tracks.iter().flat_map(|track| track.motions(Tick::MAX));
    let arrivals = motions.filter(|motion| motion.is_featured).map(|motion| motion.ticks.end);
    if let Some(last_arrival) = arrivals.max() {
        return (Goal::Wait, last_arrival);
    }
    let next_event = tracks.iter_mut().filter_map(|track| track.timeline.next_tick()).min();
    let has_action = tracks.iter().any(|track| next_action(track.timeline).is_some());
    match next_event {
        Some(tick) if has_action => {
            let known = tracks.iter().filter_map(|track| track.narrative.log.entries.back());
            (Goal::Wait, known.map(|entry| entry.tick).min().unwrap_or(0).max(tick))
        }
        Some(tick) => (Goal::Idle, (tick + IDLE_HOPS * hop).min(now + LOOKAHEAD)),
        // A liveness deadline can pass without any event.
        None if tracks.iter().any(|track| has_deadline(track.timeline.world())) => {
            (Goal::Finished, now + SECOND)
        }
        None => (Goal::Finished, now + hop),
    }
}

fn has_deadline(world: &World) -> bool {
    let mut obligations = (0..world.verdicts().len()).filter_map(|index| world.obligation(index));
    obligations.any(|obligation| obligation.deadline.is_some())
}

impl Leg {
    /// Plans a leg that leaves `unread_ms` for the current sentence. Returns `None` if the time
    /// budget runs out too early for that, in which case the next call continues the work.
    pub(super) fn plan(
        tracks: &mut [Track<'_>],
        unread_ms: f64,
        in_budget: &dyn Fn() -> bool,
    ) -> Option<Self> {
        let first = &tracks.first()?.timeline;
        let (now, hop) = (first.clock(), hop(first.world().setup().network.delay));
        let (goal, end, timeout) = if !prepare(tracks, hop, in_budget) {
            // A slow device can take seconds to look ahead, so keep moving where no beat can start.
            let is_known = |track: &Track<'_>| {
                track
                    .narrative
                    .log
                    .entries
                    .back()
                    .is_some_and(|last| last.tick > now + 2 * CAUSE_HOPS * hop)
            };
            if next_beat(tracks).is_some() || !tracks.iter().all(is_known) {
                return None;
            }
            (Goal::Undecided, now + hop, None)
        } else if let Some((tick, index)) = next_beat(tracks) {
            (Goal::Beat(index), tick.max(now), tracks[index].awaited_timeout())
        } else {
            let (goal, end) = quiet_goal(tracks, now, hop);
            (goal, end, None)
        };
        let is_idle = matches!(goal, Goal::Idle | Goal::Finished);
        let (mut flights, mut busy_links) = (Vec::new(), Vec::new());
        for track in tracks {
            let mut links = SortedSet::new();
            for Motion { id, ticks, is_featured } in track.motions(end) {
                if (is_featured || is_idle) && flights.len() < FLIGHTS_MAX {
                    flights.push(ticks);
                } else {
                    links.insert((id.from.min(id.to), id.from.max(id.to)));
                }
            }
            busy_links.push(links);
        }
        let (tempo, minimum_ms) = if is_idle { (IDLE, 0.0) } else { (NARRATED, unread_ms) };
        let pace = Pace::stretched(&flights, now..end, hop, tempo, minimum_ms);
        let duration_ms = pace.duration_ms().max(minimum_ms);
        Some(Self { goal, pace, end, hop, duration_ms, elapsed_ms: 0.0, timeout, busy_links })
    }
}

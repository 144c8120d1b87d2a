//! Plans the motion from the playback position to the next beat.

use std::ops::Range;

use quorate_core::time::SECOND;
use quorate_core::{Text, Tick, text};
use quorate_simulator::{MessageId, World};

use super::Track;
use super::beats::{Beat, CAUSE_HOPS};
use super::log::{Prominence, Trigger, hop};
use super::narrative::{LOOKAHEAD, next_action};
use super::sentence::Kind;
use quorate_lesson::pace::{FLIGHT_MS, FLIGHTS_MAX, Pace, Tempo, length};

/// The tempo of featured messages, and of the waits between them.
const NARRATED: Tempo = Tempo { flight_ms: FLIGHT_MS, gap_ms_max: 2_000.0 };
/// The tempo before a gossip round, whose wait is only a short rest.
const ROUND: Tempo = Tempo { gap_ms_max: 500.0, ..NARRATED };
/// The tempo of a later write, which has no sentences to wait for.
const BRISK: Tempo = Tempo { flight_ms: IDLE.flight_ms, ..ROUND };
/// An outcome that would be shown for less than this only flashes.
const VACANCY_MS_MIN: f64 = 1_500.0;
/// While a sentence is read, its messages are first slowed down by up to this factor.
const SLOWDOWN: f64 = 2.5;
/// The longest time for one hop. A slower message seems to hang.
const CRAWL_MS: f64 = 10_000.0;
/// The tempo while no beat is ahead.
pub(super) const IDLE: Tempo = Tempo { flight_ms: 500.0, gap_ms_max: 1_000.0 };
/// An idle leg ends this many hops after its first event.
const IDLE_HOPS: Tick = 4;

/// What a leg leads to.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Goal {
    /// The next beat of the track with this index.
    Beat(usize),
    /// The arrival of the last message that playback follows, an action beyond the lookahead, or a
    /// change of the outcome.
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
    /// At least the pace's duration. It is longer if the picture rests for the sentence.
    pub(super) duration_ms: f64,
    pub(super) elapsed_ms: f64,
    /// The time and description of the timeout that leads to the next beat.
    pub(super) timeout: Option<(Tick, Text)>,
    /// True if the waits between messages are too short to announce.
    pub(super) has_short_gaps: bool,
    /// See [`super::Guide::has_brief_vacancy`].
    pub(super) has_brief_vacancy: bool,
}

struct Motion {
    ticks: Range<Tick>,
    prominence: Prominence,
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
                motions.push(Motion { ticks, prominence });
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

/// True if no beat can start soon, although the lookahead is unfinished. A slow device can take
/// seconds to look ahead, and playback keeps moving meanwhile.
fn is_clear_ahead(tracks: &[Track<'_>], now: Tick, hop: Tick) -> bool {
    let is_known = |track: &Track<'_>| {
        let last = track.narrative.log.entries.back();
        last.is_some_and(|last| last.tick > now + 2 * CAUSE_HOPS * hop)
    };
    next_beat(tracks).is_none() && tracks.iter().all(is_known)
}

/// Looks ahead, and chooses a leg's goal and end. Returns `None` if that needs more time.
fn choose_goal(
    tracks: &mut [Track<'_>],
    now: Tick,
    hop: Tick,
    in_budget: &dyn Fn() -> bool,
) -> Option<(Goal, Tick)> {
    if !prepare(tracks, hop, in_budget) {
        return is_clear_ahead(tracks, now, hop).then(|| (Goal::Undecided, now + hop));
    }
    Some(match next_beat(tracks) {
        Some((tick, index)) => (Goal::Beat(index), tick.max(now)),
        None => quiet_goal(tracks, now, hop),
    })
}

/// Chooses a goal and an end while no beat is in sight.
fn quiet_goal(tracks: &mut [Track<'_>], now: Tick, hop: Tick) -> (Goal, Tick) {
    let motions = tracks.iter().flat_map(|track| track.motions(Tick::MAX));
    let followed = motions.filter(|motion| motion.prominence >= Prominence::Followed);
    if let Some(last_arrival) = followed.map(|motion| motion.ticks.end).max() {
        return (Goal::Wait, last_arrival);
    }
    let next_event = tracks.iter_mut().filter_map(|track| track.timeline.next_tick()).min();
    let has_action = tracks.iter().any(|track| next_action(track.timeline).is_some());
    match next_event {
        Some(tick) if has_action => {
            let known = tracks.iter().filter_map(|track| track.narrative.log.entries.back());
            (Goal::Wait, known.map(|entry| entry.tick).min().unwrap_or(0).max(tick))
        }
        Some(tick) => match await_outcome(tracks, hop) {
            Some(change) => (Goal::Wait, change),
            None => (Goal::Idle, (tick + IDLE_HOPS * hop).min(now + LOOKAHEAD)),
        },
        // A liveness deadline can pass without any event.
        None if tracks.iter().any(|track| has_deadline(track.timeline.world())) => {
            (Goal::Finished, now + SECOND)
        }
        None => (Goal::Finished, now + hop),
    }
}

/// The time at which timeouts that are only repeats will have decided the outcome. Playback waits
/// for that once per sentence, because an outcome can also come and go. A step never waits.
fn await_outcome(tracks: &mut [Track<'_>], hop: Tick) -> Option<Tick> {
    let mut latest = None;
    for Track { timeline, narrative } in tracks {
        if !narrative.is_stepped && !narrative.has_awaited_outcome {
            narrative.has_awaited_outcome = true;
            latest = latest.max(narrative.next_outcome(timeline, IDLE_HOPS * hop));
        }
    }
    latest
}

fn has_deadline(world: &World) -> bool {
    let mut obligations = (0..world.verdicts().len()).filter_map(|index| world.obligation(index));
    obligations.any(|obligation| obligation.deadline.is_some())
}

/// Slows a pace down to take `minimum_ms` before it reaches `until`, where that disturbs the motion
/// least.
fn allow_reading(
    pace: &mut Pace,
    (minimum_ms, until): (f64, Tick),
    featured: &[Range<Tick>],
    motions: &[Motion],
    hop: Tick,
) {
    let overlap =
        |one: &Range<Tick>, other: &Range<Tick>| one.start < other.end && other.start < one.end;
    let moves = |ticks: &Range<Tick>| motions.iter().any(|it| overlap(&it.ticks, ticks));
    let hops = |ticks: &Range<Tick>| length(ticks) / hop as f64;
    // The sentence's own messages come first. The disk write before them is never slowed down.
    pace.stretch(minimum_ms, until, &|ticks, ms| {
        if featured.iter().any(|flight| overlap(flight, ticks)) { SLOWDOWN * ms } else { ms }
    });
    // Then the time after their arrival.
    let departed = featured.iter().filter(|flight| flight.start < until);
    let arrival = departed.map(|flight| flight.end).max().unwrap_or(0);
    pace.stretch(minimum_ms, until, &|ticks, ms| match (ticks.start >= arrival, moves(ticks)) {
        (false, _) => ms,
        (true, true) => SLOWDOWN * FLIGHT_MS * hops(ticks),
        (true, false) => minimum_ms,
    });
    pace.stretch(minimum_ms, until, &|ticks, ms| {
        if moves(ticks) { CRAWL_MS * hops(ticks) } else { ms }
    });
}

/// Chooses the tempo of a leg, and the lowest prominence of the messages that set its speed.
fn choose_tempo(tracks: &[Track<'_>], goal: Goal, motions: &[Motion]) -> (Tempo, Prominence) {
    let highest = motions.iter().map(|motion| motion.prominence).max();
    let precedes_round = |index: usize| {
        tracks[index].next_beat().is_some_and(|beat| matches!(beat.sentence.kind, Kind::Round(_)))
    };
    match goal {
        Goal::Idle | Goal::Finished => (IDLE, Prominence::Routine),
        _ if highest == Some(Prominence::Followed) => (BRISK, Prominence::Followed),
        Goal::Beat(index) if precedes_round(index) => (ROUND, Prominence::Followed),
        _ => (NARRATED, Prominence::Followed),
    }
}

/// Postpones a leg's end by up to `extra` ticks, until no message is in flight.
fn overrun(tracks: &[Track<'_>], goal: Goal, end: Tick, extra: Tick) -> Tick {
    // The events of a beat's tick wait for its sentence, so playback rests before them.
    let margin = Tick::from(matches!(goal, Goal::Beat(_)));
    let motions = |until| tracks.iter().flat_map(move |track| track.motions(until));
    if motions(end + 1 - margin).all(|motion| motion.ticks.end + margin <= end) {
        return end;
    }
    // A prompt stops playback, so it must wait for the earlier sentences.
    let prompts = tracks.iter().filter_map(|track| track.narrative.next_prompt(track.timeline));
    let limit = prompts.fold(end + extra, Tick::min).max(end);
    let mut rest = end;
    while rest < limit
        && let Some(motion) = motions(limit).find(|motion| motion.ticks.contains(&rest))
    {
        rest = motion.ticks.end;
    }
    (rest + margin).min(limit)
}

/// What the current sentence asks of a leg.
#[derive(Clone, Copy)]
struct Reading {
    unread_ms: f64,
    /// The shortest duration of the leg.
    minimum_ms: f64,
    /// The time at which the sentence becomes outdated.
    expiry: Option<Tick>,
}

impl Reading {
    fn new(tracks: &[Track<'_>], goal: Goal, unread_ms: f64) -> Self {
        // A leg that leads to nothing cannot replace the sentence.
        let minimum_ms = if matches!(goal, Goal::Idle | Goal::Finished) { 0.0 } else { unread_ms };
        let expiries = tracks.iter().filter_map(|track| track.narrative.expiry(track.timeline));
        Self { unread_ms, minimum_ms, expiry: expiries.min() }
    }
}

/// Paces the messages in `ticks`, slowly enough for the sentence to be read.
fn choose_pace(
    tracks: &[Track<'_>],
    goal: Goal,
    ticks: Range<Tick>,
    hop: Tick,
    reading: Reading,
) -> (Pace, Tempo) {
    let end = ticks.end;
    let motions: Vec<_> = tracks.iter().flat_map(|track| track.motions(end)).collect();
    let (tempo, lowest) = choose_tempo(tracks, goal, &motions);
    let followed = motions.iter().filter(|motion| motion.prominence >= lowest);
    let flights: Vec<_> = followed.take(FLIGHTS_MAX).map(|motion| motion.ticks.clone()).collect();
    let mut pace = Pace::with_tempo(&flights, ticks, hop, tempo);

    // The sentence should be read before it is outdated.
    if let Some(expiry) = reading.expiry.filter(|expiry| *expiry < end) {
        allow_reading(&mut pace, (reading.unread_ms, expiry), &flights, &motions, hop);
    }
    allow_reading(&mut pace, (reading.minimum_ms, end), &flights, &motions, hop);
    (pace, tempo)
}

impl Leg {
    /// Plans a leg that leaves `unread_ms` for the current sentence. Returns `None` if the time
    /// budget runs out too early for that, in which case the next call continues the work.
    ///
    /// If the next beat is too close for that, and `keeps_moving` is set, the leg continues past it
    /// rather than freeze the messages in flight. That sentence then appears a little late.
    pub(super) fn plan(
        tracks: &mut [Track<'_>],
        unread_ms: f64,
        keeps_moving: bool,
        in_budget: &dyn Fn() -> bool,
    ) -> Option<Self> {
        let first = &tracks.first()?.timeline;
        let (now, hop) = (first.clock(), hop(first.world().setup().network.delay));
        let (goal, mut end) = choose_goal(tracks, now, hop, in_budget)?;
        let timeout = match goal {
            Goal::Beat(index) => tracks[index].awaited_timeout(),
            _ => None,
        };

        let reading = Reading::new(tracks, goal, unread_ms);
        let (mut pace, mut tempo) = choose_pace(tracks, goal, now..end, hop, reading);

        // Continue for as many ticks as fill the missing time at the slowest speed.
        let missing_ms = reading.minimum_ms - pace.duration_ms();
        if missing_ms >= 1.0 && keeps_moving && goal != Goal::Undecided {
            let extra = (missing_ms / CRAWL_MS * hop as f64).ceil() as Tick;
            end = overrun(tracks, goal, end, extra);
            (pace, tempo) = choose_pace(tracks, goal, now..end, hop, reading);
        }
        let duration_ms = pace.duration_ms().max(reading.minimum_ms);

        // An outcome that is already shown stays.
        let vacancy = reading.expiry.filter(|expiry| *expiry > now || unread_ms > 0.0);
        let has_brief_vacancy = matches!(goal, Goal::Beat(_))
            && vacancy.is_some_and(|start| duration_ms - pace.elapsed_at(start) < VACANCY_MS_MIN);
        Some(Self {
            goal,
            pace,
            end,
            hop,
            duration_ms,
            elapsed_ms: 0.0,
            timeout,
            has_short_gaps: tempo.gap_ms_max <= ROUND.gap_ms_max,
            has_brief_vacancy,
        })
    }
}

//! The playback speed between two lesson steps, or two sentences of guided playback.

use std::ops::Range;

use quorate_core::staging::Staging;
use quorate_core::time::SECOND;
use quorate_core::{CompactSort, Tick};
use quorate_simulator::{Detail, MessageId, Packet, Record, Run};

/// The real time for which a message travels.
pub const FLIGHT_MS: f64 = 1_000.0;
/// The real time for a period without visible messages.
const IDLE_MS: f64 = 700.0;
const DURATION_MS_MAX: f64 = 5_500.0;
/// This much of a long transition keeps its speed. It is the end, which leads to the step.
const ENDING_MS: f64 = 3_000.0;
/// The minimum and maximum real time for the period that a step tells the reader to watch.
const WATCHED_MS: (f64, f64) = (2_500.0, DURATION_MS_MAX - 2.0 * IDLE_MS);
/// Messages that are this much faster than usual cannot be followed, and count as skipped.
const SKIPPING_FACTOR: f64 = 3.0;
/// The travel time that sets the speed of a transition without messages.
const DEFAULT_FLIGHT: Tick = SECOND / 50;
/// A transition with more work or messages than this plays at a constant speed.
pub const WORK_MAX: u64 = 20_000;
/// See [`WORK_MAX`].
pub const FLIGHTS_MAX: usize = 1_000;

/// Maps real time to simulated time, so that visible messages are slow and idle time is short.
#[derive(Clone, PartialEq, Debug)]
pub struct Pace {
    segments: Vec<Segment>,
    end: Tick,
}

/// The speeds from which a pace is planned.
#[derive(Clone, Copy)]
pub struct Tempo {
    /// The real time for a message.
    pub flight_ms: f64,
    /// The maximum real time for a period without messages.
    pub gap_ms_max: f64,
}

/// A period of constant speed. It is never empty.
#[derive(Clone, PartialEq, Debug)]
struct Segment {
    ticks: Range<Tick>,
    duration_ms: f64,
    is_skipped: bool,
}

/// The number of ticks in a period.
#[must_use]
pub const fn length(ticks: &Range<Tick>) -> f64 {
    (ticks.end - ticks.start) as f64
}

fn mean_length<'a>(flights: impl Iterator<Item = &'a Range<Tick>>) -> Option<f64> {
    let (sum, count) = flights.fold((0.0, 0.0), |(sum, count), it| (sum + length(it), count + 1.0));
    (count > 0.0).then(|| sum / count)
}

impl Pace {
    /// Plans the transition of runs that are now at `from`.
    #[must_use]
    pub fn new(runs: Vec<Run>, from: Tick, to: Tick, staging: &Staging) -> Self {
        if to <= from {
            return Self { segments: Vec::new(), end: from };
        }
        let flights: Option<Vec<_>> =
            runs.into_iter().map(|run| flights(run, to, staging)).collect();
        let watched = staging.watched.map(|(start, end)| start.max(from)..end.min(to));
        let segments = match (flights, watched.filter(|it| !it.is_empty())) {
            (flights, Some(watched)) => {
                emphasize(&flights.unwrap_or_default().concat(), from..to, watched)
            }
            (Some(flights), None) => shorten(segments(&flights.concat(), from, to)),
            (None, None) => {
                vec![Segment { ticks: from..to, duration_ms: DURATION_MS_MAX, is_skipped: false }]
            }
        };
        Self { segments, end: to }
    }

    /// Plans a period in which only `flights` set the speed.
    #[must_use]
    pub fn with_tempo(
        flights: &[Range<Tick>],
        ticks: Range<Tick>,
        hop: Tick,
        tempo: Tempo,
    ) -> Self {
        Self { end: ticks.end, segments: segments_at(tempo, flights, ticks, hop as f64) }
    }

    /// Slows the period before `until` down toward `minimum_ms`, as far as `limit_ms` allows for
    /// each part. Its arguments are the part's ticks and present duration.
    pub fn stretch(
        &mut self,
        minimum_ms: f64,
        until: Tick,
        limit_ms: &dyn Fn(&Range<Tick>, f64) -> f64,
    ) {
        let missing_ms = minimum_ms - self.elapsed_at(until);
        let count = self.split_at(until);
        let segments = &mut self.segments[..count];
        let slack = |it: &Segment| (limit_ms(&it.ticks, it.duration_ms) - it.duration_ms).max(0.0);
        let slack_ms: f64 = segments.iter().map(slack).sum();
        if missing_ms > 0.0 && slack_ms > 0.0 {
            let share = (missing_ms / slack_ms).min(1.0);
            for segment in segments {
                segment.duration_ms += share * slack(segment);
            }
        }
    }

    /// Makes `tick` a boundary without changing any speed. Returns the number of earlier segments.
    fn split_at(&mut self, tick: Tick) -> usize {
        let count = self.segments.partition_point(|it| it.ticks.start < tick);
        if let Some(head) = self.segments[..count].last_mut().filter(|it| tick < it.ticks.end) {
            let ticks = tick..head.ticks.end;
            let duration_ms = head.duration_ms * length(&ticks) / length(&head.ticks);
            head.ticks.end = tick;
            head.duration_ms -= duration_ms;
            let tail = Segment { ticks, duration_ms, is_skipped: head.is_skipped };
            self.segments.insert(count, tail);
        }
        count
    }

    /// The inverse of the speed after this much real time.
    #[must_use]
    pub fn ms_per_tick(&self, ms: f64) -> Option<f64> {
        self.segment_at(ms).map(|(segment, _)| segment.duration_ms / length(&segment.ticks))
    }

    /// The real time that the transition takes.
    #[must_use]
    pub fn duration_ms(&self) -> f64 {
        self.elapsed_at(self.end)
    }

    /// The simulated time after this much real time.
    #[must_use]
    pub fn tick_at(&self, ms: f64) -> Tick {
        self.segment_at(ms).map_or(self.end, |(segment, fraction)| {
            segment.ticks.start + (fraction * length(&segment.ticks)).round() as Tick
        })
    }

    /// The real time until the simulation reaches `tick`.
    #[must_use]
    pub fn elapsed_at(&self, tick: Tick) -> f64 {
        let fraction = |it: &Range<Tick>| tick.saturating_sub(it.start) as f64 / length(it);
        self.segments.iter().map(|it| it.duration_ms * fraction(&it.ticks).min(1.0)).sum()
    }

    /// True if the transition is fast-forwarding after this much real time.
    #[must_use]
    pub fn is_skipping(&self, ms: f64) -> bool {
        self.segment_at(ms).is_some_and(|(segment, _)| segment.is_skipped)
    }

    /// Returns the current segment, and the fraction of it that has been played.
    fn segment_at(&self, mut ms: f64) -> Option<(&Segment, f64)> {
        for segment in &self.segments {
            if ms < segment.duration_ms {
                return Some((segment, ms / segment.duration_ms));
            }
            ms -= segment.duration_ms;
        }
        None
    }
}

/// Returns the travel period of each visible message, or `None` if a limit is reached.
fn flights(mut run: Run, until: Tick, staging: &Staging) -> Option<Vec<Range<Tick>>> {
    let meta = run.world().setup().protocol.meta();
    let visible = |id: MessageId, packet: &Packet, ticks: Range<Tick>| {
        let moves = !ticks.is_empty() && ticks.end != Tick::MAX;
        let is_drawn = staging.draws_message(id.from, id.to, packet.kind_id(meta), ticks.start);
        (moves && is_drawn).then_some(ticks)
    };
    let moving = run.world().in_flight().filter(|it| !it.is_held);
    let mut flights: Vec<_> =
        moving.filter_map(|it| visible(it.id, &it.packet, it.departed_at..it.arrives_at)).collect();
    let limit = run.world().work() + WORK_MAX;
    let mut record = Record::new(Detail::Steps);
    while flights.len() <= FLIGHTS_MAX && run.world().work() <= limit {
        let Some(now) = run.next_tick().filter(|tick| *tick < until) else { return Some(flights) };
        run.step(&mut record);
        let sent = record.events.drain(..).flat_map(|event| event.sent);
        flights.extend(sent.filter_map(|it| visible(it.message, &it.packet, now..it.arrives_at)));
    }
    None
}

/// Divides a period at the tempo of a lesson.
fn segments(flights: &[Range<Tick>], from: Tick, to: Tick) -> Vec<Segment> {
    let typical = mean_length(flights.iter()).unwrap_or(DEFAULT_FLIGHT as f64);
    segments_at(Tempo { flight_ms: FLIGHT_MS, gap_ms_max: IDLE_MS }, flights, from..to, typical)
}

/// Divides a period wherever a message departs or arrives. The `typical` travel time sets the
/// speed between messages.
fn segments_at(
    tempo: Tempo,
    flights: &[Range<Tick>],
    ticks: Range<Tick>,
    typical: f64,
) -> Vec<Segment> {
    let (from, to) = (ticks.start, ticks.end);
    let ends = flights.iter().flat_map(|it| [it.start, it.end]).chain([from, to]);
    let mut boundaries: Vec<_> = ends.map(|tick| tick.clamp(from, to)).collect();
    boundaries.compact_sort_by(Ord::cmp);
    boundaries.dedup();
    let segment = |ticks: Range<Tick>| {
        // The fastest message sets the speed, so that a delayed one does not hide the others.
        let active = flights.iter().filter(|it| it.contains(&ticks.start));
        let flight = active.map(length).reduce(f64::min);
        let full_ms = tempo.flight_ms * length(&ticks) / flight.unwrap_or(typical);
        let duration_ms = if flight.is_some() { full_ms } else { full_ms.min(tempo.gap_ms_max) };
        Segment { ticks, duration_ms, is_skipped: full_ms > SKIPPING_FACTOR * duration_ms }
    };
    boundaries.windows(2).map(|pair| segment(pair[0]..pair[1])).collect()
}

/// Gives most of the time to `watched`, and treats the periods before and after it as idle.
fn emphasize(flights: &[Range<Tick>], whole: Range<Tick>, watched: Range<Tick>) -> Vec<Segment> {
    let part = |ticks: Range<Tick>, is_watched: bool| {
        let (min_ms, max_ms) = if is_watched { WATCHED_MS } else { (0.0, IDLE_MS) };
        let mut part = segments(flights, ticks.start, ticks.end);
        let natural_ms: f64 = part.iter().map(|it| it.duration_ms).sum();
        let factor = natural_ms / natural_ms.clamp(min_ms, max_ms);
        for segment in &mut part {
            segment.duration_ms /= factor;
            segment.is_skipped = !is_watched && (segment.is_skipped || factor > SKIPPING_FACTOR);
        }
        part
    };
    let (before, after) = (whole.start..watched.start, watched.end..whole.end);
    [part(before, false), part(watched, true), part(after, false)].concat()
}

/// Speeds up the beginning of a transition that would take too long.
fn shorten(mut segments: Vec<Segment>) -> Vec<Segment> {
    let mut ending_ms = 0.0;
    let mut beginning = segments.as_mut_slice();
    while ending_ms < ENDING_MS
        && let Some(last) = beginning.split_off_last_mut()
    {
        ending_ms += last.duration_ms;
    }
    let beginning_ms: f64 = beginning.iter().map(|it| it.duration_ms).sum();
    let factor = (beginning_ms / (DURATION_MS_MAX - ending_ms)).max(1.0);
    for segment in beginning {
        segment.duration_ms /= factor;
        segment.is_skipped |= factor > SKIPPING_FACTOR;
    }
    segments
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Plans a transition with one message of 10 ticks after every 990 idle ticks.
    fn heartbeats(count: Tick) -> Pace {
        let flights: Vec<_> = (1..=count).map(|it| it * 1_000 - 10..it * 1_000).collect();
        Pace { segments: shorten(segments(&flights, 0, count * 1_000)), end: count * 1_000 }
    }

    #[test]
    fn idle_time_is_skipped_and_a_message_takes_a_second() {
        let pace = heartbeats(1);
        assert_eq!([700.0, 1_200.0, 1_700.0].map(|ms| pace.tick_at(ms)), [990, 995, 1_000]);
        assert!(pace.is_skipping(600.0) && !pace.is_skipping(800.0));
    }

    #[test]
    fn a_long_transition_keeps_the_speed_of_its_last_message() {
        let pace = heartbeats(100);
        assert!(pace.duration_ms() < 6_000.0);
        assert!((pace.duration_ms() - pace.elapsed_at(99_990) - 1_000.0).abs() < 1.0);
        assert!(pace.is_skipping(pace.elapsed_at(995)));
    }
}

//! Memory and time budgets for a run.
//!
//! A run is never truncated silently. A long seek runs in time slices, shows its progress and can
//! be stopped ([`PendingSeek`]). A run that exceeds a limit is suspended, and the UI shows the
//! cause and a remedy ([`StallReason`]).

use quorate_core::Tick;
use quorate_simulator::{Timeline, Timestamp};

use super::{Session, recent};
use crate::platform::browser;

/// The number of events between budget checks.
pub(super) const EVENTS_PER_CHECK: u64 = 32;
/// The typical memory usage of a run in the grid view, including its history, in bytes.
pub(super) const GRID_MEMORY: usize = 96 << 20;
/// The memory usage, in bytes, above which the timeline evicts snapshots. The states between the
/// remaining snapshots are recomputed on demand.
const MEMORY_SOFT_LIMIT: usize = 160 << 20;
/// The hard memory limit, in bytes. A run is suspended if it still exceeds this after evicting
/// snapshots.
const MEMORY_MAX: usize = 320 << 20;
/// The minimum and maximum duration of a seek slice, in wall-clock milliseconds.
const SLICE_MS_MIN: f64 = 40.0;
const SLICE_MS_MAX: f64 = 150.0;
/// The delay before a seek shows a progress bar, in wall-clock milliseconds.
const PROGRESS_DELAY_MS: f64 = 250.0;

impl Session {
    /// The number of events between budget checks. Custom protocols are checked after every event,
    /// because a single event can take longer than a frame.
    pub(super) fn events_per_check(&self) -> u64 {
        if self.custom_source().is_some() { 1 } else { EVENTS_PER_CHECK }
    }
}

/// A seek that spans several time slices.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PendingSeek {
    /// The target position.
    pub(super) to: Timestamp,
    pub(super) purpose: SeekPurpose,
    started_ms: f64,
    /// The time at which the last slice ended and control returned to the browser.
    paused_ms: f64,
}

/// The purpose of a seek.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum SeekPurpose {
    /// Stop at the target.
    StopAtTarget,
    /// Simulate up to the target, then rewind to shortly before the first marked event.
    ShowFirstMark,
    /// Stop at the first marked event (one with a timeline marker) after the given event number.
    FindMark(u64),
}

impl PendingSeek {
    pub(super) fn new(to: Timestamp, purpose: SeekPurpose) -> Self {
        let now_ms = browser::now_ms();
        Self { to, purpose, started_ms: now_ms, paused_ms: now_ms }
    }

    /// Starts a time slice. The returned closure checks whether the slice still has time left. The
    /// slice lasts as long as the preceding render, so the seek gets about half of the CPU time
    /// even if rendering is slow.
    pub(super) fn start_slice(&self) -> impl Fn() -> bool + use<> {
        let started_ms = browser::now_ms();
        let slice_ms = (started_ms - self.paused_ms).clamp(SLICE_MS_MIN, SLICE_MS_MAX);
        move || browser::now_ms() - started_ms < slice_ms
    }

    /// Ends the current slice.
    pub(super) fn pause(&mut self) {
        self.paused_ms = browser::now_ms();
    }

    /// The target time.
    pub(crate) const fn destination(&self) -> Tick {
        self.to.tick
    }

    /// True if the seek has taken long enough to show a progress bar.
    pub(crate) fn is_long(&self) -> bool {
        browser::now_ms() - self.started_ms >= PROGRESS_DELAY_MS
    }
}

/// The reason why playback is suspended, other than a normal pause.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum StallReason {
    /// The user stopped a seek to this position.
    SeekStopped(Timestamp),
    /// The run reached the maximum time that a link can encode.
    TimeLimit,
    /// The run exceeded the memory limit, or the simulator reports that it cannot end.
    SizeLimit,
}

/// True if the run is within its size limits. Evicts earlier runs and snapshots if memory is low.
pub(super) fn has_capacity(timeline: &mut Timeline) -> bool {
    while browser::memory_used() > MEMORY_SOFT_LIMIT
        && (recent::forget_oldest() || timeline.drop_snapshots())
    {}
    browser::memory_used() <= MEMORY_MAX && timeline.world().stall_reason().is_none()
}

#[cfg(test)]
pub(crate) mod tests {
    use std::sync::Mutex;

    use quorate_catalog::PROTOCOLS;
    use quorate_core::time::SECOND;
    use quorate_scenario::limits::TIME_MAX;
    use quorate_scenario::{Scenario, decode, link};

    use super::*;

    fn parse_link(link: &str) -> Scenario {
        decode(link, PROTOCOLS).expect("the link should parse").scenario
    }

    /// Overloaded runs, in which the number of in-flight messages grows without bound.
    const OVERLOADED_RUNS: [&str; 2] = [
        "1.rumor.n64.c16.w1.u1000.Pperiod-10.Pk-8.Pmode-pushpull.Phunt-16~9000.end", // tidy: floods
        "1.rumor.n8.c16.w100u.Pperiod-10.Pk-8.Pmode-pushpull~3600000.end",           // tidy: floods
    ];

    /// Serializes memory-intensive tests, because the allocator tracks the memory usage of the
    /// whole process.
    pub(crate) static MEMORY_TEST_LOCK: Mutex<()> = Mutex::new(());

    #[test]
    fn history_of_overloaded_run_has_bounded_memory() {
        let _guard = MEMORY_TEST_LOCK.lock();
        for overloaded_run in OVERLOADED_RUNS {
            let scenario = parse_link(overloaded_run);
            let mut timeline = Timeline::new(&scenario.setup, &scenario.actions);
            assert!(!timeline.seek_timestamp(scenario.end.unwrap_or_default(), 40_000));
            assert!(timeline.world().in_flight().count() > 50_000);
            let megabytes = browser::memory_used() >> 20;
            assert!(megabytes < 250, "{megabytes} MB");
        }
    }

    #[test]
    fn overloaded_run_stalls_and_can_be_rewound() {
        let _guard = MEMORY_TEST_LOCK.lock();
        let mut session = Session::open(parse_link(OVERLOADED_RUNS[0]));
        assert_eq!(session.stall_reason(), Some(StallReason::SizeLimit));
        session.seek(SECOND / 10);
        assert_eq!((session.timeline().clock(), session.stall_reason()), (SECOND / 10, None));
    }

    /// Uses the maximum number of nodes for the cluster view, and the protocol that sends the most
    /// messages at startup.
    #[test]
    fn largest_cluster_starts_within_limits() {
        let session = Session::open(parse_link("1.totem.n64.c2~13.end")); // tidy: all-to-all
        assert!(session.world().in_flight_count() > 250_000);
        assert_eq!((session.timeline().clock(), session.stall_reason()), (13_000, None));
    }

    #[test]
    fn link_opens_at_distant_end_time() {
        let links = [
            ("1.raft.x7~600000.end", 600 * SECOND), // tidy: any protocol
            ("1.raft.n9~90000.end", 90 * SECOND),   // tidy: any protocol
        ];
        for (link, end) in links {
            let session = Session::open(parse_link(link));
            assert_eq!((session.timeline().clock(), session.stall_reason()), (end, None));
            assert!(!session.has_moved(), "the URL should not change");
        }
    }

    #[test]
    fn run_stalls_at_maximum_time() {
        let link_near_time_limit = "1.raft.n1.c0.Pheartbeat-5000~3599000.end"; // tidy: any protocol
        let mut session = Session::open(parse_link(link_near_time_limit));
        for _ in 0..30 {
            assert!(session.run(100.0, 10.0, || true));
            parse_link(&link(&session.scenario()));
        }
        assert_eq!(
            (session.timeline().clock(), session.stall_reason()),
            (TIME_MAX, Some(StallReason::TimeLimit))
        );
        session.step();
        assert_eq!(session.stall_reason(), Some(StallReason::TimeLimit));
        session.seek(TIME_MAX - SECOND);
        assert_eq!(session.stall_reason(), None);
    }

    #[test]
    fn stopped_seek_can_resume() {
        let mut session = Session::open(parse_link("1.raft.n3~2000.end")); // tidy: any protocol
        session.pending_seek =
            Some(PendingSeek::new(Timestamp::at(5 * SECOND), SeekPurpose::StopAtTarget));
        assert!(!session.run(100.0, 10.0, || true), "playback should not advance during a seek");
        session.stop_seek();
        assert_eq!(
            session.stall_reason(),
            Some(StallReason::SeekStopped(Timestamp::at(5 * SECOND)))
        );
        session.resume_seek();
        assert_eq!((session.timeline().clock(), session.stall_reason()), (5 * SECOND, None));
    }
}

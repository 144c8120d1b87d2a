//! Detects livelocks in which counters keep growing.
//!
//! If every election ends in a split vote, the terms keep increasing, so no state is revisited and
//! the state graph has no cycle. However, everything else repeats: the node roles, the time left on
//! each timer, and the message types on each link. Protocols only compare and increment their
//! counters, so a run that is periodic apart from its counters stays periodic.
//!
//! An untimed search cannot distinguish such a bug from correct behavior. By the FLP result
//! (Fischer, Lynch and Paterson), an adversarial scheduler can prevent any consensus protocol from
//! deciding. Correct protocols rely on randomized timeouts that exceed the message delay. This
//! module therefore examines timed runs, which are fair by construction: messages arrive and timers
//! fire on schedule. Random delays would not repeat with microsecond precision, so a run that is
//! exactly periodic cannot depend on randomness.
//!
//! Client requests that are rejected without a state change are ignored, so the period need not
//! align with client retries. All other events must repeat exactly at least ten times. This does
//! not prove that the cycle repeats forever, and callers should mention this limitation when they
//! report a livelock. A livelock is attributed to a bug only if the same scenario makes progress
//! for several seeds when that bug is disabled.

use std::rc::Rc;

use quorate_core::{Bugs, Digest, Process, PropertyKind, Tick, time};
use quorate_simulator::{
    Action, Detail, Event, EventKind, Packet, PropertyStatus, Record, Run, ScheduledAction, Setup,
    Timestamp, Verdict,
};

/// How long a run is observed after its last action.
const OBSERVATION_PERIOD: Tick = 60 * time::SECOND;
/// The maximum number of events to examine.
const EVENTS_MAX: usize = 50_000;
/// The number of times that a cycle must repeat after its first iteration.
const ITERATIONS_REQUIRED: usize = 10;
/// The number of iterations shown in a replay.
const ITERATIONS_SHOWN: usize = 3;
/// The number of seeds for which the property must hold when all bugs are disabled.
const CONTROL_SEED_COUNT: u64 = 10;

/// A periodic run that makes no progress while its counters grow.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Livelock {
    /// The violated liveness property.
    pub property: &'static str,
    /// The number of events before the first iteration.
    pub prefix_len: u32,
    /// The number of events per iteration.
    pub period: u32,
    /// The number of times that the cycle repeated after its first iteration.
    pub repetitions: u32,
    /// The actions that replay three iterations and mark their boundaries.
    pub actions: Vec<ScheduledAction>,
    /// The end time of the replay. By then, all three iterations have finished and the property is
    /// violated.
    pub end: Timestamp,
}

impl Livelock {
    /// Searches a run for a livelock.
    #[must_use]
    pub fn find(setup: &Setup, actions: &[ScheduledAction]) -> Option<Self> {
        let timed_run = TimedRun::record(setup, actions)?;
        let (prefix_len, period) = timed_run.find_cycle()?;
        let repetitions = (timed_run.steps.len() - prefix_len) / period - 1;
        let time_after = |iterations: usize| timed_run.time_after(prefix_len + iterations * period);
        let markers = (0..=ITERATIONS_SHOWN).map(|iterations| {
            Some(ScheduledAction { at: time_after(iterations)?, action: Action::LoopMarker })
        });
        let mut replay_actions = actions.to_vec();
        replay_actions.extend(markers.collect::<Option<Vec<_>>>()?);
        let end = violation_time(setup, &replay_actions, timed_run.property)?
            .max(time_after(ITERATIONS_SHOWN)?);
        Some(Self {
            property: timed_run.property,
            prefix_len: u32::try_from(prefix_len).ok()?,
            period: u32::try_from(period).ok()?,
            repetitions: u32::try_from(repetitions).ok()?,
            actions: replay_actions,
            end,
        })
    }

    /// True if the property holds with all bugs disabled, for the original seed and several others.
    #[must_use]
    pub fn is_caused_by_bugs(&self, setup: &Setup, actions: &[ScheduledAction]) -> bool {
        (0..CONTROL_SEED_COUNT).all(|seed_offset| {
            let seed = setup.seed.wrapping_add(seed_offset);
            let control = Setup { bugs: Bugs::default(), seed, ..*setup };
            violation_time(&control, actions, self.property).is_none()
        })
    }
}

/// Returns the time just after the event that violates the given liveness property.
fn violation_time(setup: &Setup, actions: &[ScheduledAction], property: &str) -> Option<Timestamp> {
    let last_action = last_action_tick(actions);
    let mut run = Run::new(setup, actions);
    for _ in 0..EVENTS_MAX {
        if is_observation_over(&mut run, last_action) || !run.step(&mut Record::default()) {
            break;
        }
        if run
            .world()
            .verdicts()
            .iter()
            .any(|it| it.property.id == property && is_liveness_violation(it))
        {
            return Some(run.world().timestamp());
        }
    }
    None
}

fn is_observation_over(run: &mut Run, last_action: Tick) -> bool {
    let end = last_action.saturating_add(run.world().extend_for_late_timers(OBSERVATION_PERIOD));
    run.next_tick().is_none_or(|tick| tick > end)
}

/// Compares pointers first, because hashing a node takes time proportional to its log.
fn is_unchanged(setup: &Setup, old: &Process, new: &Process) -> bool {
    let disk_digest = |process: &Process| setup.protocol.disk_digest(&*process.image);
    old.status == new.status
        && (Rc::ptr_eq(&old.node, &new.node) || old.node.digest() == new.node.digest())
        && (Rc::ptr_eq(&old.image, &new.image) || disk_digest(old) == disk_digest(new))
}

fn last_action_tick(actions: &[ScheduledAction]) -> Tick {
    actions.iter().map(|scheduled| scheduled.at.tick).max().unwrap_or(0)
}

fn is_liveness_violation(verdict: &Verdict) -> bool {
    verdict.status == PropertyStatus::Violated
        && matches!(verdict.property.expectation, PropertyKind::Eventually { .. })
}

/// A recorded run, with a fingerprint of the cluster after each event.
struct TimedRun {
    property: &'static str,
    /// The index of the first step after the last action and after the run last made progress.
    first_idle_step: usize,
    steps: Vec<TimedStep>,
}

/// An event and the resulting state.
#[derive(Clone, Copy)]
struct TimedStep {
    /// A combined fingerprint of the event, the time since the previous event, and the resulting
    /// state.
    fingerprint: u64,
    /// The time just after the event.
    end_time: Timestamp,
}

impl TimedRun {
    /// Records a run. Returns `None` unless it violates a liveness property.
    fn record(setup: &Setup, actions: &[ScheduledAction]) -> Option<Self> {
        let last_action = last_action_tick(actions);
        let mut run = Run::new(setup, actions);
        let mut steps: Vec<TimedStep> = Vec::new();
        let mut before = 0;
        for _ in 0..EVENTS_MAX {
            if is_observation_over(&mut run, last_action) {
                break;
            }
            let mut record = Record::new(Detail::Steps);
            let digest_before = run.world().abstract_digest(before);
            let nodes_before = run.world().processes().to_vec();
            run.step(&mut record);
            let world = run.world();
            let mut nodes = nodes_before.iter().zip(world.processes());
            if record.events.back().is_some_and(|event| is_client_event(&event.kind))
                && world.abstract_digest(before) == digest_before
                && nodes.all(|(old, new)| is_unchanged(setup, old, new))
            {
                continue;
            }
            let end_time = world.timestamp();
            let event_kind = record.events.back().map_or(0, event_digest);
            let fingerprint = Digest::of(&(
                end_time.tick - before,
                event_kind,
                world.abstract_digest(end_time.tick),
            ));
            steps.push(TimedStep { fingerprint, end_time });
            before = end_time.tick;
        }
        let mut verdicts = run.world().verdicts().iter();
        let property = verdicts.find(|verdict| is_liveness_violation(verdict))?.property.id;
        let idle_since = last_action.max(run.world().last_reached(property));
        let before = steps.iter().take_while(|step| step.end_time.tick <= idle_since).count();
        Some(Self { property, first_idle_step: before, steps })
    }

    /// Finds the run's periodic suffix. Returns the prefix length and the period, in steps.
    fn find_cycle(&self) -> Option<(usize, usize)> {
        let idle = self.steps.get(self.first_idle_step..)?;
        let fingerprints = |skip: usize| idle.iter().rev().skip(skip).map(|step| step.fingerprint);
        let matching_steps = |period: usize| {
            fingerprints(0)
                .zip(fingerprints(period))
                .take_while(|(later, earlier)| later == earlier)
                .count()
        };
        let period = (1..=idle.len() / (ITERATIONS_REQUIRED + 1))
            .find(|period| matching_steps(*period) > period * ITERATIONS_REQUIRED)?;
        // An iteration starts just after an event, so count the first periodic event as part of the
        // prefix.
        Some((self.steps.len() - matching_steps(period) - period + 1, period))
    }

    /// Returns the time after `steps` steps.
    fn time_after(&self, steps: usize) -> Option<Timestamp> {
        Some(self.steps.get(steps.checked_sub(1)?)?.end_time)
    }
}

/// True if the event is a client request or response.
const fn is_client_event(kind: &EventKind) -> bool {
    match kind {
        EventKind::WorkloadRequest | EventKind::ClientTimeout => true,
        EventKind::Received { packet, .. } => {
            matches!(packet, Packet::Request(..) | Packet::Reply(..))
        }
        EventKind::Lost(lost) => matches!(lost.packet, Packet::Request(..) | Packet::Reply(..)),
        EventKind::Booted
        | EventKind::Fired(_)
        | EventKind::Written
        | EventKind::Disconnected(_)
        | EventKind::Action(_) => false,
    }
}

/// Returns a fingerprint of an event's type and location, ignoring counters.
fn event_digest(event: &Event) -> u64 {
    let event_kind = match &event.kind {
        EventKind::Received { message, packet, .. } => {
            (1, message.from.code(), packet_kind(packet))
        }
        EventKind::Lost(lost) => (2, lost.message.from.code(), packet_kind(&lost.packet)),
        EventKind::Fired(timer) => (3, timer.subject, u64::from(timer.kind)),
        EventKind::Written => (4, 0, 0),
        EventKind::Booted => (5, 0, 0),
        EventKind::WorkloadRequest => (6, 0, 0),
        EventKind::ClientTimeout => (7, 0, 0),
        EventKind::Disconnected(peer) => (8, peer.code(), 0),
        EventKind::Action(_) => (9, 0, 0),
    };
    Digest::of(&(event.location, event_kind))
}

fn packet_kind(packet: &Packet) -> u64 {
    match packet {
        Packet::Message(message) => message.kind() as u64,
        Packet::Request(..) => 1 << 16,
        Packet::Reply(..) => 2 << 16,
    }
}

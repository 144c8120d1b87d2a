//! Leader failover time: Figure 16 of the Raft paper and §9.4 of Ongaro's thesis.
//!
//! The original benchmark crashes the leader of a five-server cluster and measures the time until
//! the other servers receive the new leader's first heartbeat. The benchmark is designed to
//! approximate the worst case. The leader first broadcasts a heartbeat, so that all election timers
//! restart together. It then crashes at a random point in its heartbeat interval, which is half the
//! minimum timeout. The logs have different lengths, so two of the four remaining servers cannot
//! win the election. The winner still needs a vote from at least one of those two.
//!
//! This experiment preloads the logs on disk and drops all responses to the old leader. Otherwise,
//! that leader would repair the logs before it crashes.
//!
//! The paper states only that a round trip plus a disk write takes about 15 ms, so the default
//! timings were fitted to the published results. The same timings are used for all ten timeout
//! ranges: message delays of 0.6 to 1.4 ms, disk writes of 0.5 to 4.5 ms, timeouts in whole
//! milliseconds, and up to 0.16 ms of timer lag. With these timings, every median is within 10% of
//! the published value. The quantiles are within 10% on average: over many trials, the root mean
//! square of log(measured / published) is 0.10, or 0.07 if the fixed 150 ms timeout is excluded.
//! Each vote takes two sequential disk writes, because a candidate persists its own vote before it
//! sends RequestVote.
//!
//! The distribution of election times is multimodal, because an election can take one or more
//! rounds. A quantile that lies between two modes is noisy. For example, p75 for 150 to 155 ms is
//! 470 ms in one batch of 1,000 trials and 540 ms in another.
//!
//! For narrow timeout ranges, the results depend mostly on timeout granularity and timer lag.
//! LogCabin, the implementation measured in the paper, picks timeouts in whole milliseconds
//! (`Core::Random::randomRange`), so the range 150 to 151 ms has only two values. Its timer thread
//! also wakes up slightly late and starts the next timeout from the wake-up time
//! (`timerThreadMain`, `setElectionTimer`).
//!
//! With a fixed 150 ms timeout, only this lag makes the candidates' timers drift apart. A candidate
//! wins once its timer is ahead of the other timers by one message delay and one disk write. Until
//! then, the offset between timers follows a random walk that moves by less than a millisecond per
//! round. The vote is therefore usually split for hundreds of rounds, and short elections are rare.
//! This matches the published distribution, which has a median of 40 seconds and a sharp lower
//! bound. With exact timers, the offset would never grow large enough for a candidate to win.
//!
//! As in the paper, one tenth as many trials are run with the fixed timeout as with each of the
//! other ranges. A trial times out after ten simulated minutes. If a quantile corresponds to a
//! timed-out trial, its table cell is left empty.

use quorate_core::random::{Purpose, Random, between};
use quorate_core::time::MILLISECOND;
use quorate_core::{Axis, Chart, NodeId, Origin, Scale, Series, Stroke, Tick, phrase, text};
use quorate_simulator::{Action, Group, Record, Run, ScheduledAction, TimerAccuracy, Timestamp};

use crate::cluster::{
    Cluster, different_logs, leader, parameter_index, run_election, timer, timing_parameters,
};
use crate::published::{FIGURE_16, PublishedElection, QUANTILE_LEVELS};
use crate::results::recording;
use crate::statistics::Distribution;
use crate::{Cell, Column, Domain, Experiment, Plan, Row, Sample, Setting, Settings, labels};

/// The timeout ranges in Figure 16: the upper graph, then the lower graph.
const RANGES: &[(u64, u64)] = &[
    (150, 150),
    (150, 151),
    (150, 155),
    (150, 175),
    (150, 200),
    (150, 300),
    (12, 24),
    (25, 50),
    (50, 100),
    (100, 200),
];

/// The message delay and disk latency that reproduce the paper's LAN, in microseconds.
const FITTED_DELAY: (Tick, Tick) = (600, 1_400);
const FITTED_DISK: (Tick, Tick) = (500, 4_500);

/// The `raft-election` experiment.
pub(crate) static RAFT_ELECTION: Experiment = Experiment {
    id: "raft-election",
    title: phrase!("Raft leader failover time"),
    finding: phrase!(
        "Just 5 ms of randomness in the election timeout cuts the median failover from tens of \
         seconds to about 0.3 s."
    ),
    recording: recording!("raft-election"),
    description: phrase!(
        "Crashes the leader of a five-server cluster and measures the time until every other \
         server receives a heartbeat from a new leader. A little randomness in the election \
         timeout is enough to prevent repeated split votes, and shorter timeouts reduce downtime. \
         Reproduces all ten timeout ranges in Figure 16 of the Raft paper."
    ),
    source: "Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended), \
             Figure 16; Ongaro's thesis, 9.4",
    settings: &[
        Setting {
            id: "ranges",
            label: phrase!("Election timeout ranges (ms)"),
            domain: Domain::Ranges(5..=10_000, RANGES),
        },
        Setting {
            id: "trials",
            label: phrase!("Trials per range (one tenth as many for a fixed timeout)"),
            domain: Domain::Number(1..=100_000, 1_000),
        },
        Setting {
            id: "delay",
            label: phrase!("Message delay (microseconds)"),
            domain: Domain::Range(0..=1_000_000, FITTED_DELAY),
        },
        Setting {
            id: "disk",
            label: phrase!("Disk write latency (microseconds)"),
            domain: Domain::Range(0..=1_000_000, FITTED_DISK),
        },
        Setting {
            id: "grain",
            label: phrase!("Timeout granularity (microseconds; 0 = no rounding)"),
            domain: Domain::Number(0..=1_000_000, 1_000),
        },
        Setting {
            id: "late",
            label: phrase!("Maximum timer lag (microseconds)"),
            domain: Domain::Number(0..=1_000_000, 160),
        },
    ],
    columns: &[
        Column::key("min_ms", phrase!("Minimum election timeout (ms)")),
        Column::key("max_ms", phrase!("Maximum election timeout (ms)")),
        Column::key("trials", phrase!("Trials")),
        Column::measured("p5", phrase!("p5 (ms)"), 1),
        Column::measured("p25", phrase!("p25 (ms)"), 1),
        Column::measured("p50", phrase!("Median (ms)"), 1),
        Column::measured("p75", phrase!("p75 (ms)"), 1),
        Column::measured("p95", phrase!("p95 (ms)"), 1),
        Column::measured("p99", phrase!("p99 (ms)"), 1),
        Column::measured("max", phrase!("Maximum (ms)"), 1),
        Column::measured("mean", phrase!("Mean (ms)"), 1),
        Column::published("published_p5", phrase!("p5 (ms)"), "p5", 1),
        Column::published("published_p25", phrase!("p25 (ms)"), "p25", 1),
        Column::published("published_p50", phrase!("Median (ms)"), "p50", 1),
        Column::published("published_p75", phrase!("p75 (ms)"), "p75", 1),
        Column::published("published_p95", phrase!("p95 (ms)"), "p95", 1),
        Column::published("published_p99", phrase!("p99 (ms)"), "p99", 1),
        Column::published("published_max", phrase!("Maximum (ms)"), "max", 1),
        Column::published("published_mean", phrase!("Mean (ms)"), "mean", 1),
    ],
    protocols: || vec![crate::cluster::PROTOCOL],
    plan: |settings| Box::new(RaftElectionPlan::new(settings)),
};

/// The number of servers.
const NODES: u16 = 5;
/// The election timeout during setup, long enough that no other server starts an election.
const SETUP_TIMEOUT: (u64, u64) = (10_000, 10_000);
/// The time by which the initial election has finished, including all writes and messages.
const SETUP_END: Tick = 200 * MILLISECOND;

/// The experiment plan, with one case per timeout range.
struct RaftElectionPlan {
    ranges: Vec<(u64, u64)>,
    trials: u32,
    delay: (Tick, Tick),
    disk: (Tick, Tick),
    timer_accuracy: TimerAccuracy,
}

impl RaftElectionPlan {
    fn new(settings: &Settings) -> Self {
        Self {
            ranges: settings.ranges("ranges").to_vec(),
            trials: settings.count("trials"),
            delay: settings.inclusive_range("delay"),
            disk: settings.inclusive_range("disk"),
            timer_accuracy: TimerAccuracy {
                granularity: settings.number("grain"),
                jitter: settings.number("late"),
            },
        }
    }

    /// Returns a run with a newly elected leader, together with the leader's term. The logs all
    /// have different lengths, and the leader has not started to repair them.
    fn elect_initial_leader(&self, seed: u64) -> Option<(Run, u64)> {
        let Self { delay, disk, timer_accuracy, .. } = *self;
        let cluster =
            Cluster { nodes: NODES, delay, disk, timer_accuracy, timeout: SETUP_TIMEOUT, seed };
        let setup = cluster.setup()?;
        let old_leader = NodeId::new(0);
        let timer = timer(setup.protocol.meta(), "election");
        let start_election = Action::Fire { node: old_leader, timer };
        let mut actions: Vec<ScheduledAction> = different_logs(NODES).collect();
        actions.push(ScheduledAction { at: Timestamp::at(1), action: start_election });
        let mut run = Run::unchecked(&setup, &actions);
        let mut record = Record::default();
        while leader(run.world()).is_none() && run.world().now() < SETUP_TIMEOUT.0 * MILLISECOND {
            run.step(&mut record);
        }
        let (_, term) = leader(run.world())?;
        let others = Group::new((1..NODES).map(NodeId::new));
        let drop_responses =
            Action::Cut { left: others, right: Group::one(old_leader), one_way: true };
        run.apply_action(drop_responses, &mut record);
        let idle_at = run.world().now().saturating_add(self.max_broadcast_time()).max(SETUP_END);
        run.run_until(Timestamp::at(idle_at), u64::MAX, &mut record);
        Some((run, term))
    }

    /// An upper bound on the time for one round trip and one disk write, including the wait for
    /// queued writes.
    const fn max_broadcast_time(&self) -> Tick {
        2 * self.delay.1 + 4 * self.disk.1
    }

    fn measure(&self, range: (u64, u64), seed: u64) -> Option<f64> {
        let (mut run, term) = self.elect_initial_leader(seed)?;
        let mut record = Record::default();
        let meta = run.world().setup().protocol.meta();
        let (min, max) = range;
        for (id, value) in timing_parameters(min, max) {
            run.apply_action(Action::SetParameter(parameter_index(meta, id), value), &mut record);
        }
        let old_leader = NodeId::new(0);
        let heartbeat = Action::Fire { node: old_leader, timer: timer(meta, "heartbeat") };
        run.apply_action(heartbeat, &mut record);
        let interval = range.0 * MILLISECOND / 2;
        let draw = Random::new(seed).draw(Purpose::Fault, 0, 0, 0);
        let crash = run.world().now() + between(draw, 0, interval.saturating_sub(1));
        run.run_until(Timestamp::at(crash), u64::MAX, &mut record);
        run.apply_action(Action::Crash(Group::one(old_leader)), &mut record);
        Some(run_election(&mut run, term)?.milliseconds(|elected| elected.announced_at - crash))
    }

    /// The published results for a timeout range. They say nothing about another network or disk.
    fn published(&self, range: (u64, u64)) -> Option<&'static PublishedElection> {
        let is_as_published = self.delay == FITTED_DELAY && self.disk == FITTED_DISK;
        FIGURE_16.iter().find(|election| is_as_published && election.range == range)
    }
}

impl Plan for RaftElectionPlan {
    fn trials(&self) -> Vec<u32> {
        let trials = |(min, max)| if min < max { self.trials } else { self.trials.div_ceil(10) };
        self.ranges.iter().copied().map(trials).collect()
    }

    fn trial(&self, case: usize, index: u32) -> Option<Sample> {
        let range = *self.ranges.get(case)?;
        Some([self.measure(range, u64::from(index) + 1)?, 0.0, 0.0, 0.0])
    }

    fn row(&self, case: usize, samples: &[Option<Sample>]) -> Row {
        let range = self.ranges.get(case).copied().unwrap_or_default();
        let times = Distribution::from_samples(samples);
        let mut row =
            vec![Cell::Count(range.0), Cell::Count(range.1), Cell::Count(samples.len() as u64)];
        row.extend(QUANTILE_LEVELS.iter().map(|level| Cell::from(times.quantile(*level))));
        row.push(times.mean().into());
        let paper = self.published(range);
        let quantile = |index| paper.and_then(|paper| paper.quantile(index));
        row.extend((0..QUANTILE_LEVELS.len()).map(|index| Cell::from(quantile(index))));
        row.push(paper.and_then(PublishedElection::mean).into());
        row
    }

    /// Builds the two graphs of Figure 16. One varies the width of the timeout range, and the other
    /// varies the minimum timeout.
    fn charts(&self, samples: &[Vec<Option<Sample>>]) -> Vec<Chart> {
        let is_t_to_2t = |(min, max): (u64, u64)| max == 2 * min;
        let all_cases = || self.ranges.iter().copied().zip(samples).enumerate();
        let varies_randomness = |range: (u64, u64)| range.0 == 150 || !is_t_to_2t(range);
        let randomness_cases: Vec<_> =
            all_cases().filter(|(_, (range, _))| varies_randomness(*range)).collect();
        let length_cases: Vec<_> =
            all_cases().filter(|(_, (range, _))| is_t_to_2t(*range)).collect();
        let graphs = [
            (phrase!("Effect of timeout randomization"), Scale::Logarithmic, randomness_cases),
            (phrase!("Effect of timeout length"), Scale::Linear, length_cases),
        ];
        let graphs = graphs.into_iter().filter(|(_, _, cases)| !cases.is_empty());
        let chart = graphs.map(|(title, scale, cases)| Chart {
            title: title.text(),
            x_axis: Axis {
                label: phrase!("Time without a leader"),
                unit: "ms",
                scale,
                bounds: None,
            },
            y_axis: labels::CDF_AXIS,
            series: cases
                .into_iter()
                .flat_map(|(group, (range, samples))| {
                    series(group, range, samples, self.published(range))
                })
                .collect(),
        });
        chart.collect()
    }
}

/// Builds the measured CDF for one timeout range, and the published points to overlay on it.
fn series(
    group: usize,
    range: (u64, u64),
    samples: &[Option<Sample>],
    published: Option<&'static PublishedElection>,
) -> impl Iterator<Item = Series> {
    let times = Distribution::from_samples(samples);
    let name = text!("{min}–{max} ms", min = range.0, max = range.1);
    let measured = Series {
        name,
        origin: Origin::Measured,
        stroke: Stroke::Steps,
        group,
        points: times.curve(),
    };
    let paper = published.map(|paper| Series {
        name,
        origin: Origin::Published,
        stroke: Stroke::Dots,
        group,
        points: paper.points().collect(),
    });
    std::iter::once(measured).chain(paper)
}

//! Raft leader election time over a WAN (Ongaro's thesis, §9.4).
//!
//! The message delay is 30 to 40 ms, the election timeout is 300 to 600 ms, and disk writes are
//! instantaneous. Up to two of the five servers have failed; with three failures there would be no
//! majority. All election timers start simultaneously. The failed servers include the previous
//! leader, so with one failure, four servers take part in the election. As in Ongaro's simulator,
//! an election ends when a candidate receives a majority of the votes. If that leader is deposed
//! before its first heartbeat reaches every live follower, the measurement continues.

use quorate_core::{
    Axis, Chart, NodeId, Origin, Scale, Series, Stroke, Tick, majority, phrase, text,
};
use quorate_simulator::{Action, Group, Run, ScheduledAction, TimerAccuracy, Timestamp};

use crate::cluster::{Cluster, different_logs, run_election};
use crate::results::recording;
use crate::statistics::Distribution;
use crate::{Cell, Column, Domain, Experiment, Plan, Row, Sample, Setting, Settings, labels};

/// The `availability` experiment.
pub(crate) static AVAILABILITY: Experiment = Experiment {
    id: "availability",
    title: phrase!("Raft elections over a WAN"),
    finding: phrase!(
        "Most elections end within a second, but each failed server makes split votes more likely \
         and the slowest elections slower."
    ),
    recording: recording!("availability"),
    description: phrase!(
        "Five servers are spread across a continent, with a one-way latency of 30 to 40 ms. This \
         experiment measures election time with zero, one and two failed servers, and compares the \
         mean and tail latency with Ongaro's thesis."
    ),
    source: "Ongaro: Consensus: Bridging Theory and Practice, thesis, Stanford 2014, 9.4 and 9.5",
    settings: &[
        Setting { id: "nodes", label: phrase!("Cluster size"), domain: Domain::Number(1..=9, 5) },
        Setting {
            id: "delay",
            label: phrase!("Message delay (microseconds)"),
            domain: Domain::Range(0..=1_000_000, (30_000, 40_000)),
        },
        Setting {
            id: "timeout",
            label: phrase!("Election timeout range (ms)"),
            domain: Domain::Range(5..=10_000, (300, 600)),
        },
        Setting {
            id: "logs",
            label: phrase!("Initial logs"),
            domain: Domain::Choice(
                &[
                    quorate_core::Choice { id: "same", label: phrase!("Identical") },
                    quorate_core::Choice { id: "different", label: phrase!("Different lengths") },
                ],
                0,
            ),
        },
        Setting {
            id: "trials",
            label: phrase!("Trials"),
            domain: Domain::Number(1..=100_000, 10_000),
        },
    ],
    columns: &[
        Column::key("failed", phrase!("Failed servers")),
        Column::key("live", phrase!("Live servers")),
        Column::key("trials", phrase!("Trials")),
        Column::measured("mean", phrase!("Mean (ms)"), 0),
        Column::measured("p50", phrase!("Median (ms)"), 0),
        Column::measured("p95", phrase!("p95 (ms)"), 0),
        Column::measured("p99", phrase!("p99 (ms)"), 0),
        Column::measured("p999", phrase!("p99.9 (ms)"), 0),
        Column::published("published_mean", phrase!("Mean (ms)"), "mean", 0),
        Column::published("published_p999", phrase!("p99.9 (ms)"), "p999", 0),
    ],
    protocols: || vec![crate::cluster::PROTOCOL],
    plan: |settings| Box::new(Availability::new(settings)),
};

/// The approximate results that the thesis reports for five servers, as (failed servers, mean
/// election time, 99.9th percentile).
const PUBLISHED: [(u16, f64, f64); 2] = [(1, 475.0, 1_500.0), (2, 650.0, 3_000.0)];

/// The experiment plan, with one case per number of failed servers.
struct Availability {
    nodes: u16,
    delay: (Tick, Tick),
    timeout: (u64, u64),
    different_logs: bool,
    trials: u32,
    /// Whether the settings match those in the thesis.
    matches_thesis: bool,
}

impl Availability {
    fn new(settings: &Settings) -> Self {
        let (nodes, delay) = (settings.number("nodes"), settings.inclusive_range("delay"));
        let (timeout, logs) = (settings.inclusive_range("timeout"), settings.choice("logs"));
        let published = (5, (30_000, 40_000), (300, 600), "same");
        Self {
            nodes: u16::try_from(nodes).unwrap_or(1),
            delay,
            timeout,
            different_logs: logs == "different",
            trials: settings.count("trials"),
            matches_thesis: (nodes, delay, timeout, logs) == published,
        }
    }

    /// Returns the time until a stable leader is elected, in milliseconds.
    fn measure(&self, failed: u16, seed: u64) -> Option<f64> {
        let Self { nodes, delay, timeout, .. } = *self;
        let timer_accuracy = TimerAccuracy::default();
        let cluster = Cluster { nodes, delay, disk: (0, 0), timer_accuracy, timeout, seed };
        // The previous leader has the longest log and must be among the failed servers, so crash
        // the servers with the longest logs.
        let failed_servers = Group::new((0..failed).map(NodeId::new));
        // Schedule the crash immediately after the boot events at tick 0.
        let at = Timestamp { tick: 0, index: nodes.into() };
        let mut actions = vec![ScheduledAction { at, action: Action::Crash(failed_servers) }];
        if self.different_logs {
            actions.extend(different_logs(nodes));
        }
        let mut run = Run::unchecked(&cluster.setup()?, &actions);
        Some(run_election(&mut run, 0)?.milliseconds(|elected| elected.won_at))
    }

    fn published(&self, failed: u16) -> Option<(f64, f64)> {
        let found =
            PUBLISHED.iter().find(|(published, ..)| self.matches_thesis && *published == failed);
        found.map(|(_, mean, p999)| (*mean, *p999))
    }
}

/// Returns the number of failed servers in a case.
fn failure_count(case: usize) -> u16 {
    u16::try_from(case).unwrap_or(u16::MAX)
}

impl Plan for Availability {
    fn trials(&self) -> Vec<u32> {
        let max_failures = usize::from(self.nodes) - majority(usize::from(self.nodes));
        vec![self.trials; max_failures + 1]
    }

    fn trial(&self, case: usize, index: u32) -> Option<Sample> {
        Some([self.measure(failure_count(case), u64::from(index) + 1)?, 0.0, 0.0, 0.0])
    }

    fn row(&self, case: usize, samples: &[Option<Sample>]) -> Row {
        let (failed, times) = (failure_count(case), Distribution::from_samples(samples));
        let published = self.published(failed);
        vec![
            Cell::Count(failed.into()),
            Cell::Count(self.nodes.saturating_sub(failed).into()),
            Cell::Count(samples.len() as u64),
            times.mean().into(),
            times.quantile(0.5).into(),
            times.quantile(0.95).into(),
            times.quantile(0.99).into(),
            times.quantile(0.999).into(),
            published.map(|(mean, _)| mean).into(),
            published.map(|(_, p999)| p999).into(),
        ]
    }

    fn charts(&self, samples: &[Vec<Option<Sample>>]) -> Vec<Chart> {
        let series = samples.iter().enumerate().flat_map(|(case, samples)| {
            let failed = failure_count(case);
            let times = Distribution::from_samples(samples);
            let name = text!("{count} failed", count = failed);
            let measured = Series {
                name,
                origin: Origin::Measured,
                stroke: Stroke::Steps,
                group: case,
                points: times.curve(),
            };
            let paper = self.published(failed).map(|(_, p999)| Series {
                name,
                origin: Origin::Published,
                stroke: Stroke::Dots,
                group: case,
                points: vec![(p999, 0.999)],
            });
            std::iter::once(measured).chain(paper)
        });
        vec![Chart {
            title: text!("Raft elections over a WAN"),
            x_axis: Axis {
                label: phrase!("Election time"),
                unit: "ms",
                scale: Scale::Logarithmic,
                bounds: None,
            },
            y_axis: labels::CDF_AXIS,
            series: series.collect(),
        }]
    }
}

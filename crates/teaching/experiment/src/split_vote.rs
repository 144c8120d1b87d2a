//! The probability of a split vote (Ongaro's thesis, §9.3).
//!
//! If a server times out while the first candidate's RequestVote messages are in flight, it votes
//! for itself. If too many servers do so, no candidate wins a majority. With a constant message
//! delay, the probability has a closed form based on order statistics. Suppose that `s` of the `n`
//! servers are available and draw their timeouts uniformly from a range. Let `l` be the message
//! delay as a fraction of that range. The probability that at least `c` servers time out within `l`
//! of the earliest timeout is P(Bin(s, l) >= c - 1). The vote is split if more than s - floor(n /
//! 2) servers do so.
//!
//! The available servers start at the same time with identical logs, and disk writes are
//! instantaneous. The vote in term 1 is considered split if any server reaches term 2.

use quorate_core::time::MILLISECOND;
use quorate_core::{Axis, Chart, NodeId, Origin, Scale, Series, Stroke, majority, phrase, text};
use quorate_simulator::{Action, Group, Record, Run, ScheduledAction, TimerAccuracy, Timestamp};

use crate::cluster::{Cluster, highest_term, leader};
use crate::results::recording;
use crate::statistics::{binomial_tail, mean};
use crate::{Cell, Column, Domain, Experiment, Plan, Row, Sample, Setting, Settings, labels};

/// The `split-vote` experiment.
pub(crate) static SPLIT_VOTE: Experiment = Experiment {
    id: "split-vote",
    title: phrase!("Split vote probability"),
    finding: phrase!(
        "Votes split more often as the message delay approaches the timeout range, and most often \
         when only a bare majority is available."
    ),
    recording: recording!("split-vote"),
    description: phrase!(
        "If a server times out before the first candidate's RequestVote arrives, it votes for \
         itself. If too many servers do so, no candidate wins a majority. This experiment compares \
         the measured split vote rate with the closed-form result in Ongaro's thesis."
    ),
    source: "Ongaro: Consensus: Bridging Theory and Practice, thesis, Stanford 2014, 9.3",
    settings: &[
        Setting {
            id: "nodes",
            label: phrase!("Cluster size"),
            domain: Domain::Numbers(1..=9, &[5, 9]),
        },
        Setting {
            id: "latency",
            label: phrase!("Message delays (% of the timeout range)"),
            domain: Domain::Ranges(1..=45, LATENCIES),
        },
        Setting {
            id: "trials",
            label: phrase!("Trials"),
            domain: Domain::Number(1..=100_000, 2_000),
        },
    ],
    columns: &[
        Column::key("nodes", phrase!("Cluster size")),
        Column::key("candidates", phrase!("Available servers")),
        Column { decimals: 2, ..Column::key("latency", phrase!("Message delay / timeout range")) },
        Column {
            decimals: 2,
            ..Column::key("latency_max", phrase!("Maximum message delay / timeout range"))
        },
        Column::key("trials", phrase!("Trials")),
        Column::measured("measured", phrase!("Split vote rate"), 4),
        Column::measured("measured_se", phrase!("Standard error of the split vote rate"), 4),
        Column::formula("formula", phrase!("Predicted probability"), "measured", 4),
        Column::published("published", phrase!("Split vote rate"), "measured", 4),
    ],
    protocols: || vec![crate::cluster::PROTOCOL],
    plan: |settings| Box::new(SplitVotePlan::new(settings)),
};

/// The default message delay ranges, as percentages of the timeout range. Only the last entry has a
/// variable delay.
const LATENCIES: &[(u64, u64)] =
    &[(1, 1), (2, 2), (5, 5), (10, 10), (15, 15), (20, 20), (30, 30), (40, 40), (10, 20)];

/// The results in the thesis: cluster size, available servers, message delay (as a percentage of
/// the timeout range) and split vote probability.
const PUBLISHED: &[(u16, u16, (u64, u64), f64)] = &[
    (5, 4, (1, 1), 0.0006),
    (5, 4, (10, 10), 0.052),
    (5, 4, (20, 20), 0.181),
    (5, 4, (10, 20), 0.16),
    (5, 3, (10, 20), 0.4),
    (5, 3, (20, 20), 0.5),
    (7, 6, (20, 20), 0.1),
    (9, 7, (20, 20), 0.15),
    (9, 6, (20, 20), 0.35),
    (9, 5, (20, 20), 0.7),
    (9, 5, (10, 10), 0.4),
];

/// The election timeout range in milliseconds, in the conventional form [T, 2T].
const TIMEOUT: (u64, u64) = (1_000, 2_000);

/// One table row.
#[derive(Clone, Copy)]
struct Case {
    nodes: u16,
    candidates: u16,
    /// The minimum and maximum message delay, as a percentage of the timeout range.
    latency: (u64, u64),
}

impl Case {
    /// Returns the predicted split vote probability, or `None` if the message delay varies.
    fn formula(self) -> Option<f64> {
        (self.latency.0 == self.latency.1).then(|| self.formula_at(self.latency.0 as f64 / 100.0))
    }

    /// Returns the split vote probability for a delay given as a fraction of the timeout range.
    fn formula_at(self, latency: f64) -> f64 {
        let candidates = u32::from(self.candidates);
        let split_threshold = (candidates + 1).saturating_sub(u32::from(self.nodes / 2));
        binomial_tail(candidates, latency, split_threshold.saturating_sub(1))
    }

    fn published(self) -> Option<f64> {
        let key = (self.nodes, self.candidates, self.latency);
        let found = PUBLISHED
            .iter()
            .find(|(nodes, candidates, latency, _)| (*nodes, *candidates, *latency) == key);
        found.map(|(_, _, _, probability)| *probability)
    }

    /// Runs one election and returns whether the vote in term 1 was split.
    fn is_split(self, seed: u64) -> Option<bool> {
        let range = (TIMEOUT.1 - TIMEOUT.0) * MILLISECOND;
        let delay = (range * self.latency.0 / 100, range * self.latency.1 / 100);
        let Self { nodes, candidates, .. } = self;
        let timer_accuracy = TimerAccuracy::default();
        let cluster =
            Cluster { nodes, delay, disk: (0, 0), timer_accuracy, timeout: TIMEOUT, seed };
        let unavailable_servers = Group::new((candidates..nodes).map(NodeId::new));
        // Crash the unavailable servers right after the boot events at tick 0.
        let at = Timestamp { tick: 0, index: nodes.into() };
        let crash = ScheduledAction { at, action: Action::Crash(unavailable_servers) };
        let mut run = Run::unchecked(&cluster.setup()?, &[crash]);
        let mut record = Record::default();
        while run.step(&mut record) {
            let world = run.world();
            if highest_term(world) > 1 {
                return Some(true);
            }
            if leader(world).is_some() {
                return Some(false);
            }
        }
        None
    }
}

/// The experiment plan, with one case per combination of cluster size, latency and number of
/// available servers (from a bare majority to the whole cluster).
struct SplitVotePlan {
    cases: Vec<Case>,
    trials: u32,
}

impl SplitVotePlan {
    fn new(settings: &Settings) -> Self {
        let mut cases = Vec::new();
        for nodes in settings.numbers("nodes").iter().filter_map(|it| u16::try_from(*it).ok()) {
            let min = u16::try_from(majority(usize::from(nodes))).unwrap_or(nodes);
            for candidates in (min..=nodes).rev() {
                let latencies = settings.ranges("latency").iter();
                cases.extend(latencies.map(|latency| Case {
                    nodes,
                    candidates,
                    latency: *latency,
                }));
            }
        }
        Self { cases, trials: settings.count("trials") }
    }
}

fn split_rate(samples: &[Option<Sample>]) -> (f64, f64) {
    let estimate = mean(samples.iter().flatten().map(|sample| sample[0]));
    (estimate.value, estimate.standard_error)
}

impl Plan for SplitVotePlan {
    fn trials(&self) -> Vec<u32> {
        self.cases.iter().map(|_| self.trials).collect()
    }

    fn trial(&self, case: usize, index: u32) -> Option<Sample> {
        let split = self.cases.get(case)?.is_split(u64::from(index) + 1)?;
        Some([if split { 1.0 } else { 0.0 }, 0.0, 0.0, 0.0])
    }

    fn row(&self, case: usize, samples: &[Option<Sample>]) -> Row {
        let Some(case) = self.cases.get(case) else { return Row::new() };
        let (measured, standard_error) = split_rate(samples);
        vec![
            Cell::Count(case.nodes.into()),
            Cell::Count(case.candidates.into()),
            Cell::Number(case.latency.0 as f64 / 100.0),
            Cell::Number(case.latency.1 as f64 / 100.0),
            Cell::Count(samples.len() as u64),
            Cell::Number(measured),
            Cell::Number(standard_error),
            case.formula().into(),
            case.published().into(),
        ]
    }

    /// Builds one chart per cluster size. The series are grouped by the number of available
    /// servers.
    fn charts(&self, samples: &[Vec<Option<Sample>>]) -> Vec<Chart> {
        let mut sizes: Vec<u16> = self.cases.iter().map(|case| case.nodes).collect();
        sizes.dedup();
        let chart = sizes.into_iter().map(|nodes| {
            let mut candidates: Vec<u16> = self.cases.iter().map(|case| case.candidates).collect();
            candidates.retain(|candidates| *candidates <= nodes);
            candidates.sort();
            candidates.dedup();
            let min = majority(usize::from(nodes));
            candidates.retain(|candidates| usize::from(*candidates) >= min);
            let series = candidates.iter().enumerate();
            Chart {
                title: text!(
                    "Split votes with {count} server" | "Split votes with {count} servers",
                    count = nodes,
                ),
                x_axis: Axis {
                    label: phrase!("Message delay / timeout range"),
                    unit: "",
                    scale: Scale::Linear,
                    bounds: None,
                },
                y_axis: Axis { label: phrase!("Split vote rate"), ..labels::CDF_AXIS },
                series: series
                    .flat_map(|(group, candidates)| self.series(nodes, *candidates, group, samples))
                    .collect(),
            }
        });
        chart.collect()
    }
}

impl SplitVotePlan {
    /// Builds the predicted, measured and published series. Cases with variable latency are
    /// omitted, because the x-axis shows constant latencies.
    fn series(
        &self,
        nodes: u16,
        candidates: u16,
        group: usize,
        samples: &[Vec<Option<Sample>>],
    ) -> [Series; 3] {
        let constant_latency_cases = || {
            let cases = self.cases.iter().zip(samples).filter(|(case, _)| {
                (case.nodes, case.candidates) == (nodes, candidates)
                    && case.latency.0 == case.latency.1
            });
            cases.map(|(case, samples)| (case.latency.0 as f64 / 100.0, case, samples))
        };
        let name = text!("{count} available", count = candidates);
        let series = |origin, stroke, mut points: Vec<(f64, f64)>| {
            points.sort_by(|one, other| one.0.total_cmp(&other.0));
            Series { name, origin, stroke, group, points }
        };
        let max = constant_latency_cases().map(|(latency, ..)| latency).fold(0.0, f64::max);
        let case = Case { nodes, candidates, latency: (0, 0) };
        let steps: u32 = 50;
        let curve = (0..=steps).map(|step| max * f64::from(step) / f64::from(steps));
        let curve = curve.map(|latency| (latency, case.formula_at(latency)));
        let measured = constant_latency_cases().filter(|(.., samples)| !samples.is_empty());
        let measured = measured.map(|(latency, _, samples)| (latency, split_rate(samples).0));
        let published = constant_latency_cases()
            .filter_map(|(latency, case, _)| Some((latency, case.published()?)));
        [
            series(Origin::Formula, Stroke::Straight, curve.collect()),
            series(Origin::Measured, Stroke::Dots, measured.collect()),
            series(Origin::Published, Stroke::Dots, published.collect()),
        ]
    }
}

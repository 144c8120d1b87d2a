//! Probabilistically bounded staleness: the probability that a read from R replicas is fresh.
//!
//! The table has two kinds of rows. For *k-staleness*, each write reaches only W replicas, and a
//! read succeeds if it returns one of the last k versions. For *t-visibility*, a write propagates
//! to all N replicas, and a read starts t milliseconds after the write is acknowledged.

mod latency;
mod store;

use quorate_core::{Axis, Chart, Language, Origin, Scale, Series, Stroke, phrase, text};

use crate::results::recording;
use crate::statistics::{Distribution, mean};
use crate::{Cell, Column, Domain, Experiment, Plan, Row, Sample, Setting, SettingError, Settings};
use latency::LatencyModel;
use store::{Quorums, Store};

/// The `pbs` experiment.
pub(crate) static PBS: Experiment = Experiment {
    id: "pbs",
    title: phrase!("Stale reads with partial quorums (PBS)"),
    finding: phrase!(
        "With N = 3 and R = W = 1, fewer than half of the reads are fresh right after a write, \
         but over 90% are fresh 10 ms later."
    ),
    recording: recording!("pbs"),
    description: phrase!(
        "If W + R is at most N, a read can miss the latest write. This experiment uses two metrics \
         to measure how often that happens. For k-staleness, each write reaches only W replicas, \
         and the metric is the fraction of reads that return one of the last k versions. For \
         t-visibility, a write reaches all N replicas with latencies measured in production, and \
         the metric is the fraction of reads that return the new value t ms after the write is \
         acknowledged."
    ),
    source: "Bailis et al.: Probabilistically Bounded Staleness for Practical Partial Quorums, \
             VLDB 2012",
    settings: &[
        Setting { id: "n", label: phrase!("Replicas (N)"), domain: Domain::Number(1..=10, 3) },
        Setting { id: "r", label: phrase!("Read quorum (R)"), domain: Domain::Number(1..=10, 1) },
        Setting { id: "w", label: phrase!("Write quorum (W)"), domain: Domain::Number(1..=10, 1) },
        Setting {
            id: "latency",
            label: phrase!("Latency model"),
            domain: Domain::Choice(latency::CHOICES, 1),
        },
        Setting {
            id: "t",
            label: phrase!("Time after the write, t (ms)"),
            domain: Domain::Thousandths(
                0..=100_000,
                &[0, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000],
            ),
        },
        Setting {
            id: "versions",
            label: phrase!("Versions (k)"),
            domain: Domain::Numbers(1..=50, &[1, 2, 3, 5, 10]),
        },
        Setting {
            id: "trials",
            label: phrase!("Trials"),
            domain: Domain::Number(1..=1_000_000, 30_000),
        },
    ],
    columns: &[
        Column::key("n", phrase!("Replicas (N)")),
        Column::key("r", phrase!("Read quorum (R)")),
        Column::key("w", phrase!("Write quorum (W)")),
        Column::key("k", phrase!("Versions (k)")),
        Column::formula("formula", phrase!("Fraction of reads within k versions"), "measured", 4),
        Column::measured("measured", phrase!("Fraction of reads within k versions"), 4),
        Column { decimals: 2, ..Column::key("latency", phrase!("Latency model")) },
        Column { decimals: 2, ..Column::key("t_ms", phrase!("Time after the write, t (ms)")) },
        Column::measured("fresh", phrase!("Fraction of fresh reads"), 4),
        Column::measured("read_p999_ms", phrase!("p99.9 read latency (ms)"), 2),
        Column::measured("write_p999_ms", phrase!("p99.9 write latency (ms)"), 2),
        Column::published("published_fresh", phrase!("Fraction of fresh reads"), "fresh", 3),
        Column::published(
            "published_read_p999_ms",
            phrase!("p99.9 read latency (ms)"),
            "read_p999_ms",
            2,
        ),
        Column::published(
            "published_write_p999_ms",
            phrase!("p99.9 write latency (ms)"),
            "write_p999_ms",
            2,
        ),
    ],
    protocols: || vec![store::PROTOCOL],
    plan: |settings| Box::new(StalenessPlan::new(settings)),
};

/// Indices of the metrics in a sample.
const IS_FRESH: usize = 0;
const READ_TIME: usize = 1;
const WRITE_TIME: usize = 2;

#[derive(Clone, Copy)]
enum Case {
    /// A k-staleness row. The field is k.
    KStaleness(u64),
    /// A t-visibility row. The field is t, in microseconds.
    TVisibility(u64),
}

struct StalenessPlan {
    quorums: Quorums,
    latency: LatencyModel,
    cases: Vec<Case>,
    trials: u32,
}

impl StalenessPlan {
    fn new(settings: &Settings) -> Self {
        let [n, r, w] = ["n", "r", "w"].map(|id| settings.count(id));
        let versions = settings.numbers("versions").iter().copied().map(Case::KStaleness);
        let times = settings.thousandths("t").iter().copied().map(Case::TVisibility);
        Self {
            quorums: Quorums { n, r, w },
            latency: LatencyModel::from_id(settings.choice("latency")),
            cases: if r.max(w) <= n { versions.chain(times).collect() } else { Vec::new() },
            trials: settings.count("trials"),
        }
    }

    /// Returns the probability that a read sees one of the last k versions:
    /// 1 − (C(N − W, R) / C(N, R))^k.
    fn formula(&self, k: u64) -> f64 {
        let Quorums { n, r, w } = self.quorums;
        let miss_probability =
            |contacted| f64::from(n.saturating_sub(w + contacted)) / f64::from(n - contacted);
        1.0 - libm::pow((0..r).map(miss_probability).product(), k as f64)
    }

    /// The published fractions of fresh reads, keyed by microseconds since the write.
    fn published_fresh(&self) -> &'static [(u64, f64)] {
        let Quorums { n, r, w } = self.quorums;
        match (self.latency.id, n, r, w) {
            ("lnkd-ssd", 3, 1, 1) => &[(0, 0.974), (1_850, 0.999)],
            ("lnkd-disk", 3, 1, 1) => &[(0, 0.439), (10_000, 0.925), (45_500, 0.999)],
            ("lnkd-disk", 3, 2, 1) => &[(13_600, 0.999)],
            ("lnkd-disk", 2, 1, 1) => &[(0, 0.575)],
            ("lnkd-disk", 10, 1, 1) => &[(0, 0.211)],
            _ => &[],
        }
    }

    /// The published 99.9th percentile read and write latencies.
    fn published_latencies(&self) -> [Cell; 2] {
        let Quorums { n, r, w } = self.quorums;
        let latencies = match (self.latency.id, n, r, w) {
            ("lnkd-ssd", 3, 1, 1) => [0.66, 0.66],
            ("lnkd-ssd", 3, 2, 2) => [1.62, 1.64],
            ("lnkd-disk", 3, 1, 1) => [0.66, 10.99],
            ("lnkd-disk", 3, 2, 2) => [1.64, 20.96],
            _ => return [Cell::Nothing; 2],
        };
        latencies.map(Cell::Number)
    }
}

fn milliseconds(microseconds: u64) -> f64 {
    microseconds as f64 / 1_000.0
}

fn fresh_fraction(samples: &[Option<Sample>]) -> f64 {
    mean(samples.iter().flatten().map(|sample| sample[IS_FRESH])).value
}

impl Plan for StalenessPlan {
    fn settings_error(&self, language: Language) -> Option<SettingError> {
        let Quorums { n, r, w } = self.quorums;
        let (setting, size) = [("r", r), ("w", w)].into_iter().find(|(_, size)| *size > n)?;
        let expected = Domain::Number(1..=n.into(), 1).describe(language);
        Some(SettingError { setting: setting.to_owned(), expected, found: size.to_string() })
    }

    fn trials(&self) -> Vec<u32> {
        vec![self.trials; self.cases.len()]
    }

    fn trial(&self, case: usize, index: u32) -> Option<Sample> {
        let mut store = Store::new(self.quorums, self.latency, u64::from(index) + 1)?;
        let mut sample = Sample::default();
        match *self.cases.get(case)? {
            Case::KStaleness(k) => {
                for _ in 0..k {
                    store.write(self.quorums.w)?;
                }
            }
            Case::TVisibility(time) => {
                sample[WRITE_TIME] = store.write(self.quorums.n)?.milliseconds;
                store.wait(milliseconds(time));
            }
        }
        let read = store.read()?;
        sample[IS_FRESH] = read.has_value.into();
        sample[READ_TIME] = read.milliseconds;
        Some(sample)
    }

    fn row(&self, case: usize, samples: &[Option<Sample>]) -> Row {
        let Some(case) = self.cases.get(case) else { return Row::new() };
        let Quorums { n, r, w } = self.quorums;
        let mut row = Row::from([n, r, w].map(|size| Cell::Count(size.into())));
        let fresh = Cell::Number(fresh_fraction(samples));
        let p999 = |metric_index: usize| {
            let times = samples.iter().map(|sample| sample.map(|sample| sample[metric_index]));
            Cell::from(Distribution::new(times).quantile(0.999))
        };
        match *case {
            Case::KStaleness(k) => {
                row.extend([Cell::Count(k), Cell::Number(self.formula(k)), fresh]);
                row.resize(PBS.columns.len(), Cell::Absent);
            }
            Case::TVisibility(time) => {
                let published = self
                    .published_fresh()
                    .iter()
                    .find(|(published_time, _)| *published_time == time);
                row.extend([Cell::Absent; 3]);
                row.extend([Cell::Word(self.latency.id), Cell::Number(milliseconds(time))]);
                row.extend([fresh, p999(READ_TIME), p999(WRITE_TIME)]);
                row.push(published.map(|(_, fraction)| *fraction).into());
                row.extend(self.published_latencies());
            }
        }
        row
    }

    fn charts(&self, samples: &[Vec<Option<Sample>>]) -> Vec<Chart> {
        let (mut by_versions, mut formula, mut by_time) = (Vec::new(), Vec::new(), Vec::new());
        for (case, samples) in self.cases.iter().zip(samples) {
            let fresh = (!samples.is_empty()).then(|| fresh_fraction(samples));
            match *case {
                Case::KStaleness(k) => {
                    formula.push((k as f64, self.formula(k)));
                    by_versions.extend(fresh.map(|fresh| (k as f64, fresh)));
                }
                Case::TVisibility(time) => {
                    by_time.extend(fresh.map(|fresh| (milliseconds(time), fresh)));
                }
            }
        }
        let published = self
            .published_fresh()
            .iter()
            .map(|&(micros, fraction)| (milliseconds(micros), fraction));
        let Quorums { n, r, w } = self.quorums;
        let name = text!("N = {n}, R = {r}, W = {w}");
        let series = |origin, stroke, mut points: Vec<(f64, f64)>| {
            points.sort_by(|one, other| one.0.total_cmp(&other.0));
            Series { name, origin, stroke, group: 0, points }
        };
        let axis = |label, bounds| Axis { label, unit: "", scale: Scale::Linear, bounds };
        vec![
            Chart {
                title: text!("Fresh reads vs. time (t-visibility)"),
                x_axis: axis(phrase!("Time after the write, t (ms)"), None),
                y_axis: axis(phrase!("Fraction of fresh reads"), Some((0.0, 1.0))),
                series: vec![
                    series(Origin::Measured, Stroke::Straight, by_time),
                    series(Origin::Published, Stroke::Dots, published.collect()),
                ],
            },
            Chart {
                title: text!("Staleness in versions (k-staleness)"),
                x_axis: axis(phrase!("Versions (k)"), None),
                y_axis: axis(phrase!("Fraction of reads within k versions"), Some((0.0, 1.0))),
                series: vec![
                    series(Origin::Formula, Stroke::Straight, formula),
                    series(Origin::Measured, Stroke::Dots, by_versions),
                ],
            },
        ]
    }
}

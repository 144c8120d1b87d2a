//! Convergence time of push, pull and push-pull anti-entropy (Demers et al. §1.3).
//!
//! A client writes one update to the first site. In each cycle, every site synchronizes with a
//! random peer. Both sites use their state from the start of the cycle. Times are measured in
//! cycles since the write. The mean arrival time excludes the first site.

use quorate_core::time::MILLISECOND;
use quorate_core::{
    AnyProtocol, Axis, Chart, Choice, Origin, Parameters, Phrase, Scale, Series, Stroke, phrase,
    text,
};
use quorate_simulator::{Network, Record, Run, Setup, Timestamp};

use crate::cluster::parameter_index;
use crate::epidemic::{choice, initial_update, metric};
use crate::results::recording;
use crate::statistics::mean;
use crate::{Cell, Column, Domain, Experiment, Plan, Row, Sample, Setting, Settings};

const PROTOCOL: &str = "anti-entropy";

/// The `anti-entropy` experiment.
pub(crate) static ANTI_ENTROPY: Experiment = Experiment {
    id: "anti-entropy",
    title: phrase!("Anti-entropy convergence time"),
    finding: phrase!(
        "Ten times as many sites need only a few more cycles, and push-pull needs the fewest."
    ),
    recording: recording!("anti-entropy"),
    description: phrase!(
        "In each cycle, every site (node) synchronizes with one random peer. Push spreads an \
         update quickly while few sites have it, pull is faster once most sites have it, and \
         push-pull is the fastest overall. A cluster ten times as large needs only a few more \
         cycles."
    ),
    source: "Demers et al., Xerox PARC CSL-89-1, \u{a7}1.3; Pittel 1987",
    settings: &[
        Setting {
            id: "mode",
            label: phrase!("Mode"),
            domain: Domain::Choice(
                &[
                    Choice { id: ALL_MODES, label: phrase!("All three") },
                    Choice { id: "push", label: phrase!("Push") },
                    Choice { id: "pull", label: phrase!("Pull" as experiment) },
                    Choice { id: "push-pull", label: phrase!("Push-pull") },
                ],
                0,
            ),
        },
        Setting {
            id: "sites",
            label: phrase!("Sites" as experiment),
            domain: Domain::Numbers(2..=SITES_MAX, &[10, 30, 100, 300, 1_000]),
        },
        Setting { id: "runs", label: phrase!("Runs"), domain: Domain::Number(1..=1_000_000, 100) },
    ],
    columns: &[
        Column::key("mode", phrase!("Mode")),
        Column::key("sites", phrase!("Sites" as experiment)),
        Column::key("runs", phrase!("Runs")),
        Column::measured("cycles_all", phrase!("Cycles to reach all sites"), 2),
        Column::measured("cycles_all_se", phrase!("Standard error of the cycle count"), 3),
        Column::measured("cycles_mean", phrase!("Mean cycles to reach a site"), 2),
        Column::formula("formula_cycles_all", phrase!("log2 n + ln n"), "cycles_all", 2),
    ],
    protocols: || vec![PROTOCOL],
    plan: |settings| Box::new(AntiEntropy::new(settings)),
};

/// The `mode` value that selects all three modes.
const ALL_MODES: &str = "all";
/// The exchange modes. Each tuple contains the experiment's setting value, the protocol's parameter
/// value and a label.
const MODES: [(&str, &str, &Phrase<0>); 3] = [
    ("push", "push", phrase!("Push")),
    ("pull", "pull", phrase!("Pull" as experiment)),
    ("push-pull", "pushpull", phrase!("Push-pull")),
];

/// The maximum number of sites.
const SITES_MAX: u64 = quorate_simulator::NODES_MAX as u64;

/// A run is aborted after this many cycles.
const CYCLES_MAX: u64 = 10_000;

/// Indices of the metrics in a sample.
const CYCLES_ALL: usize = 0;
const CYCLES_MEAN: usize = 1;

/// The experiment plan, with one case per mode and cluster size.
struct AntiEntropy {
    protocol: Option<&'static dyn AnyProtocol>,
    cases: Vec<(usize, u16)>,
    runs: u32,
}

impl AntiEntropy {
    fn new(settings: &Settings) -> Self {
        let selected_mode = settings.choice("mode");
        let modes = MODES.iter().enumerate();
        let modes =
            modes.filter(|(_, (id, ..))| selected_mode == ALL_MODES || selected_mode == *id);
        let sites = settings.numbers("sites").iter();
        let sites =
            sites.map(|sites| u16::try_from(*sites).unwrap_or(quorate_simulator::NODES_MAX));
        Self {
            protocol: quorate_catalog::find(PROTOCOL),
            cases: modes.flat_map(|(mode, _)| sites.clone().map(move |it| (mode, it))).collect(),
            runs: settings.count("runs"),
        }
    }

    fn setup(&self, case: usize, seed: u64) -> Option<Setup> {
        let (protocol, (mode, nodes)) = (self.protocol?, *self.cases.get(case)?);
        let meta = protocol.meta();
        let mut parameters = Parameters::defaults(meta);
        let (_, mode, _) = MODES.get(mode)?;
        for (id, value) in [("way", "entropy"), ("mode", mode), ("exchange", "everything")] {
            let index = parameter_index(meta, id);
            parameters.set(meta, index, choice(meta, index, value));
        }
        let setup = Setup::new(protocol, seed);
        let network = Network { delay: (1, 1), ..setup.network };
        Some(Setup { nodes, clients: 1, parameters, network, disk: (0, 0), workload: 0, ..setup })
    }
}

impl Plan for AntiEntropy {
    fn trials(&self) -> Vec<u32> {
        vec![self.runs; self.cases.len()]
    }

    fn trial(&self, case: usize, index: u32) -> Option<Sample> {
        measure(&self.setup(case, u64::from(index) + 1)?)
    }

    fn row(&self, case: usize, samples: &[Option<Sample>]) -> Row {
        let (mode, sites) = self.cases.get(case).copied().unwrap_or_default();
        let all = mean(metric_values(samples, CYCLES_ALL));
        let mode = MODES.get(mode).map_or("", |(id, ..)| id);
        vec![
            Cell::Word(mode),
            Cell::Count(sites.into()),
            Cell::Count(samples.len() as u64),
            Cell::Number(all.value),
            Cell::Number(all.standard_error),
            Cell::Number(mean(metric_values(samples, CYCLES_MEAN)).value),
            (mode == "push").then(|| expected_push_cycles(sites.into())).into(),
        ]
    }

    fn charts(&self, samples: &[Vec<Option<Sample>>]) -> Vec<Chart> {
        let mut series = Vec::new();
        for (group, (id, _, name)) in MODES.iter().enumerate() {
            let cases = self.cases.iter().zip(samples).filter(|((mode, _), _)| *mode == group);
            let mut cases: Vec<_> = cases.map(|((_, sites), samples)| (*sites, samples)).collect();
            cases.sort_by_key(|(sites, _)| *sites);
            let stroke = Stroke::Straight;
            if *id == "push" {
                let sizes = cases.iter().map(|(sites, _)| f64::from(*sites));
                let points = sizes.map(|sites| (sites, expected_push_cycles(sites))).collect();
                let (name, origin) = (text!("log2 n + ln n (push)"), Origin::Formula);
                series.push(Series { name, origin, stroke, group: MODES.len(), points });
            }
            let measured = cases.iter().filter(|(_, samples)| !samples.is_empty());
            let points = measured.map(|(sites, samples)| {
                (f64::from(*sites), mean(metric_values(samples, CYCLES_ALL)).value)
            });
            let (name, origin) = (name.text(), Origin::Measured);
            series.push(Series { name, origin, stroke, group, points: points.collect() });
        }
        let axis = |label, scale| Axis { label, unit: "", scale, bounds: None };
        vec![Chart {
            title: text!("Convergence time vs. cluster size"),
            x_axis: axis(phrase!("Sites" as experiment), Scale::Logarithmic),
            y_axis: axis(phrase!("Cycles to reach all sites"), Scale::Linear),
            series,
        }]
    }
}

fn metric_values(
    samples: &[Option<Sample>],
    metric: usize,
) -> impl Iterator<Item = f64> + Clone + '_ {
    samples.iter().flatten().filter_map(move |sample| sample.get(metric).copied())
}

/// The expected number of cycles for push to reach all sites, up to an additive constant (Pittel,
/// "On Spreading a Rumor", 1987).
fn expected_push_cycles(sites: f64) -> f64 {
    libm::log2(sites) + libm::log(sites)
}

/// Runs until the update has reached every site. Returns `None` if the run exceeds the cycle limit.
fn measure(setup: &Setup) -> Option<Sample> {
    let meta = setup.protocol.meta();
    let period = u64::from(setup.parameters.get(parameter_index(meta, "period"))) * MILLISECOND;
    let mut run = Run::new(setup, &[initial_update()]);
    let mut record = Record::default();
    for cycle in 1..CYCLES_MAX {
        run.run_until(Timestamp::at(cycle * period), u64::MAX, &mut record);
        if metric(run.world(), "lacking") == 0.0 {
            let [all, mean] = ["t_last", "t_ave"].map(|id| metric(run.world(), id));
            return Some([all, mean, 0.0, 0.0]);
        }
    }
    None
}

//! Rumor mongering: Tables 1 to 3 of Demers et al.
//!
//! A client writes one update to the first site, and the simulation runs until no site is
//! infective. The metrics come from the protocol itself; this module contains no gossip logic.
//!
//! Times are measured in cycles since the write, so the first peer receives the update in cycle 1.
//! The average delay and the last arrival time include only the sites that received the update from
//! a peer. The residue (the fraction of sites that never receive the update), the traffic and the
//! last arrival time match the paper. The average delays in Tables 1 and 2 do not match: we tried
//! several definitions, and none reproduces every row.

use quorate_core::time::MILLISECOND;
use quorate_core::{
    AnyProtocol, Axis, Chart, Choice, Origin, Parameters, Phrase, Scale, Series, Stroke, Text,
    phrase, text,
};
use quorate_simulator::{Network, Record, Run, Setup, Timestamp};

use crate::cluster::parameter_index;
use crate::epidemic::{choice, initial_update, metric};
use crate::results::recording;
use crate::statistics::{Mean, mean};
use crate::{Cell, Column, Domain, Experiment, Plan, Row, Sample, Setting, Settings};

const PROTOCOL: &str = "rumor";

static K: &Phrase<0> = phrase!("k (counter: stop at k; coin: stop with probability 1/k)");
static RESIDUE_LABEL: &Phrase<0> = phrase!("Residue (fraction of sites not reached)");

/// The `demers` experiment.
pub(crate) static DEMERS: Experiment = Experiment {
    id: "demers",
    title: phrase!("Rumor mongering"),
    finding: phrase!(
        "More traffic leaves exponentially fewer sites without the update, as in the paper: 17% \
         for k = 1, and about 0.1% for k = 5."
    ),
    recording: recording!("demers"),
    description: phrase!(
        "Each site (node) gossips an update until it has contacted too many sites that already \
         have it. The fraction of sites that never receive the update is the residue. The tables \
         in Demers et al. show the trade-off between traffic and residue. In push mode, the paper \
         reports a higher average delay than we measure. We tried several definitions of delay, \
         but none reproduces every published value."
    ),
    source: "Demers et al., Xerox PARC CSL-89-1, Tables 1 to 3",
    settings: &[
        Setting {
            id: "variant",
            label: phrase!("Variant"),
            domain: Domain::Choice(
                &[
                    Choice {
                        id: "push-feedback-counter",
                        label: phrase!("Push, feedback, counter (Table 1)"),
                    },
                    Choice { id: "push-feedback-coin", label: phrase!("Push, feedback, coin") },
                    Choice { id: "push-blind-counter", label: phrase!("Push, blind, counter") },
                    Choice { id: "push-blind-coin", label: phrase!("Push, blind, coin (Table 2)") },
                    Choice {
                        id: "pull-feedback-counter",
                        label: phrase!("Pull, feedback, counter (Table 3)"),
                    },
                    Choice { id: "pull-blind-counter", label: phrase!("Pull, blind, counter") },
                    Choice {
                        id: "push-pull-feedback-counter",
                        label: phrase!("Push-pull, feedback, counter"),
                    },
                    Choice {
                        id: "push-pull-minimization-counter",
                        label: phrase!("Push-pull, feedback, counter minimization"),
                    },
                ],
                0,
            ),
        },
        Setting { id: "k", label: K, domain: Domain::Range(1..=1_000, (1, 5)) },
        Setting {
            id: "sites",
            label: phrase!("Sites" as experiment),
            domain: Domain::Number(2..=quorate_simulator::NODES_MAX as u64, 1_000),
        },
        Setting { id: "runs", label: phrase!("Runs"), domain: Domain::Number(1..=1_000_000, 500) },
        Setting {
            id: "connection-limit",
            label: phrase!("Connection limit per site per cycle (0 = unlimited)"),
            domain: Domain::Number(0..=1_000, 0),
        },
        Setting {
            id: "hunt",
            label: phrase!("Retries after a rejected connection (hunt limit)"),
            domain: Domain::Number(0..=1_000, 0),
        },
    ],
    columns: &[
        Column::key("variant", phrase!("Variant")),
        Column::key("k", K),
        Column::key("sites", phrase!("Sites" as experiment)),
        Column::key("runs", phrase!("Runs")),
        Column::measured("residue", RESIDUE_LABEL, 6),
        Column::measured("residue_se", phrase!("Standard error of the residue"), 6),
        Column::measured("traffic", phrase!("Traffic (updates sent per site)"), 4),
        Column::measured("t_ave", phrase!("Average delay (cycles)"), 3),
        Column::measured("t_last", phrase!("Delay to the last site (cycles)"), 3),
        Column::measured("t_last_se", phrase!("Standard error of the delay to the last site"), 3),
        Column::published("published_residue", RESIDUE_LABEL, "residue", 6),
        Column::published(
            "published_traffic",
            phrase!("Traffic (updates sent per site)"),
            "traffic",
            2,
        ),
        Column::published("published_t_ave", phrase!("Average delay (cycles)"), "t_ave", 1),
        Column::published(
            "published_t_last",
            phrase!("Delay to the last site (cycles)"),
            "t_last",
            1,
        ),
    ],
    protocols: || vec![PROTOCOL],
    plan: |settings| Box::new(Demers::new(settings)),
};

/// The published or measured results for one value of k.
#[derive(Clone, Copy)]
struct TableRow {
    k: u64,
    residue: f64,
    traffic: f64,
    t_ave: f64,
    t_last: f64,
}

/// Table 1: push with feedback and a counter, on 1,000 sites.
const TABLE_1: [TableRow; 5] = [
    TableRow { k: 1, residue: 0.18, traffic: 1.7, t_ave: 11.0, t_last: 16.8 },
    TableRow { k: 2, residue: 0.037, traffic: 3.3, t_ave: 12.1, t_last: 16.9 },
    TableRow { k: 3, residue: 0.011, traffic: 4.5, t_ave: 12.5, t_last: 17.4 },
    TableRow { k: 4, residue: 0.0036, traffic: 5.6, t_ave: 12.7, t_last: 17.5 },
    TableRow { k: 5, residue: 0.0012, traffic: 6.7, t_ave: 12.8, t_last: 17.7 },
];

/// Table 2: blind push with a coin flip, on 1,000 sites.
const TABLE_2: [TableRow; 5] = [
    TableRow { k: 1, residue: 0.96, traffic: 0.04, t_ave: 19.0, t_last: 38.0 },
    TableRow { k: 2, residue: 0.20, traffic: 1.6, t_ave: 17.0, t_last: 33.0 },
    TableRow { k: 3, residue: 0.060, traffic: 2.8, t_ave: 15.0, t_last: 32.0 },
    TableRow { k: 4, residue: 0.021, traffic: 3.9, t_ave: 14.1, t_last: 32.0 },
    TableRow { k: 5, residue: 0.008, traffic: 4.9, t_ave: 13.8, t_last: 32.0 },
];

/// Table 3: pull with feedback and a counter, on 1,000 sites.
const TABLE_3: [TableRow; 3] = [
    TableRow { k: 1, residue: 3.1e-2, traffic: 2.70, t_ave: 9.97, t_last: 17.63 },
    TableRow { k: 2, residue: 5.8e-4, traffic: 4.49, t_ave: 10.07, t_last: 15.39 },
    TableRow { k: 3, residue: 4.0e-6, traffic: 6.09, t_ave: 10.08, t_last: 14.00 },
];

/// Indices of the metrics in a sample.
const RESIDUE: usize = 0;
const TRAFFIC: usize = 1;
const T_AVE: usize = 2;
const T_LAST: usize = 3;

/// The maximum number of cycles before a run is aborted.
const CYCLES_MAX: u64 = 100_000;

/// The experiment plan, with one case per value of k.
struct Demers {
    protocol: Option<&'static dyn AnyProtocol>,
    variant: &'static str,
    k: (u64, u64),
    sites: u16,
    runs: u32,
    connection_limit: u32,
    hunt_limit: u32,
}

impl Demers {
    fn new(settings: &Settings) -> Self {
        Self {
            protocol: quorate_catalog::find(PROTOCOL),
            variant: settings.choice("variant"),
            k: settings.inclusive_range("k"),
            sites: u16::try_from(settings.number("sites")).unwrap_or(quorate_simulator::NODES_MAX),
            runs: settings.count("runs"),
            connection_limit: settings.count("connection-limit"),
            hunt_limit: settings.count("hunt"),
        }
    }

    /// Returns the value of k for a case.
    const fn k_for_case(&self, case: usize) -> u64 {
        self.k.0.saturating_add(case as u64)
    }

    fn setup(&self, k: u64, seed: u64) -> Option<Setup> {
        let protocol = self.protocol?;
        let meta = protocol.meta();
        let mut parameters = Parameters::defaults(meta);
        let (mode, variant_suffix) =
            if let Some(variant_suffix) = self.variant.strip_prefix("push-pull-") {
                ("pushpull", variant_suffix)
            } else {
                self.variant.split_once('-').unwrap_or((self.variant, ""))
            };
        let (feedback, stop) = variant_suffix.split_once('-').unwrap_or((variant_suffix, ""));
        for (id, value) in [("mode", mode), ("feedback", feedback), ("stop", stop)] {
            let position = parameter_index(meta, id);
            parameters.set(meta, position, choice(meta, position, value));
        }
        let k = u32::try_from(k).unwrap_or(u32::MAX);
        for (id, value) in [("k", k), ("limit", self.connection_limit), ("hunt", self.hunt_limit)] {
            parameters.set(meta, parameter_index(meta, id), value);
        }
        let setup = Setup::new(protocol, seed);
        // With a connection limit, random delays determine which connection a site accepts. Without
        // a limit, the order of messages within a cycle is irrelevant. In both cases, all exchanges
        // finish well before the cycle ends.
        let max_delay = if self.connection_limit > 0 { 4 * MILLISECOND } else { 1 };
        let network = Network { delay: (1, max_delay), ..setup.network };
        let nodes = self.sites;
        Some(Setup { nodes, clients: 1, parameters, network, disk: (0, 0), workload: 0, ..setup })
    }

    /// Returns the published results for `k`, if the settings match those in the paper.
    fn published(&self, k: u64) -> Option<&'static TableRow> {
        let table: &[TableRow] = match self.variant {
            "push-feedback-counter" => &TABLE_1,
            "push-blind-coin" => &TABLE_2,
            "pull-feedback-counter" => &TABLE_3,
            _ => return None,
        };
        let matches_paper = self.sites == 1_000 && self.connection_limit == 0;
        table.iter().find(|row| matches_paper && row.k == k)
    }
}

impl Plan for Demers {
    fn trials(&self) -> Vec<u32> {
        (self.k.0..=self.k.1).map(|_| self.runs).collect()
    }

    fn trial(&self, case: usize, index: u32) -> Option<Sample> {
        measure(&self.setup(self.k_for_case(case), u64::from(index) + 1)?)
    }

    fn row(&self, case: usize, samples: &[Option<Sample>]) -> Row {
        let k = self.k_for_case(case);
        let [residue, traffic, t_ave, t_last] =
            [RESIDUE, TRAFFIC, T_AVE, T_LAST].map(|metric_index| mean_of(samples, metric_index));
        let mut row = vec![
            Cell::Word(self.variant),
            Cell::Count(k),
            Cell::Count(self.sites.into()),
            Cell::Count(samples.len() as u64),
            Cell::Number(residue.value),
            Cell::Number(residue.standard_error),
            Cell::Number(traffic.value),
            Cell::Number(t_ave.value),
            Cell::Number(t_last.value),
            Cell::Number(t_last.standard_error),
        ];
        let paper = self.published(k);
        row.push(paper.map(|paper| paper.residue).into());
        row.push(paper.map(|paper| paper.traffic).into());
        row.push(paper.map(|paper| paper.t_ave).into());
        row.push(paper.map(|paper| paper.t_last).into());
        row
    }

    fn charts(&self, samples: &[Vec<Option<Sample>>]) -> Vec<Chart> {
        // A case has no samples until its first run ends.
        let cases = samples.iter().enumerate().filter(|(_, samples)| !samples.is_empty());
        let measured: Vec<_> =
            cases.map(|(case, samples)| measured_row(self.k_for_case(case), samples)).collect();
        let published = (self.k.0..=self.k.1).filter_map(|k| self.published(k));
        let published: Vec<_> = published.copied().collect();

        let k_range = text!("k = {min} to {max}", min = self.k.0, max = self.k.1);
        vec![residue_chart(k_range, &measured, &published), delay_chart(&measured, &published)]
    }
}

const fn axis(label: &'static Phrase<0>, unit: &'static str, scale: Scale) -> Axis {
    Axis { label, unit, scale, bounds: None }
}

/// The means of the samples for one value of `k`, in the form of the paper's tables.
fn measured_row(k: u64, samples: &[Option<Sample>]) -> TableRow {
    let mean = |metric| mean_of(samples, metric).value;
    TableRow {
        k,
        residue: mean(RESIDUE),
        traffic: mean(TRAFFIC),
        t_ave: mean(T_AVE),
        t_last: mean(T_LAST),
    }
}

/// Plots the residue against the traffic, with the curve that the formula predicts.
fn residue_chart(name: Text, measured: &[TableRow], published: &[TableRow]) -> Chart {
    const CURVE_STEPS: u32 = 60;
    let traffic_max = measured.iter().map(|row| row.traffic).fold(1.0, f64::max);
    let curve = (0..=CURVE_STEPS).map(|step| {
        let traffic = traffic_max * f64::from(step) / f64::from(CURVE_STEPS);
        (traffic, libm::exp(-traffic))
    });
    let formula = Series {
        name: text!("exp(-traffic)"),
        origin: Origin::Formula,
        stroke: Stroke::Straight,
        group: 1,
        points: curve.collect(),
    };

    let dots = |origin, rows: &[TableRow]| {
        let points = rows.iter().map(|row| (row.traffic, row.residue)).collect();
        Series { name, origin, stroke: Stroke::Dots, group: 0, points }
    };
    Chart {
        title: text!("Residue vs. traffic"),
        x_axis: axis(phrase!("Traffic (updates sent per site)"), "", Scale::Linear),
        y_axis: axis(RESIDUE_LABEL, "", Scale::Logarithmic),
        series: vec![formula, dots(Origin::Measured, measured), dots(Origin::Published, published)],
    }
}

/// Plots each delay against k, as a line for the measurements and as dots for the paper's values.
fn delay_chart(measured: &[TableRow], published: &[TableRow]) -> Chart {
    let compare = |name: Text, group, delay: fn(&TableRow) -> f64| {
        let series = |origin, stroke, rows: &[TableRow]| {
            let points = rows.iter().map(|row| (row.k as f64, delay(row))).collect();
            Series { name, origin, stroke, group, points }
        };
        [
            series(Origin::Measured, Stroke::Straight, measured),
            series(Origin::Published, Stroke::Dots, published),
        ]
    };
    let last = compare(text!("Last site"), 0, |row| row.t_last);
    let average = compare(text!("Average site"), 1, |row| row.t_ave);
    Chart {
        title: text!("Propagation delay vs. k"),
        x_axis: axis(phrase!("Stopping parameter k"), "", Scale::Linear),
        y_axis: axis(phrase!("Cycles"), "", Scale::Linear),
        series: [last, average].concat(),
    }
}

fn mean_of(samples: &[Option<Sample>], metric: usize) -> Mean {
    mean(samples.iter().flatten().filter_map(|sample| sample.get(metric).copied()))
}

/// Runs until no site is spreading the update. Returns `None` if the run exceeds the cycle limit.
fn measure(setup: &Setup) -> Option<Sample> {
    let meta = setup.protocol.meta();
    let period = u64::from(setup.parameters.get(parameter_index(meta, "period"))) * MILLISECOND;
    let mut run = Run::new(setup, &[initial_update()]);
    let mut record = Record::default();
    // In pull mode, sites poll forever and the simulation never becomes idle, so stop as soon as no
    // site is infective.
    for cycle in 1..CYCLES_MAX {
        run.run_until(Timestamp::at(cycle * period), u64::MAX, &mut record);
        if metric(run.world(), "infective") == 0.0 {
            return Some(
                ["residue", "traffic", "t_ave", "t_last"].map(|id| metric(run.world(), id)),
            );
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use quorate_core::Language;

    use super::*;
    use crate::ExperimentRun;

    /// Creates a run of the experiment with the given settings.
    fn new_run(settings: &[(&str, &str)]) -> ExperimentRun {
        let mut run_settings = DEMERS.defaults();
        for (id, text) in settings {
            run_settings.set(id, text, Language::English).expect("valid setting");
        }
        ExperimentRun::new(&DEMERS, run_settings)
    }

    fn row(variant: &str, k: u64, sites: u16, runs: u32, connection_limit: u32) -> ResultRow {
        let [k, sites, runs, limit] =
            [k, sites.into(), runs.into(), connection_limit.into()].map(|it: u64| it.to_string());
        let settings = [
            ("variant", variant),
            ("k", &k),
            ("sites", &sites),
            ("runs", &runs),
            ("connection-limit", &limit),
        ];
        let mut run = new_run(&settings);
        assert!(run.advance(u64::MAX).is_complete());
        ResultRow(run.row(0).expect("the case has samples"))
    }

    #[derive(Debug)]
    struct ResultRow(Row);

    impl ResultRow {
        fn get(&self, id: &str) -> f64 {
            let index = DEMERS.columns.iter().position(|column| column.id == id);
            match index.and_then(|index| self.0.get(index)) {
                Some(Cell::Number(number)) => *number,
                other => panic!("{id} is {other:?}"),
            }
        }

        fn is_near(&self, id: &str, max: f64) -> bool {
            (self.get(id) - self.get(&format!("published_{id}"))).abs() < max
        }
    }

    /// Demers et al., Table 1: push with feedback and a counter, on 1,000 sites.
    #[test]
    fn table_1_is_reproduced() {
        let result = row("push-feedback-counter", 1, 1_000, 60, 0);
        assert!(result.is_near("residue", 0.04 * 0.18 + 3.0 * result.get("residue_se")));
        assert!(result.is_near("traffic", 0.08), "{result:?}");
        assert!(result.is_near("t_last", 0.1 + 3.0 * result.get("t_last_se")), "{result:?}");
    }

    /// Checks all published values except the average delays in Tables 1 and 2.
    #[test]
    #[ignore = "takes a minute"]
    fn the_three_tables_are_reproduced() {
        for k in 1..=5 {
            let result = row("push-feedback-counter", k, 1_000, 500, 0);
            println!("{result:?}");
            let residue = result.get("published_residue");
            assert!(result.is_near("residue", 0.04 * residue + 3.0 * result.get("residue_se")));
            assert!(result.is_near("traffic", 0.05));
            assert!(result.is_near("t_last", 0.1 + 2.0 * result.get("t_last_se")));
        }
        for (variant, max) in [("push-blind-coin", 5), ("pull-feedback-counter", 3)] {
            for k in 1..=max {
                let result = row(variant, k, 1_000, 500, 0);
                // Table 2 rounds the residue to three decimals and delays to whole cycles.
                let rounding = 0.001 + 0.06 * result.get("published_residue");
                assert!(result.is_near("residue", rounding + 3.0 * result.get("residue_se")));
                assert!(result.is_near("traffic", 0.1), "{result:?}");
                assert!(
                    result.is_near("t_last", 0.5 + 3.0 * result.get("t_last_se")),
                    "{result:?}"
                );
            }
        }
    }

    /// Demers et al., Table 3: pull with feedback and a counter, on 1,000 sites.
    #[test]
    fn table_3_is_reproduced() {
        let result = row("pull-feedback-counter", 1, 1_000, 40, 0);
        assert!(result.is_near("residue", 0.04 * 0.031 + 3.0 * result.get("residue_se")));
        assert!(result.is_near("traffic", 0.08), "{result:?}");
        assert!(result.is_near("t_ave", 0.5), "{result:?}");
    }

    /// Demers et al. §1.4: counter minimization yields the smallest residue. The test uses k = 2,
    /// because with k = 1 all counters are equal.
    #[test]
    fn minimization_reduces_residue() {
        let residue = |variant| row(variant, 2, 300, 300, 0).get("residue");
        let minimized = residue("push-pull-minimization-counter");
        assert!(minimized < residue("push-pull-feedback-counter") * 0.5);
    }

    /// Demers et al. §1.4: with push, a connection limit lowers the residue for the same traffic.
    /// With pull, it raises the residue.
    #[test]
    fn connection_limit_helps_push_and_hurts_pull() {
        let push = |limit| row("push-feedback-counter", 3, 300, 30, limit);
        let (unlimited, limited) = (push(0), push(1));
        assert!(limited.get("residue") < unlimited.get("residue") * 0.7);
        assert!(limited.get("traffic") < unlimited.get("traffic"));
        let pull = |limit| row("pull-feedback-counter", 1, 400, 20, limit).get("residue");
        assert!(pull(1) > pull(0));
    }

    /// Each `variant` value maps to a distinct protocol configuration.
    #[test]
    fn variants_have_distinct_setups() {
        let Domain::Choice(choices, _) = &DEMERS.settings[0].domain else {
            panic!("expected a choice")
        };
        let mut setups = Vec::new();
        for choice in *choices {
            let mut settings = DEMERS.defaults();
            settings.set("variant", choice.id, Language::English).expect("valid variant");
            let setup = Demers::new(&settings).setup(1, 1).expect("protocol exists");
            assert!(!setups.contains(&setup), "{}", choice.id);
            setups.push(setup);
        }
    }
}

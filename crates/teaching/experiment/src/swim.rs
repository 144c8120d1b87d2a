//! Message load, detection time and false positives in SWIM (Das, Gupta and Motivala, DSN 2002, §3
//! and §5).
//!
//! On average, each member sends one ping and one ack per protocol period `T'`, so without packet
//! loss its load is two messages per period at any cluster size. The expected time until a crashed
//! member is first pinged is `T'`. The probe fails at the end of that period, and the suspicion
//! timeout starts. (The paper derives `e / (e - 1)` periods instead, because it counts whole
//! periods up to and including the period of the first probe.)
//!
//! If each message arrives with probability `r`, a probe of a healthy member fails with probability
//! `(1 - r^2) (1 - r^4)^k`, because the direct round trip and all k indirect probes must fail.

use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{
    Axis, Chart, DeliveredContent, NodeId, Origin, Parameters, Phrase, Ratio, Scale, Series,
    Stroke, Subject, Text, Tick, phrase, text,
};
use quorate_simulator::{Action, Detail, Event, Group, Network, Record, Run, Setup, Timestamp};

use crate::cluster::parameter_index;
use crate::results::recording;
use crate::statistics::{Mean, mean};
use crate::{Cell, Column, Domain, Experiment, Plan, Row, Sample, Setting, Settings};

const PROTOCOL: &str = "swim";

/// The protocol period and the direct ping timeout, with typical LAN values.
const PERIOD: Tick = SECOND;
const TIMEOUT: Tick = SECOND / 2;
/// The message delay.
const DELAY: Tick = MILLISECOND / 2;
/// The maximum number of members used for indirect probes.
const INDIRECT_PROBES: u16 = 3;
/// The suspicion multiplier. The suspicion timeout is `SUSPICION_MULTIPLIER * log10(n)` periods in
/// a cluster of `n` members.
const SUSPICION_MULTIPLIER: u32 = 4;

/// Builds a cluster in which every member starts with the full membership list, and updates spread
/// only by piggybacking.
fn setup(nodes: u16, loss: u64, seed: u64, settings: &[(&str, u32)]) -> Option<Setup> {
    let protocol = quorate_catalog::find(PROTOCOL)?;
    let meta = protocol.meta();
    let mut parameters = Parameters::defaults(meta);
    let milliseconds = |duration: Tick| (duration / MILLISECOND) as u32;
    let defaults = [
        ("period", milliseconds(PERIOD)),
        ("timeout", milliseconds(TIMEOUT)),
        ("helpers", INDIRECT_PROBES.into()),
        ("suspicion", SUSPICION_MULTIPLIER),
        ("pushpull", 0),
        ("seeds", 0),
    ];
    for (id, value) in defaults.iter().chain(settings) {
        parameters.set(meta, parameter_index(meta, id), *value);
    }
    let setup = Setup::new(protocol, seed);
    let network = Network { delay: (DELAY, DELAY), loss: Ratio::percent(loss), ..setup.network };
    Some(Setup { nodes, clients: 0, workload: 0, parameters, network, ..setup })
}

/// Returns the probability that a message is delivered.
fn delivery_probability(loss: u64) -> f64 {
    1.0 - loss as f64 / 100.0
}

const fn axis(label: &'static Phrase<0>, scale: Scale) -> Axis {
    Axis { label, unit: "", scale, bounds: None }
}

fn mean_of(samples: &[Option<Sample>], metric_index: usize) -> Mean {
    mean(samples.iter().flatten().filter_map(|sample| sample.get(metric_index).copied()))
}

// ---- Load and detection time

/// The `swim` experiment.
pub(crate) static SWIM: Experiment = Experiment {
    id: "swim",
    title: phrase!("SWIM message load and detection time"),
    finding: phrase!(
        "Ten times as many members leave the load on each member unchanged, and raise the \
         detection time only from about 6 s to 10 s."
    ),
    recording: recording!("swim"),
    description: phrase!(
        "On average, each member sends one ping and one ack per second, so its load is two \
         messages per second at any cluster size. A crashed member is suspected within a second or \
         two. The rest of the detection time is the suspicion timeout, which gives a healthy \
         member time to refute a false suspicion."
    ),
    source: "Das, Gupta, Motivala: SWIM, DSN 2002, sections 3.1 and 5",
    settings: &[
        Setting {
            id: "nodes",
            label: phrase!("Members" as experiment),
            domain: Domain::Numbers(3..=1_024, &[10, 100]),
        },
        Setting {
            id: "loss",
            label: phrase!("Packet loss (%)"),
            domain: Domain::Numbers(0..=50, &[0, 5]),
        },
        Setting { id: "trials", label: phrase!("Trials"), domain: Domain::Number(1..=10_000, 10) },
    ],
    columns: &[
        Column::key("nodes", phrase!("Members" as experiment)),
        Column::key("loss", phrase!("Packet loss (%)")),
        Column::key("trials", phrase!("Trials")),
        Column::measured(
            "messages_per_member_per_second",
            phrase!("Messages per member per second"),
            3,
        ),
        Column::measured("first_detection_s", phrase!("Time to first failure declaration (s)"), 2),
        Column::measured("all_detection_s", phrase!("Time until all members are notified (s)"), 2),
        Column::measured("false_dead", phrase!("False positives (summed over all observers)"), 2),
        Column::formula(
            "formula_load",
            phrase!("Messages per member per second"),
            "messages_per_member_per_second",
            3,
        ),
        Column::formula(
            "formula_first_s",
            phrase!("Time to first failure declaration (s)"),
            "first_detection_s",
            2,
        ),
    ],
    protocols: || vec![PROTOCOL],
    plan: |settings| Box::new(CrashDetectionPlan::new(settings)),
};

/// Indices of the metrics in a sample.
const LOAD: usize = 0;
const FIRST_DETECTION_TIME: usize = 1;
const FULL_DISSEMINATION_TIME: usize = 2;
const FALSE_DEAD: usize = 3;

/// The warm-up time, and the window in which messages are counted.
const WARMUP: Tick = 5 * SECOND;
const MEASUREMENT_WINDOW: Tick = 20 * SECOND;
/// A trial is aborted unless every member has learned of the crash within this time.
const DETECTION_TIME_MAX: Tick = 600 * SECOND;

/// One table row.
#[derive(Clone, Copy)]
struct Case {
    nodes: u16,
    /// The loss rate in percent.
    loss: u64,
}

impl Case {
    /// The expected number of messages per member per second: one ping and its ack, plus up to four
    /// messages per indirect probe if the direct probe fails. An intermediary that receives no ack
    /// sends a nack.
    fn load(self) -> f64 {
        let r = delivery_probability(self.loss);
        let helpers = f64::from(INDIRECT_PROBES.min(self.nodes.saturating_sub(2)));
        let messages_per_helper = 1.0 + r + r * r + r * r * r + r * (1.0 - r * r);
        1.0 + r + (1.0 - r * r) * helpers * messages_per_helper
    }

    /// The expected time in seconds until the crashed member is first declared dead. This time has
    /// three parts: the wait for the first ping, the rest of that protocol period, and the
    /// suspicion timeout. The formula assumes that other members have confirmed the suspicion,
    /// which shortens that timeout.
    fn first_detection(self) -> f64 {
        let nodes = f64::from(self.nodes);
        let suspicion = f64::from(SUSPICION_MULTIPLIER) * libm::log10(nodes).max(1.0);
        (nodes - 1.0) / nodes + 1.0 + suspicion
    }
}

/// The experiment plan, with one case per cluster size and loss rate.
struct CrashDetectionPlan {
    cases: Vec<Case>,
    trials: u32,
}

impl CrashDetectionPlan {
    fn new(settings: &Settings) -> Self {
        let sizes = settings.numbers("nodes").iter().filter_map(|it| u16::try_from(*it).ok());
        let losses = || settings.numbers("loss").iter();
        let cases = sizes.flat_map(|nodes| losses().map(move |loss| Case { nodes, loss: *loss }));
        Self { cases: cases.collect(), trials: settings.count("trials") }
    }

    /// Plots one metric against the loss rate, with a series for each cluster size.
    fn chart(
        &self,
        title: &'static Phrase<0>,
        metric: usize,
        formula: fn(Case) -> Option<f64>,
        samples: &[Vec<Option<Sample>>],
    ) -> Chart {
        let mut sizes: Vec<u16> = self.cases.iter().map(|case| case.nodes).collect();
        sizes.dedup();
        let series = sizes.into_iter().enumerate().flat_map(|(group, nodes)| {
            let name = text!("{count} member" | "{count} members", count = nodes);
            let cases = || self.cases.iter().zip(samples).filter(|(case, _)| case.nodes == nodes);
            let predicted =
                cases().filter_map(|(case, _)| Some((case.loss as f64, formula(*case)?)));
            let measured = cases().filter(|(_, samples)| samples.iter().any(Option::is_some));
            let measured =
                measured.map(|(case, samples)| (case.loss as f64, mean_of(samples, metric).value));
            [
                series(name, Origin::Formula, Stroke::Straight, group, predicted.collect()),
                series(name, Origin::Measured, Stroke::Dots, group, measured.collect()),
            ]
        });
        Chart {
            title: title.text(),
            x_axis: axis(phrase!("Packet loss (%)"), Scale::Linear),
            y_axis: axis(title, Scale::Linear),
            series: series.collect(),
        }
    }
}

const fn series(
    name: Text,
    origin: Origin,
    stroke: Stroke,
    group: usize,
    points: Vec<(f64, f64)>,
) -> Series {
    Series { name, origin, stroke, group, points }
}

impl Plan for CrashDetectionPlan {
    fn trials(&self) -> Vec<u32> {
        self.cases.iter().map(|_| self.trials).collect()
    }

    /// Measures the steady-state load, then crashes the first member.
    fn trial(&self, case: usize, index: u32) -> Option<Sample> {
        let Case { nodes, loss } = *self.cases.get(case)?;
        let setup = setup(nodes, loss, u64::from(index) + 1, &[])?;
        let mut run = Run::unchecked(&setup, &[]);
        run.run_until(Timestamp::at(WARMUP), u64::MAX, &mut Record::default());
        let mut record = Record::new(Detail::Steps);
        let mut stats = DetectionStats::new(nodes);
        let crash = WARMUP + MEASUREMENT_WINDOW;
        while run.has_work_before(Timestamp::at(crash)) && run.step(&mut record) {
            record.events.drain(..).for_each(|event| stats.observe(&event));
        }
        let load =
            stats.sent_count as f64 / f64::from(nodes) / (MEASUREMENT_WINDOW / SECOND) as f64;
        run.run_until(Timestamp::at(crash), u64::MAX, &mut record);
        run.apply_action(Action::Crash(Group::one(CRASHED_MEMBER)), &mut record);
        let end = Timestamp::at(crash + DETECTION_TIME_MAX);
        while stats.notified_count < usize::from(nodes) - 1 {
            if !run.has_work_before(end) || !run.step(&mut record) {
                return None;
            }
            record.events.drain(..).for_each(|event| stats.observe(&event));
        }
        let seconds = |at: Tick| at.saturating_sub(crash) as f64 / SECOND as f64;
        let false_dead = stats.false_positives as f64;
        Some([
            load,
            seconds(stats.first_detection.unwrap_or(crash)),
            seconds(stats.last_detection),
            false_dead,
        ])
    }

    fn row(&self, case: usize, samples: &[Option<Sample>]) -> Row {
        let Some(case) = self.cases.get(case) else { return Row::new() };
        let measured = |metric_index| Cell::from(Some(mean_of(samples, metric_index).value));
        vec![
            Cell::Count(case.nodes.into()),
            Cell::Count(case.loss),
            Cell::Count(samples.len() as u64),
            measured(LOAD),
            measured(FIRST_DETECTION_TIME),
            measured(FULL_DISSEMINATION_TIME),
            measured(FALSE_DEAD),
            Cell::Number(case.load()),
            Cell::Number(case.first_detection()),
        ]
    }

    fn bar_charts(&self, samples: &[Vec<Option<Sample>>]) -> Vec<Chart> {
        let load = phrase!("Messages per member per second");
        let first = phrase!("Time to first failure declaration (s)");
        let all = phrase!("Time until all members are notified (s)");
        vec![
            self.chart(load, LOAD, |case| Some(case.load()), samples),
            self.chart(first, FIRST_DETECTION_TIME, |case| Some(case.first_detection()), samples),
            self.chart(all, FULL_DISSEMINATION_TIME, |_| None, samples),
        ]
    }
}

/// The member that crashes.
const CRASHED_MEMBER: NodeId = NodeId::new(0);

/// The message and detection statistics of one run.
struct DetectionStats {
    sent_count: u64,
    /// Whether each member has declared the crashed member dead. `notified_count` is the number of
    /// true entries.
    notified: Vec<bool>,
    notified_count: usize,
    /// The times at which the first and last members declared the crashed member dead.
    first_detection: Option<Tick>,
    last_detection: Tick,
    /// The number of times that a healthy member was declared dead.
    false_positives: u64,
    /// The index of the `dead` notification in the protocol's metadata.
    dead_notice_kind: Option<usize>,
}

impl DetectionStats {
    fn new(nodes: u16) -> Self {
        let notices = quorate_catalog::find(PROTOCOL).map(|protocol| protocol.meta().notices);
        let dead_notice_kind =
            notices.and_then(|all| all.iter().position(|notice| notice.id == "dead"));
        let notified = vec![false; nodes.into()];
        Self {
            sent_count: 0,
            notified,
            notified_count: 0,
            first_detection: None,
            last_detection: 0,
            false_positives: 0,
            dead_notice_kind,
        }
    }

    fn observe(&mut self, event: &Event) {
        self.sent_count += event.sent.len() as u64;
        for delivery in &event.delivered {
            let DeliveredContent::Notice { kind, subject: Subject::Node(member) } =
                delivery.content
            else {
                continue;
            };
            if Some(usize::from(kind)) != self.dead_notice_kind {
                continue;
            }
            if member != CRASHED_MEMBER {
                self.false_positives += 1;
            } else if let Some(notified) =
                event.location.and_then(|it| self.notified.get_mut(it.index()))
            {
                self.notified_count += usize::from(!std::mem::replace(notified, true));
                self.first_detection = self.first_detection.or(Some(event.timestamp.tick));
                self.last_detection = event.timestamp.tick;
            }
        }
    }
}

// ---- False positives

/// The `swim-probes` experiment.
pub(crate) static SWIM_PROBES: Experiment = Experiment {
    id: "swim-probes",
    title: phrase!("SWIM indirect probes and false positives"),
    finding: phrase!(
        "Each indirect probe cuts false suspicions by a constant factor, which is about five at \
         5% packet loss."
    ),
    recording: recording!("swim-probes"),
    description: phrase!(
        "On a lossy network, a ping to a healthy member often goes unacknowledged. Each additional \
         indirect probe reduces the probability of a false suspicion by a constant factor. This \
         experiment compares the measured rate with the formula in the SWIM paper."
    ),
    source: "Das, Gupta, Motivala: SWIM, DSN 2002, section 3.1",
    settings: &[
        Setting {
            id: "loss",
            label: phrase!("Packet loss (%)"),
            domain: Domain::Numbers(0..=50, &[5, 10, 20]),
        },
        Setting {
            id: "helpers",
            label: phrase!("Indirect probes (k)" as experiment),
            domain: Domain::Range(0..=10, (0, 3)),
        },
        Setting { id: "trials", label: phrase!("Trials"), domain: Domain::Number(1..=10_000, 10) },
    ],
    columns: &[
        Column::key("loss", phrase!("Packet loss (%)")),
        Column::key("helpers", phrase!("Indirect probes (k)" as experiment)),
        Column::key("trials", phrase!("Trials")),
        Column::measured("measured", phrase!("Probe failure rate"), 5),
        Column::measured("measured_se", phrase!("Standard error of the probe failure rate"), 5),
        Column::formula("formula", phrase!("Probe failure rate"), "measured", 5),
    ],
    protocols: || vec![PROTOCOL],
    plan: |settings| Box::new(IndirectProbePlan::new(settings)),
};

/// The cluster size and the duration of one trial.
const PROBE_CLUSTER_SIZE: u16 = 16;
const PROBE_DURATION: Tick = 250 * SECOND;

/// The experiment plan, with one case per loss rate and number of indirect probes.
struct IndirectProbePlan {
    /// The loss rate in percent and the number of indirect probes.
    cases: Vec<(u64, u64)>,
    trials: u32,
}

impl IndirectProbePlan {
    fn new(settings: &Settings) -> Self {
        let (min, max) = settings.inclusive_range("helpers");
        let losses = settings.numbers("loss").iter();
        let cases = losses.flat_map(|loss| (min..=max).map(move |helpers| (*loss, helpers)));
        Self { cases: cases.collect(), trials: settings.count("trials") }
    }
}

/// Returns the probability that a probe of a healthy member fails.
fn probe_failure_probability(loss: u64, helpers: u64) -> f64 {
    let r = delivery_probability(loss);
    (0..helpers).fold(1.0 - r * r, |missed, _| missed * (1.0 - r * r * r * r))
}

impl Plan for IndirectProbePlan {
    fn trials(&self) -> Vec<u32> {
        self.cases.iter().map(|_| self.trials).collect()
    }

    /// Runs a trial with a long suspicion timeout, so that every suspicion is refuted and no member
    /// is declared dead.
    fn trial(&self, case: usize, index: u32) -> Option<Sample> {
        let (loss, helpers) = *self.cases.get(case)?;
        let settings = [("helpers", helpers as u32), ("lifeguard", 0), ("suspicion", 20)];
        let setup = setup(PROBE_CLUSTER_SIZE, loss, u64::from(index) + 1, &settings)?;
        let mut run = Run::new(&setup, &[]);
        run.run_until(Timestamp::at(PROBE_DURATION), u64::MAX, &mut Record::default());
        let metrics = setup.protocol.meta().metrics.iter();
        let failed = metrics.zip(run.world().measure()).find(|(metric, _)| metric.id == "failed");
        let Ratio { numerator, denominator } = failed?.1;
        Some([numerator as f64 / denominator.max(1) as f64, 0.0, 0.0, 0.0])
    }

    fn row(&self, case: usize, samples: &[Option<Sample>]) -> Row {
        let Some(case) = self.cases.get(case) else { return Row::new() };
        let Mean { value, standard_error } = mean_of(samples, 0);
        vec![
            Cell::Count(case.0),
            Cell::Count(case.1),
            Cell::Count(samples.len() as u64),
            Cell::Number(value),
            Cell::Number(standard_error),
            Cell::Number(probe_failure_probability(case.0, case.1)),
        ]
    }

    fn charts(&self, samples: &[Vec<Option<Sample>>]) -> Vec<Chart> {
        let mut losses: Vec<u64> = self.cases.iter().map(|(loss, _)| *loss).collect();
        losses.dedup();
        let curves = losses.iter().enumerate().flat_map(|(group, loss)| {
            let name = text!("{percent}% loss", percent = *loss);
            let cases =
                || self.cases.iter().zip(samples).filter(|((case_loss, _), _)| case_loss == loss);
            // Zero cannot be plotted on a logarithmic axis.
            let above_zero = |(_, rate): &(f64, f64)| *rate > 0.0;
            let formula = cases().map(|(&(loss, helpers), _)| {
                (helpers as f64, probe_failure_probability(loss, helpers))
            });
            let measured = cases().filter(|(_, samples)| !samples.is_empty());
            let measured =
                measured.map(|(case, samples)| (case.1 as f64, mean_of(samples, 0).value));
            let formula = formula.filter(above_zero).collect();
            let measured = measured.filter(above_zero).collect();
            [
                series(name, Origin::Formula, Stroke::Straight, group, formula),
                series(name, Origin::Measured, Stroke::Dots, group, measured),
            ]
        });
        vec![Chart {
            title: text!("Probe failure rate vs. indirect probes"),
            x_axis: axis(phrase!("Indirect probes (k)" as experiment), Scale::Linear),
            y_axis: axis(phrase!("Probe failure rate"), Scale::Logarithmic),
            series: curves.collect(),
        }]
    }
}

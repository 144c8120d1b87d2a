//! Detection time, mistake rate and mistake duration of failure detectors, as defined by Chen,
//! Toueg and Aguilera (IEEE Transactions on Computers, 2002).
//!
//! Two nodes exchange heartbeats at interval Δ over a lossy network. A detector with timeout T
//! makes a mistake (a false suspicion) when all heartbeats due within T are lost. The mistake ends
//! when the next heartbeat arrives. In this model, all three metrics have closed forms
//! ([`TimeoutModel`]).
//!
//! The detectors differ only in how they choose T. Two of them use a fixed or a random value. The
//! quorum detector adds the duration of a probe to a fixed timeout. The φ accrual detector
//! continually derives T from past heartbeat intervals, so the model predicts only its mean
//! timeout.

use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{
    Axis, Chart, NodeId, Origin, Parameters, Phrase, Ratio, Scale, Series, Stroke, Tick, phrase,
};
use quorate_simulator::{Action, Group, Network, Record, Run, Setup, Timestamp};

use crate::cluster::parameter_index;
use crate::epidemic::{choice, metric};
use crate::results::recording;
use crate::statistics::mean;
use crate::{Cell, Column, Domain, Experiment, Plan, Row, Sample, Setting, Settings};

const PROTOCOL: &str = "detectors";

/// The `detectors` experiment.
pub(crate) static DETECTORS: Experiment = Experiment {
    id: "detectors",
    title: phrase!("Failure detector speed and accuracy"),
    finding: phrase!(
        "From 10% to 30% packet loss, a fixed timeout stays fast but makes far more mistakes, \
         while the phi accrual detector slows down and makes no more than before."
    ),
    recording: recording!("detectors"),
    description: phrase!(
        "Two nodes exchange ten heartbeats per second over a lossy network. A fixed timeout does \
         not adapt to the network, so its false positive rate rises with packet loss. The phi \
         accrual detector adapts to the observed heartbeat intervals: it detects crashes faster on \
         a reliable network, and waits longer on a lossy one."
    ),
    source: "Chen, Toueg, Aguilera 2002; Hayashibara et al., SRDS 2004",
    settings: &[
        Setting {
            id: "loss",
            label: phrase!("Packet loss (%)"),
            domain: Domain::Numbers(0..=50, &[0, 10, 30]),
        },
        Setting { id: "trials", label: phrase!("Trials"), domain: Domain::Number(1..=10_000, 60) },
    ],
    columns: &[
        Column::key("detector", phrase!("Detector")),
        Column::key("loss", phrase!("Packet loss (%)")),
        Column::key("trials", phrase!("Trials")),
        Column::measured("detection_s", phrase!("Detection time (s)"), 3),
        Column::measured("mistakes_per_minute", phrase!("False positives per minute"), 2),
        Column::measured("mistake_s", phrase!("False positive duration (s)"), 3),
        Column::formula("formula_detection_s", phrase!("Detection time (s)"), "detection_s", 3),
        Column::formula(
            "formula_mistakes",
            phrase!("False positives per minute"),
            "mistakes_per_minute",
            2,
        ),
        Column::formula(
            "formula_mistake_s",
            phrase!("False positive duration (s)"),
            "mistake_s",
            3,
        ),
    ],
    protocols: || vec![PROTOCOL],
    plan: |settings| Box::new(Detectors::new(settings)),
};

/// The detectors. Each entry contains a value of the protocol's `detector` parameter and a label.
const DETECTOR_KINDS: [(&str, &Phrase<0>); 4] = [
    ("fixed", phrase!("Fixed timeout")),
    ("random", phrase!("Randomized timeout")),
    ("accrual", phrase!("Phi accrual")),
    ("monitor", phrase!("Quorum detector")),
];
const ACCRUAL: usize = 2;
const MONITOR: usize = 3;

// All times are in milliseconds.

/// The heartbeat interval, Δ.
const INTERVAL: u32 = 100;
/// The message delay.
const DELAY: u32 = 10;
/// The fixed timeout, and the range of the randomized timeout.
const TIMEOUT: u32 = 350;
const RANDOM_TIMEOUT: (u32, u32) = (250, 450);
/// The lifetime of a failure report. The quorum detector (`monitor`) waits half of this lifetime
/// for other nodes to respond.
const REPORT_LIFETIME: u32 = 200;
/// The threshold Φ. In the paper's model, φ reaches Φ when an interval exceeds the mean by
/// `THRESHOLD_Z_SCORE` standard deviations.
const THRESHOLD: u32 = 8;
const THRESHOLD_Z_SCORE: f64 = 5.612;
/// The minimum standard deviation used to compute φ.
const DEVIATION_MIN: u32 = 20;

/// The simulated time before and after the crash.
const BEFORE_CRASH: Tick = 25 * SECOND;
const AFTER_CRASH: Tick = 5 * SECOND;

/// Indices of the metrics in a sample.
const DETECTION: usize = 0;
const MISTAKES: usize = 1;
const MISTAKE_TIME: usize = 2;

/// One table row: a detector index and a loss rate in percent.
#[derive(Clone, Copy, Default)]
struct Case {
    detector: usize,
    loss: u64,
}

/// The analytical model of a detector, given its timeout in milliseconds and the loss probability.
#[derive(Clone, Copy)]
struct TimeoutModel {
    timeout: f64,
    loss: f64,
}

impl TimeoutModel {
    /// Returns the expected detection time in seconds. A node sends its last heartbeat up to Δ
    /// before it crashes. If its last k heartbeats are lost, the detector's timeout starts kΔ
    /// earlier. If the node is already suspected when it crashes, the detection time is zero.
    fn detection(self) -> f64 {
        let interval = f64::from(INTERVAL);
        let mut probability = 1.0 - self.loss;
        let mut remaining = self.timeout + f64::from(DELAY);
        let mut sum = 0.0;
        while remaining > 0.0 && probability > 0.0 {
            let within = remaining.min(interval);
            sum += probability * within * (remaining - within / 2.0) / interval;
            probability *= self.loss;
            remaining -= interval;
        }
        sum / 1_000.0
    }

    /// The expected number of mistakes per minute. A mistake occurs when one heartbeat arrives and
    /// all heartbeats due within the following timeout period are lost.
    fn mistakes(self) -> f64 {
        let heartbeats_due = libm::floor(self.timeout / f64::from(INTERVAL));
        let sent = 60_000.0 / f64::from(INTERVAL);
        sent * (1.0 - self.loss) * libm::pow(self.loss, heartbeats_due)
    }

    /// The expected mistake duration in seconds. A mistake lasts until the next heartbeat arrives.
    fn duration(self) -> f64 {
        let interval = f64::from(INTERVAL);
        let next = interval * (libm::floor(self.timeout / interval) + 1.0) - self.timeout;
        (next + interval * self.loss / (1.0 - self.loss)) / 1_000.0
    }
}

impl Case {
    /// Returns one model per possible timeout value.
    fn models(self) -> Vec<TimeoutModel> {
        let loss = self.loss as f64 / 100.0;
        let model = |timeout| TimeoutModel { timeout, loss };
        match DETECTOR_KINDS.get(self.detector) {
            Some(("random", _)) => (RANDOM_TIMEOUT.0..RANDOM_TIMEOUT.1)
                .map(|timeout| model(f64::from(timeout) + 0.5))
                .collect(),
            Some(("accrual", _)) => {
                // Inter-arrival times are multiples of Δ and follow a geometric distribution.
                let mean = f64::from(INTERVAL) / (1.0 - loss);
                let deviation = (mean * libm::sqrt(loss)).max(f64::from(DEVIATION_MIN));
                vec![model(mean + THRESHOLD_Z_SCORE * deviation)]
            }
            Some(("monitor", _)) => vec![model(f64::from(TIMEOUT + REPORT_LIFETIME / 2))],
            _ => vec![model(f64::from(TIMEOUT))],
        }
    }

    fn detection(self) -> f64 {
        let models = self.models();
        models.iter().map(|model| model.detection()).sum::<f64>() / models.len() as f64
    }

    /// Returns the number of mistakes per minute and the mean mistake duration.
    fn mistakes(self) -> Option<(f64, f64)> {
        let models = self.models();
        let loss_probability = self.loss as f64 / 100.0;
        // A live node responds to a probe unless the probe or the response is lost.
        let probe_failure_probability = 1.0 - (1.0 - loss_probability) * (1.0 - loss_probability);
        let probability = if self.detector == MONITOR { probe_failure_probability } else { 1.0 };
        let rate = models.iter().map(|model| model.mistakes()).sum::<f64>() / models.len() as f64;
        let weighted_duration =
            models.iter().map(|model| model.mistakes() * model.duration()).sum::<f64>();
        let duration = weighted_duration / models.len() as f64 / rate;
        (self.detector != ACCRUAL).then_some((probability * rate, duration))
    }

    fn setup(self, seed: u64) -> Option<Setup> {
        let protocol = quorate_catalog::find(PROTOCOL)?;
        let meta = protocol.meta();
        let mut parameters = Parameters::defaults(meta);
        let (detector, _) = DETECTOR_KINDS.get(self.detector)?;
        let detector = choice(meta, parameter_index(meta, "detector"), detector);
        let settings = [
            ("detector", detector),
            ("gossip", INTERVAL),
            ("fail", TIMEOUT),
            ("least", RANDOM_TIMEOUT.0),
            ("most", RANDOM_TIMEOUT.1),
            ("phi", THRESHOLD),
            ("deviation", DEVIATION_MIN),
            ("quorum", u32::from(self.detector == MONITOR)),
            ("within", REPORT_LIFETIME),
        ];
        for (id, value) in settings {
            parameters.set(meta, parameter_index(meta, id), value);
        }
        let setup = Setup::new(protocol, seed);
        let delay = Tick::from(DELAY) * MILLISECOND;
        let loss = Ratio::percent(self.loss);
        let network = Network { delay: (delay, delay), loss, ..setup.network };
        Some(Setup { nodes: 2, clients: 0, workload: 0, parameters, network, ..setup })
    }
}

/// The experiment plan, with one case per detector and loss rate.
struct Detectors {
    cases: Vec<Case>,
    trials: u32,
}

impl Detectors {
    fn new(settings: &Settings) -> Self {
        let losses = || settings.numbers("loss").iter();
        let detectors = 0..DETECTOR_KINDS.len();
        let cases =
            detectors.flat_map(|detector| losses().map(move |loss| Case { detector, loss: *loss }));
        Self { cases: cases.collect(), trials: settings.count("trials") }
    }

    /// Plots one metric against the loss rate, with a series for each detector.
    fn chart_by_loss(
        &self,
        title: &'static Phrase<0>,
        measured: usize,
        formula: fn(Case) -> Option<f64>,
        samples: &[Vec<Option<Sample>>],
    ) -> Chart {
        let mut series = Vec::new();
        for (group, (_, name)) in DETECTOR_KINDS.iter().enumerate() {
            let cases = || self.cases.iter().zip(samples).filter(|(it, _)| it.detector == group);
            let x = |case: &Case| case.loss as f64;
            let predicted_points = cases().filter_map(|(it, _)| Some((x(it), formula(*it)?)));
            let measured_points = cases().filter(|(_, samples)| !samples.is_empty());
            let measured_points =
                measured_points.map(|(it, samples)| (x(it), average(samples, measured)));
            let kinds = [
                (Origin::Formula, Stroke::Straight, predicted_points.collect::<Vec<_>>()),
                (Origin::Measured, Stroke::Dots, measured_points.collect()),
            ];
            for (origin, stroke, points) in kinds {
                series.push(Series { name: name.text(), origin, stroke, group, points });
            }
        }
        let axis = |label| Axis { label, unit: "", scale: Scale::Linear, bounds: None };
        Chart {
            title: title.text(),
            x_axis: axis(phrase!("Packet loss (%)")),
            y_axis: axis(title),
            series,
        }
    }
}

fn average(samples: &[Option<Sample>], metric_index: usize) -> f64 {
    mean(samples.iter().flatten().filter_map(|sample| sample.get(metric_index).copied())).value
}

impl Plan for Detectors {
    fn trials(&self) -> Vec<u32> {
        vec![self.trials; self.cases.len()]
    }

    /// Runs two nodes that monitor each other, then crashes one of them.
    fn trial(&self, case: usize, index: u32) -> Option<Sample> {
        let setup = self.cases.get(case)?.setup(u64::from(index) + 1)?;
        let mut run = Run::new(&setup, &[]);
        let mut record = Record::default();
        run.run_until(Timestamp::at(BEFORE_CRASH), u64::MAX, &mut record);
        run.apply_action(Action::Crash(Group::one(NodeId::new(0))), &mut record);
        run.run_until(Timestamp::at(BEFORE_CRASH + AFTER_CRASH), u64::MAX, &mut record);
        let [detection, mistakes, accuracy] =
            ["detection", "mistakes", "accuracy"].map(|id| metric(run.world(), id));
        // The third metric is the number of seconds per minute during which a live node is falsely
        // suspected.
        Some([detection, mistakes, 60.0 * (1.0 - accuracy), 0.0])
    }

    fn row(&self, case: usize, samples: &[Option<Sample>]) -> Row {
        let case = self.cases.get(case).copied().unwrap_or_default();
        let mistakes = average(samples, MISTAKES);
        let formula = case.mistakes();
        vec![
            Cell::Word(DETECTOR_KINDS.get(case.detector).map_or("", |(id, _)| id)),
            Cell::Count(case.loss),
            Cell::Count(samples.len() as u64),
            Cell::Number(average(samples, DETECTION)),
            Cell::Number(mistakes),
            Some(average(samples, MISTAKE_TIME) / mistakes).into(),
            Cell::Number(case.detection()),
            formula.map(|(rate, _)| rate).into(),
            formula.map(|(_, duration)| duration).into(),
        ]
    }

    fn bar_charts(&self, samples: &[Vec<Option<Sample>>]) -> Vec<Chart> {
        let rate = |case: Case| case.mistakes().map(|(rate, _)| rate);
        vec![
            self.chart_by_loss(
                phrase!("Detection time (s)"),
                DETECTION,
                |case| Some(case.detection()),
                samples,
            ),
            self.chart_by_loss(phrase!("False positives per minute"), MISTAKES, rate, samples),
        ]
    }
}

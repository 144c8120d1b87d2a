//! Totem delivery latency by ring size and load (Agarwal's thesis, §4.4; Amir's thesis, chapter 5).
//!
//! If each token hop takes time `b` in a ring of `n` processors, a rotation takes `T = n b`. On
//! average, a message submitted at a random time waits half a rotation for the token. With agreed
//! delivery, each processor then delivers the message on receipt. With safe delivery, the token
//! must then complete a full rotation, and takes another half rotation on average to reach a given
//! processor. The mean latency is therefore two rotations.
//!
//! With a flow control window of `M` messages per rotation, the ring's capacity is `M / T`. Below
//! capacity, latency is independent of load. Above capacity, queues grow without bound and latency
//! is undefined. Saturation starts slightly below capacity, because all messages sent during the
//! previous rotation count against the window, including the token holder's own messages.
//!
//! In both theses, messages and the token share one broadcast medium. The simulated network has
//! unlimited bandwidth, so a rotation always takes `T`.

use quorate_core::random::{Purpose, Random, below};
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{
    Axis, Chart, Command, Key, NodeId, Operation, Origin, Parameters, Phrase, RequestId, Scale,
    Series, Stroke, Tick, phrase, text,
};
use quorate_simulator::{
    Action, Detail, Event, EventKind, Network, Packet, Record, Run, ScheduledAction, Setup,
    Timestamp,
};

use crate::cluster::parameter_index;
use crate::results::recording;
use crate::statistics::mean;
use crate::{Cell, Column, Domain, Experiment, Plan, Row, Sample, Setting, Settings};

const PROTOCOL: &str = "totem";

/// The `totem` experiment.
pub(crate) static TOTEM: Experiment = Experiment {
    id: "totem",
    title: phrase!("Totem delivery latency"),
    finding: phrase!(
        "Latency grows in proportion to the ring size, and safe delivery takes about three times \
         as long as agreed delivery."
    ),
    recording: recording!("totem"),
    description: phrase!(
        "A processor (node) can send a message only while it holds the token. Safe delivery must \
         also wait for the token to circle the ring. Latency therefore grows with ring size, but \
         is almost independent of load until the flow control window is full."
    ),
    source: "Agarwal: Totem, thesis, Santa Barbara 1994, 4.4; Amir: Replication Using Group \
             Communication over a Partitioned Network, thesis, Jerusalem 1995, chapter 5",
    settings: &[
        Setting {
            id: "nodes",
            label: phrase!("Ring size"),
            domain: Domain::Numbers(2..=32, &[2, 4, 8, 16]),
        },
        Setting {
            id: "load",
            label: phrase!("Total load (messages/s)"),
            domain: Domain::Numbers(1..=20_000, &[200, 1_000, 2_000, 4_000]),
        },
        Setting {
            id: "delay",
            label: phrase!("Message delay (microseconds)"),
            domain: Domain::Number(100..=10_000, 1_000),
        },
        Setting { id: "trials", label: phrase!("Trials"), domain: Domain::Number(1..=1_000, 4) },
    ],
    columns: &[
        Column::key("nodes", phrase!("Ring size")),
        Column::key("load", phrase!("Total load (messages/s)")),
        Column::key("trials", phrase!("Trials")),
        Column::measured("agreed_ms", phrase!("Agreed delivery latency (ms)"), 2),
        Column::measured("safe_ms", phrase!("Safe delivery latency (ms)"), 2),
        Column::measured("utilisation", phrase!("Window utilization"), 3),
        Column::formula(
            "formula_agreed_ms",
            phrase!("Agreed delivery latency (ms)"),
            "agreed_ms",
            2,
        ),
        Column::formula("formula_safe_ms", phrase!("Safe delivery latency (ms)"), "safe_ms", 2),
        Column::formula("formula_utilisation", phrase!("Window utilization"), "utilisation", 3),
    ],
    protocols: || vec![PROTOCOL],
    plan: |settings| Box::new(TotemPlan::new(settings)),
};

/// Indices of the metrics in a sample.
const AGREED: usize = 0;
const SAFE: usize = 1;
const UTILIZATION: usize = 2;

/// The duration of the load phase.
const LOAD_DURATION: Tick = SECOND;
/// The number of rotations to run after the load stops. These are enough to deliver every message
/// unless the ring is saturated.
const DRAIN_ROTATIONS: Tick = 8;

/// One table row.
#[derive(Clone, Copy)]
struct Case {
    nodes: u16,
    /// The total load in messages per second.
    load: u64,
}

/// The experiment plan, with one case per ring size and load.
struct TotemPlan {
    cases: Vec<Case>,
    delay: Tick,
    trials: u32,
    /// The maximum number of messages per rotation.
    window: f64,
}

impl TotemPlan {
    fn new(settings: &Settings) -> Self {
        let sizes = settings.numbers("nodes").iter().filter_map(|it| u16::try_from(*it).ok());
        let loads = || settings.numbers("load").iter();
        let cases = sizes.flat_map(|nodes| loads().map(move |load| Case { nodes, load: *load }));
        let meta = quorate_catalog::find(PROTOCOL).map(quorate_core::AnyProtocol::meta);
        let window =
            meta.map_or(0, |meta| Parameters::defaults(meta).get(parameter_index(meta, "window")));
        Self {
            cases: cases.collect(),
            delay: settings.number("delay"),
            trials: settings.count("trials"),
            window: f64::from(window),
        }
    }

    /// Returns the duration of one token rotation, in milliseconds.
    fn rotation_ms(&self, nodes: u16) -> f64 {
        f64::from(nodes) * self.hop_ms()
    }

    /// Returns the duration of one token hop, in milliseconds.
    fn hop_ms(&self) -> f64 {
        self.delay as f64 / MILLISECOND as f64
    }

    /// Returns the predicted value of each metric.
    fn formula(&self, Case { nodes, load }: Case) -> [Option<f64>; 3] {
        let (rotation_ms, nodes) = (self.rotation_ms(nodes), f64::from(nodes));
        let utilization = load as f64 / 1_000.0 * rotation_ms / self.window;
        let if_unsaturated = |latency: f64| (utilization < 1.0).then_some(latency);
        [
            if_unsaturated(rotation_ms / 2.0 + self.hop_ms() * (nodes - 1.0) / nodes),
            if_unsaturated(2.0 * rotation_ms - self.hop_ms() / 2.0),
            Some(utilization.min(1.0)),
        ]
    }

    /// Applies load for one second, using the given delivery guarantee. Returns the mean latency in
    /// milliseconds (infinite if the ring is saturated) and the window utilization.
    fn measure(&self, case: Case, guarantee: u32, seed: u64) -> Option<(f64, f64)> {
        let protocol = quorate_catalog::find(PROTOCOL)?;
        let meta = protocol.meta();
        let mut parameters = Parameters::defaults(meta);
        parameters.set(meta, parameter_index(meta, "guarantee"), guarantee);
        let setup = Setup::new(protocol, seed);
        let network = Network { delay: (self.delay, self.delay), ..setup.network };
        let (nodes, disk) = (case.nodes, (0, 0));
        let setup = Setup { nodes, clients: 1, workload: 0, parameters, network, disk, ..setup };
        let rotation_ms = self.delay * Tick::from(nodes);
        // Wait for the ring to form. This takes two rotations of the commit token and a few
        // rotations of the regular token.
        let load_start = SECOND + 10 * rotation_ms;
        let mut run = Run::unchecked(&setup, &requests(case, load_start, seed));
        run.run_until(Timestamp::at(load_start), u64::MAX, &mut Record::default());
        let token_kind = meta.message_kinds.iter().take_while(|kind| kind.id != "token").count();
        let mut stats = DeliveryStats {
            token_kind,
            load_end: load_start + LOAD_DURATION,
            ..DeliveryStats::default()
        };
        let end = Timestamp::at(stats.load_end + DRAIN_ROTATIONS * rotation_ms);
        let mut record = Record::new(Detail::Steps);
        while run.has_work_before(end) && run.step(&mut record) {
            record.events.drain(..).for_each(|event| stats.observe(&event));
        }
        let expected = stats.submitted.len() * usize::from(nodes);
        let latency = if stats.delivery_count < expected {
            f64::INFINITY
        } else {
            stats.total_latency as f64 / stats.delivery_count.max(1) as f64 / MILLISECOND as f64
        };
        Some((
            latency,
            stats.first_node_deliveries as f64 / stats.rotations.max(1) as f64 / self.window,
        ))
    }

    /// Plots one metric against load. The series are grouped by ring size.
    fn chart_by_load(
        &self,
        title: &'static Phrase<0>,
        metric: usize,
        samples: &[Vec<Option<Sample>>],
    ) -> Chart {
        let mut sizes: Vec<u16> = self.cases.iter().map(|case| case.nodes).collect();
        sizes.dedup();
        let series = sizes.into_iter().enumerate().flat_map(|(group, nodes)| {
            let is_selected = move |case: &Case| case.nodes == nodes;
            let name = text!("{count} processor" | "{count} processors", count = nodes);
            let x = |case: &Case| case.load as f64;
            self.series(name, group, metric, samples, &is_selected, &x)
        });
        let label = if metric == UTILIZATION {
            phrase!("Window utilization")
        } else {
            phrase!("Mean latency (ms)")
        };
        Chart {
            title: title.text(),
            x_axis: axis(phrase!("Total load (messages/s)"), Scale::Logarithmic),
            y_axis: axis(label, Scale::Linear),
            series: series.collect(),
        }
    }

    /// Plots the agreed and safe delivery latencies against ring size, at the lowest load.
    fn chart_by_size(&self, samples: &[Vec<Option<Sample>>]) -> Chart {
        let min_load = self.cases.iter().map(|case| case.load).min();
        let is_selected = |case: &Case| Some(case.load) == min_load;
        let x = |case: &Case| f64::from(case.nodes);
        let metrics = [(phrase!("Agreed delivery"), AGREED), (phrase!("Safe delivery"), SAFE)];
        let series = metrics.into_iter().flat_map(|(name, metric)| {
            self.series(name.text(), metric, metric, samples, &is_selected, &x)
        });
        Chart {
            title: text!("Latency vs. ring size"),
            x_axis: axis(phrase!("Ring size"), Scale::Linear),
            y_axis: axis(phrase!("Mean latency (ms)"), Scale::Linear),
            series: series.collect(),
        }
    }

    /// Builds the predicted and measured series for the selected cases.
    fn series(
        &self,
        name: quorate_core::Text,
        group: usize,
        metric: usize,
        samples: &[Vec<Option<Sample>>],
        is_selected: &dyn Fn(&Case) -> bool,
        x: &dyn Fn(&Case) -> f64,
    ) -> [Series; 2] {
        let cases = || self.cases.iter().zip(samples).filter(|(case, _)| is_selected(case));
        let formula =
            cases().filter_map(|(case, _)| Some((x(case), *self.formula(*case).get(metric)?)));
        let formula = formula.filter_map(|(x, y)| Some((x, y?)));
        let measured = cases().filter(|(_, samples)| !samples.is_empty());
        let measured = measured.map(|(case, samples)| (x(case), mean_of(samples, metric)));
        let measured = measured.filter(|(_, y)| y.is_finite());
        let series = |origin, stroke, points| Series { name, origin, stroke, group, points };
        [
            series(Origin::Formula, Stroke::Straight, formula.collect()),
            series(Origin::Measured, Stroke::Dots, measured.collect()),
        ]
    }
}

impl Plan for TotemPlan {
    fn trials(&self) -> Vec<u32> {
        self.cases.iter().map(|_| self.trials).collect()
    }

    fn trial(&self, case: usize, index: u32) -> Option<Sample> {
        let case = *self.cases.get(case)?;
        let seed = u64::from(index) + 1;
        let (agreed, utilization) = self.measure(case, 0, seed)?;
        let (safe, _) = self.measure(case, 1, seed)?;
        Some([agreed, safe, utilization, 0.0])
    }

    fn row(&self, case: usize, samples: &[Option<Sample>]) -> Row {
        let Some(case) = self.cases.get(case) else { return Row::new() };
        let mut row = vec![
            Cell::Count(case.nodes.into()),
            Cell::Count(case.load),
            Cell::Count(samples.len() as u64),
        ];
        row.extend(
            [AGREED, SAFE, UTILIZATION].map(|metric| Cell::from(Some(mean_of(samples, metric)))),
        );
        row.extend(self.formula(*case).map(Cell::from));
        row
    }

    fn charts(&self, samples: &[Vec<Option<Sample>>]) -> Vec<Chart> {
        vec![
            self.chart_by_size(samples),
            self.chart_by_load(phrase!("Agreed delivery latency vs. load"), AGREED, samples),
            self.chart_by_load(phrase!("Safe delivery latency vs. load"), SAFE, samples),
            self.chart_by_load(phrase!("Window utilization vs. load"), UTILIZATION, samples),
        ]
    }
}

const fn axis(label: &'static Phrase<0>, scale: Scale) -> Axis {
    Axis { label, unit: "", scale, bounds: None }
}

fn mean_of(samples: &[Option<Sample>], metric: usize) -> f64 {
    mean(samples.iter().flatten().filter_map(|sample| sample.get(metric).copied())).value
}

/// Generates requests as a Poisson process, and sends each request to a random processor.
fn requests(case: Case, load_start: Tick, seed: u64) -> Vec<ScheduledAction> {
    let random = Random::new(seed);
    let mean_gap = SECOND as f64 / case.load as f64;
    let mut requests = Vec::new();
    let mut at = 0.0;
    for request_number in 1.. {
        let draw = random.draw(Purpose::Fault, 0, 0, request_number);
        // Uniform in (0, 1].
        let uniform = ((draw >> 11) + 1) as f64 / (1_u64 << 53) as f64;
        at -= libm::log(uniform) * mean_gap;
        if at >= LOAD_DURATION as f64 {
            break;
        }
        let node = below(random.draw(Purpose::Fault, 1, 0, request_number), u64::from(case.nodes));
        let action = Action::Request {
            client: NodeId::client(0),
            to: Some(NodeId::new(node as u16)),
            operation: Operation::Set { key: Key::X, value: 1 },
        };
        requests.push(ScheduledAction { at: Timestamp::at(load_start + at as Tick), action });
    }
    requests
}

/// The delivery statistics of one run.
#[derive(Default)]
struct DeliveryStats {
    /// The index of the `token` message kind.
    token_kind: usize,
    /// The time at which the load stops.
    load_end: Tick,
    /// The time at which each request reached its processor, in sequence number order.
    submitted: Vec<Tick>,
    /// The number of deliveries at all processors, and their total latency.
    delivery_count: usize,
    total_latency: Tick,
    /// The number of messages that the first processor delivered during the load phase, and the
    /// number of times that it received the token.
    first_node_deliveries: u64,
    rotations: u64,
}

impl DeliveryStats {
    fn observe(&mut self, event: &Event) {
        let now = event.timestamp.tick;
        let is_first = event.location == Some(NodeId::new(0)) && now < self.load_end;
        match &event.kind {
            EventKind::Received { packet: Packet::Request(..), .. } => self.submitted.push(now),
            EventKind::Received { packet: Packet::Message(message), .. } if is_first => {
                self.rotations += u64::from(message.kind() == self.token_kind);
            }
            _ => {}
        }
        for command in event.delivered.iter().filter_map(quorate_core::Delivery::command) {
            let Command { id: RequestId { sequence, .. }, .. } = command;
            let submitted = self.submitted.get(sequence as usize - 1).copied().unwrap_or(now);
            self.delivery_count += 1;
            self.total_latency += now - submitted;
            self.first_node_deliveries += u64::from(is_first);
        }
    }
}

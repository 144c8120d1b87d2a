//! Failover time and messages per write, for the protocols in the comparison table.
//!
//! All protocols run with their default settings on the same network.
//!
//! **Messages** are counted from the moment a server starts to replicate a write until every server
//! has applied it. Client messages and periodic messages (heartbeats and checksums) are not
//! counted, and a multicast counts as one message.
//!
//! **Failover** lasts from the moment the leader hangs until a new leader can accept writes. In a
//! ring protocol, one member hangs, and failover ends when a new ring is installed. A hung process
//! keeps its connections open, so every protocol has to detect the failure with a timeout.

use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{
    Axis, Chart, Key, Kind, NodeId, Operation, Origin, Scale, Series, SortedSet, Stroke, Tick,
    Transport, phrase, text,
};
use quorate_simulator::{
    Action, Detail, Event, Group, MessageFilter, Network, Packet, Record, Run, ScheduledAction,
    Setup, Timestamp,
};

use crate::delays::chart_by_nodes;
use crate::results::recording;
use crate::statistics::Distribution;
use crate::{Cell, Column, Domain, Experiment, Plan, Row, Sample, Setting, labels};

/// The `tradeoffs` experiment.
pub static TRADEOFFS: Experiment = Experiment {
    id: "tradeoffs",
    title: phrase!("Failover time and messages per write"),
    finding: phrase!(
        "With their default timeouts, Raft and Multi-Paxos fail over in about 0.2 s, and ZAB and \
         Totem in just under a second."
    ),
    recording: recording!("tradeoffs"),
    description: phrase!(
        "Measures the values shown in the protocol comparison table, with five nodes, 5 to 15 ms \
         of latency and default timeouts. For each write, messages between servers are counted \
         until every server has applied it; heartbeats and checksums are excluded, and a multicast \
         counts as one message. Failover lasts from the moment the leader or a ring member hangs \
         until a new leader or ring is ready. Failover time depends mostly on the timeouts."
    ),
    source: "The comparison table; no published values are reproduced",
    settings: &[Setting {
        id: "trials",
        label: phrase!("Trials"),
        domain: Domain::Number(1..=100_000, BASELINE_TRIALS as u64),
    }],
    columns: &[
        Column::key("protocol", phrase!("Protocol")),
        Column::key("trials", phrase!("Trials")),
        Column::measured("messages", phrase!("Median messages per write"), 0),
        Column::measured("failover_p50", phrase!("Median failover time (ms)"), 0),
        Column::measured("failover_p99", phrase!("p99 failover time (ms)"), 0),
    ],
    protocols: || MEASURED_PROTOCOLS.iter().map(|measured| measured.protocol).collect(),
    plan: |settings| Box::new(TradeoffsPlan { trials: settings.count("trials") }),
};

/// The cluster size.
pub const NODES: u16 = 5;
/// The minimum and maximum message latency.
pub const DELAY: (Tick, Tick) = (5 * MILLISECOND, 15 * MILLISECOND);
/// The number of seeds used to compute each [`Baseline`].
pub const BASELINE_TRIALS: u32 = 1_000;
const DISK: (Tick, Tick) = (MILLISECOND, MILLISECOND);
/// The time allowed for a cluster to start up.
const WARMUP: Tick = 1_500 * MILLISECOND;
/// A trial is aborted if it has produced no result by this simulated time.
const DEADLINE: Tick = 20 * SECOND;

/// The indices of the metrics in a sample.
const MESSAGE_COUNT: usize = 0;
const FAILOVER_MS: usize = 1;

/// A protocol to measure. The rule IDs identify the events that start and end each measurement.
pub struct MeasuredProtocol {
    /// The protocol ID.
    pub protocol: &'static str,
    /// The rule that fires when replication of a write starts.
    replication_rule: &'static str,
    /// The rules that fire when a write is applied. Needed only if the protocol does not report
    /// deliveries.
    apply_rules: &'static [&'static str],
    /// The rule that fires when failover completes, or `None` if the protocol has no failover.
    pub recovery_rule: Option<&'static str>,
    /// The precomputed results.
    pub baseline: Baseline,
}

/// The results for [`BASELINE_TRIALS`] seeds. They are precomputed, so the web app can fill in the
/// comparison table by replaying only the runs that produced the medians. A test compares the
/// stored results with a fresh measurement.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Baseline {
    /// The first seed that produces the median message count.
    pub write_seed: u64,
    /// The first seed that produces the median failover time, or 0 if the protocol has no failover.
    pub failover_seed: u64,
    /// The 99th percentile of the failover time, or 0 if there is no failover.
    pub failover_p99_ms: u64,
}

/// The measured protocols.
pub static MEASURED_PROTOCOLS: [MeasuredProtocol; 5] = [
    MeasuredProtocol {
        protocol: "raft",
        replication_rule: "APPENDS_FOR_CLIENT",
        apply_rules: &[],
        recovery_rule: Some("WINS_ELECTION"),
        baseline: Baseline { write_seed: 1, failover_seed: 900, failover_p99_ms: 425 },
    },
    MeasuredProtocol {
        protocol: "multi-paxos",
        replication_rule: "PROPOSES",
        apply_rules: &[],
        recovery_rule: Some("LEADS"),
        baseline: Baseline { write_seed: 1, failover_seed: 730, failover_p99_ms: 264 },
    },
    MeasuredProtocol {
        protocol: "zab",
        replication_rule: "PROPOSES",
        apply_rules: &[],
        recovery_rule: Some("LEADS"),
        baseline: Baseline { write_seed: 1, failover_seed: 339, failover_p99_ms: 790 },
    },
    MeasuredProtocol {
        protocol: "totem",
        replication_rule: "SENDS",
        apply_rules: &[],
        recovery_rule: Some("INSTALLS"),
        baseline: Baseline { write_seed: 1, failover_seed: 708, failover_p99_ms: 958 },
    },
    MeasuredProtocol {
        protocol: "anti-entropy",
        replication_rule: "TAKES_UPDATE",
        apply_rules: &["TAKES_UPDATE", "LEARNS"],
        recovery_rule: None,
        baseline: Baseline { write_seed: 6, failover_seed: 0, failover_p99_ms: 0 },
    },
];

/// The run that produced one measurement.
pub struct MeasuredRun {
    /// The setup.
    pub setup: Setup,
    /// The injected action: the write request or the fault.
    pub actions: Vec<ScheduledAction>,
    /// The end of the measurement.
    pub end: Timestamp,
}

impl MeasuredRun {
    fn from_run(run: &Run) -> Self {
        let world = run.world();
        Self { setup: *world.setup(), actions: run.actions().to_vec(), end: world.timestamp() }
    }
}

impl MeasuredProtocol {
    /// Measures one write. Returns the run and the kind of each message that was counted.
    #[must_use]
    pub fn measure_write(&self, seed: u64) -> Option<(MeasuredRun, Vec<&'static Kind>)> {
        let mut run = self.warm_up(seed, &mut Record::default())?;
        let operation = Operation::Set { key: Key::X, value: 1 };
        let request = Action::Request { client: NodeId::client(0), to: None, operation };
        run.apply_action(request, &mut Record::default());
        let meta = run.world().setup().protocol.meta();
        let mut periodic_filter = MessageFilter::new(meta, MessageFilter::default_kinds(meta));
        let (mut has_started, mut applied_nodes, mut kinds) =
            (false, SortedSet::default(), Vec::new());
        loop {
            let event = next_event(&mut run)?;
            periodic_filter.observe(&event);
            has_started |= has_fired(&event, self.replication_rule);
            let delivers = event.delivered.iter().any(|delivery| delivery.command().is_some());
            if delivers || self.apply_rules.iter().any(|rule| has_fired(&event, rule)) {
                applied_nodes.insert(event.location?);
            }
            if applied_nodes.len() == usize::from(NODES) {
                return Some((MeasuredRun::from_run(&run), kinds));
            }
            let sent = event.sent.iter().filter(|sent| {
                has_started
                    && sent.message.from != sent.message.to
                    && !periodic_filter.hides(&sent.packet, event.number)
            });
            let sent = sent.filter_map(|sent| match &sent.packet {
                Packet::Message(message) => meta.message_kinds.get(message.kind()),
                Packet::Request(_) | Packet::Reply(_) => None,
            });
            let mut sent: Vec<&Kind> = sent.collect();
            if meta.transport == Transport::Broadcast {
                sent.dedup_by_key(|kind| kind.id);
            }
            kinds.extend(sent);
        }
    }

    /// Measures one failover. Returns `None` if the protocol has no failover or the trial was
    /// aborted.
    #[must_use]
    pub fn failover(&self, seed: u64) -> Option<(MeasuredRun, Tick)> {
        let recovery_rule = self.recovery_rule?;
        let mut record = Record::new(Detail::All);
        let mut run = self.warm_up(seed, &mut record)?;
        // Find the leader. In Totem, use the member that installed the ring last.
        let node = record.events.iter().rfind(|event| has_fired(event, recovery_rule))?.location?;
        let start = run.world().now();
        run.apply_action(Action::Pause(Group::new([node])), &mut Record::default());
        while !has_fired(&next_event(&mut run)?, recovery_rule) {}
        Some((MeasuredRun::from_run(&run), run.world().now() - start))
    }

    fn warm_up(&self, seed: u64, record: &mut Record) -> Option<Run> {
        let setup = Setup::new(quorate_catalog::find(self.protocol)?, seed).with_tcp_streams();
        let network = Network { delay: DELAY, ..setup.network };
        let setup = Setup { nodes: NODES, clients: 1, workload: 0, network, disk: DISK, ..setup };
        let mut run = Run::unchecked(&setup, &[]);
        // Vary the warm-up time with the seed, so that trials start at different phases of the
        // periodic timers.
        run.run_until(Timestamp::at(WARMUP + seed % 200 * MILLISECOND), u64::MAX, record);
        Some(run)
    }
}

/// Executes the next event, unless the deadline has passed.
fn next_event(run: &mut Run) -> Option<Event> {
    let mut record = Record::new(Detail::All);
    while record.events.is_empty() && run.world().now() < DEADLINE && run.step(&mut record) {}
    record.events.pop_back()
}

fn has_fired(event: &Event, rule: &str) -> bool {
    event.rules.iter().any(|fired| fired.rule.id == rule)
}

fn distribution(samples: &[Option<Sample>], metric: usize) -> Distribution {
    Distribution::new(samples.iter().map(|sample| sample.map(|sample| sample[metric])))
}

/// The experiment plan, with one case per protocol.
struct TradeoffsPlan {
    trials: u32,
}

impl Plan for TradeoffsPlan {
    fn trials(&self) -> Vec<u32> {
        vec![self.trials; MEASURED_PROTOCOLS.len()]
    }

    fn trial(&self, case: usize, index: u32) -> Option<Sample> {
        let (measured_protocol, seed) = (MEASURED_PROTOCOLS.get(case)?, u64::from(index) + 1);
        let failover = match measured_protocol.recovery_rule {
            Some(_) => measured_protocol.failover(seed)?.1 as f64 / MILLISECOND as f64,
            None => f64::INFINITY,
        };
        Some([measured_protocol.measure_write(seed)?.1.len() as f64, failover, 0.0, 0.0])
    }

    fn row(&self, case: usize, samples: &[Option<Sample>]) -> Row {
        let Some(measured_protocol) = MEASURED_PROTOCOLS.get(case) else { return Row::new() };
        let failover = distribution(samples, FAILOVER_MS);
        vec![
            Cell::Word(measured_protocol.protocol),
            Cell::Count(samples.len() as u64),
            distribution(samples, MESSAGE_COUNT).quantile(0.5).into(),
            failover.quantile(0.5).into(),
            failover.quantile(0.99).into(),
        ]
    }

    fn charts(&self, samples: &[Vec<Option<Sample>>]) -> Vec<Chart> {
        let cases = MEASURED_PROTOCOLS
            .iter()
            .zip(samples)
            .filter(|(measured_protocol, _)| measured_protocol.recovery_rule.is_some());
        let series = cases.enumerate().filter_map(|(group, (measured_protocol, samples))| {
            let times = distribution(samples, FAILOVER_MS);
            Some(Series {
                name: quorate_catalog::protocol_title(measured_protocol.protocol)?.text(),
                origin: Origin::Measured,
                stroke: Stroke::Steps,
                group,
                points: times.curve(),
            })
        });
        let x_axis = Axis {
            label: phrase!("Failover time"),
            unit: "ms",
            scale: Scale::Linear,
            bounds: None,
        };
        let y_axis = labels::CDF_AXIS;
        vec![Chart { title: text!("Failover time"), x_axis, y_axis, series: series.collect() }]
    }

    fn bar_charts(&self, samples: &[Vec<Option<Sample>>]) -> Vec<Chart> {
        let cases = MEASURED_PROTOCOLS.iter().zip(samples).enumerate();
        let series = cases.filter_map(|(group, (measured_protocol, samples))| {
            let median = distribution(samples, MESSAGE_COUNT).quantile(0.5);
            Some(Series {
                name: quorate_catalog::protocol_title(measured_protocol.protocol)?.text(),
                origin: Origin::Measured,
                stroke: Stroke::Dots,
                group,
                points: Vec::from_iter(median.map(|count| (f64::from(NODES), count))),
            })
        });
        vec![chart_by_nodes(phrase!("Median messages per write"), series.collect())]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn measure_baseline(case: usize) -> Baseline {
        let plan = TradeoffsPlan { trials: BASELINE_TRIALS };
        let samples: Vec<_> = (0..plan.trials).map(|index| plan.trial(case, index)).collect();
        assert!(samples.iter().all(Option::is_some), "a trial was aborted");
        let median_seed = |metric: usize| {
            let median = distribution(&samples, metric).quantile(0.5);
            let mut values = (1..).zip(samples.iter().flatten());
            values.find(|(_, sample)| Some(sample[metric]) == median).map_or(0, |(seed, _)| seed)
        };
        let p99 = distribution(&samples, FAILOVER_MS).quantile(0.99).unwrap_or(0.0);
        Baseline {
            write_seed: median_seed(MESSAGE_COUNT),
            failover_seed: median_seed(FAILOVER_MS),
            failover_p99_ms: p99.round() as u64,
        }
    }

    #[test]
    fn baselines_match_fresh_measurement() {
        let measured: Vec<_> = (0..MEASURED_PROTOCOLS.len()).map(measure_baseline).collect();
        assert_eq!(
            measured,
            MEASURED_PROTOCOLS.each_ref().map(|measured_protocol| measured_protocol.baseline)
        );
    }

    /// With four followers, a write takes 2 × 4 messages, or 3 × 4 with explicit commit messages.
    /// Totem needs one multicast, plus one message per token hop until every member has received
    /// the token twice. In anti-entropy, each of the other four nodes needs at least one two-way
    /// exchange.
    #[test]
    fn message_counts_match_theory() {
        let count = |it: &MeasuredProtocol| {
            it.measure_write(it.baseline.write_seed).map(|(_, kinds)| kinds.len())
        };
        let [exact @ .., gossip] = MEASURED_PROTOCOLS.each_ref().map(count);
        assert_eq!(exact, [8, 8, 12, 1 + 9].map(Some));
        assert!(gossip >= Some(8));
    }
}

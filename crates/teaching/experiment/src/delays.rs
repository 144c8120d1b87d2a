//! The cost of one command, measured in message delays, in sequential disk writes and in messages
//! sent.
//!
//! Papers derive these counts analytically; this experiment measures them. Every message takes
//! exactly 1 ms and every disk write exactly 1 µs, with no message loss and no other clients. The
//! latency of a request then encodes the counts on its critical path: 3,001 µs means three message
//! delays and one write.
//!
//! The experiment has no protocol-specific code and covers every protocol that responds to clients.
//! For protocols that serve many requests, it measures the second request, by which time the client
//! has discovered the leader. For single-decree protocols, it measures the first request. The
//! measurement starts when the client sends the request to the server that eventually responds, so
//! redirects are excluded.

use std::ops::RangeInclusive;

use quorate_catalog::{Entry, entries};
use quorate_core::{
    Axis, Chart, Command, Key, NodeId, Operation, Origin, Phrase, RequestId, Scale, Series,
    Service, Stroke, Text, Tick, Tone, phrase,
};
use quorate_simulator::{
    Action, ClientOperation, Detail, Event, Network, Packet, Record, Run, Setup, Timestamp,
};

use crate::results::recording;
use crate::{Cell, Column, Domain, Experiment, Plan, Row, Sample, Setting, Settings, labels};

/// The `delays` experiment.
pub(crate) static DELAYS: Experiment = Experiment {
    id: "delays",
    title: phrase!("Commit latency and message cost"),
    finding: phrase!(
        "A stable leader commits in three message delays at each of these cluster sizes, while \
         Basic Paxos needs five and Fast Paxos two."
    ),
    recording: recording!("delays"),
    description: phrase!(
        "Measures the cost of one command: the message delays (one-way network hops) and \
         sequential disk writes until a server learns that the command is chosen, the delays until \
         the client gets a response, and the number of messages. Each protocol that responds to \
         clients is compared with its theoretical cost."
    ),
    source: "Lamport: Fast Paxos, 2005, section 4; Ongaro's thesis, 10.2",
    settings: &[Setting {
        id: "nodes",
        label: phrase!("Cluster size"),
        domain: Domain::Numbers(1..=9, &[3, 5, 7]),
    }],
    columns: &[
        Column::key("protocol", phrase!("Protocol")),
        Column::key("nodes", phrase!("Cluster size")),
        Column::measured("delays", labels::DELAYS_TO_LEARN, 0),
        Column::measured("writes", labels::WRITES, 0),
        Column::measured("answer_delays", labels::DELAYS_TO_RESPONSE, 0),
        Column::measured("messages", phrase!("Messages between servers"), 0),
        Column::published("theory_delays", labels::DELAYS_TO_LEARN, "delays", 0),
        Column::published("theory_writes", labels::WRITES, "writes", 0),
        Column::published("theory_answer_delays", labels::DELAYS_TO_RESPONSE, "answer_delays", 0),
        Column::published("theory_messages", phrase!("Messages between servers"), "messages", 0),
    ],
    protocols: || protocols().map(|(entry, _)| entry.id).collect(),
    plan: |settings| Box::new(Delays::new(settings)),
};

/// The theoretical cost of one command in the normal case, from the client's request until a server
/// learns that the command was chosen.
pub(crate) struct TheoreticalCost {
    protocol: &'static str,
    pub(crate) delays: u64,
    writes: u64,
    /// The number of messages between servers as a function of cluster size, if published.
    messages: Option<fn(u64) -> u64>,
}

/// With a new ballot, Basic Paxos needs five message delays (the request, 1a, 1b, 2a and 2b) and
/// three disk writes, including the proposer's. Fast Paxos needs two delays (the request and 2b).
/// With a stable leader, Multi-Paxos and Raft need the request and one round trip to each follower.
/// The leader's own write runs in parallel with that round trip, although Lamport counts it as a
/// second write.
const THEORETICAL_COSTS: &[TheoreticalCost] = &[
    TheoreticalCost { protocol: "basic-paxos", delays: 5, writes: 3, messages: None },
    TheoreticalCost {
        protocol: "multi-paxos",
        delays: 3,
        writes: 1,
        messages: Some(|nodes| 2 * nodes.saturating_sub(1)),
    },
    TheoreticalCost { protocol: "fast-paxos", delays: 2, writes: 1, messages: None },
    TheoreticalCost {
        protocol: "raft",
        delays: 3,
        writes: 1,
        messages: Some(|nodes| 2 * nodes.saturating_sub(1)),
    },
];

/// The theoretical cost of a protocol, if it is listed.
pub(crate) fn theory(protocol: &str) -> Option<&'static TheoreticalCost> {
    THEORETICAL_COSTS.iter().find(|theory| theory.protocol == protocol)
}

/// The message delay and the disk write latency. The delay is much larger than the write latency,
/// so the total latency of a request uniquely determines the number of delays and the number of
/// writes.
const MESSAGE_DELAY: Tick = 1_000;
const WRITE_LATENCY: Tick = 1;
/// The warm-up time, long enough for any cluster to elect a leader.
const WARMUP: Tick = 5 * quorate_core::time::SECOND;
/// The maximum time to wait for a response.
const RESPONSE_TIMEOUT: Tick = 60 * quorate_core::time::SECOND;
/// The time to keep counting messages after the response, so that late acknowledgments are
/// included.
const DRAIN_TIME: Tick = 8 * MESSAGE_DELAY;

/// Indices of the metrics in a sample.
pub(crate) const DELAYS_TO_LEARN: usize = 0;
pub(crate) const WRITES: usize = 1;
pub(crate) const DELAYS_TO_RESPONSE: usize = 2;
pub(crate) const MESSAGES: usize = 3;

/// The protocols that respond to clients, each with its supported cluster sizes.
fn protocols() -> impl Iterator<Item = (Entry, &'static RangeInclusive<u16>)> {
    entries().filter_map(|entry| match entry.service()? {
        (Service::FireAndForget, _) => None,
        (_, sizes) => Some((entry, sizes)),
    })
}

/// The experiment plan, with one case per protocol and supported cluster size.
struct Delays {
    cases: Vec<(Entry, u16)>,
}

impl Delays {
    fn new(settings: &Settings) -> Self {
        let mut cases = Vec::new();
        for (protocol, supported) in protocols() {
            let sizes = settings.numbers("nodes").iter();
            let sizes = sizes.filter_map(|nodes| u16::try_from(*nodes).ok());
            let sizes = sizes.filter(|nodes| supported.contains(nodes));
            cases.extend(sizes.map(|nodes| (protocol, nodes)));
        }
        Self { cases }
    }

    /// Plots one metric against cluster size.
    fn chart(
        &self,
        title: &'static Phrase<0>,
        metric: usize,
        samples: &[Vec<Option<Sample>>],
        count: fn(&TheoreticalCost, u64) -> Option<u64>,
    ) -> Chart {
        let mut protocols = Vec::from_iter(self.cases.iter().map(|(protocol, _)| *protocol));
        protocols.dedup();
        let series = protocols.into_iter().enumerate().flat_map(|(group, protocol)| {
            let matching = || {
                let cases = self.cases.iter().zip(samples);
                cases.filter(|((other, _), _)| *other == protocol)
            };
            let measured = matching().filter_map(|((_, nodes), samples)| {
                Some((f64::from(*nodes), *samples.first()?.as_ref()?.get(metric)?))
            });
            let predicted = matching().filter_map(|((_, nodes), _)| {
                let count = count(theory(protocol.id)?, u64::from(*nodes))?;
                Some((f64::from(*nodes), count as f64))
            });
            curves(protocol.title().text(), group, measured.collect(), predicted.collect())
        });
        chart_by_nodes(title, series.collect())
    }
}

/// Builds a chart with cluster size on the x-axis.
pub(crate) fn chart_by_nodes(title: &'static Phrase<0>, series: Vec<Series>) -> Chart {
    let axis = |label| Axis { label, unit: "", scale: Scale::Linear, bounds: None };
    Chart {
        title: title.text(),
        x_axis: axis(phrase!("Cluster size")),
        y_axis: axis(title),
        series,
    }
}

/// Builds the measured and theoretical series.
pub(crate) fn curves(
    name: Text,
    group: usize,
    measured: Vec<(f64, f64)>,
    predicted: Vec<(f64, f64)>,
) -> [Series; 2] {
    let series = |origin, stroke, points| Series { name, origin, stroke, group, points };
    [
        series(Origin::Measured, Stroke::Straight, measured),
        series(Origin::Published, Stroke::Dots, predicted),
    ]
}

impl Plan for Delays {
    fn trials(&self) -> Vec<u32> {
        vec![1; self.cases.len()]
    }

    fn trial(&self, case: usize, index: u32) -> Option<Sample> {
        let (entry, nodes) = *self.cases.get(case)?;
        let protocol = quorate_catalog::find(entry.id)?;
        measure(&Setup { nodes, ..Setup::new(protocol, u64::from(index) + 1) }, false)
    }

    fn row(&self, case: usize, samples: &[Option<Sample>]) -> Row {
        let Some((protocol, nodes)) = self.cases.get(case) else { return Row::new() };
        let id = protocol.id;
        let sample = samples.first().copied().flatten();
        let measured = |metric: usize| match sample.and_then(|sample| sample.get(metric).copied()) {
            Some(count) => Cell::Count(count as u64),
            None => Cell::Nothing,
        };
        let theory = theory(id);
        let predicted = |count: Option<u64>| count.map_or(Cell::Nothing, Cell::Count);
        let messages = theory.and_then(|theory| theory.messages);
        vec![
            Cell::Word(id),
            Cell::Count((*nodes).into()),
            measured(DELAYS_TO_LEARN),
            measured(WRITES),
            measured(DELAYS_TO_RESPONSE),
            measured(MESSAGES),
            predicted(theory.map(|theory| theory.delays)),
            predicted(theory.map(|theory| theory.writes)),
            predicted(theory.map(|theory| theory.delays + 1)),
            predicted(messages.map(|messages| messages(u64::from(*nodes)))),
        ]
    }

    fn bar_charts(&self, samples: &[Vec<Option<Sample>>]) -> Vec<Chart> {
        let delays = self.chart(labels::DELAYS_TO_LEARN, DELAYS_TO_LEARN, samples, |theory, _| {
            Some(theory.delays)
        });
        let messages =
            self.chart(phrase!("Messages between servers"), MESSAGES, samples, |theory, nodes| {
                theory.messages.map(|messages| messages(nodes))
            });
        vec![delays, messages]
    }
}

/// Measures the cost of one command, from the request to the last message. If `collide` is true, a
/// second client sends a request at the same time, and each request reaches only half of the
/// servers.
pub(crate) fn measure(setup: &Setup, collide: bool) -> Option<Sample> {
    let protocol = setup.protocol;
    let network = Network { delay: (MESSAGE_DELAY, MESSAGE_DELAY), ..setup.network };
    let clients = 1 + u16::from(collide);
    let setup =
        Setup { clients, workload: 0, network, disk: (WRITE_LATENCY, WRITE_LATENCY), ..*setup };
    let mut run = Run::unchecked(&setup, &[]);
    let mut record = Record::default();
    run.run_until(Timestamp::at(WARMUP), u64::MAX, &mut record);
    let client = NodeId::client(0);
    if protocol.meta().service == Service::RequestResponse {
        send_request(&mut run, client, &mut record);
        await_response(&mut run, client, &mut record)?;
        // Let any retransmissions for the warm-up command finish.
        let idle_at = run.world().now().saturating_add(WARMUP);
        run.run_until(Timestamp::at(idle_at), u64::MAX, &mut record);
    }
    let mut record = Record::new(Detail::All);
    send_request(&mut run, client, &mut record);
    if collide {
        send_request(&mut run, NodeId::client(1), &mut record);
        split_requests(&mut run, &mut record);
    }
    let operation = await_response(&mut run, client, &mut record)?;
    let responded_at = operation.returned?.0;
    run.run_until(Timestamp::at(responded_at.saturating_add(DRAIN_TIME)), u64::MAX, &mut record);
    let trace = RequestTrace::from_record(&record, operation.command.id, &setup);
    let cost = |time: Option<Tick>| time?.checked_sub(trace.sent_at?);
    let (learned, responded_at) = (cost(trace.learned_at)?, cost(Some(responded_at))?);
    let parts = [
        learned / MESSAGE_DELAY,
        learned % MESSAGE_DELAY / WRITE_LATENCY,
        responded_at / MESSAGE_DELAY,
        trace.messages,
    ];
    Some(parts.map(|count| count as f64))
}

fn send_request(run: &mut Run, client: NodeId, record: &mut Record) {
    let operation = Operation::Set { key: Key::X, value: 1 };
    run.apply_action(Action::Request { client, to: None, operation }, record);
}

/// Drops requests in flight so that half of the servers receive only the first client's request,
/// and the other half receive only the second client's request.
fn split_requests(run: &mut Run, record: &mut Record) {
    let half = run.world().processes().len().div_ceil(2);
    let requests = run.world().in_flight().filter(|flight| flight.id.from.is_client());
    let lost = requests.map(|flight| flight.id);
    let lost = lost.filter(|id| (id.from == NodeId::client(0)) != (id.to.index() < half));
    for id in lost.collect::<Vec<_>>() {
        run.apply_action(Action::Drop(id), record);
    }
}

/// Runs until the client's latest operation completes.
fn await_response(run: &mut Run, client: NodeId, record: &mut Record) -> Option<ClientOperation> {
    let limit = run.world().now().saturating_add(RESPONSE_TIMEOUT);
    while run.world().now() < limit {
        let last = run.world().client(client)?.operations().last().copied()?;
        if last.returned.is_some() {
            return Some(last);
        }
        if !run.step(record) {
            return None;
        }
    }
    None
}

/// The timestamps and message count recorded for one request.
#[derive(Default)]
struct RequestTrace {
    /// The time at which the client sent the request to the server that responded.
    sent_at: Option<Tick>,
    /// The time at which the first server learned that the command was chosen.
    learned_at: Option<Tick>,
    /// The number of messages between servers, excluding heartbeats.
    messages: u64,
}

impl RequestTrace {
    fn from_record(record: &Record, request: RequestId, setup: &Setup) -> Self {
        let kinds = setup.protocol.meta().message_kinds;
        // A single-decree protocol may choose another client's command.
        let is_single_decree = setup.protocol.meta().service == Service::SingleDecision;
        let mut trace = Self::default();
        for event in &record.events {
            if event.sent.iter().any(|sent| is_request(&sent.packet, request)) {
                // Earlier events belong to an attempt that was redirected.
                trace = Self { sent_at: Some(event.timestamp.tick), ..Self::default() };
            }
            if trace.learned_at.is_none() && delivers_command(event, request, is_single_decree) {
                trace.learned_at = Some(event.timestamp.tick);
            }
            let between_servers = event.sent.iter().filter(|sent| {
                let (from, to) = (sent.message.from, sent.message.to);
                from != to && !from.is_client() && !to.is_client()
            });
            let is_counted = |packet: &Packet| match packet {
                Packet::Message(message) => {
                    kinds.get(message.kind()).is_some_and(|kind| kind.tone != Tone::Heartbeat)
                }
                Packet::Request(..) | Packet::Reply(..) => false,
            };
            trace.messages +=
                between_servers.filter(|sent| is_counted(&sent.packet)).count() as u64;
        }
        trace
    }
}

fn is_request(packet: &Packet, request: RequestId) -> bool {
    matches!(packet, Packet::Request(it) if it.command.id == request)
}

fn delivers_command(event: &Event, request: RequestId, accepts_any: bool) -> bool {
    let is_match = |command: Command| accepts_any || command.id == request;
    event.delivered.iter().any(|delivery| delivery.command().is_some_and(is_match))
}

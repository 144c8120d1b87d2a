//! Checks the figures against a literal reading of its definitions, in random runs.

use std::fmt::Write;

use quorate_comparison::{Figure, RowResult, RowRun, Value};
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{Key, NodeId, Operation, Outcome, Tick};
use quorate_simulator::{
    Action, Client, ClientOperation, Detail, EventKind, RandomStream, Record, Run, StreamId,
    Timestamp,
};
use quorate_test_tiers::seeds;

use crate::common::{play, try_compare};

/// Each header, and whether it promises linearizability.
const STORES: [(&str, bool); 10] = [
    ("raft", true),
    ("multi-paxos", true),
    ("zab transport=tcp reads=sync", true),
    ("zab transport=tcp", false),
    ("raft reads=local", false),
    ("totem", false),
    ("anti-entropy", false),
    ("direct-mail", false),
    ("nwr", false),
    ("two-phase-commit", false),
];
const FAULTS: [&str; 12] = [
    "crash leader",
    "crash follower",
    "pause leader",
    "isolate leader",
    "isolate minority",
    "isolate west",
    "net loss 10%",
    "delay A-BCDE 120",
    "start all",
    "resume all",
    "heal",
    "Y L S100 y",
];

const PROBE_START: Tick = SECOND;
const PROBE_END: Tick = 8 * SECOND;
const END: Tick = 14 * SECOND;

fn random_script(header: &str, seed: u64) -> String {
    let mut random = RandomStream::new(seed, StreamId::Faults);
    let mut script = format!("{header} n5 c3 x{seed} w0 d1-8\n0 site west DEZ\n");
    let _ = writeln!(
        script,
        "{}s probe rate {} reads {}%",
        PROBE_START / SECOND,
        random.between(5, 50),
        random.between(20, 80)
    );
    let mut time = 1_000;
    for _ in 0..random.between(1, 5) {
        time += random.between(100, 1_000);
        let _ = writeln!(script, "{time} {}", FAULTS[random.index(FAULTS.len())]);
    }
    if random.chance(70) {
        script += "7s heal\n7s start all\n7s resume all\n7s net loss 0\n";
    }
    format!("{script}{}s probe off\n{}s end", PROBE_END / SECOND, END / SECOND)
}

/// One operation, as a reader of the exported history would see it.
#[derive(Clone, Copy)]
struct Entry {
    operation: Operation,
    session: NodeId,
    sequence: u32,
    arrival: Tick,
    begin: Tick,
    is_refused: bool,
    has_timed_out: bool,
    response: Option<Tick>,
    /// The time and value of a success.
    success: Option<(Tick, Option<i64>)>,
    end: Tick,
}

fn history(run: &Run) -> Vec<Entry> {
    let world = run.world();
    let entry = |it: &ClientOperation| Entry {
        operation: it.command.operation,
        session: it.command.id.client,
        sequence: it.command.id.sequence,
        arrival: it.arrived,
        is_refused: matches!(it.returned, Some((_, Outcome::Rejected))),
        has_timed_out: it.has_timed_out,
        begin: it.invoked,
        response: it.returned.map(|(time, _)| time),
        success: it.acknowledgment(),
        end: it.waited_until(world.now()).expect("every client waits after a probe"),
    };
    world.clients().iter().flat_map(Client::requests).map(|request| entry(&request)).collect()
}

fn is_read(entry: &Entry) -> bool {
    matches!(entry.operation, Operation::Get { .. })
}

fn is_write(entry: &Entry) -> bool {
    !is_read(entry)
}

fn precedes(one: &Entry, other: &Entry) -> bool {
    let is_earlier_request = one.session == other.session && one.sequence < other.sequence;
    one.success.is_some_and(|(time, _)| time < other.begin || is_earlier_request)
}

/// True if every write that could have produced the value was acknowledged before `write` began.
fn is_older(value: Option<i64>, write: &Entry, history: &[Entry]) -> bool {
    let Some(value) = value else { return true };
    let producer = Operation::Set { key: write.operation.key(), value };
    history.iter().filter(|it| it.operation == producer).all(|it| precedes(it, write))
}

fn acknowledged_writes(key: Key, history: &[Entry]) -> impl Iterator<Item = &Entry> {
    history
        .iter()
        .filter(move |it| !is_read(it) && it.operation.key() == key && it.success.is_some())
}

fn stale_reads(history: &[Entry]) -> usize {
    let is_stale = |read: &&Entry| {
        let Some((_, value)) = read.success.filter(|_| is_read(read)) else { return false };
        acknowledged_writes(read.operation.key(), history)
            .any(|write| precedes(write, read) && is_older(value, write, history))
    };
    history.iter().filter(is_stale).count()
}

/// The requests of one kind from some clients, and what the definitions say about them.
struct Requests<'a> {
    entries: Vec<&'a Entry>,
    end: Tick,
    timeout: Tick,
}

impl Requests<'_> {
    fn percentile(&self, percent: usize) -> Option<Value> {
        let latency = |entry: &&Entry| {
            entry.success.map_or(Value::Never, |(time, _)| Value::Number(time - entry.arrival))
        };
        let mut latencies = Vec::from_iter(self.entries.iter().map(latency));
        latencies.sort_unstable();
        let rank = (1..=latencies.len()).find(|rank| 100 * rank >= percent * latencies.len())?;
        let has_failed = self.entries.iter().any(|entry| {
            entry.is_refused || entry.response.is_none() && self.end - entry.arrival >= self.timeout
        });
        let value = latencies[rank - 1];
        (value != Value::Never || has_failed)
            .then_some(value)
            .filter(|_| percent == 50 || latencies.len() >= 100)
    }

    /// The time at which a request's client was next served it or a later one.
    fn next_service(&self, entry: &Entry) -> Option<Tick> {
        let later = self.entries.iter().filter(|other| {
            other.session.owner() == entry.session.owner() && other.arrival >= entry.arrival
        });
        later.filter_map(|other| Some(other.success?.0)).min()
    }

    fn stall_until_end(&self) -> Option<Tick> {
        self.entries
            .iter()
            .map(|entry| self.next_service(entry).unwrap_or(self.end) - entry.arrival)
            .max()
    }

    fn stall(&self) -> Option<Value> {
        let open = self.entries.iter().filter(|entry| self.next_service(entry).is_none());
        match open.map(|entry| self.end - entry.arrival).max() {
            None => self.stall_until_end().map(Value::Number),
            Some(wait) => (wait >= self.timeout).then_some(Value::Never),
        }
    }
}

/// Checks each figure that follows from the history and the events alone.
fn check_figures(script: &str) -> Run {
    let row = try_compare(script).expect(script).rows.remove(0);
    let result = RowRun::complete(&row);
    let mut record = Record::new(Detail::Steps);
    let mut run = row.scenario.replay(u64::MAX, &mut record);
    run.finish(Timestamp::at(END));
    let history = history(&run);
    let requests = |clients: &[NodeId], is_of_kind: fn(&Entry) -> bool| Requests {
        entries: history
            .iter()
            .filter(|entry| is_of_kind(entry) && clients.contains(&entry.session.owner()))
            .collect(),
        end: END,
        timeout: run.world().client_timeout(),
    };

    let all = Vec::from_iter((0..row.scenario.setup.clients).map(NodeId::client));
    let regions =
        row.regions().into_iter().enumerate().map(|(index, region)| (Some(index), region.clients));
    for (region, clients) in regions.chain([(None, all.clone())]) {
        let writes = requests(&clients, is_write);
        let reads = requests(&clients, is_read);
        let expected = [
            (Figure::WriteP50, writes.percentile(50)),
            (Figure::WriteP99, writes.percentile(99)),
            (Figure::ReadP50, reads.percentile(50)),
            (Figure::ReadP99, reads.percentile(99)),
            (Figure::WriteStall, writes.stall()),
            (Figure::ReadStall, reads.stall()),
        ];
        assert_eq!(
            Figure::BY_REGION.map(|figure| (figure, figure.value(&result, region))),
            expected,
            "{region:?}: {script}"
        );
    }

    let shortest_write_stall =
        all.iter().filter_map(|client| requests(&[*client], is_write).stall_until_end()).min();
    check_counts(&result, &history, &record, shortest_write_stall, script);
    if let Some(changes) = Figure::LeaderChanges.value(&result, None) {
        assert_eq!(changes, Value::Number(leader_changes(&record)), "{script}");
    }
    run
}

fn check_counts(
    result: &RowResult,
    history: &[Entry],
    record: &Record,
    shortest_write_stall: Option<Tick>,
    script: &str,
) {
    let count = |applies: &dyn Fn(&Entry) -> bool| {
        history.iter().filter(|entry| applies(entry)).count() as u64
    };

    // Messages and responses are counted in the second half of the probe.
    let window = PROBE_START.midpoint(PROBE_END)..PROBE_END;
    let responses = count(&|entry| entry.success.is_some_and(|(time, _)| window.contains(&time)));
    let sent = record
        .events
        .iter()
        .filter(|event| window.contains(&event.timestamp.tick))
        .flat_map(|event| &event.sent);
    let messages = sent
        .filter(|sent| {
            matches!(sent.packet, quorate_simulator::Packet::Message(_))
                && sent.message.from != sent.message.to
        })
        .count();
    let messages_per_request_in_tenths =
        (responses > 0).then(|| (10.0 * messages as f64 / responses as f64).round() as u64);

    // A stall is an outage only if some request timed out.
    let has_timeouts = history.iter().any(|entry| entry.has_timed_out);
    let outage = shortest_write_stall.map(|stall| if has_timeouts { stall } else { 0 });

    for (figure, expected) in [
        (Figure::Unanswered, Some(count(&|entry| entry.response.is_none()))),
        (Figure::Refused, Some(count(&|entry| entry.is_refused))),
        (Figure::LongestWait, history.iter().map(|entry| entry.end - entry.arrival).max()),
        (Figure::Outage, outage),
        (Figure::MessagesPerRequest, messages_per_request_in_tenths),
    ] {
        assert_eq!(figure.value(result, None), expected.map(Value::Number), "{figure:?}: {script}");
    }
}

/// The number of times that a node began to lead after the first request had arrived.
fn leader_changes(record: &Record) -> u64 {
    let events =
        record.events.iter().skip_while(|event| !matches!(event.kind, EventKind::WorkloadRequest));
    events.filter(|event| event.new_role().is_some_and(|role| role.has_crown)).count() as u64
}

/// The different values that the nodes return when a client asks each of them.
fn read_every_node(run: &Run, key: Key) -> Vec<Option<i64>> {
    let mut values = Vec::from_iter((0..5).map(NodeId::new).filter_map(|node| {
        let (mut run, client) = (run.clone(), NodeId::client(0));
        let operation = Operation::Get { key };
        run.apply_action(
            Action::Request { client, to: Some(node), operation },
            &mut Record::default(),
        );
        let end = Timestamp::at(run.world().now() + SECOND + 500 * MILLISECOND);
        run.run_until(end, u64::MAX, &mut Record::default());
        Some(run.world().client(client)?.operations().last()?.acknowledgment()?.1)
    }));
    values.sort_unstable();
    values.dedup();
    values
}

#[test]
fn the_report_matches_an_independent_reading_for_any_seed() {
    let (mut stale, mut lost, mut diverged) = (0, 0, 0);
    for ((header, is_linearizable), seed) in
        seeds(10, 300).flat_map(|seed| STORES.map(|store| (store, seed)))
    {
        let script = random_script(header, seed);
        let run = check_figures(&script);
        let (world, history) = (run.world(), history(&run));
        let report = world.client_report();
        assert_eq!(report.stale_reads.len(), stale_reads(&history), "{script}");
        stale += report.stale_reads.len();

        // The checker shares no code with the report.
        let verdict = world.client_history().ok().map(|mut history| history.finish());
        let is_proven = verdict == Some(quorate_history_checker::Verdict::Yes);
        assert!(report.stale_reads.is_empty() || !is_proven, "{script}");
        assert!(!is_linearizable || is_proven && world.anomalies().is_empty(), "{script}");

        // A read of NWR asks several nodes, and repairs them.
        let is_whole = script.contains("7s heal") && header != "nwr";
        let is_idle = world.clients().iter().all(|client| client.pending_request().is_none());
        let (Some(lost_writes), Some(diverged_keys), true) =
            (report.lost_writes, report.diverged_keys, is_whole && is_idle)
        else {
            continue;
        };
        for key in [Key::X, Key::new("y").expect("y is a key")] {
            let values = read_every_node(&run, key);
            assert!(!values.is_empty(), "{script}");
            assert_eq!(diverged_keys.iter().any(|it| it.key == key), values.len() > 1, "{script}");
            let is_lost = |write: &&Entry| values.iter().all(|it| is_older(*it, write, &history));
            assert_eq!(
                lost_writes.iter().filter(|it| it.write.command.operation.key() == key).count(),
                acknowledged_writes(key, &history).filter(is_lost).count(),
                "{script}"
            );
        }
        (lost, diverged) = (lost + lost_writes.len(), diverged + diverged_keys.len());
    }
    assert!(stale > 0 && diverged > 0, "the runs should have anomalies: {stale} {lost} {diverged}");
}

#[test]
fn figures_that_cannot_be_known_are_absent() {
    let idle = play("raft n3 c1 w0 ~ 1s end").world().client_report();
    assert_eq!((idle.outage, idle.total.longest_wait, idle.total.stale_reads), (None, None, None));
    assert_eq!((idle.lost_writes, idle.diverged_keys), (None, None));

    // No side serves, the write is still spreading, and the protocol declares no replicas.
    for script in [
        "raft n3 c1 w0 ~ 1s X L S5 ~ 2s crash AB ~ 3s end",
        "anti-entropy n5 c1 w0 ~ 1s X A S5 ~ 1030 end",
        "two-phase-commit n3 c1 w0 ~ 1s X L S5 ~ 3s end",
    ] {
        let report = play(script).world().client_report();
        assert_eq!((report.lost_writes, report.diverged_keys), (None, None), "{script}");
    }

    let unanswered =
        play("raft n3 c1 w0 ~ 1s crash ABC ~ 2s X L S5 ~ 3s end").world().client_report();
    let total = unanswered.total;
    assert_eq!((total.unknown, total.writes.served, total.longest_wait), (1, None, Some(SECOND)));
}

#[test]
fn a_key_that_nwr_leaves_off_some_nodes_has_not_diverged() {
    let report = play("nwr n5 c1 w0 ~ 1s X L S5 ~ 2s X L S6 y ~ 5s end").world().client_report();
    assert_eq!((report.lost_writes, report.diverged_keys), (Some(vec![]), Some(vec![])));
}

//! Unit tests that run sites in synchronous cycles with instant delivery, without the simulator.

use std::collections::VecDeque;
use std::rc::Rc;

use quorate_core::erase::Node;
use quorate_core::random::{Purpose, Random, below};
use quorate_core::{
    AnyCluster, AnyMessage, AnyObservation, Bugs, Choices, Command, Effect, Env, Finding, Input,
    Inspect, Key, NodeId, Operation, Parameters, Process, PropertyReport, Protocol, RequestId,
    RuleLogging, Status, Tick, TimerCode, TimerKind, entry,
};
use quorate_protocol_harness::{NodeHarness, write};

use super::meta::META;
use super::settings::Settings;
use super::{Message, RumorMongering, StoredRumor, Timer, Update};

/// A cluster with zero message delay.
struct SyncCluster {
    processes: Vec<Process>,
    deadlines: Vec<Option<Tick>>,
    in_flight: VecDeque<(NodeId, NodeId, AnyMessage)>,
    parameters: Parameters,
    bugs: Bugs,
    clock: Tick,
    choices: SeededChoices,
    updates_sent: u64,
    /// The cycle in which each site first received a rumor from a peer.
    arrivals: Vec<u64>,
    reply_count: u64,
    monitor: Option<Rc<dyn quorate_core::AnyMonitor>>,
    violated: Vec<&'static str>,
    reached: Vec<&'static str>,
}

struct SeededChoices {
    random: Random,
    draw_count: u64,
}

impl Choices for SeededChoices {
    fn choose(&mut self, count: u32) -> u32 {
        self.draw_count += 1;
        below(self.random.draw(Purpose::Choice, 0, 0, self.draw_count), count.into()) as u32
    }
}

impl SyncCluster {
    fn new(sites: usize, seed: u64, settings: &[(&str, u32)]) -> Self {
        let mut parameters = Parameters::defaults(&META);
        for (id, value) in settings {
            let position = META.parameters.iter().position(|parameter| parameter.id == *id);
            parameters.set(&META, position.expect("the parameter should exist"), *value);
        }
        let spawn_process =
            || Process { status: Status::Up, ..Process::new(entry::<RumorMongering>()) };
        let mut cluster = Self {
            processes: (0..sites).map(|_| spawn_process()).collect(),
            deadlines: vec![None; sites],
            in_flight: VecDeque::new(),
            parameters,
            bugs: Bugs::default(),
            clock: 0,
            choices: SeededChoices { random: Random::new(seed), draw_count: 0 },
            updates_sent: 0,
            arrivals: Vec::new(),
            reply_count: 0,
            monitor: None,
            violated: Vec::new(),
            reached: Vec::new(),
        };
        for index in 0..sites {
            cluster.step(index, Input::Boot);
        }
        cluster
    }

    fn with_monitor(mut self) -> Self {
        self.monitor = Some(entry::<RumorMongering>().monitor());
        self
    }

    fn with_bug(mut self, id: &str) -> Self {
        let index = META.bugs.iter().position(|bug| bug.id == id).expect("the bug should exist");
        self.bugs = self.bugs.with(index, true);
        self
    }

    fn request(&mut self, site: usize, sequence: u32, operation: Operation) {
        let id = RequestId { client: NodeId::client(0), sequence };
        self.step(site, Input::Request(&Command { id, operation }, &[]));
        self.drain();
    }

    fn set(&mut self, site: usize, sequence: u32, value: i64) {
        self.request(site, sequence, Operation::Set { key: Key::X, value });
    }

    /// Runs the next cycle. Returns false if no timer is set.
    fn run_cycle(&mut self) -> bool {
        let Some(next) = self.deadlines.iter().flatten().min().copied() else { return false };
        self.clock = next;
        for index in 0..self.processes.len() {
            if self.deadlines[index] == Some(next) {
                self.deadlines[index] = None;
                self.step(index, Input::Timer(Timer::Cycle.code()));
            }
        }
        self.drain();
        true
    }

    /// Runs until no rumor is hot, and returns the number of cycles.
    fn run(&mut self) -> u32 {
        (1..10_000)
            .take_while(|_| {
                self.sites().any(|site| !site.hot_rumors.is_empty()) && self.run_cycle()
            })
            .last()
            .unwrap_or(0)
    }

    fn crash(&mut self, site: usize) {
        let process = &mut self.processes[site];
        let image = process.node.image();
        Rc::get_mut(&mut process.node).expect("the node should not be shared").crash(&*image);
        process.status = Status::Crashed;
        self.deadlines[site] = None;
        self.observe(AnyObservation::Crashed(NodeId::new(site as u16)));
        self.processes[site].status = Status::Up;
        self.observe(AnyObservation::Started(NodeId::new(site as u16)));
        self.step(site, Input::Boot);
    }

    fn node(&self, site: usize) -> &Node<RumorMongering> {
        self.processes[site]
            .node
            .as_any()
            .downcast_ref()
            .expect("the node should run rumor mongering")
    }

    fn sites(&self) -> impl Iterator<Item = &RumorMongering> {
        (0..self.processes.len()).filter_map(|index| self.node(index).volatile())
    }

    fn stored_rumors(&self, site: usize) -> Vec<StoredRumor> {
        self.node(site).durable().rumors.iter().copied().collect()
    }

    fn informed_count(&self) -> usize {
        (0..self.processes.len()).filter(|site| !self.stored_rumors(*site).is_empty()).count()
    }

    fn drain(&mut self) {
        while let Some((from, to, message)) = self.in_flight.pop_front() {
            self.step(to.index(), Input::Message(from, &message));
        }
    }

    fn step(&mut self, index: usize, input: Input<'_>) {
        let me = NodeId::new(index as u16);
        let mut effects = Vec::new();
        let mut env = Env {
            me,
            nodes: self.processes.len(),
            clock: self.clock,
            is_timed: true,
            skipped_time: 0,
            parameters: &self.parameters,
            bugs: self.bugs,
            rule_logging: RuleLogging::Off,
            choices: &mut self.choices,
            effects: &mut effects,
        };
        let process = &mut self.processes[index];
        let wrote_disk = Rc::get_mut(&mut process.node)
            .expect("the node should not be shared")
            .step(input, &mut env);
        if wrote_disk && matches!(input, Input::Message(..)) {
            self.arrivals.push(self.clock / Settings::of(&self.parameters).period);
        }
        self.observe(AnyObservation::Stepped(me));
        if wrote_disk && self.monitor.is_some() {
            self.processes[index].image = self.processes[index].node.image();
        }
        for effect in effects {
            match effect {
                Effect::Send { to, message, .. } => {
                    self.updates_sent += u64::from(matches!(
                        message.downcast::<RumorMongering>(),
                        Some(Message::Rumor(_))
                    ));
                    self.observe(AnyObservation::Sent(me, to, &message));
                    self.in_flight.push_back((me, to, message));
                }
                Effect::SetTimer { min, .. } => self.deadlines[index] = Some(self.clock + min),
                Effect::Reply { request, outcome, context } => {
                    self.reply_count += 1;
                    self.observe(AnyObservation::Replied(me, request, outcome, context.numbers()));
                }
                Effect::Broadcast { .. }
                | Effect::Disconnect { .. }
                | Effect::CancelTimer { .. }
                | Effect::Deliver(_)
                | Effect::Rule(_)
                | Effect::Report(_)
                | Effect::Declined
                | Effect::Halt(_) => {}
            }
        }
    }

    fn observe(&mut self, observation: AnyObservation<'_>) {
        let Some(monitor) = self.monitor.as_mut().and_then(Rc::get_mut) else { return };
        let mut report = PropertyReport::default();
        let (processes, parameters, bugs) = (&self.processes, &self.parameters, self.bugs);
        let cluster = AnyCluster { processes, parameters, bugs, now: self.clock };
        monitor.observe(observation, cluster, &mut report);
        for (index, finding) in report.drain() {
            let id = RumorMongering::PROPERTIES[index].id;
            match finding {
                Finding::Pending | Finding::Extended(_) => {}
                Finding::NotChecked(_) => panic!("{id} was not checked"),
                Finding::Reached => self.reached.push(id),
                Finding::Violated(_) => self.violated.push(id),
            }
        }
    }
}

/// Metrics averaged over many runs of one protocol variant.
#[derive(Debug, Default)]
struct Averages {
    residue: f64,
    residue_error: f64,
    traffic: f64,
    t_ave: f64,
    t_last: f64,
}

fn measure_averages(runs: u64, sites: usize, settings: &[(&str, u32)]) -> Averages {
    let mut sum = Averages::default();
    let site_count = sites as f64;
    for seed in 0..runs {
        let mut cluster = SyncCluster::new(sites, seed, settings);
        cluster.set(0, 1, 5);
        cluster.run();
        let arrivals = &cluster.arrivals;
        let residue = (site_count - cluster.informed_count() as f64) / site_count;
        sum.residue += residue;
        sum.residue_error += residue * residue;
        sum.traffic += cluster.updates_sent as f64 / site_count;
        sum.t_ave += arrivals.iter().sum::<u64>() as f64 / arrivals.len().max(1) as f64;
        sum.t_last += arrivals.iter().max().copied().unwrap_or(0) as f64;
    }
    let runs = runs as f64;
    Averages {
        residue: sum.residue / runs,
        residue_error: ((sum.residue_error - sum.residue * sum.residue / runs) / runs / runs)
            .sqrt(),
        traffic: sum.traffic / runs,
        t_ave: sum.t_ave / runs,
        t_last: sum.t_last / runs,
    }
}

const PUSH_PULL: (&str, u32) = ("mode", 2);

/// Reproduces Table 1 of Demers et al.: push with feedback and a counter on 1,000 sites.
#[test]
fn push_residue_matches_table_1() {
    let measured = measure_averages(60, 1_000, &[("k", 1)]);
    assert!((measured.residue - 0.18).abs() < 0.018, "{measured:?}");
    assert!((measured.traffic - 1.7).abs() < 0.1, "{measured:?}");
    assert!((measured.t_last - 16.8).abs() < 1.0, "{measured:?}");
}

/// Checks every row of Table 1. The residue tolerance includes a margin of three standard errors.
#[test]
#[ignore = "takes half a minute"]
fn reproduces_every_row_of_table_1() {
    let published = [
        (0.18, 1.7, 16.8),
        (0.037, 3.3, 16.9),
        (0.011, 4.5, 17.4),
        (0.0036, 5.6, 17.5),
        (0.0012, 6.7, 17.7),
    ];
    for (k, (residue, traffic, t_last)) in (1..).zip(published) {
        let measured = measure_averages(2_000, 1_000, &[("k", k)]);
        println!("push, feedback, counter, k = {k}: {measured:?}");
        let tolerance = 3.0 * measured.residue_error;
        assert!((measured.residue - residue).abs() < 0.04 * residue + tolerance);
        assert!((measured.traffic - traffic).abs() < 0.05);
        assert!((measured.t_last - t_last).abs() < 0.15);
    }
}

#[test]
fn properties_hold_for_every_variant() {
    for mode in 0..3 {
        for feedback in 0..2 {
            for stop in 0..2 {
                for (limit, hunt) in [(0, 0), (1, 0), (1, 3)] {
                    let settings = [
                        ("mode", mode),
                        ("feedback", feedback),
                        ("stop", stop),
                        ("k", 3),
                        ("limit", limit),
                        ("hunt", hunt),
                    ];
                    let mut cluster = SyncCluster::new(40, 7, &settings).with_monitor();
                    cluster.set(0, 1, 5);
                    cluster.run_cycle();
                    cluster.set(3, 2, 6);
                    cluster.run();
                    assert_eq!(cluster.violated, [""; 0], "{settings:?}");
                    assert_eq!(cluster.reply_count, 0);
                }
            }
        }
    }
}

#[test]
fn idle_push_cluster_sets_no_timers() {
    let mut cluster = SyncCluster::new(30, 1, &[]).with_monitor();
    assert!(!cluster.run_cycle());
    cluster.set(4, 1, 5);
    assert!(cluster.run() > 3);
    while cluster.run_cycle() {}
    let updates = cluster.updates_sent;
    assert!(!cluster.run_cycle());
    assert_eq!(cluster.updates_sent, updates);
}

#[test]
fn sites_with_same_updates_have_same_store() {
    let mut cluster = SyncCluster::new(12, 3, &[PUSH_PULL, ("k", 5)]).with_monitor();
    for sequence in 1..=6 {
        cluster.set(sequence as usize, sequence, i64::from(sequence));
        cluster.run_cycle();
    }
    cluster.run();
    assert!(cluster.reached.contains(&"Spread"));
    let store = cluster.node(0).durable().store();
    assert_eq!(store.get(&Key::X).map(|update| update.value), Some(6));
    for site in 0..12 {
        assert_eq!(cluster.node(site).durable().store(), store);
    }
}

#[test]
fn concurrent_pushes_are_both_necessary() {
    // Two of three sites are infective. If both push to the third site in the same cycle, both
    // receive feedback that the contact was necessary.
    let both_necessary = (0..200).any(|seed| {
        let mut cluster = SyncCluster::new(3, seed, &[("k", 1)]);
        cluster.set(0, 1, 5);
        cluster.set(1, 1, 5);
        cluster.run_cycle();
        let hot_rumors: Vec<_> =
            cluster.sites().take(2).filter_map(|site| site.hot_rumors.first()).collect();
        cluster.informed_count() == 3
            && hot_rumors.len() == 2
            && hot_rumors.iter().all(|hot| hot.feedback == super::CycleFeedback::Needed)
    });
    assert!(both_necessary);
}

#[test]
fn only_new_set_requests_start_rumors() {
    let mut cluster = SyncCluster::new(3, 1, &[]);
    cluster.request(0, 1, Operation::Add { key: Key::X, value: 1 });
    cluster.request(0, 2, Operation::Get { key: Key::X });
    cluster.request(0, 3, Operation::Cas { key: Key::X, expected: 1, value: 2 });
    assert_eq!(cluster.informed_count(), 0);
    cluster.set(0, 4, 9);
    cluster.set(0, 4, 9);
    assert_eq!(cluster.stored_rumors(0).len(), 1);
}

#[test]
fn restarted_site_keeps_rumors_but_stops_spreading() {
    let mut cluster = SyncCluster::new(5, 1, &[]).with_monitor();
    cluster.set(0, 1, 5);
    cluster.crash(0);
    assert_eq!(cluster.stored_rumors(0).len(), 1);
    assert_eq!(cluster.run(), 0);
    assert_eq!(cluster.informed_count(), 1);
    assert_eq!(cluster.violated, [""; 0]);
}

#[test]
fn single_site_sends_nothing() {
    for mode in 0..3 {
        let mut cluster = SyncCluster::new(1, 1, &[("mode", mode), ("limit", 1)]).with_monitor();
        cluster.set(0, 1, 5);
        for _ in 0..5 {
            cluster.run_cycle();
        }
        assert_eq!((cluster.updates_sent, cluster.informed_count()), (0, 1));
        assert_eq!(cluster.violated, [""; 0]);
    }
}

#[test]
fn connection_limit_reduces_push_traffic() {
    // A site whose connection is rejected neither sends an update nor increments its counter.
    let unlimited = measure_averages(30, 300, &[("k", 3)]);
    let limited = measure_averages(30, 300, &[("k", 3), ("limit", 1)]);
    assert!(limited.residue < unlimited.residue * 0.7, "{unlimited:?} {limited:?}");
    assert!(limited.traffic < unlimited.traffic, "{unlimited:?} {limited:?}");
    // If retries are allowed (`hunt` > 0), the site tries other peers instead of wasting the cycle.
    let hunting = measure_averages(30, 300, &[("k", 3), ("limit", 1), ("hunt", 8)]);
    assert!(hunting.residue < limited.residue * 0.7, "{limited:?} {hunting:?}");
    assert!(hunting.t_last < limited.t_last, "{limited:?} {hunting:?}");
}

#[test]
fn g5_violates_confirmed_delivery() {
    let run = |seed| {
        let mut cluster = SyncCluster::new(20, seed, &[("k", 1)]).with_monitor();
        cluster.set(0, 1, 5);
        cluster
    };
    let violated = (0..5).any(|seed| {
        let mut cluster = run(seed).with_bug("g5");
        cluster.run();
        cluster.violated == ["ConfirmedDelivery"]
    });
    assert!(violated);
    let mut correct_cluster = run(0);
    correct_cluster.run();
    assert_eq!(correct_cluster.violated, [""; 0]);
}

#[test]
fn g6_violates_quiescence() {
    let mut cluster = SyncCluster::new(8, 1, &[("k", 2)]).with_monitor().with_bug("g6");
    cluster.set(0, 1, 5);
    for _ in 0..40 {
        assert!(cluster.run_cycle());
    }
    assert!(cluster.violated.iter().all(|id| *id == "Quiescence"));
    assert!(!cluster.violated.is_empty());
}

#[test]
fn monitor_detects_forged_and_uncounted_updates() {
    let id = RequestId { client: NodeId::client(0), sequence: 1 };
    let update = Update { id, key: Key::X, value: 5, timestamp: 0 };
    let forged = AnyMessage::new(Message::Rumor(update));
    let mut cluster = SyncCluster::new(3, 1, &[]).with_monitor();
    cluster.step(1, Input::Message(NodeId::new(0), &forged));
    assert_eq!(cluster.violated, ["ResidueFrozen"]);
    let mut cluster = SyncCluster::new(3, 1, &[]).with_monitor();
    cluster.observe(AnyObservation::Sent(NodeId::new(0), NodeId::new(1), &forged));
    assert_eq!(cluster.violated, ["TrafficExact"]);
}

#[test]
fn feedback_for_inactive_rumor_is_ignored() {
    let mut cluster = SyncCluster::new(2, 1, &[]);
    let id = RequestId { client: NodeId::client(0), sequence: 1 };
    let late_feedback = AnyMessage::new(Message::Feedback { id, needed: true, counter: None });
    cluster.step(0, Input::Message(NodeId::new(1), &late_feedback));
    assert_eq!(cluster.informed_count(), 0);
    assert!(Timer::from_code(TimerCode { kind: 9, subject: 0 }).is_none());
}

/// Only consecutive unnecessary contacts count toward k (Demers et al. §1.4).
#[test]
fn necessary_contact_resets_counter() {
    let mut cluster = SyncCluster::new(1, 1, &[("k", 3)]);
    cluster.set(0, 1, 5);
    let id = RequestId { client: NodeId::client(0), sequence: 1 };
    let counters = [false, false, true, false].map(|needed| {
        let feedback = Message::Feedback { id, needed, counter: None };
        let feedback = AnyMessage::new(feedback);
        cluster.step(0, Input::Message(NodeId::new(1), &feedback));
        cluster.run_cycle();
        cluster.sites().find_map(|site| site.hot_rumors.first()).map(|hot| hot.counter)
    });
    assert_eq!(counters, [Some(1), Some(2), Some(0), Some(1)]);
}

/// Demers et al. §1.1: the highest timestamp wins, regardless of client sequence numbers.
#[test]
fn later_write_from_another_client_wins() {
    let mut cluster = SyncCluster::new(2, 1, &[]);
    for value in 1..=3 {
        cluster.set(0, value, i64::from(value));
    }
    cluster.clock += 1;
    let id = RequestId { client: NodeId::client(1), sequence: 1 };
    let operation = Operation::Set { key: Key::X, value: 9 };
    cluster.step(0, Input::Request(&Command { id, operation }, &[]));
    let store = cluster.node(0).durable().store();
    assert_eq!(store.get(&Key::X).map(|update| update.value), Some(9));
}

/// The cost of looking up a rumor or inspecting a site does not grow with the number of old rumors.
#[test]
fn rumor_lookup_does_not_scan() {
    let mut cluster = SyncCluster::new(1, 1, &[]);
    for sequence in 1..=100_000 {
        cluster.set(0, sequence, i64::from(sequence));
    }
    let disk = cluster.node(0).durable();
    let id = RequestId { client: NodeId::client(0), sequence: 1 };
    // Guards against a linear scan, which could take up to 10 billion steps.
    assert!((0..100_000).all(|_| disk.contains(id)));
    let view = RumorMongering::default().inspect(disk, &cluster.parameters);
    let rows = view.tables.iter().map(|table| table.rows.len());
    assert!(
        rows.chain(view.cell_rows.iter().map(|cell_row| cell_row.cells.len()))
            .all(|length| length <= 200)
    );
}

#[test]
fn synchronous_pull_omits_rumors_from_current_cycle() {
    let [me, other] = [0, 1].map(NodeId::new);
    let mut site = NodeHarness::<RumorMongering>::boot(me, "Pmode-pull");
    assert_eq!(site.request(write(1)).deliver(other, Message::Pull).sent, []);
    assert_eq!(site.fire(Timer::Cycle).deliver(other, Message::Pull).receivers(), [other]);
}

#[test]
fn coin_can_stop_before_or_after_k_contacts() {
    for (coin, contacts) in [(0, 1), (1, 9)] {
        let mut site =
            NodeHarness::<RumorMongering>::boot(NodeId::new(0), "Pstop-coin Pfeedback-blind");
        site.request(write(1)).choice = coin;
        let active_cycles = (0..9).take_while(|_| !site.fire(Timer::Cycle).sent.is_empty());
        assert_eq!(active_cycles.count(), contacts);
    }
}

//! Runs the native benchmarks and prints the results.

#[cfg(not(target_arch = "wasm32"))]
mod comparison;
#[cfg(not(target_arch = "wasm32"))]
mod grading;
#[cfg(not(target_arch = "wasm32"))]
mod memory;
#[cfg(not(target_arch = "wasm32"))]
mod model_checking;
#[cfg(not(target_arch = "wasm32"))]
mod overload;
#[cfg(not(target_arch = "wasm32"))]
mod scaling;

/// The allocator that the CLI uses. The baselines use it too.
#[cfg(not(target_arch = "wasm32"))]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

#[cfg(not(target_arch = "wasm32"))]
fn main() {
    native::main();
}

#[cfg(target_arch = "wasm32")]
fn main() {}

#[cfg(not(target_arch = "wasm32"))]
mod native {
    use std::time::Duration;

    use cpu_time::ProcessTime;
    use quorate_bench::histories::{concurrent_history, recording_with_faults, with_stale_read};
    use quorate_bench::membership::{FocaCluster, quorate_cluster};
    use quorate_bench::{
        in_memory_commits, long_timeline, raft_baseline, raftscope_workload, replicated_log,
        ring_deliveries, rumor, run_for, simulator_commits,
    };
    use quorate_core::Ratio;
    use quorate_core::random::{Purpose, Random, below};
    use quorate_core::time::SECOND;
    use quorate_history_checker::{Bounds, Store, Verdict, check};
    use quorate_simulator::{FaultIntensity, Run, Setup, generate_trial};

    use crate::comparison::bench_comparison;
    use crate::grading::bench_grading;
    use crate::model_checking::{bench_model_checking, print_peak_memory, threads};
    use crate::overload::{self, bench_overload};
    use crate::scaling::bench_scaling;

    /// Measures this process's CPU time, to reduce noise from other processes.
    pub(crate) struct Stopwatch(Duration);

    impl Stopwatch {
        pub(crate) fn start() -> Self {
            Self(ProcessTime::now().as_duration())
        }

        pub(crate) fn seconds(&self) -> f64 {
            (ProcessTime::now().as_duration() - self.0).as_secs_f64()
        }
    }

    /// Repetitions per measurement. The best time is reported.
    pub(crate) const ROUNDS: usize = 3;

    /// Repetitions for the membership benchmark. This benchmark is noisier because its working set
    /// exceeds the per-core CPU caches.
    const MEMBERSHIP_ROUNDS: usize = 12;

    pub(crate) fn main() {
        let arguments: Vec<String> = std::env::args().skip(1).collect();
        match arguments.first().map(String::as_str) {
            Some("memory") => print_peak_memory(&arguments[1]),
            Some("explore") => bench_model_checking(),
            Some("threads") => threads(),
            Some("check") => bench_linearizability(),
            Some("timeouts") => bench_timeouts(),
            Some("scaling") => bench_scaling(quorate_catalog::PROTOCOLS),
            Some("workload") => workload(),
            Some("script") => bench_custom_protocol(),
            Some("commits") => commits(),
            Some("batches") => batches(),
            Some("log") => bench_replicated_log(),
            Some("ring") => ring(),
            Some("members") => bench_membership(),
            Some("rumors") => rumors(),
            Some("compare") => bench_comparison(),
            Some("overload") => bench_overload(),
            Some("overload-memory") => overload::print_peak_memory(&arguments[1]),
            Some("grading") => bench_grading(),
            _ => {
                workload();
                bench_custom_protocol();
                commits();
                batches();
                bench_replicated_log();
                ring();
                bench_membership();
                rumors();
                bench_model_checking();
                threads();
                bench_linearizability();
                bench_timeouts();
                bench_scaling(quorate_catalog::PROTOCOLS);
                seeks();
                bench_grading();
                bench_comparison();
                bench_overload();
            }
        }
    }

    fn workload() {
        println!("RaftScope's workload, 5 servers, one request per 100 ms");
        for (name, check_properties) in
            [("properties unchecked", false), ("properties checked", true)]
        {
            let mut best = f64::MAX;
            let mut events = 0;
            for _ in 0..ROUNDS {
                let mut run = raftscope_workload(check_properties);
                let start = Stopwatch::start();
                events = run_for(&mut run, 2_000 * SECOND);
                best = best.min(start.seconds());
            }
            let rate = 2_000.0 / best;
            let millions = events as f64 / best / 1e6;
            println!("  {name:<20} {rate:>10.0} simulated s/s  {millions:>6.2} M events/s");
        }
    }

    /// Benchmarks the reference solution to the Raft lab. The runs check the properties that the
    /// lab's last step requires.
    fn bench_custom_protocol() {
        let step = quorate_guided_labs::find_step("raft/6").expect("the step should exist");
        let code = include_str!("../../../teaching/guided-labs/tests/solutions/raft.rhai");
        let protocol = step.compile(code).expect("the solution should compile");
        println!("Raft in Rhai with its invariants, 2 clients, 100 random runs");
        for (name, nodes, intensity) in [
            ("3 nodes, no faults", 3, FaultIntensity::None),
            ("3 nodes, heavy faults", 3, FaultIntensity::Heavy),
            ("5 nodes, heavy faults", 5, FaultIntensity::Heavy),
        ] {
            let (start, mut events) = (Stopwatch::start(), 0);
            for seed in 0..100 {
                let setup = Setup::new(protocol, seed);
                let setup = Setup { nodes, clients: 2, workload: SECOND / 2, ..setup };
                let trial = generate_trial(&setup, intensity);
                events += run_for(&mut Run::new(&trial.setup, &trial.actions), trial.end.tick);
            }
            println!("  {name:<22} {:>8.0} events/s", events as f64 / start.seconds());
        }
    }

    fn commits() {
        println!("commits, 3 servers, one command at a time");
        let commands = 100_000;
        let (mut quorate_rate, mut baseline_rate) = (0.0_f64, 0.0_f64);
        let mut simulator_rates = [("raft", 0.0_f64), ("zab", 0.0_f64)];
        let (mut quorate_messages, mut baseline_messages) = (0, 0);
        for _ in 0..ROUNDS {
            let start = Stopwatch::start();
            quorate_messages = in_memory_commits(1, commands);
            quorate_rate = quorate_rate.max(f64::from(commands) / start.seconds());
            let start = Stopwatch::start();
            baseline_messages = raft_baseline::commits(1, commands);
            baseline_rate = baseline_rate.max(f64::from(commands) / start.seconds());
            for (id, best) in &mut simulator_rates {
                let start = Stopwatch::start();
                let operations = simulator_commits(id, u64::from(commands));
                *best = best.max(operations as f64 / start.seconds());
            }
        }
        let per_command = |messages: u64| messages as f64 / f64::from(commands);
        let (quorate_cost, baseline_cost) =
            (per_command(quorate_messages), per_command(baseline_messages));
        println!("  bare state machines  {quorate_rate:>10.0} /s  {quorate_cost:.1} messages each");
        println!(
            "  crate raft 0.7       {baseline_rate:>10.0} /s  {baseline_cost:.1} messages each"
        );
        let [(_, raft), (_, zab)] = simulator_rates;
        println!("  full simulator       {raft:>10.0} /s");
        println!("  full simulator, ZAB  {zab:>10.0} /s");
        println!(
            "  ratios: bare {:.1}, simulator {:.1}, ZAB vs. Raft {:.2}",
            quorate_rate / baseline_rate,
            raft / baseline_rate,
            zab / raft
        );
    }

    fn batches() {
        let (window, rounds) = (64, 5_000);
        println!("commits, 3 servers, {window} commands at a time, batching enabled");
        let mut best = [f64::MAX; 2];
        for _ in 0..ROUNDS {
            for (best, implementation) in
                best.iter_mut().zip([in_memory_commits, raft_baseline::commits])
            {
                let start = Stopwatch::start();
                implementation(window, rounds);
                *best = best.min(start.seconds());
            }
        }
        let [quorate_rate, baseline_rate] =
            best.map(|seconds| f64::from(window) * f64::from(rounds) / seconds);
        println!(
            "  bare state machines  {quorate_rate:>10.0} /s\n  \
             crate raft 0.7       {baseline_rate:>10.0} /s"
        );
        println!("  ratio: {:.1}", quorate_rate / baseline_rate);
    }

    /// Compares Multi-Paxos with `omnipaxos` at several pipeline depths.
    fn bench_replicated_log() {
        println!("replicated log, commands per second (messages per command)");
        println!("  servers  window     Quorate                 omnipaxos 0.2      ratio");
        for nodes in [3, 5] {
            for window in [1, 64, 1_024] {
                let rounds = 200_000 / u32::from(window);
                let commands = f64::from(rounds) * f64::from(window);
                let (mut quorate_rate, mut baseline_rate) = (0.0_f64, 0.0_f64);
                let mut messages = (0, 0);
                for _ in 0..ROUNDS {
                    let start = Stopwatch::start();
                    messages.0 = replicated_log::run_quorate(nodes, window, rounds);
                    quorate_rate = quorate_rate.max(commands / start.seconds());
                    let start = Stopwatch::start();
                    messages.1 = replicated_log::run_baseline(nodes, window, rounds);
                    baseline_rate = baseline_rate.max(commands / start.seconds());
                }
                let [quorate_cost, baseline_cost] =
                    [messages.0, messages.1].map(|messages| messages as f64 / commands);
                println!(
                    "  {nodes:>7}  {window:>6}  {quorate_rate:>10.0} ({quorate_cost:>5.2})  \
                     {baseline_rate:>12.0} \
                     ({baseline_cost:>5.2})  {:>9.2}",
                    quorate_rate / baseline_rate
                );
            }
        }
    }

    fn ring() {
        let mut best = 0.0_f64;
        for _ in 0..ROUNDS {
            let start = Stopwatch::start();
            let deliveries = ring_deliveries(200_000);
            best = best.max(deliveries as f64 / start.seconds());
        }
        println!("ring of 16 nodes\n  full simulator       {best:>10.0} deliveries/s");
    }

    fn bench_membership() {
        println!("membership, 1000 members, 60 s of simulated time");
        for loss in [0, 5] {
            let loss_ratio = Ratio::percent(loss);
            let mut best = [(0, f64::MAX); 2];
            for _ in 0..MEMBERSHIP_ROUNDS {
                let (mut run, mut baseline) =
                    (quorate_cluster(1_000, loss_ratio), FocaCluster::new(1_000, loss_ratio));
                // Warm up until all members have started.
                run_for(&mut run, SECOND);
                baseline.run_for(SECOND);
                let implementations: [&mut dyn FnMut() -> u64; 2] =
                    [&mut || run_for(&mut run, 60 * SECOND), &mut || baseline.run_for(60 * SECOND)];
                for (best, implementation) in best.iter_mut().zip(implementations) {
                    let start = Stopwatch::start();
                    let events = implementation();
                    *best = (events, best.1.min(start.seconds()));
                }
            }
            let names = ["full simulator", "crate foca 2.0"];
            for (name, (events, seconds)) in names.iter().zip(best) {
                let (rate, millions) = (60.0 / seconds, events as f64 / seconds / 1e6);
                let name = format!("{name}, {loss}% loss");
                println!("  {name:<25} {rate:>7.0} simulated s/s  {millions:>6.2} M events/s");
            }
            let [(quorate_events, quorate_seconds), (baseline_events, baseline_seconds)] = best;
            let events = quorate_events as f64
                / quorate_seconds
                / (baseline_events as f64 / baseline_seconds);
            println!(
                "  ratios: events {events:.1}, simulated time {:.1}",
                baseline_seconds / quorate_seconds
            );
        }
    }

    fn rumors() {
        println!("rumor spreading to quiescence, push with feedback, k = 2");
        for sites in [1_000, 10_000] {
            for (name, check_properties) in
                [("properties unchecked", false), ("properties checked", true)]
            {
                let (mut events, mut best) = (0, f64::MAX);
                for _ in 0..ROUNDS {
                    let start = Stopwatch::start();
                    events = rumor(sites, check_properties);
                    best = best.min(start.seconds());
                }
                let (milliseconds, millions) = (best * 1e3, events as f64 / best / 1e6);
                println!(
                    "  {sites:>6} sites, {name:<20} {milliseconds:>7.1} ms  \
                     {millions:>6.2} M events/s"
                );
            }
        }
    }

    fn bench_linearizability() {
        println!("linearizability of one register");
        let sizes = [(5, 2_000), (5, 20_000), (20, 200), (20, 2_000), (20, 20_000), (20, 200_000)];
        for (clients, operations) in sizes {
            let history = concurrent_history(clients, operations);
            let bounds = Bounds { steps: u64::MAX, memory: usize::MAX, ..Bounds::default() };
            let (mut best, mut steps) = (f64::MAX, 0);
            for _ in 0..ROUNDS {
                let start = Stopwatch::start();
                let report = check(Store::default(), &history, bounds);
                (best, steps) = (best.min(start.seconds() * 1e3), report.steps);
                assert_eq!(report.verdict, Verdict::Yes);
            }
            println!(
                "  {clients:>2} clients, {operations:>6} operations {best:>7.1} ms, {steps} steps"
            );
            #[cfg(feature = "porcupine")]
            {
                let timeout = Duration::from_secs(5);
                let start = Stopwatch::start();
                let verdict = quorate_bench::porcupine::check(&history, timeout);
                assert_ne!(verdict, Some(false));
                let end = if verdict.is_some() { "" } else { ", timed out" };
                println!("  {:>29} {:>7.1} ms{end}", "porcupine-rs 0.3", start.seconds() * 1e3);
            }
        }
    }

    fn bench_timeouts() {
        println!("linearizability of a recording with timeouts, within the default limits");
        for minutes in [1, 10] {
            let valid = recording_with_faults(60 * minutes);
            let stale = with_stale_read(&valid);
            for (name, history, verdict) in
                [("valid", valid, Verdict::Yes), ("stale", stale, Verdict::No)]
            {
                let (mut best, mut steps) = (f64::MAX, 0);
                for _ in 0..ROUNDS {
                    let start = Stopwatch::start();
                    let report = check(Store::default(), &history, Bounds::default());
                    (best, steps) = (best.min(start.seconds() * 1e3), report.steps);
                    assert_eq!(report.verdict, verdict);
                }
                let operations = history.len();
                println!(
                    "  {minutes:>2} min, {name}, {operations:>6} operations {best:>7.1} ms, \
                     {steps} steps"
                );
            }
        }
    }

    fn seeks() {
        let mut timeline = long_timeline(1_000_000);
        let end = timeline.clock();
        let random = Random::new(1);
        let mut durations: Vec<f64> = (0..200)
            .map(|round| {
                let tick = below(random.draw(Purpose::Choice, 0, 0, round), end);
                let start = Stopwatch::start();
                assert!(timeline.seek(tick, u64::MAX));
                start.seconds() * 1e3
            })
            .collect();
        durations.sort_by(f64::total_cmp);
        println!("seek latency in a run of {} events (ms)", timeline.branch().frontier().events);
        println!(
            "  median {:.2}  p95 {:.2}  max {:.2}",
            durations[100], durations[190], durations[199]
        );
    }
}

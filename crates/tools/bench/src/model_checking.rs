//! Benchmarks of the model checker: throughput, memory usage and parallel speedup.

use quorate_bench::two_phase::TwoPhase;
use quorate_bench::{explore_protocol, explore_two_phase};
use stateright::{Checker, Model};

use crate::memory::{measure_peak_kilobytes, print_peak_kilobytes};
use crate::native::Stopwatch;

/// Repetitions per measurement.
const ROUNDS: usize = 7;

/// The number of participants in the two-phase commit model.
const PARTICIPANTS: u32 = 8;

/// The ID and client count of each built-in protocol to check.
const PROTOCOLS: [(&str, u16); 2] = [("basic-paxos", 3), ("raft", 1)];

/// A named single-threaded search. The function runs the search and returns the number of states.
type Workload = (&'static str, fn() -> u64);

const WORKLOADS: [Workload; 4] = [
    ("Basic Paxos", || explore_protocol(PROTOCOLS[0].0, PROTOCOLS[0].1, 1).distinct),
    ("Raft", || explore_protocol(PROTOCOLS[1].0, PROTOCOLS[1].1, 1).distinct),
    ("two-phase commit model", || explore_two_phase(PARTICIPANTS).distinct),
    ("two-phase commit, stateright", || {
        let checker = TwoPhase { participant_count: PARTICIPANTS as usize }.checker().threads(1);
        checker.spawn_bfs().join().unique_state_count() as u64
    }),
];

pub(crate) fn bench_model_checking() {
    println!("model checking, breadth-first, one thread");
    let mut best = [(f64::MAX, 0); WORKLOADS.len()];
    for _ in 0..ROUNDS {
        for ((seconds, states), (_, search)) in best.iter_mut().zip(WORKLOADS) {
            let start = Stopwatch::start();
            *states = search();
            *seconds = seconds.min(start.seconds());
        }
    }
    for ((seconds, states), (name, _)) in best.into_iter().zip(WORKLOADS) {
        let rate = states as f64 / seconds;
        let kilobytes = measure_peak_kilobytes(&["memory", name]).unwrap_or(f64::NAN);
        let bytes = kilobytes * 1_024.0 / states as f64;
        println!("  {name:28} {states:>8} states {rate:>9.0} states/s {bytes:>4.0} bytes/state");
    }
}

/// Measures the two-thread speedup as the median of the per-round ratios. Comparing best times
/// would penalize the two-thread run, because it reaches full speed only when no other process uses
/// either core.
#[allow(clippy::disallowed_methods, reason = "parallel speedup is measured in wall-clock time")]
pub(crate) fn threads() {
    println!("model checking, two threads vs. one");
    for (id, clients) in PROTOCOLS {
        let seconds = |threads| {
            let start = std::time::Instant::now();
            std::hint::black_box(explore_protocol(id, clients, threads));
            start.elapsed().as_secs_f64()
        };
        let mut ratios: Vec<f64> = (0..ROUNDS).map(|_| seconds(1) / seconds(2)).collect();
        ratios.sort_by(f64::total_cmp);
        let [min, median, max] = [0, ROUNDS / 2, ROUNDS - 1].map(|rank| ratios[rank]);
        println!("  {id:12} speedup {median:.2} (from {min:.2} to {max:.2})");
    }
}

/// Runs one workload and prints this process's peak memory usage in kilobytes, if it is available.
pub(crate) fn print_peak_memory(workload: &str) {
    let found = WORKLOADS.into_iter().find(|(name, _)| *name == workload);
    let (_, search) = found.expect("the workload should exist");
    std::hint::black_box(search());
    print_peak_kilobytes();
}

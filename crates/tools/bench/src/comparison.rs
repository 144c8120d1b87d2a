//! Benchmarks the comparison of five protocols, and how its cost grows with the duration.

use quorate_catalog::{CLIENT_SCENARIOS, COMPARED_PROTOCOLS, PROTOCOLS, find};
use quorate_comparison::{Comparison, RowRun};
use quorate_core::Language;
use quorate_scenario::decode_comparison;

use crate::native::{ROUNDS, Stopwatch};

/// The CPU time of each row, in milliseconds.
fn row_times(script: &str) -> Vec<(String, f64)> {
    let scenario = decode_comparison(script, PROTOCOLS).expect("the script should parse").scenario;
    let defaults = Vec::from_iter(COMPARED_PROTOCOLS.iter().filter_map(|id| find(id)));
    let comparison = Comparison::new(&scenario, &defaults, Language::English).expect("it is valid");
    let rows = comparison.rows.iter().map(|row| {
        let times = (0..5 * ROUNDS).map(|_| {
            let start = Stopwatch::start();
            assert!(RowRun::complete(row).is_finished);
            start.seconds() * 1e3
        });
        (row.name(Language::English), times.fold(f64::MAX, f64::min))
    });
    rows.collect()
}

pub(crate) fn bench_comparison() {
    println!("Comparisons, all rows with one seed");
    for builtin in CLIENT_SCENARIOS {
        let total: f64 = row_times(builtin.script).iter().map(|(_, time)| time).sum();
        println!("  {:<20} {total:>7.1} ms", builtin.id);
    }
    println!("The leader is isolated for the middle third of a probe: 12 s and 120 s");
    let [short, long] = [1, 10].map(|scale| {
        let [start, cut, heal, stop, end] = [1, 4, 7, 10, 12].map(|seconds| seconds * scale);
        row_times(&format!(
            "raft n5 c3 d1-2 ~ {start}s probe 300 ~ {cut}s isolate leader ~ {heal}s heal ~ \
             {stop}s probe off ~ {end}s end"
        ))
    });
    for ((name, short), (_, long)) in short.iter().zip(long) {
        println!("  {name:<20} {short:>7.1} ms {long:>7.1} ms {:>6.1}×", long / short);
    }
}

//! Benchmarks the built-in questions, and how the cost of a comparison grows with its size.

use quorate_catalog::{CLIENT_SCENARIOS, COMPARED_PROTOCOLS, PROTOCOLS, find};
use quorate_comparison::{
    Coverage, Curve, CurvePicture, CurveTable, RowRun, Sample, default_seeds,
};
use quorate_core::Language;
use quorate_scenario::CurveScript;

use crate::native::{ROUNDS, Stopwatch};

pub(crate) fn curve(script: &str) -> Curve {
    let source = CurveScript::decode(script, PROTOCOLS).expect("the script should parse");
    let defaults = Vec::from_iter(COMPARED_PROTOCOLS.iter().filter_map(|id| find(id)));
    Curve::new(source, &defaults, Language::English).expect("it is valid")
}

/// The shortest CPU time of several attempts, in milliseconds.
pub(crate) fn fastest(work: impl Fn()) -> f64 {
    let times = (0..ROUNDS).map(|_| {
        let start = Stopwatch::start();
        work();
        start.seconds() * 1e3
    });
    times.fold(f64::MAX, f64::min)
}

/// The time of each row with one seed.
fn row_times(script: &str) -> Vec<(String, f64)> {
    let time = |row| fastest(|| assert!(RowRun::complete(row).is_finished));
    curve(script).rows().map(|row| (row.name(Language::English), time(row))).collect()
}

/// The time from a curve's script to its picture and its table.
fn curve_time(script: &str, seeds: u64) -> f64 {
    fastest(|| {
        let curve = curve(script);
        let results = Vec::from_iter(curve.rows().map(RowRun::complete));
        let (mut spreads, numbers) = curve.start_spreads(&results, seeds);
        for (index, row) in numbers.map(|number| curve.numbered_run(number)) {
            spreads[index].add(&Sample::new(&row, &RowRun::complete(&row)));
        }
        let language = Language::English;
        let table = CurveTable { curve: &curve, results: &results, spreads: &spreads, language };
        let picture = CurvePicture { table, width: 860.0, url: None, selected: None }.shape();
        std::hint::black_box((picture, table.markdown(Coverage::Main)));
    })
}

/// A deployment that loses a node, with one point for each of `points` seeds.
fn sized_curve(points: u64, seconds: u64) -> String {
    let values = Vec::from_iter((1..=points).map(|point| (100 * point).to_string())).join(" ");
    format!(
        "vary seed {values}\nplot write_stall\nraft n5 c3 d1-2 seed=$seed\n\
         1s probe rate 30 reads 50%\n{crash}s crash leader\n{seconds}s end",
        crash = seconds / 2
    )
}

pub(crate) fn bench_comparison() {
    println!("Comparisons, all rows and points: one seed, and the default number of seeds");
    for builtin in CLIENT_SCENARIOS {
        let total: f64 = row_times(builtin.script).iter().map(|(_, time)| time).sum();
        let results = Vec::from_iter(curve(builtin.script).rows().map(RowRun::complete));
        println!("  {:<20} {total:>7.1} ms × {}", builtin.id, default_seeds(&results));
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

    let small = curve_time(&sized_curve(2, 20), 2);
    println!("A curve of 2 points, 2 seeds and 20 s: {small:.1} ms");
    let larger = [
        ("6 × the points", curve_time(&sized_curve(12, 20), 2)),
        ("10 × the seeds", curve_time(&sized_curve(2, 20), 20)),
        ("10 × the duration", curve_time(&sized_curve(2, 200), 2)),
    ];
    for (name, time) in larger {
        println!("  {name:<20} {time:>7.1} ms {:>6.1}×", time / small);
    }
}

//! Benchmarks runs in which all 768 sessions of three clients are busy.

use quorate_comparison::RowRun;

use crate::comparison::{curve, fastest};
use crate::memory::{measure_peak_kilobytes, print_peak_kilobytes};

const PROTOCOLS: [&str; 5] = ["raft", "multi-paxos", "zab", "totem", "nwr"];

/// Requests arrive several times faster than the nodes can serve them.
fn overloaded(protocol: &str, seconds: u64) -> String {
    format!(
        "{}\n0 cost message 100us entry 100us\n\
         1s probe rate 10000 reads 50% keys 100 timeout 60s\n{}s end",
        header(protocol),
        1 + seconds
    )
}

/// Without costs, each client rarely needs a second session.
fn idle(protocol: &str) -> String {
    format!("{}\n1s probe rate 100 reads 50% keys 100\n60s end", header(protocol))
}

/// The variable keeps the other protocols from being added as rows.
fn header(protocol: &str) -> String {
    format!("vary seed 1 2\n{protocol} nodes=3 clients=3 delay=200us disk=1ms seed=$seed")
}

/// Runs a script's first row with all its checks and figures. Returns the number of events.
fn simulate(script: &str) -> u64 {
    let mut run = RowRun::new(&curve(script).points[0].rows[0]);
    while !run.advance(u64::MAX) {}
    assert!(run.finish().is_finished);
    run.world().events()
}

pub(crate) fn print_peak_memory(script: &str) {
    simulate(script);
    print_peak_kilobytes();
}

struct Cost {
    milliseconds: f64,
    events: u64,
    kilobytes: f64,
}

impl Cost {
    fn of(script: &str) -> Self {
        Self {
            milliseconds: fastest(|| _ = simulate(script)),
            events: simulate(script),
            kilobytes: measure_peak_kilobytes(&["overload-memory", script]).unwrap_or(f64::NAN),
        }
    }

    fn nanoseconds_per_event(&self) -> f64 {
        self.milliseconds * 1e6 / self.events as f64
    }
}

pub(crate) fn bench_overload() {
    println!("An event with few and with 768 busy sessions, and ten times 20,000 requests");
    for protocol in PROTOCOLS {
        let short = Cost::of(&overloaded(protocol, 2));
        let long = Cost::of(&overloaded(protocol, 20));
        let few = Cost::of(&idle(protocol)).nanoseconds_per_event();
        let busy = long.nanoseconds_per_event();
        println!(
            "  {protocol:<12} {few:>6.0} ns {busy:>6.0} ns {:>5.1}×   \
             time {:>5.1}×   memory {:>5.1}×",
            busy / few,
            long.milliseconds / short.milliseconds,
            long.kilobytes / short.kilobytes
        );
    }
}

//! The WebAssembly benchmarks, run under Node.js. Use `--nocapture` to see the results.
#![cfg(target_arch = "wasm32")]

use js_sys::{Function, Reflect};
use quorate_bench::{explore_two_phase, long_timeline, raftscope_workload, run_for};
use quorate_core::random::{Purpose, Random, below};
use quorate_core::time::SECOND;
use wasm_bindgen::JsCast;
use wasm_bindgen_test::{console_log, wasm_bindgen_test};

/// Repetitions per workload. The best time is reported, to exclude JIT warm-up.
const ROUNDS: usize = 4;

/// Returns the process's CPU time in milliseconds, falling back to wall-clock time.
fn now() -> f64 {
    cpu_time_ms().unwrap_or_else(js_sys::Date::now)
}

fn cpu_time_ms() -> Option<f64> {
    let process = Reflect::get(&js_sys::global(), &"process".into()).ok()?;
    let usage = Reflect::get(&process, &"cpuUsage".into()).ok()?;
    let usage = usage.dyn_into::<Function>().ok()?.call0(&process).ok()?;
    let part = |name: &str| Reflect::get(&usage, &name.into()).ok()?.as_f64();
    Some((part("user")? + part("system")?) / 1e3)
}

#[wasm_bindgen_test]
fn workload() {
    for (name, check_properties) in [("properties unchecked", false), ("properties checked", true)]
    {
        let mut events = 0;
        let mut seconds = f64::MAX;
        for _ in 0..ROUNDS {
            let mut run = raftscope_workload(check_properties);
            let start = now();
            events = run_for(&mut run, 2_000 * SECOND);
            seconds = seconds.min((now() - start) / 1e3);
        }
        let (rate, millions) = (2_000.0 / seconds, events as f64 / seconds / 1e6);
        console_log!("  {name:<20} {rate:>10.0} simulated s/s  {millions:>6.2} M events/s");
        assert!(events > 100_000);
    }
}

#[wasm_bindgen_test]
fn bench_model_checking() {
    let mut seconds = f64::MAX;
    let mut states = 0;
    for _ in 0..ROUNDS {
        let start = now();
        states = explore_two_phase(8).distinct;
        seconds = seconds.min((now() - start) / 1e3);
    }
    let rate = states as f64 / seconds;
    console_log!("  two-phase commit with 8 participants: {rate:.0} states/s");
}

/// Returns the size of the WebAssembly memory in bytes. The memory never shrinks.
fn memory() -> f64 {
    let buffer = Reflect::get(&wasm_bindgen::memory(), &"buffer".into());
    let bytes = buffer.and_then(|buffer| Reflect::get(&buffer, &"byteLength".into()));
    bytes.ok().and_then(|bytes| bytes.as_f64()).unwrap_or(f64::NAN)
}

#[wasm_bindgen_test]
fn seeks() {
    let before = memory();
    let mut timeline = long_timeline(1_000_000);
    let events = timeline.branch().frontier().events;
    let megabytes = (memory() - before) / 1e6;
    console_log!("  timeline of {events} events: {megabytes:.1} MB");
    assert!(megabytes < 128.0, "the snapshots exceed their memory limit");
    let end = timeline.clock();
    let random = Random::new(1);
    let mut durations: Vec<f64> = (0..60)
        .map(|round| {
            let tick = below(random.draw(Purpose::Choice, 0, 0, round), end);
            let start = now();
            assert!(timeline.seek(tick, u64::MAX));
            now() - start
        })
        .collect();
    durations.sort_by(f64::total_cmp);
    console_log!("  seek latency (ms): median {:.1}, max {:.1}", durations[30], durations[59]);
}

//! Measures the rendering cost while the simulation is paused and while it is playing.

use std::time::Duration;

use serde_json::json;

use crate::page::{Key, PageBuilder};
use crate::simulator::{FIVE_NODES, run_fragment};

/// Counts animation frame requests and records the script time of each frame in milliseconds.
const COUNT_FRAMES: &str = "
    window.frame_requests = 0;
    window.frame_costs = [];
    const request = window.requestAnimationFrame.bind(window);
    window.requestAnimationFrame = (work) => {
        window.frame_requests += 1;
        return request((now) => {
            const start = performance.now();
            work(now);
            window.frame_costs.push(performance.now() - start);
        });
    };";

#[test]
fn paused_page_requests_no_frames() {
    let page = PageBuilder::new(&run_fragment(FIVE_NODES)).with_script(COUNT_FRAMES).open();
    let requested_frames =
        || page.evaluate("return window.frame_requests").as_f64().unwrap_or(-1.0);
    page.find("button", "Play");
    page.wait_until_settled();
    let before = requested_frames();
    page.pause(Duration::from_millis(700));
    assert_eq!(requested_frames(), before, "frames were requested before playback");

    page.find("button", "Play").click();
    page.find("button", "Pause");
    page.wait_until("frames", "return window.frame_requests > 5");
    page.find("button", "Pause").click();
    page.find("button", "Play");
    page.wait_until_settled();
    let before = requested_frames();
    page.pause(Duration::from_millis(700));
    assert_eq!(requested_frames(), before, "frames were requested after pausing");
}

#[test]
fn offscreen_simulator_requests_no_frames() {
    let page = PageBuilder::new("").with_script(COUNT_FRAMES).open();
    page.find("button", "Pause");
    page.evaluate("document.querySelector('footer').scrollIntoView()");
    page.wait_until_settled();
    page.pause(Duration::from_millis(400));
    let requested_frames =
        || page.evaluate("return window.frame_requests").as_f64().unwrap_or(-1.0);
    let before = requested_frames();
    page.pause(Duration::from_millis(500));
    assert_eq!(requested_frames(), before);
}

/// Records the timestamp of every frame after the first key press.
const RECORD_FRAME_TIMES: &str = "
    window.frame_times = [];
    const record = (now) => { window.frame_times.push(now); requestAnimationFrame(record); };
    addEventListener('keydown', () => requestAnimationFrame(record),
        { capture: true, once: true });";

const FRAME_INTERVALS: &str = "
    const spans = frame_times.slice(1).map((now, index) => now - frame_times[index]);
    const median = spans.toSorted((one, other) => one - other)[spans.length >> 1];
    const late = spans.filter((span) => span > 1.5 * median).length;
    const per_second = Math.round(1000 * spans.length / (frame_times.at(-1) - frame_times[0]));
    return { frames: spans.length, per_second, median, late, longest: Math.max(...spans) }";

#[test]
#[ignore = "benchmark: cargo xtask bench"]
fn benchmark_frame_times_of_every_protocol() {
    for id in quorate_catalog::entries().map(|entry| entry.id) {
        let run = format!("#/lab?s=1.{id}~1000.end");
        for slowdown in [1, 4] {
            let page = PageBuilder::new(&run).with_script(RECORD_FRAME_TIMES).isolated().open();
            page.select(".protocol-diagram");
            page.devtools("Emulation.setCPUThrottlingRate", json!({ "rate": slowdown }));
            page.pause(Duration::from_secs(1));
            page.key(Key::Space);
            page.pause(Duration::from_secs(4));
            let intervals = page.evaluate(FRAME_INTERVALS);
            println!("{id}, {slowdown}x CPU throttling; frame intervals in ms: {intervals}");
            assert!(page.state()["time"].as_f64() > Some(1_000.0), "{id} did not play");
        }
    }
}

#[test]
#[ignore = "benchmark: cargo xtask bench"]
fn benchmark_frame_times_with_ten_thousand_nodes() {
    for per_frame_script in ["", "quorate.changes()", "quorate.state()"] {
        play_ten_thousand_nodes(per_frame_script);
    }
}

fn play_ten_thousand_nodes(per_frame_script: &str) {
    // The run lasts until the rumor has reached every node.
    let run = "rumor n10000 c1 x5 Pk-1 Ptiming-events\n0 X A S5";
    let builder = PageBuilder::new(&format!("{}&speed=1", run_fragment(run))).with_service_worker();
    let page = builder.with_script(RECORD_FRAME_TIMES).isolated().open();
    page.find("application", "Grid view");
    page.state();
    page.evaluate(&format!(
        "(function poll() {{ {per_frame_script}; requestAnimationFrame(poll) }})()"
    ));
    page.pause(Duration::from_secs(1));
    page.key(Key::Space);
    page.pause(Duration::from_secs(6));
    println!(
        "10000 nodes {per_frame_script}; frame intervals in ms: {}",
        page.evaluate(FRAME_INTERVALS)
    );
    let time = page.state()["time"].as_f64();
    assert!(time > Some(4_000.0) || per_frame_script.contains("state"), "{time:?}");
}

#[test]
#[ignore = "benchmark: cargo xtask bench"]
fn benchmark_frame_cost_with_many_messages_in_flight() {
    // High latency and short intervals keep many messages in flight.
    for (delay, min_in_flight) in [("180-220", 30), ("1500-1600", 200)] {
        let script = format!(
            "raft n7 c2 x3 w0 d{delay} Pelectionmin-9000 Pelectionmax-9900\n\
             100 fire A election\n5000 end"
        );
        let page =
            PageBuilder::new(&run_fragment(&script)).with_script(COUNT_FRAMES).isolated().open();
        let in_flight = page.state()["messages"].as_array().map_or(0, Vec::len);
        page.evaluate("window.frame_costs = []");
        page.find("button", "Play").click();
        page.wait_until("frames", "return window.frame_costs.length > 120");
        let script = "const costs = window.frame_costs.slice(20);
            costs.sort((one, other) => one - other);
            const at = (quantile) => costs[Math.floor(costs.length * quantile)].toFixed(1);
            const drawn = document.querySelectorAll('.message[data-message]').length;
            return { drawn, median: at(0.5), p95: at(0.95), p999: at(0.999) }";
        let costs = page.evaluate(script);
        println!("{in_flight} messages; script time per frame in ms: {costs}");
        assert!(in_flight >= min_in_flight, "{in_flight}");
        assert!(costs["drawn"].as_u64() > Some(0), "no message was drawn");
    }
}

//! Measures the rendering cost while the simulation is paused and while it is playing.

use std::path::Path;
use std::time::Duration;

use serde_json::json;

use crate::downloads::benchmarked_sites;
use crate::page::{Key, Page, PageBuilder};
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
    page.play_frames(7);
    assert_eq!(requested_frames(), before, "frames were requested before playback");

    page.find("button", "Play").click();
    page.find("button", "Pause");
    page.wait_until("frames", "return window.frame_requests > 5");
    page.find("button", "Pause").click();
    page.find("button", "Play");
    page.wait_until_settled();
    let before = requested_frames();
    page.play_frames(7);
    assert_eq!(requested_frames(), before, "frames were requested after pausing");
}

/// True if the app has requested no frame while two went by.
const HAVE_FRAMES_STOPPED: &str = "const before = frame_requests;
    return settleApp(2).then(() => frame_requests === before)";

#[test]
fn offscreen_simulator_requests_no_frames() {
    let page = PageBuilder::new("").with_script(COUNT_FRAMES).open();
    page.find("button", "Pause");
    page.evaluate("document.querySelector('footer').scrollIntoView()");
    page.wait_until_settled();
    page.poll_until("the frames to stop", HAVE_FRAMES_STOPPED);
    let requested_frames =
        || page.evaluate("return window.frame_requests").as_f64().unwrap_or(-1.0);
    let before = requested_frames();
    page.play_frames(7);
    assert_eq!(requested_frames(), before);
}

#[test]
fn the_demo_pauses_after_a_minute_without_input() {
    let capture_timer = "const schedule = setTimeout;
        window.setTimeout = (work, ms) =>
            ms === 60000 ? (window.expire = work, 0) : schedule(work, ms);";
    let page = PageBuilder::new("").with_script(capture_timer).open();
    page.find("button", "Pause");
    page.wait_until("the timer", "return 'expire' in window");
    page.evaluate("expire()");
    page.find("button", "Play");
    page.find("button", "Resume the demo").click();
    page.find("button", "Pause");
    page.wait_until_gone("button", "Resume the demo");
}

#[test]
fn only_quiet_free_play_pauses_after_five_minutes() {
    // Records the pending timer, if there is one.
    let capture_timer = "const [schedule, cancel] = [setTimeout, clearTimeout];
        window.setTimeout = (work, ms) => ms !== 300000 ? schedule(work, ms)
            : (window.expire = work, window.id = schedule(work, ms));
        window.clearTimeout = (id) => (id === window.id && delete window.expire, cancel(id));";
    let open = |options: &str| {
        let url = format!("?play=1&{options}#/lab?s=1.raft.n5.x7.w0~3000.end");
        PageBuilder::new(&url).with_script(capture_timer).open()
    };
    let page = open("");
    page.wait_until("the timer", "return 'expire' in window && (expire(), true)");
    page.wait_for_text("Paused after five minutes");
    page.find("button", "Play").click();
    page.wait_until("the notice to go", "return !/Paused after/.test(document.body.innerText)");
    page.wait_until("the timer", "return 'expire' in window && 'quorate' in window");
    page.evaluate("quorate.play()");
    page.wait_until("the script to take over", "return !('expire' in window)");

    for options in ["ui=slide", "ui=figure&loop=1"] {
        let page = open(options);
        page.wait_until("the app", "return 'quorate' in window");
        page.play_frames(20);
        assert_eq!(page.evaluate("return 'id' in window"), false, "{options}");
    }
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

/// Makes every frame last 1/60 s for the app, so that it does the same work on any machine.
/// `playFrames` resolves after the given number of frames.
const VIRTUAL_FRAMES: &str = "
    let now = 0, latest, waiting;
    const request = requestAnimationFrame.bind(window);
    performance.now = () => now;
    window.requestAnimationFrame = (work) => request((real) => {
        if (real !== latest) {
            [latest, now] = [real, now + 1000 / 60];
            if (waiting && --waiting.frames === 0) waiting.resolve();
        }
        work(now);
    });
    window.playFrames = (frames) => new Promise((resolve) => waiting = { frames, resolve });";

/// The main thread's CPU time.
pub(crate) fn thread_seconds(page: &Page) -> f64 {
    cpu_seconds(page, "ThreadTime")
}

/// One of Chromium's CPU times. The `Performance` domain must be enabled.
pub(crate) fn cpu_seconds(page: &Page, name: &str) -> f64 {
    let metrics = page.devtools("Performance.getMetrics", json!({}));
    let mut metrics = metrics["metrics"].as_array().into_iter().flatten();
    let metric = metrics.find(|it| it["name"] == name);
    metric.and_then(|it| it["value"].as_f64()).expect("Chromium should report this time")
}

/// Plays `frames` frames, and returns the main thread's CPU time per frame, in milliseconds. It
/// includes script, style, layout and paint, but not rasterization.
fn cpu_ms_per_frame(page: &Page, frames: u32) -> f64 {
    let before = thread_seconds(page);
    let play =
        format!("quorate.play(); playFrames({frames}).then(quorate.pause).then(arguments[0])");
    page.evaluate_async(&play);
    (thread_seconds(page) - before) * 1_000.0 / f64::from(frames)
}

#[test]
#[ignore = "benchmark: cargo xtask bench"]
fn benchmark_cpu_time_per_frame() {
    for site in benchmarked_sites() {
        println!("{}", site.display());
        report_cpu_time_per_frame(&site);
    }
}

fn report_cpu_time_per_frame(site: &Path) {
    let ids = ["raft", "multi-paxos", "zab", "totem", "swim", "anti-entropy", "chord", "snapshots"];
    for (width, height) in [(1280, 800), (390, 844)] {
        let open = |run: &str| {
            let builder = PageBuilder::new(&format!("#/lab?{run}&play=0")).size(width, height);
            let builder = builder.with_site(site.to_owned());
            let page = builder.with_script(VIRTUAL_FRAMES).isolated().open();
            page.select(".protocol-diagram");
            page.state();
            page.devtools("Performance.enable", json!({}));
            // The first frames compile the code, and load the remaining chunks.
            cpu_ms_per_frame(&page, 120);
            page
        };
        for id in ids {
            let page = open(&format!("p={id}"));
            let opening = cpu_ms_per_frame(&page, 150);
            page.evaluate("quorate.act('crash B')");
            let mean = f64::midpoint(opening, cpu_ms_per_frame(&page, 150));
            println!("{id} at {width}×{height}: {mean:.2} ms of CPU time per frame");
        }
        let page = open("s=1.raft.n5.c3.x7.w300~10000.end&speed=1");
        println!(
            "a workload at {width}×{height}: {:.2} ms of CPU time per frame",
            cpu_ms_per_frame(&page, 600)
        );
        let page = open("s=1.raft.n5.x7.w0~3000.end");
        cpu_ms_per_frame(&page, 240);
        page.select(".run-outcome");
        let per_second = 60.0 * cpu_ms_per_frame(&page, 300);
        println!("a quiet run at {width}×{height}: {per_second:.0} ms of CPU time per second");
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
    page.find("toolbar", "Grid view");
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

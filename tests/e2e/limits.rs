//! Tests for resource limits and the cancellation of expensive runs.

use quorate_test_tiers::by_tier;
use serde_json::json;

use crate::page::{Page, PageBuilder};
use crate::simulator::{FIVE_NODES, IDLE_CLUSTER, open, run_fragment};

/// Waits for a notice that contains `text`.
fn wait_for_notice(page: &Page, text: &str) {
    let script =
        format!("return document.querySelector('.notices')?.innerText.includes('{text}') === true");
    page.wait_until(text, &script);
}

#[test]
fn oversized_run_stops_and_can_rewind() {
    // The messages multiply until 50,000 are in flight with 8 nodes, and 500,000 with 64.
    let nodes = by_tier(8, 64);
    let flood = format!("1.rumor.n{nodes}.c16.w1.u1000.Pperiod-10.Pk-8.Pmode-pushpull.Phunt-16");
    let page = PageBuilder::new(&format!("#/lab?s={flood}~9000.end")).open();
    // The larger run can take minutes on a loaded machine. It delays the download of the scripting
    // API for most of that time, so this wait must not use the API.
    let stopped = (0..6).any(|_| {
        // The run may reach either the memory limit or the message limit first.
        let has_notice =
            "return /too large|message limit/.test(document.querySelector('.notices')?.innerText)";
        page.wait(|| (page.evaluate(has_notice) == json!(true)).then_some(())).is_some()
    });
    assert!(stopped, "the run should stop at the size limit");
    page.evaluate("window.quorate.seek(200)");
    page.wait_for("the seek to finish", |state| state["time"].as_f64() == Some(200.0));
    page.wait_until("the notice to close", "return document.querySelector('.notice') === null");
}

#[test]
fn long_replay_can_be_stopped_and_resumed() {
    let page = PageBuilder::new("#/lab?s=1.raft.n9.c16.w1~3600000.end").open();
    page.find("progressbar", "Replay progress");
    page.find("button", "Stop here").click();
    wait_for_notice(&page, "of 3600 s");
    let stopped_at = page.state()["time"].as_f64();
    assert_eq!(page.state()["time"].as_f64(), stopped_at, "the replay should be stopped");
    page.find_by_prefix("button", "Continue to").click();
    page.wait_for("the replay to resume", |state| state["time"].as_f64() > stopped_at);
    page.evaluate("quorate.step()");
    page.wait_until("the notice to close", "return document.querySelector('.notice') === null");
}

#[test]
fn long_run_opens_at_linked_time() {
    let page = PageBuilder::new("#/lab?s=1.raft.x7~600000.end").open();
    page.wait_for("ten minutes", |state| state["time"].as_f64() == Some(600_000.0));
    page.wait_until("the notice to close", "return document.querySelector('.notice') === null");
}

#[test]
fn run_stops_at_time_limit() {
    let scenario = "1.raft.n1.c0.Pheartbeat-5000~3599000.end";
    let page = PageBuilder::new(&format!("#/lab?s={scenario}&speed=10&play=1")).open();
    wait_for_notice(&page, "one hour of simulated time");
    page.find("button", "Play");
    page.wait_until("the URL to update", "return location.hash.includes('~3600000')");
    page.reload();
    page.wait_for("the time to be restored", |state| state["time"].as_f64() == Some(3_600_000.0));
}

/// Counts DOM nodes and listeners in memory, including detached ones.
fn dom_counters(page: &Page) -> (u64, u64) {
    page.devtools("HeapProfiler.collectGarbage", json!({}));
    let counters = page.devtools("Memory.getDOMCounters", json!({}));
    let count = |name: &str| counters[name].as_u64().expect("counters should be numbers");
    (count("nodes"), count("jsEventListeners"))
}

#[test]
fn navigation_does_not_leak_dom_nodes() {
    let page = PageBuilder::new(&run_fragment(IDLE_CLUSTER)).isolated().open();
    let round_trip = || {
        page.evaluate("location.hash = '#/gallery'");
        // Avoid `find` here, because WebDriver keeps a reference to every element that it returns.
        let gallery = "return window.quorate === undefined && document.querySelector('.path')";
        page.wait_until("the gallery", &format!("{gallery} !== null"));
        page.evaluate("location.hash = '#/lab?s=1.raft.n3~100.end'");
        page.wait_until_settled();
    };
    (0..3).for_each(|_| round_trip());
    let (nodes, listeners) = dom_counters(&page);
    (0..6).for_each(|_| round_trip());
    let (nodes_later, listeners_later) = dom_counters(&page);
    assert!(nodes_later < nodes + 200, "DOM nodes grew from {nodes} to {nodes_later}");
    assert!(
        listeners_later <= listeners + 6,
        "listeners grew from {listeners} to {listeners_later}"
    );
}

#[test]
fn url_preferences_are_not_persisted() {
    let page =
        PageBuilder::new(&format!("{}&lang=zh&theme=dark", run_fragment(IDLE_CLUSTER))).open();
    page.find("button", "播放");
    page.evaluate("location.href = location.pathname + '#/gallery'; location.reload()");
    page.find("heading", "Protocols");
    assert_eq!(page.evaluate("return document.documentElement.dataset.theme"), json!("auto"));
}

/// Builds a host page with an embedded iframe and `postMessage` helpers.
fn course_page(frame: &str) -> String {
    format!(
        "<!doctype html><html lang=\"en\"><title>Course</title><link rel=\"icon\" href=\"data:,\">
         <script>
             window.received = [];
             addEventListener('message', (event) => received.push(event.data));
             window.send = (message) =>
                 frames[0].postMessage({{ ns: 'quorate', v: 1, ...message }}, '*');
             window.reply = (id) => received.find((it) => it.id === id);
         </script>
         <iframe {frame} title=\"Raft\" width=\"600\" height=\"480\"></iframe></html>"
    )
}

#[test]
fn load_reply_follows_completed_replay() {
    let host =
        course_page("src=\"/any/path/quorate/?embed=1&origin=ORIGIN\" sandbox=\"allow-scripts\"");
    // The `origin` parameter also accepts a full URL, and is case-insensitive.
    let origin = "encodeURIComponent(`${location.origin.toUpperCase()}/course/`)";
    let script = format!(
        "addEventListener('DOMContentLoaded', () => {{
             const frame = document.querySelector('iframe');
             if (frame) frame.src = frame.getAttribute('src').replace('ORIGIN', {origin});
         }});"
    );
    let page = PageBuilder::new("/course.html")
        .with_page("/course.html", &host)
        .with_script(&script)
        .open();
    page.wait_until("the `ready` message", "return received.some((it) => it.type === 'ready')");
    page.evaluate("window.entries = history.length");
    for round in 0..by_tier(2, 6) {
        let nodes = 3 + round % 2 * 2;
        page.evaluate(&format!(
            "received.length = 0;
             send({{ id: 1, type: 'load', s: '1.raft.n{nodes}.x{round}~60000.end' }});
             send({{ id: 2, type: 'get', what: 'state' }});
             send({{ id: 3, type: 'seek', t: 250 }});
             send({{ id: 4, type: 'get', what: 'state' }});"
        ));
        page.wait_until("all replies", "return reply(4) !== undefined");
        let replies = page.evaluate(
            "const [at, later] = [reply(2).state, reply(4).state];
             return [received.map((it) => it.id), at.nodes.length, at.time, later.time,
                 history.length - entries]",
        );
        assert_eq!(replies, json!([[1, 2, 3, 4], nodes, 60_000, 250, 0]));
    }
}

#[test]
fn invalid_origin_is_reported_to_host() {
    let host = course_page("src=\"/any/path/quorate/?embed=1&origin=nonsense\"");
    let page = PageBuilder::new("/course.html").with_page("/course.html", &host).open();
    page.wait_until("the `ready` message", "return received.some((it) => it.type === 'ready')");
    page.evaluate("send({ id: 1, type: 'get', what: 'link' })");
    page.wait_until("the error reply", "return reply(1)?.text.includes('found nonsense') === true");
}

#[test]
fn iframe_reports_missing_cors_headers() {
    let host = course_page("src=\"/any/path/quorate/?embed=1\" sandbox=\"allow-scripts\"");
    let page =
        PageBuilder::new("/course.html").with_page("/course.html", &host).without_cors().open();
    page.enter_frame(0);
    page.wait_until(
        "an error with a direct link",
        "const error = document.querySelector('[role=alert]');
         return error?.innerText.includes('is not allowed to fetch') === true
             && error.querySelector('a').href === location.href",
    );
    page.take_console(); // the browser may log the blocked requests
}

#[test]
fn shortcuts_work_before_first_click() {
    let page = PageBuilder::new(&run_fragment(FIVE_NODES)).open();
    page.find("button", "Play");
    let before = page.state()["time"].as_f64();
    page.press("]");
    page.wait_for("a marked event", |state| state["time"].as_f64() > before);
    page.press("[");
    page.press("[");
    page.wait_for("an earlier event", |state| state["time"].as_f64() < before);
    page.press(" ");
    page.find("button", "Pause");
    assert_eq!(page.evaluate("return scrollY"), json!(0));
}

#[test]
fn paused_clock_matches_state() {
    let page = PageBuilder::new(&format!("{}&speed=10", run_fragment(IDLE_CLUSTER))).open();
    for _ in 0..4 {
        page.find("button", "Play").click();
        page.play_frames(2);
        page.find("button", "Pause").click();
        page.find("button", "Play");
        let time = page.state()["time"].as_f64().expect("time should be a number").floor();
        let shown = "Number(document.querySelector('[role=slider]').ariaValueNow)";
        page.wait_until("the slider to match the state", &format!("return {shown} === {time}"));
    }
}

#[test]
fn cut_can_start_on_help_text() {
    let page = open(IDLE_CLUSTER);
    page.find("button", "Partition").click();
    let start = page.select(".tool-help").center();
    let (left, top, width, height) = page.select("#stage").rectangle();
    page.drag(
        &[start, (start.0, top + height / 2.0), (left + width / 2.0, top + height - 80.0)],
        0,
    );
    page.wait_until("the cut action", "return quorate.script().includes(' cut ')");
}

//! Tests for lazy loading, and a benchmark of load times on a slow connection.

use std::collections::BTreeSet;

use quorate_catalog::PROTOCOLS;
use quorate_core::Language;
use serde_json::json;

use crate::page::{Page, PageBuilder};
use crate::tiers::sample;

/// Returns JavaScript that delays fetches of URLs with the given suffix until the test calls
/// `release()`. The JavaScript also records the names of the requested chunks in the global
/// `requested` array.
pub(crate) fn delay_fetch(suffix: &str) -> String {
    format!(
        "const realFetch = fetch;
         const released = new Promise((release) => globalThis.release = release);
         globalThis.requested = [];
         globalThis.fetch = async (url, ...options) => {{
             requested.push(String(url).match(/[0-9a-f]{{8}}_(\\w+)\\.wasm$/)?.[1]);
             if (String(url).endsWith('{suffix}')) await released;
             return realFetch(url, ...options);
         }};"
    )
}

#[test]
fn protocol_chunk_is_preloaded() {
    for (url, chunk) in [("", "raft"), ("#/lab?preset=multi-paxos/steady", "multi_paxos")] {
        let page = PageBuilder::new(url).with_script(&delay_fetch("_bg.wasm")).open();
        page.wait_until("two requests", "return requested.filter(Boolean).length > 1");
        assert_eq!(page.evaluate("return requested.filter(Boolean).sort()"), json!(["bg", chunk]));
    }
}

#[test]
fn lesson_loads_only_its_protocol() {
    let page = PageBuilder::new("blank").with_page("/any/path/quorate/blank", BLANK);
    let page = page.with_script(&delay_fetch("_tools.wasm")).open();
    let base = page.url().replace("blank", "");
    for meta in PROTOCOLS.iter().map(|protocol| protocol.meta()) {
        let example = &meta.examples[0];
        // A different query string forces a page load.
        page.navigate(&format!("{base}?{0}#/lab?preset={0}/{1}&stop=1", meta.id, example.id));
        page.select("#story-title");
        let chunks = "return requested.filter((part) => part &&
            !['bg', 'simulator', 'tools'].includes(part))";
        assert_eq!(page.evaluate(chunks), json!([meta.id.replace('-', "_")]));
    }
}

#[test]
fn incident_loads_only_its_protocol() {
    let builder = PageBuilder::new("#/lab?preset=incident/zookeeper-3911&stop=1");
    let page = builder.with_script(&delay_fetch("_catalog.wasm")).open();
    assert!(page.select("#story-title").text().starts_with("With the bug"));
    page.wait_until("the request for the panels", "return requested.includes('tools')");
    let chunks = page.evaluate("return requested.slice(0, requested.indexOf('tools'))");
    let chunks =
        chunks.as_array().expect("expected an array").iter().filter_map(|chunk| chunk.as_str());
    let expected = ["bg", "comparisons", "simulator", "zab"];
    assert_eq!(chunks.collect::<BTreeSet<_>>(), expected.into());
}

#[test]
fn pages_show_a_placeholder_while_loading() {
    for url in ["#/gallery", "#/experiment/", "#/assignment/compose", "#/editor"] {
        let page = PageBuilder::new(url).with_script(&delay_fetch("_tools.wasm")).open();
        assert_eq!(page.select("main").text(), "Loading…", "{url}");
        page.evaluate("release()");
        page.select("main:not([aria-busy=true])");
    }
}

#[test]
fn simulator_loads_without_layout_shift() {
    let node_positions = "return [...document.querySelectorAll('.stage .node')]
        .map((node) => node.getScreenCTM()).map(({ e, f }) => [Math.round(e), Math.round(f)])";
    for url in ["?play=0", "#/lab?s=1.zab.n3~500.end", "?embed=1#/lab?s=1.raft.n5~500.end"] {
        for (width, height) in sample(1, [(390, 844), (1280, 800)]) {
            let builder = PageBuilder::new(url).size(width, height);
            let page = builder.with_script(&delay_fetch("_simulator.wasm")).open();
            let first =
                page.wait(|| Some(page.evaluate(node_positions)).filter(|it| *it != json!([])));
            page.evaluate("release()");
            page.find("button", "Play");
            page.find_by_prefix("image", "Node A");
            page.flush_layout();
            assert_eq!(Some(page.evaluate(node_positions)), first, "{url} at {width}");
        }
    }
}

#[test]
fn lesson_controls_work_before_the_diagrams_load() {
    let builder = PageBuilder::new("#/lab?preset=basic-paxos/simple&stop=1").reduced_motion();
    let page = builder.with_script(&delay_fetch("_tools.wasm")).open();
    page.wait_for_step("basic-paxos/simple", 1);
    page.select(".story-picture.is-loading:has(.story-cluster[hidden])");
    page.find("button", "Continue").click();
    page.wait_for_step("basic-paxos/simple", 2);
    page.evaluate("release()");
    page.select(".lesson-picture");
}

#[test]
fn help_can_be_requested_before_it_loads() {
    let builder = PageBuilder::new("#/lab?preset=raft/partition&stop=3").reduced_motion();
    let page = builder.with_script(&delay_fetch("_rest.wasm")).open();
    page.wait_for_step("raft/partition", 3);
    page.press("?");
    page.evaluate("release()");
    page.find("dialog", "Help");
}

#[test]
fn lesson_strip_loads_without_layout_shift() {
    let layout = "return [...document.querySelectorAll('.lab-stage, .story-strip, .story-bar')]
        .map((it) => it.offsetHeight)";
    for lesson in ["raft/figure-8", "raft/figure-8&stop=3"] {
        let builder = PageBuilder::new(&format!("?play=0#/lab?preset={lesson}")).phone();
        let page = builder.with_script(&delay_fetch("_simulator.wasm")).open();
        page.wait_until("the skeleton", "return !!document.querySelector('.first-picture .lab')");
        let first = page.evaluate(layout);
        page.evaluate("release()");
        page.select(".lesson-picture");
        assert_eq!(page.evaluate(layout), first);
    }
}

#[test]
fn simulator_resumes_from_preview() {
    let url = "?play=1&speed=1#/lab?s=1.raft.n2.c0.x1.d1-200.Br2~300.crash.B~300.start.B~301.end";
    let page = PageBuilder::new(url).with_script(&delay_fetch("_simulator.wasm")).open();
    page.wait_until("B's vote", "return /Vote granted/.test(document.body.textContent)");
    page.evaluate("release()");
    page.find("button", "Play");
    let time = page.state()["time"].as_f64().expect("time should be a number");
    assert!((302.0..=335.0).contains(&time), "not at the violation: {time}");
}

#[test]
fn language_can_be_switched_while_loading() {
    let summary = |language| PROTOCOLS[0].meta().summary.as_str(language);
    let builder = PageBuilder::new("?lang=zh#/lab?s=1.raft~500.end");
    let page = builder.with_script(&delay_fetch("_tools.wasm")).open();
    assert_eq!(page.select(".inspector > p").text(), summary(Language::Chinese));
    page.find("button", "English").click();
    page.find("button", "中文");
    assert_eq!(page.select(".inspector > p").text(), summary(Language::English));
}

/// Opens a blank page with the network throttled to slow 4G.
fn open_throttled(builder: PageBuilder) -> Page {
    let page = builder.with_page("/any/path/quorate/blank", BLANK).compressed().isolated().open();
    page.devtools("Network.enable", json!({}));
    page.devtools(
        "Network.emulateNetworkConditions",
        json!({ "offline": false, "latency": 150, "downloadThroughput": 1_600_000 / 8,
            "uploadThroughput": 750_000 / 8 }),
    );
    page
}

/// JavaScript that records two timestamps in milliseconds: when the cluster view is drawn, and when
/// the side panel has content. On the home page, the second timestamp is taken when the buttons are
/// enabled.
const RECORD_LOAD_TIMES: &str = "globalThis.times = [];
    const wanted = ['.stage .node', '#panel > * > *, .live-actions button:enabled'];
    new MutationObserver(() => wanted.forEach((css, index) => {
        if (document.querySelector(css)) {
            requestAnimationFrame(() => times[index] ??= performance.now());
        }
    })).observe(document, { subtree: true, childList: true });";

/// Loads `url` five times over slow 4G with a cold cache, and returns the median of each timestamp
/// that [`RECORD_LOAD_TIMES`] records, in seconds.
fn seconds_to_load(url: &str, slowdown: u32) -> [f64; 2] {
    let samples = [(); 5].map(|()| {
        let page = open_throttled(PageBuilder::new("blank").with_script(RECORD_LOAD_TIMES));
        page.devtools("Emulation.setCPUThrottlingRate", json!({ "rate": slowdown }));
        page.navigate(&page.url().replace("blank", url));
        page.wait_until("the cluster view and the panels", "return times[0] > 0 && times[1] > 0");
        page.evaluate("return times")
    });
    [0, 1].map(|index| {
        let mut times =
            samples.each_ref().map(|times| times[index].as_f64().expect("time should be a number"));
        times.sort_by(f64::total_cmp);
        times[times.len() / 2] / 1000.0
    })
}

/// The time allowed until the animation starts and until the controls work, without CPU throttling.
const BUDGET_SECONDS: [f64; 2] = [3.0, 4.5];

/// A blank page, used to set up throttling before the app loads.
const BLANK: &str = "<!doctype html><link rel=icon href=data:,>";

#[test]
#[ignore = "benchmark: cargo xtask bench"]
fn benchmark_first_visits_over_a_slow_connection() {
    let mut families = BTreeSet::new();
    let protocols = PROTOCOLS.iter().map(|protocol| protocol.meta());
    let links = protocols
        .filter(|meta| families.insert(meta.family))
        .map(|meta| format!("#/lab?s=1.{}~500.end", meta.id));
    println!("seconds over slow 4G (with 4x CPU throttling): animation, panels");
    let home_pages = Language::ALL.map(|language| format!("?lang={}#/", language.tag()));
    let mut over_budget = Vec::new();
    for url in home_pages.into_iter().chain(links) {
        let [unthrottled, throttled] = [1, 4].map(|slowdown| seconds_to_load(&url, slowdown));
        let cells =
            [0, 1].map(|index| format!("{:.2} ({:.2})", unthrottled[index], throttled[index]));
        println!("{url:<40} {}", cells.join("  "));
        if unthrottled.iter().zip(BUDGET_SECONDS).any(|(seconds, budget)| *seconds > budget) {
            over_budget.push(url);
        }
    }
    assert!(over_budget.is_empty(), "over the budgets of {BUDGET_SECONDS:?} s: {over_budget:?}");
}

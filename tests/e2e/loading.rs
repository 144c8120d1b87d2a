//! Tests for lazy loading.

use quorate_catalog::PROTOCOLS;
use quorate_core::Language;
use serde_json::json;

use crate::downloads::allow_only;
use crate::page::PageBuilder;
use crate::progress::drop_file;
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
fn pages_show_a_placeholder_and_progress_while_loading() {
    let has_bar = "getComputedStyle(document.documentElement, '::before').content !== 'none'";
    for url in ["#/gallery", "#/experiment/", "#/assignment/compose", "#/editor"] {
        let page = PageBuilder::new(url).with_script(&allow_only("simulator")).open();
        assert_eq!(page.select("main").text(), "Loading…", "{url}");
        assert_eq!(page.evaluate(&format!("return {has_bar}")), true, "{url}");
        page.evaluate("release()");
        page.select("main:not([aria-busy=true])");
        page.wait_until("the bar to go", &format!("return !({has_bar})"));
    }
}

#[test]
fn the_first_chapter_is_fetched_before_anything_that_is_not_shown() {
    for (url, shown) in [("", "raft"), ("#/learn", "lists")] {
        let files = format!("simulator diagrams {shown}");
        let page = PageBuilder::new(url).with_script(&allow_only(&files)).open();
        for file in ["interpreter", "learn_one-server"] {
            page.wait_until(file, &format!("return requested.includes('{file}')"));
        }
        page.outwait_timers(500);
        let others = format!("[...new Set(requested)].filter((it) => !'{files}'.includes(it))");
        let others = page.evaluate(&format!("return {others}.sort()"));
        assert_eq!(others, json!(["interpreter", "learn_one-server"]), "{url}");
        page.evaluate("release()");
        page.wait_until("the later chunks", "return requested.includes('rest')");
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
            page.select(".stage .node");
            page.flush_layout();
            assert_eq!(Some(page.evaluate(node_positions)), first, "{url} at {width}");
        }
    }
}

#[test]
fn lesson_controls_work_before_the_diagrams_load() {
    let builder = PageBuilder::new("#/lab?preset=basic-paxos/simple&stop=1").reduced_motion();
    let page = builder.with_script(&delay_fetch("_diagrams.wasm")).open();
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
    page.wait_for_text("Loading…");
    page.evaluate("release()");
    page.find("dialog", "Help");
}

#[test]
fn a_waiting_panel_says_so() {
    for (chunk, button, place) in [
        ("_algorithm.wasm", "#tab-algorithm", "#panel [aria-busy]"),
        ("_setup.wasm", "#setup", ".notices.is-floating"),
    ] {
        let page =
            PageBuilder::new("#/lab?s=1.totem~500.end").with_script(&delay_fetch(chunk)).open();
        page.select(button).click();
        assert_eq!(page.select(place).text(), "Loading…");
        page.evaluate("release()");
        page.wait_until("the content", &format!("return !document.querySelector('{place}')"));
    }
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
    // A wait would not play the run, because the page is still loading.
    let play =
        "return playFrames(1, 10).then(() => /Vote granted/.test(document.body.textContent))";
    page.poll_until("B's vote", play);
    page.evaluate("release()");
    page.find("button", "Play");
    let time = page.state()["time"].as_f64().expect("time should be a number");
    assert!((302.0..=335.0).contains(&time), "not at the violation: {time}");
}

#[test]
fn language_can_be_switched_while_loading() {
    let summary = |language| PROTOCOLS[0].meta().summary.as_str(language);
    let builder = PageBuilder::new("?lang=zh#/lab?s=1.raft~500.end");
    let page = builder.with_script(&delay_fetch("_diagrams.wasm")).open();
    assert_eq!(page.select(".inspector > p").text(), summary(Language::Chinese));
    page.find("button", "English").click();
    page.find("button", "中文");
    assert_eq!(page.select(".inspector > p").text(), summary(Language::English));
}

#[test]
fn without_webassembly_the_error_links_to_the_article() {
    let page = PageBuilder::new("#/lab?preset=raft/partition&stop=2")
        .with_script("delete window.WebAssembly")
        .open();
    let notice = page.select(".notices.is-fatal").text();
    assert!(notice.contains("WebAssembly") && !notice.contains("Reload"), "{notice}");
    page.find("link", "Read the articles instead.").click();
    page.select(".step-figure a[href*='raft/partition&stop=2']");
    page.take_console(); // the browser may warn about the unused preload
}

#[test]
fn a_file_that_is_dropped_before_the_app_has_loaded_is_opened() {
    let page = PageBuilder::new("").with_script(&delay_fetch("_bg.wasm")).open();
    drop_file(&page, "run.txt", "zab n3\n100 end");
    page.evaluate("release()");
    page.wait_for("the dropped run", |state| state["protocol"] == "zab");
}

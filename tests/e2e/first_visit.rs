//! Tests for page startup and the first-visit experience.

use quorate_catalog::{CatalogExample, PROTOCOLS, examples_of};
use serde_json::json;

use crate::page::PageBuilder;
use crate::simulator::{FIVE_NODES, run_fragment};
use crate::tiers::sample;

#[test]
fn home_page_runs_five_nodes() {
    let page = PageBuilder::new("").open();
    let names = || {
        let images = page.names("image");
        images.into_iter().filter(|name| name.starts_with("Node ")).collect::<Vec<_>>()
    };
    let node_names = page.wait(|| (names().len() == 5).then(names));
    let node_names = node_names.expect("expected five nodes in the cluster view");
    for (name, node_id) in node_names.iter().zip(["A", "B", "C", "D", "E"]) {
        assert!(name.starts_with(&format!("Node {node_id}, ")), "{name}");
    }

    let state = page.state();
    assert_eq!(state["protocol"], json!("raft"));
    let before = state["time"].as_f64();
    page.wait_for("playback to start automatically", |state| state["time"].as_f64() > before);
}

#[test]
fn leader_is_elected_without_input() {
    // Record every label in the cluster view, because the expected labels appear only briefly,
    // possibly before the simulator chunk has loaded.
    let record_labels = "window.seen = new Set();
        const record = () => document.querySelectorAll('.stage text')
            .forEach((label) => seen.add(label.textContent));
        new MutationObserver(record)
            .observe(document, { subtree: true, childList: true, characterData: true });";
    let page = PageBuilder::new("#/lab").with_script(record_labels).open();
    for label in ["candidate", "RequestVote", "leader"] {
        page.wait_until(label, &format!("return [...seen].some((it) => it.includes('{label}'))"));
    }
    page.wait_for("a leader", |state| {
        let nodes = state["nodes"].as_array();
        nodes.is_some_and(|nodes| nodes.iter().any(|node| node["role"] == json!("leader")))
    });
    page.wait_for_speech("leader");
}

#[test]
fn home_page_has_title_and_headings() {
    let page = PageBuilder::new("").open();
    page.find_by_prefix("heading", "Run distributed protocols.");
    page.find("heading", "Protocols");
    page.find("link", "Protocols");
    assert!(page.title().contains("Quorate"), "{}", page.title());
}

#[test]
fn no_third_party_requests() {
    let page = PageBuilder::new("").open();
    page.state();
    let third_party_requests = page.evaluate(
        "const own = new URL('.', location.href).href;
         return performance.getEntriesByType('resource')
             .map((entry) => entry.name)
             .filter((name) => !name.startsWith(own) && !name.startsWith('data:'));",
    );
    assert_eq!(third_party_requests, json!([]));
}

#[test]
fn lazily_loaded_protocol_opens() {
    // The last protocol in the catalog is never preloaded by default.
    let last = PROTOCOLS.last().expect("the catalog is not empty").meta().id;
    let page = PageBuilder::new(&format!("#/lab?p={last}")).open();
    page.wait_for("the last protocol", |state| state["protocol"] == json!(last));
}

#[test]
fn failed_chunk_load_is_retried() {
    // Reject every fetch of the simulator chunk, including preloads, until the app reports a
    // failure.
    let fail_once = "const realFetch = fetch;
        let failed = false;
        addEventListener('quorate-part-failed', () => failed = true);
        globalThis.fetch = (url, ...options) => {
            if (failed || !String(url).endsWith('_simulator.wasm'))
                return realFetch(url, ...options);
            return Promise.reject(new TypeError('Failed to fetch'));
        };";
    let page = PageBuilder::new("").with_script(fail_once).open();
    page.wait_until("the simulator chunk", "return window.quorate !== undefined");
    assert_eq!(page.take_console().len(), 1, "the failure should be logged");
}

#[test]
fn examples_of_every_protocol_open() {
    let page = PageBuilder::new("#/gallery").open();
    let protocol_examples = PROTOCOLS.iter().flat_map(|protocol| {
        let meta = protocol.meta();
        sample(1, examples_of(meta.id)).map(|preset| format!("{}/{}", meta.id, preset.id))
    });
    let comparisons =
        sample(1, examples_of(CatalogExample::COMPARISON)).map(|it| format!("vs/{}", it.id));
    for example in protocol_examples.chain(comparisons) {
        let url = format!("#/lab?preset={example}");
        page.go_to(&url);
        page.wait_for(&example, |state| {
            state["nodes"].as_array().is_some_and(|nodes| !nodes.is_empty())
        });
        let status = page.select("[role=status]").text();
        assert_eq!(status, "", "{example}");
        page.evaluate("location.hash = '#/gallery'");
        page.wait_until("the gallery", "return window.quorate === undefined");
    }
}

#[test]
fn startup_failure_shows_error() {
    let bad_responses = [
        "Promise.resolve(new Response('', { status: 503 }))",
        "Promise.resolve(new Response('<!doctype html> and no module at all'))",
        "Promise.reject(new TypeError('Failed to fetch'))",
    ];
    for response in bad_responses {
        let script = format!(
            "const realFetch = fetch;
             globalThis.fetch = (url, ...options) => String(url).endsWith('_bg.wasm')
                 ? {response} : realFetch(url, ...options);"
        );
        let page = PageBuilder::new("").with_script(&script).open();
        page.wait(|| page.names("alert").first().map(|_| ())).expect(response);
        let message = page.select("[role=alert]").text();
        assert!(
            message.contains("could not be loaded") && message.contains("无法加载"),
            "{message}"
        );
        page.find_by_prefix("button", "Reload");
        assert!(!page.take_console().is_empty(), "the cause should be logged");
    }
}

#[test]
fn crash_shows_error_and_reloads() {
    let page = PageBuilder::new(&run_fragment(FIVE_NODES)).dark().open();
    page.find("button", "Play");
    let throw = |error: &str| {
        let event = format!("new ErrorEvent('error', {{ error: new {error}('for a test') }})");
        page.evaluate(&format!("dispatchEvent({event})"));
    };
    // Errors from browser extensions must be ignored.
    throw("Error");
    assert!(page.names("alert").is_empty());
    throw("WebAssembly.RuntimeError");
    throw("WebAssembly.RuntimeError");
    assert_eq!(page.names("alert").len(), 1);
    let message = page.select("[role=alert]").text();
    assert!(message.contains("Quorate crashed") && message.contains("内部错误"), "{message}");
    page.assert_accessible();
    page.find_by_prefix("button", "Reload").click();
    page.find("button", "Play");
    page.wait(|| page.names("alert").is_empty().then_some(()))
        .expect("the error should be gone after a reload");
}

mod smoke {
    use super::*;

    #[test]
    fn example_is_found_by_keyword_and_marked_completed() {
        let page = PageBuilder::new("#/gallery").open();
        page.find_by_prefix("searchbox", "Search lessons").press("split brain");
        page.find_by_prefix("link", "Network partition and split brain").click();
        page.start_lesson("raft/partition");
        page.evaluate("location.hash = '#/lab?preset=raft/single&stop=4'");
        page.wait_for_step("raft/single", 4);
        page.find("button", "Continue").click();
        page.find("button", "Next lesson").click();
        page.evaluate("location.hash = '#/gallery'");
        page.find("link", "A single server · completed");
        page.wait_until(
            "the count",
            "return /\\b1 of \\d+ completed/.test(document.body.innerText)",
        );
        page.find("link", "Teach").click();
        page.find("button", "Week 6 Quorums, consistency").click();
        page.select(".week-cards a[href*='nwr/inversion']");
    }
}

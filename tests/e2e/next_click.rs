//! What a first visitor waits for after the first picture: the search, a panel, a reference page
//! or an experiment.

use std::path::Path;
use std::time::Duration;

use quorate_core::Language;
use serde_json::json;

use crate::downloads::{allow_only, report, seconds_until};
use crate::page::{Page, PageBuilder};
use crate::rendering_cost::thread_seconds;
use crate::routes::{EXPERIMENTS, REFERENCE, SEARCH};

/// JavaScript for the visitor's actions. `search` and `click` start the benchmark's clock.
const VISITOR: &str = "
    const sleep = (ms) => new Promise((resume) => setTimeout(resume, ms));
    const element = async (css) => {
        while (!document.querySelector(css)) await sleep(20);
        return document.querySelector(css);
    };
    const enter = async (query) => {
        const field = await element('input#site-search');
        field.value = query;
        field.dispatchEvent(new InputEvent('input', { bubbles: true }));
    };
    const search = async (query) => {
        await sleep(6000 - performance.now());
        start = performance.now();
        await enter(query);
    };
    const click = async (css) => {
        await element('.stage-tools button');
        await sleep(2000);
        start = performance.now();
        (await element(css)).click();
    };";

const PICTURE: &str = "simulator diagrams";

struct Wait {
    label: &'static str,
    fragment: &'static str,
    action: &'static str,
    /// Selects what the visitor waits for.
    result: &'static str,
    /// The chunks and texts that it needs.
    files: [&'static str; 2],
}

const WAITS: [Wait; 5] = [
    Wait {
        label: "Search, 6 s after opening the home page",
        fragment: "#/",
        action: "search('merkle')",
        result: ".result-list a",
        files: [SEARCH, "raft"],
    },
    Wait {
        label: "Algorithm in Totem, 2 s after the toolbar",
        fragment: "#/lab?p=totem",
        action: "click('#tab-algorithm')",
        result: ".algorithm-body > *",
        files: [PICTURE, "algorithm totem"],
    },
    Wait {
        label: "Setup in ZAB, 2 s after the toolbar",
        fragment: "#/lab?p=zab",
        action: "click('#setup')",
        result: ".new-run-footer button",
        files: [PICTURE, "setup zab"],
    },
    Wait {
        label: "Raft's reference page, interactive",
        fragment: "#/gallery/protocol/raft",
        action: "",
        result: "#gallery .normal-case svg",
        files: [REFERENCE, "raft raft_replication reference_en_raft reference_en_faq"],
    },
    Wait {
        label: "An experiment's recorded result",
        fragment: "#/experiment/totem",
        action: "",
        result: ".chart .curves",
        files: [EXPERIMENTS, ""],
    },
];

#[test]
fn nothing_waits_for_files_that_it_does_not_show() {
    for Wait { fragment, action, result, files, .. } in WAITS {
        let script = format!("{} let start; {VISITOR} {action}", allow_only(&files.join(" ")));
        PageBuilder::new(&format!("?play=0{fragment}")).with_script(&script).open().select(result);
    }
}

/// Asserts that the page requests the `expected` files, and no others apart from `known`.
#[track_caller]
fn assert_requests(page: &Page, known: &str, expected: &[&str]) {
    for file in expected {
        page.wait_until(file, &format!("return requested.includes('{file}')"));
    }
    // A download that waits for its turn checks it on a timer.
    page.outwait_timers(500);
    let is_new = format!("(name) => !'{known}'.split(' ').includes(name)");
    let requests =
        page.evaluate(&format!("return [...new Set(requested)].filter({is_new}).sort()"));
    assert_eq!(requests, json!(expected));
}

#[test]
fn chunks_are_prefetched_one_at_a_time() {
    // The lists set the document's title, and load independently.
    for (fragment, loaded, next) in [
        ("#/", "simulator raft lists", "diagrams"),
        ("#/lab?p=totem", "simulator diagrams totem controls lists", "setup"),
    ] {
        let builder = PageBuilder::new(&format!("?play=0{fragment}"));
        let page = builder.with_script(&allow_only(loaded)).open();
        assert_requests(&page, loaded, &[next]);
    }
}

#[test]
fn the_search_requests_its_code_and_its_index_at_once() {
    let page = PageBuilder::new("#/gallery/search").with_script(&allow_only("simulator")).open();
    assert_requests(&page, "simulator lists diagrams", &["search", "search_en_index"]);
}

#[test]
fn a_reference_page_requests_its_code_at_once() {
    let builder = PageBuilder::new("#/gallery/protocol/raft");
    let page = builder.with_script(&allow_only("simulator")).open();
    assert_requests(&page, "simulator", &["diagrams", "lists", "raft", "reference"]);
}

#[test]
fn setup_loads_the_protocol_that_is_chosen() {
    let script = allow_only(&format!("{PICTURE} setup zab"));
    let page = PageBuilder::new("?play=0#/lab?p=zab").with_script(&script).open();
    page.select("#setup").click();
    page.select(".new-run select").press("Totem");
    assert_eq!(page.select(".new-run [aria-busy]").text(), "Loading…");
    assert!(!page.has("button", "Start new run"));
    page.evaluate("release()");
    page.find("button", "Start new run").click();
    page.wait_for("the new run", |state| state["protocol"] == "totem");
}

/// Opens each experiment in turn, and visits it once its recorded result appears.
fn for_each_experiment(page: &Page, visit: impl Fn(&str)) {
    page.select(".experiments nav a");
    let links = "return [...document.querySelectorAll('.experiments nav a')].map((it) => it.hash)";
    let links: Vec<String> = serde_json::from_value(page.evaluate(links)).expect("a list");
    for link in links {
        page.evaluate(&format!("location.hash = '{link}'"));
        page.select(&format!(".experiments:has([aria-current][href='{link}']) tbody tr"));
        visit(&link);
    }
}

#[test]
fn an_experiment_needs_no_protocol_until_it_runs() {
    let page = PageBuilder::new("#/experiment/").with_script(&allow_only(EXPERIMENTS)).open();
    for_each_experiment(&page, |_| {
        page.find("button", "Run").click();
        page.wait_for_text("Loading…");
    });
    page.evaluate("release()");
    page.select(".experiment progress");
}

/// A worker has only the protocols that the experiment declares, and a trial fails without its own.
#[test]
fn an_experiment_declares_its_protocols() {
    let page = PageBuilder::new("#/experiment/").open();
    for_each_experiment(&page, |link| {
        page.find("button", "Run").click();
        page.wait_until(link, "return document.querySelector('.experiment progress')?.value > 0");
        let status = page.select(".progress-line [role=status]").text();
        let done = status.split(' ').next().unwrap_or_default();
        assert!(!status.contains(&format!(" {done} timed out")), "{link}: {status}");
        assert!(!status.contains("main thread"), "{link}: {status}");
    });
}

#[test]
#[ignore = "benchmark: cargo xtask bench"]
fn benchmark_next_click_over_a_slow_connection() {
    println!("seconds of waiting over slow 4G: {:?}", Language::COMPLETE);
    for Wait { label, fragment, action, result, .. } in WAITS {
        let user = format!("{VISITOR} {action}");
        report(label, |site, language| seconds_until(result, fragment, &user, site, language));
    }
}

/// Types a question, and returns the main thread's CPU time for each key, in milliseconds. That
/// covers several tasks, so it is an upper bound on how long the page blocks.
fn cpu_ms_per_key(site: &Path, language: Language) -> Vec<f64> {
    const QUERY: &str = "can a stale leader commit entries 为什么节点的日志不一致";
    let builder = PageBuilder::new(&format!("?lang={}#/gallery", language.tag()));
    let page = builder.with_site(site.to_owned()).isolated().open();
    let has_loaded = "return performance.getEntries().some((it) => it.name.endsWith('_rest.wasm'))";
    page.wait_until("the background downloads", has_loaded);
    page.pause(Duration::from_secs(2));
    page.devtools("Performance.enable", json!({}));
    let times = QUERY.char_indices().map(|(start, key)| {
        let typed = &QUERY[..start + key.len_utf8()];
        let result = if start == 0 { ".result-list a" } else { ".search-page" };
        let before = thread_seconds(&page);
        page.evaluate_async(&format!(
            "{VISITOR} enter('{typed}').then(() => element('{result}'))
                .then(() => sleep(100)).then(arguments[0])"
        ));
        (thread_seconds(&page) - before) * 1_000.0
    });
    times.collect()
}

#[test]
#[ignore = "benchmark: cargo xtask bench"]
fn benchmark_cpu_time_of_typing() {
    println!("milliseconds of CPU time in the search: {:?}", Language::COMPLETE);
    report("The first key, which loads the search", |site, language| {
        cpu_ms_per_key(site, language)[0]
    });
    report("The slowest later key", |site, language| {
        cpu_ms_per_key(site, language).into_iter().skip(1).fold(0.0, f64::max)
    });
}

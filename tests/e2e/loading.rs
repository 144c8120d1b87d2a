//! The files that a link needs, and the time that they take on a slow connection.

use std::collections::BTreeSet;

use quorate_catalog::PROTOCOLS;
use quorate_proto::{Language, Preset};
use quorate_scenario::decode;
use quorate_scenario::limits::NODES_MAX;
use serde_json::json;
use static_server::Fault;

use crate::page::{Page, Visit};

/// Holds back the files whose names end so until the test calls `release()`, and lists all
/// requested parts in `requested`.
fn holding(ending: &str) -> String {
    format!(
        "const fetched = fetch;
         const released = new Promise((release) => globalThis.release = release);
         globalThis.requested = [];
         globalThis.fetch = async (what, ...how) => {{
             requested.push(String(what).match(/[0-9a-f]{{8}}_(\\w+)\\.wasm$/)?.[1]);
             if (String(what).endsWith('{ending}')) await released;
             return fetched(what, ...how);
         }};"
    )
}

#[test]
fn the_protocol_of_an_address_is_requested_before_the_program_has_come() {
    for (address, part) in [("", "raft"), ("#/lab?preset=multi-paxos/steady", "multi_paxos")] {
        let page = Visit::to(address).with_script(&holding("_bg.wasm")).open();
        page.wait_until("two requests", "return requested.filter(Boolean).length > 1");
        assert_eq!(page.evaluate("return requested.filter(Boolean).sort()"), json!(["bg", part]));
    }
}

#[test]
fn every_protocol_tells_its_story_without_the_others() {
    let page = Visit::to("blank").beside("/any/path/quorate/blank", BLANK);
    let page = page.with_script(&holding("_tools.wasm")).open();
    let base = page.url().replace("blank", "");
    for meta in PROTOCOLS.iter().map(|protocol| protocol.meta()) {
        let preset = &meta.presets[0];
        // Another query makes it another visit.
        page.go(&format!("{base}?{0}#/lab?preset={0}/{1}&stop=1", meta.id, preset.id));
        page.select("#story-title");
        let parts = "return requested.filter((part) => part &&
            !['bg', 'stop', 'lab', 'details', 'tools'].includes(part))";
        assert_eq!(page.evaluate(parts), json!([meta.id.replace('-', "_")]));
    }
}

#[test]
fn an_incident_tells_its_story_with_its_protocol_alone() {
    let visit = Visit::to("#/lab?preset=incident/zookeeper-3911&stop=1");
    let page = visit.with_script(&holding("_catalog.wasm")).open();
    assert!(page.select("#story-title").text().starts_with("Without the rule"));
    let parts = page.evaluate("return requested.slice(0, requested.indexOf('tools'))");
    let parts = parts.as_array().expect("a list").iter().filter_map(|part| part.as_str());
    let expected = ["bg", "comparisons", "details", "lab", "stop", "zab"];
    assert_eq!(parts.collect::<BTreeSet<_>>(), expected.into());
}

#[test]
fn the_lab_replaces_the_first_picture_without_a_jump() {
    let places = "return [...document.querySelectorAll('.stage .node')]
        .map((node) => node.getScreenCTM()).map(({ e, f }) => [Math.round(e), Math.round(f)])";
    for address in ["?play=0", "#/lab?s=1.zab.n3~500.end", "?embed=1#/lab?s=1.raft.n5~500.end"] {
        for (width, height) in [(1280, 800), (390, 844)] {
            let visit = Visit::to(address).size(width, height);
            let page = visit.with_script(&holding("_lab.wasm")).open();
            let first = page.wait(|| Some(page.evaluate(places)).filter(|it| *it != json!([])));
            page.evaluate("release()");
            page.find_beginning("image", "Node A");
            assert_eq!(Some(page.evaluate(places)), first, "{address} at {width}");
        }
    }
}

#[test]
fn the_lab_goes_on_where_the_first_picture_has_stopped() {
    let address =
        "?play=1&speed=1#/lab?s=1.raft.n2.c0.x1.d1-200.Br2~300.crash.B~300.start.B~301.end";
    let page = Visit::to(address).with_script(&holding("_lab.wasm")).open();
    page.wait_until("the vote of B", "return /vote t1/.test(document.body.textContent)");
    page.evaluate("release()");
    page.find("button", "Play");
    let time = page.state()["time"].as_f64().expect("a time");
    assert!((302.0..=335.0).contains(&time), "not at the violation: {time}");
}

#[test]
fn the_first_picture_needs_no_sentences() {
    let labels = "return [...document.querySelectorAll('.stage text')].map((it) => it.textContent)";
    let page = Visit::to("blank").beside("/any/path/quorate/blank", BLANK);
    let page = page.with_script(&holding(".json")).open();
    let base = page.url().replace("blank", "");
    for meta in PROTOCOLS.iter().map(|protocol| protocol.meta()) {
        // Thousands of nodes have no first picture.
        let is_small = |preset: &&Preset| {
            decode(preset.script, PROTOCOLS).is_ok_and(|it| it.scenario.setup.nodes <= NODES_MAX)
        };
        let preset = meta.presets.iter().find(is_small).expect("an example with few nodes");
        page.go(&format!("{base}?{0}#/lab?preset={0}/{1}&stop=2", meta.id, preset.id));
        page.wait_until(meta.id, "return !!document.querySelector('.first-picture .node')");
        let first = page.evaluate(labels);
        page.evaluate("release()");
        page.select("#stage .node");
        assert_eq!(page.evaluate(labels), first, "{}", meta.id);
    }
}

#[test]
fn the_lab_opens_with_one_language_and_the_other_follows() {
    let summary = |language| PROTOCOLS[0].meta().summary.words(language);
    let visit = Visit::to("?lang=zh#/lab?s=1.raft~500.end");
    let page = visit.with_script(&holding(".en.json")).open();
    page.find("button", "English").click();
    assert_eq!(page.select(".inspector > p").text(), summary(Language::Chinese));
    page.evaluate("release()");
    page.find("button", "中文");
    assert_eq!(page.select(".inspector > p").text(), summary(Language::English));
}

#[test]
fn a_first_frame_is_seen_before_the_program_and_replaced_without_a_jump() {
    let watch = "const look = () => [...document.querySelectorAll('.stage .node')].map((node) => {
            node.getAnimations().forEach((glide) => glide.currentTime = 0);
            const { e: x, f: y } = node.getScreenCTM();
            return { name: node.querySelector('.letter').textContent, x, y };
        });
        const before = look();
        release();
        const compare = (it, index) => [
            it.name === before[index].name,
            Math.hypot(it.x - before[index].x, it.y - before[index].y) < 1.5,
        ];
        const isLive = () => !document.querySelector('.first-frame') &&
            document.querySelectorAll('.stage .node').length === before.length;
        return new Promise((done) => new MutationObserver(() => {
            if (isLive()) done(look().map(compare));
        }).observe(document.body, { childList: true, subtree: true }));";
    for (address, width, word) in [
        ("", 1111, "follower"),
        ("?lang=zh#/lab?preset=raft/election", 360, "跟随者"),
        ("#/lab?preset=vs/raft-zab", 1280, "looking"),
    ] {
        // The page preloads the program, which no script can hold back.
        let visit = Visit::to(address).with_script("performance.getEntriesByName = () => [];");
        let page = visit.size(width, 777).with_script(&holding("_bg.wasm")).open();
        page.wait_until("a frame", "return !!document.querySelector('.first-frame .node')");
        assert!(page.evaluate("return document.body.textContent").to_string().contains(word));
        let nodes = page.evaluate(watch);
        let nodes = nodes.as_array().expect("a list");
        let stay = nodes.iter().all(|it| *it == json!([true, true]));
        assert!(nodes.len() > 2 && stay, "{address}: {nodes:?}");
    }
}

#[test]
fn the_first_styles_come_as_files_only_where_a_host_forbids_them_in_the_document() {
    let files = "return document.querySelectorAll('style + link[href]').length";
    let is_styled = "return getComputedStyle(document.querySelector('.lab')).display === 'grid'";
    let visit = Visit::to("#/lab?s=1.raft~500.end");
    for (visit, count) in [(visit.clone(), 0), (visit.with_fault(Fault::NoInlineStyles), 2)] {
        let page = visit.open();
        page.select("#stage .node");
        page.wait_until("styles", is_styled);
        assert_eq!(page.evaluate(files), json!(count));
        assert_eq!(page.take_console().len(), count, "one refusal for each");
    }
}

/// Gives the selectors of the sheets of tier `details` that match anything on the screen.
const LATE_RULES: &str = "
    const selectors = (rules) => [...rules]
        .filter((rule) => rule.conditionText !== 'print')
        .flatMap((rule) => rule.selectorText ?? selectors(rule.cssRules ?? []));
    const matches = (css) => document.querySelector(css.replace(/::[\\w-]+/g, ''));
    return [...document.querySelectorAll('link[data-tier=details][href]')]
        .flatMap((link) => selectors(link.sheet.cssRules)).filter(matches)";

#[test]
fn the_lab_needs_no_styles_of_a_later_tier() {
    let have_come = "const sheets = [...document.querySelectorAll('link[data-tier=details]')];
        return 2 * sheets.filter((link) => link.sheet).length === sheets.length";
    let run = "#/lab?s=1.raft.n5~500.end";
    for address in ["", run, &format!("?embed=1{run}"), "#/lab?preset=raft/figure-8&stop=2"] {
        let page = Visit::to(address).with_script(&holding("_details.wasm")).open();
        page.find_beginning("image", "Node A");
        page.wait_until("the later sheets", have_come);
        assert_eq!(page.evaluate(LATE_RULES), json!([]), "{address}");
    }
}

/// Opens a blank page, from which a visit over slow 4G can begin.
fn on_slow_line(visit: Visit) -> Page {
    let page = visit.beside("/any/path/quorate/blank", BLANK).compressed().open();
    page.devtools("Network.enable", json!({}));
    page.devtools(
        "Network.emulateNetworkConditions",
        json!({ "offline": false, "latency": 150, "downloadThroughput": 1_600_000 / 8,
            "uploadThroughput": 750_000 / 8 }),
    );
    page
}

/// Notes the milliseconds until the live stage is drawn, until the side panel has content, and
/// until any stage is seen.
const STOPWATCH: &str = "globalThis.times = [];
    const wanted = ['.page:not(.first-frame) .stage .node', '#panel > * > *', '.stage .node'];
    new MutationObserver(() => wanted.forEach((css, index) => {
        if (document.querySelector(css)) {
            requestAnimationFrame(() => times[index] ??= performance.now());
        }
    })).observe(document, { subtree: true, childList: true });";

/// The medians of the [`STOPWATCH`] in five first visits over slow 4G, in seconds.
fn seconds_to_load(address: &str, slowdown: u32) -> [f64; 3] {
    let visits = [(); 5].map(|()| {
        let page = on_slow_line(Visit::to("blank").with_script(STOPWATCH));
        page.devtools("Emulation.setCPUThrottlingRate", json!({ "rate": slowdown }));
        page.go(&page.url().replace("blank", address));
        page.wait_until("picture and panels", "return times[0] > 0 && times[1] > 0");
        page.evaluate("return times")
    });
    [0, 1, 2].map(|index| {
        let mut times = visits.each_ref().map(|times| times[index].as_f64().expect("a time"));
        times.sort_by(f64::total_cmp);
        times[times.len() / 2] / 1000.0
    })
}

/// A page on which the browser is throttled before the visit begins.
const BLANK: &str = "<!doctype html><link rel=icon href=data:,>";

#[test]
#[ignore = "a measurement: cargo xtask bench"]
fn first_visits_over_a_slow_connection() {
    let mut families = BTreeSet::new();
    let protocols = PROTOCOLS.iter().map(|protocol| protocol.meta());
    let links = protocols
        .filter(|meta| families.insert(meta.family))
        .map(|meta| format!("#/lab?s=1.{}~500.end", meta.id));
    println!("seconds over slow 4G (processor four times as slow): picture, panels, frame");
    for address in ["#/".to_owned()].into_iter().chain(links) {
        let [usual, slow] = [1, 4].map(|slowdown| seconds_to_load(&address, slowdown));
        let cells = [0, 1, 2].map(|index| format!("{:.2} ({:.2})", usual[index], slow[index]));
        println!("{address:<40} {}", cells.join("  "));
    }
}

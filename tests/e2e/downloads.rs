//! What each kind of link downloads before its picture, and how long that takes on slow 4G.

use std::collections::BTreeSet;
use std::env;
use std::path::{Path, PathBuf};

use quorate_core::Language;
use serde_json::json;

use crate::budgets;
use crate::page::{Page, PageBuilder, dist_dir};
use crate::tiers::sample;

/// A blank page, used to set up throttling before the app loads.
const BLANK: &str = "<!doctype html><link rel=icon href=data:,>";
const NODE: &str = ".stage .node";
const DIAGRAM: &str = ".protocol-view svg text";
pub(crate) const LESSON: &str = ".story-picture:not(.is-loading) svg text";

/// A kind of link.
struct Link {
    fragment: &'static str,
    /// Selects an element of the picture.
    picture: &'static str,
    /// The chunks and texts that it needs. `cargo xtask size` adds up the same files.
    files: &'static str,
    budget_kb: usize,
}

const fn link(
    fragment: &'static str,
    picture: &'static str,
    files: &'static str,
    budget_kb: usize,
) -> Link {
    Link { fragment, picture, files, budget_kb }
}

const LINKS: [Link; 9] = [
    link("#/", NODE, "raft", budgets::MOTION),
    link("#/lab?s=1.zab~500.end", NODE, "zab", budgets::MOTION),
    link("#/lab?s=1.raft~500.end", DIAGRAM, "simulator diagrams raft", budgets::RUST),
    link(
        "#/lab?preset=raft/partition&stop=3",
        LESSON,
        "simulator diagrams raft raft_partition",
        budgets::RUST,
    ),
    link(
        "#/lab?preset=exercise/two-leaders",
        "main:has(.task h2) .stage .node",
        "simulator diagrams exercises raft",
        budgets::RUST + budgets::EXERCISE_ALLOWANCE,
    ),
    link(
        "#/lab?preset=vs/raft-zab&stop=1",
        LESSON,
        "simulator diagrams views raft zab vs_raft-zab",
        budgets::COMPARISON,
    ),
    link(
        "#/learn/one-server",
        LESSON,
        "simulator diagrams interpreter learn_one-server",
        budgets::RHAI,
    ),
    link(
        "#/lab?preset=vector-clocks/basics&stop=2",
        LESSON,
        "simulator diagrams interpreter code_vector-clocks vector-clocks_basics",
        budgets::RHAI,
    ),
    link(
        "#/lab?s=1.chord~500.end",
        DIAGRAM,
        "simulator diagrams interpreter code_chord",
        budgets::RHAI,
    ),
];

/// Returns JavaScript that withholds every chunk and text except `files` and their translations,
/// until the test calls `release()`. The name `texts` allows every text. The JavaScript records all
/// requests in the global `requested` array.
pub(crate) fn allow_only(files: &str) -> String {
    format!(
        "const realFetch = fetch;
         const released = new Promise((release) => globalThis.release = release);
         globalThis.requested = [];
         globalThis.fetch = (url, ...options) => {{
             const name = String(url).match(/[0-9a-f]{{16}}_([\\w-]+)\\./)?.[1];
             if (!name || ['bg', 'main'].includes(name)) return realFetch(url, ...options);
             requested.push(name);
             const allowed = '{files}'.split(' ');
             const isText = url.endsWith('.json') && allowed.includes('texts');
             const get = () => realFetch(url, ...options);
             return isText || allowed.includes(name) ? get() : released.then(get);
         }};"
    )
}

fn wait_for_picture(page: &Page, link: &Link) {
    page.wait_until(link.fragment, &format!("return !!document.querySelector('{}')", link.picture));
}

#[test]
fn each_kind_of_link_shows_its_picture_within_its_budget() {
    // An animation starts before the font is requested, and has its own styles. The app does not
    // wait for a still. Chinese pages list the font twice, because two font faces share its file.
    let bytes = |optional| {
        format!(
            "const sizes = new Map(performance.getEntries()
                .filter((it) => it.encodedBodySize && !/[/]read[/]|{optional}/.test(it.name))
                .map((it) => [it.name, it.encodedBodySize]));
            return [...sizes.values()].reduce((sum, size) => sum + size, 0)"
        )
    };
    // A translation downloads the same files as English, and its catalogs too.
    let languages = || sample(1, Language::COMPLETE.into_iter().rev());
    for (link, language) in LINKS.iter().flat_map(|it| languages().map(move |tag| (it, tag))) {
        let url = format!("?play=0&lang={}{}", language.tag(), link.fragment);
        let page = PageBuilder::new(&url).with_script(&allow_only(link.files)).compressed().open();
        wait_for_picture(&page, link);
        let optional = if link.picture == NODE { "woff2|styles_" } else { "styles_(forms|rest)" };
        let kilobytes = page.evaluate(&bytes(optional)).as_u64().expect("a number") as usize / 1000;
        println!("{kilobytes:>5} kB  {url}");
        assert!((300..=link.budget_kb).contains(&kilobytes), "{url}: {kilobytes} kB");
    }
}

#[test]
fn an_embed_answers_without_downloading_anything_else() {
    for link in LINKS.iter().filter(|link| link.picture != NODE) {
        let files = format!("{} controls", link.files);
        let builder = PageBuilder::new(&format!("?embed=1&play=0{}", link.fragment));
        let page = builder.with_script(&allow_only(&files)).open();
        page.state();
        page.wait_until_settled();
        let expected = BTreeSet::from_iter(files.split(' '));
        assert_eq!(page.evaluate("return [...new Set(requested)].sort()"), json!(expected));
    }
}

#[test]
fn a_lesson_that_fails_to_download_can_be_tried_again() {
    let script = "const realFetch = fetch;
        globalThis.isOffline = true;
        globalThis.fetch = (url, ...options) => isOffline && /^$|json$/.test(url)
            ? Promise.reject(new TypeError('offline')) : realFetch(url, ...options);
        const realTimeout = setTimeout;
        // Only the button can start the third attempt.
        globalThis.setTimeout = (run, ms) => realTimeout(run, ms === 4000 ? 1e9 : ms);";
    let page = PageBuilder::new("#/lab?preset=raft/partition&stop=3").with_script(script).open();
    page.wait_for_text("The connection was lost");
    page.evaluate("isOffline = false");
    page.find_by_prefix("button", "Try again").click();
    page.wait_for_step("raft/partition", 3);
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

/// The pages that have a still: a label, a URL fragment, and a selector for the app's own content.
const STILLS: [[&str; 3]; 6] = [
    ["A lesson", "#/lab?preset=raft/partition&stop=3", CONTROLS],
    ["The first chapter", "#/learn/one-server", CONTROLS],
    ["A common question", "#/gallery/faq?section=zab-vs-raft", TEXT],
    ["A concept", "#/gallery/concepts/quorums", TEXT],
    ["A reference page", "#/gallery/protocol/totem", TEXT],
    ["An incident", "#/gallery/incident/etcd-741", TEXT],
];
const TEXT: &str = "#gallery-heading";

/// The other long waits of a first visit: a label, a URL fragment, and a selector for what appears.
const WAITS: [[&str; 3]; 5] = [
    [START_THE_COURSE, "#/", CONTROLS],
    ["Learn", "#/learn", ".course-start"],
    ["Protocols", "#/gallery", ".family-group"],
    ["The editor", "#/editor", ".code-area .ace_line"],
    ["Assignments", "#/assignment", ".course-assignments"],
];
const CONTROLS: &str = "#run:has(.story-bar button) .story-picture:not(.is-loading) svg text";
const START_THE_COURSE: &str = "Start the course, clicked after 8 s";
/// Clicks the home page's main button after 8 s, and times the wait from then on.
const CLICK_LATER: &str = "setTimeout(() => {
    start = performance.now();
    document.querySelector('.hero .is-primary').click();
}, 8000 - performance.now());";

/// The builds to measure: those in `BENCH_SITES`, or else `dist`.
pub(crate) fn benchmarked_sites() -> Vec<PathBuf> {
    env::split_paths(&env::var_os("BENCH_SITES").unwrap_or_else(|| dist_dir().into())).collect()
}

/// Prints a measurement for each build, in each language.
pub(crate) fn report(label: &str, measure: impl Fn(&Path, Language) -> f64) {
    print!("{label:<44}");
    for site in benchmarked_sites() {
        print!(" {:.2?}", Language::COMPLETE.map(|language| measure(&site, language)));
    }
    println!();
}

/// Loads a page three times with an empty cache, and returns the median time until `css` matches.
/// The script `user` may set `start` to the time at which the wait begins.
pub(crate) fn seconds_until(
    css: &str,
    fragment: &str,
    user: &str,
    site: &Path,
    language: Language,
) -> f64 {
    let script = format!(
        "let start = 0;
        new MutationObserver(() => {{
            if (!document.querySelector('{css}')) return;
            requestAnimationFrame(() => globalThis.time ??= performance.now() - start);
        }}).observe(document, {{ subtree: true, childList: true, attributes: true }});
        {user}"
    );
    let url = format!("?lang={}{fragment}", language.tag());
    let mut samples = [(); 3].map(|()| {
        let builder = PageBuilder::new("blank").with_site(site.to_owned());
        let page = open_throttled(builder.with_script(&script));
        page.navigate(&page.url().replace("blank", &url));
        page.wait_until(&url, "return globalThis.time > 0");
        page.evaluate("return time").as_f64().expect("the time should be a number")
    });
    samples.sort_by(f64::total_cmp);
    samples[1] / 1000.0
}

#[test]
#[ignore = "benchmark: cargo xtask bench"]
fn benchmark_time_to_the_picture_over_a_slow_connection() {
    println!("seconds to the app's picture over slow 4G: {:?}", Language::COMPLETE);
    for Link { fragment, picture, .. } in LINKS {
        report(fragment, |site, language| seconds_until(picture, fragment, "", site, language));
    }
}

#[test]
#[ignore = "benchmark: cargo xtask bench"]
fn benchmark_waits_over_a_slow_connection() {
    println!("seconds of waiting over slow 4G: {:?}", Language::COMPLETE);
    for [label, fragment, css] in WAITS {
        let user = if label == START_THE_COURSE { CLICK_LATER } else { "" };
        report(label, |site, language| seconds_until(css, fragment, user, site, language));
    }
}

#[test]
#[ignore = "benchmark: cargo xtask bench"]
fn benchmark_stills_over_a_slow_connection() {
    println!("seconds to the still, and to the app, over slow 4G: {:?}", Language::COMPLETE);
    for [label, fragment, content] in STILLS {
        for (label, css) in [(label, "#still"), ("  the app", content)] {
            report(label, |site, language| seconds_until(css, fragment, "", site, language));
        }
    }
}

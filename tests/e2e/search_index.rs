//! Tests for the search while the files of its index are late or missing.

use static_server::Fault;

use crate::page::{Page, PageBuilder};

/// Withholds each file whose URL contains a key of `held`, until the test calls that key's value.
const HOLD_FILES: &str = "const realFetch = fetch;
    globalThis.held = {};
    const gates = ['words-11.', 'words-25.'].map((name) =>
        [name, new Promise((release) => held[name] = release)]);
    globalThis.fetch = async (url, ...options) => {
        await gates.find(([name]) => String(url).includes(name))?.[1];
        return realFetch(url, ...options);
    };";
/// The word files for the letters L and Z.
const RELEASE_L: &str = "held['words-11.']()";
const RELEASE_Z: &str = "held['words-25.']()";
const STATUS: &str = ".search-page [role=status]";

fn enter(page: &Page, query: &str) {
    page.evaluate(&format!("location.hash = '#/gallery/search?q={query}'"));
    page.wait_until(
        query,
        &format!("return document.querySelector('#gallery-search').value === '{query}'"),
    );
}

fn results(page: &Page) -> String {
    page.select(".result-list").text()
}

#[test]
fn results_stay_until_those_of_the_latest_query_are_complete() {
    let page = PageBuilder::new("#/gallery/search?q=merkle").with_script(HOLD_FILES).open();
    let first = results(&page);
    assert_eq!(page.title(), "Search · Quorate");
    enter(&page, "lease");
    enter(&page, "zxid");
    assert_eq!(page.select(STATUS).text(), "Loading…");
    assert_eq!(results(&page), first);

    page.evaluate(RELEASE_L);
    let has_arrived = "return performance.getEntries().some((it) => it.name.includes('words-11.'))";
    page.wait_until("the older query's file", has_arrived);
    page.outwait_timers(500);
    assert_eq!(results(&page), first);

    page.evaluate(RELEASE_Z);
    page.select(".result-list a[href$='section=zxid']");
    assert!(page.select(STATUS).text().ends_with(" results"));
}

#[test]
fn a_missing_file_is_reported_and_is_not_an_empty_result() {
    for (file, first_status) in [("_index.json", "Loading…"), ("_words-12.json", "No results.")] {
        let builder = PageBuilder::new("#/gallery/search?q=熊猫");
        let page = builder.with_fault(Fault::NotFound(file)).open();
        page.select(STATUS);
        page.wait_for_text(first_status);
        enter(&page, "merkle");
        page.wait_for_text("a file is missing on the server");
        assert_eq!(page.select(STATUS).text(), "Loading…", "{file}");
        page.take_console();
    }
}

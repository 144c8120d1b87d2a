//! Tests for the help dialog and for problem reports.

use quorate_scenario::compressed;

use crate::custom_protocols::link_to;
use crate::page::{Page, PageBuilder};
use crate::shared_page::SharedPage;
use crate::simulator::{IDLE_CLUSTER, open};

fn open_help() -> Page {
    let page = open(IDLE_CLUSTER);
    page.find("button", "Menu").click();
    page.find("button", "Help").click();
    page.find("dialog", "Help");
    page
}

#[test]
fn dialog_shows_the_version_and_the_shortcuts() {
    let page = open_help();
    page.wait_for_text(concat!("Quorate ", env!("CARGO_PKG_VERSION")));
    assert!(!page.has("button", "Report a problem"), "this build names no repository");
    let keys = "return [...document.querySelectorAll('dialog kbd')].map((it) => it.textContent)";
    let keys: Vec<String> = serde_json::from_value(page.evaluate(keys)).expect("a list of keys");
    for key in ["c", "m", "Shift+Space", "1–9", "Ctrl+Y", "Ctrl+Shift+Enter"] {
        assert!(keys.iter().any(|it| it == key), "{key} is missing from {keys:?}");
    }
}

#[test]
fn reference_page_opens_from_the_contents() {
    let page = open_help();
    page.find("button", "Keyboard shortcuts").click();
    page.find("dialog", "Keyboard shortcuts");
    assert!(page.select("dialog .manual").text().contains("Shift+Space"));
    page.find("button", "Back").click();
    page.find("dialog", "Help");
}

#[test]
fn a_problem_report_has_the_version_and_an_anonymous_link_that_fits() {
    let mut shared = SharedPage::default();
    let enable = "window.open = (url) => { window.opened = new URL(url, location) };
        addEventListener('DOMContentLoaded', () => document.head
            .insertAdjacentHTML('beforeend', '<meta name=new-issue-url content=/issues/new>'));";
    // Irregular times keep a link long even when it is compressed.
    let with_faults = |count: u64| {
        let times = (1..=count).map(|index| 10_000 * index + index.pow(3) % 9_973);
        let faults = Vec::from_iter(times.map(|time| format!("{time}u.crash.B")));
        let link = format!("1.raft.n3.c0~{}~{}.end", faults.join("~"), 10 * count + 10);
        format!("#/lab?s={}", compressed::shorten(link, 0))
    };
    compressed::install();
    for (fragment, expected) in [
        ("#/lab?s=1.raft.n3~0.by.Lovelace~100.crash.B~400.end", "~100.crash.B~"),
        (&with_faults(300), "#/lab?s=z1."),
        (&with_faults(900), "The link is too long"),
        (&link_to("// Lovelace\nfn on_start() {}"), "it contains your code"),
        ("#/gallery/search?q=Lovelace", "/quorate/#/gallery/search"),
    ] {
        let page = shared.open(PageBuilder::new(fragment).phone().with_script(enable));
        if fragment.starts_with("#/lab") {
            page.state();
        }
        page.find("button", "Menu").click();
        page.find("button", "Report a problem").click();
        assert_eq!(page.evaluate("return opened.pathname"), "/issues/new");
        let body = page.evaluate("return opened.searchParams.get('body')").to_string();
        assert!(body.contains(concat!("Quorate ", env!("CARGO_PKG_VERSION"))), "{body}");
        assert!(body.contains(expected) && !body.contains("Lovelace"), "{body}");
        assert!(!body.contains("custom-"), "{body}");
    }
}

//! Accessibility checks with axe-core, across pages, languages and themes.

use std::fs;

use quorate_tests::repository;

use crate::page::{Page, PageBuilder};
use crate::shared_page::SharedPage;
use crate::simulator::{FIVE_NODES, IDLE_CLUSTER, PANELS, run_fragment};
use crate::tiers::sample;

fn open_and_wait(builder: PageBuilder) -> Page {
    let page = builder.open();
    page.select("h1");
    page.select("main:not([aria-busy=true])");
    page
}

#[test]
fn home_page_is_accessible() {
    let home = || PageBuilder::new("").reduced_motion();
    for builder in sample(1, [home(), home().dark().chinese(), home().phone()]) {
        let page = builder.open();
        page.select("section.live .node");
        page.assert_accessible();
    }
}

#[test]
fn overview_pages_are_accessible() {
    let mut shared = SharedPage::default();
    for (fragment, css) in [
        ("#/gallery", ".path"),
        ("#/learn", ".course-page"),
        ("#/gallery/exercises", ".exercise-list"),
        ("#/gallery/compare", ".is-pairs"),
        ("#/gallery/concepts/cap", "main.gallery a"),
        ("#/assignment", ".course-assignments"),
    ] {
        let builder = PageBuilder::new(fragment);
        for builder in sample(1, [builder.clone(), builder.dark().chinese()]) {
            let page = shared.open(builder);
            page.select("main:not([aria-busy=true])");
            page.select(css);
            page.assert_accessible();
        }
    }
}

#[test]
fn every_panel_is_accessible() {
    for builder in sample(
        1,
        [
            PageBuilder::new(&run_fragment(FIVE_NODES)),
            PageBuilder::new(&run_fragment(FIVE_NODES)).dark(),
        ],
    ) {
        let page = open_and_wait(builder);
        page.assert_accessible();
        page.find_by_prefix("button", "Node B,").click();
        page.find("heading", "B");
        page.assert_accessible();
        for tab in PANELS {
            page.tab(tab);
            page.assert_accessible();
        }
    }
}

#[test]
#[ignore = "slow: repeats the audit of every panel"]
fn simulator_page_is_accessible_in_chinese_with_dark_theme() {
    let page = open_and_wait(PageBuilder::new(&run_fragment(FIVE_NODES)).dark().chinese());
    page.assert_accessible();
    for tab in PANELS {
        page.tab(tab);
        page.assert_accessible();
    }
}

#[test]
fn menus_and_dialogs_are_accessible() {
    for builder in sample(
        1,
        [
            PageBuilder::new(&run_fragment(IDLE_CLUSTER)),
            PageBuilder::new(&run_fragment(IDLE_CLUSTER)).dark(),
        ],
    ) {
        let page = open_and_wait(builder);
        page.open_menu("B");
        page.assert_accessible();
        page.press("\u{e00c}");
        page.find("button", "Custom request").click();
        page.find("dialog", "Send a request");
        page.assert_accessible();
        page.press("\u{e00c}");
        page.find("button", "Share").click();
        page.find("dialog", "Share");
        page.assert_accessible();
        page.press("\u{e00c}");
        page.find("button", "Menu").click();
        page.find("button", "Help").click();
        page.find("dialog", "Help");
        page.assert_accessible();
    }
}

#[test]
fn violation_view_is_accessible() {
    let file = repository().join("crates/protocols/raft/src/bugs/r1.script");
    let script = fs::read_to_string(file).expect("failed to read the bug script");
    for builder in sample(
        1,
        [PageBuilder::new(&run_fragment(&script)), PageBuilder::new(&run_fragment(&script)).dark()],
    ) {
        let page = open_and_wait(builder);
        page.tab("Properties");
        page.assert_accessible();
    }
}

#[test]
fn embedded_view_is_accessible() {
    let target = format!("?embed=1{}", run_fragment(FIVE_NODES));
    for builder in sample(1, [PageBuilder::new(&target), PageBuilder::new(&target).dark()]) {
        open_and_wait(builder).assert_accessible();
    }
}

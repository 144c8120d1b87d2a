//! Tests for the results of the page *Deployments*, the client lanes, and amber outcomes.

use serde_json::json;

use crate::downloads::benchmarked_sites;
use crate::page::{Key, Page, PageBuilder};
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::sharing::{CAPTURE_DOWNLOADS, download};
use crate::simulator::run_fragment;
use crate::tiers::sample;

tests_in_one_page! {
    an_amber_outcome_leads_to_the_stale_read,
    the_check_tab_lists_a_stale_read_before_the_run_settles,
    roles_hold_in_both_runs_of_a_comparison,
}

/// A short run, because the page also runs it with 19 more seeds.
const SHORT: &str = "#/compare?s=1.raft.n3.c2.d1-2~vs.anti-entropy~1000.probe.100\
                     ~2000.isolate.leader~3000.heal~4000.probe.off~5000.end";
const PROBED: &str = "zab n3 c2 w0 transport=tcp\n1s probe 300\n3s end";

fn open(builder: PageBuilder) -> Page {
    let page = builder.open();
    page.select(".compare-picture:not([data-pending]) .client-play");
    page
}

fn sentence(page: &Page) -> String {
    page.select(".compare-sentence").text()
}

#[test]
fn the_default_scenario_compares_five_protocols_accessibly() {
    let laptop = PageBuilder::new("#/compare");
    for builder in sample(1, [laptop.clone().phone().dark().chinese(), laptop]) {
        let page = open(builder);
        assert_eq!(
            page.evaluate("return document.querySelectorAll('.client-play').length"),
            json!(5)
        );
        assert_eq!(
            page.evaluate("return document.documentElement.scrollWidth <= innerWidth"),
            json!(true)
        );
        page.select(".compare-picture > svg[role=group]");
        page.select(".compare-page summary").click();
        page.assert_accessible();
    }
}

#[test]
fn the_keyboard_edits_the_cut_and_follows_a_stale_read_into_its_run() {
    let page = open(PageBuilder::new(SHORT));
    let before = sentence(&page);
    page.find("button", "Edit").press("\u{e007}");
    page.find("button", "Script").press("\u{e007}");
    let editor = page.find("textbox", "Script");
    let script = editor.property("value").unwrap_or_default();
    editor.overwrite(&script.replace("heal", "heel"), Key::Tab);
    page.find("button", "Apply").press("\u{e007}");
    assert!(page.select("#script-status [role=alert]").text().contains("heel"));
    editor.overwrite(&script.replace("3s heal", "2100ms heal"), Key::Tab);
    page.find("button", "Apply").press("\u{e007}");
    page.wait_until("the link", "return location.hash.includes('2100.heal')");
    assert!(page.wait(|| (sentence(&page) != before).then_some(())).is_some(), "{before}");

    page.select(".compare-picture:not([data-pending])");
    page.find_by_prefix("link", "Anti-entropy, Stale reads").press("\u{e007}");
    page.wait_for("the run", |state| state["protocol"] == "anti-entropy");
    page.select(".scrubber-lanes > svg .client-stale-read");
}

#[test]
fn a_comparison_is_shared_embedded_and_exported() {
    let page = open(PageBuilder::new(SHORT).with_script(CAPTURE_DOWNLOADS));
    let expected = sentence(&page);
    page.find("button", "Share").click();
    let (name, svg) = download(&page, "Save SVG");
    assert_eq!(name, "comparison.svg");
    assert!(svg.contains("client timeout") && !svg.contains("href"), "{svg}");
    assert!(!svg.contains("ranges over"), "{svg}");
    assert_eq!(download(&page, "Save PNG").0, "comparison.png");
    let code = page.find("textbox", "Embed").property("value").unwrap_or_default();
    let source = code.split('"').nth(1).expect("the code has a source").replace("&amp;", "&");
    page.navigate(&source);
    page.select(".is-embed .compare-picture a[target=_blank]");
    assert_eq!(sentence(&page), expected);
    assert!(!page.has("button", "Edit"));
}

#[test]
fn a_scenario_that_cannot_be_compared_opens_in_the_editor() {
    let page =
        PageBuilder::new("#/compare?s=1.raft.n3.c1~vs.raft.n5~10.fire.A.election~9000.end").open();
    assert!(page.select(".compare-page [role=alert]").text().contains("fire A election"));
    page.find("textbox", "Script");
}

#[test]
fn a_single_run_is_compared_without_the_actions_that_only_its_protocol_has() {
    let page = open(PageBuilder::new("#/compare?s=1.raft.n3.c1~10.fire.A.election~5000.end"));
    let text = page.select(".compare-page").text();
    let (_, omitted) = text.split_once("leaves out").expect("the page lists what it omits");
    assert!(omitted.lines().next().is_some_and(|line| line.contains("fire A election")), "{text}");
}

#[test]
fn the_simulator_sends_three_protocols_to_the_comparison() {
    let page = open(PageBuilder::new("#/lab?s=1.raft.n3.c1~vs.zab~vs.totem~5000.end"));
    assert!(page.url().contains("#/compare?s="), "{}", page.url());
}

#[test]
fn free_play_hands_its_faults_to_all_five_protocols() {
    let page =
        PageBuilder::new("#/lab?s=1.raft.n3.c1.x1.w0~10.fire.A.election~1000.crash.L~1100.end")
            .open();
    page.select("#protocol-menu").click();
    page.find("menuitem", "Compare all five").click();
    page.wait_until("five rows", "return document.querySelectorAll('.client-play').length == 5");
    assert!(page.url().contains("#/compare?s=1.raft.n3"), "{}", page.url());
    assert!(page.url().contains("1000.crash.L"), "{}", page.url());
    assert!(page.select(".compare-page .is-warning").text().ends_with(": fire A election."));
}

#[test]
fn client_lanes_do_not_shrink_the_cluster_on_a_phone() {
    let stage = |script: &str, selector: &str| {
        let page = PageBuilder::new(&run_fragment(script)).phone().open();
        page.select(selector);
        page.wait_until_settled();
        page.select(".transport").rectangle()
    };
    let without =
        stage("zab n3 c2 w0 transport=tcp\n3s end", ".scrubber:not(:has(.scrubber-lanes))");
    assert_eq!(stage(PROBED, ".scrubber-lanes > svg .client-answered"), without);
}

fn an_amber_outcome_leads_to_the_stale_read(shared: &mut SharedPage) {
    let link = "1.zab.n5.c2.x1.w0.ttcp~1000.X.E.S5~1500.cut.A-BCDE~1510.X.E.S6\
                ~1700.Y.A.G~1800.heal~3000.end";
    let page = shared.open(PageBuilder::new(&format!("#/lab?s={link}")));
    page.wait_for_text("ZAB permits this.");
    page.find("button", "Go to the read").click();
    page.wait_for("the read", |state| state["time"].as_f64().is_some_and(|time| time < 1_800.0));
}

fn the_check_tab_lists_a_stale_read_before_the_run_settles(shared: &mut SharedPage) {
    let link = "1.zab.n5.c2.x1.w0.ttcp~1000.X.E.S5~1500.cut.A-BCDE~1510.X.E.S6\
                ~1700.Y.A.G~1800.crash.BC~1810.end";
    let page = shared.open(PageBuilder::new(&format!("#/lab?s={link}")));
    assert_eq!(page.select("#tab-check .is-unsafe").text(), "1 anomaly");
    page.tab("Properties");
    page.wait_for_panel_text("Y read x = 5");
    page.select(".anomalies button").click();
    assert!(page.select(".run-outcome.is-caution").text().contains("Y read x = 5"));
}

fn roles_hold_in_both_runs_of_a_comparison(shared: &mut SharedPage) {
    let page = shared
        .open(PageBuilder::new("#/lab?s=1.raft.n5.c2.x1.w0~vs.zab.ttcp~1000.crash.L~2000.end"));
    page.wait_for("both runs", |state| state["beside"].is_object());
    page.more("Restart all crashed nodes");
    page.wait_for("no crashed node", |state| {
        state["nodes"][2]["status"] == "up" && state["beside"]["nodes"][4]["status"] == "up"
    });
}

#[test]
#[ignore = "benchmark: cargo xtask bench"]
fn benchmark_time_until_a_comparison_is_drawn() {
    const WATCH: &str = "window.drawn = {};
        new MutationObserver(() => {
            if (document.querySelector('.client-play')) drawn.rows ??= performance.now();
            if (drawn.rows && !document.querySelector('[data-pending]'))
                drawn.ranges ??= performance.now();
        }).observe(document, { subtree: true, childList: true, attributes: true });";
    for site in benchmarked_sites() {
        for _ in 0..3 {
            let page = open(
                PageBuilder::new("#/compare").with_site(site.clone()).with_script(WATCH).isolated(),
            );
            println!("{}: drawn after {} ms", site.display(), page.evaluate("return drawn"));
        }
    }
}

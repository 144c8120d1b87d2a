//! Tests for the tables and curves of the page *Deployments*.

use quorate_catalog::CLIENT_SCENARIOS;
use serde_json::json;

use crate::page::{Key, Page, PageBuilder};
use crate::sharing::{CAPTURE_DOWNLOADS, download};
use crate::tiers::sample;

/// Short runs, because the page also repeats them with 19 more seeds.
const SIZES: &str = "title Sizes\nvary n 3 5\nplot write_stall\nraft nodes=$n clients=1 delay=1ms\n\
                     1s probe rate 40 reads 0%\n2s crash AB\n3s probe off\n4s end";

fn fragment(page: &str) -> String {
    fragment_of(page, SIZES)
}

fn fragment_of(page: &str, script: &str) -> String {
    quorate_catalog::install();
    let curve = quorate_scenario::CurveScript::decode(script, &[]).expect("the script is valid");
    format!("#/{page}?s={}", curve.link().expect("the script is short"))
}

fn open(builder: PageBuilder) -> Page {
    let page = builder.open();
    page.select(".compare-picture:not([data-pending]) .curve-bar");
    page
}

#[test]
fn a_curve_is_accessible_and_fits_a_phone() {
    let laptop = PageBuilder::new(&fragment("compare"));
    for builder in sample(1, [laptop.clone().phone().dark().chinese(), laptop]) {
        let page = open(builder);
        let fits = page.evaluate("return document.documentElement.scrollWidth <= innerWidth");
        assert_eq!(fits, json!(true));
        page.select(".compare-figures summary").click();
        page.assert_accessible();
    }
}

#[test]
fn the_keyboard_opens_a_points_timelines_and_returns() {
    let page = open(PageBuilder::new(&fragment("lab")));
    assert!(page.url().contains("#/compare?s=z1."), "{}", page.url());
    let text = page.select(".compare-picture").text();
    assert!(text.contains("Never resumes") && text.contains("Keeps writing"), "{text}");

    page.find_by_prefix("link", "Number of nodes: 3").press("\u{e007}");
    page.select(".compare-picture .client-play");
    page.wait_for_text("Number of nodes: 3. Raft stopped serving a client, and never resumed.");
    assert!(page.url().ends_with("&point=1"), "{}", page.url());
    // The link that had the focus is gone, and the way back takes its place.
    page.wait_until("the focus", "return document.activeElement.matches('.compare-back')");
    page.find("link", "All values").press("\u{e007}");
    page.select(".compare-picture:not([data-pending]) .curve-bar");
    page.wait_until("the focus", "return document.activeElement.matches('.compare-picture a')");
}

#[test]
fn a_curve_is_exported_and_embedded() {
    let page = open(PageBuilder::new(&fragment("compare")).with_script(CAPTURE_DOWNLOADS));
    page.find("button", "Share").click();
    let markdown = page.find("textbox", "Table").property("value").unwrap_or_default();
    assert!(markdown.contains("| 5 | Raft | Keeps writing |"), "{markdown}");
    let (name, csv) = download(&page, "Save CSV");
    assert_eq!(name, "comparison.csv");
    assert!(csv.contains("\n3,Raft,,write_stall,never,never,never,never\n"), "{csv}");
    let svg = download(&page, "Save SVG").1;
    for text in ["Sizes", "Never resumes", "Medians of 20 runs", "curve-line"] {
        assert!(svg.contains(text), "{text}");
    }
    assert_eq!(download(&page, "Save PNG").0, "comparison.png");

    let code = page.find("textbox", "Embed").property("value").unwrap_or_default();
    page.navigate(&code.split('"').nth(1).expect("the code has a source").replace("&amp;", "&"));
    page.select(".is-embed .compare-picture .curve-bar");
}

#[test]
fn a_slide_hides_the_answer_until_the_prediction() {
    const IS_HIDDEN: &str =
        "return getComputedStyle(document.querySelector('.curve-bar')).visibility == 'hidden'";
    let page = PageBuilder::new("?ui=slide#/compare/leader-placement").open();
    page.wait_until("the bars", "return document.querySelector('.curve-bar') != null");
    assert_eq!(page.evaluate(IS_HIDDEN), json!(true));
    assert!(!page.select(".compare-page").text().contains("nearest majority"));
    page.select(".compare-prediction summary").click();
    page.wait_for_text("nearest majority");
    assert_eq!(page.evaluate(IS_HIDDEN), json!(false));
}

#[test]
fn a_curve_with_costs_describes_the_selected_point() {
    const RATES: &str = "vary rate 50 100 400\nplot write_p50 load\n\
        raft nodes=3 clients=1 delay=200us batch=1 electionmin=1000 electionmax=2000\n\
        0 cost message 1ms\n2s probe rate $rate reads 0% keys 9 timeout 9s\n3s probe off\n6s end";
    let page = PageBuilder::new(&fragment_of("compare", RATES)).open();
    let selection = || page.select(".compare-selection").text();
    page.wait_for_text("limited by C's CPU");
    let rate = page.find("combobox", "Requests per second");
    assert_eq!(rate.property("value").as_deref(), Some("2"));
    assert!(selection().contains("100%"), "{}", selection());
    page.assert_accessible();

    page.select("[data-point='0']").click();
    assert!(page.wait(|| (!selection().contains("100%")).then_some(())).is_some());
    rate.press(&char::from(Key::Down).to_string());
    page.select(".compare-selection a[href$='point=2']").click();
    page.select(".compare-picture .client-play");
    page.find("link", "All values").click();
    page.wait_until("the focus", "return document.activeElement.matches('.compare-selection a')");
}

/// Times from a change in the form until the first seed of every point is drawn. The second change
/// comes while the other seeds of the first are still running.
#[test]
#[ignore = "benchmark: cargo xtask bench"]
fn benchmark_time_until_a_change_in_the_form_is_drawn() {
    const CHANGE: &str = "window.timing = null;
        const picture = document.querySelector('.compare-picture');
        const start = performance.now();
        let frame = start, longestFrame = 0, hasFaded = false;
        const field = document.querySelector('[aria-label=\"Bytes per value\"]')
            ?? document.querySelector('[aria-label=\"Percentage of reads\"]');
        field.value = field.value == '40' ? '60' : '40';
        field.dispatchEvent(new Event('change', { bubbles: true }));
        const watch = () => {
            longestFrame = Math.max(longestFrame, performance.now() - frame);
            frame = performance.now();
            hasFaded ||= picture.dataset.pending == 'runs';
            if (!hasFaded || picture.dataset.pending == 'runs') return requestAnimationFrame(watch);
            timing = { ms: Math.round(frame - start), longestFrame: Math.round(longestFrame) };
        };
        requestAnimationFrame(watch);";
    for question in CLIENT_SCENARIOS {
        let page = PageBuilder::new(&format!("#/compare/{}", question.id)).isolated().open();
        page.select(".compare-picture:not([data-pending]) svg");
        page.find("button", "Edit").click();
        for _ in 0..2 {
            page.evaluate(CHANGE);
            page.wait_until("the result", "return timing != null");
            println!("{}: drawn after {}", question.id, page.evaluate("return timing"));
        }
    }
}

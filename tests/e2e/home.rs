//! Tests for the home page and the navigation bar.

use serde_json::{Value, json};

use crate::loading::delay_fetch;
use crate::page::{Key, Page, PageBuilder};
use crate::tiers::sample;

const HEADLINE: &str = "Run distributed protocols. Then break them.";

fn leader_count(state: &Value) -> usize {
    let nodes = state["nodes"].as_array().into_iter().flatten();
    nodes.filter(|node| node["role"] == "leader" && node["status"] == "up").count()
}

fn wait_for_caption(page: &Page, text: &str) {
    let script = "return document.querySelector('.live-caption')?.innerText";
    page.wait_until(text, &format!("{script}.includes('{text}')"));
}

#[test]
fn a_card_opens_its_family_or_answer_in_view() {
    let page = PageBuilder::new("").phone().reduced_motion().open();
    for (card, target) in [
        (".family[href$='rumor']", ".path .section-tabs a:last-child"),
        ("a[href$='=zab-vs-raft']", "details[open] > #section-zab-vs-raft + *"),
    ] {
        page.evaluate("location.hash = '#/'");
        page.select(card).click();
        let bottom = format!("document.querySelector('{target}')?.getBoundingClientRect().bottom");
        page.wait_until(target, &format!("return {bottom} > 0 && {bottom} < innerHeight"));
    }
}

#[test]
fn a_skip_in_the_demo_shows_every_result_in_full() {
    let page = PageBuilder::new("").phone().open();
    page.select("button.live-action");
    for _ in 0..3 {
        page.find("button", "Send a write").click();
    }
    page.find("button", "Skip to outcome").click();
    let results = page.select(".run-results");
    assert!(results.text().matches("succeeded").count() >= 2, "{}", results.text());
    let is_cut = "const { scrollWidth, clientWidth } = document.querySelector('.run-results');
        return scrollWidth > clientWidth";
    assert_eq!(page.evaluate(is_cut), false);
}

#[test]
fn text_appears_in_the_right_language_before_any_wasm_has_loaded() {
    let store_preferences = "localStorage.quorate = 'lang=zh-CN&theme=dark'";
    let chinese = "运行分布式协议，\n亲手制造故障";
    for (builder, headline) in [
        (PageBuilder::new(""), "Run distributed protocols.\nThen break them."),
        (PageBuilder::new("").chinese(), chinese),
        (PageBuilder::new("#/?lang=zh"), chinese),
        (PageBuilder::new("").with_script(store_preferences), chinese),
        (
            PageBuilder::new("?lang=en").with_script(store_preferences),
            "Run distributed protocols.\nThen break them.",
        ),
    ] {
        let page = builder.with_script(&delay_fetch("_bg.wasm")).open();
        assert_eq!(page.select("h1").text(), headline);
    }
}

#[test]
fn other_pages_never_show_the_home_text() {
    let detect_flash = "window.hasFlashed = false;
        const check = () => {
            hasFlashed ||= Boolean(document.querySelector('.hero h1')?.checkVisibility());
            requestAnimationFrame(check);
        };
        requestAnimationFrame(check);";
    for url in ["#/lab?preset=raft/three", "?s=1.raft~500.end", "?embed=1", "#/gallery"] {
        let page = PageBuilder::new(url)
            .with_script(&delay_fetch("_bg.wasm"))
            .with_script(detect_flash)
            .open();
        assert!(!page.has("heading", HEADLINE), "{url}");
        page.evaluate("release()");
        page.find("heading", "Quorate");
        assert_eq!(page.evaluate("return hasFlashed"), false, "{url}");
    }
}

#[test]
fn scripting_api_loads_a_run_from_the_home_page() {
    let page = PageBuilder::new("").open();
    let load = "return quorate.load('zab n3').then(() => quorate.state().protocol)";
    assert_eq!(page.evaluate(load), "zab");
    page.find("button", "Share");
    page.find("link", "Quorate").click();
    page.find("button", "Open this run in the simulator");
    page.flush_effects();
    assert_eq!(page.state()["protocol"], "raft");
}

#[test]
fn main_buttons_and_links_are_on_the_first_screen_of_a_projector() {
    let page = PageBuilder::new("").size(1024, 768).reduced_motion().open();
    page.find("button", "Play");
    for (role, name) in
        [("button", "Crash the leader"), ("link", "Start the course"), ("link", "Teach")]
    {
        let (_, top, _, height) = page.find(role, name).rectangle();
        assert!(top + height <= 768.0, "{name}");
    }
}

#[test]
fn search_and_help_are_reachable_on_a_phone() {
    for url in sample(2, ["", "#/lab?s=1.raft~500.end", "#/experiment"]) {
        let page = PageBuilder::new(url).phone().reduced_motion().open();
        page.find("button", "Menu").click();
        page.audit_in_full_tier();
        page.key(Key::Escape);
        page.wait_until_gone("button", "Help");
        page.find("button", "Menu").click();
        page.find("button", "Help").click();
        page.find("dialog", "Help");
        page.key(Key::Escape);
        page.wait_until_gone("dialog", "Help");
        page.find("button", "Menu").click();
        page.find("link", "Search").click();
        page.wait_until("the search field", "return document.activeElement.type === 'search'");
    }
}

#[test]
fn links_at_the_bottom_open_the_manual_or_the_top_of_a_page() {
    let page = PageBuilder::new("").reduced_motion().open();
    page.find("button", "Play");
    page.find("button", "Read the teaching guide").click();
    page.find("dialog", "Teaching");
    page.key(Key::Escape);
    page.find_by_prefix("link", "Browse ").click();
    page.select(".gallery");
    page.flush_effects();
    assert_eq!(page.evaluate("return scrollY"), 0);
}

/// JavaScript that records the initial position of each visible control. When it is run again, it
/// returns the controls that have moved.
const MOVED_CONTROLS: &str = "window.positions ??= new Map();
    const controls = '.topbar :is(.logo, a, button), .hero a, .live-actions button, .family';
    return [...document.querySelectorAll(controls)].flatMap((control) => {
        const name = control.ariaLabel ?? control.innerText.trim();
        const { x, y } = control.getBoundingClientRect();
        const position = [x, y].map(Math.round).join();
        if (!control.checkVisibility() || !name) return [];
        if (!positions.has(name)) positions.set(name, position);
        return positions.get(name) === position ? [] : [name];
    })";

#[test]
fn controls_stay_in_place_while_chunks_load() {
    for (width, height) in sample(1, [(1280, 800), (390, 844)]) {
        for (url, chunk, ready_selector, button_name) in [
            ("?play=0", "_bg.wasm", "h1", "Play"),
            ("#/lab?preset=raft/three&stop=1", "_simulator.wasm", "body > .first-picture", "Share"),
            ("#/lab?preset=raft/three&stop=1", "_tools.wasm", ".picker", "Share"),
        ] {
            let page =
                PageBuilder::new(url).size(width, height).with_script(&delay_fetch(chunk)).open();
            page.select(ready_selector);
            // The font arrives with a chunk, and its fallback has the same widths only on average.
            page.evaluate("document.body.style.setProperty('--font', 'var(--fallback-font)')");
            page.flush_layout();
            page.evaluate("scrollTo(0, 300)");
            page.evaluate(MOVED_CONTROLS);
            page.evaluate("release()");
            page.find("button", button_name);
            page.wait_until_settled();
            assert_eq!(page.evaluate(MOVED_CONTROLS), json!([]), "{url} after {chunk} at {width}");
        }
    }
}

mod smoke {
    use super::*;

    #[test]
    fn buttons_act_on_the_cluster_in_place() {
        let page = PageBuilder::new("?play=0&speed=1").open();
        wait_for_caption(&page, "A appends SET x 7");
        let url = page.url();
        page.find("button", "Play").click();
        wait_for_caption(&page, "SET x 7 succeeded");

        page.find("button", "Crash the leader").click();
        // The time of the click decides the new term, because the vote may split.
        page.wait_until(
            "a new leader",
            "return /[B-E] leads term/.test(document.querySelector('.live-caption').innerText)",
        );
        assert_eq!(page.state()["nodes"][0]["status"], "crashed");
        page.press(" "); // the same button still has focus
        page.find("button", "Play");
        page.find("button", "Restart node A").click();
        page.wait_for("the restart", |state| state["nodes"][0]["status"] == "up");

        page.find("button", "Partition the network").click();
        page.wait_for("two leaders", |state| leader_count(state) == 2);
        page.find("button", "Heal, then crash leader");
        page.find("button", "Heal the network").click();
        page.wait_for("one leader", |state| leader_count(state) == 1);
        page.find("button", "Send a write").click();
        wait_for_caption(&page, "x = 8 on all 5 servers");
        assert_eq!(page.url(), url);

        page.find("button", "Open this run in the simulator").click();
        page.find("button", "Share");
        assert!(page.url().contains(".crash.A"), "{}", page.url());
    }
}

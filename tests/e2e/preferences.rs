//! Tests for language, viewport size and preferences.

use quorate_catalog::{PROTOCOLS, examples};
use quorate_core::Language;
use serde_json::{Value, json};

use crate::page::{Page, PageBuilder};
use crate::simulator::{FIVE_NODES, IDLE_CLUSTER, PANELS, run_fragment};
use crate::tiers::sample;

/// Names and abbreviations that are not translated.
const UNTRANSLATED_TERMS: &[&str] = &[
    "Quorate",
    "English",
    "Raft",
    "Paxos",
    "SVG",
    "GIF",
    "PNG",
    "NDJSON",
    "Mermaid",
    "PBS",
    "FIFO",
    "URL",
    "SET",
    "GET",
    "ADD",
    "CAS",
    "Space",
    "Enter",
    "Esc",
    "Tab",
    "Shift",
    "Ctrl",
    "ms",
    "ppm",
    "ok",
    "QR",
    "Figure",
    "Basic",
    "Fast",
    "Multi",
    "Thesis",
    "iframe",
    "WeChat",
    "Append",
    "OK",
    "AppendEntries",
    "CheckQuorum",
    "PreVote",
    "matchIndex",
    "Follower",
    "Leader",
    "RequestVote",
    "TimeoutNow",
    "currentTerm",
    "leaderCommit",
    "nextIndex",
    "prevLogIndex",
    "prevLogTerm",
    "votedFor",
    "ZAB",
    "AB",
    "CDE",
    "ABCDE",
    "Heartbeat",
    "PBFT",
    "Spanner",
];

/// Returns the accessible names that contain untranslated English words. Only elements with one of
/// the given `roles` are checked.
fn untranslated_names(page: &Page, roles: &[&str]) -> Vec<String> {
    // Allow any English term that appears in the Chinese title or summary of a protocol or example.
    let protocols = PROTOCOLS.iter().flat_map(|it| [it.meta().title, it.meta().summary]);
    let phrases = protocols.chain(examples().flat_map(|it| [it.title(), it.summary()]));
    let names = phrases.flat_map(|phrase| latin_words(phrase.as_str(Language::Chinese)));
    let allowed: Vec<&str> = names.chain(UNTRANSLATED_TERMS.iter().copied()).collect();
    let is_untranslated = |name: &String| {
        latin_words(&name.replace("no-op", "")).any(|word| !allowed.contains(&word))
    };
    roles.iter().flat_map(|role| page.names(role)).filter(is_untranslated).collect()
}

fn latin_words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|character: char| !character.is_ascii_alphabetic()).filter(|word| word.len() > 1)
}

const ROLES: &[&str] = &[
    "button",
    "tab",
    "menuitem",
    "combobox",
    "textbox",
    "slider",
    "heading",
    "group",
    "dialog",
    "menu",
    "region",
    "toolbar",
    "link",
    "checkbox",
    "navigation",
    "complementary",
];

#[test]
fn simulator_page_is_fully_translated() {
    let page = PageBuilder::new(&run_fragment(FIVE_NODES)).chinese().open();
    page.find("button", "播放");
    page.wait_until_settled();
    assert_eq!(page.select("html").attribute("lang").as_deref(), Some("zh-CN"));
    let empty: Vec<String> = Vec::new();
    assert_eq!(untranslated_names(&page, ROLES), empty, "initial view");
    assert_eq!(untranslated_names(&page, &["image"]), empty, "in the cluster view");
    for tab in PANELS.into_iter().filter(|it| *it != "Algorithm") {
        page.tab(tab);
        assert_eq!(untranslated_names(&page, ROLES), empty, "{tab}");
    }
    page.find_by_prefix("button", "节点 B").click();
    page.find("heading", "B");
    assert_eq!(untranslated_names(&page, ROLES), empty, "in the inspector");
    page.find("menu", "节点 B");
    assert_eq!(untranslated_names(&page, ROLES), empty, "in a menu");
    page.press("\u{e00c}");
    page.find("button", "分享").click();
    page.find("dialog", "分享");
    assert_eq!(untranslated_names(&page, ROLES), empty, "in the dialog");
}

#[test]
fn gallery_is_fully_translated() {
    let page = PageBuilder::new("#/gallery").chinese().open();
    page.select(".gallery h2");
    let empty: Vec<String> = Vec::new();
    assert_eq!(untranslated_names(&page, &["button", "heading", "link", "navigation"]), empty);
}

#[test]
fn switching_language_keeps_run() {
    let page = PageBuilder::new(&run_fragment(FIVE_NODES)).open();
    let before = page.state();
    page.find("button", "中文").click();
    page.find("button", "播放");
    page.wait_until("the language to change", "return document.documentElement.lang === 'zh-CN'");
    assert_eq!(page.state()["digest"], before["digest"]);
    page.reload();
    page.find("button", "播放");
    page.find("button", "English").click();
    page.find("button", "Play");
}

/// A script that lists the elements that overflow the viewport horizontally.
pub(crate) const OVERFLOWING_ELEMENTS: &str = "
    const root = document.documentElement;
    if (root.scrollWidth <= innerWidth) return [];
    return [...document.querySelectorAll('body *')]
        .filter((it) => it.getBoundingClientRect().right > innerWidth + 1)
        .slice(0, 8).map((it) => it.outerHTML.slice(0, 100));";

#[test]
fn layout_fits_320_px() {
    let empty = json!([]);
    for chinese in sample(1, [false, true]) {
        for target in [
            "",
            "#/gallery",
            &run_fragment(FIVE_NODES),
            &format!("?embed=1{}", run_fragment(FIVE_NODES)),
        ] {
            let builder = PageBuilder::new(target).size(320, 568).reduced_motion();
            let page = if chinese { builder.chinese() } else { builder }.open();
            page.select(if target == "#/gallery" { ".path" } else { "h1" });
            page.flush_layout();
            assert_eq!(page.evaluate(OVERFLOWING_ELEMENTS), empty, "{target}");
            if target == "#/gallery" {
                continue;
            }
            let play = page.find("button", if chinese { "播放" } else { "Play" });
            let (left, top, width, height) = play.rectangle();
            assert!(left >= 0.0 && left + width <= 320.0, "{target}: {left} {width}");
            assert!(top >= 0.0 && top + height <= 568.0, "{target}: {top} {height}");
            assert!(width >= 24.0 && height >= 24.0, "the touch target is too small");
        }
    }
}

#[test]
fn layout_fits_zoomed_window() {
    let page = PageBuilder::new(&run_fragment(FIVE_NODES)).open();
    page.find("button", "Share");
    // The sizes include a 1280 x 800 screen at 150%, 200% and 300% zoom.
    for (width, height) in [(1000, 700), (853, 533), (800, 600), (640, 400), (427, 267)] {
        page.resize(width, height);
        page.wait_until(
            &format!("the layout to fit {width} x {height}"),
            "const parts = [...document.querySelectorAll('.topbar *, .tab, .transport-row *')];
             const areas = parts.map((part) => part.getBoundingClientRect());
             return areas.every(({ left, right }) => left >= 0 && right <= innerWidth)
                 && document.querySelector('#stage').getBoundingClientRect().height >= 200",
        );
    }
}

#[test]
fn panels_and_dialog_fit_phone() {
    let page = PageBuilder::new(&run_fragment(FIVE_NODES)).size(320, 568).open();
    for tab in PANELS {
        page.tab(tab);
        assert_eq!(page.evaluate(OVERFLOWING_ELEMENTS), json!([]), "{tab}");
    }
    page.find("button", "Hide details").click();
    page.find("button", "Show details");
    page.find("button", "Share").click();
    page.find("dialog", "Share");
    assert_eq!(page.evaluate(OVERFLOWING_ELEMENTS), json!([]));
    let script = "const body = document.querySelector('dialog').getBoundingClientRect();
        return body.left >= 0 && body.right <= innerWidth && body.bottom <= innerHeight";
    assert_eq!(page.evaluate(script), json!(true), "the dialog should fit the viewport");
}

#[test]
fn reduced_motion_disables_animation() {
    let page = PageBuilder::new("").reduced_motion().open();
    page.find("button", "Play");
    let before = page.state();
    page.play_frames(3);
    assert_eq!(page.state(), before);

    // Messages do not move during playback.
    page.find("button", "Play").click();
    let positions = "return [...document.querySelectorAll('.message[data-message]')]
        .map((it) => [it.dataset.message, it.getAttribute('transform')])";
    let first = page.wait(|| {
        let found = page.evaluate(positions);
        found.as_array()?.first().cloned()
    });
    let first = first.expect("expected a message in the cluster view");
    let is_stationary = (0..10).all(|_| {
        page.play_frames(1);
        let now = page.evaluate(positions);
        let now = now.as_array().cloned().unwrap_or_default();
        now.iter().filter(|it| it[0] == first[0]).all(|it| it[1] == first[1])
    });
    assert!(is_stationary, "{first} moved");
}

fn brightness(page: &Page) -> f64 {
    page.flush_effects();
    let script = "const canvas = new OffscreenCanvas(1, 1).getContext('2d');
        canvas.fillStyle = getComputedStyle(document.documentElement).backgroundColor;
        canvas.fillRect(0, 0, 1, 1);
        const [red, green, blue] = canvas.getImageData(0, 0, 1, 1).data;
        return (red + green + blue) / 765";
    page.evaluate(script).as_f64().unwrap_or(-1.0)
}

#[test]
fn theme_follows_system_until_overridden() {
    assert!(brightness(&PageBuilder::new(&run_fragment(IDLE_CLUSTER)).open()) > 0.8);
    let page = PageBuilder::new(&run_fragment(IDLE_CLUSTER)).dark().open();
    assert!(brightness(&page) < 0.3);
    page.find("button", "Menu").click();
    page.find("button", "Theme: system").click();
    page.find("button", "Menu").click();
    page.find("button", "Theme: light");
    assert!(brightness(&page) > 0.8);
    page.reload();
    page.find("button", "Menu").click();
    page.find("button", "Theme: light").click();
    page.find("button", "Menu").click();
    page.find("button", "Theme: dark");
    assert!(brightness(&page) < 0.3);
}

#[test]
fn works_in_opaque_origin_iframe() {
    let host = r##"<!doctype html><html lang="en"><title>Course notes</title>
        <link rel="icon" href="data:,">
        <iframe title="Quorate" sandbox="allow-scripts" width="900" height="600"
            src="/any/path/quorate/#/lab"></iframe></html>"##;
    let page = PageBuilder::new("/course.html").with_page("/course.html", host).open();
    page.enter_frame(0);
    let before = page.state();
    page.wait_for("time to advance", |state| state["time"].as_f64() > before["time"].as_f64());
    page.select("[aria-label=Pause]").click();
    page.select("[aria-label='Next sentence']").click();
    page.wait_for("a step", |state| state["events"].as_f64() > before["events"].as_f64());
    let stored = page.evaluate("try { return localStorage.length } catch { return 'refused' }");
    assert_eq!(stored, Value::from("refused"), "storage should be unavailable");
}

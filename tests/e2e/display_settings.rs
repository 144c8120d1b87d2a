//! Tests for forced colors, page zoom and a large default font.

use serde_json::json;

use crate::page::PageBuilder;
use crate::shared_page::SharedPage;

/// A 1280 x 1024 window at 400% zoom.
fn zoomed(target: &str) -> PageBuilder {
    PageBuilder::new(target).size(320, 256).reduced_motion()
}

#[test]
fn nothing_covers_the_focus_at_400_percent_zoom() {
    let mut shared = SharedPage::default();
    let covered_controls = "
        return [...document.querySelectorAll('main button, main input')].filter((control) => {
            control.focus();
            if (document.activeElement !== control) return false;
            const { x, y, width, height } = control.getBoundingClientRect();
            return !control.contains(document.elementFromPoint(x + width / 2, y + height / 2));
        }).map((control) => control.outerHTML.slice(0, 100))";
    for (target, css) in [
        ("#/lab?preset=exercise/two-leaders", ".goal-rows"),
        ("#/lab?s=1.raft.x1~vs.zab~600.end", "#partition"),
        ("#/gallery/lectures?select=9", ".selection-bar"),
    ] {
        let page = shared.open(zoomed(target));
        page.select(css);
        page.flush_layout();
        assert_eq!(page.evaluate(covered_controls), json!([]), "{target}");
    }
}

#[test]
fn lesson_bar_shows_the_step_when_enlarged() {
    let is_legible = "
        const step = document.querySelector('.story-progress b');
        step.scrollIntoView();
        const { left, right, y, height } = step.getBoundingClientRect();
        const overlaps = (other) =>
            other.left < right && other.right > left && other.top < y + height && other.bottom > y;
        const buttons = [...document.querySelectorAll('.story-bar button')];
        return step.closest('.story-progress').clientWidth >= right - left
            && !buttons.some((button) => overlaps(button.getBoundingClientRect()))";
    let page = zoomed("#/lab?preset=raft/figure-8&stop=4").open();
    page.select(".story-progress b");
    // A scroll bar takes some of the width.
    page.resize(295, 256);
    page.wait_until("the step to be legible at 400% zoom", is_legible);
    page.resize(1280, 800);
    page.devtools("Page.setFontSizes", json!({ "fontSizes": { "standard": 32 } }));
    page.reload();
    page.select(".story-progress b");
    page.wait_until("the step to be legible with a large font", is_legible);
}

#[test]
fn marks_survive_forced_colors() {
    let page = PageBuilder::new("?theme=light#/lab?preset=rumor/two-halves&stop=2").open();
    page.select(".story-mark");
    page.select(".cell-swatch");
    let read_styles = "
        const style = (css, part) => getComputedStyle(document.querySelector(css), part);
        const swatches = [...document.querySelectorAll('.cell-swatch')];
        return {
            number: style('.story-mark', '::before').backgroundColor,
            cellColors: new Set(swatches.map((swatch) => getComputedStyle(swatch).color)).size,
            ink: style('html').getPropertyValue('--ink').trim(),
        }";
    let usual = page.evaluate(read_styles);
    let features = [("forced-colors", "active"), ("prefers-color-scheme", "dark")];
    let features = features.map(|(name, value)| json!({ "name": name, "value": value }));
    page.devtools("Emulation.setEmulatedMedia", json!({ "features": features }));
    let forced = page.evaluate(read_styles);
    assert_eq!(forced["number"], usual["number"]);
    assert_eq!(forced["cellColors"], json!(4));
    assert_ne!(forced["ink"], usual["ink"], "a dark palette should override the light theme");
}

#[test]
fn diagrams_can_be_shown_as_text_and_with_stronger_lines() {
    let page = PageBuilder::new("#/lab?s=1.raft.n3.x1.w0~600.X.L.S5~900.end").open();
    page.wait_until_settled();
    let stroke = "return getComputedStyle(document.querySelector('.link .line')).stroke";
    let faint = page.evaluate(stroke);
    page.press("?");
    page.find("checkbox", "Increase the contrast of lines in diagrams").click();
    page.find("button", "Diagrams as text").click();
    assert!(page.select(".picture-text table").text().contains("SET"));
    assert!(page.select(".picture-text").text().contains("Node A,"));
    page.assert_accessible();
    assert_ne!(page.evaluate(stroke), faint);
}

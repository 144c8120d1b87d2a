//! Embeds in the narrowest column that course sites have on a phone.

use quorate_catalog::PROTOCOLS;
use serde_json::json;

use crate::font::wait_for_font;
use crate::page::{Page, PageBuilder};
use crate::shared_page::SharedPage;
use crate::tiers::sample;

/// Lists the controls that are cut off or covered, or that have left their bar.
const PROBLEMS: &str = "
    const problems = [];
    const controls = document.querySelectorAll(`.tool, .app-link, .story-bar button, .run-switch,
        .story-progress > span, .transport-row :is(button, select), .scrubber, .task-fold`);
    for (const control of controls) {
        if (!control.checkVisibility({ visibilityProperty: true })) continue;
        const { left, top, right, bottom } = control.getBoundingClientRect();
        const name = `${control.className} ${control.textContent}`;
        const isInFront = (x) => control.contains(document.elementFromPoint(x, (top + bottom) / 2));
        if (!isInFront(left + 2) || !isInFront(right - 2)) problems.push(`${name} is covered`);
        const bar = control.closest('.tool-row, .story-bar')?.getBoundingClientRect();
        if (bar && bottom > bar.bottom + 1) problems.push(`${name} has left its bar`);
        if (control.matches('button') && control.scrollWidth > control.clientWidth + 1) {
            problems.push(`${name} is cut off`);
        }
    }
    const { scrollWidth, scrollHeight } = document.documentElement;
    if (scrollWidth > innerWidth || scrollHeight > innerHeight) problems.push('the page scrolls');
    return problems";

fn open<'a>(shared: &'a mut SharedPage, language: &str, fragment: &str) -> &'a Page {
    let target = format!("?embed=1&play=0&lang={language}{fragment}");
    let page = shared.open(PageBuilder::new(&target).size(312, 480).reduced_motion());
    page.state();
    wait_for_font(page);
    page
}

fn assert_fits(page: &Page, css: &str) {
    page.select(css);
    page.wait_until_settled();
    assert_eq!(page.evaluate(PROBLEMS), json!([]), "{}", page.url());
}

#[test]
fn toolbars_fit_before_and_after_a_crash() {
    let mut shared = SharedPage::default();
    let longest_rows = [
        "#/lab?s=1.raft.n5.c2.x1~900.end",
        "#/lab?s=1.basic-paxos.n3.c2~300.end",
        "#/lab?preset=exercise/two-leaders",
        "#/lab?s=1.raft.x1~vs.zab~600.end",
        "#/lab?s=1.raft.n5.c2.x1~900.end&t=A%20title",
    ];
    let others = PROTOCOLS.iter().map(|it| format!("#/lab?s=1.{}~300.end", it.meta().id));
    let fragments = longest_rows.map(str::to_owned).into_iter().chain(others);
    for language in ["en", "zh-CN"] {
        for fragment in sample(longest_rows.len(), fragments.clone()) {
            let page = open(&mut shared, language, &fragment);
            assert_fits(page, "#more-actions");
            page.evaluate("return quorate.act('crash B').then(() => {})");
            assert_fits(page, ".is-restart");
        }
    }
}

#[test]
fn lesson_bars_fit_at_a_step_and_at_a_question() {
    let mut shared = SharedPage::default();
    for language in ["en", "zh-CN"] {
        for fragment in ["#/lab?preset=vs/raft-zab&stop=2", "#/learn/majorities?stop=2"] {
            assert_fits(open(&mut shared, language, fragment), ".story-continue");
        }
        let page = open(&mut shared, language, "#/lab?preset=raft/partition&stop=5");
        assert_fits(page, ".story-continue");
        page.select(".story-continue").click();
        assert_fits(page, ".story-answers");
        page.evaluate("return quorate.act('crash E').then(() => {})");
        assert_fits(page, ".story-bar");
    }
}

#[test]
fn a_write_plays_a_paused_embed_and_its_skip_covers_nothing() {
    let url = "?embed=1#/lab?s=1.raft.n5.c1.x1.w0~600.end";
    let page = PageBuilder::new(url).size(480, 360).open();
    page.select("#write").click();
    let (left, top, width, _) = page.select("#skip-to-outcome").rectangle();
    assert!(top >= page.select(".narration").rectangle().1);
    assert!(left + width <= page.select(".sentences").rectangle().0);
}

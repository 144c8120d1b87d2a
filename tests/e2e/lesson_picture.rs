//! Tests of a lesson's picture, and of the strip's references to it.

use quorate_core::Digest;
use quorate_core::Language::English;
use quorate_lesson::LessonStep;
use quorate_test_tiers::by_tier;
use serde_json::json;

use crate::font::wait_for_font;
use crate::lessons::lesson;
use crate::page::{Key, PageBuilder};
use crate::shared_page::{SharedPage, tests_in_one_page};

tests_in_one_page! {
    a_phone_shows_the_cluster_above_a_diagram,
    a_phone_switches_between_the_runs_of_a_comparison,
    both_views_of_a_lesson_have_menus,
    further_explanation_opens_on_request,
    a_users_lesson_gets_the_default_panels,
}

/// Returns the URL of the catalog's first matching step, and the step.
fn find_step(matches: fn(&LessonStep) -> bool) -> (String, &'static LessonStep) {
    let found = quorate_catalog::examples().find_map(|it| {
        let index = it.lesson().steps.iter().position(matches)?;
        Some((format!("#/lab?preset={}&stop={}", it.name(), index + 1), &it.lesson().steps[index]))
    });
    found.expect("some step should match")
}

#[test]
fn phrases_and_elements_share_their_numbers() {
    let (url, _) = find_step(|step| {
        let in_cluster = step.highlights.iter().map(|it| it.elements.starts_with("cluster/"));
        in_cluster.eq([true, false])
    });
    for (query, width, height) in
        [("", 1280, 800), ("?embed=1", 800, 500), ("?ui=slide", 1920, 1080)]
    {
        let page = PageBuilder::new(&format!("{query}{url}")).size(width, height).open();
        page.select(".story-text mark[data-number='2']");
        page.select("#lesson-view [data-mark='2']");
        page.select(".story-cluster:not([hidden]) [data-mark='1']");
        page.audit_in_full_tier();
    }
    let page = PageBuilder::new(&format!("?embed=1{url}")).size(312, 480).open();
    page.select(".story-tabs button:has([data-number='2'])").click();
    page.select(".story-tabs [data-number='1']");
    page.select("#lesson-view [data-mark='2']");
    page.audit_in_full_tier();
}

fn a_phone_shows_the_cluster_above_a_diagram(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/lab?preset=raft/election&stop=1").size(390, 844));
    let cluster = page.select(".story-cluster:not([hidden]):has([data-mark='2'])");
    let (_, table_top, ..) = page.select("#lesson-view [data-mark='1']").rectangle();
    let (_, top, _, height) = cluster.rectangle();
    assert!(top + height < table_top);
    // The catalog's `phone` tests assume this size.
    let (.., width, height) = page.select(".story-picture").rectangle();
    assert_eq!((width.round(), height.round()), (390.0, 522.0));
    page.select(".story-views > :last-child").click();
    page.select(".story-tabs");
    page.select(".story-views > :last-child").click();
    page.wait_until("both panels", "return !document.querySelector('.story-tabs')");
}

fn a_phone_switches_between_the_runs_of_a_comparison(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/lab?preset=vs/raft-zab&stop=4").phone());
    let shown = "return [...document.querySelectorAll('.stages > .lab-stage')]
        .filter((it) => it.checkVisibility({ visibilityProperty: true }))
        .map((it) => it.ariaLabel).join()";
    page.wait_until("Raft alone", &format!("{shown} === 'Raft'"));
    page.select(".run-switch button:has([data-number='2'])").click();
    page.wait_until("ZAB alone", &format!("{shown} === 'ZAB'"));
    assert_eq!(page.select(".run-switch [aria-pressed=true]").text().trim(), "ZAB");
    page.select(".run-switch [data-number='1']");
    page.audit_in_full_tier();
}

#[test]
fn a_slow_device_draws_a_lesson_with_its_own_layout() {
    let page = PageBuilder::new("#/lab?preset=rumor/ten-thousand&stop=3").size(390, 844).open();
    page.wait_for_step("rumor/ten-thousand", 3);
    // Rendering then yields to a frame before the effects have run.
    page.devtools("Emulation.setCPUThrottlingRate", json!({ "rate": 6 }));
    for (name, panel) in [("anti-entropy/merkle", "trees"), ("raft/log-repair", "logs")] {
        page.evaluate(&format!("location.hash = '#/lab?preset={name}&stop=1'"));
        page.wait_for_step(name, 1);
        page.wait_until_settled();
        page.select(&format!("#lesson-view [data-element='{panel}'] [data-mark='1']"));
    }
}

#[test]
fn nothing_is_covered_or_cut_at_random_widths() {
    let lessons = quorate_catalog::examples();
    let lessons: Vec<_> =
        lessons.filter(|it| quorate_catalog::protocol_title(it.group).is_some()).collect();
    for seed in 0..by_tier(2_u64, 40) {
        let random = |salt: u64, count: usize| Digest::of(&(seed, salt)) as usize % count;
        let lesson = lessons[random(0, lessons.len())];
        let step = 1 + random(1, lesson.step_count);
        let (query, height) = if seed % 2 == 0 { ("", 800) } else { ("&embed=1", 500) };
        let language = ["en", "zh-CN"][random(2, 2)];
        let url = format!("?lang={language}{query}#/lab?preset={}&stop={step}", lesson.name());
        let page = PageBuilder::new(&url).open();
        page.select(".lesson-picture");
        wait_for_font(&page);
        for (salt, (min, max)) in (3..).zip([(390, 559), (560, 999), (1000, 1920)]) {
            let width = min + random(salt, max - min + 1);
            page.resize(width as u32, height);
            page.flush_layout();
            let problems = page.evaluate(include_str!("lesson_layout.js"));
            assert_eq!(problems, json!([]), "{url} at {width} px");
        }
    }
}

#[test]
fn the_step_counter_of_a_slide_stays_below_the_text() {
    let page =
        PageBuilder::new("?ui=slide#/lab?preset=raft/partition&stop=3").size(768, 1024).open();
    page.select(".story-text mark");
    let gap = "const box = (css) => document.querySelector(css).getBoundingClientRect();
        return box('.story-progress').top - box('.story-body').bottom";
    assert!(page.evaluate(gap).as_f64() >= Some(0.0));
}

#[test]
fn the_main_panel_keeps_its_place_during_the_motion() {
    let page = PageBuilder::new("#/lab?preset=swim/false-suspicion&stop=4").open();
    page.select(".fig-card");
    page.wait_until_settled();
    page.evaluate(
        "window.places = new Set();
         const view = document.querySelector('#lesson-view');
         new MutationObserver(() => {
             const { x, y, width } = view.querySelector('.fig-card').getBoundingClientRect();
             places.add([x, y, width].map(Math.round).join());
         }).observe(view, { subtree: true, childList: true, attributes: true })",
    );
    page.find("button", "Replay").click();
    page.wait_until("the motion", "return places.size > 0");
    page.wait_for_step("swim/false-suspicion", 4);
    assert_eq!(page.evaluate("return [...places].slice(1)"), json!([]));
}

fn both_views_of_a_lesson_have_menus(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/lab?preset=basic-paxos/simple&stop=3"));
    page.wait_until_settled();
    page.select("#lesson-node-C").click();
    page.menu_item("Crash").click();
    page.wait_for("a crash", |state| state["nodes"][2]["status"] == json!("crashed"));
    page.wait_until("the focus", "return document.activeElement.id === 'lesson-view'");
    page.key(Key::Left);
    page.select("#lesson-node-B .fig-selection");
    page.find("button", "Cluster").click();
    page.wait_until("the cluster", "return document.querySelector('#stage').clientWidth > 600");
    page.click_node_menu_item("C", "Restart");
    page.wait_for("a restart", |state| state["nodes"][2]["status"] != json!("crashed"));
}

#[test]
fn replay_says_what_to_watch_and_returns_to_the_step() {
    let page = PageBuilder::new("#/lab?preset=raft/three&stop=2").open();
    let digest = page.state()["digest"].clone();
    // Without animation frames, the motion stays at its start.
    page.evaluate(
        "const request = requestAnimationFrame, pending = [];
         window.requestAnimationFrame = (callback) => pending.push(callback);
         window.resume = () => pending.forEach(window.requestAnimationFrame = request, window)",
    );
    page.find("button", "Replay").click();
    let watch = &lesson("raft/three").steps[1].watch;
    page.wait_for_strip(watch.as_str(English));
    assert_ne!(page.state()["digest"], digest);
    page.evaluate("resume()");
    page.wait_for_step("raft/three", 2);
    assert_eq!(page.state()["digest"], digest);
}

fn further_explanation_opens_on_request(shared: &mut SharedPage) {
    let (url, step) = find_step(|step| !step.details.is_empty());
    let page = shared.open(PageBuilder::new(&url));
    page.find("button", "Explain more").click();
    let shown = page.select(".story-explanation").text();
    assert_eq!(Some(shown.as_str()), step.details.optional(English));
    page.find("button", "Back to the step").click();
    page.wait_for_strip(step.text.as_str(English));
}

fn a_users_lesson_gets_the_default_panels(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/lab?s=1.raft.n3.x1~600.say.Look&stop=1"));
    page.wait_for_strip("Look");
    page.select("#lesson-view [data-element^='logs/']");
    page.select(".story-cluster:not([hidden]) .node");
}

#[test]
fn side_by_side_runs_show_their_diagrams_outside_lessons() {
    let page = PageBuilder::new("#/lab?s=1.raft.n3.x1~vs.zab~600.end&view=protocol").open();
    page.select("#protocol-node-C");
    page.wait_until_settled();
    page.select("#second-protocol-node-C").click();
    page.menu_item("Crash").click();
    page.wait_for("a crash", |state| state["nodes"][2]["status"] == json!("crashed"));
    page.audit_in_full_tier();
}

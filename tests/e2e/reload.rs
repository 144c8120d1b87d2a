//! Tests that state is preserved in the URL and the browser history.

use serde_json::json;

use crate::page::PageBuilder;
use crate::progress::drop_file;
use crate::simulator::{IDLE_CLUSTER, run_fragment};

#[test]
fn actions_survive_reload() {
    let page = PageBuilder::new(&run_fragment(IDLE_CLUSTER)).open();
    page.find("button", "Play").click();
    page.click_node_menu_item("C", "Crash");
    page.wait_until("the crash in the URL", "return location.hash.includes('.crash.C')");
    page.find("button", "Pause");
    page.reload();
    assert_eq!(page.node_field("C", "status"), json!("crashed"));
}

#[test]
fn an_untouched_run_survives_reload() {
    // Each page load draws the same seeds, so the run must not be the page's first.
    let page = PageBuilder::new("#/lab?p=raft&play=0").open();
    page.state();
    page.evaluate("location.hash = '#/lab?p=zab&play=0'");
    page.wait_for("the second run", |state| state["protocol"] == "zab");
    let link = page.evaluate("return window.quorate.link()");
    page.reload();
    assert_eq!(page.evaluate("return window.quorate.link()"), link);
}

#[test]
fn rejected_link_stays_in_history() {
    let invalid_link = "#/lab?s=1.raft.n5~400.explode.A";
    let page = PageBuilder::new(invalid_link).open();
    let has_notice =
        "return document.querySelector('.notice')?.innerText.includes('new run') === true
        && document.querySelector('.notice').innerText.includes('explode')";
    page.wait_until("the invalid link notice", has_notice);
    page.step_event(true);
    page.wait_until("the new run", "return !location.hash.includes('explode')");
    page.step_event(true);
    page.evaluate("history.back()");
    page.wait_until("the link", "return location.hash.endsWith('explode.A')");
    page.wait_until("the invalid link notice", has_notice);
}

#[test]
fn oversized_run_survives_reload() {
    let requests: String = (1..900).map(|time| format!("{time} X L S{time}\n")).collect();
    let page = PageBuilder::new("#/gallery").open();
    page.wait_until("the page", "return document.querySelector('.path') !== null");
    drop_file(&page, "run.txt", &format!("raft n5 c2 x1\n{requests}1000 end"));
    page.wait_for("the run", |state| state["time"] == json!(1_000));
    let digest = page.state()["digest"].clone();
    page.reload();
    page.wait_for("the same run", |state| state["digest"] == digest);
    page.evaluate("history.back()");
    page.wait_until("the gallery", "return document.querySelector('.path') !== null");
}

#[test]
fn document_title_matches_route() {
    let page = PageBuilder::new("#/lab?preset=raft/partition").open();
    let wait_for_title = |title: &str| {
        page.wait_until(title, &format!("return document.title === '{title} · Quorate'"));
    };
    wait_for_title("Network partition and split brain · Raft");
    for (url, title) in [
        ("#/lab?s=1.raft.n3~9.end&t=Monday", "Monday · Raft"),
        ("#/lab?s=1.zab.n3~9.end", "ZAB"),
        ("#/gallery", "Protocols"),
        ("#/", "A playground for distributed protocols"),
        ("#/LAB?S=1.raft.n3~9.end", "Raft"),
    ] {
        page.go_to(url);
        wait_for_title(title);
    }
}

#[test]
fn navigation_during_the_first_render_is_followed() {
    // `replaceState` fires no event, like a `hashchange` that arrives before the app listens.
    for navigate in ["location.hash = '#/gallery'", "history.replaceState(null, '', '#/gallery')"] {
        let during_render = format!(
            "const set = Element.prototype.setAttribute;
             Element.prototype.setAttribute = function (name, value) {{
                 if (name === 'href' && value === '#run') {navigate};
                 return set.call(this, name, value);
             }};"
        );
        let page = PageBuilder::new(&run_fragment(IDLE_CLUSTER)).with_script(&during_render).open();
        page.find("heading", "Protocols");
    }
}

#[test]
fn pending_url_update_does_not_override_navigation() {
    let defer_url_update = "const schedule = setTimeout;
        window.setTimeout = (work, ms) =>
            ms === 400 ? (window.update = work, 0) : schedule(work, ms);";
    let page = PageBuilder::new("#/lab?s=1.raft.n3~500.end").with_script(defer_url_update).open();
    page.evaluate("window.quorate.step()");
    page.wait_until("a pending update", "return 'update' in window");
    page.evaluate("location.hash = '#/gallery'; update()");
    assert_eq!(page.evaluate("return location.hash"), "#/gallery");
    page.find_by_prefix("searchbox", "Search lessons");
}

#[test]
fn an_update_that_is_scheduled_after_a_link_was_followed_is_dropped() {
    // The step's effect runs after the URL has changed, and its timer fires before `hashchange`.
    let fire_at_once = "const schedule = setTimeout;
        window.setTimeout = (work, ms) =>
            ms === 400 && window.isBusy ? (queueMicrotask(work), 0) : schedule(work, ms);";
    let page = PageBuilder::new("#/lab?s=1.raft.n3~500.end").with_script(fire_at_once).open();
    page.wait_until_settled();
    page.evaluate("isBusy = true; window.quorate.step(); location.hash = '#/gallery'");
    page.flush_effects();
    assert_eq!(page.evaluate("return location.hash"), "#/gallery");
}

#[test]
fn a_half_written_question_reopens_in_the_editor() {
    let page = PageBuilder::new(&run_fragment(IDLE_CLUSTER)).open();
    page.more("Add a step here");
    page.find("button", "Question").click();
    page.find("textbox", "Question").press("Why");
    page.wait_until("the question in the URL", "return location.hash.includes('Why')");
    page.reload();
    assert_eq!(page.find("textbox", "Question").property("value").as_deref(), Some("Why"));

    page.select(".lesson-editor > header > button:last-child").click();
    page.wait_until("the closed editor in the record", "return !/^editing/.test(history.state[2])");
}

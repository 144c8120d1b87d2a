//! Tests for the form that edits a deployment.

use serde_json::json;

use crate::page::{Key, Page, PageBuilder};

const SETTLED: &str = ".compare-picture:not([data-pending]):not(.is-outdated)";
/// A short run with two regions, and with lines that the form cannot show.
const RICH: &str = "#/compare?s=1.raft.n3.c2.d1-2~vs.anti-entropy~0.site.east.ABX~0.site.west.CY\
                    ~1000.probe.100~2000.isolate.west~2500.pause.B~4000.probe.off~5000.end";

fn enter(page: &Page, button: &str) {
    page.find("button", button).press(&char::from(Key::Enter).to_string());
}

fn open_form(fragment: &str) -> Page {
    let page = PageBuilder::new(fragment).open();
    page.select(".deployment-full");
    enter(&page, "Edit");
    page
}

/// Makes an edit, and waits for its history entry.
#[track_caller]
fn edit(page: &Page, action: impl FnOnce()) {
    let before = page.url();
    action();
    assert!(page.wait(|| (page.url() != before).then_some(())).is_some(), "no edit of {before}");
}

#[track_caller]
fn press(page: &Page, button: &str) {
    edit(page, || enter(page, button));
}

#[track_caller]
fn fill(page: &Page, field: &str, text: &str) {
    edit(page, || page.find("textbox", field).overwrite(text, Key::Enter));
}

/// Chooses an option with the arrow keys, which pass through those before it.
#[track_caller]
fn step(page: &Page, list: &str, key: Key, times: usize) {
    for _ in 0..times {
        edit(page, || page.find("combobox", list).press(&char::from(key).to_string()));
    }
}

fn script(page: &Page) -> String {
    page.find("textbox", "Script").property("value").unwrap_or_default()
}

fn wait_for_heading(page: &Page, heading: &str) {
    page.find("heading", heading);
}

/// The lines of the Markdown table in *Share*.
fn markdown(page: &Page) -> Vec<String> {
    page.select(SETTLED);
    enter(page, "Share");
    let table = page.find("textbox", "Table").property("value").unwrap_or_default();
    page.press(&char::from(Key::Escape).to_string());
    page.wait_until_gone("textbox", "Table");
    table.lines().map(str::to_owned).collect()
}

/// The first time in a region's line of a Markdown table, which is the median of all clients.
fn median_milliseconds(table: &[String], region: &str) -> u32 {
    let line = table.iter().find(|line| line.starts_with(&format!("| {region}")));
    let time = line.and_then(|line| line.split(" ms").next()?.rsplit(' ').next());
    time.and_then(|time| time.parse().ok()).unwrap_or_else(|| panic!("{region}: {table:#?}"))
}

#[test]
fn the_keyboard_places_five_replicas_so_that_no_lost_region_stops_writes() {
    let page = open_form("#/compare/leader-placement");
    // Vary nothing, instead of the leader's region.
    step(&page, "Vary", Key::Up, 1);
    // Each edit runs every row again. Without a curve, two rows must stay.
    for row in ["Multi-Paxos", "ZAB", "Totem"] {
        press(&page, &format!("Remove the row {row}"));
    }
    // The form rejects this name, and moves the focus to a button that offers a valid one.
    page.find("textbox", "Name of region 1").overwrite("us-east-1", Key::Enter);
    page.wait_until("the offer", "return document.activeElement.textContent.includes('useast')");
    edit(&page, || page.press(&char::from(Key::Enter).to_string()));
    fill(&page, "Name of region 2", "paris");
    fill(&page, "Name of region 3", "tokyo");
    fill(&page, "Round trip between useast and paris, in milliseconds", "20");
    fill(&page, "Round trip between useast and tokyo, in milliseconds", "60");
    fill(&page, "Round trip between paris and tokyo, in milliseconds", "70");
    press(&page, "Add a replica to useast");
    press(&page, "Add a replica to useast");
    wait_for_heading(&page, "5 replicas in 3 regions");

    // Vary the leader's region again, and keep only Raft.
    step(&page, "Vary", Key::Down, 1);
    press(&page, "Remove the row Anti-entropy");
    let table = markdown(&page);
    let median = |region: &str| median_milliseconds(&table, region);
    assert!(median("useast") < median("paris") && median("paris") < median("tokyo"), "{table:#?}");

    // Vary the lost region. Only useast has a majority, until one of its replicas moves.
    step(&page, "Vary", Key::Down, 2);
    let stopped = |page: &Page| {
        let lines = markdown(page).into_iter().filter(|line| line.contains("Never resumes"));
        Vec::from_iter(lines)
    };
    assert!(matches!(&stopped(&page)[..], [line] if line.starts_with("| useast")));
    press(&page, "Remove a replica from useast");
    press(&page, "Add a replica to paris");
    assert_eq!(stopped(&page), [""; 0]);
    page.assert_accessible();
}

#[test]
fn quick_edits_all_count_and_keep_the_focus_and_back_undoes_each() {
    let page = open_form(RICH);
    enter(&page, "Script");
    let original = script(&page);
    enter(&page, "Script");
    press(&page, "Add a replica to west");
    wait_for_heading(&page, "4 replicas in 2 regions");
    page.evaluate("for (let click = 0; click < 3; click++) document.activeElement.click()");
    wait_for_heading(&page, "7 replicas in 2 regions");
    page.wait_until("the link", "return location.hash.includes('raft.n7')");
    page.select(SETTLED);
    let focused = page.evaluate("return document.activeElement.ariaLabel");
    assert_eq!(focused, json!("Add a replica to west"));

    // Clicks within one task are one change.
    page.evaluate("history.back()");
    wait_for_heading(&page, "4 replicas in 2 regions");
    page.evaluate("history.back()");
    wait_for_heading(&page, "3 replicas in 2 regions");
    enter(&page, "Script");
    assert_eq!(script(&page), original);
}

#[test]
fn a_refused_edit_names_the_kept_line_and_changes_nothing() {
    let page = open_form(RICH);
    let url = page.url();
    assert_eq!(page.select(".deployment-fields pre").text(), "2s isolate west\n2500ms pause B");
    let name = page.find("textbox", "Name of region 2");
    name.overwrite("tokyo", Key::Enter);
    assert!(page.select(".deployment-refusal .is-error").text().contains("2s isolate west"));
    assert_eq!(name.property("value").as_deref(), Some("west"));
    assert_eq!(page.url(), url);
    page.assert_accessible();
}

#[test]
fn an_unapplied_script_survives_a_mark_and_stays_with_its_scenario() {
    let page = open_form(RICH);
    enter(&page, "Script");
    let draft = script(&page).replace("pause B", "pause A");
    page.find("textbox", "Script").overwrite(&draft, Key::Tab);
    page.select(SETTLED);
    page.select(".compare-picture [data-time] > .client-answered").click();
    page.wait_for("the run", |state| state["protocol"] == "raft");
    page.evaluate("history.back()");
    assert_eq!(script(&page), draft);

    page.evaluate("location.hash = '#/compare/lone-node'");
    assert!(page.wait(|| script(&page).contains("isolate A").then_some(())).is_some());
    page.evaluate("history.back()");
    assert!(page.wait(|| (script(&page) == draft).then_some(())).is_some());
}

#[test]
fn on_a_phone_the_form_is_a_sheet_below_the_result() {
    let page = PageBuilder::new(RICH).phone().chinese().open();
    page.select(SETTLED);
    page.find("button", "编辑").click();
    page.find("textbox", "区域 1 的名称").overwrite("东京", Key::Enter);
    assert!(page.select(".deployment-refusal .is-error").text().contains("拼音"));
    page.find("button", "向 west 添加一个副本").click();
    wait_for_heading(&page, "2 个区域，4 个副本");
    let (_, result_top, ..) = page.select(".compare-picture").rectangle();
    let (_, sheet_top, ..) = page.select(".deployment-pane").rectangle();
    assert!(result_top < sheet_top);
    assert_eq!(page.evaluate("return document.documentElement.scrollWidth <= innerWidth"), true);
    page.find("button", "完成").click();
    page.select(".deployment-strip");
    assert_eq!(page.evaluate("return document.activeElement.textContent"), json!("编辑"));
}

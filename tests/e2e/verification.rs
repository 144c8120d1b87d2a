//! Tests for randomized testing, model checking and history checking in the web app.

use fantoccini::key::Key;
use quorate_catalog::PROTOCOLS;
use quorate_core::Language;
use quorate_history_checker::Verdict;
use quorate_simulator::{Record, Run, RunHistory};
use serde_json::json;

use crate::page::{Page, PageBuilder};
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::simulator::{IDLE_CLUSTER, open, run_fragment};

tests_in_one_page! {
    counterexample_marks_the_bug_and_leaves_the_run_alone,
    randomized_testing_finds_the_same_counterexample_as_the_cli,
    model_checking_opens_counterexample,
    model_checking_reports_state_limit,
    history_shows_linearization,
    history_supports_keyboard,
    a_search_does_not_start_while_a_hidden_bound_is_invalid,
}

/// A Raft cluster of three nodes that do not persist their votes.
const VOLATILE_VOTES: &str = "raft n3 c1 x1 w0 Br2 d5-8\n10 end";
/// Client X sets `x` to 5, then client Y adds 2 and gets the result 7.
const TWO_CLIENTS: &str =
    "raft n5 c2 x1 w0 d5-8 k1\n100 fire B election\n300 X L S5\n500 Y L A2\n800 end";
/// The directory of Raft bug scripts. At least one of them produces a nonlinearizable history.
const SCRIPTS_DIR: &str = "crates/protocols/raft/src/bugs";

/// Selects a bug and starts randomized testing.
fn start_randomized_testing(page: &Page, target: &str) {
    page.tab("Random tests");
    select_target(page, target);
    page.find("button", "Start testing").click();
}

/// Selects the search target whose option value is `target`.
pub(crate) fn select_target(page: &Page, target: &str) {
    let script = "const [target] = arguments;
        const list = [...document.querySelectorAll('.search select')]
            .find((list) => [...list.options].some((option) => option.value === target));
        list.value = target;
        list.dispatchEvent(new Event('change', { bubbles: true }));";
    page.find("combobox", "Target");
    page.evaluate_with(script, vec![json!(target)]);
}

fn has_violation(state: &serde_json::Value) -> bool {
    let mut properties = state["properties"].as_array().into_iter().flatten();
    properties.any(|property| property["standing"] == "broken")
}

/// Checks that the counterexample opens at its violation, and that the list seeks both ways.
fn check_steps(page: &Page) {
    page.select(".trace-steps .is-violation > [aria-current]");
    page.wait_for("the violation", has_violation);
    page.select(".trace-steps > :nth-last-child(2) > button").click();
    page.wait_for("the state before the violation", |state| !has_violation(state));
    page.find("button", "Next step").click();
    page.wait_for("the violation", has_violation);
}

fn counterexample_marks_the_bug_and_leaves_the_run_alone(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    let link = page.evaluate("return quorate.link()");
    page.tab("Properties");
    page.find("button", "Find a run that shows a bug").click();
    check_steps(page);
    page.wait_for_panel_text("With bug r10, CommitQuorum is violated");
    page.wait_for_text("matchIndex[B] on A: 1 (without the bug: 0)");
    page.select(".evidence-logs .is-committed.is-violation");
    page.select(".evidence-logs .is-missing");
    page.assert_accessible();
    page.find("button", "Back to your run").click();
    page.wait_until("the user's run", &format!("return quorate.link() === {link}"));
    page.find("button", "Show counterexample").click();
    page.find("button", "Check again without the bug").click();
    page.wait_for_panel_text("With no bug enabled");
}

/// The expected counterexample comes from a golden file. A CLI test checks that
/// `quorate hunt raft --bug r2` produces the same counterexample.
fn randomized_testing_finds_the_same_counterexample_as_the_cli(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    start_randomized_testing(page, "r2");
    let expected = include_str!("../goldens/hunt-raft-r2.txt").trim();
    check_steps(page);
    page.find("button", "Explore from this step").click();
    page.select("main:not(.is-counterexample)");
    let script = format!("return location.hash.includes('={expected}')");
    page.wait_until("the CLI's counterexample", &script);
}

#[test]
fn randomized_testing_is_cancelable_and_nonblocking() {
    let page = open(IDLE_CLUSTER);
    page.tab("Random tests");
    page.find("button", "Start testing").click();
    page.wait_for_panel_text("With no bug enabled");
    page.wait_for_panel_text("Searching");
    // Frames must keep rendering while the search runs.
    page.evaluate_async(
        "const done = arguments[arguments.length - 1];
        let frames = 0;
        const next = () => {
            frames += 1;
            frames < 30 ? requestAnimationFrame(next) : done(frames);
        };
        requestAnimationFrame(next);",
    );
    page.find("button", "Stop").click();
    page.wait_for_panel_text("Showing partial results.");
    page.find("button", "Start testing");
    page.wait_for_panel_text("runs");
}

fn model_checking_opens_counterexample(shared: &mut SharedPage) {
    let page = shared.open_run(VOLATILE_VOTES);
    page.tab("Model checker");
    select_target(page, "from-now");
    page.wait_for_panel_text("Checks all interleavings from 10 ms onward");
    page.find("button", "Start checking").click();
    check_steps(page);
    page.wait_for_panel_text("With bug r2, ");
    page.select(".search summary").click();
    page.wait_for_panel_text("distinct states");
    page.audit_in_full_tier();
}

fn model_checking_reports_state_limit(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.tab("Model checker");
    select_target(page, "from-now");
    page.select(".search-options > summary").click();
    let states = page.find("textbox", "States");
    states.clear();
    states.press("500\u{e007}");
    page.find("button", "Start checking").click();
    page.wait_for_panel_text("State limit reached");
    page.select(".search summary").click();
    page.wait_for_panel_text("not violated so far");
    page.find("combobox", "Search order").press("r");
    page.find("button", "Start checking").click();
    page.wait_for_panel_text("The random walks found no violation");
}

fn history_shows_linearization(shared: &mut SharedPage) {
    let page = shared.open_run(TWO_CLIENTS);
    page.tab("Client history");
    page.wait_for_panel_text("Linearizable");
    page.wait_for_panel_text("2 invoked, 2 completed");
    page.wait_for_panel_text("sequential consistency, causal consistency");
    let first = page.find_by_prefix("button", "Client X, SET x 5");
    page.find_by_prefix("button", "Client Y, ADD x 2, ok 7");
    page.audit_in_full_tier();
    first.click();
    page.wait_for("the invocation time", |state| state["time"].as_f64() == Some(300.0));
    page.wait_for_panel_text("The line marks the current time");
    page.wait_for_panel_text("2 invoked, 2 completed");
}

fn history_supports_keyboard(shared: &mut SharedPage) {
    let page = shared.open_run(TWO_CLIENTS);
    page.tab("Client history");
    page.tab_to("Client X, SET x 5", false);
    page.key(Key::Down);
    assert!(page.focused_name().starts_with("Client Y, ADD x 2"), "{}", page.focused_name());
    page.key(Key::Enter);
    page.wait_for("the invocation time", |state| state["time"].as_f64() == Some(500.0));
}

#[test]
fn nonlinearizable_history_is_explained() {
    let scripts = quorate_tests::tracked_files().into_iter();
    let mut texts = scripts
        .filter(|path| path.starts_with(SCRIPTS_DIR) && path.ends_with(".script"))
        .filter_map(|path| std::fs::read_to_string(quorate_tests::repository().join(path)).ok());
    let script = texts
        .find(|text| history_verdict(text) == Some(Verdict::No))
        .expect("expected a nonlinearizable bug script");
    let mut history = client_history(&script).expect("the history has a verdict");
    history.finish();
    let page = open(&script);
    page.tab("Client history");
    page.wait_for_panel_text("Not linearizable");
    page.wait_for_panel_text(&history.explanation(Language::English)[0]);
    page.wait_for_panel_text("minimal conflicting set");
    page.wait_for_panel_text("Causal consistency");
    page.audit_in_full_tier();
}

/// The client history of a script's run, if it has a verdict.
fn client_history(text: &str) -> Option<RunHistory> {
    let scenario = quorate_scenario::decode(text, PROTOCOLS).ok()?.scenario;
    let mut run = Run::new(&scenario.setup, &scenario.actions);
    run.run_until(scenario.end.unwrap_or_default(), 100_000, &mut Record::default());
    run.world().client_history().ok()
}

/// The verdict that `quorate run` reports for the script's history, if it has one.
fn history_verdict(text: &str) -> Option<Verdict> {
    Some(client_history(text)?.finish())
}

#[test]
fn history_verdict_equals_that_of_the_cli() {
    let mut shared = SharedPage::default();
    let declines_requests = ["bully", "detectors", "swim"];
    for id in PROTOCOLS.iter().map(|protocol| protocol.meta().id) {
        if declines_requests.contains(&id) {
            continue;
        }
        let script = format!("{id} c2 x1 w0\n1500 X L S5\n2000 Y L S6\n3000 end");
        let page = shared.open_run(&script);
        page.tab("Client history");
        page.wait_for_panel_text("2 invoked");
        page.wait_for_panel_text(match history_verdict(&script) {
            Some(Verdict::Yes) => "Linearizable",
            None => "No verdict",
            Some(verdict) => panic!("{id} should serve two writes correctly: {verdict:?}"),
        });
    }
}

#[test]
fn panels_are_localized_and_fit_phone() {
    for builder in [
        PageBuilder::new(&run_fragment(TWO_CLIENTS)).chinese().dark(),
        PageBuilder::new(&run_fragment(TWO_CLIENTS)).chinese().size(320, 640),
    ] {
        let page = builder.open();
        page.tab("Client history");
        page.wait_for_panel_text("满足线性一致性");
        page.audit_in_full_tier();
        page.tab("Model checker");
        page.audit_in_full_tier();
        assert_eq!(
            page.evaluate("return document.documentElement.scrollWidth <= innerWidth"),
            json!(true)
        );
    }
}

#[test]
fn search_runs_without_worker() {
    let target = format!("?ui=full{}", run_fragment(VOLATILE_VOTES));
    let script = "window.Worker = class { constructor() { throw new Error('none here'); } };";
    let page = PageBuilder::new(&target).with_script(script).open();
    // Test the protocol with no bug enabled, so that the search cannot finish before it is stopped.
    start_randomized_testing(&page, "");
    page.wait_for_panel_text("Running on the main thread");
    page.find("button", "Stop").click();
    page.wait_for_panel_text("Showing partial results.");
    start_randomized_testing(&page, "r2");
    page.wait_for_panel_text("is violated");
}

#[test]
fn worker_error_keeps_partial_results() {
    let failing_worker = "window.Worker = class {
        constructor() { setTimeout(() => this.onmessage({ data: 'Ready' })); }
        postMessage() {
            const RandomTest = { phase: 'Searching', runs: 7, events: 70, coverage: 1 };
            const Progress = { report: { RandomTest }, elapsed_ms: 5 };
            setTimeout(() => this.onmessage({ data: { Progress } }));
            const fault = new ErrorEvent('error', { message: 'unreachable executed' });
            setTimeout(() => this.onerror(fault), 50);
        }
        terminate() {}
    };";
    let page = PageBuilder::new(&run_fragment(IDLE_CLUSTER)).with_script(failing_worker).open();
    start_randomized_testing(&page, "r2");
    page.wait_for_panel_text("Stopped due to an internal error");
    page.wait_for_panel_text("unreachable executed");
    let stats = page.evaluate("return document.querySelector('.search:has(select) dl').innerText");
    assert!(stats.as_str().unwrap_or_default().contains('7'), "{stats}");
    page.find("button", "Start testing");
}

fn a_search_does_not_start_while_a_hidden_bound_is_invalid(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/lab?s=1.raft.n3~500.end"));
    page.tab("Model checker");
    page.select(".search-options summary").click();
    page.fill("Crashes", "many");
    page.select(".search-options summary").click();
    page.find("button", "Start checking").click();
    page.wait_until("the field's focus", "return document.activeElement.value === 'many'");
    assert!(!page.has("button", "Stop"));
}

//! Tests for custom protocols on the simulator page, in embeds and in the scripting API.

use quorate_scenario::{Scenario, decode, link};
use quorate_simulator::{Record, Run};
use serde_json::json;

use crate::page::{Page, PageBuilder};

/// A protocol in which each node broadcasts one `Hello` and counts the messages it receives.
pub(crate) const COUNTER: &str = r#"fn on_start() {
    this.count = 0; broadcast(#{ type: "Hello" });
}
fn on_message(from, msg) {
    this.count += 1;
    print(`<b>got</b> got ${this.count} from ${from}`);
}
"#;

fn scenario(code: &str) -> Scenario {
    quorate_custom_protocol::install();
    let script = format!("custom\n5 crash C\n40 start C\n200 end\n--- protocol ---\n{code}");
    decode(&script, &[]).expect("the script should parse").scenario
}

/// Returns the URL fragment that runs `code` as a custom protocol.
pub(crate) fn link_to(code: &str) -> String {
    format!("#/lab?s={}", link(&scenario(code)))
}

fn wait_for_native_digest(page: &Page, code: &str) {
    let scenario = scenario(code);
    let mut run = Run::new(&scenario.setup, &scenario.actions);
    run.run_until(scenario.end.unwrap_or_default(), u64::MAX, &mut Record::default());
    let digest = format!("{:x}", run.world().digest());
    page.wait_for("the native digest", |state| state["digest"] == json!(digest));
}

#[test]
fn started_run_without_narration_does_not_ask_to_start() {
    let page = PageBuilder::new(&link_to("fn on_start() {}")).open();
    page.wait_until("the run", "return window.quorate !== undefined");
    page.evaluate("quorate.seek(2)");
    page.find("button", "Play");
    page.wait_for_text("No narrated events yet.");
}

#[test]
fn digest_matches_native_run_and_output_is_escaped() {
    let page = PageBuilder::new(&link_to(COUNTER)).open();
    wait_for_native_digest(&page, COUNTER);
    page.wait_for_text("<b>got</b>");
    page.find("button", "Custom code").click();
    page.wait_for_panel_text("this.count += 1;");
    page.audit_in_full_tier();
}

#[test]
fn properties_format_code_and_omit_the_missing_citation() {
    let code = format!("{COUNTER}/// Checks `count`.\nfn invariant_counts(nodes) {{ true }}\n");
    let page = PageBuilder::new(&link_to(&code)).open();
    wait_for_native_digest(&page, &code);
    page.tab("Properties");
    page.wait_for_panel_text("Checks count.");
    let text = page.select(".properties").text();
    assert!(!text.contains(['`', '·']), "{text}");
}

#[test]
fn embed_loads_custom_code_through_the_scripting_api() {
    let page = PageBuilder::new("?embed=1#/lab").open();
    page.state();
    let load = |text: &str| {
        let load = "return window.quorate.load(arguments[0]).then(() => 'ok', (it) => it.message)";
        page.evaluate_with(load, vec![json!(text)])
    };
    let error = load("fn on_start() { let = 1; }");
    assert!(error.as_str().is_some_and(|error| error.contains("does not compile")), "{error}");
    assert_eq!(load(&link(&scenario(COUNTER))), "ok");
    wait_for_native_digest(&page, COUNTER);
    page.find("link", "Custom code");
}

#[test]
fn endless_loop_halts_the_node_as_it_does_natively() {
    const ENDLESS: &str = "fn on_start() {\n    loop { }\n}\n";
    let page = PageBuilder::new(&link_to(ENDLESS)).open();
    wait_for_native_digest(&page, ENDLESS);
    page.select("#tab-check .is-broken");
}

#[test]
fn workers_find_a_violation_with_both_methods() {
    let invariant = "fn invariant_few(nodes) { nodes.all(|n| !n.up || n.count < 2) }\n";
    let page = PageBuilder::new(&link_to(&format!("{COUNTER}{invariant}"))).open();
    for (method, start) in [("Random tests", "Start testing"), ("Model checker", "Start checking")]
    {
        page.tab(method);
        page.find("button", start).click();
        page.select(".trace-steps");
        page.wait_for_panel_text("Few is violated");
        page.find("button", "Back to your run").click();
        page.find("button", "Show counterexample");
    }
}

#[test]
fn page_keeps_rendering_while_slow_code_is_graded() {
    let script = r#"custom nodes=8
10ms goal 2 leader
--- protocol ---
fn on_start() {
    this.role = if me() == 0 { "leader" } else { "follower" };
    set_timer("work", 50);
}
fn on_timer(name) {
    let text = "";
    text.pad(900, "x");
    for i in 0..40 { text.split(""); }
    set_timer("work", 50);
}
"#;
    quorate_custom_protocol::install();
    let scenario = decode(script, &[]).expect("the script should parse").scenario;
    let page = PageBuilder::new("#/gallery").open();
    // Count the frames that are drawn between the start and the end of grading.
    let count_frames = "window.gradingFrames = 0;
        const count = () => {
            const status = document.querySelector('.task-status');
            if (status?.textContent === 'Grading…') window.gradingFrames += 1;
            requestAnimationFrame(count);
        };
        count();
        location.hash = arguments[0];";
    page.evaluate_with(count_frames, vec![json!(format!("#/lab?s={}", link(&scenario)))]);
    // The checklist appears when grading has finished.
    page.wait_for_text("1 of 2");
    assert_eq!(page.state()["properties"][0]["standing"], "holds");
    assert!(page.evaluate("return window.gradingFrames").as_u64() > Some(0));
}

#[test]
fn skipped_check_is_shown_with_its_reason() {
    let code = format!("{COUNTER}fn invarient_never(nodes) {{ false }}");
    let page = PageBuilder::new(&link_to(&code)).open();
    wait_for_native_digest(&page, &code);
    assert_eq!(page.state()["properties"][1]["standing"], "not_checked");
    page.find("tab", "Check 1 not checked").click();
    page.wait_for_panel_text("a property must be named");
    assert!(page.select(".property.is-unchecked").text().contains("invarient_never"));
    page.audit_in_full_tier();
    page.find("button", "Custom code").click();
    page.wait_for_panel_text("did you mean “invariant_never”?");
}

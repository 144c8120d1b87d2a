//! Tests for menus, the toolbar, error messages, the Escape key and presentation remotes.

use serde_json::json;

use crate::page::{Key, Page, PageBuilder};
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::simulator::{IDLE_CLUSTER, run_fragment};

tests_in_one_page! {
    leader_crashes_with_one_click,
    space_plays_after_a_click_but_activates_a_button_reached_with_tab,
    counterexample_fits_a_phone,
    a_setting_without_an_effect_says_why,
    conflicting_setting_stays_in_its_field_with_an_error,
    escape_closes_one_layer_at_a_time,
    phone_controls_are_labeled_and_large,
    new_run_uses_a_field_value_that_was_committed_after_the_last_render,
    playback_can_start_during_a_partition,
}

fn leader_crashes_with_one_click(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.find("button", "Crash leader").click();
    page.wait_for_action("crash L");
    page.find("button", "Restart B").click();
    page.wait_for_action("start B");
    page.select(".tool[aria-disabled=true]");
}

fn space_plays_after_a_click_but_activates_a_button_reached_with_tab(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.find("button", "Crash leader").click();
    for label in ["Pause", "Play"] {
        page.press(" ");
        page.find("button", label);
    }
    assert_eq!(page.node_field("B", "status"), json!("crashed"));
    page.key(Key::Tab);
    page.press(" ");
    page.select(".tool-is-cut");
    page.find("slider", "Timeline").click();
    page.press(" ");
    page.find("button", "Pause");
}

#[test]
fn back_leaves_a_presentation() {
    let page = PageBuilder::new("#/lab?preset=raft/three").open();
    page.find("button", "Continue");
    page.evaluate("location.hash = '#/lab?preset=raft/election&stop=1'");
    page.wait_for_step("raft/election", 1);
    page.find("button", "Present").click();
    page.select(".is-slide");
    page.evaluate("history.back()");
    page.find("button", "Present");
    page.wait_until("the end of full screen", "return !document.fullscreenElement");
}

#[test]
fn present_precedes_share_in_lessons() {
    let page = PageBuilder::new("#/lab?preset=raft/partition&stop=3").open();
    let share = page.find("button", "Share");
    assert!(page.find("button", "Present").center().0 < share.center().0);
}

#[test]
fn click_opens_menu_without_moving_node() {
    let mut shared = SharedPage::default();
    for (builder, tab) in [
        (PageBuilder::new(&run_fragment(IDLE_CLUSTER)), "State"),
        (PageBuilder::new(&run_fragment(IDLE_CLUSTER)), "Random tests"),
        (PageBuilder::new(&run_fragment(IDLE_CLUSTER)).phone(), "Messages"),
    ] {
        let page = shared.open(builder.reduced_motion());
        page.tab(tab);
        let position = || {
            page.wait_until_settled();
            page.select("#stage [data-node=B] .body").center()
        };
        let before = position();
        page.open_menu("B");
        assert_eq!(position(), before, "{tab}");
        assert!(page.names("menuitem").len() <= 12, "{:?}", page.names("menuitem"));
        page.press(" ");
        assert_eq!(
            page.node_field("B", "status"),
            json!("up"),
            "Space must not activate a menu item"
        );
    }
}

fn counterexample_fits_a_phone(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new(&run_fragment(IDLE_CLUSTER)).phone());
    page.tab("Properties");
    page.find("button", "Find a run that shows a bug").click();
    page.select(".trace-steps");
    page.flush_layout();
    let script = "const verdict = document.querySelector('.trace-verdict').getBoundingClientRect();
        return verdict.top >= 0 && verdict.bottom <= innerHeight
            && document.documentElement.scrollWidth <= innerWidth";
    assert_eq!(page.evaluate(script), true);
    page.audit_in_full_tier();
}

fn a_setting_without_an_effect_says_why(shared: &mut SharedPage) {
    let page = shared.open_run("1.swim.n3.ttcp.Plifeguard-0~10.end");
    page.tab("Settings");
    page.wait_for_text("TCP and streams always deliver in order");
    page.wait_for_text("this protocol stores nothing on disk");
    page.wait_for_text("No effect while “Lifeguard (local health awareness)” is off.");
}

fn conflicting_setting_stays_in_its_field_with_an_error(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.tab("Settings");
    let field = |name| page.find_by_prefix("textbox", name);
    let enter = |name, value| field(name).overwrite(value, Key::Enter);
    enter("Minimum election timeout", "400");
    assert!(page.select(".field [role=alert]").text().starts_with("Settings not applied."));
    assert_eq!(field("Minimum election timeout").property("value").as_deref(), Some("400"));
    enter("Maximum election timeout", "500");
    page.wait_for("both values", |_| page.script().contains("electionmin 400"));
    let is_cleared = page.wait(|| page.names("alert").is_empty().then_some(()));
    assert!(is_cleared.is_some(), "the error should disappear");
}

fn escape_closes_one_layer_at_a_time(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/lab?preset=raft/partition&stop=1"));
    page.find("button", "Continue").click();
    page.find("button", "Partition").click();
    page.find("button", "Menu").click();
    page.find("button", "Help").click();
    page.find("dialog", "Help");
    page.evaluate("document.activeElement.blur()");
    page.key(Key::Escape);
    page.wait_until_gone("dialog", "Help");
    page.select(".tool-is-cut");
    page.key(Key::Escape);
    page.wait_until("cut mode to end", "return !document.querySelector('.tool-is-cut')");
    page.wait_until_settled();
    page.open_menu("B");
    page.key(Key::Escape);
    page.wait_until_gone("menu", "Node B");
    page.find("button", "Do it for me");
}

#[test]
fn exercise_offers_allowed_actions_and_reports_failure() {
    let page = PageBuilder::new("#/lab?preset=exercise/block-everybody").phone().open();
    let top = || page.select("#stage").rectangle().1;
    let collapse_button = page.find("button", "Hide task");
    let expanded_top = top();
    collapse_button.click();
    page.find("button", "Show task");
    assert!(top() < expanded_top - 100.0);
    page.open_menu("A");
    assert_eq!(page.names("menuitem"), ["Crash", "Show details"]);
    page.find("menuitem", "Crash").click();
    page.wait_for_text("Blocked participants (hold for 2 s)");
    page.wait_until("no warning", "return !document.querySelector('.attempt-notice')");
    page.click_node_menu_item("A", "Restart");
    page.wait_for_text("Not solved. You have used all allowed actions.");
    page.audit_in_full_tier();
    page.find("button", "Try again").click();
    page.wait_until_gone("button", "Try again");
    page.find("button", "Show task").click();
    page.find("button", "Undo reset").click();
    page.wait_for_text("Not solved. You have used all allowed actions.");
    page.evaluate("location.hash = '#/lab?p=raft'");
    page.find("button", "Partition");
}

/// Lists the visible controls on the simulator page that are less than 44 pixels wide or tall.
fn small_touch_targets(page: &Page) -> serde_json::Value {
    page.evaluate(
        "return [...document.querySelectorAll('.lab :is(button, select, summary, [role=slider])')]
            .filter((it) => it.checkVisibility() && !it.matches('.source'))
            .filter((it) => Math.min(it.offsetWidth, it.offsetHeight) < 44)
            .map((it) => it.outerHTML.slice(0, 80))",
    )
}

fn phone_controls_are_labeled_and_large(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new(&run_fragment(IDLE_CLUSTER)).phone());
    for label in ["Crash leader", "Partition", "More"] {
        assert_eq!(page.find("button", label).text(), label);
    }
    assert_eq!(page.find_by_prefix("button", "Write x = 5").text(), "Write");
    for tab in ["Settings", "Random tests", "State"] {
        page.tab(tab);
        assert_eq!(small_touch_targets(page), json!([]), "{tab}");
    }
    page.open_menu("B");
    assert_eq!(small_touch_targets(page), json!([]));
}

/// JavaScript that lists the controls whose touch area is less than 44 pixels wide or tall. The
/// touch area includes the control's label and any absolutely positioned pseudo-element. Inline
/// links in text are exempt.
const SMALL_TOUCH_AREAS: &str = "
    const isInText = (it) => getComputedStyle(it).display === 'inline'
        && [...it.parentNode.childNodes].some((node) => node.data?.trim());
    const isSmall = (it) => {
        const target = it.closest('label') ?? it;
        const boxes = [target.getBoundingClientRect(), ...['::before', '::after']
            .map((pseudo) => getComputedStyle(target, pseudo))
            .filter((style) => style.position === 'absolute')];
        return ['width', 'height']
            .some((side) => !boxes.some((box) => parseFloat(box[side]) > 43.5));
    };
    return [...document.querySelectorAll('a[href], button, input, select, summary, [role=slider]')]
        .filter((it) => it.checkVisibility({ visibilityProperty: true }))
        .filter((it) => !it.closest('svg, .visually-hidden, .skip') && !isInText(it) && isSmall(it))
        .map((it) => it.outerHTML.slice(0, 80))";

#[test]
fn main_pages_have_large_touch_targets() {
    let page = PageBuilder::new("").phone().reduced_motion().open();
    // Each selector matches nothing on the previous page, so a match means that the new page has
    // rendered.
    for (fragment, css) in [
        ("#/", "section.live .node"),
        ("#/gallery", "main.gallery a"),
        ("#/lab?preset=raft/election&stop=2", ".story-strip.is-step"),
        ("#/experiment/raft-election", "main.gallery button"),
        ("#/lab?s=1.raft~500.end", ".stage-tools"),
        ("#/gallery/protocol/raft", "main.gallery a"),
        ("#/editor", ".code-area"),
        ("#/assignment", "main.assignment a"),
    ] {
        page.go_to(fragment);
        page.select(css);
        page.flush_layout();
        assert_eq!(page.evaluate(SMALL_TOUCH_AREAS), json!([]), "{fragment}");
    }
}

#[test]
fn clicker_reveals_answer_before_moving_on() {
    let page = PageBuilder::new("?ui=slide#/lab?preset=raft/election&stop=2").open();
    page.wait_for_step("raft/election", 2);
    page.key(Key::PageDown);
    page.select(".story-answers.is-concealed");
    page.key(Key::PageDown);
    assert_eq!(page.select(".story-answers .is-met").text(), "One");
    page.assert_accessible();
    page.key(Key::PageDown);
    page.wait_for_step("raft/election", 3);
}

#[test]
fn lesson_and_handout_end_with_takeaway() {
    let builder = PageBuilder::new("#/lab?preset=raft/election&stop=99");
    let page =
        builder.with_script("window.print = () => dispatchEvent(new Event('beforeprint'));").open();
    page.find("button", "Continue").click();
    page.find("heading", "Takeaway");
    page.audit_in_full_tier();
    let text = page.select(".story-text").text();
    page.find("button", "Back").click();
    page.find("button", "Present").click();
    page.wait_until_gone("heading", "Takeaway");
    page.key(Key::PageDown);
    page.find("heading", "Takeaway");
    page.key(Key::Escape);
    page.share("Data");
    page.find("button", "Print answer key").click();
    assert_eq!(page.select(".handout .takeaway p").property("textContent"), Some(text));
    assert_ne!(page.select(".handout > header + p").property("textContent"), Some(String::new()));
}

fn new_run_uses_a_field_value_that_was_committed_after_the_last_render(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new(&run_fragment(IDLE_CLUSTER)));
    page.tab("Settings");
    page.select(".new-run .pair input");
    // Both events are dispatched in one event loop task, so the form cannot re-render between them.
    page.evaluate(
        "const field = document.querySelector('.new-run .pair input');
        field.value = '7';
        field.dispatchEvent(new Event('change', { bubbles: true }));
        document.querySelector('.new-run [type=submit]').click()",
    );
    page.wait_for("seven nodes", |state| state["nodes"].as_array().map(Vec::len) == Some(7));
}

fn playback_can_start_during_a_partition(shared: &mut SharedPage) {
    let page = shared.open_run("1.raft.n3.w0~100.cut.A-BC~2000.end");
    page.state();
    page.evaluate("quorate.seek(1)");
    page.wait_until_gone("button", "Heal all links");
    page.find("button", "Partition");
    page.evaluate("quorate.seek(200); quorate.play()");
    page.find("button", "Heal all links");
    page.wait_until_gone("button", "Partition");
}

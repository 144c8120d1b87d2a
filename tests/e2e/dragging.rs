//! Every control that can be dragged is overshot, released outside, and interrupted with Escape.

use serde_json::json;

use crate::assignments::QUESTIONS;
use crate::page::{Key, Page};
use crate::progress::drop_file;
use crate::simulator::{open, run_fragment};

type Point = (f64, f64);

/// Places beyond each end of the controls, and above them.
const FAR_LEFT: Point = (1.0, 20.0);
const FAR_RIGHT: Point = (1_278.0, 20.0);

/// Presses and moves, with a render after each of several events at the destination.
fn hold(page: &Page, from: Point, (x, y): Point) {
    page.mouse("mousePressed", from, 0);
    for tremor in [2.0, 1.0, 0.0] {
        page.mouse("mouseMoved", (x, y + tremor), 0);
        page.flush_effects();
    }
}

/// Drags, and returns to the start without a button, which must have no effect.
fn drag(page: &Page, from: Point, to: Point) {
    hold(page, from, to);
    page.mouse("mouseReleased", to, 0);
    let hover = json!({ "type": "mouseMoved", "x": from.0, "y": from.1 });
    page.devtools("Input.dispatchMouseEvent", hover);
    page.wait_until_settled();
}

fn cancel(page: &Page, from: Point, to: Point) {
    hold(page, from, to);
    page.key(Key::Escape);
    page.mouse("mouseMoved", (to.0, to.1 + 1.0), 0);
    page.mouse("mouseReleased", to, 0);
    page.wait_until_settled();
}

fn check_time_axis(page: &Page, css: &str, end_ms: f64) {
    let center = page.select(css).center();
    let before = page.state();
    cancel(page, center, FAR_LEFT);
    for field in ["time", "events"] {
        assert_eq!(page.state()[field], before[field], "{css}");
    }
    for (to, time) in [(FAR_LEFT, 0.0), (FAR_RIGHT, end_ms)] {
        drag(page, center, to);
        assert_eq!(page.state()["time"].as_f64(), Some(time), "{css}");
    }
}

fn check_partition_line(page: &Page) {
    let (left, top, width, height) = page.select("#stage").rectangle();
    let x = left + width * 0.55;
    for (from, to) in [(top + 20.0, 795.0), (top + height - 20.0, 5.0)] {
        let before = page.script();
        page.find("button", "Partition").click();
        page.select(".tool-is-cut");
        cancel(page, (x, from), (x, top + height / 2.0));
        assert_eq!(page.script(), before);
        let leftovers = "return !!document.querySelector('.cut-line, .tool-is-cut, .action-menu')";
        assert_eq!(page.evaluate(leftovers), false);

        page.find("button", "Partition").click();
        page.select(".tool-is-cut");
        drag(page, (x, from), (x, to));
        assert_eq!(page.evaluate(leftovers), false);
        page.find("button", "Heal all links").click();
    }
}

fn check_panning(page: &Page) {
    page.find("button", "Space-time diagram").click();
    page.select(".space-time-host svg");
    page.wait_until_settled();
    let diagram = page.select(".space-time-host");
    let run = page.state();
    for to in [FAR_RIGHT, FAR_LEFT] {
        let labels = diagram.property("textContent");
        cancel(page, diagram.center(), to);
        assert_eq!(diagram.property("textContent"), labels);
        drag(page, diagram.center(), to);
        assert_ne!(diagram.property("textContent"), labels);
    }
    assert_eq!(page.state(), run);
}

/// The browser's own slider, which only selects a step, and so ignores Escape.
fn check_step_slider(page: &Page) {
    page.tab("Properties");
    page.find("button", "Find a run that shows a bug").click();
    let slider = page.select(".trace-bar input");
    let last = slider.property("max");
    drag(page, slider.center(), FAR_LEFT);
    assert_eq!(slider.property("value").as_deref(), Some("1"));
    cancel(page, slider.center(), FAR_RIGHT);
    assert_eq!(slider.property("value"), last);
}

/// The browser runs this drag, and reports both Escape and a release outside as a bare `dragend`.
fn check_reordering(page: &Page) {
    page.go_to("#/assignment/compose");
    page.wait_for_text("Open assignment definition");
    drop_file(page, "quorums.toml", QUESTIONS);
    page.find("heading", "Total: 2 points");
    let send = "const handles = document.querySelectorAll('[draggable]');
        for (const kind of arguments[0].split(' ')) {
            handles[kind === 'drop' ? 1 : 0].dispatchEvent(new DragEvent(kind, { bubbles: true }));
        }";
    for (events, first) in [("dragstart dragend drop", "How"), ("dragstart drop dragend", "Why")] {
        page.evaluate_with(send, vec![json!(events)]);
        page.flush_effects();
        assert!(page.select(".item-toggle").text().starts_with(first), "{events}");
    }
}

#[test]
fn every_drag_forgives_a_sloppy_hand() {
    let page = open("raft n5 c2 x1 w0 d5-8 k1\n2800 end");
    page.step_event(false);
    check_time_axis(&page, ".scrubber", 3_000.0);
    check_partition_line(&page);
    check_panning(&page);
    check_step_slider(&page);

    page.go_to(&run_fragment("rumor n100 c1 x5\n0 X A S5\n7900 end"));
    page.select(".spread-chart svg");
    page.wait_until_settled();
    check_time_axis(&page, ".spread-chart", 8_000.0);
    check_partition_line(&page);

    check_reordering(&page);
}

#[test]
fn a_held_key_stops_at_the_end_of_the_timeline() {
    let page = open("raft n3 w0\n2800 end");
    page.find("slider", "Timeline").press(&Key::End);
    for count in 0..5 {
        let key = json!({ "type": "keyDown", "key": "PageUp", "autoRepeat": count > 0 });
        page.devtools("Input.dispatchKeyEvent", key);
        page.flush_effects();
    }
    assert_eq!(page.state()["time"].as_f64(), Some(3_000.0));
}

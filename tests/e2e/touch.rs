//! Touch gestures: the browser keeps zooming and panning, and the app keeps its drags.

use serde_json::json;

use crate::page::{Page, PageBuilder};
use crate::simulator::{IDLE_CLUSTER, run_fragment};

type Point = (f64, f64);

const STEPS: u8 = 12;

fn open_on_phone(query: &str) -> Page {
    let page = PageBuilder::new(&format!("{query}{}", run_fragment(IDLE_CLUSTER))).open();
    let screen = json!({ "width": 390, "height": 844, "deviceScaleFactor": 1, "mobile": true });
    page.devtools("Emulation.setDeviceMetricsOverride", screen);
    page.devtools("Emulation.setTouchEmulationEnabled", json!({ "enabled": true }));
    page.select("#stage .node");
    page.wait_until_settled();
    page
}

/// Moves each finger along a straight line.
fn swipe(page: &Page, fingers: &[(Point, Point)]) {
    for step in 0..=STEPS {
        let share = f64::from(step) / f64::from(STEPS);
        let between = |from: f64, to: f64| from + (to - from) * share;
        let points: Vec<_> = (0..)
            .zip(fingers)
            .map(|(id, (from, to)): (u8, _)| {
                json!({ "id": id, "x": between(from.0, to.0), "y": between(from.1, to.1) })
            })
            .collect();
        let kind = if step == 0 { "touchStart" } else { "touchMove" };
        page.devtools("Input.dispatchTouchEvent", json!({ "type": kind, "touchPoints": points }));
    }
    page.devtools("Input.dispatchTouchEvent", json!({ "type": "touchEnd", "touchPoints": [] }));
    page.flush_layout();
}

fn assert_pinch_zooms(page: &Page, css: &str) {
    let (x, y) = page.select(css).center();
    swipe(page, &[((x - 15.0, y), (x - 90.0, y)), ((x + 15.0, y), (x + 90.0, y))]);
    let scale = page.evaluate("return visualViewport.scale");
    assert!(scale.as_f64() > Some(1.5), "{css} has a zoom of {scale}");
}

fn zoom_out(page: &Page) {
    page.devtools("Emulation.setPageScaleFactor", json!({ "pageScaleFactor": 1 }));
    page.wait_until("the zoom to end", "return visualViewport.scale === 1");
}

#[test]
fn every_view_can_be_pinched_and_the_cluster_view_pans() {
    let page = open_on_phone("?drawer=1");
    for css in [".scrubber", ".space-time-host"] {
        assert_pinch_zooms(&page, css);
        zoom_out(&page);
        assert_eq!(page.state()["time"], 150, "a pinch on {css} should not seek");
    }
    page.find("button", "Partition").click();
    assert_pinch_zooms(&page, "#stage.tool-is-cut");
    zoom_out(&page);

    assert_pinch_zooms(&page, "#stage:not(.tool-is-cut)");
    let offset = || page.evaluate("return visualViewport.offsetLeft").as_f64();
    let before = offset();
    let (x, y) = page.select("#stage").center();
    swipe(&page, &[((x, y), (x - 100.0, y))]);
    assert!(offset() > before);
}

#[test]
fn a_finger_seeks_pans_the_diagram_and_draws_a_partition() {
    let page = open_on_phone("?drawer=1");
    let (left, top, width, height) = page.select("#stage").rectangle();
    let x = left + width * 0.55;
    page.find("button", "Partition").click();
    page.select(".tool-is-cut");
    swipe(&page, &[((x, top + 10.0), (x, top + height - 10.0))]);
    assert!(page.script().contains(" cut "), "{}", page.script());

    page.evaluate("return quorate.seek(2000).then(() => {})");
    page.wait_until_settled();
    let diagram = page.select(".space-time-host");
    let labels = diagram.property("textContent");
    let (x, y) = diagram.center();
    swipe(&page, &[((x, y), (x + 150.0, y))]);
    assert_ne!(diagram.property("textContent"), labels);

    let (x, y) = page.select(".scrubber").center();
    swipe(&page, &[((x, y), (1.0, y))]);
    assert_eq!(page.state()["time"], 0);
}

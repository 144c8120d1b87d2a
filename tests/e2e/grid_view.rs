//! Tests for the grid view with 10,000 nodes.

use crate::page::{Key, Page, PageBuilder};
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::simulator::run_fragment;

tests_in_one_page! {
    click_inspects_node,
    grid_can_be_partitioned_and_healed,
    a_click_partitions_the_grid,
    grid_supports_keyboard,
    scripting_api_reports_incremental_changes,
}

/// A cluster of 10,000 nodes, 6% of which have received the update.
const LARGE_CLUSTER: &str = "rumor n10000 c1 x5 Pk-1 Ptiming-events\n0 X A S5\n1500 end";

/// Opens the grid view. Returns the page and the coordinates of the grid's center.
fn open(shared: &mut SharedPage) -> (&Page, (f64, f64)) {
    let page = shared.open(PageBuilder::new(&run_fragment(LARGE_CLUSTER)));
    page.find("toolbar", "Grid view");
    page.wait_until_settled();
    let center = "const wave = document.querySelector('.grid-overlay ellipse');
        const at = wave?.getBoundingClientRect();
        return at ? [at.x + at.width / 2, at.y + at.height / 2] : null";
    let center = page.wait(|| {
        let point = page.evaluate(center);
        Some((point[0].as_f64()?, point[1].as_f64()?))
    });
    (page, center.expect("the wavefront should be drawn"))
}

fn click_inspects_node(shared: &mut SharedPage) {
    let (page, (x, y)) = open(shared);
    page.wait_for_panel_text("10000 nodes");
    // The first node to receive the update is at the center.
    page.drag(&[(x + 2.0, y + 2.0)], 0);
    page.wait_for_panel_text("Propagation path");
    page.wait_for_panel_text("Nodes contacted");
    page.assert_accessible();
}

fn grid_can_be_partitioned_and_healed(shared: &mut SharedPage) {
    let (page, (x, y)) = open(shared);
    page.find("button", "Partition").click();
    page.drag(&[(x, y - 160.0), (x, y), (x, y + 160.0)], 0);
    page.wait_for_action("cut A_F227-G227_M454");
    page.wait_for_panel_text("10000 nodes"); // the drag did not select a node
    page.find("button", "Heal all links").click();
    page.wait_for_action("heal");
}

fn a_click_partitions_the_grid(shared: &mut SharedPage) {
    let (page, center) = open(shared);
    page.find("button", "Partition").click();
    page.drag(&[center, center], 0);
    page.find("button", "Heal all links");
}

fn grid_supports_keyboard(shared: &mut SharedPage) {
    let (page, _) = open(shared);
    page.tab_to("Grid view", false);
    page.key(Key::Right);
    page.wait_for_panel_text("Propagation path");
    let first = page.panel_text();
    page.key(Key::Right);
    assert!(
        page.wait(|| (page.panel_text() != first).then_some(())).is_some(),
        "the selection did not move"
    );
    page.key(Key::Escape);
    page.wait_for_panel_text("10000 nodes");
    page.find("button", "Partition").click();
    page.tab_to("Grid view", false);
    page.key(Key::Enter);
    page.wait_for_action("cut A_F227-G227_M454");
}

fn scripting_api_reports_incremental_changes(shared: &mut SharedPage) {
    let (page, _) = open(shared);
    let script = "const known = new Map();
        const follow = () => quorate.changes().nodes.map((it) => known.set(it.id, it)).length;
        const isSame = (it) => JSON.stringify(it) === JSON.stringify(known.get(it.id));
        const isAll = (count) => count === quorate.state().nodes.length;
        const [first, again] = [follow(), follow()];
        for (let step = 0; step < 50; step++) quorate.step();
        const few = follow();
        const agree = quorate.state().nodes.every(isSame);
        return quorate.seek(1).then(() =>
            [isAll(first), again === 0, few > 0 && few <= 50, agree, isAll(follow())])";
    assert_eq!(page.evaluate(script), serde_json::Value::from([true; 5]));
}

//! Tests of the protocol's own diagram.

use fantoccini::key::Key;

use crate::page::PageBuilder;
use crate::simulator::{IDLE_CLUSTER, open, run_fragment};

#[test]
fn diagram_is_the_default_tab_and_has_menus() {
    let page = open(IDLE_CLUSTER);
    page.select(".side [data-element='votes/B']");
    page.find("button", "More diagrams").click();
    page.select(".side [data-element='timers']");
    page.find("button", "Fewer diagrams").click();
    page.audit_in_full_tier();
    page.select("#protocol-node-C").click();
    page.menu_item("Crash").click();
    page.find("button", "C, crashed");
    page.wait_until("the focus", "return document.activeElement.id === 'protocol-view'");
    page.key(Key::Right);
    page.select("#protocol-node-D .fig-selection");
    page.key(Key::Enter);
    page.menu_item("Crash").click();
    page.find("button", "D, crashed");
    page.press(",");
    page.wait_until_gone("button", "D, crashed");
}

#[test]
fn swapping_the_views_survives_a_reload() {
    let page = open(IDLE_CLUSTER);
    page.more("Swap cluster and diagram");
    page.select(".lab-stage .protocol-diagram");
    assert!(page.url().contains("view=protocol"));
    page.reload();
    page.select(".side #stage .node");
    page.audit_in_full_tier();
    page.click_node_menu_item("C", "Crash");
    page.find("button", "C, crashed");
    page.more("Swap cluster and diagram");
    page.select(".lab-stage #stage .node");
    page.select(".side .protocol-diagram");
    assert!(!page.url().contains("view="));
}

#[test]
fn token_moves_in_an_embedded_diagram() {
    let run = run_fragment("totem n4 c1 x1 w0\n450 end");
    let page = PageBuilder::new(&format!("{run}&embed=1&view=protocol")).open();
    page.select(".fig-token");
    let position = "return document.querySelector('.fig-orbit.is-traveled').getAttribute('d')";
    let before = page.evaluate(position);
    page.find("button", "Play").click();
    assert!(page.wait(|| (page.evaluate(position) != before).then_some(())).is_some());
}

#[test]
fn a_named_panel_takes_the_place_of_the_cluster() {
    let url = "?embed=1&view=protocol&panel=tally#/lab?s=1.raft~500.end";
    let page = PageBuilder::new(url).size(688, 480).open();
    page.select(".main-diagram [data-element^=tally]");
    let fits = "const place = document.querySelector('.main-diagram');
        return place.querySelectorAll('.fig-panel').length === 1
            && Math.abs(place.querySelector('svg').clientHeight - place.clientHeight) < 2";
    page.wait_until("one panel that fills the place", fits);
}

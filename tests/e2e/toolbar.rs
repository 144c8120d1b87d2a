//! The toolbar acts at once in free play, and fits a small screen.

use serde_json::json;

use crate::page::{Key, Page, PageBuilder};

fn new_run(protocol: &str) -> PageBuilder {
    PageBuilder::new(&format!("?play=1#/lab?p={protocol}"))
}

fn leader(page: &Page) -> String {
    let mut nodes = ["A", "B", "C", "D", "E"].into_iter();
    nodes.find(|node| page.node_field(node, "role") == "leader").expect("a leader").to_owned()
}

#[test]
fn write_skips_the_first_election_and_goes_to_the_leader() {
    let page = new_run("raft").open();
    page.tab_to("Write x = 6", false);
    page.key(Key::Enter);
    page.wait_for_text("Skipped the start-up. X sends SET x 6");
    let leader = leader(&page);
    page.wait_for_action(&format!("ask X {leader} S6"));
    assert!(!page.script().contains("S5"), "{}", page.script());
    page.find("button", &format!("Write x = 7 to {leader}"));
    page.assert_accessible();
}

#[test]
fn crash_leader_works_on_arrival_even_after_a_change_of_size() {
    let page = new_run("zab").open();
    page.find("button", "Restart with one more node").click();
    page.wait_for("six nodes", |state| state["nodes"][5].is_object());
    page.find("button", "Pause");
    page.find("button", "Crash leader").click();
    page.wait_for_text("Skipped the start-up. F crashes");
}

#[test]
fn toolbar_fits_a_phone_and_an_embed() {
    for protocol in ["raft", "basic-paxos"] {
        let embed = format!("?embed=1#/lab?p={protocol}");
        for builder in [new_run(protocol).phone(), PageBuilder::new(&embed).size(400, 480)] {
            let page = builder.open();
            page.select("#write").click();
            page.flush_effects();
            let overflow = "const row = document.querySelector('.tool-row');
                return row.scrollWidth - row.clientWidth";
            assert_eq!(page.evaluate(overflow), json!(0), "{}", page.url());
        }
    }
}

#[test]
fn late_click_catches_a_token_that_has_arrived() {
    let page = PageBuilder::new("?play=1#/lab?s=1.totem.n5.c1.x7.w0~2000.end").open();
    // The animation starts before the view that accepts clicks has loaded.
    page.select("div.stage");
    // Aim at the token, and click that place once it has arrived.
    let caught = page.evaluate(
        "return (async () => {
        const frame = () => new Promise(requestAnimationFrame);
        const token = () => document.querySelector('.stage [data-message]');
        let aim;
        while (!aim || token()?.dataset.message === aim.id) {
            const box = token()?.getBoundingClientRect();
            if (box) aim = { id: token().dataset.message, box };
            await frame();
        }
        const { x, y, width, height } = aim.box;
        const place = { bubbles: true, clientX: x + width / 2, clientY: y + height / 2 };
        document.querySelector('div.stage').dispatchEvent(new MouseEvent('click', place));
        return aim.id;
        })()",
    );
    page.menu_item("Drop").click();
    let message = caught.as_str().expect("a message ID").replace('.', " ");
    page.wait_for_action(&format!("drop {message}"));
}

#[test]
fn embed_does_not_show_a_warning_for_its_author() {
    for (options, warns) in [("", true), ("embed=1&", false), ("ui=figure&", false)] {
        let page =
            PageBuilder::new(&format!("?{options}play=0#/lab?s=1.zab.n3.c1.x1.l100~900.end"));
        let page = page.open();
        page.select(".stage [data-node]");
        page.flush_effects();
        assert_eq!(page.text().contains("datagram"), warns, "{options}");
    }
}

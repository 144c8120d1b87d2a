//! The toolbar acts at once in free play, and fits a small screen.

use serde_json::json;

use crate::page::{Key, Page, PageBuilder};
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::simulator::{IDLE_CLUSTER, run_fragment};

tests_in_one_page! {
    restart_stays_in_place_through_an_election_and_another_crash,
    a_clients_menu_holds_playback_and_sends_from_that_client,
    choosing_another_protocol_says_how_to_return,
}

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

            page.evaluate("return window.quorate.act('crash A')");
            let restart = page.select(".is-restart");
            // Unlike `click`, this does not scroll the button into view.
            page.drag(&[restart.center()], 0);
            page.wait_for_action("start A");
        }
    }
}

#[test]
fn the_longest_toolbars_fit_a_laptop_in_one_row() {
    let mut shared = SharedPage::default();
    for language in ["en", "zh-CN"] {
        for protocol in ["fast-paxos", "two-phase-commit"] {
            let url = format!("?lang={language}&play=0#/lab?s=1.{protocol}.w0~10.crash.B~20.end");
            let page = shared.open(PageBuilder::new(&url).size(1280, 720));
            page.select("#write").click();
            page.select(".is-undo");
            let misfits = "const row = document.querySelector('.tool-row').getBoundingClientRect();
                return [...document.querySelectorAll('.tool-row button')].filter((button) => {
                    const { top, right } = button.getBoundingClientRect();
                    return top > row.top + 1 || right > row.right + 1;
                }).map((button) => button.textContent)";
            assert_eq!(page.evaluate(misfits), json!([]), "{url}");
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
        
        const token = () => document.querySelector('.stage [data-message]');
        let aim;
        while (!aim || token()?.dataset.message === aim.id) {
            const box = token()?.getBoundingClientRect();
            if (box) aim = { id: token().dataset.message, box };
            await playFrames(1, 1000 / 60);
        }
        const { x, y, width, height } = aim.box;
        const place = { bubbles: true, clientX: x + width / 2, clientY: y + height / 2 };
        const send = (event) => document.querySelector('div.stage').dispatchEvent(event);
        // As in a real click, the press holds the run, so that no frame follows the rewind.
        send(new PointerEvent('pointerdown', place));
        await settleApp(0);
        send(new PointerEvent('pointerup', place));
        send(new MouseEvent('click', place));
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
        assert_eq!(page.text().contains("retransmit"), warns, "{options}");
    }
}

fn restart_stays_in_place_through_an_election_and_another_crash(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.find("button", "Crash leader").click();
    let restart = page.select(".is-restart");
    let place = restart.rectangle();
    page.evaluate("return window.quorate.seek(1500).then(() => quorate.act('crash A'))");
    page.flush_effects();
    assert_eq!(restart.rectangle(), place);
    for node in ["B", "A"] {
        restart.click();
        page.wait_for_action(&format!("start {node}"));
        page.flush_effects();
    }
    assert_eq!(page.focused_name(), "More");
}

#[test]
fn a_replayed_partition_does_not_change_the_button_under_the_pointer() {
    let run = run_fragment("raft w0\n100 cut AB-CDE\n200 end");
    let page = PageBuilder::new(&format!("?speed=1{run}")).open();
    page.more("Jump to start");
    let hover = |(x, y): (f64, f64)| {
        page.devtools("Input.dispatchMouseEvent", json!({ "type": "mouseMoved", "x": x, "y": y }));
    };
    hover(page.find("button", "Partition").center());
    page.press(" ");
    page.wait_for("the partition", |state| state["time"].as_f64() > Some(600.0));
    assert!(page.has("button", "Partition"));
    hover((1.0, 1.0));
    page.find("button", "Heal all links");
}

fn a_clients_menu_holds_playback_and_sends_from_that_client(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.find("button", "Play").click();
    page.open_menu_of("Client Y");
    page.find("button", "Play").click();
    page.find("button", "Pause").click();
    page.open_menu_of("Client Y");
    page.menu_item("Send a request…").click();
    page.find("button", "Send: SET x 5").click();
    page.wait_for_action("Y L S5");
}

fn choosing_another_protocol_says_how_to_return(shared: &mut SharedPage) {
    let page = shared.open_run(IDLE_CLUSTER);
    page.keep_undo_hints();
    let before = page.state();
    page.select("#protocol-menu").click();
    page.find("menuitem", "ZAB").click();
    page.wait_for_text("New run with 5 nodes. Undo to return.");
    page.find("button", "Undo").click();
    page.wait_for("the first run", |state| *state == before);
}

#[test]
fn late_click_on_a_link_ignores_a_heartbeat_that_has_arrived() {
    let page = PageBuilder::new("?play=1#/lab?s=1.raft.n2.c0.x7.w0.d5-5~2000.end").open();
    page.select("div.stage");
    // Aim at the last message of an exchange, and click that place once the link is empty.
    page.evaluate(
        "return (async () => {
        const message = () => document.querySelector('.stage [data-message] .head');
        let box;
        while (!box || message()) {
            box = message()?.getBoundingClientRect();
            await playFrames(1, 1000 / 60);
        }
        const place = { bubbles: true, clientX: box.x, clientY: box.y };
        document.querySelector('[data-link]').dispatchEvent(new MouseEvent('click', place));
        })()",
    );
    assert_eq!(page.select(".action-menu").attribute("aria-label").as_deref(), Some("Link A–B"));
}

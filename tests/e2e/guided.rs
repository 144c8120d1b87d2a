//! Tests for the controls of guided playback. Its timing and its sentences are tested natively.

use serde_json::json;

use crate::page::{Key, Page, PageBuilder};
use crate::shared_page::SharedPage;
use crate::tiers::sample;

const CRASHED_LEADER: &str = "#/lab?s=1.raft.n5.x7.w0~2000.crash.L~2000.end&speed=guided-2";

fn wait_for_sentence(page: &Page, text: &str) {
    for css in [".sentences > :last-child", "#announcer"] {
        let latest = format!("document.querySelector('{css}')?.textContent");
        page.wait_until(text, &format!("return {latest}?.includes('{text}')"));
    }
}

#[test]
fn a_press_holds_playback_and_selects_a_nearby_message() {
    // Heartbeats take longer than their interval, so some are always in flight.
    let run = "#/lab?s=1.raft.n2.c0.x7.w0.d60-60~2000.end&play=1";
    let page = PageBuilder::new(run).open();
    page.wait_for("playback", |state| state["time"].as_f64() > Some(2_000.0));
    let (left, top, _, height) = page.select("#stage").rectangle();
    let assert_held = || {
        page.flush_layout();
        let time = page.state()["time"].clone();
        page.play_frames(3);
        assert_eq!(page.state()["time"], time);
        time.as_f64()
    };
    let mouse = |kind: &str, (x, y): (f64, f64)| {
        let event = json!({ "type": kind, "x": x, "y": y, "button": "left", "clickCount": 1 });
        page.devtools("Input.dispatchMouseEvent", event);
    };
    mouse("mousePressed", (left + 4.0, top + height / 2.0));
    assert_held();
    let (x, y, ..) = page.select("#stage .message .head").rectangle();
    mouse("mouseReleased", (x - 7.0, y - 7.0));
    page.find_by_prefix("menu", "Message from");
    let held_at = assert_held();
    page.key(Key::Escape);
    page.wait_for("playback to resume", |state| state["time"].as_f64() > held_at);
}

#[test]
fn a_keyboard_partition_ends_on_the_heal_button() {
    let page = PageBuilder::new(CRASHED_LEADER).open();
    let enter = char::from(Key::Enter).to_string();
    page.find("button", "Partition").press(&enter);
    page.key(Key::Right);
    page.press("m");
    page.find("button", "Partition from other nodes");
    page.key(Key::Enter);
    page.wait_until("the focus", "return document.activeElement.ariaLabel === 'Heal all links'");
}

#[test]
fn a_proposal_has_its_own_color_after_starting_again() {
    let page = PageBuilder::new("#/lab?s=1.basic-paxos.x7~1500.end&speed=1&play=1").open();
    page.find("button", "Start again").click();
    page.wait_for_text("No value has been proposed yet.");
    page.find("button", "Custom request").click();
    let submit = page.find("button", "Propose: SET x 5");
    assert!(!page.has("combobox", "Operation"));
    submit.click();
    page.wait_for_text("X learns that the chosen value is 5");
    page.select(".client.is-own");
    page.select(".fig-box.is-own");
}

#[test]
fn starting_again_keeps_playing_and_a_race_takes_one_click() {
    let page = PageBuilder::new("#/lab?p=basic-paxos&speed=guided-2").open();
    page.find("button", "Pause");
    page.find("button", "Start again").click();
    page.select(".outcome-action").click();
    page.wait_until("two proposals", "return /S5.*S6/.test(window.quorate?.link())");
    page.find("button", "Pause");
}

#[test]
fn a_stuck_run_says_why_and_offers_a_repair() {
    let run = "#/lab?s=1.raft.n3.x7.w0~1000.crash.ABC~1000.end&speed=guided-2&play=1";
    let page = PageBuilder::new(run).open();
    wait_for_sentence(&page, "Stuck. No node is running.");
    page.select(".outcome-action").press(&char::from(Key::Enter).to_string());
    page.wait_for("the restart", |state| state["nodes"][0]["status"] == "up");
    page.wait_until("the focus", "return document.activeElement.matches('.sentences')");
}

#[test]
fn a_warning_is_visible_beside_the_latest_sentence_on_small_screens() {
    let run = "#/lab?s=1.two-phase-commit.n4.x7.w0~10.crash.A~700.X.L.S5~700.end";
    for (query, width, height) in [("?embed=1&play=0", 688, 480), ("?play=0", 390, 844)] {
        let page = PageBuilder::new(&format!("{query}{run}")).size(width, height).open();
        page.wait_until(
            "both lines inside the narration",
            "const box = (it) => document.querySelector(it)?.getBoundingClientRect();
            const outer = box('.narration');
            return ['.run-warning.is-stuck', '.sentences > :last-child'].map(box).every((it) =>
                it?.height > 0 && it.top >= outer.top && it.bottom <= outer.bottom
                    && it.right <= outer.right)",
        );
    }
}

#[test]
fn skipping_through_the_partition_experiment_shows_each_result() {
    let run = "#/lab?s=1.raft.n5.c2.x7.w0~10.fire.A.election~300.cut.AB-CDE~300.end&play=0";
    for (query, width, height) in
        sample(2, [("", 390, 844), ("?embed=1", 688, 480), ("", 1280, 800)])
    {
        let page = PageBuilder::new(&format!("{query}{run}")).size(width, height).open();
        let skip_to = |result: &str| {
            let skip = page.find("button", "Skip to outcome");
            let (left, top, width, height) = skip.rectangle();
            skip.press(&char::from(Key::Enter).to_string());
            let results = page.select(".run-results").text();
            assert!(results.contains(result), "{results}");
            page.select(".sentences:focus");
            page.find("button", "Pause");
            (left + width, top + height)
        };
        page.find("button", "Write x = 5 to A").click();
        // An embed starts to play by itself.
        if query.is_empty() {
            page.find("button", "Play").click();
        }
        skip_to("gives up on SET x 5");
        page.select("#write").click();
        let (right_of_skip, bottom_of_skip) = skip_to("SET x 6 succeeded");

        let heal = page.select(".outcome-action");
        let (left, top, ..) = heal.rectangle();
        assert!(top >= bottom_of_skip || left >= right_of_skip, "a late click would heal");
        heal.click();
        skip_to("discards SET x 5");
        wait_for_sentence(&page, "x = 6 on all 5 servers.");
    }
}

#[test]
fn only_the_playback_bar_says_that_the_run_is_fast_forwarding() {
    let page = PageBuilder::new(&format!("?play=1{CRASHED_LEADER}")).open();
    page.wait_until(
        "the label in the bar, and none over the picture",
        "return document.querySelector('.transport .fast-forward')?.checkVisibility()
            && !document.querySelector('.lull')",
    );
}

#[test]
fn the_skip_is_clear_of_a_small_embeds_tabs() {
    let run = "?embed=1#/lab?s=1.raft.n5.c2.x7.w0~10.fire.A.election~300.end&play=0";
    let page = PageBuilder::new(run).size(312, 480).open();
    page.find("button", "Crash leader").click();
    page.find("button", "Play").click();
    let (left, _, width, _) = page.find("button", "Skip to outcome").rectangle();
    assert!(left + width <= page.select(".stage-tabs").rectangle().0);
}

#[test]
fn the_partition_tool_holds_the_automatic_write_and_escape_releases_it() {
    let page = PageBuilder::new("#/lab?p=raft").open();
    page.find("button", "Pause");
    page.find("button", "Partition").click();
    page.wait_for_text("Skipped the start-up");
    page.flush_effects();
    let time = page.state()["time"].clone();
    page.play_frames(3);
    assert_eq!(page.state()["time"], time);
    page.key(Key::Escape);
    page.wait_for_text("X sends SET x 5");
}

#[test]
fn the_form_offers_a_read_only_if_it_gets_a_value() {
    let mut shared = SharedPage::default();
    for (protocol, has_reads) in [("raft", true), ("totem", true), ("rumor", false)] {
        let page = shared.open(PageBuilder::new(&format!("#/lab?s=1.{protocol}.w0~500.end")));
        page.find("button", "Custom request").click();
        let operations = page.find("combobox", "Operation").text();
        assert_eq!(operations.contains("GET"), has_reads, "{protocol}: {operations}");
    }
}

mod smoke {
    use super::*;

    #[test]
    fn buttons_and_clicker_play_one_sentence() {
        let page = PageBuilder::new(CRASHED_LEADER).reduced_motion().open();
        page.find("button", "Next sentence").click();
        wait_for_sentence(&page, "E times out");
        page.find("button", "Play");
        page.find("button", "Menu").click();
        page.find("button", "Present").click();
        page.wait_until_gone("button", "Share");
        for (key, text) in [
            (Key::PageDown, "D votes for E"),
            (Key::PageUp, "E times out"),
            (Key::Down, "D votes for E"),
            (Key::Up, "E times out"),
        ] {
            page.flush_effects();
            page.key(key);
            wait_for_sentence(&page, text);
            page.wait_until("the pause", "return !!document.querySelector('[aria-label=Play]')");
        }
    }
}

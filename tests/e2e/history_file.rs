//! Tests for checking a history file in the web app.

use std::path::Path;

use fantoccini::key::Key;

use crate::page::PageBuilder;
use crate::progress::drop_file;
use crate::shared_page::{SharedPage, tests_in_one_page};
use crate::simulator::open;

tests_in_one_page! {
    a_stale_read_is_explained_in_one_sentence,
    dropped_history_is_explained,
    the_check_can_be_relaxed,
    a_misrecorded_read_is_an_error_unless_it_is_the_initial_value,
}

const READS_ZERO: &str = "3 :invoke :read nil\n3 :ok :read 0\n";

fn a_stale_read_is_explained_in_one_sentence(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/gallery"));
    let log = "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :write 2\n0 :ok :write 2\n\
               1 :invoke :read nil\n1 :ok :read 1\n";
    drop_file(page, "history.txt", log);
    page.wait_for_text("Line 6 read 1, written by line 1, but line 3 had replaced it");
}

fn dropped_history_is_explained(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/gallery"));
    drop_file(page, "history.txt", READS_ZERO);
    page.wait_for_text("No valid order of operations explains the response on line 2.");
    page.wait_for_text("process 3");
    page.assert_accessible();
    page.find("button", "Use it as the initial value").click();
    page.wait_for_text("The numbers show a prefix of a valid linearization.");
    page.key(Key::Escape);
    page.wait_until_gone("button", "Save as SVG");
    page.wait_until_dialog_is_removed();

    drop_file(page, "history.edn", "{:process 0 :type :invoke :f :read}\n{:process 0");
    page.wait_for_text("2: unclosed quote or bracket");
    page.key(Key::Escape);
    page.wait_until_dialog_is_removed();
    drop_file(page, "large.edn", &" ".repeat((8 << 20) + 1));
    page.wait_for_text("larger than 8 MB");
}

fn the_check_can_be_relaxed(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/gallery"));
    let history = "{:process 0 :type :invoke :f :write :value 1} {:process 0 :type :ok :f :write}
        {:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value nil}
        {:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read}";
    drop_file(page, "history.edn", history);
    page.find("button", "Ignore nil reads").click();
    page.wait_for_text("some results could not be checked");
    page.find("checkbox", "Allow missing results").click();
    page.wait_for_text("The numbers show a prefix of a valid linearization.");
}

fn a_misrecorded_read_is_an_error_unless_it_is_the_initial_value(shared: &mut SharedPage) {
    let page = shared.open(PageBuilder::new("#/gallery"));
    let history =
        r#"{"client":1,"call":"get","key":"k","invoked":1,"returned":2,"answer":"(nil)"}"#;
    drop_file(page, "history.jsonl", history);
    page.wait_for_text("Use null if the read found no value");
    page.find("textbox", "Initial value (optional)").press("(nil)");
    page.wait_for_text("The numbers show a prefix of a valid linearization.");
}

#[test]
fn history_panel_opens_a_chosen_file() {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("reads-zero.log");
    std::fs::write(&path, READS_ZERO).expect("the directory is writable");
    let page = open("raft n3\n100 end");
    page.tab("Client history");
    page.select(".open-history input[type=file]").press(&path.to_string_lossy());
    page.wait_for_text("never written");
}

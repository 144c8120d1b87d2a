//! Tests for importing saved progress with the file picker or by drag and drop.

use std::fs;
use std::path::Path;

use serde_json::{Value, json};

use crate::page::{Page, PageBuilder};
use crate::sharing::{CAPTURE_DOWNLOADS, download};

/// A progress file in the format of earlier releases.
const PROGRESS_FILE: &str = "raft/tour\tfinished\nraft/single\tfinished\nraft/three #2\twrong\n\
    exercise/two-leaders\t1.raft.n5.c1.x1.w0~100.fire.B.election~350.cut.AB-CDE\
    ~0.exercise.two-leaders~600.end\n";
const STORE_EARLIER_PROGRESS: &str = "
    localStorage['quorate-finished'] ??= 'zab/election';
    localStorage['quorate-progress'] ??= 'exercise/duel\\t1.basic-paxos~9.end\\n';";

fn builder_with_progress(target: &str) -> PageBuilder {
    PageBuilder::new(target).with_script(STORE_EARLIER_PROGRESS).with_script(CAPTURE_DOWNLOADS)
}

/// Chooses a file with the "Import progress" button.
fn import(page: &Page, file_stem: &str, content: &[u8]) {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("{file_stem}.txt"));
    fs::write(&path, content).expect("failed to write the file");
    page.select(".exercise-list input[type=file]").press(&path.to_string_lossy());
}

pub(crate) fn drop_file(page: &Page, name: &str, content: &str) {
    let script = "const transfer = new DataTransfer();
        transfer.items.add(new File([arguments[1]], arguments[0]));
        const drop = new DragEvent('drop', { dataTransfer: transfer, cancelable: true });
        return !dispatchEvent(drop)";
    // The drop listener is in a lazily loaded chunk, so retry until the listener accepts the file.
    // The listener signals acceptance by canceling the event.
    let is_accepted = || page.evaluate_with(script, vec![json!(name), json!(content)]) == true;
    assert!(page.wait(|| is_accepted().then_some(())).is_some(), "the drop was ignored");
}

fn stored_progress(page: &Page) -> Value {
    page.evaluate("return [localStorage['quorate-finished'], localStorage['quorate-progress']]")
}

#[test]
fn imported_progress_is_merged_with_the_stored_progress() {
    let page = builder_with_progress("#/gallery/exercises").open();
    page.find_by_prefix("heading", "1 of ");
    page.tab_to("Export progress", false);
    page.press("\t");
    assert_eq!(page.evaluate("return document.activeElement.type"), "file");
    import(&page, "merged", PROGRESS_FILE.as_bytes());
    page.wait_for_text("The file has 4 entries (4 new).");
    page.find_by_prefix("heading", "2 of ");
    page.assert_accessible();
    import(&page, "merged", PROGRESS_FILE.as_bytes());
    page.wait_for_text("(0 new).");

    let (_, exported) = download(&page, "Export progress");
    let earlier = ["zab/election\tfinished", "exercise/duel\t1.basic-paxos~9.end"];
    let mut expected: Vec<_> = PROGRESS_FILE.lines().chain(earlier).collect();
    let mut exported: Vec<_> = exported.lines().collect();
    expected.sort_unstable();
    exported.sort_unstable();
    assert_eq!(exported, expected);
}

#[test]
fn lab_results_are_restored_only_for_the_code_that_earned_them() {
    let page = builder_with_progress("#/gallery/exercises").open();
    page.evaluate(
        "for (const step of ['raft/1', 'raft/2']) {
            localStorage['quorate-lab-passed-v1:' + step] = '// tested';
            localStorage['quorate-lab-tests-v1:' + step] = 'version';
        }
        localStorage['quorate-lab-results-v2:a'] = JSON.stringify([['old', 'Passed']]);",
    );
    // Up to release 1.11, one file had both.
    let exported = crate::merging::export_progress(&page) + crate::merging::back_up(&page).as_str();
    crate::storage::replace_storage(&page, &json!({}));
    page.evaluate(
        "localStorage['quorate-lab-passed-v1:raft/2'] = '// other code';
        localStorage['quorate-lab-results-v2:a'] = JSON.stringify([['new', 'Passed']]);",
    );
    import(&page, "labs", exported.as_bytes());
    page.find_by_prefix("radio", "In this browser").click();
    page.find("button", "Import with these choices").click();
    page.wait_for_text("Progress imported");
    let stored = "return ['tests-v1:raft/1', 'tests-v1:raft/2', 'results-v2:a']
        .map((key) => localStorage.getItem('quorate-lab-' + key))";
    let results = r#"[["old","Passed"],["new","Passed"]]"#;
    assert_eq!(page.evaluate(stored), json!(["version", null, results]));
}

#[test]
fn dropped_progress_is_imported_under_any_file_name() {
    let page = PageBuilder::new("#/gallery").open();
    page.wait_for_text("0 of ");
    drop_file(&page, "backup.txt", PROGRESS_FILE);
    page.wait_for_text("Progress imported");
    page.wait_for_text("2 of ");
    page.assert_accessible();
    page.find("button", "Close").click();
    page.wait_until_gone("button", "Close");
}

#[test]
fn invalid_progress_file_is_rejected() {
    let page = builder_with_progress("#/gallery/exercises").open();
    let before = stored_progress(&page);
    let truncated = format!("{PROGRESS_FILE}raft/elec");
    for (content, error) in [
        (truncated.as_bytes(), "line 5 is not a progress entry"),
        (b"\n", "the file is empty"),
        (b"PK\x03\x04\0\xff", "is not text"),
        (b"raft n3\n300 end", "line 1 is not a progress entry"),
    ] {
        import(&page, "bad", content);
        page.wait_for_text(error);
    }
    drop_file(&page, "quorate-progress (1).txt", "\n\nnonsense");
    page.wait_for_text("line 3 is not a progress entry");
    drop_file(&page, "edited.txt", "\nMy backup\nquorate-draft-v1:1\t\"code\"");
    page.wait_for_text("line 2 is not a progress entry");
    drop_file(&page, "run.txt", "teapot n3");
    page.wait_for_text("teapot");

    page.evaluate("Storage.prototype.setItem = () => { throw new DOMException('full') }");
    import(&page, "bad", PROGRESS_FILE.as_bytes());
    page.wait_for_text("Could not save progress");
    assert_eq!(stored_progress(&page), before);
}

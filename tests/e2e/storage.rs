//! Tests that saved work survives when another page of the same origin clears local storage.

use quorate_assignment::backup::keys::{self, KEYS, Key, Owner};
use serde_json::{Value, json};

use crate::assignments::{
    QUESTIONS, add_course_files, enter_student_details, final_grades, link_to, open,
};
use crate::editor::{paste, wait_for_code};
use crate::page::{Page, PageBuilder};
use crate::progress::drop_file;
use crate::shared_computer::submitted;

const ESSAY: &str = "title = 'Essay'\n[[item]]\ntype = 'text'\nquestion = 'Why?'";
const LAB: &str = "#/editor/labs/broadcast/1";

/// Reloads the page with other contents in its storage, as on another computer. Returns the earlier
/// contents. The marker tells the app that nothing was cleared, so it drops its copy.
pub(crate) fn replace_storage(page: &Page, storage: &Value) -> Value {
    let script = "const earlier = { ...localStorage };
        localStorage.clear();
        sessionStorage.clear();
        Object.assign(localStorage, arguments[0], { 'quorate-mirrored': 1 });
        return earlier";
    let earlier = page.evaluate_with(script, vec![storage.clone()]);
    page.reload();
    earlier
}

/// Waits until IndexedDB has every change so far. Its transactions run in order.
fn wait_for_copy(page: &Page) {
    page.flush_effects();
    page.evaluate(
        "return new Promise((resolve) => indexedDB.open('quorate').onsuccess = ({ target }) => {
            target.result.transaction('documents', 'readwrite').oncomplete = () => resolve();
            target.result.close();
        })",
    );
}

/// Clears local storage from another page, while the app stays open.
pub(crate) fn clear_from_another_page(page: &Page) {
    page.flush_effects();
    page.evaluate(
        "const frame = document.body.appendChild(document.createElement('iframe'));
        const cleared = new Promise((resolve) => addEventListener('storage', () => resolve()));
        frame.contentWindow.localStorage.clear();
        return cleared.then(() => frame.remove())",
    );
}

/// Clears local storage while the app is not open, and then opens the app again.
pub(crate) fn clear_between_visits(page: &Page) {
    wait_for_copy(page);
    page.evaluate("addEventListener('pagehide', () => localStorage.clear())");
    page.reload();
}

fn stored_work(page: &Page) -> Value {
    page.evaluate("const { quorate, ...work } = localStorage; return work")
}

#[test]
fn work_returns_whether_or_not_the_app_was_open() {
    // An earlier release stored these without a copy.
    let earlier = "if (!sessionStorage.hasRun) Object.assign(localStorage, {
            'quorate-finished': 'raft/election', 'quorate-progress': 'raft/three #2\\twrong\\n',
            'quorate-bookmark': 'learn/terms #/learn/terms', 'quorate-drafts-v1': '1',
            'quorate-draft-v1:1': '// draft', 'quorate-draft-run-v1:1': 'run',
            'quorate-lab-passed-v1:raft/1': '// passed', 'quorate-lab-tests-v1:raft/1': 'old' });
        sessionStorage.hasRun = true;";
    let page = PageBuilder::new(&link_to(ESSAY)).with_script(earlier).open();
    enter_student_details(&page, "s1", "Ada");
    page.select("textarea").press("Loss");
    page.find("heading", "1 of 1 done");
    let work = stored_work(&page);
    clear_from_another_page(&page);
    let has_returned = page.wait(|| (stored_work(&page) == work).then_some(()));
    assert!(has_returned.is_some(), "expected {work}, found {}", stored_work(&page));

    clear_between_visits(&page);
    page.find("heading", "1 of 1 done");
    assert_eq!(stored_work(&page), work);
}

#[test]
fn deleted_work_stays_deleted() {
    let page = open(LAB);
    paste(&page, "// mine");
    page.go_to(&link_to(&format!("{ESSAY}\n[[item]]\nlab = 'broadcast/1'")));
    enter_student_details(&page, "s1", "Ada");
    page.select("textarea").press("Loss");
    page.find("button", "Start over").click();
    page.find("button", "Delete my work").click();
    page.find("heading", "0 of 2 done");
    clear_between_visits(&page);
    page.find("heading", "0 of 2 done");
    let stored = stored_work(&page).to_string();
    assert!(!stored.contains("// mine") && !stored.contains("Ada"), "{stored}");

    // The user leaves the app, and clears the site's data in the browser's settings.
    page.go_to(LAB);
    paste(&page, "// again");
    wait_for_copy(&page);
    let origin = page.evaluate("return origin");
    let url = page.url();
    page.navigate("data:text/html,");
    page.devtools("Storage.clearDataForOrigin", json!({ "origin": origin, "storageTypes": "all" }));
    page.navigate(&url);
    crate::editor::wait_for_initial_code(&page);
    assert!(!stored_work(&page).to_string().contains("// again"));
}

#[test]
fn gradebooks_and_answer_keys_return_only_on_request() {
    let page = open("#/assignment/compose");
    page.wait_for_text("Open assignment definition");
    drop_file(&page, "quorums.toml", QUESTIONS);
    page.find("heading", "Total: 2 points");
    page.go_to("#/assignment/grade");
    add_course_files(&page, &["hw.toml", "roster.csv", "submissions.zip"]);
    let grades = final_grades(&page);
    assert_ne!(grades.len(), 0);

    clear_between_visits(&page);
    page.find("button", "Restore");
    assert_eq!(stored_work(&page), json!({}));
    // The composer's new blank draft must not replace the copy.
    page.go_to("#/assignment/compose");
    page.find("heading", "Total: 0 points");
    page.reload();
    page.find("button", "Restore");
    page.assert_accessible();
    page.find("button", "Restore").click();
    page.wait_for_text("The documents have been restored.");
    page.find("button", "Close").click();
    page.find("heading", "Total: 2 points");
    page.go_to("#/assignment/grade");
    assert_eq!(final_grades(&page), grades);
    assert!(!page.has("button", "Restore"));

    clear_from_another_page(&page);
    page.find("button", "Delete the copy").click();
    page.find("button", "Delete").click();
    clear_between_visits(&page);
    page.find("heading", "Gradebook");
    assert!(!page.has("button", "Restore"));
}

#[test]
fn without_indexeddb_work_is_saved_and_its_loss_is_reported() {
    let script = "Object.defineProperty(window, 'indexedDB', { get() { throw Error() } })";
    let page = PageBuilder::new(LAB).with_script(script).open();
    paste(&page, "// mine");
    page.reload();
    wait_for_code(&page, "// mine");
    page.wait_for_text("Saved in this browser");
    clear_from_another_page(&page);
    page.wait_for_text("Not saved");
    paste(&page, "// again");
    page.wait_for_text("Saved in this browser");
}

#[test]
fn the_script_and_the_app_agree_on_which_documents_are_a_teachers() {
    let mut all = Vec::new();
    for (name, ..) in KEYS.iter().filter(|(name, ..)| name.starts_with("quorate-")) {
        let suffixes = if name.ends_with(':') { &["a", "a-preview"][..] } else { &[""] };
        let prefixes = ["", keys::RESTORED, keys::UNREADABLE, keys::HISTORY, "quorate-student-2:"];
        for prefix in prefixes.into_iter().chain(["quorate-student-4294967295:"]) {
            all.extend(suffixes.iter().map(|suffix| format!("{prefix}{name}{suffix}")));
        }
    }
    let page = script_only("");
    page.evaluate_with(
        "for (const key of arguments[0]) quorateStorage.save(key, '1')",
        vec![json!(all)],
    );
    clear_between_visits(&page);
    let returned = page.evaluate("return quorateStorage.ready.then(() => ({ ...localStorage }))");
    for key in all {
        assert_eq!(returned.get(&key).is_some(), Key::parse(&key).owner != Owner::Teacher, "{key}");
    }
}

/// Opens a page that has only `storage.js`.
fn script_only(setup: &str) -> Page {
    let script = include_str!("../../web/static/storage.js");
    let html =
        format!("<!doctype html><link rel=icon href=data:,><script>{setup};{script}</script>");
    PageBuilder::new("/storage.html").with_page("/storage.html", &html).open()
}

/// Closes the connection that the next transaction uses, without an event.
pub(crate) const KILL_CONNECTION: &str = "const { transaction } = IDBDatabase.prototype;
    IDBDatabase.prototype.transaction = function (...options) {
        IDBDatabase.prototype.transaction = transaction;
        this.close();
        return transaction.apply(this, options);
    }";

/// Waits until the copy has a value, even if the app must first connect again.
fn wait_for_copy_of(page: &Page, value: &str) {
    let script = format!(
        "return new Promise((resolve) => indexedDB.open('quorate').onsuccess = ({{ target }}) => {{
            const all = target.result.transaction('documents').objectStore('documents').getAll();
            all.onsuccess = () => resolve(all.result.includes('{value}'));
            target.result.close();
        }})"
    );
    page.wait_until(value, &script);
}

#[test]
fn a_connection_that_dies_without_an_event_is_replaced() {
    let page = open(LAB);
    paste(&page, "// first");
    wait_for_copy_of(&page, "// first");
    page.evaluate(KILL_CONNECTION);
    paste(&page, "// second");
    wait_for_copy_of(&page, "// second");
    clear_between_visits(&page);
    wait_for_code(&page, "// second");
}

/// While `sessionStorage.isBroken` is set, IndexedDB cannot be opened.
const BREAKABLE: &str = "const { open } = IDBFactory.prototype;
    IDBFactory.prototype.open = function (...options) {
        if (sessionStorage.isBroken) throw new DOMException('broken');
        return open.apply(this, options);
    }";

#[test]
fn work_that_was_retyped_without_the_copy_stays_and_the_earlier_version_is_offered() {
    let page = PageBuilder::new(LAB).with_script(BREAKABLE).open();
    paste(&page, "// earlier");
    wait_for_copy_of(&page, "// earlier");
    page.evaluate("sessionStorage.isBroken = 1; onpagehide = () => localStorage.clear()");
    page.reload();
    paste(&page, "// retyped");
    page.evaluate("delete sessionStorage.isBroken");
    page.find("dialog", "Choose what to keep");
    wait_for_code(&page, "// retyped");
    page.find_by_prefix("radio", "Added version").click();
    page.find("button", "Import with these choices").click();
    wait_for_code(&page, "// earlier");
    assert_eq!(page.evaluate("return localStorage['quorate-draft-v1:1']"), "// retyped");
}

#[test]
fn work_that_was_done_without_the_copy_does_not_become_its_students() {
    let link = &crate::shared_computer::links()[0];
    let page = PageBuilder::new(link).with_script(BREAKABLE).open();
    enter_student_details(&page, "s1", "Ada");
    page.select("textarea").press("Loss");
    page.go_to("#/gallery");
    wait_for_copy(&page);
    page.evaluate(
        "sessionStorage.clear(); sessionStorage.isBroken = 1;
        onpagehide = () => localStorage.clear()",
    );
    page.reload();
    page.go_to(LAB);
    paste(&page, "// by Bo");
    page.evaluate("delete sessionStorage.isBroken");

    page.find("textbox", "Your student ID").press("s1");
    page.find("button", "Continue").click();
    page.find("button", "Continue as Ada (s1)").click();
    page.go_to(link);
    page.find("button", "Look for my work").click();
    page.wait_until(
        "Bo's code",
        "return document.querySelector('dialog')?.textContent.includes('by Bo')",
    );
    page.find("button", "Close").click();
    assert_eq!(submitted(&page), ["s1", "", "Loss"]);
}

#[test]
fn an_open_tab_restores_what_the_copy_has_missed() {
    let page = script_only(BREAKABLE);
    let save =
        |code: &str| page.evaluate(&format!("quorateStorage.save('quorate-lab-v1:a/1', '{code}')"));
    save("first");
    wait_for_copy_of(&page, "first");
    page.evaluate(&format!("sessionStorage.isBroken = 1; {KILL_CONNECTION}"));
    save("second");
    clear_from_another_page(&page);
    page.evaluate("delete sessionStorage.isBroken");
    wait_for_copy_of(&page, "second");
    assert_eq!(page.evaluate("return localStorage['quorate-lab-v1:a/1']"), "second");
}

#[test]
fn work_that_is_saved_while_the_first_pass_commits_reaches_the_copy() {
    let page = script_only(
        "const { transaction } = IDBDatabase.prototype;
        IDBDatabase.prototype.transaction = function (...options) {
            IDBDatabase.prototype.transaction = transaction;
            const firstPass = transaction.apply(this, options);
            const save = () => quorateStorage.save('quorate-lab-v1:a/1', 'early');
            firstPass.addEventListener('complete', save);
            return firstPass;
        }",
    );
    wait_for_copy_of(&page, "early");
}

#[test]
fn persistence_is_requested_once_there_is_work_unless_the_browser_would_ask() {
    for (vendor, expected) in [("Google Inc.", 1), ("", 0)] {
        let page = script_only(&format!(
            "Object.defineProperty(navigator, 'vendor', {{ value: '{vendor}' }});
            window.requests = 0;
            navigator.storage.persist = async () => ++requests"
        ));
        assert_eq!(page.evaluate("quorateStorage.save('quorate', 'lang=en'); return requests"), 0);
        let work = "for (const code of 'ab') quorateStorage.save('quorate-draft-v1:1', code);
            return requests";
        assert_eq!(page.evaluate(work), expected);
    }
}

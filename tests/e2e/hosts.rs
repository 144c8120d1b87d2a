//! The page on servers that do not send all of it, or not as they should, and without a server.

use quorate_tests::repository;
use serde_json::json;
use static_server::Fault;

use crate::page::{Page, Visit, built};

/// Waits for what `boot.js` tells, in both languages.
fn told(page: &Page, english: &str, chinese: &str) {
    let said = page.wait(|| {
        let said = page.evaluate("return document.querySelector('[role=alert]')?.innerText ?? ''");
        said.as_str().is_some_and(|it| it.contains(english) && it.contains(chinese)).then_some(())
    });
    let all = || page.evaluate("return document.body.innerText");
    assert!(said.is_some(), "not told: {english:?} and {chinese:?}, but: {}", all());
}

const IS_WHOLE: &str = "return window.quorate !== undefined";

#[test]
fn a_server_that_does_not_know_wasm_serves_the_whole_page() {
    let page = Visit::to("").with_fault(Fault::UnknownType).open();
    page.wait_until("the whole page", IS_WHOLE);
    page.take_console(); // the first file comes with a warning
}

#[test]
fn a_page_from_before_an_update_is_loaded_again() {
    let page = Visit::to("").outdated().open();
    page.wait_until("the whole page", IS_WHOLE);
    page.take_console();
}

#[test]
fn a_page_is_loaded_again_only_once() {
    // Each time the server seems to have a newer page, whose second file is missing as well.
    let always_newer = "
        sessionStorage.loads = Number(sessionStorage.loads ?? 0) + 1;
        const fetched = fetch;
        globalThis.fetch = (what, ...how) =>
            what === '' ? Promise.resolve(new Response('newer')) : fetched(what, ...how);";
    let visit = Visit::to("").with_fault(Fault::Missing("_lab.wasm"));
    let page = visit.with_script(always_newer).open();
    told(&page, "missing on the server", "服务器上缺少");
    assert_eq!(page.evaluate("return sessionStorage.loads"), "2");
    page.wait_until("the picture", "return document.querySelector('.stage svg') !== null");
    page.take_console();
}

#[test]
fn work_is_done_in_the_page_if_no_worker_can_start() {
    let visit = Visit::to("#/experiment/raft-election").with_fault(Fault::Missing("worker.js"));
    let page = visit.open();
    page.find("button", "Start").click();
    page.wait_until("a word", "return document.body.innerText.includes('No background thread')");
    page.wait_until("trials", "return /[1-9]\\d* of \\d+ trials/.test(document.body.innerText)");
    page.take_console();
}

#[test]
fn a_page_that_was_opened_from_a_folder_says_what_to_do() {
    let page = Visit::to("").open();
    page.go(&format!("file://{}", built().join("index.html").display()));
    told(&page, "opened from a folder", "从文件夹直接打开");
    page.take_console();
}

#[test]
fn a_page_that_was_visited_before_opens_without_a_connection() {
    let page = Visit::to("#/lab?s=1~zab~n3~s7").keeping_files().open();
    let is_kept = "return navigator.serviceWorker.ready.then(({ active }) => active !== null)";
    page.wait_until("the files in the browser", is_kept);
    page.disconnect();
    page.reload();
    page.wait_until("the whole page", IS_WHOLE);
    page.find_beginning("heading", "ZAB");
    // A run that needs a file nobody has asked for yet, and a worker.
    let experiment = page.url().replace("#/lab?s=1~zab~n3~s7", "#/experiment/raft-election");
    page.go(&experiment);
    page.find("button", "Start").click();
    page.wait_until("trials", "return /[1-9]\\d* of \\d+ trials/.test(document.body.innerText)");
}

#[test]
fn an_update_leaves_the_kept_page_of_the_build_before_whole() {
    // The worker's script runs in the page, once for each build, with a server of the test's own.
    let script = "const install = (build, served) => new Promise((done) => {
            const listeners = {};
            const files = ['./', `./web-${build}.js`];
            const fetch = async (name) => {
                if (name.mode === 'navigate') throw new TypeError('no connection');
                return new Response(`web-${served}.js`);
            };
            const scope = new URL('.', location).href;
            const open = () => new Promise((respondWith) =>
                listeners.fetch({ request: { url: scope, mode: 'navigate' }, respondWith }));
            worker(files, { scope }, fetch, (type, listener) => listeners[type] = listener);
            listeners.install({ waitUntil: (work) => done(work.then(() => open, () => null)) });
        });
        return (async () => {
            const before = await install('aaaaaaaa', 'aaaaaaaa');
            const after = await install('bbbbbbbb', 'bbbbbbbb');
            const mixed = await install('cccccccc', 'dddddddd');
            return [await (await before()).text(), await (await after()).text(), mixed];
        })()";
    let source =
        include_str!("../../web/static/service-worker.js").replace("const FILES = [];", "");
    let worker =
        format!("const worker = (FILES, registration, fetch, addEventListener) => {{{source}}};");
    let kept = Visit::to("#/gallery").open().evaluate(&(worker + script));
    assert_eq!(kept, json!(["web-aaaaaaaa.js", "web-bbbbbbbb.js", null]));
}

#[test]
fn the_portable_page_plays_from_a_folder() {
    let page = Visit::to("#/gallery").open();
    page.find("button", "Help");
    page.disconnect();
    let file = repository().join("target/quorate.html");
    page.go(&format!("file://{}#/lab?s=1.zab.n3~500.end", file.display()));
    page.find("button", "Play").click();
    page.wait_for("time to run", |state| state["time"].as_f64() > Some(500.0));
    page.find("link", "Examples").click();
    page.find("searchbox", "Search the examples");
}

//! Tests that the production site loads translations on demand.

use serde_json::json;

use crate::loading::delay_fetch;
use crate::page::{Page, PageBuilder, target};

const RUN: &str = "#/lab?s=1.raft~500.end";
const CATALOGS: &str = r"performance.getEntriesByType('resource')
    .flatMap(({ name }) => name.match(/_(\w+)\.zh-CN\.wasm$/)?.[1] ?? []).sort()";
const BLOCK_CATALOGS: &str = "const realFetch = fetch;
    globalThis.isBlocked = true;
    globalThis.fetch = async (url, ...options) => isBlocked && String(url).includes('.zh-CN.')
        ? new Response('<!doctype html>') : realFetch(url, ...options);";

fn assert_is_chinese(page: &Page) {
    page.find("button", "English");
    page.find("button", "播放");
    page.wait_until("the protocol's text", "return document.body.textContent.includes('任期 1')");
}

#[test]
fn a_language_is_fetched_on_switching_and_keeps_the_run() {
    let page = PageBuilder::new(RUN).open();
    let before = page.state();
    assert_eq!(page.evaluate(&format!("return {CATALOGS}")), json!([]));
    page.find("button", "中文").click();
    assert_is_chinese(&page);
    assert_eq!(page.state(), before);
}

#[test]
fn catalogs_download_in_parallel_with_the_main_module() {
    let page = PageBuilder::new(RUN).chinese().with_script(&delay_fetch("_bg.wasm")).open();
    page.wait_until("two catalogs", &format!("return {CATALOGS}.join() === 'main,raft'"));
}

#[test]
fn a_slow_catalog_does_not_show_english_first() {
    for chunk in ["main", "raft", "simulator"] {
        let delay = delay_fetch(&format!("_{chunk}.zh-CN.wasm"));
        let page = PageBuilder::new(RUN).chinese().with_script(&delay).open();
        page.wait_until("the main module", "return requested.includes('simulator')");
        page.outwait_timers(500);
        let text = page.evaluate("return document.body.innerText").to_string();
        assert!(!["Loading", "leader", "Help"].iter().any(|it| text.contains(it)), "{text}");
        page.evaluate("release()");
        assert_is_chinese(&page);
    }
}

#[test]
fn a_failed_catalog_is_reported_and_retried() {
    for language in ["en", "zh"] {
        let builder = PageBuilder::new(&format!("?lang={language}{RUN}"));
        let page = builder.with_script(BLOCK_CATALOGS).open();
        if language == "en" {
            page.state();
            page.find("button", "中文").click();
        }
        page.select(".notices.is-fatal");
        assert_eq!(page.has("button", "Play"), language == "en");
        page.evaluate("isBlocked = false");
        assert_is_chinese(&page);
        page.wait_until("the notice to close", "return !document.querySelector('.is-fatal')");
    }
}

#[test]
fn the_language_can_be_switched_without_a_server() {
    let page = PageBuilder::new(RUN).with_service_worker().open();
    page.wait_until_cached();
    page.stop_server();
    page.reload();
    page.find("button", "中文").click();
    assert_is_chinese(&page);

    page.navigate(&format!("file://{}?lang=en{RUN}", target("dist/quorate.html").display()));
    page.find("button", "中文").click();
    assert_is_chinese(&page);
}

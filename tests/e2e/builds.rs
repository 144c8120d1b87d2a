//! Tests for the distributed files: the zip archive, the single-file build and `embed.js`.

use std::fs::{self, File};

use crate::editor::paste;
use crate::font::wait_for_font;
use crate::guided_labs::solution;
use crate::page::{Key, Page, PageBuilder, dist_dir, target};

const LESSON: &str = "#/lab?preset=raft/partition&stop=1";

/// Advances [`LESSON`] from its first step to its second.
fn advance_lesson(page: &Page) {
    let first_title = page.select("#story-title").text();
    page.state();
    page.key(Key::PageDown);
    let has_advanced = || (page.select("#story-title").text() != first_title).then_some(());
    assert!(page.wait(has_advanced).is_some(), "the lesson is still at step {first_title:?}");
}

fn assert_has_license_notices(text: &str) {
    for expected in ["Permission is hereby granted", "Apache License", "\nyew v", "\nAce v"] {
        assert!(text.contains(expected), "the license notices lack {expected:?}");
    }
}

#[test]
fn the_zip_plays_a_lesson_offline_under_a_sub_path() {
    let directory = target("e2e/unzipped");
    let _ = fs::remove_dir_all(&directory);
    let zip = File::open(target("dist/quorate-site.zip")).expect("run `cargo xtask dist` first");
    zip::ZipArchive::new(zip)
        .and_then(|mut zip| zip.extract(&directory))
        .expect("failed to extract the zip");

    assert!(directory.join("quorate/images/simulator.png").is_file());

    let page =
        PageBuilder::new(LESSON).with_site(directory.join("quorate")).with_service_worker().open();
    page.wait_until_cached();
    page.stop_server();
    page.reload();
    advance_lesson(&page);
    wait_for_font(&page);
    page.evaluate("location = document.querySelector('link[rel=license]').href");
    page.wait_until("the license notices", "return location.pathname.endsWith('/licenses.txt')");
    assert_has_license_notices(&page.select("pre").text());
    page.take_console(); // the browser logs a missing favicon
}

#[test]
fn the_single_file_plays_a_lesson_and_tests_a_lab_from_a_folder() {
    let page = PageBuilder::new("#/gallery").open();
    // The Help dialog is in the chunk that loads last, so no downloads are pending once the dialog
    // opens.
    page.find("button", "Help").click();
    page.find("dialog", "Help");
    page.stop_server();
    page.navigate(&format!("file://{}{LESSON}", target("dist/quorate.html").display()));
    advance_lesson(&page);
    wait_for_font(&page);
    page.evaluate("location.hash = '#/gallery/manual/exploring'");
    assert!(page.select(".manual:not(:has(img))").text().contains("The simulator, with"));
    page.evaluate("location.hash = '#/gallery/protocol/totem'");
    page.select(".markdown p");
    page.evaluate("location.hash = '#/experiment/bully'");
    page.select(".chart .curves");
    page.evaluate("location.hash = '#/editor/labs/broadcast/1'");
    paste(&page, &solution("broadcast/1"));
    page.find("button", "Test").click();
    page.find("link", "Next step");
    page.find("button", "Menu").click();
    page.find("link", "Search").click();
    page.find_by_prefix("searchbox", "Search lessons").press("merkle");
    page.select(".result-list a");
    page.find("link", "Quorate").click();
    page.find("button", "Open this run in the simulator");
    page.evaluate("location = document.querySelector('footer [rel=license]').href");
    page.wait_until("the license notices", "return location.protocol === 'blob:'");
    assert_has_license_notices(&page.select("pre").text());
}

#[test]
fn the_single_file_omits_the_images() {
    let html = fs::read_to_string(target("dist/quorate.html")).expect("run `cargo xtask dist`");
    assert!(!html.contains("simulator.png"));
}

#[test]
fn the_embed_script_is_small() {
    let script = fs::metadata(dist_dir().join("embed.js")).expect("embed.js should exist");
    assert!(script.len() <= 6_000);
}

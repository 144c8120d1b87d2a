//! Pictures for the README, the manual, link previews and visual review.

use std::fs;

use quorate_tests::repository;
use serde_json::json;

use crate::assignments::add_course_files;
use crate::downloads::LESSON;
use crate::editor::paste;
use crate::figures::open_picture_tab;
use crate::guided_labs::{ONE_CORE, solution, test_and_replay_first_failure};
use crate::page::{Page, PageBuilder};
use crate::sharing::{CAPTURE_DOWNLOADS, download};
use crate::simulator::{FIVE_NODES, PANELS, run_fragment};

/// A run with two leaders, one on each side of a network partition. One leader is committing an
/// entry.
const PARTITION: &str = "#/lab?s=1.raft.n5.c2.x1.w0~100.fire.B.election~400.cut.AB-CDE\
    ~450.fire.C.election~600.X.B.S3~700.Y.C.S8~727.end";

/// The question of the README and of `docs/deployments.md`.
const QUESTION: &str = "#/compare/leader-placement";
/// A bar of that question's picture, once all seeds have run.
const ANSWER: &str = ".compare-picture:not([data-pending]) .curve-bar";

/// A lesson and a step of each family, in the rows of the README's picture.
const FAMILIES: [&[(&str, &str, u32)]; 2] = [
    &[("Raft", "raft/partition", 4), ("Paxos", "basic-paxos/recovery", 3)],
    &[("ZAB", "zab/broadcast", 2), ("Gossip", "rumor/sixty-four", 2), ("Totem", "totem/repeat", 2)],
];

/// Arranges rows of titled SVG documents, and returns the bytes of a PNG. The pictures of a row
/// have one height, and fill its width.
const CONTACT_SHEET: &str = "return (async () => {
    const [width, gap, titleHeight] = [1800, 24, 60];
    const canvas = new OffscreenCanvas(width, width);
    const context = canvas.getContext('2d');
    context.fillStyle = 'white';
    context.fillRect(0, 0, width, width);
    context.fillStyle = 'black';
    context.font = `600 36px ${getComputedStyle(document.body).fontFamily}`;
    let top = 0;
    for (const row of arguments[0]) {
        const images = await Promise.all(row.map(async ([, svg]) => {
            const image = new Image();
            image.src = 'data:image/svg+xml,' + encodeURIComponent(svg);
            await image.decode();
            return image;
        }));
        const ratios = images.map((it) => it.width / it.height);
        const height = (width - gap * (row.length + 1)) / ratios.reduce((a, b) => a + b);
        let left = gap;
        if (row[0][0]) top += titleHeight;
        images.forEach((image, index) => {
            context.fillText(row[index][0], left, top - 14);
            context.drawImage(image, left, top, height * ratios[index], height);
            left += height * ratios[index] + gap;
        });
        top += height + gap;
    }
    const sheet = new OffscreenCanvas(width, Math.ceil(top));
    sheet.getContext('2d').drawImage(canvas, 0, 0);
    return [...new Uint8Array(await (await sheet.convertToBlob()).arrayBuffer())];
})()";

/// Exports the README's stills, as a user would. Run it with `cargo xtask readme-picture`.
#[test]
#[ignore = "overwrites a tracked file"]
fn generator_readme_families() {
    let export = |&(title, lesson, step): &(&'static str, &str, u32)| {
        let page = open_picture_tab(&format!("#/lab?preset={lesson}&stop={step}"));
        page.select(".story-picture .mark-badge");
        (title, download(&page, "Save SVG").1)
    };
    let rows = FAMILIES.map(|row| row.iter().map(export).collect::<Vec<_>>());
    save_contact_sheet(json!(rows), ".github/families.png");
}

/// Exports the README's question, as a user would. Run it with `cargo xtask readme-picture`.
#[test]
#[ignore = "overwrites a tracked file"]
fn generator_readme_comparison() {
    let page = PageBuilder::new(QUESTION).with_script(CAPTURE_DOWNLOADS).open();
    page.select(ANSWER);
    page.find("button", "Share").click();
    let rows = json!([[["", download(&page, "Save SVG").1]]]);
    save_contact_sheet(rows, ".github/compare.png");
}

/// Saves the rows of a [`CONTACT_SHEET`] at a path in the repository.
fn save_contact_sheet(rows: serde_json::Value, path: &str) {
    let bytes = PageBuilder::new(PARTITION).open().evaluate_with(CONTACT_SHEET, vec![rows]);
    let png: Vec<u8> = serde_json::from_value(bytes).expect("an array of bytes");
    fs::write(repository().join(path), png).expect("failed to write the picture");
}

/// Regenerates the screenshot for link previews. Run it with `cargo xtask readme-picture`.
#[test]
#[ignore = "overwrites a tracked file"]
fn generator_readme_picture() {
    let page = PageBuilder::new(PARTITION).size(1280, 800).open();
    // Wait for the side panel, which loads last, and for the loading bar to disappear.
    page.select("html:not([data-loading]) .protocol-view svg");
    let screenshot = page.screenshot("readme");
    fs::copy(screenshot, repository().join(".github/picture.png"))
        .expect("failed to copy the screenshot");
}

/// The parts of the simulator, in the order of the list in `docs/exploring.md`. Each has a
/// selector, and the position of its number in percent of its width and height.
const SIMULATOR_PARTS: [(&str, u32, u32); 6] = [
    (".topbar", 40, 50),
    (".stage-tools", 84, 50),
    (".stage", 6, 82),
    (".narration", 82, 18),
    (".transport", 64, 30),
    (".side", 92, 3),
];

/// Numbers the parts. Unlike words, numbers also serve the translated pages.
const NUMBER_PARTS: &str = "arguments[0].forEach(([selector, x, y], index) => {
    const { left, top, width, height } = document.querySelector(selector).getBoundingClientRect();
    const badge = document.body.appendChild(document.createElement('div'));
    badge.textContent = index + 1;
    badge.style.cssText = `position: fixed; z-index: 99; translate: -50% -50%;
        left: ${left + width * x / 100}px; top: ${top + height * y / 100}px;
        width: 36px; font: 600 22px/36px var(--font); text-align: center; border-radius: 50%;
        color: var(--on-mark); background: var(--mark); outline: 2px solid`;
})";

/// A course page with the iframe from `docs/embedding.md`.
const COURSE_PAGE: &str = "<!doctype html><link rel=icon href=data:,>
    <body style='width: 960px; margin: 40px auto; font: 20px/1.5 serif'>
    <h1>Lecture 7: Network partitions</h1>
    <p>A leader that is cut off does not know that it has been replaced. Step through this run,
    and watch which side can commit a write.</p>
    <iframe width=100% height=480 style='border: 1px solid silver'
        src='/any/path/quorate/?embed=1#/lab?preset=raft/partition&stop=3'></iframe>";

/// A window of the size that the manual reserves for each image.
fn manual_window(target: &str) -> PageBuilder {
    PageBuilder::new(target).size(1200, 750).reduced_motion()
}

fn save_for_manual(page: &Page, name: &str) {
    page.select("html:not([data-loading]) body");
    page.evaluate("document.activeElement.blur(); return document.fonts.ready.then(() => {})");
    page.flush_layout();
    fs::copy(page.screenshot(name), repository().join(format!("docs/images/{name}.png")))
        .expect("failed to copy the screenshot");
}

#[test]
#[ignore = "overwrites a tracked file"]
fn generator_readme_manual_simulator() {
    let page = manual_window(PARTITION).open();
    page.select("html:not([data-loading]) .protocol-view svg");
    page.wait_until_settled();
    page.evaluate_with(NUMBER_PARTS, vec![json!(SIMULATOR_PARTS)]);
    save_for_manual(&page, "simulator");
}

#[test]
#[ignore = "overwrites a tracked file"]
fn generator_readme_manual_deployments() {
    let page = manual_window(QUESTION).open();
    page.select(ANSWER);
    page.find("button", "Edit").click();
    page.find("combobox", "Vary");
    page.select(ANSWER);
    save_for_manual(&page, "deployments");
}

#[test]
#[ignore = "overwrites a tracked file"]
fn generator_readme_manual_presentation() {
    let page = manual_window("?ui=slide#/lab?preset=basic-paxos/recovery&stop=3").open();
    page.select(LESSON);
    page.wait_until_settled();
    save_for_manual(&page, "presentation");
}

#[test]
#[ignore = "overwrites a tracked file"]
fn generator_readme_manual_lab_failure() {
    let page = manual_window("#/editor/labs/raft/2").with_script(ONE_CORE).open();
    paste(&page, &solution("raft/2").replace("this.disk.voted_for", "this.voted_for"));
    test_and_replay_first_failure(&page);
    page.select(".ace_gutter-cell.is-failed");
    save_for_manual(&page, "lab-failure");
}

#[test]
#[ignore = "overwrites a tracked file"]
fn generator_readme_manual_gradebook() {
    let page = manual_window("#/assignment/grade").open();
    add_course_files(&page, &["hw.toml", "roster.csv", "submissions.zip", "mistyped.txt"]);
    page.find("heading", "Needs review: 2");
    page.evaluate("scrollTo(0, document.documentElement.scrollHeight)");
    save_for_manual(&page, "gradebook");
}

#[test]
#[ignore = "overwrites a tracked file"]
fn generator_readme_manual_embed() {
    let page = manual_window("/course.html").with_page("/course.html", COURSE_PAGE).open();
    page.enter_frame(0);
    page.select(LESSON);
    page.wait_until_settled();
    save_for_manual(&page, "embed");
}

/// Saves screenshots of the main pages to `target/e2e/`, in each theme, language and size.
#[test]
#[ignore = "for manual review; run by name"]
fn generator_screenshot_pages() {
    let violation =
        fs::read_to_string(repository().join("crates/protocols/raft/src/bugs/r1.script"));
    let violation = run_fragment(&violation.expect("failed to read the bug script"));
    let (five_nodes, partition) =
        (run_fragment(FIVE_NODES), "#/lab?preset=raft/partition".to_owned());
    let views =
        [("front", String::new()), ("gallery", "#/gallery".to_owned()), ("lab", five_nodes)];
    let views = views.into_iter().chain([("cut", partition), ("broken", violation)]);
    for (view, target) in views {
        for (size, width, height) in [("laptop", 1280, 800), ("phone", 360, 740)] {
            for (variant, chinese, dark) in [("light", false, false), ("dark-zh", true, true)] {
                let builder = PageBuilder::new(&target).size(width, height).reduced_motion();
                let builder = if chinese { builder.chinese() } else { builder };
                let page = if dark { builder.dark() } else { builder }.open();
                page.select("h1");
                page.pause(std::time::Duration::from_millis(400));
                page.screenshot(&format!("{view}-{size}-{variant}"));
            }
        }
    }
}

/// Saves screenshots of the panels and dialogs at laptop and phone sizes.
#[test]
#[ignore = "for manual review; run by name"]
fn generator_screenshot_panels() {
    for (size, width, height) in [("laptop", 1280, 800), ("phone", 360, 740)] {
        let page = PageBuilder::new(&run_fragment(FIVE_NODES)).size(width, height).open();
        page.find_by_prefix("button", "Node B,").click();
        page.press("\u{e00c}"); // Close the node's menu, which covers the tabs on a phone.
        for tab in PANELS {
            page.tab(tab);
            page.screenshot(&format!("panel-{}-{size}", tab.to_lowercase()));
        }
        if page.has("button", "Hide details") {
            page.find("button", "Hide details").click();
        }
        page.open_menu("D");
        page.screenshot(&format!("menu-{size}"));
        page.press("\u{e00c}");
        page.find("button", "Custom request").click();
        page.find("dialog", "Send a request");
        page.screenshot(&format!("request-{size}"));
        page.press("\u{e00c}");
        page.find("button", "Share").click();
        page.find("dialog", "Share");
        page.screenshot(&format!("share-{size}"));
    }
}

//! Pictures for the README, for link previews and for manual review.

use std::fs;

use quorate_tests::repository;
use serde_json::json;

use crate::figures::open_picture_tab;
use crate::page::PageBuilder;
use crate::sharing::download;
use crate::simulator::{FIVE_NODES, PANELS, run_fragment};

/// A run with two leaders, one on each side of a network partition. One leader is committing an
/// entry.
const PARTITION: &str = "#/lab?s=1.raft.n5.c2.x1.w0~100.fire.B.election~400.cut.AB-CDE\
    ~450.fire.C.election~600.X.B.S3~700.Y.C.S8~727.end";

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
        top += titleHeight;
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
    let bytes = PageBuilder::new(PARTITION).open().evaluate_with(CONTACT_SHEET, vec![json!(rows)]);
    let png: Vec<u8> = serde_json::from_value(bytes).expect("an array of bytes");
    fs::write(repository().join(".github/families.png"), png).expect("failed to write the picture");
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
        page.find("button", "Request").click();
        page.find("dialog", "Send a request");
        page.screenshot(&format!("request-{size}"));
        page.press("\u{e00c}");
        page.find("button", "Share").click();
        page.find("dialog", "Share");
        page.screenshot(&format!("share-{size}"));
    }
}

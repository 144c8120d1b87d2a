//! Pictures for the README, for link previews and for manual review.

use std::fs;

use quorate_tests::repository;

use crate::figures::{open_picture_tab, save_gif};
use crate::page::PageBuilder;
use crate::simulator::{FIVE_NODES, PANELS, run_fragment};

/// A run with two leaders, one on each side of a network partition. One leader is committing an
/// entry.
const PARTITION: &str = "#/lab?s=1.raft.n5.c2.x1.w0~100.fire.B.election~400.cut.AB-CDE\
    ~450.fire.C.election~600.X.B.S3~700.Y.C.S8~727.end";

/// A run that opens just before its leader crashes.
const FAILOVER: &str =
    "#/lab?s=1.raft.n5.c1.x1.w0~100.fire.A.election~400.X.A.S5~700.crash.A~690.end";

/// Exports the README's animation, as a user would. Run it with `cargo xtask readme-picture`.
#[test]
#[ignore = "overwrites a tracked file"]
fn generator_readme_animation() {
    let page = open_picture_tab(FAILOVER);
    page.select_option("Show", "Cluster view");
    page.find("button", "Animated").click();
    page.set_range([690, 5000]);
    save_gif(&page);
    let bytes =
        page.evaluate("return savedBlob.arrayBuffer().then((it) => [...new Uint8Array(it)])");
    let gif: Vec<u8> = serde_json::from_value(bytes).expect("an array of bytes");
    fs::write(repository().join(".github/demo.gif"), gif).expect("failed to write the animation");
}

/// Regenerates the screenshot for link previews. Run it with `cargo xtask readme-picture`.
#[test]
#[ignore = "overwrites a tracked file"]
fn generator_readme_picture() {
    let page = PageBuilder::new(PARTITION).size(1280, 800).open();
    page.select(".protocol-view svg"); // Wait for the side panel, which loads last.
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
        page.find_by_prefix("image", "Node B,").click();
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

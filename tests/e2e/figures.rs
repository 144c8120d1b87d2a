//! Tests for the export of lessons and runs as stills and GIFs.

use serde_json::{Value, json};

use crate::page::{Page, PageBuilder};
use crate::sharing::{CAPTURE_DOWNLOADS, copied_text, download};

pub(crate) fn open_picture_tab(fragment: &str) -> Page {
    let page = PageBuilder::new(fragment).with_script(CAPTURE_DOWNLOADS).open();
    page.share("Picture");
    page
}

/// Saves a GIF in `savedBlob`. The export may take any time while it makes progress.
fn save_gif(page: &Page) {
    page.find("button", "Save GIF").click();
    let script = "return files[0] ? null : document.querySelector('dialog progress')?.value ?? 0";
    let progress = || page.evaluate(script).as_f64();
    while let Some(previous) = progress() {
        page.wait(|| (progress() != Some(previous)).then_some(())).expect("the export has stalled");
    }
}

/// Decodes the saved image with the browser's own decoder. For its first two frames and its last,
/// returns the width, whether the frame is a pause, and whether it has the highlight color.
fn decode(page: &Page) -> Value {
    page.evaluate(
        "return (async () => {
            const data = await savedBlob.arrayBuffer();
            const decoder = new ImageDecoder({ data, type: savedBlob.type });
            await decoder.tracks.ready;
            const frames = [];
            const last = decoder.tracks.selectedTrack.frameCount - 1;
            for (const frameIndex of last ? [0, 1, last] : [0]) {
                const { image } = await decoder.decode({ frameIndex });
                const size = [image.displayWidth, image.displayHeight];
                const context = new OffscreenCanvas(...size).getContext('2d');
                context.drawImage(image, 0, 0);
                const pixels = new Uint32Array(context.getImageData(0, 0, ...size).data.buffer);
                frames.push([size[0], image.duration > 1e6, pixels.includes(0xff4dd8ff)]);
                image.close();
            }
            return frames;
        })()",
    )
}

/// The sizes differ, so this compares what is drawn and not where. The export may omit a panel, but
/// none of the numbered marks.
#[test]
fn an_exported_step_has_the_shapes_and_the_text_on_screen() {
    let describe = "const file = new DOMParser().parseFromString(arguments[0], 'image/svg+xml');
        const isExported = (panel) =>
            !panel || file.querySelector(`[data-element='${panel.dataset.element}']`);
        const shapes = (root) => [...root.querySelectorAll(
            '[data-element], .mark-badge, .node, .client, .message, .partition-line')]
            .filter((it) => !it.closest('.figure-caption, [hidden]'))
            .filter((it) => it.matches('.mark-badge') || isExported(it.closest('.fig-panel')))
            .map((it) => [it.tagName, it.classList, it.dataset.element, it.ariaLabel].join())
            .sort();
        const text = (root, selector) => [...root.querySelectorAll(selector)]
            .map((it) => it.textContent).join('').replace(/\\s/g, '');
        return [
            [shapes(file), text(file, '.figure-caption .fig-text')],
            [shapes(document.querySelector('.story-picture')),
                text(document, '#story-title, .story-text')]]";
    for lesson in ["raft/partition", "basic-paxos/simple"] {
        let page = open_picture_tab(&format!("#/lab?preset={lesson}&stop=3"));
        page.select(".story-picture .mark-badge");
        let (name, svg) = download(&page, "Save SVG");
        assert!(svg.contains("data:font/woff2") && !svg.contains("var("), "{svg}");
        // The parser inherits the page's Content Security Policy, which reports a style element.
        let inert = svg.replace("<style", "<desc").replace("</style", "</desc");
        let pictures = page.evaluate_with(describe, vec![json!(inert)]);
        assert_eq!(pictures[0], pictures[1], "{lesson}");
        let markdown = copied_text(&page, "Copy Markdown");
        assert!(markdown.ends_with(&format!("]({name})]({})", page.url())), "{markdown}");
    }
}

#[test]
fn a_picture_is_copied_or_else_saved() {
    let page = open_picture_tab("#/lab?preset=raft/election&stop=1");
    page.evaluate(
        "navigator.clipboard.write = async ([it]) =>
            window.savedBlob = await it.getType('image/png')",
    );
    page.find("button", "Copy picture").click();
    page.wait_for_text("Copied.");
    assert_eq!(decode(&page)[0], json!([1400, false, true]));
    page.evaluate("navigator.clipboard.write = () => Promise.reject()");
    assert_eq!(download(&page, "Copy picture").0, "raft-election-step-1.png");
    page.wait_for_text("saved as a file");
}

#[test]
fn run_exports_without_moving_playback() {
    let page = open_picture_tab("#/lab?s=1.raft.n3.x7.w0~1000.crash.ABC~990.end&speed=guided-2");
    let before = page.state();
    page.find("button", "Animated").click();
    page.set_range([995, 1005]);
    save_gif(&page);
    assert_eq!(
        decode(&page),
        json!([[1400, false, false], [1400, false, false], [1400, true, false]])
    );
    assert_eq!(page.evaluate("return files[0].name"), "raft-995-1005ms.gif");
    let kilobytes = page.evaluate("return Math.ceil(savedBlob.size / 1000)");
    page.wait_for_text(&format!("Saved {kilobytes} kB"));
    assert!(copied_text(&page, "Copy Markdown").contains("/?start=995#/lab?s="));
    assert_eq!(page.state(), before);
}

#[test]
fn step_exports_its_motion_and_highlights_after_a_canceled_export() {
    let page = open_picture_tab("#/lab?preset=raft/election&stop=1");
    page.find("button", "Animated").click();
    page.set_range([1, 4]);
    // The page presses the button as it appears, because the export might outrun the test.
    page.evaluate(
        "new MutationObserver((_, observer) => {
            const buttons = [...document.querySelectorAll('dialog button')];
            const cancel = buttons.find((button) => button.textContent === 'Cancel export');
            if (!cancel) return;
            observer.disconnect();
            cancel.click();
            window.hasCanceled = true;
        }).observe(document, { subtree: true, childList: true, characterData: true })",
    );
    page.find("button", "Save GIF").click();
    page.wait_until("the cancellation", "return window.hasCanceled");
    page.wait_until_gone("button", "Cancel export");
    page.set_range([1, 1]);
    save_gif(&page);
    assert_eq!(
        decode(&page),
        json!([[1400, false, true], [1400, false, false], [1400, true, true]])
    );
    assert_eq!(page.evaluate("return files[0].name"), "raft-election-steps-1-1.gif");
}

#[test]
fn long_lesson_is_rejected() {
    let steps: Vec<_> = (1..=40).map(|second| format!("{second}000.say.Look")).collect();
    let page = open_picture_tab(&format!("#/lab?s=1.raft.n3~{}&stop=1", steps.join("~")));
    page.find("button", "Animated").click();
    page.set_range([1, 40]);
    page.wait_for_text("at most 180 seconds");
}

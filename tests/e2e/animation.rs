//! Tests for the export of lessons and runs as animated GIFs.

use serde_json::json;

use crate::page::{Page, PageBuilder};

/// Decodes each GIF with the browser's own decoder. A frame is described by its duration and by
/// whether the picture and the caption contain the highlight color.
const DECODE_DOWNLOADS: &str = "
    window.gifs = [];
    HTMLAnchorElement.prototype.click = function () { window.fileName = this.download };
    const createUrl = URL.createObjectURL;
    async function decode(blob) {
        const decoder = new ImageDecoder({ data: await blob.arrayBuffer(), type: blob.type });
        await decoder.tracks.ready;
        const canvas = new OffscreenCanvas(1280, 720);
        const context = canvas.getContext('2d', { willReadFrequently: true });
        const isMarked = (top, height) => new Uint32Array(
            context.getImageData(0, top, 1280, height).data.buffer).includes(0xff4dd8ff);
        const frames = [];
        for (const frameIndex of [0, decoder.tracks.selectedTrack.frameCount - 1]) {
            const { image } = await decoder.decode({ frameIndex });
            context.drawImage(image, 0, 0);
            frames.push([image.duration > 1e6, isMarked(0, 580), isMarked(580, 140)]);
            image.close();
        }
        window.gifs.push(frames);
    }
    URL.createObjectURL = (blob) => {
        if (blob.type === 'image/gif') decode(blob);
        return createUrl(blob);
    };";

fn open_share_dialog(fragment: &str) -> Page {
    let page = PageBuilder::new(fragment).with_script(DECODE_DOWNLOADS).open();
    page.find("button", "Share").click();
    page
}

/// The export may take any time while it makes progress.
fn wait_for_export(page: &Page) {
    let script = "return gifs[0] ? null : document.querySelector('dialog progress')?.value ?? 0";
    let progress = || page.evaluate(script).as_f64();
    while let Some(previous) = progress() {
        page.wait(|| (progress() != Some(previous)).then_some(())).expect("the export has stalled");
    }
}

#[test]
fn run_exports_without_moving_playback() {
    let page = open_share_dialog("#/lab?s=1.raft.n3.x7.w0~1000.crash.ABC~990.end&speed=guided-2");
    let before = page.state();
    page.find("button", "From here on (GIF)").click();
    wait_for_export(&page);
    let gifs = page.evaluate("return window.gifs");
    assert_eq!(gifs, json!([[[false, false, false], [true, false, false]]]));
    assert_eq!(page.evaluate("return window.fileName"), "raft.run.gif");
    assert_eq!(page.state(), before);
}

#[test]
fn step_exports_its_motion_and_highlights_after_a_canceled_export() {
    let page = open_share_dialog("#/lab?preset=raft/election&stop=1");
    page.find("button", "Whole lesson (GIF)").click();
    page.select("progress[aria-label='Export progress']");
    page.find("button", "Cancel export").click();
    page.find("button", "Whole lesson (GIF)");
    page.find("button", "This step (GIF)").click();
    wait_for_export(&page);
    let gifs = page.evaluate("return window.gifs");
    assert_eq!(gifs, json!([[[false, false, false], [true, true, true]]]));
    assert_eq!(page.evaluate("return window.fileName"), "raft.step-1.gif");
}

#[test]
fn long_lesson_is_rejected() {
    let steps: Vec<_> = (1..=40).map(|second| format!("{second}000.say.Look")).collect();
    let page = open_share_dialog(&format!("#/lab?s=1.raft.n3~{}&stop=1", steps.join("~")));
    page.find("button", "Whole lesson (GIF)").click();
    let error = page.select("dialog .is-error").property("textContent").unwrap_or_default();
    assert!(error.contains("at most 180 seconds"), "{error}");
}

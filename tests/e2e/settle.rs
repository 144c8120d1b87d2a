//! Waits for rendering that the app has scheduled but not finished.
//!
//! After 16 ms of work, Yew yields to the browser and resumes from a zero-delay timer. On a slow
//! machine, new text can therefore be visible before the effects that register key handlers, move
//! the focus and save data have run. Portals and long seeks use such timers too. Diagrams take two
//! more frames, because they measure their elements before they draw.

use crate::page::{Page, PageBuilder};

/// Defines `settleApp`, which returns true once a number of frames has passed with no zero-delay
/// timer pending. A page that is playing or searching may never be idle, so the rounds are limited.
pub(crate) const TRACK_TIMERS: &str = "{
    const schedule = setTimeout.bind(window);
    const requestFrame = requestAnimationFrame.bind(window);
    let count = 0;
    window.setTimeout = (work, delay, ...rest) => {
        if (!delay) count += 1;
        return schedule(work, delay, ...rest);
    };
    window.settleApp = async (frames) => {
        for (let round = 0; round < 20; round++) {
            const before = count;
            for (let frame = 0; frame < frames; frame++) await new Promise(requestFrame);
            // Browsers delay nested timers by 4 ms, so this one fires after all pending ones.
            await new Promise((resolve) => schedule(resolve, 5));
            if (count === before) return true;
        }
        return false;
    };
}";

impl Page {
    /// Lets pending renders and effects run.
    pub(crate) fn flush_effects(&self) {
        self.evaluate("return window.settleApp?.(0)");
    }

    /// Like [`Page::flush_effects`], but also lets views adapt to the sizes of their elements.
    pub(crate) fn flush_layout(&self) {
        self.evaluate("return window.settleApp?.(2)");
    }

    /// Waits until a paused run has finished seeking, and its panels and diagrams are in place.
    pub(crate) fn wait_until_settled(&self) {
        // The scripting API is in the same chunk as the diagrams, which load after the panels.
        self.wait_until("the run to settle", "return 'quorate' in window && settleApp(2)");
    }
}

#[test]
fn keys_reach_a_handler_that_is_registered_after_yielding() {
    let html = "<!doctype html><link rel=icon href=data:,>";
    let page = PageBuilder::new("/slow.html").with_page("/slow.html", html).open();
    page.evaluate(
        "const work = (slices) => {
            for (const end = performance.now() + 20; performance.now() < end;);
            if (slices > 0) setTimeout(work, 0, slices - 1);
            else onkeydown = (event) => document.title = event.key;
        };
        work(15)",
    );
    page.press("k");
    assert_eq!(page.title(), "k");
}

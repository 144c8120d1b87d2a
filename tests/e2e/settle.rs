//! Waits for rendering that the app has scheduled but not finished.
//!
//! After 16 ms of work, Yew yields to the browser and resumes from a zero-delay timer. On a slow
//! machine, new text can therefore be visible before the effects that register key handlers, move
//! the focus and save data have run. Portals and long seeks use such timers too. Diagrams take two
//! more frames, because they measure their elements before they draw.

use crate::page::{Page, PageBuilder};

/// Defines `hasPendingTimers`, and `settleApp`, which resolves once a number of frames has passed
/// without a zero-delay timer. It never gives up, so the driver's script timeout fails the test.
pub(crate) const TRACK_TIMERS: &str = "{
    const schedule = setTimeout.bind(window);
    const cancel = clearTimeout.bind(window);
    const requestFrame = requestAnimationFrame.bind(window);
    const pending = new Set();
    let count = 0;
    window.setTimeout = (work, delay, ...rest) => {
        if (delay) return schedule(work, delay, ...rest);
        const id = schedule(() => (pending.delete(id), work(...rest)));
        pending.add(id);
        count += 1;
        return id;
    };
    window.clearTimeout = (id) => (pending.delete(id), cancel(id));
    window.hasPendingTimers = () => pending.size > 0;
    window.settleApp = async (frames) => {
        let before;
        do {
            before = count;
            for (let frame = 0; frame < frames; frame++) await new Promise(requestFrame);
            await new Promise((resolve) => schedule(resolve));
        } while (count !== before || pending.size > 0);
        return true;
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

    /// Waits until a run has finished seeking, and its panels and diagrams are in place.
    pub(crate) fn wait_until_settled(&self) {
        // The scripting API is in the same chunk as the diagrams, which load after the panels.
        self.poll_until("the run to settle", "return 'quorate' in window && settleApp(2)");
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

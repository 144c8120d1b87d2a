//! Lets a test decide when playback advances, so that it sees the same run on every machine.
//!
//! The app plays by the timestamps of its animation frames. Here, those stand still while a test
//! clicks and reads, and advance only while it waits for something that has not happened yet. A
//! click therefore never races the run, and a frame covers six times its usual share of the motion.
//!
//! Timers are real, and so are the frames in an iframe, which the test cannot always reach.

use serde_json::json;

use crate::page::{Page, PageBuilder};

/// Replaces the frames' timestamps, and defines `playFrames` and `playUnlessBusy`. It needs
/// [`crate::settle::TRACK_TIMERS`].
pub(crate) const VIRTUAL_CLOCK: &str = "if (window === top) {
    // The app treats a longer frame as one of this length.
    const FRAME_MS = 100;
    // Few enough that a test sees every sentence and every stop of a lesson.
    const FRAMES_PER_POLL = 4;
    const requestFrame = requestAnimationFrame.bind(window);
    let now = 0;
    let isAnimating = false;
    window.requestAnimationFrame = (work) => {
        isAnimating = true;
        return requestFrame(() => {
            isAnimating = false;
            work(now);
        });
    };
    window.playFrames = async (count, frameMs = FRAME_MS) => {
        for (let frame = 0; frame < count; frame++) {
            now += frameMs;
            await new Promise(requestFrame);
        }
    };
    // While the page downloads or renders, the test may be waiting for that. Playing meanwhile
    // would take the run further on a slow machine than on a fast one.
    window.playUnlessBusy = async () => {
        const isLoading = document.documentElement?.hasAttribute('data-loading');
        if (!isAnimating || isLoading || document.hidden || hasPendingTimers()) return false;
        await playFrames(FRAMES_PER_POLL);
        return true;
    };
}";

impl Page {
    /// Gives a playing run this many frames of 100 ms. Call it before you assert that a run stands
    /// still, because it would otherwise do so anyway.
    pub(crate) fn play_frames(&self, count: u32) {
        self.flush_effects();
        self.evaluate(&format!("return playFrames({count})"));
        self.flush_effects();
    }

    /// Plays a few frames between two attempts of a wait. Returns false if nothing was played.
    pub(crate) fn play_unless_busy(&self) -> bool {
        let play = self.client().execute("return window.playUnlessBusy?.()", Vec::new());
        // The script fails if the page navigates meanwhile, which may be what the test waits for.
        self.runtime().block_on(play).is_ok_and(|has_played| has_played == true)
    }

    /// Keeps the hint beside Undo from expiring, as it would after the app's `UNDO_HINT_MS`.
    pub(crate) fn keep_undo_hints(&self) {
        self.evaluate(
            "const schedule = setTimeout;
            window.setTimeout = (work, ms) => (ms === 8000 ? 0 : schedule(work, ms))",
        );
    }

    /// Returns after every timer of up to `ms` that the page has already set. Browsers fire timers
    /// in order, so this holds however slow the machine is.
    pub(crate) fn outwait_timers(&self, ms: u32) {
        let wait = "return new Promise((resolve) => setTimeout(resolve, arguments[0]))";
        self.evaluate_with(wait, vec![json!(ms)]);
    }
}

#[test]
fn a_run_advances_only_while_the_test_waits() {
    let page = PageBuilder::new("#/lab?s=1.raft.n3.w0~1000.end&speed=1&play=1").open();
    page.wait_until_settled();
    page.find("button", "Pause");
    let time = || page.state()["time"].as_f64().expect("the time is a number");

    let start = time();
    page.outwait_timers(200);
    assert_eq!(time(), start);

    page.play_frames(3);
    assert!((start + 1.0..=start + 300.0).contains(&time()), "from {start} to {}", time());
    page.wait_for("a later time", |state| state["time"].as_f64() > Some(start + 2_000.0));
}

//! Waits for a condition, by trying it again and again.

use std::time::{Duration, Instant};

use serde_json::json;

use crate::page::Page;

/// The timeout for each wait. It is long enough for a heavily loaded machine.
const TIMEOUT: Duration = Duration::from_secs(90);
/// The bounds of the pause between two attempts of a wait.
const PAUSE_MIN: Duration = Duration::from_millis(20);
const PAUSE_MAX: Duration = Duration::from_millis(400);

impl Page {
    /// Waits until the JavaScript function body `script` returns true. `description` appears in the
    /// timeout message.
    pub(crate) fn wait_until(&self, description: &str, script: &str) {
        let result = self.wait(|| (self.evaluate(script) == json!(true)).then_some(()));
        assert!(result.is_some(), "timed out waiting for {description}");
    }

    /// Like [`Page::wait_until`], but a playing run stands still.
    pub(crate) fn poll_until(&self, description: &str, script: &str) {
        let result = self.poll(|| (self.evaluate(script) == json!(true)).then_some(()));
        assert!(result.is_some(), "timed out waiting for {description}");
    }

    /// Repeats `attempt` until it returns a value, and lets a playing run advance in between.
    /// Returns `None` after the timeout.
    #[must_use = "a wait that gives up must fail its test"]
    pub(crate) fn wait<T>(&self, attempt: impl FnMut() -> Option<T>) -> Option<T> {
        repeat_until_timeout(attempt, |pause| {
            if !self.play_unless_busy() {
                self.pause(pause);
            }
        })
    }

    /// Like [`Page::wait`], but for something that needs no playback. A playing run stands still.
    #[must_use = "a wait that gives up must fail its test"]
    pub(crate) fn poll<T>(&self, attempt: impl FnMut() -> Option<T>) -> Option<T> {
        repeat_until_timeout(attempt, |pause| self.pause(pause))
    }

    /// Sleeps for `duration`. Only measurements need this; a test waits for a condition.
    pub(crate) fn pause(&self, duration: Duration) {
        // The timer must be created inside the runtime context.
        self.runtime().block_on(async { tokio::time::sleep(duration).await });
    }
}

fn repeat_until_timeout<T>(
    mut attempt: impl FnMut() -> Option<T>,
    between: impl Fn(Duration),
) -> Option<T> {
    #[allow(clippy::disallowed_methods, reason = "timeouts use wall-clock time")]
    let start = Instant::now();
    loop {
        let outcome = attempt();
        if outcome.is_some() || start.elapsed() > TIMEOUT {
            return outcome;
        }
        // Each attempt takes CPU time from the page, so a long wait makes them less often.
        between((start.elapsed() / 2).clamp(PAUSE_MIN, PAUSE_MAX));
    }
}

//! Local pause detection.
//!
//! A paused node processes no messages. When it resumes, it must not conclude from the missing
//! messages that its peers have failed. A timer ensures that a running node handles an event at
//! least once per interval, so a much longer gap on its local clock indicates a pause.

use quorate_core::Tick;

/// Detects pauses and forward clock jumps by measuring the local time between steps. A step is the
/// handling of one event.
#[derive(Clone, Copy, Debug)]
pub struct PauseDetector {
    /// The local time of the latest step.
    pub last_step_at: Tick,
    /// The local time at which the latest pause ended.
    resumed_at: Option<Tick>,
}

impl PauseDetector {
    /// Creates a detector for a node that starts at local time `clock`.
    pub(crate) const fn new(clock: Tick) -> Self {
        Self { last_step_at: clock, resumed_at: None }
    }

    /// Records a step. Returns the time since the previous step if that time exceeds `2 *
    /// interval`.
    pub(crate) const fn record_step(&mut self, clock: Tick, interval: Tick) -> Option<Tick> {
        let elapsed = clock.saturating_sub(self.last_step_at);
        self.last_step_at = clock;
        if elapsed <= interval.saturating_mul(2) {
            return None;
        }
        self.resumed_at = Some(clock);
        Some(elapsed)
    }

    /// Returns true if the latest step happened at the instant a pause ended.
    pub(crate) fn has_just_resumed(self) -> bool {
        self.resumed_at == Some(self.last_step_at)
    }
}

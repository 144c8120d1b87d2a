//! The moment of each run that a step shows.

use quorate_core::Tick;

use crate::RunSide;

/// The point at which a step triggered.
#[derive(Clone, Copy)]
pub struct StepPosition {
    /// The run that triggered the step.
    pub side: RunSide,
    /// The event count of that run, including the triggering event.
    pub events: u64,
    /// The time of the step.
    pub clock: Tick,
    /// True if the step is shown just before the triggering event.
    pub stops_before: bool,
}

impl StepPosition {
    /// The event count at which the step shows the run on `side`, or `None` if it shows the end of
    /// the step's tick.
    pub fn events_shown(&self, side: RunSide, is_comparison: bool) -> Option<u64> {
        if self.stops_before && side == self.side {
            Some(self.events.saturating_sub(1))
        } else if is_comparison {
            // Simultaneous events in different runs have no defined order.
            None
        } else {
            Some(self.events)
        }
    }
}

//! A nonlinear time axis on which key times are evenly spaced. A linear axis would be unreadable,
//! because some events in an incident are milliseconds apart and others are seconds apart.

use std::ops::Range;

use quorate_core::Tick;

/// A piecewise linear map from time to a horizontal position.
pub(super) struct TimeAxis {
    key_times: Vec<Tick>,
    pixels: Range<f64>,
}

impl TimeAxis {
    pub(super) fn new(mut key_times: Vec<Tick>, pixels: Range<f64>) -> Self {
        key_times.sort_by_key(|time| *time);
        key_times.dedup();
        Self { key_times, pixels }
    }

    /// The key times, in ascending order.
    pub(super) fn key_times(&self) -> &[Tick] {
        &self.key_times
    }

    /// The x coordinate for a time.
    pub(super) fn x(&self, time: Tick) -> f64 {
        let intervals = self.key_times.iter().zip(self.key_times.iter().skip(1));
        let count = intervals.len().max(1) as f64;
        let elapsed_fractions =
            intervals.map(|(&from, &to)| (time.clamp(from, to) - from) as f64 / (to - from) as f64);
        self.pixels.start
            + (self.pixels.end - self.pixels.start) * elapsed_fractions.sum::<f64>() / count
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_and_long_intervals_are_equally_wide() {
        let axis = TimeAxis::new(vec![1_010, 0, 10, 10], 100.0..300.0);
        let positions = [0, 5, 10, 510, 1_010, 9_999].map(|time| axis.x(time) as u32);
        assert_eq!(positions, [100, 150, 200, 250, 300, 300]);
    }
}

//! A node's local clock, with an offset and a drift rate.

use quorate_core::random::{DrawSequence, between};
use quorate_core::{Ratio, Tick};

const MILLION: u64 = 1_000_000;
/// The drift limits, which correspond to half speed and double speed.
const RATE_PPM_MIN: i32 = -500_000;
const RATE_PPM_MAX: i32 = 1_000_000;

/// Maps simulated time to a node's local time.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Clock {
    rate_ppm: i32,
    since: Tick,
    local_at_since: i128,
}

impl Clock {
    /// Draws a clock whose offset and drift are within these bounds, in either direction.
    pub(crate) fn random(draws: DrawSequence, (offset, drift_ppm): (Tick, u32)) -> Self {
        let draw = |index, max: u64| between(draws.draw(index), 0, 2 * max) as i64 - max as i64;
        Self::default().with_jump(0, draw(0, offset)).with_rate(0, draw(1, drift_ppm.into()) as i32)
    }

    /// Returns the local time at simulated time `now`. Negative readings are clamped to 0.
    #[must_use]
    pub fn read(&self, now: Tick) -> Tick {
        Tick::try_from(self.unclamped_reading(now).max(0)).unwrap_or(Tick::MAX)
    }

    /// Converts a duration from local time to simulated time.
    #[must_use]
    pub fn global_duration(&self, duration: Tick) -> Tick {
        if self.rate_ppm == 0 {
            duration
        } else {
            Ratio::new(MILLION, self.ticks_per_million()).of(duration)
        }
    }

    /// Converts a duration from simulated time to local time.
    #[must_use]
    pub fn local_duration(&self, duration: Tick) -> Tick {
        Ratio::new(self.ticks_per_million(), MILLION).of(duration)
    }

    /// The number of local ticks per million simulated ticks.
    const fn ticks_per_million(&self) -> u64 {
        MILLION.saturating_add_signed(self.rate_ppm as i64)
    }

    /// The drift in parts per million.
    #[must_use]
    pub const fn rate_ppm(&self) -> i32 {
        self.rate_ppm
    }

    /// The distance from the true time, in either direction.
    pub(crate) fn error(&self, now: Tick) -> u128 {
        self.unclamped_reading(now).abs_diff(now.into())
    }

    /// Returns a clock that drifts at the new rate from `now` on. The rate is clamped, so the clock
    /// runs no slower than half speed and no faster than double speed.
    #[must_use]
    pub fn with_rate(&self, now: Tick, rate_ppm: i32) -> Self {
        let rate_ppm = rate_ppm.clamp(RATE_PPM_MIN, RATE_PPM_MAX);
        Self { rate_ppm, since: now, local_at_since: self.unclamped_reading(now) }
    }

    /// Returns the clock shifted by `offset` ticks.
    #[must_use]
    pub fn with_jump(&self, now: Tick, offset: i64) -> Self {
        Self {
            since: now,
            local_at_since: self.unclamped_reading(now) + i128::from(offset),
            ..*self
        }
    }

    fn unclamped_reading(&self, now: Tick) -> i128 {
        let elapsed = now.saturating_sub(self.since);
        let drift =
            i128::from(Ratio::new(self.rate_ppm.unsigned_abs().into(), MILLION).of(elapsed));
        let drift = if self.rate_ppm < 0 { -drift } else { drift };
        self.local_at_since + i128::from(elapsed) + drift
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use quorate_test_tiers::cases;

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(cases(64, 256)))]

        /// Compares the conversions with a reference implementation that uses 128-bit arithmetic.
        #[test]
        fn matches_i128_arithmetic_for_any_seed(
            rate in RATE_PPM_MIN..=RATE_PPM_MAX,
            duration in prop_oneof![0..10_000_000_000_u64, any::<u64>()],
            since in 0..1_000_u64,
        ) {
            let clock = Clock::default().with_rate(since, rate);
            let duration_i128 = i128::from(duration);
            let (rate, million) = (i128::from(rate), 1_000_000);
            let tick = |reading: i128| Tick::try_from(reading.max(0)).unwrap_or(Tick::MAX);
            prop_assert_eq!(clock.global_duration(duration),
                tick(duration_i128 * million / (million + rate)));
            prop_assert_eq!(clock.local_duration(duration),
                tick(duration_i128 * (million + rate) / million));
            let elapsed = i128::from(duration.saturating_sub(since));
            let expected_reading = i128::from(since) + elapsed + elapsed * rate / million;
            prop_assert_eq!(clock.read(duration.max(since)), tick(expected_reading));
        }
    }

    #[test]
    fn fast_clock_runs_ahead_and_shortens_timeouts() {
        let clock = Clock::default().with_rate(1_000, 100_000);
        assert_eq!(clock.read(1_000), 1_000);
        assert_eq!(clock.read(11_000), 12_000);
        assert_eq!(clock.global_duration(11_000), 10_000);
        assert_eq!(clock.local_duration(10_000), 11_000);
        assert_eq!(clock.with_jump(11_000, -20_000).read(11_000), 0);
        assert_eq!(clock.with_rate(0, i32::MIN).rate_ppm(), RATE_PPM_MIN);
    }
}

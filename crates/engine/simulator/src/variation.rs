//! Random cluster sizes and settings, to find bugs that appear only in some configurations.

use std::ops::RangeInclusive;

use quorate_core::{Parameter, Unit};

use crate::random_stream::{RandomStream, StreamId};
use crate::setup::Setup;

/// The cluster sizes to draw from, clamped to the protocol's supported range.
const CLUSTER_SIZES: RangeInclusive<u16> = 3..=9;
/// The probability that a numeric setting is randomized, in percent. If every setting were
/// randomized, the timeouts would rarely be long enough for liveness to be checked.
const RANDOMIZE_PERCENT: u64 = 30;
/// The maximum ratio between a random value and its default.
const SCALE_FACTOR_MAX: u64 = 4;
/// A count is drawn from a range that extends to at least this value, if the setting allows it.
/// Otherwise, a count that defaults to 0 would stay at 0, and the feature that it enables would
/// never be tested.
const COUNT_BOUND_MIN: u64 = 8;
/// The base value, in milliseconds, for durations that default to 0. It ensures that features that
/// are disabled by default are also tested.
const FALLBACK_DURATION_MS: u64 = 100;
/// The maximum number of attempts to generate a valid configuration.
const ATTEMPTS_MAX: usize = 1_000;

/// The parts of a setup that are randomized for each seed.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Variation {
    /// Whether the cluster size is randomized.
    pub nodes: bool,
    /// The settings to randomize, as indexes into the protocol's parameters.
    pub parameters: Vec<usize>,
}

impl Variation {
    /// Generates a valid variant of `base`, seeded by `base.seed`. It avoids settings that are
    /// meant to break a guarantee, unless the values that are not randomized leave no choice. Falls
    /// back to `base` if every attempt produces an invalid setup.
    #[must_use]
    pub fn draw(&self, base: &Setup) -> Setup {
        if !self.nodes && self.parameters.is_empty() {
            return base.with_fitted_initial_values();
        }
        let mut rng = RandomStream::new(base.seed, StreamId::Variation);
        let mut first_unsafe = None;
        for _ in 0..ATTEMPTS_MAX {
            let setup = self.draw_candidate(base, &mut rng);
            if setup.validate([]).is_some() {
                continue;
            }
            if !setup.protocol.has_unsafe_settings(&setup.parameters, setup.nodes.into()) {
                return setup;
            }
            first_unsafe.get_or_insert(setup);
        }
        first_unsafe.unwrap_or(*base)
    }

    fn draw_candidate(&self, base: &Setup, rng: &mut RandomStream) -> Setup {
        let meta = base.protocol.meta();
        let mut setup = *base;
        if self.nodes {
            let clamp_to_supported =
                |nodes: &u16| (*nodes).clamp(*meta.nodes.start(), *meta.nodes.end());
            let (min, max) = (
                clamp_to_supported(CLUSTER_SIZES.start()),
                clamp_to_supported(CLUSTER_SIZES.end()),
            );
            setup.nodes = rng.between(min.into(), max.into()) as u16;
        }
        for index in self.parameters.iter().copied() {
            if let Some(parameter) = meta.parameters.get(index) {
                setup.parameters.set(meta, index, draw_value(parameter, rng));
            }
        }
        setup.with_fitted_initial_values()
    }
}

fn draw_value(parameter: &Parameter, rng: &mut RandomStream) -> u32 {
    let (min, max) = (u64::from(*parameter.range.start()), u64::from(*parameter.range.end()));
    let default = u64::from(parameter.default);
    let value = match parameter.unit {
        Unit::Switch | Unit::Choice => rng.between(min, max),
        Unit::Count | Unit::Milliseconds if !rng.chance(RANDOMIZE_PERCENT) => default,
        // Favor small counts even if the default is large, because they trigger edge cases such as
        // a batch of one entry.
        Unit::Count => {
            let upper = (default * SCALE_FACTOR_MAX).max(COUNT_BOUND_MIN).min(max);
            min + rng.log_uniform(1, upper.saturating_sub(min) + 1) - 1
        }
        Unit::Milliseconds => {
            let center = if default == 0 { FALLBACK_DURATION_MS } else { default };
            rng.log_uniform(center / SCALE_FACTOR_MAX, center * SCALE_FACTOR_MAX)
        }
    };
    value.clamp(min, max) as u32
}

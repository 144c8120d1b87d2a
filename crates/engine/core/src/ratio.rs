//! Integer ratios for probabilities and fractions. They keep the simulation independent of
//! floating-point arithmetic.

use std::fmt;

use crate::StableHash;
use crate::random::below;

/// The fraction `numerator / denominator`. A zero denominator is treated as 1.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug, Default)]
pub struct Ratio {
    /// The numerator.
    pub numerator: u64,
    /// The denominator.
    pub denominator: u64,
}

impl Ratio {
    /// The ratio 0.
    pub const ZERO: Self = Self { numerator: 0, denominator: 1 };

    /// Creates the ratio `numerator / denominator`.
    #[must_use]
    pub const fn new(numerator: u64, denominator: u64) -> Self {
        Self { numerator, denominator }
    }

    /// Creates the ratio `count / 100`.
    #[must_use]
    pub const fn percent(count: u64) -> Self {
        Self::new(count, 100)
    }

    /// Runs a Bernoulli trial with this ratio as the success probability. `draw` must be a
    /// uniformly distributed random number.
    #[must_use]
    pub fn sample(self, draw: u64) -> bool {
        below(draw, self.denominator.max(1)) < self.numerator
    }

    /// Multiplies `amount` by the ratio, rounding down and saturating.
    #[must_use]
    pub fn of(self, amount: u64) -> u64 {
        let denominator = self.denominator.max(1);
        if let Some(product) = amount.checked_mul(self.numerator) {
            return product / denominator;
        }
        let ratio_parts = (self.numerator / denominator, self.numerator % denominator);
        // Binary long multiplication on (quotient, remainder) pairs. The remainder stays below the
        // denominator, so the result is exact without 128-bit arithmetic.
        let add = |one: (u64, u64), other: (u64, u64)| {
            let carries = one.1 >= denominator - other.1;
            let remainder = one.1.wrapping_add(other.1);
            let remainder = if carries { remainder.wrapping_sub(denominator) } else { remainder };
            (one.0.saturating_add(other.0).saturating_add(carries.into()), remainder)
        };
        let mut product_parts = (0, 0);
        for bit in (0..u64::BITS - amount.leading_zeros()).rev() {
            product_parts = add(product_parts, product_parts);
            if amount >> bit & 1 == 1 {
                product_parts = add(product_parts, ratio_parts);
            }
        }
        product_parts.0
    }

    /// The ratio in parts per thousand, rounded down, for display.
    #[must_use]
    pub fn per_mille(self) -> u64 {
        self.of(1_000)
    }
}

impl fmt::Display for Ratio {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}/{}", self.numerator, self.denominator)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use quorate_test_tiers::cases;

    use super::*;

    #[test]
    fn boundary_values_are_handled() {
        assert!(!Ratio::ZERO.sample(0));
        assert!(Ratio::new(1, 1).sample(u64::MAX));
        assert!(Ratio::percent(50).sample(u64::MAX / 2));
        assert!(!Ratio::percent(50).sample(u64::MAX / 2 + 1));
        assert_eq!(Ratio::new(3, 2).of(u64::MAX), u64::MAX);
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(cases(64, 256)))]

        #[test]
        fn matches_u128_arithmetic_for_any_seed(
            numerator in edge_case_values(),
            denominator in edge_case_values(),
            amount in edge_case_values(),
            draw in any::<u64>(),
        ) {
            let ratio = Ratio::new(numerator, denominator);
            let wide_denominator = u128::from(denominator.max(1));
            let share = u128::from(amount) * u128::from(numerator) / wide_denominator;
            prop_assert_eq!(ratio.of(amount), u64::try_from(share).unwrap_or(u64::MAX));
            let expected_sample = u128::from(draw) * wide_denominator < u128::from(numerator) << 64;
            prop_assert_eq!(ratio.sample(draw), expected_sample);
        }
    }

    /// Generates small, near-maximum and arbitrary values.
    fn edge_case_values() -> impl Strategy<Value = u64> {
        prop_oneof![0..2_000_u64, u64::MAX - 2_000..=u64::MAX, any::<u64>()]
    }
}

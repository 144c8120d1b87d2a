//! Scales the seeds and sizes of tests to the test tier.
//!
//! | Variable | Set by | Effect |
//! |---|---|---|
//! | `QUORATE_FULL=1` | `cargo xtask test --full` | Selects the full counts and matrices |
//! | `QUORATE_SEED=N` | `cargo xtask search` | Starts [`seeds`] at N, and runs more of them |
//!
//! Without them, the seeds and the samples are fixed, so a test gives the same result every time.
//!
//! The search runs the tests whose names contain `any_seed`. Use that name for a claim that must
//! hold for every seed. A test that needs particular seeds, for example to find a bug, scales its
//! count with [`by_tier`] instead.

use std::ops::Range;
use std::{env, thread};

const FULL: &str = "QUORATE_FULL";
const SEED: &str = "QUORATE_SEED";
/// The number of seeds in a search, as a multiple of the quick count.
const SEARCH_FACTOR: u64 = 2;

/// Returns `full` under `cargo xtask test --full`, and `quick` otherwise.
pub fn by_tier<T>(quick: T, full: T) -> T {
    if is_full() { full } else { quick }
}

/// Returns the seeds for a claim that must hold for every seed.
///
/// # Panics
///
/// Panics if `QUORATE_SEED` is not a 32-bit number.
#[must_use]
pub fn seeds(quick: u64, full: u64) -> Range<u64> {
    print_repeat_command();
    seed_range(quick, full, is_full(), first_seed())
}

/// Returns the first case and one in `stride` after it, or all of them in the full tier.
pub fn sample<T>(cases: impl IntoIterator<Item = T>, stride: usize) -> Vec<T> {
    print_repeat_command();
    cases.into_iter().step_by(by_tier(stride, 1)).collect()
}

/// Returns the number of cases for a property-based test, which `PROPTEST_RNG_SEED` seeds.
#[must_use]
pub fn cases(quick: u32, full: u32) -> u32 {
    seeds(quick.into(), full.into()).count() as u32
}

/// WebAssembly has no environment, so its tier is set at compile time.
#[cfg(target_arch = "wasm32")]
fn is_full() -> bool {
    option_env!("QUORATE_FULL") == Some("1")
}

#[cfg(not(target_arch = "wasm32"))]
fn is_full() -> bool {
    env::var_os(FULL).is_some_and(|value| value == "1")
}

fn first_seed() -> Option<u32> {
    let text = env::var(SEED).ok()?;
    Some(
        text.parse().unwrap_or_else(|_| panic!("{SEED} must be a number below 2^32, not `{text}`")),
    )
}

/// The test harness shows this output only if the test fails.
fn print_repeat_command() {
    println!("To repeat this test: {}", repeat_command());
}

fn seed_range(quick: u64, full: u64, is_full: bool, first: Option<u32>) -> Range<u64> {
    let count = match (is_full, first) {
        (true, _) => full,
        (false, Some(_)) => full.min(quick * SEARCH_FACTOR),
        (false, None) => quick,
    };
    let first = u64::from(first.unwrap_or(0));
    first..first + count
}

fn repeat_command() -> String {
    let assignment = |name| Some(format!("{name}={} ", env::var(name).ok()?));
    let variables: String =
        [FULL, SEED, "PROPTEST_RNG_SEED"].into_iter().filter_map(assignment).collect();
    let package = env::var("CARGO_PKG_NAME").map_or_default(|name| format!(" -p {name}"));
    // The test harness names each thread after its test.
    format!("{variables}cargo test{package} {}", thread::current().name().unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tier_sets_the_count_and_the_search_sets_the_start() {
        assert_eq!(seed_range(2, 40, false, None), 0..2);
        assert_eq!(seed_range(2, 40, true, None), 0..40);
        assert_eq!(seed_range(2, 40, false, Some(100)), 100..104);
        assert_eq!(seed_range(2, 3, false, Some(100)), 100..103);
        assert_eq!(seed_range(2, 40, true, Some(100)), 100..140);
    }

    #[test]
    fn a_sample_is_fixed_and_the_full_tier_takes_every_case() {
        assert_eq!(sample(0..5, 3), by_tier(vec![0, 3], vec![0, 1, 2, 3, 4]));
    }

    #[test]
    fn the_repeat_command_names_the_test() {
        assert!(repeat_command().ends_with(" tests::the_repeat_command_names_the_test"));
    }
}

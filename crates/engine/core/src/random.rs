//! Keyed (counter-based) random numbers.
//!
//! With a sequential generator, skipping one draw changes all later draws. Here, a draw depends
//! only on four inputs: the seed, a purpose, a subject (such as a node or a network link) and an
//! index. Dropping one message therefore leaves the delays of all other messages unchanged, so the
//! user sees the effect of that change in isolation.
//!
//! The mixing function is the SplitMix64 finalizer (Steele, Lea and Flood, OOPSLA 2014). Shared
//! scenarios depend on its output, which is pinned by the golden tests below.

use crate::NodeId;
use crate::time::Tick;

/// The purpose of a draw. Recorded runs depend on the discriminants, so never change them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(u8)]
pub enum Purpose {
    /// The delay of a message.
    Delay = 1,
    /// The loss of a message.
    Loss = 2,
    /// The duplication of a message, and the delay of the copy.
    Duplicate = 3,
    /// The duration of a timer.
    Timer = 4,
    /// A choice made by the protocol.
    Choice = 5,
    /// The duration of a disk write.
    Disk = 6,
    /// The timing and content of client requests.
    Client = 7,
    /// The kinds and times of random faults.
    Fault = 8,
    /// The extra delay before a timer fires.
    TimerJitter = 9,
    /// Whether a message has high tail latency.
    Tail = 10,
    /// The initial offset and drift of a node's clock.
    Clock = 11,
    /// The time, client, key and kind of a probe's request.
    Arrival = 12,
}

impl Purpose {
    /// One more than the largest discriminant.
    const END: usize = Self::Arrival as usize + 1;
}

/// A stateless random number generator for one seed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Random {
    /// One key per purpose, derived from the seed.
    keys: [u64; Purpose::END],
}

impl Random {
    /// Creates the generator for a seed.
    #[must_use]
    pub const fn new(seed: u64) -> Self {
        let mut keys = [0; Purpose::END];
        let mut purpose = 0;
        while purpose < keys.len() {
            keys[purpose] = mix(seed ^ mix(purpose as u64));
            purpose += 1;
        }
        Self { keys }
    }

    /// Returns the draw at `draw_index` for `purpose` and the subject (`first`, `second`). The
    /// result is uniformly distributed over `u64`.
    #[must_use]
    pub const fn draw(&self, purpose: Purpose, first: u32, second: u32, draw_index: u64) -> u64 {
        self.sequence(purpose, first, second).draw(draw_index)
    }

    /// Returns the sequence of draws for `purpose` and the subject (`first`, `second`).
    #[must_use]
    pub const fn sequence(&self, purpose: Purpose, first: u32, second: u32) -> DrawSequence {
        let subject = ((first as u64) << 32) | second as u64;
        DrawSequence(mix(self.keys[purpose as usize] ^ subject))
    }

    /// Returns a draw for the directed link from `from` to `to`.
    #[must_use]
    pub const fn draw_for_link(
        &self,
        purpose: Purpose,
        from: NodeId,
        to: NodeId,
        draw_index: u64,
    ) -> u64 {
        self.draw(purpose, from.code() as u32, to.code() as u32, draw_index)
    }
}

/// The sequence of draws for one purpose and subject. Drawing from a cached sequence takes half as
/// long as calling [`Random::draw`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct DrawSequence(u64);

impl DrawSequence {
    /// Returns the draw at `draw_index`.
    #[must_use]
    pub const fn draw(self, draw_index: u64) -> u64 {
        mix(self.0 ^ draw_index)
    }
}

/// The SplitMix64 mixing function: adds the golden gamma constant, then applies the finalizer.
#[must_use]
pub(crate) const fn mix(word: u64) -> u64 {
    let mut word = word.wrapping_add(0x9e37_79b9_7f4a_7c15);
    word = (word ^ (word >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    word = (word ^ (word >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    word ^ (word >> 31)
}

/// Maps a uniform draw to `0..count`. Returns 0 if the range is empty.
///
/// This uses multiply-and-shift, whose bias is below `count / 2^64`. Rejection sampling would
/// consume extra draws and shift the indexes of all later draws.
#[must_use]
pub const fn below(draw: u64, count: u64) -> u64 {
    high_half(draw, count)
}

/// Returns the upper 64 bits of a 128-bit product, using only multiplications that wasm supports.
const fn high_half(left: u64, right: u64) -> u64 {
    const LOW: u64 = 0xffff_ffff;
    let (left_high, left_low) = (left >> 32, left & LOW);
    let (right_high, right_low) = (right >> 32, right & LOW);
    let middle = left_high * right_low + ((left_low * right_low) >> 32);
    let cross = left_low * right_high + (middle & LOW);
    left_high * right_high + (middle >> 32) + (cross >> 32)
}

/// Maps a uniform draw to `min..=max`. Returns `min` if the range is empty.
#[must_use]
pub const fn between(draw: u64, min: Tick, max: Tick) -> Tick {
    if max <= min {
        return min;
    }
    let width = max - min;
    if width == u64::MAX { draw } else { min + below(draw, width + 1) }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Every shared scenario depends on these values. If this test fails, fix the code, not the
    /// values.
    #[test]
    fn golden_vectors() {
        let random = Random::new(20_240_611);
        let (a, b) = (NodeId::new(0), NodeId::new(1));
        let draws = [
            random.draw_for_link(Purpose::Delay, a, b, 0),
            random.draw_for_link(Purpose::Delay, a, b, 1),
            random.draw_for_link(Purpose::Delay, b, a, 0),
            random.draw_for_link(Purpose::Loss, a, NodeId::client(0), 7),
            random.draw(Purpose::Timer, 3, 1, 42),
            Random::new(0).draw(Purpose::Choice, 0, 0, 0),
            Random::new(u64::MAX).draw(Purpose::Fault, u32::MAX, u32::MAX, u64::MAX),
        ];
        assert_eq!(draws, GOLDEN);
    }

    const GOLDEN: [u64; 7] = [
        17_627_500_054_082_234_380,
        946_151_890_118_819_377,
        17_010_278_678_266_857_272,
        16_318_968_630_669_760_396,
        11_877_364_698_082_224_116,
        16_363_363_981_095_120_648,
        10_419_139_829_441_207_627,
    ];

    #[test]
    fn high_half_matches_u128_product() {
        let random = Random::new(3);
        for index in 0..10_000 {
            let left = random.draw(Purpose::Choice, 0, 0, index);
            let right = random.draw(Purpose::Choice, 0, 1, index) >> (index % 64);
            let product = (u128::from(left) * u128::from(right)) >> 64;
            assert_eq!(u128::from(high_half(left, right)), product);
        }
        assert_eq!(high_half(u64::MAX, u64::MAX), u64::MAX - 1);
    }

    #[test]
    fn ranges_include_both_ends() {
        assert_eq!(between(0, 10, 20), 10);
        assert_eq!(between(u64::MAX, 10, 20), 20);
        assert_eq!(between(5, 9, 3), 9);
        assert_eq!(below(u64::MAX, 0), 0);
        assert_eq!(between(u64::MAX, 0, u64::MAX), u64::MAX);
    }

    #[test]
    fn consecutive_draws_are_unbiased() {
        let random = Random::new(1);
        let top_bit_set = (0..10_000).filter(|k| random.draw(Purpose::Loss, 0, 1, *k) >> 63 == 1);
        let count = top_bit_set.count();
        assert!((4_800..5_200).contains(&count), "{count} of 10,000 draws had the top bit set");
    }
}

//! A platform-independent hasher, used for all digests.
//!
//! It is neither keyed nor cryptographic, so it does not resist deliberate collisions.

use crate::StableHash;

/// An incremental, order-dependent 64-bit hasher.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Digest {
    state: u64,
}

/// An odd multiplier with well-distributed bits.
const MULTIPLIER: u64 = 0x2d35_8dcc_aa6c_78a5;
/// The initial state of the hasher, taken from the digits of pi.
const INITIAL_STATE: u64 = 0x243f_6a88_85a3_08d3;

impl Default for Digest {
    fn default() -> Self {
        Self { state: INITIAL_STATE }
    }
}

impl Digest {
    /// Returns the digest of a value.
    #[must_use]
    pub fn of<T: StableHash + ?Sized>(value: &T) -> u64 {
        let mut digest = Self::default();
        value.stable_hash(&mut digest);
        digest.finish()
    }

    /// Hashes one word with a multiplication and an xor-shift. Both are invertible, so different
    /// words always produce different states. A 128-bit multiplication would mix better, but wasm
    /// has no instruction for it.
    pub const fn word(&mut self, word: u64) {
        let product = (self.state.rotate_left(23) ^ word).wrapping_mul(MULTIPLIER);
        self.state = product ^ (product >> 32);
    }

    /// Returns the digest of the words hashed so far.
    #[must_use]
    pub fn finish(&self) -> u64 {
        crate::random::mix(self.state)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn digests_match_golden_values() {
        #[derive(StableHash)]
        enum Shape {
            Point,
            Line(u32, Vec<u8>),
        }
        let digests = [
            Digest::of(&0_u64),
            Digest::of("quorate"),
            Digest::of(&[1_u32, 2, 3][..]),
            Digest::of(&Shape::Point),
            Digest::of(&Shape::Line(7, vec![1, 2])),
            Digest::of(&(-1_i64, Some(3_u16))),
        ];
        assert_eq!(digests, GOLDEN);
    }

    const GOLDEN: [u64; 6] = [
        17_272_475_667_620_547_120,
        10_581_769_000_123_482_194,
        4_406_628_004_722_624_414,
        17_272_475_667_620_547_120,
        4_706_729_741_775_392_353,
        301_266_243_013_703_106,
    ];

    #[test]
    fn similar_values_do_not_collide() {
        let mut seen = std::collections::BTreeSet::new();
        for value in 0..100_000_u64 {
            assert!(seen.insert(Digest::of(&value)));
            assert!(seen.insert(Digest::of(&(value, 0_u8))));
        }
    }
}

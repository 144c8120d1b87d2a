//! Hash tables keyed by fingerprint.

use hashbrown::HashTable;
use hashbrown::hash_table::Entry;

/// Rehashes a key, which may be a sum of hashes or a pair of small IDs. The table takes the bucket
/// from the low bits and a tag from the high bits, so both must depend on both halves of the key.
const fn hash(key: u64) -> u64 {
    let product = key.wrapping_mul(0x9e37_79b9_7f4a_7c15);
    product ^ (product >> 32)
}

/// A set of fingerprints.
pub(crate) type FingerprintSet = FingerprintMap<()>;

/// A map keyed by fingerprint.
#[derive(Default)]
pub(crate) struct FingerprintMap<V = u32>(HashTable<(u64, V)>);

impl<V: Copy> FingerprintMap<V> {
    pub(crate) const fn new() -> Self {
        Self(HashTable::new())
    }

    pub(crate) fn get(&self, key: u64) -> Option<V> {
        self.0.find(hash(key), |entry| entry.0 == key).map(|entry| entry.1)
    }

    pub(crate) fn len(&self) -> u32 {
        self.0.len() as u32
    }

    /// Inserts a key unless it is already present. Returns true if it was inserted.
    pub(crate) fn insert(&mut self, key: u64, value: V) -> bool {
        let entry = self.0.entry(hash(key), |entry| entry.0 == key, |entry| hash(entry.0));
        let Entry::Vacant(entry) = entry else { return false };
        entry.insert((key, value));
        true
    }

    pub(crate) fn clear(&mut self) {
        *self = Self(HashTable::with_capacity(self.0.len() / 2));
    }

    pub(crate) fn keys(&self) -> impl Iterator<Item = u64> {
        self.0.iter().map(|entry| entry.0)
    }

    /// The size of the allocation that will soon replace this one, or 0 if the table has room.
    pub(crate) fn imminent_growth(&self) -> u64 {
        let capacity = self.0.capacity();
        if capacity - self.0.len() <= capacity / 32 { 2 * self.bytes() } else { 0 }
    }

    pub(crate) fn bytes(&self) -> u64 {
        self.0.allocation_size() as u64
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorate_core::random::{Purpose, Random};
    use std::collections::{BTreeMap, BTreeSet};

    #[test]
    fn tags_depend_on_both_halves_of_the_key() {
        for shift in [0, 32] {
            let tags: BTreeSet<u64> = (0..128).map(|id| hash(id << shift) >> 57).collect();
            assert!(tags.len() > 64, "{} tags for IDs at bit {shift}", tags.len());
        }
    }

    #[test]
    fn behaves_like_btree_map() {
        let random = Random::new(5);
        let (mut map, mut expected) = (FingerprintMap::new(), BTreeMap::new());
        for number in 0..60_000_u64 {
            let key = random.draw(Purpose::Choice, 0, 0, number % 40_000) >> (number % 50);
            assert_eq!(map.get(key), expected.get(&key).copied());
            assert_eq!(map.insert(key, number as u32), !expected.contains_key(&key));
            expected.entry(key).or_insert(number as u32);
        }
        assert_eq!(map.len() as usize, expected.len());
        assert!(expected.iter().all(|(key, value)| map.get(*key) == Some(*value)));
    }
}

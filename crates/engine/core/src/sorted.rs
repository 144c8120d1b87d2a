//! Maps and sets backed by sorted vectors. They work best if the collection is small or its keys
//! are inserted in ascending order.
//!
//! `BTreeMap` adds 3 to 6 KB of code for each combination of key and value type. Most maps in the
//! protocols and the web app either have few entries or are filled in ascending key order. In these
//! cases, a sorted vector is at least as fast, clones with one allocation, and needs only a few
//! hundred bytes of code.
//!
//! Inserting in the middle takes linear time. For thousands of keys in arbitrary order, use a
//! `BTreeMap` or a specialized data structure.
//!
//! Iteration is in key order. Hashing, comparison and `Debug` output match those of a `BTreeMap` or
//! `BTreeSet` with the same contents.

use std::borrow::Borrow;
use std::fmt;
use std::{slice, vec};

use crate::{CompactSort, StableHash};

/// A map backed by a vector of entries sorted by key.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, StableHash)]
pub struct SortedMap<K, V> {
    entries: Vec<(K, V)>,
}

impl<K, V> SortedMap<K, V> {
    /// Creates an empty map.
    #[must_use]
    pub const fn new() -> Self {
        Self { entries: Vec::new() }
    }

    /// The number of keys.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.entries.len()
    }

    /// True if the map is empty.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Removes all entries.
    pub fn clear(&mut self) {
        self.entries.clear();
    }

    /// Iterates over the entries in key order.
    pub fn iter(&self) -> slice::Iter<'_, (K, V)> {
        self.entries.iter()
    }

    /// Iterates over the keys in ascending order.
    pub fn keys(&self) -> impl DoubleEndedIterator<Item = &K> + ExactSizeIterator + Clone {
        self.entries.iter().map(|(key, _)| key)
    }

    /// Iterates over the values in key order.
    pub fn values(&self) -> impl DoubleEndedIterator<Item = &V> + ExactSizeIterator + Clone {
        self.entries.iter().map(|(_, value)| value)
    }

    /// Iterates over the entries in key order, with mutable values.
    pub fn iter_mut(
        &mut self,
    ) -> impl DoubleEndedIterator<Item = (&K, &mut V)> + ExactSizeIterator {
        self.entries.iter_mut().map(|(key, value)| (&*key, value))
    }
}

impl<K: Ord, V> SortedMap<K, V> {
    /// Returns the index of a key, or its insertion point.
    fn search<Q: Ord + ?Sized>(&self, key: &Q) -> Result<usize, usize>
    where
        K: Borrow<Q>,
    {
        self.entries.binary_search_by(|(existing, _)| existing.borrow().cmp(key))
    }

    /// Like `search`, with a fast path for the common case of a new maximum key.
    fn search_for_insert(&self, key: &K) -> Result<usize, usize> {
        match self.entries.last() {
            Some((last, _)) if last >= key => self.search(key),
            _ => Err(self.entries.len()),
        }
    }

    /// Returns the value for a key.
    #[must_use]
    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        let index = self.search(key).ok()?;
        self.entries.get(index).map(|(_, value)| value)
    }

    /// Returns a mutable reference to a key's value.
    pub fn get_mut<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: Borrow<Q>,
    {
        let index = self.search(key).ok()?;
        self.entries.get_mut(index).map(|(_, value)| value)
    }

    /// True if the map contains the key.
    #[must_use]
    pub fn contains_key<Q: Ord + ?Sized>(&self, key: &Q) -> bool
    where
        K: Borrow<Q>,
    {
        self.search(key).is_ok()
    }

    /// Inserts a key-value pair and returns the key's previous value, if any.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        match self.search_for_insert(&key) {
            Ok(index) => {
                self.entries.get_mut(index).map(|(_, existing)| std::mem::replace(existing, value))
            }
            Err(index) => {
                self.entries.insert(index, (key, value));
                None
            }
        }
    }

    /// Returns a mutable reference to a key's value. If the key is missing, first inserts the
    /// result of `value`.
    pub fn get_or_insert_with(&mut self, key: K, value: impl FnOnce() -> V) -> &mut V {
        let index = match self.search_for_insert(&key) {
            Ok(index) => index,
            Err(index) => {
                self.entries.insert(index, (key, value()));
                index
            }
        };
        &mut self.entries[index].1
    }

    /// Removes a key and returns its value, if any.
    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        let index = self.search(key).ok()?;
        Some(self.entries.remove(index).1)
    }

    /// Returns the entries whose keys are less than `key`.
    #[must_use]
    pub fn below<Q: Ord + ?Sized>(&self, key: &Q) -> &[(K, V)]
    where
        K: Borrow<Q>,
    {
        let (Ok(index) | Err(index)) = self.search(key);
        self.entries.get(..index).unwrap_or_default()
    }

    /// Returns the entries whose keys are greater than or equal to `key`.
    #[must_use]
    pub fn starting_at<Q: Ord + ?Sized>(&self, key: &Q) -> &[(K, V)]
    where
        K: Borrow<Q>,
    {
        let (Ok(index) | Err(index)) = self.search(key);
        self.entries.get(index..).unwrap_or_default()
    }
}

impl<K, V> Default for SortedMap<K, V> {
    fn default() -> Self {
        Self::new()
    }
}

impl<K: fmt::Debug, V: fmt::Debug> fmt::Debug for SortedMap<K, V> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.debug_map().entries(self.entries.iter().map(|(key, value)| (key, value))).finish()
    }
}

impl<K: Ord, V> FromIterator<(K, V)> for SortedMap<K, V> {
    /// If a key occurs more than once, its last value wins.
    fn from_iter<I: IntoIterator<Item = (K, V)>>(entries: I) -> Self {
        let mut entries: Vec<(K, V)> = entries.into_iter().collect();
        if entries.is_sorted_by(|one, other| one.0 < other.0) {
            return Self { entries };
        }
        entries.compact_sort_by(|one, other| one.0.cmp(&other.0));
        entries.dedup_by(|later, kept| {
            let is_duplicate = later.0 == kept.0;
            if is_duplicate {
                std::mem::swap(later, kept);
            }
            is_duplicate
        });
        Self { entries }
    }
}

impl<'a, K, V> IntoIterator for &'a SortedMap<K, V> {
    type Item = &'a (K, V);
    type IntoIter = slice::Iter<'a, (K, V)>;

    fn into_iter(self) -> Self::IntoIter {
        self.entries.iter()
    }
}

impl<K, V> IntoIterator for SortedMap<K, V> {
    type Item = (K, V);
    type IntoIter = vec::IntoIter<(K, V)>;

    fn into_iter(self) -> Self::IntoIter {
        self.entries.into_iter()
    }
}

/// A set backed by a sorted vector.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, StableHash)]
pub struct SortedSet<T> {
    items: SortedMap<T, ()>,
}

impl<T> SortedSet<T> {
    /// Creates an empty set.
    #[must_use]
    pub const fn new() -> Self {
        Self { items: SortedMap::new() }
    }

    /// The number of items.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.items.len()
    }

    /// True if the set is empty.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.items.is_empty()
    }

    /// Iterates over the items in ascending order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator + Clone {
        self.items.keys()
    }

    /// Keeps only the items that match the predicate.
    pub fn retain(&mut self, mut keep: impl FnMut(&T) -> bool) {
        self.items.entries.retain(|(item, ())| keep(item));
    }
}

impl<T: Ord> SortedSet<T> {
    /// True if the set contains the item.
    #[must_use]
    pub fn contains<Q: Ord + ?Sized>(&self, item: &Q) -> bool
    where
        T: Borrow<Q>,
    {
        self.items.contains_key(item)
    }

    /// Inserts an item. Returns true if it was not already present.
    pub fn insert(&mut self, item: T) -> bool {
        self.items.insert(item, ()).is_none()
    }

    /// Removes an item. Returns true if it was present.
    pub fn remove<Q: Ord + ?Sized>(&mut self, item: &Q) -> bool
    where
        T: Borrow<Q>,
    {
        self.items.remove(item).is_some()
    }

    /// True if every item in `self` is also in `other`.
    #[must_use]
    pub fn is_subset(&self, other: &Self) -> bool {
        self.len() <= other.len() && self.iter().all(|item| other.contains(item))
    }
}

impl<T> Default for SortedSet<T> {
    fn default() -> Self {
        Self::new()
    }
}

impl<T: fmt::Debug> fmt::Debug for SortedSet<T> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.debug_set().entries(self.iter()).finish()
    }
}

impl<T: Ord> FromIterator<T> for SortedSet<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        Self { items: items.into_iter().map(|item| (item, ())).collect() }
    }
}

impl<T: Ord> Extend<T> for SortedSet<T> {
    fn extend<I: IntoIterator<Item = T>>(&mut self, items: I) {
        for item in items {
            self.insert(item);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use proptest::prelude::*;
    use quorate_test_tiers::cases;

    use super::*;
    use crate::Digest;

    /// An operation on a map.
    #[derive(Clone, Copy, Debug)]
    enum MapOperation {
        Insert(u8, u16),
        Update(u8, u16),
        Remove(u8),
    }

    fn steps() -> impl Strategy<Value = Vec<MapOperation>> {
        let step = prop_oneof![
            (0..40_u8, any::<u16>()).prop_map(|(key, value)| MapOperation::Insert(key, value)),
            (0..40_u8, any::<u16>()).prop_map(|(key, value)| MapOperation::Update(key, value)),
            (0..40_u8).prop_map(MapOperation::Remove),
        ];
        prop::collection::vec(step, 0..120)
    }

    fn assert_equivalent<Actual: StableHash + fmt::Debug, Expected: StableHash + fmt::Debug>(
        actual: &Actual,
        expected: &Expected,
    ) {
        assert_eq!(format!("{actual:?} {actual:#?}"), format!("{expected:?} {expected:#?}"));
        assert_eq!(Digest::of(actual), Digest::of(expected));
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(cases(64, 256)))]

        #[test]
        fn map_matches_btree_map_for_any_seed(steps in steps(), probe in 0..40_u8) {
            let (mut actual, mut expected) = (SortedMap::new(), BTreeMap::new());
            for step in steps {
                match step {
                    MapOperation::Insert(key, value) => {
                        prop_assert_eq!(actual.insert(key, value), expected.insert(key, value));
                    }
                    MapOperation::Update(key, value) => {
                        let (actual_value, expected_value) = (actual.get_or_insert_with(key,
                            || value),
                            expected.entry(key).or_insert_with(|| value));
                        prop_assert_eq!(*actual_value, *expected_value);
                        (*actual_value, *expected_value) = (*actual_value ^ 1, *expected_value ^ 1);
                    }
                    MapOperation::Remove(key) => {
                        prop_assert_eq!(actual.get_mut(&key), expected.get_mut(&key));
                        prop_assert_eq!(actual.remove(&key), expected.remove(&key));
                    }
                }
                prop_assert_eq!(actual.len(), expected.len());
                prop_assert_eq!(actual.is_empty(), expected.is_empty());
            }
            assert_equivalent(&actual, &expected);
            prop_assert_eq!(actual.get(&probe), expected.get(&probe));
            prop_assert_eq!(actual.contains_key(&probe), expected.contains_key(&probe));
            prop_assert!(actual.keys().eq(expected.keys()));
            prop_assert!(actual.values().eq(expected.values()));
            let (below, from) = (actual.below(&probe), actual.starting_at(&probe));
            let pair = |(key, value): &(u8, u16)| (*key, *value);
            let pairs = |(key, value): (&u8, &u16)| (*key, *value);
            prop_assert!(below.iter().map(pair).eq(expected.range(..probe).map(pairs)));
            prop_assert!(from.iter().map(pair).eq(expected.range(probe..).map(pairs)));
            prop_assert!(actual.into_iter().eq(expected));
        }

        #[test]
        fn collect_sorts_and_keeps_last_duplicate_for_any_seed(
            one in prop::collection::vec((0..60_u8, any::<u16>()), 0..80),
            other in prop::collection::vec((0..60_u8, any::<u16>()), 0..80),
        ) {
            let actual = [&one, &other].map(|it| it.iter().copied().collect::<SortedMap<_, _>>());
            let expected = [&one, &other].map(|it| it.iter().copied().collect::<BTreeMap<_, _>>());
            assert_equivalent(&actual, &expected);
            prop_assert_eq!(actual[0].cmp(&actual[1]), expected[0].cmp(&expected[1]));
            prop_assert_eq!(actual[0] == actual[1], expected[0] == expected[1]);
        }

        #[test]
        fn set_matches_btree_set_for_any_seed(
            one in prop::collection::vec(0..20_u64, 0..40),
            other in prop::collection::vec(0..20_u64, 0..6),
        ) {
            let actual = [&one, &other].map(|it| it.iter().copied().collect::<SortedSet<_>>());
            let expected = [&one, &other].map(|it| it.iter().copied().collect::<BTreeSet<_>>());
            assert_equivalent(&actual, &expected);
            prop_assert_eq!(actual[1].is_subset(&actual[0]), expected[1].is_subset(&expected[0]));
            prop_assert_eq!(actual[0].cmp(&actual[1]), expected[0].cmp(&expected[1]));
            let ([mut actual, _], [mut expected, _]) = (actual, expected);
            for item in &other {
                prop_assert_eq!(actual.contains(item), expected.contains(item));
                prop_assert_eq!(actual.remove(item), expected.remove(item));
                prop_assert_eq!(actual.insert(item + 7), expected.insert(item + 7));
            }
            actual.extend(other.iter().map(|item| item * 3));
            expected.extend(other.iter().map(|item| item * 3));
            actual.retain(|item| item % 2 == 0);
            expected.retain(|item| item % 2 == 0);
            assert_equivalent(&actual, &expected);
        }
    }
}

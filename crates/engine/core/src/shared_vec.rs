//! A persistent vector with constant-time cloning.
//!
//! Logs, histories and traces change mostly by appending and truncating, and are cloned for every
//! disk write and snapshot. [`SharedVec`] stores its items in reference-counted chunks that clones
//! share.
//!
//! Appending normally copies nothing, even to a shared chunk. Each slot is written only once. A
//! vector never reads past its own length, so it does not see items appended by its clones. When
//! two clones diverge, the clone that appends second finds the slot occupied and copies the last
//! chunk. Modifying a shared item also copies its chunk.

use std::cell::OnceCell;
use std::fmt;
use std::ops::Range;
use std::rc::Rc;

use crate::spine::Spine;
use crate::{Digest, StableHash};

/// Each chunk holds `2^BITS` items.
const BITS: u32 = 5;
const WIDTH: usize = 1 << BITS;
const MASK: usize = WIDTH - 1;
/// The initial tail capacity. It is small because most vectors are short.
const INITIAL_CAPACITY: usize = 4;

/// A vector with constant-time cloning and appending. Indexing and truncation take logarithmic
/// time.
#[derive(Clone)]
pub struct SharedVec<T> {
    /// The full chunks before the tail. They are type-erased so that the code of the tree that
    /// stores them is not duplicated for each item type.
    chunks: Spine,
    /// The last chunk, which may be partly filled.
    tail: Rc<[OnceCell<T>]>,
    length: usize,
}

type Chunk<T> = [OnceCell<T>; WIDTH];

impl<T: Clone + 'static> SharedVec<T> {
    /// Creates an empty vector.
    #[must_use]
    pub fn new() -> Self {
        Self { chunks: Spine::default(), tail: Rc::new([]), length: 0 }
    }

    /// The number of items.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.length
    }

    /// True if the vector is empty.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.length == 0
    }

    /// The item at `index`.
    #[must_use]
    pub fn get(&self, index: usize) -> Option<&T> {
        if index >= self.length {
            return None;
        }
        self.slots_from(index)?.first()?.get()
    }

    /// Returns a mutable reference to an item, first copying its chunk if it is shared.
    pub fn get_mut(&mut self, index: usize) -> Option<&mut T> {
        if index >= self.length {
            return None;
        }
        if let Some(offset) = index.checked_sub(self.tail_start()) {
            if Rc::get_mut(&mut self.tail).is_none() {
                self.tail = copy_chunk(&self.tail, self.tail.len(), self.tail.len());
            }
            return Rc::get_mut(&mut self.tail)?.get_mut(offset)?.get_mut();
        }
        let chunk = self.chunks.get_mut(index >> BITS)?;
        if Rc::get_mut(chunk).is_none() {
            let copy = copy_chunk(chunk.downcast_ref::<Chunk<T>>()?, WIDTH, WIDTH);
            *chunk = Rc::<Chunk<T>>::try_from(copy).ok()?;
        }
        Rc::get_mut(chunk)?.downcast_mut::<Chunk<T>>()?.get_mut(index & MASK)?.get_mut()
    }

    /// The last item.
    #[must_use]
    pub fn last(&self) -> Option<&T> {
        self.get(self.length.checked_sub(1)?)
    }

    /// Appends one item.
    pub fn push(&mut self, item: T) {
        let next_slot = self.tail.get(self.length - self.tail_start());
        if next_slot.is_none_or(|slot| slot.get().is_some()) {
            self.reallocate_tail();
        }
        let _ = self.tail[self.length - self.tail_start()].set(item);
        self.length += 1;
    }

    /// Keeps the first `length` items. The removed items may stay in memory until the next push.
    pub fn truncate(&mut self, length: usize) {
        self.length = self.length.min(length);
        let full_chunks = self.length >> BITS;
        if let Some(chunk) = self.chunks.get(full_chunks).cloned() {
            self.chunks.truncate(full_chunks);
            if let Ok(chunk) = chunk.downcast::<Chunk<T>>() {
                self.tail = chunk;
            }
        }
    }

    /// All items in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + '_ {
        self.range(0, self.length)
    }

    /// Iterates over the items in `start..end`. Both bounds are clamped to the vector's length.
    pub fn range(&self, start: usize, end: usize) -> impl DoubleEndedIterator<Item = &T> + '_ {
        Iter { vector: self, indexes: start..end.min(self.length), slots: &[] }
    }

    /// True if the two vectors share all their storage, which implies that they are equal.
    #[must_use]
    pub fn shares_storage_with(&self, other: &Self) -> bool {
        self.length == other.length
            && Rc::ptr_eq(&self.tail, &other.tail)
            && self.chunks.shares_storage_with(&other.chunks)
    }

    /// The number of leading items whose storage both vectors share. Those items are equal, and
    /// later ones may be equal too.
    #[must_use]
    pub fn shared_prefix_len(&self, other: &Self) -> usize {
        let length = self.length.min(other.length);
        let address = |vector: &Self, index| vector.slots_from(index).map(<[_]>::as_ptr);
        let mut shared = 0;
        if self.chunks.shares_storage_with(&other.chunks) {
            shared = self.tail_start();
        }
        while shared < length && address(self, shared) == address(other, shared) {
            shared += WIDTH;
        }
        shared.min(length)
    }

    /// Returns the slots from `index` to the end of its chunk.
    fn slots_from(&self, index: usize) -> Option<&[OnceCell<T>]> {
        match index.checked_sub(self.tail_start()) {
            Some(offset) => self.tail.get(offset..),
            None => self.chunk(index)?.get(index & MASK..),
        }
    }

    /// Returns the full chunk that contains `index`.
    fn chunk(&self, index: usize) -> Option<&Chunk<T>> {
        self.chunks.get(index >> BITS)?.downcast_ref()
    }

    /// The index of the first slot in the tail.
    const fn tail_start(&self) -> usize {
        self.chunks.len() << BITS
    }

    /// Allocates a new tail. This is needed when the tail is full or a clone has already filled the
    /// next slot.
    #[cold]
    fn reallocate_tail(&mut self) {
        let mut retained = self.length - self.tail_start();
        if retained == WIDTH
            && let Ok(chunk) = Rc::<Chunk<T>>::try_from(Rc::clone(&self.tail))
        {
            self.chunks.push(chunk);
            retained = 0;
        }
        let slots = if self.length < INITIAL_CAPACITY { INITIAL_CAPACITY } else { WIDTH };
        self.tail = copy_chunk(&self.tail, retained, slots);
    }
}

/// An iterator that looks up each chunk only once.
struct Iter<'a, T> {
    vector: &'a SharedVec<T>,
    indexes: Range<usize>,
    /// The remaining slots of the current chunk.
    slots: &'a [OnceCell<T>],
}

impl<'a, T: Clone + 'static> Iterator for Iter<'a, T> {
    type Item = &'a T;

    fn next(&mut self) -> Option<&'a T> {
        let index = self.indexes.next()?;
        if self.slots.is_empty() {
            self.slots = self.vector.slots_from(index)?;
        }
        self.slots.split_off_first()?.get()
    }
}

impl<T: Clone + 'static> DoubleEndedIterator for Iter<'_, T> {
    fn next_back(&mut self) -> Option<Self::Item> {
        self.vector.get(self.indexes.next_back()?)
    }
}

/// Allocates a chunk with `slots` slots and clones the first `retained` items into it.
fn copy_chunk<T: Clone>(items: &[OnceCell<T>], retained: usize, slots: usize) -> Rc<[OnceCell<T>]> {
    let mut copy: Rc<[OnceCell<T>]> = (0..slots).map(|_| OnceCell::new()).collect();
    if let Some(slots) = Rc::get_mut(&mut copy) {
        slots[..retained].clone_from_slice(&items[..retained]);
    }
    copy
}

impl<T: Clone + 'static> Default for SharedVec<T> {
    fn default() -> Self {
        Self::new()
    }
}

impl<T: Clone + 'static> FromIterator<T> for SharedVec<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut vector = Self::new();
        vector.extend(items);
        vector
    }
}

impl<T: Clone + 'static> Extend<T> for SharedVec<T> {
    fn extend<I: IntoIterator<Item = T>>(&mut self, items: I) {
        for item in items {
            self.push(item);
        }
    }
}

impl<T: Clone + PartialEq + 'static> PartialEq for SharedVec<T> {
    fn eq(&self, other: &Self) -> bool {
        self.shares_storage_with(other)
            || (self.length == other.length && self.iter().eq(other.iter()))
    }
}

impl<T: Clone + Eq + 'static> Eq for SharedVec<T> {}

impl<T: Clone + StableHash + 'static> StableHash for SharedVec<T> {
    fn stable_hash(&self, digest: &mut Digest) {
        self.length.stable_hash(digest);
        for item in self.iter() {
            item.stable_hash(digest);
        }
    }
}

impl<T: Clone + fmt::Debug + 'static> fmt::Debug for SharedVec<T> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.debug_list().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::random::{Purpose, Random, below};

    /// Checks the vector against a reference `Vec` while switching between clones. A write to one
    /// clone must never be visible in another.
    #[test]
    fn matches_vec_under_random_operations() {
        let random = Random::new(7);
        let mut shared = SharedVec::new();
        let mut reference: Vec<u64> = Vec::new();
        let mut saved_clones: Vec<(SharedVec<u64>, Vec<u64>)> = Vec::new();
        for step in 0..60_000 {
            let draw = random.draw(Purpose::Choice, 0, 0, step);
            let argument = random.draw(Purpose::Choice, 0, 1, step);
            match draw % 1_000 {
                0..=3 => {
                    let length = below(argument, reference.len() as u64 + 1) as usize;
                    shared.truncate(length);
                    reference.truncate(length);
                }
                4..=100 if !reference.is_empty() => {
                    let index = below(argument, reference.len() as u64) as usize;
                    reference[index] = step;
                    assert!(shared.get_mut(index).map(|item| *item = step).is_some());
                }
                101..=104 => saved_clones.push((shared.clone(), reference.clone())),
                105..=115 if !saved_clones.is_empty() => {
                    let index = below(argument, saved_clones.len() as u64) as usize;
                    let current = (shared, reference);
                    (shared, reference) = std::mem::replace(&mut saved_clones[index], current);
                }
                _ => {
                    shared.push(step);
                    reference.push(step);
                }
            }
            assert_eq!(shared.len(), reference.len());
            assert_eq!(shared.last(), reference.last());
        }
        for (old, expected) in &saved_clones {
            assert!(old.iter().eq(expected.iter()));
            assert_eq!(old.get(old.len()), None);
            let length = old.shared_prefix_len(&shared);
            assert_eq!(expected[..length], reference[..length]);
        }
    }

    #[test]
    fn iterates_over_long_vector() {
        let vector: SharedVec<usize> = (0..100_000).collect();
        assert!(vector.iter().copied().eq(0..100_000));
        assert!(vector.range(31, 34).copied().eq(31..34));
        let mut range = vector.range(30, 70).copied();
        assert_eq!((range.next(), range.next_back()), (Some(30), Some(69)));
        assert!(range.eq(31..69));
        assert_eq!(vector.range(100_001, usize::MAX).count(), 0);
        assert!(vector.clone().shares_storage_with(&vector));

        let mut changed = vector.clone();
        changed.extend(0..100);
        assert_eq!(changed.shared_prefix_len(&vector), 100_000);
        assert!(changed.get_mut(70).map(|item| *item = 0).is_some());
        assert_eq!(changed.shared_prefix_len(&vector), 64);
    }
}

//! An array that is cheap to snapshot when few items change between snapshots.

use std::ops::{Index, IndexMut};
use std::rc::Rc;

/// Arrays up to this length are copied rather than shared, because sharing slows down every write.
const COPIED_LENGTH_MAX: usize = 1_024;

/// A fixed-length array. In a large array, each item is copy-on-write, so a snapshot of 10,000
/// nodes copies only the items that change.
#[derive(Clone, Debug)]
pub struct SharedItems<T>(Items<T>);

#[derive(Clone, Debug)]
enum Items<T> {
    Copied(Vec<T>),
    Shared(Vec<Rc<T>>),
}

impl<T: Clone> SharedItems<T> {
    /// Creates an array of `count` clones of `item`.
    pub(crate) fn new(item: T, count: usize) -> Self {
        Self(if count <= COPIED_LENGTH_MAX {
            Items::Copied(vec![item; count])
        } else {
            let item = Rc::new(item);
            Items::Shared(vec![item; count])
        })
    }

    /// The number of items.
    #[must_use]
    pub const fn len(&self) -> usize {
        match &self.0 {
            Items::Copied(items) => items.len(),
            Items::Shared(items) => items.len(),
        }
    }

    /// True if the array is empty.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The item at `index`.
    #[must_use]
    pub fn get(&self, index: usize) -> Option<&T> {
        (index < self.len()).then(|| &self[index])
    }

    /// All items, in order.
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        (0..self.len()).map(|index| &self[index])
    }

    /// The number of items that a clone shares with the original.
    pub(crate) const fn shared_count(&self) -> usize {
        match &self.0 {
            Items::Copied(_) => 0,
            Items::Shared(items) => items.len(),
        }
    }

    /// The number of bytes that a clone copies, excluding the items' heap allocations.
    pub(crate) const fn cloned_bytes(&self) -> usize {
        match &self.0 {
            Items::Copied(items) => items.len() * size_of::<T>(),
            Items::Shared(items) => items.len() * size_of::<Rc<T>>(),
        }
    }
}

impl<T: Clone> Index<usize> for SharedItems<T> {
    type Output = T;

    fn index(&self, index: usize) -> &T {
        match &self.0 {
            Items::Copied(items) => &items[index],
            Items::Shared(items) => &items[index],
        }
    }
}

/// Copies the item first if it is shared.
impl<T: Clone> IndexMut<usize> for SharedItems<T> {
    fn index_mut(&mut self, index: usize) -> &mut T {
        match &mut self.0 {
            Items::Copied(items) => &mut items[index],
            Items::Shared(items) => Rc::make_mut(&mut items[index]),
        }
    }
}

//! The radix tree that indexes the chunks of a [`SharedVec`](crate::SharedVec).
//!
//! Chunks are type-erased, so all item types use one copy of this code. Clones share the whole
//! tree. Modifying a chunk copies only the shared nodes between the root and that chunk.

use std::any::Any;
use std::rc::Rc;

/// Each node has up to `2^BITS` children.
const BITS: u32 = 5;
const WIDTH: usize = 1 << BITS;
const MASK: usize = WIDTH - 1;

/// A sequence of chunks with constant-time cloning. Appending, indexing and truncation take
/// logarithmic time.
#[derive(Clone, Default)]
pub(crate) struct Spine {
    root: Rc<Node>,
    length: usize,
    /// The number of levels below the root.
    height: u32,
}

/// A tree node. Leaves hold chunks, and inner nodes hold children.
#[derive(Clone, Default)]
struct Node {
    chunks: Vec<Rc<dyn Any>>,
    children: Vec<Rc<Node>>,
}

impl Spine {
    /// The number of chunks.
    pub(crate) const fn len(&self) -> usize {
        self.length
    }

    pub(crate) fn get(&self, index: usize) -> Option<&Rc<dyn Any>> {
        let mut node = &self.root;
        for level in (1..=self.height).rev() {
            node = node.children.get(child_index_at(index, level))?;
        }
        node.chunks.get(child_index_at(index, 0)).filter(|_| index < self.length)
    }

    /// Returns a mutable reference to a chunk, copying the shared nodes on its path.
    pub(crate) fn get_mut(&mut self, index: usize) -> Option<&mut Rc<dyn Any>> {
        let mut node = Rc::make_mut(&mut self.root);
        for level in (1..=self.height).rev() {
            node = Rc::make_mut(node.children.get_mut(child_index_at(index, level))?);
        }
        node.chunks.get_mut(child_index_at(index, 0))
    }

    pub(crate) fn push(&mut self, chunk: Rc<dyn Any>) {
        if self.length == WIDTH << (self.height * BITS) {
            let children = vec![std::mem::take(&mut self.root)];
            self.root = Rc::new(Node { children, ..Node::default() });
            self.height += 1;
        }
        let mut node = Rc::make_mut(&mut self.root);
        for level in (1..=self.height).rev() {
            let child_index = child_index_at(self.length, level);
            if child_index == node.children.len() {
                node.children.push(Rc::default());
            }
            node = Rc::make_mut(&mut node.children[child_index]);
        }
        node.chunks.push(chunk);
        self.length += 1;
    }

    /// Keeps the first `length` chunks.
    pub(crate) fn truncate(&mut self, length: usize) {
        self.length = self.length.min(length);
        let Some(last) = self.length.checked_sub(1) else {
            *self = Self::default();
            return;
        };
        let mut node = Rc::make_mut(&mut self.root);
        for level in (1..=self.height).rev() {
            let child_index = child_index_at(last, level);
            node.children.truncate(child_index + 1);
            node = Rc::make_mut(&mut node.children[child_index]);
        }
        node.chunks.truncate(child_index_at(last, 0) + 1);
        self.collapse_root();
    }

    /// True if the two sequences share the same tree.
    pub(crate) fn shares_storage_with(&self, other: &Self) -> bool {
        self.length == other.length && Rc::ptr_eq(&self.root, &other.root)
    }

    /// Reduces the tree to its minimum height by repeatedly replacing the root with its only child.
    fn collapse_root(&mut self) {
        while self.height > 0 && self.length <= WIDTH << ((self.height - 1) * BITS) {
            let Some(child) = self.root.children.first().cloned() else { return };
            self.root = child;
            self.height -= 1;
        }
    }
}

/// Returns the child index at `level` on the path to `index`.
const fn child_index_at(index: usize, level: u32) -> usize {
    (index >> (level * BITS)) & MASK
}

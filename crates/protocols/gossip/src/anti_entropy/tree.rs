//! A Merkle tree over a store. Equal root hashes imply equal stores. If the root hashes differ,
//! descending into the mismatched subtrees finds the keys that differ.

use quorate_core::{Digest, Key};

use super::Item;

/// The number of levels below the root.
pub const DEPTH: u8 = 3;

/// The number of leaves.
const LEAVES: usize = 1 << DEPTH;

/// A tree node, as a pair of its index within the level and its hash.
pub type NodeHash = (u8, u64);

/// The hashes of a Merkle tree in level order.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Tree([u64; 2 * LEAVES]);

impl Tree {
    /// Builds the tree for the given items, which may be in any order.
    #[must_use]
    pub fn from_items<'a>(items: impl Iterator<Item = &'a Item>) -> Self {
        // Heap layout: the children of node `i` are at `2i` and `2i + 1`.
        let mut hashes = [0_u64; 2 * LEAVES];
        for item in items {
            if let Some(leaf) = hashes.get_mut(LEAVES + usize::from(leaf(item.key))) {
                *leaf = leaf.wrapping_add(item.digest());
            }
        }
        for index in (1..LEAVES).rev() {
            let children =
                [2 * index, 2 * index + 1].map(|child| hashes.get(child).copied().unwrap_or(0));
            if let Some(hash) = hashes.get_mut(index)
                && children != [0, 0]
            {
                *hash = Digest::of(&children);
            }
        }
        Self(hashes)
    }

    /// Returns the hash of a node.
    #[must_use]
    pub fn hash(&self, level: u8, index: u8) -> u64 {
        let heap_index = (1 << level.min(DEPTH)) + usize::from(index);
        self.0.get(heap_index).copied().unwrap_or(0)
    }
}

/// Returns the index of the leaf that covers `key`.
#[must_use]
pub fn leaf(key: Key) -> u8 {
    (Digest::of(&key) >> (u64::BITS - u32::from(DEPTH))) as u8
}

#[cfg(test)]
mod tests {
    use quorate_core::{NodeId, RequestId};

    use super::super::{Content, Timestamp};
    use super::*;

    #[test]
    fn only_path_to_changed_key_differs() {
        let item = |key, value| Item {
            key,
            timestamp: Timestamp { time: 1, site: NodeId::new(0) },
            content: Content::Value(value),
            id: RequestId { client: NodeId::client(0), sequence: 1 },
        };
        let [x, y, z] = Key::WORKLOAD;
        let original = Tree::from_items([item(x, 1), item(y, 2), item(z, 3)].iter());
        let modified = Tree::from_items([item(z, 3), item(x, 1), item(y, 9)].iter());
        for level in 0..=DEPTH {
            for index in 0..1 << level {
                let leads_to_y = leaf(y) >> (DEPTH - level) == index;
                let differs = original.hash(level, index) != modified.hash(level, index);
                assert_eq!(differs, leads_to_y, "{level} {index}");
            }
        }
    }
}

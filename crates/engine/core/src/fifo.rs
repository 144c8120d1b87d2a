//! Short first-in, first-out queues.

/// Removes and returns the first item of a short queue. The queue is a `Vec` because
/// `VecDeque::clone` generates five times as much code as `Vec::clone`.
pub fn take_first<Item>(queue: &mut Vec<Item>) -> Option<Item> {
    (!queue.is_empty()).then(|| queue.remove(0))
}

//! The search tree, which records how each visited state was first reached.

use std::sync::Arc;

/// The number of entries per chunk.
const CHUNK_LEN: usize = 1 << 14;

/// The sentinel parent number for initial states.
const NO_PARENT: u32 = u32::MAX;

/// The transition by which a state was first reached.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Predecessor {
    parent: u32,
    /// The index in the parent's transition list. For an initial state, this is the index in the
    /// list of initial states.
    pub(crate) step: u32,
}

impl Predecessor {
    pub(crate) fn new(parent: Option<u32>, step: u32) -> Self {
        Self { parent: parent.unwrap_or(NO_PARENT), step }
    }

    /// The parent's state number, or `None` for an initial state.
    pub(crate) fn parent(self) -> Option<u32> {
        (self.parent != NO_PARENT).then_some(self.parent)
    }
}

/// A path through the state space.
#[derive(Clone, Default)]
pub(crate) struct Path {
    /// The index of the initial state.
    pub(crate) start: usize,
    /// The transitions taken. Each is an index into the enabled transitions of its source state.
    pub(crate) steps: Vec<u32>,
}

/// The predecessor of each state, indexed by state number. Full chunks are shared between clones,
/// so sending a copy to another thread is cheap.
#[derive(Clone, Default)]
pub(crate) struct Predecessors {
    full_chunks: Vec<Arc<[Predecessor]>>,
    last_chunk: Vec<Predecessor>,
}

impl Predecessors {
    /// Appends a state and returns its number.
    pub(crate) fn push(&mut self, predecessor: Predecessor) -> u32 {
        let number = self.full_chunks.len() * CHUNK_LEN + self.last_chunk.len();
        self.last_chunk.push(predecessor);
        if self.last_chunk.len() == CHUNK_LEN {
            self.full_chunks.push(self.last_chunk.drain(..).collect());
        }
        number as u32
    }

    pub(crate) fn get(&self, number: u32) -> Predecessor {
        let chunk = self.full_chunks.get(number as usize / CHUNK_LEN);
        chunk.map_or(&*self.last_chunk, |chunk| chunk)[number as usize % CHUNK_LEN]
    }

    /// Returns the path by which a state was first reached.
    pub(crate) fn path_to(&self, number: u32) -> Path {
        let (mut predecessor, mut steps) = (self.get(number), Vec::new());
        while let Some(parent) = predecessor.parent() {
            steps.push(predecessor.step);
            predecessor = self.get(parent);
        }
        steps.reverse();
        Path { start: predecessor.step as usize, steps }
    }

    pub(crate) const fn bytes(&self) -> u64 {
        let entries = self.full_chunks.len() * CHUNK_LEN + self.last_chunk.capacity();
        (entries * size_of::<Predecessor>()) as u64
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_cross_chunk_boundaries() {
        let mut predecessors = Predecessors::default();
        assert_eq!(predecessors.push(Predecessor::new(None, 3)), 0);
        for number in 1..50_000 {
            assert_eq!(predecessors.push(Predecessor::new(Some(number / 100), number % 7)), number);
        }
        let path = predecessors.path_to(49_999);
        assert_eq!((path.start, path.steps), (3, vec![4, 499 % 7, 49_999 % 7]));
    }
}

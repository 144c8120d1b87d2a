//! The transitive closure of a precedence relation.

/// A relation whose transitive closure is updated on every insertion.
#[derive(Clone)]
pub(super) struct TransitiveClosure {
    row_words: usize,
    /// A bit matrix with one row of successors per element.
    matrix: Vec<u64>,
    cyclic: bool,
}

impl TransitiveClosure {
    /// Creates an empty relation over `len` elements.
    pub(super) fn new(len: usize) -> Self {
        let row_words = len.div_ceil(64);
        Self { row_words, matrix: vec![0; len * row_words], cyclic: false }
    }

    /// Returns true if `before` precedes `after`.
    pub(super) fn precedes(&self, before: usize, after: usize) -> bool {
        self.matrix[before * self.row_words + after / 64] >> (after % 64) & 1 == 1
    }

    /// Returns true if the relation has a cycle.
    pub(super) const fn is_cyclic(&self) -> bool {
        self.cyclic
    }

    /// Adds an edge. Returns true if it creates a cycle.
    pub(super) fn add(&mut self, before: usize, after: usize) -> bool {
        let creates_cycle = before == after || self.precedes(after, before);
        self.cyclic |= creates_cycle;
        if before != after && !self.precedes(before, after) {
            let mut row = self.matrix[after * self.row_words..][..self.row_words].to_vec();
            row[after / 64] |= 1 << (after % 64);
            for element in 0..self.matrix.len() / self.row_words {
                if element == before || self.precedes(element, before) {
                    let successors = &mut self.matrix[element * self.row_words..][..self.row_words];
                    successors
                        .iter_mut()
                        .zip(&row)
                        .for_each(|(word, added_bits)| *word |= added_bits);
                }
            }
        }
        creates_cycle
    }
}

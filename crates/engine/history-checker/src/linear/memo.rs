//! The memoization cache of visited search states.

use quorate_core::Digest;

use super::interned::NO_INDEX;

/// A bit set of linearized operations. Completed operations come first, and open operations (those
/// without a response) start at the next word boundary.
#[derive(Clone)]
pub(crate) struct LinearizedSet {
    words: Vec<u64>,
    /// The number of completed operations.
    completed_count: usize,
    /// The number of leading words with all bits set (`full_words`), and the index after the last
    /// nonzero word (`end`). Both cover only the completed operations. They are maintained
    /// incrementally to avoid a linear scan at every step.
    full_words: usize,
    end: usize,
    /// The incremental hash of the completed operations in the set.
    fingerprint: u64,
}

impl LinearizedSet {
    /// Creates an empty set sized for the given numbers of completed and total operations.
    pub(crate) fn new(completed_count: usize, total: usize) -> Self {
        let words = vec![0; completed_count.div_ceil(64) + (total - completed_count).div_ceil(64)];
        Self { words, completed_count, full_words: 0, end: 0, fingerprint: 0 }
    }

    /// Returns true if the operation is linearized. Always returns true for `NO_INDEX`.
    pub(crate) fn contains(&self, number: u32) -> bool {
        let (word, bit) = self.locate(number);
        self.words.get(word).is_none_or(|word| word & bit != 0)
    }

    pub(crate) fn set(&mut self, number: u32, value: bool) {
        let (slot, bit) = self.locate(number);
        let word = &mut self.words[slot];
        *word = if value { *word | bit } else { *word & !bit };
        if number as usize >= self.completed_count {
            return;
        }
        self.fingerprint ^= Digest::of(&u64::from(number));
        if value {
            self.end = self.end.max(slot + 1);
            while self.full_words < self.end && self.words[self.full_words] == u64::MAX {
                self.full_words += 1;
            }
        } else {
            self.full_words = self.full_words.min(slot);
            while self.end > 0 && self.words[self.end - 1] == 0 {
                self.end -= 1;
            }
        }
    }

    /// Returns an operation's word index and bit mask.
    const fn locate(&self, number: u32) -> (usize, u64) {
        let (number, completed_count) = (number as usize, self.completed_count);
        if number < completed_count {
            return (number / 64, 1 << (number % 64));
        }
        (
            completed_count.div_ceil(64) + (number - completed_count) / 64,
            1 << ((number - completed_count) % 64),
        )
    }
}

/// A set of search states. A search state consists of the model state and the set of linearized
/// operations.
///
/// An open operation that has not been linearized can still be linearized later or omitted, so a
/// search state with fewer linearized open operations has more options. State A therefore
/// *dominates* state B if the open operations linearized in A are a subset of those in B, and the
/// states are otherwise equal.
///
/// Entries with equal hashes are compared in full, so there are no false positives.
#[derive(Clone, Default)]
pub(crate) struct Memo {
    /// One table for each value of `LinearizedSet::full_words`. The search uses only a few tables
    /// at a time, so lookups stay in the CPU cache regardless of history length.
    tables: Vec<Table>,
    memory: usize,
}

impl Memo {
    /// Inserts a search state. Returns false if it was already visited or is dominated.
    pub(crate) fn insert(&mut self, linearized: &LinearizedSet, state: u32) -> bool {
        if self.tables.len() <= linearized.full_words {
            self.tables.resize(linearized.full_words + 1, Table::default());
        }
        let table = &mut self.tables[linearized.full_words];
        let before = table.memory();
        let is_new = table.insert(linearized, state);
        self.memory += table.memory() - before;
        is_new
    }

    /// The approximate memory use in bytes.
    pub(crate) const fn memory(&self) -> usize {
        self.memory
    }
}

#[derive(Clone, Default)]
struct Table {
    /// Packed entries. Each entry starts with a header: the hash, the model state and a word count.
    /// The bit set of completed operations follows, without its leading all-ones words and trailing
    /// zero words. The bit set of open operations comes last.
    entries: Vec<u64>,
    /// An open-addressing hash table of entry offsets. Its length is a power of two.
    slots: Vec<u32>,
    count: usize,
}

/// The number of header words in an entry.
const HEADER_WORDS: usize = 2;
const SLOTS_MIN: usize = 64;

impl Table {
    fn insert(&mut self, linearized: &LinearizedSet, state: u32) -> bool {
        let LinearizedSet { full_words, end, fingerprint, .. } = *linearized;
        let words = &linearized.words[full_words..end];
        let open = &linearized.words[linearized.completed_count.div_ceil(64)..];
        let header = u64::from(state) << 32 | words.len() as u64;
        let mut digest = Digest::default();
        digest.word(fingerprint);
        digest.word(u64::from(state));
        let fingerprint = digest.finish();
        if 2 * (self.count + 1) > self.slots.len() {
            self.grow();
        }
        let mask = self.slots.len() - 1;
        let mut slot = fingerprint as usize & mask;
        while self.slots[slot] != NO_INDEX {
            let offset = self.slots[slot] as usize;
            if self.entries[offset] == fingerprint && self.entries[offset + 1] == header {
                let stored = &self.entries[offset + HEADER_WORDS..];
                let (stored, rest) = stored.split_at(words.len());
                let used = rest.iter().zip(open);
                if stored == words && used.into_iter().all(|(used, current)| used & !current == 0) {
                    return false;
                }
            }
            slot = (slot + 1) & mask;
        }
        self.slots[slot] = self.entries.len() as u32;
        self.entries.extend([fingerprint, header]);
        self.entries.extend(words);
        self.entries.extend(open);
        self.count += 1;
        true
    }

    fn grow(&mut self) {
        let mask = (2 * self.slots.len()).max(SLOTS_MIN) - 1;
        let mut slots = vec![NO_INDEX; mask + 1];
        for offset in self.slots.iter().copied().filter(|offset| *offset != NO_INDEX) {
            let mut slot = self.entries[offset as usize] as usize & mask;
            while slots[slot] != NO_INDEX {
                slot = (slot + 1) & mask;
            }
            slots[slot] = offset;
        }
        self.slots = slots;
    }

    const fn memory(&self) -> usize {
        8 * self.entries.len() + 4 * self.slots.len()
    }
}

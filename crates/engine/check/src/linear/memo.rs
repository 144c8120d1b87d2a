//! The search's memo: sets of operations, each with the state that they led to.

use std::hash::Hasher;

use quorate_proto::Digest;

use super::machine::NOTHING;

/// A bit set of linearized operations: first the returned ones, then, from a word of their own on,
/// the open ones.
#[derive(Clone)]
pub(crate) struct Happened {
    words: Vec<u64>,
    /// The number of returned operations.
    closed: usize,
    /// Of the words about these: how many in front are full, and where those that are not empty
    /// end. To count them anew at each step would take the longer, the longer a history is.
    full: usize,
    end: usize,
    /// The fingerprint of those that came back.
    fingerprint: u64,
}

impl Happened {
    /// Nothing did, of so many that came back and so many in all.
    pub(crate) fn new(closed: usize, all: usize) -> Self {
        let words = vec![0; closed.div_ceil(64) + (all - closed).div_ceil(64)];
        Self { words, closed, full: 0, end: 0, fingerprint: 0 }
    }

    /// True if an operation happened; "nothing" always did.
    pub(crate) fn contains(&self, number: u32) -> bool {
        let (word, bit) = self.place_of(number);
        self.words.get(word).is_none_or(|word| word & bit != 0)
    }

    pub(crate) fn set(&mut self, number: u32, whether: bool) {
        let (place, bit) = self.place_of(number);
        let word = &mut self.words[place];
        *word = if whether { *word | bit } else { *word & !bit };
        if number as usize >= self.closed {
            return;
        }
        self.fingerprint ^= Digest::of(&u64::from(number));
        if whether {
            self.end = self.end.max(place + 1);
            while self.full < self.end && self.words[self.full] == u64::MAX {
                self.full += 1;
            }
        } else {
            self.full = self.full.min(place);
            while self.end > 0 && self.words[self.end - 1] == 0 {
                self.end -= 1;
            }
        }
    }

    /// The word and the bit of an operation.
    const fn place_of(&self, number: u32) -> (usize, u64) {
        let (number, closed) = (number as usize, self.closed);
        if number < closed {
            return (number / 64, 1 << (number % 64));
        }
        (closed.div_ceil(64) + (number - closed) / 64, 1 << ((number - closed) % 64))
    }
}

/// A set of triples: a set of operations that came back, the state, and a set of open operations.
///
/// An open operation that did not happen yet still may, and need not. So a triple is worth nothing
/// if there is another with the same operations that came back, the same state, and fewer open
/// ones used up: whatever is possible after the one is possible after the other.
///
/// Equal fingerprints are compared bit by bit, so it never takes one triple for another.
#[derive(Clone, Default)]
pub(crate) struct Memo {
    /// A table for each number of full words in front. A search stays among a few of them for
    /// long, so what it looks up is in the processor's cache, however long the history is.
    tables: Vec<Table>,
    memory: usize,
}

impl Memo {
    /// Takes a triple in; says whether it is worth something.
    pub(crate) fn insert(&mut self, happened: &Happened, state: u32) -> bool {
        if self.tables.len() <= happened.full {
            self.tables.resize(happened.full + 1, Table::default());
        }
        let table = &mut self.tables[happened.full];
        let before = table.memory();
        let is_new = table.insert(happened, state);
        self.memory += table.memory() - before;
        is_new
    }

    /// About how many bytes all this takes.
    pub(crate) const fn memory(&self) -> usize {
        self.memory
    }
}

#[derive(Clone, Default)]
struct Table {
    /// Entries one after the other: fingerprint; state and the number of words; the words about
    /// operations that came back, without full ones in front and empty ones at the end; the words
    /// about open ones.
    entries: Vec<u64>,
    /// Open addressing: where an entry begins, at a power of two of places.
    places: Vec<u32>,
    count: usize,
}

/// Words before the set in an entry.
const HEADER: usize = 2;
const PLACES_LEAST: usize = 64;

impl Table {
    fn insert(&mut self, happened: &Happened, state: u32) -> bool {
        let Happened { full, end, fingerprint, .. } = *happened;
        let words = &happened.words[full..end];
        let open = &happened.words[happened.closed.div_ceil(64)..];
        let about = u64::from(state) << 32 | words.len() as u64;
        let mut digest = Digest::default();
        digest.word(fingerprint);
        digest.word(u64::from(state));
        let fingerprint = digest.finish();
        if 2 * (self.count + 1) > self.places.len() {
            self.grow();
        }
        let mask = self.places.len() - 1;
        let mut place = fingerprint as usize & mask;
        while self.places[place] != NOTHING {
            let at = self.places[place] as usize;
            if self.entries[at] == fingerprint && self.entries[at + 1] == about {
                let known = &self.entries[at + HEADER..];
                let (known, rest) = known.split_at(words.len());
                let used = rest.iter().zip(open);
                if known == words && used.into_iter().all(|(used, now)| used & !now == 0) {
                    return false;
                }
            }
            place = (place + 1) & mask;
        }
        self.places[place] = self.entries.len() as u32;
        self.entries.extend([fingerprint, about]);
        self.entries.extend(words);
        self.entries.extend(open);
        self.count += 1;
        true
    }

    fn grow(&mut self) {
        let mask = (2 * self.places.len()).max(PLACES_LEAST) - 1;
        let mut places = vec![NOTHING; mask + 1];
        for at in self.places.iter().copied().filter(|at| *at != NOTHING) {
            let mut place = self.entries[at as usize] as usize & mask;
            while places[place] != NOTHING {
                place = (place + 1) & mask;
            }
            places[place] = at;
        }
        self.places = places;
    }

    const fn memory(&self) -> usize {
        8 * self.entries.len() + 4 * self.places.len()
    }
}

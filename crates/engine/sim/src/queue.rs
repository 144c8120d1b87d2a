//! The order of things to come: by tick, then by the sequence in which they were scheduled.

use std::cell::Cell;
use std::cmp::Ordering;
use std::collections::BinaryHeap;

use quorate_proto::{Tick, TimerCode};

/// A pending event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Due {
    /// The flight in this place arrives.
    Flight(u32),
    /// A timer of a node expires.
    Timer(u16, TimerCode),
    /// The oldest write of a node is durable.
    Write(u16),
    /// A node starts for the first time.
    Boot(u16),
    /// A client has waited long enough for its answer.
    Patience(u16),
    /// A client asks on its own.
    Workload(u16),
    /// A node learns that its stream to another one broke.
    Disconnect(u16, u16),
}

/// An entry of the queue.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Entry {
    pub(crate) tick: Tick,
    pub(crate) sequence: u64,
    pub(crate) due: Due,
}

impl Entry {
    /// Tick and sequence as one number, so that one comparison decides.
    const fn key(&self) -> u128 {
        (self.tick as u128) << 64 | self.sequence as u128
    }
}

impl PartialEq for Entry {
    fn eq(&self, other: &Self) -> bool {
        self.key() == other.key()
    }
}

impl Eq for Entry {}

impl PartialOrd for Entry {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Entry {
    /// The earliest entry is the greatest, so that the heap gives it first.
    fn cmp(&self, other: &Self) -> Ordering {
        other.key().cmp(&self.key())
    }
}

/// The number of entries kept in order. To insert one among so few takes less time than a heap
/// does.
const SOON_MAX: usize = 32;

/// Ticks in a span, as a power of two: about 8 milliseconds.
const SPAN_BITS: u32 = 13;
/// The bits in a digit of a span's number.
const DIGIT_BITS: u32 = 8;

/// All entries, the earliest first. Entries that no longer count stay until they come up; whoever
/// takes one out decides by its sequence number whether it still stands for something.
#[derive(Clone, Debug, Default)]
pub(crate) struct Queue {
    /// The earliest entries in order, the very first one last. Empty only if there is none at all.
    soon: Vec<Entry>,
    /// The others up to the end of a certain span, none of them earlier than any in `soon`.
    later: BinaryHeap<Entry>,
    span: Tick,
    /// The later entries, in no order: thousands of timers wait here until their time comes. There
    /// is a list for each value of the highest digit in which a span differs from the present one,
    /// as in a hierarchical timing wheel (Varghese and Lauck, 1987).
    distant: Vec<Vec<Entry>>,
    /// The number of entries beside those in `soon`.
    others: usize,
    sequence: u64,
}

impl Queue {
    /// A sequence number that no entry has had yet.
    pub(crate) const fn next_sequence(&mut self) -> u64 {
        self.sequence += 1;
        self.sequence
    }

    /// Schedules something under a sequence number of its own, which it gives back.
    pub(crate) fn push(&mut self, tick: Tick, due: Due) -> u64 {
        let sequence = self.next_sequence();
        self.push_as(tick, sequence, due);
        sequence
    }

    /// Schedules something under the latest sequence number, so that ticks alone decide its place.
    #[inline(always)]
    pub(crate) fn push_as_latest(&mut self, tick: Tick, due: Due) {
        self.insert(tick, self.sequence, due, |other| other.tick <= tick);
    }

    /// Schedules something under a sequence number that was taken before.
    pub(crate) fn push_as(&mut self, tick: Tick, sequence: u64, due: Due) {
        let entry = Entry { tick, sequence, due };
        self.insert(tick, sequence, due, |other| other.key() < entry.key());
    }

    #[inline(always)] // Once for each kind of comparison.
    fn insert(&mut self, tick: Tick, sequence: u64, due: Due, is_sooner: impl Fn(&Entry) -> bool) {
        let is_after_soon = || self.soon.first().is_some_and(&is_sooner);
        if self.others > 0 && self.may_follow_others(tick) && is_after_soon() {
            self.put_off(tick, sequence, due);
            return;
        }
        // Whatever comes sooner moves up by one place, by cells so that no index is checked. To
        // push the entry itself would take it through memory first.
        self.soon.push(Entry { tick: 0, sequence: 0, due: Due::Flight(0) });
        let places = Cell::from_mut(self.soon.as_mut_slice()).as_slice_of_cells();
        let mut places = places.iter().rev();
        let Some(mut free) = places.next() else { return };
        for sooner in places.take_while(|place| is_sooner(&place.get())) {
            free.set(sooner.get());
            free = sooner;
        }
        free.set(Entry { tick, sequence, due });
        if self.soon.len() > SOON_MAX {
            self.spill();
        }
    }

    /// False if all entries beside those in `soon` are later than this tick.
    fn may_follow_others(&self, tick: Tick) -> bool {
        tick >> SPAN_BITS > self.span || !self.later.is_empty()
    }

    #[cold]
    fn spill(&mut self) {
        let rest = self.soon.split_off(SOON_MAX / 2);
        for Entry { tick, sequence, due } in std::mem::replace(&mut self.soon, rest) {
            self.put_off(tick, sequence, due);
        }
    }

    /// Takes an entry in parts, which stay in registers.
    #[inline(never)]
    fn put_off(&mut self, tick: Tick, sequence: u64, due: Due) {
        self.others += 1;
        let span = tick >> SPAN_BITS;
        if span <= self.span {
            self.later.push(Entry { tick, sequence, due });
            return;
        }
        let level = (span ^ self.span).ilog2() / DIGIT_BITS;
        let digit = (span >> (level * DIGIT_BITS)) % (1 << DIGIT_BITS);
        let list = (level << DIGIT_BITS) as usize + digit as usize;
        if self.distant.len() <= list {
            self.distant.resize(list + 1, Vec::new());
        }
        self.distant[list].push(Entry { tick, sequence, due });
    }

    /// The size of a copy in bytes.
    pub(crate) fn own_bytes(&self) -> usize {
        (self.soon.len() + self.others) * size_of::<Entry>() + size_of_val(self.distant.as_slice())
    }

    pub(crate) fn peek(&self) -> Option<&Entry> {
        self.soon.last()
    }

    #[inline]
    pub(crate) fn pop(&mut self) -> Option<Entry> {
        let first = self.soon.pop();
        if self.soon.is_empty() && self.others > 0 {
            self.refill();
        }
        first
    }

    #[inline(never)]
    fn refill(&mut self) {
        if self.later.is_empty() {
            return self.begin_span();
        }
        let next = std::iter::from_fn(|| self.later.pop()).take(SOON_MAX / 2);
        self.soon.extend(next);
        self.soon.reverse();
        self.others -= self.soon.len();
    }

    /// Goes on to the next span in which anything is due.
    fn begin_span(&mut self) {
        // The lists for lower digits than the present one are empty.
        let mut lists = self.span as usize % (1 << DIGIT_BITS)..self.distant.len();
        let Some(list) = lists.find(|list| !self.distant[*list].is_empty()) else { return };
        let mut entries = std::mem::take(&mut self.distant[list]);
        let first = entries.iter().map(|entry| entry.tick >> SPAN_BITS).min();
        self.span = first.unwrap_or(self.span);
        self.others -= entries.len();
        for Entry { tick, sequence, due } in entries.drain(..) {
            if tick >> SPAN_BITS == self.span {
                self.push_as(tick, sequence, due);
            } else {
                self.put_off(tick, sequence, due);
            }
        }
        self.distant[list] = entries; // for its memory
    }
}

#[cfg(test)]
mod tests {
    use quorate_proto::random::{Purpose, Random, below};

    use super::*;

    /// However many there are, however far apart, and whatever is scheduled meanwhile.
    #[test]
    fn entries_come_in_order() {
        for most in [3, 40, 1_000] {
            let (mut queue, mut waiting) = (Queue::default(), BinaryHeap::new());
            for turn in 0..5_000 {
                let draw = |subject| Random::new(7).draw(Purpose::Delay, 0, subject, turn);
                if waiting.len() < most && below(draw(0), 3) > 0 {
                    let tick = below(draw(1), 100) << (7 * below(draw(2), 5));
                    let sequence = queue.push(tick, Due::Boot(0));
                    waiting.push(Entry { tick, sequence, due: Due::Boot(0) });
                } else {
                    assert_eq!(queue.peek(), waiting.peek());
                    assert_eq!(queue.pop(), waiting.pop());
                }
            }
        }
    }
}

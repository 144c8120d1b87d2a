//! Shortcuts for *unique* values, which have only one write, on a key with only reads and writes.
//!
//! A unique value never returns once it is overwritten, so its write and its reads are adjacent in
//! every linearization. The search would discover this only by backtracking through all orders of
//! the concurrent writes.
//!
//! If every value is unique, no search is needed. This is the zone test of Gibbons and Korach,
//! "Testing Shared Memories" (1997), which takes O(n log n) time.

use quorate_core::CompactSort;

use super::interned::NO_INDEX;
use super::partition::{Operation, OperationEvent};
use super::values::INITIAL_VALUE;

/// What the unique values of a partition imply for the search. The default implies nothing.
#[derive(Clone, Default)]
pub(super) struct UniqueValues {
    /// The position of the first response that is known to be impossible.
    pub(super) impossible_response: Option<usize>,
    /// For each unique value, its last read, or `NO_INDEX`. Only the responses before
    /// `impossible_response` count, so that the search still finds a valid order up to there.
    last_reads: Vec<u32>,
    /// If no value is written twice, an order of the operations that explains every response before
    /// `impossible_response`.
    pub(super) zone_order: Option<Vec<u32>>,
}

impl UniqueValues {
    /// Every operation must have a [value](Operation::value).
    pub(super) fn new(operations: &[Operation], events: &[OperationEvent]) -> Self {
        let last_value = operations.iter().map(|operation| operation.value).max();
        let mut writes = vec![0_u32; last_value.unwrap_or(INITIAL_VALUE) as usize + 1];
        writes[INITIAL_VALUE as usize] = 1;
        for write in operations.iter().filter(|operation| !operation.is_read_only) {
            writes[write.value as usize] += 1;
        }
        let has_repeated_value = writes.iter().any(|count| *count > 1);
        let is_unique: Vec<bool> = writes.into_iter().map(|count| count == 1).collect();

        let impossible_response = first_conflict(operations, events, &is_unique);
        let mut last_reads = vec![NO_INDEX; is_unique.len()];
        let explained = &events[..impossible_response.unwrap_or(events.len())];
        for event in explained.iter().filter(|event| event.is_response) {
            let Operation { value, is_read_only, .. } = operations[event.operation as usize];
            let last_read = &mut last_reads[value as usize];
            // Completed operations are numbered in invocation order.
            let is_later = *last_read == NO_INDEX || *last_read < event.operation;
            if is_read_only && is_unique[value as usize] && is_later {
                *last_read = event.operation;
            }
        }
        let zone_order =
            if has_repeated_value { None } else { zone_order(operations, explained, &is_unique) };
        Self { impossible_response, last_reads, zone_order }
    }

    /// The read that must be linearized before this value is overwritten, or `NO_INDEX`.
    pub(super) fn last_read(&self, value: u32) -> u32 {
        self.last_reads.get(value as usize).copied().unwrap_or(NO_INDEX)
    }
}

/// Completed operations that are adjacent in every linearization. Times are event positions,
/// starting at 1.
#[derive(Clone, Copy)]
struct Group {
    value: usize,
    first_response: u32,
    last_invocation: u32,
}

/// Orders the operations of events that have no conflict. A group's *zone* lies between its first
/// response and its last invocation, and a group that must precede another has the earlier zone.
fn zone_order(
    operations: &[Operation],
    events: &[OperationEvent],
    is_unique: &[bool],
) -> Option<Vec<u32>> {
    let mut zone_starts = vec![None; is_unique.len()];
    for group in groups(operations, events, is_unique)? {
        zone_starts[group.value] = Some(group.first_response.min(group.last_invocation));
    }

    // A read counts once it has returned, and a write also once a read has returned its value.
    let mut order = Vec::new();
    for event in events {
        let operation = operations[event.operation as usize];
        if operation.is_read_only == event.is_response
            && let Some(zone_start) = zone_starts[operation.value as usize]
        {
            order.push((zone_start, operation.is_read_only, event.operation));
        }
    }
    order.compact_sort_by(Ord::cmp);
    Some(order.into_iter().map(|(.., operation)| operation).collect())
}

/// Returns the position of the last event in the shortest prefix that has a conflict.
fn first_conflict(
    operations: &[Operation],
    events: &[OperationEvent],
    is_unique: &[bool],
) -> Option<usize> {
    let has_conflict = |length: usize| {
        groups(operations, &events[..length], is_unique).is_none_or(|groups| has_cycle(&groups))
    };
    if !has_conflict(events.len()) {
        return None;
    }
    let mut passing = 0;
    let mut failing = events.len();
    // The explainer checks many histories that end with their conflict, so try that case first.
    let mut middle = failing - 1;
    while passing + 1 < failing {
        if has_conflict(middle) {
            failing = middle;
        } else {
            passing = middle;
        }
        middle = passing.midpoint(failing);
    }
    Some(passing)
}

/// Groups the operations on each unique value. Every other operation is a group by itself. The
/// groups are sorted by their first response.
///
/// Returns `None` if a read returns a value before any write of that value is invoked.
fn groups(
    operations: &[Operation],
    events: &[OperationEvent],
    is_unique: &[bool],
) -> Option<Vec<Group>> {
    let mut invocations = vec![0; operations.len()];
    let mut write_invocations = vec![None; is_unique.len()];
    let mut group_indices = vec![None; is_unique.len()];
    // The initial value is written before the first event.
    let mut groups =
        vec![Group { value: INITIAL_VALUE as usize, first_response: 0, last_invocation: 0 }];
    write_invocations[INITIAL_VALUE as usize] = Some(0);
    group_indices[INITIAL_VALUE as usize] = Some(0);

    for (time, event) in (1..).zip(events) {
        let number = event.operation as usize;
        let value = operations[number].value as usize;
        if !event.is_response {
            invocations[number] = time;
            if !operations[number].is_read_only {
                write_invocations[value] = Some(time);
            }
            continue;
        }
        let write_invocation = write_invocations[value]?;
        let invocation = invocations[number];
        if !is_unique[value] {
            groups.push(Group { value, first_response: time, last_invocation: invocation });
        } else if let Some(index) = group_indices[value] {
            groups[index].last_invocation = groups[index].last_invocation.max(invocation);
        } else {
            group_indices[value] = Some(groups.len());
            let last_invocation = invocation.max(write_invocation);
            groups.push(Group { value, first_response: time, last_invocation });
        }
    }
    Some(groups)
}

/// True if two groups must each precede the other. A group must precede another if one of its
/// operations returns before one of the other's is invoked.
fn has_cycle(groups: &[Group]) -> bool {
    // The last invocation among the first 0, 1, 2, ... groups.
    let mut last_invocations = vec![0];
    for (index, group) in groups.iter().enumerate() {
        let predecessors =
            groups[..index].partition_point(|other| other.first_response < group.last_invocation);
        if group.first_response < last_invocations[predecessors] {
            return true;
        }
        last_invocations.push(group.last_invocation.max(last_invocations[index]));
    }
    false
}

//! Wing and Gong's backtracking search, with Lowe's memoization.
//!
//! All invocations and responses are kept in a doubly linked list in time order. The candidates for
//! the next operation are those invoked before the first remaining response. Linearizing an
//! operation unlinks ("lifts") its two events, and backtracking restores them.
//!
//! An open operation may stay a candidate forever. Of those with the same input, only the earliest
//! is worth trying, so each of the others is *deferred*: it enters the list when the one before it
//! is lifted. Otherwise, every scan would pass all the timeouts so far.

use super::interned::{INITIAL_STATE, NO_INDEX};
use super::memo::{LinearizedSet, Memo};
use super::partition::{Operation, Partition, Precedence, Shortcuts};
use crate::model::Model;

/// An incremental search for a linearization.
#[derive(Clone)]
pub(crate) struct Search<M: Model> {
    pub(crate) partition: Partition<M>,
    /// The circular doubly linked list of remaining events. The last entry is the sentinel.
    links: Vec<Link>,
    /// The list positions of each operation's invocation and response. An operation without a
    /// response has the sentinel as its response position.
    positions: Vec<(u32, u32)>,
    /// For each operation, the list position before which it must be linearized. This is normally
    /// the position of its response. If the same process invokes its next operation at the
    /// timestamp of that response, the position of the new invocation is used instead.
    deadlines: Vec<u32>,
    /// For each open operation, the list position of the invocation that is deferred until it is
    /// lifted, or `NO_INDEX`.
    deferred: Vec<u32>,
    memo: Memo,
    linearized: LinearizedSet,
    state: u32,
    /// The operations linearized so far, in order.
    stack: Vec<Frame>,
    /// The number of completed operations that are not linearized yet.
    remaining: usize,
    /// The current position in the list.
    cursor: u32,
    /// Whether the search is still looking for a read that matches the current state. Such a read
    /// can be linearized immediately without ruling out any later choice.
    reads_first: bool,
    /// Whether to prune a branch as soon as it makes the result of a later read impossible.
    lookahead: bool,
    /// True if the model is monotone and no operation is destructive.
    only_grows: bool,
    result: Option<bool>,
    steps: u64,
    /// The longest linearizable prefix found so far.
    longest: Vec<u32>,
    /// The length of the common prefix of `longest` and `stack`. This prefix is not copied again
    /// when `longest` is updated.
    common_prefix_len: usize,
    longest_completed_count: usize,
}

#[derive(Clone, Copy)]
struct Link {
    prev: u32,
    next: u32,
}

#[derive(Clone, Copy)]
struct Frame {
    operation: u32,
    state: u32,
    /// Whether backtracking can skip the alternatives to this choice.
    forced: bool,
}

/// The number of upcoming reads that lookahead examines.
const LOOKAHEAD_READS: u32 = 2;

impl<M: Model> Search<M> {
    pub(crate) fn new(partition: Partition<M>) -> Self {
        let end = partition.events.len() as u32;
        let mut positions = vec![(end, end); partition.operations.len()];
        for (position, step) in partition.events.iter().enumerate() {
            let (invoked, returned) = &mut positions[step.operation as usize];
            *(if step.is_response { returned } else { invoked }) = position as u32;
        }
        let mut deadlines: Vec<u32> = positions.iter().map(|(_, returned)| *returned).collect();
        for (operation, (invoked, _)) in partition.operations.iter().zip(&positions) {
            if let Some(deadline) = deadlines.get_mut(operation.predecessor as usize) {
                *deadline = (*deadline).min(*invoked);
            }
        }
        let link_at = |position: u32| Link {
            prev: if position == 0 { end } else { position - 1 },
            next: if position == end { 0 } else { position + 1 },
        };
        let remaining = partition.completed_count;
        let links: Vec<Link> = (0..=end).map(link_at).collect();
        let mut search = Self {
            cursor: links[end as usize].next,
            links,
            deferred: vec![NO_INDEX; partition.operations.len() - partition.completed_count],
            positions,
            deadlines,
            memo: Memo::default(),
            linearized: LinearizedSet::new(partition.completed_count, partition.operations.len()),
            state: INITIAL_STATE,
            stack: Vec::new(),
            remaining,
            reads_first: true,
            // Lookahead would prune every path to a response that is known to be impossible.
            lookahead: M::SUPPORTS_LOOKAHEAD
                && partition.unique_values.impossible_response.is_none(),
            only_grows: M::MONOTONE
                && !partition.operations.iter().any(|operation| operation.is_destructive),
            result: (remaining == 0).then_some(true),
            steps: 0,
            longest: Vec::new(),
            common_prefix_len: 0,
            longest_completed_count: 0,
            partition,
        };
        if search.partition.shortcuts == Shortcuts::On {
            search.defer_equivalents();
            search.try_zone_order();
        }
        search
    }

    /// Ends the search if the zone test has decided it. That test knows only values and real time,
    /// so its order must also agree with the model and with each process's own order.
    fn try_zone_order(&mut self) {
        let Some(order) = self.partition.unique_values.zone_order.take() else { return };
        let mut is_placed = vec![false; self.partition.operations.len()];
        let mut frames = Vec::new();
        let mut state = INITIAL_STATE;
        for &number in &order {
            let operation = self.partition.operations[number as usize];
            let (next, output) = self.partition.interned_model.apply(state, operation.input);
            let is_too_early = is_placed.get(operation.predecessor as usize) == Some(&false);
            if is_too_early || operation.output != NO_INDEX && operation.output != output {
                return;
            }
            is_placed[number as usize] = true;
            frames.push(Frame { operation: number, state, forced: true });
            state = next;
        }
        let is_complete = is_placed[..self.partition.completed_count].iter().all(|placed| *placed);
        let is_refuted = self.partition.unique_values.impossible_response.is_some();
        if is_complete || is_refuted {
            self.result = Some(!is_refuted);
            self.stack = frames;
            self.longest = order;
        }
    }

    /// Unlinks each open operation that cannot be tried before its [`Operation::equivalent`].
    fn defer_equivalents(&mut self) {
        let first_open = self.partition.completed_count;
        for number in first_open..self.partition.operations.len() {
            let equivalent = self.partition.operations[number].equivalent as usize;
            let Some(earlier) = self.partition.operations.get(equivalent) else { continue };
            // An operation may overtake one that is still waiting for its predecessor.
            let (invoked, _) = self.positions[number];
            let predecessor = self.positions.get(earlier.predecessor as usize);
            if predecessor.is_none_or(|(_, returned)| *returned < invoked) {
                self.deferred[equivalent - first_open] = invoked;
                self.unlink(invoked);
            }
        }
    }

    /// The list position of the invocation that is deferred until this operation is lifted.
    fn deferred_by(&self, number: u32) -> Option<u32> {
        let index = (number as usize).checked_sub(self.partition.completed_count)?;
        Some(self.deferred[index]).filter(|position| *position != NO_INDEX)
    }

    /// Creates a search without lookahead pruning. It is slower, but finds the longest linearizable
    /// prefix.
    pub(crate) fn without_lookahead(partition: Partition<M>) -> Self {
        Self { lookahead: false, ..Self::new(partition) }
    }

    /// Runs for up to `steps` steps. Returns whether the partition is linearizable, or `None` if
    /// the search has not finished.
    pub(crate) fn advance(&mut self, steps: u64) -> Option<bool> {
        let until = self.steps.saturating_add(steps);
        while self.result.is_none() && self.steps < until {
            self.steps += 1;
            self.step();
        }
        self.result
    }

    /// The number of steps taken.
    pub(crate) const fn steps(&self) -> u64 {
        self.steps
    }

    /// The approximate memory use in bytes.
    pub(crate) fn memory(&self) -> usize {
        self.memo.memory() + self.partition.interned_model.memory() + 16 * self.links.len()
    }

    /// Returns the full linearization if one was found, or else the longest linearizable prefix.
    pub(crate) fn order(&self) -> Vec<u32> {
        match self.result {
            Some(true) => self.stack.iter().map(|frame| frame.operation).collect(),
            _ => self.longest.clone(),
        }
    }

    fn step(&mut self) {
        let end = self.partition.events.len() as u32;
        let blocked = self.cursor == end || self.partition.events[self.cursor as usize].is_response;
        if blocked && self.reads_first {
            self.reads_first = false;
            self.cursor = self.links[end as usize].next;
        } else if self.partition.unique_values.impossible_response == Some(self.cursor as usize) {
            // Every earlier response is explained, and no other order could explain this one.
            self.result = Some(false);
        } else if blocked {
            self.backtrack();
        } else {
            self.try_linearize(self.partition.events[self.cursor as usize].operation);
        }
    }

    /// Tries to linearize the operation invoked at the current list position.
    fn try_linearize(&mut self, number: u32) {
        let operation = self.partition.operations[number as usize];
        let next = self.links[self.cursor as usize].next;
        let open = self.partition.is_open(number);
        let is_blocked = |operation: &Operation| !self.linearized.contains(operation.predecessor);
        // If two open operations are equivalent, try the earlier one first, unless its predecessor
        // has not been linearized yet.
        let equivalent_first = !self.linearized.contains(operation.equivalent)
            && !self
                .partition
                .operations
                .get(operation.equivalent as usize)
                .is_some_and(is_blocked);
        if is_blocked(&operation) || equivalent_first || operation.is_read_only != self.reads_first
        {
            self.cursor = next;
            return;
        }
        if !operation.is_read_only && self.is_value_needed() {
            self.cursor = next;
            return;
        }
        if !open && !operation.is_read_only && self.has_earlier_equivalent(number) {
            self.cursor = next;
            return;
        }
        let (state, output) = self.partition.interned_model.apply(self.state, operation.input);
        // Skip an open operation that has no effect.
        let is_noop = open && state == self.state;
        if is_noop || (!open && operation.output != NO_INDEX && operation.output != output) {
            self.cursor = next;
            return;
        }
        if self.lookahead
            && !operation.is_read_only
            && let Some(read) = self.contradicted_read(number, state)
        {
            if self.is_lost_update(number, read) {
                self.result = Some(false);
            }
            self.cursor = next;
            return;
        }
        if self.makes_previous_redundant(&operation, open, state, output) {
            self.cursor = next;
            return;
        }
        self.linearized.set(number, true);
        if self.memo.insert(&self.linearized, state) {
            self.stack.push(Frame {
                operation: number,
                state: self.state,
                forced: operation.is_read_only,
            });
            self.state = state;
            self.lift(number);
            self.remaining -= usize::from(!open);
            self.restart_scan();
        } else {
            self.linearized.set(number, false);
            if operation.is_read_only {
                self.backtrack();
            } else {
                self.cursor = next;
            }
        }
    }

    /// Returns true if a remaining read returns the current value, and no write can restore it.
    fn is_value_needed(&self) -> bool {
        let Some(frame) = self.stack.last() else { return false };
        let value = self.partition.operations[frame.operation as usize].value;
        !self.linearized.contains(self.partition.unique_values.last_read(value))
    }

    /// Returns true if another candidate has the same input and output but an earlier response. The
    /// two can be swapped in any linearization, so only the earlier one needs to be tried.
    fn has_earlier_equivalent(&self, number: u32) -> bool {
        let current = &self.partition.operations[number as usize];
        let mut position = self.links[self.partition.events.len()].next;
        while self.partition.order == Precedence::RealTime
            && let Some(step) =
                self.partition.events.get(position as usize).filter(|step| !step.is_response)
        {
            let other = &self.partition.operations[step.operation as usize];
            if (other.input, other.output) == (current.input, current.output)
                && self.positions[step.operation as usize].1 < self.deadlines[number as usize]
                && self.linearized.contains(other.predecessor)
            {
                return true;
            }
            position = self.links[position as usize].next;
        }
        false
    }

    /// Returns an upcoming read whose result is unreachable from `state`. The scan stops at the
    /// first destructive operation, which could make the result reachable again.
    fn contradicted_read(&self, number: u32, state: u32) -> Option<u32> {
        let end = self.partition.events.len() as u32;
        let (mut position, mut examined) = (self.links[end as usize].next, 0);
        while position != end && examined < LOOKAHEAD_READS {
            let step = self.partition.events[position as usize];
            let operation = &self.partition.operations[step.operation as usize];
            if step.operation != number && step.is_response && operation.is_read_only {
                let model = &self.partition.interned_model;
                if !model.is_output_reachable(state, operation.input, operation.output) {
                    return Some(step.operation);
                }
                examined += 1;
            } else if operation.is_destructive
                && (step.operation != number || self.deferred_by(number).is_some())
            {
                return None;
            }
            position = self.links[position as usize].next;
        }
        None
    }

    /// Returns true if a read fails to observe an irreversible update that completed before the
    /// read began. In that case, no linearization exists. Detecting this early avoids backtracking
    /// through every subset of the open operations.
    fn is_lost_update(&mut self, update: u32, read: u32) -> bool {
        let precedes = self.positions[update as usize].1 < self.positions[read as usize].0;
        if !self.only_grows || !precedes {
            return false;
        }
        let [update, read] =
            [update, read].map(|number| self.partition.operations[number as usize]);
        let (state, _) = self.partition.interned_model.apply(INITIAL_STATE, update.input);
        !self.partition.interned_model.is_output_reachable(state, read.input, read.output)
    }

    /// Returns true if the last linearized operation is open and redundant. It is redundant if
    /// `operation` would produce the same state and result without it.
    fn makes_previous_redundant(
        &mut self,
        operation: &Operation,
        open: bool,
        state: u32,
        output: u32,
    ) -> bool {
        let before = self.stack.last().filter(|frame| self.partition.is_open(frame.operation));
        let Some(before) = before.map(|frame| frame.state) else { return false };
        let transition_without_previous =
            self.partition.interned_model.apply(before, operation.input);
        let is_output_unknown = open || operation.output == NO_INDEX;
        transition_without_previous.0 == state
            && (is_output_unknown || transition_without_previous.1 == output)
    }

    /// Restarts the scan at the head of the list, looking for matching reads first. Also updates
    /// the longest prefix.
    fn restart_scan(&mut self) {
        self.reads_first = true;
        self.cursor = self.links[self.partition.events.len()].next;
        if self.remaining == 0 {
            self.result = Some(true);
        }
        let completed = self.partition.completed_count - self.remaining;
        if completed > self.longest_completed_count {
            self.longest_completed_count = completed;
            self.longest.truncate(self.common_prefix_len);
            self.longest
                .extend(self.stack[self.common_prefix_len..].iter().map(|frame| frame.operation));
            self.common_prefix_len = self.stack.len();
        }
    }

    /// Undoes linearized operations back to the most recent choice that has alternatives.
    fn backtrack(&mut self) {
        while let Some(frame) = self.stack.pop() {
            self.common_prefix_len = self.common_prefix_len.min(self.stack.len());
            self.linearized.set(frame.operation, false);
            self.unlift(frame.operation);
            self.remaining += usize::from(!self.partition.is_open(frame.operation));
            self.state = frame.state;
            if !frame.forced {
                let (invoked, _) = self.positions[frame.operation as usize];
                self.cursor = self.links[invoked as usize].next;
                self.reads_first = false;
                return;
            }
        }
        self.result = Some(false);
    }

    fn lift(&mut self, number: u32) {
        let (invoked, returned) = self.positions[number as usize];
        if returned as usize != self.partition.events.len() {
            self.unlink(returned);
        } else if let Some(deferred) = self.deferred_by(number) {
            self.insert(deferred, invoked);
        }
        self.unlink(invoked);
    }

    fn unlift(&mut self, number: u32) {
        let (invoked, returned) = self.positions[number as usize];
        self.relink(invoked);
        if returned as usize != self.partition.events.len() {
            self.relink(returned);
        } else if let Some(deferred) = self.deferred_by(number) {
            self.unlink(deferred);
        }
    }

    /// Links a deferred invocation into its place, somewhere after the linked position `earlier`.
    fn insert(&mut self, position: u32, earlier: u32) {
        // Few events remain before an invocation that the search has passed, and few are missing
        // before one that it has not reached. So look for its neighbor from both sides.
        let mut prev = earlier;
        let mut nearby = position - 1;
        while self.links[prev as usize].next < position {
            let is_linked = self.links[self.links[nearby as usize].prev as usize].next == nearby;
            prev = if is_linked { nearby } else { self.links[prev as usize].next };
            nearby -= 1;
        }
        self.links[position as usize] = Link { prev, next: self.links[prev as usize].next };
        self.relink(position);
    }

    fn unlink(&mut self, position: u32) {
        let Link { prev, next } = self.links[position as usize];
        self.links[prev as usize].next = next;
        self.links[next as usize].prev = prev;
    }

    fn relink(&mut self, position: u32) {
        let Link { prev, next } = self.links[position as usize];
        self.links[prev as usize].next = position;
        self.links[next as usize].prev = position;
    }
}

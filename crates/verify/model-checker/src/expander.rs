//! Computes the successors of a state, given its state number.
//!
//! The search does not store states. To expand a state, the expander rebuilds it by replaying the
//! transitions from its nearest cached ancestor. Consecutive states in the search order share most
//! of their ancestors, so this usually takes one or two steps.
//!
//! Only the expander refers to the interned node states in the transition cache. That cache can
//! therefore be cleared when it grows too large, and any thread can expand any state.

use std::mem::{swap, take};

use crate::checker::CheckResults;
use crate::limits::Limits;
use crate::moves::EnabledTransition;
use crate::predecessors::Predecessors;
use crate::space::StateSpace;
use crate::state::State;
use crate::transition_system::TransitionSystem;

/// The initial capacity of the state cache.
const INITIAL_SLOTS: usize = 128;
/// The estimated size of a cached state, including its monitor and transitions, in bytes.
const SLOT_BYTES: u64 = 2_048;
/// The state cache doubles in size if rebuilding a state takes more than this many steps on
/// average. That happens in deep state spaces, where the paths to consecutive states diverge early.
/// The average covers all states since the cache last grew. Any search has short bursts of long
/// replays, and growing for each burst would push the cache out of the CPU's caches.
const CACHE_GROWTH_THRESHOLD: u64 = 4;

/// The result of one transition.
#[derive(Clone, Copy)]
pub(crate) struct Successor {
    pub(crate) fingerprint: u64,
    pub(crate) findings: CheckResults,
}

/// A state with its enabled transitions.
#[derive(Default)]
pub(crate) struct CachedState {
    number: Option<u32>,
    pub(crate) state: State,
    pub(crate) transitions: Vec<EnabledTransition>,
}

pub(crate) struct Expander {
    pub(crate) system: TransitionSystem,
    /// A direct-mapped cache of recently rebuilt states, indexed by state number.
    slots: Vec<CachedState>,
    /// The number of states expanded and steps replayed since the state cache last grew.
    expanded: u64,
    replayed: u64,
    /// Scratch buffers, reused to avoid allocation.
    missing_ancestors: Vec<u32>,
    next: State,
}

impl Expander {
    pub(crate) fn new(space: StateSpace, limits: Limits) -> Self {
        Self {
            system: TransitionSystem::new(space, limits),
            slots: empty_slots(INITIAL_SLOTS),
            expanded: 0,
            replayed: 0,
            missing_ancestors: Vec::new(),
            next: State::default(),
        }
    }

    /// Appends the result of each transition from a state to `successors`. Appends nothing if
    /// the memory limit is reached.
    pub(crate) fn expand(
        &mut self,
        predecessors: &Predecessors,
        number: u32,
        successors: &mut Vec<Successor>,
    ) {
        if self.expanded > 0 && self.expanded.is_multiple_of(self.slots.len() as u64) {
            self.resize_caches();
        }
        self.expanded += 1;
        self.rebuild(predecessors, number);
        if self.system.cache.is_out_of_memory {
            return;
        }
        let CachedState { state, transitions, .. } = &self.slots[self.slot(number)];
        for transition in transitions {
            let findings = self.system.step(state, transition, &mut self.next);
            let fingerprint = self.system.fingerprint(&self.next);
            successors.push(Successor { fingerprint, findings });
        }
    }

    /// Returns the most recently expanded state. `number` must be its state number.
    pub(crate) fn last_expanded(&self, number: u32) -> &CachedState {
        let cached = &self.slots[self.slot(number)];
        debug_assert_eq!(cached.number, Some(number));
        cached
    }

    /// The approximate memory usage in bytes.
    pub(crate) fn bytes(&self) -> u64 {
        self.system.cache.bytes() + (self.slots.len() - INITIAL_SLOTS) as u64 * SLOT_BYTES
    }

    const fn slot(&self, number: u32) -> usize {
        // The length is a power of two.
        number as usize & (self.slots.len() - 1)
    }

    /// Rebuilds a state and stores it in the cache, unless it is already cached.
    fn rebuild(&mut self, predecessors: &Predecessors, number: u32) {
        let mut missing = take(&mut self.missing_ancestors);
        let ancestors = std::iter::successors(Some(number), |it| predecessors.get(*it).parent());
        missing.extend(ancestors.take_while(|it| self.slots[self.slot(*it)].number != Some(*it)));
        self.replayed += missing.len() as u64;
        while let Some(number) = missing.pop() {
            let predecessor = predecessors.get(number);
            let step = predecessor.step as usize;
            if let Some(parent) = predecessor.parent() {
                let CachedState { state, transitions, .. } = &self.slots[self.slot(parent)];
                // The index is out of range only after a fingerprint collision, or at the
                // memory limit.
                match transitions.get(step) {
                    Some(transition) => _ = self.system.step(state, transition, &mut self.next),
                    None => self.next.copy_from(state),
                }
            } else {
                self.next.copy_from(&self.system.initial_states[step]);
            }
            let slot = self.slot(number);
            let cached = &mut self.slots[slot];
            cached.number = Some(number);
            swap(&mut cached.state, &mut self.next);
            self.system.list_transitions(&cached.state, &mut cached.transitions);
        }
        self.missing_ancestors = missing;
    }

    /// Grows the state cache if replays take too long. Otherwise, clears the transition cache if it
    /// is full.
    fn resize_caches(&mut self) {
        if self.replayed > CACHE_GROWTH_THRESHOLD * self.expanded {
            self.slots = empty_slots(2 * self.slots.len());
            self.expanded = 0;
            self.replayed = 0;
        } else if self.system.is_cache_full() {
            self.system.clear_cache();
            self.slots.iter_mut().for_each(|cached| cached.number = None);
        }
    }
}

fn empty_slots(count: usize) -> Vec<CachedState> {
    std::iter::repeat_with(CachedState::default).take(count).collect()
}

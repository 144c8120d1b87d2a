//! Wraps a model and interns its states and inputs, so that the search only needs to compare
//! indices.

use quorate_core::{Digest, StableHash};

use crate::model::Model;

/// The sentinel for a missing index.
pub(crate) const NO_INDEX: u32 = u32::MAX;

/// The maximum number of cached transitions (8 MB).
const CACHE_MAX: usize = 1 << 20;

/// A model with interned states, inputs and outputs, and a transition cache.
#[derive(Clone)]
pub(crate) struct InternedModel<M: Model> {
    model: M,
    states: Interner<M::State>,
    inputs: Interner<M::Input>,
    outputs: Interner<M::Output>,
    /// The transition cache: the next state and the output, indexed by state and input.
    transitions: Vec<(u32, u32)>,
    /// The row length of `transitions`, which is the number of inputs. No input may be added after
    /// the first lookup.
    row_length: usize,
    /// The heap memory used by the interned states.
    heap_size: usize,
}

/// The index of the initial state.
pub(crate) const INITIAL_STATE: u32 = 0;

impl<M: Model> InternedModel<M> {
    pub(crate) fn new(model: M) -> Self {
        let mut states = Interner::default();
        states.id(model.initial_state());
        Self {
            model,
            states,
            inputs: Interner::default(),
            outputs: Interner::default(),
            transitions: Vec::new(),
            row_length: 0,
            heap_size: 0,
        }
    }

    pub(crate) fn is_read_only(&self, input: &M::Input, output: Option<&M::Output>) -> bool {
        self.model.is_read_only(input, output)
    }

    pub(crate) fn input(&mut self, input: &M::Input) -> u32 {
        let number = self.inputs.id(input.clone());
        self.row_length = self.inputs.items.len();
        number
    }

    /// The number of distinct inputs.
    pub(crate) const fn inputs(&self) -> usize {
        self.row_length
    }

    pub(crate) fn output(&mut self, output: &M::Output) -> u32 {
        self.outputs.id(output.clone())
    }

    pub(crate) fn is_destructive(&self, input: &M::Input) -> bool {
        self.model.is_destructive(input)
    }

    /// Returns false if the model can prove that no sequence of non-destructive operations leads
    /// from `state` to a state in which `input` returns `output`.
    pub(crate) fn is_output_reachable(&self, state: u32, input: u32, output: u32) -> bool {
        match (self.states.get(state), self.inputs.get(input), self.outputs.get(output)) {
            (Some(state), Some(input), Some(output)) => {
                self.model.is_output_reachable(state, input, output)
            }
            _ => true,
        }
    }

    /// Applies an input and returns the next state and the output.
    pub(crate) fn apply(&mut self, state: u32, input: u32) -> (u32, u32) {
        // With 65,536 distinct values, the product exceeds a 32-bit `usize`.
        let slot = (state as usize).saturating_mul(self.row_length).saturating_add(input as usize);
        if let Some(transitions) =
            self.transitions.get(slot).filter(|transitions| transitions.0 != NO_INDEX)
        {
            return *transitions;
        }
        let (Some(before), Some(operation)) = (self.states.get(state), self.inputs.get(input))
        else {
            return (state, NO_INDEX);
        };
        let (after, output) = self.model.apply(before, operation);
        let heap_size = self.model.heap_size(&after);
        let states = self.states.items.len();
        let after = self.states.id(after);
        if self.states.items.len() > states {
            self.heap_size += heap_size;
        }
        let transition = (after, self.outputs.id(output));
        if slot < CACHE_MAX {
            let end = (state as usize + 1) * self.row_length;
            if self.transitions.len() < end {
                self.transitions.resize(end, (NO_INDEX, NO_INDEX));
            }
            self.transitions[slot] = transition;
        }
        transition
    }

    /// Frees the transition cache, which fills again on demand.
    pub(crate) fn clear_cache(&mut self) {
        self.transitions = Vec::new();
    }

    /// The approximate memory use in bytes.
    pub(crate) fn memory(&self) -> usize {
        8 * self.transitions.len() + self.states.memory() + self.heap_size
    }
}

/// Assigns consecutive indices to distinct items, starting at 0.
#[derive(Clone)]
pub(super) struct Interner<T> {
    items: Vec<T>,
    /// An open-addressing hash table of item indices. Its length is a power of two.
    slots: Vec<u32>,
}

impl<T> Default for Interner<T> {
    fn default() -> Self {
        Self { items: Vec::new(), slots: vec![NO_INDEX; 16] }
    }
}

impl<T: StableHash + Eq> Interner<T> {
    fn get(&self, id: u32) -> Option<&T> {
        self.items.get(id as usize)
    }

    pub(super) fn id(&mut self, item: T) -> u32 {
        if 2 * (self.items.len() + 1) > self.slots.len() {
            self.grow();
        }
        let mask = self.slots.len() - 1;
        let mut slot = Digest::of(&item) as usize & mask;
        loop {
            let id = self.slots[slot];
            if id == NO_INDEX {
                let id = self.items.len() as u32;
                self.slots[slot] = id;
                self.items.push(item);
                return id;
            }
            if self.items[id as usize] == item {
                return id;
            }
            slot = (slot + 1) & mask;
        }
    }

    fn grow(&mut self) {
        let mask = 2 * self.slots.len() - 1;
        let mut slots = vec![NO_INDEX; mask + 1];
        for (id, item) in self.items.iter().enumerate() {
            let mut slot = Digest::of(item) as usize & mask;
            while slots[slot] != NO_INDEX {
                slot = (slot + 1) & mask;
            }
            slots[slot] = id as u32;
        }
        self.slots = slots;
    }

    /// Returns the items in index order.
    pub(super) fn into_items(self) -> Vec<T> {
        self.items
    }

    fn memory(&self) -> usize {
        self.items.len() * size_of::<T>() + 4 * self.slots.len()
    }
}

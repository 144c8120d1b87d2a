//! Random walks, which reach greater depths than an exhaustive search.

use quorate_core::random::{Purpose, Random, below};

use super::Exploration;
use crate::limits::{Bound, Status};
use crate::moves::EnabledTransition;
use crate::predecessors::Path;
use crate::state::State;
use crate::table::FingerprintSet;

/// The current random walk.
#[derive(Default)]
pub(super) struct Walk {
    /// The current state, or `None` between walks.
    state: Option<State>,
    path: Path,
    visited: FingerprintSet,
    /// The total number of random values drawn across all walks.
    draws: u64,
    /// A scratch buffer, reused to avoid allocation.
    transitions: Vec<EnabledTransition>,
}

impl Walk {
    /// Returns a random index below `count`.
    fn random_index(&mut self, seed: u64, count: usize) -> usize {
        self.draws += 1;
        below(Random::new(seed).draw(Purpose::Choice, 0, 1, self.draws), count as u64) as usize
    }
}

impl Exploration {
    /// Advances the random walk by one step.
    pub(super) fn walk_one_step(&mut self, seed: u64) {
        if self.progress.generated >= self.limits.states {
            self.status = Status::Bounded(Bound::Walks);
            return;
        }
        let state = self.walk.state.take().unwrap_or_else(|| self.start_walk(seed));
        let depth = self.walk.path.steps.len() as u32 + 1;
        self.expander.system.list_transitions(&state, &mut self.walk.transitions);
        if self.expander.system.cache.is_out_of_memory {
            self.status = Status::Bounded(Bound::Bytes);
            return;
        }
        if self.walk.transitions.is_empty() || self.is_at_depth_bound(depth) {
            // Count an empty walk as one step so that the search terminates.
            self.progress.generated += u64::from(depth == 1);
            return;
        }
        let step = self.walk.random_index(seed, self.walk.transitions.len());
        self.walk.path.steps.push(step as u32);
        self.progress.generated += 1;
        let mut next = State::default();
        let findings = self.expander.system.step(&state, &self.walk.transitions[step], &mut next);
        if let Some(property) = self.update_verdicts(findings) {
            return self.record_violation(property, &self.walk.path.clone());
        }
        let fingerprint = self.expander.system.fingerprint(&next);
        self.progress.distinct += u64::from(self.visited.insert(fingerprint, ()));
        // End the walk if it revisits a state, because a new walk is more likely to find new
        // states.
        if self.walk.visited.insert(fingerprint, ()) {
            self.progress.depth = self.progress.depth.max(depth + 1);
            self.walk.state = Some(next);
        }
    }

    /// Starts a new walk and returns its initial state.
    fn start_walk(&mut self, seed: u64) -> State {
        let system = &mut self.expander.system;
        if system.is_cache_full() {
            system.clear_cache();
        }
        let start = self.walk.random_index(seed, system.initial_states.len());
        self.walk.path = Path { start, steps: Vec::new() };
        self.walk.visited = FingerprintSet::new();
        system.initial_states.get(start).cloned().unwrap_or_default()
    }
}

//! The transition system of a [`StateSpace`]: its initial states, and the successors of any state.

use crate::checker::{CheckResults, PropertyChecker};
use crate::config::{SearchConfig, promises_responses};
use crate::limits::Limits;
use crate::memory::MemoryLimit;
use crate::moves::{EnabledTransition, TRANSITIONS_MAX, Transition, apply, generate_transitions};
use crate::space::{InitialCluster, StateSpace};
use crate::state::{MonitorState, State};
use crate::symmetry::SymmetryReducer;
use crate::transition_cache::{InputKey, TransitionCache};

/// Generates the states of the model. A [`State`] is valid only for the system that generated it,
/// and only until [`TransitionSystem::clear_cache`] is called. Fingerprints and the order of
/// transitions do not depend on the cache.
pub(crate) struct TransitionSystem {
    pub(crate) config: SearchConfig,
    pub(crate) limits: Limits,
    pub(crate) cache: TransitionCache,
    pub(crate) checker: PropertyChecker,
    /// The initial states, one for each combination of nondeterministic choices during boot.
    pub(crate) initial_states: Vec<State>,
    /// The results of the property checks during boot.
    pub(crate) initial_findings: CheckResults,
    initial_cluster: InitialCluster,
    symmetry: Option<SymmetryReducer>,
}

impl TransitionSystem {
    pub(crate) fn new(space: StateSpace, limits: Limits) -> Self {
        let StateSpace { mut config, cluster, .. } = space;
        // A pruned message stays in flight. Fairness would force its delivery once it has an
        // effect, and hide the runs that stall because the message arrived too early.
        config.prune &= !(config.is_simulated && limits.checks_liveness());
        config.follows_redirects = limits.checks_liveness() && promises_responses(config.protocol);
        config.cache_bytes = config.cache_bytes.min(limits.bytes / 4);
        let processes = cluster.node_states.iter().map(|it| it.process.clone()).collect();
        let mut system = Self {
            checker: PropertyChecker::new(&config, &limits, processes),
            symmetry: SymmetryReducer::if_enabled(&limits, &config),
            config,
            limits,
            cache: TransitionCache::default(),
            initial_states: Vec::new(),
            initial_findings: CheckResults::default(),
            initial_cluster: cluster,
        };
        system.create_initial_states();
        system
    }

    pub(crate) const fn memory_limit(&self) -> MemoryLimit {
        MemoryLimit { bytes: self.limits.bytes, probe: self.config.memory_probe }
    }

    /// True if the transition cache exceeds its size limit and can safely be cleared.
    pub(crate) fn is_cache_full(&self) -> bool {
        self.config.has_exact_fingerprints
            && !self.cache.is_out_of_memory
            && self.cache.bytes() > self.config.cache_bytes
    }

    /// Frees all memoized transitions.
    pub(crate) fn clear_cache(&mut self) {
        self.cache.clear();
        self.checker.unload_state();
        self.symmetry = SymmetryReducer::if_enabled(&self.limits, &self.config);
        self.create_initial_states();
    }

    fn create_initial_states(&mut self) {
        // Paths refer to the initial states by index, so the list must always be complete.
        self.cache.memory_limit = None;
        let Self { config, cache, initial_cluster: cluster, .. } = self;
        let node_states = cluster.node_states.iter().cloned();
        let node_states = node_states.map(|it| cache.intern_node_state(config, it)).collect();
        let mut state = State::new(cache, node_states);
        state.streams.clone_from(&cluster.streams);
        state.client_states.clone_from(&cluster.client_states);
        state.monitor_state.clone_from(&cluster.monitor_state);
        if let Some(monitor_state) = &mut state.monitor_state {
            monitor_state.pending &= self.checker.tracked_obligations;
        }
        for message in &cluster.messages {
            let number = cache.intern_message(message.clone());
            state.messages.send(cache, config.network, number);
        }
        let mut states = vec![state];
        if cluster.needs_boot {
            for node in 0..self.config.nodes {
                states = states.iter().flat_map(|state| self.boot(state, node)).collect();
            }
        }
        self.initial_states = states;
        self.cache.memory_limit = Some(self.memory_limit());
    }

    /// Returns the possible states after a node boots.
    fn boot(&mut self, state: &State, node: u16) -> Vec<State> {
        let node_state = state.node_states[usize::from(node)];
        let outcomes = self.cache.lookup(&self.config, node_state, InputKey::Start);
        let boot = |outcome| {
            let candidate = EnabledTransition::new(Transition::Start(node), node, Some(outcome));
            let mut booted = State::default();
            let findings = self.step(state, &candidate, &mut booted);
            self.initial_findings.merge(findings);
            booted
        };
        outcomes.map(boot).collect()
    }

    /// Lists the transitions that are enabled in a state.
    pub(crate) fn list_transitions(&mut self, state: &State, enabled: &mut Vec<EnabledTransition>) {
        enabled.clear();
        generate_transitions(&self.config, &self.limits, &mut self.cache, state, enabled);
        if enabled.len() > TRANSITIONS_MAX {
            enabled.truncate(TRANSITIONS_MAX);
            self.cache.truncated = true;
        }
    }

    /// Takes a transition, writes the resulting state to `next`, and checks the properties.
    pub(crate) fn step(
        &mut self,
        from: &State,
        candidate: &EnabledTransition,
        next: &mut State,
    ) -> CheckResults {
        next.copy_from(from);
        apply(&self.config, &self.limits, &mut self.cache, candidate, next);
        match (&mut next.monitor_state, candidate.outcome) {
            (Some(monitor_state), Some(outcome)) => {
                self.checker.load_state(&self.cache, &from.node_states);
                self.checker.observe(
                    &self.config,
                    &self.cache.outcomes[outcome as usize],
                    monitor_state,
                )
            }
            _ => CheckResults::default(),
        }
    }

    /// Returns the state's fingerprint, canonicalized if symmetry reduction is enabled.
    pub(crate) fn fingerprint(&mut self, state: &State) -> u64 {
        let cluster = match &mut self.symmetry {
            Some(symmetry) => symmetry.canonical_fingerprint(&self.config, &self.cache, state),
            None => state.cluster_digest(&self.cache, self.config.network),
        };
        cluster.wrapping_add(state.monitor_state.as_ref().map_or(0, MonitorState::digest))
    }
}

//! The global cluster state, represented by interned IDs.

use std::rc::Rc;

use quorate_core::{AnyMonitor, Digest, NodeId};

use crate::config::{ClientState, Network};
use crate::in_flight::InFlight;
use crate::transition_cache::TransitionCache;

/// Budget usage along the current path.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct BudgetUsage {
    pub(crate) crashes: u16,
    pub(crate) losses: u16,
    pub(crate) duplicates: u16,
    pub(crate) timers: u16,
    pub(crate) requests: u16,
    pub(crate) admin_commands: u16,
}

/// Odd hash multipliers, one for each budget counter.
const BUDGET_MULTIPLIERS: [u64; 6] = [
    0xa076_1d64_78bd_642f,
    0xe703_7ed1_a0b4_28db,
    0x8ebc_6af0_9c88_c6e3,
    0x5899_65cc_7537_4cc3,
    0x1d8e_4e27_c47d_124f,
    0xeb44_acca_b455_d165,
];

impl BudgetUsage {
    pub(crate) fn digest(self) -> u64 {
        self.counters()
            .into_iter()
            .zip(BUDGET_MULTIPLIERS)
            .fold(0, |sum: u64, (counter, weight)| {
                sum.wrapping_add(u64::from(counter).wrapping_mul(weight))
            })
    }

    const fn counters(self) -> [u16; 6] {
        [
            self.crashes,
            self.losses,
            self.duplicates,
            self.timers,
            self.requests,
            self.admin_commands,
        ]
    }
}

/// A state of the cluster.
#[derive(Clone, Default)]
pub(crate) struct State {
    /// The interned ID of each node's state. Change it only with [`State::set_node_state`].
    pub(crate) node_states: Vec<u32>,
    /// The sum of the digests of `node_states`.
    nodes_digest: u64,
    pub(crate) messages: InFlight,
    /// The node pairs with an open stream, lower index first.
    pub(crate) streams: Vec<(u16, u16)>,
    pub(crate) client_states: Vec<ClientState>,
    pub(crate) budget_usage: BudgetUsage,
    /// The monitor state, or `None` if properties are not checked.
    pub(crate) monitor_state: Option<MonitorState>,
}

impl State {
    /// Creates a state that contains only the given nodes.
    pub(crate) fn new(cache: &TransitionCache, node_states: Vec<u32>) -> Self {
        let digests = node_states.iter().map(|id| cache.node_states[*id as usize].digest);
        Self { nodes_digest: digests.fold(0, u64::wrapping_add), node_states, ..Self::default() }
    }

    pub(crate) fn set_node_state(&mut self, cache: &TransitionCache, node: NodeId, id: u32) {
        let digest = |id: u32| cache.node_states[id as usize].digest;
        let old_id = std::mem::replace(&mut self.node_states[node.index()], id);
        self.nodes_digest = self.nodes_digest.wrapping_sub(digest(old_id)).wrapping_add(digest(id));
    }

    /// Copies `other` into this state, reusing the existing allocations.
    pub(crate) fn copy_from(&mut self, other: &Self) {
        self.node_states.clone_from(&other.node_states);
        self.nodes_digest = other.nodes_digest;
        self.messages.copy_from(&other.messages);
        // These lists are often empty, and `clone_from` is slower in that case.
        self.streams.clear();
        self.streams.extend_from_slice(&other.streams);
        self.client_states.clear();
        self.client_states.extend_from_slice(&other.client_states);
        self.budget_usage = other.budget_usage;
        self.monitor_state.clone_from(&other.monitor_state);
    }

    /// Returns the sum of the digests of all components except the monitor.
    pub(crate) fn cluster_digest(&self, cache: &TransitionCache, network: Network) -> u64 {
        let mut sum = self.nodes_digest.wrapping_add(self.messages.digest(cache, network));
        sum = sum.wrapping_add(streams_digest(&self.streams, &|node| node));
        for (index, client_state) in self.client_states.iter().enumerate() {
            sum = sum.wrapping_add(client_digest(index, client_state));
        }
        sum.wrapping_add(self.budget_usage.digest())
    }
}

/// Returns the contribution of the open streams to the state fingerprint, with node IDs remapped by
/// `map`.
pub(crate) fn streams_digest(streams: &[(u16, u16)], map: &dyn Fn(NodeId) -> NodeId) -> u64 {
    streams.iter().fold(0, |sum: u64, (one, other)| {
        let (one, other) = (map(NodeId::new(*one)).code(), map(NodeId::new(*other)).code());
        sum.wrapping_add(Digest::of(&(one.min(other), one.max(other))))
    })
}

pub(crate) fn client_digest(index: usize, client_state: &ClientState) -> u64 {
    let ClientState { sequence, pending_sequence, choice, context } = client_state;
    let digest = Digest::of(&(u64::from(*choice) << 32 | index as u64, sequence, pending_sequence));
    context.numbers().iter().fold(digest, |digest, number| Digest::of(&(digest, number)))
}

/// The state of the property monitor at the end of a path.
#[derive(Clone)]
pub(crate) struct MonitorState {
    pub(crate) monitor: Rc<dyn AnyMonitor>,
    /// A bitmask of the liveness properties that the monitor reports as pending. Zero unless
    /// liveness is checked.
    pub(crate) pending: u64,
}

impl MonitorState {
    pub(crate) fn digest(&self) -> u64 {
        self.monitor.digest().wrapping_add(self.pending.wrapping_mul(PENDING_MULTIPLIER))
    }
}

/// An odd hash multiplier.
const PENDING_MULTIPLIER: u64 = 0x9e37_79b9_7f4a_7c15;

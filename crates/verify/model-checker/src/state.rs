//! The global cluster state, represented by interned IDs.

use std::rc::Rc;

use quorate_core::{AnyMonitor, Digest, NodeId};

use crate::config::{ClientState, Network};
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
    /// The interned ID of each node's state.
    pub(crate) node_states: Vec<u32>,
    /// The IDs of the messages in flight. They are in send order for a FIFO network, and sorted by
    /// digest otherwise.
    pub(crate) messages: Vec<u32>,
    /// The node pairs with an open stream, lower index first.
    pub(crate) streams: Vec<(u16, u16)>,
    pub(crate) client_states: Vec<ClientState>,
    pub(crate) budget_usage: BudgetUsage,
    /// The monitor state, or `None` if properties are not checked.
    pub(crate) monitor_state: Option<MonitorState>,
}

impl State {
    /// Copies `other` into this state, reusing the existing allocations.
    pub(crate) fn copy_from(&mut self, other: &Self) {
        self.node_states.clone_from(&other.node_states);
        self.messages.clone_from(&other.messages);
        self.streams.clone_from(&other.streams);
        self.client_states.clone_from(&other.client_states);
        self.budget_usage = other.budget_usage;
        self.monitor_state.clone_from(&other.monitor_state);
    }

    /// Returns the sum of the digests of all components except the monitor.
    pub(crate) fn cluster_digest(&self, cache: &TransitionCache, network: Network) -> u64 {
        let node_states = self
            .node_states
            .iter()
            .filter_map(|node_state| cache.node_states.get(*node_state as usize));
        let mut sum =
            node_states.fold(0_u64, |sum, node_state| sum.wrapping_add(node_state.digest));
        sum = sum.wrapping_add(messages_digest(&self.messages, cache, network));
        sum = sum.wrapping_add(streams_digest(&self.streams, &|node| node));
        for (index, client_state) in self.client_states.iter().enumerate() {
            sum = sum.wrapping_add(client_digest(index, client_state));
        }
        sum.wrapping_add(self.budget_usage.digest())
    }
}

/// Returns the messages' contribution to the state fingerprint.
fn messages_digest(messages: &[u32], cache: &TransitionCache, network: Network) -> u64 {
    if network == Network::Queues {
        return queues_digest(messages, cache);
    }
    let cached_messages = messages.iter().filter_map(|cached| cache.messages.get(*cached as usize));
    cached_messages.fold(0, |sum, cached| sum.wrapping_add(cached.digest))
}

/// Hashes each message together with its position on its link.
fn queues_digest(messages: &[u32], cache: &TransitionCache) -> u64 {
    let mut sum = 0_u64;
    for (index, number) in messages.iter().enumerate() {
        let Some(cached) = cache.messages.get(*number as usize) else { continue };
        let earlier = messages.iter().take(index);
        let earlier = earlier.filter(|other| {
            cache.messages.get(**other as usize).is_some_and(|other| other.link == cached.link)
        });
        let mut digest = Digest::default();
        digest.word(cached.digest);
        digest.word(earlier.count() as u64);
        sum = sum.wrapping_add(digest.finish());
    }
    sum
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

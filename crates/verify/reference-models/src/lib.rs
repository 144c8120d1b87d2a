//! # Reference models
//!
//! These models validate the model checker against published results. Each model encodes a
//! third-party specification whose state count and search depth were computed with TLC or another
//! tool. Some results were also confirmed by a second, independent search. Quorate must reproduce
//! those numbers exactly, at every model size, both natively and in WebAssembly. Any difference
//! indicates a bug in the checker or the model.
//!
//! A specification is encoded in one of two ways. If participants read only their own state and
//! messages, each participant becomes a node, and its spontaneous actions become timers
//! ([`two_phase`], [`chang_roberts`], [`echo`], [`register`]). If actions read global state, the
//! whole specification becomes one node that chooses among its successor states ([`mod@board`]).
//!
//! Some published counts use symmetry reduction. The checker permutes nodes, so interchangeable
//! participants and values are represented as nodes even in the single-node encoding. Some
//! specifications are finite only under a state constraint. As in the original specifications,
//! states that violate the constraint are neither counted nor expanded.
//!
//! An action whose guard is false produces no transition. Nodes therefore decline
//! ([`Cx::decline`](quorate_core::Cx::decline)) any input for which the specification enables no
//! action. As a result, the number of generated states also matches the published number.
//!
//! The models are not implementations, so they do not appear in the protocol catalog.

pub mod alternating_bit;
pub mod atomic_commit;
pub mod board;
pub mod byzantine_broadcast;
pub mod chang_roberts;
pub mod echo;
mod meta;
pub mod multi_paxos;
pub mod paxos;
pub mod raft_broadcast;
pub mod register;
pub mod simplified_paxos;
pub mod slush;
pub mod termination_detection;
pub mod transaction_commit;
pub mod two_phase;
pub mod two_phase_backup;
pub mod voting;

use quorate_core::{AnyProtocol, Parameters, Protocol, entry};
use quorate_model_checker::{Network, StateSpace};

use board::{Spec, SpecNode};
use register::Register;

/// A reference model for the model checker.
pub struct Model {
    /// The protocol that encodes the model. The protocol ID is also the model ID.
    pub protocol: &'static dyn AnyProtocol,
    /// Returns the number of nodes for the given parameters.
    pub nodes: fn(&Parameters) -> u16,
    /// Returns the network semantics for the given parameters.
    pub network: fn(&Parameters) -> Network,
    /// True if deliveries that have no effect are pruned on an unordered network.
    pub prunes_noop_deliveries: bool,
    /// The default depth limit, for models with an infinite state space.
    pub default_depth: Option<u32>,
    /// Returns false if states with different successors can share a fingerprint. In that case, the
    /// state counts depend on the search order.
    is_exact: fn(&Parameters) -> bool,
}

/// All models.
pub const MODELS: &[Model] = &[
    model::<two_phase::TwoPhase>(two_phase::nodes).with_set_network(),
    board::<transaction_commit::TransactionCommit>(),
    board::<two_phase_backup::TwoPhaseBackup>(),
    board::<atomic_commit::SimpleCommit>(),
    board::<atomic_commit::NonBlockingCommit>(),
    board::<paxos::Paxos>(),
    board::<simplified_paxos::SimplifiedPaxos>(),
    board::<simplified_paxos::fast::FastPaxos>(),
    board::<voting::Voting>(),
    board::<byzantine_broadcast::ByzantineBroadcast>(),
    board::<slush::Slush>(),
    board::<termination_detection::TerminationDetection>(),
    board::<multi_paxos::MultiPaxos>(),
    board::<alternating_bit::AlternatingBit>(),
    model::<chang_roberts::RingNode>(chang_roberts::nodes),
    model::<echo::EchoNode>(echo::nodes),
    model::<Register<register::single::SingleCopy>>(register::nodes).with_register_network(),
    model::<Register<register::shared::Replica>>(register::nodes).with_register_network(),
    model::<Register<register::paxos::Acceptor>>(register::nodes).with_register_network(),
    Model {
        is_exact: raft_broadcast::is_exact,
        ..board::<raft_broadcast::RaftBroadcast>().with_depth_limit(6)
    },
];

const fn model<P: Protocol>(nodes: fn(&Parameters) -> u16) -> Model {
    Model {
        protocol: entry::<P>(),
        nodes,
        network: |_| Network::Bag,
        prunes_noop_deliveries: false,
        default_depth: None,
        is_exact: |_| true,
    }
}

const fn board<S: Spec>() -> Model {
    model::<SpecNode<S>>(board::nodes::<S>)
}

impl Model {
    const fn with_set_network(self) -> Self {
        Self { network: |_| Network::Set, ..self }
    }

    const fn with_register_network(self) -> Self {
        Self { network: register::network, prunes_noop_deliveries: true, ..self }
    }

    const fn with_depth_limit(self, default_depth: u32) -> Self {
        Self { default_depth: Some(default_depth), ..self }
    }

    /// Looks up a model by ID.
    #[must_use]
    pub fn find(id: &str) -> Option<&'static Self> {
        MODELS.iter().find(|model| model.id() == id)
    }

    /// The model's ID.
    #[must_use]
    pub fn id(&self) -> &'static str {
        self.protocol.meta().id
    }

    /// Returns the state space for the given parameters.
    #[must_use]
    pub fn space(&self, parameters: Parameters) -> StateSpace {
        let (nodes, network) = ((self.nodes)(&parameters), (self.network)(&parameters));
        let prunes_noop_deliveries = self.prunes_noop_deliveries && network == Network::Bag;
        StateSpace::untimed(self.protocol, nodes, parameters, network)
            .with_pruning(prunes_noop_deliveries)
            .with_exact_fingerprints((self.is_exact)(&parameters))
    }
}

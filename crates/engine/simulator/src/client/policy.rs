//! The rules by which clients choose a server, wait and retry.

use quorate_core::time::MILLISECOND;
use quorate_core::{NodeId, Operation, Service, Tick};

use super::attempts::successor;
use crate::kernel::Kernel;
use crate::world::World;

/// The client timeout in a network without delay.
const BASE_TIMEOUT: Tick = 500 * MILLISECOND;

/// The rules that all clients follow. A run switches to those of a probe for good, so that its
/// pending requests keep them after `probe off`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ClientPolicy {
    /// Clients use the protocol's transport, generate the setup's workload, and follow the leader.
    /// Their timeout ignores the delays of single links.
    Scripted,
    /// Clients behave the same in every protocol. They use TCP, start at the closest node, and wait
    /// even for a store that would otherwise send no response.
    Probe {
        timeout: Tick,
        /// False if the timeout follows from the slowest link.
        is_timeout_typed: bool,
    },
}

impl ClientPolicy {
    /// The policy of a probe that starts while no link is slower than `longest_delay`.
    pub(super) fn of_probe(timeout: Option<Tick>, longest_delay: Tick) -> Self {
        Self::Probe {
            timeout: timeout.unwrap_or(default_timeout(longest_delay)),
            is_timeout_typed: timeout.is_some(),
        }
    }

    /// True if each session has a TCP connection, whatever the nodes use among themselves.
    pub(crate) const fn has_own_transport(self) -> bool {
        matches!(self, Self::Probe { .. })
    }

    pub(super) const fn has_workload(self) -> bool {
        matches!(self, Self::Scripted)
    }

    /// The time that a client may spend at silent nodes, beyond what the protocols' time limits
    /// allow for the default timeout. It returns home between any two other nodes.
    pub(crate) const fn extra_search_time(self, nodes: usize) -> Tick {
        match self {
            Self::Probe { timeout, is_timeout_typed: true } => {
                timeout.saturating_mul(2 * nodes as u64)
            }
            Self::Probe { .. } | Self::Scripted => 0,
        }
    }
}

/// The client timeout for a network with this maximum delay.
const fn default_timeout(delay: Tick) -> Tick {
    BASE_TIMEOUT.saturating_add(delay.saturating_mul(10))
}

/// The nodes at which a client's requests start during a probe. Reads have their own, so that a
/// write's redirect does not move local reads to the leader.
#[derive(Clone, Copy, Debug)]
pub(super) struct Servers {
    /// The closest node.
    pub(super) home: NodeId,
    pub(super) reads: Server,
    pub(super) writes: Server,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Server {
    pub(super) node: NodeId,
    /// The time at which the home last answered this kind of request.
    home_answered_at: Option<Tick>,
}

impl Servers {
    pub(super) const fn new(home: NodeId) -> Self {
        let server = Server { node: home, home_answered_at: None };
        Self { home, reads: server, writes: server }
    }

    pub(super) const fn server_for(&mut self, operation: Operation) -> &mut Server {
        if matches!(operation, Operation::Get { .. }) { &mut self.reads } else { &mut self.writes }
    }

    /// Notes that `node` has answered a request that arrived at the client at `arrived`.
    pub(super) fn on_response(
        &mut self,
        operation: Operation,
        arrived: Tick,
        node: NodeId,
        now: Tick,
    ) {
        let home = self.home;
        let server = self.server_for(operation);
        if node == home {
            *server = Server { node, home_answered_at: Some(now) };
        } else if server.home_answered_at.is_none_or(|time| time < arrived) {
            // Otherwise, an old request that was retrying elsewhere would lead the client away.
            server.node = node;
        }
    }

    /// Returns the node to try after a timeout. `origin` is the node that the request had chosen,
    /// and `alternative` the one that it tried when the home last failed.
    ///
    /// A home that redirects to a silent node has failed too. Otherwise, the follower of a deposed
    /// leader could keep its client from the majority for ever.
    pub(super) fn after_timeout(
        &self,
        origin: NodeId,
        alternative: &mut NodeId,
        nodes: usize,
    ) -> NodeId {
        if origin != self.home {
            return self.home;
        }
        *alternative = successor(*alternative, nodes);
        if *alternative == self.home {
            *alternative = successor(self.home, nodes);
        }
        *alternative
    }
}

impl Kernel {
    pub(crate) const fn client_timeout(&self) -> Tick {
        match self.client_policy {
            ClientPolicy::Probe { timeout, .. } => timeout,
            ClientPolicy::Scripted => default_timeout(self.setup.network.delay.1),
        }
    }

    pub(super) fn clients_await_responses(&self) -> bool {
        let protocol = self.setup.protocol;
        protocol.meta().service != Service::FireAndForget
            || self.client_policy != ClientPolicy::Scripted
                && protocol.responds_only_to_probes(&self.setup.parameters)
    }
}

impl World {
    /// The time for which a client waits before it tries another node, or gives up.
    #[must_use]
    pub const fn client_timeout(&self) -> Tick {
        self.kernel.client_timeout()
    }

    /// True if a client that sends a request now waits for a response.
    #[must_use]
    pub fn clients_await_responses(&self) -> bool {
        self.kernel.clients_await_responses()
    }
}

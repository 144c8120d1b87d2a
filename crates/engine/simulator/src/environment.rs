//! Decides whether the environment is healthy enough for liveness deadlines to run.
//!
//! A fault that lasts, such as message loss or a slow network, suspends the deadlines. Any other
//! fault restarts them, from the time at which the delays that it caused are over. An action that
//! has no effect does neither. Inaccurate timers extend the deadlines.

use quorate_core::{NodeId, Tick, Transport};

use crate::action::{Action, NetworkChange};
use crate::host::Host;
use crate::world::World;

impl World {
    /// True if the cluster is required to make progress. Enough nodes must be up and fully
    /// connected, and their disks must be healthy. The network must be lossless and fast enough for
    /// the timeouts. Always false under manual delivery, where progress depends on the user.
    pub(crate) fn is_stable(&self) -> bool {
        !self.kernel.setup.is_manual
            && !self.is_lossy()
            && self.network.rules.blocking().is_empty()
            && self.is_timely(self.network.links.max_delay(&self.kernel.setup.network))
            && self.has_live_group(&|_| true)
    }

    /// The time at which the last message, write or timer that an earlier fault has delayed is due,
    /// or 0 if there is none.
    pub(crate) fn delayed_until(&self) -> Tick {
        let kernel = &self.kernel;
        let max_delay = self.network.links.max_delay(&kernel.setup.network);
        // On an ordered link, even a lost message delays the messages behind it.
        let is_ordered = kernel.setup.network.is_ordered();
        let messages = self
            .in_flight()
            .filter(|it| !it.is_held)
            .filter(|it| is_ordered || (it.loss.is_none() && it.id.copy == 0))
            .filter(|it| it.arrives_at > it.sent_at.saturating_add(max_delay))
            .map(|it| it.arrives_at);
        let writes = self.hosts().iter().filter_map(|host| host.disk.backlog_until(kernel));
        let timers = self.hosts().iter().map(|host| host.timers.outdated_until);
        messages.chain(writes).chain(timers).max().unwrap_or(0)
    }

    /// Extends a time limit by the largest factor by which timer granularity and jitter can
    /// lengthen any timeout that a node has set so far.
    #[must_use]
    pub fn extend_for_late_timers(&self, limit: Tick) -> Tick {
        limit.saturating_add(limit.saturating_mul(self.kernel.timer_lateness_percent) / 100)
    }

    /// Restarts the deadlines if a message rule interfered during the current event, or if tail
    /// latency made a message too slow for the timeouts.
    pub(crate) fn account_for_sent_messages(&mut self) {
        let has_interfered = std::mem::take(&mut self.network.rules.has_interfered);
        let tail_delay = self.network.links.longest_tail_delay.take();
        if has_interfered || tail_delay.is_some_and(|delay| !self.is_timely(delay)) {
            self.update_stable_since();
        }
    }

    /// True if an action that is about to take effect injects or repairs a fault.
    pub(crate) fn changes_environment(&self, action: &Action) -> bool {
        match action {
            // A message rule takes effect when it matches a message, and a wipe at the restart.
            Action::AddRule(_)
            | Action::Wipe(_)
            | Action::Request { .. }
            | Action::RequestVia { .. }
            | Action::Retry { .. }
            | Action::InitialDisk { .. }
            | Action::LoopMarker => false,
            Action::ClearRules(pattern) => {
                self.network.rules.blocking().iter().any(|blocking| pattern.covers(blocking))
            }
            Action::LinkLoss { .. }
            | Action::SetNetwork(
                NetworkChange::Loss(_) | NetworkChange::Duplication(_) | NetworkChange::Fifo(_),
            ) => !self.kernel.setup.network.transport.is_stream(),
            _ => true,
        }
    }

    /// True if a fault keeps the goal of one liveness property out of reach.
    pub(crate) fn is_obstructed(&self, property: usize) -> bool {
        let are_connected = |one, other| {
            self.is_working(one)
                && self.is_working(other)
                && self.network.links.are_connected(one, other)
        };
        self.history().is_some_and(|it| it.is_obstructed(property, self.cluster(), &are_connected))
    }

    /// True if a client's liveness time limit is running, but the client cannot reach the current
    /// cluster members.
    pub(crate) fn has_unreachable_client(&self) -> bool {
        let pending = self.clients.iter().filter_map(|client| client.pending);
        let mut tracked_requests =
            pending.filter(|request| !request.pinned && request.liveness_start.is_some());
        tracked_requests.any(|request| !self.reaches_cluster(request.command.id.client))
    }

    /// True if a client is connected to a group of nodes that can make progress. The client must
    /// also be connected to every running node that can reach the group, because any of those nodes
    /// may be the leader.
    pub(crate) fn reaches_cluster(&self, client: NodeId) -> bool {
        if !self.network.links.any_cut() {
            return true;
        }
        let unreachable: Vec<NodeId> = self
            .nodes
            .ids()
            .filter(|node| {
                self.nodes.is_up(*node) && !self.network.links.are_connected(client, *node)
            })
            .collect();
        let is_separated = |member: &NodeId| {
            unreachable
                .iter()
                .all(|node| node != member && !self.network.links.are_connected(*node, *member))
        };
        unreachable.is_empty() || self.has_live_group(&|group| group.iter().all(is_separated))
    }

    fn is_working(&self, node: NodeId) -> bool {
        self.nodes.is_up(node) && self.nodes.host(node).disk.is_healthy()
    }

    /// True if the network loses messages at random. A stream ignores the loss rates.
    fn is_lossy(&self) -> bool {
        let network = &self.kernel.setup.network;
        !network.transport.is_stream()
            && (network.loss.numerator > 0 || self.lossy_links().next().is_some())
    }

    /// True if the timeouts are long enough for this message delay and for the disk latency.
    fn is_timely(&self, delay: Tick) -> bool {
        let setup = &self.kernel.setup;
        let count = if self.nodes.has_overrides { self.nodes.len() } else { 0 };
        let slow_disks = self.hosts().iter().take(count).filter_map(Host::disk_latency);
        let disk = slow_disks.fold(setup.disk.1, |slowest, (_, max)| slowest.max(max));
        self.all_parameters().all(|it| setup.protocol.is_timely(it, self.nodes.len(), delay, disk))
    }

    /// True if some connected group of healthy nodes can make progress and satisfies `accepts`.
    fn has_live_group(&self, accepts: &dyn Fn(&[NodeId]) -> bool) -> bool {
        let up: Vec<NodeId> = self.nodes.ids().filter(|node| self.is_working(*node)).collect();
        let protocol = self.kernel.setup.protocol;
        let can_progress =
            |group: &[NodeId]| !group.is_empty() && protocol.can_progress(self.cluster(), group);
        if !can_progress(&up) || !self.network.links.any_cut() {
            return can_progress(&up) && accepts(&up);
        }
        if self.kernel.setup.network.transport == Transport::Broadcast
            && !self.is_cleanly_partitioned(&up)
        {
            return false;
        }
        let mut groups = up.iter().map(|center| self.clique_around(*center, &up));
        groups.any(|group| can_progress(&group) && accepts(&group))
    }

    /// True if the cut links split the nodes into fully isolated groups. In a partial partition,
    /// the groups are not well defined, so a broadcast protocol is not required to make progress.
    fn is_cleanly_partitioned(&self, up: &[NodeId]) -> bool {
        up.iter().all(|center| {
            let group = self.clique_around(*center, up);
            let outsiders = up.iter().filter(|node| !group.contains(node));
            outsiders.copied().all(|outsider| {
                let is_cut = |one, other| self.network.links.is_cut(one, other);
                group.iter().all(|node| is_cut(*node, outsider) && is_cut(outsider, *node))
            })
        })
    }

    /// Greedily builds a fully connected group of nodes that contains `center`.
    fn clique_around(&self, center: NodeId, up: &[NodeId]) -> Vec<NodeId> {
        let mut group = vec![center];
        for node in up.iter().copied().filter(|node| *node != center) {
            if group.iter().all(|other| self.network.links.are_connected(node, *other)) {
                group.push(node);
            }
        }
        group
    }
}

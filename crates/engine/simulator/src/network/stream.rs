//! Connections between pairs of nodes.
//!
//! The first send opens a connection. The connection delivers each message exactly once and in
//! order, until a node crashes, a node closes it, or the link is cut in either direction. Messages
//! in flight are then lost, and both ends are notified. Messages that a node sends before it is
//! notified are also lost. The next send after the notification opens a new connection, or triggers
//! another notification if the peer is unreachable. A stream therefore never loses a message
//! silently.
//!
//! Over the `tcp` transport, a cut link does not break the connection. See [`held`](super::held).

use quorate_core::{NodeId, SortedMap, Status, Tick};

use super::NetworkState;
use crate::kernel::Kernel;
use crate::nodes::Nodes;
use crate::queue::{PendingEvent, Queue};
use crate::record::LossReason;

/// The connection state of each pair of nodes that has ever connected. The lower node ID comes
/// first in the key.
#[derive(Clone, Debug, Default)]
pub(crate) struct Streams(SortedMap<(NodeId, NodeId), Connection>);

#[derive(Clone, Copy, Debug, Default)]
struct Connection {
    open: bool,
    /// The sequence number of each endpoint's pending disconnect notification.
    notifications: [Option<u64>; 2],
}

impl Streams {
    fn connection(&mut self, one: NodeId, other: NodeId) -> &mut Connection {
        self.0.get_or_insert_with(key(one, other), Connection::default)
    }

    /// True if the event with this sequence number is the node's pending disconnect notification
    /// for `peer`.
    pub(crate) fn is_notification_pending(
        &self,
        node: NodeId,
        peer: NodeId,
        sequence: u64,
    ) -> bool {
        let connection = self.0.get(&key(node, peer));
        connection.is_some_and(|connection| {
            connection.notifications[endpoint_index(node, peer)] == Some(sequence)
        })
    }

    /// The pending disconnect notifications, as (node to notify, peer).
    pub(crate) fn pending_notifications(&self) -> impl Iterator<Item = (NodeId, NodeId)> + '_ {
        self.0.iter().flat_map(|((low, high), connection)| {
            let ends = [(*low, *high), (*high, *low)];
            ends.into_iter()
                .zip(connection.notifications)
                .filter_map(|(ends, notification)| notification.and(Some(ends)))
        })
    }

    /// The pairs of nodes with an open connection. The lower node ID comes first in each pair.
    pub(crate) fn open_connections(&self) -> impl Iterator<Item = (NodeId, NodeId)> + '_ {
        self.0.iter().filter(|(_, connection)| connection.open).map(|(ends, _)| *ends)
    }

    /// Delivers a pending disconnect notification immediately, if there is one.
    pub(crate) fn notify_now(&mut self, node: NodeId, peer: NodeId, kernel: &mut Kernel) {
        if self.pending_notifications().any(|pending| pending == (node, peer)) {
            self.notify_at(kernel.now, node, peer, &mut kernel.queue);
        }
    }

    /// Marks a connection as open.
    pub(super) fn open(&mut self, one: NodeId, other: NodeId) {
        self.connection(one, other).open = true;
    }

    /// Schedules a disconnect notification after the minimum network delay.
    pub(super) fn notify(&mut self, node: NodeId, peer: NodeId, kernel: &mut Kernel) {
        let tick = kernel.now.saturating_add(kernel.setup.network.delay.0);
        self.notify_at(tick, node, peer, &mut kernel.queue);
    }

    fn notify_at(&mut self, tick: Tick, node: NodeId, peer: NodeId, queue: &mut Queue) {
        let sequence = queue.push(tick, PendingEvent::Disconnect(node, peer));
        self.connection(node, peer).notifications[endpoint_index(node, peer)] = Some(sequence);
    }

    /// Clears a node's pending disconnect notification.
    pub(crate) fn clear_notification(&mut self, node: NodeId, peer: NodeId) {
        self.connection(node, peer).notifications[endpoint_index(node, peer)] = None;
    }
}

pub(super) fn key(one: NodeId, other: NodeId) -> (NodeId, NodeId) {
    (one.min(other), one.max(other))
}

/// Returns the index of `node` within the pair.
fn endpoint_index(node: NodeId, peer: NodeId) -> usize {
    usize::from(node.code() > peer.code())
}

/// True if two participants communicate over a stream.
pub(crate) fn is_stream(one: NodeId, other: NodeId, kernel: &Kernel) -> bool {
    let between_nodes = one != other && !one.is_client() && !other.is_client();
    kernel.setup.network.transport.is_stream() && between_nodes
}

/// True if a node accepts connections. All nodes boot in the same tick, so a node that has not
/// booted yet is treated as listening.
pub(super) fn is_listening(node: NodeId, nodes: &Nodes) -> bool {
    !nodes.host(node).booted || matches!(nodes.status(node), Status::Up | Status::Paused)
}

impl NetworkState {
    /// Returns true if `from` can send to `to`, opening a connection if necessary. Otherwise the
    /// sender receives a disconnect notification.
    pub(super) fn connect(
        &mut self,
        from: NodeId,
        to: NodeId,
        nodes: &Nodes,
        kernel: &mut Kernel,
    ) -> bool {
        let is_stalled = self.is_stalled(from, to, kernel);
        if is_stalled && self.held.is_half_open(from, to) {
            return false;
        }
        let connection = self.streams.connection(from, to);
        if connection.notifications[endpoint_index(from, to)].is_some() {
            return false;
        }
        // During a stall, the sender cannot tell whether the peer is listening.
        if connection.open
            || is_stalled
            || is_listening(to, nodes) && self.links.are_connected(from, to)
        {
            connection.open = true;
            return true;
        }
        self.streams.notify(from, to, kernel);
        false
    }

    /// Breaks the connection between two nodes, if it is open, and notifies both ends.
    pub(crate) fn break_stream(&mut self, one: NodeId, other: NodeId, kernel: &mut Kernel) {
        if self.close_stream(one, other, kernel) {
            self.report_close(one, other, kernel);
            self.report_close(other, one, kernel);
        }
    }

    /// Breaks the connections on cut links.
    pub(crate) fn break_cut_streams(&mut self, kernel: &mut Kernel) {
        for (one, other) in self.streams.open_connections().collect::<Vec<_>>() {
            if !self.links.are_connected(one, other) {
                self.break_stream(one, other, kernel);
            }
        }
    }

    /// Closes a node's connection to a peer, if it is open, and notifies the peer.
    pub(crate) fn disconnect(&mut self, node: NodeId, peer: NodeId, kernel: &mut Kernel) {
        // Closing a half-open connection does not affect a newer one that the peer is opening.
        if !self.held.close_half_open(node, peer) && self.close_stream(node, peer, kernel) {
            self.report_close(peer, node, kernel);
        }
    }

    /// Closes all connections of a failed node and cancels its pending notifications.
    pub(crate) fn break_streams_of(&mut self, node: NodeId, kernel: &mut Kernel) {
        for peer in node.peers(kernel.cluster_size()) {
            if is_stream(node, peer, kernel) {
                self.disconnect(node, peer, kernel);
                self.streams.clear_notification(node, peer);
            }
        }
    }

    /// Closes a connection and drops the messages in flight on it. Returns false if the connection
    /// was not open.
    fn close_stream(&mut self, one: NodeId, other: NodeId, kernel: &mut Kernel) -> bool {
        if !is_stream(one, other, kernel) || !self.streams.connection(one, other).open {
            return false;
        }
        self.streams.connection(one, other).open = false;
        for flight in self.in_flight.iter_mut() {
            if key(flight.id.from, flight.id.to) == key(one, other) {
                flight.loss = Some(LossReason::Disconnected);
            }
        }
        self.discard_held(one, other, kernel);
        if kernel.setup.is_manual {
            // Lost messages cannot be delivered manually, so record their loss now.
            for slot in self.in_flight.oldest_first(&|it| it.is_waiting() && it.loss.is_some()) {
                self.expedite(slot, kernel);
            }
        }
        true
    }
}

//! Tells apart the requests that compete for a single decision.
//!
//! Each client has a color, which its proposer, that node's messages and the promises to it share.
//! A value keeps its client's color when another proposer adopts it.

use quorate_core::{NodeId, RequestId, Service, Tone};
use quorate_simulator::{MessageId, Packet, World};

use crate::cluster::message::tone_of;
use crate::cluster::{ClusterDiagram, ClusterOptions};

/// True if the view gives each client a color. A lesson directs attention with its own marks, and a
/// script does not say which request a message serves.
pub(super) fn has_contest(world: &World, options: &ClusterOptions) -> bool {
    let protocol = &world.setup().protocol;
    options.shows_facts
        && protocol.meta().service == Service::SingleDecision
        && protocol.source().is_none()
}

/// False for a value from the initial state, which has the sequence number 0.
pub(crate) const fn is_issued(request: RequestId) -> bool {
    request.sequence > 0
}

impl ClusterDiagram {
    /// The client whose color a request has.
    pub(crate) fn contender(&self, request: Option<RequestId>) -> Option<NodeId> {
        request.filter(|it| self.has_contest && is_issued(*it)).map(|it| it.client)
    }

    /// The client for which a node is proposing.
    pub(crate) fn contender_of_node(&self, node: NodeId) -> Option<NodeId> {
        self.contender(self.nodes.get(node.index())?.fact.as_ref()?.request)
    }

    /// The client whose value a message carries, or else the one that its proposer works for.
    pub(crate) fn contender_of_message(&self, id: MessageId, packet: &Packet) -> Option<NodeId> {
        match packet {
            Packet::Request(request) => self.contender(Some(request.command.id)),
            Packet::Reply(reply) => self.contender(Some(reply.request)),
            Packet::Message(message) if let Some(request) = message.request() => {
                self.contender(Some(request))
            }
            Packet::Message(_) => match tone_of(packet, self.meta) {
                Tone::Success | Tone::Rejection => self.contender_of_node(id.to),
                _ => self.contender_of_node(id.from),
            },
        }
    }
}

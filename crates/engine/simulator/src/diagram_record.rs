//! Fills a [`DiagramRecord`] from events. The record is not part of the [`World`], so it cannot
//! affect a run, and randomized testing and model checking never build one.

use quorate_core::diagrams::{DiagramRecord, Fate, NODES_MAX, RoleChange, Step, Transit};
use quorate_core::{Argument, NodeId, NodeSet, Tick};

use crate::{Event, EventKind, InFlightMessage, MessageId, Packet, World};

impl Event {
    /// Adds the event to `record`. The event must have been recorded at
    /// [`Detail::All`](crate::Detail::All), and `world` must be the state right after it.
    pub fn add_to(&self, record: &mut DiagramRecord, world: &World) {
        let node_count = world.processes().len();
        if node_count > NODES_MAX {
            return;
        }
        let nodes = || (0..node_count as u16).map(NodeId::new);
        let ended = self.ended_message(world.now());

        if matches!(self.kind, EventKind::Action(_)) {
            // An action can affect any number of nodes and links.
            for node in nodes() {
                self.add_node_to(record, world, node, ended.as_ref());
            }
            let unreachable = |from| nodes().filter(|to| world.is_cut(from, *to)).collect();
            record.set_cuts(world.now(), nodes().map(unreachable).collect());
        } else if let Some(node) = self.location
            && !node.is_client()
        {
            self.add_node_to(record, world, node, ended.as_ref());
        }

        if let Some(ended) = ended {
            record.add_message(ended);
        }
        record.violators = record.violators.union(self.violators(world));
    }

    /// The message between nodes that this event delivered or lost.
    fn ended_message(&self, now: Tick) -> Option<Transit> {
        let lost = match &self.kind {
            EventKind::Received { message, packet, sent_at } => {
                return transit(*message, packet, (*sent_at, now), Fate::Delivered(self.number));
            }
            EventKind::Lost(lost) => lost,
            _ => self.lost.as_ref()?,
        };
        transit(lost.message, &lost.packet, (lost.sent_at, now), Fate::Lost)
    }

    /// Records a node's role, and a step for each of its rules that has a note for diagrams.
    fn add_node_to(
        &self,
        record: &mut DiagramRecord,
        world: &World,
        node: NodeId,
        input: Option<&Transit>,
    ) {
        if !world.nodes.host(node).booted {
            return;
        }
        let at = world.now();
        let process = &world.processes()[node.index()];
        let role = process.node.summary().map(|summary| summary.role);
        record.add_role(node, RoleChange { at, role, status: process.status });

        let parameters = match process.settings.as_deref() {
            Some(own) => &own.parameters,
            None => &world.setup().parameters,
        };
        for fired in &self.rules {
            // If the event has no location, a rule belongs to the node that its text names first.
            let is_own = match self.location {
                Some(location) => location == node,
                None => fired.text.arguments().first() == Some(&Argument::Node(node)),
            };
            if is_own && let Some(note) = process.node.diagram_note(fired, parameters) {
                let input = input.map(|transit| (transit.from, transit.message.clone()));
                let fired = fired.clone();
                record.add_step(Step { event: self.number, at, node, fired, input, note });
            }
        }
    }

    /// The node at which a safety property was violated, and the nodes that the report names.
    fn violators(&self, world: &World) -> NodeSet {
        let mut nodes = NodeSet::default();
        for (property, text) in &self.violations {
            if world.verdicts()[*property].site.is_some_and(|site| site.is_missed_deadline) {
                continue;
            }
            nodes = self.location.map_or(nodes, |node| nodes.with(node));
            for argument in text.arguments() {
                if let Argument::Node(node) = argument {
                    nodes = nodes.with(*node);
                }
            }
        }
        nodes
    }
}

impl InFlightMessage {
    /// Describes the message for a diagram. Returns `None` for a client's request or response.
    #[must_use]
    pub fn transit(&self) -> Option<Transit> {
        transit(self.id, &self.packet, (self.sent_at, self.arrives_at), Fate::InFlight)
    }
}

fn transit(
    id: MessageId,
    packet: &Packet,
    (sent_at, ends_at): (Tick, Tick),
    fate: Fate,
) -> Option<Transit> {
    let Packet::Message(message) = packet else { return None };
    let MessageId { from, to, number, copy } = id;
    Some(Transit { from, to, number, copy, message: message.clone(), sent_at, ends_at, fate })
}

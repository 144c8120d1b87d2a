//! The `leader` action, which gives one node a head start in the first election.

use quorate_core::{HeadStart, NodeId};

use crate::action::Group;
use crate::analysis::NoVerdict;
use crate::record::Record;
use crate::world::World;

impl World {
    /// The last node of the group, or of all, that is about to start and can lead.
    pub(crate) fn favorite(&self, group: Option<&Group>) -> Option<(NodeId, HeadStart)> {
        let setup = self.setup();
        (0..self.nodes.len() as u16).rev().map(NodeId::new).find_map(|node| {
            if self.nodes.host(node).booted || group.is_some_and(|group| !group.contains(node)) {
                return None;
            }
            Some((node, setup.protocol.head_start(node, &setup.parameters, self.nodes.len())?))
        })
    }

    /// The node that a `leader` action has favored. It may still lose the election.
    #[must_use]
    pub fn favored_node(&self) -> Option<NodeId> {
        self.head_start.map(|(node, _)| node)
    }

    pub(crate) fn favor(&mut self, group: Option<&Group>) {
        self.head_start = self.favorite(group);
        // The disks that a scenario gives its nodes come first.
        if let Some((node, HeadStart::Disk(text))) = self.head_start
            && self.history_exemption != Some(NoVerdict::InitialState)
        {
            self.set_initial_disk(node, text);
        }
    }

    /// Starts a node for the first time.
    pub(crate) fn boot(&mut self, node: NodeId, record: &mut Record) {
        self.start(node, record);
        if let Some((favorite, HeadStart::Timer(timer))) = self.head_start
            && favorite == node
        {
            self.fire(node, timer, record);
        }
    }
}

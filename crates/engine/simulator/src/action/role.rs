//! Roles, which let one action mean the same in runs that have different leaders.

use quorate_core::{NodeId, Status, Text, text};

use super::{Action, Group};
use crate::availability::Availability;
use crate::client::Client;
use crate::world::World;

/// A set of nodes that each run determines when an action is applied.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NodeRole {
    /// The [leader](World::leader). In a protocol without leaders, it is the node that serves the
    /// first client's writes, once a probe has begun.
    Leader,
    /// The next running node after the leader.
    Follower,
    /// The largest minority that consists of the leader and its successors. Without a leader, it
    /// begins with the first node.
    Minority,
    /// The nodes outside the minority.
    Majority,
    /// Every node.
    All,
}

/// What an action does to the nodes of a role.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NodeVerb {
    /// See [`Action::Crash`].
    Crash,
    /// See [`Action::Start`].
    Start,
    /// See [`Action::Pause`].
    Pause,
    /// See [`Action::Resume`].
    Resume,
    /// See [`Action::Isolate`].
    Isolate,
}

impl NodeVerb {
    /// The action that applies the verb to these nodes.
    #[must_use]
    pub const fn action(self, nodes: Group) -> Action {
        match self {
            Self::Crash => Action::Crash(nodes),
            Self::Start => Action::Start(nodes),
            Self::Pause => Action::Pause(nodes),
            Self::Resume => Action::Resume(nodes),
            Self::Isolate => Action::Isolate(nodes),
        }
    }
}

impl Availability {
    /// The nodes that have a role. There may be none.
    #[must_use]
    pub fn nodes_of(&self, role: NodeRole) -> Group {
        let count = self.statuses.len();
        let first = self.leader.map_or(0, NodeId::index);
        let mut ring = (0..count).map(|offset| NodeId::new(((first + offset) % count) as u16));
        let minority = count.saturating_sub(1) / 2;
        match role {
            NodeRole::Leader => Group::new(self.leader),
            NodeRole::Follower if self.leader.is_none() => Group::default(),
            NodeRole::Follower => {
                Group::new(ring.find(|node| {
                    Some(*node) != self.leader && self.status(*node) == Some(Status::Up)
                }))
            }
            NodeRole::Minority => Group::new(ring.take(minority)),
            NodeRole::Majority => Group::new(ring.skip(minority)),
            NodeRole::All => Group::new(ring),
        }
    }

    /// Returns the equivalent action that names its nodes or links.
    ///
    /// # Errors
    /// Returns the reason if a role matches no node, or no link is left to cut.
    pub fn resolve(&self, action: &Action) -> Result<Action, Text> {
        match action {
            Action::ByRole(verb, role) => {
                let nodes = self.nodes_of(*role);
                if !nodes.is_empty() {
                    return self.resolve(&verb.action(nodes));
                }
                Err(match role {
                    NodeRole::Follower if self.leader.is_some() => text!("No follower is running"),
                    NodeRole::Leader | NodeRole::Follower => text!("There is no leader"),
                    NodeRole::Minority | NodeRole::Majority | NodeRole::All => {
                        text!("The cluster is too small to have a minority")
                    }
                })
            }
            Action::Isolate(nodes) => {
                let all = (0..self.statuses.len() as u16).map(NodeId::new);
                let others = Group::new(all.filter(|node| !nodes.contains(*node)));
                if others.is_empty() {
                    return Err(text!("There is no other node"));
                }
                Ok(Action::Cut { left: nodes.clone(), right: others, one_way: false })
            }
            _ => Ok(action.clone()),
        }
    }
}

impl World {
    /// The node that [`NodeRole::Leader`] selects.
    pub(crate) fn node_in_leader_role(&self) -> Option<NodeId> {
        // A role without a crown leads one request, so which node has it is a coincidence.
        if self.setup().protocol.meta().roles.iter().any(|role| role.has_crown) {
            return self.leader();
        }
        self.clients.first().and_then(Client::probe_server).or_else(|| self.leader())
    }
}

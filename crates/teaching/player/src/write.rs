//! The write that takes one click: its value, its client and the node that it tries first.

use quorate_core::status::ProtocolStatus;
use quorate_core::{Key, NodeId, Operation, Recipients, Status};
use quorate_lesson::RunSide;
use quorate_simulator::{Action, Client, World};

use crate::{Player, Session};

/// The value of a run's first write.
pub const FIRST_VALUE: i64 = 5;

impl Player {
    /// The request that [`Command::Write`](crate::Command::Write) would send now. Returns `None` if
    /// the run has no client.
    #[must_use]
    pub fn next_write(&self) -> Option<Action> {
        self.write_of(self.first.next_value())
    }

    pub(crate) fn write(&mut self) {
        // The button has shown this value, which the automatic write affects until it is canceled.
        let value = self.first.next_value();
        self.skip_start_up();
        self.act_for_user(RunSide::First, Vec::from_iter(self.write_of(value)));
    }

    fn write_of(&self, value: i64) -> Option<Action> {
        let client = self.first.idlest_client()?;
        let operation = Operation::Set { key: Key::X, value };
        let broadcasts = self.sessions().any(|run| run.meta().recipients == Recipients::All);
        Some(match first_node(self.first.world(), client) {
            Some(to) if !broadcasts => Action::RequestVia { client, to, operation },
            _ => Action::Request { client, to: None, operation },
        })
    }
}

impl Session {
    /// A digit that differs from the latest write, so that the user can tell the two apart.
    pub fn next_value(&self) -> i64 {
        let mut actions = self.timeline.branch().actions().iter().rev();
        let latest = actions.find_map(|scheduled| match scheduled.action {
            Action::Request { operation: Operation::Set { value, .. }, .. }
            | Action::RequestVia { operation: Operation::Set { value, .. }, .. } => Some(value),
            _ => None,
        });
        latest.map_or(FIRST_VALUE, |value| value.rem_euclid(9) + 1)
    }

    /// The first idle client or, if all are busy, the one with the shortest queue.
    pub fn idlest_client(&self) -> Option<NodeId> {
        let clients = self.world().clients().iter().enumerate();
        let (index, _) = clients.min_by_key(|(_, client)| {
            client.queued_requests() + usize::from(client.pending_request().is_some())
        })?;
        Some(NodeId::client(index as u16))
    }
}

/// The running leader, or else a running node on the largest side of any partition.
fn first_node(world: &World, client: NodeId) -> Option<NodeId> {
    if let Some(leader) = world.leader() {
        // A role without a crown, such as the coordinator of one request, leads no cluster.
        let process = &world.processes()[leader.index()];
        let has_crown = process.node.summary().is_some_and(|summary| summary.role.has_crown);
        if has_crown && process.status == Status::Up {
            return Some(leader);
        }
    }

    // A client stays with its node while it can, so that its writes arrive in order.
    let side = world.running_sides().pop()?;
    let previous = world.client(client)?.server().filter(|node| side.contains(node));
    let mut candidates = previous.into_iter().chain(side.iter().copied());
    candidates.find(|node| !is_proposing(world, *node)).or(side.first().copied())
}

/// True if the node is, or is about to be, busy with a proposal for the run's only decision. It
/// would make another proposal wait instead of starting a second ballot.
fn is_proposing(world: &World, node: NodeId) -> bool {
    let Some(ProtocolStatus::Decision(status)) = world.status(&[node]) else { return false };
    let mut requests = world.clients().iter().filter_map(Client::pending_request);
    status.is_proposing || requests.any(|(_, to)| to == node)
}

#[cfg(test)]
mod tests {
    use quorate_scenario::link;

    use crate::Command;
    use crate::testing::open;

    #[test]
    fn a_write_uses_an_idle_client_and_a_node_that_can_act_on_it() {
        for (script, write) in [
            ("raft c2 w0~10 fire C election~300 end", "ask.X.C.S5"), // tidy: test inputs
            ("raft c2 w0~10 fire A election~300 crash A~301 end", "ask.X.B.S5"), // tidy: the same
            ("totem c2 w0~10 crash A~20 end", "ask.X.B.S5"),         // tidy: the same
            ("totem n5 c2 w0~10 cut AB-CDE~20 end", "ask.X.C.S5"),   // tidy: the same
            ("basic-paxos c2 w0~10 ask X A S5~11 end", "ask.Y.B.S6"), // tidy: the same
            ("basic-paxos c2 w0~10 ask X A S5~30 end", "ask.Y.B.S6"), // tidy: the same
            ("fast-paxos c2 w0~10 X L S5~11 end", "Y.L.S6"),         // tidy: the same
        ] {
            let mut player = open(script);
            player.command(Command::Write);
            let link = link(&player.scenario());
            assert!(link.contains(&format!(".{write}~")), "{link}");
        }
    }
}

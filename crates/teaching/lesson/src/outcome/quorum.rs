//! The outcomes of protocols that must respond to a client while they have a quorum.

use quorate_core::{
    Argument, Bugs, Cell, FaultState, LivenessGoal, Mark, NodeId, Operation, OperationResult,
    Outcome, Parameters, PendingTrigger, Phrase, Text, Tone, Value, phrase, text, tr,
};
use quorate_simulator::components;

use super::{ClusterOutcome, NextAction, Observer, OutcomeKind};

/// The lasting fault that only concerns timing.
const TIGHT_TIMEOUTS: &Phrase<0> =
    phrase!("the timeouts are too short or too similar for the network and disk latency");

/// The label of a log entry that changes the membership.
const MEMBERSHIP_LABEL: Argument = Argument::Literal("±");

impl Observer<'_> {
    fn faults(&self) -> &dyn FaultState {
        self.world
    }

    fn can_progress(&self, nodes: &[NodeId]) -> bool {
        !nodes.is_empty() && self.faults().protocol().can_progress(self.faults().cluster(), nodes)
    }

    /// The goal that every request gets a response, if the protocol has it.
    pub(super) fn response_goal(&self) -> Option<LivenessGoal> {
        let goals = LivenessGoal::all(self.faults().protocol().properties(), 0);
        goals.into_iter().find(|goal| goal.trigger == PendingTrigger::ClientRequest)
    }

    /// Groups the running nodes so that no message can pass between two groups.
    pub(super) fn sides(&self) -> Vec<Vec<NodeId>> {
        let is_down = |node| !self.running.contains(&node);
        let is_cut = |from, to| is_down(from) || is_down(to) || self.world.is_cut(from, to);
        let mut sides = components(self.world.processes().len(), &is_cut);
        sides.retain(|side| !is_down(side[0]));
        sides
    }

    /// The size of the smallest quorum. Returns `None` if the protocol's condition for progress
    /// demands more than a quorum, so that a write might commit without it.
    fn quorum_size(&self) -> Option<usize> {
        let mut nodes: Vec<_> = (0..self.world.setup().nodes).map(NodeId::new).collect();
        if !self.can_progress(&nodes) {
            return None;
        }
        let (mut size, mut spares_a_running_node) = (nodes.len(), false);
        // Nodes can have different weights, so try to remove them in several orders.
        for _ in 0..nodes.len() {
            nodes.rotate_left(1);
            let mut quorum = nodes.clone();
            for node in &nodes {
                let rest: Vec<_> = quorum.iter().copied().filter(|it| it != node).collect();
                if self.can_progress(&rest) {
                    quorum = rest;
                    spares_a_running_node |= self.running.contains(node);
                }
            }
            size = size.min(quorum.len());
        }
        spares_a_running_node.then_some(size)
    }

    /// The membership changes in the logs of all nodes.
    fn membership_changes(&self) -> Vec<Cell> {
        let views = (0..self.world.setup().nodes).map(|index| self.view(NodeId::new(index)));
        let cells = views.flat_map(|view| view.cell_rows).flat_map(|row| row.cells);
        cells.filter(|cell| cell.label == Some(MEMBERSHIP_LABEL)).collect()
    }

    /// Says that no side has a quorum, if it is certain that no write can commit as a result.
    fn missing_quorum(&self) -> Option<ClusterOutcome> {
        let (setup, sides) = (self.world.setup(), self.sides());
        let (count, quorum) = (sides.iter().map(Vec::len).max()?, self.quorum_size()?);
        // A bug, a node with its own settings, or a node that is about to learn of a smaller
        // membership may count differently.
        let counts_differently = self.world.bugs() != Bugs::default()
            || !self.membership_changes().is_empty()
            || self.world.processes().iter().any(|it| it.settings.is_some());
        // With flexible quorums, a leader needs only enough nodes to overlap every election quorum.
        let is_flexible = setup.parameters != Parameters::defaults(setup.protocol.meta());
        let may_commit = |side: &Vec<NodeId>| {
            let overlaps = side.len() + quorum > usize::from(setup.nodes);
            self.can_progress(side) || is_flexible && overlaps && self.leader_of(side).is_some()
        };
        if count >= quorum || counts_differently || sides.iter().any(may_commit) {
            return None;
        }
        let reason = if sides.len() == 1 {
            text!(
                "Only {count} node is running, and a quorum needs {quorum}."
                    | "Only {count} nodes are running, and a quorum needs {quorum}."
            )
        } else if sides.iter().all(|side| side.len() == count) {
            text!(
                "Each side has {count} running node, and a quorum needs {quorum}."
                    | "Each side has {count} running nodes, and a quorum needs {quorum}."
            )
        } else {
            text!("The largest side has {count} running nodes, and a quorum needs {quorum}.")
        };
        let mut outcome = self.stuck(reason.render(self.language));
        // Healing is of no use while too few nodes are running.
        if self.running.len() < quorum {
            outcome.next = self.revival().map(NextAction::Repair);
        }
        Some(outcome)
    }

    /// The leader with the highest epoch.
    fn leader_of(&self, nodes: &[NodeId]) -> Option<(u64, NodeId)> {
        let leaders = nodes.iter().filter_map(|node| {
            let summary = self.summary(*node)?;
            summary.role.is_leader.then_some((summary.epoch, *node))
        });
        leaders.max()
    }

    /// Explains why the protocol does not promise a response from this side.
    fn obstacle(&self, side: &[NodeId], lasting: Option<&'static Phrase<0>>) -> Option<String> {
        let faults = self.faults();
        let mut clients = (0..self.world.setup().clients).map(NodeId::client);
        let is_intact = |one: &NodeId| side.iter().all(|other| faults.are_connected(*one, *other));
        let obstruction = || self.world.history()?.obstruction(self.response_goal()?, faults);
        let reason: Text = if let Some(fault) = lasting {
            fault.text()
        } else if !faults.allows_progress() {
            faults.missing_condition()
        } else if let Some(reason) = obstruction() {
            reason
        } else if let Some(node) = side.iter().find(|it| !faults.is_disk_healthy(**it)) {
            text!("{node} has a faulty disk")
        } else if !side.iter().all(is_intact) {
            text!("a partition is one-way or partial")
        } else if let Some(client) = clients.find(|it| !faults.reaches_cluster(*it)) {
            text!("a partition separates {client} from a node that it may need")
        } else if side.iter().any(|it| self.world.bugs_of(*it) != Bugs::default()) {
            text!("a bug is enabled")
        } else {
            return None;
        };
        let reason = reason.render(self.language);
        Some(tr!(self.language, "Progress is not guaranteed: {reason}."))
    }

    /// The outcome of a replicated log or store.
    pub(super) fn service(&self) -> ClusterOutcome {
        if let Some(stuck) = self.missing_quorum() {
            return stuck;
        }
        let language = self.language;
        let live_side = self.sides().into_iter().rfind(|side| self.can_progress(side));
        let side = live_side.as_ref().unwrap_or(&self.running);
        let lasting = self.world.lasting_fault();
        let mut obstacle = self.obstacle(side, lasting);
        let rules = self.world.setup().protocol.meta().rules;
        let headline = if rules.iter().any(|rule| rule.mark == Some(Mark::Election)) {
            // A leader whose followers have moved on to a later epoch is about to step down.
            let is_followed = |&(epoch, _): &(u64, NodeId)| {
                let mut followers = side.clone();
                followers.retain(|it| self.summary(*it).is_some_and(|it| it.epoch == epoch));
                self.can_progress(&followers)
            };
            let Some((_, leader)) = self.leader_of(side).filter(is_followed) else {
                let reason = tr!(language, "No leader has the support of a quorum.");
                return self.not_agreed(obstacle.unwrap_or_else(|| reason.to_owned()));
            };
            // The timing condition is meant for the worst case, and this leader was elected anyway.
            if lasting == Some(TIGHT_TIMEOUTS) {
                obstacle = self.obstacle(side, None);
            }
            let epoch = self.view(leader).headline.render(language);
            tr!(language, "{leader} leads {epoch}.")
        } else if obstacle.is_some() {
            self.running_count()
        } else {
            tr!(language, "Available.").to_owned()
        };
        if let Some(obstacle) = obstacle {
            return self.outcome(OutcomeKind::Unsettled, &headline, obstacle);
        }
        let (count, total) = (side.len(), self.world.processes().len());
        // A pending membership change may require another quorum.
        let is_changing = self.membership_changes().iter().any(|cell| !cell.committed);
        let reason = if lasting.is_some() || is_changing {
            text!("{count} of {total} nodes are running and connected, which is a quorum.")
        } else if count < self.running.len() {
            text!("Its side has {count} of {total} nodes running, so writes can commit.")
        } else if total == 1 {
            text!("The only node is running, so writes can commit.")
        } else {
            text!(
                "{count} of {total} nodes is running, so writes can commit."
                    | "{count} of {total} nodes are running, so writes can commit."
            )
        };
        self.outcome(OutcomeKind::Settled, &headline, reason.render(language))
    }

    /// The value that a node has learned, which its view has in the field "chosen value".
    fn learned_value(&self, node: NodeId) -> Option<Argument> {
        self.summary(node).filter(|it| it.role.tone == Tone::Success)?;
        let mut fields = self.view(node).fields.into_iter();
        match fields.find(|field| field.label == phrase!("chosen value"))?.value {
            Value::Operation(Operation::Set { value, .. }) => Some(value.into()),
            Value::Operation(operation) => Some(operation.into()),
            _ => None,
        }
    }

    /// The value in a client's response. A node forgets what it has learned when it crashes.
    fn reported_value(&self) -> Option<Argument> {
        let mut requests = self.world.clients().iter().flat_map(|it| it.operations().iter());
        requests.find_map(|request| match request.returned? {
            (_, Outcome::Done(OperationResult::Value(value))) => value.map(Argument::from),
            _ => None,
        })
    }

    /// The outcome of a protocol that decides a single value.
    pub(super) fn decision(&self) -> ClusterOutcome {
        let language = self.language;
        let mut nodes = (0..self.world.setup().nodes).map(NodeId::new);
        let chosen = nodes.find_map(|it| self.learned_value(it)).or_else(|| self.reported_value());
        let (kind, headline, reason) = if let Some(value) = chosen {
            let reason = if self.world.bugs() == Bugs::default() {
                tr!(language, "No later proposal can change it.")
            } else {
                tr!(language, "A bug is enabled, so a later proposal might change it.")
            };
            (OutcomeKind::Settled, text!("{value} is chosen."), reason.to_owned())
        } else if let Some(stuck) = self.missing_quorum() {
            return stuck;
        } else if self.world.clients().iter().all(|it| it.operations().is_empty()) {
            (OutcomeKind::Neutral, text!("No value has been proposed yet."), self.running_count())
        } else {
            let reason = tr!(language, "No running node has learned a value.");
            return self.not_agreed(reason.to_owned());
        };
        ClusterOutcome {
            kind,
            headline: headline.render(language),
            reason,
            next: Some(NextAction::Race),
        }
    }
}

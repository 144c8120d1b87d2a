//! The outcomes of protocols whose nodes must come to agree on members, data or a decision.

use quorate_core::{
    Compartment, Fact, NodeId, NodeView, Operation, Role, Service, Tone, Value, text, tr,
};

use super::{ClusterOutcome, Observer, OutcomeKind};

/// The ID of the role of a node that has left the group, although its process is running.
const LEFT: &str = "left";
/// The ID of the role of a node that cannot decide without another node.
const BLOCKED: &str = "blocked";
/// With more nodes in one role, the outcome counts them instead of naming them.
const NAMED_NODES_MAX: usize = 5;

type Member = (NodeId, NodeView);

impl Observer<'_> {
    /// Chooses the subject of the agreement from what the nodes show.
    pub(super) fn agreement(&self) -> ClusterOutcome {
        let members = self.running.iter().map(|node| (*node, self.view(*node)));
        let members: Vec<Member> = members.filter(|(_, view)| view.role.id != LEFT).collect();
        let has_responses = self.world.setup().protocol.meta().service != Service::FireAndForget;
        match members.first() {
            Some((_, view)) if view.ring.is_some() => self.rings(&members),
            Some((_, view)) if view.fact == Fact::Suspicion => self.suspicions(&members),
            Some((_, view)) if view.store.is_some() && !has_responses => self.replicas(&members),
            _ => self.roles(),
        }
    }

    fn rings(&self, members: &[Member]) -> ClusterOutcome {
        let ring_of = |node| members.iter().find(|it| it.0 == node)?.1.group.map(|it| it.id);
        let is_in_ring = |(node, view): &&Member| {
            let Some(ring) = view.ring.filter(|ring| ring.is_installed) else { return false };
            let next = ring.successor.unwrap_or(*node);
            ring_of(next) == ring_of(*node) && !self.world.is_cut(*node, next)
        };
        let count = members.len() - members.iter().filter(is_in_ring).count();
        if count > 0 {
            return self.not_agreed(tr!(
                self.language,
                "{count} running node is waiting for a new ring."
                    | "{count} running nodes are waiting for a new ring."
            ));
        }
        let is_first = |(index, (node, _)): &(usize, &Member)| {
            members[..*index].iter().all(|(other, _)| ring_of(*other) != ring_of(*node))
        };
        let (count, rings) = (members.len(), members.iter().enumerate().filter(is_first).count());
        if rings == 1 {
            self.settled(tr!(
                self.language,
                "The ring has {count} node." | "The ring has {count} nodes."
            ))
        } else if rings <= self.sides().len() {
            self.settled(tr!(self.language, "Each of the {rings} sides has its own ring."))
        } else {
            self.not_agreed(tr!(self.language, "The running nodes form {rings} separate rings."))
        }
    }

    fn suspicions(&self, members: &[Member]) -> ClusterOutcome {
        let accused = |tone| {
            let relations = members.iter().flat_map(|(_, view)| &view.relations);
            let accused: Vec<_> = relations.filter(|it| it.tone == tone).map(|it| it.to).collect();
            members.iter().filter(|(node, _)| accused.contains(node)).count()
        };
        let reason = if let count @ 1.. = accused(Tone::Rejection) {
            text!(
                "{count} running node is still believed dead by some peers."
                    | "{count} running nodes are still believed dead by some peers."
            )
        } else if let count @ 1.. = accused(Tone::Request) {
            text!(
                "{count} running node is suspected by some peers."
                    | "{count} running nodes are suspected by some peers."
            )
        } else if self.pending_property().is_some() {
            text!("Some nodes have an outdated list of members.")
        } else {
            let (count, total) = (self.running.len(), self.world.processes().len());
            return self.settled(tr!(
                self.language,
                "{count} of {total} nodes is running, and it is not suspected."
                    | "{count} of {total} nodes are running, and none of them is suspected."
            ));
        };
        self.not_agreed(reason.render(self.language))
    }

    /// The latest request, if it sets a value, and the entry that it leaves in a store.
    fn latest_write(&self) -> Option<(Operation, Value)> {
        let requests = self.world.clients().iter().filter_map(|it| it.operations().last());
        let operation = requests.max_by_key(|it| it.invoked)?.command.operation;
        let Operation::Set { key, value } = operation else { return None };
        Some((operation, Value::Binding(key, value)))
    }

    fn replicas(&self, members: &[Member]) -> ClusterOutcome {
        let (language, total) = (self.language, members.len());
        let stores = || members.iter().filter_map(|(_, view)| view.store.as_ref());
        let is_same = stores().all(|store| Some(store) == stores().next());
        // A write that no running node has was overwritten, lost or is still in flight.
        let spread = self.latest_write().and_then(|(write, entry)| {
            let count = stores().filter(|store| store.contains(&entry)).count();
            (count > 0).then_some((write, count))
        });
        let reason = match spread {
            Some((write, count)) if is_same || count < total => text!(
                "{count} of {total} running nodes has {write}."
                    | "{count} of {total} running nodes have {write}."
            ),
            _ if is_same => text!("All running nodes have the same data."),
            _ => text!("The running nodes have different data."),
        };
        let reason = reason.render(language);
        let propagation = self.world.history().and_then(|history| history.propagation());
        let has_died_out = propagation.is_some_and(|it| {
            let nodes = || (0..self.world.setup().nodes).map(NodeId::new);
            let has = |compartment| nodes().any(|node| it.compartment(node) == compartment);
            has(Compartment::Removed) && !has(Compartment::Infective)
        });
        if is_same {
            self.settled(reason)
        } else if has_died_out {
            self.outcome(
                OutcomeKind::Unsettled,
                tr!(language, "The update has stopped spreading."),
                reason,
            )
        } else {
            self.not_agreed(reason)
        }
    }

    /// Lists the running nodes by role, and leaves the judgment to the liveness properties.
    fn roles(&self) -> ClusterOutcome {
        let language = self.language;
        let mut roles: Vec<(&Role, Vec<String>)> = Vec::new();
        for (node, summary) in self.running.iter().filter_map(|it| Some((it, self.summary(*it)?))) {
            match roles.iter_mut().find(|(role, _)| *role == summary.role) {
                Some((_, nodes)) => nodes.push(node.to_string()),
                None => roles.push((summary.role, vec![node.to_string()])),
            }
        }
        let describe = |(role, nodes): &(&Role, Vec<String>)| {
            let nodes = match nodes.len() {
                ..=NAMED_NODES_MAX => nodes.join(tr!(language, ", ")),
                count => tr!(language, "{count} node" | "{count} nodes"),
            };
            [&nodes, tr!(language, ": "), role.label.as_str(language)].concat()
        };
        let list = roles.iter().map(describe).collect::<Vec<_>>().join(tr!(language, "; "));
        let reason = tr!(language, "{list}." as sentence);
        if self.pending_property().is_none() {
            return self.settled(reason);
        }
        let is_blocked = roles.iter().any(|(role, _)| role.id == BLOCKED);
        // A blocked node that can reach all others only has to ask them.
        if is_blocked && (self.revival().is_some() || self.sides().len() > 1) {
            self.stuck(reason)
        } else {
            self.not_agreed(reason)
        }
    }
}

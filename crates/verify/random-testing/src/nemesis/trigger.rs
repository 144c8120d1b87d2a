//! The kinds of events that the nemesis reacts to.

use std::collections::BTreeMap;

use quorate_core::{Mark, Meta, NodeId, Summary};
use quorate_simulator::{Action, Event, EventKind, Packet, RandomStream, World};

use crate::coverage::{input_hash, packet_kind};

/// The number of events after a role change during which a node counts as recovering.
const RECOVERY_EVENTS: u32 = 10;

/// An event at a node, with the changes that it caused.
pub(super) struct Observation<'a> {
    pub(super) event: &'a Event,
    pub(super) node: NodeId,
    /// The number of events at the node since its last role change, or `None` if its role has never
    /// changed.
    role_age: Option<u32>,
    pub(super) becomes_leader: bool,
    pub(super) is_at_leader: bool,
    is_writing: bool,
    /// The number of similar events in this run so far, including this event.
    occurrences: u64,
}

/// Tracks role changes and event frequencies during a run.
pub(super) struct Observer {
    /// The latest summary of each node, and the number of events since its last role change.
    /// `Event::before` would also reveal the crash of a group, and so change what each seed finds.
    nodes: Vec<(Option<Summary>, Option<u32>)>,
    occurrences: BTreeMap<(u64, Option<u64>, bool), u64>,
}

impl Observer {
    pub(super) fn new(nodes: u16) -> Self {
        Self { nodes: vec![(None, None); nodes.into()], occurrences: BTreeMap::new() }
    }

    /// Records an event. Returns `None` if the event was not handled by a running node.
    pub(super) fn observe<'a>(
        &mut self,
        event: &'a Event,
        world: &World,
    ) -> Option<Observation<'a>> {
        let node = event.location.filter(|location| !location.is_client())?;
        let after = event.after?.summary;
        let (summary, role_age) = self.nodes.get_mut(node.index())?;
        let before = std::mem::replace(summary, after);
        let after = after.filter(|_| !matches!(event.kind, EventKind::Lost(_)))?;
        let changes_role = before.is_none_or(|before| before.role.id != after.role.id);
        let resets_role_age = changes_role && !matches!(event.kind, EventKind::Booted);
        *role_age = if resets_role_age { Some(0) } else { role_age.map(|age| age + 1) };
        let output = event.sent.first().map(|sent| packet_kind(&sent.packet));
        let is_writing = world.hosts().get(node.index())?.writes_pending() > 0;
        let key = (input_hash(&event.kind), output, is_writing);
        let occurrences = self.occurrences.entry(key).or_default();
        *occurrences += 1;
        Some(Observation {
            event,
            node,
            role_age: *role_age,
            becomes_leader: changes_role && after.role.is_leader,
            is_at_leader: after.role.is_leader,
            is_writing,
            occurrences: *occurrences,
        })
    }
}

/// True if the protocol has a leader role.
pub(super) fn has_leaders(meta: &Meta) -> bool {
    meta.roles.iter().any(|role| role.is_leader)
}

/// The nodes that consider themselves a leader.
pub(super) fn leaders(world: &World) -> impl Iterator<Item = NodeId> {
    let nodes = (0..world.setup().nodes).map(NodeId::new).zip(world.processes());
    nodes.filter_map(|(node, process)| process.node.summary()?.role.is_leader.then_some(node))
}

/// A kind of event that triggers a reaction.
#[derive(Clone, Copy)]
pub(super) enum Trigger {
    Any,
    RoleChange,
    /// One of the first events at a node after a role change or a restart.
    Recovery,
    Election,
    /// A node commits or delivers a value.
    Commit,
    /// A node starts or completes a disk write.
    DiskWrite,
    /// A disk write shortly after a role change or a restart.
    RecoveryWrite,
    /// A node receives a client request or an admin command.
    Request,
    /// A node sends a message of this kind.
    Send(u64),
    /// A node receives a message of this kind.
    Receive(u64),
    /// Matches any event with a probability inversely proportional to its frequency. Recovery steps
    /// are therefore more likely to match than heartbeats.
    Rare,
}

impl Trigger {
    pub(super) fn draw(meta: &Meta, draws: &mut RandomStream) -> Self {
        let kind = draws.below(meta.message_kinds.len() as u64);
        let election = if has_leaders(meta) { Self::Election } else { Self::Rare };
        let triggers = [
            Self::RoleChange,
            Self::Recovery,
            Self::Recovery,
            election,
            election,
            Self::Commit,
            Self::Commit,
            Self::DiskWrite,
            Self::RecoveryWrite,
            Self::Request,
            Self::Request,
            Self::Send(kind),
            Self::Receive(kind),
            Self::Rare,
        ];
        super::pick(draws, &triggers)
    }

    pub(super) fn matches(self, observation: &Observation<'_>, draws: &mut RandomStream) -> bool {
        let event = observation.event;
        let is_recovering = observation.role_age.is_some_and(|age| age < RECOVERY_EVENTS);
        let is_write = observation.is_writing || matches!(event.kind, EventKind::Written);
        let is_kind = |packet: &Packet, kind| packet_kind(packet) == kind;
        match self {
            Self::Any => true,
            Self::RoleChange => observation.role_age == Some(0),
            Self::Recovery => is_recovering && draws.chance(25),
            Self::Election => observation.becomes_leader,
            Self::Commit => {
                !event.delivered.is_empty()
                    || event.rules.iter().any(|fired| fired.rule.mark == Some(Mark::Commit))
            }
            Self::DiskWrite => is_write,
            Self::RecoveryWrite => is_recovering && is_write && draws.chance(40),
            Self::Request => matches!(
                event.kind,
                EventKind::Received { packet: Packet::Request(_), .. }
                    | EventKind::Action(Action::AdminCommand { .. })
            ),
            Self::Send(kind) => event.sent.iter().any(|sent| is_kind(&sent.packet, kind)),
            Self::Receive(kind) => {
                matches!(&event.kind, EventKind::Received { packet, .. } if is_kind(packet, kind))
            }
            Self::Rare => draws.below(2 * observation.occurrences) == 0,
        }
    }
}

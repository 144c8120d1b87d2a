//! Whether a set of servers can elect a leader and choose commands.

use quorate_core::status::{Ability, Counted, LogStatus, QuorumCount, Threshold, common_store};
use quorate_core::{Cluster, NodeId, NodeSet, phrase, text};

use super::state::Role;
use super::state::members::QuorumConfig;
use super::{Decree, Disk, Members, Monitor, MultiPaxos};

type Server<'a> = (&'a MultiPaxos, &'a Disk);

/// What `nodes` can do without the other servers. `None` if none of them is running.
pub(super) fn status(
    monitor: &Monitor,
    cluster: &Cluster<'_, MultiPaxos>,
    nodes: NodeSet,
) -> Option<LogStatus> {
    let servers: Vec<Server<'_>> = nodes.iter().filter_map(|node| cluster.state(node)).collect();
    let next_slot = servers.iter().map(|(server, _)| server.last_executed).max()? + 1;
    let (chosen, config) = monitor.chosen_prefix();
    let side = Side { cluster, nodes, servers, config, next_slot };

    // A new command needs every configuration up to its slot, and a proposed change may be chosen.
    let mut members = config.members.clone();
    for (node, is_addition) in proposed_changes(cluster, nodes, chosen) {
        members.apply_change(node, is_addition, u64::MAX, cluster.len());
    }
    let [election, quorum] = side.count_quorums(members.non_members(next_slot));
    let mut commit = quorum.ability();
    if side.lacks_later_quorum(&members) {
        commit = commit.and(Ability::Uncertain(phrase!(
            "an unfinished membership change determines whether there is a quorum"
        )));
    }

    let mut elect = election.ability();
    let mut leader = side.latest_leader(elect);
    if leader.is_some_and(|(_, disk)| side.is_preempted(disk)) {
        leader = None;
        // The old leader's own quorum may respond before the Nack arrives.
        if let Ability::Unable(_) = elect {
            elect = Ability::Uncertain(phrase!(
                "the leader is about to be preempted by a higher ballot"
            ));
        }
    }

    Some(LogStatus {
        leader: leader
            .map(|(server, disk)| (server.me, text!("ballot {ballot}", ballot = disk.promised))),
        elect,
        commit,
        quorum,
        is_reconfiguring: members.latest_first_slot() > next_slot
            || !proposed_changes(cluster, cluster.nodes().collect(), chosen).is_empty(),
        is_leader_at_risk: leader.is_some_and(|(server, _)| {
            members.non_members_from(next_slot).any(|removed| removed.contains(server.me))
        }),
        store: common_store(side.servers.iter().map(|(server, _)| server.state_machine.store())),
    })
}

/// A set of nodes that tries to choose a command without the other servers.
struct Side<'a> {
    cluster: &'a Cluster<'a, MultiPaxos>,
    nodes: NodeSet,
    /// The states of those that are running.
    servers: Vec<Server<'a>>,
    /// The configuration that results from the chosen slots.
    config: &'a QuorumConfig,
    /// The first slot that none of the servers has executed.
    next_slot: u64,
}

impl<'a> Side<'a> {
    /// Counts the nodes toward a phase 1 and a phase 2 quorum of the configuration that excludes
    /// `non_members`. A count names its phase only if the two sizes differ.
    fn count_quorums(&self, non_members: NodeSet) -> [QuorumCount; 2] {
        let voters = self.cluster.nodes().collect::<NodeSet>().difference(non_members);
        let (promises, accepts) = self.config.quorums.sizes(voters.len());
        let count = |threshold, needed| {
            let count = QuorumCount::new(Counted::Voters, voters, self.nodes, needed);
            if promises == accepts { count } else { QuorumCount { threshold, ..count } }
        };
        [count(Threshold::Election, promises), count(Threshold::Commit, accepts)]
    }

    /// True if the nodes lack either quorum in a configuration after that of the next slot.
    fn lacks_later_quorum(&self, members: &Members) -> bool {
        let later = members.non_members_from(self.next_slot).skip(1);
        let mut counts = later.flat_map(|non_members| self.count_quorums(non_members));
        counts.any(|count| count.ability() != Ability::Able)
    }

    /// The leader with the highest ballot, among those that can win an election or need none. A
    /// leader needs none while its promises are a phase 1 quorum of the current members.
    fn latest_leader(&self, elect: Ability) -> Option<Server<'a>> {
        let leaders = self.servers.iter().filter(|(server, _)| {
            let Role::Leader(leader) = &server.role else { return false };
            elect == Ability::Able
                || self.config.is_phase_1_quorum(self.next_slot, leader.scout.promised_by)
        });
        leaders.max_by_key(|(_, disk)| disk.promised).copied()
    }

    /// True if a member has promised a higher ballot than the leader's. A removed server may
    /// campaign with ever higher ballots, but the leader ignores it.
    fn is_preempted(&self, leader: &Disk) -> bool {
        self.servers.iter().any(|(server, disk)| {
            self.config.members.is_member_from(server.me, self.next_slot)
                && disk.promised > leader.promised
        })
    }
}

/// The membership changes that `nodes` have accepted after slot `chosen`, or have queued.
fn proposed_changes(
    cluster: &Cluster<'_, MultiPaxos>,
    nodes: NodeSet,
    chosen: u64,
) -> Vec<(NodeId, bool)> {
    let mut decrees = Vec::new();
    for node in nodes.iter() {
        if let Some(disk) = cluster.durable(node) {
            decrees.extend(disk.accepted.proposals_after(chosen).map(|(_, it)| it.decree));
        }
        if let Some(MultiPaxos { role: Role::Leader(leader), .. }) = cluster.volatile(node) {
            decrees.extend(&leader.requests);
        }
    }
    let changes = decrees.into_iter().filter_map(|decree| match decree {
        Decree::Member(node, is_addition) => Some((node, is_addition)),
        Decree::NoOp | Decree::Command(_) => None,
    });
    changes.collect()
}

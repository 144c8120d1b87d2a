//! Whether a set of servers can elect a leader and commit.

use quorate_core::status::{
    Ability, Counted, LogStatus, QuorumCount, Shortfall, Threshold, common_store,
};
use quorate_core::{Cluster, NodeId, NodeSet, majority, phrase, text};

use crate::{Configuration, Disk, Monitor, Raft};

type Server<'a> = (NodeId, &'a Raft, &'a Disk);

/// What `nodes` can do without the other servers. `None` if none of them is running.
pub(crate) fn status(
    monitor: &Monitor,
    cluster: &Cluster<'_, Raft>,
    nodes: NodeSet,
) -> Option<LogStatus> {
    let state = |node| cluster.state(node).map(|(server, disk)| (node, server, disk));
    let servers: Vec<Server<'_>> = nodes.iter().filter_map(state).collect();
    let leader = current_leader(&servers);
    let most_up_to_date = || servers.iter().max_by_key(|(.., disk)| disk.last_id()).copied();
    let (newest, ..) = leader.or_else(most_up_to_date)?;

    // A server that lacks committed entries may not know the current voters.
    let pending = monitor.pending_configuration(newest, cluster);
    let configuration = pending.unwrap_or_else(|| monitor.committed_configuration(cluster));
    let quorum = count(configuration, nodes);

    let can_elect = servers.iter().any(|candidate| can_win(*candidate, &servers));
    let elect = match (can_elect, quorum.ability()) {
        (true, _) => Ability::Able,
        (false, Ability::Unable(_)) => Ability::Unable(Shortfall::Quorum(quorum)),
        (false, _) => Ability::Uncertain(phrase!("the voters do not know their configuration")),
    };

    // A leader counts by the latest configuration in its log, even before it is committed.
    let commit = match leader {
        None => elect,
        Some((_, leader, _)) => match count(leader.configurations.latest, nodes).ability() {
            Ability::Unable(_) if can_elect => Ability::Uncertain(phrase!(
                "an unfinished membership change determines whether there is a quorum"
            )),
            // A deposed leader's configuration may be outdated, so quote the current one.
            ability @ Ability::Unable(_) => quorum.ability().and(ability),
            ability => ability,
        },
    };

    let mut records = monitor.servers.iter();
    Some(LogStatus {
        leader: leader
            .map(|(node, _, disk)| (node, text!("term {term}", term = disk.current_term))),
        elect,
        commit,
        quorum,
        is_reconfiguring: records.any(|record| record.configurations.index > record.commit_index),
        is_leader_at_risk: leader.is_some_and(|leader| is_at_risk(leader, &servers, cluster)),
        store: common_store(servers.iter().map(|(_, server, _)| server.state_machine.store())),
    })
}

/// The leader with the highest term, among those whose members have no higher term. A removed
/// server may campaign in ever higher terms, but the leader no longer contacts it.
fn current_leader<'a>(servers: &[Server<'a>]) -> Option<Server<'a>> {
    let leaders = servers.iter().filter(|(_, server, _)| server.role.is_leader());
    let current = leaders.filter(|(_, leader, disk)| {
        let members = leader.configurations.latest.members();
        let mut peers = servers.iter().filter(|(peer, ..)| members.contains(*peer));
        peers.all(|(.., peer_disk)| peer_disk.current_term <= disk.current_term)
    });
    current.max_by_key(|(.., disk)| disk.current_term).copied()
}

/// True if the leader is removing itself, or a removed server's vote request can depose it.
fn is_at_risk(
    (node, leader, disk): Server<'_>,
    servers: &[Server<'_>],
    cluster: &Cluster<'_, Raft>,
) -> bool {
    let configuration = leader.configurations.latest;
    if !configuration.all_voters().contains(node) {
        return true;
    }

    // A member that knows no leader, as after a restart, adopts any candidate's term.
    let members = configuration.members();
    let is_exposed =
        servers.iter().any(|(peer, server, _)| members.contains(*peer) && server.leader.is_none());
    let removed = cluster.nodes().filter(|peer| !members.contains(*peer));
    let mut terms = removed.filter_map(|peer| Some(cluster.durable(peer)?.current_term));
    is_exposed && terms.any(|term| term > disk.current_term)
}

/// True if the servers whose logs are not more up-to-date are a quorum for the candidate (§5.4.1).
fn can_win((node, candidate, log): Server<'_>, servers: &[Server<'_>]) -> bool {
    let voters = servers.iter().filter(|(.., disk)| disk.last_id() <= log.last_id());
    let configurations = &candidate.configurations;
    // A removed server may be needed until its removal is committed (thesis §4.2.2).
    let may_campaign = configurations.latest.all_voters().contains(node)
        || configurations.index > candidate.commit_index
            && configurations.previous.all_voters().contains(node);
    may_campaign && configurations.latest.is_quorum(voters.map(|(voter, ..)| *voter).collect())
}

/// Counts the voters. If one of a joint configuration's two majorities is missing, it counts that.
fn count(configuration: Configuration, nodes: NodeSet) -> QuorumCount {
    let voters = configuration.voters_lacking_majority(nodes);
    let needed = majority(voters.len());
    if !configuration.is_joint() {
        return QuorumCount::new(Counted::Voters, voters, nodes, needed);
    }
    let (counted, members) = if configuration.is_quorum(nodes) {
        (Counted::Voters, configuration.all_voters())
    } else if voters == configuration.old_voters {
        (Counted::OldVoters, voters)
    } else {
        (Counted::NewVoters, voters)
    };
    QuorumCount { threshold: Threshold::Joint, ..QuorumCount::new(counted, members, nodes, needed) }
}

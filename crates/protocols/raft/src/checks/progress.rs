//! Decides which servers must make progress, and names the stalls that Raft itself allows.

use std::cell::Cell;

use quorate_core::{FaultState, NodeId, NodeSet, Text, text};

use crate::checks::monitor::{Monitor, has_entry, initial_configuration};
use crate::checks::properties::RaftCluster;
use crate::settings::Settings;
use crate::state::configuration::{Configuration, intersection};

impl Monitor {
    /// The latest configuration that a leader has committed.
    pub(crate) fn committed_configuration(&self, cluster: &RaftCluster<'_>) -> Configuration {
        self.last_committed_configuration.unwrap_or_else(|| initial_configuration(cluster))
    }

    /// The uncommitted configuration in a server's log, if it can still be committed. It cannot if
    /// that log lacks a committed entry, because the server can then no longer lead.
    pub(crate) fn pending_configuration(
        &self,
        node: NodeId,
        cluster: &RaftCluster<'_>,
    ) -> Option<Configuration> {
        let configurations = self.servers.get(node.index())?.configurations;
        let commit_index = self.committed.len() as u64;
        let has_all_committed = match self.committed.last() {
            Some(last) => has_entry(cluster.durable(node), commit_index, last.term),
            None => true,
        };
        (configurations.index > commit_index && has_all_committed).then_some(configurations.latest)
    }

    /// True if `connected` is a quorum of the committed configuration. A server uses a
    /// configuration before it is committed (thesis §4.1), so the same must hold for each pending
    /// one.
    pub(super) fn is_sufficient(&self, connected: NodeSet, cluster: &RaftCluster<'_>) -> bool {
        let mut pending = connected.iter().filter_map(|it| self.pending_configuration(it, cluster));
        self.committed_configuration(cluster).is_quorum(connected)
            && pending.all(|configuration| configuration.is_quorum(connected))
    }
}

/// The configuration of the server with the most up-to-date log.
fn newest_configuration(cluster: &RaftCluster<'_>, servers: NodeSet) -> Configuration {
    let logs = servers.iter().filter_map(|node| Some((cluster.durable(node)?.last_id(), node)));
    let server = logs.max().and_then(|(_, node)| cluster.volatile(node));
    server.map_or_else(|| initial_configuration(cluster), |server| server.configurations.latest)
}

/// Finds a server that keeps losing elections because it uses an older configuration that
/// omits a current voter. That server never sends vote requests to the omitted voter. As a result,
/// the voter's term can lag behind indefinitely, so the voter cannot win an election either.
/// PreVote prevents this.
fn outdated_candidate(cluster: &RaftCluster<'_>, connected: NodeSet) -> Option<NodeId> {
    let newest = newest_configuration(cluster, connected);
    let voters = intersection(connected, newest.all_voters());
    let starves_new_voter = |node: NodeId| {
        let configuration =
            cluster.volatile(node).map_or(newest, |server| server.configurations.latest);
        // A leader does not campaign. If it stays in the way, it has failed to step down.
        let is_leader = cluster.volatile(node).is_some_and(|server| server.role.is_leader());
        !is_leader
            && !Settings::of(cluster.parameters_of(node)).pre_vote
            && configuration.all_voters().contains(node)
            && !configuration.is_quorum(connected)
            && !voters.difference(configuration.all_voters()).is_empty()
    };
    voters.iter().find(|node| starves_new_voter(*node))
}

/// Describes the livelock if every group that could elect a leader has an [`outdated_candidate`].
pub(super) fn election_livelock(
    cluster: &RaftCluster<'_>,
    faults: &dyn FaultState,
) -> Option<Text> {
    let candidate = Cell::new(None);
    let can_elect = faults.has_live_group(&|group| {
        candidate.set(outdated_candidate(cluster, group.iter().copied().collect()));
        candidate.get().is_none()
    });
    let node = candidate.get().filter(|_| !can_elect)?;
    Some(text!(
        "{node} campaigns with an old configuration, which can keep the new voters from ever \
         winning an election; PreVote prevents this livelock"
    ))
}

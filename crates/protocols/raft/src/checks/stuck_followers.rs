//! Tracks the followers for which the `CatchUp` property is pending.
//!
//! A follower that lacks committed entries rejects the leader's heartbeats until its log has been
//! repaired. The repair makes progress when the leader backtracks to a lower index, or when the
//! follower's commit index advances. A rejection without such progress starts the deadline.

use quorate_core::{
    Cluster, FaultState, NodeId, NodeSet, Phrase, PropertyReport, SortedMap, StableHash, Text,
    Unhashed, phrase, text,
};

use crate::checks::properties::CATCH_UP;
use crate::state::Raft;

const INTERRUPTED: &Phrase<0> =
    phrase!("a crash, election or configuration change interrupted a log repair");

#[derive(Clone, Debug, Default, StableHash)]
pub(crate) struct StuckFollowers {
    /// The lowest `prevLogIndex` that each follower has rejected at its current commit index.
    lowest_rejected: SortedMap<NodeId, u64>,
    /// The followers that have rejected another request since their last progress.
    waiting: NodeSet,
    /// The followers that were waiting when their repair had to start over. They have no deadline
    /// until they are stuck again, so this set cannot affect the model checker's cycles.
    interrupted: Unhashed<NodeSet>,
    /// Avoids a report for every commit. It cannot affect a violation.
    has_reported_commit: Unhashed<bool>,
}

impl StuckFollowers {
    pub(crate) fn pending(&self) -> NodeSet {
        self.waiting.union(*self.interrupted)
    }

    /// Explains why a pending follower has no deadline.
    pub(crate) fn obstruction(
        &self,
        follower: NodeId,
        cluster: &Cluster<'_, Raft>,
        faults: &dyn FaultState,
    ) -> Option<Text> {
        if self.interrupted.contains(follower) {
            return Some(INTERRUPTED.text());
        }
        (!can_catch_up(follower, cluster, faults))
            .then(|| text!("{follower} is not connected to a working leader that replicates to it"))
    }

    /// Records that a lagging follower rejected its leader's AppendEntries.
    pub(crate) fn on_rejection(
        &mut self,
        follower: NodeId,
        index: u64,
        report: &mut PropertyReport,
    ) {
        if self.lowest_rejected.get(&follower).is_some_and(|lowest| *lowest <= index) {
            self.waiting = self.waiting.with(follower);
            report.pending(CATCH_UP);
            if self.interrupted.contains(follower) {
                *self.interrupted = self.interrupted.without(follower);
                report.extended(CATCH_UP, INTERRUPTED);
            }
        } else {
            self.end_deadline(follower, report);
            self.lowest_rejected.insert(follower, index);
        }
    }

    /// Records that a follower's commit index advanced.
    pub(crate) fn on_commit(&mut self, follower: NodeId, report: &mut PropertyReport) {
        self.forget(follower, report);
        if !std::mem::replace(&mut self.has_reported_commit.0, true) {
            report.reached(CATCH_UP);
        }
    }

    /// Records that a follower's repair must start over. A stuck follower stays pending.
    pub(crate) fn interrupt(&mut self, follower: NodeId, report: &mut PropertyReport) {
        if self.waiting.contains(follower) {
            *self.interrupted = self.interrupted.with(follower);
        }
        self.end_deadline(follower, report);
    }

    /// Stops tracking a server that has committed more entries, or is no longer a follower.
    pub(crate) fn forget(&mut self, follower: NodeId, report: &mut PropertyReport) {
        if self.interrupted.contains(follower) {
            *self.interrupted = self.interrupted.without(follower);
            report.reached(CATCH_UP);
        }
        self.end_deadline(follower, report);
    }

    fn end_deadline(&mut self, follower: NodeId, report: &mut PropertyReport) {
        if self.lowest_rejected.remove(&follower).is_some() {
            self.waiting = self.waiting.without(follower);
            report.reached(CATCH_UP);
        }
    }
}

/// True if `leader` replicates to `follower` in the same term, and has committed more entries.
pub(crate) fn lags_behind(follower: NodeId, leader: NodeId, cluster: &Cluster<'_, Raft>) -> bool {
    let states = cluster.state(follower).zip(cluster.state(leader));
    states.is_some_and(|((follower_state, follower_disk), (leader_state, leader_disk))| {
        leader_state.role.is_leader()
            && leader_disk.current_term == follower_disk.current_term
            && leader_state.commit_index > follower_state.commit_index
            && leader_state.followers(leader).contains(follower)
    })
}

/// True if no fault keeps the follower from receiving the entries that it lacks.
fn can_catch_up(follower: NodeId, cluster: &Cluster<'_, Raft>, faults: &dyn FaultState) -> bool {
    let mut leaders = cluster.nodes().filter(|leader| lags_behind(follower, *leader, cluster));
    leaders.any(|leader| faults.are_connected(follower, leader))
}

//! Extends the deadline of `Progress` while the leader repairs a log that its quorum needs.
//!
//! A repair can take one round trip per entry, so no fixed time limit covers it. Each repair has a
//! fixed target, so neither repeated messages nor new requests can extend the deadline forever.

use std::mem::replace;

use quorate_core::{NodeId, PropertyReport, SortedMap, Tick, phrase};

use crate::checks::monitor::ServerChange;
use crate::checks::properties::{PROGRESS, RaftCluster};
use crate::message::Message;
use crate::settings::Settings;

/// Repairs count once this many election timeouts pass without an election or a commit. A leader
/// that commits does not need the repair, and short-lived leaders may restart it forever.
const QUIET_TIMEOUTS: Tick = 4;

#[derive(Clone, Debug, Default)]
pub(crate) struct Repairs {
    counted_from: Tick,
    followers: SortedMap<NodeId, Repair>,
}

#[derive(Clone, Copy, Debug)]
struct Repair {
    lowest_rejected: Option<u64>,
    highest_matched: Option<u64>,
    /// The leader's last index when the repair was first observed.
    target: u64,
}

impl Repairs {
    pub(crate) fn reset(&mut self, cluster: &RaftCluster<'_>) {
        let quiet_period = QUIET_TIMEOUTS * Settings::of(cluster.parameters).election_max;
        self.counted_from = cluster.now.saturating_add(quiet_period);
        self.followers.clear();
    }

    pub(crate) fn on_change(
        &mut self,
        change: &ServerChange<'_>,
        cluster: &RaftCluster<'_>,
        report: &mut PropertyReport,
    ) {
        if change.became_leader || (change.was_leader && change.new_commit_index.is_some()) {
            self.reset(cluster);
        } else if change.replaced_configuration_index.is_some()
            && let Some(server) = change.server
            && change.disk.term_at(server.configurations.index) != Some(change.disk.current_term)
        {
            // This may end an election livelock just before the deadline that it suspended.
            report.extended(
                PROGRESS,
                phrase!("a server received a configuration that it had missed"),
            );
        }
    }

    pub(crate) fn on_sent(
        &mut self,
        from: NodeId,
        to: NodeId,
        message: &Message,
        cluster: &RaftCluster<'_>,
        report: &mut PropertyReport,
    ) {
        let (term, index, is_match) = match *message {
            _ if cluster.now <= self.counted_from => return,
            Message::AppendRejected { term, rejected_index, .. } => (term, rejected_index, false),
            Message::AppendOk { term, match_index } => (term, match_index, true),
            _ => return,
        };
        let Some((leader, disk)) = cluster.state(to) else { return };
        if term != disk.current_term || !leader.configurations.latest.all_voters().contains(from) {
            return;
        }
        let repair = self.followers.get_or_insert_with(from, || Repair {
            lowest_rejected: None,
            highest_matched: None,
            target: disk.last_index(),
        });
        // The first response of each kind only sets the baseline.
        let has_advanced = if is_match {
            let highest = repair.highest_matched.get_or_insert(index);
            replace(highest, index.max(*highest)) < index.min(repair.target)
        } else {
            let lowest = repair.lowest_rejected.get_or_insert(index);
            replace(lowest, index.min(*lowest)) > index
        };
        if has_advanced {
            report.extended(PROGRESS, phrase!("the repair of a voter's log advanced"));
        }
    }
}

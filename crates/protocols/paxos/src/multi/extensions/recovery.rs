//! Crash recovery: a server rebuilds its volatile state from disk.

use quorate_core::Cx;

use crate::multi::bugs;
use crate::multi::presentation::rules;
use crate::multi::state::ballot::Ballot;
use crate::multi::state::log::Snapshot;
use crate::multi::state::members::{QuorumConfig, QuorumSizes};
use crate::multi::state::{MultiPaxos, Role};

impl MultiPaxos {
    /// Restores the snapshot and replays the slots known to be chosen.
    pub(crate) fn start(cx: &mut Cx<'_, Self>) -> Self {
        let disk = cx.durable();
        let decisions = disk.decisions.clone();
        let Snapshot { slot, state, members } = (*disk.snapshot).clone();
        let mut quorums = QuorumSizes::new(cx.parameters());
        if cx.bug(bugs::HALF_IS_A_QUORUM) {
            let half = (cx.nodes / 2).max(1) as u16;
            quorums = QuorumSizes { promises: half, accepts: half };
        }
        let config = QuorumConfig { nodes: cx.nodes as u16, quorums, members };
        cx.rule(&rules::STARTS, [cx.me.into(), decisions.last_slot().into()]);
        let mut server = Self {
            me: cx.me,
            role: Role::Follower,
            leader: None,
            leader_contact: None,
            highest_seen_ballot: Ballot::NONE,
            granted_lease_expiry: Self::lease_expiry_after_restart(cx),
            lease_holder: None,
            earlier_lease_expiry: 0,
            last_executed: slot,
            decisions,
            state_machine: state,
            config,
        };
        server.execute(cx);
        server.reset_election_timer(cx);
        server
    }
}

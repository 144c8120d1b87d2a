//! Linearizable reads that bypass the log.
//!
//! A leader may have been replaced without knowing it. Before serving a read from local state, it
//! must verify that no value has been chosen under a newer leader. There are two ways to do so.
//!
//! *Quorum reads.* The leader sends a heartbeat after the read arrives and waits for a quorum of
//! responses. A response proves that its sender had not promised a higher ballot, and a new leader
//! needs a promise from at least one of the responders.
//!
//! *Lease reads.* See [`leases`](super::leases).

use quorate_core::{Command, Cx, NodeId, Operation, Outcome, Tick};

use crate::multi::bugs;
use crate::multi::presentation::rules;
use crate::multi::settings::{ReadMode, Settings};
use crate::multi::state::MultiPaxos;

impl MultiPaxos {
    /// Serves a read immediately or queues it for quorum confirmation. Returns false if the command
    /// must go through the log.
    pub(crate) fn try_local_read(&mut self, command: &Command, cx: &mut Cx<'_, Self>) -> bool {
        let Operation::Get { .. } = command.operation else { return false };
        if cx.bug(bugs::READS_WITHOUT_CONFIRMATION) {
            self.read(command, cx);
            return true;
        }
        match Settings::of(cx).reads {
            ReadMode::Lease => self.try_lease_read(command, cx),
            ReadMode::Quorum => {
                let leadership = self.role.leadership_mut();
                let round = leadership.rounds.last_round + 1;
                leadership.rounds.reads.push((round, *command));
                cx.rule(&rules::ASKS_QUORUM, [cx.me.into(), command.operation.into()]);
                self.broadcast_heartbeat(cx);
                true
            }
            ReadMode::Log => false,
        }
    }

    /// Records a heartbeat acknowledgment and checks the sender's clock.
    pub(crate) fn on_round_acknowledged(
        &mut self,
        from: NodeId,
        round: u64,
        clock: Tick,
        cx: &mut Cx<'_, Self>,
    ) {
        let Settings { reads, max_drift_percent, .. } = Settings::of(cx);
        let leadership = self.role.leadership_mut();
        let peer = &mut leadership.rounds.peers[from.index()];
        peer.round = peer.round.max(round);
        let has_become_fast = peer.compare_clocks(cx.clock, clock, max_drift_percent);
        if has_become_fast && reads == ReadMode::Lease {
            cx.rule(&rules::DISTRUSTS_CLOCK, [cx.me.into(), from.into()]);
        }
        self.serve_reads(cx);
    }

    /// Serves each pending read once a quorum has acknowledged its heartbeat round.
    pub(crate) fn serve_reads(&mut self, cx: &mut Cx<'_, Self>) {
        if self.role.leadership().rounds.reads.is_empty() || !self.has_caught_up() {
            return;
        }
        let confirmed_round = self.confirmed_round(false);
        let reads = &mut self.role.leadership_mut().rounds.reads;
        let served: Vec<_> = reads.extract_if(.., |(round, _)| *round <= confirmed_round).collect();
        for (_, command) in served {
            cx.rule(&rules::READS_BY_QUORUM, [cx.me.into(), command.operation.into()]);
            self.read(&command, cx);
        }
    }

    /// The latest heartbeat round that a quorum has acknowledged, or 0 if there is none. No newer
    /// leader existed when that heartbeat was sent.
    pub(crate) fn confirmed_round(&self, for_lease: bool) -> u64 {
        let rounds = &self.role.leadership().rounds;
        let next = self.last_executed + 1;
        let has_quorum = |round: &u64| {
            self.config.is_phase_2_quorum(next, rounds.acknowledgers(*round, for_lease))
        };
        let acknowledged_rounds = rounds.peers.iter().map(|peer| peer.round);
        acknowledged_rounds.filter(has_quorum).max().unwrap_or(0)
    }

    /// True if this leader has executed every slot chosen under earlier leaders.
    pub(crate) fn has_caught_up(&self) -> bool {
        let leadership = self.role.leadership();
        self.last_executed >= leadership.recovered_up_to
            && self.config.is_phase_1_quorum(self.last_executed + 1, leadership.scout.promised_by)
    }

    pub(crate) fn read(&self, command: &Command, cx: &mut Cx<'_, Self>) {
        let value = self.state_machine.store().get(command.operation.key());
        cx.reply(command.id, Outcome::Done(quorate_core::OperationResult::Value(value)));
    }
}

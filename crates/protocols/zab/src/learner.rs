//! The learner's side of discovery, synchronization and broadcast (`Learner.java`, `Follower.java`,
//! `Observer.java`). A learner is a follower or an observer.

use quorate_core::{Command, Cx, NodeId, Operation, OperationResult, RequestId, StableHash};

use crate::disk::{Log, Transaction};
use crate::leader::accepted_epoch;
use crate::message::{HistorySummary, Message};
use crate::meta;
use crate::node::{Phase, RoleState, Zab, cache_capacity, set_timeout};
use crate::presentation::rules;
use crate::quorum::Quorums;
use crate::settings::{InitialHistory, ReadMode, Settings};
use crate::sync::{CommittedLog, Repair, Synchronization};
use crate::zxid::Zxid;

/// The state of a follower or observer after it has chosen a leader.
#[derive(Clone, StableHash, Debug)]
pub(crate) struct Learner {
    /// The leader that this server follows.
    pub(crate) leader: NodeId,
    /// The current phase.
    pub(crate) phase: Phase,
    /// The epoch that the leader proposed.
    pub(crate) epoch: u32,
    /// The leader's DIFF, TRUNC or SNAP message, buffered until it is persisted.
    pending_sync: Option<Synchronization>,
    /// Proposals received before UPTODATE. They are appended to the log when UPTODATE arrives.
    queued_proposals: Vec<Transaction>,
}

impl Learner {
    /// Returns true if the learner has received a snapshot but has not persisted it.
    pub(crate) fn has_unpersisted_snapshot(&self) -> bool {
        let repair = self.pending_sync.as_ref().map(|pending_sync| &pending_sync.repair);
        matches!(repair, Some(Repair::Replace(_)))
    }
}

impl Zab {
    /// Connects to the elected leader by sending FOLLOWERINFO.
    pub(crate) fn start_following(&mut self, leader: NodeId, cx: &mut Cx<'_, Self>) {
        cx.rule(&rules::FOLLOWS, [cx.me.into(), leader.into()]);
        let pending_sync = None;
        let queued_proposals = Vec::new();
        let learner =
            Learner { leader, phase: Phase::Discovery, epoch: 0, pending_sync, queued_proposals };
        self.role = RoleState::Learning(learner);
        set_timeout(Settings::of(cx).init_limit, cx);
        let accepted_epoch = accepted_epoch(cx);
        cx.send(leader, Message::LearnerInfo { accepted_epoch });
    }

    /// Handles a message from the current leader and resets the timeout. Messages from other
    /// servers are ignored.
    pub(crate) fn on_leader_message(
        &mut self,
        from: NodeId,
        message: &Message,
        cx: &mut Cx<'_, Self>,
    ) {
        let RoleState::Learning(learner) = &self.role else { return };
        if learner.leader != from {
            return;
        }
        let is_serving = learner.phase == Phase::Broadcast;
        set_timeout(
            if is_serving { Settings::of(cx).sync_limit } else { Settings::of(cx).init_limit },
            cx,
        );
        match message {
            Message::LeaderInfo { epoch } => self.on_leader_info(*epoch, cx),
            Message::Synchronize(received) => self.on_synchronize(received),
            Message::NewLeader { epoch } => self.on_new_leader(*epoch, cx),
            Message::UpToDate { committed } => self.on_up_to_date(*committed, cx),
            Message::Proposal(transaction) => self.on_proposal(*transaction, cx),
            Message::Commit { zxid } => self.on_commit(*zxid, cx),
            Message::Inform(transaction) => self.on_inform(*transaction, cx),
            Message::Ping { round } => {
                cx.send_unsynced(from, Message::Ping { round: *round });
            }
            _ => {}
        }
    }

    /// Handles LEADERINFO. Accepts the proposed epoch unless a higher epoch has already been
    /// accepted.
    fn on_leader_info(&mut self, epoch: u32, cx: &mut Cx<'_, Self>) {
        let accepted = accepted_epoch(cx);
        let last_zxid = self.committed_log.last();
        let learner = self.role.learner();
        let leader = learner.leader;
        if epoch < accepted {
            cx.rule(&rules::REFUSES_OLD_EPOCH, [cx.me.into(), epoch.into(), accepted.into()]);
            self.restart_election(cx);
            return;
        }
        learner.epoch = epoch;
        // If this server has already accepted the epoch, possibly from another leader, its ACKEPOCH
        // must not count toward a quorum.
        let current_epoch = (epoch > accepted).then(|| cx.durable().current_epoch);
        if epoch > accepted {
            cx.rule(&rules::ACCEPTS_EPOCH, [cx.me.into(), epoch.into(), leader.into()]);
            cx.durable_mut().accepted_epoch = epoch;
        }
        let sends_history = Settings::of(cx).history == InitialHistory::Adopted;
        let log = sends_history.then(|| cx.durable().log.clone());
        cx.send(leader, Message::AckEpoch(HistorySummary { current_epoch, last_zxid, log }));
    }

    /// Buffers a DIFF, TRUNC or SNAP message until NEWLEADER arrives.
    fn on_synchronize(&mut self, received: &Synchronization) {
        let learner = self.role.learner();
        learner.phase = learner.phase.max(Phase::Synchronization);
        if let Repair::Replace(snapshot) = &received.repair {
            self.committed_log = CommittedLog::starting_at(snapshot.last_zxid);
        }
        learner.pending_sync = Some(received.clone());
    }

    /// Handles NEWLEADER: persists the history, then persists `currentEpoch`, and finally sends the
    /// ACK. This order ensures that a crash never leaves a `currentEpoch` that is newer than the
    /// history.
    fn on_new_leader(&mut self, epoch: u32, cx: &mut Cx<'_, Self>) {
        let learner = self.role.learner();
        if learner.epoch != epoch {
            return;
        }
        let leader = learner.leader;
        learner.phase = learner.phase.max(Phase::Synchronization);
        let [first, second] = sync_write_order(cx);
        self.persist_sync_write(first, epoch, cx);
        if cx.bug(meta::ACKS_WHILE_WRITING) {
            self.persist_sync_write(second, epoch, cx);
            cx.send_unsynced(leader, Message::Ack { zxid: Zxid::new(epoch, 0) });
            return;
        }
        cx.send(cx.me, Message::Persisted { epoch });
    }

    /// Continues synchronization once the epoch's initial history is durable.
    pub(crate) fn on_persisted(&mut self, epoch: u32, cx: &mut Cx<'_, Self>) {
        match &self.role {
            RoleState::Leading(_) => self.begin_synchronization(epoch, cx),
            RoleState::Learning(learner) if learner.epoch == epoch => {
                let [_, second] = sync_write_order(cx);
                self.persist_sync_write(second, epoch, cx);
                self.acknowledge_new_leader(epoch, cx);
            }
            RoleState::Looking(_) | RoleState::Learning(_) => {}
        }
    }

    fn acknowledge_new_leader(&mut self, epoch: u32, cx: &mut Cx<'_, Self>) {
        let learner = self.role.learner();
        cx.rule(&rules::HAS_HISTORY, [cx.me.into(), epoch.into()]);
        cx.send(learner.leader, Message::Ack { zxid: Zxid::new(epoch, 0) });
    }

    fn persist_sync_write(&mut self, part: SyncWrite, epoch: u32, cx: &mut Cx<'_, Self>) {
        match part {
            SyncWrite::History if cx.bug(meta::ACKS_BEFORE_WRITING) => {}
            SyncWrite::History => self.write_history(cx),
            SyncWrite::Epoch => cx.durable_mut().current_epoch = epoch,
        }
    }

    /// Applies the buffered DIFF, TRUNC or SNAP to the durable log.
    fn write_history(&mut self, cx: &mut Cx<'_, Self>) {
        let learner = self.role.learner();
        let Some(Synchronization { repair, transactions }) = learner.pending_sync.take() else {
            return;
        };
        let capacity = cache_capacity(cx);
        if matches!(repair, Repair::Keep) && transactions.is_empty() {
            return;
        }
        let log = &mut cx.durable_mut().log;
        match repair {
            Repair::Keep => {}
            Repair::Truncate(zxid) => {
                log.truncate(zxid);
                self.committed_log = CommittedLog::replay(log, capacity);
            }
            Repair::Replace(snapshot) => *log = Log { snapshot, ..Log::default() },
        }
        log.transactions.extend(transactions);
        self.reset_state_if_needed(cx);
    }

    /// Resets the state machine to the snapshot if the last applied transaction is not in the new
    /// log.
    pub(crate) fn reset_state_if_needed(&mut self, cx: &Cx<'_, Self>) {
        let log = &cx.durable().log;
        if !(log.snapshot.slot..=log.last_slot()).contains(&self.applied_slot) {
            self.applied_slot = log.snapshot.slot;
            self.state_machine = log.snapshot.state.clone();
        }
    }

    /// Handles UPTODATE: commits the initial history and starts serving clients.
    fn on_up_to_date(&mut self, committed: Zxid, cx: &mut Cx<'_, Self>) {
        self.write_history(cx);
        let learner = self.role.learner();
        learner.phase = Phase::Broadcast;
        self.vote.epoch = learner.epoch;
        cx.rule(&rules::SERVES, [cx.me.into(), learner.epoch.into()]);
        let queued = std::mem::take(&mut learner.queued_proposals);
        let previous_committed_log = self.committed_log.clone();
        self.write_proposals(&queued, cx);
        self.commit_up_to(committed, cx);
        if cx.bug(meta::SYNC_SKIPS_COMMITTED_LOG) {
            self.committed_log = previous_committed_log;
        }
    }

    /// Handles PROPOSAL: appends the transaction to the log and acknowledges it once it is durable.
    fn on_proposal(&mut self, transaction: Transaction, cx: &mut Cx<'_, Self>) {
        let learner = self.role.learner();
        if learner.phase == Phase::Broadcast {
            self.write_proposals(&[transaction], cx);
        } else {
            learner.queued_proposals.push(transaction);
        }
    }

    /// Appends and acknowledges transactions. Starts a new election if their zxids are not
    /// consecutive.
    fn write_proposals(&mut self, transactions: &[Transaction], cx: &mut Cx<'_, Self>) {
        let Learner { leader, epoch, .. } = *self.role.learner();
        let me = cx.me;
        let counter_max = Settings::of(cx).counter_max;
        let mut last = cx.durable().log.last().max(Zxid::new(epoch, 0));
        for Transaction { zxid, .. } in transactions {
            if !is_expected_zxid(*zxid, last.successor(counter_max), cx) {
                // The connection is supposed to be FIFO and lossless. After a gap, later messages
                // on it cannot be trusted.
                cx.rule(&rules::FINDS_GAP, [me.into(), (*zxid).into(), last.into()]);
                self.restart_election(cx);
                return;
            }
            last = *zxid;
        }
        if transactions.is_empty() {
            return;
        }
        self.append(transactions, cx);
        if Quorums::of(cx).is_voter(me) {
            for Transaction { zxid, .. } in transactions {
                cx.send(leader, Message::Ack { zxid: *zxid });
            }
        }
    }

    /// Handles COMMIT by applying the next transaction.
    fn on_commit(&mut self, zxid: Zxid, cx: &mut Cx<'_, Self>) {
        let next = cx.durable().log.zxid_at(self.applied_slot + 1);
        if !is_expected_zxid(zxid, next.unwrap_or_default(), cx) {
            let last = self.applied_zxid(cx.durable());
            cx.rule(&rules::FINDS_GAP, [cx.me.into(), zxid.into(), last.into()]);
            self.restart_election(cx);
            return;
        }
        self.commit_up_to(zxid, cx);
    }

    /// Handles INFORM: an observer appends a committed transaction to its log and applies it.
    fn on_inform(&mut self, transaction: Transaction, cx: &mut Cx<'_, Self>) {
        self.on_proposal(transaction, cx);
        if let RoleState::Learning(Learner { phase: Phase::Broadcast, .. }) = self.role {
            self.commit_up_to(transaction.zxid, cx);
        }
    }

    /// Starts a new election when the server times out waiting for the leader or for a quorum of
    /// learners.
    pub(crate) fn on_timeout(&mut self, cx: &mut Cx<'_, Self>) {
        let me = cx.me;
        match &self.role {
            RoleState::Looking(_) => return,
            RoleState::Learning(learner) => {
                cx.rule(&rules::LOSES_LEADER, [me.into(), learner.leader.into()]);
            }
            RoleState::Leading(_) => cx.rule(&rules::FINDS_NO_QUORUM, [me.into()]),
        }
        self.restart_election(cx);
    }

    /// Handles a lost connection to a peer.
    pub(crate) fn on_connection_lost(&mut self, peer: NodeId, cx: &mut Cx<'_, Self>) {
        match &self.role {
            RoleState::Learning(learner) if learner.leader == peer => {
                cx.rule(&rules::LOSES_LEADER, [cx.me.into(), peer.into()]);
                self.restart_election(cx);
            }
            _ => self.on_learner_disconnect(peer),
        }
    }
}

// ---- Reads

impl Zab {
    /// Serves a read from local state, either immediately or after a sync with the leader.
    pub(crate) fn on_read(&mut self, command: &Command, leader: NodeId, cx: &mut Cx<'_, Self>) {
        let id = command.id;
        if Settings::of(cx).reads == ReadMode::Local {
            cx.rule(&rules::READS, [cx.me.into(), command.operation.into()]);
            self.serve_read(command, cx);
            return;
        }
        self.pending_requests.insert(id.client, *command);
        if leader == cx.me {
            self.on_sync(leader, id, cx);
        } else {
            cx.send_unsynced(leader, Message::Sync { request: id });
        }
    }

    /// Completes a read after a sync. Every transaction committed before the request has now been
    /// applied locally.
    pub(crate) fn on_synced(&mut self, request: RequestId, cx: &mut Cx<'_, Self>) {
        let is_match = |command: &&Command| command.id == request;
        if let Some(command) = self.pending_requests.get(&request.client).filter(is_match).copied()
        {
            self.pending_requests.remove(&request.client);
            cx.rule(&rules::READS_AFTER_SYNC, [cx.me.into(), command.operation.into()]);
            self.serve_read(&command, cx);
        }
    }

    fn serve_read(&self, command: &Command, cx: &mut Cx<'_, Self>) {
        if let Operation::Get { key } = command.operation {
            self.reply(command.id, OperationResult::Value(self.state_machine.store().get(key)), cx);
        }
    }
}

/// Returns true if a message from the leader carries the expected zxid.
fn is_expected_zxid(actual: Zxid, expected: Zxid, cx: &Cx<'_, Zab>) -> bool {
    actual == expected || cx.bug(meta::ACCEPTS_OUT_OF_ORDER)
}

/// The two disk writes that a learner makes on NEWLEADER.
#[derive(Clone, Copy)]
enum SyncWrite {
    History,
    Epoch,
}

/// Returns the two writes in execution order.
fn sync_write_order(cx: &Cx<'_, Zab>) -> [SyncWrite; 2] {
    if cx.bug(meta::EPOCH_BEFORE_HISTORY) {
        [SyncWrite::Epoch, SyncWrite::History]
    } else {
        [SyncWrite::History, SyncWrite::Epoch]
    }
}

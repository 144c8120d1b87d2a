//! Records the events of a run for the property checks.
//!
//! Servers never read this state. Clones share the storage of the collections that grow over time,
//! so checkpoints stay cheap even in long runs.

use quorate_core::{
    Cluster, Command, Digest, Key, NodeId, NodeSet, Phrase, RequestId, RequestStatus, SharedVec,
    SortedMap, StableHash, StateMachine, Unhashed, phrase,
};

use crate::message::{Message, Repair};
use crate::state::log::Log;
use crate::state::zxid::Zxid;
use crate::state::{Disk, Phase, RoleState, Transaction, Zab};

/// The number of pings after which a lagging learner counts as out of sync. One is not enough,
/// because a COMMIT may be in flight behind it.
const LAGGING_PINGS_MAX: u8 = 2;

/// The state that the property checks keep between events.
#[derive(Clone, Debug, Default, StableHash)]
pub struct Monitor {
    /// Per-server records, indexed by node.
    pub(crate) servers: Vec<ServerRecord>,
    /// Each server's latest completed write, which must survive a restart.
    persisted: SortedMap<NodeId, PersistedState>,
    /// The committed log. Each slot contains the first transaction that any server applied in that
    /// slot.
    pub(crate) committed: SharedVec<Transaction>,
    /// The state after applying the committed log.
    state: StateMachine,
    /// The digest of the key-value state after each slot.
    state_digests: SharedVec<u64>,
    /// The successive values of each key, each with the zxid of the write.
    values: SortedMap<Key, SharedVec<(Zxid, Option<i64>)>>,
    /// The length of the committed log after the last commit in each epoch.
    committed_len_by_epoch: SortedMap<u32, u64>,
    /// The leaders and proposals of each epoch.
    pub(crate) epoch_records: SortedMap<u32, EpochRecord>,
    /// The last zxids sent on each connection from a leader to a learner.
    pub(crate) sent_zxids: SortedMap<(NodeId, NodeId), SentZxids>,
    /// The highest epoch that each server has promised with ACKEPOCH.
    pub(crate) promised_epochs: SortedMap<NodeId, u32>,
    /// Each client's latest request.
    pub(crate) clients: SortedMap<NodeId, ClientRecord>,
    /// The highest zxid that any client has seen, packed into a `u64`.
    pub(crate) max_seen_zxid: u64,
    /// The servers that have learned of an active leader, were replaced by one or are stuck behind
    /// one, and have not synchronized since.
    pub(crate) unjoined_servers: NodeSet,
}

/// The contents of a disk after a completed write.
#[derive(Clone, Debug, StableHash)]
struct PersistedState {
    /// `acceptedEpoch` and `currentEpoch`.
    epochs: (u32, u32),
    /// Not hashed, because a disk that loses its log also loses its epochs.
    log: Unhashed<Log>,
}

/// The last observed state of one server.
#[derive(Clone, Debug, Default, StableHash)]
pub(crate) struct ServerRecord {
    /// The epoch in which the server is the leader. It is set when synchronization starts.
    pub(crate) led_epoch: Option<u32>,
    /// True if the server is a leader in the broadcast phase.
    pub(crate) is_broadcasting: bool,
    /// True if the server is a leader in any phase.
    was_leading: bool,
    /// The server's election round, which is reset on restart.
    round: u32,
    /// `acceptedEpoch` and `currentEpoch`.
    epochs: (u32, u32),
    /// The zxid and slot of the last log entry.
    last_entry: (Zxid, u64),
    /// The last slot applied since the last restart.
    pub(crate) applied_slot: u64,
    /// The number of pings that the server has responded to while behind its leader, since it last
    /// applied a transaction.
    lagging_pings: u8,
    /// The server's divergence from the committed log, if any.
    pub(crate) divergence: Option<Divergence>,
    /// The length of the longest common prefix of the server's log and the committed log.
    pub(crate) committed_len: u64,
}

/// The transactions that a server applied after diverging from the committed log.
#[derive(Clone, Debug, StableHash)]
pub(crate) struct Divergence {
    /// The first divergent slot.
    pub(crate) first_slot: u64,
    /// The transactions applied from that slot on.
    transactions: SharedVec<Transaction>,
}

/// The leaders and proposals of one epoch.
#[derive(Clone, Debug, Default, StableHash)]
pub(crate) struct EpochRecord {
    /// The servers that have been the leader in this epoch. A second leader violates `Leadership2`.
    pub(crate) leaders: NodeSet,
    /// The length of the leader's history when it made its first proposal.
    pub(crate) initial_history_len: u64,
    /// The proposals, in counter order.
    pub(crate) proposals: SharedVec<Command>,
}

/// The last zxids that a leader sent to a learner.
#[derive(Clone, Copy, Debug, Default, StableHash)]
pub(crate) struct SentZxids {
    /// The last zxid of the history sent during synchronization.
    pub(crate) history: Zxid,
    /// The last zxid proposed to the learner.
    pub(crate) proposed: Zxid,
    /// The last zxid reported as committed.
    pub(crate) committed: Zxid,
}

/// A client's latest request and the zxids observed before it was sent.
#[derive(Clone, Copy, Debug, StableHash)]
pub(crate) struct ClientRecord {
    /// The request.
    pub(crate) command: Command,
    /// The highest zxid that this client had seen when it sent the request, packed into a `u64`.
    pub(crate) client_zxid: u64,
    /// The highest zxid that any client had seen at that time.
    pub(crate) global_zxid: u64,
}

/// The changes caused by one step or restart of a server.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ServerChange {
    /// The server.
    pub(crate) node: NodeId,
    /// True if the server, as leader, has chosen its new epoch.
    pub(crate) proposed_epoch: bool,
    /// If the server became the leader with votes from an older election round, this holds its
    /// latest round and that older round.
    pub(crate) older_round: Option<(u32, u32)>,
    /// True if the server entered the synchronization phase as leader.
    pub(crate) started_synchronization: bool,
    /// A previous leader of the same epoch.
    pub(crate) former_leader: Option<NodeId>,
    /// True if the server entered the broadcast phase as leader.
    pub(crate) started_broadcast: bool,
    /// The newly applied slots, as `(exclusive start, inclusive end)`.
    pub(crate) applied_slots: Option<(u64, u64)>,
    /// The previous length of the committed log, if this step extended it.
    pub(crate) previous_committed_len: Option<u64>,
    /// The newly logged slots, as `(exclusive start, inclusive end)`.
    pub(crate) logged_slots: Option<(u64, u64)>,
    /// The leader's epoch, if this step made the first proposal of that epoch.
    pub(crate) first_proposal: Option<u32>,
    /// A zxid that was assigned to a second transaction.
    pub(crate) reused_zxid: Option<Zxid>,
    /// The slot of a committed transaction that was removed from the server's log, if any.
    pub(crate) lost_slot: Option<u64>,
    /// If an epoch decreased, this holds the violation message and the values before and after the
    /// decrease.
    pub(crate) epoch_decrease: Option<(&'static Phrase<3>, u32, u32)>,
}

impl ServerChange {
    const fn empty(node: NodeId) -> Self {
        Self {
            node,
            proposed_epoch: false,
            older_round: None,
            started_synchronization: false,
            former_leader: None,
            started_broadcast: false,
            applied_slots: None,
            previous_committed_len: None,
            logged_slots: None,
            first_proposal: None,
            reused_zxid: None,
            lost_slot: None,
            epoch_decrease: None,
        }
    }
}

impl Monitor {
    /// Records a client request.
    pub(crate) fn record_request(&mut self, command: &Command, context: &[u64]) {
        let client = ClientRecord {
            command: *command,
            client_zxid: context_zxid(context),
            global_zxid: self.max_seen_zxid,
        };
        self.clients.insert(command.id.client, client);
    }

    /// Records a response. Returns the client's record if the response is for its latest request;
    /// late responses to earlier requests are not checked.
    pub(crate) fn record_response(
        &mut self,
        request: RequestId,
        context: &[u64],
    ) -> Option<ClientRecord> {
        self.max_seen_zxid = self.max_seen_zxid.max(context_zxid(context));
        self.clients.get(&request.client).filter(|client| client.command.id == request).copied()
    }

    pub(crate) fn server_mut(&mut self, node: NodeId) -> &mut ServerRecord {
        let index = node.index();
        if self.servers.len() <= index {
            self.servers.resize_with(index + 1, ServerRecord::default);
        }
        &mut self.servers[index]
    }

    /// Records the contents of a server's disk.
    pub(crate) fn record_durable(&mut self, node: NodeId, cluster: &Cluster<'_, Zab>) {
        if let Some(disk) = cluster.image(node) {
            let epochs = (disk.accepted_epoch, disk.current_epoch);
            self.persisted.insert(node, PersistedState { epochs, log: Unhashed(disk.log.clone()) });
        }
    }

    /// Records a restart, and any persisted state that the server has lost. The server will replay
    /// its log from the snapshot.
    pub(crate) fn record_start(
        &mut self,
        node: NodeId,
        cluster: &Cluster<'_, Zab>,
    ) -> ServerChange {
        let mut change = ServerChange::empty(node);
        let Some(disk) = cluster.durable(node) else { return change };
        let committed = &self.committed;
        let applied_slot = disk.log.snapshot.slot;
        let committed_len = committed_prefix_len(&disk.log, committed, 0);
        let epochs = (disk.accepted_epoch, disk.current_epoch);
        if let Some(persisted) = self.persisted.get(&node) {
            change.epoch_decrease = epoch_decrease(persisted.epochs, epochs);
            let has_lost = committed_len < committed_prefix_len(&persisted.log, committed, 0);
            change.lost_slot = has_lost.then_some(committed_len + 1);
        }
        self.record_durable(node, cluster);
        *self.server_mut(node) = ServerRecord {
            epochs,
            last_entry: (disk.log.last(), disk.log.last_slot()),
            applied_slot,
            committed_len,
            ..ServerRecord::default()
        };
        change
    }

    /// Records a step. Returns `None` if nothing relevant to a property changed, which is the
    /// common case.
    pub(crate) fn record_step(
        &mut self,
        node: NodeId,
        cluster: &Cluster<'_, Zab>,
    ) -> Option<ServerChange> {
        let (server, disk) = cluster.state(node)?;
        let mut change = ServerChange::empty(node);
        let led_epoch = self.record_role(node, server, &mut change);
        self.record_log(node, disk, led_epoch, &mut change);
        self.record_applied(node, server, disk, cluster, &mut change);
        let changed = change.proposed_epoch
            || change.older_round.is_some()
            || change.started_synchronization
            || change.started_broadcast
            || change.applied_slots.is_some()
            || change.logged_slots.is_some()
            || change.lost_slot.is_some()
            || change.epoch_decrease.is_some();
        changed.then_some(change)
    }

    /// Records the server's role. Returns its epoch if it is a leader that has reached the
    /// synchronization phase.
    fn record_role(
        &mut self,
        node: NodeId,
        server: &Zab,
        change: &mut ServerChange,
    ) -> Option<u32> {
        let (led_epoch, is_broadcasting, is_epoch_fixed) = match &server.role {
            RoleState::Leading(leadership) => {
                let is_established = leadership.phase >= Phase::Synchronization;
                let is_broadcasting = leadership.phase == Phase::Broadcast;
                (
                    is_established.then_some(leadership.epoch),
                    is_broadcasting,
                    leadership.is_epoch_fixed,
                )
            }
            RoleState::Looking(_) | RoleState::Learning(_) => (None, false, false),
        };
        let is_leading = matches!(server.role, RoleState::Leading(_));
        let record = self.server_mut(node);
        let became_leader = is_leading && !record.was_leading;
        if became_leader && server.round < record.round {
            change.older_round = Some((record.round, server.round));
        }
        change.proposed_epoch = is_epoch_fixed && record.led_epoch.is_none() && led_epoch.is_none();
        change.started_synchronization = led_epoch.is_some() && record.led_epoch != led_epoch;
        change.started_broadcast =
            is_broadcasting && (!record.is_broadcasting || record.led_epoch != led_epoch);
        if change.started_synchronization
            && let Some(epoch) = led_epoch
        {
            let epoch_record = self.epoch_records.get_or_insert_with(epoch, EpochRecord::default);
            change.former_leader = epoch_record.leaders.without(node).iter().next();
            epoch_record.leaders = epoch_record.leaders.with(node);
        }
        let record = self.server_mut(node);
        (record.led_epoch, record.is_broadcasting, record.was_leading) =
            (led_epoch, is_broadcasting, is_leading);
        record.round = server.round;
        if !matches!(&server.role, RoleState::Learning(it) if it.phase == Phase::Broadcast) {
            record.lagging_pings = 0;
        }
        led_epoch
    }

    /// True if a later epoch has an active leader.
    fn is_superseded(&self, epoch: u32) -> bool {
        self.servers.iter().any(|server| server.is_broadcasting && server.led_epoch > Some(epoch))
    }

    /// Records a ping. Only a later transaction reveals a lost COMMIT or INFORM, so a learner can
    /// respond to pings indefinitely without catching up.
    pub(crate) fn record_ping(&mut self, from: NodeId, to: NodeId) {
        let Some(leader) = self.servers.get(to.index()).filter(|server| server.is_broadcasting)
        else {
            return;
        };
        let committed_slot = leader.applied_slot;
        let learner = self.server_mut(from);
        if !learner.was_leading && learner.applied_slot < committed_slot {
            learner.lagging_pings = LAGGING_PINGS_MAX.min(learner.lagging_pings + 1);
        }
    }

    /// Updates `unjoined_servers`. A failed attempt to follow a leader leaves a server in the set.
    pub(crate) fn update_unjoined_servers(&mut self, cluster: &Cluster<'_, Zab>) {
        let is_active = |leader| is_active_leader(leader, cluster);
        let is_unjoined = |node: &NodeId| {
            let was_unjoined = self.unjoined_servers.contains(*node);
            cluster.volatile(*node).is_some_and(|server| match &server.role {
                RoleState::Looking(election) => {
                    was_unjoined || election.reported_leaders().any(is_active)
                }
                RoleState::Learning(learner) if learner.phase == Phase::Broadcast => {
                    let record = self.servers.get(node.index());
                    record.is_some_and(|server| server.lagging_pings == LAGGING_PINGS_MAX)
                }
                RoleState::Learning(learner) => was_unjoined || is_active(learner.leader),
                RoleState::Leading(leadership) => {
                    if leadership.phase == Phase::Broadcast {
                        self.is_superseded(leadership.epoch)
                    } else {
                        was_unjoined
                    }
                }
            })
        };
        self.unjoined_servers = cluster.nodes().filter(is_unjoined).collect();
    }

    /// Records the changes to the server's log.
    fn record_log(
        &mut self,
        node: NodeId,
        disk: &Disk,
        led_epoch: Option<u32>,
        change: &mut ServerChange,
    ) {
        let log = &disk.log;
        let committed = &self.committed;
        let epochs = (disk.accepted_epoch, disk.current_epoch);
        let last = (log.last(), log.last_slot());
        let index = node.index();
        let Some(record) = self.servers.get_mut(index) else { return };
        change.epoch_decrease = epoch_decrease(record.epochs, epochs);
        if last != record.last_entry {
            let is_extension = log.zxid_at(record.last_entry.1) == Some(record.last_entry.0);
            let from = if is_extension { record.last_entry.1 } else { log.snapshot.slot };
            change.logged_slots = Some((from.max(log.snapshot.slot), last.1));
            if !is_extension && committed_prefix_len(log, committed, 0) < record.committed_len {
                change.lost_slot = Some(committed_prefix_len(log, committed, 0) + 1);
            }
            let from = if is_extension { record.committed_len } else { 0 };
            record.committed_len = committed_prefix_len(log, committed, from);
            let base = record.last_entry.1;
            if led_epoch.is_some() && is_extension {
                for slot in base + 1..=last.1 {
                    if let Some(transaction) = log.entry_at(slot) {
                        record_proposal(&mut self.epoch_records, transaction, base, change);
                    }
                }
            }
        }
        let Some(record) = self.servers.get_mut(index) else { return };
        (record.epochs, record.last_entry) = (epochs, last);
    }

    /// Records newly applied transactions and extends the committed log if needed.
    fn record_applied(
        &mut self,
        node: NodeId,
        server: &Zab,
        disk: &Disk,
        cluster: &Cluster<'_, Zab>,
        change: &mut ServerChange,
    ) {
        let log = &disk.log;
        let Some(record) = self.servers.get_mut(node.index()) else { return };
        if server.applied_slot == record.applied_slot {
            return;
        }
        let from = record.applied_slot.min(server.applied_slot);
        record.applied_slot = server.applied_slot;
        record.lagging_pings = 0;
        change.applied_slots = Some((from, server.applied_slot));
        let length = self.committed.len() as u64;
        if server.applied_slot > length {
            for transaction in
                (length + 1..=server.applied_slot).filter_map(|slot| log.entry_at(slot))
            {
                self.committed.push(*transaction);
                if self.state.lookup(transaction.command.id) == RequestStatus::New {
                    self.state.apply(&transaction.command);
                }
                self.state_digests.push(Digest::of(self.state.store()));
                let key = transaction.command.operation.key();
                let values = self.values.get_or_insert_with(key, SharedVec::new);
                values.push((transaction.zxid, self.state.store().get(key)));
            }
            change.previous_committed_len = Some(length);
            // Unless a bug is enabled, the leader is the first server to apply a transaction.
            let epoch = record.led_epoch.unwrap_or(disk.current_epoch);
            self.committed_len_by_epoch.insert(epoch, self.committed.len() as u64);
            for other in cluster.nodes() {
                let Some(disk) = cluster.durable(other) else { continue };
                if let Some(record) = self.servers.get_mut(other.index()) {
                    record.committed_len =
                        committed_prefix_len(&disk.log, &self.committed, record.committed_len);
                }
            }
        }
        if let Some(record) = self.servers.get_mut(node.index()) {
            record.record_applied_slots(from, server.applied_slot, log, &self.committed);
        }
    }

    /// Returns true if a server has applied a prefix of the committed log but its state does not
    /// match that prefix.
    pub(crate) fn has_state_mismatch(&self, record: &ServerRecord, server: &Zab) -> bool {
        let position = (server.applied_slot as usize).checked_sub(1);
        let expected = position.and_then(|position| self.state_digests.get(position));
        record.divergence.is_none()
            && expected.is_some_and(|state| *state != Digest::of(server.state_machine.store()))
    }

    /// Returns true if `key` had the given `value` at `zxid` or at any later point.
    pub(crate) fn had_value_since(&self, zxid: Zxid, key: Key, value: Option<i64>) -> bool {
        for (written_at, written_value) in
            self.values.get(&key).into_iter().flat_map(SharedVec::iter).rev()
        {
            if *written_value == value {
                return true;
            }
            if *written_at <= zxid {
                return false;
            }
        }
        value.is_none()
    }

    /// Returns the length of the log prefix that was committed in epochs before `epoch`.
    pub(crate) fn committed_before(&self, epoch: u32) -> u64 {
        self.committed_len_by_epoch
            .below(&epoch)
            .iter()
            .map(|(_, length)| *length)
            .max()
            .unwrap_or(0)
    }

    /// Returns the transaction that a server applied in `slot`.
    pub(crate) fn applied_transaction(
        &self,
        record: &ServerRecord,
        slot: u64,
    ) -> Option<Transaction> {
        let divergent = record.divergence.as_ref().and_then(|divergence| {
            divergence.transactions.get(slot.checked_sub(divergence.first_slot)? as usize)
        });
        let position = slot.checked_sub(1).filter(|_| slot <= record.applied_slot)?;
        divergent.or_else(|| self.committed.get(position as usize)).copied()
    }

    /// Records a message from a leader to a learner. Returns the previous and current zxids if they
    /// are not consecutive.
    pub(crate) fn record_sent(
        &mut self,
        from: NodeId,
        to: NodeId,
        message: &Message,
        cluster: &Cluster<'_, Zab>,
    ) -> Option<(Zxid, Zxid)> {
        let sent_zxids = self.sent_zxids.get_or_insert_with((from, to), SentZxids::default);
        let (last, next) = match message {
            Message::Synchronize(sent) => {
                let learner_zxid =
                    || cluster.durable(to).map_or(Zxid::ZERO, |disk| disk.log.last());
                let repaired_zxid = match &sent.repair {
                    Repair::Keep => learner_zxid(),
                    Repair::Truncate(zxid) => *zxid,
                    Repair::Replace(snapshot) => snapshot.last_zxid,
                };
                let last = sent.transactions.last().map_or(repaired_zxid, |last| last.zxid);
                *sent_zxids = SentZxids { history: last, proposed: last, committed: Zxid::ZERO };
                return None;
            }
            Message::UpToDate { committed } => {
                sent_zxids.committed = *committed;
                return None;
            }
            Message::Proposal(transaction) | Message::Inform(transaction) => {
                (&mut sent_zxids.proposed, transaction.zxid)
            }
            Message::Commit { zxid } => (&mut sent_zxids.committed, *zxid),
            _ => return None,
        };
        let previous = std::mem::replace(last, next);
        (!is_successor(previous, next)).then_some((previous, next))
    }
}

impl ServerRecord {
    /// Records that the server applied slots `from + 1..=to`.
    fn record_applied_slots(
        &mut self,
        from: u64,
        to: u64,
        log: &Log,
        committed: &SharedVec<Transaction>,
    ) {
        if let Some(divergence) = &mut self.divergence {
            let kept_count = (from + 1).saturating_sub(divergence.first_slot);
            divergence.transactions.truncate(kept_count as usize);
            if kept_count == 0 {
                self.divergence = None;
            }
        }
        for slot in from + 1..=to {
            // Assume that slots covered by a snapshot match the committed log.
            let expected = committed.get(slot as usize - 1);
            let Some(transaction) = log.entry_at(slot).or(expected) else { continue };
            if self.divergence.is_none() && Some(transaction) != expected {
                self.divergence =
                    Some(Divergence { first_slot: slot, transactions: SharedVec::new() });
            }
            if let Some(divergence) = &mut self.divergence {
                divergence.transactions.push(*transaction);
            }
        }
    }
}

/// Compares two pairs of `acceptedEpoch` and `currentEpoch`. See [`ServerChange::epoch_decrease`].
fn epoch_decrease(before: (u32, u32), after: (u32, u32)) -> Option<(&'static Phrase<3>, u32, u32)> {
    if after.0 < before.0 {
        return Some((
            phrase!(
                "{node}'s acceptedEpoch decreased from {before} to {after}",
                node,
                before,
                after
            ),
            before.0,
            after.0,
        ));
    }
    (after.1 < before.1).then_some((
        phrase!("{node}'s currentEpoch decreased from {before} to {after}", node, before, after),
        before.1,
        after.1,
    ))
}

/// Records a leader's proposal.
fn record_proposal(
    epoch_records: &mut SortedMap<u32, EpochRecord>,
    transaction: &Transaction,
    base: u64,
    change: &mut ServerChange,
) {
    let Transaction { zxid, command } = transaction;
    let epoch_record = epoch_records.get_or_insert_with(zxid.epoch, EpochRecord::default);
    if epoch_record.proposals.is_empty() {
        epoch_record.initial_history_len = base;
        change.first_proposal = Some(zxid.epoch);
    }
    // Counter 0 is reserved for NEWLEADER.
    let position = (zxid.counter as usize).checked_sub(1);
    match position.and_then(|position| epoch_record.proposals.get(position)) {
        None if position == Some(epoch_record.proposals.len()) => {
            epoch_record.proposals.push(*command);
        }
        Some(previous) if previous == command => {}
        None | Some(_) => change.reused_zxid = Some(*zxid),
    }
}

/// Extracts the packed zxid from a client's session context.
pub(crate) fn context_zxid(context: &[u64]) -> u64 {
    context.first().copied().unwrap_or_default()
}

/// Returns true if `after` can directly follow `before`. It must be the next zxid in the same epoch
/// or the first zxid in a later epoch.
pub(crate) const fn is_successor(before: Zxid, after: Zxid) -> bool {
    if before.epoch == after.epoch {
        after.counter == before.counter + 1
    } else {
        before.epoch < after.epoch && after.counter == 1
    }
}

/// Returns the length of the longest common prefix of `log` and `committed`, starting the search at
/// `lower_bound`.
fn committed_prefix_len(log: &Log, committed: &SharedVec<Transaction>, lower_bound: u64) -> u64 {
    let mut prefix_len = lower_bound.max(log.snapshot.slot.min(committed.len() as u64));
    while let (Some(logged), Some(other)) =
        (log.entry_at(prefix_len + 1), committed.get(prefix_len as usize))
        && logged == other
    {
        prefix_len += 1;
    }
    prefix_len
}

/// True if the server is a leader in the broadcast phase.
pub(crate) fn is_active_leader(node: NodeId, cluster: &Cluster<'_, Zab>) -> bool {
    let role = cluster.volatile(node).map(|server| &server.role);
    matches!(role, Some(RoleState::Leading(leadership)) if leadership.phase == Phase::Broadcast)
}

//! Safety and liveness properties, named as in the paper, the published TLA+ specifications and the
//! ZooKeeper documentation.
//!
//! `LocalPrimaryOrder` is checked for all pairs of transactions. The published TLA+ modules use an
//! existential quantifier instead. Their version holds trivially, because any transaction paired
//! with itself satisfies it.

use quorate_core::time::MILLISECOND;
use quorate_core::{
    Argument, Cluster, FaultState, LivenessGoal, NO_CLIENT, NodeId, NodeSet, Observation,
    Operation, OperationResult, Outcome, Parameters, Phrase, PropertyReport, Text, Tick, phrase,
    text,
};

use crate::checks::monitor::{
    ClientRecord, Monitor, ServerChange, ServerRecord, context_zxid, is_active_leader, is_successor,
};
use crate::message::{HistorySummary, Message};
use crate::settings::{ReadMode, Settings};
use crate::state::quorum::Quorums;
use crate::state::zxid::Zxid;
use crate::state::{Phase, RoleState, Transaction, Zab};

type Servers<'a> = Cluster<'a, Zab>;

quorate_core::properties! {
    LEADERSHIP1 = always "Leadership1" from "Zab.tla, Leadership1":
        "At any moment, an epoch has at most one established leader.";
    LEADERSHIP2 = always "Leadership2" from "Zab.tla, Leadership2":
        "An epoch has at most one established leader over the entire run.";
    PREFIX_CONSISTENCY = always "PrefixConsistency" from "Zab.tla, PrefixConsistency":
        "For any two servers, the transactions applied by one are a prefix of those applied by the \
         other.";
    EQUAL_STATE = always "EqualState" from "ZOOKEEPER-3114":
        "Servers that have applied the same transactions have the same state.";
    INTEGRITY = always "Integrity" from "Zab, Integrity":
        "A transaction is delivered only if the leader of its epoch proposed it.";
    AGREEMENT = always "Agreement" from "Zab, Agreement":
        "For any two servers, one has delivered every transaction that the other has delivered.";
    TOTAL_ORDER = always "TotalOrder" from "Zab, Total order":
        "All servers deliver transactions in the same order, with no gaps.";
    LOCAL_PRIMARY_ORDER = always "LocalPrimaryOrder" from "Zab, Local primary order":
        "A server that delivers a transaction has delivered all earlier proposals from the same \
         leader.";
    GLOBAL_PRIMARY_ORDER = always "GlobalPrimaryOrder" from "Zab, Global primary order":
        "Transactions from an earlier epoch are delivered before those from a later one.";
    PRIMARY_INTEGRITY = always "PrimaryIntegrity" from "Zab, Primary integrity":
        "Before a leader's first proposal, its history contains every transaction that any server \
         will ever deliver from an earlier epoch.";
    COMMITTED_LOG_MONOTONICITY = always "CommittedLogMonotonicity"
        from "Disalg zookeeper-tla-spec, CommittedLogMonotonicity":
        "When a leader enters the broadcast phase, its log contains every previously committed \
         transaction.";
    LEADER_LOG_COMPLETENESS = always "LeaderLogCompleteness"
        from "Disalg zookeeper-tla-spec, LeaderLogCompleteness":
        "An established leader's log contains every transaction committed in earlier epochs.";
    COMMITTED_LOG_DURABILITY = always "CommittedLogDurability"
        from "Disalg zookeeper-tla-spec, CommittedLogDurability":
        "No server deletes a committed transaction from its log.";
    PROCESS_CONSISTENCY = always "ProcessConsistency"
        from "Disalg zookeeper-tla-spec, ProcessConsistency":
        "When a learner acknowledges NEWLEADER, its history is a prefix of the leader's.";
    COMMIT_QUORUM = always "CommitQuorum" from "Zab, Phase 3":
        "Every committed transaction is durable on a quorum of voters.";
    UNIQUE_ZXIDS = always "UniqueZxids" from "ZooKeeper Internals, Guarantees":
        "No two transactions have the same zxid.";
    MONOTONICITY = always "Monotonicity" from "Medeiros §3":
        "Epochs never decrease, and zxids increase within every log. A server acknowledges nothing \
         from an epoch below one that it has promised.";
    NEW_EPOCH = always "NewEpoch" from "Zab, Phase 1":
        "A proposed epoch is higher than every acceptedEpoch in the leader's quorum.";
    LATEST_ROUND = always "LatestRound" from "ZOOKEEPER-1514":
        "A server can become leader only with votes from its latest election round.";
    NO_GAP = always "NoGap" from "Zab.tla, ProcessCOMMIT":
        "A leader sends proposals and commits to each learner in order, with no gaps.";
    PERSIST_BEFORE_SEND = always "PersistBeforeSend" from "Medeiros §3":
        "A server persists an epoch or transaction before it sends a message that reports or \
         acknowledges it.";
    SINGLE_SYSTEM_IMAGE = always "SingleSystemImage"
        from "ZooKeeper Programmer's Guide, Consistency Guarantees":
        "A client never sees a state older than one it has already seen, even if it switches \
         servers.";
    FRESH_AFTER_SYNC = always "FreshAfterSync" from "Quorate; cf. Hunt et al. §4.4":
        "A read after sync reflects every write that any client had observed before the read \
         began.";
    LEADER_ESTABLISHED = sometimes "LeaderEstablished" from "Zab, Phase 2":
        "A leader reaches the broadcast phase.";
    PROGRESS = eventually "Progress" from "Zab, Liveness"
        pending ClientRequest within liveness_deadline:
        "While a quorum is up and connected, a waiting client gets a response within a bounded \
         time.";
    JOINING = eventually "Joining" from "ZOOKEEPER-1732"
        pending PerNode within liveness_deadline:
        "A server that learns of an active leader, is replaced by one or falls behind one \
         synchronizes with a leader within a bounded time.";
}

/// Returns the liveness deadline. It is long enough for a leader without a quorum to step down, for
/// a new election to finish, and for a client to try every server.
fn liveness_deadline(parameters: &Parameters, nodes: usize) -> Tick {
    let settings = Settings::of(parameters);
    let limits = settings.init_limit + settings.sync_limit;
    let election = settings.final_wait + settings.notification_max;
    let attempt = settings.tick * Tick::from(limits) + 2 * election;
    3 * attempt + nodes as Tick * 700 * MILLISECOND
}

impl quorate_core::PropertyMonitor<Zab> for Monitor {
    fn observe(
        &mut self,
        observation: &Observation<'_, Zab>,
        cluster: &Servers<'_>,
        report: &mut PropertyReport,
    ) {
        match *observation {
            Observation::Started { node } => {
                let change = self.record_start(node, cluster);
                self.check_change(&change, cluster, report);
            }
            Observation::Stepped { node } => {
                if let Some(change) = self.record_step(node, cluster) {
                    self.check_change(&change, cluster, report);
                }
                self.check_joining(cluster, report);
            }
            Observation::Crashed { node } => {
                *self.server_mut(node) = ServerRecord::default();
                self.check_joining(cluster, report);
            }
            Observation::Requested { command, context } => self.record_request(command, context),
            Observation::Replied { node, request, outcome: Outcome::Done(result), context } => {
                if let Some(client) = self.record_response(request, context) {
                    let response =
                        ClientResponse { client, result, applied_zxid: context_zxid(context) };
                    report.check(SINGLE_SYSTEM_IMAGE, self.single_system_image(&response));
                    report.check(FRESH_AFTER_SYNC, self.fresh_after_sync(node, &response, cluster));
                }
                report.reached(PROGRESS);
            }
            Observation::Sent { from, to, message } => {
                if matches!(message, Message::Ping { .. }) {
                    self.record_ping(from, to);
                    self.check_joining(cluster, report);
                }
                // The next request forces an election, which drops the other clients' requests.
                if let Message::Ack { zxid } = message
                    && zxid.counter == Settings::of(cluster.parameters_of(to)).counter_max
                {
                    report
                        .extended(PROGRESS, phrase!("the leader used the last zxid of its epoch"));
                }
                report.check(MONOTONICITY, self.keeps_promise(from, message, cluster));
                let gap = self.record_sent(from, to, message, cluster);
                report.check(PROCESS_CONSISTENCY, process_consistency(from, to, message, cluster));
                report.check(
                    NO_GAP,
                    gap.map(|(before, after)| {
                        text!(
                            "{from} sends transaction {after} to {to} directly after {before}, \
                             skipping the transactions in between"
                        )
                    }),
                );
                if !self.is_persisted(from, to, message, cluster) {
                    report.violated(
                        PERSIST_BEFORE_SEND,
                        text!(
                            "{node} sends a message that depends on unpersisted state",
                            node = from
                        ),
                    );
                }
            }
            Observation::Durable { node } => self.record_durable(node, cluster),
            Observation::Delivered { .. } | Observation::Replied { .. } => {}
        }
    }

    fn waiting_nodes(&self, _: usize) -> NodeSet {
        self.unjoined_servers
    }

    fn obstruction(
        &self,
        goal: LivenessGoal,
        cluster: &Servers<'_>,
        faults: &dyn FaultState,
    ) -> Option<Text> {
        let Some(node) = goal.node else { return stalled_leader(cluster, faults) };
        let mut leaders = cluster.nodes().filter(|node| is_active_leader(*node, cluster));
        let has_leader = leaders.any(|leader| can_join(node, leader, cluster, faults));
        (!has_leader).then(|| {
            text!(
                "{node} is paused, has a faulty disk, or cannot reach an active leader and its \
                 quorum"
            )
        })
    }

    fn unmet_precondition(
        &self,
        property: usize,
        cluster: &Servers<'_>,
    ) -> Option<&'static Phrase<0>> {
        let mut settings = cluster.node_parameters().map(Settings::of);
        (property == FRESH_AFTER_SYNC
            && settings.all(|settings| settings.reads != ReadMode::Synced))
        .then_some(phrase!("reads do not use sync"))
    }
}

/// True if no fault keeps a server from joining a leader. To join, the server needs notifications
/// from the leader and from a quorum of other servers. A partition is not to blame if the server
/// reaches every server that the leader reaches.
fn can_join(node: NodeId, leader: NodeId, cluster: &Servers<'_>, faults: &dyn FaultState) -> bool {
    let followers: NodeSet = cluster
        .nodes()
        .filter(|peer| *peer != node && faults.are_connected(leader, *peer))
        .collect();
    let reachable: NodeSet =
        followers.iter().filter(|follower| faults.are_connected(node, *follower)).collect();
    let quorums = Quorums::new(cluster.parameters, cluster.len());
    reachable.contains(leader) && (reachable == followers || quorums.is_quorum(reachable))
}

/// Describes a leader that needs its own stalled disk for a quorum. It cannot admit another
/// learner, because LEADERINFO waits for that disk.
fn stalled_leader(cluster: &Servers<'_>, faults: &dyn FaultState) -> Option<Text> {
    let is_following = |node: &NodeId| {
        let role = cluster.volatile(*node).map(|server| &server.role);
        matches!(role, Some(RoleState::Learning(learner)) if learner.phase == Phase::Broadcast)
            && faults.are_connected(*node, *node)
    };
    let followers = cluster.nodes().filter(is_following).collect();
    let can_commit = Quorums::new(cluster.parameters, cluster.len()).is_quorum(followers);
    faults.stalled_leader().filter(|_| !can_commit)
}

/// A response to a client.
struct ClientResponse {
    client: ClientRecord,
    result: OperationResult,
    /// The last zxid that the server had applied when it responded, packed into a `u64`.
    applied_zxid: u64,
}

impl Monitor {
    /// Checks the properties that a server's state change can affect.
    fn check_change(
        &self,
        change: &ServerChange,
        cluster: &Servers<'_>,
        report: &mut PropertyReport,
    ) {
        report.check(LEADERSHIP1, self.one_leader_at_a_time(change));
        report.check(LEADERSHIP2, self.one_leader_per_epoch(change));
        report.check(PREFIX_CONSISTENCY, self.prefix_consistency(change));
        report.check(EQUAL_STATE, self.equal_state(change, cluster));
        report.check(INTEGRITY, self.integrity(change));
        report.check(AGREEMENT, self.agreement(change));
        report.check(TOTAL_ORDER, self.total_order(change));
        report.check(LOCAL_PRIMARY_ORDER, self.local_order(change));
        report.check(GLOBAL_PRIMARY_ORDER, self.global_order(change));
        report.check(PRIMARY_INTEGRITY, self.primary_integrity(change));
        report.check(COMMITTED_LOG_MONOTONICITY, self.committed_log_monotonicity(change));
        report.check(LEADER_LOG_COMPLETENESS, self.leader_log_completeness(change));
        report.check(COMMITTED_LOG_DURABILITY, committed_log_durability(change));
        report.check(COMMIT_QUORUM, self.commit_quorum(change, cluster));
        report.check(
            UNIQUE_ZXIDS,
            change.reused_zxid.map(|zxid| text!("two different transactions have zxid {zxid}")),
        );
        report.check(MONOTONICITY, monotonicity(change, cluster));
        report.check(NEW_EPOCH, new_epoch(change, cluster));
        report.check(LATEST_ROUND, latest_round(change));
        if change.started_broadcast {
            report.reached(LEADER_ESTABLISHED);
        }
    }

    /// Checks that a server synchronizes once it has learned of an active leader.
    fn check_joining(&mut self, cluster: &Servers<'_>, report: &mut PropertyReport) {
        let before = self.unjoined_servers;
        self.update_unjoined_servers(cluster);
        if before != self.unjoined_servers {
            report.reached_or_pending(JOINING, !before.is_subset(self.unjoined_servers));
        }
    }

    // ---- Leaders

    /// Checks that no two servers are established leaders of the same epoch at the same time.
    fn one_leader_at_a_time(&self, change: &ServerChange) -> Option<Text> {
        let node = change.node;
        let led_epoch =
            self.servers.get(node.index()).filter(|_| change.started_synchronization)?.led_epoch;
        let mut others =
            self.servers.iter().enumerate().filter(|(index, _)| *index != node.index());
        let (other_leader, _) = others.find(|(_, record)| record.led_epoch == led_epoch)?;
        let other_leader = NodeId::new(other_leader as u16);
        Some(text!(
            "epoch {epoch} has two leaders at once: {rival} and {node}",
            epoch = led_epoch?,
            rival = other_leader
        ))
    }

    /// Checks that an epoch has only one established leader over the entire run.
    fn one_leader_per_epoch(&self, change: &ServerChange) -> Option<Text> {
        let former_leader = change.former_leader?;
        let epoch = self.servers.get(change.node.index())?.led_epoch.unwrap_or_default();
        Some(text!(
            "{node} becomes the leader of epoch {epoch}, but {former} led that epoch earlier",
            former = former_leader,
            node = change.node
        ))
    }

    /// Checks that each established leader's log contains every transaction committed in earlier
    /// epochs, including transactions that an older leader commits later.
    fn leader_log_completeness(&self, change: &ServerChange) -> Option<Text> {
        if !change.started_synchronization && change.previous_committed_len.is_none() {
            return None;
        }
        let is_missing_transactions = |(_, record): &(usize, &ServerRecord)| {
            record
                .led_epoch
                .is_some_and(|epoch| record.committed_len < self.committed_before(epoch))
        };
        let (index, record) = self.servers.iter().enumerate().find(is_missing_transactions)?;
        Some(missing_commit_violation(NodeId::new(index as u16), record.committed_len + 1))
    }

    /// Checks that a leader's log contains every previously committed transaction when the leader
    /// enters the broadcast phase.
    fn committed_log_monotonicity(&self, change: &ServerChange) -> Option<Text> {
        let record = self.servers.get(change.node.index()).filter(|_| change.started_broadcast)?;
        // The leader's own epoch counts too, because a server that lost its disk can reuse it.
        let committed = self.committed_before(record.led_epoch?.saturating_add(1));
        (record.committed_len < committed)
            .then(|| missing_commit_violation(change.node, record.committed_len + 1))
    }

    /// Checks that a leader's log contains every delivered transaction from earlier epochs when the
    /// leader makes its first proposal. Also checks that a transaction missing from that log is
    /// never delivered later.
    fn primary_integrity(&self, change: &ServerChange) -> Option<Text> {
        if let Some(epoch) = change.first_proposal {
            let earlier =
                self.committed.iter().rev().find(|transaction| transaction.zxid.epoch < epoch);
            let position = earlier.and_then(|earlier| {
                self.committed.iter().position(|transaction| transaction.zxid == earlier.zxid)
            });
            let required_len = position.map_or(0, |position| position as u64 + 1);
            if self
                .servers
                .get(change.node.index())
                .is_some_and(|record| record.committed_len < required_len)
            {
                return Some(missing_commit_violation(change.node, required_len));
            }
        }
        let from = change.previous_committed_len?;
        let newly_committed = self.committed.range(from as usize, self.committed.len());
        newly_committed.zip(from + 1..).find_map(|(transaction, slot)| {
            let mut later = self.epoch_records.starting_at(&(transaction.zxid.epoch + 1)).iter();
            let (epoch, _) = later.find(|(_, record)| {
                !record.proposals.is_empty() && record.initial_history_len < slot
            })?;
            Some(text!(
                "transaction {zxid} was delivered, but the leader of epoch {epoch} did not have it \
                 when it made its first proposal",
                epoch = *epoch,
                zxid = transaction.zxid
            ))
        })
    }

    // ---- Deliveries

    /// Checks that servers apply the same transaction in each slot.
    fn prefix_consistency(&self, change: &ServerChange) -> Option<Text> {
        let slot = self.first_divergent_slot(change)?;
        Some(text!(
            "{node} and another server applied different transactions at position {slot}",
            node = change.node
        ))
    }

    /// Checks that a server's state is the result of its applied transactions, even after it
    /// installs a snapshot.
    fn equal_state(&self, change: &ServerChange, cluster: &Servers<'_>) -> Option<Text> {
        change.applied_slots?;
        let record = self.servers.get(change.node.index())?;
        let (server, disk) = cluster.state(change.node)?;
        self.has_state_mismatch(record, server).then(|| {
            text!(
                "{node} has applied all transactions up to zxid {zxid}, but its state differs from \
                 the expected result",
                node = change.node,
                zxid = server.applied_zxid(disk)
            )
        })
    }

    /// Returns the first newly applied slot whose transaction differs from the committed log.
    fn first_divergent_slot(&self, change: &ServerChange) -> Option<u64> {
        let (from, to) = change.applied_slots?;
        let record = self.servers.get(change.node.index())?;
        let first = record.divergence.as_ref()?.first_slot;
        let differs = |slot: &u64| {
            self.applied_transaction(record, *slot).as_ref()
                != self.committed.get(*slot as usize - 1)
        };
        (first.max(from + 1)..=to).find(differs)
    }

    /// If a server has just diverged from the committed log, compares its deliveries with those of
    /// every other server. Each result contains the divergent slot, the other server's ID and the
    /// transactions that each server delivered. The prefix that is known to match is omitted.
    fn compare_deliveries(
        &self,
        change: &ServerChange,
    ) -> Vec<(u64, NodeId, [Vec<Transaction>; 2])> {
        let own_record = self.servers.get(change.node.index());
        let Some((slot, own_record)) = self.first_divergent_slot(change).zip(own_record) else {
            return Vec::new();
        };
        let first = |record: &ServerRecord| {
            record.divergence.as_ref().map_or(u64::MAX, |divergence| divergence.first_slot)
        };
        let others =
            self.servers.iter().enumerate().filter(|(index, _)| *index != change.node.index());
        let compare_with = |(index, other): (usize, &ServerRecord)| {
            let start = first(own_record).min(first(other));
            let deliveries = |record: &ServerRecord| {
                (start..=record.applied_slot)
                    .filter_map(|slot| self.applied_transaction(record, slot))
                    .collect()
            };
            (slot, NodeId::new(index as u16), [deliveries(own_record), deliveries(other)])
        };
        others.map(compare_with).collect()
    }

    /// Checks that if one server delivered `a` and another delivered `b`, one of them delivered
    /// both.
    fn agreement(&self, change: &ServerChange) -> Option<Text> {
        let is_missing_transactions = |one: &[Transaction], other: &[Transaction]| {
            other.iter().any(|transaction| !one.contains(transaction))
        };
        let disagrees = |(_, _, [own_deliveries, other]): &(_, _, [Vec<Transaction>; 2])| {
            is_missing_transactions(own_deliveries, other)
                && is_missing_transactions(other, own_deliveries)
        };
        let (slot, other, _) = self.compare_deliveries(change).into_iter().find(disagrees)?;
        Some(text!(
            "{node} and {other} diverge at position {slot}: each delivered a transaction that the \
             other did not",
            node = change.node
        ))
    }

    /// Checks that if one server delivered `a` before `b`, every server that delivered `b`
    /// delivered `a` first.
    fn total_order(&self, change: &ServerChange) -> Option<Text> {
        self.compare_deliveries(change).into_iter().find_map(
            |(_, other, [own_deliveries, other_deliveries])| {
                let found = find_order_conflict(&own_deliveries, &other_deliveries)
                    .or_else(|| find_order_conflict(&other_deliveries, &own_deliveries));
                let (before, after) = found?;
                Some(text!(
                    "{node} and {other} disagree on whether transaction {before} precedes {after}",
                    node = change.node
                ))
            },
        )
    }

    /// Checks that a server does not skip any of a leader's proposals.
    fn local_order(&self, change: &ServerChange) -> Option<Text> {
        let skips = |before: Zxid, after: Zxid| {
            !is_successor(before, after) && (before.epoch == after.epoch || after.counter != 1)
        };
        let (before, after) = self.find_misordered(change, skips)?;
        Some(text!(
            "{node} delivered transaction {after} directly after {before}, skipping the proposals \
             in between",
            node = change.node
        ))
    }

    /// Checks that transactions are delivered in epoch order.
    fn global_order(&self, change: &ServerChange) -> Option<Text> {
        let (before, after) =
            self.find_misordered(change, |before, after| before.epoch > after.epoch)?;
        Some(text!(
            "{node} delivered transaction {before} and then {after}, which is from an earlier \
             epoch",
            node = change.node
        ))
    }

    /// Returns the first pair of adjacent, newly applied transactions that matches the predicate.
    fn find_misordered(
        &self,
        change: &ServerChange,
        is_misordered: impl Fn(Zxid, Zxid) -> bool,
    ) -> Option<(Zxid, Zxid)> {
        let (from, to) = change.applied_slots?;
        let record = self.servers.get(change.node.index())?;
        let zxid =
            |slot| self.applied_transaction(record, slot).map(|transaction| transaction.zxid);
        let mut adjacent = (from.max(1)..to).filter_map(|slot| zxid(slot).zip(zxid(slot + 1)));
        adjacent.find(|(before, after)| is_misordered(*before, *after))
    }

    /// Checks that each delivered transaction was proposed by the leader of its epoch.
    fn integrity(&self, change: &ServerChange) -> Option<Text> {
        let from = change.previous_committed_len?;
        let was_proposed = |Transaction { zxid, command }: &Transaction| {
            let primary = self.epoch_records.get(&zxid.epoch);
            let position = (zxid.counter as usize).checked_sub(1);
            let found = primary
                .zip(position)
                .and_then(|(primary, position)| primary.proposals.get(position));
            // Transactions in a scenario's initial durable state were proposed before the run
            // began.
            command.id.client == NO_CLIENT || found == Some(command)
        };
        let mut newly_committed = self.committed.range(from as usize, self.committed.len());
        let unproposed = newly_committed.find(|transaction| !was_proposed(transaction))?;
        Some(text!(
            "transaction {zxid} was delivered, but the leader of its epoch never proposed it",
            zxid = unproposed.zxid
        ))
    }

    // ---- Logs and messages

    /// Checks that the last committed transaction is durable on a quorum.
    fn commit_quorum(&self, change: &ServerChange, cluster: &Servers<'_>) -> Option<Text> {
        change.previous_committed_len?;
        let last = self.committed.last()?;
        let slot = self.committed.len() as u64;
        let has_transaction = |node: &NodeId| {
            cluster.image(*node).is_some_and(|disk| {
                disk.log.entry_at(slot) == Some(last) || disk.log.snapshot.slot >= slot
            })
        };
        let holders: NodeSet = cluster.nodes().filter(has_transaction).collect();
        let is_quorum = Quorums::new(cluster.parameters, cluster.len()).is_quorum(holders);
        (!is_quorum).then(|| {
            text!(
                "transaction {zxid} is committed, but is not durable on a quorum ({count} durable \
                 copy)"
                    | "transaction {zxid} is committed, but is not durable on a quorum ({count} \
                       durable copies)",
                zxid = last.zxid,
                count = holders.len()
            )
        })
    }

    /// Records the promise in an ACKEPOCH, and checks that an ACK keeps it (Zab, Invariant 3).
    fn keeps_promise(
        &mut self,
        node: NodeId,
        message: &Message,
        cluster: &Servers<'_>,
    ) -> Option<Text> {
        match *message {
            Message::AckEpoch(_) => {
                let promised = self.promised_epochs.get_or_insert_with(node, || 0);
                *promised = cluster.image(node)?.accepted_epoch.max(*promised);
                None
            }
            Message::Ack { zxid } => {
                let epoch = *self.promised_epochs.get(&node)?;
                (zxid.epoch < epoch)
                    .then(|| text!("{node} acknowledges {zxid} after promising epoch {epoch}"))
            }
            _ => None,
        }
    }

    /// Returns true if the state reported in a message is already durable when the message is sent.
    fn is_persisted(
        &self,
        from: NodeId,
        to: NodeId,
        message: &Message,
        cluster: &Servers<'_>,
    ) -> bool {
        let (Some(persisted), Some(disk)) = (cluster.image(from), cluster.durable(from)) else {
            return true;
        };
        match message {
            Message::LeaderInfo { epoch } | Message::NewLeader { epoch } => {
                persisted.accepted_epoch >= *epoch
            }
            Message::AckEpoch(HistorySummary { last_zxid, .. }) => {
                persisted.log.last() >= *last_zxid
            }
            Message::Ack { zxid } if zxid.counter == 0 => {
                let sent = self.sent_zxids.get(&(to, from)).map_or(Zxid::ZERO, |sent| sent.history);
                persisted.current_epoch >= zxid.epoch
                    && persisted.log.last() == disk.log.last().max(sent)
            }
            Message::Ack { zxid } => persisted.log.last() >= *zxid,
            _ => true,
        }
    }

    // ---- Clients

    /// Checks that a client never sees a state older than one it has already seen.
    fn single_system_image(&self, response: &ClientResponse) -> Option<Text> {
        let client = &response.client;
        self.is_stale_response(response, client.client_zxid).then(|| {
            text!(
                "{client} has seen zxid {zxid}, but its read returns an older state or a state \
                 that never existed",
                client = client.command.id.client,
                zxid = unpack_zxid(client.client_zxid)
            )
        })
    }

    /// Checks that a read after `sync` reflects everything that any client had seen before the
    /// request.
    fn fresh_after_sync(
        &self,
        node: NodeId,
        response: &ClientResponse,
        cluster: &Servers<'_>,
    ) -> Option<Text> {
        let client = &response.client;
        let is_read = matches!(client.command.operation, Operation::Get { .. });
        let uses_sync = Settings::of(cluster.parameters_of(node)).reads == ReadMode::Synced;
        let is_stale = is_read && uses_sync && self.is_stale_response(response, client.global_zxid);
        is_stale.then(|| {
            text!(
                "{client} reads a state older than zxid {zxid}, although some client saw that zxid \
                 before the read began",
                client = client.command.id.client,
                zxid = unpack_zxid(client.global_zxid)
            )
        })
    }

    /// Returns true if a response reflects a state older than `min_zxid`: either the server reports
    /// an older zxid, or the returned value had already been overwritten at `min_zxid`.
    fn is_stale_response(&self, response: &ClientResponse, min_zxid: u64) -> bool {
        let is_overwritten = match (response.client.command.operation, response.result) {
            (Operation::Get { key }, OperationResult::Value(value)) => {
                !self.had_value_since(unpack_zxid(min_zxid), key, value)
            }
            _ => false,
        };
        is_overwritten || response.applied_zxid < min_zxid
    }
}

fn missing_commit_violation(node: NodeId, slot: u64) -> Text {
    text!("leader {node} is missing committed transaction #{slot}")
}

/// Unpacks a zxid from its 64-bit form.
const fn unpack_zxid(number: u64) -> Zxid {
    Zxid::new((number >> 32) as u32, number as u32)
}

/// Checks that a new epoch is higher than every `acceptedEpoch` in the leader's quorum.
fn new_epoch(change: &ServerChange, cluster: &Servers<'_>) -> Option<Text> {
    let server = cluster.volatile(change.node).filter(|_| change.proposed_epoch)?;
    let RoleState::Leading(leadership) = &server.role else { return None };
    let epoch = leadership.epoch;
    let (server_id, _) =
        leadership.accepted_epochs.iter().find(|(_, accepted)| *accepted >= epoch)?;
    Some(text!(
        "{node} proposes epoch {epoch}, which {server} has already accepted",
        node = change.node,
        server = *server_id
    ))
}

/// Checks that a new leader was elected with votes from its latest election round.
fn latest_round(change: &ServerChange) -> Option<Text> {
    let (latest, round) = change.older_round?;
    Some(text!(
        "{node} becomes leader with votes from round {round}, although it has already reached \
         round {latest}",
        node = change.node
    ))
}

/// Finds adjacent transactions `a` and `b` in `one` such that `other` contains `b` with no `a`
/// before it.
fn find_order_conflict(one: &[Transaction], other: &[Transaction]) -> Option<(Zxid, Zxid)> {
    let position_of =
        |target: &Transaction| other.iter().position(|transaction| transaction == target);
    one.windows(2).find_map(|pair| {
        let [before, after] = pair else { return None };
        let after_position = position_of(after)?;
        position_of(before)
            .is_none_or(|found| found > after_position)
            .then_some((before.zxid, after.zxid))
    })
}

/// Checks that no log loses a committed transaction.
fn committed_log_durability(change: &ServerChange) -> Option<Text> {
    Some(text!(
        "{node} deleted committed transaction #{slot}",
        node = change.node,
        slot = change.lost_slot?
    ))
}

/// Checks that a learner's history is a prefix of the leader's when the learner acknowledges
/// NEWLEADER.
fn process_consistency(
    from: NodeId,
    to: NodeId,
    message: &Message,
    cluster: &Servers<'_>,
) -> Option<Text> {
    let Message::Ack { zxid: Zxid { epoch, counter: 0 } } = message else { return None };
    let (learner, leader) = cluster.image(from).zip(cluster.durable(to))?;
    let slot = learner.log.last_slot();
    let is_prefix =
        slot < leader.log.snapshot.slot || leader.log.zxid_at(slot) == Some(learner.log.last());
    (!is_prefix).then(|| {
        text!(
            "{from} acknowledges NEWLEADER for epoch {epoch}, but its history is not a prefix of \
             {to}'s",
            epoch = *epoch
        )
    })
}

/// Checks that epochs never decrease, that `currentEpoch <= acceptedEpoch`, and that zxids increase
/// within the log.
fn monotonicity(change: &ServerChange, cluster: &Servers<'_>) -> Option<Text> {
    let node = Argument::from(change.node);
    if let Some((message, before, after)) = change.epoch_decrease {
        return Some(message.with([node, before.into(), after.into()]));
    }
    let disk = cluster.durable(change.node)?;
    if disk.current_epoch > disk.accepted_epoch {
        return Some(text!(
            "{node}'s currentEpoch {current} exceeds its acceptedEpoch {accepted}",
            current = disk.current_epoch,
            accepted = disk.accepted_epoch,
        ));
    }
    let (from, to) = change.logged_slots?;
    let mut before = disk.log.zxid_at(from).unwrap_or_default();
    for after in (from + 1..=to).filter_map(|slot| disk.log.zxid_at(slot)) {
        if after <= before {
            return Some(text!("{node}'s log is out of order: zxid {after} follows {before}"));
        }
        before = after;
    }
    None
}

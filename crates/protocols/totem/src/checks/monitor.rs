//! Records the events of a run for the property checks.
//!
//! Processors (nodes) never read this state. Extended virtual synchrony defines four kinds of
//! event: sending a message, delivering a message, delivering a configuration, and failing.

use quorate_core::{
    Cluster, Command, DeliveredContent, Delivery, Digest, NodeId, NodeSet, SharedVec, SortedMap,
    StableHash, Status, Subject, Tick, Unhashed,
};

use crate::message::{RegularMessage, RingId};
use crate::meta::notice;
use crate::state::ring::Ring;
use crate::state::{Phase, Totem};

type ClusterState<'a> = Cluster<'a, Totem>;

/// The state that the property checks keep between events.
#[derive(Clone, Debug, Default, StableHash)]
pub struct Monitor {
    /// Every configuration that a processor has agreed to join or has installed. The key is the
    /// ring ID, packed into a `u64`.
    pub(crate) configurations: SortedMap<u64, Configuration>,
    /// Per-processor records, indexed by node.
    pub(crate) nodes: Vec<ProcessorRecord>,
    /// The first transition observed between each pair of configurations.
    pub(crate) transitions: SortedMap<(u64, u64), Transition>,
    /// Maps each (old ring, new ring) pair to the first processor that made this transition, along
    /// with that processor's transitional configuration.
    pub(crate) ring_transitions: SortedMap<(u64, u64), (NodeId, u64)>,
    /// The result of [`all_rings_installed`] at the last check.
    pub(crate) all_installed: bool,
    /// The processor currently monitored for progress, and its delivery count when monitoring
    /// began.
    pub(crate) monitored_processor: Option<(NodeId, u64)>,
    /// The index of the last processor monitored. Processors are monitored round-robin.
    pub(crate) last_monitored_index: usize,
}

/// A regular or transitional configuration.
#[derive(Clone, Debug, Default, StableHash)]
pub(crate) struct Configuration {
    /// The members, as reported by the first processor that installed the configuration.
    pub(crate) members: NodeSet,
    /// The processors that proposed this membership and then committed to joining the ring.
    pub(crate) committed_by: NodeSet,
    /// The processors that installed the configuration.
    pub(crate) installed_by: NodeSet,
    /// The processors that have crashed since the configuration was first recorded.
    pub(crate) failed: NodeSet,
    /// The messages sent in the configuration, indexed by sequence number.
    pub(crate) messages: SharedVec<Option<MessageRecord>>,
    /// The last `token_seq` processed in the configuration.
    pub(crate) last_token_seq: u64,
}

/// The global record of a sent message.
#[derive(Clone, Copy, Debug, StableHash)]
pub(crate) struct MessageRecord {
    /// The message.
    pub(crate) regular: RegularMessage,
    /// The last sequence number that the sender had delivered when it sent the message.
    pub(crate) sender_delivered_seq: u64,
    /// The processors that delivered the message.
    pub(crate) delivered_by: NodeSet,
    /// The processors that must deliver the message because another member of their configuration
    /// delivered it as safe.
    pub(crate) must_deliver: NodeSet,
}

/// The state tracked for one processor. It is reset on restart.
#[derive(Clone, Debug, Default, StableHash)]
pub(crate) struct ProcessorRecord {
    /// The last configuration installed.
    pub(crate) configuration: u64,
    /// The last regular configuration installed.
    pub(crate) ring: u64,
    /// The last sequence number delivered in that ring.
    pub(crate) delivered_seq: u64,
    /// The sequence numbers skipped in that ring.
    pub(crate) skipped_seqs: Vec<u64>,
    /// The sequence numbers of the messages that the processor has sent but not yet delivered.
    pub(crate) undelivered_own_seqs: Vec<u64>,
    /// The number of messages that this processor has both sent and delivered.
    pub(crate) own_delivery_count: u64,
    /// The processor's deliveries in the current configuration.
    pub(crate) deliveries: DeliverySummary,
    /// The packed ID of the ring in which the processor last held the token, and the number of
    /// times that it has held the token in that ring.
    pub(crate) last_visit: (u64, u64),
    /// The highest sequence number known to be safe.
    pub(crate) safe_seq: u64,
    /// The time at which the processor stopped being operational, unless it is operational again.
    pub(crate) without_ring_since: Unhashed<Option<Tick>>,
}

/// A summary of a sequence of deliveries.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, StableHash)]
pub(crate) struct DeliverySummary {
    /// The number of deliveries.
    pub(crate) count: u64,
    /// A digest of the deliveries.
    pub(crate) digest: u64,
}

/// A transition from one configuration to the next.
#[derive(Clone, Copy, Debug, StableHash)]
pub(crate) struct Transition {
    /// The first processor to make the transition.
    pub(crate) node: NodeId,
    /// That processor's deliveries in the old configuration.
    pub(crate) deliveries: DeliverySummary,
}

/// The first transmission of a message.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SendEvent {
    /// The message.
    pub(crate) regular: RegularMessage,
    /// The sender's configuration.
    pub(crate) configuration: u64,
    /// A different message that was previously sent with the same sequence number, if any.
    pub(crate) conflicting_message: Option<RegularMessage>,
}

/// The delivery of a message.
#[derive(Clone, Copy, Debug)]
pub(crate) struct DeliveryEvent {
    /// The delivering processor.
    pub(crate) node: NodeId,
    /// The configuration in which the message was delivered.
    pub(crate) configuration: u64,
    /// The message's ring and sequence number.
    pub(crate) message_id: MessageId,
    /// The message's command.
    pub(crate) command: Command,
    /// The previous sequence number that the processor delivered in this ring.
    pub(crate) previous_seq: u64,
    /// True if this is a duplicate delivery.
    pub(crate) is_duplicate: bool,
}

/// The installation of a configuration.
#[derive(Clone, Copy, Debug)]
pub(crate) struct InstallEvent {
    /// The installing processor.
    pub(crate) node: NodeId,
    /// The installed configuration.
    pub(crate) configuration: u64,
    /// The members of the installed configuration.
    pub(crate) members: NodeSet,
    /// The processor's state before the installation.
    pub(crate) previous: PreviousState,
    /// True if this is a duplicate installation.
    pub(crate) is_duplicate: bool,
    /// The sequence number of the first message that the processor sent in the old ring but never
    /// delivered, if any.
    pub(crate) undelivered: Option<u64>,
}

/// A processor's state just before it installs a configuration.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PreviousState {
    /// The previous configuration.
    pub(crate) configuration: u64,
    /// The previous ring.
    pub(crate) ring: u64,
    /// The processor's deliveries in the previous configuration.
    pub(crate) deliveries: DeliverySummary,
}

/// A visit of the token to a processor.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TokenVisitEvent {
    /// The processor.
    pub(crate) node: NodeId,
    /// The ring's previous and current `token_seq`.
    pub(crate) token_seqs: (u64, u64),
}

/// Identifies a message by packed ring ID and sequence number.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub(crate) struct MessageId {
    pub(crate) ring: u64,
    pub(crate) seq: u64,
}

impl MessageId {
    pub(crate) fn from_message(regular: &RegularMessage) -> Self {
        Self { ring: regular.ring.code(), seq: regular.seq }
    }
}

impl Monitor {
    /// Records a processor start or restart.
    pub(crate) fn record_start(&mut self, node: NodeId) {
        *self.processor_mut(node) = ProcessorRecord::default();
    }

    pub(crate) fn processor_mut(&mut self, node: NodeId) -> &mut ProcessorRecord {
        let index = node.index();
        if self.nodes.len() <= index {
            self.nodes.resize_with(index + 1, ProcessorRecord::default);
        }
        &mut self.nodes[index]
    }

    /// Returns the record of a message.
    pub(crate) fn message_record(
        &self,
        MessageId { ring, seq }: MessageId,
    ) -> Option<&MessageRecord> {
        let messages = &self.configurations.get(&ring)?.messages;
        messages.get(usize::try_from(seq).ok()?.checked_sub(1)?)?.as_ref()
    }

    fn message_record_mut(
        &mut self,
        MessageId { ring, seq }: MessageId,
    ) -> Option<&mut Option<MessageRecord>> {
        let index = usize::try_from(seq).ok()?.checked_sub(1)?;
        let configuration = self.configurations.get_or_insert_with(ring, Configuration::default);
        while configuration.messages.len() <= index {
            configuration.messages.push(None);
        }
        configuration.messages.get_mut(index)
    }

    /// Records that `members` must deliver a message.
    pub(crate) fn require_delivery(&mut self, message_id: MessageId, members: NodeSet) {
        if let Some(Some(sent)) = self.message_record_mut(message_id) {
            sent.must_deliver = sent.must_deliver.union(members);
        }
    }

    /// Records a transmission. Returns `None` for a retransmission, and for every copy of a
    /// broadcast except the first.
    pub(crate) fn record_send(
        &mut self,
        from: NodeId,
        regular: &RegularMessage,
    ) -> Option<SendEvent> {
        let message_id = MessageId::from_message(regular);
        let existing = self.message_record(message_id).map(|sent| sent.regular);
        if from != regular.sender || existing == Some(*regular) {
            return None;
        }
        let record = self.processor_mut(from);
        let configuration = record.configuration;
        let sender_delivered_seq = record.delivered_seq;
        if record.ring == message_id.ring {
            record.undelivered_own_seqs.push(regular.seq);
        }
        if let Some(sent) = self.message_record_mut(message_id) {
            let empty = NodeSet::default();
            sent.get_or_insert(MessageRecord {
                regular: *regular,
                sender_delivered_seq,
                delivered_by: empty,
                must_deliver: empty,
            });
        }
        Some(SendEvent { regular: *regular, configuration, conflicting_message: existing })
    }

    /// Records a message delivery and returns the event. Returns `None` for a configuration change.
    pub(crate) fn record_delivery(
        &mut self,
        node: NodeId,
        delivery: &Delivery,
        cluster: &ClusterState<'_>,
    ) -> Option<DeliveryEvent> {
        let command = delivery.command()?;
        let message_id = MessageId { ring: delivery.log, seq: delivery.slot };
        if cluster.len() == 1 || cluster.volatile(node).is_some_and(|processor| processor.has_left)
        {
            self.record_local_send(node, message_id, cluster);
        }
        Some(self.record_message_delivery(node, message_id, command))
    }

    /// Records that a message was sent in a single-member ring, which does not use the network.
    fn record_local_send(
        &mut self,
        node: NodeId,
        message_id: MessageId,
        cluster: &ClusterState<'_>,
    ) {
        let log = cluster.volatile(node).map(|node| &node.log);
        let is_match = |regular: &&RegularMessage| MessageId::from_message(regular) == message_id;
        if let Some(regular) = log.and_then(|log| log.iter().rev().find(is_match)) {
            self.record_send(node, regular);
        }
    }

    fn record_message_delivery(
        &mut self,
        node: NodeId,
        message_id: MessageId,
        command: Command,
    ) -> DeliveryEvent {
        let mut is_duplicate = false;
        let mut is_own = false;
        if let Some(Some(sent)) = self.message_record_mut(message_id) {
            is_duplicate = sent.delivered_by.contains(node);
            sent.delivered_by = sent.delivered_by.with(node);
            is_own = sent.regular.sender == node;
        }
        let record = self.processor_mut(node);
        let configuration = record.configuration;
        let previous_seq = record.delivered_seq;
        if record.ring == message_id.ring {
            record.skipped_seqs.extend(previous_seq + 1..message_id.seq);
            record.delivered_seq = previous_seq.max(message_id.seq);
            record.undelivered_own_seqs.retain(|number| *number != message_id.seq);
        }
        record.own_delivery_count += u64::from(is_own);
        let mut digest = Digest::default();
        (record.deliveries.digest, message_id, command).stable_hash(&mut digest);
        record.deliveries =
            DeliverySummary { count: record.deliveries.count + 1, digest: digest.finish() };
        DeliveryEvent { node, configuration, message_id, command, previous_seq, is_duplicate }
    }

    /// Records a configuration change and returns the event. Returns `None` for a message delivery.
    pub(crate) fn record_installation(
        &mut self,
        node: NodeId,
        delivery: &Delivery,
    ) -> Option<InstallEvent> {
        let DeliveredContent::Notice { kind, subject: Subject::Nodes(members) } = delivery.content
        else {
            return None;
        };
        let config_id = delivery.log;
        let record = self.processor_mut(node);
        let ProcessorRecord { configuration, ring, deliveries, .. } = *record;
        let previous = PreviousState { configuration, ring, deliveries };
        record.configuration = config_id;
        record.deliveries = DeliverySummary::default();
        let entry = self.configurations.get_or_insert_with(config_id, Configuration::default);
        if entry.installed_by.is_empty() {
            entry.members = members;
        }
        let is_duplicate = entry.installed_by.contains(node);
        entry.installed_by = entry.installed_by.with(node);
        let mut undelivered = None;
        if kind == notice::REGULAR {
            let record = self.processor_mut(node);
            undelivered = record.undelivered_own_seqs.first().copied();
            (record.ring, record.delivered_seq) = (config_id, 0);
            record.undelivered_own_seqs.clear();
            record.skipped_seqs.clear();
        }
        Some(InstallEvent {
            node,
            configuration: config_id,
            members,
            previous,
            is_duplicate,
            undelivered,
        })
    }

    /// Records a crash.
    pub(crate) fn record_crash(&mut self, node: NodeId) {
        let config_ids: Vec<u64> = self.configurations.keys().copied().collect();
        for config_id in config_ids {
            if let Some(configuration) = self.configurations.get_mut(&config_id) {
                configuration.failed = configuration.failed.with(node);
            }
        }
        *self.processor_mut(node) = ProcessorRecord::default();
    }

    /// Updates the history if the processor's latest step committed it to joining a ring or
    /// processed the token.
    pub(crate) fn record_step(
        &mut self,
        node: NodeId,
        cluster: &ClusterState<'_>,
    ) -> Option<TokenVisitEvent> {
        let state = cluster.volatile(node)?;
        let since = &mut *self.processor_mut(node).without_ring_since;
        *since = if state.phase == Phase::Operational { None } else { since.or(Some(cluster.now)) };
        let (active_ring, committed) = match &state.phase {
            Phase::Operational => (Some(&state.ring), None),
            Phase::Gather { .. } => (None, None),
            Phase::Commit { ring, members, .. } => (None, Some((*ring, *members))),
            Phase::Recovery(recovery) => (Some(&recovery.ring), None),
        };
        let agreed = committed.filter(|(_, members)| *members == state.proposed_members());
        if let Some(config_id) = agreed.map(|(ring, _)| ring.code()) {
            let configuration =
                self.configurations.get_or_insert_with(config_id, Configuration::default);
            configuration.committed_by = configuration.committed_by.with(node);
        }
        self.record_visit(node, active_ring?)
    }

    fn record_visit(&mut self, node: NodeId, ring: &Ring) -> Option<TokenVisitEvent> {
        let config_id = ring.id.code();
        let record = self.processor_mut(node);
        if record.last_visit == (config_id, ring.visits) {
            return None;
        }
        record.last_visit = (config_id, ring.visits);
        if ring.visits == 0 {
            return None;
        }
        let configuration =
            self.configurations.get_or_insert_with(config_id, Configuration::default);
        let token_seqs = (configuration.last_token_seq, ring.token_seq);
        configuration.last_token_seq = ring.token_seq;
        Some(TokenVisitEvent { node, token_seqs })
    }

    /// Tracks whether every ring has been installed by all its members. Returns the new value if it
    /// has changed since the previous check.
    pub(crate) fn track_ring_installation(&mut self, cluster: &ClusterState<'_>) -> Option<bool> {
        let all_installed = all_rings_installed(cluster);
        (std::mem::replace(&mut self.all_installed, all_installed) != all_installed)
            .then_some(all_installed)
    }

    /// Returns the longest time for which a running processor has been waiting to install a ring.
    pub(crate) fn longest_wait_for_ring(&self, cluster: &ClusterState<'_>) -> Tick {
        let running = cluster.nodes().filter(|node| running_state(*node, cluster).is_some());
        let starts = running.filter_map(|node| *self.nodes.get(node.index())?.without_ring_since);
        starts.min().map_or(0, |start| cluster.now.saturating_sub(start))
    }

    /// Monitors one processor at a time for progress. Returns `Some(true)` when that processor
    /// delivers one of its own messages or has no pending messages. Returns `Some(false)` when
    /// monitoring moves to the next processor.
    pub(crate) fn track_progress(&mut self, cluster: &ClusterState<'_>) -> Option<bool> {
        let has_pending_message = |node: NodeId| self.has_pending_message(node, cluster);
        let delivered = |node: NodeId| {
            self.nodes.get(node.index()).map_or(0, |record| record.own_delivery_count)
        };
        match self.monitored_processor {
            Some((node, count)) if has_pending_message(node) && delivered(node) == count => None,
            Some(_) => {
                self.monitored_processor = None;
                Some(true)
            }
            None => {
                let last = self.last_monitored_index;
                let remaining_nodes = cluster.nodes().skip(last + 1);
                let next = remaining_nodes
                    .chain(cluster.nodes())
                    .find(|node| has_pending_message(*node))?;
                self.last_monitored_index = next.index();
                self.monitored_processor = Some((next, delivered(next)));
                Some(false)
            }
        }
    }

    /// Returns true if a processor is running and has an undelivered message of its own.
    pub(crate) fn has_pending_message(&self, node: NodeId, cluster: &ClusterState<'_>) -> bool {
        let has_undelivered = self
            .nodes
            .get(node.index())
            .is_some_and(|record| !record.undelivered_own_seqs.is_empty());
        running_state(node, cluster)
            .is_some_and(|state| has_undelivered || !state.send_queue.is_empty())
    }
}

/// Returns a processor's state if it is running and has no pending disk write.
fn running_state<'a>(node: NodeId, cluster: &ClusterState<'a>) -> Option<&'a Totem> {
    let is_running =
        cluster.status(node) == Status::Up && cluster.acknowledged(node) == cluster.durable(node);
    cluster.volatile(node).filter(|_| is_running)
}

/// Returns true if every running processor is in a ring that all its members have installed.
pub(crate) fn all_rings_installed(cluster: &ClusterState<'_>) -> bool {
    let is_operational_in = |node: NodeId, id: RingId| {
        let state = running_state(node, cluster);
        state.is_some_and(|processor| {
            processor.phase == Phase::Operational && processor.ring.id == id
        })
    };
    cluster.nodes().filter_map(|node| running_state(node, cluster)).all(|state| {
        let id = state.ring.id;
        // All members of a ring have the same member list, so check only the representative's copy.
        let members =
            if state.me == id.representative { state.ring.members } else { NodeSet::default() };
        state.phase == Phase::Operational
            && is_operational_in(id.representative, id)
            && members.iter().all(|member| is_operational_in(member, id))
    })
}

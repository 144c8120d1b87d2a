//! The property monitor for Scuttlebutt. It records each participant's writes and checks all
//! replicas against them.

use quorate_core::time::SECOND;
use quorate_core::{
    Cluster, Key, NodeId, Observation, Parameters, PropertyReport, Ratio, Rounds, SharedVec,
    SortedMap, StableHash, Status, Tick, Unhashed, phrase, text,
};

use super::latest_write::LatestWrite;
use crate::scuttlebutt::checks::properties::{
    CONVERGENCE, FRESH_AFTER_RESTART, NEVER_GOES_BACK, NO_RESURRECTION, NOTHING_MISSING,
    ONLY_OWNER_WRITES, RATES_ARE_CONSERVED,
};
use crate::scuttlebutt::node::RateTransfers;
use crate::scuttlebutt::presentation::rounds::rounds;
use crate::scuttlebutt::settings::{MAX_TRACKED_ENTRIES, Settings};
use crate::scuttlebutt::{
    Entry, HeartbeatState, Message, Replica, ReplicaVersion, Scuttlebutt, Version,
};

type View<'a> = Cluster<'a, Scuttlebutt>;

/// The monitor's state for one run.
#[derive(Clone, Default, StableHash)]
pub struct Monitor {
    participants: SharedVec<Participant>,
    /// The convergence target: for each participant, the generation and version that all replicas
    /// of its state must reach.
    target: Vec<(NodeId, u32, Version)>,
    /// True if convergence has been reported as pending.
    is_pending: bool,
    /// The active participants, each paired with a flag that indicates whether it is behind
    /// `target`.
    active_participants: Unhashed<Vec<(NodeId, bool)>>,
    /// The number of writes since the target was chosen.
    writes_since_target: usize,
    /// The total write quota transferred, across all participants and generations.
    rate_transfers: RateTransfers,
    /// The number of messages sent.
    message_count: Unhashed<u64>,
    pub(crate) latest_write: Unhashed<LatestWrite>,
}

/// A participant's writes and a snapshot of its replica versions.
#[derive(Clone, Default, StableHash)]
struct Participant {
    /// All of the participant's writes, in order.
    log: SharedVec<WriteRecord>,
    /// The version of the participant's own state in its current or most recent generation.
    own_version: ReplicaVersion,
    /// The latest entry of each key in that generation.
    latest_entries: SortedMap<Key, Entry>,
    /// The versions of the participant's replicas after its latest step.
    replica_versions: SortedMap<NodeId, ReplicaVersion>,
    rate_transfers: RateTransfers,
    heartbeat_state: HeartbeatState,
    /// The highest generation that the participant has announced in a message.
    announced_generation: u32,
}

/// A recorded write.
#[derive(Clone, Copy, StableHash)]
struct WriteRecord {
    generation: u32,
    entry: Entry,
    written_at: Unhashed<Tick>,
}

impl Participant {
    /// Clears the snapshot after a restart. The write log is kept.
    fn reset(&mut self) {
        self.replica_versions.clear();
        self.rate_transfers = RateTransfers::default();
    }

    /// Drops the writes of generations that the participant never announced in a message. The
    /// participant may safely reuse these generation numbers. Messages are sent only after a disk
    /// flush, so peers never see a generation that was not persisted.
    fn drop_unannounced_writes(&mut self) {
        while self.log.last().is_some_and(|last| last.generation > self.announced_generation) {
            self.log.truncate(self.log.len() - 1);
        }
    }

    /// Clears the snapshot if the participant has left and rejoined without crashing. The monitor
    /// detects a rejoin when the heartbeat counter resets.
    fn detect_rejoin(&mut self, holder: &Scuttlebutt) {
        let heartbeat_state = holder.own_replica().heartbeat_state;
        if std::mem::replace(&mut self.heartbeat_state, heartbeat_state) > heartbeat_state {
            self.reset();
        }
    }

    /// The versions of the participant's latest entries that a replica of its state lacks.
    fn versions_missing_from(
        &self,
        replica: Option<&Replica>,
    ) -> impl Iterator<Item = Version> + Clone {
        let generation = self.own_version.generation;
        let versions = self.latest_entries.values().map(|entry| entry.version);
        versions.filter(move |version| match replica {
            Some(replica) => !replica.version.covers(generation, *version),
            None => true,
        })
    }

    /// The time at which the participant wrote a version of its current generation.
    fn write_time(&self, version: Version) -> Option<Tick> {
        let write = self.log.iter().rev().find(|write| {
            write.generation == self.own_version.generation && write.entry.version == version
        })?;
        Some(*write.written_at)
    }
}

impl quorate_core::PropertyMonitor<Scuttlebutt> for Monitor {
    fn rounds(&self, parameters: &Parameters) -> Option<Rounds> {
        Some(rounds(parameters))
    }

    fn observe(
        &mut self,
        observation: &Observation<'_, Scuttlebutt>,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) {
        while self.participants.len() < cluster.len() {
            self.participants.push(Participant::default());
        }
        let node = match *observation {
            Observation::Stepped { node } => {
                let Some(holder) = cluster.volatile(node) else { return };
                if let Some(participant) = self.participants.get_mut(node.index()) {
                    participant.detect_rejoin(holder);
                }
                self.check_rates(node, holder, report);
                self.record_writes(node, holder, cluster, report);
                self.check_replicas(node, holder, report);
                node
            }
            Observation::Crashed { node } | Observation::Started { node } => {
                if let Some(participant) = self.participants.get_mut(node.index()) {
                    participant.reset();
                    participant.drop_unannounced_writes();
                    // The dropped writes can never reach the other participants.
                    let announced = participant.announced_generation;
                    self.target
                        .retain(|&(owner, generation, _)| owner != node || generation <= announced);
                }
                node
            }
            Observation::Sent { from, to, message } => {
                if self.is_crowded_out(from, to, message, cluster) {
                    report.extended(
                        CONVERGENCE,
                        phrase!("there were more concurrent writes than the time limit allows for"),
                    );
                }
                self.message_count.0 += 1;
                let generation = message.generation_of(from).unwrap_or(0);
                if let Some(participant) = self.participants.get_mut(from.index()) {
                    participant.announced_generation =
                        participant.announced_generation.max(generation);
                }
                return;
            }
            Observation::Durable { .. }
            | Observation::Delivered { .. }
            | Observation::Requested { .. }
            | Observation::Replied { .. } => return,
        };
        self.latest_write.observe(node, cluster.volatile(node), cluster.now);
        self.track_convergence(node, cluster, report);
    }

    fn propagation(&self) -> Option<&dyn quorate_core::Propagation> {
        Some(&*self.latest_write)
    }

    /// Measures how many entries the active participants lack of each other's state, the age of the
    /// oldest such entry, the queued writes and the messages sent.
    fn measure(&self, cluster: &View<'_>) -> Vec<Ratio> {
        let active_nodes = || cluster.nodes().filter(|node| is_active(*node, cluster));
        let mut stale_entries = 0;
        let mut oldest_write_time = cluster.now;
        for holder in active_nodes().filter_map(|node| cluster.volatile(node)) {
            for owner_id in active_nodes() {
                let Some(owner) = self.participants.get(owner_id.index()) else { continue };
                let missing = owner.versions_missing_from(holder.replicas.get(&owner_id));
                stale_entries += missing.clone().count() as u64;
                if let Some(oldest) = missing.min()
                    && let Some(written_at) = owner.write_time(oldest)
                {
                    oldest_write_time = oldest_write_time.min(written_at);
                }
            }
        }

        let running = cluster.nodes().filter_map(|node| cluster.volatile(node));
        let queued_writes = running.map(|node| node.queued_writes.len() as u64).sum();
        vec![
            Ratio::new(stale_entries, 1),
            Ratio::new(cluster.now - oldest_write_time, SECOND),
            Ratio::new(queued_writes, 1),
            Ratio::new(*self.message_count, 1),
        ]
    }
}

impl Monitor {
    /// Checks that the total write quota received never exceeds the total sent.
    fn check_rates(&mut self, node: NodeId, holder: &Scuttlebutt, report: &mut PropertyReport) {
        let Some(snapshot) = self.participants.get_mut(node.index()) else { return };
        if snapshot.rate_transfers == holder.rate_transfers {
            return;
        }
        let previous = std::mem::replace(&mut snapshot.rate_transfers, holder.rate_transfers);
        self.rate_transfers.given += holder.rate_transfers.given.saturating_sub(previous.given);
        self.rate_transfers.received +=
            holder.rate_transfers.received.saturating_sub(previous.received);
        let surplus = self.rate_transfers.received.saturating_sub(self.rate_transfers.given);
        if surplus > 0 {
            report.violated(
                RATES_ARE_CONSERVED,
                text!(
                    "nodes received more write quota than their peers gave up (excess: {surplus} \
                     writes per 1,000 rounds)"
                ),
            );
        }
    }

    /// Records a participant's new writes and checks that they have higher versions than all of its
    /// earlier writes.
    fn record_writes(
        &mut self,
        node: NodeId,
        holder: &Scuttlebutt,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) {
        let own_replica = holder.own_replica();
        let Some(participant) = self.participants.get_mut(node.index()) else { return };
        let current_version = ReplicaVersion { last_gc: 0, ..own_replica.version };
        if participant.own_version == current_version {
            return;
        }
        let previous = std::mem::replace(&mut participant.own_version, current_version);
        let has_restarted =
            current_version.generation != previous.generation || current_version.max < previous.max;
        if has_restarted {
            participant.latest_entries.clear();
        }
        let previous_max = if has_restarted { 0 } else { previous.max };
        let last = participant.log.last().map(|last| (last.generation, last.entry.version));
        let mut new_entries: Vec<Entry> =
            own_replica.entries().filter(|entry| entry.version > previous_max).copied().collect();
        new_entries.sort_by_key(|entry| entry.version);
        let mut has_reused_version = false;
        for entry in new_entries {
            if last >= Some((current_version.generation, entry.version)) {
                has_reused_version = true;
                report.violated(
                    FRESH_AFTER_RESTART,
                    text!(
                        "{owner} reused a version number for {operation}",
                        owner = node,
                        operation = entry.operation(),
                    ),
                );
            }
            let written_at = Unhashed(cluster.now);
            participant.log.push(WriteRecord {
                generation: current_version.generation,
                entry,
                written_at,
            });
            participant.latest_entries.insert(entry.key, entry);
            self.writes_since_target += 1;
            *self.latest_write = LatestWrite::new(node, current_version.generation, &entry);
        }
        if has_reused_version {
            // A peer's replica may already be past the reused version and would then never receive
            // this write, so recheck the replicas.
            for peer in cluster.nodes().filter(|peer| *peer != node) {
                let replica =
                    cluster.volatile(peer).and_then(|participant| participant.replicas.get(&node));
                if let Some(replica) = replica {
                    self.check_against_owner(peer, node, replica, report);
                }
            }
        }
    }

    /// Checks the replicas that changed in this step.
    fn check_replicas(&mut self, node: NodeId, holder: &Scuttlebutt, report: &mut PropertyReport) {
        for (participant, replica) in &holder.replicas {
            let Some(snapshot) = self.participants.get_mut(node.index()) else { return };
            let previous = snapshot.replica_versions.insert(*participant, replica.version);
            if previous == Some(replica.version) {
                continue;
            }
            if previous.is_some_and(|previous| previous > replica.version) {
                report.violated(
                    NEVER_GOES_BACK,
                    text!(
                        "{holder}'s replica of {owner} regressed to an older version",
                        holder = node,
                        owner = *participant,
                    ),
                );
            }
            if *participant != node {
                self.check_against_owner(node, *participant, replica, report);
            }
        }
    }

    /// Checks a replica against the writes that its owner made in the replica's generation.
    fn check_against_owner(
        &self,
        holder: NodeId,
        owner_id: NodeId,
        replica: &Replica,
        report: &mut PropertyReport,
    ) {
        let Some(owner) = self.participants.get(owner_id.index()) else { return };
        let version = replica.version;
        let is_written = |entry: &Entry| {
            let is_match = |write: &WriteRecord| {
                write.generation == version.generation && write.entry == *entry
            };
            let is_current = owner.own_version.generation == version.generation
                && owner.latest_entries.get(&entry.key) == Some(entry);
            is_current || owner.log.iter().rev().any(is_match)
        };
        if version.generation > owner.own_version.generation || !replica.entries().all(is_written) {
            report.violated(
                ONLY_OWNER_WRITES,
                text!(
                    "{holder}'s replica of {owner} contains state that {owner} never wrote",
                    owner = owner_id
                ),
            );
        }
        if version.generation != owner.own_version.generation {
            return;
        }
        for entry in owner.latest_entries.values().filter(|entry| entry.version <= version.max) {
            let local_entry = replica.entry(entry.key);
            let arguments =
                [holder.into(), owner_id.into(), version.max.into(), entry.operation().into()];
            if entry.value.is_some() && local_entry != Some(entry) {
                report.violated(
                    NOTHING_MISSING,
                    phrase!(
                        "{holder}'s replica of {owner} is at version {version} but is missing \
                         {operation}",
                        holder,
                        owner,
                        version,
                        operation
                    )
                    .with(arguments),
                );
            } else if entry.value.is_none()
                && local_entry.is_some_and(|local_entry| local_entry.value.is_some())
            {
                report.violated(
                    NO_RESURRECTION,
                    phrase!(
                        "{holder}'s replica of {owner} is at version {version} but still has the \
                         value removed by {operation}",
                        holder,
                        owner,
                        version,
                        operation
                    )
                    .with(arguments),
                );
            }
        }
    }
}

// ---- Liveness

/// Returns true if a node is up and has not left.
pub(crate) fn is_active(node: NodeId, cluster: &View<'_>) -> bool {
    cluster.status(node) == Status::Up
        && cluster.volatile(node).is_some_and(|participant| !participant.has_left())
}

impl Monitor {
    /// Tracks convergence. Clients may write forever, so the monitor takes a snapshot of the
    /// current versions, waits until every participant reaches them, and then takes a new snapshot.
    ///
    /// While membership is unchanged, only the node that just handled an event is rechecked. This
    /// keeps the check cheap in large clusters.
    fn track_convergence(&mut self, node: NodeId, cluster: &View<'_>, report: &mut PropertyReport) {
        let active_nodes = || cluster.nodes().filter(|node| is_active(*node, cluster));
        let same_members =
            active_nodes().eq(self.active_participants.iter().map(|(holder, _)| *holder));
        if self.is_pending && same_members {
            let is_missing = self.is_behind_target(node, cluster);
            if let Some(holder) =
                self.active_participants.iter_mut().find(|(holder, _)| *holder == node)
            {
                holder.1 = is_missing;
            }
        } else {
            if !self.is_pending && !self.choose_target(same_members, node, cluster, report) {
                return;
            }
            let active_participants =
                active_nodes().map(|node| (node, self.is_behind_target(node, cluster)));
            self.active_participants = Unhashed(active_participants.collect());
        }
        let was_pending = self.is_pending;
        self.is_pending = self.active_participants.iter().any(|(_, is_missing)| *is_missing);
        if was_pending != self.is_pending {
            report.reached_or_pending(CONVERGENCE, was_pending);
        }
    }

    /// True if heavy traffic fills a message whose sender has a part of the target that the
    /// receiver lacks. Writes that pile up only because nodes exchange nothing are no excuse.
    fn is_crowded_out(
        &self,
        from: NodeId,
        to: NodeId,
        message: &Message,
        cluster: &View<'_>,
    ) -> bool {
        let has = |node, (owner, generation, version): &(NodeId, u32, Version)| {
            let replica = cluster.volatile(node).and_then(|it| it.replicas.get(owner));
            replica.is_some_and(|it| it.version.covers(*generation, *version))
        };
        let entries = message.deltas().iter().map(|delta| delta.entries.len());
        self.writes_since_target > MAX_TRACKED_ENTRIES * cluster.len()
            && entries.sum::<usize>() >= Settings::of(cluster.parameters_of(from)).max_entries
            && self.target.iter().any(|part| has(from, part) && !has(to, part))
    }

    /// Sets the target to the current versions. Returns true if the target changed or if a
    /// participant may still be behind it.
    fn choose_target(
        &mut self,
        same_members: bool,
        node: NodeId,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) -> bool {
        let owners = || {
            let participants = cluster.nodes().zip(self.participants.iter());
            participants.filter(|(node, _)| is_active(*node, cluster))
        };
        if owners().any(|(_, owner)| owner.latest_entries.len() > MAX_TRACKED_ENTRIES) {
            report.not_checked(
                CONVERGENCE,
                text!(
                    "a participant has more than {count} keys, so the time limit does not apply",
                    count = MAX_TRACKED_ENTRIES
                ),
            );
            self.target.clear();
            return false;
        }
        let target = || {
            owners()
                .map(|(node, owner)| (node, owner.own_version.generation, owner.own_version.max))
        };
        let is_unchanged = target().eq(self.target.iter().copied());
        if is_unchanged && same_members && !self.is_behind_target(node, cluster) {
            return false;
        }
        (self.target, self.writes_since_target) = (target().collect(), 0);
        true
    }

    /// Returns true if `holder` is active and has not reached the target. Writes by inactive
    /// participants are ignored because they may have been lost.
    fn is_behind_target(&self, holder: NodeId, cluster: &View<'_>) -> bool {
        let Some(state) = cluster.volatile(holder) else { return false };
        let is_missing = |(owner, generation, version): &(NodeId, u32, Version)| {
            let replica = state.replicas.get(owner);
            let is_covered =
                replica.is_some_and(|replica| replica.version.covers(*generation, *version));
            // If the owner has reused a generation, a replica can hold writes that the owner lost.
            let own =
                self.participants.get(owner.index()).map(|participant| participant.own_version);
            let is_ahead = replica.zip(own).is_some_and(|(replica, own)| {
                !own.covers(replica.version.generation, replica.version.max)
            });
            (!is_covered || is_ahead) && is_active(*owner, cluster)
        };
        is_active(holder, cluster) && self.target.iter().any(is_missing)
    }
}

impl Settings {
    /// Returns true if at least one seed is active.
    pub(crate) fn has_seed(&self, cluster: &View<'_>) -> bool {
        self.seeds(cluster.len()).any(|seed| is_active(seed, cluster))
    }
}

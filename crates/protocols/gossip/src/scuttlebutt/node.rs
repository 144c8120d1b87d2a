//! The Scuttlebutt state machine: gossip rounds, client writes and membership.

use quorate_core::status::ProtocolStatus;
use quorate_core::{
    AdminCommand, AnyObservation, Cluster, Command, Cx, Holding, HoldingVisitor, Meta,
    ModelRequest, NodeId, Operation, Parameters, Phrase, Property, Protocol, Ratio, RequestId,
    SharedVec, SortedMap, StableHash, Tick, Unhashed, phrase,
};

use super::checks::monitor::{self, Monitor};
use super::checks::properties;
use super::delta::{DeltaLimits, reconcile};
use super::presentation::rules;
use super::rate::{self, ONE_WRITE, Rate};
use super::settings::Settings;
use super::{Delta, DeltaAction, Digest, Disk, ExchangeId, Message, Replica, bugs, meta};
use crate::cycle::{FirstRound, Timing, next_round_delay};
use crate::update::value_written;

/// The volatile state of a participant. Only the generation survives a crash.
#[derive(Clone, StableHash, Debug)]
pub struct Scuttlebutt {
    /// This node's ID.
    pub me: NodeId,
    /// A replica of each known participant's state, including this node's own state.
    pub replicas: SortedMap<NodeId, Replica>,
    /// The client requests accepted in this generation.
    accepted: SharedVec<RequestId>,
    /// Writes delayed by flow control.
    pub queued_writes: Vec<Operation>,
    /// The maximum write rate, in thousandths of a write per round.
    pub rate: u32,
    /// The remaining write budget, in thousandths of a write.
    write_budget: u32,
    /// The write quota transferred to and from peers.
    pub rate_transfers: RateTransfers,
    /// The number of exchanges initiated.
    exchange_count: u32,
    /// The sequence number and peer of each unanswered exchange in the current round.
    pub open_exchanges: Vec<(u32, NodeId)>,
    /// The sender of the latest message, for the picture of who told whom.
    pub last_sender: Unhashed<Option<NodeId>>,
}

/// The total write quota that a participant has sent and received in its current generation.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug, Default)]
pub struct RateTransfers {
    /// The quota transferred to peers.
    pub given: u64,
    /// The quota received from peers.
    pub received: u64,
}

quorate_core::timers! {
    /// The timers of a participant.
    pub enum Timer {
        /// Starts the next gossip round.
        Round = "round" phrase!("next round");
    }
}

impl Protocol for Scuttlebutt {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Monitor = Monitor;

    const META: &'static Meta = &meta::META;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const REQUIRED_NODES: &'static Phrase<0> = phrase!("a seed and all running nodes");
    const SUCCESS_DESCRIPTION: &'static Phrase<0> = phrase!("a write reaches every participant");

    /// Starts a new generation with an empty state.
    fn boot(cx: &mut Cx<'_, Self>) -> Self {
        // Versions start over, so without a new generation, peers would ignore new writes as old.
        let mut generation = cx.durable().generation.saturating_add(1);
        if cx.bug(bugs::REUSES_GENERATION) {
            generation = cx.durable().generation.max(1);
        }
        *cx.durable_mut() = Disk { generation };
        let rule = if generation > 1 { &rules::RETURNS } else { &rules::BEGINS };
        cx.rule(rule, [cx.me.into(), generation.into()]);
        let settings = Settings::of(cx);
        let rate = settings.initial_rate * (ONE_WRITE / 10);
        let mut replicas = SortedMap::new();
        replicas.insert(cx.me, Replica::new(generation, cx.clock));
        cx.set_timer(
            Timer::Round,
            next_round_delay(cx.clock, settings.period, Timing::Asynchronous, FirstRound::Yes),
        );
        Self {
            me: cx.me,
            replicas,
            accepted: SharedVec::new(),
            queued_writes: Vec::new(),
            rate,
            write_budget: rate.max(ONE_WRITE),
            rate_transfers: RateTransfers::default(),
            exchange_count: 0,
            last_sender: Unhashed(None),
            open_exchanges: Vec::new(),
        }
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Cx<'_, Self>) {
        if self.has_left() {
            return;
        }
        *self.last_sender = Some(from);
        match message {
            Message::Syn { exchange, rate, digests } => {
                self.merge_digests(digests, cx);
                let transferred_rate =
                    rate.map_or(0, |peer_rate| self.transfer_rate(from, peer_rate, cx));
                let deltas = self.deltas_for(from, digests, cx);
                let digests = self.digests();
                cx.send(
                    from,
                    Message::SynAck { exchange: *exchange, transferred_rate, digests, deltas },
                );
            }
            Message::SynAck { exchange, transferred_rate, digests, deltas } => {
                self.merge_digests(digests, cx);
                self.apply_deltas(from, deltas, cx);
                self.accept_rate_transfer(*exchange, from, *transferred_rate, cx);
                let deltas = self.deltas_for(from, digests, cx);
                if !deltas.is_empty() {
                    cx.send(from, Message::Ack { deltas });
                }
            }
            Message::Ack { deltas } => self.apply_deltas(from, deltas, cx),
            Message::Leave { digest } => self.merge_digests(&[*digest], cx),
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Cx<'_, Self>) {
        self.begin_round(cx);
    }

    /// Queues a client write. A participant writes only to its own keys.
    fn on_request(&mut self, command: &Command, cx: &mut Cx<'_, Self>) {
        let operation = command.operation;
        if self.has_left() || matches!(operation, Operation::Get { .. }) {
            cx.decline();
            return;
        }
        // Requests can arrive out of order, so the highest sequence number would not be enough.
        if self.accepted.iter().rev().any(|id| *id == command.id) {
            return;
        }
        self.accepted.push(command.id);
        self.queued_writes.push(operation);
        self.apply_queued_writes(cx);
        if !self.queued_writes.is_empty() {
            cx.rule(&rules::DELAYS, [cx.me.into(), self.queued_writes.len().into()]);
        }
    }

    fn status(
        monitor: &Self::Monitor,
        cluster: &Cluster<'_, Self>,
        nodes: &[NodeId],
    ) -> Option<ProtocolStatus> {
        Some(ProtocolStatus::Dissemination(super::status::status(monitor, cluster, nodes)))
    }

    fn visit_holdings(
        _: &Self::Monitor,
        cluster: &Cluster<'_, Self>,
        node: NodeId,
        visit: &mut HoldingVisitor<'_>,
    ) {
        let Some(participant) = cluster.volatile(node) else { return };
        for entry in participant.replicas.values().flat_map(Replica::entries) {
            visit(entry.operation(), Holding::Committed);
        }
    }

    /// Handles the `leave` and `join` admin commands.
    fn on_admin_command(&mut self, command: AdminCommand, cx: &mut Cx<'_, Self>) {
        match usize::from(command.kind) {
            meta::admin_command::LEAVE if !self.has_left() => self.leave(cx),
            meta::admin_command::JOIN if self.has_left() => *self = Self::boot(cx),
            _ => {}
        }
    }

    /// Convergence requires that all active participants are connected and that at least one of
    /// them is a seed.
    fn can_progress(cluster: &Cluster<'_, Self>, connected: &[NodeId]) -> bool {
        let is_active = |node: &NodeId| monitor::is_active(*node, cluster);
        let active_count = cluster.nodes().filter(is_active).count();
        let connected_count = connected.iter().filter(|node| is_active(node)).count();
        let settings = Settings::of(cluster.parameters);
        connected_count == active_count && settings.has_seed(cluster)
    }

    /// Tombstones are purged, and silent peers are considered dead, as time passes.
    fn needs_clock(property: usize, _: &Cluster<'_, Self>) -> bool {
        matches!(
            property,
            properties::NO_RESURRECTION
                | properties::NEVER_GOES_BACK
                | properties::ONLY_OWNER_WRITES
                | properties::CONVERGENCE
        )
    }

    /// Checks two timing assumptions: a round lasts at least three message delays, and the
    /// tombstone grace period is long enough for a write to reach all participants.
    fn is_timely(parameters: &Parameters, nodes: usize, delay: Tick, disk: Tick) -> bool {
        let settings = Settings::of(parameters);
        delay.saturating_add(disk).saturating_mul(3) <= settings.period
            && settings.grace_period >= settings.convergence_deadline(nodes)
    }

    fn is_success(_: AnyObservation<'_>, cluster: &Cluster<'_, Self>) -> bool {
        let has_write = |node, owner| {
            let replica =
                cluster.volatile(node).and_then(|participant| participant.replicas.get(&owner));
            replica.is_some_and(|replica| replica.version.max > 0)
        };
        cluster.nodes().any(|owner| cluster.nodes().all(|node| has_write(node, owner)))
    }

    fn model_requests(_: usize) -> Vec<ModelRequest> {
        vec![ModelRequest::Write, ModelRequest::Delete]
    }
}

// ---- Membership

impl Scuttlebutt {
    /// Returns this participant's own state.
    #[must_use]
    pub fn own_replica(&self) -> &Replica {
        self.replicas.get(&self.me).expect("a participant should always have its own replica")
    }

    fn own_replica_mut(&mut self) -> &mut Replica {
        self.replicas.get_mut(&self.me).expect("a participant should always have its own replica")
    }

    /// Returns true if this participant has left the cluster.
    #[must_use]
    pub fn has_left(&self) -> bool {
        self.own_replica().heartbeat_state.has_left
    }

    /// Announces the departure to all known peers and stops gossiping. Peers that miss the
    /// announcement learn of it from digests.
    fn leave(&mut self, cx: &mut Cx<'_, Self>) {
        cx.rule(&rules::LEAVES, [cx.me.into()]);
        let own_replica = self.own_replica_mut();
        own_replica.heartbeat_state.has_left = true;
        let digest = Digest {
            participant: cx.me,
            version: own_replica.version,
            heartbeat_state: own_replica.heartbeat_state,
        };
        for (participant, replica) in &self.replicas {
            if *participant != cx.me && !replica.heartbeat_state.has_left {
                cx.send(*participant, Message::Leave { digest });
            }
        }
        self.queued_writes.clear();
        self.open_exchanges.clear();
    }
}

// ---- Writes

impl Scuttlebutt {
    /// Applies as many queued writes as the rate limit allows.
    fn apply_queued_writes(&mut self, cx: &mut Cx<'_, Self>) {
        let flow_control = Settings::of(cx).flow_control;
        while !self.queued_writes.is_empty() && (!flow_control || self.write_budget >= ONE_WRITE) {
            let operation = self.queued_writes.remove(0);
            let own_replica = self.own_replica_mut();
            let key = operation.key();
            let current = own_replica.entry(key).and_then(|entry| entry.value);
            // Deleting an absent key is a no-op.
            let new_value = value_written(operation, current)
                .filter(|value| value.is_some() || current.is_some());
            let Some(value) = new_value else { continue };
            let entry = own_replica.write(key, value, cx.clock);
            self.write_budget = self.write_budget.saturating_sub(ONE_WRITE);
            let arguments = [cx.me.into(), entry.operation().into(), entry.version.into()];
            cx.rule(&rules::WRITES, arguments);
        }
    }
}

// ---- Rounds

impl Scuttlebutt {
    /// Increments the heartbeat, purges expired tombstones and starts exchanges with a few peers.
    pub(super) fn begin_round(&mut self, cx: &mut Cx<'_, Self>) {
        if self.has_left() {
            return;
        }
        let settings = Settings::of(cx);
        cx.set_timer(
            Timer::Round,
            next_round_delay(cx.clock, settings.period, Timing::Asynchronous, FirstRound::No),
        );
        let own_replica = self.own_replica_mut();
        own_replica.heartbeat_state.heartbeat =
            own_replica.heartbeat_state.heartbeat.saturating_add(1);
        own_replica.last_heartbeat_at = cx.clock;
        self.purge_tombstones(settings, cx);
        // Cap the write budget so that an idle participant cannot accumulate a large burst
        // allowance.
        self.write_budget =
            self.write_budget.saturating_add(self.rate).min(self.rate.max(ONE_WRITE));
        self.apply_queued_writes(cx);
        if cx.bug(bugs::EVICTS_UNRESPONSIVE_PEERS) {
            self.evict_unresponsive(settings, cx);
        }
        self.open_exchanges.clear();
        for partner in self.partners(settings, cx) {
            self.exchange_count = self.exchange_count.wrapping_add(1);
            self.open_exchanges.push((self.exchange_count, partner));
            let exchange =
                ExchangeId { generation: self.generation(), number: self.exchange_count };
            let rate = settings.flow_control.then(|| self.rates());
            cx.send(partner, Message::Syn { exchange, rate, digests: self.digests() });
        }
    }

    fn purge_tombstones(&mut self, settings: Settings, cx: &mut Cx<'_, Self>) {
        for (participant, replica) in self.replicas.iter_mut() {
            let last_gc = replica.version.last_gc;
            for entry in replica.purge_tombstones(settings.grace_period, cx.clock) {
                let deletion = entry.operation().into();
                cx.rule(&rules::COLLECTS, [cx.me.into(), deletion, participant.into()]);
            }
            if cx.bug(bugs::DROPS_GC_VERSION) {
                replica.version.last_gc = last_gc;
            }
        }
    }

    /// Implements the injectable bug `EVICTS_UNRESPONSIVE_PEERS`: marks unresponsive participants
    /// as having left, although they never announced a departure.
    fn evict_unresponsive(&mut self, settings: Settings, cx: &Cx<'_, Self>) {
        for (participant, replica) in self.replicas.iter_mut() {
            if *participant != cx.me && is_dead(replica, settings, cx.clock) {
                let generation = replica.version.generation.saturating_add(1);
                *replica = Replica::new(generation, cx.clock);
                replica.heartbeat_state.has_left = true;
            }
        }
    }

    /// Selects this round's peers: `fanout` live peers, and occasionally a dead peer and a seed.
    /// Contacting a dead peer detects its recovery, and contacting a seed lets disconnected groups
    /// merge.
    fn partners(&self, settings: Settings, cx: &mut Cx<'_, Self>) -> Vec<NodeId> {
        let (mut live, dead) = self.live_and_dead_peers(settings, cx.clock);
        let live_count = live.len();

        let mut partners = Vec::new();
        while partners.len() < settings.fanout && !live.is_empty() {
            partners.push(live.swap_remove(cx.choose(live.len() as u32) as usize));
        }
        if cx.bug(bugs::SKIPS_DEAD_PEERS) && live_count > 0 {
            return partners;
        }
        let last_live = partners.last().copied();

        // The more peers are dead, the likelier it is that one of them is contacted.
        let dead_partner = if with_probability(dead.len(), live_count + 1, cx) {
            dead.get(cx.choose(dead.len() as u32) as usize).copied()
        } else {
            None
        };
        partners.extend(dead_partner);

        // Only one live peer can replace the contact with a seed. If all of them counted, a large
        // fanout would always include the group's own seed, and never look for the others.
        let seeds: Vec<NodeId> = settings.seeds(cx.nodes).filter(|seed| *seed != self.me).collect();
        let has_seed = [last_live, dead_partner].iter().flatten().any(|peer| seeds.contains(peer));
        if seeds.is_empty() || (has_seed && live_count >= seeds.len()) {
            return partners;
        }

        // A participant without live peers always contacts a seed.
        if live_count == 0 || with_probability(seeds.len(), live_count + dead.len(), cx) {
            let seed = seeds.get(cx.choose(seeds.len() as u32) as usize);
            partners.extend(seed.filter(|seed| !partners.contains(seed)));
        }
        partners
    }

    /// Divides the peers that have not left into live and dead ones.
    fn live_and_dead_peers(&self, settings: Settings, clock: Tick) -> (Vec<NodeId>, Vec<NodeId>) {
        let mut live = Vec::new();
        let mut dead = Vec::new();
        for (peer, replica) in &self.replicas {
            if *peer == self.me || replica.heartbeat_state.has_left {
                continue;
            }
            if is_dead(replica, settings, clock) {
                dead.push(*peer);
            } else {
                live.push(*peer);
            }
        }
        (live, dead)
    }

    /// Returns the current generation.
    #[must_use]
    pub fn generation(&self) -> u32 {
        self.own_replica().version.generation
    }

    /// Returns a digest for each known participant.
    fn digests(&self) -> Vec<Digest> {
        let digest = |(participant, replica): &(NodeId, Replica)| Digest {
            participant: *participant,
            version: replica.version,
            heartbeat_state: replica.heartbeat_state,
        };
        self.replicas.iter().map(digest).collect()
    }

    /// Returns the maximum rate, and the rate needed to drain the write queue in the next round.
    #[must_use]
    pub fn rates(&self) -> Rate {
        let queued_writes = u32::try_from(self.queued_writes.len()).unwrap_or(u32::MAX);
        Rate { max: self.rate, desired: queued_writes.saturating_mul(ONE_WRITE) }
    }
}

/// Returns true if the participant's heartbeat has timed out.
pub(super) const fn is_dead(replica: &Replica, settings: Settings, clock: Tick) -> bool {
    clock.saturating_sub(replica.last_heartbeat_at) > settings.fail_timeout
}

/// Returns true with probability `numerator / denominator`.
fn with_probability(numerator: usize, denominator: usize, cx: &mut Cx<'_, Scuttlebutt>) -> bool {
    numerator > 0
        && (numerator >= denominator || (cx.choose(denominator as u32) as usize) < numerator)
}

// ---- Exchanges

impl Scuttlebutt {
    /// Updates membership, generations and heartbeats from a peer's digests.
    fn merge_digests(&mut self, digests: &[Digest], cx: &mut Cx<'_, Self>) {
        let me = self.me;
        for digest in digests.iter().filter(|digest| digest.participant != me) {
            let Digest { participant, version, heartbeat_state } = *digest;
            let replica = self.replica_for(participant, version.generation, cx);
            if replica.version.generation != version.generation {
                continue;
            }
            replica.max_advertised = replica.max_advertised.max(version.max);
            if heartbeat_state > replica.heartbeat_state {
                let is_leaving = heartbeat_state.has_left && !replica.heartbeat_state.has_left;
                (replica.heartbeat_state, replica.last_heartbeat_at) = (heartbeat_state, cx.clock);
                if is_leaving {
                    cx.rule(&rules::HEARS_OF_LEAVE, [cx.me.into(), participant.into()]);
                }
            }
        }
    }

    /// Returns the replica of a participant. Creates the replica if the participant is new, and
    /// resets it if `generation` is higher than the replica's generation.
    fn replica_for(
        &mut self,
        participant: NodeId,
        generation: u32,
        cx: &mut Cx<'_, Self>,
    ) -> &mut Replica {
        let clock = cx.clock;
        let arguments = [cx.me.into(), participant.into(), generation.into()];
        let is_new = !self.replicas.contains_key(&participant);
        let replica =
            self.replicas.get_or_insert_with(participant, || Replica::new(generation, clock));
        if is_new {
            cx.rule(&rules::MEETS, arguments);
        } else if replica.version.generation < generation {
            *replica = Replica::new(generation, clock);
            cx.rule(&rules::REPLACES, arguments);
        }
        replica
    }

    /// Computes the deltas for a peer, and adapts the write rate based on whether they fit in one
    /// message.
    fn deltas_for(
        &mut self,
        partner: NodeId,
        digests: &[Digest],
        cx: &mut Cx<'_, Self>,
    ) -> Vec<Delta> {
        let settings = Settings::of(cx);
        let participant_count = self.replicas.len() as u32;
        // Send the oldest entries first, because a peer never requests a version below its highest.
        let mut limits = DeltaLimits {
            max_entries: settings.max_entries,
            order: settings.send_order,
            start_offset: cx.choose(participant_count) as usize,
            newest_first: false,
        };
        if cx.bug(bugs::NEWEST_FIRST) {
            limits.newest_first = true;
        }
        let (deltas, omitted) = reconcile(&self.replicas, digests, limits);
        let sent: usize = deltas.iter().map(|delta| delta.entries.len()).sum();
        if omitted > 0 {
            let arguments = [cx.me.into(), partner.into(), sent.into(), omitted.into()];
            cx.rule(&rules::LEAVES_OUT, arguments);
        } else if sent > 0 {
            cx.rule(&rules::FINDS, [cx.me.into(), partner.into(), sent.into()]);
        }
        if settings.flow_control {
            self.rate = rate::adapt(self.rate, omitted == 0);
        }
        deltas
    }

    /// Applies the deltas received from a peer.
    fn apply_deltas(&mut self, from: NodeId, deltas: &[Delta], cx: &mut Cx<'_, Self>) {
        let me = self.me;
        for delta in deltas.iter().filter(|delta| delta.participant != me) {
            let replica = self.replica_for(delta.participant, delta.version.generation, cx);
            let mut action = replica.classify(delta);
            if cx.bug(bugs::ACCEPTS_GAPS) && action == DeltaAction::Reject {
                action = DeltaAction::Apply;
            }
            if cx.bug(bugs::STALE_DELTA_RESETS_REPLICA)
                && delta.from == 0
                && delta.version.generation >= replica.version.generation
            {
                action = DeltaAction::Replace;
            }
            replica.apply(delta, action, cx.clock);
            let me = cx.me.into();
            let owner = delta.participant.into();
            match action {
                DeltaAction::Apply => {
                    cx.rule(&rules::LEARNS, [me, owner, delta.to.into(), from.into()]);
                }
                DeltaAction::Replace => cx.rule(&rules::STARTS_OVER, [me, owner, from.into()]),
                DeltaAction::Reject => {
                    cx.rule(&rules::REFUSES, [me, owner, delta.from.into(), from.into()]);
                }
                DeltaAction::Ignore => {}
            }
        }
    }

    /// Transfers part of this participant's write quota to a peer with higher demand, and returns
    /// the amount transferred.
    fn transfer_rate(&mut self, to: NodeId, peer_rate: Rate, cx: &mut Cx<'_, Self>) -> u32 {
        let transferred_rate = self.rates().transfer_to(peer_rate);
        if peer_rate.desired > peer_rate.max && transferred_rate > 0 {
            let fraction = Ratio::new(transferred_rate.into(), self.rate.into());
            cx.rule(&rules::GIVES_RATE, [cx.me.into(), fraction.into(), to.into()]);
        }
        self.rate -= transferred_rate;
        self.rate_transfers.given += u64::from(transferred_rate);
        transferred_rate
    }

    /// Applies a write-quota transfer at most once, or a duplicated message would create quota.
    fn accept_rate_transfer(
        &mut self,
        exchange: ExchangeId,
        from: NodeId,
        transferred_rate: u32,
        cx: &Cx<'_, Self>,
    ) {
        let is_current_generation = exchange.generation == self.generation();
        let open_exchange = self.open_exchanges.iter().position(|open_exchange| {
            *open_exchange == (exchange.number, from) && is_current_generation
        });
        if cx.bug(bugs::DUPLICATES_TRANSFER) && open_exchange.is_none() {
            self.rate = self.rate.saturating_add(transferred_rate);
            self.rate_transfers.received += u64::from(transferred_rate);
        }
        let Some(open_exchange) = open_exchange else { return };
        self.open_exchanges.remove(open_exchange);
        self.rate = self.rate.saturating_add(transferred_rate);
        self.rate_transfers.received += u64::from(transferred_rate);
    }
}

//! The rumor mongering state machine.

use quorate_core::status::ProtocolStatus;
use quorate_core::{
    AnyObservation, Cluster, Command, Cx, Epidemic, Holding, HoldingVisitor, Meta, NodeId,
    Operation, OperationResult, Outcome, Phrase, Property, Protocol, RequestId, StableHash, phrase,
};

use super::checks::properties::{self, Monitor};
use super::presentation::rules;
use super::settings::{FeedbackMode, Settings, StopRule};
use super::state::{Disk, StoredRumor};
use super::{Message, Update, bugs, meta};
use crate::cycle::{FirstRound, Timing, next_round_delay, random_peer};

/// The volatile state of a site: its hot rumors and its connections in the current cycle.
#[derive(Clone, PartialEq, Eq, StableHash, Debug, Default)]
pub struct RumorMongering {
    /// The rumors that the site is spreading, in arrival order.
    pub hot_rumors: Vec<HotRumor>,
    /// The number of cycles that the site has run since it started.
    pub cycle_count: u32,
    /// True while the cycle timer is running.
    pub is_cycle_scheduled: bool,
    /// The number of updates sent since the site started.
    pub sent: u32,
    /// The state of this cycle's outgoing contact.
    pub contact: Contact,
    /// The number of retries after rejected connections in this cycle.
    pub retries: u32,
    /// The peers whose connections were accepted in `connections_cycle`. Empty if there is no
    /// connection limit.
    pub connections: Vec<NodeId>,
    /// The cycle to which `connections` applies.
    pub connections_cycle: u64,
}

/// A rumor that the site is spreading.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub struct HotRumor {
    /// The update.
    pub update: Update,
    /// The number of consecutive unnecessary contacts. A contact is unnecessary if the peer already
    /// has the rumor. The site stops spreading the rumor when this count reaches `k`.
    pub counter: u32,
    /// True if the rumor arrived in the current cycle.
    pub fresh: bool,
    /// The feedback received in the current cycle.
    pub feedback: CycleFeedback,
}

/// The combined feedback for a rumor within one cycle.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug, Default)]
pub enum CycleFeedback {
    /// No feedback has arrived.
    #[default]
    Pending,
    /// Every recipient already had the rumor. In blind mode, the site assumes this after every
    /// contact.
    Unnecessary,
    /// The rumor was new to at least one recipient.
    Needed,
}

/// The state of a site's outgoing contact in one cycle.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug, Default)]
pub enum Contact {
    /// No contact has been attempted.
    #[default]
    None,
    /// A connection request to this peer is pending.
    Connecting(NodeId),
    /// The site has gossiped with this peer.
    Contacted(NodeId),
    /// The connection was rejected and no retries remain in this cycle.
    Rejected,
}

quorate_core::timers! {
    /// The timers of a site.
    pub enum Timer {
        /// Starts the next cycle.
        Cycle = "cycle" phrase!("next cycle");
    }
}

impl Protocol for RumorMongering {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Monitor = Monitor;

    const META: &'static Meta = &meta::META;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const SUCCESS_DESCRIPTION: &'static Phrase<0> = phrase!("a rumor reaches every node");
    const EPIDEMIC: Option<&'static Epidemic> = Some(&meta::EPIDEMIC);

    /// Starts with no hot rumors. In push mode, the site sets no timer until it receives a rumor.
    fn boot(cx: &mut Cx<'_, Self>) -> Self {
        let mut site = Self::default();
        site.start_pulling(cx);
        site
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Cx<'_, Self>) {
        self.start_pulling(cx);
        match message {
            Message::Rumor(update) => self.on_rumor(from, *update, cx),
            Message::Feedback { id, needed, counter } => {
                self.on_feedback(from, *id, *needed, *counter, cx);
            }
            Message::Pull => {
                if self.has_rumors_to_send(Settings::of(cx)) {
                    cx.rule(&rules::ANSWERS_PULL, [cx.me.into(), from.into()]);
                }
                self.send_hot_rumors(from, Settings::of(cx), cx);
            }
            Message::Connect => self.on_connect(from, cx),
            Message::Accept => {
                // Ignore replies to abandoned connection requests.
                if self.contact == Contact::Connecting(from) {
                    self.gossip_with(from, Settings::of(cx), cx);
                }
            }
            Message::Busy => {
                if self.contact == Contact::Connecting(from) {
                    self.retry_with_another_peer(from, cx);
                }
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Self>) {
        match timer {
            Timer::Cycle => self.begin_cycle(cx),
        }
    }

    fn on_request(&mut self, command: &Command, cx: &mut Cx<'_, Self>) {
        self.start_pulling(cx);
        match command.operation {
            Operation::Set { key, value } => {
                let update = Update { id: command.id, key, value, timestamp: cx.clock };
                if cx.durable().contains(update.id) {
                    return; // Duplicate request.
                }
                cx.rule(&rules::TAKES_UPDATE, [cx.me.into(), command.operation.into()]);
                self.accept_rumor(update, None, cx);
            }
            // Reads and read-modify-write operations require agreement on the current value, and
            // deletions require death certificates. This protocol provides neither.
            Operation::Add { .. }
            | Operation::Cas { .. }
            | Operation::Get { .. }
            | Operation::Delete { .. } => {
                cx.rule(&rules::NOT_A_RUMOR, [cx.me.into(), command.operation.into()]);
            }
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
        let Some(disk) = cluster.durable(node) else { return };
        // A site keeps, and may still spread, a rumor that a newer one has superseded.
        for stored in disk.rumors.iter() {
            visit(stored.update.operation(), Holding::Committed);
        }
    }

    fn is_success(_: AnyObservation<'_>, cluster: &Cluster<'_, Self>) -> bool {
        let is_fully_replicated = |stored: &StoredRumor| {
            let has_rumor =
                |site| cluster.durable(site).is_some_and(|disk| disk.contains(stored.update.id));
            cluster.nodes().all(has_rumor)
        };
        cluster
            .durable(NodeId::new(0))
            .is_some_and(|disk| disk.rumors.iter().any(is_fully_replicated))
    }
}

impl RumorMongering {
    /// Starts the cycles of an idle site that pulls. If its mode changed during the run, the site
    /// notices at its next input.
    fn start_pulling(&mut self, cx: &mut Cx<'_, Self>) {
        if !self.is_cycle_scheduled && Settings::of(cx).mode.pulls() {
            self.is_cycle_scheduled = true;
            schedule_cycle(FirstRound::Yes, Settings::of(cx), cx);
        }
    }

    /// Applies the previous cycle's feedback, then contacts one peer.
    fn begin_cycle(&mut self, cx: &mut Cx<'_, Self>) {
        let settings = Settings::of(cx);
        self.cycle_count = self.cycle_count.saturating_add(1);
        self.apply_feedback(settings, cx);
        self.contact = Contact::None;
        self.retries = 0;
        self.is_cycle_scheduled = settings.mode.pulls() || !self.hot_rumors.is_empty();
        if self.is_cycle_scheduled {
            self.contact_peer(settings, cx);
            schedule_cycle(FirstRound::No, settings, cx);
        }
        // If no cycle was scheduled, the site stays idle until it receives a new rumor.
    }

    /// Updates the counters and drops the rumors that the site should stop spreading.
    fn apply_feedback(&mut self, settings: Settings, cx: &mut Cx<'_, Self>) {
        self.hot_rumors.retain_mut(|rumor| {
            rumor.fresh = false;
            let is_hot = match std::mem::take(&mut rumor.feedback) {
                CycleFeedback::Pending => true,
                CycleFeedback::Needed => {
                    // The counter tracks consecutive unnecessary contacts, so a necessary one
                    // resets it (Demers et al. §1.4, Counter vs. Coin, and footnote 4).
                    rumor.counter = 0;
                    true
                }
                CycleFeedback::Unnecessary => stays_hot(rumor, settings, cx),
            };
            if !is_hot {
                cx.rule(&rules::LOSES_INTEREST, [cx.me.into(), rumor.update.operation().into()]);
                if cx.bug(bugs::CONFIRMS_DELIVERY)
                    && let Some(StoredRumor { from: None, .. }) = cx.durable().find(rumor.update.id)
                {
                    let result = OperationResult::Value(Some(rumor.update.value));
                    cx.reply(rumor.update.id, Outcome::Done(result));
                }
            }
            is_hot
        });
    }

    /// Picks a random peer. With a connection limit, requests a connection first.
    fn contact_peer(&mut self, settings: Settings, cx: &mut Cx<'_, Self>) {
        let Some(partner) = random_peer(cx) else { return };
        if settings.connection_limit == 0 {
            self.gossip_with(partner, settings, cx);
        } else {
            self.contact = Contact::Connecting(partner);
            cx.send(partner, Message::Connect);
        }
    }

    /// Pushes to `partner`, pulls from it, or both, depending on the mode.
    fn gossip_with(&mut self, partner: NodeId, settings: Settings, cx: &mut Cx<'_, Self>) {
        self.contact = Contact::Contacted(partner);
        if settings.mode.pushes() && self.has_rumors_to_send(settings) {
            cx.rule(&rules::PUSHES, [cx.me.into(), partner.into()]);
            self.send_hot_rumors(partner, settings, cx);
        }
        if settings.mode.pulls() {
            cx.rule(&rules::PULLS, [cx.me.into(), partner.into()]);
            cx.send(partner, Message::Pull);
        }
    }

    fn has_rumors_to_send(&self, settings: Settings) -> bool {
        self.hot_rumors.iter().any(|rumor| !is_held_back(rumor, settings))
    }

    /// Sends all hot rumors that are not held back.
    fn send_hot_rumors(&mut self, to: NodeId, settings: Settings, cx: &mut Cx<'_, Self>) {
        let sent_before = self.sent;
        for rumor in &mut self.hot_rumors {
            if is_held_back(rumor, settings) {
                continue;
            }
            cx.send(to, Message::Rumor(rumor.update));
            self.sent = self.sent.saturating_add(1);
            if settings.feedback_mode == FeedbackMode::Blind {
                // Without feedback, every contact is treated as unnecessary.
                rumor.feedback = rumor.feedback.max(CycleFeedback::Unnecessary);
            }
        }
        if cx.bug(bugs::COUNTS_CONTACTS) {
            self.sent = self.sent.min(sent_before.saturating_add(1));
        }
    }

    /// Handles a rumor from a peer.
    fn on_rumor(&mut self, from: NodeId, received: Update, cx: &mut Cx<'_, Self>) {
        let settings = Settings::of(cx);
        let mut update = received;
        if cx.bug(bugs::CHANGES_RUMOR_ID) {
            update = received.with_changed_id();
        }
        // Check the hot rumors first to avoid a disk lookup.
        let rumor = self.hot_rumors.iter().find(|rumor| rumor.update.id == update.id);
        let counter = rumor
            .filter(|_| settings.feedback_mode == FeedbackMode::Minimization)
            .map(|rumor| rumor.counter);
        let needed = match rumor {
            // The contact was necessary if the site was susceptible at the start of the cycle.
            Some(rumor) => settings.timing == Timing::Synchronous && rumor.fresh,
            None if cx.durable().contains(update.id) => false,
            None => {
                let arguments = [cx.me.into(), update.operation().into(), from.into()];
                cx.rule(&rules::LEARNS, arguments);
                self.accept_rumor(update, Some(from), cx);
                true
            }
        };
        if settings.feedback_mode != FeedbackMode::Blind {
            cx.send(from, Message::Feedback { id: received.id, needed, counter });
        }
    }

    /// Stores a new rumor and marks it hot.
    fn accept_rumor(&mut self, update: Update, from: Option<NodeId>, cx: &mut Cx<'_, Self>) {
        let settings = Settings::of(cx);
        let is_idle = self.hot_rumors.is_empty() && !settings.mode.pulls();
        store(StoredRumor { update, from }, cx);
        self.hot_rumors.push(HotRumor {
            update,
            counter: 0,
            fresh: true,
            feedback: CycleFeedback::Pending,
        });
        if is_idle {
            self.is_cycle_scheduled = true;
            schedule_cycle(FirstRound::Yes, settings, cx);
        }
    }

    /// Records feedback for a rumor. Late feedback is attributed to the cycle in which it arrives.
    fn on_feedback(
        &mut self,
        from: NodeId,
        id: RequestId,
        needed: bool,
        counter: Option<u32>,
        cx: &mut Cx<'_, Self>,
    ) {
        // Ignore feedback for rumors that are no longer hot.
        let Some(rumor) = self.hot_rumors.iter_mut().find(|rumor| rumor.update.id == id) else {
            return;
        };
        let operation = rumor.update.operation().into();
        if !needed && counter.is_some_and(|counter| counter < rumor.counter) {
            cx.rule(&rules::COUNTS_MORE, [cx.me.into(), from.into(), operation]);
            return;
        }
        let feedback = if needed { CycleFeedback::Needed } else { CycleFeedback::Unnecessary };
        rumor.feedback = rumor.feedback.max(feedback);
        let rule = if needed { &rules::WAS_NEEDED } else { &rules::WAS_KNOWN };
        cx.rule(rule, [from.into(), operation]);
    }

    /// Accepts a connection unless this cycle's limit has been reached.
    fn on_connect(&mut self, from: NodeId, cx: &mut Cx<'_, Self>) {
        let settings = Settings::of(cx);
        let cycle = cx.clock / settings.period;
        if self.connections_cycle != cycle {
            self.connections_cycle = cycle;
            self.connections.clear();
        }
        let is_connected = self.connections.contains(&from);
        if !is_connected
            && settings.connection_limit > 0
            && self.connections.len() >= settings.connection_limit as usize
        {
            cx.rule(&rules::TURNS_AWAY, [cx.me.into(), from.into()]);
            cx.send(from, Message::Busy);
            return;
        }
        if !is_connected {
            self.connections.push(from);
        }
        cx.send(from, Message::Accept);
    }

    /// Tries another peer after a rejection, up to `hunt_limit` times per cycle.
    fn retry_with_another_peer(&mut self, from: NodeId, cx: &mut Cx<'_, Self>) {
        let settings = Settings::of(cx);
        self.contact = Contact::Rejected;
        if self.retries < settings.hunt_limit {
            self.retries += 1;
            cx.rule(&rules::HUNTS, [cx.me.into(), from.into()]);
            self.contact_peer(settings, cx);
        }
    }
}

/// Returns whether a rumor stays hot after a cycle with only unnecessary contacts.
fn stays_hot(rumor: &mut HotRumor, settings: Settings, cx: &mut Cx<'_, RumorMongering>) -> bool {
    if settings.stop_rule == StopRule::Coin {
        // Stop with probability 1/k.
        return cx.choose(settings.k) != 0;
    }
    // Stop after k unnecessary contacts.
    if cx.bug(bugs::STUCK_COUNTER) {
        return rumor.counter < settings.k;
    }
    rumor.counter = rumor.counter.saturating_add(1);
    rumor.counter < settings.k
}

/// Persists a rumor. Otherwise, the site would lose the update when it stops spreading it.
fn store(rumor: StoredRumor, cx: &mut Cx<'_, RumorMongering>) {
    if cx.bug(bugs::FORWARDS_WITHOUT_STORING) && rumor.from.is_some() {
        return;
    }
    cx.durable_mut().insert(rumor);
}

/// Schedules the next cycle.
fn schedule_cycle(first: FirstRound, settings: Settings, cx: &mut Cx<'_, RumorMongering>) {
    let delay = next_round_delay(cx.clock, settings.period, settings.timing, first);
    cx.set_timer(Timer::Cycle, delay);
}

/// With synchronous cycles, a new rumor waits for the next cycle.
fn is_held_back(rumor: &HotRumor, settings: Settings) -> bool {
    settings.timing == Timing::Synchronous && rumor.fresh
}

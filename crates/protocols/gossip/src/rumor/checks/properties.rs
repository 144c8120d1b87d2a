//! The properties of rumor mongering and the monitor that checks them.
//!
//! The monitor works incrementally, so the cost of an observation does not depend on the cluster
//! size.

use quorate_core::{
    Arrival, Cluster, NodeId, Observation, Outcome, Propagation, PropertyReport, Ratio, RequestId,
    SharedVec, StableHash, Text, Transmission, Unhashed, text,
};

use crate::rumor::presentation::propagation::PropagationLog;
use crate::rumor::settings::{Settings, StopRule};
use crate::rumor::state::rumor_index::RumorIndex;
use crate::rumor::{CycleFeedback, Disk, HotRumor, Message, RumorMongering, StoredRumor, Update};

quorate_core::properties! {
    KNOWS_EXACT = always "KnowsExact" from "Demers et al. §1.4":
        "For each rumor, every node is susceptible, infective or removed. A node has stored the \
         rumor if and only if it is infective or removed.";
    TRAFFIC_EXACT = always "TrafficExact"
        from "Demers et al. §1.4, criteria for a good epidemic: traffic":
        "The number of updates that a node reports having sent equals the number it actually sent.";
    QUIESCENCE = always "Quiescence" from "Demers et al. §1.4, Counter vs. Coin":
        "Only infective nodes send updates. With the counter rule, a node stops spreading a rumor \
         after k consecutive cycles in which all of its contacts were unnecessary.";
    RESIDUE_FROZEN = always "ResidueFrozen"
        from "Demers et al. §1.4, criteria for a good epidemic: residue":
        "The residue (the fraction of nodes not reached) cannot change once no node is infective, \
         because a node receives a rumor only from a client or an infective node.";
    CONFIRMED_DELIVERY = always "ConfirmedDelivery" from "Demers et al. §1.4":
        "If a node confirms delivery to a client, every node must have stored the update.";
    SPREAD = sometimes "Spread" from "Demers et al. §1.4":
        "A rumor reaches every node.";
}

/// The property monitor, which keeps a record of each rumor and a snapshot of each site.
#[derive(Clone, Default, StableHash)]
pub struct Monitor {
    rumors: SharedVec<Rumor>,
    positions: Unhashed<RumorIndex>,
    sites: SharedVec<Site>,
    /// The propagation of the latest rumor.
    pub(crate) latest: Unhashed<PropagationLog>,
    /// The update that started the latest rumor.
    pub(crate) latest_update: Unhashed<Option<Update>>,
}

/// The global state of one rumor.
#[derive(Clone, StableHash)]
struct Rumor {
    id: RequestId,
    /// The number of sites that have the rumor.
    holder_count: u32,
    /// The number of sites that are spreading the rumor.
    infective_count: u32,
    /// The number of times the rumor has been sent.
    sent: u64,
    /// The rumor's propagation delays.
    delays: Unhashed<Delays>,
    /// The sites that have the rumor.
    holders: SiteSet,
    /// The sites to which the rumor has been sent.
    recipients: SiteSet,
}

/// The delays, in cycles, between the client's request and the rumor's arrival at other sites.
#[derive(Clone, Copy, Default)]
struct Delays {
    /// The cycle of the client's request.
    start_cycle: u64,
    /// The number of sites that received the rumor from a peer.
    arrivals: u64,
    /// The sum of the delays at those sites.
    sum: u64,
    /// The maximum delay so far.
    max: u64,
}

/// A snapshot of a site after its latest step.
#[derive(Clone, Default, StableHash)]
struct Site {
    /// The number of stored rumors that the monitor has already processed for this site.
    stored_count: u32,
    /// The site's cycle number. An increase means that the site has applied the previous cycle's
    /// feedback.
    cycle_count: u32,
    /// The number of updates sent since the site started, as observed by the monitor.
    sent: u32,
    /// The number of updates sent, as reported by the site itself.
    reported_sent: u32,
    /// The site's hot rumors.
    tracked_rumors: Vec<TrackedRumor>,
}

/// The monitor's state for one hot rumor at one site.
#[derive(Clone, Copy, StableHash)]
struct TrackedRumor {
    /// The rumor's index in [`Monitor::rumors`].
    rumor: u32,
    /// The rumor's ID, cached because a site may have thousands of hot rumors to check on every
    /// step.
    id: Unhashed<RequestId>,
    /// The number of consecutive cycles with only unnecessary contacts, as counted by the monitor.
    unnecessary_streak: u32,
    /// The feedback received in the current cycle.
    feedback: CycleFeedback,
}

type View<'a> = Cluster<'a, RumorMongering>;

impl quorate_core::PropertyMonitor<RumorMongering> for Monitor {
    fn observe(
        &mut self,
        observation: &Observation<'_, RumorMongering>,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) {
        match *observation {
            Observation::Stepped { node } => self.on_step(node, cluster, report),
            Observation::Sent { from, to, message: Message::Rumor(update) } => {
                self.sent(from, to, update.id, cluster, report);
            }
            Observation::Started { node } | Observation::Crashed { node } => {
                self.on_restart(node, cluster);
            }
            Observation::Replied { node, request, outcome: Outcome::Done(_), .. } => {
                // Without an injected bug, a site never replies to clients, so this property holds
                // trivially.
                let rumor = self.find(request).and_then(|index| self.rumors.get(index));
                let holder_count = rumor.map_or(0, |rumor| rumor.holder_count as usize);
                let missing = cluster.len().saturating_sub(holder_count);
                if missing > 0 {
                    report.violated(
                        CONFIRMED_DELIVERY,
                        text!(
                            "{site} confirmed delivery, but {count} node does not have the update"
                                | "{site} confirmed delivery, but {count} nodes do not have the \
                                   update",
                            count = missing,
                            site = node,
                        ),
                    );
                }
            }
            Observation::Sent { .. }
            | Observation::Durable { .. }
            | Observation::Delivered { .. }
            | Observation::Requested { .. }
            | Observation::Replied { .. } => {}
        }
    }

    /// Returns the metrics for the latest rumor.
    fn measure(&self, cluster: &View<'_>) -> Vec<Ratio> {
        let nodes = cluster.len() as u64;
        let Some(rumor) = self.rumors.last() else {
            let zero = Ratio::ZERO;
            return vec![Ratio::new(nodes, nodes), zero, zero, zero, zero];
        };
        vec![
            Ratio::new(nodes.saturating_sub(rumor.holder_count.into()), nodes),
            Ratio::new(rumor.infective_count.into(), nodes),
            Ratio::new(rumor.sent, nodes),
            Ratio::new(rumor.delays.sum, rumor.delays.arrivals.max(1)),
            Ratio::new(rumor.delays.max, 1),
        ]
    }

    fn propagation(&self) -> Option<&dyn Propagation> {
        Some(self)
    }
}

impl Monitor {
    /// Checks a site's new rumors, hot rumors and traffic counter after it has handled an event.
    fn on_step(&mut self, node: NodeId, cluster: &View<'_>, report: &mut PropertyReport) {
        let (Some(site), Some(disk)) = (cluster.volatile(node), cluster.durable(node)) else {
            return;
        };
        let Some(snapshot) = self.site_mut(node) else { return };
        let reported_sent = snapshot.reported_sent;
        let sent = snapshot.sent;
        snapshot.reported_sent = site.sent;
        let known = snapshot.stored_count as usize;
        let cycle_ended = snapshot.cycle_count != site.cycle_count;
        snapshot.cycle_count = site.cycle_count;
        snapshot.stored_count = disk.rumors.len() as u32;
        let is_idle = snapshot.tracked_rumors.is_empty() && site.hot_rumors.is_empty();
        if sent != reported_sent && is_flushed(node, cluster) {
            report.violated(TRAFFIC_EXACT, traffic_violation(node, reported_sent, sent));
        }
        // In one step, a site sends each hot rumor at most once, and those rumors stay hot. It
        // therefore cannot send more updates than it has hot rumors.
        if site.sent.saturating_sub(reported_sent) as usize > site.hot_rumors.len() {
            report.violated(
                QUIESCENCE,
                text!("{site} sent an update that is not one of its hot rumors", site = node),
            );
        }
        for position in known..disk.rumors.len() {
            if let Some(known) = disk.rumors.get(position) {
                self.on_rumor_stored(node, known, cluster, report);
            }
        }
        if !is_idle {
            self.check_hot_list(node, &site.hot_rumors, cycle_ended, cluster, report);
        }
    }

    /// Records that a site has stored a new rumor.
    fn on_rumor_stored(
        &mut self,
        node: NodeId,
        stored: &StoredRumor,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) {
        let cycle = cluster.now / Settings::of(cluster.parameters).period;
        let existing = self.find(stored.update.id);
        let index = existing.unwrap_or(self.rumors.len());
        if existing.is_none() {
            self.positions.insert(stored.update.id, index);
            self.rumors.push(Rumor::new(stored, cycle));
            self.latest = Unhashed::default();
            *self.latest_update = Some(stored.update);
        }
        if index + 1 == self.rumors.len() {
            self.latest.arrivals.push(Arrival { node, from: stored.from, at: cluster.now });
        }
        let Some(rumor) = self.rumors.get_mut(index) else { return };
        if stored.from.is_some() {
            if !rumor.recipients.contains(node) {
                report.violated(
                    RESIDUE_FROZEN,
                    text!("{site} stored a rumor that was never sent to it", site = node),
                );
            }
            let delays = &mut rumor.delays;
            let delay = cycle.saturating_sub(delays.start_cycle);
            delays.arrivals += 1;
            delays.sum += delay;
            delays.max = delays.max.max(delay);
        }
        if rumor.holders.insert(node) {
            rumor.holder_count += 1;
            if rumor.holder_count as usize == cluster.len() {
                report.reached(SPREAD);
            }
        }
    }

    /// Compares a site's list of hot rumors with the previous snapshot. Both lists are in arrival
    /// order.
    ///
    /// This also checks the traffic bound from Demers et al.: after receiving a rumor or making a
    /// necessary contact, a site may make unnecessary contacts for at most k cycles.
    fn check_hot_list(
        &mut self,
        node: NodeId,
        hot_rumors: &[HotRumor],
        cycle_ended: bool,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) {
        let settings = Settings::of(cluster.parameters_of(node));
        let Some(site) = self.sites.get_mut(node.index()) else { return };
        let mut tracked_rumors = std::mem::take(&mut site.tracked_rumors);
        let mut remaining = hot_rumors.iter().peekable();
        tracked_rumors.retain_mut(|tracked| {
            let still_hot = remaining.next_if(|hot| hot.update.id == *tracked.id);
            if let Some(hot) = still_hot {
                if cycle_ended && tracked.end_cycle(settings) {
                    report.violated(
                        QUIESCENCE,
                        text!(
                            "{site} is still infective after {count} consecutive cycle of \
                             unnecessary contacts (k = {k})"
                                | "{site} is still infective after {count} consecutive cycles of \
                                   unnecessary contacts (k = {k})",
                            site = node,
                            count = tracked.unnecessary_streak,
                            k = settings.k
                        ),
                    );
                }
                tracked.feedback = hot.feedback;
            } else if let Some(rumor) = self.rumors.get_mut(tracked.rumor as usize) {
                rumor.infective_count = rumor.infective_count.saturating_sub(1);
            }
            still_hot.is_some()
        });
        for hot in remaining {
            let index = self.find(hot.update.id);
            let rumor = index.and_then(|index| self.rumors.get_mut(index));
            match (index, rumor) {
                (Some(index), Some(rumor)) if rumor.holders.contains(node) => {
                    rumor.infective_count += 1;
                    if rumor.infective_count > rumor.holder_count {
                        report.violated(
                            KNOWS_EXACT,
                            text!(
                                "{infective} nodes are infective, but only {holders} have stored \
                                 the rumor",
                                infective = rumor.infective_count,
                                holders = rumor.holder_count
                            ),
                        );
                    }
                    let id = Unhashed(rumor.id);
                    let rumor = index as u32;
                    tracked_rumors.push(TrackedRumor {
                        rumor,
                        id,
                        unnecessary_streak: 0,
                        feedback: hot.feedback,
                    });
                }
                _ => report.violated(
                    KNOWS_EXACT,
                    text!("{site} is spreading a rumor that it has not stored", site = node),
                ),
            }
        }
        if let Some(site) = self.sites.get_mut(node.index()) {
            site.tracked_rumors = tracked_rumors;
        }
    }

    /// Records that a site has sent an update.
    fn sent(
        &mut self,
        from: NodeId,
        to: NodeId,
        id: RequestId,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) {
        let index = self.find(id);
        if let Some(rumor) = index.and_then(|index| self.rumors.get_mut(index)) {
            rumor.sent += 1;
            rumor.recipients.insert(to);
        }
        if index.is_some_and(|index| index + 1 == self.rumors.len()) {
            self.latest.transmissions.push(Transmission { from, to, at: cluster.now });
        }
        let Some(site) = self.site_mut(from) else { return };
        site.sent = site.sent.saturating_add(1);
        let sent = site.sent;
        let reported_sent = cluster.volatile(from).map_or(0, |site| site.sent);
        if sent > reported_sent {
            report.violated(TRAFFIC_EXACT, traffic_violation(from, reported_sent, sent));
        }
    }

    /// Resets the snapshot after a crash or start. The site keeps its stored rumors but no longer
    /// spreads them.
    fn on_restart(&mut self, node: NodeId, cluster: &View<'_>) {
        let Some(disk) = cluster.durable(node) else { return };
        let Some(site) = self.site_mut(node) else { return };
        let tracked_rumors = std::mem::take(&mut site.tracked_rumors);
        let lost_rumors = (disk.rumors.len() as u32) < site.stored_count;
        *site = Site { stored_count: disk.rumors.len() as u32, ..Site::default() };
        for tracked in tracked_rumors {
            if let Some(rumor) = self.rumors.get_mut(tracked.rumor as usize) {
                rumor.infective_count = rumor.infective_count.saturating_sub(1);
            }
        }
        let rumors_to_check = if lost_rumors { self.rumors.len() } else { 0 };
        for index in 0..rumors_to_check {
            let was_lost =
                |rumor: &&Rumor| rumor.holders.contains(node) && !disk.contains(rumor.id);
            if self.rumors.get(index).filter(was_lost).is_some()
                && let Some(rumor) = self.rumors.get_mut(index)
            {
                rumor.holders.remove(node);
                rumor.holder_count = rumor.holder_count.saturating_sub(1);
            }
        }
    }

    /// Returns true if the site has the latest rumor.
    pub(crate) fn has_latest(&self, site: NodeId) -> bool {
        self.rumors.last().is_some_and(|rumor| rumor.holders.contains(site))
    }

    /// Returns true if the site is spreading the latest rumor.
    pub(crate) fn is_spreading_latest(&self, site: NodeId) -> bool {
        let latest = self.rumors.len().checked_sub(1);
        let site = self.sites.get(site.index());
        site.is_some_and(|site| {
            site.tracked_rumors.iter().any(|tracked| Some(tracked.rumor as usize) == latest)
        })
    }

    /// Returns the position of a rumor in `rumors`.
    fn find(&self, id: RequestId) -> Option<usize> {
        self.positions.find(id)
    }

    fn site_mut(&mut self, node: NodeId) -> Option<&mut Site> {
        while self.sites.len() <= node.index() {
            self.sites.push(Site::default());
        }
        self.sites.get_mut(node.index())
    }
}

/// Describes a mismatch between a site's traffic counter and the number of updates it actually
/// sent.
fn traffic_violation(site: NodeId, reported_sent: u32, sent: u32) -> Text {
    text!(
        "{site} reports sending {count} update but actually sent {sent}"
            | "{site} reports sending {count} updates but actually sent {sent}",
        count = reported_sent
    )
}

/// Returns true if the disk has acknowledged all of the site's writes, so no outgoing message is
/// waiting for a flush.
fn is_flushed(node: NodeId, cluster: &View<'_>) -> bool {
    let length = |disk: &Disk| disk.rumors.len();
    cluster.durable(node).map(length) == cluster.acknowledged(node).map(length)
}

impl Rumor {
    /// Creates the record for a rumor that has just entered the cluster.
    fn new(first: &StoredRumor, start_cycle: u64) -> Self {
        Self {
            id: first.update.id,
            holder_count: 0,
            infective_count: 0,
            sent: 0,
            delays: Unhashed(Delays { start_cycle, ..Delays::default() }),
            holders: SiteSet::default(),
            recipients: SiteSet::default(),
        }
    }
}

impl TrackedRumor {
    /// Updates `unnecessary_streak` at the end of a cycle in which the rumor stayed hot. Returns
    /// true if the site should have stopped spreading the rumor.
    fn end_cycle(&mut self, settings: Settings) -> bool {
        if settings.stop_rule == StopRule::Coin {
            return false; // The coin-flip rule puts no upper bound on the number of contacts.
        }
        match self.feedback {
            CycleFeedback::Pending => false,
            CycleFeedback::Needed => {
                self.unnecessary_streak = 0;
                false
            }
            CycleFeedback::Unnecessary => {
                self.unnecessary_streak += 1;
                self.unnecessary_streak >= settings.k
            }
        }
    }
}

/// A bit set of sites.
#[derive(Clone, Default, StableHash)]
struct SiteSet(SharedVec<u32>);

impl SiteSet {
    fn contains(&self, node: NodeId) -> bool {
        let (word, bit) = Self::bit_position(node);
        self.0.get(word).is_some_and(|word| word & bit != 0)
    }

    /// Adds a site. Returns true if it was not already present.
    fn insert(&mut self, node: NodeId) -> bool {
        let (word, bit) = Self::bit_position(node);
        while self.0.len() <= word {
            self.0.push(0);
        }
        let previous_bits = self.0.get(word).copied().unwrap_or(0);
        if previous_bits & bit == 0
            && let Some(word) = self.0.get_mut(word)
        {
            *word |= bit;
        }
        previous_bits & bit == 0
    }

    fn remove(&mut self, node: NodeId) {
        let (word, bit) = Self::bit_position(node);
        if let Some(word) = self.0.get_mut(word) {
            *word &= !bit;
        }
    }

    const fn bit_position(node: NodeId) -> (usize, u32) {
        (node.index() / 32, 1 << (node.index() % 32))
    }
}

//! The property monitor for anti-entropy. It keeps a snapshot of each site's state and checks the
//! properties against those snapshots.

use quorate_core::{
    Arrival, Cluster, Digest, FaultState, Key, LivenessGoal, NodeId, Observation, Phrase,
    PropertyReport, Ratio, RequestId, SharedVec, SortedMap, StableHash, Text, Tick, Unhashed,
    phrase, text,
};

use crate::anti_entropy::checks::properties::{
    CONVERGENCE, EQUAL_CHECKSUM, LATER_WRITE_WINS, NO_LOST_REINSTATEMENT, NO_RESURRECTION,
    QUIESCENCE, RECENT_FIRST,
};
use crate::anti_entropy::settings::{Dissemination, Exchange, Settings};
use crate::anti_entropy::{AntiEntropy, Disk, Item, Timestamp};
use crate::checks::obligation::Obligation;
use crate::cycle::Mode;

type View<'a> = Cluster<'a, AntiEntropy>;

/// The monitor's state for one run.
#[derive(Clone, Default, StableHash)]
pub struct Monitor {
    sites: SharedVec<SiteSnapshot>,
    /// The newest version of each key across all sites. The cluster has converged when every site
    /// has these items.
    target: SortedMap<Key, Item>,
    /// The number of sites that are missing at least one item in `target`.
    lagging_sites: u32,
    /// True if the monitor has reported the Convergence property as pending.
    is_pending: bool,
    /// The latest durable deletion of each key.
    deleted: SortedMap<Key, Timestamp>,
    /// Deletions whose certificates must still be retained.
    retained_deletions: SortedMap<Key, Deletion>,
    /// The deletion that the NoResurrection check is tracking. The property is pending while any
    /// site still stores the deleted value.
    resurrection: Obligation<(Key, Timestamp)>,
    /// True if a deleted value outlived its certificate, which ends the obligation to remove it.
    has_outlived_certificate: Unhashed<bool>,
    /// The rumor that the Quiescence check is tracking. The rumor has reached all sites, and the
    /// property is pending until they all stop spreading it.
    tracked_rumor: Obligation<RequestId>,
    /// Maps the ID of each delete request to the deletion's original timestamp.
    deletions: SortedMap<RequestId, Timestamp>,
    /// Maps each checksum to a hash of the store that produced it.
    store_by_checksum: SortedMap<u64, u64>,
    /// True if any store has changed since the last convergence check.
    stores_changed: bool,
    /// True if the resurrection check must run again.
    deletions_changed: bool,
    /// Propagation statistics for the most recent client update.
    latest_propagation: Unhashed<Option<Propagation>>,
    /// The arrivals of that update.
    pub(crate) latest_arrivals: Unhashed<SharedVec<Arrival>>,
    /// The total number of items sent.
    items_sent: Unhashed<u64>,
}

/// A snapshot of a site after its latest step.
#[derive(Clone, Default, StableHash)]
struct SiteSnapshot {
    items: SortedMap<Key, Item>,
    /// A counter that is incremented whenever the site's items change or the site restarts.
    change_count: u32,
    /// The number of client updates that the site has accepted. `persisted` counts those that are
    /// durable.
    accepted: u32,
    persisted: u32,
    /// A hash of the site's durable items.
    durable_hash: Option<u64>,
    /// True if the site is missing at least one item in [`Monitor::target`].
    is_behind_target: bool,
    /// True if the site has the most recent client update.
    has_latest: Unhashed<bool>,
    /// The latest exchange that the site initiated.
    session: Option<ExchangeSnapshot>,
}

/// The state of both sites at the start of an exchange.
#[derive(Clone, Copy, StableHash)]
struct ExchangeSnapshot {
    /// The initiator's local start time, and the peer.
    id: (Tick, NodeId),
    /// The change counters of both sites, or `None` if the peer is withholding items that it
    /// received in the current cycle.
    changes: Option<(u32, u32)>,
}

/// A deletion whose certificate must be retained.
#[derive(Clone, Copy, StableHash)]
struct Deletion {
    timestamp: Timestamp,
    /// The time of the deletion, on the clock of the site that accepted it.
    deleted_at: Tick,
    /// False if the site that accepted the deletion stored no certificate, so none can expire.
    is_stored: bool,
    /// True if a retention site has persisted the certificate.
    is_retained: bool,
}

/// Propagation statistics for one update.
#[derive(Clone, Copy)]
struct Propagation {
    item: Item,
    /// The cycle in which the client submitted the update.
    start: u64,
    informed_sites: u64,
    /// The number of sites that received the update from a peer. The next two fields are the total
    /// and maximum delay of those arrivals, in cycles.
    arrivals: u64,
    total_delay: u64,
    max_delay: u64,
}

impl quorate_core::PropertyMonitor<AntiEntropy> for Monitor {
    fn observe(
        &mut self,
        observation: &Observation<'_, AntiEntropy>,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) {
        while self.sites.len() < cluster.len() {
            self.sites.push(SiteSnapshot::default());
        }
        let node = match *observation {
            Observation::Stepped { node } => {
                self.on_step(node, cluster, report);
                node
            }
            Observation::Durable { node } => {
                self.on_durable(node, cluster);
                node
            }
            Observation::Started { node } | Observation::Crashed { node } => {
                self.on_restart(node, cluster);
                node
            }
            Observation::Sent { message, .. } => {
                self.items_sent.0 += message.items() as u64;
                return;
            }
            Observation::Delivered { .. }
            | Observation::Requested { .. }
            | Observation::Replied { .. } => return,
        };
        self.track_convergence(report);
        self.track_deletions(report);
        self.track_rumors(node, cluster, report);
    }

    /// The deadlines assume that all sites push, or that all sites pull.
    fn obstruction(
        &self,
        goal: LivenessGoal,
        cluster: &View<'_>,
        _: &dyn FaultState,
    ) -> Option<Text> {
        let uses = |mode| {
            cluster.node_parameters().any(|parameters| Settings::of(parameters).mode == mode)
        };
        (goal.property != QUIESCENCE && uses(Mode::Push) && uses(Mode::Pull))
            .then(|| text!("a node that only pulls cannot pass updates to a node that only pushes"))
    }

    /// Returns the metrics for the most recent client update.
    fn measure(&self, cluster: &View<'_>) -> Vec<Ratio> {
        let settings = Settings::of(cluster.parameters);
        let nodes = cluster.len() as u64;
        let dropped_mail = cluster.nodes().filter_map(|node| cluster.durable(node));
        let dropped_mail = dropped_mail.map(|disk| disk.outbox.dropped.len() as u64).sum();
        let latest_propagation = self.latest_propagation.as_ref();
        let [informed_sites, arrivals, total_delay, max_delay] =
            latest_propagation.map_or([nodes, 0, 0, 0], |latest_propagation| {
                [
                    latest_propagation.informed_sites,
                    latest_propagation.arrivals,
                    latest_propagation.total_delay,
                    latest_propagation.max_delay,
                ]
            });
        let mut metrics = vec![
            Ratio::new(nodes.saturating_sub(informed_sites), nodes),
            Ratio::new(total_delay, arrivals.max(1)),
            Ratio::new(max_delay, 1),
            Ratio::new(*self.items_sent, nodes),
            Ratio::new(dropped_mail, 1),
        ];
        if settings.dissemination == Dissemination::AntiEntropy
            && let Some(latest_propagation) = latest_propagation
        {
            let cycles = current_cycle(cluster).saturating_sub(latest_propagation.start);
            metrics.push(Ratio::new(expected_susceptible(&settings, nodes, cycles), BILLION));
        }
        metrics
    }

    fn propagation(&self) -> Option<&dyn quorate_core::Propagation> {
        Some(self)
    }

    fn unmet_precondition(
        &self,
        property: usize,
        cluster: &Cluster<'_, AntiEntropy>,
    ) -> Option<&'static Phrase<0>> {
        let mut settings = cluster.node_parameters().map(Settings::of);
        match property {
            NO_RESURRECTION if *self.has_outlived_certificate => {
                Some(phrase!("a deleted value outlived its death certificate"))
            }
            RECENT_FIRST if settings.all(|settings| settings.exchange != Exchange::Recent) => {
                Some(phrase!("exchanges do not use recent update lists"))
            }
            QUIESCENCE
                if settings.all(|settings| settings.dissemination != Dissemination::Rumor) =>
            {
                Some(phrase!("rumor mongering is disabled"))
            }
            _ => None,
        }
    }
}

impl Monitor {
    /// The most recent client update.
    pub(crate) fn latest_update(&self) -> Option<&Item> {
        self.latest_propagation.as_ref().map(|latest| &latest.item)
    }

    /// Returns true if the site has the most recent client update.
    pub(crate) fn has_latest(&self, site: NodeId) -> bool {
        self.sites.get(site.index()).is_some_and(|site| *site.has_latest)
    }

    /// Updates the snapshot after a site has handled an event.
    fn on_step(&mut self, node: NodeId, cluster: &View<'_>, report: &mut PropertyReport) {
        let Some((site, disk)) = cluster.state(node) else { return };
        self.expire_certificates(site.cycle_started_at, cluster);
        let Some(snapshot) = self.sites.get_mut(node.index()) else { return };
        let accepted =
            std::mem::replace(&mut snapshot.accepted, disk.accepted.len() as u32) as usize;
        let has_changed = snapshot.items != disk.items;
        if has_changed || accepted < disk.accepted.len() {
            let previous_items = std::mem::replace(&mut snapshot.items, disk.items.clone());
            for update in
                disk.accepted.range(accepted.min(disk.accepted.len()), disk.accepted.len())
            {
                let previous = previous_items.get(&update.key);
                report.check(
                    LATER_WRITE_WINS,
                    previous.and_then(|previous| check_later_write_wins(node, update, previous)),
                );
                self.record_update(update, cluster);
            }
            if has_changed {
                self.check_item_changes(node, &previous_items, disk, report);
                self.check_checksum(node, site, disk, report);
            }
            self.update_progress(node, cluster);
        }
        self.check_exchange(node, site, cluster, report);
    }

    /// Records a new client update.
    fn record_update(&mut self, update: &Item, cluster: &View<'_>) {
        if update.value().is_none() {
            self.deletions.insert(update.id, update.timestamp);
        }
        let start = current_cycle(cluster);
        let latest_propagation = Propagation {
            item: *update,
            start,
            informed_sites: 0,
            arrivals: 0,
            total_delay: 0,
            max_delay: 0,
        };
        *self.latest_propagation = Some(latest_propagation);
        *self.latest_arrivals = SharedVec::new();
        self.latest_arrivals.push(Arrival {
            node: update.timestamp.site,
            from: None,
            at: cluster.now,
        });
        for index in 0..self.sites.len() {
            let has_item = self.sites.get(index).is_some_and(|site| self.has_item(site, update));
            if let Some(site) = self.sites.get_mut(index) {
                *site.has_latest = has_item;
            }
            if let Some(latest_propagation) = &mut *self.latest_propagation {
                latest_propagation.informed_sites += u64::from(has_item);
            }
        }
    }

    /// Records that a site's items have changed, and checks that no deletion removed a later write.
    fn check_item_changes(
        &mut self,
        node: NodeId,
        previous_items: &SortedMap<Key, Item>,
        disk: &Disk,
        report: &mut PropertyReport,
    ) {
        (self.stores_changed, self.deletions_changed) = (true, true);
        if let Some(site) = self.sites.get_mut(node.index()) {
            site.change_count += 1;
        }
        for (key, old) in previous_items {
            let Some(new) = disk.items.get(key) else {
                // An expired certificate no longer needs to reach other sites.
                if self.target.get(key).is_some_and(|item| item.value().is_none()) {
                    self.target.remove(key);
                    self.count_lagging_sites();
                }
                continue;
            };
            let deleted = old.value().is_some() && new.value().is_none();
            let deletion_time = self.deletions.get(&new.id).filter(|_| deleted);
            if deletion_time.is_some_and(|deletion_time| *deletion_time < old.timestamp) {
                report.violated(
                    NO_LOST_REINSTATEMENT,
                    text!(
                        "a deletion at {site} removed {operation}, which was written after the \
                         deletion",
                        site = node,
                        operation = old.operation()
                    ),
                );
            }
        }
    }

    /// Checks that equal checksums imply equal stores across the whole run.
    fn check_checksum(
        &mut self,
        node: NodeId,
        site: &AntiEntropy,
        disk: &Disk,
        report: &mut PropertyReport,
    ) {
        let mut digest = Digest::default();
        disk.live_items().for_each(|item| digest.word(item.digest()));
        let store = digest.finish();
        if *self.store_by_checksum.get_or_insert_with(site.checksum, || store) != store {
            report.violated(
                EQUAL_CHECKSUM,
                text!(
                    "{site} and another replica have the same checksum but different contents",
                    site = node
                ),
            );
        }
    }

    /// Updates convergence progress after a site's items have changed.
    fn update_progress(&mut self, node: NodeId, cluster: &View<'_>) {
        let Some(site) = self.sites.get(node.index()) else { return };
        let is_behind_target = !self.target.values().all(|item| self.has_item(site, item));
        let has_latest = self
            .latest_propagation
            .is_some_and(|latest_propagation| self.has_item(site, &latest_propagation.item));
        let Some(site) = self.sites.get_mut(node.index()) else { return };
        let was_behind_target = std::mem::replace(&mut site.is_behind_target, is_behind_target);
        let had_latest = std::mem::replace(&mut *site.has_latest, has_latest);
        self.lagging_sites =
            self.lagging_sites + u32::from(is_behind_target) - u32::from(was_behind_target);
        let Some(latest_propagation) = &mut *self.latest_propagation else { return };
        latest_propagation.informed_sites =
            latest_propagation.informed_sites + u64::from(has_latest) - u64::from(had_latest);
        if has_latest && !had_latest {
            let from = cluster.volatile(node).and_then(|site| *site.last_sender);
            self.latest_arrivals.push(Arrival { node, from, at: cluster.now });
            let delay = current_cycle(cluster).saturating_sub(latest_propagation.start);
            latest_propagation.arrivals += 1;
            latest_propagation.total_delay += delay;
            latest_propagation.max_delay = latest_propagation.max_delay.max(delay);
        }
    }

    /// Checks an exchange that starts with recent updates. The sites may fall back to a full
    /// exchange only if they disagree on an older item or a deletion, or if either store changed
    /// during the exchange.
    fn check_exchange(
        &mut self,
        node: NodeId,
        site: &AntiEntropy,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) {
        let settings = Settings::of(cluster.parameters_of(node));
        let Some(session) = site.session.filter(|_| settings.exchange == Exchange::Recent) else {
            return;
        };
        let changes =
            |node: NodeId| self.sites.get(node.index()).map_or(0, |site| site.change_count);
        let current_changes = (changes(node), changes(session.partner));
        let withholds_items = |site: &AntiEntropy| !site.replaced.is_empty();
        let partner_offers_all = !cluster.volatile(session.partner).is_some_and(withholds_items);
        let Some(snapshot) = self.sites.get_mut(node.index()) else { return };
        let id = (session.started_at, session.partner);
        if snapshot.session.is_none_or(|snapshot| snapshot.id != id) {
            snapshot.session = Some(ExchangeSnapshot {
                id,
                changes: partner_offers_all.then_some(current_changes),
            });
        }
        let is_unchanged =
            snapshot.session.is_some_and(|snapshot| snapshot.changes == Some(current_changes));
        if session.is_full_exchange && is_unchanged {
            let sites = [node, session.partner].map(|node| self.sites.get(node.index()));
            if let [Some(first), Some(second)] = sites
                && only_recent_items_differ(
                    first,
                    second,
                    session.started_at.saturating_sub(settings.recent_window),
                )
            {
                report.violated(
                    RECENT_FIRST,
                    text!(
                        "{site} and {partner} ran a full exchange although only recent updates \
                         differed",
                        site = node,
                        partner = session.partner
                    ),
                );
            }
        }
    }

    /// Records the deletions that a disk write has made durable.
    fn on_durable(&mut self, node: NodeId, cluster: &View<'_>) {
        let (Some(disk), Some(snapshot)) = (cluster.image(node), self.sites.get_mut(node.index()))
        else {
            return;
        };
        snapshot.durable_hash = Some(Digest::of(&disk.items));
        let persisted =
            std::mem::replace(&mut snapshot.persisted, disk.accepted.len() as u32) as usize;
        for update in disk.accepted.range(persisted.min(disk.accepted.len()), disk.accepted.len()) {
            let Some(certificate) = update.certificate() else { continue };
            if self.deleted.get(&update.key).is_none_or(|snapshot| *snapshot < update.timestamp) {
                self.deleted.insert(update.key, update.timestamp);
                let timestamp = update.timestamp;
                let deleted_at = certificate.activated_at;
                let is_stored = disk.covers(update);
                let deletion = Deletion { timestamp, deleted_at, is_stored, is_retained: false };
                self.retained_deletions.insert(update.key, deletion);
                self.deletions_changed = true;
                self.count_lagging_sites();
            }
        }
        let retention = Settings::of(cluster.parameters).retention_sites;
        for (key, deletion) in self.retained_deletions.iter_mut() {
            let item = disk.items.get(key).filter(|item| item.timestamp == deletion.timestamp);
            let certificate = item.and_then(Item::certificate);
            deletion.is_retained |= certificate.is_some_and(|certificate| {
                certificate.is_retained_by(node, cluster.len(), retention)
            });
        }
    }

    /// Resets the snapshot to the site's durable state after a crash or start.
    fn on_restart(&mut self, node: NodeId, cluster: &View<'_>) {
        let (Some(disk), Some(snapshot)) =
            (cluster.durable(node), self.sites.get_mut(node.index()))
        else {
            return;
        };
        snapshot.items = disk.items.clone();
        snapshot.change_count += 1;
        snapshot.accepted = disk.accepted.len() as u32;
        snapshot.session = None;
        let image = Digest::of(&disk.items);
        if snapshot.durable_hash.is_some_and(|snapshot| snapshot != image) {
            // The disk lost acknowledged writes, possibly including the last copy of a certificate.
            snapshot.durable_hash = Some(image);
            self.retained_deletions.clear();
            self.deleted.clear();
        }
        (self.stores_changed, self.deletions_changed) = (true, true);
        self.update_progress(node, cluster);
        // The crash may have destroyed the last copy of an item, so recompute the target.
        self.update_target();
    }
}

// ---- Liveness

impl Monitor {
    fn track_convergence(&mut self, report: &mut PropertyReport) {
        if self.is_pending {
            if self.lagging_sites == 0 {
                (self.is_pending, self.stores_changed) = (false, true);
                report.reached(CONVERGENCE);
            }
        } else if std::mem::take(&mut self.stores_changed) {
            self.update_target();
            self.is_pending = self.lagging_sites > 0;
            if self.is_pending {
                report.pending(CONVERGENCE);
            }
        }
    }

    /// Sets the target to the newest item of each key. Dormant certificates are excluded because
    /// they do not propagate.
    fn update_target(&mut self) {
        self.target.clear();
        for site in self.sites.iter() {
            for item in site.items.values().filter(|item| item.is_live()) {
                let newest = self.target.get_or_insert_with(item.key, || *item);
                if newest.version() < item.version() {
                    *newest = *item;
                }
            }
        }
        self.count_lagging_sites();
    }

    fn count_lagging_sites(&mut self) {
        self.lagging_sites = 0;
        for index in 0..self.sites.len() {
            let Some(site) = self.sites.get(index) else { continue };
            let is_behind_target = !self.target.values().all(|item| self.has_item(site, item));
            self.lagging_sites += u32::from(is_behind_target);
            if let Some(site) = self.sites.get_mut(index) {
                site.is_behind_target = is_behind_target;
            }
        }
    }

    /// Returns true if the site has the item or a newer version. A site with no entry for the key
    /// also counts as up to date in two cases: the item is a deletion, or the key was deleted after
    /// the item was written.
    fn has_item(&self, site: &SiteSnapshot, item: &Item) -> bool {
        match site.items.get(&item.key) {
            Some(local) => {
                // Dormant certificates do not spread, so two sites may keep different certificates
                // for the same key.
                let is_dormant = local.certificate().is_some_and(|certificate| certificate.dormant);
                local.version() >= item.version() || is_dormant && item.value().is_none()
            }
            None => {
                let deleted = self.deleted.get(&item.key);
                item.value().is_none()
                    || deleted.is_some_and(|deleted_at| *deleted_at >= item.timestamp)
            }
        }
    }

    /// Stops tracking deletions whose certificates have expired. `clock` is read from the site that
    /// just handled an event, and is the time at which its current cycle started.
    fn expire_certificates(&mut self, clock: Tick, cluster: &View<'_>) {
        if self.retained_deletions.is_empty() {
            return;
        }
        let settings = Settings::of(cluster.parameters);
        let is_expired = |deletion: &Deletion| {
            let dormant =
                if deletion.is_retained { settings.effective_dormant_period() } else { 0 };
            deletion.is_stored
                && clock.saturating_sub(deletion.deleted_at)
                    > settings.active_period.saturating_add(dormant)
        };
        let expired = self
            .retained_deletions
            .iter()
            .filter(|(_, deletion)| is_expired(deletion))
            .map(|(key, _)| *key);
        for key in expired.collect::<Vec<_>>() {
            self.retained_deletions.remove(&key);
            self.deletions_changed = true;
        }
    }

    fn track_deletions(&mut self, report: &mut PropertyReport) {
        if !std::mem::take(&mut self.deletions_changed) {
            return;
        }
        let is_resurrected = |key: &Key, timestamp: Timestamp| {
            let copies = self.sites.iter().filter_map(|site| site.items.get(key));
            let mut values = copies.filter(|item| item.value().is_some());
            values.any(|item| item.timestamp < timestamp)
        };
        let is_pending = |(key, timestamp): &mut (Key, Timestamp)| {
            // Deleting the key again does not restart the deadline.
            let is_retained = self.retained_deletions.contains_key(key);
            let survives = is_resurrected(key, *timestamp);
            *self.has_outlived_certificate |= survives && !is_retained;
            survives && is_retained
        };
        let mut deletions =
            self.retained_deletions.iter().map(|(key, deletion)| (*key, deletion.timestamp));
        let next = || deletions.find(|(key, timestamp)| is_resurrected(key, *timestamp));
        self.deletions_changed = self.resurrection.track(NO_RESURRECTION, is_pending, next, report);
    }

    /// Checks that a rumor dies out once all sites have it.
    fn track_rumors(&mut self, node: NodeId, cluster: &View<'_>, report: &mut PropertyReport) {
        let is_spreading = |id: &mut RequestId| {
            let mut sites = cluster.nodes().filter_map(|node| cluster.volatile(node));
            sites.any(|site| site.hot_rumors.iter().any(|hot| hot.id == *id))
        };
        let mut tracked_rumor = std::mem::take(&mut self.tracked_rumor);
        tracked_rumor.track(QUIESCENCE, is_spreading, || self.stale_rumor(node, cluster), report);
        self.tracked_rumor = tracked_rumor;
    }

    /// Returns a rumor that is still hot at this site, although it has reached all sites or the
    /// site no longer stores its item.
    fn stale_rumor(&self, node: NodeId, cluster: &View<'_>) -> Option<RequestId> {
        let items = &self.sites.get(node.index())?.items;
        let stale = cluster.volatile(node)?.hot_rumors.iter().find(|hot| {
            let item = items.get(&hot.key).filter(|item| item.id == hot.id);
            item.is_none_or(|item| self.sites.iter().all(|site| self.has_item(site, item)))
        });
        stale.map(|hot| hot.id)
    }
}

/// Returns a violation if a new client update has a lower version than the site's previous item for
/// that key.
fn check_later_write_wins(node: NodeId, update: &Item, previous: &Item) -> Option<Text> {
    (previous.version() > update.version()).then(|| {
        text!(
            "{site} accepted {new} but kept the earlier {old}",
            site = node,
            new = update.operation(),
            old = previous.operation(),
        )
    })
}

/// Returns true if the two stores differ and every difference involves a value written at or after
/// `since`.
fn only_recent_items_differ(first: &SiteSnapshot, second: &SiteSnapshot, since: Tick) -> bool {
    let keys = first.items.keys().chain(second.items.keys());
    let mut any_differ = false;
    for key in keys {
        let copies = [first.items.get(key), second.items.get(key)];
        if copies[0].map(Item::version) == copies[1].map(Item::version) {
            continue;
        }
        any_differ = true;
        let is_recent = |item: &&Item| item.value().is_some() && item.timestamp.time >= since;
        if !copies.iter().flatten().any(is_recent)
            || copies.iter().flatten().any(|item| item.value().is_none())
        {
            return false;
        }
    }
    any_differ
}

/// Returns the current cycle number in global time.
fn current_cycle(cluster: &View<'_>) -> u64 {
    cluster.now / Settings::of(cluster.parameters).period
}

// ---- Metrics

/// The fixed-point scale for computed fractions.
const BILLION: u64 = 1_000_000_000;
/// The maximum number of cycles to model. After this many cycles, the expected fraction of sites
/// missing an update is effectively zero.
const MAX_CYCLES: u64 = 60;

/// Returns the expected fraction of sites still missing an update, in billionths (Demers et al.
/// §1.3). With pull, a site stays susceptible if its peer is also susceptible. With push, it stays
/// susceptible if no site with the update contacts it.
fn expected_susceptible(settings: &Settings, nodes: u64, cycles: u64) -> u64 {
    let others = nodes.saturating_sub(1).max(1);
    let mut susceptible = nodes.saturating_sub(1) * BILLION / nodes.max(1);
    for _ in 0..cycles.min(MAX_CYCLES) {
        let mut next = susceptible;
        if settings.mode.pulls() {
            next = next * ((susceptible * nodes).saturating_sub(BILLION) / others) / BILLION;
        }
        if settings.mode.pushes() {
            let informed_sites = (nodes * (BILLION - susceptible) + BILLION / 2) / BILLION;
            let missed = BILLION - BILLION / others;
            next = (0..informed_sites).fold(next, |share, _| share * missed / BILLION);
        }
        susceptible = next;
    }
    susceptible
}

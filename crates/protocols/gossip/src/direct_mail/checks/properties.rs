//! The properties of direct mail and the monitor that checks them. Direct mail does not guarantee
//! convergence, so convergence is not checked.

use quorate_core::{
    Cluster, Key, NodeId, Observation, Parameters, PropertyReport, Ratio, SharedVec, SortedMap,
    SortedSet, StableHash, Text, Tick, Unhashed, text,
};

use crate::checks::obligation::Obligation;
use crate::direct_mail::settings::Settings;
use crate::direct_mail::{DirectMail, Disk, Message, Timestamp, Update};
use crate::mail::QueuedMail;

quorate_core::properties! {
    LOST_MAIL_IS_LISTED = always "LostMailIsListed" from "Demers et al. §1.2":
        "A message leaves its queue only after it is acknowledged or recorded as dropped.";
    RECEIVED_IS_STORED = always "ReceivedIsStored" from "Demers et al. §1.2":
        "A node acknowledges an update only after it has persisted that update or a newer one for \
         the same key.";
    LATER_UPDATE_WINS = always "LaterUpdateWins" from "Demers et al. §1.1":
        "A node never loses a persisted update or replaces an update with an older one.";
    MAIL_ARRIVES = eventually "MailArrives" from "Demers et al. §1.2"
        pending Explicit within delivery_deadline:
        "While all nodes are up and connected, every queued message leaves its queue within a \
         bounded time.";
}

/// The delivery deadline. After a fault ends, a lost message is retransmitted within one retry
/// interval and acknowledged within the following interval.
fn delivery_deadline(parameters: &Parameters, _: usize) -> Tick {
    4 * Settings::of(parameters).retry_interval
}

// ---- Property monitor

type View<'a> = Cluster<'a, DirectMail>;

/// Identifies a message within its sender's outbox by recipient and timestamp.
type MailId = (NodeId, Timestamp);

/// The monitor's state for one run, including a snapshot of each site.
#[derive(Clone, Default, StableHash)]
pub struct Monitor {
    sites: SharedVec<SiteSnapshot>,
    /// The sender and ID of the message currently tracked for liveness.
    tracked_mail: Obligation<(NodeId, MailId)>,
    /// The most recent client update.
    latest_update: Unhashed<Option<Update>>,
    /// The same, even if a crash has destroyed it before it was durable.
    pub(crate) latest_accepted: Unhashed<Option<Update>>,
    /// The number of mail messages sent.
    sent_count: Unhashed<u64>,
}

/// A snapshot of a site after its latest step.
#[derive(Clone, Default, StableHash)]
struct SiteSnapshot {
    updates: SortedMap<Key, Update>,
    /// The newest update of each key that the disk has reported as durable.
    persisted: SortedMap<Key, Update>,
    /// The number of updates accepted from clients.
    accepted_count: usize,
    /// The queued messages. `acked` is the subset that the recipients have acknowledged.
    queued: SortedSet<MailId>,
    acked: SortedSet<MailId>,
}

impl quorate_core::PropertyMonitor<DirectMail> for Monitor {
    fn observe(
        &mut self,
        observation: &Observation<'_, DirectMail>,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) {
        while self.sites.len() < cluster.len() {
            self.sites.push(SiteSnapshot::default());
        }
        match *observation {
            Observation::Stepped { node } => {
                let Some(disk) = cluster.durable(node) else { return };
                self.check_updates(node, disk, report);
                self.check_queue(node, disk, cluster, report);
                self.track_delivery(report);
            }
            Observation::Started { node } | Observation::Crashed { node } => {
                report.check(LATER_UPDATE_WINS, self.lost_update(node, cluster));
                self.on_restart(node, cluster);
                self.track_delivery(report);
            }
            Observation::Durable { node } => {
                for update in cluster.image(node).into_iter().flat_map(|disk| disk.items.values()) {
                    self.record_persisted(node, update);
                }
                self.track_delivery(report);
            }
            Observation::Sent { from, to, message: Message::Ack(timestamp) } => {
                let violation = self.check_ack(from, to, *timestamp, cluster);
                report.check(RECEIVED_IS_STORED, violation);
            }
            Observation::Sent { from, message: Message::Mail(update), .. } => {
                // Mail waits for the disk, so this also covers a write that the disk lied about.
                self.record_persisted(from, update);
                *self.sent_count += 1;
            }
            Observation::Delivered { .. }
            | Observation::Requested { .. }
            | Observation::Replied { .. } => {}
        }
    }

    fn measure(&self, cluster: &View<'_>) -> Vec<Ratio> {
        let disks = || cluster.nodes().filter_map(|node| cluster.durable(node));
        let is_missing_latest = |disk: &&Disk| {
            self.latest_update.is_some_and(|latest_update| !disk.covers(&latest_update))
        };
        let sum = |count: fn(&Disk) -> usize| disks().map(|disk| count(disk) as u64).sum();
        vec![
            Ratio::new(disks().filter(is_missing_latest).count() as u64, cluster.len() as u64),
            Ratio::new(sum(|disk| disk.outbox.unacked.len()), 1),
            Ratio::new(sum(|disk| disk.outbox.dropped.len()), 1),
            Ratio::new(*self.sent_count, 1),
        ]
    }
}

impl Monitor {
    fn record_persisted(&mut self, node: NodeId, update: &Update) {
        let Some(site) = self.sites.get_mut(node.index()) else { return };
        if site
            .persisted
            .get(&update.key)
            .is_none_or(|persisted| persisted.version() < update.version())
        {
            site.persisted.insert(update.key, *update);
        }
    }

    /// Checks that a site's persisted updates survived a crash. No site would send them again.
    fn lost_update(&self, node: NodeId, cluster: &View<'_>) -> Option<Text> {
        let disk = cluster.durable(node)?;
        let lost =
            self.sites.get(node.index())?.persisted.values().find(|update| !disk.covers(update))?;
        Some(text!(
            "{site} had persisted {operation}, but no longer has it after a crash",
            site = node,
            operation = lost.operation()
        ))
    }

    /// Resets the snapshot to the site's durable state after a crash or start. The monitor keeps
    /// its record of acknowledgments, because those messages may still be in flight to the site.
    fn on_restart(&mut self, node: NodeId, cluster: &View<'_>) {
        let (Some(disk), Some(site)) = (cluster.durable(node), self.sites.get_mut(node.index()))
        else {
            return;
        };
        site.updates = disk.items.clone();
        site.accepted_count = disk.accepted.len();
        site.queued = queued_ids(disk);
        // If the latest update originated here and was never persisted, it is lost, so stop
        // tracking it.
        if self
            .latest_update
            .is_some_and(|update| update.timestamp.site == node && !disk.covers(&update))
        {
            *self.latest_update = None;
        }
    }

    /// Checks that the site did not replace an update with an older one.
    fn check_updates(&mut self, node: NodeId, disk: &Disk, report: &mut PropertyReport) {
        let Some(site) = self.sites.get_mut(node.index()) else { return };
        if site.updates == disk.items {
            return;
        }
        let previous = std::mem::replace(&mut site.updates, disk.items.clone());
        if let Some(replaced) = previous.values().find(|update| !disk.covers(update)) {
            report.violated(
                LATER_UPDATE_WINS,
                text!(
                    "{site} replaced {operation} with an older update",
                    site = node,
                    operation = replaced.operation(),
                ),
            );
        }
        if site.accepted_count < disk.accepted.len() {
            site.accepted_count = disk.accepted.len();
            *self.latest_update = disk.accepted.last().copied();
            *self.latest_accepted = *self.latest_update;
        }
    }

    /// Checks that every dequeued message was acknowledged or recorded as dropped.
    fn check_queue(
        &mut self,
        node: NodeId,
        disk: &Disk,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) {
        let Some(site) = self.sites.get_mut(node.index()) else { return };
        if site.queued.is_empty() && disk.outbox.unacked.is_empty() {
            return;
        }
        let previous = std::mem::replace(&mut site.queued, queued_ids(disk));
        let dropped_mail = &disk.outbox.dropped;
        let unaccounted = previous.iter().find(|id| {
            !site.queued.contains(*id)
                && !site.acked.contains(*id)
                && dropped_mail.iter().rev().all(|dropped_mail| dropped_mail.id() != **id)
        });
        if let Some((recipient, _)) = unaccounted {
            report.violated(
                LOST_MAIL_IS_LISTED,
                text!(
                    "{site} dequeued a message for {partner} that was neither acknowledged nor \
                     recorded as dropped",
                    site = node,
                    partner = *recipient
                ),
            );
        }
        // Keep an acknowledgment until the message's removal from the queue is durable. Until then,
        // a crash would put the message back in the queue.
        let on_disk = cluster.image(node).map_or_default(queued_ids);
        site.acked.retain(|id| site.queued.contains(id) || on_disk.contains(id));
    }

    /// Checks that an acknowledged update is durable at the recipient. Skips the check if the
    /// sender has already dequeued the message and persisted the removal.
    fn check_ack(
        &mut self,
        from: NodeId,
        to: NodeId,
        timestamp: Timestamp,
        cluster: &View<'_>,
    ) -> Option<Text> {
        let disks = [cluster.durable(to), cluster.image(to)].into_iter().flatten();
        let mut queued = disks.flat_map(|disk| disk.outbox.unacked.iter());
        let mail = queued.find(|mail| mail.id() == (from, timestamp))?;
        if let Some(site) = self.sites.get_mut(to.index()) {
            site.acked.insert((from, timestamp));
        }
        let is_stored = cluster.image(from).is_some_and(|disk| disk.covers(&mail.item));
        (!is_stored).then(|| {
            text!(
                "{site} acknowledged {operation} before persisting it",
                site = from,
                operation = mail.item.operation(),
            )
        })
    }

    /// Tracks one queued message at a time until it is dequeued. The next message is chosen once
    /// the removal is durable.
    fn track_delivery(&mut self, report: &mut PropertyReport) {
        let is_queued = |(sender, id): &mut (NodeId, MailId)| {
            self.sites.get(sender.index()).is_some_and(|site| site.queued.contains(id))
        };
        // Choosing the oldest keeps a busy sender from hiding another sender's stuck message.
        let next = || {
            let sites = (0..).map(NodeId::new).zip(self.sites.iter());
            let queued =
                sites.flat_map(|(sender, site)| site.queued.iter().map(move |id| (sender, *id)));
            queued.min_by_key(|(_, (_, timestamp))| *timestamp)
        };
        self.tracked_mail.track(MAIL_ARRIVES, is_queued, next, report);
    }
}

/// Returns the IDs of all queued messages.
fn queued_ids(disk: &Disk) -> SortedSet<MailId> {
    disk.outbox.unacked.iter().map(QueuedMail::id).collect()
}

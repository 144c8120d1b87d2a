//! Which sites have the latest updates, and whether the others will receive them.

use quorate_core::status::DisseminationStatus;
use quorate_core::{Cluster, NodeId, phrase};

use super::message::kind;
use super::{Monitor, RumorMongering};
use crate::status::dissemination;

pub(super) fn status(
    monitor: &Monitor,
    cluster: &Cluster<'_, RumorMongering>,
    sites: &[NodeId],
) -> DisseminationStatus {
    let disks: Vec<_> = sites.iter().filter_map(|site| cluster.durable(*site)).collect();
    let latest = monitor.latest_rumor();
    let latest = disks.iter().find_map(|disk| Some(disk.find(latest?)?.update));
    let status = dissemination(&disks, latest.map(|it| (it.key, it.version())), |&disk| {
        disk.store().values().map(|update| (update.key, update.version(), update.operation()))
    });
    let states = sites.iter().filter_map(|site| cluster.volatile(*site));
    let mut hot = states.flat_map(|site| &site.hot_rumors);
    let is_spreading = status.missing.is_some()
        && hot.any(|rumor| disks.iter().any(|disk| !disk.contains(rumor.update.id)));
    let residue = Some(phrase!("The rumor died out."));
    DisseminationStatus { is_spreading, residue, carriers: &[kind::RUMOR], ..status }
}

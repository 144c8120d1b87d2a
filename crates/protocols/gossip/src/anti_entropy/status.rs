//! Which sites have the latest updates, and whether the others will receive them.

use quorate_core::status::DisseminationStatus;
use quorate_core::{Cluster, NodeId};

use super::{AntiEntropy, Monitor};
use crate::status::of_stores;

pub(super) fn status(
    monitor: &Monitor,
    cluster: &Cluster<'_, AntiEntropy>,
    sites: &[NodeId],
) -> DisseminationStatus {
    let stores: Vec<_> = sites.iter().filter_map(|site| cluster.durable(*site)).collect();
    let status = of_stores(&stores, monitor.latest_update());
    // The exchanges never stop, so every difference is resolved in the end.
    DisseminationStatus { is_spreading: status.missing.is_some(), ..status }
}

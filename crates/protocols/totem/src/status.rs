//! Whether a set of processors has formed its ring, and has delivered its messages.

use quorate_core::status::RingStatus;
use quorate_core::{Cluster, NodeId, NodeSet};

use crate::{Monitor, Phase, Totem};

pub(crate) fn status(
    monitor: &Monitor,
    cluster: &Cluster<'_, Totem>,
    nodes: &[NodeId],
) -> RingStatus {
    let processors = nodes.iter().filter_map(|node| cluster.volatile(*node));
    let processors: Vec<&Totem> = processors.filter(|it| !it.has_left).collect();
    let mut status = RingStatus {
        members: processors.len(),
        rings: 0,
        waiting: processors.len(),
        undelivered: processors.iter().map(|it| it.send_queue.len()).sum(),
        has_diverged: false,
    };
    for representative in processors.iter().filter(|it| it.ring.id.representative == it.me) {
        let ring = &representative.ring;
        let is_in_ring = |it: &&&Totem| it.phase == Phase::Operational && it.ring.id == ring.id;
        let members = || processors.iter().filter(is_in_ring);
        if members().count() < ring.members.len() {
            continue;
        }
        let sent = members().map(|it| it.ring.high_seq).max().unwrap_or(0);
        let delivered = members().map(|it| it.ring.delivered_seq).min().unwrap_or(0);
        status.rings += 1;
        status.waiting = status.waiting.saturating_sub(ring.members.len());
        status.undelivered += sent.saturating_sub(delivered) as usize;
        status.has_diverged |= have_diverged(monitor, ring.members, ring.id.code());
    }
    status
}

/// True if only some of a ring's members have delivered a message of another ring. Totem does not
/// transfer such messages when rings merge.
fn have_diverged(monitor: &Monitor, members: NodeSet, ring: u64) -> bool {
    let earlier = monitor.configurations.iter().filter(|(id, _)| *id != ring);
    let mut messages = earlier.flat_map(|(_, it)| it.messages.iter().flatten());
    messages.any(|message| {
        let lacking = members.difference(message.delivered_by);
        !lacking.is_empty() && lacking != members
    })
}

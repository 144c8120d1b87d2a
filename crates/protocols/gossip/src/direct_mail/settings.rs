//! The settings of direct mail.

use quorate_core::{NodeId, Parameter, Tick, phrase};

quorate_core::settings! {
    /// The queue capacity per recipient.
    queue_capacity: usize =
        Parameter::count("queue", phrase!("Queue capacity per recipient"), 1..=64, 4);
    /// The retransmission interval.
    retry_interval: Tick =
        Parameter::milliseconds("retry", phrase!("Retransmission interval"), 10..=60_000, 500)
            .fixed().following_delay();
    /// The number of sites missing from each membership list.
    unlisted: usize =
        Parameter::count("unlisted", phrase!("Nodes missing from each membership list"), 0..=16, 0);
}

impl Settings {
    /// Returns the membership list of `site`. The list omits `site` itself and the `unlisted` sites
    /// immediately before it in ID order, wrapping around.
    pub fn recipients(self, site: NodeId, nodes: usize) -> impl Iterator<Item = NodeId> {
        let peers = (0..nodes).filter(move |peer| *peer != site.index());
        let distance_back = move |peer: usize| (site.index() + nodes - peer) % nodes;
        let listed = peers.filter(move |peer| distance_back(*peer) > self.unlisted);
        listed.map(|index| NodeId::new(index as u16))
    }
}

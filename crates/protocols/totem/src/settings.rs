//! Totem settings.

use quorate_core::{Parameter, Tick, phrase};

use crate::state::Timer;

quorate_core::settings! {
    /// The delivery guarantee for client messages.
    guarantee: Guarantee =
        Parameter::choice("guarantee", phrase!("Delivery guarantee"), Guarantee::CHOICES, 2);
    /// The token timeout for a two-node cluster (Corosync's `token`).
    token: Tick =
        Parameter::milliseconds("token", phrase!("Token loss timeout"), 10..=60_000, 200)
            .following_delay();
    /// The amount added to the token timeout for each processor after the second (Corosync's
    /// `token_coefficient`).
    token_per_node: Tick =
        Parameter::milliseconds(
            "tokennode",
            phrase!("Extra token timeout for each node after the second"),
            0..=1_000,
            40,
        ).following_delay();
    /// The interval between Join messages.
    join: Tick =
        Parameter::milliseconds("join", phrase!("Join interval"), 5..=60_000, 50)
            .following_delay();
    /// The interval between Announce messages (Corosync's `merge`).
    announce: Tick =
        Parameter::milliseconds("announce", phrase!("Announce interval"), 20..=5_000, 200)
            .following_delay();
    /// The maximum number of broadcasts per token rotation.
    window: u32 =
        Parameter::count("window", phrase!("Window size (broadcasts per rotation)"), 1..=1_000, 50);
    /// The maximum number of broadcasts per token visit (Corosync's `max_messages`).
    max_messages: u32 =
        Parameter::count("visit", phrase!("Maximum broadcasts per token visit"), 1..=1_000, 17);
    /// If `aru` does not advance for this many token visits, the lagging processor is marked as
    /// failed (Corosync's `fail_recv_const`).
    receive_failure_limit: u32 =
        Parameter::count(
            "failrecv",
            phrase!("Rotations before a stuck receiver is marked failed"),
            5..=10_000,
            50,
        );
    /// The consensus timeout, or 0 to derive it from the token timeout.
    consensus: Tick =
        Parameter::milliseconds(
            "consensus",
            phrase!("Consensus timeout (0 = 1.2 × token timeout)"),
            0..=60_000,
            0,
        )
            .drawn_separately().following_delay();
}

quorate_core::choices! {
    /// The delivery guarantee for client messages.
    pub(crate) enum Guarantee {
        /// Agreed delivery for all messages.
        Agreed = "agreed" phrase!("agreed");
        /// Safe delivery for all messages.
        Safe = "safe" phrase!("safe");
        /// Safe delivery for overwrites, and agreed delivery for increments and reads.
        ByOperation = "byoperation" phrase!("safe for overwrites, otherwise agreed");
    }
}

impl Settings {
    /// Returns a timer's duration, using Corosync's formulas. The token timeout grows with cluster
    /// size and is long enough for four token retransmissions. By default, the consensus timeout is
    /// 20% longer than the token timeout.
    pub(crate) const fn timer_duration(&self, timer: Timer, nodes: usize) -> Tick {
        let token = self.token + nodes.saturating_sub(2) as Tick * self.token_per_node;
        match timer {
            Timer::TokenLoss => token,
            Timer::TokenRetransmit => token * 10 / 42,
            Timer::Join => self.join,
            Timer::Consensus if self.consensus == 0 => token * 6 / 5,
            Timer::Consensus => self.consensus,
            Timer::Announce => self.announce,
        }
    }
}

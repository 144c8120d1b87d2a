//! The settings of anti-entropy.

use quorate_core::{Parameter, Tick, phrase};

use crate::cycle::{Mode, Timing, max_round_duration, rounds_to_converge};

quorate_core::settings! {
    /// The primary dissemination method.
    dissemination: Dissemination =
        Parameter::choice("way", phrase!("Dissemination method"), Dissemination::CHOICES, 0);
    /// The direction in which updates flow during an exchange.
    mode: Mode = Parameter::choice("mode", phrase!("Exchange direction"), Mode::CHOICES, 2);
    /// The method used to find the items that differ between two stores.
    exchange: Exchange =
        Parameter::choice("exchange", phrase!("Reconciliation method"), Exchange::CHOICES, 1);
    /// The length of a cycle.
    period: Tick =
        Parameter::milliseconds("period", phrase!("Cycle length"), 10..=10_000, 200)
            .fixed()
            .following_delay();
    /// Whether cycles are synchronous.
    timing: Timing = Parameter::choice("timing", phrase!("Timing"), Timing::CHOICES, 0);
    /// The number of cycles between exchanges when anti-entropy runs as a backup for direct mail or
    /// rumor mongering.
    backup_interval: u32 =
        Parameter::count("behind", phrase!("Backup anti-entropy interval (cycles)"), 1..=10, 3);
    /// The number of consecutive unnecessary contacts after which a site stops spreading a rumor.
    k: u32 =
        Parameter::count("k", phrase!("Unnecessary contacts before a rumor stops (k)"), 1..=8, 2);
    /// The mail queue capacity per recipient.
    queue_capacity: usize =
        Parameter::count("queue", phrase!("Queue capacity per recipient"), 1..=64, 4);
    /// The mail retransmission interval.
    retry_interval: Tick =
        Parameter::milliseconds("retry", phrase!("Retransmission interval"), 10..=60_000, 500)
            .following_delay();
    /// The maximum age of an update on the recent update list.
    recent_window: Tick =
        Parameter::milliseconds("window", phrase!("Recent update window"), 10..=600_000, 4_000)
            .fixed().following_delay();
    /// The time for which a death certificate stays active.
    active_period: Tick =
        Parameter::milliseconds(
            "active",
            phrase!("Death certificate active period"),
            10..=3_600_000,
            30_000,
        ).fixed().following_delay();
    /// The time for which retention sites keep a certificate after it becomes dormant.
    dormant_period: Tick =
        Parameter::milliseconds(
            "dormant",
            phrase!("Death certificate dormant period"),
            0..=36_000_000,
            300_000,
        ).fixed().following_delay();
    /// The number of retention sites per certificate.
    retention_sites: usize = Parameter::count(
        "retention",
        phrase!("Retention sites per certificate"),
        0..=16,
        2,
    ).fixed();
}

quorate_core::choices! {
    /// The method by which an update spreads to the other sites.
    pub enum Dissemination {
        /// Anti-entropy only.
        AntiEntropy = "entropy" phrase!("anti-entropy only");
        /// Direct mail, backed up by anti-entropy.
        Mail = "mail" phrase!("direct mail with anti-entropy");
        /// Rumor mongering, backed up by anti-entropy.
        Rumor = "rumor" phrase!("rumors with anti-entropy");
    }

    /// The method that two sites use to find the differences between their stores.
    pub enum Exchange {
        /// Send all items.
        Full = "everything" phrase!("full exchange");
        /// Compare checksums first.
        Checksum = "checksum" phrase!("checksums first");
        /// Exchange recent updates, then compare checksums.
        Recent = "recent" phrase!("recent updates first");
        /// Exchange updates in reverse timestamp order until the checksums match.
        PeelBack = "peelback" phrase!("peel back (newest first)");
        /// Compare Merkle trees from the root down.
        Merkle = "merkle" phrase!("Merkle trees");
    }
}

impl Exchange {
    /// Returns true if this method exchanges items in timestamp order. Such methods continue until
    /// the checksums match, which happens only if updates flow both ways. They therefore require
    /// push-pull.
    #[must_use]
    pub const fn is_timestamp_ordered(self) -> bool {
        matches!(self, Self::Recent | Self::PeelBack)
    }
}

impl Settings {
    /// Returns the dormant period, which is at least one tick.
    pub(super) fn effective_dormant_period(&self) -> Tick {
        self.dormant_period.max(1)
    }

    /// Returns the time within which an update reaches all sites with high probability.
    #[must_use]
    pub fn convergence_deadline(&self, nodes: usize) -> Tick {
        let cycles_per_exchange = match self.dissemination {
            Dissemination::AntiEntropy => 1,
            Dissemination::Mail | Dissemination::Rumor => Tick::from(self.backup_interval),
        };
        let cycles = rounds_to_converge(nodes) * cycles_per_exchange + 2;
        cycles * max_round_duration(self.period)
    }
}

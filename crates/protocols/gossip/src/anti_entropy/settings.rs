//! The settings of anti-entropy.

use quorate_core::{Parameter, Tick};

use super::presentation::texts;
use crate::cycle::{Mode, Timing, max_round_duration, rounds_to_converge};

quorate_core::settings! {
    /// The primary dissemination method.
    dissemination: Dissemination =
        Parameter::choice("way", &texts::DISSEMINATION, Dissemination::CHOICES, 0);
    /// The direction in which updates flow during an exchange.
    mode: Mode = Parameter::choice("mode", &texts::MODE, Mode::CHOICES, 2);
    /// The method used to find the items that differ between two stores.
    exchange: Exchange = Parameter::choice("exchange", &texts::EXCHANGE, Exchange::CHOICES, 1);
    /// The length of a cycle.
    period: Tick = Parameter::milliseconds("period", &texts::PERIOD, 10..=10_000, 200).fixed();
    /// Whether cycles are synchronous.
    timing: Timing = Parameter::choice("timing", &texts::TIMING, Timing::CHOICES, 0);
    /// The number of cycles between exchanges when anti-entropy runs as a backup for direct mail or
    /// rumor mongering.
    backup_interval: u32 = Parameter::count("behind", &texts::BACKUP_INTERVAL, 1..=10, 3);
    /// The number of consecutive unnecessary contacts after which a site stops spreading a rumor.
    k: u32 = Parameter::count("k", &texts::K, 1..=8, 2);
    /// The mail queue capacity per recipient.
    queue_capacity: usize = Parameter::count("queue", &texts::QUEUE_CAPACITY, 1..=64, 4);
    /// The mail retransmission interval.
    retry_interval: Tick =
        Parameter::milliseconds("retry", &texts::RETRY_INTERVAL, 10..=60_000, 500);
    /// The maximum age of an update on the recent update list.
    recent_window: Tick =
        Parameter::milliseconds("window", &texts::WINDOW, 10..=600_000, 4_000).fixed();
    /// The time for which a death certificate stays active.
    active_period: Tick =
        Parameter::milliseconds("active", &texts::ACTIVE_PERIOD, 10..=3_600_000, 30_000).fixed();
    /// The time for which retention sites keep a certificate after it becomes dormant.
    dormant_period: Tick =
        Parameter::milliseconds("dormant", &texts::DORMANT_PERIOD, 0..=36_000_000, 300_000).fixed();
    /// The number of retention sites per certificate.
    retention_sites: usize = Parameter::count("retention", &texts::RETENTION, 0..=16, 2).fixed();
}

quorate_core::choices! {
    /// The method by which an update spreads to the other sites.
    pub enum Dissemination {
        /// Anti-entropy only.
        AntiEntropy = "entropy" &texts::DISSEMINATION_ANTI_ENTROPY;
        /// Direct mail, backed up by anti-entropy.
        Mail = "mail" &texts::DISSEMINATION_MAIL;
        /// Rumor mongering, backed up by anti-entropy.
        Rumor = "rumor" &texts::DISSEMINATION_RUMOR;
    }

    /// The method that two sites use to find the differences between their stores.
    pub enum Exchange {
        /// Send all items.
        Full = "everything" &texts::EXCHANGE_FULL;
        /// Compare checksums first.
        Checksum = "checksum" &texts::EXCHANGE_CHECKSUM;
        /// Exchange recent updates, then compare checksums.
        Recent = "recent" &texts::EXCHANGE_RECENT;
        /// Exchange updates in reverse timestamp order until the checksums match.
        PeelBack = "peelback" &texts::EXCHANGE_PEEL_BACK;
        /// Compare Merkle trees from the root down.
        Merkle = "merkle" &texts::EXCHANGE_MERKLE;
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

//! The settings of Fast Paxos.

use quorate_core::{Parameter, Tick};

use super::presentation::texts;

quorate_core::settings! {
    /// The quorum sizing strategy. It cannot change during a run, because nodes that use different
    /// sizes could choose two values.
    sizes: QuorumSizing = Parameter::choice(
        "quorums", &texts::QUORUMS, QuorumSizing::CHOICES, 0).fixed();
    /// F: the number of failures a classic round tolerates. Used with [`QuorumSizing::Custom`].
    f: u16 = Parameter::count("f", &texts::F, 0..=4, 2).fixed();
    /// E: the number of failures a fast round tolerates. Used with [`QuorumSizing::Custom`].
    e: u16 = Parameter::count("e", &texts::E, 0..=4, 1).fixed();
    /// The collision recovery strategy.
    recovery: Recovery = Parameter::choice("recovery", &texts::RECOVERY, Recovery::CHOICES, 0);
    /// Whether the first round is fast or classic.
    first_round: FirstRound = Parameter::choice(
        "opening", &texts::FIRST_ROUND, FirstRound::CHOICES, 0);
    /// The number of coordinators. The first nodes (A, B and so on) have this role.
    coordinators: usize = Parameter::count("coordinators", &texts::COORDINATORS, 1..=4, 2);
    /// The minimum retry interval.
    retry_min: Tick = Parameter::milliseconds("retrymin", &texts::RETRY_MIN, 1..=60_000, 300);
    /// The maximum retry interval.
    retry_max: Tick = Parameter::milliseconds("retrymax", &texts::RETRY_MAX, 1..=60_000, 900);
    /// The resend interval for unanswered requests. 0 disables resending.
    resend_interval: Tick = Parameter::milliseconds("resend", &texts::RESEND, 0..=60_000, 150);
}

quorate_core::choices! {
    /// The quorum sizing strategy.
    pub enum QuorumSizing {
        /// Classic quorums are majorities, and fast quorums are as small as safety allows.
        Majority = "majority" &texts::QUORUMS_MAJORITY;
        /// Classic and fast quorums have the same size, which is as small as safety allows.
        Equal = "equal" &texts::QUORUMS_EQUAL;
        /// F and E are configured explicitly.
        Custom = "own" &texts::QUORUMS_CUSTOM;
    }

    /// The collision recovery strategy.
    pub enum Recovery {
        /// The coordinator skips phase 1 of the next round.
        Coordinated = "coordinated" &texts::RECOVERY_COORDINATED;
        /// Acceptors move to the next round without the coordinator.
        Uncoordinated = "uncoordinated" &texts::RECOVERY_UNCOORDINATED;
        /// The coordinator runs both phases of a new round.
        NewRound = "restart" &texts::RECOVERY_NEW_ROUND;
    }

    /// Whether the first round is fast or classic.
    pub enum FirstRound {
        /// Clients send proposals directly to the acceptors.
        Fast = "fast" &texts::FIRST_ROUND_FAST;
        /// The coordinator proposes a value.
        Classic = "classic" &texts::FIRST_ROUND_CLASSIC;
    }
}

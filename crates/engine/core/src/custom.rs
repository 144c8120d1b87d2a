//! Source code and fault model of a custom (user-written) protocol.

/// The Rhai source of a custom protocol.
#[derive(PartialEq, Eq, Debug)]
pub struct ProtocolSource {
    /// The user's code.
    pub code: &'static str,
    /// The source of the guided lab's checker, or an empty string if there is none.
    pub checker: &'static str,
    /// The user's code and the checker in a compressed, URL-safe encoding, for use in shareable
    /// links.
    pub encoded: &'static str,
}

impl ProtocolSource {
    /// The [`Meta::id`](crate::Meta::id) of every custom protocol.
    pub const ID: &str = "custom";
}

/// A set of fault kinds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Faults(u16);

impl Faults {
    /// No faults.
    pub const NONE: Self = Self(0);
    /// Messages are lost.
    pub const LOSS: Self = Self(1);
    /// Messages are duplicated.
    pub const DUPLICATION: Self = Self(1 << 1);
    /// Messages take longer than the configured delay.
    pub const DELAY: Self = Self(1 << 2);
    /// The network is partitioned.
    pub const PARTITION: Self = Self(1 << 3);
    /// Nodes are paused.
    pub const PAUSE: Self = Self(1 << 4);
    /// Nodes crash and stay down.
    pub const CRASH: Self = Self(1 << 5);
    /// Nodes crash and restart.
    pub const RESTART: Self = Self(1 << 6);
    /// Clocks drift or jump, and timers fire early.
    pub const CLOCK: Self = Self(1 << 7);
    /// Disks are slow or stall.
    pub const DISK: Self = Self(1 << 8);
    /// A node crashes permanently, and the last messages that it sent reach only some of its peers.
    pub const OMISSION: Self = Self(1 << 9);
    /// The faults that randomized testing injects by default: all except [`Self::OMISSION`].
    pub const DEFAULT: Self = Self(Self::OMISSION.0 - 1);

    /// Returns the union of both sets.
    #[must_use]
    pub const fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// True if the set includes every fault in `other`.
    #[must_use]
    pub const fn contains(self, other: Self) -> bool {
        self.0 & other.0 == other.0
    }
}

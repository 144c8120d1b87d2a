//! The settings of the store.

use quorate_core::{Key, Parameter, StableHash, Tick};

use crate::presentation::texts;

quorate_core::settings! {
    /// The replication factor.
    n: u16 = Parameter::count("n", &texts::N, 1..=10, 3).fixed();
    /// The number of acknowledgments that a write waits for.
    w: u16 = Parameter::count("w", &texts::W, 1..=10, 2);
    /// The number of replies that a read waits for.
    r: u16 = Parameter::count("r", &texts::R, 1..=10, 2);
    /// The versioning scheme.
    versions: Versioning =
        Parameter::choice("versions", &texts::VERSIONS, Versioning::CHOICES, 0).fixed();
    /// The read repair mode.
    repair: Repair = Parameter::choice("repair", &texts::READ_REPAIR, Repair::CHOICES, 1);
    /// The quorum mode.
    quorum: Quorum = Parameter::choice("quorum", &texts::QUORUM, Quorum::CHOICES, 1);
    /// The coordinator's reply timeout, after which it retries.
    timeout: Tick = Parameter::milliseconds("timeout", &texts::TIMEOUT, 5..=10_000, 100).fixed();
    /// The interval between handoff attempts.
    handoff_interval: Tick =
        Parameter::milliseconds("handoff", &texts::HANDOFF_INTERVAL, 10..=60_000, 200).fixed();
    /// The lifetime of a hint.
    hint_lifetime: Tick =
        Parameter::milliseconds("window", &texts::HINT_LIFETIME, 10..=600_000, 2_000).fixed();
    /// True if replicas compare their data in the background.
    anti_entropy: bool = Parameter::switch("antientropy", &texts::ANTI_ENTROPY, true).fixed();
    /// The interval between anti-entropy rounds.
    anti_entropy_interval: Tick =
        Parameter::milliseconds("period", &texts::ANTI_ENTROPY_INTERVAL, 20..=60_000, 1_000)
            .fixed();
    /// The minimum lifetime of a tombstone.
    grace_period: Tick =
        Parameter::milliseconds("grace", &texts::GRACE_PERIOD, 10..=600_000, 3_000).fixed();
    /// True if a write to any key in [`BATCH`] sets all keys in the batch.
    batch: bool = Parameter::switch("batch", &texts::BATCH, false).fixed();
}

quorate_core::choices! {
    /// A scheme for ordering versions.
    pub(crate) enum Versioning {
        /// Version vectors: concurrent writes become siblings.
        Vector = "vector" &texts::VERSIONING_VECTOR;
        /// Timestamps from the coordinator's clock: last write wins.
        Timestamp = "timestamp" &texts::VERSIONING_TIMESTAMP;
        /// Counters: each write increments the highest counter reported by a read quorum.
        Counter = "counter" &texts::VERSIONING_COUNTER;
    }

    /// A read repair mode.
    pub(crate) enum Repair {
        /// Reads do not repair stale replicas.
        None = "none" &texts::REPAIR_NONE;
        /// Asynchronous: the coordinator repairs stale replicas after it responds.
        Asynchronous = "after" &texts::REPAIR_ASYNCHRONOUS;
        /// Blocking (write-back): the coordinator repairs stale replicas before it responds.
        Blocking = "before" &texts::REPAIR_BLOCKING;
    }

    /// A policy for using fallback nodes when replicas do not respond.
    pub(crate) enum Quorum {
        /// Fallback nodes are not used.
        Strict = "strict" &texts::QUORUM_STRICT;
        /// Fallback nodes store hints, but only after W replicas have acknowledged the write.
        Hinted = "hinted" &texts::QUORUM_HINTED;
        /// Fallback nodes store hints and count toward W and R.
        Sloppy = "sloppy" &texts::QUORUM_SLOPPY;
    }
}

/// The keys that a batch writes: x and y.
pub(crate) const BATCH: [Key; 2] = [Key::WORKLOAD[0], Key::WORKLOAD[1]];

impl Settings {
    /// The keys that are written together with `key`, including `key` itself.
    pub(crate) fn keys_in_row<'a>(&self, key: &'a Key) -> &'a [Key] {
        if self.batch && BATCH.contains(key) { &BATCH } else { std::slice::from_ref(key) }
    }

    /// Returns the row that contains `key`. Rows are the unit of storage and replication, and each
    /// row is identified by its first key.
    pub(crate) fn row(&self, key: Key) -> Key {
        self.keys_in_row(&key).first().copied().unwrap_or(key)
    }

    /// The consistency level for a new request.
    pub(crate) fn consistency_level(&self) -> ConsistencyLevel {
        ConsistencyLevel {
            w: self.w,
            r: self.r,
            is_sloppy: self.quorum == Quorum::Sloppy,
            writes_back: self.repair == Repair::Blocking,
        }
    }
}

/// A request's consistency level, which is unaffected by later changes to the settings.
#[derive(Clone, Copy, StableHash, Debug)]
pub(crate) struct ConsistencyLevel {
    pub(crate) w: u16,
    pub(crate) r: u16,
    /// True if fallback nodes count toward the quorum.
    pub(crate) is_sloppy: bool,
    /// True if a read completes only after W nodes have stored its result.
    pub(crate) writes_back: bool,
}

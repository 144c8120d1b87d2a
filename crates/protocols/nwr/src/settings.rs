//! The settings of the store.

use quorate_core::{Key, Parameter, StableHash, Tick, phrase};

quorate_core::settings! {
    /// The replication factor.
    n: u16 = Parameter::count("n", phrase!("N: replicas per key"), 1..=10, 3).fixed();
    /// The number of acknowledgments that a write waits for.
    w: u16 = Parameter::count("w", phrase!("W: write quorum"), 1..=10, 2);
    /// The number of replies that a read waits for.
    r: u16 = Parameter::count("r", phrase!("R: read quorum"), 1..=10, 2);
    /// The versioning scheme.
    versions: Versioning =
        Parameter::choice("versions", phrase!("Versions"), Versioning::CHOICES, 0).fixed();
    /// The read repair mode.
    repair: Repair = Parameter::choice("repair", phrase!("Read repair"), Repair::CHOICES, 1);
    /// The quorum mode.
    quorum: Quorum = Parameter::choice("quorum", phrase!("Quorum mode"), Quorum::CHOICES, 1);
    /// The coordinator's reply timeout, after which it retries.
    timeout: Tick = Parameter::milliseconds(
        "timeout",
        phrase!("Reply timeout" as nwr),
        5..=10_000,
        100,
    ).fixed().following_delay();
    /// The interval between handoff attempts.
    handoff_interval: Tick =
        Parameter::milliseconds("handoff", phrase!("Handoff interval"), 10..=60_000, 200).fixed();
    /// The lifetime of a hint.
    hint_lifetime: Tick =
        Parameter::milliseconds("window", phrase!("Hint lifetime"), 10..=600_000, 2_000).fixed();
    /// True if replicas compare their data in the background.
    anti_entropy: bool = Parameter::switch("antientropy", phrase!("Anti-entropy"), true).fixed();
    /// The interval between anti-entropy rounds.
    anti_entropy_interval: Tick =
        Parameter::milliseconds("period", phrase!("Anti-entropy interval"), 20..=60_000, 1_000)
            .fixed();
    /// The minimum lifetime of a tombstone.
    grace_period: Tick =
        Parameter::milliseconds(
            "grace",
            phrase!("Tombstone grace period" as nwr),
            10..=600_000,
            3_000,
        ).fixed();
    /// True if a write to any key in [`BATCH`] sets all keys in the batch.
    batch: bool = Parameter::switch(
        "batch",
        phrase!("Batch writes (writing x or y sets both)"),
        false,
    ).fixed();
}

quorate_core::choices! {
    /// A scheme for ordering versions.
    pub(crate) enum Versioning {
        /// Version vectors: concurrent writes become siblings.
        Vector = "vector" phrase!("Version vectors with siblings");
        /// Timestamps from the coordinator's clock: last write wins.
        Timestamp = "timestamp" phrase!("Timestamps (last write wins)");
        /// Counters: each write increments the highest counter reported by a read quorum.
        Counter = "counter" phrase!("Counters (read, then increment)");
    }

    /// A read repair mode.
    pub(crate) enum Repair {
        /// Reads do not repair stale replicas.
        None = "none" phrase!("Off");
        /// Asynchronous: the coordinator repairs stale replicas after it responds.
        Asynchronous = "after" phrase!("Asynchronous");
        /// Blocking (write-back): the coordinator repairs stale replicas before it responds.
        Blocking = "before" phrase!("Blocking (write-back)");
    }

    /// A policy for using fallback nodes when replicas do not respond.
    pub(crate) enum Quorum {
        /// Fallback nodes are not used.
        Strict = "strict" phrase!("Strict, without hints");
        /// Fallback nodes store hints, but only after W replicas have acknowledged the write.
        Hinted = "hinted" phrase!("Strict, with hinted handoff");
        /// Fallback nodes store hints and count toward W and R.
        Sloppy = "sloppy" phrase!("Sloppy (includes fallback nodes)");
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

//! ZAB settings.

use quorate_core::{Parameter, Tick};

use crate::presentation::texts;

quorate_core::settings! {
    /// `tickTime`: the length of a tick.
    tick: Tick = Parameter::milliseconds("tick", &texts::TICK, 10..=5_000, 100);
    /// `initLimit`: the timeout for discovery and synchronization, in ticks.
    init_limit: u32 = Parameter::count("initlimit", &texts::INIT_LIMIT, 2..=100, 10);
    /// `syncLimit`: the heartbeat timeout between a leader and a learner, in ticks.
    sync_limit: u32 = Parameter::count("synclimit", &texts::SYNC_LIMIT, 2..=100, 5);
    /// `finalizeWait`: the time to wait for a better vote. It is also the initial notification
    /// interval.
    final_wait: Tick = Parameter::milliseconds("finalwait", &texts::FINAL_WAIT, 1..=10_000, 200);
    /// `maxNotificationInterval`: the maximum interval between election notifications.
    notification_max: Tick =
        Parameter::milliseconds("notifymax", &texts::NOTIFICATION_MAX, 1..=60_000, 800);
    /// The number of observers. Observers have the highest server IDs.
    observers: usize = Parameter::count("observers", &texts::OBSERVERS, 0..=6, 0).fixed();
    /// The number of voter groups.
    groups: usize = Parameter::count("groups", &texts::GROUPS, 1..=3, 1).fixed();
    /// The voter weights, one decimal digit each, or 0 for equal weights.
    weights: u32 = Parameter::count("weights", &texts::WEIGHTS, 0..=999_999_999, 0).fixed();
    /// The source of an epoch's initial history.
    history: InitialHistory =
        Parameter::choice("history", &texts::HISTORY, InitialHistory::CHOICES, 0).fixed();
    /// The read mode.
    reads: ReadMode = Parameter::choice("reads", &texts::READS_SETTING, ReadMode::CHOICES, 0);
    /// The number of transactions cached in memory for synchronizing learners.
    cache_capacity: usize = Parameter::count("memory", &texts::CACHE_CAPACITY, 1..=500, 500);
    /// Whether the leader may read older transactions from disk to synchronize a learner.
    sync_from_disk: bool = Parameter::switch("fromdisk", &texts::SYNC_FROM_DISK, true);
    /// The number of transactions between snapshots.
    snapshot_interval: u64 = Parameter::count(
        "snapshot", &texts::SNAPSHOT_INTERVAL, 1..=100_000, 1_000);
    /// The maximum zxid counter.
    counter_max: u32 = Parameter::count("countermax", &texts::COUNTER_MAX, 2..=u32::MAX, u32::MAX);
    /// The number of zero-weight servers, starting from server A. `weights` applies to the
    /// remaining servers.
    zero_weight_count: usize = Parameter::count(
        "weightless", &texts::ZERO_WEIGHT_VOTERS, 0..=8, 0).fixed();
}

quorate_core::choices! {
    /// The source of an epoch's initial history.
    pub(crate) enum InitialHistory {
        /// The elected leader's own history.
        Elected = "elected" &texts::HISTORY_ELECTED;
        /// The most recent history in a quorum.
        Adopted = "adopted" &texts::HISTORY_ADOPTED;
    }

    /// The read mode.
    pub(crate) enum ReadMode {
        /// Read local state immediately.
        Local = "local" &texts::READS_LOCAL;
        /// Read local state after a `sync`.
        Synced = "sync" &texts::READS_SYNCED;
    }
}

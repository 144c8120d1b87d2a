//! ZAB settings.

use quorate_core::{Parameter, Tick, phrase};

quorate_core::settings! {
    /// `tickTime`: the length of a tick.
    tick: Tick =
        Parameter::milliseconds("tick", phrase!("Tick length (tickTime)"), 10..=5_000, 100)
            .following_delay();
    /// `initLimit`: the timeout for discovery and synchronization, in ticks.
    init_limit: u32 = Parameter::count(
        "initlimit",
        phrase!("Initial sync timeout in ticks (initLimit)"),
        2..=100,
        10,
    );
    /// `syncLimit`: the heartbeat timeout between a leader and a learner, in ticks.
    sync_limit: u32 = Parameter::count(
        "synclimit",
        phrase!("Heartbeat timeout in ticks (syncLimit)"),
        2..=100,
        5,
    );
    /// `finalizeWait`: the time to wait for a better vote. It is also the initial notification
    /// interval.
    final_wait: Tick = Parameter::milliseconds(
        "finalwait",
        phrase!("Time to wait for a better vote (finalizeWait)"),
        1..=10_000,
        200,
    ).following_delay();
    /// `maxNotificationInterval`: the maximum interval between election notifications.
    notification_max: Tick =
        Parameter::milliseconds(
            "notifymax",
            phrase!("Maximum vote retransmission interval"),
            1..=60_000,
            800,
        ).following_delay();
    /// The number of observers. Observers have the highest server IDs.
    observers: usize = Parameter::count(
        "observers",
        phrase!("Number of observers (the servers with the highest IDs)"),
        0..=6,
        0,
    ).fixed();
    /// The number of voter groups.
    groups: usize = Parameter::count("groups", phrase!("Voter groups"), 1..=3, 1).fixed();
    /// The voter weights, one decimal digit each, or 0 for equal weights.
    weights: u32 = Parameter::count(
        "weights",
        phrase!("Voter weights, one digit each (0: equal weights)"),
        0..=999_999_999,
        0,
    ).fixed();
    /// The source of an epoch's initial history.
    history: InitialHistory =
        Parameter::choice(
            "history",
            phrase!("Initial history of an epoch"),
            InitialHistory::CHOICES,
            0,
        ).fixed();
    /// The read mode.
    reads: ReadMode = Parameter::choice("reads", phrase!("Read mode"), ReadMode::CHOICES, 0);
    /// The number of transactions cached in memory for synchronizing learners.
    cache_capacity: usize =
        Parameter::count("memory", phrase!("Transactions kept in memory"), 1..=500, 500);
    /// Whether the leader may read older transactions from disk to synchronize a learner.
    sync_from_disk: bool =
        Parameter::switch("fromdisk", phrase!("Synchronize from the on-disk log"), true);
    /// The number of transactions between snapshots.
    snapshot_interval: u64 = Parameter::count(
        "snapshot", phrase!("Transactions between snapshots"), 1..=100_000, 1_000);
    /// The maximum zxid counter.
    counter_max: u32 =
        Parameter::count("countermax", phrase!("Maximum zxid counter"), 2..=u32::MAX, u32::MAX);
    /// The number of zero-weight servers, starting from server A. `weights` applies to the
    /// remaining servers.
    zero_weight_count: usize = Parameter::count(
        "weightless", phrase!(
            "Number of zero-weight voters (the servers with the lowest IDs)"
        ), 0..=8, 0).fixed();
}

quorate_core::choices! {
    /// The source of an epoch's initial history.
    pub(crate) enum InitialHistory {
        /// The elected leader's own history.
        Elected = "elected" phrase!("the leader's history (ZooKeeper)");
        /// The most recent history in a quorum.
        Adopted = "adopted" phrase!("the latest history in a quorum (Zab paper)");
    }

    /// The read mode.
    pub(crate) enum ReadMode {
        /// Read local state immediately.
        Local = "local" phrase!("local");
        /// Read local state after a `sync`.
        Synced = "sync" phrase!("after syncing with the leader");
    }
}

//! The Raft settings.

use quorate_core::{Parameter, Phrase, Tick, phrase};

quorate_core::settings! {
    /// The minimum election timeout.
    election_min: Tick =
        Parameter::milliseconds(
            "electionmin",
            phrase!("Minimum election timeout"),
            5..=10_000,
            150,
        ).following_delay();
    /// The maximum election timeout.
    election_max: Tick =
        Parameter::milliseconds(
            "electionmax",
            phrase!("Maximum election timeout"),
            5..=10_000,
            300,
        ).following_delay();
    /// The heartbeat interval.
    heartbeat_interval: Tick =
        Parameter::milliseconds("heartbeat", phrase!("Heartbeat interval"), 1..=5_000, 50)
            .following_delay();
    /// The maximum number of entries per message.
    max_batch_size: u64 =
        Parameter::count("batch", phrase!("Maximum entries per message"), 1..=1_024, 64);
    /// The maximum number of unacknowledged batches per follower.
    max_in_flight: usize =
        Parameter::count("pipeline", phrase!("Maximum in-flight messages per follower"), 1..=64, 8);
    /// The leader's backtracking strategy after a follower rejects AppendEntries.
    backoff: Backoff =
        Parameter::choice("backoff", phrase!("Log backtracking"), Backoff::CHOICES, 2);
    /// True if a leader appends a no-op at the start of its term.
    no_op: bool = Parameter::switch("noop", phrase!("No-op at the start of a term"), true);
    /// True if a server runs PreVote before it starts an election.
    pre_vote: bool = Parameter::switch("prevote", phrase!("PreVote"), false);
    /// True if a leader steps down when a quorum has not responded within an election timeout.
    check_quorum: bool = Parameter::switch(
        "checkquorum",
        phrase!("CheckQuorum (step down without a majority)"),
        false,
    );
    /// The number of servers that start as non-members. These are the servers with the highest IDs,
    /// but server A always starts as a member.
    spares: u32 = Parameter::count(
        "spares",
        phrase!("Spare servers (initially non-members)"),
        0..=8,
        0,
    ).fixed();
    /// The membership change algorithm.
    membership: MembershipAlgorithm =
        Parameter::choice(
            "membership",
            phrase!("Membership changes"),
            MembershipAlgorithm::CHOICES,
            0,
        );
    /// True if a leader leaves a joint configuration as soon as it is committed.
    auto_leave: bool =
        Parameter::switch("autoleave", phrase!("Leave joint consensus automatically"), true);
    /// The number of applied entries between snapshots, or 0 to disable snapshots.
    snapshot_interval: u64 = Parameter::count(
        "snapshot",
        phrase!("Entries between snapshots (0 to disable)"),
        0..=100_000,
        0,
    );
    /// The read mode. It cannot change during a run, because leases survive restarts.
    reads: ReadMode =
        Parameter::choice("reads", phrase!("Read mode"), ReadMode::CHOICES, 0).fixed();
    /// The lease duration, measured on the granting voter's clock.
    lease: Tick =
        Parameter::milliseconds("lease", phrase!("Lease duration"), 10..=10_000, 150)
            .fixed()
            .following_delay();
    /// The maximum clock drift in percent. Randomized tests inject up to 20% drift.
    max_drift_percent: u64 =
        Parameter::count("drift", phrase!("Maximum clock drift (%)"), 20..=50, 20).fixed();
    /// True if CheckQuorum also makes a server reject candidates while its leader is active, as in
    /// etcd.
    sticky_leader: bool =
        Parameter::switch("sticky", phrase!("Leader stickiness (with CheckQuorum)"), false)
            .drawn_separately();
    /// True if a leader's timer always lasts the minimum election timeout, as in etcd.
    fixed_quorum_check: bool =
        Parameter::switch(
            "fixedcheck",
            phrase!("CheckQuorum uses the minimum election timeout"),
            false,
        ).drawn_separately();
}

impl Settings {
    /// True if a server rejects candidates while its leader is active (thesis §4.2.3).
    pub(crate) const fn protects_active_leader(&self) -> bool {
        self.pre_vote || (self.check_quorum && self.sticky_leader)
    }

    /// Warns about a combination of settings that can stall the cluster.
    pub(crate) fn warning(&self) -> Option<&'static Phrase<0>> {
        match *self {
            Self { check_quorum: true, .. } => None,
            Self { reads: ReadMode::Lease, .. } => Some(phrase!(
                "Lease reads without CheckQuorum can stall the cluster: if a leader can reach only \
                 a minority, the followers in that minority keep granting it leases, which can \
                 block every election. Enable checkquorum to prevent this."
            )),
            Self { pre_vote, .. } => pre_vote.then_some(phrase!(
                "PreVote without CheckQuorum can stall the cluster: if a leader can reach only a \
                 minority, the followers in that minority keep rejecting all candidates, which can \
                 block every election. Enable checkquorum to prevent this."
            )),
        }
    }
}

quorate_core::choices! {
    /// The leader's backtracking strategy after a follower rejects AppendEntries.
    pub(crate) enum Backoff {
        /// Go back one entry per rejection.
        Naive = "naive" phrase!("one entry at a time");
        /// Go back to the first entry of the conflicting term.
        Term = "term" phrase!("to the start of the conflicting term");
        /// Both the leader and the follower skip terms that cannot match.
        Fast = "fast" phrase!("leader and follower skip whole terms");
    }

    /// The membership change algorithm.
    pub(crate) enum MembershipAlgorithm {
        /// Add or remove one voter per configuration.
        Single = "single" phrase!("one server at a time");
        /// Change any number of voters through a joint configuration.
        Joint = "joint" phrase!("joint consensus");
    }

    /// The strategy for serving reads.
    pub(crate) enum ReadMode {
        /// Append each read to the log.
        Log = "log" phrase!("through the log");
        /// ReadIndex: respond after a quorum has confirmed the leader's authority.
        Index = "index" phrase!("ReadIndex");
        /// Respond immediately while the leader holds a lease, and fall back to ReadIndex
        /// otherwise.
        Lease = "lease" phrase!("leader lease");
        /// Respond immediately from any server's local state.
        Local = "local" phrase!("local (may be stale)");
    }
}

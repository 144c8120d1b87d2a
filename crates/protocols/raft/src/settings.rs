//! The Raft settings.

use quorate_core::{Parameter, Tick};

use crate::presentation::texts;

quorate_core::settings! {
    /// The minimum election timeout.
    election_min: Tick =
        Parameter::milliseconds("electionmin", &texts::ELECTION_MIN, 5..=10_000, 150);
    /// The maximum election timeout.
    election_max: Tick =
        Parameter::milliseconds("electionmax", &texts::ELECTION_MAX, 5..=10_000, 300);
    /// The heartbeat interval.
    heartbeat_interval: Tick =
        Parameter::milliseconds("heartbeat", &texts::HEARTBEAT_INTERVAL, 1..=5_000, 50);
    /// The maximum number of entries per message.
    max_batch_size: u64 = Parameter::count("batch", &texts::BATCH, 1..=1_024, 64);
    /// The maximum number of unacknowledged batches per follower.
    max_in_flight: usize = Parameter::count("pipeline", &texts::PIPELINE, 1..=64, 8);
    /// The leader's backtracking strategy after a follower rejects AppendEntries.
    backoff: Backoff = Parameter::choice("backoff", &texts::BACKOFF, Backoff::CHOICES, 2);
    /// True if a leader appends a no-op at the start of its term.
    no_op: bool = Parameter::switch("noop", &texts::NO_OP_SWITCH, true);
    /// True if a server runs PreVote before it starts an election.
    pre_vote: bool = Parameter::switch("prevote", &texts::PRE_VOTE_SWITCH, false);
    /// True if a leader steps down when a quorum has not responded within an election timeout.
    check_quorum: bool = Parameter::switch("checkquorum", &texts::CHECK_QUORUM_SWITCH, false);
    /// The number of servers that start as non-members. These are the servers with the highest IDs,
    /// but server A always starts as a member.
    spares: u32 = Parameter::count("spares", &texts::SPARES, 0..=8, 0).fixed();
    /// The membership change algorithm.
    membership: MembershipAlgorithm =
        Parameter::choice("membership", &texts::MEMBERSHIP, MembershipAlgorithm::CHOICES, 0);
    /// True if a leader leaves a joint configuration as soon as it is committed.
    auto_leave: bool = Parameter::switch("autoleave", &texts::AUTO_LEAVE, true);
    /// The number of applied entries between snapshots, or 0 to disable snapshots.
    snapshot_interval: u64 = Parameter::count("snapshot", &texts::SNAPSHOT, 0..=100_000, 0);
    /// The read mode. It cannot change during a run, because leases survive restarts.
    reads: ReadMode = Parameter::choice("reads", &texts::READS, ReadMode::CHOICES, 0).fixed();
    /// The lease duration, measured on the granting voter's clock.
    lease: Tick = Parameter::milliseconds("lease", &texts::LEASE, 10..=10_000, 150).fixed();
    /// The maximum clock drift in percent. Randomized tests inject up to 20% drift.
    max_drift_percent: u64 = Parameter::count("drift", &texts::DRIFT, 20..=50, 20).fixed();
    /// True if CheckQuorum also makes a server reject candidates while its leader is active, as in
    /// etcd.
    sticky_leader: bool =
        Parameter::switch("sticky", &texts::STICKY_LEADER_SWITCH, false).drawn_separately();
    /// True if a leader's timer always lasts the minimum election timeout, as in etcd.
    fixed_quorum_check: bool =
        Parameter::switch("fixedcheck", &texts::FIXED_CHECK_SWITCH, false).drawn_separately();
}

impl Settings {
    /// True if a server rejects candidates while its leader is active (thesis §4.2.3).
    pub(crate) const fn protects_active_leader(&self) -> bool {
        self.pre_vote || (self.check_quorum && self.sticky_leader)
    }
}

quorate_core::choices! {
    /// The leader's backtracking strategy after a follower rejects AppendEntries.
    pub(crate) enum Backoff {
        /// Go back one entry per rejection.
        Naive = "naive" &texts::BACKOFF_NAIVE;
        /// Go back to the first entry of the conflicting term.
        Term = "term" &texts::BACKOFF_TERM;
        /// Both the leader and the follower skip terms that cannot match.
        Fast = "fast" &texts::BACKOFF_FAST;
    }

    /// The membership change algorithm.
    pub(crate) enum MembershipAlgorithm {
        /// Add or remove one voter per configuration.
        Single = "single" &texts::MEMBERSHIP_SINGLE;
        /// Change any number of voters through a joint configuration.
        Joint = "joint" &texts::MEMBERSHIP_JOINT;
    }

    /// The strategy for serving reads.
    pub(crate) enum ReadMode {
        /// Append each read to the log.
        Log = "log" &texts::READS_LOG;
        /// ReadIndex: respond after a quorum has confirmed the leader's authority.
        Index = "index" &texts::READS_INDEX;
        /// Respond immediately while the leader holds a lease, and fall back to ReadIndex
        /// otherwise.
        Lease = "lease" &texts::READS_LEASE;
        /// Respond immediately from any server's local state.
        Local = "local" &texts::READS_LOCAL;
    }
}

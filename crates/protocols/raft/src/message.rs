//! The RequestVote and AppendEntries RPCs (Figure 2). A request and its response are separate
//! messages.

use quorate_core::{Command, NodeId, StableHash, Tick, Unhashed};

use crate::state::Entry;
use crate::state::extensions::{BacktrackingHint, IndexedRead, SnapshotChunk};

/// A Raft message. The transport identifies the sender, so no `candidateId` or `leaderId` is sent.
/// A variant's `term` is the sender's `currentTerm`.
///
/// Add new variants at the end: a shared link contains a digest of the run, which changes if you
/// reorder variants, or add or reorder fields. A field that is only displayed can be
/// [`Unhashed`](quorate_core::Unhashed).
#[derive(Clone, PartialEq, Eq, StableHash, Debug)]
#[allow(missing_docs, reason = "each variant describes its fields")]
pub enum Message {
    /// A candidate requests a vote.
    RequestVote(VoteRequest),
    /// The response to RequestVote.
    VoteResponse(VoteReply),
    /// A leader replicates entries. With no entries, this is a heartbeat.
    AppendEntries(AppendRequest),
    /// `success = true`: the follower has persisted the leader's log up to `match_index`.
    AppendOk { term: u64, match_index: u64 },
    /// `success = false` for the request whose `prevLogIndex` was `rejected_index`.
    AppendRejected { term: u64, rejected_index: u64, hint: BacktrackingHint },
    /// A leader notifies itself that its own log is durable up to `index`.
    Persisted { term: u64, index: u64 },

    // Extensions.
    /// A PreVote request, sent before starting a new term.
    RequestPreVote(VoteRequest),
    /// The response to a PreVote request.
    PreVoteResponse(VoteReply),
    /// A leader tells the transfer target to start an election immediately.
    TimeoutNow { term: u64 },
    /// RequestVote after TimeoutNow. A server processes it even if its leader is still active.
    RequestVoteInTransfer(VoteRequest),
    /// A leader sends a snapshot chunk. [`Self::AppendOk`] acknowledges the last chunk.
    InstallSnapshot(Box<SnapshotChunk>),
    /// The follower has `received` chunks of the snapshot that ends at `index`, and needs more.
    ChunkReceived { term: u64, index: u64, received: u32 },
    /// A leader asks the voters to confirm its leadership: one heartbeat `round` of ReadIndex.
    ConfirmLeader { term: u64, round: u64 },
    /// The response to [`Self::ConfirmLeader`] from a server that has seen no higher term.
    LeaderConfirmed { term: u64, round: u64 },
    /// A follower requests a read index from the leader.
    RequestReadIndex(Command),
    /// The response to [`Self::RequestReadIndex`].
    ReadIndexResponse(IndexedRead),
    /// A leader asks a voter to elect no other leader for a while. `sent_at` is its local time.
    RequestLease { term: u64, sent_at: Tick },
    /// The response to [`Self::RequestLease`], which repeats `sent_at`.
    LeaseGranted { term: u64, sent_at: Tick },
}

/// The arguments of a RequestVote or PreVote request.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub struct VoteRequest {
    /// The term that the candidate is campaigning for.
    pub term: u64,
    /// Index of the candidate's last log entry.
    pub last_log_index: u64,
    /// Term of that entry.
    pub last_log_term: u64,
}

/// The response to a [`VoteRequest`].
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub struct VoteReply {
    /// The term of the request if the vote is granted, and otherwise the voter's current term.
    pub term: u64,
    /// True if the vote or pre-vote is granted.
    pub vote_granted: bool,
    /// The server that the voter prefers to the candidate: either the one that it voted for or its
    /// current leader. Only the property checks read this field.
    pub preferred_server: Unhashed<Option<NodeId>>,
}

impl VoteReply {
    /// Creates a response in which [`Self::preferred_server`] is unset.
    #[must_use]
    pub const fn new(term: u64, vote_granted: bool) -> Self {
        Self { term, vote_granted, preferred_server: Unhashed(None) }
    }
}

/// The arguments of AppendEntries.
#[derive(Clone, PartialEq, Eq, StableHash, Debug)]
pub struct AppendRequest {
    /// The leader's term.
    pub term: u64,
    /// Index of the entry before the new ones.
    pub prev_log_index: u64,
    /// Term of that entry.
    pub prev_log_term: u64,
    /// The entries to store, or none for a heartbeat.
    pub entries: Vec<Entry>,
    /// The leader's commit index.
    pub leader_commit: u64,
}

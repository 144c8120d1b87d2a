//! Protocol messages.

use quorate_core::{Argument, Command, NodeId, NodeSet, SortedMap, StableHash};

/// A unique configuration ID: a sequence number and the processor that proposed it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub struct RingId {
    /// The ring's sequence number. Regular configurations use multiples of [`RING_STEP`], which
    /// leaves the numbers in between for transitional configurations.
    pub number: u64,
    /// The member with the lowest ID.
    pub representative: NodeId,
}

/// The ring number increment. A new ring's number is the highest ring number known to any member
/// plus this value (§6.2.2).
pub(crate) const RING_STEP: u64 = 4;

impl RingId {
    /// Packs the ID into a `u64`. Deliveries use this value to identify their ring.
    #[must_use]
    pub const fn code(self) -> u64 {
        self.number << 16 | self.representative.code() as u64
    }

    /// Unpacks an ID produced by [`RingId::code`].
    #[must_use]
    pub const fn from_code(code: u64) -> Self {
        Self { number: code >> 16, representative: NodeId::new(code as u16) }
    }

    /// Returns the ID of the transitional configuration through which `members` enter this ring.
    ///
    /// Its number is this ring's number minus one, which no regular configuration uses. Groups from
    /// different old rings have different representatives, so the ID is unique. (The paper
    /// subtracts two in §6.2.2 and one in §7.2. Either choice works.)
    #[must_use]
    pub fn transitional(self, members: NodeSet) -> Self {
        let representative = members.first().unwrap_or(self.representative);
        Self { number: self.number.saturating_sub(1), representative }
    }

    /// Returns true if this is the ID of a transitional configuration.
    #[must_use]
    pub const fn is_transitional(self) -> bool {
        !self.number.is_multiple_of(RING_STEP)
    }
}

/// A ring's name in every text, such as `16·C`. The number alone is ambiguous, because both sides
/// of a partition usually pick the same one.
impl From<RingId> for Argument {
    fn from(ring: RingId) -> Self {
        Self::EpochNode(ring.number, ring.representative)
    }
}

/// A sequenced message: a client's command and its delivery guarantee.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub struct RegularMessage {
    /// The ring in which the message was assigned its sequence number.
    pub ring: RingId,
    /// The sequence number in that ring, starting at 1.
    pub seq: u64,
    /// The original sender. Retransmission does not change it.
    pub sender: NodeId,
    /// The client's command.
    pub command: Command,
    /// True for safe delivery, false for agreed delivery.
    pub safe: bool,
}

/// The content of a sequenced message.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub enum Content {
    /// A message that originated in this ring.
    New(RegularMessage),
    /// A message from an old ring, retransmitted during recovery.
    Recovered(RegularMessage),
}

/// The regular token. Only its holder may broadcast.
#[derive(Clone, PartialEq, Eq, StableHash, Debug)]
pub struct Token {
    /// The ring that the token belongs to.
    pub ring: RingId,
    /// `token_seq`: incremented on every hop, to detect retransmitted tokens.
    pub token_seq: u64,
    /// `seq`: the highest sequence number assigned.
    pub seq: u64,
    /// `aru` (all received up to): no member has reported a missing message at or below this
    /// sequence number.
    pub aru: u64,
    /// `aru_id`: the member that lowered `aru`. Only that member may raise it.
    pub aru_id: Option<NodeId>,
    /// The retransmission request list: the sequence numbers of messages that at least one member
    /// is missing.
    pub rtr: Vec<u64>,
    /// The flow control count: the number of broadcasts in the last rotation.
    pub fcc: u32,
    /// The total number of messages queued at all members.
    pub backlog: u32,
    /// The member that set the retransmission flag, if any. During recovery, the flag indicates
    /// that this member still has old messages to retransmit.
    pub retrans_flg: Option<NodeId>,
}

/// A member's entry in the commit token.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub struct MemberEntry {
    /// The member's old ring.
    pub old_ring: RingId,
    /// `old_my_aru`: the member's `aru` in the old ring.
    pub aru: u64,
    /// `high_delivered`: the last sequence number that the member delivered in the old ring.
    pub high_delivered: u64,
    /// The senders whose messages the member must deliver, because it acknowledged those messages
    /// in an earlier recovery attempt.
    pub obligation_set: NodeSet,
}

/// The token that establishes a new ring. It circulates twice before recovery begins.
#[derive(Clone, PartialEq, Eq, StableHash, Debug)]
pub struct CommitToken {
    /// The proposed ring.
    pub ring: RingId,
    /// The members of the proposed ring.
    pub members: NodeSet,
    /// The members' entries, collected on the first rotation.
    pub entries: SortedMap<NodeId, MemberEntry>,
    /// The number of hops so far.
    pub hop_count: u64,
}

/// A Totem message.
#[derive(Clone, PartialEq, Eq, StableHash, Debug)]
pub enum Message {
    /// A broadcast or retransmission of a sequenced message.
    Regular(RegularMessage),
    /// A message from an old ring, rebroadcast with a sequence number in the new ring.
    Recovered {
        /// The new ring.
        ring: RingId,
        /// The sequence number in the new ring.
        seq: u64,
        /// The original message, with its old ring and sequence number.
        original: RegularMessage,
    },
    /// The token, sent to the next member of the ring.
    Token(Token),
    /// A membership proposal, which a processor may broadcast without holding the token. A sender
    /// that lists itself as failed is leaving the ring.
    Join {
        /// All processors known to the sender.
        proc_set: NodeSet,
        /// The processors that the sender considers failed.
        fail_set: NodeSet,
        /// The highest ring number known to the sender.
        ring_number: u64,
    },
    /// The commit token, sent to the next member of the proposed ring.
    Commit(CommitToken),
    /// A periodic broadcast that lets idle rings discover each other.
    Announce(RingId),
}

//! The messages.

use quorate_proto::{Command, KindCode, MessageView, NodeId, NodeSet, SortedMap};

use crate::texts;
use crate::view;

quorate_proto::kinds! {
    REGULAR = "regular" Neutral &texts::KIND_REGULAR;
    RECOVERED = "recovered" Repair &texts::KIND_RECOVERED;
    TOKEN = "token" Lead &texts::KIND_TOKEN;
    JOIN = "join" Ask &texts::KIND_JOIN;
    COMMIT = "commit" Agree &texts::KIND_COMMIT;
    ANNOUNCE = "announce" Beat &texts::KIND_ANNOUNCE;
}

/// Names a configuration for ever: its number, and the processor that proposed it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct RingId {
    /// The ring's sequence number. Regular rings count in steps of [`RING_STEP`], so that there is
    /// room for the transitional configurations between them.
    pub number: u64,
    /// The member with the lowest identifier.
    pub representative: NodeId,
}

/// The amount by which a new ring's number exceeds every number that its members know of (§6.2.1).
pub(crate) const RING_STEP: u64 = 4;

impl RingId {
    /// The identifier in one word, as deliveries name their log.
    #[must_use]
    pub const fn code(self) -> u64 {
        self.number << 16 | self.representative.code() as u64
    }

    /// The identifier behind [`RingId::code`].
    #[must_use]
    pub const fn from_code(code: u64) -> Self {
        Self { number: code >> 16, representative: NodeId::new(code as u16) }
    }

    /// The transitional configuration of these members on their way into this ring. One less than
    /// the ring's number is free on purpose; members of different old rings have different lowest
    /// members. (§6.2.2 says two less, §7.2 one; any number of the gap is unique.)
    #[must_use]
    pub fn transitional(self, members: NodeSet) -> Self {
        let representative = members.first().unwrap_or(self.representative);
        Self { number: self.number.saturating_sub(1), representative }
    }

    /// True if this names a transitional configuration.
    #[must_use]
    pub const fn is_transitional(self) -> bool {
        !self.number.is_multiple_of(RING_STEP)
    }
}

/// A message with its place in the order: a client's command, and how sure its delivery must be.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Regular {
    /// The ring in which it got its number.
    pub ring: RingId,
    /// Its place in the order of that ring, from 1.
    pub number: u64,
    /// Its original sender; whoever repeats it does not change that.
    pub sender: NodeId,
    /// Its command.
    pub command: Command,
    /// True if it may be delivered only when every member has it.
    pub safe: bool,
}

/// The content of a numbered message.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Content {
    /// A message of this ring.
    New(Regular),
    /// A message of an old ring, which the members of the new one hand each other before they
    /// install it.
    Recovered(Regular),
}

/// The token: who holds it may speak.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Token {
    /// The ring that it belongs to.
    pub ring: RingId,
    /// `token_seq`: how often it was passed on, which tells a repeated token from the next one.
    pub hop: u64,
    /// `seq`: the highest number given to a message.
    pub high: u64,
    /// `aru`, all received up to: no member lacks a message up to this number, as far as the token
    /// knows.
    pub aru: u64,
    /// `aru_id`: who lowered it, and alone may raise it.
    pub aru_by: Option<NodeId>,
    /// `rtr`, the retransmission request list: numbers that somebody lacks.
    pub missing: Vec<u64>,
    /// `fcc`, the flow control count: broadcasts in the last rotation.
    pub broadcasts: u32,
    /// Messages that wait for the token, over all members.
    pub backlog: u32,
    /// `retrans_flg`: who still has messages of an old ring to hand on, while the ring is
    /// recovering.
    pub recovering: Option<NodeId>,
}

/// A member's entry on the commit token.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Member {
    /// The ring that it comes from.
    pub old_ring: RingId,
    /// `old_my_aru`: up to where it has received all messages of that ring.
    pub aru: u64,
    /// `high_delivered`: up to where it has delivered them.
    pub delivered: u64,
    /// The senders whose messages it must deliver since an earlier attempt; empty if none got that
    /// far.
    pub obligation: NodeSet,
}

/// The token that makes a ring: it goes round twice before anybody may speak.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct CommitToken {
    /// The ring to be.
    pub ring: RingId,
    /// Its members.
    pub members: NodeSet,
    /// Their entries, filled in on the first rotation.
    pub entries: SortedMap<NodeId, Member>,
    /// The number of times that it was passed on.
    pub hop: u64,
}

/// A message.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// To all: a numbered message, for the first time or repeated.
    Regular(Regular),
    /// To all: a message of an old ring under a number of the new one.
    Recovered {
        /// The new ring.
        ring: RingId,
        /// The number there.
        number: u64,
        /// The message, with its old ring and number.
        old: Regular,
    },
    /// To the next one of the ring: the token.
    Token(Token),
    /// To all, without the token: whom the sender wants to form a ring with. A sender that lists
    /// itself as failed takes its leave.
    Join {
        /// Everybody it has heard of.
        processors: NodeSet,
        /// Those of them that it considers failed.
        failed: NodeSet,
        /// The highest ring number that it knows of.
        ring_number: u64,
    },
    /// To the next one of the ring to be.
    Commit(CommitToken),
    /// To all, now and then: this ring exists. Rings without traffic would not find each other.
    Announce(RingId),
}

impl quorate_proto::Message for Message {
    fn view(&self) -> MessageView {
        view::message(self)
    }

    fn kind(&self) -> KindCode {
        match self {
            Self::Regular(_) => kind::REGULAR,
            Self::Recovered { .. } => kind::RECOVERED,
            Self::Token(_) => kind::TOKEN,
            Self::Join { .. } => kind::JOIN,
            Self::Commit(_) => kind::COMMIT,
            Self::Announce(_) => kind::ANNOUNCE,
        }
    }
}

//! The messages.

use quorate_proto::{Fact, KindCode, MessageView, RequestId, Text, Tick, Value};

use super::tree::Hashed;
use super::{Item, Timestamp, texts};
use crate::mail::{describe_letter, describe_receipt};

quorate_proto::kinds! {
    MAIL = "mail" Lead &texts::KIND_LETTER;
    RECEIVED = "received" Agree &texts::KIND_RECEIVED;
    RUMOR = "rumor" Lead &texts::KIND_RUMOR;
    FEEDBACK = "feedback" Agree &texts::KIND_FEEDBACK;
    CHECKSUM = "checksum" Beat &texts::KIND_CHECKSUM;
    NEWEST = "newest" Repair &texts::KIND_NEWEST;
    TREE = "tree" Beat &texts::KIND_TREE;
    ASK = "ask" Ask &texts::KIND_ASK;
    ENTRIES = "entries" Repair &texts::KIND_ENTRIES;
}

/// A message.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// Direct mail: one update for one site.
    Mail(Item),
    /// The update of this timestamp, or a later one of its key, is on disk.
    Received(Timestamp),
    /// Tells an item that is hot.
    Rumor(Item),
    /// Tells the teller whether that was news.
    Feedback {
        /// The request that brought the update.
        id: RequestId,
        /// True if the receiver did not know it.
        needed: bool,
    },
    /// The checksum of the sender's store, to be compared with the receiver's.
    Checksum(u64),
    /// Items by their age, the newest first: those from `since` on, but not from `until` on.
    Newest {
        /// The start of the comparison, by the clock of the site that began it.
        began: Tick,
        /// The earliest time that is covered.
        since: Tick,
        /// The time before which the covered ones lie.
        until: Tick,
        /// Those that the sender has; in an answer, those that the other one has not.
        items: Vec<Item>,
        /// In an answer, the checksum of the sender's store after it has stored what it was sent.
        checksum: Option<u64>,
    },
    /// Hashes of one level of the sender's Merkle tree.
    Tree {
        /// The level, from 0 for the root.
        level: u8,
        /// Places in the level, with their hashes.
        nodes: Vec<Hashed>,
    },
    /// Asks for all items below these leaves of the tree; for everything if there are none.
    Ask {
        /// The leaves.
        leaves: Vec<u8>,
    },
    /// The sender's items below these leaves of the tree; everything if there are none.
    Entries {
        /// The items.
        items: Vec<Item>,
        /// The leaves.
        leaves: Vec<u8>,
        /// True if the receiver is to answer with what the sender lacks.
        answer: bool,
    },
}

impl quorate_proto::Message for Message {
    fn kind(&self) -> KindCode {
        match self {
            Self::Mail(_) => kind::MAIL,
            Self::Received(_) => kind::RECEIVED,
            Self::Rumor(_) => kind::RUMOR,
            Self::Feedback { .. } => kind::FEEDBACK,
            Self::Checksum(_) => kind::CHECKSUM,
            Self::Newest { .. } => kind::NEWEST,
            Self::Tree { .. } => kind::TREE,
            Self::Ask { .. } => kind::ASK,
            Self::Entries { .. } => kind::ENTRIES,
        }
    }

    fn view(&self) -> MessageView {
        let (label, fields) = match self {
            Self::Mail(item) => return describe_letter(item),
            Self::Received(timestamp) => return describe_receipt(*timestamp),
            Self::Rumor(item) => {
                (texts::SAYS.with([item.operation().into()]), vec![timestamp(item)])
            }
            Self::Feedback { id, needed } => (
                if *needed { texts::NEWS.text() } else { texts::OLD_NEWS.text() },
                vec![
                    Fact::volatile(&texts::ASKED_BY, Value::Node(id.client)),
                    Fact::volatile(&texts::REQUEST, Value::Number(id.sequence.into())),
                ],
            ),
            Self::Checksum(checksum) => (
                texts::CHECKSUM_SHORT.text(),
                vec![Fact::volatile(&texts::CHECKSUM, Value::Number(digits(*checksum)))],
            ),
            Self::Newest { since, items, checksum, .. } => (
                in_short(items),
                vec![
                    listed(items),
                    Fact::volatile(&texts::SINCE, Value::Span(*since)),
                    Fact::volatile(
                        &texts::CHECKSUM,
                        checksum.map_or(Value::Nothing, |sum| Value::Number(digits(sum))),
                    ),
                ],
            ),
            Self::Tree { level, nodes } => (
                texts::TREE_SHORT.with([u32::from(*level).into()]),
                nodes
                    .iter()
                    .map(|(index, hash)| {
                        let place = Value::Pair((*level).into(), (*index).into());
                        let hash = Value::Number(digits(*hash));
                        Fact::volatile(&texts::TREE_NODE, Value::List(vec![place, hash]))
                    })
                    .collect(),
            ),
            Self::Ask { leaves } => (texts::ASK_SHORT.text(), vec![below(leaves)]),
            Self::Entries { items, leaves, answer } => (
                in_short(items),
                vec![
                    listed(items),
                    below(leaves),
                    Fact::volatile(&texts::WANTS_ANSWER, Value::Flag(*answer)),
                ],
            ),
        };
        MessageView { label, fields }
    }
}

impl Message {
    /// The number of items that it carries.
    #[must_use]
    pub const fn items(&self) -> usize {
        match self {
            Self::Mail(_) | Self::Rumor(_) => 1,
            Self::Newest { items, .. } | Self::Entries { items, .. } => items.len(),
            Self::Received(_)
            | Self::Feedback { .. }
            | Self::Checksum(_)
            | Self::Tree { .. }
            | Self::Ask { .. } => 0,
        }
    }
}

/// The last four digits of a checksum or hash: enough for eyes to compare.
pub(super) const fn digits(checksum: u64) -> i64 {
    (checksum % 10_000) as i64
}

/// The label of a message: one item whole, or how many there are.
fn in_short(items: &[Item]) -> Text {
    match items {
        [] => texts::NO_ITEMS.text(),
        [item] => texts::SAYS.with([item.operation().into()]),
        _ => texts::ITEMS_SHORT.with([items.len().into()]),
    }
}

fn timestamp(item: &Item) -> Fact {
    Fact::volatile(&texts::TIMESTAMP, Value::Span(item.timestamp.time))
}

fn listed(items: &[Item]) -> Fact {
    let items = items.iter().map(|item| Value::Operation(item.operation())).collect();
    Fact::volatile(&texts::ITEMS, Value::List(items))
}

fn below(leaves: &[u8]) -> Fact {
    let leaves = leaves.iter().map(|leaf| Value::Number((*leaf).into())).collect();
    Fact::volatile(&texts::LEAVES, Value::List(leaves))
}

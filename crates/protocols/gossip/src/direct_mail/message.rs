//! The messages.

use quorate_proto::{KindCode, MessageView};

use super::texts;
use super::{Timestamp, Update};
use crate::mail::{describe_letter, describe_receipt};

quorate_proto::kinds! {
    LETTER = "letter" Lead &texts::KIND_LETTER;
    RECEIVED = "received" Agree &texts::KIND_RECEIVED;
}

/// A message.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// One update for one site.
    Letter(Update),
    /// The update of this timestamp, or a later one of its key, is on disk.
    Received(Timestamp),
}

impl quorate_proto::Message for Message {
    fn kind(&self) -> KindCode {
        match self {
            Self::Letter(_) => kind::LETTER,
            Self::Received(_) => kind::RECEIVED,
        }
    }

    fn view(&self) -> MessageView {
        match self {
            Self::Letter(update) => describe_letter(update),
            Self::Received(timestamp) => describe_receipt(*timestamp),
        }
    }
}

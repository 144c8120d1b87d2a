//! The messages.

use quorate_proto::{Fact, Key, KindCode, MessageView, Operation, RequestId, Tick, Value};

use super::places::RENAMED;
use super::texts;

quorate_proto::kinds! {
    RUMOR = "rumor" Lead &texts::KIND_RUMOR;
    FEEDBACK = "feedback" Agree &texts::KIND_FEEDBACK;
    PULL = "pull" Ask &texts::KIND_PULL;
    CALL = "call" Neutral &texts::KIND_CALL;
    ACCEPT = "accept" Neutral &texts::KIND_ACCEPT;
    BUSY = "busy" Refuse &texts::KIND_BUSY;
}

/// One update of one client: what a rumor says.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Update {
    /// The request that brought it, and its identity for ever.
    pub id: RequestId,
    /// Where the value belongs.
    pub key: Key,
    /// The value.
    pub value: i64,
    /// When the site that took the update from its client did so, by that site's clock.
    pub timestamp: Tick,
}

impl Update {
    /// The update as the client asked for it.
    #[must_use]
    pub const fn operation(&self) -> Operation {
        Operation::Set { key: self.key, value: self.value }
    }

    /// The same under another name, as a bug has it: the number of its request with the highest bit
    /// set, which no client ever reaches.
    #[must_use]
    pub(super) const fn renamed(self) -> Self {
        Self { id: RequestId { sequence: self.id.sequence | RENAMED, ..self.id }, ..self }
    }

    /// Newer updates of a key win over older ones, in the same order at every site: by timestamp
    /// (Demers et al. §1.1), and of equal ones by the request's identity.
    #[must_use]
    pub const fn age(&self) -> (Tick, u32, u16) {
        (self.timestamp, self.id.sequence, self.id.client.code())
    }
}

/// A message.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// Tells one hot rumor: pushed, or in answer to a pull. The only kind that counts as traffic.
    Rumor(Update),
    /// Tells the teller whether the rumor was news, so that it can lose interest.
    Feedback {
        /// The rumor.
        id: RequestId,
        /// True if the receiver was susceptible.
        needed: bool,
        /// With minimization: how many useless contacts in a row the receiver has had itself, if it
        /// still tells the rumor.
        counter: Option<u32>,
    },
    /// Asks the receiver for its hot rumors.
    Pull,
    /// Asks whether the receiver has a connection free in this cycle.
    Call,
    /// Takes the call: the caller may talk.
    Accept,
    /// Turns the call away: all connections of this cycle are taken.
    Busy,
}

impl quorate_proto::Message for Message {
    fn kind(&self) -> KindCode {
        match self {
            Self::Rumor(_) => kind::RUMOR,
            Self::Feedback { .. } => kind::FEEDBACK,
            Self::Pull => kind::PULL,
            Self::Call => kind::CALL,
            Self::Accept => kind::ACCEPT,
            Self::Busy => kind::BUSY,
        }
    }

    fn view(&self) -> MessageView {
        let (label, fields) = match self {
            Self::Rumor(update) => (
                texts::SAYS.with([update.operation().into()]),
                vec![
                    Fact::volatile(&texts::UPDATE, Value::Operation(update.operation())),
                    Fact::volatile(&texts::ASKED_BY, Value::Node(update.id.client)),
                    Fact::volatile(&texts::REQUEST, Value::Number(update.id.sequence.into())),
                    Fact::volatile(&texts::TIMESTAMP, Value::Span(update.timestamp)),
                ],
            ),
            Self::Feedback { id, needed, counter } => {
                let mut fields = vec![
                    Fact::volatile(&texts::ASKED_BY, Value::Node(id.client)),
                    Fact::volatile(&texts::REQUEST, Value::Number(id.sequence.into())),
                    Fact::volatile(&texts::WAS_NEWS, Value::Flag(*needed)),
                ];
                if let Some(counter) = counter {
                    let counter = Value::Number((*counter).into());
                    fields.push(Fact::volatile(&texts::COUNTER, counter));
                }
                (if *needed { texts::NEWS.text() } else { texts::OLD_NEWS.text() }, fields)
            }
            Self::Pull => (texts::PULL.text(), Vec::new()),
            Self::Call => (texts::CALL.text(), Vec::new()),
            Self::Accept => (texts::ACCEPT.text(), Vec::new()),
            Self::Busy => (texts::BUSY.text(), Vec::new()),
        };
        MessageView { label, fields }
    }
}

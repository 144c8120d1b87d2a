//! The messages: three messages make an exchange, and a fourth one is a farewell.

use quorate_proto::{ENTRIES_SHOWN_MAX, Fact, KindCode, MessageView, NodeId, Text, Value};

use super::{Delta, Digest, texts};

quorate_proto::kinds! {
    SYN = "syn" Ask &texts::SYN;
    SYNACK = "synack" Repair &texts::SYN_ACK;
    ACK = "ack" Repair &texts::ACK;
    LEAVE = "leave" Lead &texts::LEAVE;
}

/// Names an exchange for whoever began it, in whichever of its lives.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Exchange {
    /// The generation of whoever began it.
    pub generation: u32,
    /// Its count of exchanges.
    pub number: u32,
}

/// A message.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// This is how much I know of everybody.
    Syn {
        /// The exchange.
        exchange: Exchange,
        /// The sender's greatest rate and the one that it wants, if rates are shared.
        rate: Option<super::Rate>,
        /// The sender's digests.
        digests: Vec<Digest>,
    },
    /// This is what you lack, and how much I know myself.
    SynAck {
        /// The exchange.
        exchange: Exchange,
        /// The rate that the sender gives away.
        gift: u32,
        /// The sender's digests.
        digests: Vec<Digest>,
        /// The entries that the receiver lacks.
        deltas: Vec<Delta>,
    },
    /// And this is what you lack.
    Ack {
        /// The entries that the receiver lacks.
        deltas: Vec<Delta>,
    },
    /// I am leaving.
    Leave {
        /// The sender's last sign of life.
        digest: Digest,
    },
}

impl quorate_proto::Message for Message {
    fn kind(&self) -> KindCode {
        match self {
            Self::Syn { .. } => kind::SYN,
            Self::SynAck { .. } => kind::SYNACK,
            Self::Ack { .. } => kind::ACK,
            Self::Leave { .. } => kind::LEAVE,
        }
    }

    fn view(&self) -> MessageView {
        let mut fields = Vec::new();
        if let Self::Syn { digests, .. } | Self::SynAck { digests, .. } = self {
            fields.push(Fact::volatile(&texts::DIGEST, digest(digests)));
        }
        if let Self::SynAck { deltas, .. } | Self::Ack { deltas } = self {
            fields.push(Fact::volatile(&texts::DELTA, entries(deltas)));
            fields.push(Fact::volatile(&texts::UP_TO, ends(deltas)));
        }
        match self {
            Self::Syn { rate: Some(rate), .. } => {
                let number = |number: u32| Value::Number(number.into());
                fields.push(Fact::volatile(&texts::RATE, number(rate.most)));
                fields.push(Fact::volatile(&texts::RATE_WANTED, number(rate.wanted)));
            }
            Self::SynAck { gift, .. } if *gift > 0 => {
                fields.push(Fact::volatile(&texts::GIFT, Value::Number((*gift).into())));
            }
            Self::Leave { digest } => {
                let generation = Value::Epoch(digest.known.generation.into());
                fields.push(Fact::volatile(&texts::GENERATION, generation));
            }
            Self::Syn { .. } | Self::SynAck { .. } | Self::Ack { .. } => {}
        }
        MessageView { label: self.label(), fields }
    }
}

impl Message {
    /// The deltas that it carries.
    #[must_use]
    pub fn deltas(&self) -> &[Delta] {
        match self {
            Self::SynAck { deltas, .. } | Self::Ack { deltas } => deltas,
            Self::Syn { .. } | Self::Leave { .. } => &[],
        }
    }

    /// In which generation a participant is, as the message has it.
    #[must_use]
    pub fn generation_of(&self, participant: NodeId) -> Option<u32> {
        let digests = match self {
            Self::Syn { digests, .. } | Self::SynAck { digests, .. } => digests,
            Self::Leave { digest } => std::slice::from_ref(digest),
            Self::Ack { .. } => &[],
        };
        let digest = digests.iter().find(|digest| digest.participant == participant);
        let delta = self.deltas().iter().find(|delta| delta.participant == participant);
        let known = digest.map(|digest| digest.known).or_else(|| delta.map(|delta| delta.known));
        known.map(|known| known.generation)
    }

    /// A short label of its contents.
    fn label(&self) -> Text {
        let mut carried = self.deltas().iter().flat_map(|delta| &delta.entries);
        match (self, carried.next(), carried.count()) {
            (Self::Syn { digests, .. }, ..) if digests.len() == 1 => texts::SYN_SHORTEST.text(),
            (Self::Syn { digests, .. }, ..) => texts::SYN_SHORT.with([digests.len().into()]),
            (Self::Leave { .. }, ..) => texts::LEAVE_SHORT.text(),
            (_, None, _) => texts::NOTHING_SHORT.text(),
            (_, Some(only), 0) => texts::ENTRY_SHORT.with([only.operation().into()]),
            (_, Some(_), others) => texts::ENTRIES_SHORT.with([(others + 1).into()]),
        }
    }
}

/// The greatest version of each participant that the sender knows.
fn digest(digests: &[Digest]) -> Value {
    let say = |digest: &Digest| {
        let known = digest.known;
        let arguments = [digest.participant.into(), known.generation.into(), known.max.into()];
        Value::Text(texts::KNOWS.with(arguments))
    };
    Value::List(digests.iter().take(ENTRIES_SHOWN_MAX).map(say).collect())
}

fn entries(deltas: &[Delta]) -> Value {
    let all = deltas.iter().flat_map(|delta| delta.entries.iter().map(move |it| (delta, it)));
    let say = |(delta, entry): (&Delta, &super::Entry)| {
        let arguments = [delta.participant.into(), entry.version.into(), entry.operation().into()];
        Value::Text(texts::ENTRY.with(arguments))
    };
    Value::List(all.take(ENTRIES_SHOWN_MAX).map(say).collect())
}

fn ends(deltas: &[Delta]) -> Value {
    let say = |delta: &Delta| {
        Value::Text(texts::SPAN.with([
            delta.participant.into(),
            delta.from.into(),
            delta.to.into(),
        ]))
    };
    Value::List(deltas.iter().take(ENTRIES_SHOWN_MAX).map(say).collect())
}

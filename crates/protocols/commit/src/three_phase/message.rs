//! Messages specific to three-phase commit.

use quorate_core::{Field, KindCode, MessageView, StableHash, Value};

use super::presentation::texts;
use crate::ballot::Ballot;
use crate::disk::Decision;

crate::message::commit_kinds! {
    PRECOMMIT = "precommit" Leader &texts::PRECOMMIT;
    PREABORT = "preabort" Rejection &texts::PREABORT;
    ATTEMPT_ACK = "attempt-ack" Success &crate::presentation::texts::ACK;
    STATE_REQUEST = "state-request" Request &texts::STATE_REQUEST;
    STATE = "state" Neutral &texts::STATE;
    REJECTED = "rejected" Rejection &crate::presentation::texts::REJECTED;
}

/// An attempt to reach a decision: a precommit or a preabort.
#[derive(Clone, Copy, StableHash, Debug)]
pub(super) struct Attempt {
    pub(super) ballot: Ballot,
    pub(super) decision: Decision,
}

impl Attempt {
    pub(super) fn to_value(attempt: Option<Self>) -> Value {
        attempt.map_or(Value::Nothing, |Self { ballot, decision }| {
            Value::Text(texts::ATTEMPT.with([decision.into(), ballot.into()]))
        })
    }
}

/// A message tagged with its ballot.
#[derive(Clone, Copy, StableHash, Debug)]
pub struct BallotMessage {
    pub(super) ballot: Ballot,
    pub(super) body: BallotBody,
}

/// The content of a [`BallotMessage`].
#[derive(Clone, Copy, StableHash, Debug)]
pub(super) enum BallotBody {
    /// The sender is taking over and requests the receiver's state.
    StateRequest,
    /// The sender's latest precommit or preabort, or `None` if the sender is still in the prepared
    /// state.
    State(Option<Attempt>),
    /// A request to precommit or preabort.
    Attempt(Decision),
    /// The sender has logged the attempt.
    Ack,
    /// A rejection. The message carries the higher ballot that the sender has already joined.
    Rejected,
}

impl quorate_core::Message for BallotMessage {
    fn kind(&self) -> KindCode {
        match self.body {
            BallotBody::StateRequest => kind::STATE_REQUEST,
            BallotBody::State(_) => kind::STATE,
            BallotBody::Attempt(Decision::Commit) => kind::PRECOMMIT,
            BallotBody::Attempt(Decision::Abort) => kind::PREABORT,
            BallotBody::Ack => kind::ATTEMPT_ACK,
            BallotBody::Rejected => kind::REJECTED,
        }
    }

    fn view(&self) -> MessageView {
        let mut fields = vec![Field::volatile(
            &crate::presentation::texts::BALLOT,
            Value::Number(self.ballot.into()),
        )];
        if let BallotBody::State(attempt) = self.body {
            fields.push(Field::volatile(&texts::LAST_ATTEMPT, Attempt::to_value(attempt)));
        }
        MessageView { label: KINDS[self.kind().index()].label.text(), fields }
    }
}

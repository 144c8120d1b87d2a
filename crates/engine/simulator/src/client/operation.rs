//! One operation from its client's point of view.

use quorate_core::{Command, Operation, OperationResult, Outcome, Tick};

/// One operation from the client's point of view. These operations are the input to the history
/// checkers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClientOperation {
    /// The command.
    pub command: Command,
    /// The time from which its latency counts. During a probe, it may have waited for a session.
    pub arrived: Tick,
    /// The time of the first attempt.
    pub invoked: Tick,
    /// The response time and outcome, or `None` if the outcome is unknown.
    pub returned: Option<(Tick, Outcome)>,
    /// If a read returned several concurrent versions, the newest. The history has it in place of
    /// the value in `returned`.
    pub newest_sibling: Option<OperationResult>,
    /// The reason why the client will never receive a response, if there is one.
    pub no_response: Option<NoResponse>,
    /// True if any attempt has timed out.
    pub has_timed_out: bool,
    /// True if an action issued the request, rather than the background workload or a probe.
    pub is_scripted: bool,
}

/// The reason why a client receives no response.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NoResponse {
    /// The client does not wait for one. A store still notes when and what it would have responded.
    NotAwaited(Option<(Tick, Outcome)>),
    /// The client gave up at this time.
    GaveUp(Tick),
}

impl ClientOperation {
    /// True for any operation but a read.
    #[must_use]
    pub const fn is_write(&self) -> bool {
        !matches!(self.command.operation, Operation::Get { .. })
    }

    /// True if the protocol rejected the request. A failed compare-and-set was executed.
    #[must_use]
    pub const fn is_refused(&self) -> bool {
        matches!(self.returned, Some((_, Outcome::Rejected)))
    }

    /// The time at which the client received a response other than a refusal.
    #[must_use]
    pub const fn served_at(&self) -> Option<Tick> {
        match self.returned {
            Some((time, Outcome::Done(_))) => Some(time),
            _ => None,
        }
    }

    /// The response as the history records it: the one that the client received, or that it would
    /// have been sent if it had waited.
    #[must_use]
    pub const fn response(&self) -> Option<(Tick, Outcome)> {
        match (self.no_response, self.returned, self.newest_sibling) {
            (Some(NoResponse::NotAwaited(noted)), ..) => noted,
            (_, Some((time, _)), Some(newest)) => Some((time, Outcome::Done(newest))),
            _ => self.returned,
        }
    }

    /// The time of a successful response, and the key's value after the operation.
    #[must_use]
    pub const fn acknowledgment(&self) -> Option<(Tick, Option<i64>)> {
        match self.response() {
            Some((time, Outcome::Done(OperationResult::Value(value)))) => Some((time, value)),
            _ => None,
        }
    }

    /// The time of its acknowledgment, or the end of time if it has none.
    pub(crate) fn acknowledged_at(&self) -> Tick {
        self.acknowledgment().map_or(Tick::MAX, |(time, _)| time)
    }

    /// The time until which the client has waited by `now`, or `None` if it does not wait.
    #[must_use]
    pub const fn waited_until(&self, now: Tick) -> Option<Tick> {
        match (self.returned, self.no_response) {
            (Some((time, _)), _) | (_, Some(NoResponse::GaveUp(time))) => Some(time),
            (None, Some(NoResponse::NotAwaited(_))) => None,
            (None, None) => Some(now),
        }
    }

    /// True if this operation was acknowledged before `other` began. Within one tick, only the
    /// operations of one session have a known order.
    pub(crate) fn precedes(&self, other: &Self) -> bool {
        let Some((time, _)) = self.acknowledgment() else { return false };
        let is_earlier_request = self.command.id.client == other.command.id.client
            && self.command.id.sequence < other.command.id.sequence;
        time < other.invoked || (is_earlier_request && time == other.invoked)
    }
}

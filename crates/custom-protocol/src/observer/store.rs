//! Checks that the replies of a key-value store are linearizable.
//!
//! A reply counts from the moment that a node sends it, even if it is lost, because the client
//! might have received it.

use std::collections::BTreeMap;

use quorate_core::{
    Argument, Command, DeliveredContent, Digest, Finding, NodeId, Operation, OperationResult,
    PooledString, RequestId, Service, Text, text,
};
use quorate_history_checker::{OnlineChecker, ServiceModel, Verdict};

use super::deliveries::describe;
use crate::request;

/// This many search steps count as one interpreter operation.
const STEPS_PER_WORK: u64 = 4;
/// The number of results remembered per request. Other results are checked again if they recur.
const RESULTS_MAX: usize = 8;

#[derive(Clone)]
pub(super) struct StoreChecker {
    checker: OnlineChecker<ServiceModel>,
    requests: BTreeMap<NodeId, LatestRequest>,
    /// The checker's logical clock, which counts invocations and responses.
    events: u64,
    /// The verdict after the previous response.
    verdict: Verdict,
    /// The digest of the invocations and responses, in order.
    pub(super) digest: u64,
}

/// A client's latest request. The client ignores replies to earlier requests.
#[derive(Clone)]
struct LatestRequest {
    command: Command,
    /// The index of the request in the checker's history.
    call: usize,
    /// The results that have been checked, starting with that of the first reply.
    results: Vec<OperationResult>,
    is_rejected: bool,
}

impl LatestRequest {
    const fn is_pending(&self) -> bool {
        self.results.is_empty() && !self.is_rejected
    }
}

impl StoreChecker {
    pub(super) fn new() -> Self {
        Self {
            checker: OnlineChecker::new(ServiceModel(Service::RequestResponse)),
            requests: BTreeMap::new(),
            events: 0,
            verdict: Verdict::Yes,
            digest: 0,
        }
    }

    pub(super) const fn work(&self) -> u64 {
        self.checker.search_steps() / STEPS_PER_WORK
    }

    pub(super) fn on_request(&mut self, command: &Command) {
        self.events += 1;
        self.digest = Digest::of(&(self.digest, command));
        let client = command.id.client;
        let call = self.checker.invoke(client.index() as u32, self.events, command.operation);
        let request =
            LatestRequest { command: *command, call, results: Vec::new(), is_rejected: false };
        if let Some(previous) =
            self.requests.insert(client, request).filter(LatestRequest::is_pending)
        {
            self.checker.abandon(previous.call);
        }
    }

    /// Starts a new attempt if the request was rejected. If a rejection is lost, the client
    /// retries, and the retry may succeed.
    pub(super) fn reopen(&mut self, id: RequestId) {
        if let Some(&mut LatestRequest { command, is_rejected: true, .. }) = self.latest(id) {
            self.on_request(&command);
        }
    }

    /// Records that a request must not take effect.
    pub(super) fn on_rejection(&mut self, node: NodeId, id: RequestId) -> Option<Finding> {
        let request = self.latest(id).filter(|request| request.is_pending())?;
        request.is_rejected = true;
        let LatestRequest { command, call, .. } = *request;
        self.digest = Digest::of(&(self.digest, id));
        self.checker.reject(call);
        self.decide(|| {
            text!(
                "{node} rejected {request}, but an earlier reply shows that the request took \
                 effect",
                request = describe(&DeliveredContent::Command(command))
            )
        })
    }

    /// Checks a successful reply. A write must have the same result in every reply, because the
    /// client may receive any of them. A read or a failed compare-and-set has no side effects, so
    /// it may be executed again, but each of its results must be linearizable on its own.
    pub(super) fn on_reply(
        &mut self,
        node: NodeId,
        id: RequestId,
        result: OperationResult,
    ) -> Option<Finding> {
        self.reopen(id);
        let request = self.latest(id).filter(|request| !request.results.contains(&result))?;
        let first = request.results.first().copied();
        request.results.truncate(RESULTS_MAX - 1);
        request.results.push(result);
        let LatestRequest { command, call, .. } = *request;
        let request = || describe(&DeliveredContent::Command(command));
        let violation = || {
            text!(
                "{node} replied {result} to {request}, which violates linearizability",
                result = format_result(result),
                request = request()
            )
        };
        let Some(first) = first else {
            self.events += 1;
            self.digest = Digest::of(&(self.digest, id, result));
            self.checker.complete(call, self.events, Some(result));
            return self.decide(violation);
        };
        match (command.operation, first, result) {
            (Operation::Get { .. }, ..)
            | (_, OperationResult::Mismatch(_), OperationResult::Mismatch(_)) => {
                finding(self.checker.decide_with(call, self.events + 1, &result), violation)
            }
            (_, OperationResult::Mismatch(_), _) => Some(Finding::NotChecked(text!(
                "a compare-and-set failed and then succeeded on a retry, so its result depends on \
                 which reply the client received"
            ))),
            _ => Some(Finding::Violated(text!(
                "{node} replied {result} to {request}, but an earlier reply to the same request \
                 was {first_result}",
                result = format_result(result),
                request = request(),
                first_result = format_result(first)
            ))),
        }
    }

    fn latest(&mut self, id: RequestId) -> Option<&mut LatestRequest> {
        self.requests.get_mut(&id.client).filter(|request| request.command.id == id)
    }

    /// Checks the history after a response. That response is known to be the cause of a violation
    /// only if the history was linearizable before it.
    fn decide(&mut self, violation: impl FnOnce() -> Text) -> Option<Finding> {
        let previous = self.verdict;
        if previous == Verdict::No {
            return None;
        }
        self.verdict = self.checker.decide();
        finding(self.verdict, || {
            if previous == Verdict::Yes {
                violation()
            } else {
                text!("the replies so far are not linearizable")
            }
        })
    }
}

fn finding(verdict: Verdict, violation: impl FnOnce() -> Text) -> Option<Finding> {
    match verdict {
        Verdict::Yes => None,
        Verdict::No => Some(Finding::Violated(violation())),
        Verdict::Unknown => Some(Finding::NotChecked(text!(
            "the search for a linearization reached its limit; use fewer clients, or export the \
             history and pass it to `quorate check`"
        ))),
    }
}

/// Formats a result in Rhai syntax.
pub(super) fn format_result(result: OperationResult) -> Argument {
    let text = crate::value::format_dynamic(&request::result_to_dynamic(result));
    PooledString::new(&text.unwrap_or_default()).into()
}

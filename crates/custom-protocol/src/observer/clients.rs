//! The built-in checks on client requests and replies.

use quorate_core::{
    Command, DeliveredContent, Digest, Finding, NodeId, OperationResult, RequestId, Service,
    SharedVec, StableHash, Text, text,
};

use super::store::{StoreChecker, format_result};
use crate::declarations::Check;
use crate::definition::Definition;
use crate::request;
use crate::sandbox::Reply;

/// The requests and replies of a run. They are recorded only if a property needs them.
#[derive(Clone)]
pub(super) struct ClientLog {
    needs_requests: bool,
    needs_replies: bool,
    pub(super) requests: SharedVec<Command>,
    pub(super) replies: SharedVec<Reply>,
    specification: Specification,
    /// The digest of the recorded requests and replies, in order.
    digest: u64,
}

/// The consistency condition that replies must satisfy.
#[derive(Clone)]
enum Specification {
    None,
    /// All replies must have the same result as the first reply.
    Decision(Option<(NodeId, OperationResult)>),
    /// The replies must be linearizable.
    Store(Box<StoreChecker>),
}

impl StableHash for ClientLog {
    fn stable_hash(&self, digest: &mut Digest) {
        self.digest.stable_hash(digest);
        match &self.specification {
            Specification::Decision(Some((_, result))) => result.stable_hash(digest),
            Specification::Store(store) => digest.word(store.digest),
            Specification::Decision(None) | Specification::None => {}
        }
    }
}

impl ClientLog {
    pub(super) fn new(definition: &Definition) -> Self {
        let plan = &definition.plan;
        let specification = match definition.meta.service {
            Service::SingleDecision
                if plan.has_any(&[Check::Agreement, Check::Linearizability]) =>
            {
                Specification::Decision(None)
            }
            Service::RequestResponse if plan.has_any(&[Check::Linearizability]) => {
                Specification::Store(Box::new(StoreChecker::new()))
            }
            _ => Specification::None,
        };
        Self {
            needs_requests: plan.needs_requests(),
            needs_replies: plan.needs_replies(),
            requests: SharedVec::new(),
            replies: SharedVec::new(),
            specification,
            digest: 0,
        }
    }

    pub(super) fn request(&self, id: RequestId) -> Option<Command> {
        self.requests.iter().rfind(|request| request.id == id).copied()
    }

    pub(super) fn record_request(&mut self, command: &Command) {
        if !self.needs_requests {
            return;
        }
        self.requests.push(*command);
        self.digest = Digest::of(&(self.digest, command));
        if let Specification::Store(store) = &mut self.specification {
            store.on_request(command);
        }
    }

    /// The linearizability checker, if the protocol is a store and enables that check.
    pub(super) fn store(&mut self) -> Option<&mut StoreChecker> {
        if let Specification::Store(store) = &mut self.specification { Some(store) } else { None }
    }

    /// The cost of the checks so far, in interpreter operations.
    pub(super) fn work(&self) -> u64 {
        if let Specification::Store(store) = &self.specification { store.work() } else { 0 }
    }

    /// Records a successful reply, and checks it against the specification.
    pub(super) fn record_reply(
        &mut self,
        node: NodeId,
        id: RequestId,
        result: OperationResult,
    ) -> Option<Finding> {
        if let Some(request) = self.needs_replies.then(|| self.request(id)).flatten() {
            let reply = Reply { node, request, result };
            self.replies.push(reply);
            self.digest = Digest::of(&(self.digest, reply));
        }
        match &mut self.specification {
            Specification::None => None,
            Specification::Decision(first) => {
                let (first, expected) = *first.get_or_insert((node, result));
                (expected != result).then(|| {
                    Finding::Violated(text!(
                        "{first} replied {first_result}, but {second} replied {second_result}",
                        first_result = format_result(expected),
                        second = node,
                        second_result = format_result(result),
                    ))
                })
            }
            Specification::Store(store) => store.on_reply(node, id, result),
        }
    }

    /// If the delivered value is an integer, checks that a client proposed it. Delivered requests
    /// need no check, because a script cannot forge them.
    pub(super) fn check_proposed(&self, node: NodeId, value: &DeliveredContent) -> Option<Text> {
        let integer = request::delivered_integer(value)?;
        let is_proposed = self.requests.iter().any(|it| request::operand(it) == integer);
        (!is_proposed)
            .then(|| text!("{node} delivered {value}, which no client proposed", value = integer))
    }
}

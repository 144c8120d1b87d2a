//! The coordinator sends a request to all replicas of a key and waits for a quorum (Dynamo §4.5,
//! §4.6).
//!
//! A request has a read phase, a write phase, or a read phase followed by a write phase. The
//! request stays active after the coordinator has responded to the client. The coordinator can then
//! still repair replicas that reply late and store hints for replicas that never reply.

use quorate_core::{
    Command, Cx, Delivery, Key, NodeId, NodeSet, Operation, OperationResult, Outcome, Sibling,
    SortedMap, StableHash,
};

use crate::message::{Message, RequestHeader, Update};
use crate::node::{Nwr, Timer};
use crate::presentation::{rules, view};
use crate::ring::{Ring, intersection};
use crate::settings::{ConsistencyLevel, Quorum, Repair, Settings, Versioning};
use crate::state::context::CausalContext;
use crate::state::version::{Stamp, Version, VersionVector, Versions};
use crate::{bugs, replica};

/// A client request that this node is coordinating.
#[derive(Clone, StableHash, Debug)]
pub(crate) struct Request {
    pub(crate) command: Command,
    pub(crate) level: ConsistencyLevel,
    row: Key,
    pub(crate) replicas: NodeSet,
    context: CausalContext,
    /// The versions read so far. When a write request enters its write phase, they are replaced by
    /// the versions being written.
    versions: Versions,
    /// The versions that each replica is known to store, updated by read replies and read repairs.
    reported_versions: SortedMap<NodeId, Versions>,
    /// The nodes whose replies completed the read phase.
    read_quorum: NodeSet,
    pub(crate) phase: Phase,
    pub(crate) has_responded: bool,
}

/// The progress of one phase of a request.
#[derive(Clone, StableHash, Debug, Default)]
pub(crate) struct Phase {
    /// The versions being written, or `None` in the read phase.
    pub(crate) writes: Option<Versions>,
    /// The replicas and fallback nodes that have replied.
    pub(crate) responders: NodeSet,
    /// The replicas for which a fallback node has replied instead.
    replaced_replicas: NodeSet,
    /// The fallback nodes that have been contacted.
    contacted_fallbacks: NodeSet,
    timeouts: u16,
    /// True if the reply timer, which all requests share, was already running when this phase
    /// began. The phase then ignores the first timeout, which would come too early.
    skips_timeout: bool,
}

/// A response to a client, together with the quorum and versions that produced it.
#[derive(Clone, StableHash, Debug)]
pub(crate) struct Response {
    pub(crate) command: Command,
    pub(crate) level: ConsistencyLevel,
    /// The versions that were read or written.
    pub(crate) versions: Versions,
    /// The nodes that replied to the read, or acknowledged the write.
    pub(crate) quorum: NodeSet,
    context: CausalContext,
}

impl Response {
    /// The versions of the request's key.
    pub(crate) fn siblings(&self) -> Vec<Sibling> {
        let key = self.command.operation.key();
        let versions = self.versions.iter().filter(|version| version.key == key);
        versions.map(|version| Sibling { write: version.request, value: version.value }).collect()
    }

    fn send(&self, cx: &mut Cx<'_, Nwr>) {
        let result = OperationResult::Value(self.versions.value(self.command.operation.key()));
        cx.reply_with_context(self.command.id, Outcome::Done(result), &self.context.encode());
    }
}

impl Nwr {
    pub(crate) fn coordinate(&mut self, command: Command, cx: &mut Cx<'_, Self>) {
        let id = command.id;
        if let Some(latest) =
            self.responses.get(&id.client).filter(|response| response.command.id >= id)
        {
            if latest.command.id == id {
                latest.send(cx);
            }
            return;
        }
        if self.requests.iter().any(|request| request.command.id == id) {
            return;
        }
        let uses_counters = Settings::of(cx).versions == Versioning::Counter;
        let mut request = Request::new(command, cx);
        match command.operation {
            Operation::Cas { .. } => {
                cx.rule(&rules::REFUSES, [cx.me.into(), command.operation.into()]);
                cx.reply(id, Outcome::Rejected);
                return;
            }
            Operation::Set { .. } | Operation::Delete { .. } if !uses_counters => request.write(cx),
            _ => request.read(cx),
        }
        if self.requests.is_empty() {
            request.phase.skips_timeout = false;
            set_timer(cx);
        }
        self.requests.push(request);
    }

    pub(crate) fn on_read_response(
        &mut self,
        from: NodeId,
        header: RequestHeader,
        update: &Update,
        cx: &mut Cx<'_, Self>,
    ) {
        let Some(request) = self.record_reply(from, header, None) else { return };
        request.versions = replica::reconcile(&request.versions, &update.versions, cx);
        if request.replicas.contains(from) {
            request.reported_versions.insert(from, update.versions.clone());
        }
        let has_quorum = !request.has_responded && request.has_quorum(cx);
        let response = if has_quorum { request.end_read_phase(cx) } else { None };
        if request.has_responded && Settings::of(cx).repair != Repair::None {
            request.repair(cx);
        }
        self.finish_requests(response, cx);
    }

    pub(crate) fn on_write_ack(
        &mut self,
        from: NodeId,
        header: RequestHeader,
        update: &Update,
        cx: &mut Cx<'_, Self>,
    ) {
        let Some(request) = self.record_reply(from, header, Some(&update.versions)) else { return };
        let response =
            (!request.has_responded && request.has_quorum(cx)).then(|| request.respond(cx));
        self.finish_requests(response, cx);
    }

    pub(crate) fn on_timeout(&mut self, cx: &mut Cx<'_, Self>) {
        self.requests.retain_mut(|request| request.retry(cx));
        if !self.requests.is_empty() {
            set_timer(cx);
        }
    }

    /// Records a reply and returns the request that it belongs to. Returns `None` for a stale or
    /// duplicate reply.
    fn record_reply(
        &mut self,
        from: NodeId,
        header: RequestHeader,
        writes: Option<&Versions>,
    ) -> Option<&mut Request> {
        let request =
            self.requests.iter_mut().find(|request| request.command.id == header.request)?;
        let phase = &mut request.phase;
        if phase.writes.as_ref() != writes || phase.responders.contains(from) {
            return None;
        }
        phase.responders = phase.responders.with(from);
        phase.replaced_replicas = header
            .fallback_for
            .map_or(phase.replaced_replicas, |replica| phase.replaced_replicas.with(replica));
        Some(request)
    }

    /// Caches the response, if any, and removes the requests that have received all replies.
    fn finish_requests(&mut self, response: Option<Response>, cx: &mut Cx<'_, Self>) {
        if let Some(response) = response {
            let id = response.command.id;
            if self.responses.get(&id.client).is_none_or(|latest| latest.command.id < id) {
                self.responses.insert(id.client, response);
            }
        }
        self.requests.retain(|request| {
            !request.has_responded || !request.unresponsive_replicas().is_empty()
        });
        if self.requests.is_empty() {
            cx.cancel_timer(Timer::Replies);
        }
    }
}

fn set_timer(cx: &mut Cx<'_, Nwr>) {
    let timeout = Settings::of(cx).timeout;
    cx.set_timer(Timer::Replies, timeout..=timeout);
}

impl Request {
    fn new(command: Command, cx: &Cx<'_, Nwr>) -> Self {
        let settings = Settings::of(cx);
        let row = settings.row(command.operation.key());
        Self {
            command,
            level: settings.consistency_level(),
            row,
            replicas: Ring::of(cx).replicas(row),
            context: CausalContext::decode(cx.context),
            versions: Versions::default(),
            reported_versions: SortedMap::new(),
            read_quorum: NodeSet::default(),
            phase: Phase::default(),
            has_responded: false,
        }
    }

    const fn is_get(&self) -> bool {
        matches!(self.command.operation, Operation::Get { .. })
    }

    /// Returns the quorum size for the current phase: W or R.
    pub(crate) fn quorum_size(&self) -> usize {
        usize::from(if self.phase.writes.is_some() { self.level.w } else { self.level.r })
    }

    fn has_quorum(&self, cx: &Cx<'_, Nwr>) -> bool {
        let responders = self.phase.responders;
        let counted_responders = if self.counts_fallbacks(cx) {
            responders
        } else {
            intersection(responders, self.replicas)
        };
        // With fewer replies, a read and a write might share no replica, even if R + W > N.
        let mut required = self.quorum_size();
        if cx.bug(bugs::WRITES_TO_HALF) && !self.is_get() {
            required = required.min(self.replicas.len() / 2);
        }
        counted_responders.len() >= required
    }

    fn counts_fallbacks(&self, cx: &Cx<'_, Nwr>) -> bool {
        // A strict read contacts only replicas, so it would miss a write that a fallback holds.
        let mut counts_fallbacks = self.level.is_sloppy;
        if cx.bug(bugs::COUNTS_HINTS) && self.phase.writes.is_some() {
            counts_fallbacks = true;
        }
        counts_fallbacks
    }

    /// Returns the replicas that have neither replied nor been replaced by a fallback node.
    const fn unresponsive_replicas(&self) -> NodeSet {
        self.replicas.difference(self.phase.responders).difference(self.phase.replaced_replicas)
    }

    // ---- read phase

    fn read(&mut self, cx: &mut Cx<'_, Nwr>) {
        let rule = if self.is_get() { &rules::READS } else { &rules::READS_FIRST };
        let operation = self.command.operation;
        cx.rule(rule, [cx.me.into(), operation.into(), self.replicas.into(), self.level.r.into()]);
        self.begin_phase(Phase::default(), cx);
    }

    /// Ends the read phase once R nodes have replied. Returns the response, or `None` if a write
    /// phase follows.
    fn end_read_phase(&mut self, cx: &mut Cx<'_, Nwr>) -> Option<Response> {
        self.read_quorum = self.phase.responders;
        self.context.observe(self.row, &self.versions);
        if !self.is_get() {
            self.write(cx);
            return None;
        }
        let newest = self.versions_to_repair(cx);
        let up_to_date = self.replicas_with(&newest);
        let is_replicated = newest.is_empty() || up_to_date.len() >= usize::from(self.level.w);
        // Until W replicas have the result, a later read could return an older value.
        let mut must_write_back = self.level.writes_back && !is_replicated;
        if cx.bug(bugs::RESPONDS_BEFORE_REPAIR) {
            must_write_back = false;
        }
        if !must_write_back {
            return Some(self.respond(cx));
        }
        let me = cx.me;
        cx.rule_with(&rules::WRITES_BACK, || {
            [me.into(), view::siblings(&newest), self.level.w.into()]
        });
        self.begin_phase(
            Phase { writes: Some(newest), responders: up_to_date, ..Phase::default() },
            cx,
        );
        None
    }

    /// Sends the newest versions to the replicas that reported stale versions.
    fn repair(&mut self, cx: &mut Cx<'_, Nwr>) {
        let newest = self.versions_to_repair(cx);
        let stale = intersection(self.phase.responders, self.replicas)
            .difference(self.replicas_with(&newest));
        for replica in stale.iter() {
            let me = cx.me;
            cx.rule_with(&rules::REPAIRS, || [me.into(), replica.into(), view::siblings(&newest)]);
            cx.send(replica, Message::Repair(Update { row: self.row, versions: newest.clone() }));
            self.reported_versions.insert(replica, newest.clone());
        }
    }

    /// Returns the versions to send in a read repair. The repair includes the whole row, so that a
    /// batch is never partially applied.
    fn versions_to_repair(&self, cx: &Cx<'_, Nwr>) -> Versions {
        let mut versions = self.versions.clone();
        if cx.bug(bugs::REPAIRS_ONE_KEY) {
            versions = versions.for_key(self.command.operation.key());
        }
        versions
    }

    fn replicas_with(&self, versions: &Versions) -> NodeSet {
        let up_to_date = self
            .reported_versions
            .iter()
            .filter(|(_, reported_versions)| reported_versions.covers_all(versions));
        up_to_date.map(|(replica, _)| *replica).collect()
    }

    // ---- write phase

    fn write(&mut self, cx: &mut Cx<'_, Nwr>) {
        let Command { id, operation } = self.command;
        // If the read phase found versions written by an earlier attempt at this request, finish
        // writing those versions.
        let earlier_attempt = self.versions.filtered(|version| version.request == id);
        self.versions =
            if earlier_attempt.is_empty() { self.new_versions(cx) } else { earlier_attempt };
        self.context.observe(self.row, &self.versions);
        let arguments = [cx.me.into(), operation.into(), self.replicas.into(), self.level.w.into()];
        cx.rule(&rules::WRITES, arguments);
        self.begin_phase(Phase { writes: Some(self.versions.clone()), ..Phase::default() }, cx);
    }

    fn new_versions(&self, cx: &Cx<'_, Nwr>) -> Versions {
        let settings = Settings::of(cx);
        let Command { id: request, operation } = self.command;
        let value = match operation {
            Operation::Set { value, .. } => Some(value),
            Operation::Add { key, value } => {
                Some(self.versions.value(key).unwrap_or(0).wrapping_add(value))
            }
            Operation::Delete { .. } | Operation::Get { .. } | Operation::Cas { .. } => None,
        };
        let stamp = match settings.versions {
            Versioning::Vector | Versioning::Timestamp => Stamp::Time(cx.clock),
            Versioning::Counter => Stamp::Counter(self.versions.highest_counter() + 1),
        };
        let vector = match settings.versions {
            Versioning::Vector => self.context.next_vector(self.row, request),
            Versioning::Timestamp | Versioning::Counter => VersionVector::default(),
        };
        let version = |&key| Version { key, stamp, request, value, vector: vector.clone() };
        settings.keys_in_row(&self.row).iter().map(version).collect()
    }

    // ---- both phases

    fn begin_phase(&mut self, phase: Phase, cx: &mut Cx<'_, Nwr>) {
        self.phase = Phase { skips_timeout: true, ..phase };
        self.send_to_replicas(cx);
    }

    fn respond(&mut self, cx: &mut Cx<'_, Nwr>) -> Response {
        let Self { command, level, .. } = *self;
        let me = cx.me.into();
        let key = command.operation.key();
        let quorum = if self.is_get() { self.read_quorum } else { self.phase.responders };
        let result = self.versions.for_key(key);
        let value = view::value(&result);
        let siblings = result.iter().len();
        if !self.is_get() {
            cx.rule(&rules::ACKNOWLEDGES, [me, command.operation.into(), quorum.into()]);
            cx.deliver(Delivery::new(0, 0, Some(command)));
        } else if siblings > 1 {
            cx.rule_with(&rules::RETURNS_SIBLINGS, || {
                [me, key.into(), value, siblings.into(), view::siblings(&result)]
            });
        } else {
            cx.rule(&rules::RETURNS, [me, key.into(), value, quorum.into()]);
        }
        self.has_responded = true;
        // Reset the retry count, so that retries spent on reaching the quorum do not reduce the
        // number of attempts to store hints.
        self.phase.timeouts = 0;
        let versions = self.versions.clone();
        let context = self.context.clone();
        let response = Response { command, level, versions, quorum, context };
        response.send(cx);
        response
    }

    /// Retries after a timeout. Returns false if the request is finished.
    fn retry(&mut self, cx: &mut Cx<'_, Nwr>) -> bool {
        if std::mem::take(&mut self.phase.skips_timeout) {
            return true;
        }
        self.phase.timeouts += 1;
        let can_retry = self.phase.timeouts < Ring::of(cx).max_timeouts();
        if self.has_responded {
            let uses_hints = Settings::of(cx).quorum != Quorum::Strict;
            let sends_hints = can_retry && uses_hints && self.phase.writes.is_some();
            if sends_hints {
                self.send_to_fallbacks(cx);
            }
            return sends_hints;
        }
        let arguments = [cx.me.into(), self.command.operation.into()];
        if !can_retry {
            cx.rule(&rules::GIVES_UP, arguments);
            return false;
        }
        cx.rule(&rules::ASKS_AGAIN, arguments);
        self.send_to_replicas(cx);
        if self.counts_fallbacks(cx) {
            self.send_to_fallbacks(cx);
        }
        true
    }

    fn send_to_replicas(&self, cx: &mut Cx<'_, Nwr>) {
        let mut recipients = self.replicas;
        if cx.bug(bugs::CONTACTS_ONLY_QUORUM) {
            recipients = recipients.iter().take(self.quorum_size()).collect();
        }
        for replica in recipients.iter() {
            if !self.phase.responders.contains(replica) {
                cx.send(replica, self.message(None));
            }
        }
    }

    /// Sends the request to the next nodes in the preference list, which stand in for the
    /// unresponsive replicas.
    fn send_to_fallbacks(&mut self, cx: &mut Cx<'_, Nwr>) {
        let ring = Ring::of(cx);
        if ring.fallbacks(self.row).all(|node| self.phase.contacted_fallbacks.contains(node)) {
            self.phase.contacted_fallbacks = self.phase.responders;
        }
        let contacted_fallbacks = self.phase.contacted_fallbacks;
        let untried = ring.fallbacks(self.row).filter(|node| !contacted_fallbacks.contains(*node));
        for (replica, fallback) in self.unresponsive_replicas().iter().zip(untried) {
            cx.rule(&rules::FALLS_BACK, [cx.me.into(), replica.into(), fallback.into()]);
            cx.send(fallback, self.message(Some(replica)));
            self.phase.contacted_fallbacks = self.phase.contacted_fallbacks.with(fallback);
        }
    }

    fn message(&self, fallback_for: Option<NodeId>) -> Message {
        let header = RequestHeader { request: self.command.id, fallback_for };
        match self.phase.writes.clone() {
            Some(versions) => Message::Write(header, Update { row: self.row, versions }),
            None => Message::Read(header, self.row),
        }
    }
}

//! Simulated clients, which send requests, retry after timeouts and record their operations.
//!
//! A [`Client`] is a sans-IO state machine: each handler returns a [`ClientAction`] for the
//! simulator to execute. Its requests use *sessions*, each with one request at a time. Scripted
//! requests use the first, which has the client's own ID. Only a probe opens more.

mod attempts;
mod driver;
mod operation;
mod policy;
mod probe;
mod session;

use quorate_core::fifo::take_first;
use quorate_core::random::{Purpose, below, between};
use quorate_core::time::MILLISECOND;
use quorate_core::{
    Argument, Command, CompactSort, Context, Key, NodeId, Operation, Outcome, RequestId, Service,
    SharedVec, Tick, text,
};

use self::attempts::successor;
pub use self::operation::{ClientOperation, NoResponse};
pub(crate) use self::policy::ClientPolicy;
use self::policy::Servers;
pub(crate) use self::probe::Arrivals;
pub use self::probe::{Pace, Probe};
use self::session::{PendingRequest, Session};
use crate::kernel::Kernel;
use crate::network::flight::{Reply, Request};
use crate::queue::{Entry, PendingEvent, Queue};
use crate::record::Record;

quorate_core::rules! {
    NOT_SENT_ON(client, node, leader) from "" =
        "{client} gives up: its request is pinned to {node}, so it ignores the redirect to \
         {leader}. Use `ask {client} {node} …` to follow redirects";
    SENT_AWAY(client, node) from "" =
        "{client} gives up: its request is pinned to {node}, which did not accept it. Use `ask \
         {client} {node} …` to try other nodes";
    NOT_ANSWERED(client, node, timeout) from "" =
        "{client} gives up: its request is pinned to {node} and has timed out (the client timeout \
         is {timeout})";
}

/// The generated workload starts after this delay, which gives the cluster time to initialize.
const WORKLOAD_START: Tick = 400 * MILLISECOND;

/// The number of requests that a client can have pending at once.
pub const SESSIONS_MAX: usize = 256;

/// A client of the cluster.
#[derive(Clone, Debug)]
pub struct Client {
    id: NodeId,
    /// The sessions that it has used so far. There is at least one.
    sessions: Vec<Session>,
    /// The presumed leader.
    leader_hint: Option<NodeId>,
    /// The node that handled the latest completed or abandoned request.
    last_server: Option<NodeId>,
    /// The last node at which a request timed out. The client ignores redirects to this node,
    /// because it may be a deposed leader that its followers still recognize.
    last_timed_out: Option<NodeId>,
    /// Set from the first probe on. They take the place of the two nodes above.
    servers: Option<Servers>,
    /// The requests that wait for the first session.
    backlog: Vec<QueuedRequest>,
    /// A probe's requests. Those from `next_arrival` on wait for any session. Snapshots share the
    /// list, which is long under overload.
    arrivals: SharedVec<QueuedRequest>,
    next_arrival: usize,
    /// The operations of all sessions, in the order in which they were sent.
    operations: SharedVec<ClientOperation>,
    /// The number of those that have a response.
    response_count: usize,
    /// The number of changes to `operations`.
    revision: u64,
    /// True if the next workload request is in the event queue.
    is_workload_scheduled: bool,
    /// The number of random draws so far.
    draw_count: u64,
}

/// A request that has not been sent yet.
#[derive(Clone, Copy, Debug)]
struct QueuedRequest {
    target: RequestTarget,
    operation: Operation,
    is_scripted: bool,
    /// The time from which its latency counts. Before a probe, that begins with the first attempt.
    arrived: Option<Tick>,
}

/// The target of a client request.
#[derive(Clone, Copy, Debug)]
pub(crate) enum RequestTarget {
    /// The presumed leader.
    Leader,
    /// This node first. The client tries other nodes after a redirect or a timeout.
    First(NodeId),
    /// Only this node.
    Only(NodeId),
}

/// The action that a session takes after handling an event.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ClientAction {
    /// Wait for the next event.
    Wait,
    /// Send the pending request to this node.
    SendTo(NodeId),
    /// No request is pending, so start the next one.
    StartRequest,
}

impl Client {
    pub(crate) fn new(id: NodeId) -> Self {
        Self {
            id,
            sessions: vec![Session::new(id)],
            leader_hint: None,
            last_server: None,
            last_timed_out: None,
            servers: None,
            backlog: Vec::new(),
            arrivals: SharedVec::default(),
            next_arrival: 0,
            operations: SharedVec::default(),
            response_count: 0,
            revision: 0,
            is_workload_scheduled: false,
            draw_count: 0,
        }
    }

    pub(crate) const fn id(&self) -> NodeId {
        self.id
    }

    /// The number of changes to its operations.
    pub(crate) const fn revision(&self) -> u64 {
        self.revision
    }

    /// All operations that the client has sent, oldest first.
    #[must_use]
    pub const fn operations(&self) -> &SharedVec<ClientOperation> {
        &self.operations
    }

    /// The number of its operations that have a [response](ClientOperation::response).
    #[must_use]
    pub const fn response_count(&self) -> usize {
        self.response_count
    }

    /// The operations that it has sent, and those that wait for a session during a probe, in the
    /// order of their arrivals. The latter have the sequence number 0.
    #[must_use]
    pub fn requests(&self) -> Vec<ClientOperation> {
        let mut requests = Vec::from_iter(self.operations.iter().copied());
        let waiting = self.arrivals.range(self.next_arrival, self.arrivals.len());
        for queued in self.backlog.iter().chain(waiting) {
            let id = RequestId { client: self.id, sequence: 0 };
            requests.extend(queued.arrived.map(|arrived| queued.start(id, arrived)));
        }
        requests.compact_sort_by_key(|request| request.arrived);
        requests
    }

    /// The context that the first session will send with its next request.
    #[must_use]
    pub fn context(&self) -> &Context {
        &self.sessions[0].context
    }

    /// The sequence number of the first session's latest request.
    #[must_use]
    pub fn sequence(&self) -> u32 {
        self.sessions[0].sequence()
    }

    /// The pending request of the first session.
    #[must_use]
    pub fn own_request(&self) -> Option<Command> {
        self.sessions[0].pending.map(|pending| pending.command)
    }

    fn session(&mut self, id: NodeId) -> &mut Session {
        &mut self.sessions[id.session_number()]
    }

    pub(crate) fn pending_requests(&self) -> impl Iterator<Item = &PendingRequest> {
        self.sessions.iter().filter_map(|session| session.pending.as_ref())
    }

    pub(crate) fn pending_requests_mut(&mut self) -> impl Iterator<Item = &mut PendingRequest> {
        self.sessions.iter_mut().filter_map(|session| session.pending.as_mut())
    }

    /// The first pending request, and the node that it was last sent to.
    #[must_use]
    pub fn pending_request(&self) -> Option<(Command, NodeId)> {
        self.pending_requests().next().map(|pending| (pending.command, pending.to))
    }

    /// The session of that request.
    pub(crate) fn busy_session(&self) -> Option<NodeId> {
        self.pending_request().map(|(command, _)| command.id.client)
    }

    /// The only node to which the client sends that request, if it is pinned.
    #[must_use]
    pub fn pinned_node(&self) -> Option<NodeId> {
        self.pending_requests().next().filter(|request| request.pinned).map(|request| request.to)
    }

    /// The time of the first attempt of the oldest pending request that is not pinned to a node.
    pub(crate) fn waiting_since(&self) -> Option<Tick> {
        let unpinned = self.pending_requests().filter(|pending| !pending.pinned);
        let oldest = unpinned.map(|pending| pending.operation_index).min()?;
        Some(self.operations.get(oldest)?.invoked)
    }

    /// The start and the end of the first pending request's timeout.
    #[must_use]
    pub fn timeout_period(&self) -> Option<(Tick, Tick)> {
        self.pending_requests().next().map(|pending| (pending.timeout_start, pending.deadline.0))
    }

    /// The node that the client presumes to be the leader.
    #[must_use]
    pub const fn leader_hint(&self) -> Option<NodeId> {
        self.leader_hint
    }

    /// The node that is handling the pending request, or else the one that handled the last.
    #[must_use]
    pub fn server(&self) -> Option<NodeId> {
        self.pending_request().map(|(_, node)| node).or(self.last_server)
    }

    /// The node that serves the client's writes, once a probe has begun.
    pub(crate) fn probe_server(&self) -> Option<NodeId> {
        self.servers.map(|servers| servers.writes.node)
    }

    /// The number of requests that wait for a session, and have not been sent.
    #[must_use]
    pub const fn queued_requests(&self) -> usize {
        self.backlog.len() + self.arrivals.len() - self.next_arrival
    }

    /// True if a request has ever found every session busy.
    #[must_use]
    pub fn has_run_out_of_sessions(&self) -> bool {
        self.next_arrival < self.arrivals.len()
            || self.operations.iter().any(|sent| !sent.is_scripted && sent.arrived < sent.invoked)
    }

    /// The operation that a request started. Returns `None` while the request is queued.
    #[must_use]
    pub fn operation(&self, request: RequestId) -> Option<&ClientOperation> {
        self.operations.get(self.operation_index(request)?)
    }

    fn operation_index(&self, request: RequestId) -> Option<usize> {
        let session = self.sessions.get(request.client.session_number())?;
        session.operations.get((request.sequence as usize).checked_sub(1)?).copied()
    }

    /// The latest operation of one session.
    pub(crate) fn latest_operation(&self, session: NodeId) -> Option<&ClientOperation> {
        self.operations.get(*self.sessions[session.session_number()].operations.last()?)
    }

    /// The latest request that an action issued. A queued one has the ID that it will be sent with.
    #[must_use]
    pub fn latest_scripted(&self) -> Option<Command> {
        let Some(index) = self.backlog.iter().rposition(|queued| queued.is_scripted) else {
            return Some(self.operations.iter().rev().find(|it| it.is_scripted)?.command);
        };
        let id = RequestId { client: self.id, sequence: self.sequence() + 1 + index as u32 };
        Some(Command { id, operation: self.backlog[index].operation })
    }

    /// Queues a scripted request for the first session.
    pub(crate) fn enqueue(
        &mut self,
        target: RequestTarget,
        operation: Operation,
        kernel: &Kernel,
    ) -> ClientAction {
        let arrived = self.servers.and(Some(kernel.now));
        self.backlog.push(QueuedRequest { target, operation, is_scripted: true, arrived });
        self.start_if_idle()
    }

    fn start_if_idle(&self) -> ClientAction {
        if self.own_request().is_some() { ClientAction::Wait } else { ClientAction::StartRequest }
    }

    /// Queues a random request for the first session.
    pub(crate) fn on_workload(&mut self, kernel: &Kernel) -> ClientAction {
        self.is_workload_scheduled = false;
        let operation = random_operation(self.draw(kernel), kernel.setup.keys);
        self.backlog.push(QueuedRequest::automatic(operation, None));
        self.start_if_idle()
    }

    /// Queues a probe's request. Returns the lowest free session, if there is one.
    fn on_arrival(&mut self, operation: Operation, now: Tick) -> Option<NodeId> {
        self.arrivals.push(QueuedRequest::automatic(operation, Some(now)));
        if let Some(free) = self.sessions.iter().find(|session| session.pending.is_none()) {
            return Some(free.id);
        }
        if self.sessions.len() == SESSIONS_MAX {
            return None;
        }
        let id = self.id.session(self.sessions.len());
        self.sessions.push(Session::new(id));
        Some(id)
    }

    /// Tries the next node, or gives up if the session's request is pinned.
    fn on_timeout(&mut self, id: NodeId, kernel: &Kernel, record: &mut Record) -> ClientAction {
        self.session(id).timeout.clear();
        let mut pending = self.session(id).pending.expect("a timeout requires a pending request");
        let node = pending.to;
        self.edit(pending.operation_index).has_timed_out = true;
        if pending.pinned {
            self.edit(pending.operation_index).no_response = Some(NoResponse::GaveUp(kernel.now));
            let timeout = Argument::Duration(kernel.client_timeout());
            record.record_rule(|| NOT_ANSWERED.fired([self.id.into(), node.into(), timeout]));
            return self.finish_request(pending);
        }
        pending.is_unicast = false;
        pending.origin = match &self.servers {
            Some(servers) => servers.after_timeout(
                pending.origin,
                &mut pending.alternative,
                kernel.cluster_size(),
            ),
            None => self.session(id).attempts.on_timeout(node),
        };
        self.session(id).pending = Some(pending);
        (self.leader_hint, self.last_timed_out) = (None, Some(node));
        ClientAction::SendTo(pending.origin)
    }

    /// Resends a session's request before it times out. If the client switches nodes, the previous
    /// node is treated as having timed out.
    pub(crate) fn retry(
        &mut self,
        session: NodeId,
        to: Option<NodeId>,
        kernel: &Kernel,
        record: &mut Record,
    ) -> ClientAction {
        let Some(PendingRequest { to: previous, pinned, .. }) = self.session(session).pending
        else {
            record.reject(text!("{client} has no pending request to retry", client = self.id));
            return ClientAction::Wait;
        };
        let default = if pinned { previous } else { successor(previous, kernel.cluster_size()) };
        let next = to.unwrap_or(default);
        if !pinned && next != previous {
            (self.leader_hint, self.last_timed_out) = (None, Some(previous));
        }
        ClientAction::SendTo(next)
    }

    /// Records that one of this client's requests has reached `node`.
    pub(crate) fn on_request_arrival(&mut self, request: &Request, node: NodeId) {
        let session = self.session(request.command.id.client);
        if request.command.id.sequence == session.sequence() {
            session.attempts.on_arrival(*request.attempt, node);
        }
    }

    /// Handles a response. Responses to earlier requests are ignored.
    pub(crate) fn on_reply(
        &mut self,
        from: NodeId,
        reply: &Reply,
        kernel: &Kernel,
        record: &mut Record,
    ) -> ClientAction {
        let Some(session) = self.sessions.get_mut(reply.request.client.session_number()) else {
            return ClientAction::Wait;
        };
        let Some(pending) = session.pending.filter(|pending| pending.command.id == reply.request)
        else {
            return ClientAction::Wait;
        };
        if !reply.context.numbers().is_empty() {
            session.context = reply.context.clone();
        }
        match reply.outcome {
            Outcome::Redirect(leader) if !pending.pinned => {
                return self.follow_redirect(pending, from, leader, kernel);
            }
            Outcome::Redirect(leader) => {
                let (client, node) = (self.id.into(), pending.to.into());
                record.record_rule(|| match leader {
                    Some(leader) => NOT_SENT_ON.fired([client, node, leader.into()]),
                    None => SENT_AWAY.fired([client, node]),
                });
                self.edit(pending.operation_index).no_response =
                    Some(NoResponse::GaveUp(kernel.now));
            }
            Outcome::Done(_) | Outcome::Rejected => {
                self.response_count += 1;
                let operation = self.edit(pending.operation_index);
                operation.returned = Some((kernel.now, reply.outcome));
                operation.newest_sibling = *reply.newest_sibling;
                let arrived = operation.arrived;
                if !pending.pinned {
                    self.remember_server(pending, from, arrived, kernel.now);
                }
            }
        }
        self.finish_request(pending)
    }

    fn follow_redirect(
        &mut self,
        pending: PendingRequest,
        from: NodeId,
        leader: Option<NodeId>,
        kernel: &Kernel,
    ) -> ClientAction {
        let nodes = kernel.cluster_size();
        let Some(leader) = leader.filter(|leader| leader.index() < nodes) else {
            return ClientAction::Wait;
        };
        // A lab's tests must treat a solution as they did when its grade was stored. Their event
        // limit ends any chain.
        let is_lab = kernel.setup.protocol.source().is_some_and(|it| !it.checker.is_empty());
        if !self.session(pending.command.id.client).attempts.close(from) && !is_lab {
            return ClientAction::Wait;
        }
        let is_suspect = self.last_timed_out == Some(leader) && self.servers.is_none();
        let to = if is_suspect { successor(pending.to, nodes) } else { leader };
        self.leader_hint = Some(to);
        ClientAction::SendTo(to)
    }

    /// Notes where the next request should start, after `from` has answered this one.
    fn remember_server(&mut self, pending: PendingRequest, from: NodeId, arrived: Tick, now: Tick) {
        let was_tried = self.session(pending.command.id.client).attempts.has_tried(from);
        let mut server = pending.to;
        if let Some(servers) = &mut self.servers {
            // The response may be to an earlier attempt.
            if was_tried {
                server = from;
            }
            servers.on_response(pending.command.operation, arrived, server, now);
        }
        (self.leader_hint, self.last_timed_out) = (Some(server), None);
    }

    fn finish_request(&mut self, pending: PendingRequest) -> ClientAction {
        self.last_server = Some(pending.to);
        self.session(pending.command.id.client).pending = None;
        ClientAction::StartRequest
    }

    /// Removes the oldest request that a session can send. Scripted requests come first.
    fn dequeue(&mut self, session: NodeId) -> Option<QueuedRequest> {
        if session == self.id && !self.backlog.is_empty() {
            return take_first(&mut self.backlog);
        }
        let arrival = *self.arrivals.get(self.next_arrival)?;
        self.next_arrival += 1;
        if self.next_arrival == self.arrivals.len() {
            self.arrivals = SharedVec::default();
            self.next_arrival = 0;
        }
        Some(arrival)
    }

    /// Picks the first node to try.
    fn first_node(&mut self, request: &QueuedRequest, kernel: &Kernel) -> NodeId {
        // Every request draws, so that its target does not change the later workload.
        let random = NodeId::new(below(self.draw(kernel), kernel.cluster_size() as u64) as u16);
        match (request.target, &mut self.servers) {
            (RequestTarget::First(node) | RequestTarget::Only(node), _) => node,
            (RequestTarget::Leader, Some(servers)) => servers.server_for(request.operation).node,
            (RequestTarget::Leader, None) if kernel.setup.is_manual => {
                self.leader_hint.unwrap_or(NodeId::new(0))
            }
            (RequestTarget::Leader, None) => self.leader_hint.unwrap_or(random),
        }
    }

    /// Starts a free session's next request, and returns it with the first node to try.
    fn start_request(&mut self, id: NodeId, kernel: &Kernel) -> Option<(Command, NodeId)> {
        debug_assert!(self.session(id).pending.is_none(), "a session has one request at a time");
        let queued = self.dequeue(id)?;
        let to = self.first_node(&queued, kernel);
        let alternative = self.servers.map_or(to, |servers| servers.home);
        let operation_index = self.operations.len();

        let session = self.session(id);
        // The sequence number counts the session's operations, including this one.
        session.operations.push(operation_index);
        let mut operation =
            queued.start(RequestId { client: id, sequence: session.sequence() }, kernel.now);
        if kernel.clients_await_responses() {
            session.attempts.reset(kernel.cluster_size());
            session.pending = Some(PendingRequest {
                command: operation.command,
                to,
                origin: to,
                alternative,
                pinned: matches!(queued.target, RequestTarget::Only(_)),
                is_unicast: !matches!(queued.target, RequestTarget::Leader),
                operation_index,
                liveness_start: None,
                // Sending the request starts its timeout.
                deadline: (0, 0),
                timeout_start: 0,
            });
        } else {
            operation.no_response = Some(NoResponse::NotAwaited(None));
        }
        self.operations.push(operation);
        self.revision += 1;
        Some((operation.command, to))
    }

    fn edit(&mut self, index: usize) -> &mut ClientOperation {
        self.revision += 1;
        self.operations.get_mut(index).expect("the request should be in the history")
    }

    /// Shortens the timeouts if the network has become faster.
    pub(crate) fn on_network_change(&mut self, kernel: &mut Kernel) {
        let deadline = kernel.now.saturating_add(kernel.client_timeout());
        for session in &mut self.sessions {
            if session.pending.is_some_and(|pending| pending.deadline.0 > deadline) {
                session.restart_timeout(kernel);
            }
        }
    }

    /// Suspends or restarts the timeouts and the workload when manual delivery is switched on or
    /// off.
    pub(crate) fn on_mode_change(&mut self, kernel: &mut Kernel) {
        self.is_workload_scheduled = false;
        for session in self.sessions.iter_mut().filter(|session| session.pending.is_some()) {
            session.restart_timeout(kernel);
        }
        // If a request is pending, the next workload request is scheduled when it completes.
        if self.own_request().is_none() {
            self.schedule_workload(kernel);
        }
    }

    /// Returns true if the entry at the front of the queue is the timeout of a session's request.
    pub(crate) fn poll_timeout(
        &mut self,
        session: NodeId,
        front: Entry,
        queue: &mut Queue,
    ) -> bool {
        let session = self.session(session);
        session.timeout.poll(front, session.pending.map(|pending| pending.deadline), queue)
    }

    /// Schedules the next random request, one workload interval after the previous request.
    pub(crate) fn schedule_workload(&mut self, kernel: &mut Kernel) {
        let interval = if kernel.client_policy.has_workload() { kernel.setup.workload } else { 0 };
        let is_one_shot = kernel.setup.protocol.meta().service == Service::SingleDecision;
        let tick = match self.operations.last() {
            _ if interval == 0 || kernel.setup.is_manual || self.is_workload_scheduled => return,
            Some(_) if is_one_shot => return,
            Some(previous) => kernel.now.max(previous.invoked.saturating_add(interval)),
            None => {
                let start = WORKLOAD_START.max(kernel.now);
                start.saturating_add(between(self.draw(kernel), 0, interval))
            }
        };
        self.is_workload_scheduled = true;
        kernel.queue.push(tick, PendingEvent::Workload(self.id));
    }

    fn draw(&mut self, kernel: &Kernel) -> u64 {
        self.draw_count += 1;
        kernel.random.draw(Purpose::Client, self.id.index() as u32, 0, self.draw_count)
    }
}

impl QueuedRequest {
    const fn automatic(operation: Operation, arrived: Option<Tick>) -> Self {
        Self { target: RequestTarget::Leader, operation, is_scripted: false, arrived }
    }

    /// The operation that the request becomes when it is first sent.
    fn start(&self, id: RequestId, now: Tick) -> ClientOperation {
        ClientOperation {
            command: Command { id, operation: self.operation },
            arrived: self.arrived.unwrap_or(now),
            invoked: now,
            returned: None,
            newest_sibling: None,
            no_response: None,
            has_timed_out: false,
            is_scripted: self.is_scripted,
        }
    }
}

/// Generates a random workload operation on one of `keys` keys. Most operations are writes, and the
/// rest are increments and reads.
fn random_operation(draw: u64, keys: u8) -> Operation {
    let index = below(draw.rotate_left(16), u64::from(keys)) as usize;
    let key = Key::WORKLOAD.get(index).copied().unwrap_or(Key::X);
    let value = below(draw.rotate_left(32), 99) as i64 + 1;
    match draw % 10 {
        // Generate deletes only if there are several keys, so that a single-key example never
        // deletes its only key.
        4 if keys > 1 => Operation::Delete { key },
        0..=4 => Operation::Set { key, value },
        5..=7 => Operation::Add { key, value: value % 9 + 1 },
        _ => Operation::Get { key },
    }
}

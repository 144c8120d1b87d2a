//! Connects the clients to the network and to the property checker.

use quorate_core::{
    AnyObservation, Command, NodeId, OperationResult, Outcome, Recipients, RequestId,
};

use super::session::PendingRequest;
use super::{Client, ClientAction, NoResponse};
use crate::kernel::Kernel;
use crate::network::flight::Packet;
use crate::record::Record;
use crate::world::World;

impl World {
    /// The pending requests of all clients.
    pub(crate) fn pending_requests(&self) -> impl Iterator<Item = &PendingRequest> {
        self.clients.iter().flat_map(Client::pending_requests)
    }

    /// Resends a client's first pending request.
    pub(crate) fn retry_request(
        &mut self,
        client: NodeId,
        to: Option<NodeId>,
        record: &mut Record,
    ) {
        let session = self.clients[client.index()].busy_session().unwrap_or(client);
        self.step_client(session, record, |client, kernel, record| {
            client.retry(session, to, kernel, record)
        });
    }

    /// Makes a session's pending request time out.
    pub(crate) fn expire_request(&mut self, session: NodeId, record: &mut Record) {
        self.step_client(session, record, |client, kernel, record| {
            client.on_timeout(session, kernel, record)
        });
    }

    /// Runs a handler for the session `id`, then sends any resulting requests.
    pub(crate) fn step_client(
        &mut self,
        id: NodeId,
        record: &mut Record,
        handler: impl FnOnce(&mut Client, &mut Kernel, &mut Record) -> ClientAction,
    ) {
        debug_assert!(id.is_client(), "{id} is not a client");
        match handler(&mut self.clients[id.owner().index()], &mut self.kernel, record) {
            ClientAction::Wait => {}
            ClientAction::SendTo(node) => self.send_attempt(id, node, record),
            ClientAction::StartRequest => self.start_requests(id, record),
        }
    }

    /// Sends requests from the backlog until it is empty or the session must wait for a response.
    pub(super) fn start_requests(&mut self, id: NodeId, record: &mut Record) {
        self.record_completion(id, record);
        while let Some((command, to)) =
            self.clients[id.owner().index()].start_request(id, &self.kernel)
        {
            let context = self.clients[id.owner().index()].session(id).context.clone();
            self.observe(AnyObservation::Requested(&command, context.numbers()), record);
            self.record_invocation(&command);
            if self.clients_await_responses() {
                return self.send_attempt(id, to, record);
            }
            self.send_request(command, to, record);
        }
        self.clients[id.owner().index()].schedule_workload(&mut self.kernel);
    }

    /// Notes a store's response instead of sending it, if the client does not wait for one. Returns
    /// true in that case. The run's events stay the same as if the store never responded.
    pub(crate) fn note_response(&mut self, request: RequestId, outcome: Outcome) -> bool {
        let setup = &self.kernel.setup;
        if !setup.protocol.responds_only_to_probes(&setup.parameters) {
            return false;
        }
        let client = &mut self.clients[request.client.owner().index()];
        let Some(index) = client.operation_index(request) else { return true };
        let Some(operation) = client.operations.get(index) else { return true };
        let Some(NoResponse::NotAwaited(noted)) = operation.no_response else { return false };
        // Nobody sees the result of a random read, so it can mislead nobody.
        if noted.is_none() && (operation.is_scripted || operation.is_write()) {
            let noted = NoResponse::NotAwaited(Some((self.kernel.now, outcome)));
            client.edit(index).no_response = Some(noted);
            client.response_count += 1;
        }
        true
    }

    /// If `node` answers a read with several versions, the one whose write was acknowledged last,
    /// or not yet. The read has missed a write only if that version has.
    pub(crate) fn newest_sibling(&self, node: NodeId, read: RequestId) -> Option<OperationResult> {
        let operation = |id: RequestId| self.client(id.client)?.operation(id);
        let siblings = self.setup().protocol.siblings(self.cluster(), node, read);
        if siblings.len() < 2 || operation(read)?.is_write() {
            return None;
        }
        let newest = siblings.iter().max_by_key(|sibling| {
            operation(sibling.write).map(|write| (write.acknowledged_at(), write.invoked))
        })?;
        Some(OperationResult::Value(newest.value))
    }

    /// Sends the pending request to a node and restarts its timeout.
    fn send_attempt(&mut self, id: NodeId, to: NodeId, record: &mut Record) {
        let expects_response = self.expects_response(id.owner());
        let command = self.clients[id.owner().index()].session(id).start_attempt(
            to,
            expects_response,
            &mut self.kernel,
        );
        self.send_request(command, to, record);
    }

    /// Sends a request to `to`. If the protocol requires clients to broadcast their requests, the
    /// request goes to all nodes instead, unless the scenario specified a node.
    fn send_request(&mut self, command: Command, to: NodeId, record: &mut Record) {
        let client = command.id.client.owner();
        let session = self.clients[client.index()].session(command.id.client);
        let is_unicast = session.pending.is_some_and(|pending| pending.is_unicast);
        let is_broadcast =
            self.kernel.setup.protocol.meta().recipients == Recipients::All && !is_unicast;
        for node in self.nodes.ids().filter(|node| is_broadcast || *node == to) {
            let packet =
                Packet::request(command, session.context.clone(), session.attempts.latest());
            let link = (client, node);
            self.network.send(link, packet, None, &self.nodes, &mut self.kernel, record);
        }
    }
}

//! A session: the part of a client that has at most one request pending.

use quorate_core::{Command, Context, NodeId, SharedVec, Tick};

use super::attempts::Attempts;
use crate::kernel::Kernel;
use crate::queue::{PendingEvent, Wakeup};

#[derive(Clone, Debug)]
pub(super) struct Session {
    pub(super) id: NodeId,
    pub(super) pending: Option<PendingRequest>,
    /// The nodes tried for the pending request.
    pub(super) attempts: Attempts,
    /// The index of each request in the client's list of operations, by sequence number.
    pub(super) operations: SharedVec<usize>,
    /// The context from the latest response. The session sends it with the next request.
    pub(super) context: Context,
    pub(super) timeout: Wakeup,
}

/// A request that is waiting for a response.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PendingRequest {
    pub(crate) command: Command,
    pub(super) to: NodeId,
    /// The node that the client chose last, before it followed any redirect.
    pub(super) origin: NodeId,
    /// The request's position among the nodes that it tries when the client's home fails.
    pub(super) alternative: NodeId,
    /// True if the request is pinned to one node, so the client must not try other nodes.
    pub(crate) pinned: bool,
    /// True if the request is sent to a single node, even if the protocol's clients normally
    /// broadcast.
    pub(super) is_unicast: bool,
    /// The request's index in the client's list of operations.
    pub(super) operation_index: usize,
    /// The time from which the request's liveness deadline is measured. This is the time of the
    /// first attempt made while the cluster can make progress and the client can reach it.
    pub(crate) liveness_start: Option<Tick>,
    /// The tick and queue sequence number of the timeout event.
    pub(super) deadline: (Tick, u64),
    pub(super) timeout_start: Tick,
}

impl Session {
    pub(super) fn new(id: NodeId) -> Self {
        Self {
            id,
            pending: None,
            attempts: Attempts::default(),
            operations: SharedVec::default(),
            context: Context::default(),
            timeout: Wakeup::default(),
        }
    }

    /// The sequence number of the latest request.
    pub(super) const fn sequence(&self) -> u32 {
        self.operations.len() as u32
    }

    /// Records an attempt to reach node `to` and restarts the timeout. Returns the command to send.
    pub(super) fn start_attempt(
        &mut self,
        to: NodeId,
        expects_response: bool,
        kernel: &mut Kernel,
    ) -> Command {
        self.attempts.record(to);
        let pending = self.restart_timeout(kernel);
        pending.to = to;
        pending.liveness_start = pending.liveness_start.or(expects_response.then_some(kernel.now));
        pending.command
    }

    pub(super) fn restart_timeout(&mut self, kernel: &mut Kernel) -> &mut PendingRequest {
        let tick = kernel.now.saturating_add(kernel.client_timeout());
        let sequence = kernel.queue.next_sequence();
        if kernel.setup.is_manual {
            self.timeout.clear();
        } else {
            let event = PendingEvent::ClientTimeout(self.id);
            self.timeout.schedule(tick, sequence, event, &mut kernel.queue);
        }
        let pending = self.pending.as_mut().expect("a timeout requires a pending request");
        pending.deadline = (tick, sequence);
        pending.timeout_start = kernel.now;
        pending
    }
}

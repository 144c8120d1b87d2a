//! What the clients of a run have experienced. The page, the CLI and the outcome only put it into
//! words. A figure that cannot be known is `None`, and never zero.

use quorate_core::{NodeId, Operation, Tick};

use super::anomaly::{DivergedKey, LostClientWrite, StaleRead};
use super::waits::{WaitSample, Waits, service_times};
use crate::client::Client;
use crate::world::World;

/// What the clients of a run have experienced. An operation lasts from its arrival to its
/// response, including retries.
#[derive(Clone, PartialEq, Debug)]
pub struct ClientReport {
    /// The figures of all clients together.
    pub total: ClientFigures,
    /// The figures of each client.
    pub by_client: Vec<ClientFigures>,
    /// The shortest write stall of any client, counted until now, or 0 if no request timed out.
    pub outage: Option<Tick>,
    /// True if any request has timed out.
    pub has_timeouts: bool,
    /// The stale reads, in the order of their responses.
    pub stale_reads: Vec<StaleRead>,
    /// The acknowledged writes for which every serving node has an older value.
    pub lost_writes: Option<Vec<LostClientWrite>>,
    /// The keys for which two serving nodes have different values.
    pub diverged_keys: Option<Vec<DivergedKey>>,
    /// Whether the history is linearizable.
    pub linearizable: Option<bool>,
    /// The number of messages between different nodes. A broadcast counts once for each recipient.
    pub messages: u64,
}

/// The figures of one client, or of all.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClientFigures {
    /// The number of operations that have arrived.
    pub operations: usize,
    /// The number of operations without a response. They may have taken effect.
    pub unknown: usize,
    /// The number of operations that the protocol rejected.
    pub refused: usize,
    /// The longest operation. One without a response counts until now, or until its client gave up.
    pub longest_wait: Option<Tick>,
    /// The number of reads that returned a value.
    pub successful_reads: usize,
    /// The number of those that were stale.
    pub stale_reads: Option<usize>,
    /// The waits for writes.
    pub writes: Waits,
    /// The waits for reads.
    pub reads: Waits,
}

/// Counts the requests of some clients.
#[derive(Default)]
struct Tally {
    operations: usize,
    unknown: usize,
    refused: usize,
    longest_wait: Option<Tick>,
    successful_reads: usize,
    writes: WaitSample,
    reads: WaitSample,
}

impl Tally {
    fn add(&mut self, client: &Client, world: &World) {
        let requests = client.requests();
        for (request, service) in requests.iter().zip(service_times(&requests)) {
            self.operations += 1;
            self.unknown += usize::from(request.response().is_none());
            self.refused += usize::from(request.is_refused());
            self.successful_reads +=
                usize::from(!request.is_write() && request.acknowledgment().is_some());

            // A client that expects no response has not waited for one.
            let Some(until) = request.waited_until(world.now()) else { continue };
            self.longest_wait = self.longest_wait.max(Some(until - request.arrived));
            let waits = if request.is_write() { &mut self.writes } else { &mut self.reads };
            waits.add(request, service, world.now(), world.client_timeout());
        }
    }
}

impl World {
    /// Reports what the clients have experienced so far.
    #[must_use]
    pub fn client_report(&self) -> ClientReport {
        let history = self.history_by_key();
        let stale_reads = history.as_ref().map_or_default(|history| history.stale_reads.clone());
        let damage = history.as_ref().and_then(|history| self.damage(history));
        let (mut lost_writes, diverged_keys) =
            damage.map(|it| (it.lost_writes, it.diverged_keys)).unzip();

        // A stale read is proof, even if the search reaches its limit.
        let linearizable = if stale_reads.is_empty() {
            self.history_verdict().and_then(|verdict| verdict.is_linearizable)
        } else {
            Some(false)
        };

        // A write that builds on a value can lose another without leaving an older value behind.
        let operations = || self.clients.iter().flat_map(|client| client.operations().iter());
        let has_updates = operations().any(|operation| {
            matches!(operation.command.operation, Operation::Add { .. } | Operation::Cas { .. })
        });
        if has_updates && linearizable != Some(true) {
            lost_writes.take_if(|lost| lost.is_empty());
        }

        let clients = Vec::from_iter(self.clients.iter().map(Client::id));
        let has_timeouts = operations().any(|operation| operation.has_timed_out);
        ClientReport {
            total: self.client_figures(&clients),
            by_client: clients.iter().map(|client| self.client_figures(&[*client])).collect(),
            outage: self.outage(has_timeouts),
            has_timeouts,
            stale_reads,
            lost_writes,
            diverged_keys,
            linearizable,
            messages: self.network.messages_sent,
        }
    }

    /// The figures of these clients together.
    #[must_use]
    pub fn client_figures(&self, clients: &[NodeId]) -> ClientFigures {
        let mut tally = Tally::default();
        for client in clients.iter().filter_map(|id| self.client(*id)) {
            tally.add(client, self);
        }
        let stale_reads =
            self.history_by_key().filter(|_| tally.successful_reads > 0).map(|history| {
                let readers =
                    history.stale_reads.iter().map(|stale| stale.read.command.id.client.owner());
                readers.filter(|reader| clients.contains(reader)).count()
            });
        ClientFigures {
            operations: tally.operations,
            unknown: tally.unknown,
            refused: tally.refused,
            longest_wait: tally.longest_wait,
            successful_reads: tally.successful_reads,
            stale_reads,
            writes: tally.writes.finish(self.client_timeout()),
            reads: tally.reads.finish(self.client_timeout()),
        }
    }

    /// Returns `None` if no client has waited for a write.
    fn outage(&self, has_timeouts: bool) -> Option<Tick> {
        let stalls = self.clients.iter().filter_map(|client| {
            let mut tally = Tally::default();
            tally.add(client, self);
            tally.writes.stall_so_far()
        });
        let shortest = stalls.min()?;
        Some(if has_timeouts { shortest } else { 0 })
    }
}

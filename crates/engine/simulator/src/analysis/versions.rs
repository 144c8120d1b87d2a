//! Decides from the clients' history whether a value is older than a write.
//!
//! A value is *older* than a write if every write that could have produced it was acknowledged
//! before that write began. The initial empty value is older than every write. So a concurrent or
//! overwritten write is never called lost. The history checker finds the reads of such a value.

use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

use quorate_core::{Key, Operation, SortedMap};
use quorate_history_checker as history_checker;

use super::anomaly::StaleRead;
use super::run_history::{HistoryVerdict, NoVerdict, calls, model};
use crate::client::{Client, ClientOperation};
use crate::world::World;

/// The history of each key, and what follows from the history alone.
pub(super) struct History {
    /// The writes that may have taken effect, in the order of their invocations.
    pub(super) writes: SortedMap<Key, Vec<ClientOperation>>,
    /// In the order of their responses.
    pub(super) stale_reads: Vec<StaleRead>,
    /// The result of the search, once it is needed.
    pub(super) verdict: OnceCell<Option<HistoryVerdict>>,
}

/// The writes that could have produced each value.
#[derive(Default)]
pub(super) struct Producers<'a> {
    /// For each value, the write that was acknowledged last, or never.
    latest: SortedMap<Option<i64>, &'a ClientOperation>,
    /// True if an increment has no response, so that it could have produced any value.
    is_open: bool,
}

impl<'a> Producers<'a> {
    pub(super) fn add(&mut self, write: &'a ClientOperation) {
        let value = match (write.command.operation, write.acknowledgment()) {
            (Operation::Set { value, .. } | Operation::Cas { value, .. }, _) => Some(value),
            (Operation::Delete { .. } | Operation::Get { .. }, _) => None,
            (Operation::Add { .. }, Some((_, value))) => value,
            (Operation::Add { .. }, None) => {
                self.is_open = true;
                return;
            }
        };
        let latest = self.latest.get_or_insert_with(value, || write);
        if write.acknowledged_at() >= latest.acknowledged_at() {
            *latest = write;
        }
    }

    /// A value that no client wrote is not called older, because its age is unknown.
    pub(super) fn is_older(&self, value: Option<i64>, write: &ClientOperation) -> bool {
        match self.latest.get(&value) {
            _ if self.is_open && value.is_some() => false,
            Some(producer) => producer.precedes(write),
            None => value.is_none(),
        }
    }
}

/// The latest [`History`], with the revision that it describes. A copy of the simulator starts
/// without it, because every snapshot would otherwise keep its own.
#[derive(Default)]
pub(crate) struct HistoryCache(RefCell<Option<(u64, Rc<History>)>>);

impl Clone for HistoryCache {
    fn clone(&self) -> Self {
        Self::default()
    }
}

impl World {
    /// A number that grows whenever a client operation begins, times out or ends.
    #[must_use]
    pub fn client_revision(&self) -> u64 {
        self.clients.iter().map(Client::revision).sum()
    }

    /// Returns `None` unless the responses are those of a store with independent keys.
    pub(super) fn history_by_key(&self) -> Option<Rc<History>> {
        let setup = self.setup();
        setup.protocol.consistency(&setup.parameters)?;
        if let Some(NoVerdict::UndeclaredStore | NoVerdict::DependentKeys) = self.history_exemption
        {
            return None;
        }
        let revision = self.client_revision();
        let mut cache = self.history_cache.0.borrow_mut();
        cache.take_if(|(cached, _)| *cached != revision);
        let (_, history) = cache.get_or_insert_with(|| (revision, Rc::new(self.read_history())));
        Some(Rc::clone(history))
    }

    fn read_history(&self) -> History {
        let operations = self.client_operations(&|_| true);
        let witnesses = history_checker::StaleRead::all(&model(self.setup()), &calls(&operations));
        let stale_reads = witnesses.into_iter().map(|stale| StaleRead::new(stale, &operations));

        let mut writes: SortedMap<Key, Vec<ClientOperation>> = SortedMap::new();
        for write in operations.iter().filter(|operation| operation.is_write()) {
            // A compare-and-set that failed has a response, but wrote nothing.
            if write.acknowledgment().is_some() || write.response().is_none() {
                writes.get_or_insert_with(write.command.operation.key(), Vec::new).push(*write);
            }
        }
        History { writes, stale_reads: stale_reads.collect(), verdict: OnceCell::new() }
    }
}

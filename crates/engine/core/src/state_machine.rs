//! The replicated state machine: a key-value store with client sessions.
//!
//! Sessions deduplicate retried requests (Ongaro's thesis, §6.3). Every server derives the same
//! sessions from the log, so they are part of the replicated state and survive a leader change.

use std::collections::VecDeque;

use crate::{Command, KeyValue, NodeId, OperationResult, RequestId, SortedMap, StableHash};
use crate::{Digest, Unhashed};

/// The placeholder client ID for commands in a node's initial log. This client has no session and
/// never waits for a response.
pub const NO_CLIENT: NodeId = NodeId::client(0x7fff);

/// The number of recent results that a session caches. A client normally has one outstanding
/// request, but a scenario can make it send requests to two servers at once.
const CACHED_RESULTS_MAX: usize = 8;

/// The state that results from applying the committed log entries in order.
#[derive(Clone, PartialEq, Eq, StableHash, Debug, Default)]
pub struct StateMachine {
    store: KeyValue,
    sessions: SortedMap<NodeId, Session>,
    fingerprint: Unhashed<u64>,
}

/// A client's most recent results, sorted by sequence number.
#[derive(Clone, PartialEq, Eq, StableHash, Debug, Default)]
struct Session {
    results: VecDeque<(u32, OperationResult)>,
}

/// The status of a request in its client's session.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RequestStatus {
    /// The request has not been applied.
    New,
    /// The request was applied with this result.
    Applied(OperationResult),
    /// The request is older than all cached results, so the client is no longer waiting for it.
    Evicted,
}

impl Session {
    /// Returns the index of the request's result, or its insertion point. The search starts at the
    /// newest result, because a client's requests almost always arrive in order.
    fn find(&self, sequence: u32) -> Result<usize, usize> {
        match self.results.iter().rposition(|(cached_sequence, _)| *cached_sequence <= sequence) {
            Some(index) if self.results[index].0 == sequence => Ok(index),
            Some(index) => Err(index + 1),
            None => Err(0),
        }
    }

    fn lookup(&self, sequence: u32) -> RequestStatus {
        match self.find(sequence) {
            Ok(index) => RequestStatus::Applied(self.results[index].1),
            Err(0) if self.results.len() == CACHED_RESULTS_MAX => RequestStatus::Evicted,
            Err(_) => RequestStatus::New,
        }
    }

    /// Caches a result. Returns the entry that it has replaced or evicted, if any.
    fn insert(&mut self, sequence: u32, result: OperationResult) -> Option<(u32, OperationResult)> {
        let entry = (sequence, result);
        let is_full = self.results.len() == CACHED_RESULTS_MAX;
        match self.find(sequence) {
            Ok(index) => Some(std::mem::replace(&mut self.results[index], entry)),
            Err(0) if is_full => Some(entry),
            // Evicting first keeps the queue from doubling its capacity.
            Err(index) if is_full => {
                let oldest = self.results.pop_front();
                self.results.insert(index - 1, entry);
                oldest
            }
            Err(index) => {
                self.results.insert(index, entry);
                None
            }
        }
    }
}

impl StateMachine {
    /// Looks up a request in its client's session.
    #[must_use]
    pub fn lookup(&self, request: RequestId) -> RequestStatus {
        let session = self.sessions.get(&request.client);
        session.map_or(RequestStatus::New, |session| session.lookup(request.sequence))
    }

    /// Applies a command and caches the result.
    pub fn apply(&mut self, command: &Command) -> OperationResult {
        let key = command.operation.key();
        let previous = self.store.get(key);
        let result = self.store.apply(&command.operation);
        let current = self.store.get(key);
        if current != previous {
            for value in [previous, current].into_iter().flatten() {
                *self.fingerprint ^= Digest::of(&(key, value));
            }
        }

        let RequestId { client, sequence } = command.id;
        if client != NO_CLIENT {
            let session = self.sessions.get_or_insert_with(client, Session::default);
            let removed = session.insert(sequence, result);
            for entry in removed.into_iter().chain([(sequence, result)]) {
                *self.fingerprint ^= Digest::of(&(client, entry));
            }
        }
        result
    }

    /// Applies a command unless it is a duplicate.
    ///
    /// # Errors
    /// For a duplicate, returns the cached result, or `None` if it has been evicted.
    pub fn apply_once(
        &mut self,
        command: &Command,
    ) -> Result<OperationResult, Option<OperationResult>> {
        match self.lookup(command.id) {
            RequestStatus::New => Ok(self.apply(command)),
            RequestStatus::Applied(result) => Err(Some(result)),
            RequestStatus::Evicted => Err(None),
        }
    }

    pub(crate) const fn key_count(&self) -> usize {
        self.store.key_count()
    }

    /// A hash of the store and the sessions. Each command updates it, so that a monitor can compare
    /// states after every slot, however many keys and clients there are.
    #[must_use]
    pub const fn fingerprint(&self) -> u64 {
        self.fingerprint.0
    }

    /// The store.
    #[must_use]
    pub const fn store(&self) -> &KeyValue {
        &self.store
    }

    /// Iterates over the sessions, yielding each client's ID, latest sequence number and latest
    /// result.
    pub fn sessions(&self) -> impl Iterator<Item = (NodeId, u32, OperationResult)> + '_ {
        self.sessions.iter().filter_map(|(client, session)| {
            session.results.back().map(|(sequence, result)| (*client, *sequence, *result))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Key, Operation};

    #[test]
    fn fingerprint_depends_only_on_the_state() {
        let after = |values: &[i64]| {
            let mut machine = StateMachine::default();
            for (sequence, &value) in (1..).zip(values) {
                let id = RequestId { client: NodeId::client(0), sequence };
                machine.apply(&Command { id, operation: Operation::Set { key: Key::X, value } });
            }
            machine
        };
        // The first result has left the cache, and the second has not.
        let machine = after(&[1, 2, 3, 4, 5, 6, 7, 8, 9]);
        assert_eq!(machine.fingerprint(), after(&[0, 2, 3, 4, 5, 6, 7, 8, 9]).fingerprint());
        assert_ne!(machine.fingerprint(), after(&[1, 0, 3, 4, 5, 6, 7, 8, 9]).fingerprint());
    }

    #[test]
    fn session_caches_recent_results() {
        let mut machine = StateMachine::default();
        let client = NodeId::client(0);
        let command = |sequence| Command {
            id: RequestId { client, sequence },
            operation: Operation::Add { key: Key::X, value: 1 },
        };
        assert_eq!(machine.lookup(command(1).id), RequestStatus::New);
        for sequence in [2, 1, 3, 4, 5, 6, 7, 8, 9] {
            machine.apply(&command(sequence));
        }
        assert_eq!(machine.lookup(command(1).id), RequestStatus::Evicted);
        let result = OperationResult::Value(Some(1));
        assert_eq!(machine.lookup(command(2).id), RequestStatus::Applied(result));
        assert_eq!(machine.lookup(command(10).id), RequestStatus::New);
        let outcomes = [1, 2, 10].map(|sequence| machine.apply_once(&command(sequence)));
        assert_eq!(outcomes, [Err(None), Err(Some(result)), Ok(OperationResult::Value(Some(10)))]);
        assert_eq!(machine.sessions().count(), 1);
        assert_eq!(machine.lookup(command(2).id), RequestStatus::Evicted);
        assert_ne!(machine.lookup(command(3).id), RequestStatus::Evicted);
    }

    #[test]
    fn sessions_are_independent() {
        let mut machine = StateMachine::default();
        let command = |client| Command {
            id: RequestId { client: NodeId::client(client), sequence: 1 },
            operation: Operation::Add { key: Key::X, value: 1 },
        };
        let count = |count| OperationResult::Value(Some(count));
        let results = [1, 3, 0, 1, 3, 0].map(|client| machine.apply_once(&command(client)));
        assert_eq!(results[..3], [1, 2, 3].map(|number| Ok(count(number))));
        assert_eq!(results[3..], [1, 2, 3].map(|number| Err(Some(count(number)))));
    }
}

//! A register's client history and linearizability check.

use std::collections::{BTreeMap, BTreeSet};

use quorate_core::{NodeId, StableHash};

use super::Value;

/// A client operation.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub(super) enum Operation {
    Write(Value),
    /// A read. The value is `None` until the read returns.
    Read(Option<Value>),
}

/// The real-time predecessors of an operation. For each of the other clients, stores the index of
/// the last operation that the client completed before this operation was invoked.
type Predecessors = BTreeMap<NodeId, usize>;

/// The history of all clients.
#[derive(Clone, Debug, Default, StableHash)]
pub struct History {
    completed: BTreeMap<NodeId, Vec<(Predecessors, Operation)>>,
    pending: BTreeMap<NodeId, (Predecessors, Operation)>,
}

impl History {
    pub(super) fn record_invocation(&mut self, client: NodeId, operation: Operation) {
        let others = self.completed.iter().filter(|(other, _)| **other != client);
        let predecessors = others.map(|(other, completed)| (*other, completed.len() - 1)).collect();
        self.pending.insert(client, (predecessors, operation));
    }

    pub(super) fn record_response(&mut self, client: NodeId, read: Option<Value>) {
        let Some((predecessors, operation)) = self.pending.remove(&client) else { return };
        let operation = read.map_or(operation, |value| Operation::Read(Some(value)));
        self.completed.entry(client).or_default().push((predecessors, operation));
    }

    /// True if the history is linearizable.
    pub(super) fn is_linearizable(&self) -> bool {
        let clients = self.completed.keys().chain(self.pending.keys());
        let clients: BTreeSet<NodeId> = clients.copied().collect();
        let mut done = clients.into_iter().map(|client| (client, 0)).collect();
        self.can_complete(&mut done, 0)
    }

    /// True if a partial linearization can be completed. `done` maps each client to the number of
    /// its operations linearized so far, and `value` is the resulting register value.
    fn can_complete(&self, done: &mut BTreeMap<NodeId, usize>, value: Value) -> bool {
        let is_complete = done.iter().all(|(client, count)| {
            self.completed.get(client).is_none_or(|completed| *count >= completed.len())
        });
        if is_complete {
            return true;
        }
        let clients: Vec<NodeId> = done.keys().copied().collect();
        clients.into_iter().any(|client| {
            let count = done.get(&client).copied().unwrap_or(0);
            let completed = self.completed.get(&client).map_or(&[][..], Vec::as_slice);
            let pending = self.pending.get(&client).filter(|_| count == completed.len());
            let Some((predecessors, operation)) = completed.get(count).or(pending) else {
                return false;
            };
            let is_linearized = |(other, last): (&NodeId, &usize)| {
                done.get(other).is_some_and(|count| count > last)
            };
            if !predecessors.iter().all(is_linearized) {
                return false;
            }
            let next_value = match *operation {
                Operation::Write(new) => new,
                Operation::Read(None) => value,
                Operation::Read(Some(read)) if read == value => value,
                Operation::Read(Some(_)) => return false,
            };
            done.insert(client, count + 1);
            let found = self.can_complete(done, next_value);
            done.insert(client, count);
            found
        })
    }
}

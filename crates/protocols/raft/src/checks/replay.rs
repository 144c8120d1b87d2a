//! An independent replay of the committed log, used as the reference for checking snapshots and
//! reads.

use quorate_core::{Key, KeyValue, RequestStatus, SharedVec, StateMachine};

use crate::state::configuration::Configuration;
use crate::state::extensions::Snapshot;
use crate::state::{Entry, Payload};

/// A state machine that applies committed entries and keeps every intermediate state.
#[derive(Clone, Debug, Default)]
pub(crate) struct ReferenceStateMachine {
    machine: StateMachine,
    /// The state after each applied entry, starting at index 1.
    states: SharedVec<AppliedState>,
}

#[derive(Clone, Debug)]
struct AppliedState {
    /// The term of the last entry.
    term: u64,
    /// The most recently applied configuration, if any.
    configuration: Option<Configuration>,
    store: KeyValue,
    /// The digest of the store and the sessions.
    digest: u64,
}

impl ReferenceStateMachine {
    /// The number of entries applied.
    pub(crate) const fn applied_count(&self) -> usize {
        self.states.len()
    }

    /// Applies the next entry.
    pub(crate) fn apply(&mut self, entry: &Entry) {
        let mut configuration = self.states.last().and_then(|state| state.configuration);
        match entry.content {
            Payload::Command(command) if self.machine.lookup(command.id) == RequestStatus::New => {
                self.machine.apply(&command);
            }
            Payload::Configuration(next) => configuration = Some(next),
            Payload::Command(_) | Payload::NoOp => {}
        }
        let store = self.machine.store().clone();
        let digest = self.machine.fingerprint();
        self.states.push(AppliedState { term: entry.term, configuration, store, digest });
    }

    /// The value of `key` after applying the log up to `index`.
    pub(crate) fn value_at(&self, key: Key, index: u64) -> Option<i64> {
        self.state(index)?.store.get(key)
    }

    /// True if the snapshot covers only committed entries and equals the result of applying them.
    pub(crate) fn matches_snapshot(&self, snapshot: &Snapshot, initial: Configuration) -> bool {
        self.state(snapshot.last.index).is_some_and(|state| {
            state.term == snapshot.last.term
                && state.configuration.unwrap_or(initial) == snapshot.configuration
                && state.digest == snapshot.state_machine.fingerprint()
        })
    }

    fn state(&self, index: u64) -> Option<&AppliedState> {
        self.states.get(index.checked_sub(1)? as usize)
    }
}

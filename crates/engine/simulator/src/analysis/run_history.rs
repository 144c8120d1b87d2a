//! The verdict on a run's client history, which the web app and the CLI only put into words.
//!
//! It covers every operation, whatever the protocol promises. The check of a promise, which can
//! violate a property, is in [`linearizability`](crate::linearizability).

use quorate_core::{
    Argument, Key, Language, Operation, OperationResult, Outcome, Service, Tick, text,
};
use quorate_history_checker::{
    self as history_checker, Bar, Bounds, Check, ClientHistory, ConsistencyReport, Model,
    ServiceModel, Store, Verdict, bars, causal, conflict_sentence, sequential, session,
};

use super::anomaly::StaleRead;
use crate::client::ClientOperation;
use crate::linearizability::LINEARIZABILITY;
use crate::setup::Setup;
use crate::world::World;

/// The default limits of the search. They are much lower than those for a history file, because the
/// search follows every run on the page.
pub(crate) const BOUNDS: Bounds =
    Bounds { steps: 1_000_000, memory: 128 << 20, explanation_steps: 100_000 };
/// The limits of the search for a sequentially consistent order, which is not done in slices.
const SEQUENTIAL_BOUNDS: Bounds = Bounds { steps: 40_000, memory: 32 << 20, explanation_steps: 0 };
/// The maximum number of operations for the checks of causal consistency and session guarantees.
const WEAKER_CHECK_OPERATIONS_MAX: usize = 400;

/// The reason why a client history has no verdict.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NoVerdict {
    /// The protocol does not respond to requests, even if a client waits.
    NoResponses,
    /// The protocol is a script that does not declare itself a linearizable store.
    UndeclaredStore,
    /// An operation on one key also changes another.
    DependentKeys,
    /// The nodes start with values that no client wrote.
    InitialState,
    /// No operation has succeeded, so any system would pass.
    NothingCompleted,
}

impl NoVerdict {
    /// The reason that holds from the start of a run, if any.
    pub(crate) fn of_setup(setup: &Setup) -> Option<Self> {
        let protocol = setup.protocol;
        let service = protocol.meta().service;
        let declares_store = service == Service::RequestResponse
            && protocol.properties().iter().any(|property| property.id == LINEARIZABILITY.id);
        if service == Service::FireAndForget && !protocol.responds_only_to_probes(&setup.parameters)
        {
            Some(Self::NoResponses)
        } else if protocol.source().is_some() && !declares_store {
            Some(Self::UndeclaredStore)
        } else if !protocol.has_independent_keys(&setup.parameters) {
            Some(Self::DependentKeys)
        } else {
            None
        }
    }
}

/// A consistency model of a store that linearizability implies.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WeakerModel {
    /// Sequential consistency.
    Sequential,
    /// Causal consistency.
    Causal,
    /// Causal convergence.
    CausalConvergence,
    /// The session guarantee "read your writes".
    ReadYourWrites,
    /// The session guarantee "monotonic reads".
    MonotonicReads,
}

/// The operations of a run's clients, and the search for their linearization.
pub struct RunHistory {
    model: ServiceModel,
    /// The operations, in the order of the checker's calls.
    operations: Vec<ClientOperation>,
    check: Check<ServiceModel>,
}

/// The result of the search for a linearization.
#[derive(Clone, Debug)]
pub struct HistoryVerdict {
    /// Whether the history is linearizable, or `None` if the search reached its limit.
    pub is_linearizable: Option<bool>,
    /// The operations that no linearization explains together, with the first invalid response
    /// last. The list is empty if that response is not known.
    pub conflict: Vec<ClientOperation>,
    /// That response, if it is a stale read.
    stale_read: Option<StaleRead>,
    model: ServiceModel,
}

impl HistoryVerdict {
    /// The sentences that explain the first invalid response, if it is known.
    #[must_use]
    pub fn explanation(&self, language: Language) -> Vec<String> {
        match self.stale_read {
            Some(stale) => vec![stale.sentence(language)],
            None => explain_conflict(self.model, &self.conflict, language),
        }
    }
}

impl World {
    /// Prepares the check of the client history so far.
    ///
    /// # Errors
    /// Returns the reason if the check does not apply.
    pub fn client_history(&self) -> Result<RunHistory, NoVerdict> {
        if let Some(reason) = self.history_exemption {
            return Err(reason);
        }
        let operations = self.client_operations(&|_| true);
        let calls = calls(&operations);
        if calls.calls().iter().all(|call| call.returned.is_none()) {
            return Err(NoVerdict::NothingCompleted);
        }
        let model = model(self.setup());
        Ok(RunHistory { model, operations, check: Check::new(model, &calls, self.history_bounds) })
    }

    /// The reason why the client history has no verdict, whatever operations it contains.
    #[must_use]
    pub const fn history_exemption(&self) -> Option<NoVerdict> {
        self.history_exemption
    }

    /// The operations that `includes` accepts and that may have taken effect, in invocation order.
    pub(crate) fn client_operations(
        &self,
        includes: &dyn Fn(Operation) -> bool,
    ) -> Vec<ClientOperation> {
        let mut operations = Vec::new();
        for operation in self.clients.iter().flat_map(|client| client.operations().iter()) {
            let is_rejected = matches!(operation.response(), Some((_, Outcome::Rejected)));
            if !is_rejected && includes(operation.command.operation) {
                operations.push(*operation);
            }
        }
        operations.sort_by_key(|operation| operation.invoked);
        operations
    }
}

/// The model of the service that a protocol offers.
pub(crate) fn model(setup: &Setup) -> ServiceModel {
    ServiceModel(setup.protocol.meta().service)
}

/// Converts the result of [`World::client_operations`] for the checker. Indices stay the same.
pub(crate) fn calls(operations: &[ClientOperation]) -> ClientHistory {
    ClientHistory::from_clients(operations.iter().map(|operation| {
        let command = operation.command;
        (command.id.client, command, operation.invoked, operation.response())
    }))
}

/// The time of an operation's response, or of its request if it had none.
fn reported_time(operation: &ClientOperation) -> Tick {
    result(operation).map_or(operation.invoked, |(time, _)| time)
}

fn result(operation: &ClientOperation) -> Option<(Tick, OperationResult)> {
    match operation.response()? {
        (time, Outcome::Done(result)) => Some((time, result)),
        _ => None,
    }
}

/// The sentences that name the operations of a [conflict](HistoryVerdict::conflict).
pub(crate) fn explain_conflict(
    model: ServiceModel,
    conflict: &[ClientOperation],
    language: Language,
) -> Vec<String> {
    let Some(invalid) = conflict.last() else { return Vec::new() };
    let summary = text!(
        "No linearization is consistent with the response that {client} received for {operation} \
         at {time}.",
        operation = invalid.command.operation,
        client = invalid.command.id.client,
        time = Argument::Duration(reported_time(invalid))
    );
    let describe = |index: usize| {
        let operation = &conflict[index];
        let output = result(operation).map(|(_, result)| result);
        let place = text!(
            "{client} at {time}",
            client = operation.command.id.client,
            time = Argument::Duration(reported_time(operation))
        );
        (model.format(&operation.command.operation, output.as_ref()), place.render(language))
    };
    let mut sentences = vec![summary.render(language)];
    sentences.extend(conflict_sentence(&Vec::from_iter(0..conflict.len()), &describe, language));
    sentences
}

impl RunHistory {
    /// Searches for up to `steps` more steps. Returns true once the search has ended, and any
    /// violation is explained.
    pub fn advance(&mut self, steps: u64) -> bool {
        self.check.advance(steps).is_some()
    }

    /// Searches to the end, and returns whether the history is linearizable.
    pub fn finish(&mut self) -> Verdict {
        loop {
            if let Some(verdict) = self.check.advance(u64::MAX) {
                return verdict;
            }
        }
    }

    /// Whether the history is linearizable, or `None` while the search is in progress.
    #[must_use]
    pub const fn verdict(&self) -> Option<Verdict> {
        self.check.verdict()
    }

    /// The number of operations that may have taken effect.
    #[must_use]
    pub const fn operation_count(&self) -> usize {
        self.operations.len()
    }

    /// See [`HistoryVerdict::conflict`].
    fn conflict(&self) -> Vec<ClientOperation> {
        let Some(contradiction) = self.report().contradiction else { return Vec::new() };
        let Some(invalid) = contradiction.invalid_call else { return Vec::new() };
        let others = contradiction.conflicting_calls.into_iter().filter(|call| *call != invalid);
        others.chain([invalid]).map(|call| self.operations[call]).collect()
    }

    /// The sentences that explain the first invalid response, if it is known.
    #[must_use]
    pub fn explanation(&self, language: Language) -> Vec<String> {
        self.conclusion().explanation(language)
    }

    /// What the search has found so far.
    pub(crate) fn conclusion(&self) -> HistoryVerdict {
        let is_linearizable = match self.verdict() {
            Some(Verdict::Yes) => Some(true),
            Some(Verdict::No) => Some(false),
            Some(Verdict::Unknown) | None => None,
        };
        HistoryVerdict {
            is_linearizable,
            conflict: self.conflict(),
            stale_read: self.stale_read(),
            model: self.model,
        }
    }

    /// The first invalid response, if it is a stale read.
    fn stale_read(&self) -> Option<StaleRead> {
        let read = self.report().contradiction?.invalid_call?;
        let calls = history_checker::StaleRead::find(&self.model, self.check.history(), read)?;
        Some(StaleRead::new(calls, &self.operations))
    }

    /// True if the operations that are marked as conflicting form a minimal set.
    #[must_use]
    pub fn has_minimal_conflict(&self) -> bool {
        self.report().contradiction.is_some_and(|conflict| conflict.is_minimal)
    }

    /// Each operation, with its place in the linearization or in the conflict.
    pub fn bars(&self) -> impl Iterator<Item = (&ClientOperation, Bar)> {
        self.operations.iter().zip(bars(self.check.history(), &self.report()))
    }

    /// False for a single decision, because the weaker models describe a store.
    #[must_use]
    pub fn has_weaker_models(&self) -> bool {
        self.model.0 != Service::SingleDecision
    }

    /// Checks the weaker consistency models, from strongest to weakest.
    #[must_use]
    pub fn weaker_models(&self) -> Vec<(WeakerModel, Verdict)> {
        if !self.has_weaker_models() {
            return Vec::new();
        }
        let history = self.check.history();
        let mut search = sequential(Store::default(), history, SEQUENTIAL_BOUNDS);
        search.advance(SEQUENTIAL_BOUNDS.steps);
        let is_small = history.len() <= WEAKER_CHECK_OPERATIONS_MAX;
        let if_small =
            |check: &dyn Fn() -> Verdict| if is_small { check() } else { Verdict::Unknown };
        vec![
            (WeakerModel::Sequential, search.verdict().unwrap_or(Verdict::Unknown)),
            (WeakerModel::Causal, if_small(&|| causal::consistent(history).verdict)),
            (WeakerModel::CausalConvergence, if_small(&|| causal::convergent(history).verdict)),
            (WeakerModel::ReadYourWrites, if_small(&|| session::read_your_writes(history).verdict)),
            (WeakerModel::MonotonicReads, if_small(&|| session::monotonic_reads(history).verdict)),
        ]
    }

    fn report(&self) -> ConsistencyReport<Key> {
        self.check.report()
    }
}

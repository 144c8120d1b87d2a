//! Reads and non-idempotent writes for a store that has no workload of its own.

use quorate_core::{Operation, Service};
use quorate_simulator::{Action, RandomStream, Setup, StreamId, Trial};

/// True if the protocol checks linearizability, but its clients send no requests by default.
pub(crate) fn is_store_without_workload(setup: &Setup) -> bool {
    let meta = setup.protocol.meta();
    meta.service == Service::RequestResponse
        && meta.environment.request_interval == 0
        && setup.protocol.properties().iter().any(|property| property.id == "Linearizability")
}

/// Turns some of a random trial's `Set` requests into reads and additions, if the protocol is a
/// linearizable store without a workload. A history of `Set` requests alone reveals neither stale
/// reads nor repeated writes.
pub fn mix_operations(trial: &mut Trial) {
    if !is_store_without_workload(&trial.setup) {
        return;
    }
    let mut draws = RandomStream::new(trial.setup.seed, StreamId::Mutation);
    for scheduled in &mut trial.actions {
        if let Action::Request { operation, .. } = &mut scheduled.action
            && let Operation::Set { key, value } = *operation
        {
            match draws.below(3) {
                0 => *operation = Operation::Get { key },
                1 => *operation = Operation::Add { key, value },
                _ => {}
            }
        }
    }
}

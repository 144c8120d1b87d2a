//! Generates concurrent histories for benchmarking the linearizability checker.

use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{Key, KeyValue, Operation, OperationResult};
use quorate_history_checker::{Call, ClientHistory};
use quorate_simulator::{RandomStream, StreamId};

/// Returns a linearizable single-register history. Each client runs a closed loop of reads and
/// writes. Writes choose among five values.
#[must_use]
pub fn concurrent_history(clients: u32, operations: u32) -> ClientHistory {
    let (mut random, mut calls) = (RandomStream::new(1, StreamId::Generation), Vec::new());
    for process in 0..clients {
        let mut invoked = 0;
        for _ in 0..operations / clients {
            let (key, value) = (Key::X, random.below(5) as i64);
            let input = if random.chance(50) {
                Operation::Get { key }
            } else {
                Operation::Set { key, value }
            };
            let linearization_point = invoked + random.between(1, 1_000);
            let returned = linearization_point + random.between(1, 1_000);
            calls.push((
                linearization_point,
                Call { process, invoked, returned: Some(returned), input, output: None },
            ));
            invoked = returned + 1;
        }
    }
    calls.sort_by_key(|(linearization_point, _)| *linearization_point);
    let mut store = KeyValue::default();
    let completed =
        calls.into_iter().map(|(_, call)| Call { output: Some(store.apply(&call.input)), ..call });
    ClientHistory::new(completed.collect())
}

/// Returns a recording of ten clients that read one key and write unique values to it, at about 400
/// operations per second. In every fourth second, a third of the requests time out. Half of those
/// are lost, and the others take effect within two seconds.
#[must_use]
pub fn recording_with_faults(seconds: u64) -> ClientHistory {
    let (mut random, mut calls) = (RandomStream::new(1, StreamId::Generation), Vec::new());
    for process in 0..10 {
        let mut invoked = 0;
        while invoked < seconds * SECOND {
            let (key, value) = (Key::X, calls.len() as i64);
            let input = if random.chance(50) {
                Operation::Get { key }
            } else {
                Operation::Set { key, value }
            };
            let call = Call { process, invoked, returned: None, input, output: None };
            if invoked / SECOND % 4 == 3 && random.chance(33) {
                let effect = invoked + random.between(1, 2 * SECOND);
                calls.push((random.chance(50).then_some(effect), call));
                invoked += 500 * MILLISECOND;
            } else {
                let effect = invoked + random.between(1, 20 * MILLISECOND);
                let returned = effect + random.between(1, 20 * MILLISECOND);
                calls.push((Some(effect), Call { returned: Some(returned), ..call }));
                invoked = returned + 1;
            }
        }
    }

    calls.sort_by_key(|(effect, _)| *effect);
    let mut store = KeyValue::default();
    for (_, call) in calls.iter_mut().filter(|(effect, _)| effect.is_some()) {
        let result = store.apply(&call.input);
        call.output = call.returned.map(|_| result);
    }
    ClientHistory::new(calls.into_iter().map(|(_, call)| call).collect())
}

/// Adds a final read that returns the first value read.
#[must_use]
pub fn with_stale_read(history: &ClientHistory) -> ClientHistory {
    let mut calls = history.calls().to_vec();
    let end = calls.iter().filter_map(|call| call.returned).max().unwrap_or(0);
    let first_read = calls.iter().find(|call| {
        matches!(
            (call.input, call.output),
            (Operation::Get { .. }, Some(OperationResult::Value(Some(_))))
        )
    });
    let stale = first_read.map(|read| Call { invoked: end + 1, returned: Some(end + 2), ..*read });
    calls.extend(stale);
    ClientHistory::new(calls)
}

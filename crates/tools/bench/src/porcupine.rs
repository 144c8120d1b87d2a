//! The linearizability baseline: `porcupine-rs`, which uses the algorithm of Wing, Gong and Lowe.

use std::time::Duration;

use porcupine_rs::{CheckResult, Model, check_operations_timeout};
use quorate_core::{Operation, OperationResult};
use quorate_history_checker::ClientHistory;

#[derive(Clone)]
struct Register;

#[derive(Clone, Debug)]
enum RegisterOperation {
    Read(Option<i64>),
    Write(i64),
}

impl Model for Register {
    type State = Option<i64>;
    type Op = RegisterOperation;
    type Metadata = ();

    fn init() -> Option<i64> {
        None
    }

    fn step(state: &Option<i64>, access: &RegisterOperation) -> (bool, Option<i64>) {
        match *access {
            RegisterOperation::Read(read_value) => (read_value == *state, *state),
            RegisterOperation::Write(value) => (true, Some(value)),
        }
    }
}

/// Checks a single-register history with `porcupine-rs`. Returns `None` on timeout.
///
/// # Panics
///
/// If a call is incomplete, or is neither a read nor a write.
#[must_use]
pub fn check(history: &ClientHistory, timeout: Duration) -> Option<bool> {
    let operations = history.calls().iter().map(|call| porcupine_rs::Operation::<Register> {
        client_id: Some(call.process),
        call_time: call.invoked as i64,
        return_time: call.returned.expect("a completed call") as i64,
        op: match (call.input, call.output) {
            (Operation::Set { value, .. }, _) => RegisterOperation::Write(value),
            (Operation::Get { .. }, Some(OperationResult::Value(read_value))) => {
                RegisterOperation::Read(read_value)
            }
            other => panic!("{other:?}"),
        },
        metadata: None,
    });
    let result = check_operations_timeout(&operations.collect::<Vec<_>>(), timeout);
    (result != CheckResult::Unknown).then_some(result == CheckResult::Ok)
}

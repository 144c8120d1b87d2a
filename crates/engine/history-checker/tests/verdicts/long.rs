//! Tests that checking a long history takes only a few steps per operation.

use quorate_core::{Key, Operation, OperationResult};
use quorate_history_checker::{Bounds, Call, Check, ClientHistory, Store, Verdict, check};

/// The number of operations. It is large enough that a quadratic algorithm would take many seconds,
/// while a linear one takes less than a second.
const OPERATION_COUNT: usize = 80_000;

/// Builds a single-client history of alternating writes and reads. With `distinct_keys`, each pair
/// uses a new key. The last result is off by `error`.
fn history(count: usize, distinct_keys: bool, error: i64) -> ClientHistory {
    let call = |number: usize| {
        let value = (number / 2) as i64;
        let name = format!("k{value}");
        let key = Key::new(&name).filter(|_| distinct_keys).unwrap_or(Key::X);
        let is_read = number % 2 == 1;
        let input = if is_read { Operation::Get { key } } else { Operation::Set { key, value } };
        let found = if number + 1 == count { value + error } else { value };
        let invoked = 2 * number as u64;
        let output = Some(OperationResult::Value(Some(found)));
        Call { process: 0, invoked, returned: Some(invoked + 1), input, output }
    };
    ClientHistory::new((0..count).map(call).collect())
}

/// Asserts that the step count is linear in the history length. A sequential history needs no
/// backtracking, and explaining a violation takes only a few extra steps.
fn assert_linear_step_count(distinct_keys: bool, error: i64) {
    let report =
        check(Store::default(), &history(OPERATION_COUNT, distinct_keys, error), Bounds::default());
    assert_eq!(report.verdict, if error == 0 { Verdict::Yes } else { Verdict::No });
    assert!(report.steps <= 3 * OPERATION_COUNT as u64, "{} steps", report.steps);
}

#[test]
fn single_key_takes_linear_steps() {
    assert_linear_step_count(false, 0);
}

#[test]
fn many_keys_take_linear_steps() {
    assert_linear_step_count(true, 0);
}

#[test]
fn violation_takes_linear_steps() {
    assert_linear_step_count(false, 1);
}

/// Each key has a cache of its values' transitions, which takes about 2 MB here.
#[test]
fn many_long_keys_fit_in_the_memory_of_a_few() {
    let mut calls = history(30 * 1_200, false, 0).calls().to_vec();
    for (number, call) in calls.iter_mut().enumerate() {
        let own = Key::new(&format!("k{}", number / 1_200)).expect("a valid key");
        if let Operation::Get { key } | Operation::Set { key, .. } = &mut call.input {
            *key = own;
        }
    }
    let history = ClientHistory::new(calls);
    for start in [Check::new, Check::without_shortcuts] {
        let mut check = start(Store::default(), &history, Bounds::default());
        let mut peak = check.progress().memory;
        while check.advance(100).is_none() {
            peak = peak.max(check.progress().memory);
        }
        assert_eq!(check.verdict(), Some(Verdict::Yes));
        assert!(peak < 16 << 20, "{peak} bytes");
    }
}

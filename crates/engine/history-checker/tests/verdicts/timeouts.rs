//! Tests the shortcuts for timeouts, and for keys that have only reads and writes.

use std::cell::Cell;

use proptest::prelude::*;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};
use quorate_core::{Digest, Key, Operation, OperationResult};
use quorate_history_checker::{
    Bounds, Call, Check, ConsistencyReport, History, HistoryOf, Lock, LockInput, LockOutput, Model,
    OnlineChecker, OnlineStatus, Register, RegisterInput, RegisterOutput, Store, TextInput,
    TextOutput, TextStore, Verdict, check,
};
use quorate_test_tiers::{by_tier, cases};

use crate::common::{Plan, brute_force, execute, plans};

/// Compares the checker with brute force on short histories in which a third of the operations time
/// out. The seed is fixed.
fn assert_matches_brute_force<M: Model>(
    model: &M,
    input: impl Strategy<Value = M::Input> + 'static,
    wrong_output: impl Strategy<Value = M::Output> + 'static,
) {
    const LENGTH_MAX: usize = 7;
    let timeouts = prop::collection::vec(prop::bool::weighted(0.35), LENGTH_MAX);
    let config =
        Config { cases: by_tier(1_500, 20_000), failure_persistence: None, ..Config::default() };
    let mut runner =
        TestRunner::new_with_rng(config, TestRng::deterministic_rng(RngAlgorithm::ChaCha));
    let result = runner.run(
        &(plans(LENGTH_MAX, 3, input, wrong_output), timeouts),
        |(mut plans, timeouts)| {
            for (plan, is_timeout) in plans.iter_mut().zip(timeouts) {
                plan.open = is_timeout;
            }
            let history = execute(model, &plans, false);
            let expected = if brute_force(model, &history) { Verdict::Yes } else { Verdict::No };
            prop_assert_eq!(check(model.clone(), &history, Bounds::default()).verdict, expected);
            Ok(())
        },
    );
    result.expect("the checker agrees with brute force");
}

#[test]
fn stores_match_brute_force() {
    let key = Key::X;
    let input = prop_oneof![
        5 => Just(Operation::Get { key }),
        5 => (0_i64..3).prop_map(move |value| Operation::Set { key, value }),
        2 => Just(Operation::Delete { key }),
        1 => Just(Operation::Add { key, value: 1 }),
        2 => (0_i64..3, 0_i64..3)
            .prop_map(move |(expected, value)| Operation::Cas { key, expected, value }),
    ];
    let wrong_output = || prop::option::of(0_i64..4).prop_map(OperationResult::Value);
    assert_matches_brute_force(&Store::default(), input.clone(), wrong_output());
    // Here, writing 0 deletes the key, and a failed compare-and-set hides the value that it found.
    assert_matches_brute_force(
        &Store { silent_mismatch: true, nil: Some(0) },
        input,
        wrong_output(),
    );
}

#[test]
fn registers_match_brute_force() {
    let input = prop_oneof![
        2 => Just(RegisterInput::Read),
        3 => (0_i64..3).prop_map(RegisterInput::Write),
        1 => (0_i64..3, 0_i64..3).prop_map(|(from, to)| RegisterInput::Cas(from, to)),
    ];
    let wrong_output = prop::option::of(0_i64..3).prop_map(RegisterOutput::Value);
    assert_matches_brute_force(&Register, input, wrong_output);
}

#[test]
fn text_stores_match_brute_force() {
    let word = || prop::sample::select(vec!["", "a", "b", "ab"]).prop_map(str::to_owned);
    let input = prop_oneof![
        3 => Just(TextInput::Get("k".to_owned())),
        3 => word().prop_map(|word| TextInput::Put("k".to_owned(), word)),
        1 => word().prop_map(|word| TextInput::Append("k".to_owned(), word)),
    ];
    assert_matches_brute_force(&TextStore::default(), input, word().prop_map(TextOutput::Value));
}

#[test]
fn locks_match_brute_force() {
    let input = prop_oneof![Just(LockInput::Acquire), Just(LockInput::Release)];
    let wrong_output = prop_oneof![Just(LockOutput::Done), Just(LockOutput::Refused)];
    assert_matches_brute_force(&Lock, input, wrong_output);
}

/// A lock has no values, so the only shortcut is to defer operations that would be skipped anyway.
#[test]
fn deferring_timeouts_changes_only_the_number_of_steps_for_any_seed() {
    let input = prop_oneof![Just(LockInput::Acquire), Just(LockInput::Release)];
    let timeouts = prop::collection::vec(prop::bool::weighted(0.4), 60);
    let histories = (plans(60, 4, input, Just(LockOutput::Done)), timeouts, any::<bool>());
    let config =
        Config { cases: cases(500, 20_000), failure_persistence: None, ..Config::default() };
    let result = TestRunner::new(config).run(&histories, |(mut plans, timeouts, is_distinct)| {
        for (plan, is_timeout) in plans.iter_mut().zip(timeouts) {
            plan.open = is_timeout;
        }
        let history = execute(&Lock, &plans, is_distinct);
        let bounds = Bounds { explanation_steps: 0, ..Bounds::default() };
        let simple = Check::without_shortcuts(Lock, &history, bounds).finish();
        let report = check(Lock, &history, bounds);
        prop_assert!(report.steps <= simple.steps);
        prop_assert_eq!(ConsistencyReport { steps: simple.steps, ..report }, simple);
        Ok(())
    });
    result.expect("both searches agree");
}

/// The zone test of Gibbons and Korach decides a history without a single search step, if every
/// written value is unique.
#[test]
fn the_zone_test_agrees_with_the_search_for_any_seed() {
    const LENGTH_MAX: usize = 20;
    const PROCESSES: u32 = 5;
    let key = Key::X;
    let input = prop_oneof![Just(Operation::Get { key }), Just(Operation::Set { key, value: 0 })];
    let wrong_output = prop::option::of(0..LENGTH_MAX as i64).prop_map(OperationResult::Value);
    let histories = (plans(LENGTH_MAX, PROCESSES, input, wrong_output), any::<bool>());
    let config =
        Config { cases: cases(1_000, 20_000), failure_persistence: None, ..Config::default() };
    let refuted = Cell::new(0);
    let accepted = Cell::new(0);
    let result = TestRunner::new(config).run(&histories, |(mut plans, has_distinct_times)| {
        // Each write stores its own index, which makes the values unique.
        for (value, plan) in (0..).zip(&mut plans) {
            if let Operation::Set { .. } = plan.input {
                plan.input = Operation::Set { key, value };
                plan.wrong_output = None;
            }
        }
        let history = execute(&Store::default(), &plans, has_distinct_times);
        let fast = check(Store::default(), &history, Bounds::default());
        let simple =
            Check::without_shortcuts(Store::default(), &history, Bounds::default()).finish();
        if fast.steps == 0 && simple.steps > 0 {
            let decided = if fast.verdict == Verdict::Yes { &accepted } else { &refuted };
            decided.update(|count| count + 1);
        }
        prop_assert_eq!(fast.verdict, simple.verdict);
        let invalid_call = |report: ConsistencyReport<Key>| report.contradiction?.invalid_call;
        prop_assert_eq!(invalid_call(fast), invalid_call(simple));
        Ok(())
    });
    result.expect("the verdicts should agree");
    assert!(refuted.get() > 50 && accepted.get() > 50, "{refuted:?} {accepted:?}");
}

#[test]
fn shortcuts_change_neither_the_verdict_nor_the_invalid_response_for_any_seed() {
    let key = Key::X;
    let input = prop_oneof![
        6 => Just(Operation::Get { key }),
        5 => (0_i64..12).prop_map(move |value| Operation::Set { key, value }),
        1 => Just(Operation::Delete { key }),
    ];
    let wrong_output = prop::option::of(0_i64..12).prop_map(OperationResult::Value);
    let histories = (plans(20, 5, input, wrong_output), any::<bool>());
    let config =
        Config { cases: cases(1_000, 20_000), failure_persistence: None, ..Config::default() };
    let result = TestRunner::new(config).run(&histories, |(mut plans, has_distinct_times)| {
        // Most wrong results should be stale, rather than never written.
        let written: Vec<_> =
            plans.iter().map(|plan| Store::default().apply(&None, &plan.input).1).collect();
        for plan in &mut plans {
            let is_read = plan.input == Operation::Get { key };
            plan.wrong_output =
                plan.wrong_output.filter(|output| is_read && written.contains(output));
        }
        let history = execute(&Store::default(), &plans, has_distinct_times);
        let summary = |report: ConsistencyReport<Key>| {
            (report.verdict, report.contradiction.map(|found| found.invalid_call))
        };
        prop_assert_eq!(
            summary(check(Store::default(), &history, Bounds::default())),
            summary(
                Check::without_shortcuts(Store::default(), &history, Bounds::default()).finish()
            )
        );
        Ok(())
    });
    result.expect("both searches agree");
}

/// Ten clients read and write unique values without a pause. One operation in 16 times out, and
/// half of those are lost. If `is_stale`, a final read returns the first value that was written.
fn recording<M: Model>(
    model: &M,
    read: &M::Input,
    write: fn(i64) -> M::Input,
    operations: u64,
    is_stale: bool,
) -> HistoryOf<M> {
    let plan = |index: u64| {
        let random = |purpose: u64, bound: u64| Digest::of(&(index, purpose)) % bound;
        let is_write = index == 0 || random(0, 2) == 0;
        Plan {
            process: (index % 10) as u32,
            delays: (1, random(1, 50), random(2, 50)),
            input: if is_write { write(index as i64) } else { read.clone() },
            wrong_output: None,
            open: index > 0 && random(3, 16) == 0,
            unknown_output: false,
            lost: random(4, 2) == 0,
        }
    };
    let mut plans: Vec<_> = (0..operations).map(plan).collect();
    if is_stale {
        let (first_state, _) = model.apply(&model.initial_state(), &write(0));
        let wrong_output = Some(model.apply(&first_state, read).1);
        plans.push(Plan {
            delays: (1_000_000, 1, 1),
            input: read.clone(),
            wrong_output,
            ..plan(0)
        });
    }
    execute(model, &plans, false)
}

fn assert_linear_steps<M: Model>(model: &M, read: &M::Input, write: fn(i64) -> M::Input) {
    const STEPS_PER_OPERATION: u64 = 15;
    for operations in [300, 3_000] {
        let bounds = Bounds { steps: STEPS_PER_OPERATION * operations, ..Bounds::default() };
        let valid = recording(model, read, write, operations, false);
        assert_eq!(check(model.clone(), &valid, bounds).verdict, Verdict::Yes);

        let stale = recording(model, read, write, operations, true);
        let contradiction = check(model.clone(), &stale, bounds).contradiction;
        assert_eq!(contradiction.expect("a violation").invalid_call, Some(stale.len() - 1));
    }
}

#[test]
fn a_recording_with_timeouts_takes_linear_steps() {
    assert_linear_steps(&Register, &RegisterInput::Read, RegisterInput::Write);
    assert_linear_steps(&Store::default(), &Operation::Get { key: Key::X }, |value| {
        Operation::Set { key: Key::X, value }
    });
    assert_linear_steps(&TextStore::default(), &TextInput::Get("k".to_owned()), |value| {
        TextInput::Put("k".to_owned(), value.to_string())
    });
}

/// One operation after another. Those without an output time out.
fn sequence<I, O>(operations: impl Iterator<Item = (I, Option<O>)>) -> History<I, O> {
    let call = |(index, (input, output)): (u32, (I, Option<O>))| {
        let invoked = 2 * u64::from(index);
        let returned = output.as_ref().map(|_| invoked + 1);
        Call { process: index, invoked, returned, input, output }
    };
    History::new((0..).zip(operations).map(call).collect())
}

/// A read of nil, which makes every delete a candidate, and then 18,000 operations with 2,000 lost
/// deletes before or among them.
fn lost_deletes(is_spread: bool) -> Vec<(Operation, Option<OperationResult>)> {
    let key = Key::X;
    let delete = (Operation::Delete { key }, None);
    let mut operations = vec![(Operation::Get { key }, Some(OperationResult::Value(None)))];
    operations.extend(vec![delete; if is_spread { 0 } else { 2_000 }]);
    for value in 0..9_000 {
        let output = Some(OperationResult::Value(Some(value)));
        operations
            .extend([(Operation::Set { key, value }, output), (Operation::Get { key }, output)]);
        if is_spread && value % 9 < 2 {
            operations.push(delete);
        }
    }
    operations
}

#[test]
fn timed_out_deletes_take_linear_steps_and_memory() {
    let bounds = Bounds { steps: 200_000, memory: 12 << 20, explanation_steps: 1_000 };
    for is_spread in [false, true] {
        let mut operations = lost_deletes(is_spread);
        let valid = sequence(operations.iter().copied());
        assert_eq!(check(Store::default(), &valid, bounds).verdict, Verdict::Yes);

        operations.push((Operation::Get { key: Key::X }, Some(OperationResult::Value(Some(5)))));
        let stale = check(Store::default(), &sequence(operations.into_iter()), bounds);
        assert_eq!(stale.contradiction.expect("a violation").invalid_call, Some(valid.len()));
    }
}

#[test]
fn timed_out_lock_operations_take_linear_steps() {
    let both = [LockInput::Acquire, LockInput::Release].into_iter().cycle();
    let timeouts = both.clone().take(4_000).map(|input| (input, None));
    let completed = both.take(10_000).map(|input| (input, Some(LockOutput::Done)));
    let bounds = Bounds { steps: 200_000, ..Bounds::default() };
    assert_eq!(check(Lock, &sequence(timeouts.chain(completed)), bounds).verdict, Verdict::Yes);
}

/// Counts how often the checker applies an operation.
#[derive(Clone)]
struct CountingStore<'a>(&'a Cell<u64>);

impl Model for CountingStore<'_> {
    type Input = Operation;
    type Output = OperationResult;
    type State = Option<i64>;
    type Key = ();

    fn initial_state(&self) -> Option<i64> {
        None
    }

    fn apply(&self, state: &Option<i64>, input: &Operation) -> (Option<i64>, OperationResult) {
        self.0.set(self.0.get() + 1);
        Store::default().apply(state, input)
    }

    fn key(&self, _: &Operation) {}

    fn is_read_only(&self, input: &Operation, output: Option<&OperationResult>) -> bool {
        Store::default().is_read_only(input, output)
    }

    fn is_blind_write(&self, input: &Operation) -> bool {
        Store::default().is_blind_write(input)
    }

    fn format(&self, input: &Operation, output: Option<&OperationResult>) -> String {
        Store::default().format(input, output)
    }

    fn format_key(&self, (): &()) -> String {
        String::new()
    }
}

#[test]
fn a_read_after_abandoned_writes_tries_each_write_once() {
    let applied = Cell::new(0);
    let mut online = OnlineChecker::new(CountingStore(&applied));
    for value in 0..500 {
        let write = online.invoke(0, value as u64, Operation::Set { key: Key::X, value });
        online.abandon(write);
    }
    let read = online.invoke(1, 500, Operation::Get { key: Key::X });
    let status = online.complete(read, 501, Some(OperationResult::Value(Some(7))));
    assert_eq!(status, OnlineStatus::Linearizable);
    assert!(applied.get() < 5 * 500, "{}", applied.get());
}

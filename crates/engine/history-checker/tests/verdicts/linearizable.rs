//! Tests that the offline and online linearizability checkers agree with brute force, and that
//! their witnesses are valid.

use std::cell::Cell;

use crate::common::{brute_force, growing_sets, queues, registers, sets, stores, text_stores};
use proptest::prelude::*;
use proptest::test_runner::{Config, TestRunner};
use quorate_history_checker::{
    Bounds, Call, Check, ConsistencyReport, HistoryOf, LinearizationPoint, Model, OnlineChecker,
    OnlineStatus, Queue, QueueInput, QueueOutput, Register, Set, Store, TextStore, Verdict, check,
};
use quorate_test_tiers::{by_tier, cases};

/// The maximum history length for brute-force checking.
const BRUTE_FORCE_MAX: usize = 7;

fn assert_checkers_agree<M: Model>(
    model: &M,
    histories: impl Strategy<Value = HistoryOf<M>>,
    cases: u32,
    use_brute_force: bool,
) {
    let (yes, no) = (Cell::new(0), Cell::new(0));
    let cases = by_tier(cases / 4, cases);
    let config = Config { cases, failure_persistence: None, ..Config::default() };
    let verdict = TestRunner::new(config).run(&histories, |history| {
        let report = check(model.clone(), &history, Bounds::default());
        if use_brute_force {
            let expected = if brute_force(model, &history) { Verdict::Yes } else { Verdict::No };
            prop_assert_eq!(report.verdict, expected);
        }
        let calls: Vec<usize> = (0..history.len()).collect();
        let online = OnlineChecker::replay(model.clone(), &history, &calls);
        prop_assert_eq!(online.verdict(Bounds::default()), report.verdict);
        match report.verdict {
            Verdict::Yes => {
                yes.set(yes.get() + 1);
                assert_valid_order(model, &history, &report.order, true);
            }
            Verdict::No => {
                no.set(no.get() + 1);
                assert_valid_explanation(model, &history, &report);
            }
            Verdict::Unknown => prop_assert!(false, "small histories must be decided"),
        }
        Ok(())
    });
    verdict.expect("all checkers agree");
    // Make sure that the generator produces both verdicts.
    assert!(yes.get() > cases / 20 && no.get() > cases / 20, "{} yes, {} no", yes.get(), no.get());
}

/// Asserts that an order respects real time and produces the observed results.
fn assert_valid_order<M: Model>(
    model: &M,
    history: &HistoryOf<M>,
    order: &[LinearizationPoint],
    is_complete: bool,
) {
    let calls = history.calls();
    let mut states = std::collections::BTreeMap::new();
    let mut previous = 0;
    for (rank, point) in order.iter().enumerate() {
        let call = &calls[point.call];
        assert!(point.at >= previous.max(call.invoked), "points must be sorted");
        assert!(
            call.returned.is_none_or(|returned| point.at <= returned),
            "the linearization point must not follow the response"
        );
        previous = point.at;
        assert!(order[..rank].iter().all(|earlier| !history.precedes(point.call, earlier.call)));
        let state = states.entry(model.key(&call.input)).or_insert_with(|| model.initial_state());
        let (after, output) = model.apply(state, &call.input);
        *state = after;
        let observed = call.output.as_ref().filter(|_| !call.is_open());
        assert!(
            observed.is_none_or(|observed| *observed == output),
            "{call:?} does not match the model's result {output:?}"
        );
    }
    if is_complete {
        for (position, call) in calls.iter().enumerate() {
            let is_linearized = order.iter().any(|point| point.call == position);
            let is_unknown_read = call.output.is_none() && model.is_read_only(&call.input, None);
            assert!(
                is_linearized || call.is_open() || is_unknown_read,
                "{call:?} is not linearized"
            );
        }
    }
}

/// Asserts that the explanation of a violation is valid. To relax an operation means to treat it as
/// if it never returned.
///
/// The history before the violation must be linearizable. The operations in the minimal conflicting
/// set must still conflict when all other operations are relaxed. Relaxing any member of the set
/// must remove the conflict.
fn assert_valid_explanation<M: Model>(
    model: &M,
    history: &HistoryOf<M>,
    report: &ConsistencyReport<M::Key>,
) {
    let contradiction = report.contradiction.as_ref().expect("violation is explained");
    assert_valid_order(model, history, &contradiction.longest_prefix, false);
    let invalid_operation =
        contradiction.invalid_call.expect("small histories stay within the limits");
    assert!(
        contradiction.conflicting_calls.contains(&invalid_operation) || !contradiction.is_minimal
    );
    assert!(!contradiction.conflicting_calls.is_empty());
    let last = history.calls()[invalid_operation].returned.expect("the violating call returned");
    let check_relaxed = |is_kept: &dyn Fn(usize) -> bool| {
        let calls = history.calls().iter().enumerate().filter_map(|(position, call)| {
            let is_included = model.key(&call.input) == contradiction.key && call.invoked <= last;
            let mut call = call.clone();
            if !is_kept(position) {
                (call.returned, call.output) = (None, None);
            }
            is_included.then_some(call)
        });
        check(model.clone(), &HistoryOf::<M>::new(calls.collect()), Bounds::default()).verdict
    };
    let set = &contradiction.conflicting_calls;
    assert_eq!(check_relaxed(&|call| set.contains(&call)), Verdict::No);
    for member in set.iter().filter(|_| contradiction.is_minimal) {
        let verdict = check_relaxed(&|call| set.contains(&call) && call != *member);
        assert_eq!(verdict, Verdict::Yes, "{member} is redundant in {set:?}");
    }
}

#[test]
fn tiny_registers() {
    assert_checkers_agree(&Register, registers(BRUTE_FORCE_MAX), 1_500, true);
}

#[test]
fn tiny_stores() {
    assert_checkers_agree(&Store::default(), stores(BRUTE_FORCE_MAX), 1_500, true);
}

#[test]
fn tiny_queues() {
    assert_checkers_agree(&Queue, queues(BRUTE_FORCE_MAX), 1_000, true);
}

#[test]
fn tiny_sets() {
    assert_checkers_agree(&Set, sets(BRUTE_FORCE_MAX), 1_000, true);
}

#[test]
fn tiny_growing_sets() {
    assert_checkers_agree(&Set, growing_sets(BRUTE_FORCE_MAX), 3_000, true);
}

#[test]
fn tiny_text_stores() {
    assert_checkers_agree(&TextStore::default(), text_stores(BRUTE_FORCE_MAX), 1_500, true);
}

#[test]
fn longer_text_stores() {
    assert_checkers_agree(&TextStore::default(), text_stores(14), 300, false);
}

#[test]
fn longer_registers() {
    assert_checkers_agree(&Register, registers(28), 400, false);
}

#[test]
fn longer_stores() {
    assert_checkers_agree(&Store::default(), stores(40), 400, false);
}

#[test]
fn longer_queues() {
    assert_checkers_agree(&Queue, queues(16), 300, false);
}

/// Two enqueues of 0 never return. The first is invoked by a process that has just enqueued 1, with
/// no time between the two calls. Program order therefore allows only the second to be linearized
/// before the enqueue of 1.
#[test]
fn later_of_two_identical_open_calls_may_go_first() {
    let call = |process, invoked, returned, input, output| Call {
        process,
        invoked,
        returned,
        input,
        output,
    };
    let front = |value| Some(QueueOutput::Front(Some(value)));
    let history = HistoryOf::<Queue>::new(vec![
        call(0, 7, Some(9), QueueInput::Enqueue(1), Some(QueueOutput::Done)),
        call(0, 9, None, QueueInput::Enqueue(0), None),
        call(1, 9, None, QueueInput::Enqueue(0), None),
        call(2, 5, Some(9), QueueInput::Dequeue, front(0)),
        call(2, 10, Some(11), QueueInput::Dequeue, front(1)),
    ]);
    assert!(brute_force(&Queue, &history));
    assert_eq!(check(Queue, &history, Bounds::default()).verdict, Verdict::Yes);
    let calls: Vec<usize> = (0..history.len()).collect();
    let online = OnlineChecker::replay(Queue, &history, &calls);
    assert_eq!(online.verdict(Bounds::default()), Verdict::Yes);
}

/// The online checker reports a violation exactly when the history stops being linearizable.
#[test]
fn online_checker_finds_first_violation_for_any_seed() {
    let config = Config { cases: cases(50, 300), failure_persistence: None, ..Config::default() };
    let verdict = TestRunner::new(config).run(&stores(14), |history| {
        let mut online = OnlineChecker::new(Store::default());
        let mut events: Vec<(u64, bool, usize)> = Vec::new();
        for (position, call) in history.calls().iter().enumerate() {
            events.push((call.invoked, false, position));
            events.extend(call.returned.map(|returned| (returned, true, position)));
        }
        events.sort_unstable();
        let mut call_ids = std::collections::BTreeMap::new();
        for (time, returns, position) in events {
            let call = &history.calls()[position];
            if returns {
                online.complete(call_ids[&position], time, call.output);
            } else {
                call_ids.insert(position, online.invoke(call.process, time, call.input));
            }
            let fork = online.clone();
            let expected = check(Store::default(), &fork.history(), Bounds::default()).verdict;
            let reported = match fork.status() {
                OnlineStatus::Linearizable => Verdict::Yes,
                OnlineStatus::Violated(_) => Verdict::No,
                OnlineStatus::Overflowed => fork.verdict(Bounds::default()),
            };
            prop_assert_eq!(reported, expected);
            if reported == Verdict::No {
                break;
            }
        }
        Ok(())
    });
    verdict.expect("checkers agree after every event");
}

/// A rejected call has no effect, even if the checker had already included it in a linearization.
#[test]
fn online_checker_discards_rejected_calls() {
    use quorate_core::{Key, Operation, OperationResult};
    let key = Key::X;
    let mut online = OnlineChecker::new(Store::default());
    let set = online.invoke(0, 1, Operation::Set { key, value: 7 });
    let get = online.invoke(1, 2, Operation::Get { key });
    assert_eq!(
        online.complete(get, 3, Some(OperationResult::Value(Some(7)))),
        OnlineStatus::Linearizable
    );
    let mut other = online.clone();
    assert_eq!(other.reject(set), OnlineStatus::Violated(set));
    assert_eq!(
        online.complete(set, 4, Some(OperationResult::Value(Some(7)))),
        OnlineStatus::Linearizable
    );
    assert_eq!(online.history().len(), 2);
    assert_eq!(other.history().len(), 1);
}

/// The verdict and step count do not depend on the step budget of each `advance` call.
#[test]
fn slice_size_does_not_affect_report_for_any_seed() {
    let config = Config { cases: cases(50, 200), failure_persistence: None, ..Config::default() };
    let verdict = TestRunner::new(config).run(&(stores(30), 1_u64..9), |(history, slice)| {
        let unsliced = check(Store::default(), &history, Bounds::default());
        let mut sliced = Check::new(Store::default(), &history, Bounds::default());
        let mut before = 0;
        while sliced.advance(slice).is_none() {
            let progress = sliced.progress();
            prop_assert!(progress.steps >= before && progress.steps <= before + slice);
            before = progress.steps;
        }
        prop_assert_eq!(sliced.report(), unsliced);
        Ok(())
    });
    verdict.expect("slicing does not affect the report");
}

/// Reaching a limit results in `Unknown`, never in an incorrect verdict.
#[test]
fn step_limit_is_respected_for_any_seed() {
    let config = Config { cases: cases(50, 300), failure_persistence: None, ..Config::default() };
    let verdict = TestRunner::new(config).run(&(stores(30), 0_u64..60), |(history, steps)| {
        let bounds = Bounds { steps, ..Bounds::default() };
        let bounded = check(Store::default(), &history, bounds);
        prop_assert!(bounded.steps <= steps);
        let unbounded = check(Store::default(), &history, Bounds::default());
        prop_assert!([Verdict::Unknown, unbounded.verdict].contains(&bounded.verdict));
        prop_assert_eq!(bounded.verdict == Verdict::Unknown, unbounded.steps > steps);
        Ok(())
    });
    verdict.expect("limits are respected");
}

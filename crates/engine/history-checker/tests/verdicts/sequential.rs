//! Tests the sequential consistency checker against brute force.

use std::cell::Cell;

use crate::common::{has_valid_order, stores};
use proptest::prelude::*;
use proptest::test_runner::{Config, TestRunner};
use quorate_history_checker::{
    Bounds, Call, History, HistoryOf, Register, RegisterInput, RegisterOutput, Store, Verdict,
    check, sequential,
};
use quorate_test_tiers::by_tier;

/// True if the same process made both calls and `first` precedes `second`.
fn program_order(history: &HistoryOf<Store>, first: usize, second: usize) -> bool {
    let calls = history.calls();
    calls[first].process == calls[second].process && history.precedes(first, second)
}

#[test]
fn tiny_histories() {
    let (yes, no, sequential_only_count) = (Cell::new(0), Cell::new(0), Cell::new(0));
    let config =
        Config { cases: by_tier(750, 3_000), failure_persistence: None, ..Config::default() };
    let verdict = TestRunner::new(config).run(&stores(7), |history| {
        let mut search = sequential(Store::default(), &history, Bounds::default());
        let reported = loop {
            if let Some(verdict) = search.advance(50) {
                break verdict;
            }
        };
        let all: Vec<usize> = (0..history.len()).collect();
        let order = |first, second| program_order(&history, first, second);
        let expected =
            has_valid_order(&Store::default(), &history, &Default::default(), &all, &order);
        prop_assert_eq!(reported, if expected { Verdict::Yes } else { Verdict::No });
        let linearizable = check(Store::default(), &history, Bounds::default()).verdict;
        prop_assert!(linearizable == Verdict::No || expected);
        sequential_only_count.set(
            sequential_only_count.get() + usize::from(expected && linearizable == Verdict::No),
        );
        (if expected { &yes } else { &no }).update(|count: usize| count + 1);
        Ok(())
    });
    verdict.expect("checker agrees with brute force");
    let counts = [yes.get(), no.get(), sequential_only_count.get()];
    assert!(counts.iter().all(|count| *count > 0), "every outcome must occur: {counts:?}");
}

/// A read returns 1 after writes of 1 and 2 have completed. The read is stale, but the history is
/// sequentially consistent if the writes can be reordered.
#[test]
fn allows_stale_reads_but_not_non_monotonic_reads() {
    let write = |process, invoked, value| Call {
        process,
        invoked,
        returned: Some(invoked + 1),
        input: RegisterInput::Write(value),
        output: Some(RegisterOutput::Done),
    };
    let read = |process, invoked, value| Call {
        process,
        invoked,
        returned: Some(invoked + 1),
        input: RegisterInput::Read,
        output: Some(RegisterOutput::Value(Some(value))),
    };
    let verdicts = |calls: Vec<_>| {
        let history = History::new(calls);
        let linearizable = check(Register, &history, Bounds::default()).verdict;
        let mut search = sequential(Register, &history, Bounds::default());
        while search.advance(u64::MAX).is_none() {}
        (linearizable, search.report())
    };
    let stale = verdicts(vec![write(0, 0, 1), write(1, 2, 2), read(2, 4, 1)]);
    assert_eq!((stale.0, stale.1.verdict), (Verdict::No, Verdict::Yes));
    let non_monotonic =
        verdicts(vec![write(0, 0, 1), write(0, 2, 2), read(2, 4, 2), read(2, 6, 1)]);
    assert_eq!((non_monotonic.0, non_monotonic.1.verdict), (Verdict::No, Verdict::No));
    let contradiction = non_monotonic.1.contradiction.expect("violation is explained");
    // The write of 2 follows the write of 1 in program order, even if its response is ignored.
    assert_eq!(contradiction.conflicting_calls, [0, 2, 3]);
}

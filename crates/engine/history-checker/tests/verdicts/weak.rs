//! Tests for the causal consistency and session guarantee checkers. Besides fixed examples, the
//! tests use small random histories to compare the checkers with a brute-force reference and with
//! stronger consistency models.

use std::cell::Cell;

use crate::common::{execute, plans};
use proptest::prelude::*;
use proptest::test_runner::{Config, TestRunner};
use quorate_core::{Key, Operation, OperationResult};
use quorate_history_checker::{
    Bounds, Call, ClientHistory, ConsistencyResult, Store, Verdict, causal, check, sequential,
    session,
};
use quorate_test_tiers::by_tier;

fn y() -> Key {
    Key::new("y").expect("valid key")
}

/// Builds a sequential history from `(process, key, is_write, value)` tuples.
fn history(steps: &[(u32, Key, bool, Option<i64>)]) -> ClientHistory {
    let call = |(index, (process, key, writes, value)): (usize, &(u32, Key, bool, Option<i64>))| {
        let input = match (writes, value) {
            (true, Some(value)) => Operation::Set { key: *key, value: *value },
            _ => Operation::Get { key: *key },
        };
        let invoked = 2 * index as u64;
        let output = Some(OperationResult::Value(*value));
        Call { process: *process, invoked, returned: Some(invoked + 1), input, output }
    };
    ClientHistory::new(steps.iter().enumerate().map(call).collect())
}

const X: Key = Key::X;
const W: bool = true;
const R: bool = false;

#[test]
fn effect_is_not_visible_without_its_cause() {
    // Process 0 writes x, process 1 reads x and writes y, and process 2 sees y but not x.
    let steps = [
        (0, X, W, Some(1)),
        (1, X, R, Some(1)),
        (1, y(), W, Some(2)),
        (2, y(), R, Some(2)),
        (2, X, R, None),
    ];
    let result = causal::consistent(&history(&steps));
    assert_eq!(result.violation, Some(causal::CausalViolation::MissedWrite { read: 4, write: 0 }));
    let mut valid = steps;
    valid[4] = (2, X, R, Some(1));
    assert_eq!(causal::consistent(&history(&valid)).verdict, Verdict::Yes);
    let unrelated = [steps[0], steps[2], steps[3], steps[4]];
    assert_eq!(causal::consistent(&history(&unrelated)).verdict, Verdict::Yes);
}

#[test]
fn overwritten_value_is_not_read() {
    let steps = [(0, X, W, Some(1)), (0, X, W, Some(2)), (1, X, R, Some(2)), (1, X, R, Some(1))];
    let result = causal::consistent(&history(&steps));
    assert_eq!(
        result.violation,
        Some(causal::CausalViolation::Overwritten { read: 3, old: 0, new: 1 })
    );
    let result = session::monotonic_reads(&history(&steps));
    assert_eq!(result.violation, Some(session::SessionViolation::StaleRead { before: 2, read: 3 }));
    assert_eq!(session::read_your_writes(&history(&steps)).verdict, Verdict::Yes);
}

#[test]
fn divergent_readers_are_consistent_but_not_convergent() {
    // Processes 2 and 3 see the two writes in opposite orders.
    let steps = [
        (0, X, W, Some(1)),
        (1, X, W, Some(2)),
        (2, X, R, Some(1)),
        (2, X, R, Some(2)),
        (3, X, R, Some(2)),
        (3, X, R, Some(1)),
    ];
    let history = history(&steps);
    assert_eq!(causal::consistent(&history).verdict, Verdict::Yes);
    let violation = causal::convergent(&history).violation;
    assert!(
        matches!(violation, Some(causal::CausalViolation::NoCommonOrder { .. })),
        "{violation:?}"
    );
}

#[test]
fn detects_thin_air_reads() {
    let history = history(&[(0, X, W, Some(1)), (1, X, R, Some(7))]);
    let thin_air = Some(causal::CausalViolation::OutOfThinAir { read: 1 });
    assert_eq!(causal::consistent(&history).violation, thin_air);
    let thin_air = Some(session::SessionViolation::OutOfThinAir { read: 1 });
    assert_eq!(session::monotonic_reads(&history).violation, thin_air);
    // An `Add` operation with an unknown result could have produced the value.
    let mut calls = history.calls().to_vec();
    let input = Operation::Add { key: X, value: 3 };
    calls.push(Call { process: 5, invoked: 0, returned: None, input, output: None });
    let history = ClientHistory::new(calls);
    assert_eq!(causal::consistent(&history).verdict, Verdict::Unknown);
}

#[test]
fn checks_read_your_writes() {
    let missed_write = history(&[(0, X, W, Some(1)), (0, X, R, None)]);
    let violation = Some(session::SessionViolation::StaleRead { before: 0, read: 1 });
    assert_eq!(session::read_your_writes(&missed_write).violation, violation);
    assert_eq!(session::monotonic_reads(&missed_write).verdict, Verdict::Yes);
    let stale = history(&[(1, X, W, Some(2)), (0, X, W, Some(1)), (0, X, R, Some(2))]);
    let violation = Some(session::SessionViolation::StaleRead { before: 1, read: 2 });
    assert_eq!(session::read_your_writes(&stale).violation, violation);
    let other = history(&[(0, X, W, Some(1)), (1, X, W, Some(2)), (0, X, R, Some(2))]);
    assert_eq!(session::read_your_writes(&other).verdict, Verdict::Yes);
}

#[test]
fn repeated_values_try_every_source() {
    // The final read returns 1, which may come from the third write rather than the first.
    let steps = [
        (0, X, W, Some(1)),
        (0, X, W, Some(2)),
        (1, X, R, Some(2)),
        (2, X, W, Some(1)),
        (1, X, R, Some(1)),
    ];
    assert_eq!(session::monotonic_reads(&history(&steps)).verdict, Verdict::Yes);
    assert_eq!(causal::consistent(&history(&steps)).verdict, Verdict::Yes);
    let many = (0..10).flat_map(|_| [(0, X, W, Some(1)), (1, X, R, Some(1))]);
    let mut many: Vec<_> = many.collect();
    // There are too many reads-from relations to enumerate, but the history is linearizable, which
    // implies all the weaker properties.
    assert_eq!(session::monotonic_reads(&history(&many)).verdict, Verdict::Yes);
    many.push((9, X, R, None));
    assert_eq!(session::monotonic_reads(&history(&many)).verdict, Verdict::Unknown);
}

/// Generates store histories in which all written values are distinct.
fn distinct_value_histories(
    max_len: usize,
    only_sets: bool,
) -> impl Strategy<Value = ClientHistory> {
    let key = prop_oneof![2 => Just(X), 1 => Just(y())];
    let kind = if only_sets { 0..4_u8 } else { 0..7_u8 };
    let input = (key, kind).prop_map(|(key, kind)| match kind {
        0 | 1 => Operation::Set { key, value: 0 },
        2 | 3 => Operation::Get { key },
        4 => Operation::Add { key, value: 1_000 },
        5 => Operation::Delete { key },
        _ => Operation::Cas { key, expected: 100, value: 0 },
    });
    let wrong_output = prop_oneof![Just(None), (0_i64..6).prop_map(|value| Some(100 * value))];
    plans(max_len, 3, input, wrong_output.prop_map(OperationResult::Value)).prop_map(|mut plans| {
        for (index, plan) in plans.iter_mut().enumerate() {
            let fresh = 100 * (index as i64 + 1);
            match &mut plan.input {
                Operation::Set { value, .. } | Operation::Cas { value, .. } => *value = fresh,
                Operation::Add { .. } | Operation::Get { .. } | Operation::Delete { .. } => {}
            }
            if !matches!(plan.input, Operation::Get { .. }) {
                plan.wrong_output = None;
            }
        }
        execute(&Store::default(), &plans, true)
    })
}

#[test]
fn stronger_models_imply_weaker_ones() {
    let counts = [const { Cell::new(0) }; 3];
    let config =
        Config { cases: by_tier(500, 1_500), failure_persistence: None, ..Config::default() };
    let verdict = TestRunner::new(config).run(&distinct_value_histories(9, false), |history| {
        let linearizable = check(Store::default(), &history, Bounds::default()).verdict;
        let mut search = sequential(Store::default(), &history, Bounds::default());
        let sequential_verdict = search.advance(u64::MAX).expect("small histories must be decided");
        let consistent = causal::consistent(&history).verdict;
        let convergent = causal::convergent(&history).verdict;
        let reads = session::monotonic_reads(&history).verdict;
        let writes = session::read_your_writes(&history).verdict;
        let implies =
            |strong: Verdict, weak: Verdict| strong != Verdict::Yes || weak != Verdict::No;
        prop_assert!(implies(linearizable, reads) && implies(linearizable, writes));
        prop_assert!(
            implies(sequential_verdict, convergent),
            "{:?}",
            causal::convergent(&history).violation
        );
        prop_assert!(implies(convergent, consistent));
        for (count, weaker) in counts.iter().zip([consistent, reads, writes]) {
            count.set(count.get() + usize::from(weaker == Verdict::No));
        }
        Ok(())
    });
    verdict.expect("implications hold");
    assert!(
        counts.iter().all(|count| count.get() > 0),
        "every property must fail at least once: {counts:?}"
    );
}

/// Returns all permutations of `items`.
fn permutations(items: &[usize]) -> Vec<Vec<usize>> {
    if items.is_empty() {
        return vec![Vec::new()];
    }
    let starting_with = |(index, first): (usize, &usize)| {
        let rest = [&items[..index], &items[index + 1..]].concat();
        let permutations = permutations(&rest).into_iter();
        permutations.map(|order| [&[*first], order.as_slice()].concat()).collect::<Vec<_>>()
    };
    items.iter().enumerate().flat_map(starting_with).collect()
}

/// A brute-force implementation of the consistency definitions. It supports only histories of `Set`
/// and `Get` operations that never write the same value twice.
struct ReferenceChecker<'a> {
    history: &'a ClientHistory,
    /// The write that each read observed, or `None` for the initial state.
    reads_from: Vec<Option<usize>>,
}

impl<'a> ReferenceChecker<'a> {
    /// Returns `None` if a read returns a value that was never written.
    fn new(history: &'a ClientHistory, real_time: bool) -> Option<Self> {
        let calls = history.calls();
        let mut reads_from = vec![None; calls.len()];
        for (read, call) in calls.iter().enumerate() {
            let key = call.input.key();
            if let (Operation::Get { .. }, Some(OperationResult::Value(Some(value)))) =
                (call.input, call.output)
            {
                let write = |other: &usize| {
                    calls[*other].input == Operation::Set { key, value }
                        && !(real_time && history.precedes(read, *other))
                };
                reads_from[read] = Some((0..calls.len()).find(write)?);
            }
        }
        Some(Self { history, reads_from })
    }

    fn writes(&self, key: Key) -> Vec<usize> {
        let calls = self.history.calls();
        let is_write =
            |call: &usize| matches!(calls[*call].input, Operation::Set { key: k, .. } if k == key);
        (0..calls.len()).filter(is_write).collect()
    }

    fn reads(&self) -> impl Iterator<Item = usize> + '_ {
        let calls = self.history.calls();
        (0..calls.len()).filter(|call| {
            matches!(calls[*call].input, Operation::Get { .. })
                && calls[*call].output.is_some()
                && !calls[*call].is_open()
        })
    }

    fn directly_precedes(&self, before: usize, after: usize) -> bool {
        let calls = self.history.calls();
        let same = calls[before].process == calls[after].process;
        self.reads_from[after] == Some(before) || (same && self.history.precedes(before, after))
    }

    /// Returns the causal past of an operation.
    fn causal_past(&self, operation: usize) -> Vec<usize> {
        let mut causal_past = Vec::new();
        let mut queue = vec![operation];
        while let Some(index) = queue.pop() {
            for before in 0..self.history.len() {
                if self.directly_precedes(before, index) && !causal_past.contains(&before) {
                    causal_past.push(before);
                    queue.push(before);
                }
            }
        }
        causal_past
    }

    fn is_cyclic(&self) -> bool {
        (0..self.history.len()).any(|call| self.causal_past(call).contains(&call))
    }

    /// Returns true if `read` observes the latest write in its causal past, according to `order`.
    fn reads_last(&self, read: usize, order: &[usize]) -> bool {
        let causal_past = self.causal_past(read);
        order.iter().rev().find(|write| causal_past.contains(write)).copied()
            == self.reads_from[read]
    }

    /// Returns true if the write order `order` is consistent with causality.
    fn causal(&self, order: &[usize]) -> bool {
        let past_of = |index: usize| self.causal_past(order[index]);
        (0..order.len())
            .all(|index| order[index + 1..].iter().all(|after| !past_of(index).contains(after)))
    }

    fn consistent(&self) -> bool {
        !self.is_cyclic()
            && self.reads().all(|read| {
                let permutations =
                    permutations(&self.writes(self.history.calls()[read].input.key()));
                permutations.iter().any(|order| self.causal(order) && self.reads_last(read, order))
            })
    }

    /// Checks causal convergence. The writes to both keys are ordered together, because convergence
    /// requires a single total order.
    fn convergent(&self) -> bool {
        let all = [self.writes(X), self.writes(y())].concat();
        let reads = |order: &Vec<usize>| {
            self.reads().all(|read| {
                let key = self.history.calls()[read].input.key();
                let key_writes: Vec<usize> =
                    order.iter().copied().filter(|it| self.writes(key).contains(it)).collect();
                self.reads_last(read, &key_writes)
            })
        };
        !self.is_cyclic()
            && permutations(&all).iter().any(|order| self.causal(order) && reads(order))
    }

    /// Checks a session guarantee. For each key, some order of the writes must respect real time.
    /// In that order, no read may return a version older than the `min_version` of an earlier
    /// operation by the same process.
    fn session(&self, min_version: impl Fn(usize) -> Option<Option<usize>>) -> bool {
        let calls = self.history.calls();
        [X, y()].into_iter().all(|key| {
            permutations(&self.writes(key)).iter().any(|order| {
                let rank = |write: Option<usize>| {
                    write.map_or(0, |write| {
                        order.iter().position(|it| *it == write).unwrap_or(0) + 1
                    })
                };
                let real_time = (0..order.len()).all(|index| {
                    order[index + 1..]
                        .iter()
                        .all(|after| !self.history.precedes(*after, order[index]))
                });
                real_time
                    && self.reads().filter(|read| calls[*read].input.key() == key).all(|read| {
                        (0..calls.len()).all(|before| {
                            let is_relevant = calls[before].process == calls[read].process
                                && calls[before].input.key() == key
                                && self.history.precedes(before, read);
                            !is_relevant
                                || min_version(before).is_none_or(|min_version| {
                                    rank(min_version) <= rank(self.reads_from[read])
                                })
                        })
                    })
            })
        })
    }
}

#[test]
fn small_histories_match_definitions() {
    let violations = [const { Cell::new(0) }; 4];
    let config =
        Config { cases: by_tier(500, 1_500), failure_persistence: None, ..Config::default() };
    let verdict = TestRunner::new(config).run(&distinct_value_histories(7, true), |history| {
        let reported = [
            causal::consistent(&history).verdict,
            causal::convergent(&history).verdict,
            session::monotonic_reads(&history).verdict,
            session::read_your_writes(&history).verdict,
        ];
        let calls = history.calls();
        let causal = ReferenceChecker::new(&history, false);
        let real_time = ReferenceChecker::new(&history, true);
        let expected = [
            causal.as_ref().is_some_and(ReferenceChecker::consistent),
            causal.as_ref().is_some_and(ReferenceChecker::convergent),
            real_time.as_ref().is_some_and(|it| {
                let reads: Vec<usize> = it.reads().collect();
                it.session(|call| reads.contains(&call).then(|| it.reads_from[call]))
            }),
            real_time.as_ref().is_some_and(|it| {
                let writes = |call: usize| matches!(calls[call].input, Operation::Set { .. });
                it.session(|call| writes(call).then_some(Some(call)))
            }),
        ];
        let expected = expected.map(|holds| if holds { Verdict::Yes } else { Verdict::No });
        prop_assert_eq!(reported, expected);
        for (count, verdict) in violations.iter().zip(reported) {
            count.set(count.get() + usize::from(verdict == Verdict::No));
        }
        Ok(())
    });
    verdict.expect("checkers match the definitions");
    assert!(
        violations.iter().all(|count| count.get() > 0),
        "every property must fail at least once: {violations:?}"
    );
}

#[test]
fn an_empty_history_has_every_property() {
    let empty = ClientHistory::default();
    assert_eq!(
        causal::consistent(&empty),
        ConsistencyResult { verdict: Verdict::Yes, violation: None }
    );
    assert_eq!(causal::convergent(&empty).verdict, Verdict::Yes);
    assert_eq!(session::monotonic_reads(&empty).verdict, Verdict::Yes);
    assert_eq!(session::read_your_writes(&empty).verdict, Verdict::Yes);
}

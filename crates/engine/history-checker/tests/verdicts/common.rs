//! Generates random histories by running a model and then corrupting some results.

use proptest::prelude::*;
use quorate_core::{Key, Operation, OperationResult};
use quorate_history_checker::{
    Call, HistoryOf, Model, Queue, QueueInput, QueueOutput, Register, RegisterInput,
    RegisterOutput, Set, SetInput, SetOutput, Store, TextInput, TextOutput, TextStore,
};

/// The plan for one operation.
#[derive(Clone, Debug)]
pub(crate) struct Plan<I, O> {
    pub(crate) process: u32,
    /// The delays before the invocation, the linearization point and the response.
    pub(crate) delays: (u64, u64, u64),
    pub(crate) input: I,
    /// An incorrect result to return instead of the model's result.
    pub(crate) wrong_output: Option<O>,
    /// True if the operation never returns. `unknown_output` is true if it returns with an unknown
    /// result.
    pub(crate) open: bool,
    pub(crate) unknown_output: bool,
    /// True if the operation never takes effect. Applies only to operations that never return.
    pub(crate) lost: bool,
}

/// Generates up to `max_len` operations for the given number of processes. About one operation in
/// eight has an incorrect result.
pub(crate) fn plans<I: Clone + std::fmt::Debug + 'static, O: Clone + std::fmt::Debug + 'static>(
    max_len: usize,
    processes: u32,
    input: impl Strategy<Value = I> + 'static,
    wrong_output: impl Strategy<Value = O> + 'static,
) -> impl Strategy<Value = Vec<Plan<I, O>>> {
    let wrong_output = proptest::option::weighted(0.12, wrong_output);
    let plan = (
        0..processes,
        (0_u64..4, 0_u64..6, 0_u64..6),
        input,
        wrong_output,
        proptest::bool::weighted(0.12),
        proptest::bool::weighted(0.06),
        any::<bool>(),
    )
        .prop_map(|(process, delays, input, wrong_output, open, unknown_output, lost)| Plan {
            process,
            delays,
            input,
            wrong_output,
            open,
            unknown_output,
            lost,
        });
    proptest::collection::vec(plan, 0..=max_len)
}

/// Executes the plans. If `distinct_times` is true, all timestamps are unique.
pub(crate) fn execute<M: Model>(
    model: &M,
    plans: &[Plan<M::Input, M::Output>],
    distinct_times: bool,
) -> HistoryOf<M> {
    let mut clocks = std::collections::BTreeMap::new();
    let mut points = Vec::new();
    for (index, plan) in plans.iter().enumerate() {
        let clock = clocks.entry(plan.process).or_insert(0);
        let invoked = *clock + plan.delays.0;
        let point = invoked + plan.delays.1;
        let returned = point + plan.delays.2;
        *clock = if plan.open { invoked + 1 } else { returned };
        let make_timestamp = |timestamp: u64, offset: u64| {
            let index = index as u64;
            if distinct_times { 1_000 * timestamp + 3 * index + offset } else { timestamp }
        };
        points.push((point, index, make_timestamp(invoked, 0), make_timestamp(returned, 1)));
    }
    points.sort_unstable();
    let mut states = std::collections::BTreeMap::new();
    let mut calls = Vec::new();
    for (_, index, invoked, returned) in points {
        let plan = &plans[index];
        let state = states.entry(model.key(&plan.input)).or_insert_with(|| model.initial_state());
        let (next_state, output) = model.apply(state, &plan.input);
        if !(plan.open && plan.lost) {
            *state = next_state;
        }
        let output = plan.wrong_output.clone().unwrap_or(output);
        calls.push(Call {
            process: plan.process,
            invoked,
            returned: (!plan.open).then_some(returned),
            input: plan.input.clone(),
            output: (!plan.open && !plan.unknown_output).then_some(output),
        });
    }
    HistoryOf::<M>::new(calls)
}

pub(crate) fn registers(max_len: usize) -> impl Strategy<Value = HistoryOf<Register>> {
    let input = prop_oneof![
        3 => Just(RegisterInput::Read),
        2 => (0_i64..3).prop_map(RegisterInput::Write),
        2 => (0_i64..3, 0_i64..3).prop_map(|(from, to)| RegisterInput::Cas(from, to)),
    ];
    let wrong_output = prop_oneof![
        proptest::option::of(0_i64..3).prop_map(RegisterOutput::Value),
        Just(RegisterOutput::Mismatch),
    ];
    plans(max_len, 4, input, wrong_output).prop_map(|plans| execute(&Register, &plans, false))
}

pub(crate) fn stores(max_len: usize) -> impl Strategy<Value = HistoryOf<Store>> {
    let key = prop_oneof![Just(Key::X), Just(Key::new("y").expect("valid key"))];
    let input =
        (key, 0_i64..3, 0_i64..3, 0..4).prop_map(|(key, value, expected, kind)| match kind {
            0 => Operation::Set { key, value },
            1 => Operation::Add { key, value: 1 },
            2 => Operation::Get { key },
            _ => Operation::Cas { key, expected, value },
        });
    let wrong_output = proptest::option::of(0_i64..4).prop_map(OperationResult::Value);
    plans(max_len, 3, input, wrong_output)
        .prop_map(|plans| execute(&Store::default(), &plans, true))
}

pub(crate) fn queues(max_len: usize) -> impl Strategy<Value = HistoryOf<Queue>> {
    let input = prop_oneof![(0_i64..3).prop_map(QueueInput::Enqueue), Just(QueueInput::Dequeue)];
    let wrong_output = proptest::option::of(0_i64..3).prop_map(QueueOutput::Front);
    plans(max_len, 3, input, wrong_output).prop_map(|plans| execute(&Queue, &plans, false))
}

pub(crate) fn sets(max_len: usize) -> impl Strategy<Value = HistoryOf<Set>> {
    let input = (0_i64..2, 0..4).prop_map(|(value, kind)| match kind {
        0 => SetInput::Add(value),
        1 => SetInput::Remove(value),
        2 => SetInput::Contains(value),
        _ => SetInput::Read,
    });
    let wrong_output = any::<bool>().prop_map(SetOutput::Bool);
    plans(max_len, 3, input, wrong_output).prop_map(|plans| execute(&Set, &plans, false))
}

/// Generates set histories with incorrect reads. Most histories contain no removals, so they test
/// that the search stops early when it detects a lost update.
pub(crate) fn growing_sets(max_len: usize) -> impl Strategy<Value = HistoryOf<Set>> {
    let input = prop_oneof![
        8 => (0_i64..3).prop_map(SetInput::Add),
        8 => Just(SetInput::Read),
        1 => (0_i64..3).prop_map(SetInput::Remove),
    ];
    let wrong_output = proptest::collection::btree_set(0_i64..3, 0..3).prop_map(SetOutput::All);
    plans(max_len, 3, input, wrong_output).prop_map(|mut plans| {
        for plan in plans.iter_mut().filter(|plan| plan.input != SetInput::Read) {
            plan.unknown_output = true;
        }
        execute(&Set, &plans, false)
    })
}

pub(crate) fn text_stores(max_len: usize) -> impl Strategy<Value = HistoryOf<TextStore>> {
    let key = || "k".to_owned();
    let input = (0..8, 0..3).prop_map(move |(kind, word)| {
        let word = ["a", "b", "ab"][word as usize % 3].to_owned();
        match kind {
            0 => TextInput::Put(key(), word),
            1..4 => TextInput::Append(key(), word),
            _ => TextInput::Get(key()),
        }
    });
    let wrong_output = proptest::collection::vec(0..2_usize, 0..4).prop_map(|letters| {
        TextOutput::Value(letters.into_iter().map(|letter| ["a", "b"][letter]).collect())
    });
    plans(max_len, 4, input, wrong_output)
        .prop_map(|plans| execute(&TextStore::default(), &plans, false))
}

/// Decides linearizability by trying every order.
pub(crate) fn brute_force<M: Model>(model: &M, history: &HistoryOf<M>) -> bool {
    let all: Vec<usize> = (0..history.len()).collect();
    has_valid_order(model, history, &std::collections::BTreeMap::new(), &all, &|first, second| {
        history.precedes(first, second)
    })
}

/// Like `brute_force`, but for an arbitrary precedence relation.
pub(crate) fn has_valid_order<M: Model>(
    model: &M,
    history: &HistoryOf<M>,
    states: &std::collections::BTreeMap<M::Key, M::State>,
    remaining: &[usize],
    precedes: &dyn Fn(usize, usize) -> bool,
) -> bool {
    let calls = history.calls();
    if remaining.iter().all(|call| calls[*call].is_open()) {
        return true;
    }
    remaining.iter().any(|call| {
        if remaining.iter().any(|other| precedes(*other, *call)) {
            return false;
        }
        let it = &calls[*call];
        let key = model.key(&it.input);
        let state = states.get(&key).cloned().unwrap_or_else(|| model.initial_state());
        let (next_state, output) = model.apply(&state, &it.input);
        if !it.is_open() && it.output.as_ref().is_some_and(|seen| *seen != output) {
            return false;
        }
        let mut states = states.clone();
        states.insert(key, next_state);
        let remaining: Vec<usize> =
            remaining.iter().copied().filter(|other| other != call).collect();
        has_valid_order(model, history, &states, &remaining, precedes)
    })
}

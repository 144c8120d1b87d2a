//! Checks that the consistency checkers produce the same verdict, step count and explanation in
//! native and wasm builds.

use std::fmt::Write;

use quorate_catalog::PROTOCOLS;
use quorate_core::random::{Purpose, Random, below};
use quorate_history_checker::read::{AnyHistory, Format, ModelKind, read};
use quorate_history_checker::{
    Bounds, Call, Check, ClientHistory, HistoryOf, Model, OnlineChecker, Register, RegisterInput,
    RegisterOutput, Store, Verdict, causal, check, sequential, session,
};
use quorate_simulator::{FaultIntensity, Record, Run, Setup, generate_trial};

#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

const GOLDEN: &str = include_str!("goldens/verdicts.txt");
const KEY_VALUE_HISTORIES: [(&str, &str); 3] = [
    (
        "one client",
        include_str!("../crates/engine/history-checker/tests/histories/kv-1-client-ok.txt"),
    ),
    (
        "one client, wrong",
        include_str!("../crates/engine/history-checker/tests/histories/kv-1-client-bad.txt"),
    ),
    (
        "ten clients",
        include_str!("../crates/engine/history-checker/tests/histories/kv-10-clients-ok.txt"),
    ),
];
/// The number of random runs per protocol.
const TRIALS_PER_PROTOCOL: u64 = 4;
/// The number of random register histories.
const REGISTER_HISTORY_COUNT: u64 = 12;
/// The number of operations in a random history.
const OPERATION_COUNT: u64 = 60;
/// Tighter search bounds for the weaker consistency models.
const BOUNDS: Bounds = Bounds { steps: 20_000, memory: 64 << 20, explanation_steps: 20_000 };

#[test]
fn verdicts_match_golden_file() {
    super::assert_matches_golden(&verdicts(), GOLDEN, "verdicts.txt");
}

fn verdicts() -> String {
    let mut lines = String::new();
    for (name, text) in KEY_VALUE_HISTORIES {
        let parsed =
            read(text, Format::PorcupineKv, ModelKind::KeyValue).expect("history should parse");
        let AnyHistory::Text(model, history) = &parsed.history else {
            panic!("expected a history with string values")
        };
        append_verdict(&mut lines, name, model, history, "");
    }
    for seed in 0..REGISTER_HISTORY_COUNT {
        append_verdict(
            &mut lines,
            &format!("register {seed}"),
            &Register,
            &random_register_history(seed),
            "",
        );
    }
    for protocol in PROTOCOLS {
        for seed in 0..TRIALS_PER_PROTOCOL {
            let mut trial = generate_trial(&Setup::new(*protocol, seed), FaultIntensity::Heavy);
            trial.setup.clients = trial.setup.clients.max(3);
            let mut run = Run::new(&trial.setup, &trial.actions);
            run.run_until(trial.end, super::EVENTS_MAX, &mut Record::default());
            let clients = run.world().clients().iter();
            let operations = clients.flat_map(|client| client.operations().iter().copied());
            let history = ClientHistory::from_clients(operations.map(|operation| {
                let command = operation.command;
                (command.id.client, command, operation.invoked, operation.returned)
            }));
            let name = format!("{} trial {seed}", protocol.meta().id);
            append_verdict(
                &mut lines,
                &name,
                &Store::default(),
                &history,
                &weaker_verdicts(&history),
            );
        }
    }
    lines
}

fn append_verdict<M: Model>(
    lines: &mut String,
    name: &str,
    model: &M,
    history: &HistoryOf<M>,
    weaker_verdicts: &str,
) {
    let report = check(model.clone(), history, Bounds::default());
    let calls: Vec<usize> = (0..history.len()).collect();
    let online_verdict =
        OnlineChecker::replay(model.clone(), history, &calls).verdict(Bounds::default());
    assert_eq!(online_verdict, report.verdict, "{name}: online and offline checkers disagree");
    let minimal_conflict =
        report.contradiction.map(|contradiction| contradiction.conflicting_calls);
    let (verdict, steps) = (report.verdict, report.steps);
    let minimal_conflict = minimal_conflict
        .map_or_else(String::new, |minimal_conflict| format!(" by {minimal_conflict:?}"));
    let count = history.len();
    writeln!(
        lines,
        "{name}: {count} operations, {verdict:?} in {steps} steps\
         {minimal_conflict}{weaker_verdicts}"
    )
    .expect("writing to a String cannot fail");
}

/// Checks sequential consistency, causal consistency, causal convergence, monotonic reads and
/// read-your-writes, and returns the formatted verdicts.
fn weaker_verdicts(history: &ClientHistory) -> String {
    let mut search: Check<_> = sequential(Store::default(), history, BOUNDS);
    while search.advance(1_000).is_none() {}
    let verdicts: [Verdict; 5] = [
        search.report().verdict,
        causal::consistent(history).verdict,
        causal::convergent(history).verdict,
        session::monotonic_reads(history).verdict,
        session::read_your_writes(history).verdict,
    ];
    format!("; weaker: {verdicts:?}")
}

/// Generates a register history with five clients. Some operations never complete. Unless the seed
/// is a multiple of three, the history may also contain corrupted read results.
fn random_register_history(seed: u64) -> HistoryOf<Register> {
    let random = Random::new(seed);
    let mut draw_count = 0;
    let mut draw = |count: u64| {
        draw_count += 1;
        below(random.draw(Purpose::Choice, 0, 0, draw_count), count)
    };
    let mut clocks = [0; 5];
    let mut calls = Vec::new();
    for number in 0..OPERATION_COUNT {
        let client = (0..clocks.len()).min_by_key(|client| clocks[*client]).unwrap_or(0);
        let invoked = clocks[client] + draw(3);
        let linearized_at = invoked + draw(30);
        clocks[client] = linearized_at + draw(30);
        let input = match draw(3) {
            0 => RegisterInput::Read,
            1 => RegisterInput::Write(draw(5).cast_signed()),
            _ => RegisterInput::Cas(draw(5).cast_signed(), draw(5).cast_signed()),
        };
        let never_returns = input != RegisterInput::Read && draw(6) == 0;
        let process = if never_returns { 100 + number as u32 } else { client as u32 };
        let returned = (!never_returns).then_some(clocks[client]);
        calls.push((linearized_at, Call { process, invoked, returned, input, output: None }));
    }
    calls.sort_by_key(|(linearized_at, _)| *linearized_at);
    let first_corrupted = if seed.is_multiple_of(3) {
        u64::MAX
    } else {
        OPERATION_COUNT / 2 + draw(OPERATION_COUNT / 2)
    };
    let mut state = Register.initial_state();
    for (number, (_, call)) in (0..).zip(&mut calls) {
        if call.is_open() && draw(3) == 0 {
            continue;
        }
        let (next_state, output) = Register.apply(&state, &call.input);
        let is_corrupted = number >= first_corrupted
            && number < first_corrupted + 4
            && call.input == RegisterInput::Read;
        let corrupted_output = RegisterOutput::Value(Some(draw(5).cast_signed()));
        call.output =
            (!call.is_open()).then_some(if is_corrupted { corrupted_output } else { output });
        state = next_state;
    }
    HistoryOf::<Register>::new(calls.into_iter().map(|(_, call)| call).collect())
}

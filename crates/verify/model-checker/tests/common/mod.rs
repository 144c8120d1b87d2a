//! Helpers shared by the model checker's test protocols.

use quorate_core::{
    Environment, Meta, NodeView, Parameter, Parameters, Phrase, Recipients, Role, Service, Shape,
    Summary, Tone, Transport, phrase, text,
};
use quorate_model_checker::Replay;
use quorate_simulator::{PropertyStatus, Record, Run, Setup, Timestamp};

static ROLE: Role = Role::new("node", phrase!("node"), Shape::Ring, Tone::Neutral);

/// Minimal metadata for a two-node protocol.
pub(crate) const BASE_META: Meta = Meta {
    id: "bare",
    title: phrase!("node"),
    family: "test",
    summary: phrase!("node"),
    nodes: 2..=2,
    default_nodes: 2,
    transport: Transport::Datagram,
    service: Service::FireAndForget,
    recipients: Recipients::One,
    environment: Environment {
        delay: (1_000, 5_000),
        disk_latency: (0, 0),
        clients: 0,
        request_interval: 0,
    },
    parameters: &[],
    message_kinds: &[],
    heartbeats: &[],
    timers: &[],
    notices: &[],
    admin_commands: &[],
    roles: &[&ROLE],
    rules: &[],
    defining_rules: &[],
    bugs: &[],
    metrics: &[],
    sources: &[],
};

/// Defines the `mode` parameter, which selects a test protocol's behavior.
pub(crate) const fn mode(label: &'static Phrase<0>, max: u32) -> Parameter {
    Parameter::count("mode", label, 0..=max, 0)
}

/// Returns parameters that select the given mode.
pub(crate) fn parameters(meta: &'static Meta, mode: u32) -> Parameters {
    let mut parameters = Parameters::defaults(meta);
    parameters.set(meta, 0, mode);
    parameters
}

pub(crate) fn summary() -> Summary {
    Summary { role: &ROLE, epoch: 0 }
}

pub(crate) fn view() -> NodeView {
    NodeView::new(summary(), text!("node"))
}

/// Returns the node digests and the first property's status at each iteration boundary.
pub(crate) fn iteration_states(setup: &Setup, replay: &Replay) -> Vec<(Vec<u64>, PropertyStatus)> {
    let mut run = Run::new(setup, &replay.actions);
    let mut state_at = |boundary: &Timestamp| {
        assert!(run.run_until(*boundary, 1_000, &mut Record::default()));
        let processes = run.world().processes().iter();
        let nodes = processes.map(|process| process.node.digest()).collect();
        (nodes, run.world().verdicts()[0].status)
    };
    replay.iteration_boundaries.iter().map(&mut state_at).collect()
}

/// Asserts that a replay repeats a cycle three times, returning to the same state without progress.
pub(crate) fn assert_three_iterations(setup: &Setup, replay: &Replay) {
    assert_eq!(
        replay.iteration_boundaries.len(),
        4,
        "expected the cycle start and three iterations"
    );
    let mut run = Run::new(setup, &replay.actions);
    assert!(run.run_until(replay.end, 100_000, &mut Record::default()));
    assert_eq!(run.world().passes(), replay.caveat().is_some(), "a passing replay needs a caveat");
    let states = iteration_states(setup, replay);
    assert!(states.iter().all(|state| *state == states[0]), "{states:?}");
    assert_eq!(states[0].1, PropertyStatus::Unreached, "unexpected progress");
}

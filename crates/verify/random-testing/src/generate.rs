//! Generates a run from a seed. Faults come from either a fixed schedule or a nemesis.

use std::ops::RangeInclusive;

use quorate_core::time::SECOND;
use quorate_core::{Faults, Key, NodeId, Operation, Service, Tick, Unit};
use quorate_simulator::{
    Action, FaultIntensity, Group, NetworkChange, RandomStream, SAFETY_PHASE, ScheduledAction,
    Setup, StreamId, Timestamp, Trial, generate_trial, generate_unrestricted_trial,
};

use super::nemesis::{Churn, Limits, Nemesis, pick};
use super::operations::mix_operations;
use super::settings::{randomize_setup, use_required_transport};

/// The percentage of runs in which a nemesis injects the faults.
const NEMESIS_PERCENT: u64 = 85;
/// The percentage of runs in which a partition holds a stream's messages instead of breaking it.
const TCP_PERCENT: u64 = 50;
/// The range of timeouts that are longer than most faults but still short enough to simulate.
const LONG_TIMEOUTS: RangeInclusive<Tick> = 2 * SECOND..=60 * SECOND;

/// The options for generating a run.
#[derive(Clone, Copy, Debug)]
pub(super) struct GeneratorOptions {
    /// The fault intensity.
    pub(super) intensity: FaultIntensity,
    /// Whether the cluster size and settings are randomized.
    pub(super) random_settings: bool,
    /// Whether runs may violate the protocol's assumptions. If so, a control run must confirm that
    /// a violation was caused by the bug rather than the environment.
    pub(super) exceed_assumptions: bool,
}

/// Generates a run from `setup`, using `setup.seed`. The returned nemesis, if any, adds more
/// actions during the run.
pub(super) fn generate(setup: &Setup, options: GeneratorOptions) -> (Trial, Option<Nemesis>) {
    let mut draws = RandomStream::new(setup.seed, StreamId::Generation);
    let (mut setup, network) = (*setup, setup.network);
    if options.random_settings && draws.chance(92) {
        randomize_setup(&mut setup, &mut draws);
    }
    let mut churn = Churn::draw(&setup).filter(|_| options.intensity == FaultIntensity::Heavy);
    if options.random_settings {
        if let Some((churn, draws)) = &mut churn {
            churn.resize(&mut setup, draws);
        }
        use_required_transport(&mut setup, &mut draws);
    }
    // A protocol that is designed for streams does not detect duplicate messages. Duplicates could
    // cause a violation even without a bug. If the control run did not reproduce that violation, it
    // would be wrongly attributed to the bug.
    let allows_duplicates = setup.network.transport == network.transport;
    if RandomStream::new(setup.seed, StreamId::Transport).chance(TCP_PERCENT) {
        setup = setup.with_tcp_streams();
    }
    let has_nemesis = options.intensity > FaultIntensity::None
        && (churn.is_some() || draws.chance(NEMESIS_PERCENT));
    let (mut trial, nemesis) = if has_nemesis {
        let (mut trial, limits) =
            generate_for_nemesis(&setup, options, allows_duplicates, churn.is_some(), &mut draws);
        let mut nemesis = Nemesis::new(&mut trial, limits, draws);
        if let Some((churn, mut draws)) = churn {
            churn.install(&mut nemesis, &mut trial, &mut draws);
        }
        (trial, Some(nemesis))
    } else {
        (generate_fixed_schedule(&setup, options, &mut draws), None)
    };
    if !allows_duplicates {
        trial.setup.network.duplication = network.duplication;
    }
    mix_operations(&mut trial);
    (trial, nemesis)
}

/// Generates a run whose faults occur at random times.
fn generate_fixed_schedule(
    setup: &Setup,
    options: GeneratorOptions,
    draws: &mut RandomStream,
) -> Trial {
    let is_fault_free = options.exceed_assumptions && draws.chance(15);
    let intensity = if is_fault_free { FaultIntensity::None } else { options.intensity };
    let mut trial = generate_unrestricted_trial(setup, intensity);
    if options.exceed_assumptions && options.intensity > FaultIntensity::None {
        add_persistent_faults(&mut trial, draws);
    }
    ScheduledAction::sort(&mut trial.actions);
    trial.restrict_faults(setup);
    trial
}

/// Generates a run in which a nemesis injects the faults. Faults are injected during the first part
/// of a run, called the safety phase. This phase is usually shortened, because targeted faults
/// trigger bugs sooner than random ones.
fn generate_for_nemesis(
    setup: &Setup,
    options: GeneratorOptions,
    allows_duplicates: bool,
    has_churn: bool,
    draws: &mut RandomStream,
) -> (Trial, Limits) {
    let mut trial = generate_trial(setup, options.intensity);
    let crashed = trial.actions.iter().filter_map(|scheduled| match &scheduled.action {
        Action::Crash(group) => Some(group.iter()),
        _ => None,
    });
    let heals = !(options.exceed_assumptions && draws.chance(15));
    let quarters = if has_churn {
        // Each fault builds on the previous ones, which takes time.
        4
    } else if heals {
        pick(draws, &[1, 1, 2, 2, 4])
    } else {
        // If the faults are permanent, a short safety phase is enough.
        1
    };
    let until = SAFETY_PHASE / 4 * quarters;
    let limits = Limits {
        until,
        recovery: until + if draws.chance(20) { long_outage(setup, draws) } else { 0 },
        heals,
        // Some violations appear only after a timeout expires.
        min_liveness_time: if draws.chance(12) { SAFETY_PHASE } else { SECOND / 2 },
        max_faults_per_rule: if options.intensity == FaultIntensity::Heavy { 32 } else { 1 },
        crashable_nodes: Group::new(crashed.flatten()),
        allows_duplicates,
    };
    let is_script = setup.protocol.source().is_some();
    trial.actions.retain_mut(|ScheduledAction { at, action }| {
        if at.tick >= SAFETY_PHASE {
            at.tick = limits.recovery;
            return limits.heals || matches!(action, Action::SetNetwork(_));
        }
        // A script's commands are its workload.
        let is_command = matches!(action, Action::AdminCommand { .. }) && is_script;
        (is_command || matches!(action, Action::Request { .. })) && at.tick < limits.until
            || matches!(action, Action::Disk { .. }) && at.tick == 0
    });
    trial.end = Timestamp::at(trial.end.tick - SAFETY_PHASE + limits.recovery);
    // Send a request after recovery to check that the cluster makes progress. Do this less often if
    // the protocol sends no responses. The liveness property of such a protocol applies to earlier
    // writes, which a new write would supersede.
    let sends_responses = setup.protocol.meta().service == Service::RequestResponse;
    if setup.clients > 0 && (sends_responses || draws.chance(30)) {
        let operation = Operation::Set { key: Key::X, value: 0 };
        let action = Action::Request { client: NodeId::client(0), to: None, operation };
        trial.actions.push(ScheduledAction { at: Timestamp::at(limits.recovery), action });
    }
    if has_churn {
        // Random network faults would disrupt the sequence of faults.
        trial.setup.network = setup.network;
    } else {
        vary_environment(&mut trial, setup, draws);
    }
    ScheduledAction::sort(&mut trial.actions);
    (trial, limits)
}

/// Returns an outage duration that exceeds one of the protocol's long timeouts, such as a retention
/// period. Returns 0 if the protocol has no long timeout.
fn long_outage(setup: &Setup, draws: &mut RandomStream) -> Tick {
    let parameters = setup.protocol.meta().parameters.iter().enumerate();
    let timeouts = parameters.filter(|(_, parameter)| parameter.unit == Unit::Milliseconds);
    let timeouts = timeouts.map(|(index, _)| setup.parameters.duration(index));
    let timeouts: Vec<Tick> = timeouts.filter(|it| LONG_TIMEOUTS.contains(it)).collect();
    timeouts.get(draws.index(timeouts.len())).map_or(0, |timeout| timeout + timeout / 4)
}

/// Restores the base network settings in most runs, because random network faults disrupt the
/// nemesis's fault sequences. Some of these runs also get heavy message reordering, or a latency
/// that is low relative to the timeouts.
fn vary_environment(trial: &mut Trial, base: &Setup, draws: &mut RandomStream) {
    if draws.chance(15) {
        return;
    }
    trial.setup.network = base.network;
    if !base.protocol.tolerated_faults().contains(Faults::DELAY) {
        return;
    }
    let (min, max) = base.network.delay;
    if draws.chance(20) {
        trial.setup.network.delay = (min / 5, max.saturating_mul(4));
    } else if draws.chance(65) {
        trial.setup.network.delay = (min / 5, max.div_ceil(5));
        trial.setup.disk = (base.disk.0 / 4, base.disk.1 / 4);
        // One link keeps the normal latency, so a chain of messages can overtake a single message.
        let (left, right) = (draws.node(base.nodes), draws.node(base.nodes));
        if left != right && draws.chance(40) {
            let (left, right) = (Group::one(left), Group::one(right));
            schedule(trial, 0, Action::Delay { left, right, delay: Some((min, max)) });
        }
    }
}

fn schedule(trial: &mut Trial, time: Tick, action: Action) {
    trial.actions.push(ScheduledAction { at: Timestamp::at(time), action });
}

/// Adds clock faults, and lets clock skew and high latency continue after the other faults are
/// repaired.
fn add_persistent_faults(trial: &mut Trial, draws: &mut RandomStream) {
    let (skewed, slow) = (draws.chance(20), draws.chance(20));
    let is_in_recovery = |scheduled: &ScheduledAction| scheduled.at >= Timestamp::at(SAFETY_PHASE);
    trial.actions.retain(|scheduled| match scheduled.action {
        Action::Skew { rate_ppm: 0, .. } => !(skewed && is_in_recovery(scheduled)),
        Action::SetNetwork(NetworkChange::Delay(..)) => !(slow && is_in_recovery(scheduled)),
        _ => true,
    });
    if skewed {
        let node = draws.node(trial.setup.nodes);
        // The clock runs at 0.5 to 2 times the normal rate.
        let rate_ppm = draws.below(1_500_001) as i32 - 500_000;
        let time = draws.between(0, SAFETY_PHASE - 1);
        schedule(trial, time, Action::Skew { node, rate_ppm });
    }
    if draws.chance(15) {
        let node = draws.node(trial.setup.nodes);
        let offset = draws.between(0, 4 * SECOND) as i64 - 2 * SECOND as i64;
        let time = draws.between(0, SAFETY_PHASE - 1);
        schedule(trial, time, Action::ClockJump { node, offset });
    }
}

//! Generates a run from a seed.

use std::ops::RangeInclusive;

use quorate_core::time::SECOND;
use quorate_core::{Faults, Key, NodeId, Tick, Unit};
use quorate_simulator::{
    Action, ActionFault, Fault, FaultIntensity, Group, MessageFault, NetworkChange, RandomStream,
    SAFETY_PHASE, ScheduledAction, Setup, StreamId, Timestamp, Trial, generate_trial,
};

use super::ending::{Ending, RETRY_WAIT};
use super::nemesis::{Churn, DRIFT_MAX, Limits, Nemesis, SWARM_CLIENTS, Swarm, pick};
use super::operations::mix_operations;
use super::settings::{randomize_safely, randomize_setup, use_required_transport};

/// The percentage of runs with the nemesis's targeted faults, in a search for a known bug.
const TARGETED_PERCENT: u64 = 85;
/// The same without a known bug. The other runs cover more kinds of fault.
const TARGETED_PERCENT_WITHOUT_BUG: u64 = 40;
/// The percentage of runs in which a partition holds a stream's messages instead of breaking it.
const TCP_PERCENT: u64 = 50;
/// The percentage of the table's runs that have a distant node.
const DISTANT_NODE_PERCENT: u64 = 15;
/// The cluster sizes at which they may. A larger cluster's action would not fit in a link.
const DISTANT_NODE_CLUSTERS: RangeInclusive<u16> = 3..=16;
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

/// Injects the faults of a run, and ends it.
pub(super) struct Driver {
    pub(super) nemesis: Nemesis,
    pub(super) ending: Ending,
}

/// Generates a run from `setup`, using `setup.seed`. The returned driver, if any, adds more actions
/// during the run.
pub(super) fn generate(setup: &Setup, options: GeneratorOptions) -> (Trial, Option<Driver>) {
    let mut draws = RandomStream::new(setup.seed, StreamId::Generation);
    let (mut setup, network) = (*setup, setup.network);
    // Only a control run can tell whether a violation is due to extreme settings.
    let tries_any_settings = options.random_settings && options.exceed_assumptions;
    if tries_any_settings && draws.chance(92) {
        randomize_setup(&mut setup, &mut draws);
    }
    let mut churn = Churn::draw(&setup).filter(|_| options.intensity == FaultIntensity::Heavy);
    if tries_any_settings {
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
    let is_script = setup.protocol.source().is_some();
    let targeted_percent = if options.exceed_assumptions || is_script {
        TARGETED_PERCENT
    } else {
        TARGETED_PERCENT_WITHOUT_BUG
    };
    let has_faults = options.intensity > FaultIntensity::None;
    let (mut trial, driver) = if has_faults && (churn.is_some() || draws.chance(targeted_percent)) {
        let (mut trial, limits, ending) =
            generate_for_nemesis(&setup, options, allows_duplicates, churn.is_some(), &mut draws);
        let mut nemesis = Nemesis::new(&mut trial, limits, draws);
        if let Some((churn, mut draws)) = churn {
            churn.install(&mut nemesis, &mut trial, &mut draws);
        }
        (trial, Some(Driver { nemesis, ending }))
    } else if has_faults && !is_script {
        let (trial, driver) = generate_swarm(setup, options, allows_duplicates, &mut draws);
        (trial, Some(driver))
    } else {
        // A script cannot declare whether it tolerates most faults of the table, so it gets a run
        // of `sweep` instead.
        let is_fault_free = options.exceed_assumptions && draws.chance(15);
        let intensity = if is_fault_free { FaultIntensity::None } else { options.intensity };
        (generate_trial(&setup, intensity), None)
    };
    if !allows_duplicates {
        trial.setup.network.duplication = network.duplication;
    }
    mix_operations(&mut trial);
    (trial, driver)
}

/// Generates a run whose faults come from the table.
fn generate_swarm(
    mut setup: Setup,
    options: GeneratorOptions,
    allows_duplicates: bool,
    draws: &mut RandomStream,
) -> (Trial, Driver) {
    if options.random_settings && !options.exceed_assumptions {
        setup = randomize_safely(&setup, draws);
    }
    // Some bugs need a steady stream of common faults, as in a run of `sweep`.
    let extends_sweep = draws.chance(if options.exceed_assumptions { 65 } else { 15 });
    let until = if extends_sweep || draws.chance(50) { SAFETY_PHASE } else { SAFETY_PHASE / 2 };
    let intensity = if extends_sweep { options.intensity } else { FaultIntensity::None };
    let mut trial = generate_trial(&setup, intensity);
    trial.actions.retain(|scheduled| extends_sweep && scheduled.at.tick < until);
    trial.end = Timestamp::at(trial.end.tick - SAFETY_PHASE + until + RETRY_WAIT);
    if setup.clients > 0 {
        trial.setup.clients = setup.clients.max(SWARM_CLIENTS);
    }
    if !extends_sweep && draws.chance(85) {
        trial.setup.workload = 0;
    }
    let swarm = Swarm {
        until,
        faults_max: if options.intensity == FaultIntensity::Heavy { 12 } else { 2 },
        is_allowed: match (options.exceed_assumptions, allows_duplicates) {
            (false, _) => is_tolerated,
            (true, true) => |action, setup| is_tolerated(action, setup) || is_clock_fault(action),
            (true, false) => |action, setup| is_tolerated(action, setup) && !is_duplication(action),
        },
        shared_key: Key::X,
        rising_key: Key::WORKLOAD[1],
    };
    // The known bugs need no such topology, and their searches keep their runs.
    if !options.exceed_assumptions {
        add_distant_node(&mut trial);
    }
    let nemesis = swarm.install(&mut trial);
    let heals = !(options.exceed_assumptions && draws.chance(30));
    (trial, Driver { nemesis, ending: Ending { heals, ..Ending::new(&setup, until, draws) } })
}

/// In some runs, puts one node far from all others from the start. Its messages then arrive after
/// the others have finished whole rounds.
fn add_distant_node(trial: &mut Trial) {
    let Setup { seed, nodes, network, .. } = trial.setup;
    let mut draws = RandomStream::new(seed, StreamId::Topology);
    if !DISTANT_NODE_CLUSTERS.contains(&nodes) || !draws.chance(DISTANT_NODE_PERCENT) {
        return;
    }
    let (min, max) = network.delay;
    trial.setup.network.delay = (min / 10, max.div_ceil(10));

    let node = draws.node(nodes);
    let others = Group::new((0..nodes).map(NodeId::new).filter(|other| *other != node));
    let delay = max.saturating_mul(draws.between(1, 4));
    let action =
        Action::Delay { left: Group::one(node), right: others, delay: Some((delay, delay)) };
    trial.actions.insert(0, ScheduledAction { at: Timestamp::at(0), action });
}

/// True if every Rust protocol must tolerate the action, and it leaves the setup under test alone.
fn is_tolerated(action: &Action, setup: &Setup) -> bool {
    if changes_setup(action) {
        return false;
    }
    match action.fault() {
        ActionFault::Injects(
            Fault::Crash
            | Fault::Restart
            | Fault::Pause
            | Fault::SlowDisk
            | Fault::Partition
            | Fault::Loss
            | Fault::Duplication
            | Fault::Delay
            | Fault::Reordering,
        ) => true,
        ActionFault::Injects(Fault::LostWrites) => false,
        ActionFault::Injects(Fault::Clock) => {
            matches!(action, Action::Skew { rate_ppm, .. } if rate_ppm.abs() <= DRIFT_MAX)
        }
        ActionFault::Accompanies(_) | ActionFault::Other | ActionFault::None => {
            let Action::AdminCommand { command, .. } = action else { return true };
            setup.protocol.meta().safe_admin_commands().any(|(kind, _)| kind == command.kind)
        }
    }
}

const fn changes_setup(action: &Action) -> bool {
    matches!(
        action,
        Action::SetBug(..)
            | Action::SetNodeBug { .. }
            | Action::SetParameter(..)
            | Action::SetNodeParameter { .. }
            | Action::SetManual(_)
            | Action::SetNetwork(NetworkChange::Transport(_) | NetworkChange::Fifo(_))
    )
}

const fn is_clock_fault(action: &Action) -> bool {
    matches!(action, Action::Skew { .. } | Action::ClockJump { .. })
}

fn is_duplication(action: &Action) -> bool {
    match action {
        Action::Duplicate(_) | Action::SetNetwork(NetworkChange::Duplication(_)) => true,
        Action::FaultMatching(fault, _) => *fault == MessageFault::Duplicate,
        Action::AddRule(rule) => rule.fault == MessageFault::Duplicate,
        _ => false,
    }
}

/// Generates a run in which a nemesis injects targeted faults. Faults are injected during the first
/// part of a run, called the safety phase. This phase is usually shortened, because targeted faults
/// trigger bugs sooner than random ones.
fn generate_for_nemesis(
    setup: &Setup,
    options: GeneratorOptions,
    allows_duplicates: bool,
    has_churn: bool,
    draws: &mut RandomStream,
) -> (Trial, Limits, Ending) {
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
    let recovery = until + if draws.chance(20) { long_outage(setup, draws) } else { 0 };
    // Some violations appear only after a timeout expires.
    let duration_min = if draws.chance(12) { SAFETY_PHASE } else { 0 };
    let ending = Ending { heals, duration_min, ..Ending::new(setup, recovery, draws) };
    let limits = Limits {
        until,
        repairs_all: false,
        max_faults_per_rule: if options.intensity == FaultIntensity::Heavy { 32 } else { 1 },
        crashable_nodes: Group::new(crashed.flatten()),
        allows_duplicates,
        is_allowed: is_tolerated,
    };
    let is_script = setup.protocol.source().is_some();
    trial.actions.retain(|ScheduledAction { at, action }| {
        // A script's commands are its workload.
        let is_command = matches!(action, Action::AdminCommand { .. }) && is_script;
        (is_command || matches!(action, Action::Request { .. })) && at.tick < until
            || matches!(action, Action::Disk { .. }) && at.tick == 0
    });
    trial.end = Timestamp::at(trial.end.tick - SAFETY_PHASE + recovery + RETRY_WAIT);
    if has_churn {
        // Random network faults would disrupt the sequence of faults.
        trial.setup.network = setup.network;
    } else {
        vary_environment(&mut trial, setup, draws);
    }
    ScheduledAction::sort(&mut trial.actions);
    (trial, limits, ending)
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
            let action = Action::Delay { left, right, delay: Some((min, max)) };
            trial.actions.push(ScheduledAction { at: Timestamp::at(0), action });
        }
    }
}

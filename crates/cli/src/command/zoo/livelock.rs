//! Finds livelocks with unbounded counters by running scenarios with all randomness removed.

use quorate_core::time::MILLISECOND;
use quorate_core::{Key, NodeId, Operation, Service, Tick};
use quorate_model_checker::Livelock;
use quorate_simulator::{Action, Network, ScheduledAction, Setup, TimerAccuracy, Timestamp, Trial};

use super::path::{Cycle, NODES_MAX, Path};
use crate::command::hunt::trial_link;
use crate::interrupt;

/// The fixed message delays to try, in addition to the run's own maximum delay.
const DELAYS: [Tick; 3] = [MILLISECOND, 10 * MILLISECOND, 50 * MILLISECOND];
/// The granularities to which timeouts are rounded. The finest leaves timeouts unchanged, and the
/// coarsest makes them all equal. Rounding removes randomness, but it also makes the nodes
/// symmetric. A control run without the bug shows whether that symmetry alone caused the livelock.
const GRANULARITIES: [Tick; 4] = [0, 300 * MILLISECOND, 600 * MILLISECOND, 1_200 * MILLISECOND];

/// The clock rate difference between consecutive nodes, in parts per million. Each node's clock is
/// slower than that of the previous node.
const CLOCK_SKEW_PPM: i32 = 10_000;

/// Searches for the shortest livelock in a small cluster that receives one client request. If there
/// is none, searches for a livelock in the failing runs `trial` and `script`.
pub(super) fn livelock(trial: &Trial, script: Option<&Trial>) -> Option<Path> {
    let setup = &trial.setup;
    if setup.protocol.meta().service == Service::FireAndForget {
        return None;
    }
    let min_nodes = (*setup.protocol.meta().nodes.start()).max(2);
    let operation = Operation::Set { key: Key::X, value: 1 };
    let request = Action::Request { client: NodeId::client(0), to: None, operation };
    let requests = [ScheduledAction { at: Timestamp::default(), action: request }];
    let small_cluster_path = (min_nodes..=NODES_MAX.max(min_nodes)).find_map(|nodes| {
        shortest_livelock(&Setup { nodes, clients: 1, workload: 0, ..*setup }, &requests)
    });
    let from_failing_runs = std::iter::once(trial).chain(script);
    let from_failing_runs =
        from_failing_runs.filter_map(|trial| shortest_livelock(&trial.setup, &trial.actions));
    small_cluster_path.or_else(|| from_failing_runs.min_by_key(path_length))
}

/// Removes the randomness from a setup in several ways, and returns the shortest livelock found.
/// Identical clock rates are tried first. Skewed rates are the fallback, because with identical
/// clocks even a correct protocol may fail to break symmetry.
fn shortest_livelock(setup: &Setup, actions: &[ScheduledAction]) -> Option<Path> {
    let has_skew = |node: NodeId| {
        let skews =
            |it: &ScheduledAction| matches!(it.action, Action::Skew { node: it, .. } if it == node);
        actions.iter().any(skews)
    };
    let unskewed_nodes = (1..setup.nodes).filter(|index| !has_skew(NodeId::new(*index)));
    let skew_actions = unskewed_nodes.map(|index| {
        let rate_ppm = -CLOCK_SKEW_PPM.saturating_mul(index.into());
        let action = Action::Skew { node: NodeId::new(index), rate_ppm };
        ScheduledAction { at: Timestamp::default(), action }
    });
    let skewed_actions: Vec<ScheduledAction> =
        skew_actions.chain(actions.iter().cloned()).collect();
    [actions, &skewed_actions].into_iter().find_map(|actions| shortest_over_timings(setup, actions))
}

fn shortest_over_timings(setup: &Setup, actions: &[ScheduledAction]) -> Option<Path> {
    let max_delay = setup.network.delay.1;
    let found = DELAYS.into_iter().chain([max_delay]).flat_map(|delay| {
        GRANULARITIES.into_iter().filter_map(move |granularity| {
            if interrupt::is_requested() {
                return None;
            }
            let network =
                Network { delay: (delay, delay), ..Network::reliable(setup.network.transport) };
            let timer_accuracy = TimerAccuracy { granularity, jitter: 0 };
            let setup = Setup { network, disk: (0, 0), timer_accuracy, ..*setup };
            let found = Livelock::find(&setup, actions)?;
            found.is_caused_by_bugs(&setup, actions).then(|| path(&setup, found))
        })
    });
    found.min_by_key(path_length)
}

fn path_length(path: &Path) -> u32 {
    path.steps + path.cycle.as_ref().map_or(0, |cycle| cycle.events)
}

fn path(setup: &Setup, found: Livelock) -> Path {
    let Livelock { property, prefix_len, period: events, repetitions, actions, end } = found;
    let link = trial_link(&Trial { setup: *setup, actions, end });
    let cycle = Some(Cycle { events, iterations: repetitions, link });
    Path { property, steps: prefix_len, nodes: setup.nodes, from: None, states: 0, cycle }
}

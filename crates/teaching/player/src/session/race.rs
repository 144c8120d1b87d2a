//! A run in which two clients propose different values.

use quorate_core::time::MILLISECOND;
use quorate_core::{Key, Mark, NodeId, Operation, Recipients, Service, Stake, Tick};
use quorate_scenario::Scenario;
use quorate_simulator::{Action, ScheduledAction, Setup, Timestamp};

use super::seed_search::{choose_seed, events};

/// Leaves a coordinator time to open its first round.
const START: Tick = 400 * MILLISECOND;
/// A search looks no further than this.
const END: Tick = 2 * START;
/// The time between the playback position and the first proposal.
const LEAD_IN: Tick = 10 * MILLISECOND;

/// Returns a race with the settings of the `current` run, which opens just before the proposals.
/// Returns `None` unless the protocol decides a single value.
///
/// Broadcast proposals collide. Of two proposers, the second starts late and adopts the value of
/// the first, unless the current run is such a race. Then both start at once, and duel.
#[must_use]
pub fn race(current: &Scenario, seed: u64) -> Option<Scenario> {
    let meta = current.setup.protocol.meta();
    if meta.service != Service::SingleDecision {
        return None;
    }
    let clients = current.setup.clients.max(2);
    let setup = Setup { seed, clients, workload: 0, is_manual: false, ..current.setup };
    let duel = proposals(setup, 0);
    if meta.recipients == Recipients::All {
        return Some(choose_seed(duel, has_collision));
    }
    let staggered = proposals(setup, head_start(&setup));
    if staggered.actions.iter().all(|it| current.actions.contains(it)) {
        return Some(duel);
    }
    Some(choose_seed(staggered, has_adoption))
}

/// X proposes 5 through the first node. After `delay`, Y proposes 6 through the last.
fn proposals(setup: Setup, delay: Tick) -> Scenario {
    let proposals = [(0, 0, 5, START), (1, setup.nodes.saturating_sub(1), 6, START + delay)];
    let actions = proposals.map(|(client, node, value, tick)| {
        let (client, operation) = (NodeId::client(client), Operation::Set { key: Key::X, value });
        let action = match setup.protocol.meta().recipients {
            Recipients::One => Action::RequestVia { client, to: NodeId::new(node), operation },
            Recipients::All => Action::Request { client, to: None, operation },
        };
        ScheduledAction { at: Timestamp::at(tick), action }
    });
    let end = Some(Timestamp::at(START - LEAD_IN));
    Scenario { actions: actions.into(), end, ..Scenario::new(setup) }
}

/// Three message delays: the first proposer is then in phase 2, but its value is not yet learned.
const fn head_start(setup: &Setup) -> Tick {
    let (min, max) = setup.network.delay;
    3 * min.midpoint(max)
}

/// True if the protocol marks an event as a fault, although the run has none.
fn has_collision(scenario: &Scenario) -> bool {
    events(scenario, END).flat_map(|it| it.rules).any(|it| it.rule.mark == Some(Mark::Fault))
}

fn has_adoption(scenario: &Scenario) -> bool {
    events(scenario, END).flat_map(|it| it.rules).any(|it| it.rule.stake == Some(Stake::Adoption))
}

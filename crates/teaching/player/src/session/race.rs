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

/// Returns a race with the settings of the `current` run, which opens at the first proposal.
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
    // An earlier position would start with the reading time of an old sentence.
    let end = Some(Timestamp::at(START));
    Scenario { actions: actions.into(), end, ..Scenario::new(setup) }
}

/// Three message delays: the first proposer is then in phase 2, but its value is not yet learned.
const fn head_start(setup: &Setup) -> Tick {
    let (min, max) = setup.network.delay;
    3 * min.midpoint(max)
}

/// True if the first decision follows from a collision, which the protocol marks as a fault. A
/// coordinator can also see a collision while another learner sees a fast quorum.
fn has_collision(scenario: &Scenario) -> bool {
    let mut consequences = Vec::new();
    for event in events(scenario, END) {
        let has_mark = |mark| event.rules.iter().any(|fired| fired.rule.mark == Some(mark));
        let is_consequence = has_mark(Mark::Fault) || consequences.contains(&event.cause);
        if has_mark(Mark::Commit) {
            return is_consequence;
        }
        if is_consequence {
            consequences.push(event.number);
        }
    }
    false
}

fn has_adoption(scenario: &Scenario) -> bool {
    events(scenario, END).flat_map(|it| it.rules).any(|it| it.rule.stake == Some(Stake::Adoption))
}

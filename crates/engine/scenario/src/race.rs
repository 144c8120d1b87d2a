//! A run in which two clients propose different values at the same time.

use quorate_core::time::MILLISECOND;
use quorate_core::{Key, Mark, NodeId, Operation, Recipients, Service, Tick};
use quorate_simulator::{Action, Detail, Record, Run, ScheduledAction, Setup, Timestamp};

use crate::scenario::Scenario;

/// Leaves a coordinator time to open its first round.
const START: Tick = 400 * MILLISECOND;
/// The time between the playback position and the proposals.
const LEAD_IN: Tick = 10 * MILLISECOND;
/// The limits of the search for a collision, which blocks the page.
const SEEDS_MAX: u64 = 64;
const EVENTS_MAX: u64 = 500;

/// Returns a race with the given settings, which opens just before the proposals. Returns `None`
/// unless the protocol decides a single value.
#[must_use]
pub fn race(setup: &Setup) -> Option<Scenario> {
    let meta = setup.protocol.meta();
    if meta.service != Service::SingleDecision {
        return None;
    }
    let proposals = [(0, 0, 5), (1, setup.nodes.saturating_sub(1), 6)];
    let actions = proposals.map(|(client, node, value)| {
        let (client, operation) = (NodeId::client(client), Operation::Set { key: Key::X, value });
        let action = match meta.recipients {
            Recipients::One => Action::RequestVia { client, to: NodeId::new(node), operation },
            Recipients::All => Action::Request { client, to: None, operation },
        };
        ScheduledAction { at: Timestamp::at(START), action }
    });
    let setup = Setup { clients: setup.clients.max(2), workload: 0, is_manual: false, ..*setup };
    // Two proposers always compete, but two broadcasts collide only if the delays split the votes.
    let seeds = if meta.recipients == Recipients::All { SEEDS_MAX } else { 0 };
    let mut setups = (0..seeds).map(|it| Setup { seed: setup.seed.wrapping_add(it), ..setup });
    let setup = setups.find(|setup| collides(setup, &actions)).unwrap_or(setup);
    let end = Some(Timestamp::at(START - LEAD_IN));
    Some(Scenario { actions: actions.into(), end, ..Scenario::new(setup) })
}

/// True if the protocol marks an event as a fault, although the run has none.
fn collides(setup: &Setup, actions: &[ScheduledAction]) -> bool {
    let mut record = Record::new(Detail::Marks);
    Run::unchecked(setup, actions).run_until(Timestamp::at(2 * START), EVENTS_MAX, &mut record);
    let mut rules = record.events.iter().flat_map(|event| &event.rules);
    rules.any(|fired| fired.rule.mark == Some(Mark::Fault))
}
